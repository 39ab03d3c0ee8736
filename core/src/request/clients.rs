//! The connections of clients: sessions attach, requests queue, replies leave in order.
//!
//! Per connection everything is answered in the order it was asked: a read waits behind the
//! session's earlier writes, a watch event leaves before any reply that could show its change.
//! Source: ZooKeeper's `CommitProcessor`, `FinalRequestProcessor`, `ZooKeeperServer`. Not here:
//! what a write does (the leader decides) and whether a session lives (the leader knows, or
//! [`local`]). How a connection gets its session is in [`handshake`], and when it has to wait in
//! [`pace`].

mod handshake;
mod inspect;
mod local;
mod pace;
mod prove;

use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;
use core::iter;

use self::handshake::refuse;
use self::pace::Pace;
use self::prove::Nonces;
use crate::config::{Config, Membership, Proofs, Rules, SessionRules};
use crate::conn_map::ConnMap;
use crate::process::{Effect, Out};
use crate::request::access::{Access, first_identities};
use crate::request::read::{Read, ReadContext, expected_len, read, work_of};
use crate::request::sasl::Exchange;
use crate::request::sessions::SessionTracker;
use crate::request::{Origin, Request};
use crate::sorted::{SortedMap, SortedSet};
use crate::trace::Event;
use crate::tree::acl::READ;
use crate::tree::apply::Applied;
use crate::tree::watch::{Fired, Watch, WatchTable};
use crate::tree::{Database, PageMap};
use crate::txn::{Id, TxnHeader};
use crate::types::{ConnId, Mono, Now, ServerId, SessionId, Xid, Zxid};
use crate::view::{ClientTimes, ClientView, Stats};
use crate::wire::client::{
    self, AddWatchMode, ErrorCode, OpCode, RequestError, RequestHeader, Response, encode_event,
    reply_message,
};
use crate::wire::client::{WatcherEvent, WatcherType, XID_PING};
use crate::wire::message::Message;
use crate::wire::quorum::RevalidateRequest;

/// What stands where a reply or an event has no zxid: -1.
const NO_ZXID: Zxid = Zxid(u64::MAX);

/// What every step of a client's service looks at.
pub struct Scene<'a> {
    /// Both clocks.
    pub now: Now,
    /// The tree.
    pub database: &'a Database,
    /// What clients are told as the last zxid.
    pub last_processed: Zxid,
    /// What is decided about clients.
    pub rules: ClientRules,
    /// Counters.
    pub stats: &'a mut Stats,
    /// Where effects go.
    pub out: &'a mut Out<Effect>,
}

/// The decisions about clients, as the policy has them: all true, but for known bugs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientRules {
    /// Whether the events of a transaction leave before the reply to it.
    pub events_first: bool,
    /// Whether a client that sets its watches again is told of what it missed.
    pub tells_missed: bool,
    /// Whether headers carry the last applied transaction, and not the client's own last one.
    pub last_applied: bool,
}

/// What a client's frame asks of the role.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Upstream {
    /// A write or a sync: to the leader.
    Submit(Request),
    /// A session that began elsewhere: does it live?
    Revalidate(RevalidateRequest),
    /// A sign of life.
    Touch(SessionId, i32),
    /// The client closes a session that only this server has.
    EndLocal(SessionId),
}

/// All client connections of one server.
#[derive(Clone, Debug, Hash)]
pub struct Clients {
    me: ServerId,
    min_timeout_ms: i32,
    max_timeout_ms: i32,
    max_per_address: u32,
    rules: Rules,
    sessions: SessionRules,
    super_digest: Option<String>,
    proofs: Proofs,
    ensemble_names: Option<SortedSet<String>>,
    /// `None` until the driver supplies a key; SASL logins fail without one.
    nonces: Option<Nonces>,
    service: Service,
    connections: ConnMap<Connection>,
    /// How many of them come from each address.
    by_address: PageMap<Arc<str>, u32>,
    by_session: PageMap<SessionId, ConnId>,
    /// Connections whose session is being created or asked about.
    attaching: PageMap<SessionId, ConnId>,
    /// How many REVALIDATEs of a session the leader has not answered.
    revalidating: SortedMap<SessionId, u32>,
    /// The sessions that only this server has.
    local: SessionTracker,
    watches: WatchTable,
    /// Requests of all connections that are not answered yet, and their sizes in sum.
    outstanding: usize,
    outstanding_bytes: u64,
    /// Some connections are held up by that sum, whatever their own queues.
    held_up: bool,
    /// The last session id given out, none before the first.
    last_session: Option<SessionId>,
    #[cfg(feature = "audit")]
    pub(crate) audit: super::audit::Audit,
}

/// What clients get here.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
enum Service {
    /// Nothing: the server has no role that serves.
    None,
    /// Reads of what it has, while it looks for a leader.
    ReadOnly,
    /// Everything.
    Full,
}

#[derive(Clone, Debug, Hash)]
struct Connection {
    remote: String,
    /// The identities in the order of authentication, followed by the address. None is removed.
    auth: Vec<Id>,
    sasl: Exchange,
    attachment: Attachment,
    waiting: VecDeque<Waiting>,
    pace: Pace,
    received: u64,
    sent: u64,
    last_xid: Xid,
    last_zxid: Zxid,
    times: ClientTimes,
}

/// How far a connection has become part of a session.
#[derive(Clone, Copy, Debug, Hash)]
enum Attachment {
    New,
    /// Its createSession is on its way.
    Creating(Offer),
    /// The leader is asked whether the session lives.
    Revalidating(Offer),
    Open(Offer),
}

#[derive(Clone, Copy, Debug, Hash)]
struct Offer {
    session: SessionId,
    timeout_ms: i32,
    /// Clients before 3.4 send no read-only flag and expect none.
    knows_read_only: bool,
}

/// A request that is not answered yet.
#[derive(Clone, Debug, Hash)]
struct Waiting {
    xid: Xid,
    op: i32,
    since: Mono,
    /// About how many bytes it holds, or will hold as soon as it is answered.
    size: u64,
    /// How many identities the connection had when it arrived.
    identity_count: usize,
    on: On,
}

#[derive(Clone, Debug, Hash)]
enum On {
    /// Its transaction.
    Commit,
    /// The leader's answer to the sync.
    Sync(Response),
    /// Only those before it.
    Nothing(Result<client::Request, ErrorCode>),
}

impl Clients {
    /// None yet.
    pub fn new(config: &Config, membership: &Membership) -> Clients {
        Clients {
            me: membership.me,
            min_timeout_ms: config.min_session_timeout_ms,
            max_timeout_ms: config.max_session_timeout_ms,
            max_per_address: config.max_client_cnxns,
            rules: config.rules,
            sessions: SessionRules {
                local: config.sessions.local && membership.ensemble.is_some(),
                ..config.sessions
            },
            super_digest: config.super_digest.clone(),
            proofs: config.proofs.clone(),
            ensemble_names: config.ensemble_names.clone(),
            nonces: None,
            service: Service::None,
            connections: ConnMap::default(),
            by_address: PageMap::new(),
            by_session: PageMap::new(),
            attaching: PageMap::new(),
            revalidating: SortedMap::new(),
            local: SessionTracker::new(config.tick_time_ms, iter::empty(), Mono(0)),
            watches: WatchTable::default(),
            outstanding: 0,
            outstanding_bytes: 0,
            held_up: false,
            last_session: None,
            #[cfg(feature = "audit")]
            audit: super::audit::Audit::default(),
        }
    }

    /// Whether sessions are served now, with writes.
    pub fn is_serving(&self) -> bool {
        self.service == Service::Full
    }

    /// Serving begins.
    pub fn start_serving(&mut self) {
        self.service = Service::Full;
    }

    /// The role ends: every client is cut off, and finds another server or comes back.
    pub fn stop_serving(&mut self, out: &mut Out<Effect>) {
        self.service = Service::None;
        #[cfg(feature = "audit")]
        self.audit.give_up();
        self.by_session.clear();
        self.local.clear();
        self.attaching.clear();
        self.revalidating.clear();
        self.watches = WatchTable::default();
        self.outstanding = 0;
        self.outstanding_bytes = 0;
        self.held_up = false;
        self.by_address.clear();
        for (&conn, _) in core::mem::take(&mut self.connections).iter() {
            out.push(Effect::Disconnect { conn });
        }
    }

    /// Number of registered watches.
    pub fn watch_count(&self) -> u64 {
        self.watches.count()
    }

    /// Requests that are not answered yet.
    pub fn outstanding(&self) -> u64 {
        self.outstanding as u64
    }

    /// Each connection, for showing.
    pub fn view(&self) -> Vec<ClientView> {
        self.connections.iter().map(|(conn, connection)| self.view_one(*conn, connection)).collect()
    }

    /// A client connected; `subject` is that of its certificate.
    pub fn on_up(
        &mut self,
        conn: ConnId,
        remote: String,
        subject: Option<String>,
        out: &mut Out<Effect>,
    ) {
        let address = host_of(&remote);
        let same = self.by_address.get(address).copied().unwrap_or(0);
        if self.max_per_address > 0 && same >= self.max_per_address {
            refuse(conn, "too many connections from this address", out);
            return;
        }
        self.by_address.insert(address.into(), same + 1);
        let auth = first_identities(address, subject, self.proofs.x509_super.as_deref());
        let connection = Connection {
            remote,
            auth,
            sasl: Exchange::default(),
            attachment: Attachment::New,
            waiting: VecDeque::new(),
            pace: Pace::default(),
            received: 0,
            sent: 0,
            last_xid: Xid(0),
            last_zxid: Zxid::ZERO,
            times: ClientTimes::default(),
        };
        self.connections.insert(conn, connection);
    }

    /// A connection ended; its session lives on until it times out.
    pub fn on_down(&mut self, conn: ConnId, out: &mut Out<Effect>) {
        let Some(connection) = self.connections.remove(&conn) else { return };
        let address = host_of(&connection.remote);
        match self.by_address.get_mut(address) {
            Some(same @ 2..) => *same -= 1,
            _ => _ = self.by_address.remove(address),
        }
        self.forget_waiting(&connection, out);
        let (map, offer) = match connection.attachment {
            Attachment::New => return,
            Attachment::Creating(offer) | Attachment::Revalidating(offer) => {
                (&mut self.attaching, offer)
            }
            Attachment::Open(offer) => (&mut self.by_session, offer),
        };
        if map.get(&offer.session) == Some(&conn) {
            map.remove(&offer.session);
        }
        self.watches.remove_conn(conn);
    }

    /// A whole frame came in.
    pub fn on_frame(&mut self, scene: &mut Scene, conn: ConnId, frame: Bytes) -> Vec<Upstream> {
        let Some(connection) = self.connections.get_mut(&conn) else { return Vec::new() };
        connection.received += 1;
        scene.stats.packets_received += 1;
        match connection.attachment {
            Attachment::New => self.on_connect(scene, conn, frame),
            // What it sends before it knows its session waits until there is one.
            Attachment::Creating(_) | Attachment::Revalidating(_) => Vec::new(),
            Attachment::Open(offer) => self.on_request(scene, conn, offer, frame),
        }
    }

    /// A transaction was applied: watches fire, then whoever asked for it is answered.
    pub fn on_applied(&mut self, scene: &mut Scene, header: &TxnHeader, applied: &Applied) {
        #[cfg(feature = "audit")]
        self.audit.on_applied(header, applied);
        if scene.rules.events_first {
            self.fire_watches(scene, header.zxid, applied);
        }
        self.answer_applied(scene, header, applied);
        if !scene.rules.events_first {
            self.fire_watches(scene, header.zxid, applied);
        }
    }

    fn answer_applied(&mut self, scene: &mut Scene, header: &TxnHeader, applied: &Applied) {
        if applied.op == OpCode::CreateSession {
            self.on_session_created(scene, header.session);
            return;
        }
        let Some(conn) = self.by_session.get(&header.session).copied() else { return };
        let asked = self.take_write(conn, header);
        // That its session moved nobody is told: who asked at the old server just loses it.
        if applied.error == ErrorCode::SessionMoved.to_wire() {
            if asked.is_some() {
                self.disconnect(conn, scene.out);
            }
            return;
        }
        if let Some(waiting) = asked {
            self.reply(scene, conn, &waiting, of_write(applied));
        }
        if applied.op == OpCode::CloseSession {
            self.disconnect(conn, scene.out);
            return;
        }
        self.answer_reads(scene, conn);
    }

    /// Everything committed when the oldest sync of this session was asked for is applied.
    pub fn on_synced(&mut self, scene: &mut Scene, session: SessionId, cxid: Xid) {
        let Some(conn) = self.by_session.get(&session).copied() else { return };
        let is_meant = |it: &Waiting| it.xid == cxid && matches!(it.on, On::Sync(_));
        let waiting = self.dequeue(conn, is_meant);
        if let Some(waiting) = waiting
            && let On::Sync(response) = &waiting.on
        {
            self.reply(scene, conn, &waiting, Ok(response.clone()));
        }
        self.answer_reads(scene, conn);
    }

    fn on_request(
        &mut self,
        scene: &mut Scene,
        conn: ConnId,
        offer: Offer,
        frame: Bytes,
    ) -> Vec<Upstream> {
        let session = offer.session;
        let is_local = self.local.is_alive(session);
        let mut upstream = Vec::with_capacity(2);
        upstream.extend(self.touch(scene.now.mono, offer));
        let Ok((RequestHeader { xid, op }, body)) = RequestHeader::decode(frame) else {
            self.disconnect(conn, scene.out);
            return upstream;
        };
        if op == OpCode::Sasl.to_wire() {
            self.on_sasl(scene, conn, xid, body);
            return upstream;
        }
        if op != OpCode::Auth.to_wire() && self.lacks_required_identity(conn) {
            self.refuse_unauthenticated(scene, conn, xid, op);
            return upstream;
        }
        let decoded = match client::Request::decode(op, body.clone()) {
            Err(RequestError::Unimplemented { .. }) if OpCode::from_wire(op).is_none() => {
                let code = ErrorCode::Unimplemented.to_wire();
                let reply = reply_message(xid, NO_ZXID, code, &Response::Empty);
                self.send(scene, conn, reply);
                self.disconnect(conn, scene.out);
                return upstream;
            }
            // What only a server may ask, and what makes sense only inside a multi.
            Ok(
                client::Request::CreateSession { .. }
                | client::Request::DeleteContainer { .. }
                | client::Request::Check(_),
            ) => Err(ErrorCode::Unimplemented),
            Ok(request) => Ok(request),
            Err(error) => Err(error.code()),
        };
        let decoded = self.admit(op, is_local, decoded);
        if is_local && decoded.as_ref().is_ok_and(local::asks_for_ephemeral) {
            upstream.push(self.upgrade(scene, offer));
        }
        let path = || decoded.as_ref().ok().and_then(|request| request.path().cloned());
        scene.out.event(|| Event::Requested { session, xid, op, path: path() });
        if op == OpCode::Auth.to_wire() {
            match &decoded {
                Ok(client::Request::Auth(auth)) => self.on_auth(scene, conn, xid, auth),
                Ok(_) | Err(_) => self.refuse_malformed(conn, "addauth", scene.out),
            }
            return upstream;
        }
        let is_malformed = decoded.is_err();
        let on = match (&decoded, OpCode::from_wire(op)) {
            (Ok(client::Request::Sync { path }), _) => {
                On::Sync(Response::Sync { path: path.clone() })
            }
            (Ok(client::Request::CloseSession), _) if is_local => {
                upstream.push(Upstream::EndLocal(session));
                On::Nothing(decoded)
            }
            (Ok(request), _) if request.op().is_write() => On::Commit,
            // A write whose body does not parse takes a zxid all the same.
            (Err(ErrorCode::MarshallingError), Some(op)) if op.is_write() => On::Commit,
            (Ok(_) | Err(_), _) => On::Nothing(decoded),
        };
        let Some(connection) = self.connections.get(&conn) else { return upstream };
        let mut size = body.len() as u64;
        if let On::Nothing(Ok(request)) = &on
            && !connection.waiting.is_empty()
        {
            size += expected_len(request, scene.database);
        }
        if let (On::Commit | On::Sync(_), Some(op)) = (&on, OpCode::from_wire(op)) {
            let (auth, origin) = (connection.auth.clone(), Origin::ClientOf(self.me));
            size += auth.iter().map(Id::encoded_len).sum::<usize>() as u64;
            let request = Request { session, cxid: xid, op, body, auth, origin };
            #[cfg(feature = "audit")]
            self.audit.on_submitted(&request);
            // A ZooKeeper 3.9 leader gives a write that it cannot parse the previous zxid, and then
            // commits nothing more. A truncated multi fails in the same way with a new zxid.
            upstream.push(Upstream::Submit(match is_malformed {
                true => Request { op: OpCode::Multi, body: Bytes::new(), ..request },
                false => request,
            }));
        }
        let (since, identity_count) = (scene.now.mono, connection.auth.len());
        self.enqueue(conn, Waiting { xid, op, since, size, identity_count, on });
        self.answer_reads(scene, conn);
        upstream
    }

    fn disconnect(&mut self, conn: ConnId, out: &mut Out<Effect>) {
        self.on_down(conn, out);
        out.push(Effect::Disconnect { conn });
    }

    fn fire_watches(&mut self, scene: &mut Scene, zxid: Zxid, applied: &Applied) {
        for change in &applied.changes {
            for same in self.watches.fire(change).chunk_by(|a, b| a.kind == b.kind) {
                self.tell_watchers(scene, zxid, same);
            }
        }
    }

    /// Sends one event to all its watchers.
    fn tell_watchers(&mut self, scene: &mut Scene, zxid: Zxid, watchers: &[Fired]) {
        let [Fired { kind, path, acl, .. }, ..] = watchers else { return };
        let event = WatcherEvent::new(*kind, path.clone());
        let (kind, frame) = (event.kind, encode_event(zxid, &event));
        for &Fired { conn, .. } in watchers {
            // A watch tells only what its connection may read (since 3.9.2).
            if self.access(conn).check_list(acl.as_deref().unwrap_or_default(), READ).is_ok() {
                let session = self.session_of(conn);
                scene.out.event(|| Event::WatchFired { session, kind, path: path.clone(), zxid });
                self.send(scene, conn, frame.clone());
            }
        }
    }

    /// Takes out who waits for this transaction first, if it was asked for here.
    fn take_write(&mut self, conn: ConnId, header: &TxnHeader) -> Option<Waiting> {
        let is_meant = |it: &Waiting| it.xid == header.cxid && matches!(it.on, On::Commit);
        let waiting = self.dequeue(conn, is_meant)?;
        self.connections.get_mut(&conn)?.last_zxid = header.zxid;
        Some(waiting)
    }

    /// Answers from the tree everything that waits for no write before it.
    fn answer_reads(&mut self, scene: &mut Scene, conn: ConnId) {
        let is_read = |waiting: &Waiting| matches!(waiting.on, On::Nothing(_));
        while let Some(waiting) = self.dequeue(conn, is_read) {
            let On::Nothing(request) = &waiting.on else { break };
            if let (Ok(request), Some(connection)) = (request, self.connections.get_mut(&conn)) {
                connection.pace.on_work(work_of(request, scene.database));
            }
            let response = match request {
                Ok(request) => self
                    .read(scene, conn, request, waiting.identity_count)
                    .map_err(ErrorCode::to_wire),
                Err(code) => Err(code.to_wire()),
            };
            let closes = matches!(request, Ok(client::Request::CloseSession));
            self.reply(scene, conn, &waiting, response);
            if closes {
                self.end_local(scene, conn);
                return;
            }
        }
        self.resume(conn, scene.out);
    }

    fn read(
        &mut self,
        scene: &mut Scene,
        conn: ConnId,
        request: &client::Request,
        identity_count: usize,
    ) -> Result<Response, ErrorCode> {
        if let Some(answer) = self.set_or_ask_watches(scene, conn, request) {
            return answer;
        }
        if let client::Request::Ping | client::Request::CloseSession = request {
            return Ok(Response::Empty);
        }
        let session = self.session_of(conn);
        let auth = self.earlier_identities(conn, identity_count);
        let context = ReadContext { session, auth: &auth, rules: self.rules };
        let Read { result, watches } = read(request, &context, scene.database);
        for watch in watches {
            self.watches.add(watch, conn);
        }
        result
    }

    /// Does what concerns watches alone; none if the request is another one.
    fn set_or_ask_watches(
        &mut self,
        scene: &mut Scene,
        conn: ConnId,
        request: &client::Request,
    ) -> Option<Result<Response, ErrorCode>> {
        let watches = &mut self.watches;
        let done =
            |found: bool| if found { Ok(Response::Empty) } else { Err(ErrorCode::NoWatcher) };
        let missed = match request {
            client::Request::SetWatches(set) if !scene.rules.tells_missed => {
                watches.set_all(set, conn);
                Vec::new()
            }
            client::Request::SetWatches(set) => {
                watches.set_watches(set, &scene.database.tree, conn)
            }
            client::Request::SetWatches2(set) => {
                watches.set_watches2(set, &scene.database.tree, conn)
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
        let tree = &scene.database.tree;
        for (kind, path) in missed {
            // Missed events need READ like any other (CVE-2026-59739). A deleted znode has no ACL,
            // and `exists` reports its absence to every client.
            let may_read = |znode| self.access(conn).check(tree, znode, READ).is_ok();
            if tree.get(&path).is_none_or(may_read) {
                // The event may stand for several transactions, so it carries no zxid.
                self.send(scene, conn, encode_event(NO_ZXID, &WatcherEvent::new(kind, path)));
            }
        }
        Some(Ok(Response::Empty))
    }

    fn reply(
        &mut self,
        scene: &mut Scene,
        conn: ConnId,
        waiting: &Waiting,
        response: Result<Response, i32>,
    ) {
        let own = self.connections.get(&conn).map(|connection| connection.last_zxid);
        let zxid = own.filter(|_| !scene.rules.last_applied).unwrap_or(scene.last_processed);
        let (xid, op) = (waiting.xid, waiting.op);
        let (error, body) = match response {
            Ok(body) => (0, body),
            Err(code) => (code, Response::Empty),
        };
        let session = self.session_of(conn);
        scene.out.event(|| Event::Replied { session, xid, op, zxid, error });
        let took_us = scene.now.mono.0.saturating_sub(waiting.since.0);
        if xid != XID_PING {
            count_latency(scene.stats, took_us);
        }
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.times.count(xid, op, scene.now.mono, took_us);
            connection.last_xid = xid;
            connection.last_zxid = zxid;
        }
        self.send(scene, conn, reply_message(xid, zxid, error, &body));
    }

    fn send(&mut self, scene: &mut Scene, conn: ConnId, message: impl Into<Message>) {
        let message = message.into();
        if let Some(connection) = self.connections.get_mut(&conn) {
            connection.sent += 1;
            connection.pace.on_sent(message.size());
            scene.stats.packets_sent += 1;
            scene.out.push(Effect::Send { conn, message });
        }
    }

    /// Whose connection it is, and whether access lists count.
    fn access(&self, conn: ConnId) -> Access<'_> {
        let auth = self.connections.get(&conn).map_or(&[][..], |connection| &connection.auth);
        Access { auth, rules: self.rules }
    }

    fn session_of(&self, conn: ConnId) -> SessionId {
        match self.connections.get(&conn).map(|connection| connection.attachment) {
            Some(Attachment::Open(offer)) => offer.session,
            Some(Attachment::New | Attachment::Creating(_) | Attachment::Revalidating(_))
            | None => SessionId(0),
        }
    }

    fn view_one(&self, conn: ConnId, connection: &Connection) -> ClientView {
        let offer = match connection.attachment {
            Attachment::Open(offer) => Some(offer),
            Attachment::New | Attachment::Creating(_) | Attachment::Revalidating(_) => None,
        };
        ClientView {
            conn,
            remote: connection.remote.clone(),
            session: offer.map(|offer| offer.session),
            timeout_ms: offer.map_or(0, |offer| offer.timeout_ms),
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

fn of_write(applied: &Applied) -> Result<Response, i32> {
    if applied.error == 0 { Ok(applied.result.clone()) } else { Err(applied.error) }
}

fn host_of(remote: &str) -> &str {
    let host = remote.rsplit_once(':').map_or(remote, |(host, _)| host);
    host.trim_start_matches('[').trim_end_matches(']')
}

fn count_latency(stats: &mut Stats, latency_us: u64) {
    let first = stats.requests == 0;
    stats.requests += 1;
    stats.latency_min_us = if first { latency_us } else { stats.latency_min_us.min(latency_us) };
    stats.latency_max_us = stats.latency_max_us.max(latency_us);
    stats.latency_total_us = stats.latency_total_us.saturating_add(latency_us);
}
