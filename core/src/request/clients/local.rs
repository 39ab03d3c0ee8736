//! Local sessions, which exist on one server only and need no transaction to create or close.
//!
//! All sessions are local in read-only mode, because there is no leader. With
//! `localSessionsEnabled`, all new sessions are local (ZOOKEEPER-1147). Local sessions cannot own
//! ephemeral znodes and end when the server leaves its role. A local session that creates an
//! ephemeral znode can first be upgraded to a global session with the same id. Source: ZooKeeper's
//! `ReadOnlyZooKeeperServer`, `ReadOnlyRequestProcessor`, `LearnerSessionTracker` and
//! `QuorumZooKeeperServer.checkUpgradeSession`.

use alloc::vec::Vec;

use super::{ClientContext, Clients, ServiceLevel, SessionParams, UpstreamAction};
use crate::process::{Effect, Output};
use crate::trace::Event;
use crate::tree::Database;
use crate::types::{ConnId, MonoTime, SessionId};
use crate::wire::client::{CreateMode, CreateRequest, ErrorCode, MultiOp, OpCode, Request};

impl Clients {
    /// Enters read-only mode, which accepts only clients that allow a read-only server.
    pub(crate) fn start_read_only(&mut self) {
        self.service = ServiceLevel::ReadOnly;
    }

    /// Returns whether the server is in read-only mode.
    pub(crate) fn is_read_only(&self) -> bool {
        self.service == ServiceLevel::ReadOnly
    }

    /// Returns the earliest time at which a local session may expire, or the connection of a closed
    /// session may time out.
    pub(crate) fn deadline(&self) -> Option<MonoTime> {
        self.closing.values().copied().chain(self.local.deadline()).min()
    }

    /// Runs the timers of [`Clients::deadline`]. Returns the local sessions that have expired.
    pub(crate) fn expire_local(
        &mut self,
        now: MonoTime,
        out: &mut Output<Effect>,
    ) -> Vec<SessionId> {
        self.close_timed_out(now, out);

        let expired = self.local.expire(now);
        for session in expired.iter().copied() {
            self.local.remove(session);
            out.milestone(Event::LocalSessionEnded { session, expired: true });
            if let Some(conn) = self.by_session.get(&session).copied() {
                self.disconnect(conn, out);
            }
        }
        expired
    }

    /// Returns whether new sessions are created as local sessions.
    pub(super) fn creates_local_sessions(&self) -> bool {
        self.service == ServiceLevel::ReadOnly || self.sessions.local
    }

    /// Returns the number of local sessions.
    pub(crate) fn local_count(&self) -> usize {
        self.local.count()
    }

    /// Returns whether an unknown session can be declared expired without asking a leader. A server
    /// learns of a global session before its client does, so an unknown id allocated by this server
    /// has expired. With local sessions enabled, every unknown session counts as expired, as in
    /// ZooKeeper.
    pub(super) fn is_known_expired(&self, session: SessionId, database: &Database) -> bool {
        let is_lost = self.sessions.local || session.is_created_by(self.me);
        is_lost && !database.sessions.contains_key(&session)
    }

    /// Rejects writes in read-only mode, and ephemeral creates by a local session that cannot be
    /// upgraded. Passes all other requests through.
    pub(super) fn admit(
        &self,
        op: i32,
        is_local: bool,
        decoded: Result<Request, ErrorCode>,
    ) -> Result<Request, ErrorCode> {
        let needs_leader = OpCode::from_wire(op).is_some_and(needs_leader);
        if self.service == ServiceLevel::ReadOnly && needs_leader {
            return Err(ErrorCode::NotReadOnly);
        }
        if is_local && !self.sessions.upgrades && decoded.as_ref().is_ok_and(creates_ephemeral) {
            return Err(ErrorCode::EphemeralOnLocalSession);
        }
        decoded
    }

    /// Upgrades a local session to a global session.
    pub(super) fn upgrade(
        &mut self,
        ctx: &mut ClientContext,
        params: SessionParams,
    ) -> UpstreamAction {
        let SessionParams { session, timeout_ms, .. } = params;
        self.local.remove(session);
        self.watch_timeout(params);
        ctx.out.event(|| Event::LocalSessionUpgraded { session });
        self.create_session(session, timeout_ms)
    }

    /// Removes a local session after its closeSession request has been answered.
    pub(super) fn close_local_session(&mut self, ctx: &mut ClientContext, conn: ConnId) {
        let session = self.session_of(conn);
        self.local.remove(session);
        ctx.out.event(|| Event::LocalSessionEnded { session, expired: false });
        self.close_after_output(ctx.now.mono, conn, ctx.out);
    }
}

/// Returns whether the request creates an ephemeral znode.
pub(super) fn creates_ephemeral(request: &Request) -> bool {
    let is_ephemeral = |create: &CreateRequest| {
        CreateMode::from_wire(create.flags).is_some_and(CreateMode::is_ephemeral)
    };
    match request {
        Request::Create(create) | Request::Create2(create) => is_ephemeral(create),
        Request::Multi(parts) => parts.iter().any(|part| match part {
            MultiOp::Create(create) | MultiOp::Create2(create) => is_ephemeral(create),
            _ => false,
        }),
        _ => false,
    }
}

/// Returns whether a read-only server must reject the operation. This includes sync, because only a
/// leader knows which transactions are committed.
fn needs_leader(op: OpCode) -> bool {
    let ends_session = op == OpCode::CloseSession;
    let is_other_write = matches!(op, OpCode::Sync | OpCode::Check | OpCode::DeleteContainer);
    !ends_session && (op.is_write() || is_other_write)
}
