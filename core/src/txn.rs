//! Transactions: the state changes that the leader proposes and every server logs and applies.
//!
//! See [`crate::wire::txn`] for their encoding and [`crate::tree::apply`] for their effect on the
//! tree. Source: `zookeeper.jute`, module `org.apache.zookeeper.txn`.

use alloc::vec::Vec;
use bytes::Bytes;
use smol_str::SmolStr;

use crate::types::{Path, SessionId, WallMs, Xid, Zxid};

/// The header of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct TxnHeader {
    /// The session that sent the request, or 0 if a server did.
    pub session: SessionId,
    /// The client's xid for the request, or 0 for a session expiry.
    pub cxid: Xid,
    /// The transaction id.
    pub zxid: Zxid,
    /// When the leader created the transaction.
    pub time: WallMs,
}

/// The body of a transaction. It contains the resulting values, so applying it is idempotent.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Txn {
    /// Creates a session (type -10).
    CreateSession {
        /// The negotiated timeout in milliseconds.
        timeout_ms: i32,
    },
    /// Closes a session (type -11).
    CloseSession {
        /// The ephemeral znodes to delete; `None` in logs from before 3.6.
        paths: Option<Vec<Path>>,
    },
    /// Records a failed request (type -1), which still consumes a zxid.
    Error(i32),
    /// Creates a znode (types 1, 15, 19 and 21).
    Create(CreateTxn),
    /// Deletes a znode at a client's request (type 2) or the reaper's (type 20).
    Delete {
        /// The znode's path.
        path: Path,
        /// Whether this is a deleteContainer transaction (type 20).
        container: bool,
    },
    /// Sets a znode's data (type 5) or changes the configuration (type 16).
    SetData {
        /// The znode's path.
        path: Path,
        /// The new data. A null buffer is distinct from an empty one.
        data: Option<Bytes>,
        /// The version after the change.
        version: i32,
        /// Whether this is a reconfig transaction (type 16).
        reconfig: bool,
    },
    /// Sets a znode's ACL (type 7).
    SetAcl {
        /// The znode's path.
        path: Path,
        /// The new ACL.
        acl: Vec<Acl>,
        /// The `aversion` after the change.
        version: i32,
    },
    /// Records a version check (type 13). Occurs only inside a multi.
    Check {
        /// The znode's path.
        path: Path,
        /// The checked version plus one, as Java writes it.
        version: i32,
    },
    /// Applies several operations atomically (type 14). If any is an `Error`, none is applied.
    Multi(Vec<Txn>),
}

/// A transaction that creates a znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct CreateTxn {
    /// The full path, including any sequence number.
    pub path: Path,
    /// The initial data. A null buffer is distinct from an empty one.
    pub data: Option<Bytes>,
    /// The znode's ACL.
    pub acl: Vec<Acl>,
    /// The type of create transaction.
    pub kind: CreateKind,
    /// Whether the znode is ephemeral.
    pub ephemeral: bool,
    /// The parent's create counter after this create; -1 in logs from before 3.4.
    pub parent_cversion: i32,
}

/// The four types of create transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum CreateKind {
    /// A plain create (type 1).
    Create,
    /// A create whose reply includes a `Stat` (type 15).
    Create2,
    /// A container, which is deleted after its last child is deleted (type 19).
    Container,
    /// A TTL node, which is deleted when unmodified and childless for this many ms (type 21).
    Ttl(i64),
}

/// One entry of an ACL.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Acl {
    /// A bit mask of permissions: READ 1, WRITE 2, CREATE 4, DELETE 8, ADMIN 16.
    pub perms: i32,
    /// The identity that has the permissions.
    pub id: Id,
}

/// An identity, such as `world:anyone` or `ip:127.0.0.1`. Every write carries identities, so short
/// ones are stored inline.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Id {
    /// The authentication scheme.
    pub scheme: SmolStr,
    /// The identity within the scheme.
    pub id: SmolStr,
}

/// A transaction with its encoding, as stored in the log and sent in a PROPOSAL: header, body and
/// optional tree digest.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct LogRecord {
    /// The transaction's header.
    pub header: TxnHeader,
    /// The transaction's body.
    pub txn: Txn,
    /// The digest of the tree after the transaction, if the record has one.
    pub digest: Option<u64>,
    /// The exact bytes in the log, including fields that this version does not know.
    pub encoded: Bytes,
}

impl LogRecord {
    /// Returns the transaction's zxid.
    pub fn zxid(&self) -> Zxid {
        self.header.zxid
    }

    /// Returns whether this is the empty transaction with which a leader confirms a sync: an error
    /// transaction without an error or a session.
    pub(crate) fn is_noop(&self) -> bool {
        self.header.session == SessionId(0) && matches!(self.txn, Txn::Error(0))
    }
}
