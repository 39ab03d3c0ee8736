//! Prints results, errors and events to standard output and standard error, as text or JSON.
//!
//! While the user is typing at the prompt, events are printed above it.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use rustyline::ExternalPrinter;
use serde_json::{Value, json};
use zablab_cli::output;
use zablab_core::zkcli::CliError;
use zablab_core::zkcli::output::{
    CommandOutput, format_event, format_watch_event, replace_control_chars, state_name,
};

use super::connection::Notification;
use super::json::{error_json, output_json};
use crate::common::date::format_date;

/// Prints above the prompt.
pub type Printer = Box<dyn ExternalPrinter + Send>;

/// The shell's output writer.
pub struct Console {
    json: bool,
    /// Whether session state changes are printed.
    prints_states: bool,
    /// Whether standard output is a terminal, in which case control characters are replaced.
    is_terminal: bool,
    prints_watches: AtomicBool,
    printer: Mutex<Option<Printer>>,
}

impl Console {
    /// Creates a console with printing of watch events enabled.
    pub fn new(json: bool, prints_states: bool, is_terminal: bool) -> Console {
        let prints_watches = AtomicBool::new(true);
        Console { json, prints_states, is_terminal, prints_watches, printer: Mutex::new(None) }
    }

    /// Sets the printer that writes events above the prompt.
    pub fn set_printer(&self, printer: Printer) {
        *self.printer.lock().unwrap_or_else(PoisonError::into_inner) = Some(printer);
    }

    /// Returns whether watch events are printed.
    pub fn prints_watches(&self) -> bool {
        self.prints_watches.load(Ordering::Relaxed)
    }

    /// Enables or disables printing of watch events.
    pub fn set_prints_watches(&self, enabled: bool) {
        self.prints_watches.store(enabled, Ordering::Relaxed);
    }

    /// Prints the result of a command.
    pub fn print_output(&self, answer: &CommandOutput) {
        if self.json {
            return self.write_stdout(&json_line(&output_json(answer)));
        }
        if let Some(remark) = answer.stderr_message() {
            self.print_stderr(&remark);
        }
        if !answer.is_watch_event() || self.prints_watches() {
            self.write_stdout(&answer.text(format_date));
        }
    }

    /// Prints the error of a failed command.
    pub fn print_error(&self, trouble: &CliError) {
        if self.json {
            self.write_stdout(&json_line(&error_json(trouble)));
        } else {
            self.print_stderr(&trouble.to_string());
        }
    }

    /// Prints an asynchronous notification.
    pub fn print_notification(&self, notice: &Notification) {
        let text = match notice {
            Notification::LoginFailed(error) => return tracing::warn!("{error}"),
            _ if !self.prints_watches() => return,
            Notification::State(_) if !self.prints_states => return,
            Notification::State(state) => self.event("None", state_name(*state), None, None),
            Notification::Watch { kind, path, zxid, .. } if self.json => {
                self.event(&format!("{kind:?}"), "SyncConnected", Some(path), *zxid)
            }
            Notification::Watch { kind, path, zxid, .. } => {
                format_watch_event(&format!("{kind:?}"), Some(path), *zxid)
            }
        };
        let mut printer = self.printer.lock().unwrap_or_else(PoisonError::into_inner);
        match &mut *printer {
            // Ignore errors; the input thread detects a closed terminal.
            Some(printer) => drop(printer.print(self.sanitize(&text))),
            None => self.write_stdout(&text),
        }
    }

    /// Prints a human-readable message to standard error.
    pub fn print_stderr(&self, text: &str) {
        eprint_line!("{}", self.sanitize(text));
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
            return json_line(&json!({ "event": event }));
        }
        format_event(kind, state, path, zxid)
    }

    fn write_stdout(&self, text: &str) {
        output::print(format_args!("{}", self.sanitize(text)));
    }

    fn sanitize(&self, text: &str) -> String {
        if self.is_terminal { replace_control_chars(text) } else { text.to_owned() }
    }
}

fn json_line(value: &Value) -> String {
    format!("{value}\n")
}
