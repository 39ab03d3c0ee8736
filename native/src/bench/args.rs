//! The arguments of `bench`.

use std::time::Duration;

use clap::{Args, Subcommand, value_parser};
use zablab_core::limits::JUTE_MAX_BUFFER_MAX;

/// What follows the options in the help.
pub const HELP: &str = "\
A run works below a new znode, zablab-bench-N, and removes what it made, also after Ctrl-C.

Exit codes: 0 done, 1 there were errors, 2 the arguments cannot be used, 3 no server gave a
session, 130 interrupted.";

/// One address has no more ports.
const CONNECTIONS_MAX: i64 = 65_535;
/// A week.
const SECONDS_MAX: f64 = 604_800.0;

/// Arguments of `bench`.
#[derive(Debug, Args)]
#[command(subcommand_value_name = "WORKLOAD", subcommand_help_heading = "Workloads")]
#[command(next_help_heading = "Options of all workloads")]
pub struct BenchArgs {
    /// The servers, and the znode below which the run makes its own: host:port,host:port/path.
    #[arg(long, global = true, value_name = "HOSTS", default_value = "localhost:2181")]
    pub server: String,
    /// How many connections work at once, spread evenly over the servers.
    #[arg(long, global = true, value_name = "N", default_value_t = 16)]
    #[arg(value_parser = value_parser!(u32).range(1..=CONNECTIONS_MAX))]
    pub connections: u32,
    /// The data of a znode.
    #[arg(long, global = true, value_name = "BYTES", default_value_t = 128)]
    #[arg(value_parser = value_parser!(u32).range(0..=JUTE_MAX_BUFFER_MAX as i64))]
    pub size: u32,
    /// The session timeout to ask for, in ms.
    #[arg(long, global = true, value_name = "MS", default_value_t = 30_000)]
    #[arg(value_parser = value_parser!(i32).range(1..))]
    pub timeout: i32,
    /// How many threads drive the connections.
    #[arg(long, global = true, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u8).range(1..))]
    pub threads: u8,
    /// Report CPU time and memory of these processes of this machine (Linux): pid,pid.
    #[arg(long, global = true, value_delimiter = ',')]
    pub pids: Vec<u32>,
    /// Leave the znodes on the servers.
    #[arg(long, global = true)]
    pub keep: bool,
    /// Print one line of JSON.
    #[arg(long, global = true)]
    pub json: bool,
    #[command(subcommand)]
    pub workload: Workload,
}

/// What is measured.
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
        /// The share of reads.
        #[arg(long, value_name = "PERCENT", default_value_t = 90)]
        #[arg(value_parser = value_parser!(u8).range(0..=100))]
        reads: u8,
    },
    /// Create znodes below one parent.
    Create(Pace),
    /// Build a big tree, and read it back.
    Tree(Tree),
    /// Open new sessions.
    Sessions {
        /// How many.
        #[arg(long, value_name = "N", default_value_t = 1000)]
        #[arg(value_parser = value_parser!(u32).range(1..))]
        count: u32,
        /// Keep all open until the end, instead of closing each at once.
        #[arg(long)]
        hold: bool,
    },
    /// Change a znode that every connection watches.
    Fanout {
        /// How many times.
        #[arg(long, value_name = "N", default_value_t = 100)]
        #[arg(value_parser = value_parser!(u32).range(1..))]
        rounds: u32,
    },
    /// Write while you end the leader: measure the outage, and look for lost writes.
    Failover(Failover),
}

impl Workload {
    /// As the user types it.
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

/// How fast and how long requests are sent.
#[derive(Debug, Args)]
pub struct Pace {
    /// How long to measure.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = some_seconds)]
    pub duration: Duration,
    /// How long the same load runs before that.
    #[arg(long, value_name = "SECONDS", default_value = "1", value_parser = seconds)]
    pub warmup: Duration,
    /// How many requests of a connection may wait for their replies.
    #[arg(long, value_name = "N", default_value_t = 32)]
    #[arg(value_parser = value_parser!(u16).range(1..))]
    pub depth: u16,
    /// Send so many requests a second in all, each timed from when it is due. Without it, each
    /// reply lets the next request go.
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    pub rate: Option<u32>,
}

/// A load on znodes that are made beforehand.
#[derive(Debug, Args)]
pub struct Access {
    #[command(flatten)]
    pub pace: Pace,
    /// Among how many znodes each request picks one at random.
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    pub znodes: u32,
}

/// The shape of a big tree.
#[derive(Debug, Args)]
pub struct Tree {
    /// How many znodes it has.
    #[arg(long, value_name = "N", default_value_t = 100_000)]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    pub znodes: u32,
    /// How many children a parent has.
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = value_parser!(u32).range(2..))]
    pub children: u32,
    /// Put all znodes below one parent.
    #[arg(long, conflicts_with = "children")]
    pub flat: bool,
    /// How many requests of a connection may wait for their replies.
    #[arg(long, value_name = "N", default_value_t = 32)]
    #[arg(value_parser = value_parser!(u16).range(1..))]
    pub depth: u16,
}

/// The course of a fail-over.
#[derive(Debug, Args)]
pub struct Failover {
    /// A command for `sh` that ends the leader. Without it, you are asked to do that.
    #[arg(long)]
    pub command: Option<String>,
    /// How long to write before that.
    #[arg(long, value_name = "SECONDS", default_value = "1", value_parser = seconds)]
    pub before: Duration,
    /// How long to write after that; longer if the outage is not over by then.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = some_seconds)]
    pub duration: Duration,
}

fn seconds(text: &str) -> Result<Duration, String> {
    match text.parse() {
        Ok(seconds @ 0.0..=SECONDS_MAX) => Ok(Duration::from_secs_f64(seconds)),
        _ => Err(format!("not a number of seconds from 0 to {SECONDS_MAX}")),
    }
}

fn some_seconds(text: &str) -> Result<Duration, String> {
    Some(seconds(text)?).filter(|time| !time.is_zero()).ok_or("it must be more than 0".into())
}
