//! Injected bugs in the state that all roles share.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use super::Context;
use crate::injected_bugs::{Bug, ExtraBug, InjectedBugs, Safeguard};
use crate::quorum::Quorums;
use crate::tree::{Database, PageMap};
use crate::types::{ServerId, SessionId};

impl<'a> Context<'a> {
    /// Returns the injected bugs.
    pub(crate) fn bugs(&self) -> &'a InjectedBugs {
        self.policy
    }

    /// Returns whether `bug` is injected.
    #[inline(always)]
    pub(crate) fn has_bug(&self, bug: Bug) -> bool {
        self.policy.has(bug)
    }

    /// Returns whether `bug` is injected.
    pub(crate) fn has_extra_bug(&self, bug: ExtraBug) -> bool {
        self.store.extra_bugs.contains(&bug)
    }

    /// Returns whether `safeguard` is enabled, as it always is in a real server.
    pub(crate) fn uses(&self, safeguard: Safeguard) -> bool {
        !self.store.disabled_safeguards.contains(&safeguard)
    }

    /// M25: saves the sessions before a transaction for [`Context::inject_torn_snapshot`].
    pub(super) fn prepare_torn_snapshot(&self) -> Option<PageMap<SessionId, i32>> {
        self.has_bug(Bug::TornSnapshot).then(|| self.store.database().sessions.clone())
    }

    /// M25: takes a due snapshot with the tree after a transaction and the sessions before it.
    pub(super) fn inject_torn_snapshot(
        &mut self,
        sessions_before: Option<PageMap<SessionId, i32>>,
    ) {
        if let Some(sessions) = sessions_before {
            let state = Database { sessions, ..self.store.database().clone() };
            self.store.take_snapshot_if_due(|_| state, self.config, self.prng, self.out);
        }
    }
}

impl Quorums {
    /// M29: returns whether `servers` are a majority when observers count as voters, or `None`
    /// without this bug.
    pub(super) fn inject_observer_votes(
        &self,
        bugs: &InjectedBugs,
        servers: impl Iterator<Item = ServerId>,
    ) -> Option<bool> {
        if !bugs.has(Bug::ObserversCounted) {
            return None;
        }
        Some(servers.count() as u64 >= bugs.majority(self.voters().len() as u64))
    }
}
