//! A server's top-level state machine: holds the current role and dispatches each input to it.
//!
//! Each role owns its state, which is dropped when the role ends. Between two roles the server
//! *settles*: it waits until all its writes are durable and applies the whole log to its tree, so
//! that the zxid it reports matches its disk (ZOOKEEPER-2845, 4712). Source: ZooKeeper's
//! `QuorumPeer`. See [`crate::endpoint`] for decoding and framing.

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

/// A server's role state machine, which operates on decoded messages.
#[derive(Clone, Debug, Hash)]
pub struct Peer {
    role: RoleState,
    carrier: Carrier,
    /// The election round (`logicalclock`), which carries over from one election to the next.
    pub(crate) round: ElectionEpoch,
    /// The highest round of a LOOKING vote that was answered but not counted, because this server
    /// had a role. The next election starts above it, which makes the sender vote again at once.
    dropped_round: ElectionEpoch,
    /// When to enter read-only mode if the election has not ended by then.
    read_only_at: Option<Mono>,
    /// Notifications received while the previous role's writes were pending.
    waiting: VecDeque<(ServerId, Ballot)>,
    /// The time of the most recent input.
    awake: Mono,
}

/// The server's current role and its state.
#[derive(Clone, Debug, Hash)]
enum RoleState {
    /// Waiting for `Input::Start`.
    New,
    /// Waiting for the previous role's writes to become durable.
    Settling {
        through: Ticket,
    },
    Looking(Election),
    Leading(Leader),
    Learning(Box<Learner>),
    Standalone(Standalone),
    Halted,
}

/// Role transitions.
impl Peer {
    /// Creates a peer, which is inactive until [`Peer::start`] is called.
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

    /// Detects a process pause; called on every input. A serving peer gets several inputs per
    /// syncLimit, so a longer gap means that its peers have timed it out. It then leaves its role
    /// before it serves any request.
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

    /// Opens the ports, and starts an election or standalone mode.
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

    /// Stops the server permanently, because its memory may differ from its disk (ZOOKEEPER-4882).
    pub fn halt(&mut self, turn: &mut Turn, why: String) {
        self.read_only_at = None;
        turn.clients.stop_serving(turn.out);
        turn.milestone(Event::Halted { why: why.clone() });
        self.role = RoleState::Halted;
        turn.push(Effect::Halt { why });
    }

    /// Leaves the current role if `outcome` is an error.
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

/// Timers and disk completions.
impl Peer {
    /// Returns the earliest timer deadline.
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

    /// Runs the timers that are due.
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

    /// Handles the completion of all writes up to `through`.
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

    /// Halts after a failed write, because the state of the disk is unknown.
    pub fn on_persist_failed(&mut self, turn: &mut Turn, ticket: Ticket, error: &str) {
        self.halt(turn, format!("write {ticket} failed and is not tried again: {error}"));
    }

    /// Handles a completed reload, which also marks all earlier writes as durable.
    pub fn on_reloaded(&mut self, turn: &mut Turn, ticket: Ticket, recovered: Recovered) {
        turn.store.on_reloaded(recovered);
        if let RoleState::Learning(learner) = &mut self.role {
            let outcome = learner.on_reloaded(turn, ticket);
            self.leave_if(turn, outcome);
        }
        self.on_persisted(turn, ticket);
    }
}

/// Client requests.
impl Peer {
    /// Returns whether the client's next frame must wait because of backpressure or a silent
    /// leader.
    pub fn is_held_up(&self, turn: &Turn, conn: ConnId) -> bool {
        let clients = &turn.clients;
        clients.is_held_up(conn) || self.is_out_of_touch(turn) && clients.needs_a_leader(conn)
    }

    /// Stops reading from a throttled client.
    pub fn pause(&self, turn: &mut Turn, conn: ConnId) {
        let with_all = self.is_out_of_touch(turn);
        turn.clients.pause(conn, with_all, turn.out);
    }

    /// Returns whether this server may be partitioned from its leader, which would then expire its
    /// sessions. Clients get no replies meanwhile, so that they detect the failure in time.
    fn is_out_of_touch(&self, turn: &Turn) -> bool {
        let RoleState::Learning(learner) = &self.role else { return false };
        learner.is_out_of_touch(turn)
    }

    /// Handles a complete frame from a client.
    pub fn on_client_frame(&mut self, turn: &mut Turn, conn: ConnId, frame: Bytes) {
        let (clients, mut scene) = turn.scene();
        for upstream in clients.on_frame(&mut scene, conn, frame) {
            self.pass_on(turn, upstream);
        }
    }

    /// Handles a flush of the first `through` bytes of a connection.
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

    /// Revalidates a session locally on a leader or standalone server, or forwards it to the
    /// leader.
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

    /// Records activity on a local client's session.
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

/// Quorum connections.
impl Peer {
    /// Handles an established incoming or outgoing quorum connection.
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

    /// Records that data arrived on a quorum connection, even if it is only part of a snapshot.
    pub fn on_quorum_heard(&mut self, turn: &mut Turn, conn: ConnId) {
        if let Some(learner) = self.learner_on(conn) {
            learner.on_heard(turn.now.mono);
            turn.clients.resume_all(turn.out);
        }
    }

    /// Returns the maximum size of the next packet on `conn`.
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

    /// Dispatches a quorum packet to the current role.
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

    /// Handles the snapshot that follows a SNAP packet.
    pub fn on_snapshot(&mut self, turn: &mut Turn, conn: ConnId, database: Database) {
        if let Some(learner) = self.learner_on(conn) {
            let outcome = learner.on_snapshot(turn, database);
            self.leave_if(turn, outcome);
        }
    }

    /// Handles a flushed chunk of a snapshot. `whole` is true for the last chunk.
    pub fn on_snapshot_sent(&mut self, turn: &mut Turn, conn: ConnId, whole: bool) {
        if let RoleState::Leading(leader) = &mut self.role {
            leader.on_snapshot_sent(turn, conn, whole);
        }
    }

    /// Handles a chunk of the transaction log that was read for a learner.
    pub fn on_log_read(&mut self, turn: &mut Turn, conn: ConnId, part: Option<LogPart>) {
        if let RoleState::Leading(leader) = &mut self.role {
            leader.on_log_read(turn, conn, part);
        }
    }

    /// Returns the id of the peer on `conn` once its handshake has progressed far enough that
    /// unknown packet types are skipped, as in ZooKeeper.
    pub fn established_peer(&self, conn: ConnId) -> Option<ServerId> {
        match &self.role {
            RoleState::Leading(leader) => leader.ready_learner(conn),
            RoleState::Learning(learner) if learner.is_on(conn) => {
                (learner.phase() != Phase::Discovery).then(|| learner.leader())
            }
            _ => None,
        }
    }

    /// Handles undecodable input on a quorum connection. The caller must close the connection.
    pub fn on_quorum_error(&mut self, turn: &mut Turn, conn: ConnId, what: &str) {
        if let RoleState::Leading(leader) = &self.role {
            leader.report(turn, conn, what);
        } else if let Some(learner) = self.learner_on(conn) {
            let why = learner.reject(turn, what);
            self.leave(turn, why);
        }
    }

    /// Handles a closed quorum connection.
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

    /// Returns the learner state if `conn` is the connection to the leader.
    fn learner_on(&mut self, conn: ConnId) -> Option<&mut Learner> {
        match &mut self.role {
            RoleState::Learning(learner) if learner.is_on(conn) => Some(learner),
            _ => None,
        }
    }
}
