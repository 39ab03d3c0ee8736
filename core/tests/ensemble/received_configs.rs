//! A ZooKeeper leader proposes configurations that a Zablab leader refuses.

use zablab_core::config::dynamic;
use zablab_core::storage::Write;

use super::*;

/// Server 1 with `reconfigEnabled`, just before NEWLEADER.
fn before_newleader() -> (Server, ConnId) {
    let (mut server, _) = Server::start_with(&format!("{ZOO_CFG}reconfigEnabled=true\n"), 1);
    let election = server.accept(PortKind::Election);
    server.bytes(election, greeting(3, "three"));
    let conn = dialed(&server.elect(election), PortKind::Quorum)[0].0;
    server.up(conn, PortKind::Quorum);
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
    server.packet(conn, PacketKind::NewLeader, BEGIN, None);
    server.packet(conn, PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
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
    assert_eq!(hung_up(&effects), []);
    let stored = effects.iter().find_map(|effect| match effect {
        Effect::Persist { write: Write::SetConfig(config), .. } => Some(&config.ensemble),
        _ => None,
    });
    let stored = stored.expect("it is written");
    assert_eq!(stored.voters().count(), 4);
    assert_eq!(dynamic::parse(&dynamic::text(stored, false), FIRST.0).as_ref(), Ok(stored));
}

/// A follower that kept its old configuration would count the wrong quorums.
#[test]
fn an_unreadable_configuration_is_never_acknowledged() {
    let line = "server.-4=four:2888:3888:participant";
    let (_, conn, effects) = propose(line);
    assert_eq!((kinds(&effects, conn), hung_up(&effects)), (vec![], vec![conn]));

    let (mut server, conn) = before_newleader();
    let effects = server.packet(conn, PacketKind::NewLeader, BEGIN, Some(config_with(line)));
    assert_eq!((kinds(&effects, conn), hung_up(&effects)), (vec![], vec![conn]));
    assert!(format!("{:?}", server.events).contains("server.-4"), "{:?}", server.events);
}
