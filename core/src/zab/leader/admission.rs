//! Admission of learners: identifies each new connection, and accepts or rejects it.
//!
//! The leader trusts the server id that a learner sends. A server that reconnects may briefly have
//! two connections, but its id counts once in every quorum. Source: ZooKeeper's `LearnerHandler`.

use super::learners::{LearnerState, Learners};
use crate::config::PeerRole;
use crate::server::Context;
use crate::server::store::Store;
use crate::trace::{Event, LearnerRejection};
use crate::types::{ConnId, Epoch, MonoTime, ServerId, Zxid};
use crate::wire::quorum::{AckEpoch, LearnerInfo, PacketKind, QuorumPacket};
use crate::zab::packet;

/// The contents of a learner's ACKEPOCH.
#[derive(Clone, Copy, Debug)]
pub(super) struct EpochAck {
    pub(super) sid: ServerId,
    pub(super) votes: bool,
    /// The learner's last logged zxid.
    pub(super) last: Zxid,
    /// The learner's currentEpoch. `None` if it had already accepted this epoch: it is then
    /// synchronized but does not count toward the quorum.
    pub(super) current: Option<Epoch>,
}

/// A learner whose server id has been accepted.
#[derive(Clone, Copy, Debug)]
pub(super) struct AdmittedLearner {
    pub(super) conn: ConnId,
    pub(super) sid: ServerId,
    pub(super) votes: bool,
    /// The learner's acceptedEpoch; `None` (-1) from a ZooKeeper server that has lost its data.
    pub(super) accepted: Option<Epoch>,
}

impl AdmittedLearner {
    /// Sends LEADERINFO with the new epoch.
    pub(super) fn send_leader_info(&self, ctx: &mut Context, epoch: Epoch) {
        ctx.send(self.conn, self.sid, &packet::leader_info(epoch));
    }
}

impl EpochAck {
    /// Returns whether the learner's history is more recent than the one in `store`.
    pub(super) fn is_ahead_of(&self, store: &Store) -> bool {
        let own = (store.epochs().current, store.last_zxid());
        self.current.is_some_and(|current| (current, self.last) > own)
    }
}

/// Learner identification.
impl Learners {
    /// Handles FOLLOWERINFO or OBSERVERINFO. Returns the learner if it is admitted immediately.
    pub(super) fn on_learner_info(
        &mut self,
        ctx: &mut Context,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<Option<AdmittedLearner>, LearnerRejection> {
        let info = packet.require_data().and_then(LearnerInfo::decode);
        let info = info.map_err(|_| LearnerRejection::ProtocolError)?;
        let handler = self.get(conn)?;
        if handler.progress != LearnerState::Connected {
            return Err(LearnerRejection::ProtocolError);
        }
        handler.sid = info.sid;
        let (kind, zxid) = (packet.kind, packet.zxid);
        ctx.event(|| Event::PacketReceived { from: info.sid, kind, zxid });
        let members = &ctx.members;
        let configured_role = members.ensemble().servers.get(&info.sid).map(|entry| entry.role);
        if info.sid == members.me()
            || (configured_role.is_none() && !members.accepts_unknown_peers())
        {
            return Err(LearnerRejection::Unknown);
        }
        if info.config_version > members.ensemble().version.cast_signed() {
            return Err(LearnerRejection::NewerConfig);
        }
        // A learner that sends OBSERVERINFO never votes, whatever its configured role
        // (ZOOKEEPER-261). Other learners acknowledge proposals, and the quorum check decides whose
        // ACKs count.
        handler.role = match (kind, configured_role) {
            (PacketKind::ObserverInfo, _) => PeerRole::Observer,
            (_, Some(role)) if !ctx.config.rules.reconfig => role,
            (_, Some(_) | None) => PeerRole::Participant,
        };
        handler.zookeeper_role = packet::is_from_zookeeper(packet).then_some(match kind {
            PacketKind::ObserverInfo => PeerRole::Observer,
            _ => PeerRole::Participant,
        });
        handler.progress =
            LearnerState::AwaitingAdmission { accepted: zxid.epoch(), since: ctx.now.mono };
        Ok(if self.may_admit(ctx, conn, info.sid) { self.admit(conn) } else { None })
    }

    /// Handles ACKEPOCH.
    pub(super) fn on_ack_epoch(
        &mut self,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<EpochAck, LearnerRejection> {
        let ack = packet.require_data().and_then(AckEpoch::decode).ok();
        let handler = self.get(conn)?;
        let ack = ack.filter(|_| handler.progress == LearnerState::Admitted);
        let current = ack.ok_or(LearnerRejection::ProtocolError)?.current_epoch;
        let last = packet.zxid;
        // A learner without a database cannot confirm the leader's history (ZOOKEEPER-261).
        let current = current.filter(|_| last != QuorumPacket::NO_ZXID);
        handler.progress = LearnerState::EpochAcked { last };
        Ok(EpochAck { sid: handler.sid, votes: handler.votes(), last, current })
    }

    /// Admits the next learner that no longer has to wait.
    pub(super) fn admit_next(&mut self, ctx: &Context) -> Option<AdmittedLearner> {
        let next =
            self.awaiting_admission().find(|(conn, sid, _)| self.may_admit(ctx, *conn, *sid));
        self.admit(next?.0)
    }

    /// Returns whether server `sid` need not wait, which is always true from revision 4 on.
    fn may_admit(&self, ctx: &Context, conn: ConnId, sid: ServerId) -> bool {
        ctx.config.revision.matches_zookeeper()
            || ctx.handover.backoff.until(sid, ctx.now.mono).is_none()
                && self.blocking_connection(ctx, conn, sid).is_none()
    }

    fn admit(&mut self, conn: ConnId) -> Option<AdmittedLearner> {
        let handler = self.handlers.get_mut(&conn)?;
        let LearnerState::AwaitingAdmission { accepted, .. } = handler.progress else {
            return None;
        };
        handler.progress = LearnerState::Admitted;
        let accepted = Some(accepted).filter(|accepted| *accepted <= Epoch::MAX);
        Some(AdmittedLearner { conn, sid: handler.sid, votes: handler.votes(), accepted })
    }

    /// Returns the connections that await admission, with the claimed server id and the time at
    /// which the wait began.
    pub(super) fn awaiting_admission(&self) -> impl Iterator<Item = (ConnId, ServerId, MonoTime)> {
        self.handlers.iter().filter_map(|(conn, handler)| match handler.progress {
            LearnerState::AwaitingAdmission { since, .. } => Some((*conn, handler.sid, since)),
            _ => None,
        })
    }
}
