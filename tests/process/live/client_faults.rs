//! Tests of the actions that affect clients, with connections that never retry.

mod orders;
mod overlaps;

use std::collections::BTreeMap;
use std::fs;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::process::Stdio;
use std::sync::Mutex;

use serde_json::{Value, json};
use zablab_core::types::SessionId;
use zablab_core::wire::client::{CreateMode, MultiOp, Request, XID_EVENT};
use zablab_harness::requests::{create, create_ephemeral, new_znode};
use zablab_harness::{
    Control, RawSession, STARTUP_TIMEOUT, Session, TempDir, Timeouts, Up, lock_ignoring_poison,
    wait_until, zablab,
};
use zablab_sim::recorded::{self, MarkerKind, StopReason};

/// An ensemble from `up --temporary --json`, as a test fixture would start it.
struct Fixture {
    _up: Up,
    control: Control,
    addresses: Vec<SocketAddr>,
    /// The sessions so far, with their passwords.
    sessions: Mutex<BTreeMap<SessionId, Session>>,
    dir: TempDir,
}

impl Fixture {
    fn start(servers: u16, options: &[&str]) -> Fixture {
        let dir = TempDir::new();
        let mut command = Up::command(zablab(), servers, &["--temporary", "--json"]);
        command.args(options).env("TMPDIR", dir.path()).stderr(Stdio::null());
        let mut up = Up::spawn(&mut command).expect("the binary starts");

        let line = up.next_line().expect("the ensemble starts");
        fs::write(dir.path().join("control.json"), &line).expect("directory is writable");
        let description: Value = serde_json::from_str(&line).expect("a line of JSON");
        let addresses = description["servers"].as_str().expect("a connect string").split(',');
        let addresses = addresses.map(|it| it.parse().expect("an address")).collect();
        Fixture {
            _up: up,
            control: Control::open(dir.path()),
            addresses,
            sessions: Mutex::default(),
            dir,
        }
    }

    /// Resumes `session` on server `id`, or creates a session. Returns `None` if it has expired.
    fn resume(&self, id: usize, session: SessionId) -> Option<RawSession> {
        let known = lock_ignoring_poison(&self.sessions).get(&session).copied();
        let session = known.unwrap_or(Session::with_id(session));
        let client = match RawSession::resume(self.addresses[id - 1], session, Timeouts::DEFAULT) {
            Err(error) if error.kind() == ErrorKind::NotFound => return None,
            result => result.expect("a valid response"),
        };
        lock_ignoring_poison(&self.sessions).insert(client.session.id, client.session);
        Some(client)
    }

    fn connect(&self, id: usize) -> RawSession {
        self.resume(id, SessionId(0)).expect("a new session")
    }

    /// Replays the recording so far, and returns the kind, session and text of each marker.
    fn markers(&self) -> Vec<(MarkerKind, Option<SessionId>, String)> {
        let entries = fs::read_dir(self.dir.path()).expect("the directory exists").flatten();
        let mut files = entries.filter_map(|entry| fs::read(entry.path().join("live.zrec")).ok());
        let replay = recorded::replay(&files.next().expect("a recording"), |_| {});
        let replay = replay.expect("a valid recording");
        assert_ne!(replay.stop.reason, StopReason::Diverged, "{:?}", replay.stop);
        replay.markers.into_iter().map(|it| (it.kind, it.session, it.text)).collect()
    }
}

#[test]
fn only_a_lost_reply_leaves_the_znode() {
    let ensemble = Fixture::start(1, &[]);
    let container = new_znode("/container", None, CreateMode::Container);
    let multi = ["/other", "/multi"]
        .map(|it| MultiOp::Create2(new_znode(it, None, CreateMode::Persistent)));
    let mut client = ensemble.connect(1);
    for (path, request) in [
        ("/plain", create_ephemeral("/plain")),
        ("/container", Request::CreateContainer(container)),
        ("/multi", Request::Multi(multi.to_vec())),
    ] {
        for (action, is_executed) in [("lose-request", false), ("lose-reply", true)] {
            ensemble.control.perform(&format!("{action} create {path}"));
            assert_eq!(client.succeeds(&request), None, "{action} {path}");
            client = ensemble.resume(1, client.session.id).expect("the session is alive");
            assert_eq!(client.exists(path, false), is_executed, "{action} {path}");
        }
    }
    ensemble.control.perform("lose-request create /cleared");
    ensemble.control.perform("lose-request delete /");
    let pending = json!(["lose-request create /cleared", "lose-request delete /"]);
    assert_eq!(ensemble.control.status()["rules"], pending);
    ensemble.control.expect_fault("clear", 0, "removed 2 rules");
    assert_eq!(client.succeeds(&create_ephemeral("/cleared")), Some(true));
}

#[test]
fn rule_spares_the_session_of_the_page() {
    let ensemble = Fixture::start(1, &[]);
    let post = |operation, body: Value| {
        ensemble.control.request(&format!("POST /live/session/{operation}"), &body.to_string()).1
    };
    let page = post("open", json!({}))["page"].take();
    let is_connected =
        || post("poll", json!({ "page": page, "from": 0 }))["state"] == "SyncConnected";
    assert!(wait_until(STARTUP_TIMEOUT, is_connected), "the page connects");
    ensemble.control.perform("lose-request create /");
    let acl = "world:anyone:cdrwa";
    let create =
        json!({ "page": page, "path": "/page", "data": "", "mode": "PERSISTENT", "acl": acl });
    assert_eq!(post("create", create)["result"]["path"], "/page");
    assert_eq!(ensemble.connect(1).succeeds(&create_ephemeral("/program")), None);
}

#[test]
fn rule_fires_once_in_the_ensemble_and_survives_a_restart() {
    let ensemble = Fixture::start(3, &[]);
    for round in 0..10 {
        let mut clients = [1, 2, 3].map(|id| ensemble.connect(id));
        ensemble.control.perform("lose-reply create /");
        for (index, client) in clients.iter_mut().enumerate() {
            client.send(&create_ephemeral(&format!("/{round}-{index}"))).expect("write failed");
        }
        let replies = clients.each_mut().map(RawSession::next_header);
        assert_eq!(replies.iter().filter(|reply| reply.is_none()).count(), 1, "{replies:?}");
    }
    for action in ["kill 1", "lose-request create /late", "start 1", "wait"] {
        ensemble.control.perform(action);
    }
    assert_eq!(ensemble.connect(1).succeeds(&create_ephemeral("/late")), None);
}

#[test]
fn disconnect_keeps_the_session_and_expire_ends_it() {
    let ensemble = Fixture::start(3, &[]);
    let (mut owner, mut watcher) = (ensemble.connect(1), ensemble.connect(2));
    let session = owner.session.id;
    assert_eq!(owner.succeeds(&create_ephemeral("/master")), Some(true));
    ensemble.control.perform(&format!("disconnect {session}"));
    assert_eq!(owner.next_header(), None);
    ensemble.control.expect_fault("disconnect owner /master", 1, "is not connected");

    owner = ensemble.resume(3, session).expect("the session is alive");
    assert!(watcher.exists("/master", true));
    ensemble.control.perform("expire owner /master");
    assert_eq!(watcher.next_header().expect("a watch event").xid, XID_EVENT);
    assert!(!watcher.exists("/master", false));
    assert_eq!(owner.next_header(), None);
    assert!(ensemble.resume(3, session).is_none());

    ensemble.control.expect_fault(&format!("expire {session}"), 1, "does not exist");
    ensemble.control.expect_fault("expire owner /master", 1, "does not exist");
    ensemble.control.expect_fault("expire owner /zookeeper", 1, "is not ephemeral");
    ensemble.control.expect_fault("lose-reply make /a", 2, "unknown operation 'make'");
}

#[test]
fn rule_counts_the_matches_of_its_session_and_obeys_markers() {
    let ensemble = Fixture::start(1, &[]);
    let exists = |path: &str| Request::Exists { path: path.into(), watch: false };
    let [mut admin, mut first, mut second] = [1, 1, 1].map(|id| ensemble.connect(id));
    assert_eq!(admin.succeeds(&exists("/zablab/exempt")), Some(false));
    ensemble.control.perform("lose-request C 2nd exists /a");
    assert_eq!([(); 2].map(|()| first.succeeds(&exists("/a"))), [Some(false); 2]);
    assert_eq!([(); 2].map(|()| second.succeeds(&exists("/a"))), [Some(false), None]);

    ensemble.control.perform("lose-request exists /b");
    assert_eq!(admin.succeeds(&exists("/b")), Some(false));
    for path in ["/zablab/faults-off", "/b", "/zablab/faults-on"] {
        assert_eq!(first.succeeds(&exists(path)), Some(false), "{path}");
    }
    assert_eq!(first.succeeds(&exists("/b")), None);

    ensemble.control.perform(&format!("lose-request {} exists /c", admin.session.id));
    assert_eq!(admin.succeeds(&exists("/c")), None);
}

#[test]
fn isolated_session_is_silent_until_heal_and_is_marked_in_the_recording() {
    let ensemble = Fixture::start(1, &[]);
    ensemble.control.expect_fault("sessions", 0, "no sessions");
    let (mut owner, mut other) = (ensemble.connect(1), ensemble.connect(1));
    let session = owner.session.id;
    assert_eq!(owner.succeeds(&create_ephemeral("/master")), Some(true));
    let listed = format!("A {session} on server 1, timeout 40000 ms, owns /master");
    ensemble.control.expect_fault("sessions", 0, &listed);
    ensemble.control.expect_fault("isolate Z", 1, "session Z does not exist");

    ensemble.control.perform("mark before the fault");
    ensemble.control.perform("isolate A");
    ensemble.control.expect_fault("sessions", 0, &format!("A {session} isolated"));
    owner.send(&create_ephemeral("/unheard")).expect("write failed");
    assert!(!other.exists("/zablab/mark/from a client", false));
    ensemble.control.perform("heal");
    assert_eq!(owner.next_header(), None);
    owner = ensemble.resume(1, session).expect("the session is alive");
    assert!(owner.exists("/master", false) && !owner.exists("/unheard", false));

    let mark = |text: &str| (MarkerKind::Mark, None, text.to_owned());
    let isolation = (MarkerKind::Isolate, Some(session), String::new());
    assert_eq!(ensemble.markers(), [mark("before the fault"), isolation, mark("from a client")]);
}

#[test]
fn rules_act_on_idle_sessions_and_on_the_leader() {
    let ensemble = Fixture::start(3, &[]);
    let (mut idle, mut active) = (ensemble.connect(1), ensemble.connect(2));
    assert_eq!(idle.succeeds(&create_ephemeral("/master")), Some(true));
    ensemble.control.perform("disconnect A at create /master");
    assert_eq!(active.succeeds(&create_ephemeral("/master")), Some(false));
    assert_eq!(idle.next_header(), None);

    idle = ensemble.resume(1, idle.session.id).expect("the session is alive");
    ensemble.control.perform("expire owner /master at B create /master");
    assert_eq!(active.succeeds(&create_ephemeral("/master")), Some(true));
    assert_eq!(idle.next_header(), None);
    assert!(ensemble.resume(1, idle.session.id).is_none());

    let leader = ensemble.control.leader();
    ensemble.control.perform("kill leader at create /written");
    assert_eq!(active.succeeds(&create("/written")), None);
    ensemble.control.wait_for_server(leader, "/pid", Value::Null);
    ensemble.control.perform("wait");
    assert!(ensemble.connect(ensemble.control.leader().into()).exists("/written", false));
    let kinds: Vec<_> = ensemble.markers().into_iter().map(|(kind, ..)| kind).collect();
    assert_eq!(kinds[..2], [MarkerKind::Disconnect, MarkerKind::Expire]);
    assert!(kinds.contains(&MarkerKind::Kill), "{kinds:?}");
}
