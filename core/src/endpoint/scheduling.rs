//! Lets a driver share its thread fairly when inputs arrive faster than they can be handled.
//!
//! A driver that handles each input as it arrives needs none of these calls.

use super::Endpoint;
use crate::process::{Effect, Output};
use crate::types::{ConnId, Now};

impl Endpoint {
    /// Keeps a connection from timing out while the driver is behind with its inputs. A client's
    /// session is touched, and a leader or learner is sent a PING. In ZooKeeper, other threads do
    /// this while requests wait.
    pub fn keep_alive(&mut self, now: Now, conn: ConnId, out: &mut Output<Effect>) {
        self.run(now, out, |peer, _, ctx| {
            peer.keep_client_alive(ctx, conn);
            peer.keep_server_alive(ctx, conn);
            None
        });
    }

    /// Returns whether a client's next `Input::Drained` makes the server encode more output.
    pub fn has_deferred_output(&self, conn: ConnId) -> bool {
        self.server.clients.has_deferred(conn)
    }

    /// Returns how many bytes of `chunk`, the next data on `conn`, complete `count` quorum packets.
    /// Returns the whole length if it has fewer packets, or other data. If a packet has begun in an
    /// earlier chunk, only its rest counts, which saves copying the packets behind it.
    pub fn packets_len(&self, conn: ConnId, chunk: &[u8], count: usize) -> usize {
        self.streams.packets_len(conn, chunk, count).unwrap_or(chunk.len())
    }
}
