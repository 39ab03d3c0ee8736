//! Typed wrappers around the protocol requests that commands use.

use std::sync::Arc;

use bytes::Bytes;
use zablab_core::client::CallError;
use zablab_core::txn::Acl;
use zablab_core::types::Path;
use zablab_core::wire::client::{ErrorCode, Request, Response, Stat};

use super::connection::Connection;
use super::trouble::Trouble;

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
    pub async fn ask_about(&self, path: &str, request: Request) -> Result<Response, Trouble> {
        self.ask_at(Root::Chroot, path, request).await
    }

    /// Sends a request for the znode at `path`, relative to `root`.
    ///
    /// # Errors
    /// Fails if the request fails. The error includes `path`.
    pub async fn ask_at(
        &self,
        root: Root,
        path: &str,
        request: Request,
    ) -> Result<Response, Trouble> {
        let answer = match root {
            Root::Chroot => self.call(request).await,
            Root::Server => self.call_unrooted(request).await,
        };
        answer.map_err(|error| Trouble::of(error, Some(path)))
    }

    /// Returns a znode's sorted child names and its stat.
    ///
    /// # Errors
    /// See [`Connection::ask_about`].
    pub async fn children(
        &self,
        root: Root,
        path: &str,
        watch: bool,
    ) -> Result<(Vec<Arc<str>>, Stat), Trouble> {
        let request = Request::GetChildren2 { path: path.into(), watch };
        match self.ask_at(root, path, request).await? {
            Response::Children2 { mut children, stat } => {
                children.sort();
                Ok((children, stat))
            }
            other => Err(odd(&other)),
        }
    }

    /// Returns a znode's data and stat.
    ///
    /// # Errors
    /// See [`Connection::ask_about`].
    pub async fn data(
        &self,
        root: Root,
        path: &str,
        watch: bool,
    ) -> Result<(Option<Bytes>, Stat), Trouble> {
        let request = Request::GetData { path: path.into(), watch };
        match self.ask_at(root, path, request).await? {
            Response::Data { data, stat } => Ok((data, stat)),
            other => Err(odd(&other)),
        }
    }

    /// Returns a znode's ACL and stat.
    ///
    /// # Errors
    /// See [`Connection::ask_about`].
    pub async fn acl(&self, path: &str) -> Result<(Vec<Acl>, Stat), Trouble> {
        match self.ask_about(path, Request::GetAcl { path: path.into() }).await? {
            Response::Acl { acl, stat } => Ok((acl, stat)),
            other => Err(odd(&other)),
        }
    }

    /// Returns a znode's stat, or `None` if it does not exist. A watch is set in either case.
    ///
    /// # Errors
    /// See [`Connection::ask_about`].
    pub async fn exists(
        &self,
        root: Root,
        path: &str,
        watch: bool,
    ) -> Result<Option<Stat>, Trouble> {
        let request = Request::Exists { path: path.into(), watch };
        match self.ask_at(root, path, request).await {
            Ok(Response::Stat(stat)) => Ok(Some(stat)),
            Ok(other) => Err(odd(&other)),
            Err(trouble) if is_missing(&trouble) => Ok(None),
            Err(trouble) => Err(trouble),
        }
    }

    /// Sends a write request whose response is a stat.
    ///
    /// # Errors
    /// See [`Connection::ask_about`].
    pub async fn write(&self, root: Root, path: &str, request: Request) -> Result<Stat, Trouble> {
        match self.ask_at(root, path, request).await? {
            Response::Stat(stat) => Ok(stat),
            other => Err(odd(&other)),
        }
    }

    /// Sends a request that has no path.
    ///
    /// # Errors
    /// Fails on a session error or a server error.
    pub async fn ask(&self, request: Request) -> Result<Response, Trouble> {
        self.call(request).await.map_err(|error: CallError| Trouble::of(error, None))
    }
}

/// Returns whether the error is `NoNode`.
pub fn is_missing(trouble: &Trouble) -> bool {
    matches!(trouble, Trouble::Refused { code, .. } if *code == ErrorCode::NoNode.to_wire())
}

/// Creates the error for a response whose type does not match the request.
pub fn odd(response: &Response) -> Trouble {
    Trouble::Failed(format!("unexpected response type: {response:?}"))
}

/// Joins a parent path and a child name.
pub fn below(path: &str, name: &str) -> Path {
    match path {
        "/" => ["/", name].concat().into(),
        _ => [path, "/", name].concat().into(),
    }
}
