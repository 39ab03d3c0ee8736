//! Keeps passwords out of a recording, in such a way that its replay stays exact.
//!
//! A `digest` password becomes its hash, which a replayed server accepts. A session's password
//! becomes the public one that a replayed server computes. Other credentials are dropped, because
//! a recorded server does not verify them. The filter delivers complete frames.

use bytes::{Bytes, BytesMut};
use rustc_hash::FxHashMap;
use zablab_core::config::DigestAlg;
use zablab_core::process::Effect;
use zablab_core::request::acl::hash_password;
use zablab_core::request::session_passwords::SessionPasswords;
use zablab_core::types::{ConnId, SessionId};
use zablab_core::wire::client::{
    AuthRequest, ConnectRequest, ConnectResponse, OpCode, Request, RequestHeader, encode_request,
    session_password,
};

/// The size of a frame's length prefix.
const PREFIX_LEN: usize = 4;
/// The size of that prefix, the request's header and the length of a SASL token. A four-letter
/// word with its argument is shorter.
const PUBLIC_LEN: usize = 16;

/// Rewrites the traffic of a server's client connections.
#[derive(Debug)]
pub(super) struct Redaction {
    passwords: SessionPasswords,
    digest_alg: DigestAlg,
    clients: FxHashMap<ConnId, Handshake>,
}

/// How far a connection's handshake has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Handshake {
    AwaitsRequest,
    AwaitsResponse,
    Complete,
}

impl Redaction {
    pub(super) fn new(passwords: SessionPasswords, digest_alg: DigestAlg) -> Redaction {
        Redaction { passwords, digest_alg, clients: FxHashMap::default() }
    }

    pub(super) fn on_connected(&mut self, conn: ConnId) {
        self.clients.insert(conn, Handshake::AwaitsRequest);
    }

    pub(super) fn on_closed(&mut self, conn: ConnId) {
        self.clients.remove(&conn);
    }

    /// Returns what is recorded of received bytes. Only those of a client change.
    pub(super) fn input(&mut self, conn: ConnId, mut chunk: Bytes) -> Bytes {
        if !self.clients.contains_key(&conn) {
            return chunk;
        }

        let mut recorded = BytesMut::with_capacity(chunk.len());
        while let Some(frame) = split_frame(&mut chunk) {
            recorded.extend_from_slice(&self.frame(conn, frame));
        }
        // The server reads nothing after an invalid length.
        recorded.extend_from_slice(&blank(&chunk));
        recorded.freeze()
    }

    /// Returns the effect that a replayed server has in place of this one, if that differs.
    pub(super) fn effect(&mut self, effect: &Effect) -> Option<Effect> {
        let Effect::Send { conn, message } = effect else { return None };
        let handshake =
            self.clients.get_mut(conn).filter(|it| **it == Handshake::AwaitsResponse)?;
        *handshake = Handshake::Complete;

        let payload = message.clone().into_bytes().slice(PREFIX_LEN..);
        let mut response = ConnectResponse::decode(payload).ok()?;
        if response.session != SessionId(0) {
            response.password = Some(public_password(response.session));
        }
        Some(Effect::Send { conn: *conn, message: response.encode().into() })
    }

    fn frame(&mut self, conn: ConnId, frame: Bytes) -> Bytes {
        let payload = frame.slice(PREFIX_LEN..);
        if let Some(handshake @ Handshake::AwaitsRequest) = self.clients.get_mut(&conn) {
            *handshake = Handshake::AwaitsResponse;
            return ConnectRequest::decode(payload).map_or(frame, |it| self.connect(it).encode());
        }

        let Ok((RequestHeader { xid, op }, body)) = RequestHeader::decode(payload) else {
            return frame;
        };
        match OpCode::from_wire(op) {
            Some(OpCode::Auth) => match Request::decode(op, body) {
                Ok(Request::Auth(auth)) => encode_request(xid, &Request::Auth(self.auth(auth))),
                // The header alone is just as malformed.
                Ok(_) | Err(_) => header_only(&frame),
            },
            Some(OpCode::Sasl) => blank(&frame),
            _ => frame,
        }
    }

    fn connect(&self, request: ConnectRequest) -> ConnectRequest {
        let given = request.password.as_deref().unwrap_or_default();
        let password = if self.passwords.accepts(request.session, given) {
            public_password(request.session)
        } else {
            Bytes::from(vec![0; given.len()])
        };
        ConnectRequest { password: Some(password), ..request }
    }

    fn auth(&self, request: AuthRequest) -> AuthRequest {
        let auth = request.auth.map(|credentials| match request.scheme.as_str() {
            "digest" => Bytes::from(hash_password(&credentials, self.digest_alg)),
            "ensemble" => credentials,
            _ => Bytes::new(),
        });
        AuthRequest { auth, ..request }
    }
}

/// Removes the first frame from `bytes`, if that is complete.
fn split_frame(bytes: &mut Bytes) -> Option<Bytes> {
    let len = PREFIX_LEN + u32::from_be_bytes(*bytes.first_chunk()?) as usize;
    if len <= bytes.len() { Some(bytes.split_to(len)) } else { None }
}

/// Returns the bytes with zeros after [`PUBLIC_LEN`].
fn blank(bytes: &[u8]) -> Bytes {
    let mut blanked = bytes[..bytes.len().min(PUBLIC_LEN)].to_vec();
    blanked.resize(bytes.len(), 0);
    blanked.into()
}

/// Returns a frame with only the xid and the opcode of this one.
fn header_only(frame: &[u8]) -> Bytes {
    const HEADER_LEN: u32 = 8;
    [&HEADER_LEN.to_be_bytes(), &frame[PREFIX_LEN..][..HEADER_LEN as usize]].concat().into()
}

fn public_password(session: SessionId) -> Bytes {
    Bytes::copy_from_slice(&session_password(session))
}
