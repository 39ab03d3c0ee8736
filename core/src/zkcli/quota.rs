//! The quota commands: `setquota`, `listquota` and `delquota`.
//!
//! A quota is stored in two znodes under `/zookeeper/quota` followed by the subtree's path. That
//! path includes the chroot, whereas `zkCli.sh` would look for `/zookeeper` inside the chroot.
//! Based on `SetQuotaCommand`, `ListQuotaCommand` and `DelQuotaCommand`.

use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use bytes::Bytes;

use crate::client::parse_acl;
use crate::tree::QuotaStats;
use crate::tree::path::{QUOTA, ROOT, child_path};
use crate::types::Path;
use crate::wire::client::{
    CreateMode, CreateRequest, DeleteRequest, ErrorCode, Request, SetDataRequest,
};

use super::calls::{CliSession, Root, is_no_node};
use super::error::CliError;
use super::output::{CommandOutput, limits_text};
use super::spec::{CommandSpec, spec};
use super::words::{Arguments, Flag};
use super::write::ANY_VERSION;

const LIMITS: &str = "zookeeper_limits";
const STATS: &str = "zookeeper_stats";
const ZERO_USAGE: QuotaStats = QuotaStats { count: 0, bytes: 0, ..QuotaStats::UNLIMITED };

/// A quota command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum QuotaCommand {
    /// Sets quota limits. Limits of -1 are left unchanged.
    Set {
        /// The root of the subtree.
        path: Path,
        /// The new limits.
        limits: QuotaStats,
    },
    /// Shows a quota's limits and usage.
    List {
        /// The root of the subtree.
        path: Path,
    },
    /// Removes the selected limits, or the whole quota if none is selected.
    Delete {
        /// The root of the subtree.
        path: Path,
        /// The option letters of the limits to remove.
        which: Vec<&'static str>,
    },
}

const FLAGS: [&str; 4] = ["n", "b", "N", "B"];

/// The syntax of the quota commands.
pub(crate) const SPECS: &[CommandSpec] = &[
    CommandSpec {
        flags: &[
            Flag::with_value("n", "val", "soft limit on the number of znodes"),
            Flag::with_value("b", "val", "soft limit on the data size in bytes"),
            Flag::with_value("N", "val", "hard limit on the number of znodes"),
            Flag::with_value("B", "val", "hard limit on the data size in bytes"),
        ],
        words: 1..=1,
        ..spec("setquota", "-n|-b|-N|-B val path", "set a quota on a subtree")
    },
    CommandSpec { words: 1..=1, ..spec("listquota", "path", "print a subtree's quota and usage") },
    CommandSpec {
        flags: &[
            Flag::plain("n", "remove only the soft znode limit"),
            Flag::plain("b", "remove only the soft byte limit"),
            Flag::plain("N", "remove only the hard znode limit"),
            Flag::plain("B", "remove only the hard byte limit"),
        ],
        words: 1..=1,
        ..spec("delquota", "[-n|-b|-N|-B] path", "remove a quota")
    },
];

/// Parses a quota command. Returns `None` if `spec` is for another command.
///
/// # Errors
/// Fails if a limit is missing or invalid.
pub(crate) fn parse(
    spec: &CommandSpec,
    arguments: &Arguments,
) -> Result<Option<QuotaCommand>, CliError> {
    let path = Path::from(arguments.word(0));
    Ok(Some(match spec.name {
        "setquota" => {
            let mut limits = QuotaStats::UNLIMITED;
            for flag in FLAGS {
                let Some(value) = spec.number(arguments, flag)? else { continue };
                *limit(&mut limits, flag) = value;
                let counts = matches!(flag, "n" | "N");
                if counts && value <= 0 {
                    let message = "the num quota must be greater than zero";
                    return Err(CliError::Usage(message.into()));
                }
                if value < 0 {
                    let message = "the bytes quota must be greater than or equal to zero";
                    return Err(CliError::Usage(message.into()));
                }
            }
            if limits == QuotaStats::UNLIMITED {
                return Err(spec.usage_error());
            }
            QuotaCommand::Set { path, limits }
        }
        "listquota" => QuotaCommand::List { path },
        "delquota" => {
            let which = FLAGS.into_iter().filter(|flag| arguments.has(flag)).collect();
            QuotaCommand::Delete { path, which }
        }
        _ => return Ok(None),
    }))
}

/// Returns the limit that an option letter selects.
fn limit<'a>(limits: &'a mut QuotaStats, flag: &str) -> &'a mut i64 {
    match flag {
        "n" => &mut limits.count,
        "b" => &mut limits.bytes,
        "N" => &mut limits.count_hard,
        _ => &mut limits.bytes_hard,
    }
}

impl QuotaCommand {
    /// Executes the command against the server.
    ///
    /// # Errors
    /// Fails if the quota cannot be applied or a request fails.
    pub async fn run(&self, connection: &impl CliSession) -> Result<CommandOutput, CliError> {
        let (QuotaCommand::Set { path, .. }
        | QuotaCommand::List { path }
        | QuotaCommand::Delete { path, .. }) = self;
        // Check the path first, so that errors name it rather than a derived quota path.
        let is_there = connection.exists(Root::Chroot, path, false).await?.is_some();
        let subtree = Subtree::new(connection, path);
        match self {
            QuotaCommand::Set { limits, .. } if is_there => subtree.set(*limits).await,
            QuotaCommand::Set { .. } => Err(CliError::Failed(format!("{path} does not exist."))),
            QuotaCommand::List { .. } => subtree.list().await,
            QuotaCommand::Delete { which, .. } => subtree.delete(which).await,
        }
    }
}

/// A subtree and its quota znodes.
struct Subtree<'a, S> {
    connection: &'a S,
    /// The path as the user typed it.
    path: Path,
    /// The components of the absolute server path.
    names: Vec<String>,
}

impl<'a, S: CliSession> Subtree<'a, S> {
    fn new(connection: &'a S, path: &Path) -> Self {
        let full = [connection.chroot(), path].join("/");
        let names = full.split('/').filter(|name| !name.is_empty()).map(str::to_owned).collect();
        Subtree { connection, path: path.clone(), names }
    }

    /// Returns the quota znode for the first `depth` components of the path.
    fn quota_path_at(&self, depth: usize) -> Path {
        let names = self.names[..depth].iter();
        names.fold(Path::from(QUOTA), |path, name| child_path(&path, name))
    }

    fn quota_path(&self) -> Path {
        self.quota_path_at(self.names.len())
    }

    async fn read_stats(&self, name: &str) -> Result<Option<QuotaStats>, CliError> {
        let path = child_path(&self.quota_path(), name);
        match self.connection.data(Root::Server, &path, false).await {
            Ok((data, _)) => {
                let strange = || CliError::Failed(format!("invalid quota data in {path}"));
                QuotaStats::parse(&data.unwrap_or_default()).map(Some).ok_or_else(strange)
            }
            Err(error) if is_no_node(&error) => Ok(None),
            Err(error) => Err(error),
        }
    }

    async fn write(&self, name: &str, text: String) -> Result<(), CliError> {
        let path = child_path(&self.quota_path(), name);
        let data = Some(Bytes::from(text));
        let request =
            Request::SetData(SetDataRequest { path: path.clone(), data, version: ANY_VERSION });
        self.connection.write(Root::Server, &path, request).await.map(drop)
    }

    async fn create(&self, path: Path, data: Option<String>) -> Result<(), CliError> {
        let acl = parse_acl("world:anyone:cdrwa").unwrap_or_default();
        let data = data.map(Bytes::from);
        let flags = CreateMode::Persistent.to_wire();
        let request = Request::Create(CreateRequest { path: path.clone(), data, acl, flags });
        match self.connection.request_with_root(Root::Server, &path, request).await {
            Err(CliError::Refused { code, .. }) if code == ErrorCode::NodeExists.to_wire() => {
                Ok(())
            }
            result => result.map(drop),
        }
    }

    async fn remove(&self, path: &Path) -> Result<(), CliError> {
        let request = Request::Delete(DeleteRequest { path: path.clone(), version: ANY_VERSION });
        self.connection.request_with_root(Root::Server, path, request).await.map(drop)
    }

    /// Returns the children of a quota znode, or an empty list if it does not exist.
    async fn child_names(&self, path: &Path) -> Result<Vec<Path>, CliError> {
        match self.connection.children(Root::Server, path, false).await {
            Ok((names, _)) => Ok(names),
            Err(error) if is_no_node(&error) => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }

    /// Checks that no ancestor or descendant has a quota, because quotas cannot be nested.
    async fn check_not_nested(&self) -> Result<(), CliError> {
        let limited = |names: &[Path]| names.iter().any(|name| **name == *LIMITS);
        let path = &self.path;
        for depth in 1..self.names.len() {
            let quota_dir = self.quota_path_at(depth);
            if limited(&self.child_names(&quota_dir).await?) {
                let parent = &quota_dir[QUOTA.len()..];
                let message = format!("{path} has a parent {parent} which has a quota");
                return Err(CliError::Failed(message));
            }
        }

        let mut waiting = vec![self.quota_path()];
        while let Some(quota_dir) = waiting.pop() {
            let names = self.child_names(&quota_dir).await?;
            if limited(&names) && quota_dir != self.quota_path() {
                let child = &quota_dir[QUOTA.len()..];
                let message = format!("{path} has a child {child} which has a quota");
                return Err(CliError::Failed(message));
            }
            let inner = names.iter().filter(|name| ![LIMITS, STATS].contains(&&***name));
            waiting.extend(inner.map(|name| child_path(&quota_dir, name)));
        }
        Ok(())
    }

    async fn set(&self, wanted: QuotaStats) -> Result<CommandOutput, CliError> {
        if self.names.is_empty() {
            return Err(CliError::Failed(format!("cannot set a quota on {ROOT}")));
        }
        if self.quota_path()[QUOTA.len()..].starts_with(QUOTA) {
            let message = format!("cannot set a quota under the path: {QUOTA}");
            return Err(CliError::Failed(message));
        }
        self.check_not_nested().await?;

        for depth in 1..=self.names.len() {
            self.create(self.quota_path_at(depth), None).await?;
        }
        let limits = match self.read_stats(LIMITS).await? {
            None => {
                let quota_dir = self.quota_path();
                self.create(child_path(&quota_dir, LIMITS), Some(limits_text(&wanted))).await?;
                let QuotaStats { count, bytes, .. } = ZERO_USAGE;
                let nothing = format!("count={count},bytes={bytes}");
                self.create(child_path(&quota_dir, STATS), Some(nothing)).await?;
                wanted
            }
            Some(mut limits) => {
                let mut wanted = wanted;
                for flag in FLAGS {
                    let value = *limit(&mut wanted, flag);
                    if value >= 0 {
                        *limit(&mut limits, flag) = value;
                    }
                }
                self.write(LIMITS, limits_text(&limits)).await?;
                limits
            }
        };

        let used = self.read_stats(STATS).await?.unwrap_or(ZERO_USAGE);
        Ok(CommandOutput::Lines("warnings", exceeded_limit_warnings(&limits, &used)))
    }

    async fn list(&self) -> Result<CommandOutput, CliError> {
        let path = self.path.clone();
        match self.read_stats(LIMITS).await? {
            Some(limits) => {
                let kept_at = child_path(&self.quota_path(), LIMITS);
                let used = self.read_stats(STATS).await?;
                Ok(CommandOutput::Quota { path, limits_path: kept_at, limits, used })
            }
            None => Err(CliError::Failed(format!("quota for {path} does not exist."))),
        }
    }

    async fn delete(&self, which: &[&str]) -> Result<CommandOutput, CliError> {
        let Some(mut limits) = self.read_stats(LIMITS).await? else {
            let message = format!("Quota does not exist for {}", self.path);
            return Ok(CommandOutput::Lines("warnings", vec![message]));
        };

        if !which.is_empty() {
            for flag in which {
                *limit(&mut limits, flag) = -1;
            }
            self.write(LIMITS, limits_text(&limits)).await?;
            return Ok(CommandOutput::Done);
        }

        for name in [LIMITS, STATS] {
            match self.remove(&child_path(&self.quota_path(), name)).await {
                Err(error) if !is_no_node(&error) => return Err(error),
                _ => {}
            }
        }

        // Remove the quota znodes that are now empty.
        for depth in (1..=self.names.len()).rev() {
            let quota_dir = self.quota_path_at(depth);
            if !self.child_names(&quota_dir).await?.is_empty() {
                break;
            }
            self.remove(&quota_dir).await?;
        }
        Ok(CommandOutput::Done)
    }
}

/// Returns a warning for each limit that is already exceeded.
fn exceeded_limit_warnings(limits: &QuotaStats, used: &QuotaStats) -> Vec<String> {
    let exceeded = |limits: [i64; 2], used| limits.iter().any(|&limit| 0 <= limit && limit < used);
    let warn = |of: &str, used| {
        format!("[Warning]: the {of} quota you create is less than the existing {of}:{used}")
    };

    let mut warnings = Vec::new();
    if exceeded([limits.count, limits.count_hard], used.count) {
        warnings.push(warn("count", used.count));
    }
    if exceeded([limits.bytes, limits.bytes_hard], used.bytes) {
        warnings.push(warn("bytes", used.bytes));
    }
    warnings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warns_if_limit_is_already_exceeded() {
        let used = QuotaStats { count: 3, bytes: 7, ..QuotaStats::UNLIMITED };
        let message = |limits| exceeded_limit_warnings(&limits, &used);
        assert_eq!(message(QuotaStats::UNLIMITED), [] as [&str; 0]);
        assert_eq!(
            message(QuotaStats { count: 3, bytes_hard: 7, ..QuotaStats::UNLIMITED }),
            [] as [&str; 0]
        );
        let count = "[Warning]: the count quota you create is less than the existing count:3";
        assert_eq!(message(QuotaStats { count_hard: 2, ..QuotaStats::UNLIMITED }), [count]);
        assert_eq!(message(QuotaStats { bytes: 0, ..QuotaStats::UNLIMITED }).len(), 1);
    }
}
