//! Sync requests from this server's clients that are waiting for earlier commits to be applied.

use alloc::collections::VecDeque;

use crate::types::{SessionId, Xid, Zxid};

/// A FIFO queue of pending sync requests.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct PendingSyncs {
    queue: VecDeque<(Zxid, SessionId, Xid)>,
}

impl PendingSyncs {
    /// Queues a sync that waits for all transactions up to `wait_for`.
    pub(crate) fn push(&mut self, wait_for: Zxid, session: SessionId, cxid: Xid) {
        self.queue.push_back((wait_for, session, cxid));
    }

    /// Dequeues the oldest sync if it waits only for transactions before `first_unapplied`, or if
    /// there are no unapplied transactions.
    pub(crate) fn pop_before(&mut self, first_unapplied: Option<Zxid>) -> Option<(SessionId, Xid)> {
        let is_done = |(wait_for, ..): &mut (Zxid, _, _)| {
            first_unapplied.is_none_or(|first_unapplied| *wait_for < first_unapplied)
        };
        self.queue.pop_front_if(is_done).map(|(_, session, cxid)| (session, cxid))
    }
}
