//! Remembers the members of two quorums of Zab: the one that acknowledged the last committed write,
//! and the one that elected the next leader.

use zablab_core::sorted::SortedMap;
use zablab_core::types::{ServerId, Zxid};

use super::lineage::Transaction;

#[derive(Clone, Debug, Default)]
pub(crate) struct QuorumHistory {
    /// The last ACK that each leader has counted from each voter.
    pub(crate) acks: SortedMap<(ServerId, ServerId), Zxid>,
    pub(crate) last_commit: Option<Commit>,
    /// The votes with which each server is ending, or has ended, its election.
    pub(crate) votes: SortedMap<ServerId, CountedVotes>,
    /// The last election, unless its voters are unknown.
    pub(crate) election: Option<Election>,
}

/// A committed write, and the voters whose ACKs its leader counted.
#[derive(Clone, Debug)]
pub(crate) struct Commit {
    pub(crate) write: Transaction,
    pub(crate) voters: Vec<ServerId>,
}

#[derive(Clone, Debug)]
pub(crate) struct CountedVotes {
    pub(crate) candidate: ServerId,
    pub(crate) voters: Vec<ServerId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Election {
    pub(crate) step: u64,
    pub(crate) leader: ServerId,
    pub(crate) voters: Vec<ServerId>,
    /// The last commit before the election, and whether the winner had it, if that is known.
    pub(crate) commit: Option<(Commit, Option<bool>)>,
    /// The winner's last transaction, and each server's copy of it at that time.
    pub(crate) inherited: Option<(Zxid, Vec<(ServerId, Replica)>)>,
}

/// Whether a server has a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Replica {
    Durable,
    InMemory,
    Absent,
    Unknown,
}
