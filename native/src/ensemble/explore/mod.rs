//! `zablab explore`: finds bugs in a client by running its test once for each possible fault.
//!
//! Runs without faults show which requests the test sends. [`plan`] turns their [`history`] into
//! [`scenario`]s, and [`search`] has the [`runner`] try each against a new ensemble. [`evidence`]
//! decides which failed [`run`]s to repeat and what explains them, and [`report`] prints them.

mod cause;
mod command;
mod ephemerals;
mod estimate;
mod evidence;
mod history;
mod outage;
mod plan;
mod progress;
mod queue;
mod report;
mod router;
mod run;
mod runner;
mod scenario;
mod search;

use std::ffi::OsString;
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use clap::Args;
use tokio::runtime::Builder;
use tokio::sync::{Semaphore, watch};
use tracing::subscriber::{NoSubscriber, with_default};
use zablab_cli::{DurationParser, Unit, output};

use super::connect::ConnectArgs;
use super::interrupt::Interrupt;
use super::up::test_command;
use crate::common::descriptors;
use crate::common::failure::Failure;
use crate::common::file_system::is_known_to_exist;
use crate::common::threads;
use crate::ensemble::live::action::Action;
use crate::ensemble::live::client_faults::ClientFault;
use crate::ensemble::live::client_faults::order::Order;
use crate::ensemble::live::client_faults::rule::{Fault, Rule};
use crate::server::attach::session::{SessionName, SessionSelector};
use runner::Runner;
use scenario::Scenario;

pub const HELP: &str = "\
COMMAND is a test that connects to the servers in $ZABLAB_SERVERS, and exits with 0 if it passes:
  zablab explore -- pytest test_lock.py
  zablab explore --env 'ZK_URL=zookeeper://{servers}' -- go test

Each run gets a new ensemble and one fault at one request: a message is delayed or lost, a follower
lags, the leader or all servers crash, or a session is disconnected, expires, or is cut off until it
has expired. Further runs remove empty containers. Sessions are named A, B, C, ... in the order of
their first requests.

To spare its set-up and assertions, a test sends an `exists` request for one of these paths:
  /zablab/exempt      Spare the session that sends this (like --exempt)
  /zablab/faults-off  Inject no fault at any request from now on
  /zablab/faults-on   Inject faults again
  /zablab/mark/TEXT   Add a mark to the report and the recording

Exit codes: 0 no run failed, 1 a fault or an order of requests makes the command fail or hang,
2 invalid arguments, 3 the command fails for another or an unknown reason, or cannot be explored,
4 the command only lets a connection loss or a session expiry propagate,
5 the search is incomplete (not with --allow-incomplete).";

/// The exit code if the command fails for no known reason, or if there is nothing to explore.
const CANNOT_EXPLORE: u8 = 3;
const DEFAULT_SERVERS: u16 = 3;
const DEFAULT_SESSION_TIMEOUT: &str = "2s";
const DEFAULT_OUTPUT: &str = "zablab-failures";
/// The smallest ensemble that survives the crash of its leader.
const SERVERS_FOR_FAILOVER: u16 = 3;

const SECONDS: DurationParser = DurationParser::new(Unit::Seconds);
/// A session timeout is 20 ticks, and the shortest tick is 10 ms, as for `zablab up`.
const SESSION_TIMEOUT: DurationParser =
    SECONDS.in_whole(Unit::Milliseconds).at_least(Duration::from_millis(200));

/// Arguments of `explore`.
#[derive(Debug, Args)]
pub struct ExploreArgs {
    /// Sessions that only set up and check, such as A or A,C. They get no faults.
    #[arg(long, value_name = "SESSIONS", value_delimiter = ',')]
    exempt: Vec<SessionName>,
    /// Run the command once with this fault, and show its output. Repeat it for two faults.
    #[arg(long, value_name = "RULE", value_parser = parse_rule)]
    only: Vec<Rule>,
    /// Run the command once, and execute the first requests in this order of sessions, such as
    /// 3A,B,C,2B. After that, the sessions take turns.
    #[arg(long, value_name = "SESSIONS")]
    order: Option<Order>,
    /// Run the command once, and remove each container znode as soon as it has lost its last child.
    #[arg(long)]
    remove_containers: bool,
    /// Faults in a run. With 2, a second fault is injected into the reconnection and the recovery
    /// after the first.
    #[arg(long, value_name = "N", default_value_t = 1)]
    #[arg(conflicts_with_all = ["only", "order", "remove_containers"])]
    #[arg(value_parser = clap::value_parser!(u8).range(1..=2))]
    depth: u8,
    /// How long the other sessions must be idle before a delay ends. A bare number means seconds.
    /// Default: 400ms, or up to 3s if the command pauses for longer.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(value_parser = SECONDS)]
    idle_time: Option<Duration>,
    /// Number of parallel runs. Default: 3 per core and at most 24, or 1 with --client-port.
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=64))]
    jobs: Option<u16>,
    /// The time after which a run counts as hanging. A bare number means seconds. Default: 1m or
    /// more, depending on the duration without faults and on the session timeouts.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(value_parser = SECONDS)]
    timeout: Option<Duration>,
    /// The time after which no further fault is tried. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "10m", value_parser = SECONDS)]
    budget: Duration,
    /// Let a search pass that finds nothing, but has not tried all faults.
    #[arg(long, overrides_with = "fail_on_incomplete")]
    allow_incomplete: bool,
    /// Exit with 5 after such a search. This is the default.
    #[arg(long)]
    fail_on_incomplete: bool,
    /// The longest session timeout in the runs that cut off a session, lose its closeSession or
    /// stop all servers. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = DEFAULT_SESSION_TIMEOUT, value_parser = SESSION_TIMEOUT)]
    session_timeout: Duration,
    /// Number of servers. A leader crash and a lagging follower need at least 3.
    #[arg(long, default_value_t = DEFAULT_SERVERS)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..=9))]
    servers: u16,
    /// Directory for the recording and the output of each failure. Recordings contain all data of
    /// their run.
    #[arg(long, value_name = "DIR", default_value = DEFAULT_OUTPUT)]
    output: PathBuf,
    /// Print the report as one line of JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    connect: ConnectArgs,
    /// The test to run.
    #[arg(last = true, required = true)]
    command: Vec<OsString>,
}

impl ExploreArgs {
    /// Runs mostly wait for timers, so there are more of them than cores.
    fn jobs(&self) -> usize {
        if self.connect.client_port.is_some() {
            return 1;
        }
        self.jobs.map_or((3 * cores()).min(24), usize::from)
    }

    /// Returns the single run that the options ask for. It is plain if they ask for a search.
    fn scenario(&self) -> Scenario {
        Scenario {
            rules: self.only.clone(),
            order: self.order.clone(),
            removes_containers: self.remove_containers,
        }
    }

    /// Rejects mistakes that would otherwise show only after the runs.
    fn check(&self) -> Result<(), String> {
        if let Some(file) = self.output.ancestors().find(|it| is_known_to_exist(it) && !it.is_dir())
        {
            let output = self.output.display();
            let file = file.display();
            return Err(format!("invalid --output {output}: {file} is not a directory"));
        }

        if self.connect.client_port.is_some() && self.jobs.is_some_and(|jobs| jobs > 1) {
            return Err("parallel runs cannot share --client-port; omit --jobs".into());
        }

        let mut lags = 0;
        for Rule { fault, .. } in &self.only {
            if matches!(fault, Fault::KillLeader | Fault::Lag(_))
                && self.servers < SERVERS_FOR_FAILOVER
            {
                let keyword = if *fault == Fault::KillLeader { "crash leader" } else { "lag" };
                return Err(format!("`{keyword}` needs --servers {SERVERS_FOR_FAILOVER} or more"));
            }
            if let Fault::Lag(session) = fault {
                lags += 1;
                if lags > 1 || !matches!(session, SessionSelector::Name(_)) {
                    return Err("expected at most one `lag`, with a session name such as B".into());
                }
            }
        }
        Ok(())
    }
}

/// Explores the command and prints the report.
///
/// # Errors
/// Fails with one of the exit codes in [`HELP`], or as a shell would after a signal or for a
/// command that cannot be started.
pub fn explore(args: &ExploreArgs) -> Result<(), Failure> {
    args.check().map_err(Failure::config)?;

    // Suppress the message about the raised file limit, which is meant for server logs.
    with_default(NoSubscriber::new(), descriptors::raise_limit);
    runner::check_ports(args)?;
    let interrupted = watch_signals().map_err(|failure| cannot_explore(failure.message))?;
    let runner = Runner { args, interrupted, slots: Semaphore::new(args.jobs()) };

    let scenario = args.scenario();
    let findings = if scenario.is_plain() {
        search::search(&runner)?
    } else {
        search::repeat(&runner, &scenario)?
    };

    let report = report::Report::new(args, &findings);
    let text = if args.json { report.json() } else { report.text() };
    output::print(format_args!("{text}"));
    if let Some(lost) = output::failure() {
        // The general exit code would mean that the test has a bug.
        return Err(cannot_explore(lost));
    }

    match (runner.signal(), report.exit_code()) {
        (Some(signal), _) => Err(test_command::ended_by(signal)),
        (None, 0) => Ok(()),
        (None, code) => Err(Failure { code, message: String::new() }),
    }
}

/// Returns a channel that receives the first signal that asks `explore` to stop.
fn watch_signals() -> Result<watch::Receiver<Option<i32>>, Failure> {
    let runtime = threads::build_runtime(&mut Builder::new_current_thread())?;
    let mut interrupt = runtime.block_on(async { Interrupt::new() }).map_err(Failure::general)?;
    let (sender, receiver) = watch::channel(None);
    threads::start_or_exit("signals", move || {
        sender.send_replace(Some(runtime.block_on(interrupt.wait()).as_raw()))
    });
    Ok(receiver)
}

fn parse_rule(text: &str) -> Result<Rule, String> {
    match Action::parse(text)? {
        Action::Client(ClientFault::Add(rule)) => Ok(rule),
        _ => Err("cannot inject this action; expected a rule of `zablab fault`, \
                  such as 'lose-reply A create /lock'"
            .into()),
    }
}

fn cores() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Returns the failure for a problem that is not the fault of the client under test.
fn cannot_explore(error: impl ToString) -> Failure {
    Failure { code: CANNOT_EXPLORE, message: error.to_string() }
}
