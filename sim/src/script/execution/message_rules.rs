//! Rules that hold or drop matching messages, including messages sent later.

use zablab_core::process::PortKind;
use zablab_core::sorted::SortedMap;
use zablab_core::wire::election::Notification;
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::QuorumPacket;

use crate::script::syntax::actions::{Action, ClientNames, direction_between};
use crate::script::syntax::args::MessageKind;
use crate::script::vocabulary::eq_ignoring_separators;
use crate::simulation::datagram::DatagramPayload;
use crate::simulation::fault::Fault;
use crate::simulation::ids::{ClientId, HalfConnectionId, Host, Side};
use crate::simulation::link::{InFlightSegment, Link, Segment};
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// The active rules for holding and dropping messages as they are sent.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct MessageRules {
    pub(super) hold: Vec<Rule>,
    pub(super) lose: Vec<Rule>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Rule {
    pub(super) from: Host,
    pub(super) to: Host,
    pub(super) kind: MessageKind,
}

impl MessageRules {
    /// Returns the hold and drop steps for the messages sent in `events`.
    pub(crate) fn triggered_steps(&mut self, world: &World, events: &[TraceEvent]) -> Vec<Step> {
        let mut steps = Vec::new();
        if self.hold.is_empty() && self.lose.is_empty() {
            return steps;
        }

        for event in events {
            let EventKind::MessageSent { lane, seq, .. } = event.what else { continue };
            let Some(link) = world.net().link(lane.link) else { continue };
            let Some(item) = link.in_flight(lane.to).find(|item| item.seq == seq) else { continue };
            if let Some(place) = self.lose.iter().position(|rule| rule.matches(link, lane.to, item))
            {
                self.lose.remove(place);
                steps.push(Step::from(Fault::Drop { lane, seq }));
            } else if !link.is_held(lane.to, seq)
                && self.hold.iter().any(|rule| rule.matches(link, lane.to, item))
            {
                steps.push(Step::from(Fault::Hold { lane, seq }));
            }
        }
        steps
    }

    /// Returns the actions that turn the rules `before` into these. A `drop` rule ends by itself.
    pub(crate) fn actions_since(&self, before: &MessageRules, names: &ClientNames) -> Vec<Action> {
        let direction = |rule: &Rule| direction_between(rule.from, rule.to, names);
        let mut actions = Vec::new();
        for rule in before.hold.iter().filter(|rule| !self.hold.contains(rule)) {
            actions.push(Action::Release(direction(rule)));
        }
        for rule in self.hold.iter().filter(|rule| !before.hold.contains(rule)) {
            actions.push(Action::Hold(direction(rule), rule.kind.clone()));
        }
        for rule in self.lose.iter().skip(before.lose.len()) {
            actions.push(Action::Drop(direction(rule), rule.kind.clone()));
        }
        actions
    }
}

/// Returns the action that names the message or connection of a hold, drop or release by its hosts
/// and its kind. Unlike ids, these carry over to another run.
pub(crate) fn message_action(
    step: &Step,
    world: &World,
    clients: &SortedMap<String, ClientId>,
) -> Option<Action> {
    let names: ClientNames = clients.iter().map(|(name, id)| (*id, name.clone())).collect();
    let direction = |lane: HalfConnectionId| {
        let link = world.net().link(lane.link)?;
        Some(direction_between(link.end(lane.to.other()).host, link.end(lane.to).host, &names))
    };
    let kind = |lane: HalfConnectionId, seq| {
        let link = world.net().link(lane.link)?;
        let message = link.in_flight(lane.to).find(|message| message.seq == seq)?;
        Some(if link.datagrams {
            MessageKind::Any
        } else {
            stream_message_kind(link.port, message)
        })
    };

    match step.fault()? {
        Fault::Hold { lane, seq } => Some(Action::Hold(direction(lane)?, kind(lane, seq)?)),
        Fault::Drop { lane, seq } => Some(Action::Drop(direction(lane)?, kind(lane, seq)?)),
        Fault::Release { lane } => Some(Action::Release(direction(lane)?)),
        _ => None,
    }
}

impl Rule {
    fn matches_direction(&self, link: &Link, to: Side) -> bool {
        link.end(to.other()).host == self.from && link.end(to).host == self.to
    }

    pub(crate) fn matches(&self, link: &Link, to: Side, item: &InFlightSegment) -> bool {
        let is_kind = if link.datagrams {
            datagram_matches(item, &self.kind)
        } else {
            stream_message_matches(link.port, item, &self.kind)
        };
        self.matches_direction(link, to) && is_kind
    }

    /// Returns all matching datagrams in flight, and the first matching message of each connection.
    /// Later messages on a connection are blocked by the first one.
    pub(super) fn all_in_flight(&self, world: &World) -> Vec<(HalfConnectionId, u64)> {
        let meant = world.net().half_connections().flat_map(|(lane, link)| {
            let items =
                link.in_flight(lane.to).filter(move |item| self.matches(link, lane.to, item));
            let most = if link.datagrams { usize::MAX } else { 1 };
            items.take(most).map(move |item| (lane, item.seq))
        });
        meant.collect()
    }

    /// Returns the first matching message in flight on each half-connection.
    pub(super) fn first_in_flight<'a>(
        &'a self,
        world: &'a World,
    ) -> impl Iterator<Item = (HalfConnectionId, u64)> + 'a {
        world.net().half_connections().filter_map(|(lane, link)| {
            let item = link.in_flight(lane.to).find(|item| self.matches(link, lane.to, item))?;
            Some((lane, item.seq))
        })
    }
}

/// Returns the kind of a message on a connection. [`MessageKind::Any`] if rules cannot name it.
fn stream_message_kind(port: PortKind, item: &InFlightSegment) -> MessageKind {
    let Segment::Message(parts) = &item.cargo else { return MessageKind::Any };
    let mut buffer = FrameBuffer::default();
    for part in parts.iter() {
        buffer.push(part.clone());
    }

    let kind = match port {
        PortKind::Election if matches!(Notification::decode(&mut buffer), Ok(Some(_))) => {
            Some(MessageKind::Notification)
        }
        PortKind::Quorum => {
            let packet = QuorumPacket::decode(&mut buffer).ok().flatten();
            packet.map(|it| MessageKind::Packet(format!("{:?}", it.kind).to_uppercase()))
        }
        PortKind::Election | PortKind::Client => None,
    };

    // Require the message to fill the buffer, so that a snapshot body does not match.
    match kind {
        Some(kind) if buffer.is_empty() => kind,
        _ => MessageKind::Any,
    }
}

fn stream_message_matches(port: PortKind, item: &InFlightSegment, kind: &MessageKind) -> bool {
    *kind == MessageKind::Any
        || match (kind, stream_message_kind(port, item)) {
            (MessageKind::Packet(name), MessageKind::Packet(found)) => {
                eq_ignoring_separators(&found, name)
            }
            (_, found) => *kind == found,
        }
}

fn datagram_matches(item: &InFlightSegment, kind: &MessageKind) -> bool {
    let name = match kind {
        MessageKind::Any => return true,
        MessageKind::Notification => "NOTIFICATION",
        MessageKind::Packet(name) | MessageKind::Datagram(name) => name,
    };
    let Segment::Message(parts) = &item.cargo else { return false };
    let content = parts.first().and_then(DatagramPayload::decode);
    content.is_some_and(|content| eq_ignoring_separators(content.name(), name))
}
