//! The `sessions` plan: checks that idle sessions expire neither early nor much too late while
//! servers are killed and paused.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use zablab_core::prng::Prng;
use zablab_core::wire::client::{Request, Response};
use zablab_harness::requests::create;
use zablab_harness::{Network, Periodic, lock_ignoring_poison};

use crate::client::Client;
use crate::faults::{FaultGenerator, FaultInjector, PROCESS_FAULTS};
use crate::idle_client::{ClientBehavior, LastHeartbeat, run_until_idle};
use crate::leaders::{LeaderMonitor, Leadership};
use crate::options::Options;
use crate::report::Report;
use crate::setup::create_servers;

const SERVERS: u16 = 5;
/// The parent of all ephemeral znodes.
const PARENT_PATH: &str = "/silent";
/// How long the ensemble may take to start serving.
const READY_TIMEOUT: Duration = Duration::from_secs(60);
/// The maximum delay between a session's timeout and its expiry.
const EXPIRY_DELAY_MAX: Duration = Duration::from_millis(2500);
/// The interval at which each server is polled for the ephemeral znodes.
const POLL_INTERVAL: Duration = Duration::from_millis(40);
/// The maximum session timeout.
const TIMEOUT_MAX: Duration = Duration::from_secs(6);

/// A planned session and its delay after the previous one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct PlannedSession {
    after: Duration,
    /// The index of the session's server among the healthy servers.
    server: u64,
    habit: ClientBehavior,
}

fn plan(seed: u64, rounds: u64) -> Vec<PlannedSession> {
    let mut prng = Prng::new(seed);
    let mut ms = |from, to| Duration::from_millis(from + prng.below(to - from));
    let round = |_| PlannedSession {
        after: ms(100, 900),
        server: ms(0, 1000).as_millis() as u64,
        habit: ClientBehavior {
            timeout: ms(1000, TIMEOUT_MAX.as_millis() as u64),
            alive_for: ms(0, 6000),
            disconnects: ms(0, 2).is_zero(),
        },
    };
    (0..rounds).map(round).collect()
}

/// Runs all planned sessions, several at a time.
///
/// # Errors
/// Fails if a server cannot be started or its directory cannot be written.
pub fn run(options: &Options, report: &Arc<Report>) -> io::Result<()> {
    let mut servers = create_servers(options, SERVERS, "")?;
    let members: Vec<u16> = (1..=SERVERS).collect();
    servers.start_ensemble(&members)?;
    if !servers.wait_until_all_serving(READY_TIMEOUT) {
        report.record_failure("timed out waiting for the servers to start".to_owned());
        return Ok(());
    }

    let watched = members.iter().map(|id| (*id, servers.address(*id), servers.folder(*id)));
    let leaders = LeaderMonitor::watch(report, watched.collect());
    create_parent(&servers.addresses());
    let monitor = DeletionMonitor::open(&servers.addresses());
    let faults = FaultGenerator::new(options.seed, PROCESS_FAULTS);
    let mut injector = FaultInjector::new(faults, Network::default(), None);

    let mut lives = Vec::new();
    for (number, round) in (0..).zip(plan(options.seed, options.rounds)) {
        let begin = Instant::now() + round.after;
        while Instant::now() < begin {
            injector.tick(&mut servers, report)?;
            std::thread::sleep(Duration::from_millis(10));
        }

        let healthy = servers.healthy();
        let address = servers.address(healthy[round.server as usize % healthy.len()]);
        let path = format!("{PARENT_PATH}/{number}");
        lives.push(std::thread::spawn(move || run_until_idle(address, &path, round.habit)));
        if number % 20 == 19 {
            report.log(format!("{} sessions begun, {}", number + 1, report.counts()));
        }
    }

    // Keep injecting faults until the last sessions have gone idle.
    while lives.iter().any(|life| !life.is_finished()) {
        injector.tick(&mut servers, report)?;
        std::thread::sleep(Duration::from_millis(10));
    }
    injector.clear_all(&mut servers, report)?;
    std::thread::sleep(TIMEOUT_MAX + 2 * EXPIRY_DELAY_MAX);

    let gone = monitor.close();
    let leaders = leaders.finish();
    for (number, life) in lives.into_iter().enumerate() {
        match life.join() {
            Ok(Ok(life)) => {
                check_expiry(report, number, life, gone.get(&number.to_string()), &leaders)
            }
            // The session's server was under a fault.
            Ok(Err(_)) => report.count("sessions not established"),
            Err(_) => report.record_failure("a client panicked".to_owned()),
        }
    }
    Ok(())
}

/// Checks that a session expired on time. A new leader restarts the timeout of every session.
fn check_expiry(
    report: &Report,
    number: usize,
    life: LastHeartbeat,
    gone: Option<&Instant>,
    leaders: &[Leadership],
) {
    let Some(gone) = gone else {
        return report.record_failure(format!("session {number} did not expire: {life:?}"));
    };

    let lived = gone.saturating_duration_since(life.sent);
    if lived < life.timeout {
        let lived = lived.as_millis();
        let timeout = life.timeout.as_millis();
        let what = format!("session {number} expired early, after {lived} of {timeout} ms");
        return report.record_failure(what);
    }

    let changes = leaders.iter().map(|leadership| leadership.since).filter(|since| since < gone);
    let changed = changes.max().filter(|since| *since > life.answered);
    report.count(match changed {
        Some(_) => "sessions expired under a new leader",
        None => "sessions expired",
    });

    let late = gone.saturating_duration_since(changed.unwrap_or(life.answered) + life.timeout);
    if late > EXPIRY_DELAY_MAX {
        let of = if changed.is_some() { "a new leader" } else { "the last reply" };
        let late = late.as_millis();
        let timeout = life.timeout.as_millis();
        let what = format!("session {number} expired {late} ms late ({timeout} ms from {of})");
        report.record_failure(what);
    }
}

fn create_parent(servers: &[SocketAddr]) {
    let mut client = Client::new(servers, TIMEOUT_MAX, 0);
    while client.send_request(create(PARENT_PATH)).result.is_err() {}
    client.close();
}

/// Polls the ephemeral znodes through every server, because any one of them may be paused.
struct DeletionMonitor {
    gone: Arc<Mutex<BTreeMap<String, Instant>>>,
    threads: Vec<Periodic>,
}

impl DeletionMonitor {
    fn open(servers: &[SocketAddr]) -> DeletionMonitor {
        let gone = Arc::new(Mutex::new(BTreeMap::new()));
        let threads = servers.iter().map(|address| poll_deletions(*address, Arc::clone(&gone)));
        DeletionMonitor { threads: threads.collect(), gone }
    }

    /// Stops polling and returns the time at which each znode was first seen to be deleted.
    fn close(self) -> BTreeMap<String, Instant> {
        drop(self.threads);
        lock_ignoring_poison(&self.gone).clone()
    }
}

fn poll_deletions(address: SocketAddr, gone: Arc<Mutex<BTreeMap<String, Instant>>>) -> Periodic {
    let mut client = Client::new(&[address], TIMEOUT_MAX, 0);
    let mut there: BTreeSet<String> = BTreeSet::new();
    Periodic::start(POLL_INTERVAL, move || {
        let children = Request::GetChildren { path: PARENT_PATH.into(), watch: false };
        if let Ok(Response::Children(names)) = client.send_request(children).result {
            let now = Instant::now();
            let names: BTreeSet<String> = names.iter().map(ToString::to_string).collect();
            for name in there.difference(&names) {
                lock_ignoring_poison(&gone).entry(name.clone()).or_insert(now);
            }
            there = names;
        }
    })
}
