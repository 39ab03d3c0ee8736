//! A server that waits too long for its own disk leaves its role, and does not blame a peer.

use zablab_core::trace::{Phase, RoleExitReason};

use super::*;

const SYNC_LIMIT_MS: u64 = 10_000;
const INIT_LIMIT_MS: u64 = 20_000;

impl Server {
    /// Returns the role, phase and limit of each disk timeout, and asserts that no peer was blamed.
    fn disk_timeouts(&self) -> Vec<(Role, Phase, u64)> {
        assert!(!self.events.iter().any(|event| matches!(event, Event::RoleLeft { .. })));
        let timeouts = self.events.iter().filter_map(|event| match event {
            Event::DiskTimedOut { role, phase, limit_ms, .. } => Some((*role, *phase, *limit_ms)),
            _ => None,
        });
        timeouts.collect()
    }

    /// Returns the role, the wait and `is_overfull` for each time that the disk fell behind.
    fn falls_behind(&self) -> Vec<(Role, u64, bool)> {
        let exits = self.events.iter().filter_map(|event| match *event {
            Event::DiskFellBehind { role, waited_ms, is_overfull, .. } => {
                Some((role, waited_ms, is_overfull))
            }
            _ => None,
        });
        exits.collect()
    }

    /// Returns server 1 as an observer in the broadcast phase, and its connection to the leader.
    fn serving_observer() -> (Server, ConnId) {
        let zoo_cfg = ZOO_CFG.replace("one:2888:3888", "one:2888:3888:observer");
        let (mut server, _) = Server::start_with(&zoo_cfg, 1);
        let vote = Vote {
            leader: ServerId(3),
            zxid: Zxid::ZERO,
            election_epoch: ElectionEpoch(1),
            peer_epoch: Epoch(0),
        };
        let mut effects = Vec::new();
        for (sid, host, state) in
            [(2, "two", PeerState::Following), (3, "three", PeerState::Leading)]
        {
            let conn = server.accept_voter(sid, host);
            effects = server.bytes(conn, Notification::new(state, vote, Bytes::new()).encode());
        }

        let [(conn, "three")] = dialed(&effects, PortKind::Quorum)[..] else {
            panic!("should connect to server 3: {effects:?}");
        };
        server.open_connection(conn, PortKind::Quorum);
        server.begin_epoch(conn);
        server.packet(conn, PacketKind::Diff, Zxid::ZERO, None);
        server.finish_sync(conn);
        (server, conn)
    }
}

#[test]
fn a_leader_steps_down_when_a_commit_stays_unapplied_for_sync_limit() {
    let (mut server, [one, two]) = Server::with_both_followers();
    server.disk_stalled = true;
    server.connect_client();
    for _ in 0..SYNC_LIMIT_MS / 1000 {
        assert!(server.view().serving);
        for conn in [one, two] {
            server.packet(conn, PacketKind::Ack, FIRST, None);
        }
        server.wait_ms(1000);
    }
    assert_eq!(server.disk_timeouts(), [(Role::Leading, Phase::Broadcast, SYNC_LIMIT_MS)]);
    assert_eq!((server.view().role, server.view().serving), (Role::Settling, false));
    server.sync_disk();
    assert_eq!(server.view().role, Role::Looking);
}

/// A reconfiguration syncs several files in one batch.
#[test]
fn extra_syncs_count_toward_neither_limit() {
    let (mut server, [one, two]) = Server::with_both_followers();
    server.disk_stalled = true;
    server.connect_client_for(40_000);
    let durable = WriteSeq(server.written.expect("the session is written").0 - 1);

    // Four syncs take 24 s, and then the disk hangs.
    for second in 1..=34 {
        assert!(server.view().serving, "after {second} s");
        for conn in [one, two] {
            server.packet(conn, PacketKind::Ack, FIRST, None);
        }
        server.wait_ms(1000);
        if second % 6 == 0 && second <= 24 {
            server.handle_input(Input::Persisted { through: durable });
        }
    }
    assert_eq!(server.disk_timeouts(), [(Role::Leading, Phase::Broadcast, SYNC_LIMIT_MS)]);
}

/// Lets `commit` commit a transaction each second, while the disk completes one per `period`
/// seconds. Returns the age in seconds of the oldest data that the server has served.
fn commit_beside_slow_disk(
    server: &mut Server,
    period: u32,
    mut commit: impl FnMut(&mut Server, Zxid),
) -> u32 {
    server.disk_stalled = true;
    let mut writes = Vec::new();
    let mut age = 0;
    for counter in 1..=60 {
        if !server.view().serving {
            break;
        }
        age = age.max(counter - 1 - server.endpoint.database().last_zxid.counter());
        commit(server, Zxid::new(Epoch(1), counter));
        writes.extend(server.written.take());
        server.wait_ms(1000);
        if counter % period == 0 && !writes.is_empty() {
            server.handle_input(Input::Persisted { through: writes.remove(0) });
        }
    }
    age
}

/// Returns a server in `role` after [`commit_beside_slow_disk`], and that function's result.
fn serve_with_slow_disk(role: Role, period: u32) -> (Server, u32) {
    let (mut server, conn) = match role {
        Role::Leading => Server::established(),
        Role::Observing => Server::serving_observer(),
        _ => Server::serving_follower(),
    };
    let mut followers = vec![conn];
    if role == Role::Leading {
        followers.push(server.sync_learner(1));
        server.packet(followers[1], PacketKind::Ack, BEGIN, None);
    }

    let age = commit_beside_slow_disk(&mut server, period, |server, zxid| match role {
        Role::Leading => {
            // The sessions are too long to expire, so each zxid is that of a new one.
            server.connect_client_for(40_000);
            for follower in &followers {
                server.packet(*follower, PacketKind::Ack, zxid, None);
            }
        }
        Role::Observing => _ = server.packet(conn, PacketKind::Inform, zxid, record(zxid, 0)),
        _ => {
            server.propose(conn, zxid);
            server.packet(conn, PacketKind::Commit, zxid, None);
        }
    });
    (server, age)
}

/// Returns a transaction that sets the root's data to `len` bytes.
fn record(zxid: Zxid, len: usize) -> Option<Bytes> {
    let header = TxnHeader { session: SessionId(7), cxid: Xid(0), zxid, time: WallMs(0) };
    let data = Some(vec![0; len].into());
    let set = Txn::SetData { path: "/".into(), data, version: 1, reconfig: false };
    Some(txn::encode(&header, &set, None))
}

#[test]
fn no_role_serves_data_that_is_older_than_twice_sync_limit() {
    for role in [Role::Leading, Role::Following, Role::Observing] {
        for period in [3, 6, 9] {
            let (server, age) = serve_with_slow_disk(role, period);
            assert_eq!(age, 19, "{role:?}, {period} s");
            assert_eq!(server.falls_behind(), [(role, 2 * SYNC_LIMIT_MS, false)]);
            assert_eq!(server.disk_timeouts(), []);
        }
    }
}

#[test]
fn a_learner_stays_if_its_disk_keeps_up_and_leaves_if_it_hangs() {
    for role in [Role::Following, Role::Observing] {
        assert!(serve_with_slow_disk(role, 1).0.view().serving);
        let (hung, _) = serve_with_slow_disk(role, 11);
        assert_eq!(hung.disk_timeouts(), [(role, Phase::Broadcast, SYNC_LIMIT_MS)]);
    }
}

#[test]
fn only_committed_transactions_count_toward_the_memory_limit() {
    let (mut server, conn) = Server::serving_follower();
    server.disk_stalled = true;
    let zxids = (1..=8).map(|counter| Zxid::new(Epoch(1), counter));
    for zxid in zxids.clone() {
        server.packet(conn, PacketKind::Proposal, zxid, record(zxid, 32 << 20));
    }
    for zxid in zxids {
        server.wait_ms(0);
        assert!(server.view().serving, "before {zxid}");
        server.packet(conn, PacketKind::Commit, zxid, None);
    }

    assert_eq!(server.endpoint.deadline(), Some(server.now.mono));
    server.wait_ms(0);
    assert_eq!(server.falls_behind(), [(Role::Following, 0, true)]);
}

/// A commit that just misses a sync of 7 s waits for two, which is longer than syncLimit.
#[test]
fn a_leader_with_a_slow_disk_keeps_leading() {
    let (mut server, [one, two]) = Server::with_both_followers();
    server.disk_stalled = true;
    let mut syncing = None;
    for second in 0..30 {
        server.connect_client();
        for conn in [one, two] {
            server.packet(conn, PacketKind::Ack, Zxid::new(Epoch(1), second + 1), None);
        }
        if second % 7 == 0
            && let Some(through) = std::mem::replace(&mut syncing, server.written.take())
        {
            server.handle_input(Input::Persisted { through });
        }
        server.wait_ms(1000);
    }
    assert_eq!(server.disk_timeouts(), []);
    assert!(server.view().serving && server.view().last_processed > FIRST);
}

#[test]
fn a_joining_follower_blames_the_server_that_was_late() {
    let (mut server, conn) = Server::connected_to_leader();
    server.disk_stalled = true;
    server.begin_epoch(conn);
    server.wait_ms(INIT_LIMIT_MS);
    assert_eq!(server.disk_timeouts(), [(Role::Following, Phase::Discovery, INIT_LIMIT_MS)]);

    let (mut server, conn) = Server::connected_to_leader();
    server.begin_epoch(conn);
    server.wait_ms(INIT_LIMIT_MS);
    let silent = Event::RoleLeft { role: Role::Following, why: RoleExitReason::LeaderSilent };
    assert!(server.events.contains(&silent));
}

#[test]
fn a_new_leader_does_not_blame_its_followers_for_its_own_disk() {
    let mut server = Server::leading();
    server.disk_stalled = true;
    server.accept_follower(2);
    for _ in 0..INIT_LIMIT_MS / 1000 {
        server.wait_ms(1000);
    }
    assert_eq!(server.disk_timeouts(), [(Role::Leading, Phase::Discovery, INIT_LIMIT_MS)]);
}
