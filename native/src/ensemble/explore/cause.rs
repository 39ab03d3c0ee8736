//! Finds the cause of a failed run in the command's output.

mod error;
mod go;
mod location;
mod python;
mod stack_trace;

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::Path;
use std::process::ExitStatus;

use serde::Serialize;
use zablab_core::text;

use error::Error;

/// How much of the end of the output is searched.
const TAIL_BYTES: u64 = 1 << 20;
/// The length from which a message is shortened.
const MESSAGE_CHARS_MAX: usize = 300;
/// The errors that client libraries raise for a fault, in lower case and without punctuation.
const CONNECTION_ERRORS: [&str; 14] = [
    "aiozkexcconnecterror",
    "aiozkexctimeouterror",
    "brokenpipe",
    "connectionclosed",
    "connectiondropped",
    "connectionloss",
    "connectionlost",
    "connectionreset",
    "couldnotconnecttoaserver",
    "kazootimeouterrorconnectiontimeout",
    "sessionexpired",
    "sessionhasbeenexpired",
    "sessionlost",
    "sessionmoved",
];

/// The way in which a command failed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// The command failed an assertion, or with an error of its own.
    Failure,
    /// The command did not end in time.
    Hang,
    /// The command ended with the error that its client library raised for the fault, or with one
    /// that wraps it.
    UnhandledError,
    /// The command failed under conditions in which a correct client may fail too.
    Inconclusive,
}

/// The reason why a run failed.
#[derive(Clone, Debug)]
pub struct Cause {
    pub kind: Kind,
    /// The line of the output that explains the failure, or else the exit status.
    pub message: String,
    /// The source lines of the error and of its callers, if the output has them.
    pub location: Option<String>,
    /// Whether the failure counts only if no run of its scenario passes. A client that sometimes
    /// recovers in time may just have a random backoff.
    pub must_always_occur: bool,
    /// The sentences that explain the verdict.
    pub notes: Vec<String>,
}

impl Cause {
    /// Finds the cause of a command that has failed with `status`, or is still running.
    pub fn new(status: Option<ExitStatus>, output: &Path) -> Cause {
        match status {
            Some(status) => Cause::from_output(&read_tail(output).unwrap_or_default(), status),
            None => Cause::with_message(Kind::Hang, "no exit within the time limit".into()),
        }
    }

    /// Creates a cause without a location.
    pub fn with_message(kind: Kind, message: String) -> Cause {
        Cause { kind, message, location: None, must_always_occur: false, notes: Vec::new() }
    }

    /// Records why the failure cannot be blamed on the client.
    pub fn set_inconclusive(&mut self, reason: &str) {
        self.kind = Kind::Inconclusive;
        self.notes.push(reason.into());
    }

    fn from_output(output: &str, status: ExitStatus) -> Cause {
        let output = anstream::adapter::strip_str(output).to_string();
        let lines: Vec<&str> = output.lines().filter(|line| !line.trim().is_empty()).collect();
        let mut error = find_error(&lines);
        // The last line of a command that was killed says nothing about the cause.
        if error.is_none() && status.code().is_some() {
            // `go run` adds the status of its program.
            let last = lines.iter().rfind(|line| !line.starts_with("exit status "));
            error = last.map(|line| Error::with_frames(line, vec![line]));
        }
        let Some(error) = error else {
            return Cause::with_message(Kind::Failure, status.to_string());
        };

        let mut cause = Cause::with_message(Kind::Failure, shorten(&error.message));
        cause.location = location::describe(&error.frames);
        let mut chain = [&error.message].into_iter().chain(&error.origins);
        if chain.any(|message| letters(message).contains("assert")) {
            return cause;
        }

        if is_connection_error(&error.message) || is_request_timeout(&error) {
            cause.kind = Kind::UnhandledError;
        } else if let Some(origin) = error.origins.iter().find(|it| is_connection_error(it)) {
            cause.kind = Kind::UnhandledError;
            cause.notes.push(format!("Caused by: {}", shorten(origin)));
        }
        cause
    }

    /// Returns whether two runs failed in the same way, apart from numbers and random names.
    pub fn is_like(&self, other: &Cause) -> bool {
        self.kind == other.kind && self.has_error_of(other)
    }

    /// Like [`Cause::is_like`], but ignores the verdicts.
    pub fn has_error_of(&self, other: &Cause) -> bool {
        self.location == other.location && self.words().eq(other.words())
    }

    fn words(&self) -> impl Iterator<Item = &str> {
        // Short hexadecimal numbers may consist of letters only.
        let is_id = |word: &str| word.bytes().all(|byte| byte.is_ascii_hexdigit());
        let words = self.message.split(|c: char| !c.is_alphanumeric());
        words.filter(move |word| !is_id(word) && !word.contains(|c: char| c.is_ascii_digit()))
    }
}

fn read_tail(path: &Path) -> io::Result<String> {
    let mut file = File::open(path)?;
    let mut bytes = Vec::new();
    file.seek(SeekFrom::Start(file.metadata()?.len().saturating_sub(TAIL_BYTES)))?;
    file.take(TAIL_BYTES).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// Returns the last error that a common test runner or runtime has printed.
fn find_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    python::pytest_error(lines)
        .or_else(|| stack_trace::runner_error(lines))
        .or_else(|| go::error(lines))
        .or_else(|| stack_trace::uncaught_error(lines))
        .or_else(|| python::error(lines))
        .or_else(|| stack_trace::last_error(lines))
        .or_else(|| {
            let line = lines.iter().rfind(|line| line.to_lowercase().contains("assert"))?;
            Some(Error::with_frames(line, vec![line]))
        })
}

fn shorten(message: &str) -> String {
    text::shorten(message.trim(), MESSAGE_CHARS_MAX)
}

fn letters(message: &str) -> String {
    message.to_lowercase().replace(|c: char| !c.is_alphabetic(), "")
}

fn is_connection_error(message: &str) -> bool {
    let letters = letters(message);
    CONNECTION_ERRORS.iter().any(|error| letters.contains(error))
}

/// Returns whether a client library has stopped waiting, and raised its language's plain timeout.
fn is_request_timeout(error: &Error<'_>) -> bool {
    let name = error.message.rsplit('.').next();
    name == Some("TimeoutError") && location::is_in_client(&error.frames)
}

#[cfg(test)]
mod tests;
