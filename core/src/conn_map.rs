//! A map keyed by connection id that caches the most recently used entry.
//!
//! Processing one request looks up its connection many times, and requests arrive in batches.

use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use crate::tree::PageMap;
use crate::types::ConnId;

/// A map that iterates in order of connection id.
#[derive(Clone, Debug)]
pub(crate) struct ConnMap<V> {
    /// The entries, unordered.
    entries: Vec<(ConnId, V)>,
    /// The position of each connection in `entries`.
    index: PageMap<ConnId, usize>,
    /// The position of the most recently modified entry.
    last: usize,
}

impl<V> ConnMap<V> {
    pub(crate) fn get(&self, conn: &ConnId) -> Option<&V> {
        Some(&self.entries[self.find(conn)?].1)
    }

    pub(crate) fn get_mut(&mut self, conn: &ConnId) -> Option<&mut V> {
        self.last = self.find(conn)?;
        Some(&mut self.entries[self.last].1)
    }

    pub(crate) fn insert(&mut self, conn: ConnId, value: V) {
        self.remove(&conn);
        self.index.insert(conn, self.entries.len());
        self.entries.push((conn, value));
    }

    pub(crate) fn remove(&mut self, conn: &ConnId) -> Option<V> {
        let at = self.index.remove(conn)?;
        let (_, value) = self.entries.swap_remove(at);
        if let Some((moved, _)) = self.entries.get(at) {
            self.index.insert(*moved, at);
        }
        Some(value)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&ConnId, &V)> {
        self.index.iter().map(|(conn, at)| (conn, &self.entries[*at].1))
    }

    /// Calls `update` on every value, in order of connection id.
    pub(crate) fn for_each_mut(&mut self, mut update: impl FnMut(ConnId, &mut V)) {
        for (conn, at) in self.index.iter() {
            update(*conn, &mut self.entries[*at].1);
        }
    }

    fn find(&self, conn: &ConnId) -> Option<usize> {
        match self.entries.get(self.last) {
            Some((last, _)) if last == conn => Some(self.last),
            _ => self.index.get(conn).copied(),
        }
    }
}

impl<V> Default for ConnMap<V> {
    fn default() -> Self {
        ConnMap { entries: Vec::new(), index: PageMap::new(), last: 0 }
    }
}

/// Hashes the contents only, independent of insertion order.
impl<V: Hash> Hash for ConnMap<V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.entries.len().hash(state);
        self.iter().for_each(|entry| entry.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeMap;

    use super::*;
    use crate::prng::Prng;

    #[test]
    fn behaves_like_btree_map() {
        let (mut map, mut model, mut prng) = (ConnMap::default(), BTreeMap::new(), Prng::new(1));
        for step in 0..5000 {
            let conn = ConnId(prng.below(8));
            match prng.below(4) {
                0 => {
                    map.insert(conn, step);
                    model.insert(conn, step);
                }
                1 => assert_eq!(map.remove(&conn), model.remove(&conn)),
                2 => assert_eq!(map.get_mut(&conn), model.get_mut(&conn)),
                _ => assert_eq!(map.get(&conn), model.get(&conn)),
            }
            assert!(map.iter().eq(&model));
        }
    }
}
