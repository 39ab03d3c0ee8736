//! The lock that keeps two servers from one data directory.
//!
//! An advisory lock on a file that Java does not look at. The system lets it go when the process
//! ends, however it ends, so there is nothing stale to clean up; but a process that was killed has
//! ended only when the system has taken all its memory back. So whoever finds the lock taken gives
//! its holder some seconds to end. The file holds the process's number, which `zablab stop`
//! compares with the pid file before it kills anything.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant};

use tracing::info;

use super::owner::create_new;

/// The file in `dataDir`.
const NAME: &str = "zablab.lock";
/// How long the server before may take to end.
///
/// Operators see (disks, s): How long a server waits for the one before it to let go of its data
/// directory. It does not start.
const ENDING_FOR: Duration = Duration::from_secs(8);
const PAUSE: Duration = Duration::from_millis(20);

/// Held as long as the server runs.
#[derive(Debug)]
pub struct DataLock {
    _file: File,
}

impl DataLock {
    /// Takes the lock, once the server before has ended. `is_served` tells whether somebody serves
    /// clients in this server's place; then there is nothing to wait for.
    ///
    /// # Errors
    /// A line that says who has it, or what the system said.
    pub fn take(data_dir: &Path, is_served: impl FnOnce() -> bool) -> Result<DataLock, String> {
        let path = lock_path(data_dir);
        let failed = |error: io::Error| format!("cannot lock {}: {error}", path.display());
        let mut file = open_or_create(data_dir).map_err(failed)?;
        let locked = patiently(data_dir, is_served, || match file.try_lock() {
            Ok(()) => Some(Ok(())),
            Err(TryLockError::WouldBlock) => None,
            Err(TryLockError::Error(error)) => Some(Err(failed(error))),
        });
        locked.unwrap_or_else(|| {
            let (dir, pid) = (data_dir.display(), name_of_holder(data_dir));
            Err(format!("{dir} is in use by another server, process {pid}"))
        })?;
        file.set_len(0).and_then(|()| write!(file, "{}", std::process::id())).map_err(failed)?;
        Ok(DataLock { _file: file })
    }
}

/// The lock file of a directory.
pub fn lock_path(data_dir: &Path) -> PathBuf {
    data_dir.join(NAME)
}

/// A new lock file belongs to the directory's owner, so that a start by root does not lock out the
/// server's own user.
fn open_or_create(data_dir: &Path) -> io::Result<File> {
    let path = lock_path(data_dir);
    match create_new(&path) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            OpenOptions::new().write(true).open(path)
        }
        created => created,
    }
}

/// The process that holds the lock of a data directory, if one does.
pub fn holder(data_dir: &Path) -> Option<u32> {
    let mut file = File::open(data_dir.join(NAME)).ok()?;
    match file.try_lock_shared() {
        Err(TryLockError::WouldBlock) => {
            let mut pid = String::new();
            file.read_to_string(&mut pid).ok()?;
            pid.trim().parse().ok()
        }
        Ok(()) | Err(TryLockError::Error(_)) => None,
    }
}

/// Whether nobody has the data directory; false if that cannot be told.
pub fn is_free(data_dir: &Path) -> bool {
    match File::open(data_dir.join(NAME)) {
        Ok(file) => file.try_lock_shared().is_ok(),
        Err(error) => error.kind() == io::ErrorKind::NotFound,
    }
}

/// The same as [`holder`], but for one that ends within some seconds; `is_served` as for
/// [`DataLock::take`].
pub fn lasting_holder(data_dir: &Path, is_served: impl FnOnce() -> bool) -> Option<u32> {
    let is_free = || holder(data_dir).is_none().then_some(());
    match patiently(data_dir, is_served, is_free) {
        Some(()) => None,
        None => holder(data_dir),
    }
}

/// Asks until there is an answer, or the holder of the lock has had its time to end.
fn patiently<T>(
    data_dir: &Path,
    is_served: impl FnOnce() -> bool,
    mut ask: impl FnMut() -> Option<T>,
) -> Option<T> {
    let answer = ask();
    if answer.is_some() || is_served() {
        return answer;
    }
    let (dir, pid, seconds) = (data_dir.display(), name_of_holder(data_dir), ENDING_FOR.as_secs());
    info!("{dir} is still in use by process {pid}, which gets {seconds} s to end");
    let give_up = Instant::now() + ENDING_FOR;
    loop {
        let answer = ask();
        if answer.is_some() || Instant::now() >= give_up {
            return answer;
        }
        sleep(PAUSE);
    }
}

fn name_of_holder(data_dir: &Path) -> String {
    holder(data_dir).map_or("unknown".into(), |pid| pid.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::TempDir;

    #[test]
    fn only_one_server_at_a_time() {
        let dir = TempDir::new();
        assert_eq!(holder(dir.path()), None);
        let lock = DataLock::take(dir.path(), || false).expect("nobody has it");
        assert_eq!(holder(dir.path()), Some(std::process::id()));
        let refused = DataLock::take(dir.path(), || true).expect_err("it is taken");
        assert!(refused.contains(&std::process::id().to_string()), "{refused}");
        drop(lock);
        assert_eq!(holder(dir.path()), None);
        DataLock::take(dir.path(), || false).expect("it is free again");
    }

    #[test]
    fn a_server_that_ends_is_waited_for() {
        let dir = TempDir::new();
        let lock = DataLock::take(dir.path(), || false).expect("nobody has it");
        std::thread::scope(|scope| {
            scope.spawn(|| {
                sleep(Duration::from_millis(300));
                drop(lock);
            });
            DataLock::take(dir.path(), || false).expect("it becomes free");
        });
        assert_eq!(lasting_holder(dir.path(), || false), None);
    }
}
