//! The event queue: all scheduled steps, ordered by due time.
//!
//! [`crate::simulation::scheduler::Fifo`] runs entries in this order: by due time, then kind (disk
//! IO, messages, timers), then sender, then receiver. Client operations and unplanned faults are
//! not queued, because the scheduler or the user can inject them at any time.

use zablab_core::sorted::SortedSet;
use zablab_core::types::{MonoTime, ServerId};

use crate::simulation::ids::{HalfConnectionId, Host};

use crate::simulation::step::Step;

/// An entry in the event queue. Entries are ordered by their fields, in declaration order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct QueueEntry {
    /// The simulated time at which the step is due.
    pub due: MonoTime,
    /// Breaks ties between entries with the same due time.
    pub rank: Priority,
    /// The sender of the message, or the owner of the timer or disk.
    pub from: Host,
    /// The receiver of the message, or the owner of the timer or disk.
    pub to: Host,
    /// The step to run.
    pub what: ScheduledStep,
}

/// The order of entries that have the same due time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum Priority {
    /// A disk operation completes, or a timer ends an election or a learner's wait to reconnect.
    Io,
    /// A message arrives.
    Message,
    /// A timer fires.
    Timer,
}

/// The subset of [`Step`] that the simulator schedules itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
#[allow(missing_docs)]
pub enum ScheduledStep {
    Deliver { lane: HalfConnectionId, seq: u64 },
    GiveUp { lane: HalfConnectionId },
    Tick { host: Host },
    CompleteIo { server: ServerId },
    CompleteSnapshot { server: ServerId },
    Planned,
}

impl QueueEntry {
    /// Creates an entry for a host's timer.
    pub(crate) fn timer(due: MonoTime, host: Host) -> QueueEntry {
        QueueEntry {
            due,
            rank: Priority::Timer,
            from: host,
            to: host,
            what: ScheduledStep::Tick { host },
        }
    }

    /// Creates an entry for the completion of a server's disk IO.
    pub(crate) fn io(due: MonoTime, server: ServerId, what: ScheduledStep) -> QueueEntry {
        let host = Host::Server(server);
        QueueEntry { due, rank: Priority::Io, from: host, to: host, what }
    }
}

impl From<&QueueEntry> for Step {
    fn from(entry: &QueueEntry) -> Step {
        match entry.what {
            ScheduledStep::Deliver { lane, seq } => Step::Deliver { lane, seq },
            ScheduledStep::GiveUp { lane } => Step::GiveUp { lane },
            ScheduledStep::Tick { host } => Step::Tick { host },
            ScheduledStep::CompleteIo { server } => Step::CompleteIo { server },
            ScheduledStep::CompleteSnapshot { server } => Step::CompleteSnapshot { server },
            ScheduledStep::Planned => Step::Planned,
        }
    }
}

/// The scheduled steps, ordered by due time.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct EventQueue {
    entries: SortedSet<QueueEntry>,
}

impl EventQueue {
    /// Replaces the queued entry that `slot` holds with `new`, and updates `slot`.
    pub(crate) fn replace(&mut self, slot: &mut Option<QueueEntry>, new: Option<QueueEntry>) {
        if *slot == new {
            return;
        }
        if let Some(old) = slot {
            let was_there = self.entries.remove(old);
            debug_assert!(was_there, "the slot's entry is missing from the event queue");
        }
        if let Some(new) = new {
            let fresh = self.entries.insert(new);
            debug_assert!(fresh, "duplicate entry in the event queue");
        }
        *slot = new;
    }

    /// Iterates over the entries, earliest first.
    pub fn iter(&self) -> impl Iterator<Item = &QueueEntry> {
        self.entries.iter()
    }

    /// Returns the earliest entry.
    pub fn first(&self) -> Option<&QueueEntry> {
        self.entries.first()
    }

    /// Returns the number of entries.
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns true if no step is scheduled.
    pub(crate) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}
