//! Records the leader of each epoch. Each server is polled by a separate thread because a paused
//! server does not respond.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use zablab_harness::{Mode, lock_ignoring_poison, probe_mode};

use crate::report::Report;

/// The interval between two polls.
const POLL_INTERVAL: Duration = Duration::from_millis(40);

/// An observed leader and its epoch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Leadership {
    /// The leader's epoch.
    pub epoch: u32,
    /// The leader's server id.
    pub leader: u16,
    /// When the server was first seen leading in this epoch.
    pub since: Instant,
}

/// Polls all servers in the background to record leader changes.
pub struct LeaderMonitor {
    seen: Arc<Mutex<Vec<Leadership>>>,
    stopped: Arc<AtomicBool>,
    threads: Vec<JoinHandle<()>>,
}

impl LeaderMonitor {
    /// Starts polling `servers`, each given as (id, client address, directory).
    pub fn watch(report: &Arc<Report>, servers: Vec<(u16, SocketAddr, PathBuf)>) -> LeaderMonitor {
        let seen = Arc::new(Mutex::new(Vec::new()));
        let stopped = Arc::new(AtomicBool::new(false));
        let watcher = |(id, address, folder): (u16, SocketAddr, PathBuf)| {
            let seen = Arc::clone(&seen);
            let stopped = Arc::clone(&stopped);
            let report = Arc::clone(report);
            std::thread::spawn(move || {
                while !stopped.load(Ordering::SeqCst) {
                    if let Some(Mode::Leader(epoch)) = probe_mode(address, &folder) {
                        record_leader(&report, &seen, epoch, id);
                    }
                    std::thread::sleep(POLL_INTERVAL);
                }
            })
        };

        let threads = servers.into_iter().map(watcher).collect();
        LeaderMonitor { seen, stopped, threads }
    }

    /// Stops polling and returns the observed leaders, sorted by epoch.
    pub fn finish(self) -> Vec<Leadership> {
        self.stopped.store(true, Ordering::SeqCst);
        for thread in self.threads {
            // The threads only poll and record, so their results can be ignored.
            let _ = thread.join();
        }
        let mut seen = lock_ignoring_poison(&self.seen).clone();
        seen.sort_by_key(|leadership| leadership.epoch);
        seen
    }
}

fn record_leader(report: &Report, seen: &Mutex<Vec<Leadership>>, epoch: u32, leader: u16) {
    let mut seen = lock_ignoring_poison(seen);
    match seen.iter().find(|known| known.epoch == epoch) {
        Some(known) if known.leader != leader => {
            let other = known.leader;
            report
                .record_failure(format!("servers {other} and {leader} both lead in epoch {epoch}"));
        }
        Some(_) => {}
        None => {
            report.count("leaders");
            seen.push(Leadership { epoch, leader, since: Instant::now() });
        }
    }
}
