//! Lists the key moments of a run with their captions.

use zablab_core::types::MonoTime;

use crate::frames::key_moments::KeyMomentFinder;
use crate::frames::sentence::{LessonCue, Statement};
use crate::frames::{EndingFrame, Frame};

/// A caption and its time.
#[derive(Debug)]
#[non_exhaustive]
pub struct KeyMoment {
    /// The simulated time.
    pub at: MonoTime,
    /// The sentences of the caption.
    pub statements: Vec<Statement>,
}

/// The key moments of the frames so far.
#[derive(Default)]
pub(super) struct KeyMoments {
    is_paxos: bool,
    finder: KeyMomentFinder,
    moments: Vec<KeyMoment>,
    ending: Option<EndingFrame>,
    /// The id of the ending at the start of the last quiet period.
    stated_ending: Option<String>,
}

impl KeyMoments {
    pub(super) fn new(is_paxos: bool) -> KeyMoments {
        KeyMoments { is_paxos, ..KeyMoments::default() }
    }

    pub(super) fn observe(&mut self, frame: &Frame) {
        if let Some(situation) = &frame.situation {
            self.ending.clone_from(&situation.ending);
        }

        let found = if self.is_paxos {
            let caption = paxos_caption(frame);
            if caption.is_empty() {
                return;
            }
            // No Paxos sentence summarizes earlier steps.
            Some(self.finder.observe_event(frame, &caption, |_, _| false))
        } else {
            self.finder.observe(frame)
        };
        let Some(found) = found else { return };

        if found.replaces {
            self.moments.pop();
        }
        let statements =
            if found.is_quiet { self.quiet_caption() } else { self.finder.caption().to_vec() };
        self.moments.push(KeyMoment { at: frame.at_us, statements });
    }

    /// Returns the caption of the current situation.
    pub(super) fn situation(&self) -> &[Statement] {
        self.finder.situation()
    }

    pub(super) fn finish(self) -> Vec<KeyMoment> {
        self.moments
    }

    /// The lab keeps an ending in view instead of the situation. In a list, once is enough.
    fn quiet_caption(&mut self) -> Vec<Statement> {
        let statements = match &self.ending {
            Some(ending) if self.stated_ending.as_ref() != Some(&ending.id) => {
                std::iter::once(&ending.harm).chain(&ending.mechanism).cloned().collect()
            }
            _ => self.finder.caption().to_vec(),
        };
        self.stated_ending = self.ending.as_ref().map(|ending| ending.id.clone());
        statements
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
