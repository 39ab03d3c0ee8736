//! The client handshake, which creates a session, resumes one, or rejects the connection.
//!
//! A global session is created by a transaction and revalidated by the leader. Local sessions are
//! handled entirely by this server (see [`super::local`]). Source: ZooKeeper's
//! `ZooKeeperServer.processConnectRequest` and `ReadOnlyZooKeeperServer`.

use alloc::vec::Vec;
use alloc::{format, vec};
use bytes::Bytes;

use super::{
    ClientContext, Clients, RefusalCause, ServiceLevel, SessionParams, SessionState, UpstreamAction,
};
use crate::process::{Effect, Output};
use crate::reason::Reason;
use crate::request::{Origin, Request};
use crate::trace::Event;
use crate::tree::Database;
use crate::types::{ConnId, Now, SessionId, Xid};
use crate::wire::client::{self, ConnectRequest, ConnectResponse, OpCode};
use crate::wire::quorum::{RevalidateReply, RevalidateRequest};

/// The session id that asks for a new session in a request, and reports expiry in a response.
const NO_SESSION: SessionId = SessionId(0);

/// Whether a handshake created its session or resumed an existing one.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Attachment {
    New,
    Resumed,
}

impl Clients {
    /// Handles a connection's first frame, which asks for a new session or resumes one.
    pub(super) fn on_connect(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        frame: Bytes,
    ) -> Vec<UpstreamAction> {
        let request = match ConnectRequest::decode(frame) {
            Ok(request) if self.service == ServiceLevel::None => {
                self.reject_unavailable(conn, request.session, Reason::NotServing, ctx.out);
                return Vec::new();
            }
            Ok(request) => request,
            Err(_) => {
                self.record_refusal(conn, RefusalCause::Malformed);
                self.reject_connection(conn, Reason::MalformedConnect, ctx.out);
                return Vec::new();
            }
        };

        if self.service == ServiceLevel::ReadOnly && request.read_only != Some(true) {
            self.reject_unavailable(conn, request.session, Reason::ReadOnly, ctx.out);
            return Vec::new();
        }
        if request.last_zxid_seen > ctx.last_processed {
            // The client has seen a later zxid, so reads from this server would go back in time.
            let cause = RefusalCause::LaterZxid {
                client: request.last_zxid_seen,
                server: ctx.last_processed,
            };
            self.record_session_refusal(conn, request.session, cause);
            self.reject_connection(conn, Reason::ClientAhead, ctx.out);
            return Vec::new();
        }

        let timeout_ms = request.timeout_ms.clamp(self.min_timeout_ms, self.max_timeout_ms);
        let supports_read_only = request.read_only.is_some();
        if request.session == NO_SESSION {
            let session = self.allocate_session_id(ctx.now, ctx.database);
            return self.start_session(
                ctx,
                conn,
                SessionParams { session, timeout_ms, supports_read_only },
            );
        }

        let params = SessionParams { session: request.session, timeout_ms, supports_read_only };
        let password = request.password.unwrap_or_default();
        if !self.passwords.accepts(params.session, &password) {
            let what = format!("resuming session {}", params.session);
            self.record_failure(conn, &what, "wrong password", ctx.out);
            self.send_expired(ctx, conn, supports_read_only);
            self.disconnect(conn, ctx.out);
            return Vec::new();
        }
        self.resume_session(ctx, conn, params)
    }

    /// Handles the leader's reply to a REVALIDATE request.
    ///
    /// If the client connected more than once, only the last reply counts. Its requests must reach
    /// the leader after the last REVALIDATE. Otherwise that REVALIDATE could take session ownership
    /// back from the client's next server and let a stale request through.
    pub(crate) fn on_revalidated(&mut self, ctx: &mut ClientContext, reply: &RevalidateReply) {
        let Some(left) = self.revalidating.get_mut(&reply.session) else { return };
        *left -= 1;
        if *left > 0 {
            return;
        }
        self.revalidating.remove(&reply.session);

        let Some((conn, params)) = self.take_pending_handshake(reply.session) else { return };
        if reply.valid {
            self.attach(ctx, conn, params, Attachment::Resumed);
        } else {
            self.reject_expired(ctx, conn, params);
        }
    }

    /// Disconnects the client whose session waits to be revalidated by this server itself, which
    /// has lost contact with its quorum.
    pub(crate) fn refuse_revalidation(&mut self, session: SessionId, out: &mut Output<Effect>) {
        self.revalidating.remove(&session);
        if let Some(conn) = self.attaching.get(&session).copied() {
            self.reject_unavailable(conn, session, Reason::NoContact, out);
        }
    }

    /// Starts a new session. A global session needs a transaction; a local session does not.
    fn start_session(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        params: SessionParams,
    ) -> Vec<UpstreamAction> {
        let SessionParams { session, timeout_ms, .. } = params;
        if self.creates_local_sessions() {
            self.local.add(session, timeout_ms, ctx.now.mono);
            ctx.out.event(|| Event::LocalSessionBegun { session, timeout_ms });
            self.attach(ctx, conn, params, Attachment::New);
            return Vec::new();
        }
        self.attaching.insert(session, conn);
        let Some(connection) = self.connections.get_mut(&conn) else { return Vec::new() };
        connection.session_state = SessionState::Creating(params);
        vec![self.create_session(session, timeout_ms)]
    }

    /// Resumes an existing session, which may have been created on another server.
    fn resume_session(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        params: SessionParams,
    ) -> Vec<UpstreamAction> {
        let SessionParams { session, timeout_ms, .. } = params;
        if self.local.is_alive(session) {
            self.local.touch(session, timeout_ms, ctx.now.mono);
            self.attach(ctx, conn, params, Attachment::Resumed);
            return Vec::new();
        }

        if self.service == ServiceLevel::ReadOnly {
            if self.is_known_expired(session, ctx.database) {
                self.reject_expired(ctx, conn, params);
                return Vec::new();
            }
            self.reject_unavailable(conn, session, Reason::NoLeader, ctx.out);
            return Vec::new();
        }

        // Close the session's older connections. A delayed request on one of them must not follow
        // the REVALIDATE, or the leader would treat it as the client's next request.
        let opened = self.by_session.get(&session).copied();
        for older in self.attaching.remove(&session).into_iter().chain(opened) {
            self.disconnect(older, ctx.out);
        }

        self.attaching.insert(session, conn);
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.session_state = SessionState::Revalidating(params);
        }
        *self.revalidating.entry(session).or_default() += 1;
        vec![UpstreamAction::Revalidate(RevalidateRequest { session, timeout_ms })]
    }

    /// Builds the createSession request for a global session.
    pub(super) fn create_session(&self, session: SessionId, timeout_ms: i32) -> UpstreamAction {
        UpstreamAction::Submit(Request {
            session,
            cxid: Xid(0),
            op: OpCode::CreateSession,
            body: client::Request::CreateSession { timeout_ms }.encode(),
            auth: Vec::new(),
            origin: Origin::ClientOf(self.me),
        })
    }

    pub(super) fn on_session_created(&mut self, ctx: &mut ClientContext, session: SessionId) {
        if let Some((conn, params)) = self.take_pending_handshake(session) {
            self.attach(ctx, conn, params, Attachment::New);
        }
    }

    fn take_pending_handshake(&mut self, session: SessionId) -> Option<(ConnId, SessionParams)> {
        let conn = self.attaching.remove(&session)?;
        match self.connections.get(&conn)?.session_state {
            SessionState::Creating(params) | SessionState::Revalidating(params) => {
                Some((conn, params))
            }
            SessionState::New | SessionState::Open(_) => None,
        }
    }

    /// Completes the handshake: binds the session to `conn`, closes its older connection, and sends
    /// the response.
    fn attach(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        params: SessionParams,
        attachment: Attachment,
    ) {
        let SessionParams { session, timeout_ms, supports_read_only } = params;
        if let Some(older) = self.by_session.get(&session).copied() {
            self.disconnect(older, ctx.out);
        }

        let renewed = attachment == Attachment::Resumed;
        if let Some(connection) = self.connections.get_mut(&conn) {
            // On a lagging server, the session's createSession can end a revalidation.
            let is_resumed =
                renewed || matches!(connection.session_state, SessionState::Revalidating(_));
            connection.needs_sync = is_resumed && self.precautions.syncs_on_resume;
            connection.session_state = SessionState::Open(params);
            connection.stats.established = ctx.now.wall;
            connection.stats.last_op = Some(OpCode::CreateSession.to_wire());
            connection.stats.last_cxid = Some(Xid(0));
            connection.stats.last_reply_ms = ctx.now.mono.as_ms();
        }
        self.by_session.insert(session, conn);
        self.watch_timeout(params);
        ctx.out.event(|| Event::SessionAttached { session, conn, timeout_ms, renewed });

        let response = ConnectResponse {
            protocol_version: 0,
            timeout_ms,
            session,
            password: Some(Bytes::copy_from_slice(&self.passwords.password(session))),
            read_only: if supports_read_only {
                Some(self.service == ServiceLevel::ReadOnly)
            } else {
                None
            },
        };
        self.send(ctx, conn, response.encode());
        self.resume(conn, ctx.out);
    }

    /// Sends a session-expired response and closes the connection.
    fn reject_expired(&mut self, ctx: &mut ClientContext, conn: ConnId, params: SessionParams) {
        self.send_expired(ctx, conn, params.supports_read_only);
        self.record_session_refusal(conn, params.session, RefusalCause::SessionExpired);
        self.reject_connection(conn, Reason::SessionEnded, ctx.out);
    }

    /// Closes a connection that the server cannot serve in its current state.
    pub(super) fn reject_unavailable(
        &mut self,
        conn: ConnId,
        session: SessionId,
        why: Reason,
        out: &mut Output<Effect>,
    ) {
        let cause = RefusalCause::Unavailable(why.message(&[]).text);
        self.record_session_refusal(conn, session, cause);
        self.reject_connection(conn, why, out);
    }

    fn send_expired(&mut self, ctx: &mut ClientContext, conn: ConnId, supports_read_only: bool) {
        let response = ConnectResponse {
            protocol_version: 0,
            timeout_ms: 0,
            session: NO_SESSION,
            password: Some(Bytes::from_static(&[0; 16])),
            read_only: if supports_read_only { Some(false) } else { None },
        };
        self.send(ctx, conn, response.encode());
    }

    /// Discards the state of a registered connection, and then refuses it.
    fn reject_connection(&mut self, conn: ConnId, why: Reason, out: &mut Output<Effect>) {
        self.on_disconnected(conn, out);
        self.refuse(conn, why, out);
    }

    /// Reports the refusal and closes the socket, without discarding the connection's state.
    pub(super) fn refuse(&mut self, conn: ConnId, why: Reason, out: &mut Output<Effect>) {
        out.milestone(Event::ClientRefused { conn, why: why.message(&[]) });
        out.push(Effect::Disconnect { conn });
    }

    /// Allocates a session id. The first id after startup is derived from the clock, with the
    /// server id in the top byte.
    fn allocate_session_id(&mut self, now: Now, database: &Database) -> SessionId {
        let first = || {
            // The low 40 bits of the time go below the server id, above a 16-bit counter.
            let clock = ((now.wall.0.cast_unsigned() << 24) >> 8) & 0x00ff_ffff_ffff_ffff;
            SessionId(clock.cast_signed() | (self.me.0 << 56))
        };
        let next = |session: SessionId| SessionId(session.0.wrapping_add(1));

        let mut session = self.last_session.map_or_else(first, next);
        // Skip ids that are in use, because the clock may have been set back since the last start.
        while database.sessions.contains_key(&session) || is_reserved(session) {
            session = next(session);
        }
        self.last_session = Some(session);
        session
    }
}

/// Returns whether the id is reserved: 0 requests a new session, and `i64::MIN` marks container
/// znodes.
fn is_reserved(session: SessionId) -> bool {
    session == NO_SESSION || session.0 == i64::MIN
}
