//! Invariant Z16: servers that have applied the same history have the same state.
//!
//! The other invariants compare only histories, so they would miss a tree that does not match its
//! log. This one compares the tree digest and the sessions with those of the first server that
//! reached the same zxid. It does not replay the history itself. See ZooKeeper's data tree digests
//! (ZOOKEEPER-3114).

use std::hash::{Hash, Hasher};

use zablab_core::sorted::SortedMap;
use zablab_core::tree::Database;
use zablab_core::types::{ServerId, Zxid};

use super::shadow::ShadowState;
use super::{Invariant, ViolationLog};
use crate::simulation::fingerprint::Fnv;

/// Records the first tree state observed at each zxid, as the reference for all servers.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct TreeChecker {
    first: SortedMap<Zxid, (StateDigest, ServerId)>,
}

/// The digests of a server's tree and sessions.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
struct StateDigest {
    tree: u64,
    sessions: u64,
}

impl StateDigest {
    fn from_database(database: &Database) -> StateDigest {
        let mut sessions = Fnv::default();
        for session in database.sessions.iter() {
            session.hash(&mut sessions);
        }
        StateDigest { tree: database.tree.digest(), sessions: sessions.finish() }
    }
}

impl TreeChecker {
    /// Checks a server's state after it has applied a transaction or started serving.
    pub(super) fn check_state(
        &mut self,
        shadow_state: &ShadowState,
        id: ServerId,
        database: &Database,
        report: &mut ViolationLog,
    ) {
        let server = shadow_state.server(id);
        let zxid = shadow_state.histories.last_transaction(database.last_zxid);
        // A server with a diverged history is reported by the other invariants.
        let is_known = shadow_state.histories.last(server.tree) == zxid
            && shadow_state.is_committed(server.tree);
        if !server.serving || !is_known {
            return;
        }

        let state = StateDigest::from_database(database);
        let (first, other) = *self.first.entry(zxid).or_insert((state, id));
        if first != state {
            let what = if first.tree == state.tree { "sessions" } else { "trees" };
            let why = format!(
                "servers {id} and {other} both applied all transactions up to {zxid:?}, but \
                 their {what} differ"
            );
            report.violation(Invariant::Z16, [id, other], why);
        }
    }
}
