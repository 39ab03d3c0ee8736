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
    pub(crate) fn start(ctx: &mut Context) -> Standalone {
        ctx.set_commits_alone(true);

        let database = ctx.store.database();
        let config = ctx.config;
        let known = database.sessions.iter().map(|(session, timeout)| (*session, *timeout));
        let sessions = SessionTracker::new(config.tick_time_ms, known, ctx.now.mono);
        let reaper = Reaper::new(config.reaper, ctx.now.mono);
        let last = database.last_zxid;
        let pipeline =
            Pipeline::new(database.clone(), last, sessions, config.request_features(), reaper);
        ctx.clients.start_serving();
        Standalone { pipeline, syncs: PendingSyncs::default(), overflow: None }
    }

    /// Submits a client request.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxids of all epochs are exhausted.
    pub(crate) fn submit(
        &mut self,
        ctx: &mut Context,
        request: &Request,
    ) -> Result<(), RoleExitReason> {
        if request.op == OpCode::Sync {
            let after_zxid = self.pipeline.last_proposed();
            self.syncs.push(after_zxid, request.session, request.cxid);
            self.apply_durable(ctx);
            return Ok(());
        }
        if self.pipeline.last_proposed() >= Zxid::new(Epoch::MAX, u32::MAX) {
            return Err(RoleExitReason::CounterUsedUp);
        }

        let applied = ctx.store.database();
        let record = self.pipeline.prepare(ctx.now, request, applied, None, ctx.out);
        let zxid = record.zxid();
        let op = record.txn.op().to_wire();
        ctx.event(|| Event::Proposed {
            zxid,
            op,
            session: record.header.session,
            cxid: record.header.cxid,
        });
        ctx.count_proposal(record.encoded.len());

        if zxid.counter() == 0 {
            // Recovery, like ZooKeeper in an ensemble, rejects a log that is ahead of the epoch
            // files.
            if ctx.store.epochs().accepted < zxid.epoch() {
                ctx.persist(Write::SetAcceptedEpoch(zxid.epoch()));
            }
            self.overflow = Some(zxid);
        }
        ctx.append(record);
        Ok(())
    }

    /// Applies durable transactions and answers the sync requests that waited for them.
    pub(crate) fn apply_durable(&mut self, ctx: &mut Context) {
        let durable = ctx.store.last_durable();
        if let Some(zxid) = self.overflow.take_if(|zxid| *zxid <= durable)
            && ctx.store.epochs().current < zxid.epoch()
        {
            ctx.set_current_epoch(zxid.epoch());
        }
        ctx.apply_through(durable, Some(&mut self.pipeline.sessions), &mut self.syncs);
        ctx.maybe_snapshot();
    }

    /// Returns when the next session may expire or the next znode may be reaped.
    pub(crate) fn deadline(&self) -> Option<MonoTime> {
        self.pipeline.deadline()
    }

    /// Closes expired sessions, and deletes empty containers and expired TTL nodes.
    ///
    /// # Errors
    /// `CounterUsedUp` if the zxids of all epochs are exhausted.
    pub(crate) fn on_timer(&mut self, ctx: &mut Context) -> Result<(), RoleExitReason> {
        for session in self.pipeline.sessions.expire(ctx.now.mono) {
            ctx.milestone(Event::SessionExpired { session });
            ctx.clients.on_expired(session);
            self.submit(ctx, &Request::expire_session(session))?;
        }
        while let Some(request) = self.pipeline.next_reap_request(ctx.now, ctx.store.database()) {
            self.submit(ctx, &request)?;
        }
        Ok(())
    }
}
