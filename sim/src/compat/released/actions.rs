//! The actions of scripts up to version 0.3.0, and their syntax.

use std::fmt::{self, Display, Formatter};

use zablab_core::paxos::PaxosCommand;
use zablab_core::types::ServerId;

use crate::compat::conversions::Convert;
use crate::script::syntax::args::{
    ClientName, ClockJump, Direction, Duration, FaultCount, HostName, MessageKind, Pair, Percent,
    Ppm, ServerDirection, ServerSelector,
};
use crate::script::syntax::client_action::ClientAction;
use crate::simulation::fault::{CorruptionTarget, CrashOutcome};

#[doc(hidden)]
pub use crate::compat::script_actions::*;
pub use crate::script::syntax::actions::{ActionSyntax, ClientNames, FORMS};

/// A script action: a fault, a client operation or a Paxos request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// Starts servers from the state on their disks.
    Start(ServerSelector),
    /// Kills server processes. The servers' connections close, and `keep` selects which unsynced
    /// writes survive.
    Crash(ServerSelector, CrashOutcome),
    /// Crashes servers in the middle of a write, so that only half of it reaches the disk.
    Tear(ServerSelector),
    /// Powers machines off. The machines' connections stall instead of closing.
    PowerOff(ServerSelector, CrashOutcome),
    /// Powers machines off during an fsync, losing the dirty sectors selected by the bit mask.
    LoseSectors(ServerSelector, u32, u32),
    /// Erases the servers' disks.
    Wipe(ServerSelector),
    /// Blocks traffic in one direction.
    CutOneWay(Direction),
    /// Partitions two groups of servers from each other.
    Cut(ServerSelector, ServerSelector),
    /// Partitions servers from all other servers.
    Isolate(ServerSelector),
    /// Unblocks traffic in one direction.
    HealOneWay(Direction),
    /// Heals all partitions and releases all held messages.
    HealAll(),
    /// Heals the partition between two groups of servers.
    Heal(ServerSelector, ServerSelector),
    /// Sets the message delay in one direction.
    Delay(Direction, Duration),
    /// Sets the maximum random delay added to each message in one direction.
    Jitter(Direction, Duration),
    /// Sets the packet loss in one direction, in percent.
    Lossy(Direction, Percent),
    /// Holds matching messages until they are released.
    Hold(Direction, MessageKind),
    /// Releases all held messages.
    ReleaseAll(),
    /// Releases the held messages in one direction.
    Release(Direction),
    /// Drops the next matching message and resets its connection.
    Lose(Direction, MessageKind),
    /// Duplicates the oldest matching datagram in flight.
    Duplicate(Direction, MessageKind),
    /// Duplicates every datagram in one direction until the network is healed.
    Double(Direction),
    /// Delivers a vote with a spoofed sender address. The arguments are the proposed leader and its
    /// last zxid, the election round, the tag and the echoed challenge.
    Forge(ServerDirection, ServerId, Pair, u64, u64, u64),
    /// Resets the connections between two hosts.
    Reset(HostName, HostName),
    /// Delivers the oldest matching message in one direction immediately.
    Deliver(Direction, MessageKind),
    /// Sets the duration of an fsync.
    SlowDisk(ServerSelector, Duration),
    /// Stalls reads of the transaction log until all faults are healed.
    HoldReads(ServerSelector),
    /// Makes the next fsync fail.
    FailDisk(ServerSelector),
    /// Limits the free disk space to this many bytes.
    FillDisk(ServerSelector, u32),
    /// Removes the limit on free disk space.
    FreeDisk(ServerSelector),
    /// Corrupts one byte of stored data at the given offset.
    FlipByte(ServerSelector, CorruptionTarget, u32),
    /// Takes a backup of the durable disk contents.
    CopyDisk(ServerSelector),
    /// Restores disks from their backups.
    RestoreDisk(ServerSelector),
    /// Pauses server processes.
    Pause(ServerSelector),
    /// Resumes paused server processes.
    Resume(ServerSelector),
    /// Gives the servers a wrong `myid`.
    Myid(ServerSelector, ServerId),
    /// Sets the server list in `zoo.cfg`, effective from the next start.
    ZooCfg(ServerSelector, ServerSelector),
    /// Steps wall clocks forward or backward.
    JumpClock(ServerSelector, ClockJump),
    /// Sets the drift of monotonic clocks, in parts per million.
    DriftClock(ServerSelector, Ppm),
    /// Pauses a client for longer than its session timeout, then resumes it.
    Oversleep(ClientName),
    /// Forces a new election by resetting every leader's connections to its learners.
    Elect(),
    /// Stops injecting random faults.
    Calm(),
    /// Injects random crashes, pauses and partitions, each for a limited time.
    Trouble(u32, Duration, FaultCount),
    /// Advances the clock, but not past the next scheduled step.
    Wait(Duration),
    /// A client operation.
    Client {
        /// The client's name.
        client: String,
        /// The operation.
        op: ClientAction,
    },
    /// A request to a Paxos process.
    Paxos {
        /// The process id.
        at: ServerId,
        /// The request.
        ask: PaxosCommand,
    },
    /// A crash, power failure, pause or partition that ends after this duration.
    For(Box<Action>, Duration),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.to_current().fmt(f)
    }
}
