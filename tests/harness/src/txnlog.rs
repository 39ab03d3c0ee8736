//! Locates a server's data files, and the records in its transaction logs.

use std::fs;
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// The length of the log header: magic, version and database id.
pub const HEADER_LEN: usize = 16;
/// The length of a record's checksum and length fields. A one-byte marker ends the record.
const RECORD_HEADER_LEN: usize = 12;

/// Returns the directory of the logs and snapshots of the server in `folder`.
pub fn directory(folder: &Path) -> PathBuf {
    folder.join("data/version-2")
}

/// Returns the server's files named `prefix` and a hexadecimal zxid, oldest first.
///
/// # Errors
/// Fails if the directory exists but cannot be read.
pub fn files(folder: &Path, prefix: &str) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    let Ok(entries) = fs::read_dir(directory(folder)) else { return Ok(Vec::new()) };
    for entry in entries {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let zxid = name.strip_prefix(prefix).and_then(|hex| u64::from_str_radix(hex, 16).ok());
        files.extend(zxid.map(|zxid| (zxid, path)));
    }
    files.sort();
    Ok(files.into_iter().map(|(_, path)| path).collect())
}

/// Returns the byte ranges of the records that precede the first incomplete one.
pub fn records(log: &[u8]) -> Vec<Range<usize>> {
    let mut records = Vec::new();
    let mut at = HEADER_LEN;
    while let Some(header) = log.get(at..at + RECORD_HEADER_LEN) {
        let len = header[8..].iter().fold(0, |len, byte| len << 8 | usize::from(*byte));
        let end = at + RECORD_HEADER_LEN + len + 1;
        if len == 0 || end > log.len() || log[end - 1] != b'B' {
            break;
        }
        records.push(at..end);
        at = end;
    }
    records
}
