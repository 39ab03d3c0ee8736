//! Tests of several Paxos processes connected by an in-memory message queue.

use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;
use bytes::Bytes;
use proptest::prelude::*;

use super::message::Message;
use super::{
    Ballot, DurableState, Effect, Input, Paxos, PaxosCommand, PaxosConfig, PaxosView, Proposal,
    ReadStatus, Roles, Stage,
};
use crate::injected_bugs::{Bug, Bugs};
use crate::prng::Prng;
use crate::process::{Output, Process};
use crate::trace::Event;
use crate::types::{MonoTime, Now, ServerId, WallMs, WriteSeq};

/// A test cluster: acceptors and readers 1 to 3, proposers 11 and 12, and learner 21.
struct Cluster {
    bugs: Bugs,
    nodes: BTreeMap<i64, Paxos>,
    disks: BTreeMap<i64, DurableState>,
    unsynced: BTreeMap<i64, Vec<(WriteSeq, DurableState, bool)>>,
    in_flight: VecDeque<(i64, i64, Bytes)>,
    events: Vec<(i64, Event)>,
    now: u64,
}

const ALL: [i64; 6] = [1, 2, 3, 11, 12, 21];

fn config(me: i64) -> PaxosConfig {
    let roles = Roles {
        proposer: (11..20).contains(&me),
        acceptor: me < 10,
        learner: me > 20,
        reader: me < 10,
    };
    let (acceptors, learners) = ([1, 2, 3].map(ServerId).into(), [21].map(ServerId).into());
    PaxosConfig { me: ServerId(me), roles, acceptors, learners }
}

impl Cluster {
    fn new(bugs: Bugs) -> Cluster {
        let mut group = Cluster {
            bugs,
            nodes: BTreeMap::new(),
            disks: BTreeMap::new(),
            unsynced: BTreeMap::new(),
            in_flight: VecDeque::new(),
            events: Vec::new(),
            now: 0,
        };
        ALL.into_iter().for_each(|me| group.start(me));
        group
    }

    fn start(&mut self, me: i64) {
        let state = self.disks.get(&me).cloned().unwrap_or_default();
        self.unsynced.remove(&me);
        let seed = me as u64 + self.now;
        self.nodes.insert(me, Paxos::new(config(me), state, seed, self.bugs));
    }

    fn input(&mut self, me: i64, input: Input) {
        let now = Now { mono: MonoTime(self.now), wall: WallMs(0) };
        let mut out = Output::new(true);
        self.nodes.get_mut(&me).expect("the node exists").handle(now, input, &mut out);
        self.events.extend(out.events.into_iter().map(|event| (me, event)));
        for effect in out.effects {
            match effect {
                Effect::Datagram { to, bytes } => self.in_flight.push_back((me, to.0, bytes)),
                Effect::Persist { ticket, state, sync } => {
                    self.unsynced.entry(me).or_default().push((ticket, state, sync));
                }
                Effect::Halt { why } => panic!("{why}"),
            }
        }
    }

    fn ask(&mut self, me: i64, ask: PaxosCommand) {
        self.input(me, Input::Ask(ask));
        self.sync(me);
    }

    fn sync(&mut self, me: i64) {
        while let Some((through, state, sync)) = self.unsynced.get_mut(&me).and_then(Vec::pop) {
            self.unsynced.remove(&me);
            if sync {
                self.disks.insert(me, state);
            }
            self.input(me, Input::Persisted { through });
        }
    }

    /// Delivers the messages for which `passes` returns true, and drops the rest.
    fn deliver(&mut self, passes: impl Fn(i64, i64, &Message) -> bool) {
        while let Some((from, to, bytes)) = self.in_flight.pop_front() {
            let message = Message::decode(&bytes).expect("valid message");
            if passes(from, to, &message) {
                self.input(to, Input::Datagram { from: ServerId(from), bytes });
                self.sync(to);
            }
        }
    }

    fn view(&self, me: i64) -> PaxosView {
        self.nodes[&me].view()
    }

    fn accepted(&self, me: i64) -> Option<(u32, &str)> {
        let accepted = self.disks.get(&me)?.accepted.as_ref()?;
        Some((accepted.ballot.round, &accepted.value))
    }
}

fn prepare(round: u32, value: &str) -> PaxosCommand {
    PaxosCommand::Prepare { round: Some(round), value: value.into() }
}

fn deliver_all(_: i64, _: i64, _: &Message) -> bool {
    true
}

#[test]
fn a_value_is_chosen_learned_and_kept_by_a_later_proposer() {
    let mut group = Cluster::new(Bugs::NONE);
    group.ask(12, prepare(1, "one"));
    group.deliver(deliver_all);
    assert_eq!(group.view(12).stage, Stage::Ready);
    group.ask(12, PaxosCommand::Accept);
    group.deliver(deliver_all);
    assert_eq!(group.view(12).stage, Stage::Done);
    assert_eq!(group.view(21).learned.as_deref(), Some("one"));
    group.ask(11, prepare(2, "two"));
    group.deliver(deliver_all);
    assert_eq!(group.view(11).proposal.map(|own| own.value), Some("one".into()));
    group.ask(11, PaxosCommand::Accept);
    group.deliver(deliver_all);
    assert_eq!([1, 2, 3].map(|me| group.accepted(me)), [Some((2, "one")); 3]);
}

#[test]
fn proposer_adopts_highest_accepted_proposal() {
    let mut group = Cluster::new(Bugs::NONE);
    // 12 cannot reach 3, and 11 cannot reach 1.
    let passes = |from: i64, to: i64, _: &Message| {
        !matches!((from, to), (12, 3) | (3, 12) | (11, 1) | (1, 11))
    };
    group.ask(12, prepare(1, "v1"));
    group.deliver(passes);
    group.ask(11, prepare(2, "v2"));
    group.deliver(passes);
    group.ask(12, PaxosCommand::Accept);
    group.deliver(passes);
    assert_eq!((group.accepted(1), group.accepted(2)), (Some((1, "v1")), None));
    assert_eq!(group.view(12).stage, Stage::Refused);
    group.ask(11, PaxosCommand::Accept);
    group.deliver(passes);
    group.ask(12, prepare(3, "v1"));
    group.deliver(passes);
    group.ask(12, PaxosCommand::Accept);
    group.deliver(passes);
    let accepted = [1, 2, 3].map(|me| group.accepted(me));
    assert_eq!(accepted, [Some((3, "v2")), Some((3, "v2")), Some((2, "v2"))]);
}

#[test]
fn messages_wait_for_durable_state() {
    let mut group = Cluster::new(Bugs::NONE);
    let ballot = Ballot { round: 1, proposer: ServerId(11) };
    let from = ServerId(11);
    let mut datagram = |message: Message| {
        group.input(1, Input::Datagram { from, bytes: message.encode() });
        assert!(group.in_flight.is_empty());
    };
    datagram(Message::Prepare { ballot });
    datagram(Message::Accept(Proposal { ballot, value: "x".into() }));
    datagram(Message::Read { tag: 1 });
    datagram(Message::Prepare { ballot: Ballot { round: 0, ..ballot } });
    group.input(1, Input::Persisted { through: WriteSeq(1) });
    assert_eq!(group.in_flight.len(), 1);
    group.input(1, Input::Persisted { through: WriteSeq(2) });
    // ACCEPTED goes to the proposer and the learner, followed by STATE and NACK.
    assert_eq!(group.in_flight.len(), 5);
    group.input(11, Input::Ask(prepare(1, "x")));
    assert_eq!(group.in_flight.len(), 5);
    group.sync(11);
    assert_eq!(group.in_flight.len(), 8);
}

#[test]
fn ballots_are_not_reused_after_restart() {
    fn rounds(bugs: Bugs) -> Vec<u32> {
        let mut group = Cluster::new(bugs);
        for value in ["a", "b"] {
            group.ask(11, PaxosCommand::Prepare { round: None, value: value.into() });
            group.in_flight.clear();
            group.start(11);
        }
        let begun = group.events.iter().filter_map(|(_, event)| match event {
            Event::BallotBegun { ballot } => Some(ballot.round),
            _ => None,
        });
        begun.collect()
    }
    assert_eq!(rounds(Bugs::NONE), [1, 2]);
    assert_eq!(rounds(Bugs::NONE.with(Bug::PaxosBallotReused)), [1, 1]);
}

#[test]
fn read_finds_majority_value_and_repairs() {
    let accepted = |round, value: &str| {
        let ballot = Ballot { round, proposer: ServerId(11) };
        let accepted = Some(Proposal { ballot, value: value.into() });
        DurableState { round: 0, promised: Some(ballot), accepted }
    };
    let mut group = Cluster::new(Bugs::NONE);
    for (me, state) in [(1, accepted(1, "v1")), (2, accepted(2, "v2")), (3, accepted(2, "v2"))] {
        group.disks.insert(me, state);
        group.start(me);
    }
    group.ask(1, PaxosCommand::Read);
    group.deliver(deliver_all);
    assert!(matches!(group.view(1).reading, ReadStatus::Found(found) if &*found.value == "v2"));
    group.sync(1);
    assert_eq!(group.accepted(1), Some((2, "v2")));

    // The read fails on equal values with different ballots.
    for (me, state) in [(1, accepted(1, "v1")), (2, accepted(3, "v1")), (3, accepted(2, "v2"))] {
        group.disks.insert(me, state);
        group.start(me);
    }
    group.ask(1, PaxosCommand::Read);
    group.deliver(|from, to, _| from != 3 && to != 3);
    assert_eq!(group.view(1).reading, ReadStatus::Asking);
    group.now = 1_000_000;
    group.input(1, Input::Tick);
    assert_eq!(group.view(1).reading, ReadStatus::Failed);
    assert_eq!(group.accepted(1), Some((1, "v1")));
}

#[test]
fn a_process_may_play_all_roles() {
    let roles = Roles { proposer: true, acceptor: true, learner: true, reader: true };
    let me = ServerId(1);
    let config = PaxosConfig { me, roles, acceptors: [me].into(), learners: [me].into() };
    let mut node = Paxos::new(config, DurableState::default(), 1, Bugs::NONE);
    let mut out = Output::new(true);
    node.handle(Now::default(), Input::Ask(PaxosCommand::Propose { value: "x".into() }), &mut out);
    for ticket in 1..=3 {
        node.handle(Now::default(), Input::Persisted { through: WriteSeq(ticket) }, &mut out);
    }
    assert_eq!(node.view().learned.as_deref(), Some("x"));
    node.handle(Now::default(), Input::Ask(PaxosCommand::Read), &mut out);
    assert!(matches!(node.view().reading, ReadStatus::Found(_)));
    assert!(!out.effects.iter().any(|effect| matches!(effect, Effect::Datagram { .. })));
}

#[test]
fn ignores_non_acceptors_and_invalid_commands() {
    let mut group = Cluster::new(Bugs::NONE);
    group.ask(11, prepare(1, "x"));
    group.in_flight.clear();
    let ballot = Ballot { round: 1, proposer: ServerId(11) };
    for from in [12, 21, 99] {
        let bytes = Message::Promise { ballot, accepted: None }.encode();
        group.input(11, Input::Datagram { from: ServerId(from), bytes });
    }
    assert_eq!(group.view(11).counted, []);
    group.ask(11, prepare(2, &"x".repeat(super::message::VALUE_MAX + 1)));
    group.ask(11, prepare(1, "again"));
    group.ask(1, prepare(1, "not its role"));
    assert!(group.in_flight.is_empty());
}

proptest! {
    /// Under message loss, duplication, delay and crashes, at most one value is chosen, and all
    /// readers and learners agree on it.
    #[test]
    fn at_most_one_value_is_chosen(seed in any::<u64>()) {
        let mut prng = Prng::new(seed);
        let mut group = Cluster::new(Bugs::NONE);
        for _ in 0..300 {
            group.now += prng.below(100_000);
            let me = ALL[prng.below(6) as usize];
            match prng.below(16) {
                0 => {
                    let value = if me == 11 { "a" } else { "b" }.into();
                    group.ask(me, PaxosCommand::Propose { value })
                }
                1 => group.ask(me, PaxosCommand::Read),
                2 => group.start(me),
                3 => group.sync(me),
                4 => group.input(me, Input::Tick),
                _ => {
                    let len = group.in_flight.len() as u64;
                    if len == 0 { continue; }
                    let place = prng.below(len.min(6)) as usize;
                    let Some((from, to, bytes)) = group.in_flight.remove(place) else { continue };
                    match prng.below(8) {
                        0 => {}
                        fate => {
                            if fate == 1 {
                                group.in_flight.push_back((from, to, bytes.clone()));
                            }
                            group.input(to, Input::Datagram { from: ServerId(from), bytes });
                            if prng.below(4) > 0 {
                                group.sync(to);
                            }
                        }
                    }
                }
            }
        }
        let mut holders: BTreeMap<Ballot, (Vec<i64>, super::Value)> = BTreeMap::new();
        for (me, event) in &group.events {
            if let Event::ValueAccepted { ballot, value } = event {
                let (those, _) = holders.entry(*ballot).or_insert((Vec::new(), value.clone()));
                if !those.contains(me) {
                    those.push(*me);
                }
            }
        }
        let chosen = holders.values().filter(|(those, _)| those.len() >= 2);
        let mut chosen: Vec<_> = chosen.map(|(_, value)| value.clone()).collect();
        chosen.dedup();
        prop_assert!(chosen.len() <= 1, "{:?}", chosen);
        for (_, event) in &group.events {
            let reported = match event {
                Event::ValueLearned { value, .. } => Some(value),
                Event::ReadEnded { found: Some(found) } => Some(&found.value),
                _ => None,
            };
            prop_assert!(reported.is_none_or(|value| chosen.contains(value)));
        }
    }
}
