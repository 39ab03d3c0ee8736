//! Keeps `durableZxid` close to the end of the synced log, without adding a sync to any write.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::time::{Duration, Instant};

use tracing::warn;
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::{FileId, FileOp, StorageWriter};

use super::Disk;

/// The mark is updated this long after the first sync that it does not cover.
pub(super) const MARK_DELAY: Duration = Duration::from_secs(1);
/// A busy server updates the mark after this many syncs.
const MARK_SYNCS: u32 = 32;

/// Decides when `durableZxid` is updated.
#[derive(Debug, Default)]
pub(super) struct MarkSchedule {
    /// The time of the first sync since the last update, and the number of syncs since then.
    behind: Option<(Instant, u32)>,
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
        let is_due = |(since, syncs): &mut (Instant, u32)| {
            *syncs >= MARK_SYNCS || since.elapsed() >= MARK_DELAY
        };
        if self.behind.take_if(is_due).is_some() && files.is_durable_mark_behind() {
            let mut ops = Vec::new();
            files.record_durable_mark(inode(disk), &mut ops);
            self.run(ops, disk);
        }
    }

    /// Records the exact end of the log when the server stops. This mark also holds for a copy.
    pub(super) fn write_final(&mut self, files: &mut StorageWriter, disk: &Disk) {
        let mut ops = Vec::new();
        files.record_durable_mark(None, &mut ops);
        ops.push(FileOp::Sync(FileId::durable_mark()));
        self.run(ops, disk);
    }

    /// Runs `ops` on a separate handle, so that the log stays open. A failure leaves an older mark,
    /// which is still true, so it does not stop the server.
    fn run(&mut self, ops: Vec<FileOp>, disk: &Disk) {
        let result = disk.clone_handle().run(ops);
        if let Some(error) = result.as_ref().err().filter(|_| !self.has_failed) {
            warn!("{error}; the next start may not notice damage at the end of the log");
        }
        self.has_failed = result.is_err();
    }
}

/// Returns whether `file` is a `durableZxid` that was copied while its server ran. Such a mark may
/// be newer than the copy of the log.
pub fn is_copied_mark(disk: &Disk, file: &FileId) -> bool {
    let origin = || HistoryMark::decode(&fs::read(disk.path(file)).ok()?)?.1;
    *file == FileId::durable_mark() && origin().is_some_and(|origin| Some(origin) != inode(disk))
}

fn inode(disk: &Disk) -> Option<u64> {
    disk.path(&FileId::durable_mark()).metadata().ok().map(|found| found.ino())
}
