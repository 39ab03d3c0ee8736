//! Persistent storage: transaction logs, snapshots, epoch files, configuration files and recovery.
//!
//! This module performs no IO. [`StorageWriter`] turns each [`Write`] into an exact sequence of
//! file operations, including syncs. The server runs them on a real disk and the simulator on one
//! that can crash, so both use the same write ordering. Threads, file descriptors and batching
//! belong to the driver.
//!
//! The file formats are those of Apache ZooKeeper; see `docs/reference/formats.md`.

pub(crate) mod config;
mod digests;
mod discarded;
pub mod divergence;
pub mod epoch;
mod error;
pub mod files;
pub mod history;
mod last_batch;
mod listing;
mod log_reader;
pub mod mark;
pub mod names;
mod old_revisions;
mod ops;
pub mod purge;
mod read;
pub mod recover;
mod replay;
pub mod snapshot;
pub mod txnlog;

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use self::mark::CommitBound;
use crate::config::Ensemble;
use crate::reason::Diagnostic;
use crate::tree::Database;
use crate::txn::LogRecord;
use crate::types::{Epoch, Epochs, ServerId, Zxid};

pub use digests::DigestCheck;
pub use error::RecoverError;
pub use files::{StorageWriter, WriteError};
pub(crate) use log_reader::LogPosition;
pub use log_reader::{LogChunk, LogRequest, read_log_chunk, read_log_for_diff};
pub use names::{FileId, StorageDir};
pub use ops::{FileOp, install_ops, snapshot_ops};
pub use purge::PurgePlan;
pub use read::{ReadError, in_memory, slice_at};
pub use recover::{
    Recovery, RecoverySummary, VerifiedRecovery, recover, recover_at_revision, recover_verified,
};

/// A change to persistent state. Writes are applied in sequence number order.
#[derive(Clone, Debug)]
pub enum Write {
    /// Appends a record to the transaction log.
    Append {
        /// The transaction's zxid, which must be greater than all earlier ones.
        zxid: Zxid,
        /// The encoded header, transaction and digest.
        record: Bytes,
    },
    /// Removes all log records and snapshots after a transaction (TRUNC). Does nothing if the
    /// required snapshots have been purged, which the following reload detects.
    Truncate {
        /// The last transaction to keep. If no record has this zxid, such as `(epoch, 0)`, the
        /// history ends with the preceding record.
        after: Zxid,
    },
    /// Writes `acceptedEpoch`.
    SetAcceptedEpoch(Epoch),
    /// Writes `currentEpoch`.
    SetCurrentEpoch(Epoch),
    /// Replaces all state with a snapshot received by SNAP, and atomically sets older logs and
    /// snapshots aside (ZOOKEEPER-2832).
    InstallSnapshot {
        /// The whole state, as of its `last_zxid`.
        state: Box<Database>,
    },
    /// Writes the proposed configuration to `zoo.cfg.dynamic.next`, or removes that file.
    SetNextConfig(Option<Ensemble>),
    /// Writes the active configuration to `zoo.cfg.dynamic.<version>` and points `zoo.cfg` to it.
    SetConfig(Box<ActiveConfig>),
    /// Writes what is known to be committed to `durableZxid`.
    SetCommitBound(CommitBound),
    /// Writes the file `diverged`, with the reason why this server must not start again.
    SetDiverged(String),
}

/// The data needed to persist a newly activated configuration.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct ActiveConfig {
    /// The configuration.
    pub ensemble: Ensemble,
    /// The id of this server.
    pub me: ServerId,
    /// The path of `zoo.cfg`, which is the prefix of the dynamic file's path.
    pub file: String,
}

/// The state recovered from disk at startup.
#[derive(Clone, Debug)]
pub struct Recovered {
    /// The tree and sessions after replaying the whole log.
    pub database: Database,
    /// The accepted and current epochs.
    pub epochs: Epochs,
    /// Up to [`crate::limits::COMMITTED_LOG_LEN`] of the last replayed transactions, oldest first
    /// and without gaps. A leader uses them for DIFF.
    pub recent: Vec<LogRecord>,
    /// The zxid of the oldest snapshot, which is the earliest point that the log can be truncated
    /// to.
    pub oldest: Zxid,
    /// What is known to be committed, if `durableZxid` records that.
    pub commit_bound: Option<CommitBound>,
    /// The text of the file `diverged`, if it exists.
    pub divergence: Option<String>,
    /// Log messages about recovery actions, such as truncating a torn tail or skipping a bad
    /// snapshot.
    pub notes: Vec<Diagnostic>,
}

impl Recovered {
    /// Returns the state that recovery would produce from a disk with only a snapshot of
    /// `database`.
    pub fn from_snapshot(database: Database) -> Recovered {
        let oldest = database.last_zxid;
        let epochs = Epochs { accepted: oldest.epoch(), current: oldest.epoch() };
        Recovered {
            database,
            epochs,
            recent: Vec::new(),
            oldest,
            commit_bound: None,
            divergence: None,
            notes: Vec::new(),
        }
    }
}
