//! Serves read requests from this server's local data tree.
//!
//! Request ordering and watch management are in [`super::clients`]. Source: ZooKeeper's
//! `FinalRequestProcessor`.

mod old_revisions;

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::config::FeatureFlags;
use crate::limits::{REPLY_BYTES_MAX, ZNODE_WORK};
use crate::request::acl::{AclChecker, client_info};
use crate::tree::acl_cache::READ;
use crate::tree::{Database, Watch, Znode};
use crate::txn::Id;
use crate::types::{Path, SessionId};
use crate::wire::client::{ErrorCode, ReadOp, ReadResult, Request, Response};

pub(crate) use self::old_revisions::estimate_reply_size;

/// The session and identities of the client that issued a read.
#[derive(Clone, Copy, Debug)]
pub struct ReadContext<'a> {
    /// The client's session, used by `getEphemerals`.
    pub session: SessionId,
    /// The identities of the connection, with the IP address last.
    pub auth: &'a [Id],
    /// The server's request processing settings.
    pub features: FeatureFlags,
}

impl ReadContext<'_> {
    fn acl_checker(&self) -> AclChecker<'_> {
        AclChecker { auth: self.auth, features: self.features }
    }

    /// Returns the znode if it exists and the connection has READ permission.
    fn readable_znode<'d>(
        &self,
        database: &'d Database,
        path: &str,
    ) -> Result<&'d Znode, ErrorCode> {
        let znode = find(database, path)?;
        self.acl_checker().check(&database.tree, znode, READ)?;
        Ok(znode)
    }
}

/// The outcome of a read request.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct ReadOutcome {
    /// The response or error code.
    pub result: Result<Response, ErrorCode>,
    /// The watches to register.
    pub watches: Vec<Watch>,
}

/// Executes a read request. Other requests fail with [`ErrorCode::Unimplemented`].
pub fn read(request: &Request, context: &ReadContext<'_>, database: &Database) -> ReadOutcome {
    match request {
        // ZooKeeper rejects NUL characters in `exists`, but not in other reads.
        Request::Exists { path, .. } if path.contains('\0') => {
            without_watch(Err(ErrorCode::BadArguments))
        }
        Request::Exists { path, watch } => {
            let found = context.readable_znode(database, path);
            // `exists` also watches a missing znode, so that clients can wait for its creation.
            let watch = *watch && !matches!(found, Err(ErrorCode::NoAuth));
            ReadOutcome {
                result: found.map(|znode| Response::Stat(znode.stat())),
                watches: if watch { Vec::from([Watch::Data(path.clone())]) } else { Vec::new() },
            }
        }
        Request::GetData { path, watch } => {
            let result = context
                .readable_znode(database, path)
                .map(|znode| Response::Data { data: znode.data.clone(), stat: znode.stat() });
            with_watch(result, *watch, || Watch::Data(path.clone()))
        }
        Request::GetAcl { path } => without_watch(get_acl(context, database, path)),
        Request::GetChildren { path, watch } => {
            let found = context.readable_znode(database, path);
            let result = found.and_then(|_| Ok(Response::Children(child_names(database, path)?)));
            with_watch(result, *watch, || Watch::Child(path.clone()))
        }
        Request::GetChildren2 { path, watch } => {
            let found = context.readable_znode(database, path);
            let result = found.and_then(|znode| {
                let children = child_names(database, path)?;
                Ok(Response::Children2 { children, stat: znode.stat() })
            });
            with_watch(result, *watch, || Watch::Child(path.clone()))
        }
        Request::GetAllChildrenNumber { path } => {
            without_watch(context.readable_znode(database, path).map(|_| {
                let number = database.tree.descendant_count(path);
                Response::Number(i32::try_from(number).unwrap_or(i32::MAX))
            }))
        }
        Request::GetEphemerals { prefix } => {
            without_watch(ephemerals(database, context.session, prefix).map(Response::Paths))
        }
        Request::WhoAmI => {
            without_watch(Ok(Response::Identities(context.auth.iter().map(client_info).collect())))
        }
        Request::MultiRead(ops) => multi_read(ops, context, database),
        Request::CreateSession { .. }
        | Request::CloseSession
        | Request::Create(_)
        | Request::Create2(_)
        | Request::CreateContainer(_)
        | Request::CreateTtl(_)
        | Request::Delete(_)
        | Request::DeleteContainer { .. }
        | Request::SetData(_)
        | Request::SetAcl(_)
        | Request::Check(_)
        | Request::Multi(_)
        | Request::Reconfig(_)
        | Request::Sync { .. }
        | Request::Auth(_)
        | Request::Ping
        | Request::AddWatch { .. }
        | Request::CheckWatches { .. }
        | Request::RemoveWatches { .. }
        | Request::SetWatches(_)
        | Request::SetWatches2(_) => without_watch(Err(ErrorCode::Unimplemented)),
    }
}

/// Adds the requested watch to the result, unless the read failed.
fn with_watch(
    result: Result<Response, ErrorCode>,
    watch: bool,
    make: impl FnOnce() -> Watch,
) -> ReadOutcome {
    let watches = if watch && result.is_ok() { Vec::from([make()]) } else { Vec::new() };
    ReadOutcome { result, watches }
}

fn without_watch(result: Result<Response, ErrorCode>) -> ReadOutcome {
    ReadOutcome { result, watches: Vec::new() }
}

/// Executes a multiRead. Each operation fails independently. No watches are set, because ZooKeeper
/// drops the watch flag when it decodes the request.
fn multi_read(ops: &[ReadOp], context: &ReadContext<'_>, database: &Database) -> ReadOutcome {
    let mut results = Vec::with_capacity(ops.len());
    let mut remaining = REPLY_BYTES_MAX;
    for op in ops {
        let result = match read(&op.clone().into(), context, database).result {
            Ok(Response::Data { data, stat }) => ReadResult::Data { data, stat },
            Ok(Response::Children(children)) => ReadResult::Children(children),
            Ok(_) => ReadResult::Error(ErrorCode::RuntimeInconsistency.to_wire()),
            Err(code) => ReadResult::Error(code.to_wire()),
        };
        let Some(left) = remaining.checked_sub(result.encoded_len()) else {
            return without_watch(Err(ErrorCode::MarshallingError));
        };
        remaining = left;
        results.push(result);
    }
    without_watch(Ok(Response::MultiRead(results)))
}

fn get_acl(
    context: &ReadContext<'_>,
    database: &Database,
    path: &Path,
) -> Result<Response, ErrorCode> {
    let znode = find(database, path)?;
    let acl = context.acl_checker().visible_acl(&database.tree, znode)?;
    Ok(Response::Acl { acl, stat: znode.stat() })
}

fn child_names(database: &Database, path: &str) -> Result<Vec<Arc<str>>, ErrorCode> {
    collect_within_limit(database.tree.children(path).map(Arc::from))
}

/// Collects the strings, or fails if they exceed the maximum reply size.
fn collect_within_limit(texts: impl Iterator<Item = Arc<str>>) -> Result<Vec<Arc<str>>, ErrorCode> {
    let mut remaining = REPLY_BYTES_MAX;
    let counted = texts.map(|text| {
        remaining = remaining.checked_sub(4 + text.len())?;
        Some(text)
    });
    counted.collect::<Option<Vec<_>>>().ok_or(ErrorCode::MarshallingError)
}

/// Returns the session's ephemerals that match a string prefix: `/a` also matches `/ab`.
fn ephemerals(
    database: &Database,
    session: SessionId,
    prefix: &str,
) -> Result<Vec<Path>, ErrorCode> {
    let all = database.tree.ephemerals_of(session);
    let is_all = matches!(prefix.trim(), "" | "/");
    collect_within_limit(all.filter(|path| is_all || path.starts_with(prefix)).cloned())
}

/// Returns whether a read may take much memory or time. The data of a single znode takes neither,
/// because the response shares it with the tree.
pub(crate) fn is_costly(request: &Request) -> bool {
    matches!(
        request,
        Request::GetAcl { .. }
            | Request::GetChildren { .. }
            | Request::GetChildren2 { .. }
            | Request::GetAllChildrenNumber { .. }
            | Request::GetEphemerals { .. }
            | Request::WhoAmI
            | Request::MultiRead(_)
    )
}

/// Returns the child watch that a read sets, without listing the children. No other
/// [costly](is_costly) read sets a watch.
pub(crate) fn child_watch(
    request: &Request,
    context: &ReadContext<'_>,
    database: &Database,
) -> Option<Watch> {
    match request {
        Request::GetChildren { path, watch: true }
        | Request::GetChildren2 { path, watch: true }
            if context.readable_znode(database, path).is_ok() =>
        {
            Some(Watch::Child(path.clone()))
        }
        _ => None,
    }
}

/// Returns the cost of a read in addition to its reply size; see
/// [`CLIENT_WORK_BUDGET`](crate::limits::CLIENT_WORK_BUDGET).
pub(crate) fn read_cost(request: &Request, database: &Database) -> u64 {
    let looked_at = match request {
        Request::GetAllChildrenNumber { .. } => database.tree.node_count(),
        Request::GetEphemerals { .. } => database.tree.ephemeral_count(),
        _ => 0,
    };
    looked_at * ZNODE_WORK
}

/// Estimates the cost of a read and its reply, in the unit of [`read_cost`].
pub(crate) fn estimate_work(request: &Request, database: &Database) -> u64 {
    let listing = |path| find(database, path).map_or(0, |it| u64::from(it.children) * ZNODE_WORK);
    match request {
        Request::GetChildren { path, .. } | Request::GetChildren2 { path, .. } => listing(path),
        Request::MultiRead(ops) => ops
            .iter()
            .map(|op| match op {
                ReadOp::GetChildren { path, .. } => ZNODE_WORK + listing(path),
                // Unlike a single `getData`, this copies the value.
                ReadOp::GetData { path, .. } => {
                    ZNODE_WORK + find(database, path).map_or(0, Znode::data_len) as u64
                }
            })
            .sum(),
        _ => read_cost(request, database),
    }
}

/// Looks up a znode. The empty path denotes the root in snapshots, but not in requests.
fn find<'a>(database: &'a Database, path: &str) -> Result<&'a Znode, ErrorCode> {
    let znode = if path.is_empty() { None } else { database.tree.get(path) };
    znode.ok_or(ErrorCode::NoNode)
}
