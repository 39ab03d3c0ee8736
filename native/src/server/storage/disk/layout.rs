//! Checks that `dataDir` and `dataLogDir` are usable, and that each holds the files that belong in
//! it. This reads only names. It runs before the more general checks, which would hide the cause.
//!
//! Source: ZooKeeper's `FileTxnSnapLog.checkLogDir` and `checkSnapDir`.

use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};

use zablab_core::storage::names::DURABLE_ZXID;
use zablab_core::storage::{FileId, StorageDir};

use super::{Disk, DiskError, disk_error};
use crate::common::file_system::nearest_dir;
use crate::common::file_system::{is_known_to_exist, may_exist};
use crate::common::process::is_same_file;
use crate::common::version::VERSION_DIR;

/// The data files in one `version-2` directory.
struct Contents<'a> {
    dir: &'a Path,
    files: Vec<FileId>,
}

/// Checks the two directories of `disk`, which need not exist yet.
///
/// # Errors
/// Names the directory, the cause and the remedy.
pub fn check_layout(disk: &Disk) -> Result<(), DiskError> {
    let data = Contents::read(disk.dir_path(StorageDir::Data))?;
    if data.dir == disk.dir_path(StorageDir::Log) {
        return Ok(());
    }
    let log = Contents::read(disk.dir_path(StorageDir::Log))?;

    require_files_in_place(&data, &log)?;
    // A server that has run with these snapshots would lose all writes since the last of them.
    let has_snapshots = data.files.iter().any(|file| file.snapshot_end().is_some());
    if has_snapshots && may_exist(&disk.files_lock_path()) && !may_exist(log.dir) {
        let why = missing_dir_cause(log.dir).unwrap_or_else(|| {
            "dataDir has snapshots, so logs must exist; mount or move the logs, or create the \
             directory to start without them"
                .to_owned()
        });
        return Err(refusal("find", log.dir, why));
    }
    Ok(())
}

/// Explains why a `version-2` directory cannot be found, if the file system shows a cause.
pub fn missing_dir_cause(dir: &Path) -> Option<String> {
    if let Err(error) = nearest_dir(dir) {
        return Some(error.to_string());
    }

    let parent = dir.parent()?;
    if parent.ends_with(VERSION_DIR) && parent.is_dir() {
        return Some(format!("remove {VERSION_DIR} from the end of the configured path"));
    }
    let stray = Contents::read(parent).ok()?.files;
    if stray.is_empty() {
        return None;
    }
    let patterns = patterns(stray.iter());
    Some(format!("{} has {patterns}; create the directory, and move them there", parent.display()))
}

fn require_files_in_place(data: &Contents, log: &Contents) -> Result<(), DiskError> {
    let stray_logs = data.belonging_in(StorageDir::Log);
    let stray_snapshots = log.belonging_in(StorageDir::Data);
    if stray_logs.is_empty() && stray_snapshots.is_empty() {
        return Ok(());
    }

    if is_same_file(data.dir, log.dir) {
        let why =
            "dataLogDir is another name for dataDir; remove dataLogDir from the configuration";
        return Err(refusal("use", log.dir, why.to_owned()));
    }
    let has_file_in_place = !data.belonging_in(StorageDir::Data).is_empty()
        || !log.belonging_in(StorageDir::Log).is_empty();
    if !has_file_in_place && let Some(file) = stray_snapshots.last() {
        let why = format!(
            "it has {file}, so dataDir and dataLogDir seem to be swapped; exchange their values"
        );
        return Err(refusal("use", log.dir, why));
    }

    if let Some(file) = stray_logs.last() {
        let mut why = format!(
            "dataDir has transaction logs, such as {file}, which belong in dataLogDir; {}",
            move_advice(data, log, StorageDir::Log)
        );
        if log.files.is_empty() {
            why += ", or remove dataLogDir from the configuration";
        }
        return Err(refusal("use", data.dir, why));
    }
    let why = format!(
        "dataLogDir has files that belong in dataDir; {}",
        move_advice(log, data, StorageDir::Data)
    );
    Err(refusal("use", log.dir, why))
}

/// Says how to move the files of `from` that belong in `folder`, without overwriting any in `to`.
fn move_advice(from: &Contents, to: &Contents, folder: StorageDir) -> String {
    let destination = to.dir.display();
    if let Some(file) = from.belonging_in(folder).into_iter().find(|it| to.files.contains(it)) {
        return format!(
            "{destination} also has a {file}; with the server stopped, move the outdated one of \
             each such pair out of both directories"
        );
    }

    // A `durableZxid` that stays behind is ignored, but protects the logs if it moves with them.
    let moved = from.files.iter().filter(|it| it.folder == folder && !to.files.contains(it));
    let creation = if is_known_to_exist(to.dir) { "" } else { "a new directory " };
    format!("with the server stopped, move {} to {creation}{destination}", patterns(moved))
}

/// Lists files as shell patterns, such as `currentEpoch, snapshot.*`.
fn patterns<'a>(files: impl Iterator<Item = &'a FileId>) -> String {
    let pattern = |file: &'a FileId| match (file.log_start(), file.snapshot_end()) {
        (Some(_), _) => "log.*",
        (_, Some(_)) => "snapshot.*",
        (None, None) => file.name.as_str(),
    };
    let distinct: BTreeSet<&str> = files.map(pattern).collect();
    Vec::from_iter(distinct).join(", ")
}

fn refusal(operation: &'static str, dir: &Path, why: String) -> DiskError {
    disk_error(operation, dir.to_owned())(io::Error::other(why))
}

impl<'a> Contents<'a> {
    /// Lists the data files, each with the directory that it belongs in. A missing `dir` has none.
    fn read(dir: &'a Path) -> Result<Contents<'a>, DiskError> {
        nearest_dir(dir).map_err(disk_error("use", dir.to_owned()))?;
        let entries = match fs::read_dir(dir) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Ok(Contents { dir, files: Vec::new() });
            }
            entries => entries.map_err(disk_error("read", dir.to_owned()))?,
        };

        let names = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
        let files = names.map(|name| FileId { folder: StorageDir::for_file_name(&name), name });
        let mut files: Vec<FileId> = files.filter(FileId::is_data_file).collect();
        files.sort();
        Ok(Contents { dir, files })
    }

    /// Returns the files that recovery accepts only in `folder`.
    fn belonging_in(&self, folder: StorageDir) -> Vec<&FileId> {
        self.files
            .iter()
            .filter(|file| file.folder == folder && file.name != DURABLE_ZXID)
            .collect()
    }
}
