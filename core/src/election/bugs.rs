//! Injected bugs in leader election.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use core::cmp::Ordering;

use super::vote_order::first_difference;
use crate::injected_bugs::{Bug, Bugs};
use crate::trace::VoteReason;
use crate::wire::election::Vote;

/// M53 to M56: replaces `correct`, the result of comparing `a` with `b`, by a wrong result.
pub(super) fn inject_wrong_order(
    bugs: Bugs,
    a: &Vote,
    b: &Vote,
    correct: (Ordering, VoteReason),
) -> (Ordering, VoteReason) {
    inject_vote_order(bugs, a, b, inject_cyclic_order(bugs, a, b, correct))
}

/// M53 to M55: replaces `correct`, the result of comparing `a` with `b`, by the result under a
/// wrong order of the fields. A candidate's eligibility still comes first.
fn inject_vote_order(
    bugs: Bugs,
    a: &Vote,
    b: &Vote,
    correct: (Ordering, VoteReason),
) -> (Ordering, VoteReason) {
    let epoch = (a.peer_epoch.cmp(&b.peer_epoch), VoteReason::Epoch);
    let zxid = (a.zxid.cmp(&b.zxid), VoteReason::Zxid);
    let id = (a.leader.cmp(&b.leader), VoteReason::Sid);

    let fields = if bugs.has(Bug::ZxidOutranksEpoch) {
        [zxid, epoch, id]
    } else if bugs.has(Bug::IdOutranksZxid) {
        [epoch, id, zxid]
    } else if bugs.has(Bug::IdOutranksEpoch) {
        [id, epoch, zxid]
    } else {
        return correct;
    };

    if correct.1 == VoteReason::Weight || !a.leader.is_valid() || !b.leader.is_valid() {
        return correct;
    }
    first_difference(&fields)
}

/// M56: lets the received vote `a` beat `b` by its server id whenever the zxids are equal, even if
/// `correct` says that its epoch is lower.
fn inject_cyclic_order(
    bugs: Bugs,
    a: &Vote,
    b: &Vote,
    correct: (Ordering, VoteReason),
) -> (Ordering, VoteReason) {
    let loses_by_epoch = correct == (Ordering::Less, VoteReason::Epoch);
    if bugs.has(Bug::CyclicVoteOrder) && loses_by_epoch && a.zxid == b.zxid && a.leader > b.leader {
        return (Ordering::Greater, VoteReason::Sid);
    }
    correct
}
