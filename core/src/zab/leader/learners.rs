//! The leader's per-learner state, shared by all phases.
//!
//! See [`super::admission`] for how learners are admitted and [`super::learner_sync`] for how they
//! are synchronized. Source: ZooKeeper's `LearnerHandler`.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::config::{Config, PeerRole};
use crate::injected_bugs::Safeguard;
use crate::process::Effect;
use crate::server::Context;
use crate::server::store::Store;
use crate::sorted::{SortedMap, SortedSet};
use crate::storage::LogPosition;
use crate::trace::{Event, LearnerRejection};
use crate::types::{ConnId, Epoch, MonoTime, ServerId, WriteSeq, Zxid};
use crate::view::LearnerView;
use crate::wire::quorum::QuorumPacket;
use crate::zab::packet;

/// All learners of a leader.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Learners {
    pub(super) handlers: SortedMap<ConnId, LearnerHandler>,
    /// The highest zxid that each voter has acknowledged. ACKs are cumulative because the channel
    /// is FIFO.
    pub(super) acked: SortedMap<ServerId, Zxid>,
    /// Learners whose registration is deferred until a write is durable. Used only by an injected
    /// bug.
    pub(super) deferred_registrations: VecDeque<(WriteSeq, ConnId)>,
}

/// The state of one learner connection.
#[derive(Clone, Debug, Hash)]
pub(super) struct LearnerHandler {
    pub(super) sid: ServerId,
    pub(super) role: PeerRole,
    pub(super) progress: LearnerState,
    /// When the learner last sent a packet, or read a part of a long history.
    pub(super) last_heard: MonoTime,
    /// When the learner last sent a packet.
    last_packet_at: MonoTime,
    pub(super) last_acked: Zxid,
    /// The proposal whose ACK is due within syncLimit, and when it was sent (`SyncLimitCheck`).
    unacked: Option<(Zxid, MonoTime)>,
    /// When the latest proposal was sent.
    last_proposal_at: MonoTime,
    /// The role that the learner reported, if it [may be ZooKeeper](packet::is_from_zookeeper).
    pub(super) zookeeper_role: Option<PeerRole>,
    /// Commits deferred until UPTODATE, for a ZooKeeper learner that cannot handle them earlier.
    pub(super) deferred_commits: Option<Vec<QuorumPacket>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) enum LearnerState {
    /// Waiting for FOLLOWERINFO or OBSERVERINFO.
    Connected,
    /// Before revision 4: the server waits for its backoff or its previous connection to end.
    AwaitingAdmission { accepted: Epoch, since: MonoTime },
    /// Admitted, and waiting for ACKEPOCH.
    Admitted,
    /// ACKEPOCH was received with this last zxid; synchronization has not started.
    EpochAcked { last: Zxid },
    /// The transaction log is being read for this learner.
    ReadingLog { last: Zxid },
    /// Receiving missing transactions in chunks. New proposals are not forwarded yet.
    CatchingUp(CatchUp),
    /// NEWLEADER was sent. All new proposals and commits are forwarded.
    Synchronizing,
    /// The learner has acknowledged NEWLEADER.
    Ready,
}

/// The progress of a chunked synchronization, see [`super::catch_up`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) struct CatchUp {
    /// The last zxid sent to the learner.
    pub(super) last: Zxid,
    /// The position of that transaction in the log, if it was read from there.
    pub(super) log_position: Option<LogPosition>,
    /// The bytes sent on this connection, excluding the snapshot.
    pub(super) sent: u64,
    pub(super) awaits: WaitingFor,
}

/// The event that must occur before the next chunk is sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) enum WaitingFor {
    /// The send queue has drained.
    Sent,
    /// The snapshot has been flushed.
    Snapshot,
    /// The next log chunk has been read.
    Log,
}

/// The zxid and epoch that learners are synchronized to.
#[derive(Clone, Copy, Debug)]
pub(super) struct SyncTarget {
    /// The leader's epoch.
    pub(super) epoch: Epoch,
    /// The last committed zxid, which may not be applied locally yet.
    pub(super) committed: Zxid,
    /// Whether the epoch is established. If so, voters also receive the outstanding proposals.
    pub(super) established: bool,
}

impl LearnerHandler {
    /// Returns whether new proposals and commits are forwarded to this learner.
    pub(super) fn is_forwarded(&self) -> bool {
        matches!(self.progress, LearnerState::Synchronizing | LearnerState::Ready)
    }

    /// Returns whether the learner has acknowledged NEWLEADER.
    pub(super) fn is_ready(&self) -> bool {
        self.progress == LearnerState::Ready
    }

    /// Returns whether the learner acknowledges proposals. With reconfiguration enabled this
    /// includes joining servers; the configuration decides whose ACKs count.
    pub(super) fn votes(&self) -> bool {
        self.role == PeerRole::Participant
    }

    /// Returns whether the learner receives PROPOSAL and COMMIT instead of INFORM. A ZooKeeper
    /// follower needs them even if the local configuration lists it as an observer.
    pub(super) fn receives_proposals(&self) -> bool {
        self.votes() || self.zookeeper_role == Some(PeerRole::Participant)
    }

    /// Returns a replacement for `packet` if this learner needs a different encoding.
    fn adapt_packet(&self, packet: &QuorumPacket) -> Option<QuorumPacket> {
        self.zookeeper_role.and_then(|_| packet::encode_for_zookeeper(packet))
    }

    /// Sends a packet that may carry a transaction. Returns its size in bytes.
    pub(super) fn send(&self, ctx: &mut Context, conn: ConnId, packet: &QuorumPacket) -> u64 {
        ctx.send(conn, self.sid, self.adapt_packet(packet).as_ref().unwrap_or(packet))
    }

    /// Returns whether an ACK is for a transaction from before `epoch`. ZooKeeper up to 3.8.6 and
    /// 3.9.2 acknowledges every transaction of a DIFF, before or after its ACK of NEWLEADER.
    pub(super) fn is_ack_for_earlier_epoch(&self, zxid: Zxid, epoch: Epoch) -> bool {
        self.is_forwarded() && zxid.epoch() < epoch
    }

    pub(super) fn is_admitted(&self) -> bool {
        !matches!(self.progress, LearnerState::Connected | LearnerState::AwaitingAdmission { .. })
    }
}

/// ACKs during broadcast.
impl LearnerHandler {
    /// Answers the ACK of NEWLEADER with UPTODATE. Returns the zxid of an earlier ACK, which counts
    /// from now on.
    pub(super) fn on_new_leader_ack(&mut self, ctx: &mut Context, conn: ConnId) -> Option<Zxid> {
        if self.is_ready() {
            return None;
        }
        self.progress = LearnerState::Ready;
        ctx.send(conn, self.sid, &packet::up_to_date());
        for commit in self.deferred_commits.take().into_iter().flatten() {
            ctx.send(conn, self.sid, &commit);
        }
        // Before revision 4, proposals were already timed during the synchronization.
        if let Some((_, since)) = &mut self.unacked
            && ctx.config.revision.starts_sync_limit_after_newleader()
        {
            *since = ctx.now.mono;
        }
        Some(self.last_acked).filter(|acked| *acked != Zxid::ZERO)
    }

    /// Records the ACK of a proposal, and returns its zxid if it counts. Before the ACK of
    /// NEWLEADER it does not: until the learner's currentEpoch is durable, an election could still
    /// discard the transaction.
    pub(super) fn on_proposal_ack(
        &mut self,
        ctx: &Context,
        zxid: Zxid,
        epoch: Epoch,
    ) -> Result<Option<Zxid>, LearnerRejection> {
        let is_new = zxid > self.last_acked && !self.is_ack_for_earlier_epoch(zxid, epoch);
        let counts = is_new && self.is_ready();
        if !counts && !ctx.uses(Safeguard::IrregularAckTolerance) {
            return Err(LearnerRejection::ProtocolError);
        }
        if is_new {
            self.last_acked = zxid;
        }
        Ok(counts.then_some(zxid))
    }

    /// Once the awaited proposal is acknowledged, awaits the latest one. Before revision 4, the
    /// next one was awaited, with a full syncLimit from now.
    pub(super) fn restart_ack_timeout(&mut self, ctx: &Context, last_proposed: Zxid) {
        let acked = self.last_acked;
        if self.unacked.is_some_and(|(oldest, _)| acked >= oldest) {
            self.unacked =
                (acked < last_proposed).then(|| match ctx.config.revision.matches_zookeeper() {
                    true => (last_proposed, self.last_proposal_at),
                    false => (Zxid(acked.0 + 1), ctx.now.mono),
                });
        }
    }
}

/// Forwarding to the learners that were sent NEWLEADER.
impl Learners {
    /// Sends a PROPOSAL to the followers.
    pub(super) fn send_proposal(&mut self, ctx: &mut Context, proposal: &QuorumPacket) {
        for (conn, handler) in &mut self.handlers {
            let is_follower = handler.is_forwarded() && handler.receives_proposals();
            if is_follower && !handler.inject_missed_proposal(ctx) {
                if handler.is_ready() || !ctx.config.revision.matches_zookeeper() {
                    handler.unacked.get_or_insert((proposal.zxid, ctx.now.mono));
                }
                handler.last_proposal_at = ctx.now.mono;
                handler.send(ctx, *conn, proposal);
            }
        }
    }

    /// Sends `commit` to the followers and `inform` to the observers.
    pub(super) fn send_commit(
        &mut self,
        ctx: &mut Context,
        commit: &QuorumPacket,
        inform: &QuorumPacket,
    ) {
        for (conn, handler) in &mut self.handlers {
            if handler.is_forwarded() && !handler.inject_missed_commit(ctx) {
                let packet = if handler.receives_proposals() { commit } else { inform };
                match &mut handler.deferred_commits {
                    Some(deferred) => deferred.push(packet.clone()),
                    None => _ = handler.send(ctx, *conn, packet),
                }
            }
        }
    }
}

/// Connection management.
impl Learners {
    /// Registers a new learner connection.
    pub(super) fn on_connected(&mut self, conn: ConnId, now: MonoTime) {
        let handler = LearnerHandler {
            sid: ServerId::NONE,
            role: PeerRole::Observer,
            progress: LearnerState::Connected,
            last_heard: now,
            last_packet_at: now,
            last_acked: Zxid::ZERO,
            unacked: None,
            last_proposal_at: now,
            zookeeper_role: None,
            deferred_commits: None,
        };
        self.handlers.insert(conn, handler);
    }

    /// Removes a closed connection.
    pub(super) fn on_disconnected(&mut self, conn: ConnId) {
        self.handlers.remove(&conn);
    }

    /// Closes a learner's connection and logs the reason.
    pub(super) fn refuse(&mut self, ctx: &mut Context, conn: ConnId, why: LearnerRejection) {
        if let Some(handler) = self.handlers.get(&conn) {
            ctx.milestone(Event::LearnerRefused { learner: handler.sid, why });
            self.on_disconnected(conn);
            ctx.push(Effect::Disconnect { conn });
        }
    }

    /// Records the arrival of a packet. Returns false if the connection is unknown.
    pub(super) fn record_packet(
        &mut self,
        ctx: &mut Context,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> bool {
        let Some(handler) = self.handlers.get_mut(&conn) else { return false };
        handler.last_heard = ctx.now.mono;
        handler.last_packet_at = ctx.now.mono;
        let from = handler.sid;
        if from.is_valid() {
            self.reject_blocked_connections(ctx, conn);
            let (kind, zxid) = (packet.kind, packet.zxid);
            ctx.event(|| Event::PacketReceived { from, kind, zxid });
        }
        true
    }

    /// Returns the admitted connections of server `sid`, oldest first.
    pub(super) fn connections_of(&self, sid: ServerId) -> impl Iterator<Item = ConnId> {
        let own = self.handlers.iter().filter(move |(_, it)| it.sid == sid && it.is_admitted());
        own.map(|(conn, _)| *conn)
    }

    /// Returns whether the learner on `conn` has reconnected since.
    fn is_superseded(&self, conn: ConnId, handler: &LearnerHandler) -> bool {
        handler.is_admitted() && self.connections_of(handler.sid).any(|other| other > conn)
    }

    /// Returns the distinct ids of the learners that satisfy `counts`.
    fn server_ids(&self, counts: impl Fn(&LearnerHandler) -> bool) -> Vec<ServerId> {
        let ids = self.handlers.values().filter(|it| counts(it)).map(|it| it.sid);
        ids.collect::<SortedSet<_>>().iter().copied().collect()
    }

    /// Returns the handler of the connection on which a packet arrived.
    pub(super) fn get(&mut self, conn: ConnId) -> Result<&mut LearnerHandler, LearnerRejection> {
        self.handlers.get_mut(&conn).ok_or(LearnerRejection::ProtocolError)
    }
}

impl LearnerHandler {
    /// Returns whether the learner has been silent too long at `now`, or owed an ACK at `pinged`.
    fn is_late(&self, config: &Config, now: MonoTime, pinged: MonoTime) -> bool {
        let sync_ms = config.sync_limit_ms();
        let limit_ms = if self.is_ready() { sync_ms } else { config.init_limit_ms() };
        let is_ack_overdue = self.unacked.is_some_and(|(_, at)| pinged >= at.plus_ms(sync_ms));
        now >= self.last_heard.plus_ms(limit_ms) || (is_ack_overdue && self.is_ready())
    }

    fn is_live_voter(&self, config: &Config, now: MonoTime) -> bool {
        let sync_ms = if config.revision.matches_zookeeper() { config.sync_limit_ms() } else { 0 };
        now < self.last_packet_at.plus_ms(config.init_limit_ms() + sync_ms)
            && self.is_admitted()
            && self.votes()
    }
}

/// Liveness and quorum tracking.
impl Learners {
    /// Sends PING to every learner that was sent NEWLEADER; before revision 4, only after its ACK.
    pub(super) fn ping(&self, ctx: &mut Context, last_proposed: Zxid) {
        for (conn, handler) in self.handlers.iter().filter(|(_, handler)| handler.is_forwarded()) {
            if handler.is_ready() || ctx.config.revision.matches_zookeeper() {
                ctx.send(*conn, handler.sid, &packet::ping(last_proposed));
            }
        }
    }

    /// Disconnects learners that have timed out, or that answer pings but do not acknowledge
    /// proposals.
    pub(super) fn disconnect_timed_out(&mut self, ctx: &mut Context) {
        let is_late = |it: &LearnerHandler| it.is_late(ctx.config, ctx.now.mono, ctx.now.mono);
        let timed_out = self.handlers.iter().filter(|(_, handler)| is_late(handler));
        let timed_out = timed_out.map(|(conn, it)| (*conn, self.is_superseded(*conn, it)));
        for (conn, is_superseded) in timed_out.collect::<Vec<_>>() {
            if is_superseded {
                self.on_disconnected(conn);
                ctx.push(Effect::Disconnect { conn });
            } else {
                self.refuse(ctx, conn, LearnerRejection::TooSlow);
            }
        }
    }

    /// Returns the voters that count in a quorum check at `time` if no packet arrives. As in
    /// ZooKeeper, a synchronizing learner counts, so a quick reconnect triggers no election, and
    /// overdue ACKs were last looked for half a tick earlier.
    pub(super) fn voters_until(&self, config: &Config, time: MonoTime) -> Vec<ServerId> {
        let lag_ms = if config.revision.matches_zookeeper() { config.half_tick_ms() } else { 0 };
        let pinged = MonoTime(time.0.saturating_sub(lag_ms * 1000));
        self.server_ids(|it| it.is_live_voter(config, time) && !it.is_late(config, time, pinged))
    }

    /// Returns the learners that acknowledge proposals, whether or not they are voters.
    pub(super) fn connected(&self) -> impl Iterator<Item = ServerId> + Clone {
        self.server_ids(|it| it.is_forwarded() && it.votes()).into_iter()
    }

    /// Returns the servers that have acknowledged proposal `zxid`.
    pub(super) fn acks_of(&self, zxid: Zxid) -> impl Iterator<Item = ServerId> + Clone {
        self.acked.iter().filter(move |(_, acked)| **acked >= zxid).map(|(sid, _)| *sid)
    }

    /// Enlarges `committedLog` while a learner catches up. Otherwise entries could be evicted
    /// faster than the learner receives them.
    pub(super) fn resize_committed_log(&self, store: &mut Store) {
        let catches_up =
            |handler: &LearnerHandler| matches!(handler.progress, LearnerState::CatchingUp(_));
        store.set_catch_up_capacity(self.handlers.values().any(catches_up));
    }

    /// Returns a view of each identified learner, for monitoring.
    pub(super) fn views(&self) -> Vec<LearnerView> {
        let named = self.handlers.iter();
        let named = named.filter(|(conn, it)| it.sid.is_valid() && !self.is_superseded(**conn, it));
        let view = |(_, handler): (_, &LearnerHandler)| LearnerView {
            sid: handler.sid,
            role: handler.role,
            synced: handler.is_ready(),
            last_acked: handler.last_acked,
        };
        named.map(view).collect()
    }
}
