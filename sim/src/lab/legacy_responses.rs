//! Restores the legacy keywords in a response, for programs that were written against a release.

use super::messages::{Done, Payload};
use crate::legacy::keywords::{KEYWORDS, to_legacy};

/// Converts the script lines in a response. `is_schedule` marks the export of a schedule.
pub(super) fn convert(done: &mut Done, is_schedule: bool) {
    let in_frames = done.frames.iter_mut().flat_map(|frame| [&mut frame.step, &mut frame.action]);
    let in_branches = done.view.branches.iter_mut().map(|branch| &mut branch.step);
    for line in in_frames.chain(in_branches).flatten() {
        *line = to_legacy(line);
    }
    if let (Payload::Data(json), true) = (&mut done.more, is_schedule) {
        for (legacy, current) in KEYWORDS {
            for start in ['[', ','] {
                *json =
                    json.replace(&format!("{start}\"{current} "), &format!("{start}\"{legacy} "));
            }
        }
    }
}
