//! A map by path: first by the path of the parent, then by the name.
//!
//! So siblings stand together and share their parent's path, and every parent comes before its
//! children. A clone is cheap.

use super::name::{Name, Wanted};
use super::page_map::PageMap;
use super::path;
use crate::types::Path;

/// A path in its two parts. Both are empty for the root, which so stands before its children.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct PathKey<'a> {
    pub(super) parent: &'a str,
    pub(super) name: &'a str,
}

impl<'a> PathKey<'a> {
    /// `None` for what cannot be the path of a znode.
    pub(super) fn of(path: &'a str) -> Option<PathKey<'a>> {
        let is_root = path::stored(path).is_empty();
        let (parent, name) = if is_root { ("", "") } else { path::split(path)? };
        Some(PathKey { parent, name })
    }

    pub(super) fn is_root(self) -> bool {
        self.name.is_empty()
    }

    /// What the path is made of; the root's is empty.
    pub(crate) fn parts(self) -> [&'a str; 3] {
        [self.parent, if self.is_root() { "" } else { "/" }, self.name]
    }

    /// The whole path; the root's is empty.
    pub fn to_path(self) -> Path {
        self.parts().concat().into()
    }
}

/// Values in the order of their [`PathKey`]s.
#[derive(Clone, Debug)]
pub(super) struct PathMap<V> {
    /// No map of siblings is empty.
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
        self.by_parent.get(key.parent)?.get(&Wanted::new(key.name))
    }

    pub(super) fn get_mut(&mut self, key: PathKey<'_>) -> Option<&mut V> {
        self.by_parent.get_mut(key.parent)?.get_mut(&Wanted::new(key.name))
    }

    /// Sets the value of `key`; gives the value it had.
    pub(super) fn insert(&mut self, key: PathKey<'_>, value: V) -> Option<V> {
        let mut alone = PageMap::new();
        let siblings = self.by_parent.get_mut(key.parent).unwrap_or(&mut alone);
        let before = siblings.insert(Name::new(key.name), value);
        if !alone.is_empty() {
            self.by_parent.insert(key.parent.into(), alone);
        }
        self.len += usize::from(before.is_none());
        before
    }

    pub(super) fn remove(&mut self, key: PathKey<'_>) -> Option<V> {
        let siblings = self.by_parent.get_mut(key.parent)?;
        let removed = siblings.remove(&Wanted::new(key.name))?;
        if siblings.is_empty() {
            self.by_parent.remove(key.parent);
        }
        self.len -= 1;
        Some(removed)
    }

    /// The entries whose parent is this one or a greater one, in order.
    pub(super) fn iter_from<'a>(
        &'a self,
        parent: &str,
    ) -> impl Iterator<Item = (PathKey<'a>, &'a V)> + use<'a, V> {
        self.by_parent.iter_from(parent).flat_map(|(parent, siblings)| {
            siblings.iter().map(|(name, value)| (PathKey { parent, name: name.as_str() }, value))
        })
    }
}
