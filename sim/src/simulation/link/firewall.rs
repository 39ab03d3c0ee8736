//! One-way firewall rules, which drop every packet from one host to another.
//!
//! The dropped packets include TCP's acknowledgments of the data that flows the other way. That
//! data arrives until the sender's first retransmission timeout. From then on, the sender only
//! repeats its oldest segment, and sends nothing new. No connection opens in either direction,
//! because a handshake needs both.

use zablab_core::types::MonoTime;

use super::quality::RETRANSMIT_US;
use super::{HalfConnection, Net, Segment};
use crate::simulation::ids::{Host, Side};

impl Net {
    /// Returns true if a firewall rule drops the packets from one host to another.
    pub(crate) fn has_firewall(&self, from: Host, to: Host) -> bool {
        self.firewalls.contains_key(&(from, to))
    }

    pub(super) fn add_firewall(&mut self, now: MonoTime, from: Host, to: Host) {
        self.block(now, from, to);
        self.firewalls.entry((from, to)).or_insert(now);
        self.mark_dirty_between(to, from);
    }

    pub(super) fn remove_firewall(&mut self, from: Host, to: Host) {
        if self.firewalls.remove(&(from, to)).is_none() {
            return;
        }
        for link in self.links.values_mut() {
            for side in [Side::Opener, Side::Acceptor] {
                if (link.end(side).host, link.end(side.other()).host) == (from, to) {
                    link.half_connection_mut(side).unacknowledged_since = None;
                }
            }
        }
        self.mark_dirty_between(to, from);
    }

    /// Returns since when the sender has lacked acknowledgments, if that keeps it from sending the
    /// first segment of `lane`.
    pub(super) fn stalled_since(
        &self,
        (sender, receiver): (Host, Host),
        lane: &HalfConnection,
    ) -> Option<MonoTime> {
        let rule_added = *self.firewalls.get(&(receiver, sender))?;
        let first = lane.items.front()?;
        if first.cargo == Segment::Knock || lane.is_transferring() {
            return Some(rule_added);
        }
        lane.unacknowledged_since.filter(|since| first.sent.0 >= since.0 + RETRANSMIT_US)
    }
}
