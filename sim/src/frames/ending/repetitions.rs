//! Distinguishes the repetitions of a harm in one run.

use crate::frames::overview::EndingFrame;

/// Gives the repetitions of a harm ids of their own. `endings` must be oldest first.
pub(super) fn separate_repetitions(endings: &mut [EndingFrame]) {
    for index in (1..endings.len()).rev() {
        let count = endings[..index].iter().filter(|it| it.id == endings[index].id).count();
        if count > 0 {
            endings[index].id += &format!(" #{}", count + 1);
        }
    }
}
