//! The SASL request and reply records, each of which carries one token.

use bytes::Bytes;

use super::ReplyHeader;
use crate::limits::JUTE_MAX_BUFFER_MAX;
use crate::types::{Xid, Zxid};
use crate::wire::jute::{JuteError, Reader, Writer};

/// Decodes the client's SASL token, treating null as empty.
///
/// # Errors
/// [`JuteError`] if the body is malformed.
pub fn decode_sasl_token(body: Bytes) -> Result<Bytes, JuteError> {
    Ok(Reader::new(body, JUTE_MAX_BUFFER_MAX).buffer()?.unwrap_or_default())
}

/// Encodes a SASL reply as a length-prefixed frame. A rejection has a null token.
pub(crate) fn encode_sasl_reply(xid: Xid, err: i32, token: Option<&[u8]>) -> Bytes {
    let mut out = Writer::frame(20 + token.map_or(0, <[u8]>::len));
    ReplyHeader { xid, zxid: Zxid::ZERO, err }.write(&mut out);
    out.buffer(token);
    out.finish_frame()
}
