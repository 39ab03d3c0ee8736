//! Tests for the L invariants.

use zablab_core::storage::Write;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{Epoch, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::{TestRun, after_one_write, record, z};

#[test]
fn l1_leaderinfo_before_acceptedepoch() {
    let mut run = TestRun::new();
    run.role(3, Role::Leading);
    run.event(3, Event::EpochProposed { epoch: Epoch(1) });
    run.issue(3, Write::SetAcceptedEpoch(Epoch(1)));
    run.sent(3, 2, PacketKind::LeaderInfo, z(1, 0));
    run.assert_violations(&["L1"]);
}

#[test]
fn l1_ackepoch_before_acceptedepoch() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.received(2, 3, PacketKind::LeaderInfo, z(1, 0));
    run.issue(2, Write::SetAcceptedEpoch(Epoch(1)));
    run.sent(2, 3, PacketKind::AckEpoch, Zxid::ZERO);
    run.assert_violations(&["L1"]);
}

/// M14: the history is durable, but currentEpoch is not.
#[test]
fn l2_ack_newleader_before_currentepoch() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.promise(2, 3, 1, Zxid::ZERO);
    run.issue(2, Write::SetCurrentEpoch(Epoch(1)));
    run.sent(2, 3, PacketKind::Ack, z(1, 0));
    run.assert_violations(&["L2"]);
}

/// M01 and M02 together: the follower writes its epoch and sends its ACK before syncing its log.
#[test]
fn l2_l3_epoch_and_ack_before_the_history() {
    let mut run = TestRun::new();
    run.accept(3, 1);
    run.append(3, z(1, 1));
    run.lead(3, 2);
    run.promise(2, 3, 2, Zxid::ZERO);
    run.adopt(2, 2);
    run.issue(2, record(z(1, 1)));
    run.sent(2, 3, PacketKind::Ack, z(2, 0));
    run.assert_violations(&["L3", "L2"]);
}

/// Server 1 receives LEADERINFO, crashes before promising, and later leads the same epoch number.
#[test]
fn l3_distinguishes_own_epoch_from_former_leaders() {
    let mut run = TestRun::new();
    run.accept(3, 1);
    run.append(3, z(1, 1));
    run.lead(3, 2);
    run.role(1, Role::Looking);
    run.role(1, Role::Following);
    run.received(1, 3, PacketKind::LeaderInfo, z(2, 0));
    run.crash(1);
    run.start(1, Zxid::ZERO, 0, 0);
    run.lead(1, 2);
    run.adopt(1, 2);
    run.crash(1);
    run.start(1, Zxid::ZERO, 2, 2);
    run.assert_violations(&[]);
}

#[test]
fn l4_ack_before_record_is_durable() {
    let mut run = after_one_write();
    run.append(3, z(1, 2));
    run.issue(2, record(z(1, 2)));
    run.sent(2, 3, PacketKind::Ack, z(1, 2));
    run.assert_violations(&["L4"]);
}

/// M33: the leader counts its own ACK before the fsync.
#[test]
fn l4_leader_self_ack_before_record_is_durable() {
    let mut run = after_one_write();
    run.issue(3, record(z(1, 2)));
    run.acked(3, 3, z(1, 2));
    run.assert_violations(&["L4"]);
}

/// M29: an observer's ACK completes the quorum. Two voters have the record, so Z10 still holds.
#[test]
fn l5_commit_without_a_quorum() {
    let mut run = after_one_write();
    run.append(3, z(1, 2));
    run.append(2, z(1, 2));
    run.acked(3, 3, z(1, 2));
    run.acked(3, 4, z(1, 2));
    run.commit(3, z(1, 2));
    run.assert_violations(&["L5"]);
}

/// M31: the leader commits out of order.
#[test]
fn l5_commit_out_of_order() {
    let mut run = after_one_write();
    for zxid in [z(1, 2), z(1, 3)] {
        for id in [3, 2] {
            run.append(id, zxid);
            run.acked(3, id, zxid);
        }
    }
    run.commit(3, z(1, 3));
    run.assert_violations(&["L5"]);
}

#[test]
fn l5_commit_sent_before_quorum() {
    let mut run = after_one_write();
    run.append(3, z(1, 2));
    run.sent(3, 2, PacketKind::Commit, z(1, 2));
    run.assert_violations(&["L5"]);
}

#[test]
fn l6_epoch_decreases() {
    let mut run = TestRun::new();
    run.accept(1, 2);
    run.accept(1, 1);
    run.assert_violations(&["L6"]);
}

#[test]
fn l6_currentepoch_above_acceptedepoch() {
    let mut run = TestRun::new();
    run.adopt(1, 1);
    run.assert_violations(&["L6"]);
}

#[test]
fn l6_log_ahead_of_acceptedepoch() {
    let mut run = TestRun::new();
    run.append(1, z(1, 1));
    run.assert_violations(&["L6"]);
}

/// M34: a follower accepts an epoch below its acceptedEpoch.
#[test]
fn l7_ack_to_stale_leader() {
    let mut run = TestRun::new();
    run.accept(2, 5);
    run.lead(3, 4);
    run.received(2, 3, PacketKind::LeaderInfo, z(4, 0));
    run.sent(2, 3, PacketKind::AckEpoch, Zxid::ZERO);
    run.assert_violations(&["L7"]);
}

/// M06: the tree is retained across roles without applying the end of the log.
#[test]
fn l8_vote_and_ackepoch_report_stale_zxid() {
    let mut run = after_one_write();
    run.append(2, z(1, 2));
    run.vote(2, z(1, 1), 1);
    run.assert_violations(&["L8"]);
    let mut run = after_one_write();
    run.append(2, z(1, 2));
    run.lead(3, 2);
    run.promise(2, 3, 2, z(1, 1));
    run.assert_violations(&["L8"]);
}
