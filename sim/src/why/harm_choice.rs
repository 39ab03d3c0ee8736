//! Selects one of a run's harms.

use crate::frames::{EndingFrame, FrameBuilder};
use crate::script::Failure;

/// The harm that a question is about.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum HarmChoice {
    /// The first in the list, if there is one.
    #[default]
    Worst,
    /// A place in the list, counted from 1.
    Number(usize),
    /// The harm with this [`EndingFrame::id`].
    Id(String),
}

impl HarmChoice {
    /// Returns the harm in the last state that `frames` has observed.
    ///
    /// # Errors
    /// Fails if a particular harm was chosen, and the run does not have it.
    pub(crate) fn find(&self, frames: &FrameBuilder) -> Result<Option<EndingFrame>, Failure> {
        let (found, name) = match self {
            HarmChoice::Worst => return Ok(frames.harms().next().cloned()),
            HarmChoice::Number(number) => {
                (number.checked_sub(1).and_then(|it| frames.harms().nth(it)), number.to_string())
            }
            HarmChoice::Id(id) => (frames.harms().find(|it| it.id == *id), format!("{id:?}")),
        };
        if found.is_none() {
            return Err(Failure::NoHarm { name, count: frames.harms().count() });
        }
        Ok(found.cloned())
    }
}
