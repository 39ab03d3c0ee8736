//! The changes of the watched servers' states. All times are Unix times in milliseconds.
//!
//! A server is asked at intervals, so a change is only known to lie between two answers, and a
//! short state can be missed.

use std::collections::VecDeque;

use serde::Serialize;

use crate::tools::survey::probe::State;

/// Runtime limit (live mode): Changes of state that `zablab watch` keeps. The oldest are dropped.
const CHANGES_MAX: usize = 300;
/// After a longer time without a question, as while the computer sleeps, the state was unknown.
const GAP_MS_MAX: i64 = 10_000;

/// One answer of a server.
#[derive(Clone, Copy, Debug)]
pub struct Observation {
    pub state: State,
    /// The epoch of a leader.
    pub epoch: Option<u32>,
    pub asked_at: i64,
    pub answered_at: i64,
}

/// The recent changes of all servers.
pub struct History {
    latest: Vec<Observation>,
    /// The condition of each server before the oldest change.
    initial: Vec<Condition>,
    /// The time from which the changes are complete.
    since: i64,
    changes: VecDeque<Change>,
    /// The number of earlier changes.
    dropped: u64,
}

/// The history as the page receives it. Servers are indexes into the list of servers.
#[derive(Debug, Serialize)]
pub struct Timeline {
    since: i64,
    initial: Vec<Condition>,
    dropped: u64,
    /// In the order in which they were seen.
    changes: Vec<Change>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
struct Condition {
    /// Absent while the server was not asked.
    state: Option<State>,
    epoch: Option<u32>,
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Change {
    server: usize,
    /// When the new condition was first seen. It began no later.
    at: i64,
    from: Condition,
    to: Condition,
    /// The old condition lasted at least until then.
    #[serde(skip)]
    last_confirmed: i64,
    /// For a new leader, the one before it.
    succeeds: Option<Succession>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Succession {
    server: usize,
    epoch: u32,
    /// The longest possible time between that leader's last answer as such and the new epoch.
    within_ms: i64,
}

const UNOBSERVED: Condition = Condition { state: None, epoch: None };

impl Observation {
    fn condition(&self) -> Condition {
        Condition { state: Some(self.state), epoch: self.epoch }
    }
}

impl History {
    /// Begins with one observation of each server.
    pub fn new(first: Vec<Observation>) -> History {
        History {
            initial: first.iter().map(Observation::condition).collect(),
            since: first.iter().map(|it| it.asked_at).min().unwrap_or_default(),
            latest: first,
            changes: VecDeque::new(),
            dropped: 0,
        }
    }

    /// Adds the next observation of a server.
    pub fn record(&mut self, server: usize, next: Observation) {
        let last = std::mem::replace(&mut self.latest[server], next);
        let last_confirmed = last.asked_at;
        let change = |at, from, to| Change { server, at, from, to, last_confirmed, succeeds: None };

        let mut from = last.condition();
        if next.asked_at - last.answered_at > GAP_MS_MAX {
            self.push(change(last.answered_at, from, UNOBSERVED));
            from = UNOBSERVED;
        }
        if from != next.condition() {
            self.push(change(next.answered_at, from, next.condition()));
        }
    }

    /// Returns the changes, with the predecessor of each new leader.
    pub fn timeline(&self) -> Timeline {
        let complete = |change: &Change| Change { succeeds: self.predecessor(change), ..*change };
        Timeline {
            since: self.since,
            initial: self.initial.clone(),
            dropped: self.dropped,
            changes: self.changes.iter().map(complete).collect(),
        }
    }

    fn push(&mut self, change: Change) {
        self.changes.push_back(change);
        if self.changes.len() > CHANGES_MAX
            && let Some(oldest) = self.changes.pop_front()
        {
            self.initial[oldest.server] = oldest.to;
            self.since = self.since.max(oldest.at);
            self.dropped += 1;
        }
    }

    /// The end of the old leader can be seen after the start of the new one, because the wait for a
    /// silent server takes longer than an answer. So this is not decided when a change is recorded.
    fn predecessor(&self, start: &Change) -> Option<Succession> {
        let epoch = start.to.epoch?;
        let is_first_of_epoch =
            self.changes.iter().all(|other| other.from.epoch != Some(epoch) || other.at > start.at);
        // A deposed leader that still answers as one has not ended.
        let is_earlier = |other: Option<u32>| other.is_some_and(|other| other < epoch);
        if !is_first_of_epoch || self.latest.iter().any(|latest| is_earlier(latest.epoch)) {
            return None;
        }

        let ends = self.changes.iter().filter(|change| is_earlier(change.from.epoch));
        let end = ends.max_by_key(|change| (change.from.epoch, change.at))?;
        let within_ms = start.at - end.last_confirmed;
        let succession = Succession { server: end.server, epoch: end.from.epoch?, within_ms };
        if within_ms >= 0 { Some(succession) } else { None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The answer takes 10 ms.
    fn seen(state: State, epoch: Option<u32>, asked_at: i64) -> Observation {
        Observation { state, epoch, asked_at, answered_at: asked_at + 10 }
    }

    /// Server 0 leads epoch 4, and server 1 follows. Both were last asked at 500 ms.
    fn two_servers() -> History {
        let at = |time| vec![seen(State::Leader, Some(4), time), seen(State::Follower, None, time)];
        let mut history = History::new(at(0));
        for (server, observation) in at(500).into_iter().enumerate() {
            history.record(server, observation);
        }
        history
    }

    fn successions(history: &History) -> Vec<Succession> {
        history.timeline().changes.iter().filter_map(|change| change.succeeds).collect()
    }

    #[test]
    fn a_failover_is_bounded_from_the_last_question_that_the_old_leader_answered() {
        let end = (0, Observation { answered_at: 3000, ..seen(State::Silent, None, 1000) });
        let start = (1, seen(State::Leader, Some(5), 1500));
        for order in [[end, start], [start, end]] {
            let mut history = two_servers();
            for (server, observation) in order {
                history.record(server, observation);
            }
            let expected = Succession { server: 0, epoch: 4, within_ms: 1010 };
            assert_eq!(successions(&history), [expected]);
        }
    }

    #[test]
    fn a_leader_that_outlasts_its_successors_start_gives_no_bound() {
        let mut history = two_servers();
        history.record(1, seen(State::Leader, Some(5), 1000));
        history.record(0, seen(State::Leader, Some(4), 1500));
        assert_eq!(successions(&history), []);
        history.record(0, seen(State::NotServing, None, 2000));
        assert_eq!(successions(&history), []);
    }

    #[test]
    fn a_leader_that_answers_again_is_no_successor() {
        let mut history = two_servers();
        history.record(0, seen(State::Refused, None, 1000));
        history.record(1, seen(State::Leader, Some(5), 1500));
        history.record(1, seen(State::Silent, None, 2000));
        history.record(1, seen(State::Leader, Some(5), 2500));
        assert_eq!(successions(&history).len(), 1);
    }

    #[test]
    fn a_time_without_questions_is_unobserved() {
        let mut history = two_servers();
        history.record(1, seen(State::Follower, None, 60_000));
        let changes: Vec<_> = history.changes.iter().map(|it| (it.at, it.to.state)).collect();
        assert_eq!(changes, [(510, None), (60_010, Some(State::Follower))]);
    }

    #[test]
    fn an_hour_of_flapping_keeps_only_the_latest_changes() {
        let mut history = two_servers();
        for poll in 2..=7201 {
            let state = if poll % 2 == 0 { State::Refused } else { State::NotServing };
            history.record(1, seen(state, None, poll * 500));
        }

        let Timeline { since, initial, dropped, changes } = history.timeline();
        assert_eq!((changes.len(), dropped), (300, 6900));
        assert_eq!((initial[0].epoch, initial[1]), (Some(4), changes[0].from));
        assert_eq!(since, changes[0].at - 500);
    }
}
