//! The leader's state machine: tracks the Zab phase and dispatches each input to it.
//!
//! An epoch is persisted before anything relies on it: acceptedEpoch before LEADERINFO
//! (ZOOKEEPER-1291), and currentEpoch before the leader's own ACK of NEWLEADER. Per-learner state
//! is in `learners`. Source: ZooKeeper's `Leader`, `LearnerHandler`.

mod admission;
pub mod broadcast;
mod bugs;
mod catch_up;
mod discovery;
mod learner_sync;
mod learners;
mod old_revisions;
mod reconfig;
mod requests;
mod sync_forecast;
mod sync_plan;
mod synchronization;

use alloc::boxed::Box;
use alloc::vec::Vec;

use crate::config::Config;
use crate::injected_bugs::Bug;
use crate::limits::{HANDSHAKE_MESSAGE_MAX, QUORUM_PACKET_MAX};
use crate::process::{Effect, PortKind};
use crate::request::Request;
use crate::request::sessions::SessionTracker;
use crate::server::handover::UnsentTouches;
use crate::server::store::Store;
use crate::server::{Context, Server};
use crate::storage::LogChunk;
use crate::trace::{LearnerRejection, Phase, RoleExitReason};
use crate::types::{ConnId, MonoTime, ServerId, Zxid};
use crate::view::{LearnerView, PendingQuorum};
use crate::wire::quorum::{PacketKind, QuorumPacket};
use crate::zab::packet;
use admission::AdmittedLearner;
use broadcast::Broadcast;
use discovery::Discovery;
use learners::{Learners, SyncTarget};
use synchronization::Synchronization;

/// A server in the LEADING state.
#[derive(Clone, Debug, Hash)]
pub struct Leader {
    phase: LeaderPhase,
    learners: Learners,
    /// When initLimit ends for the current step of discovery, or for synchronization.
    until: MonoTime,
    next_half_tick: MonoTime,
    half_ticks: u64,
    /// No session expires before this time.
    no_expiry_before: MonoTime,
}

/// The leader's current Zab phase.
#[derive(Clone, Debug, Hash)]
enum LeaderPhase {
    /// Waiting for a quorum to accept a new epoch.
    Discovery(Discovery),
    /// Waiting for a quorum to synchronize with the leader's history.
    Synchronization(Synchronization),
    /// The epoch is established and the leader serves clients.
    Broadcast(Box<Broadcast>),
}

/// An error caused by a learner's packet.
enum PacketError {
    /// Closes the learner's connection.
    Connection(LearnerRejection),
    /// Makes the leader step down.
    Leadership(RoleExitReason),
}

impl From<LearnerRejection> for PacketError {
    fn from(why: LearnerRejection) -> PacketError {
        PacketError::Connection(why)
    }
}

impl From<RoleExitReason> for PacketError {
    fn from(why: RoleExitReason) -> PacketError {
        PacketError::Leadership(why)
    }
}

impl Leader {
    /// Starts leading after an election: opens the quorum port and begins discovery.
    pub fn start(ctx: &mut Context) -> Leader {
        let discovery = Discovery::begin(ctx);
        // A new leader gives every session its full timeout, so pending touches can be dropped.
        ctx.handover.untold = UnsentTouches::default();
        let addr = ctx.members.my_entry().quorum.clone();
        ctx.push(Effect::Listen { port: PortKind::Quorum, addr });
        let mut leader = Leader {
            phase: LeaderPhase::Discovery(discovery),
            learners: Learners::default(),
            until: ctx.now.mono.plus_ms(ctx.config.init_limit_ms()),
            next_half_tick: ctx.now.mono.plus_ms(ctx.config.half_tick_ms()),
            half_ticks: 0,
            no_expiry_before: ctx.now.mono,
        };
        leader.advance(ctx);
        leader
    }

    /// Stops leading: disconnects all learners and closes the quorum port.
    pub fn stop(&mut self, ctx: &mut Context) {
        for conn in core::mem::take(&mut self.learners.handlers).into_keys() {
            ctx.push(Effect::Disconnect { conn });
        }
        ctx.push(Effect::Unlisten { port: PortKind::Quorum });
    }

    /// Dispatches a learner's packet according to the current phase.
    fn dispatch(
        &mut self,
        ctx: &mut Context,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), PacketError> {
        use LeaderPhase::{Broadcast, Discovery, Synchronization};
        use PacketKind as Kind;
        let learners = &mut self.learners;
        match (&mut self.phase, packet.kind) {
            (_, Kind::FollowerInfo | Kind::ObserverInfo) => {
                if let Some(learner) = learners.on_learner_info(ctx, conn, packet)? {
                    self.on_learner_admitted(ctx, &learner);
                }
            }
            (Discovery(discovery), Kind::AckEpoch) => {
                discovery.on_epoch_ack(ctx, &learners.on_ack_epoch(conn, packet)?)?;
            }
            (Synchronization(_) | Broadcast(_), Kind::AckEpoch) => {
                learners.on_ack_epoch(conn, packet)?;
                if let Some(target) = self.sync_target(ctx) {
                    self.learners.synchronize(ctx, &target, conn, packet.zxid);
                }
            }
            (Synchronization(phase), Kind::Ack) => phase.on_ack(ctx, learners, conn, packet)?,
            (Broadcast(phase), Kind::Ack) => phase.on_ack(ctx, learners, conn, packet.zxid)?,
            (Broadcast(phase), Kind::Request) => phase.on_request(ctx, learners, conn, packet)?,
            (Broadcast(phase), Kind::Revalidate) => {
                phase.on_revalidate(ctx, learners, conn, packet)?;
            }
            (Broadcast(phase), Kind::Ping) => phase.on_ping(ctx, packet)?,
            // Sessions are not tracked before the broadcast phase.
            (Discovery(_) | Synchronization(_), Kind::Ping) => {}
            _ => return Err(LearnerRejection::ProtocolError.into()),
        }
        self.advance(ctx);
        Ok(())
    }

    /// Advances through the phases as far as the received packets and durable writes allow.
    fn advance(&mut self, ctx: &mut Context) {
        let learners = &mut self.learners;
        if let LeaderPhase::Discovery(discovery) = &mut self.phase
            && let Some((epoch, ticket)) = discovery.advance(ctx, learners, &mut self.until)
        {
            self.until = ctx.now.mono.plus_ms(ctx.config.init_limit_ms());
            let next = Synchronization::begin(ctx, learners, epoch, ticket);
            self.phase = LeaderPhase::Synchronization(next);
        }
        let LeaderPhase::Synchronization(synchronization) = &mut self.phase else { return };
        if synchronization.count_own_ack(ctx) {
            self.until = ctx.now.mono.plus_ms(ctx.config.init_limit_ms());
        }
        if synchronization.is_complete(ctx) {
            let next = Broadcast::begin(ctx, learners, synchronization.epoch);
            self.phase = LeaderPhase::Broadcast(Box::new(next));
            if ctx.config.revision.matches_zookeeper() {
                self.half_ticks = 0;
                self.next_half_tick = ctx.now.mono.plus_ms(ctx.config.half_tick_ms());
            }
        }
    }
}

/// Learner connections.
impl Leader {
    /// Handles a new learner connection.
    pub fn on_connected(&mut self, ctx: &Context, conn: ConnId) {
        self.learners.on_connected(conn, ctx.now.mono);
    }

    /// Handles the loss of a learner connection.
    pub fn on_disconnected(&mut self, ctx: &mut Context, conn: ConnId) {
        self.learners.inject_stop_accepting(ctx, conn);
        self.learners.on_disconnected(conn);
        self.admit_waiting_learners(ctx);
    }

    /// Handles a packet from a learner.
    ///
    /// # Errors
    /// Returns the reason if the leader must step down.
    pub fn on_packet(
        &mut self,
        ctx: &mut Context,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), RoleExitReason> {
        if !self.learners.record_packet(ctx, conn, packet) {
            return Ok(());
        }
        match self.dispatch(ctx, conn, packet) {
            Ok(()) => {}
            Err(PacketError::Connection(LearnerRejection::ProtocolError)) => {
                self.report_protocol_error(ctx, conn, &packet::describe(packet));
                self.learners.refuse(ctx, conn, LearnerRejection::ProtocolError);
            }
            Err(PacketError::Connection(why)) => self.learners.refuse(ctx, conn, why),
            Err(PacketError::Leadership(why)) => return Err(why),
        }
        self.step_down_if_replaced(ctx, false)
    }

    /// Reports a learner's protocol violation. Before revision 4, the leader also backed off.
    pub fn report_protocol_error(&self, ctx: &mut Context, conn: ConnId, what: &str) {
        if let Some(handler) = self.learners.handlers.get(&conn) {
            let backs_off = handler.is_forwarded() && !ctx.config.revision.matches_zookeeper();
            ctx.report_protocol_error(handler.sid, self.phase(), what, backs_off);
        }
    }

    /// Returns the server id of the learner on `conn`, if it has acknowledged NEWLEADER.
    pub fn ready_learner(&self, conn: ConnId) -> Option<ServerId> {
        self.learners.handlers.get(&conn).filter(|it| it.is_ready()).map(|it| it.sid)
    }

    /// Returns the maximum size of the next packet on `conn`. Before it acknowledges NEWLEADER, a
    /// learner is untrusted and sends only short handshake packets.
    pub fn max_packet_len(&self, conn: ConnId) -> usize {
        if self.ready_learner(conn).is_some() { QUORUM_PACKET_MAX } else { HANDSHAKE_MESSAGE_MAX }
    }

    /// Handles a flush of the first `through` bytes to a learner.
    pub fn on_drained(&mut self, ctx: &mut Context, conn: ConnId, through: u64) {
        if let Some(target) = self.sync_target(ctx) {
            self.learners.on_drained(ctx, &target, conn, through);
        }
    }

    /// Handles a flushed chunk of a snapshot. `whole` is true for the last chunk.
    pub fn on_snapshot_sent(&mut self, ctx: &mut Context, conn: ConnId, whole: bool) {
        if let Some(target) = self.sync_target(ctx) {
            self.learners.on_snapshot_sent(ctx, &target, conn, whole);
        }
    }

    /// Handles a chunk of the transaction log that was read for a learner.
    pub fn on_log_read(&mut self, ctx: &mut Context, conn: ConnId, part: Option<LogChunk>) {
        if let Some(target) = self.sync_target(ctx) {
            self.learners.on_log_read(ctx, &target, conn, part);
        }
    }

    /// Returns the zxid and epoch that learners are synchronized to, or `None` during discovery.
    fn sync_target(&self, ctx: &Context) -> Option<SyncTarget> {
        match &self.phase {
            LeaderPhase::Discovery(_) => None,
            LeaderPhase::Synchronization(phase) => Some(phase.sync_target(ctx)),
            LeaderPhase::Broadcast(phase) => Some(phase.sync_target()),
        }
    }

    /// Sends LEADERINFO to an admitted learner, or counts its acceptedEpoch if no epoch is chosen
    /// yet.
    fn on_learner_admitted(&mut self, ctx: &mut Context, learner: &AdmittedLearner) {
        match &mut self.phase {
            LeaderPhase::Discovery(discovery) => discovery.on_learner_admitted(ctx, learner),
            LeaderPhase::Synchronization(phase) => learner.send_leader_info(ctx, phase.epoch),
            LeaderPhase::Broadcast(phase) => learner.send_leader_info(ctx, phase.epoch),
        }
        self.advance(ctx);
    }

    /// Admits waiting learners whose backoff has ended.
    fn admit_waiting_learners(&mut self, ctx: &mut Context) {
        while let Some(learner) = self.learners.admit_next(ctx) {
            self.on_learner_admitted(ctx, &learner);
        }
    }
}

/// Timers and disk completions.
impl Leader {
    /// Handles completed disk writes.
    ///
    /// # Errors
    /// Returns the reason if the leader must step down.
    pub fn on_persisted(&mut self, ctx: &mut Context) -> Result<(), RoleExitReason> {
        if let Some(target) = self.sync_target(ctx) {
            self.learners.register_late(ctx, &target);
        }
        self.advance(ctx);
        match &mut self.phase {
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => {
                self.learners.resize_committed_log(ctx.store);
            }
            LeaderPhase::Broadcast(broadcast) => broadcast.on_persisted(ctx, &mut self.learners),
        }
        self.step_down_if_replaced(ctx, false)
    }

    /// Returns when [`Leader::on_timer`] must be called next, unless initLimit ends earlier.
    pub fn deadline(&self) -> MonoTime {
        self.expiry().map_or(self.next_half_tick, |expiry| expiry.min(self.next_half_tick))
    }

    /// Returns when initLimit ends. Before revision 4, it was checked only every half tick.
    pub(crate) fn init_deadline(&self, config: &Config) -> Option<MonoTime> {
        (self.broadcast().is_none() && config.revision.matches_zookeeper()).then_some(self.until)
    }

    /// Returns when the leader next pings its learners and checks their timeouts.
    pub fn next_half_tick(&self) -> MonoTime {
        self.next_half_tick
    }

    /// Returns when the next session may expire or the next znode may be reaped.
    pub fn expiry(&self) -> Option<MonoTime> {
        Some(self.broadcast()?.pipeline.deadline()?.max(self.no_expiry_before))
    }

    /// Expires sessions and, every half tick, pings learners and checks timeouts.
    ///
    /// # Errors
    /// Returns the reason if the leader must step down.
    pub fn on_timer(&mut self, ctx: &mut Context) -> Result<(), RoleExitReason> {
        let (now, half_tick_ms) = (ctx.now.mono, ctx.config.half_tick_ms());
        if now >= self.next_half_tick.plus_ms(half_tick_ms) {
            // The process was paused. Delay expiry so that queued session touches are read first.
            self.no_expiry_before = now.plus_ms(half_tick_ms);
        }
        if now >= self.no_expiry_before
            && let LeaderPhase::Broadcast(broadcast) = &mut self.phase
        {
            broadcast.expire_sessions_and_nodes(ctx, &mut self.learners)?;
        }
        if self.init_deadline(ctx.config).is_some_and(|until| now >= until) {
            return Err(RoleExitReason::NoQuorumInTime);
        }
        if now < self.next_half_tick {
            return Ok(());
        }
        self.half_ticks += 1;
        self.next_half_tick = now.plus_ms(half_tick_ms);
        let mut voters = self.learners.voters_until(ctx.config, now);
        self.learners.disconnect_timed_out(ctx);
        self.learners.close_blocking_connections(ctx);
        self.admit_waiting_learners(ctx);
        self.inject_registration_on_tick(ctx)?;
        let LeaderPhase::Broadcast(broadcast) = &self.phase else {
            return if now >= self.until { Err(RoleExitReason::NoQuorumInTime) } else { Ok(()) };
        };
        self.learners.ping(ctx, broadcast.last_proposed());
        if !ctx.config.revision.matches_zookeeper() {
            voters = self.learners.voters_until(ctx.config, now);
        }
        let is_lost = self.half_ticks.is_multiple_of(2)
            && !ctx.members.is_quorum(voters.into_iter().chain([ctx.members.me()]))
            && !ctx.has_bug(Bug::NoQuorumCheck);
        self.step_down_if_replaced(ctx, is_lost)?;
        if is_lost { Err(RoleExitReason::QuorumLost) } else { Ok(()) }
    }

    /// Returns when [`Leader::on_timer`] gives up for lack of a quorum if no packet arrives.
    pub(crate) fn quorum_deadline(&self, server: &Server) -> Option<MonoTime> {
        /// Far more than any usual initLimit or syncLimit.
        const HALF_TICKS_MAX: u64 = 1000;
        let Server { config, members, .. } = server;
        let is_lost = |later: u64, time: MonoTime| match &self.phase {
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => time >= self.until,
            LeaderPhase::Broadcast(_) => {
                let voters = self.learners.voters_until(config, time).into_iter();
                (self.half_ticks + 1 + later).is_multiple_of(2)
                    && !members.is_quorum(voters.chain([members.me()]))
            }
        };
        let never_checks = self.broadcast().is_some() && server.policy.has(Bug::NoQuorumCheck);
        if never_checks || members.is_quorum([members.me()].into_iter()) {
            return None;
        }
        let time_of = |later: u64| self.next_half_tick.plus_ms(later * config.half_tick_ms());
        self.init_deadline(config)
            .or_else(|| (0..HALF_TICKS_MAX).find(|it| is_lost(*it, time_of(*it))).map(time_of))
    }

    /// Steps down if the active configuration requires a different leader. As in ZooKeeper, the
    /// learners close their connections first, so that they all receive the commit.
    fn step_down_if_replaced(&self, ctx: &mut Context, alone: bool) -> Result<(), RoleExitReason> {
        let Some(transfer) = self.broadcast().and_then(|it| it.transfer) else { return Ok(()) };
        let needs_learners = !ctx.members.is_quorum([ctx.members.me()].into_iter());
        let waits = needs_learners && !alone && ctx.config.revision.matches_zookeeper();
        if waits { Ok(()) } else { transfer.step_down_if_applied(ctx) }
    }
}

/// Local clients.
impl Leader {
    /// Submits a request from a local client.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxid counter is exhausted.
    pub fn submit(&mut self, ctx: &mut Context, request: &Request) -> Result<(), RoleExitReason> {
        match &mut self.phase {
            // Clients are not served before the broadcast phase.
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => Ok(()),
            LeaderPhase::Broadcast(broadcast) => {
                broadcast.submit(ctx, &mut self.learners, request, None)
            }
        }
    }

    /// Returns the session tracker, once the epoch is established.
    pub fn sessions_mut(&mut self) -> Option<&mut SessionTracker> {
        match &mut self.phase {
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => None,
            LeaderPhase::Broadcast(broadcast) => Some(&mut broadcast.pipeline.sessions),
        }
    }
}

/// Accessors for monitoring.
impl Leader {
    /// Returns the current Zab phase.
    pub fn phase(&self) -> Phase {
        match self.phase {
            LeaderPhase::Discovery(_) => Phase::Discovery,
            LeaderPhase::Synchronization(_) => Phase::Synchronization,
            LeaderPhase::Broadcast(_) => Phase::Broadcast,
        }
    }

    /// Returns the broadcast state, once the epoch is established.
    pub fn broadcast(&self) -> Option<&Broadcast> {
        match &self.phase {
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => None,
            LeaderPhase::Broadcast(broadcast) => Some(broadcast),
        }
    }

    /// Returns the quorum that the leader is waiting for and the servers counted so far.
    pub fn pending_quorum(
        &self,
        me: ServerId,
        store: &Store,
    ) -> Option<(PendingQuorum, Vec<ServerId>)> {
        match &self.phase {
            LeaderPhase::Discovery(discovery) => discovery.pending_quorum(me),
            LeaderPhase::Synchronization(synchronization) => Some(synchronization.pending_quorum()),
            LeaderPhase::Broadcast(broadcast) => {
                let zxid = broadcast.oldest_uncommitted(store)?;
                Some((PendingQuorum::Acks { zxid }, self.acks_of(zxid)))
            }
        }
    }

    /// Returns the servers that have acknowledged proposal `zxid`.
    pub fn acks_of(&self, zxid: Zxid) -> Vec<ServerId> {
        self.learners.acks_of(zxid).collect()
    }

    /// Returns a view of each learner.
    pub fn learner_views(&self) -> Vec<LearnerView> {
        self.learners.views()
    }
}
