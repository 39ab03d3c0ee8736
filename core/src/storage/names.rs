//! The names of the files in the two folders, and what a name says.
//!
//! Not here: what is in the files. Source: `Util.getZxidFromName`, `AtomicFileOutputStream`.

use alloc::format;
use alloc::string::String;

use super::epoch::{ACCEPTED_EPOCH, CURRENT_EPOCH};
use crate::config::Packing;
use crate::config::dynamic::STATIC_FILE;
use crate::types::Zxid;

/// Begins the name of the marker behind which a snapshot replaces everything.
const SYNCING_PREFIX: &str = "syncing.";
/// Begins the name of the marker behind which the history is cut.
const TRUNCATING_PREFIX: &str = "truncating.";
/// Begins the name of an unfinished snapshot. It does not begin with `snapshot.`, because Java
/// would take such a name for a snapshot whatever it ends in.
const TMP_PREFIX: &str = "tmp.snapshot.";
/// Begins the name of what a snapshot has replaced; its zxid and the old name follow. Neither this
/// server nor Java takes such a file for a part of the history.
const REPLACED_PREFIX: &str = "replaced.";
/// Ends the name of an unfinished epoch file; Java uses the same.
const TMP_SUFFIX: &str = ".tmp";

/// Which folder a file is in: `dataDir` or `dataLogDir`, each with `version-2`, or that of the
/// configuration.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum Folder {
    /// Snapshots, epoch files and markers.
    Data,
    /// Transaction logs.
    Log,
    /// `zoo.cfg` and the files of the dynamic configuration beside it.
    Config,
}

impl Folder {
    /// Where a file of this name belongs. A driver whose two folders are the same one lists it
    /// once and asks here.
    pub fn of(name: &str) -> Folder {
        if name.starts_with("log.") { Folder::Log } else { Folder::Data }
    }
}

/// A file, by folder and name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct FileId {
    /// Its folder.
    pub folder: Folder,
    /// Its name without the folder.
    pub name: String,
}

impl FileId {
    /// The first record of the log that this is, if it is one.
    pub fn log_start(&self) -> Option<Zxid> {
        match Kind::of(&self.name) {
            Kind::Log(zxid) => Some(zxid),
            _ => None,
        }
    }

    /// The last transaction in the snapshot that this is, if it is one.
    pub fn snapshot_end(&self) -> Option<Zxid> {
        match Kind::of(&self.name) {
            Kind::Snapshot(zxid) => Some(zxid),
            _ => None,
        }
    }

    /// Whether recovery reads or removes a file of this name.
    pub fn is_data_file(&self) -> bool {
        Kind::of(&self.name) != Kind::Other
    }

    /// The zxid of the snapshot that replaced this file, if it is a `replaced.*` file.
    pub fn replaced_by(&self) -> Option<Zxid> {
        let (zxid, old_name) = self.name.strip_prefix(REPLACED_PREFIX)?.split_once('.')?;
        parse_hex(zxid).filter(|_| matches!(Kind::of(old_name), Kind::Log(_) | Kind::Snapshot(_)))
    }

    /// What ZooKeeper takes this file for, if it has an unknown suffix such as `log.5.bak`.
    pub(super) fn without_suffix(&self) -> Option<Kind> {
        let (at, _) = self.name.match_indices('.').nth(1)?;
        (!self.is_data_file()).then(|| Kind::of(&self.name[..at]))
    }

    /// Whether ZooKeeper gives this name to a file that it has not finished writing.
    pub(super) fn has_tmp_suffix(&self) -> bool {
        self.name.ends_with(TMP_SUFFIX)
    }

    /// `zoo.cfg`, or a file whose name is that and `suffix`. The driver knows the real name.
    pub fn config(suffix: &str) -> FileId {
        FileId { folder: Folder::Config, name: format!("{STATIC_FILE}{suffix}") }
    }

    fn data(name: impl Into<String>) -> FileId {
        FileId { folder: Folder::Data, name: name.into() }
    }

    /// The snapshot of this zxid.
    pub(super) fn snapshot(zxid: Zxid, packing: Option<Packing>) -> FileId {
        let suffix = packing.map_or("", Packing::suffix);
        FileId::data(format!("snapshot.{:x}{suffix}", zxid.0))
    }

    /// The same while it is being written.
    pub(super) fn snapshot_tmp(zxid: Zxid, packing: Option<Packing>) -> FileId {
        let suffix = packing.map_or("", Packing::suffix);
        FileId::data(format!("{TMP_PREFIX}{:x}{suffix}", zxid.0))
    }

    /// What this file is called once the snapshot of this zxid has replaced it.
    pub(super) fn replaced_name(&self, zxid: Zxid) -> String {
        format!("{REPLACED_PREFIX}{:x}.{}", zxid.0, self.name)
    }

    /// The marker of an installation.
    pub(super) fn syncing(zxid: Zxid) -> FileId {
        FileId::data(format!("{SYNCING_PREFIX}{:x}", zxid.0))
    }

    /// The marker of a cut.
    pub(super) fn truncating(zxid: Zxid) -> FileId {
        FileId::data(format!("{TRUNCATING_PREFIX}{:x}", zxid.0))
    }

    /// An epoch file while it is being written.
    pub(super) fn epoch_tmp(name: &str) -> FileId {
        FileId::data(format!("{name}{TMP_SUFFIX}"))
    }

    /// The log whose first record is this one.
    pub(super) fn log(zxid: Zxid) -> FileId {
        FileId { folder: Folder::Log, name: format!("log.{:x}", zxid.0) }
    }
}

impl core::fmt::Display for FileId {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(&self.name)
    }
}

/// What a name in the two folders means.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    Snapshot(Zxid),
    Log(Zxid),
    AcceptedEpoch,
    CurrentEpoch,
    Syncing(Zxid),
    Truncating(Zxid),
    /// Left over from an interrupted write.
    Temporary,
    /// Not ours.
    Other,
}

impl Kind {
    pub(super) fn of(name: &str) -> Kind {
        if name == ACCEPTED_EPOCH {
            return Kind::AcceptedEpoch;
        }
        if name == CURRENT_EPOCH {
            return Kind::CurrentEpoch;
        }
        let epoch_tmp = name.strip_suffix(TMP_SUFFIX);
        if epoch_tmp.is_some_and(|name| name == ACCEPTED_EPOCH || name == CURRENT_EPOCH) {
            return Kind::Temporary;
        }
        if name.starts_with(TMP_PREFIX) {
            return Kind::Temporary;
        }
        let zxid = |prefix| name.strip_prefix(prefix).and_then(parse_hex);
        if let Some(zxid) = zxid("log.") {
            return Kind::Log(zxid);
        }
        if let Some(zxid) = zxid(SYNCING_PREFIX) {
            return Kind::Syncing(zxid);
        }
        if let Some(zxid) = zxid(TRUNCATING_PREFIX) {
            return Kind::Truncating(zxid);
        }
        let suffix = Packing::of(name).map_or("", Packing::suffix);
        let plain = name.strip_suffix(suffix).unwrap_or(name);
        match plain.strip_prefix("snapshot.").and_then(parse_hex) {
            Some(zxid) => Kind::Snapshot(zxid),
            None => Kind::Other,
        }
    }
}

/// A number as it stands in names: hexadecimal digits only, and not negative as a Java `long`.
/// With `db.autocreate=false` ZooKeeper saves an empty tree as `snapshot.ffffffffffffffff` (-1).
fn parse_hex(digits: &str) -> Option<Zxid> {
    if !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return None;
    }
    i64::from_str_radix(digits, 16).ok().map(Zxid::from_wire)
}
