//! A sorted map for the ids of servers and clients, which are usually consecutive.
//!
//! A step looks up its hosts dozens of times, so a lookup first tries the index that the id has if
//! there are no gaps.

use zablab_core::types::ServerId;

use crate::ids::ClientId;

/// A key of an [`IdMap`].
pub(crate) trait Id: Copy {
    /// Returns the id as an integer, which determines its order.
    fn to_i64(self) -> i64;
}

impl Id for ServerId {
    fn to_i64(self) -> i64 {
        self.0
    }
}

impl Id for ClientId {
    fn to_i64(self) -> i64 {
        self.0.into()
    }
}

/// A sorted map with O(1) lookups while its ids are consecutive, and O(log n) lookups otherwise.
#[derive(Clone, Debug)]
pub(crate) struct IdMap<K, V> {
    /// The integer form of each entry's id.
    ids: Vec<i64>,
    entries: Vec<(K, V)>,
}

impl<K: Id, V> IdMap<K, V> {
    pub(crate) fn new() -> Self {
        IdMap { ids: Vec::new(), entries: Vec::new() }
    }

    pub(crate) fn len(&self) -> usize {
        self.ids.len()
    }

    pub(crate) fn contains_key(&self, id: &K) -> bool {
        find(&self.ids, id.to_i64()).is_ok()
    }

    pub(crate) fn get(&self, id: &K) -> Option<&V> {
        let at = find(&self.ids, id.to_i64()).ok()?;
        Some(&self.entries[at].1)
    }

    pub(crate) fn get_mut(&mut self, id: &K) -> Option<&mut V> {
        let at = find(&self.ids, id.to_i64()).ok()?;
        Some(&mut self.entries[at].1)
    }

    /// Returns the value for `id`, inserting the result of `make` if there is none.
    pub(crate) fn get_or_insert_with(&mut self, id: K, make: impl FnOnce() -> V) -> &mut V {
        let at = find(&self.ids, id.to_i64()).unwrap_or_else(|at| self.insert_at(at, id, make));
        &mut self.entries[at].1
    }

    #[cold]
    fn insert_at(&mut self, at: usize, id: K, make: impl FnOnce() -> V) -> usize {
        self.ids.insert(at, id.to_i64());
        self.entries.insert(at, (id, make()));
        at
    }

    pub(crate) fn remove(&mut self, id: &K) -> Option<V> {
        let at = find(&self.ids, id.to_i64()).ok()?;
        self.ids.remove(at);
        Some(self.entries.remove(at).1)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&K, &V)> + Clone {
        self.entries.iter().map(|(id, value)| (id, value))
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &K> + Clone {
        self.entries.iter().map(|(id, _)| id)
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &V> {
        self.entries.iter().map(|(_, value)| value)
    }
}

/// Returns the index of `id`, or the index at which to insert it.
#[inline]
fn find(ids: &[i64], id: i64) -> Result<usize, usize> {
    let Some(first) = ids.first() else { return Err(0) };
    let guess = id.wrapping_sub(*first) as usize;
    if ids.get(guess) == Some(&id) { Ok(guess) } else { search(ids, id) }
}

#[cold]
fn search(ids: &[i64], id: i64) -> Result<usize, usize> {
    ids.binary_search(&id)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn behaves_like_btree_map(
            changes in prop::collection::vec(
                (prop_oneof![-2..6_i64, Just(i64::MIN), Just(i64::MAX)], any::<Option<u8>>()),
                0..60,
            ),
        ) {
            let (mut map, mut model) = (IdMap::new(), BTreeMap::new());
            for (id, value) in changes {
                let id = ServerId(id);
                prop_assert_eq!(map.get(&id), model.get(&id));
                if let Some(value) = value {
                    let found = map.get_or_insert_with(id, || value);
                    prop_assert_eq!(found, model.entry(id).or_insert(value));
                } else {
                    prop_assert_eq!(map.remove(&id), model.remove(&id));
                }
            }
            prop_assert!(map.iter().eq(model.iter()));
        }
    }
}
