//! A kind of log line that is a finding by itself.

/// A row of `read/notices.txt`. Its flag `NAME` sets the field `is_NAME`.
#[derive(Default, PartialEq, Eq, Debug)]
pub(crate) struct Notice {
    /// The finding's `KIND` or `KIND.CASE`.
    pub topic: &'static str,
    pub pattern: &'static str,
    /// The pattern may begin inside a sentence.
    pub is_inside: bool,
    /// Other programs write such lines too.
    pub is_shared: bool,
    /// The line reports a failure, but not its cause.
    pub is_general: bool,
    /// The row applies only if the entry matches no other row, except general ones.
    pub is_fallback: bool,
    /// A healthy server may write millions of these lines, so only the first are recorded.
    pub is_routine: bool,
    /// A client's log may name the same session. The last value is its id, or 0.
    pub is_joined: bool,
    /// The message explains itself, so the finding quotes it. Such a row is a fallback unless it is
    /// general. Its values are a hash of the message, and the message.
    pub is_quoted: bool,
    /// The notice is not a row, but comes from `read/senders.rs`.
    pub is_wrong_port: bool,
}
