//! The file that keeps a server stopped after it has found that its leader lacks its data.
//!
//! A supervisor restarts a server that exits. Without the file, that server could win a later
//! election, and the other history would be lost instead. ZooKeeper ignores the file.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::error::RecoverError;
use super::names::{FileId, StorageDir};
use super::ops::FileOp;
use super::read::{ReadFile, read_to_end};

/// The cause for a file that a power failure has left without its text.
const UNKNOWN_CAUSE: &str = "this server has committed data that its last leader lacks";

/// Returns the cause that the file gives, if it is among `files`.
///
/// # Errors
/// Fails if the file cannot be read.
pub fn read(files: &[FileId], read: &mut ReadFile<'_>) -> Result<Option<String>, RecoverError> {
    let file = FileId::diverged();
    if !files.contains(&file) {
        return Ok(None);
    }

    let bytes = read_to_end(&file, read).map_err(|error| RecoverError::Read { file, error })?;
    let text = String::from_utf8_lossy(&bytes);
    Ok(Some(text.strip_suffix('\n').unwrap_or(UNKNOWN_CAUSE).into()))
}

/// Plans the file, with the one line `cause`.
pub(super) fn write_ops(cause: &str, ops: &mut Vec<FileOp>) {
    ops.push(FileOp::Create(FileId::diverged()));
    ops.push(FileOp::WriteAt(FileId::diverged(), 0, format!("{cause}\n").into()));
    ops.push(FileOp::Sync(FileId::diverged()));
    ops.push(FileOp::SyncFolder(StorageDir::Data));
}
