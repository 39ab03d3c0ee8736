//! Removes old snapshots and logs, either periodically in the server or through `zablab purge`.
//!
//! The core's [`PurgePlan`] selects the files. A purge must not overlap with a log truncation or
//! snapshot installation, because together they could remove the whole history; see
//! [`Disk::lock_files`]. The log thread lists the remaining files when it needs them.

use std::collections::BTreeMap;
use std::thread;
use std::time::Duration;

use tracing::{info, warn};
use zablab_core::limits::READ_LEN;
use zablab_core::storage::purge::{SnapshotVerifier, replaced_files_to_purge};
use zablab_core::storage::{FileId, FileOp, PurgePlan};
use zablab_core::types::Zxid;

use super::recovery::replaced_summary;
use super::{Disk, DiskError};
use crate::common::threads;

/// A purge that has been planned.
#[derive(Debug)]
pub struct PlannedPurge {
    /// The snapshots and logs to remove.
    pub purge: PurgePlan,
    /// The `replaced.*` files to remove.
    pub replaced: Vec<FileId>,
    /// The number of snapshots to keep.
    keep: usize,
    /// The snapshots that have been checked, and whether each is valid.
    validated: BTreeMap<FileId, bool>,
}

impl PlannedPurge {
    /// Plans a purge that keeps the newest `keep` valid snapshots.
    ///
    /// # Errors
    /// Fails if a directory cannot be read.
    pub fn new(disk: &Disk, keep: usize) -> Result<PlannedPurge, DiskError> {
        let files = disk.list()?;
        let mut validated = BTreeMap::new();
        let mut purge = PurgePlan::plan(&files, keep, &mut |_| true);
        // Validate snapshots only if there is something to remove.
        if !purge.is_empty() {
            purge = PurgePlan::plan(&files, keep, &mut |file| {
                *validated.entry(file.clone()).or_insert_with(|| is_valid_snapshot(disk, file))
            });
        }
        Ok(PlannedPurge { purge, replaced: replaced_files_to_purge(&files, None), keep, validated })
    }

    /// Returns all files to remove.
    pub fn files(&self) -> impl Iterator<Item = &FileId> {
        self.purge.snapshots.iter().chain(&self.purge.logs).chain(&self.replaced)
    }

    /// Returns the disk space that the purge frees, in bytes.
    pub fn bytes_freed(&self, disk: &Disk) -> u64 {
        disk.disk_usage(self.files())
    }

    /// Removes the files and returns the plan that was actually executed.
    ///
    /// # Errors
    /// Fails at the first operation that fails. The remaining files still form a valid data
    /// directory.
    pub fn execute(mut self, disk: &mut Disk) -> Result<PlannedPurge, DiskError> {
        if self.files().next().is_none() {
            return Ok(self);
        }

        // Snapshots were validated without the lock so as not to block the server. Plan again under
        // the lock, ignoring snapshots written since.
        let _lock = disk.lock_files()?;
        let files = disk.list()?;
        if !self.purge.is_empty() {
            let mut is_whole = |file: &FileId| self.validated.get(file).copied().unwrap_or(false);
            self.purge = PurgePlan::plan(&files, self.keep, &mut is_whole);
        }
        self.replaced = replaced_files_to_purge(&files, None);

        disk.run(self.replaced.iter().cloned().map(FileOp::Remove).chain(self.purge.ops()))?;
        Ok(self)
    }
}

/// Removes the oldest `replaced.*` files after the snapshot of `installed` has added new ones.
pub(super) fn purge_replaced_files(disk: &mut Disk, installed: Zxid) -> Result<(), DiskError> {
    let excess = replaced_files_to_purge(&disk.list()?, Some(installed));
    if !excess.is_empty() {
        info!("removing {} old replaced.* files", excess.len());
        disk.run(excess.into_iter().map(FileOp::Remove))?;
    }
    if let Some(summary) = replaced_summary(disk, &disk.list()?) {
        info!("{summary}");
    }
    Ok(())
}

/// Spawns a thread that purges immediately and then once per `interval`, until the process exits.
pub fn spawn_autopurge(interval: Duration, mut disk: Disk, keep: usize) {
    let run = move || {
        loop {
            purge_and_log(&mut disk, keep);
            thread::sleep(interval);
        }
    };
    threads::start_or_exit("purge", run);
}

/// Runs one automatic purge, whose failure causes only a warning.
pub fn purge_and_log(disk: &mut Disk, keep: usize) {
    let planned = PlannedPurge::new(disk, keep);
    match planned.and_then(|planned| planned.execute(disk)) {
        Ok(purged) if purged.files().next().is_none() => {}
        Ok(PlannedPurge { purge, replaced, .. }) => info!(
            "removed {} old snapshots and {} logs, and {} replaced.* files",
            purge.snapshots.len(),
            purge.logs.len(),
            replaced.len()
        ),
        Err(error) => warn!("cannot purge old files: {error}"),
    }
}

fn is_valid_snapshot(disk: &Disk, file: &FileId) -> bool {
    let mut reader = disk.reader();
    let mut check = SnapshotVerifier::default();
    let mut at = 0;
    while let Ok(chunk) = reader.read(file, at, READ_LEN) {
        if chunk.is_empty() {
            return check.is_valid();
        }
        check.push(&chunk);
        at += chunk.len() as u64;
    }
    false
}

#[cfg(test)]
mod tests {
    use zablab_core::config::FilesConfig;
    use zablab_core::storage::snapshot_ops;
    use zablab_core::tree::Database;
    use zablab_core::types::Zxid;

    use super::*;
    use crate::common::testing::TempDir;
    use crate::server::storage::open;

    fn names(disk: &Disk) -> Vec<String> {
        let files = disk.list().expect("IO failed").into_iter().map(|file| file.name);
        files.filter(|name| name.starts_with("snapshot.")).collect()
    }

    #[test]
    fn keeps_enough_valid_snapshots() {
        let dir = TempDir::new();
        let mut disk = Disk::new(dir.path(), dir.path()).expect("write failed");
        for zxid in 1..=5 {
            let state = Database { last_zxid: Zxid(zxid), ..Database::initial() };
            disk.run(snapshot_ops(&state, None)).expect("write failed");
        }
        let newest = dir.path().join("version-2/snapshot.5");
        let mut bytes = std::fs::read(&newest).expect("missing file");
        bytes[100] ^= 1;
        std::fs::write(&newest, bytes).expect("write failed");
        let planned = PlannedPurge::new(&disk, 3).expect("IO failed");
        assert_eq!(planned.purge.oldest, Some(Zxid(2)));
        assert!(planned.bytes_freed(&disk) > 0);
        assert_eq!(names(&disk).len(), 5, "a plan removes nothing");
        let purged = planned.execute(&mut disk).expect("IO failed");
        assert_eq!(purged.purge.snapshots.len(), 1);
        assert_eq!(names(&disk), ["snapshot.2", "snapshot.3", "snapshot.4", "snapshot.5"]);
        assert!(PlannedPurge::new(&disk, 3).expect("IO failed").purge.is_empty());
        std::fs::remove_file(&newest).expect("missing file");
        open(&mut disk, FilesConfig::default()).expect("recovery failed");
    }
}
