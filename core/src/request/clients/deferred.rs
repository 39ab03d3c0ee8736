//! Defers a connection's output while its client has too many unread replies.
//!
//! The reads behind a write all become ready when that write is applied, and their replies may be
//! far larger than the requests. They cannot simply stay in the request queue, because a later
//! write of the session may commit next, and they must not see it. So each read keeps its position:
//! it sets its watch at once, and is answered later from a copy-on-write clone of the tree. All
//! further output queues behind it, which preserves the order of replies and watch events.
//!
//! The same queue keeps commits short. One commit can unblock the reads of many clients, or fire
//! millions of watch events. Most of that work is left to the next `Input::Drained` of each
//! connection, so the driver can handle heartbeats in between.
//!
//! ZooKeeper sends the same bytes in the same order, but encodes them all at once, on other threads
//! than those that talk to its peers.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;

use super::replies::Reply;
use super::{ClientContext, Clients, RefusalCause, old_revisions};
use crate::limits::CLIENT_QUEUE_BYTES_MAX;
use crate::process::{Effect, Output};
use crate::request::read::{estimate_work, is_costly};
use crate::types::{ConnId, MonoTime};
use crate::wire::client::Request;

/// The memory that a deferred watch event takes besides its frame, in bytes.
const EVENT_OVERHEAD: u64 = 64;
/// The size from which deferred watch events are sent without waiting for a drain. Otherwise
/// commits could outrun them, and a client that reads promptly would be disconnected.
const DEFERRED_EVENT_BYTES_MAX: u64 = CLIENT_QUEUE_BYTES_MAX / 4;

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
    /// Watch events that several connections share, and the index of the next one to send.
    SharedEvents(Arc<[Bytes]>, usize),
}

impl DeferredOutput {
    pub(super) fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }

    /// Removes the next message if it is a reply.
    fn pop_reply(&mut self) -> Option<Box<Reply>> {
        match self.queue.pop_front_if(|next| matches!(next, Deferred::Reply(_)))? {
            Deferred::Reply(reply) => Some(reply),
            Deferred::WatchEvent(_) | Deferred::SharedEvents(..) => None,
        }
    }

    /// Removes the next message if it is a watch event.
    fn pop_event(&mut self) -> Option<Bytes> {
        let (frame, is_last) = match self.queue.front_mut()? {
            Deferred::Reply(_) => return None,
            Deferred::WatchEvent(frame) => (core::mem::take(frame), true),
            Deferred::SharedEvents(frames, next) => {
                let frame = frames[*next].clone();
                *next += 1;
                (frame, *next == frames.len())
            }
        };
        if is_last {
            self.queue.pop_front();
        }
        self.event_bytes -= event_size(&frame);
        Some(frame)
    }
}

impl Clients {
    /// Returns whether the reply to a read must wait until the client has read earlier output.
    pub(super) fn must_defer_read(&self, conn: ConnId) -> bool {
        let Some(connection) = self.connections.get(&conn) else { return false };
        let is_full = connection.backpressure.is_output_full() || !connection.deferred.is_empty();
        is_full && !old_revisions::estimates_queued_replies(self.revision)
    }

    /// Charges a costly read to its connection, unless that connection's own input has caused it.
    /// Returns whether it must be deferred.
    pub(super) fn exceeds_unblocked_budget(
        &mut self,
        ctx: &ClientContext,
        conn: ConnId,
        request: &Request,
    ) -> bool {
        if !is_costly(request)
            || self.input_conn == Some(conn)
            || old_revisions::sends_all_at_commit(self.load)
        {
            return false;
        }
        let Some(connection) = self.connections.get_mut(&conn) else { return false };
        connection.backpressure.on_unblocked_read(estimate_work(request, ctx.database))
    }

    /// Returns whether any output of the connection is deferred.
    pub(crate) fn has_deferred(&self, conn: ConnId) -> bool {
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
        self.limit_deferred_events(conn, ctx.out);
    }

    /// Queues the same watch events, at least one, for each of `watchers`.
    pub(super) fn defer_events(
        &mut self,
        ctx: &mut ClientContext,
        watchers: &[ConnId],
        frames: Arc<[Bytes]>,
    ) {
        let bytes: u64 = frames.iter().map(event_size).sum();
        for &conn in watchers {
            let Some(connection) = self.connections.get_mut(&conn) else { continue };
            ctx.stats.packets_sent += frames.len() as u64;
            connection.deferred.event_bytes += bytes;
            connection.deferred.queue.push_back(Deferred::SharedEvents(Arc::clone(&frames), 0));

            // Only output causes the drain at which the rest follows.
            if !connection.backpressure.awaits_drain()
                && let Some(first) = connection.deferred.pop_event()
            {
                self.push_output(conn, first.into(), ctx.out);
            }
            self.limit_deferred_events(conn, ctx.out);
        }
    }

    /// Passes the oldest watch events to the driver while too many are deferred. If they are stuck
    /// behind a reply, closes the connection at the limit that the driver would apply.
    fn limit_deferred_events(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        while let Some(connection) = self.connections.get_mut(&conn)
            && connection.deferred.event_bytes > DEFERRED_EVENT_BYTES_MAX
        {
            if let Some(frame) = connection.deferred.pop_event() {
                self.push_output(conn, frame.into(), out);
                continue;
            }
            if connection.deferred.event_bytes > CLIENT_QUEUE_BYTES_MAX {
                self.record_refusal(conn, RefusalCause::UnreadEvents);
                self.disconnect(conn, out);
            }
            return;
        }
    }

    /// Sends deferred output until the client has too much to read again.
    pub(super) fn send_deferred(&mut self, now: MonoTime, conn: ConnId, out: &mut Output<Effect>) {
        while let Some(connection) = self.connections.get_mut(&conn) {
            if connection.deferred.is_empty() {
                connection.deferred.queue.shrink_to_fit();
                break;
            }
            if connection.backpressure.is_output_full() {
                break;
            }

            if let Some(frame) = connection.deferred.pop_event() {
                self.push_output(conn, frame.into(), out);
            } else if let Some(reply) = connection.deferred.pop_reply() {
                self.send_reply(conn, *reply, out);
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
