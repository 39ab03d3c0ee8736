//! Decides whether a server can acknowledge a new proposal before a timer ends its part in the
//! epoch.
//!
//! Only what is certain counts: a held message, the times for which messages and disk writes are
//! already scheduled, and the shortest times that new ones take. A follower that is slow, but may
//! be in time, only delays a write. None of this affects a run.

use zablab_core::endpoint::Endpoint;
use zablab_core::process::{PortKind, Process};
use zablab_core::types::{MonoTime, ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::{DISRUPTION_THRESHOLD_US, World};
use crate::simulation::ids::{Host, Side};
use crate::simulation::link::{EndState, InFlightSegment, Link, Segment};
use crate::simulation::node::Node;

/// The connection between a leader and a synchronized follower, which has opened it.
struct Connection<'a> {
    now: MonoTime,
    link: &'a Link,
    leader: &'a Node,
    follower: &'a Node,
    follower_id: ServerId,
    to_leader_us: u64,
    to_follower_us: u64,
}

impl World {
    /// Returns true if a leader would get a quorum of ACKs from its `supporters`.
    pub(super) fn gets_acks_in_time(
        &self,
        leader: ServerId,
        mut supporters: Vec<ServerId>,
    ) -> bool {
        supporters.retain(|it| {
            let is_held = self.connection_between(leader, *it).is_some_and(|it| it.is_held());
            !is_held && self.acknowledges_in_time(leader, *it)
        });
        let process = self.node(leader).and_then(Node::process);
        process.is_some_and(|it| self.is_quorum_for(it, &supporters))
    }

    /// Returns false if a server's ACK for a proposal that its leader made now would be held, or
    /// would come after a timeout. The server may be the leader itself.
    pub(crate) fn acknowledges_in_time(&self, leader: ServerId, sid: ServerId) -> bool {
        // A recording does not say when a real message or disk write will complete.
        if self.is_following() {
            return true;
        }
        if self.node(sid).and_then(disk_timeout).is_some() {
            return false;
        }

        // No other timer limits the wait for the leader's own ACK.
        let Some(connection) = self.connection_between(leader, sid) else { return true };
        !connection.is_held()
            && !connection.is_round_trip_too_long()
            && connection.misses_deadline() != Some(true)
            && connection.outlasts_leader() != Some(true)
    }

    /// Returns true if a link or a disk is slow, so that any step can make a follower late.
    pub(super) fn has_slowdown(&self) -> bool {
        let is_slow = |node: &Node| {
            let busy_us = node.io_done.map_or(0, |io| io.due.0.saturating_sub(self.now.0));
            node.sync_us.max(busy_us) > DISRUPTION_THRESHOLD_US
        };
        self.has_slow_links || self.nodes.values().any(is_slow)
    }

    fn connection_between(&self, leader: ServerId, follower: ServerId) -> Option<Connection<'_>> {
        let leader_host = Host::Server(leader);
        let follower_host = Host::Server(follower);
        let is_theirs = |link: &&Link| {
            link.port == PortKind::Quorum
                && (link.opener.host, link.acceptor.host) == (follower_host, leader_host)
                && link.opener.state == EndState::Open
        };
        Some(Connection {
            now: self.now,
            link: self.net.links().map(|(_, link)| link).filter(is_theirs).last()?,
            leader: self.node(leader)?,
            follower: self.node(follower)?,
            follower_id: self.claimed_id(follower),
            to_leader_us: self.net.current_quality(follower_host, leader_host).delay_us,
            to_follower_us: self.net.current_quality(leader_host, follower_host).delay_us,
        })
    }
}

impl Connection<'_> {
    const LEADER: Side = Side::Acceptor;
    const FOLLOWER: Side = Side::Opener;

    /// A connection delivers in order, so a held message also stops all later ones.
    fn is_held(&self) -> bool {
        self.link.has_held_messages(Self::LEADER) || self.link.has_held_messages(Self::FOLLOWER)
    }

    /// The leader looks for overdue ACKs twice per tick, so it can wait that much over syncLimit.
    fn is_round_trip_too_long(&self) -> bool {
        let config = &self.leader.config;
        let limit_us = (config.sync_limit_ms() + config.half_tick_ms()) * 1000;
        self.round_trip_us() > limit_us
    }

    fn round_trip_us(&self) -> u64 {
        self.to_follower_us + self.follower.sync_us + self.to_leader_us
    }

    /// Returns true if the leader's own disk makes it step down before the next ACK arrives.
    fn outlasts_leader(&self) -> Option<bool> {
        let steps_down = disk_timeout(self.leader)?;
        let next_ack = match self.leader.process()?.follower_deadlines(self.follower_id)?.ack {
            Some((zxid, _)) => self.earliest_ack(self.follower.process()?, zxid),
            None => MonoTime(self.now.0 + self.round_trip_us()),
        };
        Some(next_ack > steps_down)
    }

    /// Returns true if a timer that is running already ends the connection.
    fn misses_deadline(&self) -> Option<bool> {
        let follower = self.follower.process()?;
        let follower_gives_up = self.follower.clock.to_global_time(follower.silence_deadline()?);
        if self.next_arrival(Self::FOLLOWER, None) > follower_gives_up {
            return Some(true);
        }

        let deadlines = self.leader.process()?.follower_deadlines(self.follower_id)?;
        let leader_time = |local| self.leader.clock.to_global_time(local);
        if self.next_arrival(Self::LEADER, None) > leader_time(deadlines.packet) {
            return Some(true);
        }

        let (zxid, deadline) = deadlines.ack?;
        Some(self.earliest_ack(follower, zxid) > leader_time(deadline))
    }

    /// Returns the earliest time at which the leader can have the follower's ACK for a proposal.
    fn earliest_ack(&self, follower: &Endpoint, zxid: Zxid) -> MonoTime {
        let view = follower.view();
        if view.last_durable >= zxid {
            return self.next_arrival(Self::LEADER, Some(PacketKind::Ack));
        }

        let disk_is_free = self.follower.io_done.map_or(self.now, |io| io.due);
        let durable = if view.last_logged >= zxid {
            let io = self.follower.running.server().map(|it| &it.io);
            let syncs = io.map_or(0, |io| io.syncs_ahead_of(zxid));
            MonoTime(disk_is_free.0 + syncs * self.follower.sync_us)
        } else {
            let received = self.next_arrival(Self::FOLLOWER, Some(PacketKind::Proposal));
            MonoTime(received.max(disk_is_free).0 + self.follower.sync_us)
        };
        MonoTime(durable.0 + self.to_leader_us)
    }

    /// Returns the earliest time at which one side can get a packet, or one of a certain kind.
    fn next_arrival(&self, side: Side, kind: Option<PacketKind>) -> MonoTime {
        let mut in_flight = self.link.in_flight(side);
        if let Some(segment) = in_flight.find(|it| kind.is_none_or(|kind| is_packet(it, kind))) {
            return segment.due;
        }
        let delay_us = if side == Self::LEADER { self.to_leader_us } else { self.to_follower_us };
        MonoTime(self.now.0 + delay_us)
    }
}

/// Returns when a server leaves its role, if a commit waits too long for its own disk.
fn disk_timeout(node: &Node) -> Option<MonoTime> {
    let deadline = node.clock.to_global_time(node.process()?.disk_deadline()?);
    if node.io_done?.due > deadline { Some(deadline) } else { None }
}

fn is_packet(segment: &InFlightSegment, kind: PacketKind) -> bool {
    let Segment::Message(chunks) = &segment.cargo else { return false };
    chunks.first().is_some_and(|bytes| bytes.starts_with(&kind.to_wire().to_be_bytes()))
}
