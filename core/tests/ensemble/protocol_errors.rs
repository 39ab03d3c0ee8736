//! A protocol error is reported, and a learner delays its next synchronization.

use super::*;

/// Returns the `UnexpectedPacket` events so far, formatted as text.
fn reports(server: &Server) -> Vec<String> {
    let reports = server.events.iter().filter_map(|event| match event {
        Event::UnexpectedPacket { from, phase, why } => Some(format!("{from} {phase:?} {why}")),
        _ => None,
    });
    reports.collect()
}

/// Notifies server 1 that server 3 leads, and expects it to connect after exactly `delay_ms`.
/// Returns the connection and the zxid in its ACKEPOCH.
fn rejoin(server: &mut Server, delay_ms: u64) -> (ConnId, Zxid) {
    let (leader, election_epoch) = (ServerId(3), ElectionEpoch(1));
    let vote = Vote { leader, zxid: Zxid::ZERO, election_epoch, peer_epoch: Epoch(1) };
    let mut effects = Vec::new();
    for (sid, host, state) in [(2, "two", PeerState::Following), (3, "three", PeerState::Leading)] {
        let conn = server.accept_voter(sid, host);
        effects.extend(server.bytes(conn, Notification::new(state, vote, Bytes::new()).encode()));
    }
    effects.extend(server.wait_ms(delay_ms - 1));
    assert_eq!(dialed(&effects, PortKind::Quorum), []);
    let conn = dialed(&server.wait_ms(1), PortKind::Quorum)[0].0;
    server.open_connection(conn, PortKind::Quorum);
    (conn, packets(&server.begin_epoch(conn), conn)[0].zxid)
}

#[test]
fn a_learner_backs_off_and_then_asks_for_a_snapshot() {
    let (mut server, conn) = Server::synchronizing();
    assert_eq!(closed_connections(&server.packet(conn, PacketKind::Commit, OLD_2, None)), [conn]);
    let report = "3 Synchronization COMMIT with zxid 0x2 and 0 bytes of data, local history ends \
                  at 0x0; closing the connection; delaying the next synchronization by 250 ms";
    assert_eq!(reports(&server), [report]);

    let (conn, reported) = rejoin(&mut server, 250);
    assert_eq!(reported, Zxid::ZERO);
    let mut too_long = QuorumPacket::new(PacketKind::Diff, OLD_2, None).encode().to_vec();
    too_long[12] = 0x7f;
    assert_eq!(closed_connections(&server.bytes(conn, too_long.into())), [conn]);
    assert!(reports(&server)[1].starts_with("3 Synchronization a packet of type 13 with zxid 0x2"));

    let (conn, reported) = rejoin(&mut server, 500);
    assert_eq!(reported, QuorumPacket::NO_ZXID);
    assert_eq!(closed_connections(&server.packet(conn, PacketKind::Diff, OLD_2, None)), [conn]);
}

#[test]
fn trunc_beyond_the_end_of_the_log_changes_nothing() {
    let (mut server, conn) = Server::connected_to_leader();
    server.begin_epoch(conn);
    let effects = server.packet(conn, PacketKind::Trunc, QuorumPacket::NO_ZXID, None);
    assert_eq!((closed_connections(&effects), server.view().last_logged), (vec![conn], Zxid::ZERO));
}

#[test]
fn a_leader_readmits_a_learner_directly_after_a_protocol_error() {
    let (mut server, _) = Server::established();
    let conn = server.sync_learner(1);
    assert_eq!(closed_connections(&server.packet(conn, PacketKind::Ack, FIRST, None)), [conn]);
    assert!(reports(&server)[0].starts_with("1 Broadcast ACK with zxid 0x100000001"));
    assert!(reports(&server)[0].ends_with("; closing the connection"));
    let conn = server.accept(PortKind::Quorum);
    let effects = server.packet(conn, PacketKind::FollowerInfo, Zxid::ZERO, learner_info(1));
    assert_eq!(kinds(&effects, conn), [PacketKind::LeaderInfo]);
}

#[test]
fn a_packet_of_an_unknown_type_is_skipped_after_the_handshake() {
    let mut unknown = QuorumPacket::new(PacketKind::Ack, FIRST, learner_info(1)).encode().to_vec();
    unknown[3] = 99;
    let unknown = Bytes::from(unknown);
    for (mut server, conn) in [Server::established(), Server::synchronizing()] {
        assert_eq!(closed_connections(&server.bytes(conn, unknown.slice(..20))), []);
        assert_eq!(closed_connections(&server.bytes(conn, unknown.slice(20..))), []);
        assert_eq!(closed_connections(&server.packet(conn, PacketKind::Ping, BEGIN, None)), []);
        let [report] = &reports(&server)[..] else { panic!("{:?}", server.events) };
        assert!(report.ends_with("a packet of type 99 with zxid 0x100000001; ignored"));
    }
    let (mut server, _) = Server::established();
    let unidentified = server.accept(PortKind::Quorum);
    assert_eq!(closed_connections(&server.bytes(unidentified, unknown)), [unidentified]);
}

#[test]
fn a_notification_with_an_unknown_state_is_skipped() {
    let (mut server, _) = Server::start(1);
    let conn = server.accept_voter(3, "three");
    let vote = Vote::without_candidate(ElectionEpoch(1));
    let mut bad = Notification::new(PeerState::Looking, vote, Bytes::new()).encode().to_vec();
    bad[7] = 9;
    server.bytes(conn, bad.into());
    server.elect(conn);
    assert_eq!(server.view().role, Role::Following);
    assert_eq!(reports(&server), ["3 Election unknown peer state in notification: 9; ignored"]);
}

#[test]
fn stmk_waits_for_its_argument_only_if_it_is_whitelisted() {
    for (words, waits) in [("stat", false), ("stmk", true)] {
        let zoo_cfg = format!("{ZOO_CFG}4lw.commands.whitelist={words}\n");
        let config = ServerConfig::parse(&zoo_cfg, Some("1")).expect("a zoo.cfg");
        let (mut server, _) = Server::start(1);
        server.endpoint.set_whitelist(&config.four_letter_whitelist);
        let conn = server.accept(PortKind::Client);
        assert_eq!(server.bytes(conn, Bytes::from_static(b"stmk")).is_empty(), waits);
    }
}
