//! Describes a server's work on a large snapshot, and the timeout that it races.

use serde::Serialize;
use zablab_core::endpoint::Endpoint;
use zablab_core::trace::Role;
use zablab_core::types::{MonoTime, ServerId};

use super::sentence::{Decimal, SnapshotTime};
use crate::script::syntax::sizes::Size;
use crate::simulation::data_size::{Progress, SnapshotWork};
use crate::simulation::node::Node;
use crate::simulation::world::World;

/// A server's work on a snapshot, in a run whose data has a size.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct SnapshotFrame {
    work: SnapshotWork,
    /// The size of the snapshot in bytes.
    bytes: u64,
    /// The time that the whole work takes without faults.
    total_us: u64,
    /// When the work ends, or null while a fault interrupts it.
    ends_us: Option<MonoTime>,
    /// The time that the work still needs, while it is interrupted.
    left_us: u64,
    /// When initLimit ends the synchronization, or null if no timeout covers this work.
    limit_us: Option<MonoTime>,
}

pub(super) fn snapshot_frame(world: &World, sid: ServerId) -> Option<SnapshotFrame> {
    let size = world.config().data_size()?;
    let progress = world.snapshot_progress(sid)?;
    Some(SnapshotFrame {
        work: progress.work,
        bytes: size.bytes,
        total_us: size.duration_us(progress.work),
        ends_us: progress.ends,
        left_us: progress.left_us,
        limit_us: time_limit(world, sid, progress),
    })
}

/// Returns the size of the run's snapshots, and the time that `work` takes, to 10 ms.
pub(super) fn snapshot_time(world: &World, work: SnapshotWork) -> Option<SnapshotTime> {
    let size = world.config().data_size()?;
    let us = size.duration_us(work);
    let seconds = if us < 10_000 { Decimal(us, 6) } else { Decimal((us + 5000) / 10_000, 2) };
    Some(SnapshotTime { size: Size(size.bytes).rounded(), seconds })
}

fn time_limit(world: &World, sid: ServerId, progress: Progress) -> Option<MonoTime> {
    let leader = world.node(sid)?.process()?.leader()?;
    let leader_node = world.node(leader)?;
    let leader_process = leader_node.process().filter(|it| it.role() == Role::Leading)?;
    let quorum_due = leader_process.init_deadline().map(|local| leader_node.to_global_time(local));

    match progress.work {
        SnapshotWork::Lead => last_learner_timeout(world, sid),
        SnapshotWork::Receive => quorum_due,
        // An established leader waits for the ACK as soon as it has sent everything.
        SnapshotWork::Load | SnapshotWork::Install => quorum_due
            .or_else(|| Some(leader_node.to_global_time(leader_process.sync_deadline(sid)?))),
        SnapshotWork::Write => None,
    }
}

/// Returns when the last of a new leader's learners stops waiting for LEADERINFO.
fn last_learner_timeout(world: &World, leader: ServerId) -> Option<MonoTime> {
    let is_learner = |it: &&Endpoint| it.role() == Role::Following && it.leader() == Some(leader);
    let timeout = |(_, node): (_, &Node)| {
        Some(node.to_global_time(node.process().filter(is_learner)?.learner_deadline()?))
    };
    world.nodes().filter_map(timeout).max()
}
