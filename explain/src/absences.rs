//! Finds the periods in which a server served no clients, from its own log alone.

use crate::event::{Event, Fact, Role};
use crate::kinds::{Kind, Topic};
use crate::read::MIXED_LOG;
use crate::terms::{History, Term};

/// A LOOKING server writes a line every minute. After a much longer silence, lines are missing.
const SILENCE_MS_MAX: i64 = 4 * 3_600_000;
/// A server that keeps a role for this long has synchronized, even if no line says so.
const SETTLED_MS: i64 = 60_000;

/// A period without service. Its fields are indexes of events.
#[derive(Clone, Copy)]
pub(crate) struct Absence {
    pub first: usize,
    /// The line at which the server serves again, or else the last that shows it absent.
    pub last: usize,
    /// Whether the log shows the end.
    pub is_over: bool,
}

/// What a line shows about the service of its server.
enum Sign {
    Absent,
    /// The server has a role, but may still fail to synchronize.
    Joining,
    /// The server begins to serve.
    Ready,
    /// The server has been serving for an unknown time.
    Serving,
}

impl Absence {
    /// Whether the absence begins with a new process, rather than with the loss of a leader.
    pub(crate) fn is_start(&self, history: &History) -> bool {
        history.events[self.first].fact == Fact::Started
    }

    /// Returns the line before a restart.
    pub(crate) fn previous_line<'a>(&self, history: &'a History) -> Option<&'a Event> {
        let previous = &history.events[self.first.checked_sub(1)?];
        let first = &history.events[self.first];
        // If the clock was set back, a later part of the file is sorted before this one.
        let is_misplaced = previous.line > first.line && history.is_same_file(previous, first);
        let is_restart = previous.log == first.log && self.is_start(history) && !is_misplaced;
        if is_restart { Some(previous) } else { None }
    }
}

/// Returns the absences in the order of their events.
pub(crate) fn find(history: &History) -> Vec<Absence> {
    // ZooKeeper 3.4 has no line for the end of a synchronization.
    let logs_service = history.events.iter().any(|it| it.fact == Fact::Serving);
    let mut absences = Vec::new();
    for terms in history.terms.chunk_by(|a, b| a.log == b.log) {
        if terms[0].log == MIXED_LOG {
            continue;
        }

        let mut search = Search {
            history,
            absences: &mut absences,
            open: None,
            joined: None,
            has_failed: false,
        };
        for term in terms {
            for index in term.events.clone() {
                search.read(term, index);
            }
        }
        let last = &terms[terms.len() - 1];
        let is_synchronized =
            history.find(last, |it| matches!(it, Fact::SyncReceived(_))).is_some();
        let events = history.events_of(last);
        let has_settled = events[events.len() - 1].ms_since(&events[0]) > Some(SETTLED_MS);

        // A new role alone shows no recovery.
        let is_likely = has_settled || (is_synchronized && !logs_service);
        let has_recovered = last.served || (is_likely && !search.has_failed);
        search.close(if has_recovered { search.joined } else { None });
    }
    absences
}

fn sign(term: &Term, event: &Event) -> Option<Sign> {
    const FAILURES: [Kind; 4] =
        [Kind::QuorumLost, Kind::NotEstablished, Kind::StartupFailed, Kind::FatalError];
    let is_looking = term.role == Some(Role::Looking);
    match event.fact {
        Fact::Started | Fact::LeaderLost(_) | Fact::Role(Role::Looking, _) => Some(Sign::Absent),
        Fact::NewElection { .. } | Fact::NotificationTimeout(_) => Some(Sign::Absent),
        Fact::Notification(it) if is_looking && it.own_state == Some(Role::Looking) => {
            Some(Sign::Absent)
        }
        Fact::Role(..) | Fact::ElectionTook(_) | Fact::SyncReceived(_) => Some(Sign::Joining),
        Fact::Processing if term.role.is_none() => Some(Sign::Ready),
        Fact::Serving | Fact::Established { .. } => Some(Sign::Ready),
        fact if FAILURES.iter().any(|kind| fact.is(*kind)) => Some(Sign::Absent),
        fact if fact.has_topic(Topic::ClientActivitySession) => Some(Sign::Serving),
        _ => None,
    }
}

/// The search in one log.
struct Search<'a> {
    history: &'a History,
    absences: &'a mut Vec<Absence>,
    open: Option<Absence>,
    /// The line that ends the open absence, unless the server fails to synchronize.
    joined: Option<usize>,
    /// Whether the server has taken a role in vain during the open absence.
    has_failed: bool,
}

impl Search<'_> {
    fn read(&mut self, term: &Term, index: usize) {
        let event = &self.history.events[index];
        let Some(sign) = sign(term, event) else { return };

        if let Some(open) = self.open
            && event.ms_since(&self.history.events[open.last]) > Some(SILENCE_MS_MAX)
        {
            self.close(self.joined);
        }

        match sign {
            Sign::Absent => {
                if self.joined.is_some_and(|joined| self.has_served(joined, event)) {
                    self.close(self.joined);
                }
                self.has_failed |= self.joined.take().is_some();
                let first = self.open.map_or(index, |open| open.first);
                self.open = Some(Absence { first, last: index, is_over: false });
            }
            Sign::Joining if self.open.is_some() => self.joined = Some(index),
            // During a reconfiguration, a server logs its new role with its old phase.
            Sign::Ready if self.has_failed_in(term) => {}
            Sign::Ready => self.close(Some(index)),
            Sign::Serving if term.role != Some(Role::Looking) => {
                self.close(self.joined.or(Some(index)));
            }
            _ => {}
        }
    }

    /// Whether the server served between taking its role and this sign of a new absence.
    fn has_served(&self, joined: usize, next: &Event) -> bool {
        if next.is_early_failure() {
            return false;
        }

        let joining = &self.history.events[joined];
        self.history.term_of(joined).served
            || next.fact == Fact::Started
            || next.ms_since(joining) > Some(SETTLED_MS)
    }

    fn has_failed_in(&self, term: &Term) -> bool {
        let has_role = term.role.is_some_and(|role| role != Role::Looking);
        has_role && self.open.is_some_and(|open| term.events.contains(&open.last))
    }

    fn close(&mut self, end: Option<usize>) {
        self.joined = None;
        self.has_failed = false;
        let Some(mut absence) = self.open.take() else { return };
        if let Some(end) = end {
            absence.last = end;
            absence.is_over = true;
        }
        self.absences.push(absence);
    }
}
