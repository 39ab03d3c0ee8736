//! One server of a world: its process while it runs, and what outlives the process.

use zablab_core::config::{Config, Membership};
use zablab_core::endpoint::Endpoint;
use zablab_core::paxos::Paxos;
use zablab_core::process::PortKind;
use zablab_core::sorted::SortedSet;
use zablab_core::types::{ConnId, Mono, ServerId};

use crate::agenda::Entry;
use crate::clock::Clock;
use crate::disk::Disk;
use crate::given::{Given, ServerGiven};
use crate::io::{self, Batch, Busy, GivenDiskError, Io, NoConfig};
use crate::paxos::RunningPaxos;

/// One server.
#[derive(Clone, Debug)]
pub struct Node {
    /// What it reads at every start; `me` may be wrong.
    pub(crate) membership: Membership,
    pub(crate) config: Config,
    pub(crate) running: Running,
    pub(crate) clock: Clock,
    pub(crate) disk: Disk,
    /// How long a sync takes, in µs.
    pub(crate) sync_us: u64,
    /// True if the next sync fails.
    pub(crate) sync_fails: bool,
    /// True while reads of the transaction log do not return.
    pub(crate) holds_reads: bool,
    /// A copy of the disk, if one was made.
    pub(crate) copy: Option<Disk>,
    /// How often it was started.
    pub(crate) starts: u32,
    pub(crate) timer: Option<Entry>,
    /// When the timer was set.
    pub(crate) timer_since: Mono,
    pub(crate) io_done: Option<Entry>,
    pub(crate) snapshot_done: Option<Entry>,
}

/// What the disk of a server has to do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiskWork {
    /// Everything is durable.
    Nothing,
    /// A batch, or a reload, is under way.
    UnderWay,
    /// Something waits for a sync.
    Waiting,
    /// The next sync is going to fail.
    Failing,
}

/// The process, with what ends with it.
#[derive(Clone, Debug)]
pub(crate) enum Running {
    Nothing,
    Server(Box<RunningServer>),
    Paxos(Box<RunningPaxos>),
}

/// A server's process, with what ends with it.
#[derive(Clone, Debug)]
pub(crate) struct RunningServer {
    pub(crate) process: Endpoint,
    pub(crate) io: Io,
    /// The ports on which it accepts connections.
    pub(crate) listening: SortedSet<PortKind>,
    /// How many connections it has accepted.
    pub(crate) accepted: u64,
    /// Why it wants to end, if it does.
    pub(crate) halted: Option<String>,
}

impl Node {
    /// A server that is down, as the world begins.
    ///
    /// # Errors
    /// If no server could have left the disk that is given.
    pub(crate) fn new(
        given: &Given,
        sid: ServerId,
        server: &ServerGiven,
    ) -> Result<Node, GivenDiskError> {
        let mut disk = match &server.paxos {
            Some(paxos) => paxos.disk(),
            None => io::fill(&server.disk)?,
        };
        if given.timing.reconfig {
            io::put_config(&mut disk)?;
        }
        Ok(Node {
            membership: given.membership(sid),
            config: given.config(),
            running: Running::Nothing,
            clock: Clock::new(server.clock_ppm, given.timing.wall),
            disk,
            sync_us: given.timing.sync_us,
            sync_fails: false,
            holds_reads: false,
            copy: None,
            starts: 0,
            timer: None,
            timer_since: Mono(0),
            io_done: None,
            snapshot_done: None,
        })
    }

    /// Who is in the ensemble, as it reads at every start; `me` may be wrong.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// The process, while it runs.
    pub fn process(&self) -> Option<&Endpoint> {
        self.running.server().map(|running| &running.process)
    }

    /// The process while it runs, if it is one of Paxos.
    pub fn paxos(&self) -> Option<&Paxos> {
        self.running.paxos().map(|running| &running.process)
    }

    /// True while the process runs.
    pub fn is_up(&self) -> bool {
        !matches!(self.running, Running::Nothing)
    }

    /// True if it was taken out of the ensemble: it goes on if it runs, but starts no more, or by
    /// an own file that has no line for it.
    pub fn is_left_out(&self) -> bool {
        let ensemble = self.membership.ensemble.as_ref();
        if ensemble.is_some_and(|ensemble| !ensemble.servers.contains_key(&self.membership.me)) {
            return true;
        }
        matches!(io::read_config(&self.disk, &self.membership), Err(NoConfig::LeftOut { .. }))
    }

    /// The copy of the disk, if one was made.
    pub fn copy(&self) -> Option<&Disk> {
        self.copy.as_ref()
    }

    /// The disk.
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// When its timer was set and when it fires, in the world's time, if one is set.
    pub fn timer(&self) -> Option<(Mono, Mono)> {
        self.timer.map(|entry| (self.timer_since, entry.due))
    }

    /// A time of its own clock in the world's time.
    pub fn in_world(&self, local: Mono) -> Mono {
        self.clock.due(local)
    }

    /// What its disk has to do.
    pub fn disk_work(&self) -> DiskWork {
        let io = self.running.server().map(|running| &running.io);
        let paxos_writes = self.running.paxos().is_some_and(|running| running.io.busy().is_some());
        if self.sync_fails {
            DiskWork::Failing
        } else if paxos_writes || io.is_some_and(|io| io.busy().is_some()) {
            DiskWork::UnderWay
        } else if io.is_some_and(Io::has_queue) || self.disk.unsynced() > 0 {
            DiskWork::Waiting
        } else {
            DiskWork::Nothing
        }
    }

    /// Whether its log is being cut.
    pub(crate) fn is_cutting(&self) -> bool {
        let busy = self.running.server().and_then(|running| running.io.busy());
        matches!(busy, Some(Busy::Writes { what: Batch::Cut, .. }))
    }

    /// The clocks.
    pub fn clock(&self) -> &Clock {
        &self.clock
    }
}

impl Running {
    pub(crate) fn server(&self) -> Option<&RunningServer> {
        match self {
            Running::Server(server) => Some(server),
            Running::Nothing | Running::Paxos(_) => None,
        }
    }

    pub(crate) fn server_mut(&mut self) -> Option<&mut RunningServer> {
        match self {
            Running::Server(server) => Some(server),
            Running::Nothing | Running::Paxos(_) => None,
        }
    }

    pub(crate) fn paxos(&self) -> Option<&RunningPaxos> {
        match self {
            Running::Paxos(paxos) => Some(paxos),
            Running::Nothing | Running::Server(_) => None,
        }
    }

    pub(crate) fn paxos_mut(&mut self) -> Option<&mut RunningPaxos> {
        match self {
            Running::Paxos(paxos) => Some(paxos),
            Running::Nothing | Running::Server(_) => None,
        }
    }
}

impl RunningServer {
    /// The name of the next connection that it accepts.
    pub(crate) fn next_conn(&mut self) -> ConnId {
        self.accepted += 1;
        ConnId(self.accepted)
    }
}
