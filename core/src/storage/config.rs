//! Plans the file operations that persist a configuration change.
//!
//! The new dynamic file is written before `zoo.cfg` references it, and the proposed file is removed
//! last. A server that restarts in between sees both configurations and requires a quorum of each.
//! Source: ZooKeeper's `setLastSeenQuorumVerifier` and `setQuorumVerifier`. Unlike in ZooKeeper,
//! directories are synced and a failed write stops the server.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use bytes::Bytes;

use super::ops::FileOp;
use super::read::{ReadFile, read_to_end};
use super::{ActiveConfig, FileId, StorageDir};
use crate::config::{Ensemble, dynamic};

/// Plans the replacement or removal of the proposed configuration file.
pub(super) fn next_config_ops(
    next: Option<&Ensemble>,
    read: &mut ReadFile<'_>,
    ops: &mut Vec<FileOp>,
) {
    match next {
        Some(next) => {
            let text = dynamic::text(next, true);
            replace(dynamic::NEXT_SUFFIX, Bytes::from(text), ops);
        }
        None => remove_next(read, ops),
    }
}

/// Plans the activation of a configuration: writes its file, points `zoo.cfg` to it, and removes
/// the proposed file.
///
/// # Errors
/// Fails if `zoo.cfg` cannot be read or parsed.
pub(super) fn activate_config_ops(
    config: &ActiveConfig,
    read: &mut ReadFile<'_>,
    ops: &mut Vec<FileOp>,
) -> Result<(), String> {
    let unreadable = |why: &dyn ToString| why.to_string();
    let before = read_to_end(&FileId::config(""), read).map_err(|error| unreadable(&error))?;
    let ActiveConfig { ensemble, me, file } = config;
    let suffix = dynamic::suffix(ensemble.version);
    let path = alloc::format!("{file}{suffix}");
    let after = dynamic::rewrite_static_config(&before, &path, *me, ensemble);
    let after = after.map_err(|error| unreadable(&error))?;
    replace(&suffix, Bytes::from(dynamic::text(ensemble, false)), ops);
    replace("", Bytes::from(after), ops);
    remove_next(read, ops);
    Ok(())
}

fn replace(suffix: &str, content: Bytes, ops: &mut Vec<FileOp>) {
    let tmp = FileId::config(&alloc::format!("{suffix}.tmp"));
    ops.push(FileOp::Create(tmp.clone()));
    ops.push(FileOp::WriteAt(tmp.clone(), 0, content));
    ops.push(FileOp::Sync(tmp.clone()));
    ops.push(FileOp::Rename(tmp, FileId::config(suffix).name));
    ops.push(FileOp::SyncFolder(StorageDir::Config));
}

fn remove_next(read: &mut ReadFile<'_>, ops: &mut Vec<FileOp>) {
    let next = FileId::config(dynamic::NEXT_SUFFIX);
    if read(&next, 0, 1).is_ok() {
        ops.push(FileOp::Remove(next));
        ops.push(FileOp::SyncFolder(StorageDir::Config));
    }
}
