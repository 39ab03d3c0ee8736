//! A map keyed by path and ordered by parent path, then by name.
//!
//! Siblings are adjacent and share one copy of their parent's path, and every parent precedes its
//! children. Cloning is cheap.

use alloc::vec::Vec;

use super::name::{Name, NameRef};
use super::page_map::{PageMap, Upsert, replace_or_take};
use super::path;
use crate::types::Path;

/// A path split into parent and name. Both are empty for the root, so it sorts before its children.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct PathKey<'a> {
    pub(super) parent: &'a str,
    pub(super) name: &'a str,
}

impl<'a> PathKey<'a> {
    /// Splits `path`, or returns `None` if it is malformed.
    pub(super) fn of(path: &'a str) -> Option<PathKey<'a>> {
        let is_root = path::to_internal(path).is_empty();
        let (parent, name) = if is_root { ("", "") } else { path::split(path)? };
        Some(PathKey { parent, name })
    }

    pub(super) fn is_root(self) -> bool {
        self.name.is_empty()
    }

    /// Returns the parent, separator and name. All are empty for the root.
    pub(crate) fn parts(self) -> [&'a str; 3] {
        [self.parent, if self.is_root() { "" } else { "/" }, self.name]
    }

    /// Returns the full path, which is empty for the root.
    pub fn to_path(self) -> Path {
        self.parts().concat().into()
    }
}

/// A map ordered by [`PathKey`].
#[derive(Clone, Debug)]
pub(super) struct PathMap<V> {
    /// The children of each parent. No inner map is empty.
    by_parent: PageMap<Path, PageMap<Name, V>>,
    len: usize,
}

impl<V> Default for PathMap<V> {
    fn default() -> Self {
        PathMap { by_parent: PageMap::new(), len: 0 }
    }
}

impl<V: Clone> PathMap<V> {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, key: PathKey<'_>) -> Option<&V> {
        self.by_parent.get(key.parent)?.get(&NameRef::new(key.name))
    }

    pub(super) fn get_mut(&mut self, key: PathKey<'_>) -> Option<&mut V> {
        self.by_parent.get_mut(key.parent)?.get_mut(&NameRef::new(key.name))
    }

    /// Inserts or replaces the value for `key`.
    pub(super) fn insert(&mut self, key: PathKey<'_>, value: V) {
        let mut value = Some(value);
        self.upsert(key, &mut |found| replace_or_take(found, &mut value));
    }

    /// Updates or inserts the value for `key`.
    pub(super) fn upsert(&mut self, key: PathKey<'_>, write: &mut Upsert<'_, V>) {
        let mut alone = PageMap::new();
        let siblings = self.by_parent.get_mut(key.parent).unwrap_or(&mut alone);
        self.len += usize::from(siblings.upsert(Name::new(key.name), write));
        if !alone.is_empty() {
            self.by_parent.insert(key.parent.into(), alone);
        }
    }

    /// Returns a copy with only the values for which `keep` returns true.
    pub(super) fn filtered(&self, keep: impl Fn(&V) -> bool) -> Self {
        let mut copy = PathMap::default();
        for (parent, siblings) in self.by_parent.iter() {
            let mut kept = PageMap::new();
            for (name, value) in siblings.iter().filter(|(_, value)| keep(value)) {
                kept.upsert(name.clone(), &mut |_| Some(value.clone()));
            }
            if !kept.is_empty() {
                copy.len += kept.len();
                copy.by_parent.insert(parent.clone(), kept);
            }
        }
        copy
    }

    pub(super) fn remove(&mut self, key: PathKey<'_>) -> Option<V> {
        let siblings = self.by_parent.get_mut(key.parent)?;
        let removed = siblings.remove(&NameRef::new(key.name))?;
        if siblings.is_empty() {
            self.by_parent.remove(key.parent);
        }
        self.len -= 1;
        Some(removed)
    }

    /// Returns, in order, the keys whose entries differ between the two maps, each with its value
    /// in this map.
    pub(super) fn changes_since<'a>(
        &'a self,
        before: &'a Self,
        is_same: fn(&V, &V) -> bool,
    ) -> Vec<(PathKey<'a>, Option<&'a V>)> {
        let mut changes = Vec::new();
        self.by_parent.visit_unshared(&before.by_parent, &mut |parent, now, old| {
            let mut compare = |name: &'a Name, now: Option<&'a V>, old: Option<&'a V>| {
                if !now.zip(old).is_some_and(|(now, old)| is_same(now, old)) {
                    changes.push((PathKey { parent, name: name.as_str() }, now));
                }
            };
            if let (Some(now), Some(old)) = (now, old) {
                return now.visit_unshared(old, &mut compare);
            }
            for (name, value) in now.or(old).into_iter().flat_map(PageMap::iter) {
                compare(name, now.and(Some(value)), None);
            }
        });
        changes
    }

    /// Returns the entries in order, starting at the first child of `parent`.
    pub(super) fn iter_from<'a>(
        &'a self,
        parent: &str,
    ) -> impl Iterator<Item = (PathKey<'a>, &'a V)> + use<'a, V> {
        self.by_parent.iter_from(parent).flat_map(|(parent, siblings)| {
            siblings.iter().map(|(name, value)| (PathKey { parent, name: name.as_str() }, value))
        })
    }
}
