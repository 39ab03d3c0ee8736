//! Runs Paxos under random schedules with network and crash faults. The correct protocol must
//! satisfy all invariants and terminate, and each injected bug must be detected.

use std::sync::Arc;

use zablab_core::injected_bugs::{Bug, Bugs};
use zablab_core::paxos::PaxosCommand;
use zablab_core::prng::Prng;
use zablab_core::types::ServerId;
use zablab_sim::invariants::Invariant;
use zablab_sim::script::{self, InitialState};
use zablab_sim::simulation::paxos::parse_process_name;
use zablab_sim::simulation::scheduler::Random;
use zablab_sim::{CrashOutcome, Fault, HalfConnectionId, Host, Step, World};

/// The number of schedules for the correct protocol, enough to trigger each injected bug many
/// times.
const SEEDS: u64 = 300;
const STEPS: u32 = 400;
/// The maximum number of schedules in which an injected bug must be detected.
const BUG_SEEDS: u64 = 2_000;

struct Run {
    world: World,
    prng: Prng,
    chooser: Random,
}

fn sid(name: &str) -> ServerId {
    parse_process_name(name).expect("valid process name")
}

impl Run {
    fn new(seed: u64, bugs: Bugs) -> Run {
        let text = "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 2\n\
                    given paxos learners 1\ngiven jitter 20ms\ngiven fsync-jitter 5ms\n";
        let script = script::parse(text).expect("script parses");
        let mut start = InitialState::new(&script).expect("valid setup");
        Arc::make_mut(&mut start.given).seed = seed;
        let world = World::new(start.given, bugs).expect("empty disks are valid");
        Run { world, prng: Prng::new(seed), chooser: Random::new(seed) }
    }

    fn pick<T>(&mut self, mut all: Vec<T>) -> Option<T> {
        let len = all.len() as u64;
        (len > 0).then(|| all.swap_remove(self.prng.below(len) as usize))
    }

    fn ask(&mut self, name: &str, ask: PaxosCommand) {
        self.world.execute(&Step::Ask { server: sid(name), ask: Arc::new(ask) });
    }

    fn message(&mut self) -> Option<(HalfConnectionId, u64)> {
        let lanes = self.world.net().half_connections();
        let under_way =
            lanes.flat_map(|(lane, link)| link.in_flight(lane.to).map(move |it| (lane, it.seq)));
        let under_way = under_way.collect();
        self.pick(under_way)
    }

    fn fault(&mut self) -> Option<Fault> {
        let name = self.pick(vec!["A1", "A2", "A3", "P1", "P2", "L1"])?;
        let (server, other) = (sid(name), self.pick(vec!["A1", "A2", "A3"])?);
        let (a, b) = (Host::Server(server), Host::Server(sid(other)));
        Some(match self.prng.below(10) {
            0 => Fault::Crash { server, keep: CrashOutcome::NOTHING },
            1 => {
                Fault::Crash { server, keep: CrashOutcome { reached: 3, ..CrashOutcome::NOTHING } }
            }
            2 => Fault::Partition { a, b },
            3 => Fault::PartitionOneWay { from: a, to: b },
            4 | 5 => Fault::HealAll,
            6 => self.message().map(|(lane, seq)| Fault::Hold { lane, seq })?,
            7 => self.message().map(|(lane, seq)| Fault::Duplicate { lane, seq })?,
            _ => self.message().map(|(lane, seq)| Fault::Drop { lane, seq })?,
        })
    }

    fn start_all(&mut self) {
        for name in ["A1", "A2", "A3", "P1", "P2", "L1"] {
            self.world.execute(&Step::Fault(Fault::Start { server: sid(name) }));
        }
    }

    fn play(&mut self) {
        for _ in 0..STEPS {
            match self.prng.below(40) {
                0 => self.ask("P1", PaxosCommand::Propose { value: "a".into() }),
                1 => self.ask("P2", PaxosCommand::Propose { value: "b".into() }),
                2 | 3 => {
                    let reader = self.pick(vec!["A1", "A2", "A3"]).unwrap_or("A1");
                    self.ask(reader, PaxosCommand::Read);
                }
                4 | 5 => {
                    if let Some(fault) = self.fault() {
                        self.world.execute(&Step::Fault(fault));
                    }
                }
                6 => self.start_all(),
                _ => {
                    if let Some(step) = self.chooser.next_step(self.world.event_queue()) {
                        self.world.execute(&step);
                    }
                }
            }
        }
    }

    /// Clears all faults. Returns true if both proposers then learn a chosen value.
    fn heal(&mut self) -> bool {
        self.world.execute(&Step::Fault(Fault::HealAll));
        self.start_all();
        self.ask("P1", PaxosCommand::Propose { value: "a".into() });
        self.ask("P2", PaxosCommand::Propose { value: "b".into() });
        for _ in 0..STEPS {
            let learned = |name| self.world.paxos(sid(name)).is_some_and(|p| p.learned.is_some());
            if learned("P1") && learned("P2") {
                return true;
            }
            let Some(step) = self.world.event_queue().first().map(Step::from) else {
                break;
            };
            self.world.execute(&step);
        }
        false
    }
}

#[test]
fn correct_protocol_is_safe_and_terminates() {
    for seed in crate::sweep::seeds(SEEDS) {
        let mut run = Run::new(seed, Bugs::default());
        run.play();
        let ended = run.heal();
        assert_eq!(run.world.violations(), [], "seed {seed}");
        assert!(ended, "seed {seed}: no value was learned");
    }
}

#[test]
fn detects_every_injected_bug() {
    for (bug, invariant) in [
        (Bug::PaxosReadByValue, Invariant::X5),
        (Bug::PaxosPromiseBeforeFsync, Invariant::X1),
        (Bug::PaxosBallotReused, Invariant::X4),
    ] {
        let found = (0..BUG_SEEDS).any(|seed| {
            let mut run = Run::new(seed, Bugs::default().with(bug));
            run.play();
            run.world.violations().iter().any(|violation| violation.invariant == invariant)
        });
        assert!(found, "{bug:?} does not violate {invariant}");
    }
}

#[test]
fn same_seed_gives_same_run() {
    let play = || {
        let mut run = Run::new(5, Bugs::default());
        run.play();
        run.world.fingerprint()
    };
    assert_eq!(play(), play());
}
