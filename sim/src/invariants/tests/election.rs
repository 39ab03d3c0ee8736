//! Tests for two invariants of elections: no change to a worse vote (E2), and no endless one (E5).

use zablab_core::types::MonoTime;

use super::*;

/// Returns the invariants violated when server 1 changes its vote. A vote is (leader, epoch, zxid).
fn violations_for_vote_change(from: (i64, u32, Zxid), to: (i64, u32, Zxid)) -> Vec<Invariant> {
    let mut run = TestRun::new();
    let round = ElectionEpoch(1);
    run.event(1, Event::ElectionStarted { round });
    for (leader, epoch, zxid) in [from, to] {
        let (leader, peer_epoch) = (ServerId(leader), Epoch(epoch));
        let vote = Vote { leader, zxid, election_epoch: round, peer_epoch };
        run.event(1, Event::VoteChanged { vote, reason: VoteReason::Zxid });
    }
    run.checker.violations().iter().map(|violation| violation.invariant).collect()
}

#[test]
fn e2_detects_change_to_worse_vote() {
    for (worse, better) in [
        ((3, 1, z(1, 9)), (2, 2, z(1, 5))),
        ((3, 1, z(1, 5)), (2, 1, z(1, 9))),
        ((2, 1, z(1, 5)), (3, 1, z(1, 5))),
    ] {
        assert_eq!(violations_for_vote_change(worse, better), []);
        assert_eq!(violations_for_vote_change(better, worse), [Invariant::E2]);
    }
}

#[test]
fn e5_detects_a_quorum_that_stays_without_a_leader() {
    let mut run = TestRun::new();
    let start = MonoTime(0);
    run.next().on_time(start.plus_ms(LIMITS.recovery_limit_ms()), start);
    run.next().on_stable(start);
    run.assert_violations(&["E5"]);
}
