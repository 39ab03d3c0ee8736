//! Whom a leader takes in as a learner, and whom it refuses.
//!
//! A learner says who it is, and is believed unless somebody else has a connection under that name:
//! one packet of a stranger cuts nobody off. Source: ZooKeeper's `LearnerHandler`.

use alloc::vec::Vec;

use super::learners::{Handler, Learners, Progress};
use crate::config::PeerRole;
use crate::process::Effect;
use crate::server::Turn;
use crate::trace::{Event, Refusal};
use crate::types::{ConnId, Epoch, Mono, ServerId, Zxid};
use crate::wire::quorum::{AckEpoch, LearnerInfo, PacketKind, QuorumPacket};
use crate::zab::packet;

/// A learner that acknowledged the epoch.
#[derive(Clone, Copy, Debug)]
pub(super) struct Promise {
    pub(super) sid: ServerId,
    pub(super) votes: bool,
    /// Where its history ends.
    pub(super) last: Zxid,
    /// Its currentEpoch. `None` means: this epoch was accepted before; sync me, do not count me.
    pub(super) current: Option<Epoch>,
}

/// A learner that is believed to be who it says.
#[derive(Clone, Copy, Debug)]
pub(super) struct Newcomer {
    pub(super) conn: ConnId,
    pub(super) sid: ServerId,
    pub(super) votes: bool,
    /// Its acceptedEpoch; `None` (-1) from a ZooKeeper server that has lost its data.
    pub(super) accepted: Option<Epoch>,
}

impl Newcomer {
    /// LEADERINFO.
    pub(super) fn tell_epoch(&self, turn: &mut Turn, epoch: Epoch) {
        turn.send(self.conn, self.sid, &packet::leader_info(epoch));
    }
}

impl Promise {
    /// Nobody follows a leader that lacks something which may be committed.
    pub(super) fn check_history(&self, turn: &Turn) -> Result<(), Refusal> {
        let own = (turn.store.epochs().current, turn.store.last_logged());
        let is_more_recent = self.current.is_some_and(|current| (current, self.last) > own);
        match is_more_recent && turn.policy.refuses_more_recent {
            true => Err(Refusal::MoreRecent),
            false => Ok(()),
        }
    }
}

/// Who is who.
impl Learners {
    /// FOLLOWERINFO or OBSERVERINFO.
    pub(super) fn on_info(
        &mut self,
        turn: &mut Turn,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<Option<Newcomer>, Refusal> {
        let info = packet.require_data().and_then(LearnerInfo::decode);
        let info = info.map_err(|_| Refusal::ProtocolError)?;
        let handler = self.get(conn)?;
        if handler.progress != Progress::Connected {
            return Err(Refusal::ProtocolError);
        }
        handler.sid = info.sid;
        let (kind, zxid) = (packet.kind, packet.zxid);
        turn.event(|| Event::PacketReceived { from: info.sid, kind, zxid });
        let members = &turn.members;
        let named = members.ensemble().servers.get(&info.sid).map(|entry| entry.role);
        if info.sid == members.me() || (named.is_none() && !members.hears_strangers()) {
            return Err(Refusal::Unknown);
        }
        if info.config_version > members.ensemble().version.cast_signed() {
            return Err(Refusal::NewerConfig);
        }
        // Who says so itself does not vote, whatever it is meant to be (ZOOKEEPER-261). Whoever
        // else comes acknowledges what is proposed; the quorums know whose acknowledgements count.
        handler.role = match (kind, named) {
            (PacketKind::ObserverInfo, _) => PeerRole::Observer,
            (_, Some(role)) if !turn.config.rules.reconfig => role,
            (_, Some(_) | None) => PeerRole::Participant,
        };
        handler.zookeeper_role = packet::is_from_zookeeper(packet).then_some(match kind {
            PacketKind::ObserverInfo => PeerRole::Observer,
            _ => PeerRole::Participant,
        });
        handler.progress = Progress::Doubted { accepted: zxid.epoch(), since: turn.now.mono };
        Ok(if self.may_admit(turn, conn, info.sid) { self.believe(conn) } else { None })
    }

    /// ACKEPOCH.
    pub(super) fn on_ack_epoch(
        &mut self,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<Promise, Refusal> {
        let ack = packet.require_data().and_then(AckEpoch::decode).ok();
        let handler = self.get(conn)?;
        let ack = ack.filter(|_| handler.progress == Progress::Informed);
        let current = ack.ok_or(Refusal::ProtocolError)?.current_epoch;
        let last = packet.zxid;
        // A learner without a database cannot vouch for the leader's history (ZOOKEEPER-261).
        let current = current.filter(|_| last != QuorumPacket::NO_ZXID);
        handler.progress = Progress::Promised { last };
        Ok(Promise { sid: handler.sid, votes: handler.votes(), last, current })
    }

    /// Admits the next learner that no longer has to wait.
    pub(super) fn believe_next(&mut self, turn: &Turn) -> Option<Newcomer> {
        let next = self.doubted().find(|(conn, sid, _)| self.may_admit(turn, *conn, *sid));
        self.believe(next?.0)
    }

    /// Whether the server has neither another connection nor a backoff to wait for.
    fn may_admit(&self, turn: &Turn, conn: ConnId, sid: ServerId) -> bool {
        self.other_of(conn, sid).is_none()
            && turn.handover.backoff.until(sid, turn.now.mono).is_none()
    }

    fn believe(&mut self, conn: ConnId) -> Option<Newcomer> {
        let handler = self.by.get_mut(&conn)?;
        let Progress::Doubted { accepted, .. } = handler.progress else { return None };
        handler.progress = Progress::Informed;
        let accepted = Some(accepted).filter(|accepted| *accepted <= Epoch::MAX);
        Some(Newcomer { conn, sid: handler.sid, votes: handler.votes(), accepted })
    }

    /// Another connection of the same server, which it had before.
    fn other_of(&self, conn: ConnId, sid: ServerId) -> Option<ConnId> {
        let is_other = |(other, handler): &(&ConnId, &Handler)| {
            **other != conn && handler.sid == sid && handler.is_believed()
        };
        self.by.iter().find(is_other).map(|(other, _)| *other)
    }

    /// Those that say they are somebody who has a connection, and since when.
    fn doubted(&self) -> impl Iterator<Item = (ConnId, ServerId, Mono)> {
        self.by.iter().filter_map(|(conn, handler)| match handler.progress {
            Progress::Doubted { since, .. } => Some((*conn, handler.sid, since)),
            _ => None,
        })
    }

    /// Something came from a server on the connection that it has: whoever else says that it is
    /// this server is another one.
    pub(super) fn refuse_who_claims(&mut self, turn: &mut Turn, sid: ServerId, conn: ConnId) {
        let claims = |(claimant, claimed, _): &(ConnId, ServerId, Mono)| {
            *claimed == sid && *claimant != conn && self.other_of(*claimant, sid) == Some(conn)
        };
        let claimants: Vec<ConnId> = self.doubted().filter(claims).map(|(it, ..)| it).collect();
        for claimant in claimants {
            self.refuse(turn, claimant, Refusal::Unknown);
        }
    }

    /// A server that calls again, and whose old connection has been silent since, has lost that
    /// one.
    pub(super) fn drop_who_is_claimed(&mut self, turn: &mut Turn) {
        let patience_ms = u64::from(turn.config.tick_time_ms);
        for (conn, sid, since) in self.doubted().collect::<Vec<_>>() {
            if turn.now.mono >= since.plus_ms(patience_ms)
                && let Some(older) = self.other_of(conn, sid)
            {
                self.on_down(older);
                turn.push(Effect::Disconnect { conn: older });
            }
        }
    }
}
