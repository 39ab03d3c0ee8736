//! The znodes of a run, and what the servers must say of them.
//!
//! They are numbered level by level. So a path follows from its number, and all can be removed
//! without a list of children, which could be longer than a reply may be.

use std::fmt::Write;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use bytes::Bytes;
use zablab_core::prng::Prng;
use zablab_core::tree::acl;
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{
    CreateMode, CreateRequest, DeleteRequest, Request, Response, SetDataRequest,
};

/// Of so many znodes each connection remembers the last change that it has seen.
const REMEMBERED: usize = 1024;

/// What is done to a znode.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Op {
    Create,
    Get,
    Set,
    Delete,
}

/// The run's own part of the tree.
pub struct Znodes {
    pub root: Path,
    children: u64,
    data: Bytes,
    /// No znode has this number or a higher one.
    end: AtomicU64,
}

impl Znodes {
    /// Each parent gets so many children; without a number, the root gets all.
    pub fn new(root: Path, children: Option<u32>, size: u32) -> Znodes {
        // Random, so that a server that compresses gains nothing.
        let mut prng = Prng::new(0);
        let data = (0..size).map(|_| prng.below(256) as u8).collect();
        Znodes { root, children: children.map_or(u64::MAX, u64::from), data, end: 0.into() }
    }

    /// A number that was not used yet.
    pub fn fresh(&self) -> u64 {
        self.end.fetch_add(1, Relaxed)
    }

    /// How many znodes may exist.
    pub fn count(&self) -> u64 {
        self.end.load(Relaxed)
    }

    /// The numbers of `count` znodes, from the top level down.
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
        write!(path, "/{znode}").expect("a string takes any text");
        path.into()
    }

    pub fn request(&self, op: Op, znode: u64) -> Request {
        let (path, data) = (self.path(znode), || Some(self.data.clone()));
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
    let acl = vec![acl::world_anyone(acl::ALL)];
    Request::Create(CreateRequest { path, data, acl, flags: mode.to_wire() })
}

pub fn delete(path: Path) -> Request {
    Request::Delete(DeleteRequest { path, version: -1 })
}

/// The changes that one connection has seen.
#[derive(Default)]
pub struct Seen {
    newest: Zxid,
    of_znode: Vec<Zxid>,
}

impl Seen {
    /// Says what is wrong with a response about this znode.
    pub fn check(&mut self, all: &Znodes, znode: u64, it: &Response) -> Result<(), &'static str> {
        match it {
            Response::Create { path } if *path != all.path(znode) => {
                Err("a create returns another path")
            }
            Response::Data { data, .. } if data.as_deref().unwrap_or_default() != all.data => {
                Err("a get returns other data than was written")
            }
            Response::Stat(stat) if stat.mzxid <= self.newest => {
                Err("a set is not newer than what was seen before it")
            }
            Response::Data { stat, .. } | Response::Stat(stat) => self.see(znode, stat.mzxid),
            _ => Ok(()),
        }
    }

    fn see(&mut self, znode: u64, change: Zxid) -> Result<(), &'static str> {
        self.newest = self.newest.max(change);
        let Ok(at @ ..REMEMBERED) = usize::try_from(znode) else { return Ok(()) };
        self.of_znode.resize(REMEMBERED, Zxid::ZERO);
        if change < std::mem::replace(&mut self.of_znode[at], change) {
            return Err("a get returns an older znode than was seen before it");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::wire::client::Stat;

    use super::*;

    #[test]
    fn parents_are_a_level_above_their_children() {
        let tree = Znodes::new("/r".into(), Some(3), 0);
        assert_eq!(tree.levels(14), [0..3, 3..12, 12..14]);
        assert_eq!(tree.levels(0), []);
        let paths = [2, 3, 11, 12].map(|znode| tree.path(znode).to_string());
        assert_eq!(paths, ["/r/2", "/r/0/3", "/r/2/11", "/r/0/3/12"]);
        let flat = Znodes::new("/r".into(), None, 0);
        assert_eq!((flat.levels(14).len(), &*flat.path(13)), (1, "/r/13"));
    }

    #[test]
    fn wrong_and_stale_responses_are_found() {
        let (all, mut seen) = (Znodes::new("/r".into(), None, 4), Seen::default());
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
