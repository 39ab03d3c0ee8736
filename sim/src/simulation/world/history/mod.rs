//! The past events that the lab needs to summarize a run and to explain its state.
//!
//! The history is part of the world, so that a run which resumes from a checkpoint is narrated in
//! the same way. It never affects a run.

mod faults;
mod writes;

use zablab_core::trace::{Event, Phase, Role, SyncMode};
use zablab_core::types::{Epoch, MonoTime, ServerId};
use zablab_core::wire::quorum::PacketKind;

use super::committed::CommittedState;
use crate::ids::Host;
use crate::link::Net;
use crate::trace::{EventKind, TraceEvent};
pub(crate) use faults::{FaultKind, PastFaults};
pub(crate) use writes::{PendingWrite, PendingWrites, WriteProgress};

/// The recent past of a run. Steps are identified by the value of `step` during them.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    /// The number of steps begun, including impossible ones.
    pub(crate) step: u64,
    pub(crate) faults: PastFaults,
    pub(crate) writes: PendingWrites,
    hosts: Vec<(Host, HostHistory)>,
}

/// The recent past of a server or client.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HostHistory {
    /// The last leader of a server, which may be the server itself, or the last server of a client.
    pub(crate) upstream: Option<ServerId>,
    /// The step in which the host joined `upstream`.
    joined: u64,
    /// Whether a server is in the broadcast phase, or a client is connected.
    is_active: bool,
    /// The established epoch when a client last connected.
    epoch: Option<Epoch>,
    /// True if the client's last two connections were made in different epochs.
    pub(crate) has_changed_epoch: bool,
    /// The step in which the host last stopped being active, or started.
    pub(crate) interrupted: Option<u64>,
    /// The step of the last fault before that, on the host or between it and its leader.
    interrupted_after: Option<u64>,
    /// The roles that a server has left without serving, since the last fault or repair.
    pub(crate) failed_attempts: u32,
    /// The step in which the last of those attempts ended.
    last_failure: Option<u64>,
    /// The time at which a server last started or crashed.
    pub(crate) started_or_crashed: Option<MonoTime>,
    /// The time at which a server last left a role.
    pub(crate) left_role: Option<MonoTime>,
    pub(crate) sync: Option<LearnerSync>,
}

impl HostHistory {
    /// Returns the steps that have left the host without a role or connection, latest first.
    pub(crate) fn interruption(&self) -> [Option<u64>; 3] {
        let steps = [self.last_failure, self.interrupted, self.interrupted_after];
        if self.is_active { [None; 3] } else { steps }
    }
}

/// How a learner is synchronized by its current leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LearnerSync {
    pub(crate) mode: SyncMode,
    pub(crate) entries: u32,
    /// The first step after the choice in which any learner of that leader began to synchronize.
    pub(crate) begun: Option<u64>,
}

impl History {
    pub(crate) fn of(&self, host: Host) -> HostHistory {
        self.hosts.iter().find(|(other, _)| *other == host).map(|it| it.1).unwrap_or_default()
    }

    fn of_mut(&mut self, host: Host) -> &mut HostHistory {
        let index = self.hosts.iter().position(|(other, _)| *other == host).unwrap_or_else(|| {
            self.hosts.push((host, HostHistory::default()));
            self.hosts.len() - 1
        });
        &mut self.hosts[index].1
    }

    pub(super) fn begin_step(&mut self) {
        self.step += 1;
        self.writes.remove_settled();
    }

    pub(super) fn on_event(&mut self, event: &TraceEvent, net: &Net, committed: &CommittedState) {
        self.writes.on_event(event, committed);
        self.faults.on_event(self.step, event, net);
        if let EventKind::FaultInjected(_) = event.what {
            self.hosts.iter_mut().for_each(|(_, host)| host.failed_attempts = 0);
        }
        let (Some(host), step) = (event.host, self.step) else { return };
        match (&event.what, host) {
            (EventKind::Started { .. } | EventKind::Crashed { .. }, _) => {
                *self.of_mut(host) = HostHistory {
                    interrupted: Some(step),
                    started_or_crashed: Some(event.at),
                    ..HostHistory::default()
                };
            }
            (EventKind::ClientConnected { server, .. }, _) => {
                let (client, epoch) = (self.of_mut(host), committed.established.map(|it| it.0));
                client.has_changed_epoch = client.epoch.is_some() && client.epoch != epoch;
                (client.upstream, client.joined) = (Some(*server), step);
                (client.is_active, client.epoch) = (true, epoch);
            }
            (EventKind::ClientDisconnected, _) if self.of(host).is_active => self.interrupt(host),
            (EventKind::Core(core), Host::Server(sid)) => self.on_server_event(sid, core, event.at),
            _ => {}
        }
    }

    fn on_server_event(&mut self, sid: ServerId, event: &Event, now: MonoTime) {
        let (host, step) = (Host::Server(sid), self.step);
        match *event {
            Event::RoleChanged {
                role: Role::Leading | Role::Following | Role::Observing,
                leader,
            } => {
                let server = self.of_mut(host);
                (server.upstream, server.joined) = (leader.or(Some(sid)), step);
                server.sync = None;
            }
            Event::PhaseEntered { phase: Phase::Broadcast } => {
                let server = self.of_mut(host);
                (server.is_active, server.failed_attempts, server.last_failure) = (true, 0, None);
            }
            Event::RoleLeft { .. }
            | Event::DiskTimedOut { .. }
            | Event::PauseDetected { .. }
            | Event::ListenFailed => {
                let server = self.of_mut(host);
                (server.sync, server.left_role) = (None, Some(now));
                if server.is_active {
                    return self.interrupt(host);
                }
                server.failed_attempts += 1;
                server.last_failure = Some(step);
            }
            Event::SyncChosen { learner, mode, entries, .. } => {
                let sync = LearnerSync { mode, entries, begun: None };
                self.of_mut(Host::Server(learner)).sync = Some(sync);
            }
            Event::PacketReceived {
                from,
                kind: PacketKind::Diff | PacketKind::Trunc | PacketKind::Snap,
                ..
            } => {
                let learners = self.hosts.iter_mut().filter(|(_, it)| it.upstream == Some(from));
                for sync in learners.filter_map(|(_, learner)| learner.sync.as_mut()) {
                    sync.begun.get_or_insert(step);
                }
            }
            _ => {}
        }
    }

    /// Records that a server has stopped serving, or that a client has lost its connection.
    fn interrupt(&mut self, host: Host) {
        let (past, step) = (self.of(host), self.step);
        // A leader depends on all other servers.
        let upstream = past.upstream.map(Host::Server).filter(|upstream| *upstream != host);
        let inherited = upstream.map(|it| self.of(it)).filter(|it| !it.is_active);
        let own = self.faults.last_between(host, upstream).filter(|fault| *fault > past.joined);
        let now = self.of_mut(host);
        now.interrupted_after = inherited.and_then(|it| it.interrupted_after).or(own);
        (now.is_active, now.interrupted) = (false, Some(step));
    }
}
