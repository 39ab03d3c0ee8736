//! Tracks this server's active configuration and the proposed one, if any.
//!
//! While a configuration is proposed, every quorum must be a quorum of both. A configuration is
//! persisted before any message that depends on it: before the proposal that contains it, or before
//! the ACK of NEWLEADER. Without `reconfigEnabled` the configuration never changes. Source: Java's
//! `QuorumPeer.setLastSeenQuorumVerifier`, `processReconfig`; Shraer, Reed, Malkhi, Junqueira,
//! "Dynamic Reconfiguration of Primary/Backup Clusters" (2012). See also
//! [`crate::request::reconfig`] and [`crate::zab`].

use alloc::boxed::Box;
use alloc::vec::Vec;
use bytes::Bytes;

use super::Context;
use super::peer_configs::PeerConfigs;
use crate::config::{Ensemble, Membership, PeerRole, ServerEntry};
use crate::injected_bugs::{Bug, InjectedBugs};
use crate::process::{Effect, PortKind};
use crate::quorum::Quorums;
use crate::storage::{ActiveConfig, Write};
use crate::trace::Event;
use crate::txn::{LogRecord, Txn};
use crate::types::{Epoch, ServerId, WriteSeq, Zxid};

#[doc(hidden)]
pub use crate::compat::server_members::*;

/// The ensemble's membership and quorum system, as this server knows them.
#[derive(Clone, Debug, Hash)]
pub struct Members {
    membership: Membership,
    /// The text of the active configuration, which every notification contains.
    ensemble_text: Bytes,
    /// The joint quorums of the active, proposed and former configurations. Empty when standalone.
    quorums: Quorums,
    /// The configurations of the last established epoch and of later epochs that were not
    /// established.
    epoch_configs: Vec<Ensemble>,
    /// The configurations of peers that differ from the local one.
    peer_configs: PeerConfigs,
    /// Whether dynamic reconfiguration is enabled (`reconfigEnabled`).
    reconfig_enabled: bool,
    /// Whether this server has been a member of a committed configuration. If not, the file on disk
    /// is still the operator's initial configuration.
    was_member: bool,
    bugs: InjectedBugs,
}

/// Returns the configuration in a transaction, if it is a reconfiguration.
pub fn reconfig_of(record: &LogRecord) -> Option<Ensemble> {
    let Txn::SetData { data, reconfig: true, .. } = &record.txn else { return None };
    let text = core::str::from_utf8(data.as_deref()?).ok()?;
    Ensemble::parse_received(text).ok()
}

/// Returns the event that reports `peer` with its member list, and the local list that it violates.
pub(crate) fn peer_ignored(peer: ServerId, peer_config: &Ensemble, own: &Ensemble) -> Event {
    let voters = |config: &Ensemble| config.quorums().voters().collect();
    Event::PeerIgnored { peer, peer_voters: voters(peer_config), own_voters: voters(own) }
}

impl Members {
    /// Creates the membership state from the configuration files.
    pub fn new(
        membership: Membership,
        reconfig_enabled: bool,
        bugs: InjectedBugs,
        led_by: Vec<Ensemble>,
    ) -> Members {
        let was_member = membership.ensemble.as_ref().is_some_and(|ensemble| ensemble.version > 0);
        let mut members = Members {
            quorums: Quorums::default(),
            ensemble_text: membership
                .ensemble
                .as_ref()
                .map(Ensemble::to_text)
                .unwrap_or_default()
                .into(),
            membership,
            epoch_configs: Vec::new(),
            peer_configs: PeerConfigs::default(),
            reconfig_enabled,
            was_member,
            bugs,
        };
        if members.tracks_previous_configs() {
            members.epoch_configs = led_by;
        }
        members.update_quorums();
        members
    }

    /// Returns the current membership.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Returns this server's id.
    pub fn me(&self) -> ServerId {
        self.membership.me
    }

    /// Returns the active configuration.
    pub fn ensemble(&self) -> &Ensemble {
        let ensemble = self.membership.ensemble.as_ref();
        ensemble.expect("only a standalone server has no ensemble configuration")
    }

    /// Returns [`Ensemble::to_text`] of the active configuration.
    pub(crate) fn ensemble_text(&self) -> &Bytes {
        &self.ensemble_text
    }

    /// Returns the proposed configuration, if any.
    pub fn next(&self) -> Option<&Ensemble> {
        self.membership.next.as_ref()
    }

    /// Returns the proposed configuration, or the active one if none is proposed.
    pub fn last_seen(&self) -> &Ensemble {
        self.next().unwrap_or_else(|| self.ensemble())
    }

    /// Returns this server's entry in the configuration, or its last entry if it was removed.
    pub fn my_entry(&self) -> &ServerEntry {
        let own = self.membership.own.as_ref();
        own.expect("only a standalone server has no ensemble configuration")
    }

    /// Looks up a server's entry in the active or proposed configuration, then in the peers' and
    /// the former configurations.
    pub fn entry_of(&self, sid: ServerId) -> Option<&ServerEntry> {
        let named = self.ensemble().server_entry(self.next(), sid);
        let named = named.or_else(|| self.peer_configs.entry_of(sid));
        named.or_else(|| self.former().find_map(|former| former.servers.get(&sid)))
    }

    /// Returns whether this server is a voter in the active configuration.
    pub fn is_voter(&self) -> bool {
        self.ensemble().is_voter(self.me())
    }

    /// Returns whether this server is a voter in the active or the proposed configuration.
    pub fn has_vote(&self) -> bool {
        let me = self.me();
        self.is_voter() || self.next().is_some_and(|next| next.is_voter(me))
    }

    /// Returns the quorum system that this server uses.
    pub fn quorums(&self) -> &Quorums {
        &self.quorums
    }

    /// Returns whether the voters among `servers`, which must be distinct, form a quorum.
    pub fn is_quorum(&self, servers: impl Iterator<Item = ServerId> + Clone) -> bool {
        self.quorums
            .inject_observer_votes(&self.bugs, servers.clone())
            .unwrap_or_else(|| self.quorums.is_quorum(&self.bugs, servers))
    }

    /// Returns the former configurations in which the next leader also needs a quorum: the one of
    /// the last established epoch, and those of later epochs that were never established. Every
    /// committed transaction is on a quorum of one of them. This makes it safe to change static
    /// configuration files by rolling restarts.
    ///
    /// A former configuration is skipped if the local voters are not a quorum of it. The local file
    /// then describes a different ensemble, or one that an operator rebuilt after losing servers
    /// permanently.
    pub fn former(&self) -> impl Iterator<Item = &Ensemble> {
        let own = self.membership.ensemble.as_ref().map(Ensemble::quorums);
        self.epoch_configs.iter().filter(move |former| {
            let former = former.quorums();
            own.as_ref()
                .is_some_and(|own| former != *own && former.is_quorum(&self.bugs, own.voters()))
        })
    }

    /// Returns the configurations of the most recent epochs, except those that the operator has
    /// abandoned (see [`Members::former`]).
    pub(crate) fn recorded_configs(&self) -> impl Iterator<Item = &Ensemble> {
        self.epoch_configs.iter().filter(|recorded| self.has_quorum_of(self.ensemble(), recorded))
    }

    /// Returns whether the voters of `config` include a quorum of `other`. If not, a leader with
    /// `config` is elected without regard to what `other` has committed.
    pub(crate) fn has_quorum_of(&self, config: &Ensemble, other: &Ensemble) -> bool {
        other.quorums().is_quorum(&self.bugs, config.quorums().voters())
    }

    /// Returns the configurations used in the most recent epochs.
    pub fn epoch_configs(&self) -> &[Ensemble] {
        &self.epoch_configs
    }

    fn tracks_previous_configs(&self) -> bool {
        !self.reconfig_enabled && !self.bugs.has(Bug::UnlistedPeersRejected)
    }

    fn update_quorums(&mut self) {
        let own = self.membership.quorums();
        self.quorums = self.former().map(Ensemble::quorums).fold(own, Quorums::with_former);
    }
}

/// Peers with a different configuration.
impl Members {
    /// Returns the configurations of peers that differ from the local one.
    pub fn peer_configs(&self) -> &PeerConfigs {
        &self.peer_configs
    }

    /// Returns whether servers outside the local configuration are accepted.
    pub fn accepts_unknown_peers(&self) -> bool {
        self.reconfig_enabled || !self.bugs.has(Bug::UnlistedPeersRejected)
    }

    /// Records the configuration that a peer reported, and returns whether anything changed.
    /// Ignored with dynamic reconfiguration, where the higher version wins.
    pub fn record_peer_config(&mut self, from: ServerId, reported: Option<Ensemble>) -> bool {
        if !self.tracks_previous_configs() {
            return false;
        }
        let Some(own) = &self.membership.ensemble else { return false };
        self.peer_configs.record(&self.bugs, from, own, reported)
    }

    /// Forgets the configuration of a disconnected peer.
    pub fn forget_peer_config(&mut self, sid: ServerId) {
        self.peer_configs.forget(sid);
    }
}

/// Configuration changes and their persistence.
impl Context<'_> {
    /// Returns whether this voter started with an empty data directory and may have lost its data
    /// ([`crate::config::Config::autocreate`]). Such a server does not vote until it has
    /// synchronized with an established leader.
    pub fn may_have_lost_data(&self) -> bool {
        !self.config.autocreate && self.store.is_empty() && self.members.is_voter()
    }

    /// Returns the member lists under which this server's history was committed: the recorded
    /// lists, or else its own list. A new server has none. With `db.autocreate=false`, an empty
    /// server may have lost its history, so its own list applies.
    pub(crate) fn history_configs(&self) -> impl Iterator<Item = &Ensemble> {
        let is_unrecorded = self.members.recorded_configs().next().is_none();
        let is_new = self.store.is_empty() && self.config.autocreate;
        let own = (is_unrecorded && !is_new).then(|| self.members.ensemble());
        self.members.recorded_configs().chain(own)
    }

    /// Returns whether a leader's static configuration lacks a quorum of one of
    /// [`Context::history_configs`], and reports it. A dynamic one may have replaced every voter.
    pub(crate) fn refuses_leader_config(&mut self, leader: ServerId, config: &Ensemble) -> bool {
        let members = &self.members;
        let ignored = self.history_configs().find(|own| !members.has_quorum_of(config, own));
        let applies =
            self.config.revision.requires_own_quorum_to_join() && !members.reconfig_enabled;
        let ignored = ignored.filter(|_| applies);
        let event = ignored.map(|own| peer_ignored(leader, config, own));
        event.map(|event| self.milestone(event)).is_some()
    }

    /// Returns the role in which this server currently participates. A server that votes only in
    /// the proposed configuration is already needed for its quorum; in ZooKeeper such an observer
    /// does not vote, which can block the quorum forever.
    pub fn effective_role(&self) -> PeerRole {
        if self.may_have_lost_data() {
            PeerRole::Observer
        } else if self.members.has_vote() {
            PeerRole::Participant
        } else {
            self.members.my_entry().role
        }
    }

    /// Persists currentEpoch together with the configuration of the epoch's leader. They are
    /// written atomically, so a crash cannot separate them.
    pub fn adopt_epoch(&mut self, epoch: Epoch, led_by: Option<Ensemble>) -> WriteSeq {
        let members = &mut *self.members;
        let new = led_by
            .filter(|by| members.tracks_previous_configs() && !members.epoch_configs.contains(by));
        members.epoch_configs.extend(new);
        members.update_quorums();
        let led_by = members.epoch_configs.clone();
        self.persist(Write::SetCurrentEpoch(epoch, led_by))
    }

    /// Drops the former configurations once `epoch` is established, because a quorum of its
    /// configuration now has every committed transaction.
    pub fn on_epoch_established(&mut self, epoch: Epoch, by: Option<Ensemble>) {
        if self.members.epoch_configs.len() > 1 {
            self.members.epoch_configs = by.into_iter().collect();
            self.members.update_quorums();
            let led_by = self.members.epoch_configs.clone();
            self.persist(Write::SetCurrentEpoch(epoch, led_by));
        }
    }

    /// Records a proposed configuration and persists it before any write that depends on it.
    pub fn set_last_seen_config(&mut self, seen: Ensemble) {
        if !self.members.reconfig_enabled || *self.members.last_seen() == seen {
            return;
        }
        let version = Zxid(seen.version);
        let next = Some(seen).filter(|seen| seen.version > self.members.ensemble().version);
        if next.is_none() && self.members.next().is_none() {
            return;
        }
        self.persist(Write::SetNextConfig(next.clone()));
        self.members.membership.next = next;
        self.members.update_quorums();
        self.milestone(Event::ConfigSeen { version });
    }

    /// Records the proposed configuration in `record`, if any, before the record is logged.
    pub fn record_proposed_config(&mut self, record: &LogRecord) {
        if let Some(seen) = reconfig_of(record) {
            self.set_last_seen_config(seen);
        }
    }

    /// Activates a configuration. Returns whether the membership changed, not just the version.
    pub fn activate(&mut self, config: Ensemble) -> bool {
        if !self.members.reconfig_enabled || config.version <= self.members.ensemble().version {
            return false;
        }
        let (me, version) = (self.members.me(), config.version);
        let is_done = self.members.next().is_some_and(|next| next.version <= version);
        self.members.was_member |= config.servers.contains_key(&me);
        if self.members.was_member {
            let file = self.members.membership.file.clone();
            let active = ActiveConfig { ensemble: config.clone(), me, file };
            self.persist(Write::SetConfig(Box::new(active)));
        } else if is_done {
            // A joining server must restart from its initial configuration file, which lists the
            // server.
            self.persist(Write::SetNextConfig(None));
        }
        if is_done {
            self.members.membership.next = None;
        }
        self.members.ensemble_text = config.to_text().into();
        let before = self.members.membership.ensemble.replace(config);
        self.members.update_quorums();
        self.update_config_znode();
        self.milestone(Event::ConfigActivated { version: Zxid(version) });
        let after = self.members.ensemble();
        let is_other = before.is_none_or(|before| {
            before.servers != after.servers || before.hierarchy != after.hierarchy
        });
        self.apply_own_entry();
        is_other
    }

    /// Writes the active configuration to `/zookeeper/config`. No transaction does this for the
    /// initial configuration, or for one learned during an election.
    pub fn update_config_znode(&mut self) {
        if let Some(ensemble) = &self.members.membership.ensemble {
            self.store.update_config_znode(ensemble.to_text(), Zxid(ensemble.version));
        }
    }

    /// Updates this server's ports and role from the configuration. A server that was removed keeps
    /// its ports and follows without voting.
    fn apply_own_entry(&mut self) {
        let Some(own) = self.members.membership.own.clone() else { return };
        let named = self.members.ensemble().servers.get(&self.members.me());
        let role = PeerRole::Participant;
        let entry = named.cloned().unwrap_or_else(|| ServerEntry { role, ..own.clone() });
        if let Some(client) = &entry.client
            && *client != self.members.membership.client_addr
        {
            self.members.membership.client_addr = client.clone();
            self.push(Effect::Unlisten { port: PortKind::Client });
            self.push(Effect::Listen { port: PortKind::Client, addr: client.clone() });
        }
        if entry.election != own.election || entry.more != own.more {
            self.push(Effect::Unlisten { port: PortKind::Election });
            let addr = entry.election.clone();
            self.push(Effect::Listen { port: PortKind::Election, addr });
        }
        self.members.membership.own = Some(entry);
    }
}
