//! Drives the clients' zkCli consoles.

use std::sync::Arc;

use zablab_core::client::{CallId, Input};
use zablab_core::types::ServerId;

use super::World;
use crate::simulation::console::{ClientContext, ConsoleAction};
use crate::simulation::ids::{ClientId, Host};

impl World {
    /// Queues a line in a client's console. It runs at the end of the step.
    pub(super) fn enter_console_line(&mut self, id: ClientId, line: &str) {
        if !self.zookeeper_servers().is_empty() {
            self.clients.entry(id).or_default().console.enter(line);
            self.mark_dirty(Host::Client(id));
        }
    }

    /// Runs a client's console until it has to wait.
    pub(super) fn run_console(&mut self, id: ClientId) {
        while let Some(action) = self.next_console_action(id) {
            match action {
                ConsoleAction::Op(op) => self.run_client_op(id, &Arc::new(op)),
                ConsoleAction::Forget(path, kind) => {
                    self.checker.on_watches_removed(id, &path, kind);
                    self.client_input(id, Input::Forget { path, kind });
                }
            }
        }
    }

    fn next_console_action(&mut self, id: ClientId) -> Option<ConsoleAction> {
        if self.clients.get(&id)?.console.unfinished() == 0 || self.net.is_paused(Host::Client(id))
        {
            return None;
        }

        let ensemble = self.zookeeper_servers();
        let client = self.clients.get_mut(&id)?;
        let mut servers = client.servers.clone();
        if servers.is_empty() {
            // New clients spread over the ensemble: C1 tries S1 first, and C2 tries S2.
            servers.clone_from(&ensemble);
            servers.rotate_left(id.0.saturating_sub(1) as usize % ensemble.len());
        }

        let context = ClientContext {
            now: self.now,
            session: client.session.as_ref(),
            servers: &servers,
            ensemble: &ensemble,
            address: client.address(),
            next_call: CallId(self.next_call),
        };
        client.console.advance(&context)
    }

    fn zookeeper_servers(&self) -> Vec<ServerId> {
        let servers = self.config.servers.iter().filter(|(_, server)| server.paxos.is_none());
        servers.map(|(sid, _)| *sid).collect()
    }
}
