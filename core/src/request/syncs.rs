//! Sync requests from this server's clients that are waiting for earlier commits to be applied.

use alloc::collections::VecDeque;

use crate::types::{SessionId, Xid, Zxid};

/// A FIFO queue of pending sync requests.
#[derive(Clone, Debug, Default, Hash)]
pub struct WaitingSyncs {
    queue: VecDeque<(Zxid, SessionId, Xid)>,
}

impl WaitingSyncs {
    /// Queues a sync that waits for all transactions up to `wait_for`.
    pub fn push(&mut self, behind: Zxid, session: SessionId, cxid: Xid) {
        self.queue.push_back((behind, session, cxid));
    }

    /// Dequeues the oldest sync if it waits only for transactions before `first_unapplied`, or if
    /// there are no unapplied transactions.
    pub fn pop_before(&mut self, open: Option<Zxid>) -> Option<(SessionId, Xid)> {
        let is_done = |(behind, ..): &mut (Zxid, _, _)| open.is_none_or(|open| *behind < open);
        self.queue.pop_front_if(is_done).map(|(_, session, cxid)| (session, cxid))
    }
}
