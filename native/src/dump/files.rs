//! Prints and verifies transaction logs, snapshots and data directories.

use std::fs;
use std::io::ErrorKind;

use bytes::Bytes;
use serde_json::{Value, json};
use zablab_core::storage::past::{logs, snapshots};
use zablab_core::storage::snapshot::{self, Snapshot};
use zablab_core::storage::txnlog::{Corrupt, HEADER_LEN, Next, Record, Scan, ScanError};
use zablab_core::storage::{FileId, ReadError, Verified};
use zablab_core::types::Zxid;
use zablab_core::wire::txn;

use super::Kind;
use super::describe::{header_json, header_text, txn_json, txn_text, znode_json, znode_lines};
use super::sheet::Sheet;
use crate::config_file;
use crate::data_dir::DataDir;
use crate::failure::Failure;
use crate::preflight::{Purpose, check};
use crate::storage::{Disk, inspect_live, replaced_summary};

/// Dumps a data directory. Without `print_contents`, only verifies the files and checks that a
/// server would start on them.
pub fn dir(dir: &DataDir, whole: bool, sheet: &mut Sheet) -> Result<(), Failure> {
    let disk = dir.disk();
    let files = disk.list().map_err(Failure::data)?;
    for (_, file) in snapshots(&files) {
        self::file(&disk, &file, Kind::Snapshot, false, sheet)?;
    }
    let mut previous: Option<Zxid> = None;
    for (first, file) in logs(&files) {
        // `check_startup` determines whether the server needs the missing transactions.
        if let Some(last) = previous.filter(|last| !whole && first > *last && !first.follows(*last))
        {
            let note = format!("no log has the transactions between {last} and {first}");
            sheet.put(|| note.clone(), || json!({ "note": note }))?;
        }
        previous = match log(&disk, &file, whole, sheet) {
            Err(_) if is_removed(&disk, &file) => note_removed(&file, sheet).map(|()| None)?,
            summary => summary?.last(),
        };
    }
    if let Some(note) = replaced_summary(&disk, &files).filter(|_| !whole) {
        sheet.put(|| note.clone(), || json!({ "note": note }))?;
    }
    if whole { Ok(()) } else { start(dir, sheet) }
}

/// Returns whether a listed file has since been removed, for example by a running server's purge.
fn is_removed(disk: &Disk, file: &FileId) -> bool {
    disk.path(file).symlink_metadata().is_err_and(|error| error.kind() == ErrorKind::NotFound)
}

fn note_removed(file: &FileId, sheet: &mut Sheet) -> Result<(), Failure> {
    let note = format!("{file} was removed after the directory was listed");
    sheet.put(|| note.clone(), || json!({ "note": note }))
}

/// Reports whether a server would start on the directory, by running the same recovery.
pub fn start(dir: &DataDir, sheet: &mut Sheet) -> Result<(), Failure> {
    let name = dir.data.display().to_string();
    let config = dir.config.as_deref().and_then(|path| config_file::load(path).ok());
    let standalone = config.is_some_and(|config| config.membership.ensemble.is_none());
    let (recovered, warnings) = match inspect_live(&dir.disk(), dir.files, standalone) {
        Ok(Verified { recovery, warnings, .. }) => (recovery.recovered, warnings),
        Err(error) => {
            return sheet.damage(&name, None, &format_args!("the server cannot start: {error}"));
        }
    };
    for note in &recovered.notes {
        sheet.put(|| format!("{name}: recovery note: {note}"), || json!({ "note": note }))?;
    }
    for warning in &warnings {
        sheet.damage(&name, None, warning)?;
    }
    if let Some(Err(failure)) = dir.config.as_ref().map(|path| check(path, Purpose::Report)) {
        let message =
            format!("the data is usable, but the server would not start: {}", failure.message);
        return Err(Failure { message, ..failure });
    }
    let (last, epochs) = (recovered.database.last_zxid, recovered.epochs);
    let (accepted, current) = (epochs.accepted, epochs.current);
    let verdict = match warnings.is_empty() {
        true => "the server would start",
        false => "transactions may be missing; the server would start",
    };
    let text =
        || format!("{name}: {verdict} at {last}, acceptedEpoch {accepted}, currentEpoch {current}");
    sheet.put(text, || {
        let epochs = json!({ "accepted": accepted.0, "current": current.0 });
        json!({ "dir": name, "starts": true, "zxid": last.to_string(), "epochs": epochs })
    })
}

/// Dumps one file. Without `print_contents`, prints only a summary line.
pub fn file(
    disk: &Disk,
    file: &FileId,
    kind: Kind,
    whole: bool,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    match kind {
        Kind::Log => match log(disk, file, whole, sheet)?.incomplete {
            // Without the rest of the directory, there is no way to tell that this is harmless.
            Some((offset, why)) => sheet.damage(&file.name, Some(offset), &why),
            None => Ok(()),
        },
        Kind::Snapshot => dump_snapshot(disk, file, whole, sheet),
    }
}

fn dump_snapshot(
    disk: &Disk,
    file: &FileId,
    whole: bool,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    let mut reader = disk.reader();
    let Snapshot { state, digest } =
        match snapshot::decode_file(|at, len| reader.read(file, at, len)) {
            Ok(snapshot) => snapshot,
            Err(_) if is_removed(disk, file) => return note_removed(file, sheet),
            Err(error) => return sheet.damage(&file.name, None, &error),
        };
    let (znodes, sessions) = (state.tree.node_count(), state.sessions.len());
    let digest = digest.map(|(zxid, digest)| (zxid.to_string(), format!("{digest:#x}")));
    let summary = || {
        let digest = match &digest {
            Some((zxid, digest)) => format!(", digest {digest} at {zxid}"),
            None => String::new(),
        };
        format!("{file}: {znodes} znodes, {sessions} sessions{digest}")
    };
    sheet.put(summary, || {
        let digest =
            digest.as_ref().map(|(zxid, digest)| json!({ "zxid": zxid, "digest": digest }));
        json!({
            "file": file.name, "kind": "snapshot",
            "zxid": file.snapshot_end().map(|zxid| zxid.to_string()),
            "znodes": znodes, "sessions": sessions, "digest": digest,
        })
    })?;
    if whole { content(&state, sheet) } else { Ok(()) }
}

/// Prints every session and znode in the database.
pub fn content(state: &zablab_core::tree::Database, sheet: &mut Sheet) -> Result<(), Failure> {
    for (session, timeout) in state.sessions.iter() {
        let ephemerals = state.tree.ephemerals_of(*session).count();
        sheet.put(
            || format!("session {session}, timeout {timeout} ms, {ephemerals} ephemerals"),
            || json!({ "session": session.to_string(), "timeout": timeout }),
        )?;
    }
    for (path, znode) in state.tree.walk() {
        let json = || Value::Object(znode_json(&path, znode, state));
        sheet.put_lines(|| znode_lines(&path, znode, state), json)?;
    }
    Ok(())
}

/// A summary of a transaction log.
#[derive(Default)]
struct Summary {
    first: Option<Zxid>,
    last: Zxid,
    count: u64,
    /// The offset at which transactions appear to be missing, and the reason.
    incomplete: Option<(u64, String)>,
}

impl Summary {
    fn last(&self) -> Option<Zxid> {
        self.first.map(|_| self.last)
    }
}

fn log(disk: &Disk, file: &FileId, whole: bool, sheet: &mut Sheet) -> Result<Summary, Failure> {
    let mut summary = Summary::default();
    let Some(mut scan) = open(disk, file, sheet)? else {
        if is_zeroed(disk, file) {
            sheet.damage(&file.name, Some(0), &ZEROED)?;
        } else {
            sheet.put(
                || format!("{file}: empty"),
                || json!({ "file": file.name, "kind": "log", "count": 0 }),
            )?;
        }
        return Ok(summary);
    };
    let end = loop {
        match scan.next_record() {
            Ok(Next::Record(record)) => {
                let (zxid, before) = (record.zxid, summary.last());
                if let Some(last) = before.filter(|last| zxid > *last && !zxid.follows(*last)) {
                    let why = format!("{zxid} does not follow {last}");
                    summary.incomplete.get_or_insert((record.offset, why));
                }
                summary.first.get_or_insert(zxid);
                summary.last = summary.last.max(zxid);
                summary.count += 1;
                self::record(file, &record, whole, sheet)?;
            }
            Ok(Next::End) => break scan.offset(),
            Ok(Next::Torn(damage)) => {
                let end = scan.offset();
                // A crash during a write leaves such a record, and recovery truncates it.
                let torn = format!("the last record is incomplete: {damage}");
                sheet.put(
                    || format!("{file}, byte {end}: {torn}"),
                    || json!({ "file": file.name, "offset": end, "torn": damage.to_string() }),
                )?;
                if !damage.is_zero_fill() {
                    summary.incomplete.get_or_insert((end, TRUNCATED.into()));
                }
                break end;
            }
            Err(ScanError::Read(error)) => return Err(unreadable(disk, file, &error)),
            Err(ScanError::Corrupt(Corrupt { offset, damage })) => {
                // A running server may have been writing the record while it was read.
                let mut again = Scan::behind_header(parts(disk, file));
                again.go_to(offset);
                if let Ok(Next::Record(_)) = again.next_record() {
                    again.go_to(offset);
                    scan = again;
                    continue;
                }
                sheet.damage(&file.name, Some(offset), &damage)?;
                if !scan.pass_damage().map_err(|error| unreadable(disk, file, &error))? {
                    break offset;
                }
            }
        }
    };
    if whole {
        return Ok(summary);
    }
    let Summary { first, last, count, .. } = summary;
    let length = fs::metadata(disk.path(file)).map_or(end, |found| found.len());
    let text = || match first {
        Some(first) => {
            format!("{file}: {count} transactions, {first} to {last}, in {end} of {length} bytes")
        }
        None => format!("{file}: no transactions"),
    };
    sheet.put(text, || {
        json!({
            "file": file.name, "kind": "log", "count": count, "end": end, "length": length,
            "first": first.map(|first| first.to_string()),
            "last": first.map(|_| last.to_string()),
        })
    })?;
    Ok(summary)
}

/// The error message for a log for which [`is_zeroed`] is true.
pub const ZEROED: &str = "the log contains only zeros";
/// The error message for a log whose last record is corrupt in a way that an interrupted write
/// cannot explain.
pub const TRUNCATED: &str = "the file may have been truncated or changed";

/// Returns whether a log without a header is too long to be the result of an interrupted creation.
pub fn is_zeroed(disk: &Disk, file: &FileId) -> bool {
    // A running server may have written the header since it was read.
    fs::metadata(disk.path(file)).is_ok_and(|found| found.len() > HEADER_LEN)
        && !matches!(Scan::open(parts(disk, file)), Ok(Some(_)))
}

/// A function that reads a byte range of a file.
pub type Parts<'a> = Box<dyn FnMut(u64, usize) -> Result<Bytes, ReadError> + 'a>;

fn parts<'a>(disk: &'a Disk, file: &'a FileId) -> Parts<'a> {
    let mut reader = disk.reader();
    Box::new(move |at, len| reader.read(file, at, len))
}

/// Opens a log for scanning, skipping a corrupt header. Returns `None` if the log has no records.
pub fn open<'a>(
    disk: &'a Disk,
    file: &'a FileId,
    sheet: &mut Sheet,
) -> Result<Option<Scan<Parts<'a>>>, Failure> {
    match Scan::open(parts(disk, file)) {
        Ok(scan) => Ok(scan),
        Err(ScanError::Read(error)) => Err(unreadable(disk, file, &error)),
        Err(ScanError::Corrupt(Corrupt { offset, damage })) => {
            sheet.damage(&file.name, Some(offset), &damage)?;
            Ok(Some(Scan::behind_header(parts(disk, file))))
        }
    }
}

fn record(file: &FileId, record: &Record, whole: bool, sheet: &mut Sheet) -> Result<(), Failure> {
    match txn::decode(record.txn.clone()) {
        Err(error) => {
            let why = format!("record {}: {error}", record.zxid);
            sheet.damage(&file.name, Some(record.offset), &why)
        }
        Ok(_) if !whole => Ok(()),
        Ok(decoded) => sheet.put(
            || format!("{} {}", header_text(&decoded), txn_text(&decoded.txn)),
            || {
                let mut object = header_json(&decoded);
                object.insert("file".into(), json!(file.name));
                object.insert("offset".into(), json!(record.offset));
                object.extend(txn_json(&decoded.txn));
                let digest = decoded.digest.map(|digest| format!("{digest:#x}"));
                object.insert("digest".into(), json!(digest));
                Value::Object(object)
            },
        ),
    }
}

/// Creates the error for a file that cannot be read.
pub fn unreadable(disk: &Disk, file: &FileId, error: &ReadError) -> Failure {
    Failure::data(format!("{}: {error}", disk.path(file).display()))
}
