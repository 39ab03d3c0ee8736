//! The part of K2 that concerns pipelining: the writes of one connection take effect as a prefix.
//!
//! A write may fail by its own fault, as with a wrong version, and the next one still succeeds. But
//! if the leader drops a write, or refuses it because of its session, the client may get no reply.
//! No later write of that connection may then take effect. A connection ends with its server's
//! role, so all its writes go to the same leader.

use std::collections::VecDeque;

use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, SessionId, Xid};
use zablab_core::wire::client::ErrorCode;

use super::origins::{OriginTracker, RequestId};
use super::{Invariant, ViolationLog};

/// Follows the writes of each connection.
#[derive(Clone, Debug, Default)]
pub(super) struct PrefixChecker {
    connections: SortedMap<(SessionId, u32), ConnectionWrites>,
    /// True once a session has been local. As in ZooKeeper, a leader then takes a session that has
    /// ended for a local one, and executes its late writes.
    has_local_sessions: bool,
}

#[derive(Clone, Debug, Default)]
struct ConnectionWrites {
    /// The writes that have not been proposed, oldest first.
    unproposed: VecDeque<Xid>,
    /// The first write that has had no effect, although it may have been valid.
    first_lost: Option<Xid>,
}

impl PrefixChecker {
    /// Must be called after [`OriginTracker::on_event`].
    pub(super) fn on_event(
        &mut self,
        origins: &OriginTracker,
        server: ServerId,
        event: &Event,
        report: &mut ViolationLog,
    ) {
        match *event {
            Event::LocalSessionBegun { .. } => self.has_local_sessions = true,
            Event::Requested { session, xid, op, .. } if origins.must_reach_leader(session, op) => {
                self.writes_of(origins.request(server, session, xid)).unproposed.push_back(xid);
            }
            Event::Proposed { zxid, session, .. } => {
                if let Some(write) = origins.origin(zxid, session) {
                    self.writes_of(write).on_proposed(write.xid);
                }
            }
            Event::Applied { zxid, session, error, .. } if !origins.is_unobserved(session) => {
                if let Some(write) = origins.origin(zxid, session) {
                    self.on_applied(server, write, error, report);
                }
            }
            _ => {}
        }
    }

    fn on_applied(
        &mut self,
        server: ServerId,
        write: RequestId,
        error: i32,
        report: &mut ViolationLog,
    ) {
        let is_refused = error == ErrorCode::SessionMoved.to_wire()
            || error == ErrorCode::SessionExpired.to_wire() && !self.has_local_sessions;
        let writes = self.writes_of(write);
        if is_refused {
            writes.on_lost(write.xid);
        }

        if error == 0
            && let Some(Xid(lost)) = writes.first_lost.filter(|lost| *lost < write.xid)
        {
            let RequestId { session, xid: Xid(xid), .. } = write;
            let why = format!(
                "server {server} applied the write with xid {xid} of session {session} without \
                 the write with xid {lost} from the same connection"
            );
            report.violation(Invariant::K2, [server], why);
        }
    }

    fn writes_of(&mut self, write: RequestId) -> &mut ConnectionWrites {
        self.connections.entry((write.session, write.connection)).or_default()
    }
}

impl ConnectionWrites {
    fn on_proposed(&mut self, xid: Xid) {
        while let Some(earlier) = self.unproposed.pop_front_if(|earlier| *earlier <= xid) {
            if earlier != xid {
                self.on_lost(earlier);
            }
        }
    }

    fn on_lost(&mut self, xid: Xid) {
        self.first_lost = Some(self.first_lost.map_or(xid, |first| first.min(xid)));
    }
}
