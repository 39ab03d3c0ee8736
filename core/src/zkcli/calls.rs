//! The session interface that commands run against, and typed wrappers around its requests.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;

use super::error::CliError;
use crate::client::{CallError, WatchView};
use crate::txn::Acl;
use crate::types::Path;
use crate::wire::client::{ErrorCode, Request, Response, Stat, WatcherType};

/// The root that a request's paths are relative to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Root {
    /// Paths are relative to the session's chroot.
    Chroot,
    /// Paths are absolute server paths.
    Server,
}

/// The session that commands run against. The provided methods send typed requests, and check that
/// each response has the expected type.
///
/// A command's result depends only on what these methods return. The simulator relies on that to
/// resume a command by running it again with the recorded results.
#[allow(async_fn_in_trait, reason = "a command runs on the thread that started it")]
pub trait CliSession {
    /// Sends a request whose paths are relative to `root`, and waits for its response.
    ///
    /// # Errors
    /// Fails on a session error or a server error.
    async fn call(&self, root: Root, request: Request) -> Result<Response, CallError>;

    /// Returns the session's chroot path.
    fn chroot(&self) -> &str;

    /// Returns whether the session is currently connected to a server.
    async fn has_server(&self) -> bool;

    /// Returns the session's watches, with absolute server paths.
    async fn watches(&self) -> Vec<WatchView>;

    /// Removes watches locally, without contacting the server.
    async fn remove_watches_locally(&self, path: Path, kind: WatcherType);

    /// Reads a text file on the client's machine.
    ///
    /// # Errors
    /// Returns the reason why the file cannot be read.
    async fn read_file(&self, path: &str) -> Result<String, String>;

    /// Sends a request for the znode at `path`, relative to the chroot.
    ///
    /// # Errors
    /// Fails if the request fails. The error includes `path`.
    async fn request_for_path(&self, path: &str, request: Request) -> Result<Response, CliError> {
        self.request_with_root(Root::Chroot, path, request).await
    }

    /// Sends a request for the znode at `path`, relative to `root`.
    ///
    /// # Errors
    /// Fails if the request fails. The error includes `path`.
    async fn request_with_root(
        &self,
        root: Root,
        path: &str,
        request: Request,
    ) -> Result<Response, CliError> {
        let answer = self.call(root, request).await;
        answer.map_err(|error| CliError::from_call_error(error, Some(path)))
    }

    /// Returns a znode's sorted child names and its stat.
    ///
    /// # Errors
    /// See [`CliSession::request_for_path`].
    async fn children(
        &self,
        root: Root,
        path: &str,
        watch: bool,
    ) -> Result<(Vec<Arc<str>>, Stat), CliError> {
        let request = Request::GetChildren2 { path: path.into(), watch };
        match self.request_with_root(root, path, request).await? {
            Response::Children2 { mut children, stat } => {
                children.sort();
                Ok((children, stat))
            }
            other => Err(unexpected_response(&other)),
        }
    }

    /// Returns a znode's data and stat.
    ///
    /// # Errors
    /// See [`CliSession::request_for_path`].
    async fn data(
        &self,
        root: Root,
        path: &str,
        watch: bool,
    ) -> Result<(Option<Bytes>, Stat), CliError> {
        let request = Request::GetData { path: path.into(), watch };
        match self.request_with_root(root, path, request).await? {
            Response::Data { data, stat } => Ok((data, stat)),
            other => Err(unexpected_response(&other)),
        }
    }

    /// Returns a znode's ACL and stat.
    ///
    /// # Errors
    /// See [`CliSession::request_for_path`].
    async fn acl(&self, path: &str) -> Result<(Vec<Acl>, Stat), CliError> {
        match self.request_for_path(path, Request::GetAcl { path: path.into() }).await? {
            Response::Acl { acl, stat } => Ok((acl, stat)),
            other => Err(unexpected_response(&other)),
        }
    }

    /// Returns a znode's stat, or `None` if it does not exist. A watch is set in either case.
    ///
    /// # Errors
    /// See [`CliSession::request_for_path`].
    async fn exists(&self, root: Root, path: &str, watch: bool) -> Result<Option<Stat>, CliError> {
        let request = Request::Exists { path: path.into(), watch };
        match self.request_with_root(root, path, request).await {
            Ok(Response::Stat(stat)) => Ok(Some(stat)),
            Ok(other) => Err(unexpected_response(&other)),
            Err(error) if is_no_node(&error) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Sends a write request whose response is a stat.
    ///
    /// # Errors
    /// See [`CliSession::request_for_path`].
    async fn write(&self, root: Root, path: &str, request: Request) -> Result<Stat, CliError> {
        match self.request_with_root(root, path, request).await? {
            Response::Stat(stat) => Ok(stat),
            other => Err(unexpected_response(&other)),
        }
    }

    /// Sends a request that has no path.
    ///
    /// # Errors
    /// Fails on a session error or a server error.
    async fn send_request(&self, request: Request) -> Result<Response, CliError> {
        let answer = self.call(Root::Chroot, request).await;
        answer.map_err(|error| CliError::from_call_error(error, None))
    }
}

/// Returns whether the error is `NoNode`.
pub(crate) fn is_no_node(error: &CliError) -> bool {
    matches!(error, CliError::Refused { code, .. } if *code == ErrorCode::NoNode.to_wire())
}

/// Creates the error for a response whose type does not match the request.
pub(crate) fn unexpected_response(response: &Response) -> CliError {
    CliError::Failed(format!("unexpected response type: {response:?}"))
}
