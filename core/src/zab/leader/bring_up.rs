//! A learner is brought to the leader's history: DIFF, TRUNC or SNAP.
//!
//! What it gets is decided in [`super::sync_plan`], from the window of recent transactions. Where
//! that would be the whole tree only because the window does not reach back far enough, the log is
//! read first, unless what it would give is large beside the tree (`snapshotSizeFactor`). What is
//! too much to be sent at once comes in parts, see [`super::catch_up`].
//! Source: ZooKeeper's `LearnerHandler.syncFollower`; ZOOKEEPER-1413 for the log.

use alloc::boxed::Box;
use alloc::vec::Vec;

use super::learners::{Learners, Progress, Target};
use super::sync_plan::{SyncRules, plan, whole_tree, with_older};
use crate::limits::LOG_DIFF_BYTES_MIN;
use crate::process::Effect;
use crate::server::Turn;
use crate::storage::{LogPart, LogWanted};
use crate::trace::{Event, SyncMode};
use crate::tree::Database;
use crate::txn::LogRecord;
use crate::types::{ConnId, Zxid};
use crate::wire::client::OpCode;
use crate::zab::packet;

impl Learners {
    /// The learner acknowledged the epoch and ends at `peer_last`.
    pub(super) fn synchronize(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        peer_last: Zxid,
    ) {
        let records = committed_records(turn, target);
        let database = turn.store.database();
        let first = records.first().map_or(database.last_zxid, LogRecord::zxid);
        let chosen = plan(peer_last, database.last_zxid, &records, rules(turn));
        let percent = u64::from(turn.config.log_diff_percent);
        let limit = database.tree.data_size() * percent / 100;
        // `(e,0)` is no record, so no log holds it.
        let may_be_older = peer_last < first && peer_last.counter() != 0;
        if chosen.mode == SyncMode::Snap
            && may_be_older
            && limit >= LOG_DIFF_BYTES_MIN
            && let Some(handler) = self.by.get_mut(&conn)
        {
            handler.progress = Progress::Reading { last: peer_last };
            let (len, limit) = (turn.config.history_part, Some(limit));
            let wanted = LogWanted { from: peer_last, place: None, len, limit };
            return turn.push(Effect::ReadLog { conn, wanted });
        }
        self.send_history(turn, target, conn, peer_last, &records);
    }

    /// What the log holds from a learner's last transaction on, or a part of that.
    pub(super) fn on_log_read(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        part: Option<LogPart>,
    ) {
        let Some(handler) = self.by.get(&conn) else { return };
        let Progress::Reading { last } = handler.progress else {
            return self.send_part(turn, target, conn, part.as_ref());
        };
        let learner = handler.sid;
        let found = part.as_ref().map_or(0, |part| part.records.len());
        let records = u32::try_from(found).unwrap_or(u32::MAX);
        turn.milestone(Event::LogRead { learner, peer_last: last, records });
        let window = committed_records(turn, target);
        if let Some(part) = part.as_ref().filter(|part| !part.ends || is_behind(part, &window)) {
            return self.send_parts(turn, target, conn, part);
        }
        let older = part.map(|part| part.records).unwrap_or_default();
        let records = with_older(older, window, turn.store.database().last_zxid);
        self.send_history(turn, target, conn, last, &records);
    }

    /// The log has all that a learner lacks, but that is too much for once: a DIFF in parts.
    fn send_parts(&mut self, turn: &mut Turn, target: &Target, conn: ConnId, part: &LogPart) {
        let Some(handler) = self.by.get(&conn) else { return };
        let (learner, peer_last) = (handler.sid, part.records[0].zxid());
        let (mode, to, entries) = (SyncMode::Diff, target.committed, part.records.len() - 1);
        let entries = u32::try_from(entries).unwrap_or(u32::MAX);
        turn.milestone(Event::SyncChosen { learner, peer_last, mode, to, entries });
        let sent = self.send_header(turn, conn, mode, to);
        self.begin_parts(turn, target, conn, part, sent);
    }

    /// Sends a learner what it lacks, and from then on everything new: reading the end of the
    /// history and registering for what follows are one step (ZOOKEEPER-962), and NEWLEADER comes
    /// behind the snapshot (ZOOKEEPER-3104).
    fn send_history(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        peer_last: Zxid,
        records: &[LogRecord],
    ) {
        let Some(handler) = self.by.get_mut(&conn) else { return };
        let (sid, applied) = (handler.sid, turn.store.database().last_zxid);
        let mut plan = plan(peer_last, applied, records, rules(turn));
        if plan.mode == SyncMode::Trunc
            && turn.handover.told_to_cut.insert(sid, peer_last) == Some(peer_last)
        {
            // It comes back with the same log: it could not cut it.
            plan = whole_tree(applied, records);
        }
        let overflows = |record: &LogRecord| record.zxid().counter() == 0;
        if records[plan.from..].iter().any(overflows) && !turn.plays_known_bug() {
            // A standalone server wrote it. ZooKeeper's followers cannot commit such a proposal.
            plan = whole_tree(applied, records);
        }
        let entries = u32::try_from(records.len() - plan.from).unwrap_or(u32::MAX);
        let (mode, to) = (plan.mode, plan.to);
        turn.milestone(Event::SyncChosen { learner: sid, peer_last, mode, to, entries });
        let sent = self.send_header(turn, conn, mode, to);
        if mode == SyncMode::Snap {
            let state = Box::new(tree_with(turn, records));
            let takes_long = state.tree.data_size() > turn.config.history_part;
            turn.push(Effect::SendSnapshot { conn, state });
            if takes_long {
                return self.await_snapshot(conn, to, sent);
            }
        }
        self.send_rest(turn, target, conn, &records[plan.from..]);
    }

    /// Says what comes. Returns how many bytes the learner was sent on this connection.
    fn send_header(&mut self, turn: &mut Turn, conn: ConnId, mode: SyncMode, to: Zxid) -> u64 {
        match mode {
            SyncMode::Diff => turn.stats.syncs_diff += 1,
            SyncMode::Trunc => turn.stats.syncs_trunc += 1,
            SyncMode::Snap => turn.stats.syncs_snap += 1,
        }
        let Some(handler) = self.by.get(&conn) else { return 0 };
        // Its log is about to become another one: what it had of open proposals it cuts, so its
        // ACKs of the last connection count no more.
        self.acked.remove(&handler.sid);
        // LEADERINFO is all that came before.
        let before = packet::leader_info(to.epoch()).encode().len() as u64;
        before + turn.send(conn, handler.sid, &packet::sync_header(mode, to))
    }

    /// Sends a learner the rest of what it lacks, and registers it for what follows.
    pub(super) fn send_rest(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        records: &[LogRecord],
    ) {
        let Some(handler) = self.by.get_mut(&conn) else { return };
        for record in records {
            handler.send(turn, conn, &packet::proposal(record));
            handler.send(turn, conn, &packet::commit(record.zxid()));
        }
        if !turn.policy.registers_with_reading {
            self.late.push_back((turn.store.issued(), conn));
            return;
        }
        let mut after_new_leader = Vec::new();
        if target.established && handler.gets_proposals() {
            // The open proposals are beyond the committed history. It acknowledges them, again if
            // it had them before.
            let open = turn.store.pending().iter().filter(|it| it.zxid() > target.committed);
            let reconfig = open.clone().position(|it| it.txn.op() == OpCode::Reconfig);
            let mut open: Vec<_> = open.map(packet::proposal).collect();
            if !open.is_empty() && handler.zookeeper_role.is_some() {
                handler.deferred_commits = Some(Vec::new());
                // At NEWLEADER, ZooKeeper would forget the proposed configuration, and still
                // acknowledge it.
                after_new_leader = open.split_off(reconfig.unwrap_or(open.len()));
            }
            for proposal in open {
                handler.send(turn, conn, &proposal);
            }
        }
        self.register(turn, target, conn);
        let Some(handler) = self.by.get(&conn) else { return };
        for proposal in after_new_leader {
            handler.send(turn, conn, &proposal);
        }
    }

    /// From here on the learner gets everything new; NEWLEADER closes what it got before.
    fn register(&mut self, turn: &mut Turn, target: &Target, conn: ConnId) {
        let Some(handler) = self.by.get_mut(&conn) else { return };
        handler.progress = Progress::Synchronizing;
        // A configuration that is only proposed is sent only as a proposal (unlike Java, where
        // UPTODATE would put it in force before it is committed).
        let members = &turn.members;
        let config = if target.established { members.ensemble() } else { members.last_seen() };
        let new_leader = packet::new_leader(target.epoch, config);
        turn.send(conn, handler.sid, &new_leader);
    }

    /// Registers whoever was left out when it was read to; only a bug does that.
    pub(super) fn register_late(&mut self, turn: &mut Turn, target: &Target) {
        while let Some((_, conn)) =
            self.late.pop_front_if(|(ticket, _)| turn.store.is_durable(*ticket))
        {
            self.register(turn, target, conn);
        }
    }
}

/// The recent committed history, also what is not applied here yet.
pub(super) fn committed_records(turn: &Turn, target: &Target) -> Vec<LogRecord> {
    let unapplied = turn.store.pending().iter().take_while(|it| it.zxid() <= target.committed);
    turn.store.history().applied().iter().chain(unapplied).cloned().collect()
}

/// Whether the window has gone on so far since the log was read that something is between them.
fn is_behind(part: &LogPart, window: &[LogRecord]) -> bool {
    let (Some(last), Some(first)) = (part.records.last(), window.first()) else { return false };
    let (last, first) = (last.zxid(), first.zxid());
    part.records.len() > 1 && first > last && !first.follows(last)
}

/// Tree and sessions with these committed records, those included that wait for the own disk.
fn tree_with(turn: &Turn, records: &[LogRecord]) -> Database {
    let mut state = turn.store.database().clone();
    if turn.policy.snap_names_its_tree {
        let applied = state.last_zxid;
        for record in records.iter().filter(|record| record.zxid() > applied) {
            state.apply(&record.header, &record.txn);
        }
    }
    state
}

fn rules(turn: &Turn) -> SyncRules {
    SyncRules {
        cross_epoch: turn.config.cross_epoch,
        by_membership: turn.policy.syncs_by_membership,
    }
}
