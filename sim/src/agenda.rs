//! The event queue: all scheduled steps, ordered by due time.
//!
//! [`crate::scheduler::Fifo`] runs entries in this order: by due time, then kind (disk IO,
//! messages, timers), then sender, then receiver. Client operations and unplanned faults are not
//! queued, because the scheduler or the user can inject them at any time.

use zablab_core::sorted::SortedSet;
use zablab_core::types::{Mono, ServerId};

use crate::names::{Host, LaneId};

use crate::step::Step;

/// An entry in the event queue. Entries are ordered by their fields, in declaration order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct Entry {
    /// The simulated time at which the step is due.
    pub due: Mono,
    /// Breaks ties between entries with the same due time.
    pub rank: Rank,
    /// The sender of the message, or the owner of the timer or disk.
    pub from: Host,
    /// The receiver of the message, or the owner of the timer or disk.
    pub to: Host,
    /// The step to run.
    pub what: Auto,
}

/// The order of entries that have the same due time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum Rank {
    /// A disk operation completes.
    Io,
    /// A message arrives.
    Message,
    /// A timer fires.
    Timer,
}

/// The subset of [`Step`] that the simulator schedules itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
#[allow(missing_docs)]
pub enum Auto {
    Deliver { lane: LaneId, seq: u64 },
    GiveUp { lane: LaneId },
    Tick { host: Host },
    CompleteIo { server: ServerId },
    CompleteSnapshot { server: ServerId },
    Planned,
}

impl Entry {
    /// Creates an entry for a host's timer.
    pub(crate) fn timer(due: Mono, host: Host) -> Entry {
        Entry { due, rank: Rank::Timer, from: host, to: host, what: Auto::Tick { host } }
    }

    /// Creates an entry for the completion of a server's disk IO.
    pub(crate) fn io(due: Mono, server: ServerId, what: Auto) -> Entry {
        let host = Host::Server(server);
        Entry { due, rank: Rank::Io, from: host, to: host, what }
    }

    /// Returns the step that runs this entry.
    pub fn step(&self) -> Step {
        match self.what {
            Auto::Deliver { lane, seq } => Step::Deliver { lane, seq },
            Auto::GiveUp { lane } => Step::GiveUp { lane },
            Auto::Tick { host } => Step::Tick { host },
            Auto::CompleteIo { server } => Step::CompleteIo { server },
            Auto::CompleteSnapshot { server } => Step::CompleteSnapshot { server },
            Auto::Planned => Step::Planned,
        }
    }
}

/// The scheduled steps, ordered by due time.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct Agenda {
    entries: SortedSet<Entry>,
}

impl Agenda {
    /// Replaces the queued entry that `slot` holds with `new`, and updates `slot`.
    pub(crate) fn replace(&mut self, slot: &mut Option<Entry>, new: Option<Entry>) {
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
    pub fn iter(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter()
    }

    /// Returns the earliest entry.
    pub fn first(&self) -> Option<&Entry> {
        self.entries.first()
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns true if no step is scheduled.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}
