//! ZooKeeper's `committedLog`: the most recent transactions, bounded by count and by size.

use alloc::collections::VecDeque;

use crate::limits::COMMITTED_LOG_BYTES_MAX;
use crate::txn::LogRecord;
use crate::types::Zxid;

/// The most recent transactions, oldest first. The newest one is always kept.
#[derive(Clone, Debug, Hash)]
pub(crate) struct CommittedLog {
    records: VecDeque<LogRecord>,
    count_max: usize,
    bytes: usize,
}

impl CommittedLog {
    /// Creates an empty log that keeps at most `count_max` transactions.
    pub(crate) fn new(count_max: usize) -> CommittedLog {
        CommittedLog { records: VecDeque::new(), count_max: count_max.max(1), bytes: 0 }
    }

    /// Sets the maximum number of transactions. It takes effect on the next push.
    pub(crate) fn set_count_max(&mut self, count_max: usize) {
        self.count_max = count_max.max(1);
    }

    /// Returns the transactions, oldest first.
    pub(crate) fn records(&self) -> &VecDeque<LogRecord> {
        &self.records
    }

    /// Appends a transaction, evicting the oldest ones if a limit is exceeded.
    pub(crate) fn push(&mut self, record: LogRecord) {
        self.bytes += record.encoded.len();
        self.records.push_back(record);
        while self.records.len() > self.count_max
            || (self.bytes > COMMITTED_LOG_BYTES_MAX && self.records.len() > 1)
        {
            self.bytes -= self.records[0].encoded.len();
            self.records.pop_front();
        }
    }

    /// Removes all transactions.
    pub(crate) fn clear(&mut self) {
        self.records.clear();
        self.bytes = 0;
    }

    /// Removes the transactions after `zxid`.
    pub(crate) fn truncate_after(&mut self, zxid: Zxid) {
        while let Some(last) = self.records.pop_back_if(|last| last.zxid() > zxid) {
            self.bytes -= last.encoded.len();
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::txn::{Txn, TxnHeader};
    use crate::types::{SessionId, WallMs, Xid};

    #[test]
    fn enforces_count_and_size_limits() {
        let record = |n: u64, len: usize| LogRecord {
            header: TxnHeader {
                session: SessionId(1),
                cxid: Xid(1),
                zxid: Zxid(n),
                time: WallMs(0),
            },
            txn: Txn::Error(-1),
            digest: None,
            encoded: Bytes::from(alloc::vec![0; len]),
        };
        let kept = |recent: &CommittedLog| {
            recent.records().iter().map(|record| record.zxid().0).collect::<alloc::vec::Vec<_>>()
        };
        let mut recent = CommittedLog::new(3);
        (1..=5).for_each(|n| recent.push(record(n, 10)));
        assert_eq!(kept(&recent), [3, 4, 5]);
        recent.push(record(6, COMMITTED_LOG_BYTES_MAX - 10));
        assert_eq!(kept(&recent), [5, 6]);
        recent.push(record(7, COMMITTED_LOG_BYTES_MAX + 1));
        assert_eq!(kept(&recent), [7]);
        recent.push(record(8, 10));
        recent.push(record(9, 10));
        recent.truncate_after(Zxid(8));
        assert_eq!(kept(&recent), [8]);
        recent.push(record(9, COMMITTED_LOG_BYTES_MAX - 10));
        assert_eq!(kept(&recent), [8, 9]);
    }
}
