//! The state machine of a follower or observer: tracks the Zab phase and dispatches each input to
//! it.
//!
//! A learner acknowledges only durable state. Source: ZooKeeper's `Learner`, `Follower` and
//! `Observer`.

mod adoption;
mod broadcast;
mod discovery;
mod duplicates;
mod news;
mod signs;
mod synchronization;

use alloc::format;

use crate::config::{Config, PeerRole};
use crate::process::Effect;
use crate::request::Request;
use crate::server::Turn;
use crate::trace::{Event, Leave, Phase};
use crate::tree::Database;
use crate::types::{ConnId, Mono, ServerId, SessionId, Ticket, Zxid};
use crate::view::Alarm;
use crate::wire::quorum::{PacketKind, QuorumPacket, RevalidateReply, RevalidateRequest};
use crate::zab::packet;
use adoption::Adoption;
use broadcast::Broadcast;
use discovery::Discovery;
use duplicates::Duplicates;
use news::{Acks, News};
use signs::SignsOfLife;
use synchronization::Synchronization;

/// A server in the FOLLOWING or OBSERVING state.
#[derive(Clone, Debug, Hash)]
pub struct Learner {
    phase: LearnerPhase,
    leader: Link,
    /// The configured role, or observer if the server has lost its history.
    role: PeerRole,
    /// When data last arrived from the leader.
    last_heard: Mono,
    acks: Acks,
    signs: SignsOfLife,
    duplicates: Duplicates,
}

/// The learner's current Zab phase.
#[derive(Clone, Debug, Hash)]
enum LearnerPhase {
    /// Connecting to the leader and accepting its epoch.
    Discovery(Discovery),
    /// Receiving the missing history, up to NEWLEADER.
    Synchronization(Synchronization),
    /// Persisting the history, acknowledging NEWLEADER and waiting for UPTODATE.
    Adoption(Adoption),
    /// Serving clients.
    Broadcast(Broadcast),
}

/// The connection to the leader.
#[derive(Clone, Copy, Debug, Hash)]
struct Link {
    sid: ServerId,
    conn: ConnId,
}

impl Link {
    fn send(self, turn: &mut Turn, packet: &QuorumPacket) {
        turn.send(self.conn, self.sid, packet);
    }
}

impl Learner {
    /// Starts following or observing `leader` after an election.
    pub fn start(turn: &mut Turn, leader: ServerId) -> Learner {
        turn.milestone(Event::PhaseEntered { phase: Phase::Discovery });
        let role = turn.acts_as();
        let signs = SignsOfLife::begin(turn);
        let mut leader = Link { sid: leader, conn: ConnId(0) };
        let phase = LearnerPhase::Discovery(Discovery::begin(turn, &mut leader));
        let (acks, duplicates) = (Acks::default(), Duplicates::default());
        Learner { phase, leader, role, last_heard: turn.now.mono, acks, signs, duplicates }
    }

    /// Stops the learner and disconnects from the leader.
    pub fn stop(&mut self, turn: &mut Turn) {
        self.signs.leave_untold(turn);
        turn.push(Effect::Disconnect { conn: self.leader.conn });
    }

    /// Dispatches a packet from the leader according to the current phase.
    fn take(&mut self, turn: &mut Turn, packet: &QuorumPacket) -> Result<(), Leave> {
        use LearnerPhase::{Adoption, Broadcast, Discovery, Synchronization};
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
                if !turn.plays_known_bug() {
                    self.duplicates.start_from(phase.last(), packet.kind == Kind::Snap);
                }
            }
            (Synchronization(phase), Kind::NewLeader) => {
                self.phase = Adoption(phase.adopt(turn, leader, acks, packet)?);
            }
            (Adoption(phase), Kind::UpToDate) => {
                self.phase = Broadcast(phase.finish(turn, leader, role, acks, &mut self.signs)?);
                turn.handover.failed_syncs = Default::default();
            }
            (Synchronization(phase), kind) if News::is_in(kind) => {
                phase.on_news(turn, leader, News::read(packet)?)?;
            }
            (Adoption(phase), kind) if News::is_in(kind) => phase.on_news(News::read(packet)?)?,
            (Broadcast(phase), kind) if News::is_in(kind) => {
                phase.on_news(turn, leader, role, acks, News::read(packet)?)?;
            }
            (Synchronization(_) | Adoption(_), Kind::Ping) => {}
            (Broadcast(_), Kind::Ping) => {
                leader.send(turn, &packet::pong(packet.zxid, self.signs.take_new()));
            }
            (Broadcast(_), Kind::Revalidate) => {
                let reply = packet.require_data().and_then(RevalidateReply::decode);
                turn.on_revalidated(&reply.map_err(|_| Leave::ProtocolError)?);
            }
            (Broadcast(phase), Kind::Sync) if phase.awaits_sync() => phase.on_sync_answer(turn),
            // These carry no history, and ZooKeeper's learners ignore them too.
            (Synchronization(_) | Adoption(_), Kind::Revalidate | Kind::Sync)
            | (Broadcast(_), Kind::Sync | Kind::UpToDate) => {
                turn.report_ignored(leader.sid, self.phase(), &packet::describe(packet));
            }
            _ => return Err(Leave::ProtocolError),
        }
        Ok(())
    }
}

/// The connection to the leader.
impl Learner {
    /// Returns whether `conn` is the connection to the leader.
    pub fn is_on(&self, conn: ConnId) -> bool {
        self.leader.conn == conn
    }

    /// Registers with the leader once the connection is established.
    pub fn on_up(&mut self, turn: &mut Turn) {
        self.last_heard = turn.now.mono;
        if let LearnerPhase::Discovery(discovery) = &mut self.phase {
            discovery.introduce(turn, self.leader, self.role);
        }
    }

    /// Handles a failed or closed connection to the leader.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_down(&mut self, turn: &Turn) -> Result<(), Leave> {
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => discovery.on_down(turn),
            LearnerPhase::Synchronization(_)
            | LearnerPhase::Adoption(_)
            | LearnerPhase::Broadcast(_) => Err(Leave::LeaderLost),
        }
    }

    /// Records that data arrived from the leader.
    pub fn on_heard(&mut self, now: Mono) {
        self.last_heard = now;
    }

    /// Returns whether the leader, which pings twice per tick, has been silent for a full tick.
    pub fn is_out_of_touch(&self, turn: &Turn) -> bool {
        turn.now.mono >= self.last_heard.plus_ms(u64::from(turn.config.tick_time_ms))
    }

    /// Handles a packet from the leader.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_packet(&mut self, turn: &mut Turn, packet: &QuorumPacket) -> Result<(), Leave> {
        let (from, kind, zxid) = (self.leader.sid, packet.kind, packet.zxid);
        turn.event(|| Event::PacketReceived { from, kind, zxid });
        if let LearnerPhase::Synchronization(synchronization) = &mut self.phase
            && synchronization.puts_off(packet)
        {
            return Ok(());
        }
        self.process(turn, packet)
    }

    /// Dispatches a packet unless it is a duplicate, and reports protocol errors.
    fn process(&mut self, turn: &mut Turn, packet: &QuorumPacket) -> Result<(), Leave> {
        let last_held = self.last_held(turn);
        if self.duplicates.skips(packet, last_held) {
            if let (PacketKind::Proposal, LearnerPhase::Broadcast(_)) = (packet.kind, &self.phase)
                && packet.zxid <= last_held
            {
                // ZooKeeper's leader expects an ACK for every proposal.
                self.acks.give(turn, self.leader, turn.store.issued(), packet.zxid);
            }
            return Ok(());
        }
        match self.take(turn, packet) {
            Err(Leave::ProtocolError) => {
                let mut what = packet::describe(packet);
                if packet.kind == PacketKind::NewLeader
                    && let Err(error) = synchronization::config_of(packet)
                {
                    what = format!("{what} (unsupported configuration: {error})");
                }
                Err(self.reject(turn, &format!("{what}, local history ends at {last_held}")))
            }
            Err(Leave::CannotCut) => {
                count_failed_sync(turn);
                Err(Leave::CannotCut)
            }
            outcome => outcome,
        }
    }

    /// Reports the leader's protocol violation and returns the exit reason.
    pub fn reject(&self, turn: &mut Turn, what: &str) -> Leave {
        turn.report_protocol_error(self.leader.sid, self.phase(), what, true);
        count_failed_sync(turn);
        Leave::ProtocolError
    }

    /// Returns the last received zxid, logged or buffered.
    fn last_held(&self, turn: &Turn) -> Zxid {
        match &self.phase {
            LearnerPhase::Synchronization(synchronization) => synchronization.last(),
            LearnerPhase::Adoption(adoption) => adoption.last(),
            LearnerPhase::Discovery(_) | LearnerPhase::Broadcast(_) => turn.store.last_logged(),
        }
    }

    /// Handles the snapshot that follows SNAP.
    ///
    /// # Errors
    /// `ProtocolError` if no snapshot was expected.
    pub fn on_snapshot(&mut self, turn: &mut Turn, database: Database) -> Result<(), Leave> {
        let outcome = match &mut self.phase {
            LearnerPhase::Synchronization(phase) => phase.on_snapshot(turn, database),
            LearnerPhase::Discovery(_) | LearnerPhase::Adoption(_) | LearnerPhase::Broadcast(_) => {
                Err(Leave::ProtocolError)
            }
        };
        outcome.map_err(|_| self.reject(turn, "a snapshot"))
    }
}

/// Counts a failed attempt to follow the leader of the accepted epoch.
fn count_failed_sync(turn: &mut Turn) {
    if turn.plays_known_bug() {
        return;
    }
    let (epoch, (counted, count)) = (turn.store.epochs().accepted, turn.handover.failed_syncs);
    let count = if counted == epoch { count.saturating_add(1) } else { 1 };
    turn.handover.failed_syncs = (epoch, count);
}

/// Timers and disk completions.
impl Learner {
    /// Returns when [`Learner::on_timer`] must be called next.
    pub fn deadline(&self, config: &Config) -> Mono {
        match &self.phase {
            LearnerPhase::Discovery(discovery) => {
                discovery.deadline().unwrap_or(self.last_heard.plus_ms(config.init_limit_ms()))
            }
            LearnerPhase::Synchronization(_) | LearnerPhase::Adoption(_) => {
                self.last_heard.plus_ms(config.init_limit_ms())
            }
            LearnerPhase::Broadcast(broadcast) => {
                let silence = self.last_heard.plus_ms(config.sync_limit_ms());
                broadcast.expiry().map_or(silence, |expiry| expiry.min(silence))
            }
        }
    }

    /// Returns the kind of timer that fires at the next deadline.
    pub fn alarm(&self, config: &Config) -> Alarm {
        match &self.phase {
            LearnerPhase::Broadcast(phase) if phase.expiry() == Some(self.deadline(config)) => {
                Alarm::Expire
            }
            LearnerPhase::Broadcast(_) => Alarm::Silence,
            _ if self.is_redialing() => Alarm::Redial,
            _ => Alarm::Join,
        }
    }

    /// Retries the connection or detects a leader timeout when the deadline expires.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_timer(&mut self, turn: &mut Turn) -> Result<(), Leave> {
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.expire_sessions(turn, self.leader);
        }
        if turn.now.mono < self.deadline(turn.config) {
            return Ok(());
        }
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => discovery.on_timer(turn, &mut self.leader),
            LearnerPhase::Synchronization(_)
            | LearnerPhase::Adoption(_)
            | LearnerPhase::Broadcast(_) => Err(Leave::LeaderSilent),
        }
    }

    /// Handles completed disk writes and sends the ACKs that waited for them.
    pub fn on_persisted(&mut self, turn: &mut Turn) {
        self.acks.release(turn, self.leader);
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => {
                if let Some(next) = discovery.on_persisted(turn, self.leader) {
                    self.phase = LearnerPhase::Synchronization(next);
                }
            }
            LearnerPhase::Synchronization(synchronization) => {
                if synchronization.take_in_parts(turn, self.leader) {
                    // Reads were paused locally, so the silence does not count against the leader.
                    self.last_heard = turn.now.mono;
                }
            }
            LearnerPhase::Adoption(adoption) => adoption.acknowledge(turn, self.leader),
            LearnerPhase::Broadcast(broadcast) => broadcast.apply_committed(turn),
        }
    }

    /// Resumes synchronization after the log was truncated and the database reloaded.
    ///
    /// # Errors
    /// Returns the reason if the learner must stop.
    pub fn on_reloaded(&mut self, turn: &mut Turn, ticket: Ticket) -> Result<(), Leave> {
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
    pub fn submit(&mut self, turn: &mut Turn, request: &Request) {
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.submit(turn, self.leader, request);
        }
    }

    /// Asks the leader to revalidate the session of a reconnecting client.
    pub fn revalidate(&mut self, turn: &mut Turn, asked: &RevalidateRequest) {
        self.leader.send(turn, &packet::revalidate(asked));
    }

    /// Records client activity on a session, to be reported to the leader.
    pub fn on_sign(&mut self, turn: &mut Turn, session: SessionId, timeout_ms: i32) {
        self.signs.add(turn, self.leader, session, timeout_ms);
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
            LearnerPhase::Synchronization(_) | LearnerPhase::Adoption(_) => Phase::Synchronization,
            LearnerPhase::Broadcast(_) => Phase::Broadcast,
        }
    }

    /// Returns the last committed zxid, or `None` before the broadcast phase.
    pub fn committed(&self) -> Option<Zxid> {
        match &self.phase {
            LearnerPhase::Broadcast(broadcast) => Some(broadcast.committed()),
            LearnerPhase::Discovery(_)
            | LearnerPhase::Synchronization(_)
            | LearnerPhase::Adoption(_) => None,
        }
    }

    /// Returns whether the learner is waiting to retry its connection to the leader.
    pub fn is_redialing(&self) -> bool {
        matches!(&self.phase, LearnerPhase::Discovery(discovery) if discovery.is_redialing())
    }
}
