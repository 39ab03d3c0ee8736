//! Injected bugs in followers and observers.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use alloc::boxed::Box;

use super::LeaderConnection;
use super::broadcast::Broadcast;
use crate::injected_bugs::Bug;
use crate::request::Request;
use crate::request::sessions::SessionTracker;
use crate::server::Context;
use crate::trace::{Event, SyncMode};
use crate::tree::Database;
use crate::types::{Epoch, MonoTime, SessionId, WriteSeq, Zxid};
use crate::zab::packet;

impl Context<'_> {
    /// Returns whether any bug is injected. Several make the tree differ from the disk, which a
    /// reload would repair before it does harm.
    pub(super) fn needs_tree_for_bugs(&self) -> bool {
        Bug::ALL.iter().any(|bug| self.has_bug(*bug))
    }

    /// M07: reports a DIFF's final zxid as logged before its transactions have arrived.
    pub(super) fn inject_early_diff_zxid(&mut self, mode: SyncMode, zxid: Zxid) {
        if mode == SyncMode::Diff && self.has_bug(Bug::EarlyDiffZxid) {
            self.store.set_last_logged(zxid);
        }
    }

    /// Mishandles a received snapshot. M41 sets every ACL reference count to one. M08 installs the
    /// snapshot before NEWLEADER, in memory only.
    pub(super) fn inject_snapshot_bugs(&mut self, snapshot: &mut Database) {
        if self.has_bug(Bug::WrongAclRefCounts) {
            snapshot.tree.corrupt_acl_ref_counts();
        }
        if self.has_bug(Bug::EarlySnapshotInstall) {
            self.store.replace_without_persisting(snapshot.clone());
        }
    }

    /// M02, M14: returns whether to acknowledge NEWLEADER although currentEpoch is not durable. M02
    /// does not wait for the write `ticket`, and with M14 that write does not include the epoch.
    pub(super) fn inject_ack_without_epoch(&self, ticket: WriteSeq) -> bool {
        self.has_bug(Bug::NewLeaderAckBeforeFsync)
            || (self.has_bug(Bug::EpochAtUpToDate) && self.store.is_durable(ticket))
    }

    /// M14: writes currentEpoch at UPTODATE, after NEWLEADER was acknowledged.
    pub(super) fn inject_epoch_at_up_to_date(&mut self, epoch: Epoch) {
        if self.has_bug(Bug::EpochAtUpToDate) {
            self.set_current_epoch(epoch);
        }
    }

    /// M32: acknowledges a proposal before it is durable.
    pub(super) fn inject_early_ack(&mut self, leader: LeaderConnection, zxid: Zxid) {
        leader.send(self, &packet::ack(zxid));
    }
}

impl Broadcast {
    /// Begins the phase wrongly. M16 removes the transactions after `before_sync` from
    /// `committedLog`. M36 gives the learner its own session tracker, so that it expires sessions.
    pub(super) fn inject_startup_bugs(&mut self, ctx: &mut Context, before_sync: Zxid) {
        if ctx.has_bug(Bug::CommittedLogGap) {
            ctx.store.truncate_committed_log(before_sync);
        }
        if ctx.has_bug(Bug::FollowerExpiresSessions) {
            let sessions = &ctx.store.database().sessions;
            let known = sessions.iter().map(|(sid, timeout)| (*sid, *timeout));
            let tracker = SessionTracker::new(ctx.config.tick_time_ms, known, ctx.now.mono);
            self.injected_sessions = Some(Box::new(tracker));
        }
    }

    /// M36: returns when the next locally tracked session may expire.
    pub(super) fn expiry(&self) -> Option<MonoTime> {
        self.injected_sessions.as_ref().and_then(|sessions| sessions.deadline())
    }

    /// M36: touches a session in the local tracker, if there is one.
    pub(super) fn inject_session_touch(
        &mut self,
        session: SessionId,
        timeout_ms: i32,
        now: MonoTime,
    ) {
        if let Some(sessions) = &mut self.injected_sessions {
            sessions.touch(session, timeout_ms, now);
        }
    }

    /// M36: expires the locally tracked sessions that have timed out.
    pub(super) fn inject_session_expiry(&mut self, ctx: &mut Context, leader: LeaderConnection) {
        let expired = self.injected_sessions.as_mut().map(|sessions| sessions.expire(ctx.now.mono));
        for session in expired.into_iter().flatten() {
            ctx.milestone(Event::SessionExpired { session });
            leader.send(ctx, &Request::expire_session(session).to_packet());
        }
    }
}
