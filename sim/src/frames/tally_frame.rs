//! The counts of answers that a frame has. [`super::tallies`] computes them.

use serde::{Serialize, Serializer};
use zablab_core::paxos::Ballot;
use zablab_core::types::{ElectionEpoch, Epoch, ServerId, Zxid};

/// What a server asks a quorum for. It distinguishes the tallies of one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TallyId {
    /// Votes for a candidate, in an election round.
    Votes(ServerId, ElectionEpoch),
    /// ACKEPOCH for a new epoch.
    Promises(Epoch),
    /// ACKs of NEWLEADER.
    Synced(Epoch),
    /// ACKs of a proposal.
    Acks(Zxid),
    /// PROMISE in Paxos.
    PaxosPromises(Ballot),
    /// ACCEPTED in Paxos.
    PaxosAcceptances(Ballot),
}

/// The page only compares ids. They are short, because each proposal has one.
impl Serialize for TallyId {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.serialize_str(&match self {
            TallyId::Votes(candidate, round) => format!("v{candidate}.{}", round.0),
            TallyId::Promises(epoch) => format!("e{epoch}"),
            TallyId::Synced(epoch) => format!("n{epoch}"),
            TallyId::Acks(zxid) => format!("z{}.{}", zxid.epoch(), zxid.counter()),
            TallyId::PaxosPromises(ballot) => format!("p{}", ballot.round),
            TallyId::PaxosAcceptances(ballot) => format!("a{}", ballot.round),
        })
    }
}

/// The answers that a server has to one request for a quorum.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TallyFrame {
    /// The server that has asked.
    pub sid: ServerId,
    /// The `tally` of the messages with which it has asked.
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub id: TallyId,
    /// The kind of the answers.
    #[cfg_attr(feature = "ts", ts(type = "QuorumKind | \"PROMISE\" | \"ACCEPTED\""))]
    pub of: &'static str,
    /// The servers that are counted. In Zab, the one that has asked can be among them.
    pub voters: Vec<ServerId>,
    /// The size of a quorum. Null once the server has acted on one, or if weights decide.
    pub need: Option<u32>,
}

/// A Paxos value, at the step in which it is first chosen.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ChosenValue {
    /// The value, as text.
    pub value: String,
    /// The number of acceptors that have accepted it in one ballot.
    pub have: u32,
    /// The number of all acceptors.
    pub all: u32,
}
