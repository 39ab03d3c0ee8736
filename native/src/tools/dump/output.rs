//! The output of `zablab dump`, as text or as one JSON object per line.

use std::fmt::Display;
use std::io::{self, BufWriter, Stdout, Write};

use serde_json::{Value, json};

use crate::common::failure::Failure;

/// Writes to standard output and tracks whether the command should exit with a failure.
pub struct Output {
    json: bool,
    out: BufWriter<Stdout>,
    /// Whether the exit code reports a check's result, so that a broken pipe must not end the
    /// command early.
    must_complete: bool,
    fails: bool,
    /// Whether corruption is no failure, as during a repair.
    pub allows_corruption: bool,
}

impl Output {
    /// Creates a writer for standard output.
    pub fn new(json: bool, must_complete: bool) -> Output {
        Output {
            json,
            out: BufWriter::new(io::stdout()),
            must_complete,
            fails: false,
            allows_corruption: false,
        }
    }

    /// Prints one line of text or JSON.
    ///
    /// # Errors
    /// Fails if the pipe is closed or the output cannot be written.
    pub fn print(
        &mut self,
        text: impl FnOnce() -> String,
        json: impl FnOnce() -> Value,
    ) -> Result<(), Failure> {
        self.print_lines(|| vec![text()], json)
    }

    /// Prints several lines of text, or one line of JSON.
    ///
    /// # Errors
    /// See [`Output::print`].
    pub fn print_lines(
        &mut self,
        text: impl FnOnce() -> Vec<String>,
        json: impl FnOnce() -> Value,
    ) -> Result<(), Failure> {
        let lines = if self.json { vec![json().to_string()] } else { text() };
        let written = lines.iter().try_for_each(|line| writeln!(self.out, "{}", escape(line)));
        self.check_write(written)
    }

    /// Reports corruption in a file. Text goes to standard error; JSON goes to standard output with
    /// the other records.
    ///
    /// # Errors
    /// See [`Output::print`].
    pub fn report_corruption(
        &mut self,
        file: &str,
        offset: Option<u64>,
        why: &dyn Display,
    ) -> Result<(), Failure> {
        self.fails |= !self.allows_corruption;
        if self.json {
            let report_corruption =
                json!({ "file": file, "offset": offset, "damage": why.to_string() });
            return self.print(String::new, || report_corruption);
        }

        self.flush()?;
        let line = match offset {
            Some(offset) => format!("{file}, byte {offset}: {why}"),
            None => format!("{file}: {why}"),
        };
        let written = writeln!(io::stderr(), "{}", escape(&line));
        self.check_write(written)
    }

    /// Marks the command as failed.
    pub fn mark_failed(&mut self) {
        self.fails = true;
    }

    /// Flushes the output and returns the command's result.
    ///
    /// # Errors
    /// Fails with exit code 1 if data was corrupt or missing. The details have already been
    /// printed.
    pub fn finish(mut self) -> Result<(), Failure> {
        self.flush()?;
        if self.fails { Err(Failure { code: 1, message: String::new() }) } else { Ok(()) }
    }

    fn flush(&mut self) -> Result<(), Failure> {
        let flushed = self.out.flush();
        self.check_write(flushed)
    }

    fn check_write(&self, written: io::Result<()>) -> Result<(), Failure> {
        let Err(error) = written else { return Ok(()) };
        match error.kind() {
            io::ErrorKind::BrokenPipe if self.must_complete => Ok(()),
            // The reader, such as `head`, has closed the pipe.
            io::ErrorKind::BrokenPipe => {
                Err(Failure { code: self.fails.into(), message: String::new() })
            }
            _ => Err(Failure { code: 3, message: format!("cannot write the output: {error}") }),
        }
    }
}

/// Replaces the characters that end a line, control a terminal or reorder text with escapes that
/// are also valid in JSON. Paths and ACL ids come from clients.
fn escape(line: &str) -> String {
    let mut escaped = String::with_capacity(line.len());
    for c in line.chars() {
        let is_layout = matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}')
            || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if c.is_control() || is_layout {
            escaped += &format!("\\u{:04x}", u32::from(c));
        } else {
            escaped.push(c);
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_control_characters() {
        assert_eq!(escape("é\n\x1b[2J\u{85}\u{2028}"), r"é\u000a\u001b[2J\u0085\u2028");
        let value = json!({ "id": "a\n\u{9b}\u{202e}" });
        let parsed = serde_json::from_str::<Value>(&escape(&value.to_string()));
        assert_eq!(parsed.expect("the escapes are valid JSON"), value);
    }
}
