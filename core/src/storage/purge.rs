//! Selects the old snapshots and logs that can be purged.
//!
//! Enough files are kept to recover from each of the newest intact snapshots: the log with the
//! first transaction after the oldest of them, and all later logs. The driver schedules purges and
//! deletes the files. Source: ZooKeeper's `PurgeTxnLog`.

use alloc::vec::Vec;

use simd_adler32::Adler32;

use super::names::{FileId, FileKind, StorageDir};
use super::ops::FileOp;
use super::snapshot::SEAL_LEN;
use crate::limits::REPLACED_KEPT;
use crate::sorted::{sort, sort_by};
use crate::types::Zxid;

/// The files that a purge will delete, oldest first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PurgePlan {
    /// The snapshots to delete.
    pub snapshots: Vec<FileId>,
    /// The logs to delete, which only the deleted snapshots need.
    pub logs: Vec<FileId>,
    /// The zxid of the oldest retained snapshot, or `None` if there are too few intact snapshots to
    /// purge anything.
    pub oldest: Option<Zxid>,
}

impl PurgePlan {
    /// Plans a purge that retains `keep` intact snapshots. `files` must list both data directories.
    /// `is_intact` is called only for the newest snapshots; a corrupt one does not count towards
    /// `keep`.
    pub fn plan(
        files: &[FileId],
        keep: usize,
        is_intact: &mut dyn FnMut(&FileId) -> bool,
    ) -> PurgePlan {
        let mut snapshots = Vec::new();
        let mut logs = Vec::new();
        for file in files.iter().filter(|file| file.folder == StorageDir::for_file_name(&file.name))
        {
            match FileKind::from_name(&file.name) {
                FileKind::Snapshot(zxid) => snapshots.push((zxid, file)),
                FileKind::Log(zxid) => logs.push((zxid, file)),
                // Recovery needs all files to finish the interrupted operation.
                FileKind::Syncing(_) | FileKind::Truncating(_) => return PurgePlan::default(),
                FileKind::AcceptedEpoch
                | FileKind::CurrentEpoch
                | FileKind::Mark
                | FileKind::Temporary
                | FileKind::Other => {}
            }
        }

        sort(&mut snapshots);
        sort(&mut logs);
        let Some(oldest) = oldest_retained_snapshot(&snapshots, keep.max(1), is_intact) else {
            return PurgePlan::default();
        };

        // A fuzzy ZooKeeper snapshot is consistent only after replaying the later transactions,
        // which start in the newest log that begins at or before it.
        let first_log = logs.iter().map(|(start, _)| *start).rfind(|start| *start <= oldest);
        let older = |files: Vec<(Zxid, &FileId)>, than: Zxid| {
            let older = files.into_iter().take_while(|(zxid, _)| *zxid < than);
            older.map(|(_, file)| file.clone()).collect()
        };
        PurgePlan {
            snapshots: older(snapshots, oldest),
            logs: older(logs, first_log.unwrap_or(Zxid::ZERO)),
            oldest: Some(oldest),
        }
    }

    /// Returns whether there is nothing to delete.
    pub fn is_empty(&self) -> bool {
        self.snapshots.is_empty() && self.logs.is_empty()
    }

    /// Returns the delete operations. Snapshots go before their logs, so an interruption is safe.
    pub fn ops(&self) -> impl Iterator<Item = FileOp> + '_ {
        let snapshots = self.snapshots.iter().cloned().map(FileOp::Remove);
        let logs = self.logs.iter().cloned().map(FileOp::Remove);
        let snapshots = snapshots.chain([FileOp::SyncFolder(StorageDir::Data)]);
        snapshots.chain(logs).chain([FileOp::SyncFolder(StorageDir::Log)])
    }
}

/// Returns the `replaced.*` files to delete, keeping the [`REPLACED_KEPT`] newest generations. The
/// files that the snapshot `just_installed` superseded are always kept.
pub fn replaced_files_to_purge(files: &[FileId], just_installed: Option<Zxid>) -> Vec<FileId> {
    let mut histories: Vec<Zxid> = files.iter().filter_map(FileId::replaced_by).collect();
    let rank = |zxid: &Zxid| (Some(*zxid) == just_installed, *zxid);
    sort_by(&mut histories, |a, b| rank(a) < rank(b));
    histories.dedup();
    histories.truncate(histories.len().saturating_sub(REPLACED_KEPT));
    let is_excess = |file: &&FileId| file.replaced_by().is_some_and(|by| histories.contains(&by));
    files.iter().filter(is_excess).cloned().collect()
}

/// Returns the `keep`-th newest intact snapshot. Compressed and plain copies count as one.
fn oldest_retained_snapshot(
    snapshots: &[(Zxid, &FileId)],
    keep: usize,
    is_intact: &mut dyn FnMut(&FileId) -> bool,
) -> Option<Zxid> {
    let mut kept: Vec<Zxid> = Vec::new();
    for (zxid, file) in snapshots.iter().rev() {
        if kept.last() != Some(zxid) && is_intact(file) {
            kept.push(*zxid);
        }
        if kept.len() == keep {
            return Some(*zxid);
        }
    }
    None
}

/// Verifies a snapshot's final checksum, which covers all preceding bytes, without parsing or
/// buffering the file.
#[derive(Clone, Default)]
pub struct SnapshotVerifier {
    sum: Adler32,
    /// The most recent bytes, which may turn out to be the final checksum.
    last: Vec<u8>,
}

impl SnapshotVerifier {
    /// Feeds the next chunk of the file.
    pub fn push(&mut self, piece: &[u8]) {
        self.last.extend_from_slice(piece);
        let before = self.last.len().saturating_sub(SEAL_LEN);
        self.sum.write(&self.last[..before]);
        self.last.drain(..before);
    }

    /// Returns whether the input ends with a valid checksum of all preceding bytes.
    pub fn is_valid(&self) -> bool {
        self.last == super::snapshot::encode_section_checksum(self.sum.finish())
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::{String, ToString};

    use super::*;
    use crate::storage::snapshot::encode_file;
    use crate::tree::Database;

    fn files(names: &str) -> Vec<FileId> {
        let names = names.split_whitespace();
        names
            .map(|name| FileId { folder: StorageDir::for_file_name(name), name: name.into() })
            .collect()
    }

    /// Returns the files that a purge deletes, given that the `damaged` snapshots are corrupt.
    fn purged(names: &str, keep: usize, damaged: &str) -> String {
        let mut is_intact = |file: &FileId| !damaged.split_whitespace().any(|it| it == file.name);
        let purge = PurgePlan::plan(&files(names), keep, &mut is_intact);
        let gone = purge.snapshots.iter().chain(&purge.logs).map(FileId::to_string);
        gone.collect::<Vec<String>>().join(" ")
    }

    #[test]
    fn keeps_logs_needed_by_retained_snapshots() {
        let all = "snapshot.0 log.1 snapshot.9 log.a snapshot.14 log.15 snapshot.1e log.1f";
        assert_eq!(purged(all, 3, ""), "snapshot.0");
        assert_eq!(purged(all, 2, ""), "snapshot.0 snapshot.9 log.1");
        assert_eq!(purged(all, 1, ""), "snapshot.0 snapshot.9 snapshot.14 log.1 log.a");
        assert_eq!(purged(all, 4, ""), "");
        assert_eq!(purged(all, 5, ""), "");
        // One log can span several snapshots, for example when the write queue is long.
        assert_eq!(
            purged("snapshot.5 log.1 snapshot.9 snapshot.a", 1, ""),
            "snapshot.5 snapshot.9"
        );
        assert_eq!(purged("snapshot.5 snapshot.9 log.a", 1, ""), "snapshot.5");
    }

    #[test]
    fn keeps_log_that_spans_the_oldest_snapshot() {
        let across = "snapshot.5 log.1 log.6 snapshot.8 log.c";
        assert_eq!(purged(across, 1, ""), "snapshot.5 log.1");
        let next_epoch = "log.1 snapshot.5 log.100000001";
        assert_eq!(purged(next_epoch, 1, ""), "");
    }

    #[test]
    fn a_damaged_snapshot_is_not_counted() {
        let all = "snapshot.0 log.1 snapshot.9 log.a snapshot.14 log.15 snapshot.1e log.1f";
        assert_eq!(purged(all, 1, "snapshot.1e"), "snapshot.0 snapshot.9 log.1");
        assert_eq!(purged(all, 3, "snapshot.1e"), "");
        assert_eq!(purged(all, 1, "snapshot.0 snapshot.9 snapshot.14 snapshot.1e"), "");
        let compressed = "snapshot.1 snapshot.9 snapshot.9.gz snapshot.a";
        assert_eq!(purged(compressed, 2, ""), "snapshot.1");
        assert_eq!(purged(compressed, 2, "snapshot.9"), "snapshot.1");
    }

    #[test]
    fn skips_interrupted_changes_and_unknown_files() {
        assert_eq!(purged("snapshot.0 snapshot.9 truncating.9", 1, ""), "");
        assert_eq!(purged("snapshot.0 snapshot.9 syncing.9", 1, ""), "");
        let others = "snapshot.0 snapshot.9 snapshot.old log.txt acceptedEpoch tmp.snapshot.3";
        assert_eq!(purged(others, 1, ""), "snapshot.0");
        assert_eq!(purged("", 1, ""), "");
        assert_eq!(purged("log.1 log.2", 1, ""), "");
    }

    #[test]
    fn keeps_only_newest_replaced_files() {
        let all = files(
            "replaced.2.log.1 replaced.2.snapshot.0 replaced.9.snapshot.2 replaced.10.snapshot.9 \
             replaced.1.notes snapshot.10",
        );
        assert_eq!(replaced_files_to_purge(&all, None), all[..2]);
        assert_eq!(replaced_files_to_purge(&all, Some(Zxid(2))), all[2..3]);
        assert_eq!(replaced_files_to_purge(&all[2..], None), []);
    }

    #[test]
    fn final_checksum_detects_corruption() {
        let bytes: Vec<u8> = encode_file(&Database::initial()).flatten().collect();
        let sealed = |bytes: &[u8], piece: usize| {
            let mut check = SnapshotVerifier::default();
            bytes.chunks(piece).for_each(|piece| check.push(piece));
            check.is_valid()
        };
        for piece in [1, 7, 100, bytes.len()] {
            assert!(sealed(&bytes, piece));
        }
        assert!(!sealed(&bytes[..bytes.len() - 1], 7));
        assert!(!sealed(&[], 7));
        for at in [0, 100, bytes.len() - 1] {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(!sealed(&changed, 7), "byte {at}");
        }
    }
}
