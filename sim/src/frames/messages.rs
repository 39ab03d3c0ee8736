//! Describes the messages that are in flight, and those that a step sent or ended.

use zablab_core::sorted::SortedSet;
use zablab_core::trace::Phase;

use super::frame::{MessageEnd, MessageFrame, MessageId, MessageOutcome};
use super::message_decoder::{describe, describe_datagram, read_data};
use super::tally_frame::TallyId;
use crate::simulation::ids::{HalfConnectionId, Host, Side};
use crate::simulation::link::{Link, Segment};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

pub(super) fn held_messages(world: &World) -> Vec<MessageId> {
    let mut ids = Vec::new();
    for (id, link) in world.net().links() {
        for to in [Side::Opener, Side::Acceptor] {
            if !link.has_held_messages(to) {
                continue;
            }
            let lane = HalfConnectionId { link: id, to };
            let waiting = link.in_flight(to).filter(|item| link.is_held(to, item.seq));
            let messages = waiting.filter(|item| matches!(item.cargo, Segment::Message(_)));
            ids.extend(messages.map(|item| MessageId::new(lane, item.seq)));
        }
    }
    ids
}

/// Returns true if any message is in flight, even a held one.
pub(crate) fn has_messages_in_flight(world: &World) -> bool {
    world.net().half_connections().any(|(lane, link)| {
        link.in_flight(lane.to).any(|item| matches!(item.cargo, Segment::Message(_)))
    })
}

pub(super) fn in_flight_messages(world: &World) -> Vec<MessageFrame> {
    let items = world.net().half_connections().flat_map(|(lane, link)| {
        link.in_flight(lane.to).filter_map(move |item| message_frame(world, link, lane, item.seq))
    });
    items.collect()
}

/// Returns the messages that a step sent, and those that it delivered or lost. Messages that were
/// both sent and ended in the step are omitted, except for datagrams that were dropped when sent.
pub(super) fn message_changes(
    world: &World,
    events: &[TraceEvent],
) -> (Vec<MessageFrame>, Vec<MessageEnd>) {
    let mut sent = Vec::new();
    let mut ended = Vec::new();
    let mut unseen = SortedSet::new();
    for event in events {
        match event.what {
            EventKind::MessageSent { lane, seq, .. } => {
                let link = world.net().link(lane.link);
                match link.and_then(|link| message_frame(world, link, lane, seq)) {
                    Some(flight) => sent.push(flight),
                    None => {
                        unseen.insert((lane, seq));
                    }
                }
            }
            EventKind::MessageDelivered { lane, seq, .. } => {
                ended.push((lane, seq, MessageOutcome::Delivered));
            }
            EventKind::MessageLost { lane, seq } => ended.push((lane, seq, MessageOutcome::Lost)),
            _ => {}
        }
    }
    ended.extend(world.refused_message.map(|(lane, seq)| (lane, seq, MessageOutcome::Lost)));
    let seen = ended.into_iter().filter(|(lane, seq, _)| !unseen.contains(&(*lane, *seq)));
    let end = |(lane, seq, how)| MessageEnd { id: MessageId::new(lane, seq), how };
    (sent, seen.map(end).collect())
}

/// Describes a message that is in flight or was dropped when sent. Returns `None` for control
/// segments and unknown messages.
fn message_frame(
    world: &World,
    link: &Link,
    lane: HalfConnectionId,
    seq: u64,
) -> Option<MessageFrame> {
    let item = link.in_flight(lane.to).find(|item| item.seq == seq);
    let parts = match item.map(|item| &item.cargo) {
        Some(Segment::Message(parts)) => parts.as_slice(),
        Some(_) => return None,
        None => std::slice::from_ref(world.dropped_datagram(lane, seq)?),
    };
    let described = match link.datagrams {
        true => describe_datagram(parts),
        false => describe(link.port, lane.to, seq, parts),
    };
    let to = link.end(lane.to).host;
    let value = match to {
        Host::Client(id) if described.kind == "reply" => world
            .client(id)
            .and_then(|client| read_data(parts, client.pending_calls().map(|call| &call.request))),
        _ => described.value,
    };
    let from = link.end(lane.to.other()).host;
    let is_sync_ack = described.kind == "ACK" && described.family == super::MessageCategory::Sync;
    let acknowledges = match from {
        Host::Server(sid) if is_sync_ack => world.view(sid).and_then(|view| match view.phase {
            Phase::Synchronization => Some("NEWLEADER".to_owned()),
            Phase::Broadcast => Some("UPTODATE".to_owned()),
            Phase::Election | Phase::Discovery => None,
        }),
        _ => None,
    };
    Some(MessageFrame {
        id: MessageId::new(lane, seq),
        lane,
        from,
        to,
        family: described.family,
        letters: described.letters,
        kind: described.kind,
        reply: described.reply,
        quiet: described.quiet,
        zxid: described.zxid,
        ballot: described.ballot,
        fields: described.fields,
        bytes: parts.iter().map(|part| part.len() as u64).sum(),
        vote: described.vote,
        path: described.path,
        value,
        acknowledges,
        state: described.state,
        resumes_session: described.resumes_session,
        paxos: described.paxos,
        tally: described.tally.filter(|tally| is_own_tally(*tally, from)),
    })
}

/// A reader repairs an acceptor with another process's ballot, and waits for no quorum.
fn is_own_tally(tally: TallyId, sender: Host) -> bool {
    match tally {
        TallyId::PaxosAcceptances(ballot) => Host::Server(ballot.proposer) == sender,
        _ => true,
    }
}
