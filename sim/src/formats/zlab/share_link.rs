//! Share link encoding: a `.zlab` file in base64url, as the fragment of the lab's URL.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::{FILE_LEN_MAX, RecordedRun, ZlabError, check_len, decode, encode};

/// The prefix of a share link.
pub const LINK_PREFIX: &str = "#/lab/z1.";

/// Encodes a run as a share link: the `.zlab` file in base64url, after [`LINK_PREFIX`].
///
/// # Errors
/// Returns [`ZlabError::TooLong`] if the run exceeds the size limits.
pub fn to_link(run: &RecordedRun) -> Result<String, ZlabError> {
    Ok(format!("{LINK_PREFIX}{}", URL_SAFE_NO_PAD.encode(encode(run)?)))
}

/// Decodes a share link.
///
/// # Errors
/// Fails if the link is malformed or the file in it cannot be decoded.
pub fn from_link(link: &str) -> Result<RecordedRun, ZlabError> {
    let payload = link.strip_prefix(LINK_PREFIX).ok_or(ZlabError::NotLink)?;
    check_len(payload.len(), FILE_LEN_MAX / 3 * 4 + 4)?;
    decode(&URL_SAFE_NO_PAD.decode(payload).map_err(|_| ZlabError::NotLink)?)
}
