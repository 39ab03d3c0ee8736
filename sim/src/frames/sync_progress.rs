//! Describes a learner's synchronization, and the transactions that it discards.

use zablab_core::types::ServerId;

use super::LOG_ENTRIES_MAX;
use super::frame::LogEntryState;
use super::learner_sync::{mode_name, sync_frame};
use super::log_entries::describe;
use super::positions::Positions;
use super::sync_frame::{DiscardFrame, SyncProgress};
use crate::simulation::world::World;
use crate::simulation::world::history::logs::{Discard, SyncStage};

pub(super) fn sync_progress(
    world: &World,
    sid: ServerId,
    positions: Positions,
) -> Option<SyncProgress> {
    let lineage = world.lineage(sid)?;
    let log = world.history().logs.servers.get(&sid)?;
    let sync = log.sync.as_ref()?;
    let discard = log.discard.as_ref().filter(|discard| discard.step >= sync.step);

    let mut excluded = Vec::new();
    if let Some(offered) = &sync.offered {
        let lacked = lineage.newest().filter(|it| offered.contains(it) == Some(false));
        // Once the snapshot is installed, the learner can be ahead of the offer.
        if log.replaced.is_none() && sync.stage < SyncStage::Stored {
            excluded.extend(lacked.map(|it| it.record.zxid()));
        }
        excluded.extend(discard.iter().flat_map(|it| &it.transactions).map(|it| it.record.zxid()));
    }

    let dropped = sync.received.len().saturating_sub(LOG_ENTRIES_MAX);
    let is_done = sync.stage == SyncStage::Done;
    let expected = sync.in_flight.iter().take(if is_done { 0 } else { LOG_ENTRIES_MAX });
    Some(SyncProgress {
        leader: sync.leader,
        last: sync.last,
        choice: sync.choice.map(|choice| sync_frame(sync.leader, sid, choice)),
        position: positions.of(sync.step),
        is_announced: sync.stage >= SyncStage::Announced,
        expected: expected.copied().collect(),
        buffered: sync.received[dropped..].to_vec(),
        holds_snapshot: sync.stage == SyncStage::HoldsSnapshot,
        excluded,
        discard: discard.map(|discard| discard_frame(sid, discard, positions)),
        is_done,
    })
}

/// Returns what the last step has discarded.
pub(super) fn new_discards(world: &World, positions: Positions) -> Vec<DiscardFrame> {
    let history = world.history();
    let discards = history.logs.servers.iter().filter_map(|(sid, log)| {
        let discard = log.discard.as_ref().filter(|discard| discard.step == history.step)?;
        Some(discard_frame(*sid, discard, positions))
    });
    discards.collect()
}

fn discard_frame(sid: ServerId, discard: &Discard, positions: Positions) -> DiscardFrame {
    let records = discard.transactions.iter().map(|it| &it.record);
    DiscardFrame {
        sid,
        mode: mode_name(discard.mode),
        position: positions.of(discard.step),
        after: discard.after,
        entries: records.map(|record| describe(record, LogEntryState::Truncated)).collect(),
    }
}
