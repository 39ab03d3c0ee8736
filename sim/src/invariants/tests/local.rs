//! Tests for the L invariants.

use expect_test::expect;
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
    run.assert_violations(expect![[r#"
        L1 violated at step 7: server 3 sent LEADERINFO for epoch 1 before its
            acceptedEpoch was durable (on disk: 0)
            Sentences: ending.promise ending.L1
    "#]]);
}

#[test]
fn l1_ackepoch_before_acceptedepoch() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.received(2, 3, PacketKind::LeaderInfo, z(1, 0));
    run.issue(2, Write::SetAcceptedEpoch(Epoch(1)));
    run.sent(2, 3, PacketKind::AckEpoch, Zxid::ZERO);
    run.assert_violations(expect![[r#"
        L1 violated at step 11: server 2 sent ACKEPOCH for epoch 1 before its
            acceptedEpoch was durable (on disk: 0)
            Sentences: ending.promise ending.L1
    "#]]);
}

/// M14: the history is durable, but currentEpoch is not.
#[test]
fn l2_ack_newleader_before_currentepoch() {
    let mut run = TestRun::new();
    run.lead(3, 1);
    run.promise(2, 3, 1, Zxid::ZERO);
    run.issue(2, Write::SetCurrentEpoch(Epoch(1)));
    run.sent(2, 3, PacketKind::Ack, z(1, 0));
    run.assert_violations(expect![[r#"
        L2 violated at step 18: server 2 acknowledged NEWLEADER of epoch 1 to 3 before
            its currentEpoch was durable (on disk: 0)
            Sentences: ending.atRisk ending.L2
    "#]]);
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
    run.assert_violations(expect![[r#"
        L3 violated at step 22: server 2 wrote currentEpoch 2 before the epoch's history
            up to (1,1) was durable (last durable zxid: (0,0))
            Sentences: ending.election ending.L3
        L2 violated at step 24: server 2 acknowledged NEWLEADER of epoch 2 to 3 before
            the epoch's history up to (1,1) was durable (last durable zxid: (0,0))
            Sentences: ending.atRisk ending.L2
    "#]]);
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
    run.assert_violations(expect![[r#""#]]);
}

#[test]
fn l4_ack_before_record_is_durable() {
    let mut run = after_one_write();
    run.append(3, z(1, 2));
    run.issue(2, record(z(1, 2)));
    run.sent(2, 3, PacketKind::Ack, z(1, 2));
    run.assert_violations(expect![[r#"
        L4 violated at step 40: server 2 acknowledged (1,2) to 3 before its log record
            was durable (last durable zxid: (1,1))
            Sentences: ending.atRisk ending.L4
    "#]]);
}

/// M33: the leader counts its own ACK before the fsync.
#[test]
fn l4_leader_self_ack_before_record_is_durable() {
    let mut run = after_one_write();
    run.issue(3, record(z(1, 2)));
    run.acked(3, 3, z(1, 2));
    run.assert_violations(expect![[r#"
        L4 violated at step 38: server 3 acknowledged (1,2) to itself before its log
            record was durable (last durable zxid: (1,1))
            Sentences: ending.atRisk ending.L4
    "#]]);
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
    run.assert_violations(expect![[r#"
        L5 violated at step 43: leader 3 committed (1,2) before a quorum of 3 voters
            acknowledged it (only [3, 4] did)
            Sentences: ending.atRisk ending.L5
    "#]]);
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
    run.assert_violations(expect![[r#"
        L5 violated at step 49: leader 3 committed (1,3) before its predecessor (1,2)
            Sentences: ending.atRisk ending.L5
    "#]]);
}

#[test]
fn l5_commit_sent_before_quorum() {
    let mut run = after_one_write();
    run.append(3, z(1, 2));
    run.sent(3, 2, PacketKind::Commit, z(1, 2));
    run.assert_violations(expect![[r#"
        L5 violated at step 39: leader 3 sent COMMIT of (1,2) to 2 before committing
            locally
            Sentences: ending.atRisk ending.L5
    "#]]);
}

#[test]
fn l6_epoch_decreases() {
    let mut run = TestRun::new();
    run.accept(1, 2);
    run.accept(1, 1);
    run.assert_violations(expect![[r#"
        L6 violated at step 7: server 1 decreased acceptedEpoch from 2 to 1
            Sentences: ending.promise ending.L6
    "#]]);
}

#[test]
fn l6_currentepoch_above_acceptedepoch() {
    let mut run = TestRun::new();
    run.adopt(1, 1);
    run.assert_violations(expect![[r#"
        L6 violated at step 5: server 1 wrote currentEpoch 1, which exceeds its durable
            acceptedEpoch 0
            Sentences: ending.promise ending.L6
    "#]]);
}

#[test]
fn l6_log_ahead_of_acceptedepoch() {
    let mut run = TestRun::new();
    run.append(1, z(1, 1));
    run.assert_violations(expect![[r#"
        L6 violated at step 5: server 1 logged (1,1), but its durable acceptedEpoch is 0
            Sentences: ending.promise ending.L6
    "#]]);
}

/// M34: a follower accepts an epoch below its acceptedEpoch.
#[test]
fn l7_ack_to_stale_leader() {
    let mut run = TestRun::new();
    run.accept(2, 5);
    run.lead(3, 4);
    run.received(2, 3, PacketKind::LeaderInfo, z(4, 0));
    run.sent(2, 3, PacketKind::AckEpoch, Zxid::ZERO);
    run.assert_violations(expect![[r#"
        L7 violated at step 12: server 2 sent ACKEPOCH to leader 3 of epoch 4 after
            accepting epoch 5
            Sentences: ending.promise ending.L7
    "#]]);
}

/// M06: the tree is retained across roles without applying the end of the log.
#[test]
fn l8_vote_and_ackepoch_report_stale_zxid() {
    let mut run = after_one_write();
    run.append(2, z(1, 2));
    run.vote(2, z(1, 1), 1);
    run.assert_violations(expect![[r#"
        L8 violated at step 39: server 2 voted for itself with (1,1) in epoch 1, but its
            disk has (1,2) in epoch 1
            Sentences: ending.election ending.L8
    "#]]);
    let mut run = after_one_write();
    run.append(2, z(1, 2));
    run.lead(3, 2);
    run.promise(2, 3, 2, z(1, 1));
    run.assert_violations(expect![[r#"
        L8 violated at step 50: server 2 reported (1,1) as its last transaction in
            ACKEPOCH, but its log ends with (1,2)
            Sentences: ending.election ending.L8
    "#]]);
}
