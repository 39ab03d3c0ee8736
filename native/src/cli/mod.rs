//! The commands of the binary.

mod control;
mod layout;
mod purge;
mod serve;
mod up;

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use clap::{Args, Parser, Subcommand};
use tracing::level_filters::LevelFilter;

use crate::bench;
use crate::config_file;
use crate::dump;
use crate::failure::Failure;
use crate::net::{ClientFiles, Connector};
use crate::script_variables::find_config;
use crate::shell;

/// A ZooKeeper server.
#[derive(Debug, Parser)]
#[command(name = "zablab", version)]
pub struct Cli {
    /// What to log: off, error, warn, info, debug or trace.
    #[arg(long, global = true, default_value = "info")]
    pub log: LevelFilter,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run one server in the foreground.
    Serve(ServeArgs),
    /// Start one server in the background.
    Start(ConfigArgs),
    /// Stop the server that the pid file names.
    Stop(ConfigArgs),
    /// Stop, then start.
    Restart(ConfigArgs),
    /// Print the mode of the server, or why it would not start.
    Status(ConfigArgs),
    /// Print the command that runs the server in the foreground.
    PrintCmd(ConfigArgs),
    /// Run an ensemble on this machine until it is interrupted.
    Up(UpArgs),
    /// Remove old snapshots and logs, also while the server runs.
    Purge(purge::PurgeArgs),
    /// Print, check or copy what lies on disk: logs, snapshots, data directories; and tell what
    /// was.
    #[command(after_help = dump::HELP)]
    Dump(dump::DumpArgs),
    /// Talk to servers as a client: one command, the lines of standard input, or a prompt.
    #[command(after_help = CLIENT_HELP)]
    Cli(ClientArgs),
    /// Measure any ZooKeeper-compatible servers: throughput, latency, fail-over.
    #[command(after_help = bench::HELP)]
    Bench(bench::BenchArgs),
}

const ZK_CLI_OPTIONS: [&str; 5] =
    ["-server", "-timeout", "-r", "-waitforconnection", "-client-configuration"];

const CLIENT_HELP: &str = "\
The commands are those of zkCli.sh; `zablab cli help` lists them. Its options -server, -timeout,
-r, -waitforconnection and -client-configuration may stand right before the command.

As for zkCli.sh, -D options in CLIENT_JVMFLAGS and JVMFLAGS turn on TLS (zookeeper.client.secure,
zookeeper.ssl.*) and SASL DIGEST-MD5 (java.security.auth.login.config).

Without a command, a prompt is shown at a terminal; otherwise each line of standard input is a
command, and a command that fails does not keep the next ones from running.

With --json each command prints one object in a line: {\"result\": ...} or {\"error\": ...}; watches
print {\"event\": ...}. Data that is not UTF-8 is given in base64, and \"encoding\" says so.

The exit code is that of the last command other than quit: 0 success, 1 the server refused it,
2 invalid arguments, 3 no connection.";

/// Arguments of `serve`.
#[derive(Debug, Args)]
pub struct ServeArgs {
    #[command(flatten)]
    pub config: ConfigArgs,
    /// End when standard input ends, so that a parent takes this server with it.
    #[arg(long)]
    pub exit_with_parent: bool,
    /// Print a line to standard output once all ports are open.
    #[arg(long)]
    pub announce: bool,
    /// Print the reason for a failure to standard output as well, where `start` reads it.
    #[arg(long, hide = true)]
    pub announce_failure: bool,
    /// Write the log to this file instead of standard error. At 16 MiB it becomes FILE.1, that one
    /// FILE.2 and so on; all of them together have 64 MiB at most.
    #[arg(long, value_name = "FILE")]
    pub log_file: Option<PathBuf>,
}

/// The argument that names a server.
#[derive(Debug, Args)]
pub struct ConfigArgs {
    /// The configuration file. A bare name is also looked up in $ZOOCFGDIR. Default: $ZOOCFG or
    /// zoo.cfg, in $ZOOCFGDIR.
    pub config: Option<PathBuf>,
}

impl ConfigArgs {
    fn path(&self) -> Result<PathBuf, Failure> {
        find_config(self.config.as_deref())
    }
}

/// Arguments of `up`.
#[derive(Debug, Args)]
pub struct UpArgs {
    /// How many servers vote.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=99))]
    pub servers: u16,
    /// How many servers only observe; they come after those that vote.
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..=99))]
    pub observers: u16,
    /// The client port of server 1; server n has the (n-1)th after it. The ports between servers
    /// are 1000 (quorum) and 2000 (election) higher.
    #[arg(long, default_value_t = 2181, value_parser = clap::value_parser!(u16).range(1..))]
    pub client_port: u16,
    /// The port of the page.
    #[arg(long, default_value_t = 8080, value_parser = clap::value_parser!(u16).range(1..))]
    pub http: u16,
    /// Where configurations, data and logs are kept for the next start.
    #[arg(long, default_value = "zablab-data")]
    pub data: PathBuf,
    /// The folder of the page; without it `../share/zablab/page` beside the folder of this
    /// program, then the page built into it, then a list of the servers.
    #[arg(long)]
    pub page: Option<PathBuf>,
}

/// Arguments of `cli`.
#[derive(Debug, Args)]
pub struct ClientArgs {
    /// The servers, and where the tree begins for this client: host:port,host:port/path.
    #[arg(long, value_name = "HOSTS", default_value = "localhost:2181")]
    pub server: String,
    /// The session timeout to ask for, in ms.
    #[arg(long, value_name = "MS", default_value_t = 30_000)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(i32::MAX)))]
    pub timeout: u32,
    /// Use a server that only reads while no other is found.
    #[arg(long)]
    pub read_only: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
    /// Speak TLS, with servers whose certificates those of --ca have signed.
    #[arg(long, requires = "ca")]
    pub tls: bool,
    /// The certificates to trust, in PEM.
    #[arg(long, value_name = "FILE", requires = "tls")]
    pub ca: Option<PathBuf>,
    /// The certificate that proves who this client is, in PEM, with its key or without.
    #[arg(long, value_name = "FILE", requires = "tls")]
    pub cert: Option<PathBuf>,
    /// The key of --cert, if it is in a file of its own.
    #[arg(long, value_name = "FILE", requires = "cert")]
    pub key: Option<PathBuf>,
    /// Let commands wait for a server as long as the timeout, instead of failing once all were
    /// tried.
    #[arg(long)]
    pub wait_for_connection: bool,
    /// A properties file of the Java client, with zookeeper.client.secure and zookeeper.ssl.*.
    #[arg(long, value_name = "FILE")]
    pub client_configuration: Option<PathBuf>,
    /// The directory of zookeeper-env.sh and java.env. Default: $ZOOCFGDIR.
    #[arg(long, value_name = "DIR")]
    pub config: Option<PathBuf>,
    /// A command of zkCli.sh.
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub command: Vec<String>,
}

impl Cli {
    /// Where the log goes, if not to standard error.
    pub fn log_file(&self) -> Option<&Path> {
        match &self.command {
            Command::Serve(args) => args.log_file.as_deref(),
            _ => None,
        }
    }
}

/// Runs the command.
///
/// # Errors
/// What the user is told in one line.
pub fn run(cli: Cli) -> Result<(), Failure> {
    match cli.command {
        Command::Serve(args) => serve::serve(&args.config.path()?, &args).inspect_err(|failure| {
            if args.announce_failure {
                // `start` has exited if the server had already started.
                let _ = writeln!(io::stdout(), "{}", failure.message);
            }
        }),
        Command::Start(args) => control::start(&args.path()?, cli.log),
        Command::Stop(args) => control::stop(&args.path()?),
        Command::Restart(args) => control::restart(&args.path()?, cli.log),
        Command::Status(args) => control::status(&args.path()?),
        Command::PrintCmd(args) => control::print_command(&args.path()?),
        Command::Up(args) => up::up(&args, cli.log),
        Command::Purge(args) => purge::purge(&args),
        Command::Dump(args) => dump::dump(&args),
        Command::Cli(args) => talk(args),
        Command::Bench(args) => bench::bench(&args),
    }
}

impl ClientArgs {
    /// Takes the options of `zkCli.sh`, which have one dash, from the front of the command.
    fn take_zk_cli_options(&mut self) -> Result<(), String> {
        let mut words = std::mem::take(&mut self.command).into_iter().peekable();
        while let Some(option) = words.next_if(|word| ZK_CLI_OPTIONS.contains(&word.as_str())) {
            match option.as_str() {
                "-server" => self.server = words.next().ok_or("-server needs host:port")?,
                "-timeout" => {
                    let ms = words.next().and_then(|ms| ms.parse::<i32>().ok());
                    let ms = ms.filter(|ms| *ms > 0).ok_or("-timeout needs a number of ms")?;
                    self.timeout = ms.unsigned_abs();
                }
                "-client-configuration" => {
                    let file = words.next().ok_or("-client-configuration needs a file")?;
                    self.client_configuration = Some(file.into());
                }
                "-r" => self.read_only = true,
                _ => self.wait_for_connection = true,
            }
        }
        self.command = words.collect();
        Ok(())
    }
}

fn talk(mut args: ClientArgs) -> Result<(), Failure> {
    args.take_zk_cli_options().map_err(Failure::config)?;
    // Without --tls there is no --ca.
    let files = args.ca.map(|ca| ClientFiles { ca, cert: args.cert, key: args.key });
    let security = config_file::client::load(
        args.config,
        args.client_configuration.as_deref(),
        files.is_some(),
    );
    let security = security.map_err(Failure::config)?;
    let connector = files
        .as_ref()
        .map(Connector::load)
        .or_else(|| security.tls.as_ref().map(Connector::from_properties));
    let connector = connector.transpose().map_err(Failure::config)?;
    let setup = shell::Setup {
        server: args.server,
        timeout_ms: args.timeout,
        read_only: args.read_only,
        patient: args.wait_for_connection,
        json: args.json,
        tls: connector.map(Arc::new),
        login: security.login.map(Arc::new),
        words: args.command,
    };
    match shell::run(setup).map_err(Failure::config)? {
        0 => Ok(()),
        code => Err(Failure { code, message: String::new() }),
    }
}
