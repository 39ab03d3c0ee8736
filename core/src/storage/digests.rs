//! Compares the digests in snapshots and logs with the tree during a replay.
//!
//! Within an epoch, a missing transaction shows as a gap in the zxids. At the end of an epoch, only
//! the next transaction's digest reveals it. Source: ZooKeeper's `DataTree.compareDigest` and
//! `compareSnapshotDigests`.

use crate::tree::{Database, Znode, path};
use crate::txn::{LogRecord, Txn};
use crate::types::Zxid;

/// Verifies tree digests during log replay.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DigestCheck {
    /// The digest of a fuzzy snapshot, until the replay reaches its zxid.
    pending: Option<(Zxid, u64)>,
    /// The first transaction in the current sequence of digest mismatches.
    first_mismatch: Option<Zxid>,
    /// Whether a log file with a new epoch was opened since the last digest comparison.
    after_epoch_change: bool,
}

impl DigestCheck {
    /// Starts verification from a snapshot and the digest stored in its file.
    pub fn new(snapshot: &Database, digest: Option<(Zxid, u64)>) -> DigestCheck {
        // A new leader's snapshot has the digest of an earlier zxid, which ZooKeeper ignores.
        let pending = digest.filter(|(zxid, _)| *zxid >= snapshot.last_zxid);
        let mut check = DigestCheck { pending, first_mismatch: None, after_epoch_change: false };
        check.compare_snapshot(snapshot);
        check
    }

    /// Notes the start of a log file. Call this before applying the file's first record.
    pub fn start_log(&mut self, last: Zxid, first: Zxid) {
        self.after_epoch_change |= first.0 != last.0.wrapping_add(1);
    }

    /// Compares digests after `record` was applied. Returns true if they matched until a log
    /// started a new epoch and now differ, which means that the end of the previous epoch is
    /// missing.
    pub fn detects_missing_transactions(
        &mut self,
        database: &Database,
        record: &LogRecord,
    ) -> bool {
        self.compare_snapshot(database);
        if self.pending.is_some() {
            return false;
        }
        let Some(digest) = record.digest else { return false };

        let agreed = self.first_mismatch.is_none();
        self.compare(database, digest);

        // A snapshot from a ZooKeeper leader may contain later transactions than its name implies.
        let is_later = |znode: &Znode| znode.mzxid.max(znode.pzxid) > record.zxid();
        core::mem::take(&mut self.after_epoch_change)
            && agreed
            && self.first_mismatch.is_some()
            && !database.tree.entries().any(|(_, znode)| is_later(znode))
            && !may_have_wrong_digest(database, record)
    }

    /// Returns the first transaction of the current run of digest mismatches, if any.
    pub fn first_mismatch(&self) -> Option<Zxid> {
        self.first_mismatch
    }

    /// Returns the last zxid in a fuzzy snapshot, if the replay has not reached it yet.
    pub fn pending_snapshot_zxid(&self) -> Option<Zxid> {
        self.pending.map(|(zxid, _)| zxid)
    }

    fn compare_snapshot(&mut self, database: &Database) {
        if let Some((_, digest)) = self.pending.take_if(|(zxid, _)| *zxid <= database.last_zxid) {
            self.compare(database, digest);
        }
    }

    fn compare(&mut self, database: &Database, digest: u64) {
        if digest == database.tree.digest() {
            self.first_mismatch = None;
        } else {
            self.first_mismatch.get_or_insert(database.last_zxid);
        }
    }
}

/// Returns whether a ZooKeeper leader can have given the first transaction of its epoch a wrong
/// digest. It hashes paths in the JVM's default charset, and tracks a change of the root's data
/// apart from one of its children.
fn may_have_wrong_digest(database: &Database, record: &LogRecord) -> bool {
    let sets_root = |part: &Txn| matches!(part, Txn::SetData { path, .. } if **path == *path::ROOT);
    matches!(&record.txn, Txn::Multi(parts) if parts.iter().any(sets_root))
        || !database.tree.has_ascii_paths()
}
