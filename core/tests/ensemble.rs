//! Black-box tests of one server in a three-server ensemble. Each test feeds in bytes from the
//! peers and checks the resulting effects. Writes are durable immediately unless the disk is
//! stalled.

mod chunking;
mod committed_data;
mod durability;
mod fuzzy_snapshots;
mod hung_disks;
mod long_histories;
mod member_lists;
mod overload;
mod protocol_errors;
mod received_configs;
mod reconnects;
mod released_trees;
mod sockets;
mod sync_order;
mod unreachable_leader;
mod zookeeper_peers;
mod zxid_overflow;

use bytes::Bytes;
use zablab_core::config::{HostPort, PeerRole, ServerConfig};
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::storage::txnlog::{encode_header, encode_record};
use zablab_core::storage::{
    FileId, LogChunk, LogRequest, Recovered, StorageDir, read_log_chunk, slice_at,
};
use zablab_core::trace::{Event, Role};
use zablab_core::tree::Database;
use zablab_core::txn::{CreateKind, CreateTxn, LogRecord, Txn, TxnHeader};
use zablab_core::types::{
    ConnId, ElectionEpoch, Epoch, MonoTime, Now, ServerId, SessionId, WallMs, WriteSeq, Xid, Zxid,
};
use zablab_core::view::ServerView;
use zablab_core::wire::client::{ConnectRequest, Request, XID_PING, encode_request};
use zablab_core::wire::election::{InitialMessage, Notification, PeerState, Vote};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{
    AckEpoch, LeaderInfo, LearnerInfo, PROTOCOL_VERSION, PacketKind, PingData, QuorumPacket,
};
use zablab_core::wire::txn;

const ZOO_CFG: &str = "dataDir=/data\nclientPort=2181\ntickTime=2000\ninitLimit=10\nsyncLimit=5\n\
    server.1=one:2888:3888\nserver.2=two:2888:3888\nserver.3=three:2888:3888\n";

/// Zxids from the previous epoch.
const OLD_1: Zxid = Zxid::new(Epoch(0), 1);
const OLD_2: Zxid = Zxid::new(Epoch(0), 2);
/// The zxid that starts the new epoch, and the zxid of its first transaction.
const BEGIN: Zxid = Zxid::new(Epoch(1), 0);
const FIRST: Zxid = Zxid::new(Epoch(1), 1);

struct Server {
    endpoint: Endpoint,
    now: Now,
    /// The id of the most recently accepted connection.
    last_conn_id: u64,
    /// If true, the disk accepts writes but does not sync them.
    disk_stalled: bool,
    /// The last write that is not yet durable.
    written: Option<WriteSeq>,
    /// The trace events emitted so far.
    events: Vec<Event>,
}

impl Server {
    /// Starts a server in the LOOKING state.
    fn start(me: u32) -> (Server, Vec<Effect>) {
        Server::start_with(ZOO_CFG, me)
    }

    fn start_with(zoo_cfg: &str, me: u32) -> (Server, Vec<Effect>) {
        Server::start_on(Recovered::from_snapshot(Database::initial()), zoo_cfg, me)
    }

    fn start_on(recovered: Recovered, zoo_cfg: &str, me: u32) -> (Server, Vec<Effect>) {
        // `sim/tests/defaults.rs` tests the real server's defaults.
        let zoo_cfg = format!("defaults=zookeeper\n{zoo_cfg}");
        let config = ServerConfig::parse(&zoo_cfg, Some(&me.to_string())).expect("valid zoo.cfg");
        let endpoint = Endpoint::new(config.membership, config.core, recovered, 1);
        let now = Now { mono: MonoTime(0), wall: WallMs(1_000_000) };
        let mut server = Server {
            endpoint,
            now,
            last_conn_id: 0,
            disk_stalled: false,
            written: None,
            events: Vec::new(),
        };
        let effects = server.handle_input(Input::Start);
        (server, effects)
    }

    /// Returns server 3 after server 2 has elected it leader.
    fn leading() -> Server {
        Server::leading_with(ZOO_CFG)
    }

    fn leading_with(zoo_cfg: &str) -> Server {
        Server::leading_on(Recovered::from_snapshot(Database::initial()), zoo_cfg)
    }

    fn leading_on(recovered: Recovered, zoo_cfg: &str) -> Server {
        let (mut server, effects) = Server::start_on(recovered, zoo_cfg, 3);
        let (conn, _) = *dialed(&effects, PortKind::Election)
            .iter()
            .find(|(_, host)| *host == "two")
            .expect("should connect to server 2");
        server.open_connection(conn, PortKind::Election);
        server.elect(conn);
        assert_eq!(server.view().role, Role::Leading);
        server
    }

    /// Returns server 3 as an established leader, and its connection to follower 2.
    fn established() -> (Server, ConnId) {
        let mut server = Server::leading();
        let conn = server.sync_learner(2);
        let sent = server.packet(conn, PacketKind::Ack, BEGIN, None);
        assert_eq!(kinds(&sent, conn), [PacketKind::UpToDate]);
        (server, conn)
    }

    /// Returns an established leader, and its connections to servers 1 and 2.
    fn with_both_followers() -> (Server, [ConnId; 2]) {
        let (mut server, two) = Server::established();
        let one = server.sync_learner(1);
        server.packet(one, PacketKind::Ack, BEGIN, None);
        (server, [one, two])
    }

    /// Connects an up-to-date learner and runs the handshake up to NEWLEADER.
    fn sync_learner(&mut self, learner: i64) -> ConnId {
        let conn = self.accept(PortKind::Quorum);
        let sent = self.packet(conn, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(learner));
        assert_eq!(kinds(&sent, conn), [PacketKind::LeaderInfo]);
        let sent = self.ack_epoch_at(conn, self.view().last_processed);
        assert_eq!(kinds(&sent, conn), [PacketKind::Diff, PacketKind::NewLeader]);
        conn
    }

    /// Sends ACKEPOCH from a learner with an empty log.
    fn ack_epoch(&mut self, conn: ConnId) -> Vec<Effect> {
        self.ack_epoch_at(conn, Zxid::ZERO)
    }

    /// Sends ACKEPOCH from a learner whose log ends at `last`.
    fn ack_epoch_at(&mut self, conn: ConnId, last: Zxid) -> Vec<Effect> {
        let promise = AckEpoch { current_epoch: Some(Epoch(0)) }.encode();
        self.packet(conn, PacketKind::AckEpoch, last, Some(promise))
    }

    /// Returns server 1 after it has connected to leader 3, and that connection.
    fn connected_to_leader() -> (Server, ConnId) {
        Server::connected_to_leader_with(Recovered::from_snapshot(Database::initial()))
    }

    fn connected_to_leader_with(recovered: Recovered) -> (Server, ConnId) {
        let (mut server, _) = Server::start_on(recovered, ZOO_CFG, 1);
        let conn = server.accept_voter(3, "three");
        let effects = server.elect(conn);
        let [(conn, "three")] = dialed(&effects, PortKind::Quorum)[..] else {
            panic!("should connect to server 3: {effects:?}");
        };
        let sent = server.open_connection(conn, PortKind::Quorum);
        assert_eq!(kinds(&sent, conn), [PacketKind::FollowerInfo]);
        (server, conn)
    }

    fn begin_epoch(&mut self, conn: ConnId) -> Vec<Effect> {
        let epoch = LeaderInfo { protocol_version: PROTOCOL_VERSION }.encode();
        self.packet(conn, PacketKind::LeaderInfo, BEGIN, Some(epoch))
    }

    /// Returns server 1 as it starts a DIFF synchronization with leader 3.
    fn synchronizing() -> (Server, ConnId) {
        let (mut server, conn) = Server::connected_to_leader();
        let sent = server.begin_epoch(conn);
        assert_eq!(kinds(&sent, conn), [PacketKind::AckEpoch]);
        server.packet(conn, PacketKind::Diff, OLD_2, None);
        (server, conn)
    }

    fn serving_follower() -> (Server, ConnId) {
        let (mut server, conn) = Server::synchronizing();
        server.finish_sync(conn);
        (server, conn)
    }

    fn finish_sync(&mut self, conn: ConnId) {
        self.packet(conn, PacketKind::NewLeader, BEGIN, None);
        self.packet(conn, PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
        assert!(self.endpoint.is_serving(), "{:?}", self.events);
    }

    /// Sends a PROPOSAL from the leader.
    fn propose(&mut self, conn: ConnId, zxid: Zxid) -> Vec<Effect> {
        self.propose_session(conn, zxid, SessionId(7))
    }

    fn propose_session(&mut self, conn: ConnId, zxid: Zxid, session: SessionId) -> Vec<Effect> {
        let (cxid, time) = (Xid(0), WallMs(1_000_000));
        let header = TxnHeader { session, cxid, zxid, time };
        let record = txn::encode(&header, &Txn::CreateSession { timeout_ms: 10_000 }, None);
        self.packet(conn, PacketKind::Proposal, zxid, Some(record))
    }

    /// Connects a client that requests a new session.
    fn connect_client(&mut self) -> Vec<Effect> {
        self.connect_client_for(10_000)
    }

    fn connect_client_for(&mut self, timeout_ms: i32) -> Vec<Effect> {
        let client = self.accept(PortKind::Client);
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms,
            session: SessionId(0),
            password: None,
            read_only: Some(false),
        };
        self.bytes(client, request.encode())
    }

    /// Handles `input` and returns all effects, completing writes unless the disk is stalled.
    fn handle_input(&mut self, input: Input) -> Vec<Effect> {
        let (mut inputs, mut effects) = (vec![input], Vec::new());
        while let Some(input) = inputs.pop() {
            let mut out = Output::new(false);
            self.endpoint.handle(self.now, input, &mut out);
            let written = out.effects.iter().filter_map(|effect| match effect {
                Effect::Persist { ticket, .. } => Some(*ticket),
                _ => None,
            });
            self.written = written.max().or(self.written);
            if !self.disk_stalled {
                inputs.extend(self.written.take().map(|through| Input::Persisted { through }));
            }
            effects.extend(out.effects);
            self.events.extend(out.events);
        }
        effects
    }

    /// Resumes the disk and makes all pending writes durable.
    fn sync_disk(&mut self) -> Vec<Effect> {
        self.disk_stalled = false;
        let through = self.written.take().expect("a write should be pending");
        self.handle_input(Input::Persisted { through })
    }

    fn bytes(&mut self, conn: ConnId, chunk: Bytes) -> Vec<Effect> {
        self.handle_input(Input::Bytes { conn, chunk })
    }

    fn packet(
        &mut self,
        conn: ConnId,
        kind: PacketKind,
        zxid: Zxid,
        data: Option<Bytes>,
    ) -> Vec<Effect> {
        self.bytes(conn, QuorumPacket::new(kind, zxid, data).encode())
    }

    /// Accepts an incoming connection.
    fn accept(&mut self, port: PortKind) -> ConnId {
        self.last_conn_id += 1;
        let conn = ConnId(self.last_conn_id);
        self.open_connection(conn, port);
        conn
    }

    fn accept_voter(&mut self, sid: i64, host: &str) -> ConnId {
        let conn = self.accept(PortKind::Election);
        self.bytes(conn, initial_message(sid, host));
        conn
    }

    fn accept_follower(&mut self, sid: i64) -> ConnId {
        let conn = self.accept(PortKind::Quorum);
        self.packet(conn, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(sid));
        conn
    }

    fn open_connection(&mut self, conn: ConnId, port: PortKind) -> Vec<Effect> {
        let remote = String::from("10.0.0.1:40000");
        self.handle_input(Input::ConnUp { conn, port, remote, subject: None })
    }

    fn wait_ms(&mut self, ms: u64) -> Vec<Effect> {
        self.now.mono = self.now.mono.plus_ms(ms);
        self.handle_input(Input::Tick)
    }

    fn view(&self) -> ServerView {
        self.endpoint.view()
    }

    /// Sends a vote for server 3 on `conn` and waits for the election to finish.
    fn elect(&mut self, conn: ConnId) -> Vec<Effect> {
        let zxid = self.endpoint.database().last_zxid;
        let (election_epoch, peer_epoch) = (ElectionEpoch(1), Epoch(0));
        let vote = Vote { leader: ServerId(3), zxid, election_epoch, peer_epoch };
        let notification = Notification::new(PeerState::Looking, vote, Bytes::new());
        let mut effects = self.bytes(conn, notification.encode());
        effects.extend(self.wait_ms(1000));
        effects
    }
}

fn initial_message(sid: i64, host: &str) -> Bytes {
    let address = HostPort { host: host.into(), port: 3888 };
    InitialMessage::V1 { sid: ServerId(sid), address }.encode()
}

fn learner_info(sid: i64) -> Option<Bytes> {
    let info =
        LearnerInfo { sid: ServerId(sid), protocol_version: PROTOCOL_VERSION, config_version: 0 };
    Some(info.encode())
}

/// Returns the id and host of each outgoing connection to a port of the given kind.
fn dialed(effects: &[Effect], kind: PortKind) -> Vec<(ConnId, &str)> {
    let dialed = effects.iter().filter_map(|effect| match effect {
        Effect::Connect { conn, port, addr } if *port == kind => Some((*conn, addr.host.as_str())),
        _ => None,
    });
    dialed.collect()
}

fn closed_connections(effects: &[Effect]) -> Vec<ConnId> {
    let ended = effects.iter().filter_map(|effect| match effect {
        Effect::Disconnect { conn } => Some(*conn),
        _ => None,
    });
    ended.collect()
}

/// Decodes the quorum packets sent on connection `to`.
fn packets(effects: &[Effect], to: ConnId) -> Vec<QuorumPacket> {
    let mut buffer = FrameBuffer::default();
    for effect in effects {
        if let Effect::Send { conn, message } = effect
            && *conn == to
        {
            buffer.push(message.clone().into_bytes());
        }
    }
    let next = || QuorumPacket::decode(&mut buffer).expect("valid packet");
    std::iter::from_fn(next).collect()
}

fn kinds(effects: &[Effect], to: ConnId) -> Vec<PacketKind> {
    packets(effects, to).iter().map(|packet| packet.kind).collect()
}

/// During a rolling expansion, other servers' config files list more servers than the leader's
/// does.
#[test]
fn leader_accepts_unlisted_learner_without_counting_its_acks() {
    let mut server = Server::leading();
    let itself = server.accept(PortKind::Quorum);
    let effects = server.packet(itself, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(3));
    assert_eq!(closed_connections(&effects), [itself]);
    let new = server.accept(PortKind::Quorum);
    let effects = server.packet(new, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(9));
    assert!(packets(&effects, new).is_empty(), "an unlisted server must not count for the quorum");
    let follower = server.sync_learner(2);
    assert_eq!(kinds(&server.ack_epoch(new), new), [PacketKind::Diff, PacketKind::NewLeader]);
    assert!(packets(&server.packet(new, PacketKind::Ack, BEGIN, None), new).is_empty());
    let effects = server.packet(follower, PacketKind::Ack, BEGIN, None);
    assert_eq!(kinds(&effects, new), [PacketKind::UpToDate]);
    assert_eq!(kinds(&server.connect_client(), new), [PacketKind::Proposal]);
    assert!(packets(&server.packet(new, PacketKind::Ack, FIRST, None), new).is_empty());
    let effects = server.packet(follower, PacketKind::Ack, FIRST, None);
    assert_eq!(kinds(&effects, new), [PacketKind::Commit]);
}

/// The follower may have reconnected before the leader noticed that its old connection broke.
#[test]
fn second_connection_with_the_same_id_is_admitted_at_once() {
    let (mut server, old) = Server::established();
    let new = server.sync_learner(2);
    let effects = server.packet(new, PacketKind::Ack, BEGIN, None);
    assert_eq!(kinds(&effects, new), [PacketKind::UpToDate]);
    // Both connections together are one voter, not a quorum without the leader's own ACK.
    server.disk_stalled = true;
    server.connect_client();
    for conn in [old, new] {
        let effects = server.packet(conn, PacketKind::Ack, FIRST, None);
        assert!(closed_connections(&effects).is_empty() && kinds(&effects, new).is_empty());
    }
    assert_eq!(kinds(&server.sync_disk(), new), [PacketKind::Commit]);
}

#[test]
fn delayed_ack_epoch_does_not_discard_the_acks_of_a_newer_connection() {
    for is_ack_in_flight in [false, true] {
        let (mut server, _) = Server::established();
        let old = server.accept_follower(1);
        let new = server.sync_learner(1);
        server.packet(new, PacketKind::Ack, BEGIN, None);
        server.disk_stalled = true;
        server.connect_client();
        if is_ack_in_flight {
            server.ack_epoch(old);
            server.packet(new, PacketKind::Ack, FIRST, None);
        } else {
            server.packet(new, PacketKind::Ack, FIRST, None);
            server.ack_epoch(old);
        }
        assert_eq!(kinds(&server.sync_disk(), new), [PacketKind::Commit]);
    }
}

/// The followers may have elected a new leader during the pause, and that leader may already have
/// replied to clients.
#[test]
fn paused_leader_steps_down_before_replying() {
    let (mut server, follower) = Server::established();
    server.now.mono = server.now.mono.plus_ms(10_000);
    let alive = PingData { touched: Vec::new() }.encode();
    server.packet(follower, PacketKind::Ping, BEGIN, Some(alive));
    assert_eq!((server.view().role, server.view().serving), (Role::Leading, false));
    server.wait_ms(50);
    assert_eq!(server.view().role, Role::Looking);
    let pause = Event::PauseDetected { role: Role::Leading, paused_ms: 10_000, limit_ms: 10_000 };
    assert!(server.events.contains(&pause), "{:?}", server.events);
    assert!(!server.events.iter().any(|event| matches!(event, Event::RoleLeft { .. })));
}

/// The session has a timeout of 4 s, and the tick in which that ends is over after 5 s.
#[test]
fn paused_leader_expires_overdue_sessions_before_it_reads_their_touches() {
    for (pause_ms, expires) in [(3_000, false), (4_900, false), (5_500, true), (9_900, true)] {
        for reads_first in [false, true] {
            let (mut server, follower) = Server::established();
            server.connect_client_for(4_000);
            server.packet(follower, PacketKind::Ack, FIRST, None);
            let sessions = &server.endpoint.database().sessions;
            let touched = sessions.iter().map(|(session, ms)| (*session, *ms)).collect();

            server.now.mono = server.now.mono.plus_ms(pause_ms);
            if !reads_first {
                server.wait_ms(0);
            }
            server.packet(follower, PacketKind::Ping, BEGIN, Some(PingData { touched }.encode()));
            server.wait_ms(1_000);

            let has_expired =
                server.events.iter().any(|it| matches!(it, Event::SessionExpired { .. }));
            assert_eq!(
                (has_expired, server.view().role),
                (expires, Role::Leading),
                "{pause_ms} ms"
            );
        }
    }
}

/// Any host that can reach the quorum port can send a packet, and a REQUEST can be large.
#[test]
fn limits_packet_size_before_learner_is_synchronized() {
    let (mut server, follower) = Server::established();
    let data = Some(Bytes::from(vec![0; 1000]));
    let mut request = QuorumPacket::new(PacketKind::Request, QuorumPacket::NO_ZXID, data).encode();
    request.truncate(20);
    assert!(
        closed_connections(&server.bytes(follower, request.clone())).is_empty(),
        "should wait for more"
    );
    let unidentified = server.accept(PortKind::Quorum);
    assert_eq!(closed_connections(&server.bytes(unidentified, request.clone())), [unidentified]);
    let named = server.accept(PortKind::Quorum);
    let effects = server.packet(named, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(1));
    assert!(
        effects.iter().any(|effect| matches!(effect, Effect::Known { conn } if *conn == named))
    );
    assert_eq!(closed_connections(&server.bytes(named, request)), [named]);
}

#[test]
fn leader_reports_commit_point_and_session_expiry() {
    let (mut server, follower) = Server::established();
    assert_eq!(server.endpoint.committed(), Some(BEGIN));
    let sent = server.connect_client();
    assert_eq!(kinds(&sent, follower), [PacketKind::Proposal]);
    // Only the leader has logged the proposal, which is not a quorum.
    assert_eq!(server.endpoint.committed(), Some(BEGIN));
    let outstanding = server.view().outstanding;
    assert_eq!((outstanding[0].zxid, &outstanding[0].acks[..]), (FIRST, &[ServerId(3)][..]));
    assert!(server.view().sessions.is_empty());
    let sent = server.packet(follower, PacketKind::Ack, FIRST, None);
    assert_eq!(kinds(&sent, follower), [PacketKind::Commit]);
    assert_eq!(server.endpoint.committed(), Some(FIRST));
    let sessions = server.view().sessions;
    assert!(sessions.len() == 1 && sessions[0].expires_at_ms.is_some(), "{sessions:?}");
}

/// ZOOKEEPER-4925.
#[test]
fn zxid_gap_aborts_learner_sync() {
    let (mut server, conn) = Server::synchronizing();
    assert!(closed_connections(&server.propose(conn, OLD_1)).is_empty());
    assert!(closed_connections(&server.propose(conn, OLD_2)).is_empty());
    let (mut server, conn) = Server::synchronizing();
    assert!(closed_connections(&server.propose(conn, OLD_1)).is_empty());
    assert_eq!(closed_connections(&server.propose(conn, Zxid::new(Epoch(0), 3))), [conn]);
}

/// Old snapshots can be purged at any time, even after the server has listed them.
#[test]
fn trunc_without_older_snapshot_aborts_sync_without_halting() {
    let state = Database { last_zxid: OLD_2, ..Database::initial() };
    let purged = Recovered::from_snapshot(state);
    let (mut server, conn) =
        Server::connected_to_leader_with(Recovered { oldest: Zxid::ZERO, ..purged.clone() });
    server.begin_epoch(conn);
    let effects = server.packet(conn, PacketKind::Trunc, OLD_1, None);
    let reload = effects.iter().find_map(|effect| match effect {
        Effect::Reload { ticket } => Some(*ticket),
        _ => None,
    });
    let ticket = reload.expect("truncation should trigger a reload");
    let effects = server.handle_input(Input::Reloaded { ticket, recovered: Box::new(purged) });
    assert_eq!(closed_connections(&effects), [conn]);
    assert_eq!(server.view().last_logged, OLD_2);
    assert_eq!(server.view().role, Role::Looking);
}

#[test]
fn higher_server_id_opens_election_connection() {
    // A connection from a lower server id only requests a callback, and one is already pending.
    let (mut server, effects) = Server::start(3);
    let calls = dialed(&effects, PortKind::Election);
    assert_eq!(calls.len(), 2, "{calls:?}");
    let conn = server.accept(PortKind::Election);
    let effects = server.bytes(conn, initial_message(1, "one"));
    assert_eq!(closed_connections(&effects), [conn]);
    assert!(dialed(&effects, PortKind::Election).is_empty());
    // A connection from a higher server id is kept and replaces the outgoing one.
    let (mut server, effects) = Server::start(1);
    let calls = dialed(&effects, PortKind::Election);
    let (own, _) =
        *calls.iter().find(|(_, host)| *host == "three").expect("should connect to server 3");
    let conn = server.accept(PortKind::Election);
    assert_eq!(closed_connections(&server.bytes(conn, initial_message(3, "three"))), [own]);
}

#[test]
fn rejects_ack_of_unsent_proposal() {
    for counter in [1, 7] {
        let (mut server, follower) = Server::established();
        let zxid = Zxid::new(Epoch(1), counter);
        let effects = server.packet(follower, PacketKind::Ack, zxid, None);
        assert_eq!(closed_connections(&effects), [follower], "{zxid:?}");
    }
}

#[test]
fn configured_observer_cannot_vote_by_sending_followerinfo() {
    let zoo_cfg = format!("{ZOO_CFG}server.4=four:2888:3888:observer\n");
    let mut server = Server::leading_with(&zoo_cfg);
    let conn = server.accept(PortKind::Quorum);
    let sent = server.packet(conn, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(4));
    // If the observer had a vote, there would be a quorum to choose an epoch.
    assert!(packets(&sent, conn).is_empty());
    assert_eq!(server.view().learners[0].role, PeerRole::Observer);
}

#[test]
fn cut_off_follower_answers_its_clients_until_sync_limit() {
    let (mut server, leader) = Server::serving_follower();
    let sent = packets(&server.connect_client(), leader);
    let client = ConnId(server.last_conn_id);
    let asked = sent[0].data.as_ref().and_then(|data| data.first_chunk::<8>());
    let session = SessionId(i64::from_be_bytes(*asked.expect("request should have a session id")));
    server.propose_session(leader, FIRST, session);
    assert_eq!(count_replies(&server.packet(leader, PacketKind::Commit, FIRST, None), client), 1);

    let ping = encode_request(XID_PING, &Request::Ping);
    server.wait_ms(9999);
    assert_eq!(count_replies(&server.bytes(client, ping), client), 1);
    assert!(closed_connections(&server.wait_ms(1)).contains(&client));
}

/// Counts the messages sent to `client`.
fn count_replies(effects: &[Effect], client: ConnId) -> usize {
    let to_client = |it: &&Effect| matches!(it, Effect::Send { conn, .. } if *conn == client);
    effects.iter().filter(to_client).count()
}

/// A history with values so large that only a few transactions fit into one batch.
struct LargeHistory {
    records: Vec<LogRecord>,
    database: Database,
}

impl LargeHistory {
    fn new(len: u32) -> LargeHistory {
        let mut database = Database::initial();
        let record = |counter| {
            let zxid = Zxid::new(Epoch(0), counter);
            let header = TxnHeader { session: SessionId(7), cxid: Xid(0), zxid, time: WallMs(1) };
            let create = Txn::Create(CreateTxn {
                path: format!("/n{counter}").into(),
                data: Some(vec![b'x'; 1_000_000].into()),
                acl: Vec::new(),
                kind: CreateKind::Create,
                ephemeral: false,
                parent_cversion: counter.cast_signed(),
            });
            database.apply(&header, &create);
            txn::decode(txn::encode(&header, &create, None)).expect("valid record")
        };
        let records = (1..=len).map(record).collect();
        LargeHistory { records, database }
    }

    /// Returns the recovered state of a server that has the whole history.
    fn recovered(&self) -> Recovered {
        let last = self.records.last().expect("valid record").clone();
        Recovered { recent: vec![last], ..Recovered::from_snapshot(self.database.clone()) }
    }

    /// Reads the requested part of the transaction log.
    fn read(&self, wanted: &LogRequest) -> Option<LogChunk> {
        let records = self.records.iter().map(|record| encode_record(&record.encoded));
        let log: Bytes = std::iter::once(encode_header()).chain(records).flatten().collect();
        let file = FileId { folder: StorageDir::Log, name: "log.1".into() };
        read_log_chunk(&[file], wanted, &mut |_, at, len| Ok(slice_at(&log, at, len)))
    }
}

/// Since 3.9.0, ZooKeeper can propose an error that reuses the zxid of the previous transaction.
#[test]
fn learner_skips_error_with_repeated_zxid() {
    let (mut server, conn) = Server::synchronizing();
    let error = |server: &mut Server, zxid| {
        let header = TxnHeader { session: SessionId(7), cxid: Xid(0), zxid, time: WallMs(1) };
        let record = txn::encode(&header, &Txn::Error(-5), None);
        server.packet(conn, PacketKind::Proposal, zxid, Some(record))
    };
    server.propose(conn, OLD_1);
    assert!(closed_connections(&error(&mut server, OLD_1)).is_empty());
    for _ in 0..2 {
        assert!(
            closed_connections(&server.packet(conn, PacketKind::Commit, OLD_1, None)).is_empty()
        );
    }
    server.finish_sync(conn);
    assert_eq!(kinds(&server.propose(conn, FIRST), conn), [PacketKind::Ack]);
    assert_eq!(kinds(&error(&mut server, FIRST), conn), [PacketKind::Ack]);
    for _ in 0..2 {
        assert!(
            closed_connections(&server.packet(conn, PacketKind::Commit, FIRST, None)).is_empty()
        );
    }
    let next = Zxid::new(Epoch(1), 2);
    assert_eq!(kinds(&server.propose(conn, next), conn), [PacketKind::Ack]);
    assert_eq!(server.endpoint.committed(), Some(FIRST));
}
