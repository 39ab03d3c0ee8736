//! Crash recovery: loads the newest snapshot, the logs after it, and both epochs.
//!
//! Source: ZooKeeper's `FileTxnSnapLog.restore` and `QuorumPeer.loadDataBase`. Unlike in ZooKeeper,
//! a history that has a gap or ends before `durableZxid` prevents startup, and a snapshot is
//! required even if it is empty (ZOOKEEPER-2325). Whatever recovery removes from a log is kept in a
//! `replaced.*` file.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::epoch::{self, ACCEPTED_EPOCH, CURRENT_EPOCH};
use super::error::RecoverError;
use super::files::StorageWriter;
use super::last_batch::LastBatch;
use super::listing::Listing;
use super::mark::{HistoryMark, MarkFile, StoredMark};
use super::names::{DURABLE_ZXID, FileId, FileKind, StorageDir};
use super::ops::{FileOp, epoch_ops, snapshot_ops};
use super::read::{ReadFile, read_to_end};
use super::replay::{DamagePolicy, Replay, ReplayLimit, ReplayResult, load};
use super::txnlog::{BATCH_MAX, LogScanner, ScanError, ScanResult};
use super::{Recovered, discarded, divergence, old_revisions, snapshot};
use crate::config::{Compression, FilesConfig, Revision};
use crate::reason::Reason;
use crate::sorted::SortedSet;
use crate::types::{Epoch, Epochs, Zxid};

/// The contents of both epoch files on an empty ZooKeeper server with `db.autocreate=false`.
const NO_EPOCH: &[u8] = b"-1";

/// The result of recovery.
#[derive(Clone, Debug)]
pub struct Recovery {
    /// The recovered state.
    pub recovered: Recovered,
    /// The planner for all subsequent writes.
    pub files: StorageWriter,
    /// Operations that must run before any other write. They truncate a torn tail, finish an
    /// interrupted change, and sync the recovered files, which may exist only in the page cache.
    pub repairs: Vec<FileOp>,
}

/// The result of [`recover_verified`].
#[derive(Clone, Debug)]
pub struct VerifiedRecovery {
    /// The state to start with.
    pub recovery: Recovery,
    /// Warnings that transactions may be missing, in cases that a crash could also have caused.
    /// They do not prevent startup, but must be shown to the operator.
    pub warnings: Vec<String>,
    /// The findings to pass to [`crate::endpoint::Endpoint::set_recovery_summary`].
    pub summary: RecoverySummary,
    /// The newest log and the end of its records, unless all of them are known to be synced.
    ///
    /// After a failed sync, Linux keeps the unwritten pages and marks them clean, so another sync
    /// does nothing (<https://wiki.postgresql.org/wiki/Fsync_Errors>). Before it runs the repairs,
    /// a driver with a page cache must therefore store these records in new blocks, for example by
    /// replacing the log with a synced copy.
    pub unconfirmed_log: Option<(FileId, u64)>,
    /// The zxid and offset of the first record in `unconfirmed_log` whose sync may have failed. It
    /// is beyond `durableZxid`, and at most one batch of the default size from the end.
    pub unconfirmed_from: Option<(Zxid, u64)>,
    last_batch: LastBatch,
}

impl VerifiedRecovery {
    /// Like `unconfirmed_from`, for a server with this `maxBatchSize`. A smaller size than the
    /// default does not count, because it may have been set after the log was written.
    pub fn unconfirmed_from_with(&self, max_batch_size: usize) -> Option<(Zxid, u64)> {
        self.last_batch.start(max_batch_size.max(BATCH_MAX))
    }
}

/// The findings of recovery, for the server and its driver.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
pub struct RecoverySummary {
    /// The number and total size of the transactions since the last snapshot.
    pub(crate) replayed: (u64, u64),
    /// True if `currentEpoch` was raised to the epoch of the log.
    pub has_raised_epoch: bool,
}

/// Recovers the server's state from disk. `files` must list both data directories; unrecognized
/// files are ignored. No background snapshot may be in progress.
///
/// # Errors
/// Returns a [`RecoverError`] if the server must not start.
pub fn recover(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
) -> Result<Recovery, RecoverError> {
    recover_with(files, read, config, false, Revision::LATEST).map(|verified| verified.recovery)
}

/// Like [`recover`], with extra checks for files that an operator may have removed, renamed or
/// overwritten. Also rejects misnamed files, and gaps that only digests or file names reveal.
///
/// The driver must sync the header of a new log before it extends the file, because a zeroed
/// header counts as damage here.
///
/// # Errors
/// Returns a [`RecoverError`] if the server must not start.
pub fn recover_verified(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
) -> Result<VerifiedRecovery, RecoverError> {
    recover_with(files, read, config, true, Revision::LATEST)
}

/// Recovers a simulated server. This is [`recover_verified`], unless a stored run has an earlier
/// revision: such a run skips the extra checks, and writes neither marks nor copies.
///
/// # Errors
/// Returns a [`RecoverError`] if the server must not start.
pub fn recover_at_revision(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
    revision: Revision,
) -> Result<VerifiedRecovery, RecoverError> {
    let verify = !old_revisions::leaves_synced_data_unprotected(revision);
    recover_with(files, read, config, verify, revision)
}

/// Recovers at `revision`. `verify` enables the extra checks of [`recover_verified`].
fn recover_with(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
    verify: bool,
    revision: Revision,
) -> Result<VerifiedRecovery, RecoverError> {
    let mut found = DataFiles::classify(files)?;
    let stored_accepted = read_epoch(found.accepted.as_ref(), read)?;
    let stored_current = read_epoch(found.current.as_ref(), read)?;
    let accepted = stored_accepted.epoch();
    let current = stored_current.epoch();

    // An interrupted TRUNC or SNAP leaves the files in a state that the checks would reject.
    let was_interrupted = found.marker.is_some();
    let verify = verify && !was_interrupted;

    let mut abandoned = Vec::new();
    if verify && let (Some(accepted), Some(current)) = (accepted, current) {
        abandoned = found.remove_abandoned_snapshots(Epochs { accepted, current }, read);
    }

    let stored_mark = read_mark(files, read, revision)?;
    // A TRUNC or SNAP lowers the mark only after it has created its marker.
    let synced_through = match stored_mark {
        Some(mark) if !was_interrupted => mark.synced_through(current),
        Some(_) | None => None,
    };
    let policy =
        DamagePolicy { synced_through, requires_hole: old_revisions::requires_hole(revision) };
    let mut loaded = found.load(config, policy, stored_current, read)?;

    if verify {
        check_names(files, &found.listing, &loaded)?;
        if let Some(error) = loaded.verification_error.take() {
            return Err(error);
        }
    }
    found.check_history_end(&mut loaded, synced_through)?;
    let last = loaded.database.last_zxid;
    let epochs = check_epochs(accepted, current, last)?;

    let mut repairs = Vec::new();
    set_aside_snapshots(abandoned, &mut loaded, &mut repairs);
    let end = HistoryMark::new(epochs.current, last);
    let mark = stored_mark.map(|stored| stored.moved_to(end, current));
    found.plan_repairs(&mut loaded, stored_mark.zip(mark), config, read, &mut repairs)?;
    stored_accepted.repair(ACCEPTED_EPOCH, epochs.accepted, &mut loaded, &mut repairs);
    stored_current.repair(CURRENT_EPOCH, epochs.current, &mut loaded, &mut repairs);

    let oldest = found.listing.snapshots.first().map_or(Zxid::ZERO, |(zxid, _)| *zxid);
    let divergence = divergence::read(files, read)?;
    let mut files = StorageWriter::new(config, found.listing, epochs, last, mark);
    files.rolls_after_every_snapshot = old_revisions::rolls_after_every_snapshot(revision);

    let recovered = Recovered {
        epochs,
        recent: loaded.recent.records().iter().cloned().collect(),
        oldest,
        commit_bound: mark.and_then(|mark| mark.commit_bound),
        divergence,
        notes: loaded.notes,
        ..Recovered::from_snapshot(loaded.database)
    };
    let last_batch = if was_interrupted { LastBatch::default() } else { loaded.last_batch };
    Ok(VerifiedRecovery {
        recovery: Recovery { recovered, files, repairs },
        warnings: loaded.warnings,
        summary: RecoverySummary {
            replayed: loaded.replayed,
            has_raised_epoch: current.is_some_and(|stored| stored < epochs.current),
        },
        unconfirmed_log: if was_interrupted { None } else { loaded.unconfirmed_log },
        unconfirmed_from: last_batch.start(BATCH_MAX),
        last_batch,
    })
}

/// Reads `durableZxid`, unless the revision has no such file.
fn read_mark(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    revision: Revision,
) -> Result<Option<StoredMark>, RecoverError> {
    if old_revisions::leaves_synced_data_unprotected(revision) {
        return Ok(None);
    }
    StoredMark::read(files, read).map(Some)
}

/// Renames the `abandoned` snapshots, so that no later recovery reads them, and warns of each.
fn set_aside_snapshots(abandoned: Vec<FileId>, loaded: &mut ReplayResult, ops: &mut Vec<FileOp>) {
    for file in abandoned {
        loaded.warnings.push(format!(
            "{file} is damaged and is ignored: it is left over from an interrupted synchronization \
             with a leader"
        ));
        let name = file.replaced_name(loaded.database.last_zxid);
        ops.push(FileOp::Rename(file, name));
    }
}

/// Rejects files that the replay ignored but that may contain newer transactions.
fn check_names(
    files: &[FileId],
    listing: &Listing,
    loaded: &ReplayResult,
) -> Result<(), RecoverError> {
    let oldest_read = loaded.files_read.iter().find_map(FileId::log_start).unwrap_or(Zxid::ZERO);
    let logs_at = |zxid: Zxid| listing.logs.iter().filter(move |(first, _)| *first == zxid);

    for file in files {
        let why = match (file.log_start(), file.without_suffix()) {
            (Some(first), _) if first >= oldest_read => logs_at(first)
                .find(|(_, other)| other != file)
                .map(|(_, other)| format!("has the same zxid in its name as {other}")),
            (_, Some(FileKind::Log(first)))
                if first >= oldest_read && logs_at(first).next().is_none() =>
            {
                Some("is a log with an unknown suffix".into())
            }
            (_, Some(FileKind::Snapshot(zxid)))
                if !file.has_tmp_suffix() && zxid > loaded.database.last_zxid =>
            {
                Some("is a snapshot with an unknown suffix".into())
            }
            _ => None,
        };
        if let Some(why) = why {
            return Err(RecoverError::Misnamed { file: file.clone(), why });
        }
    }
    Ok(())
}

/// A marker file left by an interrupted operation.
#[derive(Clone, Copy)]
enum Marker {
    /// The snapshot at this zxid was being installed.
    Syncing(Zxid),
    /// The history was being truncated to this zxid.
    Truncating(Zxid),
}

/// The files in the data directories, classified by type.
#[derive(Default)]
struct DataFiles {
    listing: Listing,
    accepted: Option<FileId>,
    current: Option<FileId>,
    marker: Option<Marker>,
    temporary: SortedSet<FileId>,
}

impl DataFiles {
    fn classify(files: &[FileId]) -> Result<DataFiles, RecoverError> {
        let mut found = DataFiles::default();
        for file in files {
            let kind = FileKind::from_name(&file.name);
            // An operator who moves the logs to another directory may leave their mark behind.
            let is_needed = kind != FileKind::Other && file.name != DURABLE_ZXID;
            if is_needed && file.folder != StorageDir::for_file_name(&file.name) {
                return Err(RecoverError::Misplaced { file: file.clone() });
            }

            match kind {
                FileKind::Snapshot(zxid) => {
                    found.listing.snapshots.insert((zxid, file.clone()));
                }
                FileKind::Log(zxid) => {
                    found.listing.logs.insert((zxid, file.clone()));
                }
                FileKind::AcceptedEpoch => found.accepted = Some(file.clone()),
                FileKind::CurrentEpoch => found.current = Some(file.clone()),
                FileKind::Syncing(zxid) => found.set_marker(Marker::Syncing(zxid))?,
                FileKind::Truncating(zxid) => found.set_marker(Marker::Truncating(zxid))?,
                FileKind::Temporary => {
                    found.temporary.insert(file.clone());
                }
                FileKind::Mark | FileKind::Other => {}
            }
        }
        Ok(found)
    }

    fn set_marker(&mut self, marker: Marker) -> Result<(), RecoverError> {
        if let Some(first) = self.marker.replace(marker) {
            let first = first.file();
            let second = marker.file();
            return Err(RecoverError::TwoMarkers { first, second });
        }
        Ok(())
    }

    /// Removes from the listing the corrupt snapshots of an epoch that was accepted but never
    /// became current. After a TRUNC, ZooKeeper writes the leader's transactions only to a
    /// snapshot, under its final name, and acknowledges them after raising `currentEpoch`.
    fn remove_abandoned_snapshots(
        &mut self,
        epochs: Epochs,
        read: &mut ReadFile<'_>,
    ) -> Vec<FileId> {
        let is_pending =
            |zxid: &Zxid| epochs.current < zxid.epoch() && zxid.epoch() <= epochs.accepted;
        // Skip the oldest snapshot, because recovery needs at least one.
        let pending = self.listing.snapshots.iter().skip(1).filter(|(zxid, _)| is_pending(zxid));
        let mut damaged: Vec<_> = pending.map(|(_, file)| file.clone()).collect();
        damaged.retain(|file| snapshot::decode_file(|at, len| read(file, at, len)).is_err());
        self.listing.snapshots.retain(|(_, file)| !damaged.contains(file));
        damaged
    }

    /// Loads the database. An interrupted TRUNC or SNAP counts as completed.
    fn load(
        &self,
        config: FilesConfig,
        policy: DamagePolicy,
        current_epoch: StoredEpoch,
        read: &mut ReadFile<'_>,
    ) -> Result<ReplayResult, RecoverError> {
        match self.marker {
            Some(Marker::Truncating(after)) => {
                load(&self.listing, ReplayLimit::Exactly(after), policy, read)
            }
            Some(Marker::Syncing(zxid)) => {
                load(&self.listing_after_install(zxid)?, ReplayLimit::None, policy, read)
            }
            None if self.listing.snapshots.is_empty() => {
                self.load_logs(config, current_epoch == StoredEpoch::NoEpoch, read)
            }
            None => load(&self.listing, ReplayLimit::None, policy, read),
        }
    }

    /// Rejects a history that ends before `synced_through`, and warns if logs seem to be missing.
    fn check_history_end(
        &self,
        loaded: &mut ReplayResult,
        synced_through: Option<Zxid>,
    ) -> Result<(), RecoverError> {
        let last = loaded.database.last_zxid;
        if let Some(zxid) = synced_through
            && zxid > last
        {
            return Err(RecoverError::SyncedDataLost { file: FileId::durable_mark(), zxid, last });
        }

        // A single snapshot without logs is normal after a SNAP or restore; several mean that logs
        // were lost.
        let taken = self.listing.snapshots.iter().filter(|(zxid, _)| zxid.counter() != 0);
        if self.marker.is_none() && self.listing.logs.is_empty() && taken.count() > 1 {
            loaded.warnings.push(format!(
                "there are several snapshots but no log, so any transactions after {last} are \
                 missing; check dataLogDir"
            ));
        }
        Ok(())
    }

    /// Returns the listing after an interrupted installation completes: only the installed
    /// snapshot, under its temporary or final name.
    fn listing_after_install(&self, zxid: Zxid) -> Result<Listing, RecoverError> {
        let tmp = self.temporary_snapshot(zxid).map(|(tmp, _)| tmp);
        let named = || self.listing.snapshots.iter().find(|(end, _)| *end == zxid);
        let file = tmp.or_else(|| named().map(|(_, file)| file.clone()));
        let file =
            file.ok_or(RecoverError::NotInstalled { marker: FileId::install_marker(zxid) })?;
        Ok(Listing { snapshots: SortedSet::from([(zxid, file)]), logs: SortedSet::new() })
    }

    /// Returns the temporary file of the snapshot at `zxid` and its compression, if it exists.
    fn temporary_snapshot(&self, zxid: Zxid) -> Option<(FileId, Option<Compression>)> {
        let packings = [None, Some(Compression::Gzip), Some(Compression::Snappy)].into_iter();
        let mut files =
            packings.map(|compression| (FileId::snapshot_tmp(zxid, compression), compression));
        files.find(|(tmp, _)| self.temporary.contains(tmp))
    }

    /// Recovers without a snapshot. This is allowed on a first startup, even an interrupted one, or
    /// if the logs are trusted to hold the full history. `never_synced` means that `currentEpoch`
    /// marks the server as having no history.
    fn load_logs(
        &self,
        config: FilesConfig,
        never_synced: bool,
        read: &mut ReadFile<'_>,
    ) -> Result<ReplayResult, RecoverError> {
        let mut non_empty_log = None;
        for (_, file) in &self.listing.logs {
            let failed = |error| RecoverError::from_scan_error(file, error);
            let scan = LogScanner::open(|at, len| read(file, at, len)).map_err(failed)?;
            match scan.map(|mut scan| scan.next_record()) {
                None | Some(Ok(ScanResult::End | ScanResult::Torn(_))) => {}
                Some(Err(ScanError::Read(error))) => return Err(failed(error.into())),
                Some(Ok(ScanResult::Record(_)) | Err(ScanError::Corrupt(_))) => {
                    non_empty_log = Some(file);
                    break;
                }
            }
        }

        // A transaction or an epoch shows that this server has had a snapshot.
        let epoch_file =
            if never_synced { None } else { self.accepted.as_ref().or(self.current.as_ref()) };
        if !config.trusts_logs
            && let Some(file) = non_empty_log.or(epoch_file)
        {
            return Err(RecoverError::NoSnapshot { file: file.clone() });
        }

        let mut replay = Replay::from_empty_tree(match non_empty_log {
            Some(_) => "no snapshot found; replaying all transaction logs".into(),
            None => Reason::EmptyDisk.message(&[]),
        });
        replay.replay_logs(&self.listing, read)?;
        replay.end()
    }

    /// Appends the operations that make the files agree with the loaded history, and that replace
    /// the stored mark with the one for that history.
    fn plan_repairs(
        &mut self,
        loaded: &mut ReplayResult,
        marks: Option<(StoredMark, MarkFile)>,
        config: FilesConfig,
        read: &mut ReadFile<'_>,
        ops: &mut Vec<FileOp>,
    ) -> Result<(), RecoverError> {
        self.sync_recovered_files(loaded, ops);

        // Until the torn end of an older log is truncated, a mark beyond it would prevent startup.
        let newest = self.listing.logs.iter().next_back().map(|(_, file)| file);
        let is_older_log_torn = self.marker.is_none()
            && loaded.truncations.iter().any(|(file, _)| Some(file) != newest);
        let mut after_truncation = Vec::new();
        if let Some((stored_mark, mark)) = marks {
            self.keep_discarded_data(loaded, read, ops)?;
            stored_mark.replace(mark, if is_older_log_torn { &mut after_truncation } else { ops });
        }

        self.repair(loaded, config.packing, ops);
        ops.append(&mut after_truncation);
        Ok(())
    }

    /// Makes the recovered state durable, since it may exist only in the page cache.
    fn sync_recovered_files(&self, loaded: &ReplayResult, ops: &mut Vec<FileOp>) {
        let epochs = self.accepted.iter().chain(self.current.iter());
        ops.extend(loaded.files_read.iter().chain(epochs).cloned().map(FileOp::Sync));
        ops.push(FileOp::SyncFolder(StorageDir::Data));
        ops.push(FileOp::SyncFolder(StorageDir::Log));
    }

    /// Keeps what [`DataFiles::repair`] would otherwise delete from the history.
    fn keep_discarded_data(
        &mut self,
        loaded: &mut ReplayResult,
        read: &mut ReadFile<'_>,
        ops: &mut Vec<FileOp>,
    ) -> Result<(), RecoverError> {
        let last = loaded.database.last_zxid;
        if let Some(Marker::Truncating(after)) = self.marker {
            return self.listing.keep_history_after(after, &loaded.truncations, read, ops);
        }
        for (log, len) in &loaded.truncations {
            if let Some(copy) = discarded::copy_tail(log, *len, last, read, ops)? {
                loaded.notes.push(format!("the discarded end of {log} is kept as {copy}").into());
            }
        }
        Ok(())
    }

    /// Appends the repair operations to `ops`. Each step is safe to interrupt and repeat.
    fn repair(
        &mut self,
        loaded: &ReplayResult,
        compression: Option<Compression>,
        ops: &mut Vec<FileOp>,
    ) {
        match self.marker {
            Some(Marker::Truncating(after)) => {
                self.listing.finish_truncate(after, &loaded.truncations, ops);
            }
            Some(Marker::Syncing(zxid)) => {
                let unfinished = self.temporary_snapshot(zxid);
                let compression = match unfinished {
                    Some((tmp, compression)) => {
                        let name = FileId::snapshot(zxid, compression).name;
                        self.temporary.remove(&tmp);
                        ops.push(FileOp::Rename(tmp, name));
                        compression
                    }
                    None => loaded
                        .files_read
                        .first()
                        .and_then(|file| Compression::from_file_name(&file.name)),
                };
                self.listing.finish_install(zxid, FileId::snapshot(zxid, compression), ops);
            }
            None => self.listing.truncate_logs(&loaded.truncations, ops),
        }

        if !self.temporary.is_empty() {
            ops.extend(self.temporary.iter().cloned().map(FileOp::Remove));
            ops.push(FileOp::SyncFolder(StorageDir::Data));
        }

        if self.listing.snapshots.is_empty() {
            // Write an initial snapshot, so that a missing one indicates corruption from now on.
            let last = loaded.database.last_zxid;
            ops.extend(snapshot_ops(&loaded.database, compression));
            self.listing.snapshots.insert((last, FileId::snapshot(last, compression)));
        }
    }
}

impl Marker {
    fn file(self) -> FileId {
        match self {
            Marker::Syncing(zxid) => FileId::install_marker(zxid),
            Marker::Truncating(after) => FileId::truncation_marker(after),
        }
    }
}

/// The contents of an epoch file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StoredEpoch {
    Missing,
    /// The file contains [`NO_EPOCH`], which counts as epoch 0.
    NoEpoch,
    Epoch(Epoch),
}

impl StoredEpoch {
    fn epoch(self) -> Option<Epoch> {
        match self {
            StoredEpoch::Missing => None,
            StoredEpoch::NoEpoch => Some(Epoch(0)),
            StoredEpoch::Epoch(epoch) => Some(epoch),
        }
    }

    /// Writes `epoch` to the file `name`, unless it is there already. The value could be derived
    /// from the log again, but a later truncation must not lower an epoch that has been reported.
    fn repair(
        self,
        name: &'static str,
        epoch: Epoch,
        loaded: &mut ReplayResult,
        ops: &mut Vec<FileOp>,
    ) {
        if self == StoredEpoch::NoEpoch || epoch != self.epoch().unwrap_or_default() {
            let last = loaded.database.last_zxid;
            loaded
                .notes
                .push(format!("{name} set to {epoch}, the epoch of transaction {last}").into());
            epoch_ops(name, epoch, ops);
        }
    }
}

fn read_epoch(file: Option<&FileId>, read: &mut ReadFile<'_>) -> Result<StoredEpoch, RecoverError> {
    let Some(file) = file else { return Ok(StoredEpoch::Missing) };
    let text = read_to_end(file, read);
    let text = text.map_err(|error| RecoverError::Read { file: file.clone(), error })?;
    if text == NO_EPOCH {
        return Ok(StoredEpoch::NoEpoch);
    }

    let epoch = epoch::decode(&text);
    epoch
        .map(StoredEpoch::Epoch)
        .map_err(|error| RecoverError::BadEpoch { file: file.clone(), error })
}

/// Validates and returns both epochs. A missing file defaults to the last transaction's epoch.
///
/// A crash during synchronization can leave the log ahead of `currentEpoch`, which is then raised
/// to the log's epoch. This is safe: a server with a transaction from an epoch also has that
/// epoch's initial history, and the interrupted NEWLEADER was never acknowledged (ZOOKEEPER-1653,
/// ZOOKEEPER-2354).
fn check_epochs(
    accepted: Option<Epoch>,
    current: Option<Epoch>,
    last: Zxid,
) -> Result<Epochs, RecoverError> {
    let of_last = last.epoch();
    let accepted = accepted.unwrap_or(of_last);
    let current = current.unwrap_or(of_last);

    if current > accepted {
        return Err(RecoverError::EpochOrder { epochs: Epochs { accepted, current } });
    }
    if of_last > accepted {
        return Err(RecoverError::HistoryAhead { last, accepted });
    }
    Ok(Epochs { accepted, current: current.max(of_last) })
}
