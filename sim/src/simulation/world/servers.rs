//! Drives the simulated servers: their inputs, effects and timers.

use bytes::Bytes;
use zablab_core::endpoint::Endpoint;
use zablab_core::injected_bugs::Bug;
use zablab_core::paxos;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::reason::Reason;
use zablab_core::storage::{Write, snapshot};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{MonoTime, Now, ServerId};
use zablab_core::wire::quorum::PacketKind;

use super::World;
use crate::simulation::event_queue::{Priority, QueueEntry, ScheduledStep};
use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host};
use crate::simulation::io::{LogReadRequest, RejectedWrite};
use crate::simulation::link::{Arrival, Drained};
use crate::simulation::node::Node;
use crate::simulation::trace::EventKind;
use crate::simulation::{old_revisions, sim_config};

/// The duration of a snapshot as a multiple of the sync latency, since a snapshot is much larger.
const SNAPSHOT_LATENCY_FACTOR: u64 = 5;

impl World {
    /// Accepts or refuses an incoming connection request.
    pub(super) fn on_connection_request(
        &mut self,
        lane: HalfConnectionId,
        host: Host,
        port: PortKind,
        from: Host,
    ) {
        let listener = match host {
            Host::Server(sid) => {
                self.nodes.get_mut(&sid).and_then(|node| node.running.server_mut())
            }
            Host::Client(_) => None,
        };
        let Some(running) = listener.filter(|running| running.listening.contains(&port)) else {
            self.net.refuse(self.now, lane.link);
            return;
        };

        let conn = running.next_conn();
        if let (Host::Server(sid), Host::Client(_)) = (host, from) {
            self.checker.on_client_accepted(sid, lane.link);
        }
        self.net.accept(self.now, lane.link, conn);
        self.record(Some(host), EventKind::ConnectionOpened { lane, peer: from });

        if let Host::Server(sid) = host {
            let remote = opener_address(from, lane);
            let subject = None;
            self.handle_server_input(sid, Input::ConnUp { conn, port, remote, subject });
        }
    }

    pub(super) fn deliver_to_server(&mut self, sid: ServerId, arrival: Arrival) {
        match arrival {
            Arrival::Knock { .. } => {}
            Arrival::Up { conn, port, from, .. } => {
                let remote = acceptor_address(from, port);
                let subject = None;
                self.handle_server_input(sid, Input::ConnUp { conn, port, remote, subject });
            }
            Arrival::Message { conn, parts, .. } => {
                for chunk in parts {
                    self.handle_server_input(sid, Input::Bytes { conn, chunk });
                }
            }
            Arrival::Down { conn, .. } => self.handle_server_input(sid, Input::ConnDown { conn }),
        }
    }

    pub(super) fn on_drained(&mut self, sid: ServerId, drained: Drained) {
        self.handle_server_input(
            sid,
            Input::Drained { conn: drained.conn, through: drained.through },
        );
    }

    pub(super) fn tick_server(&mut self, sid: ServerId) {
        if self.is_paxos(sid) {
            self.paxos_input(sid, paxos::Input::Tick);
        } else {
            self.report_transfer_progress(sid);
            self.handle_server_input(sid, Input::Tick);
        }
    }

    /// Passes an input to a running server and executes its effects.
    pub(super) fn handle_server_input(&mut self, sid: ServerId, input: Input) {
        let recorded = self.recording.as_mut().and_then(|state| state.on_input(sid, &input));
        self.call_server(sid, recorded, |process, now, out| process.handle(now, input, out));
    }

    /// Calls a running server and executes its effects. A real server has `recorded` clocks.
    pub(super) fn call_server(
        &mut self,
        sid: ServerId,
        recorded: Option<Now>,
        call: impl FnOnce(&mut Endpoint, Now, &mut Output<Effect>),
    ) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some(running) = node.running.server_mut() else { return };

        let mut out = std::mem::replace(&mut self.out, Output::new(true));
        let now = recorded.unwrap_or_else(|| node.clock.read(self.now));
        call(&mut running.process, now, &mut out);

        // The checker must know about a write before it sees the events that depend on it.
        for effect in &out.effects {
            if let Effect::Persist { ticket, write } = effect {
                self.checker.on_persist_issued(sid, *ticket, write);
            }
        }

        // It also follows the requests that a leader proposes only in a later input.
        let holds_requests = running.process.holds_requests();
        if holds_requests {
            self.checker.set_stalled(sid, true);
        }

        let joiner_writes = running.joiner_writes.clone();
        if self.committed.tracks_database {
            self.track_log(sid, &out.events);
            self.track_quorums(sid, &out.events);
        }

        let mut moved = false;
        let mut is_elected = false;
        for event in out.events.drain(..) {
            if is_only_logged(&event) {
                continue;
            }

            moved |= changes_state(&event);
            is_elected |= matches!(event, Event::RoleChanged { role: Role::Leading, .. });
            self.checker.on_event(sid, &event);
            if let Some(event) = joiner_writes.for_trace(event) {
                self.record(Some(Host::Server(sid)), EventKind::Core(event));
            }
        }
        self.checker.set_stalled(sid, holds_requests);
        self.track_reported_departures(sid);

        if let Some(process) = self.nodes.get(&sid).and_then(Node::process) {
            if moved && !process.is_tree_released() {
                self.checker.on_state(sid, process.database());
            }
            if process.is_serving() {
                if self.has_single_history() {
                    self.committed.on_state(&self.checker, sid, process.database());
                } else {
                    self.committed.follow_latest_leader(sid, process);
                }
            }
        }

        for effect in out.effects.drain(..) {
            self.run_server_effect(sid, effect);
        }
        self.out = out;
        if is_elected {
            self.write_leader_snapshot(sid);
        }
        self.mark_dirty(Host::Server(sid));
        self.report_joiner_write(sid);
    }

    /// Notifies a server that a write without a step is durable, if it has just issued one.
    fn report_joiner_write(&mut self, sid: ServerId) {
        let running = self.nodes.get_mut(&sid).and_then(|node| node.running.server_mut());
        if let Some(through) = running.and_then(|running| running.joiner_writes.take_unreported()) {
            self.checker.on_durable(sid, through);
            self.handle_server_input(sid, Input::Persisted { through });
        }
    }

    fn run_server_effect(&mut self, sid: ServerId, effect: Effect) {
        if self.recording.as_mut().is_some_and(|state| state.on_effect(sid, &effect)) {
            return;
        }

        let host = Host::Server(sid);
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some(running) = node.running.server_mut() else { return };
        match effect {
            Effect::Listen { port, addr: _ } => {
                running.listening.insert(port);
            }
            Effect::Unlisten { port } => {
                running.listening.remove(&port);
            }
            Effect::Connect { conn, port, addr } => {
                // An unknown address behaves like a host that is not listening.
                let simulated = || sim_config::server_at(&addr).map(|(to, _)| to);
                let to = self.recorded_server_at(&addr).or_else(simulated).unwrap_or(ServerId(-1));
                self.net.open(self.now, host, conn, Host::Server(to), port);
            }
            Effect::Disconnect { conn } => self.net.close(self.now, host, conn),
            Effect::Send { conn, message } => _ = self.send(host, conn, vec![message.into_bytes()]),
            Effect::Datagram { to, bytes } => self.send_datagram(sid, to, bytes),
            Effect::SendSnapshot { conn, state } => {
                self.send_snapshot(sid, conn, snapshot::encode_snap_stream(&state).collect());
            }
            Effect::Persist { ticket, write: Write::InstallSnapshot { state } }
                if self.bugs.has(Bug::OldLogKeptAfterSnap) =>
            {
                running.io.add_snapshot(ticket, *state);
            }
            Effect::Persist { ticket, write } => {
                running.joiner_writes.persist(&mut running.io, &mut node.disk, ticket, write)
            }
            Effect::Reload { ticket } => running.io.reload(ticket),
            Effect::ReadLog { conn, mut wanted } => {
                // The limit of a DIFF from the log is a share of the snapshot's size.
                if let (Some(limit), Some(size)) = (&mut wanted.limit, self.data_size) {
                    let percent = u64::from(node.config.log_diff_percent);
                    *limit = limit.saturating_add(size.bytes.saturating_mul(percent) / 100);
                }
                running.io.read_log(LogReadRequest { conn, wanted })
            }
            Effect::Snapshot { state } => running.io.request_snapshot(*state),
            Effect::PauseReads { conn } => {
                self.net.set_reads_paused(host, conn, true);
                self.track_paused_reads(sid, conn);
            }
            Effect::ResumeReads { conn } => self.net.set_reads_paused(host, conn, false),
            // Handshake limits are not simulated, because only servers and clients connect.
            Effect::Known { .. } => {}
            // Only `isro` is simulated. Read-only clients send it to find a read-write server.
            Effect::Command { conn, word, .. } => {
                if &word == b"isro" {
                    let answer = Bytes::from_static(running.process.view().isro().as_bytes());
                    self.send(host, conn, vec![answer]);
                }
                self.net.close(self.now, host, conn);
            }
            Effect::Halt { why } => running.halted = Some(why),
        }
    }

    /// Finishes a server's step: halts the process if requested, starts queued disk IO, and
    /// reschedules its timers.
    pub(super) fn finish_server_step(&mut self, sid: ServerId) {
        self.report_deleted_record(sid);
        self.forget_ended_stall(sid);
        if self.net.is_paused(Host::Server(sid)) {
            return self.reschedule_server(sid);
        }
        if self.is_paxos(sid) && self.finish_paxos_step(sid) {
            return;
        }

        let Some(node) = self.nodes.get_mut(&sid) else { return };
        if let Some(running) = node.running.server_mut() {
            if let Some(why) = running.halted.take() {
                self.stop(sid, why);
                self.mark_dirty(Host::Server(sid));
                return;
            }
            if !self.lasting_faults.contains(Fault::HoldReads { server: sid })
                && let Some((conn, part)) = running.io.held_reads.pop_front()
            {
                return self.handle_server_input(sid, Input::LogRead { conn, part });
            }
            if running.process.has_resumed_requests() {
                return self.process_stalled_requests(sid);
            }
            if let Err(refused) = self.start_disk_jobs(sid) {
                self.reject_disk_op(sid, refused.ticket, refused.diagnostic());
                return;
            }
        }
        self.reschedule_server(sid);
    }

    /// Starts a server's queued disk IO, unless a large snapshot blocks its disk.
    fn start_disk_jobs(&mut self, sid: ServerId) -> Result<(), RejectedWrite> {
        let Some(node) = self.nodes.get_mut(&sid) else { return Ok(()) };
        let running = node.running.server_mut().filter(|it| it.snapshots.blocking.is_none());
        let Some(running) = running else { return Ok(()) };

        running.io.note_commit(&mut node.disk, running.process.commit_bound(), self.now.0);
        let had_snapshot = running.io.snapshot().is_some();
        let has_begun = running.io.start_next(&mut node.disk, node.sync_us)?;
        if !had_snapshot && running.io.snapshot().is_some() {
            self.time_background_snapshot(sid);
        }
        if has_begun && self.data_size.is_some() {
            self.time_disk_operation(sid);
        }
        Ok(())
    }

    pub(super) fn reschedule_server(&mut self, sid: ServerId) {
        let host = Host::Server(sid);
        let is_paused = self.net.is_paused(host);
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let [blocked_until, snapshot_ends] = node.run_snapshot_jobs(self.now, !is_paused);
        let running = if is_paused { None } else { node.running.server() };
        let paxos = if is_paused { None } else { node.running.paxos() };

        let deadline = match paxos {
            Some(paxos) => paxos.process.deadline(),
            None => running.and_then(|running| running.process.deadline()),
        };

        // With equal latencies, a follower's connection reaches the new leader exactly when that
        // leader's `finalizeWait` ends. The timer goes first, so that the leader is listening.
        let goes_first = running.is_some_and(|running| running.process.advances_on_timer())
            && !old_revisions::delivers_before_every_timer(node.config.revision);
        let rank = if goes_first { Priority::Io } else { Priority::Timer };
        let timer = deadline.map(|local| QueueEntry::timer(node.clock.to_global_time(local), host));
        let timer = timer.map(|timer| QueueEntry { rank, ..timer });
        if timer != node.timer {
            node.timer_since = self.now;
        }
        self.event_queue.replace(&mut node.timer, timer);

        // An operation keeps the completion time that was chosen when it started.
        let writes = match paxos {
            Some(paxos) => paxos.io.busy().is_some(),
            None => running.and_then(|running| running.io.busy()).is_some(),
        };
        let mut io_done = None;
        if let Some(due) = blocked_until {
            let due = MonoTime(due.0 + if writes { node.sync_us } else { 0 });
            io_done = Some(QueueEntry::io(due, sid, ScheduledStep::CompleteIo { server: sid }));
        } else if writes {
            io_done = Some(node.io_done.unwrap_or_else(|| {
                let jitter_us = self.net.random_up_to(self.config.timing.sync_jitter_us);
                let due = MonoTime(self.now.0 + node.sync_us + jitter_us);
                QueueEntry::io(due, sid, ScheduledStep::CompleteIo { server: sid })
            }));
        }
        self.event_queue.replace(&mut node.io_done, io_done);

        let mut snapshot_done = None;
        if running.is_some_and(|running| running.io.snapshot().is_some()) {
            snapshot_done = Some(node.snapshot_done.unwrap_or_else(|| {
                let written = snapshot_ends.map_or(self.now, |ends| ends.max(self.now));
                let due = MonoTime(written.0 + node.sync_us * SNAPSHOT_LATENCY_FACTOR);
                QueueEntry::io(due, sid, ScheduledStep::CompleteSnapshot { server: sid })
            }));
        }
        self.event_queue.replace(&mut node.snapshot_done, snapshot_done);
    }
}

/// Returns true if the event changes a server's data or makes it visible to clients.
fn changes_state(event: &Event) -> bool {
    matches!(
        event,
        Event::Applied { .. }
            | Event::Established { .. }
            | Event::PacketReceived { kind: PacketKind::UpToDate, .. }
    )
}

/// Returns the peer address that the opener of a connection sees.
fn acceptor_address(host: Host, port: PortKind) -> String {
    match host {
        Host::Server(sid) => {
            let addr = sim_config::address(sid, port);
            format!("{}:{}", addr.host, addr.port)
        }
        Host::Client(_) => unreachable!("clients do not accept connections"),
    }
}

/// Returns the peer address that the acceptor of a connection sees, with an ephemeral port.
fn opener_address(host: Host, lane: HalfConnectionId) -> String {
    let port = 32_768 + lane.link.0 % 28_000;
    match host {
        Host::Server(sid) => format!("{}:{port}", sim_config::address(sid, PortKind::Client).host),
        Host::Client(id) => format!("{}:{port}", sim_config::client_address(id)),
    }
}

/// Returns whether an event is only for a real server's log. Stored trace hashes do not have it.
fn is_only_logged(event: &Event) -> bool {
    match event {
        Event::ClientRefused { why, .. } => why.reason == Some(Reason::LoginFailed),
        Event::DigestMismatch { .. } => true,
        _ => false,
    }
}
