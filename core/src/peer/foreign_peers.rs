//! Recognizes peers that run as a separate ensemble, such as a server restarted with a shortened
//! member list.
//!
//! Such a peer can establish epochs without a quorum of the servers that committed this server's
//! history. Its epoch then proves nothing, so its votes, and votes for it, are ignored. See
//! `docs/develop/decisions/0012-files-that-differ.md`.

use crate::config::Ensemble;
use crate::election::PeerVote;
use crate::server::Context;
use crate::server::members::{Members, peer_ignored};
use crate::sorted::{SortedMap, SortedSet};
use crate::types::{ServerId, Zxid};
use crate::wire::election::PeerState;

/// The connected peers whose votes are ignored.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ForeignPeers {
    ignored: SortedSet<ServerId>,
    /// The peers that have been reported since the last election began.
    reported: SortedSet<ServerId>,
}

impl ForeignPeers {
    /// Classifies a peer by the configuration in its notification. Returns whether it is foreign.
    pub(super) fn classify(&mut self, ctx: &mut Context, peer: ServerId, config: &[u8]) -> bool {
        self.ignored.retain(|sid| *sid != peer);
        if !ctx.config.revision.requires_own_quorum_to_join()
            || ctx.members.ensemble_text() == config
        {
            return false;
        }
        let Some(config) = parse_config(config) else { return false };
        if ctx.config.rules.reconfig && !is_separate_version(&config, ctx.members) {
            return false;
        }
        let bypassed = ctx.history_configs().find(|own| !ctx.members.has_quorum_of(&config, own));
        let Some(event) = bypassed.map(|own| peer_ignored(peer, &config, own)) else {
            return false;
        };
        self.ignored.insert(peer);
        if self.reported.insert(peer) {
            ctx.milestone(event);
        }
        true
    }

    /// Returns whether `sid` is foreign.
    pub(super) fn contains(&self, sid: ServerId) -> bool {
        self.ignored.contains(&sid)
    }

    /// Forgets a disconnected peer.
    pub(super) fn forget(&mut self, peer: ServerId) {
        self.ignored.retain(|sid| *sid != peer);
        self.reported.retain(|sid| *sid != peer);
    }

    /// Lets each peer be reported once more, at the start of an election.
    pub(super) fn report_again(&mut self) {
        self.reported = SortedSet::new();
    }

    /// Reports the leaders with another member list that this server has not joined, although
    /// the peers have had time to answer.
    pub(super) fn report_unsupported_leaders(
        &mut self,
        ctx: &mut Context,
        out_of_election: &SortedMap<ServerId, PeerVote>,
    ) {
        if !ctx.config.revision.requires_own_quorum_to_join() {
            return;
        }
        for (leader, _) in out_of_election.iter().filter(|(_, it)| it.state == PeerState::Leading) {
            let lists =
                ctx.members.peer_configs().config_of(*leader).zip(ctx.history_configs().next());
            let lists =
                lists.filter(|(config, _)| config.quorums() != ctx.members.ensemble().quorums());
            if let Some(event) = lists.map(|(config, own)| peer_ignored(*leader, config, own))
                && self.reported.insert(*leader)
            {
                ctx.milestone(event);
            }
        }
    }
}

/// Parses a configuration that a peer has sent. Returns `None` if it is invalid or empty.
pub(super) fn parse_config(config: &[u8]) -> Option<Ensemble> {
    let config = Ensemble::parse_received(core::str::from_utf8(config).ok()?).ok()?;
    Some(config).filter(|config| !config.servers.is_empty())
}

/// Returns whether a peer's proposal `next` only gives a first version to its configuration
/// `active`, which has no quorum of the local one. Adopting it would hide that the peer is foreign.
pub(super) fn is_foreign_proposal(ctx: &Context, active: &[u8], next: &Ensemble) -> bool {
    ctx.config.revision.requires_own_quorum_to_join()
        && parse_config(active).is_some_and(|it| it.version == 0 && it.servers == next.servers)
        && !ctx.members.has_quorum_of(next, ctx.members.ensemble())
}

/// Returns whether `config` cannot descend from the active configuration. Each reconfiguration has
/// a new zxid as its version, and only an ensemble's first leader uses `(e,0)`. The proposed
/// configuration is a descendant with any version, which an operator may have written by hand.
fn is_separate_version(config: &Ensemble, members: &Members) -> bool {
    let own = members.ensemble();
    let is_new_ensemble = config.version > own.version && Zxid(config.version).counter() == 0;
    own.version > 0
        && (config.version == own.version || is_new_ensemble)
        && members.next() != Some(config)
}
