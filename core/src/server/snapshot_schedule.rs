//! Decides when a server takes its next background snapshot.
//!
//! Source: ZooKeeper's `SyncRequestProcessor.shouldSnapshot`.

use super::old_revisions;
use crate::config::Config;
use crate::prng::Prng;
use crate::tree::DataTree;
use crate::txn::LogRecord;
use crate::types::Zxid;

/// The least log between two proportional snapshots, so that a small tree is not written often.
const PROPORTIONAL_BYTES_MIN: u64 = 1 << 20;
/// The size of a znode in a snapshot, without its path and data.
const ZNODE_BYTES: u64 = 76;

/// A number of transactions and their total size.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct LogVolume {
    pub(super) count: u64,
    pub(super) bytes: u64,
}

/// Tracks when the next background snapshot is due.
#[derive(Clone, Debug, Hash)]
pub(super) struct SnapshotSchedule {
    /// The transactions applied since the last snapshot.
    applied: LogVolume,
    /// A snapshot is due when `applied` reaches either of these values.
    threshold: LogVolume,
    is_running: bool,
    /// The zxid of the newest snapshot, if it is known.
    pub(super) newest: Option<Zxid>,
    /// Whether a snapshot is due regardless of the threshold.
    is_requested: bool,
    /// Set only in old revisions, see [`old_revisions::skips_replayed_transactions`].
    skips_replayed: bool,
    /// Set only in old revisions, see [`old_revisions::counts_syncs`].
    counts_syncs: bool,
}

impl SnapshotSchedule {
    pub(super) fn new(config: &Config, prng: &mut Prng, newest: Option<Zxid>) -> SnapshotSchedule {
        SnapshotSchedule {
            applied: LogVolume::default(),
            threshold: random_threshold(config, prng),
            is_running: false,
            newest,
            is_requested: false,
            skips_replayed: old_revisions::skips_replayed_transactions(config.revision),
            counts_syncs: old_revisions::counts_syncs(config),
        }
    }

    /// Counts a transaction that was applied to the tree. That of a sync counts only with its size,
    /// so that readers do not fill the disk with snapshots of an unchanged tree.
    pub(super) fn on_applied(&mut self, record: &LogRecord) {
        if !record.is_noop() || self.counts_syncs {
            self.applied.count += 1;
        }
        self.applied.bytes += record.encoded.len() as u64;
    }

    /// Counts a transaction that was applied between two roles.
    pub(super) fn on_fast_forwarded(&mut self, record: &LogRecord) {
        if self.skips_replayed {
            return;
        }
        self.on_applied(record);
    }

    /// Counts the transactions that recovery replayed.
    pub(super) fn on_recovered(&mut self, replayed: LogVolume) {
        if self.skips_replayed {
            return;
        }
        self.applied = replayed;
    }

    /// Makes a snapshot due, unless the newest one is already at `zxid`.
    pub(super) fn request(&mut self, zxid: Zxid) {
        self.is_requested = self.newest != Some(zxid);
    }

    /// Returns whether a snapshot should start now. At most one runs at a time.
    pub(super) fn is_due(&self, tree: &DataTree, config: &Config) -> bool {
        let is_full = self.applied.count >= self.threshold.count
            || self.applied.bytes >= self.threshold.bytes;
        let tree_bytes = tree.data_size() + ZNODE_BYTES * tree.node_count();
        let outweighs_tree = config.has_proportional_snapshots
            && self.applied.bytes >= tree_bytes.max(PROPORTIONAL_BYTES_MIN);
        !self.is_running && (is_full || outweighs_tree || self.is_requested)
    }

    /// Records the start of a snapshot at `zxid`, and starts counting toward the next one.
    pub(super) fn on_started(&mut self, zxid: Zxid, config: &Config, prng: &mut Prng) {
        self.applied = LogVolume::default();
        self.threshold = random_threshold(config, prng);
        self.is_running = true;
        self.newest = Some(zxid);
        self.is_requested = false;
    }

    /// Records the end of the running snapshot, whether or not it succeeded.
    pub(super) fn on_ended(&mut self) {
        self.is_running = false;
    }
}

/// Returns the transaction count and byte size at which the next snapshot is due. Both are between
/// half and all of their limit, randomized so that servers do not snapshot simultaneously.
fn random_threshold(config: &Config, prng: &mut Prng) -> LogVolume {
    let half = (config.snap_count / 2).max(1);
    let count = half + prng.below(half);
    let Some(bytes_max) = config.snap_bytes else { return LogVolume { count, bytes: u64::MAX } };

    let share = u128::from(bytes_max) * u128::from(count) / u128::from(2 * half);
    LogVolume { count, bytes: u64::try_from(share).unwrap_or(u64::MAX) }
}
