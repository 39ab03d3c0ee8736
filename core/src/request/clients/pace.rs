//! How fast clients are read: no further while much waits on their connections.
//!
//! A client may ask for as much as it likes at once, and gets all of it; what waits here meanwhile
//! is bounded. So its next requests are left where they are, in the end in its own socket, while
//! it has no session yet, its requests wait for others, or its answers wait for it to read them.
//! That also gives everybody a turn: a client is answered only so much before its system has
//! taken it. Source: Java's `ZooKeeperServer.shouldThrottle`, `ServerCnxn.disableRecv`.

use core::hash::{Hash, Hasher};

use super::{Attachment, Clients, Connection, Offer, Upstream, Waiting};
use crate::limits::{
    CLIENT_OUTSTANDING_MAX, CLIENT_TURN_MAX, CLIENT_UNREAD_MAX, CLIENT_WAITING_BYTES_MAX,
    MESSAGE_WORK, OUTSTANDING_BYTES_MAX, OUTSTANDING_MAX,
};
use crate::process::{Effect, Out};
use crate::types::{ConnId, Mono};

/// What waits on one connection beside its requests themselves.
#[derive(Clone, Debug, Default)]
pub(super) struct Pace {
    /// Its socket is not read for now.
    paused: bool,
    /// The sizes of all its requests that wait.
    waiting: u64,
    /// Bytes sent since the connection began, and how many of them its system has taken.
    sent: u64,
    drained: u64,
    /// What was done for it since the last of them were taken, see [`CLIENT_TURN_MAX`].
    turn: u64,
}

impl Pace {
    /// Something was sent.
    pub(super) fn on_sent(&mut self, length: usize) {
        self.sent += length as u64;
        self.on_work(length as u64 + MESSAGE_WORK);
    }

    /// Something is done for what will be sent.
    pub(super) fn on_work(&mut self, work: u64) {
        self.turn = self.turn.saturating_add(work);
    }

    fn unread(&self) -> u64 {
        self.sent - self.drained
    }
}

/// The future depends on what is under way, not on all that ever was.
impl Hash for Pace {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.paused, self.waiting, self.unread(), self.turn).hash(state);
    }
}

impl Connection {
    fn is_attaching(&self) -> bool {
        matches!(self.attachment, Attachment::Creating(_) | Attachment::Revalidating(_))
    }

    /// Whether more waits than may, or than this part of it.
    fn is_above(&self, part: u64) -> bool {
        self.waiting.len() as u64 >= CLIENT_OUTSTANDING_MAX as u64 / part
            || self.pace.waiting >= CLIENT_WAITING_BYTES_MAX / part
            || self.pace.unread() >= CLIENT_UNREAD_MAX / part
            || self.pace.turn >= CLIENT_TURN_MAX
    }
}

impl Clients {
    /// Whether the next frame of this connection has to wait.
    pub fn is_held_up(&self, conn: ConnId) -> bool {
        let Some(connection) = self.connections.get(&conn) else { return false };
        match connection.attachment {
            // It may be a four-letter word, which is answered whatever else is under way.
            Attachment::New => false,
            Attachment::Creating(_) | Attachment::Revalidating(_) => true,
            Attachment::Open(_) => {
                connection.pace.paused || connection.is_above(1) || self.is_above(1)
            }
        }
    }

    /// Whether the leader decides when its session ends.
    pub fn needs_a_leader(&self, conn: ConnId) -> bool {
        let attachment = self.connections.get(&conn).map(|connection| connection.attachment);
        matches!(attachment, Some(Attachment::Open(it)) if !self.local.is_alive(it.session))
    }

    /// A frame has to wait, so no more is read behind it; with `with_all` it waits for what all
    /// connections wait for.
    pub fn pause(&mut self, conn: ConnId, with_all: bool, out: &mut Out<Effect>) {
        self.held_up |= with_all || self.is_above(1);
        if let Some(connection) = self.connections.get_mut(&conn)
            && !connection.pace.paused
        {
            connection.pace.paused = true;
            out.push(Effect::PauseReads { conn });
        }
    }

    /// The system has taken all bytes to a client up to `through`. Of one that is not read that is
    /// the only sign of life, as its pings wait behind its requests.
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

    /// A session gave a sign of life; whoever looks after it is to hear of that.
    pub(super) fn touch(&mut self, now: Mono, offer: Offer) -> Option<Upstream> {
        let Offer { session, timeout_ms, .. } = offer;
        if self.local.is_alive(session) {
            self.local.touch(session, timeout_ms, now);
            return None;
        }
        Some(Upstream::Touch(session, timeout_ms))
    }

    /// A request waits from now on.
    pub(super) fn enqueue(&mut self, conn: ConnId, waiting: Waiting) {
        let Some(connection) = self.connections.get_mut(&conn) else { return };
        self.outstanding += 1;
        self.outstanding_bytes += waiting.size;
        connection.pace.waiting += waiting.size;
        connection.waiting.push_back(waiting);
    }

    /// Takes out the request that has waited longest, if it is the one that is meant.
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

    /// Nobody is answered any more on a connection that is gone.
    pub(super) fn forget_waiting(&mut self, connection: &Connection, out: &mut Out<Effect>) {
        self.outstanding -= connection.waiting.len();
        self.outstanding_bytes -= connection.pace.waiting;
        self.resume_all(out);
    }

    /// Less waits on this connection: it is read again once that is half of what may.
    pub(super) fn resume(&mut self, conn: ConnId, out: &mut Out<Effect>) {
        if self.held_up {
            return self.resume_all(out);
        }
        if let Some(connection) = self.connections.get_mut(&conn) {
            resume_one(conn, connection, out);
        }
    }

    /// The same for all that are held up together: by what waits on all of them, or by a leader
    /// that was silent.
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
