//! A map that either has all its entries, or only what differs from another map.
//!
//! The second kind is for a leader's prepared tree, which is the applied tree and the few
//! transactions under way. It holds the other map only while it is used: whoever keeps shared
//! pages makes every write to them a copy.

use core::cmp::Ordering;
use core::iter::Peekable;

use super::page_map::{Iter, PageMap, SearchKey};
use crate::types::Zxid;

/// So many changes are kept without a look at which of them the base has by now.
const UNSWEPT: usize = 1024;

/// An ordered map whose clone is cheap.
#[derive(Clone, Debug)]
pub(super) struct Overlay<K, V> {
    base: PageMap<K, V>,
    /// With the last transaction that changed it; `None` for what was removed.
    changes: PageMap<K, (Zxid, Option<V>)>,
    /// The transaction that makes changes now. Without one they are made to the base.
    writer: Option<Zxid>,
    /// How many changes the last sweep left.
    swept_len: usize,
    len: usize,
}

impl<K, V> Default for Overlay<K, V> {
    fn default() -> Self {
        let (base, changes) = (PageMap::new(), PageMap::new());
        Overlay { base, changes, writer: None, swept_len: 0, len: 0 }
    }
}

impl<K: Clone + Ord, V: Clone> Overlay<K, V> {
    /// Reads from `other` what was not changed here, and keeps the changes of `writer` to itself.
    /// Both were equal once, and `other` has had the same changes up to `applied`.
    pub(super) fn lay_over(&mut self, other: &Self, applied: Zxid, writer: Zxid) {
        self.base = other.base.clone();
        self.writer = Some(writer);
        if self.changes.len() >= UNSWEPT + 2 * self.swept_len {
            let open = self.changes.iter().filter(|(_, (zxid, _))| *zxid > applied);
            self.changes = open.map(|(key, change)| (key.clone(), change.clone())).collect();
            self.swept_len = self.changes.len();
        }
    }

    /// Lets go of the base. No entry may be asked for until it is laid over one again.
    pub(super) fn lift(&mut self) {
        self.base = PageMap::new();
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get<Q: SearchKey<K>>(&self, key: &Q) -> Option<&V> {
        match self.changes.get(key) {
            Some((_, changed)) => changed.as_ref(),
            None => self.base.get(key),
        }
    }

    pub(super) fn get_mut<Q: SearchKey<K>>(&mut self, key: &Q) -> Option<&mut V> {
        match self.writer {
            Some(writer) => self.change(key, writer)?.as_mut(),
            None => self.base.get_mut(key),
        }
    }

    /// Adds an entry whose key is not there.
    pub(super) fn insert(&mut self, key: K, value: V) {
        let before = match self.writer {
            Some(writer) => self.changes.insert(key, (writer, Some(value))).and_then(|it| it.1),
            None => self.base.insert(key, value),
        };
        assert!(before.is_none(), "the caller found the place free");
        self.len += 1;
    }

    pub(super) fn remove<Q: SearchKey<K>>(&mut self, key: &Q) -> Option<V> {
        let removed = match self.writer {
            Some(writer) => self.change(key, writer)?.take()?,
            None => self.base.remove(key)?,
        };
        self.len -= 1;
        Some(removed)
    }

    /// The entries from `start` (included) on, in order.
    pub(super) fn iter_from<Q: SearchKey<K>>(&self, start: &Q) -> Entries<'_, K, V> {
        let (base, changes) = (self.base.iter_from(start), self.changes.iter_from(start));
        Entries { base: base.peekable(), changes: changes.peekable() }
    }

    /// The place of an entry among the changes; at first it has what the base has.
    fn change<Q: SearchKey<K>>(&mut self, key: &Q, writer: Zxid) -> Option<&mut Option<V>> {
        if !self.changes.contains_key(key) {
            let (key, value) = self.base.get_key_value(key)?;
            self.changes.insert(key.clone(), (writer, Some(value.clone())));
        }
        let (zxid, value) = self.changes.get_mut(key)?;
        *zxid = writer;
        Some(value)
    }
}

/// Entries of an [`Overlay`] in order.
pub(super) struct Entries<'a, K, V> {
    base: Peekable<Iter<'a, K, V>>,
    changes: Peekable<Iter<'a, K, (Zxid, Option<V>)>>,
}

impl<'a, K: Ord, V> Iterator for Entries<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        while let Some((changed, _)) = self.changes.peek() {
            match self.base.peek().map(|(key, _)| key.cmp(changed)) {
                Some(Ordering::Less) => break,
                Some(Ordering::Equal) => _ = self.base.next(),
                Some(Ordering::Greater) | None => {}
            }
            if let (key, (_, Some(value))) = self.changes.next()? {
                return Some((key, value));
            }
        }
        self.base.next()
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::{BTreeMap, VecDeque};

    use super::*;
    use crate::prng::Prng;

    /// Makes what is missing, and removes or changes what is there.
    fn write(map: &mut Overlay<u64, u64>, key: u64, zxid: u64) {
        match map.get(&key) {
            None => map.insert(key, zxid),
            Some(_) if zxid.is_multiple_of(2) => _ = map.remove(&key),
            Some(_) => *map.get_mut(&key).expect("it is there") += zxid,
        }
    }

    #[test]
    fn it_is_the_whole_map_and_stays_small_however_far_the_base_lags() {
        for lag in [0, 1, 50, 3000] {
            let (mut base, mut over) = (Overlay::default(), Overlay::default());
            let (mut model, mut under_way) = (BTreeMap::new(), VecDeque::new());
            let (mut prng, mut applied) = (Prng::new(1), 0);
            for zxid in 1..30_000 {
                // Some keys come again while they are under way, others much later.
                let key = prng.below(if zxid % 3 == 0 { 20 } else { 20_000 });
                over.lay_over(&base, Zxid(applied), Zxid(zxid));
                write(&mut over, key, zxid);
                match model.remove(&key) {
                    Some(_) if zxid.is_multiple_of(2) => {}
                    before => _ = model.insert(key, before.unwrap_or(0) + zxid),
                }
                assert_eq!((over.get(&key), over.len()), (model.get(&key), model.len()));
                assert!(over.iter_from(&key).take(9).eq(model.range(key..).take(9)));
                assert!(over.changes.len() <= UNSWEPT + 2 * lag);
                over.lift();
                under_way.push_back(key);
                if under_way.len() > lag {
                    applied += 1;
                    write(&mut base, under_way.pop_front().expect("there are some"), applied);
                }
            }
        }
    }
}
