//! Share link encoding: a `.zlab` file in base64url, as the fragment of the lab's URL.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::file::{check_len, decode, encode};
use super::run::RecordedRun;
use super::{FILE_LEN_MAX, ZlabError};

/// The prefix of a share link.
pub const LINK_PREFIX: &str = "#/lab/z1.";

/// Encodes a run as a share link: the `.zlab` file in base64url, after [`LINK_PREFIX`].
///
/// # Errors
/// Returns [`ZlabError::TooLong`] if the run exceeds the size limits.
pub fn to_link(run: &RecordedRun) -> Result<String, ZlabError> {
    Ok(format!("{LINK_PREFIX}{}", URL_SAFE_NO_PAD.encode(encode(run)?)))
}

/// Finds and decodes a share link in a text, such as a URL or an email. Line breaks, quote markers
/// and surrounding text are ignored.
///
/// # Errors
/// Fails if the text has no link, or the link is incomplete.
pub fn from_text(text: &str) -> Result<RecordedRun, ZlabError> {
    let (_, rest) = text.split_once(&LINK_PREFIX[1..]).ok_or(ZlabError::NotLink)?;
    let is_digit = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let is_wrapping =
        |c: &char| c.is_whitespace() || matches!(c, '>' | '=' | '\u{ad}' | '\u{200b}');
    let rest = ["%20", "%0A", "%0D", "%3E"].iter().fold(rest.to_owned(), |it, c| it.replace(c, ""));
    let payload: String = rest.chars().filter(|c| !is_wrapping(c)).take_while(is_digit).collect();
    // The compressed stream marks its own end, so following words are harmless. The padding makes
    // any number of digits decodable.
    from_link(&format!("{LINK_PREFIX}{payload}{}", &"AAA"[..(4 - payload.len() % 4) % 4]))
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
