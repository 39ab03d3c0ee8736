//! Read-only views of a leader, for monitoring and the lab.

use alloc::vec::Vec;

use super::broadcast::Broadcast;
use super::{Leader, LeaderPhase};
use crate::server::store::Store;
use crate::trace::Phase;
use crate::types::{ServerId, Zxid};
use crate::view::{LearnerView, PendingQuorum};

impl Leader {
    /// Returns the current Zab phase.
    pub(crate) fn phase(&self) -> Phase {
        match self.phase {
            LeaderPhase::Discovery(_) => Phase::Discovery,
            LeaderPhase::Synchronization(_) => Phase::Synchronization,
            LeaderPhase::Broadcast(_) => Phase::Broadcast,
        }
    }

    /// Returns the broadcast state, once the epoch is established.
    pub(crate) fn broadcast(&self) -> Option<&Broadcast> {
        match &self.phase {
            LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => None,
            LeaderPhase::Broadcast(broadcast) => Some(broadcast),
        }
    }

    /// Returns the quorum that the leader is waiting for and the servers counted so far.
    pub(crate) fn pending_quorum(
        &self,
        me: ServerId,
        store: &Store,
    ) -> Option<(PendingQuorum, Vec<ServerId>)> {
        match &self.phase {
            LeaderPhase::Discovery(discovery) => discovery.pending_quorum(me),
            LeaderPhase::Synchronization(synchronization) => Some(synchronization.pending_quorum()),
            LeaderPhase::Broadcast(broadcast) => {
                let zxid = broadcast.oldest_uncommitted(store)?;
                Some((PendingQuorum::Acks { zxid }, self.acks_of(zxid)))
            }
        }
    }

    /// Returns the servers that have acknowledged proposal `zxid`.
    pub(crate) fn acks_of(&self, zxid: Zxid) -> Vec<ServerId> {
        self.learners.acks_of(zxid).collect()
    }

    /// Returns a view of each learner.
    pub(crate) fn learner_views(&self) -> Vec<LearnerView> {
        self.learners.views()
    }
}
