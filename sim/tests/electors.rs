//! Tests of the legacy UDP election algorithms with dropped, duplicated and reordered datagrams.

use std::sync::Arc;

use zablab_core::config::ElectionAlg;
use zablab_core::prng::Prng;
use zablab_core::trace::Role;
use zablab_core::types::{Mono, ServerId};
use zablab_sim::bugs::BugSet;
use zablab_sim::chooser::{Chooser, Fifo};
use zablab_sim::names::{LaneId, Side};
use zablab_sim::{Fault, Given, Keep, World};

/// One in this many datagrams is dropped, and the same fraction is duplicated.
const ONE_OF: u64 = 8;
const SEEDS: u64 = 25;

struct Run {
    world: World,
    prng: Prng,
    /// The datagrams already considered for fault injection.
    judged: Vec<(LaneId, u64)>,
}

impl Run {
    fn new(election: ElectionAlg, seed: u64) -> Run {
        let mut given = Given::of_voters(3, seed);
        given.timing.election = election;
        given.timing.jitter_us = 30_000;
        let world = World::new(Arc::new(given), BugSet::default()).expect("empty disks");
        Run { world, prng: Prng::new(seed), judged: Vec::new() }
    }

    /// Randomly drops or duplicates newly sent datagrams.
    fn spoil(&mut self) {
        let lanes = self.world.net().links().filter(|(_, link)| link.datagrams);
        let under_way = lanes.flat_map(|(id, link)| {
            [Side::Opener, Side::Acceptor].into_iter().flat_map(move |to| {
                let lane = LaneId { link: id, to };
                link.in_flight(to).map(move |item| (lane, item.seq))
            })
        });
        let fresh: Vec<(LaneId, u64)> = under_way.filter(|it| !self.judged.contains(it)).collect();
        for (lane, seq) in fresh {
            self.judged.push((lane, seq));
            match self.prng.below(ONE_OF) {
                0 => self.fault(Fault::Lose { lane, seq }),
                1 => self.fault(Fault::Duplicate { lane, seq }),
                _ => {}
            }
        }
    }

    fn fault(&mut self, fault: Fault) {
        self.world.apply(&zablab_sim::Step::Fault(fault));
    }

    /// Runs until there is a leader and all running servers are serving.
    fn elect(&mut self, why: &str) -> ServerId {
        let end = Mono(self.world.now().0 + 120_000_000);
        loop {
            if let Some(leader) = self.leader() {
                return leader;
            }
            self.spoil();
            let step = Fifo.choose(self.world.agenda()).expect("a timer is always pending");
            self.world.apply(&step);
            assert_eq!(self.world.violations(), [], "{why}");
            assert!(self.world.now() < end, "{why}: no leader after two minutes");
        }
    }

    fn leader(&self) -> Option<ServerId> {
        let up = self.world.nodes().filter(|(_, node)| node.is_up());
        let views: Vec<_> = up.filter_map(|(sid, _)| self.world.view(sid)).collect();
        let leader = views.iter().find(|view| view.role == Role::Leading)?.me;
        views.iter().all(|view| view.serving && view.leader == Some(leader)).then_some(leader)
    }
}

fn elects_again_and_again(election: ElectionAlg) {
    for seed in 0..SEEDS {
        let why = format!("{election:?}, seed {seed}");
        let mut run = Run::new(election, seed);
        let first = run.elect(&why);
        run.fault(Fault::Crash { server: first, keep: Keep::NOTHING });
        let second = run.elect(&why);
        assert_ne!(first, second, "{why}");
        // The restarted server does not take over the leadership.
        run.fault(Fault::Start { server: first });
        assert_eq!(run.elect(&why), second, "{why}");
        assert!(!run.judged.is_empty(), "{why}: no datagram was sent");
    }
}

#[test]
fn leader_election_algorithm_reelects() {
    elects_again_and_again(ElectionAlg::Polling);
}

#[test]
fn auth_fast_leader_election_reelects() {
    elects_again_and_again(ElectionAlg::Pushing { challenge: false });
}

#[test]
fn auth_fast_leader_election_with_challenge_reelects() {
    elects_again_and_again(ElectionAlg::Pushing { challenge: true });
}

#[test]
fn udp_election_opens_no_tcp_connection() {
    let mut run = Run::new(ElectionAlg::Polling, 1);
    run.elect("polls");
    let ports = run.world.net().links().filter(|(_, link)| !link.datagrams);
    assert!(
        ports.into_iter().all(|(_, link)| link.port != zablab_core::process::PortKind::Election)
    );
}
