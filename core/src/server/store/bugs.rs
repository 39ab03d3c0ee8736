//! Injected bugs in the store.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use super::Store;
use crate::injected_bugs::Bug;
use crate::types::Zxid;

impl Store {
    /// M05, M06: forgets logged transactions between roles instead of applying them. M05 forgets
    /// those that are not durable yet, M06 all unapplied ones. Returns whether it replaced
    /// [`Store::fast_forward`].
    pub(super) fn inject_skipped_fast_forward(&mut self) -> bool {
        if !self.bugs.has(Bug::NoFastForward) && !self.bugs.has(Bug::ElectionBeforeFsync) {
            return false;
        }
        while !self.bugs.has(Bug::NoFastForward)
            && let Some(record) = self.history.pop_pending(self.disk.last_durable(), true)
        {
            self.database.apply(&record.header, &record.txn);
        }
        if !self.history.pending().is_empty() {
            self.history.clear_pending();
            self.set_last_logged(self.database.last_zxid);
        }
        true
    }

    /// M16: removes the transactions after `zxid` from `committedLog`.
    pub fn truncate_committed_log(&mut self, zxid: Zxid) {
        self.history.truncate_after(zxid);
    }
}
