//! Which files there are, and the order of operations that makes a change to them durable.
//!
//! [`Files`] plans; a driver runs each [`FileOp`] to its end before the next one, on a real disk
//! or a simulated one. After a crash in front of any operation, [`super::recover()`] finds the
//! state before the change or the state after it. Not here: reading and checking what a disk
//! holds (see [`super::recover()`]), threads, descriptors.
//!
//! Source: `FileTxnLog`, `FileTxnSnapLog`, `AtomicFileOutputStream`. Unlike Java: a transaction's
//! folder entry is synced before it counts; a cut is synced (M47); TRUNC and SNAP happen behind a
//! marker, so that no old record is ever replayed on top of a newer snapshot (ZOOKEEPER-2832).

use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use super::epoch::{self, ACCEPTED_EPOCH, CURRENT_EPOCH};
use super::error::RecoverError;
use super::listing::Listing;
use super::names::{FileId, Folder};
use super::ops::{FileOp, epoch_ops, rename_tmp};
use super::read::ReadFile;
use super::replay::{Limit, load};
use super::{Write, config, txnlog};
use crate::config::{Ensemble, FilesConfig};
use crate::tree::Database;
use crate::types::{Epochs, Zxid};

/// The log is extended when fewer than this many bytes are left (as in Java).
const PREALLOCATE_MARGIN: u64 = 4096;
/// Why a change cannot be made. The server must stop: what it holds in memory and what the disk
/// holds would part.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum WriteError {
    /// A record does not come after the last one.
    #[error("transaction {zxid} does not come after {last}")]
    OutOfOrder {
        /// The last one in the log.
        last: Zxid,
        /// The one to append.
        zxid: Zxid,
    },
    /// A record is too long for the length field of the log.
    #[error("transaction {zxid} is {length} bytes long")]
    RecordTooLong {
        /// The transaction.
        zxid: Zxid,
        /// Its length in bytes.
        length: usize,
    },
    /// An epoch would fall, or currentEpoch would rise above acceptedEpoch.
    #[error("accepted epoch {} and current epoch {} may not become {} and {}",
        have.accepted, have.current, want.accepted, want.current)]
    EpochOrder {
        /// Before the change.
        have: Epochs,
        /// After it.
        want: Epochs,
    },
    /// The configuration cannot be written, because `zoo.cfg` cannot be read.
    #[error("cannot write the configuration: {why}")]
    Config {
        /// What reading it gave.
        why: String,
    },
    /// The history cannot be cut there (ZOOKEEPER-3701): no snapshot is old enough, or what
    /// would remain is damaged.
    #[error("cannot truncate after {after}: {why}")]
    Truncate {
        /// The last transaction that should stay.
        after: Zxid,
        /// What reading the rest gave.
        why: RecoverError,
    },
}

/// What the writer must know of the files. Made by [`super::recover()`], one for each start.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Files {
    config: FilesConfig,
    listing: Listing,
    epochs: Epochs,
    /// The last transaction in log and snapshots.
    last_zxid: Zxid,
    /// The log that takes the next record. A file that was there before the start never is.
    writer: Option<LogWriter>,
    /// The log that holds records which no sync has followed yet.
    unsynced: Option<FileId>,
}

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct LogWriter {
    file: FileId,
    /// Where the next record goes.
    end: u64,
    /// The file's length with what is preallocated.
    allocated: u64,
}

impl Files {
    pub(super) fn new(
        config: FilesConfig,
        listing: Listing,
        epochs: Epochs,
        last_zxid: Zxid,
    ) -> Files {
        Files { config, listing, epochs, last_zxid, writer: None, unsynced: None }
    }

    /// Adds to `ops` what makes `write` real. What is appended becomes durable by the next
    /// [`Files::sync`]; every other write is durable once its operations have run.
    ///
    /// All operations planned before must have run when a `Truncate`, a `SetNextConfig` or a
    /// `SetConfig` is planned, because they read files. Those of [`super::install_ops`] must have
    /// run when an `InstallSnapshot` is. And since a `Truncate` and an `InstallSnapshot` take files
    /// away, no background snapshot (see [`super::snapshot_ops`]) may be under way while their
    /// operations run: the driver waits for its end and calls [`Files::snapshot_taken`] first.
    ///
    /// # Errors
    /// [`WriteError`]; nothing was added to `ops` then, and the server must stop.
    pub fn plan(
        &mut self,
        write: &Write,
        read: &mut ReadFile<'_>,
        ops: &mut Vec<FileOp>,
    ) -> Result<(), WriteError> {
        match write {
            Write::Append { zxid, record } => self.append(&[(*zxid, record.clone())], ops),
            Write::Truncate { after } => self.truncate(*after, read, ops),
            Write::SetAcceptedEpoch(accepted) => {
                self.set_epochs(Epochs { accepted: *accepted, ..self.epochs }, None, ops)
            }
            Write::SetCurrentEpoch(current, led_by) => {
                let epochs = Epochs { current: *current, ..self.epochs };
                self.set_epochs(epochs, Some(led_by), ops)
            }
            Write::InstallSnapshot { state } => {
                self.install(state, ops);
                Ok(())
            }
            Write::SetNextConfig(next) => {
                config::next_ops(next.as_ref(), read, ops);
                Ok(())
            }
            Write::SetConfig(config) => {
                config::in_force_ops(config, read, ops).map_err(|why| WriteError::Config { why })
            }
        }
    }

    /// Adds to `ops` what makes everything planned so far durable: the end of a batch.
    pub fn sync(&mut self, ops: &mut Vec<FileOp>) {
        if let Some(log) = self.unsynced.take() {
            ops.push(FileOp::Sync(log));
        }
    }

    /// Notes that the operations of [`super::snapshot_ops`] have run: the next record begins a new
    /// log.
    pub fn snapshot_taken(&mut self, zxid: Zxid) {
        self.listing.snapshots.insert((zxid, FileId::snapshot(zxid, self.config.packing)));
        self.writer = None;
    }

    /// Notes which files there are: old ones may have been removed by whoever purges.
    ///
    /// `files` are all of both folders, as for [`super::recover()`].
    pub fn keep_those_of(&mut self, files: &[FileId]) {
        self.listing.snapshots.retain(|(_, file)| files.contains(file));
        self.listing.logs.retain(|(_, file)| files.contains(file));
    }

    /// Whether a state is left from which the history could be cut there.
    pub fn reaches_back_to(&self, after: Zxid) -> bool {
        self.listing.snapshots.first().is_some_and(|(oldest, _)| *oldest <= after)
    }

    /// The last transaction that was planned or found.
    pub fn last_zxid(&self) -> Zxid {
        self.last_zxid
    }

    /// Both epochs as planned or found.
    pub fn epochs(&self) -> Epochs {
        self.epochs
    }

    /// As [`Files::plan`] for several appends, with one write for all of them.
    ///
    /// # Errors
    /// As [`Files::plan`].
    pub fn append(
        &mut self,
        records: &[(Zxid, Bytes)],
        ops: &mut Vec<FileOp>,
    ) -> Result<(), WriteError> {
        let Some(&(first, _)) = records.first() else { return Ok(()) };
        let mut last = self.last_zxid;
        for &(zxid, ref record) in records {
            if zxid <= last {
                return Err(WriteError::OutOfOrder { last, zxid });
            }
            if i32::try_from(record.len()).is_err() {
                return Err(WriteError::RecordTooLong { zxid, length: record.len() });
            }
            last = zxid;
        }
        let mut writer = match self.writer.take() {
            Some(writer) => writer,
            None => self.create_log(first, ops),
        };
        let framed = txnlog::encode_records(records.iter().map(|(_, record)| &record[..]));
        let end = writer.end + framed.len() as u64;
        let preallocate = self.config.preallocate;
        if preallocate > 0 && end + PREALLOCATE_MARGIN >= writer.allocated {
            let steps = (end + PREALLOCATE_MARGIN) / preallocate + 1;
            writer.allocated = txnlog::HEADER_LEN + steps * preallocate;
            ops.push(FileOp::SetLen(writer.file.clone(), writer.allocated));
        }
        ops.push(FileOp::WriteAt(writer.file.clone(), writer.end, framed));
        writer.end = end;
        self.unsynced = Some(writer.file.clone());
        self.writer = Some(writer);
        self.last_zxid = last;
        Ok(())
    }

    /// A new log with its header. Its name is durable before its first record is written, so
    /// that a record never counts in a file that a crash could make disappear.
    fn create_log(&mut self, zxid: Zxid, ops: &mut Vec<FileOp>) -> LogWriter {
        self.sync(ops);
        let file = FileId::log(zxid);
        ops.push(FileOp::Create(file.clone()));
        ops.push(FileOp::WriteAt(file.clone(), 0, txnlog::encode_header()));
        ops.push(FileOp::SyncFolder(Folder::Log));
        self.listing.logs.insert((zxid, file.clone()));
        LogWriter { file, end: txnlog::HEADER_LEN, allocated: txnlog::HEADER_LEN }
    }

    fn set_epochs(
        &mut self,
        want: Epochs,
        led_by: Option<&[Ensemble]>,
        ops: &mut Vec<FileOp>,
    ) -> Result<(), WriteError> {
        let have = self.epochs;
        let falls = want.accepted < have.accepted || want.current < have.current;
        if falls || want.current > want.accepted {
            return Err(WriteError::EpochOrder { have, want });
        }
        // The history comes before the epoch that claims it (ZOOKEEPER-4643).
        self.sync(ops);
        if want.accepted != have.accepted {
            epoch_ops(ACCEPTED_EPOCH, epoch::encode(want.accepted), ops);
        }
        if let Some(led_by) = led_by {
            epoch_ops(CURRENT_EPOCH, epoch::encode_led(want.current, led_by), ops);
        }
        self.epochs = want;
        Ok(())
    }

    fn truncate(
        &mut self,
        after: Zxid,
        read: &mut ReadFile<'_>,
        ops: &mut Vec<FileOp>,
    ) -> Result<(), WriteError> {
        // Reading all that will remain proves that a start will succeed on it.
        let loaded = load(&self.listing, Limit::AtMost(after), None, read)
            .map_err(|why| WriteError::Truncate { after, why })?;
        // The marker names a transaction that exists, so that a start can insist on finding it.
        let after = loaded.database.last_zxid;
        self.sync(ops);
        ops.push(FileOp::Create(FileId::truncating(after)));
        ops.push(FileOp::SyncFolder(Folder::Data));
        self.listing.finish_truncate(after, &loaded.cuts, ops);
        self.writer = None;
        self.last_zxid = after;
        Ok(())
    }

    fn install(&mut self, state: &Database, ops: &mut Vec<FileOp>) {
        let zxid = state.last_zxid;
        self.sync(ops);
        let packing = self.config.packing;
        // The marker is made only when the snapshot is whole and durable under its temporary
        // name; from then on a start finishes the installation.
        ops.push(FileOp::SyncFolder(Folder::Data));
        ops.push(FileOp::Create(FileId::syncing(zxid)));
        ops.push(FileOp::SyncFolder(Folder::Data));
        ops.push(rename_tmp(zxid, packing));
        self.listing.finish_install(zxid, FileId::snapshot(zxid, packing), ops);
        self.writer = None;
        self.last_zxid = zxid;
    }
}
