//! Lists the beats of a run with their captions.

use zablab_core::types::MonoTime;

use crate::frames::beats::{BeatFinder, BeatKind};
use crate::frames::sentence::Statement;
use crate::frames::{EndingFrame, Frame};

/// A beat's caption and its time.
#[derive(Debug)]
pub struct KeyMoment {
    /// The simulated time.
    pub at: MonoTime,
    /// The sentences of the caption.
    pub statements: Vec<Statement>,
    /// True if the servers only repeat an earlier decision. A client's calls and results never do.
    pub is_repeated: bool,
}

/// The beats of the frames so far.
#[derive(Default)]
pub(super) struct Beats {
    finder: BeatFinder,
    beats: Vec<KeyMoment>,
    ending: Option<EndingFrame>,
    /// The id of the ending at the start of the last wait.
    stated_ending: Option<String>,
}

impl Beats {
    pub(super) fn observe(&mut self, frame: &Frame) {
        if let Some(situation) = &frame.situation {
            self.ending.clone_from(&situation.ending);
        }
        let Some(beat) = self.finder.observe(frame) else { return };

        if beat.replaces {
            self.beats.pop();
        }
        let statements = match beat.kind {
            BeatKind::Wait => self.wait_caption(),
            _ => self.finder.caption().to_vec(),
        };
        let is_repeated =
            beat.is_repeated && !matches!(beat.kind, BeatKind::Call | BeatKind::Result);
        self.beats.push(KeyMoment { at: frame.at_us, statements, is_repeated });
    }

    /// Returns the caption of the current situation.
    pub(super) fn situation(&self) -> &[Statement] {
        self.finder.situation()
    }

    pub(super) fn finish(self) -> Vec<KeyMoment> {
        self.beats
    }

    /// The lab keeps an ending in view instead of the situation. In a list, once is enough.
    fn wait_caption(&mut self) -> Vec<Statement> {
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
