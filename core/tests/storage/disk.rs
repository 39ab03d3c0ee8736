//! A simulated disk that loses unsynced data in a crash.
//!
//! File contents and directory entries become durable independently, as on a real file system. IO
//! errors and bit flips are not modeled.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use zablab_core::prng::Prng;
use zablab_core::storage::txnlog::SECTOR_LEN;
use zablab_core::storage::{FileId, FileOp, ReadError, StorageDir, slice_at};

/// The kind of crash, which determines how much unsynced data is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crash {
    /// The process dies. Unsynced writes remain in the page cache.
    Process,
    /// The power fails. For each file and directory, a prefix of the unsynced operations survives,
    /// and the next write may be torn.
    Power,
    /// The power fails. Any subset of the unsynced sectors and directory operations survives.
    PowerAnyOrder,
}

#[derive(Clone, Default)]
struct Inode {
    durable: Vec<u8>,
    pending: Vec<Change>,
}

#[derive(Clone)]
enum Change {
    Write(usize, Bytes),
    SetLen(usize),
}

#[derive(Clone)]
enum Entry {
    Link(String, usize),
    Unlink(String),
    Rename(String, String, usize),
}

#[derive(Clone, Default)]
struct DirState {
    durable: BTreeMap<String, usize>,
    pending: Vec<Entry>,
}

/// A simulated disk with a data directory and a log directory.
#[derive(Clone, Default)]
pub struct Disk {
    inodes: Vec<Inode>,
    data: DirState,
    log: DirState,
}

impl Change {
    /// Applies the change to a random subset of sectors. Sectors are written atomically, so a write
    /// survives only if all earlier writes to its sector do.
    fn apply_some_sectors(
        &self,
        content: &mut Vec<u8>,
        lost: &mut BTreeSet<usize>,
        rng: &mut Prng,
    ) {
        let Change::Write(at, bytes) = self else { return self.apply(content) };
        let (len, end) = (SECTOR_LEN as usize, at + bytes.len());
        for sector in at / len..end.div_ceil(len) {
            if rng.index(3) == 0 {
                lost.insert(sector);
            }
            let (from, to) = ((sector * len).max(*at), ((sector + 1) * len).min(end));
            if !lost.contains(&sector) {
                Change::Write(from, bytes.slice(from - at..to - at)).apply(content);
            }
        }
    }

    fn apply(&self, content: &mut Vec<u8>) {
        match self {
            Change::Write(at, bytes) => {
                let end = at + bytes.len();
                content.resize(content.len().max(end), 0);
                content[*at..end].copy_from_slice(bytes);
            }
            Change::SetLen(len) => content.resize(*len, 0),
        }
    }
}

impl Entry {
    fn apply(&self, names: &mut BTreeMap<String, usize>) {
        match self {
            Entry::Link(name, inode) => {
                names.insert(name.clone(), *inode);
            }
            Entry::Unlink(name) => {
                names.remove(name);
            }
            Entry::Rename(from, to, inode) => {
                names.remove(from);
                names.insert(to.clone(), *inode);
            }
        }
    }
}

impl DirState {
    fn names(&self) -> BTreeMap<String, usize> {
        let mut names = self.durable.clone();
        self.pending.iter().for_each(|entry| entry.apply(&mut names));
        names
    }
}

impl Disk {
    /// Lists all files, including those with unsynced directory entries.
    pub fn list(&self) -> Vec<FileId> {
        let folders = [(StorageDir::Data, &self.data), (StorageDir::Log, &self.log)];
        let names = folders.into_iter().flat_map(|(folder, state)| {
            state.names().into_keys().map(move |name| FileId { folder, name })
        });
        names.collect()
    }

    /// Reads up to `len` bytes at offset `at`, including unsynced writes.
    pub fn read(&self, file: &FileId, at: u64, len: usize) -> Result<Bytes, ReadError> {
        let names = self.folder(file.folder).names();
        let Some(inode) = names.get(&file.name) else {
            return Err(ReadError { message: format!("no file {file}") });
        };
        let Inode { durable, pending } = &self.inodes[*inode];
        let mut content = durable.clone();
        pending.iter().for_each(|change| change.apply(&mut content));
        Ok(slice_at(&content.into(), at, len))
    }

    /// Executes one file operation.
    pub fn run(&mut self, op: &FileOp) {
        match op {
            FileOp::Create(file) => match self.find(file) {
                Some(inode) => self.inodes[inode].pending.push(Change::SetLen(0)),
                None => {
                    self.inodes.push(Inode::default());
                    let link = Entry::Link(file.name.clone(), self.inodes.len() - 1);
                    self.dir_mut(file.folder).pending.push(link);
                }
            },
            FileOp::WriteAt(file, at, bytes) => {
                let write = Change::Write(usize::try_from(*at).unwrap(), bytes.clone());
                self.change(file, write);
            }
            FileOp::SetLen(file, len) => {
                self.change(file, Change::SetLen(usize::try_from(*len).unwrap()));
            }
            FileOp::Sync(file) => {
                let inode = self.expect_inode(file);
                let Inode { durable, pending } = &mut self.inodes[inode];
                pending.drain(..).for_each(|change| change.apply(durable));
            }
            FileOp::Rename(file, to) => {
                let inode = self.expect_inode(file);
                let rename = Entry::Rename(file.name.clone(), to.clone(), inode);
                self.dir_mut(file.folder).pending.push(rename);
            }
            FileOp::Remove(file) => {
                self.expect_inode(file);
                let unlink = Entry::Unlink(file.name.clone());
                self.dir_mut(file.folder).pending.push(unlink);
            }
            FileOp::SyncFolder(folder) => {
                let DirState { durable, pending } = self.dir_mut(*folder);
                pending.drain(..).for_each(|entry| entry.apply(durable));
            }
        }
    }

    /// Simulates a crash by discarding unsynced data according to `crash`.
    pub fn crash(&mut self, crash: Crash, rng: &mut Prng) {
        if crash == Crash::Process {
            return;
        }
        for Inode { durable, pending } in &mut self.inodes {
            if crash == Crash::PowerAnyOrder {
                let lost = &mut BTreeSet::new();
                pending.drain(..).for_each(|change| change.apply_some_sectors(durable, lost, rng));
                continue;
            }
            let kept = rng.index(pending.len() + 1);
            let mut changes = pending.drain(..);
            changes.by_ref().take(kept).for_each(|change| change.apply(durable));
            if let Some(Change::Write(at, bytes)) = changes.next() {
                let torn = bytes.slice(..rng.index(bytes.len().max(1)));
                Change::Write(at, torn).apply(durable);
            }
        }
        for DirState { durable, pending } in [&mut self.data, &mut self.log] {
            let kept = rng.index(pending.len() + 1);
            for (at, entry) in pending.drain(..).enumerate() {
                let stays = match crash {
                    Crash::PowerAnyOrder => rng.index(2) == 0,
                    Crash::Power | Crash::Process => at < kept,
                };
                if stays {
                    entry.apply(durable);
                }
            }
        }
    }

    fn change(&mut self, file: &FileId, change: Change) {
        let inode = self.expect_inode(file);
        self.inodes[inode].pending.push(change);
    }

    fn find(&self, file: &FileId) -> Option<usize> {
        self.folder(file.folder).names().get(&file.name).copied()
    }

    fn expect_inode(&self, file: &FileId) -> usize {
        self.find(file).unwrap_or_else(|| panic!("file {file} does not exist"))
    }

    fn folder(&self, folder: StorageDir) -> &DirState {
        match folder {
            StorageDir::Data => &self.data,
            StorageDir::Log => &self.log,
            StorageDir::Config => unreachable!("these tests do not write config files"),
        }
    }

    fn dir_mut(&mut self, folder: StorageDir) -> &mut DirState {
        match folder {
            StorageDir::Data => &mut self.data,
            StorageDir::Log => &mut self.log,
            StorageDir::Config => unreachable!("these tests do not write config files"),
        }
    }
}
