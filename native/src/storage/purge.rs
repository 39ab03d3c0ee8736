//! Removing old snapshots and logs: by the server at its time, or by `zablab purge` beside it.
//!
//! Which ones go is decided by the core's [`Purge`]. While files are removed, no history may be cut
//! or replaced, or what both leave together might be nothing; hence [`Disk::keep_apart`]. The log
//! thread looks at what is left when it needs to know.

use std::collections::BTreeMap;
use std::thread;
use std::time::Duration;

use tracing::{info, warn};
use zablab_core::limits::READ_LEN;
use zablab_core::storage::purge::{SealCheck, excess_replaced};
use zablab_core::storage::{FileId, FileOp, Purge};
use zablab_core::types::Zxid;

use super::recovery::replaced_summary;
use super::{Disk, DiskError};

/// A purge that was decided on.
#[derive(Debug)]
pub struct PlannedPurge {
    /// What is to go.
    pub purge: Purge,
    /// The `replaced.*` files that are to go.
    pub replaced: Vec<FileId>,
    /// How many snapshots stay.
    keep: usize,
    /// The snapshots that were read, and whether they are whole.
    seen: BTreeMap<FileId, bool>,
}

impl PlannedPurge {
    /// Decides what may go if that many of the newest whole snapshots stay.
    ///
    /// # Errors
    /// A folder cannot be read.
    pub fn new(disk: &Disk, keep: usize) -> Result<PlannedPurge, DiskError> {
        let (files, mut seen) = (disk.list()?, BTreeMap::new());
        let mut purge = Purge::plan(&files, keep, &mut |_| true);
        // Whole snapshots are read only if something may go at all.
        if !purge.is_empty() {
            purge = Purge::plan(&files, keep, &mut |file| {
                *seen.entry(file.clone()).or_insert_with(|| is_whole(disk, file))
            });
        }
        Ok(PlannedPurge { purge, replaced: excess_replaced(&files, None), keep, seen })
    }

    /// All files that are to go.
    pub fn files(&self) -> impl Iterator<Item = &FileId> {
        self.purge.snapshots.iter().chain(&self.purge.logs).chain(&self.replaced)
    }

    /// The room that it makes, in bytes.
    pub fn room(&self, disk: &Disk) -> u64 {
        disk.space(self.files())
    }

    /// Removes the files, and gives what has gone.
    ///
    /// # Errors
    /// The first operation that failed. What is left is a data directory all the same.
    pub fn carry_out(mut self, disk: &mut Disk) -> Result<PlannedPurge, DiskError> {
        if self.files().next().is_none() {
            return Ok(self);
        }
        // To read snapshots took time, for which the server was not to wait. What has come since is
        // not counted.
        let _apart = disk.keep_apart()?;
        let files = disk.list()?;
        if !self.purge.is_empty() {
            let mut is_whole = |file: &FileId| self.seen.get(file).copied().unwrap_or(false);
            self.purge = Purge::plan(&files, self.keep, &mut is_whole);
        }
        self.replaced = excess_replaced(&files, None);
        disk.run(self.replaced.iter().cloned().map(FileOp::Remove).chain(self.purge.ops()))?;
        Ok(self)
    }
}

/// Removes the oldest `replaced.*` files after the snapshot of `installed` has added new ones.
pub(super) fn limit_replaced(disk: &mut Disk, installed: Zxid) -> Result<(), DiskError> {
    let excess = excess_replaced(&disk.list()?, Some(installed));
    if !excess.is_empty() {
        info!("removing {} old replaced.* files", excess.len());
        disk.run(excess.into_iter().map(FileOp::Remove))?;
    }
    if let Some(summary) = replaced_summary(disk, &disk.list()?) {
        info!("{summary}");
    }
    Ok(())
}

/// From now on old files are removed, at once and then each time `interval` has passed. The thread
/// ends with the process.
pub fn purge_every(interval: Duration, mut disk: Disk, keep: usize) {
    let run = move || {
        loop {
            let planned = PlannedPurge::new(&disk, keep);
            match planned.and_then(|planned| planned.carry_out(&mut disk)) {
                Ok(gone) if gone.files().next().is_none() => {}
                Ok(PlannedPurge { purge, replaced, .. }) => info!(
                    "removed {} old snapshots and {} logs, and {} replaced.* files",
                    purge.snapshots.len(),
                    purge.logs.len(),
                    replaced.len()
                ),
                Err(error) => warn!("old files stay: {error}"),
            }
            thread::sleep(interval);
        }
    };
    let thread = thread::Builder::new().name("purge".into()).spawn(run);
    thread.expect("the system has room for one more thread");
}

fn is_whole(disk: &Disk, file: &FileId) -> bool {
    let (mut reader, mut check, mut at) = (disk.reader(), SealCheck::default(), 0);
    while let Ok(piece) = reader.read(file, at, READ_LEN) {
        if piece.is_empty() {
            return check.is_sealed();
        }
        check.push(&piece);
        at += piece.len() as u64;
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
    use crate::storage::open;
    use crate::testing::TempDir;

    fn names(disk: &Disk) -> Vec<String> {
        let files = disk.list().expect("a folder").into_iter().map(|file| file.name);
        files.filter(|name| name.starts_with("snapshot.")).collect()
    }

    #[test]
    fn what_stays_is_whole() {
        let dir = TempDir::new();
        let mut disk = Disk::new(dir.path(), dir.path()).expect("the folder takes files");
        for zxid in 1..=5 {
            let state = Database { last_zxid: Zxid(zxid), ..Database::genesis() };
            disk.run(snapshot_ops(&state, None)).expect("the folder takes files");
        }
        let newest = dir.path().join("version-2/snapshot.5");
        let mut bytes = std::fs::read(&newest).expect("it is there");
        bytes[100] ^= 1;
        std::fs::write(&newest, bytes).expect("it can be written");
        let planned = PlannedPurge::new(&disk, 3).expect("a folder");
        assert_eq!(planned.purge.oldest, Some(Zxid(2)));
        assert!(planned.room(&disk) > 0);
        assert_eq!(names(&disk).len(), 5, "a plan removes nothing");
        let gone = planned.carry_out(&mut disk).expect("a folder");
        assert_eq!(gone.purge.snapshots.len(), 1);
        assert_eq!(names(&disk), ["snapshot.2", "snapshot.3", "snapshot.4", "snapshot.5"]);
        assert!(PlannedPurge::new(&disk, 3).expect("a folder").purge.is_empty());
        std::fs::remove_file(&newest).expect("it is there");
        open(&mut disk, FilesConfig::default()).expect("a start finds what it needs");
    }
}
