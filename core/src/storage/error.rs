//! The reasons for which recovery refuses a data directory.

use super::epoch::EpochError;
use super::names::FileId;
use super::read::ReadError;
use super::snapshot::SnapshotError;
use super::txnlog::{Corrupt, ScanError};
use crate::types::{Epoch, Epochs, Zxid};
use crate::wire::txn::TxnError;

/// Why a server must not start on this disk.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum RecoverError {
    /// A log is in the snapshots' folder or a snapshot in the logs': the folders were mixed up.
    #[error("{file} is in the wrong directory: check dataDir and dataLogDir")]
    Misplaced {
        /// The file.
        file: FileId,
    },
    /// A file could not be read.
    #[error("cannot read {file}: {error}")]
    Read {
        /// The file.
        file: FileId,
        /// Why.
        error: ReadError,
    },
    /// An epoch file is damaged.
    #[error("{file}: {error}")]
    BadEpoch {
        /// The file.
        file: FileId,
        /// What it holds.
        error: EpochError,
    },
    /// Two changes were interrupted; one alone can be.
    #[error("both {first} and {second} are there")]
    TwoMarkers {
        /// One marker.
        first: FileId,
        /// The other.
        second: FileId,
    },
    /// There is something, but no snapshot to begin with (ZOOKEEPER-2325).
    #[error(
        "no snapshot to begin with, but there is {file}. Something is broken, unless this is \
             the folder of a ZooKeeper before 3.5.3 that has never written one: then set \
             snapshot.trust.empty=true"
    )]
    NoSnapshot {
        /// What there is: a log with transactions or an epoch file.
        file: FileId,
    },
    /// An installation was interrupted, and its snapshot is gone.
    #[error("there is {marker}, but not the snapshot that it announces")]
    NotInstalled {
        /// The file that shows the installation.
        marker: FileId,
    },
    /// No snapshot is whole.
    #[error("no snapshot is whole; the newest, {file}: {error}")]
    NoValidSnapshot {
        /// The newest.
        file: FileId,
        /// What is wrong with it.
        error: SnapshotError,
    },
    /// A snapshot is damaged, and the log does not hold what it held.
    #[error("{file} is damaged, and the log ends at {last} without what it held: {error}")]
    SnapshotLost {
        /// The file.
        file: FileId,
        /// What is wrong with it.
        error: SnapshotError,
        /// How far the rest reaches.
        last: Zxid,
    },
    /// A log is damaged in a way that no interrupted write explains.
    #[error("{file} is corrupt {corrupt}")]
    CorruptLog {
        /// The file.
        file: FileId,
        /// Where, and what is wrong.
        corrupt: Corrupt,
    },
    /// A record is complete, but cannot be decoded as a transaction.
    #[error("{file}, record {zxid} at byte {offset}: {error}")]
    BadTxn {
        /// In which log.
        file: FileId,
        /// Where it begins, in bytes.
        offset: u64,
        /// The transaction.
        zxid: Zxid,
        /// What is wrong.
        error: TxnError,
    },
    /// Transactions are missing, or in the wrong order.
    #[error("{file}, byte {offset}: {zxid} does not follow {last}")]
    Gap {
        /// In which log.
        file: FileId,
        /// Where the record begins, in bytes.
        offset: u64,
        /// The transaction before it.
        last: Zxid,
        /// Which it is.
        zxid: Zxid,
    },
    /// A log has lost its content, or was created when the power failed.
    #[error(
        "{file} is empty or its header is zeroed, so its transactions may be lost; restore it, or \
         remove it if the machine failed while creating it"
    )]
    BlankLog {
        /// The log.
        file: FileId,
    },
    /// A file proves that transactions existed which no log holds.
    #[error("transactions after {last} are missing: {file} shows that the history reached {zxid}")]
    Unreached {
        /// A snapshot, or a log without records.
        file: FileId,
        /// The transaction that its name or content refers to.
        zxid: Zxid,
        /// The last transaction that was replayed.
        last: Zxid,
    },
    /// The digests show that the end of an epoch is missing.
    #[error(
        "transactions between {last} and {file} are missing: the digest of {zxid} does not match \
         the tree; a log was removed or truncated"
    )]
    DigestGap {
        /// The log that starts the next epoch.
        file: FileId,
        /// The last transaction before that log.
        last: Zxid,
        /// The first transaction whose digest differs.
        zxid: Zxid,
    },
    /// A file may hold a part of the history, but its name does not say which part.
    #[error("{file} {why}; restore its name, or move it out of the directory")]
    Misnamed {
        /// The file.
        file: FileId,
        /// What is wrong with the name.
        why: alloc::string::String,
    },
    /// The history does not hold the transaction that it must end with.
    #[error("there is no {after}, the history ends at {last}")]
    NotFound {
        /// Which should be the last one.
        after: Zxid,
        /// The last one before it.
        last: Zxid,
    },
    /// The history is of a later epoch than the server ever promised.
    #[error("the last transaction is {last}, but acceptedEpoch is {accepted}")]
    HistoryAhead {
        /// The last transaction.
        last: Zxid,
        /// `acceptedEpoch`.
        accepted: Epoch,
    },
    /// The adopted epoch is above the promised one.
    #[error("currentEpoch ({}) is above acceptedEpoch ({})", epochs.current, epochs.accepted)]
    EpochOrder {
        /// Both.
        epochs: Epochs,
    },
}

impl RecoverError {
    pub(super) fn of_log(file: &FileId, error: ScanError) -> RecoverError {
        let file = file.clone();
        match error {
            ScanError::Corrupt(corrupt) => RecoverError::CorruptLog { file, corrupt },
            ScanError::Read(error) => RecoverError::Read { file, error },
        }
    }
}
