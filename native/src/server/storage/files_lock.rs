//! The lock that serializes purges with recovery, log truncation and snapshot installation.

use std::collections::BTreeSet;
use std::fs::{File, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread::sleep;
use std::time::{Duration, Instant};

use tracing::{info, warn};

use super::owner::create_public;
use crate::common::file_system::{LockOutcome, try_lock};
use crate::common::process::Process;

const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// A wait is logged once it has lasted this long.
const FIRST_WARNING: Duration = Duration::from_millis(500);
const WARNING_INTERVAL: Duration = Duration::from_secs(10);

/// The locks that this process holds. They exclude its own threads even without `flock`.
static HELD: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());
static IS_STOPPING: AtomicBool = AtomicBool::new(false);

/// The lock, which is released when dropped.
#[derive(Debug)]
pub struct FilesLock {
    path: PathBuf,
    _file: File,
}

impl FilesLock {
    /// Waits for the lock, and regularly logs who holds it. The wait has no limit, because the
    /// holder may be in the middle of removing files.
    ///
    /// # Errors
    /// Fails if the file cannot be opened or locked, or after [`FilesLock::cancel_waits`].
    pub fn acquire(path: &Path) -> io::Result<FilesLock> {
        let file = open(path)?;
        let began = Instant::now();
        let mut next_warning = FIRST_WARNING;
        while !try_acquire(&file, path)? {
            if IS_STOPPING.load(Ordering::Relaxed) {
                return Err(io::Error::other("the server is stopping"));
            }
            if began.elapsed() >= next_warning {
                next_warning = began.elapsed() + WARNING_INTERVAL;
                let ms = began.elapsed().as_millis();
                let holder = describe_holder(&file);
                warn!("waiting for the lock {} for {ms} ms: {holder}", path.display());
            }
            sleep(POLL_INTERVAL);
        }

        if next_warning != FIRST_WARNING {
            info!("acquired the lock {} after {} ms", path.display(), began.elapsed().as_millis());
        }
        Ok(FilesLock { path: path.to_owned(), _file: file })
    }

    /// Makes every current and future wait in this process fail, so that the server can stop.
    pub fn cancel_waits() {
        IS_STOPPING.store(true, Ordering::Relaxed);
    }
}

impl Drop for FilesLock {
    fn drop(&mut self) {
        held().remove(&self.path);
    }
}

fn open(path: &Path) -> io::Result<File> {
    match create_public(path) {
        // Fall back to read-only access, which is enough for locking except on NFS.
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            OpenOptions::new().append(true).open(path).or_else(|_| File::open(path))
        }
        created => created,
    }
}

fn try_acquire(file: &File, path: &Path) -> io::Result<bool> {
    Ok(try_lock(file, path)? != LockOutcome::Busy && held().insert(path.to_owned()))
}

fn held() -> MutexGuard<'static, BTreeSet<PathBuf>> {
    HELD.lock().unwrap_or_else(PoisonError::into_inner)
}

fn describe_holder(file: &File) -> String {
    match Process::holding_lock(file) {
        Some(holder) if holder.0 == std::process::id() => {
            "this server's autopurge or recovery holds it".into()
        }
        Some(holder) if holder.is_stopped() == Some(true) => {
            format!("{holder} holds it and is suspended; resume or end that process")
        }
        Some(holder) => format!("{holder} holds it"),
        None => "its holder is not visible; look for a `zablab purge` or another server".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::testing::TempDir;

    #[test]
    fn excludes_other_threads_even_without_flock() {
        let dir = TempDir::new();
        let path = dir.path().join("lock");
        let lock = FilesLock::acquire(&path).expect("the lock is free");
        lock._file.unlock().expect("unlock failed");
        let other = open(&path).expect("the file exists");
        assert_eq!(try_acquire(&other, &path).ok(), Some(false));
        drop(lock);
        assert_eq!(try_acquire(&other, &path).ok(), Some(true));
    }
}
