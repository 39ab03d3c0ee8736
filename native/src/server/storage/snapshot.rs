//! The thread that writes snapshots in the background.
//!
//! This thread also drops the snapshotted state, so that the core thread does not pay for freeing
//! old pages.
//!
//! A snapshot is slow on purpose, so nothing waits for its end: SNAP, TRUNC and a reload cancel it.
//! That loses nothing, because the log has all its transactions.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Sender};
use std::thread;
use std::time::{Duration, Instant};

use tracing::{info, warn};
use zablab_core::config::Compression;
use zablab_core::storage::{FileOp, snapshot_ops};
use zablab_core::tree::Database;
use zablab_core::types::Zxid;

use super::commit_stats::CommitStats;
use super::{Disk, DiskError};
use crate::common::threads;
use crate::server::counters::Counters;

/// A snapshot is synced after every this many bytes, because a log sync may have to wait for all
/// earlier writes to the disk.
const SLICE_LEN: usize = 512 << 10;
/// The length of a slice while the log is committing writes.
const CONTENDED_SLICE_LEN: usize = 128 << 10;
/// The maximum pause between two slices.
const PAUSE_MAX: Duration = Duration::from_millis(2);

/// The log thread's handle to the snapshot thread.
#[derive(Debug)]
pub struct SnapshotThread {
    states: Sender<Database>,
    is_cancelled: Arc<AtomicBool>,
}

/// The reason why a snapshot was not completed.
#[derive(Debug, thiserror::Error)]
enum SnapshotError {
    #[error(transparent)]
    Disk(#[from] DiskError),
    #[error("the server is synchronizing with its leader")]
    Cancelled,
}

impl SnapshotThread {
    /// Starts the thread. `on_end` receives the zxid and the result of each snapshot.
    pub fn start(
        mut disk: Disk,
        packing: Option<Compression>,
        commits: Arc<CommitStats>,
        counters: Arc<Counters>,
        on_end: impl Fn(Zxid, Result<(), String>) + Send + 'static,
    ) -> SnapshotThread {
        let (states, queue) = mpsc::channel::<Database>();
        let is_cancelled = Arc::new(AtomicBool::new(false));
        let shared = Arc::clone(&is_cancelled);
        let run = move || {
            for state in queue {
                let zxid = state.last_zxid;
                let began = Instant::now();
                let result = write(&mut disk, &state, packing, &commits, &shared);
                match &result {
                    Ok(()) => {
                        counters.snapshot.add(began.elapsed());
                        info!("snapshot of {zxid} took {} ms", began.elapsed().as_millis());
                    }
                    Err(why @ SnapshotError::Cancelled) => {
                        info!("cancelled the snapshot of {zxid}: {why}");
                    }
                    Err(error) => warn!("snapshot of {zxid} failed: {error}"),
                }
                drop(state);
                on_end(zxid, result.map_err(|error| error.to_string()));
            }
        };

        threads::start_or_exit("snapshot", run);
        SnapshotThread { states, is_cancelled }
    }

    /// Queues a state to be written.
    pub fn queue(&self, state: Database) {
        self.is_cancelled.store(false, Ordering::Relaxed);
        let _ = self.states.send(state);
    }

    /// Ends the running snapshot, if any, after its current slice.
    pub fn cancel(&self) {
        self.is_cancelled.store(true, Ordering::Relaxed);
    }
}

/// Writes a snapshot. On failure, removes the temporary file to free space for the log.
fn write(
    disk: &mut Disk,
    state: &Database,
    packing: Option<Compression>,
    commits: &CommitStats,
    is_cancelled: &AtomicBool,
) -> Result<(), SnapshotError> {
    let mut temporary = None;
    let ops = snapshot_ops(state, packing).inspect(|op| {
        if let FileOp::Create(file) = op {
            temporary = Some(file.clone());
        }
    });
    let written = run_in_slices(disk, ops, commits, is_cancelled);
    if written.is_err()
        && let Err(error) = disk.run(temporary.map(FileOp::Remove))
    {
        warn!("{error}");
    }
    written
}

/// Runs `ops` in slices that each end with a sync. While the log is committing writes, slices are
/// shorter, and each is followed by a pause of up to its own duration.
fn run_in_slices(
    disk: &mut Disk,
    ops: impl Iterator<Item = FileOp>,
    commits: &CommitStats,
    is_cancelled: &AtomicBool,
) -> Result<(), SnapshotError> {
    let mut unsynced = 0;
    let mut began = Instant::now();
    let mut seen = commits.count();
    for op in ops {
        if let FileOp::WriteAt(file, _, piece) = &op {
            let is_contended = commits.count() != seen;
            if unsynced >= if is_contended { CONTENDED_SLICE_LEN } else { SLICE_LEN } {
                if is_cancelled.load(Ordering::Relaxed) {
                    return Err(SnapshotError::Cancelled);
                }
                disk.sync_data(file)?;
                seen = commits.count();
                if is_contended {
                    thread::sleep(began.elapsed().min(PAUSE_MAX));
                }
                unsynced = 0;
                began = Instant::now();
            }
            unsynced += piece.len();
        }
        disk.run([op])?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use zablab_core::storage::snapshot::decode_file;
    use zablab_core::storage::{FileId, StorageDir};
    use zablab_core::tree::{AclKey, Znode};
    use zablab_core::types::WallMs;

    use super::*;
    use crate::common::testing::TempDir;

    #[test]
    fn a_failed_snapshot_leaves_no_temporary_file() {
        let dir = TempDir::new();
        let mut disk = Disk::new(dir.path(), dir.path()).expect("the directory is writable");
        let obstacle = dir.path().join("version-2/snapshot.0");
        std::fs::create_dir(&obstacle).expect("the directory is writable");
        write(&mut disk, &Database::initial(), None, &CommitStats::default(), &false.into())
            .expect_err("the name is taken");
        assert!(!obstacle.with_file_name("tmp.snapshot.0").exists());
    }

    #[test]
    fn incrementally_synced_snapshot_is_valid() {
        let mut state = Database::initial();
        for path in ["/a", "/b", "/c"] {
            let data = Some(vec![7; SLICE_LEN].into());
            let znode = Znode::new(data, AclKey::OPEN, Zxid::ZERO, WallMs(0), 0);
            state.tree.insert_loaded(path.into(), znode).expect("the root is there");
        }
        let dir = TempDir::new();
        let mut disk = Disk::new(dir.path(), dir.path()).expect("failed to open the directory");
        for name in ["snapshot.0", "snapshot.0.gz", "snapshot.0.snappy"] {
            write(
                &mut disk,
                &state,
                Compression::from_file_name(name),
                &CommitStats::default(),
                &false.into(),
            )
            .expect("write failed");
            let file = FileId { folder: StorageDir::Data, name: name.into() };
            let mut reader = disk.reader();
            let read =
                decode_file(|at, len| reader.read(&file, at, len)).expect("invalid snapshot");
            assert!(read.state == state, "{name}");
        }
    }
}
