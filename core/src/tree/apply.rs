//! Applies transactions to the database, both live and during replay.
//!
//! Applying is idempotent, because a fuzzy snapshot may already contain a replayed transaction.
//! Transactions carry their results, so only conditions that would corrupt the tree are checked
//! here. See [`super::watch`] for notifications. Source: Java's `DataTree.processTxn`,
//! `ZKDatabase.processTxn`.

use alloc::sync::Arc;
use alloc::vec::Vec;

use bytes::Bytes;

use super::Database;
use super::acl_cache::AclKey;
use super::data_tree::Creation;
use super::path;
use super::path_map::PathKey;
use super::znode::{Owner, Znode};
use crate::limits::COPY_OUT_MAX;
use crate::txn::{Acl, CreateKind, CreateTxn, Txn, TxnHeader};
use crate::types::{Path, SessionId, Zxid};
use crate::wire::client::{ErrorCode, MultiResult, OpCode, Response};

/// The result of applying a transaction.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Applied {
    /// The error code, or 0 on success. A failed multi has 0 here and its codes in `result`.
    pub error: i32,
    /// The transaction's opcode.
    pub op: OpCode,
    /// The response for the requesting client; empty after an error.
    pub result: Response,
    /// The changes that may trigger watches, in order.
    pub changes: Vec<Change>,
}

/// A change to one znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Change {
    /// The kind of change.
    pub kind: ChangeKind,
    /// The path of the changed znode.
    pub path: Path,
    /// The znode's ACL, from before the deletion if it was deleted. `None` for the open ACL.
    pub acl: Option<Arc<[Acl]>>,
    /// The parent's ACL, if the change also triggers the parent's watches.
    pub parent_acl: Option<Arc<[Acl]>>,
}

/// A kind of change that can trigger a watch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum ChangeKind {
    /// The znode was created.
    Created,
    /// The znode was deleted.
    Deleted,
    /// The znode's data was set.
    DataChanged,
}

/// The changes of a transaction so far, or `None` if they are not needed.
type Changes = Option<Vec<Change>>;

impl Database {
    /// Applies one transaction.
    ///
    /// # Panics
    /// If a multi contains an invalid operation ([`Txn::is_multi_part`]), which decoders reject.
    pub fn apply(&mut self, header: &TxnHeader, txn: &Txn) -> Applied {
        self.apply_with(header, txn, true)
    }

    /// Like [`Database::apply`], but leaves [`Applied::changes`] empty unless `lists_changes` is
    /// set.
    pub(crate) fn apply_with(
        &mut self,
        header: &TxnHeader,
        txn: &Txn,
        lists_changes: bool,
    ) -> Applied {
        let mut changes = if lists_changes { Some(Vec::new()) } else { None };
        let outcome = match txn {
            Txn::Multi(parts) => Ok(Response::Multi(self.apply_multi(header, parts, &mut changes))),
            // A check outside a multi occurs only in a log written by a bug in ZooKeeper 3.8.0.
            Txn::Check { .. } => Err(ErrorCode::Unimplemented.to_wire()),
            single => self.apply_single(header, single, false, &mut changes),
        };

        // Update the zxid last, after the sessions and znodes (ZOOKEEPER-3144).
        self.last_zxid = self.last_zxid.max(header.zxid);
        let (error, result) = match outcome {
            Ok(result) => (ErrorCode::Ok.to_wire(), result),
            Err(error) => (error, Response::Empty),
        };
        Applied { error, op: txn.op(), result, changes: changes.unwrap_or_default() }
    }

    fn apply_multi(
        &mut self,
        header: &TxnHeader,
        parts: &[Txn],
        changes: &mut Changes,
    ) -> Vec<MultiResult> {
        if parts.iter().any(|part| matches!(part, Txn::Error(_))) {
            return failed_multi_results(parts);
        }
        let mut results = Vec::with_capacity(parts.len());
        for part in parts {
            // The decoder rejects all other operations.
            assert!(part.is_multi_part());
            let outcome = self.apply_single(header, part, true, changes);
            results
                .push(outcome.map_or_else(MultiResult::Error, |done| multi_op_result(part, done)));
        }
        results
    }

    /// Applies a transaction other than a multi, or one operation of a multi.
    fn apply_single(
        &mut self,
        header: &TxnHeader,
        txn: &Txn,
        is_in_multi: bool,
        changes: &mut Changes,
    ) -> Result<Response, i32> {
        let stored = |data: &Option<Bytes>| data.as_ref().map(|it| value_to_store(it, is_in_multi));
        match txn {
            Txn::CreateSession { timeout_ms } => {
                self.sessions.insert(header.session, *timeout_ms);
                Ok(Response::Empty)
            }
            Txn::CloseSession { paths } => {
                let paths = paths.as_deref().unwrap_or_default();
                self.close_session(header.session, header.zxid, paths, changes);
                Ok(Response::Empty)
            }
            Txn::Error(code) => Err(*code),
            Txn::Create(create) => self.create(header, create, stored(&create.data), changes),
            Txn::Delete { path, container: _ } => {
                self.delete(header.zxid, path, changes)?;
                Ok(Response::Empty)
            }
            Txn::SetData { path, data, version, reconfig } => {
                let done = self.set_data(header, path, stored(data), *version, changes)?;
                Ok(match done {
                    Response::Stat(stat) if *reconfig => {
                        Response::Data { data: data.clone(), stat }
                    }
                    done => done,
                })
            }
            Txn::SetAcl { path, acl, version } => self.set_acl(path, acl, *version),
            Txn::Check { .. } => Ok(Response::Empty), // already checked by the leader
            Txn::Multi(_) => Err(ErrorCode::MarshallingError.to_wire()),
        }
    }

    fn create(
        &mut self,
        header: &TxnHeader,
        create: &CreateTxn,
        data: Option<Bytes>,
        changes: &mut Changes,
    ) -> Result<Response, i32> {
        let zxid = header.zxid;
        let path = &create.path;
        let owner = match create.kind {
            CreateKind::Container => Owner::Container,
            CreateKind::Ttl(ms) => Owner::Ttl(ms),
            CreateKind::Create | CreateKind::Create2 if create.ephemeral => {
                Owner::Session(header.session)
            }
            CreateKind::Create | CreateKind::Create2 => Owner::Persistent,
        };
        // An out-of-range TTL crashes ZooKeeper; here the transaction fails.
        let owner = owner.encode().ok_or(ErrorCode::BadArguments.to_wire())?;

        let (parent, name) = path::split(path).ok_or(ErrorCode::BadArguments.to_wire())?;
        let carried = create.parent_cversion;
        let mut parent_acl = AclKey::OPEN;
        // Only ever advance cversion, which wraps around after 2147483647. During replay the parent
        // and its pzxid may be newer than this transaction.
        let on_parent = |parent: &mut Znode| {
            parent_acl = parent.acl;
            let cversion = if carried == -1 { parent.cversion.wrapping_add(1) } else { carried };
            if cversion.wrapping_sub(parent.cversion) > 0 {
                parent.cversion = cversion;
                parent.pzxid = zxid;
            }
        };

        let znode = Znode::new(data, AclKey::OPEN, zxid, header.time, owner);
        let stat = znode.stat();
        let key = PathKey { parent, name };
        let acl = match self.tree.create(path, key, znode, &create.acl, on_parent) {
            Creation::Created(acl) => acl,
            Creation::NoParent => return Err(ErrorCode::NoNode.to_wire()),
            Creation::Exists => {
                let acl = self.tree.get(path).map_or(AclKey::OPEN, |existing| existing.acl);
                if acl != AclKey::OPEN && self.tree.acls().get(acl).is_none() {
                    // A fuzzy snapshot contained the znode but not its ACL.
                    self.tree.set_acl(path, &create.acl, |_| {});
                }
                return Err(ErrorCode::NodeExists.to_wire());
            }
        };

        if let Some(changes) = changes {
            let acl = self.tree.acls().get_shared(acl);
            let parent_acl = self.tree.acls().get_shared(parent_acl);
            changes.push(Change { kind: ChangeKind::Created, path: path.clone(), acl, parent_acl });
        }
        Ok(match create.kind {
            CreateKind::Create => Response::Create { path: path.clone() },
            CreateKind::Create2 | CreateKind::Container | CreateKind::Ttl(_) => {
                Response::Create2 { path: path.clone(), stat }
            }
        })
    }

    fn delete(&mut self, zxid: Zxid, path: &Path, changes: &mut Changes) -> Result<(), i32> {
        let (parent, _) = path::split(path).ok_or(ErrorCode::BadArguments.to_wire())?;
        // Update pzxid even if the znode is missing, because a parent in a fuzzy snapshot may be
        // older than its children. It may also be newer, so never decrease pzxid.
        self.tree.update(parent, |parent| parent.pzxid = parent.pzxid.max(zxid));

        let list = |path: &str| self.tree.acls().get_shared(self.tree.get(path)?.acl);
        let acls = if changes.is_some() { Some((list(path), list(parent))) } else { None };
        if !self.tree.remove(path) {
            return Err(ErrorCode::NoNode.to_wire());
        }
        if let (Some(changes), Some((acl, parent_acl))) = (changes, acls) {
            changes.push(Change { kind: ChangeKind::Deleted, path: path.clone(), acl, parent_acl });
        }
        Ok(())
    }

    fn set_data(
        &mut self,
        header: &TxnHeader,
        path: &Path,
        data: Option<Bytes>,
        version: i32,
        changes: &mut Changes,
    ) -> Result<Response, i32> {
        let mut updated = None;
        self.tree.set_data(path, data, |znode| {
            znode.version = version;
            znode.mzxid = header.zxid;
            znode.mtime = header.time;
            updated = Some((znode.stat(), znode.acl));
        });
        let (mut stat, acl) = updated.ok_or(ErrorCode::NoNode.to_wire())?;

        if path.starts_with(path::QUOTA) {
            // Quota accounting replaces the data that a client writes to a stats znode.
            stat = self.tree.get(path).map_or(stat, Znode::stat);
        }

        if let Some(changes) = changes {
            let acl = self.tree.acls().get_shared(acl);
            changes.push(Change {
                kind: ChangeKind::DataChanged,
                path: path.clone(),
                acl,
                parent_acl: None,
            });
        }
        Ok(Response::Stat(stat))
    }

    fn set_acl(&mut self, path: &Path, acl: &[Acl], version: i32) -> Result<Response, i32> {
        self.tree.set_acl(path, acl, |znode| znode.aversion = version);
        let stat = self.tree.get(path).map(Znode::stat).ok_or(ErrorCode::NoNode.to_wire())?;
        Ok(Response::Stat(stat))
    }

    /// Closes a session and deletes its ephemerals. The transaction lists them, so that replay also
    /// deletes those that a fuzzy snapshot attributes to another session. Old logs have no list.
    fn close_session(
        &mut self,
        session: SessionId,
        zxid: Zxid,
        listed: &[Path],
        changes: &mut Changes,
    ) {
        self.sessions.remove(&session);
        for path in listed {
            // A missing znode was deleted by a later transaction that the snapshot includes.
            let _ = self.delete(zxid, path, changes);
        }
        let rest: Vec<Path> = self.tree.ephemerals_of(session).cloned().collect();
        for path in &rest {
            // Corrupt data may contain children of an ephemeral, or an ephemeral root. The children
            // are deleted with their parent and the root is kept, so errors are ignored.
            let _ = self.delete(zxid, path, changes);
        }
    }
}

fn multi_op_result(part: &Txn, done: Response) -> MultiResult {
    match (part, done) {
        (_, Response::Create { path }) => MultiResult::Create { path },
        (_, Response::Create2 { path, stat }) => MultiResult::Create2 { path, stat },
        (_, Response::Stat(stat)) => MultiResult::SetData { stat },
        (Txn::Check { .. }, _) => MultiResult::Check,
        (_, _) => MultiResult::Delete,
    }
}

/// Returns the results of a failed multi, with code 0 for the operations before the failing one.
fn failed_multi_results(parts: &[Txn]) -> Vec<MultiResult> {
    let mut before = ErrorCode::Ok;
    let mut results = Vec::with_capacity(parts.len());
    for part in parts {
        results.push(match part {
            Txn::Error(code) => {
                before = ErrorCode::RuntimeInconsistency;
                MultiResult::Error(*code)
            }
            _ => MultiResult::Error(before.to_wire()),
        });
    }
    results
}

/// Returns the value to keep in the tree. A slice keeps its whole allocation alive, so it is copied
/// unless it fills most of one; see [`COPY_OUT_MAX`].
fn value_to_store(data: &Bytes, is_in_multi: bool) -> Bytes {
    if is_in_multi || data.len() <= COPY_OUT_MAX {
        Bytes::copy_from_slice(data)
    } else {
        data.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{Epoch, WallMs, Xid};

    fn create(path: &str, ephemeral: bool) -> Txn {
        Txn::Create(CreateTxn {
            path: path.into(),
            data: None,
            acl: Vec::new(),
            kind: CreateKind::Create,
            ephemeral,
            parent_cversion: -1,
        })
    }

    fn set(path: &str) -> Txn {
        let data = Some(Bytes::from_static(b"x"));
        Txn::SetData { path: path.into(), data, version: 1, reconfig: false }
    }

    fn header(counter: u32) -> TxnHeader {
        let zxid = Zxid::new(Epoch(1), counter);
        TxnHeader { session: SessionId(7), cxid: Xid(0), zxid, time: WallMs(0) }
    }

    #[test]
    fn omitting_changes_affects_nothing_else() {
        let delete = Txn::Delete { path: "/a".into(), container: false };
        let end = Txn::CloseSession { paths: None };
        let txns = [create("/a", false), set("/a"), delete, create("/b", true), end];
        let (mut listing, mut omitting) = (Database::initial(), Database::initial());
        for (counter, txn) in (1..).zip(&txns) {
            let listed = listing.apply(&header(counter), txn);
            assert_eq!(listed.changes.len(), 1);
            let omitted = omitting.apply_with(&header(counter), txn, false);
            assert_eq!(omitted, Applied { changes: Vec::new(), ..listed });
            assert_eq!(omitting, listing);
        }
    }

    #[test]
    fn set_data_on_quota_stats_returns_the_recounted_length() {
        let stats = "/zookeeper/quota/a/zookeeper_stats";
        let mut database = Database::initial();
        let paths = ["/a", "/zookeeper/quota/a", "/zookeeper/quota/a/zookeeper_limits", stats];
        for (counter, path) in (1..).zip(paths) {
            assert_eq!(database.apply(&header(counter), &create(path, false)).error, 0);
        }
        let result = database.apply(&header(5), &set(stats)).result;
        let znode = database.tree.get(stats).expect("znode exists");
        assert_eq!(znode.data.as_deref(), Some(&b"count=1,bytes=0"[..]));
        assert_eq!(result, Response::Stat(znode.stat()));
    }

    #[test]
    fn deletes_nested_ephemerals_on_session_close() {
        let mut database = Database::initial();
        let txns = [
            Txn::CreateSession { timeout_ms: 4000 },
            create("/a", true),
            create("/a/b", true),
            Txn::CloseSession { paths: None },
        ];
        let before = database.tree.node_count();
        let mut changes = Vec::new();
        for (counter, txn) in (1..).zip(&txns) {
            changes = database.apply(&header(counter), txn).changes;
        }
        assert_eq!((changes.len(), &*changes[0].path), (1, "/a"));
        assert_eq!(database.tree.node_count(), before);
        assert!(database.sessions.is_empty() && database.tree.ephemerals().next().is_none());
    }
}
