//! Injected bugs in the state that all roles share.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use super::Context;
use super::store::AppliedTxn;
use crate::injected_bugs::{Bug, Bugs, Safeguard};
use crate::quorum::Quorums;
use crate::tree::Database;
use crate::types::{ServerId, Zxid};

impl Context<'_> {
    /// Returns the injected bugs.
    pub(crate) fn bugs(&self) -> Bugs {
        self.store.bugs
    }

    /// Returns whether `bug` is injected.
    #[inline(always)]
    pub(crate) fn has_bug(&self, bug: Bug) -> bool {
        self.store.bugs.has(bug)
    }

    /// Returns whether `safeguard` is enabled, as it always is in a real server.
    pub(crate) fn uses(&self, safeguard: Safeguard) -> bool {
        !self.store.disabled_safeguards.contains(&safeguard)
    }

    /// Returns whether a bug changes how a committed transaction is applied.
    pub(super) fn has_apply_bug(&self) -> bool {
        self.has_bug(Bug::TornSnapshot) || self.has_bug(Bug::ReplyBeforeWatchEvents)
    }

    /// Replaces [`Context::apply_next`]. M25 takes a due snapshot with the tree after a transaction
    /// and the sessions before it.
    pub(super) fn inject_faulty_apply(&mut self, limit: Zxid) -> Option<AppliedTxn> {
        let sessions = self.store.database().sessions.clone();
        // With replies before watch events, a read can set a watch that this transaction fires.
        let lists_changes =
            self.clients.needs_changes() || self.has_bug(Bug::ReplyBeforeWatchEvents);
        let txn = self.store.apply_next(limit, lists_changes)?;

        if self.has_bug(Bug::TornSnapshot) {
            let state = Database { sessions, ..self.store.database().clone() };
            self.store.take_snapshot_if_due(|_| state, self.config, self.prng, self.out);
        }
        Some(txn)
    }
}

impl Quorums {
    /// M29: returns whether `servers` are a majority when observers count as voters.
    pub(super) fn inject_observer_votes(
        &self,
        bugs: Bugs,
        servers: impl Iterator<Item = ServerId>,
    ) -> bool {
        servers.count() as u64 >= bugs.majority(self.voters().len() as u64)
    }
}
