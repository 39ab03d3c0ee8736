//! Remembers the peers whose member list differs from the local one, so that each is reported once.
//!
//! Static configuration files are changed by rolling restarts, so the servers disagree for a while.
//! As in ZooKeeper, each server then counts only the voters in its own file.

use crate::config::Ensemble;
use crate::sorted::SortedMap;
use crate::types::ServerId;

/// The configurations of connected peers that have other voters, groups or weights.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct PeerConfigs {
    pub(crate) by_server: SortedMap<ServerId, Ensemble>,
}

impl PeerConfigs {
    /// Records the configuration that a peer reported. Returns whether anything changed.
    pub(crate) fn record(
        &mut self,
        from: ServerId,
        own: &Ensemble,
        peer_config: Option<Ensemble>,
    ) -> bool {
        match peer_config.filter(|config| config.quorums() != own.quorums()) {
            Some(config) => self.by_server.insert(from, config.clone()) != Some(config),
            None => self.forget(from),
        }
    }

    /// Forgets a peer's configuration. Returns whether one was recorded.
    pub(crate) fn forget(&mut self, from: ServerId) -> bool {
        self.by_server.remove(&from).is_some()
    }

    /// Returns the configuration of `sid`, if it differs from the local one.
    pub(crate) fn config_of(&self, sid: ServerId) -> Option<&Ensemble> {
        self.by_server.get(&sid)
    }
}
