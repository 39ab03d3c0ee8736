//! Invariant K12: a request passes the permission check exactly if the ACL permits it.
//!
//! Checked at the end of the run over all client calls. An ACL is identified by its znode and the
//! transaction that set it. Every server must enforce the latest ACL, including after restarts and
//! snapshots. The expected result comes from `oracle`; the core only computes digests and expands
//! the `auth` scheme. Znodes whose ACL history is uncertain (after a connection loss, a multi or a
//! session's end) are skipped. See ZOOKEEPER-3306 and ZOOKEEPER-4689.

use zablab_core::client::{CallError, CallId};
use zablab_core::config::FeatureFlags;
use zablab_core::request::acl::{authenticate, fix_up_acl};
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::tree::acl_cache::{ADMIN, CREATE, DELETE, READ, WRITE};
use zablab_core::tree::path;
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{
    CreateMode, CreateTtlRequest, ErrorCode, MultiOp, Request, Response,
};

use super::{Invariant, ViolationLog, oracle};
use crate::simulation::client::Call;
use crate::simulation::ids::ClientId;
use crate::simulation::sim_config::client_address;

/// The ACLs of each znode, keyed by the zxid that set them. `None` marks a deletion.
#[derive(Default)]
struct AclHistory {
    by_path: SortedMap<Path, SortedMap<Zxid, Option<Vec<Acl>>>>,
    unknown: SortedSet<Path>,
}

impl AclHistory {
    /// Returns a znode's ACL as of `zxid`, if it is known.
    fn at(&self, path: &str, zxid: Zxid) -> Option<&[Acl]> {
        if self.unknown.contains(path) {
            return None;
        }
        let (_, list) = self.by_path.get(path)?.range(..=zxid).next_back()?;
        list.as_deref()
    }
}

/// The lower and upper bounds of a client's set of identities.
#[derive(Clone, Default)]
struct Identities {
    certain: Vec<Id>,
    possible: Vec<Id>,
}

/// Checks K12 at the end of the run. The results of the `misanswered` calls are not their own.
pub(super) fn check_at_end<'a>(
    clients: impl Iterator<Item = (ClientId, &'a [Call])>,
    misanswered: &SortedSet<CallId>,
    report: &mut ViolationLog,
) {
    let clients: Vec<ClientCalls> =
        clients.map(|(id, calls)| ClientCalls::new(id, calls)).collect();
    let mut acls = AclHistory::default();
    for caller in &clients {
        for call in caller.calls {
            if misanswered.contains(&call.id) {
                caller.record_acl_changes(&Call { returned: None, ..call.clone() }, &mut acls);
            } else {
                caller.record_acl_changes(call, &mut acls);
            }
        }
    }
    for caller in &clients {
        for call in caller.calls.iter().filter(|call| !misanswered.contains(&call.id)) {
            caller.check_call(call, &acls, report);
        }
    }
}

/// A client's calls and the identities that it authenticated with.
struct ClientCalls<'a> {
    address: Id,
    calls: &'a [Call],
    credentials: Vec<(&'a Call, Vec<Id>)>,
}

impl ClientCalls<'_> {
    fn new(id: ClientId, calls: &[Call]) -> ClientCalls<'_> {
        let address = Id { scheme: "ip".into(), id: client_address(id).into() };
        ClientCalls {
            address,
            calls,
            credentials: calls.iter().filter_map(auth_identities).collect(),
        }
    }

    /// Records the ACL changes that a call made.
    fn record_acl_changes(&self, call: &Call, acls: &mut AclHistory) {
        let outcome = call.returned.as_ref().map(|(_, outcome)| outcome);
        let is_done = outcome.is_some_and(|outcome| outcome.result.is_ok());
        let is_refused = outcome.is_some_and(|outcome| is_rejected(&outcome.result));
        let zxid = if is_done { outcome.and_then(|outcome| outcome.zxid) } else { None };

        let mut set = |path: &Path, list: Option<Vec<Acl>>| match zxid {
            Some(zxid) => drop(acls.by_path.entry(path.clone()).or_default().insert(zxid, list)),
            None if is_refused => {}
            None => drop(acls.unknown.insert(path.clone())),
        };

        let fixed = |acl: &[Acl]| {
            let ids = self.identities(call);
            let is_certain = ids.certain.len() == ids.possible.len();
            if is_certain {
                fix_up_acl(acl, &ids.certain, FeatureFlags::default()).ok()
            } else {
                None
            }
        };

        match &call.request {
            Request::Create(create) | Request::Create2(create) => {
                let made = match outcome.map(|outcome| &outcome.result) {
                    Some(Ok(Response::Create { path } | Response::Create2 { path, .. })) => path,
                    _ => &create.path,
                };
                let mode = CreateMode::from_wire(create.flags);
                match fixed(&create.acl) {
                    // An ephemeral znode is deleted with its session, which no call records.
                    Some(list) if mode.is_some_and(|mode| !mode.is_ephemeral()) => {
                        set(made, Some(list));
                    }
                    Some(_) | None => drop(acls.unknown.insert(made.clone())),
                }
            }
            // The leader deletes container and TTL znodes, which no call records.
            Request::CreateContainer(create)
            | Request::CreateTtl(CreateTtlRequest { create, .. }) => {
                acls.unknown.insert(create.path.clone());
            }
            Request::SetAcl(change) => match fixed(&change.acl) {
                Some(list) => set(&change.path, Some(list)),
                None => drop(acls.unknown.insert(change.path.clone())),
            },
            Request::Delete(delete) => set(&delete.path, None),
            Request::Multi(ops) => {
                for op in ops {
                    if let MultiOp::Create(create) = op {
                        acls.unknown.insert(create.path.clone());
                    } else if let MultiOp::Delete(delete) = op {
                        acls.unknown.insert(delete.path.clone());
                    }
                }
            }
            _ => {}
        }
    }

    /// Checks that a call's result agrees with the ACL.
    fn check_call(&self, call: &Call, acls: &AclHistory, report: &mut ViolationLog) {
        let Some((_, outcome)) = &call.returned else { return };
        let Some(zxid) = outcome.zxid else { return };
        let is_done = outcome.result.is_ok();
        let no_auth = CallError::Refused { code: ErrorCode::NoAuth.to_wire() };
        if !is_done && outcome.result != Err(no_auth) {
            return;
        }

        let Some((path, perms, is_write)) = required_permission(&call.request) else { return };
        // A write's permission is checked against the ACL that preceded the write.
        let before = if is_write { Zxid(zxid.0.saturating_sub(1)) } else { zxid };
        let Some(list) = acls.at(path, before) else { return };

        let ids = self.identities(call);
        let auth = if is_done { &ids.possible } else { &ids.certain };
        let allows = oracle::is_permitted(list, auth, perms);
        if allows != is_done {
            let number = call.id.0;
            let verdict = if is_done { "accepted" } else { "rejected" };
            let says = if allows { "allows" } else { "does not allow" };
            let why =
                format!("call {number} was {verdict} at {zxid:?}, but the ACL of {path} {says} it");
            report.violation(Invariant::K12, [], why);
        }
    }

    /// Returns the client's identities at the time of this call.
    fn identities(&self, call: &Call) -> Identities {
        let mut ids = Identities::default();
        for (earlier, proved) in &self.credentials {
            if earlier.session != call.session {
                continue;
            }

            // Auth packets overtake requests that are queued while the client is disconnected.
            let late = call.returned.as_ref().is_some_and(|(end, _)| earlier.called > *end);
            // Accepted credentials apply to all later requests.
            let is_taken = earlier.returned.as_ref().is_some_and(|(_, done)| done.result.is_ok());
            if earlier.id < call.id && is_taken {
                ids.certain.extend(proved.iter().cloned());
            }
            if !late {
                ids.possible.extend(proved.iter().cloned());
            }
        }

        ids.certain.push(self.address.clone());
        ids.possible.push(self.address.clone());
        ids
    }
}

/// Returns the identities that an auth call adds, or `None` for other calls.
fn auth_identities(call: &Call) -> Option<(&Call, Vec<Id>)> {
    let features = FeatureFlags { accepts_hashed_passwords: true, ..FeatureFlags::default() };
    match &call.request {
        Request::Auth(auth) => Some((call, authenticate(auth, None, features)?)),
        _ => None,
    }
}

/// Returns the znode and permission that a request requires, and whether it is a write.
fn required_permission(request: &Request) -> Option<(&str, i32, bool)> {
    let parent = |path| path::split(path).map(|(parent, _)| path::to_external(parent));
    Some(match request {
        Request::Create(create) | Request::Create2(create) => (parent(&create.path)?, CREATE, true),
        Request::Delete(delete) => (parent(&delete.path)?, DELETE, true),
        Request::SetData(set) => (&set.path, WRITE, true),
        Request::SetAcl(set) => (&set.path, ADMIN, true),
        Request::GetAcl { path } => (path, READ | ADMIN, false),
        Request::GetData { path, .. }
        | Request::Exists { path, .. }
        | Request::GetChildren { path, .. }
        | Request::GetChildren2 { path, .. } => (path, READ, false),
        _ => return None,
    })
}

/// Returns true if a write was definitely not applied.
fn is_rejected(result: &Result<Response, CallError>) -> bool {
    !matches!(result, Ok(_) | Err(CallError::ConnectionLoss))
}
