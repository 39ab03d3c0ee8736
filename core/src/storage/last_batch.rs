//! Finds the earliest record at which the last batch of a log can start.
//!
//! A server stops when a sync fails, so every batch but the last was synced.

use alloc::collections::VecDeque;

use super::txnlog::{BATCH_BYTES_MAX, FRAMING_LEN, Record};
use crate::types::Zxid;

/// The zxids and offsets of the most recent records whose size fits into one batch.
#[derive(Clone, Debug, Default)]
pub(super) struct LastBatch {
    records: VecDeque<(Zxid, u64)>,
}

impl LastBatch {
    /// Adds the next record of the log.
    pub(super) fn push(&mut self, record: &Record) {
        // ZooKeeper can log a zxid twice, and a log must not be named after the repetition.
        if self.records.back().is_some_and(|(last, _)| *last >= record.zxid) {
            return;
        }
        self.records.push_back((record.zxid, record.offset));
        while let Some((_, first)) = self.records.front()
            && record.offset - first > (BATCH_BYTES_MAX + self.records.len() * FRAMING_LEN) as u64
        {
            self.records.pop_front();
        }
    }

    /// Returns the zxid and offset of the first record, if a batch has at most `max_batch_size`.
    pub(super) fn start(&self, max_batch_size: usize) -> Option<(Zxid, u64)> {
        self.records.get(self.records.len().saturating_sub(max_batch_size)).copied()
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;

    fn start(zxids: impl IntoIterator<Item = u64>, record_len: u64) -> Option<(Zxid, u64)> {
        let mut batch = LastBatch::default();
        for (index, zxid) in (0..).zip(zxids) {
            batch.push(&Record { zxid: Zxid(zxid), offset: index * record_len, txn: Bytes::new() });
        }
        batch.start(1000)
    }

    #[test]
    fn a_batch_is_limited_by_count_and_by_size() {
        assert_eq!(start(1..=1000, 100), Some((Zxid(1), 0)));
        assert_eq!(start(1..=1001, 100), Some((Zxid(2), 100)));
        assert_eq!(start(1..=17, 1 << 20), Some((Zxid(1), 0)));
        assert_eq!(start(1..=18, 1 << 20), Some((Zxid(2), 1 << 20)));
    }

    #[test]
    fn a_batch_never_starts_at_a_repeated_zxid() {
        assert_eq!(start([1, 1].into_iter().chain(2..=1001), 100), Some((Zxid(2), 200)));
    }
}
