//! Leader election algorithms and their transports.
//!
//! Servers run [`fast`] over the TCP links in [`connections`]. ZooKeeper's two older algorithms are
//! available in simulations only: [`polling`], and [`auth_fast`] over [`udp_messenger`].
//!
//! The election is phase 0 of Zab. Its rules are:
//!
//! | Rule | File | Function |
//! | --- | --- | --- |
//! | Compare two votes | `vote_order.rs` | `compare_votes` |
//! | Count only votes of the newest round | `fast.rs` | `on_looking_vote`, `join_round` |
//! | Adopt a better vote | `fast.rs` | `count_vote` |
//! | End the election | `fast.rs` | `start_finalize_wait_if_quorum`, `restart_timer`, `on_timer` |
//! | Join an established leader | `fast.rs` | `on_established_vote`, `can_join` |
//! | Hold votes back while empty | `fast/empty_voter.rs` | `awaited_voters`, `intercept` |

pub(crate) mod auth_fast;
mod bugs;
pub mod connections;
pub mod fast;
pub(crate) mod polling;
pub(crate) mod udp_messenger;
pub(crate) mod vote_order;
mod votes;

use alloc::vec::Vec;

use crate::process::{Effect, Output};
use crate::sorted::SortedMap;
use crate::types::{MonoTime, ServerId};
use crate::wire::election::{PeerState, Vote};
use auth_fast::AuthFastElection;
use fast::FastElection;
use polling::PollingElection;
use votes::Votes;

/// A vote together with the state of the server that sent it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct PeerVote {
    /// The sender's state.
    pub state: PeerState,
    /// The sender's vote.
    pub vote: Vote,
}

/// An action that the election asks the peer to perform.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ElectionEffect {
    /// Send the current proposal to every voter, this server included.
    SendToAll,
    /// Send the current proposal to a server that is in an older round.
    SendTo(ServerId),
    /// Send the current proposal with the previous round, which makes a server repeat its vote.
    AskAgain(ServerId),
    /// The notification interval expired: resend the proposal, or reconnect if nothing was
    /// delivered.
    Nudge,
    /// Ask a voter for its vote.
    Poll {
        /// The voter to ask.
        whom: ServerId,
        /// The request id, which the response echoes.
        xid: i32,
    },
    /// The election ended with this vote.
    Elected(Vote),
}

/// One server's state in an ongoing election, with any algorithm.
#[derive(Clone, Debug, Hash)]
pub enum Election {
    /// `FastLeaderElection` (`electionAlg=3`).
    Fast(FastElection),
    /// `LeaderElection` (`electionAlg=0`).
    Polling(PollingElection),
    /// `AuthFastLeaderElection` (`electionAlg=1` and `2`).
    Pushing(AuthFastElection),
}

impl Election {
    /// Returns the votes received so far, or `None` for the polling algorithm.
    fn votes(&self) -> Option<&Votes> {
        match self {
            Election::Fast(election) => Some(election.votes()),
            Election::Polling(_) => None,
            Election::Pushing(election) => Some(election.votes()),
        }
    }

    /// Returns the vote that this server currently proposes.
    pub(crate) fn proposal(&self) -> Vote {
        match self {
            Election::Fast(election) => election.votes().proposal,
            Election::Polling(election) => election.proposal(),
            Election::Pushing(election) => election.votes().proposal,
        }
    }

    /// Returns each voter's latest vote in this round or poll.
    pub(crate) fn received(&self) -> SortedMap<ServerId, PeerVote> {
        match self {
            Election::Fast(election) => election.votes().received.clone(),
            Election::Polling(election) => {
                let ballot = |vote| PeerVote { state: PeerState::Looking, vote };
                election.responses().map(|(sid, vote)| (sid, ballot(vote))).collect()
            }
            Election::Pushing(election) => election.votes().received.clone(),
        }
    }

    /// Returns the latest votes of servers that already lead or follow. Empty for the polling
    /// algorithm, whose responses do not include the sender's state.
    pub(crate) fn out_of_election(&self) -> SortedMap<ServerId, PeerVote> {
        self.votes().map(|votes| votes.out_of_election.clone()).unwrap_or_default()
    }

    /// Returns the voters whose latest vote equals the proposal.
    pub(crate) fn agreeing_voters(&self) -> Vec<ServerId> {
        match self {
            Election::Fast(election) => election.agreeing_voters(),
            Election::Polling(election) => {
                let vote = election.proposal();
                let agrees = election.responses().filter(|(_, received)| *received == vote);
                agrees.map(|(sid, _)| sid).collect()
            }
            Election::Pushing(election) => election.agreeing_voters(),
        }
    }

    /// Returns whether a quorum agrees, so that only a better vote could change the outcome.
    pub(crate) fn is_deciding(&self) -> bool {
        self.votes().is_some_and(Votes::is_deciding)
    }

    /// Returns when [`Election::on_timer`] must be called next.
    pub(crate) fn deadline(&self) -> MonoTime {
        match self {
            Election::Fast(election) => election.votes().deadline(),
            Election::Polling(election) => election.deadline(),
            Election::Pushing(election) => election.votes().deadline(),
        }
    }

    /// Handles the expiry of the election's deadline.
    pub(crate) fn on_timer(
        &mut self,
        now: MonoTime,
        out: &mut Output<Effect>,
    ) -> Vec<ElectionEffect> {
        match self {
            Election::Fast(election) => election.on_timer(now).into_iter().collect(),
            Election::Polling(election) => election.on_timer(now, out),
            Election::Pushing(election) => election.on_timer(now).into_iter().collect(),
        }
    }
}
