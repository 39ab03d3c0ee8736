//! Simulator support for Paxos processes: their ids, initial state and disk queue.
//!
//! A process's id encodes its role, so that scripts can name it by letter and digit: acceptor `A1`
//! is 1, proposer `P1` is 11, and learner `L1` is 21. Simulated ZooKeeper servers have ids up to 9.
//! The protocol logic is in `zablab_core::paxos`.

use std::collections::VecDeque;

use zablab_core::paxos::record::{self, RecordError};
use zablab_core::paxos::{Durable, Paxos, Roles};
use zablab_core::types::{ServerId, Ticket};

use crate::disk::{Disk, DiskFull};

/// The maximum number of processes per role.
pub const OF_A_LETTER_MAX: u32 = 9;
/// The offset added to a proposer's digit to form its id.
const PROPOSERS: i64 = 10;
/// The offset added to a learner's digit to form its id.
const LEARNERS: i64 = 20;

/// The initial configuration of a Paxos process.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PaxosGiven {
    /// The roles of the process.
    pub roles: Roles,
    /// The initial durable state.
    pub state: Durable,
}

impl PaxosGiven {
    /// Builds the initial disk.
    pub(crate) fn disk(&self) -> Disk {
        let mut disk = Disk::default();
        if self.state != Durable::default() {
            disk.begin(record::replace(&self.state, true));
            disk.complete().expect("a new disk has unlimited space");
        }
        disk
    }
}

/// Parses a process name such as `P2` into its id.
pub fn number_of(name: &str) -> Option<ServerId> {
    let mut letters = name.chars();
    let base = match letters.next()? {
        'A' => 0,
        'P' => PROPOSERS,
        'L' => LEARNERS,
        _ => return None,
    };
    let digit = letters.next()?.to_digit(10).filter(|digit| (1..=OF_A_LETTER_MAX).contains(digit));
    letters.next().is_none().then_some(ServerId(base + i64::from(digit?)))
}

/// Returns the script name of a Paxos process, such as `A1`.
pub fn called(sid: ServerId) -> String {
    name_of(sid).unwrap_or_else(|| format!("A{sid}"))
}

/// Returns the name of a proposer or learner. Returns `None` for other ids, because acceptors share
/// their ids with servers.
pub fn name_of(sid: ServerId) -> Option<String> {
    let (letter, n) = match sid.0 {
        11..=19 => ('P', sid.0 - PROPOSERS),
        21..=29 => ('L', sid.0 - LEARNERS),
        _ => return None,
    };
    Some(format!("{letter}{n}"))
}

/// A running Paxos process and its volatile state.
#[derive(Clone, Debug)]
pub(crate) struct RunningPaxos {
    pub(crate) process: Paxos,
    pub(crate) io: RecordIo,
    /// The reason for halting, if the process has asked to halt.
    pub(crate) halted: Option<String>,
}

/// The disk queue of a Paxos process. Each write replaces the whole record, so a batch writes only
/// its last state.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct RecordIo {
    queue: VecDeque<(Ticket, Durable, bool)>,
    busy: Option<(Ticket, Ticket)>,
}

impl RecordIo {
    /// Reads the durable state at startup.
    ///
    /// # Errors
    /// Returns an error if the record is corrupt. The process must then not start.
    pub(crate) fn read(disk: &Disk) -> Result<Durable, RecordError> {
        record::decode(disk.read(&record::file()).as_deref())
    }

    /// Queues a write.
    pub(crate) fn persist(&mut self, ticket: Ticket, state: Durable, sync: bool) {
        self.queue.push_back((ticket, state, sync));
    }

    /// Returns the first and last write of the batch in progress.
    pub(crate) fn busy(&self) -> Option<(Ticket, Ticket)> {
        self.busy
    }

    /// Starts the next batch, if the disk is idle.
    pub(crate) fn begin(&mut self, disk: &mut Disk) {
        if self.busy.is_some() {
            return;
        }
        let sync = self.queue.iter().any(|(_, _, sync)| *sync);
        let (first, last) = (self.queue.front().map(|write| write.0), self.queue.pop_back());
        if let (Some(first), Some((through, state, _))) = (first, last) {
            disk.begin(record::replace(&state, sync));
            self.busy = Some((first, through));
            self.queue.clear();
        }
    }

    /// Completes the current batch.
    ///
    /// # Errors
    /// Returns [`DiskFull`] if the batch does not fit. The process must then stop.
    pub(crate) fn finish(&mut self, disk: &mut Disk) -> Result<(), DiskFull> {
        self.busy = None;
        disk.complete()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn process_names_round_trip() {
        assert_eq!(["A1", "P1", "L9"].map(number_of), [1, 11, 29].map(|n| Some(ServerId(n))));
        assert_eq!(["p1", "P0", "P10", "B1", "P", ""].map(number_of), [None; 6]);
        for sid in (11..=19).chain(21..=29).map(ServerId) {
            assert_eq!(name_of(sid).as_deref().and_then(number_of), Some(sid));
        }
        assert_eq!(name_of(ServerId(1)), None);
    }
}
