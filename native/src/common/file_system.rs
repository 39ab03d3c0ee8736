//! File locks, directory syncs, access checks, and opening files that someone else may have
//! planted.
//!
//! Some file systems lack locks or directory syncs, such as NFS without a lock service and the
//! shared folders of virtual machines. ZooKeeper uses neither, so a missing feature causes one
//! warning and no error.

use std::fs::{File, TryLockError};
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{self, Path, PathBuf};
use std::sync::Once;

use rustix::fs::{Access, AtFlags, CWD, Mode, OFlags, accessat};
use rustix::io::Errno;
use rustix::process::geteuid;
use tracing::warn;

/// Returns false only if the path is known to be absent. `Path::exists` also does after an error,
/// which the caller's next operation should report instead.
pub fn may_exist(path: &Path) -> bool {
    path.try_exists().unwrap_or_else(|error| error.kind() != io::ErrorKind::NotADirectory)
}

/// Returns true only if the path is known to be present, for a file that is optional or a hint.
pub fn is_known_to_exist(path: &Path) -> bool {
    path.try_exists().unwrap_or(false)
}

/// Checks that a path is a directory. `Path::is_dir` does not say why it is not.
///
/// # Errors
/// Fails if the path is absent, inaccessible or another kind of file.
pub fn require_dir(path: &Path) -> io::Result<()> {
    if path.metadata()?.is_dir() { Ok(()) } else { Err(io::ErrorKind::NotADirectory.into()) }
}

/// The errors that mean "unsupported" for any operation.
const UNSUPPORTED: [Errno; 5] =
    [Errno::INVAL, Errno::NOSYS, Errno::NOTSUP, Errno::OPNOTSUPP, Errno::NOTTY];

/// The result of an attempt to lock a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LockOutcome {
    /// The caller holds the lock.
    Acquired,
    /// Another open file holds the lock.
    Busy,
    /// The file system has no locks.
    Unsupported,
}

/// Tries to take an exclusive lock on `file`, which was opened from `path`.
///
/// # Errors
/// Fails if the file system supports locks but the attempt failed.
pub fn try_lock(file: &File, path: &Path) -> io::Result<LockOutcome> {
    static WARNING: Once = Once::new();
    let result = file.try_lock();
    if let Err(TryLockError::Error(error)) = &result
        && lacks_locks(error)
    {
        WARNING.call_once(|| {
            warn!(
                "the file system does not support locking {}: {error}; continuing without locks, \
                 so make sure that no other server or purge uses this directory",
                path.display()
            );
        });
    }
    lock_outcome(result)
}

/// Tries to take a shared lock, to find out whether a process holds the exclusive one.
///
/// # Errors
/// See [`try_lock`].
pub fn probe_lock(file: &File) -> io::Result<LockOutcome> {
    lock_outcome(file.try_lock_shared())
}

/// Syncs the directory `dir`, which was opened from `path`.
///
/// # Errors
/// Fails if the file system supports the operation but it failed.
pub fn sync_dir(dir: &File, path: &Path) -> io::Result<()> {
    static WARNING: Once = Once::new();
    match dir.sync_all() {
        Err(error) if lacks_dir_sync(&error) => {
            WARNING.call_once(|| {
                warn!(
                    "the file system does not support syncing the directory {}: {error}; \
                     continuing, but a power failure may lose a new or renamed file",
                    path.display()
                );
            });
            Ok(())
        }
        result => result,
    }
}

/// Returns `path` if it is a directory, or else the nearest directory in which it can be created.
///
/// # Errors
/// Names the part of the path that is in the way: a file, a broken link, or a directory that this
/// user cannot enter.
pub fn nearest_dir(path: &Path) -> io::Result<PathBuf> {
    let path = path::absolute(path)?;
    // A broken link counts as existing, because nothing can be created at its path.
    let existing = path.ancestors().find(|dir| dir.symlink_metadata().is_ok()).unwrap_or(&path);
    let name = existing.display();

    let found = existing.metadata().map_err(|error| match existing.read_link() {
        Ok(target) => {
            let why = format!("{name} is a broken link to {}: {error}", target.display());
            io::Error::new(error.kind(), why)
        }
        Err(_) => error,
    })?;
    if !found.is_dir() {
        let why = format!("{name} is not a directory");
        return Err(io::Error::new(io::ErrorKind::NotADirectory, why));
    }
    require_access(existing, Access::EXEC_OK)?;
    Ok(existing.to_owned())
}

/// Checks that this process has `access` to an existing path.
///
/// # Errors
/// If the permission is missing, the error names the path, its owner and its mode.
pub fn require_access(path: &Path, access: Access) -> io::Result<()> {
    let Err(errno) = accessat(CWD, path, access, AtFlags::EACCESS) else { return Ok(()) };
    let error = io::Error::from(errno);
    match path.metadata() {
        Ok(found) if errno == Errno::ACCESS => {
            let why = format!(
                "{error}; {} has the owner {} and the mode {:03o}, and the process runs as {}",
                path.display(),
                found.uid(),
                found.mode() & 0o777,
                geteuid().as_raw()
            );
            Err(io::Error::new(error.kind(), why))
        }
        Ok(_) | Err(_) => Err(error),
    }
}

fn lock_outcome(result: Result<(), TryLockError>) -> io::Result<LockOutcome> {
    match result {
        Ok(()) => Ok(LockOutcome::Acquired),
        Err(TryLockError::WouldBlock) => Ok(LockOutcome::Busy),
        Err(TryLockError::Error(error)) if lacks_locks(&error) => Ok(LockOutcome::Unsupported),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

fn lacks_locks(error: &io::Error) -> bool {
    Errno::from_io_error(error).is_some_and(|it| it == Errno::NOLCK || UNSUPPORTED.contains(&it))
}

/// Some systems refuse to sync a descriptor that is not open for writing, which no directory is.
fn lacks_dir_sync(error: &io::Error) -> bool {
    Errno::from_io_error(error).is_some_and(|it| it == Errno::BADF || UNSUPPORTED.contains(&it))
}

/// Opens a regular file for reading, without following a symbolic link or waiting for a FIFO.
pub fn open_regular(path: &Path) -> io::Result<File> {
    let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
    let file = match rustix::fs::open(path, flags, Mode::empty()) {
        Err(Errno::LOOP) => return Err(io::Error::other("it is a symbolic link")),
        opened => File::from(opened?),
    };
    if !file.metadata()?.is_file() {
        return Err(io::Error::other("it is not a regular file"));
    }
    Ok(file)
}

/// Opens a regular file that belongs to this user.
pub fn open_owned(path: &Path) -> io::Result<File> {
    let file = open_regular(path)?;
    if file.metadata()?.uid() != geteuid().as_raw() {
        return Err(io::Error::other("it belongs to another user"));
    }
    Ok(file)
}

/// Appends `suffix` to the last component of `path`.
pub fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_unsupported_from_failed() {
        let lock = |errno: Errno| lock_outcome(Err(TryLockError::Error(errno.into()))).ok();
        for errno in [Errno::NOLCK, Errno::NOSYS, Errno::OPNOTSUPP] {
            assert_eq!(lock(errno), Some(LockOutcome::Unsupported), "{errno}");
        }
        for errno in [Errno::IO, Errno::NOSPC, Errno::ROFS, Errno::DQUOT, Errno::STALE] {
            assert!(lock(errno).is_none() && !lacks_dir_sync(&errno.into()), "{errno}");
        }
    }

    /// `/proc` cannot sync its directories.
    #[test]
    #[cfg(target_os = "linux")]
    fn continues_without_directory_sync() {
        let path = Path::new("/proc");
        let proc = File::open("/proc").expect("/proc is mounted");
        sync_dir(&proc, path).expect("an unsupported sync is not an error");
    }
}
