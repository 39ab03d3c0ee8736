//! Client connections: session attachment, request queues and ordered replies.
//!
//! Each connection receives replies in request order. A read waits for the session's earlier
//! writes, and a watch notification is sent before any reply that could reflect its change. Source:
//! ZooKeeper's `CommitProcessor`, `FinalRequestProcessor` and `ZooKeeperServer`. The leader
//! validates writes and expires sessions, except those in `local`. See `handshake` for session
//! establishment, `intake` and `replies` for the path of a request, `abandoned` for the requests
//! that outlive their connection, and `backpressure`, `deferred` and `turns` for throttling.

mod abandoned;
mod auth;
mod backpressure;
mod bugs;
mod contact;
mod deferred;
mod event_batch;
mod handshake;
mod inspect;
mod intake;
mod large_writes;
mod local;
mod old_revisions;
mod refusals;
mod replies;
mod stall;
mod turns;
mod watches;

use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;
use core::iter;

use self::abandoned::AbandonedRequests;
use self::auth::NonceGenerator;
use self::backpressure::Backpressure;
use self::deferred::DeferredOutput;
use self::large_writes::{Rank, RecentBytes};
pub use self::refusals::{Refusal, RefusalCause};
pub(crate) use self::stall::Stall;
use self::turns::{Load, Turns};
use crate::config::{
    AuthConfig, Config, FeatureFlags, LoadControl, Membership, Precautions, Revision, SessionConfig,
};
use crate::conn_map::ConnMap;
use crate::process::{Effect, Output};
use crate::reason::Reason;
use crate::request::Request;
use crate::request::acl::{AclChecker, initial_identities};
use crate::request::sasl::Exchange;
use crate::request::session_passwords::SessionPasswords;
use crate::request::sessions::SessionTracker;
use crate::sorted::{SortedMap, SortedSet};
use crate::tree::watch::WatchTable;
use crate::tree::{Database, PageMap};
use crate::txn::Id;
use crate::types::{ConnId, MonoTime, Now, ServerId, SessionId, Xid, Zxid};
use crate::view::{ClientView, ConnectionStats, Stats};
use crate::wire::client::{self, ErrorCode, Response};
use crate::wire::message::Message;
use crate::wire::quorum::RevalidateRequest;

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
pub(crate) enum UpstreamAction {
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
    revision: Revision,
    min_timeout_ms: i32,
    max_timeout_ms: i32,
    max_per_address: u32,
    features: FeatureFlags,
    sessions: SessionConfig,
    precautions: Precautions,
    pub(crate) passwords: SessionPasswords,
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
    abandoned: AbandonedRequests,
    /// The connections of closed sessions that still have deferred output, and when each times out.
    closing: SortedMap<ConnId, MonoTime>,
    /// No open global session has a shorter timeout, in milliseconds; see `contact`.
    shortest_timeout_ms: Option<i32>,
    /// The local sessions, which only this server knows.
    local: SessionTracker,
    watches: WatchTable,
    /// The number of unanswered requests, including abandoned ones.
    outstanding: usize,
    load: LoadControl,
    turns: Turns,
    /// The connection to which the current input belongs, if any.
    pub(crate) input_conn: Option<ConnId>,
    pub(crate) stall: Stall,
    /// Whether any connection is paused until the leader is heard from, as in old revisions.
    awaits_leader: bool,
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
    deferred: DeferredOutput,
    backpressure: Backpressure,
    /// Whether this server has expired the session, whose closeSession is not applied yet.
    is_expired: bool,
    /// Whether a sync must precede the next write; see `abandoned`.
    needs_sync: bool,
    /// Whether the connection is in the queue of [`Turns`].
    awaits_turn: bool,
    /// The rank of the connection's next request, while that is a large write that waits.
    large_write: Option<Rank>,
    recent_bytes: RecentBytes,
    received: u64,
    sent: u64,
    last_xid: Xid,
    last_zxid: Zxid,
    stats: ConnectionStats,
}

impl Connection {
    /// Returns the session, once the handshake is complete.
    fn open_session(&self) -> Option<SessionParams> {
        match self.session_state {
            SessionState::Open(params) => Some(params),
            SessionState::New | SessionState::Creating(_) | SessionState::Revalidating(_) => None,
        }
    }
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
    /// The approximate memory used by the request, in bytes.
    size: u64,
    /// What the request counts toward the server-wide limits; see [`turns`].
    load: Load,
    /// Whether the request has arrived during a [`Stall`] that still lasts.
    is_stalled: bool,
    /// The number of identities that the connection had when the request arrived.
    identity_count: usize,
    wait_reason: WaitReason,
}

impl PendingRequest {
    /// Returns whether this server can answer the request without the leader.
    fn is_read(&self) -> bool {
        matches!(self.wait_reason, WaitReason::EarlierRequests(_))
    }
}

#[derive(Clone, Debug, Hash)]
enum WaitReason {
    /// Waiting for the request's transaction to commit.
    Commit,
    /// Waiting for the leader's reply to the sync.
    Sync(Response),
    /// Waiting only for the session's earlier requests.
    EarlierRequests(Result<client::Request, ErrorCode>),
}

impl Clients {
    /// Creates an empty connection table.
    pub(crate) fn new(config: &Config, membership: &Membership) -> Clients {
        let mut clients = Clients {
            me: membership.me,
            revision: config.revision,
            min_timeout_ms: config.min_session_timeout_ms,
            max_timeout_ms: config.max_session_timeout_ms,
            max_per_address: config.max_client_cnxns,
            features: config.features,
            sessions: SessionConfig {
                local: config.sessions.local && membership.ensemble.is_some(),
                ..config.sessions
            },
            precautions: config.precautions,
            passwords: SessionPasswords::Public,
            super_digest: config.super_digest.clone(),
            auth_config: config.auth.clone(),
            ensemble_names: config.ensemble_names.clone(),
            nonces: None,
            service: ServiceLevel::None,
            connections: ConnMap::default(),
            by_address: PageMap::new(),
            by_session: PageMap::new(),
            attaching: PageMap::new(),
            revalidating: SortedMap::new(),
            abandoned: AbandonedRequests::default(),
            closing: SortedMap::new(),
            shortest_timeout_ms: None,
            local: SessionTracker::new(config.tick_time_ms, iter::empty(), MonoTime(0)),
            watches: WatchTable::default(),
            outstanding: 0,
            load: config.load,
            turns: Turns::default(),
            input_conn: None,
            stall: Stall::None,
            awaits_leader: false,
            last_session: None,
            refusals: None,
            #[cfg(feature = "audit")]
            audit: super::audit::Audit::default(),
        };
        clients.update_outstanding_limit(membership);
        clients
    }

    /// Returns whether the server is serving both reads and writes.
    pub(crate) fn is_serving(&self) -> bool {
        self.service == ServiceLevel::Full
    }

    /// Starts serving reads and writes.
    pub(crate) fn start_serving(&mut self) {
        self.service = ServiceLevel::Full;
    }

    /// Stops serving and disconnects all clients, which then reconnect to any available server.
    pub(crate) fn stop_serving(&mut self, out: &mut Output<Effect>) {
        self.service = ServiceLevel::None;
        #[cfg(feature = "audit")]
        self.audit.abandon_pending();

        self.by_session.clear();
        self.local.clear();
        self.attaching.clear();
        self.revalidating.clear();
        self.abandoned = AbandonedRequests::default();
        self.closing.clear();
        self.shortest_timeout_ms = None;
        self.watches = WatchTable::default();
        self.outstanding = 0;
        self.turns.clear();
        self.stall = Stall::None;
        self.awaits_leader = false;

        self.by_address.clear();
        for (&conn, _) in core::mem::take(&mut self.connections).iter() {
            out.push(Effect::Disconnect { conn });
        }
    }

    /// Returns the number of registered watches.
    pub(crate) fn watch_count(&self) -> u64 {
        self.watches.count()
    }

    /// Returns the number of unanswered requests.
    pub(crate) fn outstanding(&self) -> u64 {
        self.outstanding as u64
    }

    /// Returns a summary of each connection for monitoring.
    pub(crate) fn view(&self) -> Vec<ClientView> {
        self.connections
            .iter()
            .map(|(conn, connection)| self.connection_view(*conn, connection))
            .collect()
    }

    /// Registers a new client connection. `subject` is the subject of its TLS certificate.
    pub(crate) fn on_connected(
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
            self.refuse(conn, Reason::TooManyConnections, out);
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
            deferred: DeferredOutput::default(),
            backpressure: Backpressure::new(old_revisions::connection_limit(self.load)),
            is_expired: false,
            needs_sync: false,
            awaits_turn: false,
            large_write: None,
            recent_bytes: RecentBytes::default(),
            received: 0,
            sent: 0,
            last_xid: Xid(0),
            last_zxid: Zxid::ZERO,
            stats: ConnectionStats::default(),
        };
        self.connections.insert(conn, connection);
    }

    /// Removes a closed connection. Its session stays alive until it times out.
    pub(crate) fn on_disconnected(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        let Some(mut connection) = self.connections.remove(&conn) else { return };
        self.turns.forget_large_write(&mut connection);
        self.closing.remove(&conn);
        let address = remote_host(&connection.remote);
        match self.by_address.get_mut(address) {
            Some(same @ 2..) => *same -= 1,
            _ => _ = self.by_address.remove(address),
        }

        let (map, params) = match connection.session_state {
            SessionState::New => return self.resume_all(out),
            SessionState::Creating(params) | SessionState::Revalidating(params) => {
                (&mut self.attaching, params)
            }
            SessionState::Open(params) => (&mut self.by_session, params),
        };
        if map.get(&params.session) == Some(&conn) {
            map.remove(&params.session);
        }
        self.watches.remove_conn(conn);

        self.abandon(params.session, connection.waiting);
        self.resume_all(out);
    }

    /// Discards a closed connection's reads, and keeps the requests that the leader will answer.
    fn abandon(&mut self, session: SessionId, requests: VecDeque<PendingRequest>) {
        let forgets_all = old_revisions::forgets_abandoned_requests(self.revision);
        for request in requests {
            if forgets_all || request.is_read() {
                self.release(&request);
            } else {
                self.abandoned.push(session, request);
            }
        }
    }

    /// Handles a complete frame from a client.
    pub(crate) fn on_frame(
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
            SessionState::Open(_) if connection.is_expired => Vec::new(),
            SessionState::Open(params) => self.on_request(ctx, conn, params, frame),
        }
    }

    /// Drops the further requests of a session that this server has just expired, as ZooKeeper's
    /// `ZooKeeperServer.submitRequestNow` does. The followers may delete its ephemeral znodes long
    /// before this server's tree shows that.
    pub(crate) fn on_expired(&mut self, session: SessionId) {
        if old_revisions::answers_expired_sessions(self.revision) {
            return;
        }
        if let Some(conn) = self.by_session.get(&session)
            && let Some(connection) = self.connections.get_mut(conn)
        {
            connection.is_expired = true;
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

    fn disconnect(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        self.on_disconnected(conn, out);
        out.push(Effect::Disconnect { conn });
    }

    fn send(&mut self, ctx: &mut ClientContext, conn: ConnId, message: impl Into<Message>) {
        if self.connections.get(&conn).is_some() {
            ctx.stats.packets_sent += 1;
            self.push_output(conn, message.into(), ctx.out);
        }
    }

    /// Passes a message to the driver. The caller counts it in the server's statistics.
    fn push_output(&mut self, conn: ConnId, message: Message, out: &mut Output<Effect>) {
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.sent += 1;
            connection.backpressure.on_sent(message.size());
            out.push(Effect::Send { conn, message });
        }
    }

    /// Returns the ACL checker for the connection's identities.
    fn acl_checker(&self, conn: ConnId) -> AclChecker<'_> {
        let auth = self.connections.get(&conn).map_or(&[][..], |connection| &connection.auth);
        AclChecker { auth, features: self.features }
    }

    fn session_of(&self, conn: ConnId) -> SessionId {
        let params = self.connections.get(&conn).and_then(Connection::open_session);
        params.map_or(SessionId(0), |params| params.session)
    }

    fn connection_view(&self, conn: ConnId, connection: &Connection) -> ClientView {
        let params = connection.open_session();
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

fn remote_host(remote: &str) -> &str {
    let host = remote.rsplit_once(':').map_or(remote, |(host, _)| host);
    host.trim_start_matches('[').trim_end_matches(']')
}
