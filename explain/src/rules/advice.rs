//! Chooses each finding's advice. Where it would send the user to a log that was supplied, it
//! says what that log shows instead.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Event, Fact, ROLES, Role, Sid};
use crate::finding::{Arg, Finding, Message};
use crate::kinds::{Kind, Topic};
use crate::order::Order;
use crate::read::MIXED_LOG;
use crate::terms::History;
use crate::time::readable;

/// A leader takes its role at most this long before its followers do.
const LEAD_MS: i64 = 2000;
/// After a longer silence, a line may come from a process whose start is missing.
const CONFIRMATION_MS_MAX: i64 = 300_000;

/// What a server's log shows at some time.
enum State<'a> {
    /// A process ran, and had this role.
    Running(Role),
    /// The next line is this start of a process.
    Down(&'a Event),
    /// This is the log's last line.
    Ended(&'a Event),
}

struct Witnesses<'a> {
    history: &'a History,
    order: &'a Order,
    /// The events of each server's first log.
    logs: BTreeMap<Sid, &'a [Event]>,
}

pub(crate) fn choose(
    history: &History,
    order: &Order,
    voters: &BTreeSet<Sid>,
    findings: &mut [Finding],
) {
    let mut logs = BTreeMap::new();
    for log in history.events.chunk_by(|a, b| a.log == b.log).filter(|it| it[0].log != MIXED_LOG) {
        if let Some(server) = log[0].server {
            logs.entry(server).or_insert(log);
        }
    }
    let is_complete = voters.len() > 1 && voters.iter().all(|id| logs.contains_key(id));

    let witnesses = Witnesses { history, order, logs };
    for finding in findings {
        finding.next = match finding.id.kind() {
            Kind::NoQuorum | Kind::QuorumLost | Kind::NotEstablished if is_complete => {
                Message::new(&format!("{}.nextWithLogs", finding.kind), [])
            }
            _ => witnesses.advice(finding).unwrap_or_else(|| finding.message("next")),
        };
    }
}

impl Witnesses<'_> {
    /// Returns advice from the log of the server that a finding from another log is about.
    fn advice(&self, finding: &Finding) -> Option<Message> {
        let subject = match finding.id.kind() {
            Kind::QuorumPort if finding.id != Topic::QuorumPortTls => "quorumPort",
            Kind::PortRefused | Kind::NoCallback => "port",
            Kind::PortUnreachable if !matches!(finding.id, Topic::PortUnreachableTls) => "port",
            Kind::LeaderStopped | Kind::LeaderLost | Kind::LearnerLost => "stopped",
            Kind::LeaderTimedOut | Kind::LearnerTimedOut => "silent",
            _ => return None,
        };
        let event = &self.history.events[self.order.events[finding.position as usize] as usize];
        let server = finding.server.filter(|id| event.server != Some(*id))?;

        let log = self.logs.get(&server)?;
        // A port also refuses before its leader has opened it, and after that leader has given up.
        let is_refused = finding.id == Topic::QuorumPortRefused;
        // A follower gives up at about the time at which its leader does.
        if subject == "quorumPort" && !is_refused && self.has_led_during_term(log, event) {
            return Some(Message::new("witness.quorumPort", [("server", Arg::server(server))]));
        }

        let time = |line: &Event| Some(("time", Arg::Text(readable(line.time?))));
        let (case, detail) = match self.state(log, event)? {
            State::Down(start) => ("down".to_owned(), time(start)?),
            State::Ended(last) => ("ended".to_owned(), time(last)?),
            State::Running(role) => {
                let name = ROLES.iter().find(|it| it.1 == role)?.0;
                let case = match subject {
                    "stopped" => return None,
                    "quorumPort" if role != Role::Leading => "notLeading",
                    "quorumPort" if is_refused => return None,
                    other => other,
                };
                (case.to_owned(), ("role", Arg::text(name)))
            }
        };
        Some(Message::new(&format!("witness.{case}"), [("server", Arg::server(server)), detail]))
    }

    /// Whether a log became LEADING between the beginning of an event's term and the event.
    fn has_led_during_term(&self, log: &[Event], event: &Event) -> bool {
        let term = self.history.term_of(self.order.events[event.position as usize] as usize);
        let Some(begin) = self.order.time(&self.history.events[term.events.start]) else {
            return false;
        };
        let from = log.partition_point(|it| self.order.time(it) < Some(begin - LEAD_MS));
        let mut during =
            log[from..].iter().take_while(|it| self.order.time(it) <= self.order.time(event));
        during.any(|it| matches!(it.fact, Fact::Role(Role::Leading, _)))
    }

    fn state<'a>(&self, log: &'a [Event], event: &Event) -> Option<State<'a>> {
        let time = self.order.time(event)?;
        let written = log.partition_point(|it| self.order.time(it) <= Some(time));
        if !self.order.is_aligned(log[0].log, event.log) {
            return None;
        }

        let previous = log[..written].last()?;
        let Some(next) = log.get(written) else { return Some(State::Ended(previous)) };
        let index = self.order.events[previous.position as usize] as usize;
        let role = self.history.term_of(index).role?;
        if next.fact == Fact::Started {
            return Some(State::Down(next));
        }

        // Only a later line shows that the process still existed.
        let is_confirmed = self.order.time(next)? - time <= CONFIRMATION_MS_MAX;
        if is_confirmed { Some(State::Running(role)) } else { None }
    }
}
