//! Recognizes the decisions that a run repeats, such as the writes of a workload, or elections that
//! fail again and again.

use std::sync::Arc;

use zablab_core::sorted::SortedSet;
use zablab_core::types::MonoTime;

use super::captions::is_critical;
use super::{BeatKind, SETTLED_MS};
use crate::frames::sentence::{Sentence, Statement};
use crate::simulation::ids::Host;

/// More calls than this without a pause are a workload, and not a user's single actions.
const SINGLE_CALLS_MAX: u32 = 8;

/// What has been decided since the last action that starts something new.
#[derive(Clone, Debug, Default)]
pub(super) struct Repetitions {
    /// The key and the hosts of each sentence.
    seen: Arc<SortedSet<(&'static str, Vec<Host>)>>,
    /// The calls since the last pause.
    calls: u32,
    last: MonoTime,
}

impl Repetitions {
    /// A surprise is explained where it first occurs.
    pub(super) fn without_known_explanations(&self, caption: &[Statement]) -> Vec<Statement> {
        let is_known = |it: &Statement| {
            matches!(
                it.sentence,
                Sentence::ZxidStartsEpoch { .. }
                    | Sentence::EpochBeatsZxid { .. }
                    | Sentence::ElectionRetried { .. }
                    | Sentence::WorseVoteIgnored
            ) && self.has_seen(it)
        };
        caption.iter().filter(|it| !is_known(it)).cloned().collect()
    }

    /// Notes a decision, and returns true if it is a repetition.
    pub(super) fn add(&mut self, at: MonoTime, kind: BeatKind, caption: &[Statement]) -> bool {
        if at >= std::mem::replace(&mut self.last, at).plus_ms(SETTLED_MS) {
            self.calls = 0;
        }
        self.calls = self.calls.saturating_add(u32::from(kind == BeatKind::Call));
        // A rule holds or drops a message in each attempt of a loop.
        let starts_anew = match kind {
            BeatKind::Fault => !caption.iter().all(|it| self.has_seen(it)),
            BeatKind::Call => self.calls <= SINGLE_CALLS_MAX,
            _ => false,
        };
        if starts_anew {
            self.seen = Arc::default();
        }

        let is_repeated = caption.iter().all(|it| self.has_seen(it));
        if !is_repeated {
            Arc::make_mut(&mut self.seen).extend(caption.iter().map(signature));
        }
        is_repeated && !caption.iter().any(is_critical)
    }

    fn has_seen(&self, statement: &Statement) -> bool {
        self.seen.contains(&signature(statement))
    }
}

fn signature(statement: &Statement) -> (&'static str, Vec<Host>) {
    (statement.sentence.key(), statement.hosts())
}
