//! Decides whether another tree can have descended from this server's committed transactions.
//!
//! A tree does not list its transactions, but each znode has the zxids of its creation, its data
//! and its last change of children, and counts those changes. All histories of one ensemble have
//! the same transactions up to a committed zxid, so they agree on everything that is dated up to
//! it. A difference there is proof of a loss. The converse does not hold, because later
//! transactions can overwrite the evidence.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::fmt;

use super::path::{self, CONFIG};
use super::{DataTree, Database, Owner, Znode};
use crate::types::{Path, WallMs, Zxid};

/// What is known to be committed in a tree. It holds no data, so the tree itself can be freed.
#[derive(Clone, Debug, Hash)]
pub(crate) struct CommittedZnodes {
    /// The last committed transaction that changed a znode.
    last_change: Zxid,
    /// The znodes whose creation is committed, parents first.
    znodes: Vec<CommittedZnode>,
}

#[derive(Clone, Debug, Hash)]
struct CommittedZnode {
    path: Path,
    czxid: Zxid,
    ctime: WallMs,
    is_ephemeral: bool,
    /// `None` if the last change of the data may be uncommitted.
    data: Option<DataVersion>,
    /// The least number of children that committed transactions have created.
    created: i32,
    /// Whether the last change of the children is committed.
    has_known_children: bool,
    /// `None` if any transaction may be uncommitted, because a change of an ACL has no date.
    aversion: Option<i32>,
}

/// The result of one change of a znode's data.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
struct DataVersion {
    mzxid: Zxid,
    mtime: WallMs,
    version: i32,
    crc: u32,
}

/// A committed change that another tree lacks.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Loss {
    Znode(Path),
    Data(Path),
    Children(Path),
    Acl(Path),
}

impl CommittedZnodes {
    /// Summarizes the changes in `database` up to the committed zxid `bound`.
    pub(crate) fn new(database: &Database, bound: Zxid) -> CommittedZnodes {
        if bound == Zxid::ZERO {
            return CommittedZnodes { last_change: bound, znodes: Vec::new() };
        }
        let tree = &database.tree;
        let has_only_commits = database.last_zxid <= bound;

        let mut znodes = Vec::new();
        for (path, znode) in replicated_znodes(tree).filter(|(_, znode)| znode.czxid <= bound) {
            let has_known_children = znode.pzxid <= bound;
            let created = if has_known_children {
                znode.cversion
            } else {
                count_created_children(tree, &path, bound).cast_signed()
            };

            znodes.push(CommittedZnode {
                czxid: znode.czxid,
                ctime: znode.ctime,
                is_ephemeral: matches!(znode.owner(), Owner::Session(_)),
                data: if znode.mzxid <= bound { Some(DataVersion::of(&path, znode)) } else { None },
                created,
                has_known_children,
                aversion: if has_only_commits { Some(znode.aversion) } else { None },
                path,
            });
        }
        CommittedZnodes { last_change: last_change(tree, bound), znodes }
    }

    /// Returns the last committed transaction that changed a znode.
    pub(crate) fn last_change(&self) -> Zxid {
        self.last_change
    }

    /// Returns whether no transaction is known to be committed.
    pub(crate) fn is_empty(&self) -> bool {
        self.znodes.is_empty()
    }

    /// Returns whether clients have left nothing that outlasts their sessions.
    pub(crate) fn is_blank(&self) -> bool {
        let is_changed = |znode: &CommittedZnode| {
            znode.data.is_some_and(|data| data.mzxid != Zxid::ZERO)
                || znode.aversion.is_some_and(|aversion| aversion != 0)
        };
        !self.znodes.iter().any(|znode| !znode.is_ephemeral && is_changed(znode))
    }

    /// Returns a change that `other` cannot have had.
    pub(crate) fn find_loss(&self, other: &DataTree) -> Option<Loss> {
        // A missing znode explains the difference in its parent, so it is the better report.
        let mut shared_children = BTreeMap::<&str, u32>::new();
        for own in self.znodes.iter().filter(|own| own.czxid != Zxid::ZERO) {
            let Some((parent, _)) = path::split(&own.path) else { continue };
            if own.find_in(other).is_some() {
                *shared_children.entry(parent).or_default() += 1;
            } else if !self.may_have_deleted(own, parent, other) {
                return Some(Loss::Znode(own.path.clone()));
            }
        }

        self.znodes.iter().find_map(|own| {
            let shared = shared_children.get(&*own.path).copied().unwrap_or(0);
            self.find_lost_change(own, other, shared)
        })
    }

    /// Returns a persistent znode, if `other` shares none of the znodes that clients have created.
    /// Nothing then shows that the two trees have a common past.
    pub(crate) fn find_loss_if_unrelated(&self, other: &DataTree) -> Option<Loss> {
        let mut created = self.znodes.iter().filter(|znode| znode.czxid != Zxid::ZERO);
        if created.clone().any(|znode| znode.find_in(other).is_some()) {
            return None;
        }
        created.find(|znode| !znode.is_ephemeral).map(|znode| Loss::Znode(znode.path.clone()))
    }

    /// Returns whether a later transaction can have deleted `own`, which `other` lacks.
    fn may_have_deleted(&self, own: &CommittedZnode, parent: &str, other: &DataTree) -> bool {
        if other.get(&own.path).is_some_and(|rival| rival.czxid <= self.last_change) {
            return false;
        }
        // If the parent is missing too, it is judged by itself.
        other.get(parent).is_none_or(|parent| parent.pzxid > self.last_change)
    }

    /// Compares `own` with the same znode in `other`, if that has it.
    fn find_lost_change(
        &self,
        own: &CommittedZnode,
        other: &DataTree,
        shared: u32,
    ) -> Option<Loss> {
        let theirs = own.find_in(other)?;
        let path = || own.path.clone();
        if !self.has_data(own, theirs) {
            return Some(Loss::Data(path()));
        }
        if !self.has_children(own, other, shared) {
            return Some(Loss::Children(path()));
        }
        if own.aversion.is_some_and(|aversion| theirs.aversion.wrapping_sub(aversion) < 0) {
            return Some(Loss::Acl(path()));
        }
        None
    }

    /// Returns whether `theirs` has the committed data, or can have overwritten it.
    fn has_data(&self, own: &CommittedZnode, theirs: &Znode) -> bool {
        let Some(data) = own.data else { return true };
        if theirs.mzxid > self.last_change {
            return theirs.version.wrapping_sub(data.version) > 0;
        }
        data == DataVersion::of(&own.path, theirs)
    }

    /// Returns whether `theirs` can have had every committed creation and deletion of a child.
    /// `shared` is the number of children that both have.
    fn has_children(&self, own: &CommittedZnode, other: &DataTree, shared: u32) -> bool {
        let older = count_created_children(other, &own.path, self.last_change);
        if own.has_known_children && older > shared {
            return false;
        }

        // ZooKeeper's counter stops at its maximum, and Zablab's wraps around.
        let created = other.get(&own.path).map_or(0, |theirs| theirs.cversion);
        if own.created < 0 || !(0..i32::MAX).contains(&created) {
            return true;
        }
        let unshared = count_created_children(other, &own.path, Zxid(u64::MAX)) - shared;
        i64::from(created) >= i64::from(own.created) + i64::from(unshared)
    }
}

impl CommittedZnode {
    /// Returns the znode in `other` that the same transaction has created.
    fn find_in<'a>(&self, other: &'a DataTree) -> Option<&'a Znode> {
        other.get(&self.path).filter(|it| it.czxid == self.czxid && it.ctime == self.ctime)
    }
}

impl DataVersion {
    fn of(path: &str, znode: &Znode) -> DataVersion {
        // Each server counts the usage of a quota by itself.
        let is_local = path.starts_with(path::QUOTA) && path.ends_with(path::STATS);
        let data = if is_local { None } else { znode.data.as_deref() };
        let crc = crc32fast::hash(data.unwrap_or_default());
        DataVersion { mzxid: znode.mzxid, mtime: znode.mtime, version: znode.version, crc }
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (what, path) = match self {
            Loss::Znode(path) => ("the znode", path),
            Loss::Data(path) => ("the data of", path),
            Loss::Children(path) => ("a change of the children of", path),
            Loss::Acl(path) => ("the ACL of", path),
        };
        write!(f, "{what} {}", path::to_external(path))
    }
}

/// Returns the last transaction up to `bound` of which a znode in `tree` has the date.
pub(crate) fn last_change(tree: &DataTree, bound: Zxid) -> Zxid {
    let dates = replicated_znodes(tree).flat_map(|(_, it)| [it.czxid, it.mzxid, it.pzxid]);
    dates.filter(|zxid| *zxid <= bound).max().unwrap_or(Zxid::ZERO)
}

/// Leaves out the configuration, which a server also writes without a transaction.
fn replicated_znodes(tree: &DataTree) -> impl Iterator<Item = (Path, &Znode)> {
    tree.walk().filter(|(path, _)| **path != *CONFIG)
}

/// Counts the children of `parent` that the transactions up to `bound` have created.
fn count_created_children(tree: &DataTree, parent: &str, bound: Zxid) -> u32 {
    let children = tree.children(parent).filter_map(|it| tree.get(&path::child_path(parent, it)));
    children.map(|child| u32::from(child.czxid != Zxid::ZERO && child.czxid <= bound)).sum()
}
