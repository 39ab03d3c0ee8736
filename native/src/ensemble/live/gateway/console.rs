//! Runs the zkCli commands of a page's console.
//!
//! Commands that name another host or a local file are refused.

use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::timeout;
use zablab_core::client::{CallError, WatchView};
use zablab_core::types::Path;
use zablab_core::wire::client::{ErrorCode, EventType, Request, Response, WatcherType};
use zablab_core::zkcli::output::CommandOutput;
use zablab_core::zkcli::pasted::read_commands;
use zablab_core::zkcli::transcript::{ConsoleHint, Transcript};
use zablab_core::zkcli::{self, Builtin, Candidates, CliError, CliSession, Command, History, Root};

use super::page::Page;
use super::tree;
use crate::ensemble::live::api::ApiError;
use crate::tools::shell::connection::{Caller, Connection};

/// Runtime limit (live mode, bytes): Console commands that wait to run. Further commands are
/// refused.
const QUEUE_BYTES_MAX: usize = 4 << 20;
/// Runtime limit (live mode, bytes): The console's command history. It restarts at number 0.
const HISTORY_BYTES_MAX: usize = 8 << 20;
/// How long path completion waits for the server.
const COMPLETION_TIMEOUT: Duration = Duration::from_secs(2);
/// More candidates than the page shows.
const CANDIDATES_MAX: usize = 100;

/// The body of an `enter` request.
#[derive(Deserialize)]
pub struct EnterRequest {
    lines: Vec<String>,
}

/// The body of a `complete` request.
#[derive(Deserialize)]
pub struct CompleteRequest {
    line: String,
}

/// Queues the commands in typed or pasted lines, and returns them with their notes. Their output
/// arrives with later polls.
///
/// # Errors
/// Fails, and queues no line, if the queue is full.
pub fn enter(page: &Page, request: EnterRequest) -> Result<Value, ApiError> {
    let commands = read_commands(&request.lines.join("\n"));
    page.update(|state| {
        let lines = state.queue.iter().chain(commands.iter().map(|it| &it.line));
        if lines.map(|line| memory_size(line)).sum::<usize>() > QUEUE_BYTES_MAX {
            return Err(ApiError::not_possible("too many commands are waiting"));
        }
        state.queue.extend(commands.iter().map(|it| it.line.clone()));
        Ok(json!({ "commands": commands }))
    })
}

/// Returns the text before the last word of a line, and the candidates for that word.
pub async fn complete(connection: &Connection, request: &CompleteRequest) -> Value {
    let (start, candidates) = zkcli::complete(&request.line);
    let mut candidates = match candidates {
        Candidates::Words(words) => words,
        Candidates::Children(prefix) => {
            let children = connection.children(Root::Chroot, &prefix.parent, false);
            match timeout(COMPLETION_TIMEOUT, children).await {
                Ok(Ok((names, _))) => prefix.matches(names.iter().map(|name| &**name)),
                Ok(Err(_)) | Err(_) => Vec::new(),
            }
        }
    };
    if candidates.len() > CANDIDATES_MAX {
        // Keeping the first and the last in sorted order preserves the common prefix.
        candidates.sort();
        candidates.drain(CANDIDATES_MAX - 1..candidates.len() - 1);
    }
    json!({ "head": &request.line[..start], "candidates": candidates })
}

/// Runs the queued commands, one at a time. Never returns.
pub async fn run(page: &Page) {
    let mut history = History::default();
    let mut history_bytes = 0;
    let mut longest_line = 0;
    loop {
        page.wait_for(|state| !state.queue.is_empty()).await;
        let command = page.update(|state| {
            let line = state.queue.pop_front()?;
            state.is_busy = true;
            state.transcript.command(state.prompt(), &line);
            longest_line = longest_line.max(memory_size(&line));
            // `redo` stores a copy of an earlier line.
            history_bytes += if line.contains("redo") { longest_line } else { memory_size(&line) };
            Some(history.enter_line(&line, |text| state.transcript.warning(text)))
        });

        let result = match command {
            Some(Ok(command)) => execute(page, &command, &history).await,
            Some(Err(error)) => Err(error),
            None => continue,
        };

        if history_bytes > HISTORY_BYTES_MAX {
            history = History::default();
            history_bytes = 0;
            longest_line = 0;
        }

        page.update(|state| {
            match &result {
                Ok(output) => state.transcript.output(output, state.prints_watches),
                Err(error) => state.transcript.error(error),
            }
            if state.refuses_writes() && result.as_ref().is_err_and(is_refused_write) {
                state.transcript.writes_refused();
            }
            state.is_busy = false;
            state.next_number = history.next_number();
        });
    }
}

fn is_refused_write(error: &CliError) -> bool {
    matches!(error, CliError::Refused { code, .. } if *code == ErrorCode::NotReadOnly.to_wire())
}

fn memory_size(line: &str) -> usize {
    size_of::<String>() + line.len()
}

async fn execute(
    page: &Page,
    command: &Command,
    history: &History,
) -> Result<CommandOutput, CliError> {
    let connection = page.connection();
    let builtin = match command {
        Command::Builtin(builtin) => builtin,
        Command::Reconfig(_) => return Err(unavailable("reconfig")),
        _ if !connection.is_alive() => return Err(CliError::NotConnected),
        _ => {
            let _lock = page.watch_lock.lock().await;
            let session = ConsoleSession { page, connection: &connection };
            return command.run(&session).await.unwrap_or(Ok(CommandOutput::Done));
        }
    };

    match builtin {
        Builtin::Connect(Some(_)) => return Err(unavailable("connect with an address")),
        Builtin::Connect(None) => page.reconnect().await,
        Builtin::Close | Builtin::Quit => {
            connection.close().await;
            page.update(|state| state.transcript.hint(ConsoleHint::SessionEnded));
        }
        Builtin::PrintWatches(Some(enabled)) => {
            page.update(|state| state.prints_watches = *enabled);
        }
        _ => {}
    }
    history.builtin_output(builtin, page.update(|state| state.prints_watches))
}

fn unavailable(what: &str) -> CliError {
    CliError::Usage(format!("{what} is not available in this console; use zablab cli"))
}

/// The page's session as commands see it: without the tree browser's watches, and without files.
struct ConsoleSession<'a> {
    page: &'a Page,
    connection: &'a Connection,
}

impl ConsoleSession<'_> {
    /// Makes the tree browser read a znode again, which restores its watches.
    fn restore_browser_watches(&self, path: Path) {
        self.page.update(|state| state.changes.add(EventType::NodeCreated, path));
    }
}

impl CliSession for ConsoleSession<'_> {
    async fn call(&self, root: Root, request: Request) -> Result<Response, CallError> {
        // No watch reports a change of permissions.
        let changes_access = matches!(request, Request::Auth(_) | Request::SetAcl(_));
        let unwatched = match &request {
            Request::RemoveWatches { path, .. } => Some(path.clone()),
            _ => None,
        };

        if let Some(path) = &unwatched {
            // The server must answer NoWatcher if only the tree browser watches the znode.
            tree::remove_watches(self.connection, |watch| watch.path == *path).await;
        }

        let result = self.connection.call(root, request).await;
        if let Some(path) = unwatched {
            self.restore_browser_watches(path);
        }
        if changes_access {
            self.page.update(|state| state.changes.all = true);
        }
        result
    }

    fn chroot(&self) -> &str {
        self.connection.chroot()
    }

    async fn has_server(&self) -> bool {
        self.connection.is_connected()
    }

    async fn watches(&self) -> Vec<WatchView> {
        let mut watches = self.connection.watches().await;
        watches.retain(|watch| Caller::of(watch.call) == Caller::Shell);
        watches
    }

    async fn remove_watches_locally(&self, path: Path, kind: WatcherType) {
        self.connection.remove_watches_locally(path.clone(), kind).await;
        self.restore_browser_watches(path);
    }

    async fn read_file(&self, _: &str) -> Result<String, String> {
        Err("this console cannot read files".into())
    }
}
