//! Stores the configuration that a joining server learns in an election, without a step.
//!
//! Earlier releases made no such write, and their runs have the same revision as today's. The write
//! therefore takes no simulated time, and traces number the other writes as if it were absent.

use zablab_core::config::{Membership, dynamic};
use zablab_core::storage::{FileId, Write};
use zablab_core::trace::Event;
use zablab_core::types::WriteSeq;

use super::IoQueue;
use crate::simulation::disk::Disk;

/// The writes of one process that have no step.
#[derive(Clone, Debug)]
pub(crate) struct JoinerWrites {
    /// Whether the process started from an initial file, and no later configuration has listed it.
    is_joiner: bool,
    /// The sequence number and configuration version of each such write.
    completed: Vec<(WriteSeq, u64)>,
    /// A completed write that has not been reported to the server.
    unreported: Option<WriteSeq>,
}

impl JoinerWrites {
    pub(crate) fn new(membership: &Membership) -> JoinerWrites {
        let is_joiner = membership.ensemble.as_ref().is_some_and(|active| active.version == 0);
        JoinerWrites { is_joiner, completed: Vec::new(), unreported: None }
    }

    /// Queues a write, and completes it at once if earlier releases omitted it.
    pub(crate) fn persist(
        &mut self,
        io: &mut IoQueue,
        disk: &mut Disk,
        ticket: WriteSeq,
        write: Write,
    ) {
        let Write::SetConfig(config) = &write else {
            return io.persist(ticket, write);
        };
        let version = config.ensemble.version;
        self.is_joiner &= !config.ensemble.servers.contains_key(&config.me);
        let was_omitted =
            self.is_joiner && disk.read(&FileId::config(dynamic::NEXT_SUFFIX)).is_none();
        let is_idle = io.busy.is_none() && io.queue.is_empty();
        io.persist(ticket, write);

        // A write that must wait for another one, or that may not fit, needs its step.
        if was_omitted && is_idle && !disk.is_limited() && io.begin_writes(disk, ticket) == Ok(true)
        {
            disk.complete().expect("the disk has no limit");
            io.busy = None;
            self.completed.push((ticket, version));
            self.unreported = Some(ticket);
        }
    }

    /// Returns the write that has been completed since the last call.
    pub(crate) fn take_unreported(&mut self) -> Option<WriteSeq> {
        self.unreported.take()
    }

    /// Returns whether the configuration of `version` was stored without a step.
    pub(crate) fn has_stored(&self, version: u64) -> bool {
        self.completed.iter().any(|(_, stored)| *stored == version)
    }

    /// Returns the number that a write has in the trace.
    pub(crate) fn renumber(&self, ticket: WriteSeq) -> WriteSeq {
        let earlier = self.completed.iter().filter(|(completed, _)| *completed <= ticket);
        WriteSeq(ticket.0 - earlier.count() as u64)
    }

    /// Returns an event as it appears in the trace, or `None` if it reports a write without a step.
    pub(crate) fn for_trace(&self, mut event: Event) -> Option<Event> {
        if let Event::Synced { through, .. } = &event
            && self.completed.iter().any(|(completed, _)| completed == through)
        {
            return None;
        }
        if let Event::Appended { ticket, .. } | Event::Synced { through: ticket, .. } = &mut event {
            *ticket = self.renumber(*ticket);
        }
        Some(event)
    }
}
