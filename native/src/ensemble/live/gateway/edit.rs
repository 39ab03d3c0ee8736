//! The writes of the tree browser. Data is always in base64.

use std::sync::atomic::{AtomicUsize, Ordering};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde::Deserialize;
use serde_json::Value;
use zablab_core::client::{CallError, WatchView, parse_acl};
use zablab_core::limits::JUTE_MAX_BUFFER;
use zablab_core::types::{Path, Xid};
use zablab_core::wire::client::{
    self as wire, CreateMode, CreateTtlRequest, Request, Response, SetDataRequest, encode_request,
};
use zablab_core::zkcli::output::CommandOutput;
use zablab_core::zkcli::{CliError, CliSession, Command, Root};

use super::{outcome_json, unexpected_response};
use crate::ensemble::live::api::ApiError;
use crate::tools::shell::connection::Connection;

/// The body of a `create` request.
#[derive(Deserialize)]
pub struct CreateRequest {
    path: String,
    data: String,
    /// The name of a constant of ZooKeeper's `CreateMode`.
    mode: String,
    /// In zkCli's syntax.
    acl: String,
    /// In milliseconds, for the TTL modes.
    #[serde(default)]
    ttl: i64,
}

/// The body of a `set` request.
#[derive(Deserialize)]
pub struct SetRequest {
    path: String,
    data: String,
    version: i32,
}

/// The body of a `delete` request.
#[derive(Deserialize)]
pub struct DeleteRequest {
    path: String,
    /// The expected data version. The delete of a subtree ignores it.
    version: i32,
    /// The number of descendants that the user has agreed to delete with the znode.
    #[serde(default)]
    descendants: usize,
}

/// The body of a `count` request.
#[derive(Deserialize)]
pub struct CountRequest {
    path: String,
}

/// Creates a znode.
///
/// # Errors
/// Fails if the mode, the ACL or the encoding of the data is invalid.
pub async fn create(connection: &Connection, request: CreateRequest) -> Result<Value, ApiError> {
    let mode = match &*request.mode {
        "PERSISTENT" => CreateMode::Persistent,
        "PERSISTENT_SEQUENTIAL" => CreateMode::PersistentSequential,
        "EPHEMERAL" => CreateMode::Ephemeral,
        "EPHEMERAL_SEQUENTIAL" => CreateMode::EphemeralSequential,
        "CONTAINER" => CreateMode::Container,
        "PERSISTENT_WITH_TTL" => CreateMode::PersistentWithTtl,
        "PERSISTENT_SEQUENTIAL_WITH_TTL" => CreateMode::PersistentSequentialWithTtl,
        other => return Err(ApiError::invalid(format!("invalid create mode '{other}'"))),
    };
    let Some(acl) = parse_acl(&request.acl) else {
        let code = wire::ErrorCode::InvalidAcl.to_wire();
        return Ok(outcome_json(Err(CliError::Refused { code, path: Some(request.path) })));
    };

    let path = request.path.as_str().into();
    let data = Some(decode(&request.data)?);
    let create = wire::CreateRequest { path, data, acl, flags: mode.to_wire() };
    let create = match mode {
        CreateMode::Container => Request::CreateContainer(create),
        _ if mode.is_ttl() => Request::CreateTtl(CreateTtlRequest { create, ttl_ms: request.ttl }),
        _ => Request::Create(create),
    };
    Ok(outcome_json(send(connection, &request.path, create).await))
}

/// Sets the data of a znode if it has the expected version.
///
/// # Errors
/// Fails if the encoding of the data is invalid.
pub async fn set(connection: &Connection, request: SetRequest) -> Result<Value, ApiError> {
    let path = request.path.as_str().into();
    let data = Some(decode(&request.data)?);
    let set = Request::SetData(SetDataRequest { path, data, version: request.version });
    Ok(outcome_json(send(connection, &request.path, set).await))
}

/// Deletes a znode, or a subtree as `deleteall` does. If the znode has more descendants than the
/// request says, the error is `NOTEMPTY`, and nothing is deleted.
pub async fn delete(connection: &Connection, request: DeleteRequest) -> Value {
    let DeleteRequest { path, version, descendants } = request;
    if descendants > 0 {
        return outcome_json(delete_subtree(connection, path, descendants).await);
    }
    let delete = wire::DeleteRequest { path: path.as_str().into(), version };
    outcome_json(send(connection, &path, Request::Delete(delete)).await)
}

/// Counts the descendants of a znode.
pub async fn count(connection: &Connection, request: CountRequest) -> Value {
    let count = Request::GetAllChildrenNumber { path: request.path.as_str().into() };
    outcome_json(send(connection, &request.path, count).await)
}

/// `deleteall` lists the whole subtree first, and then deletes only the znodes that it has listed.
async fn delete_subtree(
    connection: &Connection,
    path: String,
    descendants: usize,
) -> Result<CommandOutput, CliError> {
    let command = Command::parse(&["deleteall".into(), path], |_| {})?;
    let session = LimitedListing { connection, listed: AtomicUsize::new(0), limit: descendants };
    command.run(&session).await.unwrap_or(Ok(CommandOutput::Done))
}

/// A session whose listings fail once they have returned more than `limit` children in total.
struct LimitedListing<'a> {
    connection: &'a Connection,
    listed: AtomicUsize,
    limit: usize,
}

impl CliSession for LimitedListing<'_> {
    async fn call(&self, root: Root, request: Request) -> Result<Response, CallError> {
        let response = self.connection.call(root, request).await?;
        if let Response::Children2 { children, .. } = &response {
            let before = self.listed.fetch_add(children.len(), Ordering::Relaxed);
            if before + children.len() > self.limit {
                return Err(CallError::Refused { code: wire::ErrorCode::NotEmpty.to_wire() });
            }
        }
        Ok(response)
    }

    fn chroot(&self) -> &str {
        self.connection.chroot()
    }

    async fn has_server(&self) -> bool {
        self.connection.has_server().await
    }

    async fn watches(&self) -> Vec<WatchView> {
        self.connection.watches().await
    }

    async fn remove_watches_locally(&self, path: Path, kind: wire::WatcherType) {
        self.connection.remove_watches_locally(path, kind).await;
    }

    async fn read_file(&self, _: &str) -> Result<String, String> {
        Err("a delete reads no file".into())
    }
}

async fn send(
    connection: &Connection,
    path: &str,
    request: Request,
) -> Result<CommandOutput, CliError> {
    // A server would close the connection without a reason.
    let len = encode_request(Xid(0), &request).len() - size_of::<u32>();
    if len > JUTE_MAX_BUFFER {
        return Err(CliError::Usage(format!(
            "the request has {len} bytes, and jute.maxbuffer allows {JUTE_MAX_BUFFER}"
        )));
    }
    match connection.request_for_path(path, request).await? {
        Response::Create { path } | Response::Create2 { path, .. } => {
            Ok(CommandOutput::Created(path))
        }
        Response::Stat(stat) => Ok(CommandOutput::Stat(stat)),
        Response::Number(number) => Ok(CommandOutput::Number(number)),
        Response::Empty => Ok(CommandOutput::Done),
        _ => Err(unexpected_response()),
    }
}

fn decode(text: &str) -> Result<Bytes, ApiError> {
    let invalid = |error| ApiError::invalid(format!("invalid base64 data: {error}"));
    STANDARD.decode(text).map(Bytes::from).map_err(invalid)
}
