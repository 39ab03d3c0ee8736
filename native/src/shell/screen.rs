//! Prints results, errors and events to standard output and standard error, as text or JSON.
//!
//! While the user is typing at the prompt, events are printed above it.

use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use rustyline::ExternalPrinter;
use serde_json::{Value, json};
use zablab_core::client::SessionState;

use super::answer::{Answer, event, watched};
use super::connection::Notice;
use super::trouble::Trouble;

/// Prints above the prompt.
pub type Printer = Box<dyn ExternalPrinter + Send>;

/// The shell's output writer.
pub struct Screen {
    json: bool,
    /// Whether session state changes are printed.
    tells_states: bool,
    /// Whether standard output is a terminal, in which case control characters are replaced.
    is_terminal: bool,
    tells_watches: AtomicBool,
    printer: Mutex<Option<Printer>>,
}

impl Screen {
    /// Creates a console with printing of watch events enabled.
    pub fn new(json: bool, tells_states: bool, is_terminal: bool) -> Screen {
        let tells_watches = AtomicBool::new(true);
        Screen { json, tells_states, is_terminal, tells_watches, printer: Mutex::new(None) }
    }

    /// Sets the printer that writes events above the prompt.
    pub fn set_printer(&self, printer: Printer) {
        *self.printer.lock().unwrap_or_else(PoisonError::into_inner) = Some(printer);
    }

    /// Returns whether watch events are printed.
    pub fn tells_watches(&self) -> bool {
        self.tells_watches.load(Ordering::Relaxed)
    }

    /// Enables or disables printing of watch events.
    pub fn set_tells_watches(&self, tells: bool) {
        self.tells_watches.store(tells, Ordering::Relaxed);
    }

    /// Prints the result of a command.
    pub fn print_output(&self, answer: &Answer) {
        if self.json {
            return self.out(&line(&answer.json()));
        }
        if let Some(remark) = answer.remark() {
            self.print_stderr(&remark);
        }
        if !matches!(answer, Answer::Removed(..)) || self.tells_watches() {
            self.out(&answer.text());
        }
    }

    /// Prints the error of a failed command.
    pub fn print_error(&self, trouble: &Trouble) {
        match self.json {
            true => self.out(&line(&trouble.json())),
            false => self.print_stderr(&trouble.to_string()),
        }
    }

    /// Prints an asynchronous notification.
    pub fn print_notification(&self, notice: &Notice) {
        if !self.tells_watches() {
            return;
        }
        let text = match notice {
            Notice::State(_) if !self.tells_states => return,
            Notice::State(state) => self.event("None", state_name(*state), None, None),
            Notice::Watch { kind, path, zxid } if self.json => {
                self.event(&format!("{kind:?}"), "SyncConnected", Some(path), *zxid)
            }
            Notice::Watch { kind, path, zxid } => watched(&format!("{kind:?}"), Some(path), *zxid),
        };
        let mut printer = self.printer.lock().unwrap_or_else(PoisonError::into_inner);
        match &mut *printer {
            // Ignore errors; the input thread detects a closed terminal.
            Some(printer) => drop(printer.print(self.clean(&text))),
            None => self.out(&text),
        }
    }

    /// Prints a human-readable message to standard error.
    pub fn print_stderr(&self, text: &str) {
        // Ignore write errors; the exit code still reports the result.
        let _ = writeln!(io::stderr(), "{}", self.clean(text));
    }

    fn event(
        &self,
        kind: &str,
        state: &str,
        path: Option<&str>,
        zxid: Option<zablab_core::types::Zxid>,
    ) -> String {
        if self.json {
            let zxid = zxid.map(|zxid| zxid.to_string());
            let event = json!({ "type": kind, "state": state, "path": path, "zxid": zxid });
            return line(&json!({ "event": event }));
        }
        event(kind, state, path, zxid)
    }

    fn out(&self, text: &str) {
        let mut out = io::stdout().lock();
        let _ = out.write_all(self.clean(text).as_bytes()).and_then(|()| out.flush());
    }

    fn clean(&self, text: &str) -> String {
        match self.is_terminal {
            true => harmless(text),
            false => text.to_owned(),
        }
    }
}

/// Replaces the control characters that a terminal would interpret.
pub fn harmless(text: &str) -> String {
    let harmless = |c: char| if c.is_control() && !"\n\t".contains(c) { '\u{fffd}' } else { c };
    text.chars().map(harmless).collect()
}

/// Returns the state's name in ZooKeeper's `KeeperState`.
fn state_name(state: SessionState) -> &'static str {
    match state {
        SessionState::Connecting => "Disconnected",
        SessionState::Connected { .. } => "SyncConnected",
        SessionState::ConnectedReadOnly { .. } => "ConnectedReadOnly",
        SessionState::Expired => "Expired",
        SessionState::Closed => "Closed",
        SessionState::AuthFailed => "AuthFailed",
    }
}

fn line(value: &Value) -> String {
    format!("{value}\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replaces_terminal_control_characters() {
        assert_eq!(harmless("a\u{1b}[2J\tb\r\n"), "a\u{fffd}[2J\tb\u{fffd}\n");
    }
}
