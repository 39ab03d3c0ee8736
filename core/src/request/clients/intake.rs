//! Receives the requests of an open session: decodes each, queues it, and passes a write or a sync
//! on to the leader.

use alloc::vec::Vec;
use bytes::Bytes;

use super::{
    ClientContext, Clients, NO_ZXID, PendingRequest, RefusalCause, SessionParams, Stall,
    UpstreamAction, WaitReason, local, old_revisions,
};
use crate::request::{Origin, Request};
use crate::trace::Event;
use crate::txn::Id;
use crate::types::{ConnId, SessionId, Xid};
use crate::wire::client::{self, ErrorCode, OpCode, RequestHeader, Response, reply_message};

/// A request that is ready to be queued.
struct ReceivedRequest {
    session: SessionId,
    /// Whether the session was local when the request arrived.
    is_local: bool,
    xid: Xid,
    op: i32,
    body: Bytes,
    /// The decoded `body`, or the error with which the request will be answered.
    decoded: Result<client::Request, ErrorCode>,
}

impl Clients {
    /// Handles a frame on a connection whose session is open.
    pub(super) fn on_request(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        params: SessionParams,
        frame: Bytes,
    ) -> Vec<UpstreamAction> {
        let session = params.session;
        let is_local = self.local.is_alive(session);
        let mut upstream = Vec::with_capacity(2);
        upstream.extend(self.touch(ctx.now.mono, params));

        let Ok((RequestHeader { xid, op }, body)) = RequestHeader::decode(frame) else {
            self.record_refusal(conn, RefusalCause::Malformed);
            self.disconnect(conn, ctx.out);
            return upstream;
        };

        // Authentication comes first, because a client must be able to obtain a required identity.
        if op == OpCode::Sasl.to_wire() {
            self.on_sasl(ctx, conn, xid, body);
            return upstream;
        }
        if op != OpCode::Auth.to_wire() && self.lacks_required_identity(conn) {
            self.refuse_unauthenticated(ctx, conn, xid, op);
            return upstream;
        }
        if OpCode::from_wire(op).is_none() {
            self.refuse_unknown_operation(ctx, conn, xid, op);
            return upstream;
        }

        let decoded = self.admit(op, is_local, decode_request(op, body.clone()));
        if is_local && decoded.as_ref().is_ok_and(local::creates_ephemeral) {
            upstream.push(self.upgrade(ctx, params));
        }
        let path = || decoded.as_ref().ok().and_then(|request| request.path().cloned());
        ctx.out.event(|| Event::Requested { session, xid, op, path: path() });
        if op == OpCode::Auth.to_wire() {
            match &decoded {
                Ok(client::Request::Auth(auth)) => self.on_auth(ctx, conn, xid, auth),
                Ok(_) | Err(_) => self.refuse_malformed(conn, "addauth", ctx.out),
            }
            return upstream;
        }
        if is_local && matches!(decoded, Ok(client::Request::CloseSession)) {
            upstream.push(UpstreamAction::EndLocal(session));
        }

        let received = ReceivedRequest { session, is_local, xid, op, body, decoded };
        self.queue_request(ctx, conn, received, &mut upstream);
        upstream
    }

    /// Answers an unknown opcode with `Unimplemented`, and closes the connection.
    fn refuse_unknown_operation(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        xid: Xid,
        op: i32,
    ) {
        let code = ErrorCode::Unimplemented.to_wire();
        self.send(ctx, conn, reply_message(xid, NO_ZXID, code, &Response::Empty));
        self.record_refusal(conn, RefusalCause::UnknownOperation(op));
        self.disconnect(conn, ctx.out);
    }

    /// Queues a request behind its session's earlier ones, which keeps the replies in order.
    /// A write or a sync is also added to `upstream`.
    fn queue_request(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        received: ReceivedRequest,
        upstream: &mut Vec<UpstreamAction>,
    ) {
        let ReceivedRequest { session, is_local, xid, op, body, decoded } = received;
        let Some(connection) = self.connections.get(&conn) else { return };
        let is_malformed = decoded.is_err();
        let wait_reason = WaitReason::of(decoded, op, is_local);

        let body_len = body.len();
        let mut size = body_len as u64;
        if old_revisions::estimates_queued_replies(self.revision) && !self.is_idle(connection) {
            size += old_revisions::queued_reply_size(&wait_reason, ctx.database);
        }

        let mut for_leader = None;
        if let WaitReason::Commit | WaitReason::Sync(_) = wait_reason
            && let Some(op) = OpCode::from_wire(op)
        {
            let auth = connection.auth.clone();
            size += auth.iter().map(Id::encoded_len).sum::<usize>() as u64;
            let origin = Origin::ClientOf(self.me);
            let request = Request { session, cxid: xid, op, body, auth, origin };
            #[cfg(feature = "audit")]
            self.audit.on_submitted(&request);
            for_leader = Some(if is_malformed { replace_malformed(request) } else { request });
        }

        let pending = PendingRequest {
            xid,
            op,
            received_at: ctx.now.mono,
            size,
            load: self.load_of(connection, body_len, size),
            is_stalled: self.stall != Stall::None,
            identity_count: connection.auth.len(),
            wait_reason,
        };
        upstream.extend(self.sync_before(conn, session, &pending).map(UpstreamAction::Submit));
        upstream.extend(for_leader.map(UpstreamAction::Submit));
        self.enqueue(conn, pending);
        self.answer_reads(ctx, session, conn);
    }
}

impl WaitReason {
    /// Returns what the reply to a request with the opcode `op` has to wait for.
    fn of(decoded: Result<client::Request, ErrorCode>, op: i32, is_local: bool) -> WaitReason {
        let is_write = OpCode::from_wire(op).is_some_and(OpCode::is_write);
        match &decoded {
            Ok(client::Request::Sync { path }) => {
                WaitReason::Sync(Response::Sync { path: path.clone() })
            }
            Ok(client::Request::CloseSession) if is_local => WaitReason::EarlierRequests(decoded),
            Ok(request) if request.op().is_write() => WaitReason::Commit,
            // A write with a malformed body still consumes a zxid.
            Err(ErrorCode::MarshallingError) if is_write => WaitReason::Commit,
            Ok(_) | Err(_) => WaitReason::EarlierRequests(decoded),
        }
    }
}

/// Decodes a request's body. Rejects server-internal operations, and `check` outside a multi.
fn decode_request(op: i32, body: Bytes) -> Result<client::Request, ErrorCode> {
    match client::Request::decode(op, body) {
        Ok(
            client::Request::CreateSession { .. }
            | client::Request::DeleteContainer { .. }
            | client::Request::Check(_),
        ) => Err(ErrorCode::Unimplemented),
        Ok(request) => Ok(request),
        Err(error) => Err(error.code()),
    }
}

/// Replaces a write that cannot be parsed with a truncated multi, which fails with the same error
/// and a new zxid. A ZooKeeper 3.9 leader would assign the previous zxid to the original, and then
/// stop committing.
fn replace_malformed(request: Request) -> Request {
    Request { op: OpCode::Multi, body: Bytes::new(), ..request }
}
