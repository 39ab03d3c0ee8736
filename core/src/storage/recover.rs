//! What a start reads from the disk: the newest snapshot, the log behind it, both epochs.
//!
//! Only damage that an interrupted write explains is repaired; everything else is a reason not to
//! start, with file and offset. Not here: the writing (see [`super::files`]).
//! Source: `FileTxnSnapLog.restore`, `QuorumPeer.loadDataBase`. Unlike Java: a torn tail is told
//! from corruption, gaps are refused, a snapshot is needed even if it is empty (ZOOKEEPER-2325).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::Recovered;
use super::epoch::{self, ACCEPTED_EPOCH, CURRENT_EPOCH};
use super::error::RecoverError;
use super::files::Files;
use super::listing::Listing;
use super::names::{FileId, Folder, Kind};
use super::ops::{FileOp, epoch_ops, snapshot_ops};
use super::read::{ReadFile, read_whole};
use super::replay::{Limit, Loaded, Replay, load};
use super::snapshot;
use super::txnlog::{Next, Scan, ScanError};
use crate::config::{FilesConfig, Packing};
use crate::sorted::SortedSet;
use crate::types::{Epoch, Epochs, Zxid};

/// The text of both epoch files of a ZooKeeper without a history, with `db.autocreate=false`.
const NO_EPOCH: &[u8] = b"-1";

/// A start's result.
#[derive(Clone, Debug)]
pub struct Recovery {
    /// What the server begins with.
    pub recovered: Recovered,
    /// The writer for all that follows.
    pub files: Files,
    /// To be run before anything else: a torn tail is cut, an interrupted change finished, and
    /// what was read is synced, so that nothing is built on bytes that only a cache holds.
    pub repairs: Vec<FileOp>,
}

/// The result of [`recover_verified`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Verified {
    /// The state to start with.
    pub recovery: Recovery,
    /// Signs of missing transactions that a crash can also leave. They do not stop the start, but
    /// the operator must see them.
    pub warnings: Vec<String>,
}

/// Reads the disk as a start does. `files` are all files of both folders; those that are not
/// ours are passed over. No background snapshot may be under way.
///
/// # Errors
/// [`RecoverError`]: the server must not start.
pub fn recover(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
) -> Result<Recovery, RecoverError> {
    recover_with(files, read, config, false).map(|verified| verified.recovery)
}

/// As [`recover`], for a real directory, whose files an operator can remove, rename or overwrite.
/// It also refuses misnamed files, and gaps that only digests or file names reveal.
///
/// The driver must sync the header of a new log before it extends the file, because a zeroed
/// header counts as damage here.
///
/// # Errors
/// [`RecoverError`]: the server must not start.
pub fn recover_verified(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
) -> Result<Verified, RecoverError> {
    recover_with(files, read, config, true)
}

fn recover_with(
    files: &[FileId],
    read: &mut ReadFile<'_>,
    config: FilesConfig,
    verify: bool,
) -> Result<Verified, RecoverError> {
    let mut found = Found::sort(files)?;
    let stored_accepted = read_epoch(found.accepted.as_ref(), read)?;
    let stored_current = read_epoch(found.current.as_ref(), read)?;
    let (accepted, current) = (stored_accepted.epoch(), stored_current.epoch());
    let abandoned = match current.zip(accepted).filter(|_| verify && found.marker.is_none()) {
        Some((current, accepted)) => found.take_abandoned(Epochs { accepted, current }, read),
        None => Vec::new(),
    };
    let led_by = found.current.as_ref().and_then(|file| read_whole(file, read).ok());
    let led_by = led_by.map(|text| epoch::led_by(&text)).unwrap_or_default();
    // A pending synchronization has raised acceptedEpoch, and may append records of any epoch.
    let synced_before = current.filter(|_| accepted == current);
    let mut loaded = match found.marker {
        Some(Marker::Truncating(after)) => load(&found.listing, Limit::Exactly(after), None, read)?,
        Some(Marker::Syncing(zxid)) => load(&found.installed(zxid)?, Limit::None, None, read)?,
        None if found.listing.snapshots.is_empty() => {
            found.load_logs(config, stored_current == Stored::NoEpoch, read)?
        }
        None => load(&found.listing, Limit::None, synced_before, read)?,
    };
    let last = loaded.database.last_zxid;
    if verify && found.marker.is_none() {
        check_names(files, &found.listing, &loaded)?;
        if let Some(error) = loaded.objection.take() {
            return Err(error);
        }
    }
    // A snapshot from a leader or a backup needs no log, but a series of snapshots had logs.
    let taken = found.listing.snapshots.iter().filter(|(zxid, _)| zxid.counter() != 0);
    if found.marker.is_none() && found.listing.logs.is_empty() && taken.count() > 1 {
        loaded.warnings.push(format!(
            "there are several snapshots but no log, so any transactions after {last} are \
             missing; check dataLogDir"
        ));
    }
    let epochs = check_epochs(accepted, current, last)?;
    let mut notes = loaded.notes.clone();
    let mut repairs = Vec::new();
    for file in abandoned {
        loaded.warnings.push(format!(
            "{file} is damaged and is set aside: its epoch was not adopted, so it belongs to an \
             interrupted synchronization"
        ));
        let name = file.replaced_name(last);
        repairs.push(FileOp::Rename(file, name));
    }
    found.repair(&loaded, config.packing, &mut repairs);
    // Written even where a missing file means the same: the next change of the history must not
    // make an epoch fall that was shown once.
    for (name, epoch, stored) in [
        (ACCEPTED_EPOCH, epochs.accepted, stored_accepted),
        (CURRENT_EPOCH, epochs.current, stored_current),
    ] {
        if stored == Stored::NoEpoch || epoch != stored.epoch().unwrap_or_default() {
            notes.push(format!("{name} set to {epoch}, the epoch of transaction {last}"));
            // Who leads the later epoch, and by what, was not learned.
            let led_by = if name == CURRENT_EPOCH { &led_by[..] } else { &[] };
            epoch_ops(name, epoch::encode_led(epoch, led_by), &mut repairs);
        }
    }
    let oldest = found.listing.snapshots.first().map_or(Zxid::ZERO, |(zxid, _)| *zxid);
    let files = Files::new(config, found.listing, epochs, last);
    let recent = loaded.recent.records().iter().cloned().collect();
    let recovered = Recovered { database: loaded.database, epochs, led_by, recent, oldest, notes };
    Ok(Verified { recovery: Recovery { recovered, files, repairs }, warnings: loaded.warnings })
}

/// Refuses a file that the replay ignored although it may hold newer transactions.
fn check_names(files: &[FileId], listing: &Listing, loaded: &Loaded) -> Result<(), RecoverError> {
    let oldest_read = loaded.used.iter().find_map(FileId::log_start).unwrap_or(Zxid::ZERO);
    let logs_at = |zxid: Zxid| listing.logs.iter().filter(move |(first, _)| *first == zxid);
    for file in files {
        let why = match (file.log_start(), file.without_suffix()) {
            (Some(first), _) if first >= oldest_read => logs_at(first)
                .find(|(_, other)| other != file)
                .map(|(_, other)| format!("has the same zxid in its name as {other}")),
            (_, Some(Kind::Log(first))) if first >= oldest_read => {
                logs_at(first).next().is_none().then(|| "is a log with an unknown suffix".into())
            }
            (_, Some(Kind::Snapshot(zxid))) if !file.has_tmp_suffix() => {
                let is_ahead = zxid > loaded.database.last_zxid;
                is_ahead.then(|| "is a snapshot with an unknown suffix".into())
            }
            _ => None,
        };
        if let Some(why) = why {
            return Err(RecoverError::Misnamed { file: file.clone(), why });
        }
    }
    Ok(())
}

/// A change that was interrupted.
#[derive(Clone, Copy)]
enum Marker {
    /// The snapshot of this zxid replaces everything.
    Syncing(Zxid),
    /// Nothing after this transaction stays.
    Truncating(Zxid),
}

/// What the two folders hold.
#[derive(Default)]
struct Found {
    listing: Listing,
    accepted: Option<FileId>,
    current: Option<FileId>,
    marker: Option<Marker>,
    temporary: SortedSet<FileId>,
}

impl Found {
    fn sort(files: &[FileId]) -> Result<Found, RecoverError> {
        let mut found = Found::default();
        for file in files {
            let kind = Kind::of(&file.name);
            if kind != Kind::Other && file.folder != Folder::of(&file.name) {
                return Err(RecoverError::Misplaced { file: file.clone() });
            }
            match kind {
                Kind::Snapshot(zxid) => {
                    found.listing.snapshots.insert((zxid, file.clone()));
                }
                Kind::Log(zxid) => {
                    found.listing.logs.insert((zxid, file.clone()));
                }
                Kind::AcceptedEpoch => found.accepted = Some(file.clone()),
                Kind::CurrentEpoch => found.current = Some(file.clone()),
                Kind::Syncing(zxid) => found.mark(Marker::Syncing(zxid))?,
                Kind::Truncating(zxid) => found.mark(Marker::Truncating(zxid))?,
                Kind::Temporary => {
                    found.temporary.insert(file.clone());
                }
                Kind::Other => {}
            }
        }
        Ok(found)
    }

    fn mark(&mut self, marker: Marker) -> Result<(), RecoverError> {
        if let Some(first) = self.marker.replace(marker) {
            let (first, second) = (first.file(), marker.file());
            return Err(RecoverError::TwoMarkers { first, second });
        }
        Ok(())
    }

    /// Takes the damaged snapshots of an epoch that was accepted but not adopted out of the
    /// listing. After a TRUNC, ZooKeeper writes the leader's transactions only to a snapshot, under
    /// its final name, and acknowledges them after it has raised `currentEpoch`.
    fn take_abandoned(&mut self, epochs: Epochs, read: &mut ReadFile<'_>) -> Vec<FileId> {
        let is_pending =
            |zxid: &Zxid| epochs.current < zxid.epoch() && zxid.epoch() <= epochs.accepted;
        // The oldest one stays, because without it there is nothing to start from.
        let pending = self.listing.snapshots.iter().skip(1).filter(|(zxid, _)| is_pending(zxid));
        let mut damaged: Vec<_> = pending.map(|(_, file)| file.clone()).collect();
        damaged.retain(|file| snapshot::decode_file(|at, len| read(file, at, len)).is_err());
        self.listing.snapshots.retain(|(_, file)| !damaged.contains(file));
        damaged
    }

    /// What an interrupted installation leaves in the end: its snapshot alone, under whichever
    /// of its names it has.
    fn installed(&self, zxid: Zxid) -> Result<Listing, RecoverError> {
        let tmp = self.unfinished(zxid).map(|(tmp, _)| tmp);
        let named = || self.listing.snapshots.iter().find(|(end, _)| *end == zxid);
        let file = tmp.or_else(|| named().map(|(_, file)| file.clone()));
        let file = file.ok_or(RecoverError::NotInstalled { marker: FileId::syncing(zxid) })?;
        Ok(Listing { snapshots: SortedSet::from([(zxid, file)]), logs: SortedSet::new() })
    }

    /// A snapshot that has not got its name yet, and how it is packed.
    fn unfinished(&self, zxid: Zxid) -> Option<(FileId, Option<Packing>)> {
        let packings = [None, Some(Packing::Gzip), Some(Packing::Snappy)].into_iter();
        let mut files = packings.map(|packing| (FileId::snapshot_tmp(zxid, packing), packing));
        files.find(|(tmp, _)| self.temporary.contains(tmp))
    }

    /// Without a snapshot: the first start, where nothing is there, or only what an interrupted
    /// first start left; or logs that hold everything, if they are said to. With
    /// `never_synced`, `currentEpoch` itself says that the epoch files stand for no history.
    fn load_logs(
        &self,
        config: FilesConfig,
        never_synced: bool,
        read: &mut ReadFile<'_>,
    ) -> Result<Loaded, RecoverError> {
        let mut holding = None;
        for (_, file) in &self.listing.logs {
            let failed = |error| RecoverError::of_log(file, error);
            let scan = Scan::open(|at, len| read(file, at, len)).map_err(failed)?;
            match scan.map(|mut scan| scan.next_record()) {
                None | Some(Ok(Next::End | Next::Torn(_))) => {}
                Some(Err(ScanError::Read(error))) => return Err(failed(error.into())),
                Some(Ok(Next::Record(_)) | Err(ScanError::Corrupt(_))) => {
                    holding = Some(file);
                    break;
                }
            }
        }
        let epoch = self.accepted.as_ref().or(self.current.as_ref());
        let found = holding.or(epoch.filter(|_| !never_synced));
        if let Some(file) = found.filter(|_| !config.trusts_logs) {
            return Err(RecoverError::NoSnapshot { file: file.clone() });
        }
        let mut replay = Replay::from_nothing(match holding {
            Some(_) => "there is no snapshot: all of the history is read from the logs",
            None => "the disk is empty: a new history begins",
        });
        replay.logs(&self.listing, read)?;
        replay.end()
    }

    /// Adds to `ops` what brings the disk in order; each of it may be interrupted and done again.
    fn repair(&mut self, loaded: &Loaded, packing: Option<Packing>, ops: &mut Vec<FileOp>) {
        let epochs = self.accepted.iter().chain(self.current.iter());
        ops.extend(loaded.used.iter().chain(epochs).cloned().map(FileOp::Sync));
        ops.push(FileOp::SyncFolder(Folder::Data));
        ops.push(FileOp::SyncFolder(Folder::Log));
        match self.marker {
            Some(Marker::Truncating(after)) => {
                self.listing.finish_truncate(after, &loaded.cuts, ops);
            }
            Some(Marker::Syncing(zxid)) => {
                let unfinished = self.unfinished(zxid);
                let packing = match unfinished {
                    Some((tmp, packing)) => {
                        let name = FileId::snapshot(zxid, packing).name;
                        self.temporary.remove(&tmp);
                        ops.push(FileOp::Rename(tmp, name));
                        packing
                    }
                    None => loaded.used.first().and_then(|file| Packing::of(&file.name)),
                };
                self.listing.finish_install(zxid, FileId::snapshot(zxid, packing), ops);
            }
            None => self.listing.cut(&loaded.cuts, ops),
        }
        if !self.temporary.is_empty() {
            ops.extend(self.temporary.iter().cloned().map(FileOp::Remove));
            ops.push(FileOp::SyncFolder(Folder::Data));
        }
        if self.listing.snapshots.is_empty() {
            // From now on a disk without any snapshot is a broken one.
            let last = loaded.database.last_zxid;
            ops.extend(snapshot_ops(&loaded.database, packing));
            self.listing.snapshots.insert((last, FileId::snapshot(last, packing)));
        }
    }
}

impl Marker {
    fn file(self) -> FileId {
        match self {
            Marker::Syncing(zxid) => FileId::syncing(zxid),
            Marker::Truncating(after) => FileId::truncating(after),
        }
    }
}

/// What an epoch file says.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stored {
    Missing,
    /// See [`NO_EPOCH`]; it counts as 0.
    NoEpoch,
    Epoch(Epoch),
}

impl Stored {
    fn epoch(self) -> Option<Epoch> {
        match self {
            Stored::Missing => None,
            Stored::NoEpoch => Some(Epoch(0)),
            Stored::Epoch(epoch) => Some(epoch),
        }
    }
}

fn read_epoch(file: Option<&FileId>, read: &mut ReadFile<'_>) -> Result<Stored, RecoverError> {
    let Some(file) = file else { return Ok(Stored::Missing) };
    let text = read_whole(file, read);
    let text = text.map_err(|error| RecoverError::Read { file: file.clone(), error })?;
    if text == NO_EPOCH {
        return Ok(Stored::NoEpoch);
    }
    let epoch = epoch::decode(&text);
    epoch.map(Stored::Epoch).map_err(|error| RecoverError::BadEpoch { file: file.clone(), error })
}

/// Both epochs. A file that is missing counts as the last transaction's epoch.
///
/// A history ahead of currentEpoch is what a crash leaves between the transactions of a
/// synchronization and the epoch that claims them; then currentEpoch is raised to the history's.
/// Whoever holds a transaction of an epoch holds that epoch's initial history too, so this claims
/// nothing that is not there; the interrupted NEWLEADER was not acknowledged (ZOOKEEPER-1653,
/// ZOOKEEPER-2354).
fn check_epochs(
    accepted: Option<Epoch>,
    current: Option<Epoch>,
    last: Zxid,
) -> Result<Epochs, RecoverError> {
    let of_last = last.epoch();
    let accepted = accepted.unwrap_or(of_last);
    let current = current.unwrap_or(of_last);
    if current > accepted {
        return Err(RecoverError::EpochOrder { epochs: Epochs { accepted, current } });
    }
    if of_last > accepted {
        return Err(RecoverError::HistoryAhead { last, accepted });
    }
    Ok(Epochs { accepted, current: current.max(of_last) })
}
