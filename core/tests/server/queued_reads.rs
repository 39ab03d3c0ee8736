//! Reads that wait behind a write: however large their replies are, they are made only as fast as
//! the client reads them, and each shows the tree at its own position.

use zablab_core::limits::{CLIENT_QUEUE_BYTES_MAX, CLIENT_UNREAD_MAX};
use zablab_core::wire::client::ReadOp;

use super::*;

const LARGE: usize = 100_000;
const READS: usize = 100;

/// A server with one client, and the frames that it has sent to that client.
struct Session {
    server: Server,
    sent: u64,
    frames: Vec<Bytes>,
    is_closed: bool,
    next_xid: i32,
}

impl Session {
    fn open() -> Session {
        let mut server = Server::start();
        let written = server.send_connect(CLIENT, &connect_request(SessionId(0), None));
        let connected = server.sync_disk(&written);
        let mut session =
            Session { server, sent: 0, frames: Vec::new(), is_closed: false, next_xid: 1 };
        session.receive(&connected);
        session.frames.clear();
        session
    }

    /// Sends the requests in one chunk, and commits all their writes with one sync.
    fn pipeline(&mut self, requests: &[Request]) {
        let mut chunk = Vec::new();
        for request in requests {
            chunk.extend_from_slice(&encode_request(Xid(self.next_xid), request));
            self.next_xid += 1;
        }
        let written = self.server.bytes(CLIENT, chunk.into());
        let answered = self.server.sync_disk(&written);
        self.receive(&answered);
    }

    /// Reads until the server has nothing more to send.
    fn read_all(&mut self) {
        while self.read_once() {}
    }

    fn read_once(&mut self) -> bool {
        let effects = self.server.handle_input(Input::Drained { conn: CLIENT, through: self.sent });
        self.receive(&effects)
    }

    /// Asserts that only the last new frame passes the limit. Returns whether there are any.
    fn receive(&mut self, effects: &[Effect]) -> bool {
        let frames = replies(effects, CLIENT);
        let sizes: Vec<u64> = frames.iter().map(|frame| frame.len() as u64).collect();
        let before_last: u64 = sizes.iter().rev().skip(1).sum();
        assert!(before_last < CLIENT_UNREAD_MAX, "{before_last} bytes are unread");

        self.sent += sizes.iter().sum::<u64>();
        self.frames.extend(frames);
        self.is_closed |= is_disconnected(effects, CLIENT);
        !sizes.is_empty()
    }

    fn xids(&self) -> Vec<i32> {
        self.frames.iter().map(|frame| header(frame).xid.0).collect()
    }

    /// Lets another session commit a write.
    fn write_elsewhere(&mut self, request: &Request) {
        if self.server.endpoint.view().clients.iter().all(|client| client.conn != OTHER) {
            let written = self.server.send_connect(OTHER, &connect_request(SessionId(0), None));
            self.server.sync_disk(&written);
        }
        let written = self.server.bytes(OTHER, encode_request(Xid(1), request));
        let answered = self.server.sync_disk(&written);
        self.server.handle_input(Input::Drained { conn: OTHER, through: u64::MAX });
        self.receive(&answered);
    }
}

fn set(path: &str, len: usize) -> Request {
    let data = Some(Bytes::from(vec![7; len]));
    Request::SetData(SetDataRequest { path: path.into(), data, version: -1 })
}

fn delete(path: &str) -> Request {
    Request::Delete(DeleteRequest { path: path.into(), version: -1 })
}

fn get_root() -> Request {
    Request::GetData { path: "/".into(), watch: false }
}

fn long_path() -> String {
    format!("/{}", "n".repeat(LARGE))
}

/// Returns a write, many reads whose replies that write makes large, and `last`.
fn reads_between(first: Request, read: &Request, last: &[Request]) -> Vec<Request> {
    [&[first][..], &vec![read.clone(); READS], last].concat()
}

#[test]
fn large_replies_of_every_kind_are_paced_and_do_not_see_a_later_write() {
    let long = long_path();
    let Request::Create(plain) = create(&long) else { unreachable!("expected a create") };
    let ephemeral = Request::Create(CreateRequest { flags: 1, ..plain.clone() });
    let id = Id { scheme: "digest".into(), id: format!("{}:x", "u".repeat(LARGE)).into() };
    let acl = [plain.acl.clone(), vec![Acl { perms: 1, id }]].concat();
    let with_acl = Request::Create(CreateRequest { path: "/a".into(), acl, ..plain });
    let multi = Request::MultiRead(vec![ReadOp::GetData { path: "/".into(), watch: false }; 3]);

    for (grow, read, shrink) in [
        (set("/", LARGE), get_root(), set("/", 0)),
        (set("/", LARGE), multi, set("/", 0)),
        (create(&long), Request::GetChildren { path: "/".into(), watch: false }, delete(&long)),
        (create(&long), Request::GetChildren2 { path: "/".into(), watch: false }, delete(&long)),
        (ephemeral, Request::GetEphemerals { prefix: "/".into() }, delete(&long)),
        (with_acl, Request::GetAcl { path: "/a".into() }, delete("/a")),
    ] {
        let mut session = Session::open();
        session.pipeline(&reads_between(grow, &read, &[shrink, read.clone()]));
        session.read_all();

        let op = read.op();
        assert_eq!(session.xids(), (1..session.next_xid).collect::<Vec<_>>(), "{op:?}");
        for frame in &session.frames[1..=READS] {
            assert!(frame.len() > LARGE && header(frame).zxid == Zxid(2), "{op:?}");
        }
        let last = session.frames.last().expect("a reply");
        assert!(last.len() < 1000 && header(last).zxid == Zxid(3), "{op:?}");
        assert!(!session.is_closed);
    }
}

/// A client registers a watch when it gets the reply, so an earlier event would be lost.
#[test]
fn a_deferred_read_sets_its_watch_once_and_is_answered_before_the_event() {
    let data = Request::GetData { path: "/".into(), watch: true };
    let children = Request::GetChildren { path: "/".into(), watch: true };
    for (watch, change, again) in
        [(data, set("/", 1), set("/", 2)), (children, create("/a"), create("/b"))]
    {
        let mut session = Session::open();
        session.pipeline(&reads_between(set("/", LARGE), &get_root(), &[watch]));
        session.write_elsewhere(&change);
        session.read_all();
        session.write_elsewhere(&again);

        let expected: Vec<i32> = (1..session.next_xid).chain([XID_EVENT.0]).collect();
        assert_eq!(session.xids(), expected);
        assert_eq!(header(&session.frames[READS + 1]).zxid, Zxid(2));
    }
}

#[test]
fn costly_reads_with_small_replies_yield_to_other_clients() {
    let mut session = Session::open();
    session.pipeline(&(0..500).map(|name| create(&format!("/{name}"))).collect::<Vec<_>>());
    session.read_all();
    session.frames.clear();

    let count = Request::GetAllChildrenNumber { path: "/".into() };
    session.pipeline(&[vec![set("/", 0)], vec![count; 900]].concat());
    assert!(session.frames.len() < 200, "{} replies in one step", session.frames.len());
    session.read_all();
    assert_eq!(session.frames.len(), 901);
}

#[test]
fn a_closed_session_gets_all_its_replies_first() {
    let mut session = Session::open();
    session.pipeline(&reads_between(set("/", LARGE), &get_root(), &[Request::CloseSession]));
    assert!(session.server.endpoint.database().sessions.is_empty());
    while !session.is_closed {
        session.server.now.mono = session.server.now.mono.plus_ms(9_000);
        assert!(session.read_once());
    }
    assert_eq!(session.xids(), (1..session.next_xid).collect::<Vec<_>>());
    assert_eq!(session.server.endpoint.deadline(), None);
}

#[test]
fn the_connection_of_a_closed_session_times_out_if_nothing_is_read() {
    let mut session = Session::open();
    session.pipeline(&reads_between(set("/", LARGE), &get_root(), &[Request::CloseSession]));
    let deadline = MonoTime(0).plus_ms(10_000);
    assert_eq!(session.server.endpoint.deadline(), Some(deadline));
    session.server.now.mono = deadline;
    assert!(is_disconnected(&session.server.handle_input(Input::Tick), CLIENT));
}

#[test]
fn deferred_watch_events_have_the_same_limit_as_sent_ones() {
    let mut session = Session::open();
    let watch = Request::AddWatch { path: "/".into(), mode: 1 };
    session.pipeline(&reads_between(set("/", LARGE), &get_root(), &[watch]));

    let long = format!("/{}", "n".repeat(1_000_000));
    let mut changes = [create(&long), delete(&long)].into_iter().cycle();
    for _ in 0..CLIENT_QUEUE_BYTES_MAX / 1_000_000 {
        session.write_elsewhere(&changes.next().expect("a cycle"));
    }
    assert!(!session.is_closed);
    session.write_elsewhere(&changes.next().expect("a cycle"));
    assert!(session.is_closed);
}
