//! Narrates client requests, replies and session events.

use zablab_core::client::CallId;
use zablab_core::recipes::{Notice, Verb};
use zablab_core::wire::client::Response;

use super::Telling;
use crate::names::{ClientId, Host};
use crate::op::ClientOp;
use crate::reel::beat::Beat;
use crate::reel::frame::{CallFrame, ClaimFrame};
use crate::reel::scene::Scene;
use crate::trace::What;

/// The maximum number of characters of a value in a sentence.
const VALUE_MAX: usize = 40;

pub(super) fn telling(scene: &Scene<'_>, id: ClientId, what: &What) -> Telling {
    let host = Host::Client(id);
    match what {
        What::ClientActed { op } if let ClientOp::Recipe(wish) = &**op => {
            Beat::new("client.wants", host)
                .text("wish", wish_text(wish.verb.name(), &wish.path))
                .into()
        }
        What::ClientCalled { call, op } => {
            let path = path_of(scene, id, *call);
            let beat = match unmet(scene, id) {
                Some(claim) if path.is_some_and(|path| path.starts_with(&claim.path)) => {
                    let wish = wish_text(claim.verb, &claim.path);
                    Beat::new("client.asks.for", host).text("wish", wish)
                }
                // The request is queued until the session is established.
                _ if scene.clients.get(&id).is_some_and(|client| client.session.is_none()) => {
                    Beat::new("client.asks.later", host)
                }
                _ => Beat::new("client.asks", host),
            };
            beat.op(op.to_wire(), path).into()
        }
        What::ClientReturned { call, outcome } => match &outcome.result {
            Ok(Response::Data { data: Some(data), .. }) => {
                let value: String = String::from_utf8_lossy(data).chars().take(VALUE_MAX).collect();
                let beat = Beat::new("client.value", host).text("value", value);
                beat.text("path", path_of(scene, id, *call).unwrap_or_default().to_owned()).into()
            }
            Ok(Response::Multi(_)) if outcome.code() != 0 => {
                let error = call_of(scene, id, *call).and_then(|call| call.result.clone());
                Beat::new("client.multi.failed", host)
                    .text("error", error.unwrap_or_default())
                    .into()
            }
            // All requests have returned, but the recipe may still be waiting.
            Ok(_) if scene.clients.get(&id).is_some_and(|client| client.pending.is_empty()) => {
                match unmet(scene, id) {
                    Some(claim) => {
                        let tells = match is_in_line(claim) {
                            true => "client.waits.in.line",
                            false => "client.waits",
                        };
                        Beat::new(tells, host).text("path", claim.path.clone()).into()
                    }
                    None => Telling::Plain,
                }
            }
            _ => Telling::Plain,
        },
        What::RecipeTold { path, notice: Notice::Held { fence } }
            if let Some(claim) = claim_of(scene, id, path)
                && is_in_line(claim) =>
        {
            let number = fence.to_string();
            let beat = Beat::new("client.holds.first.in.line", host).text("path", path.to_string());
            beat.text("number", number).into()
        }
        What::ClientConnected { server, .. } => {
            Beat::new("client.connected", host).server("server", *server).into()
        }
        What::ClientDisconnected if !scene.was_connected(id) => Telling::Aside,
        What::MessageSent { .. }
        | What::MessageDelivered { .. }
        | What::ConnectionOpened { .. }
        | What::ConnectionClosed { .. } => Telling::Silent,
        What::MessageLost { .. } => Telling::Aside,
        _ => Telling::Plain,
    }
}

/// Returns a recipe resource that the client is still waiting for.
fn unmet<'a>(scene: &'a Scene<'_>, id: ClientId) -> Option<&'a ClaimFrame> {
    scene.clients.get(&id)?.claims.iter().find(|claim| !claim.held)
}

fn claim_of<'a>(scene: &'a Scene<'_>, id: ClientId, path: &str) -> Option<&'a ClaimFrame> {
    scene.clients.get(&id)?.claims.iter().find(|claim| claim.path == path)
}

/// Returns true if the resource goes to the client with the lowest sequence number.
fn is_in_line(claim: &ClaimFrame) -> bool {
    claim.verb == Verb::Lock.name()
}

/// Formats a recipe request in script syntax.
fn wish_text(verb: &str, path: &str) -> String {
    format!("{verb} {path}")
}

fn path_of<'a>(scene: &'a Scene<'_>, id: ClientId, call: CallId) -> Option<&'a str> {
    call_of(scene, id, call)?.path.as_deref()
}

fn call_of<'a>(scene: &'a Scene<'_>, id: ClientId, call: CallId) -> Option<&'a CallFrame> {
    let client = scene.clients.get(&id)?;
    let is_it = |one: &&CallFrame| one.call == call.0.to_string();
    client.pending.iter().chain(&client.done).find(is_it)
}
