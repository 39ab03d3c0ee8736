//! Persistent storage: file system access, the transaction log thread and the snapshot thread.
//!
//! The core's [`zablab_core::storage::Files`] plans which file operations to run and in which
//! order, and this module executes them. File formats and recovery logic are also in the core.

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

/// A sync that takes longer than this logs a warning (`fsync.warningthresholdms`).
const SYNC_WARN: Duration = Duration::from_millis(1000);
