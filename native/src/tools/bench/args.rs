//! Command-line arguments of `zablab bench`.

use std::time::Duration;

use clap::{Args, Subcommand, value_parser};
use zablab_cli::{DurationParser, SizeParser, Unit};
use zablab_core::limits::JUTE_MAX_BUFFER_MAX;

use crate::common::session_timeout;

/// The text printed after the options in `--help`.
pub const HELP: &str = "\
Each run uses a new parent znode, zablab-bench-N, and deletes it afterwards, even on Ctrl-C.

Exit codes: 0 success, 1 errors occurred, 2 invalid arguments, 3 cannot establish a
session, 130 interrupted.";

/// The maximum number of connections, limited by the TCP ports of one address.
const CONNECTIONS_MAX: i64 = 65_535;
/// The duration of a phase of a benchmark, which is at most a week.
const PHASE: DurationParser =
    DurationParser::new(Unit::Seconds).at_most(Duration::from_hours(7 * 24));
const OPTIONAL_PHASE: DurationParser = PHASE.at_least(Duration::ZERO);

/// Arguments of `bench`.
#[derive(Debug, Args)]
#[command(subcommand_value_name = "WORKLOAD", subcommand_help_heading = "Workloads")]
#[command(next_help_heading = "Options of all workloads")]
pub struct BenchArgs {
    /// Connect string, with an optional parent path for the test znodes: host:port,host:port/path.
    /// Default: $ZABLAB_SERVERS, or localhost:2181.
    #[arg(long, global = true, value_name = "HOSTS")]
    pub server: Option<String>,
    /// Number of concurrent connections, spread evenly across the servers.
    #[arg(long, global = true, value_name = "N", default_value_t = 16)]
    #[arg(value_parser = value_parser!(u32).range(1..=CONNECTIONS_MAX))]
    pub connections: u32,
    /// Size of each znode's data, such as 1KB or 4KiB. A bare number means bytes.
    #[arg(long, global = true, value_name = "SIZE", allow_hyphen_values = true)]
    #[arg(default_value = "128", value_parser = SizeParser::at_most(JUTE_MAX_BUFFER_MAX))]
    pub size: usize,
    /// Requested session timeout. A bare number means milliseconds.
    #[arg(long, global = true, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "30s", value_parser = session_timeout::PARSER)]
    pub timeout: Duration,
    /// Number of worker threads.
    #[arg(long, global = true, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u8).range(1..))]
    pub threads: u8,
    /// Report CPU time and memory use of these local processes (Linux only): pid,pid.
    #[arg(long, global = true, value_delimiter = ',')]
    pub pids: Vec<u32>,
    /// Do not delete the test znodes afterwards.
    #[arg(long, global = true)]
    pub keep: bool,
    /// Print the report as a single line of JSON.
    #[arg(long, global = true)]
    pub json: bool,
    #[command(subcommand)]
    pub workload: Workload,
}

/// The workload to benchmark.
#[derive(Debug, Subcommand)]
pub enum Workload {
    /// Read znodes.
    Get(Access),
    /// Write znodes.
    Set(Access),
    /// Read and write znodes.
    Mixed {
        #[command(flatten)]
        access: Access,
        /// Percentage of requests that are reads.
        #[arg(long, value_name = "PERCENT", default_value_t = 90)]
        #[arg(value_parser = value_parser!(u8).range(0..=100))]
        reads: u8,
    },
    /// Create znodes under a single parent.
    Create(LoadArgs),
    /// Build a large tree and read it back.
    Tree(Tree),
    /// Open new sessions.
    Sessions {
        /// Number of sessions to open.
        #[arg(long, value_name = "N", default_value_t = 1000)]
        #[arg(value_parser = value_parser!(u32).range(1..))]
        count: u32,
        /// Keep all sessions open until the end instead of closing each immediately.
        #[arg(long)]
        hold: bool,
    },
    /// Update a znode that every connection watches.
    Fanout {
        /// Number of updates.
        #[arg(long, value_name = "N", default_value_t = 100)]
        #[arg(value_parser = value_parser!(u32).range(1..))]
        rounds: u32,
    },
    /// Write while the leader is stopped, measure the outage and check for lost writes.
    Failover(Failover),
}

impl Workload {
    /// Returns the workload's subcommand name.
    pub fn name(&self) -> &'static str {
        match self {
            Workload::Get(_) => "get",
            Workload::Set(_) => "set",
            Workload::Mixed { .. } => "mixed",
            Workload::Create(_) => "create",
            Workload::Tree(_) => "tree",
            Workload::Sessions { .. } => "sessions",
            Workload::Fanout { .. } => "fanout",
            Workload::Failover(_) => "failover",
        }
    }
}

/// The rate and duration of a load.
#[derive(Debug, Args)]
pub struct LoadArgs {
    /// Duration of the measurement. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "10s", value_parser = PHASE)]
    pub duration: Duration,
    /// Duration of the warm-up before the measurement. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "1s", value_parser = OPTIONAL_PHASE)]
    pub warmup: Duration,
    /// Maximum number of in-flight requests per connection.
    #[arg(long, value_name = "N", default_value_t = 32)]
    #[arg(value_parser = value_parser!(u16).range(1..))]
    pub depth: u16,
    /// Send N requests per second in total and measure latency from each scheduled send time. By
    /// default, each reply triggers the next request.
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    pub rate: Option<u32>,
}

/// Arguments of the workloads that access existing znodes.
#[derive(Debug, Args)]
pub struct Access {
    #[command(flatten)]
    pub pace: LoadArgs,
    /// Number of znodes; each request picks one at random.
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    pub znodes: u32,
}

/// Arguments of the `tree` workload.
#[derive(Debug, Args)]
pub struct Tree {
    /// Number of znodes in the tree.
    #[arg(long, value_name = "N", default_value_t = 100_000)]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    pub znodes: u32,
    /// Number of children per parent.
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = value_parser!(u32).range(2..))]
    pub children: u32,
    /// Put all znodes under a single parent.
    #[arg(long, conflicts_with = "children")]
    pub flat: bool,
    /// Maximum number of in-flight requests per connection.
    #[arg(long, value_name = "N", default_value_t = 32)]
    #[arg(value_parser = value_parser!(u16).range(1..))]
    pub depth: u16,
}

/// Arguments of the `failover` workload.
#[derive(Debug, Args)]
pub struct Failover {
    /// Shell command that stops the leader. If omitted, you are prompted to stop it.
    #[arg(long)]
    pub command: Option<String>,
    /// How long to write before stopping the leader. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "1s", value_parser = OPTIONAL_PHASE)]
    pub before: Duration,
    /// How long to write after stopping the leader; extended until the outage ends. A bare number
    /// means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "10s", value_parser = PHASE)]
    pub duration: Duration,
}
