//! The id by which frames and sentences refer to a message.

use serde::Serialize;

use crate::simulation::ids::HalfConnectionId;

/// A message id such as `12a.7`: the half-connection and the sequence number
/// (docs/reference/formats.md, section 2).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MessageId(pub String);

impl MessageId {
    /// Creates the id of a message.
    pub fn new(lane: HalfConnectionId, seq: u64) -> MessageId {
        MessageId(format!("{}.{seq}", String::from(lane)))
    }
}
