//! Validates write requests and converts them into transactions.
//!
//! The leader validates against `prepared`, the state with all pending transactions applied. The
//! transaction contains the results, so replicas apply it without checks. A failed request becomes
//! an error transaction. The checks run in ZooKeeper's order, which client test suites depend on.
//! ACL evaluation is in [`super::acl`]. Source: ZooKeeper's `PrepRequestProcessor`.

use alloc::format;
use alloc::vec::Vec;
use bytes::Bytes;

use crate::config::FeatureFlags;
use crate::limits::AUTH_ACL_BYTES_MAX;
use crate::request::acl::{AclChecker, fix_up_acl};
use crate::request::reconfig::{EnsembleState, config_znode_data, next_ensemble};
use crate::tree::acl_cache::{ADMIN, CREATE, DELETE, READ, WRITE};
use crate::tree::{Database, Owner, QuotaViolation, Znode, path};
use crate::txn::{Acl, CreateKind, CreateTxn, Id, Txn, TxnHeader};
use crate::types::Path;
use crate::wire::client::{
    CheckVersionRequest, CreateMode, CreateRequest, CreateTtlRequest, DeleteRequest, ErrorCode,
    MultiOp, ReconfigRequest, Request, SetAclRequest, SetDataRequest,
};

/// The client's identities and the transaction header for a write being prepared.
#[derive(Clone, Copy, Debug)]
pub struct PrepContext<'a> {
    /// The transaction header: session, cxid, zxid and time.
    pub header: TxnHeader,
    /// The identities of the connection.
    pub auth: &'a [Id],
    /// The server's request processing settings.
    pub features: FeatureFlags,
    /// Whether the request comes from a local session.
    pub is_local: bool,
    /// The ensemble's membership, or `None` on a standalone server.
    pub members: Option<EnsembleState<'a>>,
}

/// The arguments of [`prep`] that every operation needs.
struct Prep<'a> {
    context: &'a PrepContext<'a>,
    prepared: &'a Database,
    quota_violations: &'a mut Vec<QuotaViolation>,
}

/// Converts a write request into a transaction that will be applied to the state `prepared`.
///
/// Exceeded quotas, both soft and hard, are appended to `quota_violations`.
///
/// Non-write requests, and `check` outside a multi, fail with [`ErrorCode::Unimplemented`].
pub fn prep(
    request: &Request,
    context: &PrepContext<'_>,
    prepared: &Database,
    quota_violations: &mut Vec<QuotaViolation>,
) -> Txn {
    let mut prep = Prep { context, prepared, quota_violations };
    let made = match request {
        Request::CreateSession { timeout_ms } => Ok(Txn::CreateSession { timeout_ms: *timeout_ms }),
        Request::CloseSession => Ok(close_session(context, prepared)),
        Request::Create(create) => prep.create(create, CreateKind::Create),
        Request::Create2(create) => prep.create(create, CreateKind::Create2),
        Request::Delete(delete) => prep.delete(delete),
        Request::SetData(set) => prep.set_data(set),
        Request::SetAcl(set) => prep.set_acl(set),
        Request::DeleteContainer { path } => prep_delete_container(path, prepared),
        Request::CreateContainer(create) => prep.create(create, CreateKind::Container),
        Request::CreateTtl(CreateTtlRequest { create, ttl_ms }) => {
            prep.create(create, CreateKind::Ttl(*ttl_ms))
        }
        Request::Multi(ops) => Ok(prep.multi(ops)),
        Request::Reconfig(reconfig) => prep.reconfig(reconfig),
        // ZooKeeper 3.8.0 logs a standalone check in a form that it cannot read on restart.
        Request::Check(_)
        | Request::Exists { .. }
        | Request::GetData { .. }
        | Request::GetAcl { .. }
        | Request::GetChildren { .. }
        | Request::GetChildren2 { .. }
        | Request::MultiRead(_)
        | Request::GetEphemerals { .. }
        | Request::GetAllChildrenNumber { .. }
        | Request::WhoAmI
        | Request::Auth(_)
        | Request::AddWatch { .. }
        | Request::CheckWatches { .. }
        | Request::RemoveWatches { .. }
        | Request::Sync { .. }
        | Request::Ping
        | Request::SetWatches(_)
        | Request::SetWatches2(_) => Err(ErrorCode::Unimplemented),
    };
    made.unwrap_or_else(error_txn)
}

impl Prep<'_> {
    fn multi(&mut self, ops: &[MultiOp]) -> Txn {
        let mut attempt = self.prepared.clone(); // later operations see earlier ones
        let mut parts = Vec::with_capacity(ops.len());
        let mut failed = false;
        let mut lists_len = 0;

        for op in ops {
            if failed {
                parts.push(error_txn(ErrorCode::RuntimeInconsistency));
                continue;
            }

            let mut prep =
                Prep { prepared: &attempt, quota_violations: self.quota_violations, ..*self };
            let part = prep.multi_op(op).and_then(|part| {
                lists_len += acl_size_increase(op, &part);
                if lists_len > AUTH_ACL_BYTES_MAX { Err(ErrorCode::InvalidAcl) } else { Ok(part) }
            });
            let part = match part {
                Ok(part) => {
                    attempt.apply_with(&self.context.header, &part, false);
                    part
                }
                Err(code) => {
                    failed = true;
                    error_txn(code)
                }
            };
            parts.push(part);
        }
        Txn::Multi(parts)
    }

    fn multi_op(&mut self, op: &MultiOp) -> Result<Txn, ErrorCode> {
        match op {
            MultiOp::Create(create) => self.create(create, CreateKind::Create),
            MultiOp::Create2(create) => self.create(create, CreateKind::Create2),
            MultiOp::Delete(delete) => self.delete(delete),
            MultiOp::SetData(set) => self.set_data(set),
            MultiOp::Check(check) => self.check(check),
            MultiOp::CreateContainer(create) => self.create(create, CreateKind::Container),
            MultiOp::CreateTtl(CreateTtlRequest { create, ttl_ms }) => {
                self.create(create, CreateKind::Ttl(*ttl_ms))
            }
        }
    }

    fn create(&mut self, request: &CreateRequest, kind: CreateKind) -> Result<Txn, ErrorCode> {
        let mode = create_mode(request.flags, kind, self.context.features)?;
        if self.context.is_local && mode.is_ephemeral() {
            return Err(ErrorCode::SessionExpired);
        }
        self.check_session()?;

        let (parent, _) = request.path.rsplit_once('/').ok_or(ErrorCode::BadArguments)?;
        if request.path.contains('\0') {
            return Err(ErrorCode::BadArguments);
        }
        let acl = fix_up_acl(&request.acl, self.context.auth, self.context.features)?;
        let parent = find(self.prepared, parent)?;
        self.check_acl(parent, CREATE)?;

        let path = if mode.is_sequential() {
            sequential_path(&request.path, parent.cversion)
        } else {
            request.path.clone()
        };
        if !path::is_valid(&path) {
            return Err(ErrorCode::BadArguments);
        }
        if self.prepared.tree.get(&path).is_some() {
            return Err(ErrorCode::NodeExists);
        }
        if matches!(parent.owner(), Owner::Session(_)) {
            return Err(ErrorCode::NoChildrenForEphemerals);
        }

        self.check_quota_change(&path, request.data.as_deref())?;
        let bytes = request.data.as_ref().map_or(0, Bytes::len) as i64;
        self.check_quota(&path, (1, bytes))?;
        Ok(Txn::Create(CreateTxn {
            path,
            data: request.data.clone(),
            acl,
            kind,
            // Containers and TTL znodes cannot be ephemeral: the opcode overrides the flag.
            ephemeral: mode.is_ephemeral()
                && matches!(kind, CreateKind::Create | CreateKind::Create2),
            parent_cversion: parent.cversion.wrapping_add(1),
        }))
    }

    fn delete(&self, request: &DeleteRequest) -> Result<Txn, ErrorCode> {
        self.check_session()?;
        let path = &request.path;
        let (parent, _) = path.rsplit_once('/').ok_or(ErrorCode::BadArguments)?;
        if path.contains('\0') || path::is_special(path) {
            return Err(ErrorCode::BadArguments);
        }

        self.check_acl(find(self.prepared, parent)?, DELETE)?;
        let znode = find(self.prepared, path)?;
        self.check_quota_change(path, None)?;
        next_version(znode.version, request.version)?;
        if znode.children > 0 {
            return Err(ErrorCode::NotEmpty);
        }
        Ok(Txn::Delete { path: path.clone(), container: false })
    }

    fn set_data(&mut self, request: &SetDataRequest) -> Result<Txn, ErrorCode> {
        self.check_session()?;
        let znode = find_valid(self.prepared, &request.path)?;
        self.check_acl(znode, WRITE)?;
        self.check_quota_change(&request.path, request.data.as_deref())?;

        let bytes = request.data.as_ref().map_or(0, Bytes::len) as i64 - znode.data_len() as i64;
        self.check_quota(&request.path, (0, bytes))?;
        let version = next_version(znode.version, request.version)?;
        Ok(Txn::SetData {
            path: request.path.clone(),
            data: request.data.clone(),
            version,
            reconfig: false,
        })
    }

    /// Prepares a reconfig. As in ZooKeeper, the config znode's version is always set to -1.
    fn reconfig(&self, request: &ReconfigRequest) -> Result<Txn, ErrorCode> {
        let PrepContext { header, features, members, .. } = *self.context;
        let next = next_ensemble(request, header.zxid, features, members)?;
        self.check_acl(find(self.prepared, path::CONFIG)?, WRITE)?;
        let data = Some(config_znode_data(&next));
        Ok(Txn::SetData { path: path::CONFIG.into(), data, version: -1, reconfig: true })
    }

    fn set_acl(&self, request: &SetAclRequest) -> Result<Txn, ErrorCode> {
        self.check_session()?;
        if !path::is_valid(&request.path) {
            return Err(ErrorCode::BadArguments);
        }
        let acl = fix_up_acl(&request.acl, self.context.auth, self.context.features)?;
        let znode = find(self.prepared, &request.path)?;
        self.check_acl(znode, ADMIN)?;
        self.check_quota_change(&request.path, None)?;
        let version = next_version(znode.aversion, request.version)?;
        Ok(Txn::SetAcl { path: request.path.clone(), acl, version })
    }

    fn check(&self, request: &CheckVersionRequest) -> Result<Txn, ErrorCode> {
        self.check_session()?;
        let znode = find_valid(self.prepared, &request.path)?;
        self.check_acl(znode, READ)?;
        // ZooKeeper stores the incremented version, although a check changes nothing.
        let version = next_version(znode.version, request.version)?;
        Ok(Txn::Check { path: request.path.clone(), version })
    }

    /// Checks that adding `count` znodes and `bytes` bytes stays within the subtree's hard quota,
    /// and records every exceeded quota.
    fn check_quota(&mut self, path: &str, (count, bytes): (i64, i64)) -> Result<(), ErrorCode> {
        if !self.context.features.enforce_quota {
            return Ok(());
        }
        for exceeded in self.prepared.tree.check_quota(path, count, bytes) {
            let is_refused = exceeded.hard;
            self.quota_violations.push(exceeded);
            if is_refused {
                return Err(ErrorCode::QuotaExceeded);
            }
        }
        Ok(())
    }

    /// Checks that a write of `data` to `path`, if that changes an enforced quota, has ADMIN where
    /// the quota applies. The quota's own znodes are open to every client, and so would otherwise
    /// let one block the writes to znodes that it cannot touch. ZooKeeper has no such check.
    fn check_quota_change(&self, path: &str, data: Option<&[u8]>) -> Result<(), ErrorCode> {
        let FeatureFlags { enforce_quota, has_open_quotas, .. } = self.context.features;
        if !enforce_quota || has_open_quotas {
            return Ok(());
        }
        let affected = self.prepared.tree.affected_by_quota_write(path, data);
        affected.into_iter().try_for_each(|znode| self.check_acl(znode, ADMIN))
    }

    /// Rejects writes from a session that is being closed, so that no ephemeral can outlive it.
    fn check_session(&self) -> Result<(), ErrorCode> {
        if !self.context.is_local
            && !self.prepared.sessions.contains_key(&self.context.header.session)
        {
            return Err(ErrorCode::SessionExpired);
        }
        Ok(())
    }

    /// Checks that the connection has one of `perms` on the znode.
    fn check_acl(&self, znode: &Znode, perms: i32) -> Result<(), ErrorCode> {
        let PrepContext { auth, features, .. } = *self.context;
        AclChecker { auth, features }.check(&self.prepared.tree, znode, perms)
    }
}

fn error_txn(code: ErrorCode) -> Txn {
    Txn::Error(code.to_wire())
}

/// Builds a closeSession transaction that lists the session's ephemerals, including uncommitted
/// ones.
fn close_session(context: &PrepContext<'_>, prepared: &Database) -> Txn {
    let ephemerals = prepared.tree.ephemerals_of(context.header.session);
    Txn::CloseSession { paths: Some(ephemerals.cloned().collect()) }
}

/// Returns how many bytes longer the stored ACL is than the ACL in the request.
fn acl_size_increase(op: &MultiOp, part: &Txn) -> usize {
    let (MultiOp::Create(sent)
    | MultiOp::Create2(sent)
    | MultiOp::CreateContainer(sent)
    | MultiOp::CreateTtl(CreateTtlRequest { create: sent, .. })) = op
    else {
        return 0;
    };
    let Txn::Create(made) = part else { return 0 };
    Acl::list_len(&made.acl).saturating_sub(Acl::list_len(&sent.acl))
}

/// Decodes the create flags and checks that they are valid for the operation.
///
/// ZooKeeper accepts a createTTL with non-TTL flags and then crashes.
fn create_mode(
    flags: i32,
    kind: CreateKind,
    features: FeatureFlags,
) -> Result<CreateMode, ErrorCode> {
    let mode = CreateMode::from_wire(flags).ok_or(ErrorCode::BadArguments)?;
    if (mode.is_ttl() || matches!(kind, CreateKind::Ttl(_))) && !features.extended_types {
        return Err(ErrorCode::Unimplemented);
    }
    let fits = match kind {
        CreateKind::Ttl(ms) => mode.is_ttl() && Owner::Ttl(ms).encode().is_some(),
        CreateKind::Create | CreateKind::Create2 | CreateKind::Container => !mode.is_ttl(),
    };
    if fits { Ok(mode) } else { Err(ErrorCode::BadArguments) }
}

/// Appends the parent's cversion to the path, zero-padded to ten characters including any sign.
fn sequential_path(path: &str, cversion: i32) -> Path {
    format!("{path}{cversion:010}").into()
}

/// Prepares a deleteContainer. The leader issues this request itself, so no ACL is checked.
fn prep_delete_container(path: &Path, prepared: &Database) -> Result<Txn, ErrorCode> {
    let znode = find(prepared, path)?;
    if znode.children > 0 {
        return Err(ErrorCode::NotEmpty);
    }
    match znode.owner() {
        Owner::Container | Owner::Ttl(_) => Ok(Txn::Delete { path: path.clone(), container: true }),
        Owner::Persistent | Owner::Session(_) => Err(ErrorCode::BadVersion),
    }
}

fn find<'a>(prepared: &'a Database, path: &str) -> Result<&'a Znode, ErrorCode> {
    prepared.tree.get(path).ok_or(ErrorCode::NoNode)
}

fn find_valid<'a>(prepared: &'a Database, path: &str) -> Result<&'a Znode, ErrorCode> {
    if !path::is_valid(path) {
        return Err(ErrorCode::BadArguments);
    }
    find(prepared, path)
}

/// Returns the incremented version if `expected` is the current version or -1.
fn next_version(current: i32, expected: i32) -> Result<i32, ErrorCode> {
    if expected != -1 && expected != current {
        return Err(ErrorCode::BadVersion);
    }
    // A version of -1 would make the next conditional write unconditional (ZOOKEEPER-4743).
    Ok(if current == -2 { 0 } else { current.wrapping_add(1) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_wraps_around_but_skips_minus_one() {
        let next = [0, i32::MAX, -3, -2, -1].map(|version| next_version(version, version));
        assert_eq!(next, [1, i32::MIN, -2, 0, 0].map(Ok));
    }
}
