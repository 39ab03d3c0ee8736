//! Remembers when a client tried in vain to connect, unless an outage explains all of that time.

use zablab_core::sorted::SortedMap;
use zablab_core::types::{MonoTime, ServerId};

use super::push_recent;
use crate::simulation::ids::ClientId;

/// A client that is back sooner has only changed its server.
const OFFLINE_MIN_US: u64 = 3_000_000;

/// What keeps a client from using one of its servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ServerProblem {
    Down,
    Paused,
    Unreachable,
    NotServing,
}

pub(crate) type ServerProblems = Vec<(ServerId, ServerProblem)>;

#[derive(Clone, Debug)]
pub(crate) struct OfflinePeriod {
    pub(crate) client: ClientId,
    pub(crate) began: MonoTime,
    /// The time up to which the period is known to have lasted.
    pub(crate) until: MonoTime,
    /// The problems that lasted longest without a change, and for how long.
    pub(crate) problems: ServerProblems,
    problems_us: u64,
    /// The latest problems, which are `None` during an outage, and when they began.
    latest: (Option<ServerProblems>, MonoTime),
    /// For how long the ensemble has served, up to `until`.
    served_us: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct OfflinePeriods {
    pub(crate) current: SortedMap<ClientId, OfflinePeriod>,
    /// The recent long periods that have ended, oldest first.
    pub(crate) past: Vec<OfflinePeriod>,
}

impl OfflinePeriods {
    /// `problems` is `None` during an outage.
    pub(crate) fn on_offline(
        &mut self,
        client: ClientId,
        problems: Option<ServerProblems>,
        now: MonoTime,
    ) {
        let period = self.current.entry(client).or_insert_with(|| OfflinePeriod {
            client,
            began: now,
            until: now,
            problems: Vec::new(),
            problems_us: 0,
            latest: (None, now),
            served_us: 0,
        });
        period.extend_to(now);
        if period.latest.0 != problems {
            period.latest = (problems, now);
        }
    }

    /// Called when a client is connected or has stopped trying.
    pub(crate) fn end(&mut self, client: ClientId, now: MonoTime) {
        let Some(mut period) = self.current.remove(&client) else { return };
        period.extend_to(now);
        if period.is_long(now) {
            push_recent(&mut self.past, period);
        }
    }
}

impl OfflinePeriod {
    /// Returns true if the period is a harm, provided that it lasts until `end`.
    pub(crate) fn is_long(&self, end: MonoTime) -> bool {
        self.served_us_until(end) >= OFFLINE_MIN_US
    }

    fn served_us_until(&self, end: MonoTime) -> u64 {
        let is_serving = self.latest.0.is_some();
        self.served_us + if is_serving { end.0 - self.until.0 } else { 0 }
    }

    fn extend_to(&mut self, now: MonoTime) {
        self.served_us = self.served_us_until(now);
        self.until = now;
        if let (Some(problems), since) = &self.latest
            && now.0 - since.0 > self.problems_us
        {
            self.problems_us = now.0 - since.0;
            self.problems.clone_from(problems);
        }
    }
}
