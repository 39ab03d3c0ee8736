//! Remembers which acceptors have answered the last attempt of each Paxos proposer.
//!
//! The proposer itself stops counting once it has a majority.

use zablab_core::paxos::Ballot;
use zablab_core::paxos::message::Message;
use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::ServerId;

use crate::simulation::trace::{EventKind, TraceEvent};

/// The last attempt of each proposer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Answers(SortedMap<ServerId, Attempt>);

/// The acceptors whose answers have reached the proposer, in order of arrival.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    pub(crate) ballot: Ballot,
    pub(crate) promised: Vec<ServerId>,
    /// `None` until the proposer has sent ACCEPT.
    pub(crate) accepted: Option<Vec<ServerId>>,
}

impl Answers {
    /// Returns the attempt with this ballot, unless its proposer has begun another.
    pub(crate) fn to(&self, ballot: Ballot) -> Option<&Attempt> {
        self.0.get(&ballot.proposer).filter(|attempt| attempt.ballot == ballot)
    }

    pub(super) fn on_event(&mut self, event: &TraceEvent) {
        match event.what {
            EventKind::Core(Event::BallotBegun { ballot }) => {
                let attempt = Attempt { ballot, promised: Vec::new(), accepted: None };
                self.0.insert(ballot.proposer, attempt);
            }
            EventKind::Core(Event::ValueProposed { ballot, .. }) => {
                if let Some(attempt) = self.0.get_mut(&ballot.proposer) {
                    attempt.accepted = Some(Vec::new());
                }
            }
            _ => {}
        }
    }

    /// Takes a datagram that is being delivered to a Paxos process.
    pub(crate) fn on_datagram(&mut self, from: ServerId, to: ServerId, bytes: &[u8]) {
        let Some(attempt) = self.0.get_mut(&to) else { return };
        let acceptors = match Message::decode(bytes) {
            Ok(Message::Promise { ballot, .. }) if ballot == attempt.ballot => {
                Some(&mut attempt.promised)
            }
            Ok(Message::Accepted(proposal)) if proposal.ballot == attempt.ballot => {
                attempt.accepted.as_mut()
            }
            _ => None,
        };
        if let Some(acceptors) = acceptors
            && !acceptors.contains(&from)
        {
            acceptors.push(from);
        }
    }
}
