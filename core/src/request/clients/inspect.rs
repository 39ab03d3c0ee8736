//! Connection statistics and watch listings for admin commands.

use alloc::vec::Vec;

use super::Clients;
use crate::types::{ConnId, Path, SessionId};
use crate::view::ClientTimes;

impl Clients {
    /// Returns the latency and last-operation statistics of each connection.
    pub fn times(&self) -> Vec<(ConnId, ClientTimes)> {
        self.connections.iter().map(|(conn, connection)| (*conn, connection.times)).collect()
    }

    /// Returns each path that has data watches, with the watching sessions.
    pub fn data_watches(&self) -> Vec<(Path, Vec<SessionId>)> {
        let sessions = |watchers: Vec<ConnId>| {
            watchers.into_iter().map(|conn| self.session_of(conn)).collect::<Vec<SessionId>>()
        };
        let watched = self.watches.on_data();
        watched.map(|(path, watchers)| (path.clone(), sessions(watchers))).collect()
    }

    /// Resets each connection's packet counters and latency statistics.
    pub fn reset_times(&mut self) {
        self.connections.change_all(|_, connection| {
            (connection.received, connection.sent) = (0, 0);
            let established = connection.times.established;
            connection.times = ClientTimes { established, ..ClientTimes::default() };
        });
    }
}
