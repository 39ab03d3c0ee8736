//! Lets the first batch of a new log wait for one sync, like any other batch.
//!
//! A new log needs three: its header must be durable before its records are written, and its name
//! and its records before they are acknowledged. In a row, they would take a slow disk longer than
//! the other servers wait. So the header is synced ahead of time, in a spare file, and the
//! directory is synced at the same time as the records.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::thread::{self, JoinHandle};

use zablab_core::storage::txnlog::encode_header;
use zablab_core::storage::{FileId, FileOp, StorageDir};

use super::hard_links::has_other_links;
use super::remove;
use crate::common::file_system::sync_dir;
use crate::server::storage::owner::create_new;

/// The name of the spare file. Neither ZooKeeper nor recovery takes it for a log.
const SPARE_LOG: &str = "tmp.next-log";

/// A file that another thread is giving a durable log header, or has given one.
#[derive(Debug)]
pub(super) struct SpareLog {
    path: PathBuf,
    created: JoinHandle<io::Result<File>>,
}

impl SpareLog {
    /// Starts creating the file in the log directory. Returns `None` if no thread can be started.
    pub(super) fn create(dir: &Path) -> Option<SpareLog> {
        let path = dir.join(SPARE_LOG);
        let own_path = path.clone();
        let created = spawn(move || {
            remove(&own_path)?;
            let mut file = create_new(&own_path)?;
            file.write_all(&encode_header())?;
            file.sync_data()?;
            Ok(file)
        });
        Some(SpareLog { path, created: created.ok()? })
    }

    /// Renames the file to `target`. Returns `None` if that is not possible, in which case creating
    /// `target` in the ordinary way either works or reports the cause.
    pub(super) fn rename(self, target: &Path) -> Option<File> {
        let file = join(self.created).ok()?;
        // A backup that shares the file would gain the records, and a rename would replace a log.
        if has_other_links(&file) || target.symlink_metadata().is_ok() {
            return None;
        }
        fs::rename(&self.path, target).ok()?;
        Some(file)
    }

    /// Removes the file. The next server replaces one that is left.
    pub(super) fn discard(self) {
        if join(self.created).is_ok() {
            let _ = remove(&self.path);
        }
    }
}

/// A log that was the spare file, and whose name another thread is making durable.
#[derive(Debug)]
pub(super) struct RenamedLog {
    file: FileId,
    dir: PathBuf,
    /// `None` if no thread could be started.
    dir_synced: Option<JoinHandle<io::Result<()>>>,
}

impl RenamedLog {
    /// Starts syncing `dir`, in which the spare file has just become `file`.
    pub(super) fn start(file: FileId, dir: &Path) -> RenamedLog {
        let own_dir = dir.to_owned();
        let dir_synced = spawn(move || sync_dir(&File::open(&own_dir)?, &own_dir)).ok();
        RenamedLog { file, dir: dir.to_owned(), dir_synced }
    }

    /// Returns whether `op` belongs to the log's first batch, and so need not wait for its name.
    pub(super) fn overlaps(&self, op: &FileOp) -> bool {
        match op {
            FileOp::WriteAt(file, ..) | FileOp::SetLen(file, _) | FileOp::Sync(file) => {
                *file == self.file
            }
            FileOp::SyncFolder(folder) => *folder == StorageDir::Log,
            FileOp::Create(_) | FileOp::Rename(..) | FileOp::Remove(_) => false,
        }
    }

    /// Waits until the name is durable.
    pub(super) fn finish(self) -> io::Result<()> {
        match self.dir_synced {
            Some(thread) => join(thread),
            None => sync_dir(&File::open(&self.dir)?, &self.dir),
        }
    }
}

fn spawn<T: Send + 'static>(
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> io::Result<JoinHandle<io::Result<T>>> {
    thread::Builder::new().name("next-log".into()).spawn(work)
}

fn join<T>(thread: JoinHandle<T>) -> T {
    thread.join().expect("panics abort the process")
}
