//! Network partitions and blocked ports.
//!
//! A partition is a set of blocked directions, each from one host to another. A blocked direction
//! stalls the segments of its connections, and drops datagrams. A blocked port stalls the
//! connections to it.

use zablab_core::types::{MonoTime, ServerId};

use super::{Link, Net};
use crate::simulation::ids::{HalfConnectionId, Host, PeerPort, Side};

/// A way between servers on which a fault drops the packets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DroppedPath {
    Link(ServerId, ServerId),
    Port(ServerId, PeerPort),
}

impl Net {
    /// Iterates over the blocked directions as (sender, receiver).
    pub fn blocked_links(&self) -> impl Iterator<Item = (Host, Host)> {
        self.blocked_links.keys().copied()
    }

    /// Returns true if traffic from one host to another is blocked.
    pub fn is_link_blocked(&self, from: Host, to: Host) -> bool {
        self.blocked_links.contains_key(&(from, to))
    }

    /// Returns true if any link or port is blocked.
    pub(crate) fn has_blocks(&self) -> bool {
        !self.blocked_links.is_empty() || !self.blocked_ports.is_empty()
    }

    /// Returns true if a firewall blocks the connections to a server's port.
    pub fn is_port_blocked(&self, server: ServerId, port: PeerPort) -> bool {
        self.blocked_ports.contains_key(&(server, port))
    }

    /// Returns both directions of each connection that leads to a blocked port.
    pub(crate) fn lanes_at_blocked_ports(&self) -> Vec<HalfConnectionId> {
        let is_blocked = |link: &Link| {
            !link.datagrams
                && link.peer_port().is_some_and(|(server, port)| self.is_port_blocked(server, port))
        };
        if !self.has_blocks() {
            return Vec::new();
        }
        let links = self.links().filter(|(_, link)| is_blocked(link));
        let sides = [Side::Opener, Side::Acceptor];
        links.flat_map(|(link, _)| sides.map(|to| HalfConnectionId { link, to })).collect()
    }

    /// Returns where packets between servers are dropped, and since when. A partition of only one
    /// direction drops none: it stands for a proxy that stops forwarding.
    pub(crate) fn dropped_paths(&self) -> Vec<(DroppedPath, MonoTime)> {
        let mut paths = Vec::new();
        for (&(from, to), since) in &self.blocked_links {
            let (Host::Server(sender), Host::Server(receiver)) = (from, to) else { continue };
            if self.has_firewall(from, to) || self.is_link_blocked(to, from) {
                paths.push((DroppedPath::Link(sender, receiver), *since));
            }
        }
        for (&(server, port), since) in &self.blocked_ports {
            paths.push((DroppedPath::Port(server, port), *since));
        }
        paths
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
        self.remove_firewall(from, to);
        self.mark_dirty_between(from, to);
    }

    pub(super) fn block_port(&mut self, now: MonoTime, server: ServerId, port: PeerPort) {
        self.blocked_ports.entry((server, port)).or_insert(now);
        self.mark_port_dirty(server, port);
    }

    pub(super) fn unblock_port(&mut self, server: ServerId, port: PeerPort) {
        self.blocked_ports.remove(&(server, port));
        self.mark_port_dirty(server, port);
    }

    /// Unblocks everything, releases all held messages and restores the default link quality.
    pub(super) fn heal_all(&mut self) {
        for (from, to) in self.firewalls.keys().copied().collect::<Vec<_>>() {
            self.remove_firewall(from, to);
        }
        self.blocked_links.clear();
        self.blocked_ports.clear();
        self.quality_overrides.clear();
        self.heal_datagrams();
        for (id, link) in &mut self.links {
            for to in [Side::Opener, Side::Acceptor] {
                link.half_connection_mut(to).held = None;
                self.dirty.push(HalfConnectionId { link: *id, to });
            }
        }
    }

    fn mark_port_dirty(&mut self, server: ServerId, port: PeerPort) {
        for (id, link) in &self.links {
            if link.peer_port() == Some((server, port)) {
                for to in [Side::Opener, Side::Acceptor] {
                    self.dirty.push(HalfConnectionId { link: *id, to });
                }
            }
        }
    }

    pub(super) fn mark_dirty_between(&mut self, from: Host, to: Host) {
        for (id, link) in &self.links {
            for side in [Side::Opener, Side::Acceptor] {
                if (link.end(side.other()).host, link.end(side).host) == (from, to) {
                    self.dirty.push(HalfConnectionId { link: *id, to: side });
                }
            }
        }
    }
}

impl Link {
    /// Returns the server and port that this connection leads to, unless that is a client port.
    pub(super) fn peer_port(&self) -> Option<(ServerId, PeerPort)> {
        let Host::Server(server) = self.acceptor.host else { return None };
        Some((server, PeerPort::from_kind(self.port)?))
    }
}
