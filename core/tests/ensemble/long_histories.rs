//! Tests of a synchronization that takes long, or that is too large to send at once.

use super::*;

/// Advances the clock by 60 s while `follower` sends pings. Returns true if the leader keeps `conn`
/// open.
fn keeps_connection(
    server: &mut Server,
    follower: ConnId,
    conn: ConnId,
    mut each_second: impl FnMut(&mut Server),
) -> bool {
    let alive = Some(PingData { touched: Vec::new() }.encode());
    for _ in 0..60 {
        let mut ended = closed_connections(&server.wait_ms(1000));
        ended.extend(closed_connections(&server.packet(
            follower,
            PacketKind::Ping,
            Zxid::ZERO,
            alive.clone(),
        )));
        assert!(!ended.contains(&follower) && server.view().role == Role::Leading);
        if ended.contains(&conn) {
            return false;
        }
        each_second(server);
    }
    true
}

#[test]
fn slow_snapshot_transfer_does_not_time_out() {
    let (mut server, follower) = Server::established();
    let conn = server.sync_learner(1);
    assert!(
        !keeps_connection(&mut server, follower, conn, |_| {}),
        "a stalled learner should be dropped"
    );
    let conn = server.accept_follower(1);
    server.ack_epoch_at(conn, QuorumPacket::NO_ZXID);
    let read =
        |server: &mut Server| _ = server.handle_input(Input::SnapshotSent { conn, whole: false });
    assert!(
        keeps_connection(&mut server, follower, conn, read),
        "a reading learner should be kept"
    );
    server.handle_input(Input::SnapshotSent { conn, whole: true });
    let mut through = 0;
    let mut drain = |server: &mut Server| {
        through += 1;
        server.handle_input(Input::Drained { conn, through });
    };
    // After NEWLEADER, the learner must send packets to stay connected.
    assert!(
        !keeps_connection(&mut server, follower, conn, &mut drain),
        "a silent learner should be dropped"
    );
}

#[test]
fn large_diff_is_sent_in_batches_before_new_proposals() {
    let mut long = LargeHistory::new(20);
    let last = Zxid::new(Epoch(0), 20);
    let zoo_cfg = format!("{ZOO_CFG}commitLogCount=1\nsnapshotSizeFactor=10\n");
    let mut server = Server::leading_on(long.recovered(), &zoo_cfg);
    let follower = server.accept_follower(2);
    server.ack_epoch_at(follower, last);
    server.packet(follower, PacketKind::Ack, BEGIN, None);

    let conn = server.accept(PortKind::Quorum);
    let mut effects = server.packet(conn, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(1));
    effects.extend(server.ack_epoch_at(conn, Zxid::new(Epoch(0), 2)));
    // A transaction commits without this learner, which does not receive it yet.
    let proposed = server.connect_client();
    let proposal = packets(&proposed, follower).remove(0);
    long.records.push(txn::decode(proposal.data.expect("valid record")).expect("valid record"));
    server.packet(follower, PacketKind::Ack, FIRST, None);
    let (mut sent, mut through, mut parts) = (Vec::new(), 0, 0);
    while sent.last().is_none_or(|packet: &QuorumPacket| packet.kind != PacketKind::NewLeader) {
        let bytes = |effect: &Effect| match effect {
            Effect::Send { conn: to, message } if *to == conn => message.size(),
            _ => 0,
        };
        let waiting: usize = effects.iter().map(bytes).sum();
        assert!(waiting < 6_000_000, "{waiting} bytes queued in one batch");
        through += waiting as u64;
        sent.extend(packets(&effects, conn));
        let wanted = effects.iter().find_map(|effect| match effect {
            Effect::ReadLog { conn: to, wanted } if *to == conn => Some(*wanted),
            _ => None,
        });
        assert!(closed_connections(&effects).is_empty());
        effects = match wanted {
            Some(wanted) => {
                parts += 1;
                server.handle_input(Input::LogRead { conn, part: long.read(&wanted) })
            }
            None => {
                let early = server.handle_input(Input::Drained { conn, through: through - 1 });
                assert!(early.is_empty(), "{early:?}");
                server.handle_input(Input::Drained { conn, through })
            }
        };
    }
    assert!(parts > 3, "{parts} parts");
    let of = |kind| sent.iter().filter(move |packet| packet.kind == kind).map(|packet| packet.zxid);
    let all: Vec<Zxid> = (3..=20).map(|n| Zxid::new(Epoch(0), n)).chain([FIRST]).collect();
    assert_eq!(of(PacketKind::Proposal).collect::<Vec<_>>(), all);
    assert_eq!(of(PacketKind::Commit).collect::<Vec<_>>(), all);
}

#[test]
fn learner_applies_backpressure_to_large_diff() {
    let long = LargeHistory::new(60);
    let (mut server, conn) = Server::connected_to_leader();
    server.begin_epoch(conn);
    server.packet(conn, PacketKind::Diff, Zxid::new(Epoch(0), 60), None);
    server.disk_stalled = true;
    let mut written = 0;
    let mut paused = None;
    for record in &long.records {
        let (zxid, data) = (record.zxid(), Some(record.encoded.clone()));
        let mut effects = server.packet(conn, PacketKind::Proposal, zxid, data);
        effects.extend(server.packet(conn, PacketKind::Commit, zxid, None));
        written += effects.iter().filter(|it| matches!(it, Effect::Persist { .. })).count();
        if effects.iter().any(|it| matches!(it, Effect::PauseReads { .. })) {
            assert_eq!(paused.replace(zxid.counter()), None);
        }
    }
    assert!(written > 50, "{written}");
    assert!(paused.is_some_and(|counter| counter < 50), "{paused:?}");
    let effects = server.sync_disk();
    assert!(effects.iter().any(|it| matches!(it, Effect::ResumeReads { conn: to } if *to == conn)));
    assert_eq!(server.endpoint.database().last_zxid.counter() as usize, written);
    assert!(!server.endpoint.is_serving());
    assert_eq!(
        kinds(&server.packet(conn, PacketKind::NewLeader, BEGIN, None), conn),
        [PacketKind::Ack]
    );
    server.packet(conn, PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
    assert!(server.endpoint.is_serving());
    assert_eq!(server.endpoint.database().tree.digest(), long.database.tree.digest());
}
