//! Black-box tests of the client session, using hand-built server messages.

mod traits;

use alloc::vec;
use alloc::vec::Vec;
use bytes::{Buf, Bytes};
use proptest::prelude::*;

use super::*;
use crate::process::{Output, Process};
use crate::types::{MonoTime, Now, WallMs, Xid};
use crate::wire::client::{
    AuthRequest, ConnectRequest, ConnectResponse, ErrorCode, RequestHeader, WatcherEvent, XID_AUTH,
    XID_PING, XID_SET_WATCHES, encode_event, encode_reply,
};

const TIMEOUT_MS: u32 = 30_000;
const NEGOTIATED_MS: u32 = 12_000;
const SESSION: SessionId = SessionId(0x0100_0011_c8f2_0000);
const PASSWORD: &[u8] = &[7; 16];

/// A session under test, with a manual clock and its current connection.
struct Fixture {
    session: Session,
    now_ms: u64,
    conn: ConnId,
    server: usize,
}

impl Fixture {
    fn new(server_count: usize) -> Fixture {
        let session =
            Session::new(Settings { server_count, timeout_ms: TIMEOUT_MS, read_only: false }, 5);
        Fixture { session, now_ms: 0, conn: ConnId(0), server: 0 }
    }

    /// Creates a fixture whose session is established on the first server.
    fn connected(server_count: usize) -> Fixture {
        let mut fixture = Fixture::new(server_count);
        fixture.start();
        fixture.complete_handshake(SESSION);
        fixture
    }

    fn with_chroot(path: &str) -> Fixture {
        let mut fixture = Fixture::connected(1);
        fixture.session = fixture.session.with_chroot(Chroot::new(path).expect("valid chroot"));
        fixture
    }

    fn start(&mut self) {
        let effects = self.input(Input::Start);
        self.expect_connect(&effects);
    }

    fn input(&mut self, input: Input) -> Vec<Effect> {
        let mono = MonoTime(0).plus_ms(self.now_ms);
        let mut out = Output::new(false);
        self.session.handle(Now { mono, wall: WallMs(0) }, input, &mut out);
        out.effects
    }

    fn bytes(&mut self, chunk: Bytes) -> Vec<Effect> {
        self.input(Input::Bytes { conn: self.conn, chunk })
    }

    fn submit(&mut self, call: u64, request: Request) -> Vec<Effect> {
        self.input(Input::Submit { call: CallId(call), request })
    }

    fn reply(&mut self, xid: i32, zxid: u64, err: i32, body: &Response) -> Vec<Effect> {
        self.bytes(encode_reply(Xid(xid), Zxid(zxid), err, body))
    }

    /// Advances the clock to the session's deadline and sends a tick.
    fn deadline(&mut self) -> Vec<Effect> {
        self.now_ms = self.session.deadline().expect("a timer is armed").as_ms();
        self.input(Input::Tick)
    }

    /// Asserts that the only effect is a `Connect`, and records its connection.
    fn expect_connect(&mut self, effects: &[Effect]) {
        let [Effect::Connect { conn, server }] = effects else { panic!("{effects:?}") };
        (self.conn, self.server) = (*conn, *server);
    }

    /// Completes the handshake with `session` and returns the resulting effects.
    fn complete_handshake(&mut self, session: SessionId) -> Vec<Effect> {
        let effects = self.input(Input::ConnUp { conn: self.conn });
        assert!(matches!(effects[..], [Effect::Send { .. }]), "{effects:?}");
        let response = ConnectResponse {
            protocol_version: 0,
            timeout_ms: if session.0 == 0 { 0 } else { NEGOTIATED_MS as i32 },
            session,
            password: Some(Bytes::from_static(PASSWORD)),
            read_only: Some(false),
        };
        self.bytes(response.encode())
    }

    fn down(&mut self) -> Vec<Effect> {
        self.input(Input::ConnDown { conn: self.conn })
    }
}

fn get(path: &str, watch: bool) -> Request {
    Request::GetData { path: Path::from(path), watch }
}

fn exists(path: &str) -> Request {
    Request::Exists { path: Path::from(path), watch: true }
}

fn children(path: &str) -> Request {
    Request::GetChildren { path: Path::from(path), watch: true }
}

fn sync(path: &str) -> Request {
    Request::Sync { path: Path::from(path) }
}

fn synced(path: &str) -> Response {
    Response::Sync { path: Path::from(path) }
}

/// Returns the frame without its length prefix.
fn payload(frame: &Bytes) -> Bytes {
    let mut frame = frame.clone();
    assert_eq!(frame.get_i32() as usize, frame.len());
    frame
}

/// Decodes the requests sent by `effects`, with their xids.
fn sent(effects: &[Effect]) -> Vec<(i32, Request)> {
    let frames = effects.iter().filter_map(|effect| match effect {
        Effect::Send { frame, .. } => Some(payload(frame)),
        _ => None,
    });
    let decoded = frames.map(|frame| {
        let (header, body) = RequestHeader::decode(frame).expect("valid header");
        (header.xid.0, Request::decode(header.op, body).expect("valid body"))
    });
    decoded.collect()
}

fn returned(call: u64, zxid: Option<u64>, result: Result<Response, CallError>) -> Effect {
    Effect::Returned { call: CallId(call), zxid: zxid.map(Zxid), result }
}

fn changed(state: SessionState) -> Effect {
    Effect::StateChanged { state }
}

#[test]
fn handshake_matches_java_client() {
    let mut fixture = Fixture::new(1);
    fixture.start();
    let effects = fixture.input(Input::ConnUp { conn: fixture.conn });
    let [Effect::Send { frame, .. }] = &effects[..] else { panic!("{effects:?}") };
    let mut recorded = vec![0, 0, 0, 45];
    recorded.extend([0; 12]);
    recorded.extend([0, 0, 0x75, 0x30]);
    recorded.extend([0; 8]);
    recorded.extend([0, 0, 0, 16]);
    recorded.extend([0; 17]);
    assert_eq!(frame[..], recorded);

    let mut fixture = Fixture::new(1);
    fixture.start();
    let connected = SessionState::Connected { session: SESSION, server: 0 };
    assert_eq!(fixture.complete_handshake(SESSION), [changed(connected)]);
    assert_eq!(fixture.session.view().timeout_ms, NEGOTIATED_MS);
}

#[test]
fn requests_are_sent_and_returned_in_order() {
    let mut fixture = Fixture::new(1);
    assert_eq!(fixture.submit(10, sync("/a")), []);
    fixture.start();
    assert_eq!(fixture.submit(11, sync("/b")), []);
    let effects = fixture.complete_handshake(SESSION);
    assert_eq!(sent(&effects), [(1, sync("/a")), (2, sync("/b"))]);
    assert_eq!(sent(&fixture.submit(12, get("/c", false))), [(3, get("/c", false))]);
    assert_eq!(fixture.reply(1, 5, 0, &synced("/a")), [returned(10, Some(5), Ok(synced("/a")))]);
    assert_eq!(fixture.reply(2, 5, 0, &synced("/b")), [returned(11, Some(5), Ok(synced("/b")))]);
    let refused = Err(CallError::Refused { code: -101 });
    assert_eq!(fixture.reply(3, 6, -101, &Response::Empty), [returned(12, Some(6), refused)]);
    assert_eq!(fixture.session.view().last_zxid_seen, Zxid(6));
}

#[test]
fn pings_when_idle_and_reconnects_on_timeout() {
    let mut fixture = Fixture::connected(2);
    let effects = fixture.deadline();
    assert_eq!((fixture.now_ms, sent(&effects)), (4_000, vec![(-2, Request::Ping)]));
    fixture.now_ms = 5_000;
    assert_eq!(fixture.reply(XID_PING.0, 1, 0, &Response::Empty), []);
    assert_eq!(sent(&fixture.deadline()), [(-2, Request::Ping)]);
    assert_eq!(fixture.now_ms, 8_000);
    assert_eq!(sent(&fixture.deadline()), [(-2, Request::Ping)]);
    let effects = fixture.deadline();
    assert_eq!(fixture.now_ms, 5_000 + 8_000, "two thirds of the timeout after the last byte");
    assert_eq!(effects[0], Effect::Disconnect { conn: fixture.conn });
    assert_eq!(effects[1], changed(SessionState::Connecting));
    let first = fixture.server;
    fixture.expect_connect(&effects[2..]);
    assert_ne!(fixture.server, first);
}

#[test]
fn connection_loss_fails_only_sent_requests() {
    let mut fixture = Fixture::connected(2);
    fixture.submit(1, sync("/a"));
    fixture.reply(1, 9, 0, &synced("/a"));
    fixture.submit(2, sync("/b"));
    let effects = fixture.down();
    assert_eq!(effects[0], returned(2, None, Err(CallError::ConnectionLoss)));
    fixture.expect_connect(&effects[2..]);
    assert_eq!(fixture.submit(3, sync("/c")), []);

    let effects = fixture.input(Input::ConnUp { conn: fixture.conn });
    let [Effect::Send { frame, .. }] = &effects[..] else { panic!("{effects:?}") };
    let request = ConnectRequest::decode(payload(frame)).expect("valid connect request");
    assert_eq!((request.session, request.last_zxid_seen), (SESSION, Zxid(9)));
    assert_eq!(request.password.as_deref(), Some(PASSWORD));
    assert_eq!(request.timeout_ms, NEGOTIATED_MS as i32);

    let effects = fixture.down();
    fixture.expect_connect(&effects);
    assert_eq!(sent(&fixture.complete_handshake(SESSION)), [(3, sync("/c"))]);
}

#[test]
fn tries_every_server_before_backing_off() {
    let mut fixture = Fixture::new(3);
    fixture.start();
    let first = fixture.server;
    for step in 1..3 {
        let effects = fixture.down();
        fixture.expect_connect(&effects);
        assert_eq!(fixture.server, (first + step) % 3);
    }
    assert_eq!(fixture.down(), []);
    let effects = fixture.deadline();
    assert!((1..=1_000).contains(&fixture.now_ms), "{}", fixture.now_ms);
    fixture.expect_connect(&effects);
    assert_eq!(fixture.server, first);

    let opened_at = fixture.now_ms;
    let effects = fixture.deadline();
    assert_eq!(fixture.now_ms - opened_at, u64::from(TIMEOUT_MS) / 3);
    assert_eq!(effects[0], Effect::Disconnect { conn: fixture.conn });
    fixture.expect_connect(&effects[1..]);
}

#[test]
fn rejected_session_expires_permanently() {
    let mut fixture = Fixture::connected(1);
    let effects = fixture.down();
    fixture.expect_connect(&effects[1..]);
    fixture.submit(1, sync("/a"));
    let effects = fixture.complete_handshake(SessionId(0));
    let expired = Err(CallError::SessionExpired);
    let expected = [
        Effect::Disconnect { conn: fixture.conn },
        returned(1, None, expired.clone()),
        changed(SessionState::Expired),
    ];
    assert_eq!(effects, expected);
    assert_eq!(fixture.session.deadline(), None);
    assert_eq!(fixture.submit(2, sync("/a")), [returned(2, None, expired)]);
}

#[test]
fn watches_fire_once_and_survive_a_reconnect() {
    let mut fixture = Fixture::connected(1);
    let stat = crate::wire::client::Stat::default();
    fixture.submit(1, get("/a", true));
    fixture.reply(1, 1, 0, &Response::Data { data: None, stat });
    fixture.submit(2, exists("/missing"));
    fixture.reply(2, 1, -101, &Response::Empty);
    fixture.submit(3, children("/a"));
    fixture.reply(3, 1, 0, &Response::Children(Vec::new()));
    fixture.submit(4, get("/b", true));
    fixture.reply(4, 1, -101, &Response::Empty);
    fixture.submit(5, get("/a", false));
    fixture.reply(5, 4, 0, &Response::Data { data: None, stat });
    assert_eq!(fixture.session.view().watches.len(), 3, "a failed read sets no watch");

    let effects = fixture.down();
    fixture.expect_connect(&effects[1..]);
    let effects = fixture.complete_handshake(SESSION);
    let [(xid, Request::SetWatches(set))] = &sent(&effects)[..] else { panic!("{effects:?}") };
    assert_eq!((*xid, set.relative_zxid), (XID_SET_WATCHES.0, Zxid(4)));
    assert_eq!(set.data_watches, [Path::from("/a")]);
    assert_eq!(set.exist_watches, [Path::from("/missing")]);
    assert_eq!(set.child_watches, [Path::from("/a")]);
    assert_eq!(fixture.reply(XID_SET_WATCHES.0, 4, 0, &Response::Empty), []);

    let event = WatcherEvent::new(EventType::NodeDeleted, Path::from("/a"));
    let fired = Effect::WatchEvent {
        kind: EventType::NodeDeleted,
        path: Path::from("/a"),
        zxid: Some(Zxid(5)),
        watchers: vec![CallId(1), CallId(3)],
    };
    assert_eq!(fixture.bytes(encode_event(Zxid(5), &event)), [fired]);
    assert_eq!(fixture.bytes(encode_event(Zxid(6), &event)), []);
    assert_eq!(fixture.session.view().last_zxid_seen, Zxid(4), "events must not advance it");
}

#[test]
fn closing_waits_for_earlier_replies() {
    let mut fixture = Fixture::connected(1);
    fixture.submit(1, sync("/a"));
    assert_eq!(sent(&fixture.input(Input::Close)), [(2, Request::CloseSession)]);
    assert_eq!(fixture.input(Input::Close), []);
    assert_eq!(fixture.submit(2, sync("/b")), [returned(2, None, Err(CallError::Closed))]);
    assert_eq!(fixture.reply(1, 1, 0, &synced("/a")), [returned(1, Some(1), Ok(synced("/a")))]);
    let effects = fixture.reply(2, 2, 0, &Response::Empty);
    let expected = [Effect::Disconnect { conn: fixture.conn }, changed(SessionState::Closed)];
    assert_eq!(effects, expected);
}

#[test]
fn close_while_disconnected_completes_immediately() {
    let mut fixture = Fixture::new(1);
    fixture.start();
    fixture.submit(1, sync("/a"));
    let expected = [
        Effect::Disconnect { conn: fixture.conn },
        returned(1, None, Err(CallError::Closed)),
        changed(SessionState::Closed),
    ];
    assert_eq!(fixture.input(Input::Close), expected);

    let mut fixture = Fixture::connected(1);
    fixture.submit(1, sync("/a"));
    fixture.input(Input::Close);
    let lost = returned(1, None, Err(CallError::ConnectionLoss));
    assert_eq!(fixture.down(), [lost, changed(SessionState::Closed)]);
}

#[test]
fn disconnects_on_protocol_violation() {
    let wrong_xid = encode_reply(Xid(9), Zxid(1), 0, &synced("/a"));
    let wrong_body = encode_reply(Xid(1), Zxid(1), 0, &Response::Empty);
    let wrong_length = Bytes::from_static(&[0xff; 4]);
    for chunk in [wrong_xid, wrong_body, wrong_length] {
        let mut fixture = Fixture::connected(1);
        fixture.submit(1, sync("/a"));
        let effects = fixture.bytes(chunk);
        assert_eq!(effects[0], Effect::Disconnect { conn: fixture.conn });
        assert_eq!(effects[1], returned(1, None, Err(CallError::ConnectionLoss)));
    }
}

#[test]
fn ignores_input_from_stale_connection() {
    let mut fixture = Fixture::connected(2);
    let old = fixture.conn;
    let effects = fixture.down();
    fixture.expect_connect(&effects[1..]);
    assert_eq!(fixture.input(Input::ConnDown { conn: old }), []);
    let chunk = Bytes::from_static(&[0xff; 8]);
    assert_eq!(fixture.input(Input::Bytes { conn: old, chunk }), []);
}

proptest! {
    #[test]
    fn arbitrary_server_bytes_do_not_panic(
        shaken: bool,
        frames in proptest::collection::vec(
            proptest::collection::vec(prop_oneof![Just(0u8), Just(0xff), any::<u8>()], 0..60),
            0..6),
        cut in 1usize..40,
    ) {
        let mut rig = Fixture::new(1);
        rig.start();
        if shaken {
            rig.complete_handshake(SESSION);
            rig.submit(1, exists("/a"));
            rig.submit(2, children("/a"));
        } else {
            rig.input(Input::ConnUp { conn: rig.conn });
        }
        let mut stream = Vec::new();
        for frame in frames {
            stream.extend((frame.len() as i32).to_be_bytes());
            stream.extend(frame);
        }
        for chunk in stream.chunks(cut) {
            rig.bytes(Bytes::copy_from_slice(chunk));
        }
    }
}

fn credentials(secret: &'static str) -> Request {
    let auth = Some(Bytes::from_static(secret.as_bytes()));
    Request::Auth(AuthRequest { scheme: "digest".into(), auth })
}

#[test]
fn sends_credentials_first_on_each_connection() {
    let mut fixture = Fixture::new(1);
    fixture.start();
    assert_eq!(fixture.submit(1, get("/a", true)), []);
    assert_eq!(fixture.submit(2, credentials("bob:secret")), []);
    let first = sent(&fixture.complete_handshake(SESSION));
    assert_eq!(first, [(XID_AUTH.0, credentials("bob:secret")), (1, get("/a", true))]);
    assert_eq!(
        fixture.reply(XID_AUTH.0, 0, 0, &Response::Empty),
        [returned(2, None, Ok(Response::Empty))]
    );
    fixture.reply(1, 5, 0, &Response::Data { data: None, stat: Default::default() });
    assert_eq!(
        sent(&fixture.submit(3, credentials("eve:x"))),
        [(XID_AUTH.0, credentials("eve:x"))]
    );

    // The call completes when any server replies, even on a later connection.
    let effects = fixture.down();
    assert!(matches!(effects[..], [Effect::StateChanged { .. }, Effect::Connect { .. }]));
    fixture.expect_connect(&effects[1..]);
    let again: Vec<i32> =
        sent(&fixture.complete_handshake(SESSION)).iter().map(|(xid, _)| *xid).collect();
    assert_eq!(again, [XID_AUTH.0, XID_AUTH.0, XID_SET_WATCHES.0]);
    assert_eq!(fixture.reply(XID_AUTH.0, 0, 0, &Response::Empty), []);
    assert_eq!(
        fixture.reply(XID_AUTH.0, 0, 0, &Response::Empty),
        [returned(3, None, Ok(Response::Empty))]
    );
}

#[test]
fn refused_credentials_end_the_session() {
    let mut fixture = Fixture::connected(1);
    fixture.submit(1, sync("/a"));
    fixture.submit(2, credentials("unknown"));
    let code = ErrorCode::AuthFailed.to_wire();
    let effects = fixture.reply(XID_AUTH.0, 0, code, &Response::Empty);
    assert_eq!(
        effects,
        [
            returned(2, None, Err(CallError::Refused { code })),
            returned(1, None, Err(CallError::ConnectionLoss)),
            Effect::Disconnect { conn: fixture.conn },
            changed(SessionState::AuthFailed),
        ]
    );
    assert_eq!(fixture.submit(3, sync("/a")), [returned(3, None, Err(CallError::AuthFailed))]);
    assert_eq!(fixture.session.deadline(), None);
}

#[test]
fn paths_are_relative_to_chroot() {
    let mut fixture = Fixture::with_chroot("/app");
    assert_eq!(sent(&fixture.submit(1, sync("/a"))), [(1, sync("/app/a"))]);
    assert_eq!(fixture.reply(1, 5, 0, &synced("/app/a")), [returned(1, Some(5), Ok(synced("/a")))]);
    assert_eq!(sent(&fixture.submit(2, get("/", true))), [(2, get("/app", true))]);
    fixture.reply(2, 5, 0, &Response::Data { data: None, stat: Default::default() });
    let event = WatcherEvent::new(EventType::NodeDataChanged, Path::from("/app"));
    let effects = fixture.bytes(encode_event(Zxid(6), &event));
    let [Effect::WatchEvent { path, watchers, .. }] = &effects[..] else { panic!("{effects:?}") };
    assert_eq!((&**path, &watchers[..]), ("/", &[CallId(2)][..]));
}

#[test]
fn unrooted_requests_bypass_chroot() {
    let mut fixture = Fixture::with_chroot("/app");
    let unrooted = |call, path| Input::SubmitUnrooted { call: CallId(call), request: sync(path) };
    assert_eq!(sent(&fixture.input(unrooted(1, "/a"))), [(1, sync("/a"))]);
    assert_eq!(fixture.reply(1, 5, 0, &synced("/a")), [returned(1, Some(5), Ok(synced("/a")))]);
    assert_eq!(fixture.input(unrooted(2, "a")), [returned(2, None, Err(CallError::BadPath))]);
}

#[test]
fn forgotten_watches_are_not_restored() {
    let mut fixture = Fixture::connected(1);
    for (call, path) in [(1, "/a"), (2, "/b")] {
        fixture.submit(call, get(path, true));
        fixture.reply(call as i32, 1, 0, &Response::Data { data: None, stat: Default::default() });
    }
    let effects = fixture.down();
    let forget = Input::Forget { path: Path::from("/a"), kind: WatcherType::Data };
    assert_eq!(fixture.input(forget), []);
    fixture.expect_connect(&effects[1..]);
    let effects = fixture.complete_handshake(SESSION);
    let [(_, Request::SetWatches(set))] = &sent(&effects)[..] else { panic!("{effects:?}") };
    assert_eq!(set.data_watches, [Path::from("/b")]);
}

#[test]
fn mirrored_session_continues_with_observed_calls_watches_and_credentials() {
    let mut fixture = Fixture::new(3);
    let (now, password) = (MonoTime(0), Some(Bytes::from_static(PASSWORD)));
    let (protocol_version, timeout_ms, read_only) = (0, 9000, None);
    let request = ConnectRequest {
        protocol_version,
        last_zxid_seen: Zxid(4),
        timeout_ms,
        session: SESSION,
        password: password.clone(),
        read_only,
    };
    fixture.conn = fixture.session.observe_connect(now, 1, &request);
    let session = SESSION;
    fixture.bytes(
        ConnectResponse { protocol_version, timeout_ms, session, password, read_only }.encode(),
    );
    assert_eq!(fixture.session.state(), SessionState::Connected { session, server: 1 });

    let auth = Request::Auth(AuthRequest { scheme: "digest".into(), auth: Some("a:b".into()) });
    assert!(!fixture.session.observe_request(now, XID_AUTH, CallId(0), &auth));
    assert!(fixture.session.observe_request(now, Xid(70), CallId(0), &exists("/a")));
    assert!(fixture.session.is_unexpected_reply(Xid(69)));
    assert!(!fixture.session.is_unexpected_reply(Xid(70)));
    let effects = fixture.reply(70, 5, ErrorCode::NoNode.to_wire(), &Response::Empty);
    assert!(matches!(effects[..], [Effect::Returned { call: CallId(0), .. }]), "{effects:?}");

    let effects = fixture.down();
    assert!(matches!(effects[..], [_, Effect::Connect { server: 2, .. }]), "{effects:?}");
    fixture.expect_connect(&effects[1..]);
    let effects = fixture.complete_handshake(SESSION);
    let sent = effects.iter().filter_map(|effect| match effect {
        Effect::Send { frame, .. } => Some(RequestHeader::decode(frame.slice(4..)).ok()?.0.xid),
        _ => None,
    });
    assert_eq!(sent.collect::<Vec<_>>(), [XID_AUTH, XID_SET_WATCHES]);
}
