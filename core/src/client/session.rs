//! The client session state machine: server selection, connection handling and request tracking.
//!
//! Unlike in the Java client, an unsent request does not fail when a connection attempt fails; it
//! waits for the next server. [`CallError::ConnectionLoss`] therefore always means that the outcome
//! is unknown. A [`ReconnectTrait`] changes this and other rules to those of another library.

mod observe;
mod receive;
mod restore;
mod search;

use alloc::collections::VecDeque;
use alloc::vec::Vec;
use bytes::Bytes;
use core::hash::{Hash, Hasher};

use self::search::RwServerSearch;
use super::chroot::Chroot;
use super::traits::{ReconnectTrait, TraitSet};
use super::watches::{WatchChange, Watches};
use super::{CallError, CallId, ClientSessionView, Effect, Input, SessionState};
use crate::limits::{AUTH_IDS_MAX, CLIENT_CALLS_MAX, CLIENT_PING_MS, CLIENT_RECONNECT_MS};
use crate::prng::Prng;
use crate::process::{Output, Process};
use crate::types::{ConnId, MonoTime, Now, SessionId, Xid, Zxid};
use crate::wire::client::{
    AuthRequest, ConnectRequest, OpCode, PASSWORD_LEN, Request, XID_AUTH, XID_PING, encode_request,
    session_password,
};
use crate::wire::frame::FrameBuffer;

/// The settings of a client session.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct Settings {
    /// The number of servers available to the driver. Must be at least 1.
    pub server_count: usize,
    /// The session timeout to request, in milliseconds. Must be positive.
    pub timeout_ms: u32,
    /// Whether to accept a read-only server while no read-write server is available.
    pub read_only: bool,
}

/// A client's session.
#[derive(Clone, Debug)]
pub struct Session {
    settings: Settings,
    traits: TraitSet,
    chroot: Chroot,
    prng: Prng,
    identity: SessionInfo,
    last_zxid_seen: Zxid,
    watches: Watches,
    /// The application's credentials, which are sent first on every connection.
    credentials: Vec<Credential>,
    /// Requests not sent yet; empty while connected, unless requests are held for the credentials.
    queued: VecDeque<(CallId, Request)>,
    next_server: usize,
    /// The number of consecutive failed connection attempts.
    failures: usize,
    next_conn: u64,
    last_xid: Xid,
    /// The search for a read-write server, while connected to a read-only one.
    search: Option<RwServerSearch>,
    phase: Phase,
}

/// The session id, password and timeout. A zero id requests a new session.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct SessionInfo {
    session: SessionId,
    password: Bytes,
    timeout_ms: u32,
}

/// Credentials added with `addAuth`.
#[derive(Clone, Debug, Hash)]
struct Credential {
    request: AuthRequest,
    /// The call that added the credentials, until a server has replied.
    call: Option<CallId>,
}

#[derive(Clone, Debug)]
enum Phase {
    /// Not started.
    Idle,
    /// All servers failed; waiting before the next round of attempts.
    Waiting { until: MonoTime },
    /// The driver is opening a connection.
    Connecting { link: Link, timeout_at: MonoTime },
    /// The connect request has been sent.
    Handshaking { link: Link, frames: FrameBuffer, timeout_at: MonoTime },
    /// The session is established.
    Connected(Connected),
    /// A server reported that the session has expired.
    Expired,
    /// The application closed the session.
    Closed,
    /// A server refused the user's credentials.
    AuthFailed,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
struct Link {
    conn: ConnId,
    server: usize,
}

#[derive(Clone, Debug)]
struct Connected {
    link: Link,
    frames: FrameBuffer,
    outstanding: VecDeque<OutstandingRequest>,
    /// The indexes of the credentials that have been sent but not yet acknowledged.
    pending_auth: VecDeque<usize>,
    /// True while requests wait for the replies to the credentials.
    holds_requests: bool,
    last_sent: MonoTime,
    last_received: MonoTime,
}

/// A request that is awaiting its reply.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct OutstandingRequest {
    xid: Xid,
    op: OpCode,
    /// `None` for the session's own requests: setWatches, and closeSession, which is always last.
    call: Option<CallId>,
    /// The change to apply to the watches when the reply arrives.
    watch: Option<WatchChange>,
}

/// The server violated the protocol, so the connection must be dropped.
struct ProtocolError;

impl Session {
    /// Creates a session that is not yet connected. The seed selects the first server.
    ///
    /// # Panics
    /// Panics if the server count or the timeout is zero.
    pub fn new(settings: Settings, seed: u64) -> Session {
        assert!(settings.server_count > 0);
        assert!(settings.timeout_ms > 0);
        let mut prng = Prng::new(seed);
        let next_server = prng.below(settings.server_count as u64) as usize;
        Session {
            settings,
            traits: TraitSet::default(),
            chroot: Chroot::default(),
            prng,
            identity: SessionInfo::unassigned(settings),
            last_zxid_seen: Zxid::ZERO,
            watches: Watches::default(),
            credentials: Vec::new(),
            queued: VecDeque::new(),
            next_server,
            failures: 0,
            next_conn: 0,
            last_xid: Xid(0),
            search: None,
            phase: Phase::Idle,
        }
    }

    /// Creates a client that resumes an existing session, with no zxid seen yet.
    ///
    /// # Panics
    /// Panics if the server count or the timeout is zero.
    pub fn resuming(settings: Settings, seed: u64, session: SessionId) -> Session {
        let password = Bytes::copy_from_slice(&session_password(session));
        let timeout_ms = settings.timeout_ms;
        let identity = SessionInfo { session, password, timeout_ms };
        Session { identity, ..Session::new(settings, seed) }
    }

    /// Sets the chroot for all of the session's paths.
    #[must_use]
    pub fn with_chroot(self, chroot: Chroot) -> Session {
        Session { chroot, ..self }
    }

    /// Makes the session reconnect as another client library does.
    pub fn add_trait(&mut self, added: ReconnectTrait) {
        self.traits.insert(added);
    }

    /// Returns the session's current state.
    pub fn state(&self) -> SessionState {
        match &self.phase {
            Phase::Idle
            | Phase::Waiting { .. }
            | Phase::Connecting { .. }
            | Phase::Handshaking { .. } => SessionState::Connecting,
            Phase::Connected(connected) => self.connected_to(connected.link.server),
            Phase::Expired => SessionState::Expired,
            Phase::Closed => SessionState::Closed,
            Phase::AuthFailed => SessionState::AuthFailed,
        }
    }
}

impl SessionInfo {
    /// Returns the placeholder values that request a new session.
    fn unassigned(settings: Settings) -> SessionInfo {
        let password = Bytes::from_static(&[0; PASSWORD_LEN]);
        SessionInfo { session: SessionId(0), password, timeout_ms: settings.timeout_ms }
    }
}

impl Process for Session {
    type Input = Input;
    type Effect = Effect;
    type View = ClientSessionView;

    fn handle(&mut self, now: Now, input: Input, out: &mut Output<Effect>) {
        let now = now.mono;
        match input {
            Input::ConnUp { conn } | Input::ConnDown { conn } | Input::Bytes { conn, .. }
                if self.search.as_ref().is_some_and(|search| search.owns_connection(conn)) =>
            {
                self.on_probe(now, input, out);
            }
            Input::ConnUp { conn } | Input::ConnDown { conn } | Input::Bytes { conn, .. }
                if !self.is_current_connection(conn) => {}
            Input::Start if matches!(self.phase, Phase::Idle) => self.start_connecting(now, out),
            Input::Start => {}
            Input::ConnUp { .. } => self.start_handshake(now, out),
            Input::ConnDown { .. } => self.connection_lost(now, out),
            Input::Bytes { chunk, .. } => self.read(now, chunk, out),
            Input::Tick => self.tick(now, out),
            Input::Submit { call, request } => {
                let chroot = self.chroot.clone();
                self.submit(now, call, request, &chroot, out);
            }
            Input::SubmitUnrooted { call, request } => {
                self.submit(now, call, request, &Chroot::default(), out);
            }
            Input::Forget { mut path, kind } => {
                self.chroot.prepend(&mut path);
                self.watches.forget(kind, &path);
            }
            Input::Close => self.close(now, out),
        }
    }

    fn deadline(&self) -> Option<MonoTime> {
        match &self.phase {
            Phase::Idle | Phase::Expired | Phase::Closed | Phase::AuthFailed => None,
            Phase::Waiting { until } => Some(*until),
            Phase::Connecting { timeout_at: timeout, .. }
            | Phase::Handshaking { timeout_at: timeout, .. } => Some(*timeout),
            Phase::Connected(connected) => {
                let timeout_ms = self.identity.timeout_ms;
                let due =
                    connected.next_ping_time(timeout_ms).min(connected.timeout_at(timeout_ms));
                Some(self.search.as_ref().map_or(due, |search| search.deadline().min(due)))
            }
        }
    }

    fn view(&self) -> ClientSessionView {
        let outstanding = match &self.phase {
            Phase::Connected(connected) => {
                connected.outstanding.iter().filter_map(|sent| sent.call).collect()
            }
            Phase::Idle
            | Phase::Waiting { .. }
            | Phase::Connecting { .. }
            | Phase::Handshaking { .. }
            | Phase::Expired
            | Phase::Closed
            | Phase::AuthFailed => Vec::new(),
        };
        ClientSessionView {
            state: self.state(),
            session: self.identity.session,
            timeout_ms: self.identity.timeout_ms,
            last_zxid_seen: self.last_zxid_seen,
            queued: self.queued.iter().map(|(call, _)| *call).collect(),
            outstanding,
            watches: self.watches.view(),
        }
    }

    fn fingerprint(&self, mut hasher: &mut dyn Hasher) {
        let hasher = &mut hasher;
        self.settings.hash(hasher);
        self.traits.hash(hasher);
        self.chroot.hash(hasher);
        self.prng.hash(hasher);
        self.identity.hash(hasher);
        self.last_zxid_seen.hash(hasher);
        self.watches.hash(hasher);
        self.credentials.hash(hasher);
        self.queued.hash(hasher);
        (self.next_server, self.failures, self.next_conn, self.last_xid).hash(hasher);
        self.search.hash(hasher);

        core::mem::discriminant(&self.phase).hash(hasher);
        match &self.phase {
            Phase::Idle
            | Phase::Waiting { .. }
            | Phase::Expired
            | Phase::Closed
            | Phase::AuthFailed => {}
            Phase::Connecting { link, .. } => link.hash(hasher),
            Phase::Handshaking { link, frames, .. } => (link, frames).hash(hasher),
            Phase::Connected(connected) => {
                let Connected { link, frames, outstanding, pending_auth, .. } = connected;
                (link, frames, outstanding, pending_auth, connected.holds_requests).hash(hasher);
            }
        }
    }
}

/// Connection management.
impl Session {
    fn connected_to(&self, server: usize) -> SessionState {
        let session = self.identity.session;
        match self.search {
            None => SessionState::Connected { session, server },
            Some(_) => SessionState::ConnectedReadOnly { session, server },
        }
    }

    fn start_connecting(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        let link = Link { conn: ConnId::outgoing(self.next_conn), server: self.next_server };
        self.next_conn += 1;
        self.next_server = (self.next_server + 1) % self.settings.server_count;
        self.phase = Phase::Connecting { link, timeout_at: self.connect_deadline(now) };
        out.push(Effect::Connect { conn: link.conn, server: link.server });
    }

    /// Returns the deadline of a connection attempt. The session timeout is divided among the
    /// servers so that all of them are tried before it elapses.
    fn connect_deadline(&self, now: MonoTime) -> MonoTime {
        let servers = self.settings.server_count as u64;
        now.plus_ms((u64::from(self.identity.timeout_ms) / servers).max(1))
    }

    fn start_handshake(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        let Phase::Connecting { link, .. } = self.phase else { return };
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: self.last_zxid_seen,
            timeout_ms: i32::try_from(self.identity.timeout_ms).unwrap_or(i32::MAX),
            session: self.identity.session,
            password: Some(self.identity.password.clone()),
            read_only: Some(self.settings.read_only),
        };
        let timeout = self.connect_deadline(now);
        self.phase =
            Phase::Handshaking { link, frames: FrameBuffer::default(), timeout_at: timeout };
        out.push(Effect::Send { conn: link.conn, frame: request.encode() });
    }

    fn is_current_connection(&self, conn: ConnId) -> bool {
        self.link().is_some_and(|link| link.conn == conn)
    }

    fn link(&self) -> Option<Link> {
        match &self.phase {
            Phase::Idle
            | Phase::Waiting { .. }
            | Phase::Expired
            | Phase::Closed
            | Phase::AuthFailed => None,
            Phase::Connecting { link, .. } | Phase::Handshaking { link, .. } => Some(*link),
            Phase::Connected(connected) => Some(connected.link),
        }
    }

    /// Drops the current connection and tries the next server.
    fn reconnect(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        if let Some(link) = self.link() {
            out.push(Effect::Disconnect { conn: link.conn });
        }
        self.connection_lost(now, out);
    }

    fn connection_lost(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        let phase = core::mem::replace(&mut self.phase, Phase::Waiting { until: now });
        let Phase::Connected(connected) = phase else {
            self.failures += 1;
            self.fail_unsent_requests(out);
            self.try_next_server(now, out);
            return;
        };

        if let Some(search) = self.search.take() {
            search.stop(out);
            // A read-only server's session is local, so no other server can resume it.
            self.identity = SessionInfo::unassigned(self.settings);
        }

        if self.traits.contains(ReconnectTrait::DropWatches)
            || self.traits.contains(ReconnectTrait::WakeWatches)
        {
            self.watches = Watches::default();
        }

        // The server may or may not have executed the outstanding requests.
        let closing = connected.is_closing();
        let lost = connected.outstanding.into_iter().filter_map(|sent| sent.call);
        for call in lost {
            let result = Err(CallError::ConnectionLoss);
            out.push(Effect::Returned { call, zxid: None, result });
        }

        if closing {
            self.terminate(Phase::Closed, CallError::Closed, out);
        } else {
            out.push(Effect::StateChanged { state: SessionState::Connecting });
            self.try_next_server(now, out);
        }
    }

    /// Fails the queued calls after a failed connection attempt, if a trait says so.
    fn fail_unsent_requests(&mut self, out: &mut Output<Effect>) {
        let ends_round = self.failures >= self.settings.server_count;
        if self.traits.contains(ReconnectTrait::FailUnsent)
            || ends_round && self.traits.contains(ReconnectTrait::FailUnsentAfterRound)
        {
            for (call, _) in self.queued.drain(..) {
                let result = Err(CallError::ConnectionLoss);
                out.push(Effect::Returned { call, zxid: None, result });
            }
        }
    }

    /// Tries the next server, after a random delay if all servers have failed.
    fn try_next_server(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        if self.failures >= self.settings.server_count {
            self.failures = 0;
            let pause_ms = self.prng.below(CLIENT_RECONNECT_MS) + 1;
            self.phase = Phase::Waiting { until: now.plus_ms(pause_ms) };
        } else {
            self.start_connecting(now, out);
        }
    }

    /// Enters a final state and fails all queued calls.
    fn terminate(&mut self, phase: Phase, error: CallError, out: &mut Output<Effect>) {
        self.phase = phase;
        if let Some(search) = self.search.take() {
            search.stop(out);
        }
        let pending_auth =
            self.credentials.iter_mut().filter_map(|credential| credential.call.take());
        let queued = core::mem::take(&mut self.queued).into_iter().map(|(call, _)| call);
        for call in pending_auth.chain(queued) {
            out.push(Effect::Returned { call, zxid: None, result: Err(error) });
        }
        out.push(Effect::StateChanged { state: self.state() });
    }

    fn tick(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        if self.deadline() > Some(now) {
            return;
        }
        match &mut self.phase {
            Phase::Idle | Phase::Expired | Phase::Closed | Phase::AuthFailed => {}
            Phase::Waiting { .. } => self.start_connecting(now, out),
            Phase::Connecting { .. } | Phase::Handshaking { .. } => self.reconnect(now, out),
            Phase::Connected(connected) => {
                let timeout_ms = self.identity.timeout_ms;
                if connected.timeout_at(timeout_ms) <= now {
                    self.reconnect(now, out);
                } else if connected.next_ping_time(timeout_ms) <= now {
                    connected.send(now, XID_PING, &Request::Ping, out);
                }
                self.poll_rw_server_search(now, out);
            }
        }
    }
}

/// Request submission.
impl Session {
    fn submit(
        &mut self,
        now: MonoTime,
        call: CallId,
        request: Request,
        chroot: &Chroot,
        out: &mut Output<Effect>,
    ) {
        assert!(is_user_request(&request), "{:?} is an internal request", request.op());
        if let Request::Auth(request) = request {
            return self.add_auth(now, call, request, out);
        }

        let Some(request) = chroot.apply_to_request(request) else {
            let result = Err(CallError::BadPath);
            return out.push(Effect::Returned { call, zxid: None, result });
        };

        let error = match (self.closed_error(), &mut self.phase) {
            (Some(error), _) => error,
            (None, Phase::Connected(connected)) if !connected.holds_requests => {
                if connected.outstanding.len() < CLIENT_CALLS_MAX {
                    let xid = next_xid(&mut self.last_xid);
                    return connected.request(now, xid, Some(call), &request, out);
                }
                CallError::TooManyCalls { max: CLIENT_CALLS_MAX }
            }
            _ if self.queued.len() < CLIENT_CALLS_MAX => {
                return self.queued.push_back((call, request));
            }
            _ => CallError::TooManyCalls { max: CLIENT_CALLS_MAX },
        };
        out.push(Effect::Returned { call, zxid: None, result: Err(error) });
    }

    /// Returns the error for a new call if the session has ended or is closing.
    fn closed_error(&self) -> Option<CallError> {
        match &self.phase {
            Phase::Expired => Some(CallError::SessionExpired),
            Phase::Closed => Some(CallError::Closed),
            Phase::AuthFailed => Some(CallError::AuthFailed),
            Phase::Connected(connected) if connected.is_closing() => Some(CallError::Closed),
            _ => None,
        }
    }

    /// Stores the credentials for all future connections. The call completes on the first reply.
    fn add_auth(
        &mut self,
        now: MonoTime,
        call: CallId,
        request: AuthRequest,
        out: &mut Output<Effect>,
    ) {
        let error = match self.closed_error() {
            Some(error) => error,
            _ if self.credentials.len() >= AUTH_IDS_MAX => {
                CallError::TooManyCalls { max: AUTH_IDS_MAX }
            }
            _ => {
                let index = self.credentials.len();
                let credential = Credential { request, call: Some(call) };
                if let Phase::Connected(connected) = &mut self.phase {
                    connected.add_auth(now, index, &credential, out);
                }
                return self.credentials.push(credential);
            }
        };
        out.push(Effect::Returned { call, zxid: None, result: Err(error) });
    }

    fn close(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        match &mut self.phase {
            Phase::Expired | Phase::Closed | Phase::AuthFailed => {}
            Phase::Connected(connected) => {
                if !connected.is_closing() {
                    let xid = next_xid(&mut self.last_xid);
                    connected.request(now, xid, None, &Request::CloseSession, out);
                }
            }
            // No server is reachable, so let the session expire.
            Phase::Connecting { link, .. } | Phase::Handshaking { link, .. } => {
                out.push(Effect::Disconnect { conn: link.conn });
                self.terminate(Phase::Closed, CallError::Closed, out);
            }
            Phase::Idle | Phase::Waiting { .. } => {
                self.terminate(Phase::Closed, CallError::Closed, out);
            }
        }
    }
}

impl Connected {
    fn is_closing(&self) -> bool {
        self.outstanding.back().is_some_and(|last| last.op == OpCode::CloseSession)
    }

    fn next_ping_time(&self, timeout_ms: u32) -> MonoTime {
        self.last_sent.plus_ms(u64::from(timeout_ms / 3).clamp(1, CLIENT_PING_MS))
    }

    fn timeout_at(&self, timeout_ms: u32) -> MonoTime {
        self.last_received.plus_ms((u64::from(timeout_ms) * 2 / 3).max(1))
    }

    fn request(
        &mut self,
        now: MonoTime,
        xid: Xid,
        call: Option<CallId>,
        request: &Request,
        out: &mut Output<Effect>,
    ) {
        let watch = WatchChange::from_request(request);
        self.outstanding.push_back(OutstandingRequest { xid, op: request.op(), call, watch });
        self.send(now, xid, request, out);
    }

    fn add_auth(
        &mut self,
        now: MonoTime,
        index: usize,
        credential: &Credential,
        out: &mut Output<Effect>,
    ) {
        self.pending_auth.push_back(index);
        self.send(now, XID_AUTH, &Request::Auth(credential.request.clone()), out);
    }

    fn send(&mut self, now: MonoTime, xid: Xid, request: &Request, out: &mut Output<Effect>) {
        self.last_sent = now;
        out.push(Effect::Send { conn: self.link.conn, frame: encode_request(xid, request) });
    }
}

/// Returns the next xid, starting at 1 and wrapping around to 1 on overflow.
fn next_xid(last: &mut Xid) -> Xid {
    *last = Xid(last.0.checked_add(1).unwrap_or(1));
    *last
}

fn is_user_request(request: &Request) -> bool {
    match request {
        Request::CreateSession { .. }
        | Request::CloseSession
        | Request::Ping
        | Request::DeleteContainer { .. }
        | Request::SetWatches(_)
        | Request::SetWatches2(_) => false,
        Request::Create(_)
        | Request::Create2(_)
        | Request::Delete(_)
        | Request::SetData(_)
        | Request::Check(_)
        | Request::Multi(_)
        | Request::Exists { .. }
        | Request::GetData { .. }
        | Request::GetAcl { .. }
        | Request::GetChildren { .. }
        | Request::GetChildren2 { .. }
        | Request::SetAcl(_)
        | Request::CreateContainer(_)
        | Request::CreateTtl(_)
        | Request::MultiRead(_)
        | Request::GetEphemerals { .. }
        | Request::GetAllChildrenNumber { .. }
        | Request::WhoAmI
        | Request::Reconfig(_)
        | Request::Auth(_)
        | Request::AddWatch { .. }
        | Request::CheckWatches { .. }
        | Request::RemoveWatches { .. }
        | Request::Sync { .. } => true,
    }
}
