//! Tests of the legacy UDP election algorithms with dropped, duplicated and reordered datagrams.

use std::sync::Arc;

use zablab_core::config::ElectionAlg;
use zablab_core::injected_bugs::Bugs;
use zablab_core::prng::Prng;
use zablab_core::trace::Role;
use zablab_core::types::{MonoTime, ServerId};
use zablab_sim::simulation::ids::HalfConnectionId;
use zablab_sim::simulation::scheduler::Fifo;
use zablab_sim::{CrashOutcome, Fault, SimConfig, World};

/// One in this many datagrams is dropped, and the same fraction is duplicated.
const FAULT_ONE_IN: u64 = 8;
const SEEDS: u64 = 25;

struct Run {
    world: World,
    prng: Prng,
    /// The datagrams already considered for fault injection.
    seen_datagrams: Vec<(HalfConnectionId, u64)>,
}

impl Run {
    fn new(election: ElectionAlg, seed: u64) -> Run {
        let mut given = SimConfig::with_voters(3, seed);
        given.timing.election = election;
        given.timing.jitter_us = 30_000;
        let world = World::new(Arc::new(given), Bugs::default()).expect("empty disks");
        Run { world, prng: Prng::new(seed), seen_datagrams: Vec::new() }
    }

    /// Randomly drops or duplicates newly sent datagrams.
    fn inject_datagram_faults(&mut self) {
        let lanes = self.world.net().half_connections().filter(|(_, link)| link.datagrams);
        let under_way =
            lanes.flat_map(|(lane, link)| link.in_flight(lane.to).map(move |it| (lane, it.seq)));
        let fresh: Vec<(HalfConnectionId, u64)> =
            under_way.filter(|it| !self.seen_datagrams.contains(it)).collect();
        for (lane, seq) in fresh {
            self.seen_datagrams.push((lane, seq));
            match self.prng.below(FAULT_ONE_IN) {
                0 => self.fault(Fault::Drop { lane, seq }),
                1 => self.fault(Fault::Duplicate { lane, seq }),
                _ => {}
            }
        }
    }

    fn fault(&mut self, fault: Fault) {
        self.world.execute(&zablab_sim::Step::Fault(fault));
    }

    /// Runs until there is a leader and all running servers are serving.
    fn elect(&mut self, why: &str) -> ServerId {
        let end = MonoTime(self.world.now().0 + 120_000_000);
        loop {
            if let Some(leader) = self.leader() {
                return leader;
            }
            self.inject_datagram_faults();
            let step = Fifo.next_step(self.world.event_queue()).expect("a timer is always pending");
            self.world.execute(&step);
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

fn assert_reelects_after_crash(election: ElectionAlg) {
    for seed in 0..SEEDS {
        let why = format!("{election:?}, seed {seed}");
        let mut run = Run::new(election, seed);
        let first = run.elect(&why);
        run.fault(Fault::Crash { server: first, keep: CrashOutcome::NOTHING });
        let second = run.elect(&why);
        assert_ne!(first, second, "{why}");
        // The restarted server does not take over the leadership.
        run.fault(Fault::Start { server: first });
        assert_eq!(run.elect(&why), second, "{why}");
        assert!(!run.seen_datagrams.is_empty(), "{why}: no datagram was sent");
    }
}

#[test]
fn leader_election_algorithm_reelects() {
    assert_reelects_after_crash(ElectionAlg::Polling);
}

#[test]
fn auth_fast_leader_election_reelects() {
    assert_reelects_after_crash(ElectionAlg::Pushing { challenge: false });
}

#[test]
fn auth_fast_leader_election_with_challenge_reelects() {
    assert_reelects_after_crash(ElectionAlg::Pushing { challenge: true });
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
