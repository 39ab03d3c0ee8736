//! Typed wrappers around the protocol requests that commands use.

use std::sync::Arc;

use bytes::Bytes;
use zablab_core::client::CallError;
use zablab_core::txn::Acl;
use zablab_core::types::Path;
use zablab_core::wire::client::{ErrorCode, Request, Response, Stat};

use super::connection::Connection;
use super::error::CliError;

/// The root that a request's paths are relative to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Root {
    /// Paths are relative to the session's chroot.
    Chroot,
    /// Paths are absolute server paths.
    Server,
}

/// Typed requests, which check that the response has the expected type.
impl Connection {
    /// Sends a request for the znode at `path`, relative to the chroot.
    ///
    /// # Errors
    /// Fails if the request fails. The error includes `path`.
    pub async fn request_for_path(
        &self,
        path: &str,
        request: Request,
    ) -> Result<Response, CliError> {
        self.request_with_root(Root::Chroot, path, request).await
    }

    /// Sends a request for the znode at `path`, relative to `root`.
    ///
    /// # Errors
    /// Fails if the request fails. The error includes `path`.
    pub async fn request_with_root(
        &self,
        root: Root,
        path: &str,
        request: Request,
    ) -> Result<Response, CliError> {
        let answer = match root {
            Root::Chroot => self.call(request).await,
            Root::Server => self.call_without_chroot(request).await,
        };
        answer.map_err(|error| CliError::from_call_error(error, Some(path)))
    }

    /// Returns a znode's sorted child names and its stat.
    ///
    /// # Errors
    /// See [`Connection::request_for_path`].
    pub async fn children(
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
    /// See [`Connection::request_for_path`].
    pub async fn data(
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
    /// See [`Connection::request_for_path`].
    pub async fn acl(&self, path: &str) -> Result<(Vec<Acl>, Stat), CliError> {
        match self.request_for_path(path, Request::GetAcl { path: path.into() }).await? {
            Response::Acl { acl, stat } => Ok((acl, stat)),
            other => Err(unexpected_response(&other)),
        }
    }

    /// Returns a znode's stat, or `None` if it does not exist. A watch is set in either case.
    ///
    /// # Errors
    /// See [`Connection::request_for_path`].
    pub async fn exists(
        &self,
        root: Root,
        path: &str,
        watch: bool,
    ) -> Result<Option<Stat>, CliError> {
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
    /// See [`Connection::request_for_path`].
    pub async fn write(&self, root: Root, path: &str, request: Request) -> Result<Stat, CliError> {
        match self.request_with_root(root, path, request).await? {
            Response::Stat(stat) => Ok(stat),
            other => Err(unexpected_response(&other)),
        }
    }

    /// Sends a request that has no path.
    ///
    /// # Errors
    /// Fails on a session error or a server error.
    pub async fn send_request(&self, request: Request) -> Result<Response, CliError> {
        self.call(request).await.map_err(|error: CallError| CliError::from_call_error(error, None))
    }
}

/// Returns whether the error is `NoNode`.
pub fn is_no_node(error: &CliError) -> bool {
    matches!(error, CliError::Refused { code, .. } if *code == ErrorCode::NoNode.to_wire())
}

/// Creates the error for a response whose type does not match the request.
pub fn unexpected_response(response: &Response) -> CliError {
    CliError::Failed(format!("unexpected response type: {response:?}"))
}

/// Joins a parent path and a child name.
pub fn child_path(path: &str, name: &str) -> Path {
    match path {
        "/" => ["/", name].concat().into(),
        _ => [path, "/", name].concat().into(),
    }
}
