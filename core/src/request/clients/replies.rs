//! Answers each session's requests in the order in which they arrived.
//!
//! A write is answered when its transaction is applied, and a read when no earlier request waits.

use super::{ClientContext, Clients, PendingRequest, RefusalCause, WaitReason};
use crate::request::read::{ReadContext, ReadOutcome, read, read_cost};
use crate::trace::Event;
use crate::tree::apply::Applied;
use crate::txn::TxnHeader;
use crate::types::{ConnId, SessionId, Xid};
use crate::view::Stats;
use crate::wire::client::{self, ErrorCode, OpCode, Response, XID_PING, reply_message};

impl Clients {
    /// Fires the watches of an applied transaction, then replies to the requesting client.
    pub fn on_applied(&mut self, ctx: &mut ClientContext, header: &TxnHeader, applied: &Applied) {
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

        if let Some(waiting) = asked {
            // On SessionMoved, close the old connection without replying.
            if applied.error == ErrorCode::SessionMoved.to_wire() {
                self.record_refusal(conn, RefusalCause::SessionMoved);
                self.disconnect(conn, ctx.out);
                return;
            }
            if let Some(connection) = self.connections.get_mut(&conn) {
                connection.last_zxid = header.zxid;
            }
            self.reply(ctx, conn, &waiting, write_response(applied));
        }

        if applied.op == OpCode::CloseSession {
            self.disconnect(conn, ctx.out);
            return;
        }
        self.answer_reads(ctx, session, conn);
    }

    /// Replies to the session's oldest sync, once all transactions committed before it are applied.
    pub fn on_synced(&mut self, ctx: &mut ClientContext, session: SessionId, cxid: Xid) {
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
            && let Some(waiting) = self.dequeue(conn, PendingRequest::is_read)
        {
            let WaitReason::EarlierRequests(request) = &waiting.wait_reason else { break };
            if let (Ok(request), Some(connection)) = (request, self.connections.get_mut(&conn)) {
                connection.backpressure.on_work(read_cost(request, ctx.database));
            }

            let response = match request {
                Ok(request) => self
                    .read(ctx, conn, request, waiting.identity_count)
                    .map_err(ErrorCode::to_wire),
                Err(code) => Err(code.to_wire()),
            };
            let closes = matches!(request, Ok(client::Request::CloseSession));
            self.reply(ctx, conn, &waiting, response);
            if closes {
                self.close_local_session(ctx, conn);
                return;
            }
        }
        self.resume(conn, ctx.out);
    }

    /// Executes a request that needs no leader, with the identities that it arrived with.
    fn read(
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

        let session = self.session_of(conn);
        let auth = self.identities_at_enqueue(conn, identity_count);
        let context = ReadContext { session, auth: &auth, rules: self.features };
        let ReadOutcome { result, watches } = read(request, &context, ctx.database);
        for watch in watches {
            self.watches.add(watch, conn);
        }
        result
    }

    /// Sends the reply to a request, and updates the statistics.
    fn reply(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        waiting: &PendingRequest,
        response: Result<Response, i32>,
    ) {
        let zxid = self.inject_stale_header_zxid(ctx, conn).unwrap_or(ctx.last_processed);
        let xid = waiting.xid;
        let op = waiting.op;
        let (error, body) = match response {
            Ok(body) => (0, body),
            Err(code) => (code, Response::Empty),
        };
        let session = self.session_of(conn);
        ctx.out.event(|| Event::Replied { session, xid, op, zxid, error });

        let took_us = ctx.now.mono.0.saturating_sub(waiting.received_at.0);
        if xid != XID_PING {
            record_latency(ctx.stats, took_us);
        }
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.stats.record_reply(xid, op, ctx.now.mono, took_us);
            connection.last_xid = xid;
            connection.last_zxid = zxid;
        }

        self.send(ctx, conn, reply_message(xid, zxid, error, &body));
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
