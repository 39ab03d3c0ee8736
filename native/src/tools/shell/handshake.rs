//! The client's connection setup: the session handshake, followed by SASL DIGEST-MD5.
//!
//! The session receives the server's handshake response only after the login has succeeded, so it
//! sends no request without that identity.

use std::fmt::Display;
use std::io;

use bytes::{Bytes, BytesMut};
use zablab_core::config::Login;
use zablab_core::limits::JUTE_MAX_BUFFER;
use zablab_core::request::sasl::{Response, Service};
use zablab_core::wire::client::{ConnectResponse, ErrorCode, OpCode, ReplyHeader};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::jute::{Reader, Writer};

use crate::common::crypto;
use crate::server::net::Stream;

/// The realm and URI that Java's client uses.
const SERVICE: Service = Service { realm: "zk-sasl-md5", uri: "zookeeper/zk-sasl-md5" };
/// Large enough for a typical handshake response or SASL token.
const READ_CHUNK: usize = 1024;

/// An error during connection setup.
#[derive(Debug, thiserror::Error)]
pub enum HandshakeError {
    /// An IO error; a retry may succeed.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// Authentication failed; a retry would fail too.
    #[error("SASL authentication failed: {0}")]
    Sasl(String),
}

/// Sends the session's connect request, logs in, and returns the bytes for the session.
///
/// # Errors
/// Fails if the connection closes or authentication fails.
pub async fn run(
    stream: &Stream,
    request: Bytes,
    login: Option<&Login>,
) -> Result<Bytes, HandshakeError> {
    let mut frames = FrameBuffer::default();
    let response = exchange(stream, request, &mut frames).await.map_err(|error| {
        let hint = if stream.is_secure() {
            "it may not be serving, or may require a client certificate"
        } else {
            "it may not be serving, or this port needs TLS (--tls)"
        };
        io::Error::new(error.kind(), format!("cannot establish a session ({error}); {hint}"))
    })?;

    let has_session = ConnectResponse::decode(response.clone()).is_ok_and(|it| it.timeout_ms > 0);
    if has_session && let Some(login) = login {
        let challenge = send_token(stream, &[], &mut frames).await?;
        let answer =
            Response::from_challenge(&challenge, &SERVICE, login, &nonce()?).map_err(sasl_error)?;
        let proof = send_token(stream, answer.token.as_bytes(), &mut frames).await?;
        answer.check(&proof).map_err(sasl_error)?;
    }

    let mut framed = Writer::frame(response.len());
    framed.raw(&response);
    Ok([&framed.finish_frame()[..], frames.peek()].concat().into())
}

async fn send_token(
    stream: &Stream,
    token: &[u8],
    frames: &mut FrameBuffer,
) -> Result<Bytes, HandshakeError> {
    let mut request = Writer::frame(token.len());
    // Use xid 0, because the session's xids start at 1.
    request.int(0);
    request.int(OpCode::Sasl.to_wire());
    request.buffer(Some(token));

    let reply = exchange(stream, request.finish_frame(), frames).await?;
    let (header, body) = ReplyHeader::decode(reply).map_err(sasl_error)?;
    if header.err != ErrorCode::Ok.to_wire() {
        return Err(sasl_error("the server refused the user name or the password"));
    }
    let token = Reader::new(body, JUTE_MAX_BUFFER).buffer().ok().flatten();
    token.ok_or_else(|| sasl_error("the server has no SASL users, or rejected this user"))
}

/// Sends one frame and returns the next one.
async fn exchange(stream: &Stream, frame: Bytes, frames: &mut FrameBuffer) -> io::Result<Bytes> {
    stream.write_all(frame).await?;
    loop {
        let next = frames.next_frame(JUTE_MAX_BUFFER);
        if let Some(frame) = next.map_err(|_| io::Error::other("invalid response"))? {
            return Ok(frame);
        }
        let mut chunk = BytesMut::with_capacity(READ_CHUNK);
        if stream.read(&mut chunk).await? == 0 {
            return Err(io::Error::new(io::ErrorKind::UnexpectedEof, "connection closed"));
        }
        frames.push(chunk.freeze());
    }
}

fn sasl_error(why: impl Display) -> HandshakeError {
    HandshakeError::Sasl(why.to_string())
}

fn nonce() -> io::Result<String> {
    let mut bytes = [0; 16];
    let filled = crypto::provider().secure_random.fill(&mut bytes);
    filled.map_err(|_| io::Error::other("cannot get random bytes for SASL"))?;
    Ok(format!("{:032x}", u128::from_be_bytes(bytes)))
}
