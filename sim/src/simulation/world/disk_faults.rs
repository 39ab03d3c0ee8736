//! The disk faults whose effect depends on the revision, and the report of deleted log records.

use zablab_core::prng::Prng;
use zablab_core::types::{MonoTime, ServerId};

use super::World;
use super::server_processes::process_seed;
use crate::simulation::ids::Host;

impl World {
    /// Sets a disk's sync latency. From revision 3 on, this also ends a longer stall in progress.
    pub(super) fn set_sync_latency(&mut self, sid: ServerId, sync_us: u64) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let is_faster = sync_us < std::mem::replace(&mut node.sync_us, sync_us);
        if is_faster && self.config.timing.has_extended_faults() {
            let latest = MonoTime(self.now.0.saturating_add(sync_us));
            for entry in [&mut node.io_done, &mut node.snapshot_done] {
                if entry.is_some_and(|entry| entry.due > latest) {
                    self.event_queue.replace(entry, None);
                }
            }
            self.mark_dirty(Host::Server(sid));
        }
    }

    /// Applies a failed sync to a server's disk. The restarted server reads only what reached the
    /// disk, because the page cache is not simulated. A failure that a bug ignores loses the whole
    /// batch, because the invariants treat that batch as never written.
    pub(super) fn fail_sync(&mut self, sid: ServerId, is_reported: bool) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        if is_reported && self.config.timing.has_extended_faults() {
            let mask = Prng::new(process_seed(self.config.seed, sid, node.starts)).next_u64();
            node.disk.lose_sectors(mask as u32, 0);
            node.has_lost_sectors = true;
        } else {
            node.disk.fail_sync();
        }
    }

    /// Zeroes synced sectors of one file on a server's disk, from revision 3 on.
    pub(super) fn zero_sectors(&mut self, sid: ServerId, mask: u32, file_index: u32) {
        if !self.config.timing.has_extended_faults() || self.is_paxos(sid) {
            return;
        }

        let Some(node) = self.nodes.get_mut(&sid) else { return };
        if node.disk.zero_sectors(mask, file_index) {
            self.checker.on_damaged(sid);
            self.mark_changed(Host::Server(sid));
        }
    }

    /// Tells the checker if the server has deleted a log record without keeping a copy.
    pub(super) fn report_deleted_record(&mut self, sid: ServerId) {
        let node = self.nodes.get_mut(&sid);
        if let Some(record) = node.and_then(|node| node.disk.take_deleted_record()) {
            self.checker.on_record_deleted(sid, &record);
        }
    }
}
