//! A learner frees a large tree before it loads the next one, and never votes without a tree.

use zablab_core::storage::Write;
use zablab_core::storage::snapshot::encode_snap_stream;
use zablab_core::tree::{AclKey, Znode};

use super::*;

fn state(path: &str, value: Bytes, last_zxid: Zxid) -> Database {
    let mut database = Database { last_zxid, ..Database::initial() };
    let znode = Znode::new(Some(value), AclKey::OPEN, last_zxid, WallMs(0), 0);
    database.tree.insert_loaded(path.into(), znode).expect("the root exists");
    database
}

fn old_state(value: &Bytes) -> Recovered {
    Recovered::from_snapshot(state("/old", value.clone(), OLD_1))
}

fn large_value() -> Bytes {
    vec![0; 5 << 20].into()
}

fn awaiting_history(value: &Bytes) -> (Server, ConnId) {
    let (mut server, conn) = Server::connected_to_leader_with(old_state(value));
    server.begin_epoch(conn);
    (server, conn)
}

fn reloads(effects: &[Effect]) -> Vec<WriteSeq> {
    let tickets = effects.iter().filter_map(|effect| match effect {
        Effect::Reload { ticket } => Some(*ticket),
        _ => None,
    });
    tickets.collect()
}

fn has(server: &Server, path: &str) -> bool {
    server.endpoint.database().tree.get(path).is_some()
}

#[test]
fn snap_and_trunc_free_the_old_tree_first() {
    for (kind, zxid) in [(PacketKind::Snap, OLD_2), (PacketKind::Trunc, OLD_1)] {
        let value = large_value();
        let (mut server, conn) = awaiting_history(&value);
        assert!(!value.is_unique());
        let mut effects = server.packet(conn, kind, zxid, None);
        assert!(value.is_unique(), "{kind:?}");

        effects.extend(server.handle_input(Input::ConnDown { conn }));
        assert_eq!(reloads(&effects).len(), 1, "{kind:?}");
    }
}

#[test]
fn a_snap_that_breaks_off_at_any_byte_leaves_the_old_or_the_new_state() {
    let header = QuorumPacket::new(PacketKind::Snap, OLD_2, None).encode();
    let mut stream = header.to_vec();
    stream.extend(encode_snap_stream(&state("/new", "x".into(), OLD_2)).flatten());
    stream.extend(QuorumPacket::new(PacketKind::NewLeader, BEGIN, None).encode());

    let value = large_value();
    let old = old_state(&value);
    for len in header.len()..=stream.len() {
        let (mut server, conn) = Server::connected_to_leader_with(old.clone());
        server.begin_epoch(conn);
        let received = server.bytes(conn, Bytes::copy_from_slice(&stream[..len]));
        let is_installed = received
            .iter()
            .any(|it| matches!(it, Effect::Persist { write: Write::InstallSnapshot { .. }, .. }));
        assert_eq!(is_installed, len == stream.len());

        for ticket in reloads(&server.handle_input(Input::ConnDown { conn })) {
            server.wait_ms(60_000);
            assert_eq!(server.view().role, Role::Settling, "{len} bytes");
            server.handle_input(Input::Reloaded { ticket, recovered: Box::new(old.clone()) });
        }
        assert_eq!(server.view().role, Role::Looking, "{len} bytes");
        assert_eq!(server.endpoint.last_zxid(), if is_installed { OLD_2 } else { OLD_1 });
        assert_eq!((has(&server, "/old"), has(&server, "/new")), (!is_installed, is_installed));
    }
}

#[test]
fn a_small_tree_needs_no_reload() {
    let (mut server, conn) = awaiting_history(&"small".into());
    server.packet(conn, PacketKind::Snap, OLD_2, None);
    assert_eq!(reloads(&server.handle_input(Input::ConnDown { conn })), []);
    assert!(server.view().role == Role::Looking && has(&server, "/old"));
}
