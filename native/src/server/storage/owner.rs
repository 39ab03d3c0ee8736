//! Creates files that other users cannot read. If root creates them, they go to the owner of the
//! data, so that the server's user can open them.

use std::fs::{self, File, OpenOptions};
use std::io;
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, fchown};
use std::path::Path;

use crate::common::file_system::sync_dir;

/// The mode of a file with data, before the umask. The group may read it, for backups.
pub const DATA_FILE_MODE: u32 = 0o640;
/// The usual mode, before the umask.
const PUBLIC_FILE_MODE: u32 = 0o666;

/// If root owns `created`, gives it the owner and group of `model`.
pub fn copy_owner(created: &File, model: &Path) {
    let (Ok(created_as), Ok(model)) = (created.metadata(), fs::metadata(model)) else { return };
    if created_as.uid() == 0 && model.uid() != 0 {
        // Root may lack the capability, as in a container. The file is still usable for root.
        let _ = fchown(created, Some(model.uid()), Some(model.gid()));
    }
}

/// Creates a file that belongs to the owner of its directory. Fails if the name exists, even as a
/// dangling link.
///
/// # Errors
/// Fails if the file exists or cannot be created.
pub fn create_new(path: &Path) -> io::Result<File> {
    create_with_mode(path, DATA_FILE_MODE)
}

/// Like [`create_new`], for a file without data that the tools of other users read.
///
/// # Errors
/// Fails if the file exists or cannot be created.
pub fn create_public(path: &Path) -> io::Result<File> {
    create_with_mode(path, PUBLIC_FILE_MODE)
}

fn create_with_mode(path: &Path, mode: u32) -> io::Result<File> {
    let created =
        OpenOptions::new().read(true).write(true).create_new(true).mode(mode).open(path)?;
    copy_owner(&created, parent(path));
    Ok(created)
}

/// Creates a directory and its missing ancestors durably. Each belongs to the owner of its parent.
///
/// # Errors
/// Fails if a directory cannot be created or synced.
pub fn create_dirs(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        return Ok(());
    }
    let parent = parent(path);
    if parent != path {
        create_dirs(parent)?;
    }
    match fs::create_dir(path) {
        Ok(()) => copy_owner(&File::open(path)?, parent),
        // Another process created the directory concurrently.
        Err(_) if path.is_dir() => {}
        Err(error) => return Err(error),
    }
    match File::open(parent) {
        // A directory can be writable without being readable.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        opened => sync_dir(&opened?, parent),
    }
}

fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}
