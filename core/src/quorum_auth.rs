//! SASL DIGEST-MD5 between servers: what is said on a connection before a role hears of it.
//!
//! Who calls proves who it is, and who is called proves that it knows the password too. On the
//! election port the caller's greeting comes first. A driver runs a [`Handshake`] to its end and
//! only then gives the connection to the endpoint, so a stranger's bytes never get there, and the
//! simulator needs none of this.
//! Source: Java's `SaslQuorumAuthLearner`, `SaslQuorumAuthServer`, `QuorumCnxManager`.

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

/// How long a caller that owes no proof may take to begin one after its greeting, in ms. One that
/// proves nothing may have nothing else to say, and wait for a notification.
pub const BEGINS_WITHIN_MS: u64 = 1_000;

/// Why the other side is not believed. The connection ends.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum AuthError {
    /// What comes first on the election port is no greeting.
    #[error(transparent)]
    Greeting(#[from] ElectionError),
    /// What it says is no packet of the exchange.
    #[error(transparent)]
    Packet(#[from] AuthPacketError),
    /// Its token proves nothing.
    #[error(transparent)]
    Sasl(#[from] SaslError),
    /// It does not believe this server.
    #[error("it refuses the user or the password of this server")]
    Refused,
    /// It leaves out a step, or adds one.
    #[error("it does not keep to the steps of DIGEST-MD5")]
    OutOfTurn,
}

/// One side of the exchange.
pub trait Handshake {
    /// Takes bytes of the other side, cut anywhere, and adds to `out` what is to be sent, also with
    /// an error. At the end it gives the bytes with which the connection begins for the endpoint.
    ///
    /// # Errors
    /// Why the other side is not believed.
    fn take(&mut self, chunk: Bytes, out: &mut Vec<Bytes>) -> Result<Option<Bytes>, AuthError>;

    /// The bytes for the endpoint, if the other side is let in should it hang up now or say nothing
    /// for [`BEGINS_WITHIN_MS`].
    fn if_silent(&self) -> Option<Bytes> {
        None
    }

    /// After a failed login, the user that the peer claimed to be, escaped for the log.
    fn refused_user(&self) -> Option<&str> {
        None
    }
}

/// The side that calls.
#[derive(Debug)]
pub struct AuthLearner<'a> {
    login: &'a Login,
    cnonce: String,
    buffer: FrameBuffer,
    response: Option<Response>,
}

impl<'a> AuthLearner<'a> {
    /// Begins, on the election port with a greeting. `cnonce` is one that nobody can know before.
    pub fn begin(
        login: &'a Login,
        greeting: Option<&InitialMessage>,
        cnonce: String,
        out: &mut Vec<Bytes>,
    ) -> AuthLearner<'a> {
        out.extend(greeting.map(InitialMessage::encode));
        out.push(packet(AuthStatus::InProgress, String::new()));
        AuthLearner { login, cnonce, buffer: FrameBuffer::default(), response: None }
    }
}

impl Handshake for AuthLearner<'_> {
    fn take(&mut self, chunk: Bytes, out: &mut Vec<Bytes>) -> Result<Option<Bytes>, AuthError> {
        self.buffer.push(chunk);
        while let Some(heard) = QuorumAuthPacket::decode(&mut self.buffer)? {
            match (heard.status, &self.response) {
                (AuthStatus::InProgress, None) => {
                    let response = Response::to(&heard.token, &SERVICE, self.login, &self.cnonce)?;
                    out.push(packet(AuthStatus::InProgress, response.token.clone()));
                    self.response = Some(response);
                }
                (AuthStatus::Success, Some(response)) => {
                    response.check(&heard.token)?;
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

/// The side that is called.
#[derive(Debug)]
pub struct AuthServer<'a> {
    users: &'a SortedMap<String, Password>,
    is_required: bool,
    port: PortKind,
    nonce: String,
    buffer: FrameBuffer,
    /// Held back until the caller is let in.
    greeting: Option<Bytes>,
    exchange: Exchange,
    refused_user: Option<String>,
}

impl<'a> AuthServer<'a> {
    /// For a caller on this port. `nonce` is one that nobody can know before.
    pub fn new(
        users: &'a SortedMap<String, Password>,
        is_required: bool,
        port: PortKind,
        nonce: String,
    ) -> AuthServer<'a> {
        let (buffer, exchange) = (FrameBuffer::default(), Exchange::New);
        let (greeting, refused_user) = (None, None);
        AuthServer { users, is_required, port, nonce, buffer, greeting, exchange, refused_user }
    }

    /// Who has begun a proof has to finish it.
    fn owes_proof(&self) -> bool {
        self.is_required || self.exchange != Exchange::New
    }

    /// All that the caller has said beside the exchange.
    fn rest(&self) -> Bytes {
        [self.greeting.as_deref().unwrap_or_default(), self.buffer.peek()].concat().into()
    }

    /// Whether the caller has proved who it is by this token.
    fn answer(&mut self, token: &[u8], out: &mut Vec<Bytes>) -> Result<bool, SaslError> {
        let step = self.exchange.take_for(&SERVICE, self.users, token, || self.nonce.clone());
        let step = step.inspect_err(|_| {
            self.refused_user = describe_user(self.users, token);
            out.push(packet(AuthStatus::Error, String::new()));
        })?;
        let is_proved = step.user.is_some();
        let status = if is_proved { AuthStatus::Success } else { AuthStatus::InProgress };
        out.push(packet(status, step.token));
        Ok(is_proved)
    }
}

impl Handshake for AuthServer<'_> {
    fn take(&mut self, chunk: Bytes, out: &mut Vec<Bytes>) -> Result<Option<Bytes>, AuthError> {
        self.buffer.push(chunk);
        if self.port == PortKind::Election && self.greeting.is_none() {
            let Some(greeting) = InitialMessage::decode(&mut self.buffer)? else { return Ok(None) };
            self.greeting = Some(greeting.encode());
        }
        loop {
            let is_let_in = match QuorumAuthPacket::decode(&mut self.buffer) {
                Ok(None) => return Ok(None),
                Ok(Some(heard)) => self.answer(&heard.token, out)?,
                Err(AuthPacketError::NoMagic) if !self.owes_proof() => true,
                Err(error) => return Err(error.into()),
            };
            if is_let_in {
                return Ok(Some(self.rest()));
            }
        }
    }

    fn if_silent(&self) -> Option<Bytes> {
        self.greeting.clone().filter(|_| !self.owes_proof() && self.buffer.is_empty())
    }

    fn refused_user(&self) -> Option<&str> {
        self.refused_user.as_deref()
    }
}

fn packet(status: AuthStatus, token: String) -> Bytes {
    QuorumAuthPacket { status, token: token.into() }.encode()
}

#[cfg(test)]
mod tests;
