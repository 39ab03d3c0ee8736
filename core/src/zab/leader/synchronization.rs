//! The leader's second phase: a quorum gets its history, and acknowledges NEWLEADER.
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

/// Learners are brought up to date.
#[derive(Clone, Debug, Hash)]
pub(super) struct Synchronization {
    pub(super) epoch: Epoch,
    acked: SortedSet<ServerId>,
    /// When the quorum is given up.
    pub(super) until: Mono,
}

impl Synchronization {
    /// The epoch is adopted here: whoever promised it is brought up to date.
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

    /// All of the history is committed as soon as the epoch is established.
    pub(super) fn target(&self, turn: &Turn) -> Target {
        let committed = turn.store.database().last_zxid;
        Target { epoch: self.epoch, committed, established: false }
    }

    /// A learner has everything up to NEWLEADER on disk.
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

    /// With a quorum's ACKs of NEWLEADER the epoch's initial history is committed.
    pub(super) fn is_over(&self, turn: &Turn) -> bool {
        turn.members.is_quorum(self.acked.iter().copied())
    }

    /// What it waits for a quorum of, and who is counted already.
    pub(super) fn awaited(&self) -> (Awaited, Vec<ServerId>) {
        (Awaited::Synced { epoch: self.epoch }, self.acked.iter().copied().collect())
    }
}
