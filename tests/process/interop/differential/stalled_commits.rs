//! Compares the replies to clients that reconnect while their writes cannot commit.

use std::fs::{self, File};
use std::io::Read;

use zablab_core::types::SessionId;
use zablab_core::wire::client::{ErrorCode, Request};
use zablab_harness::requests::{create, get_data};
use zablab_harness::{Fault, RawSession, STARTUP_TIMEOUT, four_letter, wait_for, wait_until};

use super::cluster::{CLIENT_SERVER, Cluster, FIRST_LEADER, TIMEOUTS};
use super::sockets::Implementation;

/// Server 1 has no weight, so nothing commits while server 2 is paused. The leader and server 1
/// still exchange requests.
const SETTINGS: &str = "group.1=1:2:3\nweight.1=0\nweight.2=1\nweight.3=1\nsyncLimit=120";
const NEEDED_FOLLOWER: u16 = 2;

#[test]
fn replies_after_a_reconnect_match_zookeeper() {
    let exists = ErrorCode::NodeExists.to_wire();
    for program in [Implementation::Zablab, Implementation::ZooKeeper] {
        let mut cluster = Cluster::start(program, SETTINGS, 0);
        for server in [FIRST_LEADER, CLIENT_SERVER] {
            let path = format!("/write-{server}");
            let replies = reconnect(&mut cluster, &path, server, server, create(&path));
            assert_eq!(replies, (1, exists), "{program:?}: a write on server {server}");

            let path = format!("/read-{server}");
            let replies = reconnect(&mut cluster, &path, server, server, get_data(&path));
            assert_eq!(replies, (1, 0), "{program:?}: a read on server {server}");
        }

        // The documented limit: another server cannot distinguish the two writes.
        let replies =
            reconnect(&mut cluster, "/moved", FIRST_LEADER, CLIENT_SERVER, create("/moved"));
        assert_eq!(replies, (1, 0), "{program:?}: a write after moving");
    }
}

/// Creates `path` on the server `from` and then sends `new` to the server `to`, both with the xid 1
/// and while nothing commits. Returns the reply to `new`.
fn reconnect(cluster: &mut Cluster, path: &str, from: u16, to: u16, new: Request) -> (i32, i32) {
    let mut session = cluster.open_session(from);
    // The leader answers the sync once it has applied everything, including this session.
    cluster.open_session(FIRST_LEADER).expect_success(&Request::Sync { path: "/".into() });

    cluster.ensemble.inject(Fault::Pause, &[NEEDED_FOLLOWER]);
    send_and_wait(cluster, from, &mut session, &create(path));
    // If the session moved any earlier, the leader would reject the write with `SessionMoved`.
    wait_until_proposed(cluster, session.session.id, 1);
    drop(session.stream);
    let resumed = RawSession::resume(cluster.ensemble.address(to), session.session, TIMEOUTS);
    let mut session = resumed.expect("the session is alive");
    send_and_wait(cluster, to, &mut session, &new);
    if matches!(new, Request::Create(_)) {
        // ZooKeeper reads a request some time before it queues it. If the first write committed in
        // between, it would not be mistaken for this one. A follower queues before it forwards.
        wait_until_proposed(cluster, session.session.id, 2);
    }
    cluster.ensemble.inject(Fault::Resume, &[NEEDED_FOLLOWER]);

    let header = session.next_header().expect("the connection stays open");
    (header.xid.0, header.err)
}

/// Sends a connection's first request, and waits until the server has read it.
fn send_and_wait(cluster: &Cluster, server: u16, session: &mut RawSession, request: &Request) {
    session.send(request).expect("the server reads");
    let port = session.stream.local_addr().expect("a local address").port();
    let has_read = |line: &str| line.contains(&format!(":{port}[")) && line.contains("recved=2,");
    let found = wait_for(STARTUP_TIMEOUT, || {
        let connections = four_letter(cluster.ensemble.port(server), "cons")?;
        connections.lines().find(|line| has_read(line)).map(str::to_owned)
    });
    assert!(found.is_some(), "server {server} has not read the request");
}

/// Waits until the leader has logged `count` writes with the xid 1 of this session.
fn wait_until_proposed(cluster: &Cluster, session: SessionId, count: usize) {
    // A transaction header starts with the session id and the xid.
    let header = [session.0.to_be_bytes().as_slice(), &1_i32.to_be_bytes()].concat();
    let writes_in = |file: File| {
        // The rest of a log is preallocated.
        let mut start = Vec::new();
        file.take(64 * 1024).read_to_end(&mut start).expect("the log is readable");
        start.windows(header.len()).filter(|bytes| *bytes == header).count()
    };

    let directory = cluster.ensemble.data_dir(FIRST_LEADER).join("version-2");
    let is_proposed = wait_until(STARTUP_TIMEOUT, || {
        let entries = fs::read_dir(&directory).expect("the leader has logged sessions").flatten();
        let logs = entries.filter(|entry| entry.file_name().to_string_lossy().starts_with("log."));
        let logged: usize = logs.flat_map(|log| File::open(log.path())).map(writes_in).sum();
        logged == count
    });
    assert!(is_proposed, "the leader has not proposed {count} writes of {session:?}");
}
