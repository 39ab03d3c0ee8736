//! Intercepts the requests and replies of one client connection of an attached server.
//!
//! The filter passes complete frames to the core. At a request that matches a rule, it holds the
//! connection's input until `up` has decided whether the rule fires here. Only `up` can decide
//! that, because clients of other servers may match the same rule at the same time.

mod delayed_output;

use bytes::Bytes;
use serde::{Deserialize, Serialize};
use zablab_core::limits::HANDSHAKE_MESSAGE_MAX;
use zablab_core::types::{SessionId, Xid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, OpCode, Request, RequestHeader, XID_EVENT, XID_PING,
    encode_request,
};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::message::Message;

use self::delayed_output::DelayedOutput;
use super::pattern::{Loss, Pattern};
use super::request::{Operation, RequestSummary};
use super::traffic::{Traffic, TrafficDecoder};

/// The size of a frame's length prefix.
const PREFIX_LEN: usize = 4;
/// The most input that is held during a decision, which normally takes under a millisecond.
const HELD_BYTES_MAX: usize = 64 << 20;
/// The protocol version in the connect request with which `up` closes a session. Clients send 0,
/// and servers ignore the field.
pub const UP_PROTOCOL_VERSION: i32 = i32::from_be_bytes(*b"zlab");
/// A connect response starts with its protocol version, where a reply has its xid.
const XID_CONNECT: Xid = Xid(0);

/// The instructions of `up` for all filters.
#[derive(Clone, Default, Debug, Serialize, Deserialize)]
pub struct Policy {
    /// The patterns of the pending rules.
    pub patterns: Vec<Pattern>,
    /// The sessions whose traffic is dropped.
    pub isolated: Vec<i64>,
    /// Whether `up` logs all traffic.
    pub logs_traffic: bool,
    /// Whether every request is held, which puts them in one order.
    pub holds_all: bool,
}

/// A request that is reported to `up`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Arrival {
    /// The sender, unless the request precedes the connect response of a new session.
    pub session: Option<i64>,
    /// The sender's session timeout: the negotiated one or, until then, the requested one.
    pub timeout_ms: i32,
    pub request: RequestSummary,
    /// Whether the request waits for [`Filter::decide`].
    pub is_held: bool,
    /// The entry for the traffic log, if there is a log.
    pub traffic: Option<Traffic>,
}

/// A step that the driver must take for a connection.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FilterStep {
    /// Passes bytes to the core.
    Deliver(Bytes),
    /// Reports a request to `up`.
    Announce(Arrival),
    /// Records that this request frame is lost.
    LoseRequest(Bytes),
    /// Records that the reply to this request will be lost.
    LoseReply(Xid),
    /// Reports the ephemeral znodes of this session, which is about to be closed.
    AnnounceClose(i64),
    /// Closes the connection.
    Close,
}

/// The fate of an outgoing message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SendVerdict {
    /// The message is sent.
    Send,
    /// The message is the lost reply, so the driver must close the connection.
    DropAndClose,
    /// The message is the withheld reply, so the driver must notify `up`.
    Withhold,
    /// The message follows the lost reply, or its session is isolated.
    Drop,
    /// The filter keeps the message. If a delay begins with it, the driver must notify `up`.
    Delay { is_first: bool },
}

/// Where one rule's delay of a connection's output starts.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct DelayStart {
    /// The index of the rule that owns the delay.
    pub(crate) rule: usize,
    /// The first message to hold, or `None` to end the delay.
    pub(crate) message: Option<DelayedMessage>,
}

/// The message from which a connection's output is delayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum DelayedMessage {
    /// The reply to the held request.
    Reply,
    /// The next watch notification.
    Notification,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
enum State {
    /// The connect request is incomplete.
    #[default]
    Connecting,
    /// Requests are compared with the rules.
    Matching,
    /// The request in `frame` waits for a decision.
    Asking { xid: Xid, frame: Bytes, is_closed: bool, has_pinged: bool },
    /// The reply with this xid will be lost.
    LosingReply(Xid, SendVerdict),
    /// A message was lost, and the connection is about to be closed.
    Lost,
    /// The session is isolated, so all traffic is dropped.
    Silent,
    /// The input comes from `up`, is a four-letter word, or has an invalid length.
    Unfiltered,
}

/// The filter of one client connection.
#[derive(Debug, Default)]
pub struct Filter {
    buffer: FrameBuffer,
    state: State,
    /// The server's `jute.maxbuffer`.
    frame_max: usize,
    /// The client's session. The connections with which `up` closes sessions have none.
    session: Option<i64>,
    /// The requested session timeout, until the connect response replaces it.
    timeout_ms: i32,
    /// Whether the core has answered the connect request.
    is_connected: bool,
    /// Whether the connect request asks for a new session.
    is_new_session: bool,
    /// Whether a request has been reported to `up`, which names the session from it.
    has_announced: bool,
    decoder: TrafficDecoder,
    delayed: DelayedOutput,
}

impl Filter {
    /// Creates the filter for a new connection.
    pub fn new(frame_max: usize) -> Filter {
        Filter { frame_max, ..Filter::default() }
    }

    /// Returns the client's session, once it is known.
    pub fn session(&self) -> Option<i64> {
        self.session
    }

    /// Returns the session if its traffic is dropped.
    pub fn silenced_session(&self) -> Option<i64> {
        if self.state == State::Silent { self.session } else { None }
    }

    /// Handles bytes from the client.
    pub fn receive(&mut self, chunk: Bytes, policy: &Policy) -> Vec<FilterStep> {
        if self.state == State::Silent {
            return Vec::new();
        }
        self.buffer.push(chunk);
        match self.state {
            State::Asking { .. } if self.buffer.len() <= HELD_BYTES_MAX => self.pass_pings(),
            State::Asking { .. } | State::Lost => vec![FilterStep::Close],
            _ => self.scan(policy),
        }
    }

    /// Starts or ends the isolation of the session. A stream with a gap cannot continue, so the end
    /// of an isolation closes the connection.
    pub fn apply(&mut self, policy: &Policy) -> Vec<FilterStep> {
        if self.session.is_some_and(|session| policy.isolated.contains(&session)) {
            let is_closed = matches!(self.state, State::Asking { is_closed: true, .. });
            self.state = State::Silent;
            return if is_closed { vec![FilterStep::Close] } else { Vec::new() };
        }
        if self.silenced_session().is_some() { vec![FilterStep::Close] } else { Vec::new() }
    }

    /// Handles the end of the client's input. Returns whether held requests must be delivered
    /// first, in which case [`Filter::decide`] closes the connection.
    pub fn defers_close(&mut self) -> bool {
        let State::Asking { is_closed, .. } = &mut self.state else { return false };
        *is_closed = true;
        true
    }

    /// Pings for a client whose request is held, unless it has pinged since the last call. The C
    /// client sends no ping while it waits for a reply.
    pub fn keep_alive(&mut self) -> Vec<FilterStep> {
        // No ping may precede a connect request that is held.
        if !self.is_connected {
            return Vec::new();
        }
        let State::Asking { has_pinged, .. } = &mut self.state else { return Vec::new() };
        if std::mem::take(has_pinged) { Vec::new() } else { vec![FilterStep::Deliver(ping())] }
    }

    /// Lets pings overtake the held request, so that a long hold does not end the session.
    fn pass_pings(&mut self) -> Vec<FilterStep> {
        let ping = ping();
        let mut steps = Vec::new();
        while let State::Asking { has_pinged, .. } = &mut self.state
            && self.is_connected
            && self.buffer.peek().starts_with(&ping)
        {
            *has_pinged = true;
            steps.push(FilterStep::Deliver(self.buffer.take(ping.len())));
        }
        steps
    }

    /// Applies the decision about the held request: the message to lose, if any.
    pub fn decide(&mut self, loss: Option<Loss>, policy: &Policy) -> Vec<FilterStep> {
        let State::Asking { xid, frame, is_closed, .. } = self.state.clone() else {
            return Vec::new();
        };
        self.state = match loss {
            None => State::Matching,
            Some(Loss::Reply) => State::LosingReply(xid, SendVerdict::DropAndClose),
            Some(Loss::WithheldReply) => State::LosingReply(xid, SendVerdict::Withhold),
            Some(Loss::Request) => {
                self.state = State::Lost;
                return vec![FilterStep::LoseRequest(frame), FilterStep::Close];
            }
        };

        let mut steps = Vec::new();
        if loss.is_some() {
            steps.push(FilterStep::LoseReply(xid));
        }
        steps.push(FilterStep::Deliver(frame));
        steps.extend(self.scan(policy));
        if is_closed && !self.defers_close() {
            steps.push(FilterStep::Close);
        }
        steps
    }

    /// Delays a future message and all after it, or ends that delay.
    pub fn delay_output(&mut self, DelayStart { rule, message }: DelayStart) {
        match (message, &self.state) {
            (Some(DelayedMessage::Notification), _) => self.delayed.add_delay(rule, XID_EVENT),
            (Some(DelayedMessage::Reply), State::Asking { xid, .. }) => {
                self.delayed.add_delay(rule, *xid)
            }
            (Some(DelayedMessage::Reply), _) => {}
            (None, _) => self.delayed.end_delay(rule),
        }
    }

    /// Returns the messages whose delays have all ended, in their original order.
    pub fn release_output(&mut self) -> Vec<Message> {
        let released = self.delayed.release();
        if self.state == State::Silent { Vec::new() } else { released }
    }

    /// Decides whether a message from the core reaches the client. Also returns the entry for the
    /// traffic log, if there is a log.
    pub fn send(&mut self, message: &Message, policy: &Policy) -> (SendVerdict, Option<Traffic>) {
        let verdict = match self.state {
            State::LosingReply(xid, verdict) if is_reply_to(message, xid) => {
                self.state = State::Lost;
                verdict
            }
            State::Lost | State::Silent => SendVerdict::Drop,
            _ => self.delayed.intercept(message),
        };

        let is_lost = !matches!(verdict, SendVerdict::Send | SendVerdict::Delay { .. });
        let payload = || message.clone().into_bytes().slice(PREFIX_LEN..);
        let traffic = if !self.is_connected {
            self.on_connect_response(payload(), is_lost)
        } else if policy.logs_traffic {
            self.decoder.response(payload(), is_lost)
        } else {
            None
        };
        (verdict, if policy.logs_traffic { traffic } else { None })
    }

    fn on_connect_response(&mut self, payload: Bytes, is_lost: bool) -> Option<Traffic> {
        let ConnectResponse { session, timeout_ms, .. } = ConnectResponse::decode(payload).ok()?;
        self.timeout_ms = timeout_ms;
        self.is_connected = true;
        if self.is_new_session {
            self.session = Some(session.0);
            return Some(Traffic::Opened);
        }
        if is_lost {
            return None;
        }
        Some(if timeout_ms > 0 { Traffic::Resumed } else { Traffic::Expired })
    }

    /// Learns the session. Returns the announcement of a reconnection, if `up` must know about it.
    fn on_connect_request(&mut self, payload: Bytes, policy: &Policy) -> Option<(Xid, Arrival)> {
        self.state = State::Matching;
        let request = ConnectRequest::decode(payload).ok()?;
        if request.protocol_version == UP_PROTOCOL_VERSION {
            self.state = State::Unfiltered;
            return None;
        }

        self.timeout_ms = request.timeout_ms;
        self.is_new_session = request.session == SessionId(0);
        if self.is_new_session {
            return None;
        }

        self.session = Some(request.session.0);
        self.apply(policy);
        if self.state == State::Silent {
            return None;
        }
        let request = RequestSummary::on_session(Operation::Reconnect);
        Some((XID_CONNECT, self.announce(request, None, policy)?))
    }

    /// Delivers the complete frames in the buffer, up to a request that must be held.
    fn scan(&mut self, policy: &Policy) -> Vec<FilterStep> {
        let mut steps = Vec::new();
        let mut end = 0;
        let mut held = None;
        while held.is_none() {
            let rest = &self.buffer.peek()[end..];
            let frame_max = match self.state {
                State::Connecting => HANDSHAKE_MESSAGE_MAX,
                State::Matching | State::LosingReply(..) => self.frame_max,
                State::Silent => return steps,
                _ => {
                    end += rest.len();
                    break;
                }
            };
            let Some(prefix) = rest.first_chunk() else { break };
            let len = u32::from_be_bytes(*prefix) as usize;
            if len > frame_max {
                self.state = State::Unfiltered;
                continue;
            }

            let Some(payload) = rest.get(PREFIX_LEN..PREFIX_LEN + len) else { break };
            if let State::LosingReply(..) = self.state {
                end += PREFIX_LEN + len;
                continue;
            }
            if policy.logs_traffic && has_opcode(payload, OpCode::CloseSession) {
                steps.extend(self.session.map(FilterStep::AnnounceClose));
            }
            let announcement = if self.state == State::Connecting {
                self.on_connect_request(Bytes::copy_from_slice(payload), policy)
            } else if self.must_decode(payload, policy) {
                self.inspect(Bytes::copy_from_slice(payload), policy)
            } else {
                None
            };
            if let Some((xid, arrival)) = announcement {
                if arrival.is_held {
                    held = Some((xid, PREFIX_LEN + len));
                }
                steps.push(FilterStep::Announce(arrival));
            }
            if held.is_none() {
                end += PREFIX_LEN + len;
            }
        }

        if end > 0 {
            steps.push(FilterStep::Deliver(self.buffer.take(end)));
        }
        if let Some((xid, len)) = held {
            let frame = self.buffer.take(len);
            self.state = State::Asking { xid, frame, is_closed: false, has_pinged: false };
        }
        steps
    }

    /// Returns whether `up` may need to know about a request. Any `exists` may be a marker.
    fn must_decode(&self, payload: &[u8], policy: &Policy) -> bool {
        let is_exists = has_opcode(payload, OpCode::Exists);
        is_exists || policy.logs_traffic || !policy.patterns.is_empty() || !self.has_announced
    }

    /// Returns a request's xid and its announcement, if `up` must know about it.
    fn inspect(&mut self, payload: Bytes, policy: &Policy) -> Option<(Xid, Arrival)> {
        let (RequestHeader { xid, op }, body) = RequestHeader::decode(payload).ok()?;
        let decoded = Request::decode(op, body).ok()?;
        let traffic = if policy.logs_traffic { self.decoder.request(xid, &decoded) } else { None };
        let request = RequestSummary::new(&decoded)?;
        Some((xid, self.announce(request, traffic, policy)?))
    }

    fn announce(
        &mut self,
        request: RequestSummary,
        traffic: Option<Traffic>,
        policy: &Policy,
    ) -> Option<Arrival> {
        let is_held = policy.holds_all
            || request.marker().is_some()
            || policy.patterns.iter().any(|pattern| pattern.matches(&request));
        let gives_name = !self.has_announced && !request.is_on_session();
        if gives_name {
            self.has_announced = self.session.is_some();
        }
        if !is_held && !gives_name && traffic.is_none() {
            return None;
        }

        let Filter { session, timeout_ms, .. } = *self;
        Some(Arrival { session, timeout_ms, request, is_held, traffic })
    }
}

fn has_opcode(request: &[u8], code: OpCode) -> bool {
    request.get(4..8) == Some(&code.to_wire().to_be_bytes())
}

fn ping() -> Bytes {
    encode_request(XID_PING, &Request::Ping)
}

fn is_reply_to(message: &Message, xid: Xid) -> bool {
    let (before, shared, after) = message.parts();
    let bytes = before.iter().chain(shared.into_iter().flatten()).chain(after);
    let expected = xid.0.to_be_bytes();
    bytes.skip(PREFIX_LEN).take(expected.len()).eq(&expected)
}

#[cfg(test)]
mod tests;
