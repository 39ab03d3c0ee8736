//! The facts that a single log line states.

use serde::{Serialize, Serializer};

use crate::captures::Captures;
use crate::client::ClientLine;
use crate::kinds::{Kind, Topic};
use crate::notice::Notice;

pub(crate) type Sid = u32;
/// An index into the table of host names, addresses and other words from the logs.
pub(crate) type Word = u32;

/// A candidate and its history. The fields are in the order of `totalOrderPredicate`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Vote {
    /// The candidate's `currentEpoch`.
    #[serde(rename = "peer_epoch")]
    pub epoch: u32,
    /// The candidate's last zxid.
    #[serde(serialize_with = "serialize_zxid")]
    #[cfg_attr(test, ts(type = "{ epoch: number, counter: number }"))]
    pub zxid: u64,
    /// The candidate's server id.
    pub leader: u32,
}

#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum VoteField {
    Epoch,
    Zxid,
    Id,
}

impl Vote {
    pub(crate) fn deciding_field(self, other: Vote) -> VoteField {
        if self.epoch != other.epoch {
            VoteField::Epoch
        } else if self.zxid != other.zxid {
            VoteField::Zxid
        } else {
            VoteField::Id
        }
    }
}

/// Returns the epoch and the counter.
pub(crate) fn split_zxid(zxid: u64) -> (u32, u32) {
    ((zxid >> 32) as u32, zxid as u32)
}

fn serialize_zxid<S: Serializer>(zxid: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    let (epoch, counter) = split_zxid(*zxid);
    serializer.collect_map([("epoch", epoch), ("counter", counter)])
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) enum Role {
    Looking,
    Following,
    Leading,
    Observing,
}

pub(crate) const ROLES: [(&str, Role); 4] = [
    ("LOOKING", Role::Looking),
    ("FOLLOWING", Role::Following),
    ("LEADING", Role::Leading),
    ("OBSERVING", Role::Observing),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Notification {
    pub from: Sid,
    pub state: Role,
    pub round: u32,
    pub vote: Vote,
    /// The receiver's state. Zablab does not log it.
    pub own_state: Option<Role>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Mode {
    Diff,
    Trunc,
    Snap,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Setting {
    TickTime,
    InitLimit,
    SyncLimit,
}

/// The exception that follows a message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Cause {
    Refused,
    ConnectTimeout,
    NoRoute,
    Unresolved,
    ReadTimeout,
    ClosedByPeer,
    ClosedLocally,
    AddressInUse,
    ForeignAddress,
    Tls,
}

/// How far a learner had come when it failed, according to the stack trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Stage {
    Connect,
    Discovery,
    Sync,
    Broadcast,
}

/// The numbers from which a leader chooses DIFF, TRUNC or SNAP.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct SyncPlan {
    pub learner: Sid,
    pub from: u64,
    pub min: u64,
    pub max: u64,
    /// `lastProcessedZxid`, which ZooKeeper 3.4 does not log.
    pub last: Option<u64>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Fact {
    Started,
    /// The last line before a restart or the end of a log, whatever it says.
    LastLine,
    OwnId,
    Version(Word),
    Setting(Setting, u32),
    Listening(Word),
    CannotListen,
    Role(Role, Option<Sid>),
    /// Repeats the role, which matters if an excerpt begins here.
    ElectionTook(Role),
    /// A phase of an observer, whose other lines look like a follower's.
    ObserverPhase,
    NewElection {
        zxid: u64,
        round_and_epoch: Option<(u32, u32)>,
    },
    Notification(Notification),
    /// The next timeout in milliseconds, which doubles each time, or 0 if it is not logged.
    NotificationTimeout(u32),
    Unreachable {
        peer: Sid,
        address: Word,
    },
    SmallerId {
        peer: Sid,
    },
    ChannelBroken {
        peer: Sid,
    },
    LeaderAddress(Word),
    LeaderUnreachable(Word),
    SyncReceived(Mode),
    CurrentEpoch(u32),
    Serving,
    /// The request processors of server 0 have started. Without a role, it is standalone.
    Processing,
    /// The server has loaded its data, or takes a snapshot, with this last zxid.
    Stored(u64),
    /// The server creates a file of its transaction log, which begins with this zxid.
    NewLogFile(u64),
    FirstProposal {
        epoch: u32,
    },
    /// The server has applied the creation of this session. Only the ends of a series are recorded.
    Committed(u64),
    LeaderLost(Option<Sid>),
    LearnerConnected(Sid),
    SyncPlan(SyncPlan),
    SyncSent {
        mode: Mode,
        learner: Option<Sid>,
        from: Option<u64>,
        to: Option<u64>,
    },
    Established {
        epoch: u32,
        /// The servers that had synchronized, as `[1, 2]`. ZooKeeper 3.4.5 and Zablab omit them.
        quorum: Option<Word>,
    },
    LearnerLost(Option<Sid>),
    LearnerClosed(Sid),
    Client(ClientLine),
    Notice(&'static Notice, Captures),
}

impl Fact {
    pub(crate) fn notice(&self) -> Option<&'static Notice> {
        match self {
            Fact::Notice(notice, _) => Some(notice),
            _ => None,
        }
    }

    /// Whether this is a notice of that kind.
    pub(crate) fn is(&self, kind: Kind) -> bool {
        self.notice().is_some_and(|it| it.topic.kind() == kind)
    }

    /// Whether this is the last line of a process that was asked to stop.
    pub(crate) fn is_clean_stop(&self) -> bool {
        self.has_topic(Topic::ExitClean)
    }

    pub(crate) fn has_topic(&self, topic: Topic) -> bool {
        self.notice().is_some_and(|it| it.topic == topic)
    }
}

/// What a LOOKING server does with a vote. It is recomputed, because INFO does not show it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Verdict {
    Adopted,
    Kept,
    Same,
    OldRound,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    pub fact: Fact,
    /// The index of the line among the lines of all files.
    pub line: u32,
    /// Bit N is set if line `line + N` belongs to the message or names its cause.
    pub extra_lines: u32,
    /// The number of lines that it stands for. Zablab sums up those that it has suppressed.
    pub count: u32,
    /// Whether the line has a level. What a server prints to the console has none.
    pub has_level: bool,
    /// Milliseconds on the server's own clock.
    pub time: Option<i64>,
    /// The server that wrote the line.
    pub server: Option<Sid>,
    /// The remote port in the name of a `LearnerHandler` thread.
    pub handler: Option<u16>,
    pub cause: Option<Cause>,
    pub stage: Option<Stage>,
    pub verdict: Option<Verdict>,
    /// The index of the event's log. While reading, that of its section.
    pub log: u32,
    /// The position in the merged order of all logs.
    pub position: u32,
}

impl Event {
    pub(crate) fn include_line(&mut self, index: u32) {
        self.extra_lines |= 1_u32.checked_shl(index - self.line).unwrap_or(0);
    }

    /// Both events must be from the same log.
    pub(crate) fn ms_since(&self, earlier: &Event) -> Option<i64> {
        Some(self.time? - earlier.time?)
    }

    /// Whether the line ends a role before its broadcast phase.
    pub(crate) fn is_early_failure(&self) -> bool {
        self.stage.is_some_and(|stage| stage != Stage::Broadcast)
            || self.fact.is(Kind::NotEstablished)
    }

    pub(crate) fn notification(&self) -> Option<Notification> {
        match self.fact {
            Fact::Notification(notification) => Some(notification),
            _ => None,
        }
    }
}
