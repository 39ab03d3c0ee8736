//! A map that either has all its entries, or only what differs from another map.
//!
//! The second kind is for a leader's prepared tree, which is the applied tree and the few
//! transactions under way. It holds the other map only while it is used: whoever keeps shared
//! pages makes every write to them a copy.

use core::cmp::Ordering;
use core::iter;

use super::path_map::{PathKey, PathMap};
use crate::types::Zxid;

/// So many changes are kept without a look at which of them the base has by now.
const UNSWEPT: usize = 1024;

/// An ordered map whose clone is cheap.
#[derive(Clone, Debug)]
pub(super) struct Overlay<V> {
    base: PathMap<V>,
    /// With the last transaction that changed it; `None` for what was removed.
    changes: PathMap<(Zxid, Option<V>)>,
    /// The transaction that makes changes now. Without one they are made to the base.
    writer: Option<Zxid>,
    /// How many changes the last sweep left.
    swept_len: usize,
    len: usize,
}

impl<V> Default for Overlay<V> {
    fn default() -> Self {
        let (base, changes) = (PathMap::default(), PathMap::default());
        Overlay { base, changes, writer: None, swept_len: 0, len: 0 }
    }
}

impl<V: Clone> Overlay<V> {
    /// Reads from `other` what was not changed here, and keeps the changes of `writer` to itself.
    /// Both were equal once, and `other` has had the same changes up to `applied`.
    pub(super) fn lay_over(&mut self, other: &Self, applied: Zxid, writer: Zxid) {
        self.base = other.base.clone();
        self.writer = Some(writer);
        if self.changes.len() >= UNSWEPT + 2 * self.swept_len {
            let all = core::mem::take(&mut self.changes);
            for (key, change) in all.iter_from("").filter(|(_, (zxid, _))| *zxid > applied) {
                self.changes.insert(key, change.clone());
            }
            self.swept_len = self.changes.len();
        }
    }

    /// Lets go of the base. No entry may be asked for until it is laid over one again.
    pub(super) fn lift(&mut self) {
        self.base = PathMap::default();
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, key: PathKey<'_>) -> Option<&V> {
        match self.changes.get(key) {
            Some((_, changed)) => changed.as_ref(),
            None => self.base.get(key),
        }
    }

    pub(super) fn get_mut(&mut self, key: PathKey<'_>) -> Option<&mut V> {
        match self.writer {
            Some(writer) => self.change(key, writer)?.as_mut(),
            None => self.base.get_mut(key),
        }
    }

    /// Adds an entry whose key is not there.
    pub(super) fn insert(&mut self, key: PathKey<'_>, value: V) {
        let before = match self.writer {
            Some(writer) => self.changes.insert(key, (writer, Some(value))).and_then(|it| it.1),
            None => self.base.insert(key, value),
        };
        assert!(before.is_none(), "the caller found the place free");
        self.len += 1;
    }

    pub(super) fn remove(&mut self, key: PathKey<'_>) -> Option<V> {
        let removed = match self.writer {
            Some(writer) => self.change(key, writer)?.take()?,
            None => self.base.remove(key)?,
        };
        self.len -= 1;
        Some(removed)
    }

    /// The entries whose parent is this one or a greater one, in order.
    pub(super) fn iter_from<'a>(
        &'a self,
        parent: &str,
    ) -> impl Iterator<Item = (PathKey<'a>, &'a V)> + use<'a, V> {
        let mut base = self.base.iter_from(parent).peekable();
        let mut changes = self.changes.iter_from(parent).peekable();
        iter::from_fn(move || {
            while let Some((changed, _)) = changes.peek() {
                match base.peek().map(|(key, _)| key.cmp(changed)) {
                    Some(Ordering::Less) => break,
                    Some(Ordering::Equal) => _ = base.next(),
                    Some(Ordering::Greater) | None => {}
                }
                if let (key, (_, Some(value))) = changes.next()? {
                    return Some((key, value));
                }
            }
            base.next()
        })
    }

    /// The place of an entry among the changes; at first it has what the base has.
    fn change(&mut self, key: PathKey<'_>, writer: Zxid) -> Option<&mut Option<V>> {
        if self.changes.get(key).is_none() {
            self.changes.insert(key, (writer, Some(self.base.get(key)?.clone())));
        }
        let (zxid, value) = self.changes.get_mut(key)?;
        *zxid = writer;
        Some(value)
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::{BTreeMap, VecDeque};

    use super::*;
    use crate::prng::Prng;

    /// Makes what is missing, and removes or changes what is there.
    fn write(map: &mut Overlay<u64>, key: PathKey<'_>, zxid: u64) {
        match map.get(key) {
            None => map.insert(key, zxid),
            Some(_) if zxid.is_multiple_of(2) => _ = map.remove(key),
            Some(_) => *map.get_mut(key).expect("it is there") += zxid,
        }
    }

    #[test]
    fn it_is_the_whole_map_and_stays_small_however_far_the_base_lags() {
        let texts: Vec<String> = (0..7000).map(|n| n.to_string()).collect();
        for lag in [0, 1, 50, 3000] {
            let (mut base, mut over) = (Overlay::default(), Overlay::default());
            let (mut model, mut under_way) = (BTreeMap::new(), VecDeque::new());
            let (mut prng, mut applied) = (Prng::new(1), 0);
            for zxid in 1..30_000 {
                // Some keys come again while they are under way, others much later.
                let n = prng.below(if zxid % 3 == 0 { 20 } else { 20_000 }) as usize;
                let key = PathKey { parent: &texts[n / 3], name: &texts[n % 3] };
                over.lay_over(&base, Zxid(applied), Zxid(zxid));
                write(&mut over, key, zxid);
                match model.remove(&key) {
                    Some(_) if zxid.is_multiple_of(2) => {}
                    before => _ = model.insert(key, before.unwrap_or(0) + zxid),
                }
                assert_eq!((over.get(key), over.len()), (model.get(&key), model.len()));
                let wanted = model.range(PathKey { name: "", ..key }..).map(|(key, it)| (*key, it));
                assert!(over.iter_from(key.parent).take(9).eq(wanted.take(9)));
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
