//! The wire format of Paxos datagrams (Zablab-specific, version 1).
//!
//! | Offset | Bytes | Content |
//! | --- | --- | --- |
//! | 0 | 1 | magic byte, `0x50` (`P`) |
//! | 1 | 1 | version, 1 |
//! | 2 | 1 | kind: 1 PREPARE, 2 PROMISE, 3 ACCEPT, 4 ACCEPTED, 5 NACK, 6 READ, 7 STATE |
//! | 3 | rest | the fields listed below, in order, with no trailing bytes |
//!
//! The fields are: PREPARE ballot; PROMISE ballot, optional proposal; ACCEPT and ACCEPTED ballot,
//! value; NACK rejected ballot, promised ballot; READ tag; STATE tag, optional proposal. Integers
//! are big-endian. A ballot is a round (4 bytes) and a proposer id (8). A value is a length (2) and
//! at most [`VALUE_MAX`] bytes of UTF-8. An optional proposal is the byte 0, or the byte 1 followed
//! by a ballot and a value. A tag is 8 bytes.

use alloc::vec::Vec;
use bytes::Bytes;

use super::{Ballot, Proposal, Value};
use crate::types::ServerId;

/// The maximum size of a value in bytes, chosen so that a message fits in one datagram.
pub const VALUE_MAX: usize = 1024;
const MAGIC: u8 = b'P';
const VERSION: u8 = 1;

/// A Paxos protocol message.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Message {
    /// Phase 1a: asks the acceptor to promise not to accept any lower ballot.
    Prepare {
        /// The proposer's ballot.
        ballot: Ballot,
    },
    /// Phase 1b: a promise, with any previously accepted proposal.
    Promise {
        /// The promised ballot.
        ballot: Ballot,
        /// The highest proposal accepted so far.
        accepted: Option<Proposal>,
    },
    /// Phase 2a: asks the acceptor to accept a proposal.
    Accept(Proposal),
    /// Phase 2b: reports an accepted proposal to the proposer and all learners.
    Accepted(Proposal),
    /// Rejects a request because a higher ballot has been promised.
    Nack {
        /// The rejected ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// Asks an acceptor for its accepted proposal.
    Read {
        /// A request id that is echoed in the reply.
        tag: u64,
    },
    /// The reply to [`Message::Read`].
    State {
        /// The tag of the request.
        tag: u64,
        /// The highest proposal accepted so far.
        accepted: Option<Proposal>,
    },
}

/// An error from decoding a Paxos message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum MessageError {
    /// The message header is invalid.
    #[error("invalid header: expected a Paxos message of version {VERSION}")]
    NotPaxos,
    /// The message kind is unknown.
    #[error("unknown message kind {kind}")]
    Kind {
        /// The kind byte that was found.
        kind: u8,
    },
    /// The message is truncated or has trailing bytes.
    #[error("invalid message length: {length} bytes")]
    Length {
        /// The length of the message, in bytes.
        length: usize,
    },
    /// A value is too long or not UTF-8, or a presence flag is neither 0 nor 1.
    #[error("invalid value or presence flag")]
    Value,
}

impl Message {
    /// Returns the name of the message type.
    pub fn name(&self) -> &'static str {
        match self {
            Message::Prepare { .. } => "PREPARE",
            Message::Promise { .. } => "PROMISE",
            Message::Accept(_) => "ACCEPT",
            Message::Accepted(_) => "ACCEPTED",
            Message::Nack { .. } => "NACK",
            Message::Read { .. } => "READ",
            Message::State { .. } => "STATE",
        }
    }

    /// Encodes the message.
    pub fn encode(&self) -> Bytes {
        let mut out = Vec::with_capacity(32);
        let mut begin = |kind| out.extend([MAGIC, VERSION, kind]);
        match self {
            Message::Prepare { ballot } => {
                begin(1);
                put_ballot(&mut out, *ballot);
            }
            Message::Promise { ballot, accepted } => {
                begin(2);
                put_ballot(&mut out, *ballot);
                put_accepted(&mut out, accepted.as_ref());
            }
            Message::Accept(proposal) => {
                begin(3);
                put_proposal(&mut out, proposal);
            }
            Message::Accepted(proposal) => {
                begin(4);
                put_proposal(&mut out, proposal);
            }
            Message::Nack { ballot, promised } => {
                begin(5);
                put_ballot(&mut out, *ballot);
                put_ballot(&mut out, *promised);
            }
            Message::Read { tag } => {
                begin(6);
                out.extend(tag.to_be_bytes());
            }
            Message::State { tag, accepted } => {
                begin(7);
                out.extend(tag.to_be_bytes());
                put_accepted(&mut out, accepted.as_ref());
            }
        }
        Bytes::from(out)
    }

    /// Decodes a message written by [`Message::encode`].
    ///
    /// # Errors
    /// Returns a [`MessageError`] if the bytes are not a valid message.
    pub fn decode(bytes: &[u8]) -> Result<Message, MessageError> {
        let [MAGIC, VERSION, kind, fields @ ..] = bytes else {
            return Err(MessageError::NotPaxos);
        };
        let mut input = FieldReader { rest: fields, length: bytes.len() };
        let message = match kind {
            1 => Message::Prepare { ballot: input.ballot()? },
            2 => Message::Promise { ballot: input.ballot()?, accepted: input.accepted()? },
            3 => Message::Accept(input.proposal()?),
            4 => Message::Accepted(input.proposal()?),
            5 => Message::Nack { ballot: input.ballot()?, promised: input.ballot()? },
            6 => Message::Read { tag: u64::from_be_bytes(input.array()?) },
            7 => Message::State {
                tag: u64::from_be_bytes(input.array()?),
                accepted: input.accepted()?,
            },
            kind => return Err(MessageError::Kind { kind: *kind }),
        };
        input.end()?;
        Ok(message)
    }
}

pub(super) fn put_ballot(out: &mut Vec<u8>, ballot: Ballot) {
    out.extend(ballot.round.to_be_bytes());
    out.extend(ballot.proposer.0.to_be_bytes());
}

pub(super) fn put_accepted(out: &mut Vec<u8>, accepted: Option<&Proposal>) {
    out.push(u8::from(accepted.is_some()));
    if let Some(proposal) = accepted {
        put_proposal(out, proposal);
    }
}

fn put_proposal(out: &mut Vec<u8>, proposal: &Proposal) {
    put_ballot(out, proposal.ballot);
    // The length always fits, because proposers and the decoder enforce `VALUE_MAX`.
    let length = u16::try_from(proposal.value.len()).unwrap_or(u16::MAX);
    out.extend(length.to_be_bytes());
    out.extend_from_slice(proposal.value.as_bytes());
}

/// A cursor that decodes the fields of a message or record in order.
pub(super) struct FieldReader<'a> {
    pub(super) rest: &'a [u8],
    pub(super) length: usize,
}

impl<'a> FieldReader<'a> {
    fn take(&mut self, count: usize) -> Result<&'a [u8], MessageError> {
        let split = self.rest.split_at_checked(count);
        let (taken, rest) = split.ok_or(MessageError::Length { length: self.length })?;
        self.rest = rest;
        Ok(taken)
    }

    pub(super) fn array<const N: usize>(&mut self) -> Result<[u8; N], MessageError> {
        let length = self.length;
        self.take(N)?.try_into().map_err(|_| MessageError::Length { length })
    }

    pub(super) fn ballot(&mut self) -> Result<Ballot, MessageError> {
        let round = u32::from_be_bytes(self.array()?);
        Ok(Ballot { round, proposer: ServerId(i64::from_be_bytes(self.array()?)) })
    }

    pub(super) fn presence_flag(&mut self) -> Result<bool, MessageError> {
        match self.array()? {
            [0] => Ok(false),
            [1] => Ok(true),
            [_] => Err(MessageError::Value),
        }
    }

    pub(super) fn accepted(&mut self) -> Result<Option<Proposal>, MessageError> {
        if self.presence_flag()? { Ok(Some(self.proposal()?)) } else { Ok(None) }
    }

    fn proposal(&mut self) -> Result<Proposal, MessageError> {
        let ballot = self.ballot()?;
        let length = usize::from(u16::from_be_bytes(self.array()?));
        if length > VALUE_MAX {
            return Err(MessageError::Value);
        }
        let value = core::str::from_utf8(self.take(length)?).map_err(|_| MessageError::Value)?;
        Ok(Proposal { ballot, value: Value::from(value) })
    }

    pub(super) fn end(&self) -> Result<(), MessageError> {
        if !self.rest.is_empty() {
            return Err(MessageError::Length { length: self.length });
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn ballot() -> impl Strategy<Value = Ballot> {
        (any::<u32>(), any::<i64>())
            .prop_map(|(round, proposer)| Ballot { round, proposer: ServerId(proposer) })
    }

    fn proposal() -> impl Strategy<Value = Proposal> {
        (ballot(), ".{0,40}")
            .prop_map(|(ballot, value)| Proposal { ballot, value: value.as_str().into() })
    }

    fn message() -> impl Strategy<Value = Message> {
        let accepted = || proptest::option::of(proposal());
        prop_oneof![
            ballot().prop_map(|ballot| Message::Prepare { ballot }),
            (ballot(), accepted())
                .prop_map(|(ballot, accepted)| Message::Promise { ballot, accepted }),
            proposal().prop_map(Message::Accept),
            proposal().prop_map(Message::Accepted),
            (ballot(), ballot()).prop_map(|(ballot, promised)| Message::Nack { ballot, promised }),
            any::<u64>().prop_map(|tag| Message::Read { tag }),
            (any::<u64>(), accepted()).prop_map(|(tag, accepted)| Message::State { tag, accepted }),
        ]
    }

    proptest! {
        #[test]
        fn messages_round_trip(message in message()) {
            let bytes = message.encode();
            prop_assert_eq!(Message::decode(&bytes), Ok(message));
            for end in 0..bytes.len() {
                prop_assert!(Message::decode(&bytes[..end]).is_err());
            }
        }

        #[test]
        fn arbitrary_bytes_do_not_panic(
            bytes in proptest::collection::vec(any::<u8>(), 0..80),
            kind in 0u8..9,
        ) {
            let _ = Message::decode(&bytes);
            let mut framed = vec![MAGIC, VERSION, kind];
            framed.extend(bytes);
            let _ = Message::decode(&framed);
        }
    }

    #[test]
    fn encoding_is_stable() {
        let ballot = Ballot { round: 2, proposer: ServerId(11) };
        let promise = Message::Promise {
            ballot,
            accepted: Some(Proposal { ballot: Ballot { round: 1, ..ballot }, value: "v".into() }),
        };
        let expected =
            b"P\x01\x02\0\0\0\x02\0\0\0\0\0\0\0\x0b\x01\0\0\0\x01\0\0\0\0\0\0\0\x0b\0\x01v";
        assert_eq!(promise.encode().as_ref(), expected);
    }

    #[test]
    fn rejects_invalid_messages() {
        assert_eq!(Message::decode(b""), Err(MessageError::NotPaxos));
        assert_eq!(Message::decode(b"P\x02\x06"), Err(MessageError::NotPaxos));
        assert_eq!(Message::decode(b"P\x01\x08"), Err(MessageError::Kind { kind: 8 }));
        let mut read = Message::Read { tag: 7 }.encode().to_vec();
        read.push(0);
        assert_eq!(Message::decode(&read), Err(MessageError::Length { length: 12 }));
    }
}
