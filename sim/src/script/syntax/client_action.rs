//! Client operations in scripts and their text form.

use std::fmt::{self, Display, Formatter};

use zablab_core::client::{ReconnectTrait, acl_text};
use zablab_core::recipes::{RecipeCommand, WaitPolicy};
use zablab_core::txn::Acl;
use zablab_core::types::ServerId;

use super::args::{Duration, Quoted, ServerSelector};
use super::reconfig::Reconfig;

/// An operation performed by a simulated client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientAction {
    /// Connects to one of the listed servers, trying them in order.
    Connect {
        /// The servers to try.
        to: ServerSelector,
        /// The requested session timeout, in microseconds.
        timeout_us: Option<u64>,
        /// Whether the client accepts a read-only server.
        read_only: bool,
    },
    /// Closes the connection but keeps the session.
    Disconnect,
    /// Resumes the session at a server.
    MoveTo(ServerId),
    /// Terminates the client without closing its session.
    Crash,
    /// Pauses the client.
    Pause,
    /// Resumes a paused client.
    Resume,
    /// Closes the session.
    Close,
    /// Sends a write request.
    Write {
        /// The write to send.
        write: Write,
        /// The number of times to send the request.
        times: u32,
    },
    /// Sends several writes as one atomic `multi` request.
    Multi(Vec<MultiPart>),
    /// Sends a read request.
    Read {
        /// The type of read.
        what: Read,
        /// The znode path.
        path: String,
        /// Whether to set a watch.
        watch: bool,
        /// The number of times to send the request.
        times: u32,
    },
    /// Waits until the client's server has caught up with the leader's commits.
    Sync(String),
    /// Adds authentication credentials to the connection.
    Auth {
        /// The authentication scheme, such as `digest`.
        scheme: String,
        /// The credentials.
        secret: String,
    },
    /// Sets a znode's ACL.
    SetAcl {
        /// The znode path.
        path: String,
        /// The new ACL.
        acl: Vec<Acl>,
        /// The expected ACL version (`aversion`), if any.
        version: Option<i32>,
    },
    /// Adds a persistent watch.
    AddWatch {
        /// The znode path.
        path: String,
        /// Whether the watch also covers all descendants.
        recursive: bool,
    },
    /// Removes all of the client's watches on a znode.
    RemoveWatches(String),
    /// Runs a recipe operation, such as acquiring a lock.
    Recipe(RecipeCommand),
    /// Reconfigures the ensemble.
    Reconfig(Reconfig),
    /// Enters a line in the client's zkCli console.
    Cli(String),
    /// `on-reconnect NAME`
    OnReconnect(ReconnectTrait),
}

/// A write request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Write {
    /// Creates a znode.
    Create {
        /// The znode path, or its prefix for a sequential znode.
        path: String,
        /// The initial data.
        data: Data,
        /// Whether the znode is ephemeral.
        ephemeral: bool,
        /// Whether the znode is sequential.
        sequential: bool,
        /// The ACL. `None` means `world:anyone` with all permissions.
        acl: Option<Vec<Acl>>,
    },
    /// Sets a znode's data.
    Set {
        /// The znode path.
        path: String,
        /// The new data.
        data: Data,
        /// The expected version, if any.
        version: Option<i32>,
    },
    /// Deletes a znode.
    Delete {
        /// The znode path.
        path: String,
        /// The expected version, if any.
        version: Option<i32>,
    },
}

/// The data to write to a znode.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Data {
    /// A literal string.
    Text(String),
    /// This many `x` bytes.
    Size(u32),
}

/// One operation of a `multi` request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MultiPart {
    /// A create, set or delete.
    Write(Write),
    /// Checks that a znode has the given version.
    Check(String, i32),
}

/// The type of a read request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Read {
    /// `getData`: returns the data and the `Stat`.
    Get,
    /// `exists`: returns the `Stat`.
    Exists,
    /// `getChildren`: returns the names of the children.
    Children,
    /// `getACL`: returns the ACL.
    Acl,
}

impl ClientAction {
    /// Returns the word that names this operation in a script.
    pub(crate) fn keyword(&self) -> &'static str {
        match self {
            ClientAction::Connect { .. } => "connect",
            ClientAction::Disconnect => "disconnect",
            ClientAction::MoveTo(_) => "move-to",
            ClientAction::Crash => "crash",
            ClientAction::Pause => "pause",
            ClientAction::Resume => "resume",
            ClientAction::Close => "close",
            ClientAction::Write { write: Write::Create { .. }, .. } => "create",
            ClientAction::Write { write: Write::Set { .. }, .. } => "set",
            ClientAction::Write { write: Write::Delete { .. }, .. } => "delete",
            ClientAction::Multi(_) => "multi",
            ClientAction::Read { what: Read::Get, .. } => "get",
            ClientAction::Read { what: Read::Exists, .. } => "exists",
            ClientAction::Read { what: Read::Children, .. } => "children",
            ClientAction::Read { what: Read::Acl, .. } => "get-acl",
            ClientAction::Sync(_) => "sync",
            ClientAction::Auth { .. } => "auth",
            ClientAction::SetAcl { .. } => "set-acl",
            ClientAction::AddWatch { .. } => "add-watch",
            ClientAction::RemoveWatches(_) => "remove-watches",
            ClientAction::Recipe(command) => command.verb.name(),
            ClientAction::Reconfig(_) => "reconfig",
            ClientAction::OnReconnect(_) => "on-reconnect",
            ClientAction::Cli(_) => "cli",
        }
    }

    /// Returns the path of the one znode that this operation names.
    pub(crate) fn path(&self) -> Option<&str> {
        match self {
            ClientAction::Write { write: Write::Create { path, .. }, .. }
            | ClientAction::Write { write: Write::Set { path, .. }, .. }
            | ClientAction::Write { write: Write::Delete { path, .. }, .. }
            | ClientAction::Read { path, .. }
            | ClientAction::Sync(path)
            | ClientAction::SetAcl { path, .. }
            | ClientAction::AddWatch { path, .. }
            | ClientAction::RemoveWatches(path) => Some(path),
            ClientAction::Recipe(command) => Some(&command.path),
            _ => None,
        }
    }
}

impl Display for ClientAction {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ClientAction::Connect { to, timeout_us, read_only } => {
                write!(f, "connect {to}")?;
                if let Some(us) = timeout_us {
                    write!(f, " timeout {}", Duration(*us))?;
                }
                f.write_str(if *read_only { " read-only" } else { "" })
            }
            ClientAction::Disconnect => write!(f, "disconnect"),
            ClientAction::MoveTo(sid) => write!(f, "move-to {sid}"),
            ClientAction::Crash => write!(f, "crash"),
            ClientAction::Pause => write!(f, "pause"),
            ClientAction::Resume => write!(f, "resume"),
            ClientAction::Close => write!(f, "close"),
            ClientAction::Write { write, times: 1 } => write!(f, "{write}"),
            ClientAction::Write { write, times } => write!(f, "{write} times {times}"),
            ClientAction::Multi(parts) => {
                for (index, part) in parts.iter().enumerate() {
                    f.write_str(if index == 0 { "multi { " } else { "; " })?;
                    match part {
                        MultiPart::Write(write) => write!(f, "{write}")?,
                        MultiPart::Check(path, version) => {
                            write!(f, "check {} version {version}", Quoted(path))?;
                        }
                    }
                }
                f.write_str(" }")
            }
            ClientAction::Read { path, watch, times, .. } => {
                let name = self.keyword();
                let watch = if *watch { " watch" } else { "" };
                write!(f, "{name} {}{watch}", Quoted(path))?;
                if *times == 1 { Ok(()) } else { write!(f, " times {times}") }
            }
            ClientAction::Sync(path) => write!(f, "sync {}", Quoted(path)),
            ClientAction::Auth { scheme, secret } => write!(f, "auth {scheme} {}", Quoted(secret)),
            ClientAction::SetAcl { path, acl, version } => {
                write!(f, "set-acl {} {}", Quoted(path), Quoted(&acl_text(acl)))?;
                write_optional_version(f, *version)
            }
            ClientAction::AddWatch { path, recursive } => {
                write!(f, "add-watch {}", Quoted(path))?;
                f.write_str(if *recursive { " recursive" } else { "" })
            }
            ClientAction::RemoveWatches(path) => write!(f, "remove-watches {}", Quoted(path)),
            ClientAction::Recipe(ask) => {
                write!(f, "{} {}", ask.verb.name(), Quoted(&ask.path))?;
                if !ask.text.is_empty() {
                    write!(f, " {}", Quoted(&ask.text))?;
                }
                if ask.number > 0 {
                    write!(f, " number {}", ask.number)?;
                }
                match ask.patience {
                    WaitPolicy::Forever => {}
                    WaitPolicy::Try => f.write_str(" try")?,
                    WaitPolicy::Within(ms) => {
                        write!(f, " within {}", Duration(u64::from(ms) * 1000))?
                    }
                }
                match ask.hold_ms {
                    0 => Ok(()),
                    ms => write!(f, " for {}", Duration(u64::from(ms) * 1000)),
                }
            }
            ClientAction::Cli(line) => write!(f, "cli {}", Quoted(line)),
            ClientAction::OnReconnect(added) => write!(f, "on-reconnect {}", added.name()),
            ClientAction::Reconfig(reconfig) => write!(f, "{reconfig}"),
        }
    }
}

impl Display for Write {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Write::Create { path, data, ephemeral, sequential, acl } => {
                write!(f, "create {} {data}", Quoted(path))?;
                f.write_str(if *ephemeral { " ephemeral" } else { "" })?;
                f.write_str(if *sequential { " sequential" } else { "" })?;
                match acl {
                    Some(acl) => write!(f, " acl {}", Quoted(&acl_text(acl))),
                    None => Ok(()),
                }
            }
            Write::Set { path, data, version } => {
                write!(f, "set {} {data}", Quoted(path))?;
                write_optional_version(f, *version)
            }
            Write::Delete { path, version } => {
                write!(f, "delete {}", Quoted(path))?;
                write_optional_version(f, *version)
            }
        }
    }
}

impl Display for Data {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Data::Text(text) => write!(f, "{}", Quoted(text)),
            Data::Size(size) => write!(f, "bytes {size}"),
        }
    }
}

fn write_optional_version(f: &mut Formatter<'_>, version: Option<i32>) -> fmt::Result {
    match version {
        Some(version) => write!(f, " version {version}"),
        None => Ok(()),
    }
}
