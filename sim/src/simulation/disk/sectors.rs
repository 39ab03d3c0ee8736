//! Simulates a power failure during a sync. The operating system writes dirty sectors in any order,
//! so any subset of them may be lost, even if later sectors reached the disk. Also simulates a disk
//! that loses synced sectors.

use std::cmp::Reverse;
use std::collections::VecDeque;
use std::ops::Range;

use bytes::Bytes;
use zablab_core::sorted::SortedSet;
use zablab_core::storage::{FileId, FileOp, StorageDir};

use super::{Change, Disk, Inode, is_mutation};
use crate::simulation::fault::CrashOutcome;

/// The unit that a disk writes atomically, in bytes. A page cache page spans several sectors.
const SECTOR_LEN: u64 = 512;

impl Disk {
    /// Simulates a power failure during a file sync, after `syncs` earlier syncs of the current
    /// batch have completed. The same applies to a snapshot that is being written. Returns the
    /// number of changes that were wholly or partly lost.
    ///
    /// Bit `i % 32` of `mask` says whether dirty sector `i` is lost, counted by file and offset. A
    /// lost sector keeps its old content, or reads as zeros if it had none. File names and file
    /// lengths are preserved.
    pub(crate) fn lose_sectors(&mut self, mask: u32, syncs: u32) -> u32 {
        let queues = [std::mem::take(&mut self.pending_ops), std::mem::take(&mut self.background)];
        let unreached: u32 = queues.into_iter().map(|ops| self.run_until_sync(ops, syncs)).sum();

        let dirty: SortedSet<(Inode, u64)> = self.unsynced.iter().flat_map(sectors_of).collect();
        let numbered = (0..u32::BITS).cycle().zip(dirty);
        let lost: SortedSet<(Inode, u64)> =
            numbered.filter(|(bit, _)| mask >> bit & 1 == 1).map(|(_, sector)| sector).collect();
        let is_hit = |change: &&Change| sectors_of(change).any(|sector| lost.contains(&sector));
        let damaged = self.unsynced.iter().filter(is_hit).count() as u32;

        // Write everything, and then restore the old content of the lost sectors.
        let before = self.contents.clone();
        self.crash(CrashOutcome::ALL);
        for (inode, sector) in lost {
            let (Some(old), Some(content)) = (before.get(&inode), self.contents.get_mut(&inode))
            else {
                continue;
            };

            let start = sector * SECTOR_LEN;
            let len = content.len.saturating_sub(start).min(SECTOR_LEN) as usize;
            let old = old.read();
            let mut bytes: Vec<u8> = old.iter().skip(start as usize).take(len).copied().collect();
            bytes.resize(len, 0);
            content.write(start, &Bytes::from(bytes));
        }
        unreached + damaged
    }

    /// Zeroes the durable sector `i` of a file if bit `i % 32` of `mask` is set. `index` is the
    /// file's position in [`Disk::data_files`]. Returns false if no byte changed.
    pub(crate) fn zero_sectors(&mut self, mask: u32, index: u32) -> bool {
        let files = self.data_files();
        let inode = files.get(index as usize).and_then(|file| self.durable_names.get(file));
        let Some(content) = inode.and_then(|inode| self.contents.get_mut(inode)) else {
            return false;
        };

        let before = content.read();
        let mut bytes = before.to_vec();
        let sectors = (0..u32::BITS).cycle().zip(bytes.chunks_mut(SECTOR_LEN as usize));
        sectors.filter(|(bit, _)| mask >> bit & 1 == 1).for_each(|(_, sector)| sector.fill(0));
        let is_changed = before != bytes;
        content.write(0, &Bytes::from(bytes));
        is_changed
    }

    /// Lists the durable logs, newest first, then the snapshots, newest first, then the server's
    /// other data files by name. `replaced.*` files are omitted.
    pub(crate) fn data_files(&self) -> Vec<FileId> {
        let is_data = |file: &&FileId| {
            file.folder != StorageDir::Config && !file.name.starts_with("replaced.")
        };
        let mut files: Vec<FileId> = self.durable_names.keys().filter(is_data).cloned().collect();
        let age = |file: &FileId| Reverse((file.log_start(), file.snapshot_end()));
        zablab_core::sorted::sort_by(&mut files, |a, b| (age(a), &a.name) < (age(b), &b.name));
        files
    }

    /// Returns true if the current batch writes to several sectors of a transaction log, so that a
    /// power failure could leave a hole.
    pub(crate) fn is_writing_several_log_sectors(&self) -> bool {
        let mut sectors = self.pending_ops.iter().flat_map(|op| match op {
            FileOp::WriteAt(file, at, bytes) if file.log_start().is_some() => {
                sector_range(*at, bytes)
            }
            _ => 0..0,
        });
        sectors.next().is_some_and(|first| sectors.any(|sector| sector != first))
    }

    /// Executes the operations before the file sync with 0-based index `syncs`. Returns the number
    /// of changes that were not executed.
    fn run_until_sync(&mut self, mut ops: VecDeque<FileOp>, mut syncs: u32) -> u32 {
        while let Some(op) = ops.pop_front() {
            if matches!(op, FileOp::Sync(_)) {
                let Some(left) = syncs.checked_sub(1) else { break };
                syncs = left;
            }
            if self.execute(op).is_err() {
                break;
            }
        }
        ops.into_iter().filter(is_mutation).count() as u32
    }
}

/// Returns the sectors that a change makes dirty.
fn sectors_of(change: &Change) -> impl Iterator<Item = (Inode, u64)> + use<> {
    let write = match change {
        Change::Write(inode, at, bytes) => Some((*inode, sector_range(*at, bytes))),
        Change::SetLen(..) | Change::Link(..) | Change::Rename(..) | Change::Unlink(_) => None,
    };
    write.into_iter().flat_map(|(inode, sectors)| sectors.map(move |sector| (inode, sector)))
}

/// Returns the range of sectors that a write at offset `at` touches.
fn sector_range(at: u64, bytes: &Bytes) -> Range<u64> {
    match bytes.len() as u64 {
        0 => 0..0,
        len => at / SECTOR_LEN..(at + len).div_ceil(SECTOR_LEN),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str) -> FileId {
        FileId { folder: StorageDir::Log, name: name.into() }
    }

    fn write(name: &str, at: u64, byte: u8, len: usize) -> FileOp {
        FileOp::WriteAt(file(name), at, Bytes::from(vec![byte; len]))
    }

    /// Returns the run-length encoding of a file's content.
    fn runs(disk: &Disk, name: &str) -> Vec<(u8, usize)> {
        let content = disk.read(&file(name)).expect("the file exists");
        content.chunk_by(|a, b| a == b).map(|run| (run[0], run.len())).collect()
    }

    /// Returns a disk whose file `a` has 600 durable bytes of value 1.
    fn disk() -> Disk {
        let mut disk = Disk::default();
        disk.submit([FileOp::Create(file("a")), write("a", 0, 1, 600)]);
        disk.submit([FileOp::Sync(file("a")), FileOp::SyncFolder(StorageDir::Log)]);
        assert_eq!(disk.complete(), Ok(()));
        disk
    }

    #[test]
    fn any_appended_sector_can_be_lost_while_later_ones_survive() {
        for (mask, expected) in [
            (0b001, vec![(1, 600), (0, 424), (2, 576)]),
            (0b010, vec![(1, 600), (2, 424), (0, 512), (2, 64)]),
            (0b101, vec![(1, 600), (0, 424), (2, 512), (0, 64)]),
        ] {
            let mut disk = disk();
            disk.submit([write("a", 600, 2, 1000), FileOp::Sync(file("a"))]);
            assert_eq!(disk.lose_sectors(mask, 0), 1);
            assert_eq!(runs(&disk, "a"), expected, "mask {mask:#b}");
        }
    }

    #[test]
    fn an_overwritten_sector_keeps_its_old_content() {
        let mut disk = disk();
        disk.submit([write("a", 0, 2, 600), FileOp::Sync(file("a"))]);
        disk.lose_sectors(0b01, 0);
        assert_eq!(runs(&disk, "a"), [(1, 512), (2, 88)]);
    }

    #[test]
    fn sectors_of_a_completed_sync_are_never_lost() {
        let mut disk = disk();
        disk.submit([write("a", 600, 2, 10), FileOp::Sync(file("a"))]);
        disk.submit([write("a", 610, 3, 10), FileOp::Sync(file("a")), write("a", 620, 4, 10)]);
        assert_eq!(disk.lose_sectors(u32::MAX, 1), 2);
        assert_eq!(runs(&disk, "a"), [(1, 600), (2, 10), (0, 10)]);
    }

    #[test]
    fn synced_sectors_are_zeroed_in_the_selected_file() {
        let mut disk = disk();
        for name in ["log.1", "log.2"] {
            disk.submit([FileOp::Create(file(name)), write(name, 0, 2, 1100)]);
            disk.submit([FileOp::Sync(file(name)), FileOp::SyncFolder(StorageDir::Log)]);
        }
        assert_eq!(disk.complete(), Ok(()));
        assert!(disk.zero_sectors(0b101, 1));
        assert_eq!(runs(&disk, "log.1"), [(0, 512), (2, 512), (0, 76)]);
        assert_eq!(runs(&disk, "log.2"), [(2, 1100)]);
        assert!(!disk.zero_sectors(0b1000, 0), "the file has only three sectors");
        assert!(!disk.zero_sectors(1, 3), "the disk has only three files");
    }

    #[test]
    fn a_background_file_loses_sectors_too() {
        let mut disk = disk();
        disk.submit([write("a", 600, 2, 10), FileOp::Sync(file("a"))]);
        disk.submit_background([FileOp::Create(file("b")), write("b", 0, 3, 600)]);
        disk.lose_sectors(0b010, 0);
        assert_eq!(runs(&disk, "a"), [(1, 600), (2, 10)]);
        assert_eq!(runs(&disk, "b"), [(0, 512), (3, 88)]);
    }
}
