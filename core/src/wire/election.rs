//! The messages of the election port: the initial message and notifications.
//!
//! Source: `QuorumCnxManager.InitialMessage`, `FastLeaderElection.buildMsg` and its receiver.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use bytes::Bytes;

use super::frame::{FrameBuffer, FrameError};
use super::jute::{JuteError, Reader, Writer};
use crate::config::{HostPort, ServerEntry};
use crate::limits::{ELECTION_ADDR_MAX, NOTIFICATION_MAX};
use crate::types::{ElectionEpoch, Epoch, ServerId, Zxid};

wire_enum! {
    /// The state that a server reports in a notification.
    PeerState {
        /// The server is electing a leader.
        Looking = 0,
        /// The server follows a leader.
        Following = 1,
        /// The server is the leader.
        Leading = 2,
        /// The server follows a leader without voting.
        Observing = 3,
    }
}

/// A vote for a candidate, with the values by which candidates are ranked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Vote {
    /// The candidate's server id.
    pub leader: ServerId,
    /// The candidate's last logged zxid.
    pub zxid: Zxid,
    /// The election round in which the vote was cast.
    pub election_epoch: ElectionEpoch,
    /// The candidate's currentEpoch.
    pub peer_epoch: Epoch,
}

impl Vote {
    /// The placeholder candidate in the votes of non-voters.
    pub const NO_CANDIDATE: ServerId = ServerId(i64::MIN);

    /// Returns the vote that an observer sends while LOOKING. On the wire its candidate, zxid and
    /// epoch are `i64::MIN`; here the epoch is 0, because epochs are unsigned.
    pub const fn without_candidate(round: ElectionEpoch) -> Vote {
        Vote {
            leader: Vote::NO_CANDIDATE,
            zxid: Zxid::from_wire(i64::MIN),
            election_epoch: round,
            peer_epoch: Epoch(0),
        }
    }
}

/// An error from decoding a message on the election port.
#[derive(Clone, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum ElectionError {
    /// The initial message has an unknown protocol version.
    #[error("unsupported election protocol version {version}")]
    UnknownVersion {
        /// The unknown version.
        version: i64,
    },
    /// The length of the initial message's address list is out of range.
    #[error("invalid address list length {length}: the maximum is {max}")]
    BadAddressLength {
        /// The declared length.
        length: i32,
        /// The maximum allowed length.
        max: usize,
    },
    /// An address is not `host:port`.
    #[error("invalid election address {address:?}")]
    BadAddress {
        /// The invalid address.
        address: String,
    },
    /// The stream has an invalid frame length.
    #[error(transparent)]
    Frame(#[from] FrameError),
    /// A notification is malformed.
    #[error("malformed election notification: {0}")]
    Malformed(#[from] JuteError),
    /// A notification has an unknown peer state.
    #[error("unknown peer state in notification: {state}")]
    BadState {
        /// The unknown state.
        state: i32,
    },
    /// A candidate's epoch is out of range.
    #[error("invalid peer epoch in notification: {epoch}")]
    BadEpoch {
        /// The invalid epoch.
        epoch: i64,
    },
}

/// The first message from the server that opened the connection. It has no length prefix.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum InitialMessage {
    /// The format before 3.5, with only the server id.
    Sid {
        /// The sender's server id.
        sid: ServerId,
    },
    /// The format with one address.
    V1 {
        /// The sender's server id.
        sid: ServerId,
        /// The sender's election address.
        address: HostPort,
    },
    /// The format with multiple addresses.
    V2 {
        /// The sender's server id.
        sid: ServerId,
        /// The sender's election addresses.
        addresses: Vec<HostPort>,
    },
}

impl InitialMessage {
    /// The protocol version of the single-address format.
    pub(crate) const VERSION_1: i64 = -65536;
    /// The protocol version of the multi-address format.
    pub(crate) const VERSION_2: i64 = -65535;

    /// Creates the initial message for a server. Servers before 3.6 understand it only if the entry
    /// has a single address.
    pub fn of(sid: ServerId, entry: &ServerEntry) -> InitialMessage {
        if entry.more.is_empty() {
            return InitialMessage::V1 { sid, address: entry.election.clone() };
        }
        InitialMessage::V2 { sid, addresses: entry.election_addrs().cloned().collect() }
    }

    /// Returns the sender's server id.
    pub fn sid(&self) -> ServerId {
        match self {
            InitialMessage::Sid { sid }
            | InitialMessage::V1 { sid, .. }
            | InitialMessage::V2 { sid, .. } => *sid,
        }
    }

    /// Returns the election addresses that the sender advertises.
    pub fn addresses(&self) -> &[HostPort] {
        match self {
            InitialMessage::Sid { .. } => &[],
            InitialMessage::V1 { address, .. } => core::slice::from_ref(address),
            InitialMessage::V2 { addresses, .. } => addresses,
        }
    }

    /// Encodes the message.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(64);
        match self {
            InitialMessage::Sid { .. } => {}
            InitialMessage::V1 { .. } => out.long(InitialMessage::VERSION_1),
            InitialMessage::V2 { .. } => out.long(InitialMessage::VERSION_2),
        }
        out.long(self.sid().0);
        match self {
            InitialMessage::Sid { .. } => {}
            InitialMessage::V1 { .. } | InitialMessage::V2 { .. } => {
                let addresses: Vec<_> = self.addresses().iter().map(HostPort::to_string).collect();
                out.ustring(&addresses.join("|"));
            }
        }
        out.finish()
    }

    /// Decodes the initial message from `buffer`, or returns `None` if it is incomplete.
    ///
    /// # Errors
    /// [`ElectionError`] if the message is invalid. The connection must then be closed.
    pub fn decode(buffer: &mut FrameBuffer) -> Result<Option<InitialMessage>, ElectionError> {
        let Some(first) = buffer.peek().first_chunk::<8>() else { return Ok(None) };
        let version = i64::from_be_bytes(*first);
        if version >= 0 {
            buffer.take(8);
            return Ok(Some(InitialMessage::Sid { sid: ServerId(version) }));
        }
        if version != InitialMessage::VERSION_1 && version != InitialMessage::VERSION_2 {
            return Err(ElectionError::UnknownVersion { version });
        }

        let Some(head) = buffer.peek().first_chunk::<20>() else { return Ok(None) };
        let length = i32::from_be_bytes([head[16], head[17], head[18], head[19]]);
        let bad_length = ElectionError::BadAddressLength { length, max: ELECTION_ADDR_MAX };
        let Some(addr_len) = usize::try_from(length).ok().filter(|n| ADDR_LENS.contains(n)) else {
            return Err(bad_length);
        };
        if buffer.len() < 20 + addr_len {
            return Ok(None);
        }

        let mut input = Reader::new(buffer.take(20 + addr_len), ELECTION_ADDR_MAX);
        input.long()?;
        let sid = ServerId(input.long()?);
        let text = input.text()?;
        if version == InitialMessage::VERSION_1 {
            return Ok(Some(InitialMessage::V1 { sid, address: parse_address(&text)? }));
        }
        let addresses = text.split('|').map(parse_address).collect::<Result<_, _>>()?;
        Ok(Some(InitialMessage::V2 { sid, addresses }))
    }
}

/// The valid lengths of the address list.
const ADDR_LENS: core::ops::RangeInclusive<usize> = 1..=ELECTION_ADDR_MAX;

fn parse_address(text: &str) -> Result<HostPort, ElectionError> {
    let bad = || ElectionError::BadAddress { address: String::from(text) };
    let (host, port) = text.rsplit_once(':').ok_or_else(bad)?;
    let port = port.parse::<u16>().map_err(|_| bad())?;
    let bare = host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host);
    if bare.is_empty() {
        return Err(bad());
    }
    Ok(HostPort { host: String::from(bare), port })
}

/// An election message with the sender's state and vote.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Notification {
    /// The sender's state.
    pub state: PeerState,
    /// The sender's vote.
    pub vote: Vote,
    /// The sender's format version: 0 before 3.4.6, currently 2. Encoding always uses
    /// [`Notification::VERSION`].
    pub version: i32,
    /// The sender's configuration as text, as in `/zookeeper/config`; empty from old servers.
    pub config: Bytes,
    /// The proposed configuration that the sender has seen, or empty. This is an extension after
    /// the standard fields, which only revisions 1 to 3 send and use.
    pub next: Bytes,
}

impl Notification {
    /// The format version that this server sends.
    pub const VERSION: i32 = 2;
    /// The minimum length of a notification, in bytes. Shorter frames are ignored.
    pub(crate) const LEN_MIN: usize = 28;

    /// Creates a notification in the current format.
    pub fn new(state: PeerState, vote: Vote, config: Bytes) -> Notification {
        Notification { state, vote, version: Notification::VERSION, config, next: Bytes::new() }
    }

    /// Encodes the notification as a length-prefixed frame, in format [`Notification::VERSION`].
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::frame(48 + self.config.len() + self.next.len());
        out.int(self.state.to_wire());
        out.long(self.vote.leader.0);
        out.long(self.vote.zxid.to_wire());
        out.long(self.vote.election_epoch.0 as i64);
        let no_candidate = self.vote.leader == Vote::NO_CANDIDATE;
        out.long(if no_candidate { i64::MIN } else { i64::from(self.vote.peer_epoch.0) });

        out.int(Notification::VERSION);
        out.buffer(Some(&self.config));
        if !self.next.is_empty() {
            out.buffer(Some(&self.next));
        }
        out.finish_frame()
    }

    /// Decodes the next notification, skipping frames that are too short. Returns `None` if it is
    /// incomplete.
    ///
    /// # Errors
    /// After `Frame` the connection must be closed. After any other error, decoding can continue.
    pub fn decode(buffer: &mut FrameBuffer) -> Result<Option<Notification>, ElectionError> {
        while let Some(frame) = buffer.next_frame(NOTIFICATION_MAX)? {
            if frame.len() >= Notification::LEN_MIN {
                return Notification::decode_payload(frame).map(Some);
            }
        }
        Ok(None)
    }

    /// Decodes a notification of any format version, which is inferred from the length.
    ///
    /// ZooKeeper sends the epoch -1 when it has no data, and after a reconfiguration has
    /// designated a leader. It is read as 0.
    fn decode_payload(frame: Bytes) -> Result<Notification, ElectionError> {
        let frame_len = frame.len();
        let mut input = Reader::new(frame, NOTIFICATION_MAX);
        let state = input.int()?;
        let state = PeerState::from_wire(state).ok_or(ElectionError::BadState { state })?;

        let leader = ServerId(input.long()?);
        let zxid = Zxid::from_wire(input.long()?);
        let election_epoch = ElectionEpoch(input.long()? as u64);
        let epoch = if frame_len < 36 { zxid.to_wire() >> 32 } else { input.long()? };
        let peer_epoch = peer_epoch(leader, epoch)?;

        let version = if frame_len < 44 { 0 } else { input.int()? };
        let config = if version > 1 { input.buffer()?.unwrap_or_default() } else { Bytes::new() };
        // Ignore trailing bytes that are not a valid extension.
        let next = if version > 1 { input.buffer().ok().flatten() } else { None };
        let vote = Vote { leader, zxid, election_epoch, peer_epoch };
        Ok(Notification { state, vote, version, config, next: next.unwrap_or_default() })
    }
}

/// Validates a candidate's epoch. It is 0 if negative or if there is no candidate, as in
/// [`Vote::without_candidate`].
fn peer_epoch(leader: ServerId, epoch: i64) -> Result<Epoch, ElectionError> {
    if leader == Vote::NO_CANDIDATE || epoch < 0 {
        return Ok(Epoch(0));
    }
    let number = u32::try_from(epoch).map_err(|_| ElectionError::BadEpoch { epoch })?;
    Ok(Epoch(number))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::frame::tests::buffer;

    fn frame(payload: &[u8]) -> FrameBuffer {
        let mut out = Writer::frame(payload.len());
        out.raw(payload);
        buffer(&out.finish_frame())
    }

    const VOTE: Vote = Vote {
        leader: ServerId(3),
        zxid: Zxid(0x2_0000_0005),
        election_epoch: ElectionEpoch(4),
        peer_epoch: Epoch(7),
    };

    #[test]
    fn old_notifications_lack_fields() {
        let config = Bytes::from_static(b"version=0");
        let sent = Notification::new(PeerState::Looking, VOTE, config);
        let payload = sent.encode().slice(4..);
        let taken = |bytes: &[u8]| {
            Notification::decode(&mut frame(bytes))
                .map(|taken| taken.expect("frame is long enough"))
        };
        assert_eq!(taken(&payload), Ok(sent.clone()));

        let unversioned = Notification { version: 0, config: Bytes::new(), ..sent.clone() };
        assert_eq!(taken(&payload[..40]), Ok(unversioned.clone()));
        let vote = Vote { peer_epoch: Epoch(2), ..VOTE };
        assert_eq!(taken(&payload[..28]), Ok(Notification { vote, ..unversioned.clone() }));
        let mut version_1 = payload.to_vec();
        version_1[39] = 1;
        assert_eq!(taken(&version_1), Ok(Notification { version: 1, ..unversioned }));
        assert_eq!(Notification::decode(&mut frame(&payload[..27])), Ok(None));
    }

    #[test]
    fn observer_vote_ignores_epoch() {
        let vote = Vote::without_candidate(ElectionEpoch(4));
        let sent = Notification::new(PeerState::Observing, vote, Bytes::new());
        let mut payload = sent.encode().slice(4..).to_vec();
        assert_eq!(payload[28..36], i64::MIN.to_be_bytes());
        for epoch in [i64::MIN, 0, 2] {
            payload[28..36].copy_from_slice(&epoch.to_be_bytes());
            assert_eq!(Notification::decode(&mut frame(&payload)), Ok(Some(sent.clone())));
        }
    }

    #[test]
    fn proposed_config_follows_standard_fields() {
        let config = Bytes::from_static(b"version=0");
        let without = Notification::new(PeerState::Looking, VOTE, config);
        let with = Notification { next: Bytes::from_static(b"version=7"), ..without.clone() };
        let (bytes, more) = (without.encode(), with.encode());
        assert_eq!(more[4..bytes.len()], bytes[4..]);
        assert_eq!(Notification::decode(&mut buffer(&more)), Ok(Some(with)));
        let strange = [&bytes[4..], &[9, 9]].concat();
        assert_eq!(Notification::decode(&mut frame(&strange)), Ok(Some(without)));
    }

    #[test]
    fn decoding_continues_after_bad_notification() {
        let good = Notification::new(PeerState::Leading, VOTE, Bytes::new());
        let mut bytes = good.encode().to_vec();
        bytes[7] = 9;
        let mut buffer = buffer(&[&bytes[..], &good.encode()].concat());
        let state = Notification::decode(&mut buffer);
        assert_eq!(state, Err(ElectionError::BadState { state: 9 }));
        assert_eq!(Notification::decode(&mut buffer), Ok(Some(good)));
    }

    #[test]
    fn rejects_invalid_initial_messages() {
        let version = InitialMessage::decode(&mut buffer(&[0xff; 8]));
        assert_eq!(version, Err(ElectionError::UnknownVersion { version: -1 }));

        let address = HostPort { host: String::from("127.0.0.1"), port: 23381 };
        let good = InitialMessage::V1 { sid: ServerId(1), address }.encode();
        assert_eq!(good.len(), 35);
        let mut long = good[..20].to_vec();
        long[18..].copy_from_slice(&2049_u16.to_be_bytes());
        let length = InitialMessage::decode(&mut buffer(&long));
        assert_eq!(length, Err(ElectionError::BadAddressLength { length: 2049, max: 2048 }));

        let mut no_port = good.to_vec();
        no_port[29] = b'.';
        let address = InitialMessage::decode(&mut buffer(&no_port));
        let text = String::from("127.0.0.1.23381");
        assert_eq!(address, Err(ElectionError::BadAddress { address: text }));
    }
}
