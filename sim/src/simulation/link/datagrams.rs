//! UDP-like datagrams, for protocols that do their own retransmission. Each datagram may be
//! silently lost, duplicated or reordered.
//!
//! The datagrams between two hosts share one link, so that they are identified like messages on a
//! connection. Each has its own entry in the event queue. Blocking a direction drops both new and
//! in-flight datagrams. Holding one datagram does not hold any other.

use bytes::Bytes;
use zablab_core::process::PortKind;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::types::MonoTime;

use super::{EndState, HalfConnection, InFlightSegment, Link, LinkEnd, Net, Segment};
use crate::simulation::event_queue::{EventQueue, Priority, QueueEntry, ScheduledStep};
use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host, LinkId, Side};

/// The scheduling state of one in-flight datagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
pub(super) struct DatagramSlot {
    held: bool,
    entry: Option<QueueEntry>,
}

/// A received datagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Datagram {
    /// The sender.
    pub from: Host,
    /// The receiver.
    pub to: Host,
    /// The payload.
    pub bytes: Bytes,
}

/// A record of a sent datagram.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub(crate) struct SentDatagram {
    /// The half-connection that carries the datagram.
    pub lane: HalfConnectionId,
    /// The datagram's sequence number on that half-connection.
    pub seq: u64,
    /// The sender.
    pub from: Host,
    /// The receiver.
    pub to: Host,
    /// The payload size in bytes.
    pub bytes: u64,
    /// The payload, if the datagram was dropped as soon as it was sent.
    pub lost: Option<Bytes>,
}

/// The state of all datagram channels.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub(super) struct DatagramChannels {
    /// The link for each pair of hosts.
    links: SortedMap<(Host, Host), LinkId>,
    touched: Vec<(HalfConnectionId, u64)>,
    posted: Vec<SentDatagram>,
    /// The directions in which every datagram is duplicated.
    duplicating_links: SortedSet<(Host, Host)>,
}

impl Net {
    /// Sends a datagram.
    pub(crate) fn send_datagram(&mut self, now: MonoTime, from: Host, to: Host, bytes: Bytes) {
        let lane = self.datagram_half_connection(from, to);
        if self.datagrams.duplicating_links.contains(&(from, to)) {
            self.enqueue_datagram(now, lane, bytes.clone());
        }
        self.enqueue_datagram(now, lane, bytes);
    }

    /// Returns the datagrams that were sent since the last call, in order.
    pub(crate) fn take_sent_datagrams(&mut self) -> Vec<SentDatagram> {
        std::mem::take(&mut self.datagrams.posted)
    }

    /// Applies the faults that affect only datagrams.
    pub(super) fn inject_on_datagrams(&mut self, now: MonoTime, fault: Fault) {
        match fault {
            Fault::Duplicate { lane, seq } => self.duplicate(now, lane, seq),
            Fault::DuplicateAll { from, to } => {
                _ = self.datagrams.duplicating_links.insert((from, to))
            }
            _ => {}
        }
    }

    /// Iterates over the directions in which every datagram is duplicated.
    pub fn duplicating_links(&self) -> impl Iterator<Item = (Host, Host)> {
        self.datagrams.duplicating_links.iter().copied()
    }

    /// Marks a datagram for rescheduling.
    pub(super) fn mark_datagram_dirty(&mut self, lane: HalfConnectionId, seq: u64) {
        self.datagrams.touched.push((lane, seq));
    }

    /// Returns true if the half-connection carries datagrams.
    pub(crate) fn carries_datagrams(&self, lane: HalfConnectionId) -> bool {
        self.link(lane.link).is_some_and(|link| link.datagrams)
    }

    /// Returns a datagram's entry in the event queue.
    pub(crate) fn scheduled_datagram(
        &self,
        lane: HalfConnectionId,
        seq: u64,
    ) -> Option<QueueEntry> {
        self.link(lane.link)?.half_connection(lane.to).datagram_slots.get(&seq)?.entry
    }

    /// Removes a datagram from the network and returns it for delivery.
    pub(crate) fn take_datagram(&mut self, lane: HalfConnectionId, seq: u64) -> Option<Datagram> {
        let link = self.links.get_mut(&lane.link).filter(|link| link.datagrams)?;
        let from = link.end(lane.to.other()).host;
        let to = link.end(lane.to).host;

        let half = link.half_connection_mut(lane.to);
        let place = half.items.iter().position(|item| item.seq == seq)?;
        let item = half.items.remove(place)?;
        self.datagrams.touched.push((lane, seq));
        match item.cargo {
            Segment::Message(parts) => {
                let bytes = parts.into_iter().next().unwrap_or_default();
                Some(Datagram { from, to, bytes })
            }
            Segment::Knock | Segment::Welcome | Segment::Closed => None,
        }
    }

    /// Sends a second copy of an in-flight datagram.
    fn duplicate(&mut self, now: MonoTime, lane: HalfConnectionId, seq: u64) {
        let link = self.links.get(&lane.link).filter(|link| link.datagrams);
        let item = link.and_then(|link| link.in_flight(lane.to).find(|item| item.seq == seq));
        if let Some(Segment::Message(parts)) = item.map(|item| &item.cargo) {
            let bytes = parts.first().cloned().unwrap_or_default();
            self.enqueue_datagram(now, lane, bytes);
        }
    }

    /// Drops an in-flight datagram.
    pub(super) fn drop_datagram(&mut self, lane: HalfConnectionId, seq: u64) {
        if self.take_datagram(lane, seq).is_some() {
            self.lost.push((lane, seq));
        }
    }

    /// Holds an in-flight datagram until it is released.
    pub(super) fn hold_datagram(&mut self, lane: HalfConnectionId, seq: u64) {
        let Some(link) = self.links.get_mut(&lane.link) else { return };
        if let Some(place) = link.half_connection_mut(lane.to).datagram_slots.get_mut(&seq) {
            place.held = true;
            self.datagrams.touched.push((lane, seq));
        }
    }

    /// Releases all held datagrams and turns off duplication.
    pub(super) fn heal_datagrams(&mut self) {
        self.datagrams.duplicating_links = SortedSet::new();
        for id in self.datagrams.links.values().copied().collect::<Vec<_>>() {
            for to in [Side::Opener, Side::Acceptor] {
                self.release_datagrams(HalfConnectionId { link: id, to });
            }
        }
    }

    /// Releases the held datagrams of one half-connection.
    pub(super) fn release_datagrams(&mut self, lane: HalfConnectionId) {
        let Some(link) = self.links.get_mut(&lane.link) else { return };
        for (seq, place) in &mut link.half_connection_mut(lane.to).datagram_slots {
            place.held = false;
            self.datagrams.touched.push((lane, *seq));
        }
    }

    /// Drops all datagrams in flight from one host to another.
    pub(super) fn drop_datagrams(&mut self, from: Host, to: Host) {
        let Some(id) = self.datagrams.links.get(&(from.min(to), from.max(to))) else { return };
        let lane = HalfConnectionId { link: *id, to: receiving_side(from, to) };
        let Some(link) = self.links.get(id) else { return };
        let in_flight: Vec<u64> = link.in_flight(lane.to).map(|item| item.seq).collect();
        for seq in in_flight {
            self.drop_datagram(lane, seq);
        }
    }

    /// Marks all datagrams in flight to a host for rescheduling.
    pub(super) fn mark_datagrams_dirty_to(&mut self, host: Host) {
        for id in self.datagrams.links.values() {
            let Some(link) = self.links.get(id) else { continue };
            for to in [Side::Opener, Side::Acceptor] {
                if link.end(to).host == host {
                    let seqs = link.in_flight(to).map(|item| item.seq);
                    let lane = HalfConnectionId { link: *id, to };
                    self.datagrams.touched.extend(seqs.map(|seq| (lane, seq)));
                }
            }
        }
    }

    /// Updates the event queue for all changed datagrams.
    pub(super) fn reschedule_datagrams(&mut self, event_queue: &mut EventQueue) {
        while let Some((lane, seq)) = self.datagrams.touched.pop() {
            let Some(link) = self.links.get_mut(&lane.link) else { continue };
            let from = link.end(lane.to.other()).host;
            let to = link.end(lane.to).host;
            let half = link.half_connection_mut(lane.to);
            let due = half.items.iter().find(|item| item.seq == seq).map(|item| item.due);
            let Some(place) = half.datagram_slots.get_mut(&seq) else { continue };

            let waits = place.held || self.paused_hosts.contains(&to);
            let entry = match due {
                Some(due) if !waits => {
                    let what = ScheduledStep::Deliver { lane, seq };
                    Some(QueueEntry { due, rank: Priority::Message, from, to, what })
                }
                _ => None,
            };
            event_queue.replace(&mut place.entry, entry);
            if due.is_none() {
                half.datagram_slots.remove(&seq);
            }
        }
    }

    /// Returns the datagram half-connection from one host to another, creating its link if needed.
    fn datagram_half_connection(&mut self, from: Host, to: Host) -> HalfConnectionId {
        let pair = (from.min(to), from.max(to));
        let link = *self.datagrams.links.entry(pair).or_insert_with(|| {
            let id = LinkId(self.next_link);
            self.next_link += 1;
            let end = |host| LinkEnd { host, conn: None, state: EndState::Open };
            let link = Link {
                // ZooKeeper servers use datagrams only for elections.
                port: PortKind::Election,
                datagrams: true,
                opener: end(pair.0),
                acceptor: end(pair.1),
                to_opener: HalfConnection::default(),
                to_acceptor: HalfConnection::default(),
            };
            self.links.insert(id, link);
            id
        });
        HalfConnectionId { link, to: receiving_side(from, to) }
    }

    /// Enqueues one datagram. The datagram may be reordered, and is dropped if the direction is
    /// blocked.
    fn enqueue_datagram(&mut self, now: MonoTime, lane: HalfConnectionId, bytes: Bytes) {
        let quality = self.quality(lane);
        let delay_us = self.sample_delay(quality);
        let is_lost = self.sample_loss(quality);
        let Some(link) = self.links.get_mut(&lane.link) else { return };
        let from = link.end(lane.to.other()).host;
        let to = link.end(lane.to).host;

        let target = link.half_connection_mut(lane.to);
        let seq = target.next_seq;
        target.next_seq += 1;
        let due = MonoTime(now.0 + delay_us);
        let len = bytes.len() as u64;
        let cargo = Segment::Message(vec![bytes.clone()]);
        target.items.push_back(InFlightSegment { seq, sent: now, due, cargo });
        target.datagram_slots.insert(seq, DatagramSlot::default());
        self.datagrams.touched.push((lane, seq));

        let mut lost = None;
        if is_lost || self.is_link_blocked(from, to) {
            self.drop_datagram(lane, seq);
            lost = Some(bytes);
        }
        self.datagrams.posted.push(SentDatagram { lane, seq, from, to, bytes: len, lost });
    }
}

impl Link {
    /// Returns true if a message in the direction `to` is held, or is queued after a held message.
    pub fn is_held(&self, to: Side, seq: u64) -> bool {
        if self.datagrams {
            self.half_connection(to).datagram_slots.get(&seq).is_some_and(|place| place.held)
        } else {
            self.held(to).is_some_and(|first| seq >= first)
        }
    }

    /// Returns true if any message in the direction `to` is held.
    pub fn has_held_messages(&self, to: Side) -> bool {
        self.held(to).is_some()
            || self.half_connection(to).datagram_slots.values().any(|place| place.held)
    }
}

/// Returns the receiving side of the datagram link between two hosts.
fn receiving_side(from: Host, to: Host) -> Side {
    if to < from { Side::Opener } else { Side::Acceptor }
}
