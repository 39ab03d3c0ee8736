//! Parses the optional first line of a script, which names the version of the format.

use zablab_core::text::pasted::{strip_markup, to_ascii};

use super::line_number;
use crate::script::parsing::error::{Expected, Found, SyntaxError};
use crate::script::syntax::ast::{Command, Line};
use crate::script::syntax::version::Version;

/// The header of a script.
#[derive(Clone, Copy)]
pub(super) struct Header {
    /// The index of the line after the header, or 0 if the script has none.
    pub(super) end: usize,
    pub(super) version: Version,
}

impl Header {
    /// Finds the header, which only blank lines and comments may precede.
    pub(super) fn parse(lines: &[&str]) -> Result<Header, SyntaxError> {
        for (index, line) in lines.iter().enumerate() {
            let plain: String = strip_markup(line).text.chars().map(to_ascii).collect();
            let plain = plain.replace("//", "#").to_ascii_lowercase();
            let plain = plain.split('#').next().unwrap_or_default();
            let version = match plain.split_whitespace().collect::<Vec<_>>()[..] {
                [] => continue,
                ["zablab", "script", "1"] => Version::One,
                ["zablab", "script", "2"] => Version::Two,
                ["zablab", "script", ..] => {
                    let found = Found::Text(line.trim().to_owned());
                    return Err(SyntaxError::new(line_number(index), 1, Expected::Header, found));
                }
                _ => return Ok(Header { end: 0, version: Version::One }),
            };
            return Ok(Header { end: index + 1, version });
        }
        Err(SyntaxError::new(1, 1, "a command", Found::EmptyScript))
    }

    /// Returns the `given revision` line that the header stands for, with the header's number.
    pub(super) fn implied_line(self) -> Option<Line> {
        let command = Command::Given(self.version.implied_setting()?);
        Some(Line { number: line_number(self.end - 1), command, expected: None })
    }
}

/// Returns the index of the line after the header, or 0 if the script has no header.
pub(crate) fn skip_header(lines: &[&str]) -> Result<usize, SyntaxError> {
    Header::parse(lines).map(|header| header.end)
}
