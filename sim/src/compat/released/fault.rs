//! The faults that can be injected into a simulation up to version 0.3.0, and their repairs.
//!
//! [`crate::world`] and [`crate::link`] implement them.

use serde::{Deserialize, Serialize};
use zablab_core::types::{ElectionEpoch, ServerId, Tag, Zxid};

use crate::compat::conversions::Convert;
use crate::ids::{ClientId, HalfConnectionId, Host, LinkId};

#[doc(hidden)]
pub use crate::compat::fault_aliases::*;
pub use crate::simulation::fault::{CorruptionTarget, CrashOutcome, ServerSet};

/// A fault or a repair. The fault model documents the exact semantics of each variant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub enum Fault {
    /// Kills a server process. Its volatile state is lost, and its connections close immediately.
    Crash {
        /// The server to kill.
        server: ServerId,
        /// The unsynced writes that survive the crash.
        keep: CrashOutcome,
    },
    /// Starts a stopped server from its disk.
    Start {
        /// The server to start.
        server: ServerId,
    },
    /// Erases the disk of a stopped server.
    WipeDisk {
        /// The affected server.
        server: ServerId,
    },
    /// Sets the sync latency of a server's disk. From revision 3 on, a lower latency also applies
    /// to the operations in progress.
    SlowDisk {
        /// The affected server.
        server: ServerId,
        /// The sync latency in microseconds.
        sync_us: u64,
    },
    /// Fails a server's next sync, which loses the unsynced changes. From revision 3 on, a random
    /// subset of the dirty sectors reaches the disk.
    FailDisk {
        /// The affected server.
        server: ServerId,
    },
    /// Limits the free space on a server's disk. A write that exceeds it is executed partially and
    /// fails, as do later writes. Removing files does not free space.
    FillDisk {
        /// The affected server.
        server: ServerId,
        /// The free space in bytes.
        left: u32,
    },
    /// Removes the free space limit from a server's disk.
    FreeDisk {
        /// The affected server.
        server: ServerId,
    },
    /// Inverts a durable byte. The corruption is detected on the next read.
    FlipByte {
        /// The affected server.
        server: ServerId,
        /// The record or file to corrupt.
        of: CorruptionTarget,
        /// The byte offset, modulo the length of the record or file.
        at: u32,
    },
    /// Overwrites a server's `myid` file with another server's id, effective at the next start. The
    /// server still listens on its own machine's address.
    Myid {
        /// The server whose file is overwritten.
        server: ServerId,
        /// The new content of `myid`.
        says: ServerId,
    },
    /// Rewrites the server list in a server's `zoo.cfg`, effective at the next start.
    ZooCfg {
        /// The affected server.
        server: ServerId,
        /// The new server list.
        names: ServerSet,
    },
    /// Backs up the durable state of a server's disk, replacing any earlier backup.
    CopyDisk {
        /// The affected server.
        server: ServerId,
    },
    /// Restores a stopped server's disk from its backup.
    RestoreDisk {
        /// The affected server.
        server: ServerId,
    },
    /// Pauses a process. A paused host's incoming messages, timers and disk completions are
    /// deferred, but its clocks keep running.
    Pause {
        /// The host to pause.
        host: Host,
    },
    /// Resumes a paused process. Its overdue timers fire late.
    Resume {
        /// The host to resume.
        host: Host,
    },
    /// Blocks traffic between two hosts in both directions.
    Cut {
        /// The first host.
        a: Host,
        /// The second host.
        b: Host,
    },
    /// Blocks traffic from one host to another.
    CutOneWay {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
    },
    /// Restores traffic between two hosts.
    Heal {
        /// The first host.
        a: Host,
        /// The second host.
        b: Host,
    },
    /// Restores traffic between all hosts and releases all held messages.
    HealAll,
    /// Drops a message and all later messages in the same direction, and resets the connection. The
    /// receiver sees the reset after the earlier messages, and the sender after one network delay.
    /// A datagram is dropped silently and affects no other message.
    Lose {
        /// The half-connection that carries the message.
        lane: HalfConnectionId,
        /// The message's sequence number on that half-connection.
        seq: u64,
    },
    /// Injects a vote datagram with a spoofed source address. Only the election algorithms that
    /// predate FastLeaderElection use datagrams.
    Forge {
        /// The server whose address is spoofed.
        from: ServerId,
        /// The receiver.
        to: ServerId,
        /// The proposed leader.
        leader: ServerId,
        /// The claimed last zxid of the proposed leader.
        zxid: Zxid,
        /// The election round.
        round: ElectionEpoch,
        /// The message tag.
        tag: Tag,
        /// The challenge that the message echoes.
        challenge: Tag,
    },
    /// Resets a connection, which loses all its in-flight messages.
    Reset {
        /// The connection to reset.
        link: LinkId,
    },
    /// Holds a message, and therefore all later messages in the same direction, until it is
    /// released. Holding a datagram affects no other message.
    Hold {
        /// The half-connection that carries the message.
        lane: HalfConnectionId,
        /// The message's sequence number on that half-connection.
        seq: u64,
    },
    /// Releases the held messages of a half-connection.
    Release {
        /// The half-connection to release.
        lane: HalfConnectionId,
    },
    /// Sets the message delay from one host to another.
    Delay {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
        /// The delay in microseconds.
        delay_us: u64,
    },
    /// Duplicates all packets from one host to another. Only datagrams are affected, because TCP
    /// discards duplicates.
    Double {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
    },
    /// Shifts a server's wall clock.
    JumpWallClock {
        /// The affected server.
        server: ServerId,
        /// The offset in milliseconds.
        by_ms: i64,
    },
    /// Kills a client process without closing its session.
    DropClient {
        /// The client to kill.
        client: ClientId,
    },
    /// Duplicates a datagram.
    Duplicate {
        /// The half-connection that carries the datagram.
        lane: HalfConnectionId,
        /// The datagram's sequence number on that half-connection.
        seq: u64,
    },
    /// Adds a random delay to each message from one host to another.
    Jitter {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
        /// The maximum extra delay in microseconds.
        jitter_us: u64,
    },
    /// Drops a fraction of the packets from one host to another. TCP retransmits them, so on a
    /// connection this only adds delay.
    Lossy {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
        /// The loss rate in percent.
        percent: u32,
    },
    /// Changes a message's arrival time. A connection still delivers messages in order.
    Retime {
        /// The half-connection that carries the message.
        lane: HalfConnectionId,
        /// The message's sequence number on that half-connection.
        seq: u64,
        /// The new arrival time, in microseconds from now.
        in_us: u32,
    },
    /// Sets the drift of a server's monotonic clock.
    DriftClock {
        /// The affected server.
        server: ServerId,
        /// The drift in parts per million. Positive values make the clock run fast.
        ppm: i32,
    },
    /// Pauses a client for longer than its session timeout, and then resumes it.
    Oversleep {
        /// The client to pause.
        client: ClientId,
    },
    /// Schedules random, temporary crashes, pauses and partitions of servers.
    Trouble {
        /// The seed for the random choices.
        seed: u32,
        /// The mean interval between faults and the mean duration of a fault, in microseconds.
        every_us: u64,
        /// The maximum number of faults. 0 cancels the faults that have not started yet.
        times: u32,
    },
    /// Powers off a server's machine. Its connections stay silent until their peers time out, or
    /// until the machine has restarted and resets them.
    PowerOff {
        /// The affected server.
        server: ServerId,
        /// The unsynced writes that survive the power failure.
        keep: CrashOutcome,
    },
    /// A power failure during a sync, which loses some dirty sectors and keeps the others. See
    /// [`crate::disk::Disk::lose_sectors`].
    ///
    /// From revision 3 on, a stopped server loses synced sectors of one file instead.
    LoseSectors {
        /// The affected server.
        server: ServerId,
        /// One bit for each dirty sector, set if the sector is lost.
        mask: u32,
        /// The number of syncs of the current batch that complete before the failure. On a stopped
        /// server, the index of the file: logs come first, then snapshots, each newest first.
        syncs: u32,
    },
    /// Stalls a server's transaction log reads until [`Fault::HealAll`]. Writes continue, so the
    /// result of a read is stale when it arrives.
    HoldReads {
        /// The affected server.
        server: ServerId,
    },
    /// Restores traffic from one host to another.
    HealOneWay {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
    },
}

/// A lasting effect of a fault, which a duration can limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum FaultEffect {
    /// The process is paused.
    Paused(Host),
    /// The server is down.
    Down(ServerId),
    /// Traffic from the first host to the second is blocked.
    Blocked(Host, Host),
}

impl Fault {
    /// Iterates over the effects of this fault that a duration can limit.
    pub fn effects(self) -> impl Iterator<Item = FaultEffect> {
        self.into_current().effects().filter_map(FaultEffect::from_current)
    }
}
