//! The roles of the servers over time, around one line or one incident.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde::Serialize;

use crate::client::SessionState;
use crate::event::{Event, Role, Sid};
use crate::incidents::Incident;
use crate::order::Order;
use crate::read::MIXED_LOG;
use crate::sessions;
use crate::terms::{History, Term};
use crate::time::timestamp;

/// A chart shows this many role changes at a time.
const TERMS_SHOWN: usize = 40;
/// A chart of an incident also shows the role changes that are this close to it.
const CONTEXT_MS: i64 = 30_000;

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Chart {
    spans: Vec<Span>,
    /// Positions in the neighboring parts of a long chart.
    earlier: Option<u32>,
    later: Option<u32>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Span {
    lane: u32,
    server: Option<Sid>,
    session: Option<String>,
    role: LaneState,
    leader: Option<Sid>,
    epoch: Option<u32>,
    from: Point,
    to: Point,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(untagged)]
enum LaneState {
    Server(Role),
    Session(SessionState),
    Witnessed(Witnessed),
}

/// What the logs of the others say about a server whose own log is silent.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
enum Witnessed {
    /// They still followed it. It may have failed before they noticed.
    Followed,
}

/// How long each leader was followed. A leader logs nothing while all is well, nor when it crashes.
struct Followings {
    /// The last position at which a learner served, by leader and epoch.
    ends: BTreeMap<(Sid, u32), u32>,
    /// The positions at which servers began to lead.
    takeovers: BTreeSet<u32>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Point {
    position: u32,
    /// On the clock of the chart.
    time: Option<String>,
}

pub(crate) struct Plotter<'a> {
    pub history: &'a History,
    pub order: &'a Order,
    /// The log whose clock the chart has.
    pub clock: u32,
}

/// A role is known until the next one, or else until the last line of the process.
pub(crate) fn extent(history: &History, term: &Term) -> Range<u32> {
    let last = term.events.end - usize::from(history.next(term).is_none());
    history.events[term.events.start].position..history.events[last].position
}

pub(crate) fn known_terms(history: &History) -> impl Iterator<Item = &Term> {
    history.terms.iter().filter(|term| term.log != MIXED_LOG && term.role.is_some())
}

impl Followings {
    fn new(history: &History) -> Followings {
        let mut ends = BTreeMap::new();
        let mut takeovers = BTreeSet::new();
        for term in known_terms(history).filter(|term| term.served) {
            let extent = extent(history, term);
            if term.role == Some(Role::Leading) {
                takeovers.insert(extent.start);
            } else if term.is_learner()
                && let Some(leadership) = term.leader.zip(term.epoch)
            {
                let end = ends.entry(leadership).or_insert(extent.end);
                *end = extent.end.max(*end);
            }
        }
        Followings { ends, takeovers }
    }

    /// Returns the positions after the last line of a leader's process at which it was followed.
    fn after(&self, history: &History, term: &Term) -> Option<Range<u32>> {
        if term.role != Some(Role::Leading) || history.next(term).is_some() {
            return None;
        }
        let start = extent(history, term).end;
        let mut end = *self.ends.get(&term.server.zip(term.epoch)?)?;

        // A paused learner may notice the loss only after a restart or a new election.
        if !history.is_last(term) {
            end = end.min(history.events[term.events.end].position);
        }
        if let Some(takeover) = self.takeovers.range(start + 1..).next() {
            end = end.min(*takeover);
        }
        if start < end { Some(start..end) } else { None }
    }
}

impl Plotter<'_> {
    /// Returns the part of the chart that has this position.
    pub(crate) fn chart(&self, position: u32, incident: Option<&Incident>) -> Chart {
        let whole = incident.map_or(0..u32::MAX, |it| self.surroundings(it, position));
        let starts = known_terms(self.history).map(|term| extent(self.history, term).start);
        let mut starts: Vec<u32> = starts.filter(|it| whole.contains(it)).collect();
        starts.sort_unstable();

        let page = starts.partition_point(|it| *it <= position).saturating_sub(1) / TERMS_SHOWN;
        let first = page * TERMS_SHOWN;
        let later = starts.get(first + TERMS_SHOWN).copied();
        let begin = if first == 0 { whole.start } else { starts[first] };
        let shown = begin..later.unwrap_or(whole.end);

        let mut spans = Vec::new();
        self.add_servers(&shown, &mut spans);
        self.add_sessions(&shown, &mut spans);
        Chart { spans, earlier: first.checked_sub(1).map(|index| starts[index]), later }
    }

    fn event(&self, position: u32) -> Option<&Event> {
        self.order.events.get(position as usize).map(|index| &self.history.events[*index as usize])
    }

    /// Returns the positions of an incident and of a line, with those shortly before and after.
    fn surroundings(&self, incident: &Incident, position: u32) -> Range<u32> {
        let time = |position: u32| self.order.time(self.event(position)?);
        let is_near = |position: u32, edge: u32| match time(position).zip(time(edge)) {
            Some((a, b)) => (a - b).abs() <= CONTEXT_MS,
            None => self.event(position).is_some(),
        };

        let cited = || incident.evidence.iter().copied().chain([position]);
        let from = cited().fold(incident.from, u32::min);
        let to = cited().fold(incident.to, u32::max);
        let before = (0..from).rev().take_while(|it| is_near(*it, from)).count() as u32;
        let after = (to + 1..).take_while(|it| is_near(*it, to)).count() as u32;
        (from - before).saturating_sub(1)..to + after + 1
    }

    fn point(&self, position: u32) -> Point {
        let shift = self.order.offsets.get(self.clock as usize).copied().unwrap_or(0);
        let ms = self.event(position).and_then(|event| self.order.time(event)).map(|it| it - shift);
        Point { position, time: ms.map(timestamp) }
    }

    fn add_servers(&self, shown: &Range<u32>, spans: &mut Vec<Span>) {
        let history = self.history;
        let followings = Followings::new(history);
        for term in known_terms(history) {
            if let Some(role) = term.role {
                let state = LaneState::Server(role);
                spans.extend(self.span(term, state, extent(history, term), shown));
            }
            if let Some(followed) = followings.after(history, term) {
                let state = LaneState::Witnessed(Witnessed::Followed);
                spans.extend(self.span(term, state, followed, shown));
            }
        }
    }

    fn add_sessions(&self, shown: &Range<u32>, spans: &mut Vec<Span>) {
        let stretches = sessions::stretches(self.history, shown);
        let lanes = stretches.chunk_by(|a, b| a.session == b.session);
        // The lanes of the servers have the numbers of their logs.
        for (lane, stretches) in (self.order.offsets.len() as u32..).zip(lanes) {
            spans.extend(stretches.iter().map(|stretch| Span {
                lane,
                server: None,
                session: stretch.session.map(|id| format!("{id:#x}")),
                role: LaneState::Session(stretch.state),
                leader: None,
                epoch: None,
                from: self.point(stretch.positions.start),
                to: self.point(stretch.positions.end),
            }));
        }
    }

    fn span(
        &self,
        term: &Term,
        role: LaneState,
        extent: Range<u32>,
        shown: &Range<u32>,
    ) -> Option<Span> {
        if extent.start >= shown.end || extent.end < shown.start {
            return None;
        }

        Some(Span {
            lane: term.log,
            server: term.server,
            session: None,
            role,
            leader: term.leader,
            epoch: term.epoch,
            from: self.point(extent.start.max(shown.start)),
            to: self.point(extent.end.min(shown.end)),
        })
    }
}
