//! The leader's synchronization phase: sends its history and waits for a quorum to acknowledge
//! NEWLEADER.
//!
//! Source: ZooKeeper's `Leader.waitForNewLeaderAck`; Zab's phase 2.

use alloc::vec::Vec;

use super::Ends;
use super::learners::{Learners, Progress, Target};
use crate::server::Turn;
use crate::sorted::SortedSet;
use crate::trace::{Event, Phase, Refusal};
use crate::types::{ConnId, Epoch, Mono, ServerId, Zxid};
use crate::view::Awaited;
use crate::wire::quorum::QuorumPacket;

/// The leader's state during synchronization.
#[derive(Clone, Debug, Hash)]
pub(super) struct Synchronization {
    pub(super) epoch: Epoch,
    acked: SortedSet<ServerId>,
    /// The deadline for reaching a quorum (`initLimit`).
    pub(super) until: Mono,
}

impl Synchronization {
    /// Starts synchronizing every learner that has acknowledged the epoch.
    pub(super) fn begin(turn: &mut Turn, learners: &mut Learners, epoch: Epoch) -> Synchronization {
        turn.milestone(Event::CurrentEpochSet { epoch });
        let last = turn.store.last_logged();
        turn.milestone(Event::HistoryAdopted { epoch, last });
        turn.milestone(Event::PhaseEntered { phase: Phase::Synchronization });
        let until = turn.now.mono.plus_ms(turn.config.init_limit_ms());
        let acked = SortedSet::from([turn.members.me()]);
        let phase = Synchronization { epoch, acked, until };
        let promised = learners.by.iter().filter_map(|(conn, handler)| match handler.progress {
            Progress::Promised { last } => Some((*conn, last)),
            _ => None,
        });
        let target = phase.target(turn);
        for (conn, last) in promised.collect::<Vec<_>>() {
            learners.synchronize(turn, &target, conn, last);
        }
        phase
    }

    /// Returns the sync target. The whole history counts as committed, which it will be once the
    /// epoch is established.
    pub(super) fn target(&self, turn: &Turn) -> Target {
        let committed = turn.store.database().last_zxid;
        Target { epoch: self.epoch, committed, established: false }
    }

    /// Handles an ACK of NEWLEADER, which means that the learner has persisted the initial history.
    pub(super) fn on_ack(
        &mut self,
        turn: &Turn,
        learners: &mut Learners,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), Ends> {
        let learner = learners.get(conn)?;
        if learner.acks_earlier_epoch(packet.zxid, self.epoch) && !turn.plays_known_bug() {
            return Ok(());
        }
        if packet.zxid != Zxid::new(self.epoch, 0) || !learner.is_forwarded() {
            return Err(Refusal::ProtocolError.into());
        }
        learner.progress = Progress::Ready;
        if learner.votes() || !turn.policy.only_voters_count {
            self.acked.insert(learner.sid);
        }
        Ok(())
    }

    /// Returns whether a quorum has acknowledged NEWLEADER, which commits the initial history.
    pub(super) fn is_over(&self, turn: &Turn) -> bool {
        turn.members.is_quorum(self.acked.iter().copied())
    }

    /// Returns the quorum that this phase is waiting for and the servers counted so far.
    pub(super) fn awaited(&self) -> (Awaited, Vec<ServerId>) {
        (Awaited::Synced { epoch: self.epoch }, self.acked.iter().copied().collect())
    }
}
