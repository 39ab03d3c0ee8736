//! The protocol facts that involve several servers. The page draws them, and derives none itself.
//!
//! Each fact is a function of the world. A frame has only those that its step has changed.

mod columns;
mod overlap;
mod sessions;
mod wrong_entries;

use zablab_core::sorted::SortedMap;
use zablab_core::types::ServerId;

use super::fact_frames::{FactChanges, Facts, WriteCounts};
use super::frame::{ClientFrame, ServerFrame};
use super::log_entries::StoredLog;
use super::overview::EndingFrame;
use super::positions::Positions;
use crate::simulation::ids::ClientId;
use crate::simulation::world::World;
use crate::simulation::world::history::lineage::Lineage;

/// The state that the facts are computed from.
pub(super) struct Sources<'a> {
    pub(super) world: &'a World,
    pub(super) positions: Positions,
    pub(super) servers: &'a SortedMap<ServerId, ServerFrame>,
    pub(super) disks: &'a SortedMap<ServerId, StoredLog>,
    pub(super) clients: &'a SortedMap<ClientId, ClientFrame>,
    pub(super) ending: Option<&'a EndingFrame>,
}

impl Sources<'_> {
    /// Returns the transactions of a server, whether or not it is running.
    fn lineage(&self, sid: ServerId) -> Option<&Lineage> {
        self.world.lineage(sid).or_else(|| Some(&self.disks.get(&sid)?.lineage))
    }
}

impl Facts {
    /// Returns the facts that have changed, if any. The columns are the costliest fact, so they are
    /// computed only if `has_new_entries`.
    pub(super) fn update(
        &mut self,
        sources: &Sources<'_>,
        has_new_entries: bool,
    ) -> Option<Box<FactChanges>> {
        let world = sources.world;
        let (submitted, acknowledged) = world.history().write_counts;
        let changes = self.apply(FactChanges {
            columns: if has_new_entries { Some(columns::log_columns(sources)) } else { None },
            overlaps: Some(overlap::overlaps(sources)),
            sessions: Some(sessions::session_statuses(sources)),
            wrong_entries: Some(wrong_entries::wrong_entries(sources)),
            blocked_lanes: Some(world.net().lanes_at_blocked_ports()),
            writes: Some(WriteCounts { submitted, acknowledged }),
        });
        if changes == FactChanges::default() { None } else { Some(Box::new(changes)) }
    }
}
