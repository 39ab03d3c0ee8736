//! Coverage counters for the fuzzer. They show which situations were exercised: a run that never
//! truncates a log says nothing about truncation.

use std::str::FromStr;

use zablab_core::config::PeerRole;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::storage::in_memory;
use zablab_core::storage::txnlog::{Next, Scan};
use zablab_core::trace::{Event, Leave, Refusal, SyncMode};
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::Failure;
use crate::disk::Disk;
use crate::fault::Fault;
use crate::given::Given;
use crate::names::Host;
use crate::node::Node;
use crate::script::acts::DRAWN;
use crate::script::spelling::current_fault_name;
use crate::trace::{TraceEvent, What};
use crate::world::World;

macro_rules! kinds {
    (situations { $($name:ident $label:literal),* $(,)? }
     faults { $($fault:ident $word:literal),* $(,)? }) => {
        /// A situation or fault whose occurrences are counted.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        pub enum Kind {
            $(#[doc = $label] $name,)*
            $(#[doc = $word] $fault,)*
            /// A fault from the script action table, identified by name.
            Drawn(&'static str),
        }

        impl Kind {
            /// Iterates over all coverage points.
            pub fn all() -> impl Iterator<Item = Kind> {
                [$(Kind::$name,)*].into_iter().chain(Kind::faults())
            }

            /// Iterates over the coverage points that are faults, which can be disabled.
            pub fn faults() -> impl Iterator<Item = Kind> {
                let drawn = DRAWN.iter().map(|(name, _)| Kind::Drawn(name));
                [$(Kind::$fault,)*].into_iter().chain(drawn)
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
        Cut "cut",
        Reset "reset",
        Lose "lose",
        Hold "hold",
        SlowDisk "slow-disk",
        FailDisk "fail-disk",
        FillDisk "fill-disk",
        FlipByte "flip-byte",
        Pause "pause",
        WipeDisk "wipe-disk",
        SkewClock "skew-clock",
        DropClient "drop-client",
        ZooCfg "zoo-cfg",
        PowerOff "power-off",
        LoseSectors "lose-sectors",
    }
}

/// The set of faults that are enabled in a schedule.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct Faults(u64);

impl Faults {
    /// All faults are enabled.
    pub const ALL: Faults = Faults(u64::MAX);
    /// No faults are enabled.
    pub const NONE: Faults = Faults(0);

    /// Returns this set with `fault` enabled.
    #[must_use]
    pub fn with(self, fault: Kind) -> Faults {
        Faults(self.0 | bit(fault))
    }

    /// Returns this set with `fault` disabled.
    #[must_use]
    pub fn without(self, fault: Kind) -> Faults {
        Faults(self.0 & !bit(fault))
    }

    /// Returns true if `fault` is enabled.
    pub fn has(self, fault: Kind) -> bool {
        self.0 & bit(fault) != 0
    }
}

/// Returns the bit for a fault, or 0 if the coverage point is not a fault.
fn bit(fault: Kind) -> u64 {
    Kind::faults().position(|other| other == fault).map_or(0, |place| 1 << place)
}

/// The error returned when parsing an unknown fault name.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("unknown fault {name:?}; expected one of all, none, {}", names())]
pub struct NoSuchFault {
    /// The unknown name.
    pub name: String,
}

fn names() -> String {
    Kind::faults().map(Kind::label).map(current_fault_name).collect::<Vec<_>>().join(", ")
}

impl FromStr for Faults {
    type Err = NoSuchFault;

    /// Parses a comma-separated list of fault names, `all` or `none`.
    fn from_str(list: &str) -> Result<Faults, NoSuchFault> {
        list.split(',').try_fold(Faults::NONE, |faults, name| match name {
            "all" => Ok(Faults::ALL),
            "none" => Ok(faults),
            _ => match Kind::faults()
                .find(|fault| [fault.label(), current_fault_name(fault.label())].contains(&name))
            {
                Some(fault) => Ok(faults.with(fault)),
                None => Err(NoSuchFault { name: name.to_owned() }),
            },
        })
    }
}

/// The hit count of each coverage point.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Coverage {
    counts: SortedMap<Kind, u64>,
    /// The servers that have started at least once. Their next synchronization counts as a rejoin.
    started: SortedSet<ServerId>,
    returning: SortedSet<ServerId>,
    observers: SortedSet<ServerId>,
    /// The server that each session was last attached to.
    homes: SortedMap<SessionId, ServerId>,
    /// The version of the most recently activated configuration.
    in_force: Zxid,
    /// For each leader, the learner for which it last read its log.
    read_for: SortedMap<ServerId, ServerId>,
}

impl Coverage {
    /// Creates the counters for a new run with this configuration.
    pub(super) fn of_run(given: &Given) -> Coverage {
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
    pub fn of(&self, kind: Kind) -> u64 {
        self.counts.get(&kind).copied().unwrap_or(0)
    }

    /// Adds the counts of another run.
    pub fn add(&mut self, other: &Coverage) {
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
            match &event.what {
                What::Core(core) => {
                    if let Some(server) = server {
                        self.count_core(server, core);
                    }
                }
                What::Started { .. } => {
                    let again = server.filter(|sid| !self.started.insert(*sid));
                    self.returning.extend(again);
                }
                What::Crashed { lost, .. } => {
                    self.add_one(cause);
                    if *lost > 0 {
                        self.add_one(Kind::LostWrite);
                    }
                    // Do not mistake a flipped byte for a hole.
                    let intact = server.filter(|sid| world.checker().vouches_for(*sid));
                    let disk = intact.and_then(|sid| world.node(sid)).map(Node::disk);
                    if cause == Kind::LoseSectors && disk.is_some_and(has_log_hole) {
                        self.add_one(Kind::LogHole);
                    }
                }
                What::FaultInjected(Fault::PowerOff { .. }) => cause = Kind::PowerOff,
                What::FaultInjected(Fault::LoseSectors { .. }) => cause = Kind::LoseSectors,
                What::DiskFailed { .. } => self.add_one(Kind::FailDisk),
                What::FaultInjected(fault) => {
                    if let Some(kind) = kind_of(*fault) {
                        self.add_one(kind);
                    }
                }
                _ => {}
            }
        }
    }

    fn count_core(&mut self, server: ServerId, event: &Event) {
        match event {
            Event::LogRead { learner, .. } => {
                self.read_for.insert(server, *learner);
            }
            Event::SyncChosen { learner, mode, entries, .. } => match mode {
                // An empty DIFF does not count.
                SyncMode::Diff if *entries == 0 => {}
                SyncMode::Diff if self.read_for.remove(&server) == Some(*learner) => {
                    self.add_one(Kind::LogDiff);
                }
                SyncMode::Diff => self.add_one(Kind::Diff),
                SyncMode::Trunc => self.add_one(Kind::Trunc),
                SyncMode::Snap => self.add_one(Kind::Snap),
            },
            Event::LearnerRefused { why: Refusal::MoreRecent, .. } => self.add_one(Kind::Refused),
            Event::Established { epoch } if epoch.0 > 1 => self.add_one(Kind::EpochChange),
            Event::RoleLeft { why: Leave::CounterUsedUp, .. } => self.add_one(Kind::Rollover),
            Event::ConfigActivated { version } if *version > self.in_force => {
                self.in_force = *version;
                self.add_one(Kind::Reconfig);
            }
            Event::SessionExpired { .. } => self.add_one(Kind::Expiry),
            Event::SessionAttached { session, .. } => {
                let before = self.homes.insert(*session, server);
                if before.is_some_and(|before| before != server) {
                    self.add_one(Kind::Move);
                }
            }
            Event::PacketReceived { kind: PacketKind::UpToDate, .. } => {
                if self.returning.remove(&server) {
                    self.add_one(Kind::Rejoin);
                }
                if self.observers.contains(&server) {
                    self.add_one(Kind::Observer);
                }
            }
            _ => {}
        }
    }

    pub(super) fn add_one(&mut self, kind: Kind) {
        *self.counts.entry(kind).or_default() += 1;
    }
}

/// Returns true if a transaction log on this disk has a valid record after a corrupt region.
fn has_log_hole(disk: &Disk) -> bool {
    let logs = disk.files().filter(|file| file.log_start().is_some());
    logs.filter_map(|file| disk.read(file)).any(|content| {
        let mut scan = Scan::behind_header(in_memory(content));
        while let Ok(Next::Record(_)) = scan.next_record() {}
        scan.pass_damage() == Ok(true)
    })
}

/// The sync latency in µs above which a disk counts as slow. Lower values are repairs.
const SLOW_SYNC_US: u64 = 10_000;

/// Returns the coverage point for a fault. Crashes and failed syncs are counted when they take
/// effect, and faults from the action table when they are generated. Repairs are not counted.
fn kind_of(fault: Fault) -> Option<Kind> {
    match fault {
        Fault::Cut { .. } => Some(Kind::Cut),
        Fault::Reset { .. } => Some(Kind::Reset),
        Fault::Lose { .. } => Some(Kind::Lose),
        Fault::Hold { .. } => Some(Kind::Hold),
        Fault::SlowDisk { sync_us, .. } => (sync_us > SLOW_SYNC_US).then_some(Kind::SlowDisk),
        Fault::FillDisk { .. } => Some(Kind::FillDisk),
        Fault::FlipByte { .. } => Some(Kind::FlipByte),
        Fault::Pause { .. } => Some(Kind::Pause),
        Fault::WipeDisk { .. } => Some(Kind::WipeDisk),
        Fault::DropClient { .. } => Some(Kind::DropClient),
        Fault::ZooCfg { .. } => Some(Kind::ZooCfg),
        _ => None,
    }
}

/// Returns a failure if a server stopped in the last step although its disk was not failing,
/// corrupt or full.
pub(crate) fn unexplained_end(world: &World, events: &[TraceEvent]) -> Option<Failure> {
    let failed = |event: &TraceEvent| matches!(event.what, What::DiskFailed { .. });
    if events.iter().any(failed) {
        return None;
    }
    events.iter().find_map(|event| match (&event.what, event.host) {
        (What::StartRefused { why } | What::Stopped { why }, Some(Host::Server(server)))
            if world.checker().vouches_for(server) && !is_excused(world, server) =>
        {
            Some(Failure::Gone { server, why: why.clone() })
        }
        _ => None,
    })
}

/// Returns true if the server's disk is full or the server was removed from the ensemble.
fn is_excused(world: &World, server: ServerId) -> bool {
    world.node(server).is_some_and(|node| node.disk().is_limited() || node.is_left_out())
}
