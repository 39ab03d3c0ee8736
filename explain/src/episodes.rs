//! Groups the absences of several servers into episodes, and finds the episode of a line.

use std::collections::BTreeMap;

use crate::absences::{self, Absence};
use crate::captures::Field;
use crate::event::{Event, Fact, Role, Sid};
use crate::order::Order;
use crate::sessions::{self, Interruption};
use crate::terms::{History, Term};

/// An absence that begins much later than those of an episode is a new event, even if they last.
const JOIN_MS: i64 = 60_000;
/// Servers notice the same event at slightly different times.
const SLACK_MS: i64 = 1000;
/// A cause may be logged this long before the absence that it causes, and an error after it.
const MARGIN_MS: i64 = 15_000;

/// Absences that belong together, at most one for each log, in the order of their beginnings.
type Episode = Vec<Absence>;

pub(crate) struct Episodes<'a> {
    history: &'a History,
    order: &'a Order,
    pub all: Vec<Episode>,
    /// The episodes of clients. Their numbers continue after those of `all`.
    pub interruptions: Vec<Interruption>,
    /// The last interruption of each session.
    by_session: BTreeMap<u64, usize>,
    /// The absences of each log in order, with their episodes.
    by_log: BTreeMap<u32, Vec<(Absence, usize)>>,
    logs: BTreeMap<Sid, u32>,
}

impl<'a> Episodes<'a> {
    pub(crate) fn new(history: &'a History, order: &'a Order) -> Episodes<'a> {
        let mut episodes = Episodes {
            history,
            order,
            all: Vec::new(),
            interruptions: sessions::interruptions(history),
            by_session: BTreeMap::new(),
            by_log: BTreeMap::new(),
            logs: BTreeMap::new(),
        };

        for (index, interruption) in episodes.interruptions.iter().enumerate() {
            episodes.by_session.extend(interruption.sessions.iter().map(|id| (*id, index)));
        }

        let mut absences = absences::find(history);
        absences.sort_unstable_by_key(|absence| history.events[absence.first].position);
        for absence in absences {
            episodes.add(absence);
        }
        episodes
    }

    /// The time on a clock that all logs share. Lines without a time are simultaneous.
    fn time(&self, event: usize) -> i64 {
        self.order.time(&self.history.events[event]).unwrap_or(0)
    }

    fn add(&mut self, absence: Absence) {
        // Only the latest episodes can still be joined.
        const RECENT: usize = 20;

        let mut recent = (0..self.all.len()).rev().take(RECENT);
        let joined = recent.find(|index| self.belongs_to(&absence, &self.all[*index]));
        let index = joined.unwrap_or(self.all.len());
        if joined.is_none() {
            self.all.push(Episode::new());
        }
        self.all[index].push(absence);

        let first = &self.history.events[absence.first];
        self.by_log.entry(first.log).or_default().push((absence, index));
        if let Some(server) = first.server {
            self.logs.entry(server).or_insert(first.log);
        }
    }

    fn belongs_to(&self, absence: &Absence, episode: &[Absence]) -> bool {
        let events = &self.history.events;
        let log = events[absence.first].log;
        if episode.iter().any(|other| events[other.first].log == log) {
            return false;
        }

        // A deposed leader notices only when it runs again.
        let term = self.history.term_of(absence.first);
        let followed = self.history.term_of(episode[0].first);
        let has_lost_it =
            followed.is_learner() && followed.leader.is_some() && followed.leader == term.server;
        let has_successor =
            || episode.iter().any(|it| self.history.term_of(it.last).epoch > term.epoch);
        if term.role == Some(Role::Leading)
            && has_lost_it
            && followed.epoch == term.epoch
            && has_successor()
        {
            return true;
        }

        let begin = self.time(absence.first);
        let episode_begin = self.time(episode[0].first);
        let episode_end = episode.iter().map(|it| self.time(it.last)).max().unwrap_or(0);
        let overlaps = begin <= episode_end + SLACK_MS;
        let is_soon = begin <= episode_begin + JOIN_MS;
        if !absence.is_start(self.history) {
            // Servers that have just joined the leader lose it in a new episode.
            let has_joined = |it: &Absence| {
                let is_same_epoch =
                    term.epoch.is_some() && self.history.term_of(it.last).epoch == term.epoch;
                it.is_over
                    && self.time(it.last) < begin
                    && (is_same_epoch || it.is_start(self.history))
            };
            return overlaps && is_soon && !episode.iter().all(has_joined);
        }

        // A new process may have been down since the episode began, and may be what ends it.
        let last_line = absence.previous_line(self.history).and_then(|it| self.order.time(it));
        let was_down = last_line.is_none_or(|time| time <= episode_begin + SLACK_MS);
        let has_role = |it: &Term| it.role.is_some_and(|role| role != Role::Looking);
        let has_lost_leader =
            has_role(followed) || self.history.previous(followed).is_some_and(has_role);
        (overlaps && (is_soon || was_down)) || (is_soon && was_down && has_lost_leader)
    }

    /// Returns the episode in which a line's server was absent, or else the one that it is about.
    pub(crate) fn of(&self, event: &Event, subject: Option<Sid>) -> Option<usize> {
        let interruption = match event.fact {
            Fact::Client(_) => self.interruption_of(event),
            Fact::Notice(notice, captures) if notice.is_joined => {
                captures.get(Field::Session).and_then(|id| self.by_session.get(&id).copied())
            }
            _ => None,
        };
        if let Some(index) = interruption {
            return Some(self.all.len() + index);
        }
        self.during_own_absence(event).or_else(|| self.during_absence_of(subject?, event))
    }

    /// A client may log a pause or a failed login just before it loses its connection.
    fn interruption_of(&self, event: &Event) -> Option<usize> {
        let line =
            |position: u32| &self.history.events[self.order.events[position as usize] as usize];
        let ended = self.interruptions.partition_point(|it| it.to < event.position);
        if let Some(next) = self.interruptions.get(ended)
            && line(next.from).ms_since(event) <= Some(SLACK_MS)
        {
            return Some(ended);
        }

        let previous = ended.checked_sub(1).filter(|it| !self.interruptions[*it].is_over)?;
        let delay = event.ms_since(line(self.interruptions[previous].to));
        if delay <= Some(MARGIN_MS) { Some(previous) } else { None }
    }

    fn during_own_absence(&self, event: &Event) -> Option<usize> {
        let absences = self.by_log.get(&event.log)?;
        let events = &self.history.events;
        let begun = absences.partition_point(|it| events[it.0.first].position <= event.position);

        let previous = begun.checked_sub(1).map(|index| absences[index]);
        if let Some((absence, episode)) = previous {
            let last = &events[absence.last];
            let is_aftermath = !absence.is_over && event.ms_since(last) <= Some(MARGIN_MS);
            if event.position <= last.position || is_aftermath {
                return Some(episode);
            }
        }

        // A learner that joined earlier is not part of its leader's next absence.
        if let Some(&(absence, episode)) = absences.get(begun)
            && !matches!(event.fact, Fact::SyncPlan(_) | Fact::SyncSent { .. })
            && events[absence.first].ms_since(event) <= Some(MARGIN_MS)
            && !absence.is_start(self.history)
        {
            return Some(episode);
        }

        // Other threads may log the last lines of an absence after its end.
        let (absence, episode) = previous?;
        if event.ms_since(&events[absence.last])? <= SLACK_MS { Some(episode) } else { None }
    }

    fn during_absence_of(&self, server: Sid, event: &Event) -> Option<usize> {
        let absences = self.by_log.get(self.logs.get(&server)?)?;
        let time = self.order.time(event).unwrap_or(0);
        let ended = absences.partition_point(|it| self.time(it.0.last) + SLACK_MS < time);
        let &(absence, episode) = absences.get(ended)?;

        // Before a restart, the server may have been down since its last line.
        let last_line = absence.previous_line(self.history).and_then(|it| self.order.time(it));
        let begin = last_line.unwrap_or(self.time(absence.first) - MARGIN_MS);
        if begin <= time + SLACK_MS { Some(episode) } else { None }
    }
}
