//! Tests for the Z invariants.

use bytes::Bytes;
use zablab_core::quorum::Quorums;
use zablab_core::storage::{FileId, StorageDir, Write};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{Epoch, ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::{CREATE, Checker, LIMITS, SESSION, TestRun, VOTERS, after_one_write, record, z};
use crate::simulation::disk::DeletedRecord;

#[test]
fn z1_two_leaders_of_one_epoch() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.adopt(3, 1);
    run.establish(3, 1);
    run.lead(2, 1);
    run.adopt(2, 1);
    run.establish(2, 1);
    run.assert_violations(&["Z1"]);
}

/// M13: the leader loses its own promise in a crash, and so reuses the epoch.
#[test]
fn z2_one_epoch_promised_to_two_leaders() {
    let mut run = TestRun::new();
    for follower in [2, 1] {
        run.role(3, Role::Looking);
        run.role(3, Role::Leading);
        run.event(3, Event::EpochProposed { epoch: Epoch(1) });
        run.role(follower, Role::Following);
        run.received(follower, 3, PacketKind::LeaderInfo, z(1, 0));
        run.accept(follower, 1);
        run.sent(follower, 3, PacketKind::AckEpoch, Zxid::ZERO);
        run.received(3, follower, PacketKind::AckEpoch, Zxid::ZERO);
        run.crash(3);
        run.start(3, Zxid::ZERO, 0, 0);
    }
    run.assert_violations(&["Z2"]);
}

#[test]
fn z2_repeated_promise_does_not_count() {
    let mut run = TestRun::new();
    run.checker.has_extended_faults = true;
    run.role(3, Role::Leading);
    run.received(3, 1, PacketKind::FollowerInfo, Zxid::ZERO);
    run.event(3, Event::EpochProposed { epoch: Epoch(1) });
    run.accept(3, 1);
    run.received(3, 2, PacketKind::AckEpoch, Zxid::ZERO);
    run.event(3, Event::HistoryAdopted { epoch: Epoch(1), last: Zxid::ZERO });
    let found = run.checker.violations().iter().map(ToString::to_string).collect::<String>();
    assert!(found.contains("began epoch 1 without a quorum of new promises"), "{found}");
}

/// An epoch may be announced twice if no server promised it the first time.
#[test]
fn z2_allows_reusing_epoch_without_promises() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.sent(3, 2, PacketKind::LeaderInfo, z(1, 0));
    run.crash(3);
    run.elect(2, 1, 1, Zxid::ZERO);
    run.assert_violations(&[]);
}

#[test]
fn z3_detects_skipped_transaction() {
    let mut run = TestRun::new();
    run.elect(3, 2, 1, Zxid::ZERO);
    for zxid in [z(1, 1), z(1, 2)] {
        for id in [3, 2] {
            run.append(id, zxid);
            run.acked(3, id, zxid);
        }
        run.commit(3, zxid);
    }
    run.apply(2, z(1, 2));
    run.assert_violations(&["Z3"]);
}

/// Two halves of an ensemble commit different successors of one transaction. L5 and Z11 fail too,
/// because no quorum acknowledged the second one.
#[test]
fn z3_detects_diverging_commits() {
    let mut run = after_one_write();
    run.lead(1, 2);
    run.adopt(1, 2);
    run.append(1, z(2, 1));
    run.establish(1, 2);
    run.acked(1, 1, z(2, 1));
    run.commit(1, z(2, 1));
    run.apply(1, z(2, 1));
    run.assert_violations(&["Z11", "L5", "Z3"]);
}

#[test]
fn z4_delivered_before_it_is_committed() {
    let mut run = after_one_write();
    run.append(3, z(1, 2));
    run.append(2, z(1, 2));
    run.apply(2, z(1, 2));
    run.assert_violations(&["Z4"]);
}

#[test]
fn z4_delivered_twice() {
    let mut run = after_one_write();
    run.apply(2, z(1, 1));
    run.assert_violations(&["Z4"]);
}

#[test]
fn z4_never_proposed() {
    let mut run = after_one_write();
    run.apply(2, z(1, 2));
    run.assert_violations(&["Z4"]);
}

#[test]
fn z10_detects_truncated_committed_transaction() {
    let mut run = after_one_write();
    run.truncate(2, Zxid::ZERO);
    run.assert_violations(&["Z10"]);
}

/// Data lost by wiping a disk is not a protocol violation.
#[test]
fn z10_ignores_wiped_disk() {
    let mut run = after_one_write();
    run.crash(2);
    run.checker.on_wiped(ServerId(2));
    run.start(2, Zxid::ZERO, 0, 0);
    run.assert_violations(&[]);
}

#[test]
fn z11_detects_leader_missing_committed_transaction() {
    let mut run = after_one_write();
    run.lead(1, 2);
    run.adopt(1, 2);
    run.establish(1, 2);
    run.assert_violations(&["Z11"]);
}

#[test]
fn z13_detects_different_predecessors() {
    let mut run = TestRun::new();
    run.accept(1, 2);
    run.accept(2, 2);
    run.append(1, z(1, 1));
    run.append(1, z(2, 1));
    run.append(2, z(2, 1));
    run.assert_violations(&["Z13"]);
}

#[test]
fn z14_detects_zxid_with_different_content() {
    let mut run = TestRun::new();
    run.accept(1, 1);
    run.accept(2, 1);
    run.append(1, z(1, 1));
    run.persist(2, Write::Append { zxid: z(1, 1), record: Bytes::from_static(b"another") });
    run.assert_violations(&["Z14"]);
}

#[test]
fn z15_detects_log_gap() {
    let mut run = after_one_write();
    run.append(3, z(1, 3));
    run.assert_violations(&["Z15"]);
}

/// Similar to M02: the follower serves after UPTODATE without applying the synchronized history.
#[test]
fn z16_detects_reply_before_history_is_applied() {
    let mut run = TestRun::new();
    run.elect(3, 1, 1, Zxid::ZERO);
    run.write(3, 1, z(1, 1));
    run.lead(3, 2);
    run.promise(2, 3, 2, Zxid::ZERO);
    run.adopt(3, 2);
    run.append(2, z(1, 1));
    run.follow(2, 3, 2);
    run.establish(3, 2);
    run.up_to_date(2, 3);
    let (session, xid) = (SessionId(5), Xid(1));
    run.event(2, Event::Replied { session, xid, op: 4, zxid: z(2, 0), error: 0 });
    run.assert_violations(&["Z16"]);
}

#[test]
fn z17_detects_lost_durable_write() {
    let mut run = TestRun::new();
    run.accept(1, 1);
    run.append(1, z(1, 1));
    run.crash(1);
    run.start(1, Zxid::ZERO, 1, 0);
    run.assert_violations(&["Z17"]);
}

/// Writes survive a crash in order, so the second cannot survive without the first.
#[test]
fn z17_detects_writes_surviving_out_of_order() {
    let mut run = TestRun::new();
    run.accept(1, 1);
    run.issue(1, record(z(1, 1)));
    run.issue(1, Write::SetCurrentEpoch(Epoch(1)));
    run.crash(1);
    run.start(1, Zxid::ZERO, 1, 1);
    run.assert_violations(&["Z17"]);
}

/// The ACK that completes a leader's quorum is delayed. Meanwhile its sender has committed a write
/// in a later epoch under another leader.
#[test]
fn z11_allows_late_established_leader() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.promise(2, 3, 1, Zxid::ZERO);
    run.adopt(3, 1);
    run.follow(2, 3, 1);
    run.elect(1, 2, 2, Zxid::ZERO);
    run.write(1, 2, z(2, 1));
    run.acknowledge_write(z(2, 1));
    run.establish(3, 1);
    run.assert_violations(&[]);
}

/// A recording can begin with servers whose recovered histories do not overlap.
#[test]
fn z3_in_a_recording_begins_at_the_first_known_transaction() {
    let mut checker = Checker::new(Quorums::majority(VOTERS.map(ServerId)), LIMITS);
    checker.restrict_to_recording();
    let mut run = TestRun { checker, step: 0, ticket: 0 };
    run.start(1, z(1, 1), 1, 1);
    run.start(2, z(1, 3), 1, 1);
    run.start(3, z(1, 3), 1, 1);
    run.elect(3, 2, 2, z(1, 3));
    run.promise(1, 3, 2, z(1, 1));
    run.append(1, z(1, 2));
    run.append(1, z(1, 3));
    run.follow(1, 3, 2);
    run.up_to_date(1, 3);
    run.apply(1, z(1, 2));
    run.apply(1, z(1, 3));
    assert_eq!(run.checker.violations(), []);
    run.write(3, 2, z(2, 1));
    run.write(3, 2, z(2, 2));
    run.apply(1, z(2, 2));
    assert_eq!(run.checker.violations()[0].invariant, super::Invariant::Z3);
}

#[test]
fn z8_proposal_in_another_epoch() {
    let mut run = after_one_write();
    run.event(3, Event::Proposed { zxid: z(2, 0), op: CREATE, session: SESSION, cxid: Xid(1) });
    run.assert_violations(&["Z8"]);
}

#[test]
fn z17_record_deleted_without_a_copy() {
    let mut run = after_one_write();
    let file = FileId { folder: StorageDir::Log, name: "log.100000001".to_owned() };
    run.next().on_record_deleted(ServerId(2), &DeletedRecord { file, zxid: z(1, 1) });
    run.assert_violations(&["Z17"]);
}
