//! Records the leader of each epoch. Each server is polled by a separate thread because a paused
//! server does not respond.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use zablab_harness::{Mode, Periodic, lock_ignoring_poison, probe_mode};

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
    threads: Vec<Periodic>,
}

impl LeaderMonitor {
    /// Starts polling `servers`, each given as (id, client address, directory).
    pub fn watch(report: &Arc<Report>, servers: Vec<(u16, SocketAddr, PathBuf)>) -> LeaderMonitor {
        let seen = Arc::new(Mutex::new(Vec::new()));
        let watcher = |(id, address, folder): (u16, SocketAddr, PathBuf)| {
            let seen = Arc::clone(&seen);
            let report = Arc::clone(report);
            Periodic::start(POLL_INTERVAL, move || {
                if let Some(Mode::Leader(epoch)) = probe_mode(address, &folder) {
                    record_leader(&report, &seen, epoch, id);
                }
            })
        };

        let threads = servers.into_iter().map(watcher).collect();
        LeaderMonitor { seen, threads }
    }

    /// Stops polling and returns the observed leaders, sorted by epoch.
    pub fn finish(self) -> Vec<Leadership> {
        drop(self.threads);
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
