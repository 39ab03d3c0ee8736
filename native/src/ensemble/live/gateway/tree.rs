//! The reads and watches of the tree browser.
//!
//! Every watch is a one-time watch, which the next read sets again. However often a znode changes,
//! it therefore causes one notification for each read that the page asks for.

use std::collections::BTreeSet;

use serde::Deserialize;
use serde_json::{Value, json};
use zablab_core::client::{WatchKind, WatchView};
use zablab_core::types::Path;
use zablab_core::wire::client::{Request, Response, WatcherType};
use zablab_core::zkcli::output::{CommandOutput, DataFormat};
use zablab_core::zkcli::{CliError, Root};

use super::outcome_json;
use super::page::Page;
use crate::ensemble::live::api::ApiError;
use crate::tools::shell::connection::{Caller, Connection};

/// Runtime limit (live mode): Reads in one request of the tree browser, and its watches. The
/// request is refused.
const READS_MAX: usize = 1000;
/// Runtime limit (live mode): Children of one znode in the tree browser. The rest are only counted.
const CHILDREN_MAX: usize = 200_000;
/// No further read is started once the results have this many bytes.
const REPLY_BYTES: usize = 4 << 20;

/// The body of a `read` request.
#[derive(Deserialize)]
pub struct ReadRequest {
    /// The reads to perform, in order.
    reads: Vec<Read>,
    /// The reads whose watches remain. All other watches of the tree browser are removed.
    watch: Vec<Read>,
}

#[derive(Deserialize)]
struct Read {
    kind: ReadKind,
    path: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum ReadKind {
    /// The stat, with a child watch.
    Stat,
    /// The stat and the names of the children, with a child watch.
    Children,
    /// The stat and the data, with a data watch.
    Data,
    /// The stat and the ACL, which cannot be watched.
    Acl,
}

impl Read {
    fn watch(&self) -> Option<(WatchKind, &str)> {
        match self.kind {
            ReadKind::Stat | ReadKind::Children => Some((WatchKind::Child, &self.path)),
            ReadKind::Data => Some((WatchKind::Data, &self.path)),
            ReadKind::Acl => None,
        }
    }
}

/// Performs reads and updates the watches. The results end early if the connection is lost or if
/// they are large.
///
/// # Errors
/// Fails if the request has too many reads.
pub async fn read(page: &Page, request: ReadRequest) -> Result<Value, ApiError> {
    if request.reads.len().max(request.watch.len()) > READS_MAX {
        return Err(ApiError::invalid(format!("a request may have at most {READS_MAX} reads")));
    }

    let connection = page.connection();
    let wanted: BTreeSet<_> = request.watch.iter().filter_map(Read::watch).collect();
    // While a command runs, unwanted watches remain until a later request.
    if let Ok(_lock) = page.watch_lock.try_lock() {
        remove_watches(&connection, |watch| !wanted.contains(&(watch.kind, &*watch.path))).await;
    }

    let existing = watches_of(&connection.relative_watches().await, Caller::Browser);
    let mut results = Vec::new();
    let mut bytes = 0;
    for read in &request.reads {
        if !connection.is_connected() || bytes >= REPLY_BYTES {
            break;
        }
        let watch = read.watch().is_some_and(|(kind, path)| {
            wanted.contains(&(kind, path)) && !existing.contains(&(kind, path.into()))
        });
        let outcome = perform(&connection, read, watch).await;
        bytes += match &outcome {
            Ok(CommandOutput::Children(names, _)) => names.iter().map(|name| name.len()).sum(),
            Ok(CommandOutput::Data(Some(data), ..)) => data.len(),
            Err(CliError::Lost { .. } | CliError::NotConnected) => break,
            _ => 0,
        };
        results.push(outcome_json(outcome));
    }

    let mut reply = json!({});
    reply["results"] = Value::Array(results);
    Ok(reply)
}

async fn perform(
    connection: &Connection,
    read: &Read,
    watch: bool,
) -> Result<CommandOutput, CliError> {
    let path = Path::from(&*read.path);
    let request = match read.kind {
        ReadKind::Stat | ReadKind::Children => Request::GetChildren2 { path, watch },
        ReadKind::Data => Request::GetData { path, watch },
        ReadKind::Acl => Request::GetAcl { path },
    };

    let response = connection.call_as(Caller::Browser, Root::Chroot, request).await;
    match response.map_err(|error| CliError::from_call_error(error, Some(&read.path)))? {
        Response::Children2 { stat, .. } if read.kind == ReadKind::Stat => {
            Ok(CommandOutput::Stat(stat))
        }
        Response::Children2 { mut children, stat } => {
            children.sort_unstable();
            children.truncate(CHILDREN_MAX);
            Ok(CommandOutput::Children(children, Some(stat)))
        }
        Response::Data { data, stat } => {
            Ok(CommandOutput::Data(data, DataFormat::Plain, Some(stat)))
        }
        Response::Acl { acl, stat } => Ok(CommandOutput::Acl(acl, Some(stat))),
        _ => Err(super::unexpected_response()),
    }
}

/// Removes the selected watches of the tree browser, except those that the console shares.
pub async fn remove_watches(connection: &Connection, is_selected: impl Fn(&WatchView) -> bool) {
    let mut watches = connection.relative_watches().await;
    let shared = watches_of(&watches, Caller::Shell);
    watches.retain(is_selected);
    for (kind, path) in watches_of(&watches, Caller::Browser).difference(&shared) {
        if !connection.is_connected() {
            return;
        }
        let kind =
            if *kind == WatchKind::Child { WatcherType::Children } else { WatcherType::Data };
        let request = Request::RemoveWatches { path: path.clone(), kind: kind.to_wire() };
        // This fails if the watch has just fired.
        let _ = connection.call_as(Caller::Browser, Root::Chroot, request).await;
    }
}

fn watches_of(watches: &[WatchView], caller: Caller) -> BTreeSet<(WatchKind, Path)> {
    let own = watches.iter().filter(|watch| Caller::of(watch.call) == caller);
    own.map(|watch| (watch.kind, watch.path.clone())).collect()
}
