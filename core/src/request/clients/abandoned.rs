//! The writes and syncs whose connection closed before they were answered.
//!
//! The leader still executes them, so they stay ahead of the session's later requests. Otherwise a
//! read on the next connection could overtake a write. Worse, a transaction is matched to its
//! request only by session and xid, and some clients restart their xids when they reconnect. An old
//! transaction would then answer a new write. Source: ZooKeeper's `CommitProcessor`, whose
//! `pendingRequests` are kept per session.
//!
//! As in ZooKeeper, a server knows only the requests that it has received in its current role. A
//! write that went through another server may still be on its way. With
//! [`Precautions::syncs_on_resume`](crate::config::Precautions), a sync therefore precedes a
//! resumed session's first write. It waits here, so no transaction answers a write until it has
//! completed.

use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::mem;

use super::turns::Load;
use super::{Clients, PendingRequest, WaitReason};
use crate::request::{Origin, Request};
use crate::tree::PageMap;
use crate::types::{ConnId, SessionId, Xid};
use crate::wire::client::{self, OpCode, Response};

/// The xid of the server's own sync. No client is answered with it.
const OWN_SYNC_XID: Xid = Xid(i32::MIN);

impl Clients {
    /// Queues the sync that must precede `next`, if there is one, and returns it for the leader.
    pub(super) fn sync_before(
        &mut self,
        conn: ConnId,
        session: SessionId,
        next: &PendingRequest,
    ) -> Option<Request> {
        if next.is_read() {
            return None;
        }
        // The client's own sync has the same effect.
        let needs_sync = mem::take(&mut self.connections.get_mut(&conn)?.needs_sync);
        if !needs_sync || matches!(next.wait_reason, WaitReason::Sync(_)) {
            return None;
        }

        let pending = PendingRequest {
            xid: OWN_SYNC_XID,
            op: OpCode::Sync.to_wire(),
            size: 0,
            load: Load::default(),
            wait_reason: WaitReason::Sync(Response::Empty),
            ..*next
        };
        self.outstanding += 1;
        self.abandoned.push(session, pending);
        Some(Request {
            session,
            cxid: OWN_SYNC_XID,
            op: OpCode::Sync,
            body: client::Request::Sync { path: "/".into() }.encode(),
            auth: Vec::new(),
            origin: Origin::ClientOf(self.me),
        })
    }
}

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
