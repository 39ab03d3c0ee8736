//! What a line of a client's log states.

use serde::Serialize;

/// The state of a session, as its client sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) enum SessionState {
    Connected,
    /// The connection was lost, or an attempt to connect failed.
    Disconnected,
    Expired,
}

/// The meaning of a client's line, whichever library wrote it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Sign {
    /// A step that says nothing about the session.
    Routine,
    /// The program creates a client, which has no session yet.
    Created,
    Attempt,
    /// An attempt of a client that has no SASL configuration.
    AttemptWithoutSasl,
    Connected,
    /// The program closed its session.
    Ended,

    Refused,
    NoRoute,
    Unresolved,
    /// An IP address counts as unresolved, so no name server is involved.
    UnresolvedNumeric,
    AttemptTimedOut,
    /// The other end closed the connection before it had accepted a session.
    AttemptClosed,
    TlsFailed,
    /// A library stopped waiting for a connection.
    GaveUp,

    /// The other end closed the connection.
    Closed,
    /// The client timed out waiting for its server.
    Silent,
    /// The client has no connection, and the line does not say why.
    Lost,
    /// The program measured a pause of its own.
    Paused,
    Expired,
    /// The client gave up its session without an answer from a server.
    AssumedExpired,
    /// The length of a reply is out of range.
    InvalidLength,

    SaslFailed,
    /// The client could not log in, and continues without SASL.
    SaslSkipped,
    AuthFailed,
    NoAuth,
    /// The server does not support an operation.
    Unimplemented,

    /// A request was answered with an error such as `NoNode`.
    ErrorResult,
    /// Any other warning or error.
    Error,
}

impl Sign {
    pub(crate) fn state(self) -> Option<SessionState> {
        use Sign::*;
        match self {
            Connected => Some(SessionState::Connected),
            Refused | NoRoute | Unresolved | UnresolvedNumeric | AttemptTimedOut
            | AttemptClosed | TlsFailed | GaveUp | Closed | Silent | Lost | InvalidLength => {
                Some(SessionState::Disconnected)
            }
            Expired | AssumedExpired => Some(SessionState::Expired),
            Routine | Created | Attempt | AttemptWithoutSasl | Ended | Paused | SaslFailed
            | SaslSkipped | AuthFailed | NoAuth | Unimplemented | ErrorResult | Error => None,
        }
    }

    pub(crate) fn is_routine(self) -> bool {
        matches!(self, Sign::Routine | Sign::Created | Sign::Attempt | Sign::AttemptWithoutSasl)
    }
}

/// One entry of a client's log. The preceding entries of that log supply what it omits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ClientLine {
    pub sign: Sign,
    /// What the line shows about the session.
    pub state: Option<SessionState>,
    /// `None` for 0x0, and if the line may belong to several sessions.
    pub session: Option<u64>,
    /// The server that the client used or tried, as an index into the table of words.
    pub address: Option<u32>,
    /// The milliseconds of a silence or a pause, or the bytes of a reply.
    pub amount: Option<u32>,
    /// The negotiated session timeout.
    pub timeout_ms: Option<u32>,
    /// Whether the log shows that the session was connected until this line.
    pub was_connected: bool,
    /// Whether the line restates the previous one. The Java client logs some failures twice.
    pub is_repeated: bool,
}

impl ClientLine {
    pub(crate) fn new(sign: Sign) -> ClientLine {
        ClientLine {
            sign,
            state: sign.state(),
            session: None,
            address: None,
            amount: None,
            timeout_ms: None,
            was_connected: false,
            is_repeated: false,
        }
    }
}
