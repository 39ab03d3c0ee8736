//! Finds the votes that are still in flight although their sender has left that election or role.
//!
//! A server keeps its last notification for a peer that is down, so such a vote may have only just
//! been sent.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_core::wire::election::{PeerState, Vote};

use super::frame::{MessageEnd, MessageFrame, MessageId, ServerFrame};
use super::message_frame::OldVote;
use crate::simulation::ids::Host;
use crate::simulation::world::World;

#[derive(Clone, Debug)]
struct SentVote {
    id: MessageId,
    sender: ServerId,
    state: PeerState,
    vote: Vote,
    is_old: bool,
}

/// The votes in flight.
#[derive(Clone, Debug, Default)]
pub(super) struct VotesInFlight(Vec<SentVote>);

impl VotesInFlight {
    /// Takes the messages of a step, and returns the votes that have become old in it.
    pub(super) fn update(
        &mut self,
        world: &World,
        servers: &SortedMap<ServerId, ServerFrame>,
        sent: &[MessageFrame],
        ended: &[MessageEnd],
    ) -> Vec<OldVote> {
        for message in sent {
            if let (Host::Server(sender), Some(state), Some(vote)) =
                (message.from, message.state, message.vote)
            {
                self.0.push(SentVote {
                    id: message.id.clone(),
                    sender,
                    state,
                    vote,
                    is_old: false,
                });
            }
        }

        let mut outdated = Vec::new();
        for sent in &mut self.0 {
            let was_old = sent.is_old;
            sent.is_old = !servers.get(&sent.sender).is_some_and(|it| sent.is_held_by(it));
            if sent.is_old
                && !was_old
                && let Some(cast_us) =
                    world.history().cast_votes.time_of(sent.sender, sent.state, sent.vote)
            {
                outdated.push(OldVote { id: sent.id.clone(), cast_us });
            }
        }

        self.0.retain(|sent| ended.iter().all(|end| end.id != sent.id));
        outdated
    }
}

impl SentVote {
    /// A change of vote within one round is the normal course of an election.
    fn is_held_by(&self, sender: &ServerFrame) -> bool {
        let Some(up) = &sender.up else { return false };
        match (self.state, up.role) {
            (PeerState::Looking, Role::Looking) => up.round == self.vote.election_epoch,
            (PeerState::Following, Role::Following)
            | (PeerState::Leading, Role::Leading)
            | (PeerState::Observing, Role::Observing) => up.leader == Some(self.vote.leader),
            _ => false,
        }
    }
}
