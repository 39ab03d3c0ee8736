//! Narrates server startup, recovery, snapshots and halts.

use zablab_core::reason::Reason;
use zablab_core::types::{ServerId, Zxid};

use super::Choice::{self, Omitted, Restated, Summary};
use crate::frames::sentence::Sentence as S;
use crate::frames::snapshot_work::snapshot_time;
use crate::frames::step_context::StepContext;
use crate::simulation::data_size::SnapshotWork;
use crate::simulation::old_revisions;

pub(super) fn started(scene: &StepContext<'_>, sid: ServerId, damage: Option<Reason>) -> Choice {
    Summary(match scene.up(sid).map_or(Zxid::ZERO, |up| up.last_logged) {
        // The state of a Paxos process has no zxid.
        _ if scene.servers.get(&sid).is_some_and(|frame| frame.paxos.is_some()) => S::StartedPaxos,
        last if damage == Some(Reason::SnapshotSkipped) => S::StartedDamaged { last },
        last if damage == Some(Reason::TornRecord) => S::StartedTorn { last },
        last if damage == Some(Reason::DigestMismatch) => S::StartedDigestMismatch { last },
        last @ Zxid::ZERO => S::StartedEmpty { last },
        last => S::Started { last },
    })
}

/// Distinguishes a new leader's snapshot of its initial history from a periodic one.
pub(super) fn snapshot(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid) -> Choice {
    let next = scene.world.checker().first_durable_from(sid, Zxid(zxid.0 + 1));
    let is_initial = scene.up(sid).is_some_and(|up| {
        // With an injected bug, the tree can lag behind the log.
        let is_complete = next.is_none_or(|next| next.epoch() == up.epochs.current);
        zxid.epoch() < up.epochs.current && is_complete
    });

    let takes_initial =
        scene.is_leader(sid) && !old_revisions::lacks_initial_snapshot(scene.world.revision());
    if is_initial && takes_initial && scene.world.config().data_size().is_some() {
        // The time of this snapshot was spent, and narrated, right after the election.
        Omitted
    } else if is_initial && takes_initial {
        Summary(S::SnapshotInitial { zxid })
    } else {
        Restated(S::SnapshotWritten { zxid })
    }
}

pub(super) fn snapshot_work(scene: &StepContext<'_>, work: SnapshotWork) -> Choice {
    let Some(time) = snapshot_time(scene.world, work) else { return Omitted };
    Summary(match work {
        SnapshotWork::Load => S::LoadsSnapshot { time },
        SnapshotWork::Lead => S::WritesLeaderSnapshot { time },
        SnapshotWork::Receive => S::ReceivesSnapshot { time },
        SnapshotWork::Install | SnapshotWork::Write => S::WritesSnapshot { time },
    })
}

pub(super) fn halted(reason: Option<Reason>) -> S {
    match reason {
        Some(Reason::DiskFull) => S::HaltedDiskFull,
        Some(Reason::OutOfOrder) => S::HaltedOutOfOrder,
        Some(Reason::SyncFailed) => S::HaltedSyncFailed,
        Some(Reason::CounterExhausted) => S::HaltedCounterExhausted,
        Some(Reason::Diverged) => S::HaltedDiverged,
        _ => S::Halted,
    }
}

/// Narrates a failed recovery or a rejected write.
pub(super) fn refused(reason: Option<Reason>) -> S {
    match reason {
        Some(Reason::DiskFull) => S::RefusedDiskFull,
        Some(Reason::OutOfOrder) => S::RefusedOutOfOrder,
        _ => S::RefusedCorrupt,
    }
}
