//! Spends time on snapshots where ZooKeeper 3.9.5 does, in a run whose data has a size.
//!
//! | Work | In ZooKeeper | Timeout |
//! | --- | --- | --- |
//! | Load at startup | `QuorumPeer.start` | None |
//! | Write as a new leader | `Leader.lead` | Each learner's read of LEADERINFO |
//! | Send | `LearnerHandler.run` | A new leader's wait for a quorum |
//! | Load after TRUNC, and write | `Learner.syncWithLeader` | That wait, and the read of the ACK |
//!
//! Each of these timeouts is initLimit. A learner's timeout applies to each read, so it does not
//! limit a transfer that makes progress.
//!
//! Zablab's server writes the snapshots of a new leader and of TRUNC later, in the background. To
//! take ZooKeeper's time, its disk is blocked at the earlier point, and the later write is free.

use bytes::Bytes;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::Input;
use zablab_core::types::{ConnId, Epoch, MonoTime, ServerId, Zxid};

use super::World;
use crate::simulation::data_size::{Progress, SnapshotJobs, SnapshotWork};
use crate::simulation::ids::{HalfConnectionId, Host};
use crate::simulation::io::{ActiveIo, BatchKind};
use crate::simulation::link::MessageChunks;
use crate::simulation::node::Node;
use crate::simulation::trace::EventKind;

/// A snapshot on its way from a leader to a learner.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Transfer {
    leader: ServerId,
    /// The leader's id of the connection.
    conn: ConnId,
    learner: ServerId,
    lane: HalfConnectionId,
    seq: u64,
    progress: Progress,
}

/// Disks.
impl World {
    /// Returns the work on a snapshot that matters most for a server's progress.
    pub(crate) fn snapshot_progress(&self, sid: ServerId) -> Option<Progress> {
        let jobs = self.snapshot_jobs(sid)?;
        let transfer = self.transfers.iter().rfind(|it| it.learner == sid);
        transfer.map(|it| it.progress).or(jobs.blocking).or(jobs.background)
    }

    pub(crate) fn snapshot_jobs(&self, sid: ServerId) -> Option<&SnapshotJobs> {
        Some(&self.node(sid)?.running.server()?.snapshots)
    }

    fn snapshot_jobs_mut(&mut self, sid: ServerId) -> Option<&mut SnapshotJobs> {
        Some(&mut self.nodes.get_mut(&sid)?.running.server_mut()?.snapshots)
    }

    /// Lets a new process start, once it has loaded its data.
    pub(super) fn load_and_start(&mut self, sid: ServerId) {
        if !self.has_sized_data(sid) {
            return self.handle_server_input(sid, Input::Start);
        }
        self.block_disk(sid, SnapshotWork::Load);
        if let Some(jobs) = self.snapshot_jobs_mut(sid) {
            jobs.is_starting = true;
        }
    }

    /// Lets a server that has just been elected write a snapshot.
    pub(super) fn write_leader_snapshot(&mut self, sid: ServerId) {
        if self.has_sized_data(sid) {
            self.block_disk(sid, SnapshotWork::Lead);
        }
        if let Some(jobs) = self.snapshot_jobs_mut(sid) {
            jobs.is_next_free = true;
        }
    }

    /// Adds the time of a snapshot to the disk operation that a server has just begun.
    pub(super) fn time_disk_operation(&mut self, sid: ServerId) {
        match self.node(sid).and_then(|node| node.running.server()?.io.busy()) {
            Some(ActiveIo::Reload(_)) => self.block_disk(sid, SnapshotWork::Load),
            Some(ActiveIo::Writes { what: BatchKind::InstallSnapshot, .. }) => {
                self.block_disk(sid, SnapshotWork::Install);
            }
            Some(ActiveIo::Writes { .. } | ActiveIo::ReadLog(_)) | None => {}
        }
    }

    /// Ends the work that blocks a server's disk, if there is any, and begins what follows it.
    pub(super) fn unblock_disk(&mut self, sid: ServerId) {
        let Some(jobs) = self.snapshot_jobs_mut(sid) else { return };
        let Some(Progress { work, .. }) = jobs.blocking.take() else { return };
        let is_starting = jobs.is_starting;
        jobs.is_next_free |= work == SnapshotWork::Load && !is_starting;
        self.record(Some(Host::Server(sid)), EventKind::SnapshotWorkEnded { work });
        self.mark_dirty(Host::Server(sid));

        match work {
            SnapshotWork::Load if !is_starting => self.block_disk(sid, SnapshotWork::Install),
            // A standalone server writes a snapshot before it serves (`ZooKeeperServer.loadData`).
            SnapshotWork::Load if self.config.standalone => {
                self.block_disk(sid, SnapshotWork::Write);
            }
            _ if is_starting => {
                if let Some(jobs) = self.snapshot_jobs_mut(sid) {
                    jobs.is_starting = false;
                }
                self.handle_server_input(sid, Input::Start);
            }
            _ => {}
        }
    }

    /// Adds the time of a background snapshot that a server has just begun.
    pub(super) fn time_background_snapshot(&mut self, sid: ServerId) {
        let Some(jobs) = self.snapshot_jobs_mut(sid) else { return };
        if std::mem::take(&mut jobs.is_next_free) {
            return;
        }
        let progress = self.begin_work(sid, SnapshotWork::Write);
        if let Some(jobs) = self.snapshot_jobs_mut(sid) {
            jobs.background = progress;
        }
    }

    pub(super) fn end_background_snapshot(&mut self, sid: ServerId) {
        let jobs = self.snapshot_jobs_mut(sid);
        if let Some(Progress { work, .. }) = jobs.and_then(|jobs| jobs.background.take()) {
            self.record(Some(Host::Server(sid)), EventKind::SnapshotWorkEnded { work });
        }
    }

    fn block_disk(&mut self, sid: ServerId, work: SnapshotWork) {
        let Some(progress) = self.begin_work(sid, work) else { return };
        if let Some(jobs) = self.snapshot_jobs_mut(sid) {
            jobs.blocking = Some(progress);
        }
    }

    fn begin_work(&mut self, sid: ServerId, work: SnapshotWork) -> Option<Progress> {
        let size = self.data_size?;
        let began =
            EventKind::SnapshotWorkBegan { work, bytes: size.bytes, us: size.duration_us(work) };
        self.record(Some(Host::Server(sid)), began);
        self.mark_dirty(Host::Server(sid));
        Some(Progress::new(work, size, self.now))
    }

    /// Returns false for a server that has never had a history, or whose disk was erased.
    fn has_sized_data(&self, sid: ServerId) -> bool {
        let has_history = |process: &Endpoint| {
            process.last_zxid() > Zxid::ZERO || process.current_epoch() > Epoch(0)
        };
        self.data_size.is_some() && self.node(sid).and_then(Node::process).is_some_and(has_history)
    }

    /// Returns true if any server is working on a snapshot.
    pub(super) fn has_snapshot_work(&self) -> bool {
        self.nodes.keys().any(|sid| self.snapshot_progress(*sid).is_some())
    }
}

impl Node {
    /// Continues or interrupts the work on snapshots. Returns when the blocking work and the
    /// background work end.
    pub(super) fn run_snapshot_jobs(
        &mut self,
        now: MonoTime,
        is_running: bool,
    ) -> [Option<MonoTime>; 2] {
        let Some(running) = self.running.server_mut() else { return [None; 2] };
        let SnapshotJobs { blocking, background, .. } = &mut running.snapshots;
        let ends = [&mut *blocking, background].map(|job| {
            let job = job.as_mut()?;
            job.set_running(now, is_running);
            job.ends
        });

        // A job can complete later than `ends`, and a clock cannot be read in the past.
        if let Some(Progress { work: SnapshotWork::Lead, ends: Some(ends), .. }) = *blocking
            && ends >= now
        {
            running.process.postpone_init_limit(self.clock.read(ends).mono);
        }
        ends
    }
}

/// Links.
impl World {
    /// Sends the snapshot that follows SNAP.
    pub(super) fn send_snapshot(&mut self, leader: ServerId, conn: ConnId, parts: MessageChunks) {
        if let Some((lane, seq, Host::Server(learner))) =
            self.send(Host::Server(leader), conn, parts)
            && let Some(progress) = self.begin_work(learner, SnapshotWork::Receive)
        {
            self.net.begin_transfer(lane, seq);
            self.transfers.push(Transfer { leader, conn, learner, lane, seq, progress });
            if let Some(jobs) = self.snapshot_jobs_mut(learner) {
                jobs.lacks_snapshot = true;
            }
        } else {
            self.snapshots_sent.push((leader, conn));
        }
    }

    /// Completes a transfer, if it is the message that is being delivered.
    pub(super) fn complete_transfer(&mut self, lane: HalfConnectionId, seq: u64) {
        let is_delivered = |it: &Transfer| (it.lane, it.seq) == (lane, seq);
        let Some(index) = self.transfers.iter().position(is_delivered) else { return };
        let Transfer { leader, conn, learner, .. } = self.transfers.remove(index);
        self.snapshots_sent.push((leader, conn));

        if let Some(jobs) = self.snapshot_jobs_mut(learner) {
            jobs.lacks_snapshot = false;
            let work = SnapshotWork::Receive;
            self.record(Some(Host::Server(learner)), EventKind::SnapshotWorkEnded { work });
        }
    }

    /// Shows both ends that a leader's transfers make progress, which renews their read timeouts.
    /// The leader's timer calls this twice per tick, so a transfer needs no steps of its own.
    pub(super) fn report_transfer_progress(&mut self, sid: ServerId) {
        let is_flowing = |it: &&Transfer| it.leader == sid && it.progress.ends.is_some();
        let flowing: Vec<Transfer> = self.transfers.iter().filter(is_flowing).copied().collect();
        for Transfer { conn, learner, lane, .. } in flowing {
            if let Some(conn) = self.net.link(lane.link).and_then(|link| link.end(lane.to).conn) {
                self.handle_server_input(learner, Input::Bytes { conn, chunk: Bytes::new() });
            }
            self.handle_server_input(sid, Input::SnapshotSent { conn, whole: false });
        }
    }

    /// Interrupts, continues or forgets the transfers, according to the state of their links.
    pub(super) fn update_transfers(&mut self) {
        for mut transfer in std::mem::take(&mut self.transfers) {
            let Transfer { lane, learner, .. } = transfer;
            if !self.net.has_transfer(lane) {
                self.mark_changed(Host::Server(learner));
                continue;
            }

            if transfer.progress.set_running(self.now, self.net.is_transfer_flowing(lane)) {
                self.mark_changed(Host::Server(learner));
                if let Some(ends) = transfer.progress.ends {
                    self.net.set_transfer_end(lane, ends);
                }
            }
            self.transfers.push(transfer);
        }
    }
}
