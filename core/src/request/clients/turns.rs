//! Shares the server-wide limits on outstanding requests among the connections.
//!
//! The limits are this server's share of `globalOutstandingLimit`, and a total size. They keep the
//! backlog of the whole ensemble so short that the followers acknowledge it within a few fsyncs.
//!
//! At these limits, connections wait in a FIFO queue. When a tenth of the load has completed, they
//! take turns until it is at a limit again, and each turn gets an equal share.
//!
//! As in ZooKeeper's `ZooKeeperServer.shouldThrottle`, a session with nothing outstanding does not
//! wait, so busy clients do not delay the pings and reads of a quiet one. Unlike there, a large
//! write does wait, which bounds the backlog between the leader and its followers. A write that
//! never waits does not count as load either. The load thus always falls while connections wait,
//! and each of them gets its turn.

use alloc::collections::VecDeque;

use super::{Clients, Connection};
use crate::config::Membership;
use crate::limits::{OUTSTANDING_BYTES_MAX, OUTSTANDING_MAX, SMALL_REQUEST_BYTES_MAX};
use crate::process::{Effect, Output};
use crate::types::ConnId;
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
}

/// A number of outstanding requests, and their total size.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Load {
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

    /// Adds a request of `size` bytes to the load.
    pub(super) fn add(&mut self, size: u64) {
        self.load.requests += 1;
        self.load.bytes += size;
    }

    /// Removes a request of `size` bytes from the load.
    pub(super) fn remove(&mut self, size: u64) {
        self.load.requests -= 1;
        self.load.bytes -= size;
    }

    /// Returns whether `conn` may add to the load now.
    fn admits(&self, conn: ConnId) -> bool {
        match self.current {
            Some((current, end)) => current == conn && self.load.is_below(end),
            None => self.queue.is_empty() && self.load.is_below(self.max),
        }
    }
}

impl Clients {
    /// Computes this server's limits. Must be called whenever the active configuration changes.
    pub(crate) fn update_outstanding_limit(&mut self, membership: &Membership) {
        let requests = match self.load_limits {
            Some(limits) => limits.outstanding_limit(membership),
            None => OUTSTANDING_MAX,
        };
        self.turns.max = Load { requests: requests as u64, bytes: OUTSTANDING_BYTES_MAX };
    }

    /// Returns whether the connection's next request, `frame`, must wait for its turn. If so, the
    /// connection is queued and paused.
    pub(crate) fn waits_for_turn(
        &mut self,
        conn: ConnId,
        frame: &[u8],
        out: &mut Output<Effect>,
    ) -> bool {
        if self.turns.admits(conn) {
            return false;
        }
        let Some(connection) = self.connections.get(&conn) else { return false };
        if self.is_idle(connection) && !is_large_write(frame) {
            return false;
        }

        if let Some(connection) = self.connections.get_mut(&conn)
            && !connection.awaits_turn
        {
            connection.awaits_turn = true;
            self.turns.queue.push_back(conn);
        }
        self.pause(conn, false, out);
        true
    }

    /// Ends the current turn, and resumes the next connection if the load allows it. Returns
    /// whether it did so; the caller must then process that connection's frames and call again.
    pub(crate) fn start_next_turn(&mut self, out: &mut Output<Effect>) -> bool {
        let max = self.turns.max;
        let limit = if self.turns.current.take().is_some() { max } else { max.refill_level() };
        if !self.turns.load.is_below(limit) {
            return false;
        }

        let waiting = self.turns.queue.len() as u64;
        let Some(conn) = self.turns.queue.pop_front() else { return false };
        self.turns.current = Some((conn, self.turns.load.plus_share(max, waiting)));
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.awaits_turn = false;
            self.resume(conn, out);
        }
        true
    }

    /// Returns whether a request with a body of `body_len` bytes counts as load.
    pub(super) fn is_load(&self, connection: &Connection, body_len: usize) -> bool {
        !self.is_idle(connection) || body_len > SMALL_REQUEST_BYTES_MAX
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
