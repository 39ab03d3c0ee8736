//! SASL DIGEST-MD5 authentication between servers, which precedes all protocol traffic.
//!
//! Authentication is mutual: both sides prove that they know the password. On the election port the
//! initial message comes first. The driver completes a [`Handshake`] before it passes the
//! connection to the endpoint, so unauthenticated bytes never reach the protocol and the simulator
//! does not need SASL. Source: Java's `SaslQuorumAuthLearner`, `SaslQuorumAuthServer`,
//! `QuorumCnxManager`.

use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use crate::config::{Login, Password};
use crate::process::PortKind;
use crate::request::sasl::{Exchange, Response, SaslError, Service, describe_user};
use crate::sorted::SortedMap;
use crate::wire::election::{ElectionError, InitialMessage};
use crate::wire::frame::FrameBuffer;
use crate::wire::quorum_auth::{AuthPacketError, AuthStatus, QuorumAuthPacket};

const SERVICE: Service =
    Service { realm: "zk-quorum-sasl-md5", uri: "zookeeper-quorum/zk-quorum-sasl-md5" };

/// How long to wait for optional authentication to start after the initial message, in ms. A peer
/// that does not authenticate may send nothing more until it receives a notification.
pub const AUTH_START_TIMEOUT_MS: u64 = 1_000;

/// The reason why authenticating a peer failed. The connection is closed.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum AuthError {
    /// The initial message on the election port is invalid.
    #[error(transparent)]
    Greeting(#[from] ElectionError),
    /// The peer sent an invalid authentication packet.
    #[error(transparent)]
    Packet(#[from] AuthPacketError),
    /// The peer's SASL token is invalid.
    #[error(transparent)]
    Sasl(#[from] SaslError),
    /// The peer rejected this server's credentials.
    #[error("the peer rejected this server's username or password")]
    Refused,
    /// The peer skipped or repeated a step of the exchange.
    #[error("the peer sent a DIGEST-MD5 message out of sequence")]
    OutOfTurn,
}

/// One side of the SASL handshake.
pub trait Handshake {
    /// Consumes bytes from the peer and appends any response to `out`, even on failure. When the
    /// handshake completes, returns the buffered bytes that belong to the endpoint.
    ///
    /// # Errors
    /// Returns the reason if authentication fails.
    fn on_bytes(&mut self, chunk: Bytes, out: &mut Vec<Bytes>) -> Result<Option<Bytes>, AuthError>;

    /// Returns the bytes for the endpoint if the peer may be admitted without authenticating.
    /// Called when the peer disconnects or is silent for [`AUTH_START_TIMEOUT_MS`].
    fn on_timeout(&self) -> Option<Bytes> {
        None
    }

    /// Returns the username of a failed login, escaped for the log.
    fn refused_user(&self) -> Option<&str> {
        None
    }
}

/// The connecting side of the handshake.
#[derive(Debug)]
pub struct AuthLearner<'a> {
    login: &'a Login,
    cnonce: String,
    buffer: FrameBuffer,
    response: Option<Response>,
}

impl<'a> AuthLearner<'a> {
    /// Starts the handshake, preceded by the initial message on the election port. `cnonce` must be
    /// unpredictable.
    pub fn begin(
        login: &'a Login,
        initial_message: Option<&InitialMessage>,
        cnonce: String,
        out: &mut Vec<Bytes>,
    ) -> AuthLearner<'a> {
        out.extend(initial_message.map(InitialMessage::encode));
        out.push(encode_auth_packet(AuthStatus::InProgress, String::new()));
        AuthLearner { login, cnonce, buffer: FrameBuffer::default(), response: None }
    }
}

impl Handshake for AuthLearner<'_> {
    fn on_bytes(&mut self, chunk: Bytes, out: &mut Vec<Bytes>) -> Result<Option<Bytes>, AuthError> {
        self.buffer.push(chunk);
        while let Some(received) = QuorumAuthPacket::decode(&mut self.buffer)? {
            match (received.status, &self.response) {
                (AuthStatus::InProgress, None) => {
                    let response = Response::from_challenge(
                        &received.token,
                        &SERVICE,
                        self.login,
                        &self.cnonce,
                    )?;
                    out.push(encode_auth_packet(AuthStatus::InProgress, response.token.clone()));
                    self.response = Some(response);
                }
                (AuthStatus::Success, Some(response)) => {
                    response.check(&received.token)?;
                    return Ok(Some(self.buffer.take(self.buffer.len())));
                }
                (AuthStatus::Error, _) => return Err(AuthError::Refused),
                (AuthStatus::InProgress, Some(_)) | (AuthStatus::Success, None) => {
                    return Err(AuthError::OutOfTurn);
                }
            }
        }
        Ok(None)
    }
}

/// The accepting side of the handshake.
#[derive(Debug)]
pub struct AuthServer<'a> {
    users: &'a SortedMap<String, Password>,
    is_required: bool,
    port: PortKind,
    nonce: String,
    buffer: FrameBuffer,
    /// The peer's initial message, withheld until the peer is admitted.
    initial_message: Option<Bytes>,
    exchange: Exchange,
    refused_user: Option<String>,
}

impl<'a> AuthServer<'a> {
    /// Creates the handshake for a connection accepted on `port`. `nonce` must be unpredictable.
    pub fn new(
        users: &'a SortedMap<String, Password>,
        is_required: bool,
        port: PortKind,
        nonce: String,
    ) -> AuthServer<'a> {
        AuthServer {
            users,
            is_required,
            port,
            nonce,
            buffer: FrameBuffer::default(),
            initial_message: None,
            exchange: Exchange::New,
            refused_user: None,
        }
    }

    /// Returns whether the peer must authenticate. A peer that has started the exchange must finish
    /// it.
    fn must_authenticate(&self) -> bool {
        self.is_required || self.exchange != Exchange::New
    }

    /// Returns the received bytes that are not part of the SASL exchange.
    fn remaining_bytes(&self) -> Bytes {
        [self.initial_message.as_deref().unwrap_or_default(), self.buffer.peek()].concat().into()
    }

    /// Responds to a SASL token. Returns whether the peer is now authenticated.
    fn respond(&mut self, token: &[u8], out: &mut Vec<Bytes>) -> Result<bool, SaslError> {
        let step = self.exchange.evaluate_for(&SERVICE, self.users, token, || self.nonce.clone());
        let step = step.inspect_err(|_| {
            self.refused_user = describe_user(self.users, token);
            out.push(encode_auth_packet(AuthStatus::Error, String::new()));
        })?;
        let is_authenticated = step.user.is_some();
        let status = if is_authenticated { AuthStatus::Success } else { AuthStatus::InProgress };
        out.push(encode_auth_packet(status, step.token));
        Ok(is_authenticated)
    }
}

impl Handshake for AuthServer<'_> {
    fn on_bytes(&mut self, chunk: Bytes, out: &mut Vec<Bytes>) -> Result<Option<Bytes>, AuthError> {
        self.buffer.push(chunk);
        if self.port == PortKind::Election && self.initial_message.is_none() {
            let Some(initial_message) = InitialMessage::decode(&mut self.buffer)? else {
                return Ok(None);
            };
            self.initial_message = Some(initial_message.encode());
        }

        loop {
            let is_admitted = match QuorumAuthPacket::decode(&mut self.buffer) {
                Ok(None) => return Ok(None),
                Ok(Some(received)) => self.respond(&received.token, out)?,
                Err(AuthPacketError::NoMagic) if !self.must_authenticate() => true,
                Err(error) => return Err(error.into()),
            };
            if is_admitted {
                return Ok(Some(self.remaining_bytes()));
            }
        }
    }

    fn on_timeout(&self) -> Option<Bytes> {
        if self.must_authenticate() || !self.buffer.is_empty() {
            return None;
        }
        self.initial_message.clone()
    }

    fn refused_user(&self) -> Option<&str> {
        self.refused_user.as_deref()
    }
}

fn encode_auth_packet(status: AuthStatus, token: String) -> Bytes {
    QuorumAuthPacket { status, token: token.into() }.encode()
}

#[cfg(test)]
mod tests;
