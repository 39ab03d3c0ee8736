//! Follows each client write until its outcome is certain, which can be long after its client has
//! received CONNECTIONLOSS.

use zablab_core::client::{CallError, CallId};
use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::{Epoch, Path, ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::client::{OpCode, Request};
use zablab_core::wire::quorum::PacketKind;

use crate::simulation::ids::{ClientId, Host, LinkId};
use crate::simulation::link::{EndState, Net};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::committed::CommittedState;

#[derive(Clone, Debug)]
pub(crate) struct PendingWrite {
    pub(crate) client: ClientId,
    pub(crate) call: CallId,
    pub(crate) op: i32,
    pub(crate) path: Option<Path>,
    pub(crate) progress: WriteProgress,
    /// The established epoch when the client received CONNECTIONLOSS, or was killed.
    pub(crate) abandoned_in: Option<Epoch>,
    /// True if its client has been killed.
    is_orphaned: bool,
    /// The client's connection, from the time that the client has given up on it.
    connection: Option<LinkId>,
    /// The server that has received it, and the step in which it did.
    receipt: Option<(ServerId, u64)>,
    /// True in the step that reveals the outcome of an interrupted write.
    pub(crate) is_settled: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WriteProgress {
    Called,
    Received(SessionId, Xid),
    Proposed {
        leader: ServerId,
        zxid: Zxid,
    },
    Committed(Zxid),
    /// Its client no longer waits, and a server has logged it as an error.
    Rejected {
        server: ServerId,
        zxid: Zxid,
    },
}

impl PendingWrite {
    pub(crate) fn zxid(&self) -> Option<Zxid> {
        match self.progress {
            WriteProgress::Proposed { zxid, .. } | WriteProgress::Committed(zxid) => Some(zxid),
            WriteProgress::Called
            | WriteProgress::Received(..)
            | WriteProgress::Rejected { .. } => None,
        }
    }

    fn abandon(&mut self, connection: Option<LinkId>, committed: &CommittedState) {
        self.abandoned_in = Some(committed.established.map_or(Epoch(0), |it| it.0));
        self.connection = connection;
        self.is_settled = matches!(self.progress, WriteProgress::Committed(_));
    }

    /// Returns the server that has received an abandoned write, and the step in which it did.
    pub(crate) fn abandoned_at(&self) -> Option<(ServerId, u64)> {
        let is_received = matches!(self.progress, WriteProgress::Received(..));
        self.receipt.filter(|_| is_received && self.abandoned_in.is_some())
    }

    /// Returns true if it is abandoned, and its connection can no longer deliver it.
    pub(crate) fn is_undeliverable(&self, net: &Net) -> bool {
        let link = self.connection.and_then(|id| net.link(id));
        self.progress == WriteProgress::Called
            && self.abandoned_in.is_some()
            && link.is_none_or(|link| link.acceptor.state != EndState::Open)
    }
}

/// The pending writes of all clients, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct PendingWrites {
    writes: Vec<PendingWrite>,
    /// The connection on which each client has last sent something.
    connections: SortedMap<ClientId, LinkId>,
    /// The connection of the last message that a client has delivered to a server.
    delivering: Option<LinkId>,
}

impl PendingWrites {
    /// Iterates over the writes whose clients are alive.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &PendingWrite> {
        self.writes.iter().filter(|write| !write.is_orphaned)
    }

    pub(crate) fn all(&self) -> &[PendingWrite] {
        &self.writes
    }

    pub(crate) fn on_call(&mut self, client: ClientId, call: CallId, of: &Request) {
        if of.op().is_write() {
            self.writes.push(PendingWrite {
                client,
                call,
                op: of.op().to_wire(),
                path: of.path().cloned(),
                progress: WriteProgress::Called,
                abandoned_in: None,
                is_orphaned: false,
                connection: None,
                receipt: None,
                is_settled: false,
            });
        }
    }

    pub(crate) fn on_killed(&mut self, client: ClientId, committed: &CommittedState) {
        let connection = self.connections.get(&client).copied();
        for write in self.writes.iter_mut().filter(|it| it.client == client) {
            write.is_orphaned = true;
            if write.abandoned_in.is_none() {
                write.abandon(connection, committed);
            }
        }
    }

    /// Notes that no leader will ever propose a write.
    pub(crate) fn on_lost(&mut self, call: CallId) {
        for write in self.writes.iter_mut().filter(|it| it.call == call) {
            write.is_settled = true;
        }
    }

    pub(super) fn remove_settled(&mut self) {
        self.writes.retain(|write| !write.is_settled);
    }

    pub(super) fn on_event(&mut self, step: u64, event: &TraceEvent, committed: &CommittedState) {
        match (&event.what, event.host) {
            (EventKind::ClientReturned { call, outcome }, Some(Host::Client(id))) => {
                let Some(index) = self.writes.iter().position(|it| it.call == *call) else {
                    return;
                };
                if outcome.result == Err(CallError::ConnectionLoss) {
                    self.writes[index].abandon(self.connections.get(&id).copied(), committed);
                } else {
                    self.writes.remove(index);
                }
            }
            (EventKind::MessageSent { lane, .. }, Some(Host::Client(id))) => {
                self.connections.insert(id, lane.link);
            }
            (EventKind::MessageDelivered { lane, from: Host::Client(_), .. }, _) => {
                self.delivering = Some(lane.link);
            }
            (EventKind::Core(event), Some(Host::Server(sid))) => {
                self.on_server_event(step, sid, event, committed);
            }
            _ => {}
        }
    }

    /// A client that still waits needs no verdict, because it gets the error.
    fn reject(&mut self, server: ServerId, zxid: Zxid) {
        self.writes.retain(|it| it.zxid() != Some(zxid) || it.abandoned_in.is_some());
        for write in self.writes.iter_mut().filter(|it| it.zxid() == Some(zxid)) {
            write.progress = WriteProgress::Rejected { server, zxid };
            write.is_settled = true;
        }
    }

    fn on_server_event(
        &mut self,
        step: u64,
        sid: ServerId,
        event: &Event,
        committed: &CommittedState,
    ) {
        let mut writes = self.writes.iter_mut();
        match *event {
            Event::Requested { session, xid, op, ref path } => {
                let key = (WriteProgress::Called, committed.owner(session), op, path);
                // An abandoned write could be mistaken for its retry on another connection.
                let is_match = |it: &&mut PendingWrite| {
                    (it.progress, Some(it.client), it.op, &it.path) == key
                        && (it.abandoned_in.is_none() || it.connection == self.delivering)
                };
                let Some(write) = writes.find(is_match) else { return };
                let received = WriteProgress::Received(session, xid);
                write.progress = received;
                write.receipt = Some((sid, step));

                // If a client has reused the xid, a proposal could belong to either write.
                if self.writes.iter().filter(|it| it.progress == received).count() > 1 {
                    self.writes.retain(|it| it.progress != received);
                }
            }
            Event::Proposed { zxid, op, session, cxid } => {
                let received = WriteProgress::Received(session, cxid);
                let Some(write) = writes.find(|it| it.progress == received) else { return };
                write.progress = WriteProgress::Proposed { leader: sid, zxid };
                // A request that fails validation is proposed too, but changes nothing.
                if op == OpCode::Error.to_wire() {
                    self.reject(sid, zxid);
                }
            }
            // Only applying a `multi` shows that it has failed.
            Event::Applied { zxid, error, .. } if error != 0 => self.reject(sid, zxid),
            Event::Committed { zxid } => {
                let proposed = WriteProgress::Proposed { leader: sid, zxid };
                let Some(write) = writes.find(|it| it.progress == proposed) else { return };
                write.progress = WriteProgress::Committed(zxid);
                write.is_settled = write.abandoned_in.is_some();
            }
            // A write of an earlier epoch is in the new leader's history, or will never commit.
            Event::PacketReceived { kind: PacketKind::UpToDate, from, .. } => {
                let Some((epoch, _)) = committed.established.filter(|it| it.1 == from) else {
                    return;
                };
                for write in writes {
                    write.is_settled |= match write.progress {
                        WriteProgress::Proposed { zxid, .. } => zxid.epoch() < epoch,
                        _ => write.abandoned_in.is_some_and(|abandoned| abandoned < epoch),
                    };
                }
            }
            _ => {}
        }
    }
}
