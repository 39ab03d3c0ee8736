//! A simulated disk with crash semantics. Files and directory entries each have a durable state
//! plus a list of unsynced changes.
//!
//! Operations execute in order. A change is durable only after a sync of the file (for content) or
//! the directory (for names). A crash keeps a prefix of the unsynced content changes, possibly
//! followed by a torn write, and a prefix of the unsynced directory changes, as chosen by
//! [`CrashOutcome`]. A power failure during a sync can also lose any subset of the dirty sectors
//! (see `sectors`). File formats are in `zablab_core::storage`, and sync latency is in
//! [`crate::simulation::node`].

mod records;
mod sectors;

use std::collections::VecDeque;
use std::sync::Arc;

use bytes::Bytes;
use zablab_core::reason::Reason;
use zablab_core::sorted::SortedMap;
use zablab_core::storage::{FileId, FileOp, StorageDir};

use crate::simulation::fault::CrashOutcome;

pub(crate) use records::{DeletedRecord, record_end};

/// One server's disk. Clones share the file contents.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct Disk {
    contents: SortedMap<Inode, FileContent>,
    durable_names: SortedMap<FileId, Inode>,
    names: SortedMap<FileId, Inode>,
    unsynced: VecDeque<Change>,
    pending_ops: VecDeque<FileOp>,
    background: VecDeque<FileOp>,
    next_inode: u32,
    /// The free space in bytes, or `None` if unlimited.
    free_space: Option<u64>,
    /// True if deleting a log record without a copy is recorded in `deleted_record`.
    requires_copies: bool,
    deleted_record: Option<DeletedRecord>,
    /// Whether a server has ignored a failed write, and may use files that were never created.
    pub(crate) has_ignored_failure: bool,
}

/// The error returned when a write exceeds the free space.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", Reason::DiskFull.message(&[]))]
pub struct DiskFull;

/// The identity of a file, independent of its name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
struct Inode(u32);

/// A change that has been executed but is not yet durable.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
enum Change {
    Write(Inode, u64, Bytes),
    SetLen(Inode, u64),
    Link(FileId, Inode),
    Rename(FileId, FileId),
    Unlink(FileId),
}

impl Disk {
    /// Submits operations to the disk. They execute when [`Disk::complete`] is called.
    pub(crate) fn submit(&mut self, ops: impl IntoIterator<Item = FileOp>) {
        self.pending_ops.extend(ops);
    }

    /// Executes all submitted operations.
    ///
    /// # Errors
    /// Returns [`DiskFull`] if an operation does not fit. That operation is executed partially, and
    /// the remaining ones are discarded.
    pub(crate) fn complete(&mut self) -> Result<(), DiskFull> {
        while let Some(op) = self.pending_ops.pop_front() {
            self.execute(op).inspect_err(|_| self.pending_ops.clear())?;
        }
        Ok(())
    }

    /// Submits background operations, which run concurrently with the others on separate files.
    pub(crate) fn submit_background(&mut self, ops: impl IntoIterator<Item = FileOp>) {
        self.background.extend(ops);
    }

    /// Executes all submitted background operations.
    ///
    /// # Errors
    /// Returns [`DiskFull`] under the same conditions as [`Disk::complete`].
    pub(crate) fn complete_background(&mut self) -> Result<(), DiskFull> {
        while let Some(op) = self.background.pop_front() {
            self.execute(op).inspect_err(|_| self.background.clear())?;
        }
        Ok(())
    }

    /// Sets the free space in bytes. `None` means unlimited.
    pub(crate) fn set_free_space(&mut self, free_space: Option<u64>) {
        self.free_space = free_space;
    }

    /// Returns true if the free space is limited.
    pub fn is_limited(&self) -> bool {
        self.free_space.is_some()
    }

    /// Returns whether `bytes` more bytes would fit.
    pub(crate) fn has_space_for(&self, bytes: u64) -> bool {
        self.free_space.is_none_or(|free| bytes <= free)
    }

    /// Inverts a durable byte. Returns false if the offset is beyond the durable content.
    pub(crate) fn flip_byte(&mut self, file: &FileId, at: u64) -> bool {
        let inode = self.durable_names.get(file);
        let Some(content) = inode.and_then(|inode| self.contents.get_mut(inode)) else {
            return false;
        };
        let byte = content.read().get(at as usize).map(|byte| !byte);
        byte.inspect(|byte| content.write(at, &Bytes::copy_from_slice(&[*byte]))).is_some()
    }

    /// Returns a copy of the disk that contains only the durable state.
    pub fn durable_copy(&self) -> Disk {
        let mut durable_copy = self.clone();
        durable_copy.crash(CrashOutcome::NOTHING);
        durable_copy.free_space = None;
        durable_copy
    }

    /// Simulates a failed sync. All unsynced changes are lost, including directory changes, because
    /// Linux drops dirty pages after a failed `fsync`.
    pub(crate) fn fail_sync(&mut self) {
        self.crash(CrashOutcome::NOTHING);
    }

    /// Simulates a machine crash. Returns the number of lost changes.
    pub(crate) fn crash(&mut self, keep: CrashOutcome) -> u32 {
        for _ in 0..keep.reached {
            let first = self.pending_ops.pop_front().or_else(|| self.background.pop_front());
            let Some(op) = first else { break };
            if self.execute(op).is_err() {
                break;
            }
        }

        let never = self.pending_ops.drain(..).chain(self.background.drain(..));
        let mut lost = never.filter(is_mutation).count() as u32;

        let mut data = keep.data;
        let mut names = keep.names;
        let mut torn = keep.torn;
        for change in std::mem::take(&mut self.unsynced) {
            let left = if change.is_data() { &mut data } else { &mut names };
            if *left > 0 {
                *left -= 1;
                self.make_durable(change);
                continue;
            }
            lost += 1;
            if torn > 0
                && let Change::Write(inode, at, bytes) = change
            {
                let kept = bytes.slice(..bytes.len().min(torn as usize));
                self.make_durable(Change::Write(inode, at, kept));
                self.make_durable_len(inode, at + bytes.len() as u64);
                torn = 0;
            }
        }

        self.names = self.durable_names.clone();
        self.drop_unlinked_inodes();
        lost
    }

    /// Returns the crash outcome that tears the last pending write, or `None` if no write is
    /// pending.
    pub(crate) fn torn_write_outcome(&self) -> Option<CrashOutcome> {
        let last = self.pending_ops.iter().rposition(|op| matches!(op, FileOp::WriteAt(..)))?;
        let mut then = self.clone();
        then.pending_ops.truncate(last + 1);
        then.complete().ok()?;
        let Some(Change::Write(_, _, bytes)) = then.unsynced.pop_back() else { return None };
        let data = then.unsynced.iter().filter(|change| change.is_data()).count() as u32;
        let names = then.unsynced.len() as u32 - data;
        Some(CrashOutcome { reached: last as u32 + 1, data, torn: bytes.len() as u32 / 2, names })
    }

    /// Erases all data files.
    pub(crate) fn wipe(&mut self) {
        let before =
            std::mem::replace(self, Disk { free_space: self.free_space, ..Disk::default() });
        for (file, inode) in before.durable_names {
            // The configuration is stored on a separate disk.
            if file.folder == StorageDir::Config
                && let Some(content) = before.contents.get(&inode)
            {
                self.next_inode = self.next_inode.max(inode.0 + 1);
                self.contents.insert(inode, content.clone());
                self.names.insert(file.clone(), inode);
                self.durable_names.insert(file, inode);
            }
        }
    }

    /// Returns the total size of all files in bytes, including those whose removal is not yet
    /// durable.
    pub(crate) fn size(&self) -> u64 {
        self.contents.values().map(|content| content.len).sum()
    }

    /// Returns the number of pending operations, which is the upper bound for
    /// [`CrashOutcome::reached`].
    pub(crate) fn pending_ops(&self) -> usize {
        self.pending_ops.len() + self.background.len()
    }

    /// Returns the number of executed changes that are not yet durable.
    pub(crate) fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    /// Iterates over the files currently visible to a process.
    pub fn files(&self) -> impl Iterator<Item = &FileId> {
        self.names.keys()
    }

    /// Reads a whole file as a process would see it, including unsynced changes.
    pub fn read(&self, file: &FileId) -> Option<Bytes> {
        let inode = self.names.get(file)?;
        let mut content = self.contents.get(inode).cloned().unwrap_or_default();
        for change in self.unsynced.iter().filter(|change| change.inode() == Some(*inode)) {
            content.apply(change);
        }
        Some(content.read())
    }

    fn execute(&mut self, op: FileOp) -> Result<(), DiskFull> {
        if self.has_ignored_failure && self.lacks_file_of(&op) {
            return Ok(());
        }

        let (op, fits) = self.fit_to_free_space(op);
        if self.requires_copies {
            self.check_copies(&op);
        }

        match op {
            FileOp::Create(file) => match self.names.get(&file) {
                Some(inode) => self.unsynced.push_back(Change::SetLen(*inode, 0)),
                None => {
                    let inode = Inode(self.next_inode);
                    self.next_inode += 1;
                    self.contents.insert(inode, FileContent::default());
                    self.names.insert(file.clone(), inode);
                    self.unsynced.push_back(Change::Link(file, inode));
                }
            },
            FileOp::WriteAt(file, at, bytes) => {
                let inode = self.inode(&file);
                self.unsynced.push_back(Change::Write(inode, at, bytes));
            }
            FileOp::SetLen(file, len) => {
                let inode = self.inode(&file);
                self.unsynced.push_back(Change::SetLen(inode, len));
            }
            FileOp::Sync(file) => {
                let inode = self.inode(&file);
                self.sync(|change| change.inode() == Some(inode));
            }
            FileOp::Rename(file, name) => {
                let inode = self.inode(&file);
                let to = FileId { folder: file.folder, name };
                self.names.remove(&file);
                self.names.insert(to.clone(), inode);
                self.unsynced.push_back(Change::Rename(file, to));
            }
            FileOp::Remove(file) => {
                self.inode(&file);
                self.names.remove(&file);
                self.unsynced.push_back(Change::Unlink(file));
            }
            FileOp::SyncFolder(folder) => {
                self.sync(|change| change.directory() == Some(folder));
                self.drop_unlinked_inodes();
            }
        }
        fits
    }

    /// Truncates an operation to the free space, and deducts the space that it uses.
    fn fit_to_free_space(&mut self, op: FileOp) -> (FileOp, Result<(), DiskFull>) {
        let Some(free_space) = self.free_space else { return (op, Ok(())) };
        let (file, end) = match &op {
            FileOp::WriteAt(file, at, bytes) => (file, at + bytes.len() as u64),
            FileOp::SetLen(file, len) => (file, *len),
            FileOp::Create(_)
            | FileOp::Sync(_)
            | FileOp::Rename(..)
            | FileOp::Remove(_)
            | FileOp::SyncFolder(_) => return (op, Ok(())),
        };

        let len = self.read(file).map_or(0, |content| content.len() as u64);
        let grows = end.saturating_sub(len);
        self.free_space = Some(free_space.saturating_sub(grows));
        if grows <= free_space {
            return (op, Ok(()));
        }

        let reach = len + free_space;
        let part = match op {
            FileOp::WriteAt(file, at, bytes) => {
                FileOp::WriteAt(file, at, bytes.slice(..reach.saturating_sub(at) as usize))
            }
            FileOp::SetLen(file, _) => FileOp::SetLen(file, reach),
            other => other,
        };
        (part, Err(DiskFull))
    }

    fn lacks_file_of(&self, op: &FileOp) -> bool {
        match op {
            FileOp::Create(_) | FileOp::SyncFolder(_) => false,
            FileOp::WriteAt(file, ..)
            | FileOp::SetLen(file, _)
            | FileOp::Sync(file)
            | FileOp::Rename(file, _)
            | FileOp::Remove(file) => !self.names.contains_key(file),
        }
    }

    fn inode(&self, file: &FileId) -> Inode {
        *self.names.get(file).expect("the storage layer only operates on existing files")
    }

    fn sync(&mut self, covers: impl Fn(&Change) -> bool) {
        // A sync almost always covers all unsynced changes, so the list is short.
        for change in std::mem::take(&mut self.unsynced) {
            if covers(&change) {
                self.make_durable(change);
            } else {
                self.unsynced.push_back(change);
            }
        }
    }

    fn make_durable(&mut self, change: Change) {
        match change {
            Change::Write(inode, ..) | Change::SetLen(inode, _) => {
                if let Some(content) = self.contents.get_mut(&inode) {
                    content.apply(&change);
                }
            }
            Change::Link(file, inode) => {
                self.durable_names.insert(file, inode);
            }
            Change::Rename(file, to) => {
                if let Some(inode) = self.durable_names.remove(&file) {
                    self.durable_names.insert(to, inode);
                }
            }
            Change::Unlink(file) => {
                self.durable_names.remove(&file);
            }
        }
    }

    fn make_durable_len(&mut self, inode: Inode, at_least: u64) {
        if let Some(content) = self.contents.get_mut(&inode) {
            content.len = content.len.max(at_least);
        }
    }

    /// Drops the inodes that have no current, durable or pending directory entry.
    fn drop_unlinked_inodes(&mut self) {
        let names = &self.names;
        let durable = &self.durable_names;
        let pending = &self.unsynced;
        self.contents.retain(|inode, _| {
            names.values().any(|named| named == inode)
                || durable.values().any(|named| named == inode)
                || pending.iter().any(|change| change.references_inode(*inode))
        });
    }
}

impl Change {
    fn is_data(&self) -> bool {
        self.inode().is_some()
    }

    fn inode(&self) -> Option<Inode> {
        match self {
            Change::Write(inode, ..) | Change::SetLen(inode, _) => Some(*inode),
            Change::Link(..) | Change::Rename(..) | Change::Unlink(_) => None,
        }
    }

    fn directory(&self) -> Option<StorageDir> {
        match self {
            Change::Write(..) | Change::SetLen(..) => None,
            Change::Link(file, _) | Change::Rename(file, _) | Change::Unlink(file) => {
                Some(file.folder)
            }
        }
    }

    fn references_inode(&self, wanted: Inode) -> bool {
        match self {
            Change::Link(_, inode) => *inode == wanted,
            Change::Write(..) | Change::SetLen(..) | Change::Rename(..) | Change::Unlink(_) => {
                false
            }
        }
    }
}

fn is_mutation(op: &FileOp) -> bool {
    match op {
        FileOp::Sync(_) | FileOp::SyncFolder(_) => false,
        FileOp::Create(_)
        | FileOp::WriteAt(..)
        | FileOp::SetLen(..)
        | FileOp::Rename(..)
        | FileOp::Remove(_) => true,
    }
}

/// A file's content as sorted, non-overlapping extents. Gaps read as zeros.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
struct FileContent {
    extents: Arc<Vec<(u64, Bytes)>>,
    len: u64,
}

impl FileContent {
    fn apply(&mut self, change: &Change) {
        match change {
            Change::Write(_, at, bytes) => self.write(*at, bytes),
            Change::SetLen(_, len) => self.set_len(*len),
            Change::Link(..) | Change::Rename(..) | Change::Unlink(_) => {}
        }
    }

    fn read(&self) -> Bytes {
        if let [(0, only)] = self.extents.as_slice()
            && only.len() as u64 == self.len
        {
            return only.clone();
        }
        let mut all = vec![0; self.len as usize];
        for (start, bytes) in self.extents.iter() {
            let start = *start as usize;
            all[start..start + bytes.len()].copy_from_slice(bytes);
        }
        Bytes::from(all)
    }

    fn write(&mut self, at: u64, bytes: &Bytes) {
        if bytes.is_empty() {
            return;
        }

        let end = at + bytes.len() as u64;
        let extents = Arc::make_mut(&mut self.extents);
        let is_append = extents.last().is_none_or(|(start, last)| start + last.len() as u64 <= at);
        if is_append {
            extents.push((at, bytes.clone()));
        } else {
            let mut kept = slice_extents(extents, 0, at);
            kept.push((at, bytes.clone()));
            kept.extend(slice_extents(extents, end, u64::MAX));
            *extents = kept;
        }
        self.len = self.len.max(end);
    }

    fn set_len(&mut self, len: u64) {
        if len < self.len {
            let extents = Arc::make_mut(&mut self.extents);
            *extents = slice_extents(extents, 0, len);
        }
        self.len = len;
    }
}

/// Returns the parts of the extents that fall within `from..to`.
fn slice_extents(extents: &[(u64, Bytes)], from: u64, to: u64) -> Vec<(u64, Bytes)> {
    let mut parts = Vec::with_capacity(extents.len() + 1);
    for (start, bytes) in extents {
        let end = start + bytes.len() as u64;
        let first = from.max(*start);
        let last = to.min(end);
        if first < last {
            parts.push((first, bytes.slice((first - start) as usize..(last - start) as usize)));
        }
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str) -> FileId {
        FileId { folder: StorageDir::Log, name: name.into() }
    }

    fn write(name: &str, at: u64, text: &'static str) -> FileOp {
        FileOp::WriteAt(file(name), at, Bytes::from_static(text.as_bytes()))
    }

    fn text(disk: &Disk, name: &str) -> Option<String> {
        disk.read(&file(name)).map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
    }

    fn disk_with(ops: Vec<FileOp>) -> Disk {
        let mut disk = Disk::default();
        disk.submit([FileOp::Create(file("log")), write("log", 0, "abc")]);
        disk.submit([FileOp::Sync(file("log")), FileOp::SyncFolder(StorageDir::Log)]);
        disk.submit(ops);
        assert_eq!(disk.complete(), Ok(()));
        disk
    }

    #[test]
    fn crash_loses_only_unsynced_content() {
        let mut disk = disk_with(vec![write("log", 3, "def"), write("log", 1, "X")]);
        assert_eq!(text(&disk, "log").as_deref(), Some("aXcdef"));
        assert_eq!(disk.crash(CrashOutcome::NOTHING), 2);
        assert_eq!(text(&disk, "log").as_deref(), Some("abc"));
    }

    #[test]
    fn crash_keeps_prefix_and_tears_next_write() {
        let mut disk = disk_with(vec![write("log", 3, "def"), write("log", 6, "ghi")]);
        disk.crash(CrashOutcome { data: 1, torn: 2, ..CrashOutcome::NOTHING });
        assert_eq!(text(&disk, "log").as_deref(), Some("abcdefgh\0"));
    }

    #[test]
    fn file_name_requires_directory_sync() {
        let ops = vec![
            FileOp::Create(file("new")),
            write("new", 0, "n"),
            FileOp::Sync(file("new")),
            FileOp::Rename(file("new"), "named".into()),
        ];
        let mut lost = disk_with(ops.clone());
        lost.crash(CrashOutcome::NOTHING);
        assert_eq!((text(&lost, "new"), text(&lost, "named")), (None, None));
        let mut halfway = disk_with(ops);
        halfway.crash(CrashOutcome { names: 1, ..CrashOutcome::NOTHING });
        assert_eq!((text(&halfway, "new").as_deref(), text(&halfway, "named")), (Some("n"), None));
    }

    #[test]
    fn pending_batch_may_be_synced_before_crash() {
        let mut disk = disk_with(Vec::new());
        disk.submit([write("log", 3, "d"), FileOp::Sync(file("log")), write("log", 4, "e")]);
        let mut early = disk.clone();
        early.crash(CrashOutcome { reached: 1, ..CrashOutcome::NOTHING });
        assert_eq!(text(&early, "log").as_deref(), Some("abc"));
        disk.crash(CrashOutcome { reached: 3, ..CrashOutcome::NOTHING });
        assert_eq!(text(&disk, "log").as_deref(), Some("abcd"));
    }

    #[test]
    fn crash_undoes_unsynced_removal() {
        let mut disk = disk_with(vec![FileOp::Remove(file("log"))]);
        assert_eq!(text(&disk, "log"), None);
        disk.crash(CrashOutcome::NOTHING);
        assert_eq!(text(&disk, "log").as_deref(), Some("abc"));
    }

    #[test]
    fn full_disk_writes_partially_then_fails() {
        let mut disk = disk_with(Vec::new());
        disk.set_free_space(Some(2));
        disk.submit([write("log", 1, "XY"), write("log", 3, "def"), FileOp::Sync(file("log"))]);
        disk.submit([write("log", 0, "Z")]);
        assert_eq!(disk.complete(), Err(DiskFull));
        assert_eq!(text(&disk, "log").as_deref(), Some("aXYde"));
        disk.crash(CrashOutcome::NOTHING);
        assert_eq!(text(&disk, "log").as_deref(), Some("abc"));
        disk.set_free_space(None);
        disk.submit([write("log", 3, "def")]);
        assert_eq!(disk.complete(), Ok(()));
        assert_eq!(text(&disk, "log").as_deref(), Some("abcdef"));
    }

    #[test]
    fn flip_and_copy_use_durable_state() {
        let mut disk = disk_with(vec![write("log", 3, "d")]);
        let copy = disk.durable_copy();
        assert_eq!(text(&copy, "log").as_deref(), Some("abc"));
        assert!(disk.flip_byte(&file("log"), 1));
        assert!(!disk.flip_byte(&file("log"), 3), "the byte is not durable");
        disk.crash(CrashOutcome::ALL);
        let read = disk.read(&file("log"));
        assert_eq!(read.as_deref(), Some([b'a', !b'b', b'c', b'd'].as_slice()));
        assert_eq!(text(&copy, "log").as_deref(), Some("abc"));
    }

    #[test]
    fn set_len_truncates_and_zero_fills() {
        let ops = vec![FileOp::SetLen(file("log"), 2), FileOp::SetLen(file("log"), 4)];
        assert_eq!(text(&disk_with(ops), "log").as_deref(), Some("ab\0\0"));
    }
}
