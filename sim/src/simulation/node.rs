//! A simulated server machine: its process, disk and clocks.

use zablab_core::config::{Config, Membership};
use zablab_core::endpoint::Endpoint;
use zablab_core::paxos::Paxos;
use zablab_core::process::PortKind;
use zablab_core::reason::Diagnostic;
use zablab_core::sorted::SortedSet;
use zablab_core::types::{ConnId, MonoTime, ServerId};

use crate::simulation::clock::Clock;
use crate::simulation::data_size::SnapshotJobs;
use crate::simulation::disk::Disk;
use crate::simulation::event_queue::QueueEntry;
use crate::simulation::io;
use crate::simulation::io::{ActiveIo, BatchKind, ConfigLoadError, InitialDiskError, IoQueue};
use crate::simulation::paxos::RunningPaxos;
use crate::simulation::sim_config::{InitialServer, SimConfig};

/// A simulated server machine.
#[derive(Clone, Debug)]
pub struct Node {
    /// The membership that the server reads at startup. A `myid` fault can make `me` wrong.
    pub(crate) membership: Membership,
    pub(crate) config: Config,
    pub(crate) running: NodeProcess,
    pub(crate) clock: Clock,
    pub(crate) disk: Disk,
    /// The sync latency in µs.
    pub(crate) sync_us: u64,
    /// True if the next sync fails.
    pub(crate) sync_fails: bool,
    /// True if the disk has lost sectors of a write since the last start.
    pub(crate) has_lost_sectors: bool,
    /// The backup of the disk, if any.
    pub(crate) backup: Option<Disk>,
    /// The number of times that the server has started.
    pub(crate) starts: u32,
    pub(crate) timer: Option<QueueEntry>,
    /// The time at which the timer was set.
    pub(crate) timer_since: MonoTime,
    pub(crate) io_done: Option<QueueEntry>,
    pub(crate) snapshot_done: Option<QueueEntry>,
}

/// The activity of a server's disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiskActivity {
    /// All writes are durable.
    Nothing,
    /// A write batch or a read is in progress.
    UnderWay,
    /// Some writes are waiting for a sync.
    Waiting,
    /// The next sync will fail.
    Failing,
}

/// The process running on a node, if any.
#[derive(Clone, Debug)]
pub(crate) enum NodeProcess {
    Stopped,
    Server(Box<RunningServer>),
    Paxos(Box<RunningPaxos>),
}

/// A running server process and its volatile state.
#[derive(Clone, Debug)]
pub(crate) struct RunningServer {
    pub(crate) process: Endpoint,
    pub(crate) io: IoQueue,
    pub(crate) joiner_writes: io::JoinerWrites,
    pub(crate) snapshots: SnapshotJobs,
    /// The ports on which the server is listening.
    pub(crate) listening: SortedSet<PortKind>,
    /// The number of connections accepted so far.
    pub(crate) accepted: u64,
    /// The reason for halting, if the process has asked to halt.
    pub(crate) halted: Option<Diagnostic>,
}

impl Node {
    /// Creates a stopped server in its initial state.
    ///
    /// # Errors
    /// Returns an error if no server could have written the initial disk.
    pub(crate) fn new(
        given: &SimConfig,
        sid: ServerId,
        server: &InitialServer,
    ) -> Result<Node, InitialDiskError> {
        let mut disk = match &server.paxos {
            Some(paxos) => paxos.disk(),
            None => io::build_initial_disk(&server.disk)?,
        };
        if given.timing.reconfig {
            io::write_initial_config(&mut disk)?;
        }
        Ok(Node {
            membership: given.membership(sid),
            config: given.config(),
            running: NodeProcess::Stopped,
            clock: Clock::new(server.clock_ppm, given.timing.wall),
            disk,
            sync_us: given.timing.sync_us,
            sync_fails: false,
            has_lost_sectors: false,
            backup: None,
            starts: 0,
            timer: None,
            timer_since: MonoTime(0),
            io_done: None,
            snapshot_done: None,
        })
    }

    /// Returns the membership that the server reads at startup. A `myid` fault can make `me` wrong.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Returns the server process, if it is running.
    pub fn process(&self) -> Option<&Endpoint> {
        self.running.server().map(|running| &running.process)
    }

    /// Returns the Paxos process, if one is running.
    pub fn paxos(&self) -> Option<&Paxos> {
        self.running.paxos().map(|running| &running.process)
    }

    /// Returns true if a process is running.
    pub fn is_up(&self) -> bool {
        !matches!(self.running, NodeProcess::Stopped)
    }

    /// Returns true if the server's own configuration no longer lists it. A removed server keeps
    /// running, but cannot rejoin after a restart.
    pub fn is_removed(&self) -> bool {
        let ensemble = self.membership.ensemble.as_ref();
        if ensemble.is_some_and(|ensemble| !ensemble.servers.contains_key(&self.membership.me)) {
            return true;
        }
        matches!(
            io::read_config(&self.disk, &self.membership),
            Err(ConfigLoadError::Removed { .. })
        )
    }

    /// Returns the backup of the disk, if any.
    pub fn backup(&self) -> Option<&Disk> {
        self.backup.as_ref()
    }

    /// Returns the server's disk.
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// Returns the global times at which the current timer was set and will fire.
    pub(crate) fn timer(&self) -> Option<(MonoTime, MonoTime)> {
        self.timer.map(|entry| (self.timer_since, entry.due))
    }

    /// Converts a reading of the server's monotonic clock to global time.
    pub fn to_global_time(&self, local: MonoTime) -> MonoTime {
        self.clock.to_global_time(local)
    }

    /// Returns the current activity of the server's disk.
    pub fn disk_activity(&self) -> DiskActivity {
        let io = self.running.server().map(|running| &running.io);
        let paxos_writes = self.running.paxos().is_some_and(|running| running.io.busy().is_some());
        let is_blocked = self.running.server().is_some_and(|it| it.snapshots.blocking.is_some());
        if self.sync_fails {
            DiskActivity::Failing
        } else if paxos_writes || is_blocked || io.is_some_and(|io| io.busy().is_some()) {
            DiskActivity::UnderWay
        } else if io.is_some_and(IoQueue::has_queued_jobs) || self.disk.unsynced() > 0 {
            DiskActivity::Waiting
        } else {
            DiskActivity::Nothing
        }
    }

    /// Returns true if the log is being truncated.
    pub(crate) fn is_truncating(&self) -> bool {
        let busy = self.running.server().and_then(|running| running.io.busy());
        matches!(busy, Some(ActiveIo::Writes { what: BatchKind::Truncate, .. }))
    }

    /// Returns the server's clocks.
    pub fn clock(&self) -> &Clock {
        &self.clock
    }
}

impl NodeProcess {
    pub(crate) fn server(&self) -> Option<&RunningServer> {
        match self {
            NodeProcess::Server(server) => Some(server),
            NodeProcess::Stopped | NodeProcess::Paxos(_) => None,
        }
    }

    pub(crate) fn server_mut(&mut self) -> Option<&mut RunningServer> {
        match self {
            NodeProcess::Server(server) => Some(server),
            NodeProcess::Stopped | NodeProcess::Paxos(_) => None,
        }
    }

    pub(crate) fn paxos(&self) -> Option<&RunningPaxos> {
        match self {
            NodeProcess::Paxos(paxos) => Some(paxos),
            NodeProcess::Stopped | NodeProcess::Server(_) => None,
        }
    }

    pub(crate) fn paxos_mut(&mut self) -> Option<&mut RunningPaxos> {
        match self {
            NodeProcess::Paxos(paxos) => Some(paxos),
            NodeProcess::Stopped | NodeProcess::Server(_) => None,
        }
    }
}

impl RunningServer {
    /// Allocates the id for the next accepted connection.
    pub(crate) fn next_conn(&mut self) -> ConnId {
        self.accepted += 1;
        ConnId(self.accepted)
    }
}
