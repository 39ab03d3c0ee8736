//! Remembers the attempts of Paxos proposers.

use zablab_core::paxos::Ballot;
use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, ServerId};

use crate::simulation::ids::{HalfConnectionId, Host};
use crate::simulation::trace::{EventKind, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(crate) struct Ballots {
    /// The proposers that have begun an attempt.
    pub(crate) proposers: Vec<ServerId>,
    /// The ballots that an acceptor has rejected because of another proposer's.
    pub(crate) preempted: Vec<Ballot>,
    pub(crate) first_ballot_at: MonoTime,
    /// When a majority first accepted one proposal.
    pub(crate) chosen_at: Option<MonoTime>,
    pub(crate) last_command_at: MonoTime,
    /// When each process last finished a read.
    pub(crate) reads_ended: SortedMap<ServerId, MonoTime>,
    /// The last message of each proposer to each other process.
    last_messages: SortedMap<(ServerId, ServerId), Message>,
}

#[derive(Clone, Copy, Debug)]
struct Message {
    lane: HalfConnectionId,
    seq: u64,
    is_lost: bool,
}

impl Ballots {
    pub(crate) fn is_last_message_lost(&self, proposer: ServerId, acceptor: ServerId) -> bool {
        self.last_messages.get(&(proposer, acceptor)).is_some_and(|it| it.is_lost)
    }

    pub(super) fn on_event(&mut self, event: &TraceEvent) {
        match event.what {
            EventKind::PaxosAsked { .. } => self.last_command_at = event.at,
            EventKind::Core(Event::BallotBegun { ballot })
                if !self.proposers.contains(&ballot.proposer) =>
            {
                if self.proposers.is_empty() {
                    self.first_ballot_at = event.at;
                }
                self.proposers.push(ballot.proposer);
            }
            EventKind::Core(Event::ReadEnded { .. }) => {
                if let Some(Host::Server(sid)) = event.host {
                    self.reads_ended.insert(sid, event.at);
                }
            }
            EventKind::Core(Event::BallotRefused { ballot, promised, .. })
                if promised.proposer != ballot.proposer && !self.preempted.contains(&ballot) =>
            {
                self.preempted.push(ballot);
            }
            EventKind::MessageSent { lane, seq, to: Host::Server(to), .. } => {
                if let Some(Host::Server(from)) = event.host
                    && self.proposers.contains(&from)
                {
                    self.last_messages.insert((from, to), Message { lane, seq, is_lost: false });
                }
            }
            EventKind::MessageLost { lane, seq } => {
                for (_, message) in &mut self.last_messages {
                    message.is_lost |= (message.lane, message.seq) == (lane, seq);
                }
            }
            _ => {}
        }
    }
}
