//! The state machine of a follower or observer: tracks the Zab phase and dispatches each input to
//! it.
//!
//! A learner acknowledges only durable state. Source: ZooKeeper's `Learner`, `Follower` and
//! `Observer`.

mod awaiting_up_to_date;
mod broadcast;
mod bugs;
mod discovery;
mod duplicates;
mod synchronization;
mod touches;
mod txn_update;

use alloc::format;

use crate::config::{Config, PeerRole};
use crate::process::Effect;
use crate::request::Request;
use crate::server::Context;
use crate::trace::{Event, Phase, RoleExitReason};
use crate::tree::Database;
use crate::types::{ConnId, MonoTime, ServerId, SessionId, WriteSeq, Zxid};
use crate::view::TimerKind;
use crate::wire::quorum::{PacketKind, QuorumPacket, RevalidateReply, RevalidateRequest};
use crate::zab::packet;
use awaiting_up_to_date::AwaitingUpToDate;
use broadcast::Broadcast;
use discovery::Discovery;
use duplicates::DuplicateFilter;
use synchronization::Synchronization;
use touches::SessionTouches;
use txn_update::{AckQueue, TxnUpdate};

/// A server in the FOLLOWING or OBSERVING state.
#[derive(Clone, Debug, Hash)]
pub struct Learner {
    phase: LearnerPhase,
    leader: LeaderConnection,
    /// The configured role, or observer if the server has lost its history.
    role: PeerRole,
    /// When data last arrived from the leader.
    last_heard: MonoTime,
    acks: AckQueue,
    touches: SessionTouches,
    duplicates: DuplicateFilter,
}

/// The learner's current Zab phase.
#[derive(Clone, Debug, Hash)]
enum LearnerPhase {
    /// Connecting to the leader and accepting its epoch.
    Discovery(Discovery),
    /// Receiving the missing history, up to NEWLEADER.
    Synchronization(Synchronization),
    /// Persisting the history, acknowledging NEWLEADER and waiting for UPTODATE.
    AwaitingUpToDate(AwaitingUpToDate),
    /// Serving clients.
    Broadcast(Broadcast),
}

/// The connection to the leader.
#[derive(Clone, Copy, Debug, Hash)]
struct LeaderConnection {
    sid: ServerId,
    conn: ConnId,
}

impl LeaderConnection {
    fn send(self, turn: &mut Context, packet: &QuorumPacket) {
        turn.send(self.conn, self.sid, packet);
    }
}

impl Learner {
    /// Starts following or observing `leader` after an election.
    pub fn start(turn: &mut Context, leader: ServerId) -> Learner {
        turn.milestone(Event::PhaseEntered { phase: Phase::Discovery });
        let role = turn.effective_role();
        let touches = SessionTouches::begin(turn);
        let mut leader = LeaderConnection { sid: leader, conn: ConnId(0) };
        let phase = LearnerPhase::Discovery(Discovery::begin(turn, &mut leader));
        let (acks, duplicates) = (AckQueue::default(), DuplicateFilter::default());
        Learner { phase, leader, role, last_heard: turn.now.mono, acks, touches, duplicates }
    }

    /// Stops the learner and disconnects from the leader.
    pub fn stop(&mut self, turn: &mut Context) {
        self.touches.save_unconfirmed(turn);
        turn.push(Effect::Disconnect { conn: self.leader.conn });
    }

    /// Dispatches a packet from the leader according to the current phase.
    fn dispatch(
        &mut self,
        turn: &mut Context,
        packet: &QuorumPacket,
    ) -> Result<(), RoleExitReason> {
        use LearnerPhase::{AwaitingUpToDate, Broadcast, Discovery, Synchronization};
        use PacketKind as Kind;
        let (leader, role, acks) = (self.leader, self.role, &mut self.acks);
        match (&mut self.phase, packet.kind) {
            (Discovery(phase), Kind::LeaderInfo) => {
                if let Some(next) = phase.on_leader_info(turn, leader, packet)? {
                    self.phase = Synchronization(next);
                }
            }
            (Synchronization(phase), Kind::Diff | Kind::Trunc | Kind::Snap) => {
                phase.on_header(turn, packet)?;
                if !turn.has_injected_bug() {
                    self.duplicates.start_from(phase.last(), packet.kind == Kind::Snap);
                }
            }
            (Synchronization(phase), Kind::NewLeader) => {
                self.phase = AwaitingUpToDate(phase.on_new_leader(turn, leader, acks, packet)?);
            }
            (AwaitingUpToDate(phase), Kind::UpToDate) => {
                self.phase =
                    Broadcast(phase.finish(turn, leader, role, acks, &mut self.touches)?);
                turn.handover.failed_syncs = Default::default();
            }
            (Synchronization(phase), kind) if TxnUpdate::is_carried_by(kind) => {
                phase.on_update(turn, leader, TxnUpdate::decode(packet)?)?;
            }
            (AwaitingUpToDate(phase), kind) if TxnUpdate::is_carried_by(kind) => {
                phase.on_update(TxnUpdate::decode(packet)?)?
            }
            (Broadcast(phase), kind) if TxnUpdate::is_carried_by(kind) => {
                phase.on_update(turn, leader, role, acks, TxnUpdate::decode(packet)?)?;
            }
            (Synchronization(_) | AwaitingUpToDate(_), Kind::Ping) => {}
            (Broadcast(_), Kind::Ping) => {
                leader.send(turn, &packet::pong(packet.zxid, self.touches.take_pending()));
            }
            (Broadcast(_), Kind::Revalidate) => {
                let reply = packet.require_data().and_then(RevalidateReply::decode);
                turn.on_revalidated(&reply.map_err(|_| RoleExitReason::ProtocolError)?);
            }
            (Broadcast(phase), Kind::Sync) if phase.awaits_sync() => phase.on_sync_reply(turn),
            // These packets carry no transactions, and ZooKeeper's learners ignore them too.
            (Synchronization(_) | AwaitingUpToDate(_), Kind::Revalidate | Kind::Sync)
            | (Broadcast(_), Kind::Sync | Kind::UpToDate) => {
                turn.report_ignored(leader.sid, self.phase(), &packet::describe(packet));
            }
            _ => return Err(RoleExitReason::ProtocolError),
        }
        Ok(())
    }
}

/// The connection to the leader.
impl Learner {
    /// Returns whether `conn` is the connection to the leader.
    pub fn is_leader_connection(&self, conn: ConnId) -> bool {
        self.leader.conn == conn
    }

    /// Registers with the leader once the connection is established.
    pub fn on_connected(&mut self, turn: &mut Context) {
        self.last_heard = turn.now.mono;
        if let LearnerPhase::Discovery(discovery) = &mut self.phase {
            discovery.register(turn, self.leader, self.role);
        }
    }

    /// Handles a failed or closed connection to the leader.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_disconnected(&mut self, turn: &Context) -> Result<(), RoleExitReason> {
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => discovery.on_disconnected(turn),
            LearnerPhase::Synchronization(_)
            | LearnerPhase::AwaitingUpToDate(_)
            | LearnerPhase::Broadcast(_) => Err(RoleExitReason::LeaderLost),
        }
    }

    /// Records that data arrived from the leader.
    pub fn on_leader_activity(&mut self, now: MonoTime) {
        self.last_heard = now;
    }

    /// Returns whether the leader, which pings twice per tick, has been silent for a full tick.
    pub fn is_leader_silent(&self, turn: &Context) -> bool {
        turn.now.mono >= self.last_heard.plus_ms(u64::from(turn.config.tick_time_ms))
    }

    /// Handles a packet from the leader.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_packet(
        &mut self,
        turn: &mut Context,
        packet: &QuorumPacket,
    ) -> Result<(), RoleExitReason> {
        let (from, kind, zxid) = (self.leader.sid, packet.kind, packet.zxid);
        turn.event(|| Event::PacketReceived { from, kind, zxid });
        if let LearnerPhase::Synchronization(synchronization) = &mut self.phase
            && synchronization.defer_if_truncating(packet)
        {
            return Ok(());
        }
        self.process(turn, packet)
    }

    /// Dispatches a packet unless it is a duplicate, and reports protocol errors.
    fn process(&mut self, turn: &mut Context, packet: &QuorumPacket) -> Result<(), RoleExitReason> {
        let last_held = self.last_received(turn);
        if self.duplicates.should_skip(packet, last_held) {
            if let (PacketKind::Proposal, LearnerPhase::Broadcast(_)) = (packet.kind, &self.phase)
                && packet.zxid <= last_held
            {
                // ZooKeeper's leader expects an ACK for every proposal.
                self.acks.enqueue(turn, self.leader, turn.store.last_issued(), packet.zxid);
            }
            return Ok(());
        }
        match self.dispatch(turn, packet) {
            Err(RoleExitReason::ProtocolError) => {
                let mut what = packet::describe(packet);
                if packet.kind == PacketKind::NewLeader
                    && let Err(error) = synchronization::parse_config(packet)
                {
                    what = format!("{what} (unsupported configuration: {error})");
                }
                Err(self.reject(turn, &format!("{what}, local history ends at {last_held}")))
            }
            Err(RoleExitReason::CannotCut) => {
                count_failed_sync(turn);
                Err(RoleExitReason::CannotCut)
            }
            outcome => outcome,
        }
    }

    /// Reports the leader's protocol violation and returns the exit reason.
    pub fn reject(&self, turn: &mut Context, what: &str) -> RoleExitReason {
        turn.report_protocol_error(self.leader.sid, self.phase(), what, true);
        count_failed_sync(turn);
        RoleExitReason::ProtocolError
    }

    /// Returns the last received zxid, logged or buffered.
    fn last_received(&self, turn: &Context) -> Zxid {
        match &self.phase {
            LearnerPhase::Synchronization(synchronization) => synchronization.last(),
            LearnerPhase::AwaitingUpToDate(adoption) => adoption.last(),
            LearnerPhase::Discovery(_) | LearnerPhase::Broadcast(_) => turn.store.last_logged(),
        }
    }

    /// Handles the snapshot that follows SNAP.
    ///
    /// # Errors
    /// `ProtocolError` if no snapshot was expected.
    pub fn on_snapshot(
        &mut self,
        turn: &mut Context,
        database: Database,
    ) -> Result<(), RoleExitReason> {
        let outcome = match &mut self.phase {
            LearnerPhase::Synchronization(phase) => phase.on_snapshot(turn, database),
            LearnerPhase::Discovery(_)
            | LearnerPhase::AwaitingUpToDate(_)
            | LearnerPhase::Broadcast(_) => Err(RoleExitReason::ProtocolError),
        };
        outcome.map_err(|_| self.reject(turn, "a snapshot"))
    }
}

/// Counts a failed attempt to follow the leader of the accepted epoch.
fn count_failed_sync(turn: &mut Context) {
    if turn.has_injected_bug() {
        return;
    }
    let (epoch, (counted, count)) = (turn.store.epochs().accepted, turn.handover.failed_syncs);
    let count = if counted == epoch { count.saturating_add(1) } else { 1 };
    turn.handover.failed_syncs = (epoch, count);
}

/// Timers and disk completions.
impl Learner {
    /// Returns when [`Learner::on_timer`] must be called next.
    pub fn deadline(&self, config: &Config) -> MonoTime {
        match &self.phase {
            LearnerPhase::Discovery(discovery) => {
                discovery.deadline().unwrap_or(self.last_heard.plus_ms(config.init_limit_ms()))
            }
            LearnerPhase::Synchronization(_) | LearnerPhase::AwaitingUpToDate(_) => {
                self.last_heard.plus_ms(config.init_limit_ms())
            }
            LearnerPhase::Broadcast(broadcast) => {
                let silence = self.last_heard.plus_ms(config.sync_limit_ms());
                broadcast.expiry().map_or(silence, |expiry| expiry.min(silence))
            }
        }
    }

    /// Returns the kind of timer that fires at the next deadline.
    pub fn timer_kind(&self, config: &Config) -> TimerKind {
        match &self.phase {
            LearnerPhase::Broadcast(phase) if phase.expiry() == Some(self.deadline(config)) => {
                TimerKind::Expire
            }
            LearnerPhase::Broadcast(_) => TimerKind::Silence,
            _ if self.is_reconnecting() => TimerKind::Redial,
            _ => TimerKind::Join,
        }
    }

    /// Retries the connection or detects a leader timeout when the deadline expires.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_timer(&mut self, turn: &mut Context) -> Result<(), RoleExitReason> {
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.expire_sessions(turn, self.leader);
        }
        if turn.now.mono < self.deadline(turn.config) {
            return Ok(());
        }
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => discovery.on_timer(turn, &mut self.leader),
            LearnerPhase::Synchronization(_)
            | LearnerPhase::AwaitingUpToDate(_)
            | LearnerPhase::Broadcast(_) => Err(RoleExitReason::LeaderSilent),
        }
    }

    /// Handles completed disk writes and sends the ACKs that waited for them.
    pub fn on_persisted(&mut self, turn: &mut Context) {
        self.acks.release(turn, self.leader);
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => {
                if let Some(next) = discovery.on_persisted(turn, self.leader) {
                    self.phase = LearnerPhase::Synchronization(next);
                }
            }
            LearnerPhase::Synchronization(synchronization) => {
                if synchronization.apply_durable_chunks(turn, self.leader) {
                    // Reset the leader timeout, because this server had paused reading from the
                    // connection.
                    self.last_heard = turn.now.mono;
                }
            }
            LearnerPhase::AwaitingUpToDate(adoption) => adoption.acknowledge(turn, self.leader),
            LearnerPhase::Broadcast(broadcast) => broadcast.apply_committed(turn),
        }
    }

    /// Resumes synchronization after the log was truncated and the database reloaded.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_reloaded(
        &mut self,
        turn: &mut Context,
        ticket: WriteSeq,
    ) -> Result<(), RoleExitReason> {
        if let LearnerPhase::Synchronization(synchronization) = &mut self.phase {
            let deferred = synchronization.on_reloaded(turn, ticket);
            for packet in deferred.inspect_err(|_| count_failed_sync(turn))? {
                self.process(turn, &packet)?;
            }
        }
        Ok(())
    }
}

/// Local clients.
impl Learner {
    /// Forwards a client request to the leader.
    pub fn submit(&mut self, turn: &mut Context, request: &Request) {
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.submit(turn, self.leader, request);
        }
    }

    /// Asks the leader to revalidate the session of a reconnecting client.
    pub fn revalidate(&mut self, turn: &mut Context, request: &RevalidateRequest) {
        self.leader.send(turn, &packet::revalidate(request));
    }

    /// Records client activity on a session, to be reported to the leader.
    pub fn on_touch(&mut self, turn: &mut Context, session: SessionId, timeout_ms: i32) {
        self.touches.add(turn, self.leader, session, timeout_ms);
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.touch(session, timeout_ms, turn.now.mono);
        }
    }
}

/// Accessors for monitoring.
impl Learner {
    /// Returns the leader's server id.
    pub fn leader(&self) -> ServerId {
        self.leader.sid
    }

    /// Returns whether this learner acts as a participant or as an observer.
    pub fn role(&self) -> PeerRole {
        self.role
    }

    /// Returns the current Zab phase.
    pub fn phase(&self) -> Phase {
        match self.phase {
            LearnerPhase::Discovery(_) => Phase::Discovery,
            LearnerPhase::Synchronization(_) | LearnerPhase::AwaitingUpToDate(_) => {
                Phase::Synchronization
            }
            LearnerPhase::Broadcast(_) => Phase::Broadcast,
        }
    }

    /// Returns the last committed zxid, or `None` before the broadcast phase.
    pub fn committed(&self) -> Option<Zxid> {
        match &self.phase {
            LearnerPhase::Broadcast(broadcast) => Some(broadcast.committed()),
            LearnerPhase::Discovery(_)
            | LearnerPhase::Synchronization(_)
            | LearnerPhase::AwaitingUpToDate(_) => None,
        }
    }

    /// Returns whether the learner is waiting to retry its connection to the leader.
    pub fn is_reconnecting(&self) -> bool {
        matches!(&self.phase, LearnerPhase::Discovery(discovery) if discovery.is_reconnecting())
    }
}
