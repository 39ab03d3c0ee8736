//! The sequences that compare which sessions and ephemeral znodes survive a fault.
//!
//! Three servers have clients of three session timeouts, which ping and reconnect by themselves.
//! The runner controls when each client last spoke to which server, so that every session either
//! expires or survives by a wide margin.

mod generator;
mod owner;
mod runner;
mod step;
mod survivors;

use std::collections::BTreeSet;

use zablab_core::types::SessionId;
use zablab_core::wire::client::Request;

pub(super) use generator::Generator;
pub use owner::Owner;
pub(super) use runner::run;

/// The servers of every sequence, in the order in which each client tries them.
pub const SERVERS: [u16; 3] = [1, 2, 3];
/// `syncLimit`. Its 16 s are longer than two of the session timeouts and every temporary fault.
pub(super) const SYNC_LIMIT_TICKS: u32 = 32;
/// `initLimit`. Its 10 s let a JVM on a busy machine join at its first attempt.
pub(super) const INIT_LIMIT_TICKS: u32 = 20;

/// The clients of an ensemble, and the servers' view of their sessions.
pub trait Clients {
    /// Makes the client `owner` perform `action`, without waiting for the result.
    fn perform(&mut self, owner: Owner, action: Action);

    /// Returns the state of the client's latest session.
    fn status(&self, owner: Owner) -> Status;

    /// Returns the sessions and ephemeral znodes of server `id`, or `None` if it does not reply.
    fn dump(&self, id: u16) -> Option<Dump>;
}

/// What a sequence can make a client do.
#[derive(Clone, Debug)]
pub enum Action {
    /// Opens a new session.
    Open,
    /// Sends a request, and ignores its result.
    Send(Request),
    /// Drops the connection, so that the session moves to another server.
    Reconnect,
    /// Closes the session.
    Close,
}

/// The state of a session, as its client sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Status {
    /// The client is looking for a server, or waiting for a reply.
    Busy,
    /// The client is connected, and all its requests have completed.
    Idle {
        /// The session id.
        session: SessionId,
        /// The id of the server.
        server: u16,
    },
    /// The session was closed, or a server has reported that it expired.
    Ended,
}

/// What the four-letter word `dump` lists.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Dump {
    /// The ids of all sessions.
    pub sessions: BTreeSet<SessionId>,
    /// The paths of all ephemeral znodes.
    pub ephemerals: BTreeSet<String>,
}
