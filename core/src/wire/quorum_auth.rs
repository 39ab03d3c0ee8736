//! The packets that carry SASL tokens between servers, on the quorum and election ports.
//!
//! Source: `QuorumAuthPacket` in `zookeeper.jute`; `QuorumAuth`.

use bytes::{Buf, Bytes};

use super::frame::FrameBuffer;
use super::jute::Writer;

/// The magic number that distinguishes an auth packet from notifications and quorum packets.
const MAGIC: i64 = 0x5f24_3501_3501_edcc;
/// The size of the header: magic number, status and token length.
const HEADER_LEN: usize = 16;
/// The maximum size of a DIGEST-MD5 token, in bytes (RFC 2831, section 2.1.2).
pub(crate) const TOKEN_LEN_MAX: usize = 4096;

wire_enum! {
    /// The status of a SASL exchange.
    AuthStatus {
        /// The sender expects a response.
        InProgress = 0,
        /// Authentication succeeded.
        Success = 1,
        /// Authentication failed.
        Error = -1,
    }
}

/// One step of a SASL exchange. It has no length prefix.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct QuorumAuthPacket {
    /// The status of the exchange.
    pub status: AuthStatus,
    /// The SASL token.
    pub token: Bytes,
}

/// An error from decoding an auth packet.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum AuthPacketError {
    /// The input does not start with the magic number.
    #[error("the peer did not start SASL authentication")]
    NoMagic,
    /// The status is unknown.
    #[error("invalid SASL packet status {0}")]
    BadStatus(i32),
    /// The length of the token is out of range.
    #[error("invalid SASL token length {0} (maximum {TOKEN_LEN_MAX})")]
    BadLength(i32),
}

impl QuorumAuthPacket {
    /// Encodes the packet.
    pub(crate) fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(HEADER_LEN + self.token.len());
        out.long(MAGIC);
        out.int(self.status.to_wire());
        out.buffer(Some(&self.token));
        out.finish()
    }

    /// Decodes the next packet from `buffer`, or returns `None` if it is incomplete.
    ///
    /// # Errors
    /// [`AuthPacketError`] if the header is invalid. The buffer is then left unchanged.
    pub(crate) fn decode(
        buffer: &mut FrameBuffer,
    ) -> Result<Option<QuorumAuthPacket>, AuthPacketError> {
        if buffer.peek().iter().zip(MAGIC.to_be_bytes()).any(|(given, magic)| *given != magic) {
            return Err(AuthPacketError::NoMagic);
        }
        let Some(mut head) = buffer.peek().get(size_of_val(&MAGIC)..HEADER_LEN) else {
            return Ok(None);
        };

        let status = head.get_i32();
        let length = head.get_i32();
        let status = AuthStatus::from_wire(status).ok_or(AuthPacketError::BadStatus(status))?;
        let token_len = match usize::try_from(length) {
            Ok(length @ ..=TOKEN_LEN_MAX) => length,
            // Jute encodes null as length -1.
            Err(_) if length == -1 => 0,
            Ok(_) | Err(_) => return Err(AuthPacketError::BadLength(length)),
        };

        if buffer.len() < HEADER_LEN + token_len {
            return Ok(None);
        }
        let token = buffer.take(HEADER_LEN + token_len).split_off(HEADER_LEN);
        Ok(Some(QuorumAuthPacket { status, token }))
    }
}
