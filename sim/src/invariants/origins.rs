//! Traces each transaction back to the request that caused it.
//!
//! A transaction names only a session and an xid, and some clients reuse xids after a reconnect. A
//! request is therefore identified by its connection too, and followed from its server's
//! `Requested` event, through the REQUEST packet of a learner, to the leader's `Proposed` event.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

/// Identifies a request. The requests of one session are ordered as the client sent them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct RequestId {
    pub(super) session: SessionId,
    /// The position of the connection among all completed handshakes, from 1.
    pub(super) connection: u32,
    pub(super) xid: Xid,
}

/// Only the model checker hashes states. Its clients never reuse an xid, so the connection would
/// only tell equivalent states apart.
impl Hash for RequestId {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.session, self.xid).hash(hasher);
    }
}

/// How the latest request reached a server.
#[derive(Clone, Copy, Debug)]
enum Arrival {
    /// A write from one of the server's own clients.
    Write(RequestId),
    /// A REQUEST packet from this learner.
    Forwarded(ServerId),
}

/// Follows the writes of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct OriginTracker {
    handshakes: u32,
    /// The latest connection of each session to each server in its current role.
    connections: SortedMap<(ServerId, SessionId), u32>,
    /// The request that a server is handling. It is forwarded or proposed before the next arrives.
    arrival: Option<(ServerId, Arrival)>,
    /// The requests that wait in the pipeline of each stalled leader, oldest first, each with the
    /// number of handshakes at its arrival.
    stalled: SortedMap<ServerId, VecDeque<(Arrival, u32)>>,
    /// The writes that a learner has sent to a leader and that are not proposed yet, oldest first.
    forwarded: SortedMap<(ServerId, ServerId), VecDeque<RequestId>>,
    /// The request behind each proposal that a client caused. With some bugs, two leaders use the
    /// same zxid for different sessions.
    origins: SortedMap<(Zxid, SessionId), RequestId>,
    /// The sessions that have sent requests to a server whose events are not checked.
    unobserved: SortedSet<SessionId>,
    /// The sessions that are local.
    local_sessions: SortedSet<SessionId>,
    /// The writes in `stalled` that have been reported as passed on.
    reported: SortedSet<RequestId>,
}

impl OriginTracker {
    /// Returns the request with this xid on the session's latest connection to a server.
    pub(super) fn request(&self, server: ServerId, session: SessionId, xid: Xid) -> RequestId {
        let connection = self.connections.get(&(server, session)).copied().unwrap_or(0);
        RequestId { session, connection, xid }
    }

    /// Returns the request that caused a transaction, if it is known.
    pub(super) fn origin(&self, zxid: Zxid, session: SessionId) -> Option<RequestId> {
        self.origins.get(&(zxid, session)).copied()
    }

    /// Returns true if some of a session's transactions may have no known origin.
    pub(super) fn is_unobserved(&self, session: SessionId) -> bool {
        self.unobserved.contains(&session)
    }

    /// Returns true if a request is a write that its server cannot refuse by itself, as it does
    /// with a local session's ephemeral znode.
    pub(super) fn must_reach_leader(&self, session: SessionId, op: i32) -> bool {
        use OpCode::{CloseSession, Create, Create2, Multi};

        match OpCode::from_wire(op) {
            Some(Create | Create2 | Multi | CloseSession) => {
                !self.local_sessions.contains(&session)
            }
            op => op.is_some_and(OpCode::is_write),
        }
    }

    /// Records that a leader holds requests back, or has processed all waiting requests.
    pub(super) fn set_stalled(&mut self, leader: ServerId, is_stalled: bool) {
        if is_stalled {
            self.stalled.entry(leader).or_default();
        } else {
            self.stalled.remove(&leader);
        }
    }

    /// Handles an event. Returns a write of this server's client if the event shows that the server
    /// has passed it on, instead of refusing it.
    pub(super) fn on_event(&mut self, server: ServerId, event: &Event) -> Option<RequestId> {
        match *event {
            Event::RoleChanged { .. } => {
                self.connections.retain(|(at, _), _| *at != server);
                self.stalled.remove(&server);
                // A leader without zxids ends its role instead of proposing the request.
                self.take_arrival(server);
            }
            Event::SessionAttached { session, .. } => {
                self.handshakes += 1;
                self.connections.insert((server, session), self.handshakes);
            }
            Event::Requested { session, xid, op, .. } => {
                self.arrival = None;
                if OpCode::from_wire(op).is_some_and(OpCode::is_write) {
                    let write = self.request(server, session, xid);
                    // A write that waits for its proposal is already in its server's queue.
                    let is_queued =
                        self.must_reach_leader(session, op) && self.may_report(server, session);
                    self.on_arrival(server, Arrival::Write(write));
                    if is_queued {
                        self.reported.insert(write);
                        return Some(write);
                    }
                }
            }
            Event::LocalSessionBegun { session, .. } => _ = self.local_sessions.insert(session),
            Event::LocalSessionUpgraded { session } => _ = self.local_sessions.remove(&session),
            Event::PacketSent { to, kind: PacketKind::Request, .. } => {
                let Arrival::Write(write) = self.take_arrival(server)? else { return None };
                self.forwarded.entry((server, to)).or_default().push_back(write);
                return Some(write);
            }
            Event::PacketReceived { from, kind: PacketKind::Request, .. } => {
                self.on_arrival(server, Arrival::Forwarded(from));
            }
            // What the learner sent on an earlier connection to this leader can no longer arrive.
            Event::PacketReceived { from, kind: PacketKind::UpToDate, .. }
                if !self.stalled.contains_key(&from) =>
            {
                self.forwarded.remove(&(server, from));
            }
            Event::Proposed { zxid, session, cxid, .. } => {
                return self.on_proposed(server, zxid, session, cxid);
            }
            _ => {}
        }
        None
    }

    /// Handles an event of a server that the invariants do not apply to.
    pub(super) fn on_excluded_event(&mut self, event: &Event) {
        if let Event::Requested { session, .. } = event {
            self.unobserved.insert(*session);
            // A server with a wrong `myid` forwards under another's id, so its write must not be
            // taken for an earlier one that the owner of that id has lost.
            for writes in self.forwarded.values_mut() {
                writes.retain(|write| write.session != *session);
            }
        }
    }

    /// Records a proposal's origin. Returns it if it is a write of the leader's own client.
    fn on_proposed(
        &mut self,
        leader: ServerId,
        zxid: Zxid,
        session: SessionId,
        xid: Xid,
    ) -> Option<RequestId> {
        // A standalone server reuses the zxids that it lost in a crash.
        self.origins.remove(&(zxid, session));
        // The transactions that servers start have xid 0.
        if xid.0 <= 0 {
            return None;
        }

        let is_match = |write: &RequestId| (write.session, write.xid) == (session, xid);
        match self.take_stalled(leader, &is_match).or_else(|| self.take_arrival(leader)) {
            Some(Arrival::Write(write)) if is_match(&write) => {
                self.origins.insert((zxid, session), write);
                return if self.reported.remove(&write) { None } else { Some(write) };
            }
            Some(Arrival::Forwarded(learner)) => {
                if let Some(writes) = self.forwarded.get_mut(&(learner, leader))
                    && let Some(position) = writes.iter().position(is_match)
                    && let Some(write) = writes.remove(position)
                {
                    self.origins.insert((zxid, session), write);
                    return None;
                }
            }
            Some(Arrival::Write(_)) | None => {}
        }

        // No new request explains the proposal, so it repeats one.
        if !self.is_unobserved(session) {
            let earlier = self.origins.values().rev().find(|write| is_match(write)).copied();
            self.origins
                .insert((zxid, session), earlier.unwrap_or(self.request(leader, session, xid)));
        }
        None
    }

    /// Returns true if a leader holds requests back, and all those of `session` have been reported.
    fn may_report(&self, leader: ServerId, session: SessionId) -> bool {
        let Some(waiting) = self.stalled.get(&leader) else { return false };
        waiting.iter().all(|(arrival, _)| match arrival {
            Arrival::Write(write) => write.session != session || self.reported.contains(write),
            Arrival::Forwarded(_) => true,
        })
    }

    fn on_arrival(&mut self, server: ServerId, arrival: Arrival) {
        match self.stalled.get_mut(&server) {
            Some(waiting) => waiting.push_back((arrival, self.handshakes)),
            None => self.arrival = Some((server, arrival)),
        }
    }

    /// Takes the request in a stalled pipeline that is the matching write.
    fn take_stalled(
        &mut self,
        leader: ServerId,
        is_match: &dyn Fn(&RequestId) -> bool,
    ) -> Option<Arrival> {
        let waiting = self.stalled.get_mut(&leader)?;
        let mut candidates = Vec::new();
        for (position, &(arrival, handshakes)) in waiting.iter().enumerate() {
            let earlier_writes = match arrival {
                Arrival::Write(write) if is_match(&write) => Some(0),
                Arrival::Write(_) => None,
                Arrival::Forwarded(learner) => {
                    // A packet cannot carry a write from a connection that was opened later.
                    let mut writes = self.forwarded.get(&(learner, leader)).into_iter().flatten();
                    writes.position(|write| is_match(write) && write.connection <= handshakes)
                }
            };
            if let Some(earlier_writes) = earlier_writes {
                candidates.push((earlier_writes, position));
            }
        }

        // If two connections use the same xid, it is the write that no other one has to precede.
        let (_, position) = candidates.into_iter().min()?;
        // The earlier ones, such as sync requests, have needed no proposal.
        waiting.drain(..=position).next_back().map(|(arrival, _)| arrival)
    }

    fn take_arrival(&mut self, server: ServerId) -> Option<Arrival> {
        self.arrival.take_if(|(at, _)| *at == server).map(|(_, arrival)| arrival)
    }
}
