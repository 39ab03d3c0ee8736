//! Injected bugs in the leader.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use alloc::collections::VecDeque;

use super::Leader;
use super::broadcast::Broadcast;
use super::learners::{LearnerHandler, Learners};
use crate::injected_bugs::Bug;
use crate::process::{Effect, PortKind};
use crate::request::Request;
use crate::server::Context;
use crate::sorted::SortedMap;
use crate::trace::RoleExitReason;
use crate::types::{ConnId, Epoch, ServerId, WriteSeq, Xid, Zxid};
use crate::wire::client::OpCode;

impl Broadcast {
    /// M33: counts the leader's own ACK before the proposal is durable.
    pub(super) fn inject_early_own_ack(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        zxid: Zxid,
    ) {
        self.count_ack(ctx, learners, ctx.members.me(), zxid);
    }

    /// M31: replaces [`Broadcast::on_persisted`], and counts the leader's own ACKs newest first.
    pub(super) fn inject_reversed_own_acks(&mut self, ctx: &mut Context, learners: &mut Learners) {
        while let Some((_, zxid)) =
            self.own_acks.pop_back_if(|(ticket, _)| ctx.store.is_durable(*ticket))
        {
            ctx.store.check_durable(zxid);
            self.count_ack(ctx, learners, ctx.members.me(), zxid);
        }
        self.apply_committed(ctx, learners);
    }

    /// M31: replaces [`Broadcast::try_commit`], and commits only the proposal that was just
    /// acknowledged, even if earlier ones are outstanding.
    pub(super) fn inject_out_of_order_commit(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        acked: Zxid,
    ) {
        let is_open = acked > self.last_committed() && self.transfer.is_none();
        if is_open && ctx.members.is_quorum(learners.acks_of(acked)) {
            self.commit(ctx, learners, acked);
            self.apply_committed(ctx, learners);
        }
    }
}

impl Context<'_> {
    /// M20: reports `(e,0)` as the last logged zxid before the epoch is established.
    pub(super) fn inject_early_epoch_zxid(&mut self, epoch: Epoch) {
        if self.has_bug(Bug::EarlyEpochZxid) {
            self.store.set_last_logged(Zxid::new(epoch, 0));
        }
    }

    /// M57: returns the acceptedEpoch to record for a learner. One that equals the new epoch so far
    /// is recorded as the greatest `collected` one, so that it does not raise the new epoch.
    pub(super) fn inject_reused_epoch(
        &self,
        collected: &SortedMap<ServerId, Epoch>,
        accepted: Epoch,
    ) -> Epoch {
        if !self.has_bug(Bug::AcceptedEpochReused) {
            return accepted;
        }
        let greatest = collected.values().max().copied();
        greatest.filter(|greatest| greatest.next() == Some(accepted)).unwrap_or(accepted)
    }

    /// M09: returns whether a SNAP omits the committed transactions that are not applied yet.
    pub(super) fn inject_stale_snap(&self) -> bool {
        self.has_bug(Bug::StaleSnap)
    }

    /// M21: defers a learner's registration for broadcast, so that it misses the transactions in
    /// between. Returns whether the bug took effect.
    pub(super) fn inject_late_registration(
        &self,
        deferred: &mut VecDeque<(WriteSeq, ConnId)>,
        conn: ConnId,
    ) -> bool {
        if !self.has_bug(Bug::LateRegistration) {
            return false;
        }
        deferred.push_back((self.store.last_issued(), conn));
        true
    }

    /// M37: replaces the timeout that a new leader grants to an existing session with zero.
    pub(super) fn inject_zero_timeout(&self, timeout_ms: i32) -> i32 {
        if self.has_bug(Bug::ZeroSessionTimeout) { 0 } else { timeout_ms }
    }

    /// M36: accepts a session expiry from a follower as if the leader had decided it.
    pub(super) fn inject_follower_expiry(&self, request: &mut Request) {
        let is_expiry = request.op == OpCode::CloseSession && request.cxid == Xid(0);
        if is_expiry && self.has_bug(Bug::FollowerExpiresSessions) {
            *request = Request::expire_session(request.session);
        }
    }
}

impl LearnerHandler {
    /// M18: returns whether to withhold a proposal because NEWLEADER is not acknowledged yet.
    pub(super) fn inject_missed_proposal(&self, ctx: &Context) -> bool {
        ctx.has_bug(Bug::ProposalsMissedInSync) && !self.is_ready()
    }

    /// M18c: returns whether to withhold a commit because NEWLEADER is not acknowledged yet.
    pub(super) fn inject_missed_commit(&self, ctx: &Context) -> bool {
        ctx.has_bug(Bug::CommitsMissedInSync) && !self.is_ready()
    }
}

impl Learners {
    /// M43: stops accepting learners when an unidentified connection closes.
    pub(super) fn inject_stop_accepting(&self, ctx: &mut Context, conn: ConnId) {
        let is_unidentified = self.handlers.get(&conn).is_some_and(|it| !it.sid.is_valid());
        if is_unidentified && ctx.has_bug(Bug::AcceptorStops) {
            ctx.push(Effect::Unlisten { port: PortKind::Quorum });
        }
    }
}

impl Leader {
    /// M21: registers the learners that [`Context::inject_late_registration`] deferred.
    pub(super) fn inject_deferred_registrations(&mut self, ctx: &mut Context) {
        let Some(target) = self.sync_target(ctx) else { return };
        let learners = &mut self.learners;
        while let Some((_, conn)) =
            learners.deferred_registrations.pop_front_if(|(it, _)| ctx.store.is_durable(*it))
        {
            learners.register(ctx, &target, conn);
        }
    }

    /// M21: completes deferred registrations on a tick, in case no further write is persisted.
    pub(super) fn inject_registration_on_tick(
        &mut self,
        ctx: &mut Context,
    ) -> Result<(), RoleExitReason> {
        if ctx.has_bug(Bug::LateRegistration) {
            self.on_persisted(ctx)?;
        }
        Ok(())
    }
}
