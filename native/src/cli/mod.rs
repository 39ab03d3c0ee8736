//! Command-line parsing and dispatch for the `zablab` binary.

mod control;
mod explore;
mod fault;
mod interrupt;
mod layout;
mod purge;
mod serve;
mod temporary;
mod test_command;
mod up;
mod voters;

use std::ffi::OsString;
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
    /// Log level: off, error, warn, info, debug or trace.
    #[arg(long, global = true, default_value = "info")]
    pub log: LevelFilter,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run a server in the foreground.
    Serve(ServeArgs),
    /// Start a server in the background.
    Start(ConfigArgs),
    /// Stop the server named in the pid file.
    Stop(ConfigArgs),
    /// Stop the server and start it again.
    Restart(ConfigArgs),
    /// Print the server's mode, or the reason it would fail to start.
    Status(ConfigArgs),
    /// Print the command that runs the server in the foreground.
    PrintCmd(ConfigArgs),
    /// Run a local ensemble until interrupted, or for the duration of a command.
    Up(UpArgs),
    /// Inject a fault into the ensemble of a running `zablab up`.
    #[command(after_help = fault::HELP)]
    Fault(fault::FaultArgs),
    /// Find bugs in a client: run its test once for each fault that could hit one of its requests.
    #[command(after_help = explore::HELP)]
    Explore(explore::ExploreArgs),
    /// Remove old snapshots and transaction logs; safe while the server is running.
    Purge(purge::PurgeArgs),
    /// Inspect, verify or repair transaction logs, snapshots and data directories.
    #[command(after_help = dump::HELP)]
    Dump(dump::DumpArgs),
    /// Run client commands from the arguments, standard input or an interactive prompt.
    #[command(after_help = CLIENT_HELP)]
    Cli(ClientArgs),
    /// Benchmark the throughput, latency and failover of any ZooKeeper-compatible ensemble.
    #[command(after_help = bench::HELP)]
    Bench(bench::BenchArgs),
}

const ZK_CLI_OPTIONS: [&str; 5] =
    ["-server", "-timeout", "-r", "-waitforconnection", "-client-configuration"];

const CLIENT_HELP: &str = "\
The commands are those of zkCli.sh; `zablab cli help` lists them. Its options -server, -timeout,
-r, -waitforconnection and -client-configuration are accepted directly before the command.

As with zkCli.sh, -D options in CLIENT_JVMFLAGS and JVMFLAGS enable TLS (zookeeper.client.secure,
zookeeper.ssl.*) and SASL DIGEST-MD5 (java.security.auth.login.config).

Without a command, a prompt is shown on a terminal; otherwise each input line is run as a
command, and a failed command does not stop the following ones.

With --json, each command prints a one-line object: {\"result\": ...} or {\"error\": ...}; watches
print {\"event\": ...}. Non-UTF-8 data is base64-encoded, as indicated by \"encoding\".

The exit code is that of the last command other than quit: 0 success, 1 server error,
2 invalid arguments, 3 no connection.";

/// Arguments of `serve`.
#[derive(Debug, Args)]
pub struct ServeArgs {
    #[command(flatten)]
    pub config: ConfigArgs,
    /// Exit when standard input is closed, so that the server stops with its parent process.
    #[arg(long)]
    pub exit_with_parent: bool,
    /// Print a line to standard output once all ports are open.
    #[arg(long)]
    pub announce: bool,
    /// Also print the reason for a failure to standard output, for `start` to read.
    #[arg(long, hide = true)]
    pub announce_failure: bool,
    /// Write the log to this file instead of standard error. At 16 MiB it is rotated to FILE.1,
    /// FILE.2 and so on, up to 64 MiB in total.
    #[arg(long, value_name = "FILE")]
    pub log_file: Option<PathBuf>,
}

/// The argument that selects a server's configuration file.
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
    /// Number of voting servers. It cannot be changed for existing data.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=99))]
    pub servers: u16,
    /// Number of observers; their ids follow those of the voters.
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..=99))]
    pub observers: u16,
    /// Client port of server 1; further servers use consecutive ports. Each server's quorum port is
    /// 1000 higher than its client port, and its election port 2000 higher.
    #[arg(long, default_value_t = 2181, value_parser = clap::value_parser!(u16).range(1..))]
    pub client_port: u16,
    /// HTTP port of the web UI.
    #[arg(long, default_value_t = 8080, value_parser = clap::value_parser!(u16).range(1..))]
    pub http: u16,
    /// Directory for configuration, data and logs; reused on the next start.
    #[arg(long, default_value = "zablab-data")]
    pub data: PathBuf,
    /// Directory of the web UI. Default: `../share/zablab/page` relative to the binary's directory,
    /// then the built-in web UI, then a plain server list.
    #[arg(long)]
    pub page: Option<PathBuf>,
    /// Do not record the servers in `live.zrec`. The live view then shows only their current state.
    #[arg(long)]
    pub no_record: bool,
    /// Use free ports and a temporary directory, which is removed at exit.
    #[arg(long, conflicts_with_all = ["client_port", "http", "data"])]
    pub temporary: bool,
    /// The servers' tickTime, such as 200ms. Session timeouts are limited to 2 to 20 ticks.
    #[arg(long, value_name = "DURATION", default_value = "2s")]
    #[arg(value_parser = layout::parse_tick_time)]
    pub tick_time: u32,
    /// Print the connect string, control address and token as one line of JSON once the servers
    /// are ready.
    #[arg(long)]
    pub json: bool,
    /// Save the recording if the command fails. It contains all data and credentials of the run.
    #[arg(long, value_name = "FILE", requires = "command", conflicts_with = "no_record")]
    pub save_if_failed: Option<PathBuf>,
    /// Exit with 1 if the command succeeds although a rule of `zablab fault` never fired.
    #[arg(long, requires = "command")]
    pub fail_on_unfired: bool,
    /// Run this command with ZABLAB_SERVERS and ZABLAB_CONTROL set, and exit with its exit code.
    #[arg(last = true)]
    pub command: Vec<OsString>,
}

/// Arguments of `cli`.
#[derive(Debug, Args)]
pub struct ClientArgs {
    /// Connect string, with an optional chroot path: host:port,host:port/path.
    #[arg(long, value_name = "HOSTS", default_value = "localhost:2181")]
    pub server: String,
    /// Requested session timeout in milliseconds.
    #[arg(long, value_name = "MS", default_value_t = 30_000)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(i32::MAX)))]
    pub timeout: u32,
    /// Allow connecting to a read-only server when no read-write server is available.
    #[arg(long)]
    pub read_only: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
    /// Connect with TLS and verify the server's certificate against --ca.
    #[arg(long, requires = "ca")]
    pub tls: bool,
    /// Trusted CA certificates, in PEM format.
    #[arg(long, value_name = "FILE", requires = "tls")]
    pub ca: Option<PathBuf>,
    /// Client certificate in PEM format, optionally with its private key.
    #[arg(long, value_name = "FILE", requires = "tls")]
    pub cert: Option<PathBuf>,
    /// Private key for --cert, if it is in a separate file.
    #[arg(long, value_name = "FILE", requires = "cert")]
    pub key: Option<PathBuf>,
    /// Wait up to the session timeout for a connection instead of failing after trying each server
    /// once.
    #[arg(long)]
    pub wait_for_connection: bool,
    /// Java client properties file, for zookeeper.client.secure and zookeeper.ssl.*.
    #[arg(long, value_name = "FILE")]
    pub client_configuration: Option<PathBuf>,
    /// Directory that contains zookeeper-env.sh and java.env. Default: $ZOOCFGDIR.
    #[arg(long, value_name = "DIR")]
    pub config: Option<PathBuf>,
    /// A zkCli.sh command and its arguments.
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub command: Vec<String>,
}

impl Cli {
    /// Returns whether the command runs a server in this process.
    pub fn is_server(&self) -> bool {
        matches!(self.command, Command::Serve(_))
    }

    /// Returns the path of the log file, or `None` to log to standard error.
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
/// Returns the exit code and message of a failed command.
pub fn run(cli: Cli) -> Result<(), Failure> {
    match cli.command {
        Command::Serve(args) => serve::serve(&args.config.path()?, &args).inspect_err(|failure| {
            if args.announce_failure {
                // `start` refers its user to the log.
                crate::logging::flush();
                // The write fails if `start` has already exited after a successful startup.
                let _ = writeln!(io::stdout(), "{}", failure.message);
            }
        }),
        Command::Start(args) => control::start(&args.path()?, cli.log),
        Command::Stop(args) => control::stop(&args.path()?),
        Command::Restart(args) => control::restart(&args.path()?, cli.log),
        Command::Status(args) => control::status(&args.path()?),
        Command::PrintCmd(args) => control::print_command(&args.path()?),
        Command::Up(args) => up::up(&args, cli.log),
        Command::Fault(args) => fault::fault(&args),
        Command::Explore(args) => explore::explore(&args),
        Command::Purge(args) => purge::purge(&args),
        Command::Dump(args) => dump::dump(&args),
        Command::Cli(args) => run_client(args),
        Command::Bench(args) => bench::bench(&args),
    }
}

impl ClientArgs {
    /// Parses and removes the single-dash `zkCli.sh` options at the start of the command.
    fn take_zk_cli_options(&mut self) -> Result<(), String> {
        let mut words = std::mem::take(&mut self.command).into_iter().peekable();
        while let Some(option) = words.next_if(|word| ZK_CLI_OPTIONS.contains(&word.as_str())) {
            match option.as_str() {
                "-server" => self.server = words.next().ok_or("-server requires host:port")?,
                "-timeout" => {
                    let ms = words.next().and_then(|ms| ms.parse::<i32>().ok());
                    let ms = ms.filter(|ms| *ms > 0).ok_or("-timeout requires a value in ms")?;
                    self.timeout = ms.unsigned_abs();
                }
                "-client-configuration" => {
                    let file = words.next().ok_or("-client-configuration requires a file")?;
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

fn run_client(mut args: ClientArgs) -> Result<(), Failure> {
    args.take_zk_cli_options().map_err(Failure::config)?;
    // `--ca` is only accepted together with `--tls`.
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
    let setup = shell::ShellOptions {
        server: args.server,
        timeout_ms: args.timeout,
        read_only: args.read_only,
        wait_for_connection: args.wait_for_connection,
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
