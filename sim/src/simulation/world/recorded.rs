//! A world that follows a recording of real servers instead of its event queue.
//!
//! The recording is translated to [`Operation`]s, which drive the same servers, links and disks as
//! simulated steps. The event queue is kept up to date although nothing reads it, so a scheduler
//! can continue from any step. See `docs/develop/decisions/0013-live.md`.

mod clients;
mod connections;
mod disks;
mod io_queue;
mod net;
mod processes;

use std::sync::Arc;

use bytes::Bytes;
use zablab_core::config::{Config, HostPort, Membership};
use zablab_core::process::{Effect, Input, PortKind};
use zablab_core::recording::Check;
use zablab_core::sorted::SortedMap;
use zablab_core::storage::FileId;
use zablab_core::types::{ConnId, MonoTime, Now, ServerId, WriteSeq};

use super::World;
use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host, LinkId};
use crate::simulation::io::{InitialDiskError, LogReadRequest};
use crate::simulation::sim_config::SimConfig;
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use zablab_core::injected_bugs::Bugs;

use clients::RealClients;
pub(crate) use clients::{ClientOperation, REAL_CLIENTS_MAX};

/// The smallest change that a recording makes to a world. A recorded step consists of operations of
/// which only the last one emits trace events.
#[derive(Clone, Debug)]
pub(crate) enum Operation {
    /// Advances the global time.
    SetTime(MonoTime),
    /// Advances the global time, and sets the clock readings for a server's next inputs.
    SetClocks { at: MonoTime, server: ServerId, clocks: Now },
    /// Starts a process from the files that the real server found.
    Start { server: ServerId, start: Arc<ProcessStart> },
    /// Ends a process. `code` is its exit code, or `None` if it was killed.
    Exit { server: ServerId, code: Option<i32> },
    /// Pauses or resumes a process, or blocks or heals a link.
    Fault(Fault),
    /// Accepts a connection that another server opened. `input` is the `ConnUp`.
    Accept { server: ServerId, link: LinkId, input: Box<Input> },
    /// Delivers `len` bytes of the first message in flight on a connection between servers.
    Receive { server: ServerId, conn: ConnId, len: u64 },
    /// Completes a reload from the server's disk.
    Reload { server: ServerId, ticket: WriteSeq },
    /// Passes a recorded input to a server, and updates its links and disk to match.
    Input { server: ServerId, input: Input },
    /// Repeats a call of `Endpoint::keep_alive` by a server that was overloaded.
    KeepAlive { server: ServerId, conn: ConnId },
    /// Changes a real client or its connection.
    Client(ClientOperation),
}

/// The reason why an operation is impossible in the replayed state.
pub(crate) type Mismatch = &'static str;

/// The settings of a server, read from its recorded `zoo.cfg`.
#[derive(Clone, Debug)]
pub(crate) struct ServerSettings {
    pub(crate) membership: Membership,
    pub(crate) config: Config,
}

/// Everything that a real process started with.
#[derive(Debug)]
pub(crate) struct ProcessStart {
    pub(crate) pid: u32,
    pub(crate) seed: u64,
    pub(crate) settings: ServerSettings,
    pub(crate) files: Vec<(FileId, Bytes)>,
    /// The clock readings of the first input.
    pub(crate) clocks: Now,
}

/// The additional state of a world that began with a recording.
#[derive(Clone, Debug, Default)]
pub(super) struct RecordingState {
    /// True until the first simulated step.
    is_following: bool,
    /// True between the first operation of a step and its end.
    is_in_step: bool,
    /// The check value of the effects since the end of the last batch.
    check: Check,
    /// The running real processes. Empty in a simulated branch.
    processes: SortedMap<ServerId, RealProcess>,
    /// The messages that have arrived in part: half-connection, sequence number and bytes received.
    partial_messages: Vec<(HalfConnectionId, u64, u64)>,
    pub(super) clients: RealClients,
}

/// The state of a real process's driver.
#[derive(Clone, Debug)]
struct RealProcess {
    pid: u32,
    /// The clock readings of the current batch.
    clocks: Now,
    /// The connections that are open or being opened, whether or not they have a link.
    connections: SortedMap<ConnId, RealConnection>,
    /// The highest id of an accepted connection.
    last_accepted: u64,
    /// The log reads whose results have not arrived.
    log_reads: Vec<LogReadRequest>,
}

#[derive(Clone, Copy, Debug)]
struct RealConnection {
    port: PortKind,
    is_established: bool,
    /// The number of sent bytes that the server knows to be flushed.
    drained: u64,
}

impl RecordingState {
    /// Returns the recorded clock readings for an input of a real process, and tracks the input.
    pub(super) fn on_input(&mut self, sid: ServerId, input: &Input) -> Option<Now> {
        let process = self.processes.get_mut(&sid)?;
        match *input {
            Input::ConnUp { conn, port, .. } => {
                let connection = RealConnection { port, is_established: true, drained: 0 };
                process.connections.insert(conn, connection);
                if !conn.is_outgoing() {
                    process.last_accepted = process.last_accepted.max(conn.0);
                }
            }
            Input::ConnDown { conn } => drop(process.connections.remove(&conn)),
            Input::Drained { conn, through } => {
                if let Some(connection) = process.connections.get_mut(&conn) {
                    connection.drained = through;
                }
            }
            _ => {}
        }
        Some(process.clocks)
    }

    /// Tracks an effect of a real process. Returns true if the world must not execute it, because
    /// the recording has its result.
    pub(super) fn on_effect(&mut self, sid: ServerId, effect: &Effect) -> bool {
        let Some(process) = self.processes.get_mut(&sid) else { return false };
        self.check.add(effect);
        match *effect {
            Effect::Connect { conn, port, .. } => {
                let connection = RealConnection { port, is_established: false, drained: 0 };
                process.connections.insert(conn, connection);
            }
            Effect::Disconnect { conn } | Effect::Command { conn, .. } => {
                process.connections.remove(&conn);
            }
            Effect::ReadLog { conn, wanted } => {
                process.log_reads.push(LogReadRequest { conn, wanted });
                return true;
            }
            _ => {}
        }
        false
    }
}

impl World {
    /// Creates a world that follows a recording. No server is running yet.
    pub(crate) fn for_recording(
        config: SimConfig,
        settings: Vec<ServerSettings>,
    ) -> Result<World, InitialDiskError> {
        let mut world = World::new(Arc::new(config), Bugs::default())?;
        for ServerSettings { membership, config } in settings {
            if let Some(node) = world.nodes.get_mut(&membership.me) {
                node.membership = membership;
                node.config = config;
            }
        }
        world.checker.restrict_to_recording();
        let state = RecordingState { is_following: true, ..RecordingState::default() };
        world.recording = Some(Box::new(state));
        Ok(world)
    }

    /// Returns true if the world began with a recording of real servers.
    pub fn is_recorded(&self) -> bool {
        self.recording.is_some()
    }

    /// Returns true if every step so far came from a recording of real servers.
    pub fn is_following(&self) -> bool {
        self.recording.as_ref().is_some_and(|recording| recording.is_following)
    }

    /// Returns the process id of a server, while the server is a real process.
    pub(crate) fn pid(&self, sid: ServerId) -> Option<u32> {
        Some(self.real_process(sid)?.pid)
    }

    fn real_process(&self, sid: ServerId) -> Option<&RealProcess> {
        self.recording.as_ref()?.processes.get(&sid)
    }

    fn recording_mut(&mut self) -> &mut RecordingState {
        self.recording.as_mut().expect("operations run only in a world that has a recording")
    }

    /// Runs one operation of the current recorded step. Returns the ordinary step that describes
    /// it.
    ///
    /// # Errors
    /// Fails if the operation is impossible. The world must then be discarded.
    pub(crate) fn run_operation(&mut self, operation: &Operation) -> Result<Step, Mismatch> {
        if !std::mem::replace(&mut self.recording_mut().is_in_step, true) {
            self.history.begin_step();
            self.changed_hosts.clear();
            self.checker.begin_step(self.steps + 1);
        }

        let step = match *operation {
            Operation::SetTime(at) => self.set_time(at),
            Operation::SetClocks { at, server, clocks } => {
                let step = self.set_time(at);
                self.set_clocks(server, clocks)?;
                step
            }
            Operation::Start { server, ref start } => self.start_real_process(server, start)?,
            Operation::Exit { server, code } => self.end_real_process(server, code),
            Operation::Fault(fault) => {
                self.inject(fault);
                Step::from(fault)
            }
            Operation::Accept { server, link, ref input } => self.accept(server, link, input)?,
            Operation::Receive { server, conn, len } => self.receive(server, conn, len)?,
            Operation::Reload { server, ticket } => self.complete_reload(server, ticket)?,
            Operation::Input { server, ref input } => self.run_recorded_input(server, input)?,
            Operation::KeepAlive { server, conn } => {
                let clocks = self.real_process(server).map(|process| process.clocks);
                self.call_server(server, clocks, |it, now, out| it.keep_alive(now, conn, out));
                Step::Tick { host: Host::Server(server) }
            }
            Operation::Client(ref operation) => self.run_client_operation(operation),
        };

        self.finish_operation();
        Ok(step)
    }

    /// Ends the current recorded step and returns its trace events.
    pub(crate) fn end_recorded_step(&mut self) -> Vec<TraceEvent> {
        self.recording_mut().is_in_step = false;
        if self.committed.tracks_database && !self.history.service.is_steady {
            self.track_availability();
        }
        self.steps += 1;
        self.drain_events()
    }

    /// Repeats a recorded step that has succeeded in the same state.
    pub(crate) fn repeat_recorded_step(&mut self, operations: &[Operation]) -> Vec<TraceEvent> {
        for operation in operations {
            let result = self.run_operation(operation);
            debug_assert!(result.is_ok(), "a recorded step is not repeatable: {result:?}");
        }
        // The check value was compared when the step was first taken.
        self.take_check_value();
        self.end_recorded_step()
    }

    /// Returns the check value of the servers' effects since the last call.
    pub(crate) fn take_check_value(&mut self) -> u32 {
        self.recording_mut().check.finish()
    }

    /// Advances the time. A real server can be arbitrarily late, so no time limit applies.
    fn set_time(&mut self, at: MonoTime) -> Step {
        self.now = self.now.max(at);
        self.last_overdue = self.now;
        self.last_disruption = self.now;
        self.checker.on_time(self.now, self.now);
        Step::Wait { us: 0 }
    }

    fn run_recorded_input(&mut self, sid: ServerId, input: &Input) -> Result<Step, Mismatch> {
        let step = match *input {
            Input::ConnUp { conn, port, .. } => self.before_conn_up(sid, conn, port)?,
            Input::ConnDown { conn } => self.before_conn_down(sid, conn),
            Input::Bytes { conn, .. } => self.before_unlinked_bytes(sid, conn, input)?,
            Input::SnapshotSent { conn, whole } => {
                self.snapshots_sent.retain(|sent| !whole || *sent != (sid, conn));
                None
            }
            Input::Drained { .. } | Input::ListenFailed | Input::Tick => None,
            Input::Persisted { .. }
            | Input::PersistFailed { .. }
            | Input::LogRead { .. }
            | Input::SnapshotDone { .. }
            | Input::SnapshotFailed { .. } => Some(self.before_disk_input(sid, input)?),
            Input::Start | Input::Datagram { .. } | Input::Reloaded { .. } => {
                return Err("received an input that a running server cannot receive");
            }
        };
        self.handle_server_input(sid, input.clone());
        Ok(step.unwrap_or(Step::Tick { host: Host::Server(sid) }))
    }

    /// Like `finish_step`, but leaves everything that a server can observe to the recording.
    fn finish_operation(&mut self) {
        while self.net.next_drained().is_some() {}
        // Clients get their timers when they become simulated.
        while let Some(host) = self.dirty_hosts.pop() {
            if let Host::Server(sid) = host {
                self.begin_recorded_io(sid);
                self.reschedule_server(sid);
            }
        }
        self.reschedule_network();
    }

    /// Hands the servers, links, disks and clients over to the event queue.
    pub(super) fn leave_recording(&mut self) {
        self.checker.begin_step(self.steps + 1);
        let recording = self.recording_mut();
        recording.is_following = false;
        let processes = std::mem::take(&mut recording.processes);
        for (sid, process) in &processes {
            self.simulate_process(*sid, process);
        }
        self.simulate_clients();
        self.finish_step();
    }

    /// Returns the server whose recorded `zoo.cfg` has this quorum or election address.
    pub(super) fn recorded_server_at(&self, addr: &HostPort) -> Option<ServerId> {
        self.recording.as_ref()?;
        let mut entries =
            self.nodes().filter_map(|(sid, node)| Some((sid, node.membership.own.as_ref()?)));
        entries.find(|(_, own)| own.quorum == *addr || own.election == *addr).map(|(sid, _)| sid)
    }
}
