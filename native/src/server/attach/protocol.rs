//! The messages between `zablab up` and an attached server, one JSON value per line.
//!
//! The server sends [`Hello`] and receives [`Welcome`]. After that, `up` sends [`Request`]s and the
//! server sends [`Notice`]s. Both ends are the same binary, so the format is not stable.

use std::time::SystemTime;

use serde::{Deserialize, Serialize};

use super::filter::{Arrival, DelayStart, Policy};
use super::pattern::Loss;
use super::report::Report;
use super::session::{SessionLookup, SessionSelector};
use super::traffic::Traffic;
use crate::server::net::BlockedPeers;

/// The first message of a server.
#[derive(Serialize, Deserialize)]
pub struct Hello {
    /// The token from `zablab.attach`.
    pub token: String,
    /// The server id from `zablab.attach`.
    pub server: u16,
    /// The server's process id.
    pub pid: u32,
}

/// The state that a server needs before it opens a port.
#[derive(Debug, Serialize, Deserialize)]
pub struct Welcome {
    /// The current partitions.
    pub blocked: BlockedPeers,
    /// The path of the recording, if there is one.
    pub recording: Option<String>,
    /// The instructions for the filters of client connections.
    pub policy: Policy,
}

/// A command with the id that its reply repeats.
#[derive(Debug, Serialize, Deserialize)]
pub struct Request {
    pub id: u64,
    pub command: Command,
}

/// A command for a server. The core thread executes commands in order.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Command {
    /// Asks for a [`Report`].
    Report,
    /// Replaces the partitions.
    Block(BlockedPeers),
    /// Replaces the instructions for the filters.
    SetPolicy(Policy),
    /// Keeps the session of a held request from expiring.
    KeepAlive { conn: u64 },
    /// Closes a client connection.
    Close { conn: u64 },
    /// Answers [`Notice::Request`] with the message to lose, if any.
    Decide { conn: u64, loss: Option<Loss> },
    /// Delays a connection's output from a future message on, or ends that delay.
    DelayOutput { conn: u64, start: DelayStart },
    /// Sends the output whose delays have all ended.
    ReleaseOutput { conn: u64 },
    /// Asks for the first ephemeral znodes.
    ListEphemerals,
    /// Asks for the first containers.
    ListContainers,
    /// Asks for a [`SessionLookup`].
    FindSession(SessionSelector),
    /// Closes a session's connection.
    Disconnect { session: i64 },
}

/// The result of a [`Command`].
#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    /// The command has taken effect.
    Done,
    /// The server's state.
    Report(Box<Report>),
    /// The result of [`Command::FindSession`].
    Session(SessionLookup),
    /// The owners and paths of ephemeral znodes.
    Ephemerals(Vec<(i64, String)>),
    /// The paths of containers, and whether each has lost its last child.
    Containers(Vec<(String, bool)>),
}

/// A message from a server.
#[derive(Debug, Serialize, Deserialize)]
pub enum Notice {
    /// The reply to the request with this id.
    Reply { id: u64, reply: Reply },
    /// A request has arrived. If it is held, its connection waits for [`Command::Decide`].
    Request { conn: u64, arrival: Arrival, at: SystemTime },
    /// An entry for the traffic log.
    Traffic { conn: u64, session: i64, traffic: Traffic, at: SystemTime },
    /// The request whose reply is withheld has been executed.
    Withheld { conn: u64 },
    /// The connection has begun to delay its output.
    Stalled { conn: u64 },
}

/// Encodes a value as one line of JSON, including the line break.
pub fn encode(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all map keys are strings") + "\n"
}
