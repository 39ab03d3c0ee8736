//! The server's files: one disk, a thread that writes the log, a thread that writes snapshots.
//!
//! What is written, and in which order, is planned by the core's [`zablab_core::storage::Files`];
//! here the plans are run. Not here: formats, recovery (both are the core's).

mod access;
mod disk;
mod job;
mod lock;
mod log;
mod owner;
mod packing;
mod purge;
mod read;
mod recovery;
mod snapshot;

pub use access::create_like;
pub use disk::{Disk, DiskError, VERSION_FOLDER};
pub use job::Job;
pub use lock::{DataLock, holder, is_free, lasting_holder, lock_path};
pub use log::LogThread;
pub use owner::{copy_owner, create_dirs, create_new};
pub use purge::{PlannedPurge, purge_every};
pub use recovery::{inspect, inspect_live, open, open_standalone, replaced_summary};

use std::time::Duration;

/// A sync that takes longer than this is worth a line (`fsync.warningthresholdms`).
const SYNC_WARN: Duration = Duration::from_millis(1000);
