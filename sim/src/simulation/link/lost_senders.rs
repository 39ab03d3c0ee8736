//! Drops the segments that only their sender has, once that sender is gone.
//!
//! | A segment that | Is in | Survives |
//! | --- | --- | --- |
//! | travels, or is held | the network | everything |
//! | a paused receiver has not read | the receiver's socket, as far as it fits | everything |
//! | is blocked, or must be sent again | the sender's socket | a crash, but no power failure |
//! | fits in neither socket | the sender's process | neither |

use zablab_core::types::MonoTime;

use super::{DeliveryBlocker, EndState, Link, Net, SOCKET_BUFFER, Segment};
use crate::simulation::ids::{HalfConnectionId, Host, Side};

/// The part of [`SOCKET_BUFFER`] that belongs to the receiver.
const RECEIVE_BUFFER: u64 = SOCKET_BUFFER / 2;

impl Net {
    /// Drops the messages that a crashing process has not passed to its operating system.
    pub(super) fn drop_unsent_messages(&mut self, now: MonoTime, host: Host) {
        for lane in self.lanes_from(host) {
            let Some(link) = self.links.get(&lane.link) else { continue };
            let is_stalled = self.blocked_since(link, lane.to).is_some() || self.is_unread(lane);
            let is_open = !link.is_closed(lane.to.other());
            if is_open
                && is_stalled
                && let Some(seq) = link.first_beyond(lane.to, SOCKET_BUFFER)
            {
                self.drop_for_lost_sender(now, lane, seq);
            }
        }
    }

    /// Drops the segments that a host would have to send again, because it is losing power.
    pub(super) fn drop_unacknowledged_segments(&mut self, now: MonoTime, host: Host) {
        for lane in self.lanes_from(host) {
            let is_unread = self.is_unread(lane);
            let Some(link) = self.links.get_mut(&lane.link) else { continue };
            let overflow =
                if is_unread { link.first_beyond(lane.to, RECEIVE_BUFFER) } else { None };

            let half = link.half_connection_mut(lane.to);
            half.has_lost_sender = true;
            let lost_packet = half.retransmissions.iter().find(|(_, at)| *at > now);
            let lost_packet = lost_packet.map(|(seq, _)| *seq);

            if let Some(seq) = overflow.into_iter().chain(lost_packet).min() {
                self.drop_for_lost_sender(now, lane, seq);
            }
            self.dirty.push(lane);
        }
    }

    /// Drops the blocked segments of senders that have lost power, whichever fault came first.
    /// Must be called before [`Net::reschedule`].
    pub(crate) fn drop_blocked_segments(&mut self, now: MonoTime) {
        let mut checked = 0;
        while let Some(&lane) = self.dirty.get(checked) {
            checked += 1;
            if let Some(seq) = self.first_blocked_without_sender(lane) {
                self.drop_for_lost_sender(now, lane, seq);
            }
        }
    }

    /// Returns whether a segment has been dropped for one of these reasons at `now`.
    pub(crate) fn has_dropped_for_lost_sender(&self, now: MonoTime) -> bool {
        self.last_drop_for_lost_sender == Some(now)
    }

    fn first_blocked_without_sender(&self, lane: HalfConnectionId) -> Option<u64> {
        let link = self.links.get(&lane.link)?;
        if !link.half_connection(lane.to).has_lost_sender {
            return None;
        }

        let since = self.blocked_since(link, lane.to)?;
        let is_unread = self.is_unread(lane);
        let has_arrived = |due: MonoTime| is_unread && due <= since;
        link.in_flight(lane.to).find(|item| !has_arrived(item.due)).map(|item| item.seq)
    }

    /// Drops a segment and all later ones. The receiver does not learn of it.
    fn drop_for_lost_sender(&mut self, now: MonoTime, lane: HalfConnectionId, seq: u64) {
        let Some(link) = self.links.get(&lane.link) else { return };
        let injected_reset = link.half_connection(lane.to).injected_reset;
        if injected_reset.is_some_and(|reset| reset <= seq) {
            return;
        }

        let is_dropped = |cargo: Segment| {
            link.in_flight(lane.to).any(|item| item.seq >= seq && item.cargo == cargo)
        };
        let drops_request = is_dropped(Segment::Knock);
        let drops_answer = lane.to == Side::Opener
            && link.opener.state == EndState::Opening
            && link.in_flight(lane.to).next().is_some_and(|first| first.seq >= seq);
        let drops_close = is_dropped(Segment::Closed);

        self.last_drop_for_lost_sender = Some(now);
        self.drop_segments_from(lane, seq);
        let back = HalfConnectionId { link: lane.link, to: lane.to.other() };
        if injected_reset.is_some() {
            self.inject_reset(now, lane);
        } else if drops_request {
            self.close_end(lane);
            self.close_end(back);
        } else if drops_answer {
            self.repeat_connection_request(now, back);
        } else if drops_close {
            self.forget_closed_end(back);
        }
    }

    /// Lets an opener that has got no answer send its request again.
    fn repeat_connection_request(&mut self, now: MonoTime, lane: HalfConnectionId) {
        let Some(link) = self.links.get_mut(&lane.link) else { return };
        link.acceptor.state = EndState::Opening;
        link.acceptor.conn = None;
        link.half_connection_mut(Side::Opener).has_lost_sender = false;
        self.enqueue(now, lane, Segment::Knock);
    }

    /// Makes a closed end, whose peer does not know that, answer later data with a reset.
    fn forget_closed_end(&mut self, own: HalfConnectionId) {
        let Some(link) = self.links.get_mut(&own.link) else { return };
        if link.is_orphaned(own.to.other()) {
            self.close_end(HalfConnectionId { link: own.link, to: own.to.other() });
        } else if link.is_closed(own.to) {
            link.end_mut(own.to).state = EndState::Open;
            link.end_mut(own.to).conn = None;

            // The peer may be waiting for its operating system to accept what it has sent since.
            let incoming = link.half_connection_mut(own.to);
            incoming.sent += std::mem::take(&mut incoming.sent_after_close);
            let drained = link.drain(own.to);
            self.queue_drained(drained);
        }
    }

    /// Returns the directions of connections in which `host` has segments in flight. Old revisions
    /// kept all of these.
    fn lanes_from(&self, host: Host) -> Vec<HalfConnectionId> {
        if self.keeps_segments_of_lost_senders {
            return Vec::new();
        }

        let mut lanes = Vec::new();
        for (id, link) in self.links().filter(|(_, link)| !link.datagrams) {
            for to in [Side::Opener, Side::Acceptor] {
                if link.end(to.other()).host == host && link.in_flight(to).next().is_some() {
                    lanes.push(HalfConnectionId { link: id, to });
                }
            }
        }
        lanes
    }

    fn blocked_since(&self, link: &Link, to: Side) -> Option<MonoTime> {
        match self.delivery_blocker(link, to)? {
            DeliveryBlocker::Blocked(since) => Some(since),
            DeliveryBlocker::Waiting => None,
        }
    }

    /// Returns whether the receiver leaves the segments in its socket.
    fn is_unread(&self, lane: HalfConnectionId) -> bool {
        self.links.get(&lane.link).is_some_and(|link| {
            link.half_connection(lane.to).paused || self.is_paused(link.end(lane.to).host)
        })
    }
}

impl Link {
    /// Returns the first segment to one end that does not fit in a buffer of `capacity` bytes.
    fn first_beyond(&self, to: Side, capacity: u64) -> Option<u64> {
        let mut total = 0;
        let mut segments = self.in_flight(to);
        let first = segments.find(|segment| {
            total += segment.len();
            total > capacity
        });
        first.map(|segment| segment.seq)
    }
}
