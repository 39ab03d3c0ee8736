//! Finds the proposed configuration, `zoo.cfg.dynamic.next`, next to any name of `zoo.cfg`.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use tracing::info;
use zablab_core::config::{Ensemble, Membership, dynamic};
use zablab_core::types::{Epoch, Zxid};

use super::{config_error, links, read_optional, replace_file, with_suffix};
use crate::common::failure::Failure;
use crate::common::file_system::may_exist;

/// The suffix of a proposed file that has been taken over.
const MOVED_SUFFIX: &str = ".moved";

/// Returns the latest proposed configuration next to any of `names`.
pub(super) fn read(names: &[PathBuf]) -> Result<Option<Ensemble>, Failure> {
    let mut found = Vec::new();
    for name in names {
        let path = with_suffix(name, dynamic::NEXT_SUFFIX);
        if let Some(text) = read_optional(&path)? {
            let proposed = Ensemble::parse_received(&text);
            found.push(proposed.map_err(|error| config_error(&path, error))?);
        }
    }
    Ok(found.into_iter().max_by_key(|proposed| proposed.version))
}

/// Moves the proposed configuration to the one place in which the server updates and removes it.
/// Anywhere else, it would be read again after a leader has discarded it. `current_epoch` is the
/// server's recovered `currentEpoch`.
///
/// # Errors
/// Fails if a file cannot be written or renamed.
pub fn take_over(
    path: &Path,
    membership: &mut Membership,
    current_epoch: Epoch,
) -> Result<(), Failure> {
    if membership.ensemble.is_none() {
        return Ok(());
    }
    let own = &PathBuf::from(&membership.file);
    let names = links::chain(path).map_err(|error| config_error(path, error))?;
    let others = names.iter().filter(|name| *name != own);
    let others = others.map(|name| with_suffix(name, dynamic::NEXT_SUFFIX));
    let others: Vec<PathBuf> = others.filter(|other| may_exist(other)).collect();
    if others.is_empty() {
        return Ok(());
    }

    // An earlier release lost sight of its file at a restart, so it did not remove that file when
    // the leader of a later epoch discarded the proposal.
    if membership.next.as_ref().is_some_and(|next| Zxid(next.version).epoch() < current_epoch) {
        let active_version = membership.ensemble.as_ref().map_or(0, |active| active.version);
        let own_proposal = read(std::slice::from_ref(own))?;
        membership.next = own_proposal.filter(|next| next.version > active_version);
    }

    // The copy must be durable before the original is renamed.
    if let Some(next) = &membership.next {
        let copy = with_suffix(own, dynamic::NEXT_SUFFIX);
        let written = replace_file(&copy, dynamic::text(next, true).as_bytes(), own);
        written.and_then(|()| sync_parent(&copy)).map_err(|error| config_error(&copy, error))?;
        info!("the proposed configuration is now in {}", copy.display());
    }

    for other in others {
        let moved = with_suffix(&other, MOVED_SUFFIX);
        // Without a pending configuration, the file is outdated, and is ignored if it remains.
        if let Err(error) = fs::rename(&other, moved).and_then(|()| sync_parent(&other))
            && membership.next.is_some()
        {
            let remedy = format!("it has been copied next to {}, so remove it", own.display());
            return Err(config_error(&other, format!("cannot rename the file: {error}; {remedy}")));
        }
    }
    Ok(())
}

fn sync_parent(file: &Path) -> io::Result<()> {
    File::open(file.parent().unwrap_or(file))?.sync_all()
}
