//! Tracks the configurations of peers that differ from the local one.
//!
//! An ensemble with static configuration files is changed by rolling restarts, so its servers
//! temporarily disagree. Each server includes its configuration in every notification. A server
//! that appears only in a peer's configuration is contacted at its advertised address, and a leader
//! may be followed if a quorum of *its* configuration follows it.
//!
//! See [`crate::server::members`] for the quorums used meanwhile, and for dynamic reconfiguration,
//! where the configuration version decides.

use alloc::vec::Vec;

use crate::config::{Ensemble, ServerEntry};
use crate::policy::Policy;
use crate::quorum::Quorums;
use crate::sorted::SortedMap;
use crate::types::ServerId;

/// The configurations of connected peers that differ from the local one.
#[derive(Clone, Debug, Default, Hash)]
pub struct Strangers {
    by: SortedMap<ServerId, Held>,
}

/// One peer's configuration and its quorums.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct Held {
    config: Ensemble,
    quorums: Quorums,
}

impl Strangers {
    /// Records the configuration that a peer reported. Returns whether anything changed.
    pub fn hear(
        &mut self,
        policy: &Policy,
        from: ServerId,
        own: &Ensemble,
        heard: Option<Ensemble>,
    ) -> bool {
        let differs =
            |config: &Ensemble| config.servers != own.servers || config.hierarchy != own.hierarchy;
        let heard = heard.filter(differs).map(|config| Held { quorums: config.quorums(), config });
        match heard.filter(|held| is_related(policy, &own.quorums(), &held.quorums)) {
            Some(held) => self.by.insert(from, held.clone()) != Some(held),
            None => self.forget(from),
        }
    }

    /// Forgets a peer's configuration. Returns whether one was recorded.
    pub fn forget(&mut self, from: ServerId) -> bool {
        self.by.remove(&from).is_some()
    }

    /// Returns whether `sid` reported a different configuration.
    pub fn knows(&self, sid: ServerId) -> bool {
        self.by.contains_key(&sid)
    }

    /// Returns the quorums of each recorded peer.
    pub fn quorums(&self) -> SortedMap<ServerId, Quorums> {
        self.by.iter().map(|(sid, held)| (*sid, held.quorums.clone())).collect()
    }

    /// Returns the configuration of `sid`, if it differs from the local one.
    pub fn config_of(&self, sid: ServerId) -> Option<&Ensemble> {
        self.by.get(&sid).map(|held| &held.config)
    }

    /// Returns the entry that `sid` has for itself in its own configuration.
    pub fn own_word_of(&self, sid: ServerId) -> Option<&ServerEntry> {
        self.by.get(&sid)?.config.servers.get(&sid)
    }

    /// Returns the entry for `sid` from its own configuration, or else from any other peer's.
    pub fn line_of(&self, sid: ServerId) -> Option<&ServerEntry> {
        let lines = || self.by.values().find_map(|held| held.config.servers.get(&sid));
        self.own_word_of(sid).or_else(lines)
    }

    /// Returns every server listed in a recorded configuration.
    pub fn named(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.by.values().flat_map(|held| held.config.servers.keys().copied())
    }
}

/// Returns whether two configurations describe the same ensemble: their common voters must be a
/// quorum of one of them. This filters out foreign ensembles that list this server by mistake.
fn is_related(policy: &Policy, own: &Quorums, other: &Quorums) -> bool {
    let shared = own.voters().filter(|sid| other.is_voter(*sid)).collect::<Vec<_>>();
    let shared = || shared.iter().copied();
    own.is_quorum(policy, shared()) || other.is_quorum(policy, shared())
}

#[cfg(test)]
mod tests {
    use alloc::format;
    use alloc::string::String;

    use super::*;
    use crate::policy::Policy;

    fn config(voters: &[i64]) -> Ensemble {
        let line = |sid: &i64| format!("server.{sid}=10.0.0.{sid}:2888:3888\n");
        Ensemble::parse(&voters.iter().map(line).collect::<String>()).expect("valid configuration")
    }

    /// Returns the peer configurations recorded by server 1, which is configured with servers 1 to
    /// 3.
    fn heard(from: &[(i64, &[i64])]) -> Strangers {
        let mut strangers = Strangers::default();
        for (sid, voters) in from {
            let heard = Some(config(voters));
            strangers.hear(&Policy::CORRECT, ServerId(*sid), &config(&[1, 2, 3]), heard);
        }
        strangers
    }

    #[test]
    fn ignores_foreign_ensemble() {
        let foreign: &[i64] = &[1, 8, 9];
        let strangers = heard(&[(8, foreign), (9, foreign)]);
        assert_eq!(strangers.line_of(ServerId(9)), None);
    }

    #[test]
    fn does_not_record_identical_config() {
        let mut strangers = heard(&[(2, &[1, 2, 3]), (4, &[1, 2, 3, 4])]);
        assert_eq!(strangers.named().count(), 4);
        let own = config(&[1, 2, 3]);
        assert!(
            strangers.hear(&Policy::CORRECT, ServerId(4), &own, Some(own.clone())),
            "the peer's configuration changed"
        );
        assert_eq!(strangers.named().count(), 0);
    }

    #[test]
    fn prefers_advertised_address() {
        let mut moved = config(&[1, 2, 3]);
        let line = moved.servers.get_mut(&ServerId(3)).expect("server 3 is configured");
        line.quorum.host = "10.0.0.33".into();
        let mut strangers = heard(&[(4, &[1, 2, 3, 4])]);
        strangers.hear(&Policy::CORRECT, ServerId(3), &config(&[1, 2, 3]), Some(moved));
        let host = |sid| strangers.line_of(ServerId(sid)).map(|line| line.quorum.host.as_str());
        assert_eq!(host(3), Some("10.0.0.33"));
        assert_eq!(host(4), Some("10.0.0.4"));
    }
}
