//! Tab completion of commands, options and znode paths.

use std::sync::Arc;
use std::time::Duration;

use rustyline::completion::Completer;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::validate::Validator;
use rustyline::{Context, Helper};
use tokio::runtime::Handle;
use tokio::time::timeout;

use super::CurrentSession;
use super::calls::{Root, child_path};
use super::command::all;
use super::words::{LastWord, last_word, split};

/// How long path completion waits for the server.
const COMPLETION_TIMEOUT: Duration = Duration::from_secs(2);

/// The line editor's completion helper.
pub struct Completion {
    /// The current session.
    pub current: CurrentSession,
    /// The runtime that drives the session.
    pub runtime: Handle,
}

impl Helper for Completion {}
impl Validator for Completion {}
impl Highlighter for Completion {}
impl Hinter for Completion {
    type Hint = String;
}

impl Completer for Completion {
    type Candidate = String;

    fn complete(
        &self,
        line: &str,
        at: usize,
        _: &Context<'_>,
    ) -> rustyline::Result<(usize, Vec<String>)> {
        let LastWord { start, text, is_first } = last_word(&line[..at]);
        let found = match () {
            () if is_first => complete_command(&text),
            () if text.starts_with('/') => self.complete_path(&text),
            () if text.starts_with('-') => complete_option(&line[..start], &text),
            () => Vec::new(),
        };
        Ok((start, found))
    }
}

impl Completion {
    fn complete_path(&self, text: &str) -> Vec<String> {
        let connection = Arc::clone(&self.current.read());
        if !connection.is_connected() {
            return Vec::new();
        }
        let (parent, prefix) = text.rsplit_once('/').unwrap_or(("", text));
        let parent = if parent.is_empty() { "/" } else { parent };
        let children = connection.children(Root::Chroot, parent, false);
        let names = self.runtime.block_on(async { timeout(COMPLETION_TIMEOUT, children).await });
        let Ok(Ok((names, _))) = names else { return Vec::new() };
        let fitting = names.iter().filter(|name| name.starts_with(prefix));
        fitting.map(|name| quote_if_needed(&child_path(parent, name))).collect()
    }
}

/// Quotes a path if it contains whitespace.
fn quote_if_needed(path: &str) -> String {
    match path.contains(char::is_whitespace) {
        true => format!("\"{path}\""),
        false => path.to_owned(),
    }
}

fn complete_command(prefix: &str) -> Vec<String> {
    let names = all().into_iter().map(|spec| spec.name);
    names.filter(|name| name.starts_with(prefix)).map(|name| format!("{name} ")).collect()
}

/// Returns the matching options of the command at the start of the line.
fn complete_option(before: &str, prefix: &str) -> Vec<String> {
    let words = split(before).unwrap_or_default();
    let spec = all().into_iter().find(|spec| words.first().is_some_and(|word| word == spec.name));
    let flags = spec.map_or(&[][..], |spec| spec.flags);
    let names = flags.iter().map(|flag| format!("-{} ", flag.name));
    names.filter(|name| name.starts_with(prefix)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_options_are_completed() {
        assert_eq!(complete_command("del"), ["delete ", "deleteall ", "delquota "]);
        assert_eq!(complete_option("get ", "-"), ["-s ", "-w ", "-b ", "-x "]);
        assert_eq!(complete_option("removewatches /a ", "-l"), ["-l "]);
        assert_eq!(complete_option("frobnicate ", "-"), [] as [&str; 0]);
        assert_eq!(quote_if_needed("/a b"), "\"/a b\"");
    }
}
