//! Real clients in a replay. The recordings are made here, of a standalone server in memory.

use std::collections::VecDeque;

use bytes::Bytes;
use zablab_core::client::parse_acl;
use zablab_core::config::Revision;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::recording::{
    self, Batch, Check, Content, ENSEMBLE, FILE_HEADER, Record, RecordedInput, Start,
};
use zablab_core::storage::Recovered;
use zablab_core::trace::Event;
use zablab_core::tree::Database;
use zablab_core::types::{ConnId, MonoTime, Now, ServerId, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::client::{
    AuthRequest, ConnectRequest, CreateMode, CreateRequest, MultiOp, Request as Call,
    SetDataRequest, SetWatches, XID_AUTH, XID_SET_WATCHES, encode_request, session_password,
};
use zablab_sim::frames::{ClientFrame, ClientState, Frame, MessageOutcome};
use zablab_sim::lab::messages::Request;

use super::recorded_branches::{captions, open_recording};
use super::run_for;
use crate::support::{act, ask, predicate_holds, seek};

const SERVER: ServerId = ServerId(1);
const ZOO_CFG: &str = "dataDir=data\nclientPort=2181\n";

/// A standalone server that records its inputs, one batch for each.
struct Recorder {
    server: Endpoint,
    file: Vec<u8>,
    now: MonoTime,
    connections: u64,
    /// The session that the server attached last.
    session: SessionId,
}

impl Recorder {
    fn new() -> Recorder {
        let revision = Revision::LATEST;
        let config = recording::server_config(ZOO_CFG, SERVER, revision).expect("a valid zoo.cfg");
        let empty = Recovered::from_snapshot(Database::initial());
        let mut recorder = Recorder {
            server: Endpoint::new(config.membership, config.core, empty, 1),
            file: FILE_HEADER.to_vec(),
            now: MonoTime(0),
            connections: 0,
            session: SessionId(0),
        };
        let (release, configs) = (String::new(), vec![ZOO_CFG.to_owned()]);
        recorder.append(ENSEMBLE, Content::Ensemble { revision, release, configs });
        let start = Start { pid: 1, seed: 1, zoo_cfg: ZOO_CFG.to_owned(), files: Vec::new() };
        recorder.append(SERVER, Content::Start(start));
        recorder.input(Input::Start);
        recorder
    }

    fn append(&mut self, server: ServerId, content: Content) {
        Record { server, time_us: self.now.0, content }.encode(&mut self.file);
    }

    fn record(&mut self, first: RecordedInput) {
        let mut inputs = VecDeque::from([first]);
        while let Some(recorded) = inputs.pop_front() {
            self.now = self.now.plus_ms(1);
            let now = Now { mono: self.now, wall: WallMs(self.now.as_ms().cast_signed()) };
            let (mut out, mut check) = (Output::new(true), Check::default());
            if let RecordedInput::Input(input) = &recorded {
                self.server.handle(now, input.clone(), &mut out);
            }
            for effect in &out.effects {
                check.add(effect);
                if let Effect::Persist { ticket, .. } = *effect {
                    inputs.push_back(RecordedInput::Input(Input::Persisted { through: ticket }));
                }
            }
            for event in out.events {
                if let Event::SessionAttached { session, .. } = event {
                    self.session = session;
                }
            }
            let batch = Batch { now, inputs: vec![recorded], check: check.finish() };
            self.append(SERVER, Content::Batch(batch));
        }
    }

    fn input(&mut self, input: Input) {
        self.record(RecordedInput::Input(input));
    }

    fn write(&mut self, conn: ConnId, bytes: &[u8]) {
        self.input(Input::Bytes { conn, chunk: Bytes::copy_from_slice(bytes) });
    }

    fn call(&mut self, conn: ConnId, xid: i32, call: &Call) {
        self.write(conn, &encode_request(Xid(xid), call));
    }

    fn accept(&mut self) -> ConnId {
        self.connections += 1;
        let (conn, remote) = (ConnId(self.connections), "127.0.0.1:40000".to_owned());
        self.input(Input::ConnUp { conn, port: PortKind::Client, remote, subject: None });
        conn
    }

    fn handshake(&mut self, session: SessionId, read_only: Option<bool>) -> ConnId {
        let conn = self.accept();
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms: 10_000,
            session,
            password: Some(Bytes::copy_from_slice(&session_password(session))),
            read_only,
        };
        self.write(conn, &request.encode());
        conn
    }

    fn connect(&mut self) -> ConnId {
        self.handshake(SessionId(0), Some(false))
    }

    fn announce(&mut self, action: &str, session: SessionId) {
        self.append(ENSEMBLE, Content::Action { line: format!("{action} {:#x}", session.0) });
    }
}

fn create_request(path: &str, mode: CreateMode, acl: &str) -> CreateRequest {
    let acl = parse_acl(acl).expect("a valid ACL");
    CreateRequest { path: path.into(), data: Some("x".into()), acl, flags: mode.to_wire() }
}

fn create(path: &str, mode: CreateMode) -> Call {
    Call::Create(create_request(path, mode, "world:anyone:cdrwa"))
}

fn set(path: &str) -> Call {
    Call::SetData(SetDataRequest { path: path.into(), data: Some("y".into()), version: -1 })
}

/// Returns the last state of every client, in the order of their ids.
fn final_clients(frames: &[Frame]) -> Vec<&ClientFrame> {
    let all = frames.iter().flat_map(|frame| &frame.clients).map(|client| (client.host, client));
    all.collect::<std::collections::BTreeMap<_, _>>().into_values().collect()
}

fn results(client: &ClientFrame) -> Vec<String> {
    let result = |call: &zablab_sim::frames::CallFrame| {
        format!("{} {}", call.op, call.result.as_deref().unwrap_or_default())
    };
    client.done.iter().map(result).collect()
}

#[test]
fn calls_are_decoded_wherever_the_reads_end() {
    let multi = Call::Multi(vec![MultiOp::Create(create_request(
        "/a/b",
        CreateMode::Persistent,
        "world:anyone:r",
    ))]);
    let get = Call::GetData { path: "/missing".into(), watch: false };
    let calls = [create("/a", CreateMode::Persistent), multi, get];
    let bytes: Vec<u8> =
        (1..).zip(&calls).flat_map(|(xid, call)| encode_request(Xid(xid), call)).collect();
    for chunk_len in [1, 3, 50, bytes.len()] {
        let mut recorder = Recorder::new();
        let conn = recorder.connect();
        bytes.chunks(chunk_len).for_each(|chunk| recorder.write(conn, chunk));
        let (_, frames) = open_recording(&recorder.file);
        let [client] = final_clients(&frames)[..] else { panic!("expected one client") };
        assert_eq!(results(client), ["create OK", "multi OK", "get NONODE"], "{chunk_len}");
        assert!(client.real && client.state == ClientState::Connected);
    }
}

#[test]
fn client_keeps_its_name_and_restores_its_watches_after_reconnecting() {
    let mut recorder = Recorder::new();
    let watcher = recorder.connect();
    let session = recorder.session;
    recorder.call(watcher, 1, &Call::Exists { path: "/a".into(), watch: true });
    recorder.input(Input::ConnDown { conn: watcher });
    let writer = recorder.connect();
    let watcher = recorder.handshake(session, Some(false));
    let watches = SetWatches {
        relative_zxid: Zxid::ZERO,
        data_watches: Vec::new(),
        exist_watches: vec!["/a".into(), "/b".into()],
        child_watches: Vec::new(),
    };
    recorder.call(watcher, XID_SET_WATCHES.0, &Call::SetWatches(watches));
    recorder.call(writer, 1, &create("/a", CreateMode::Persistent));
    // Kazoo starts its xids again on each connection.
    recorder.call(watcher, 1, &set("/a"));
    let (_, frames) = open_recording(&recorder.file);
    let [first, _] = final_clients(&frames)[..] else { panic!("expected two clients") };
    assert_eq!((first.name.as_str(), first.session), ("c1", Some(session)));
    assert_eq!(first.notifications[0].event, "NodeCreated");
    assert_eq!(first.watches.iter().map(|watch| &watch.path).collect::<Vec<_>>(), ["/b"]);
    assert_eq!(results(first), ["exists NONODE", "set OK"]);
}

#[test]
fn only_connect_requests_create_clients() {
    let mut recorder = Recorder::new();
    for bytes in [&b"ruok"[..], b"GET / HTTP/1.1\r\n", b"\0\0\0\x02hi", b"\xff\xff\xff\xff", b"\0"]
    {
        let conn = recorder.accept();
        recorder.write(conn, bytes);
    }
    let conn = recorder.connect();
    // A `create` without a body, a valid one, and an unknown opcode.
    recorder.write(conn, &[0, 0, 0, 8, 0, 0, 0, 1, 0, 0, 0, 1]);
    recorder.call(conn, 2, &create("/a", CreateMode::Persistent));
    recorder.write(conn, &[0, 0, 0, 8, 0, 0, 0, 3, 0, 0, 3, 0]);
    let (_, frames) = open_recording(&recorder.file);
    let [client] = final_clients(&frames)[..] else { panic!("expected one client") };
    assert_eq!(results(client), ["create OK"]);
    assert_eq!(client.state, ClientState::Disconnected);
}

#[test]
fn short_sessions_share_a_name_and_abandoned_ones_are_bounded() {
    let mut recorder = Recorder::new();
    for round in 0..300 {
        let conn = recorder.connect();
        recorder.call(conn, 1, &create(&format!("/n{round}"), CreateMode::Ephemeral));
        recorder.call(conn, 2, &Call::CloseSession);
    }
    let (_, frames) = open_recording(&recorder.file);
    let [client] = final_clients(&frames)[..] else { panic!("expected one client") };
    assert!(client.gone);
    assert_eq!(results(client), ["create OK"]);

    for (hangs_up, shown) in [(true, 8), (false, 32)] {
        let mut recorder = Recorder::new();
        for _ in 0..40 {
            let conn = recorder.connect();
            hangs_up.then(|| recorder.input(Input::ConnDown { conn }));
        }
        assert_eq!(final_clients(&open_recording(&recorder.file).1).len(), shown);
    }
}

#[test]
fn credentials_are_reported_but_never_shown() {
    let mut recorder = Recorder::new();
    recorder.connect();
    let conn = recorder.connect();
    let auth = AuthRequest { scheme: "digest".into(), auth: Some("bob:hunter2".into()) };
    recorder.call(conn, XID_AUTH.0, &Call::Auth(auth));
    let acl = "auth:bob:hunter2:cdrwa,digest:eve:hunter2digest:r";
    recorder.call(conn, 1, &Call::Create(create_request("/a", CreateMode::Persistent, acl)));
    recorder.call(conn, 2, &Call::GetAcl { path: "/a".into() });
    let (mut lab, frames) = open_recording(&recorder.file);
    let json = serde_json::to_string(&frames).expect("frames are serializable");
    assert!(json.contains("digest:bob:x") && !json.contains("hunter2"));
    let view = ask(&mut lab, Request::View { server: None }).view;
    let view = serde_json::to_value(view).expect("a view is serializable");
    assert_eq!(view["recording"]["credentials"], serde_json::json!(["c2"]));

    // The simulated client authenticates again on its next connection.
    seek(&mut lab, 0, frames.len() as u64 - 1);
    act(&mut lab, "reset c2 0");
    run_for(&mut lab, 2000);
    act(&mut lab, "c2: set /a \"y\"");
    run_for(&mut lab, 200);
    assert!(predicate_holds(&mut lab, "result(c2) == OK"));
}

#[test]
fn lost_requests_and_replies_are_drawn_and_named() {
    for (is_reply, caption) in [(false, "client.fault.request"), (true, "client.fault.reply")] {
        let mut recorder = Recorder::new();
        let conn = recorder.connect();
        let frame = encode_request(Xid(1), &create("/lock", CreateMode::Persistent));
        recorder.write(conn, &frame[..6]);
        if is_reply {
            recorder.record(RecordedInput::LostReply { conn, xid: Xid(1) });
            recorder.write(conn, &frame[6..]);
        } else {
            recorder.record(RecordedInput::LostRequest { conn, frame });
        }
        recorder.input(Input::ConnDown { conn });
        let (_, frames) = open_recording(&recorder.file);
        let is_loss =
            |frame: &&Frame| frame.ended.iter().any(|end| end.how == MessageOutcome::Lost);
        let losses: Vec<Frame> = frames.iter().filter(is_loss).cloned().collect();
        assert_eq!(captions(&losses), [caption]);
        assert_eq!(results(final_clients(&frames)[0]), ["create CONNECTIONLOSS"]);
        let mut znodes = frames.iter().flat_map(|frame| &frame.committed).flat_map(|it| &it.znodes);
        assert_eq!(znodes.any(|znode| znode.path == "/lock"), is_reply);
    }
}

#[test]
fn injected_disconnect_and_expiry_are_not_attributed_to_the_client() {
    let mut recorder = Recorder::new();
    let conn = recorder.connect();
    let session = recorder.session;
    recorder.announce("disconnect", session);
    recorder.input(Input::ConnDown { conn });
    recorder.announce("expire", session);
    let conn = recorder.handshake(session, None);
    recorder.call(conn, 1, &Call::CloseSession);
    recorder.handshake(session, Some(false));
    let (_, frames) = open_recording(&recorder.file);
    let mut captions = captions(&frames);
    captions.retain(|key| key.to_lowercase().starts_with("client"));
    let expected = [
        "ClientActed",
        "client.connected",
        "client.fault.disconnect",
        "ClientDisconnected",
        "client.fault.expire",
        "ClientExpired",
    ];
    assert_eq!(captions, expected);
}

#[test]
fn branch_continues_sessions_calls_and_watches() {
    let mut recorder = Recorder::new();
    let owner = recorder.connect();
    recorder.call(owner, 1, &create("/a", CreateMode::Ephemeral));
    recorder.call(owner, 2, &Call::GetData { path: "/a".into(), watch: true });
    let writer = recorder.connect();
    recorder.call(writer, 1, &set("/a"));
    let (mut lab, frames) = open_recording(&recorder.file);
    let sent = frames.iter().rfind(|frame| frame.sent.iter().any(|sent| sent.kind == "set"));
    seek(&mut lab, 0, sent.expect("the request is drawn").position);
    let mut frames = act(&mut lab, "wait 0s").frames;
    frames.extend(run_for(&mut lab, 60_000).frames);
    let [owner, writer] = final_clients(&frames)[..] else { panic!("expected two clients") };
    assert!(!owner.real && owner.state == ClientState::Connected);
    assert_eq!(owner.notifications[0].event, "NodeDataChanged");
    assert_eq!(results(writer), ["set OK"]);
    act(&mut lab, "newcomer: connect 0");
    act(&mut lab, "newcomer: get /a");
    run_for(&mut lab, 200);
    assert!(predicate_holds(&mut lab, "result(newcomer) == OK"));
}
