//! Persistent storage: file system access, the transaction log thread and the snapshot thread.
//!
//! The core's [`zablab_core::storage::StorageWriter`] plans which file operations to run and in
//! which order, and this module executes them. File formats and recovery logic are also in the
//! core.

mod access;
mod commit_stats;
mod compression;
mod direct;
mod disk;
mod durable_mark;
mod earlier_releases;
mod files_lock;
mod job;
mod lock;
mod log;
mod log_thread;
mod owner;
mod purge;
mod read;
mod recovery;
mod rewrite;
pub mod session_secret;
mod snapshot;
mod space;
mod tail_move;
#[cfg(test)]
mod testing;

pub use crate::common::version::VERSION_DIR;
pub use disk::Disk;
pub use disk::layout::{check_layout, missing_dir_cause};
pub use earlier_releases::ignored_data_warnings;
pub use lock::{holder_pid, is_free, lock_path, wait_for_release};
pub use owner::{DATA_FILE_MODE, copy_owner, create_dirs, create_new, create_public};
pub use purge::PlannedPurge;
pub use recovery::{inspect, inspect_live, open, replaced_summary, require_no_divergence};
pub use space::require_space;
pub use tail_move::hide_interrupted_move;

pub(super) use access::create_with_same_permissions;
pub(super) use disk::DiskError;
pub(super) use durable_mark::is_copied_mark;
pub(super) use earlier_releases::close_to_other_users;
pub(super) use files_lock::FilesLock;
pub(super) use job::Job;
pub(super) use lock::{DataLock, in_use_message};
pub(super) use log_thread::LogThread;
pub(super) use purge::{purge_and_log, spawn_autopurge};
pub(super) use read::Reader;
pub(super) use recovery::{OpenError, open_standalone};

use std::time::Duration;

/// A sync that takes longer than this logs a warning (`fsync.warningthresholdms`).
const SYNC_WARN_THRESHOLD: Duration = Duration::from_millis(1000);
