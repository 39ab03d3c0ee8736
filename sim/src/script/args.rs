//! The argument types of script lines and their text form: servers, hosts, directions, message
//! kinds, durations and zxids.

use std::fmt::{self, Display, Formatter, Write as _};

use zablab_core::types::{ServerId, Zxid};

use crate::clock::PPM_MAX;
use crate::fault::{Keep, Stored};
use crate::paxos;

/// A set of servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Sids {
    /// Every server.
    All,
    /// All voting servers.
    Voters,
    /// All observers.
    Observers,
    /// The servers that are currently running. Only valid in predicates.
    Up,
    /// Inclusive ranges of server ids.
    List(Vec<(ServerId, ServerId)>),
}

/// A server or a client.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum HostName {
    /// A server.
    Server(ServerId),
    /// A client, by its name.
    Client(String),
}

/// A direction between two hosts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Way {
    /// The sender.
    pub from: HostName,
    /// The receiver.
    pub to: HostName,
}

/// A filter on the message type.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MessageKind {
    /// Any message.
    Any,
    /// Leader election notifications.
    Notification,
    /// Quorum packets of the named type.
    Packet(String),
    /// Datagrams of the named type.
    Datagram(String),
}

/// A direction between two servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ServerWay {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
}

/// The size and direction of a clock jump.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Jump {
    /// Whether the clock jumps backward.
    pub back: bool,
    /// The size of the jump.
    pub by: Duration,
}

/// An integer in the range `MIN..=MAX`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Within<const MIN: i32, const MAX: i32>(pub i32);

/// A packet loss rate in percent. Use a partition for 100 percent.
pub type Percent = Within<0, 99>;
/// A clock drift in parts per million.
pub type Ppm = Within<{ -PPM_MAX }, PPM_MAX>;
/// The number of random faults to schedule.
pub type Times = Within<1, 100>;

/// A client, by its name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientName(pub HostName);

impl<const MIN: i32, const MAX: i32> Display for Within<MIN, MAX> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Display for ClientName {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Sids {
    /// Returns the set that contains only `server`.
    pub(crate) fn one(server: ServerId) -> Sids {
        Sids::List(vec![(server, server)])
    }
}

impl Jump {
    /// Returns the jump in milliseconds, negative for a backward jump.
    pub(super) fn ms(self) -> i64 {
        (self.by.0 / 1000) as i64 * if self.back { -1 } else { 1 }
    }

    pub(super) fn of_ms(ms: i64) -> Jump {
        Jump { back: ms < 0, by: Duration(ms.unsigned_abs().saturating_mul(1000)) }
    }
}

impl Display for Sids {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Sids::All => f.write_str("all"),
            Sids::Voters => f.write_str("voters"),
            Sids::Observers => f.write_str("observers"),
            Sids::Up => f.write_str("up"),
            Sids::List(items) => {
                for (index, (first, last)) in items.iter().enumerate() {
                    f.write_str(if index == 0 { "" } else { "," })?;
                    write!(f, "{}", Named(*first))?;
                    if first != last {
                        write!(f, "..{}", Named(*last))?;
                    }
                }
                Ok(())
            }
        }
    }
}

impl Display for HostName {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            HostName::Server(sid) => write!(f, "{}", Named(*sid)),
            HostName::Client(name) => f.write_str(name),
        }
    }
}

impl Display for Way {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}->{}", self.from, self.to)
    }
}

impl Display for MessageKind {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            MessageKind::Any => f.write_str("*"),
            MessageKind::Notification => f.write_str("NOTIFICATION"),
            MessageKind::Packet(name) | MessageKind::Datagram(name) => f.write_str(name),
        }
    }
}

/// Displays a server by its id, and a Paxos proposer or learner by its name.
pub(super) struct Named(pub(super) ServerId);

impl Display for Named {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match paxos::name_of(self.0) {
            Some(name) => f.write_str(&name),
            None => write!(f, "{}", self.0),
        }
    }
}

/// A zxid, displayed as `(epoch,counter)`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pair(pub Zxid);

impl Display for Pair {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "({},{})", self.0.epoch(), self.0.counter())
    }
}

/// A duration in microseconds, displayed in the largest unit that divides it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Duration(pub u64);

impl Display for Duration {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let us = self.0;
        if us.is_multiple_of(1_000_000) {
            write!(f, "{}s", us / 1_000_000)
        } else if us.is_multiple_of(1000) {
            write!(f, "{}ms", us / 1000)
        } else {
            write!(f, "{us}us")
        }
    }
}

impl Display for Stored {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Stored::Record(zxid) => write!(f, "record {}", Pair(*zxid)),
            Stored::Snapshot(zxid) => write!(f, "snapshot {}", Pair(*zxid)),
            Stored::AcceptedEpoch => f.write_str("accepted-epoch"),
            Stored::CurrentEpoch => f.write_str("current-epoch"),
        }
    }
}

/// Displays a string in quotes, with escapes.
pub(super) struct Quoted<'a>(pub(super) &'a str);

impl Display for Quoted<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_char('"')?;
        for c in self.0.chars() {
            match c {
                '"' => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                '\n' => f.write_str("\\n")?,
                '\t' => f.write_str("\\t")?,
                c => f.write_char(c)?,
            }
        }
        f.write_char('"')
    }
}

impl Display for ServerWay {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}->{}", self.from, self.to)
    }
}

impl Display for Jump {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.back { "back " } else { "" }, self.by)
    }
}

impl Display for Keep {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match *self {
            Keep::NOTHING => f.write_str("nothing"),
            Keep::ALL => f.write_str("all"),
            Keep { reached, data, torn, names } => write!(f, "{reached},{data},{torn},{names}"),
        }
    }
}
