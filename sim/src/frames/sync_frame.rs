//! What a frame says about a learner's synchronization. [`super::learner_sync`] and
//! [`super::sync_progress`] compute it.

use serde::Serialize;
use zablab_core::types::{ServerId, Zxid};

use super::log_entry::LogEntry;

/// A leader's choice of DIFF, TRUNC or SNAP.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SyncFrame {
    /// The leader that chose the mode.
    pub leader: ServerId,
    /// The learner being synchronized.
    pub learner: ServerId,
    /// The packet that starts the synchronization.
    #[cfg_attr(feature = "ts", ts(type = "\"DIFF\" | \"TRUNC\" | \"SNAP\""))]
    pub mode: &'static str,
    /// The synchronization mode and the reason for it.
    #[cfg_attr(
        feature = "ts",
        ts(type = "`diff.${'same' | 'window' | 'log'}` | `trunc.${'ahead' | 'other'}` \
                   | `snap.${'empty' | 'requested' | 'idle' | 'unknown' | 'uncut' \
                   | 'old' | 'other'}`")
    )]
    pub why: &'static str,
    /// The learner's last zxid.
    pub last: Zxid,
    /// The oldest zxid in the leader's `committedLog`.
    pub oldest: Zxid,
    /// The last zxid to send (DIFF, SNAP), or the last zxid to keep (TRUNC).
    pub to: Zxid,
    /// The number of transactions sent immediately.
    pub entries: u32,
}

/// A learner's synchronization, from its ACKEPOCH to the first broadcast write after it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SyncProgress {
    /// The learner's leader.
    pub leader: ServerId,
    /// The last zxid that the learner has reported.
    pub last: Zxid,
    /// The leader's choice, once it has made one.
    pub choice: Option<SyncFrame>,
    /// The position of the report or, later, of that choice.
    pub position: u64,
    /// True once the DIFF, TRUNC or SNAP packet has arrived.
    pub is_announced: bool,
    /// The next proposals that will arrive.
    pub expected: Vec<Zxid>,
    /// The last proposals that have arrived. They can stay outside the log until NEWLEADER.
    pub buffered: Vec<Zxid>,
    /// True from the arrival of a snapshot until the learner has stored it.
    pub holds_snapshot: bool,
    /// For SNAP, the learner's entries that the leader lacks, before and after their removal.
    pub excluded: Vec<Zxid>,
    /// What TRUNC or SNAP has removed.
    pub discard: Option<DiscardFrame>,
    /// True once the learner has entered the broadcast phase.
    pub is_done: bool,
}

/// The transactions that TRUNC or SNAP has removed from a server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct DiscardFrame {
    /// The server.
    pub sid: ServerId,
    /// The packet that has caused it.
    #[cfg_attr(feature = "ts", ts(type = "\"TRUNC\" | \"SNAP\""))]
    pub mode: &'static str,
    /// The position of the step that removed them.
    pub position: u64,
    /// The transaction that preceded them, if it is known.
    pub after: Option<Zxid>,
    /// The transactions, oldest first. Of very many, only the newest.
    pub entries: Vec<LogEntry>,
}
