//! A copy without what is damaged, on which a server starts. Nothing is written to the original.
//!
//! It holds the newest whole snapshot and every transaction behind it up to the first that is lost:
//! a history with a hole in it would be another one. What is left out is told.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use serde_json::json;
use zablab_core::storage::epoch::{self, ACCEPTED_EPOCH, CURRENT_EPOCH};
use zablab_core::storage::past::{Counts, Past, final_name, logs, snapshots};
use zablab_core::storage::txnlog::{
    Corrupt, HEADER_LEN, Next, Record, ScanError, encode_header, encode_record,
};
use zablab_core::storage::{FileId, FileOp, Folder};
use zablab_core::types::{Epoch, Zxid};
use zablab_core::wire::txn;

use super::Kind;
use super::files::{open, start, unreadable};
use super::sheet::Sheet;
use crate::data_dir::DataDir;
use crate::failure::Failure;
use crate::storage::Disk;

/// More than the longest epoch file: a number, and a configuration of as many servers as may be.
const EPOCH_FILE_MAX: usize = 1 << 20;

/// Copies a data directory. With `keeps_changed` it also takes transactions that can be read though
/// their checksums are wrong.
pub fn dir(
    dir: &DataDir,
    folder: &Path,
    keeps_changed: bool,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    sheet.tolerate();
    let copy = new_folder(folder, &[&dir.data, &dir.logs])?;
    let copy = DataDir { data: copy.clone(), logs: copy, config: None, ..dir.clone() };
    let disk = dir.disk();
    let files = disk.list().map_err(Failure::data)?;
    let counts = Counts::of(&files);
    let (zxid, snapshot) = base(&disk, &files, &counts, sheet)?;
    let target = Disk::new(&copy.data, &copy.logs).map_err(Failure::data)?;
    let named =
        target.path(&FileId { folder: Folder::Data, name: final_name(&snapshot.name).into() });
    let copied =
        fs::copy(disk.path(&snapshot), &named).and_then(|_| File::open(&named)?.sync_all());
    copied.map_err(|error| Failure::data(format!("{}: {error}", named.display())))?;
    let mut history = History::new(target, Some(zxid), keeps_changed);
    if !matches!(counts, Counts::Snapshot(..)) {
        let logs = logs(&files);
        let from = logs.iter().rposition(|(first, _)| first.0 <= zxid.0.saturating_add(1));
        for (_, file) in &logs[from.unwrap_or(0)..] {
            history.copy(&disk, file, counts.limit(), sheet)?;
        }
    }
    history.tell(sheet)?;
    let greatest = logs(&files).last().map_or(zxid, |(first, _)| zxid.max(*first));
    let last = history.last.max(history.lost_last).max(greatest);
    epochs(&disk, &mut history.disk, &files, last.epoch(), sheet)?;
    let myid = dir.data.join("myid");
    if myid.exists() {
        let copied = fs::copy(&myid, copy.data.join("myid"));
        copied.map_err(|error| Failure::data(format!("{}: {error}", myid.display())))?;
    }
    sheet.judge();
    let target = copy.disk();
    let files = target.list().map_err(Failure::data)?;
    start(&copy, &target, &files, sheet)
}

/// Copies one log.
pub fn file(
    (disk, file, kind): (&Disk, &FileId, Kind),
    folder: &Path,
    keeps_changed: bool,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    if kind == Kind::Snapshot {
        let why = "a snapshot cannot be repaired; name its data directory, whose older ones and \
                   logs may hold the same";
        return Err(Failure::config(format!("{file}: {why}")));
    }
    sheet.tolerate();
    let source = disk.path(file);
    let copy = new_folder(folder, &[source.parent().unwrap_or(Path::new("."))])?;
    fs::create_dir_all(&copy).map_err(Failure::data)?;
    let mut history = History::new(Disk::of_folder(&copy), None, keeps_changed);
    history.copy(disk, file, Zxid(u64::MAX), sheet)?;
    history.tell(sheet)
}

/// Where the copy goes: a folder that is new, or empty, and not within what is read.
fn new_folder(folder: &Path, sources: &[&Path]) -> Result<PathBuf, Failure> {
    let refused = |why| Err(Failure::config(format!("{}: {why}", folder.display())));
    if fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some()) || folder.is_file() {
        return refused("the copy needs a folder that is new or empty");
    }
    let folder = std::path::absolute(folder).map_err(Failure::config)?;
    let existing = folder.ancestors().find_map(|folder| folder.canonicalize().ok());
    let is_within = |source: &&Path| {
        let source = source.canonicalize().ok();
        source.zip(existing.as_ref()).is_some_and(|(source, folder)| folder.starts_with(source))
    };
    if sources.iter().any(is_within) {
        return refused("the copy must not be within the original");
    }
    Ok(folder)
}

/// The newest snapshot that is whole.
fn base(
    disk: &Disk,
    files: &[FileId],
    counts: &Counts,
    sheet: &mut Sheet,
) -> Result<(Zxid, FileId), Failure> {
    let candidates = match counts {
        Counts::Snapshot(zxid, file) => vec![(*zxid, file.clone())],
        Counts::All | Counts::Through(_) => snapshots(files),
    };
    let mut reader = disk.reader();
    let mut read = |file: &FileId, at, len| reader.read(file, at, len);
    let within = candidates.into_iter().rev().filter(|(zxid, _)| *zxid <= counts.limit());
    for (zxid, file) in within {
        match Past::of_snapshot(zxid, &file, &mut read) {
            Ok(_) => return Ok((zxid, file)),
            Err(error) => sheet.damage(&file.name, None, &format_args!("left out: {error}"))?,
        }
    }
    Err(Failure::general("no snapshot is whole, so there is nothing to begin a copy with"))
}

/// The transactions of the copy.
struct History {
    disk: Disk,
    /// The log that is written, and its length.
    log: Option<(FileId, u64)>,
    last: Zxid,
    /// Whether the first one may be any.
    begins: bool,
    keeps_changed: bool,
    /// Those that could not be taken over: how many, and the last one.
    lost: u64,
    lost_last: Zxid,
    /// Where the first of them is, and why it is none for the copy.
    hole: Option<(FileId, u64, String)>,
}

impl History {
    /// One that goes on behind this transaction, or begins anywhere.
    fn new(disk: Disk, last: Option<Zxid>, keeps_changed: bool) -> History {
        History {
            disk,
            log: None,
            last: last.unwrap_or(Zxid::ZERO),
            begins: last.is_none(),
            keeps_changed,
            lost: 0,
            lost_last: Zxid::ZERO,
            hole: None,
        }
    }

    /// Takes over what follows from one log.
    fn copy(
        &mut self,
        source: &Disk,
        file: &FileId,
        through: Zxid,
        sheet: &mut Sheet,
    ) -> Result<(), Failure> {
        let Some(mut scan) = open(source, file, sheet)? else { return Ok(()) };
        self.log = None;
        loop {
            match scan.next_record() {
                Ok(Next::Record(record)) if record.zxid > through => break,
                Ok(Next::Record(record)) => self.take(file, &record)?,
                Ok(Next::End | Next::Torn(_)) => break,
                Err(ScanError::Read(error)) => return Err(unreadable(source, file, &error)),
                Err(ScanError::Corrupt(Corrupt { offset, damage })) => {
                    sheet.damage(&file.name, Some(offset), &damage)?;
                    let unreadable = |error| unreadable(source, file, &error);
                    let changed = match self.keeps_changed {
                        true => scan.take_changed().map_err(unreadable)?,
                        false => None,
                    };
                    if let Some(record) = changed {
                        self.take(file, &record)?;
                    } else if !scan.pass_damage().map_err(unreadable)? {
                        break;
                    }
                }
            }
        }
        let Some((log, _)) = self.log.take() else { return Ok(()) };
        self.disk.run([FileOp::Sync(log), FileOp::SyncFolder(Folder::Log)]).map_err(Failure::data)
    }

    fn take(&mut self, file: &FileId, record: &Record) -> Result<(), Failure> {
        if record.zxid <= self.last || record.is_repeated_error(self.last) {
            return Ok(());
        }
        let why = match txn::decode(record.txn.clone()) {
            _ if self.hole.is_some() => None,
            _ if !self.begins && !record.zxid.follows(self.last) => {
                Some(format!("{} does not follow {}", record.zxid, self.last))
            }
            Ok(_) => return self.write(record),
            Err(error) => Some(error.to_string()),
        };
        if let Some(why) = why {
            self.hole = Some((file.clone(), record.offset, why));
        }
        self.lost += 1;
        self.lost_last = record.zxid;
        Ok(())
    }

    fn write(&mut self, record: &Record) -> Result<(), Failure> {
        let mut ops = Vec::new();
        let (log, end) = self.log.take().unwrap_or_else(|| {
            let name = format!("log.{:x}", record.zxid.0);
            let log = FileId { folder: Folder::Log, name };
            ops.push(FileOp::Create(log.clone()));
            ops.push(FileOp::WriteAt(log.clone(), 0, encode_header()));
            (log, HEADER_LEN)
        });
        let framed = encode_record(&record.txn);
        let length = framed.len() as u64;
        ops.push(FileOp::WriteAt(log.clone(), end, framed));
        self.disk.run(ops).map_err(Failure::data)?;
        self.log = Some((log, end + length));
        (self.last, self.begins) = (record.zxid, false);
        Ok(())
    }

    fn tell(&self, sheet: &mut Sheet) -> Result<(), Failure> {
        let last = self.last;
        let Some((file, offset, why)) = &self.hole else {
            return sheet.put(
                || format!("no transaction was left out; the last one is {last}"),
                || json!({ "leftOut": 0, "last": last.to_string() }),
            );
        };
        let (lost, lost_last) = (self.lost, self.lost_last);
        let text = || {
            format!(
                "the copy ends with {last}: {lost} transactions behind it, up to {lost_last}, were \
                 left out ({file}, byte {offset}: {why})"
            )
        };
        sheet.put(text, || {
            json!({
                "leftOut": lost, "last": last.to_string(), "lastLeftOut": lost_last.to_string(),
                "file": file.name, "offset": offset, "why": why,
            })
        })
    }
}

/// Both epoch files. What a damaged one promised is not known, so the copy promises as much as any
/// file tells of.
fn epochs(
    source: &Disk,
    target: &mut Disk,
    files: &[FileId],
    greatest: Epoch,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    let mut reader = source.reader();
    let mut least = Epoch(0);
    for name in [CURRENT_EPOCH, ACCEPTED_EPOCH] {
        let Some(file) = files.iter().find(|file| file.name == name) else { continue };
        // Behind its first line `currentEpoch` has a configuration.
        let bytes = reader.read(file, 0, EPOCH_FILE_MAX);
        let bytes = bytes.map_err(|error| unreadable(source, file, &error))?;
        let known = epoch::decode(&bytes);
        if let Err(error) = &known {
            let why = format!("{error}; the copy has {}", greatest.max(least));
            sheet.damage(name, None, &why)?;
        }
        let epoch = known.as_ref().map_or(greatest, |epoch| *epoch).max(least);
        least = epoch;
        let bytes = if known == Ok(epoch) { bytes } else { epoch::encode(epoch) };
        let ops = [
            FileOp::Create(file.clone()),
            FileOp::WriteAt(file.clone(), 0, bytes),
            FileOp::Sync(file.clone()),
            FileOp::SyncFolder(Folder::Data),
        ];
        target.run(ops).map_err(Failure::data)?;
    }
    Ok(())
}
