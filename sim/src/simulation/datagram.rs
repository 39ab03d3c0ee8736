//! Decodes the datagrams of Paxos and of the election algorithms that predate FastLeaderElection.
//!
//! The protocol is detected from the bytes: only Paxos has a magic byte, and the election messages
//! differ in length.

use bytes::Bytes;
use zablab_core::paxos::message::Message;
use zablab_core::wire::datagram::{AuthFastMessage, PollMessage};

/// A decoded datagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum DatagramPayload {
    /// A Paxos message.
    Paxos(Message),
    /// A `LeaderElection` message.
    Poll(PollMessage),
    /// An `AuthFastLeaderElection` message.
    Push(AuthFastMessage),
}

impl DatagramPayload {
    /// Decodes a datagram. Returns `None` if it matches no protocol.
    pub(crate) fn decode(bytes: &Bytes) -> Option<DatagramPayload> {
        let paxos = Message::decode(bytes).ok().map(DatagramPayload::Paxos);
        let poll = || PollMessage::decode(bytes).ok().map(DatagramPayload::Poll);
        let push = || AuthFastMessage::decode(bytes).ok().map(DatagramPayload::Push);
        paxos.or_else(poll).or_else(push)
    }

    /// Returns the message name used in scripts.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            DatagramPayload::Paxos(message) => message.name(),
            DatagramPayload::Poll(PollMessage::Ask { .. }) => "POLL",
            DatagramPayload::Poll(PollMessage::Answer { .. }) => "VOTE",
            DatagramPayload::Push(push) => push.name(),
        }
    }
}
