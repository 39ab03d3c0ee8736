//! The newest snapshot that is whole, and the log behind it, give the state that a disk holds.
//!
//! Only damage that an interrupted write explains is passed over; everything else is an error, with
//! file and offset. Source: `FileTxnSnapLog.restore`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use super::epoch::EpochError;
use super::listing::Listing;
use super::names::FileId;
use super::read::{ReadError, ReadFile};
use super::snapshot::{self, Snapshot, SnapshotError};
use super::txnlog::{Corrupt, Next, Record, Scan, ScanError};
use crate::limits::COMMITTED_LOG_LEN;
use crate::recent::Recent;
use crate::tree::Database;
use crate::types::{Epoch, Epochs, Zxid};
use crate::wire::txn::{self, TxnError};

/// Why a server must not start on this disk.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum RecoverError {
    /// A log is in the snapshots' folder or a snapshot in the logs': the folders were mixed up.
    #[error("{file} is in the wrong one of the two folders")]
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
        /// What tells of the installation.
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
    /// A record is whole, but is no transaction.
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
    /// The history does not hold the transaction that it must end with.
    #[error("there is no {after}, the history ends at {last}")]
    NotFound {
        /// Which should be the last one.
        after: Zxid,
        /// The last one before it.
        last: Zxid,
    },
    /// The history is of a later epoch than the server ever promised.
    #[error("the last transaction is {last}, but the accepted epoch is {accepted}")]
    HistoryAhead {
        /// The last transaction.
        last: Zxid,
        /// `acceptedEpoch`.
        accepted: Epoch,
    },
    /// The adopted epoch is above the promised one.
    #[error("the current epoch {} is above the accepted epoch {}", epochs.current, epochs.accepted)]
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

/// What snapshots and logs give together.
pub(super) struct Loaded {
    pub(super) database: Database,
    /// The newest transactions.
    pub(super) recent: Recent,
    pub(super) notes: Vec<String>,
    /// Where logs must end: torn tails, and records after the last one that is wanted.
    pub(super) cuts: Vec<(FileId, u64)>,
    /// The files that were read.
    pub(super) used: Vec<FileId>,
}

/// Loads the newest snapshot that is whole and replays the log behind it. With `through`, what
/// comes after that transaction is left out, and it must be the last one.
///
/// # Errors
/// [`RecoverError`].
pub(super) fn load(
    listing: &Listing,
    through: Option<Zxid>,
    read: &mut ReadFile<'_>,
) -> Result<Loaded, RecoverError> {
    let within = |zxid: Zxid| through.is_none_or(|through| zxid <= through);
    let mut replay = Replay::begin(listing, through, read)?;
    let base = replay.base;
    let logs: Vec<_> = listing.logs.iter().filter(|(zxid, _)| within(*zxid)).collect();
    // The newest log whose first record may be the one after the snapshot, and all later ones.
    let from = logs.iter().rposition(|(first, _)| first.0 <= base.0.saturating_add(1));
    for (_, file) in &logs[from.unwrap_or(0)..] {
        replay.log(file, read)?;
    }
    replay.end()
}

/// How many transactions later a record is still known if it comes again.
const REPEATED_MAX: usize = 100_000;

/// A replay under way.
pub(super) struct Replay {
    loaded: Loaded,
    /// The zxid of the snapshot's name; the log is replayed from there.
    base: Zxid,
    through: Option<Zxid>,
    /// What the tree's digest must be once this transaction is applied.
    digest: Option<(Zxid, u64)>,
    /// Damaged snapshots newer than `base`, until their transaction is replayed.
    lost: Vec<(Zxid, FileId, SnapshotError)>,
    /// Counter and CRC-32 of the last records that were applied.
    replayed: Vec<u64>,
}

impl Replay {
    fn begin(
        listing: &Listing,
        through: Option<Zxid>,
        read: &mut ReadFile<'_>,
    ) -> Result<Replay, RecoverError> {
        let mut lost = Vec::new();
        let mut notes = Vec::new();
        let newest_first = listing.snapshots.iter().rev();
        for (base, file) in newest_first.filter(|(zxid, _)| through.is_none_or(|t| *zxid <= t)) {
            match snapshot::decode_file(|at, len| read(file, at, len)) {
                Ok(Snapshot { mut state, digest }) => {
                    state.last_zxid = *base;
                    let loaded = Loaded {
                        database: state,
                        recent: Recent::new(COMMITTED_LOG_LEN),
                        notes,
                        cuts: Vec::new(),
                        used: [file.clone()].into(),
                    };
                    lost.retain(|(zxid, _, _)| zxid > base);
                    let mut replay =
                        Replay { loaded, base: *base, through, digest, lost, replayed: Vec::new() };
                    replay.compare_digest();
                    return Ok(replay);
                }
                Err(error) => {
                    notes.push(format!("{file} is damaged and was passed over: {error}"));
                    lost.push((*base, file.clone(), error));
                }
            }
        }
        match (lost.into_iter().next(), through) {
            (Some((_, file, error)), _) => Err(RecoverError::NoValidSnapshot { file, error }),
            (None, Some(after)) => Err(RecoverError::NotFound { after, last: Zxid::ZERO }),
            (None, None) => unreachable!("the caller has a snapshot"),
        }
    }

    /// Begins with an empty tree.
    pub(super) fn from_nothing(note: &str) -> Replay {
        let loaded = Loaded {
            database: Database::genesis(),
            recent: Recent::new(COMMITTED_LOG_LEN),
            notes: [note.into()].into(),
            cuts: Vec::new(),
            used: Vec::new(),
        };
        Replay {
            loaded,
            base: Zxid::ZERO,
            through: None,
            digest: None,
            lost: Vec::new(),
            replayed: Vec::new(),
        }
    }

    /// Replays one log.
    pub(super) fn log(
        &mut self,
        file: &FileId,
        read: &mut ReadFile<'_>,
    ) -> Result<(), RecoverError> {
        let failed = |error| RecoverError::of_log(file, error);
        let scan = Scan::open(|at, len| read(file, at, len)).map_err(failed)?;
        let Some(mut scan) = scan else {
            self.loaded.cuts.push((file.clone(), 0));
            return Ok(());
        };
        let first = scan.offset();
        self.loaded.used.push(file.clone());
        loop {
            let end = scan.offset();
            let cut = match scan.next_record().map_err(failed)? {
                Next::Record(record) if self.through.is_some_and(|t| record.zxid > t) => true,
                Next::Record(record) => {
                    self.record(file, record)?;
                    continue;
                }
                Next::End => end == first || self.through.is_some(),
                Next::Torn(damage) => {
                    let note = format!("{file} was not written to its end ({damage})");
                    self.loaded.notes.push(format!("{note}; cut at byte {end}"));
                    true
                }
            };
            if cut {
                self.loaded.cuts.push((file.clone(), end));
            }
            return Ok(());
        }
    }

    fn record(&mut self, file: &FileId, record: Record) -> Result<(), RecoverError> {
        let last = self.loaded.database.last_zxid;
        if record.zxid <= self.base || record.is_repeated_error(last) {
            return Ok(());
        }
        let Record { zxid, offset, txn } = record;
        let sum = u64::from(zxid.counter()) << 32 | u64::from(crc32fast::hash(&txn));
        // ZooKeeper 3.8.0 may log transactions twice when it catches up with its leader.
        if zxid <= last && self.replayed.contains(&sum) {
            return Ok(());
        }
        if self.replayed.len() == 2 * REPEATED_MAX {
            self.replayed.drain(..REPEATED_MAX);
        }
        self.replayed.push(sum);
        if !zxid.follows(last) {
            return Err(RecoverError::Gap { file: file.clone(), offset, last, zxid });
        }
        // Copied, so that a record never keeps the memory of its whole log.
        let record = txn::decode(Bytes::copy_from_slice(&txn))
            .map_err(|error| RecoverError::BadTxn { file: file.clone(), offset, zxid, error })?;
        self.loaded.database.apply(&record.header, &record.txn);
        assert_eq!(self.loaded.database.last_zxid, zxid);
        self.lost.retain(|(lost, _, _)| *lost != zxid);
        self.compare_digest();
        self.loaded.recent.push(record);
        Ok(())
    }

    pub(super) fn end(self) -> Result<Loaded, RecoverError> {
        let Replay { mut loaded, through, lost, .. } = self;
        let last = loaded.database.last_zxid;
        if let Some(after) = through.filter(|after| *after != last) {
            return Err(RecoverError::NotFound { after, last });
        }
        // The zxid of a NEWLEADER proposal is in no log, so such a snapshot proves nothing.
        if let Some((_, file, error)) = lost.into_iter().find(|(zxid, _, _)| zxid.counter() != 0) {
            return Err(RecoverError::SnapshotLost { file, error, last });
        }
        let written = loaded.recent.records().back().and_then(|record| record.digest);
        let computed = loaded.database.tree.digest();
        if written.is_some_and(|written| written != computed) {
            loaded.notes.push(format!("the tree's digest at {last} is not that of the log"));
        }
        Ok(loaded)
    }

    /// As in Java a wrong digest is reported and nothing more: it may be the digest that is wrong.
    fn compare_digest(&mut self) {
        let database = &self.loaded.database;
        let Some((_, digest)) = self.digest.take_if(|(zxid, _)| *zxid <= database.last_zxid) else {
            return;
        };
        if digest != database.tree.digest() {
            let zxid = database.last_zxid;
            self.loaded.notes.push(format!("the tree's digest at {zxid} is not the snapshot's"));
        }
    }
}
