//! The faults of real servers, named after the keywords of simulator scripts.

use std::fmt;
use std::time::Duration;

/// A fault or its repair. As in a script, it applies to a list of servers.
///
/// The faults of the network need [proxies](crate::Servers::enable_proxies), and do not affect
/// clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Starts the servers, without waiting for them.
    Start,
    /// Stops the servers with SIGTERM, and waits until they exit. Scripts have no such action.
    Stop,
    /// Kills the servers with SIGKILL, all at the same moment.
    Crash,
    /// Kills followers, and [tears the end of their logs](crate::power). This needs proxies.
    PowerOff {
        /// Selects where and how a log is torn.
        seed: u64,
    },
    /// Sends SIGSTOP.
    Pause,
    /// Sends SIGCONT.
    Resume,
    /// Blocks all links of each server.
    Isolate,
    /// Blocks the links between these servers and the others, and unblocks all other links.
    Partition,
    /// Blocks the links of each server in one direction, and unblocks them in the other.
    PartitionOneWay(Direction),
    /// Drops the packets of each server in one direction, as a firewall rule does. TCP then stalls
    /// in the other direction too, after one flight of data. Scripts have no such action.
    Firewall(Direction),
    /// Unblocks all links of each server.
    Heal,
    /// Closes the servers' connections to their peers, and drops the data in flight.
    Reset,
    /// Deletes all data of stopped servers, except `myid`.
    Wipe,
    /// Delays each fsync of running servers by this time, or ends the delay if it is zero. This
    /// needs `strace`, and the permission to attach it.
    SlowDisk(Duration),
    /// Takes the free space of each server's disk, which must be a mount of its own.
    FillDisk {
        /// The number of bytes that stay free.
        free_len: u64,
    },
    /// Releases the space that [`Fault::FillDisk`] took.
    FreeDisk,
    /// Copies the data directories of idle or stopped servers.
    BackupDisk,
    /// Replaces the data directories of stopped servers with their backups.
    RestoreDisk,
}

/// The direction of a server's traffic.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Direction {
    /// From its peers to the server.
    Incoming,
    /// From the server to its peers.
    Outgoing,
}

/// Prints the script keyword.
impl fmt::Display for Fault {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Fault::Start => "start",
            Fault::Stop => "stop",
            Fault::Crash => "crash",
            Fault::PowerOff { .. } => "power-off",
            Fault::Pause => "pause",
            Fault::Resume => "resume",
            Fault::Isolate => "isolate",
            Fault::Partition => "partition",
            Fault::PartitionOneWay(Direction::Incoming) => "partition (incoming)",
            Fault::PartitionOneWay(Direction::Outgoing) => "partition (outgoing)",
            Fault::Firewall(Direction::Incoming) => "firewall (incoming)",
            Fault::Firewall(Direction::Outgoing) => "firewall (outgoing)",
            Fault::Heal => "heal",
            Fault::Reset => "reset",
            Fault::Wipe => "wipe",
            Fault::SlowDisk(_) => "slow-disk",
            Fault::FillDisk { free_len: 0 } => "fill-disk",
            Fault::FillDisk { .. } => "fill-disk (partly)",
            Fault::FreeDisk => "free-disk",
            Fault::BackupDisk => "backup-disk",
            Fault::RestoreDisk => "restore-disk",
        })
    }
}
