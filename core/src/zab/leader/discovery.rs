//! The leader's discovery phase: collects acceptedEpoch from a quorum, proposes the next epoch, and
//! waits for a quorum to acknowledge it.
//!
//! Source: ZooKeeper's `Leader.getEpochToPropose`, `waitForEpochAck`; Zab's phase 1 (Junqueira,
//! Reed, Serafini 2011).

use alloc::vec::Vec;

use super::admission::{AdmittedLearner, EpochAck};
use super::learners::{LearnerState, Learners};
use super::reconfig::version_initial_config;
use crate::injected_bugs::Bug;
use crate::server::Context;
use crate::sorted::{SortedMap, SortedSet};
use crate::storage::Write;
use crate::trace::{Event, LearnerRejection, Phase};
use crate::tree::Database;
use crate::types::{Epoch, MonoTime, ServerId, WriteSeq, Zxid};
use crate::view::PendingQuorum;
use crate::zab::packet;

/// The current step of discovery.
#[derive(Clone, Debug, Hash)]
pub(super) enum Discovery {
    /// Collecting acceptedEpoch values from a quorum. Observers' values raise the leader's entry.
    CollectingEpochs(SortedMap<ServerId, Epoch>),
    /// Persisting the new acceptedEpoch. LEADERINFO is sent once it is durable.
    PersistingAcceptedEpoch { epoch: Epoch, ticket: WriteSeq },
    /// Waiting for ACKEPOCH from a quorum.
    AwaitingEpochAcks { epoch: Epoch, promised: SortedSet<ServerId> },
    /// A quorum has acknowledged the epoch. Before revision 4, learners waited for this write.
    PersistingCurrentEpoch { epoch: Epoch, ticket: WriteSeq },
}

impl Discovery {
    /// Starts discovery with this server's own acceptedEpoch.
    pub(super) fn begin(ctx: &mut Context) -> Discovery {
        ctx.milestone(Event::PhaseEntered { phase: Phase::Discovery });
        let accepted_epochs = SortedMap::from([(ctx.members.me(), ctx.store.epochs().accepted)]);
        Self::CollectingEpochs(accepted_epochs)
    }

    /// Records a new learner's acceptedEpoch, or sends it LEADERINFO if the epoch is already
    /// chosen.
    pub(super) fn on_learner_admitted(&mut self, ctx: &mut Context, learner: &AdmittedLearner) {
        match self {
            Self::CollectingEpochs(accepted_epochs) => {
                let counts = learner.votes || ctx.is_new_voter(learner.sid);
                if counts && let Some(accepted) = learner.accepted {
                    let accepted = ctx.inject_reused_epoch(accepted_epochs, accepted);
                    accepted_epochs.insert(learner.sid, accepted);
                } else if ctx.config.revision.matches_zookeeper() {
                    // An observer can raise the epoch, but must not count toward the quorum.
                    let own = accepted_epochs.entry(ctx.members.me()).or_default();
                    *own = learner.accepted.unwrap_or_default().max(*own);
                }
            }
            Self::PersistingAcceptedEpoch { .. } => {}
            Self::AwaitingEpochAcks { epoch, .. } | Self::PersistingCurrentEpoch { epoch, .. } => {
                learner.send_leader_info(ctx, *epoch);
            }
        }
    }

    /// Counts a learner's ACKEPOCH, its promise to follow no earlier epoch.
    pub(super) fn on_epoch_ack(
        &mut self,
        ctx: &Context,
        promise: &EpochAck,
    ) -> Result<(), LearnerRejection> {
        match self {
            Self::CollectingEpochs(_) | Self::PersistingAcceptedEpoch { .. } => {
                Err(LearnerRejection::ProtocolError)
            }
            Self::AwaitingEpochAcks { promised, .. } => {
                // The election should have chosen the most recent history. If it did not, the
                // learner may have committed transactions that this leader lacks.
                if promise.is_ahead_of(ctx.store) && !ctx.has_bug(Bug::NewerHistoryAccepted) {
                    return Err(LearnerRejection::MoreRecent);
                }
                let counts = promise.votes || ctx.is_new_voter(promise.sid);
                if counts && promise.current.is_some() {
                    promised.insert(promise.sid);
                }
                Ok(())
            }
            Self::PersistingCurrentEpoch { .. } => Ok(()),
        }
    }

    /// Advances as far as the received packets and durable writes allow. Finally returns the epoch
    /// and the write of currentEpoch. Each step has its own initLimit, and so moves `until`.
    pub(super) fn advance(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        until: &mut MonoTime,
    ) -> Option<(Epoch, WriteSeq)> {
        let is_current = ctx.config.revision.matches_zookeeper();
        loop {
            *self = match &*self {
                Self::CollectingEpochs(accepted_epochs) => choose_epoch(ctx, accepted_epochs)?,
                Self::PersistingAcceptedEpoch { epoch, ticket } => {
                    can_announce(ctx, *ticket).then(|| announce_epoch(ctx, learners, *epoch))?
                }
                Self::AwaitingEpochAcks { epoch, promised } => {
                    let is_quorum = ctx.members.is_quorum(promised.iter().copied());
                    is_quorum.then(|| persist_current_epoch(ctx, *epoch))?
                }
                Self::PersistingCurrentEpoch { epoch, ticket } => {
                    return (is_current || can_announce(ctx, *ticket)).then_some((*epoch, *ticket));
                }
            };
            if is_current && !matches!(self, Self::PersistingCurrentEpoch { .. }) {
                *until = ctx.now.mono.plus_ms(ctx.config.init_limit_ms());
                // The time that a learner has waited for this leader does not count against it.
                learners.handlers.values_mut().for_each(|it| it.last_heard = ctx.now.mono);
            }
        }
    }

    /// Returns the quorum that discovery is waiting for and the servers counted so far.
    pub(super) fn pending_quorum(&self, me: ServerId) -> Option<(PendingQuorum, Vec<ServerId>)> {
        match self {
            Self::CollectingEpochs(accepted_epochs) => Some((
                PendingQuorum::Promises { epoch: None },
                accepted_epochs.keys().copied().collect(),
            )),
            Self::PersistingAcceptedEpoch { epoch, .. } => {
                Some((PendingQuorum::Promises { epoch: Some(*epoch) }, Vec::from([me])))
            }
            Self::AwaitingEpochAcks { epoch, promised } => {
                let what = PendingQuorum::Promises { epoch: Some(*epoch) };
                Some((what, promised.iter().copied().collect()))
            }
            Self::PersistingCurrentEpoch { .. } => None,
        }
    }
}

/// Returns whether an epoch write may be announced, which requires it to be durable.
pub(super) fn can_announce(ctx: &Context, ticket: WriteSeq) -> bool {
    ctx.store.is_durable(ticket) || ctx.has_bug(Bug::EpochSentBeforeFsync)
}

/// Chooses the new epoch once a quorum has reported its acceptedEpoch: one more than the greatest
/// of them (the paper's NEWEPOCH). Any two quorums intersect, so it exceeds every established one.
fn choose_epoch(ctx: &mut Context, accepted: &SortedMap<ServerId, Epoch>) -> Option<Discovery> {
    if !ctx.members.is_quorum(accepted.keys().copied()) {
        return None;
    }
    // If epochs are exhausted, no server can lead again: every attempt times out after initLimit.
    let epoch = accepted.values().max()?.next()?;
    ctx.milestone(Event::EpochProposed { epoch });
    let ticket = ctx.persist(Write::SetAcceptedEpoch(epoch));
    Some(Discovery::PersistingAcceptedEpoch { epoch, ticket })
}

/// Sends LEADERINFO to all admitted learners, now that acceptedEpoch is durable.
fn announce_epoch(ctx: &mut Context, learners: &Learners, epoch: Epoch) -> Discovery {
    ctx.milestone(Event::AcceptedEpochSet { epoch });
    ctx.inject_early_epoch_zxid(epoch);
    let informed = |progress| progress == LearnerState::Admitted;
    for (conn, handler) in learners.handlers.iter().filter(|(_, it)| informed(it.progress)) {
        ctx.send(*conn, handler.sid, &packet::leader_info(epoch));
    }
    Discovery::AwaitingEpochAcks { epoch, promised: SortedSet::from([ctx.members.me()]) }
}

/// Persists currentEpoch after a quorum of ACKEPOCHs. The leader's history becomes the initial
/// history of the epoch.
fn persist_current_epoch(ctx: &mut Context, epoch: Epoch) -> Discovery {
    if let Some(counter) = ctx.handover.first_counter.take() {
        let last_zxid = Zxid::new(epoch, counter);
        ctx.install_snapshot(Database { last_zxid, ..ctx.store.database().clone() });
    }
    version_initial_config(ctx, epoch);
    let ticket = ctx.set_current_epoch(epoch);
    Discovery::PersistingCurrentEpoch { epoch, ticket }
}
