//! Shares the server-wide limits on outstanding requests among the connections.
//!
//! The limits are this server's share of `globalOutstandingLimit`, and a total size. They keep the
//! backlog of the whole ensemble so short that the followers acknowledge it within a few fsyncs.
//!
//! At these limits, connections wait in a FIFO queue. When a tenth of the load has completed, they
//! take turns until it is at a limit again, and each turn gets an equal share.
//!
//! As in ZooKeeper's `ZooKeeperServer.shouldThrottle`, the number of requests never holds back a
//! session with nothing outstanding, so busy clients do not delay a quiet one. Such a request does
//! not count toward that number either, which thus always falls while connections wait.
//!
//! Unlike in ZooKeeper, that session's write waits for the limit on bytes if it is large, which
//! bounds the backlog between the leader and its followers. Every second turn then goes to the
//! [quietest](super::large_writes) of these writers, however many connections are in the queue.

use alloc::collections::VecDeque;

use super::large_writes::LargeWrites;
use super::{Clients, Connection, old_revisions};
use crate::config::Membership;
use crate::limits::{OUTSTANDING_BYTES_MAX, OUTSTANDING_MAX, SMALL_REQUEST_BYTES_MAX};
use crate::process::{Effect, Output};
use crate::types::{ConnId, MonoTime};
use crate::wire::client::OpCode;

/// The length of a request's xid and opcode.
const HEADER_LEN: usize = 8;
/// The smallest share of requests. Each turn costs system calls, which its requests share.
const TURN_REQUESTS_MIN: u64 = 100;

/// The server's load, and the connections that wait for it to fall.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Turns {
    load: Load,
    /// The load at which connections start to wait.
    max: Load,
    /// The waiting connections, in order. Some may have closed.
    queue: VecDeque<ConnId>,
    /// The connection whose requests are being admitted, and the load at which its turn ends.
    current: Option<(ConnId, Load)>,
    /// The waiting connections that have nothing outstanding. They are in `queue` too.
    large_writes: LargeWrites,
    /// The kind of the last turn.
    last: Turn,
}

/// Why a connection gets a turn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
enum Turn {
    /// It has waited the longest, and gets a share of the limits.
    #[default]
    Queued,
    /// It is the quietest with a large write, and sends only that.
    LargeWrite,
}

/// A number of outstanding requests, and their total size.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Load {
    requests: u64,
    bytes: u64,
}

impl Load {
    /// Returns the load below which turns start, if this one is the limit. The gap lets many
    /// requests share one batch of IO.
    fn refill_level(self) -> Load {
        Load { requests: self.requests - self.requests / 10, bytes: self.bytes / 10 * 9 }
    }

    fn is_below(self, limit: Load) -> bool {
        self.requests < limit.requests && self.bytes < limit.bytes
    }

    /// Returns this load plus one of `count` equal shares of `max`, up to `max`.
    fn plus_share(self, max: Load, count: u64) -> Load {
        let requests = max.requests.div_ceil(count).max(TURN_REQUESTS_MIN);
        Load {
            requests: max.requests.min(self.requests + requests),
            bytes: max.bytes.min(self.bytes + max.bytes.div_ceil(count)),
        }
    }
}

impl Turns {
    /// Forgets the load and the waiting connections.
    pub(super) fn clear(&mut self) {
        *self = Turns { max: self.max, ..Turns::default() };
    }

    /// Adds a request that `connection` has been allowed to send.
    pub(super) fn add(&mut self, now: MonoTime, connection: &mut Connection, request: Load) {
        self.load.requests += request.requests;
        self.load.bytes += request.bytes;

        if request.bytes > SMALL_REQUEST_BYTES_MAX as u64 {
            connection.recent_bytes.add(now, request.bytes);
            self.forget_large_write(connection);
        }
    }

    /// Removes a request from the load.
    pub(super) fn remove(&mut self, request: Load) {
        self.load.requests -= request.requests;
        self.load.bytes -= request.bytes;
    }

    /// Removes the connection from the large writes, if it is among them.
    pub(super) fn forget_large_write(&mut self, connection: &mut Connection) {
        if let Some(rank) = connection.large_write.take() {
            self.large_writes.remove(rank);
        }
    }

    /// Returns whether `conn` may add to the load now.
    fn admits(&self, conn: ConnId) -> bool {
        match self.current {
            Some((current, end)) => current == conn && self.load.is_below(end),
            None => self.queue.is_empty() && self.load.is_below(self.max),
        }
    }

    /// Returns whether a session with nothing outstanding may add a large write now.
    fn admits_large_write(&self) -> bool {
        self.large_writes.is_empty() && self.load.bytes < self.max.bytes
    }

    /// Ends the current turn, and starts the next one if the load allows it.
    fn start_next(&mut self) -> Option<(ConnId, Turn)> {
        let limit = if self.current.take().is_some() { self.max } else { self.max.refill_level() };
        let may_serve_queue = !self.queue.is_empty() && self.load.is_below(limit);

        let (conn, end, turn) = if let Some(conn) = self.large_writes.quietest()
            && self.load.bytes < limit.bytes
            && (self.last == Turn::Queued || !may_serve_queue)
        {
            (conn, Load { requests: u64::MAX, bytes: self.load.bytes + 1 }, Turn::LargeWrite)
        } else if may_serve_queue {
            let end = self.load.plus_share(self.max, self.queue.len() as u64);
            (self.queue.pop_front()?, end, Turn::Queued)
        } else {
            return None;
        };

        self.current = Some((conn, end));
        self.last = turn;
        Some((conn, turn))
    }
}

impl Clients {
    /// Computes this server's limits. Must be called whenever the active configuration changes.
    pub(crate) fn update_outstanding_limit(&mut self, membership: &Membership) {
        let requests = match self.load.limits() {
            Some(limits) => limits.outstanding_limit(membership),
            None => OUTSTANDING_MAX,
        };
        self.turns.max = Load { requests: requests as u64, bytes: OUTSTANDING_BYTES_MAX };
    }

    /// Returns whether the connection's next request, `frame`, must wait for its turn. If so, the
    /// connection is queued and paused.
    pub(crate) fn waits_for_turn(
        &mut self,
        now: MonoTime,
        conn: ConnId,
        frame: &[u8],
        out: &mut Output<Effect>,
    ) -> bool {
        if self.turns.admits(conn) {
            return false;
        }
        let Some(connection) = self.connections.get(&conn) else { return false };
        let is_idle = self.is_idle(connection);
        if is_idle && !is_large_write(frame) {
            return false;
        }

        let waits_for_bytes = is_idle && !old_revisions::queues_large_writes(self.load);
        if waits_for_bytes && self.turns.admits_large_write() {
            return false;
        }

        if let Some(connection) = self.connections.get_mut(&conn) {
            if !connection.awaits_turn {
                connection.awaits_turn = true;
                self.turns.queue.push_back(conn);
            }
            if waits_for_bytes && connection.large_write.is_none() {
                let rank = self.turns.large_writes.insert(now, conn, connection.recent_bytes);
                connection.large_write = Some(rank);
            }
        }
        self.pause(conn, false, out);
        true
    }

    /// Ends the current turn, and resumes the next connection if the load allows it. Returns
    /// whether it did so; the caller must then process that connection's frames and call again.
    pub(crate) fn start_next_turn(&mut self, out: &mut Output<Effect>) -> bool {
        let Some((conn, turn)) = self.turns.start_next() else { return false };
        let Some(connection) = self.connections.get_mut(&conn) else { return true };

        // A large write's turn is an extra one, so its connection keeps its place in the queue.
        if turn == Turn::Queued {
            connection.awaits_turn = false;
        }
        self.turns.forget_large_write(connection);
        self.resume(conn, out);
        true
    }

    /// Returns what a request with a body of `body_len` bytes adds to the load. `size` includes the
    /// memory that it needs besides.
    pub(super) fn load_of(&self, connection: &Connection, body_len: usize, size: u64) -> Load {
        if !self.is_idle(connection) {
            Load { requests: 1, bytes: size }
        } else if body_len > SMALL_REQUEST_BYTES_MAX {
            let requests = u64::from(old_revisions::queues_large_writes(self.load));
            Load { requests, bytes: size }
        } else {
            Load::default()
        }
    }

    /// Returns whether nothing is outstanding for the connection's session, if it has one.
    pub(super) fn is_idle(&self, connection: &Connection) -> bool {
        connection.waiting.is_empty()
            && !connection.open_session().is_some_and(|it| self.abandoned.blocks(it.session))
    }
}

/// Returns whether `frame` is a large request that the leader must see.
fn is_large_write(frame: &[u8]) -> bool {
    if frame.len() <= HEADER_LEN + SMALL_REQUEST_BYTES_MAX {
        return false;
    }
    let op = i32::from_be_bytes([frame[4], frame[5], frame[6], frame[7]]);
    OpCode::from_wire(op).is_some_and(|op| op.is_write() || op == OpCode::Sync)
}
