//! The parts of K2 and K7 that span a reconnect: no request overtakes the session's write on the
//! same server, and every reply is the result of its own request.
//!
//! The model is ZooKeeper's `CommitProcessor`. A server queues the writes of its own clients, also
//! beyond the end of their connection, and a transaction completes the session's oldest write if
//! their xids are equal.
//!
//! That rule has a limit, which is exempt with ZooKeeper's defaults. If a client reuses an xid, and
//! the older write with that xid is not in the server's queue, its transaction answers the newer
//! write. The older write is missing if it went through another server, or through this one in an
//! earlier role. The newer write has then left the queue too, so its transaction can answer a third
//! write in the same way.

use std::collections::VecDeque;
use std::mem;

use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use super::origins::{OriginTracker, RequestId};
use super::pending_map::PendingMap;
use super::{Invariant, ViolationLog};

/// Compares each server's replies with its queues.
#[derive(Clone, Debug, Default)]
pub(super) struct ReplyChecker {
    servers: SortedMap<ServerId, ServerQueues>,
    /// The transactions that answered another request of their session, within the exempt limit.
    misdirected: SortedSet<(SessionId, Zxid)>,
    /// True if the servers run an old revision, in which a read may overtake a pending write.
    pub(super) allows_overtaking: bool,
    /// True if a server sends a sync of its own before a resumed session's first write.
    pub(super) syncs_on_resume: bool,
}

/// The requests that a server has passed on since it entered its role.
#[derive(Clone, Debug, Default)]
struct ServerQueues {
    is_learner: bool,
    sessions: SortedMap<SessionId, SessionQueue>,
    last_proposed: Zxid,
    last_applied: Option<AppliedTxn>,
    syncs_forwarded: u64,
    syncs_confirmed: u64,
}

#[derive(Clone, Debug, Default)]
struct SessionQueue {
    /// The writes of all connections that no transaction has completed, oldest first.
    writes: VecDeque<RequestId>,
    /// The unanswered writes and syncs of the latest connection.
    unanswered: PendingMap<Xid, Awaited>,
    /// The session's transactions that have answered no write yet. A reply can wait
    /// behind unread output, while the server applies further transactions.
    applied: PendingMap<Zxid, AppliedTxn>,
    /// Whether such a sync is yet to be sent.
    needs_sync: bool,
}

/// What must happen before a request is answered.
#[derive(Clone, Copy, Debug)]
enum Awaited {
    /// The write's transaction is applied.
    Transaction,
    /// The learner has received this many SYNC packets.
    SyncPackets(u64),
    /// The leader or the standalone server has applied this proposal.
    Proposal(Zxid),
}

#[derive(Clone, Copy, Debug)]
struct AppliedTxn {
    zxid: Zxid,
    origin: Option<RequestId>,
    /// Whether `origin` was in this server's queue.
    was_queued: bool,
}

impl ReplyChecker {
    /// Returns true if the write that was answered with `zxid` got another write's result.
    pub(super) fn is_misdirected(&self, session: SessionId, zxid: Zxid) -> bool {
        self.misdirected.contains(&(session, zxid))
    }

    /// Queues a write that a server has forwarded or proposed for its own client.
    pub(super) fn on_submitted(
        &mut self,
        origins: &OriginTracker,
        server: ServerId,
        write: RequestId,
    ) {
        let queues = self.servers.entry(server).or_default();
        let queue = queues.sessions.entry(write.session).or_default();
        queue.writes.push_back(write);
        queues.syncs_forwarded += u64::from(mem::take(&mut queue.needs_sync));
        // A stalled leader proposes a write even after its connection has been replaced.
        if origins.request(server, write.session, write.xid) == write {
            queue.unanswered.insert(write.xid, Awaited::Transaction);
        }
    }

    pub(super) fn on_event(
        &mut self,
        origins: &OriginTracker,
        server: ServerId,
        event: &Event,
        report: &mut ViolationLog,
    ) {
        let queues = self.servers.entry(server).or_default();
        match *event {
            Event::RoleChanged { role, .. } => {
                let is_learner = matches!(role, Role::Following | Role::Observing);
                *queues = ServerQueues { is_learner, ..ServerQueues::default() };
            }
            Event::SessionAttached { session, renewed, .. } => {
                if renewed && self.syncs_on_resume {
                    queues.sessions.entry(session).or_default().needs_sync = true;
                }
                if let Some(queue) = queues.sessions.get_mut(&session) {
                    queue.unanswered = PendingMap::default();
                    queue.applied = PendingMap::default();
                }
            }
            Event::Requested { session, xid, op, .. } if op == OpCode::Sync.to_wire() => {
                queues.on_sync(session, xid);
            }
            Event::PacketReceived { kind: PacketKind::Sync, .. } => queues.syncs_confirmed += 1,
            Event::Proposed { zxid, .. } => queues.last_proposed = zxid,
            Event::Applied { zxid, session, .. } => {
                queues.on_applied(session, zxid, origins.origin(zxid, session))
            }
            Event::Replied { session, xid, op, zxid, .. } if is_ordered(op) => {
                let request = origins.request(server, session, xid);
                self.check_reply(origins, server, request, zxid, report);
            }
            _ => {}
        }
    }

    fn check_reply(
        &mut self,
        origins: &OriginTracker,
        server: ServerId,
        request: RequestId,
        zxid: Zxid,
        report: &mut ViolationLog,
    ) {
        let RequestId { session, xid: Xid(xid), .. } = request;
        let Some(queues) = self.servers.get_mut(&server) else { return };
        let Some(queue) = queues.sessions.get_mut(&session) else { return };
        let oldest_write = queue.writes.front().copied();

        let is_complete = match queue.unanswered.remove(&request.xid) {
            Some(Awaited::Transaction) => {
                let Some(txn) = queue.applied.remove(&zxid).or(queues.last_applied) else { return };
                return self.check_write_reply(origins, server, request, txn, report);
            }
            Some(Awaited::SyncPackets(count)) => queues.syncs_confirmed >= count,
            Some(Awaited::Proposal(zxid)) => {
                queues.last_applied.map_or(Zxid::ZERO, |txn| txn.zxid) >= zxid
            }
            None => true,
        };
        if !is_complete {
            let why = format!(
                "server {server} answered the sync with xid {xid} of session {session} before \
                 that sync had completed"
            );
            report.violation(Invariant::K7, [server], why);
        }

        if let Some(write) = oldest_write
            && write.connection < request.connection
            && !self.allows_overtaking
        {
            let earlier = write.xid.0;
            let why = format!(
                "server {server} answered xid {xid} of session {session} before it applied the \
                 write with xid {earlier} from the session's earlier connection"
            );
            report.violation(Invariant::K2, [server], why);
        }
    }

    /// Checks that the transaction with which a server has answered `write` is its result.
    fn check_write_reply(
        &mut self,
        origins: &OriginTracker,
        server: ServerId,
        write: RequestId,
        txn: AppliedTxn,
        report: &mut ViolationLog,
    ) {
        let RequestId { session, xid: Xid(xid), .. } = write;
        if txn.origin == Some(write) {
            return;
        }

        let has_same_xid = match txn.origin {
            Some(origin) => (origin.session, origin.xid) == (session, write.xid),
            // The xid of a write through an excluded server is not known.
            None => origins.is_unobserved(session),
        };
        if has_same_xid && !txn.was_queued && !self.syncs_on_resume {
            self.misdirected.insert((session, txn.zxid));
            return;
        }
        // The server cannot know that the session has moved, but the client no longer listens.
        if has_same_xid && txn.origin.is_some_and(|it| it.connection > write.connection) {
            return;
        }

        let zxid = txn.zxid;
        let why = format!(
            "server {server} answered the write with xid {xid} of session {session} with the \
             result of {zxid:?}, which belongs to another request"
        );
        report.violation_at(Invariant::K7, &[server], zxid, why);
    }
}

impl ServerQueues {
    fn on_sync(&mut self, session: SessionId, xid: Xid) {
        let awaited = if self.is_learner {
            self.syncs_forwarded += 1;
            Awaited::SyncPackets(self.syncs_forwarded)
        } else {
            Awaited::Proposal(self.last_proposed)
        };
        let queue = self.sessions.entry(session).or_default();
        queue.needs_sync = false;
        queue.unanswered.insert(xid, awaited);
    }

    fn on_applied(&mut self, session: SessionId, zxid: Zxid, origin: Option<RequestId>) {
        let mut was_queued = false;
        if let Some(origin) = origin
            && let Some(queue) = self.sessions.get_mut(&origin.session)
        {
            was_queued = queue.writes.contains(&origin);
            queue.writes.pop_front_if(|oldest| oldest.xid == origin.xid);
        }

        let txn = AppliedTxn { zxid, origin, was_queued };
        self.last_applied = Some(txn);
        if let Some(queue) = self.sessions.get_mut(&session)
            && !queue.unanswered.is_empty()
        {
            queue.applied.insert(zxid, txn);
        }
    }
}

/// Returns false for the requests that show no data, and may be answered at once.
fn is_ordered(op: i32) -> bool {
    !matches!(OpCode::from_wire(op), Some(OpCode::Ping | OpCode::Auth | OpCode::Sasl))
}
