//! The log entries that a frame has. [`super::log_entries`] computes them.

use serde::Serialize;
use zablab_core::types::Zxid;

/// An entry in a server's transaction log.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LogEntry {
    /// The transaction's zxid.
    pub zxid: Zxid,
    /// The operation, such as `create`, `set`, `delete`, `session`, `close` or `multi`.
    pub op: String,
    /// The znode path, or null unless the transaction affects exactly one znode.
    pub path: Option<String>,
    /// The entry's state on this server.
    pub state: LogEntryState,
    /// The start of the data that the transaction writes, as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub value: Option<String>,
    /// True if the server has the transaction in the snapshot that its `start` names.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", ts(as = "Option<bool>", optional))]
    pub in_snapshot: bool,
    /// True if the server has applied it without a commit, as one without a leader does.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", ts(as = "Option<bool>", optional))]
    pub is_uncommitted_in_tree: bool,
}

/// The progress of a log entry from write to apply.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum LogEntryState {
    /// Submitted to the disk, but not yet durable.
    Memory,
    /// Durable on this server.
    Disk,
    /// Durable on this server and committed, but this server has not learned of the commit.
    Acked,
    /// Known by this server to be committed.
    Committed,
    /// Committed and applied to the data tree.
    Applied,
    /// Truncated from the log.
    Truncated,
    /// Only partly on disk because of a torn write.
    Torn,
    /// A snapshot that covers all transactions up to this zxid.
    Snapshot,
}

/// What precedes the transactions in a server's `log`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LogStart {
    /// The snapshot that has everything before the first entry without `in_snapshot`.
    pub snapshot: Option<Zxid>,
    /// The transactions before those in `log`, oldest first, as far as they are known.
    pub older: Vec<LogEntry>,
    /// The position in the history of the first transaction in `older` and `log`.
    pub index: u64,
    /// True if the server has, or may have, transactions before that one.
    pub has_earlier: bool,
}
