//! Client authentication: `addauth`, SASL, and enforcement of required schemes.
//!
//! Authentication requests are answered immediately, ahead of queued requests. A failure is logged
//! with the client's address and the reason, and closes the connection. Source: ZooKeeper's
//! `ZooKeeperServer.processPacket`, `processSasl`, `AuthenticationHelper` and
//! `EnsembleAuthenticationProvider`.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use bytes::Bytes;

use super::{ClientContext, Clients};
use crate::limits::{AUTH_BYTES_MAX, AUTH_IDS_MAX};
use crate::process::{Effect, Output};
use crate::reason::Reason;
use crate::request::acl::authenticate;
use crate::request::sasl::{SaslError, derive_nonce, describe_user, quote};
use crate::trace::Event;
use crate::txn::Id;
use crate::types::{ConnId, Xid, Zxid};
use crate::wire::client::{
    AuthRequest, ErrorCode, OpCode, Response, decode_sasl_token, encode_sasl_reply, reply_message,
};

/// Generates SASL nonces from a secret key and a counter.
#[derive(Clone, Hash)]
pub(super) struct NonceGenerator {
    key: [u8; 32],
    count: u64,
}

impl NonceGenerator {
    fn generate(&mut self) -> String {
        self.count += 1;
        derive_nonce(&self.key, self.count)
    }
}

impl fmt::Debug for NonceGenerator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Nonces").field("count", &self.count).finish_non_exhaustive()
    }
}

impl Clients {
    /// Sets the secret from which SASL nonces are derived. An all-zero key counts as no key.
    pub(crate) fn set_nonce_key(&mut self, key: [u8; 32]) {
        let count = self.nonces.as_ref().map_or(0, |nonces| nonces.count);
        self.nonces = if key == [0; 32] { None } else { Some(NonceGenerator { key, count }) };
    }

    /// Handles `addauth`.
    pub(super) fn on_auth(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        xid: Xid,
        request: &AuthRequest,
    ) {
        let mut code = ErrorCode::Ok;
        if let (Some(names), "ensemble") = (&self.ensemble_names, request.scheme.as_str()) {
            let name = String::from_utf8_lossy(request.auth.as_deref().unwrap_or_default());
            if !name.is_empty() && !names.is_empty() && !names.contains(&*name) {
                // Do not reply: AuthFailed is fatal to the client, which should try another server.
                let reason = format!("ensemble {} is not in ensembleAuthName", quote(&name));
                self.record_failure(conn, "addauth", &reason, ctx.out);
                return self.disconnect(conn, ctx.out);
            }
        } else if let Err(reason) = self.add_identities(conn, request) {
            let reason = format!("scheme {}: {reason}", quote(&request.scheme));
            self.record_failure(conn, "addauth", &reason, ctx.out);
            code = ErrorCode::AuthFailed;
        }
        self.reply_immediately(ctx, conn, xid, OpCode::Auth.to_wire(), code);
    }

    fn add_identities(&mut self, conn: ConnId, request: &AuthRequest) -> Result<(), &'static str> {
        let known = &mut self.connections.get_mut(&conn).ok_or("the connection is closed")?.auth;
        let added = authenticate(request, self.super_digest.as_deref(), self.features);
        let mut added = match (added, request.scheme.as_str()) {
            (Some(added), _) => added,
            // The TLS handshake has already added the certificate's identity.
            (None, "x509") if known.iter().any(|id| id.scheme == "x509") => Vec::new(),
            (None, "x509") => return Err("the client presented no certificate"),
            (None, "digest") if !self.features.without_digest => return Err("no credentials"),
            (None, "sasl") => return Err("this scheme needs a SASL exchange"),
            (None, _) => return Err("no such authentication provider"),
        };

        added.retain(|id| !known.contains(id));
        let len = known.iter().chain(&added).map(Id::encoded_len).sum::<usize>();
        if known.len() + added.len() > AUTH_IDS_MAX || len > AUTH_BYTES_MAX {
            return Err("the connection's identities exceed the limit");
        }
        for id in added {
            known.insert(known.len() - 1, id); // the address stays last
        }
        Ok(())
    }

    /// Handles a SASL token.
    pub(super) fn on_sasl(&mut self, ctx: &mut ClientContext, conn: ConnId, xid: Xid, body: Bytes) {
        let session = self.session_of(conn);
        let op = OpCode::Sasl.to_wire();
        ctx.out.event(|| Event::Requested { session, xid, op, path: None });

        let Ok(token) = decode_sasl_token(body) else {
            return self.refuse_malformed(conn, "SASL", ctx.out);
        };
        let (answer, code) = match self.process_sasl_token(conn, &token) {
            Ok(answer) => (Some(answer), ErrorCode::Ok),
            Err(error) => (None, self.on_sasl_failure(conn, &token, &error, ctx.out)),
        };

        let error = code.to_wire();
        ctx.out.event(|| Event::Replied { session, xid, op, zxid: Zxid::ZERO, error });
        let answer = answer.as_deref().map(str::as_bytes);
        self.send(ctx, conn, encode_sasl_reply(xid, error, answer));
        if code != ErrorCode::Ok {
            self.disconnect(conn, ctx.out);
        }
    }

    fn process_sasl_token(&mut self, conn: ConnId, token: &[u8]) -> Result<String, SaslError> {
        let Some(connection) = self.connections.get_mut(&conn) else { return Err(SaslError::Over) };
        let users = self.auth_config.sasl_users.as_ref().ok_or(SaslError::Disabled)?;
        let nonces = self.nonces.as_mut().ok_or(SaslError::NoNonceKey)?;
        let step = connection.sasl.evaluate(users, token, || nonces.generate())?;

        if let Some(user) = step.user {
            let is_super = self.auth_config.sasl_supers.contains(&user);
            let known = &mut connection.auth;
            // Keep the IP address identity at the end of the list.
            known.insert(known.len() - 1, Id { scheme: "sasl".into(), id: user.into() });
            if is_super {
                known.insert(known.len() - 1, Id { scheme: "super".into(), id: "".into() });
            }
        }
        Ok(step.token)
    }

    /// Records the failure and returns the code of the reply; `Ok` keeps the connection open.
    fn on_sasl_failure(
        &mut self,
        conn: ConnId,
        token: &[u8],
        error: &SaslError,
        out: &mut Output<Effect>,
    ) -> ErrorCode {
        let code = match error {
            // Reply without a token, as ZooKeeper does when it has no JAAS section.
            SaslError::Disabled => ErrorCode::Ok,
            _ if self.auth_config.required_schemes.contains("sasl") => {
                ErrorCode::SessionClosedRequireSaslAuth
            }
            _ if self.auth_config.allows_failed_sasl => ErrorCode::Ok,
            _ => ErrorCode::AuthFailed,
        };

        let user =
            self.auth_config.sasl_users.as_ref().and_then(|users| describe_user(users, token));
        let mut reason = user.map_or_else(|| error.to_string(), |user| format!("{error} ({user})"));
        if code == ErrorCode::Ok {
            reason.push_str("; the connection stays open without this identity");
        }
        self.record_failure(conn, "SASL", &reason, out);
        code
    }

    /// Returns the first `count` identities of the connection. Auth requests bypass the queue, but
    /// new identities must not apply to requests that were queued earlier.
    pub(super) fn identities_at_enqueue(&self, conn: ConnId, count: usize) -> Cow<'_, [Id]> {
        match self.acl_checker(conn).auth {
            [added @ .., address] if added.len() >= count => {
                added.iter().take(count.saturating_sub(1)).chain([address]).cloned().collect()
            }
            all => Cow::Borrowed(all),
        }
    }

    /// Returns whether authentication is enforced and the connection has none of the required
    /// schemes.
    pub(super) fn lacks_required_identity(&self, conn: ConnId) -> bool {
        let required = &self.auth_config.required_schemes;
        let is_required = |id: &Id| required.contains(id.scheme.as_str());
        !required.is_empty() && !self.acl_checker(conn).auth.iter().any(is_required)
    }

    /// Rejects a request from an unauthenticated connection; see
    /// [`Clients::lacks_required_identity`].
    pub(super) fn refuse_unauthenticated(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        xid: Xid,
        op: i32,
    ) {
        let session = self.session_of(conn);
        ctx.out.event(|| Event::Requested { session, xid, op, path: None });
        let schemes: Vec<&str> =
            self.auth_config.required_schemes.iter().map(String::as_str).collect();
        let reason = format!("authentication with scheme {} is required", schemes.join(" or "));
        self.record_failure(conn, "request", &reason, ctx.out);
        self.reply_immediately(ctx, conn, xid, op, ErrorCode::SessionClosedRequireSaslAuth);
    }

    /// Closes the connection of an authentication request that cannot be decoded.
    pub(super) fn refuse_malformed(&mut self, conn: ConnId, what: &str, out: &mut Output<Effect>) {
        self.record_failure(conn, what, "malformed request", out);
        self.disconnect(conn, out);
    }

    /// Replies ahead of queued requests, and closes the connection unless `code` is `Ok`.
    fn reply_immediately(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        xid: Xid,
        op: i32,
        code: ErrorCode,
    ) {
        let session = self.session_of(conn);
        let error = code.to_wire();
        ctx.out.event(|| Event::Replied { session, xid, op, zxid: Zxid::ZERO, error });
        self.send(ctx, conn, reply_message(xid, Zxid::ZERO, error, &Response::Empty));
        if code != ErrorCode::Ok {
            self.disconnect(conn, ctx.out);
        }
    }

    /// Logs an authentication failure. `reason` must not contain secrets, and any client-supplied
    /// text must be escaped with [`quote`].
    pub(super) fn record_failure(
        &mut self,
        conn: ConnId,
        what: &str,
        reason: &str,
        out: &mut Output<Effect>,
    ) {
        let Some(connection) = self.connections.get(&conn) else { return };
        let remote = connection.remote.clone();
        let why = Reason::LoginFailed.message(&[&what, &remote, &reason]);
        out.milestone(Event::ClientRefused { conn, why });
    }
}
