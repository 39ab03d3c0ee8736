//! What a server's own log shows at the time of a line in another log.

use std::collections::BTreeMap;

use crate::event::{Event, Fact, Role, Sid};
use crate::order::Order;
use crate::read::MIXED_LOG;
use crate::terms::{History, Term};

/// A leader takes its role at most this long before its followers do.
const LEAD_MS: i64 = 2000;
/// A server closes its ports at most this long before it logs that it has stopped.
const STOPPING_MS: i64 = 2000;
/// After a longer silence, a line may come from a process whose start is missing.
const CONFIRMATION_MS_MAX: i64 = 300_000;

/// What a server's log shows at some time.
pub(super) enum State<'a> {
    /// A process ran, and had this role.
    Running(Role),
    /// The process was asked to stop, and ended with this line.
    Stopped(&'a Event),
    /// The log breaks off in the term `last`, and continues with the start of a process.
    Down { last: &'a Term, start: &'a Event },
    /// This is the log's last line.
    Ended(&'a Event),
}

pub(super) struct Witnesses<'a> {
    history: &'a History,
    order: &'a Order,
    /// The events of each server's first log.
    logs: BTreeMap<Sid, &'a [Event]>,
}

impl<'a> Witnesses<'a> {
    pub(super) fn new(history: &'a History, order: &'a Order) -> Witnesses<'a> {
        let mut logs = BTreeMap::new();
        for log in history.events.chunk_by(|a, b| a.log == b.log) {
            if log[0].log != MIXED_LOG
                && let Some(server) = log[0].server
            {
                logs.entry(server).or_insert(log);
            }
        }
        Witnesses { history, order, logs }
    }

    pub(super) fn has_log(&self, server: Sid) -> bool {
        self.logs.contains_key(&server)
    }

    /// Whether a server became LEADING between the beginning of an event's term and the event.
    pub(super) fn has_led_during_term(&self, server: Sid, event: &Event) -> bool {
        let Some(log) = self.logs.get(&server) else { return false };
        let first = &self.history.events[self.term_of(event).events.start];
        let Some(begin) = self.order.time(first) else { return false };

        let from = log.partition_point(|it| self.order.time(it) < Some(begin - LEAD_MS));
        let mut during =
            log[from..].iter().take_while(|it| self.order.time(it) <= self.order.time(event));
        during.any(|it| matches!(it.fact, Fact::Role(Role::Leading, _)))
    }

    pub(super) fn state(&self, server: Sid, event: &Event) -> Option<State<'a>> {
        let log = *self.logs.get(&server)?;
        let time = self.order.time(event)?;
        if !self.order.is_aligned(log[0].log, event.log) {
            return None;
        }

        let written = log.partition_point(|it| self.order.time(it) <= Some(time));
        let previous = log[..written].last()?;
        if previous.fact.is_clean_stop() {
            return Some(State::Stopped(previous));
        }
        let Some(next) = log.get(written) else { return Some(State::Ended(previous)) };
        let delay_ms = self.order.time(next)? - time;
        if next.fact.is_clean_stop() && delay_ms <= STOPPING_MS {
            return Some(State::Stopped(next));
        }

        let last = self.term_of(previous);
        let role = last.role?;
        if next.fact == Fact::Started {
            return Some(State::Down { last, start: next });
        }

        // Only a later line shows that the process still existed.
        if delay_ms <= CONFIRMATION_MS_MAX { Some(State::Running(role)) } else { None }
    }

    pub(super) fn term_of(&self, event: &Event) -> &'a Term {
        self.history.term_of(self.order.events[event.position as usize] as usize)
    }
}
