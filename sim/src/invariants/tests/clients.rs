//! Tests for the K invariants, which describe what clients observe.

use zablab_core::client::CallId;
use zablab_core::config::Precautions;
use zablab_core::trace::Event;
use zablab_core::tree::{AclKey, Database, Znode};
use zablab_core::types::{ConnId, MonoTime, ServerId, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::client::{CreateMode, CreateRequest, OpCode, Request, Response};
use zablab_core::wire::quorum::PacketKind;

use super::{CREATE, TestRun, after_one_write, recovered, z};
use crate::invariants::Invariant;
use crate::simulation::ids::ClientId;

/// The leader in [`after_one_write`].
const LEADER: i64 = 3;
/// The follower in [`after_one_write`].
const FOLLOWER: i64 = 2;
const CLIENT: u32 = 1;
const OTHER_CLIENT: u32 = 2;

#[test]
fn k6_detects_acknowledged_uncommitted_write() {
    let mut run = after_one_write();
    run.acknowledge_write(z(1, 2));
    run.assert_violations(&["K6"]);
}

/// The effect of M32, without the local violations: an acknowledged write is lost.
#[test]
fn k6_detects_lost_acknowledged_write() {
    let mut run = after_one_write();
    run.acknowledge_write(z(1, 1));
    run.truncate(2, Zxid::ZERO);
    run.lead(2, 2);
    run.adopt(2, 2);
    run.establish(2, 2);
    run.assert_violations(&["Z10", "Z11", "K6"]);
}

/// Returns a run with two committed writes, (1,1) and (1,2).
fn after_two_writes() -> TestRun {
    let mut run = after_one_write();
    run.write(LEADER, FOLLOWER, z(1, 2));
    run
}

#[test]
fn k1_detects_non_linearizable_writes() {
    let mut run = after_two_writes();
    run.start_write(CLIENT, 7);
    run.finish_write(7, z(1, 2));
    run.start_write(OTHER_CLIENT, 8);
    run.finish_write(8, z(1, 1));
    run.assert_violations(&["K1"]);
}

#[test]
fn k1_allows_any_order_of_concurrent_writes() {
    let mut run = after_two_writes();
    run.start_write(CLIENT, 7);
    run.start_write(OTHER_CLIENT, 8);
    run.finish_write(7, z(1, 2));
    run.finish_write(8, z(1, 1));
    run.assert_violations(&[]);
}

#[test]
fn k2_detects_reordered_replies() {
    let mut run = after_two_writes();
    run.start_write(CLIENT, 7);
    run.start_write(CLIENT, 8);
    run.finish_write(8, z(1, 2));
    run.finish_write(7, z(1, 2));
    run.assert_violations(&["K2"]);
}

#[test]
fn k2_detects_reordered_writes() {
    let mut run = after_two_writes();
    run.start_write(CLIENT, 7);
    run.start_write(CLIENT, 8);
    run.finish_write(7, z(1, 2));
    run.finish_write(8, z(1, 1));
    run.assert_violations(&["K4", "K2"]);
}

/// The client reconnects to a lagging server, so its second read sees an older state.
#[test]
fn k4_detects_decreasing_zxid() {
    let mut run = after_two_writes();
    let (client, read) = (ClientId(1), Request::Sync { path: "/a".into() });
    run.checker.on_client_connected(client, SessionId(5));
    run.checker.on_client_call(client, CallId(7), &read);
    run.finish_write(7, z(1, 2));
    run.checker.on_client_connected(client, SessionId(5));
    run.checker.on_client_call(client, CallId(8), &read);
    run.finish_write(8, z(1, 1));
    run.assert_violations(&["K4"]);
}

#[test]
fn k4_allows_lower_zxid_in_new_session() {
    let mut run = after_two_writes();
    let (client, read) = (ClientId(1), Request::Sync { path: "/a".into() });
    for (session, call, zxid) in [(5, 7, z(1, 2)), (6, 8, z(1, 1))] {
        run.checker.on_client_connected(client, SessionId(session));
        run.checker.on_client_call(client, CallId(call), &read);
        run.finish_write(call, zxid);
    }
    run.assert_violations(&[]);
}

#[test]
fn k8_detects_orphaned_ephemeral() {
    let mut run = TestRun::new();
    let mut state = Database::initial();
    let owner_session = 5;
    let znode = Znode::new(None, AclKey::OPEN, z(1, 1), WallMs(0), owner_session);
    state.tree.insert_loaded("/e".into(), znode).expect("the parent exists");
    let mut disk = recovered(z(1, 1), 1, 1);
    disk.database = Database { last_zxid: z(1, 1), ..state };
    run.crash(1);
    run.next().on_start(ServerId(1), &disk);
    run.assert_violations(&["K8", "Z17"]);
}

#[test]
fn k5_detects_stale_sync() {
    let mut run = after_two_writes();
    run.start_write(CLIENT, 7);
    run.finish_write(7, z(1, 2));
    run.checker.on_client_call(ClientId(2), CallId(8), &Request::Sync { path: "/".into() });
    run.finish_call(2, 8, z(1, 1), Response::Sync { path: "/".into() });
    run.assert_violations(&["K5"]);
}

/// Returns a run in which a sync misses a write of a later epoch.
fn after_sync_at_deposed_leader(sync_quorum: bool) -> TestRun {
    let mut run = after_one_write();
    run.elect(2, 3, 2, z(1, 1));
    run.write(2, 3, z(2, 1));
    run.checker =
        run.checker.with_precautions(Precautions { sync_quorum, ..Precautions::default() });
    run.start_write(CLIENT, 7);
    run.finish_write(7, z(2, 1));
    run.checker.on_client_call(ClientId(2), CallId(8), &Request::Sync { path: "/".into() });
    run.finish_call(2, 8, z(1, 1), Response::Sync { path: "/".into() });
    run
}

/// A deposed leader may miss a later epoch unless `sync_quorum` is set (ZOOKEEPER-1675).
#[test]
fn k5_allows_deposed_leader_without_sync_quorum() {
    after_sync_at_deposed_leader(false).assert_violations(&[]);
}

#[test]
fn k5_detects_deposed_leader_with_sync_quorum() {
    after_sync_at_deposed_leader(true).assert_violations(&["K5"]);
}

#[test]
fn k7_detects_duplicate_commit() {
    let mut run = after_one_write();
    for counter in [2, 3] {
        let (session, cxid, zxid) = (SessionId(5), Xid(4), z(1, counter));
        run.event(3, Event::Proposed { zxid, op: CREATE, session, cxid });
        run.write(LEADER, FOLLOWER, zxid);
    }
    run.assert_violations(&["K7"]);
}

#[test]
fn k9_detects_expiry_by_follower() {
    let mut run = after_one_write();
    run.event(2, Event::SessionExpired { session: SessionId(5) });
    run.assert_violations(&["K9"]);
}

#[test]
fn k9_detects_early_expiry() {
    let mut run = after_one_write();
    let session = SessionId(5);
    run.event(
        3,
        Event::SessionAttached { session, conn: ConnId(1), timeout_ms: 10_000, renewed: false },
    );
    run.next().on_time(MonoTime(20_000_000), MonoTime(0));
    run.event(3, Event::Requested { session, xid: Xid(1), op: CREATE, path: None });
    run.next().on_time(MonoTime(25_000_000), MonoTime(0));
    run.event(3, Event::SessionExpired { session });
    run.assert_violations(&["K9"]);
}

/// Lets server 2 answer a request, and leader 3 expire the session after half its timeout.
fn expire_soon_after_reply(run: &mut TestRun) {
    let (session, xid) = (SessionId(5), Xid(1));
    run.event(
        2,
        Event::SessionAttached { session, conn: ConnId(1), timeout_ms: 10_000, renewed: false },
    );
    run.next().on_time(MonoTime(20_000_000), MonoTime(0));
    run.event(2, Event::Requested { session, xid, op: CREATE, path: None });
    run.event(2, Event::Replied { session, xid, op: CREATE, zxid: z(1, 1), error: 0 });
    run.next().on_time(MonoTime(25_000_000), MonoTime(0));
    run.event(3, Event::SessionExpired { session });
}

#[test]
fn k9_detects_expiry_soon_after_reply_of_follower() {
    let mut run = after_one_write();
    run.sent(2, 3, PacketKind::Ping, Zxid::ZERO);
    run.received(3, 2, PacketKind::Ping, Zxid::ZERO);
    expire_soon_after_reply(&mut run);
    run.assert_violations(&["K9"]);
}

#[test]
fn k9_allows_expiry_while_report_is_in_flight() {
    let mut run = after_one_write();
    run.sent(2, 3, PacketKind::Ping, Zxid::ZERO);
    expire_soon_after_reply(&mut run);
    run.assert_violations(&[]);
}

/// The world reports a paused host as a disruption in which no step is late.
#[test]
fn k9_allows_a_pause_only_if_it_kept_the_leader_from_reading_the_report() {
    for (is_read, expected) in [(false, &[][..]), (true, &[Invariant::K9])] {
        let mut run = after_one_write();
        let (session, xid) = (SessionId(5), Xid(1));
        let attached =
            Event::SessionAttached { session, conn: ConnId(1), timeout_ms: 10_000, renewed: false };
        run.event(2, attached);
        run.next().on_time(MonoTime(20_000_000), MonoTime(0));
        run.event(2, Event::Requested { session, xid, op: CREATE, path: None });
        run.event(2, Event::Replied { session, xid, op: CREATE, zxid: z(1, 1), error: 0 });
        run.sent(2, 3, PacketKind::Ping, Zxid::ZERO);
        if is_read {
            run.received(3, 2, PacketKind::Ping, Zxid::ZERO);
        }

        run.next().on_time(MonoTime(25_000_000), MonoTime(25_000_000));
        run.checker.set_last_late_step(MonoTime(0));
        run.event(3, Event::SessionExpired { session });
        let found: Vec<_> = run.checker.violations().iter().map(|it| it.invariant).collect();
        assert_eq!(found, expected);
    }
}

#[test]
fn k9_allows_deposed_leader_to_propose_expiry() {
    let mut run = after_one_write();
    run.accept(1, 1);
    run.append(1, z(1, 1));
    run.elect(2, 1, 2, z(1, 1));
    expire_soon_after_reply(&mut run);
    run.assert_violations(&[]);
}

#[test]
fn k9_detects_reply_in_closed_session() {
    let mut run = after_one_write();
    let (session, op, zxid) = (SessionId(5), OpCode::CloseSession.to_wire(), z(1, 2));
    run.append(3, zxid);
    run.append(2, zxid);
    run.acked(3, 3, zxid);
    run.acked(3, 2, zxid);
    run.commit(3, zxid);
    run.event(3, Event::Applied { zxid, op, session, error: 0 });
    run.event(3, Event::Replied { session, xid: Xid(1), op, zxid, error: 0 });
    run.event(3, Event::Replied { session, xid: Xid(2), op: CREATE, zxid, error: 0 });
    run.assert_violations(&["K9"]);
}

/// Starts a sequential create. The client id equals the call id.
fn call_sequential_create(run: &mut TestRun, call: u32) {
    let flags = CreateMode::PersistentSequential.to_wire();
    let create = CreateRequest { path: "/n-".into(), data: None, acl: Vec::new(), flags };
    run.checker.on_client_call(ClientId(call), CallId(call.into()), &Request::Create(create));
}

fn return_sequential_create(run: &mut TestRun, call: u32, zxid: Zxid, path: &str) {
    run.finish_call(call, call.into(), zxid, Response::Create { path: path.into() });
}

#[test]
fn k11_detects_reused_sequence_number() {
    let mut run = after_two_writes();
    call_sequential_create(&mut run, 7);
    call_sequential_create(&mut run, 8);
    return_sequential_create(&mut run, 8, z(1, 2), "/n-0000000001");
    return_sequential_create(&mut run, 7, z(1, 1), "/n-0000000000");
    run.write(LEADER, FOLLOWER, z(1, 3));
    call_sequential_create(&mut run, 9);
    // The prefix differs on purpose: all children of a znode share one counter.
    return_sequential_create(&mut run, 9, z(1, 3), "/m-0000000001");
    run.assert_violations(&["K11"]);
}
