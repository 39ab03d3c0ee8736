//! A persistent ordered map with O(1) clones: a copy-on-write B+-tree.
//!
//! A write copies only the shared pages on its path. This provides consistent snapshots while the
//! tree changes, and cheap states for time travel and model checking. It is deliberately not a
//! general collection: there is no entry API and no reverse iteration.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::borrow::Borrow;
use core::cmp::Ordering;
use core::hash::{Hash, Hasher};
use core::{fmt, mem, slice};

/// The maximum number of entries per page. A page of znodes is about 8 KiB and copies in
/// microseconds.
const PAGE_MAX: usize = 64;
/// A page with fewer entries is merged with a neighbor. The threshold is a quarter of a page rather
/// than half, so that a removal right after a split causes no merge.
const PAGE_MIN: usize = PAGE_MAX / 4;
/// The maximum step by which a leaf's capacity grows. Doubling would waste up to half of it.
const LEAF_GROWTH: usize = 8;

/// A lookup key for a map, which must be ordered consistently with the stored keys.
pub trait SearchKey<K> {
    /// Compares `self` with a stored key.
    fn compare(&self, key: &K) -> Ordering;
}

impl<K: Borrow<Q>, Q: Ord + ?Sized> SearchKey<K> for Q {
    fn compare(&self, key: &K) -> Ordering {
        self.cmp(key.borrow())
    }
}

/// A persistent ordered map.
pub struct PageMap<K, V> {
    /// `None` if the map is empty. All leaves are at the same depth, and no page is empty.
    root: Option<Arc<Page<K, V>>>,
    len: usize,
}

#[derive(Clone)]
enum Page<K, V> {
    Leaf(Vec<(K, V)>),
    /// The children, each with a lower bound that exceeds all keys of the previous child. The first
    /// bound is never compared.
    Branch(Vec<Child<K, V>>),
}

type Child<K, V> = (K, Arc<Page<K, V>>);

impl<K, V> PageMap<K, V> {
    /// Creates an empty map.
    pub const fn new() -> Self {
        PageMap { root: None, len: 0 }
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the map is empty.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Removes all entries.
    pub(crate) fn clear(&mut self) {
        *self = PageMap::new();
    }

    /// Returns the value for `key`.
    pub fn get<Q: SearchKey<K> + ?Sized>(&self, key: &Q) -> Option<&V> {
        self.get_key_value(key).map(|(_, value)| value)
    }

    /// Returns the stored key and the value for `key`.
    pub(crate) fn get_key_value<Q: SearchKey<K> + ?Sized>(&self, key: &Q) -> Option<(&K, &V)> {
        let mut page = self.root.as_deref()?;
        loop {
            match page {
                Page::Leaf(entries) => {
                    let at = search(entries, key).ok()?;
                    return Some((&entries[at].0, &entries[at].1));
                }
                Page::Branch(children) => page = &children[child_index(children, key)].1,
            }
        }
    }

    /// Returns whether the map contains `key`.
    pub fn contains_key<Q: SearchKey<K> + ?Sized>(&self, key: &Q) -> bool {
        self.get(key).is_some()
    }

    /// Returns an iterator over the entries, sorted by key.
    pub fn iter(&self) -> Iter<'_, K, V> {
        let mut iter = Iter::empty();
        if let Some(root) = &self.root {
            iter.descend(root);
        }
        iter
    }

    /// Returns an iterator over the entries with keys at or after `start`.
    pub(crate) fn iter_from<Q: SearchKey<K> + ?Sized>(&self, start: &Q) -> Iter<'_, K, V> {
        let mut iter = Iter::empty();
        let Some(mut page) = self.root.as_deref() else { return iter };
        loop {
            match page {
                Page::Leaf(entries) => {
                    let at = search(entries, start).unwrap_or_else(|at| at);
                    iter.leaf = entries[at..].iter();
                    return iter;
                }
                Page::Branch(children) => {
                    let at = child_index(children, start);
                    iter.branches.push(children[at + 1..].iter());
                    page = &children[at].1;
                }
            }
        }
    }

    /// Calls `visit` in key order with both maps' values for every key that may differ. Pages that
    /// the maps share are skipped, so comparing a map with an earlier clone is cheap.
    pub(super) fn visit_unshared<'a>(&'a self, other: &'a Self, visit: &mut Visitor<'_, 'a, K, V>)
    where
        K: Ord,
    {
        if self.root.as_ref().map(Arc::as_ptr) == other.root.as_ref().map(Arc::as_ptr) {
            return;
        }

        let mut ours = self.iter();
        let mut theirs = other.iter();
        let mut our = ours.next();
        let mut their = theirs.next();
        loop {
            let (key, order) = match (our, their) {
                (None, None) => return,
                (Some((key, _)), None) => (key, Ordering::Less),
                (None, Some((key, _))) => (key, Ordering::Greater),
                (Some((a, _)), Some((b, _))) if core::ptr::eq(a, b) => {
                    ours.leaf = [].iter();
                    theirs.leaf = [].iter();
                    our = ours.next();
                    their = theirs.next();
                    continue;
                }
                (Some((a, _)), Some((b, _))) => (a.min(b), a.cmp(b)),
            };

            let left = if order.is_le() { mem::replace(&mut our, ours.next()) } else { None };
            let right = if order.is_ge() { mem::replace(&mut their, theirs.next()) } else { None };
            visit(key, left.map(|(_, value)| value), right.map(|(_, value)| value));
        }
    }
}

/// A callback that receives a key and its value in each of two maps.
type Visitor<'f, 'a, K, V> = dyn FnMut(&'a K, Option<&'a V>, Option<&'a V>) + 'f;

/// A callback that is called once, with the value for a key if there is one. If there is none, it
/// may return a value to insert.
pub(super) type Upsert<'f, V> = dyn FnMut(Option<&mut V>) -> Option<V> + 'f;

/// Implements an [`Upsert`] that stores `value`, and leaves the previous value in its place.
pub(super) fn replace_or_take<V>(found: Option<&mut V>, value: &mut Option<V>) -> Option<V> {
    let Some(found) = found else { return value.take() };
    mem::swap(found, value.as_mut()?);
    None
}

impl<K: Clone, V: Clone> PageMap<K, V> {
    /// Returns a mutable reference to the value for `key`, copying any shared pages on its path.
    pub(crate) fn get_mut<Q: SearchKey<K> + ?Sized>(&mut self, key: &Q) -> Option<&mut V> {
        let mut page = Arc::make_mut(self.root.as_mut()?);
        loop {
            match page {
                Page::Leaf(entries) => {
                    let at = search(entries, key).ok()?;
                    return Some(&mut entries[at].1);
                }
                Page::Branch(children) => {
                    let at = child_index(children, key);
                    page = Arc::make_mut(&mut children[at].1);
                }
            }
        }
    }

    /// Inserts a value and returns the previous one, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V>
    where
        K: Ord,
    {
        let mut value = Some(value);
        self.upsert(key, &mut |found| replace_or_take(found, &mut value));
        value
    }

    /// Updates or inserts the value for `key` with one search. Returns whether it was inserted.
    pub(super) fn upsert(&mut self, key: K, write: &mut Upsert<'_, V>) -> bool
    where
        K: Ord,
    {
        let Some(root) = &mut self.root else {
            self.root = write(None).map(|value| Arc::new(Page::Leaf([(key, value)].into())));
            self.len = usize::from(self.root.is_some());
            return self.root.is_some();
        };
        let (is_inserted, right) = Page::upsert(Arc::make_mut(root), key, write);
        if let Some(right) = right {
            let bounds = (root.first_key().clone(), right.first_key().clone());
            let children = [(bounds.0, root.clone()), (bounds.1, right)];
            *root = Arc::new(Page::Branch(children.into()));
        }
        self.len += usize::from(is_inserted);
        is_inserted
    }

    /// Removes `key` and returns its value, if any.
    pub fn remove<Q: SearchKey<K> + ?Sized>(&mut self, key: &Q) -> Option<V> {
        if !self.contains_key(key) {
            return None; // avoid copying shared pages for a missing key
        }

        let root = self.root.as_mut()?;
        let removed = Page::remove(Arc::make_mut(root), key);
        assert!(removed.is_some(), "key must be present");
        self.len -= 1;

        match &**root {
            Page::Leaf(entries) if entries.is_empty() => self.root = None,
            Page::Branch(children) if children.len() == 1 => {
                let only = children[0].1.clone();
                self.root = Some(only);
            }
            Page::Leaf(_) | Page::Branch(_) => {}
        }
        removed
    }
}

impl<K: Clone, V: Clone> Page<K, V> {
    fn len(&self) -> usize {
        match self {
            Page::Leaf(entries) => entries.len(),
            Page::Branch(children) => children.len(),
        }
    }

    fn first_key(&self) -> &K {
        match self {
            Page::Leaf(entries) => &entries[0].0,
            Page::Branch(children) => &children[0].0,
        }
    }

    /// Updates or inserts a value in this subtree. Returns whether it was inserted, and a new right
    /// sibling if this page was split.
    fn upsert(&mut self, key: K, write: &mut Upsert<'_, V>) -> (bool, Option<Arc<Self>>)
    where
        K: Ord,
    {
        let at = match self {
            Page::Leaf(entries) => {
                let end = entries.len();
                let found = if is_after(entries, &key) { Err(end) } else { search(entries, &key) };
                let value = write(found.ok().map(|at| &mut entries[at].1));
                let (Err(at), Some(value)) = (found, value) else { return (false, None) };
                if end == entries.capacity() {
                    entries.reserve_exact(LEAF_GROWTH.min(end));
                }
                entries.insert(at, (key, value));
                at
            }
            Page::Branch(children) => {
                let last = children.len() - 1;
                let at = if is_after(children, &key) { last } else { child_index(children, &key) };
                let (is_inserted, right) = Arc::make_mut(&mut children[at].1).upsert(key, write);
                let Some(right) = right else { return (is_inserted, None) };
                children.insert(at + 1, (right.first_key().clone(), right));
                at + 1
            }
        };
        // Split unevenly on appends, so that ascending keys such as sequential znodes fill pages.
        let appended = at + 1 == self.len();
        (true, self.split_if_overfull(if appended { PAGE_MAX - PAGE_MIN } else { PAGE_MAX / 2 }))
    }

    /// Splits an overfull page after its first `split_at` entries and returns the right half.
    fn split_if_overfull(&mut self, split_at: usize) -> Option<Arc<Self>> {
        if self.len() <= PAGE_MAX {
            return None;
        }
        Some(Arc::new(match self {
            Page::Leaf(entries) => {
                // Reallocate the left half too, because shrinking an allocation in place may not
                // free memory.
                let left = entries.drain(..split_at).collect();
                Page::Leaf(mem::replace(entries, left))
            }
            Page::Branch(children) => Page::Branch(children.split_off(split_at)),
        }))
    }

    /// Removes a key from this subtree, which may leave this page one entry below the minimum.
    fn remove<Q: SearchKey<K> + ?Sized>(&mut self, key: &Q) -> Option<V> {
        match self {
            Page::Leaf(entries) => {
                let at = search(entries, key).ok()?;
                Some(entries.remove(at).1)
            }
            Page::Branch(children) => {
                let at = child_index(children, key);
                let removed = Page::remove(Arc::make_mut(&mut children[at].1), key);
                if children[at].1.len() < PAGE_MIN {
                    merge_with_neighbor(children, at);
                }
                removed
            }
        }
    }

    /// Appends all entries of the right sibling.
    fn append(&mut self, right: Self, bound: K) {
        match (self, right) {
            (Page::Leaf(entries), Page::Leaf(more)) => entries.extend(more),
            (Page::Branch(children), Page::Branch(mut more)) => {
                more[0].0 = bound; // the first bound is never compared, so it may be stale
                children.extend(more);
            }
            (Page::Leaf(_), Page::Branch(_)) | (Page::Branch(_), Page::Leaf(_)) => {
                unreachable!("sibling pages have the same depth")
            }
        }
    }
}

/// Merges the child at `at` with a neighbor, and splits the result if it is too large.
fn merge_with_neighbor<K: Clone, V: Clone>(children: &mut Vec<Child<K, V>>, at: usize) {
    if children.len() < 2 {
        return; // only the root can have one child, which then replaces it
    }
    let left = at.min(children.len() - 2);
    let (bound, right) = children.remove(left + 1);
    let page = Arc::make_mut(&mut children[left].1);
    page.append(Arc::unwrap_or_clone(right), bound);
    if let Some(right) = page.split_if_overfull(PAGE_MAX / 2) {
        children.insert(left + 1, (right.first_key().clone(), right));
    }
}

/// Returns whether `key` sorts after all keys of a page, as a sequential znode does.
fn is_after<K: Ord, V>(entries: &[(K, V)], key: &K) -> bool {
    entries.last().is_some_and(|(last, _)| last < key)
}

fn search<K, V, Q: SearchKey<K> + ?Sized>(entries: &[(K, V)], key: &Q) -> Result<usize, usize> {
    entries.binary_search_by(|(have, _)| key.compare(have).reverse())
}

/// Returns the index of the child whose range contains `key`.
fn child_index<K, C, Q: SearchKey<K> + ?Sized>(children: &[(K, C)], key: &Q) -> usize {
    children[1..].partition_point(|(bound, _)| key.compare(bound) != Ordering::Less)
}

/// An iterator over the entries of a [`PageMap`], sorted by key.
pub struct Iter<'a, K, V> {
    /// The unvisited children of each branch above the current leaf, root first.
    branches: Vec<slice::Iter<'a, Child<K, V>>>,
    leaf: slice::Iter<'a, (K, V)>,
}

impl<'a, K, V> Iter<'a, K, V> {
    fn empty() -> Self {
        Iter { branches: Vec::new(), leaf: [].iter() }
    }

    /// Descends to the first leaf under `page`.
    fn descend(&mut self, mut page: &'a Page<K, V>) {
        loop {
            match page {
                Page::Leaf(entries) => {
                    self.leaf = entries.iter();
                    return;
                }
                Page::Branch(children) => {
                    self.branches.push(children[1..].iter());
                    page = &children[0].1;
                }
            }
        }
    }
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((key, value)) = self.leaf.next() {
                return Some((key, value));
            }
            match self.branches.last_mut()?.next() {
                Some((_, page)) => self.descend(page),
                None => {
                    self.branches.pop();
                }
            }
        }
    }
}

impl<K, V> Clone for PageMap<K, V> {
    fn clone(&self) -> Self {
        PageMap { root: self.root.clone(), len: self.len }
    }
}

impl<K, V> Default for PageMap<K, V> {
    fn default() -> Self {
        PageMap::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for PageMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K: PartialEq, V: PartialEq> PartialEq for PageMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for PageMap<K, V> {}

impl<K: Hash, V: Hash> Hash for PageMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        for entry in self.iter() {
            entry.hash(state);
        }
    }
}

impl<K: Clone + Ord, V: Clone> FromIterator<(K, V)> for PageMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = PageMap::new();
        for (key, value) in entries {
            map.insert(key, value);
        }
        map
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    /// Checks the fill, key order and bounds of every page, and returns the depth.
    fn check_pages(
        page: &Page<u16, u32>,
        is_root: bool,
        low: Option<u16>,
        high: Option<u16>,
    ) -> u32 {
        assert!(page.len() <= PAGE_MAX);
        assert!(is_root || page.len() >= PAGE_MIN);
        match page {
            Page::Leaf(entries) => {
                assert!(entries.is_sorted_by(|a, b| a.0 < b.0));
                for (key, _) in entries {
                    assert!(low.is_none_or(|low| low <= *key));
                    assert!(high.is_none_or(|high| *key < high));
                }
                1
            }
            Page::Branch(children) => {
                assert!(children.len() >= 2);
                let mut depths = Vec::new();
                for (at, (bound, child)) in children.iter().enumerate() {
                    let low = if at == 0 { low } else { Some(*bound) };
                    let high = children.get(at + 1).map(|next| next.0).or(high);
                    depths.push(check_pages(child, false, low, high));
                }
                assert!(depths.iter().all(|depth| *depth == depths[0]));
                depths[0] + 1
            }
        }
    }

    fn check(map: &PageMap<u16, u32>, model: &BTreeMap<u16, u32>) {
        assert_eq!(map.len(), model.len());
        assert!(map.iter().eq(model.iter()));
        match &map.root {
            Some(root) => assert!(check_pages(root, true, None, None) < 5),
            None => assert!(model.is_empty()),
        }
    }

    #[derive(Clone, Debug)]
    enum Step {
        Insert(u16, u32),
        Change(u16, u32),
        Remove(u16),
        InsertRun(u16, u16),
        RemoveRun(u16, u16),
        Clone,
    }

    fn steps() -> impl Strategy<Value = Vec<Step>> {
        let key = 0u16..2000;
        let step = prop_oneof![
            4 => (key.clone(), any::<u32>()).prop_map(|(k, v)| Step::Insert(k, v)),
            2 => (key.clone(), any::<u32>()).prop_map(|(k, v)| Step::Change(k, v)),
            4 => key.clone().prop_map(Step::Remove),
            2 => (key.clone(), 0u16..400).prop_map(|(k, n)| Step::InsertRun(k, n)),
            2 => (key, 0u16..400).prop_map(|(k, n)| Step::RemoveRun(k, n)),
            1 => Just(Step::Clone),
        ];
        prop::collection::vec(step, 0..60)
    }

    fn run(step: &Step, map: &mut PageMap<u16, u32>, model: &mut BTreeMap<u16, u32>) {
        match *step {
            Step::Insert(key, value) => {
                assert_eq!(map.insert(key, value), model.insert(key, value));
            }
            Step::Change(key, value) => {
                let (have, want) = (map.get_mut(&key), model.get_mut(&key));
                assert_eq!(have.is_some(), want.is_some());
                if let (Some(have), Some(want)) = (have, want) {
                    *have = value;
                    *want = value;
                }
            }
            Step::Remove(key) => assert_eq!(map.remove(&key), model.remove(&key)),
            Step::InsertRun(from, n) => {
                for key in from..from + n {
                    assert_eq!(map.insert(key, 7), model.insert(key, 7));
                }
            }
            Step::RemoveRun(from, n) => {
                for key in (from..from + n).rev() {
                    assert_eq!(map.remove(&key), model.remove(&key));
                }
            }
            Step::Clone => {}
        }
    }

    proptest! {
        #[test]
        fn behaves_like_a_btree_map_and_clones_never_change(steps in steps(), probe in 0u16..2500) {
            let (mut map, mut model) = (PageMap::new(), BTreeMap::new());
            let mut clones = Vec::new();
            for step in &steps {
                if matches!(step, Step::Clone) {
                    clones.push((map.clone(), model.clone()));
                }
                run(step, &mut map, &mut model);
                check(&map, &model);
                prop_assert_eq!(map.get(&probe), model.get(&probe));
                prop_assert!(map.iter_from(&probe).eq(model.range(probe..)));
            }
            for (map, model) in &clones {
                check(map, model);
            }
        }
    }

    #[test]
    fn write_after_clone_copies_one_path() {
        let mut map: PageMap<u16, u32> = (0..3000).map(|key| (key, 0)).collect();
        let before = map.clone();
        map.insert(1500, 1);
        let (Some(Page::Branch(old)), Some(Page::Branch(new))) =
            (before.root.as_deref(), map.root.as_deref())
        else {
            panic!("3000 entries need branches");
        };
        let copied = old.iter().zip(new).filter(|(a, b)| !Arc::ptr_eq(&a.1, &b.1)).count();
        assert_eq!(copied, 1);
        assert_eq!(before.get(&1500), Some(&0));
    }
}
