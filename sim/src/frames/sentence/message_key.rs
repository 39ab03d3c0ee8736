//! The key of a sentence whose message the table of actions names.

use super::arguments::{Args, Argument};

/// A message key without the prefix `step.`. It fills no placeholder.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageKey(pub(crate) &'static str);

impl Argument for MessageKey {
    fn add_to(&self, _: &mut Args, _: &'static str) {}

    #[cfg(feature = "ts")]
    fn declare(_: &str) -> String {
        String::new()
    }
}
