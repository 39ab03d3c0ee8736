//! Compares the replies to clients that reconnect while their writes cannot commit.

use zablab_core::wire::client::{ErrorCode, Request};

use super::cluster::{CLIENT_SERVER, Cluster, FIRST_LEADER};
use super::session::{Session, create, get_data};
use super::sockets::{Implementation, REPLY_TIMEOUT};
use crate::tools::{four_letter, wait_for};

/// Server 1 has no weight, so nothing commits while server 2 is paused. The leader and server 1
/// still exchange requests.
const SETTINGS: &str = "group.1=1:2:3\nweight.1=0\nweight.2=1\nweight.3=1\nsyncLimit=120";
const NEEDED_FOLLOWER: u16 = 2;
const TIMEOUT_MS: i32 = 600_000;

#[test]
fn replies_after_a_reconnect_match_zookeeper() {
    let exists = ErrorCode::NodeExists.to_wire();
    for program in [Implementation::Zablab, Implementation::ZooKeeper] {
        let cluster = Cluster::start(program, SETTINGS, 0);
        for server in [FIRST_LEADER, CLIENT_SERVER] {
            let path = format!("/write-{server}");
            let replies = reconnect(&cluster, create(&path), server, server, create(&path));
            assert_eq!(replies, (1, exists), "{program:?}: a write on server {server}");

            let path = format!("/read-{server}");
            let replies = reconnect(&cluster, create(&path), server, server, get_data(&path));
            assert_eq!(replies, (1, 0), "{program:?}: a read on server {server}");
        }

        // The documented limit: another server cannot distinguish the two writes.
        let replies = reconnect(&cluster, create("/a"), FIRST_LEADER, CLIENT_SERVER, create("/a"));
        assert_eq!(replies, (1, 0), "{program:?}: a write after moving");
    }
}

/// Sends `old` to the server `from` and then `new` to the server `to`, both with the xid 1 and
/// while nothing commits. Returns the reply to `new`.
fn reconnect(cluster: &Cluster, old: Request, from: u16, to: u16, new: Request) -> (i32, i32) {
    let mut session = cluster.open_session(from, TIMEOUT_MS);
    // The leader answers the sync once it has applied everything, including this session.
    cluster.open_session(FIRST_LEADER, TIMEOUT_MS).call(&Request::Sync { path: "/".into() });

    cluster.signal(NEEDED_FOLLOWER, "STOP");
    send_and_wait(cluster, from, &mut session, &old);
    let mut session = session.reconnect(cluster.client_port(to));
    send_and_wait(cluster, to, &mut session, &new);
    cluster.signal(NEEDED_FOLLOWER, "CONT");
    session.receive()
}

/// Sends a connection's first request, and waits until the server has read it.
fn send_and_wait(cluster: &Cluster, server: u16, session: &mut Session, request: &Request) {
    session.send(request);
    let port = session.stream.local_addr().expect("a local address").port();
    let has_read = |line: &str| line.contains(&format!(":{port}[")) && line.contains("recved=2,");
    let found = wait_for(REPLY_TIMEOUT, || {
        let connections = four_letter(cluster.client_port(server), "cons")?;
        connections.lines().find(|line| has_read(line)).map(str::to_owned)
    });
    assert!(found.is_some(), "server {server} has not read the request");
}
