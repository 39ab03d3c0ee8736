//! Builds the text of reports for a terminal.

use std::fmt;

/// Lines in which znode data and the command's output cannot control the terminal.
#[derive(Default)]
pub struct Text(pub String);

impl Text {
    /// Appends a line, with its control characters escaped.
    pub fn line(&mut self, line: impl fmt::Display) {
        self.0 += &escape_control_chars(&line.to_string());
        self.0.push('\n');
    }
}

/// Returns a number with its noun, as in "2 faults".
pub fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Escapes control characters, so that untrusted text cannot forge lines.
pub fn escape_control_chars(text: &str) -> String {
    let escape = |c: char| if c.is_control() { c.escape_default().to_string() } else { c.into() };
    text.chars().map(escape).collect()
}
