//! A map that stores either all its entries or only its differences from a base map.
//!
//! The leader's prepared tree is such an overlay: the applied tree plus the outstanding
//! transactions. It references the base only while in use, because holding shared pages would force
//! a copy on every write to them.

use alloc::vec::Vec;
use core::cmp::Ordering;
use core::iter;

use super::path_map::{PathKey, PathMap};
use crate::types::Zxid;

/// The number of overlay entries that triggers the removal of those already applied to the base
/// map.
const SWEEP_THRESHOLD: usize = 1024;

/// An ordered map that is cheap to clone and can overlay another one.
#[derive(Clone, Debug)]
pub(super) struct Overlay<V> {
    base: PathMap<V>,
    /// Each changed entry with the zxid of its last change. `None` marks a removal.
    changes: PathMap<(Zxid, Option<V>)>,
    /// The zxid that new changes are recorded under. If `None`, they go directly to the base.
    writer: Option<Zxid>,
    /// The number of overlay entries that remained after the last cleanup.
    swept_len: usize,
    len: usize,
}

impl<V> Default for Overlay<V> {
    fn default() -> Self {
        Overlay {
            base: PathMap::default(),
            changes: PathMap::default(),
            writer: None,
            swept_len: 0,
            len: 0,
        }
    }
}

impl<V: Clone> Overlay<V> {
    /// Uses `other` as the base and records new changes under `writer`. `other` must have started
    /// from the same state and received the same changes up to `applied`.
    pub(super) fn attach_base(&mut self, other: &Self, applied: Zxid, writer: Zxid) {
        self.base = other.base.clone();
        self.writer = Some(writer);
        if self.changes.len() >= SWEEP_THRESHOLD + 2 * self.swept_len {
            self.sweep(applied);
        }
    }

    /// Removes the changes up to `applied`, which every later base must have.
    pub(super) fn sweep(&mut self, applied: Zxid) {
        self.changes = self.changes.filtered(|(zxid, _)| *zxid > applied);
        self.swept_len = self.changes.len();
    }

    /// Drops the reference to the base. The map must not be read until a base is attached again.
    pub(super) fn detach_base(&mut self) {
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

    /// Calls `change` once on the value for `key`. Returns false if the key is not present.
    pub(super) fn update(&mut self, key: PathKey<'_>, change: &mut dyn FnMut(&mut V)) -> bool {
        let Some(writer) = self.writer else { return self.base.get_mut(key).map(change).is_some() };
        if let Some((zxid, value)) = self.changes.get_mut(key) {
            *zxid = writer;
            return value.as_mut().map(change).is_some();
        }
        let Some(mut value) = self.base.get(key).cloned() else { return false };
        change(&mut value);
        self.changes.insert(key, (writer, Some(value)));
        true
    }

    /// Inserts an entry unless `key` is present, and returns whether it did. Calls `on_insert` on
    /// the value just before it is inserted.
    pub(super) fn insert_new(
        &mut self,
        key: PathKey<'_>,
        value: V,
        on_insert: &mut dyn FnMut(&mut V),
    ) -> bool {
        let mut value = Some(value);
        let mut take = || {
            on_insert(value.as_mut()?);
            value.take()
        };
        match self.writer {
            None => self.base.upsert(key, &mut |found| if found.is_none() { take() } else { None }),
            Some(writer) => self.changes.upsert(key, &mut |found| match found {
                Some((_, Some(_))) => None,
                Some(removed) => {
                    *removed = (writer, take());
                    None
                }
                None if self.base.get(key).is_some() => None,
                None => Some((writer, take())),
            }),
        }
        self.len += usize::from(value.is_none());
        value.is_none()
    }

    pub(super) fn remove(&mut self, key: PathKey<'_>) -> Option<V> {
        let removed = match self.writer {
            Some(writer) => {
                let removed = self.get(key)?.clone();
                self.changes.insert(key, (writer, None));
                removed
            }
            None => self.base.remove(key)?,
        };
        self.len -= 1;
        Some(removed)
    }

    /// Returns the entries in order, starting at the first child of `parent`.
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

    /// See [`PathMap::changes_since`].
    pub(super) fn changes_since<'a>(
        &'a self,
        before: &'a Self,
        is_same: fn(&V, &V) -> bool,
    ) -> Vec<(PathKey<'a>, Option<&'a V>)> {
        assert!(self.changes.len() + before.changes.len() == 0, "overlays cannot be compared");
        self.base.changes_since(&before.base, is_same)
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::{BTreeMap, VecDeque};

    use super::*;
    use crate::prng::Prng;

    /// Inserts a missing key, and removes or updates an existing one.
    fn write(map: &mut Overlay<u64>, key: PathKey<'_>, zxid: u64) {
        let is_missing = map.get(key).is_none();
        assert_eq!(map.insert_new(key, zxid, &mut |_| {}), is_missing);
        match is_missing {
            true => {}
            false if zxid.is_multiple_of(2) => _ = map.remove(key),
            false => assert!(map.update(key, &mut |value| *value += zxid)),
        }
    }

    #[test]
    fn matches_model_and_stays_bounded_when_base_lags() {
        let texts: Vec<String> = (0..7000).map(|n| n.to_string()).collect();
        for lag in [0, 1, 50, 3000] {
            let (mut base, mut over) = (Overlay::default(), Overlay::default());
            let (mut model, mut pending) = (BTreeMap::new(), VecDeque::new());
            let (mut prng, mut applied) = (Prng::new(1), 0);
            for zxid in 1..30_000 {
                // Some keys recur while their change is still pending, others much later.
                let n = prng.below(if zxid % 3 == 0 { 20 } else { 20_000 }) as usize;
                let key = PathKey { parent: &texts[n / 3], name: &texts[n % 3] };
                over.attach_base(&base, Zxid(applied), Zxid(zxid));
                write(&mut over, key, zxid);
                match model.remove(&key) {
                    Some(_) if zxid.is_multiple_of(2) => {}
                    before => _ = model.insert(key, before.unwrap_or(0) + zxid),
                }
                assert_eq!((over.get(key), over.len()), (model.get(&key), model.len()));
                let wanted = model.range(PathKey { name: "", ..key }..).map(|(key, it)| (*key, it));
                assert!(over.iter_from(key.parent).take(9).eq(wanted.take(9)));
                assert!(over.changes.len() <= SWEEP_THRESHOLD + 2 * lag);
                over.detach_base();
                pending.push_back(key);
                if pending.len() > lag {
                    applied += 1;
                    write(&mut base, pending.pop_front().expect("queue is not empty"), applied);
                }
            }
        }
    }
}
