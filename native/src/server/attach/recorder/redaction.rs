//! Keeps passwords out of a recording, in such a way that its replay stays exact.
//!
//! A `digest` password becomes its hash, which a replayed server accepts. A session's password
//! becomes the public one that a replayed server computes. Other credentials are dropped, because
//! a recorded server does not verify them. So are the ids in ACLs that a server does not use. A
//! password that a server stores or forwards cannot be hidden, and ends the recording. The filter
//! delivers complete frames.

use bytes::{Bytes, BytesMut};
use rustc_hash::FxHashMap;
use zablab_core::config::DigestAlg;
use zablab_core::process::Effect;
use zablab_core::recording::EndReason;
use zablab_core::request::acl::hash_password;
use zablab_core::request::passwords::{has_plain_password, hide_unused_ids};
use zablab_core::request::session_passwords::SessionPasswords;
use zablab_core::txn::Acl;
use zablab_core::types::{ConnId, SessionId};
use zablab_core::wire::client::{
    AuthRequest, ConnectRequest, ConnectResponse, MultiOp, OpCode, Request, RequestHeader,
    encode_request, session_password,
};

use super::file::Ending;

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

    /// Removes unused ACL ids from received bytes, and returns what is recorded of those bytes.
    /// Only those of a client change.
    ///
    /// # Errors
    /// Fails if the bytes have a password that a replay would need.
    pub(super) fn input(&mut self, conn: ConnId, chunk: &mut Bytes) -> Result<Bytes, Ending> {
        if !self.clients.contains_key(&conn) {
            return Ok(chunk.clone());
        }

        let mut rest = chunk.clone();
        let mut served = BytesMut::with_capacity(chunk.len());
        let mut recorded = BytesMut::with_capacity(chunk.len());
        while let Some(mut frame) = split_frame(&mut rest) {
            recorded.extend_from_slice(&self.frame(conn, &mut frame)?);
            served.extend_from_slice(&frame);
        }
        // The server reads nothing after an invalid length.
        recorded.extend_from_slice(&blank(&rest));
        served.extend_from_slice(&rest);

        if served != *chunk {
            *chunk = served.freeze();
        }
        Ok(recorded.freeze())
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

    fn frame(&mut self, conn: ConnId, frame: &mut Bytes) -> Result<Bytes, Ending> {
        let payload = frame.slice(PREFIX_LEN..);
        if let Some(handshake @ Handshake::AwaitsRequest) = self.clients.get_mut(&conn) {
            *handshake = Handshake::AwaitsResponse;
            let request = ConnectRequest::decode(payload);
            return Ok(request.map_or(frame.clone(), |it| self.connect(it).encode()));
        }

        let Ok((RequestHeader { xid, op }, body)) = RequestHeader::decode(payload) else {
            return Ok(frame.clone());
        };
        Ok(match (OpCode::from_wire(op), Request::decode(op, body)) {
            (Some(OpCode::Sasl), _) => blank(frame),
            (_, Ok(Request::Auth(auth))) => encode_request(xid, &Request::Auth(self.auth(auth)?)),
            // The header alone is just as malformed.
            (Some(OpCode::Auth), Err(_)) => header_only(frame),
            (_, Ok(mut request)) => {
                if self.hide_in_acls(&mut request)? {
                    *frame = encode_request(xid, &request);
                }
                frame.clone()
            }
            (_, Err(_)) => frame.clone(),
        })
    }

    /// Returns whether the request has changed.
    fn hide_in_acls(&self, request: &mut Request) -> Result<bool, Ending> {
        let mut has_changed = false;
        for acl in acls(request) {
            if acl.iter().any(|entry| has_plain_password(&entry.id, self.digest_alg)) {
                let detail = "a client sent a digest ACL with a password in place of its hash";
                return Err(Ending::new(EndReason::Password, detail));
            }
            let sent = acl.clone();
            hide_unused_ids(acl);
            has_changed |= *acl != sent;
        }
        Ok(has_changed)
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

    fn auth(&self, request: AuthRequest) -> Result<AuthRequest, Ending> {
        let Some(credentials) = request.auth else { return Ok(request) };
        let recorded = match request.scheme.as_str() {
            // All of the credentials become the name of the user.
            "digest" if !credentials.is_empty() && !credentials.contains(&b':') => {
                let detail = "a client sent digest credentials that are not USER:PASSWORD";
                return Err(Ending::new(EndReason::Password, detail));
            }
            "digest" => Bytes::from(hash_password(&credentials, self.digest_alg)),
            "ensemble" => credentials,
            _ => Bytes::new(),
        };
        Ok(AuthRequest { auth: Some(recorded), ..request })
    }
}

/// Returns the ACLs that a request sets.
fn acls(request: &mut Request) -> Vec<&mut Vec<Acl>> {
    match request {
        Request::Create(it) | Request::Create2(it) | Request::CreateContainer(it) => {
            vec![&mut it.acl]
        }
        Request::CreateTtl(it) => vec![&mut it.create.acl],
        Request::SetAcl(it) => vec![&mut it.acl],
        Request::Multi(ops) => ops.iter_mut().filter_map(acl_of_op).collect(),
        _ => Vec::new(),
    }
}

fn acl_of_op(op: &mut MultiOp) -> Option<&mut Vec<Acl>> {
    match op {
        MultiOp::Create(it) | MultiOp::Create2(it) | MultiOp::CreateContainer(it) => {
            Some(&mut it.acl)
        }
        MultiOp::CreateTtl(it) => Some(&mut it.create.acl),
        MultiOp::Delete(_) | MultiOp::SetData(_) | MultiOp::Check(_) => None,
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
