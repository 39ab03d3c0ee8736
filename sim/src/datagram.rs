//! Decodes the datagrams of Paxos and of the election algorithms that predate FastLeaderElection.
//!
//! The protocol is detected from the bytes: only Paxos has a magic byte, and the election messages
//! differ in length.

use bytes::Bytes;
use zablab_core::paxos::message::Message;
use zablab_core::wire::datagram::{Poll, Push};

/// A decoded datagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Content {
    /// A Paxos message.
    Paxos(Message),
    /// A `LeaderElection` message.
    Poll(Poll),
    /// An `AuthFastLeaderElection` message.
    Push(Push),
}

impl Content {
    /// Decodes a datagram. Returns `None` if it matches no protocol.
    pub(crate) fn decode(bytes: &Bytes) -> Option<Content> {
        let paxos = Message::decode(bytes).ok().map(Content::Paxos);
        let poll = || Poll::decode(bytes).ok().map(Content::Poll);
        let push = || Push::decode(bytes).ok().map(Content::Push);
        paxos.or_else(poll).or_else(push)
    }

    /// Returns the message name used in scripts.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Content::Paxos(message) => message.name(),
            Content::Poll(Poll::Ask { .. }) => "POLL",
            Content::Poll(Poll::Answer { .. }) => "VOTE",
            Content::Push(push) => push.name(),
        }
    }
}
