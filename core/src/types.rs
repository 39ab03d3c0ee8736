//! Newtypes for the protocol's ids, epochs and timestamps, so that they cannot be confused.
//!
//! Source: Junqueira, Reed, Serafini 2011, section III; ZooKeeper's `ZxidUtils`, `Vote`.

use alloc::sync::Arc;
use core::fmt;

/// A znode path, shared between the transaction, the tree and watch events.
pub type Path = Arc<str>;

/// A transaction id: the epoch in the high 32 bits, a counter in the low 32 bits.
///
/// Zxids are compared as unsigned pairs. `(e, 0)` is not a transaction but the id of the NEWLEADER
/// proposal of epoch `e`. The exception is a standalone server, which starts in epoch 0 and uses
/// `(e, 0)` when the counter overflows.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(type = "{ epoch: number; counter: number }"))]
#[cfg_attr(
    feature = "serde",
    serde(into = "crate::json::ZxidPair", from = "crate::json::ZxidPair")
)]
pub struct Zxid(pub u64);

impl Zxid {
    /// The zxid before the first transaction.
    pub const ZERO: Zxid = Zxid(0);
    /// The highest counter that a leader proposes before it steps down (ZOOKEEPER-1277).
    pub(crate) const COUNTER_MAX: u32 = 0xffff_fffe;

    /// Creates a zxid from an epoch and a counter.
    pub const fn new(epoch: Epoch, counter: u32) -> Zxid {
        Zxid(((epoch.0 as u64) << 32) | counter as u64)
    }

    /// Returns the epoch, the high 32 bits.
    pub const fn epoch(self) -> Epoch {
        Epoch((self.0 >> 32) as u32)
    }

    /// Returns the counter, the low 32 bits. It is 0 for a NEWLEADER proposal.
    pub const fn counter(self) -> u32 {
        self.0 as u32
    }

    /// Returns whether `self` may directly follow `before` in a history: it must be the next zxid,
    /// or the first transaction of a later epoch (ZOOKEEPER-4925).
    pub fn follows(self, before: Zxid) -> bool {
        before.0.checked_add(1) == Some(self.0)
            || (self.epoch() > before.epoch() && self.counter() == 1)
    }

    /// Converts to the signed 64-bit wire representation.
    pub const fn to_wire(self) -> i64 {
        self.0 as i64
    }

    /// Converts from the signed 64-bit wire representation.
    pub const fn from_wire(raw: i64) -> Zxid {
        Zxid(raw as u64)
    }
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "0x{:x}", self.0)
    }
}

impl fmt::Debug for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({},{})", self.epoch().0, self.counter())
    }
}

macro_rules! number {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
        $(#[$doc])*
        pub struct $name(pub $inner);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}", self.0)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}", self.0)
            }
        }
    };
}

number!(
    /// A Zab epoch (`acceptedEpoch`, `currentEpoch`), which is below 2^31.
    #[cfg_attr(feature = "ts", ts(type = "number"))]
    Epoch(u32)
);
number!(
    /// An election round (`logicalclock`), which is *not* an [`Epoch`].
    #[cfg_attr(feature = "serde", serde(into = "crate::json::Hex", from = "crate::json::Hex"))]
    #[cfg_attr(feature = "ts", ts(rename = "Hex", type = "string"))]
    ElectionEpoch(u64)
);
number!(
    /// A server id (`sid`): the `N` of `server.N` and the content of `myid`.
    #[cfg_attr(feature = "ts", ts(rename = "Sid", type = "number"))]
    ServerId(i64)
);
number!(
    /// A request id that the client chooses, unique per connection (`xid`, `cxid`).
    #[cfg_attr(feature = "ts", ts(type = "number"))]
    Xid(i32)
);
number!(
    /// A connection id shared by the driver and the core. See [`ConnId::outgoing`].
    #[cfg_attr(feature = "serde", serde(into = "crate::json::Hex", from = "crate::json::Hex"))]
    #[cfg_attr(feature = "ts", ts(rename = "Hex", type = "string"))]
    ConnId(u64)
);
number!(
    /// The sequence number of a disk write within one process.
    #[cfg_attr(feature = "serde", serde(into = "crate::json::Hex", from = "crate::json::Hex"))]
    #[cfg_attr(feature = "ts", ts(rename = "Hex", type = "string"))]
    WriteSeq(u64)
);
number!(
    /// The id of one vote message in `AuthFastLeaderElection`.
    #[cfg_attr(feature = "serde", serde(into = "crate::json::Hex", from = "crate::json::Hex"))]
    #[cfg_attr(feature = "ts", ts(rename = "Hex", type = "string"))]
    Tag(u64)
);
number!(
    /// A monotonic timestamp, in microseconds since the process started.
    #[cfg_attr(feature = "ts", ts(rename = "Micros", type = "number"))]
    MonoTime(u64)
);
number!(
    /// A Unix timestamp in milliseconds, as in `ctime` and `mtime`.
    #[cfg_attr(feature = "ts", ts(type = "number"))]
    WallMs(i64)
);

impl Epoch {
    /// The highest epoch. A zxid of any higher epoch would be negative as a Java `long`.
    pub const MAX: Epoch = Epoch(i32::MAX as u32);

    /// Returns the next epoch, or `None` at [`Epoch::MAX`].
    pub fn next(self) -> Option<Epoch> {
        if self < Epoch::MAX { Some(Epoch(self.0 + 1)) } else { None }
    }
}

impl ServerId {
    /// The placeholder for no server, which observers use in their votes.
    pub const NONE: ServerId = ServerId(i64::MIN);

    /// Returns whether this is a real server id rather than [`ServerId::NONE`].
    pub fn is_valid(self) -> bool {
        self != ServerId::NONE
    }
}

impl ConnId {
    /// Creates the id of an outgoing connection. Its top bit distinguishes it from accepted ones.
    pub const fn outgoing(n: u64) -> ConnId {
        ConnId(n | 1 << 63)
    }

    /// Returns whether the core opened this connection.
    pub const fn is_outgoing(self) -> bool {
        self.0 >> 63 == 1
    }
}

impl WriteSeq {
    /// Returns the next sequence number.
    pub(crate) fn next(self) -> WriteSeq {
        WriteSeq(self.0 + 1)
    }
}

impl MonoTime {
    /// Returns this instant plus `ms` milliseconds.
    pub fn plus_ms(self, ms: u64) -> MonoTime {
        MonoTime(self.0 + ms * 1000)
    }

    /// Returns the whole milliseconds since the process started.
    pub fn as_ms(self) -> u64 {
        self.0 / 1000
    }
}

/// A session id. The top byte of a session id is the id of the server that created the session.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(into = "crate::json::Hex", from = "crate::json::Hex"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(rename = "Hex", type = "string"))]
pub struct SessionId(pub i64);

impl SessionId {
    /// Returns whether `server` created this session.
    pub(crate) fn is_created_by(self, server: ServerId) -> bool {
        self.0 >> 56 & 0xff == server.0 & 0xff
    }
}

impl fmt::Display for SessionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "0x{:x}", self.0)
    }
}

impl fmt::Debug for SessionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The monotonic and wall-clock time that accompany every input.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Now {
    /// The monotonic time, which drives all timers.
    pub mono: MonoTime,
    /// The wall-clock time, with which the leader timestamps transactions.
    pub wall: WallMs,
}

/// A server's two durable epochs (f.p and f.a in the Zab paper).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Epochs {
    /// `acceptedEpoch`: the server does not follow a leader of a lower epoch.
    pub accepted: Epoch,
    /// `currentEpoch`: the epoch whose initial history the server has adopted. Never above
    /// `accepted`.
    pub current: Epoch,
}
