//! What this server has of the history in memory: the recent transactions that are applied
//! (`committedLog`, the window for DIFF) and those that are in the log but not applied yet.
//!
//! There is one way in and one way through, so the window never has a hole (ZOOKEEPER-4925).

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::limits::CATCH_UP_LOG_LEN;
use crate::recent::Recent;
use crate::txn::LogRecord;
use crate::types::Zxid;

/// The recent end of the history.
#[derive(Clone, Debug, Hash)]
pub struct History {
    applied: Recent,
    pending: VecDeque<LogRecord>,
    window: usize,
}

impl History {
    /// From what recovery replayed. `window` is the number of applied transactions kept, if they
    /// are not too large.
    pub fn new(recent: Vec<LogRecord>, window: usize) -> History {
        let mut applied = Recent::new(window);
        recent.into_iter().for_each(|record| applied.push(record));
        History { applied, pending: VecDeque::new(), window }
    }

    /// Recent applied transactions, oldest first, without a gap.
    pub fn applied(&self) -> &VecDeque<LogRecord> {
        self.applied.records()
    }

    /// Keeps more applied transactions than usual, or not.
    pub fn set_wide(&mut self, is_wide: bool) {
        let least = if is_wide { CATCH_UP_LOG_LEN } else { 0 };
        self.applied.set_count_max(self.window.max(least));
    }

    /// In the log, not applied, oldest first.
    pub fn pending(&self) -> &VecDeque<LogRecord> {
        &self.pending
    }

    /// How many of those are not after `zxid`.
    pub fn count_through(&self, zxid: Zxid) -> usize {
        let Some(first) = self.pending.front().filter(|it| it.zxid() <= zxid) else { return 0 };
        // Within an epoch the zxids are counted through, so there is nothing to search.
        let at = (zxid.0 - first.zxid().0) as usize;
        match self.pending.get(at) {
            Some(record) if record.zxid() == zxid => at + 1,
            _ => self.pending.partition_point(|record| record.zxid() <= zxid),
        }
    }

    /// A transaction was handed to the log.
    pub fn push(&mut self, record: LogRecord) {
        self.pending.push_back(record);
    }

    /// The next transaction to apply, if it is not after `limit`; it moves into the window, which
    /// begins anew behind a hole unless it need not be `whole`.
    pub fn take_through(&mut self, limit: Zxid, whole: bool) -> Option<&LogRecord> {
        let record = self.pending.pop_front_if(|record| record.zxid() <= limit)?;
        if let Some(last) = self.applied.records().back()
            && !record.zxid().follows(last.zxid())
            && whole
        {
            // Only histories that Java wrote can have this (it may skip a counter after a failed
            // append); a DIFF must not span the hole.
            self.applied.clear();
        }
        self.applied.push(record);
        self.applied.records().back()
    }

    /// What is in the log and not applied is of no more concern.
    pub fn forget_pending(&mut self) {
        self.pending.clear();
    }

    /// What was applied after `zxid` leaves the window.
    pub fn forget_after(&mut self, zxid: Zxid) {
        self.applied.forget_after(zxid);
    }

    /// Another history replaces this one (SNAP, or a reload after TRUNC).
    pub fn replace(&mut self, recent: Vec<LogRecord>) {
        *self = History::new(recent, self.window);
    }
}
