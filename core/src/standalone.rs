//! A standalone server, which commits a transaction as soon as it is durable locally.
//!
//! Source: ZooKeeper's `ZooKeeperServer` in standalone mode. The server continues in the epoch of
//! its last transaction, or starts in epoch 0. When the counter overflows, it carries into the
//! epoch.

use crate::request::Request;
use crate::request::pipeline::Pipeline;
use crate::request::reaper::Reaper;
use crate::request::sessions::SessionTracker;
use crate::request::syncs::PendingSyncs;
use crate::server::Context;
use crate::storage::Write;
use crate::trace::{Event, RoleExitReason};
use crate::types::{Epoch, MonoTime, Zxid};
use crate::wire::client::OpCode;

/// A server in standalone mode.
#[derive(Clone, Debug, Hash)]
pub struct Standalone {
    /// The pipeline that turns requests into transactions.
    pub pipeline: Pipeline,
    syncs: PendingSyncs,
    /// The zxid at which the counter overflowed, until it is durable and `currentEpoch` is raised.
    overflow: Option<Zxid>,
}

impl Standalone {
    /// Starts serving clients immediately.
    pub fn start(turn: &mut Context) -> Standalone {
        let (database, config) = (turn.store.database(), turn.config);
        let known = database.sessions.iter().map(|(session, timeout)| (*session, *timeout));
        let sessions = SessionTracker::new(config.tick_time_ms, known, turn.now.mono);
        let reaper = Reaper::new(config.reaping, turn.now.mono);
        let last = database.last_zxid;
        let pipeline = Pipeline::new(database.clone(), last, sessions, config.rules, reaper);
        turn.clients.start_serving();
        Standalone { pipeline, syncs: PendingSyncs::default(), overflow: None }
    }

    /// Submits a client request.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxids of all epochs are exhausted.
    pub fn submit(&mut self, turn: &mut Context, request: &Request) -> Result<(), RoleExitReason> {
        if request.op == OpCode::Sync {
            let after_zxid = self.pipeline.last_proposed();
            self.syncs.push(after_zxid, request.session, request.cxid);
            self.apply_durable(turn);
            return Ok(());
        }
        if self.pipeline.last_proposed() >= Zxid::new(Epoch::MAX, u32::MAX) {
            return Err(RoleExitReason::CounterUsedUp);
        }
        let applied = turn.store.database();
        let record = self.pipeline.prepare(turn.now, request, applied, None, turn.out);
        let (zxid, op) = (record.zxid(), record.txn.op().to_wire());
        let (session, cxid) = (record.header.session, record.header.cxid);
        turn.event(|| Event::Proposed { zxid, op, session, cxid });
        turn.count_proposal(record.encoded.len());
        if zxid.counter() == 0 {
            // Recovery, like ZooKeeper in an ensemble, rejects a log that is ahead of the epoch
            // files.
            if turn.store.epochs().accepted < zxid.epoch() {
                turn.persist(Write::SetAcceptedEpoch(zxid.epoch()));
            }
            self.overflow = Some(zxid);
        }
        turn.append(record);
        Ok(())
    }

    /// Applies durable transactions and answers the sync requests that waited for them.
    pub fn apply_durable(&mut self, turn: &mut Context) {
        let durable = turn.store.last_durable();
        if let Some(zxid) = self.overflow.take_if(|zxid| *zxid <= durable)
            && turn.store.epochs().current < zxid.epoch()
        {
            turn.adopt_epoch(zxid.epoch(), None);
        }
        turn.apply_through(durable, Some(&mut self.pipeline.sessions), &mut self.syncs);
        turn.maybe_snapshot();
    }

    /// Returns when the next session may expire or the next znode may be reaped.
    pub fn deadline(&self) -> Option<MonoTime> {
        self.pipeline.deadline()
    }

    /// Closes expired sessions, and deletes empty containers and expired TTL nodes.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxids of all epochs are exhausted.
    pub fn on_timer(&mut self, turn: &mut Context) -> Result<(), RoleExitReason> {
        for session in self.pipeline.sessions.expire(turn.now.mono) {
            turn.milestone(Event::SessionExpired { session });
            self.submit(turn, &Request::expire_session(session))?;
        }
        while let Some(request) = self.pipeline.next_reap_request(turn.now, turn.store.database()) {
            self.submit(turn, &request)?;
        }
        Ok(())
    }
}
