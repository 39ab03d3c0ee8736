//! Connects Tab completion to the line editor and the session.

use std::time::Duration;

use rustyline::completion::Completer;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::validate::Validator;
use rustyline::{Context, Helper};
use tokio::runtime::Handle;
use tokio::time::timeout;
use zablab_core::zkcli::{Candidates, CliSession, PathPrefix, Root, complete};

use super::CurrentSession;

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
        Ok(match complete(&line[..at]) {
            (start, Candidates::Words(words)) => (start, words),
            (start, Candidates::Children(path)) => (start, self.complete_path(&path)),
        })
    }
}

impl Completion {
    fn complete_path(&self, path: &PathPrefix) -> Vec<String> {
        let connection = self.current.get();
        if !connection.is_connected() {
            return Vec::new();
        }
        let children = connection.children(Root::Chroot, &path.parent, false);
        let names = self.runtime.block_on(async { timeout(COMPLETION_TIMEOUT, children).await });
        let Ok(Ok((names, _))) = names else { return Vec::new() };
        path.matches(names.iter().map(|name| &**name))
    }
}
