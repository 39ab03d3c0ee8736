//! The client handshake: the first frame in each direction.

use bytes::Bytes;

use crate::limits::JUTE_MAX_BUFFER_MAX;
use crate::types::{SessionId, Zxid};
use crate::wire::jute::{JuteError, Reader, Writer};

/// The first message that a client sends.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct ConnectRequest {
    /// The protocol version, always 0.
    pub protocol_version: i32,
    /// The last zxid that the client has seen. A server that is further behind must reject it.
    pub last_zxid_seen: Zxid,
    /// The requested session timeout, in ms.
    pub timeout_ms: i32,
    /// The session to resume, or 0 for a new one.
    pub session: SessionId,
    /// The session's password.
    pub password: Option<Bytes>,
    /// Whether the client accepts a read-only server; `None` from clients before 3.4.
    pub read_only: Option<bool>,
}

impl ConnectRequest {
    /// Decodes a connect request from a frame.
    ///
    /// # Errors
    /// [`JuteError`] if the frame is malformed.
    pub fn decode(frame: Bytes) -> Result<ConnectRequest, JuteError> {
        let mut input = Reader::new(frame, JUTE_MAX_BUFFER_MAX);
        Ok(ConnectRequest {
            protocol_version: input.int()?,
            last_zxid_seen: Zxid::from_wire(input.long()?),
            timeout_ms: input.int()?,
            session: SessionId(input.long()?),
            password: input.buffer()?,
            read_only: read_only(&mut input)?,
        })
    }

    /// Encodes the request as a length-prefixed frame.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::frame(64);
        out.int(self.protocol_version);
        out.long(self.last_zxid_seen.to_wire());
        out.int(self.timeout_ms);
        out.long(self.session.0);
        out.buffer(self.password.as_deref());
        if let Some(read_only) = self.read_only {
            out.boolean(read_only);
        }
        out.finish_frame()
    }
}

/// The server's response to a connect request.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct ConnectResponse {
    /// The protocol version, always 0.
    pub protocol_version: i32,
    /// The negotiated session timeout in ms, or 0 if the session is rejected.
    pub timeout_ms: i32,
    /// The session id, or 0 if the session is rejected.
    pub session: SessionId,
    /// The session's password.
    pub password: Option<Bytes>,
    /// Whether the server is read-only. Present only if the request had the flag.
    pub read_only: Option<bool>,
}

impl ConnectResponse {
    /// Decodes a connect response from a frame.
    ///
    /// # Errors
    /// [`JuteError`] if the frame is malformed.
    pub fn decode(frame: Bytes) -> Result<ConnectResponse, JuteError> {
        let mut input = Reader::new(frame, JUTE_MAX_BUFFER_MAX);
        Ok(ConnectResponse {
            protocol_version: input.int()?,
            timeout_ms: input.int()?,
            session: SessionId(input.long()?),
            password: input.buffer()?,
            read_only: read_only(&mut input)?,
        })
    }

    /// Encodes the response as a length-prefixed frame.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::frame(64);
        out.int(self.protocol_version);
        out.int(self.timeout_ms);
        out.long(self.session.0);
        out.buffer(self.password.as_deref());
        if let Some(read_only) = self.read_only {
            out.boolean(read_only);
        }
        out.finish_frame()
    }
}

fn read_only(input: &mut Reader) -> Result<Option<bool>, JuteError> {
    if input.remaining() == 0 { Ok(None) } else { input.boolean().map(Some) }
}
