//! Recognizes the files that people open: scripts, links and `zoo.cfg` files, in any encoding.

use serde::Serialize;
use zablab_core::config::{ConfigError, ProtocolConfig};
use zablab_core::text::pasted::{normalize, split_lines, starts_comment, strip_markup};
use zablab_core::text::{ascii_compatible, decode};

use super::zlab::LINK_PREFIX;
use super::zoo_cfg::PastedConfig;
use crate::script::SCRIPT_LEN_MAX;
use crate::script::parsing::parse::{parse_line, skip_header, split_comment};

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
    let pasted = PastedConfig::read(text);
    match ProtocolConfig::parse(&pasted.text(), &[]) {
        Ok(file) => pasted.has_unapplied_variables() || file.keys.iter().any(|key| key.is_known),
        Err(error) => !matches!(error, ConfigError::BadEscape { .. }),
    }
}

/// The reason that a file cannot be read as text.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum DecodeError {
    /// The file contains control characters that no text has.
    #[error("not a text file")]
    Binary,
    /// A command contains bytes that look like Chinese text in GBK.
    #[error("line {line}: the text is not UTF-8, probably GBK; save the file as UTF-8")]
    Gbk {
        /// The line number (1-based).
        line: usize,
    },
}

/// A decoded text file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DecodedText {
    /// The content, without a byte-order mark.
    pub text: String,
    /// The number of the first line that is not valid UTF-8, and was read as Windows-1252.
    pub legacy_line: Option<usize>,
}

/// Decodes UTF-8, UTF-16 or UTF-32, and otherwise Windows-1252, which extends Latin-1.
///
/// # Errors
/// Fails for binary data, and for GBK outside comments, which would change the values of a script.
pub fn decode_text(bytes: &[u8]) -> Result<DecodedText, DecodeError> {
    let bytes = ascii_compatible(bytes);
    if bytes.contains(&0) {
        return Err(DecodeError::Binary);
    }
    if let Ok(text) = str::from_utf8(&bytes) {
        return Ok(DecodedText { text: text.to_owned(), legacy_line: None });
    }

    let text: String = decode(&bytes).chars().map(from_windows_1252).collect();
    let lines = split_lines(&text);
    let first = |wanted: fn(&str) -> bool| lines.iter().position(|line| wanted(line));
    match first(|line| !split_comment(line).0.is_ascii()) {
        Some(index) if is_probably_gbk(&bytes) => Err(DecodeError::Gbk { line: index + 1 }),
        _ => {
            let legacy_line = first(|line| !line.is_ascii()).map(|index| index + 1);
            Ok(DecodedText { text, legacy_line })
        }
    }
}

/// Maps the C1 control characters of Latin-1 to the characters that Windows has in their place.
fn from_windows_1252(c: char) -> char {
    const C1: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
    (c as usize).checked_sub(0x80).and_then(|index| C1.chars().nth(index)).unwrap_or(c)
}

/// Chinese text has runs of byte pairs above ASCII. Western text has single accented letters, or
/// two of them inside a word.
fn is_probably_gbk(bytes: &[u8]) -> bool {
    let runs: Vec<&[u8]> = bytes.chunk_by(|a, b| a.is_ascii() == b.is_ascii()).collect();
    let votes = runs.iter().enumerate().filter(|(_, run)| !run.is_ascii()).map(|(index, run)| {
        let before = index.checked_sub(1).and_then(|index| runs[index].last());
        let after = runs.get(index + 1).and_then(|run| run.first());
        let is_in_word = [before, after].into_iter().flatten().any(u8::is_ascii_alphabetic);
        // The rows A1 and A3 of GBK hold full-width punctuation, which also follows words.
        let is_pair = run.len() == 2 && (!is_in_word || matches!(run[0], 0xa1 | 0xa3));
        if is_pair || run.len() > 3 { 1 } else { -1 }
    });
    votes.sum::<i64>() > 0
}
