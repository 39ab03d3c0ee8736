//! Drives the simulated servers: their inputs, effects, disk IO and process lifecycle.

use bytes::Bytes;
use zablab_core::config::Ensemble;
use zablab_core::endpoint::Endpoint;
use zablab_core::paxos;
use zablab_core::process::{Effect, Input, Out, PortKind, Process};
use zablab_core::sorted::SortedSet;
use zablab_core::storage::{Write, snapshot};
use zablab_core::trace::Event;
use zablab_core::types::{Mono, ServerId};
use zablab_core::wire::quorum::PacketKind;

use super::World;
use crate::agenda::{Auto, Entry};
use crate::bugs::Bug;
use crate::fault::{Keep, Named, Stored};
use crate::given::{self, Preset};
use crate::io::{self, Batch, Busy, Io, Part};
use crate::link::{Arrival, Drained};
use crate::names::{Host, LaneId};
use crate::node::{Node, Running, RunningServer};
use crate::trace::What;

/// The duration of a snapshot as a multiple of the sync latency, since a snapshot is much larger.
const SNAPSHOT_SYNCS: u64 = 5;

/// Server inputs and effects.
impl World {
    /// Accepts or refuses an incoming connection request.
    pub(super) fn knock(&mut self, lane: LaneId, host: Host, port: PortKind, from: Host) {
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
        self.net.accept(self.now, lane.link, conn);
        self.record(Some(host), What::ConnectionOpened { lane, peer: from });
        if let Host::Server(sid) = host {
            let (remote, subject) = (caller_name(from, lane), None);
            self.input(sid, Input::ConnUp { conn, port, remote, subject });
        }
    }

    pub(super) fn tell_server(&mut self, sid: ServerId, arrival: Arrival) {
        match arrival {
            Arrival::Knock { .. } => {}
            Arrival::Up { conn, port, from, .. } => {
                let (remote, subject) = (callee_name(from, port), None);
                self.input(sid, Input::ConnUp { conn, port, remote, subject });
            }
            Arrival::Message { conn, parts, .. } => {
                for chunk in parts {
                    self.input(sid, Input::Bytes { conn, chunk });
                }
            }
            Arrival::Down { conn, .. } => self.input(sid, Input::ConnDown { conn }),
        }
    }

    pub(super) fn drained(&mut self, sid: ServerId, word: Drained) {
        self.input(sid, Input::Drained { conn: word.conn, through: word.through });
    }

    pub(super) fn tick_server(&mut self, sid: ServerId) {
        if self.is_paxos(sid) {
            self.tell_paxos(sid, paxos::Input::Tick);
        } else {
            self.input(sid, Input::Tick);
        }
    }

    /// Passes an input to a running server and executes its effects.
    pub(super) fn input(&mut self, sid: ServerId, input: Input) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some(running) = node.running.server_mut() else { return };
        let mut out = std::mem::replace(&mut self.out, Out::new(true));
        running.process.handle(node.clock.read(self.now), input, &mut out);
        for effect in &out.effects {
            if let Effect::Persist { ticket, write } = effect {
                self.checker.on_persist_issued(sid, *ticket, write);
            }
        }
        let mut moved = false;
        for event in out.events.drain(..) {
            moved |= changes_state(&event);
            self.checker.on_event(sid, &event);
            self.record(Some(Host::Server(sid)), What::Core(event));
        }
        if moved && let Some(process) = self.nodes.get(&sid).and_then(Node::process) {
            self.checker.on_state(sid, process.database());
        }
        for effect in out.effects.drain(..) {
            self.run(sid, effect);
        }
        self.out = out;
        self.touch(Host::Server(sid));
    }

    fn run(&mut self, sid: ServerId, effect: Effect) {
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
                let to = given::server_at(&addr).map_or(ServerId(-1), |(to, _)| to);
                self.net.open(self.now, host, conn, Host::Server(to), port);
            }
            Effect::Disconnect { conn } => self.net.close(self.now, host, conn),
            Effect::Send { conn, message } => self.send(host, conn, vec![message.into_bytes()]),
            Effect::Datagram { to, bytes } => self.post(sid, to, bytes),
            Effect::SendSnapshot { conn, state } => {
                let parts = snapshot::encode_snap_stream(&state).collect();
                self.send(host, conn, parts);
                self.snapshots_sent.push((sid, conn));
            }
            Effect::Persist { ticket, write: Write::InstallSnapshot { state } }
                if self.bugs.has(Bug::M12) =>
            {
                running.io.add_snapshot(ticket, *state);
            }
            Effect::Persist { ticket, write } => running.io.persist(ticket, write),
            Effect::Reload { ticket } => running.io.reload(ticket),
            Effect::ReadLog { conn, wanted } => running.io.read_log(Part { conn, wanted }),
            Effect::Snapshot { state } => running.io.want_snapshot(*state),
            Effect::PauseReads { conn } => self.net.pause(host, conn, true),
            Effect::ResumeReads { conn } => self.net.pause(host, conn, false),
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
}

/// Disk IO and disk faults.
impl World {
    /// Completes the write batch or read in progress on a server's disk.
    pub(super) fn complete_io(&mut self, sid: ServerId) {
        if self.is_paxos(sid) {
            return self.complete_paxos_io(sid);
        }
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        // Clear the entry so that the next operation gets its own latency.
        self.agenda.replace(&mut node.io_done, None);
        let Some(running) = node.running.server_mut() else { return };
        match running.io.busy() {
            None => {}
            Some(Busy::Writes { first, through, what }) => {
                let failed = if std::mem::take(&mut node.sync_fails) {
                    node.disk.fail();
                    running.io.give_up();
                    Some(String::from("the sync failed"))
                } else {
                    running.io.finish(&mut node.disk).err().map(|full| full.to_string())
                };
                let Some(error) = failed else {
                    self.checker.on_durable(sid, through);
                    self.record(Some(Host::Server(sid)), What::DiskSynced { through });
                    return self.input(sid, Input::Persisted { through });
                };
                self.record(Some(Host::Server(sid)), What::DiskFailed { ticket: first });
                if self.stops_on_failed(what) {
                    self.input(sid, Input::PersistFailed { ticket: first, error });
                } else {
                    self.checker.on_failed(sid, through);
                    self.input(sid, Input::Persisted { through });
                }
            }
            Some(Busy::Reload(ticket)) => match running.io.finish_reload(&mut node.disk) {
                Ok(recovered) => {
                    self.checker.on_reload(sid, &recovered);
                    let recovered = Box::new(recovered);
                    self.input(sid, Input::Reloaded { ticket, recovered });
                }
                Err(why) => self.refuse(sid, ticket, why.to_string()),
            },
            Some(Busy::ReadLog(part)) => {
                let found = running.io.finish_read();
                if node.holds_reads {
                    running.io.held_reads.push_back((part.conn, found));
                    return self.touch(Host::Server(sid));
                }
                self.input(sid, Input::LogRead { conn: part.conn, part: found });
            }
        }
    }

    /// Ends all log read stalls. Each server receives its held results at the end of the step.
    pub(super) fn release_reads(&mut self) {
        let holding = self.nodes().filter(|(_, node)| node.holds_reads).map(|(sid, _)| sid);
        for sid in holding.collect::<Vec<_>>() {
            if let Some(node) = self.nodes.get_mut(&sid) {
                node.holds_reads = false;
            }
            self.touch(Host::Server(sid));
        }
    }

    /// Completes a server's background snapshot.
    pub(super) fn complete_snapshot(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        self.agenda.replace(&mut node.snapshot_done, None);
        let Some(running) = node.running.server_mut() else { return };
        let Some((zxid, written)) = running.io.finish_snapshot(&mut node.disk) else { return };
        match written {
            Ok(()) => {
                self.record(Some(Host::Server(sid)), What::SnapshotWritten { zxid });
                self.input(sid, Input::SnapshotDone { zxid });
            }
            Err(full) => {
                let error = full.to_string();
                self.input(sid, Input::SnapshotFailed { zxid, error });
            }
        }
    }

    /// Returns true if a failure of this kind of batch is reported to the server, which then halts.
    fn stops_on_failed(&self, batch: Batch) -> bool {
        match batch {
            Batch::Epochs => !self.bugs.has(Bug::M15),
            Batch::Records => !self.bugs.has(Bug::M17),
            Batch::Cut => !self.bugs.has(Bug::M10),
            Batch::Config | Batch::Installs => true,
        }
    }

    /// Sets the free space on a server's disk. `None` means unlimited.
    pub(super) fn limit_disk(&mut self, sid: ServerId, room: Option<u64>) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        node.disk.limit(room);
        self.look(Host::Server(sid));
    }

    /// Corrupts one byte on a server's disk.
    pub(super) fn flip_byte(&mut self, sid: ServerId, of: Stored, at: u32) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some((file, at)) = io::find(&node.disk, of, at) else { return };
        if node.disk.flip(&file, at) {
            self.checker.on_damaged(sid);
            self.look(Host::Server(sid));
        }
    }

    /// Changes a server's `myid`, provided that the new id belongs to a configured server.
    pub(super) fn set_myid(&mut self, sid: ServerId, says: ServerId) {
        if self.given.standalone || !self.given.servers.contains_key(&says) {
            return;
        }
        if let Some(node) = self.nodes.get_mut(&sid) {
            node.membership.me = says;
        }
    }

    /// Replaces the server list that a server reads at its next start. With reconfiguration
    /// enabled, the dynamic configuration file takes precedence.
    pub(super) fn set_zoo_cfg(&mut self, sid: ServerId, names: Named) {
        let servers = self.given.servers.iter().filter(|(sid, _)| names.has(**sid));
        let lines = servers.map(|(sid, server)| (*sid, given::entry_of(*sid, server.role)));
        let ensemble = Ensemble { servers: lines.collect(), ..Ensemble::default() };
        if let Some(node) = self.nodes.get_mut(&sid).filter(|_| !self.given.standalone) {
            node.membership.ensemble = Some(ensemble);
        }
    }

    /// Backs up the durable state of a server's disk.
    pub(super) fn copy_disk(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        node.copy = Some(node.disk.copy());
    }

    /// Restores a stopped server's disk from its backup.
    pub(super) fn restore_disk(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };
        let Some(copy) = node.copy.clone() else { return };
        node.disk = copy;
        self.checker.on_replaced(sid);
        self.look(Host::Server(sid));
    }

    fn refuse(&mut self, sid: ServerId, ticket: zablab_core::types::Ticket, why: String) {
        self.record(Some(Host::Server(sid)), What::DiskRefused { ticket, why: why.clone() });
        self.input(sid, Input::PersistFailed { ticket, error: why });
    }

    /// Finishes a server's step: halts the process if requested, starts queued disk IO, and
    /// reschedules its timers.
    pub(super) fn settle_server(&mut self, sid: ServerId) {
        if self.net.is_asleep(Host::Server(sid)) {
            return self.schedule(sid);
        }
        if self.is_paxos(sid) && self.settle_paxos(sid) {
            return;
        }
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        if let Some(running) = node.running.server_mut() {
            if let Some(why) = running.halted.take() {
                self.stop(sid, why);
                self.touch(Host::Server(sid));
                return;
            }
            if !node.holds_reads
                && let Some((conn, part)) = running.io.held_reads.pop_front()
            {
                return self.input(sid, Input::LogRead { conn, part });
            }
            if let Err(refused) = running.io.begin(&mut node.disk) {
                self.refuse(sid, refused.ticket, refused.why.to_string());
                return;
            }
        }
        self.schedule(sid);
    }

    fn schedule(&mut self, sid: ServerId) {
        let host = Host::Server(sid);
        let asleep = self.net.is_asleep(host);
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let running = node.running.server().filter(|_| !asleep);
        let paxos = node.running.paxos().filter(|_| !asleep);
        let deadline = match paxos {
            Some(paxos) => paxos.process.deadline(),
            None => running.and_then(|running| running.process.deadline()),
        };
        let timer = deadline.map(|local| Entry::timer(node.clock.due(local), host));
        if timer != node.timer {
            node.timer_since = self.now;
        }
        self.agenda.replace(&mut node.timer, timer);
        // An operation keeps the completion time that was chosen when it started.
        let writes = match paxos {
            Some(paxos) => paxos.io.busy().is_some(),
            None => running.and_then(|running| running.io.busy()).is_some(),
        };
        let io_done = writes.then(|| {
            let fresh = || {
                let jitter_us = self.net.draw(self.given.timing.sync_jitter_us);
                let due = Mono(self.now.0 + node.sync_us + jitter_us);
                Entry::io(due, sid, Auto::CompleteIo { server: sid })
            };
            node.io_done.unwrap_or_else(fresh)
        });
        self.agenda.replace(&mut node.io_done, io_done);
        let snapshot_done = running.and_then(|running| running.io.snapshot()).map(|_| {
            let fresh = || {
                let due = Mono(self.now.0 + node.sync_us * SNAPSHOT_SYNCS);
                Entry::io(due, sid, Auto::CompleteSnapshot { server: sid })
            };
            node.snapshot_done.unwrap_or_else(fresh)
        });
        self.agenda.replace(&mut node.snapshot_done, snapshot_done);
    }
}

/// Process startup and termination.
impl World {
    pub(super) fn start(&mut self, sid: ServerId) {
        let host = Host::Server(sid);
        self.net.power_on(host);
        if self.is_paxos(sid) {
            return self.start_paxos(sid);
        }
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };
        self.moved_bytes += node.disk.size();
        let started = Io::start(&mut node.disk, self.bugs).map_err(|why| why.to_string());
        let started = started.and_then(|(io, recovered)| {
            let read = io::read_config(&node.disk, &node.membership);
            Ok((io, recovered, read.map_err(|why| why.to_string())?))
        });
        let (io, mut recovered, membership) = match started {
            Ok(started) => started,
            Err(why) => {
                self.record(Some(host), What::StartRefused { why });
                return;
            }
        };
        node.starts += 1;
        node.clock.restart(self.now);
        self.checker.on_start(sid, &recovered);
        self.checker.on_config(sid, &membership, self.given.timing.reconfig);
        let notes = recovered.notes.clone();
        let seed = seed_of(self.given.seed, sid, node.starts);
        let preset = match node.starts {
            1 => self.given.servers[&sid].preset,
            _ => Preset::default(),
        };
        if let Some((first, last)) = preset.commit_log {
            recovered.recent.retain(|record| (first..=last).contains(&record.zxid()));
        }
        let mut process = Endpoint::with_policy(
            membership,
            node.config.clone(),
            recovered,
            seed,
            self.bugs.policy(),
        );
        if let Some(round) = preset.round {
            process.preset_round(round);
        }
        if let Some(counter) = preset.counter {
            process.preset_counter(counter);
        }
        let listening = SortedSet::new();
        let running = RunningServer { process, io, listening, accepted: 0, halted: None };
        node.running = Running::Server(Box::new(running));
        self.record(Some(host), What::Started { notes });
        self.input(sid, Input::Start);
    }

    /// Disconnects a machine from the network silently, whether or not its process is running.
    pub(super) fn power_off(&mut self, sid: ServerId) {
        if self.nodes.contains_key(&sid) {
            self.net.power_off(self.now, Host::Server(sid));
        }
    }

    /// Simulates a power failure during a sync.
    pub(super) fn lose_sectors(&mut self, sid: ServerId, mask: u32, syncs: u32) {
        self.power_off(sid);
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| node.is_up()) else { return };
        let lost = node.disk.lose_sectors(mask, syncs);
        // No unsynced changes remain, so there is no prefix to keep.
        let keep = Keep::NOTHING;
        self.go_down(sid, keep);
        self.record(Some(Host::Server(sid)), What::Crashed { keep, lost });
    }

    /// Crashes a server process.
    pub(super) fn crash(&mut self, sid: ServerId, keep: Keep) {
        if let Some(lost) = self.go_down(sid, keep) {
            self.record(Some(Host::Server(sid)), What::Crashed { keep, lost });
        }
    }

    pub(super) fn wipe_disk(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };
        node.disk.wipe();
        self.checker.on_wiped(sid);
        self.look(Host::Server(sid));
    }

    /// Halts a process at its own request. The operating system still writes all buffered data.
    pub(super) fn stop(&mut self, sid: ServerId, why: String) {
        if self.go_down(sid, Keep::ALL).is_some() {
            self.record(Some(Host::Server(sid)), What::Stopped { why });
        }
    }

    /// Terminates a process. Returns the number of lost disk changes, or `None` if it was not
    /// running.
    fn go_down(&mut self, sid: ServerId, keep: Keep) -> Option<u32> {
        let node = self.nodes.get_mut(&sid)?;
        node.is_up().then_some(())?;
        node.running = Running::Nothing;
        let lost = node.disk.crash(keep);
        self.net.crash(self.now, Host::Server(sid));
        self.net.sleep(Host::Server(sid), false);
        self.checker.on_crash(sid);
        self.touch(Host::Server(sid));
        Some(lost)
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

/// Derives a process's seed, which differs for each server and each start.
pub(super) fn seed_of(seed: u64, sid: ServerId, starts: u32) -> u64 {
    let place = (sid.0 as u64) << 32 | u64::from(starts);
    seed.wrapping_add(place.wrapping_mul(0x9e37_79b9_7f4a_7c15))
}

/// Returns the peer address that the opener of a connection sees.
fn callee_name(host: Host, port: PortKind) -> String {
    match host {
        Host::Server(sid) => {
            let addr = given::address(sid, port);
            format!("{}:{}", addr.host, addr.port)
        }
        Host::Client(_) => unreachable!("clients do not accept connections"),
    }
}

/// Returns the peer address that the acceptor of a connection sees, with an ephemeral port.
fn caller_name(host: Host, lane: LaneId) -> String {
    let port = 32_768 + lane.link.0 % 28_000;
    match host {
        Host::Server(sid) => format!("{}:{port}", given::address(sid, PortKind::Client).host),
        Host::Client(id) => format!("{}:{port}", given::client_address(id)),
    }
}
