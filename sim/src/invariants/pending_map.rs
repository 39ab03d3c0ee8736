//! A sorted map for pending items, whose keys are mostly inserted and removed in ascending order.

use std::collections::VecDeque;

/// A sorted map that, unlike a sorted vector, removes its first entry in O(1).
#[derive(Clone, Debug, Hash)]
pub(super) struct PendingMap<K, V>(VecDeque<(K, V)>);

impl<K, V> Default for PendingMap<K, V> {
    fn default() -> Self {
        PendingMap(VecDeque::new())
    }
}

impl<K: Ord, V> PendingMap<K, V> {
    pub(super) fn insert(&mut self, key: K, value: V) {
        match self.find(&key) {
            Ok(at) => self.0[at].1 = value,
            Err(at) => self.0.insert(at, (key, value)),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn get(&self, key: &K) -> Option<&V> {
        self.0.get(self.find(key).ok()?).map(|(_, value)| value)
    }

    pub(super) fn remove(&mut self, key: &K) -> Option<V> {
        self.0.remove(self.find(key).ok()?).map(|(_, value)| value)
    }

    fn find(&self, key: &K) -> Result<usize, usize> {
        match (self.0.front(), self.0.back()) {
            (Some((first, _)), _) if first == key => Ok(0),
            (_, Some((last, _))) if last < key => Err(self.0.len()),
            _ => self.0.binary_search_by(|(other, _)| other.cmp(key)),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn behaves_like_btree_map(
            changes in prop::collection::vec((0..12_u8, any::<Option<u8>>()), 0..60),
        ) {
            let (mut backlog, mut model) = (PendingMap::default(), BTreeMap::new());
            for (key, value) in changes {
                if let Some(value) = value {
                    backlog.insert(key, value);
                    model.insert(key, value);
                } else {
                    prop_assert_eq!(backlog.remove(&key), model.remove(&key));
                }
            }
            prop_assert_eq!(backlog.0, Vec::from_iter(model));
        }
    }
}
