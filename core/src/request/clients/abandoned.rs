//! The writes and syncs whose connection closed before they were answered.
//!
//! The leader still executes them, so they stay ahead of the session's later requests. Otherwise a
//! read on the next connection could overtake a write. Worse, a transaction is matched to its
//! request only by session and xid, and some clients restart their xids when they reconnect. An old
//! transaction would then answer a new write. Source: ZooKeeper's `CommitProcessor`, whose
//! `pendingRequests` are kept per session.
//!
//! As in ZooKeeper, a server knows only the requests that it has received in its current role.

use alloc::collections::VecDeque;

use super::PendingRequest;
use crate::tree::PageMap;
use crate::types::SessionId;

/// The abandoned requests of each session, oldest first. No queue is empty.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct AbandonedRequests {
    queues: PageMap<SessionId, VecDeque<PendingRequest>>,
}

impl AbandonedRequests {
    /// Returns whether the session's requests must wait for those of an earlier connection.
    pub(super) fn blocks(&self, session: SessionId) -> bool {
        !self.queues.is_empty() && self.queues.contains_key(&session)
    }

    /// Appends a request to its session's queue.
    pub(super) fn push(&mut self, session: SessionId, request: PendingRequest) {
        if let Some(queue) = self.queues.get_mut(&session) {
            queue.push_back(request);
        } else {
            self.queues.insert(session, VecDeque::from([request]));
        }
    }

    /// Removes and returns the session's oldest request if it satisfies `is_match`.
    pub(super) fn pop_if(
        &mut self,
        session: SessionId,
        is_match: impl FnOnce(&PendingRequest) -> bool,
    ) -> Option<PendingRequest> {
        let queue = self.queues.get_mut(&session)?;
        let request = queue.pop_front_if(|request| is_match(request))?;
        if queue.is_empty() {
            self.queues.remove(&session);
        }
        Some(request)
    }
}
