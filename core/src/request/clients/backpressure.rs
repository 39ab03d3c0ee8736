//! Backpressure: pauses reading from client connections that have too much pending work.
//!
//! A client may pipeline any number of requests, but the server's memory stays bounded. Further
//! requests are left in the socket while the session is being established, its pending requests are
//! too large, or too many replies are unread. Each client also gets a limited amount of work until
//! the OS has accepted its replies. These limits apply to one connection; see [`super::turns`] for
//! those of the server. Source: ZooKeeper's `ServerCnxn.disableRecv`.

use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use super::{
    Clients, Connection, PendingRequest, SessionParams, SessionState, UpstreamAction, old_revisions,
};
use crate::limits::{
    CLIENT_UNREAD_MAX, CLIENT_WAITING_BYTES_MAX, CLIENT_WORK_BUDGET, MESSAGE_WORK,
    UNBLOCKED_READS_BUDGET,
};
use crate::process::{Effect, Output};
use crate::types::{ConnId, MonoTime};

/// The capacity that the request queue of an idle connection retains.
const IDLE_QUEUE_CAPACITY: usize = 32;

/// The flow control state of one connection.
#[derive(Clone, Debug, Default)]
pub(super) struct Backpressure {
    /// Whether reading from the socket is paused.
    paused: bool,
    /// Used only by old revisions: the number of pending requests at which reading pauses.
    requests_max: u64,
    /// The total size of the pending requests, in bytes.
    pending_bytes: u64,
    /// The total bytes sent on the connection, and how many of them the OS has accepted.
    sent: u64,
    drained: u64,
    /// The work done for the connection since its last drain; see [`CLIENT_WORK_BUDGET`].
    work_since_drain: u64,
    /// The work of the reads that other inputs have unblocked since then.
    unblocked_work: u64,
}

impl Backpressure {
    pub(super) fn new(requests_max: u64) -> Backpressure {
        Backpressure { requests_max, ..Backpressure::default() }
    }

    /// Accounts for a sent message of `length` bytes.
    pub(super) fn on_sent(&mut self, length: usize) {
        self.sent += length as u64;
        self.on_work(length as u64 + MESSAGE_WORK);
    }

    /// Accounts for the work of preparing a reply.
    pub(super) fn on_work(&mut self, work: u64) {
        self.work_since_drain = self.work_since_drain.saturating_add(work);
    }

    /// Returns whether the client must read before more work is done for it.
    pub(super) fn is_output_full(&self) -> bool {
        self.unread_bytes() >= CLIENT_UNREAD_MAX || self.work_since_drain >= CLIENT_WORK_BUDGET
    }

    /// Accounts for a read that another connection or the disk has unblocked. Returns whether it
    /// must wait for the next drain.
    pub(super) fn on_unblocked_read(&mut self, work: u64) -> bool {
        self.unblocked_work = self.unblocked_work.saturating_add(work);
        self.unblocked_work > UNBLOCKED_READS_BUDGET && self.awaits_drain()
    }

    /// Returns whether the driver has yet to report a drain.
    pub(super) fn awaits_drain(&self) -> bool {
        self.unread_bytes() > 0
    }

    fn unread_bytes(&self) -> u64 {
        self.sent - self.drained
    }
}

/// Hashes only the pending amounts, because the cumulative totals do not affect behavior.
impl Hash for Backpressure {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.paused, self.pending_bytes, self.unread_bytes(), self.work_since_drain).hash(state);
        self.unblocked_work.hash(state);
    }
}

impl Connection {
    fn is_attaching(&self) -> bool {
        matches!(self.session_state, SessionState::Creating(_) | SessionState::Revalidating(_))
    }

    /// Returns whether the connection has deferred output, or has reached its work budget or
    /// `1 / divisor` of a queue limit.
    fn exceeds_limits(&self, divisor: u64) -> bool {
        self.waiting.len() as u64 >= self.backpressure.requests_max / divisor
            || self.backpressure.pending_bytes >= CLIENT_WAITING_BYTES_MAX / divisor
            || self.backpressure.unread_bytes() >= CLIENT_UNREAD_MAX / divisor
            || self.backpressure.work_since_drain >= CLIENT_WORK_BUDGET
            || !self.deferred.is_empty()
    }
}

impl Clients {
    /// Returns whether the connection's next frame must wait, whatever request it holds.
    pub(crate) fn is_throttled(&self, conn: ConnId) -> bool {
        let Some(connection) = self.connections.get(&conn) else { return false };
        match connection.session_state {
            // The frame may be a four-letter word, which is never throttled.
            SessionState::New => false,
            SessionState::Creating(_) | SessionState::Revalidating(_) => true,
            SessionState::Open(_) => connection.backpressure.paused || connection.exceeds_limits(1),
        }
    }

    /// Returns whether the connection has a global session, whose expiry the leader decides.
    pub(crate) fn has_global_session(&self, conn: ConnId) -> bool {
        let attachment = self.connections.get(&conn).map(|connection| connection.session_state);
        matches!(attachment, Some(SessionState::Open(it)) if !self.local.is_alive(it.session))
    }

    /// Pauses reading from a connection whose frame must wait. If `global` is set, reading resumes
    /// with [`Clients::resume_all`].
    pub(crate) fn pause(&mut self, conn: ConnId, global: bool, out: &mut Output<Effect>) {
        self.awaits_leader |= global;
        if let Some(connection) = self.connections.get_mut(&conn)
            && !connection.backpressure.paused
        {
            connection.backpressure.paused = true;
            out.push(Effect::PauseReads { conn });
        }
    }

    /// Records that the OS has accepted the connection's output up to byte offset `through`. For a
    /// paused connection this also touches the session, because its pings are stuck behind its
    /// requests.
    pub(crate) fn on_drained(
        &mut self,
        now: MonoTime,
        conn: ConnId,
        through: u64,
        out: &mut Output<Effect>,
    ) -> Option<UpstreamAction> {
        let connection = self.connections.get_mut(&conn)?;
        connection.backpressure.drained = through.min(connection.backpressure.sent);
        connection.backpressure.work_since_drain = 0;
        connection.backpressure.unblocked_work = 0;
        let is_paused = connection.backpressure.paused;
        let params = connection.open_session();

        if !connection.deferred.is_empty() {
            self.send_deferred(now, conn, out);
        }
        if !is_paused {
            return None;
        }
        self.resume(conn, out);
        self.touch(now, params?)
    }

    /// Touches the sessions whose pings are not read because this server is behind with its work.
    pub(crate) fn touch_paused(&mut self, now: MonoTime) -> Vec<UpstreamAction> {
        if old_revisions::expires_paused_sessions(self.revision) {
            return Vec::new();
        }

        let mut sessions = Vec::new();
        for (_, connection) in self.connections.iter() {
            let waits_for_server = connection.awaits_turn || !connection.waiting.is_empty();
            if connection.backpressure.paused && waits_for_server {
                sessions.extend(connection.open_session());
            }
        }
        sessions.into_iter().filter_map(|params| self.touch(now, params)).collect()
    }

    /// Touches the session of a connection, if it has one.
    pub(crate) fn touch_connection(
        &mut self,
        now: MonoTime,
        conn: ConnId,
    ) -> Option<UpstreamAction> {
        let params = self.connections.get(&conn)?.open_session()?;
        self.touch(now, params)
    }

    /// Touches a local session directly, or returns the action that touches a global session.
    pub(super) fn touch(&mut self, now: MonoTime, params: SessionParams) -> Option<UpstreamAction> {
        let SessionParams { session, timeout_ms, .. } = params;
        if self.local.is_alive(session) {
            self.local.touch(session, timeout_ms, now);
            return None;
        }
        Some(UpstreamAction::Touch(session, timeout_ms))
    }

    /// Appends a request to the connection's queue.
    pub(super) fn enqueue(&mut self, conn: ConnId, waiting: PendingRequest) {
        let Some(connection) = self.connections.get_mut(&conn) else { return };
        self.outstanding += 1;
        self.turns.add(waiting.received_at, connection, waiting.load);
        connection.backpressure.pending_bytes += waiting.size;
        connection.waiting.push_back(waiting);
    }

    /// Removes and returns the connection's oldest request if it satisfies `is_match`.
    pub(super) fn dequeue(
        &mut self,
        conn: ConnId,
        is_match: impl FnOnce(&PendingRequest) -> bool,
    ) -> Option<PendingRequest> {
        let connection = self.connections.get_mut(&conn)?;
        let waiting = connection.waiting.pop_front_if(|waiting| is_match(waiting))?;
        connection.backpressure.pending_bytes -= waiting.size;
        if connection.waiting.is_empty() {
            connection.waiting.shrink_to(IDLE_QUEUE_CAPACITY);
        }
        self.release(&waiting);
        Some(waiting)
    }

    /// Subtracts a request that is no longer pending from the global totals.
    pub(super) fn release(&mut self, request: &PendingRequest) {
        self.outstanding -= 1;
        self.turns.remove(request.load);
    }

    /// Resumes reading from the connection once its backlog is below half of its limits. One that
    /// waits for its turn resumes only when it has nothing outstanding.
    pub(super) fn resume(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        if self.awaits_leader {
            return self.resume_all(out);
        }
        if self.connections.get(&conn).is_some_and(|it| it.awaits_turn && !self.is_idle(it)) {
            return;
        }
        if let Some(connection) = self.connections.get_mut(&conn) {
            resume_one(conn, connection, out);
        }
    }

    /// Resumes the connections that were paused because the leader was silent.
    pub(crate) fn resume_all(&mut self, out: &mut Output<Effect>) {
        if !self.awaits_leader {
            return;
        }
        self.awaits_leader = false;
        self.connections.for_each_mut(|conn, connection| resume_one(conn, connection, out));
    }
}

fn resume_one(conn: ConnId, connection: &mut Connection, out: &mut Output<Effect>) {
    if connection.backpressure.paused && !connection.is_attaching() && !connection.exceeds_limits(2)
    {
        connection.backpressure.paused = false;
        out.push(Effect::ResumeReads { conn });
    }
}
