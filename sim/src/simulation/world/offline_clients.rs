//! Finds the clients that try in vain to connect. None of this affects a run.

use zablab_core::client::SessionState;

use super::World;
use crate::simulation::ids::{ClientId, Host};

impl World {
    pub(super) fn track_offline_clients(&mut self) {
        let ids: Vec<ClientId> = self.clients.keys().copied().collect();
        for id in ids {
            if self.is_trying_to_connect(id) {
                let is_serving = self.committing_leader().is_some();
                self.history.offline.on_offline(id, is_serving, self.now);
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
}
