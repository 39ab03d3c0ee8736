//! Simulates a power failure by truncating or zeroing the unsynced tail of a transaction log.
//!
//! SIGKILL alone loses no written data, and the sync point is not visible from outside. However, a
//! follower cannot have acknowledged records that it wrote while its outgoing traffic was blocked,
//! so they can safely be treated as unsynced.

use std::fs::{self, OpenOptions};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use zablab_core::prng::Prng;

/// The length of the log header: magic, version and database id.
const HEADER_LEN: usize = 16;
/// The length of a record's checksum and length fields. A one-byte marker ends the record.
const RECORD_HEADER_LEN: usize = 12;

/// The newest log file of a server and its written length.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogEnd {
    path: PathBuf,
    /// The offset after the last complete record.
    end: u64,
}

/// Returns the current end of the server's log, or `None` if there is no log yet.
///
/// # Errors
/// Fails if the server's files cannot be read.
pub fn log_end(folder: &Path) -> io::Result<Option<LogEnd>> {
    let mut newest = None;
    let Ok(entries) = fs::read_dir(folder.join("data/version-2")) else { return Ok(None) };
    for entry in entries {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let start = name.strip_prefix("log.").and_then(|hex| u64::from_str_radix(hex, 16).ok());
        newest = newest.max(start.map(|start| (start, path)));
    }
    let Some((_, path)) = newest else { return Ok(None) };
    let end = end_of_records(&fs::read(&path)?) as u64;
    Ok(Some(LogEnd { path, end }))
}

/// Returns the offset after the last complete record.
fn end_of_records(log: &[u8]) -> usize {
    let mut at = HEADER_LEN;
    while let Some(header) = log.get(at..at + RECORD_HEADER_LEN) {
        let len = header[8..].iter().fold(0, |len, byte| len << 8 | usize::from(*byte));
        let end = at + RECORD_HEADER_LEN + len + 1;
        if len == 0 || end > log.len() || log[end - 1] != b'B' {
            break;
        }
        at = end;
    }
    at.min(log.len())
}

/// Truncates or zeroes a stopped server's log from a random offset after `synced`. Returns the
/// number of bytes lost.
///
/// # Errors
/// Fails if the log cannot be written.
pub fn drop_unsynced_tail(folder: &Path, synced: &LogEnd, prng: &mut Prng) -> io::Result<u64> {
    // If the log has rolled, the end of the old file may already be synced.
    let Some(now) = log_end(folder)?.filter(|now| now.path == synced.path) else { return Ok(0) };
    if now.end <= synced.end {
        return Ok(0);
    }
    let kept = synced.end + prng.below(now.end - synced.end);
    let log = OpenOptions::new().write(true).open(&now.path)?;
    if prng.below(2) == 0 {
        log.set_len(kept)?;
    } else {
        log.write_all_at(&vec![0; (now.end - kept) as usize], kept)?;
    }
    Ok(now.end - kept)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn power_failure_loses_only_unsynced_tail() {
        let folder = std::env::temp_dir().join(format!("zablab-power-{}", std::process::id()));
        let data = folder.join("data/version-2");
        fs::create_dir_all(&data).expect("directory is created");
        let record = |len: u8| [&[7; 8], &[0, 0, 0, len][..], &vec![1; len.into()], b"B"].concat();
        let mut log = [vec![0; HEADER_LEN], record(5), record(9)].concat();
        fs::write(data.join("log.1"), &log).expect("log is written");
        let synced = log_end(&folder).expect("log is readable").expect("log exists");
        assert_eq!(synced.end, log.len() as u64);
        log.extend([record(200), vec![0; 1000]].concat());
        let mut lost = 0;
        for seed in 0..20 {
            fs::write(data.join("log.1"), &log).expect("log is written");
            lost += drop_unsynced_tail(&folder, &synced, &mut Prng::new(seed))
                .expect("log is writable");
            let left = fs::read(data.join("log.1")).expect("log exists");
            assert_eq!(left[..synced.end as usize], log[..synced.end as usize]);
            assert_ne!(left, log);
            assert_eq!(log_end(&folder).expect("log is readable"), Some(synced.clone()));
        }
        assert!(lost > 0);
        fs::remove_dir_all(folder).expect("directory is removed");
    }
}
