//! Derives a run's fault mix, fault rates and timing from its seed (swarm testing).
//!
//! Each seed disables a random subset of the faults and randomizes the rates of the rest, because a
//! run with every fault enabled rarely exercises any of them deeply.

use zablab_core::config::CrossEpoch;
use zablab_core::prng::Prng;
use zablab_core::storage::FileId;
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{Epoch, ServerId};

use super::Plan;
use super::coverage::{Coverage, Kind};
use super::growth::Growth;
use super::whom::{observers, sleepers, startable};
use crate::bugs::Bug;
use crate::fault::{Fault, Keep, Stored};
use crate::link::Link;
use crate::names::{ClientId, Host, LaneId, LinkId, Side};
use crate::script::acts::{Act, DRAWN};
use crate::script::ast::{Given, Sids};
use crate::script::{Lot, faults_of};
use crate::world::World;

/// A kind of fault that the fuzzer can generate. Some kinds expand to several faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Drawn {
    Crash,
    CrashAll,
    PowerOff,
    PowerOffAll,
    LoseSectors,
    Start,
    Cut,
    Isolate,
    Partition,
    HealOne,
    HealAll,
    Reset,
    Lose,
    Hold,
    SlowDisk,
    FailDisk,
    FillDisk,
    FreeDisk,
    FlipByte,
    Pause,
    Resume,
    WipeObserver,
    /// A fault from the script action table, identified by name.
    Act(&'static str),
}

/// The fault kinds that are not in the action table, each with its maximum weight and its coverage
/// point. Repairs have no coverage point and are never disabled.
const KINDS: [(Drawn, u64, Option<Kind>); 22] = [
    (Drawn::Crash, 12, Some(Kind::Crash)),
    (Drawn::CrashAll, 1, Some(Kind::Crash)),
    (Drawn::PowerOff, 6, Some(Kind::PowerOff)),
    (Drawn::PowerOffAll, 1, Some(Kind::PowerOff)),
    (Drawn::LoseSectors, 2, Some(Kind::LoseSectors)),
    (Drawn::Start, 36, None),
    (Drawn::Cut, 4, Some(Kind::Cut)),
    (Drawn::Isolate, 4, Some(Kind::Cut)),
    (Drawn::Partition, 2, Some(Kind::Cut)),
    (Drawn::HealOne, 6, None),
    (Drawn::HealAll, 6, None),
    (Drawn::Reset, 6, Some(Kind::Reset)),
    (Drawn::Lose, 6, Some(Kind::Lose)),
    (Drawn::Hold, 6, Some(Kind::Hold)),
    (Drawn::SlowDisk, 3, Some(Kind::SlowDisk)),
    (Drawn::FailDisk, 1, Some(Kind::FailDisk)),
    (Drawn::FillDisk, 1, Some(Kind::FillDisk)),
    (Drawn::FreeDisk, 4, None),
    (Drawn::FlipByte, 4, Some(Kind::FlipByte)),
    (Drawn::Pause, 4, Some(Kind::Pause)),
    (Drawn::Resume, 8, None),
    (Drawn::WipeObserver, 4, Some(Kind::WipeDisk)),
];

/// A run performs rolling membership changes with probability 1/N.
const GROWS_ONE_IN: u64 = 6;
/// The faults allowed during a rolling restart: crashes, connection resets and slow disks.
const BESIDE_GROWTH: [Drawn; 4] = [Drawn::Crash, Drawn::Start, Drawn::Reset, Drawn::SlowDisk];

/// The maximum free space of a filled disk in bytes, enough for a few transactions.
const ROOM_MAX: u64 = 2000;
/// The offset of a log record's payload, after the checksum and the length. The length is never
/// corrupted, because that is indistinguishable from a torn write.
const BEHIND_LEN: u32 = 12;
/// While a log is being truncated, its disk fails with probability 1/N per step.
const CUT_FAILS_ONE_IN: u64 = 40;
/// A server that is writing several log sectors loses power with probability 1/N per step.
const HOLE_ONE_IN: u64 = 60;

/// The randomized fault configuration of one run.
#[derive(Clone, Debug)]
pub(super) struct Swarm {
    /// The number of steps in the fault phase.
    pub(super) window_steps: u64,
    /// A step is a fault with probability 1/N.
    fault_one_in: u64,
    weights: Vec<(Drawn, u64)>,
    total: u64,
    /// A fault targets the leader with probability 1/N, and a synchronizing server equally often.
    aimed_one_in: u64,
    /// True if all servers start at once.
    starts_whole: bool,
    skewed: bool,
    /// Set if the ensemble grows and shrinks through rolling restarts.
    growth: Option<Growth>,
    /// The remaining parts of a compound fault, in reverse order.
    rest: Vec<Fault>,
}

impl Swarm {
    pub(super) fn draw(prng: &mut Prng, plan: &Plan) -> Swarm {
        let mut weights = Vec::new();
        let acts =
            DRAWN.iter().map(|(name, most)| (Drawn::Act(name), *most, Some(Kind::Drawn(name))));
        for (kind, most, fault) in KINDS.into_iter().chain(acts) {
            let drawn = fault.is_none() || prng.below(3) > 0;
            let weight = 1 + prng.below(most);
            if drawn && fault.is_none_or(|fault| plan.faults.has(fault)) {
                weights.push((kind, weight));
            }
        }
        let grows = plan.servers > 2 && plan.faults.has(Kind::ZooCfg);
        let growth = (grows && (plan.bugs.has(Bug::M50) || prng.below(GROWS_ONE_IN) == 0))
            .then(|| Growth::draw(prng, plan.servers));
        if growth.is_some() {
            weights.retain(|(drawn, _)| BESIDE_GROWTH.contains(drawn));
        }
        let window_steps = 800 + prng.below(400 * u64::from(plan.servers));
        Swarm {
            // Membership changes run sequentially, so they need more steps.
            window_steps: if growth.is_some() { 6 * window_steps } else { window_steps },
            fault_one_in: [20, 40, 80, 160][prng.below(4) as usize],
            total: weights.iter().map(|(_, weight)| weight).sum(),
            weights,
            aimed_one_in: [2, 4, 1000][prng.below(3) as usize],
            starts_whole: prng.below(3) > 0,
            skewed: prng.below(2) == 0 && plan.faults.has(Kind::SkewClock),
            growth,
            rest: Vec::new(),
        }
    }

    /// Generates the initial configuration, excluding clients. All servers are initially down.
    pub(super) fn given(&self, prng: &mut Prng, plan: &Plan) -> Vec<Given> {
        let pick = |prng: &mut Prng, values: [u64; 3]| values[prng.below(3) as usize];
        let tick_us = pick(prng, [200_000, 500_000, 2_000_000]);
        let mut given = vec![
            Given::Servers(plan.servers),
            Given::Seed(prng.next_u64()),
            Given::Tick(tick_us),
            Given::InitLimit(5 + prng.below(6) as u32),
            Given::SyncLimit(2 + prng.below(4) as u32),
            Given::Delay(100 + prng.below(10_000)),
            Given::Jitter(pick(prng, [0, 1000, 20_000])),
            Given::SyncTime(100 + prng.below(5000)),
            Given::SyncJitter(pick(prng, [0, 10_000, 50_000])),
            Given::GiveUp(tick_us * (2 + prng.below(20))),
            Given::SnapCount(pick(prng, [4, 30, 100_000]) as u32),
            Given::Window(pick(prng, [2, 10, 500]) as u32),
        ];
        given.push(Given::LogDiff(pick(prng, [0, 33, 1000]) as u32));
        given.push(Given::HistoryPart(pick(prng, [1, 500, 1 << 20]) as u32));
        if prng.below(4) == 0 {
            given.push(Given::CrossEpoch(CrossEpoch::TruncDiff));
        }
        // Make the last server an observer. This is rarer with three servers, because two voters
        // tolerate no failure.
        let may_observe = self.growth.is_none() && plan.servers > 2;
        if prng.below(if plan.servers > 3 { 3 } else { 6 }) == 0 && may_observe {
            given.push(Given::Observers(Sids::one(ServerId(i64::from(plan.servers)))));
        }
        if prng.below(5) == 0 {
            given.push(Given::Counter(Sids::All, u32::MAX - prng.below(30) as u32));
        }
        let sids = (1..=i64::from(plan.servers)).map(ServerId);
        let (promised, elected) = (prng.below(5) == 0, prng.below(2) == 0);
        for sid in sids {
            if self.skewed {
                given.push(Given::ClockPpm(Sids::one(sid), prng.below(200_001) as i32 - 100_000));
            }
            // A server may start with a higher acceptedEpoch or election round than the others.
            if promised && prng.below(3) == 0 {
                given.push(Given::AcceptedEpoch(Sids::one(sid), Epoch(1 + prng.below(3) as u32)));
            }
            if elected {
                given.push(Given::Round(Sids::one(sid), prng.below(4)));
            }
        }
        if prng.below(4) == 0 || plan.bugs.iter().any(|bug| bug == Bug::M28) {
            given.push(Given::ReadOnlyMode(true));
        }
        if prng.below(6) == 0 {
            given.push(Given::LocalSessions(true));
            given.push(Given::LocalSessionsUpgrading(prng.below(2) == 0));
        }
        if let Some(growth) = &self.growth {
            let later = growth.later(plan.servers);
            given.extend(later.map(|range| Given::Joining(Sids::List(vec![range]))));
        } else if prng.below(6) == 0 && plan.servers > 2 {
            given.extend([Given::Reconfig(true), Given::SkipAcl(true)]);
            if prng.below(3) == 0 {
                given.push(Given::Joining(Sids::one(ServerId(1))));
            }
        }
        // Mostly as in the real server. Injected bugs keep the election of ZooKeeper, where they
        // occurred.
        if plan.bugs.iter().next().is_none() && prng.below(4) > 0 {
            given.push(Given::RecoverDroppedVotes(true));
        }
        given.extend(plan.bugs.iter().map(|bug| Given::Bug(bug.name().to_owned())));
        given
    }

    /// Returns the servers to start initially: all of them, or a random subset.
    pub(super) fn starters(&self, prng: &mut Prng, servers: &[ServerId]) -> Vec<ServerId> {
        if let Some(growth) = &self.growth {
            return servers.iter().copied().filter(|sid| growth.begins_with(*sid)).collect();
        }
        let starts = |_: &&ServerId| self.starts_whole || prng.below(2) == 0;
        servers.iter().filter(starts).copied().collect()
    }

    /// Returns true if steps must run in due order, without random reordering.
    pub(super) fn is_punctual(&self) -> bool {
        self.growth.is_some()
    }

    /// Randomly returns the next fault, or `None` if this step has none.
    pub(super) fn next_fault(
        &mut self,
        prng: &mut Prng,
        world: &World,
        coverage: &mut Coverage,
    ) -> Option<Fault> {
        if let Some(fault) = self.rest.pop() {
            return Some(fault);
        }
        if let Some(acts) = self.growth.as_mut().and_then(|growth| growth.next(prng, world)) {
            self.rest = acts;
            return self.rest.pop();
        }
        if let Some(server) = self.find_truncating_server(world)
            && prng.below(CUT_FAILS_ONE_IN) == 0
        {
            return Some(Fault::FailDisk { server });
        }
        if let Some(server) = self.writing_sectors(world)
            && prng.below(HOLE_ONE_IN) == 0
        {
            return Some(lose_sectors(prng, server));
        }
        if !world.agenda().is_empty() && prng.below(self.fault_one_in) > 0 {
            return None;
        }
        let mut place = prng.below(self.total);
        let drawn = self.weights.iter().find(|(_, weight)| {
            let found = place < *weight;
            place = place.saturating_sub(*weight);
            found
        });
        let (kind, _) = *drawn?;
        let fault = self.make(kind, prng, world)?;
        if let Drawn::Act(name) = kind {
            coverage.add_one(Kind::Drawn(name));
        }
        Some(fault)
    }

    /// Returns true if this kind of fault is enabled.
    fn draws(&self, kind: Drawn) -> bool {
        self.weights.iter().any(|(drawn, _)| *drawn == kind)
    }

    /// Returns a server that is writing several sectors of its log, if sector loss is enabled.
    /// Records are small, so a power failure at a random moment would hardly ever leave a hole.
    fn writing_sectors(&self, world: &World) -> Option<ServerId> {
        self.draws(Drawn::LoseSectors).then_some(())?;
        let writing = world.nodes().find(|(_, node)| node.disk().is_writing_several_log_sectors());
        writing.map(|(server, _)| server)
    }

    /// Returns a server that is truncating its log, if disk failures are enabled. Truncation is too
    /// rare and brief to be hit by chance.
    fn find_truncating_server(&self, world: &World) -> Option<ServerId> {
        let mut cutting = world.nodes().filter(|(_, node)| node.is_cutting());
        let (server, _) = cutting.next()?;
        self.draws(Drawn::FailDisk).then_some(server)
    }

    /// Picks the server that a fault targets.
    fn target(&self, prng: &mut Prng, world: &World, servers: &[ServerId]) -> ServerId {
        let any = servers[prng.below(servers.len() as u64) as usize];
        let aimed = match prng.below(self.aimed_one_in) {
            0 => servers.iter().find(|sid| world.role(**sid) == Some(Role::Leading)),
            1 => servers.iter().find(|sid| {
                let view = world.view(**sid);
                view.is_some_and(|view| view.phase == Phase::Synchronization)
            }),
            _ => None,
        };
        aimed.copied().unwrap_or(any)
    }

    fn make(&mut self, kind: Drawn, prng: &mut Prng, world: &World) -> Option<Fault> {
        let servers: Vec<ServerId> = world.nodes().map(|(sid, _)| sid).collect();
        let server = self.target(prng, world, &servers);
        let other = servers[prng.below(servers.len() as u64) as usize];
        let (a, b) = (Host::Server(server), Host::Server(other));
        match kind {
            Drawn::Crash if self.growth.is_some() && !Growth::bears_a_crash(world) => None,
            Drawn::Crash => {
                world.node(server)?.process()?;
                Some(Fault::Crash { server, keep: keep(prng, world, server) })
            }
            Drawn::CrashAll => {
                let crash = |server| Fault::Crash { server, keep: keep(prng, world, server) };
                self.rest = servers.into_iter().map(crash).collect();
                self.rest.pop()
            }
            Drawn::PowerOff => Some(Fault::PowerOff { server, keep: keep(prng, world, server) }),
            Drawn::PowerOffAll => {
                let loses_sectors = self.draws(Drawn::LoseSectors);
                let power_off = |server| match loses_sectors {
                    true => lose_sectors(prng, server),
                    false => Fault::PowerOff { server, keep: keep(prng, world, server) },
                };
                self.rest = servers.into_iter().map(power_off).collect();
                self.rest.pop()
            }
            Drawn::LoseSectors => {
                let writing = world.nodes().find(|(_, node)| node.disk().under_way() > 0);
                writing.map(|(server, _)| lose_sectors(prng, server))
            }
            Drawn::Start => {
                let down: Vec<ServerId> = startable(world).collect();
                let server = *down.get(prng.below(down.len().max(1) as u64) as usize)?;
                Some(Fault::Start { server })
            }
            Drawn::Cut => (a != b).then_some(Fault::Cut { a, b }),
            Drawn::Isolate => {
                let others = servers.into_iter().filter(|other| *other != server);
                self.rest = others.map(|sid| Fault::Cut { a, b: Host::Server(sid) }).collect();
                self.rest.pop()
            }
            Drawn::Partition => {
                let sides: Vec<(Host, bool)> = servers
                    .into_iter()
                    .map(|sid| (Host::Server(sid), prng.below(2) == 0))
                    .collect();
                let here = sides.iter().filter(|(_, here)| *here);
                self.rest = here
                    .flat_map(|(a, _)| {
                        let there = sides.iter().filter(|(_, here)| !*here);
                        there.map(|(b, _)| Fault::Cut { a: *a, b: *b })
                    })
                    .collect();
                self.rest.pop()
            }
            Drawn::HealOne => {
                let cuts: Vec<(Host, Host)> = world.net().cuts().collect();
                let count = cuts.len() as u64;
                let (a, b) = *cuts.get(prng.below(count.max(1)) as usize)?;
                Some(Fault::Heal { a, b })
            }
            Drawn::HealAll => Some(Fault::HealAll),
            Drawn::Reset => some_link(prng, world).map(|(link, _)| Fault::Reset { link }),
            Drawn::Lose => some_message(prng, world).map(|(lane, seq)| Fault::Lose { lane, seq }),
            Drawn::Hold => {
                let (lane, seq) = some_message(prng, world)?;
                // Occasionally release all held messages.
                self.rest = vec![Fault::HealAll; usize::from(prng.below(8) == 0)];
                Some(Fault::Hold { lane, seq })
            }
            Drawn::SlowDisk => {
                let sync_us = [100, 20_000, 300_000][prng.below(3) as usize];
                Some(Fault::SlowDisk { server, sync_us })
            }
            Drawn::FailDisk => Some(Fault::FailDisk { server }),
            Drawn::FillDisk => Some(Fault::FillDisk { server, left: prng.below(ROOM_MAX) as u32 }),
            Drawn::FreeDisk => {
                let full = world.nodes().find(|(_, node)| node.disk().is_limited());
                full.map(|(server, _)| Fault::FreeDisk { server })
            }
            Drawn::FlipByte => {
                let server = observers(world).next()?;
                let view = world.view(server)?;
                let snapshots = world.node(server)?.disk().files().filter_map(FileId::snapshot_end);
                let of = match (prng.below(6), snapshots.max()) {
                    (0, _) => Stored::AcceptedEpoch,
                    (1, _) => Stored::CurrentEpoch,
                    (2 | 3, Some(newest)) => Stored::Snapshot(newest),
                    _ => Stored::Record(view.last_logged),
                };
                let crash = Fault::Crash { server, keep: Keep::ALL };
                self.rest = vec![Fault::Start { server }, crash];
                let at = BEHIND_LEN + prng.below(32) as u32;
                Some(Fault::FlipByte { server, of, at })
            }
            Drawn::Pause => Some(Fault::Pause { host: a }),
            Drawn::Resume => sleepers(world).next().map(|host| Fault::Resume { host }),
            Drawn::WipeObserver => {
                // Never wipe a voter, because other servers rely on its disk.
                let server = observers(world).next()?;
                self.rest = vec![Fault::WipeDisk { server }];
                Some(Fault::Crash { server, keep: Keep::ALL })
            }
            Drawn::Act(name) => {
                let clients = world.clients().filter(|(_, client)| !client.needs_session());
                let clients: Vec<ClientId> = clients.map(|(id, _)| id).collect();
                let client = clients.get(prng.below(clients.len().max(1) as u64) as usize).copied();
                let act = Act::draw(name, &mut Lot { server, other, client, prng })?;
                self.rest = faults_of(&act, world).ok()?;
                self.rest.pop()
            }
        }
    }
}

/// Picks which unsynced writes survive a crash: all, none, or a prefix with an optional torn write.
fn keep(prng: &mut Prng, world: &World, server: ServerId) -> Keep {
    let Some(node) = world.node(server) else { return Keep::NOTHING };
    let reached = prng.below(node.disk().under_way() as u64 + 1) as u32;
    let most = node.disk().unsynced() as u64 + u64::from(reached) + 1;
    match prng.below(4) {
        0 => Keep::ALL,
        1 => Keep::NOTHING,
        2 => Keep { reached, data: 0, torn: 0, names: 0 },
        _ => Keep {
            reached,
            data: prng.below(most) as u32,
            torn: prng.below(80) as u32,
            names: prng.below(most) as u32,
        },
    }
}

/// Generates a power failure during a sync, usually the first of its batch. It loses the first
/// dirty sector, or a random subset of them.
fn lose_sectors(prng: &mut Prng, server: ServerId) -> Fault {
    let mask = if prng.below(2) == 0 { 1 } else { prng.next_u64() as u32 };
    let syncs = [0, 0, 0, 1, 1, 2][prng.below(6) as usize];
    Fault::LoseSectors { server, mask, syncs }
}

fn some_link<'w>(prng: &mut Prng, world: &'w World) -> Option<(LinkId, &'w Link)> {
    let count = world.net().links().count() as u64;
    world.net().links().nth(prng.below(count.max(1)) as usize)
}

/// Returns the last in-flight message of a random half-connection.
fn some_message(prng: &mut Prng, world: &World) -> Option<(LaneId, u64)> {
    let (link, net) = some_link(prng, world)?;
    let to = [Side::Opener, Side::Acceptor][prng.below(2) as usize];
    let seq = net.in_flight(to).last()?.seq;
    Some((LaneId { link, to }, seq))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::acts::{DRAWN_AS, FORMS};

    /// The rows of the action table that `Swarm::build_fault` generates, because they depend on the
    /// state of the world.
    const DRAWN_HERE: [(&str, Drawn); 18] = [
        ("Start", Drawn::Start),
        ("Crash", Drawn::Crash),
        ("PowerOff", Drawn::PowerOff),
        ("LoseSectors", Drawn::LoseSectors),
        ("Wipe", Drawn::WipeObserver),
        ("Cut", Drawn::Cut),
        ("HealAll", Drawn::HealAll),
        ("Heal", Drawn::HealOne),
        ("Hold", Drawn::Hold),
        ("Lose", Drawn::Lose),
        ("Reset", Drawn::Reset),
        ("SlowDisk", Drawn::SlowDisk),
        ("FailDisk", Drawn::FailDisk),
        ("FillDisk", Drawn::FillDisk),
        ("FreeDisk", Drawn::FreeDisk),
        ("FlipByte", Drawn::FlipByte),
        ("Pause", Drawn::Pause),
        ("Resume", Drawn::Resume),
    ];

    /// The remaining actions that the fuzzer never generates, each with the reason.
    const EXCLUDED: [(&str, &str); 12] = [
        ("ZooCfg", "only safe in a certain order, which `RollingRestart` generates"),
        ("Release", "`heal` releases held messages"),
        ("ReleaseAll", "`heal` releases held messages"),
        ("Deliver", "the scheduler reorders messages"),
        ("Wait", "time passes with the scheduler's steps"),
        ("Trouble", "consists of crashes, pauses and partitions, which are generated"),
        ("Calm", "only ends `trouble`"),
        ("Duplicate", "affects datagrams only; fuzzed ensembles use TCP"),
        ("Forge", "a Byzantine fault, and affects datagrams only"),
        ("Myid", "a misconfiguration: an ensemble need not survive duplicate server ids"),
        ("RestoreDisk", "revokes promises and acknowledgements, which Zab relies on"),
        ("CopyDisk", "has no effect without `restore-disk`"),
    ];

    #[test]
    fn every_action_is_generated_or_excluded() {
        let has_weight = |kind| KINDS.iter().any(|(drawn, most, _)| *drawn == kind && *most > 0);
        for (form, drawn_as) in FORMS.iter().zip(DRAWN_AS) {
            let ways = [
                DRAWN.iter().any(|(name, most)| name == drawn_as && *most > 0),
                DRAWN_HERE.iter().any(|(name, kind)| *name == form.name && has_weight(*kind)),
                EXCLUDED.iter().any(|(name, _)| *name == form.name),
            ];
            let count = ways.into_iter().filter(|way| *way).count();
            assert_eq!(count, 1, "{} must be either generated or excluded", form.name);
        }
        assert_eq!(
            DRAWN.len() + DRAWN_HERE.len() + EXCLUDED.len(),
            FORMS.len(),
            "stale table entry"
        );
    }
}
