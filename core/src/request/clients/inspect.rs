//! Connection statistics and watch listings for admin commands.

use alloc::vec::Vec;

use super::Clients;
use crate::tree::Watch;
use crate::types::{ConnId, Path, SessionId};
use crate::view::ConnectionStats;

impl Clients {
    /// Returns the latency and last-operation statistics of each connection.
    pub(crate) fn connection_stats(&self) -> Vec<(ConnId, ConnectionStats)> {
        self.connections.iter().map(|(conn, connection)| (*conn, connection.stats)).collect()
    }

    /// Returns each path that has data watches, with the watching sessions.
    pub(crate) fn data_watches(&self) -> Vec<(Path, Vec<SessionId>)> {
        let sessions = |watchers: Vec<ConnId>| {
            watchers.into_iter().map(|conn| self.session_of(conn)).collect::<Vec<SessionId>>()
        };
        let watched = self.watches.data_watchers();
        watched.map(|(path, watchers)| (path.clone(), sessions(watchers))).collect()
    }

    /// Returns the session of each connection that watches data, or whose data watches have fired.
    pub(crate) fn watching_sessions(&self) -> Vec<SessionId> {
        self.watches.listed_conns().map(|conn| self.session_of(conn)).collect()
    }

    /// Returns every watch with its session, sorted by path.
    pub(crate) fn watches(&self) -> impl Iterator<Item = (SessionId, Watch)> {
        self.watches.iter().map(|(conn, watch)| (self.session_of(conn), watch))
    }

    /// Resets each connection's packet counters and latency statistics.
    pub(crate) fn reset_connection_stats(&mut self) {
        self.connections.for_each_mut(|_, connection| {
            connection.received = 0;
            connection.sent = 0;
            let established = connection.stats.established;
            connection.stats = ConnectionStats { established, ..ConnectionStats::default() };
        });
    }
}
