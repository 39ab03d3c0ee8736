//! Answers which servers store a transaction. The lab uses this to find lost writes.

use zablab_core::types::{ServerId, Zxid};

use super::histories::History;
use super::{Checker, Invariant};

/// A transaction together with all before it. Unlike a zxid, this stays unique if an epoch is used
/// twice.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TransactionId(History);

impl Checker {
    /// Identifies a transaction that a server has applied.
    pub(crate) fn transaction(&self, server: ServerId, zxid: Zxid) -> Option<TransactionId> {
        if !self.shadow_state.has_server(server) || self.is_excluded(server) {
            return self.shadow_state.histories.first_ending_at(zxid).map(TransactionId);
        }
        self.shadow_state.log_prefix_through(server, zxid).map(TransactionId)
    }

    /// Returns the last transaction in a server's log, durable or not, if its log is known.
    pub(crate) fn last_logged(&self, server: ServerId) -> Option<TransactionId> {
        if !self.is_disk_trusted(server) || self.is_excluded(server) {
            return None;
        }
        Some(TransactionId(self.shadow_state.server(server).state_after_issued_writes().history))
    }

    /// Returns true if the history that ends with `last` contains `transaction`.
    pub(crate) fn precedes(&self, transaction: TransactionId, last: TransactionId) -> bool {
        self.shadow_state.histories.is_prefix(transaction.0, last.0)
    }

    /// Returns whether a server stores a transaction. This is unknown while the transaction is
    /// being written or removed, and from a change to the server's files until its next start.
    pub(crate) fn stores(&self, server: ServerId, transaction: TransactionId) -> Option<bool> {
        if !self.shadow_state.has_server(server) {
            return Some(false);
        }
        let is_logged = self.precedes(transaction, self.last_logged(server)?);
        let durable = TransactionId(self.shadow_state.server(server).durable.history);
        if is_logged != self.precedes(transaction, durable) {
            return None;
        }
        Some(is_logged)
    }

    /// Returns false once a leader may have committed outside the one committed order.
    pub(crate) fn has_single_order(&self) -> bool {
        use Invariant::{Z1, Z3, Z11, Z13, Z14};

        let mut violated = self.violations().iter().map(|violation| violation.invariant);
        !self.report.lacks_order && !violated.any(|it| matches!(it, Z1 | Z3 | Z11 | Z13 | Z14))
    }
}
