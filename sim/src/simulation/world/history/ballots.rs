//! Remembers the attempts of Paxos proposers.

use zablab_core::paxos::Ballot;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, ServerId};

use crate::simulation::trace::{EventKind, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(crate) struct Ballots {
    /// The proposers that have begun an attempt.
    pub(crate) proposers: Vec<ServerId>,
    /// The ballots that an acceptor has rejected because of another proposer's.
    pub(crate) preempted: Vec<Ballot>,
    pub(crate) last_command_at: MonoTime,
}

impl Ballots {
    pub(super) fn on_event(&mut self, event: &TraceEvent) {
        match event.what {
            EventKind::PaxosAsked { .. } => self.last_command_at = event.at,
            EventKind::Core(Event::BallotBegun { ballot })
                if !self.proposers.contains(&ballot.proposer) =>
            {
                self.proposers.push(ballot.proposer);
            }
            EventKind::Core(Event::BallotRefused { ballot, promised, .. })
                if promised.proposer != ballot.proposer && !self.preempted.contains(&ballot) =>
            {
                self.preempted.push(ballot);
            }
            _ => {}
        }
    }
}
