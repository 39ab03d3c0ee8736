//! The `addWatch` and `removewatches` commands. One-shot watches are set by the read commands.

use alloc::borrow::ToOwned;
use alloc::vec::Vec;

use super::calls::CliSession;
use super::error::CliError;
use super::output::CommandOutput;
use super::spec::{CommandSpec, spec};
use super::words::{Arguments, Flag};
use crate::client::WatchKind;
use crate::types::Path;
use crate::wire::client::{AddWatchMode, Request, WatcherType};

/// A command that manages watches.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WatchCommand {
    /// Adds a persistent watch.
    Add {
        /// The path to watch.
        path: Path,
        /// Whether the watch is recursive.
        mode: AddWatchMode,
    },
    /// Removes watches.
    Remove {
        /// The watched path.
        path: Path,
        /// The type of watches to remove.
        kind: WatcherType,
        /// Whether to remove the watches locally if no server is connected.
        local: bool,
    },
}

/// The syntax of the watch commands.
pub(crate) const SPECS: &[CommandSpec] = &[
    CommandSpec {
        flags: &[Flag::with_value("m", "mode", "PERSISTENT or PERSISTENT_RECURSIVE")],
        words: 1..=1,
        ..spec(
            "addWatch",
            "[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - \
             default is PERSISTENT_RECURSIVE",
            "add a persistent watch",
        )
    },
    CommandSpec {
        flags: &[
            Flag::plain("c", "remove child watches"),
            Flag::plain("d", "remove data watches"),
            Flag::plain("p", "remove persistent watches"),
            Flag::plain("r", "remove persistent recursive watches"),
            Flag::plain("a", "remove all watches (default)"),
            Flag::plain("l", "remove locally if no server is connected"),
        ],
        words: 1..=1,
        ..spec("removewatches", "path [-c|-d|-a] [-l]", "remove watches")
    },
];

/// Parses a watch command. Returns `None` if `spec` is for another command.
///
/// # Errors
/// Fails if the watch mode is invalid.
pub(crate) fn parse(
    spec: &CommandSpec,
    arguments: &Arguments,
) -> Result<Option<WatchCommand>, CliError> {
    let path = Path::from(arguments.word(0));
    Ok(Some(match spec.name {
        "addWatch" => {
            let mode = arguments.value("m").unwrap_or("PERSISTENT_RECURSIVE");
            let mode = match &*mode.to_uppercase() {
                "PERSISTENT" => AddWatchMode::Persistent,
                "PERSISTENT_RECURSIVE" => AddWatchMode::PersistentRecursive,
                _ => return Err(spec.usage_error()),
            };
            WatchCommand::Add { path, mode }
        }
        "removewatches" => {
            let kind = if arguments.has("c") {
                WatcherType::Children
            } else if arguments.has("d") {
                WatcherType::Data
            } else if arguments.has("p") {
                WatcherType::Persistent
            } else if arguments.has("r") {
                WatcherType::PersistentRecursive
            } else {
                WatcherType::Any
            };
            WatchCommand::Remove { path, kind, local: arguments.has("l") }
        }
        _ => return Ok(None),
    }))
}

impl WatchCommand {
    /// Executes the command against the server.
    ///
    /// # Errors
    /// Fails if a request fails.
    pub async fn run(&self, connection: &impl CliSession) -> Result<CommandOutput, CliError> {
        match self {
            WatchCommand::Add { path, mode } => {
                let request = Request::AddWatch { path: path.clone(), mode: mode.to_wire() };
                connection.request_for_path(path, request).await?;
                Ok(CommandOutput::Done)
            }
            WatchCommand::Remove { path, kind, local } => {
                let before = watch_kinds_at(connection, path).await;
                if *local && !connection.has_server().await {
                    connection.remove_watches_locally(path.clone(), *kind).await;
                } else {
                    let request =
                        Request::RemoveWatches { path: path.clone(), kind: kind.to_wire() };
                    connection.request_for_path(path, request).await?;
                }
                let after = watch_kinds_at(connection, path).await;
                let gone = before.into_iter().filter(|kind| !after.contains(kind));
                let mut event_types: Vec<&str> = gone.map(removal_event_type).collect();
                event_types.dedup();
                Ok(CommandOutput::Removed(path.clone(), event_types))
            }
        }
    }
}

/// Returns the kinds of watches that the session has on a znode.
async fn watch_kinds_at(connection: &impl CliSession, path: &str) -> Vec<WatchKind> {
    let root = connection.chroot();
    let full = match (root, path) {
        ("/", _) => path.to_owned(),
        (_, "/") => root.to_owned(),
        _ => [root, path].concat(),
    };

    let watches = connection.watches().await.into_iter();
    let mut kinds: Vec<WatchKind> =
        watches.filter(|watch| *watch.path == *full).map(|watch| watch.kind).collect();
    crate::sorted::sort(&mut kinds);
    kinds.dedup();
    kinds
}

/// Returns the event type that a client receives when a watch of this kind is removed.
fn removal_event_type(kind: WatchKind) -> &'static str {
    match kind {
        WatchKind::Data | WatchKind::Exist => "DataWatchRemoved",
        WatchKind::Child => "ChildWatchRemoved",
        WatchKind::Persistent | WatchKind::Recursive => "PersistentWatchRemoved",
    }
}
