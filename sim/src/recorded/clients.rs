//! Turns the recorded inputs of client connections into operations, one step for each message.

use zablab_core::process::Input;
use zablab_core::recording::RecordedInput;
use zablab_core::types::{ServerId, SessionId};

use super::follower::Follower;
use super::marker_phrase::RecordedPhrase;
use super::markers::{Marker, MarkerKind};
use super::stop::Stop;
use super::text::printable;
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::world::recorded::{ClientOperation, Operation};

fn run(follower: &mut Follower<'_>, operation: ClientOperation) -> Result<(), Stop> {
    follower.run(Operation::Client(operation))
}

/// Replays an input of a connection to a client port.
pub(super) fn replay_input(
    follower: &mut Follower<'_>,
    sid: ServerId,
    input: Input,
) -> Result<(), Stop> {
    let Input::Bytes { conn, mut chunk } = input else {
        return run(follower, ClientOperation::Input(sid, input));
    };
    while !chunk.is_empty()
        && let Some(clients) = follower.world().real_clients()
    {
        let piece = chunk.split_to(clients.frame_remainder((sid, conn), &chunk));
        follower.head.corrections.on_client_bytes(sid, piece.len());
        run(follower, ClientOperation::Send((sid, conn), piece.clone()))?;
        run(follower, ClientOperation::Input(sid, Input::Bytes { conn, chunk: piece }))?;
    }
    Ok(())
}

/// Delivers everything that the servers have sent to clients.
pub(super) fn after_operation(follower: &mut Follower<'_>) -> Result<(), Stop> {
    while let Some(operation) = follower.world().next_client_delivery() {
        run(follower, operation)?;
    }
    Ok(())
}

/// Replays the loss of a request or reply to an injected fault.
pub(super) fn replay_loss(
    follower: &mut Follower<'_>,
    sid: ServerId,
    loss: &RecordedInput,
) -> Result<(), Stop> {
    let (kind, conn) = match *loss {
        RecordedInput::LostRequest { conn, ref frame } => {
            run(follower, ClientOperation::Resend((sid, conn), frame.clone()))?;
            (MarkerKind::LoseRequest, conn)
        }
        RecordedInput::LostReply { conn, xid } => {
            run(follower, ClientOperation::ExpectLostReply((sid, conn), xid))?;
            (MarkerKind::LoseReply, conn)
        }
        _ => return Ok(()),
    };
    match follower.world().net().incoming_half(Host::Server(sid), conn) {
        Some(lane) if kind == MarkerKind::LoseRequest => {
            run(follower, ClientOperation::Lose(lane))?
        }
        Some(_) => {}
        // The client is not drawn, so no step shows the loss.
        None => follower.markers.push(Marker::new(kind, &follower.head.world)),
    }
    Ok(())
}

/// Replays the announcement of a mark, a session's name, or a fault that is aimed at a session.
pub(super) fn replay_action(follower: &mut Follower<'_>, line: &str) -> Result<(), Stop> {
    let (action, argument) = line.split_once(' ').unwrap_or((line, ""));
    let (id, text) = argument.split_once(' ').unwrap_or((argument, ""));
    let id = id.strip_prefix("0x").and_then(|id| u64::from_str_radix(id, 16).ok());

    let (kind, session) = match (action, id.map(|id| SessionId(id.cast_signed()))) {
        ("mark", _) => {
            let marker = Marker::new(MarkerKind::Mark, follower.world());
            follower.markers.push(Marker { text: printable(argument), ..marker });
            return Ok(());
        }
        ("phrase", _) => {
            if let Some(phrase) = RecordedPhrase::parse(argument) {
                follower.markers.add_phrase(phrase);
            }
            return Ok(());
        }
        ("heal", _) if argument.is_empty() => return end_isolation(follower),
        ("name", Some(session)) => {
            follower.markers.name_session(&follower.head.world, session, text);
            return run(follower, ClientOperation::KeepClients);
        }
        ("delay", Some(session)) => (MarkerKind::Delay, session),
        ("race", Some(session)) => (MarkerKind::Race, session),
        // A rule such as `expire 0x1 at create /a` has not fired yet.
        _ if !text.is_empty() => return Ok(()),
        ("disconnect", Some(session)) => {
            run(follower, ClientOperation::Disconnect(session))?;
            (MarkerKind::Disconnect, session)
        }
        ("expire", Some(session)) => {
            run(follower, ClientOperation::Expire(session))?;
            (MarkerKind::Expire, session)
        }
        ("isolate", Some(session)) => {
            isolate(follower, session)?;
            (MarkerKind::Isolate, session)
        }
        _ => return Ok(()),
    };

    let marker = Marker::for_session(kind, follower.world(), session);
    follower.markers.push(Marker { text: printable(text), ..marker });
    Ok(())
}

/// Partitions a session's client from all servers.
fn isolate(follower: &mut Follower<'_>, session: SessionId) -> Result<(), Stop> {
    let Some(a) = follower.world().committed().owner(session).map(Host::Client) else {
        return Ok(());
    };
    for b in follower.world().nodes().map(|(sid, _)| Host::Server(sid)).collect::<Vec<_>>() {
        follower.run(Operation::Fault(Fault::Partition { a, b }))?;
    }
    Ok(())
}

fn end_isolation(follower: &mut Follower<'_>) -> Result<(), Stop> {
    for (a, b) in follower.world().net().blocked_links().collect::<Vec<_>>() {
        if let Host::Client(_) = a {
            follower.run(Operation::Fault(Fault::Heal { a, b }))?;
        }
    }
    after_operation(follower)
}
