//! The in-memory history: recently applied transactions (`committedLog`, used for DIFF) and those
//! that are logged but not yet applied.
//!
//! Every transaction takes the same path from pending to applied, so `committedLog` never has a gap
//! (ZOOKEEPER-4925).

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::committed_log::CommittedLog;
use crate::limits::CATCH_UP_LOG_LEN;
use crate::txn::LogRecord;
use crate::types::Zxid;

/// The recently applied and the pending transactions.
#[derive(Clone, Debug, Hash)]
pub struct History {
    applied: CommittedLog,
    pending: VecDeque<LogRecord>,
    pending_bytes: u64,
    applied_max: usize,
}

impl History {
    /// Creates the history from the transactions that recovery replayed. `applied_max` is the
    /// maximum number of applied transactions to keep.
    pub(crate) fn new(recent: Vec<LogRecord>, applied_max: usize) -> History {
        let mut applied = CommittedLog::new(applied_max);
        for record in recent {
            applied.push(record);
        }
        History { applied, pending: VecDeque::new(), pending_bytes: 0, applied_max }
    }

    /// Returns the recently applied transactions, oldest first and without gaps.
    pub fn applied(&self) -> &VecDeque<LogRecord> {
        self.applied.records()
    }

    /// Switches between the normal and the larger catch-up capacity of `committedLog`.
    pub(crate) fn set_catch_up_capacity(&mut self, enabled: bool) {
        let least = if enabled { CATCH_UP_LOG_LEN } else { 0 };
        self.applied.set_count_max(self.applied_max.max(least));
    }

    /// Returns the transactions that are logged but not applied, oldest first.
    pub fn pending(&self) -> &VecDeque<LogRecord> {
        &self.pending
    }

    /// Returns the total size of the pending transactions, in bytes.
    pub fn pending_bytes(&self) -> u64 {
        self.pending_bytes
    }

    /// Returns the number of pending transactions up to and including `zxid`.
    pub(crate) fn count_through(&self, zxid: Zxid) -> usize {
        let Some(first) = self.pending.front().filter(|it| it.zxid() <= zxid) else { return 0 };
        // Zxids are consecutive within an epoch, so the index can usually be computed.
        let at = (zxid.0 - first.zxid().0) as usize;
        match self.pending.get(at) {
            Some(record) if record.zxid() == zxid => at + 1,
            _ => self.pending.partition_point(|record| record.zxid() <= zxid),
        }
    }

    /// Returns the first pending transaction after `zxid`.
    pub(crate) fn pending_after(&self, zxid: Zxid) -> Option<&LogRecord> {
        self.pending.get(self.count_through(zxid))
    }

    /// Returns the pending transaction `zxid`.
    pub(crate) fn find_pending(&self, zxid: Zxid) -> Option<&LogRecord> {
        self.pending.get(self.count_through(zxid).checked_sub(1)?).filter(|it| it.zxid() == zxid)
    }

    /// Adds a transaction that was submitted to the log.
    pub(crate) fn push(&mut self, record: LogRecord) {
        self.pending_bytes += record.encoded.len() as u64;
        self.pending.push_back(record);
    }

    /// Moves the next pending transaction into `committedLog` and returns it, unless it is after
    /// `limit`. If `contiguous` is set, a gap clears `committedLog` first.
    pub(crate) fn pop_pending(&mut self, limit: Zxid, contiguous: bool) -> Option<&LogRecord> {
        let record = self.pending.pop_front_if(|record| record.zxid() <= limit)?;
        self.pending_bytes -= record.encoded.len() as u64;
        if let Some(last) = self.applied.records().back()
            && !record.zxid().follows(last.zxid())
            && contiguous
        {
            // Only a log written by ZooKeeper can have a gap, because it may skip a counter after a
            // failed append. A DIFF must not span the gap.
            self.applied.clear();
        }

        self.applied.push(record);
        self.applied.records().back()
    }

    /// Discards the transactions that are logged but not applied.
    pub(crate) fn clear_pending(&mut self) {
        self.pending.clear();
        self.pending_bytes = 0;
    }

    /// Removes the transactions after `zxid` from `committedLog`.
    pub(crate) fn truncate_after(&mut self, zxid: Zxid) {
        self.applied.truncate_after(zxid);
    }

    /// Replaces the history, after SNAP or after the reload that follows TRUNC.
    pub(crate) fn replace(&mut self, recent: Vec<LogRecord>) {
        *self = History::new(recent, self.applied_max);
    }
}
