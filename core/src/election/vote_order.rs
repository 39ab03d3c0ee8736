//! The ordering of votes. Source: `FastLeaderElection.totalOrderPredicate`.

use core::cmp::Ordering;

use crate::trace::VoteReason;
use crate::types::ServerId;
use crate::wire::election::Vote;

/// Returns the deciding field if vote `a` beats vote `b`. Votes are ordered by the candidate's
/// eligibility, then epoch, then zxid, then server id.
pub fn supersedes(
    is_electable: impl Fn(ServerId) -> bool,
    a: &Vote,
    b: &Vote,
) -> Option<VoteReason> {
    match compare(is_electable, a, b) {
        (Ordering::Greater, reason) => Some(reason),
        (Ordering::Less | Ordering::Equal, _) => None,
    }
}

/// Compares two votes as [`supersedes`] does, and also returns the deciding field.
pub(super) fn compare(
    is_electable: impl Fn(ServerId) -> bool,
    a: &Vote,
    b: &Vote,
) -> (Ordering, VoteReason) {
    // An observer proposes no candidate, and any real candidate beats that.
    let named = a.leader.is_valid().cmp(&b.leader.is_valid());
    if named.is_ne() {
        return (named, VoteReason::Sid);
    }
    let by_weight = is_electable(a.leader).cmp(&is_electable(b.leader));
    if by_weight.is_ne() {
        return (by_weight, VoteReason::Weight);
    }
    let by_epoch = a.peer_epoch.cmp(&b.peer_epoch);
    if by_epoch.is_ne() {
        return (by_epoch, VoteReason::Epoch);
    }
    let by_zxid = a.zxid.cmp(&b.zxid);
    if by_zxid.is_ne() {
        return (by_zxid, VoteReason::Zxid);
    }
    let by_sid = a.leader.cmp(&b.leader);
    if by_sid.is_ne() { (by_sid, VoteReason::Sid) } else { (by_sid, VoteReason::Equal) }
}

/// Compares votes by zxid, then server id, for the older algorithms whose votes have no epoch.
pub(super) fn compare_without_epoch(a: &Vote, b: &Vote) -> (Ordering, VoteReason) {
    let rank = |vote: &Vote| (vote.leader.is_valid(), vote.zxid, vote.leader);
    let reason = if a.zxid != b.zxid {
        VoteReason::Zxid
    } else if a.leader != b.leader {
        VoteReason::Sid
    } else {
        VoteReason::Equal
    };
    (rank(a).cmp(&rank(b)), reason)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{ElectionEpoch, Epoch, Zxid};

    fn vote(leader: i64, epoch: u32, counter: u32) -> Vote {
        Vote {
            leader: ServerId(leader),
            zxid: Zxid::new(Epoch(1), counter),
            election_epoch: ElectionEpoch(1),
            peer_epoch: Epoch(epoch),
        }
    }

    #[test]
    fn orders_by_epoch_then_zxid_then_server_id() {
        let is_electable = |_| true;
        let order = [vote(1, 1, 3), vote(3, 1, 3), vote(2, 1, 9), vote(1, 2, 1)];
        for (low, a) in order.iter().enumerate() {
            for b in &order[low + 1..] {
                assert!(supersedes(is_electable, b, a).is_some());
                assert_eq!(supersedes(is_electable, a, b), None);
            }
        }
        assert!(
            supersedes(is_electable, &order[0], &Vote::without_candidate(ElectionEpoch(1)))
                .is_some()
        );
    }

    #[test]
    fn older_epoch_can_win_when_epochs_are_ignored() {
        let (longer, newer) = (vote(1, 1, 9), vote(2, 2, 3));
        assert_eq!(compare(|_| true, &longer, &newer), (Ordering::Less, VoteReason::Epoch));
        assert_eq!(compare_without_epoch(&longer, &newer), (Ordering::Greater, VoteReason::Zxid));
        assert_eq!(compare_without_epoch(&longer, &longer), (Ordering::Equal, VoteReason::Equal));
    }
}
