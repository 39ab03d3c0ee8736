//! Keeps a leader from getting far ahead of its own disk.
//!
//! The followers can commit without the leader, so their clients do not feel its slow disk. But a
//! server applies only what is durable locally, and leaves its role if it falls too far behind. A
//! leader therefore proposes nothing while its log has enough to do. ZooKeeper needs no such limit,
//! because it applies a commit without waiting for its own disk.

use alloc::collections::VecDeque;

use crate::limits::UNSYNCED_BATCHES_MAX;
use crate::server::Context;
use crate::storage::txnlog::BATCH_BYTES_MAX;
use crate::types::WriteSeq;

/// The proposals that are not durable on the leader's own disk.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LogBacklog {
    /// The write of each proposal, and its size in bytes.
    writes: VecDeque<(WriteSeq, usize)>,
    bytes: usize,
}

impl LogBacklog {
    pub(super) fn push(&mut self, ticket: WriteSeq, bytes: usize) {
        self.writes.push_back((ticket, bytes));
        self.bytes += bytes;
    }

    pub(super) fn remove_durable(&mut self, ctx: &Context) {
        while let Some((_, bytes)) =
            self.writes.pop_front_if(|(ticket, _)| ctx.store.is_durable(*ticket))
        {
            self.bytes -= bytes;
        }
    }

    /// Returns whether further requests must wait for the disk.
    pub(super) fn is_full(&self, ctx: &Context) -> bool {
        let Some(limits) = ctx.config.load.limits() else { return false };
        self.writes.len() / UNSYNCED_BATCHES_MAX >= limits.max_batch_size()
            || self.bytes / UNSYNCED_BATCHES_MAX >= BATCH_BYTES_MAX
    }
}
