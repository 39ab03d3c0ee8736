//! The leader's broadcast phase: proposes transactions, counts ACKs and commits in order.
//!
//! A transaction commits once a quorum has persisted it and all earlier ones are committed. Source:
//! ZooKeeper's `Leader.propose`, `processAck`, `tryToCommit`; phase 3 of Zab.

use alloc::collections::VecDeque;
use alloc::format;
use alloc::vec::Vec;
use core::cmp::Reverse;

use bytes::Bytes;

use super::PacketError;
use super::learners::{LearnerState, Learners, SyncTarget};
use crate::config::Ensemble;
use crate::injected_bugs::{Bug, Safeguard};
use crate::request::Request;
use crate::request::pipeline::Pipeline;
use crate::request::reaper::Reaper;
use crate::request::reconfig::EnsembleState;
use crate::request::sessions::SessionTracker;
use crate::request::syncs::PendingSyncs;
use crate::server::Context;
use crate::server::members::reconfig_of;
use crate::server::store::Store;
use crate::trace::{Event, LearnerRejection, Phase, RoleExitReason};
use crate::txn::LogRecord;
use crate::types::{ConnId, Epoch, ServerId, WriteSeq, Zxid};
use crate::wire::client::OpCode;
use crate::wire::quorum::{PingData, QuorumPacket, RevalidateReply, RevalidateRequest};
use crate::zab::packet;

/// The state of an established leader.
#[derive(Clone, Debug, Hash)]
pub struct Broadcast {
    /// The leader's epoch.
    pub(super) epoch: Epoch,
    /// The pipeline that turns requests into transactions.
    pub pipeline: Pipeline,
    last_committed: Zxid,
    /// The leader's own ACKs. Like a follower's, each counts only once its write is durable.
    pub(super) own_acks: VecDeque<(WriteSeq, Zxid)>,
    /// Sync requests from learners, each waiting for all earlier proposals to commit.
    learner_syncs: VecDeque<(Zxid, ConnId)>,
    /// Sync requests from local clients.
    own_syncs: PendingSyncs,
    /// Set when the active configuration requires a different leader.
    transfer: Option<LeadershipTransfer>,
}

/// A leadership transfer caused by a reconfiguration. No later transaction is committed.
#[derive(Clone, Copy, Debug, Hash)]
struct LeadershipTransfer {
    /// The last committed zxid. The leader steps down once it has applied this transaction.
    after: Zxid,
    /// The designated leader, or `None` if an election decides.
    to: Option<ServerId>,
}

impl Broadcast {
    /// Establishes the epoch: commits the initial history, sends UPTODATE and starts serving.
    pub(super) fn begin(ctx: &mut Context, learners: &Learners, epoch: Epoch) -> Broadcast {
        let own = ctx.members.ensemble().clone();
        ctx.on_epoch_established(epoch, Some(own));
        ctx.milestone(Event::Established { epoch });
        ctx.milestone(Event::PhaseEntered { phase: Phase::Broadcast });
        let mut transfer = None;
        if let Some(config) = ctx.members.next().cloned() {
            // Complete a reconfiguration that an earlier leader started (ZOOKEEPER-1324).
            if !can_keep_leading(ctx, &config) {
                transfer = Some(LeadershipTransfer { after: Zxid::new(epoch, 0), to: None });
            }
            ctx.activate(config);
        }
        ctx.enter_epoch(epoch);
        ctx.update_config_znode();
        for (conn, handler) in learners.handlers.iter().filter(|(_, handler)| handler.is_ready()) {
            ctx.send(*conn, handler.sid, &packet::up_to_date());
        }
        // This must come last: once the pipeline has copied the tree, only transactions may modify
        // it.
        Broadcast::new(ctx, epoch, transfer)
    }

    fn new(ctx: &Context, epoch: Epoch, transfer: Option<LeadershipTransfer>) -> Broadcast {
        let (database, config) = (ctx.store.database(), ctx.config);
        let known = database.sessions.iter().map(|(sid, ms)| (*sid, ctx.inject_zero_timeout(*ms)));
        let (tick_ms, lag_ms, now) = (config.tick_time_ms, config.touch_delay_ms(), ctx.now.mono);
        let sessions = SessionTracker::with_grace_period(tick_ms, lag_ms, known, now);
        let first = Zxid::new(epoch, 0).max(database.last_zxid);
        let reaper = Reaper::new(config.reaping, now);
        let mut pipeline = Pipeline::new(database.clone(), first, sessions, config.rules, reaper)
            .with_injected_bugs(ctx.bugs());
        if ctx.uses(Safeguard::TxnSizeLimit) {
            pipeline = pipeline.with_jute_max_buffer(config.jute_max_buffer);
        }
        if config.sessions.local {
            pipeline = pipeline.with_local_sessions(ctx.members.me());
        }
        Broadcast {
            epoch,
            pipeline,
            last_committed: first,
            own_acks: VecDeque::new(),
            learner_syncs: VecDeque::new(),
            own_syncs: PendingSyncs::default(),
            transfer,
        }
    }

    /// Returns the last proposed zxid, initially `(e,0)`.
    pub fn last_proposed(&self) -> Zxid {
        self.pipeline.last_proposed()
    }

    /// Returns the last committed zxid, initially `(e,0)`.
    pub fn last_committed(&self) -> Zxid {
        self.last_committed
    }

    /// Returns the zxid of the oldest uncommitted proposal.
    pub(super) fn first_uncommitted(&self, store: &Store) -> Option<Zxid> {
        let mut open = store.pending().iter().map(LogRecord::zxid);
        open.find(|zxid| *zxid > self.last_committed)
    }

    /// Returns the zxid and epoch that learners are synchronized to.
    pub(super) fn sync_target(&self) -> SyncTarget {
        SyncTarget { epoch: self.epoch, committed: self.last_committed, established: true }
    }

    /// Steps down if the active configuration requires a different leader.
    ///
    /// # Errors
    /// `Reconfigured`, once all committed transactions are applied locally.
    pub(super) fn step_down_if_replaced(&self, ctx: &mut Context) -> Result<(), RoleExitReason> {
        match self.transfer {
            Some(LeadershipTransfer { after, to }) if ctx.store.last_processed() >= after => {
                ctx.handover.appointed = to;
                Err(RoleExitReason::Reconfigured)
            }
            Some(_) | None => Ok(()),
        }
    }
}

/// Request handling.
impl Broadcast {
    /// Submits a request from a local client, or one forwarded by the learner `from`.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxid counter would overflow into the epoch.
    pub(super) fn submit(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        request: &Request,
        from: Option<ConnId>,
    ) -> Result<(), RoleExitReason> {
        let is_sync = request.op == OpCode::Sync;
        let proposes = !is_sync || ctx.config.sync_quorum;
        if proposes && self.pipeline.is_zxid_exhausted() && !ctx.has_bug(Bug::ZxidOverflow) {
            return Err(RoleExitReason::CounterUsedUp);
        }
        if is_sync {
            let noop_txn = ctx.config.sync_quorum.then(|| self.pipeline.prepare_noop(ctx.now));
            let after_zxid = self.pipeline.last_proposed();
            match from {
                Some(conn) => self.learner_syncs.push_back((after_zxid, conn)),
                None => self.own_syncs.push(after_zxid, request.session, request.cxid),
            }
            if let Some(record) = noop_txn {
                self.propose(ctx, learners, record);
            }
            self.release_syncs(ctx, learners);
            return Ok(());
        }
        let synced: Vec<ServerId> = match request.op {
            OpCode::Reconfig => learners.connected().chain([ctx.members.me()]).collect(),
            _ => Vec::new(),
        };
        let (current, next) = (ctx.members.ensemble(), ctx.members.next());
        let members = Some(EnsembleState { current, next, synced: &synced });
        let applied = ctx.store.database();
        let record = self.pipeline.prepare(ctx.now, request, applied, members, ctx.out);
        self.propose(ctx, learners, record);
        Ok(())
    }

    /// Handles REQUEST, a client request forwarded by a learner.
    pub(super) fn on_request(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), PacketError> {
        let learner = learners.get(conn)?;
        let request = Request::from_packet(packet, learner.sid).filter(|_| learner.is_ready());
        let mut request = request.ok_or(LearnerRejection::ProtocolError)?;
        ctx.inject_follower_expiry(&mut request);
        Ok(self.submit(ctx, learners, &request, Some(conn))?)
    }

    /// Handles REVALIDATE, which a learner sends when a client reconnects with an existing session.
    pub(super) fn on_revalidate(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), LearnerRejection> {
        let request = packet.require_data().and_then(RevalidateRequest::decode);
        let request = request.map_err(|_| LearnerRejection::ProtocolError)?;
        let sid = learners.get(conn)?.sid;
        let valid = self.pipeline.sessions.revalidate(&request, sid, ctx.now.mono);
        let reply = RevalidateReply { session: request.session, valid };
        ctx.send(conn, sid, &packet::revalidate_reply(&reply));
        Ok(())
    }

    /// Handles a ping reply by touching the sessions that were active since the previous ping.
    pub(super) fn on_ping(
        &mut self,
        ctx: &Context,
        packet: &QuorumPacket,
    ) -> Result<(), LearnerRejection> {
        let ping_data = PingData::decode(packet.data.clone().unwrap_or_default());
        for (session, timeout_ms) in ping_data.map_err(|_| LearnerRejection::ProtocolError)?.touched
        {
            self.pipeline.sessions.touch(session, timeout_ms, ctx.now.mono);
        }
        Ok(())
    }

    /// Closes expired sessions, and deletes empty containers and expired TTL nodes.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxid counter is exhausted.
    pub(super) fn expire_sessions_and_nodes(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
    ) -> Result<(), RoleExitReason> {
        for session in self.pipeline.sessions.expire(ctx.now.mono) {
            ctx.milestone(Event::SessionExpired { session });
            self.submit(ctx, learners, &Request::expire_session(session), None)?;
        }
        while let Some(request) = self.pipeline.next_reap_request(ctx.now, ctx.store.database()) {
            self.submit(ctx, learners, &request, None)?;
        }
        Ok(())
    }
}

/// Proposals and their ACKs.
impl Broadcast {
    fn propose(&mut self, ctx: &mut Context, learners: &mut Learners, record: LogRecord) {
        let zxid = record.zxid();
        let (op, header) = (record.txn.op().to_wire(), record.header);
        let (session, cxid) = (header.session, header.cxid);
        ctx.event(|| Event::Proposed { zxid, op, session, cxid });
        ctx.count_proposal(record.encoded.len());
        let packet = packet::proposal(&record);
        ctx.record_proposed_config(&record);
        let ticket = ctx.append(record);
        for (conn, handler) in &mut learners.handlers {
            if !handler.is_forwarded() || !handler.receives_proposals() {
                continue;
            }
            if handler.inject_missed_proposal(ctx) {
                continue;
            }
            handler.unacked.get_or_insert((zxid, ctx.now.mono));
            handler.send(ctx, *conn, &packet);
        }
        if !self.inject_early_own_ack(ctx, learners, zxid) {
            self.own_acks.push_back((ticket, zxid));
        }
    }

    /// Counts the leader's own ACKs for the proposals that are now durable.
    pub(super) fn on_persisted(&mut self, ctx: &mut Context, learners: &mut Learners) {
        if self.inject_reversed_own_acks(ctx, learners) {
            return;
        }
        while let Some((_, zxid)) =
            self.own_acks.pop_front_if(|(ticket, _)| ctx.store.is_durable(*ticket))
        {
            ctx.store.check_durable(zxid);
            self.count_ack(ctx, learners, ctx.members.me(), zxid);
        }
        self.apply_committed(ctx, learners);
    }

    /// Handles an ACK. An ACK with the zxid `(e,0)` is for NEWLEADER or UPTODATE; any other ACK is
    /// for a proposal.
    pub(super) fn on_ack(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        conn: ConnId,
        packet: &QuorumPacket,
    ) -> Result<(), LearnerRejection> {
        let (zxid, learner) = (packet.zxid, learners.get(conn)?);
        if !learner.is_forwarded() || zxid > self.last_proposed() {
            return Err(LearnerRejection::ProtocolError);
        }
        if zxid == Zxid::new(self.epoch, 0) {
            if learner.is_ready() {
                return Ok(());
            }
            learner.progress = LearnerState::Ready;
            ctx.send(conn, learner.sid, &packet::up_to_date());
            for commit in learner.deferred_commits.take().into_iter().flatten() {
                ctx.send(conn, learner.sid, &commit);
            }
            // Start the syncLimit timeout now, because the synchronization may have taken longer
            // than syncLimit.
            if let Some((_, since)) = &mut learner.unacked
                && ctx.config.revision.starts_sync_limit_after_newleader()
            {
                *since = ctx.now.mono;
            }
            if learner.last_acked == Zxid::ZERO {
                return Ok(());
            }
        } else {
            let is_new =
                zxid > learner.last_acked && !learner.is_ack_for_earlier_epoch(zxid, self.epoch);
            if !(is_new && learner.is_ready() || ctx.uses(Safeguard::IrregularAckTolerance)) {
                return Err(LearnerRejection::ProtocolError);
            }
            if !is_new {
                return Ok(());
            }
            learner.last_acked = zxid;
            if !learner.is_ready() {
                // This ACK is counted with the ACK of NEWLEADER: until the learner's currentEpoch
                // is durable, an election could still discard the transaction.
                return Ok(());
            }
        }
        let zxid = learner.last_acked;
        if learner.unacked.is_some_and(|(oldest, _)| zxid >= oldest) {
            let more = zxid < self.last_proposed();
            learner.unacked = more.then(|| (Zxid(zxid.0 + 1), ctx.now.mono));
        }
        if learner.votes() {
            let sid = learner.sid;
            self.count_ack(ctx, learners, sid, zxid);
        }
        Ok(())
    }

    /// Records that voter `by` has persisted all proposals up to `zxid`, and commits if possible.
    pub(super) fn count_ack(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        by: ServerId,
        zxid: Zxid,
    ) {
        ctx.event(|| Event::Acked { zxid, by });
        let acked = learners.acked.entry(by).or_insert(zxid);
        *acked = (*acked).max(zxid);
        // A reconfiguration changes the quorum, so later proposals must be counted again.
        while self.try_commit(ctx, learners, zxid) {}
    }
}

/// Commit processing.
impl Broadcast {
    /// Commits the proposals that a quorum has acknowledged, stopping after a reconfiguration.
    /// Returns whether it committed a reconfiguration.
    fn try_commit(&mut self, ctx: &mut Context, learners: &mut Learners, zxid: Zxid) -> bool {
        if self.transfer.is_some() {
            return false;
        }
        let before = self.last_committed;
        let (mut is_any, mut is_config) = (false, false);
        let mut next = ctx.store.history().count_through(before);
        while !is_config && let Some(record) = ctx.store.pending().get(next) {
            next += 1;
            if ctx.inject_out_of_order_commit(record.zxid(), zxid) {
                continue;
            }
            let zxid = record.zxid();
            let acks = learners.acked.iter().filter(|(_, acked)| **acked >= zxid);
            if !ctx.members.is_quorum(acks.map(|(sid, _)| *sid)) {
                break;
            }
            self.last_committed = zxid;
            let encoded = record.encoded.clone();
            let config = reconfig_of(record).filter(|_| ctx.config.rules.reconfig);
            (is_any, is_config) = (true, config.is_some());
            ctx.check_invariant(zxid > before, || {
                format!("transaction {zxid} was committed out of order, after {before}")
            });
            match config {
                Some(config) => self.activate_config(ctx, learners, zxid, encoded, config),
                None => announce_commit(ctx, learners, zxid, encoded, None),
            }
        }
        if is_any {
            self.apply_committed(ctx, learners);
        }
        is_config
    }

    /// Activates a configuration that quorums of both the old and the new ensemble have
    /// acknowledged, and announces the designated leader.
    fn activate_config(
        &mut self,
        ctx: &mut Context,
        learners: &mut Learners,
        zxid: Zxid,
        encoded: Bytes,
        config: Ensemble,
    ) {
        let designated = designated_leader(ctx, learners, &config, zxid);
        if designated != ctx.members.me() {
            self.transfer = Some(LeadershipTransfer { after: zxid, to: Some(designated) });
        }
        announce_commit(ctx, learners, zxid, encoded, Some(designated));
        ctx.activate(config);
    }

    /// Returns the number of pending sync requests from learners.
    pub fn pending_syncs(&self) -> usize {
        self.learner_syncs.len()
    }

    /// Applies committed transactions that are durable locally, and answers the sync requests that
    /// waited for them.
    pub(super) fn apply_committed(&mut self, ctx: &mut Context, learners: &Learners) {
        learners.resize_committed_log(ctx.store);
        let tracker = Some(&mut self.pipeline.sessions);
        ctx.apply_through(self.last_committed, tracker, &mut self.own_syncs);
        self.release_syncs(ctx, learners);
        ctx.maybe_snapshot();
    }

    fn release_syncs(&mut self, ctx: &mut Context, learners: &Learners) {
        let committed = self.last_committed;
        while let Some((_, conn)) =
            self.learner_syncs.pop_front_if(|(after_zxid, _)| *after_zxid <= committed)
        {
            if let Some(handler) = learners.handlers.get(&conn) {
                ctx.send(conn, handler.sid, &packet::sync());
            }
        }
        ctx.answer_syncs(&mut self.own_syncs);
    }
}

fn announce_commit(
    ctx: &mut Context,
    learners: &mut Learners,
    zxid: Zxid,
    encoded: Bytes,
    designated: Option<ServerId>,
) {
    ctx.event(|| Event::Committed { zxid });
    ctx.stats.commits += 1;
    let (to_voters, to_observers) = match designated {
        Some(sid) => {
            let inform = packet::inform_and_activate(zxid, &encoded, sid);
            (packet::commit_and_activate(zxid, sid), inform)
        }
        None => (packet::commit(zxid), packet::inform(zxid, encoded)),
    };
    for (conn, handler) in &mut learners.handlers {
        if handler.is_forwarded() && !handler.inject_missed_commit(ctx) {
            let packet = if handler.receives_proposals() { &to_voters } else { &to_observers };
            match &mut handler.deferred_commits {
                Some(deferred) => deferred.push(packet.clone()),
                None => _ = handler.send(ctx, *conn, packet),
            }
        }
    }
}

/// Returns whether this server can keep leading under `config`: it must be a voter with an
/// unchanged quorum address.
fn can_keep_leading(ctx: &Context, config: &Ensemble) -> bool {
    let me = ctx.members.me();
    let named = config.servers.get(&me);
    config.is_voter(me) && named.is_some_and(|entry| entry.quorum == ctx.members.my_entry().quorum)
}

/// Returns the leader for a newly committed configuration: this server if possible, otherwise the
/// voter with the highest acknowledged zxid.
fn designated_leader(
    ctx: &Context,
    learners: &Learners,
    config: &Ensemble,
    zxid: Zxid,
) -> ServerId {
    let me = ctx.members.me();
    if can_keep_leading(ctx, config) {
        return me;
    }
    let voters = learners
        .acked
        .iter()
        .filter(|(sid, acked)| **acked >= zxid && **sid != me && config.is_voter(**sid));
    let most = voters.max_by_key(|(sid, acked)| (**acked, Reverse(**sid)));
    most.map_or(me, |(sid, _)| *sid)
}
