//! Configurations that ZooKeeper servers propose and receive.

use zablab_core::config::dynamic;
use zablab_core::storage::Write;
use zablab_core::wire::client::ReconfigRequest;
use zablab_core::wire::quorum::RequestData;

use super::*;

/// Returns server 1 with `reconfigEnabled`, just before it receives NEWLEADER.
fn before_newleader() -> (Server, ConnId) {
    let (mut server, _) = Server::start_with(&format!("{ZOO_CFG}reconfigEnabled=true\n"), 1);
    let election = server.accept_voter(3, "three");
    let conn = dialed(&server.elect(election), PortKind::Quorum)[0].0;
    server.open_connection(conn, PortKind::Quorum);
    server.begin_epoch(conn);
    server.packet(conn, PacketKind::Diff, Zxid::ZERO, None);
    (server, conn)
}

fn config_with(line: &str) -> Bytes {
    let servers = &ZOO_CFG[ZOO_CFG.find("server.1").expect("a server line")..];
    format!("{servers}{line}\nversion={:x}", FIRST.0).into()
}

/// Proposes a configuration with one more line to a follower.
fn propose(line: &str) -> (Server, ConnId, Vec<Effect>) {
    let (mut server, conn) = before_newleader();
    server.finish_sync(conn);
    let header = TxnHeader { session: SessionId(7), cxid: Xid(1), zxid: FIRST, time: WallMs(1) };
    let (path, data) = ("/zookeeper/config".into(), Some(config_with(line)));
    let reconfig = Txn::SetData { path, data, version: -1, reconfig: true };
    let record = txn::encode(&header, &reconfig, None);
    let effects = server.packet(conn, PacketKind::Proposal, FIRST, Some(record));
    (server, conn, effects)
}

#[test]
fn a_configuration_with_port_0_is_activated_and_can_be_read_back() {
    let (mut server, conn, effects) = propose("server.4=four:2888:3888:participant;0.0.0.0:0");
    assert_eq!(kinds(&effects, conn), [PacketKind::Ack]);
    let leader = Bytes::copy_from_slice(&3_i64.to_be_bytes());
    let effects = server.packet(conn, PacketKind::CommitAndActivate, FIRST, Some(leader));
    assert_eq!(closed_connections(&effects), []);
    let stored = effects.iter().find_map(|effect| match effect {
        Effect::Persist { write: Write::SetConfig(config), .. } => Some(&config.ensemble),
        _ => None,
    });
    let stored = stored.expect("config should be persisted");
    assert_eq!(stored.voters().count(), 4);
    assert_eq!(dynamic::parse(&dynamic::text(stored, false), FIRST.0).as_ref(), Ok(stored));
}

/// A follower that kept its old configuration would count the wrong quorums.
#[test]
fn an_unreadable_configuration_is_never_acknowledged() {
    let line = "server.-4=four:2888:3888:participant";
    let (_, conn, effects) = propose(line);
    assert_eq!((kinds(&effects, conn), closed_connections(&effects)), (vec![], vec![conn]));

    let (mut server, conn) = before_newleader();
    let effects = server.packet(conn, PacketKind::NewLeader, BEGIN, Some(config_with(line)));
    assert_eq!((kinds(&effects, conn), closed_connections(&effects)), (vec![], vec![conn]));
    assert!(format!("{:?}", server.events).contains("server.-4"), "{:?}", server.events);
}

/// ZooKeeper takes the configuration in NEWLEADER as its last seen one, even if that is older.
#[test]
fn pending_reconfig_is_sent_after_newleader() {
    use PacketKind::{Commit, CommitAndActivate, NewLeader, Proposal, Snap, UpToDate};
    let mut server = Server::leading_with(&format!("{ZOO_CFG}reconfigEnabled=true\nskipACL=yes\n"));
    let follower = server.sync_learner(2);
    server.packet(follower, PacketKind::Ack, BEGIN, None);
    let joining = Some("server.4=four:2888:3888:observer;2181".into());
    let reconfig = ReconfigRequest { joining, leaving: None, new_members: None, from_config: -1 };
    for request in [Request::CreateSession { timeout_ms: 10_000 }, Request::Reconfig(reconfig)] {
        let (op, body) = (request.op().to_wire(), request.encode());
        let data = RequestData { session: SessionId(7), cxid: Xid(1), op, body }.encode();
        server.packet(follower, PacketKind::Request, QuorumPacket::NO_ZXID, Some(data));
    }

    let conn = server.accept_follower(1);
    assert_eq!(kinds(&server.ack_epoch(conn), conn), [Snap, Proposal, NewLeader, Proposal]);
    let effects = server.packet(follower, PacketKind::Ack, Zxid::new(Epoch(1), 2), None);
    assert_eq!(kinds(&effects, conn), []);
    let effects = server.packet(conn, PacketKind::Ack, BEGIN, None);
    assert_eq!(kinds(&effects, conn), [UpToDate, Commit, CommitAndActivate]);
}
