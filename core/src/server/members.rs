//! Which configuration is in force at this server, and which one it has seen proposed.
//!
//! While there is a later one that was seen, every quorum is one of both. A configuration is
//! durable before anything leaves that depends on it: it is written in front of the proposal that
//! brings it, or of the acknowledgement of NEWLEADER. Without `reconfigEnabled` nothing changes.
//! Source: Java's `QuorumPeer.setLastSeenQuorumVerifier`, `processReconfig`; Shraer, Reed, Malkhi,
//! Junqueira, "Dynamic Reconfiguration of Primary/Backup Clusters" (2012).
//! Not here: the request ([`crate::request::reconfig`]) and the agreement ([`crate::zab`]).

use alloc::boxed::Box;
use alloc::vec::Vec;

use super::Turn;
use super::strangers::Strangers;
use crate::config::{Ensemble, Membership, PeerRole, ServerEntry};
use crate::policy::Policy;
use crate::process::{Effect, PortKind};
use crate::quorum::Quorums;
use crate::storage::{ConfigInForce, Write};
use crate::trace::Event;
use crate::txn::{LogRecord, Txn};
use crate::types::{Epoch, ServerId, Ticket, Zxid};

/// Who is in the ensemble, and who counts.
#[derive(Clone, Debug, Hash)]
pub struct Members {
    membership: Membership,
    /// Whom this server counts, by the configuration in force, the next one, and former ones;
    /// empty when standalone.
    quorums: Quorums,
    /// By which configurations the last epochs were led: that of the last leader that was
    /// established, and those behind it that were not.
    led_by: Vec<Ensemble>,
    /// The servers that go by another configuration.
    strangers: Strangers,
    /// Whether the ensemble may change while it runs (`reconfigEnabled`).
    may_change: bool,
    /// Whether the configuration on disk is one that the ensemble agreed on, with this server in it
    /// at some time; if not, it is the first one, as an operator wrote it.
    was_member: bool,
    policy: Policy,
}

/// The configuration that a transaction brings, if it is a reconfiguration.
pub fn brought_by(record: &LogRecord) -> Option<Ensemble> {
    let Txn::SetData { data, reconfig: true, .. } = &record.txn else { return None };
    let text = core::str::from_utf8(data.as_deref()?).ok()?;
    Ensemble::parse_received(text).ok()
}

impl Members {
    /// As the files say.
    pub fn new(
        membership: Membership,
        may_change: bool,
        policy: Policy,
        led_by: Vec<Ensemble>,
    ) -> Members {
        let was_member = membership.ensemble.as_ref().is_some_and(|ensemble| ensemble.version > 0);
        let mut members = Members {
            quorums: Quorums::default(),
            membership,
            led_by: Vec::new(),
            strangers: Strangers::default(),
            may_change,
            was_member,
            policy,
        };
        if members.heeds_former() {
            members.led_by = led_by;
        }
        members.count_anew();
        members
    }

    /// Who is in the ensemble, as of now.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// This server's number.
    pub fn me(&self) -> ServerId {
        self.membership.me
    }

    /// The configuration in force.
    pub fn ensemble(&self) -> &Ensemble {
        let ensemble = self.membership.ensemble.as_ref();
        ensemble.expect("roles but Standalone exist only in an ensemble")
    }

    /// The later configuration that was seen, if there is one.
    pub fn next(&self) -> Option<&Ensemble> {
        self.membership.next.as_ref()
    }

    /// The last configuration that was seen: the one in force if no later one is proposed.
    pub fn last_seen(&self) -> &Ensemble {
        self.next().unwrap_or_else(|| self.ensemble())
    }

    /// This server's own line of the configuration, or the last one it had.
    pub fn my_entry(&self) -> &ServerEntry {
        let own = self.membership.own.as_ref();
        own.expect("roles but Standalone exist only in an ensemble")
    }

    /// The line of a server, in the configuration in force or in the next one, or else as others
    /// have it.
    pub fn entry_of(&self, sid: ServerId) -> Option<&ServerEntry> {
        let named = self.ensemble().line_of(self.next(), sid);
        let named = named.or_else(|| self.strangers.line_of(sid));
        named.or_else(|| self.former().find_map(|former| former.servers.get(&sid)))
    }

    /// Whether this server votes by the configuration in force.
    pub fn is_voter(&self) -> bool {
        self.ensemble().is_voter(self.me())
    }

    /// Whether this server votes by that one or by the next.
    pub fn has_vote(&self) -> bool {
        let me = self.me();
        self.is_voter() || self.next().is_some_and(|next| next.is_voter(me))
    }

    /// Whom this server counts.
    pub fn quorums(&self) -> &Quorums {
        &self.quorums
    }

    /// Whether the voters among `servers` (each named once) are a quorum.
    pub fn is_quorum(&self, servers: impl Iterator<Item = ServerId> + Clone) -> bool {
        if self.policy.only_voters_count {
            return self.quorums.is_quorum(&self.policy, servers);
        }
        let voters = self.quorums.voters().len() as u64;
        servers.count() as u64 >= self.policy.majority(voters)
    }

    /// The configurations that the next leader needs a quorum of besides its own: that of the last
    /// one, and of those behind it that were not established. What was committed is on a quorum of
    /// one of these. So static files may be changed one server after the other, and whoever still
    /// has the old one may elect, too.
    ///
    /// Not so if the own file leaves out so many that the rest is no quorum of what was: then it is
    /// another ensemble, or what an operator makes of one whose other servers are gone for good.
    pub fn former(&self) -> impl Iterator<Item = &Ensemble> {
        let own = self.membership.ensemble.as_ref().map(Ensemble::quorums);
        self.led_by.iter().filter(move |former| {
            let former = former.quorums();
            own.as_ref()
                .is_some_and(|own| former != *own && former.is_quorum(&self.policy, own.voters()))
        })
    }

    /// By which configurations the last epochs were led.
    pub fn led_by(&self) -> &[Ensemble] {
        &self.led_by
    }

    fn heeds_former(&self) -> bool {
        !self.may_change && self.policy.hears_strangers
    }

    fn count_anew(&mut self) {
        let own = self.membership.quorums();
        self.quorums = self.former().map(Ensemble::quorums).fold(own, Quorums::beside);
    }
}

/// Servers that go by another configuration.
impl Members {
    /// What they say.
    pub fn strangers(&self) -> &Strangers {
        &self.strangers
    }

    /// Whether who is in no configuration here is heard and let in.
    pub fn hears_strangers(&self) -> bool {
        self.may_change || self.policy.hears_strangers
    }

    /// Another server said by which configuration it goes. Returns whether that is news. Where the
    /// ensemble may change while it runs, its version says which one is right.
    pub fn hear_config(&mut self, from: ServerId, heard: Option<Ensemble>) -> bool {
        if !self.heeds_former() {
            return false;
        }
        let Some(own) = &self.membership.ensemble else { return false };
        self.strangers.hear(&self.policy, from, own, heard)
    }

    /// Nothing connects this server with that one any more.
    pub fn forget_stranger(&mut self, sid: ServerId) {
        self.strangers.forget(sid);
    }
}

/// What changes, and is written.
impl Turn<'_> {
    /// A voter that begins without any history, where that may mean that it was lost
    /// ([`crate::config::Config::autocreate`]): it follows an established leader, and has no vote
    /// until then.
    pub fn is_amnesiac(&self) -> bool {
        !self.config.autocreate && self.store.is_empty() && self.members.is_voter()
    }

    /// How this server takes part as of now. Who votes in the next configuration only is needed for
    /// a quorum of it already; in Java such an observer's vote is for nobody, and may be missing
    /// for ever.
    pub fn acts_as(&self) -> PeerRole {
        if self.is_amnesiac() {
            PeerRole::Observer
        } else if self.members.has_vote() {
            PeerRole::Participant
        } else {
            self.members.my_entry().role
        }
    }

    /// This server begins to lead, by its own configuration, or to follow somebody who leads by
    /// this one. Epoch and configuration are one write, so that no crash parts them.
    pub fn adopt_epoch(&mut self, epoch: Epoch, led_by: Option<Ensemble>) -> Ticket {
        let members = &mut *self.members;
        let new = led_by.filter(|by| members.heeds_former() && !members.led_by.contains(by));
        members.led_by.extend(new);
        members.count_anew();
        let led_by = members.led_by.clone();
        self.persist(Write::SetCurrentEpoch(epoch, led_by))
    }

    /// The leader of this epoch is established, by this configuration: what was committed before is
    /// on a quorum of it, too, so earlier ones count no more.
    pub fn succeed(&mut self, epoch: Epoch, by: Option<Ensemble>) {
        if self.members.led_by.len() > 1 {
            self.members.led_by = by.into_iter().collect();
            self.members.count_anew();
            let led_by = self.members.led_by.clone();
            self.persist(Write::SetCurrentEpoch(epoch, led_by));
        }
    }

    /// A configuration was proposed. It is handed to the disk before whatever depends on it.
    pub fn see_config(&mut self, seen: Ensemble) {
        if !self.members.may_change || *self.members.last_seen() == seen {
            return;
        }
        let version = Zxid(seen.version);
        let next = Some(seen).filter(|seen| seen.version > self.members.ensemble().version);
        if next.is_none() && self.members.next().is_none() {
            return;
        }
        self.persist(Write::SetNextConfig(next.clone()));
        self.members.membership.next = next;
        self.members.count_anew();
        self.milestone(Event::ConfigSeen { version });
    }

    /// The configuration of a record that is about to be logged was proposed.
    pub fn see_config_of(&mut self, record: &LogRecord) {
        if let Some(seen) = brought_by(record) {
            self.see_config(seen);
        }
    }

    /// A configuration is in force. Returns whether its members, not only its version, are others.
    pub fn activate(&mut self, config: Ensemble) -> bool {
        if !self.members.may_change || config.version <= self.members.ensemble().version {
            return false;
        }
        let (me, version) = (self.members.me(), config.version);
        let is_done = self.members.next().is_some_and(|next| next.version <= version);
        self.members.was_member |= config.servers.contains_key(&me);
        if self.members.was_member {
            let file = self.members.membership.file.clone();
            let in_force = ConfigInForce { ensemble: config.clone(), me, file };
            self.persist(Write::SetConfig(Box::new(in_force)));
        } else if is_done {
            // Who is to join starts again with what an operator wrote, which has a line for it.
            self.persist(Write::SetNextConfig(None));
        }
        if is_done {
            self.members.membership.next = None;
        }
        let before = self.members.membership.ensemble.replace(config);
        self.members.count_anew();
        self.show_config();
        self.milestone(Event::ConfigActivated { version: Zxid(version) });
        let after = self.members.ensemble();
        let is_other = before.is_none_or(|before| {
            before.servers != after.servers || before.hierarchy != after.hierarchy
        });
        self.take_own_line();
        is_other
    }

    /// The znode of the configuration says what is in force; no transaction says so of the first
    /// one, nor of one that was learned while electing.
    pub fn show_config(&mut self) {
        if let Some(ensemble) = &self.members.membership.ensemble {
            self.store.show_config(ensemble.to_text(), Zxid(ensemble.version));
        }
    }

    /// Its ports and its role are those of the configuration. Who is in none keeps the ports, and
    /// follows without a vote.
    fn take_own_line(&mut self) {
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
