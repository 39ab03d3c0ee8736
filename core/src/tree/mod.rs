//! The replicated state machine: znodes, sessions and the effect of each transaction on them.
//!
//! The state is identical on every server after the same transaction. Requests are validated
//! elsewhere, before they become transactions.

pub mod acl_cache;
pub mod apply;
pub(crate) mod committed;
pub mod data_tree;
mod load;
mod name;
mod node;
mod overlay;
pub(crate) mod page_map;
pub mod path;
mod path_map;
pub mod quota;
pub mod watch;
pub mod znode;

use core::hash::{Hash, Hasher};

use crate::types::{SessionId, Zxid};

pub use acl_cache::AclKey;
pub use apply::{Applied, Change, ChangeKind};
pub use data_tree::DataTree;
pub(crate) use load::LoadError;
pub use page_map::PageMap;
pub(crate) use quota::QuotaStats;
pub use quota::{QuotaResource, QuotaViolation};
pub use watch::{Watch, WatchTable};
pub use znode::{Owner, Znode};

/// The tree and sessions as of one transaction. Cloning is cheap, because pages are copy-on-write.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Database {
    /// The znodes.
    pub tree: DataTree,
    /// The timeout of each global session, in ms.
    pub sessions: PageMap<SessionId, i32>,
    /// The last applied zxid, initially [`Zxid::ZERO`].
    pub last_zxid: Zxid,
}

impl Database {
    /// Returns the initial state of a new ensemble: the built-in znodes and no sessions.
    pub fn initial() -> Database {
        Database { tree: DataTree::initial(), ..Database::default() }
    }
}

/// Hashes a summary instead of every znode. States with the same digest, sessions and last zxid are
/// treated as equal.
impl Hash for Database {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.tree.digest().hash(state);
        self.tree.node_count().hash(state);
        self.tree.data_size().hash(state);
        self.tree.ephemeral_count().hash(state);
        self.sessions.hash(state);
        self.last_zxid.hash(state);
    }
}
