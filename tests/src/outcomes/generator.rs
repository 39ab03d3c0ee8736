//! Generates steps whose outcome does not depend on a race.
//!
//! Every election has exactly a quorum of participants, so that it needs all of their votes. With
//! more, the winner would depend on whether the best vote arrives within `finalizeWait`.

use std::collections::BTreeMap;

use zablab_core::prng::Prng;
use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::wire::client::{CreateMode, CreateRequest, Request, SetDataRequest};
use zablab_harness::Fault;
use zablab_sim::ClientId;

use super::state::{Outcome, Topology, leader};
use super::step::{Step, Write};

/// More writes than `committedLog` holds.
const MANY_WRITES: u64 = 510;
/// Limits the restarts, which take most of the CPU time of a ZooKeeper run.
const KILLS_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Start,
    /// Starts the server that was killed last.
    Restart,
    KillLeader,
    KillOther,
    PauseLeader,
    PauseOther,
    Resume,
    Wipe,
    Partition,
    /// Opens a session on the leader, for the [`Kind::LoseWrite`] that follows.
    Connect,
    /// Partitions the leader from its quorum, and writes to it.
    LoseWrite,
    Heal,
    Write,
    WriteMany,
}

/// The random steps and their weights. The last two write.
const WEIGHTS: [(Kind, usize); 11] = [
    (Kind::Start, 7),
    (Kind::KillLeader, 4),
    (Kind::KillOther, 2),
    (Kind::PauseLeader, 2),
    (Kind::PauseOther, 1),
    (Kind::Resume, 5),
    (Kind::Wipe, 3),
    (Kind::Partition, 3),
    (Kind::Heal, 6),
    (Kind::Connect, 4),
    (Kind::Write, 4),
];

/// Chooses each step from the seed and the previous outcome.
#[derive(Clone)]
pub struct Generator {
    prng: Prng,
    servers: u16,
    /// The kinds of the next steps, before random ones.
    planned: Vec<Kind>,
    random_steps: u64,
    /// Whether the random steps include writes.
    writes: bool,
    is_finished: bool,
    killed: Vec<u16>,
    clients: u32,
    /// The last known `acceptedEpoch` of each server that has data.
    epochs: BTreeMap<u16, u32>,
}

impl Generator {
    pub fn new(seed: u64) -> Generator {
        use Kind::{KillLeader, KillOther, Restart, Start, Write, WriteMany};
        let mut prng = Prng::new(seed);
        // Every 20th sequence begins with a server that misses more than `committedLog` holds.
        let planned = match seed % 80 {
            0 => vec![Start, Start, WriteMany, Start],
            20 => vec![Start, Start, Start, Write, KillOther, WriteMany, Start],
            40 => {
                vec![Start, Start, Start, Write, KillOther, WriteMany, KillLeader, Restart, Start]
            }
            60 => {
                vec![Start, Start, Start, Write, KillOther, Write, KillLeader, Restart, WriteMany]
            }
            _ => Vec::new(),
        };

        let servers = if planned.is_empty() && seed.is_multiple_of(3) { 5 } else { 3 };
        Generator {
            random_steps: if planned.is_empty() {
                u64::from(servers) + 6 + prng.below(6)
            } else {
                0
            },
            writes: prng.below(4) > 0,
            prng,
            servers,
            planned,
            is_finished: false,
            killed: Vec::new(),
            clients: 0,
            epochs: BTreeMap::new(),
        }
    }

    pub fn servers(&self) -> u16 {
        self.servers
    }

    /// Returns the next step. The last steps repair all faults and write once more.
    pub fn next(&mut self, topology: &Topology, outcome: &Outcome) -> Option<Step> {
        self.epochs.extend(outcome.iter().map(|(id, state)| (*id, state.epochs[0])));
        let mut kinds = if !self.planned.is_empty() {
            vec![self.planned.remove(0)]
        } else if self.random_steps > 0 {
            self.random_steps -= 1;
            let weights = &WEIGHTS[..WEIGHTS.len() - if self.writes { 0 } else { 2 }];
            weights.iter().flat_map(|(kind, weight)| vec![*kind; *weight]).collect()
        } else {
            vec![Kind::Heal, Kind::Resume, Kind::Start]
        };
        kinds.retain(|kind| !self.candidates(*kind, topology, outcome).is_empty());
        if kinds.is_empty() {
            let is_first = !std::mem::replace(&mut self.is_finished, true);
            if !is_first || leader(outcome).is_none() {
                return None;
            }
            kinds.push(Kind::Write);
        }

        let kind = self.prng.pick(&kinds);
        let mut step = self.prng.pick(&self.candidates(kind, topology, outcome));
        match &mut step {
            Step::Inject(Fault::Crash, ids) => self.killed.push(ids[0]),
            Step::Inject(Fault::Wipe, ids) => drop(self.epochs.remove(&ids[0])),
            Step::Write(write) | Step::Partition(_, Some(write)) => self.fill(kind, write),
            _ => {}
        }
        Some(step)
    }

    /// Returns the possible steps of `kind`. Their writes have no requests yet.
    fn candidates(&self, kind: Kind, topology: &Topology, outcome: &Outcome) -> Vec<Step> {
        let leader = leader(outcome);
        let each = |fault: Fault, applies: &dyn Fn(u16) -> bool| -> Vec<Step> {
            (1..=self.servers)
                .filter(|id| applies(*id))
                .map(|id| Step::Inject(fault, vec![id]))
                .collect()
        };
        let is_stopped = |id| !topology.running.contains(&id);
        let is_other = |id| outcome.contains_key(&id) && Some(id) != leader;
        let write = |id| Write { client: ClientId(0), servers: vec![id], requests: Vec::new() };

        let mut steps = match kind {
            Kind::Start => each(Fault::Start, &is_stopped),
            Kind::Restart => each(Fault::Start, &|id| self.killed.last() == Some(&id)),
            Kind::KillLeader | Kind::KillOther if self.killed.len() == KILLS_MAX => Vec::new(),
            Kind::KillLeader => each(Fault::Crash, &|id| Some(id) == leader),
            Kind::KillOther => each(Fault::Crash, &|id| is_other(id) && self.epochs[&id] > 0),
            Kind::PauseLeader => each(Fault::Pause, &|id| Some(id) == leader),
            Kind::PauseOther => each(Fault::Pause, &|id| is_other(id) && leader.is_some()),
            Kind::Resume => each(Fault::Resume, &|id| topology.paused.contains(&id)),
            Kind::Wipe => each(Fault::Wipe, &|id| is_stopped(id) && self.may_wipe(id, topology)),
            Kind::Heal if topology.side.is_empty() => Vec::new(),
            Kind::Heal => vec![Step::Heal],
            Kind::Write | Kind::WriteMany => {
                topology.majority().into_iter().map(|id| Step::Write(write(id))).collect()
            }
            Kind::Partition => {
                self.minorities(topology).into_iter().map(|it| Step::Partition(it, None)).collect()
            }
            Kind::Connect if self.candidates(Kind::LoseWrite, topology, outcome).is_empty() => {
                Vec::new()
            }
            Kind::Connect => Vec::from_iter(leader.map(|id| Step::Write(write(id)))),
            Kind::LoseWrite => {
                let sides = self.minorities(topology).into_iter();
                let sides = sides.filter(|side| leader.is_some_and(|id| side.contains(&id)));
                sides.map(|side| Step::Partition(side, leader.map(write))).collect()
            }
        };

        steps.retain(|step| {
            let mut next = topology.clone();
            next.apply(step);
            let majority = next.majority();
            majority.len() <= next.quorum() || leader.is_some_and(|id| majority.contains(&id))
        });
        steps
    }

    /// Returns the minorities that can be partitioned from a serving ensemble.
    fn minorities(&self, topology: &Topology) -> Vec<Vec<u16>> {
        let serving = if topology.side.is_empty() { topology.majority() } else { Vec::new() };
        let pairs = serving.iter().flat_map(|a| serving.iter().map(move |b| (*a, *b)));
        let sides = pairs.filter(|(a, b)| a <= b);
        let sides = sides.map(|(a, b)| if a == b { vec![a] } else { vec![a, b] });
        sides.filter(|side| side.len() < topology.quorum()).collect()
    }

    /// Returns true if server `id` has data, and a quorum of the others knows the newest epoch.
    /// Otherwise a later leader could have an epoch that some server refuses forever.
    fn may_wipe(&self, id: u16, topology: &Topology) -> bool {
        let newest = self.epochs.values().max();
        let others = self.epochs.iter().filter(|(it, epoch)| **it != id && Some(*epoch) == newest);
        self.epochs.contains_key(&id) && others.count() >= topology.quorum()
    }

    /// Gives `write` its client, and requests that create a znode and then change it.
    fn fill(&mut self, kind: Kind, write: &mut Write) {
        self.clients += u32::from(kind != Kind::LoseWrite);
        write.client = ClientId(self.clients);
        if kind == Kind::Connect {
            return self.planned.insert(0, Kind::LoseWrite);
        }

        let count = if kind == Kind::WriteMany { MANY_WRITES } else { 1 + self.prng.below(3) };
        let request = |index: u64| {
            let path = format!("/c{}", self.clients).as_str().into();
            let data = Some(index.to_string().into());
            let acl = vec![world_anyone(ALL)];
            let flags = CreateMode::Persistent.to_wire();
            match index {
                0 => Request::Create(CreateRequest { path, data, acl, flags }),
                _ => Request::SetData(SetDataRequest { path, data, version: -1 }),
            }
        };
        write.requests = (0..count).map(request).collect();
    }
}
