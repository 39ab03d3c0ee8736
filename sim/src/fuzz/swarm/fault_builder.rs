//! Turns a kind of fault into faults that apply to the current state of the world.

use zablab_core::prng::Prng;
use zablab_core::storage::FileId;
use zablab_core::trace::{Phase, Role};
use zablab_core::types::ServerId;

use super::Swarm;
use super::fault_mix::FaultKind;
use crate::fuzz::random::{one_in, pick};
use crate::fuzz::rolling_restart::RollingRestart;
use crate::fuzz::targets::{observers, paused_hosts, restartable_servers};
use crate::script::{Action, RandomArgs, faults_of};
use crate::simulation::fault::{CorruptionTarget, CrashOutcome, Fault};
use crate::simulation::ids::{ClientId, HalfConnectionId, Host, LinkId, Side};
use crate::simulation::link::Link;
use crate::simulation::node::Node;
use crate::simulation::world::World;

/// The maximum free space of a filled disk in bytes, enough for a few transactions.
const FREE_SPACE_MAX: u64 = 2000;
/// The offset of a log record's payload, after the checksum and the length. The length is never
/// corrupted, because that is indistinguishable from a torn write.
const RECORD_PAYLOAD_OFFSET: u32 = 12;

/// Builds one fault. Its parts are returned as a stack: the last one is injected first.
pub(super) struct FaultBuilder<'a> {
    swarm: &'a Swarm,
    prng: &'a mut Prng,
    world: &'a World,
    servers: Vec<ServerId>,
    /// The server that the fault hits, unless its kind needs a server in a certain state.
    target: ServerId,
    /// The other end, if the fault hits a link. It may be the target itself.
    peer: ServerId,
}

impl<'a> FaultBuilder<'a> {
    pub(super) fn new(swarm: &'a Swarm, prng: &'a mut Prng, world: &'a World) -> FaultBuilder<'a> {
        let servers: Vec<ServerId> = world.nodes().map(|(sid, _)| sid).collect();
        let target = choose_target(prng, world, &servers, swarm.targeted_one_in);
        let peer = prng.pick(&servers);
        FaultBuilder { swarm, prng, world, servers, target, peer }
    }

    /// Returns `None` if nothing in the world is in the state that this kind needs.
    pub(super) fn build(mut self, kind: FaultKind) -> Option<Vec<Fault>> {
        let server = self.target;
        Some(match kind {
            FaultKind::Crash => vec![self.crash()?],
            FaultKind::CrashAll => self.crash_all(),
            FaultKind::PowerOff => vec![self.power_off(server)],
            FaultKind::PowerOffAll => self.power_off_all(),
            FaultKind::Start => vec![self.start()?],
            FaultKind::Pause => vec![Fault::Pause { host: Host::Server(server) }],
            FaultKind::Resume => vec![Fault::Resume { host: paused_hosts(self.world).next()? }],

            FaultKind::BlockLink => block_links(&[server], &[self.peer]),
            FaultKind::Isolate => block_links(&[server], &self.servers),
            FaultKind::Partition => self.partition(),
            FaultKind::HealOne => vec![self.heal_link()?],
            FaultKind::HealAll => vec![Fault::HealAll],
            FaultKind::Reset => vec![Fault::Reset { link: self.any_connection()?.0 }],
            FaultKind::DropMessage => {
                let (lane, seq) = self.any_message()?;
                vec![Fault::Drop { lane, seq }]
            }
            FaultKind::HoldMessage => self.hold_message()?,

            FaultKind::LoseSectors => {
                let writer = self.find_server(|node| node.disk().pending_ops() > 0)?;
                vec![lose_sectors(self.prng, writer)]
            }
            FaultKind::SlowDisk => {
                vec![Fault::SlowDisk { server, sync_us: self.prng.pick(&[100, 20_000, 300_000]) }]
            }
            FaultKind::FailDisk => vec![Fault::FailDisk { server }],
            FaultKind::FillDisk => {
                vec![Fault::FillDisk { server, left: self.prng.below(FREE_SPACE_MAX) as u32 }]
            }
            FaultKind::FreeDisk => {
                vec![Fault::FreeDisk { server: self.find_server(|node| node.disk().is_limited())? }]
            }
            FaultKind::FlipByte => self.corrupt_observer()?,
            FaultKind::WipeObserver => self.wipe_observer()?,

            FaultKind::RepairLasting => {
                vec![pick(self.prng, &self.world.lasting_faults().own_repairs())?]
            }
            FaultKind::Action(name) => self.action(name)?,
        })
    }

    fn crash(&mut self) -> Option<Fault> {
        if self.swarm.rolling_restart.is_some() && !RollingRestart::tolerates_crash(self.world) {
            return None;
        }
        let is_running = self.world.node(self.target)?.process().is_some();
        if !is_running {
            return None;
        }
        Some(Fault::Crash { server: self.target, keep: self.crash_outcome(self.target) })
    }

    fn crash_all(&mut self) -> Vec<Fault> {
        let mut faults = Vec::new();
        for (server, _) in self.world.nodes() {
            faults.push(Fault::Crash { server, keep: self.crash_outcome(server) });
        }
        faults
    }

    fn power_off(&mut self, server: ServerId) -> Fault {
        Fault::PowerOff { server, keep: self.crash_outcome(server) }
    }

    fn power_off_all(&mut self) -> Vec<Fault> {
        let loses_sectors = self.swarm.mix.contains(FaultKind::LoseSectors);
        let mut faults = Vec::new();
        for (server, _) in self.world.nodes() {
            // On a stopped server, `lose-sectors` would destroy synced data.
            let is_safe = self.world.role(server).is_some()
                || !self.world.config().timing.has_extended_faults();
            if loses_sectors && is_safe {
                faults.push(lose_sectors(self.prng, server));
            } else {
                faults.push(self.power_off(server));
            }
        }
        faults
    }

    /// Picks which unsynced writes survive a crash: all, none, or a prefix that may end in a torn
    /// write.
    fn crash_outcome(&mut self, server: ServerId) -> CrashOutcome {
        let Some(node) = self.world.node(server) else { return CrashOutcome::NOTHING };
        let reached = self.prng.below(node.disk().pending_ops() as u64 + 1) as u32;
        let unsynced = node.disk().unsynced() as u64 + u64::from(reached);

        match self.prng.below(4) {
            0 => CrashOutcome::ALL,
            1 => CrashOutcome::NOTHING,
            2 => CrashOutcome { reached, data: 0, torn: 0, names: 0 },
            _ => CrashOutcome {
                reached,
                data: self.prng.below(unsynced + 1) as u32,
                torn: self.prng.below(80) as u32,
                names: self.prng.below(unsynced + 1) as u32,
            },
        }
    }

    fn start(&mut self) -> Option<Fault> {
        let stopped: Vec<ServerId> = restartable_servers(self.world).collect();
        Some(Fault::Start { server: pick(self.prng, &stopped)? })
    }

    /// Divides the servers into two random groups, one of which may be empty.
    fn partition(&mut self) -> Vec<Fault> {
        let (left, right): (Vec<ServerId>, Vec<ServerId>) =
            self.servers.iter().partition(|_| one_in(self.prng, 2));
        block_links(&left, &right)
    }

    fn heal_link(&mut self) -> Option<Fault> {
        let blocked: Vec<(Host, Host)> = self.world.net().blocked_links().collect();
        let (a, b) = pick(self.prng, &blocked)?;
        Some(Fault::Heal { a, b })
    }

    /// Holds a message, and occasionally releases all held messages afterwards.
    fn hold_message(&mut self) -> Option<Vec<Fault>> {
        let (lane, seq) = self.any_message()?;
        let hold = Fault::Hold { lane, seq };
        if one_in(self.prng, 8) { Some(in_order([hold, Fault::HealAll])) } else { Some(vec![hold]) }
    }

    /// Flips a byte in one of an observer's files, and restarts the observer so that it reads it.
    fn corrupt_observer(&mut self) -> Option<Vec<Fault>> {
        let server = observers(self.world).next()?;
        let view = self.world.view(server)?;
        let snapshots = self.world.node(server)?.disk().files().filter_map(FileId::snapshot_end);

        let of = match (self.prng.below(6), snapshots.max()) {
            (0, _) => CorruptionTarget::AcceptedEpoch,
            (1, _) => CorruptionTarget::CurrentEpoch,
            (2 | 3, Some(newest)) => CorruptionTarget::Snapshot(newest),
            _ => CorruptionTarget::Record(view.last_logged),
        };
        let at = RECORD_PAYLOAD_OFFSET + self.prng.below(32) as u32;

        Some(in_order([
            Fault::FlipByte { server, of, at },
            Fault::Crash { server, keep: CrashOutcome::ALL },
            Fault::Start { server },
        ]))
    }

    /// A voter is never wiped, because other servers rely on its disk.
    fn wipe_observer(&self) -> Option<Vec<Fault>> {
        let server = observers(self.world).next()?;
        Some(in_order([Fault::Crash { server, keep: CrashOutcome::ALL }, Fault::Wipe { server }]))
    }

    /// Generates the action of this name in the script action table, with random arguments.
    fn action(&mut self, name: &'static str) -> Option<Vec<Fault>> {
        let with_session = self.world.clients().filter(|(_, client)| !client.needs_session());
        let clients: Vec<ClientId> = with_session.map(|(id, _)| id).collect();
        let client = pick(self.prng, &clients);

        let mut args =
            RandomArgs { server: self.target, other: self.peer, client, prng: self.prng };
        let action = Action::generate_random(name, &mut args)?;
        faults_of(&action, self.world).ok()
    }

    fn find_server(&self, is_suitable: impl Fn(&Node) -> bool) -> Option<ServerId> {
        self.world.nodes().find(|(_, node)| is_suitable(node)).map(|(server, _)| server)
    }

    fn any_connection(&mut self) -> Option<(LinkId, &'a Link)> {
        let count = self.world.net().links().count();
        self.world.net().links().nth(self.prng.index(count.max(1)))
    }

    /// Returns the last in-flight message of a random half-connection.
    fn any_message(&mut self) -> Option<(HalfConnectionId, u64)> {
        let (link, connection) = self.any_connection()?;
        let to = self.prng.pick(&[Side::Opener, Side::Acceptor]);
        let seq = connection.in_flight(to).last()?.seq;
        Some((HalfConnectionId { link, to }, seq))
    }
}

/// Generates a power failure during a sync, usually the first of its batch. It loses the first
/// dirty sector, or a random subset of them.
pub(super) fn lose_sectors(prng: &mut Prng, server: ServerId) -> Fault {
    let mask = if one_in(prng, 2) { 1 } else { prng.next_u64() as u32 };
    let syncs = prng.pick(&[0, 0, 0, 1, 1, 2]);
    Fault::LoseSectors { server, mask, syncs }
}

/// Chooses the leader with probability 1/`targeted_one_in`, a synchronizing server equally often,
/// and otherwise any server.
fn choose_target(
    prng: &mut Prng,
    world: &World,
    servers: &[ServerId],
    targeted_one_in: u64,
) -> ServerId {
    let fallback = prng.pick(servers);
    let targeted = match prng.below(targeted_one_in) {
        0 => servers.iter().find(|sid| world.role(**sid) == Some(Role::Leading)),
        1 => servers
            .iter()
            .find(|sid| world.view(**sid).is_some_and(|view| view.phase == Phase::Synchronization)),
        _ => None,
    };
    targeted.copied().unwrap_or(fallback)
}

/// Blocks the link from each server in `left` to each other server in `right`, in both directions.
fn block_links(left: &[ServerId], right: &[ServerId]) -> Vec<Fault> {
    let mut faults = Vec::new();
    for &a in left {
        for &b in right {
            if a != b {
                faults.push(Fault::Partition { a: Host::Server(a), b: Host::Server(b) });
            }
        }
    }
    faults
}

/// Returns the stack from which these faults are injected in the given order.
fn in_order<const N: usize>(faults: [Fault; N]) -> Vec<Fault> {
    faults.into_iter().rev().collect()
}
