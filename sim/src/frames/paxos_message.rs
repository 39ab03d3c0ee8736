//! The content of a Paxos message, as the page shows it.

use serde::Serialize;
use zablab_core::paxos::Ballot;
use zablab_core::paxos::message::Message;

use crate::simulation::paxos::process_name;

/// The ballots and the value in a Paxos message.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PaxosContent {
    /// The ballot that the message asks about or answers. A read has none.
    pub ballot: Option<NamedBallot>,
    /// In a NACK, the higher ballot that the acceptor has promised.
    pub promised: Option<NamedBallot>,
    /// In PROMISE and STATE, the ballot of the last proposal that the acceptor has accepted.
    pub accepted: Option<NamedBallot>,
    /// The value of that proposal, or else the one in ACCEPT or ACCEPTED.
    pub value: Option<String>,
}

/// A ballot, with the name of its proposer instead of the id.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NamedBallot {
    /// The round, starting at 1.
    pub round: u32,
    /// The proposer's name in scripts, such as `P2`.
    pub proposer: String,
}

impl PaxosContent {
    pub(super) fn of(message: &Message) -> PaxosContent {
        let mut content = PaxosContent::default();
        match message {
            Message::Prepare { ballot } | Message::Promise { ballot, .. } => {
                content.ballot = Some(named(*ballot));
            }
            Message::Nack { ballot, promised } => {
                content.ballot = Some(named(*ballot));
                content.promised = Some(named(*promised));
            }
            Message::Accept(proposal) | Message::Accepted(proposal) => {
                content.ballot = Some(named(proposal.ballot));
                content.value = Some(proposal.value.to_string());
            }
            Message::Read { .. } | Message::State { .. } => {}
        }

        if let Message::Promise { accepted: Some(proposal), .. }
        | Message::State { accepted: Some(proposal), .. } = message
        {
            content.accepted = Some(named(proposal.ballot));
            content.value = Some(proposal.value.to_string());
        }
        content
    }
}

fn named(ballot: Ballot) -> NamedBallot {
    NamedBallot { round: ballot.round, proposer: process_name(ballot.proposer) }
}
