//! Commands that read: `ls`, `get`, `stat`, `getAcl`, `sync`, `config`, `whoami`,
//! `getEphemerals`, `getAllChildrenNumber`.

use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use super::calls::{CliSession, Root, is_no_node, unexpected_response};
use super::error::CliError;
use super::output::{CommandOutput, DataFormat};
use super::spec::{CommandSpec, spec};
use super::words::{Arguments, Flag};
use crate::tree::path::{CONFIG, ROOT, child_path};
use crate::types::Path;
use crate::wire::client::{Request, Response, Stat};

/// A read command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadCommand {
    /// Lists the children of a znode.
    Ls {
        /// The path of the znode.
        path: Path,
        /// Whether to set a child watch.
        watch: bool,
        /// Whether to print the stat.
        stat: bool,
    },
    /// Lists a znode and all its descendants.
    Tree {
        /// The root of the subtree.
        path: Path,
        /// Whether to set watches on the listed znodes.
        watch: bool,
    },
    /// Prints the data of a znode.
    Get {
        /// The path of the znode.
        path: Path,
        /// Whether to set a data watch.
        watch: bool,
        /// Whether to print the stat.
        stat: bool,
        /// The output format of the data.
        form: DataFormat,
    },
    /// Prints the stat of a znode.
    Stat {
        /// The path of the znode.
        path: Path,
        /// Whether to set a watch, even if the znode does not exist.
        watch: bool,
    },
    /// Prints the ACL of a znode.
    GetAcl {
        /// The path of the znode.
        path: Path,
        /// Whether to print the stat.
        stat: bool,
    },
    /// Waits until the server has caught up with the leader.
    Sync {
        /// The path to sync, which the server ignores.
        path: Path,
    },
    /// Prints the configuration of the ensemble.
    Config {
        /// Whether to print only the version and the connect string.
        hosts: bool,
        /// Whether to set a watch on the configuration.
        watch: bool,
        /// Whether to print the stat.
        stat: bool,
    },
    /// Prints the identities of the connection.
    WhoAmI,
    /// Lists the session's ephemeral znodes.
    Ephemerals {
        /// The path prefix to filter by.
        prefix: Path,
    },
    /// Prints the number of descendants of a znode.
    Descendants {
        /// The path of the znode.
        path: Path,
    },
}

const STAT: Flag = Flag::plain("s", "also print the stat");
const WATCH: Flag = Flag::plain("w", "watch for changes");

/// The syntax of the read commands.
pub(crate) const SPECS: &[CommandSpec] = &[
    CommandSpec {
        flags: &[STAT, WATCH, Flag::plain("R", "list all descendants")],
        words: 1..=1,
        ..spec("ls", "[-s] [-w] [-R] path", "list the children of a znode")
    },
    CommandSpec {
        flags: &[
            STAT,
            WATCH,
            Flag::plain("b", "print the data in base64"),
            Flag::plain("x", "print the data in hex"),
        ],
        words: 1..=1,
        ..spec("get", "[-s] [-w] [-b] [-x] path", "print the data of a znode")
    },
    CommandSpec {
        flags: &[WATCH],
        words: 1..=1,
        ..spec("stat", "[-w] path", "print the stat of a znode")
    },
    CommandSpec {
        flags: &[STAT],
        words: 1..=1,
        ..spec("getAcl", "[-s] path", "print the ACL of a znode")
    },
    CommandSpec { words: 1..=1, ..spec("sync", "path", "wait until the server has caught up") },
    CommandSpec {
        flags: &[Flag::plain("c", "print version and connect string"), WATCH, STAT],
        ..spec("config", "[-c] [-w] [-s]", "print the configuration of the ensemble")
    },
    spec("whoami", "", "print the identities of this connection"),
    CommandSpec {
        words: 0..=1,
        ..spec("getEphemerals", "path", "print the ephemeral znodes of this session")
    },
    CommandSpec {
        words: 1..=1,
        ..spec("getAllChildrenNumber", "path", "count the descendants of a znode")
    },
];

/// Parses a read command. Returns `None` if `spec` is for another command.
pub(crate) fn parse(spec: &CommandSpec, arguments: &Arguments) -> Option<ReadCommand> {
    let path = || Path::from(arguments.word(0));
    let watch = arguments.has("w");
    let stat = arguments.has("s");
    Some(match spec.name {
        "ls" if arguments.has("R") => ReadCommand::Tree { path: path(), watch },
        "ls" => ReadCommand::Ls { path: path(), watch, stat },
        "get" => {
            let form = if arguments.has("x") {
                DataFormat::Hex
            } else if arguments.has("b") {
                DataFormat::Base64
            } else {
                DataFormat::Plain
            };
            ReadCommand::Get { path: path(), watch, stat, form }
        }
        "stat" => ReadCommand::Stat { path: path(), watch },
        "getAcl" => ReadCommand::GetAcl { path: path(), stat },
        "sync" => ReadCommand::Sync { path: path() },
        "config" => ReadCommand::Config { hosts: arguments.has("c"), watch, stat },
        "whoami" => ReadCommand::WhoAmI,
        "getEphemerals" => {
            let prefix = arguments.words.first().map_or(ROOT, String::as_str).into();
            ReadCommand::Ephemerals { prefix }
        }
        "getAllChildrenNumber" => ReadCommand::Descendants { path: path() },
        _ => return None,
    })
}

impl ReadCommand {
    /// Executes the command against the server.
    ///
    /// # Errors
    /// Fails if a request fails.
    pub async fn run(&self, connection: &impl CliSession) -> Result<CommandOutput, CliError> {
        match self {
            ReadCommand::Ls { path, watch, stat: wanted } => {
                let (children, stat) = connection.children(Root::Chroot, path, *watch).await?;
                Ok(CommandOutput::Children(children, stat_if(*wanted, stat)))
            }
            ReadCommand::Tree { path, watch } => {
                list_subtree(connection, path, *watch).await.map(CommandOutput::Tree)
            }
            ReadCommand::Get { path, watch, stat: wanted, form } => {
                let (data, stat) = connection.data(Root::Chroot, path, *watch).await?;
                Ok(CommandOutput::Data(data, *form, stat_if(*wanted, stat)))
            }
            ReadCommand::Stat { path, watch } => {
                // Unlike in `exists`, a missing znode is an error here.
                let request = Request::Exists { path: path.clone(), watch: *watch };
                match connection.request_for_path(path, request).await? {
                    Response::Stat(stat) => Ok(CommandOutput::Stat(stat)),
                    other => Err(unexpected_response(&other)),
                }
            }
            ReadCommand::GetAcl { path, stat: wanted } => {
                let (acl, stat) = connection.acl(path).await?;
                Ok(CommandOutput::Acl(acl, stat_if(*wanted, stat)))
            }
            ReadCommand::Sync { path } => {
                let request = Request::Sync { path: path.clone() };
                connection.request_for_path(path, request).await?;
                Ok(CommandOutput::Text("sync", "Sync is OK".into()))
            }
            ReadCommand::Config { hosts, watch, stat: wanted } => {
                // The configuration znode is outside the chroot.
                let (data, stat) = connection.data(Root::Server, CONFIG, *watch).await?;
                let data = if *hosts {
                    let text = data.unwrap_or_default();
                    Some(client_hosts(&String::from_utf8_lossy(&text)).into())
                } else {
                    data
                };
                Ok(CommandOutput::Data(data, DataFormat::Plain, stat_if(*wanted, stat)))
            }
            ReadCommand::WhoAmI => match connection.send_request(Request::WhoAmI).await? {
                Response::Identities(infos) => Ok(CommandOutput::Identities(infos)),
                other => Err(unexpected_response(&other)),
            },
            ReadCommand::Ephemerals { prefix } => {
                let request = Request::GetEphemerals { prefix: prefix.clone() };
                match connection.request_for_path(prefix, request).await? {
                    Response::Paths(mut paths) => {
                        paths.sort();
                        Ok(CommandOutput::Paths(paths))
                    }
                    other => Err(unexpected_response(&other)),
                }
            }
            ReadCommand::Descendants { path } => {
                let request = Request::GetAllChildrenNumber { path: path.clone() };
                match connection.request_for_path(path, request).await? {
                    Response::Number(number) => Ok(CommandOutput::Number(number)),
                    other => Err(unexpected_response(&other)),
                }
            }
        }
    }
}

/// Lists a znode and its descendants in `zkCli.sh` order: a znode's children, then those of its
/// first child, and so on. Znodes deleted during the walk are skipped.
///
/// # Errors
/// Fails if the root znode does not exist or a request fails.
pub(crate) async fn list_subtree(
    connection: &impl CliSession,
    path: &Path,
    watch: bool,
) -> Result<Vec<Path>, CliError> {
    connection.data(Root::Chroot, path, watch).await?;
    let mut found = vec![path.clone()];
    // A stack of the znodes whose children have not been listed yet.
    let mut waiting = vec![path.clone()];
    while let Some(parent) = waiting.pop() {
        let names = match connection.children(Root::Chroot, &parent, watch).await {
            Ok((names, _)) => names,
            Err(error) if is_no_node(&error) => continue,
            Err(error) => return Err(error),
        };
        let paths: Vec<Path> = names.iter().map(|name| child_path(&parent, name)).collect();
        found.extend(paths.iter().cloned());
        waiting.extend(paths.into_iter().rev());
    }
    Ok(found)
}

/// Formats a configuration's version and client addresses, such as `100000000 a:2181,b:2181`.
fn client_hosts(config: &str) -> String {
    let mut version = "";
    let mut hosts = Vec::new();
    for (name, value) in config.lines().filter_map(|line| line.split_once('=')) {
        if name == "version" {
            version = value;
        } else if name.starts_with("server.")
            && let Some((_, client)) = value.split_once(';')
        {
            // A port without a host means the wildcard address.
            hosts.push(if client.contains(':') {
                client.to_owned()
            } else {
                format!("0.0.0.0:{client}")
            });
        }
    }
    format!("{version} {}", hosts.join(","))
}

/// Returns `stat` if the command's `-s` option asks for it.
fn stat_if(is_wanted: bool, stat: Stat) -> Option<Stat> {
    if is_wanted { Some(stat) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extracts_client_addresses_from_config() {
        let config = "server.1=a:2888:3888:participant;2181\n\
                      server.2=b:2888:3888:observer;b:2182\n\
                      server.3=c:2888:3888:participant\n\
                      version=100000000";
        assert_eq!(client_hosts(config), "100000000 0.0.0.0:2181,b:2182");
        assert_eq!(client_hosts(""), " ");
    }
}
