//! The removal of empty containers in a run of `zablab explore`.
//!
//! ZooKeeper's `ContainerManager` removes a container that has lost its last child at its next
//! scan, which may come at once or a minute later. A test rarely lasts that long. In a run with
//! removal, the servers scan all the time, and each request waits until they have finished.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::execute::ask_running;
use super::log::LogEntry;
use crate::ensemble::live::Live;
use crate::server::attach::protocol::{Command, Reply};
use crate::server::attach::request::{Operation, RequestSummary};

/// The servers' `znode.container.checkIntervalMs` in a run with removal.
pub const SCAN_INTERVAL_MS: u64 = 20;
/// The longest wait of a request. Without a leader, no container is removed.
const WAIT_MAX: Duration = Duration::from_millis(500);

/// The containers that the clients of a run have asked for.
#[derive(Debug, Default)]
pub struct Containers {
    /// Whether the servers remove empty containers before each request.
    pub are_removed: bool,
    /// Whether a request has used a container that may have been empty, so that a removal could
    /// change the run.
    pub is_removal_visible: bool,
    /// The paths, and whether each container may have lost a child.
    requested: BTreeMap<String, bool>,
    /// The containers that the servers last listed, without those that a client tried to delete.
    listed: BTreeSet<String>,
}

impl Containers {
    /// Handles a request that is about to be executed.
    pub fn on_request(&mut self, request: &RequestSummary) {
        for (operation, path) in &request.parts {
            // A `closeSession` does not depend on the parents of its znodes.
            if !request.is_on_session() {
                let mut shrunk = self.requested.iter().filter(|(_, has_shrunk)| **has_shrunk);
                self.is_removal_visible |= shrunk.any(|(container, _)| {
                    is_within(path, container)
                        || *operation == Operation::GetChildren && is_within(container, path)
                });
            }
            if *operation == Operation::Delete {
                self.listed.remove(path);
                for (container, has_shrunk) in &mut self.requested {
                    *has_shrunk |= is_within(path, container);
                }
            }
        }

        for path in &request.containers {
            self.requested.entry(path.clone()).or_default();
        }
    }

    /// Handles a fault that may end a session, and so delete a child of any container.
    pub fn on_session_loss(&mut self) {
        for has_shrunk in self.requested.values_mut() {
            *has_shrunk = true;
        }
    }
}

fn is_within(path: &str, root: &str) -> bool {
    let rest = path.strip_prefix(root.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Waits until no server has an empty container, and logs the removals since the last call.
pub async fn await_removal(live: &Live) {
    let deadline = Instant::now() + WAIT_MAX;
    loop {
        let Ok(replies) = ask_running(live, &Command::ListContainers, deadline).await else {
            return;
        };
        let mut existing = BTreeSet::new();
        let mut has_empty = false;
        for reply in replies {
            if let Reply::Containers(containers) = reply {
                has_empty |= containers.iter().any(|(_, is_empty)| *is_empty);
                existing.extend(containers.into_iter().map(|(path, _)| path));
            }
        }

        log_removals(live, existing);
        if !has_empty || Instant::now() >= deadline {
            return;
        }
        sleep(Duration::from_millis(SCAN_INTERVAL_MS)).await;
    }
}

fn log_removals(live: &Live, existing: BTreeSet<String>) {
    let mut state = live.faults();
    let previous = std::mem::replace(&mut state.containers.listed, existing.clone());
    for path in previous.difference(&existing) {
        state.log(LogEntry::Note(format!("the servers have removed the empty container {path}")));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removal_matters_only_if_an_emptied_container_is_used() {
        for (requests, expected) in [
            ("delete /a/x, create /a/y", true),
            ("delete /a/x, ls /", true),
            ("closeSession /a/x, get /a", true),
            ("expiry, ls /a", true),
            ("create /a/x, ls /a, delete /a/x, closeSession /a/y", false),
            ("delete /ab, ls /a", false),
            ("expiry, get /ab", false),
        ] {
            let mut containers = Containers::default();
            let create = RequestSummary::parse("create /a");
            containers.on_request(&RequestSummary { containers: vec!["/a".into()], ..create });
            for request in requests.split(", ") {
                match request {
                    "expiry" => containers.on_session_loss(),
                    _ => containers.on_request(&RequestSummary::parse(request)),
                }
            }
            assert_eq!(containers.is_removal_visible, expected, "{requests}");
        }
    }
}
