//! Prints and verifies transaction logs, snapshots and data directories.

use std::fs;
use std::io::ErrorKind;

use bytes::Bytes;
use serde_json::{Value, json};
use zablab_core::storage::history::{logs, snapshots};
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::snapshot::{self, Snapshot};
use zablab_core::storage::txnlog::{
    HEADER_LEN, LogCorruption, LogScanner, Record, ScanError, ScanResult,
};
use zablab_core::storage::{FileId, ReadError};
use zablab_core::types::Zxid;
use zablab_core::wire::txn;

use super::FileKind;
use super::describe::{header_json, header_text, txn_json, txn_text, znode_json, znode_lines};
use super::output::Output;
use crate::common::failure::Failure;
use crate::server::config_file;
use crate::server::preflight::{Purpose, check};
use crate::server::storage::{
    Disk, ignored_data_warnings, inspect_live, replaced_summary, require_no_divergence,
    require_space,
};
use crate::tools::data_dir::DataDir;

/// Dumps a data directory. Without `print_contents`, only verifies the files and checks that a
/// server would start on them.
pub fn dump_dir(dir: &DataDir, print_contents: bool, output: &mut Output) -> Result<(), Failure> {
    let disk = dir.disk();
    let files = disk.list().map_err(Failure::data)?;
    for (_, file) in snapshots(&files) {
        dump_file(&disk, &file, FileKind::Snapshot, false, output)?;
    }

    let mut previous: Option<Zxid> = None;
    for (first, file) in logs(&files) {
        // `check_startup` determines whether the server needs the missing transactions.
        if !print_contents
            && let Some(last) = previous
            && first > last
            && !first.follows(last)
        {
            let note =
                format!("the transactions between {last} and {first} are missing from the logs");
            output.print(|| note.clone(), || json!({ "note": note }))?;
        }
        previous = match dump_log(&disk, &file, print_contents, output) {
            Err(_) if is_removed(&disk, &file) => report_removed(&file, output).map(|()| None)?,
            summary => summary?.last(),
        };
    }

    if print_contents {
        return Ok(());
    }
    if let Some(note) = replaced_summary(&disk, &files) {
        output.print(|| note.clone(), || json!({ "note": note }))?;
    }
    check_startup(dir, output)
}

/// Returns whether a listed file has since been removed, for example by a running server's purge.
fn is_removed(disk: &Disk, file: &FileId) -> bool {
    disk.path(file).symlink_metadata().is_err_and(|error| error.kind() == ErrorKind::NotFound)
}

fn report_removed(file: &FileId, output: &mut Output) -> Result<(), Failure> {
    let note = format!("{file} was removed after the directory was listed");
    output.print(|| note.clone(), || json!({ "note": note }))
}

/// Reports whether a server would start on the directory, by running the same recovery.
pub fn check_startup(dir: &DataDir, output: &mut Output) -> Result<(), Failure> {
    let name = dir.data.display().to_string();
    let config = dir.config.as_deref().and_then(|path| config_file::load(path).ok());
    let standalone = config.is_some_and(|config| config.membership.ensemble.is_none());
    let disk = dir.disk();
    let verified = match inspect_live(&disk, dir.files, standalone) {
        Ok(verified) => verified,
        Err(error) => {
            return output.report_corruption(
                &name,
                None,
                &format_args!("the server cannot start: {error}"),
            );
        }
    };

    let recovered = &verified.recovery.recovered;
    for note in &recovered.notes {
        output.print(|| format!("{name}: recovery note: {note}"), || json!({ "note": note }))?;
    }
    let end = HistoryMark::new(recovered.epochs.current, recovered.database.last_zxid);
    report_ignored_data(dir, end, output)?;
    for warning in &verified.warnings {
        output.report_corruption(&name, None, warning)?;
    }

    let checked = match &dir.config {
        Some(path) => check(path, Purpose::Report).map(drop),
        None => Ok(()),
    };
    let checked = require_no_divergence(&disk).map_err(Failure::data).and(checked);
    if let Err(failure) = checked.and(require_space(&disk, &verified).map_err(Failure::data)) {
        let message =
            format!("the data is usable, but the server would not start: {}", failure.message);
        return Err(Failure { message, ..failure });
    }

    let last = recovered.database.last_zxid;
    let epochs = recovered.epochs;
    let accepted = epochs.accepted;
    let current = epochs.current;
    let verdict = if verified.warnings.is_empty() {
        "the server would start"
    } else {
        "transactions may be missing; the server would start"
    };

    let text =
        || format!("{name}: {verdict} at {last}, acceptedEpoch {accepted}, currentEpoch {current}");
    output.print(text, || {
        let epochs = json!({ "accepted": accepted.0, "current": current.0 });
        json!({ "dir": name, "starts": true, "zxid": last.to_string(), "epochs": epochs })
    })
}

/// Reports the files in `dir` that only earlier releases used.
pub fn report_ignored_data(
    dir: &DataDir,
    end: HistoryMark,
    output: &mut Output,
) -> Result<(), Failure> {
    let disk = dir.disk();
    let files = disk.list_without_creating().map_err(Failure::data)?;
    for warning in ignored_data_warnings(&disk, &files, end) {
        let text = || format!("{}: warning: {warning}", dir.data.display());
        output.print(text, || json!({ "note": warning }))?;
    }
    Ok(())
}

/// Dumps one file. Without `print_contents`, prints only a summary line.
pub fn dump_file(
    disk: &Disk,
    file: &FileId,
    kind: FileKind,
    print_contents: bool,
    output: &mut Output,
) -> Result<(), Failure> {
    match kind {
        FileKind::Log => match dump_log(disk, file, print_contents, output)?.incomplete {
            // Report this as corruption, because a single file is not enough to prove that it is
            // harmless.
            Some((offset, why)) => output.report_corruption(&file.name, Some(offset), &why),
            None => Ok(()),
        },
        FileKind::Snapshot => dump_snapshot(disk, file, print_contents, output),
    }
}

fn dump_snapshot(
    disk: &Disk,
    file: &FileId,
    print_contents: bool,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut reader = disk.reader();
    let Snapshot { state, digest } =
        match snapshot::decode_file(|at, len| reader.read(file, at, len)) {
            Ok(snapshot) => snapshot,
            Err(_) if is_removed(disk, file) => return report_removed(file, output),
            Err(error) => return output.report_corruption(&file.name, None, &error),
        };

    let znodes = state.tree.node_count();
    let sessions = state.sessions.len();
    let digest = digest.map(|(zxid, digest)| (zxid.to_string(), format!("{digest:#x}")));
    let summary = || {
        let digest = match &digest {
            Some((zxid, digest)) => format!(", digest {digest} at {zxid}"),
            None => String::new(),
        };
        format!("{file}: {znodes} znodes, {sessions} sessions{digest}")
    };
    output.print(summary, || {
        let digest =
            digest.as_ref().map(|(zxid, digest)| json!({ "zxid": zxid, "digest": digest }));
        json!({
            "file": file.name, "kind": "snapshot",
            "zxid": file.snapshot_end().map(|zxid| zxid.to_string()),
            "znodes": znodes, "sessions": sessions, "digest": digest,
        })
    })?;
    if print_contents { dump_database(&state, output) } else { Ok(()) }
}

/// Prints every session and znode in the database.
pub fn dump_database(
    state: &zablab_core::tree::Database,
    output: &mut Output,
) -> Result<(), Failure> {
    for (session, timeout) in state.sessions.iter() {
        let ephemerals = state.tree.ephemerals_of(*session).count();
        output.print(
            || format!("session {session}, timeout {timeout} ms, {ephemerals} ephemerals"),
            || json!({ "session": session.to_string(), "timeout": timeout }),
        )?;
    }
    for (path, znode) in state.tree.walk() {
        let json = || Value::Object(znode_json(&path, znode, state));
        output.print_lines(|| znode_lines(&path, znode, state), json)?;
    }
    Ok(())
}

/// A summary of a transaction log.
#[derive(Default)]
struct LogSummary {
    first: Option<Zxid>,
    last: Zxid,
    count: u64,
    /// The offset at which transactions appear to be missing, and the reason.
    incomplete: Option<(u64, String)>,
}

impl LogSummary {
    fn last(&self) -> Option<Zxid> {
        if self.first.is_some() { Some(self.last) } else { None }
    }
}

fn dump_log(
    disk: &Disk,
    file: &FileId,
    print_contents: bool,
    output: &mut Output,
) -> Result<LogSummary, Failure> {
    let mut summary = LogSummary::default();
    let Some(mut scan) = open_log(disk, file, output)? else {
        if is_zeroed(disk, file) {
            output.report_corruption(&file.name, Some(0), &ZEROED)?;
        } else {
            output.print(
                || format!("{file}: empty"),
                || json!({ "file": file.name, "kind": "log", "count": 0 }),
            )?;
        }
        return Ok(summary);
    };

    let end = loop {
        match scan.next_record() {
            Ok(ScanResult::Record(record)) => {
                let zxid = record.zxid;
                let before = summary.last();
                if let Some(last) = before.filter(|last| zxid > *last && !zxid.follows(*last)) {
                    let why = format!("{zxid} does not follow {last}");
                    summary.incomplete.get_or_insert((record.offset, why));
                }
                summary.first.get_or_insert(zxid);
                summary.last = summary.last.max(zxid);
                summary.count += 1;
                self::record(file, &record, print_contents, output)?;
            }
            Ok(ScanResult::End) => break scan.offset(),
            Ok(ScanResult::Torn(damage)) => {
                let end = scan.offset();
                // A torn last record is expected after a crash, and recovery truncates it.
                let torn = format!("the last record is incomplete: {damage}");
                output.print(
                    || format!("{file}, byte {end}: {torn}"),
                    || json!({ "file": file.name, "offset": end, "torn": damage.to_string() }),
                )?;
                if !damage.is_zero_fill() {
                    summary.incomplete.get_or_insert((end, TRUNCATED.into()));
                }
                break end;
            }
            Err(ScanError::Read(error)) => return Err(read_error(disk, file, &error)),
            Err(ScanError::Corrupt(LogCorruption { offset, damage })) => {
                // A running server may have been writing the record while it was read.
                let mut again = LogScanner::skip_header(range_reader(disk, file));
                again.seek(offset);
                if let Ok(ScanResult::Record(_)) = again.next_record() {
                    again.seek(offset);
                    scan = again;
                    continue;
                }
                output.report_corruption(&file.name, Some(offset), &damage)?;
                if !scan.skip_damage().map_err(|error| read_error(disk, file, &error))? {
                    break offset;
                }
            }
        }
    };

    if !print_contents {
        print_log_summary(disk, file, &summary, end, output)?;
    }
    Ok(summary)
}

/// Prints the line that stands for a log whose records end at byte `end`.
fn print_log_summary(
    disk: &Disk,
    file: &FileId,
    summary: &LogSummary,
    end: u64,
    output: &mut Output,
) -> Result<(), Failure> {
    let LogSummary { first, last, count, .. } = *summary;
    let length = fs::metadata(disk.path(file)).map_or(end, |found| found.len());
    let text = || match first {
        Some(first) => {
            format!("{file}: {count} transactions, {first} to {last}, in {end} of {length} bytes")
        }
        None => format!("{file}: no transactions"),
    };
    output.print(text, || {
        json!({
            "file": file.name, "kind": "log", "count": count, "end": end, "length": length,
            "first": first.map(|first| first.to_string()),
            "last": summary.last().map(|last| last.to_string()),
        })
    })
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
        && !matches!(LogScanner::open(range_reader(disk, file)), Ok(Some(_)))
}

/// A function that reads a byte range of a file.
pub type RangeReader<'a> = Box<dyn FnMut(u64, usize) -> Result<Bytes, ReadError> + 'a>;

fn range_reader<'a>(disk: &'a Disk, file: &'a FileId) -> RangeReader<'a> {
    let mut reader = disk.reader();
    Box::new(move |at, len| reader.read(file, at, len))
}

/// Opens a log for scanning, skipping a corrupt header. Returns `None` if the log has no records.
pub fn open_log<'a>(
    disk: &'a Disk,
    file: &'a FileId,
    output: &mut Output,
) -> Result<Option<LogScanner<RangeReader<'a>>>, Failure> {
    match LogScanner::open(range_reader(disk, file)) {
        Ok(scan) => Ok(scan),
        Err(ScanError::Read(error)) => Err(read_error(disk, file, &error)),
        Err(ScanError::Corrupt(LogCorruption { offset, damage })) => {
            output.report_corruption(&file.name, Some(offset), &damage)?;
            Ok(Some(LogScanner::skip_header(range_reader(disk, file))))
        }
    }
}

fn record(
    file: &FileId,
    record: &Record,
    print_contents: bool,
    output: &mut Output,
) -> Result<(), Failure> {
    match txn::decode(record.txn.clone()) {
        Err(error) => {
            let why = format!("record {}: {error}", record.zxid);
            output.report_corruption(&file.name, Some(record.offset), &why)
        }
        Ok(_) if !print_contents => Ok(()),
        Ok(decoded) => output.print(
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
pub fn read_error(disk: &Disk, file: &FileId, error: &ReadError) -> Failure {
    Failure::data(format!("{}: {error}", disk.path(file).display()))
}
