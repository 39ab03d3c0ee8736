//! Follows the transactions that each server has, and each learner's synchronization. None of this
//! affects a run.

use zablab_core::process::Process;
use zablab_core::trace::{Event, Phase, Role, SyncMode};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::World;
use super::history::lineage::Lineage;
use super::history::logs::{Discard, ServerLog, SyncChoice, SyncStage, Synchronization};
use crate::simulation::node::Node;

impl World {
    /// Returns the transactions of a running server.
    pub(crate) fn lineage(&self, sid: ServerId) -> Option<&Lineage> {
        self.node(sid)?.process()?;
        Some(&self.history.logs.servers.get(&sid)?.lineage)
    }

    /// Called when a server has recovered its disk.
    pub(super) fn track_recovered_log(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get(&sid) else { return };
        let lineage = self.history.logs.stored(sid, node.disk());
        self.history.logs.servers.insert(sid, ServerLog { lineage, ..ServerLog::default() });
    }

    /// Called when a message from `sender` is about to reach a server.
    pub(super) fn track_delivery(&mut self, sid: ServerId, sender: ServerId) {
        // A snapshot is not a packet, so it has no event. It directly follows SNAP.
        if let Some(sync) = self.history.logs.sync_mut(sid)
            && sync.leader == sender
            && sync.offered.is_some()
            && sync.stage == SyncStage::Announced
        {
            sync.stage = SyncStage::HoldsSnapshot;
        }
    }

    /// Called after each input of a server, with the events that the input has caused.
    pub(super) fn track_log(&mut self, sid: ServerId, events: &[Event]) {
        let mut resynchronized = None;
        for event in events {
            let mode = match event {
                Event::Truncated { .. } => SyncMode::Trunc,
                Event::SnapshotInstalled { .. } => SyncMode::Snap,
                _ => continue,
            };
            let before = self.lineage(sid).cloned().unwrap_or_default();
            if let Event::SnapshotInstalled { zxid } = *event {
                self.adopt_snapshot(sid, zxid);
            }
            resynchronized = Some((mode, before));
        }

        self.follow_memory(sid);
        if let Some((mode, before)) = resynchronized {
            self.track_discard(sid, mode, &before);
        }

        for event in events {
            self.track_leader_sync(sid, event);
            self.track_learner_sync(sid, event);
        }
        self.track_role(sid);
    }

    /// Gives a learner the transactions of the snapshot that it has received.
    fn adopt_snapshot(&mut self, sid: ServerId, zxid: Zxid) {
        let Some(log) = self.history.logs.servers.get_mut(&sid) else { return };
        let mut lineage = match log.sync.as_ref().and_then(|sync| sync.offered.as_ref()) {
            Some(offered) => offered.clone(),
            None => Lineage::unknown(Some(zxid)),
        };
        lineage.end_at(zxid);
        log.replaced = Some((zxid, std::mem::replace(&mut log.lineage, lineage)));
    }

    /// Makes a server's lineage end with the records that it has in memory.
    fn follow_memory(&mut self, sid: ServerId) {
        let Some(process) = self.nodes.get(&sid).and_then(Node::process) else { return };
        let Some(log) = self.history.logs.servers.get_mut(&sid) else { return };
        let (applied, pending) = (process.history().applied(), process.history().pending());
        if !applied.is_empty() || !pending.is_empty() {
            log.lineage.follow(applied.iter().chain(pending));
        } else if !process.is_tree_released() {
            log.lineage.end_at(process.database().last_zxid);
        }
    }

    fn track_discard(&mut self, sid: ServerId, mode: SyncMode, before: &Lineage) {
        let Some(log) = self.history.logs.servers.get_mut(&sid) else { return };
        // After a snapshot, the leader sends its uncommitted proposals again.
        let offered = log.sync.as_ref().and_then(|sync| sync.offered.as_ref());
        let remaining = offered.unwrap_or(&log.lineage);

        let discarded = before.newest().filter(|it| remaining.contains(it) == Some(false));
        let transactions: Vec<_> = discarded.cloned().collect();
        let Some(first) = transactions.first().map(|it| it.record.zxid()) else { return };
        let after = before.newest().map(|it| it.record.zxid()).rfind(|zxid| *zxid < first);

        // Another transaction can get the zxid of a discarded commit.
        log.learned_commit = log.learned_commit.min(after.unwrap_or_default());
        log.discard = Some(Discard { step: self.history.step, mode, after, transactions });
    }

    fn track_leader_sync(&mut self, leader: ServerId, event: &Event) {
        let step = self.history.step;
        match *event {
            Event::SyncChosen { learner, peer_last, mode, .. } => {
                let process = self.node(learner).and_then(Node::process);
                if process.is_none_or(|it| it.leader() != Some(leader)) {
                    return;
                }
                let mut sync = Synchronization::new(leader, peer_last, step);
                sync.choice = self.sync_choice(leader, event);
                if mode == SyncMode::Snap {
                    sync.offered = self.lineage(leader).cloned();
                }
                if let Some(log) = self.history.logs.servers.get_mut(&learner) {
                    log.sync = Some(sync);
                    log.sync_changed = step;
                }
            }
            Event::PacketSent { to, kind: PacketKind::Proposal | PacketKind::Inform, zxid } => {
                let Some(log) = self.history.logs.servers.get_mut(&to) else { return };
                let Some(sync) = log.sync.as_mut().filter(|it| it.leader == leader) else { return };
                if sync.stage == SyncStage::Done {
                    log.sync = None;
                } else {
                    sync.in_flight.push_back(zxid);
                }
                log.sync_changed = step;
            }
            _ => {}
        }
    }

    /// Returns the choice that an event reports. The leader must have made it in the last step.
    pub(crate) fn sync_choice(&self, leader: ServerId, event: &Event) -> Option<SyncChoice> {
        let Event::SyncChosen { peer_last: last, mode, to, entries, .. } = *event else {
            return None;
        };
        let process = self.node(leader)?.process()?;
        let applied = process.history().applied();
        let committed_log = applied.front().zip(applied.back());
        let committed_log = committed_log.map(|(first, last)| (first.zxid(), last.zxid()));
        let oldest = process.view().min_committed_log;
        Some(SyncChoice { mode, last, to, entries, oldest, committed_log })
    }

    fn track_learner_sync(&mut self, sid: ServerId, event: &Event) {
        let Some(log) = self.history.logs.servers.get_mut(&sid) else { return };
        if let Event::PacketSent { to, kind: PacketKind::AckEpoch, zxid } = *event {
            log.sync = Some(Synchronization::new(to, zxid, self.history.step));
        }

        let Some(sync) = log.sync.as_mut().filter(|it| it.stage != SyncStage::Done) else { return };
        match *event {
            Event::PacketReceived {
                kind: PacketKind::Diff | PacketKind::Trunc | PacketKind::Snap,
                ..
            } => sync.stage = SyncStage::Announced,
            Event::PacketReceived {
                kind: PacketKind::Proposal | PacketKind::Inform, zxid, ..
            } => {
                sync.in_flight.pop_front_if(|next| *next == zxid);
                sync.received.push(zxid);
            }
            Event::PacketSent { kind: PacketKind::Ack, .. } => {
                sync.stage = SyncStage::Stored;
                log.replaced = None;
            }
            Event::PhaseEntered { phase: Phase::Broadcast } => {
                sync.stage = SyncStage::Done;
                sync.received.clear();
                let is_empty_diff = |it: SyncChoice| it.mode == SyncMode::Diff && it.last == it.to;
                if sync.choice.is_some_and(is_empty_diff) {
                    log.sync = None;
                }
            }
            _ => {}
        }
    }

    /// Records the commits that a server has learned, and that it has left its leader.
    fn track_role(&mut self, sid: ServerId) {
        let Some(process) = self.nodes.get(&sid).and_then(Node::process) else { return };
        let logs = &mut self.history.logs;
        let Some(log) = logs.servers.get_mut(&sid) else { return };

        let is_learner = matches!(process.role(), Role::Following | Role::Observing);
        log.sync.take_if(|sync| !is_learner || process.leader() != Some(sync.leader));

        // A read-only server serves its whole log, committed or not.
        let decides_commits = matches!(process.role(), Role::Leading | Role::Standalone);
        if process.is_serving() && (is_learner || decides_commits) {
            let applied = process.database().last_zxid;
            log.learned_commit = process.committed().unwrap_or_default().max(applied);
            if decides_commits {
                // At the start of an epoch, `learned_commit` is not a transaction.
                let mut zxids = log.lineage.newest().map(|it| it.record.zxid());
                let last = zxids.rfind(|zxid| *zxid <= log.learned_commit).unwrap_or_default();
                logs.highest_committed = logs.highest_committed.max(last);
            }
        }
    }
}
