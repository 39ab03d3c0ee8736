//! The facts about a run from which further runs are planned.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime};

use crate::ensemble::live::client_faults::log::{Candidate, LogEntry, TrafficLog};
use crate::ensemble::live::client_faults::order::Order;
use crate::server::attach::session::SessionName;
use crate::server::attach::traffic::Traffic;

/// How many requests before a notification are searched for the write that caused it.
const CAUSE_DISTANCE_MAX: usize = 8;

/// A request at which a fault could be injected, and what became of it.
#[derive(Clone, Debug)]
pub struct Call {
    pub candidate: Candidate,
    pub is_error: bool,
    /// The sessions whose next notification followed this request.
    pub notified: BTreeSet<SessionName>,
}

impl From<Candidate> for Call {
    fn from(candidate: Candidate) -> Call {
        Call { candidate, is_error: false, notified: BTreeSet::new() }
    }
}

/// A request in the order of execution, which includes those that cannot get a fault.
#[derive(Debug)]
struct Turn {
    /// The sender, unless the request concerns its session and so does not count in an order.
    sender: Option<SessionName>,
    call: Option<usize>,
    position: (i64, bool),
}

/// The time in which a request was at a server.
struct Span {
    sender: SessionName,
    start: SystemTime,
    end: Option<SystemTime>,
}

/// The requests of a run.
#[derive(Debug, Default)]
pub struct History {
    /// The calls, in the order of their arrival.
    pub calls: Vec<Call>,
    /// The number of calls before each session was opened.
    pub opened_at: BTreeMap<SessionName, usize>,
    /// The number of calls up to and including that of the last fault.
    pub fault_at: usize,
    /// The order in which requests arrived, up to and including that of the first fault.
    pub order_to_fault: Option<Order>,
    /// The number of calls before the last delay ended.
    pub released_at: Option<usize>,
    /// Whether two sessions had requests in flight at the same time.
    pub has_overlap: bool,
    pub has_exempt_expired: bool,
    /// Whether the run could differ if empty containers were removed.
    pub is_removal_visible: bool,
    /// The longest time between two calls on znodes.
    pub longest_pause: Duration,
    turns: Vec<Turn>,
}

impl History {
    /// Reads a log. `ids` are the sessions in the order of their names.
    pub fn new(log: &TrafficLog, ids: &[i64], exempt: &BTreeSet<SessionName>) -> History {
        let names: BTreeMap<_, _> = ids.iter().zip((0..).map(SessionName)).collect();
        let mut history = History::default();
        let mut announced = BTreeMap::new();
        let mut in_flight = BTreeMap::new();
        let mut spans = Vec::new();
        let mut last_zxid = 0;
        let mut last_call = None;

        for (time, entry) in &log.entries {
            let count = history.calls.len();
            match entry {
                LogEntry::Candidate(candidate) if candidate.request.is_on_session() => {
                    let position = (last_zxid, true);
                    history.turns.push(Turn { sender: None, call: Some(count), position });
                    history.calls.push(candidate.clone().into());
                }
                LogEntry::Candidate(candidate) => {
                    let pause = *time - last_call.replace(*time).unwrap_or(*time);
                    history.longest_pause = history.longest_pause.max(pause);
                    announced.insert(candidate.sender, count);
                    history.calls.push(candidate.clone().into());
                }
                LogEntry::Fault(_) => history.add_fault(),
                LogEntry::Released(_) => history.released_at = Some(count),
                _ => {}
            }

            let LogEntry::Traffic { session, link, traffic } = entry else { continue };
            let Some(&sender) = names.get(session) else { continue };
            match traffic {
                Traffic::Opened => drop(history.opened_at.insert(sender, count)),
                Traffic::Expired => history.has_exempt_expired |= exempt.contains(&sender),
                Traffic::Notification { .. } => history.add_notification(sender),
                Traffic::Request { xid, at, .. } => {
                    in_flight.insert((link, xid), (history.turns.len(), spans.len()));
                    spans.push(Span { sender, start: *at, end: None });
                    let call = announced.remove(&sender);
                    let position = (last_zxid, true);
                    history.turns.push(Turn { sender: Some(sender), call, position });
                }
                Traffic::Reply { xid, is_error, position, at, .. } => {
                    let Some((turn, span)) = in_flight.remove(&(link, xid)) else { continue };
                    spans[span].end = Some(*at);
                    last_zxid = last_zxid.max(position.0);
                    history.turns[turn].position = *position;
                    if let Some(call) = history.turns[turn].call {
                        history.calls[call].is_error = *is_error;
                    }
                }
                Traffic::Resumed | Traffic::Setup(_) | Traffic::Closing(_) | Traffic::Closed => {}
            }
        }

        history.turns.sort_by_key(|turn| turn.position);
        history.has_overlap = has_overlap(spans);
        history
    }

    /// Returns the calls that concern znodes.
    pub fn znode_calls(&self) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(|call| !call.candidate.request.is_on_session())
    }

    /// Handles a fault at the last call.
    fn add_fault(&mut self) {
        self.fault_at = self.calls.len();
        let earlier = self.turns.iter().filter_map(|turn| turn.sender);
        let own = self.calls.last().filter(|call| !call.candidate.request.is_on_session());
        let own = own.map(|call| call.candidate.sender);
        self.order_to_fault.get_or_insert_with(|| earlier.chain(own).collect());
    }

    /// Attributes a notification to the last write since the session's previous notification.
    fn add_notification(&mut self, session: SessionName) {
        let recent = self.calls.iter().rev().take(CAUSE_DISTANCE_MAX);
        let mut recent = recent.take_while(|call| !call.notified.contains(&session));
        let distance = recent.position(|call| call.candidate.request.is_write).unwrap_or_default();
        if let Some(call) = self.calls.iter_mut().nth_back(distance) {
            call.notified.insert(session);
        }
    }

    /// Returns the order in which all requests were executed.
    pub fn order(&self) -> Order {
        self.turns.iter().filter_map(|turn| turn.sender).collect()
    }

    /// Returns that order up to and including a call.
    pub fn order_through(&self, call: usize) -> Order {
        let end = self.turns.iter().position(|turn| turn.call == Some(call)).map_or(0, |it| it + 1);
        self.turns[..end].iter().filter_map(|turn| turn.sender).collect()
    }
}

/// Compares the servers' times. The order of the log would not do: one server may report a reply
/// only after another server has reported the request that followed it.
fn has_overlap(mut spans: Vec<Span>) -> bool {
    spans.sort_by_key(|span| span.start);
    // A session's replies keep their order, so only its last request matters.
    spans.windows(2).any(|pair| {
        pair[0].sender != pair[1].sender && pair[0].end.is_none_or(|end| end > pair[1].start)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reply_that_is_reported_late_is_no_overlap() {
        let at = |ms| SystemTime::UNIX_EPOCH + Duration::from_millis(ms);
        let request = |ms| Traffic::Request { xid: 1, text: String::new(), at: at(ms) };
        for (replied_ms, expected) in [(15, false), (25, true)] {
            let reply = Traffic::Reply {
                xid: 1,
                text: String::new(),
                is_lost: false,
                is_error: false,
                position: (1, false),
                at: at(replied_ms),
            };

            let mut log = TrafficLog::default();
            for (server, traffic) in [(1, request(10)), (2, request(20)), (1, reply)] {
                log.push(LogEntry::Traffic { session: server.into(), link: (server, 1), traffic });
            }
            assert_eq!(History::new(&log, &[1, 2], &BTreeSet::new()).has_overlap, expected);
        }
    }
}
