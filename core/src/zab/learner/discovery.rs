//! A learner's first phase: it finds its leader, says who it is, and promises the epoch.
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

/// How far it has come.
#[derive(Clone, Debug, Hash)]
pub(super) enum Discovery {
    /// Reaching the leader. `retry_at` is set between two tries.
    Connecting { tries: u32, retry_at: Option<Mono>, until: Mono },
    /// FOLLOWERINFO or OBSERVERINFO is sent, and the leader has said nothing yet.
    Introduced { tries: u32, until: Mono },
    /// acceptedEpoch is being written; ACKEPOCH waits for it.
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

    /// The connection stands: say who calls and what was promised.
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

    /// The connection ended, or could not be opened.
    pub(super) fn on_down(&mut self, turn: &Turn) -> Result<(), Leave> {
        let now = turn.now.mono;
        // A leader that has just been elected may not listen yet. Then it refuses the call, or a
        // proxy between the two takes it and hangs up. The latter may also be a leader that died:
        // the new calls may not take longer than refused ones.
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

    /// When it goes on by itself.
    pub(super) fn deadline(&self) -> Option<Mono> {
        match self {
            Discovery::Connecting { retry_at, until, .. } => {
                Some(retry_at.map_or(*until, |retry_at| retry_at.min(*until)))
            }
            Discovery::Introduced { .. } | Discovery::Promising { .. } => None,
        }
    }

    /// True between two tries to reach the leader.
    pub(super) fn is_redialing(&self) -> bool {
        matches!(self, Discovery::Connecting { retry_at: Some(_), .. })
    }

    /// The deadline has come, or the leader was silent for too long.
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

    /// LEADERINFO: the promise is durable before it is spoken.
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
            // Accepted before: it needs the history, its promise counts no second time.
            return Ok(Some(Synchronization::begin(turn, leader, epoch, None)));
        }
        let ticket = turn.persist(Write::SetAcceptedEpoch(epoch));
        *self = Discovery::Promising { epoch, ticket };
        Ok(self.on_persisted(turn, leader))
    }

    /// Writes became durable.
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

/// Calls the leader. Returns when to try again, if nobody knows where it is.
fn connect(turn: &mut Turn, leader: &mut Link, tries: u32) -> Option<Mono> {
    let members = &turn.members;
    // Each second time where it says itself that it is: it may have moved.
    let own_word = members.strangers().own_word_of(leader.sid).filter(|_| tries.is_multiple_of(2));
    let own_word = own_word.filter(|entry| !entry.quorum.is_wildcard());
    let Some(entry) = own_word.or_else(|| members.entry_of(leader.sid)) else {
        // Only others knew it, and they are gone.
        return Some(turn.now.mono.plus_ms(LEARNER_RETRY_MS));
    };
    let addr = entry.quorum.clone();
    leader.conn = turn.take_conn();
    turn.push(Effect::Connect { conn: leader.conn, port: PortKind::Quorum, addr });
    None
}
