//! Watches: determines which connections are notified when a znode changes.
//!
//! Watches are local to a server's connections and are not replicated. Data and child watches fire
//! once; persistent watches stay registered. One entry holds all of a connection's watches on a
//! path, so that millions of them fit in memory. Source: Java's `WatchManager`, `WatchStats`,
//! `DataTree.setWatches` (3.9).

use alloc::boxed::Box;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use core::num::NonZeroU8;

use super::data_tree::DataTree;
use super::{Change, ChangeKind, PageMap, path};
use crate::txn::Acl;
use crate::types::{ConnId, Path, Zxid};
use crate::wire::client::{EventType, SetWatches, SetWatches2, WatcherType};

/// A watch that a client sets on a path.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Watch {
    /// Fires once when the znode is created, deleted or modified.
    Data(Path),
    /// Fires once when the znode is deleted, or a child is created or deleted.
    Child(Path),
    /// Fires on every data and child event of the znode.
    Persistent(Path),
    /// Fires on every data event of the znode and its descendants.
    Recursive(Path),
}

/// A watch event with all the connections to notify.
pub(crate) struct FiredEvent {
    pub(crate) watchers: Vec<ConnId>,
    pub(crate) kind: EventType,
    pub(crate) path: Path,
    /// The ACL that must grant the client read access. `None` for the open ACL.
    pub(crate) acl: Option<Arc<[Acl]>>,
}

/// All watches of a server, indexed by path and by connection. Each path is stored once.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct WatchTable {
    /// The watchers of each path. No entry is empty.
    by_path: BTreeMap<Path, Watchers>,
    /// The watches of each connection that has any.
    by_conn: BTreeMap<ConnId, ConnWatches>,
    /// The number of entries with a recursive watch. If it is zero, ancestors are not searched.
    recursive: usize,
    listed: ListedConns,
}

/// The connections that monitoring lists as watching data (the keys of Java's `watch2Paths`). A
/// connection stays after its watches have fired, until it removes its last data watch or closes.
///
/// The set has no effect on any client, so it does not count when tables are compared.
#[derive(Clone, Debug, Default)]
struct ListedConns(BTreeSet<ConnId>);

impl PartialEq for ListedConns {
    fn eq(&self, _: &ListedConns) -> bool {
        true
    }
}

impl Eq for ListedConns {}

impl Hash for ListedConns {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct ConnWatches {
    /// The watched paths; never empty.
    paths: PageMap<Path, ()>,
    /// The number of watches on those paths.
    count: u64,
    /// The number of those paths whose data is watched.
    data_paths: usize,
}

/// The watchers of one path, sorted by connection, each with a nonempty set of watch kinds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Watchers {
    /// A single watcher, the common case, stored without allocation.
    One((ConnId, WatchKinds)),
    /// Zero or several watchers. The box keeps the enum small.
    #[expect(clippy::box_collection, reason = "keeps the common single-watcher case small")]
    Many(Box<Vec<(ConnId, WatchKinds)>>),
}

const _: () = assert!(size_of::<Watchers>() == 16);

impl Watchers {
    fn empty() -> Watchers {
        Watchers::Many(Box::default())
    }

    fn is_empty(&self) -> bool {
        self.as_slice().is_empty()
    }

    fn as_slice(&self) -> &[(ConnId, WatchKinds)] {
        match self {
            Watchers::One(one) => core::slice::from_ref(one),
            Watchers::Many(many) => many,
        }
    }

    fn get(&self, conn: ConnId) -> WatchKinds {
        let found = self.as_slice().binary_search_by_key(&conn, |(watcher, _)| *watcher);
        found.map_or(WatchKinds::NONE, |at| self.as_slice()[at].1)
    }

    /// Sets a connection's watch kinds, removing the watcher if the set is empty.
    fn set(&mut self, conn: ConnId, kinds: WatchKinds) {
        let mut many = self.take();
        match many.binary_search_by_key(&conn, |(watcher, _)| *watcher) {
            Ok(at) if kinds == WatchKinds::NONE => _ = many.remove(at),
            Ok(at) => many[at].1 = kinds,
            Err(at) => many.insert(at, (conn, kinds)),
        }
        self.put(many);
    }

    /// Removes the given watch kinds from all watchers.
    fn remove_kinds(&mut self, kinds: WatchKinds) {
        let mut many = self.take();
        for (_, has) in &mut many {
            *has = has.without(kinds);
        }
        many.retain(|(_, has)| *has != WatchKinds::NONE);
        self.put(many);
    }

    fn take(&mut self) -> Vec<(ConnId, WatchKinds)> {
        match self {
            Watchers::One(one) => Vec::from([*one]),
            Watchers::Many(many) => core::mem::take(many),
        }
    }

    fn put(&mut self, many: Vec<(ConnId, WatchKinds)>) {
        *self = match many[..] {
            [one] => Watchers::One(one),
            _ => Watchers::Many(Box::new(many)),
        };
    }
}

/// A bit set of watch kinds. It is never 0, so that [`Watchers`] needs no separate discriminant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct WatchKinds(NonZeroU8);

impl WatchKinds {
    const NONE: WatchKinds = WatchKinds::new(0);
    const DATA: WatchKinds = WatchKinds::new(1);
    const CHILD: WatchKinds = WatchKinds::new(2);
    const PERSISTENT: WatchKinds = WatchKinds::new(4);
    const RECURSIVE: WatchKinds = WatchKinds::new(8);
    /// The kinds that fire on the znode's own events.
    const DATA_EVENTS: WatchKinds = WatchKinds::new(1 | 4 | 8);
    /// The kinds that fire on child events and on the znode's deletion.
    const CHILD_EVENTS: WatchKinds = WatchKinds::new(2 | 4);
    const ALL: WatchKinds = WatchKinds::new(1 | 2 | 4 | 8);
    /// A marker bit that keeps the value nonzero.
    const MARK: NonZeroU8 = NonZeroU8::new(0x80).expect("0x80 is nonzero");

    const fn new(bits: u8) -> WatchKinds {
        WatchKinds(WatchKinds::MARK.saturating_add(bits))
    }

    const fn bits(self) -> u8 {
        self.0.get() - WatchKinds::MARK.get()
    }

    fn intersects(self, other: WatchKinds) -> bool {
        self.bits() & other.bits() != 0
    }

    fn with(self, other: WatchKinds) -> WatchKinds {
        WatchKinds::new(self.bits() | other.bits())
    }

    fn without(self, other: WatchKinds) -> WatchKinds {
        WatchKinds::new(self.bits() & !other.bits())
    }

    /// Returns the number of watches as Java counts them, with data and child watches separate.
    fn count(self) -> u64 {
        u64::from(self.intersects(WatchKinds::DATA_EVENTS))
            + u64::from(self.intersects(WatchKinds::CHILD_EVENTS))
    }

    fn of(kind: WatcherType) -> WatchKinds {
        match kind {
            WatcherType::Children => WatchKinds::CHILD,
            WatcherType::Data => WatchKinds::DATA,
            WatcherType::Any => WatchKinds::ALL,
            WatcherType::Persistent => WatchKinds::PERSISTENT,
            WatcherType::PersistentRecursive => WatchKinds::RECURSIVE,
        }
    }
}

impl WatchTable {
    /// Sets a watch. Setting the same watch again has no effect.
    pub fn add(&mut self, watch: Watch, conn: ConnId) {
        let (path, kind) = match watch {
            Watch::Data(path) => (path, WatchKinds::DATA),
            Watch::Child(path) => (path, WatchKinds::CHILD),
            Watch::Persistent(path) => (path, WatchKinds::PERSISTENT),
            Watch::Recursive(path) => (path, WatchKinds::RECURSIVE),
        };
        let path = self.by_path.get_key_value(&path).map_or(path, |(stored, _)| stored.clone());
        let before = self.kinds(&path, conn);
        self.set(&path, conn, before, before.with(kind));
        if kind.intersects(WatchKinds::DATA_EVENTS) {
            self.listed.0.insert(conn);
        }
    }

    /// Returns the events that `change` triggers and removes the one-shot watches that fired. The
    /// znode's events precede its parent's. The watchers are sorted. A connection gets one event
    /// per znode, however many of its watches match.
    pub(crate) fn fire(&mut self, change: &Change) -> Vec<FiredEvent> {
        if self.by_path.is_empty() {
            return Vec::new();
        }

        let path = &change.path;
        let mut fired = Vec::new();
        let (own, notifies_parent) = match change.kind {
            ChangeKind::Created => (EventType::NodeCreated, true),
            ChangeKind::Deleted => (EventType::NodeDeleted, true),
            ChangeKind::DataChanged => (EventType::NodeDataChanged, false),
        };

        let mut matched = self.take(path, WatchKinds::DATA_EVENTS, WatchKinds::DATA);
        if self.recursive > 0 {
            self.add_recursive_watchers(path, &mut matched);
        }
        if change.kind == ChangeKind::Deleted {
            let mut more = self.take(path, WatchKinds::CHILD_EVENTS, WatchKinds::CHILD);
            more.retain(|conn| matched.binary_search(conn).is_err());
            matched.extend(more);
        }
        if !matched.is_empty() {
            let acl = change.acl.clone();
            fired.push(FiredEvent { watchers: matched, kind: own, path: path.clone(), acl });
        }

        if notifies_parent && let Some((parent, _)) = path::split(path) {
            let parent = path::to_external(parent);
            let kind = EventType::NodeChildrenChanged;
            let matched = self.take(parent, WatchKinds::CHILD_EVENTS, WatchKinds::CHILD);
            if !matched.is_empty() {
                let acl = change.parent_acl.clone();
                fired.push(FiredEvent { watchers: matched, kind, path: parent.into(), acl });
            }
        }
        fired
    }

    /// Restores a client's watches after a reconnect. Returns the missed events, which must be sent
    /// before the reply. A watch that fires immediately is not restored.
    pub(crate) fn set_watches(
        &mut self,
        request: &SetWatches,
        tree: &DataTree,
        conn: ConnId,
    ) -> Vec<(EventType, Path)> {
        // Compare as signed values, as Java does, because the client supplies the zxid.
        let missed = |zxid: Zxid| zxid.to_wire() > request.relative_zxid.to_wire();
        let mut events = Vec::new();

        for path in &request.data_watches {
            match tree.get(path) {
                None => events.push((EventType::NodeDeleted, path.clone())),
                Some(znode) if missed(znode.mzxid) => {
                    events.push((EventType::NodeDataChanged, path.clone()));
                }
                Some(_) => self.add(Watch::Data(path.clone()), conn),
            }
        }

        for path in &request.exist_watches {
            match tree.get(path) {
                None => self.add(Watch::Data(path.clone()), conn),
                Some(_) => events.push((EventType::NodeCreated, path.clone())),
            }
        }

        for path in &request.child_watches {
            match tree.get(path) {
                None => events.push((EventType::NodeDeleted, path.clone())),
                Some(znode) if missed(znode.pzxid) => {
                    events.push((EventType::NodeChildrenChanged, path.clone()));
                }
                Some(_) => self.add(Watch::Child(path.clone()), conn),
            }
        }
        events
    }

    /// Like [`WatchTable::set_watches`], but also restores persistent watches, whose missed events
    /// are not replayed.
    pub(crate) fn set_watches2(
        &mut self,
        request: &SetWatches2,
        tree: &DataTree,
        conn: ConnId,
    ) -> Vec<(EventType, Path)> {
        let events = self.set_watches(&request.once, tree, conn);
        for path in &request.persistent_watches {
            self.add(Watch::Persistent(path.clone()), conn);
        }
        for path in &request.recursive_watches {
            self.add(Watch::Recursive(path.clone()), conn);
        }
        events
    }

    /// Restores watches without checking for missed events. Used by an injected bug.
    pub(crate) fn set_watches_unchecked(&mut self, request: &SetWatches, conn: ConnId) {
        for path in request.data_watches.iter().chain(&request.exist_watches) {
            self.add(Watch::Data(path.clone()), conn);
        }
        for path in &request.child_watches {
            self.add(Watch::Child(path.clone()), conn);
        }
    }

    /// Returns whether `conn` has a watch of this kind on `path`.
    pub(crate) fn contains(&self, path: &str, kind: WatcherType, conn: ConnId) -> bool {
        self.kinds(path, conn).intersects(WatchKinds::of(kind))
    }

    /// Removes the connection's watches of this kind on `path`. Returns false if there were none.
    pub(crate) fn remove(&mut self, path: &Path, kind: WatcherType, conn: ConnId) -> bool {
        let before = self.kinds(path, conn);
        let after = before.without(WatchKinds::of(kind));
        self.set(path, conn, before, after);

        let watches_data = self.by_conn.get(&conn).is_some_and(|it| it.data_paths > 0);
        if before.intersects(WatchKinds::DATA_EVENTS) && !watches_data {
            self.listed.0.remove(&conn);
        }
        before != after
    }

    /// Removes all watches of a connection.
    pub(crate) fn remove_conn(&mut self, conn: ConnId) {
        let paths = self.by_conn.get(&conn).map(|of_conn| of_conn.paths.clone());
        for (path, ()) in paths.unwrap_or_default().iter() {
            self.set(path, conn, self.kinds(path, conn), WatchKinds::NONE);
        }
        self.listed.0.remove(&conn);
    }

    /// Returns whether no watch is set.
    pub(crate) fn is_empty(&self) -> bool {
        self.by_path.is_empty()
    }

    /// Returns the total number of watches. A persistent watch counts as both a data and a child
    /// watch.
    pub fn count(&self) -> u64 {
        self.by_conn.values().map(|of_conn| of_conn.count).sum()
    }

    /// Returns the number of watches of one connection.
    pub fn count_of(&self, conn: ConnId) -> u64 {
        self.by_conn.get(&conn).map_or(0, |of_conn| of_conn.count)
    }

    /// Returns the connections that watch the data of each path.
    pub(crate) fn data_watchers(&self) -> impl Iterator<Item = (&Path, Vec<ConnId>)> {
        self.by_path.iter().filter_map(|(path, watchers)| {
            let matched = watchers
                .as_slice()
                .iter()
                .filter(|(_, has)| has.intersects(WatchKinds::DATA_EVENTS));
            let matched: Vec<ConnId> = matched.map(|(conn, _)| *conn).collect();
            if matched.is_empty() { None } else { Some((path, matched)) }
        })
    }

    /// Returns the connections that watch data, or whose data watches have all fired.
    pub(crate) fn listed_conns(&self) -> impl Iterator<Item = ConnId> {
        self.listed.0.iter().copied()
    }

    /// Returns every watch with its connection, sorted by path.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (ConnId, Watch)> {
        self.by_path.iter().flat_map(|(path, watchers)| {
            watchers.as_slice().iter().flat_map(move |&(conn, has)| {
                let watch = |kind, new: fn(Path) -> Watch| {
                    if has.intersects(kind) { Some((conn, new(path.clone()))) } else { None }
                };
                let watches = [
                    watch(WatchKinds::DATA, Watch::Data),
                    watch(WatchKinds::CHILD, Watch::Child),
                    watch(WatchKinds::PERSISTENT, Watch::Persistent),
                    watch(WatchKinds::RECURSIVE, Watch::Recursive),
                ];
                watches.into_iter().flatten()
            })
        })
    }

    fn kinds(&self, path: &str, conn: ConnId) -> WatchKinds {
        self.by_path.get(path).map_or(WatchKinds::NONE, |watchers| watchers.get(conn))
    }

    /// Changes a connection's watch kinds on `path` from `before` to `after`.
    fn set(&mut self, path: &Path, conn: ConnId, before: WatchKinds, after: WatchKinds) {
        if before == after {
            return;
        }

        let watchers = self.by_path.entry(path.clone()).or_insert_with(Watchers::empty);
        watchers.set(conn, after);
        if watchers.is_empty() {
            self.by_path.remove(path);
        }

        if before == WatchKinds::NONE {
            self.by_conn.entry(conn).or_default().paths.insert(path.clone(), ());
        }
        self.update_index(path, conn, before, after);
    }

    /// Updates the counters and the per-connection index after a change of watch kinds.
    fn update_index(&mut self, path: &str, conn: ConnId, before: WatchKinds, after: WatchKinds) {
        self.recursive += usize::from(after.intersects(WatchKinds::RECURSIVE));
        self.recursive -= usize::from(before.intersects(WatchKinds::RECURSIVE));
        let Some(of_conn) = self.by_conn.get_mut(&conn) else { return };
        of_conn.count = of_conn.count + after.count() - before.count();
        of_conn.data_paths += usize::from(after.intersects(WatchKinds::DATA_EVENTS));
        of_conn.data_paths -= usize::from(before.intersects(WatchKinds::DATA_EVENTS));
        if after == WatchKinds::NONE {
            of_conn.paths.remove(path);
        }
        if of_conn.paths.is_empty() {
            self.by_conn.remove(&conn);
        }
    }

    /// Returns the sorted watchers of `path` that match `kinds`, and removes the kinds in `once`.
    fn take(&mut self, path: &str, kinds: WatchKinds, once: WatchKinds) -> Vec<ConnId> {
        let Some(watchers) = self.by_path.get_mut(path) else { return Vec::new() };
        let matched = watchers.as_slice().iter().filter(|(_, has)| has.intersects(kinds)).copied();
        let matched = matched.collect::<Vec<_>>();
        watchers.remove_kinds(once);
        if watchers.is_empty() {
            self.by_path.remove(path);
        }
        for (conn, has) in matched.iter().filter(|(_, has)| has.intersects(once)) {
            self.update_index(path, *conn, *has, has.without(once));
        }
        matched.into_iter().map(|(conn, _)| conn).collect()
    }

    /// Adds the recursive watchers of the ancestors of `path`, keeping the list sorted and unique.
    fn add_recursive_watchers(&self, path: &str, matched: &mut Vec<ConnId>) {
        let mut below = path;
        while let Some((parent, _)) = path::split(below) {
            let watchers = self.by_path.get(path::to_external(parent));
            let watchers = watchers.map_or(&[][..], Watchers::as_slice);
            for (conn, _) in watchers.iter().filter(|it| it.1.intersects(WatchKinds::RECURSIVE)) {
                if matched.last() < Some(conn) {
                    matched.push(*conn);
                } else if let Err(at) = matched.binary_search(conn) {
                    matched.insert(at, *conn);
                }
            }
            below = parent;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::{Database, Znode};
    use crate::types::WallMs;

    const A: ConnId = ConnId(1);
    const B: ConnId = ConnId(2);

    fn data(path: &str) -> Watch {
        Watch::Data(path.into())
    }

    fn child(path: &str) -> Watch {
        Watch::Child(path.into())
    }

    fn table(watches: &[(Watch, ConnId)]) -> WatchTable {
        let mut table = WatchTable::default();
        for (watch, conn) in watches {
            table.add(watch.clone(), *conn);
        }
        table
    }

    fn fire(table: &mut WatchTable, kind: ChangeKind, path: &str) -> Vec<(u64, i32, String)> {
        let fired = table.fire(&Change { kind, path: path.into(), acl: None, parent_acl: None });
        let mut events = Vec::new();
        for FiredEvent { watchers, kind, path, .. } in fired {
            events.extend(watchers.iter().map(|conn| (conn.0, kind.to_wire(), path.to_string())));
        }
        events
    }

    fn notified(events: &[(u64, i32, &str)]) -> Vec<(u64, i32, String)> {
        events.iter().map(|(conn, kind, path)| (*conn, *kind, path.to_string())).collect()
    }

    #[test]
    fn create_fires_data_watches_then_parent_child_watches() {
        let mut table = table(&[
            (child("/a"), A),
            (data("/a/b"), B),
            (data("/a/b"), A),
            (child("/a/b"), B),
            (data("/a"), A),
        ]);
        let events = fire(&mut table, ChangeKind::Created, "/a/b");
        assert_eq!(events, notified(&[(1, 1, "/a/b"), (2, 1, "/a/b"), (1, 4, "/a")]));
        assert_eq!(table.count(), 2);
    }

    #[test]
    fn delete_notifies_each_connection_once() {
        let mut table =
            table(&[(child("/a"), A), (data("/a"), A), (child("/a"), B), (child("/"), B)]);
        let events = fire(&mut table, ChangeKind::Deleted, "/a");
        assert_eq!(events, notified(&[(1, 2, "/a"), (2, 2, "/a"), (2, 4, "/")]));
        assert_eq!(table, WatchTable::default());
    }

    #[test]
    fn set_data_fires_only_data_watches() {
        let mut table = table(&[(child("/a"), A), (data("/a"), B), (child("/"), A)]);
        assert_eq!(fire(&mut table, ChangeKind::DataChanged, "/a"), notified(&[(2, 3, "/a")]));
        assert_eq!(table.count(), 2);
        assert_eq!(fire(&mut table, ChangeKind::DataChanged, "/"), notified(&[]));
    }

    #[test]
    fn duplicate_watch_fires_once() {
        let mut table = table(&[(data("/a"), A), (data("/a"), A)]);
        assert_eq!(table.count_of(A), 1);
        assert_eq!(fire(&mut table, ChangeKind::DataChanged, "/a"), notified(&[(1, 3, "/a")]));
        assert_eq!(fire(&mut table, ChangeKind::DataChanged, "/a"), notified(&[]));
    }

    #[test]
    fn remove_conn_drops_its_watches() {
        let mut table = table(&[(data("/a"), A), (child("/a"), A), (data("/a"), B)]);
        assert_eq!((table.count(), table.count_of(A)), (3, 2));
        table.remove_conn(A);
        assert_eq!((table.count(), table.count_of(A), table.count_of(B)), (1, 0, 1));
        assert_eq!(fire(&mut table, ChangeKind::Deleted, "/a"), notified(&[(2, 2, "/a")]));
    }

    #[test]
    fn connection_stays_listed_until_it_removes_its_last_data_watch() {
        let listed = |table: &WatchTable| table.listed_conns().collect::<Vec<_>>();
        let mut table = table(&[(data("/a"), A), (child("/a"), A), (child("/a"), B)]);
        assert_eq!(listed(&table), [A], "child watches do not count");

        fire(&mut table, ChangeKind::DataChanged, "/a");
        assert!(table.remove(&"/a".into(), WatcherType::Any, A));
        assert_eq!(listed(&table), [A], "only a child watch was removed");

        for watch in [data("/a"), recursive("/b"), child("/c")] {
            table.add(watch, A);
        }
        assert!(table.remove(&"/a".into(), WatcherType::Data, A));
        assert_eq!(listed(&table), [A]);
        assert!(table.remove(&"/b".into(), WatcherType::PersistentRecursive, A));
        assert_eq!(listed(&table), []);

        table.add(data("/a"), B);
        fire(&mut table, ChangeKind::Deleted, "/a");
        assert_eq!(listed(&table), [B]);
        table.remove_conn(B);
        assert_eq!(listed(&table), []);
    }

    /// Builds a tree in which `/old` has mzxid 5 and pzxid 6, and `/new` has 15 and 16.
    fn tree() -> DataTree {
        let mut tree = Database::initial().tree;
        for (path, mzxid) in [("/old", 5), ("/new", 15)] {
            let open = crate::tree::AclKey::OPEN;
            let znode = Znode::new(None, open, Zxid(mzxid), WallMs(0), 0);
            let znode = Znode { pzxid: Zxid(mzxid + 1), ..znode };
            tree.insert_loaded(path.into(), znode).expect("root exists");
        }
        tree
    }

    fn all_kinds(relative_zxid: i64) -> (Vec<(i32, String)>, WatchTable) {
        let paths: Vec<Path> = ["/old", "/new", "/gone"].map(Path::from).into();
        let request = SetWatches {
            relative_zxid: Zxid::from_wire(relative_zxid),
            data_watches: paths.clone(),
            exist_watches: paths.clone(),
            child_watches: paths,
        };
        let mut table = WatchTable::default();
        let events = table.set_watches(&request, &tree(), A);
        (events.iter().map(|(kind, path)| (kind.to_wire(), path.to_string())).collect(), table)
    }

    #[test]
    fn set_watches_fires_missed_events_and_restores_others() {
        let (events, set) = all_kinds(10);
        let expected = [
            (3, "/new"), // data
            (2, "/gone"),
            (1, "/old"), // exist
            (1, "/new"),
            (4, "/new"), // child
            (2, "/gone"),
        ];
        assert_eq!(events, expected.map(|(kind, path)| (kind, path.to_string())));
        assert_eq!(set, table(&[(data("/old"), A), (data("/gone"), A), (child("/old"), A)]));
    }

    #[test]
    fn change_at_last_seen_zxid_is_not_missed() {
        let (events, _) = all_kinds(15);
        assert!(!events.contains(&(3, "/new".into())));
        assert!(events.contains(&(4, "/new".into())));
        let (events, _) = all_kinds(-1);
        assert!(events.contains(&(3, "/old".into())), "the client's zxid is signed");
    }

    fn persistent(path: &str) -> Watch {
        Watch::Persistent(path.into())
    }

    fn recursive(path: &str) -> Watch {
        Watch::Recursive(path.into())
    }

    #[test]
    fn persistent_watch_fires_on_data_and_child_events() {
        let mut table = table(&[(persistent("/a"), A)]);
        let kept = table.clone();
        assert_eq!(table.count(), 2, "counts as a data and a child watch");
        for (kind, path, expected) in [
            (ChangeKind::Created, "/a", &[(1, 1, "/a")][..]),
            (ChangeKind::DataChanged, "/a", &[(1, 3, "/a")]),
            (ChangeKind::Created, "/a/b", &[(1, 4, "/a")]),
            (ChangeKind::DataChanged, "/a/b", &[]),
            (ChangeKind::Created, "/a/b/c", &[]),
            (ChangeKind::Deleted, "/a/b", &[(1, 4, "/a")]),
            (ChangeKind::Deleted, "/a", &[(1, 2, "/a")]),
        ] {
            assert_eq!(fire(&mut table, kind, path), notified(expected), "{kind:?} {path}");
            assert_eq!(table, kept);
        }
    }

    #[test]
    fn recursive_watch_fires_on_descendants_without_child_events() {
        let mut table = table(&[(recursive("/a"), A), (recursive("/"), B)]);
        let kept = table.clone();
        for (kind, path, expected) in [
            (ChangeKind::Created, "/a", &[(1, 1, "/a"), (2, 1, "/a")][..]),
            (ChangeKind::Created, "/a/b/c", &[(1, 1, "/a/b/c"), (2, 1, "/a/b/c")]),
            (ChangeKind::DataChanged, "/a/b", &[(1, 3, "/a/b"), (2, 3, "/a/b")]),
            (ChangeKind::Deleted, "/a/b", &[(1, 2, "/a/b"), (2, 2, "/a/b")]),
            (ChangeKind::DataChanged, "/ab", &[(2, 3, "/ab")]),
            (ChangeKind::DataChanged, "/", &[(2, 3, "/")]),
        ] {
            assert_eq!(fire(&mut table, kind, path), notified(expected), "{kind:?} {path}");
            assert_eq!(table, kept);
        }
    }

    #[test]
    fn overlapping_watches_produce_one_event() {
        let mut table = table(&[
            (data("/a"), A),
            (child("/a"), A),
            (persistent("/a"), A),
            (recursive("/a"), A),
            (recursive("/"), A),
            (data("/a"), B),
        ]);
        let events = fire(&mut table, ChangeKind::Deleted, "/a");
        assert_eq!(events, notified(&[(1, 2, "/a"), (2, 2, "/a")]));
        let events = fire(&mut table, ChangeKind::DataChanged, "/a");
        assert_eq!(events, notified(&[(1, 3, "/a")]), "the one-shot watch of B has fired");
        assert_eq!((table.count_of(A), table.count_of(B)), (3, 0));
    }

    #[test]
    fn checks_and_removes_watches_by_type() {
        use WatcherType::{Any, Children, Data, Persistent, PersistentRecursive};
        let one = |watch: Watch| table(&[(watch, A)]);
        for (watch, kind) in [
            (data("/a"), Data),
            (child("/a"), Children),
            (persistent("/a"), Persistent),
            (recursive("/a"), PersistentRecursive),
        ] {
            for asked in [Children, Data, Any, Persistent, PersistentRecursive] {
                let mut table = one(watch.clone());
                let is_meant = asked == kind || asked == Any;
                assert_eq!(table.contains("/a", asked, A), is_meant, "{watch:?} {asked:?}");
                assert!(!table.contains("/a", asked, B) && !table.contains("/", asked, A));
                assert!(!table.remove(&"/a".into(), asked, B));
                assert_eq!(table.remove(&"/a".into(), asked, A), is_meant);
                assert!(!table.remove(&"/a".into(), asked, A));
                assert_eq!(table == WatchTable::default(), is_meant);
            }
        }
        let mut both = table(&[(data("/a"), A), (recursive("/a"), A)]);
        assert!(both.remove(&"/a".into(), PersistentRecursive, A));
        assert_eq!(both, one(data("/a")));
    }

    #[test]
    fn restores_persistent_watches_without_events() {
        let once = SetWatches {
            relative_zxid: Zxid(1),
            data_watches: vec!["/new".into()],
            exist_watches: vec![],
            child_watches: vec![],
        };
        let request = SetWatches2 {
            once,
            persistent_watches: vec!["/new".into(), "/gone".into()],
            recursive_watches: vec!["/gone".into()],
        };
        let mut set = WatchTable::default();
        let events = set.set_watches2(&request, &tree(), A);
        assert_eq!(events, [(EventType::NodeDataChanged, "/new".into())]);
        let stay = [persistent("/new"), persistent("/gone"), recursive("/gone")];
        assert_eq!(set, table(&stay.map(|watch| (watch, A))));
        set.remove_conn(A);
        assert_eq!(set, WatchTable::default());
    }
}
