//! Independent implementations of the protocol decisions that the invariants depend on.
//!
//! An invariant that called the core to compare votes or test for a quorum would inherit any bug in
//! that code. These functions therefore take only data from the core, and follow ZooKeeper's
//! `FastLeaderElection.totalOrderPredicate`, `QuorumHierarchical` and `ZooKeeperServer.checkACL`.

use std::net::Ipv4Addr;

use zablab_core::quorum::Quorums;
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::election::Vote;

/// Returns true if `vote` beats `other`. A vote for a server beats an observer's empty vote, and a
/// candidate with weight beats one without. Epoch, zxid and server id break the remaining ties.
pub(super) fn is_better_vote(quorums: &Quorums, vote: &Vote, other: &Vote) -> bool {
    let rank = |vote: &Vote| {
        let candidate = (vote.leader != ServerId::NONE, has_weight(quorums, vote.leader));
        (candidate, vote.peer_epoch.0, vote.zxid.0, vote.leader.0)
    };
    rank(vote) > rank(other)
}

fn has_weight(quorums: &Quorums, sid: ServerId) -> bool {
    quorums.voter_weights().any(|(voter, entry)| voter == sid && entry.weight > 0)
        || quorums.next().is_some_and(|next| has_weight(next, sid))
}

/// Returns true if the servers are a quorum of the active configuration and of each joint one.
pub(super) fn is_quorum(
    quorums: &Quorums,
    servers: impl Iterator<Item = ServerId> + Clone,
) -> bool {
    let mut all = std::iter::once(quorums).chain(quorums.next());
    all.all(|config| is_active_quorum(config, servers.clone()))
}

/// Returns true if the servers have a weighted majority in a majority of the groups of the active
/// configuration. Groups without weight are ignored. A plain majority quorum is a single group.
pub(super) fn is_active_quorum(
    quorums: &Quorums,
    servers: impl Iterator<Item = ServerId> + Clone,
) -> bool {
    let weighted = || quorums.voter_weights().filter(|(_, entry)| entry.weight > 0);
    let mut groups = 0;
    let mut won = 0;
    for (voter, entry) in weighted() {
        let members = || weighted().filter(|(_, member)| member.group == entry.group);
        // Count each group once, at its first member.
        if members().next().is_some_and(|(first, _)| first != voter) {
            continue;
        }

        let mut present = 0;
        let mut absent = 0;
        for (member, entry) in members() {
            if servers.clone().any(|sid| sid == member) {
                present += u64::from(entry.weight);
            } else {
                absent += u64::from(entry.weight);
            }
        }

        groups += 1;
        won += u32::from(present > absent);
    }
    2 * won > groups
}

/// Returns true if `zxid` can directly follow `last` in a history: it has the next counter of the
/// same epoch, or is the first transaction of a later epoch.
pub(super) fn is_successor(zxid: Zxid, last: Zxid) -> bool {
    let halves = |zxid: Zxid| (zxid.0 >> 32, zxid.0 & u64::from(u32::MAX));
    let (epoch, counter) = halves(zxid);
    let (last_epoch, last_counter) = halves(last);
    (epoch == last_epoch && counter == last_counter + 1) || (epoch > last_epoch && counter == 1)
}

/// Returns true if an ACL grants any of `perms` to a client with these identities. Simulated
/// clients have an IPv4 address and digest identities, and are never the superuser.
pub(super) fn is_permitted(acl: &[Acl], identities: &[Id], perms: i32) -> bool {
    let matches = |named: &Id| {
        let mut own = identities.iter().filter(|id| id.scheme == named.scheme);
        match named.scheme.as_str() {
            "world" => named.id == "anyone",
            "ip" => own.any(|id| is_in_network(&id.id, &named.id) == Some(true)),
            _ => own.any(|id| id.id == named.id),
        }
    };
    acl.is_empty() || acl.iter().any(|entry| entry.perms & perms != 0 && matches(&entry.id))
}

/// Returns whether an IPv4 address is in `ADDRESS[/BITS]`, or `None` if either is malformed.
fn is_in_network(address: &str, network: &str) -> Option<bool> {
    let (base, bits) = network.split_once('/').unwrap_or((network, "32"));
    // Java parses octets with leading zeros as decimal, whereas `Ipv4Addr::from_str` rejects them.
    let parse = |text: &str| {
        let octets: Option<Vec<u8>> = text.split('.').map(|octet| octet.parse().ok()).collect();
        Some(Ipv4Addr::from(<[u8; 4]>::try_from(octets?).ok()?).to_bits())
    };
    Some((parse(address)? ^ parse(base)?).leading_zeros() >= bits.parse().ok()?)
}

#[cfg(test)]
mod tests {
    use zablab_core::quorum::{GroupId, VoterWeight};
    use zablab_core::types::{ElectionEpoch, Epoch};

    use super::*;

    fn ids(sids: &[i64]) -> impl Iterator<Item = ServerId> + Clone {
        sids.iter().copied().map(ServerId)
    }

    /// Builds quorums from (server id, group, weight) tuples.
    fn grouped(voter_weights: &[(i64, i64, u32)]) -> Quorums {
        let entry =
            |&(sid, group, weight)| (ServerId(sid), VoterWeight { group: GroupId(group), weight });
        Quorums::new(voter_weights.iter().map(entry).collect())
    }

    #[test]
    fn votes_are_ordered_by_weight_epoch_zxid_and_server_id() {
        let quorums = grouped(&[(1, 0, 1), (2, 0, 1), (3, 0, 1), (4, 0, 0)]);
        let vote = |leader, epoch, counter| Vote {
            leader: ServerId(leader),
            zxid: Zxid::new(Epoch(1), counter),
            election_epoch: ElectionEpoch(1),
            peer_epoch: Epoch(epoch),
        };
        let no_candidate = Vote::without_candidate(ElectionEpoch(1));
        let rising = [
            no_candidate,
            vote(4, 9, 9),
            vote(1, 1, 3),
            vote(3, 1, 3),
            vote(2, 1, 9),
            vote(1, 2, 1),
        ];
        for (i, a) in rising.iter().enumerate() {
            for (j, b) in rising.iter().enumerate() {
                assert_eq!(is_better_vote(&quorums, a, b), i > j, "{a:?} against {b:?}");
            }
        }
    }

    #[test]
    fn quorum_requires_weighted_majority_of_groups() {
        let four = Quorums::majority(ids(&[1, 2, 3, 4]));
        assert!(is_quorum(&four, ids(&[1, 2, 4])));
        assert!(!is_quorum(&four, ids(&[1, 2, 2, 9])));
        assert!(!is_quorum(&Quorums::default(), ids(&[])));
        let groups = grouped(&[(1, 1, 3), (2, 1, 1), (3, 2, 1), (4, 3, 1), (5, 4, 0)]);
        assert!(is_quorum(&groups, ids(&[1, 3])));
        assert!(!is_quorum(&groups, ids(&[2, 3, 5])));
        let joint = four.with_next(Quorums::majority(ids(&[4, 5, 6])));
        assert!(is_active_quorum(&joint, ids(&[1, 2, 3])) && !is_quorum(&joint, ids(&[1, 2, 3])));
        assert!(is_quorum(&joint, ids(&[1, 2, 4, 5])));
    }

    #[test]
    fn successor_has_next_counter_or_starts_later_epoch() {
        let zxid = |epoch, counter| Zxid::new(Epoch(epoch), counter);
        assert!(is_successor(zxid(2, 6), zxid(2, 5)) && is_successor(zxid(4, 1), zxid(2, 5)));
        for wrong in [zxid(2, 5), zxid(2, 7), zxid(3, 0), zxid(3, 2), zxid(1, 1)] {
            assert!(!is_successor(wrong, zxid(2, 5)), "{wrong:?}");
        }
    }

    #[test]
    fn acl_entry_must_match_permission_and_identity() {
        let id = |scheme: &str, id: &str| Id { scheme: scheme.into(), id: id.into() };
        let client = [id("ip", "10.1.0.7"), id("digest", "bob:x")];
        let grants = |perms, id| is_permitted(&[Acl { perms, id }], &client, 1);
        assert!(grants(1, id("world", "anyone")) && !grants(2, id("world", "anyone")));
        assert!(grants(1, id("digest", "bob:x")) && !grants(1, id("digest", "bob:y")));
        assert!(grants(1, id("ip", "10.1.0.0/29")) && !grants(1, id("ip", "10.1.0.0/30")));
        assert!(grants(1, id("ip", "010.1.0.7")) && !grants(1, id("ip", "10.1.0.6")));
    }
}
