//! The packets that the leader and its learners exchange on the quorum port.
//!
//! Packets have no length prefix. SNAP is followed by a serialized snapshot (see
//! [`crate::storage::snapshot`]). Source: `zookeeper.jute`, module
//! `org.apache.zookeeper.server.quorum`; `Leader`, `Learner`.

use alloc::vec::Vec;
use bytes::Bytes;

use super::frame::FrameBuffer;
use super::jute::{JuteError, Reader, Writer};
use super::message::{INLINE_LEN, Message, OwnBytes};
use crate::limits::{COPY_OUT_MAX, JUTE_MAX_BUFFER_PEER, QUORUM_PACKET_MAX, ZERO_COPY_BYTES_MIN};
use crate::txn::Id;
use crate::types::{Epoch, ServerId, SessionId, Xid, Zxid};

/// The protocol version sent in LEADERINFO and LearnerInfo.
pub const PROTOCOL_VERSION: i32 = 0x1_0000;
/// The length of a packet's type and zxid, in bytes.
const HEADER_LEN: usize = 12;
/// The bytes after the header of a packet whose payload and identities are null.
const NULL_FIELDS: [u8; 8] = [0xff; 8];

wire_enum! {
    /// The type of a quorum packet.
    PacketKind {
        /// A client's write or sync, forwarded by a learner to the leader.
        Request = 1,
        /// A transaction that the leader asks its followers to log.
        Proposal = 2,
        /// A follower's acknowledgement that all proposals up to a zxid are durable.
        Ack = 3,
        /// The leader's instruction to followers to apply a proposal.
        Commit = 4,
        /// The leader's heartbeat, or a learner's reply.
        Ping = 5,
        /// A learner's query whether a session is valid, or the leader's reply.
        Revalidate = 6,
        /// The leader's reply to a learner's oldest pending sync request.
        Sync = 7,
        /// A committed transaction, sent to observers.
        Inform = 8,
        /// The commit of a reconfiguration, sent to followers.
        CommitAndActivate = 9,
        /// Marks the end of the epoch's initial history.
        NewLeader = 10,
        /// The first packet that a follower sends to the leader.
        FollowerInfo = 11,
        /// Allows a learner to start serving clients.
        UpToDate = 12,
        /// Starts a synchronization in which the learner receives its missing transactions.
        Diff = 13,
        /// Starts a synchronization in which the learner truncates its log to a zxid.
        Trunc = 14,
        /// Starts a synchronization in which the learner receives a snapshot.
        Snap = 15,
        /// The first packet that an observer sends to the leader.
        ObserverInfo = 16,
        /// The leader's proposal of a new epoch.
        LeaderInfo = 17,
        /// A learner's acceptance of the new epoch.
        AckEpoch = 18,
        /// A committed reconfiguration, sent to observers.
        InformAndActivate = 19,
    }
}

/// A packet on the quorum port.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct QuorumPacket {
    /// The packet type.
    pub kind: PacketKind,
    /// The packet's zxid, or [`QuorumPacket::NO_ZXID`] for types that have none.
    pub zxid: Zxid,
    /// The payload. A null buffer is distinct from an empty one.
    pub data: Option<Bytes>,
    /// The client's identities in a REQUEST; null in other packets.
    pub auth: Option<Vec<Id>>,
}

/// An error from decoding a quorum packet.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum QuorumError {
    /// The packet type is unknown.
    #[error("unknown quorum packet type {kind}")]
    UnknownKind {
        /// The unknown type.
        kind: i32,
    },
    /// The number of identities is negative or too large.
    #[error("invalid number of auth ids {count}: the maximum is {max}")]
    UnreasonableIds {
        /// The declared number of identities.
        count: i32,
        /// The maximum allowed number.
        max: usize,
    },
    /// The packet exceeds the size limit.
    #[error("packet too large: at least {length} bytes, the maximum is {max}")]
    TooLong {
        /// A lower bound on the packet's length.
        length: usize,
        /// The maximum allowed length.
        max: usize,
    },
    /// The packet or its payload is malformed.
    #[error("malformed quorum packet: {0}")]
    Malformed(#[from] JuteError),
    /// The packet lacks a required payload.
    #[error("packet is missing its payload")]
    NoData,
    /// An epoch is out of range.
    #[error("invalid epoch in packet: {epoch}")]
    BadEpoch {
        /// The invalid epoch.
        epoch: i32,
    },
    /// The length of a PING payload is not a multiple of the entry size.
    #[error("invalid PING payload length: {length} bytes")]
    BadPing {
        /// The payload's length in bytes.
        length: usize,
    },
}

impl QuorumPacket {
    /// The zxid -1, used by the packets that have none: REQUEST, REVALIDATE and UPTODATE.
    pub const NO_ZXID: Zxid = Zxid(u64::MAX);

    /// Creates a packet without identities, as used for every type except REQUEST.
    pub fn new(kind: PacketKind, zxid: Zxid, data: Option<Bytes>) -> QuorumPacket {
        QuorumPacket { kind, zxid, data, auth: None }
    }

    /// Returns the payload.
    ///
    /// # Errors
    /// `NoData` if the payload is null.
    pub fn require_data(&self) -> Result<Bytes, QuorumError> {
        self.data.clone().ok_or(QuorumError::NoData)
    }

    /// Encodes the packet.
    pub fn encode(&self) -> Bytes {
        self.to_message().into_bytes()
    }

    /// Encodes the packet as a [`Message`], without copying a large payload.
    pub fn to_message(&self) -> Message {
        let copies_data = self.data.as_ref().is_some_and(|data| data.len() < ZERO_COPY_BYTES_MIN);
        if !copies_data && self.auth.is_none() {
            return self.to_inline_message();
        }

        let ids: usize = self.auth.iter().flatten().map(Id::encoded_len).sum();
        let mut out = Writer::with_capacity(20 + Writer::capacity_for(self.data.as_ref()) + ids);
        out.int(self.kind.to_wire());
        out.long(self.zxid.to_wire());
        out.shared_buffer(self.data.as_ref());
        match &self.auth {
            Some(ids) => out.vector(ids, |out, id| id.write(out)),
            None => out.int(-1),
        }
        out.into_message()
    }

    /// Encodes a packet without identities, sharing its payload.
    fn to_inline_message(&self) -> Message {
        let length = |data: &Bytes| i32::try_from(data.len()).expect("length fits in an i32");
        let mut own = [0xff; INLINE_LEN];
        own[..4].copy_from_slice(&self.kind.to_wire().to_be_bytes());
        own[4..12].copy_from_slice(&self.zxid.to_wire().to_be_bytes());
        own[12..16].copy_from_slice(&self.data.as_ref().map_or(-1, length).to_be_bytes());
        Message { own: OwnBytes::Inline(own), shared: self.data.clone().map(|data| (16, data)) }
    }

    /// Decodes the next packet from `buffer`, or returns `None` if it is incomplete.
    ///
    /// # Errors
    /// [`QuorumError`] if the packet is invalid. The connection must then be closed.
    pub fn decode(buffer: &mut FrameBuffer) -> Result<Option<QuorumPacket>, QuorumError> {
        QuorumPacket::decode_within(buffer, QUORUM_PACKET_MAX)
    }

    /// Decodes the next packet like [`QuorumPacket::decode`], with a size limit of `max` bytes.
    ///
    /// # Errors
    /// [`QuorumError`] if the packet is invalid. The connection must then be closed.
    pub(crate) fn decode_within(
        buffer: &mut FrameBuffer,
        max: usize,
    ) -> Result<Option<QuorumPacket>, QuorumError> {
        let Some(kind) = read_i32_at(buffer.peek(), 0) else { return Ok(None) };
        let kind = PacketKind::from_wire(kind).ok_or(QuorumError::UnknownKind { kind })?;
        if let Some((_, zxid)) = QuorumPacket::peek_header(buffer)
            && buffer.peek()[HEADER_LEN..].first_chunk() == Some(&NULL_FIELDS)
            && max >= INLINE_LEN
        {
            // Most packets are ACK and COMMIT, which have only a header.
            buffer.skip(INLINE_LEN);
            return Ok(Some(QuorumPacket::new(kind, zxid, None)));
        }

        let Some(length) = packet_len(buffer.peek(), max)? else {
            make_room_for_packet(buffer);
            return Ok(None);
        };
        // The tree may keep a slice of a large packet.
        let bytes =
            if length > COPY_OUT_MAX { buffer.take_owned(length) } else { buffer.take(length) };
        let mut input = Reader::new(bytes, JUTE_MAX_BUFFER_PEER);
        input.int()?;
        Ok(Some(QuorumPacket {
            kind,
            zxid: Zxid::from_wire(input.long()?),
            data: input.buffer()?,
            auth: input.vector(Id::LEN_MIN, Id::read)?,
        }))
    }

    /// Discards the next packet, whatever its type. Returns false if it is incomplete.
    ///
    /// # Errors
    /// [`QuorumError`] if a length is invalid. The connection must then be closed.
    pub(crate) fn skip(buffer: &mut FrameBuffer, max: usize) -> Result<bool, QuorumError> {
        Ok(packet_len(buffer.peek(), max)?.map(|length| buffer.skip(length)).is_some())
    }

    /// Returns how many bytes of `chunk` complete the packet that has begun in `buffer`. Returns
    /// `None` if it remains incomplete, or is invalid.
    pub(crate) fn remaining_len(buffer: &FrameBuffer, chunk: &[u8]) -> Option<usize> {
        let read_joined = |offset| {
            let mut bytes = buffer.peek().iter().chain(chunk).skip(offset).copied();
            Some(i32::from_be_bytes([bytes.next()?, bytes.next()?, bytes.next()?, bytes.next()?]))
        };
        let len = declared_len(read_joined, QUORUM_PACKET_MAX).ok()??;
        len.checked_sub(buffer.len()).filter(|remaining| (1..=chunk.len()).contains(remaining))
    }

    /// Returns the length of the first `count` packets, unless one is incomplete or invalid.
    pub(crate) fn len_of_first(chunk: &[u8], count: usize) -> Option<usize> {
        let mut end = 0;
        for _ in 0..count {
            end += packet_len(&chunk[end..], QUORUM_PACKET_MAX).ok()??;
        }
        Some(end)
    }

    /// Returns the type and zxid of the next packet without consuming it.
    pub(crate) fn peek_header(buffer: &FrameBuffer) -> Option<(i32, Zxid)> {
        let zxid = buffer.peek().get(4..)?.first_chunk::<8>()?;
        Some((read_i32_at(buffer.peek(), 0)?, Zxid(u64::from_be_bytes(*zxid))))
    }
}

/// Lets a large packet arrive in one allocation of its size, so that it is copied only once.
fn make_room_for_packet(buffer: &mut FrameBuffer) {
    /// The room for the other fields, which is enough for a few identities.
    const FIELDS_LEN: usize = 256;

    let data_len = read_i32_at(buffer.peek(), HEADER_LEN).and_then(|it| usize::try_from(it).ok());
    if let Some(len) = data_len.filter(|len| *len > COPY_OUT_MAX) {
        buffer.gather(len + FIELDS_LEN);
    }
}

/// Returns the length of the first packet in `bytes`, or `None` if it is incomplete. Reads only the
/// length fields, so that calling it for every chunk of a large packet is cheap.
fn packet_len(bytes: &[u8], max: usize) -> Result<Option<usize>, QuorumError> {
    let len = declared_len(|offset| read_i32_at(bytes, offset), max)?;
    Ok(len.filter(|len| *len <= bytes.len()))
}

/// Returns the length of a packet, or `None` if one of its length fields has not arrived. `read`
/// returns the field at an offset.
fn declared_len(
    read: impl Fn(usize) -> Option<i32>,
    max: usize,
) -> Result<Option<usize>, QuorumError> {
    let field_end = |start| match field_end(start, read(start))? {
        Some(end) if end > max => Err(QuorumError::TooLong { length: end, max }),
        end => Ok(end),
    };
    let Some(mut end) = field_end(HEADER_LEN)? else { return Ok(None) };
    let Some(count) = read(end) else { return Ok(None) };
    end += 4;

    // ZooKeeper does not limit the identities of a client, so only the packet's size does.
    let ids_max = max / Id::LEN_MIN;
    let unreasonable = QuorumError::UnreasonableIds { count, max: ids_max };
    let count = match count {
        -1 => 0,
        n => usize::try_from(n).map_err(|_| unreasonable)?,
    };
    if count > ids_max {
        return Err(unreasonable);
    }

    for _ in 0..2 * count {
        match field_end(end)? {
            Some(next) => end = next,
            None => return Ok(None),
        }
    }
    Ok(Some(end))
}

/// Returns the end offset of the buffer or string at `start`, if its `length` has arrived.
fn field_end(start: usize, length: Option<i32>) -> Result<Option<usize>, JuteError> {
    let Some(length) = length else { return Ok(None) };
    let max = JUTE_MAX_BUFFER_PEER;
    let field_len = match length {
        -1 => 0,
        n => usize::try_from(n)
            .ok()
            .filter(|n| *n <= max)
            .ok_or(JuteError::UnreasonableLength { offset: start, length, max })?,
    };
    Ok(Some(start + 4 + field_len))
}

fn read_i32_at(bytes: &[u8], offset: usize) -> Option<i32> {
    bytes.get(offset..)?.first_chunk::<4>().map(|raw| i32::from_be_bytes(*raw))
}

/// The payload of FOLLOWERINFO and OBSERVERINFO.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct LearnerInfo {
    /// The learner's server id.
    pub sid: ServerId,
    /// The learner's [`PROTOCOL_VERSION`], or 1 if an old learner omitted it.
    pub protocol_version: i32,
    /// The version of the learner's configuration, or 0 if an old learner omitted it.
    pub config_version: i64,
}

impl LearnerInfo {
    /// Encodes the payload in its full 20-byte form.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(20);
        out.long(self.sid.0);
        out.int(self.protocol_version);
        out.long(self.config_version);
        out.finish()
    }

    /// Decodes the payload, including the 8-byte and 12-byte forms of old learners.
    ///
    /// # Errors
    /// `Malformed` if the payload is shorter than 8 bytes.
    pub fn decode(data: Bytes) -> Result<LearnerInfo, QuorumError> {
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        let sid = ServerId(input.long()?);
        let protocol_version = if input.remaining() >= 4 { input.int()? } else { 1 };
        let config_version = if input.remaining() >= 8 { input.long()? } else { 0 };
        Ok(LearnerInfo { sid, protocol_version, config_version })
    }
}

/// The payload of LEADERINFO.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct LeaderInfo {
    /// The leader's [`PROTOCOL_VERSION`].
    pub protocol_version: i32,
}

impl LeaderInfo {
    /// Encodes the payload.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(4);
        out.int(self.protocol_version);
        out.finish()
    }

    /// Decodes the payload.
    ///
    /// # Errors
    /// `Malformed` if the payload is too short.
    pub fn decode(data: Bytes) -> Result<LeaderInfo, QuorumError> {
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        Ok(LeaderInfo { protocol_version: input.int()? })
    }
}

/// The payload of ACKEPOCH.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct AckEpoch {
    /// The learner's currentEpoch; `None` (-1 on the wire) if it had already accepted the new epoch
    /// and must not be counted.
    pub current_epoch: Option<Epoch>,
}

impl AckEpoch {
    /// Encodes the payload.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(4);
        out.int(self.current_epoch.map_or(-1, |epoch| epoch.0 as i32));
        out.finish()
    }

    /// Decodes the payload.
    ///
    /// # Errors
    /// `Malformed` if the payload is too short, or `BadEpoch` if the epoch is below -1.
    pub fn decode(data: Bytes) -> Result<AckEpoch, QuorumError> {
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        let epoch = input.int()?;
        let current_epoch = match epoch {
            -1 => None,
            n => Some(Epoch(u32::try_from(n).map_err(|_| QuorumError::BadEpoch { epoch })?)),
        };
        Ok(AckEpoch { current_epoch })
    }
}

/// The payload of a learner's PING: the sessions touched since the previous one.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct PingData {
    /// The touched sessions with their timeouts in ms.
    pub touched: Vec<(SessionId, i32)>,
}

impl PingData {
    /// Encodes the payload, which is empty rather than null if no session was touched.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(12 * self.touched.len());
        for (session, timeout_ms) in &self.touched {
            out.long(session.0);
            out.int(*timeout_ms);
        }
        out.finish()
    }

    /// Decodes the payload.
    ///
    /// # Errors
    /// `BadPing` if the length is not a multiple of the entry size.
    pub fn decode(data: Bytes) -> Result<PingData, QuorumError> {
        let length = data.len();
        if !length.is_multiple_of(12) {
            return Err(QuorumError::BadPing { length });
        }
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        let mut touched = Vec::with_capacity(length / 12);
        for _ in 0..length / 12 {
            touched.push((SessionId(input.long()?), input.int()?));
        }
        Ok(PingData { touched })
    }
}

/// The payload of a learner's REVALIDATE, sent when a client resumes a session.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct RevalidateRequest {
    /// The session id.
    pub session: SessionId,
    /// The renegotiated session timeout, in ms.
    pub timeout_ms: i32,
}

impl RevalidateRequest {
    /// Encodes the payload.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(12);
        out.long(self.session.0);
        out.int(self.timeout_ms);
        out.finish()
    }

    /// Decodes the payload.
    ///
    /// # Errors
    /// `Malformed` if the payload is too short.
    pub fn decode(data: Bytes) -> Result<RevalidateRequest, QuorumError> {
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        Ok(RevalidateRequest { session: SessionId(input.long()?), timeout_ms: input.int()? })
    }
}

/// The payload of the leader's reply to REVALIDATE.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct RevalidateReply {
    /// The session id.
    pub session: SessionId,
    /// Whether the session is still valid.
    pub valid: bool,
}

impl RevalidateReply {
    /// Encodes the payload.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(9);
        out.long(self.session.0);
        out.boolean(self.valid);
        out.finish()
    }

    /// Decodes the payload.
    ///
    /// # Errors
    /// `Malformed` if the payload is too short.
    pub fn decode(data: Bytes) -> Result<RevalidateReply, QuorumError> {
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        Ok(RevalidateReply { session: SessionId(input.long()?), valid: input.boolean()? })
    }
}

/// The payload of REQUEST, a write or sync that a learner forwards for a client.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct RequestData {
    /// The client's session id.
    pub session: SessionId,
    /// The client's xid for the request.
    pub cxid: Xid,
    /// The opcode, see [`super::client::OpCode`].
    pub op: i32,
    /// The request body as the client sent it, without the header.
    pub body: Bytes,
}

impl RequestData {
    /// Encodes the payload.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(16 + Writer::capacity_for(Some(&self.body)));
        self.write(&mut out);
        out.finish()
    }

    /// Encodes the whole REQUEST packet, without copying a large body.
    pub(crate) fn to_message(&self, auth: &[Id]) -> Message {
        let ids: usize = auth.iter().map(Id::encoded_len).sum();
        let mut out = Writer::with_capacity(36 + Writer::capacity_for(Some(&self.body)) + ids);
        out.int(PacketKind::Request.to_wire());
        out.long(QuorumPacket::NO_ZXID.to_wire());
        out.length(16 + self.body.len());
        self.write(&mut out);
        out.vector(auth, |out, id| id.write(out));
        out.into_message()
    }

    fn write(&self, out: &mut Writer) {
        out.long(self.session.0);
        out.int(self.cxid.0);
        out.int(self.op);
        out.shared_raw(&self.body);
    }

    /// Decodes the payload.
    ///
    /// # Errors
    /// `Malformed` if the payload is too short.
    pub fn decode(data: Bytes) -> Result<RequestData, QuorumError> {
        let mut input = Reader::new(data, JUTE_MAX_BUFFER_PEER);
        Ok(RequestData {
            session: SessionId(input.long()?),
            cxid: Xid(input.int()?),
            op: input.int()?,
            body: input.rest(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::frame::tests::buffer;

    #[test]
    fn shares_large_payloads_and_copies_small_ones() {
        let shared_of = |data: &Bytes| {
            let packet = QuorumPacket::new(PacketKind::Proposal, Zxid(1), Some(data.clone()));
            let (message, mut buffer) = (packet.to_message(), FrameBuffer::default());
            buffer.push(message.clone().into_bytes());
            assert_eq!(QuorumPacket::decode(&mut buffer), Ok(Some(packet)));
            message.parts().1.map(|shared| shared.as_ptr())
        };
        let much = Bytes::from_static(&[7; crate::limits::ZERO_COPY_BYTES_MIN]);
        assert_eq!(shared_of(&much), Some(much.as_ptr()));
        assert_eq!(shared_of(&much.slice(1..)), None);
    }

    #[test]
    fn rejects_packet_at_first_invalid_field() {
        let kind = QuorumPacket::decode(&mut buffer(&[0, 0, 0, 20]));
        assert_eq!(kind, Err(QuorumError::UnknownKind { kind: 20 }));

        let good = QuorumPacket::new(PacketKind::Ack, Zxid(1), Some(Bytes::new())).encode();
        let mut long = good[..16].to_vec();
        long[12] = 0x7f;
        let length = QuorumPacket::decode(&mut buffer(&long));
        assert!(matches!(
            length,
            Err(QuorumError::Malformed(JuteError::UnreasonableLength { offset: 12, .. }))
        ));

        let mut too_many = good.to_vec();
        too_many[16] = 0x7f;
        let ids = QuorumPacket::decode(&mut buffer(&too_many));
        assert!(matches!(ids, Err(QuorumError::UnreasonableIds { count: 0x7fff_ffff, .. })));
    }

    #[test]
    fn decodes_short_learner_info() {
        let full = LearnerInfo { sid: ServerId(4), protocol_version: 0x1_0000, config_version: 9 };
        let data = full.encode();
        assert_eq!(data.len(), 20);
        let no_config = LearnerInfo { config_version: 0, ..full };
        assert_eq!(LearnerInfo::decode(data.slice(..12)), Ok(no_config));
        let no_version = LearnerInfo { protocol_version: 1, ..no_config };
        assert_eq!(LearnerInfo::decode(data.slice(..8)), Ok(no_version));
        assert!(LearnerInfo::decode(data.slice(..7)).is_err());
    }

    #[test]
    fn encodes_already_accepted_epoch_as_minus_one() {
        assert_eq!(AckEpoch { current_epoch: None }.encode(), [0xff; 4][..]);
        let negative = AckEpoch::decode(Bytes::from_static(&[0xff, 0xff, 0xff, 0xfe]));
        assert_eq!(negative, Err(QuorumError::BadEpoch { epoch: -2 }));
    }
}
