//! Backpressure: pauses reading from client connections that have too much pending work.
//!
//! A client may pipeline any number of requests, but the server's memory stays bounded. Further
//! requests are left in the socket while the session is being established, too many requests are
//! pending, or too many replies are unread. This also ensures fairness: each client gets a limited
//! amount of work until the OS has accepted its replies. Source: ZooKeeper's
//! `ZooKeeperServer.shouldThrottle` and `ServerCnxn.disableRecv`.

use core::hash::{Hash, Hasher};

use super::{Attachment, Clients, Connection, Offer, Upstream, Waiting};
use crate::limits::{
    CLIENT_OUTSTANDING_MAX, CLIENT_TURN_MAX, CLIENT_UNREAD_MAX, CLIENT_WAITING_BYTES_MAX,
    MESSAGE_WORK, OUTSTANDING_BYTES_MAX, OUTSTANDING_MAX,
};
use crate::process::{Effect, Out};
use crate::types::{ConnId, Mono};

/// The flow control state of one connection.
#[derive(Clone, Debug, Default)]
pub(super) struct Pace {
    /// Whether reading from the socket is paused.
    paused: bool,
    /// The total size of the pending requests, in bytes.
    waiting: u64,
    /// The total bytes sent on the connection, and how many of them the OS has accepted.
    sent: u64,
    drained: u64,
    /// The work done for the connection since its last drain; see [`CLIENT_TURN_MAX`].
    turn: u64,
}

impl Pace {
    /// Accounts for a sent message of `length` bytes.
    pub(super) fn on_sent(&mut self, length: usize) {
        self.sent += length as u64;
        self.on_work(length as u64 + MESSAGE_WORK);
    }

    /// Accounts for the work of preparing a reply.
    pub(super) fn on_work(&mut self, work: u64) {
        self.turn = self.turn.saturating_add(work);
    }

    fn unread(&self) -> u64 {
        self.sent - self.drained
    }
}

/// Hashes only the pending amounts, because the cumulative totals do not affect behavior.
impl Hash for Pace {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.paused, self.waiting, self.unread(), self.turn).hash(state);
    }
}

impl Connection {
    fn is_attaching(&self) -> bool {
        matches!(self.attachment, Attachment::Creating(_) | Attachment::Revalidating(_))
    }

    /// Returns whether the connection has reached its work budget or `1 / divisor` of a queue
    /// limit.
    fn is_above(&self, part: u64) -> bool {
        self.waiting.len() as u64 >= CLIENT_OUTSTANDING_MAX as u64 / part
            || self.pace.waiting >= CLIENT_WAITING_BYTES_MAX / part
            || self.pace.unread() >= CLIENT_UNREAD_MAX / part
            || self.pace.turn >= CLIENT_TURN_MAX
    }
}

impl Clients {
    /// Returns whether the connection's next frame must wait because of backpressure.
    pub fn is_held_up(&self, conn: ConnId) -> bool {
        let Some(connection) = self.connections.get(&conn) else { return false };
        match connection.attachment {
            // The frame may be a four-letter word, which is never throttled.
            Attachment::New => false,
            Attachment::Creating(_) | Attachment::Revalidating(_) => true,
            Attachment::Open(_) => {
                connection.pace.paused || connection.is_above(1) || self.is_above(1)
            }
        }
    }

    /// Returns whether the connection has a global session, whose expiry the leader decides.
    pub fn needs_a_leader(&self, conn: ConnId) -> bool {
        let attachment = self.connections.get(&conn).map(|connection| connection.attachment);
        matches!(attachment, Some(Attachment::Open(it)) if !self.local.is_alive(it.session))
    }

    /// Pauses reading from a connection whose frame must wait. If `global` is set, reading resumes
    /// together with all other globally throttled connections.
    pub fn pause(&mut self, conn: ConnId, with_all: bool, out: &mut Out<Effect>) {
        self.held_up |= with_all || self.is_above(1);
        if let Some(connection) = self.connections.get_mut(&conn)
            && !connection.pace.paused
        {
            connection.pace.paused = true;
            out.push(Effect::PauseReads { conn });
        }
    }

    /// Records that the OS has accepted the connection's output up to byte offset `through`. For a
    /// paused connection this also touches the session, because its pings are stuck behind its
    /// requests.
    pub fn on_drained(
        &mut self,
        now: Mono,
        conn: ConnId,
        through: u64,
        out: &mut Out<Effect>,
    ) -> Option<Upstream> {
        let connection = self.connections.get_mut(&conn)?;
        connection.pace.drained = through.min(connection.pace.sent);
        connection.pace.turn = 0;
        if !connection.pace.paused {
            return None;
        }
        let attachment = connection.attachment;
        self.resume(conn, out);
        match attachment {
            Attachment::Open(offer) => self.touch(now, offer),
            Attachment::New | Attachment::Creating(_) | Attachment::Revalidating(_) => None,
        }
    }

    /// Touches a local session directly, or returns the action that touches a global session.
    pub(super) fn touch(&mut self, now: Mono, offer: Offer) -> Option<Upstream> {
        let Offer { session, timeout_ms, .. } = offer;
        if self.local.is_alive(session) {
            self.local.touch(session, timeout_ms, now);
            return None;
        }
        Some(Upstream::Touch(session, timeout_ms))
    }

    /// Appends a request to the connection's queue.
    pub(super) fn enqueue(&mut self, conn: ConnId, waiting: Waiting) {
        let Some(connection) = self.connections.get_mut(&conn) else { return };
        self.outstanding += 1;
        self.outstanding_bytes += waiting.size;
        connection.pace.waiting += waiting.size;
        connection.waiting.push_back(waiting);
    }

    /// Removes and returns the connection's oldest request if it satisfies `is_match`.
    pub(super) fn dequeue(
        &mut self,
        conn: ConnId,
        is_meant: impl FnOnce(&Waiting) -> bool,
    ) -> Option<Waiting> {
        let connection = self.connections.get_mut(&conn)?;
        let waiting = connection.waiting.pop_front_if(|waiting| is_meant(waiting))?;
        self.outstanding -= 1;
        self.outstanding_bytes -= waiting.size;
        connection.pace.waiting -= waiting.size;
        Some(waiting)
    }

    /// Subtracts a closed connection's pending requests from the global totals.
    pub(super) fn forget_waiting(&mut self, connection: &Connection, out: &mut Out<Effect>) {
        self.outstanding -= connection.waiting.len();
        self.outstanding_bytes -= connection.pace.waiting;
        self.resume_all(out);
    }

    /// Resumes reading from the connection once its backlog is below half of the limits.
    pub(super) fn resume(&mut self, conn: ConnId, out: &mut Out<Effect>) {
        if self.held_up {
            return self.resume_all(out);
        }
        if let Some(connection) = self.connections.get_mut(&conn) {
            resume_one(conn, connection, out);
        }
    }

    /// Resumes the connections that were throttled by the global limits or by an unresponsive
    /// leader, once the total backlog is below half of the limits.
    pub fn resume_all(&mut self, out: &mut Out<Effect>) {
        if !self.held_up || self.is_above(2) {
            return;
        }
        self.held_up = false;
        self.connections.change_all(|conn, connection| resume_one(conn, connection, out));
    }

    fn is_above(&self, part: u64) -> bool {
        self.outstanding as u64 >= OUTSTANDING_MAX as u64 / part
            || self.outstanding_bytes >= OUTSTANDING_BYTES_MAX / part
    }
}

fn resume_one(conn: ConnId, connection: &mut Connection, out: &mut Out<Effect>) {
    if connection.pace.paused && !connection.is_attaching() && !connection.is_above(2) {
        connection.pace.paused = false;
        out.push(Effect::ResumeReads { conn });
    }
}
