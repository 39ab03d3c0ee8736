//! The complete state of a simulation: servers, network, disks, clocks and clients.
//!
//! The same configuration and steps always produce the same world. Cloning is cheap, which supports
//! rewinding and search. A [scheduler](super::scheduler) chooses the next step, not
//! the world.

pub(crate) mod availability;
mod ballots;
pub(crate) mod claims;
mod clients;
mod committed;
mod console;
mod datagrams;
mod departures;
mod disk_faults;
mod establish;
pub(crate) mod fates;
mod fault_schedule;
mod frozen;
mod harms;
pub(crate) mod history;
mod lasting_faults;
mod observations;
mod offline_clients;
mod paxos;
mod quorums;
pub(crate) mod recorded;
mod server_disks;
mod server_processes;
mod servers;
mod sessions;
mod snapshot_times;
mod stalls;
mod temporary_faults;
mod timeliness;
mod transaction_logs;

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use bytes::Bytes;
use zablab_core::config::Revision;
use zablab_core::endpoint::Endpoint;
use zablab_core::paxos::PaxosView;
use zablab_core::process::{Effect, Input, Output, Process};
use zablab_core::sorted::SortedMap;
use zablab_core::trace::Role;
use zablab_core::types::{ConnId, Epoch, MonoTime, ServerId};
use zablab_core::view::ServerView;
use zablab_core::wire::datagram::AuthFastMessage;
use zablab_core::wire::election::{PeerState, Vote};

use crate::invariants::{Checker, TimeLimits, Violation};
use crate::simulation::client::Client;
use crate::simulation::data_size::DataSize;
use crate::simulation::event_queue::{EventQueue, QueueEntry};
use crate::simulation::fault::Fault;
use crate::simulation::fingerprint::Fnv;
use crate::simulation::ids::{ClientId, HalfConnectionId, Host};
use crate::simulation::io::InitialDiskError;
use crate::simulation::link::{Arrival, Net};
use crate::simulation::node::Node;
use crate::simulation::sim_config::SimConfig;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::{link, old_revisions};
use committed::CommittedState;
use history::History;
use lasting_faults::LastingFaults;
use zablab_core::injected_bugs::Bugs;

/// The complete state of a simulation at one instant.
#[derive(Clone, Debug)]
pub struct World {
    config: Arc<SimConfig>,
    bugs: Bugs,
    now: MonoTime,
    nodes: SortedMap<ServerId, Node>,
    clients: SortedMap<ClientId, Client>,
    net: Net,
    event_queue: EventQueue,
    fault_schedule: fault_schedule::FaultSchedule,
    lasting_faults: LastingFaults,
    checker: Checker,
    committed: CommittedState,
    history: History,
    /// The last time at which a fault or delay disrupted the ensemble.
    last_disruption: MonoTime,
    /// The last time at which a step was overdue or a host was paused.
    last_overdue: MonoTime,
    /// The last time at which a step was overdue.
    last_late_step: MonoTime,
    /// The time of the next check for ongoing disruptions.
    next_disruption_check: MonoTime,
    /// True while any link is slow or lossy.
    has_slow_links: bool,
    next_call: u64,
    next_event: u64,
    /// The number of bytes sent or read from disk.
    moved_bytes: u64,
    /// The number of steps applied.
    steps: u64,
    events: Vec<TraceEvent>,
    /// The output buffer for servers. It is empty between inputs, and reused to avoid allocations.
    out: Output<Effect>,
    /// The hosts whose timers or disk IO may need rescheduling after this step.
    dirty_hosts: Vec<Host>,
    /// The connections on which a snapshot has been fully written to the socket buffer.
    snapshots_sent: Vec<(ServerId, ConnId)>,
    /// Set if snapshots take time, which they do not while the ensemble is being established.
    data_size: Option<DataSize>,
    transfers: Vec<snapshot_times::Transfer>,
    /// The hosts whose visible state may have changed in the last step.
    changed_hosts: Vec<Host>,
    /// The datagrams that the last step dropped as they were sent. They are kept only for display.
    dropped_datagrams: Vec<(HalfConnectionId, u64, Bytes)>,
    /// The message that the last step delivered to a connection that a power failure had erased.
    /// It has no trace event, because one would change the hashes of stored runs.
    pub(crate) refused_message: Option<(HalfConnectionId, u64)>,
    /// Set if the world began with a recording of real servers.
    recording: Option<Box<recorded::RecordingState>>,
}

/// The initial capacity of the per-step event list.
const EVENTS_CAPACITY: usize = 8;

/// The longest delay in µs that does not count as a disruption.
const DISRUPTION_THRESHOLD_US: u64 = 100_000;

impl World {
    /// Creates the initial world and starts the servers that are configured to be up.
    ///
    /// # Errors
    /// Returns an error if no server could have written one of the initial disks.
    pub fn new(config: Arc<SimConfig>, bugs: Bugs) -> Result<World, InitialDiskError> {
        let mut nodes = SortedMap::new();
        for (sid, server) in &config.servers {
            nodes.insert(*sid, Node::new(&config, *sid, server)?);
        }

        let mut world = World {
            config: Arc::clone(&config),
            bugs,
            now: MonoTime(0),
            nodes,
            clients: SortedMap::new(),
            net: Net::new(&config.timing, config.seed).with_site_latencies(config.site_latencies()),
            event_queue: EventQueue::default(),
            fault_schedule: fault_schedule::FaultSchedule::default(),
            lasting_faults: LastingFaults::default(),
            checker: Checker::new(config.quorums(), TimeLimits::from_timing(&config.timing))
                .with_election(config.timing.election)
                .with_precautions(old_revisions::effective_precautions(&config.config()))
                .with_extended_faults(config.timing.has_extended_faults())
                .with_forgotten_writes(old_revisions::forgets_writes_of_closed_connections(
                    config.timing.revision,
                ))
                .with_acceptors(config.acceptors()),
            committed: CommittedState::new(&config),
            history: History::default(),
            last_disruption: MonoTime(0),
            last_overdue: MonoTime(0),
            last_late_step: MonoTime(0),
            next_disruption_check: MonoTime(0),
            has_slow_links: false,
            next_call: 0,
            next_event: 0,
            moved_bytes: 0,
            steps: 0,
            events: Vec::new(),
            out: Output::new(true),
            dirty_hosts: Vec::new(),
            snapshots_sent: Vec::new(),
            data_size: if config.established { None } else { config.data_size() },
            transfers: Vec::new(),
            changed_hosts: Vec::new(),
            dropped_datagrams: Vec::new(),
            refused_message: None,
            recording: None,
        };

        for (sid, _) in config.servers.iter().filter(|(_, server)| server.up) {
            world.start(*sid);
        }
        world.finish_step();
        if config.established {
            world.establish()?;
            world.data_size = config.data_size();
        }
        Ok(world)
    }

    /// Stops tracking the committed tree and the history, which only the lab's frames show. Events
    /// and invariants are unaffected. Writes become cheaper, because the tracked tree shares its
    /// pages with a server, which must copy them before every change.
    #[must_use]
    pub fn without_committed_tree(mut self) -> World {
        self.committed.tracks_database = false;
        self
    }

    /// Returns the initial configuration.
    pub fn config(&self) -> &Arc<SimConfig> {
        &self.config
    }

    /// Returns the protocol revision that the servers run.
    pub(crate) fn revision(&self) -> Revision {
        self.config.timing.revision
    }

    /// Returns the bugs injected into the servers.
    pub fn bugs(&self) -> Bugs {
        self.bugs
    }

    /// Returns the current global time.
    pub fn now(&self) -> MonoTime {
        self.now
    }

    /// Returns the number of steps executed.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the number of trace events recorded.
    pub(crate) fn event_count(&self) -> u64 {
        self.next_event
    }

    /// Returns the total number of bytes sent on connections or read from disk at startup.
    pub(crate) fn moved_bytes(&self) -> u64 {
        self.moved_bytes
    }

    /// Iterates over the servers, ordered by id.
    pub fn nodes(&self) -> impl Iterator<Item = (ServerId, &Node)> {
        self.nodes.iter().map(|(sid, node)| (*sid, node))
    }

    /// Returns a server by id.
    pub fn node(&self, sid: ServerId) -> Option<&Node> {
        self.nodes.get(&sid)
    }

    /// Returns the state of a running server.
    pub fn view(&self, sid: ServerId) -> Option<ServerView> {
        self.nodes.get(&sid)?.process().map(Process::view)
    }

    /// Returns the state of a running Paxos process.
    pub fn paxos(&self, sid: ServerId) -> Option<PaxosView> {
        self.nodes.get(&sid)?.paxos().map(Process::view)
    }

    /// Returns a server's role, or `None` if it is down.
    pub fn role(&self, sid: ServerId) -> Option<Role> {
        self.nodes.get(&sid)?.process().map(Endpoint::role)
    }

    /// Iterates over the clients that have performed an operation, ordered by id.
    pub fn clients(&self) -> impl Iterator<Item = (ClientId, &Client)> {
        self.clients.iter().map(|(id, client)| (*id, client))
    }

    /// Returns a client by id.
    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(&id)
    }

    /// Returns the first violation of each invariant so far.
    pub fn violations(&self) -> &[Violation] {
        self.checker.violations()
    }

    /// Runs the end-of-run invariant checks and returns all violations.
    pub fn finish(&mut self) -> &[Violation] {
        self.checker.on_end();
        self.checker.check_reads(self.clients.values().flat_map(Client::history));
        let access = self.clients.iter().map(|(id, client)| (*id, client.history()));
        self.checker.check_acls(access);
        self.checker.violations()
    }

    /// Returns the simulated network.
    pub fn net(&self) -> &Net {
        &self.net
    }

    /// Returns the queue of scheduled steps.
    pub fn event_queue(&self) -> &EventQueue {
        &self.event_queue
    }

    /// Returns the distinct hosts whose visible state may have changed in the last step.
    pub(crate) fn changed_hosts(&self) -> &[Host] {
        &self.changed_hosts
    }

    /// Returns the invariant checker, which also tracks the committed order.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// Returns the committed state of the ensemble.
    pub(crate) fn committed(&self) -> &CommittedState {
        &self.committed
    }

    /// Returns false once the committed state has been lost or has split.
    pub(crate) fn has_single_history(&self) -> bool {
        self.checker.has_single_order() && self.history.losses.current.is_none()
    }

    pub(crate) fn history(&self) -> &History {
        &self.history
    }

    /// Returns the trace events that have not been taken yet.
    pub(crate) fn new_events(&self) -> &[TraceEvent] {
        &self.events
    }

    /// Takes the trace events recorded since the last call of this method or [`World::execute`],
    /// including those of the initial state.
    pub fn drain_events(&mut self) -> Vec<TraceEvent> {
        // Events are large, so preallocate a list with enough capacity for most steps.
        std::mem::replace(&mut self.events, Vec::with_capacity(EVENTS_CAPACITY))
    }

    /// Executes one step and returns its trace events. An impossible step changes nothing, so a
    /// schedule can still be replayed after steps are removed from it.
    ///
    /// A world that follows a recording of real servers becomes a simulation with this step.
    pub fn execute(&mut self, step: &Step) -> Vec<TraceEvent> {
        self.history.begin_step();
        self.changed_hosts.clear();
        self.dropped_datagrams.clear();
        self.refused_message = None;
        if self.is_following() {
            self.leave_recording();
        }

        match step {
            Step::Act { .. }
            | Step::Fault(_)
            | Step::TemporaryFault { .. }
            | Step::Ask { .. }
            | Step::AskPhase { .. } => {}
            Step::Wait { us } => self.now = self.wait_end_time(*us),
            Step::Deliver { .. }
            | Step::GiveUp { .. }
            | Step::Tick { .. }
            | Step::CompleteIo { .. }
            | Step::CompleteSnapshot { .. }
            | Step::Planned => match self.entry(step) {
                Some(entry) => self.now = self.now.max(entry.due),
                None => return self.drain_events(),
            },
        }

        self.steps += 1;
        self.checker.begin_step(self.steps);
        self.track_disruptions(step);
        self.checker.on_time(self.now, self.last_overdue);
        self.checker.set_last_late_step(self.last_late_step);

        self.run_step(step);
        self.finish_step();
        self.drain_events()
    }

    /// Runs a step whose time has come.
    fn run_step(&mut self, step: &Step) {
        match step {
            Step::Deliver { lane, seq } => self.deliver(*lane, *seq),
            Step::GiveUp { lane } => {
                let arrival = self.net.abort_on_timeout(self.now, *lane);
                self.dispatch_arrival(*lane, 0, arrival);
            }
            Step::Tick { host: Host::Server(sid) } => self.tick_server(*sid),
            Step::Tick { host: Host::Client(id) } => self.tick_client(*id),
            Step::CompleteIo { server } => self.complete_io(*server),
            Step::CompleteSnapshot { server } => self.complete_snapshot(*server),
            Step::Planned => self.inject_scheduled_fault(),
            // A paused host ignores operations and commands.
            Step::Act { .. } | Step::Ask { .. } | Step::AskPhase { .. }
                if !self.can_execute(step) => {}
            Step::Act { client, op } => self.run_client_op(*client, op),
            Step::Wait { .. } => {}
            Step::Fault(fault) => self.inject(*fault),
            Step::TemporaryFault { fault, us } => self.inject_temporary(*fault, *us),
            Step::Ask { server, ask } => self.send_paxos_command(*server, ask),
            Step::AskPhase { server, ask, to } => self.run_paxos_phase(*server, ask, *to),
        }
    }

    /// Returns the time `us` from now, capped at the next due step.
    fn wait_end_time(&self, us: u64) -> MonoTime {
        let then = MonoTime(self.now.0.saturating_add(us));
        let due = self.event_queue.first().map_or(then, |entry| entry.due);
        then.min(due).max(self.now)
    }

    /// Tracks the last disruption: a fault, or a step that the scheduler left overdue. Ongoing
    /// disruptions, such as partitions and slow disks, are checked once per tick.
    fn track_disruptions(&mut self, step: &Step) {
        self.track_slow_links(step);

        let overdue = self
            .event_queue
            .first()
            .is_some_and(|entry| entry.due.0 + DISRUPTION_THRESHOLD_US < self.now.0);
        if overdue {
            self.last_late_step = self.now;
        }
        if overdue || self.net.has_paused_hosts() {
            self.last_overdue = self.now;
        }
        let is_busy = self.data_size.is_some() && self.has_snapshot_work();
        let is_fault = step.fault().is_some() || matches!(step, Step::Planned);
        if is_fault || is_busy || self.last_overdue == self.now {
            self.last_disruption = self.now;
        }

        if self.now < self.next_disruption_check {
            return;
        }
        self.next_disruption_check = self.now.plus_ms(u64::from(self.config.timing.tick_time_ms));

        self.check_ongoing_disruptions();
    }

    /// Records whether a fault makes a link slow or lossy, or heals all links.
    fn track_slow_links(&mut self, step: &Step) {
        let Some(fault) = step.fault() else { return };
        match fault {
            Fault::Delay { delay_us: us, .. } | Fault::Jitter { jitter_us: us, .. } => {
                self.has_slow_links |= us > DISRUPTION_THRESHOLD_US
            }
            Fault::Retime { in_us, .. } => {
                self.has_slow_links |= u64::from(in_us) > DISRUPTION_THRESHOLD_US
            }
            Fault::PacketLoss { percent, .. } => self.has_slow_links |= percent > 0,
            Fault::HealAll => self.has_slow_links = false,
            _ => {}
        }
    }

    /// Looks for lasting conditions that disrupt the ensemble.
    fn check_ongoing_disruptions(&mut self) {
        let is_disk_impaired = |node: &Node| {
            node.sync_us > DISRUPTION_THRESHOLD_US || node.sync_fails || node.disk.is_limited()
        };
        let has_impaired_disk = self.nodes.values().any(is_disk_impaired);
        let lasting = || self.lasting_faults.iter().map(|it| it.fault.hosts());
        let is_obstructed =
            self.net.is_disrupted() || lasting().any(|hosts| matches!(hosts, Some((_, Some(_)))));
        let has_slow_sites = self.config.sites.highest_latency_us() > DISRUPTION_THRESHOLD_US;
        let is_network_disrupted = is_obstructed || self.has_slow_links || has_slow_sites;
        if is_network_disrupted {
            self.checker.on_disruption();
        }

        // Disks and the base delay do not disrupt communication, but they do delay progress.
        let has_long_delay = self.config.timing.delay_us > DISRUPTION_THRESHOLD_US;
        let has_lasting_fault = lasting().next().is_some();
        if is_network_disrupted || has_impaired_disk || has_long_delay || has_lasting_fault {
            self.last_disruption = self.now;
        }
        self.checker.on_stable(self.last_disruption);
    }

    /// Returns true if the step is currently possible.
    pub fn can_execute(&self, step: &Step) -> bool {
        match *step {
            Step::Fault(fault) => self.has_target(fault),
            Step::Act { client, .. } => !self.net.is_paused(Host::Client(client)),
            Step::Ask { server, .. } | Step::AskPhase { server, .. } => {
                !self.net.is_paused(Host::Server(server))
            }
            Step::TemporaryFault { .. } | Step::Wait { .. } => true,
            Step::Deliver { .. }
            | Step::GiveUp { .. }
            | Step::Tick { .. }
            | Step::CompleteIo { .. }
            | Step::CompleteSnapshot { .. }
            | Step::Planned => self.entry(step).is_some(),
        }
    }

    /// Returns false if a fault names a message or connection that does not exist.
    fn has_target(&self, fault: Fault) -> bool {
        let link_of = |lane: HalfConnectionId| self.net.link(lane.link).map(|link| (link, lane.to));
        match fault {
            Fault::Hold { lane, seq }
            | Fault::Drop { lane, seq }
            | Fault::Duplicate { lane, seq }
            | Fault::Retime { lane, seq, .. } => link_of(lane)
                .is_some_and(|(link, to)| link.in_flight(to).any(|item| item.seq == seq)),
            Fault::Release { lane } => {
                link_of(lane).is_some_and(|(link, to)| link.has_held_messages(to))
            }
            Fault::Reset { link } => self.net.link(link).is_some(),
            _ => true,
        }
    }

    /// Returns a platform-independent hash of all state that affects future steps.
    pub fn fingerprint(&self) -> u64 {
        let mut hasher = Fnv::default();
        self.now.hash(&mut hasher);
        self.steps.hash(&mut hasher);
        self.bugs.hash(&mut hasher);

        for (sid, node) in &self.nodes {
            (sid, node.clock, &node.disk, node.sync_us, node.sync_fails).hash(&mut hasher);
            (&node.backup, node.membership.me).hash(&mut hasher);
            (node.starts, node.is_up()).hash(&mut hasher);
            if let Some(running) = node.running.server() {
                running.process.fingerprint(&mut hasher);
                (&running.io, &running.listening, running.accepted, running.snapshots)
                    .hash(&mut hasher);
            }
            if let Some(running) = node.running.paxos() {
                running.process.fingerprint(&mut hasher);
                running.io.hash(&mut hasher);
            }
        }

        for (id, client) in &self.clients {
            (id, client.away, client.history(), &client.recipes).hash(&mut hasher);
            for line in client.console().queued() {
                line.hash(&mut hasher);
            }
            if let Some(session) = client.session() {
                session.fingerprint(&mut hasher);
            }
        }

        (&self.net, &self.transfers).hash(&mut hasher);
        (&self.event_queue, &self.fault_schedule, &self.lasting_faults).hash(&mut hasher);
        hasher.finish()
    }

    /// Returns the event queue entry that this step would run, if it is scheduled.
    fn entry(&self, step: &Step) -> Option<QueueEntry> {
        let entry = match step {
            Step::Deliver { lane, seq } if self.net.carries_datagrams(*lane) => {
                self.net.scheduled_datagram(*lane, *seq)
            }
            Step::Deliver { lane, .. } | Step::GiveUp { lane } => self.net.scheduled(*lane),
            Step::Tick { host: Host::Server(sid) } => self.nodes.get(sid)?.timer,
            Step::Tick { host: Host::Client(id) } => self.clients.get(id)?.timer,
            Step::CompleteIo { server } => self.nodes.get(server)?.io_done,
            Step::CompleteSnapshot { server } => self.nodes.get(server)?.snapshot_done,
            Step::Planned => self.fault_schedule.entry,
            Step::Act { .. }
            | Step::Fault(_)
            | Step::TemporaryFault { .. }
            | Step::Wait { .. }
            | Step::Ask { .. }
            | Step::AskPhase { .. } => None,
        };
        entry.filter(|entry| Step::from(entry) == *step)
    }

    fn deliver(&mut self, lane: HalfConnectionId, seq: u64) {
        if let Some(datagram) = self.net.take_datagram(lane, seq) {
            return self.deliver_datagram(lane, seq, datagram);
        }
        let first = self.net.link(lane.link).and_then(|link| link.in_flight(lane.to).next());
        let is_message = first.is_some_and(|it| matches!(it.cargo, link::Segment::Message(_)));
        let Some((seq, mut arrival)) = self.net.arrive(lane) else { return };
        self.refused_message =
            if is_message && arrival.is_none() { Some((lane, seq)) } else { None };

        if self.is_recorded() {
            self.skip_received_bytes(lane, seq, &mut arrival);
        }
        self.complete_transfer(lane, seq);
        self.net.reset_if_orphaned(self.now, lane);
        self.dispatch_arrival(lane, seq, arrival);
    }

    /// Dispatches a network arrival to its host.
    fn dispatch_arrival(&mut self, lane: HalfConnectionId, seq: u64, arrival: Option<Arrival>) {
        let Some(arrival) = arrival else { return };
        let host = match &arrival {
            Arrival::Knock { host, port, from } => {
                return self.on_connection_request(lane, *host, *port, *from);
            }
            Arrival::Up { host, from, .. } => {
                self.record(Some(*host), EventKind::ConnectionOpened { lane, peer: *from });
                *host
            }
            Arrival::Message { host, from, .. } => {
                self.record(Some(*host), EventKind::MessageDelivered { lane, seq, from: *from });
                *host
            }
            Arrival::Down { host, from, .. } => {
                self.record(Some(*host), EventKind::ConnectionClosed { lane, peer: *from });
                *host
            }
        };
        match host {
            Host::Server(sid) => self.deliver_to_server(sid, arrival),
            Host::Client(id) => {
                self.checker.set_client_link(Some(lane.link));
                self.deliver_to_client(id, arrival);
                self.checker.set_client_link(None);
            }
        }
    }

    /// Sends a message. The result is that of [`Net::send`].
    fn send(
        &mut self,
        host: Host,
        conn: ConnId,
        parts: Vec<Bytes>,
    ) -> Option<(HalfConnectionId, u64, Host)> {
        let bytes = link::size(&parts);
        self.moved_bytes += bytes;
        let (lane, seq, to) = self.net.send(self.now, host, conn, parts)?;
        self.record(Some(host), EventKind::MessageSent { lane, seq, to, bytes });
        Some((lane, seq, to))
    }

    fn inject(&mut self, fault: Fault) {
        self.inject_until(fault, None);
    }

    /// Injects a fault. `end` is the time of its repair, if it is one of the [`LastingFaults`].
    fn inject_until(&mut self, fault: Fault, end: Option<MonoTime>) {
        self.record(None, EventKind::FaultInjected(fault));
        match fault {
            Fault::Crash { server, keep } => self.crash(server, keep),
            Fault::PowerOff { server, keep } => {
                self.power_off(server);
                self.crash(server, keep);
            }
            Fault::LoseSectors { server, mask, syncs } => self.lose_sectors(server, mask, syncs),

            Fault::Start { server } => self.start(server),
            Fault::Wipe { server } => self.wipe_disk(server),
            Fault::SlowDisk { server, sync_us } => self.set_sync_latency(server, sync_us),
            Fault::FailDisk { server } => {
                if let Some(node) = self.nodes.get_mut(&server) {
                    node.sync_fails = true;
                    self.mark_changed(Host::Server(server));
                }
            }
            Fault::FillDisk { server, left } => self.set_free_space(server, Some(u64::from(left))),
            Fault::FreeDisk { server } => self.set_free_space(server, None),
            Fault::FlipByte { server, of, at } => self.flip_byte(server, of, at),
            Fault::Myid { server, says } => self.set_myid(server, says),
            Fault::ZooCfg { server, names } => self.set_zoo_cfg(server, names),
            Fault::BackupDisk { server } => self.back_up_disk(server),
            Fault::RestoreDisk { server } => self.restore_disk(server),

            Fault::Pause { host } => self.set_paused(host, true),
            Fault::Resume { host } => self.set_paused(host, false),
            Fault::StallRequests { server } => {
                self.set_requests_stalled(server, true);
                if !self.is_stuck(server) {
                    return;
                }
            }
            Fault::ResumeRequests { server } => self.set_requests_stalled(server, false),
            Fault::CrashClient { client } => self.kill_client(client),
            Fault::Forge { from, to, leader, zxid, round, tag, challenge } => {
                let vote =
                    Vote { leader, zxid, election_epoch: round, peer_epoch: Epoch::default() };
                let tag = tag.0;
                let challenge = challenge.0;
                let state = PeerState::Looking;
                let push = AuthFastMessage::Notification { tag, state, vote, challenge };
                self.send_datagram(from, to, push.encode());
            }

            Fault::JumpWallClock { server, by_ms } => {
                if let Some(node) = self.nodes.get_mut(&server) {
                    node.clock.jump(by_ms);
                }
            }
            Fault::DriftClock { server, ppm } => {
                if let Some(node) = self.nodes.get_mut(&server) {
                    node.clock.set_drift(self.now, ppm);
                    self.mark_dirty(Host::Server(server));
                }
            }
            Fault::PauseUntilExpired { client } => self.pause_until_expired(client),
            Fault::Chaos { seed, every_us, times } => {
                self.schedule_chaos(seed.into(), every_us, times)
            }
            // The remaining faults affect the network, or only the list of lasting faults.
            _ => {
                self.net.apply_fault(self.now, fault);
                self.history.repairs.on_fault(&self.net, self.now);
                self.record_sent_datagrams();
            }
        }
        self.track_lasting_faults(fault, end);
        self.cancel_repairs(Some(fault));
    }

    /// Pauses or resumes a host. Only a running process can be paused.
    fn set_paused(&mut self, host: Host, is_paused: bool) {
        let runs = match host {
            Host::Server(sid) => self.nodes.get(&sid).is_some_and(Node::is_up),
            Host::Client(id) => self.clients.contains_key(&id),
        };
        if !is_paused || runs {
            self.net.set_paused(host, is_paused);
            self.mark_dirty(host);
        }
    }

    /// Finishes a step: delivers drain notifications, starts queued disk IO, and reschedules timers
    /// and messages.
    fn finish_step(&mut self) {
        self.net.drop_blocked_segments(self.now);

        // This terminates because a host sends only already queued data after `Drained`.
        loop {
            if let Some(drained) = self.net.next_drained() {
                if let Host::Server(sid) = drained.host {
                    self.on_drained(sid, drained);
                }
            } else if let Some((sid, conn)) = self.snapshots_sent.pop() {
                self.handle_server_input(sid, Input::SnapshotSent { conn, whole: true });
            } else if let Some(host) = self.dirty_hosts.pop() {
                match host {
                    Host::Server(sid) => self.finish_server_step(sid),
                    Host::Client(id) => {
                        self.run_console(id);
                        self.reschedule_client(id);
                    }
                }
            } else {
                break;
            }
        }
        self.update_transfers();
        self.reschedule_network();
        self.track_step();
    }

    /// Records the lost messages and reschedules the others.
    fn reschedule_network(&mut self) {
        for (lane, seq) in self.net.take_lost() {
            self.record(None, EventKind::MessageLost { lane, seq });
        }
        self.net.reschedule(&mut self.event_queue);
    }

    /// Marks a host's timers and disk IO for rescheduling.
    fn mark_dirty(&mut self, host: Host) {
        if self.dirty_hosts.last() != Some(&host) {
            self.dirty_hosts.push(host);
        }
        self.mark_changed(host);
    }

    /// Marks a host's visible state as possibly changed.
    fn mark_changed(&mut self, host: Host) {
        if !self.changed_hosts.contains(&host) {
            self.changed_hosts.push(host);
        }
    }

    fn record(&mut self, host: Option<Host>, what: EventKind) {
        self.committed.on_event(host, &what);
        let event = TraceEvent { seq: self.next_event, at: self.now, host, what };
        if self.committed.tracks_database {
            self.history.on_event(&event, &self.net, &self.committed);
            self.track_harms(&event);
            self.track_departures(&event);
        }
        self.next_event += 1;
        self.events.push(event);
    }
}
