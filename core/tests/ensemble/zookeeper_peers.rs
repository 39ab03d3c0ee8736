//! Tests of interoperability with ZooKeeper 3.8 and 3.9 leaders, followers and voters.

use zablab_core::storage::Write;
use zablab_core::storage::snapshot::encode_snap_stream;
use zablab_core::txn::{Acl, Id};
use zablab_core::wire::client::{CreateRequest, ErrorCode, MultiOp, OpCode};
use zablab_core::wire::quorum::RequestData;

use super::*;

const NO_ZXID: Zxid = QuorumPacket::NO_ZXID;
const SESSION: SessionId = SessionId(7);

fn zxid(epoch: u32, counter: u32) -> Zxid {
    Zxid::new(Epoch(epoch), counter)
}

fn ack(server: &mut Server, conn: ConnId, zxid: Zxid) -> Vec<Effect> {
    server.packet(conn, PacketKind::Ack, zxid, None)
}

/// Connects a learner whose log ends at `last`, and returns the packets up to NEWLEADER.
fn join(server: &mut Server, sid: i64, last: Zxid) -> (ConnId, Vec<PacketKind>) {
    let conn = server.accept_follower(sid);
    (conn, kinds(&server.ack_epoch_at(conn, last), conn))
}

/// Forwards a request as a follower, and returns the transaction that the leader proposes.
fn forward(server: &mut Server, conn: ConnId, op: i32, body: Bytes, ids: Vec<Id>) -> LogRecord {
    let data = Some(RequestData { session: SESSION, cxid: Xid(1), op, body }.encode());
    let packet = QuorumPacket { kind: PacketKind::Request, zxid: NO_ZXID, data, auth: Some(ids) };
    let effects = server.bytes(conn, packet.encode());
    assert_eq!(closed_connections(&effects), []);
    let record = packets(&effects, conn).remove(0).data.expect("a proposal");
    txn::decode(record).expect("a transaction")
}

fn leader_with_session() -> (Server, ConnId) {
    let (mut server, conn) = Server::established();
    let timeout = Request::CreateSession { timeout_ms: 10_000 };
    forward(&mut server, conn, timeout.op().to_wire(), timeout.encode(), Vec::new());
    (server, conn)
}

fn create(path: &str, scheme: &str, id: &str, flags: i32) -> Request {
    let acl = vec![Acl { perms: 31, id: Id { scheme: scheme.into(), id: id.into() } }];
    Request::Create(CreateRequest { path: path.into(), data: None, acl, flags })
}

#[test]
fn acks_of_a_diff_are_ignored_in_every_phase() {
    let long = LargeHistory::new(2);
    let recovered = Recovered { recent: long.records.clone(), ..long.recovered() };
    let mut server = Server::leading_on(recovered, ZOO_CFG);
    for sid in [2, 1] {
        let (conn, sent) = join(&mut server, sid, OLD_1);
        assert_eq!(sent[..2], [PacketKind::Diff, PacketKind::Proposal]);
        assert!(ack(&mut server, conn, OLD_2).is_empty());
        assert_eq!(kinds(&ack(&mut server, conn, BEGIN), conn), [PacketKind::UpToDate]);
        assert!(ack(&mut server, conn, OLD_2).is_empty());
    }
}

#[test]
fn an_early_ack_counts_only_with_the_ack_of_newleader() {
    let (mut server, follower) = Server::established();
    server.connect_client();
    let (conn, sent) = join(&mut server, 1, Zxid::ZERO);
    assert_eq!(sent, [PacketKind::Snap, PacketKind::Proposal, PacketKind::NewLeader]);
    assert!(ack(&mut server, conn, FIRST).is_empty());
    assert_eq!(server.endpoint.committed(), Some(BEGIN));
    assert_eq!(kinds(&ack(&mut server, conn, BEGIN), follower), [PacketKind::Commit]);
    assert!(ack(&mut server, conn, FIRST).is_empty(), "a duplicate is ignored");
}

/// ZOOKEEPER-4394.
#[test]
fn commits_of_proposals_before_newleader_wait_for_uptodate() {
    let (mut server, follower) = Server::established();
    server.connect_client();
    let (conn, _) = join(&mut server, 1, Zxid::ZERO);
    assert_eq!(kinds(&ack(&mut server, follower, FIRST), conn), []);
    let sent = kinds(&ack(&mut server, conn, BEGIN), conn);
    assert_eq!(sent, [PacketKind::UpToDate, PacketKind::Commit]);
}

#[test]
fn sync_limit_starts_with_the_ack_of_newleader() {
    let (mut server, follower) = Server::established();
    let conn = server.sync_learner(1);
    server.connect_client();
    ack(&mut server, follower, FIRST);
    for _ in 0..11 {
        server.wait_ms(1000);
        server.packet(follower, PacketKind::Ping, BEGIN, None);
    }
    ack(&mut server, conn, BEGIN);
    assert_eq!(closed_connections(&server.wait_ms(1000)), []);
}

#[test]
fn a_follower_that_is_listed_as_an_observer_gets_proposals_and_no_vote() {
    let mut server = Server::leading_with(&format!("{ZOO_CFG}server.4=four:2888:3888:observer\n"));
    let (follower, conn) = (server.sync_learner(2), server.sync_learner(4));
    ack(&mut server, follower, BEGIN);
    ack(&mut server, conn, BEGIN);
    assert_eq!(kinds(&server.connect_client(), conn), [PacketKind::Proposal]);
    assert!(ack(&mut server, conn, FIRST).is_empty());
    assert_eq!(kinds(&ack(&mut server, follower, FIRST), conn), [PacketKind::Commit]);
}

#[test]
fn a_follower_without_data_gets_a_snapshot_and_does_not_establish_the_epoch() {
    let mut server = Server::leading();
    let empty = server.accept(PortKind::Quorum);
    let effects =
        server.packet(empty, PacketKind::FollowerInfo, zxid(u32::MAX, 0), learner_info(1));
    assert_eq!(kinds(&effects, empty), []);
    let follower = server.accept(PortKind::Quorum);
    let effects = server.packet(follower, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(2));
    assert_eq!(packets(&effects, empty)[0].zxid, BEGIN);
    assert!(server.ack_epoch_at(empty, NO_ZXID).is_empty());
    assert_eq!(
        kinds(&server.ack_epoch(follower), empty),
        [PacketKind::Snap, PacketKind::NewLeader]
    );
}

/// Encodes a notification with arbitrary values for leader, zxid, round and epoch.
fn notification(state: PeerState, numbers: [i64; 4]) -> Bytes {
    let vote = Vote::without_candidate(ElectionEpoch(0));
    let mut bytes = Notification::new(state, vote, Bytes::new()).encode().to_vec();
    bytes[8..40].copy_from_slice(&numbers.map(i64::to_be_bytes).concat());
    bytes.into()
}

#[test]
fn a_vote_with_the_zxid_minus_one_is_not_adopted() {
    let (mut server, _) = Server::start(1);
    let conn = server.accept_voter(3, "three");
    for epoch in [-1, 5] {
        let effects = server.bytes(conn, notification(PeerState::Looking, [3, -1, 1, epoch]));
        assert_eq!(closed_connections(&effects), []);
        assert_eq!(server.view().vote.map(|vote| vote.leader), Some(ServerId(1)));
    }
}

#[test]
fn a_designated_leader_with_the_round_minus_one_is_joined() {
    let (mut server, _) = Server::start(1);
    for (sid, state) in [(2, PeerState::Following), (3, PeerState::Leading)] {
        let conn = server.accept_voter(sid, "peer");
        server.bytes(conn, notification(state, [3, 9, -1, -1]));
    }
    assert_eq!((server.view().role, server.view().round), (Role::Following, ElectionEpoch(0)));
}

#[test]
fn proposals_that_a_snapshot_contains_are_skipped() {
    let (mut server, conn) = Server::connected_to_leader();
    server.begin_epoch(conn);
    server.packet(conn, PacketKind::Snap, zxid(1, 2), None);
    server.bytes(conn, encode_snap_stream(&Database::initial()).flatten().collect());
    for counter in 1..=3 {
        server.propose_session(conn, zxid(1, counter), SessionId(counter.into()));
    }
    for counter in 1..=3 {
        server.packet(conn, PacketKind::Commit, zxid(1, counter), None);
    }
    server.finish_sync(conn);
    let database = server.endpoint.database();
    assert_eq!((database.last_zxid, database.sessions.len()), (zxid(1, 3), 1));
}

#[test]
fn trunc_to_a_missing_record_continues_only_at_the_start_of_an_epoch() {
    for (after, continues) in [(BEGIN, true), (zxid(0, 9), false)] {
        let at = |last_zxid| {
            let state = Database { last_zxid, ..Database::initial() };
            Recovered {
                oldest: Zxid::ZERO,
                epochs: Default::default(),
                ..Recovered::from_snapshot(state)
            }
        };
        let (mut server, conn) = Server::connected_to_leader_with(at(FIRST));
        server.begin_epoch(conn);
        server.packet(conn, PacketKind::Trunc, after, None);
        server.propose(conn, FIRST);
        let ticket = WriteSeq(3);
        server.handle_input(Input::Reloaded { ticket, recovered: Box::new(at(OLD_2)) });
        assert_eq!(server.view().last_durable, OLD_2);
        match continues {
            true => server.finish_sync(conn),
            false => assert_eq!(server.view().role, Role::Looking),
        }
    }
}

#[test]
fn an_error_with_the_zxid_of_newleader_is_skipped() {
    let (mut server, conn) = Server::serving_follower();
    let header = TxnHeader { session: SESSION, cxid: Xid(1), zxid: BEGIN, time: WallMs(1) };
    let record = txn::encode(&header, &Txn::Error(-5), None);
    assert!(server.packet(conn, PacketKind::Proposal, BEGIN, Some(record)).is_empty());
    assert_eq!(kinds(&server.propose(conn, FIRST), conn), [PacketKind::Ack]);
}

#[test]
fn invalid_forwarded_request_fails_without_disconnecting_follower() {
    let (mut server, conn) = leader_with_session();
    let mut fails = |op: i32, body: &'static [u8], code: ErrorCode| {
        let record = forward(&mut server, conn, op, Bytes::from_static(body), Vec::new());
        assert_eq!(record.txn, Txn::Error(code.to_wire()), "operation {op}");
    };
    fails(999, b"", ErrorCode::Unimplemented);
    fails(OpCode::GetAcl.to_wire(), b"\0\0\0\x01/", ErrorCode::Unimplemented);
    fails(OpCode::Create.to_wire(), b"\0\0", ErrorCode::MarshallingError);
    fails(OpCode::Multi.to_wire(), b"", ErrorCode::MarshallingError);
}

#[test]
fn a_request_may_carry_any_number_of_identities() {
    let (mut server, conn) = leader_with_session();
    let ids = (0..2000).map(|n| Id { scheme: "digest".into(), id: format!("u{n}:x").into() });
    let body = create("/a", "world", "anyone", 0).encode();
    let record = forward(&mut server, conn, OpCode::Create.to_wire(), body, ids.collect());
    assert_eq!(record.txn.op(), OpCode::Create);
}

#[test]
fn proposals_fit_zookeeper_packet_limit() {
    let (mut server, conn) = leader_with_session();
    let op = OpCode::Create.to_wire();
    let name = "u".repeat(800_000);
    let ids = (0..3).map(|n| Id { scheme: "digest".into(), id: format!("{name}{n}:x").into() });
    let record =
        forward(&mut server, conn, op, create("/a", "auth", "", 0).encode(), ids.collect());
    assert_eq!(record.txn, Txn::Error(ErrorCode::InvalidAcl.to_wire()));

    for n in 0..3 {
        let ephemeral = create(&format!("/{name}{n}"), "world", "anyone", 1);
        forward(&mut server, conn, op, ephemeral.encode(), Vec::new());
    }
    let record = forward(&mut server, conn, OpCode::CloseSession.to_wire(), Bytes::new(), vec![]);
    assert_eq!((record.txn, record.digest), (Txn::CloseSession { paths: None }, None));
}

/// ZOOKEEPER-4026.
#[test]
fn create2_in_a_multi_reaches_zookeeper_as_create() {
    let (mut server, conn) = leader_with_session();
    let parts = ["/a", "/b"].map(|path| match create(path, "world", "anyone", 0) {
        Request::Create(create) => MultiOp::Create2(create),
        other => panic!("{other:?}"),
    });
    let body = Request::Multi(parts.into()).encode();
    let sent = forward(&mut server, conn, OpCode::Multi.to_wire(), body, Vec::new());
    let logged = server.endpoint.history().pending()[1].clone();
    let ops = |record: &LogRecord| match &record.txn {
        Txn::Multi(parts) => parts.iter().map(Txn::op).collect::<Vec<_>>(),
        other => panic!("{other:?}"),
    };
    assert_eq!((ops(&logged), ops(&sent)), (vec![OpCode::Create2; 2], vec![OpCode::Create; 2]));
    assert_eq!(sent.digest, logged.digest);

    ack(&mut server, conn, sent.zxid());
    let late = server.accept_follower(1);
    let diff = packets(&server.ack_epoch_at(late, FIRST), late);
    assert_eq!(diff[1].data, Some(sent.encoded));
}

/// ZooKeeper 3.8.0 must be able to replay this log after a rollback.
#[test]
fn create2_in_a_multi_is_logged_as_create() {
    let (mut server, conn) = leader_with_session();
    let Request::Create(part) = create("/a", "world", "anyone", 0) else { panic!() };
    let (op, body) =
        (OpCode::Multi.to_wire(), Request::Multi(vec![MultiOp::Create2(part)]).encode());
    let data = RequestData { session: SESSION, cxid: Xid(1), op, body }.encode();
    let effects = server.packet(conn, PacketKind::Request, NO_ZXID, Some(data));
    let logged = effects.iter().find_map(|effect| match effect {
        Effect::Persist { write: Write::Append { record, .. }, .. } => Some(record.clone()),
        _ => None,
    });
    let logged = txn::decode(logged.expect("a write")).expect("a transaction").txn;
    assert!(matches!(&logged, Txn::Multi(parts) if parts[0].op() == OpCode::Create), "{logged:?}");
}

#[test]
fn a_malformed_write_is_forwarded_as_a_truncated_multi() {
    let (mut server, leader) = Server::serving_follower();
    let request_in = |effects: &[Effect]| {
        let sent = packets(effects, leader).into_iter().find(|it| it.kind == PacketKind::Request);
        RequestData::decode(sent.and_then(|it| it.data).expect("a request")).expect("a header")
    };
    let session = request_in(&server.connect_client()).session;
    server.propose_session(leader, FIRST, session);
    server.packet(leader, PacketKind::Commit, FIRST, None);
    let frame = [9, 1, OpCode::Create.to_wire()].map(i32::to_be_bytes).concat();
    let sent =
        request_in(&server.bytes(ConnId(server.last_conn_id), [&frame[..], b"x"].concat().into()));
    assert_eq!((sent.op, sent.cxid, sent.body), (OpCode::Multi.to_wire(), Xid(1), Bytes::new()));
}

#[test]
fn decodes_surrogate_pairs_and_preserves_encoded_bytes() {
    let header = TxnHeader { session: SESSION, cxid: Xid(1), zxid: FIRST, time: WallMs(1) };
    let set_acl = |text: &str| {
        let acl = vec![Acl { perms: 31, id: Id { scheme: "digest".into(), id: text.into() } }];
        Txn::SetAcl { path: text.into(), acl, version: 1 }
    };
    for (written, read) in [
        (b"\xed\xa0\xbd\xed\xb8\x80", "\u{1f600}"),
        (b"\xed\xa0\xbdabc", "\u{fffd}abc"),
        (b"a\xff\xc3\xa9\xe2\x82", "a\u{fffd}\u{e9}\u{fffd}"),
    ] {
        let mut bytes = txn::encode(&header, &set_acl("XXXXXX"), Some(9)).to_vec();
        while let Some(at) = bytes.windows(6).position(|window| window == b"XXXXXX") {
            bytes[at..at + 6].copy_from_slice(written);
        }
        let record = txn::decode(bytes.clone().into()).expect("a transaction");
        assert_eq!((record.txn, record.digest), (set_acl(read), Some(9)));
        assert_eq!(record.encoded, bytes);
    }
}
