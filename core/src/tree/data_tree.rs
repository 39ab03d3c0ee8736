//! The tree of znodes with its indexes: ephemerals by session, ACLs, data size and digest.
//!
//! A znode is keyed by its parent's path and its name, so its children are a contiguous range of
//! the map. Transactions are applied by [`super::apply`]. Source: Java's `DataTree`,
//! `NodeHashMapImpl`.

use core::cmp::Ordering;

use bytes::Bytes;

use super::acl_cache::{AclCache, AclKey, READ, world_anyone};
use super::load::LoadError;
use super::node::Node;
use super::overlay::Overlay;
use super::page_map::{PageMap, SearchKey};
use super::path::{self, quota_root_of_limits_node, to_internal};
use super::path_map::PathKey;
use super::znode::{Owner, Znode};
use crate::types::{Path, SessionId, WallMs, Zxid};

/// The tree of znodes. Cloning it is cheap.
#[derive(Clone, Debug, Default)]
pub struct DataTree {
    nodes: Overlay<Node>,
    ephemerals: PageMap<(SessionId, Path), ()>,
    /// The paths of containers and TTL nodes.
    reapable: PageMap<Path, ()>,
    /// The roots of the subtrees that have a quota.
    quota_roots: PageMap<Path, ()>,
    acls: AclCache,
    digest: u64,
    data_size: u64,
}

/// The result of [`DataTree::create`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Creation {
    /// The znode was created, and its ACL has this key.
    Created(AclKey),
    /// The znode exists and is unchanged, but its parent's stat was updated.
    Exists,
    NoParent,
}

impl DataTree {
    /// Creates a tree without a root, into which a snapshot can be loaded.
    pub fn empty() -> DataTree {
        DataTree::default()
    }

    /// Creates the initial tree, with the root and the built-in znodes.
    pub(crate) fn initial() -> DataTree {
        let mut tree = DataTree::empty();
        for path in ["", path::ZOOKEEPER, path::QUOTA] {
            let znode = built_in_znode(AclKey::OPEN);
            tree.insert_loaded(path.into(), znode).expect("built-in znodes form a valid tree");
        }
        tree.add_config();
        tree
    }

    /// Makes this tree an overlay that reads unchanged znodes from `other`, until
    /// [`DataTree::detach_base`]. `other` has applied the transactions up to `applied`, and `next`
    /// is the zxid of the changes that follow.
    pub(crate) fn attach_base(&mut self, other: &DataTree, applied: Zxid, next: Zxid) {
        self.nodes.attach_base(&other.nodes, applied, next);
    }

    /// Removes this overlay's changes up to `applied`, which the base tree has too.
    pub(crate) fn sweep_overlay(&mut self, applied: Zxid) {
        self.nodes.sweep(applied);
    }

    /// Drops the reference to the base tree, keeping only this overlay's changes.
    pub(crate) fn detach_base(&mut self) {
        self.nodes.detach_base();
    }

    /// Returns the znode at `path`. The root is `/` or the empty string.
    pub fn get(&self, path: &str) -> Option<&Znode> {
        self.nodes.get(PathKey::of(path)?).map(|node| &node.znode)
    }

    /// Returns the sorted names of the children of `path`; empty if the znode does not exist.
    pub fn children<'a>(&'a self, path: &'a str) -> impl Iterator<Item = &'a str> {
        let parent = to_internal(path);
        let iter_descendants = self.nodes.iter_from(parent).map(|(key, _)| key);
        let children = iter_descendants.take_while(move |key| key.parent == parent);
        children.filter(|key| !key.is_root()).map(|key| key.name)
    }

    /// Returns the number of descendants of `path`, in time linear in that number.
    pub(crate) fn descendant_count(&self, path: &str) -> u64 {
        self.iter_descendants(path).count() as u64
    }

    /// Returns all descendants of `path`, starting with its children.
    pub(super) fn iter_descendants(&self, path: &str) -> impl Iterator<Item = &Znode> {
        let parent = alloc::string::String::from(to_internal(path));
        let inside = path::child_path(&parent, "");
        let children = self.nodes.iter_from(&parent);
        let children = children.take_while(move |(key, _)| key.parent == parent);
        let deeper = self.nodes.iter_from(&inside);
        let deeper = deeper.take_while(move |(key, _)| key.parent.starts_with(&*inside));
        // Skip the root, whose key is in the same range as the keys of its children.
        let all = children.filter(|(key, _)| !key.is_root()).chain(deeper);
        all.map(|(_, node)| &node.znode)
    }

    /// Returns all znodes with their paths, parents before children. The root's path is empty.
    pub fn walk(&self) -> impl Iterator<Item = (Path, &Znode)> {
        self.entries().map(|(key, znode)| (key.to_path(), znode))
    }

    /// Like [`DataTree::walk`], but without allocating the full paths.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (PathKey<'_>, &Znode)> {
        self.nodes.iter_from("").map(|(key, node)| (key, &node.znode))
    }

    /// Returns the znodes that differ from those of `before`, parents before children, with `None`
    /// for deleted ones. If `before` is an earlier clone, the unchanged znodes are mostly skipped.
    pub fn changes_since<'a>(
        &'a self,
        before: &'a DataTree,
    ) -> impl Iterator<Item = (PathKey<'a>, Option<&'a Znode>)> {
        let changes = self.nodes.changes_since(&before.nodes, |now, old| now.znode == old.znode);
        changes.into_iter().map(|(key, node)| (key, node.map(|node| &node.znode)))
    }

    /// Returns the number of znodes, counting the root once.
    pub fn node_count(&self) -> u64 {
        self.nodes.len() as u64
    }

    /// Returns the total size of all paths and data, in bytes.
    pub fn data_size(&self) -> u64 {
        self.data_size
    }

    /// Returns the sorted paths of the ephemerals owned by `session`.
    pub fn ephemerals_of(&self, session: SessionId) -> impl Iterator<Item = &Path> {
        let start = EphemeralKey { session, path: "" };
        let from = self.ephemerals.iter_from(&start).map(|(key, ())| key);
        from.take_while(move |key| key.0 == session).map(|key| &key.1)
    }

    /// Returns all ephemerals, sorted by session and path.
    pub fn ephemerals(&self) -> impl Iterator<Item = (SessionId, &Path)> {
        self.ephemerals.iter().map(|(key, ())| (key.0, &key.1))
    }

    /// Returns the number of ephemeral znodes.
    pub fn ephemeral_count(&self) -> u64 {
        self.ephemerals.len() as u64
    }

    /// Returns whether the tree has any container or TTL node.
    pub(crate) fn has_reapable(&self) -> bool {
        !self.reapable.is_empty()
    }

    /// Returns the containers and TTL nodes whose paths sort after `path`, in order.
    pub fn reapable_after(&self, path: &str) -> impl Iterator<Item = (&Path, &Znode)> {
        let from = self.reapable.iter_from(path).map(|(found, ())| found);
        let after = from.skip_while(move |found| ***found == *path);
        after.filter_map(|found| Some((found, self.get(found)?)))
    }

    /// Returns the roots of the subtrees that have limits under `/zookeeper/quota`.
    pub(super) fn quota_roots(&self) -> &PageMap<Path, ()> {
        &self.quota_roots
    }

    /// Returns the tree's digest, the sum of the CRC-32s of all znodes outside `/zookeeper/`. It is
    /// equal on all servers after the same transaction.
    pub fn digest(&self) -> u64 {
        self.digest
    }

    /// Returns whether all paths are ASCII, so that their digests are equal in any charset.
    pub(crate) fn has_ascii_paths(&self) -> bool {
        self.entries().all(|(key, _)| key.name.is_ascii())
    }

    /// Returns the ACL cache.
    pub fn acls(&self) -> &AclCache {
        &self.acls
    }

    /// Returns the ACL cache for loading a snapshot, whose ACLs precede its znodes.
    pub fn acls_mut(&mut self) -> &mut AclCache {
        &mut self.acls
    }

    /// Inserts a znode from a snapshot. Its `children` count is recomputed.
    ///
    /// The znode's ACL may be unknown: a fuzzy snapshot can contain a znode that is newer than its
    /// ACL table, in which case log replay supplies the ACL.
    ///
    /// # Errors
    /// [`LoadError`] if the znode is invalid or its parent is missing. The tree is left unchanged.
    pub fn insert_loaded(&mut self, path: Path, znode: Znode) -> Result<(), LoadError> {
        let path = if &*path == path::ROOT { "".into() } else { path };
        let Some(key) = PathKey::of(&path) else { return Err(LoadError::BadPath { path }) };
        if self.nodes.get(key).is_some() {
            return Err(LoadError::Duplicate { path });
        }
        if !AclCache::is_loadable(znode.acl) {
            return Err(LoadError::AclKey { key: znode.acl.0 });
        }

        if !key.is_root() && !self.update_node(key.parent, &mut |it| it.znode.children += 1) {
            return Err(LoadError::NoParent { path });
        }
        self.acls.acquire_key(znode.acl);
        self.insert_node(&path, key, Znode { children: 0, ..znode }, None);
        Ok(())
    }

    /// Sets every ACL's reference count to one, to simulate a bug
    /// ([`crate::injected_bugs::Bug::WrongAclRefCounts`]).
    pub(crate) fn corrupt_acl_ref_counts(&mut self) {
        self.acls.corrupt_ref_counts();
    }

    /// Finishes loading a snapshot: removes unused ACLs and adds `/zookeeper/config`, which
    /// snapshots from before 3.5 lack.
    ///
    /// # Errors
    /// [`LoadError::NoRoot`] or [`LoadError::NoParent`] if the root or `/zookeeper` is missing.
    pub fn finish_load(&mut self) -> Result<(), LoadError> {
        if self.get(path::ROOT).is_none() {
            return Err(LoadError::NoRoot);
        }
        if self.get(path::ZOOKEEPER).is_none() {
            return Err(LoadError::NoParent { path: path::CONFIG.into() });
        }

        self.acls.drop_unused();
        if self.get(path::CONFIG).is_none() {
            self.add_config();
        }

        // Quota usage is not in any transaction, so a fuzzy snapshot may have stale values.
        for (subtree, ()) in self.quota_roots.clone().iter() {
            self.recount(subtree);
        }
        Ok(())
    }

    /// Updates the stat of the parent of `path`, and creates the znode unless it exists. `key` is
    /// the split form of `path`.
    pub(super) fn create(
        &mut self,
        path: &Path,
        key: PathKey<'_>,
        znode: Znode,
        acl: &[crate::txn::Acl],
        mut on_parent: impl FnMut(&mut Znode),
    ) -> Creation {
        let has_parent = self.update(key.parent, |parent| {
            parent.children += 1;
            on_parent(parent);
        });
        if !has_parent {
            return Creation::NoParent;
        }

        let bytes = znode.data_len() as i64;
        let Some(acl) = self.insert_node(path, key, znode, Some(acl)) else {
            // This happens only during replay over a fuzzy snapshot.
            self.update_node(key.parent, &mut |parent| parent.znode.children -= 1);
            return Creation::Exists;
        };

        self.recount_if_quota_node(path);
        self.update_usage(path, 1, bytes);
        Creation::Created(acl)
    }

    /// Removes a znode and its descendants. Returns false if it does not exist.
    ///
    /// Descendants can exist only during replay over a fuzzy snapshot. They were created by later
    /// transactions, which will recreate them.
    pub(super) fn remove(&mut self, path: &str) -> bool {
        let Some((parent, _)) = path::split(path) else { return false };
        if self.get(path).is_none() {
            return false;
        }

        let has_parent = self.update_node(parent, &mut |parent| parent.znode.children -= 1);
        assert!(has_parent, "every znode but the root has a parent");

        let mut to_remove = alloc::vec![Path::from(path)];
        while let Some(path) = to_remove.pop() {
            to_remove.extend(self.children(&path).map(|name| path::child_path(&path, name)));
            let bytes = self.remove_node(&path) as i64;
            self.update_usage(&path, -1, -bytes);
        }
        true
    }

    /// Updates a znode's stat. Returns false if the znode does not exist.
    pub(super) fn update(&mut self, path: &str, mut change: impl FnMut(&mut Znode)) -> bool {
        self.update_with_digest(path, &mut |node| change(&mut node.znode))
    }

    /// Sets a znode's data and updates its stat, if the znode exists.
    pub(super) fn set_data(
        &mut self,
        path: &str,
        data: Option<Bytes>,
        change: impl FnMut(&mut Znode),
    ) {
        if let Some(grown) = self.write_data(path, data, change) {
            self.recount_if_quota_node(path);
            self.update_usage(path, 0, grown);
        }
    }

    /// Like [`DataTree::set_data`], but without quota accounting. Returns the size change in bytes.
    pub(super) fn write_data(
        &mut self,
        path: &str,
        mut data: Option<Bytes>,
        mut change: impl FnMut(&mut Znode),
    ) -> Option<i64> {
        let mut grown = None;
        self.update_with_digest(path, &mut |node| {
            let before = node.znode.data_len() as i64;
            node.set_data(path, data.take());
            grown = Some(node.znode.data_len() as i64 - before);
            change(&mut node.znode);
        });
        self.data_size = self.data_size.wrapping_add_signed(grown?);
        grown
    }

    /// Sets a znode's ACL and updates its stat. Returns false if the znode does not exist.
    pub(super) fn set_acl(
        &mut self,
        path: &str,
        acl: &[crate::txn::Acl],
        mut change: impl FnMut(&mut Znode),
    ) -> bool {
        let Some(before) = self.get(path).map(|znode| znode.acl) else { return false };
        // Acquire before releasing, so that an unchanged ACL keeps its key.
        let acl = self.acls.acquire(acl);
        self.acls.release(before);
        self.update(path, |znode| {
            znode.acl = acl;
            change(znode);
        })
    }

    /// Writes the active configuration to `/zookeeper/config` unless that already has the same or a
    /// newer one. The znode is initially empty, and a static configuration file may have been
    /// edited since it was written. The mtime is 0 because there is no transaction, so servers with
    /// equal files get equal znodes.
    pub(crate) fn update_config_znode(&mut self, data: Bytes, version: Zxid) {
        let is_outdated = |znode: &Znode| {
            let says = znode.data.as_deref().unwrap_or_default();
            says.is_empty() || version > znode.mzxid || (version == znode.mzxid && says != data)
        };
        if self.get(path::CONFIG).is_some_and(is_outdated) {
            self.write_data(path::CONFIG, Some(data), |znode| {
                znode.version = -1;
                znode.mzxid = version;
                znode.mtime = WallMs(0);
            });
        }
    }

    fn add_config(&mut self) {
        self.update(path::ZOOKEEPER, |parent| parent.children += 1);
        let key = PathKey::of(path::CONFIG).expect("valid znode path");
        // Java sets this znode's ACL with version -1.
        let znode = Znode { aversion: -1, ..built_in_znode(AclKey::OPEN) };
        self.insert_node(&path::CONFIG.into(), key, znode, Some(&[world_anyone(READ)]));
    }

    /// Changes a znode without updating any digest. Returns false if the znode does not exist.
    fn update_node(&mut self, path: &str, change: &mut dyn FnMut(&mut Node)) -> bool {
        PathKey::of(path).is_some_and(|key| self.nodes.update(key, change))
    }

    /// Changes a znode and updates the digests. Returns false if the znode does not exist.
    fn update_with_digest(&mut self, path: &str, change: &mut dyn FnMut(&mut Node)) -> bool {
        let Some(key) = PathKey::of(path) else { return false };
        self.nodes.update(key, &mut |node| {
            let before = node.digest();
            change(node);
            self.digest = self.digest.wrapping_sub(before).wrapping_add(node.update_digest(path));
        })
    }

    /// Inserts a znode and updates the indexes. The parent's child count must already include it.
    /// `acl`, if given, replaces the znode's ACL. Returns the ACL's key, or `None` without any
    /// change if the path is in use.
    fn insert_node(
        &mut self,
        path: &Path,
        key: PathKey<'_>,
        znode: Znode,
        acl: Option<&[crate::txn::Acl]>,
    ) -> Option<AclKey> {
        let owner = znode.owner();
        let size = size(path, &znode);
        let mut acl_key = znode.acl;
        let node = Node::new(path, znode);
        let digest = node.digest();

        let mut on_insert = |node: &mut Node| {
            // The digest does not cover the ACL.
            acl_key = acl.map_or(acl_key, |list| self.acls.acquire(list));
            node.znode.acl = acl_key;
        };
        if !self.nodes.insert_new(key, node, &mut on_insert) {
            return None;
        }

        match owner {
            Owner::Session(session) => {
                self.ephemerals.insert((session, path.clone()), ());
            }
            Owner::Container | Owner::Ttl(_) => {
                self.reapable.insert(path.clone(), ());
            }
            Owner::Persistent => {}
        }
        if let Some(subtree) = quota_root_of_limits_node(path) {
            self.quota_roots.insert(subtree.into(), ());
        }

        self.digest = self.digest.wrapping_add(digest);
        self.data_size += size;
        Some(acl_key)
    }

    /// Removes one znode and updates the indexes. Returns the length of its data.
    fn remove_node(&mut self, path: &str) -> usize {
        let key = PathKey::of(path).expect("valid znode path");
        let Some(node) = self.nodes.remove(key) else { return 0 };

        match node.znode.owner() {
            Owner::Session(session) => {
                self.ephemerals.remove(&EphemeralKey { session, path });
            }
            Owner::Container | Owner::Ttl(_) => {
                self.reapable.remove(path);
            }
            Owner::Persistent => {}
        }
        if let Some(subtree) = quota_root_of_limits_node(path) {
            self.quota_roots.remove(subtree);
        }

        self.acls.release(node.znode.acl);
        self.digest = self.digest.wrapping_sub(node.digest());
        self.data_size -= size(path, &node.znode);
        node.znode.data_len()
    }
}

/// Compares the replicated state: the znodes and their ACLs, but not the ACL keys.
impl PartialEq for DataTree {
    fn eq(&self, other: &DataTree) -> bool {
        let same = |a: &Znode, b: &Znode| {
            self.acls.client_acl(a.acl) == other.acls.client_acl(b.acl)
                && *a == Znode { acl: a.acl, ..b.clone() }
        };
        self.node_count() == other.node_count()
            && self.entries().zip(other.entries()).all(|(a, b)| a.0 == b.0 && same(a.1, b.1))
    }
}

impl Eq for DataTree {}

fn built_in_znode(acl: AclKey) -> Znode {
    Znode::new(Some(Bytes::new()), acl, Zxid::ZERO, WallMs(0), 0)
}

fn size(path: &str, znode: &Znode) -> u64 {
    (path::to_external(path).len() + znode.data_len()) as u64
}

/// A borrowed search key for the index of ephemerals.
struct EphemeralKey<'a> {
    session: SessionId,
    path: &'a str,
}

impl SearchKey<(SessionId, Path)> for EphemeralKey<'_> {
    fn compare(&self, key: &(SessionId, Path)) -> Ordering {
        self.session.cmp(&key.0).then_with(|| self.path.cmp(&key.1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load(tree: &mut DataTree, path: &str, znode: Znode) -> Result<(), LoadError> {
        tree.insert_loaded(path.into(), znode)
    }

    #[test]
    fn initial_tree_matches_java() {
        let tree = DataTree::initial();
        assert_eq!(tree.digest(), 0x51c6_d660);
        assert_eq!(tree.node_count(), 4);
        assert_eq!(tree.data_size(), 44);
        let paths: Vec<String> = tree.walk().map(|(path, _)| path.to_string()).collect();
        assert_eq!(paths, ["", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"]);
        let root = tree.get("/").expect("root exists").stat();
        assert_eq!((root.cversion, root.num_children), (-1, 1));
        let config = tree.get(path::CONFIG).expect("built-in znode exists");
        assert_eq!(config.aversion, -1);
        assert_eq!(tree.acls().get(config.acl), Some(&[world_anyone(READ)][..]));
        assert!(tree.children("").eq(["zookeeper"]));
        assert!(tree.children("/").eq(["zookeeper"]));
        assert!(tree.children("/zookeeper").eq(["config", "quota"]));
        assert_eq!(tree.get(path::QUOTA).expect("built-in znode exists").data, Some(Bytes::new()));
    }

    #[test]
    fn changes_since_lists_added_changed_and_removed_znodes() {
        let mut before = DataTree::initial();
        for number in 0..500 {
            load(&mut before, &format!("/n{number}"), built_in_znode(AclKey::OPEN))
                .expect("has a parent");
        }
        let mut now = before.clone();
        assert_eq!(now.changes_since(&before).count(), 0);
        for path in ["/n250x", "/n7/child"] {
            load(&mut now, path, built_in_znode(AclKey::OPEN)).expect("has a parent");
        }
        let changes = |tree: &DataTree, since: &DataTree| -> Vec<String> {
            let sign = |znode: Option<&Znode>| if znode.is_some() { '+' } else { '-' };
            let all = tree.changes_since(since);
            all.map(|(key, znode)| format!("{}{}", sign(znode), key.to_path())).collect()
        };
        assert_eq!(changes(&now, &before), ["+", "+/n250x", "+/n7", "+/n7/child"]);
        assert_eq!(changes(&before, &now), ["+", "-/n250x", "+/n7", "-/n7/child"]);
        assert_eq!(changes(&now, &DataTree::empty()).len(), 506);
    }

    #[test]
    fn invalid_paths_are_not_found() {
        let tree = DataTree::initial();
        for path in ["zookeeper", "/zookeeper/", "//zookeeper", "//", "/zookeeper//quota", "x"] {
            assert_eq!(tree.get(path), None, "{path}");
            assert_eq!(tree.children(path).count(), 0, "{path}");
        }
    }

    #[test]
    fn children_exclude_siblings_with_common_prefix() {
        let mut tree = DataTree::initial();
        for path in ["/a", "/a/x", "/a/x/y", "/a-", "/a-/z", "/a/x-"] {
            load(&mut tree, path, built_in_znode(AclKey::OPEN)).expect("parent exists");
        }
        assert!(tree.children("/").eq(["a", "a-", "zookeeper"]));
        assert!(tree.children("/a").eq(["x", "x-"]));
        assert_eq!(tree.get("/a").expect("znode exists").children, 2);
        let below =
            ["/", "", "/a", "/a/x", "/a-", "/a/x/y", "/nope"].map(|at| tree.descendant_count(at));
        assert_eq!(below, [9, 9, 3, 1, 1, 0, 0]);
    }

    #[test]
    fn rejects_invalid_snapshot_content() {
        let mut tree = DataTree::empty();
        let znode = || built_in_znode(AclKey::OPEN);
        assert_eq!(tree.finish_load(), Err(LoadError::NoRoot));
        let no_parent = LoadError::NoParent { path: "/a".into() };
        assert_eq!(load(&mut tree, "/a", znode()), Err(no_parent));
        assert_eq!(load(&mut tree, "", znode()), Ok(()));
        assert_eq!(load(&mut tree, "/", znode()), Err(LoadError::Duplicate { path: "".into() }));
        for path in ["a", "/a/", "//a"] {
            let refused = LoadError::BadPath { path: path.into() };
            assert_eq!(load(&mut tree, path, znode()), Err(refused));
        }
        let bad = Znode { acl: AclKey(i64::MAX), ..znode() };
        assert_eq!(load(&mut tree, "/a", bad), Err(LoadError::AclKey { key: i64::MAX }));
        assert!(tree.finish_load().is_err());
        assert_eq!(load(&mut tree, "/zookeeper", znode()), Ok(()));
        assert_eq!(tree.finish_load(), Ok(()));
        assert!(tree.get(path::CONFIG).is_some(), "the config znode is added on load");
    }

    #[test]
    fn acl_keys_are_stable_while_referenced() {
        let mut tree = DataTree::initial();
        let (zxid, time) = (Zxid(1), WallMs(1));
        let znode = || Znode::new(None, AclKey::OPEN, zxid, time, 0);
        let create = |tree: &mut DataTree, path: &str, perms| {
            let key = PathKey::of(path).expect("valid path");
            tree.create(&path.into(), key, znode(), &[world_anyone(perms)], |_| {})
        };
        assert_eq!(create(&mut tree, "/a", 31), Creation::Created(AclKey(2)));
        assert_eq!(create(&mut tree, "/b", 31), Creation::Created(AclKey(2)));
        assert_eq!(create(&mut tree, "/b", 7), Creation::Exists);
        assert_eq!(create(&mut tree, "/x/y", 7), Creation::NoParent);
        assert_eq!(tree.get("/").expect("root exists").children, 3);
        assert_eq!(tree.get("/a").expect("znode exists").acl, AclKey(2));
        assert_eq!(tree.get("/b").expect("znode exists").acl, AclKey(2));
        assert!(tree.set_acl("/a", &[world_anyone(1)], |_| {}));
        assert_eq!(tree.get("/a").expect("znode exists").acl, AclKey(1), "reuses the config ACL");
        assert!(tree.remove("/b"));
        assert_eq!(tree.acls().len(), 1);
        create(&mut tree, "/c", 31);
        assert_eq!(tree.get("/c").expect("znode exists").acl, AclKey(3), "keys are not reused");
    }
}
