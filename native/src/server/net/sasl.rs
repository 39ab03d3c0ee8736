//! Drives the core's server-to-server SASL handshake over a connection.

use std::fmt::Display;
use std::io;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::{Bytes, BytesMut};
use tokio::time::timeout;
use zablab_core::config::{Login, QuorumAuth};
use zablab_core::process::PortKind;
use zablab_core::quorum_auth::{AUTH_START_TIMEOUT_MS, AuthLearner, AuthServer, Handshake};
use zablab_core::wire::election::InitialMessage;

use super::stream::{HandshakeData, Stream};
use crate::common::crypto;

/// Large enough for a typical SASL packet.
const READ_CHUNK: usize = 1024;

/// Authenticates an incoming connection. The caller must apply a timeout.
pub async fn authenticate_incoming(
    stream: Stream,
    auth: &QuorumAuth,
    port: PortKind,
) -> io::Result<Stream> {
    let server = AuthServer::new(&auth.users, auth.is_required, port, nonce()?);
    let received = run(&stream, server).await?;
    Ok(stream.with_handshake_data(HandshakeData { received, sent_initial_message: false }))
}

/// Authenticates this server on an outgoing connection. The caller must apply a timeout.
pub async fn authenticate_outgoing(
    stream: Stream,
    login: &Login,
    initial_message: Option<&InitialMessage>,
) -> io::Result<Stream> {
    let mut out = Vec::new();
    let learner = AuthLearner::begin(login, initial_message, nonce()?, &mut out);
    stream.write_all(out.concat().into()).await?;
    let received = run(&stream, learner).await?;
    Ok(stream.with_handshake_data(HandshakeData {
        received,
        sent_initial_message: initial_message.is_some(),
    }))
}

async fn run(stream: &Stream, mut handshake: impl Handshake) -> io::Result<Bytes> {
    let first_packet_timeout = Duration::from_millis(AUTH_START_TIMEOUT_MS);
    loop {
        let chunk = match handshake.on_timeout() {
            None => next_chunk(stream).await?,
            Some(received) => match timeout(first_packet_timeout, next_chunk(stream)).await {
                Ok(Ok(chunk)) => chunk,
                Ok(Err(_)) | Err(_) => return Ok(received),
            },
        };
        let mut out = Vec::new();
        let outcome = handshake.on_bytes(chunk, &mut out);
        let written = stream.write_all(out.concat().into()).await;
        // Ignore write errors for a rejected peer, so that the authentication failure is what gets
        // logged.
        let outcome = outcome.map_err(|error| match handshake.refused_user() {
            Some(user) => auth_error(format!("{error} ({user})")),
            None => auth_error(error),
        })?;
        written?;
        if let Some(received) = outcome {
            return Ok(received);
        }
    }
}

async fn next_chunk(stream: &Stream) -> io::Result<Bytes> {
    let mut buffer = BytesMut::with_capacity(READ_CHUNK);
    match stream.read(&mut buffer).await? {
        0 => Err(auth_error("the peer closed the connection during the SASL handshake")),
        _ => Ok(buffer.freeze()),
    }
}

fn auth_error(why: impl Display) -> io::Error {
    io::Error::new(io::ErrorKind::PermissionDenied, format!("quorum.auth: {why}"))
}

fn nonce() -> io::Result<String> {
    let mut bytes = [0; 30];
    let filled = crypto::provider().secure_random.fill(&mut bytes);
    filled.map_err(|_| io::Error::other("cannot generate a random nonce"))?;
    Ok(STANDARD.encode(bytes))
}
