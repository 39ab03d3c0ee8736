//! Tests of a standalone server whose zxid counter overflows, and which later joins an ensemble.

use zablab_core::storage::Write;
use zablab_core::types::Epochs;

use super::*;

const STANDALONE: &str = "dataDir=/data\nclientPort=2181\ntickTime=2000\n";

fn standalone_at(last_zxid: Zxid) -> Server {
    let state = Database { last_zxid, ..Database::initial() };
    Server::start_on(Recovered::from_snapshot(state), STANDALONE, 1).0
}

fn writes(effects: &[Effect]) -> Vec<String> {
    let writes = effects.iter().filter_map(|effect| match effect {
        Effect::Persist { write: Write::Append { zxid, .. }, .. } => Some(zxid.to_string()),
        Effect::Persist { write: Write::SetAcceptedEpoch(it), .. } => Some(format!("accept {it}")),
        Effect::Persist { write: Write::SetCurrentEpoch(it), .. } => Some(format!("adopt {it}")),
        _ => None,
    });
    writes.collect()
}

#[test]
fn counter_overflow_carries_into_next_epoch() {
    let mut server = standalone_at(Zxid(0xffff_fffe));
    assert_eq!(writes(&server.connect_client()), ["0xffffffff"]);
    assert_eq!(writes(&server.wait_ms(20_000)), ["accept 1", "0x100000000", "adopt 1"]);
    assert_eq!(writes(&server.connect_client()), ["0x100000001"]);
    assert_eq!(server.view().epochs, Epochs { accepted: Epoch(1), current: Epoch(1) });
    assert_eq!(server.endpoint.database().last_zxid, FIRST);
}

#[test]
fn leader_sends_snapshot_across_overflow() {
    let mut standalone = standalone_at(Zxid(0xffff_fffe));
    standalone.connect_client();
    standalone.connect_client();
    let recent = standalone.endpoint.history().applied().iter().cloned().collect();
    let state = standalone.endpoint.database().clone();
    let epochs = Epochs { accepted: Epoch(1), current: Epoch(1) };
    let recovered = Recovered { recent, epochs, ..Recovered::from_snapshot(state) };
    let (mut server, effects) = Server::start_on(recovered, ZOO_CFG, 3);
    let voter = dialed(&effects, PortKind::Election)[0].0;
    server.open_connection(voter, PortKind::Election);
    let vote = server.view().vote.expect("a vote");
    server.bytes(voter, Notification::new(PeerState::Looking, vote, Bytes::new()).encode());
    server.wait_ms(1000);
    let conn = server.accept_follower(2);
    let sent = packets(&server.ack_epoch_at(conn, Zxid(0xffff_ffff)), conn);
    let sent: Vec<_> = sent.iter().map(|packet| (packet.kind, packet.zxid)).collect();
    assert_eq!(sent, [(PacketKind::Snap, BEGIN), (PacketKind::NewLeader, Zxid::new(Epoch(2), 0))]);
}

#[test]
fn a_follower_accepts_the_overflow_in_a_diff() {
    let state = Database { last_zxid: Zxid(0xffff_ffff), ..Database::initial() };
    let (mut server, conn) = Server::connected_to_leader_with(Recovered::from_snapshot(state));
    let epoch = Zxid::new(Epoch(2), 0);
    server.packet(conn, PacketKind::LeaderInfo, epoch, None);
    server.packet(conn, PacketKind::Diff, BEGIN, None);
    server.propose(conn, BEGIN);
    server.packet(conn, PacketKind::Commit, BEGIN, None);
    server.packet(conn, PacketKind::NewLeader, epoch, None);
    server.packet(conn, PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
    assert_eq!(server.endpoint.database().last_zxid, BEGIN);
}

#[test]
fn log_provides_no_diff_across_overflow() {
    let record = |zxid| {
        let header = TxnHeader { session: SessionId(7), cxid: Xid(0), zxid, time: WallMs(1) };
        txn::record(header, Txn::CreateSession { timeout_ms: 4000 }, None)
    };
    let zxids = [Zxid(0xffff_fffe), Zxid(0xffff_ffff), BEGIN, FIRST];
    let log = LargeHistory { records: zxids.map(record).into(), database: Database::initial() };
    let first_part = |from| log.read(&LogRequest { from, place: None, len: 1, limit: Some(1000) });
    assert_eq!(first_part(zxids[0]), None);
    let after_overflow = first_part(BEGIN).expect("the log continues").records;
    assert_eq!(after_overflow.iter().map(LogRecord::zxid).collect::<Vec<_>>(), [FIRST]);
}
