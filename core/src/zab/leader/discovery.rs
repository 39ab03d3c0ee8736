//! The leader's discovery phase: collects acceptedEpoch from a quorum, proposes the next epoch, and
//! waits for a quorum to acknowledge it.
//!
//! Source: ZooKeeper's `Leader.getEpochToPropose`, `waitForEpochAck`; Zab's phase 1 (Junqueira,
//! Reed, Serafini 2011).

use alloc::vec::Vec;

use super::admission::{Newcomer, Promise};
use super::learners::{Learners, Progress};
use crate::config::Ensemble;
use crate::server::Turn;
use crate::sorted::{SortedMap, SortedSet};
use crate::storage::Write;
use crate::trace::{Event, Phase, Refusal};
use crate::tree::Database;
use crate::types::{Epoch, Mono, ServerId, Ticket, Zxid};
use crate::view::Awaited;
use crate::zab::packet;

/// The leader's state during discovery.
#[derive(Clone, Debug, Hash)]
pub(super) struct Discovery {
    step: Step,
    /// The deadline for reaching a quorum (`initLimit`).
    pub(super) until: Mono,
}

/// The current step of discovery.
#[derive(Clone, Debug, Hash)]
enum Step {
    /// Collecting acceptedEpoch values from a quorum.
    Offers(SortedMap<ServerId, Epoch>),
    /// Persisting the new acceptedEpoch. LEADERINFO is sent once it is durable.
    Writing { epoch: Epoch, ticket: Ticket },
    /// Waiting for ACKEPOCH from a quorum.
    Promises { epoch: Epoch, promised: SortedSet<ServerId> },
    /// Persisting currentEpoch after a quorum has acknowledged the epoch.
    Adopting { epoch: Epoch, ticket: Ticket },
}

impl Discovery {
    /// Starts discovery with this server's own acceptedEpoch.
    pub(super) fn begin(turn: &mut Turn) -> Discovery {
        turn.milestone(Event::PhaseEntered { phase: Phase::Discovery });
        let offers = SortedMap::from([(turn.members.me(), turn.store.epochs().accepted)]);
        let until = turn.now.mono.plus_ms(turn.config.init_limit_ms());
        Discovery { step: Step::Offers(offers), until }
    }

    /// Records a new learner's acceptedEpoch, or sends it LEADERINFO if the epoch is already
    /// chosen.
    pub(super) fn welcome(&mut self, turn: &mut Turn, learner: &Newcomer) {
        match &mut self.step {
            Step::Offers(offers) => {
                if let Some(accepted) = learner.accepted.filter(|_| learner.votes) {
                    offers.insert(learner.sid, accepted);
                }
            }
            Step::Writing { .. } => {}
            Step::Promises { epoch, .. } | Step::Adopting { epoch, .. } => {
                learner.tell_epoch(turn, *epoch);
            }
        }
    }

    /// Counts a learner's ACKEPOCH.
    pub(super) fn on_promise(&mut self, turn: &Turn, promise: &Promise) -> Result<(), Refusal> {
        match &mut self.step {
            Step::Offers(_) | Step::Writing { .. } => Err(Refusal::ProtocolError),
            Step::Promises { promised, .. } => {
                if promise.current.is_none() {
                    return Ok(());
                }
                promise.check_history(turn)?;
                if promise.votes {
                    promised.insert(promise.sid);
                }
                Ok(())
            }
            Step::Adopting { .. } => Ok(()),
        }
    }

    /// Advances as far as the received packets and durable writes allow. Returns the epoch once it
    /// is this server's currentEpoch.
    pub(super) fn go_on(&mut self, turn: &mut Turn, learners: &Learners) -> Option<Epoch> {
        loop {
            self.step = match &self.step {
                Step::Offers(offers) => choose(turn, offers)?,
                Step::Writing { epoch, ticket } => {
                    is_spoken(turn, *ticket).then(|| announce(turn, learners, *epoch))?
                }
                Step::Promises { epoch, promised } => {
                    let is_quorum = turn.members.is_quorum(promised.iter().copied());
                    is_quorum.then(|| adopt(turn, *epoch))?
                }
                Step::Adopting { epoch, ticket } => {
                    return is_spoken(turn, *ticket).then_some(*epoch);
                }
            };
        }
    }

    /// Returns the quorum that discovery is waiting for and the servers counted so far.
    pub(super) fn awaited(&self, me: ServerId) -> Option<(Awaited, Vec<ServerId>)> {
        match &self.step {
            Step::Offers(offers) => {
                Some((Awaited::Promises { epoch: None }, offers.keys().copied().collect()))
            }
            Step::Writing { epoch, .. } => {
                Some((Awaited::Promises { epoch: Some(*epoch) }, Vec::from([me])))
            }
            Step::Promises { epoch, promised } => {
                let what = Awaited::Promises { epoch: Some(*epoch) };
                Some((what, promised.iter().copied().collect()))
            }
            Step::Adopting { .. } => None,
        }
    }
}

/// Returns whether an epoch write may be announced, which requires it to be durable.
fn is_spoken(turn: &Turn, ticket: Ticket) -> bool {
    turn.store.is_durable(ticket) || !turn.policy.promise_waits_for_sync
}

/// Chooses the new epoch once a quorum has reported its acceptedEpoch.
fn choose(turn: &mut Turn, offers: &SortedMap<ServerId, Epoch>) -> Option<Step> {
    if !turn.members.is_quorum(offers.keys().copied()) {
        return None;
    }
    let greatest = offers.values().copied().max().unwrap_or_default();
    // If epochs are exhausted, no server can lead again: this and every later attempt times out
    // after initLimit.
    let epoch = greatest.next()?;
    turn.milestone(Event::EpochProposed { epoch });
    let ticket = turn.persist(Write::SetAcceptedEpoch(epoch));
    Some(Step::Writing { epoch, ticket })
}

/// Sends LEADERINFO to all admitted learners, now that acceptedEpoch is durable.
fn announce(turn: &mut Turn, learners: &Learners, epoch: Epoch) -> Step {
    turn.milestone(Event::AcceptedEpochSet { epoch });
    if !turn.policy.leads_with_its_log {
        turn.store.claim(Zxid::new(epoch, 0));
    }
    let informed = |progress| progress == Progress::Informed;
    for (conn, handler) in learners.by.iter().filter(|(_, it)| informed(it.progress)) {
        turn.send(*conn, handler.sid, &packet::leader_info(epoch));
    }
    Step::Promises { epoch, promised: SortedSet::from([turn.members.me()]) }
}

/// Persists currentEpoch after a quorum of ACKEPOCHs. The leader's history becomes the initial
/// history of the epoch.
fn adopt(turn: &mut Turn, epoch: Epoch) -> Step {
    if let Some(counter) = turn.handover.first_counter.take() {
        let last_zxid = Zxid::new(epoch, counter);
        turn.install(Database { last_zxid, ..turn.store.database().clone() });
    }
    let current = turn.members.ensemble().clone();
    if current.version == 0 && turn.members.next().is_none() {
        // Give the initial configuration a version, so that it supersedes that of a server that has
        // never joined an epoch (ZOOKEEPER-1783).
        turn.see_config(Ensemble { version: Zxid::new(epoch, 0).0, ..current });
    }
    let own = turn.members.ensemble().clone();
    let ticket = turn.adopt_epoch(epoch, Some(own));
    Step::Adopting { epoch, ticket }
}
