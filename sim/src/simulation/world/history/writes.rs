//! Follows each client write until its outcome is certain, which can be long after its client has
//! received CONNECTIONLOSS.

use zablab_core::client::{CallError, CallId};
use zablab_core::trace::Event;
use zablab_core::types::{Epoch, Path, ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::client::{OpCode, Request};
use zablab_core::wire::quorum::PacketKind;

use crate::simulation::ids::{ClientId, Host};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::committed::CommittedState;

#[derive(Clone, Debug)]
pub(crate) struct PendingWrite {
    pub(crate) client: ClientId,
    pub(crate) call: CallId,
    pub(crate) op: i32,
    pub(crate) path: Option<Path>,
    pub(crate) progress: WriteProgress,
    /// The established epoch when the client received CONNECTIONLOSS.
    pub(crate) abandoned_in: Option<Epoch>,
    /// True in the step that reveals the outcome of an interrupted write.
    pub(crate) is_settled: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WriteProgress {
    Called,
    Received(SessionId, Xid),
    Proposed { leader: ServerId, zxid: Zxid },
    Committed(Zxid),
}

impl PendingWrite {
    fn zxid(&self) -> Option<Zxid> {
        match self.progress {
            WriteProgress::Proposed { zxid, .. } | WriteProgress::Committed(zxid) => Some(zxid),
            WriteProgress::Called | WriteProgress::Received(..) => None,
        }
    }
}

/// The pending writes of all clients, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct PendingWrites(Vec<PendingWrite>);

impl PendingWrites {
    pub(crate) fn iter(&self) -> impl Iterator<Item = &PendingWrite> {
        self.0.iter()
    }

    pub(crate) fn on_call(&mut self, client: ClientId, call: CallId, of: &Request) {
        if of.op().is_write() {
            let op = of.op().to_wire();
            let path = of.path().cloned();
            let progress = WriteProgress::Called;
            let abandoned_in = None;
            let is_settled = false;
            self.0.push(PendingWrite {
                client,
                call,
                op,
                path,
                progress,
                abandoned_in,
                is_settled,
            });
        }
    }

    pub(super) fn remove_settled(&mut self) {
        self.0.retain(|write| !write.is_settled);
    }

    pub(super) fn on_event(&mut self, event: &TraceEvent, committed: &CommittedState) {
        match (&event.what, event.host) {
            (EventKind::ClientReturned { call, outcome }, _) => {
                let Some(index) = self.0.iter().position(|it| it.call == *call) else { return };
                if outcome.result != Err(CallError::ConnectionLoss) {
                    self.0.remove(index);
                    return;
                }
                let write = &mut self.0[index];
                write.abandoned_in = Some(committed.established.map_or(Epoch(0), |it| it.0));
                write.is_settled = matches!(write.progress, WriteProgress::Committed(_));
            }
            // A request that was lost with an earlier connection could be mistaken for its retry.
            (EventKind::ClientConnected { .. }, Some(Host::Client(id))) => {
                self.forget(id, |it| {
                    it.abandoned_in.is_some() && it.progress == WriteProgress::Called
                });
            }
            (EventKind::Core(event), Some(Host::Server(sid))) => {
                self.on_server_event(sid, event, committed);
            }
            _ => {}
        }
    }

    /// Forgets the matching writes of a client.
    pub(crate) fn forget(&mut self, client: ClientId, matches: fn(&PendingWrite) -> bool) {
        self.0.retain(|it| it.client != client || !matches(it));
    }

    fn on_server_event(&mut self, sid: ServerId, event: &Event, committed: &CommittedState) {
        let mut writes = self.0.iter_mut();
        match *event {
            Event::Requested { session, xid, op, ref path } => {
                let key = (WriteProgress::Called, committed.owner(session), op, path);
                let Some(write) =
                    writes.find(|it| (it.progress, Some(it.client), it.op, &it.path) == key)
                else {
                    return;
                };
                let received = WriteProgress::Received(session, xid);
                write.progress = received;

                // If a client has reused the xid, a proposal could belong to either write.
                if self.0.iter().filter(|it| it.progress == received).count() > 1 {
                    self.0.retain(|it| it.progress != received);
                }
            }
            Event::Proposed { zxid, op, session, cxid } => {
                let received = WriteProgress::Received(session, cxid);
                let Some(write) = writes.find(|it| it.progress == received) else { return };
                write.progress = WriteProgress::Proposed { leader: sid, zxid };
                // A request that fails validation is proposed too, but changes nothing.
                if op == OpCode::Error.to_wire() {
                    self.0.retain(|it| it.zxid() != Some(zxid));
                }
            }
            // Only applying a `multi` shows that it has failed.
            Event::Applied { zxid, error, .. } if error != 0 => {
                self.0.retain(|it| it.zxid() != Some(zxid));
            }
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
