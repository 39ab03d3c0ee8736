//! The learner's broadcast phase: logs proposals, applies commits and serves clients.
//!
//! Source: ZooKeeper's `Follower.processPacket`, `Observer.processPacket`; Zab's phase 3.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::format;

use super::Link;
use super::news::{Acks, Commit, News, log};
use crate::config::PeerRole;
use crate::request::Request;
use crate::request::sessions::SessionTracker;
use crate::request::syncs::WaitingSyncs;
use crate::server::Turn;
use crate::server::members::brought_by;
use crate::trace::{Event, Leave};
use crate::types::{Epoch, Mono, SessionId, Xid, Zxid};
use crate::wire::client::OpCode;

/// The state of a learner during broadcast.
#[derive(Clone, Debug, Hash)]
pub(super) struct Broadcast {
    /// The zxid of the last COMMIT.
    committed: Zxid,
    /// Sync requests forwarded to the leader, in order.
    syncs: VecDeque<(SessionId, Xid)>,
    /// Sync requests that the leader has answered. Each waits until all earlier commits are
    /// applied.
    answered_syncs: WaitingSyncs,
    /// A local session tracker. Used only by the injected bug in which followers expire sessions.
    sessions: Option<Box<SessionTracker>>,
}

impl Broadcast {
    /// Applies the synchronized transactions and starts serving in `epoch`.
    pub(super) fn begin(turn: &mut Turn, epoch: Epoch, committed: Zxid) -> Broadcast {
        let mut broadcast = Broadcast {
            committed,
            syncs: VecDeque::new(),
            answered_syncs: WaitingSyncs::default(),
            sessions: None,
        };
        let before = turn.store.database().last_zxid;
        broadcast.apply_committed(turn);
        if !turn.policy.window_has_what_was_synced {
            turn.store.leave_out_of_window(before);
        }
        turn.enter_epoch(epoch);
        if !turn.policy.only_the_leader_expires {
            let sessions = &turn.store.database().sessions;
            let known = sessions.iter().map(|(sid, timeout)| (*sid, *timeout));
            let tracker = SessionTracker::new(turn.config.tick_time_ms, known, turn.now.mono);
            broadcast.sessions = Some(Box::new(tracker));
        }
        broadcast
    }

    /// Returns the zxid of the last COMMIT.
    pub(super) fn committed(&self) -> Zxid {
        self.committed
    }

    /// Handles PROPOSAL, COMMIT or INFORM. An observer sends no ACKs, because it receives only
    /// committed transactions.
    pub(super) fn on_news(
        &mut self,
        turn: &mut Turn,
        leader: Link,
        role: PeerRole,
        acks: &mut Acks,
        news: News,
    ) -> Result<(), Leave> {
        match (news.proposed, news.committed) {
            (Some(record), None) => acks.log(turn, leader, record),
            (record, Some(commit)) => {
                if let Some(record) = record {
                    log(turn, record)?;
                }
                self.commit(turn, leader, role, commit)
            }
            (None, None) => Ok(()),
        }
    }

    /// Commits a proposal, which must be the oldest uncommitted one. A reconfiguration is activated
    /// immediately; its commit names the designated leader, which avoids an election.
    pub(super) fn commit(
        &mut self,
        turn: &mut Turn,
        leader: Link,
        role: PeerRole,
        Commit { zxid, designated }: Commit,
    ) -> Result<(), Leave> {
        let next = turn.store.history().count_through(self.committed);
        let record = turn.store.pending().get(next).filter(|record| record.zxid() == zxid);
        let record = record.ok_or(Leave::ProtocolError)?;
        let config = designated.map(|_| brought_by(record).ok_or(Leave::ProtocolError));
        let config = config.transpose()?;
        let before = core::mem::replace(&mut self.committed, zxid);
        turn.must(zxid > before, || format!("{zxid} is committed behind {before}"));
        turn.event(|| Event::Committed { zxid });
        turn.stats.commits += 1;
        self.apply_committed(turn);
        if let Some(config) = config
            && turn.activate(config)
            && (designated != Some(leader.sid) || turn.acts_as() != role)
        {
            let is_known = |sid: &_| turn.members.entry_of(*sid).is_some();
            turn.handover.appointed = designated.filter(is_known);
            return Err(Leave::Reconfigured);
        }
        Ok(())
    }

    /// Applies committed transactions that are durable locally, and answers the sync requests that
    /// waited for them.
    pub(super) fn apply_committed(&mut self, turn: &mut Turn) {
        let tracker = self.sessions.as_deref_mut();
        turn.apply_through(self.committed, tracker, &mut self.answered_syncs);
        turn.maybe_snapshot();
    }
}

/// Local clients.
impl Broadcast {
    /// Forwards a client request to the leader.
    pub(super) fn submit(&mut self, turn: &mut Turn, leader: Link, request: &Request) {
        if request.op == OpCode::Sync {
            self.syncs.push_back((request.session, request.cxid));
        }
        leader.send(turn, &request.to_packet());
    }

    /// Returns whether a sync request is waiting for the leader's reply.
    pub(super) fn awaits_sync(&self) -> bool {
        !self.syncs.is_empty()
    }

    /// Handles SYNC, the leader's reply to the oldest sync request.
    pub(super) fn on_sync_answer(&mut self, turn: &mut Turn) {
        if let Some((session, cxid)) = self.syncs.pop_front() {
            self.answered_syncs.push(self.committed, session, cxid);
            self.apply_committed(turn);
        }
    }

    /// Returns when the next locally tracked session may expire.
    pub(super) fn expiry(&self) -> Option<Mono> {
        self.sessions.as_ref().and_then(|sessions| sessions.deadline())
    }

    /// Touches a session in the local tracker, if there is one.
    pub(super) fn touch(&mut self, session: SessionId, timeout_ms: i32, now: Mono) {
        if let Some(sessions) = &mut self.sessions {
            sessions.touch(session, timeout_ms, now);
        }
    }

    /// Expires the locally tracked sessions that have timed out.
    pub(super) fn expire_sessions(&mut self, turn: &mut Turn, leader: Link) {
        let expired = self.sessions.as_mut().map(|sessions| sessions.expire(turn.now.mono));
        for session in expired.into_iter().flatten() {
            turn.milestone(Event::SessionExpired { session });
            leader.send(turn, &Request::expiry(session).to_packet());
        }
    }
}
