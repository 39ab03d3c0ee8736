//! Black-box tests of a standalone server. Each test feeds in client bytes and checks the resulting
//! effects.

mod auth;
mod buffers;
mod expiry;
mod long_commits;
mod pace;
mod queued_reads;
mod reconnects;
mod turns;

use bytes::Bytes;
use zablab_core::config::{AuthConfig, Config, FeatureFlags, HostPort, Membership, Password};
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::storage::Recovered;
use zablab_core::tree::Database;
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{ConnId, MonoTime, Now, ServerId, SessionId, WallMs, WriteSeq, Xid, Zxid};
use zablab_core::wire::client::{
    AuthRequest, ConnectRequest, ConnectResponse, CreateRequest, DeleteRequest, ErrorCode, OpCode,
    ReplyHeader, Request, Response, SetDataRequest, SetWatches, SetWatches2, WatcherEvent,
    XID_AUTH, XID_EVENT, XID_PING, XID_SET_WATCHES, encode_request,
};

const CLIENT: ConnId = ConnId(1);
const OTHER: ConnId = ConnId(2);
/// The default of `globalOutstandingLimit`. As in ZooKeeper, each connection may add one request.
const OUTSTANDING_LIMIT: usize = 1000;

struct Server {
    endpoint: Endpoint,
    now: Now,
}

impl Server {
    fn start() -> Server {
        Server::with_auth(AuthConfig::default())
    }

    fn with_auth(auth: AuthConfig) -> Server {
        Server::with_auth_and_max_buffer(auth, zablab_core::limits::JUTE_MAX_BUFFER)
    }

    fn with_auth_and_max_buffer(auth: AuthConfig, jute_max_buffer: usize) -> Server {
        Server::with_config(Config {
            jute_max_buffer,
            features: FeatureFlags { extended_types: true, ..FeatureFlags::default() },
            super_digest: Some(String::from("super:xQJmxLMiHGwaqBvst5y6rkB6HQs=")),
            auth,
            ..Config::default()
        })
    }

    fn with_config(config: Config) -> Server {
        let membership = Membership {
            me: ServerId(0),
            ensemble: None,
            next: None,
            own: None,
            file: String::from("zoo.cfg"),
            client_addr: HostPort { host: String::from("127.0.0.1"), port: 2181 },
        };
        let recovered = Recovered::from_snapshot(Database::initial());
        let endpoint = Endpoint::new(membership, config, recovered, 1);
        let now = Now { mono: MonoTime(0), wall: WallMs(1_000_000) };
        let mut server = Server { endpoint, now };
        server.handle_input(Input::Start);
        server
    }

    fn handle_input(&mut self, input: Input) -> Vec<Effect> {
        let mut out = Output::new(false);
        self.endpoint.handle(self.now, input, &mut out);
        out.effects
    }

    fn bytes(&mut self, conn: ConnId, chunk: Bytes) -> Vec<Effect> {
        self.handle_input(Input::Bytes { conn, chunk })
    }

    fn send_connect(&mut self, conn: ConnId, request: &ConnectRequest) -> Vec<Effect> {
        let remote = String::from("127.0.0.1:40000");
        self.handle_input(Input::ConnUp { conn, port: PortKind::Client, remote, subject: None });
        self.bytes(conn, request.encode())
    }

    fn sync_disk(&mut self, effects: &[Effect]) -> Vec<Effect> {
        let tickets = effects.iter().filter_map(|effect| match effect {
            Effect::Persist { ticket, .. } => Some(*ticket),
            _ => None,
        });
        let through: WriteSeq = tickets.max().expect("a write should be pending");
        self.handle_input(Input::Persisted { through })
    }

    /// Connects a client with a new session.
    fn connect(&mut self) -> ConnectResponse {
        let written = self.send_connect(CLIENT, &connect_request(SessionId(0), None));
        assert!(replies(&written, CLIENT).is_empty(), "answered before the session is durable");
        let answered = self.sync_disk(&written);
        let frame = replies(&answered, CLIENT).remove(0);
        ConnectResponse::decode(frame.slice(4..)).expect("a connect response")
    }
}

fn connect_request(session: SessionId, password: Option<Bytes>) -> ConnectRequest {
    ConnectRequest {
        protocol_version: 0,
        last_zxid_seen: Zxid::ZERO,
        timeout_ms: 10_000,
        session,
        password,
        read_only: Some(false),
    }
}

fn create(path: &str) -> Request {
    let id = Id { scheme: "world".into(), id: "anyone".into() };
    let acl = vec![Acl { perms: 31, id }];
    Request::Create(CreateRequest { path: path.into(), data: None, acl, flags: 0 })
}

fn exists(path: &str) -> Request {
    Request::Exists { path: path.into(), watch: false }
}

/// Returns the frames sent on connection `to`.
fn replies(effects: &[Effect], to: ConnId) -> Vec<Bytes> {
    let sent = effects.iter().filter_map(|effect| match effect {
        Effect::Send { conn, message } if *conn == to => Some(message.clone().into_bytes()),
        _ => None,
    });
    sent.collect()
}

fn header(frame: &Bytes) -> ReplyHeader {
    ReplyHeader::decode(frame.slice(4..)).expect("a reply").0
}

fn is_disconnected(effects: &[Effect], on: ConnId) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Disconnect { conn } if *conn == on))
}

#[test]
fn write_and_later_reads_are_answered_after_fsync() {
    let mut server = Server::start();
    server.connect();
    let written = server.bytes(CLIENT, encode_request(Xid(1), &create("/a")));
    let read = server.bytes(CLIENT, encode_request(Xid(2), &exists("/a")));
    assert!(replies(&written, CLIENT).is_empty());
    assert!(replies(&read, CLIENT).is_empty());

    let answered = replies(&server.sync_disk(&written), CLIENT);
    let headers: Vec<_> = answered.iter().map(header).map(|h| (h.xid, h.zxid, h.err)).collect();
    assert_eq!(headers, [(Xid(1), Zxid(2), 0), (Xid(2), Zxid(2), 0)]);
    let body = ReplyHeader::decode(answered[0].slice(4..)).expect("a reply").1;
    assert_eq!(Response::decode(OpCode::Create, body), Ok(Response::Create { path: "/a".into() }));
}

/// One fsync can make both writes durable. The reply to the `sync` must still come between their
/// replies.
#[test]
fn sync_reply_keeps_fifo_order() {
    let mut server = Server::start();
    server.connect();
    let sync = Request::Sync { path: "/a".into() };
    let asked = [(1, create("/a")), (2, sync), (3, create("/b")), (4, exists("/b"))];
    let frames = asked.map(|(xid, request)| encode_request(Xid(xid), &request));
    let written = server.bytes(CLIENT, frames.concat().into());
    let answered = replies(&server.sync_disk(&written), CLIENT);
    let headers: Vec<_> = answered.iter().map(header).map(|h| (h.xid, h.zxid, h.err)).collect();
    let zxids = [(1, 2), (2, 2), (3, 3), (4, 3)];
    assert_eq!(headers, zxids.map(|(xid, zxid)| (Xid(xid), Zxid(zxid), 0)));
}

#[test]
fn throttles_client_at_outstanding_request_limit() {
    let mut server = Server::start();
    server.connect();
    let written = server.bytes(CLIENT, encode_request(Xid(1), &create("/a")));
    // Send one chunk with more requests than the outstanding limit.
    let total = OUTSTANDING_LIMIT + 200;
    let mut chunk = Vec::new();
    for xid in 2..=total {
        let xid = Xid(i32::try_from(xid).expect("fits in i32"));
        chunk.extend_from_slice(&encode_request(xid, &exists("/a")));
    }
    let paused = server.bytes(CLIENT, chunk.into());
    assert!(matches!(paused[..], [Effect::PauseReads { conn: CLIENT }]));
    assert_eq!(server.endpoint.view().clients[0].outstanding, OUTSTANDING_LIMIT as u64 + 1);

    // Processing resumes with the buffered requests, and none is lost or reordered.
    let answered = server.sync_disk(&written);
    assert!(answered.iter().any(|e| matches!(e, Effect::ResumeReads { conn: CLIENT })));
    let xids: Vec<i32> = replies(&answered, CLIENT).iter().map(|f| header(f).xid.0).collect();
    let all: Vec<i32> = (1..=i32::try_from(total).expect("fits in i32")).collect();
    assert_eq!(xids, all);
}

#[test]
fn resuming_session_requires_password_and_closes_old_connection() {
    let mut server = Server::start();
    let first = server.connect();
    let (session, password) = (first.session, first.password);

    let wrong =
        server.send_connect(OTHER, &connect_request(session, Some(Bytes::from_static(&[7; 16]))));
    let refusal = replies(&wrong, OTHER).remove(0);
    let refusal = ConnectResponse::decode(refusal.slice(4..)).expect("a connect response");
    assert_eq!((refusal.session, refusal.timeout_ms), (SessionId(0), 0));
    assert!(is_disconnected(&wrong, OTHER));

    let right = server.send_connect(OTHER, &connect_request(session, password));
    assert!(is_disconnected(&right, CLIENT), "the old connection should be closed");
    let renewed = replies(&right, OTHER).remove(0);
    let renewed = ConnectResponse::decode(renewed.slice(4..)).expect("a connect response");
    assert_eq!((renewed.session, renewed.timeout_ms), (session, 10_000));
}

#[test]
fn rejects_client_that_has_seen_newer_zxid() {
    let mut server = Server::start();
    let mut request = connect_request(SessionId(0), None);
    request.last_zxid_seen = Zxid(9);
    let refused = server.send_connect(CLIENT, &request);
    assert!(replies(&refused, CLIENT).is_empty());
    assert!(is_disconnected(&refused, CLIENT));
}

#[test]
fn unknown_opcode_and_check_outside_multi_are_unimplemented() {
    let mut server = Server::start();
    server.connect();
    let check = Request::decode(13, Bytes::from_static(b"\0\0\0\x02/a\0\0\0\0"));
    let lonely = server.bytes(CLIENT, encode_request(Xid(1), &check.expect("valid check")));
    let header_of = |effects: &[Effect]| header(&replies(effects, CLIENT)[0]);
    assert_eq!(header_of(&lonely).err, ErrorCode::Unimplemented.to_wire());
    assert!(!is_disconnected(&lonely, CLIENT));

    let unknown = server.bytes(CLIENT, Bytes::from_static(b"\0\0\0\x08\0\0\0\x02\0\0\x03\xe7"));
    assert_eq!(header_of(&unknown).err, ErrorCode::Unimplemented.to_wire());
    assert_eq!(header_of(&unknown).zxid, Zxid(u64::MAX));
    assert!(is_disconnected(&unknown, CLIENT));
}

#[test]
fn reassembles_fragmented_four_letter_word() {
    let mut server = Server::start();
    let remote = String::from("127.0.0.1:40000");
    let subject = None;
    server.handle_input(Input::ConnUp { conn: CLIENT, port: PortKind::Client, remote, subject });
    assert!(server.bytes(CLIENT, Bytes::from_static(b"sr")).is_empty());
    let handed = server.bytes(CLIENT, Bytes::from_static(b"vr"));
    let [Effect::Command { conn: CLIENT, word, argument: 0 }] = handed[..] else {
        panic!("{handed:?}")
    };
    assert_eq!(&word, b"srvr");
    assert!(server.endpoint.view().clients.is_empty());

    let (remote, subject) = (String::from("127.0.0.1:40000"), None);
    server.handle_input(Input::ConnUp { conn: CLIENT, port: PortKind::Client, remote, subject });
    assert!(server.bytes(CLIENT, Bytes::from_static(b"stmk\0\0\0\0\0\0\x01")).is_empty());
    let handed = server.bytes(CLIENT, Bytes::from_static(b"\x32"));
    let [Effect::Command { conn: CLIENT, word, argument: 0x132 }] = handed[..] else {
        panic!("{handed:?}")
    };
    assert_eq!(&word, b"stmk");
}

#[test]
fn idle_session_expires_and_deletes_ephemerals() {
    let mut server = Server::start();
    server.connect();
    let mut ephemeral = create("/e");
    if let Request::Create(create) = &mut ephemeral {
        create.flags = 1;
    }
    let written = server.bytes(CLIENT, encode_request(Xid(1), &ephemeral));
    server.sync_disk(&written);
    assert_eq!(server.endpoint.view().ephemeral_count, 1);

    server.now.mono = server.endpoint.deadline().expect("session should have a deadline");
    let expiry = server.handle_input(Input::Tick);
    let ended = server.sync_disk(&expiry);
    assert!(is_disconnected(&ended, CLIENT));
    let view = server.endpoint.view();
    assert_eq!((view.ephemeral_count, view.sessions.len()), (0, 0));
}

#[test]
fn a_failed_write_stops_the_server() {
    let mut server = Server::start();
    server.connect();
    server.bytes(CLIENT, encode_request(Xid(1), &create("/a")));
    let error = "No space left on device".into();
    let halted = server.handle_input(Input::PersistFailed { ticket: WriteSeq(2), error });
    assert!(is_disconnected(&halted, CLIENT));
    assert!(
        matches!(&halted[..], [.., Effect::Halt { why }] if why.text.contains("No space left"))
    );
    assert!(replies(&halted, CLIENT).is_empty());
}

#[test]
fn deletes_empty_container_and_notifies_watchers() {
    let mut server = Server::start();
    server.connect();
    let flags = |path: &str| match create(path) {
        Request::Create(create) => create,
        other => panic!("{other:?}"),
    };
    let delete = DeleteRequest { path: "/c/x".into(), version: -1 };
    for (at, request) in
        [Request::CreateContainer(flags("/c")), create("/c/x"), Request::Delete(delete)]
            .iter()
            .enumerate()
    {
        let written = server.bytes(CLIENT, encode_request(Xid(at as i32 + 1), request));
        server.sync_disk(&written);
    }
    let watch = Request::GetChildren { path: "/".into(), watch: true };
    server.bytes(CLIENT, encode_request(Xid(9), &watch));
    for ms in [8_000, 16_000, 24_000, 32_000, 40_000, 48_000, 56_000, 60_000] {
        server.now.mono = MonoTime(ms * 1000);
        server.bytes(CLIENT, encode_request(XID_PING, &Request::Ping));
    }
    assert_eq!(server.endpoint.deadline(), Some(server.now.mono));
    let reaped = server.handle_input(Input::Tick);
    let received = replies(&server.sync_disk(&reaped), CLIENT);
    let (header, body) = ReplyHeader::decode(received[0].slice(4..)).expect("an event");
    let event = WatcherEvent::decode(body).expect("an event");
    assert_eq!((header.xid, event.kind, &*event.path), (XID_EVENT, 4, "/"));
    assert!(server.endpoint.database().tree.get("/c").is_none());
    let reap = Request::DeleteContainer { path: "/zookeeper".into() };
    let refused = server.bytes(CLIENT, encode_request(Xid(10), &reap));
    assert_eq!(self::header(&replies(&refused, CLIENT)[0]).err, -6);
}

#[test]
fn addauth_adds_identity_and_failure_closes_connection() {
    let mut server = Server::start();
    server.connect();
    let auth = |scheme: &str, secret: &'static [u8]| {
        let (scheme, auth) = (scheme.into(), Some(Bytes::from_static(secret)));
        Request::Auth(AuthRequest { scheme, auth })
    };
    // An auth request does not wait for a pending write.
    let written = server.bytes(CLIENT, encode_request(Xid(1), &create("/a")));
    for _ in 0..2 {
        let request = encode_request(XID_AUTH, &auth("digest", b"super:admin"));
        let answered = server.bytes(CLIENT, request);
        let answer = header(&replies(&answered, CLIENT)[0]);
        assert_eq!((answer.xid, answer.zxid, answer.err), (XID_AUTH, Zxid::ZERO, 0));
    }
    server.sync_disk(&written);
    let who = server.bytes(CLIENT, encode_request(Xid(2), &Request::WhoAmI));
    let (_, body) = ReplyHeader::decode(replies(&who, CLIENT)[0].slice(4..)).expect("a reply");
    let Ok(Response::Identities(infos)) = Response::decode(OpCode::WhoAmI, body) else { panic!() };
    let infos: Vec<(&str, &str)> = infos.iter().map(|it| (&*it.scheme, &*it.user)).collect();
    assert_eq!(infos, [("digest", "super"), ("super", ""), ("ip", "127.0.0.1")]);

    let refused = server.bytes(CLIENT, encode_request(XID_AUTH, &auth("nonsense", b"x")));
    assert_eq!(header(&replies(&refused, CLIENT)[0]).err, ErrorCode::AuthFailed.to_wire());
    assert!(is_disconnected(&refused, CLIENT));
}

#[test]
fn watch_fires_only_for_readable_znodes() {
    let mut server = Server::start();
    server.connect();
    let mut secret = create("/a");
    if let Request::Create(create) = &mut secret {
        create.acl[0].perms = 2;
    }
    let add = |path: &str| Request::AddWatch { path: path.into(), mode: 1 };
    server.bytes(CLIENT, encode_request(Xid(1), &add("/")));
    let written = server.bytes(CLIENT, encode_request(Xid(2), &secret));
    let xids: Vec<Xid> =
        replies(&server.sync_disk(&written), CLIENT).iter().map(|it| header(it).xid).collect();
    assert_eq!(xids, [Xid(2)], "expected no notification");
    let written = server.bytes(CLIENT, encode_request(Xid(3), &create("/b")));
    let xids: Vec<Xid> =
        replies(&server.sync_disk(&written), CLIENT).iter().map(|it| header(it).xid).collect();
    assert_eq!(xids, [XID_EVENT, Xid(3)], "the notification should precede the reply");
}

/// The Java client sends an ACL entry without an id in this form.
#[test]
fn rejects_acl_with_null_id() {
    let mut server = Server::start();
    server.connect();
    let mut frame = Vec::from(38_i32.to_be_bytes());
    for number in [1, 1, 2] {
        frame.extend(i32::to_be_bytes(number)); // xid, opcode, path length
    }
    frame.extend(b"/a");
    for number in [-1, 1, 31, -1, -1, 0] {
        frame.extend(i32::to_be_bytes(number)); // data, ACL length, perms, scheme, id, flags
    }
    let written = server.bytes(CLIENT, frame.into());
    let answered = server.sync_disk(&written);
    assert_eq!(header(&replies(&answered, CLIENT)[0]).err, ErrorCode::InvalidAcl.to_wire());
}

#[test]
fn limits_request_size_to_jute_maxbuffer() {
    for (jute_max_buffer, passes) in [(4096, true), (4095, false)] {
        let mut server = Server::with_auth_and_max_buffer(AuthConfig::default(), jute_max_buffer);
        server.connect();
        let sent = server.bytes(CLIENT, 4096_i32.to_be_bytes().to_vec().into());
        assert_eq!(is_disconnected(&sent, CLIENT), !passes, "{jute_max_buffer}");
    }
}

/// A reconnecting client is notified of missed data, exists and child events. The notifications
/// precede the reply, carry no zxid, and cover only znodes that the client may read.
#[test]
fn set_watches_sends_missed_events_before_reply() {
    for again in [false, true] {
        let mut server = Server::start();
        server.connect();
        for (at, path) in ["/a", "/secret"].into_iter().enumerate() {
            let mut made = create(path);
            if let Request::Create(create) = &mut made {
                create.acl[0].perms = if path == "/secret" { 2 } else { 31 };
            }
            let written = server.bytes(CLIENT, encode_request(Xid(at as i32 + 1), &made));
            server.sync_disk(&written);
        }
        let paths = |paths: [&str; 3]| paths.map(Into::into).to_vec();
        let once = SetWatches {
            relative_zxid: Zxid(1),
            data_watches: paths(["/secret", "/gone", "/zookeeper"]),
            exist_watches: paths(["/gone", "/a", "/secret"]),
            child_watches: ["/gone", "/a", "/secret", "/zookeeper"].map(Into::into).to_vec(),
        };
        let (persistent_watches, recursive_watches) = (paths(["/a", "/a", "/gone"]), Vec::new());
        let request = match again {
            true => {
                Request::SetWatches2(SetWatches2 { once, persistent_watches, recursive_watches })
            }
            false => Request::SetWatches(once),
        };
        let received =
            replies(&server.bytes(CLIENT, encode_request(XID_SET_WATCHES, &request)), CLIENT);
        let (reply, events) = received.split_last().expect("a reply");
        let ReplyHeader { xid, err, .. } = header(reply);
        assert_eq!((xid, err), (XID_SET_WATCHES, 0));
        let events = events.iter().map(|frame| {
            let (header, body) = ReplyHeader::decode(frame.slice(4..)).expect("an event");
            assert_eq!((header.xid, header.zxid.to_wire(), header.err), (XID_EVENT, -1, 0));
            let event = WatcherEvent::decode(body).expect("an event");
            (event.kind, event.path.to_string())
        });
        let expected = [
            (2, "/gone"), // data
            (1, "/a"),    // exist
            (2, "/gone"), // child
            (4, "/a"),
        ];
        let expected = expected.map(|(kind, path)| (kind, path.to_string()));
        assert_eq!(events.collect::<Vec<_>>(), expected);
        // One-time watches that fired are removed. Persistent watches remain.
        let set = SetDataRequest { path: "/a".into(), data: None, version: -1 };
        let written = server.bytes(CLIENT, encode_request(Xid(3), &Request::SetData(set)));
        let received = replies(&server.sync_disk(&written), CLIENT);
        assert_eq!(received.len(), if again { 2 } else { 1 });
    }
}

/// The SASL exchange of pure-sasl and the Java client for this nonce, computed with an independent
/// implementation.
const NONCE: &str = "SwWQiqtueSNdXKqerKTB/4XhoEk=";
const VALID_RESPONSE: &str = "468a378d73f8eef77873845c5855c0a6";
const SERVER_RSPAUTH: &str = "rspauth=711e1ac55d80f23309d19c897ef010ac";

fn with_bob(required: bool) -> Server {
    let users = [(String::from("bob"), Password::new("bobsecret"))].into();
    let required = required.then(|| String::from("sasl"));
    let mut server = Server::with_auth(AuthConfig {
        sasl_users: Some(users),
        required_schemes: required.into_iter().collect(),
        ..AuthConfig::default()
    });
    server.endpoint.set_nonce_key([7; 32]);
    server
}

fn sasl_request(xid: i32, token: &str) -> Bytes {
    let length = 12 + token.len() as i32;
    let mut frame = Vec::from(length.to_be_bytes());
    for number in [xid, 102, token.len() as i32] {
        frame.extend(number.to_be_bytes());
    }
    frame.extend(token.as_bytes());
    frame.into()
}

fn response(hash: &str) -> String {
    format!(
        "charset=utf-8,username=\"bob\",realm=\"zk-sasl-md5\",nonce=\"{NONCE}\",nc=00000001,\
         cnonce=\"OA6MHXh6VqTrRk\",digest-uri=\"zookeeper/zk-sasl-md5\",maxbuf=65536,\
         response={hash},qop=auth"
    )
}

/// Asserts that there is one reply, with error `err` and no zxid, and returns its SASL token.
fn sasl_token(effects: &[Effect], xid: i32, err: i32) -> Bytes {
    let sent = replies(effects, CLIENT);
    let [frame] = &sent[..] else { panic!("{sent:?}") };
    assert_eq!(header(frame), ReplyHeader { xid: Xid(xid), zxid: Zxid::ZERO, err });
    frame.slice(20..)
}

#[test]
fn sasl_authenticates_client() {
    let mut server = with_bob(true);
    server.connect();
    let challenge = server.bytes(CLIENT, sasl_request(1, ""));
    let expected =
        format!("realm=\"zk-sasl-md5\",nonce=\"{NONCE}\",charset=utf-8,algorithm=md5-sess");
    assert_eq!(sasl_token(&challenge, 1, 0).slice(4..), expected.as_bytes());
    let proved = server.bytes(CLIENT, sasl_request(2, &response(VALID_RESPONSE)));
    assert_eq!(sasl_token(&proved, 2, 0).slice(4..), SERVER_RSPAUTH.as_bytes());
    let whoami = server.bytes(CLIENT, encode_request(Xid(3), &Request::WhoAmI));
    let frame = replies(&whoami, CLIENT).remove(0);
    assert_eq!(header(&frame).err, 0);
    let text = String::from_utf8_lossy(&frame).into_owned();
    assert!(text.contains("sasl\0\0\0\u{3}bob"), "{text:?}");
}

#[test]
fn invalid_sasl_response_closes_connection() {
    for (required, error) in [(false, -115), (true, -124)] {
        let mut server = with_bob(required);
        server.connect();
        server.bytes(CLIENT, sasl_request(1, ""));
        let refused = server.bytes(CLIENT, sasl_request(2, &response(&"0".repeat(32))));
        assert_eq!(sasl_token(&refused, 2, error), [0xff; 4][..], "a null token");
        assert!(is_disconnected(&refused, CLIENT));
    }
}

#[test]
fn rejects_request_before_required_authentication() {
    let mut server = with_bob(true);
    server.connect();
    let refused = server.bytes(CLIENT, encode_request(Xid(1), &exists("/")));
    assert_eq!(header(&replies(&refused, CLIENT).remove(0)).err, -124);
    assert!(is_disconnected(&refused, CLIENT));
}
