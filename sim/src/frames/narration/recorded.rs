//! Narrates the faults that hit the real clients and processes of a recording.

use zablab_core::client::SessionState;
use zablab_core::trace::Event;
use zablab_core::types::SessionId;
use zablab_core::wire::client::OpCode;

use super::Choice::{self, About, Omitted, Summary};
use crate::frames::sentence::{Operation, Sentence as S};
use crate::frames::step_context::StepContext;
use crate::simulation::client::{Call, Client};
use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host, LinkId, Side};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// Returns the narration of an event, if it differs from that in a simulated run.
pub(super) fn narrate(scene: &StepContext<'_>, event: &TraceEvent) -> Option<Choice> {
    let world = scene.world;
    if !world.is_following() {
        return None;
    }
    let expired = world.real_clients()?.expired_by_fault;

    match &event.what {
        EventKind::FaultInjected(fault) => match *fault {
            Fault::Drop { lane, .. } => lost_message(world, lane),
            Fault::Reset { link } => {
                let (host, _, server) = client_of_link(world, link)?;
                Some(About(host, S::RealDisconnect { server }))
            }
            _ => None,
        },
        EventKind::Core(event) => injected_expiry(world, event, expired?),
        EventKind::Stopped { exit_code: Some(code), .. } => {
            Some(Summary(S::Exited { code: code.to_string() }))
        }
        // The session itself lives on until it expires.
        EventKind::ClientClosed
            if let Some(Host::Client(id)) = event.host
                && world.client(id)?.state() == Some(SessionState::AuthFailed) =>
        {
            Some(Summary(S::RealAuthFailed))
        }
        _ => None,
    }
}

/// Narrates the loss of a client's latest request, or of the reply to its oldest one.
fn lost_message(world: &World, lane: HalfConnectionId) -> Option<Choice> {
    let (host, client, server) = client_of_link(world, lane.link)?;
    let mut calls = client.pending_calls();
    let sentence = match lane.to {
        Side::Opener => S::RealReplyLost { op: operation(calls.next()?), server },
        Side::Acceptor => S::RealRequestLost { op: operation(calls.last()?), server },
    };
    Some(About(host, sentence))
}

fn operation(call: &Call) -> Operation {
    Operation(call.request.op().to_wire(), call.request.path().map(|path| path.to_string()))
}

/// Narrates an event of the fault that expires a session. The fault sends its requests in the
/// name of that session, and they must not read as the client's own.
fn injected_expiry(world: &World, event: &Event, expired: SessionId) -> Option<Choice> {
    match *event {
        Event::Requested { session, op, .. }
            if session == expired && op == OpCode::CloseSession.to_wire() =>
        {
            Some(Summary(match world.committed().owner(session) {
                Some(id) => S::RealExpiry { client: Host::Client(id) },
                None => S::RealExpiryUnowned,
            }))
        }
        Event::SessionAttached { session, .. } | Event::Replied { session, .. }
            if session == expired =>
        {
            Some(Omitted)
        }
        _ => None,
    }
}

/// Returns the client of a connection, with its host and its server.
fn client_of_link(world: &World, link: LinkId) -> Option<(Host, &Client, Host)> {
    let link = world.net().link(link)?;
    let host @ Host::Client(id) = link.opener.host else { return None };
    Some((host, world.client(id)?, link.acceptor.host))
}
