//! Injected bugs in the store.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use super::Store;
use crate::injected_bugs::Bug;
use crate::types::Zxid;

impl Store {
    /// M05, M06: replaces [`Store::fast_forward`], and forgets logged transactions instead of
    /// applying them. M05 forgets those that are not durable yet, M06 all unapplied ones.
    pub(super) fn inject_skipped_fast_forward(&mut self) {
        while !self.bugs.has(Bug::NoFastForward)
            && let Some(record) = self.history.pop_pending(self.disk.last_durable(), true)
        {
            self.database.apply(&record.header, &record.txn);
        }
        if !self.history.pending().is_empty() {
            self.history.clear_pending();
            self.set_last_logged(self.database.last_zxid);
        }
    }

    /// M16: removes the transactions after `zxid` from `committedLog`.
    pub(crate) fn truncate_committed_log(&mut self, zxid: Zxid) {
        self.history.truncate_after(zxid);
    }
}
