//! Finds the clients that try in vain to connect. None of this affects a run.

use zablab_core::client::SessionState;
use zablab_core::types::ServerId;

use super::World;
use super::history::{ServerProblem, ServerProblems};
use crate::simulation::ids::{ClientId, Host};

impl World {
    pub(super) fn track_offline_clients(&mut self) {
        let ids: Vec<ClientId> = self.clients.keys().copied().collect();
        for id in ids {
            if self.is_trying_to_connect(id) {
                let problems = self.server_problems(id);
                self.history.offline.on_offline(id, problems, self.now);
            } else {
                self.history.offline.end(id, self.now);
            }
        }
    }

    fn is_trying_to_connect(&self, id: ClientId) -> bool {
        // A recording does not say whether a real client was trying to connect.
        let Some(client) = self.client(id).filter(|it| it.real.is_none()) else { return false };
        client.state() == Some(SessionState::Connecting)
            && !client.away
            && !self.net.is_paused(Host::Client(id))
    }

    /// Returns `None` during an outage, which keeps every client from connecting.
    fn server_problems(&self, id: ClientId) -> Option<ServerProblems> {
        self.committing_leader()?;
        let problem_of = |sid: &ServerId| Some((*sid, self.server_problem(id, *sid)?));
        Some(self.client(id)?.servers.iter().filter_map(problem_of).collect())
    }

    fn server_problem(&self, id: ClientId, sid: ServerId) -> Option<ServerProblem> {
        let (client, server) = (Host::Client(id), Host::Server(sid));
        if !self.node(sid).is_some_and(|node| node.is_up()) {
            return Some(ServerProblem::Down);
        }
        if self.net.is_paused(server) {
            return Some(ServerProblem::Paused);
        }
        if self.net.is_link_blocked(client, server) || self.net.is_link_blocked(server, client) {
            return Some(ServerProblem::Unreachable);
        }
        if self.node(sid)?.process()?.is_serving() { None } else { Some(ServerProblem::NotServing) }
    }
}
