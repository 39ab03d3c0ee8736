//! Paxos ballots, values and proposals.

use alloc::sync::Arc;

use crate::types::ServerId;

/// A value that may be chosen.
pub type Value = Arc<str>;

/// A ballot ("proposal number" in "Paxos Made Simple"): a round and a proposer id.
///
/// Ballots are unique: they include the proposer's id, and each proposer persists its round before
/// using it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Ballot {
    /// The round, starting at 1. Compared before the proposer id.
    pub round: u32,
    /// The id of the proposer.
    pub proposer: ServerId,
}

/// A value proposed under a ballot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Proposal {
    /// The ballot.
    pub ballot: Ballot,
    /// The value.
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub value: Value,
}
