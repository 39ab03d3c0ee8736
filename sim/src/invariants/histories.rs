//! All histories that any log has ever held, stored as one tree of transactions.
//!
//! A [`History`] is a path from the root, identified by its last node. A server's log is thus a
//! single index, and an append is one lookup. Two logs agree up to a transaction exactly if they
//! share its node, so log matching (Z13) needs no comparison. `shadow.rs` tracks which server holds
//! which history. This is Raft's log matching property (Ongaro), applied to Zab's contiguous logs
//! (ZOOKEEPER-4925).

use std::hash::{Hash, Hasher};

use zablab_core::sorted::SortedMap;
use zablab_core::txn::LogRecord;
use zablab_core::types::{Epoch, Zxid};

use crate::simulation::fingerprint::Fnv;

/// A sequence of transactions from the beginning, represented as an index into [`HistoryTree`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Default)]
pub(super) struct History(u32);

impl History {
    /// The empty history.
    pub(super) const EMPTY: History = History(0);
}

/// A disagreement between two logs about a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LogConflict {
    /// The same zxid has different content.
    Content,
    /// The same transaction has a different predecessor.
    Predecessor {
        /// The predecessor in the first log that contained the transaction.
        first: Zxid,
    },
}

#[derive(Clone, Debug)]
struct Node {
    zxid: Zxid,
    /// The hash of the transaction's bytes, or `None` if it is known only from a snapshot.
    content: Option<u64>,
    parent: History,
    /// A skip pointer to an ancestor, for O(log n) ancestor searches (Myers 1983).
    jump: History,
    /// The first node of the chain of ancestors that is stored contiguously up to this node.
    run: History,
    len: u32,
    /// A hash of the whole history that is independent of insertion order.
    digest: u64,
    /// True if the preceding transactions are only in a snapshot, so the real parent is unknown.
    after_snapshot: bool,
    /// The next node with the same zxid. Set only after a conflict.
    next_same_zxid: Option<History>,
}

/// The tree of all histories.
#[derive(Clone, Debug)]
pub(super) struct HistoryTree {
    nodes: Vec<Node>,
    first_of: SortedMap<Zxid, History>,
    /// The initial history of each established epoch `e`, for which the zxid `(e,0)` stands.
    epoch_starts: SortedMap<Zxid, History>,
}

impl HistoryTree {
    /// Creates a tree that contains only the empty history.
    pub(super) fn new() -> Self {
        let root = Node {
            zxid: Zxid::ZERO,
            content: None,
            parent: History::EMPTY,
            jump: History::EMPTY,
            run: History::EMPTY,
            len: 0,
            digest: 0,
            after_snapshot: false,
            next_same_zxid: None,
        };
        let first_of = SortedMap::from([(Zxid::ZERO, History::EMPTY)]);
        HistoryTree { nodes: vec![root], first_of, epoch_starts: SortedMap::new() }
    }

    /// Returns the last zxid of a history.
    pub(super) fn last(&self, history: History) -> Zxid {
        self.node(history).zxid
    }

    /// Records the initial history of an established epoch.
    pub(super) fn set_epoch_start(&mut self, epoch: Epoch, history: History) {
        self.epoch_starts.entry(Zxid::new(epoch, 0)).or_insert(history);
    }

    /// Returns whether an epoch later than `epoch` has been established.
    pub(super) fn has_epoch_after(&self, epoch: Epoch) -> bool {
        self.epoch_starts.keys().any(|start| start.epoch() > epoch)
    }

    /// Returns the last transaction of a server that reports `zxid`. They differ only for the zxid
    /// `(e,0)` of an established epoch.
    pub(super) fn last_transaction(&self, zxid: Zxid) -> Zxid {
        match self.epoch_starts.get(&zxid) {
            Some(history) if !self.first_of.contains_key(&zxid) => self.last(*history),
            _ => zxid,
        }
    }

    /// Returns the number of known transactions in a history.
    pub(super) fn len(&self, history: History) -> usize {
        self.node(history).len as usize
    }

    /// Returns the content hash of a history.
    pub(super) fn digest(&self, history: History) -> u64 {
        self.node(history).digest
    }

    /// Returns an order-independent hash of all histories.
    pub(super) fn digest_of_all(&self) -> u64 {
        self.nodes.iter().fold(0, |sum, node| sum.wrapping_add(node.digest))
    }

    /// Returns a history without its last transaction. The empty history is its own parent.
    pub(super) fn parent(&self, history: History) -> History {
        self.node(history).parent
    }

    /// Returns true if `short` is a prefix of `long`.
    pub(super) fn is_prefix(&self, short: History, long: History) -> bool {
        self.prefix_of_len(long, self.len(short)) == Some(short)
    }

    /// Returns the first `len` transactions of a history, or `None` if it is shorter.
    fn prefix_of_len(&self, history: History, len: usize) -> Option<History> {
        let shorter = self.len(history).checked_sub(len)?;
        if let Some(at) = self.contiguous_ancestor(history, shorter) {
            return Some(at);
        }
        let at = self.longest_prefix(history, |beginning| self.len(beginning) <= len);
        if self.len(at) == len { Some(at) } else { None }
    }

    /// Removes the last `shorter` transactions in O(1), if their nodes are stored contiguously.
    fn contiguous_ancestor(&self, history: History, shorter: usize) -> Option<History> {
        let at = (history.0 as usize).checked_sub(shorter)?;
        if at >= self.node(history).run.0 as usize { Some(History(at as u32)) } else { None }
    }

    /// Returns the longest prefix that satisfies `predicate`, in O(log n) calls. The predicate must
    /// hold for the empty history, and for every prefix of a history for which it holds.
    pub(super) fn longest_prefix(
        &self,
        history: History,
        predicate: impl Fn(History) -> bool,
    ) -> History {
        let mut at = history;
        while !predicate(at) {
            let Node { parent, jump, .. } = *self.node(at);
            at = if predicate(jump) { parent } else { jump };
        }
        at
    }

    /// Returns the prefix of a history that ends with `zxid`, if the history contains it.
    pub(super) fn prefix_through(&self, history: History, zxid: Zxid) -> Option<History> {
        let last = self.last(history);
        if last.epoch() == zxid.epoch() && last >= zxid {
            let shorter = (last.counter() - zxid.counter()) as usize;
            let at = self.contiguous_ancestor(history, shorter).filter(|at| self.last(*at) == zxid);
            if at.is_some() {
                return at;
            }
        }

        let at = self.truncate(history, zxid);
        if self.last(at) == zxid { Some(at) } else { None }
    }

    /// Removes all transactions after `zxid`. Assumes increasing zxids, which Z15 checks.
    pub(super) fn truncate(&self, history: History, zxid: Zxid) -> History {
        self.longest_prefix(history, |beginning| self.last(beginning) <= zxid)
    }

    /// Returns the first recorded history that ends with `zxid`.
    pub(super) fn first_ending_at(&self, zxid: Zxid) -> Option<History> {
        self.first_of.get(&zxid).copied()
    }

    /// Appends a transaction. Returns the new history, and any conflict with earlier histories.
    pub(super) fn append(
        &mut self,
        history: History,
        zxid: Zxid,
        content: u64,
    ) -> (History, Option<LogConflict>) {
        let Some(first) = self.first_ending_at(zxid) else {
            return (self.add(history, zxid, Some(content), false), None);
        };

        let mut at = first;
        loop {
            let node = &mut self.nodes[at.0 as usize];
            let fits = node.parent == history || node.after_snapshot;
            if fits && node.content.is_none_or(|known| known == content) {
                node.content = Some(content);
                return (at, None);
            }
            let Some(next_same_zxid) = node.next_same_zxid else { break };
            at = next_same_zxid;
        }

        let conflict = if self.node(first).content == Some(content) {
            LogConflict::Predecessor { first: self.last(self.parent(first)) }
        } else {
            LogConflict::Content
        };
        let fork = self.add(history, zxid, Some(content), false);
        self.nodes[at.0 as usize].next_same_zxid = Some(fork);
        (fork, Some(conflict))
    }

    /// Returns the history that a snapshot at `zxid` represents.
    pub(super) fn for_snapshot(&mut self, zxid: Zxid) -> History {
        match self.first_ending_at(self.last_transaction(zxid)) {
            Some(history) => history,
            None => self.add(History::EMPTY, zxid, None, true),
        }
    }

    /// Extends a history with a snapshot at a later zxid, skipping the transactions in between.
    pub(super) fn extend_with_snapshot(&mut self, history: History, zxid: Zxid) -> History {
        self.add(history, zxid, None, true)
    }

    /// Returns true if the predecessor of the history's last transaction is unknown.
    pub(super) fn has_unknown_predecessor(&self, history: History) -> bool {
        self.node(history).after_snapshot
    }

    /// Reconstructs the history of an unknown disk from its recovered records and oldest snapshot.
    pub(super) fn for_recovered_disk(
        &mut self,
        last: Zxid,
        oldest: Zxid,
        recent: &[LogRecord],
    ) -> History {
        let Some(first) = recent.first() else {
            return self.for_snapshot(last);
        };

        let zxid = first.zxid();
        let content = hash_record(&first.encoded);
        let start = match self.first_ending_at(zxid) {
            Some(history) if self.node(history).content == Some(content) => history,
            // No transaction can be missing between consecutive zxids of one epoch. Across epochs
            // there may be records that recovery did not retain.
            _ if zxid.epoch() == oldest.epoch() && super::oracle::is_successor(zxid, oldest) => {
                let snapshot = self.for_snapshot(oldest);
                self.append(snapshot, zxid, content).0
            }
            Some(_) => self.append(History::EMPTY, zxid, content).0,
            None => self.add(History::EMPTY, zxid, Some(content), true),
        };

        recent[1..].iter().fold(start, |history, record| {
            self.append(history, record.zxid(), hash_record(&record.encoded)).0
        })
    }

    /// Returns true if the history ends with the records `recent`, oldest first.
    pub(super) fn ends_with(&self, history: History, recent: &[LogRecord]) -> bool {
        let mut at = history;
        for record in recent.iter().rev() {
            let node = self.node(at);
            if at == History::EMPTY || node.zxid != record.zxid() {
                return false;
            }
            if node.content.is_some_and(|known| known != hash_record(&record.encoded)) {
                return false;
            }
            if node.after_snapshot {
                return true;
            }
            at = node.parent;
        }
        true
    }

    fn add(
        &mut self,
        parent: History,
        zxid: Zxid,
        content: Option<u64>,
        after_snapshot: bool,
    ) -> History {
        let history = History(self.nodes.len() as u32);
        let len = self.node(parent).len + 1;
        let mut hasher = Fnv::default();
        (self.digest(parent), zxid, content).hash(&mut hasher);
        let digest = hasher.finish();

        let jump = self.skip_pointer_for_child(parent);
        let run = if parent.0 + 1 == history.0 { self.node(parent).run } else { history };
        let next_same_zxid = None;
        let node =
            Node { zxid, content, parent, jump, run, len, digest, after_snapshot, next_same_zxid };
        self.nodes.push(node);
        self.first_of.entry(zxid).or_insert(history);
        history
    }

    /// Returns the skip pointer for a child of `parent`. If the parent's next two jumps have equal
    /// length, it spans both; otherwise it points to the parent.
    fn skip_pointer_for_child(&self, parent: History) -> History {
        let near = self.node(parent).jump;
        let far = self.node(near).jump;
        let len = self.len(parent);
        let near_len = self.len(near);
        let far_len = self.len(far);
        if len - near_len == near_len - far_len { far } else { parent }
    }

    fn node(&self, history: History) -> &Node {
        &self.nodes[history.0 as usize]
    }
}

/// Hashes a record with 64-bit FNV-1a. Transactions with equal zxid and hash are considered equal.
pub(super) fn hash_record(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use zablab_core::txn::{Txn, TxnHeader};
    use zablab_core::types::{Epoch, SessionId, WallMs, Xid};
    use zablab_core::wire::txn;

    use super::*;

    #[derive(Clone, Debug)]
    enum Op {
        /// Appends a new transaction to a log.
        Propose { log: usize },
        /// Copies the next transaction from another log, if this log is a prefix of it.
        Copy { log: usize, from: usize },
        /// Truncates a log to its first `keep` transactions.
        Truncate { log: usize, keep: usize },
    }

    fn op() -> impl Strategy<Value = Op> {
        prop_oneof![
            (0..3usize).prop_map(|log| Op::Propose { log }),
            (0..3usize, 0..3usize).prop_map(|(log, from)| Op::Copy { log, from }),
            (0..3usize, 0..9usize).prop_map(|(log, keep)| Op::Truncate { log, keep }),
        ]
    }

    fn records(zxids: &[(u32, u32)]) -> Vec<LogRecord> {
        let record = |(epoch, counter): &(u32, u32)| {
            let (session, cxid, time) = (SessionId(1), Xid(0), WallMs(0));
            let header =
                TxnHeader { session, cxid, zxid: Zxid::new(Epoch(*epoch), *counter), time };
            let session = Txn::CreateSession { timeout_ms: 4000 };
            txn::decode(txn::encode(&header, &session, None)).expect("valid record")
        };
        zxids.iter().map(record).collect()
    }

    #[test]
    fn recovered_log_links_to_snapshot_only_if_contiguous() {
        let mut histories = HistoryTree::new();
        let snapshot = Zxid::new(Epoch(2), 3);
        let disk = records(&[(2, 4), (2, 5)]);
        let log = histories.for_recovered_disk(disk[1].zxid(), snapshot, &disk);
        assert_eq!(histories.last(histories.truncate(log, snapshot)), snapshot);
        // Recovery retained only the records that follow (6,1) on another server.
        let kept = records(&[(7, 1), (7, 2)]);
        let long = histories.for_recovered_disk(kept[1].zxid(), snapshot, &kept);
        let before = histories.for_snapshot(Zxid::new(Epoch(6), 1));
        let content = hash_record(&kept[0].encoded);
        let (other, conflict) = histories.append(before, kept[0].zxid(), content);
        assert_eq!((conflict, histories.parent(long)), (None, other));
    }

    proptest! {
        /// The tree gives the same answers as comparing the logs as plain lists.
        #[test]
        fn agrees_with_lists(ops in proptest::collection::vec(op(), 0..80)) {
            let mut histories = HistoryTree::new();
            let mut lists: [Vec<Zxid>; 3] = Default::default();
            let mut logs = [History::EMPTY; 3];
            for (i, op) in (1..).zip(ops) {
                let (log, zxid) = match op {
                    Op::Propose { log } => (log, Zxid::new(Epoch(i / 8), i)),
                    Op::Copy { log, from } => {
                        if !lists[from].starts_with(&lists[log]) {
                            continue;
                        }
                        let Some(zxid) = lists[from].get(lists[log].len()) else { continue };
                        (log, *zxid)
                    }
                    Op::Truncate { log, keep } => {
                        lists[log].truncate(keep);
                        let last = lists[log].last().copied().unwrap_or_default();
                        logs[log] = histories.truncate(logs[log], last);
                        continue;
                    }
                };
                lists[log].push(zxid);
                let (longer, conflict) = histories.append(logs[log], zxid, zxid.0);
                prop_assert_eq!(conflict, None);
                logs[log] = longer;
            }
            for (a, list_a) in logs.into_iter().zip(&lists) {
                prop_assert_eq!(histories.len(a), list_a.len());
                prop_assert_eq!(histories.last(a), list_a.last().copied().unwrap_or_default());
                for (b, list_b) in logs.into_iter().zip(&lists) {
                    for zxid in list_b {
                        let found = histories.prefix_through(a, *zxid).map(|at| histories.last(at));
                        prop_assert_eq!(found, list_a.contains(zxid).then_some(*zxid));
                    }
                    prop_assert_eq!(histories.is_prefix(a, b), list_b.starts_with(list_a));
                }
            }
        }
    }
}
