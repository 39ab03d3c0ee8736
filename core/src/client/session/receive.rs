//! Handles the server's messages: the handshake response, watch events and replies.

use alloc::collections::VecDeque;
use bytes::Bytes;

use super::search::RwServerSearch;
use super::{Connected, OutstandingRequest, Phase, ProtocolError, Session, SessionInfo};
use crate::client::{CallError, Effect};
use crate::limits::JUTE_MAX_BUFFER_PEER;
use crate::process::Output;
use crate::types::{MonoTime, SessionId, Zxid};
use crate::wire::client::{
    ConnectResponse, ErrorCode, EventType, OpCode, ReplyHeader, Response, WatcherEvent, XID_AUTH,
    XID_EVENT, XID_PING, XID_SET_WATCHES,
};
use crate::wire::frame::FrameBuffer;

impl Session {
    pub(super) fn read(&mut self, now: MonoTime, chunk: Bytes, out: &mut Output<Effect>) {
        if let Some(frames) = self.process_frames() {
            frames.push(chunk);
        }
        // Terminates because each iteration consumes a frame or drops the connection.
        while let Some(frames) = self.process_frames() {
            let done = match frames.next_frame(JUTE_MAX_BUFFER_PEER) {
                Ok(Some(frame)) => self.process_frame(now, frame, out),
                Ok(None) => return,
                Err(_) => Err(ProtocolError),
            };
            if let Err(ProtocolError) = done {
                self.reconnect(now, out);
                return;
            }
        }
    }

    fn process_frames(&mut self) -> Option<&mut FrameBuffer> {
        match &mut self.phase {
            Phase::Handshaking { frames, .. } => Some(frames),
            Phase::Connected(connected) => Some(&mut connected.frames),
            Phase::Idle
            | Phase::Waiting { .. }
            | Phase::Connecting { .. }
            | Phase::Expired
            | Phase::Closed
            | Phase::AuthFailed => None,
        }
    }

    fn process_frame(
        &mut self,
        now: MonoTime,
        frame: Bytes,
        out: &mut Output<Effect>,
    ) -> Result<(), ProtocolError> {
        if let Phase::Handshaking { .. } = self.phase {
            let response = ConnectResponse::decode(frame).map_err(|_| ProtocolError)?;
            self.on_connect_response(now, response, out);
            return Ok(());
        }
        let (header, body) = ReplyHeader::decode(frame).map_err(|_| ProtocolError)?;
        if let Phase::Connected(connected) = &mut self.phase {
            connected.last_received = now;
        }
        match header.xid {
            XID_PING | XID_SET_WATCHES => Ok(()),
            XID_EVENT => self.on_watch_event(header, body, out),
            XID_AUTH => self.on_auth_reply(now, header, out),
            _ => self.on_reply(header, body, out),
        }
    }

    fn on_connect_response(
        &mut self,
        now: MonoTime,
        response: ConnectResponse,
        out: &mut Output<Effect>,
    ) {
        let phase = core::mem::replace(&mut self.phase, Phase::Waiting { until: now });
        let Phase::Handshaking { link, frames, .. } = phase else {
            unreachable!("the caller checked the phase");
        };

        let timeout_ms = u32::try_from(response.timeout_ms).unwrap_or(0);
        if timeout_ms == 0 || response.session == SessionId(0) {
            out.push(Effect::Disconnect { conn: link.conn });
            self.terminate(Phase::Expired, CallError::SessionExpired, out);
            return;
        }

        let password = response.password.unwrap_or_default();
        self.identity = SessionInfo { session: response.session, password, timeout_ms };
        self.failures = 0;
        self.search = if response.read_only == Some(true) {
            let next = (link.server + 1) % self.settings.server_count;
            Some(RwServerSearch::new(now, next))
        } else {
            None
        };

        self.phase = Phase::Connected(Connected {
            link,
            frames,
            outstanding: VecDeque::new(),
            pending_auth: VecDeque::new(),
            holds_requests: false,
            last_sent: now,
            last_received: now,
        });
        self.restore_connection_state(now, out);
        out.push(Effect::StateChanged { state: self.connected_to(link.server) });
        self.send_queued_requests(now, out);
    }

    fn on_watch_event(
        &mut self,
        header: ReplyHeader,
        body: Bytes,
        out: &mut Output<Effect>,
    ) -> Result<(), ProtocolError> {
        let event = WatcherEvent::decode(body).map_err(|_| ProtocolError)?;
        let kind = EventType::from_wire(event.kind).ok_or(ProtocolError)?;
        let watchers = self.watches.fire(kind, &event.path);
        if !watchers.is_empty() {
            let mut path = event.path;
            let zxid = reply_zxid(header.zxid);
            self.chroot.strip(&mut path);
            out.push(Effect::WatchEvent { kind, path, zxid, watchers });
        }
        Ok(())
    }

    /// Handles the reply to the oldest pending auth request.
    fn on_auth_reply(
        &mut self,
        now: MonoTime,
        header: ReplyHeader,
        out: &mut Output<Effect>,
    ) -> Result<(), ProtocolError> {
        let Phase::Connected(connected) = &mut self.phase else { return Err(ProtocolError) };
        let conn = connected.link.conn;
        let index = connected.pending_auth.pop_front().ok_or(ProtocolError)?;
        let call = self.credentials.get_mut(index).and_then(|credential| credential.call.take());

        let is_authenticated = header.err == ErrorCode::Ok.to_wire();
        if let Some(call) = call {
            let refused = CallError::Refused { code: header.err };
            let result = if is_authenticated { Ok(Response::Empty) } else { Err(refused) };
            out.push(Effect::Returned { call, zxid: None, result });
        }

        if !is_authenticated {
            for call in connected.outstanding.drain(..).filter_map(|sent| sent.call) {
                let result = Err(CallError::ConnectionLoss);
                out.push(Effect::Returned { call, zxid: None, result });
            }
            out.push(Effect::Disconnect { conn });
            self.terminate(Phase::AuthFailed, CallError::AuthFailed, out);
        } else if connected.holds_requests {
            self.send_queued_requests(now, out);
        }
        Ok(())
    }

    fn on_reply(
        &mut self,
        header: ReplyHeader,
        body: Bytes,
        out: &mut Output<Effect>,
    ) -> Result<(), ProtocolError> {
        let Phase::Connected(connected) = &mut self.phase else { return Err(ProtocolError) };
        let awaited = connected.outstanding.front().ok_or(ProtocolError)?;
        if awaited.xid != header.xid {
            return Err(ProtocolError);
        }

        // Decode before dequeuing, so that on failure the request gets ConnectionLoss like the
        // rest.
        let result = if header.err == ErrorCode::Ok.to_wire() {
            let mut response = Response::decode(awaited.op, body).map_err(|_| ProtocolError)?;
            self.chroot.strip_response(&mut response);
            Ok(response)
        } else {
            Err(CallError::Refused { code: header.err })
        };

        let link = connected.link;
        let Some(OutstandingRequest { op, call, watch, .. }) = connected.outstanding.pop_front()
        else {
            unreachable!("the queue is not empty");
        };
        let zxid = reply_zxid(header.zxid);
        self.last_zxid_seen = self.last_zxid_seen.max(zxid.unwrap_or(Zxid::ZERO));

        if op == OpCode::CloseSession {
            out.push(Effect::Disconnect { conn: link.conn });
            self.terminate(Phase::Closed, CallError::Closed, out);
            return Ok(());
        }
        let Some(call) = call else { return Ok(()) };
        if let Some(change) = watch {
            self.watches.on_reply(change, op, header.err, call);
        }
        out.push(Effect::Returned { call, zxid, result });
        Ok(())
    }
}

/// Returns the header's zxid, or `None` for the placeholder values -1 and 0.
fn reply_zxid(zxid: Zxid) -> Option<Zxid> {
    if zxid.to_wire() > 0 { Some(zxid) } else { None }
}
