//! Runs the core's recovery on the real directories. No data changes until it has succeeded.

use std::thread::sleep;
use std::time::{Duration, Instant};

use tracing::{info, warn};
use zablab_core::config::FilesConfig;
use zablab_core::reason::Reason;
use zablab_core::storage::epoch::{ACCEPTED_EPOCH, CURRENT_EPOCH};
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::{
    FileId, FileOp, RecoverError, Recovery, VerifiedRecovery, divergence, recover_verified,
};

use super::disk::free_space::is_out_of_space;
use super::disk::{Disk, DiskError};
use super::durable_mark::is_copied_mark;
use super::earlier_releases::ignored_data_warnings;
use super::rewrite::UnconfirmedLog;
use super::space::{SpaceError, SpaceNeeded, leftovers};
use super::tail_move::TailMove;

/// The maximum number of times that [`inspect_live`] reads files that keep changing.
const LIVE_ATTEMPTS: usize = 5;
/// The delay between attempts, which lets a running server finish creating a log.
const LIVE_RETRY_DELAY: Duration = Duration::from_millis(300);

/// An error that prevents the data directory from being opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// A file system operation failed.
    #[error(transparent)]
    Disk(#[from] DiskError),
    /// The data is corrupt or inconsistent.
    #[error("{0}")]
    Recover(#[from] RecoverError),
    /// There is not enough free space.
    #[error(transparent)]
    Space(#[from] SpaceError),
}

/// Runs recovery on `files` without modifying them.
///
/// A standalone server does not depend on its epoch files, so it discards any that a full disk left
/// empty. A `durableZxid` that was copied from a running server may be ahead of the log.
///
/// # Errors
/// Fails if the server must not start on this data.
pub fn inspect(
    disk: &Disk,
    files: &[FileId],
    config: FilesConfig,
    standalone: bool,
) -> Result<VerifiedRecovery, RecoverError> {
    let (mut dropped, mut files): (Vec<_>, Vec<_>) = files.iter().cloned().partition(|file| {
        let is_epoch = [ACCEPTED_EPOCH, CURRENT_EPOCH].contains(&&*file.name);
        standalone && is_epoch && disk.path(file).metadata().is_ok_and(|found| found.len() == 0)
    });

    let mut reader = disk.reader();
    let mut read = |file: &FileId, at, len| reader.read(file, at, len);
    let mut verified = match recover_verified(&files, &mut read, config) {
        Err(RecoverError::SyncedDataLost { file, .. }) if is_copied_mark(disk, &file) => {
            files.retain(|other| *other != file);
            dropped.push(file);
            recover_verified(&files, &mut read, config)?
        }
        outcome => outcome?,
    };

    let Recovery { recovered, repairs, .. } = &mut verified.recovery;
    for file in dropped {
        let note = if file == FileId::durable_mark() {
            format!("ignoring {file}, which is ahead of the log, but was copied or changed")
        } else {
            format!("removing the empty file {file}, which a standalone server does not need")
        };
        recovered.notes.push(note.into());
        repairs.insert(0, FileOp::Remove(file));
    }
    Ok(verified)
}

/// Like [`inspect`], but tolerates a server that is concurrently writing and purging. An error or
/// warning is reported only if it repeats.
///
/// # Errors
/// Fails if the server would not start on this data.
pub fn inspect_live(
    disk: &Disk,
    config: FilesConfig,
    standalone: bool,
) -> Result<VerifiedRecovery, OpenError> {
    let mut seen = Vec::new();
    loop {
        let outcome = inspect(disk, &disk.list_without_creating()?, config, standalone);
        let problem = match &outcome {
            Ok(verified) => verified.warnings.first().cloned(),
            Err(error) => Some(error.to_string()),
        };
        match problem.filter(|problem| !seen.contains(problem) && seen.len() + 1 < LIVE_ATTEMPTS) {
            Some(problem) => seen.push(problem),
            None => return Ok(outcome?),
        }
        sleep(LIVE_RETRY_DELAY);
    }
}

/// Checks that the server has not stopped to keep data that its leader lacked.
///
/// # Errors
/// Returns the cause, and the steps to keep either history.
pub fn require_no_divergence(disk: &Disk) -> Result<(), String> {
    // Recovery reports a directory that cannot be listed.
    let files = disk.list_without_creating().unwrap_or_default();
    let mut reader = disk.reader();
    match divergence::read(&files, &mut |file, at, len| reader.read(file, at, len)) {
        Ok(None) => Ok(()),
        Ok(Some(cause)) => Err(Reason::Diverged.message(&[&cause]).text),
        Err(error) => Err(error.to_string()),
    }
}

/// Recovers the database from disk and repairs the effects of a crash. The recovered state is
/// durable when this returns.
///
/// # Errors
/// Fails on an IO error or if the data cannot be recovered.
pub fn open(disk: &mut Disk, config: FilesConfig) -> Result<VerifiedRecovery, OpenError> {
    open_with_mode(disk, config, false)
}

/// Like [`open`], but for a standalone server; see [`inspect`].
///
/// # Errors
/// Fails on an IO error or if the data cannot be recovered.
pub fn open_standalone(
    disk: &mut Disk,
    config: FilesConfig,
) -> Result<VerifiedRecovery, OpenError> {
    open_with_mode(disk, config, true)
}

fn open_with_mode(
    disk: &mut Disk,
    config: FilesConfig,
    standalone: bool,
) -> Result<VerifiedRecovery, OpenError> {
    let began = Instant::now();
    let _lock = disk.lock_files()?;
    finish_interrupted_move(disk)?;
    let files = disk.list()?;
    let verified = inspect(disk, &files, config, standalone)?;
    let VerifiedRecovery { recovery, warnings, .. } = &verified;
    let notes = recovery.recovered.notes.iter().map(ToString::to_string);
    for note in notes.chain(replaced_summary(disk, &files)) {
        info!("recovery: {note}");
    }
    let last = recovery.recovered.database.last_zxid;
    let end = HistoryMark::new(recovery.recovered.epochs.current, last);
    for warning in warnings.iter().chain(&ignored_data_warnings(disk, &files, end)) {
        warn!("recovery: {warning}");
    }

    let needed = SpaceNeeded::for_recovery(disk, &verified);
    needed.check(disk, &leftovers(&verified))?;
    repair(disk, &files, &verified).map_err(|error| explain(disk, needed, error))?;
    info!("recovered up to {last} in {} ms", began.elapsed().as_millis());
    Ok(verified)
}

/// Completes the rewrite of a log that an earlier start began. This changes no transaction.
fn finish_interrupted_move(disk: &mut Disk) -> Result<(), OpenError> {
    let Some(tail_move) = TailMove::interrupted(disk, &disk.list()?) else { return Ok(()) };
    let needed = SpaceNeeded::for_log(tail_move.space_needed(disk));
    tail_move.finish(disk).map_err(|error| explain(disk, needed, error))
}

/// Makes the recovered state durable.
fn repair(disk: &mut Disk, files: &[FileId], verified: &VerifiedRecovery) -> Result<(), DiskError> {
    let repairs = &verified.recovery.repairs;
    for op in repairs {
        if let FileOp::Remove(file) = op {
            info!("recovery: removing {file}");
        }
    }
    let outdated_markers = files.iter().filter(|file| TailMove::is_marker(file)).cloned();
    disk.run(leftovers(verified).into_iter().chain(outdated_markers).map(FileOp::Remove))?;

    // The repairs advance `durableZxid`, so the log must be durable first.
    if let Some(log) = UnconfirmedLog::of(disk, verified) {
        log.rewrite(disk)?;
    }
    disk.run(repairs.iter().cloned())
}

fn explain(disk: &Disk, needed: SpaceNeeded, error: DiskError) -> OpenError {
    if is_out_of_space(&error) { needed.explain(disk, error).into() } else { error.into() }
}

/// Returns a summary of the `replaced.*` files among `files`, if there are any.
pub fn replaced_summary(disk: &Disk, files: &[FileId]) -> Option<String> {
    let is_replaced = |file: &&FileId| file.replaced_by().is_some() || file.is_discarded_tail();
    let replaced: Vec<_> = files.iter().filter(is_replaced).collect();
    if replaced.is_empty() {
        return None;
    }

    let count = replaced.len();
    let megabytes = disk.disk_usage(replaced) as f64 / 1e6;
    Some(format!(
        "{count} replaced.* files use {megabytes:.1} MB; they keep data that was removed from \
         this server's history, and are never loaded"
    ))
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::{MetadataExt, PermissionsExt, symlink};

    use zablab_core::storage::StorageDir;
    use zablab_core::types::Zxid;

    use super::*;
    use crate::common::testing::TempDir;
    use crate::server::storage::disk::copy::replace_log;
    use crate::server::storage::testing::{initialized_disk, log_bytes};

    fn open_error(disk: &mut Disk) -> String {
        open_standalone(disk, FilesConfig::default()).expect_err("a file is unusable").to_string()
    }

    #[test]
    fn a_log_whose_sync_may_have_failed_is_replaced_by_a_copy_once() {
        let dir = TempDir::new();
        let (mut disk, log) = initialized_disk(&dir);
        let bytes = [log_bytes(1), vec![0; 1 << 20]].concat();
        fs::write(&log, &bytes).expect("the directory is writable");
        fs::set_permissions(&log, fs::Permissions::from_mode(0o640)).expect("chmod failed");
        let names = disk.list().expect("list failed");
        let original = log.metadata().expect("a log");
        fs::write(log.with_file_name("tmp.log"), "an interrupted copy").expect("write failed");
        let mut restart = || {
            open(&mut disk, FilesConfig::default()).expect("the log is intact");
            assert_eq!(disk.list().expect("list failed"), names);
            assert!(fs::read(&log).expect("missing file") == bytes);
            log.metadata().map(|found| (found.ino(), found.mode())).expect("missing file")
        };
        let (inode, mode) = restart();
        assert_ne!(inode, original.ino());
        assert_eq!(mode, original.mode());
        assert_eq!(restart(), (inode, mode), "the mark now covers the log");
    }

    #[test]
    fn a_log_is_kept_if_its_copy_lacks_recovered_records() {
        let dir = TempDir::new();
        let (mut disk, log) = initialized_disk(&dir);
        fs::write(&log, log_bytes(1)).expect("the directory is writable");
        let names = disk.list().expect("list failed");
        let file = FileId { folder: StorageDir::Log, name: "log.1".into() };
        let error = replace_log(&mut disk, &file, u64::MAX, 1000).expect_err("the log is shorter");
        assert!(error.to_string().contains("have disappeared"), "{error}");
        assert_eq!(disk.list().expect("list failed"), names);
    }

    #[test]
    fn a_linked_log_is_read_and_never_overwritten() {
        let dir = TempDir::new();
        let (mut disk, log) = initialized_disk(&dir);
        let moved = dir.path().join("moved");
        let bytes = log_bytes(1);
        fs::write(&moved, &bytes).expect("the directory is writable");
        symlink(&moved, log).expect("the directory is writable");
        let recovery =
            open(&mut disk, FilesConfig::default()).expect("the link leads to a log").recovery;
        assert_eq!(recovery.recovered.database.last_zxid, Zxid(1));
        let create = FileOp::Create(FileId { folder: StorageDir::Log, name: "log.1".into() });
        disk.run([create]).expect_err("the name exists");
        assert_eq!(fs::read(moved).expect("missing file"), bytes);
    }

    #[test]
    fn startup_fails_if_data_file_is_not_regular() {
        let dir = TempDir::new();
        let (mut disk, log) = initialized_disk(&dir);
        for name in ["log.1", "snapshot.5", CURRENT_EPOCH] {
            let path = log.with_file_name(name);
            for target in ["missing", ".", "/dev/null"] {
                symlink(target, &path).expect("the directory is writable");
                assert!(open_error(&mut disk).contains(name), "{name} -> {target}");
                fs::remove_file(&path).expect("missing file");
            }
        }
        fs::create_dir(log.with_file_name("lost+found")).expect("the directory is writable");
        open(&mut disk, FilesConfig::default()).expect("other names are ignored");
    }

    #[test]
    fn does_not_recreate_missing_log_directory() {
        let dir = TempDir::new();
        let logs = dir.path().join("logs");
        let mut disk = Disk::new(dir.path(), &logs).expect("the directory is writable");
        open(&mut disk, FilesConfig::default()).expect("the directory is empty");
        fs::remove_dir_all(&logs).expect("missing file");
        let error = Disk::new(dir.path(), &logs).expect_err("the logs are missing");
        assert_eq!((error.path, logs.exists()), (logs.join("version-2"), false));
    }

    #[test]
    fn startup_fails_on_corrupt_snapshot_of_current_epoch() {
        let dir = TempDir::new();
        let (mut disk, log) = initialized_disk(&dir);
        let write = |name, text| fs::write(log.with_file_name(name), text).expect("write failed");
        write("snapshot.200000000", "damaged");
        assert!(open_error(&mut disk).contains("snapshot.200000000"));
        write(ACCEPTED_EPOCH, "2");
        write(CURRENT_EPOCH, "2");
        assert!(open_error(&mut disk).contains("snapshot.200000000"));
        write(CURRENT_EPOCH, "1");
        open(&mut disk, FilesConfig::default()).expect("the synchronization was interrupted");
    }

    #[test]
    fn failed_startup_removes_no_files() {
        let dir = TempDir::new();
        let (mut disk, log) = initialized_disk(&dir);
        for (name, len) in [("log.1", 4096), (CURRENT_EPOCH, 0), ("tmp.snapshot.1", 1)] {
            fs::write(log.with_file_name(name), vec![0; len]).expect("the directory is writable");
        }
        let before = disk.list().expect("list failed");
        assert!(open_error(&mut disk).contains("log.1"));
        assert_eq!(disk.list().expect("list failed"), before);
        fs::remove_file(log).expect("missing file");
        open_standalone(&mut disk, FilesConfig::default()).expect("the rest is harmless");
        assert_eq!(disk.list().expect("list failed").len(), 2, "a snapshot and durableZxid");
    }
}
