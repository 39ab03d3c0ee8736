//! Makes a log durable whose last sync may have failed.
//!
//! After a failed sync, records can exist only in the page cache. On ext4, even writing them again
//! and syncing does not store them, so they need new blocks. Replacing the log with a copy does
//! that in one atomic step. If the copy would be expensive, only the [tail is moved](TailMove).
//! Both leave the same files with the same content.

use std::fs::OpenOptions;

use zablab_core::storage::txnlog::HEADER_LEN;
use zablab_core::storage::{FileId, VerifiedRecovery};
use zablab_core::types::Zxid;

use super::disk::copy::{replace_log, stored_len};
use super::disk::free_space::{free_space, is_out_of_space};
use super::disk::hard_links::has_room_to_unshare;
use super::disk::{Disk, DiskError};
use super::tail_move::TailMove;

/// The size of the largest log that is copied although moving its tail would do.
const CHEAP_COPY_MAX: u64 = 64 << 20;
/// Such a copy may take one part in this many of the free space, which other servers may share.
const FREE_SPACE_PARTS: u64 = 4;

/// The newest log, with records that are not known to be durable.
pub(super) struct UnconfirmedLog<'a> {
    file: &'a FileId,
    /// The first record that may not be durable.
    first: Zxid,
    /// The offset of that record.
    from: u64,
    /// The end of the last record.
    end: u64,
}

impl UnconfirmedLog<'_> {
    /// Returns the log that recovery found to be unconfirmed, if any.
    pub(super) fn of<'a>(
        disk: &Disk,
        verified: &'a VerifiedRecovery,
    ) -> Option<UnconfirmedLog<'a>> {
        let (file, end) = verified.unconfirmed_log.as_ref()?;
        let (first, from) = verified.unconfirmed_from_with(disk.max_batch_size)?;
        Some(UnconfirmedLog { file, first, from, end: *end })
    }

    /// Returns the free space that [`UnconfirmedLog::rewrite`] needs, in bytes.
    pub(super) fn space_needed(&self, disk: &Disk) -> u64 {
        HEADER_LEN + stored_len(disk, self.file, self.from)
    }

    /// Stores the unconfirmed records in new blocks.
    ///
    /// # Errors
    /// Fails on an IO error, or if records have disappeared since recovery read them.
    pub(super) fn rewrite(&self, disk: &mut Disk) -> Result<(), DiskError> {
        let is_writable = OpenOptions::new().write(true).open(disk.path(self.file)).is_ok();
        if self.from == HEADER_LEN || !is_writable {
            return replace_log(disk, self.file, u64::MAX, self.end);
        }
        if self.prefers_copy(disk) {
            match replace_log(disk, self.file, u64::MAX, self.end) {
                // The reported free space ignores quotas.
                Err(error) if is_out_of_space(&error) => {}
                outcome => return outcome,
            }
        }
        TailMove::new(self.file, self.from, self.first).run(disk, self.end)
    }

    fn prefers_copy(&self, disk: &Disk) -> bool {
        // A move briefly shortens the log, and with it any backup that shares the file.
        if disk.is_shared(self.file) {
            return has_room_to_unshare(disk, self.end);
        }
        let free = free_space(disk, self.file.folder).unwrap_or(u64::MAX);
        self.end <= CHEAP_COPY_MAX.min(free / FREE_SPACE_PARTS)
    }
}
