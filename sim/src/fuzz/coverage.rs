//! Coverage counters for the fuzzer. They show which situations were exercised: a run that never
//! truncates a log says nothing about truncation.

use zablab_core::config::PeerRole;
use zablab_core::reason::Reason;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::storage::in_memory;
use zablab_core::storage::txnlog::{LogScanner, ScanResult};
use zablab_core::trace::{Event, LearnerRejection, RoleExitReason, SyncMode};
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::Failure;
use crate::script::syntax::actions::{DRAWN, OPTIONAL};
use crate::simulation::disk::Disk;
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::node::Node;
use crate::simulation::sim_config::SimConfig;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

macro_rules! kinds {
    (situations { $($name:ident $label:literal),* $(,)? }
     faults { $($fault:ident $word:literal),* $(,)? }) => {
        /// A situation or fault whose occurrences are counted.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        pub enum Kind {
            $(#[doc = $label] $name,)*
            $(#[doc = $word] $fault,)*
            /// A fault from the script action table, an incident or a situation, by name.
            Drawn(&'static str),
        }

        impl Kind {
            /// Iterates over all coverage points.
            pub fn all() -> impl Iterator<Item = Kind> {
                [$(Kind::$name,)* SNAP_CUT_OFF, SNAP_CRASH].into_iter().chain(Kind::faults())
            }

            /// Iterates over the coverage points that are faults, which can be disabled.
            pub fn faults() -> impl Iterator<Item = Kind> {
                let drawn = DRAWN.iter().map(|(name, _)| Kind::Drawn(name));
                let optional = OPTIONAL.iter().map(|(name, _)| Kind::Drawn(name));
                let faults = [$(Kind::$fault,)*].into_iter().chain(drawn).chain(INCIDENTS);
                faults.chain(optional).chain([DATA_SIZE, BACKLOG, WIPE_VOTER])
            }

            /// Returns the display label. A fault's label contains no spaces.
            pub fn label(self) -> &'static str {
                match self {
                    $(Kind::$name => $label,)*
                    $(Kind::$fault => $word,)*
                    Kind::Drawn(name) => name,
                }
            }
        }
    };
}

kinds! {
    situations {
        Diff "DIFF",
        LogDiff "disk DIFF",
        Trunc "TRUNC",
        Snap "SNAP",
        Refused "refused learner",
        EpochChange "change of epoch",
        Rollover "rollover",
        Expiry "expiry",
        Move "session move",
        Rejoin "rejoin",
        Observer "observer",
        LostWrite "lost unsynced write",
        Reconfig "reconfiguration",
        LogHole "hole before a whole record",
    }
    faults {
        Crash "crash",
        Partition "cut",
        Reset "reset",
        Drop "lose",
        Hold "hold",
        SlowDisk "slow-disk",
        FailDisk "fail-disk",
        FillDisk "fill-disk",
        FlipByte "flip-byte",
        Pause "pause",
        Wipe "wipe-disk",
        SkewClock "skew-clock",
        CrashClient "drop-client",
        ZooCfg "zoo-cfg",
        PowerOff "power-off",
        LoseSectors "lose-sectors",
        Sites "sites",
        Durations "durations",
    }
}

/// The set of faults that are enabled in a schedule.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct FaultSet(u64);

impl FaultSet {
    /// Every fault that ZooKeeper's defaults survive, including the incidents.
    pub const EVERYTHING: FaultSet = FaultSet(!WIPE_VOTER_BIT);
    /// The independent faults: all except [`Kind::Sites`], [`Kind::Durations`], the incidents,
    /// such as `hang-disk`, and the faults that would change the schedules of released seeds.
    pub const ALL: FaultSet = FaultSet(
        !(SITES_BIT
            | DURATIONS_BIT
            | INCIDENT_BITS
            | OPTIONAL_BITS
            | DATA_SIZE_BIT
            | BACKLOG_BIT
            | WIPE_VOTER_BIT),
    );
    /// No faults are enabled.
    pub const NONE: FaultSet = FaultSet(0);

    /// Returns this set with `fault` enabled.
    #[must_use]
    pub fn with(self, fault: Kind) -> FaultSet {
        FaultSet(self.0 | bit(fault))
    }

    /// Returns this set with `fault` disabled.
    #[must_use]
    pub fn without(self, fault: Kind) -> FaultSet {
        FaultSet(self.0 & !bit(fault))
    }

    pub(super) fn union(self, other: FaultSet) -> FaultSet {
        FaultSet(self.0 | other.0)
    }

    /// Returns true if `fault` is enabled.
    pub fn contains(self, fault: Kind) -> bool {
        self.0 & bit(fault) != 0
    }
}

/// A learner that has freed its tree for a SNAP leaves its role before it has acknowledged it.
const SNAP_CUT_OFF: Kind = Kind::Drawn("SNAP cut off");
/// Such a learner crashes.
const SNAP_CRASH: Kind = Kind::Drawn("crash during SNAP");

/// Corrupts the synced data of a minority of the voters.
pub(super) const DAMAGE_VOTER: Kind = Kind::Drawn("damage-voter");
/// Stalls a disk for several times syncLimit, or makes it too slow for a flood of writes.
pub(super) const HANG_DISK: Kind = Kind::Drawn("hang-disk");
/// Interrupts the sync of a large batch, by a disk error or a power failure of all servers.
pub(super) const INTERRUPT_SYNC: Kind = Kind::Drawn("interrupt-sync");
/// Gives servers a wrong member list, a wrong `myid` or an old backup.
pub(super) const MISTAKES: Kind = Kind::Drawn("mistakes");
/// Aims chains of faults at the boundaries between the protocol's steps.
pub(super) const BOUNDARIES: Kind = Kind::Drawn("boundaries");
/// Cuts links for minutes, and then leaves only a quorum running.
pub(super) const LONG_OUTAGE: Kind = Kind::Drawn("long-outage");
/// Lets a server rejoin with a log that is far behind or ahead.
pub(super) const CATCH_UP: Kind = Kind::Drawn("catch-up");
/// Lets clients race with a server that lags, is cut off or crashes.
pub(super) const CLIENT_RACES: Kind = Kind::Drawn("client-races");
/// Blocks the quorum port or the election port of some servers.
pub(super) const FIREWALL: Kind = Kind::Drawn("firewall");
/// All kinds of incident.
pub(super) const INCIDENTS: [Kind; 9] = [
    DAMAGE_VOTER,
    HANG_DISK,
    INTERRUPT_SYNC,
    MISTAKES,
    BOUNDARIES,
    LONG_OUTAGE,
    CATCH_UP,
    CLIENT_RACES,
    FIREWALL,
];

/// Gives the data a size, so that snapshots take a good part of initLimit.
pub(crate) const DATA_SIZE: Kind = Kind::Drawn("data-size");
/// Lowers the limits on requests and batches, and lets requests wait for the leader's disk.
pub(super) const BACKLOG: Kind = Kind::Drawn("backlog");
/// Wipes a voter while no other is empty.
pub const WIPE_VOTER: Kind = Kind::Drawn("wipe-voter");

const WIPE_VOTER_BIT: u64 = BACKLOG_BIT >> 1;
const BACKLOG_BIT: u64 = DATA_SIZE_BIT >> 1;
const DATA_SIZE_BIT: u64 = FIRST_OPTIONAL_BIT >> 1;
const FIRST_OPTIONAL_BIT: u64 = FIRST_INCIDENT_BIT >> OPTIONAL.len();
const OPTIONAL_BITS: u64 = FIRST_INCIDENT_BIT - FIRST_OPTIONAL_BIT;
const FIRST_INCIDENT_BIT: u64 = SITES_BIT >> INCIDENTS.len();
const INCIDENT_BITS: u64 = ((1 << INCIDENTS.len()) - 1) * FIRST_INCIDENT_BIT;
const SITES_BIT: u64 = 1 << 62;
const DURATIONS_BIT: u64 = 1 << 63;

/// Returns the bit for a fault, or 0 if the coverage point is not a fault.
fn bit(fault: Kind) -> u64 {
    if let Some(place) = INCIDENTS.iter().position(|incident| *incident == fault) {
        return FIRST_INCIDENT_BIT << place;
    }
    if let Some(place) = OPTIONAL.iter().position(|(name, _)| Kind::Drawn(name) == fault) {
        return FIRST_OPTIONAL_BIT << place;
    }
    match fault {
        Kind::Sites => SITES_BIT,
        Kind::Durations => DURATIONS_BIT,
        DATA_SIZE => DATA_SIZE_BIT,
        BACKLOG => BACKLOG_BIT,
        WIPE_VOTER => WIPE_VOTER_BIT,
        _ => Kind::faults().position(|other| other == fault).map_or(0, |place| 1 << place),
    }
}

/// The hit count of each coverage point.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Coverage {
    counts: SortedMap<Kind, u64>,
    /// The servers that have started at least once. Their next synchronization counts as a rejoin.
    started: SortedSet<ServerId>,
    restarted: SortedSet<ServerId>,
    observers: SortedSet<ServerId>,
    /// The learners that have freed their tree for a SNAP, and not acknowledged NEWLEADER yet.
    replacing_tree: SortedSet<ServerId>,
    /// The server that each session was last attached to.
    session_servers: SortedMap<SessionId, ServerId>,
    /// The version of the most recently activated configuration.
    active_config_version: Zxid,
    /// For each leader, the learner for which it last read its log.
    last_log_read: SortedMap<ServerId, ServerId>,
}

impl Coverage {
    /// Creates the counters for a new run with this configuration.
    pub(super) fn new(given: &SimConfig) -> Coverage {
        let mut coverage = Coverage::default();
        for (sid, server) in &given.servers {
            if server.role == PeerRole::Observer {
                coverage.observers.insert(*sid);
            }
            if server.clock_ppm != 0 {
                coverage.counts.insert(Kind::SkewClock, 1);
            }
        }
        coverage
    }

    /// Returns the hit count of a coverage point.
    pub fn hits(&self, kind: Kind) -> u64 {
        self.counts.get(&kind).copied().unwrap_or(0)
    }

    /// Adds the counts of another run.
    pub fn merge(&mut self, other: &Coverage) {
        for (kind, count) in &other.counts {
            *self.counts.entry(*kind).or_default() += count;
        }
    }

    /// Updates the counters from trace events.
    pub(super) fn record_events(&mut self, world: &World, events: &[TraceEvent]) {
        let mut cause = Kind::Crash;
        for event in events {
            let server = match event.host {
                Some(Host::Server(sid)) => Some(sid),
                Some(Host::Client(_)) | None => None,
            };

            if let Some(server) = server {
                self.record_interrupted_snap(world, server, &event.what);
            }
            match &event.what {
                EventKind::Core(core) => {
                    if let Some(server) = server {
                        self.record_core_event(server, core);
                    }
                }
                EventKind::Started { .. } => {
                    if let Some(server) = server {
                        let is_first_start = self.started.insert(server);
                        if !is_first_start {
                            self.restarted.insert(server);
                        }
                    }
                }
                EventKind::Crashed { lost, .. } => {
                    self.increment(cause);
                    if *lost > 0 {
                        self.increment(Kind::LostWrite);
                    }
                    // An injected bit flip must not be counted as a lost sector.
                    let intact = server.filter(|sid| world.checker().is_disk_trusted(*sid));
                    let disk = intact.and_then(|sid| world.node(sid)).map(Node::disk);
                    if cause == Kind::LoseSectors && disk.is_some_and(has_log_hole) {
                        self.increment(Kind::LogHole);
                    }
                }
                EventKind::DiskFailed { .. } => self.increment(Kind::FailDisk),
                EventKind::SnapshotWorkBegan { .. } => self.increment(DATA_SIZE),
                EventKind::FaultInjected(fault) => match *fault {
                    Fault::PowerOff { .. } => cause = Kind::PowerOff,
                    Fault::LoseSectors { .. } => cause = Kind::LoseSectors,
                    fault => {
                        if let Some(kind) = coverage_point(fault) {
                            self.increment(kind);
                        }
                    }
                },
                _ => {}
            }
        }
    }

    fn record_interrupted_snap(&mut self, world: &World, server: ServerId, event: &EventKind) {
        match event {
            EventKind::Core(Event::PacketReceived { kind: PacketKind::Snap, .. })
                if world
                    .node(server)
                    .and_then(Node::process)
                    .is_some_and(|it| it.is_tree_released()) =>
            {
                self.replacing_tree.insert(server);
            }
            EventKind::Core(Event::PacketSent { kind: PacketKind::Ack, .. }) => {
                self.replacing_tree.remove(&server);
            }
            EventKind::Core(Event::RoleChanged { .. }) if self.replacing_tree.remove(&server) => {
                self.increment(SNAP_CUT_OFF);
            }
            EventKind::Crashed { .. } if self.replacing_tree.remove(&server) => {
                self.increment(SNAP_CRASH);
            }
            _ => {}
        }
    }

    fn record_core_event(&mut self, server: ServerId, event: &Event) {
        match event {
            Event::LogRead { learner, .. } => {
                self.last_log_read.insert(server, *learner);
            }
            Event::SyncChosen { learner, mode, entries, .. } => match mode {
                // A DIFF without transactions is not counted.
                SyncMode::Diff if *entries == 0 => {}
                SyncMode::Diff if self.last_log_read.remove(&server) == Some(*learner) => {
                    self.increment(Kind::LogDiff);
                }
                SyncMode::Diff => self.increment(Kind::Diff),
                SyncMode::Trunc => self.increment(Kind::Trunc),
                SyncMode::Snap => self.increment(Kind::Snap),
            },
            Event::LearnerRefused { why: LearnerRejection::MoreRecent, .. } => {
                self.increment(Kind::Refused)
            }
            Event::Established { epoch } if epoch.0 > 1 => self.increment(Kind::EpochChange),
            Event::RoleLeft { why: RoleExitReason::CounterUsedUp, .. } => {
                self.increment(Kind::Rollover)
            }
            Event::ConfigActivated { version } if *version > self.active_config_version => {
                self.active_config_version = *version;
                self.increment(Kind::Reconfig);
            }
            Event::SessionExpired { .. } => self.increment(Kind::Expiry),
            Event::SessionAttached { session, .. } => {
                let before = self.session_servers.insert(*session, server);
                if before.is_some_and(|before| before != server) {
                    self.increment(Kind::Move);
                }
            }
            Event::PacketReceived { kind: PacketKind::UpToDate, .. } => {
                if self.restarted.remove(&server) {
                    self.increment(Kind::Rejoin);
                }
                if self.observers.contains(&server) {
                    self.increment(Kind::Observer);
                }
            }
            _ => {}
        }
    }

    pub(super) fn increment(&mut self, kind: Kind) {
        *self.counts.entry(kind).or_default() += 1;
    }
}

/// Returns true if a transaction log on this disk has a valid record after a corrupt region.
fn has_log_hole(disk: &Disk) -> bool {
    let logs = disk.files().filter(|file| file.log_start().is_some());
    logs.filter_map(|file| disk.read(file)).any(|content| {
        let mut scan = LogScanner::skip_header(in_memory(content));
        while let Ok(ScanResult::Record(_)) = scan.next_record() {}
        scan.skip_damage() == Ok(true)
    })
}

/// The sync latency in µs above which a disk counts as slow. Setting a lower latency counts as a
/// repair.
const SLOW_SYNC_US: u64 = 10_000;

/// Returns the coverage point for a fault. Crashes and failed syncs are counted when they take
/// effect, and faults from the action table when they are generated. Repairs are not counted.
fn coverage_point(fault: Fault) -> Option<Kind> {
    match fault {
        Fault::Partition { .. } => Some(Kind::Partition),
        Fault::Reset { .. } => Some(Kind::Reset),
        Fault::Drop { .. } => Some(Kind::Drop),
        Fault::Hold { .. } => Some(Kind::Hold),
        Fault::SlowDisk { sync_us, .. } if sync_us > SLOW_SYNC_US => Some(Kind::SlowDisk),
        Fault::FillDisk { .. } => Some(Kind::FillDisk),
        Fault::FlipByte { .. } => Some(Kind::FlipByte),
        Fault::Pause { .. } => Some(Kind::Pause),
        Fault::Wipe { .. } => Some(Kind::Wipe),
        Fault::CrashClient { .. } => Some(Kind::CrashClient),
        Fault::ZooCfg { .. } => Some(Kind::ZooCfg),
        _ => None,
    }
}

/// Returns a failure if a server stopped in the last step although its disk was not failing,
/// corrupt or full. No such fault excuses a stop for its leader's history, because no schedule
/// loses a commit.
pub(crate) fn unexpected_stop(world: &World, events: &[TraceEvent]) -> Option<Failure> {
    let failed = |event: &TraceEvent| matches!(event.what, EventKind::DiskFailed { .. });
    if events.iter().any(failed) {
        return None;
    }
    events.iter().find_map(|event| match (&event.what, event.host) {
        (EventKind::Stopped { why, .. }, Some(Host::Server(server)))
            if why.reason == Some(Reason::Diverged) =>
        {
            Some(Failure::Gone { server, why: why.text.clone() })
        }
        (
            EventKind::StartRefused { why } | EventKind::Stopped { why, .. },
            Some(Host::Server(server)),
        ) if world.checker().is_disk_trusted(server) && !is_allowed_to_stop(world, server) => {
            Some(Failure::Gone { server, why: why.text.clone() })
        }
        _ => None,
    })
}

/// Returns true if the server's disk is full or damaged, or it was removed from the ensemble.
fn is_allowed_to_stop(world: &World, server: ServerId) -> bool {
    let is_damaged =
        world.config().timing.has_extended_faults() && world.checker().is_disk_damaged(server);
    is_damaged
        || world.node(server).is_some_and(|node| node.disk().is_limited() || node.is_removed())
}
