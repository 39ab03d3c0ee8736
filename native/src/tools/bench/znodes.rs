//! The benchmark's znodes, and validation of the responses about them.
//!
//! Znodes are numbered level by level, so a path can be computed from its index. This allows
//! cleanup without `getChildren`, whose reply could exceed the maximum packet size.

use std::fmt::Write;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use bytes::Bytes;
use zablab_core::prng::Prng;
use zablab_core::tree::acl_cache;
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{
    CreateMode, CreateRequest, DeleteRequest, Request, Response, SetDataRequest,
};

/// The number of znodes for which each connection tracks the last seen `mzxid`.
const TRACKED_ZNODES: usize = 1024;

/// An operation on a znode.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Op {
    Create,
    Get,
    Set,
    Delete,
}

/// The subtree used by a benchmark run.
pub struct Znodes {
    pub root: Path,
    children: u64,
    data: Bytes,
    /// One past the highest znode index in use.
    end: AtomicU64,
}

impl Znodes {
    /// Creates a layout with `children` znodes per parent, or with all znodes under the root if
    /// `None`.
    pub fn new(root: Path, children: Option<u32>, size: usize) -> Znodes {
        // Use random data so that compression gives a server no advantage.
        let mut prng = Prng::new(0);
        let data = (0..size).map(|_| prng.below(256) as u8).collect();
        Znodes { root, children: children.map_or(u64::MAX, u64::from), data, end: 0.into() }
    }

    /// Allocates an unused znode index.
    pub fn next_index(&self) -> u64 {
        self.end.fetch_add(1, Relaxed)
    }

    /// Returns an upper bound on the number of existing znodes.
    pub fn count(&self) -> u64 {
        self.end.load(Relaxed)
    }

    /// Splits `count` znodes into one index range per tree level, top level first.
    pub fn levels(&self, count: u64) -> Vec<Range<u64>> {
        let from = |start: u64| start..(start + 1).saturating_mul(self.children).min(count);
        let levels = std::iter::successors(Some(from(0)), |above| Some(from(above.end)));
        levels.take_while(|level| !level.is_empty()).collect()
    }

    pub fn path(&self, znode: u64) -> Path {
        let mut path = String::with_capacity(self.root.len() + 32);
        match (znode / self.children).checked_sub(1) {
            Some(parent) => path.push_str(&self.path(parent)),
            None => path.push_str(&self.root),
        }
        write!(path, "/{znode}").expect("writing to a String cannot fail");
        path.into()
    }

    pub fn request(&self, op: Op, znode: u64) -> Request {
        let path = self.path(znode);
        let data = || Some(self.data.clone());
        match op {
            Op::Create => {
                self.end.fetch_max(znode + 1, Relaxed);
                create(path, data(), CreateMode::Persistent)
            }
            Op::Get => Request::GetData { path, watch: false },
            Op::Set => Request::SetData(SetDataRequest { path, data: data(), version: -1 }),
            Op::Delete => delete(path),
        }
    }
}

pub fn create(path: Path, data: Option<Bytes>, mode: CreateMode) -> Request {
    let acl = vec![acl_cache::world_anyone(acl_cache::ALL)];
    Request::Create(CreateRequest { path, data, acl, flags: mode.to_wire() })
}

pub fn delete(path: Path) -> Request {
    Request::Delete(DeleteRequest { path, version: -1 })
}

/// Checks the responses on one connection against the zxids it has already seen.
#[derive(Default)]
pub struct ResponseValidator {
    newest: Zxid,
    mzxids: Vec<Zxid>,
}

impl ResponseValidator {
    /// Validates a response for the given znode.
    pub fn check(&mut self, all: &Znodes, znode: u64, it: &Response) -> Result<(), &'static str> {
        match it {
            Response::Create { path } if *path != all.path(znode) => {
                Err("create returned an unexpected path")
            }
            Response::Data { data, .. } if data.as_deref().unwrap_or_default() != all.data => {
                Err("getData returned different data than was written")
            }
            Response::Stat(stat) if stat.mzxid <= self.newest => {
                Err("setData returned a stale mzxid")
            }
            Response::Data { stat, .. } | Response::Stat(stat) => {
                self.record_mzxid(znode, stat.mzxid)
            }
            _ => Ok(()),
        }
    }

    fn record_mzxid(&mut self, znode: u64, change: Zxid) -> Result<(), &'static str> {
        self.newest = self.newest.max(change);
        let Ok(at @ ..TRACKED_ZNODES) = usize::try_from(znode) else { return Ok(()) };
        self.mzxids.resize(TRACKED_ZNODES, Zxid::ZERO);
        if change < std::mem::replace(&mut self.mzxids[at], change) {
            return Err("getData returned a stale mzxid");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::wire::client::Stat;

    use super::*;

    #[test]
    fn computes_levels_and_paths() {
        let tree = Znodes::new("/r".into(), Some(3), 0);
        assert_eq!(tree.levels(14), [0..3, 3..12, 12..14]);
        assert_eq!(tree.levels(0), []);
        let paths = [2, 3, 11, 12].map(|znode| tree.path(znode).to_string());
        assert_eq!(paths, ["/r/2", "/r/0/3", "/r/2/11", "/r/0/3/12"]);
        let flat = Znodes::new("/r".into(), None, 0);
        assert_eq!((flat.levels(14).len(), &*flat.path(13)), (1, "/r/13"));
    }

    #[test]
    fn detects_wrong_and_stale_responses() {
        let all = Znodes::new("/r".into(), None, 4);
        let mut seen = ResponseValidator::default();
        let stat = |zxid| Stat { mzxid: Zxid(zxid), ..Stat::default() };
        let got = |n, zxid| Response::Data { data: Some(all.data.slice(..n)), stat: stat(zxid) };
        for (znode, response, is_right) in [
            (0, Response::Create { path: "/r/0".into() }, true),
            (1, Response::Create { path: "/r/0".into() }, false),
            (0, Response::Stat(stat(5)), true),
            (1, Response::Stat(stat(5)), false),
            (1, got(4, 2), true),
            (0, got(4, 5), true),
            (0, got(3, 5), false),
            (0, got(4, 4), false),
        ] {
            assert_eq!(seen.check(&all, znode, &response).is_ok(), is_right, "{response:?}");
        }
    }
}
