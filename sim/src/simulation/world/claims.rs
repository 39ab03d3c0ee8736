//! Decides whether a client still has a lock that it has acquired, and tracks the locks that have
//! too many holders. None of this affects a run.

use zablab_core::client::SessionState;
use zablab_core::process::Process;
use zablab_core::recipes::Verb;
use zablab_core::tree::path;
use zablab_core::types::{MonoTime, Path, SessionId};
use zablab_core::wire::client::Request;

use super::World;
use crate::simulation::client::Client;
use crate::simulation::ids::ClientId;

/// The znode that represents a claim.
#[derive(Clone, Copy)]
pub(crate) enum ClaimZnode {
    /// The recipe's path itself.
    Single,
    /// A sequential child whose name contains `kind`. It waits for the nearest earlier sibling
    /// whose name contains one of `blockers`.
    Sequential { kind: &'static str, blockers: &'static [&'static str] },
}

impl ClaimZnode {
    pub(crate) fn from_verb(verb: Verb) -> Option<ClaimZnode> {
        let sequential = |kind, blockers| Some(ClaimZnode::Sequential { kind, blockers });
        match verb {
            Verb::HerdLock | Verb::Run => Some(ClaimZnode::Single),
            Verb::Lock => sequential("-lock-", &["-lock-"]),
            Verb::ReadLock => sequential("-read-", &["-write-"]),
            Verb::WriteLock => sequential("-write-", &["-read-", "-write-"]),
            // A semaphore waits for any holder, and a member never waits.
            Verb::Acquire => sequential("-lease-", &[]),
            Verb::Register => sequential("-member-", &[]),
            _ => None,
        }
    }

    pub(crate) fn matches(self, recipe: &str, znode: &str) -> bool {
        match self {
            ClaimZnode::Single => znode == recipe,
            ClaimZnode::Sequential { kind, .. } => path::split(znode)
                .is_some_and(|(at, name)| path::to_external(at) == recipe && name.contains(kind)),
        }
    }
}

/// What has become of a resource that a client has acquired.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tenure {
    Held,
    /// The client has released it, and only the reply is outstanding.
    Released,
    /// The client still believes that it holds it.
    Lost,
}

/// A lock that `holder` has acquired while `former` still believed that it held it.
#[derive(Clone, Debug)]
pub(crate) struct Overlap {
    pub(crate) path: Path,
    pub(crate) former: ClientId,
    /// The session in which `former` had acquired the lock.
    session: SessionId,
    pub(crate) holder: ClientId,
    pub(crate) at: MonoTime,
    pub(crate) ended: Option<MonoTime>,
    /// False if the former holder's znode was deleted by a request.
    pub(crate) has_expired: bool,
    /// The number of leases, if the lock is a semaphore.
    pub(crate) leases: Option<u32>,
}

impl Overlap {
    /// Returns true if both are about the same lost lock, whichever client has acquired it since.
    pub(crate) fn is_same_as(&self, other: &Overlap) -> bool {
        (&self.path, self.former, self.session) == (&other.path, other.former, other.session)
    }
}

/// A client that believes that it holds a lock.
struct Believer {
    id: ClientId,
    session: SessionId,
    verb: Verb,
    tenure: Tenure,
}

impl World {
    /// Called when a client has acquired the lock at `path`.
    pub(super) fn track_holders(&mut self, path: &Path) {
        for overlap in self.overlaps_at(path) {
            self.history.on_overlap(overlap);
        }
    }

    /// Called at the end of a step, in which a client may have given up a lock.
    pub(super) fn track_ended_overlaps(&mut self) {
        for index in 0..self.history.overlaps.len() {
            let past = &self.history.overlaps[index];
            if past.ended.is_none()
                && !self.overlaps_at(&past.path).iter().any(|it| it.is_same_as(past))
            {
                self.history.overlaps[index].ended = Some(self.now);
            }
        }
    }

    /// Returns true if a recipe is a lock, and the client has not tried to release it.
    pub(super) fn is_kept_lock(&self, id: ClientId, path: &Path, verb: Verb) -> bool {
        let Some((client, shape)) = self.client(id).zip(ClaimZnode::from_verb(verb)) else {
            return false;
        };
        verb != Verb::Register && !is_releasing(client, shape, path)
    }

    /// Returns the pairs of clients that now believe that they hold a lock which they cannot share.
    pub(crate) fn overlaps_at(&self, path: &Path) -> Vec<Overlap> {
        let believers = self.believers_in(path);
        let mut overlaps = Vec::new();
        for former in believers.iter().filter(|it| it.tenure == Tenure::Lost) {
            let lease_counts = self.client(former.id).map_or(&[][..], |it| &it.lease_counts);
            let leases = lease_counts.iter().find(|(own, _)| own == path).map(|(_, count)| *count);
            let conflicts = |other: &&Believer| match (former.verb, other.verb) {
                (Verb::ReadLock, Verb::ReadLock) => false,
                (Verb::Acquire, Verb::Acquire) => Some(believers.len() as u32) > leases,
                _ => true,
            };
            if let Some(holder) = believers.iter().filter(conflicts).rfind(|it| it.id != former.id)
            {
                let has_expired = self.committed.is_expired(former.session);
                overlaps.push(Overlap {
                    path: path.clone(),
                    former: former.id,
                    session: former.session,
                    holder: holder.id,
                    at: self.now,
                    ended: None,
                    has_expired,
                    leases,
                });
            }
        }
        overlaps
    }

    fn believers_in(&self, path: &Path) -> Vec<Believer> {
        let mut believers = Vec::new();
        for (id, client) in self.clients() {
            for (_, claim) in client.claims().filter(|(own, claim)| claim.held && *own == path) {
                let Some(shape) = ClaimZnode::from_verb(claim.verb) else { continue };
                let Some(session) = client.session().map(|it| it.view().session) else { continue };
                let tenure = tenure(self, client, session, shape, path);
                if tenure != Tenure::Released && self.is_kept_lock(id, path, claim.verb) {
                    believers.push(Believer { id, session, verb: claim.verb, tenure });
                }
            }
        }
        believers
    }
}

pub(crate) fn tenure(
    world: &World,
    client: &Client,
    session: SessionId,
    shape: ClaimZnode,
    recipe: &str,
) -> Tenure {
    let committed = world.committed();
    if committed.database.tree.ephemerals_of(session).any(|own| shape.matches(recipe, own)) {
        return Tenure::Held;
    }
    let is_open = committed.database.sessions.contains_key(&session);
    if is_releasing(client, shape, recipe) || (!is_open && !committed.is_expired(session)) {
        return Tenure::Released;
    }
    if is_outside_ensemble(world, client) { Tenure::Held } else { Tenure::Lost }
}

/// Returns true if the client's server is misconfigured, and so has a history of its own.
fn is_outside_ensemble(world: &World, client: &Client) -> bool {
    let Some(SessionState::Connected { server, .. }) = client.state() else { return false };
    client.server(server).is_some_and(|sid| world.checker().exclusion(sid).is_some())
}

/// Returns true if the client has tried to delete the claim's znode since it created it.
pub(super) fn is_releasing(client: &Client, shape: ClaimZnode, recipe: &str) -> bool {
    let last_is_delete = client.history().iter().rev().find_map(|call| match &call.request {
        Request::Delete(delete) if shape.matches(recipe, &delete.path) => Some(true),
        Request::Create(create) | Request::Create2(create)
            if shape.matches(recipe, &create.path) =>
        {
            Some(false)
        }
        _ => None,
    });
    last_is_delete == Some(true)
}
