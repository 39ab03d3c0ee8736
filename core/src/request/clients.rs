//! Client connections: session attachment, request queues and ordered replies.
//!
//! Each connection receives replies in request order. A read waits for the session's earlier
//! writes, and a watch notification is sent before any reply that could reflect its change. Source:
//! ZooKeeper's `CommitProcessor`, `FinalRequestProcessor` and `ZooKeeperServer`. The leader
//! validates writes and expires sessions, except those in `local`. See `handshake` for session
//! establishment and `backpressure` for throttling.

mod auth;
mod backpressure;
mod bugs;
mod handshake;
mod inspect;
mod local;
mod refusals;

use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;
use core::iter;

use self::auth::NonceGenerator;
use self::backpressure::Backpressure;
use self::handshake::refuse;
pub use self::refusals::{Refusal, RefusalCause};
use crate::config::{AuthConfig, Config, FeatureFlags, Membership, SessionConfig};
use crate::conn_map::ConnMap;
use crate::process::{Effect, Output};
use crate::reason::Reason;
use crate::request::acl::{AclChecker, initial_identities};
use crate::request::read::{ReadContext, ReadOutcome, estimate_reply_size, read, read_cost};
use crate::request::sasl::Exchange;
use crate::request::sessions::SessionTracker;
use crate::request::{Origin, Request};
use crate::sorted::{SortedMap, SortedSet};
use crate::trace::Event;
use crate::tree::acl_cache::READ;
use crate::tree::apply::Applied;
use crate::tree::watch::{TriggeredWatch, Watch, WatchTable};
use crate::tree::{Database, PageMap};
use crate::txn::{Id, TxnHeader};
use crate::types::{ConnId, MonoTime, Now, ServerId, SessionId, Xid, Zxid};
use crate::view::{ClientView, ConnectionStats, Stats};
use crate::wire::client::{
    self, AddWatchMode, ErrorCode, OpCode, RequestError, RequestHeader, Response, encode_event,
    reply_message,
};
use crate::wire::client::{WatcherEvent, WatcherType, XID_PING};
use crate::wire::message::Message;
use crate::wire::quorum::RevalidateRequest;

#[doc(hidden)]
pub use crate::compat::request_clients::*;

/// The zxid (-1) sent in replies and notifications that have no zxid.
const NO_ZXID: Zxid = Zxid(u64::MAX);

/// The server state needed to process client requests.
pub struct ClientContext<'a> {
    /// The current monotonic and wall-clock time.
    pub now: Now,
    /// The applied database state.
    pub database: &'a Database,
    /// The last zxid to report to clients.
    pub last_processed: Zxid,
    /// Switches for injecting client-facing bugs.
    pub rules: ClientRules,
    /// The server's request and packet statistics.
    pub stats: &'a mut Stats,
    /// The output buffer for effects.
    pub out: &'a mut Output<Effect>,
}

/// Client-facing correctness switches. All are true unless a bug is injected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientRules {
    /// Whether a transaction's watch notifications are sent before its reply.
    pub events_first: bool,
    /// Whether `setWatches` notifies the client of changes it missed while disconnected.
    pub tells_missed: bool,
    /// Whether reply headers carry the last applied zxid instead of the client's own last zxid.
    pub last_applied: bool,
}

/// An action that the server's current role must take for a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UpstreamAction {
    /// Forward a write or sync to the leader.
    Submit(Request),
    /// Ask the leader whether an existing session is still valid.
    Revalidate(RevalidateRequest),
    /// Touch the session, with its timeout in milliseconds.
    Touch(SessionId, i32),
    /// The client is closing a local session.
    EndLocal(SessionId),
}

/// All client connections of one server.
#[derive(Clone, Debug, Hash)]
pub struct Clients {
    me: ServerId,
    min_timeout_ms: i32,
    max_timeout_ms: i32,
    max_per_address: u32,
    rules: FeatureFlags,
    sessions: SessionConfig,
    super_digest: Option<String>,
    auth_config: AuthConfig,
    ensemble_names: Option<SortedSet<String>>,
    /// `None` until the driver supplies a key; SASL logins fail without one.
    nonces: Option<NonceGenerator>,
    service: ServiceLevel,
    connections: ConnMap<Connection>,
    /// The number of connections per IP address.
    by_address: PageMap<Arc<str>, u32>,
    by_session: PageMap<SessionId, ConnId>,
    /// Connections whose session is being created or revalidated.
    attaching: PageMap<SessionId, ConnId>,
    /// The number of unanswered REVALIDATE requests per session.
    revalidating: SortedMap<SessionId, u32>,
    /// The local sessions, which only this server knows.
    local: SessionTracker,
    watches: WatchTable,
    /// The count and total size of unanswered requests across all connections.
    outstanding: usize,
    outstanding_bytes: u64,
    /// Whether any connection is throttled by the global limits instead of its own queue.
    throttled: bool,
    /// The most recently allocated session id, if any.
    last_session: Option<SessionId>,
    /// The refusals that the driver has not taken yet, or `None` if it does not take them.
    refusals: Option<Vec<Refusal>>,
    #[cfg(feature = "audit")]
    pub(crate) audit: super::audit::Audit,
}

/// The level of service that the server currently offers to clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
enum ServiceLevel {
    /// The server is not serving clients.
    None,
    /// The server serves reads from its local state while looking for a leader.
    ReadOnly,
    /// The server serves reads and writes.
    Full,
}

#[derive(Clone, Debug, Hash)]
struct Connection {
    remote: String,
    /// The identities in authentication order, followed by the IP address. Never shrinks.
    auth: Vec<Id>,
    sasl: Exchange,
    session_state: SessionState,
    waiting: VecDeque<PendingRequest>,
    backpressure: Backpressure,
    received: u64,
    sent: u64,
    last_xid: Xid,
    last_zxid: Zxid,
    times: ConnectionStats,
}

/// The state of a connection's session handshake.
#[derive(Clone, Copy, Debug, Hash)]
enum SessionState {
    New,
    /// The createSession transaction is pending.
    Creating(SessionParams),
    /// Waiting for the leader to revalidate the session.
    Revalidating(SessionParams),
    Open(SessionParams),
}

#[derive(Clone, Copy, Debug, Hash)]
struct SessionParams {
    session: SessionId,
    timeout_ms: i32,
    /// Clients before 3.4 send no read-only flag and expect none.
    supports_read_only: bool,
}

/// A request that has not been answered yet.
#[derive(Clone, Debug, Hash)]
struct PendingRequest {
    xid: Xid,
    op: i32,
    received_at: MonoTime,
    /// The approximate memory used by the request and its future reply, in bytes.
    size: u64,
    /// The number of identities that the connection had when the request arrived.
    identity_count: usize,
    wait_reason: WaitReason,
}

#[derive(Clone, Debug, Hash)]
enum WaitReason {
    /// Waiting for the request's transaction to commit.
    Commit,
    /// Waiting for the leader's reply to the sync.
    Sync(Response),
    /// Waiting only for earlier requests on the same connection.
    EarlierRequests(Result<client::Request, ErrorCode>),
}

impl Clients {
    /// Creates an empty connection table.
    pub fn new(config: &Config, membership: &Membership) -> Clients {
        Clients {
            me: membership.me,
            min_timeout_ms: config.min_session_timeout_ms,
            max_timeout_ms: config.max_session_timeout_ms,
            max_per_address: config.max_client_cnxns,
            rules: config.rules,
            sessions: SessionConfig {
                local: config.sessions.local && membership.ensemble.is_some(),
                ..config.sessions
            },
            super_digest: config.super_digest.clone(),
            auth_config: config.proofs.clone(),
            ensemble_names: config.ensemble_names.clone(),
            nonces: None,
            service: ServiceLevel::None,
            connections: ConnMap::default(),
            by_address: PageMap::new(),
            by_session: PageMap::new(),
            attaching: PageMap::new(),
            revalidating: SortedMap::new(),
            local: SessionTracker::new(config.tick_time_ms, iter::empty(), MonoTime(0)),
            watches: WatchTable::default(),
            outstanding: 0,
            outstanding_bytes: 0,
            throttled: false,
            last_session: None,
            refusals: None,
            #[cfg(feature = "audit")]
            audit: super::audit::Audit::default(),
        }
    }

    /// Returns whether the server is serving both reads and writes.
    pub fn is_serving(&self) -> bool {
        self.service == ServiceLevel::Full
    }

    /// Starts serving reads and writes.
    pub fn start_serving(&mut self) {
        self.service = ServiceLevel::Full;
    }

    /// Stops serving and disconnects all clients, which then reconnect to any available server.
    pub fn stop_serving(&mut self, out: &mut Output<Effect>) {
        self.service = ServiceLevel::None;
        #[cfg(feature = "audit")]
        self.audit.abandon_pending();
        self.by_session.clear();
        self.local.clear();
        self.attaching.clear();
        self.revalidating.clear();
        self.watches = WatchTable::default();
        self.outstanding = 0;
        self.outstanding_bytes = 0;
        self.throttled = false;
        self.by_address.clear();
        for (&conn, _) in core::mem::take(&mut self.connections).iter() {
            out.push(Effect::Disconnect { conn });
        }
    }

    /// Returns the number of registered watches.
    pub fn watch_count(&self) -> u64 {
        self.watches.count()
    }

    /// Returns the number of unanswered requests.
    pub fn outstanding(&self) -> u64 {
        self.outstanding as u64
    }

    /// Returns a summary of each connection for monitoring.
    pub fn view(&self) -> Vec<ClientView> {
        self.connections
            .iter()
            .map(|(conn, connection)| self.connection_view(*conn, connection))
            .collect()
    }

    /// Registers a new client connection. `subject` is the subject of its TLS certificate.
    pub fn on_connected(
        &mut self,
        conn: ConnId,
        remote: String,
        subject: Option<String>,
        out: &mut Output<Effect>,
    ) {
        let address = remote_host(&remote);
        let same = self.by_address.get(address).copied().unwrap_or(0);
        if self.max_per_address > 0 && same >= self.max_per_address {
            self.record_refusal(conn, RefusalCause::TooManyConnections);
            refuse(conn, Reason::TooManyConnections, out);
            return;
        }
        self.by_address.insert(address.into(), same + 1);
        let auth = initial_identities(address, subject, self.auth_config.x509_super.as_deref());
        let connection = Connection {
            remote,
            auth,
            sasl: Exchange::default(),
            session_state: SessionState::New,
            waiting: VecDeque::new(),
            backpressure: Backpressure::default(),
            received: 0,
            sent: 0,
            last_xid: Xid(0),
            last_zxid: Zxid::ZERO,
            times: ConnectionStats::default(),
        };
        self.connections.insert(conn, connection);
    }

    /// Removes a closed connection. Its session stays alive until it times out.
    pub fn on_disconnected(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        let Some(connection) = self.connections.remove(&conn) else { return };
        let address = remote_host(&connection.remote);
        match self.by_address.get_mut(address) {
            Some(same @ 2..) => *same -= 1,
            _ => _ = self.by_address.remove(address),
        }
        self.discard_pending(&connection, out);
        let (map, params) = match connection.session_state {
            SessionState::New => return,
            SessionState::Creating(params) | SessionState::Revalidating(params) => {
                (&mut self.attaching, params)
            }
            SessionState::Open(params) => (&mut self.by_session, params),
        };
        if map.get(&params.session) == Some(&conn) {
            map.remove(&params.session);
        }
        self.watches.remove_conn(conn);
    }

    /// Handles a complete frame from a client.
    pub fn on_frame(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        frame: Bytes,
    ) -> Vec<UpstreamAction> {
        let Some(connection) = self.connections.get_mut(&conn) else { return Vec::new() };
        connection.received += 1;
        ctx.stats.packets_received += 1;
        match connection.session_state {
            SessionState::New => self.on_connect(ctx, conn, frame),
            // Frames are held back until the session is established.
            SessionState::Creating(_) | SessionState::Revalidating(_) => Vec::new(),
            SessionState::Open(params) => self.on_request(ctx, conn, params, frame),
        }
    }

    /// Returns whether [`Clients::on_applied`] needs the changes of the next transaction.
    pub(crate) fn needs_changes(&self) -> bool {
        #[cfg(feature = "audit")]
        if self.audit.is_on {
            return true;
        }
        !self.watches.is_empty()
    }

    /// Fires the watches of an applied transaction, then replies to the requesting client.
    pub fn on_applied(&mut self, ctx: &mut ClientContext, header: &TxnHeader, applied: &Applied) {
        #[cfg(feature = "audit")]
        self.audit.on_applied(header, applied);
        if self.inject_reply_before_events(ctx, header, applied) {
            return;
        }
        self.fire_watches(ctx, header.zxid, applied);
        self.reply_to_write(ctx, header, applied);
    }

    fn reply_to_write(&mut self, ctx: &mut ClientContext, header: &TxnHeader, applied: &Applied) {
        if applied.op == OpCode::CreateSession {
            self.on_session_created(ctx, header.session);
            return;
        }
        let Some(conn) = self.by_session.get(&header.session).copied() else { return };
        let asked = self.dequeue_write(conn, header);
        // On SessionMoved, close the old connection without replying.
        if applied.error == ErrorCode::SessionMoved.to_wire() {
            if asked.is_some() {
                self.record_refusal(conn, RefusalCause::SessionMoved);
                self.disconnect(conn, ctx.out);
            }
            return;
        }
        if let Some(waiting) = asked {
            self.reply(ctx, conn, &waiting, write_response(applied));
        }
        if applied.op == OpCode::CloseSession {
            self.disconnect(conn, ctx.out);
            return;
        }
        self.answer_reads(ctx, conn);
    }

    /// Replies to the session's oldest sync, once all transactions committed before it are applied.
    pub fn on_synced(&mut self, ctx: &mut ClientContext, session: SessionId, cxid: Xid) {
        let Some(conn) = self.by_session.get(&session).copied() else { return };
        let is_match =
            |it: &PendingRequest| it.xid == cxid && matches!(it.wait_reason, WaitReason::Sync(_));
        let waiting = self.dequeue(conn, is_match);
        if let Some(waiting) = waiting
            && let WaitReason::Sync(response) = &waiting.wait_reason
        {
            self.reply(ctx, conn, &waiting, Ok(response.clone()));
        }
        self.answer_reads(ctx, conn);
    }

    fn on_request(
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
        if op == OpCode::Sasl.to_wire() {
            self.on_sasl(ctx, conn, xid, body);
            return upstream;
        }
        if op != OpCode::Auth.to_wire() && self.lacks_required_identity(conn) {
            self.refuse_unauthenticated(ctx, conn, xid, op);
            return upstream;
        }
        let decoded = match client::Request::decode(op, body.clone()) {
            Err(RequestError::Unimplemented { .. }) if OpCode::from_wire(op).is_none() => {
                let code = ErrorCode::Unimplemented.to_wire();
                let reply = reply_message(xid, NO_ZXID, code, &Response::Empty);
                self.send(ctx, conn, reply);
                self.record_refusal(conn, RefusalCause::UnknownOperation(op));
                self.disconnect(conn, ctx.out);
                return upstream;
            }
            // Reject server-internal operations, and `check` outside a multi.
            Ok(
                client::Request::CreateSession { .. }
                | client::Request::DeleteContainer { .. }
                | client::Request::Check(_),
            ) => Err(ErrorCode::Unimplemented),
            Ok(request) => Ok(request),
            Err(error) => Err(error.code()),
        };
        let decoded = self.admit(op, is_local, decoded);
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
        let is_malformed = decoded.is_err();
        let wait_reason = match (&decoded, OpCode::from_wire(op)) {
            (Ok(client::Request::Sync { path }), _) => {
                WaitReason::Sync(Response::Sync { path: path.clone() })
            }
            (Ok(client::Request::CloseSession), _) if is_local => {
                upstream.push(UpstreamAction::EndLocal(session));
                WaitReason::EarlierRequests(decoded)
            }
            (Ok(request), _) if request.op().is_write() => WaitReason::Commit,
            // A write with a malformed body still consumes a zxid.
            (Err(ErrorCode::MarshallingError), Some(op)) if op.is_write() => WaitReason::Commit,
            (Ok(_) | Err(_), _) => WaitReason::EarlierRequests(decoded),
        };
        let Some(connection) = self.connections.get(&conn) else { return upstream };
        let mut size = body.len() as u64;
        if let WaitReason::EarlierRequests(Ok(request)) = &wait_reason
            && !connection.waiting.is_empty()
        {
            size += estimate_reply_size(request, ctx.database);
        }
        if let (WaitReason::Commit | WaitReason::Sync(_), Some(op)) =
            (&wait_reason, OpCode::from_wire(op))
        {
            let (auth, origin) = (connection.auth.clone(), Origin::ClientOf(self.me));
            size += auth.iter().map(Id::encoded_len).sum::<usize>() as u64;
            let request = Request { session, cxid: xid, op, body, auth, origin };
            #[cfg(feature = "audit")]
            self.audit.on_submitted(&request);
            // A ZooKeeper 3.9 leader assigns the previous zxid to a write that it cannot parse, and
            // then stops committing. Send a truncated multi, which returns the same error with a
            // new zxid.
            upstream.push(UpstreamAction::Submit(match is_malformed {
                true => Request { op: OpCode::Multi, body: Bytes::new(), ..request },
                false => request,
            }));
        }
        let (received_at, identity_count) = (ctx.now.mono, connection.auth.len());
        self.enqueue(
            conn,
            PendingRequest { xid, op, received_at, size, identity_count, wait_reason },
        );
        self.answer_reads(ctx, conn);
        upstream
    }

    fn disconnect(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        self.on_disconnected(conn, out);
        out.push(Effect::Disconnect { conn });
    }

    fn fire_watches(&mut self, ctx: &mut ClientContext, zxid: Zxid, applied: &Applied) {
        for change in &applied.changes {
            for same in self.watches.fire(change).chunk_by(|a, b| a.kind == b.kind) {
                self.notify_watchers(ctx, zxid, same);
            }
        }
    }

    /// Sends one event to all its watchers.
    fn notify_watchers(
        &mut self,
        ctx: &mut ClientContext,
        zxid: Zxid,
        watchers: &[TriggeredWatch],
    ) {
        let [TriggeredWatch { kind, path, acl, .. }, ..] = watchers else { return };
        let event = WatcherEvent::new(*kind, path.clone());
        let (kind, frame) = (event.kind, encode_event(zxid, &event));
        for &TriggeredWatch { conn, .. } in watchers {
            // Notify only connections that have READ permission (as in ZooKeeper 3.9.2 and later).
            if self.acl_checker(conn).check_acl(acl.as_deref().unwrap_or_default(), READ).is_ok() {
                let session = self.session_of(conn);
                ctx.out.event(|| Event::WatchFired { session, kind, path: path.clone(), zxid });
                self.send(ctx, conn, frame.clone());
            }
        }
    }

    /// Dequeues the connection's oldest request if it is the write that produced this transaction.
    fn dequeue_write(&mut self, conn: ConnId, header: &TxnHeader) -> Option<PendingRequest> {
        let is_match = |it: &PendingRequest| {
            it.xid == header.cxid && matches!(it.wait_reason, WaitReason::Commit)
        };
        let waiting = self.dequeue(conn, is_match)?;
        self.connections.get_mut(&conn)?.last_zxid = header.zxid;
        Some(waiting)
    }

    /// Answers all queued reads that are not blocked by an earlier write.
    fn answer_reads(&mut self, ctx: &mut ClientContext, conn: ConnId) {
        let is_read = |waiting: &PendingRequest| {
            matches!(waiting.wait_reason, WaitReason::EarlierRequests(_))
        };
        while let Some(waiting) = self.dequeue(conn, is_read) {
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
        let context = ReadContext { session, auth: &auth, rules: self.rules };
        let ReadOutcome { result, watches } = read(request, &context, ctx.database);
        for watch in watches {
            self.watches.add(watch, conn);
        }
        result
    }

    /// Handles a watch management request. Returns `None` for any other request.
    fn handle_watch_request(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        request: &client::Request,
    ) -> Option<Result<Response, ErrorCode>> {
        let watches = &mut self.watches;
        let done =
            |found: bool| if found { Ok(Response::Empty) } else { Err(ErrorCode::NoWatcher) };
        let missed = match request {
            client::Request::SetWatches(set) if ctx.inject_lost_events(watches, set, conn) => {
                Vec::new()
            }
            client::Request::SetWatches(set) => watches.set_watches(set, &ctx.database.tree, conn),
            client::Request::SetWatches2(set) => {
                watches.set_watches2(set, &ctx.database.tree, conn)
            }
            client::Request::AddWatch { path, mode } => {
                let watch = match AddWatchMode::from_wire(*mode) {
                    Some(AddWatchMode::Persistent) => Watch::Persistent(path.clone()),
                    Some(AddWatchMode::PersistentRecursive) => Watch::Recursive(path.clone()),
                    None => return Some(Err(ErrorCode::MarshallingError)),
                };
                watches.add(watch, conn);
                return Some(Ok(Response::Code(ErrorCode::Ok.to_wire())));
            }
            client::Request::CheckWatches { path, kind } => {
                let found = |kind| done(watches.contains(path, kind, conn));
                return Some(watcher_type(*kind).and_then(found));
            }
            client::Request::RemoveWatches { path, kind } => {
                let found = |kind| done(watches.remove(path, kind, conn));
                return Some(watcher_type(*kind).and_then(found));
            }
            _ => return None,
        };
        let tree = &ctx.database.tree;
        for (kind, path) in missed {
            // Missed watch events require READ permission, like live ones (CVE-2026-59739). A
            // deleted znode has no ACL, and `exists` reports its absence to every client.
            let may_read = |znode| self.acl_checker(conn).check(tree, znode, READ).is_ok();
            if tree.get(&path).is_none_or(may_read) {
                // A missed watch event may cover several transactions, so it carries no zxid.
                self.send(ctx, conn, encode_event(NO_ZXID, &WatcherEvent::new(kind, path)));
            }
        }
        Some(Ok(Response::Empty))
    }

    fn reply(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        waiting: &PendingRequest,
        response: Result<Response, i32>,
    ) {
        let zxid = self.inject_stale_header_zxid(ctx, conn).unwrap_or(ctx.last_processed);
        let (xid, op) = (waiting.xid, waiting.op);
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
            connection.times.record_reply(xid, op, ctx.now.mono, took_us);
            connection.last_xid = xid;
            connection.last_zxid = zxid;
        }
        self.send(ctx, conn, reply_message(xid, zxid, error, &body));
    }

    fn send(&mut self, ctx: &mut ClientContext, conn: ConnId, message: impl Into<Message>) {
        let message = message.into();
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.sent += 1;
            connection.backpressure.on_sent(message.size());
            ctx.stats.packets_sent += 1;
            ctx.out.push(Effect::Send { conn, message });
        }
    }

    /// Returns the ACL checker for the connection's identities.
    fn acl_checker(&self, conn: ConnId) -> AclChecker<'_> {
        let auth = self.connections.get(&conn).map_or(&[][..], |connection| &connection.auth);
        AclChecker { auth, rules: self.rules }
    }

    fn session_of(&self, conn: ConnId) -> SessionId {
        match self.connections.get(&conn).map(|connection| connection.session_state) {
            Some(SessionState::Open(params)) => params.session,
            Some(SessionState::New | SessionState::Creating(_) | SessionState::Revalidating(_))
            | None => SessionId(0),
        }
    }

    fn connection_view(&self, conn: ConnId, connection: &Connection) -> ClientView {
        let params = match connection.session_state {
            SessionState::Open(params) => Some(params),
            SessionState::New | SessionState::Creating(_) | SessionState::Revalidating(_) => None,
        };
        ClientView {
            conn,
            remote: connection.remote.clone(),
            session: params.map(|params| params.session),
            timeout_ms: params.map_or(0, |params| params.timeout_ms),
            outstanding: connection.waiting.len() as u64,
            received: connection.received,
            sent: connection.sent,
            last_xid: connection.last_xid,
            last_zxid: connection.last_zxid,
            watches: self.watches.count_of(conn),
        }
    }
}

fn watcher_type(raw: i32) -> Result<WatcherType, ErrorCode> {
    WatcherType::from_wire(raw).ok_or(ErrorCode::MarshallingError)
}

fn write_response(applied: &Applied) -> Result<Response, i32> {
    if applied.error == 0 { Ok(applied.result.clone()) } else { Err(applied.error) }
}

fn remote_host(remote: &str) -> &str {
    let host = remote.rsplit_once(':').map_or(remote, |(host, _)| host);
    host.trim_start_matches('[').trim_end_matches(']')
}

fn record_latency(stats: &mut Stats, latency_us: u64) {
    let first = stats.requests == 0;
    stats.requests += 1;
    stats.latency_min_us = if first { latency_us } else { stats.latency_min_us.min(latency_us) };
    stats.latency_max_us = stats.latency_max_us.max(latency_us);
    stats.latency_total_us = stats.latency_total_us.saturating_add(latency_us);
}
