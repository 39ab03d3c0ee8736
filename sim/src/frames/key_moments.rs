//! Finds the key moments of a run: the steps that the frames summarize, and the quiet periods
//! between them.
//!
//! Unlike the rest of a frame, they depend on the earlier frames, and not only on the world.

use std::sync::Arc;

use zablab_core::sorted::SortedSet;
use zablab_core::types::MonoTime;

use super::action_details::Target;
use super::frame::{Frame, KeyMomentFrame};
use super::overview::SituationFrame;
use super::sentence::{Importance, Statement, Subject, caption_index};
use crate::ids::Host;

/// The time without a key moment after which a quiet period begins.
pub(crate) const SETTLED_MS: u64 = 1_000;

/// Reads the frames of a branch in order. It is cheap to copy.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyMomentFinder(Arc<State>);

#[derive(Clone, Debug, Default)]
struct State {
    /// The last key moment, unless it began a quiet period.
    last_event: Option<Arc<Event>>,
    /// The caption of the current situation.
    outcome: Arc<[Statement]>,
    has_waits: bool,
    /// That caption at the start of the last quiet period, and the time of that start.
    stated: Option<(Arc<[Statement]>, MonoTime)>,
}

#[derive(Debug)]
struct Event {
    at: MonoTime,
    /// What happens, without its subject.
    kind: Option<String>,
    caption: Box<[Statement]>,
}

impl KeyMomentFinder {
    /// Returns the key moment of the next frame of a ZooKeeper run, if it has one.
    pub(crate) fn observe(&mut self, frame: &Frame) -> Option<KeyMomentFrame> {
        if let Some(situation) = &frame.situation {
            self.update_situation(situation);
        }

        let caption = match (frame.summary.as_deref(), caption_index(&frame.narration)) {
            (None, _) | (Some([]), None) => {
                if !self.begins_quiet_period(frame.at_us) {
                    return None;
                }
                return Some(KeyMomentFrame { is_quiet: true, ..KeyMomentFrame::default() });
            }
            (Some([]), Some(index)) => &frame.narration[index..=index],
            (Some(summary), _) => summary,
        };
        Some(self.observe_event(frame, caption, replaces))
    }

    /// Simultaneous events of one kind become one moment, which names them all. An earlier
    /// sentence is dropped if `replaces(new, old)`.
    pub(crate) fn observe_event(
        &mut self,
        frame: &Frame,
        caption: &[Statement],
        replaces: fn(&Statement, &Statement) -> bool,
    ) -> KeyMomentFrame {
        let at = frame.at_us;
        let kind = kind_of(frame);
        let mut moment = KeyMomentFrame::default();
        match (&self.0.last_event, &self.0.stated) {
            (Some(last), _) if last.at == at && last.kind == kind => {
                moment.replaces = true;
                let is_kept = |old: &&Statement| !caption.iter().any(|new| replaces(new, old));
                moment.sentences.extend(last.caption.iter().filter(is_kept).cloned());
            }
            (None, Some((_, quiet_since))) => moment.replaces = *quiet_since == at,
            _ => {}
        }

        let caption = if moment.sentences.is_empty() {
            caption.into()
        } else {
            moment.sentences.extend_from_slice(caption);
            moment.sentences.as_slice().into()
        };
        Arc::make_mut(&mut self.0).last_event = Some(Arc::new(Event { at, kind, caption }));
        moment
    }

    /// Observes a step that has no summary, and returns true if it begins a quiet period.
    pub(crate) fn begins_quiet_period(&mut self, at: MonoTime) -> bool {
        let State { last_event, outcome, has_waits, stated } = &*self.0;
        let has_settled = match last_event {
            Some(last) => at >= last.at.plus_ms(SETTLED_MS),
            None => stated.is_none(),
        };
        let is_stated = stated.as_ref().is_some_and(|(it, _)| Arc::ptr_eq(it, outcome));
        if !has_settled || (is_stated && !has_waits) {
            return false;
        }

        let state = Arc::make_mut(&mut self.0);
        state.last_event = None;
        state.stated = Some((Arc::clone(&state.outcome), at));
        true
    }

    /// Returns the caption of the last key moment.
    pub(crate) fn caption(&self) -> &[Statement] {
        match (&self.0.last_event, &self.0.stated) {
            (Some(last), _) => &last.caption,
            (None, Some((stated, _))) => stated,
            (None, None) => &[],
        }
    }

    /// Returns the caption of the current situation.
    pub(crate) fn situation(&self) -> &[Statement] {
        &self.0.outcome
    }

    fn update_situation(&mut self, situation: &SituationFrame) {
        let has_waits = !situation.waits.is_empty();
        if has_waits != self.0.has_waits {
            Arc::make_mut(&mut self.0).has_waits = has_waits;
        }
        if *self.0.outcome == *situation.outcome {
            return;
        }

        // An outcome that has been stated shares its allocation, so that a pointer identifies it.
        let state = Arc::make_mut(&mut self.0);
        state.outcome = match &state.stated {
            Some((stated, _)) if **stated == *situation.outcome => Arc::clone(stated),
            _ => situation.outcome.as_slice().into(),
        };
    }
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
    SortedSet::from_iter(statement.hosts())
}
