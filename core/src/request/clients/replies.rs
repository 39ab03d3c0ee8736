//! Answers each session's requests in the order in which they arrived.
//!
//! A write is answered when its transaction is applied, and a read when no earlier request waits.

use alloc::boxed::Box;

use super::{ClientContext, Clients, PendingRequest, RefusalCause, WaitReason};
use crate::process::{Effect, Output};
use crate::request::read::{ReadContext, ReadOutcome, child_watch, is_costly, read, read_cost};
use crate::trace::Event;
use crate::tree::Database;
use crate::tree::apply::Applied;
use crate::txn::TxnHeader;
use crate::types::{ConnId, SessionId, Xid, Zxid};
use crate::view::Stats;
use crate::wire::client::{self, ErrorCode, OpCode, Response, XID_PING, reply_message};

/// The reply to a request, before it is encoded.
#[derive(Clone, Debug, Hash)]
pub(super) struct Reply {
    xid: Xid,
    op: i32,
    zxid: Zxid,
    body: ReplyBody,
}

#[derive(Clone, Debug, Hash)]
enum ReplyBody {
    /// The response, or the error code.
    Ready(Result<Response, i32>),
    /// A read that is executed when its reply is sent.
    Unexecuted(Box<UnexecutedRead>),
}

#[derive(Clone, Debug, Hash)]
struct UnexecutedRead {
    request: client::Request,
    identity_count: usize,
    /// The state at the read's position among the transactions.
    database: Database,
}

impl Clients {
    /// Fires the watches of an applied transaction, then replies to the requesting client.
    pub(crate) fn on_applied(
        &mut self,
        ctx: &mut ClientContext,
        header: &TxnHeader,
        applied: &Applied,
    ) {
        #[cfg(feature = "audit")]
        self.audit.on_applied(header, applied);
        if self.inject_reply_before_events(ctx, header, applied) {
            return;
        }

        // A client must learn of a change from its watch before any reply can show that change.
        self.fire_watches(ctx, header.zxid, applied);
        self.reply_to_write(ctx, header, applied);
    }

    /// Answers the write that produced a transaction, if its client is connected to this server.
    pub(super) fn reply_to_write(
        &mut self,
        ctx: &mut ClientContext,
        header: &TxnHeader,
        applied: &Applied,
    ) {
        if applied.op == OpCode::CreateSession {
            self.on_session_created(ctx, header.session);
            return;
        }

        let session = header.session;
        let conn = self.by_session.get(&session).copied();
        let asked = self.complete(session, conn, |it| is_write_of(it, header, applied));
        let Some(conn) = conn else { return };

        if let Some(waiting) = &asked {
            // On SessionMoved, close the old connection without replying.
            if applied.error == ErrorCode::SessionMoved.to_wire() {
                self.record_refusal(conn, RefusalCause::SessionMoved);
                self.disconnect(conn, ctx.out);
                return;
            }
            if let Some(connection) = self.connections.get_mut(&conn) {
                connection.last_zxid = header.zxid;
            }
            self.reply(ctx, conn, waiting, write_response(applied));
        }

        if applied.op != OpCode::CloseSession {
            self.answer_reads(ctx, session, conn);
        } else if asked.is_some() {
            self.close_after_output(ctx.now.mono, conn, ctx.out);
        } else {
            self.disconnect(conn, ctx.out);
        }
    }

    /// Replies to the session's oldest sync, once all transactions committed before it are applied.
    pub(crate) fn on_synced(&mut self, ctx: &mut ClientContext, session: SessionId, cxid: Xid) {
        let is_match =
            |it: &PendingRequest| it.xid == cxid && matches!(it.wait_reason, WaitReason::Sync(_));
        let conn = self.by_session.get(&session).copied();
        let asked = self.complete(session, conn, is_match);
        let Some(conn) = conn else { return };

        if let Some(waiting) = asked
            && let WaitReason::Sync(response) = &waiting.wait_reason
        {
            self.reply(ctx, conn, &waiting, Ok(response.clone()));
        }
        self.answer_reads(ctx, session, conn);
    }

    /// Removes the session's oldest request if it satisfies `is_match`. Returns that request only
    /// if it came from `conn`, the session's current connection, and so needs a reply.
    fn complete(
        &mut self,
        session: SessionId,
        conn: Option<ConnId>,
        is_match: impl FnOnce(&PendingRequest) -> bool,
    ) -> Option<PendingRequest> {
        if !self.abandoned.blocks(session) {
            return self.dequeue(conn?, is_match);
        }
        if let Some(request) = self.abandoned.pop_if(session, is_match) {
            self.release(&request);
        }
        None
    }

    /// Answers all queued reads that are not blocked by an earlier write or sync of the session.
    pub(super) fn answer_reads(
        &mut self,
        ctx: &mut ClientContext,
        session: SessionId,
        conn: ConnId,
    ) {
        while !self.abandoned.blocks(session)
            && let Some(waiting) = self.dequeue(conn, |it| it.is_read() && !it.is_stalled)
        {
            let WaitReason::EarlierRequests(request) = &waiting.wait_reason else { break };
            let must_defer = self.must_defer_read(conn)
                || request.as_ref().is_ok_and(|it| self.exceeds_unblocked_budget(ctx, conn, it));
            let body = match request {
                Ok(request) if must_defer && is_costly(request) => {
                    self.postpone_read(ctx, conn, request, waiting.identity_count)
                }
                Ok(request) => {
                    let result = self.execute_local(ctx, conn, request, waiting.identity_count);
                    ReplyBody::Ready(result.map_err(ErrorCode::to_wire))
                }
                Err(code) => ReplyBody::Ready(Err(code.to_wire())),
            };

            let reply = self.make_reply(ctx, conn, &waiting, body);
            if must_defer {
                self.defer_reply(conn, reply);
            } else {
                self.send_reply(conn, reply, ctx.out);
            }

            if matches!(request, Ok(client::Request::CloseSession)) {
                self.close_local_session(ctx, conn);
                return;
            }
        }
        self.resume(conn, ctx.out);
    }

    /// Executes a request that needs no leader, with the identities that it arrived with.
    fn execute_local(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        request: &client::Request,
        identity_count: usize,
    ) -> Result<Response, ErrorCode> {
        if let Some(answer) = self.handle_watch_request(ctx, conn, request) {
            return answer;
        }
        if let client::Request::Ping | client::Request::CloseSession = request {
            return Ok(Response::Empty);
        }

        let ReadOutcome { result, watches } =
            self.read(conn, request, identity_count, ctx.database);
        for watch in watches {
            self.watches.add(watch, conn);
        }
        result
    }

    /// Sets a read's watch now, and keeps the state from which the read is answered later.
    fn postpone_read(
        &mut self,
        ctx: &ClientContext,
        conn: ConnId,
        request: &client::Request,
        identity_count: usize,
    ) -> ReplyBody {
        let auth = self.identities_at_enqueue(conn, identity_count);
        let context =
            ReadContext { session: self.session_of(conn), auth: &auth, features: self.features };
        if let Some(watch) = child_watch(request, &context, ctx.database) {
            self.watches.add(watch, conn);
        }

        let request = request.clone();
        let database = ctx.database.clone();
        ReplyBody::Unexecuted(Box::new(UnexecutedRead { request, identity_count, database }))
    }

    /// Reads from `database`, and charges that work to the connection.
    fn read(
        &mut self,
        conn: ConnId,
        request: &client::Request,
        identity_count: usize,
        database: &Database,
    ) -> ReadOutcome {
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.backpressure.on_work(read_cost(request, database));
        }

        let session = self.session_of(conn);
        let auth = self.identities_at_enqueue(conn, identity_count);
        read(request, &ReadContext { session, auth: &auth, features: self.features }, database)
    }

    /// Sends the reply to a write or a sync, or queues it behind the deferred output.
    fn reply(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        waiting: &PendingRequest,
        response: Result<Response, i32>,
    ) {
        let reply = self.make_reply(ctx, conn, waiting, ReplyBody::Ready(response));
        if self.has_deferred(conn) {
            self.defer_reply(conn, reply);
        } else {
            self.send_reply(conn, reply, ctx.out);
        }
    }

    /// Gives a reply its header, and counts it in the statistics.
    fn make_reply(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        waiting: &PendingRequest,
        body: ReplyBody,
    ) -> Reply {
        let zxid = self.inject_stale_header_zxid(ctx, conn).unwrap_or(ctx.last_processed);
        let PendingRequest { xid, op, received_at, .. } = *waiting;

        let took_us = ctx.now.mono.0.saturating_sub(received_at.0);
        if xid != XID_PING {
            record_latency(ctx.stats, took_us);
        }
        if let Some(connection) = self.connections.get_mut(&conn) {
            ctx.stats.packets_sent += 1;
            connection.stats.record_reply(xid, op, ctx.now.mono, took_us);
            connection.last_xid = xid;
            connection.last_zxid = zxid;
        }
        Reply { xid, op, zxid, body }
    }

    /// Encodes and sends a reply.
    pub(super) fn send_reply(&mut self, conn: ConnId, reply: Reply, out: &mut Output<Effect>) {
        let Reply { xid, op, zxid, body } = reply;
        let result = match body {
            ReplyBody::Ready(result) => result,
            // Its watch has been set already, and may have fired since.
            ReplyBody::Unexecuted(it) => {
                let outcome = self.read(conn, &it.request, it.identity_count, &it.database);
                outcome.result.map_err(ErrorCode::to_wire)
            }
        };
        let (error, response) = match result {
            Ok(response) => (0, response),
            Err(code) => (code, Response::Empty),
        };

        let session = self.session_of(conn);
        out.event(|| Event::Replied { session, xid, op, zxid, error });
        self.push_output(conn, reply_message(xid, zxid, error, &response), out);
    }
}

/// Returns whether `request` is the write that produced a transaction of the same session.
fn is_write_of(request: &PendingRequest, header: &TxnHeader, applied: &Applied) -> bool {
    // The transaction that expires a session has the xid 0, which a client may use too.
    let is_expiry = applied.op == OpCode::CloseSession && request.op != applied.op.to_wire();
    request.xid == header.cxid && matches!(request.wait_reason, WaitReason::Commit) && !is_expiry
}

fn write_response(applied: &Applied) -> Result<Response, i32> {
    if applied.error == 0 { Ok(applied.result.clone()) } else { Err(applied.error) }
}

fn record_latency(stats: &mut Stats, latency_us: u64) {
    let first = stats.requests == 0;
    stats.requests += 1;
    stats.latency_min_us = if first { latency_us } else { stats.latency_min_us.min(latency_us) };
    stats.latency_max_us = stats.latency_max_us.max(latency_us);
    stats.latency_total_us = stats.latency_total_us.saturating_add(latency_us);
}
