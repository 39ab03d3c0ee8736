//! Tracks the configurations of peers that differ from the local one.
//!
//! An ensemble with static configuration files is changed by rolling restarts, so its servers
//! temporarily disagree. Each server includes its configuration in every notification. A server
//! that appears only in a peer's configuration is contacted at its advertised address, and a leader
//! may be followed if a quorum of *its* configuration follows it. A server that has a history also
//! requires a quorum of the configurations under which that history was committed.
//!
//! See [`crate::server::members`] for the quorums used during a rolling restart, and for dynamic
//! reconfiguration, where the configuration version decides.

use alloc::vec::Vec;

use crate::config::{Ensemble, ServerEntry};
use crate::injected_bugs::InjectedBugs;
use crate::quorum::Quorums;
use crate::sorted::SortedMap;
use crate::types::ServerId;

#[doc(hidden)]
pub use crate::compat::server_peer_configs::*;

/// The configurations of connected peers that differ from the local one.
#[derive(Clone, Debug, Default, Hash)]
pub struct PeerConfigs {
    by_server: SortedMap<ServerId, PeerConfig>,
}

/// One peer's configuration and its quorums.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct PeerConfig {
    config: Ensemble,
    quorums: Quorums,
}

impl PeerConfigs {
    /// Records the configuration that a peer reported. Returns whether anything changed.
    pub fn record(
        &mut self,
        bugs: &InjectedBugs,
        from: ServerId,
        own: &Ensemble,
        peer_config: Option<Ensemble>,
    ) -> bool {
        let differs =
            |config: &Ensemble| config.servers != own.servers || config.hierarchy != own.hierarchy;
        let peer_config = peer_config
            .filter(differs)
            .map(|config| PeerConfig { quorums: config.quorums(), config });
        match peer_config.filter(|peer| is_same_ensemble(bugs, &own.quorums(), &peer.quorums)) {
            Some(peer) => self.by_server.insert(from, peer.clone()) != Some(peer),
            None => self.forget(from),
        }
    }

    /// Forgets a peer's configuration. Returns whether one was recorded.
    pub fn forget(&mut self, from: ServerId) -> bool {
        self.by_server.remove(&from).is_some()
    }

    /// Returns whether `sid` reported a different configuration.
    pub fn contains(&self, sid: ServerId) -> bool {
        self.by_server.contains_key(&sid)
    }

    /// Returns the quorums of each recorded peer.
    pub fn quorums(&self) -> SortedMap<ServerId, Quorums> {
        self.by_server.iter().map(|(sid, peer)| (*sid, peer.quorums.clone())).collect()
    }

    /// Returns the configuration of `sid`, if it differs from the local one.
    pub fn config_of(&self, sid: ServerId) -> Option<&Ensemble> {
        self.by_server.get(&sid).map(|peer| &peer.config)
    }

    /// Returns the entry that `sid` has for itself in its own configuration.
    pub fn advertised_entry(&self, sid: ServerId) -> Option<&ServerEntry> {
        self.by_server.get(&sid)?.config.servers.get(&sid)
    }

    /// Returns the entry for `sid` from its own configuration, or else from any other peer's.
    pub fn entry_of(&self, sid: ServerId) -> Option<&ServerEntry> {
        let lines = || self.by_server.values().find_map(|peer| peer.config.servers.get(&sid));
        self.advertised_entry(sid).or_else(lines)
    }

    /// Returns every server listed in a recorded configuration.
    pub fn server_ids(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.by_server.values().flat_map(|peer| peer.config.servers.keys().copied())
    }
}

/// Returns whether two configurations describe the same ensemble: their common voters must be a
/// quorum of one of them. This filters out foreign ensembles that list this server by mistake.
fn is_same_ensemble(bugs: &InjectedBugs, own: &Quorums, other: &Quorums) -> bool {
    let shared = own.voters().filter(|sid| other.is_voter(*sid)).collect::<Vec<_>>();
    let shared = || shared.iter().copied();
    own.is_quorum(bugs, shared()) || other.is_quorum(bugs, shared())
}

#[cfg(test)]
mod tests {
    use alloc::format;
    use alloc::string::String;

    use super::*;
    use crate::injected_bugs::InjectedBugs;

    fn config(voters: &[i64]) -> Ensemble {
        let line = |sid: &i64| format!("server.{sid}=10.0.0.{sid}:2888:3888\n");
        Ensemble::parse(&voters.iter().map(line).collect::<String>()).expect("valid configuration")
    }

    /// Returns the peer configurations recorded by server 1, which is configured with servers 1 to
    /// 3.
    fn reported(from: &[(i64, &[i64])]) -> PeerConfigs {
        let mut peer_configs = PeerConfigs::default();
        for (sid, voters) in from {
            let peer_config = Some(config(voters));
            peer_configs.record(
                &InjectedBugs::CORRECT,
                ServerId(*sid),
                &config(&[1, 2, 3]),
                peer_config,
            );
        }
        peer_configs
    }

    #[test]
    fn ignores_foreign_ensemble() {
        let foreign: &[i64] = &[1, 8, 9];
        let peer_configs = reported(&[(8, foreign), (9, foreign)]);
        assert_eq!(peer_configs.entry_of(ServerId(9)), None);
    }

    #[test]
    fn does_not_record_identical_config() {
        let mut peer_configs = reported(&[(2, &[1, 2, 3]), (4, &[1, 2, 3, 4])]);
        assert_eq!(peer_configs.server_ids().count(), 4);
        let own = config(&[1, 2, 3]);
        assert!(
            peer_configs.record(&InjectedBugs::CORRECT, ServerId(4), &own, Some(own.clone())),
            "the peer's configuration changed"
        );
        assert_eq!(peer_configs.server_ids().count(), 0);
    }

    #[test]
    fn prefers_advertised_address() {
        let mut moved = config(&[1, 2, 3]);
        let line = moved.servers.get_mut(&ServerId(3)).expect("server 3 is configured");
        line.quorum.host = "10.0.0.33".into();
        let mut peer_configs = reported(&[(4, &[1, 2, 3, 4])]);
        peer_configs.record(&InjectedBugs::CORRECT, ServerId(3), &config(&[1, 2, 3]), Some(moved));
        let host = |sid| peer_configs.entry_of(ServerId(sid)).map(|line| line.quorum.host.as_str());
        assert_eq!(host(3), Some("10.0.0.33"));
        assert_eq!(host(4), Some("10.0.0.4"));
    }
}
