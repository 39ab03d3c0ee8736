//! The datagrams of the algorithms that predate FastLeaderElection: `LeaderElection` polls for
//! votes, and `AuthFastLeaderElection` pushes them, optionally after a challenge.
//!
//! Each message type has a fixed length, and any other length is an error. Source:
//! `LeaderElection.lookForLeader`, `QuorumPeer.ResponderThread` and
//! `AuthFastLeaderElection.Messenger` in releases before 3.6.

use bytes::Bytes;

use super::election::{PeerState, Vote};
use super::jute::{JuteError, Reader, Writer};
use crate::types::{ElectionEpoch, Epoch, ServerId, Zxid};

/// An error from decoding an election datagram.
#[derive(Clone, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum DatagramError {
    /// The length matches no message type.
    #[error("invalid datagram length {length}")]
    Length {
        /// The datagram's length in bytes.
        length: usize,
    },
    /// An `AuthFastLeaderElection` message has an unknown type.
    #[error("unknown message type {kind}")]
    Kind {
        /// The unknown type.
        kind: i32,
    },
    /// A message has an unknown peer state.
    #[error("unknown peer state {state}")]
    State {
        /// The unknown state.
        state: i32,
    },
    /// The datagram is truncated. The length check normally rules this out.
    #[error(transparent)]
    Malformed(#[from] JuteError),
}

/// A message of `LeaderElection`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum PollMessage {
    /// Requests the recipient's vote.
    Ask {
        /// The request id, which the response echoes.
        xid: i32,
    },
    /// Reports the sender's vote.
    Answer {
        /// The id of the request.
        xid: i32,
        /// The sender's server id.
        sid: ServerId,
        /// The sender's candidate or current leader.
        leader: ServerId,
        /// The candidate's last zxid, as known to the sender.
        zxid: Zxid,
    },
}

impl PollMessage {
    /// The length of a request, in bytes.
    pub(crate) const ASK_LEN: usize = 4;
    /// The length of a response, in bytes.
    pub(crate) const ANSWER_LEN: usize = 28;

    /// Encodes the message as a datagram.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(PollMessage::ANSWER_LEN);
        match *self {
            PollMessage::Ask { xid } => out.int(xid),
            PollMessage::Answer { xid, sid, leader, zxid } => {
                out.int(xid);
                out.long(sid.0);
                out.long(leader.0);
                out.long(zxid.to_wire());
            }
        }
        out.finish()
    }

    /// Decodes a datagram.
    ///
    /// # Errors
    /// [`DatagramError`] if the length is invalid.
    pub fn decode(bytes: &Bytes) -> Result<PollMessage, DatagramError> {
        let length = bytes.len();
        let mut input = Reader::new(bytes.clone(), length);
        match length {
            PollMessage::ASK_LEN => Ok(PollMessage::Ask { xid: input.int()? }),
            PollMessage::ANSWER_LEN => Ok(PollMessage::Answer {
                xid: input.int()?,
                sid: ServerId(input.long()?),
                leader: ServerId(input.long()?),
                zxid: Zxid::from_wire(input.long()?),
            }),
            length => Err(DatagramError::Length { length }),
        }
    }
}

/// A message of `AuthFastLeaderElection`. A tag identifies one notification and is echoed in all
/// related messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum AuthFastMessage {
    /// Requests a challenge for a notification.
    ChallengeRequest {
        /// The notification's tag.
        tag: u64,
        /// The sender's state.
        state: PeerState,
    },
    /// A challenge. By echoing the challenge, a server proves that it can receive at its claimed
    /// address.
    Challenge {
        /// The notification's tag.
        tag: u64,
        /// The sender's state.
        state: PeerState,
        /// A counter in the high 32 bits and a random number in the low 32 bits.
        challenge: u64,
    },
    /// Carries the sender's vote.
    Notification {
        /// The notification's tag.
        tag: u64,
        /// The sender's state.
        state: PeerState,
        /// The sender's vote. The candidate's epoch is not transmitted.
        vote: Vote,
        /// The challenge that the recipient issued for this tag, or 0 if challenges are disabled.
        challenge: u64,
    },
    /// Acknowledges a notification.
    Ack {
        /// The notification's tag.
        tag: u64,
        /// The state of the acknowledging server.
        state: PeerState,
        /// The acknowledging server's vote, from which the recipient learns of an existing leader.
        vote: Vote,
    },
}

impl AuthFastMessage {
    /// The length of every message, in bytes.
    pub const LEN: usize = 48;

    const CHALLENGE_REQUEST: i32 = 0;
    const CHALLENGE: i32 = 1;
    const NOTIFICATION: i32 = 2;
    const ACK: i32 = 3;

    /// Returns the name of the message type in ZooKeeper's source.
    pub fn name(&self) -> &'static str {
        match self {
            AuthFastMessage::ChallengeRequest { .. } => "CREQUEST",
            AuthFastMessage::Challenge { .. } => "CHALLENGE",
            AuthFastMessage::Notification { .. } => "NOTIFICATION",
            AuthFastMessage::Ack { .. } => "ACK",
        }
    }

    /// Encodes the message as a datagram. Unused fields are 0.
    pub fn encode(&self) -> Bytes {
        let (kind, tag, state) = match *self {
            AuthFastMessage::ChallengeRequest { tag, state } => {
                (AuthFastMessage::CHALLENGE_REQUEST, tag, state)
            }
            AuthFastMessage::Challenge { tag, state, .. } => {
                (AuthFastMessage::CHALLENGE, tag, state)
            }
            AuthFastMessage::Notification { tag, state, .. } => {
                (AuthFastMessage::NOTIFICATION, tag, state)
            }
            AuthFastMessage::Ack { tag, state, .. } => (AuthFastMessage::ACK, tag, state),
        };

        let mut out = Writer::with_capacity(AuthFastMessage::LEN);
        out.int(kind);
        out.long(tag as i64);
        out.int(state.to_wire());

        let longs = match *self {
            AuthFastMessage::ChallengeRequest { .. } => [0; 4],
            AuthFastMessage::Challenge { challenge, .. } => [challenge as i64, 0, 0, 0],
            AuthFastMessage::Notification { vote, challenge, .. } => {
                let round = vote.election_epoch.0 as i64;
                [vote.leader.0, vote.zxid.to_wire(), round, challenge as i64]
            }
            AuthFastMessage::Ack { vote, .. } => {
                [vote.leader.0, vote.zxid.to_wire(), vote.election_epoch.0 as i64, 0]
            }
        };
        for long in longs {
            out.long(long);
        }
        out.finish()
    }

    /// Decodes a datagram.
    ///
    /// # Errors
    /// [`DatagramError`] if the length, type or state is invalid.
    pub fn decode(bytes: &Bytes) -> Result<AuthFastMessage, DatagramError> {
        let length = bytes.len();
        if length != AuthFastMessage::LEN {
            return Err(DatagramError::Length { length });
        }

        let mut input = Reader::new(bytes.clone(), length);
        let kind = input.int()?;
        let tag = input.long()? as u64;
        let state = input.int()?;
        let state = PeerState::from_wire(state).ok_or(DatagramError::State { state })?;

        match kind {
            AuthFastMessage::CHALLENGE_REQUEST => {
                Ok(AuthFastMessage::ChallengeRequest { tag, state })
            }
            AuthFastMessage::CHALLENGE => {
                Ok(AuthFastMessage::Challenge { tag, state, challenge: input.long()? as u64 })
            }
            AuthFastMessage::NOTIFICATION => Ok(AuthFastMessage::Notification {
                tag,
                state,
                vote: read_vote(&mut input)?,
                challenge: input.long()? as u64,
            }),
            AuthFastMessage::ACK => {
                Ok(AuthFastMessage::Ack { tag, state, vote: read_vote(&mut input)? })
            }
            kind => Err(DatagramError::Kind { kind }),
        }
    }
}

fn read_vote(input: &mut Reader) -> Result<Vote, DatagramError> {
    Ok(Vote {
        leader: ServerId(input.long()?),
        zxid: Zxid::from_wire(input.long()?),
        election_epoch: ElectionEpoch(input.long()? as u64),
        peer_epoch: Epoch(0),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn vote_of() -> impl Strategy<Value = Vote> {
        (any::<i64>(), any::<i64>(), any::<u64>()).prop_map(|(leader, zxid, round)| Vote {
            leader: ServerId(leader),
            zxid: Zxid::from_wire(zxid),
            election_epoch: ElectionEpoch(round),
            peer_epoch: Epoch(0),
        })
    }

    fn push() -> impl Strategy<Value = AuthFastMessage> {
        let head = (any::<u64>(), proptest::sample::select(PeerState::ALL));
        (head, any::<u64>(), vote_of(), 0..4).prop_map(|((tag, state), challenge, vote, kind)| {
            match kind {
                0 => AuthFastMessage::ChallengeRequest { tag, state },
                1 => AuthFastMessage::Challenge { tag, state, challenge },
                2 => AuthFastMessage::Notification { tag, state, vote, challenge },
                _ => AuthFastMessage::Ack { tag, state, vote },
            }
        })
    }

    proptest! {
        #[test]
        fn auth_fast_message_round_trips(push in push()) {
            let bytes = push.encode();
            prop_assert_eq!(bytes.len(), AuthFastMessage::LEN);
            prop_assert_eq!(AuthFastMessage::decode(&bytes), Ok(push));
        }

        #[test]
        fn poll_round_trips(xid in any::<i32>(), sid in any::<i64>(), zxid in any::<i64>()) {
            let zxid = Zxid::from_wire(zxid);
            let answer =
                PollMessage::Answer { xid, sid: ServerId(sid), leader: ServerId(!sid), zxid };
            for poll in [PollMessage::Ask { xid }, answer] {
                prop_assert_eq!(PollMessage::decode(&poll.encode()), Ok(poll));
            }
        }

        #[test]
        fn decoding_never_panics(bytes in proptest::collection::vec(any::<u8>(), 0..60)) {
            let bytes = Bytes::from(bytes);
            let _ = (PollMessage::decode(&bytes), AuthFastMessage::decode(&bytes));
        }
    }

    #[test]
    fn encoding_is_stable() {
        let answer = PollMessage::Answer {
            xid: 1,
            sid: ServerId(2),
            leader: ServerId(3),
            zxid: Zxid::from_wire(4),
        };
        let expected = b"\0\0\0\x01\0\0\0\0\0\0\0\x02\0\0\0\0\0\0\0\x03\0\0\0\0\0\0\0\x04";
        assert_eq!(answer.encode().as_ref(), expected);
        let challenge =
            AuthFastMessage::Challenge { tag: 7, state: PeerState::Looking, challenge: 9 };
        let head = b"\0\0\0\x01\0\0\0\0\0\0\0\x07\0\0\0\0\0\0\0\0\0\0\0\x09";
        assert_eq!(&challenge.encode()[..24], head);
        assert!(challenge.encode()[24..].iter().all(|byte| *byte == 0));
    }

    #[test]
    fn rejects_invalid_datagrams() {
        assert_eq!(
            PollMessage::decode(&Bytes::from_static(b"12345")),
            Err(DatagramError::Length { length: 5 })
        );
        let mut bytes = [0; AuthFastMessage::LEN];
        bytes[3] = 4;
        let decoded = AuthFastMessage::decode(&Bytes::copy_from_slice(&bytes));
        assert_eq!(decoded, Err(DatagramError::Kind { kind: 4 }));
        bytes[15] = 9;
        let decoded = AuthFastMessage::decode(&Bytes::copy_from_slice(&bytes));
        assert_eq!(decoded, Err(DatagramError::State { state: 9 }));
    }
}
