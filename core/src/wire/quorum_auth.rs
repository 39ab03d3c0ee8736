//! The packets in which servers exchange the tokens of SASL, on both ports between them.
//!
//! Source: `QuorumAuthPacket` in `zookeeper.jute`; `QuorumAuth`.

use bytes::{Buf, Bytes};

use super::frame::FrameBuffer;
use super::jute::Writer;

/// What each packet begins with, and no notification or packet of a learner does.
const MAGIC: i64 = 0x5f24_3501_3501_edcc;
/// Magic number, status, and the length of the token.
const HEAD_LEN: usize = 16;
/// The longest token of DIGEST-MD5, in bytes (RFC 2831, section 2.1.2).
pub const TOKEN_LEN_MAX: usize = 4096;

wire_enum! {
    /// How far an exchange is.
    AuthStatus {
        /// An answer is expected.
        InProgress = 0,
        /// The caller has proved who it is.
        Success = 1,
        /// It has not.
        Error = -1,
    }
}

/// One step of an exchange. No length before it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumAuthPacket {
    /// How far the exchange is.
    pub status: AuthStatus,
    /// The token of SASL.
    pub token: Bytes,
}

/// Why bytes are no such packet.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum AuthPacketError {
    /// They are something else.
    #[error("it goes on without SASL")]
    NoMagic,
    /// A status that does not exist.
    #[error("a packet of SASL with the status {0}")]
    BadStatus(i32),
    /// The length of the token is out of range.
    #[error("a token of {0} bytes, at most {TOKEN_LEN_MAX}")]
    BadLength(i32),
}

impl QuorumAuthPacket {
    /// Its bytes.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(HEAD_LEN + self.token.len());
        out.long(MAGIC);
        out.int(self.status.to_wire());
        out.buffer(Some(&self.token));
        out.finish()
    }

    /// Takes the next packet off; `None` until all of it is there.
    ///
    /// # Errors
    /// [`AuthPacketError`]; nothing is taken off then.
    pub fn decode(buffer: &mut FrameBuffer) -> Result<Option<QuorumAuthPacket>, AuthPacketError> {
        if buffer.peek().iter().zip(MAGIC.to_be_bytes()).any(|(given, magic)| *given != magic) {
            return Err(AuthPacketError::NoMagic);
        }
        let Some(mut head) = buffer.peek().get(size_of_val(&MAGIC)..HEAD_LEN) else {
            return Ok(None);
        };
        let (status, length) = (head.get_i32(), head.get_i32());
        let status = AuthStatus::from_wire(status).ok_or(AuthPacketError::BadStatus(status))?;
        let token_len = match usize::try_from(length) {
            Ok(length @ ..=TOKEN_LEN_MAX) => length,
            // Jute's null.
            Err(_) if length == -1 => 0,
            Ok(_) | Err(_) => return Err(AuthPacketError::BadLength(length)),
        };
        if buffer.len() < HEAD_LEN + token_len {
            return Ok(None);
        }
        let token = buffer.take(HEAD_LEN + token_len).split_off(HEAD_LEN);
        Ok(Some(QuorumAuthPacket { status, token }))
    }
}
