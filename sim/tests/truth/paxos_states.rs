//! Checks the reasons that Paxos gives, in every state that proposers can reach by hand.
//!
//! A proposer sends each phase to any set of acceptors, and the replies arrive before the next
//! command. The reasons are compared with the frames, which are what the page draws.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use zablab_core::paxos::{Ballot, PaxosCommand, Proposal, Stage};
use zablab_core::prng::Prng;
use zablab_core::types::ServerId;
use zablab_sim::Step;
use zablab_sim::frames::sentence::{Sentence as S, Statement};
use zablab_sim::frames::{Frame, FrameBuilder, PaxosState};
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::world::World;

use crate::frames::initial_world;

const SAMPLED_RUNS: u64 = 300;
const COMMANDS_PER_RUN: usize = 10;
const REASONS: [&str; 6] = [
    "value.accepted",
    "value.accepted.unchosen",
    "value.chosen",
    "paxos.continues",
    "paxos.outbid",
    "paxos.refused",
];

#[derive(Clone)]
struct Run {
    world: World,
    frames: FrameBuilder,
    acceptors: Vec<ServerId>,
    proposers: Vec<ServerId>,
    drawn: BTreeMap<ServerId, PaxosState>,
    /// The acceptors that have ever been drawn with each proposal.
    acceptances: BTreeMap<Proposal, BTreeSet<ServerId>>,
    commands: Vec<Step>,
}

impl Run {
    fn new(acceptors: usize) -> Run {
        let script = format!(
            "zablab script 2\ngiven paxos acceptors {acceptors}\ngiven paxos proposers 2\n"
        );
        let (mut world, names) = initial_world(&script);
        for step in crate::frames::steps_of(&script) {
            world.execute(&step);
        }
        let frames = FrameBuilder::new(&world, 0, &names);
        let first = frames.frame_of_state(&world, &[]);
        let acceptors: Vec<ServerId> = world.config().acceptors().collect();
        let proposers = world.nodes().map(|(sid, _)| sid).filter(|it| !acceptors.contains(it));
        let mut run = Run {
            proposers: proposers.collect(),
            acceptors,
            world,
            frames,
            drawn: BTreeMap::new(),
            acceptances: BTreeMap::new(),
            commands: Vec::new(),
        };
        run.draw(&first);
        run
    }

    /// Returns each phase that a proposer can send, to each set of acceptors.
    fn possible_commands(&self, rounds: u32) -> Vec<Step> {
        let mut commands = Vec::new();
        for (index, &server) in (0..).zip(&self.proposers) {
            let state = &self.drawn[&server];
            let value = format!("v{index}");
            let prepare =
                |round| PaxosCommand::Prepare { round: Some(round), value: value.as_str().into() };
            let mut asks = Vec::new();
            asks.extend((state.used_round + 1..=rounds).find(|it| it % 2 != index).map(prepare));
            if state.repeatable_phase == Some(1) {
                asks.push(prepare(state.used_round));
            }
            if state.stage == Stage::Ready || state.repeatable_phase == Some(2) {
                asks.push(PaxosCommand::Accept);
            }

            for ask in asks.into_iter().map(Arc::new) {
                for set in 1..1_u32 << self.acceptors.len() {
                    let members = (0..).zip(&self.acceptors).filter(|(bit, _)| set >> bit & 1 == 1);
                    let to = members.map(|(_, sid)| *sid).collect();
                    commands.push(Step::AskPhase { server, ask: Arc::clone(&ask), to });
                }
            }
        }
        commands
    }

    /// Runs a command until nothing is in flight, and checks every step.
    fn execute(&mut self, command: &Step, reached: &mut BTreeSet<&'static str>) {
        self.commands.push(command.clone());
        let mut next = Some(command.clone());
        while let Some(step) = next {
            let events = self.world.execute(&step);
            let frame = self.frames.frame_of_step(&self.world, &step, &events);
            self.draw(&frame);

            let harms = frame.situation.iter().flat_map(|it| it.harms());
            for statement in frame.narration.iter().chain(harms.flat_map(|it| &it.mechanism)) {
                reached.insert(statement.sentence.key());
                assert!(self.holds(statement), "{statement:?} is false after {:?}", self.commands);
            }
            let steps = self.world.event_queue().iter().map(Step::from);
            next = steps.into_iter().find(|it| !matches!(it, Step::Tick { .. }));
        }
    }

    fn draw(&mut self, frame: &Frame) {
        for server in &frame.servers {
            let Some(state) = server.paxos.as_ref().and_then(|it| it.up.clone()) else { continue };
            if let Some(proposal) = state.accepted.clone() {
                self.acceptances.entry(proposal).or_default().insert(server.sid);
            }
            self.drawn.insert(server.sid, state);
        }
    }

    fn holds(&self, statement: &Statement) -> bool {
        let is_chosen = self.acceptances.values().any(|by| self.is_majority(by.len()));
        match &statement.sentence {
            S::ValueAccepted { value, .. } => {
                is_chosen || !self.is_majority(self.numbers_of(value).len())
            }
            S::ValueAcceptedUnchosen { value, .. } => {
                let numbers = self.numbers_of(value);
                !is_chosen
                    && self.is_majority(numbers.len())
                    && numbers.iter().any(|it| *it != numbers[0])
            }
            S::ValueChosen { ballot, servers, .. } => {
                self.is_majority(servers.len())
                    && servers.iter().all(|it| self.has_accepted(*it, *ballot))
            }
            S::PaxosContinues { ballot, .. } => self.can_be_chosen(*ballot),
            S::PaxosOutbid { ballot, servers } => {
                !self.can_be_chosen(*ballot) && self.have_promised_more(servers, *ballot)
            }
            S::PaxosPreempted { ballot, servers } => self.have_promised_more(servers, *ballot),
            S::NeedsAcceptors { quorum, .. } => {
                let Some(Host::Server(sid)) = statement.host else { return false };
                quorum.have < quorum.need
                    && self.drawn[&sid].ballot.is_some_and(|it| self.can_be_chosen(it))
            }
            S::Duel { .. } | S::BallotsPreempted { .. } | S::WasPreempted => !is_chosen,
            _ => true,
        }
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.acceptors.len()
    }

    /// Returns the number under which each acceptor holds a value.
    fn numbers_of(&self, value: &str) -> Vec<Ballot> {
        let held = self.acceptors.iter().filter_map(|sid| self.drawn[sid].accepted.as_ref());
        held.filter(|it| *it.value == *value).map(|it| it.ballot).collect()
    }

    fn has_accepted(&self, acceptor: Host, ballot: Ballot) -> bool {
        let Host::Server(sid) = acceptor else { return false };
        self.acceptances.iter().any(|(it, by)| it.ballot == ballot && by.contains(&sid))
    }

    fn have_promised_more(&self, acceptors: &[Host], ballot: Ballot) -> bool {
        acceptors.iter().all(
            |host| matches!(host, Host::Server(sid) if self.drawn[sid].promised > Some(ballot)),
        )
    }

    /// Returns true if a majority has accepted a proposal, or would if it were sent to them now.
    fn can_be_chosen(&self, ballot: Ballot) -> bool {
        let supports = |sid: &&ServerId| {
            self.drawn[*sid].promised <= Some(ballot)
                || self.has_accepted(Host::Server(**sid), ballot)
        };
        self.is_majority(self.acceptors.iter().filter(supports).count())
    }

    /// Describes the state without the acceptors' names, which make no difference.
    fn fingerprint(&self) -> String {
        let describe = |sid: &ServerId| {
            let state = &self.drawn[sid];
            let accepted = self.acceptances.iter().filter(|(_, by)| by.contains(sid));
            let mut text =
                format!("{:?} {:?}", state.promised, accepted.map(|it| it.0).collect::<Vec<_>>());
            for proposer in &self.proposers {
                let own = &self.drawn[proposer];
                let process = self.world.node(*proposer).and_then(|it| it.paxos());
                let promises = process.map(|it| it.promises()).unwrap_or_default();
                let report = promises.into_iter().find(|it| it.0 == *sid).map(|it| it.1);
                text += &format!(
                    " {} {} {report:?}",
                    own.counted.contains(sid),
                    own.rejected.contains(sid)
                );
            }
            text
        };
        let mut parts: Vec<String> = self.acceptors.iter().map(describe).collect();
        parts.sort();
        for state in self.proposers.iter().map(|sid| &self.drawn[sid]) {
            parts.push(format!("{:?} {:?} {:?}", state.stage, state.ballot, state.proposal));
        }
        parts.join("|")
    }
}

fn assert_all_reasons_occur(reached: &BTreeSet<&str>) {
    for key in REASONS {
        assert!(reached.contains(key), "{key} is not among {reached:?}");
    }
}

#[test]
fn the_reasons_are_true_in_every_state_of_three_acceptors() {
    let mut reached = BTreeSet::new();
    // The proposers take turns with the proposal numbers.
    let rounds = if crate::sweep::is_short() { 2 } else { 3 };
    let mut known = BTreeSet::new();
    let mut queue = VecDeque::from([Run::new(3)]);
    while let Some(run) = queue.pop_front() {
        for command in run.possible_commands(rounds) {
            let mut next = run.clone();
            next.execute(&command, &mut reached);
            if known.insert(next.fingerprint()) {
                queue.push_back(next);
            }
        }
    }
    println!("{} states", known.len());
    assert_all_reasons_occur(&reached);
}

#[test]
fn the_reasons_are_true_in_random_runs_of_five_acceptors() {
    let mut reached = BTreeSet::new();
    let start = Run::new(5);
    for seed in 0..SAMPLED_RUNS {
        let mut random = Prng::new(seed);
        let mut run = start.clone();
        for _ in 0..COMMANDS_PER_RUN {
            let commands = run.possible_commands(u32::MAX);
            let command = &commands[random.below(commands.len() as u64) as usize];
            run.execute(command, &mut reached);
        }
    }
    assert_all_reasons_occur(&reached);
}
