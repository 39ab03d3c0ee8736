//! Invariants X1 to X5: the safety properties of single-decree Paxos.
//!
//! A proposal is *chosen* once a majority of acceptors has durably accepted it, even if no process
//! has learned that. Each acceptor's replies are compared with its disk when they are sent, and
//! after each restart. See Lamport, "Paxos Made Simple", section 2.2.

use std::collections::VecDeque;

use zablab_core::paxos::{Ballot, DurableState, Proposal, Value};
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, WriteSeq};

use super::{Invariant, ViolationLog};

/// The ways in which an acceptor can violate X1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum AcceptorFault {
    Forgot,
    AnsweredEarly,
    BrokePromise,
}

impl ViolationLog {
    /// Records a violation of X1. As with any invariant, only the first one is kept.
    fn acceptor_violation(&mut self, id: ServerId, fault: AcceptorFault, why: String) {
        self.violation(Invariant::X1, [id], why);
        if let Some(first) = self.found.iter_mut().find(|it| it.invariant == Invariant::X1) {
            first.acceptor_fault.get_or_insert(fault);
        }
    }
}

/// Tracks the state of all Paxos processes.
#[derive(Clone, Debug, Default)]
pub(super) struct PaxosChecker {
    acceptors: SortedSet<ServerId>,
    shadows: SortedMap<ServerId, ProcessShadow>,
    /// The first value proposed in each ballot.
    proposed: SortedMap<Ballot, Value>,
    /// The ballots that proposers have started.
    started_ballots: SortedSet<Ballot>,
    /// The acceptors that have accepted each proposal.
    accepted_by: SortedMap<Proposal, SortedSet<ServerId>>,
    /// The proposals accepted by a majority, in the order in which they were chosen.
    chosen: Vec<Proposal>,
}

/// The disk state and the replies of one Paxos process.
#[derive(Clone, Debug, Default)]
struct ProcessShadow {
    durable: DurableState,
    pending: VecDeque<(WriteSeq, DurableState)>,
    /// The highest ballot that the acceptor has promised in a reply.
    promised: Option<Ballot>,
    /// The highest ballot that the acceptor has reported as accepted.
    accepted: Option<Ballot>,
}

impl PaxosChecker {
    /// Sets the acceptors.
    pub(super) fn set_acceptors(&mut self, acceptors: impl Iterator<Item = ServerId>) {
        self.acceptors = acceptors.collect();
    }

    /// Returns the first chosen value.
    pub(super) fn chosen(&self) -> Option<&Value> {
        self.chosen.first().map(|proposal| &proposal.value)
    }

    pub(super) fn has_chosen_two_values(&self) -> bool {
        self.chosen.iter().any(|proposal| Some(&proposal.value) != self.chosen())
    }

    pub(super) fn chosen_ballots(&self) -> impl ExactSizeIterator<Item = Ballot> {
        self.chosen.iter().map(|proposal| proposal.ballot)
    }

    pub(super) fn chosen_proposals(&self) -> impl Iterator<Item = (&Proposal, usize)> {
        let count = |proposal| self.accepted_by.get(proposal).map_or(0, SortedSet::len);
        self.chosen.iter().map(move |proposal| (proposal, count(proposal)))
    }

    pub(super) fn acceptors_of(&self, proposal: &Proposal) -> Vec<ServerId> {
        self.accepted_by.get(proposal).into_iter().flatten().copied().collect()
    }

    /// Checks a starting process's durable state. At the first start, any accepted proposal on its
    /// disk counts as previously proposed and accepted.
    pub(super) fn on_start(
        &mut self,
        id: ServerId,
        state: &DurableState,
        report: &mut ViolationLog,
    ) {
        let shadow = self.shadows.entry(id).or_default();
        if let Some(reported) = shadow.promised.filter(|reported| state.promised < Some(*reported))
        {
            let why = format!(
                "acceptor {id} promised {}, but recovered {} after a restart",
                format_ballot(Some(reported)),
                format_ballot(state.promised)
            );
            report.acceptor_violation(id, AcceptorFault::Forgot, why);
        }

        let accepted = state.accepted.as_ref().map(|proposal| proposal.ballot);
        if let Some(reported) = shadow.accepted.filter(|reported| accepted < Some(*reported)) {
            let why = format!(
                "acceptor {id} reported accepting {}, but recovered {} after a restart",
                format_ballot(Some(reported)),
                format_ballot(accepted)
            );
            report.acceptor_violation(id, AcceptorFault::Forgot, why);
        }

        shadow.durable = state.clone();
        shadow.pending.clear();
        if let Some(accepted) = &state.accepted {
            self.proposed.entry(accepted.ballot).or_insert_with(|| accepted.value.clone());
            self.record_acceptance(id, accepted, report);
        }
    }

    /// Records a write that a process has issued.
    pub(super) fn on_write_issued(&mut self, id: ServerId, ticket: WriteSeq, state: &DurableState) {
        self.shadows.entry(id).or_default().pending.push_back((ticket, state.clone()));
    }

    /// Marks a process's writes up to `through` as durable.
    pub(super) fn durable(&mut self, id: ServerId, through: WriteSeq) {
        let shadow = self.shadows.entry(id).or_default();
        while let Some((_, state)) = shadow.pending.pop_front_if(|(ticket, _)| *ticket <= through) {
            shadow.durable = state;
        }
    }

    /// Checks a trace event of a Paxos process.
    pub(super) fn on_event(&mut self, id: ServerId, event: &Event, report: &mut ViolationLog) {
        match event {
            Event::BallotBegun { ballot } if !self.started_ballots.insert(*ballot) => {
                let number = format_ballot(Some(*ballot));
                let why = format!("proposer {id} reused ballot {number}");
                report.violation(Invariant::X4, [id], why);
            }
            Event::PromiseGiven { ballot, .. } => self.check_promise(id, *ballot, report),
            Event::ValueProposed { ballot, value, .. } => {
                self.check_proposal(id, *ballot, value, report);
            }
            Event::ValueAccepted { ballot, value } => {
                let proposal = Proposal { ballot: *ballot, value: value.clone() };
                self.check_accept(id, &proposal, report);
            }
            Event::ReadEnded { found: Some(found) }
                if self.chosen.iter().all(|chosen| chosen.value != found.value) =>
            {
                let value = &found.value;
                let why = format!("reader {id} returned {value:?}, which was not chosen");
                report.violation(Invariant::X5, [id], why);
            }
            _ => {}
        }
    }

    fn check_promise(&mut self, id: ServerId, ballot: Ballot, report: &mut ViolationLog) {
        let shadow = self.shadows.entry(id).or_default();
        let number = format_ballot(Some(ballot));
        if shadow.durable.promised < Some(ballot) {
            let why = format!("acceptor {id} promised {number} before the promise was durable");
            report.acceptor_violation(id, AcceptorFault::AnsweredEarly, why);
        }
        shadow.promised = shadow.promised.max(Some(ballot));
    }

    fn check_proposal(
        &mut self,
        id: ServerId,
        ballot: Ballot,
        value: &Value,
        report: &mut ViolationLog,
    ) {
        let number = format_ballot(Some(ballot));
        let first = self.proposed.entry(ballot).or_insert_with(|| value.clone());
        if first != value {
            let why = format!("both {first:?} and {value:?} were proposed in ballot {number}");
            report.violation(Invariant::X4, [id], why);
        }

        let earlier =
            self.chosen.iter().find(|chosen| chosen.ballot < ballot && chosen.value != *value);
        if let Some(earlier) = earlier {
            let was = &earlier.value;
            let is = format_ballot(Some(earlier.ballot));
            let why = format!(
                "{was:?} was chosen in ballot {is}, but {value:?} was proposed in ballot {number}"
            );
            report.violation(Invariant::X2, [id], why);
        }
    }

    fn check_accept(&mut self, id: ServerId, proposal: &Proposal, report: &mut ViolationLog) {
        let shadow = self.shadows.entry(id).or_default();
        let number = format_ballot(Some(proposal.ballot));
        let on_disk = shadow.durable.accepted.as_ref().map(|accepted| accepted.ballot);
        if on_disk < Some(proposal.ballot) {
            let why = format!("acceptor {id} reported accepting {number} before it was durable");
            report.acceptor_violation(id, AcceptorFault::AnsweredEarly, why);
        }

        if shadow.promised > Some(proposal.ballot) && shadow.accepted < Some(proposal.ballot) {
            let why = format!(
                "acceptor {id} accepted {number} after promising {}",
                format_ballot(shadow.promised)
            );
            report.acceptor_violation(id, AcceptorFault::BrokePromise, why);
        }

        shadow.accepted = shadow.accepted.max(Some(proposal.ballot));
        self.record_acceptance(id, proposal, report);
    }

    /// Records an acceptance, and marks the proposal as chosen once it has a majority.
    fn record_acceptance(&mut self, id: ServerId, proposal: &Proposal, report: &mut ViolationLog) {
        if !self.acceptors.contains(&id) {
            return;
        }
        let accepted_by = self.accepted_by.entry(proposal.clone()).or_default();
        accepted_by.insert(id);
        let majority = accepted_by.len() * 2 > self.acceptors.len();
        if majority && !self.chosen.contains(proposal) {
            self.check_chosen(id, proposal, report);
            self.chosen.push(proposal.clone());
        }
    }

    fn check_chosen(&self, id: ServerId, proposal: &Proposal, report: &mut ViolationLog) {
        let Proposal { ballot, value } = proposal;
        let number = format_ballot(Some(*ballot));
        if self.proposed.get(ballot) != Some(value) {
            let why = format!("{value:?} was chosen in ballot {number}, but never proposed");
            report.violation(Invariant::X3, [id], why);
        }

        if let Some(other) = self.chosen.iter().find(|chosen| chosen.value != *value) {
            let was = &other.value;
            let is = format_ballot(Some(other.ballot));
            let why = format!(
                "two values were chosen: {was:?} in ballot {is} and {value:?} in ballot {number}"
            );
            report.violation(Invariant::X3, [id], why);
        }

        // A higher ballot may have been proposed before this one was chosen.
        let later = self.proposed.range(*ballot..).find(|(_, proposed)| *proposed != value);
        if let Some((later, proposed)) = later.filter(|(later, _)| *later > ballot) {
            let later = format_ballot(Some(*later));
            let why = format!(
                "{value:?} was chosen in ballot {number}, but {proposed:?} was proposed in \
                 ballot {later}"
            );
            report.violation(Invariant::X2, [id], why);
        }
    }
}

/// Formats a ballot as `(round,proposer)`.
fn format_ballot(ballot: Option<Ballot>) -> String {
    match ballot {
        Some(Ballot { round, proposer }) => format!("({round},{proposer})"),
        None => "no ballot".to_owned(),
    }
}
