//! Filters the redundant proposals and commits that a ZooKeeper leader can send.
//!
//! - `LearnerHandler` starts forwarding before it reads the zxid for SNAP, so the transactions in
//!   between arrive both in the snapshot and after it.
//! - Since 3.9.0, `PrepRequestProcessor` answers a write that it cannot parse with an error
//!   transaction that reuses the previous zxid, which is `(e,0)` at the start of an epoch.

use super::txn_update::decode_record;
use crate::txn::Txn;
use crate::types::Zxid;
use crate::wire::quorum::{PacketKind, QuorumPacket};

/// Detects redundant packets on one connection to the leader.
#[derive(Clone, Copy, Debug, Hash, Default)]
pub(super) struct DuplicateFilter {
    /// The zxids that the learner is known to hold when synchronization begins, inclusive.
    held: Option<(Zxid, Zxid)>,
    /// The zxid of the last error transaction that was skipped.
    error: Option<Zxid>,
    /// The zxid of the last COMMIT.
    commit: Option<Zxid>,
}

impl DuplicateFilter {
    /// Records that synchronization starts from `base`. A snapshot contains all earlier
    /// transactions. A log is only known to contain those of `base`'s epoch: it may have diverged
    /// in an earlier one.
    pub(super) fn start_from(&mut self, base: Zxid, is_snapshot: bool) {
        let first = if is_snapshot { Zxid::ZERO } else { Zxid::new(base.epoch(), 0) };
        self.held = Some((first, base));
    }

    /// Returns whether `packet` must be skipped. `last_held` is the learner's last zxid.
    pub(super) fn should_skip(&mut self, packet: &QuorumPacket, last_held: Zxid) -> bool {
        let zxid = packet.zxid;
        let is_held = self.held.is_some_and(|(first, last)| (first..=last).contains(&zxid));
        match packet.kind {
            PacketKind::Proposal | PacketKind::Inform | PacketKind::InformAndActivate => {
                let is_reused =
                    zxid == last_held || (zxid.counter() == 0 && !zxid.follows(last_held));
                let is_error =
                    || decode_record(packet).is_ok_and(|it| matches!(it.txn, Txn::Error(_)));
                if is_reused && is_error() {
                    self.error = Some(zxid);
                    return true;
                }
                is_held
            }
            PacketKind::Commit | PacketKind::CommitAndActivate => {
                let is_repeated = self.commit.replace(zxid) == Some(zxid);
                // The first COMMIT of a reused zxid belongs to the original transaction.
                let has_no_record = is_repeated || zxid.counter() == 0;
                is_held || (self.error == Some(zxid) && has_no_record)
            }
            _ => false,
        }
    }
}
