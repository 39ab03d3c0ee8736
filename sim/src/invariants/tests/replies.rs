//! Tests for the parts of K2 and K7 that span a reconnect, or concern pipelined writes.

use zablab_core::client::CallId;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ConnId, ServerId, Xid, Zxid};
use zablab_core::wire::client::{ErrorCode, OpCode};
use zablab_core::wire::quorum::PacketKind;

use super::{CREATE, SESSION, TestRun, after_one_write, z};
use crate::simulation::ids::ClientId;

/// The leader in [`after_one_write`].
const LEADER: i64 = 3;
/// The follower in [`after_one_write`].
const FOLLOWER: i64 = 2;

impl TestRun {
    fn attach(&mut self, id: i64) {
        let conn = ConnId(self.step);
        let timeout_ms = 10_000;
        self.event(
            id,
            Event::SessionAttached { session: SESSION, conn, timeout_ms, renewed: true },
        );
        self.checker.on_client_connected(ClientId(1), SESSION);
    }

    fn request(&mut self, id: i64, xid: i32, op: OpCode) {
        let op = op.to_wire();
        self.event(id, Event::Requested { session: SESSION, xid: Xid(xid), op, path: None });
    }

    /// Lets a server receive a write, and the leader propose it.
    fn submit(&mut self, id: i64, xid: i32, zxid: Zxid) {
        self.request(id, xid, OpCode::Create);
        if id != LEADER {
            self.sent(id, LEADER, PacketKind::Request, Zxid::ZERO);
            self.received(LEADER, id, PacketKind::Request, Zxid::ZERO);
        }
        self.event(LEADER, Event::Proposed { zxid, op: CREATE, session: SESSION, cxid: Xid(xid) });
    }

    fn reply(&mut self, id: i64, xid: i32, op: OpCode, zxid: Zxid) {
        let op = op.to_wire();
        self.event(id, Event::Replied { session: SESSION, xid: Xid(xid), op, zxid, error: 0 });
    }

    /// Commits and applies a transaction, and lets a server answer the write `xid` with it.
    fn answer_write(&mut self, id: i64, xid: i32, zxid: Zxid) {
        self.write(LEADER, FOLLOWER, zxid);
        self.reply(id, xid, OpCode::Create, zxid);
    }

    fn violated(&self) -> Vec<&'static str> {
        self.checker.violations().iter().map(|violation| violation.invariant.id()).collect()
    }
}

/// Returns a run in which (1,2) has gone through `first`, and then (1,3) through `second` with the
/// same xid. Neither is committed.
fn after_reused_xid(first: i64, second: i64) -> TestRun {
    let mut run = after_one_write();
    run.attach(first);
    run.submit(first, 1, z(1, 2));
    run.attach(second);
    run.submit(second, 1, z(1, 3));
    run
}

/// The server then forwards a createSession, which has no `Requested` event.
#[test]
fn k7_forgets_a_write_that_ended_its_servers_role() {
    let mut run = after_one_write();
    run.attach(FOLLOWER);
    run.request(FOLLOWER, 2, OpCode::Create);
    run.event(
        FOLLOWER,
        Event::RoleChanged { role: Role::Following, leader: Some(ServerId(LEADER)) },
    );
    run.sent(FOLLOWER, LEADER, PacketKind::Request, Zxid::ZERO);

    run.attach(FOLLOWER);
    for (xid, zxid) in [(1, z(1, 2)), (2, z(1, 3))] {
        run.submit(FOLLOWER, xid, zxid);
        run.answer_write(FOLLOWER, xid, zxid);
    }
    assert!(!run.violated().contains(&"K7"), "{:?}", run.checker.violations());
}

#[test]
fn k7_allows_a_reused_xid_that_gets_its_own_result() {
    for server in [LEADER, FOLLOWER] {
        let mut run = after_reused_xid(server, server);
        run.write(LEADER, FOLLOWER, z(1, 2));
        run.answer_write(server, 1, z(1, 3));
        run.assert_violations(&[]);
    }
}

#[test]
fn k7_allows_a_read_with_the_xid_of_a_write_that_outlasted_a_stall() {
    let mut run = after_one_write();
    run.attach(LEADER);
    run.checker.set_stalled(ServerId(LEADER), true);
    run.request(LEADER, 1, OpCode::Create);
    run.attach(LEADER);
    let zxid = z(1, 2);
    run.event(LEADER, Event::Proposed { zxid, op: CREATE, session: SESSION, cxid: Xid(1) });
    run.checker.set_stalled(ServerId(LEADER), false);

    run.request(LEADER, 1, OpCode::GetData);
    run.write(LEADER, FOLLOWER, zxid);
    run.reply(LEADER, 1, OpCode::GetData, zxid);
    assert!(!run.violated().contains(&"K7"), "{:?}", run.checker.violations());
}

#[test]
fn k7_detects_the_result_of_a_write_from_an_earlier_connection() {
    for server in [LEADER, FOLLOWER] {
        let mut run = after_reused_xid(server, server);
        run.answer_write(server, 1, z(1, 2));
        assert_eq!(run.violated(), ["K7"], "server {server}");
    }
}

#[test]
fn k7_exempts_a_write_through_another_server_and_ignores_its_result() {
    let mut run = after_reused_xid(LEADER, FOLLOWER);
    run.start_write(1, 7);
    run.answer_write(FOLLOWER, 1, z(1, 2));
    run.finish_write(7, z(1, 2));
    assert!(run.checker.is_misanswered(CallId(7)));
    run.assert_violations(&[]);
}

#[test]
fn k7_exempts_a_write_from_an_earlier_role() {
    let mut run = after_one_write();
    run.attach(FOLLOWER);
    run.submit(FOLLOWER, 1, z(1, 2));
    run.role(FOLLOWER, Role::Following);
    run.attach(FOLLOWER);
    run.submit(FOLLOWER, 1, z(1, 3));
    run.answer_write(FOLLOWER, 1, z(1, 2));
    assert!(!run.violated().contains(&"K7"));
}

#[test]
fn k7_exempts_the_shift_that_follows_an_exempt_reply() {
    let mut run = after_reused_xid(LEADER, FOLLOWER);
    run.answer_write(FOLLOWER, 1, z(1, 2));
    run.attach(FOLLOWER);
    run.submit(FOLLOWER, 1, z(1, 4));
    run.answer_write(FOLLOWER, 1, z(1, 3));
    run.assert_violations(&[]);
}

#[test]
fn k7_does_not_exempt_another_xid_through_another_server() {
    let mut run = after_one_write();
    run.attach(LEADER);
    run.submit(LEADER, 1, z(1, 2));
    run.attach(FOLLOWER);
    run.submit(FOLLOWER, 2, z(1, 3));
    run.answer_write(FOLLOWER, 2, z(1, 2));
    run.assert_violations(&["K7"]);
}

#[test]
fn k7_detects_a_commit_after_that_of_a_later_connection() {
    let mut run = after_one_write();
    run.attach(FOLLOWER);
    run.attach(LEADER);
    run.submit(LEADER, 1, z(1, 2));
    run.submit(FOLLOWER, 2, z(1, 3));
    run.write(LEADER, FOLLOWER, z(1, 2));
    run.write(LEADER, FOLLOWER, z(1, 3));
    assert_eq!(run.violated(), ["K7"]);
}

#[test]
fn k7_detects_a_sync_that_an_earlier_sync_answers() {
    let violated_after = |packets| {
        let mut run = after_one_write();
        for _ in 0..2 {
            run.attach(FOLLOWER);
            run.request(FOLLOWER, 1, OpCode::Sync);
        }
        for _ in 0..packets {
            run.received(FOLLOWER, LEADER, PacketKind::Sync, Zxid::ZERO);
        }
        run.reply(FOLLOWER, 1, OpCode::Sync, z(1, 1));
        run.violated()
    };
    assert_eq!(violated_after(1), ["K7"]);
    assert_eq!(violated_after(2), [""; 0]);
}

#[test]
fn k2_detects_a_read_that_overtakes_a_write_on_the_same_server() {
    let overtaking = |write_at, read_at| {
        let mut run = after_one_write();
        run.attach(write_at);
        run.submit(write_at, 1, z(1, 2));
        run.attach(read_at);
        run.request(read_at, 2, OpCode::Exists);
        run.reply(read_at, 2, OpCode::Exists, z(1, 1));
        run
    };
    overtaking(LEADER, LEADER).assert_violations(&["K2"]);
    assert_eq!(overtaking(FOLLOWER, FOLLOWER).violated(), ["K2"]);
    assert_eq!(overtaking(LEADER, FOLLOWER).violated(), [""; 0]);
}

#[test]
fn a_deferred_reply_must_have_the_zxid_of_its_own_write() {
    for (zxid, violated) in [(z(1, 2), &[][..]), (z(1, 3), &["K7"])] {
        let mut run = after_one_write();
        run.attach(FOLLOWER);
        run.submit(FOLLOWER, 1, z(1, 2));
        run.submit(FOLLOWER, 2, z(1, 3));
        run.write(LEADER, FOLLOWER, z(1, 2));
        run.write(LEADER, FOLLOWER, z(1, 3));
        run.reply(FOLLOWER, 1, OpCode::Create, zxid);
        assert_eq!(run.violated(), violated);
    }
}

/// Returns a run in which a follower has forwarded two writes of one connection.
fn after_two_forwarded_writes() -> TestRun {
    let mut run = after_one_write();
    run.attach(FOLLOWER);
    run.submit(FOLLOWER, 1, z(1, 2));
    run.submit(FOLLOWER, 2, z(1, 3));
    run
}

impl TestRun {
    /// Commits a transaction, and lets the leader apply it with this outcome.
    fn finish_with(&mut self, zxid: Zxid, outcome: ErrorCode) {
        for id in [LEADER, FOLLOWER] {
            self.append(id, zxid);
            self.acked(LEADER, id, zxid);
        }
        self.commit(LEADER, zxid);
        let error = outcome.to_wire();
        self.event(LEADER, Event::Applied { zxid, op: CREATE, session: SESSION, error });
    }
}

#[test]
fn k2_allows_a_write_after_one_that_failed_by_its_own_fault() {
    let mut run = after_two_forwarded_writes();
    run.finish_with(z(1, 2), ErrorCode::NodeExists);
    run.finish_with(z(1, 3), ErrorCode::Ok);
    assert_eq!(run.violated(), [""; 0]);
}

#[test]
fn k2_rejects_a_write_after_one_that_failed_because_of_its_session() {
    let mut run = after_two_forwarded_writes();
    run.finish_with(z(1, 2), ErrorCode::SessionMoved);
    run.finish_with(z(1, 3), ErrorCode::Ok);
    run.assert_violations(&["K2"]);
}

#[test]
fn k2_rejects_a_write_after_one_that_was_dropped() {
    let mut run = after_one_write();
    run.attach(FOLLOWER);
    run.request(FOLLOWER, 1, OpCode::Create);
    run.submit(FOLLOWER, 2, z(1, 2));
    run.finish_with(z(1, 2), ErrorCode::Ok);
    assert_eq!(run.violated(), ["K2"]);
}
