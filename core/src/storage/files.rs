//! Tracks the data files and plans the operations that make each write durable.
//!
//! [`StorageWriter`] only plans; the driver runs each [`FileOp`] to completion, in order, on a real
//! or simulated disk. After a crash at any point, [`super::recover()`] finds either the state
//! before the write or the state after it.
//!
//! Source: ZooKeeper's `FileTxnLog`, `FileTxnSnapLog` and `AtomicFileOutputStream`. Unlike in
//! ZooKeeper, a log's directory entry is synced before its transactions are acknowledged, and
//! truncation is synced (mutation M47). TRUNC and SNAP are guarded by marker files, so that an old
//! record is never replayed on top of a newer snapshot (ZOOKEEPER-2832).

use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use super::epoch::{ACCEPTED_EPOCH, CURRENT_EPOCH};
use super::error::RecoverError;
use super::listing::Listing;
use super::mark::{HistoryMark, MarkFile};
use super::names::{FileId, StorageDir};
use super::ops::{FileOp, epoch_ops, rename_tmp};
use super::read::ReadFile;
use super::replay::{DamagePolicy, ReplayLimit, load};
use super::{Write, config, divergence, txnlog};
use crate::config::FilesConfig;
use crate::reason::Reason;
use crate::tree::Database;
use crate::types::{Epoch, Epochs, Zxid};

/// The log is extended when fewer than this many preallocated bytes remain, as in ZooKeeper.
const PREALLOCATE_MARGIN: u64 = 4096;
/// An error from planning a write. The server must stop, because its memory and disk would diverge.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum WriteError {
    /// A record's zxid is not greater than the last logged zxid.
    #[error("{}", Reason::OutOfOrder.message(&[zxid, last]))]
    OutOfOrder {
        /// The last zxid in the log.
        last: Zxid,
        /// The zxid of the rejected record.
        zxid: Zxid,
    },
    /// A record is too long for the length field of the log.
    #[error("transaction {zxid} is too large for the log: {length} bytes")]
    RecordTooLong {
        /// The transaction.
        zxid: Zxid,
        /// The record's length in bytes.
        length: usize,
    },
    /// An epoch would decrease, or `currentEpoch` would exceed `acceptedEpoch`.
    #[error("invalid epoch update: from acceptedEpoch {} and currentEpoch {} to {} and {}",
        have.accepted, have.current, want.accepted, want.current)]
    EpochOrder {
        /// The stored epochs.
        have: Epochs,
        /// The requested epochs.
        want: Epochs,
    },
    /// The configuration cannot be written, because `zoo.cfg` cannot be read.
    #[error("cannot write the configuration: {why}")]
    Config {
        /// The read or parse error.
        why: String,
    },
    /// The log cannot be truncated to this zxid (ZOOKEEPER-3701): no snapshot is old enough, or the
    /// remaining history is corrupt.
    #[error("cannot truncate after {after}: {why}")]
    Truncate {
        /// The last transaction to keep.
        after: Zxid,
        /// The error from loading the remaining history.
        why: RecoverError,
    },
}

/// Plans writes to the logs, snapshots and epoch files. Created by [`super::recover()`] at startup.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct StorageWriter {
    config: FilesConfig,
    listing: Listing,
    epochs: Epochs,
    /// The last zxid in the logs and snapshots.
    last_zxid: Zxid,
    /// The log that receives the next record. Logs from before startup are never appended to.
    writer: Option<LogWriter>,
    /// The log that has unsynced records, if any.
    unsynced: Option<FileId>,
    /// The content of `durableZxid`. `None` in simulations of a revision that has no such file and
    /// keeps no copy of truncated records.
    mark: Option<MarkFile>,
    /// A committed transaction that the next update of the mark will record.
    committed: Zxid,
    /// Set in simulations of revisions 1 to 3.
    pub(super) rolls_after_every_snapshot: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct LogWriter {
    file: FileId,
    /// The offset of the next record.
    end: u64,
    /// The file's length, including preallocated space.
    allocated: u64,
}

impl StorageWriter {
    pub(super) fn new(
        config: FilesConfig,
        listing: Listing,
        epochs: Epochs,
        last_zxid: Zxid,
        mark: Option<MarkFile>,
    ) -> StorageWriter {
        StorageWriter {
            config,
            listing,
            epochs,
            last_zxid,
            writer: None,
            unsynced: None,
            mark,
            committed: Zxid::ZERO,
            rolls_after_every_snapshot: false,
        }
    }

    /// Appends the operations for `write` to `ops`. Appends become durable with the next
    /// [`StorageWriter::sync`]; all other writes are durable once their operations have run.
    ///
    /// Before planning a `Truncate`, `SetNextConfig` or `SetConfig`, which read files, the driver
    /// must have run all earlier operations. Before an `InstallSnapshot`, it must have run
    /// [`super::install_ops`]. `Truncate` and `InstallSnapshot` remove files, so the driver must
    /// first wait for any background snapshot (see [`super::snapshot_ops`]) and call
    /// [`StorageWriter::snapshot_taken`].
    ///
    /// # Errors
    /// On a [`WriteError`], `ops` is unchanged and the server must stop.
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
                self.set_epochs(ACCEPTED_EPOCH, Epochs { accepted: *accepted, ..self.epochs }, ops)
            }
            Write::SetCurrentEpoch(current) => {
                self.set_epochs(CURRENT_EPOCH, Epochs { current: *current, ..self.epochs }, ops)
            }
            Write::InstallSnapshot { state } => {
                self.install(state, ops);
                Ok(())
            }
            Write::SetNextConfig(next) => {
                config::next_config_ops(next.as_ref(), read, ops);
                Ok(())
            }
            Write::SetConfig(config) => config::activate_config_ops(config, read, ops)
                .map_err(|why| WriteError::Config { why }),
            Write::SetCommitBound(bound) => {
                self.sync(ops);
                self.committed = bound.zxid;
                if let Some(mark) = &mut self.mark {
                    mark.commit_bound = Some(*bound);
                }
                self.set_durable_mark(self.epochs.current, self.last_zxid, ops);
                Ok(())
            }
            Write::SetDiverged(cause) => {
                divergence::write_ops(cause, ops);
                Ok(())
            }
        }
    }

    /// Ends a batch by appending the operations that make all planned writes durable.
    pub fn sync(&mut self, ops: &mut Vec<FileOp>) {
        if let Some(log) = self.unsynced.take() {
            ops.push(FileOp::Sync(log));
        }
    }

    /// Notes the server's [`commit_bound`](crate::endpoint::Endpoint::commit_bound) for the next
    /// update of `durableZxid`.
    pub fn set_committed(&mut self, zxid: Zxid) {
        self.committed = zxid;
    }

    /// Returns whether transactions were written or committed since `durableZxid` was last updated.
    pub fn is_durable_mark_behind(&self) -> bool {
        self.mark.is_some_and(|mark| mark.end.zxid != self.last_zxid) || self.is_commit_unrecorded()
    }

    /// Returns whether transactions were committed since `durableZxid` was last updated.
    pub fn is_commit_unrecorded(&self) -> bool {
        let recorded = self.mark.and_then(|mark| mark.commit_bound);
        recorded.is_some_and(|bound| bound.zxid < self.committed.min(self.last_zxid))
    }

    /// Ends a batch like [`StorageWriter::sync`], and then records its end in `durableZxid`.
    /// Recovery refuses a log that is damaged up to there, so a driver should call this regularly
    /// and when it stops. The file is not synced, because an outdated mark is still true.
    ///
    /// A copy of a running server's directory can contain a mark that is newer than its log. To
    /// recognize such a mark later, the driver can store an `origin` that a copy does not preserve,
    /// such as the file's inode number.
    pub fn record_durable_mark(&mut self, origin: Option<u64>, ops: &mut Vec<FileOp>) {
        self.sync(ops);
        let Some(MarkFile { end, .. }) = self.mark else { return };
        if let Some(mark) = self.move_mark(HistoryMark::new(end.epoch, self.last_zxid)) {
            ops.push(FileOp::WriteAt(FileId::durable_mark(), 0, mark.encode(origin)));
        }
    }

    /// Durably replaces the mark. The log must have been synced up to `zxid`.
    fn set_durable_mark(&mut self, epoch: Epoch, zxid: Zxid, ops: &mut Vec<FileOp>) {
        if let Some(mark) = self.move_mark(HistoryMark::new(epoch, zxid)) {
            mark.overwrite_durably(ops);
        }
    }

    /// Returns the new content of `durableZxid`, for a history that ends at `end`.
    fn move_mark(&mut self, end: HistoryMark) -> Option<MarkFile> {
        let mark = self.mark.as_mut()?;
        if let Some(bound) = &mut mark.commit_bound {
            bound.zxid = bound.zxid.max(self.committed);
        }
        mark.move_to(end);
        Some(*mark)
    }

    /// Records that the operations from [`super::snapshot_ops`] have run. The next record starts a
    /// new log, unless the snapshot holds the initial history of the current epoch.
    pub fn snapshot_taken(&mut self, zxid: Zxid) {
        self.listing.snapshots.insert((zxid, FileId::snapshot(zxid, self.config.packing)));
        if zxid.epoch() >= self.epochs.current || self.rolls_after_every_snapshot {
            self.writer = None;
        }
    }

    /// Returns the log that receives the next record, unless that record starts a new one.
    pub fn current_log(&self) -> Option<&FileId> {
        self.writer.as_ref().map(|writer| &writer.file)
    }

    /// Makes the next record start a new log, as ZooKeeper's `FileTxnLog.rollLog` does.
    pub fn roll_log(&mut self) {
        self.writer = None;
    }

    /// Forgets the snapshots and logs that are not in `files`, which a purge may have removed.
    ///
    /// `files` must list both data directories, as for [`super::recover()`].
    pub fn retain_files(&mut self, files: &[FileId]) {
        self.listing.snapshots.retain(|(_, file)| files.contains(file));
        self.listing.logs.retain(|(_, file)| files.contains(file));
    }

    /// Returns whether a snapshot old enough for truncating to `after` still exists.
    pub fn can_truncate_to(&self, after: Zxid) -> bool {
        self.listing.snapshots.first().is_some_and(|(oldest, _)| *oldest <= after)
    }

    /// Returns the last zxid that was recovered or planned.
    pub fn last_zxid(&self) -> Zxid {
        self.last_zxid
    }

    /// Returns the epochs that were last recovered or planned.
    pub fn epochs(&self) -> Epochs {
        self.epochs
    }

    /// Plans several appends as a single write.
    ///
    /// # Errors
    /// See [`StorageWriter::plan`].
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

    /// Creates a log file with its header. The directory is synced before the first record is
    /// written, so that a crash cannot lose a file that holds acknowledged records.
    fn create_log(&mut self, zxid: Zxid, ops: &mut Vec<FileOp>) -> LogWriter {
        self.sync(ops);
        let file = FileId::log(zxid);
        ops.push(FileOp::Create(file.clone()));
        ops.push(FileOp::WriteAt(file.clone(), 0, txnlog::encode_header()));
        ops.push(FileOp::SyncFolder(StorageDir::Log));
        self.listing.logs.insert((zxid, file.clone()));
        LogWriter { file, end: txnlog::HEADER_LEN, allocated: txnlog::HEADER_LEN }
    }

    fn set_epochs(
        &mut self,
        file: &str,
        want: Epochs,
        ops: &mut Vec<FileOp>,
    ) -> Result<(), WriteError> {
        let have = self.epochs;
        let decreases = want.accepted < have.accepted || want.current < have.current;
        if decreases || want.current > want.accepted {
            return Err(WriteError::EpochOrder { have, want });
        }

        // Sync the log before writing the epoch that depends on it (ZOOKEEPER-4643).
        self.sync(ops);
        if file == CURRENT_EPOCH {
            // A vote with this currentEpoch asserts the epoch's whole initial history, so recovery
            // must never discard a part of it.
            self.set_durable_mark(want.current, self.last_zxid, ops);
            epoch_ops(file, want.current, ops);
        } else if want != have {
            epoch_ops(file, want.accepted, ops);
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
        // Load the remaining history first, to verify that recovery will succeed.
        let loaded = load(&self.listing, ReplayLimit::AtMost(after), DamagePolicy::default(), read)
            .map_err(|why| WriteError::Truncate { after, why })?;

        // Put an existing zxid in the marker file's name, so that recovery can verify that the log
        // reaches it.
        let after = loaded.database.last_zxid;
        let mut copies = Vec::new();
        if self.mark.is_some() {
            self.listing
                .keep_history_after(after, &loaded.truncations, read, &mut copies)
                .map_err(|why| WriteError::Truncate { after, why })?;
        }

        // The marker must be durable before any file changes, so that recovery can finish an
        // interrupted truncation.
        self.sync(ops);
        ops.push(FileOp::Create(FileId::truncation_marker(after)));
        ops.push(FileOp::SyncFolder(StorageDir::Data));
        self.set_durable_mark(self.epochs.current, after, ops);
        ops.extend(copies);

        self.listing.finish_truncate(after, &loaded.truncations, ops);
        self.writer = None;
        self.last_zxid = after;
        Ok(())
    }

    fn install(&mut self, state: &Database, ops: &mut Vec<FileOp>) {
        let zxid = state.last_zxid;
        self.sync(ops);
        let compression = self.config.packing;

        // Create the marker only after the temporary snapshot is complete and durable. From then
        // on, recovery finishes the installation.
        ops.push(FileOp::SyncFolder(StorageDir::Data));
        ops.push(FileOp::Create(FileId::install_marker(zxid)));
        ops.push(FileOp::SyncFolder(StorageDir::Data));

        self.set_durable_mark(self.epochs.current, zxid, ops);
        ops.push(rename_tmp(zxid, compression));
        self.listing.finish_install(zxid, FileId::snapshot(zxid, compression), ops);
        self.writer = None;
        self.last_zxid = zxid;
    }
}
