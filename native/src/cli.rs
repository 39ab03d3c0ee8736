//! Command-line parsing and dispatch for the `zablab` binary.

use std::path::Path;

use clap::{Parser, Subcommand};
use tracing::level_filters::LevelFilter;
use zablab_cli::{Example, Group, Overview, WithOverview};

use crate::common::failure::Failure;
use crate::ensemble::{explore, fault, up, watch};
use crate::server::script_variables::ConfigArgs;
use crate::server::{self, ServeArgs};
use crate::tools::survey::status;
use crate::tools::{bench, control, dump, purge, shell};

const OVERVIEW: Overview = Overview {
    examples: &[
        Example { line: "zablab up", purpose: "Start three local servers" },
        Example {
            line: "zablab fault crash leader",
            purpose: "Crash their leader, from a second terminal",
        },
        Example {
            line: "zablab explore -- pytest test_lock.py",
            purpose: "Run a client's test under faults",
        },
    ],
    groups: &[
        Group { title: "Experiment and test", commands: &["up", "cli", "fault", "explore"] },
        Group {
            title: "Run a server",
            commands: &["serve", "start", "stop", "restart", "status", "watch", "print-cmd"],
        },
        Group { title: "Maintain and measure", commands: &["dump", "purge", "bench"] },
    ],
};

/// A ZooKeeper server.
#[derive(Debug, Parser)]
#[command(name = "zablab", version, overview = &OVERVIEW)]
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
    /// Print the state of an ensemble's servers, or the mode of the server on this host.
    #[command(after_help = status::HELP)]
    Status(status::StatusArgs),
    /// Show a running ensemble in the lab: its servers, their changes and its znodes.
    #[command(after_help = watch::HELP)]
    Watch(watch::WatchArgs),
    /// Print the command that runs the server in the foreground.
    PrintCmd(ConfigArgs),
    /// Run a local ensemble until interrupted, or for the duration of a command.
    Up(up::UpArgs),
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
    #[command(after_help = shell::HELP)]
    Cli(shell::ClientArgs),
    /// Benchmark the throughput, latency and failover of any ZooKeeper-compatible ensemble.
    #[command(after_help = bench::HELP)]
    Bench(bench::BenchArgs),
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
        Command::Serve(args) => server::serve(&args),
        Command::Start(args) => control::start(&args.path()?, cli.log),
        Command::Stop(args) => control::stop(&args.path()?),
        Command::Restart(args) => control::restart(&args.path()?, cli.log),
        Command::Status(args) => status::status(args),
        Command::Watch(args) => watch::watch(args),
        Command::PrintCmd(args) => control::print_command(&args.path()?),
        Command::Up(args) => up::up(&args, cli.log),
        Command::Fault(args) => fault::fault(&args),
        Command::Explore(args) => explore::explore(&args),
        Command::Purge(args) => purge::purge(&args),
        Command::Dump(args) => dump::dump(&args),
        Command::Cli(args) => shell::run_client(args),
        Command::Bench(args) => bench::bench(&args),
    }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;
    use zablab_cli::testing;

    use super::*;

    #[test]
    fn help_has_valid_examples_and_groups_every_command() {
        testing::check_overview(&Cli::command(), &OVERVIEW);
    }

    #[test]
    fn command_reference_is_up_to_date() {
        testing::check_reference("zablab", &testing::render_reference(&Cli::command(), &OVERVIEW));
    }

    #[test]
    fn options_share_one_grammar() {
        testing::check_options(&Cli::command());
    }

    #[test]
    fn bare_numbers_keep_their_released_units() {
        for (line, unit) in [
            ("up --tick-time 50_", "ms"),
            ("cli --timeout 2147483647_", "ms"),
            ("bench get --timeout 1_", "ms"),
            ("bench get --size 1024_", "B"),
            ("bench get --duration 0.5_ --warmup 2_", "s"),
            ("bench failover --before 2_ --duration 604800_", "s"),
            ("fault --timeout 4294967295_ wait", "s"),
            ("explore --idle-time 1_ --timeout 2_ --budget 3_ --session-timeout 4_ -- true", "s"),
        ] {
            assert_eq!(parse(&line.replace('_', "")), parse(&line.replace('_', unit)));
        }
    }

    fn parse(line: &str) -> String {
        let words = ["zablab"].into_iter().chain(line.split(' '));
        format!("{:?}", Cli::try_parse_from(words).expect(line))
    }
}
