//! The lock that prevents two servers from using the same data directory.
//!
//! This is an advisory lock on a file that ZooKeeper ignores. The operating system releases it when
//! the process exits for any reason, so it never goes stale. A killed process keeps the lock until
//! its memory has been reclaimed, so a new server waits a few seconds for it. The file contains the
//! holder's pid, which `zablab stop` compares with the pid file before sending a signal.
//!
//! On a file system without locks, that process counts as the holder while it has the file open.

use std::fmt::Display;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant};

use tracing::info;

use super::owner::create_public;
use crate::common::file_system::{LockOutcome, probe_lock, try_lock};
use crate::common::process::Process;

/// The name of the lock file in `dataDir`.
const LOCK_FILE: &str = "zablab.lock";
/// How long to wait for the previous server to exit.
///
/// Runtime limit (disks, s): Time that a server waits for the previous process to release the data
/// directory. The server does not start.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(8);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The data directory lock, held for as long as the server runs.
#[derive(Debug)]
pub struct DataLock {
    _file: File,
}

impl DataLock {
    /// Acquires the lock, waiting briefly for a previous server to exit. If `is_served` reports
    /// that another server is still serving clients, this fails without waiting.
    ///
    /// # Errors
    /// Fails if another process holds the lock or an IO error occurs.
    pub fn acquire(data_dir: &Path, is_served: impl FnOnce() -> bool) -> Result<DataLock, String> {
        let path = lock_path(data_dir);
        let failed = |error: io::Error| format!("cannot lock {}: {error}", path.display());
        let mut file = open_or_create(data_dir).map_err(failed)?;

        let locked = retry_until_released(data_dir, is_served, || match try_lock(&file, &path) {
            Ok(LockOutcome::Acquired) => Some(Ok(())),
            Ok(LockOutcome::Busy) => None,
            Ok(LockOutcome::Unsupported) if holder_pid(data_dir).is_some() => None,
            Ok(LockOutcome::Unsupported) => Some(Ok(())),
            Err(error) => Some(Err(failed(error))),
        });
        locked.unwrap_or_else(|| Err(in_use_message(data_dir, holder_label(data_dir))))?;

        file.set_len(0).and_then(|()| write!(file, "{}", std::process::id())).map_err(failed)?;
        Ok(DataLock { _file: file })
    }
}

/// Returns the path of a directory's lock file.
pub fn lock_path(data_dir: &Path) -> PathBuf {
    data_dir.join(LOCK_FILE)
}

/// Returns the error message for a directory whose lock the process `holder` has.
pub fn in_use_message(data_dir: &Path, holder: impl Display) -> String {
    let message = format!("{} is in use by another server, process {holder}", data_dir.display());
    let lock = lock_path(data_dir);
    if lock.metadata().is_ok_and(|found| found.nlink() > 1) {
        let lock = lock.display();
        return format!("{message}; if that server uses another directory, remove the link {lock}");
    }
    message
}

/// Opens the lock file. A new file gets the directory's owner, so that starting as root does not
/// lock out the server's own user.
fn open_or_create(data_dir: &Path) -> io::Result<File> {
    let path = lock_path(data_dir);
    match create_public(&path) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            OpenOptions::new().write(true).open(path)
        }
        created => created,
    }
}

/// Returns the pid of the process that holds a data directory's lock, if any.
pub fn holder_pid(data_dir: &Path) -> Option<u32> {
    let path = lock_path(data_dir);
    let file = File::open(&path).ok()?;
    match probe_lock(&file).ok()? {
        LockOutcome::Acquired => None,
        LockOutcome::Busy => read_pid(file),
        // An earlier server may have had this process's pid, as is usual in a container.
        LockOutcome::Unsupported => read_pid(file)
            .filter(|pid| *pid != std::process::id() && Process(*pid).writes_to(&path)),
    }
}

fn read_pid(mut file: File) -> Option<u32> {
    let mut pid = String::new();
    file.read_to_string(&mut pid).ok()?;
    pid.trim().parse().ok()
}

/// Returns whether the data directory is unlocked, or `false` if that cannot be determined.
pub fn is_free(data_dir: &Path) -> bool {
    match File::open(data_dir.join(LOCK_FILE)) {
        Ok(file) => matches!(probe_lock(&file), Ok(LockOutcome::Acquired)),
        Err(error) => error.kind() == io::ErrorKind::NotFound,
    }
}

/// Like [`holder_pid`], but first waits a few seconds for the holder to exit. See
/// [`DataLock::acquire`] for `is_served`.
pub fn wait_for_release(data_dir: &Path, is_served: impl FnOnce() -> bool) -> Option<u32> {
    let is_free = || if holder_pid(data_dir).is_none() { Some(()) } else { None };
    match retry_until_released(data_dir, is_served, is_free) {
        Some(()) => None,
        None => holder_pid(data_dir),
    }
}

/// Retries `attempt` until it returns a value or the wait for the lock holder times out.
fn retry_until_released<T>(
    data_dir: &Path,
    is_served: impl FnOnce() -> bool,
    mut attempt: impl FnMut() -> Option<T>,
) -> Option<T> {
    let answer = attempt();
    if answer.is_some() || is_served() {
        return answer;
    }

    let dir = data_dir.display();
    let pid = holder_label(data_dir);
    let seconds = RELEASE_TIMEOUT.as_secs();
    info!("{dir} is still in use by process {pid}, waiting up to {seconds} s for it to exit");
    let give_up = Instant::now() + RELEASE_TIMEOUT;
    loop {
        let answer = attempt();
        if answer.is_some() || Instant::now() >= give_up {
            return answer;
        }
        sleep(POLL_INTERVAL);
    }
}

fn holder_label(data_dir: &Path) -> String {
    holder_pid(data_dir).map_or("unknown".into(), |pid| pid.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::testing::TempDir;

    #[test]
    fn only_one_server_at_a_time() {
        let dir = TempDir::new();
        assert_eq!(holder_pid(dir.path()), None);
        let lock = DataLock::acquire(dir.path(), || false).expect("the lock should be free");
        assert_eq!(holder_pid(dir.path()), Some(std::process::id()));
        let refused = DataLock::acquire(dir.path(), || true).expect_err("the lock should be held");
        assert!(refused.contains(&std::process::id().to_string()), "{refused}");
        drop(lock);
        assert_eq!(holder_pid(dir.path()), None);
        DataLock::acquire(dir.path(), || false).expect("the lock should be free again");
    }

    #[test]
    fn waits_for_exiting_server() {
        let dir = TempDir::new();
        let lock = DataLock::acquire(dir.path(), || false).expect("the lock should be free");
        std::thread::scope(|scope| {
            scope.spawn(|| {
                sleep(Duration::from_millis(300));
                drop(lock);
            });
            DataLock::acquire(dir.path(), || false).expect("the lock should be released");
        });
        assert_eq!(wait_for_release(dir.path(), || false), None);
    }
}
