//! Merges the logs into one order, in which no message is received before it is sent.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::event::{Event, Fact, Role, Sid};
use crate::read::MIXED_LOG;
use crate::tally::Tally;
use crate::terms::{History, Term};

/// The largest error between two clocks that count as aligned.
pub(crate) const CLOCK_ERROR_MS: i64 = 1000;

/// A learner, its leader and its last zxid identify a synchronization in both logs.
pub(crate) type SyncKey = (Sid, Sid, u64);

pub(crate) struct Order {
    /// The indexes of the events, by position.
    pub events: Vec<u32>,
    /// The milliseconds to add to the times of each log.
    pub offsets: Vec<i64>,
    /// The cause and the effect that precedes it by the most time.
    pub worst_skew: Option<(usize, usize)>,
    /// For each log, the first log whose clock is known relative to its own.
    clocks: Vec<usize>,
}

impl Order {
    /// Returns the time of an event on a clock that all logs share, as far as their causes show.
    pub(crate) fn time(&self, event: &Event) -> Option<i64> {
        Some(event.time? + self.offsets[event.log as usize])
    }

    /// Returns a number that the logs with aligned clocks share.
    pub(crate) fn clock(&self, log: u32) -> usize {
        self.clocks[log as usize]
    }

    /// Whether messages in both directions fix the difference between the clocks of two logs.
    pub(crate) fn is_aligned(&self, a: u32, b: u32) -> bool {
        self.clock(a) == self.clock(b)
    }
}

pub(crate) fn learner_key(history: &History, term: &Term) -> Option<SyncKey> {
    if !term.is_learner() {
        return None;
    }
    let election = history.previous(term)?;
    let zxid = history.events_of(election).iter().find_map(|event| match event.fact {
        Fact::NewElection { zxid, .. } => Some(zxid),
        _ => None,
    });
    Some((term.server?, term.leader?, zxid?))
}

pub(crate) fn leader_key(event: &Event) -> Option<SyncKey> {
    match event.fact {
        Fact::SyncPlan(plan) => Some((plan.learner, event.server?, plan.from)),
        Fact::SyncSent { learner, from, .. } => Some((learner?, event.server?, from?)),
        _ => None,
    }
}

/// Sets the position of each event.
pub(crate) fn merge(history: &mut History) -> Order {
    let mut causes = vote_causes(history);
    causes.extend(sync_causes(history));
    let events = &mut history.events;
    causes.retain(|effect, cause| {
        events[*effect].log != MIXED_LOG && events[*cause].log != MIXED_LOG
    });
    let skew = |&(cause, effect): &(usize, usize)| Some(events[cause].time? - events[effect].time?);
    let pairs = || causes.iter().map(|(effect, cause)| (*cause, *effect));
    let worst_skew = pairs().max_by_key(skew);
    let mut bounds = BTreeMap::new();
    for (pair, ms) in pairs().filter_map(|pair| Some((pair, skew(&pair)?))) {
        let logs = (events[pair.0].log as usize, events[pair.1].log as usize);
        bounds.entry(logs).and_modify(|most: &mut i64| *most = ms.max(*most)).or_insert(ms);
    }
    let count = events.last().map_or(0, |event| event.log as usize + 1);
    // Clocks drift, so a constant offset may fit only roughly.
    let fitted =
        [0, 100, 2000, 60_000].iter().find_map(|slack| fit_offsets(&bounds, count, *slack));
    let offsets = fitted.unwrap_or_else(|| vec![0; count]);
    let clocks = align_clocks(&bounds, &offsets);

    let start = |log: usize| events.partition_point(|event| (event.log as usize) < log);
    let mut unread: Vec<Range<usize>> = (0..count).map(|log| start(log)..start(log + 1)).collect();
    let mut order = Vec::with_capacity(events.len());
    while let Some(log) = (0..count).filter(|log| !unread[*log].is_empty()).min_by_key(|log| {
        let index = unread[*log].start;
        let event = &events[unread[*log].start];
        let waits =
            causes.get(&index).is_some_and(|it| unread[events[*it].log as usize].contains(it));
        let is_status = event.log == MIXED_LOG && event.time.is_none();
        (is_status, waits, event.time.map(|time| time + offsets[*log]), event.line)
    }) {
        events[unread[log].start].position = order.len() as u32;
        order.push(unread[log].start as u32);
        unread[log].start += 1;
    }
    Order { events: order, offsets, worst_skew, clocks }
}

/// Joins the logs whose offsets leave little room in either direction.
fn align_clocks(bounds: &BTreeMap<(usize, usize), i64>, offsets: &[i64]) -> Vec<usize> {
    let is_tight = |sender: usize, receiver: usize| {
        let Some(ms) = bounds.get(&(sender, receiver)) else { return false };
        (offsets[receiver] - offsets[sender] - ms).abs() <= CLOCK_ERROR_MS
    };

    let mut clocks: Vec<usize> = (0..offsets.len()).collect();
    for &(a, b) in bounds.keys().filter(|(a, b)| is_tight(*a, *b) && is_tight(*b, *a)) {
        let kept = clocks[a].min(clocks[b]);
        let replaced = clocks[a].max(clocks[b]);
        for clock in clocks.iter_mut().filter(|clock| **clock == replaced) {
            *clock = kept;
        }
    }
    clocks
}

/// Finds the smallest shifts that put every effect after its cause (Bellman-Ford).
fn fit_offsets(
    bounds: &BTreeMap<(usize, usize), i64>,
    logs: usize,
    slack: i64,
) -> Option<Vec<i64>> {
    let mut offsets = vec![0; logs];
    for _ in 0..=logs {
        let before = offsets.clone();
        for (&(sender, receiver), ms) in bounds {
            offsets[receiver] = offsets[receiver].max(offsets[sender] + ms - slack);
        }
        if offsets == before {
            return Some(offsets);
        }
    }
    None
}

/// A key that occurs twice identifies nothing.
fn insert_unique<K: Ord, V>(map: &mut BTreeMap<K, Option<V>>, key: K, value: V) {
    map.entry(key).and_modify(|it| *it = None).or_insert(Some(value));
}

/// A server's first vote is received after its election began. Maps effects to causes.
fn vote_causes(history: &History) -> BTreeMap<usize, usize> {
    let mut sent = BTreeMap::new();
    for term in &history.terms {
        if let Some(vote) = term.own_vote
            && history.find(term, |fact| matches!(fact, Fact::NewElection { .. })).is_some()
        {
            let round = Tally::start(history.events_of(term)).round;
            insert_unique(&mut sent, (round, vote), term.events.start);
        }
    }

    // A restarted server may repeat a vote of a process whose log is missing, so only the last
    // receipt is certain to come after this election began.
    let mut received = BTreeMap::new();
    for (index, event) in history.events.iter().enumerate() {
        if let Some(it) = event.notification()
            && it.state == Role::Looking
            && it.from == it.vote.leader
            && event.server.is_some_and(|me| me != it.from)
            && let Some(Some(cause)) = sent.get(&(it.round, it.vote))
        {
            received.insert((event.log, *cause), index);
        }
    }

    received.into_iter().map(|((_, cause), effect)| (effect, cause)).collect()
}

/// A learner takes its role, then the leader chooses how to synchronize it, then it synchronizes.
fn sync_causes(history: &History) -> Vec<(usize, usize)> {
    let mut plans = BTreeMap::new();
    let mut learners = BTreeMap::new();
    for term in &history.terms {
        for index in term.events.clone() {
            if let Some(key) = leader_key(&history.events[index]) {
                insert_unique(&mut plans, key, index);
            }
        }

        let is_receipt = |it: &usize| {
            matches!(history.events[*it].fact, Fact::SyncReceived(_) | Fact::CurrentEpoch(_))
        };
        if let Some((key, receipt)) =
            learner_key(history, term).zip(term.events.clone().find(is_receipt))
        {
            insert_unique(&mut learners, key, (term, receipt));
        }
    }

    let mut causes = Vec::new();
    for (key, learner) in learners {
        if let Some((term, receipt)) = learner
            && let Some(&Some(plan)) = plans.get(&key)
            && term.epoch.zip(history.term_of(plan).epoch).is_none_or(|(a, b)| a == b)
        {
            causes.extend([(plan, term.events.start), (receipt, plan)]);
        }
    }
    causes
}
