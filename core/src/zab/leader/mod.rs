//! The leader's state machine: tracks the Zab phase and dispatches each input to it.
//!
//! Each epoch is persisted before it is announced: acceptedEpoch before LEADERINFO
//! (ZOOKEEPER-1291), and currentEpoch before the first learner is synchronized. Per-learner state
//! is in `learners`. Source: ZooKeeper's `Leader`, `LearnerHandler`.

mod admission;
pub mod broadcast;
mod bugs;
mod catch_up;
mod discovery;
mod learner_sync;
mod learners;
mod sync_plan;
mod synchronization;

use alloc::boxed::Box;
use alloc::vec::Vec;

use crate::process::{Effect, PortKind};
use crate::request::Request;
use crate::request::sessions::SessionTracker;
use crate::server::Context;
use crate::server::handover::UnsentTouches;
use crate::server::store::Store;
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
    pub fn start(turn: &mut Context) -> Leader {
        let discovery = Discovery::begin(turn);
        // A new leader gives every session its full timeout, so pending touches can be dropped.
        turn.handover.untold = UnsentTouches::default();
        let addr = turn.members.my_entry().quorum.clone();
        turn.push(Effect::Listen { port: PortKind::Quorum, addr });
        let mut leader = Leader {
            phase: LeaderPhase::Discovery(discovery),
            learners: Learners::default(),
            next_half_tick: turn.now.mono.plus_ms(turn.config.half_tick_ms()),
            half_ticks: 0,
            no_expiry_before: turn.now.mono,
        };
        leader.advance(turn);
        leader
    }

    /// Stops leading: disconnects all learners and closes the quorum port.
    pub fn stop(&mut self, turn: &mut Context) {
        for conn in self.learners.take_all() {
            turn.push(Effect::Disconnect { conn });
        }
        turn.push(Effect::Unlisten { port: PortKind::Quorum });
    }

    /// Dispatches a learner's packet according to the current phase.
    fn dispatch(
        &mut self,
        turn: &mut Context,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), PacketError> {
        use LeaderPhase::{Broadcast, Discovery, Synchronization};
        use PacketKind as Kind;
        let learners = &mut self.learners;
        match (&mut self.phase, packet.kind) {
            (_, Kind::FollowerInfo | Kind::ObserverInfo) => {
                if let Some(learner) = learners.on_learner_info(turn, conn, packet)? {
                    self.on_learner_admitted(turn, &learner);
                }
            }
            (Discovery(discovery), Kind::AckEpoch) => {
                discovery.on_epoch_ack(turn, &learners.on_ack_epoch(conn, packet)?)?;
            }
            (Synchronization(_) | Broadcast(_), Kind::AckEpoch) => {
                learners.on_ack_epoch(conn, packet)?;
                self.sync_learner(turn, conn, packet);
            }
            (Synchronization(phase), Kind::Ack) => phase.on_ack(turn, learners, conn, packet)?,
            (Broadcast(phase), Kind::Ack) => phase.on_ack(turn, learners, conn, packet)?,
            (Broadcast(phase), Kind::Request) => phase.on_request(turn, learners, conn, packet)?,
            (Broadcast(phase), Kind::Revalidate) => {
                phase.on_revalidate(turn, learners, conn, packet)?;
            }
            (Broadcast(phase), Kind::Ping) => phase.on_ping(turn, packet)?,
            // Sessions are not tracked before the broadcast phase.
            (Discovery(_) | Synchronization(_), Kind::Ping) => {}
            (Discovery(_), Kind::Ack)
            | (Discovery(_) | Synchronization(_), Kind::Request | Kind::Revalidate)
            | (
                _,
                Kind::Proposal
                | Kind::Commit
                | Kind::Sync
                | Kind::Inform
                | Kind::CommitAndActivate
                | Kind::NewLeader
                | Kind::UpToDate
                | Kind::Diff
                | Kind::Trunc
                | Kind::Snap
                | Kind::LeaderInfo
                | Kind::InformAndActivate,
            ) => return Err(LearnerRejection::ProtocolError.into()),
        }
        self.advance(turn);
        Ok(())
    }

    /// Advances through the phases as far as the received packets and durable writes allow.
    fn advance(&mut self, turn: &mut Context) {
        let learners = &mut self.learners;
        if let LeaderPhase::Discovery(discovery) = &mut self.phase
            && let Some(epoch) = discovery.advance(turn, learners)
        {
            let next = Synchronization::begin(turn, learners, epoch);
            self.phase = LeaderPhase::Synchronization(next);
        }
        if let LeaderPhase::Synchronization(synchronization) = &self.phase
            && synchronization.is_complete(turn)
        {
            let next = Broadcast::begin(turn, learners, synchronization.epoch);
            self.phase = LeaderPhase::Broadcast(Box::new(next));
        }
    }
}

/// Learner connections.
impl Leader {
    /// Handles a new learner connection.
    pub fn on_connected(&mut self, turn: &Context, conn: ConnId) {
        self.learners.on_connected(conn, turn.now.mono);
    }

    /// Handles the loss of a learner connection.
    pub fn on_disconnected(&mut self, turn: &mut Context, conn: ConnId) {
        self.learners.inject_stop_accepting(turn, conn);
        self.learners.on_disconnected(conn);
        self.admit_waiting_learners(turn);
    }

    /// Handles a packet from a learner.
    ///
    /// # Errors
    /// Returns the reason if the leader must step down.
    pub fn on_packet(
        &mut self,
        turn: &mut Context,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), RoleExitReason> {
        if !self.learners.record_packet(turn, conn, packet) {
            return Ok(());
        }
        match self.dispatch(turn, conn, packet) {
            Ok(()) => {}
            Err(PacketError::Connection(LearnerRejection::ProtocolError)) => {
                self.report_protocol_error(turn, conn, &packet::describe(packet));
                self.learners.refuse(turn, conn, LearnerRejection::ProtocolError);
            }
            Err(PacketError::Connection(why)) => self.learners.refuse(turn, conn, why),
            Err(PacketError::Leadership(why)) => return Err(why),
        }
        self.step_down_if_replaced(turn)
    }

    /// Reports a learner's protocol violation. The backoff applies only after NEWLEADER was sent,
    /// so that one forged packet cannot lock a server out.
    pub fn report_protocol_error(&self, turn: &mut Context, conn: ConnId, what: &str) {
        if let Some(handler) = self.learners.handlers.get(&conn) {
            turn.report_protocol_error(handler.sid, self.phase(), what, handler.is_forwarded());
        }
    }

    /// Returns the server id of the learner on `conn`, if it has acknowledged NEWLEADER.
    pub fn ready_learner(&self, conn: ConnId) -> Option<ServerId> {
        self.learners.ready_learner(conn)
    }

    /// Returns the maximum size of the next packet on `conn`.
    pub fn max_packet_len(&self, conn: ConnId) -> usize {
        self.learners.max_packet_len(conn)
    }

    /// Handles a flush of the first `through` bytes to a learner.
    pub fn on_drained(&mut self, turn: &mut Context, conn: ConnId, through: u64) {
        if let Some(target) = self.target(turn) {
            self.learners.on_drained(turn, &target, conn, through);
        }
    }

    /// Handles a flushed chunk of a snapshot. `whole` is true for the last chunk.
    pub fn on_snapshot_sent(&mut self, turn: &mut Context, conn: ConnId, whole: bool) {
        if let Some(target) = self.target(turn) {
            self.learners.on_snapshot_sent(turn, &target, conn, whole);
        }
    }

    /// Handles a chunk of the transaction log that was read for a learner.
    pub fn on_log_read(&mut self, turn: &mut Context, conn: ConnId, part: Option<LogChunk>) {
        if let Some(target) = self.target(turn) {
            self.learners.on_log_read(turn, &target, conn, part);
        }
    }

    /// Returns the zxid and epoch that learners are synchronized to, or `None` during discovery.
    fn target(&self, turn: &Context) -> Option<SyncTarget> {
        match &self.phase {
            LeaderPhase::Discovery(_) => None,
            LeaderPhase::Synchronization(phase) => Some(phase.target(turn)),
            LeaderPhase::Broadcast(phase) => Some(phase.target()),
        }
    }

    fn sync_learner(&mut self, turn: &mut Context, conn: ConnId, ack_epoch: &QuorumPacket) {
        if let Some(target) = self.target(turn) {
            self.learners.synchronize(turn, &target, conn, ack_epoch.zxid);
        }
    }

    /// Sends LEADERINFO to an admitted learner, or counts its acceptedEpoch if no epoch is chosen
    /// yet.
    fn on_learner_admitted(&mut self, turn: &mut Context, learner: &AdmittedLearner) {
        match &mut self.phase {
            LeaderPhase::Discovery(discovery) => discovery.on_learner_admitted(turn, learner),
            LeaderPhase::Synchronization(phase) => learner.send_leader_info(turn, phase.epoch),
            LeaderPhase::Broadcast(phase) => learner.send_leader_info(turn, phase.epoch),
        }
        self.advance(turn);
    }

    /// Admits waiting learners whose previous connection or backoff has ended.
    fn admit_waiting_learners(&mut self, turn: &mut Context) {
        while let Some(learner) = self.learners.admit_next(turn) {
            self.on_learner_admitted(turn, &learner);
        }
    }
}

/// Timers and disk completions.
impl Leader {
    /// Handles completed disk writes.
    ///
    /// # Errors
    /// Returns the reason if the leader must step down.
    pub fn on_persisted(&mut self, turn: &mut Context) -> Result<(), RoleExitReason> {
        if let Some(target) = self.target(turn) {
            self.learners.register_late(turn, &target);
        }
        self.advance(turn);
        match &mut self.phase {
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => {
                self.learners.resize_committed_log(turn.store);
            }
            LeaderPhase::Broadcast(broadcast) => broadcast.on_persisted(turn, &mut self.learners),
        }
        self.step_down_if_replaced(turn)
    }

    /// Returns when [`Leader::on_timer`] must be called next.
    pub fn deadline(&self) -> MonoTime {
        self.expiry().map_or(self.next_half_tick, |expiry| expiry.min(self.next_half_tick))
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
    pub fn on_timer(&mut self, turn: &mut Context) -> Result<(), RoleExitReason> {
        let (now, half_tick_ms) = (turn.now.mono, turn.config.half_tick_ms());
        if now >= self.next_half_tick.plus_ms(half_tick_ms) {
            // The process was paused. Delay expiry so that queued session touches are read first.
            self.no_expiry_before = now.plus_ms(half_tick_ms);
        }
        if now >= self.no_expiry_before
            && let LeaderPhase::Broadcast(broadcast) = &mut self.phase
        {
            broadcast.expire_sessions_and_nodes(turn, &mut self.learners)?;
        }
        if now < self.next_half_tick {
            return Ok(());
        }
        self.half_ticks += 1;
        self.next_half_tick = now.plus_ms(half_tick_ms);
        self.learners.disconnect_timed_out(turn);
        self.learners.close_superseded_connections(turn);
        self.admit_waiting_learners(turn);
        self.inject_registration_on_tick(turn)?;
        let until = match &self.phase {
            LeaderPhase::Discovery(discovery) => discovery.until,
            LeaderPhase::Synchronization(synchronization) => synchronization.until,
            LeaderPhase::Broadcast(broadcast) => {
                self.learners.ping(turn, broadcast.last_proposed());
                let stays = !turn.policy.steps_down_without_quorum;
                let should_check = self.half_ticks.is_multiple_of(2) && !stays;
                let is_lost = should_check && !self.learners.has_quorum(turn);
                return if is_lost { Err(RoleExitReason::QuorumLost) } else { Ok(()) };
            }
        };
        if now >= until { Err(RoleExitReason::NoQuorumInTime) } else { Ok(()) }
    }

    /// Steps down if the active configuration requires a different leader.
    fn step_down_if_replaced(&self, turn: &mut Context) -> Result<(), RoleExitReason> {
        self.broadcast().map_or(Ok(()), |broadcast| broadcast.step_down_if_replaced(turn))
    }
}

/// Local clients.
impl Leader {
    /// Submits a request from a local client.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxid counter is exhausted.
    pub fn submit(&mut self, turn: &mut Context, request: &Request) -> Result<(), RoleExitReason> {
        match &mut self.phase {
            // Clients are not served before the broadcast phase.
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => Ok(()),
            LeaderPhase::Broadcast(broadcast) => {
                broadcast.submit(turn, &mut self.learners, request, None)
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
                let zxid = broadcast.first_uncommitted(store)?;
                Some((PendingQuorum::Acks { zxid }, self.learners.acks_of(zxid)))
            }
        }
    }

    /// Returns the servers that have acknowledged proposal `zxid`.
    pub fn acks_of(&self, zxid: Zxid) -> Vec<ServerId> {
        self.learners.acks_of(zxid)
    }

    /// Returns a view of each learner.
    pub fn learner_views(&self) -> Vec<LearnerView> {
        self.learners.views()
    }
}
