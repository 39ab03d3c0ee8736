//! Keeps `durableZxid` close to the end of the synced log, without adding a sync to any write.
//!
//! A backup of a running server can contain a mark that is newer than its log, so the server labels
//! its mark in two ways that copying does not preserve. The mark contains the file's inode number,
//! which reveals a copy in another file. The file's modification time is ahead of its status change
//! time, which reveals a copy over the same file: writing makes both equal, and restoring the
//! modification time advances the status change time. So does adding or removing a hard link.

use std::fs::{self, File, Metadata};
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant, SystemTime};

use tracing::warn;
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::{FileId, FileOp, StorageWriter};
use zablab_core::types::Zxid;

use super::disk::hard_links::unshare_mark;
use super::disk::{Disk, DiskError, disk_error};

/// The mark is updated this long after the first sync that it does not cover.
pub(super) const MARK_DELAY: Duration = Duration::from_secs(1);
/// A busy server updates the mark after this many syncs.
const MARK_SYNCS: u32 = 32;
/// How far the modification time is set ahead: less than it takes to stop and restore a server.
const MODIFIED_AHEAD: Duration = Duration::from_millis(10);
/// The number of attempts to set the modification time, which fail if the thread is preempted.
const POSTDATE_ATTEMPTS: usize = 3;

/// The server's last commit. A job for each commit would wake the log thread and split its batches.
#[derive(Clone, Debug, Default)]
pub(super) struct CommittedZxid(Arc<AtomicU64>);

impl CommittedZxid {
    pub(super) fn set(&self, zxid: Zxid) {
        self.0.store(zxid.0, Ordering::Release);
    }

    fn get(&self) -> Zxid {
        Zxid(self.0.load(Ordering::Acquire))
    }
}

/// Decides when `durableZxid` is updated.
#[derive(Debug, Default)]
pub(super) struct MarkSchedule {
    pub(super) committed: CommittedZxid,
    /// The time of the first sync since the last update, and the number of syncs since then.
    behind: Option<(Instant, u32)>,
    /// The time of the last update.
    written_at: Option<Instant>,
    /// Whether the last update failed, so that a lasting failure is logged once.
    has_failed: bool,
}

impl MarkSchedule {
    /// Records a sync of the log.
    pub(super) fn on_synced(&mut self, at: Instant) {
        self.behind.get_or_insert((at, 0)).1 += 1;
    }

    /// Updates the mark if it has fallen far enough behind.
    pub(super) fn write_if_due(&mut self, files: &mut StorageWriter, disk: &Disk) {
        let Some((since, syncs)) = self.behind else { return };
        let is_due = syncs >= MARK_SYNCS || since.elapsed() >= MARK_DELAY;
        if is_due && !self.is_too_early_to_unshare(disk) {
            self.behind = None;
            self.write(files, disk);
        }
    }

    /// Like [`MarkSchedule::write_if_due`], but also records a commit that no sync has followed.
    pub(super) fn write_while_idle(&mut self, files: &mut StorageWriter, disk: &Disk) {
        files.set_committed(self.committed.get());
        let has_rested = self.written_at.is_none_or(|at| at.elapsed() >= MARK_DELAY / 2);
        if has_rested && files.is_commit_unrecorded() {
            self.behind = None;
            self.write(files, disk);
        } else {
            self.write_if_due(files, disk);
        }
    }

    /// Returns whether a backup shares a mark that is still postdated. Replacing the file now would
    /// leave the backup with what looks like a server's own mark.
    fn is_too_early_to_unshare(&self, disk: &Disk) -> bool {
        let is_recent = self.written_at.is_some_and(|at| at.elapsed() < 2 * MODIFIED_AHEAD);
        is_recent && disk.is_shared(&FileId::durable_mark())
    }

    /// Updates the mark if it is behind. The log must have been synced.
    pub(super) fn write(&mut self, files: &mut StorageWriter, disk: &Disk) {
        files.set_committed(self.committed.get());
        if files.is_durable_mark_behind() {
            // A separate handle leaves the log open.
            self.report(write_labeled(files, &mut disk.clone_handle()));
            self.written_at = Some(Instant::now());
        }
    }

    /// Records the exact end of the log when the server stops. This mark also holds for a copy.
    pub(super) fn write_final(&mut self, files: &mut StorageWriter, disk: &Disk) {
        files.set_committed(self.committed.get());
        let mut ops = Vec::new();
        files.record_durable_mark(None, &mut ops);
        ops.push(FileOp::Sync(FileId::durable_mark()));
        self.report(disk.clone_handle().run(ops));
    }

    /// Logs a failed update. It leaves an older mark, which is still true, so the server continues.
    fn report(&mut self, result: Result<(), DiskError>) {
        if !self.has_failed
            && let Err(error) = &result
        {
            warn!("{error}; the next start may not notice damage at the end of the log");
        }
        self.has_failed = result.is_err();
    }
}

/// Writes the mark with the labels that distinguish it from a copy.
fn write_labeled(files: &mut StorageWriter, disk: &mut Disk) -> Result<(), DiskError> {
    // This can change the inode number.
    unshare_mark(disk)?;
    let path = disk.path(&FileId::durable_mark());
    let mut ops = Vec::new();
    files.record_durable_mark(path.metadata().ok().map(|found| found.ino()), &mut ops);
    disk.run(ops)?;
    postdate(&path)
}

/// Returns whether `file` is a `durableZxid` that may have been copied while its server ran. Such a
/// mark can be newer than the copy of the log.
pub fn is_copied_mark(disk: &Disk, file: &FileId) -> bool {
    let path = disk.path(file);
    let origin = || HistoryMark::decode(&fs::read(&path).ok()?)?.1;
    let is_original = |origin| {
        path.metadata().is_ok_and(|it| it.ino() == origin && it.nlink() == 1 && is_postdated(&it))
    };
    *file == FileId::durable_mark() && origin().is_some_and(|origin| !is_original(origin))
}

/// Sets a file's modification time ahead of its status change time.
pub(super) fn postdate(path: &Path) -> Result<(), DiskError> {
    let set_time = |file: File| {
        for _ in 0..POSTDATE_ATTEMPTS {
            file.set_modified(SystemTime::now() + MODIFIED_AHEAD)?;
            if is_postdated(&file.metadata()?) {
                break;
            }
        }
        Ok(())
    };
    File::open(path).and_then(set_time).map_err(disk_error("set the time of", path.to_owned()))
}

fn is_postdated(file: &Metadata) -> bool {
    (file.mtime(), file.mtime_nsec()) > (file.ctime(), file.ctime_nsec())
}
