//! The messages that a frame has. [`super::messages`] computes them.

use serde::Serialize;
use zablab_core::types::{MonoTime, ServerId, Zxid};
use zablab_core::wire::election::{PeerState, Vote};

use super::message_id::MessageId;
use super::paxos_message::PaxosContent;
use super::tally_frame::TallyId;
use crate::simulation::ids::{HalfConnectionId, Host};

/// A message in flight.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MessageFrame {
    /// The message id.
    pub id: MessageId,
    /// The half-connection id, such as `12a`.
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub lane: HalfConnectionId,
    /// The sender.
    pub from: Host,
    /// The receiver.
    pub to: Host,
    /// The message's category.
    pub family: MessageCategory,
    /// A label of at most three letters, such as `N`, `FI`, `P`, `cr` or `OK`.
    pub letters: String,
    /// The packet name, such as `NOTIFICATION`, `PROPOSAL`, `create` or `reply`.
    pub kind: String,
    /// True for replies, which the UI draws as outlines.
    pub reply: bool,
    /// True if the UI hides the message unless heartbeats are shown.
    pub quiet: bool,
    /// The zxid in the message, if it refers to a transaction or an epoch.
    pub zxid: Option<Zxid>,
    /// The proposed leader, if the message carries a vote.
    pub ballot: Option<ServerId>,
    /// The decoded fields for the inspector, named as in ZooKeeper.
    pub fields: Vec<PacketField>,
    /// The message size in bytes.
    pub bytes: u64,
    /// The vote, if the message carries one with an epoch.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub vote: Option<Vote>,
    /// The znode path of a client request or watch notification.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub path: Option<String>,
    /// The data in a client request, also a forwarded one, or in a reply, as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub value: Option<String>,
    /// For an ACK during synchronization: `NEWLEADER` or `UPTODATE`. Both have the same bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub acknowledges: Option<String>,
    /// In an election message, the state that its sender announces.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub state: Option<PeerState>,
    /// True for a connection request that names an existing session.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", ts(as = "Option<bool>", optional))]
    pub resumes_session: bool,
    /// The content of a Paxos message.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub paxos: Option<Box<PaxosContent>>,
    /// If the message asks for a quorum, the id of its sender's tally of the answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional, type = "string"))]
    pub tally: Option<TallyId>,
}

/// The category of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the variant names are self-explanatory")]
pub enum MessageCategory {
    Election,
    Sync,
    Broadcast,
    Client,
    Heartbeat,
    Link,
}

/// A field of a packet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PacketField {
    /// The field's name in ZooKeeper.
    pub name: String,
    /// The field's value as text.
    pub value: String,
}

/// The delivery or loss of a message.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MessageEnd {
    /// The message id.
    pub id: MessageId,
    /// Whether the message was delivered or lost.
    pub how: MessageOutcome,
}

/// The outcome of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the variant names are self-explanatory")]
pub enum MessageOutcome {
    Delivered,
    Lost,
}

/// A vote in flight that its sender no longer holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct OldVote {
    /// The message.
    pub(super) id: MessageId,
    /// The time at which the vote was cast.
    pub(super) cast_us: MonoTime,
}
