//! A kind of log line that is a finding by itself.

use crate::kinds::Topic;

/// A row of `read/notices.txt`. Its flag `NAME` sets the field `is_NAME`.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Notice {
    pub topic: Topic,
    pub pattern: &'static str,
    /// The pattern may begin inside a sentence.
    pub is_inside: bool,
    /// Other programs write such lines too.
    pub is_shared: bool,
    /// The words are too common to count outside the layout of Zablab's log.
    pub is_own: bool,
    /// The line reports a failure, but not its cause.
    pub is_general: bool,
    /// The row applies only if the entry matches no other row, except general ones.
    pub is_fallback: bool,
    /// A healthy server may write millions of these lines, so only the first are recorded.
    pub is_routine: bool,
    /// A client's log may name the same session. It is captured as `session`.
    pub is_joined: bool,
    /// The message explains itself, so the finding quotes it. Such a row is a fallback unless it is
    /// general. It captures `message` and its `hash`.
    pub is_quoted: bool,
    /// The notice is not a row, but comes from `read/senders.rs`.
    pub is_wrong_port: bool,
}

impl Notice {
    /// Returns a notice without a pattern or flags.
    pub(crate) const fn new(topic: Topic) -> Notice {
        Notice {
            topic,
            pattern: "",
            is_inside: false,
            is_shared: false,
            is_own: false,
            is_general: false,
            is_fallback: false,
            is_routine: false,
            is_joined: false,
            is_quoted: false,
            is_wrong_port: false,
        }
    }
}
