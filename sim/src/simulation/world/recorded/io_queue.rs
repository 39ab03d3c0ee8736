//! Disk IO in the order of a recording. The methods return `None` if the queue has no such job.

use bytes::Bytes;
use zablab_core::storage::{FileId, FileOp, Recovered, StorageDir, snapshot_ops};
use zablab_core::tree::Database;
use zablab_core::types::{WriteSeq, Zxid};

use crate::simulation::disk::Disk;
use crate::simulation::io::{ActiveIo, IoJob, IoQueue};

/// Creates a disk on which these data files are durable.
pub(crate) fn disk_with_files(files: &[(FileId, Bytes)]) -> Disk {
    let mut disk = Disk::default();
    for (file, content) in files.iter().filter(|(file, _)| file.folder != StorageDir::Config) {
        disk.submit([
            FileOp::Create(file.clone()),
            FileOp::WriteAt(file.clone(), 0, content.clone()),
            FileOp::Sync(file.clone()),
            FileOp::SyncFolder(file.folder),
        ]);
    }
    disk.complete().expect("a new disk has unlimited space");
    disk
}

impl IoQueue {
    /// Starts the first job alone, because only its completion reveals the end of the real batch.
    /// Writes wait for a snapshot, since its completion decides which log file they go to.
    pub(crate) fn begin_first_job(&mut self, disk: &mut Disk) {
        if self.busy.is_some() {
            return;
        }
        match self.queue.front() {
            Some(&IoJob::Reload(ticket)) => {
                self.queue.pop_front();
                self.busy = Some(ActiveIo::Reload(ticket));
            }
            // An invalid write stays queued. The recording contains its outcome.
            Some(&IoJob::Write(ticket, _)) if self.queued_snapshot.is_none() => {
                drop(self.begin_writes(disk, ticket));
            }
            _ => {}
        }
    }

    /// Returns true if a write is pending, and `ticket` comes before it.
    pub(crate) fn is_before_pending_writes(&self, ticket: WriteSeq) -> bool {
        match (self.busy, self.queue.front()) {
            (Some(ActiveIo::Writes { first, .. }), _) | (None, Some(&IoJob::Write(first, _))) => {
                ticket < first
            }
            _ => false,
        }
    }

    /// Makes all writes up to `last` durable.
    pub(crate) fn finish_writes_through(&mut self, disk: &mut Disk, last: WriteSeq) -> Option<()> {
        loop {
            if self.busy.is_none() {
                self.begin_writes(disk, last).ok()?;
            }
            let ActiveIo::Writes { through, .. } = self.busy? else { return None };
            self.finish(disk).ok()?;
            if through >= last {
                return if through == last { Some(()) } else { None };
            }
        }
    }

    /// Completes the reload with this sequence number.
    pub(crate) fn finish_reload_of(
        &mut self,
        disk: &mut Disk,
        ticket: WriteSeq,
    ) -> Option<Recovered> {
        if self.busy != Some(ActiveIo::Reload(ticket)) {
            return None;
        }
        self.finish_reload(disk).ok()
    }

    /// Removes the requested snapshot of `zxid` from the queue.
    pub(crate) fn take_queued_snapshot(&mut self, zxid: Zxid) -> Option<Database> {
        self.queued_snapshot.take_if(|state| state.last_zxid == zxid)
    }

    /// Writes the requested snapshot of `zxid`.
    pub(crate) fn write_queued_snapshot(&mut self, disk: &mut Disk, zxid: Zxid) -> Option<()> {
        disk.submit_background(snapshot_ops(&self.take_queued_snapshot(zxid)?, None));
        self.snapshot = Some(zxid);
        self.finish_snapshot(disk)?.1.ok()
    }
}
