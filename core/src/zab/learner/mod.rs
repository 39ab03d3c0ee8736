//! A follower or observer: which phase it is in, and what each phase does with what comes in.
//!
//! Nothing is acknowledged before it is durable. Source: ZooKeeper's `Learner`, `Follower`,
//! `Observer`; Zab's phases.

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

/// A server in the role FOLLOWING or OBSERVING.
#[derive(Clone, Debug, Hash)]
pub struct Learner {
    phase: LearnerPhase,
    leader: Link,
    /// Whether it votes: that of its entry, but for one that has lost its history.
    role: PeerRole,
    /// When the leader was heard of.
    last_heard: Mono,
    acks: Acks,
    signs: SignsOfLife,
    duplicates: Duplicates,
}

/// How far the learner has come.
#[derive(Clone, Debug, Hash)]
enum LearnerPhase {
    /// It calls the leader and promises its epoch.
    Discovery(Discovery),
    /// The leader sends what is missing, up to NEWLEADER.
    Synchronization(Synchronization),
    /// That is written and acknowledged; UPTODATE is to come.
    Adoption(Adoption),
    /// It serves.
    Broadcast(Broadcast),
}

/// The way to the leader.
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
    /// Elected to learn from `leader`.
    pub fn start(turn: &mut Turn, leader: ServerId) -> Learner {
        turn.milestone(Event::PhaseEntered { phase: Phase::Discovery });
        let role = turn.acts_as();
        let signs = SignsOfLife::begin(turn);
        let mut leader = Link { sid: leader, conn: ConnId(0) };
        let phase = LearnerPhase::Discovery(Discovery::begin(turn, &mut leader));
        let (acks, duplicates) = (Acks::default(), Duplicates::default());
        Learner { phase, leader, role, last_heard: turn.now.mono, acks, signs, duplicates }
    }

    /// Ends the role.
    pub fn stop(&mut self, turn: &mut Turn) {
        self.signs.leave_untold(turn);
        turn.push(Effect::Disconnect { conn: self.leader.conn });
    }

    /// What each phase does with each packet of the leader.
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
    /// Whether this is it.
    pub fn is_on(&self, conn: ConnId) -> bool {
        self.leader.conn == conn
    }

    /// It stands: say who calls and what was promised.
    pub fn on_up(&mut self, turn: &mut Turn) {
        self.last_heard = turn.now.mono;
        if let LearnerPhase::Discovery(discovery) = &mut self.phase {
            discovery.introduce(turn, self.leader, self.role);
        }
    }

    /// It ended, or could not be opened.
    ///
    /// # Errors
    /// Why the role ends.
    pub fn on_down(&mut self, turn: &Turn) -> Result<(), Leave> {
        match &mut self.phase {
            LearnerPhase::Discovery(discovery) => discovery.on_down(turn),
            LearnerPhase::Synchronization(_)
            | LearnerPhase::Adoption(_)
            | LearnerPhase::Broadcast(_) => Err(Leave::LeaderLost),
        }
    }

    /// The leader is alive: bytes of it came in.
    pub fn on_heard(&mut self, now: Mono) {
        self.last_heard = now;
    }

    /// Whether the leader, which pings twice in a tick, was not heard of for a whole one.
    pub fn is_out_of_touch(&self, turn: &Turn) -> bool {
        turn.now.mono >= self.last_heard.plus_ms(u64::from(turn.config.tick_time_ms))
    }

    /// A packet of the leader.
    ///
    /// # Errors
    /// Why the role ends.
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

    /// Skips a duplicate, or hands the packet to the current phase and reports a protocol error.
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

    /// Reports that the leader violated the protocol, and returns why the role ends.
    pub fn reject(&self, turn: &mut Turn, what: &str) -> Leave {
        turn.report_protocol_error(self.leader.sid, self.phase(), what, true);
        count_failed_sync(turn);
        Leave::ProtocolError
    }

    /// The last transaction that it has, in its log or aside.
    fn last_held(&self, turn: &Turn) -> Zxid {
        match &self.phase {
            LearnerPhase::Synchronization(synchronization) => synchronization.last(),
            LearnerPhase::Adoption(adoption) => adoption.last(),
            LearnerPhase::Discovery(_) | LearnerPhase::Broadcast(_) => turn.store.last_logged(),
        }
    }

    /// The tree behind a SNAP has arrived.
    ///
    /// # Errors
    /// It was not asked for.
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

/// Time, and the disk.
impl Learner {
    /// When [`Learner::on_timer`] has something to do.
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

    /// What it does at its deadline.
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

    /// Its deadline has come.
    ///
    /// # Errors
    /// Why the role ends.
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

    /// Writes became durable: what waited for them leaves now.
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
                    // It was this server that did not listen.
                    self.last_heard = turn.now.mono;
                }
            }
            LearnerPhase::Adoption(adoption) => adoption.acknowledge(turn, self.leader),
            LearnerPhase::Broadcast(broadcast) => broadcast.apply_committed(turn),
        }
    }

    /// The log is cut and the tree is what a start would find.
    ///
    /// # Errors
    /// Why the role ends.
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

/// Clients of this server.
impl Learner {
    /// A request of one, for the leader.
    pub fn submit(&mut self, turn: &mut Turn, request: &Request) {
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.submit(turn, self.leader, request);
        }
    }

    /// A client wants to go on with a session that began elsewhere.
    pub fn revalidate(&mut self, turn: &mut Turn, asked: &RevalidateRequest) {
        self.leader.send(turn, &packet::revalidate(asked));
    }

    /// A client was heard of.
    pub fn on_sign(&mut self, turn: &mut Turn, session: SessionId, timeout_ms: i32) {
        self.signs.add(turn, self.leader, session, timeout_ms);
        if let LearnerPhase::Broadcast(broadcast) = &mut self.phase {
            broadcast.touch(session, timeout_ms, turn.now.mono);
        }
    }
}

/// For showing.
impl Learner {
    /// The server it learns from.
    pub fn leader(&self) -> ServerId {
        self.leader.sid
    }

    /// Whether it votes.
    pub fn role(&self) -> PeerRole {
        self.role
    }

    /// The phase of Zab.
    pub fn phase(&self) -> Phase {
        match self.phase {
            LearnerPhase::Discovery(_) => Phase::Discovery,
            LearnerPhase::Synchronization(_) | LearnerPhase::Adoption(_) => Phase::Synchronization,
            LearnerPhase::Broadcast(_) => Phase::Broadcast,
        }
    }

    /// The last COMMIT, once it serves.
    pub fn committed(&self) -> Option<Zxid> {
        match &self.phase {
            LearnerPhase::Broadcast(broadcast) => Some(broadcast.committed()),
            LearnerPhase::Discovery(_)
            | LearnerPhase::Synchronization(_)
            | LearnerPhase::Adoption(_) => None,
        }
    }

    /// True between two tries to reach the leader.
    pub fn is_redialing(&self) -> bool {
        matches!(&self.phase, LearnerPhase::Discovery(discovery) if discovery.is_redialing())
    }
}
