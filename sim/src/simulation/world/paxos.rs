//! Drives the Paxos processes: their inputs, effects and disk IO.

use zablab_core::paxos::{Effect, Input, Paxos, PaxosCommand};
use zablab_core::process::{Output, Process};
use zablab_core::reason::Reason;
use zablab_core::types::{Now, ServerId};

use super::World;
use super::server_processes::process_seed;
use crate::simulation::disk::DiskFull;
use crate::simulation::fault::ServerSet;
use crate::simulation::ids::Host;
use crate::simulation::node::NodeProcess;
use crate::simulation::paxos::{RecordIo, RunningPaxos};
use crate::simulation::trace::EventKind;

impl World {
    /// Returns true if `sid` is a Paxos process, whether or not it is running.
    pub(super) fn is_paxos(&self, sid: ServerId) -> bool {
        self.config.servers.get(&sid).is_some_and(|server| server.paxos.is_some())
    }

    pub(super) fn start_paxos(&mut self, sid: ServerId) {
        let host = Host::Server(sid);
        let Some(config) = self.config.paxos_config(sid) else { return };
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };
        let state = match RecordIo::read(&node.disk) {
            Ok(state) => state,
            Err(why) => {
                let why = why.to_string().into();
                self.record(Some(host), EventKind::StartRefused { why });
                return;
            }
        };

        node.starts += 1;
        node.clock.restart(self.now);
        self.checker.on_paxos_start(sid, &state);

        let seed = process_seed(self.config.seed, sid, node.starts);
        let process = Paxos::new(config, state, seed, self.bugs);
        let io = RecordIo::default();
        let halted = None;
        node.running = NodeProcess::Paxos(Box::new(RunningPaxos { process, io, halted }));
        self.record(Some(host), EventKind::Started { notes: Vec::new() });
        self.paxos_input(sid, Input::Start);
    }

    /// Sends a command to a Paxos process.
    pub(super) fn send_paxos_command(&mut self, sid: ServerId, ask: &PaxosCommand) {
        self.record_paxos_command(sid, ask);
        let ballot = self.current_ballot(sid);
        self.paxos_input(sid, Input::Ask(ask.clone()));
        self.track_command(sid, ask, ballot);
    }

    /// Has a proposer run one phase with the acceptors in `to`.
    pub(super) fn run_paxos_phase(&mut self, sid: ServerId, ask: &PaxosCommand, to: ServerSet) {
        self.record_paxos_command(sid, ask);
        let to: Vec<ServerId> = self.config.acceptors().filter(|it| to.contains(*it)).collect();
        let ballot = self.current_ballot(sid);
        self.call_paxos(sid, |process, now, out| process.run_phase(now, ask.clone(), &to, out));
        self.track_command(sid, ask, ballot);
    }

    fn record_paxos_command(&mut self, sid: ServerId, ask: &PaxosCommand) {
        let (name, asked_round, value) = match ask {
            PaxosCommand::Propose { value } => ("Propose", None, Some(value)),
            PaxosCommand::Prepare { round, value } => ("Prepare", *round, Some(value)),
            PaxosCommand::Accept => ("Accept", None, None),
            PaxosCommand::Read => ("Read", None, None),
        };
        let ask_name = name.to_owned();
        let value = value.cloned();
        let what = EventKind::PaxosAsked { ask: ask_name, asked_round, value };
        self.record(Some(Host::Server(sid)), what);
    }

    /// Passes an input to a running Paxos process and executes its effects.
    pub(super) fn paxos_input(&mut self, sid: ServerId, input: Input) {
        self.call_paxos(sid, |process, now, out| process.handle(now, input, out));
    }

    fn call_paxos(
        &mut self,
        sid: ServerId,
        call: impl FnOnce(&mut Paxos, Now, &mut Output<Effect>),
    ) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some(running) = node.running.paxos_mut() else { return };
        let mut out = Output::new(true);
        call(&mut running.process, node.clock.read(self.now), &mut out);

        for effect in &out.effects {
            if let Effect::Persist { ticket, state, .. } = effect {
                self.checker.on_paxos_issued(sid, *ticket, state);
            }
        }
        for event in out.events {
            self.checker.on_paxos_event(sid, &event);
            self.record(Some(Host::Server(sid)), EventKind::Core(event));
        }

        for effect in out.effects {
            self.run_paxos_effect(sid, effect);
        }
        self.track_ballots(sid);
        self.mark_dirty(Host::Server(sid));
    }

    fn run_paxos_effect(&mut self, sid: ServerId, effect: Effect) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some(running) = node.running.paxos_mut() else { return };
        match effect {
            Effect::Datagram { to, bytes } => {
                self.send_datagram(sid, to, bytes);
            }
            Effect::Persist { ticket, state, sync } => running.io.persist(ticket, state, sync),
            Effect::Halt { why } => running.halted = Some(why),
        }
    }

    pub(super) fn complete_paxos_io(&mut self, sid: ServerId) {
        let host = Host::Server(sid);
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        self.event_queue.replace(&mut node.io_done, None);
        let Some(running) = node.running.paxos_mut() else { return };
        let Some((first, through)) = running.io.busy() else { return };

        let failed = if std::mem::take(&mut node.sync_fails) {
            node.disk.fail_sync();
            Some(Reason::SyncFailed)
        } else {
            running.io.finish(&mut node.disk).err().map(|DiskFull| Reason::DiskFull)
        };

        if let Some(reason) = failed {
            let error = reason.message(&[]);
            self.record(Some(host), EventKind::DiskFailed { ticket: first });
            self.paxos_input(sid, Input::PersistFailed { ticket: first, error });
            return;
        }

        self.checker.on_paxos_durable(sid, through);
        self.record(Some(host), EventKind::DiskSynced { through });
        self.paxos_input(sid, Input::Persisted { through });
    }

    /// Starts a Paxos process's queued writes after its inputs. Returns true if the process halted.
    pub(super) fn finish_paxos_step(&mut self, sid: ServerId) -> bool {
        let Some(node) = self.nodes.get_mut(&sid) else { return false };
        let Some(running) = node.running.paxos_mut() else { return false };
        if let Some(why) = running.halted.take() {
            self.stop(sid, why);
            self.mark_dirty(Host::Server(sid));
            return true;
        }
        running.io.start_next(&mut node.disk);
        false
    }
}
