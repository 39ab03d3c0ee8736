//! The learner's discovery phase: connects to the leader, registers and accepts the new epoch.
//!
//! Source: ZooKeeper's `Learner.connectToLeader`, `registerWithLeader`; Zab's phase 1.

use super::Link;
use super::synchronization::Synchronization;
use crate::config::PeerRole;
use crate::limits::{LEARNER_CONNECT_TRIES, LEARNER_RETRY_MS};
use crate::process::{Effect, PortKind};
use crate::server::Turn;
use crate::storage::Write;
use crate::trace::{Event, Leave};
use crate::types::{Epoch, Mono, Ticket};
use crate::wire::quorum::{LearnerInfo, PROTOCOL_VERSION, PacketKind, QuorumPacket};
use crate::zab::packet;

/// The current step of discovery.
#[derive(Clone, Debug, Hash)]
pub(super) enum Discovery {
    /// Connecting to the leader. `retry_at` is set between attempts.
    Connecting { tries: u32, retry_at: Option<Mono>, until: Mono },
    /// FOLLOWERINFO or OBSERVERINFO was sent; waiting for LEADERINFO.
    Introduced { tries: u32, until: Mono },
    /// Persisting acceptedEpoch. ACKEPOCH is sent once it is durable.
    Promising { epoch: Epoch, ticket: Ticket },
}

impl Discovery {
    /// Connects to the leader, after a delay if it violated the protocol recently.
    pub(super) fn begin(turn: &mut Turn, leader: &mut Link) -> Discovery {
        if let Some(retry_at) = turn.handover.backoff.until(leader.sid, turn.now.mono) {
            let until = retry_at.plus_ms(turn.config.init_limit_ms());
            return Discovery::Connecting { tries: 0, retry_at: Some(retry_at), until };
        }
        let until = turn.now.mono.plus_ms(turn.config.init_limit_ms());
        let retry_at = connect(turn, leader, 1);
        Discovery::Connecting { tries: 1, retry_at, until }
    }

    /// Sends FOLLOWERINFO or OBSERVERINFO with this server's id and acceptedEpoch.
    pub(super) fn introduce(&mut self, turn: &mut Turn, leader: Link, role: PeerRole) {
        if let Discovery::Connecting { tries, until, .. } = *self {
            *self = Discovery::Introduced { tries, until };
        }
        let kind = match role {
            PeerRole::Participant => PacketKind::FollowerInfo,
            PeerRole::Observer => PacketKind::ObserverInfo,
        };
        let info = LearnerInfo {
            sid: turn.members.me(),
            protocol_version: PROTOCOL_VERSION,
            config_version: turn.members.ensemble().version.cast_signed(),
        };
        let accepted = turn.store.epochs().accepted;
        leader.send(turn, &packet::learner_info(kind, accepted, &info));
    }

    /// Handles a failed or closed connection by scheduling a retry, if any are left.
    pub(super) fn on_down(&mut self, turn: &Turn) -> Result<(), Leave> {
        let now = turn.now.mono;
        // A newly elected leader may not be listening yet. The connection is then refused, or a
        // proxy accepts and closes it. The latter also happens if the leader has died, so those
        // retries get no more time than refused connections.
        let (tries, until) = match *self {
            Discovery::Connecting { tries, until, .. } => (tries, until),
            Discovery::Introduced { tries, until } => {
                let all = u64::from(LEARNER_CONNECT_TRIES) * LEARNER_RETRY_MS;
                (tries, until.min(now.plus_ms(all)))
            }
            Discovery::Promising { .. } => return Err(Leave::LeaderLost),
        };
        if tries >= LEARNER_CONNECT_TRIES || now >= until {
            return Err(Leave::LeaderUnreachable);
        }
        *self =
            Discovery::Connecting { tries, retry_at: Some(now.plus_ms(LEARNER_RETRY_MS)), until };
        Ok(())
    }

    /// Returns the time of the next retry or of the connect timeout.
    pub(super) fn deadline(&self) -> Option<Mono> {
        match self {
            Discovery::Connecting { retry_at, until, .. } => {
                Some(retry_at.map_or(*until, |retry_at| retry_at.min(*until)))
            }
            Discovery::Introduced { .. } | Discovery::Promising { .. } => None,
        }
    }

    /// Returns whether the learner is waiting to retry the connection.
    pub(super) fn is_redialing(&self) -> bool {
        matches!(self, Discovery::Connecting { retry_at: Some(_), .. })
    }

    /// Retries the connection, or fails if the leader has timed out.
    pub(super) fn on_timer(&mut self, turn: &mut Turn, leader: &mut Link) -> Result<(), Leave> {
        match self {
            Discovery::Connecting { tries, retry_at, until } => {
                if turn.now.mono >= *until {
                    return Err(Leave::LeaderUnreachable);
                }
                *tries += 1;
                *retry_at = connect(turn, leader, *tries);
                Ok(())
            }
            Discovery::Introduced { .. } | Discovery::Promising { .. } => Err(Leave::LeaderSilent),
        }
    }

    /// Handles LEADERINFO. The new acceptedEpoch is persisted before ACKEPOCH is sent.
    pub(super) fn on_leader_info(
        &mut self,
        turn: &mut Turn,
        leader: Link,
        packet: &QuorumPacket,
    ) -> Result<Option<Synchronization>, Leave> {
        let Discovery::Introduced { .. } = self else { return Err(Leave::ProtocolError) };
        let (epoch, accepted) = (packet.zxid.epoch(), turn.store.epochs().accepted);
        if epoch > Epoch::MAX {
            return Err(Leave::ProtocolError);
        }
        if epoch < accepted && turn.policy.keeps_promises {
            return Err(Leave::OldEpoch);
        }
        if epoch <= accepted {
            // The epoch was already accepted: synchronize, but do not count toward the quorum
            // again.
            return Ok(Some(Synchronization::begin(turn, leader, epoch, None)));
        }
        let ticket = turn.persist(Write::SetAcceptedEpoch(epoch));
        *self = Discovery::Promising { epoch, ticket };
        Ok(self.on_persisted(turn, leader))
    }

    /// Sends ACKEPOCH and starts synchronization once acceptedEpoch is durable.
    pub(super) fn on_persisted(&self, turn: &mut Turn, leader: Link) -> Option<Synchronization> {
        let Discovery::Promising { epoch, ticket } = *self else { return None };
        if !turn.store.is_durable(ticket) && turn.policy.promise_waits_for_sync {
            return None;
        }
        turn.milestone(Event::AcceptedEpochSet { epoch });
        let current = turn.store.epochs().current;
        Some(Synchronization::begin(turn, leader, epoch, Some(current)))
    }
}

/// Connects to the leader. Returns the time of the next attempt if its address is unknown.
fn connect(turn: &mut Turn, leader: &mut Link, tries: u32) -> Option<Mono> {
    let members = &turn.members;
    // Every second attempt uses the address that the leader advertises, in case it has moved.
    let own_word = members.strangers().own_word_of(leader.sid).filter(|_| tries.is_multiple_of(2));
    let own_word = own_word.filter(|entry| !entry.quorum.is_wildcard());
    let Some(entry) = own_word.or_else(|| members.entry_of(leader.sid)) else {
        // The only peers that knew the leader's address have disconnected.
        return Some(turn.now.mono.plus_ms(LEARNER_RETRY_MS));
    };
    let addr = entry.quorum.clone();
    leader.conn = turn.take_conn();
    turn.push(Effect::Connect { conn: leader.conn, port: PortKind::Quorum, addr });
    None
}
