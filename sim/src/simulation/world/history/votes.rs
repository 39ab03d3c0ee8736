//! Remembers when servers cast the votes that may still be in flight.

use zablab_core::sorted::SortedMap;
use zablab_core::types::{MonoTime, ServerId};
use zablab_core::wire::election::{PeerState, Vote};

use super::push_recent;

/// Each server's recent announcements, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct CastVotes(SortedMap<ServerId, Vec<(PeerState, Vote, MonoTime)>>);

impl CastVotes {
    pub(super) fn on_sent(&mut self, sid: ServerId, state: PeerState, vote: Vote, now: MonoTime) {
        let casts = self.0.entry(sid).or_default();
        match casts.last_mut().filter(|(was, known, _)| (*was, *known) == (state, vote)) {
            // A LOOKING server only repeats its vote. A leader or follower casts it in each reply.
            Some(_) if state == PeerState::Looking => {}
            Some((_, _, at)) => *at = now,
            None => push_recent(casts, (state, vote, now)),
        }
    }

    /// Returns the time at which a server last cast a vote, unless that is too long ago.
    pub(crate) fn time_of(&self, sid: ServerId, state: PeerState, vote: Vote) -> Option<MonoTime> {
        let is_same = |other: &Vote| {
            (other.leader, other.election_epoch) == (vote.leader, vote.election_epoch)
        };
        let cast =
            self.0.get(&sid)?.iter().rfind(|(was, other, _)| *was == state && is_same(other));
        cast.map(|(_, _, at)| *at)
    }
}
