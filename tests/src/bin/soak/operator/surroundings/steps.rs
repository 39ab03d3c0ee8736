//! The steps of a sequence.

use std::fmt;

use zablab_harness::Fault;

use crate::operator::steps::{Role, numbered, stored_name};

/// A port on which a server listens. Every server has a host of its own, so all use the same ports.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Port {
    /// The client port.
    Client = 2181,
    /// The quorum port, which only a leader opens.
    Quorum = 2888,
    /// The election port.
    Election = 3888,
}

/// One of the two networks that connect the hosts. Only `multiAddress` uses the second.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Network {
    /// 10.1.0.0/16.
    First = 1,
    /// 10.2.0.0/16.
    Second = 2,
}

impl Network {
    /// Both networks.
    pub const ALL: [Network; 2] = [Network::First, Network::Second];
}

/// The state of the two name servers in `resolv.conf`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum NameService {
    /// Both answer at once.
    #[default]
    Healthy,
    /// Both answer after this many seconds.
    Slow(u64),
    /// The first does not answer, so glibc asks the second after 5 s.
    FirstDead,
    /// Neither answers, so a lookup fails after 20 s.
    Dead,
    /// Both answer SERVFAIL, so a lookup fails at once.
    Failing,
}

/// The packets between servers that are dropped, without any notice to their sender. `S` names a
/// server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Loss<S> {
    /// All packets from and to the server, and its lookups.
    Host(S),
    /// All packets between two servers.
    Link(S, S),
    /// The packets from the first server to the second.
    Direction(S, S),
    /// The packets to this port of the server.
    Port(S, Port),
    /// This percentage of the packets from and to the server.
    Percent(S, u8),
    /// All packets on one network.
    Network(Network),
}

impl Loss<Role> {
    /// Replaces each role by its server id.
    pub fn with_ids(self, id: impl Fn(Role) -> u16) -> Loss<u16> {
        match self {
            Loss::Host(role) => Loss::Host(id(role)),
            Loss::Link(a, b) => Loss::Link(id(a), id(b)),
            Loss::Direction(from, to) => Loss::Direction(id(from), id(to)),
            Loss::Port(role, port) => Loss::Port(id(role), port),
            Loss::Percent(role, percent) => Loss::Percent(id(role), percent),
            Loss::Network(network) => Loss::Network(network),
        }
    }
}

/// The files that are moved elsewhere and replaced by symbolic links.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Linked {
    /// `zoo.cfg`.
    Config,
    /// `myid`.
    MyId,
    /// The directory that `dataDir` names.
    DataDir,
    /// The directory `version-2`.
    Version2,
    /// Each log and snapshot.
    LogsAndSnapshots,
}

/// One fault, operator action or batch of writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    /// Creates this many znodes through the server, and waits for it to serve if necessary.
    Write(Role, u64),
    /// Like `Write`, but tries only once. Only the acknowledged writes are checked.
    TryWrite(Role, u64),
    /// Overwrites one znode through the server, so that the logs become much larger than the tree.
    GrowLogs(Role),
    /// Waits for this many seconds.
    Wait(u64),
    /// Applies the fault to the server. A start waits until it has loaded its data or exited.
    Inject(Fault, Role),
    /// Crashes all servers at the same moment.
    CrashAll,
    /// Starts the server, unless it is running.
    StartIfExited(Role),
    /// Changes the state of the name servers.
    Names(NameService),
    /// The server and its host disappear without a FIN or RST. Its names keep the old address.
    Vanish(Role),
    /// The server's names no longer exist.
    RemoveNames(Role),
    /// Gives a vanished server a new host with new addresses, which the name servers do not know.
    NewHost(Role),
    /// Drops packets.
    PacketLoss(Loss<Role>),
    /// Another process listens on the server's port.
    Occupy(Role, Port),
    /// Mounts the disk of a stopped server read-only.
    ReadOnlyDisk(Role),
    /// Replaces files of a stopped server by symbolic links.
    Link(Role, Linked),
    /// Copies the server's `version-2` with hard links.
    Backup(Role),
    /// Replaces the `version-2` of a stopped server with its backup.
    Restore(Role),
    /// Steps the server's wall clock by this many seconds.
    JumpClock(Role, i64),
    /// Ends all faults of the name servers, networks, ports and disks.
    Repair,
    /// Ends the episode. Starts the stopped servers, and reads all acknowledged writes from every
    /// server.
    Recover,
}

impl fmt::Display for Step {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Step::Inject(fault, role) => write!(out, "{fault} {role:?}"),
            Step::CrashAll => write!(out, "crash all"),
            Step::PacketLoss(loss) => write!(out, "packet-loss {loss:?}"),
            Step::JumpClock(role, step_s) => write!(out, "jump-clock {role:?} {step_s:+}s"),
            other => write!(out, "{other:?}"),
        }
    }
}

impl Step {
    /// Returns the step's text in a file of `--results`, which must not change.
    fn stored_text(&self) -> String {
        match self {
            Step::Inject(fault, role) => format!("{}({role:?})", stored_name(*fault)),
            Step::CrashAll => "KillAll".to_owned(),
            Step::PacketLoss(loss) => format!("Drop({loss:?})"),
            Step::JumpClock(role, step_s) => format!("AdjustClock({role:?}, {step_s})"),
            other => format!("{other:?}"),
        }
    }
}

/// What happens to an ensemble of three servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sequence {
    /// The seed that generated the sequence.
    pub seed: u64,
    /// The ids of the servers in the order of their first start. The first two elect the leader.
    pub first_start: [u16; 3],
    /// Whether each server finds its own names in `/etc/hosts`, as in a container.
    pub has_hosts_entry: bool,
    /// The name of each episode's fault.
    pub faults: Vec<&'static str>,
    /// The episodes, each of which ends with [`Step::Recover`].
    pub steps: Vec<Step>,
}

impl Sequence {
    /// Returns the networks on which the servers have an address.
    pub fn networks(&self) -> &'static [Network] {
        if self.steps.iter().any(|step| matches!(step, Step::PacketLoss(Loss::Network(_)))) {
            return &Network::ALL;
        }
        &[Network::First]
    }

    /// Returns true if a step changes a clock.
    pub fn steps_clocks(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::JumpClock(..)))
    }

    /// Returns the text that identifies the sequence in a file of `--results`.
    pub fn stored_text(&self) -> String {
        self.heading() + &numbered(self.steps.iter().map(Step::stored_text))
    }

    fn heading(&self) -> String {
        let Sequence { first_start, has_hosts_entry, faults, .. } = self;
        format!("{faults:?}, start {first_start:?}, in /etc/hosts: {has_hosts_entry}\n")
    }
}

impl fmt::Display for Sequence {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}{}", self.heading(), numbered(self.steps.iter().map(Step::to_string)))
    }
}
