//! Compares the disk space that recovery needs with the space that is free.

use crate::common::file_system::may_exist;
use std::fmt;
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;

use zablab_core::storage::history::final_name;
use zablab_core::storage::{FileId, FileOp, StorageDir, VerifiedRecovery};

use super::disk::copy::unfinished_copy;
use super::disk::free_space::{Size, free_space};
use super::disk::hard_links::cuts_shared_records;
use super::disk::{Disk, DiskError};
use super::rewrite::UnconfirmedLog;

/// The unit in which files are assumed to take space.
const BLOCK_LEN: u64 = 4096;
/// The room for partial blocks, and for the epoch files and the log that a server writes next.
const RESERVE: u64 = 8 * BLOCK_LEN;

/// Recovery does not fit into a directory's file system.
#[derive(Debug)]
pub struct SpaceError {
    dir: PathBuf,
    needed: u64,
    free: u64,
    /// The failed operation, if the shortage did not show in advance.
    cause: Option<DiskError>,
}

impl fmt::Display for SpaceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(cause) = &self.cause {
            write!(f, "{cause}; ")?;
        }
        write!(
            f,
            "recovery needs {} of free space in {}, which has {} free; enlarge the volume or its \
             quota, run `zablab purge`, or move replaced.* files and backups to another volume, \
             but do not remove a log",
            Size::at_least(self.needed),
            self.dir.display(),
            Size::at_most(self.free)
        )
    }
}

impl std::error::Error for SpaceError {}

/// The bytes that recovery writes to new blocks in each directory.
#[derive(Clone, Copy, Default)]
pub(super) struct SpaceNeeded {
    data: u64,
    log: u64,
}

impl SpaceNeeded {
    /// Returns the space for rewriting an unconfirmed log and for the repairs.
    pub(super) fn for_recovery(disk: &Disk, verified: &VerifiedRecovery) -> SpaceNeeded {
        let mut needed = SpaceNeeded::default();
        if let Some(log) = UnconfirmedLog::of(disk, verified) {
            needed.log += log.space_needed(disk);
        }

        let mark = FileId::durable_mark();
        if disk.is_shared(&mark) || !may_exist(&disk.path(&mark)) {
            needed.log += BLOCK_LEN;
        }

        for op in &verified.recovery.repairs {
            match op {
                FileOp::WriteAt(file, _, bytes) if *file != mark => {
                    needed.data += bytes.len() as u64;
                }
                FileOp::SetLen(log, len) if cuts_shared_records(disk, log, *len) => {
                    needed.log += len;
                }
                _ => {}
            }
        }
        needed
    }

    /// Returns a need for `bytes` in the log directory.
    pub(super) fn for_log(bytes: u64) -> SpaceNeeded {
        SpaceNeeded { data: 0, log: bytes }
    }

    /// Checks that the space is free once the files in `leftovers` have been removed.
    ///
    /// # Errors
    /// Fails if a file system reports less free space.
    pub(super) fn check(self, disk: &Disk, leftovers: &[FileId]) -> Result<(), SpaceError> {
        for folder in [StorageDir::Log, StorageDir::Data] {
            let Some(free) = free_space(disk, folder) else { continue };
            let is_here = |file: &&FileId| is_same_device(disk, file.folder, folder);
            let free = free + disk.disk_usage(leftovers.iter().filter(is_here));
            let needed = self.on_device_of(disk, folder);
            if needed > free {
                let dir = disk.dir_path(folder).to_owned();
                return Err(SpaceError { dir, needed, free, cause: None });
            }
        }
        Ok(())
    }

    /// Adds the amounts and the remedy to an operation that ran out of space.
    pub(super) fn explain(self, disk: &Disk, cause: DiskError) -> SpaceError {
        let is_log = cause.path.starts_with(disk.dir_path(StorageDir::Log));
        let folder = if is_log { StorageDir::Log } else { StorageDir::Data };
        SpaceError {
            dir: disk.dir_path(folder).to_owned(),
            needed: self.on_device_of(disk, folder).max(RESERVE),
            free: free_space(disk, folder).unwrap_or(0),
            cause: Some(cause),
        }
    }

    fn on_device_of(self, disk: &Disk, folder: StorageDir) -> u64 {
        let mut needed = 0;
        for (other, bytes) in [(StorageDir::Data, self.data), (StorageDir::Log, self.log)] {
            if is_same_device(disk, folder, other) {
                needed += bytes;
            }
        }
        if needed == 0 { 0 } else { needed + RESERVE }
    }
}

/// Checks that there is room for the recovery that `verified` describes.
///
/// # Errors
/// The error gives the space that is needed, the space that is free, and a remedy.
pub fn require_space(disk: &Disk, verified: &VerifiedRecovery) -> Result<(), SpaceError> {
    SpaceNeeded::for_recovery(disk, verified).check(disk, &leftovers(verified))
}

/// Returns the unfinished files that recovery removes before it writes anything. A crash on a full
/// disk often leaves one.
pub(super) fn leftovers(verified: &VerifiedRecovery) -> Vec<FileId> {
    let mut files = vec![unfinished_copy()];
    for op in &verified.recovery.repairs {
        if let FileOp::Remove(file) = op
            && final_name(&file.name) != file.name
        {
            files.push(file.clone());
        }
    }
    files
}

fn is_same_device(disk: &Disk, one: StorageDir, other: StorageDir) -> bool {
    let device = |folder| disk.dir_path(folder).metadata().map(|dir| dir.dev()).ok();
    device(one) == device(other)
}
