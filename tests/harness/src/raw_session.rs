//! A client connection that sends, reads and reconnects only when the test says so.
//!
//! The kind of an error gives its cause: `NotFound` for an expired session, `InvalidData` for a
//! violation of the protocol, and the socket's own kinds for a timeout or a closed connection.

use std::error::Error;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use bytes::Bytes;
use zablab_core::types::{SessionId, Xid, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, ErrorCode, PASSWORD_LEN, ReplyHeader, Request, Response,
    WatcherEvent, XID_AUTH, XID_EVENT, XID_PING, encode_request, session_password,
};

use crate::wait::STARTUP_TIMEOUT;

/// The longest accepted frame, well above the largest value with its stat.
const FRAME_LEN_MAX: usize = 4 << 20;

/// One connection of a session. Like kazoo, it starts with the xid 1.
pub struct RawSession {
    /// The socket, for bytes that are not a request.
    pub stream: TcpStream,
    /// The state with which another connection can resume the session.
    pub session: Session,
    /// The session timeout negotiated with the server.
    pub timeout: Duration,
    last_xid: i32,
}

/// What a client remembers from one connection to the next. The default asks for a new session.
#[derive(Clone, Copy, Default, Debug)]
pub struct Session {
    /// The session id.
    pub id: SessionId,
    /// The password that the server has assigned.
    pub password: [u8; PASSWORD_LEN],
    /// The highest zxid of any reply. A server that is behind it refuses the connection.
    pub last_zxid: Zxid,
}

/// The timeouts of a connection.
#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    /// The session timeout to request.
    pub session: Duration,
    /// The limit for connecting, and for each read and write.
    pub reply: Duration,
}

/// A reply and the watch events that preceded it.
#[derive(Debug)]
pub struct Reply {
    /// The events, in order.
    pub events: Vec<WatcherEvent>,
    /// The zxid in the reply's header.
    pub zxid: Zxid,
    /// The response, or the error code.
    pub result: Result<Response, i32>,
}

impl Session {
    /// Returns the session `id`, for a client that has seen no reply.
    pub fn with_id(id: SessionId) -> Session {
        Session { id, password: session_password(id), last_zxid: Zxid::ZERO }
    }
}

impl Timeouts {
    /// Timeouts that are long enough for a busy machine.
    pub const DEFAULT: Timeouts =
        Timeouts { session: Duration::from_secs(40), reply: STARTUP_TIMEOUT };
}

impl RawSession {
    /// Connects and creates a session.
    pub fn open(server: SocketAddr, timeouts: Timeouts) -> io::Result<RawSession> {
        RawSession::resume(server, Session::default(), timeouts)
    }

    /// Connects and resumes `session`.
    pub fn resume(server: SocketAddr, session: Session, timeouts: Timeouts) -> io::Result<Self> {
        let mut stream = RawSession::begin_handshake(server, session, timeouts)?;
        let frame = read_frame(&mut stream)?.ok_or(ErrorKind::UnexpectedEof)?;
        let response = ConnectResponse::decode(frame).map_err(invalid)?;
        if response.timeout_ms <= 0 && response.session == SessionId(0) {
            let message = format!("session {} has expired", session.id);
            return Err(io::Error::new(ErrorKind::NotFound, message));
        }
        if response.timeout_ms <= 0 || response.session == SessionId(0) {
            return Err(invalid(format!("expected a session and its timeout: {response:?}")));
        }

        let password = response.password.unwrap_or_default()[..].try_into().map_err(invalid)?;
        let session = Session { id: response.session, password, ..session };
        let timeout = Duration::from_millis(response.timeout_ms.unsigned_abs().into());
        Ok(RawSession { stream, session, timeout, last_xid: 0 })
    }

    /// Connects and sends the connect request, without waiting for the response.
    pub fn begin_handshake(
        server: SocketAddr,
        session: Session,
        timeouts: Timeouts,
    ) -> io::Result<TcpStream> {
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: session.last_zxid,
            timeout_ms: i32::try_from(timeouts.session.as_millis()).unwrap_or(i32::MAX),
            session: session.id,
            password: Some(Bytes::copy_from_slice(&session.password)),
            read_only: Some(false),
        };
        let mut stream = open_socket(server, timeouts.reply)?;
        stream.write_all(&request.encode())?;
        Ok(stream)
    }

    /// Sends `request` and waits for its reply. No other reply may be pending.
    pub fn call(&mut self, request: &Request) -> io::Result<Reply> {
        let xid = self.send(request)?;
        self.receive_reply(xid, request)
    }

    /// Like [`RawSession::call`], but also fails if the server returns an error code.
    pub fn execute(&mut self, request: &Request) -> io::Result<Response> {
        self.call(request)?.result.map_err(refused)
    }

    /// Like [`RawSession::execute`], but returns `None` for the error `NoNode`.
    pub fn read(&mut self, request: &Request) -> io::Result<Option<Response>> {
        match self.call(request)?.result {
            Err(code) if code == ErrorCode::NoNode.to_wire() => Ok(None),
            result => result.map(Some).map_err(refused),
        }
    }

    /// Sends all requests in one write, and waits for their replies, whatever they say.
    pub fn pipeline(&mut self, requests: &[Request]) -> io::Result<()> {
        let numbered: Vec<_> = requests.iter().map(|it| (self.next_xid(it), it)).collect();
        let frames: Vec<_> = numbered.iter().map(|(xid, it)| encode_request(*xid, it)).collect();
        self.stream.write_all(&frames.concat())?;

        for (xid, request) in numbered {
            self.receive_reply(xid, request)?;
        }
        Ok(())
    }

    /// Sends `request` without waiting for the reply, and returns its xid.
    pub fn send(&mut self, request: &Request) -> io::Result<Xid> {
        let xid = self.next_xid(request);
        self.stream.write_all(&encode_request(xid, request))?;
        Ok(xid)
    }

    /// Returns the next reply or event, or `None` if the server has closed the connection.
    pub fn receive(&mut self) -> io::Result<Option<(ReplyHeader, Bytes)>> {
        let Some(frame) = read_frame(&mut self.stream)? else { return Ok(None) };
        let (header, body) = ReplyHeader::decode(frame).map_err(invalid)?;
        if header.xid.0 > 0 && header.zxid.to_wire() > self.session.last_zxid.to_wire() {
            self.session.last_zxid = header.zxid;
        }
        Ok(Some((header, body)))
    }

    /// Waits up to `limit` for one more reply and returns its arrival time.
    pub fn wait_for_reply(&mut self, limit: Duration) -> Option<Instant> {
        let end = Instant::now() + limit;
        while Instant::now() < end {
            match self.receive() {
                Ok(Some(_)) => return Some(Instant::now()),
                Err(error) if is_timeout(error.kind()) => {}
                Ok(None) | Err(_) => return None,
            }
        }
        None
    }

    fn next_xid(&mut self, request: &Request) -> Xid {
        match request {
            Request::Ping => XID_PING,
            Request::Auth(_) => XID_AUTH,
            _ => {
                self.last_xid += 1;
                Xid(self.last_xid)
            }
        }
    }

    fn receive_reply(&mut self, xid: Xid, request: &Request) -> io::Result<Reply> {
        let mut events = Vec::new();
        loop {
            let (header, body) = self.receive()?.ok_or(ErrorKind::UnexpectedEof)?;
            if header.xid == XID_EVENT {
                events.push(WatcherEvent::decode(body).map_err(invalid)?);
                continue;
            }
            if header.xid != xid {
                return Err(invalid(format!("expected {xid:?}, found {:?}", header.xid)));
            }

            let result = match header.err {
                0 => Ok(Response::decode(request.op(), body).map_err(invalid)?),
                code => Err(code),
            };
            return Ok(Reply { events, zxid: header.zxid, result });
        }
    }
}

/// Calls for a `#[test]`, which panic after a timeout or a violation of the protocol.
impl RawSession {
    /// Asserts that `request` succeeds.
    #[track_caller]
    pub fn expect_success(&mut self, request: &Request) {
        assert_eq!(self.succeeds(request), Some(true), "{:?}", request.op());
    }

    /// Returns true if the znode exists after a `sync`.
    #[track_caller]
    pub fn exists(&mut self, path: &str, watch: bool) -> bool {
        self.expect_success(&Request::Sync { path: path.into() });
        self.succeeds(&Request::Exists { path: path.into(), watch }).expect("a reply")
    }

    /// Returns whether `request` succeeds, or `None` if the server closes the connection. No watch
    /// may fire in the meantime.
    #[track_caller]
    pub fn succeeds(&mut self, request: &Request) -> Option<bool> {
        let reply = self.reply_to(request)?;
        assert!(reply.events.is_empty(), "unexpected events: {:?}", reply.events);
        Some(reply.result.is_ok())
    }

    /// Returns the reply to `request`, or `None` if the server closes the connection.
    #[track_caller]
    pub fn reply_to(&mut self, request: &Request) -> Option<Reply> {
        match self.call(request) {
            Ok(reply) => Some(reply),
            Err(error) if is_closed(error.kind()) => None,
            Err(error) => {
                panic!("no valid reply to {:?} on {:?}: {error}", request.op(), self.stream)
            }
        }
    }

    /// Returns the next reply's or event's header, or `None` if the server closes the connection.
    #[track_caller]
    pub fn next_header(&mut self) -> Option<ReplyHeader> {
        self.receive().expect("a frame or a close").map(|(header, _)| header)
    }
}

/// Connects to `address`, with `timeout` for connecting and for each read and write.
pub fn open_socket(address: SocketAddr, timeout: Duration) -> io::Result<TcpStream> {
    let stream = TcpStream::connect_timeout(&address, timeout)?;
    stream.set_nodelay(true)?;
    stream.set_read_timeout(Some(timeout))?;
    stream.set_write_timeout(Some(timeout))?;
    Ok(stream)
}

/// Reads a frame that begins with its length, or returns `None` if the connection is closed.
pub fn read_frame(stream: &mut impl Read) -> io::Result<Option<Bytes>> {
    let mut len = [0; 4];
    match stream.read_exact(&mut len) {
        Err(error) if is_closed(error.kind()) => return Ok(None),
        result => result?,
    }
    let len = u32::from_be_bytes(len) as usize;
    if len > FRAME_LEN_MAX {
        return Err(invalid(format!("a frame has {len} bytes")));
    }

    let mut frame = vec![0; len];
    match stream.read_exact(&mut frame) {
        Ok(()) => Ok(Some(frame.into())),
        Err(error) => Err(io::Error::other(format!("incomplete frame: {error}"))),
    }
}

/// Returns true if `kind` means that an operation timed out or was interrupted.
pub fn is_timeout(kind: ErrorKind) -> bool {
    matches!(kind, ErrorKind::WouldBlock | ErrorKind::TimedOut | ErrorKind::Interrupted)
}

fn is_closed(kind: ErrorKind) -> bool {
    matches!(kind, ErrorKind::UnexpectedEof | ErrorKind::ConnectionReset | ErrorKind::BrokenPipe)
}

fn invalid(cause: impl Into<Box<dyn Error + Send + Sync>>) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, cause)
}

fn refused(code: i32) -> io::Error {
    io::Error::other(format!("error {code}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_close_is_distinguished_from_a_damaged_frame() {
        let read = |mut bytes: &[u8]| read_frame(&mut bytes).map_err(|error| error.kind());
        assert_eq!(read(b"\0\0\0\x02abc"), Ok(Some(Bytes::from("ab"))));
        assert_eq!(read(b""), Ok(None));
        assert_eq!(read(b"\0\0\0\x02a"), Err(ErrorKind::Other));
        assert_eq!(read(b"HTTP"), Err(ErrorKind::InvalidData));
    }
}
