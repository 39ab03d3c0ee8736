//! Power failures. When a process is killed, its operating system closes its sockets. A host that
//! loses power sends nothing to its peers.
//!
//! Everything sent to the host, including connection attempts, stalls as on a blocked link until
//! the sender times out. After a restart, the host answers data on an unknown connection with a
//! reset. A peer that sends nothing keeps its half-open connection.

use zablab_core::types::Mono;

use super::{EndState, Link, Net};
use crate::names::{Host, LaneId, Side};

impl Net {
    /// Powers off a host, which loses its connection state without closing the connections.
    pub fn power_off(&mut self, now: Mono, host: Host) {
        self.powerless.entry(host).or_insert(now);
        for conn in self.conns_of(host) {
            let Some(own) = self.ends.remove(&(host, conn)) else { continue };
            let Some(link) = self.links.get_mut(&own.link) else { continue };
            link.end_mut(own.to).conn = None;
            link.end_mut(own.to).state = EndState::Open;
            link.lane_mut(own.to).paused = false;
            let other = own.to.other();
            let (is_closed, is_forgotten) = (link.is_closed(other), link.is_forgotten(other));
            if is_closed || is_forgotten {
                self.close_end(own);
            }
            // Skip closed ends, because their host may have reused the connection id after a
            // restart.
            if is_forgotten {
                self.close_end(LaneId { link: own.link, to: other });
            }
        }
        self.touch_lanes_of(host);
    }

    /// Restores a host's power.
    pub fn power_on(&mut self, host: Host) {
        if self.powerless.remove(&host).is_some() {
            self.touch_lanes_of(host);
        }
    }

    /// Returns true if a host is powered off.
    pub fn is_powerless(&self, host: Host) -> bool {
        self.powerless.contains_key(&host)
    }

    /// Replies with a reset if data has arrived on a connection that was lost in a power failure.
    pub fn reset_if_forgotten(&mut self, now: Mono, lane: LaneId) {
        if self.links.get(&lane.link).is_some_and(|link| link.is_forgotten(lane.to)) {
            let back = LaneId { link: lane.link, to: lane.to.other() };
            self.put(now, back, super::Cargo::Closed);
            self.close_end(lane);
        }
    }

    pub(super) fn touch_lanes_of(&mut self, host: Host) {
        for (id, link) in &self.links {
            if link.opener.host == host || link.acceptor.host == host {
                self.touched.push(LaneId { link: *id, to: Side::Opener });
                self.touched.push(LaneId { link: *id, to: Side::Acceptor });
            }
        }
    }
}

impl Link {
    /// Returns true if this end was lost in a power failure and has not been reset yet.
    pub(super) fn is_forgotten(&self, side: Side) -> bool {
        let end = self.end(side);
        !self.datagrams && end.state == EndState::Open && end.conn.is_none()
    }
}
