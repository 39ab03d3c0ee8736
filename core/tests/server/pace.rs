//! Tests of client backpressure: read throttling and the limits on buffered replies.

use zablab_core::limits::{CLIENT_UNREAD_MAX, REPLY_BYTES_MAX};
use zablab_core::trace::Event;
use zablab_core::wire::client::{MultiOp, ReadOp};

use super::*;

const LARGE: usize = 100_000;

/// Returns a server with a large znode and the number of bytes sent so far, all of which the client
/// has read.
fn with_large_znode() -> (Server, u64) {
    let mut server = Server::start();
    let connected = server.send_connect(CLIENT, &connect_request(SessionId(0), None));
    let mut sent = bytes_sent(&server.sync_disk(&connected));
    let Request::Create(request) = create("/large") else { unreachable!("expected a create") };
    let data = Some(Bytes::from(vec![7; LARGE]));
    let request = Request::Create(CreateRequest { data, ..request });
    let written = server.bytes(CLIENT, encode_request(Xid(1), &request));
    sent += bytes_sent(&server.sync_disk(&written));
    server.handle_input(Input::Drained { conn: CLIENT, through: sent });
    (server, sent)
}

fn bytes_sent(effects: &[Effect]) -> u64 {
    replies(effects, CLIENT).iter().map(|frame| frame.len() as u64).sum()
}

fn get_large(xid: i32) -> Bytes {
    encode_request(Xid(xid), &Request::GetData { path: "/large".into(), watch: false })
}

fn xids(effects: &[Effect]) -> Vec<i32> {
    replies(effects, CLIENT).iter().map(|frame| header(frame).xid.0).collect()
}

fn is_paused(effects: &[Effect]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::PauseReads { conn: CLIENT }))
}

/// ZooKeeper's Netty client sends its first requests immediately after the connect request.
#[test]
fn queues_requests_until_session_is_established() {
    let mut server = Server::start();
    let remote = String::from("127.0.0.1:40000");
    server.handle_input(Input::ConnUp {
        conn: CLIENT,
        port: PortKind::Client,
        remote,
        subject: None,
    });
    let connect = connect_request(SessionId(0), None).encode();
    let [first, second] = [2, 3].map(|xid| encode_request(Xid(xid), &exists("/")));
    let called = server.bytes(CLIENT, [&connect[..], &first[..7]].concat().into());
    assert!(!is_disconnected(&called, CLIENT) && is_paused(&called));
    // Bytes that were read before the pause are still delivered.
    server.bytes(CLIENT, [&first[7..], &second].concat().into());

    let answered = server.sync_disk(&called);
    let frames = replies(&answered, CLIENT);
    let response = ConnectResponse::decode(frames[0].slice(4..)).expect("a connect response");
    assert_ne!(response.session, SessionId(0));
    assert_eq!(frames[1..].iter().map(|frame| header(frame).xid.0).collect::<Vec<_>>(), [2, 3]);
    assert!(answered.iter().any(|effect| matches!(effect, Effect::ResumeReads { conn: CLIENT })));
}

#[test]
fn sends_replies_at_rate_client_reads_them() {
    let (mut server, mut sent) = with_large_znode();
    let wanted: Vec<i32> = (2..502).collect();
    let chunk = wanted.iter().flat_map(|xid| get_large(*xid)).collect::<Vec<u8>>();
    let mut effects = server.bytes(CLIENT, chunk.into());
    assert!(is_paused(&effects));
    let mut answered = Vec::new();
    while !replies(&effects, CLIENT).is_empty() {
        let unread = bytes_sent(&effects);
        assert!(unread <= CLIENT_UNREAD_MAX + LARGE as u64 + 200, "{unread} bytes are buffered");
        sent += unread;
        answered.extend(xids(&effects));
        effects = server.handle_input(Input::Drained { conn: CLIENT, through: sent });
    }
    assert_eq!(answered, wanted);
    assert!(xids(&server.bytes(CLIENT, get_large(502))) == [502], "reads should resume");
}

/// The client's pings are queued after its requests, and this driver does not report them.
#[test]
fn session_expires_if_client_stops_reading() {
    let (mut server, _) = with_large_znode();
    let chunk = (2..32).flat_map(get_large).collect::<Vec<u8>>();
    server.bytes(CLIENT, chunk.into());
    server.now.mono = MonoTime(9_000_000);
    let ping = server.bytes(CLIENT, encode_request(XID_PING, &Request::Ping));
    assert!(replies(&ping, CLIENT).is_empty());
    server.now.mono = MonoTime(14_000_000);
    let expired = server.handle_input(Input::Tick);
    assert!(is_disconnected(&server.sync_disk(&expired), CLIENT));
}

#[test]
fn slow_reader_keeps_its_session() {
    let (mut server, sent) = with_large_znode();
    let chunk = (2..32).flat_map(get_large).collect::<Vec<u8>>();
    server.bytes(CLIENT, chunk.into());
    for second in 1..60 {
        server.now.mono = MonoTime(second * 1_000_000);
        server.handle_input(Input::Drained { conn: CLIENT, through: sent + second * 1000 });
        let effects = server.handle_input(Input::Tick);
        assert!(!effects.iter().any(|effect| matches!(effect, Effect::Persist { .. })));
    }
}

#[test]
fn oversized_reply_fails_with_marshalling_error() {
    let read = ReadOp::GetData { path: "/large".into(), watch: false };
    let fits = REPLY_BYTES_MAX / (LARGE + 100);
    for (count, code) in [(fits, ErrorCode::Ok), (fits + 10, ErrorCode::MarshallingError)] {
        let request = Request::MultiRead(vec![read.clone(); count]);
        let (mut server, _) = with_large_znode();
        let answered = replies(&server.bytes(CLIENT, encode_request(Xid(2), &request)), CLIENT);
        assert_eq!(header(&answered[0]).err, code.to_wire(), "{count} parts");
    }
}

/// The `auth` scheme in an ACL expands to every identity of the connection.
#[test]
fn limits_expansion_of_auth_acl() {
    let mut server = Server::start();
    server.connect();
    let prove = |server: &mut Server, name: String| {
        let auth = Some(Bytes::from(name + ":secret"));
        let request = Request::Auth(AuthRequest { scheme: String::from("digest"), auth });
        let answered = server.bytes(CLIENT, encode_request(XID_AUTH, &request));
        header(&replies(&answered, CLIENT)[0]).err
    };
    for number in 0..100 {
        assert_eq!(prove(&mut server, format!("{number}{}", "x".repeat(1000))), 0);
    }
    let Request::Create(one) = create("/a") else { unreachable!("expected a create") };
    let mine = |perms| Acl { perms, id: Id { scheme: "auth".into(), id: "".into() } };
    let long = CreateRequest { acl: (1..1000).map(mine).collect(), ..one.clone() };
    let short = |number| CreateRequest {
        path: format!("/{number}").into(),
        acl: vec![mine(31)],
        ..one.clone()
    };
    let many = Request::Multi((0..1000).map(|number| MultiOp::Create(short(number))).collect());
    for (xid, request) in [(2, Request::Create(long)), (3, many)] {
        let written = server.bytes(CLIENT, encode_request(Xid(xid), &request));
        let answered = replies(&server.sync_disk(&written), CLIENT);
        let invalid = ErrorCode::InvalidAcl.to_wire().to_be_bytes();
        assert!(answered[0].windows(4).any(|bytes| bytes == invalid), "request {xid}");
    }
    let few = Request::Create(short(0));
    let written = server.bytes(CLIENT, encode_request(Xid(4), &few));
    assert_eq!(header(&replies(&server.sync_disk(&written), CLIENT)[0]).err, 0);
    assert_eq!(prove(&mut server, "y".repeat(100_000)), ErrorCode::AuthFailed.to_wire());
}

#[test]
fn reports_oversized_frame() {
    let mut server = Server::start();
    server.connect();
    let mut out = Output::new(false);
    let chunk = Bytes::from_static(&[0, 0x10, 0, 0]);
    server.endpoint.handle(server.now, Input::Bytes { conn: CLIENT, chunk }, &mut out);
    assert!(is_disconnected(&out.effects, CLIENT));
    let [Event::ClientRefused { conn: CLIENT, why }] = &out.events[..] else {
        panic!("{:?}", out.events)
    };
    assert_eq!(
        why.text,
        "invalid frame length 1048576: the maximum is 1048575 (see jute.maxbuffer)"
    );
}
