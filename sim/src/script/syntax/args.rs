//! The argument types of script lines and their text form: servers, hosts, directions, message
//! kinds, durations and zxids.

use std::fmt::{self, Display, Formatter, Write as _};

use zablab_core::types::{ServerId, Zxid};

use crate::simulation::clock::PPM_MAX;
use crate::simulation::fault::{CorruptionTarget, CrashOutcome};
use crate::simulation::ids::PeerPort;
use crate::simulation::paxos;

/// A set of servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ServerSelector {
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
    /// The servers of a site.
    Site(SiteName),
}

impl ServerSelector {
    /// Returns the set in script syntax, with `A1` instead of `1`.
    pub(crate) fn as_paxos_names(&self) -> String {
        let ServerSelector::List(ranges) = self else { return self.to_string() };
        let mut names = Vec::new();
        for (first, last) in ranges {
            let name = paxos::process_name(*first);
            let end = paxos::process_name(*last);
            names.push(if first == last { name } else { format!("{name}..{end}") });
        }
        names.join(",")
    }
}

/// The name of a site, displayed in quotes unless it is a plain word.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SiteName(pub String);

impl Display for SiteName {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let is_word = self.0.starts_with(|c: char| c.is_ascii_alphabetic())
            && self
                .0
                .split('-')
                .all(|part| !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric()));
        if is_word { f.write_str(&self.0) } else { Quoted(&self.0).fmt(f) }
    }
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
pub struct Direction {
    /// The sender.
    pub from: HostName,
    /// The receiver.
    pub to: HostName,
}

/// Parses the name that the lab shows for a server, such as `S1`.
pub(crate) fn parse_server_name(name: &str) -> Option<ServerId> {
    match name.as_bytes() {
        [b'S' | b's', digit @ b'0'..=b'9'] => Some(ServerId(i64::from(digit - b'0'))),
        _ => None,
    }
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
pub struct ServerDirection {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
}

/// The size and direction of a clock jump.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClockJump {
    /// Whether the clock jumps backward.
    pub back: bool,
    /// The size of the jump.
    pub by: Duration,
}

/// An integer in the range `MIN..=MAX`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounded<const MIN: i32, const MAX: i32>(pub i32);

/// A packet loss rate in percent. Use a partition for 100 percent.
pub(crate) type Percent = Bounded<0, 99>;
/// A clock drift in parts per million.
pub(crate) type Ppm = Bounded<{ -PPM_MAX }, PPM_MAX>;
/// The number of random faults to schedule.
pub(crate) type FaultCount = Bounded<1, 100>;

/// A client, by its name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientName(pub HostName);

impl<const MIN: i32, const MAX: i32> Display for Bounded<MIN, MAX> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Display for ClientName {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl ServerSelector {
    /// Returns the set that contains only `server`.
    pub(crate) fn one(server: ServerId) -> ServerSelector {
        ServerSelector::List(vec![(server, server)])
    }
}

impl ClockJump {
    /// Returns the jump in milliseconds, negative for a backward jump.
    pub(crate) fn ms(self) -> i64 {
        (self.by.0 / 1000) as i64 * if self.back { -1 } else { 1 }
    }

    pub(super) fn from_ms(ms: i64) -> ClockJump {
        ClockJump { back: ms < 0, by: Duration(ms.unsigned_abs().saturating_mul(1000)) }
    }
}

impl Display for ServerSelector {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ServerSelector::All => f.write_str("all"),
            ServerSelector::Voters => f.write_str("voters"),
            ServerSelector::Observers => f.write_str("observers"),
            ServerSelector::Up => f.write_str("up"),
            ServerSelector::Site(name) => write!(f, "site {name}"),
            ServerSelector::List(items) => {
                for (index, (first, last)) in items.iter().enumerate() {
                    f.write_str(if index == 0 { "" } else { "," })?;
                    write!(f, "{}", DisplayId(*first))?;
                    if first != last {
                        write!(f, "..{}", DisplayId(*last))?;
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
            HostName::Server(sid) => write!(f, "{}", DisplayId(*sid)),
            HostName::Client(name) => f.write_str(name),
        }
    }
}

impl Display for Direction {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}->{}", self.from, self.to)
    }
}

impl Display for PeerPort {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(self.keyword())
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
pub(super) struct DisplayId(pub(crate) ServerId);

impl Display for DisplayId {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match paxos::proposer_or_learner_name(self.0) {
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

impl Display for CorruptionTarget {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            CorruptionTarget::Record(zxid) => write!(f, "record {}", Pair(*zxid)),
            CorruptionTarget::Snapshot(zxid) => write!(f, "snapshot {}", Pair(*zxid)),
            CorruptionTarget::AcceptedEpoch => f.write_str("accepted-epoch"),
            CorruptionTarget::CurrentEpoch => f.write_str("current-epoch"),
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
                c if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') => {
                    write!(f, "\\u{:04x}", u32::from(c))?
                }
                c => f.write_char(c)?,
            }
        }
        f.write_char('"')
    }
}

impl Display for ServerDirection {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}->{}", self.from, self.to)
    }
}

impl Display for ClockJump {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.back { "back " } else { "" }, self.by)
    }
}

impl Display for CrashOutcome {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match *self {
            CrashOutcome::NOTHING => f.write_str("nothing"),
            CrashOutcome::ALL => f.write_str("all"),
            CrashOutcome { reached, data, torn, names } => {
                write!(f, "{reached},{data},{torn},{names}")
            }
        }
    }
}
