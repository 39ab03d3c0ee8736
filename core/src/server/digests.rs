//! Compares the digest in each applied transaction with the tree.
//!
//! Source: ZooKeeper's `DataTree.compareDigest`.

use crate::trace::Event;
use crate::tree::DataTree;
use crate::txn::LogRecord;
use crate::types::Zxid;

/// The digests that have not matched the tree.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct DigestMismatches {
    /// The first transaction since which no digest has matched.
    since: Option<Zxid>,
    /// The number of mismatches that [`DigestMismatches::take`] has not returned.
    count: u64,
    /// The zxid, the transaction's digest and the tree's, if one of them began a sequence.
    first: Option<(Zxid, u64, u64)>,
}

impl DigestMismatches {
    /// Compares digests after `record` was applied to `tree`.
    pub(crate) fn compare(&mut self, record: &LogRecord, tree: &DataTree) {
        let Some(expected) = record.digest else { return };
        if expected == tree.digest() {
            self.since = None;
            return;
        }

        self.count += 1;
        if self.since.is_none() {
            self.since = Some(record.zxid());
            self.first.get_or_insert((record.zxid(), expected, tree.digest()));
        }
    }

    /// Returns the first transaction of the current sequence of mismatches.
    pub(crate) fn since(&self) -> Option<Zxid> {
        self.since
    }

    /// Returns the number of new mismatches, and the event for a sequence that one of them began.
    pub(crate) fn take(&mut self) -> (u64, Option<Event>) {
        let event = |(zxid, expected, actual)| Event::DigestMismatch { zxid, expected, actual };
        (core::mem::take(&mut self.count), self.first.take().map(event))
    }
}
