//! The real clients of a recording, reconstructed from the bytes that the servers read and wrote.
//!
//! Each one is an ordinary [`Client`] whose session mirrors the real one, so it produces the same
//! events and frames as a simulated client, and can continue in a simulated branch. A client is
//! identified by the session in its connect request. Connections without one, such as four-letter
//! words, reach the server but have no client and no link.
//!
//! A recording has only the servers' times. A request is therefore sent at the instant at which a
//! server read it, and a reply arrives at the instant at which the server produced it.

use std::sync::Arc;

use bytes::Bytes;
use zablab_core::client;
use zablab_core::limits::JUTE_MAX_BUFFER_MAX;
use zablab_core::process::{Input, PortKind};
use zablab_core::sorted::SortedMap;
use zablab_core::types::{ConnId, ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::client::{ConnectRequest, OpCode, Request, RequestHeader, session_password};
use zablab_core::wire::frame::FrameBuffer;

use crate::simulation::client::{Client, RealClient};
use crate::simulation::fault::Fault;
use crate::simulation::ids::{ClientId, HalfConnectionId, Host, Side};
use crate::simulation::link::{Arrival, EndState, Segment};
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::trace::EventKind;
use crate::simulation::world::World;

/// The most real clients that a replay shows at once.
///
/// Runtime limit (live mode): Clients that the replay draws. Further sessions are served but not
/// drawn, and expire in a simulated branch.
pub(crate) const REAL_CLIENTS_MAX: u32 = 32;
/// From this many clients on, a new session replaces a client that may still come back.
const CROWDED_CLIENTS: usize = 8;
/// The size in bytes of the length prefix of a frame.
const PREFIX_LEN: usize = 4;

/// A server's end of a connection to its client port.
pub(crate) type ServerConn = (ServerId, ConnId);

/// The part of a recorded step that concerns a client.
#[derive(Clone, Debug)]
pub(crate) enum ClientOperation {
    /// The client writes bytes, which end at or before the end of a frame.
    Send(ServerConn, Bytes),
    /// The client writes a whole frame, which replaces any part of it that was already sent.
    Resend(ServerConn, Bytes),
    /// The server handles an input of a client connection.
    Input(ServerId, Input),
    /// The client receives the first segment of a half-connection.
    Receive(HalfConnectionId),
    /// An injected fault drops the first message of a half-connection, and ends the connection.
    Lose(HalfConnectionId),
    /// An injected fault will drop the reply with this xid.
    ExpectLostReply(ServerConn, Xid),
    /// An injected fault closes the connection of a session.
    Disconnect(SessionId),
    /// An injected fault is about to close a session, through a connection of its own.
    Expire(SessionId),
    /// The recording names its sessions, so each should have a client of its own.
    KeepClients,
}

/// The state of the client connections of a recording.
#[derive(Clone, Debug, Default)]
pub(crate) struct RealClients {
    /// The connections whose server has read only a part of a frame, or no frame at all.
    partial_frames: SortedMap<ServerConn, PartialFrame>,
    lost_replies: Vec<(ServerConn, Xid)>,
    /// Whether a finished client is replaced only on a crowded stage.
    keeps_clients: bool,
    /// The session that the latest `expire` fault closes.
    pub(crate) expired_by_fault: Option<SessionId>,
    /// Whether the recording marks the connections of that fault by their protocol version.
    marks_injected: bool,
    /// The clients that have sent credentials. `None` stands for those that are not shown, or
    /// whose name now belongs to another session.
    pub(crate) authenticated: Vec<Option<Host>>,
}

#[derive(Clone, Debug, Default)]
struct PartialFrame {
    buffer: FrameBuffer,
    is_handshake: bool,
}

impl RealClients {
    /// Returns how many of the next `bytes` of a connection belong to its current frame.
    pub(crate) fn frame_remainder(&self, at: ServerConn, bytes: &[u8]) -> usize {
        let buffered = self.partial_frames.get(&at).map_or(&[][..], |frame| frame.buffer.peek());
        let prefix: Vec<u8> = buffered.iter().chain(bytes).take(PREFIX_LEN).copied().collect();
        frame_len(&prefix).map_or(bytes.len(), |len| bytes.len().min(len - buffered.len()))
    }

    /// Buffers bytes. Returns the frame that they complete, with its length prefix, and whether it
    /// is the first of its connection.
    fn complete_frame(&mut self, at: ServerConn, bytes: &Bytes) -> Option<(Bytes, bool)> {
        let mut frame = self.partial_frames.remove(&at).unwrap_or_default();
        let is_split = !frame.buffer.is_empty();
        frame.buffer.push(bytes.clone());

        // After an invalid length, which includes four-letter words, the server closes.
        if frame.buffer.len() >= PREFIX_LEN && frame.buffer.len() >= frame_len(frame.buffer.peek())?
        {
            if is_split {
                // Until the server has read the rest.
                self.partial_frames.insert(at, PartialFrame::default());
            }
            return Some((frame.buffer.take(frame.buffer.len()), frame.is_handshake));
        }
        self.partial_frames.insert(at, frame);
        None
    }

    /// Returns whether a connect request comes from an `expire` fault. Older recordings do not mark
    /// it, so there it is any request that lacks a zxid and the read-only flag.
    fn is_injected(&mut self, request: &ConnectRequest) -> bool {
        if self.expired_by_fault != Some(request.session) {
            return false;
        }
        let is_marked = request.protocol_version != 0;
        self.marks_injected |= is_marked;
        if self.marks_injected {
            return is_marked;
        }
        (request.last_zxid_seen, request.read_only) == (Zxid::ZERO, None)
    }

    fn forget_connection(&mut self, at: ServerConn) {
        self.partial_frames.remove(&at);
        self.lost_replies.retain(|(of, _)| *of != at);
    }
}

/// Returns the length of the frame at the start of `bytes`, including its prefix, if it is valid.
fn frame_len(bytes: &[u8]) -> Option<usize> {
    let len = u32::from_be_bytes(*bytes.first_chunk()?) as usize;
    if len <= JUTE_MAX_BUFFER_MAX { Some(len + PREFIX_LEN) } else { None }
}

fn reply_xid(segment: &Segment) -> Option<Xid> {
    let Segment::Message(parts) = segment else { return None };
    let xid = parts.first()?.get(PREFIX_LEN..)?.first_chunk()?;
    Some(Xid(i32::from_be_bytes(*xid)))
}

impl World {
    /// Returns the state of the real clients, if this world began with a recording.
    pub(crate) fn real_clients(&self) -> Option<&RealClients> {
        self.recording.as_ref().map(|recording| &recording.clients)
    }

    /// Applies an operation, and returns the step that labels it.
    pub(super) fn run_client_operation(&mut self, operation: &ClientOperation) -> Step {
        let fault = match operation {
            ClientOperation::Send(at, bytes) | ClientOperation::Resend(at, bytes) => {
                if let ClientOperation::Resend(..) = operation {
                    self.recording_mut().clients.partial_frames.remove(at);
                }
                if let Some(id) = self.send_from_real_client(*at, bytes) {
                    return Step::Tick { host: Host::Client(id) };
                }
                None
            }
            ClientOperation::Input(sid, input) => return self.handle_client_port(*sid, input),
            ClientOperation::Receive(lane) => return self.deliver_to_real_client(*lane),
            ClientOperation::Lose(lane) => match self.first_segment(*lane) {
                Some((seq, _)) => {
                    let fault = Fault::Drop { lane: *lane, seq };
                    self.net.apply_fault(self.now, fault);
                    Some(fault)
                }
                None => None,
            },
            ClientOperation::ExpectLostReply(at, xid) => {
                self.recording_mut().clients.lost_replies.push((*at, *xid));
                None
            }
            ClientOperation::Disconnect(session) => {
                let lane = self.committed.owner(*session).and_then(|id| self.lane_to_client(id));
                lane.map(|lane| Fault::Reset { link: lane.link })
            }
            ClientOperation::KeepClients => {
                self.recording_mut().clients.keeps_clients = true;
                None
            }
            ClientOperation::Expire(session) => {
                self.recording_mut().clients.expired_by_fault = Some(*session);
                None
            }
        };

        let Some(fault) = fault else { return Step::Wait { us: 0 } };
        self.record(None, EventKind::FaultInjected(fault));
        Step::from(fault)
    }

    /// Returns the operation that delivers or loses the next segment in flight to a real client.
    pub(crate) fn next_client_delivery(&self) -> Option<ClientOperation> {
        self.clients.keys().find_map(|id| {
            let lane = self.lane_to_client(*id)?;
            let (_, segment) = self.first_segment(lane)?;
            let server = self.net.link(lane.link)?.acceptor;
            if self.net.is_link_blocked(server.host, Host::Client(*id)) {
                return None;
            }
            let is_lost = |((sid, conn), xid): &(ServerConn, Xid)| {
                (server.host, server.conn) == (Host::Server(*sid), Some(*conn))
                    && reply_xid(segment) == Some(*xid)
            };
            Some(if self.real_clients()?.lost_replies.iter().any(is_lost) {
                ClientOperation::Lose(lane)
            } else {
                ClientOperation::Receive(lane)
            })
        })
    }

    /// Returns true if a recording's client has neither a connection nor a session.
    pub(crate) fn is_client_gone(&self, id: ClientId) -> bool {
        let Some(client) = self.clients.get(&id) else { return self.recording.is_some() };
        let Some(real) = client.real else { return false };
        self.lane_to_client(id).is_none()
            && (client.needs_session()
                || !self.committed.database.sessions.contains_key(&real.session))
    }

    /// Replaces the real clients by simulated ones, which keep their connections, sessions, pending
    /// calls, watches and credentials.
    pub(super) fn simulate_clients(&mut self) {
        // A simulated client cannot continue in the middle of a frame.
        let partial_frames = std::mem::take(&mut self.recording_mut().clients.partial_frames);
        for (sid, conn) in partial_frames.keys() {
            if let Some(lane) = self.net.incoming_half(Host::Server(*sid), *conn) {
                self.net.apply_fault(self.now, Fault::Reset { link: lane.link });
            }
        }

        for id in self.clients.keys().copied().collect::<Vec<_>>() {
            self.mark_dirty(Host::Client(id));
            if self.is_client_gone(id) {
                self.remove_client(id);
            } else if let Some(client) = self.clients.get_mut(&id) {
                client.real = None;
                // Fail the attempt that the mirror never made, so that the session starts another.
                if let Some(conn) = client.deferred_conn.take() {
                    self.client_input(id, client::Input::ConnDown { conn });
                }
            }
        }
    }

    fn remove_client(&mut self, id: ClientId) {
        if let Some(real) = self.clients.remove(&id).and_then(|client| client.real) {
            self.committed.forget_owner(real.session);
        }
    }

    fn lane_to_client(&self, id: ClientId) -> Option<HalfConnectionId> {
        let host = Host::Client(id);
        self.net.incoming_half(host, *self.net.conns_of(host).first()?)
    }

    fn first_segment(&self, lane: HalfConnectionId) -> Option<(u64, &Segment)> {
        let first = self.net.link(lane.link)?.in_flight(lane.to).next()?;
        Some((first.seq, &first.cargo))
    }

    /// Returns the client at the other end of a server's connection, unless it has closed its end.
    fn client_at(&self, (sid, conn): ServerConn) -> Option<(ClientId, ConnId)> {
        let end = self.net.link(self.net.incoming_half(Host::Server(sid), conn)?.link)?.opener;
        let Host::Client(id) = end.host else { return None };
        if end.state != EndState::Open {
            return None;
        }
        Some((id, end.conn?))
    }

    /// Sends the message that `bytes` complete, if any, and returns its sender.
    fn send_from_real_client(&mut self, at: ServerConn, bytes: &Bytes) -> Option<ClientId> {
        let (frame, is_handshake) = self.recording_mut().clients.complete_frame(at, bytes)?;
        let body = frame.slice(PREFIX_LEN..);
        if is_handshake {
            self.connect_real_client(at, &ConnectRequest::decode(body).ok()?);
        } else {
            self.observe_request(at, body);
        }
        let (id, conn) = self.client_at(at)?;
        self.send(Host::Client(id), conn, vec![frame]);
        self.mark_dirty(Host::Client(id));
        Some(id)
    }

    fn observe_request(&mut self, at: ServerConn, frame: Bytes) -> Option<()> {
        let (RequestHeader { xid, op }, body) = RequestHeader::decode(frame).ok()?;
        let id = self.client_at(at).map(|(id, _)| id);
        let authenticated = &mut self.recording_mut().clients.authenticated;
        if matches!(OpCode::from_wire(op), Some(OpCode::Auth | OpCode::Sasl))
            && !authenticated.contains(&id.map(Host::Client))
        {
            authenticated.push(id.map(Host::Client));
        }

        let id = id?;
        let request = Request::decode(op, body).ok()?;
        let call = self.next_call_id();
        let session = self.clients.get_mut(&id)?.session.as_mut()?;
        if session.observe_request(self.now, xid, call, &request) {
            self.record_call(id, call, &request);
        } else if request == Request::CloseSession {
            let op = Arc::new(ClientOp::Close);
            self.record(Some(Host::Client(id)), EventKind::ClientActed { op });
        }
        Some(())
    }

    /// Assigns a connection to the client that its connect request identifies, or to a new one.
    fn connect_real_client(&mut self, at: ServerConn, request: &ConnectRequest) -> Option<()> {
        let (sid, server_conn) = at;
        if self.recording_mut().clients.is_injected(request) {
            return None;
        }

        let password = session_password(request.session);
        let is_genuine = request.password.as_deref() == Some(&password[..]);
        let session = if is_genuine { request.session } else { SessionId(0) };
        let is_known = |client: &Client| client.real.is_some_and(|real| real.session == session);
        let known = self.clients.iter().find(|(_, client)| is_genuine && is_known(client));
        let id = match known.map(|(id, _)| *id) {
            Some(id) => id,
            None => self.add_real_client(sid, request)?,
        };

        // The previous server may not have noticed yet that the client has left.
        self.close_real_connection(id);
        let client = self.clients.get_mut(&id)?;
        client.real = Some(RealClient { session, hung_up: false });
        client.deferred_conn = None;
        let server = client.servers.iter().position(|other| *other == sid)?;
        let conn = client.session.as_mut()?.observe_connect(self.now, server, request);

        self.net.open(self.now, Host::Client(id), conn, Host::Server(sid), PortKind::Client);
        let lane = self.net.incoming_half(Host::Client(id), conn)?;
        self.net.arrive(HalfConnectionId { link: lane.link, to: Side::Acceptor });
        self.net.accept(self.now, lane.link, server_conn);
        self.net.arrive(lane);
        Some(())
    }

    fn add_real_client(&mut self, sid: ServerId, request: &ConnectRequest) -> Option<ClientId> {
        let id = self.free_client_id()?;
        self.remove_client(id);
        let host = Host::Client(id);
        let servers = self.nodes.keys().copied().collect::<Vec<_>>();

        // The new session inherits only the name of the previous one.
        let authenticated = &mut self.recording_mut().clients.authenticated;
        if authenticated.contains(&Some(host)) {
            authenticated.retain(|other| other.is_some_and(|other| other != host));
            authenticated.push(None);
        }
        for b in servers.iter().map(|sid| Host::Server(*sid)) {
            if self.net.is_link_blocked(host, b) {
                self.net.apply_fault(self.now, Fault::Heal { a: host, b });
            }
        }

        let timeout_ms = request.timeout_ms.max(1).unsigned_abs();
        let read_only = request.read_only == Some(true);
        let client = self.clients.entry(id).or_default();
        client.start_session(id, &servers, (timeout_ms, read_only), u64::from(id.0), None);
        client.resolve_server(0);
        self.checker.on_client_reset(id);
        let op = Arc::new(ClientOp::Connect { servers: vec![sid], timeout_ms, read_only });
        self.record(Some(Host::Client(id)), EventKind::ClientActed { op });
        Some(id)
    }

    /// Returns the id for a new session: preferably that of a client that has finished.
    fn free_client_id(&self) -> Option<ClientId> {
        let is_crowded = self.clients.len() >= CROWDED_CLIENTS;
        let replaces_finished = is_crowded || !self.real_clients()?.keeps_clients;
        let replaceable = self.clients.iter().filter_map(|(id, client)| {
            let real = client.real?;
            if self.lane_to_client(*id).is_some() {
                return None;
            }

            let rank =
                if real.session == SessionId(0) || (replaces_finished && client.needs_session()) {
                    0
                } else if is_crowded && self.is_client_gone(*id) {
                    1
                } else if is_crowded && real.hung_up {
                    2
                } else {
                    return None;
                };
            Some((rank, *id))
        });

        if let Some((_, id)) = replaceable.min() {
            return Some(id);
        }

        let next = self.clients.len() as u32 + 1;
        if next <= REAL_CLIENTS_MAX { Some(ClientId(next)) } else { None }
    }

    /// Closes a real client's end of its connection, if it has one.
    fn close_real_connection(&mut self, id: ClientId) {
        for conn in self.net.conns_of(Host::Client(id)) {
            self.net.close(self.now, Host::Client(id), conn);
            self.client_input(id, client::Input::ConnDown { conn });
        }
    }

    fn handle_client_port(&mut self, sid: ServerId, input: &Input) -> Step {
        let host = Host::Server(sid);
        let mut step = Step::Tick { host };
        match *input {
            Input::ConnUp { conn, .. } => {
                let clients = &mut self.recording_mut().clients;
                clients.forget_connection((sid, conn));
                let frame = PartialFrame { is_handshake: true, ..PartialFrame::default() };
                clients.partial_frames.insert((sid, conn), frame);
            }
            Input::Bytes { conn, .. } => {
                let frames = &mut self.recording_mut().clients.partial_frames;
                if frames.get(&(sid, conn)).is_some_and(|frame| frame.buffer.is_empty()) {
                    frames.remove(&(sid, conn));
                }
                if let Some(lane) = self.net.incoming_half(host, conn)
                    && let Some((_, Segment::Message(_))) = self.first_segment(lane)
                    && let Some((seq, Some(Arrival::Message { from, .. }))) = self.net.arrive(lane)
                {
                    self.record(Some(host), EventKind::MessageDelivered { lane, seq, from });
                    step = Step::Deliver { lane, seq };
                }
            }
            Input::ConnDown { conn } => {
                self.recording_mut().clients.forget_connection((sid, conn));
                if let Some((id, _)) = self.client_at((sid, conn)) {
                    self.close_real_connection(id);
                    if let Some(real) =
                        self.clients.get_mut(&id).and_then(|client| client.real.as_mut())
                    {
                        real.hung_up = true;
                    }
                }
                self.net.close(self.now, host, conn);
            }
            _ => {}
        }

        self.handle_server_input(sid, input.clone());
        step
    }

    fn deliver_to_real_client(&mut self, lane: HalfConnectionId) -> Step {
        let first = self.first_segment(lane);
        let (seq, xid) = first.map_or((0, None), |(seq, segment)| (seq, reply_xid(segment)));
        let mut arrival = self.net.arrive(lane).and_then(|(_, arrival)| arrival);
        if let (Some(Arrival::Message { host: Host::Client(id), parts, .. }), Some(xid)) =
            (&mut arrival, xid)
            && let Some(session) = self.clients.get(id).and_then(Client::session)
            && session.is_unexpected_reply(xid)
        {
            parts.clear();
        }

        self.dispatch_arrival(lane, seq, arrival);
        Step::Deliver { lane, seq }
    }
}
