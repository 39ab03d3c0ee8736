//! Network partitions and firewall rules.
//!
//! A partition is a set of blocked directions, each from one host to another. A blocked direction
//! stalls the segments of its connections, and drops datagrams. A firewall rule is stored as a
//! blocked direction too, from the pseudo-host of a [`PeerPort`] to the server.

use zablab_core::types::{MonoTime, ServerId};

use super::{Link, Net};
use crate::ids::firewall::PeerPort;
use crate::ids::{HalfConnectionId, Host, Side};

impl Net {
    /// Iterates over the blocked directions as (sender, receiver).
    pub fn blocked_links(&self) -> impl Iterator<Item = (Host, Host)> {
        self.blocked_links
            .keys()
            .copied()
            .filter(|(from, _)| PeerPort::from_source(*from).is_none())
    }

    /// Returns true if traffic from one host to another is blocked.
    pub fn is_blocked(&self, from: Host, to: Host) -> bool {
        self.blocked_links.contains_key(&(from, to))
    }

    /// Returns true if any link or port is blocked.
    pub(crate) fn has_blocks(&self) -> bool {
        !self.blocked_links.is_empty()
    }

    /// Returns true if a firewall blocks the connections to a server's port.
    pub(crate) fn is_port_blocked(&self, server: ServerId, port: PeerPort) -> bool {
        self.is_blocked(port.source(), Host::Server(server))
    }

    /// Blocks traffic from one host to another.
    pub(super) fn block(&mut self, now: MonoTime, from: Host, to: Host) {
        self.blocked_links.entry((from, to)).or_insert(now);
        self.drop_datagrams(from, to);
        self.mark_dirty_between(from, to);
    }

    /// Unblocks traffic from one host to another.
    pub(super) fn heal(&mut self, from: Host, to: Host) {
        self.blocked_links.remove(&(from, to));
        self.mark_dirty_between(from, to);
    }

    /// Unblocks all links, releases all held messages and restores the default link quality.
    pub(super) fn heal_all(&mut self) {
        self.blocked_links.clear();
        self.quality_overrides.clear();
        self.heal_datagrams();
        for (id, link) in &mut self.links {
            for to in [Side::Opener, Side::Acceptor] {
                link.half_connection_mut(to).held = None;
                self.dirty.push(HalfConnectionId { link: *id, to });
            }
        }
    }

    fn mark_dirty_between(&mut self, from: Host, to: Host) {
        for (id, link) in &self.links {
            for side in [Side::Opener, Side::Acceptor] {
                if (link.end(side.other()).host, link.end(side).host) == (from, to)
                    || link.firewall_rule() == Some((from, to))
                {
                    self.dirty.push(HalfConnectionId { link: *id, to: side });
                }
            }
        }
    }
}

impl Link {
    /// Returns the entry of `blocked_links` that would block this connection's port.
    pub(super) fn firewall_rule(&self) -> Option<(Host, Host)> {
        Some((PeerPort::from_kind(self.port)?.source(), self.acceptor.host))
    }
}
