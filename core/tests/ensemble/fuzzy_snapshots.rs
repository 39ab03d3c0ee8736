//! A ZooKeeper leader keeps committing while it serializes the tree for SNAP.

use zablab_core::storage::snapshot::encode_snap_stream;
use zablab_core::storage::{DigestCheck, Write};

use super::*;

/// Returns a snapshot and the first two transactions of an epoch. The snapshot contains both, but
/// its zxid precedes them.
fn fuzzy_snapshot() -> (Database, Vec<LogRecord>) {
    let mut database = Database::initial();
    let record = |counter: u32| {
        let zxid = Zxid::new(Epoch(1), counter);
        let header = TxnHeader { session: SessionId(7), cxid: Xid(0), zxid, time: WallMs(1) };
        let create = Txn::Create(CreateTxn {
            path: format!("/n{counter}").into(),
            data: None,
            acl: Vec::new(),
            kind: CreateKind::Create,
            ephemeral: false,
            parent_cversion: counter.cast_signed(),
        });
        database.apply(&header, &create);
        txn::record(header, create, Some(database.tree.digest()))
    };
    let records = (1..=2).map(record).collect();
    (Database { last_zxid: OLD_2, ..database }, records)
}

#[test]
fn fuzzy_snapshot_is_stored_after_applying_later_transactions() {
    let (snapshot, records) = fuzzy_snapshot();
    let (mut server, conn) = Server::connected_to_leader();
    server.begin_epoch(conn);
    server.packet(conn, PacketKind::Snap, OLD_2, None);
    server.bytes(conn, encode_snap_stream(&snapshot).flatten().collect());
    for record in &records {
        server.packet(conn, PacketKind::Proposal, record.zxid(), Some(record.encoded.clone()));
        server.packet(conn, PacketKind::Commit, record.zxid(), None);
    }
    let effects = server.packet(conn, PacketKind::NewLeader, BEGIN, None);
    let stored = effects.iter().filter_map(|effect| match effect {
        Effect::Persist { write: Write::InstallSnapshot { state }, .. } => Some(state.last_zxid),
        Effect::Persist { write: Write::Append { zxid, .. }, .. } => Some(*zxid),
        _ => None,
    });
    assert_eq!(stored.collect::<Vec<_>>(), [records[1].zxid()]);
    server.packet(conn, PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
    assert_eq!(kinds(&server.propose(conn, Zxid::new(Epoch(1), 3)), conn), [PacketKind::Ack]);
}

/// Earlier releases stored a fuzzy snapshot unchanged.
#[test]
fn stored_fuzzy_snapshot_is_not_reported_as_gap() {
    let (mut database, records) = fuzzy_snapshot();
    let mut check = DigestCheck::new(&database, Some((OLD_2, database.tree.digest())));
    check.start_log(OLD_2, FIRST);
    for record in &records {
        database.apply(&record.header, &record.txn);
        assert!(!check.detects_missing_transactions(&database, record), "{}", record.zxid());
    }
    assert_eq!(check.first_mismatch(), None);
}
