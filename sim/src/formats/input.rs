//! Recognizes the files that people open: scripts, links and `zoo.cfg` files, in any encoding.

use serde::Serialize;
use zablab_core::config::{ConfigError, ProtocolConfig};
use zablab_core::text::pasted::{normalize, split_lines, starts_comment, strip_markup};
use zablab_core::text::{ascii_compatible, decode};

use super::zlab::LINK_PREFIX;
use super::zoo_cfg::{PastedConfig, names_variable};
use crate::script::SCRIPT_LEN_MAX;
use crate::script::parsing::parse::{parse_line, skip_header};

/// The number of commands that are examined to recognize a script without a header.
const SAMPLE_LINES: usize = 50;

/// What a text contains.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum TextKind {
    /// Only whitespace and comments.
    Empty,
    /// A script, possibly with errors.
    Script,
    /// A share link, possibly with other text.
    Link,
    /// A `zoo.cfg`, a dynamic configuration file or a Compose file.
    ZooCfg,
    /// Anything else.
    Unknown,
}

/// Recognizes a text by its content.
pub fn identify(text: &str) -> TextKind {
    let lines = split_lines(text);
    let mut in_output = false;
    let code = lines.iter().map(|line| normalize(strip_markup(line).text)).filter(|line| {
        let line = line.trim();
        in_output = line == "----" || (in_output && !line.is_empty());
        !in_output && !line.is_empty() && !starts_comment(line)
    });
    let sample: Vec<String> = code.take(SAMPLE_LINES).collect();

    // The parser explains a keyword in the wrong letter case.
    let is_command = |line: &&String| {
        let lower = line.to_ascii_lowercase();
        lower.starts_with("given ") || parse_line(line).is_ok() || parse_line(&lower).is_ok()
    };

    let has_link = text.contains(&LINK_PREFIX[1..]);
    if sample.is_empty() {
        return if has_link { TextKind::Link } else { TextKind::Empty };
    }

    let has_header = skip_header(&lines) != Ok(0);
    if has_header || 2 * sample.iter().filter(is_command).count() >= sample.len() {
        TextKind::Script
    } else if has_link {
        TextKind::Link
    } else if text.len() <= SCRIPT_LEN_MAX && is_zoo_cfg(text) {
        TextKind::ZooCfg
    } else {
        TextKind::Unknown
    }
}

fn is_zoo_cfg(text: &str) -> bool {
    match ProtocolConfig::parse(&PastedConfig::read(text).text(), &[]) {
        Ok(file) => names_variable(text) || file.keys.iter().any(|key| key.is_known),
        Err(error) => !matches!(error, ConfigError::BadEscape { .. }),
    }
}

/// The error for a file with NUL bytes, which no text has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("not a text file")]
pub struct BinaryFile;

/// A decoded text file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DecodedText {
    /// The content, without a byte-order mark.
    pub text: String,
    /// The numbers of the lines that are not valid UTF-8, and were read as Windows-1252.
    pub legacy_lines: Vec<usize>,
}

/// Decodes UTF-8, UTF-16 or UTF-32, and otherwise Windows-1252, which extends Latin-1.
///
/// # Errors
/// Fails for binary data.
pub fn decode_text(bytes: &[u8]) -> Result<DecodedText, BinaryFile> {
    let bytes = ascii_compatible(bytes);
    if bytes.contains(&0) {
        return Err(BinaryFile);
    }
    if let Ok(text) = str::from_utf8(&bytes) {
        return Ok(DecodedText { text: text.to_owned(), legacy_lines: Vec::new() });
    }

    let text = decode(&bytes).chars().map(from_windows_1252).collect();
    let lossy = String::from_utf8_lossy(&bytes);
    let lines = (1..).zip(split_lines(&lossy));
    let invalid = lines.filter(|(_, line)| line.contains(char::REPLACEMENT_CHARACTER));
    Ok(DecodedText { text, legacy_lines: invalid.map(|(number, _)| number).collect() })
}

/// Maps the C1 control characters of Latin-1 to the characters that Windows has in their place.
fn from_windows_1252(c: char) -> char {
    const C1: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
    (c as usize).checked_sub(0x80).and_then(|index| C1.chars().nth(index)).unwrap_or(c)
}
