//! The facts about the whole ensemble that a frame has. [`super::facts`] computes them.

use serde::Serialize;
use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::types::{ServerId, SessionId, Zxid};

use crate::simulation::ids::{HalfConnectionId, Host};

macro_rules! facts {
    ($($(#[$attribute:meta])* $field:ident: $type:ty,)*) => {
        /// The facts about the whole ensemble after a step.
        #[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
        pub(crate) struct Facts {
            $($(#[$attribute])* $field: $type,)*
        }

        /// The facts that a step has changed.
        #[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
        #[allow(missing_docs, reason = "documented on Facts")]
        pub struct FactChanges {
            $(#[serde(skip_serializing_if = "Option::is_none")] pub $field: Option<$type>,)*
        }

        impl Facts {
            /// Returns all facts, for a full frame.
            pub(super) fn all(&self) -> FactChanges {
                FactChanges { $($field: Some(self.$field.clone()),)* }
            }

            /// Stores the computed facts, and returns those that differ from the previous ones.
            pub(super) fn apply(&mut self, mut computed: FactChanges) -> FactChanges {
                $(computed.$field.take_if(|now| *now == self.$field);
                if let Some(now) = &computed.$field {
                    self.$field.clone_from(now);
                })*
                computed
            }
        }
    };
}

facts! {
    /// The order of the zxids in the servers' logs.
    columns: LogColumns,
    /// The quorums that stored a value, and the later ones that must not miss it.
    overlaps: Overlaps,
    /// The sessions that a running server has, and the last session of each client.
    sessions: Vec<SessionStatus>,
    /// The log entries that a broken guarantee is about.
    wrong_entries: Vec<WrongEntry>,
    /// The half-connections whose messages a blocked port stops.
    #[cfg_attr(feature = "ts", ts(type = "Array<string>"))]
    blocked_lanes: Vec<HalfConnectionId>,
    writes: WriteCounts,
}

/// The columns of a table of all logs.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LogColumns {
    /// The zxids in rising order. Null stands for any number of transactions that no frame lists.
    pub zxids: Vec<Option<Zxid>>,
    /// Each zxid `(e,0)` that a server refers to, with the last column before it, if there is one.
    pub epoch_starts: Vec<(Zxid, usize)>,
    /// The columns before a server's listed entries that its history is known to lack.
    pub holes: Vec<(ServerId, usize)>,
}

/// The pairs of quorums that a run has, each about its latest election or ballot.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Overlaps {
    /// The ACKs of the last write that was committed before the election. The holdings are current.
    pub committed: Option<ZabOverlap>,
    /// The servers that had the winner's last transaction. The holdings are those at the election.
    pub inherited: Option<ZabOverlap>,
    /// The acceptors of the chosen value, and the promises of the latest ballot that has found it.
    pub paxos: Option<PaxosOverlap>,
}

/// The servers that stored a write, and those that then elected a leader.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ZabOverlap {
    /// The zxid of the write.
    pub write: Zxid,
    /// The servers that stored it.
    pub first: Vec<ServerId>,
    /// The voters that elected the leader.
    pub second: Vec<ServerId>,
    /// The winner of the election.
    pub leader: ServerId,
    /// The position of the election.
    pub position: u64,
    /// Whether the winner had the write then. Null if the contents of its snapshot are unknown.
    pub leader_had_it: Option<bool>,
    /// Whether each server has the write.
    pub holdings: Vec<(ServerId, Holding)>,
}

/// Whether a server has a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Holding {
    /// It is in the server's log or snapshot.
    Stored,
    /// The server has it, but not on its disk yet.
    Arriving,
    /// The server does not have it.
    None,
    /// The server has a snapshot with unknown contents.
    Unknown,
}

/// The acceptors that chose a value, and those that then promised a higher ballot.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PaxosOverlap {
    /// The first proposal that a majority accepted.
    pub chosen: Proposal,
    /// That majority.
    pub first: Vec<ServerId>,
    /// The higher ballot.
    pub ballot: Ballot,
    /// The acceptors that promised it.
    pub second: Vec<ServerId>,
    /// The acceptors that have an accepted value on their disks now.
    pub accepted: Vec<AcceptorValue>,
}

/// The value that an acceptor last accepted.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct AcceptorValue {
    /// The acceptor.
    pub sid: ServerId,
    /// The value.
    pub value: String,
    /// True if it is the chosen one.
    pub is_chosen: bool,
}

/// A session, as an observer of all servers sees it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SessionStatus {
    /// The session id.
    pub id: SessionId,
    /// The client that opened the session, if it is known.
    pub host: Option<Host>,
    /// The state in the ensemble.
    pub state: SessionState,
    /// The server that the client was connected to before its last one.
    pub previous_server: Option<ServerId>,
    /// The position at which a server timed the session out.
    pub timed_out: Option<u64>,
    /// The timeout in ms. Null if no running server has the session.
    pub timeout_ms: Option<i32>,
    /// The servers that can expire an active session. There is none without a leader.
    pub trackers: Vec<ServerId>,
    /// The server whose tree has the ephemeral znodes of an open session, if it owns any.
    pub ephemerals_on: Option<ServerId>,
}

/// The state of a session. Neither a timeout nor the client's belief ends one. Only a commit does.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum SessionState {
    /// The session exists.
    Active,
    /// A server has timed the session out, but it still exists.
    Expiring,
    /// The session has ended after a timeout.
    Expired,
    /// The session has ended in another way.
    Closed,
}

/// A server's copy of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[allow(missing_docs, reason = "documented on the type")]
pub struct WrongEntry {
    pub sid: ServerId,
    pub zxid: Zxid,
}

/// The number of writes that clients have submitted, and of those that were answered with OK.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[allow(missing_docs, reason = "documented on the type")]
pub struct WriteCounts {
    pub submitted: u64,
    pub acknowledged: u64,
}
