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
/// the proposed file unless that holds a later configuration.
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

    // This server may have acknowledged the later proposal, and must still know it after a restart.
    if proposed_version(read).is_none_or(|proposed| proposed <= ensemble.version) {
        remove_next(read, ops);
    }
    Ok(())
}

fn proposed_version(read: &mut ReadFile<'_>) -> Option<u64> {
    let bytes = read_to_end(&FileId::config(dynamic::NEXT_SUFFIX), read).ok()?;
    let proposed = Ensemble::parse_received(&String::from_utf8_lossy(&bytes)).ok()?;
    Some(proposed.version)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::ServerId;

    #[test]
    fn activation_keeps_only_a_later_proposal() {
        let version = |version| {
            let ensemble = Ensemble::parse("server.1=a:1:2;3").expect("valid configuration");
            Ensemble { version, ..ensemble }
        };
        let next = FileId::config(dynamic::NEXT_SUFFIX);
        let active = ActiveConfig { ensemble: version(5), me: ServerId(1), file: "zoo.cfg".into() };
        for (proposed, is_removed) in [(4, true), (5, true), (6, false)] {
            let proposal = Bytes::from(dynamic::text(&version(proposed), true));
            let mut read = |file: &FileId, offset: u64, _: usize| {
                let has_content = *file == next && offset == 0;
                Ok(if has_content { proposal.clone() } else { Bytes::new() })
            };
            let mut ops = Vec::new();
            activate_config_ops(&active, &mut read, &mut ops).expect("zoo.cfg is readable");
            let removes = ops.iter().any(|op| matches!(op, FileOp::Remove(file) if *file == next));
            assert_eq!(removes, is_removed, "version {proposed}");
        }
    }
}
