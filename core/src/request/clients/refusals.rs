//! The codes and details of refused client connections.
//!
//! They complement [`Event::ClientRefused`], which has only a message.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Display;
use core::hash::{Hash, Hasher};

use super::Clients;
use crate::process::{Effect, Output};
use crate::reason::Reason;
use crate::trace::Event;
use crate::types::{ConnId, SessionId, Zxid};

/// A client connection that the server closed for a reason other than a failed login.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[non_exhaustive]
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
#[non_exhaustive]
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

/// The codes of the current input's refusals, each with the index of its event in the output.
#[derive(Clone, Debug, Default)]
pub(crate) struct RefusalReasons(Vec<(usize, Reason)>);

impl RefusalReasons {
    pub(crate) fn get(&self, event_index: usize) -> Option<Reason> {
        self.0.iter().find(|(index, _)| *index == event_index).map(|(_, reason)| *reason)
    }

    pub(crate) fn clear(&mut self) {
        self.0.clear();
    }
}

/// The codes are output, so they must not distinguish the fingerprints of equal states.
impl Hash for RefusalReasons {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Clients {
    /// Emits the event of a refusal, and keeps its code for the driver.
    pub(crate) fn emit_refusal(
        &mut self,
        conn: ConnId,
        reason: Reason,
        values: &[&dyn Display],
        out: &mut Output<Effect>,
    ) {
        self.refusal_reasons.0.push((out.events.len(), reason));
        out.milestone(Event::ClientRefused { conn, why: reason.message(values) });
    }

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
