//! A raw client connection with its own session, without automatic pings or reconnects.
//!
//! Unlike [`Client`](crate::client::Client), it makes no attempt to keep its session alive.

use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use bytes::Bytes;
use zablab_core::limits::JUTE_MAX_BUFFER;
use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::types::{SessionId, Xid, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, CreateMode, CreateRequest, ErrorCode, PASSWORD_LEN,
    ReplyHeader, Request, Response, XID_PING, encode_request, session_password,
};
use zablab_core::wire::frame::FrameBuffer;

use crate::client::is_timeout;

/// The timeout for connecting and for each reply.
const REPLY_TIMEOUT: Duration = Duration::from_secs(1);

/// A connection that sends requests only when the caller asks.
pub struct RawSession {
    stream: TcpStream,
    frames: FrameBuffer,
    /// The session timeout negotiated with the server.
    pub timeout: Duration,
    /// The id of the session.
    pub id: SessionId,
}

impl RawSession {
    /// Connects and creates a session.
    ///
    /// # Errors
    /// Fails if the server rejects the connection or does not reply in time.
    pub fn open(server: SocketAddr, timeout: Duration) -> io::Result<RawSession> {
        RawSession::open_with(server, timeout, REPLY_TIMEOUT)
    }

    /// Like [`RawSession::open`], with another timeout for connecting and for each reply.
    ///
    /// # Errors
    /// Fails if the server rejects the connection or does not reply in time.
    pub fn open_with(
        server: SocketAddr,
        timeout: Duration,
        reply_timeout: Duration,
    ) -> io::Result<RawSession> {
        RawSession::resume(server, SessionId(0), timeout, reply_timeout)
    }

    /// Like [`RawSession::open_with`], but resumes session `id` unless it is 0. The negotiated
    /// timeout of an expired session is zero.
    ///
    /// # Errors
    /// Fails if the server rejects the connection or does not reply in time.
    pub fn resume(
        server: SocketAddr,
        id: SessionId,
        timeout: Duration,
        reply_timeout: Duration,
    ) -> io::Result<RawSession> {
        let password = if id.0 == 0 { [0; PASSWORD_LEN] } else { session_password(id) };
        let stream = TcpStream::connect_timeout(&server, reply_timeout)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(reply_timeout))?;
        let mut bare = RawSession { stream, frames: FrameBuffer::default(), timeout, id };

        let hello = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms: i32::try_from(timeout.as_millis()).unwrap_or(i32::MAX),
            session: id,
            password: Some(Bytes::copy_from_slice(&password)),
            read_only: Some(false),
        };
        let answer = ConnectResponse::decode(bare.round_trip(&hello.encode())?);
        let ConnectResponse { timeout_ms, session, .. } = answer.map_err(io::Error::other)?;
        bare.id = session;
        bare.timeout = Duration::from_millis(u64::from(timeout_ms.unsigned_abs()));
        Ok(bare)
    }

    /// Creates an ephemeral znode.
    ///
    /// # Errors
    /// Fails if the server returns an error or does not reply in time.
    pub fn create_ephemeral(&mut self, path: &str) -> io::Result<()> {
        self.create(path, None, CreateMode::Ephemeral)
    }

    /// Creates a znode that anyone can access.
    ///
    /// # Errors
    /// Fails if the server returns an error or does not reply in time.
    pub fn create(&mut self, path: &str, data: Option<Bytes>, mode: CreateMode) -> io::Result<()> {
        let path = path.into();
        let acl = vec![world_anyone(ALL)];
        let flags = mode.to_wire();
        let created = self.call(&Request::Create(CreateRequest { path, data, acl, flags }))?;
        created.map(drop).ok_or_else(|| io::Error::other("the parent does not exist"))
    }

    /// Sends `request` and returns the response, or `None` for the error `NoNode`.
    ///
    /// # Errors
    /// Fails if the server returns another error or does not reply in time.
    pub fn call(&mut self, request: &Request) -> io::Result<Option<Response>> {
        let reply = self.round_trip(&encode_request(Xid(1), request))?;
        let (header, body) = ReplyHeader::decode(reply).map_err(io::Error::other)?;
        match header.err {
            0 => Response::decode(request.op(), body).map(Some).map_err(io::Error::other),
            code if code == ErrorCode::NoNode.to_wire() => Ok(None),
            code => Err(io::Error::other(format!("error {code}"))),
        }
    }

    /// Sends `request` without waiting for the reply.
    ///
    /// # Errors
    /// Fails if the connection is closed.
    pub fn send(&mut self, request: &Request) -> io::Result<()> {
        self.stream.write_all(&encode_request(Xid(1), request))
    }

    /// Sends a ping and waits for the reply.
    ///
    /// # Errors
    /// Fails if the server does not reply in time.
    pub fn ping(&mut self) -> io::Result<()> {
        self.round_trip(&encode_request(XID_PING, &Request::Ping)).map(drop)
    }

    /// Closes the session, ignoring any error.
    pub fn close(mut self) {
        let _ = self.round_trip(&encode_request(Xid(2), &Request::CloseSession));
    }

    /// Waits up to `limit` for one more reply and returns its arrival time.
    pub fn wait_for_reply(&mut self, limit: Duration) -> Option<Instant> {
        let end = Instant::now() + limit;
        while Instant::now() < end {
            match self.frame() {
                Ok(_) => return Some(Instant::now()),
                Err(error) if is_timeout(error.kind()) => {}
                Err(_) => return None,
            }
        }
        None
    }

    fn round_trip(&mut self, frame: &[u8]) -> io::Result<Bytes> {
        self.stream.write_all(frame)?;
        self.frame()
    }

    fn frame(&mut self) -> io::Result<Bytes> {
        let mut buffer = [0; 4096];
        loop {
            // The largest value and its stat exceed the limit for requests.
            let frame = self.frames.next_frame(2 * JUTE_MAX_BUFFER).map_err(io::Error::other)?;
            if let Some(frame) = frame {
                return Ok(frame);
            }
            match self.stream.read(&mut buffer) {
                Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
                Ok(len) => self.frames.push(Bytes::copy_from_slice(&buffer[..len])),
                // A signal interrupts a read that has a timeout.
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
    }
}
