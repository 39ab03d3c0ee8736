//! Defers a connection's output while its client has too many unread replies.
//!
//! The reads behind a write all become ready when that write is applied, and their replies may be
//! far larger than the requests. They cannot simply stay in the request queue, because a later
//! write of the session may commit next, and they must not see it. So each read keeps its position:
//! it sets its watch at once, and is answered later from a copy-on-write clone of the tree. All
//! further output queues behind it, which preserves the order of replies and watch events.
//!
//! ZooKeeper sends the same bytes in the same order, but encodes them all at once.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use bytes::Bytes;

use super::replies::Reply;
use super::{ClientContext, Clients, RefusalCause, old_revisions};
use crate::limits::CLIENT_QUEUE_BYTES_MAX;
use crate::process::{Effect, Output};
use crate::types::{ConnId, MonoTime};

/// The memory that a deferred watch event takes besides its frame, in bytes.
const EVENT_OVERHEAD: u64 = 64;

/// The output that waits until the client has read. The connection takes no requests meanwhile, so
/// only the watch events need a limit of their own.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct DeferredOutput {
    queue: VecDeque<Deferred>,
    /// The memory that the watch events in the queue take, in bytes.
    event_bytes: u64,
}

#[derive(Clone, Debug, Hash)]
enum Deferred {
    Reply(Box<Reply>),
    WatchEvent(Bytes),
}

impl DeferredOutput {
    pub(super) fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }

    fn pop(&mut self) -> Option<Deferred> {
        let next = self.queue.pop_front()?;
        if let Deferred::WatchEvent(frame) = &next {
            self.event_bytes -= event_size(frame);
        }
        if self.queue.is_empty() {
            self.queue.shrink_to_fit();
        }
        Some(next)
    }
}

impl Clients {
    /// Returns whether the reply to a read must wait until the client has read earlier output.
    pub(super) fn must_defer_read(&self, conn: ConnId) -> bool {
        let Some(connection) = self.connections.get(&conn) else { return false };
        let is_full = connection.backpressure.is_output_full() || !connection.deferred.is_empty();
        is_full && !old_revisions::estimates_queued_replies(self.revision)
    }

    /// Returns whether any output of the connection is deferred.
    pub(super) fn has_deferred(&self, conn: ConnId) -> bool {
        self.connections.get(&conn).is_some_and(|connection| !connection.deferred.is_empty())
    }

    /// Queues a reply behind the connection's deferred output.
    pub(super) fn defer_reply(&mut self, conn: ConnId, reply: Reply) {
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.deferred.queue.push_back(Deferred::Reply(Box::new(reply)));
        }
    }

    /// Sends a watch event, or queues it behind the deferred output.
    pub(super) fn send_event(&mut self, ctx: &mut ClientContext, conn: ConnId, frame: Bytes) {
        let Some(connection) = self.connections.get_mut(&conn) else { return };
        if connection.deferred.is_empty() {
            return self.send(ctx, conn, frame);
        }

        ctx.stats.packets_sent += 1;
        connection.deferred.event_bytes += event_size(&frame);
        connection.deferred.queue.push_back(Deferred::WatchEvent(frame));

        // The driver applies the same limit to the events that it has been given.
        if connection.deferred.event_bytes > CLIENT_QUEUE_BYTES_MAX {
            self.record_refusal(conn, RefusalCause::UnreadEvents);
            self.disconnect(conn, ctx.out);
        }
    }

    /// Sends deferred output until the client has too much to read again.
    pub(super) fn send_deferred(&mut self, now: MonoTime, conn: ConnId, out: &mut Output<Effect>) {
        while let Some(connection) = self.connections.get_mut(&conn)
            && !connection.backpressure.is_output_full()
            && let Some(next) = connection.deferred.pop()
        {
            match next {
                Deferred::Reply(reply) => self.send_reply(conn, *reply, out),
                Deferred::WatchEvent(frame) => self.push_output(conn, frame.into(), out),
            }
        }

        if self.closing.contains_key(&conn) {
            self.close_after_output(now, conn, out);
        }
    }

    /// Closes a connection whose client has closed its session, once all its replies are sent. As
    /// in ZooKeeper, the connection times out if the client reads nothing for its session timeout.
    pub(super) fn close_after_output(
        &mut self,
        now: MonoTime,
        conn: ConnId,
        out: &mut Output<Effect>,
    ) {
        let params = self.connections.get(&conn).and_then(|connection| connection.open_session());
        match params {
            Some(params) if self.has_deferred(conn) => {
                let timeout_ms = u64::try_from(params.timeout_ms).unwrap_or(0);
                self.closing.insert(conn, now.plus_ms(timeout_ms));
                self.watches.remove_conn(conn);
            }
            Some(_) | None => self.disconnect(conn, out),
        }
    }

    /// Closes the connections whose last replies have not been read in time.
    pub(super) fn close_timed_out(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        let timed_out = self.closing.iter().filter(|(_, deadline)| **deadline <= now);
        for conn in timed_out.map(|(conn, _)| *conn).collect::<Vec<_>>() {
            self.disconnect(conn, out);
        }
    }
}

fn event_size(frame: &Bytes) -> u64 {
    frame.len() as u64 + EVENT_OVERHEAD
}
