//! Simulator support for Paxos processes: their ids, initial state and disk queue.
//!
//! A process's id encodes its role, so that scripts can name it by letter and digit: acceptor `A1`
//! is 1, proposer `P1` is 11, and learner `L1` is 21. Simulated ZooKeeper servers have ids up to 9.
//! The protocol logic is in `zablab_core::paxos`.

use std::collections::VecDeque;

use zablab_core::paxos::record::{self, RecordError};
use zablab_core::paxos::{DurableState, Paxos, Roles};
use zablab_core::reason::Diagnostic;
use zablab_core::types::{ServerId, WriteSeq};

use crate::simulation::disk::{Disk, DiskFull};

/// The maximum number of processes per role.
pub(crate) const PROCESSES_PER_ROLE_MAX: u32 = 9;
/// The offset added to a proposer's digit to form its id.
const PROPOSER_ID_OFFSET: i64 = 10;
/// The offset added to a learner's digit to form its id.
const LEARNER_ID_OFFSET: i64 = 20;

/// The initial configuration of a Paxos process.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct InitialPaxosProcess {
    /// The roles of the process.
    pub roles: Roles,
    /// The initial durable state.
    pub state: DurableState,
}

impl InitialPaxosProcess {
    /// Builds the initial disk.
    pub(crate) fn disk(&self) -> Disk {
        let mut disk = Disk::default();
        if self.state != DurableState::default() {
            disk.submit(record::replace(&self.state, true));
            disk.complete().expect("a new disk has unlimited space");
        }
        disk
    }
}

/// Parses a process name such as `P2` into its id.
pub fn parse_process_name(name: &str) -> Option<ServerId> {
    let mut letters = name.chars();
    let base = match letters.next()? {
        'A' => 0,
        'P' => PROPOSER_ID_OFFSET,
        'L' => LEARNER_ID_OFFSET,
        _ => return None,
    };

    let digit = letters.next()?.to_digit(10)?;
    if !(1..=PROCESSES_PER_ROLE_MAX).contains(&digit) || letters.next().is_some() {
        return None;
    }
    Some(ServerId(base + i64::from(digit)))
}

/// Returns the script name of a Paxos process, such as `A1`.
pub(crate) fn process_name(sid: ServerId) -> String {
    proposer_or_learner_name(sid).unwrap_or_else(|| format!("A{sid}"))
}

/// Returns the name of a proposer or learner. Returns `None` for other ids, because acceptors share
/// their ids with servers.
pub(crate) fn proposer_or_learner_name(sid: ServerId) -> Option<String> {
    let (letter, n) = match sid.0 {
        11..=19 => ('P', sid.0 - PROPOSER_ID_OFFSET),
        21..=29 => ('L', sid.0 - LEARNER_ID_OFFSET),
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
    pub(crate) halted: Option<Diagnostic>,
}

/// The disk queue of a Paxos process. Each write replaces the whole record, so a batch writes only
/// its last state.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct RecordIo {
    queue: VecDeque<(WriteSeq, DurableState, bool)>,
    busy: Option<(WriteSeq, WriteSeq)>,
}

impl RecordIo {
    /// Reads the durable state at startup.
    ///
    /// # Errors
    /// Returns an error if the record is corrupt. The process must then not start.
    pub(crate) fn read(disk: &Disk) -> Result<DurableState, RecordError> {
        record::decode(disk.read(&record::file()).as_deref())
    }

    /// Queues a write.
    pub(crate) fn persist(&mut self, ticket: WriteSeq, state: DurableState, sync: bool) {
        self.queue.push_back((ticket, state, sync));
    }

    /// Returns the first and last write of the batch in progress.
    pub(crate) fn busy(&self) -> Option<(WriteSeq, WriteSeq)> {
        self.busy
    }

    /// Starts the next batch, if the disk is idle.
    pub(crate) fn start_next(&mut self, disk: &mut Disk) {
        if self.busy.is_some() {
            return;
        }
        let sync = self.queue.iter().any(|(_, _, sync)| *sync);
        let first = self.queue.front().map(|write| write.0);
        let last = self.queue.pop_back();
        if let (Some(first), Some((through, state, _))) = (first, last) {
            disk.submit(record::replace(&state, sync));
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
        assert_eq!(
            ["A1", "P1", "L9"].map(parse_process_name),
            [1, 11, 29].map(|n| Some(ServerId(n)))
        );
        assert_eq!(["p1", "P0", "P10", "B1", "P", ""].map(parse_process_name), [None; 6]);
        for sid in (11..=19).chain(21..=29).map(ServerId) {
            assert_eq!(
                proposer_or_learner_name(sid).as_deref().and_then(parse_process_name),
                Some(sid)
            );
        }
        assert_eq!(proposer_or_learner_name(ServerId(1)), None);
    }
}
