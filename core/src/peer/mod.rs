//! One server: its role, and what every input means to it.
//!
//! Roles own their state and are consumed when they end. Between two roles the server *settles*:
//! it waits until every write it has handed out is durable and takes the whole log into its tree,
//! so that what it says of its history is what its disk holds (ZOOKEEPER-2845, 4712).
//! Source: ZooKeeper's `QuorumPeer`. Not here: bytes and frames, see [`crate::endpoint`].

mod election;
mod local;
mod show;

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::String;
use bytes::Bytes;

use self::election::Carrier;
use crate::election::{Ballot, Election};
use crate::limits::QUORUM_PACKET_MAX;
use crate::process::{Effect, PortKind};
use crate::request::Request;
use crate::request::clients::Upstream;
use crate::server::{Server, Turn};
use crate::standalone::Standalone;
use crate::storage::{LogPart, Recovered};
use crate::trace::{Event, Leave, Phase};
use crate::tree::Database;
use crate::types::{ConnId, ElectionEpoch, Mono, ServerId, SessionId, Ticket};
use crate::wire::quorum::{QuorumPacket, RevalidateReply, RevalidateRequest};
use crate::zab::leader::Leader;
use crate::zab::learner::Learner;

/// What a server does, over typed messages.
#[derive(Clone, Debug, Hash)]
pub struct Peer {
    role: RoleState,
    carrier: Carrier,
    /// The election round; it outlives the elections of one process.
    pub(crate) round: ElectionEpoch,
    /// The highest round of a LOOKING vote that was answered but not counted, because this server
    /// had a role. The next election starts above it, which makes the sender vote again at once.
    dropped_round: ElectionEpoch,
    /// When reads are served without a leader, if this one looks that long.
    read_only_at: Option<Mono>,
    /// Notifications that came while the last role settled.
    waiting: VecDeque<(ServerId, Ballot)>,
    /// When something last happened here.
    awake: Mono,
}

/// What a server does now.
#[derive(Clone, Debug, Hash)]
enum RoleState {
    /// Constructed; `Start` is to come.
    New,
    /// The last role's writes are becoming durable.
    Settling {
        through: Ticket,
    },
    Looking(Election),
    Leading(Leader),
    Learning(Box<Learner>),
    Standalone(Standalone),
    Halted,
}

/// Roles.
impl Peer {
    /// Nothing happens before [`Peer::start`].
    pub fn new(server: &Server) -> Peer {
        Peer {
            role: RoleState::New,
            carrier: Carrier::new(&server.config, server.members.membership()),
            round: ElectionEpoch(0),
            dropped_round: ElectionEpoch(0),
            read_only_at: None,
            waiting: VecDeque::new(),
            awake: Mono(0),
        }
    }

    /// Something happens. In a role that serves that is so several times in syncLimit; a process
    /// that stood still for as long has been given up by the others, and gives its role up before
    /// it answers anybody.
    pub fn wake(&mut self, turn: &mut Turn) {
        let before = core::mem::replace(&mut self.awake, turn.now.mono);
        let is_given_up = turn.now.mono >= before.plus_ms(turn.config.sync_limit_ms());
        if !is_given_up || !turn.policy.notices_a_standstill || self.phase() != Phase::Broadcast {
            return;
        }
        match &self.role {
            RoleState::Leading(_) => self.leave(turn, Leave::QuorumLost),
            RoleState::Learning(_) => self.leave(turn, Leave::LeaderSilent),
            _ => {}
        }
    }

    /// Opens the ports and takes the first role.
    pub fn start(&mut self, turn: &mut Turn) {
        turn.show_config();
        let membership = turn.members.membership();
        let (is_alone, addr) = (membership.ensemble.is_none(), membership.client_addr.clone());
        turn.push(Effect::Listen { port: PortKind::Client, addr });
        if is_alone {
            let standalone = Standalone::start(turn);
            return self.enter(turn, RoleState::Standalone(standalone));
        }
        if self.carrier.connects() {
            let addr = turn.members.my_entry().election.clone();
            turn.push(Effect::Listen { port: PortKind::Election, addr });
        }
        self.look(turn);
    }

    /// Stops for good: what is in memory may not be on disk (ZOOKEEPER-4882).
    pub fn halt(&mut self, turn: &mut Turn, why: String) {
        self.read_only_at = None;
        turn.clients.stop_serving(turn.out);
        turn.milestone(Event::Halted { why: why.clone() });
        self.role = RoleState::Halted;
        turn.push(Effect::Halt { why });
    }

    /// Leaves the role if what just happened says so.
    fn leave_if(&mut self, turn: &mut Turn, outcome: Result<(), Leave>) {
        if let Err(why) = outcome {
            self.leave(turn, why);
        }
    }

    fn leave(&mut self, turn: &mut Turn, why: Leave) {
        turn.milestone(Event::RoleLeft { role: self.role(), why });
        match &mut self.role {
            RoleState::Leading(leader) => leader.stop(turn),
            RoleState::Learning(learner) => learner.stop(turn),
            RoleState::Standalone(_) => {
                let why = String::from("the zxid counter of this epoch is used up");
                return self.halt(turn, why);
            }
            RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Halted => {}
        }
        turn.clients.stop_serving(turn.out);
        *turn.vote = None;
        let through = turn.store.issued();
        if turn.store.is_durable(through) || !turn.policy.waits_for_the_log_writer {
            self.look(turn);
        } else {
            self.enter(turn, RoleState::Settling { through });
        }
    }

    fn enter(&mut self, turn: &mut Turn, role: RoleState) {
        self.role = role;
        let (role, leader) = (self.role(), self.leader(turn.members.me()));
        turn.milestone(Event::RoleChanged { role, leader });
    }
}

/// Time, and the disk.
impl Peer {
    /// The earliest armed timer.
    pub fn deadline(&self, server: &Server) -> Option<Mono> {
        let of_role = match &self.role {
            RoleState::Looking(election) => Some(election.deadline()),
            RoleState::Leading(leader) => Some(leader.deadline()),
            RoleState::Learning(learner) => Some(learner.deadline(&server.config)),
            RoleState::Standalone(standalone) => standalone.deadline(),
            RoleState::New | RoleState::Settling { .. } | RoleState::Halted => None,
        };
        let of_local = self.deadline_of_local_sessions(server);
        of_role.into_iter().chain(self.carrier.deadline()).chain(of_local).min()
    }

    /// The deadline has come.
    pub fn on_tick(&mut self, turn: &mut Turn) {
        self.carrier.on_timer(turn.now.mono, self.round, turn.out);
        self.on_local_timer(turn);
        let outcome = match &mut self.role {
            RoleState::Looking(election) => {
                let asks = election.on_timer(turn.now.mono, turn.out);
                return self.answer(turn, asks);
            }
            RoleState::Leading(leader) => leader.on_timer(turn),
            RoleState::Learning(learner) => learner.on_timer(turn),
            RoleState::Standalone(standalone) => standalone.on_timer(turn),
            RoleState::New | RoleState::Settling { .. } | RoleState::Halted => Ok(()),
        };
        self.leave_if(turn, outcome);
    }

    /// Every write up to `through` is durable.
    pub fn on_persisted(&mut self, turn: &mut Turn, through: Ticket) {
        turn.store.on_persisted(through);
        let last_logged = turn.store.last_durable();
        turn.event(|| Event::Synced { through, last_logged });
        match &mut self.role {
            RoleState::Leading(leader) => {
                let outcome = leader.on_persisted(turn);
                self.leave_if(turn, outcome);
            }
            RoleState::Learning(learner) => learner.on_persisted(turn),
            RoleState::Standalone(standalone) => standalone.apply_durable(turn),
            RoleState::Settling { through } if turn.store.is_durable(*through) => self.look(turn),
            RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Halted => {}
        }
    }

    /// A write failed, whatever the role: nobody knows what the disk has now.
    pub fn on_persist_failed(&mut self, turn: &mut Turn, ticket: Ticket, error: &str) {
        self.halt(turn, format!("write {ticket} failed and is not tried again: {error}"));
    }

    /// A reload is answered. It counts as durable like any write.
    pub fn on_reloaded(&mut self, turn: &mut Turn, ticket: Ticket, recovered: Recovered) {
        turn.store.on_reloaded(recovered);
        if let RoleState::Learning(learner) = &mut self.role {
            let outcome = learner.on_reloaded(turn, ticket);
            self.leave_if(turn, outcome);
        }
        self.on_persisted(turn, ticket);
    }
}

/// Clients.
impl Peer {
    /// Whether the next frame of this client has to wait.
    pub fn is_held_up(&self, turn: &Turn, conn: ConnId) -> bool {
        let clients = &turn.clients;
        clients.is_held_up(conn) || self.is_out_of_touch(turn) && clients.needs_a_leader(conn)
    }

    /// A frame of this client has to wait.
    pub fn pause(&self, turn: &mut Turn, conn: ConnId) {
        let with_all = self.is_out_of_touch(turn);
        turn.clients.pause(conn, with_all, turn.out);
    }

    /// Whether this server may be cut off from its leader, which then ends the sessions that are
    /// served here. Their clients are not answered meanwhile, so that they know in time.
    fn is_out_of_touch(&self, turn: &Turn) -> bool {
        let RoleState::Learning(learner) = &self.role else { return false };
        learner.is_out_of_touch(turn)
    }

    /// A whole frame of a client.
    pub fn on_client_frame(&mut self, turn: &mut Turn, conn: ConnId, frame: Bytes) {
        let (clients, mut scene) = turn.scene();
        for upstream in clients.on_frame(&mut scene, conn, frame) {
            self.pass_on(turn, upstream);
        }
    }

    /// Bytes of a connection left.
    pub fn on_drained(&mut self, turn: &mut Turn, conn: ConnId, through: u64) {
        if let RoleState::Leading(leader) = &mut self.role {
            leader.on_drained(turn, conn, through);
        }
        self.carrier.on_drained(conn, through, turn.out);
        if let Some(sign) = turn.clients.on_drained(turn.now.mono, conn, through, turn.out) {
            self.pass_on(turn, sign);
        }
    }

    fn pass_on(&mut self, turn: &mut Turn, upstream: Upstream) {
        match upstream {
            Upstream::Submit(request) => self.submit(turn, &request),
            Upstream::Revalidate(asked) => self.revalidate(turn, &asked),
            Upstream::Touch(session, timeout_ms) => self.on_sign(turn, session, timeout_ms),
            Upstream::EndLocal(session) => self.on_local_end(turn, session),
        }
    }

    fn submit(&mut self, turn: &mut Turn, request: &Request) {
        let outcome = match &mut self.role {
            RoleState::Leading(leader) => leader.submit(turn, request),
            RoleState::Learning(learner) => {
                learner.submit(turn, request);
                Ok(())
            }
            RoleState::Standalone(standalone) => standalone.submit(turn, request),
            RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Halted => Ok(()),
        };
        self.leave_if(turn, outcome);
    }

    /// Where the session table is, the answer is at hand; a learner asks its leader.
    fn revalidate(&mut self, turn: &mut Turn, asked: &RevalidateRequest) {
        let sessions = match &mut self.role {
            RoleState::Leading(leader) => leader.sessions_mut(),
            RoleState::Standalone(standalone) => Some(&mut standalone.pipeline.sessions),
            RoleState::Learning(learner) => return learner.revalidate(turn, asked),
            RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Halted => None,
        };
        let Some(sessions) = sessions else { return };
        let valid = sessions.take_up(asked, turn.members.me(), turn.now.mono);
        turn.on_revalidated(&RevalidateReply { session: asked.session, valid });
    }

    /// A client of this server gave a sign of life.
    fn on_sign(&mut self, turn: &mut Turn, session: SessionId, timeout_ms: i32) {
        let sessions = match &mut self.role {
            RoleState::Leading(leader) => leader.sessions_mut(),
            RoleState::Standalone(standalone) => Some(&mut standalone.pipeline.sessions),
            RoleState::Learning(learner) => return learner.on_sign(turn, session, timeout_ms),
            RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Halted => None,
        };
        if let Some(sessions) = sessions {
            sessions.touch(session, timeout_ms, turn.now.mono);
        }
    }
}

/// Connections of quorum ports.
impl Peer {
    /// A connection to or from one stands.
    pub fn on_quorum_up(&mut self, turn: &mut Turn, conn: ConnId) {
        match &mut self.role {
            RoleState::Leading(leader) if !conn.is_outgoing() => leader.on_up(turn, conn),
            RoleState::Learning(learner) if learner.is_on(conn) => learner.on_up(turn),
            RoleState::Leading(_)
            | RoleState::Learning(_)
            | RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Standalone(_)
            | RoleState::Halted => turn.push(Effect::Disconnect { conn }),
        }
    }

    /// Bytes came in, perhaps only a part of a long SNAP.
    pub fn on_quorum_heard(&mut self, turn: &mut Turn, conn: ConnId) {
        if let Some(learner) = self.learner_on(conn) {
            learner.on_heard(turn.now.mono);
            turn.clients.resume_all(turn.out);
        }
    }

    /// How long a packet may be.
    pub fn packet_max(&self, conn: ConnId) -> usize {
        match &self.role {
            RoleState::Leading(leader) => leader.packet_max(conn),
            RoleState::Learning(_)
            | RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Standalone(_)
            | RoleState::Halted => QUORUM_PACKET_MAX,
        }
    }

    /// A packet came in.
    pub fn on_quorum_packet(&mut self, turn: &mut Turn, conn: ConnId, packet: &QuorumPacket) {
        let outcome = match &mut self.role {
            RoleState::Leading(leader) => leader.on_packet(turn, conn, packet),
            RoleState::Learning(learner) if learner.is_on(conn) => learner.on_packet(turn, packet),
            RoleState::Learning(_)
            | RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Standalone(_)
            | RoleState::Halted => Ok(()),
        };
        self.leave_if(turn, outcome);
    }

    /// The tree behind a SNAP packet has arrived.
    pub fn on_snapshot(&mut self, turn: &mut Turn, conn: ConnId, database: Database) {
        if let Some(learner) = self.learner_on(conn) {
            let outcome = learner.on_snapshot(turn, database);
            self.leave_if(turn, outcome);
        }
    }

    /// A part of a SNAP's body left, or with `whole` the rest of it.
    pub fn on_snapshot_sent(&mut self, turn: &mut Turn, conn: ConnId, whole: bool) {
        if let RoleState::Leading(leader) = &mut self.role {
            leader.on_snapshot_sent(turn, conn, whole);
        }
    }

    /// A part of the log was read for a learner.
    pub fn on_log_read(&mut self, turn: &mut Turn, conn: ConnId, part: Option<LogPart>) {
        if let RoleState::Leading(leader) = &mut self.role {
            leader.on_log_read(turn, conn, part);
        }
    }

    /// The server on this connection, if the handshake is far enough along that packets of unknown
    /// types are skipped, as ZooKeeper does.
    pub fn established_peer(&self, conn: ConnId) -> Option<ServerId> {
        match &self.role {
            RoleState::Leading(leader) => leader.ready_learner(conn),
            RoleState::Learning(learner) if learner.is_on(conn) => {
                (learner.phase() != Phase::Discovery).then(|| learner.leader())
            }
            _ => None,
        }
    }

    /// Bytes came in that cannot be decoded. The caller closes the connection.
    pub fn on_quorum_error(&mut self, turn: &mut Turn, conn: ConnId, what: &str) {
        if let RoleState::Leading(leader) = &self.role {
            leader.report(turn, conn, what);
        } else if let Some(learner) = self.learner_on(conn) {
            let why = learner.reject(turn, what);
            self.leave(turn, why);
        }
    }

    /// The connection ended.
    pub fn on_quorum_down(&mut self, turn: &mut Turn, conn: ConnId) {
        match &mut self.role {
            RoleState::Leading(leader) => leader.on_lost(turn, conn),
            RoleState::Learning(learner) if learner.is_on(conn) => {
                let outcome = learner.on_down(turn);
                self.leave_if(turn, outcome);
            }
            RoleState::Learning(_)
            | RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Standalone(_)
            | RoleState::Halted => {}
        }
    }

    /// The learner whose leader is on this connection.
    fn learner_on(&mut self, conn: ConnId) -> Option<&mut Learner> {
        match &mut self.role {
            RoleState::Learning(learner) if learner.is_on(conn) => Some(learner),
            _ => None,
        }
    }
}
