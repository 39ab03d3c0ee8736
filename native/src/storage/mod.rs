//! The server's files: one disk, a thread that writes the log, a thread that writes snapshots.
//!
//! What is written, and in which order, is planned by the core's [`zablab_core::storage::Files`];
//! here the plans are run. Not here: formats, recovery (both are the core's).

mod access;
mod disk;
mod job;
mod lock;
mod log;
mod packing;
mod purge;
mod read;
mod snapshot;

pub use access::create_like;
pub use disk::{Disk, DiskError, VERSION_FOLDER};
pub use job::Job;
pub use lock::{DataLock, holder, is_free, lasting_holder, lock_path};
pub use log::LogThread;
pub use purge::{PlannedPurge, purge_every};

use std::time::{Duration, Instant};

use tracing::info;
use zablab_core::config::FilesConfig;
use zablab_core::storage::epoch::{ACCEPTED_EPOCH, CURRENT_EPOCH};
use zablab_core::storage::{FileId, FileOp, Folder, Recovery, recover};

/// A sync that takes longer than this is worth a line (`fsync.warningthresholdms`).
const SYNC_WARN: Duration = Duration::from_millis(1000);

/// Why the data directory cannot be used.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// An operation of the file system failed.
    #[error(transparent)]
    Disk(#[from] DiskError),
    /// What is there must not be started on.
    #[error("{0}")]
    Recover(#[from] zablab_core::storage::RecoverError),
}

/// Removes epoch files that a full disk has left empty. Only for a standalone server, which has
/// promised nothing in them.
pub fn remove_empty_epochs(disk: &mut Disk) -> Result<(), DiskError> {
    for name in [ACCEPTED_EPOCH, CURRENT_EPOCH] {
        let file = FileId { folder: Folder::Data, name: name.into() };
        if disk.path(&file).metadata().is_ok_and(|found| found.len() == 0) {
            info!("{name} is empty and is removed: a standalone server needs none");
            disk.run([FileOp::Remove(file)])?;
        }
    }
    Ok(())
}

/// Reads the disk as a start does, and repairs what a crash has left. All that is then known is
/// durable.
pub fn open(disk: &mut Disk, config: FilesConfig) -> Result<Recovery, OpenError> {
    let began = Instant::now();
    let _apart = disk.keep_apart()?;
    let names = disk.list()?;
    let mut reader = disk.reader();
    let recovery = recover(&names, &mut |file, at, len| reader.read(file, at, len), config)?;
    for note in &recovery.recovered.notes {
        info!("recovery: {note}");
    }
    disk.run(recovery.repairs.iter().cloned())?;
    info!(
        "recovered up to {} in {} ms",
        recovery.recovered.database.last_zxid,
        began.elapsed().as_millis()
    );
    Ok(recovery)
}
