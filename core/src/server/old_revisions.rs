//! What the state that all roles share did differently in revisions 1 to 3, or in the first
//! revision of the safer defaults. Only stored runs and recordings use it.
//!
//! Each condition here is false in a real server.

use crate::config::{Config, Revision};

/// Every server showed its clients the zxid `(e,0)` once it served epoch `e`, not only the leader.
pub(super) fn learners_report_epoch_start(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// Only clients saw the zxid `(e,0)`. Votes, ACKEPOCH and snapshots had the last transaction's.
pub(super) fn hides_epoch_start(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// The zxid `(e,0)` outlived the replacement of the tree after SNAP or TRUNC.
pub(super) fn keeps_epoch_start(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// Only the number and the size of the transactions made a snapshot due.
pub(super) fn ignores_snapshot_requests(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// In revisions 1 and 2, transactions that recovery replayed or that were applied between roles
/// did not count toward `snapCount`.
pub(super) fn skips_replayed_transactions(revision: Revision) -> bool {
    revision.number() < 3
}

/// The empty transaction of a sync counted toward `snapCount`.
pub(super) fn counts_syncs(config: &Config) -> bool {
    config.has_first_defaults_revision()
}

/// Once a configuration was proposed, even earlier proposals needed a quorum of it.
pub(super) fn needs_new_quorum_early(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// A promoted observer counted only after it had connected as a follower. It learned of its
/// promotion from the votes in an election.
pub(super) fn ignores_promoted_observers(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}
