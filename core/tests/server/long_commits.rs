//! A commit leaves most of the work that it causes for its clients to later inputs.

use std::collections::BTreeMap;

use zablab_core::config::LoadControl;
use zablab_core::wire::client::MultiOp;

use super::*;

const CLIENTS: u64 = 40;
const CHILDREN: usize = 2000;

/// The frames that each connection has been sent.
type Frames = BTreeMap<ConnId, Vec<Bytes>>;

fn clients() -> impl Iterator<Item = ConnId> {
    (1..=CLIENTS).map(ConnId)
}

/// Returns a server with many clients. Without `defers`, it sends all output at each commit.
fn start(defers: bool) -> Server {
    let load = if defers { LoadControl::default() } else { LoadControl::Eager };
    let mut server = Server::with_config(Config { load, ..Config::default() });
    for conn in clients() {
        let written = server.send_connect(conn, &connect_request(SessionId(0), None));
        server.sync_disk(&written);
    }
    server
}

fn create_children() -> Request {
    let child = |number: usize| match create(&format!("/{number}")) {
        // Nobody may read some of the znodes, or be notified of them.
        Request::Create(mut create) if number % 100 == 50 => {
            create.acl[0].perms = 2;
            MultiOp::Create(create)
        }
        Request::Create(create) => MultiOp::Create(create),
        _ => unreachable!(),
    };
    Request::Multi((0..CHILDREN).map(child).collect())
}

/// Commits the pending writes, and drains each connection whenever it has output. Returns the
/// number of frames that the commit itself has sent, and all frames.
fn commit(server: &mut Server, written: &[Effect]) -> (usize, Frames) {
    let drain = |conn| Input::Drained { conn, through: u64::MAX };
    clients().for_each(|conn| drop(server.handle_input(drain(conn))));

    let committed = server.sync_disk(written);
    let mut immediate = 0;
    let mut frames = Frames::new();
    for conn in clients() {
        let mut sent = replies(&committed, conn);
        immediate += sent.len();
        while !sent.is_empty() {
            frames.entry(conn).or_default().extend(sent);
            sent = replies(&server.handle_input(drain(conn)), conn);
        }
    }
    (immediate, frames)
}

#[test]
fn long_listings_behind_writes_and_syncs_follow_later_and_show_their_own_position() {
    let run = |defers| {
        let mut server = start(defers);
        let mut written = server.bytes(CLIENT, encode_request(Xid(1), &create_children()));
        for conn in clients().skip(1) {
            let first = match conn.0 % 2 {
                0 => create(&format!("/by-{}", conn.0)),
                _ => Request::Sync { path: "/".into() },
            };
            let list = Request::GetChildren { path: "/".into(), watch: true };
            written.extend(server.bytes(conn, encode_request(Xid(1), &first)));
            server.bytes(conn, encode_request(Xid(2), &list));
        }
        commit(&mut server, &written)
    };

    let (immediate, frames) = run(true);
    assert_eq!(immediate as u64, CLIENTS);
    assert!(frames == run(false).1);
}

#[test]
fn most_events_of_a_large_transaction_follow_later_and_in_order() {
    let run = |defers| {
        let mut server = start(defers);
        for conn in clients() {
            // Some clients watch only one of the last znodes, and so have no earlier output.
            let watch = match conn.0 % 4 {
                0 => Request::Exists { path: format!("/19{:02}", conn.0).into(), watch: true },
                1 => Request::AddWatch { path: "/".into(), mode: 0 },
                _ => Request::AddWatch { path: "/".into(), mode: 1 },
            };
            server.bytes(conn, encode_request(Xid(1), &watch));
        }
        // This client gets both kinds of event.
        server
            .bytes(OTHER, encode_request(Xid(1), &Request::AddWatch { path: "/".into(), mode: 0 }));
        let mut written = server.bytes(CLIENT, encode_request(Xid(2), &create_children()));
        written.extend(server.bytes(OTHER, encode_request(Xid(2), &create("/later"))));
        commit(&mut server, &written)
    };

    let (immediate, frames) = run(true);
    assert!(immediate < 17_000, "{immediate} frames");
    assert_eq!((frames[&ConnId(3)].len(), frames[&ConnId(4)].len()), (CHILDREN - 20 + 1, 1));
    assert!(frames == run(false).1);
}
