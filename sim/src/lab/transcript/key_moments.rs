//! Collects the steps that the frames summarize, and the quiet periods between them.
//!
//! The frames decide which steps those are. Quiet periods and simultaneous moments depend on the
//! earlier moments, which a frame cannot know, so the page finds them too (`key-moments.ts`). Both
//! are tested against `sim/tests/key-moments.txt`.

use zablab_core::sorted::SortedSet;
use zablab_core::types::MonoTime;

use crate::ids::Host;
use crate::lab::frames::action_details::Target;
use crate::lab::frames::sentence::{Importance, LessonCue, SentenceArg, Statement, Subject};
use crate::lab::frames::{EndingFrame, Frame};

/// The time without a key moment after which a quiet period begins.
const SETTLED_MS: u64 = 1_000;

/// A caption and its time.
#[derive(Debug)]
pub struct KeyMoment {
    /// The simulated time.
    pub at: MonoTime,
    /// The sentences of the caption.
    pub statements: Vec<Statement>,
    /// What happens, without its subject. `None` for a quiet period.
    kind: Option<String>,
}

/// The key moments of the frames so far.
#[derive(Default)]
pub(super) struct KeyMoments {
    is_paxos: bool,
    moments: Vec<KeyMoment>,
    situation: Vec<Statement>,
    has_waits: bool,
    ending: Option<EndingFrame>,
    /// The situation at the start of the last quiet period.
    stated: Vec<Statement>,
    /// The id of the ending at that time.
    stated_ending: Option<String>,
}

impl KeyMoments {
    pub(super) fn new(is_paxos: bool) -> KeyMoments {
        KeyMoments { is_paxos, ..KeyMoments::default() }
    }

    pub(super) fn observe(&mut self, frame: &Frame) {
        if self.is_paxos {
            return self.add_event(frame, &paxos_caption(frame));
        }
        if let Some(situation) = &frame.situation {
            self.situation.clone_from(&situation.outcome);
            self.has_waits = !situation.waits.is_empty();
            self.ending.clone_from(&situation.ending);
        }

        match (frame.summary.as_deref(), most_important(&frame.narration)) {
            (None, _) | (Some([]), None) => self.add_quiet_period(frame.at_us),
            (Some([]), Some(own)) => self.add_event(frame, std::slice::from_ref(own)),
            (Some(summary), _) => self.add_event(frame, summary),
        }
    }

    /// Returns the caption of the current situation.
    pub(super) fn situation(&self) -> &[Statement] {
        &self.situation
    }

    pub(super) fn finish(self) -> Vec<KeyMoment> {
        self.moments
    }

    /// Simultaneous moments of one kind become one moment, which names them all.
    fn add_event(&mut self, frame: &Frame, caption: &[Statement]) {
        if caption.is_empty() {
            return;
        }
        let at = frame.at_us;
        let kind = kind_of(frame);
        self.moments.pop_if(|last| last.at == at && last.kind.is_none());

        let earlier = self.moments.pop_if(|last| last.at == at && last.kind == kind);
        let mut statements = earlier.map(|it| it.statements).unwrap_or_default();
        // No Paxos sentence summarizes earlier steps.
        if !self.is_paxos {
            statements.retain(|old| !caption.iter().any(|new| replaces(new, old)));
        }
        statements.extend_from_slice(caption);
        self.moments.push(KeyMoment { at, statements, kind });
    }

    fn add_quiet_period(&mut self, at: MonoTime) {
        let has_settled =
            |last: &KeyMoment| last.kind.is_some() && at >= last.at.plus_ms(SETTLED_MS);
        let has_news = self.situation != self.stated || self.has_waits;
        if !has_news || !self.moments.last().is_none_or(has_settled) {
            return;
        }

        // The lab keeps an ending in view instead of the situation. In a list, once is enough.
        let statements = match &self.ending {
            Some(ending) if self.stated_ending.as_ref() != Some(&ending.id) => {
                std::iter::once(&ending.harm).chain(&ending.mechanism).cloned().collect()
            }
            _ => self.situation.clone(),
        };
        self.stated.clone_from(&self.situation);
        self.stated_ending = self.ending.as_ref().map(|ending| ending.id.clone());
        self.moments.push(KeyMoment { at, statements, kind: None });
    }
}

/// Paxos has no phase captions. Its key moments are the actions, and the steps that a lesson shows.
fn paxos_caption(frame: &Frame) -> Vec<Statement> {
    let is_key = |statement: &&Statement| {
        let (_, _, cue) = statement.sentence.class();
        frame.action.is_some() || !(frame.noise || matches!(cue, LessonCue::Skipped))
    };
    frame.narration.iter().filter(is_key).cloned().collect()
}

/// Of equally important statements, returns the last, which is the step's outcome.
fn most_important(narration: &[Statement]) -> Option<&Statement> {
    narration.iter().max_by_key(|statement| {
        let (_, importance, _) = statement.sentence.class();
        importance as u32
    })
}

fn kind_of(frame: &Frame) -> Option<String> {
    let first = &frame.summary.iter().flatten().chain(&frame.narration).next()?.sentence;
    let Some(action) = &frame.action else { return Some(first.key().to_owned()) };

    // The caption of such a fault names one host, so it cannot stand for the others.
    let names_one = matches!(first.class(), (Subject::Fault, ..))
        && first.args().0.iter().any(|(name, _)| matches!(*name, "server" | "host"));
    if names_one {
        return Some(action.clone());
    }
    let details = frame.action_details.as_ref()?;
    Some(match &details.target {
        Target::Caller { host, .. } => format!("{host:?}"),
        _ => details.keyword.to_owned(),
    })
}

/// "S1 and S2 crash" replaces "S1 crashes", as each later step of one action names more hosts.
fn replaces(new: &Statement, old: &Statement) -> bool {
    if new == old {
        return true;
    }
    let hosts = hosts_of(new);
    let old_hosts = hosts_of(old);
    let is_critical = matches!(old.sentence.class(), (_, Importance::Critical, _));
    if is_critical || old_hosts.iter().any(|host| !hosts.contains(host)) {
        return false;
    }
    hosts.len() > old_hosts.len() || new.sentence.key() != old.sentence.key()
}

fn hosts_of(statement: &Statement) -> SortedSet<Host> {
    let mut hosts = SortedSet::from_iter(statement.host);
    for (_, arg) in statement.sentence.args().0 {
        if let SentenceArg::Hosts(named) = arg {
            hosts.extend(named);
        }
    }
    hosts
}
