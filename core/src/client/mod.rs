//! The ZooKeeper client: a sans-IO session state machine that uses one connection at a time.
//!
//! The session selects a server, performs the handshake, sends pings, assigns xids, authenticates,
//! and restores its watches after reconnecting. Both the simulator and the CLI drive it. See
//! [`crate::recipes`] for higher-level recipes. Source: ZooKeeper's `ClientCnxn`, `ZKWatchManager`
//! and `StaticHostProvider`.

mod acl_text;
mod chroot;
mod connect_string;
mod session;
#[cfg(test)]
mod tests;
mod traits;
mod watches;

pub use acl_text::{acl_text, parse_acl};
pub use chroot::Chroot;
pub use connect_string::{CLIENT_PORT, ConnectString};
pub use session::{Session, Settings};
pub use traits::ReconnectTrait;

use alloc::vec::Vec;
use bytes::Bytes;

use crate::types::{ConnId, Path, SessionId, Zxid};
use crate::wire::client::{EventType, Request, Response, WatcherType};

/// A caller-chosen id for a request, which also identifies any watch that the request sets.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CallId(pub u64);

/// An input to the client session state machine.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Input {
    /// Starts connecting to the first server. Must be the first input.
    Start,
    /// A requested connection has been established.
    ConnUp {
        /// The connection.
        conn: ConnId,
    },
    /// A connection was closed or could not be opened. Never sent after [`Effect::Disconnect`].
    ConnDown {
        /// The connection.
        conn: ConnId,
    },
    /// Bytes were received. Chunks need not align with frame boundaries.
    Bytes {
        /// The connection that received the bytes.
        conn: ConnId,
        /// The received bytes.
        chunk: Bytes,
    },
    /// The session's deadline has been reached.
    Tick,
    /// Submits a request, which completes with [`Effect::Returned`]. Requests are sent and answered
    /// in order.
    Submit {
        /// The id of the call.
        call: CallId,
        /// The request. Must not be one that the session sends itself (`CreateSession`,
        /// `CloseSession`, `Ping`, `SetWatches`).
        request: Request,
    },
    /// Submits a request whose paths are absolute server paths, bypassing the chroot.
    SubmitUnrooted {
        /// The id of the call.
        call: CallId,
        /// The request.
        request: Request,
    },
    /// Removes watches locally, so that they are not restored after a reconnect.
    Forget {
        /// The watched path.
        path: Path,
        /// The type of watches to remove.
        kind: WatcherType,
    },
    /// Closes the session. Requests already sent are still answered; queued requests are not sent.
    Close,
}

/// An action or notification that the session passes to its driver.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Effect {
    /// Open a connection and report the result with `ConnUp` or `ConnDown`.
    Connect {
        /// The id of the new connection.
        conn: ConnId,
        /// The index of the server, less than [`Settings::server_count`].
        server: usize,
    },
    /// Close a connection and deliver no further inputs for it.
    Disconnect {
        /// The connection.
        conn: ConnId,
    },
    /// Send a length-prefixed frame or a four-letter word.
    Send {
        /// The connection to send on.
        conn: ConnId,
        /// The bytes to send.
        frame: Bytes,
    },
    /// A request has completed.
    Returned {
        /// The id of the call.
        call: CallId,
        /// The zxid in the reply header, or `None` if there was no reply.
        zxid: Option<Zxid>,
        /// The response or error.
        result: Result<Response, CallError>,
    },
    /// Watches fired. All except persistent watches have been removed.
    WatchEvent {
        /// The event type.
        kind: EventType,
        /// The path of the affected znode.
        path: Path,
        /// The zxid of the change; `None` from servers before 3.9.
        zxid: Option<Zxid>,
        /// The calls that set these watches, sorted and without duplicates.
        watchers: Vec<CallId>,
    },
    /// The session's state has changed.
    StateChanged {
        /// The new state.
        state: SessionState,
    },
}

/// The application-visible state of a session.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum SessionState {
    /// The client is disconnected and is trying the next server.
    Connecting,
    /// The client is connected to a server.
    Connected {
        /// The session id.
        session: SessionId,
        /// The index of the server.
        server: usize,
    },
    /// The client is connected to a read-only server. The session ends with this connection, and
    /// the client creates a new one on a read-write server.
    ConnectedReadOnly {
        /// The session id.
        session: SessionId,
        /// The index of the server.
        server: usize,
    },
    /// A server reported that the session has expired. This state is final.
    Expired,
    /// The application closed the session. This state is final.
    Closed,
    /// A server rejected the credentials. This state is final.
    AuthFailed,
}

/// The reason that a request failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum CallError {
    /// The server returned an error.
    #[error("the server returned error {code}")]
    Refused {
        /// See [`crate::wire::client::ErrorCode`].
        code: i32,
    },
    /// The connection was lost before the reply arrived, so the outcome is unknown.
    #[error("the connection was lost")]
    ConnectionLoss,
    /// The session expired before the request was sent.
    #[error("the session has expired")]
    SessionExpired,
    /// The session was closed before the request was sent.
    #[error("the session is closed")]
    Closed,
    /// The request contains an invalid path and was not sent.
    #[error("invalid path")]
    BadPath,
    /// A server refused the session's credentials before the request was sent.
    #[error("the credentials were refused")]
    AuthFailed,
    /// Too many requests are pending, so this one was not sent.
    #[error("more than {max} requests are pending")]
    TooManyCalls {
        /// The limit.
        max: usize,
    },
}

/// A snapshot of a client session's state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientSessionView {
    /// The connection state.
    pub state: SessionState,
    /// The session id, or 0 until a server assigns one.
    pub session: SessionId,
    /// The timeout in milliseconds: the requested value at first, then the negotiated one.
    pub timeout_ms: u32,
    /// The highest zxid seen in a reply.
    pub last_zxid_seen: Zxid,
    /// Requests not sent yet.
    pub queued: Vec<CallId>,
    /// Requests sent and not answered yet.
    pub outstanding: Vec<CallId>,
    /// The registered watches.
    pub watches: Vec<WatchView>,
}

/// A watch registered by the client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WatchView {
    /// The call that set the watch.
    pub call: CallId,
    /// The type of watch.
    pub kind: WatchKind,
    /// The watched path.
    pub path: Path,
}

/// The type of a watch, which determines the events that trigger it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum WatchKind {
    /// Set by `getData`, or by `exists` on an existing znode.
    Data,
    /// Set by `exists` on a missing znode.
    Exist,
    /// Set by `getChildren`.
    Child,
    /// Set by `addWatch`. Persists after firing, and reports data, existence and child events.
    Persistent,
    /// Set by `addWatch`. Persists after firing, and reports events on the znode and all its
    /// descendants, except `NodeChildrenChanged`.
    Recursive,
}
