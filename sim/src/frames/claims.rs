//! Compares a client's locks, leases and registrations with the committed tree.

use zablab_core::recipes::Verb;
use zablab_core::types::{Path, SessionId, Zxid};
use zablab_core::wire::client::Response;

use super::frame::{ClaimFrame, Resource};
use super::znodes::{owning_client, sequence_number};
use crate::simulation::client::{Client, RecipeClaim};
use crate::simulation::world::World;
use crate::simulation::world::claims::{ClaimZnode, Tenure, tenure};

impl Resource {
    fn of(verb: Verb) -> Resource {
        match verb {
            Verb::HerdLock
            | Verb::HerdUnlock
            | Verb::Lock
            | Verb::Unlock
            | Verb::ReadLock
            | Verb::ReadUnlock
            | Verb::WriteLock
            | Verb::WriteUnlock => Resource::Lock,
            Verb::Acquire => Resource::Lease,
            Verb::Run => Resource::Master,
            Verb::Register => Resource::Registration,
            _ => Resource::Other,
        }
    }
}

/// Returns `None` if the client has released the resource and only the reply is outstanding.
pub(super) fn claim_frame(
    world: &World,
    client: &Client,
    session: Option<SessionId>,
    (recipe, RecipeClaim { verb, held }): (&Path, RecipeClaim),
) -> Option<ClaimFrame> {
    let mut frame = ClaimFrame {
        verb: verb.name(),
        resource: Resource::of(verb),
        path: recipe.to_string(),
        held,
        znode: None,
        token: None,
        position: None,
        waits_for: None,
        lost: false,
    };
    let (Some(shape), Some(session)) = (ClaimZnode::from_verb(verb), session) else {
        return Some(frame);
    };
    let tree = &world.committed().database.tree;
    let Some(own) = tree.ephemerals_of(session).find(|own| shape.matches(recipe, own)) else {
        if held {
            match tenure(world, client, session, shape, recipe) {
                Tenure::Released => return None,
                Tenure::Held => return Some(frame),
                Tenure::Lost => frame.lost = true,
            }
            (frame.znode, frame.token) = last_created(client, shape, recipe).unzip();
        } else if matches!(shape, ClaimZnode::Single) {
            frame.waits_for = tree.get(recipe).and_then(|holder| owning_client(world, holder));
        }
        return Some(frame);
    };
    frame.znode = Some(own.to_string());
    frame.token = tree.get(own).map(|znode| znode.czxid);
    if let (ClaimZnode::Sequential { blockers, .. }, Some(number)) = (shape, sequence_number(own)) {
        let is_ahead = |name: &&str| sequence_number(name).is_some_and(|other| other < number);
        let ahead = || tree.children(recipe).filter(is_ahead);
        frame.position = Some(ahead().count() as u32);
        let blocking = ahead().filter(|name| blockers.iter().any(|kind| name.contains(kind)));
        let nearest = if held { None } else { blocking.max_by_key(|name| sequence_number(name)) };
        let nearest = nearest.map(|name| format!("{}/{name}", recipe.trim_end_matches('/')));
        frame.waits_for = nearest.and_then(|path| owning_client(world, tree.get(&path)?));
    }
    Some(frame)
}

/// Returns the path and czxid of the znode that the client last created for a claim.
fn last_created(client: &Client, shape: ClaimZnode, recipe: &str) -> Option<(String, Zxid)> {
    client.history().iter().rev().find_map(|call| match &call.returned.as_ref()?.1.result {
        Ok(Response::Create2 { path, stat }) if shape.matches(recipe, path) => {
            Some((path.to_string(), stat.czxid))
        }
        _ => None,
    })
}
