//! Jobs for the transaction log thread.

use zablab_core::storage::Write;
use zablab_core::tree::Database;
use zablab_core::types::{WriteSeq, Zxid};

/// A job for the log thread. Jobs are processed in order.
#[derive(Debug)]
pub enum Job {
    /// Makes a write durable.
    Write {
        /// The sequence number of the write.
        ticket: WriteSeq,
        /// The write to persist.
        write: Write,
    },
    /// Reloads the database from disk, as at startup.
    Reload {
        /// The sequence number of the reload.
        ticket: WriteSeq,
    },
    /// Writes a snapshot in the background.
    Snapshot {
        /// The database state to write.
        state: Box<Database>,
    },
    /// Cancels the background snapshot, which frees its copy of the state.
    CancelSnapshot,
    /// Reports that a background snapshot has finished or failed.
    SnapshotEnded {
        /// The zxid of the snapshot.
        zxid: Zxid,
        /// The result, with the error message on failure.
        result: Result<(), String>,
    },
    /// Stops the thread after all earlier jobs are done.
    Stop,
}
