//! Stores each distinct ACL once; znodes refer to it by key.
//!
//! Permission checks are in `request::acl`. Source: Java's `ReferenceCountedACLCache`.

use alloc::sync::Arc;
use alloc::vec::Vec;

use super::load::LoadError;
use super::page_map::PageMap;
use crate::txn::{Acl, Id};

/// The key of an ACL, as stored in snapshots: [`AclKey::OPEN`], or 1 and above.
///
/// Each server assigns its own keys; only the ACLs themselves are replicated.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct AclKey(pub i64);

impl AclKey {
    /// The key of the open ACL, which allows everything and is not stored. Built-in znodes use it.
    pub const OPEN: AclKey = AclKey(-1);
}

/// The highest key accepted from a snapshot, which leaves room for new keys without overflow.
const LOADED_KEY_MAX: i64 = 1 << 62;

/// The permission to read.
pub const READ: i32 = 1;
/// The permission to change data.
pub const WRITE: i32 = 2;
/// The permission to create children.
pub const CREATE: i32 = 4;
/// The permission to delete children.
pub const DELETE: i32 = 8;
/// The permission to change the ACL.
pub const ADMIN: i32 = 16;
/// All permissions.
pub const ALL: i32 = 31;

/// Returns the ACL entry `world:anyone` with the given permissions.
pub fn world_anyone(perms: i32) -> Acl {
    Acl { perms, id: Id { scheme: "world".into(), id: "anyone".into() } }
}

/// A reference-counted cache of the ACLs in use.
#[derive(Clone, Debug, Default)]
pub struct AclCache {
    lists: PageMap<AclKey, Entry>,
    keys: PageMap<Arc<[Acl]>, AclKey>,
    /// The highest key ever used by an ACL or a znode, initially 0.
    key_max: i64,
    /// The key that was acquired last, initially 0. Consecutive creates usually have the same ACL.
    last_acquired: i64,
}

#[derive(Clone, Debug)]
struct Entry {
    list: Arc<[Acl]>,
    /// The number of znodes that refer to this ACL.
    ref_count: u64,
}

impl AclCache {
    /// Returns the ACL for `key`. Returns `None` for [`AclKey::OPEN`], and for a key from a fuzzy
    /// snapshot whose ACL has not been replayed yet.
    pub(crate) fn get(&self, key: AclKey) -> Option<&[Acl]> {
        self.lists.get(&key).map(|entry| &*entry.list)
    }

    /// Returns a shared reference to the ACL for `key`, which can outlive the znode.
    pub(super) fn get_shared(&self, key: AclKey) -> Option<Arc<[Acl]>> {
        match self.lists.get(&key) {
            Some(entry) => Some(entry.list.clone()),
            None if key == AclKey::OPEN => None,
            // A missing ACL denies access, as it does for reads.
            None => Some(Arc::from([world_anyone(0)])),
        }
    }

    /// Returns the ACL as clients see it. [`AclKey::OPEN`] is `world:anyone` with all permissions.
    pub fn client_acl(&self, key: AclKey) -> Option<Vec<Acl>> {
        match key {
            AclKey::OPEN => Some([world_anyone(ALL)].into()),
            key => self.get(key).map(Vec::from),
        }
    }

    /// Returns whether `key` is valid in a snapshot.
    pub(crate) fn is_loadable(key: AclKey) -> bool {
        key == AclKey::OPEN || (1..=LOADED_KEY_MAX).contains(&key.0)
    }

    /// Returns all ACLs in key order, as a snapshot stores them.
    pub fn iter(&self) -> impl Iterator<Item = (AclKey, &[Acl])> {
        self.lists.iter().map(|(key, entry)| (*key, &*entry.list))
    }

    /// Returns the number of stored ACLs.
    #[allow(clippy::len_without_is_empty, reason = "no caller asks whether it is empty")]
    pub fn len(&self) -> usize {
        self.lists.len()
    }

    /// Inserts an ACL from a snapshot under its original key.
    ///
    /// # Errors
    /// [`LoadError::AclKey`] if the key is invalid or already in use.
    pub fn load(&mut self, key: AclKey, list: Vec<Acl>) -> Result<(), LoadError> {
        if key == AclKey::OPEN || !AclCache::is_loadable(key) || self.lists.contains_key(&key) {
            return Err(LoadError::AclKey { key: key.0 });
        }
        let list: Arc<[Acl]> = list.into();
        self.key_max = self.key_max.max(key.0);
        self.lists.insert(key, Entry { list: list.clone(), ref_count: 0 });
        if !self.keys.contains_key(&list) {
            self.keys.insert(list, key);
        }
        Ok(())
    }

    /// Removes the ACLs that no znode refers to, such as leftovers in a fuzzy snapshot.
    pub(crate) fn drop_unused(&mut self) {
        let unused: Vec<AclKey> = self
            .lists
            .iter()
            .filter(|(_, entry)| entry.ref_count == 0)
            .map(|(key, _)| *key)
            .collect();
        for key in unused {
            self.remove(key);
        }
    }

    /// Returns the key for `list` and increments its reference count. An empty list is
    /// [`AclKey::OPEN`].
    pub(super) fn acquire(&mut self, list: &[Acl]) -> AclKey {
        if list.is_empty() {
            return AclKey::OPEN;
        }

        let last = AclKey(self.last_acquired);
        if let Some(entry) = self.lists.get_mut(&last).filter(|entry| *entry.list == *list) {
            entry.ref_count += 1;
            return last;
        }

        let key = self.keys.get(list).copied().unwrap_or_else(|| self.add(list.into()));
        self.acquire_key(key);
        self.last_acquired = key.0;
        key
    }

    /// Stores an ACL under a new key, without any reference.
    fn add(&mut self, list: Arc<[Acl]>) -> AclKey {
        self.key_max += 1;
        let key = AclKey(self.key_max);
        self.lists.insert(key, Entry { list: Arc::clone(&list), ref_count: 0 });
        self.keys.insert(list, key);
        key
    }

    /// Increments the reference count of `key`. The key may be unknown, because a fuzzy snapshot
    /// writes its ACLs before its znodes.
    pub(super) fn acquire_key(&mut self, key: AclKey) {
        self.key_max = self.key_max.max(key.0);
        if let Some(entry) = self.lists.get_mut(&key) {
            entry.ref_count += 1;
        }
    }

    /// Decrements the reference count of `key`, and removes the ACL when it reaches zero.
    pub(super) fn release(&mut self, key: AclKey) {
        let Some(entry) = self.lists.get_mut(&key) else { return };
        entry.ref_count = entry.ref_count.saturating_sub(1);
        if entry.ref_count == 0 {
            self.remove(key);
        }
    }

    pub(super) fn corrupt_ref_counts(&mut self) {
        let keys: Vec<AclKey> = self.lists.iter().map(|(key, _)| *key).collect();
        for key in keys {
            if let Some(entry) = self.lists.get_mut(&key) {
                entry.ref_count = 1;
            }
        }
    }

    fn remove(&mut self, key: AclKey) {
        let Some(entry) = self.lists.remove(&key) else { return };
        // A snapshot may store one ACL under two keys; keep the mapping to the other key.
        if self.keys.get(&*entry.list) == Some(&key) {
            self.keys.remove(&*entry.list);
        }
    }
}
