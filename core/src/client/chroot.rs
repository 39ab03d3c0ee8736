//! Chroot support: the znode that a session uses as its root. Also validates paths, so that
//! malformed ones never reach a server.
//!
//! The chroot is prepended to request paths and stripped from response paths. Child names, ACLs and
//! data are not modified. Source: ZooKeeper's `ZooKeeper.prependChroot` and
//! `ClientCnxn.SendThread.stripChroot`.

use alloc::vec::Vec;

use crate::tree::path::{ROOT, is_valid};
use crate::types::Path;
use crate::wire::client::{
    CreateMode, CreateRequest, CreateTtlRequest, MultiOp, MultiResult, ReadOp, Request, Response,
};

/// The path prefix of a session. The default is `/`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct Chroot(Option<Path>);

impl Chroot {
    /// Creates a chroot at `path`, where `/` means no chroot. Returns `None` if the path is
    /// invalid.
    pub(crate) fn new(path: &str) -> Option<Chroot> {
        if !is_valid(path) {
            return None;
        }
        if path == ROOT { Some(Chroot(None)) } else { Some(Chroot(Some(Path::from(path)))) }
    }

    /// Returns the chroot's absolute path on the server.
    pub fn path(&self) -> &str {
        self.0.as_deref().unwrap_or(ROOT)
    }

    /// Converts a client path to a server path by prepending the chroot.
    pub fn prepend(&self, path: &mut Path) {
        let Some(root) = &self.0 else { return };
        *path = match &**path {
            ROOT => root.clone(),
            _ => [&**root, &**path].concat().into(),
        };
    }

    /// Strips the chroot from a server path. A path outside the chroot is left unchanged.
    pub fn strip(&self, path: &mut Path) {
        let Some(rest) = self.0.as_deref().and_then(|root| path.strip_prefix(root)) else { return };
        if rest.is_empty() || rest.starts_with('/') {
            *path = if rest.is_empty() { Path::from(ROOT) } else { Path::from(rest) };
        }
    }

    /// Prepends the chroot to all paths in a request. Returns `None` if any path is invalid.
    pub fn apply_to_request(&self, mut req: Request) -> Option<Request> {
        for (path, is_sequential) in request_paths(&mut req) {
            // A sequential path is validated with a sequence number appended.
            let is_well_formed =
                if is_sequential { is_valid(&[path, "0"].concat()) } else { is_valid(path) };
            if !is_well_formed {
                return None;
            }
            self.prepend(path);
        }
        Some(req)
    }

    /// Strips the chroot from all paths in a response.
    pub fn strip_response(&self, reply: &mut Response) {
        if self.0.is_none() {
            return;
        }
        match reply {
            Response::Create { path }
            | Response::Create2 { path, .. }
            | Response::Sync { path } => self.strip(path),
            Response::Paths(paths) => {
                for path in paths {
                    self.strip(path);
                }
            }
            Response::Multi(results) => {
                for result in results {
                    if let MultiResult::Create { path } | MultiResult::Create2 { path, .. } = result
                    {
                        self.strip(path);
                    }
                }
            }
            _ => {}
        }
    }
}

/// Returns each path in a request, and whether the server appends a sequence number to it.
fn request_paths(request: &mut Request) -> Vec<(&mut Path, bool)> {
    match request {
        Request::Create(create)
        | Request::Create2(create)
        | Request::CreateContainer(create)
        | Request::CreateTtl(CreateTtlRequest { create, .. }) => [create_path(create)].into(),
        Request::Delete(delete) => [(&mut delete.path, false)].into(),
        Request::SetData(set) => [(&mut set.path, false)].into(),
        Request::SetAcl(set) => [(&mut set.path, false)].into(),
        Request::Check(check) => [(&mut check.path, false)].into(),
        Request::Exists { path, .. }
        | Request::GetData { path, .. }
        | Request::GetAcl { path }
        | Request::GetChildren { path, .. }
        | Request::GetChildren2 { path, .. }
        | Request::GetEphemerals { prefix: path }
        | Request::GetAllChildrenNumber { path }
        | Request::Sync { path }
        | Request::AddWatch { path, .. }
        | Request::CheckWatches { path, .. }
        | Request::RemoveWatches { path, .. }
        | Request::DeleteContainer { path } => [(path, false)].into(),
        Request::Multi(ops) => ops.iter_mut().map(write_op_path).collect(),
        Request::MultiRead(ops) => ops.iter_mut().map(read_op_path).collect(),
        // These requests have no paths, or are internal and already use server paths.
        Request::CreateSession { .. }
        | Request::CloseSession
        | Request::WhoAmI
        | Request::Reconfig(_)
        | Request::Auth(_)
        | Request::Ping
        | Request::SetWatches(_)
        | Request::SetWatches2(_) => Vec::new(),
    }
}

fn create_path(create: &mut CreateRequest) -> (&mut Path, bool) {
    let mode = CreateMode::from_wire(create.flags);
    (&mut create.path, mode.is_some_and(CreateMode::is_sequential))
}

fn write_op_path(op: &mut MultiOp) -> (&mut Path, bool) {
    match op {
        MultiOp::Create(create)
        | MultiOp::Create2(create)
        | MultiOp::CreateContainer(create)
        | MultiOp::CreateTtl(CreateTtlRequest { create, .. }) => create_path(create),
        MultiOp::Delete(delete) => (&mut delete.path, false),
        MultiOp::SetData(set) => (&mut set.path, false),
        MultiOp::Check(check) => (&mut check.path, false),
    }
}

fn read_op_path(op: &mut ReadOp) -> (&mut Path, bool) {
    match op {
        ReadOp::GetData { path, .. } | ReadOp::GetChildren { path, .. } => (path, false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chroot_is_prepended_and_stripped() {
        let app = Chroot::new("/app").expect("valid chroot");
        for (user, server) in [("/", "/app"), ("/a", "/app/a"), ("/a/b", "/app/a/b")] {
            let mut path = Path::from(user);
            app.prepend(&mut path);
            assert_eq!(&*path, server);
            app.strip(&mut path);
            assert_eq!(&*path, user);
        }
        let get = |path: &str| Request::GetAcl { path: path.into() };
        assert_eq!(app.apply_to_request(get("/a")), Some(get("/app/a")));
        let create = |path: &str, flags| {
            let (path, data, acl) = (path.into(), None, Vec::new());
            Request::Create(CreateRequest { path, data, acl, flags })
        };
        assert_eq!(app.apply_to_request(create("/q/", 2)), Some(create("/app/q/", 2)));
        for wrong in ["", "a", "/a/", "/a//b", "/a/./b", "/.."] {
            assert_eq!(app.apply_to_request(get(wrong)), None, "{wrong}");
            assert_eq!(Chroot::default().apply_to_request(create(wrong, 0)), None, "{wrong}");
        }
        let mut beside = Path::from("/apple");
        app.strip(&mut beside);
        assert_eq!(&*beside, "/apple");
        assert_eq!(Chroot::new("/"), Some(Chroot::default()));
        assert_eq!((Chroot::new("app"), Chroot::new("/app/")), (None, None));
    }
}
