//! Errors that prevent recovery from a data directory.

use super::epoch::EpochError;
use super::names::FileId;
use super::read::ReadError;
use super::snapshot::SnapshotError;
use super::txnlog::{LogCorruption, ScanError};
use crate::types::{Epoch, Epochs, Zxid};
use crate::wire::txn::TxnError;

/// A storage problem that prevents the server from starting.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum RecoverError {
    /// A log is in the snapshot directory or vice versa, so the directories were probably swapped.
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
        /// The underlying read error.
        error: ReadError,
    },
    /// An epoch file is damaged.
    #[error("{file}: {error}")]
    BadEpoch {
        /// The file.
        file: FileId,
        /// The parse error.
        error: EpochError,
    },
    /// Two marker files exist, although only one operation can be interrupted at a time.
    #[error("conflicting marker files {first} and {second} both exist")]
    TwoMarkers {
        /// The first marker.
        first: FileId,
        /// The second marker.
        second: FileId,
    },
    /// Logs or epoch files exist, but there is no snapshot to start from (ZOOKEEPER-2325).
    #[error(
        "no snapshot found, but {file} exists; restore the snapshot, or set \
         snapshot.trust.empty=true if the data is from a ZooKeeper before 3.5.3 that never wrote \
         one"
    )]
    NoSnapshot {
        /// The file that was found: a non-empty log or an epoch file.
        file: FileId,
    },
    /// A snapshot installation was interrupted, and its snapshot is missing.
    #[error("marker file {marker} refers to a snapshot that does not exist")]
    NotInstalled {
        /// The marker file of the installation.
        marker: FileId,
    },
    /// All snapshots are corrupt.
    #[error("no valid snapshot found; cannot load the newest, {file}: {error}")]
    NoValidSnapshot {
        /// The newest snapshot.
        file: FileId,
        /// The error from reading that snapshot.
        error: SnapshotError,
    },
    /// A snapshot is corrupt, and the logs do not contain all of its transactions.
    #[error("{file} is damaged and cannot be rebuilt from the log, which ends at {last}: {error}")]
    SnapshotLost {
        /// The file.
        file: FileId,
        /// The error from reading the snapshot.
        error: SnapshotError,
        /// The last transaction that could be recovered.
        last: Zxid,
    },
    /// A log is corrupt in a way that a torn write cannot cause.
    #[error("{file} is corrupt {corrupt}")]
    CorruptLog {
        /// The file.
        file: FileId,
        /// The offset and type of the damage.
        corrupt: LogCorruption,
    },
    /// A record is complete, but cannot be decoded as a transaction.
    #[error("{file}, record {zxid} at byte {offset}: {error}")]
    BadTxn {
        /// The log that contains the record.
        file: FileId,
        /// The byte offset of the record.
        offset: u64,
        /// The transaction.
        zxid: Zxid,
        /// The decoding error.
        error: TxnError,
    },
    /// Transactions are missing or out of order.
    #[error("{file}, byte {offset}: {zxid} does not follow {last}")]
    Gap {
        /// The log that contains the record.
        file: FileId,
        /// The byte offset of the record.
        offset: u64,
        /// The zxid of the previous transaction.
        last: Zxid,
        /// The zxid of the record.
        zxid: Zxid,
    },
    /// A log has lost its contents, or the power failed while it was being created.
    #[error(
        "{file} is empty or its header is zeroed, so its transactions may be lost; restore it, or \
         remove it if the machine failed while creating it"
    )]
    BlankLog {
        /// The log.
        file: FileId,
    },
    /// A file refers to transactions that are missing from the logs.
    #[error("transactions after {last} are missing: {file} shows that the history reached {zxid}")]
    Unreached {
        /// A snapshot, or a log without records.
        file: FileId,
        /// The transaction that the file's name or content refers to.
        zxid: Zxid,
        /// The last transaction that was replayed.
        last: Zxid,
    },
    /// The history ends before a transaction that is known to have been synced.
    #[error(
        "transactions after {last} are missing or damaged, but {file} shows that all up to \
         {zxid} were synced; restore the log, make a repaired copy, or resynchronize this server; \
         if you restored an older backup on purpose, remove {file}"
    )]
    SyncedDataLost {
        /// The file that records the synced transaction.
        file: FileId,
        /// The synced transaction.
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
    /// A file may contain transactions, but its name is invalid or does not match its contents.
    #[error("{file} {why}; restore its name, or move it out of the directory")]
    Misnamed {
        /// The file.
        file: FileId,
        /// A description of the problem with the name.
        why: alloc::string::String,
    },
    /// The logs do not contain the transaction at which the history must end.
    #[error("transaction {after} not found: the log ends at {last}")]
    NotFound {
        /// The expected last transaction.
        after: Zxid,
        /// The actual last transaction.
        last: Zxid,
    },
    /// The last transaction's epoch is higher than `acceptedEpoch`.
    #[error("the last transaction is {last}, but acceptedEpoch is {accepted}")]
    HistoryAhead {
        /// The last transaction.
        last: Zxid,
        /// `acceptedEpoch`.
        accepted: Epoch,
    },
    /// `currentEpoch` is higher than `acceptedEpoch`.
    #[error("currentEpoch ({}) is above acceptedEpoch ({})", epochs.current, epochs.accepted)]
    EpochOrder {
        /// The two epochs.
        epochs: Epochs,
    },
}

impl RecoverError {
    pub(super) fn from_scan_error(file: &FileId, error: ScanError) -> RecoverError {
        let file = file.clone();
        match error {
            ScanError::Corrupt(corrupt) => RecoverError::CorruptLog { file, corrupt },
            ScanError::Read(error) => RecoverError::Read { file, error },
        }
    }
}
