//! The past as a disk tells it: the state after any transaction, and each transaction on the way.
//!
//! For people who ask what was; a start reads the disk in [`super::recover()`]. It goes through
//! logs a record at a time, so that it needs the memory of a tree, however long the history is.

use alloc::vec::Vec;
use bytes::Bytes;

use super::error::RecoverError;
use super::names::{FileId, Kind};
use super::read::ReadFile;
use super::snapshot::{self, Snapshot, SnapshotError};
use super::txnlog::{Next, Record, Scan};
use crate::tree::Database;
use crate::txn::LogRecord;
use crate::types::Zxid;
use crate::wire::txn;

/// What is told of each transaction: the state behind it, and itself.
pub type Each<'a> = dyn FnMut(&Database, &LogRecord) + 'a;

/// A moment of the past.
#[derive(Clone, Debug)]
pub struct Past {
    /// Tree and sessions as they were.
    pub database: Database,
    /// The snapshot that it began with.
    pub snapshot: FileId,
    /// Java writes a snapshot while the tree changes. Before this transaction the tree may hold
    /// what came later.
    pub exact_from: Zxid,
}

impl Past {
    /// The moment of a snapshot.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn of_snapshot(
        zxid: Zxid,
        file: &FileId,
        read: &mut ReadFile<'_>,
    ) -> Result<Past, SnapshotError> {
        let Snapshot { mut state, digest } = snapshot::decode_file(|at, len| read(file, at, len))?;
        state.last_zxid = zxid;
        let exact_from = digest.map_or(zxid, |(written, _)| written.max(zxid));
        Ok(Past { database: state, snapshot: file.clone(), exact_from })
    }

    /// The state after the last transaction up to `at`.
    ///
    /// # Errors
    /// Why the files do not tell.
    pub fn at(files: &[FileId], at: Zxid, read: &mut ReadFile<'_>) -> Result<Past, RecoverError> {
        let (mut inexact, mut failure) = (None, None);
        for (zxid, file) in snapshots(files).iter().rev().filter(|(zxid, _)| *zxid <= at) {
            match Past::of_snapshot(*zxid, file, read) {
                Ok(mut past) => match past.go_on(files, at, read, &mut |_, _| {}) {
                    Ok(()) if past.exact_from <= past.database.last_zxid => return Ok(past),
                    Ok(()) => drop(inexact.get_or_insert(past)),
                    Err(error) => drop(failure.get_or_insert(error)),
                },
                Err(error) => {
                    let file = file.clone();
                    failure.get_or_insert(RecoverError::NoValidSnapshot { file, error });
                }
            }
        }
        let nothing = RecoverError::NotFound { after: at, last: Zxid::ZERO };
        inexact.ok_or(failure.unwrap_or(nothing))
    }

    /// Lets the transactions up to `through` happen, as far as there are any.
    ///
    /// # Errors
    /// Where the history cannot be read on; the moment before that is reached.
    pub fn go_on(
        &mut self,
        files: &[FileId],
        through: Zxid,
        read: &mut ReadFile<'_>,
        each: &mut Each<'_>,
    ) -> Result<(), RecoverError> {
        let logs = logs(files);
        let next = self.database.last_zxid.0.saturating_add(1);
        let from = logs.iter().rposition(|(first, _)| first.0 <= next);
        for (_, file) in &logs[from.unwrap_or(0)..] {
            let failed = |error| RecoverError::of_log(file, error);
            let scan = Scan::open(|at, len| read(file, at, len)).map_err(failed)?;
            let Some(mut scan) = scan else {
                if logs.last().is_some_and(|(_, newest)| newest == file) {
                    break;
                }
                return Err(RecoverError::BlankLog { file: file.clone() });
            };
            while let Next::Record(record) = scan.next_record().map_err(failed)? {
                if record.zxid > through {
                    return Ok(());
                }
                self.take(file, record, each)?;
            }
        }
        Ok(())
    }

    fn take(
        &mut self,
        file: &FileId,
        record: Record,
        each: &mut Each<'_>,
    ) -> Result<(), RecoverError> {
        let Record { zxid, offset, txn } = record;
        let last = self.database.last_zxid;
        if zxid <= last {
            return Ok(());
        }
        let file = || file.clone();
        if !zxid.follows(last) {
            return Err(RecoverError::Gap { file: file(), offset, last, zxid });
        }
        let record = txn::decode(Bytes::copy_from_slice(&txn))
            .map_err(|error| RecoverError::BadTxn { file: file(), offset, zxid, error })?;
        self.database.apply(&record.header, &record.txn);
        each(&self.database, &record);
        Ok(())
    }
}

/// The state that a file holds, whether or not it has got its final name.
fn snapshot_in(name: &str) -> Option<Zxid> {
    match Kind::of(final_name(name)) {
        Kind::Snapshot(zxid) => Some(zxid),
        _ => None,
    }
}

/// What a snapshot is called once it is finished.
pub fn final_name(name: &str) -> &str {
    name.strip_prefix("tmp.").unwrap_or(name)
}

/// The snapshots among `files`, the oldest first.
pub fn snapshots(files: &[FileId]) -> Vec<(Zxid, FileId)> {
    sorted(files, FileId::snapshot_end)
}

/// The logs among `files` by their first transactions, the oldest first.
pub fn logs(files: &[FileId]) -> Vec<(Zxid, FileId)> {
    sorted(files, FileId::log_start)
}

fn sorted(files: &[FileId], zxid: impl Fn(&FileId) -> Option<Zxid>) -> Vec<(Zxid, FileId)> {
    let found = files.iter().filter_map(|file| Some((zxid(file)?, file.clone())));
    let mut found: Vec<_> = found.collect();
    found.sort_unstable();
    found
}

/// What counts of a history: a change that was interrupted has overruled the rest, which a start
/// removes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Counts {
    /// All of it.
    All,
    /// Nothing behind this transaction: it was being cut.
    Through(Zxid),
    /// This snapshot alone, which may still have its temporary name: it was being installed.
    Snapshot(Zxid, FileId),
}

impl Counts {
    /// That of these files.
    pub fn of(files: &[FileId]) -> Counts {
        let marker = files.iter().find_map(|file| match Kind::of(&file.name) {
            Kind::Truncating(after) => Some(Counts::Through(after)),
            Kind::Syncing(zxid) => {
                // As in a start, the temporary name comes first: it is the longer one.
                let is_it = |file: &&FileId| snapshot_in(&file.name) == Some(zxid);
                let file = files.iter().filter(is_it).max_by_key(|file| file.name.len())?;
                Some(Counts::Snapshot(zxid, file.clone()))
            }
            _ => None,
        });
        marker.unwrap_or(Counts::All)
    }

    /// The last transaction that may be in it.
    pub fn limit(&self) -> Zxid {
        match self {
            Counts::All => Zxid(u64::MAX),
            Counts::Through(last) | Counts::Snapshot(last, _) => *last,
        }
    }
}
