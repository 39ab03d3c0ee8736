//! The files that hold transactions, and how a change of the history ends: at the write itself, or
//! at the start after a crash.

use alloc::vec::Vec;

use super::names::{FileId, Folder};
use super::ops::FileOp;
use super::txnlog;
use crate::sorted::SortedSet;
use crate::types::Zxid;

/// The files that hold transactions, in their order.
#[derive(Clone, PartialEq, Eq, Debug, Hash, Default)]
pub(super) struct Listing {
    /// Snapshots by the zxid in their name.
    pub(super) snapshots: SortedSet<(Zxid, FileId)>,
    /// Logs by the zxid in their name, that of their first record.
    pub(super) logs: SortedSet<(Zxid, FileId)>,
}

impl Listing {
    /// What a cut does once its marker is durable; recovery does the same.
    ///
    /// Newest first, so that even a reader that does not know the marker finds a prefix.
    pub(super) fn finish_truncate(
        &mut self,
        after: Zxid,
        cuts: &[(FileId, u64)],
        ops: &mut Vec<FileOp>,
    ) {
        remove_if(&mut self.snapshots, |zxid| zxid > after, ops);
        ops.push(FileOp::SyncFolder(Folder::Data));
        remove_if(&mut self.logs, |zxid| zxid > after, ops);
        ops.push(FileOp::SyncFolder(Folder::Log));
        let remains = |file: &FileId| file.log_start().is_some_and(|first| first <= after);
        let cuts: Vec<_> = cuts.iter().filter(|(file, _)| remains(file)).cloned().collect();
        self.cut(&cuts, ops);
        ops.push(FileOp::Remove(FileId::truncating(after)));
        ops.push(FileOp::SyncFolder(Folder::Data));
    }

    /// What an installation does once the snapshot has its name, `file`; recovery does the same.
    ///
    /// Old logs and snapshots get names that nobody reads: a leader has overruled them, also where
    /// their zxids are greater, but an operator may want to go back to them.
    pub(super) fn finish_install(&mut self, zxid: Zxid, file: FileId, ops: &mut Vec<FileOp>) {
        let aside =
            |(_, old): &(Zxid, FileId)| FileOp::Rename(old.clone(), old.replaced_name(zxid));
        ops.push(FileOp::SyncFolder(Folder::Data));
        ops.extend(self.logs.iter().rev().map(aside));
        self.logs = SortedSet::new();
        ops.push(FileOp::SyncFolder(Folder::Log));
        ops.extend(self.snapshots.iter().rev().filter(|(_, old)| *old != file).map(aside));
        self.snapshots = SortedSet::from([(zxid, file)]);
        ops.push(FileOp::SyncFolder(Folder::Data));
        ops.push(FileOp::Remove(FileId::syncing(zxid)));
        ops.push(FileOp::SyncFolder(Folder::Data));
    }

    /// Cuts logs at exact bytes; a log of which nothing is left goes.
    pub(super) fn cut(&mut self, cuts: &[(FileId, u64)], ops: &mut Vec<FileOp>) {
        for (file, length) in cuts {
            if *length > txnlog::HEADER_LEN {
                ops.push(FileOp::SetLen(file.clone(), *length));
                ops.push(FileOp::Sync(file.clone()));
            } else {
                self.logs.retain(|(_, log)| log != file);
                ops.push(FileOp::Remove(file.clone()));
                ops.push(FileOp::SyncFolder(Folder::Log));
            }
        }
    }
}

fn remove_if(
    files: &mut SortedSet<(Zxid, FileId)>,
    goes: impl Fn(Zxid) -> bool,
    ops: &mut Vec<FileOp>,
) {
    for (_, file) in files.iter().rev().filter(|(zxid, _)| goes(*zxid)) {
        ops.push(FileOp::Remove(file.clone()));
    }
    files.retain(|(zxid, _)| !goes(*zxid));
}
