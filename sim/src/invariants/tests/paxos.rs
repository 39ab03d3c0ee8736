//! Tests for the Paxos invariants X1 to X5.

use zablab_core::paxos::{Ballot, DurableState, Proposal};
use zablab_core::quorum::Quorums;
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, WriteSeq};

use super::LIMITS;
use super::report;
use crate::invariants::Checker;

const P1: i64 = 11;
const P2: i64 = 12;

/// A hand-written run with three acceptors and two proposers.
struct PaxosRun {
    checker: Checker,
    disks: [DurableState; 3],
    ticket: u64,
    step: u64,
}

fn ballot(round: u32, proposer: i64) -> Ballot {
    Ballot { round, proposer: ServerId(proposer) }
}

impl PaxosRun {
    fn new() -> PaxosRun {
        let checker = Checker::new(Quorums::default(), LIMITS)
            .with_acceptors([1, 2, 3].map(ServerId).into_iter());
        let mut run = PaxosRun { checker, disks: Default::default(), ticket: 0, step: 0 };
        (1..=3).for_each(|id| run.restart(id, |_| {}));
        run
    }

    fn event(&mut self, id: i64, event: Event) {
        self.step += 1;
        self.checker.begin_step(self.step);
        self.checker.on_paxos_event(ServerId(id), &event);
    }

    /// Restarts an acceptor after applying `damage` to its disk.
    fn restart(&mut self, id: i64, damage: impl Fn(&mut DurableState)) {
        let state = &mut self.disks[id as usize - 1];
        damage(state);
        self.checker.on_paxos_start(ServerId(id), state);
    }

    /// Applies a change to an acceptor's disk, and makes it durable if `synced` is set.
    fn write(&mut self, id: i64, synced: bool, change: impl Fn(&mut DurableState)) {
        self.ticket += 1;
        let state = &mut self.disks[id as usize - 1];
        change(state);
        self.checker.on_paxos_issued(ServerId(id), WriteSeq(self.ticket), state);
        if synced {
            self.checker.on_paxos_durable(ServerId(id), WriteSeq(self.ticket));
        }
    }

    fn begin(&mut self, ballot: Ballot) {
        self.event(ballot.proposer.0, Event::BallotBegun { ballot });
    }

    fn promise(&mut self, id: i64, ballot: Ballot) {
        self.write(id, true, |state| state.promised = Some(ballot));
        let (to, accepted) = (ballot.proposer, None);
        self.event(id, Event::PromiseGiven { to, ballot, accepted });
    }

    fn propose(&mut self, ballot: Ballot, value: &str) {
        let (value, adopted) = (value.into(), false);
        self.event(ballot.proposer.0, Event::ValueProposed { ballot, value, adopted });
    }

    fn accept(&mut self, id: i64, ballot: Ballot, value: &str) {
        self.write(id, true, |state| {
            state.promised = Some(ballot);
            state.accepted = Some(Proposal { ballot, value: value.into() });
        });
        self.event(id, Event::ValueAccepted { ballot, value: value.into() });
    }

    fn read(&mut self, id: i64, ballot: Ballot, value: &str) {
        let found = Some(Proposal { ballot, value: value.into() });
        self.event(id, Event::ReadEnded { found });
    }

    #[track_caller]
    fn assert_violations(self, invariants: &[&str]) {
        report::assert_violations(&self.checker, invariants);
    }
}

/// Runs both Paxos phases correctly on the given acceptors.
fn choose(run: &mut PaxosRun, number: Ballot, value: &str, acceptors: [i64; 2]) {
    run.begin(number);
    acceptors.into_iter().for_each(|id| run.promise(id, number));
    run.propose(number, value);
    acceptors.into_iter().for_each(|id| run.accept(id, number, value));
}

#[test]
fn correct_run_has_no_violations() {
    let mut run = PaxosRun::new();
    choose(&mut run, ballot(1, P2), "v", [1, 2]);
    assert_eq!(run.checker.chosen().map(|value| &**value), Some("v"));
    run.restart(2, |_| {});
    run.read(3, ballot(1, P2), "v");
    choose(&mut run, ballot(2, P1), "v", [2, 3]);
    run.read(1, ballot(2, P1), "v");
    run.assert_violations(&[]);
}

#[test]
fn x1_detects_promise_lost_in_restart() {
    let mut run = PaxosRun::new();
    run.promise(2, ballot(2, P1));
    run.restart(2, |state| state.promised = None);
    run.assert_violations(&["X1"]);
}

#[test]
fn x1_detects_reply_before_durable() {
    let mut run = PaxosRun::new();
    run.write(1, false, |state| state.promised = Some(ballot(1, P1)));
    let event = Event::PromiseGiven { to: ServerId(P1), ballot: ballot(1, P1), accepted: None };
    run.event(1, event);
    run.assert_violations(&["X1"]);

    let mut run = PaxosRun::new();
    run.propose(ballot(1, P1), "v");
    run.event(1, Event::ValueAccepted { ballot: ballot(1, P1), value: "v".into() });
    run.assert_violations(&["X1"]);
}

#[test]
fn x1_detects_accept_below_promise() {
    let mut run = PaxosRun::new();
    run.promise(1, ballot(2, P1));
    run.propose(ballot(1, P2), "v");
    run.accept(1, ballot(1, P2), "v");
    run.assert_violations(&["X1"]);
}

#[test]
fn x2_detects_later_proposal_with_different_value() {
    let mut run = PaxosRun::new();
    choose(&mut run, ballot(1, P2), "v", [1, 2]);
    run.propose(ballot(2, P1), "w");
    run.assert_violations(&["X2"]);

    // The conflicting proposal is made before the value is chosen.
    let mut run = PaxosRun::new();
    run.propose(ballot(2, P1), "w");
    choose(&mut run, ballot(1, P2), "v", [1, 2]);
    run.assert_violations(&["X2"]);
}

#[test]
fn x3_detects_second_or_unproposed_chosen_value() {
    let mut run = PaxosRun::new();
    choose(&mut run, ballot(1, P2), "v", [1, 2]);
    run.propose(ballot(2, P1), "w");
    run.accept(2, ballot(2, P1), "w");
    run.accept(3, ballot(2, P1), "w");
    run.assert_violations(&["X2", "X3"]);

    let mut run = PaxosRun::new();
    run.accept(1, ballot(1, P1), "v");
    run.accept(2, ballot(1, P1), "v");
    run.assert_violations(&["X3"]);
}

#[test]
fn x4_detects_reused_ballot() {
    let mut run = PaxosRun::new();
    run.begin(ballot(1, P1));
    run.begin(ballot(1, P1));
    run.assert_violations(&["X4"]);

    let mut run = PaxosRun::new();
    run.propose(ballot(1, P1), "v");
    run.propose(ballot(1, P1), "w");
    run.assert_violations(&["X4"]);
}

#[test]
fn x5_detects_read_of_unchosen_value() {
    let mut run = PaxosRun::new();
    run.propose(ballot(1, P1), "v");
    run.accept(1, ballot(1, P1), "v");
    run.read(3, ballot(1, P1), "v");
    run.assert_violations(&["X5"]);
}
