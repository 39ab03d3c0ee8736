//! Identifiers for hosts, ports, connections and half-connections.

use std::fmt;

use serde::{Deserialize, Serialize};
use zablab_core::process::PortKind;
use zablab_core::types::ServerId;

/// The id of a simulated client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// A server or a client. Servers sort before clients.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(type = "string"))]
#[serde(try_from = "String")]
pub enum Host {
    /// A server.
    Server(ServerId),
    /// A simulated client.
    Client(ClientId),
}

impl fmt::Display for Host {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Host::Server(sid) => write!(f, "s{sid}"),
            Host::Client(id) => write!(f, "c{}", id.0),
        }
    }
}

/// A port on which a server accepts connections from other servers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub enum PeerPort {
    /// The port on which a leader accepts its learners.
    Quorum,
    /// The port for leader election.
    Election,
}

impl PeerPort {
    pub(crate) const ALL: [PeerPort; 2] = [PeerPort::Quorum, PeerPort::Election];

    /// Returns the port's name in scripts.
    pub(crate) fn keyword(self) -> &'static str {
        match self {
            PeerPort::Quorum => "quorum",
            PeerPort::Election => "election",
        }
    }

    pub(crate) fn from_kind(kind: PortKind) -> Option<PeerPort> {
        match kind {
            PortKind::Quorum => Some(PeerPort::Quorum),
            PortKind::Election => Some(PeerPort::Election),
            PortKind::Client => None,
        }
    }
}

/// A connection id that is unique within a simulation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub struct LinkId(pub u64);

/// One of the two ends of a connection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum Side {
    /// The host that opened the connection.
    Opener,
    /// The host that accepted the connection.
    Acceptor,
}

impl Side {
    /// Returns the opposite end.
    pub fn other(self) -> Side {
        match self {
            Side::Opener => Side::Acceptor,
            Side::Acceptor => Side::Opener,
        }
    }
}

/// Identifies one direction of a connection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Deserialize)]
#[serde(try_from = "String")]
pub struct HalfConnectionId {
    /// The connection.
    pub link: LinkId,
    /// The receiving end.
    pub to: Side,
}
