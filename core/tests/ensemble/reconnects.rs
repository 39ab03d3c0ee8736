//! Tests clients that resume their session on the same server while requests are pending.

use zablab_core::request::{self, Origin};
use zablab_core::txn::{Acl, Id};
use zablab_core::wire::client::{CreateRequest, ErrorCode, OpCode, ReplyHeader, session_password};
use zablab_core::wire::quorum::{RevalidateReply, RevalidateRequest};

use super::*;

const SESSION: SessionId = SessionId(7);
const SECOND: Zxid = Zxid::new(Epoch(1), 2);
const THIRD: Zxid = Zxid::new(Epoch(1), 3);

impl Server {
    /// Returns a follower that knows [`SESSION`], and its connection to the leader.
    fn following() -> (Server, ConnId) {
        let (mut server, leader) = Server::serving_follower();
        server.propose(leader, FIRST);
        server.packet(leader, PacketKind::Commit, FIRST, None);
        (server, leader)
    }

    fn send_resume(&mut self, session: SessionId) -> ConnId {
        let client = self.accept(PortKind::Client);
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms: 10_000,
            session,
            password: Some(Bytes::copy_from_slice(&session_password(session))),
            read_only: Some(false),
        };
        self.bytes(client, request.encode());
        client
    }

    fn resume_on_follower(&mut self, leader: ConnId) -> ConnId {
        let client = self.send_resume(SESSION);
        let valid = RevalidateReply { session: SESSION, valid: true }.encode();
        self.packet(leader, PacketKind::Revalidate, QuorumPacket::NO_ZXID, Some(valid));
        client
    }

    /// Commits the error transaction of the session's request with xid 1.
    fn commit_error(&mut self, leader: ConnId, zxid: Zxid, code: ErrorCode) -> Vec<Effect> {
        let header = TxnHeader { session: SESSION, cxid: Xid(1), zxid, time: WallMs(1_000_000) };
        let record = txn::encode(&header, &Txn::Error(code.to_wire()), None);
        self.packet(leader, PacketKind::Proposal, zxid, Some(record));
        self.packet(leader, PacketKind::Commit, zxid, None)
    }
}

fn create(xid: i32, path: &str) -> Bytes {
    let acl = vec![Acl { perms: 31, id: Id { scheme: "world".into(), id: "anyone".into() } }];
    let request = CreateRequest { path: path.into(), data: None, acl, flags: 0 };
    encode_request(Xid(xid), &Request::Create(request))
}

fn exists(xid: i32, path: &str) -> Bytes {
    encode_request(Xid(xid), &Request::Exists { path: path.into(), watch: false })
}

fn sync(xid: i32) -> Bytes {
    encode_request(Xid(xid), &Request::Sync { path: "/".into() })
}

/// Returns the xid and the error code of each reply on `client`.
fn replies(effects: &[Effect], client: ConnId) -> Vec<(i32, i32)> {
    let mut replies = Vec::new();
    for effect in effects {
        if let Effect::Send { conn, message } = effect
            && *conn == client
        {
            let frame = message.clone().into_bytes().slice(4..);
            let (header, _) = ReplyHeader::decode(frame).expect("a reply");
            replies.push((header.xid.0, header.err));
        }
    }
    replies
}

#[test]
fn leader_answers_reused_xid_with_its_own_result() {
    let (mut server, follower) = Server::established();
    server.connect_client();
    server.packet(follower, PacketKind::Ack, FIRST, None);
    let view = server.view().clients.remove(0);
    server.bytes(view.conn, create(1, "/a"));

    // The server has not noticed yet that the first connection is broken.
    let client = server.send_resume(view.session.expect("a session"));
    assert_eq!(replies(&server.bytes(client, create(1, "/a")), client), []);
    assert_eq!(replies(&server.packet(follower, PacketKind::Ack, SECOND, None), client), []);
    let answered = server.packet(follower, PacketKind::Ack, THIRD, None);
    assert_eq!(replies(&answered, client), [(1, ErrorCode::NodeExists.to_wire())]);
}

#[test]
fn expiry_does_not_answer_a_write_with_xid_zero() {
    let (mut server, leader) = Server::following();
    let client = server.resume_on_follower(leader);
    server.bytes(client, create(0, "/a"));

    let header = TxnHeader { session: SESSION, cxid: Xid(0), zxid: SECOND, time: WallMs(0) };
    let expiry = txn::encode(&header, &Txn::CloseSession { paths: None }, None);
    server.packet(leader, PacketKind::Proposal, SECOND, Some(expiry));
    let effects = server.packet(leader, PacketKind::Commit, SECOND, None);
    assert_eq!(replies(&effects, client), []);
    assert_eq!(closed_connections(&effects), [client]);
}

#[test]
fn follower_answers_reused_xid_with_its_own_result() {
    let (mut server, leader) = Server::following();
    let old = server.resume_on_follower(leader);
    server.bytes(old, create(1, "/a/b"));
    let client = server.resume_on_follower(leader);
    server.bytes(client, create(1, "/"));

    assert_eq!(replies(&server.commit_error(leader, SECOND, ErrorCode::NoNode), client), []);
    let answered = server.commit_error(leader, THIRD, ErrorCode::NodeExists);
    assert_eq!(replies(&answered, client), [(1, ErrorCode::NodeExists.to_wire())]);
}

#[test]
fn old_sync_does_not_answer_a_new_one() {
    let (mut server, leader) = Server::following();
    let old = server.resume_on_follower(leader);
    server.bytes(old, sync(1));
    let client = server.resume_on_follower(leader);
    server.bytes(client, sync(1));

    for expected in [vec![], vec![(1, 0)]] {
        let effects = server.packet(leader, PacketKind::Sync, Zxid::ZERO, None);
        assert_eq!(replies(&effects, client), expected);
    }
}

/// The client had moved to another server in between, so the leader refuses the old write.
#[test]
fn session_moved_for_old_write_keeps_the_new_connection() {
    let (mut server, leader) = Server::following();
    let old = server.resume_on_follower(leader);
    server.bytes(old, create(1, "/a"));
    let client = server.resume_on_follower(leader);
    assert_eq!(replies(&server.bytes(client, exists(1, "/")), client), []);

    let effects = server.commit_error(leader, SECOND, ErrorCode::SessionMoved);
    assert_eq!(replies(&effects, client), [(1, 0)]);
    assert_eq!(closed_connections(&effects), []);
}

#[test]
fn write_that_commits_during_revalidation_blocks_nothing() {
    let (mut server, leader) = Server::following();
    let old = server.resume_on_follower(leader);
    server.bytes(old, create(1, "/a/b"));
    let client = server.send_resume(SESSION);
    server.commit_error(leader, SECOND, ErrorCode::NoNode);

    let valid = RevalidateReply { session: SESSION, valid: true }.encode();
    server.packet(leader, PacketKind::Revalidate, QuorumPacket::NO_ZXID, Some(valid));
    assert_eq!(replies(&server.bytes(client, exists(1, "/")), client), [(1, 0)]);
}

/// The follower has rejoined, and its client may already have sent newer writes.
#[test]
fn leader_refuses_a_write_from_a_followers_earlier_connection() {
    let (mut server, old) = Server::established();
    let forwarded = |op, body| {
        let origin = Origin::ClientOf(ServerId(2));
        let request =
            request::Request { session: SESSION, cxid: Xid(1), op, body, auth: Vec::new(), origin };
        request.to_packet().encode()
    };
    let timeout_ms = 10_000;
    let new = server.sync_learner(2);
    server.packet(new, PacketKind::Ack, BEGIN, None);
    let body = Request::CreateSession { timeout_ms }.encode();
    server.bytes(old, forwarded(OpCode::CreateSession, body));
    let asked = RevalidateRequest { session: SESSION, timeout_ms }.encode();
    server.packet(new, PacketKind::Revalidate, QuorumPacket::NO_ZXID, Some(asked));

    for (conn, is_refused) in [(old, true), (new, false)] {
        server.bytes(conn, forwarded(OpCode::Create, create(1, "/a").slice(12..)));
        let proposed = &server.endpoint.history().pending().back().expect("a proposal").txn;
        assert_eq!(*proposed == Txn::Error(ErrorCode::SessionMoved.to_wire()), is_refused);
    }
}
