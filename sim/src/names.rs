//! How hosts, their connections and the directions of these are named.

use std::fmt;

use serde::{Deserialize, Serialize};
use zablab_core::types::ServerId;

/// A virtual client's number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// Who owns one end of a connection. Servers come before clients.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(type = "string"))]
#[serde(try_from = "String")]
pub enum Host {
    /// A server.
    Server(ServerId),
    /// A virtual client.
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

/// A connection's number, counted over the whole life of a world.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub struct LinkId(pub u64);

/// One of the two ends of a connection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum Side {
    /// The host that opened it.
    Opener,
    /// The host that accepted it.
    Acceptor,
}

impl Side {
    /// The other end.
    pub fn other(self) -> Side {
        match self {
            Side::Opener => Side::Acceptor,
            Side::Acceptor => Side::Opener,
        }
    }
}

/// One direction of a connection: the way to one of its ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Deserialize)]
#[serde(try_from = "String")]
pub struct LaneId {
    /// Which connection.
    pub link: LinkId,
    /// To which of its ends.
    pub to: Side,
}
