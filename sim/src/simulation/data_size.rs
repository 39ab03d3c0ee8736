//! The size of the data, and the time that its snapshots therefore take. No such data exists.

use serde::{Deserialize, Serialize};
use zablab_core::types::MonoTime;

/// The size of a snapshot in bytes, and the speeds in bytes per second.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DataSize {
    pub(crate) bytes: u64,
    /// The speed of each direction between two servers.
    pub(crate) link_speed: u64,
    /// The speed at which a server writes or loads a snapshot.
    pub(crate) disk_speed: u64,
}

impl Default for DataSize {
    fn default() -> Self {
        DataSize { bytes: 0, link_speed: 125_000_000, disk_speed: 200_000_000 }
    }
}

impl DataSize {
    pub(crate) fn duration_us(self, work: SnapshotWork) -> u64 {
        let speed = if work == SnapshotWork::Receive { self.link_speed } else { self.disk_speed };
        self.bytes.saturating_mul(1_000_000).div_ceil(speed.max(1))
    }
}

/// What a server does with a snapshot, in a run whose data has a size.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum SnapshotWork {
    /// Loads it, at startup or after TRUNC.
    Load,
    /// Writes it as a new leader, before it answers its learners.
    Lead,
    /// Receives it from the leader.
    Receive,
    /// Writes it after SNAP or TRUNC, before it acknowledges NEWLEADER.
    Install,
    /// Writes it for any other reason.
    Write,
}

/// The progress of work that a fault can interrupt.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) struct Progress {
    pub(crate) work: SnapshotWork,
    pub(crate) began: MonoTime,
    /// The time that the work still needed when it last stopped or continued.
    pub(crate) left_us: u64,
    /// When the work will end, or `None` while it is interrupted.
    pub(crate) ends: Option<MonoTime>,
}

impl Progress {
    /// Creates work that waits for [`Progress::set_running`].
    pub(crate) fn new(work: SnapshotWork, size: DataSize, now: MonoTime) -> Progress {
        Progress { work, began: now, left_us: size.duration_us(work), ends: None }
    }

    /// Continues or interrupts the work. Returns true if that is a change.
    pub(crate) fn set_running(&mut self, now: MonoTime, is_running: bool) -> bool {
        match self.ends {
            None if is_running => self.ends = Some(MonoTime(now.0.saturating_add(self.left_us))),
            Some(ends) if !is_running => {
                self.left_us = ends.0.saturating_sub(now.0);
                self.ends = None;
            }
            Some(_) | None => return false,
        }
        true
    }
}

/// The snapshots that a server process is working on.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(crate) struct SnapshotJobs {
    /// The work for which all of the server's other disk operations wait.
    pub(crate) blocking: Option<Progress>,
    pub(crate) background: Option<Progress>,
    /// True until the process has loaded its data, and has received `Input::Start`.
    pub(crate) is_starting: bool,
    /// True if the time of the next background snapshot has been spent already.
    pub(crate) is_next_free: bool,
    /// True if the last snapshot that a leader sent to this server has not arrived.
    pub(crate) lacks_snapshot: bool,
}
