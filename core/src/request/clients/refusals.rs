//! The details of refused client connections, for the log of a real server.

use alloc::string::String;
use alloc::vec::Vec;

use super::Clients;
use crate::types::{ConnId, SessionId, Zxid};

/// A client connection that the server closed for a reason other than a failed login.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Refusal {
    /// The connection id.
    pub conn: ConnId,
    /// The session that the connection had or asked for.
    pub session: Option<SessionId>,
    /// The reason for the refusal.
    pub cause: RefusalCause,
}

/// The reason for a [`Refusal`].
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum RefusalCause {
    /// The client's address has reached `maxClientCnxns`.
    TooManyConnections,
    /// The client has seen a later zxid than the server.
    LaterZxid {
        /// The last zxid that the client has seen.
        client: Zxid,
        /// The last zxid that the server has applied.
        server: Zxid,
    },
    /// A frame's length is negative or above the limit.
    FrameLength {
        /// The declared length.
        length: i32,
        /// The limit that applied.
        max: usize,
    },
    /// A connect request or a request header cannot be decoded.
    Malformed,
    /// A request has this unknown operation code.
    UnknownOperation(i32),
    /// The session has expired or was closed.
    SessionExpired,
    /// The client has reconnected to another server.
    SessionMoved,
    /// The client has not read its watch events, which have reached their limit.
    UnreadEvents,
    /// The server cannot serve this client now, for the given reason.
    Unavailable(String),
}

impl Clients {
    /// Returns the refusals since the last call. None are collected before the first call.
    pub(crate) fn take_refusals(&mut self) -> Vec<Refusal> {
        self.refusals.replace(Vec::new()).unwrap_or_default()
    }

    /// Records the refusal of `conn`, which must not have been removed yet.
    pub(crate) fn record_refusal(&mut self, conn: ConnId, cause: RefusalCause) {
        self.record_session_refusal(conn, self.session_of(conn), cause);
    }

    /// Records the refusal of a connection that asked for `session`, which is 0 for a new one.
    pub(super) fn record_session_refusal(
        &mut self,
        conn: ConnId,
        session: SessionId,
        cause: RefusalCause,
    ) {
        if let Some(refusals) = &mut self.refusals {
            let session = if session == SessionId(0) { None } else { Some(session) };
            refusals.push(Refusal { conn, session, cause });
        }
    }
}
