//! Applies steps to the simulator.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use zablab_core::client::SessionState;
use zablab_core::injected_bugs::Bugs;
use zablab_core::trace::{self, Event};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::client::Request;
use zablab_core::wire::quorum::PacketKind;
use zablab_harness::{Direction, Fault as ServerFault};
use zablab_sim::simulation::op::ClientOp;
use zablab_sim::{ClientId, CrashOutcome, EventKind, Fault, Host, SimConfig, TraceEvent, World};

use super::sessions::{Action, Clients, Dump, Owner, SERVERS, Status};
use super::{Ensemble, Role, SESSION_TIMEOUT, State, Step, Write, tree_checksum};

/// The longest wait for a connection or a reply.
const CLIENT_LIMIT: Duration = Duration::from_secs(30);
/// The latency of an fsync in the default simulation.
const FSYNC_LATENCY: Duration = Duration::from_millis(1);

/// A simulated ensemble.
pub struct Simulated {
    pub(super) world: World,
    /// The latest DIFF, TRUNC or SNAP that each server was sent.
    syncs: BTreeMap<ServerId, (PacketKind, Zxid)>,
}

fn sid(id: u16) -> ServerId {
    ServerId(id.into())
}

impl Simulated {
    /// Creates the stopped servers of `config`.
    ///
    /// # Errors
    /// Fails if an initial disk is invalid.
    pub fn new(config: &SimConfig) -> Result<Simulated, String> {
        let world = World::new(Arc::new(config.clone()), Bugs::default());
        Ok(Simulated::from_world(world.map_err(|error| error.to_string())?))
    }

    pub(super) fn from_world(world: World) -> Simulated {
        Simulated { world: world.without_committed_tree(), syncs: BTreeMap::new() }
    }

    /// Returns the names and contents of the files of server `id`.
    pub fn files(&self, id: u16) -> Vec<(String, bytes::Bytes)> {
        let Some(disk) = self.world.node(sid(id)).map(|it| it.disk()) else { return Vec::new() };
        disk.files().filter_map(|file| Some((file.to_string(), disk.read(file)?))).collect()
    }

    pub(super) fn step(&mut self, step: &zablab_sim::Step) {
        for TraceEvent { what, .. } in self.world.execute(step) {
            if let EventKind::Core(Event::PacketSent { to, kind, zxid }) = what
                && matches!(kind, PacketKind::Diff | PacketKind::Trunc | PacketKind::Snap)
            {
                self.syncs.insert(to, (kind, zxid));
            }
        }
    }

    fn inject(&mut self, ids: &[u16], fault: impl Fn(ServerId) -> Fault) {
        ids.iter().for_each(|id| self.step(&zablab_sim::Step::Fault(fault(sid(*id)))));
    }

    fn act(&mut self, client: ClientId, op: ClientOp) {
        self.step(&zablab_sim::Step::Act { client, op: Arc::new(op) });
    }

    /// Runs until `is_done` or for `limit`, and returns which came first.
    fn run_until(&mut self, limit: Duration, is_done: impl Fn(&World) -> bool) -> bool {
        let end = self.world.now().0 + limit.as_micros() as u64;
        while !is_done(&self.world) {
            let Some(entry) = self.world.event_queue().first().filter(|it| it.due.0 <= end) else {
                self.step(&zablab_sim::Step::Wait { us: end.saturating_sub(self.world.now().0) });
                return false;
            };
            self.step(&entry.into());
        }
        true
    }

    fn connect(&mut self, write: &Write) -> Result<(), String> {
        let servers = write.servers.iter().copied().map(sid).collect();
        let timeout_ms = SESSION_TIMEOUT.as_millis() as u32;
        self.act(write.client, ClientOp::Connect { servers, timeout_ms, read_only: false });

        let state = |world: &World| world.client(write.client)?.state();
        let is_connected =
            |world: &World| matches!(state(world), Some(SessionState::Connected { .. }));
        if !self.run_until(CLIENT_LIMIT, is_connected) {
            return Err("cannot connect".to_owned());
        }
        Ok(())
    }

    /// Sends the requests, and disconnects after their replies or the loss of the connection.
    fn send(&mut self, Write { client, requests, .. }: &Write) {
        let is_idle = |world: &World| world.client(*client).is_some_and(|it| it.pending() == 0);
        for request in requests {
            if *request == Request::CloseSession {
                self.run_until(CLIENT_LIMIT, is_idle);
                self.act(*client, ClientOp::Close);
                return self.wait(Duration::from_secs(1));
            }
            self.act(*client, ClientOp::Request(request.clone()));
        }
        self.run_until(CLIENT_LIMIT, is_idle);
        self.act(*client, ClientOp::Disconnect);
    }
}

impl Ensemble for Simulated {
    fn apply(&mut self, step: &Step) -> Result<(), String> {
        let write = match step {
            Step::Write(write) | Step::Partition(_, Some(write)) => Some(write),
            _ => None,
        };
        if let Some(write) = write {
            self.connect(write)?;
        }

        match step {
            Step::Inject(ServerFault::Start, ids) => {
                self.inject(ids, |server| Fault::Start { server })
            }
            Step::Inject(ServerFault::Crash, ids) => {
                self.inject(ids, |server| Fault::Crash { server, keep: CrashOutcome::ALL });
            }
            Step::Inject(ServerFault::Pause, ids) => {
                self.inject(ids, |id| Fault::Pause { host: Host::Server(id) })
            }
            Step::Inject(ServerFault::Resume, ids) => {
                self.inject(ids, |id| Fault::Resume { host: Host::Server(id) })
            }
            Step::Inject(ServerFault::Wipe, ids) => {
                self.inject(ids, |server| Fault::Wipe { server })
            }
            Step::Inject(ServerFault::SlowDisk(delay), ids) => {
                let sync_us = (*delay + FSYNC_LATENCY).as_micros() as u64;
                self.inject(ids, |server| Fault::SlowDisk { server, sync_us });
            }
            Step::Partition(ids, _) => {
                let all = self.world.nodes().map(|(id, _)| id.0 as u16);
                for other in all.filter(|id| !ids.contains(id)).collect::<Vec<_>>() {
                    let b = Host::Server(sid(other));
                    self.inject(ids, |id| Fault::Partition { a: Host::Server(id), b });
                }
            }
            Step::Inject(ServerFault::Firewall(direction), ids) => {
                let all = self.world.nodes().map(|(id, _)| id.0 as u16);
                for other in all.filter(|id| !ids.contains(id)).collect::<Vec<_>>() {
                    let peer = Host::Server(sid(other));
                    self.inject(ids, |id| match direction {
                        Direction::Incoming => Fault::Firewall { from: peer, to: Host::Server(id) },
                        Direction::Outgoing => Fault::Firewall { from: Host::Server(id), to: peer },
                    });
                }
            }
            Step::Heal | Step::Inject(ServerFault::Heal, _) => {
                self.step(&zablab_sim::Step::Fault(Fault::HealAll))
            }
            Step::Inject(fault, _) => return Err(format!("a sequence cannot contain {fault}")),
            Step::Write(_) => {}
        }

        if let Some(write) = write {
            self.send(write);
        }
        Ok(())
    }

    fn wait(&mut self, time: Duration) {
        self.run_until(time, |_| false);
    }

    fn state(&mut self, id: u16) -> Option<State> {
        let view = self.world.view(sid(id))?;
        let epochs = [view.epochs.accepted.0, view.epochs.current.0];
        let role = match view.role {
            _ if !view.serving => return Some(State { epochs, ..State::default() }),
            trace::Role::Leading => Role::Leader,
            trace::Role::Observing => Role::Observer,
            _ => Role::Follower,
        };
        Some(State {
            role,
            epochs,
            zxid: view.last_processed,
            // ZooKeeper counts the root twice.
            nodes: view.node_count + 1,
            tree: None,
            sync: if role == Role::Leader { None } else { self.syncs.get(&sid(id)).copied() },
            learners: view.learners.iter().map(|learner| learner.sid.0 as u16).collect(),
        })
    }

    fn tree(&mut self, id: u16) -> Result<Option<u32>, String> {
        let process = self.world.node(sid(id)).and_then(|node| node.process());
        let database = process.ok_or("the server is down")?.database();
        if database.sessions.is_empty() {
            return Ok(None);
        }

        let znodes = database.tree.walk();
        let znodes = znodes.map(|(path, it)| (path.to_string(), (it.data.clone(), it.stat())));
        Ok(Some(tree_checksum(znodes.collect())))
    }
}

impl Clients for Simulated {
    fn perform(&mut self, owner: Owner, action: Action) {
        let client = ClientId(owner.number());
        let servers = SERVERS.map(sid).to_vec();
        let timeout_ms = owner.timeout().as_millis() as u32;
        let connect = ClientOp::Connect { servers, timeout_ms, read_only: false };
        match action {
            Action::Open => self.act(client, connect),
            Action::Send(request) => self.act(client, ClientOp::Request(request)),
            Action::Reconnect => {
                self.act(client, ClientOp::Disconnect);
                self.act(client, connect);
            }
            Action::Close => self.act(client, ClientOp::Close),
        }
    }

    fn status(&self, owner: Owner) -> Status {
        let Some(client) = self.world.client(ClientId(owner.number())) else {
            return Status::Ended;
        };
        match client.state() {
            Some(SessionState::Connected { session, server }) if client.pending() == 0 => {
                let server = client.server(server).expect("the client has a list of servers");
                Status::Idle { session, server: server.0 as u16 }
            }
            Some(SessionState::Expired | SessionState::Closed) | None => Status::Ended,
            Some(_) => Status::Busy,
        }
    }

    fn dump(&self, id: u16) -> Option<Dump> {
        let database = self.world.node(sid(id))?.process()?.database();
        let ephemerals = database.tree.walk().filter(|(_, it)| it.stat().ephemeral_owner.0 != 0);
        Some(Dump {
            sessions: database.sessions.iter().map(|(session, _)| *session).collect(),
            ephemerals: ephemerals.map(|(path, _)| path.to_string()).collect(),
        })
    }
}
