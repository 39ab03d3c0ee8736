//! The traffic of all clients during one run of `zablab explore`.

use std::time::{Duration, Instant};

use serde::Serialize;

use crate::server::attach::request::RequestSummary;
use crate::server::attach::session::SessionName;
use crate::server::attach::traffic::Traffic;

/// Runtime limit (live mode): Messages that `zablab explore` logs in one run. Its report omits
/// later ones.
const LOGGED_MESSAGES_MAX: usize = 500_000;

/// The events of a run, in the order in which `up` learned of them.
#[derive(Debug)]
pub struct TrafficLog {
    started: Instant,
    pub entries: Vec<(Duration, LogEntry)>,
}

/// An event of a run.
#[derive(Debug)]
pub enum LogEntry {
    /// A message of a session on a connection.
    Traffic { session: i64, link: Link, traffic: Traffic },
    /// A request that rules could match.
    Candidate(Candidate),
    /// A rule has fired.
    Fault(String),
    /// A mark, or a later step of a fault.
    Note(String),
    /// A connection has begun to hold back its output.
    Stalled(Link),
    /// The previous request has overtaken a message that is held back.
    Race(Race),
    /// A delay or a lag has ended.
    Released(String),
}

/// Two events whose order a delay or a lag has decided.
#[derive(Clone, Debug, Serialize)]
pub struct Race {
    pub first: String,
    pub second: String,
}

/// A client connection: its server's id, and its id on that server.
pub type Link = (u16, u64);

/// A request's connection and xid.
pub type RequestId = (Link, i32);

/// A request at which a fault could be injected.
#[derive(Clone, Debug)]
pub struct Candidate {
    pub sender: SessionName,
    pub is_exempt: bool,
    pub request: RequestSummary,
    /// The most recent open sessions that are not exempt.
    pub targets: Vec<SessionName>,
}

impl Default for TrafficLog {
    fn default() -> TrafficLog {
        TrafficLog { started: Instant::now(), entries: Vec::new() }
    }
}

impl TrafficLog {
    /// Appends an entry. A full log accepts only faults.
    pub fn push(&mut self, entry: LogEntry) {
        if self.entries.len() < LOGGED_MESSAGES_MAX || matches!(entry, LogEntry::Fault(_)) {
            self.entries.push((self.started.elapsed(), entry));
        }
    }

    /// Returns the time since the log was created.
    pub fn elapsed(&self) -> Duration {
        self.started.elapsed()
    }

    /// Returns the time since the last entry, unless the log is empty or full.
    pub fn silence(&self) -> Option<Duration> {
        // A full log no longer shows the traffic.
        if self.entries.len() >= LOGGED_MESSAGES_MAX {
            return None;
        }
        let (time, _) = self.entries.last()?;
        Some(self.started.elapsed().saturating_sub(*time))
    }
}
