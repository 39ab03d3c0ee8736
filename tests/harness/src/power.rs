//! Simulates a power failure by truncating or zeroing the unsynced tail of a transaction log.
//!
//! SIGKILL alone loses no written data, and the sync point is not visible from outside. However, a
//! follower cannot have acknowledged records that it wrote while its outgoing traffic was blocked,
//! so they can safely be treated as unsynced. The server did sync them, so its `durableZxid` file
//! is rolled back with the log. Otherwise the loss would look like damage to synced data.

use std::fs::{self, OpenOptions};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use zablab_core::prng::Prng;

use crate::txnlog;

/// The unit in which a disk writes.
pub const SECTOR_LEN: u64 = 512;
/// The file in which a Zablab server records how far its log is synced.
const DURABLE_ZXID: &str = "durableZxid";

/// The newest log file of a server and its written length.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogEnd {
    path: PathBuf,
    /// The offset after the last complete record.
    end: u64,
    /// The content of the `durableZxid` file, if it exists.
    durable_zxid: Option<Vec<u8>>,
}

/// What a power failure does to the unsynced records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tear {
    /// The file ends at a random offset.
    Truncation,
    /// Everything from a random offset on is zero.
    ZeroedTail,
    /// One sector was not written, although later sectors may have been.
    Hole,
}

/// Returns the current end of the server's log, or `None` if there is no log yet.
///
/// # Errors
/// Fails if the server's files cannot be read.
pub fn log_end(folder: &Path) -> io::Result<Option<LogEnd>> {
    // Read first, so that the zxid cannot be ahead of the end of a growing log.
    let durable_zxid = fs::read(txnlog::directory(folder).join(DURABLE_ZXID)).ok();
    let Some(path) = txnlog::files(folder, "log.")?.pop() else { return Ok(None) };
    let log = fs::read(&path)?;
    let end = txnlog::records(&log).pop().map_or(txnlog::HEADER_LEN, |record| record.end);
    Ok(Some(LogEnd { path, end: end.min(log.len()) as u64, durable_zxid }))
}

/// Tears a stopped server's log at a random offset after `synced`. Returns false if the log has no
/// unsynced records.
///
/// # Errors
/// Fails if the server's files cannot be written.
pub fn tear_log(folder: &Path, synced: &LogEnd, tear: Tear, prng: &mut Prng) -> io::Result<bool> {
    // If the log has rolled, the end of the old file may already be synced.
    let now = log_end(folder)?.filter(|now| now.path == synced.path && now.end > synced.end);
    let Some(now) = now else { return Ok(false) };

    let at = synced.end + prng.below(now.end - synced.end);
    let log = OpenOptions::new().write(true).open(&now.path)?;
    let zero = |from: u64, to: u64| log.write_all_at(&vec![0; (to - from) as usize], from);
    let sector = at - at % SECTOR_LEN;
    match tear {
        Tear::Truncation => log.set_len(at)?,
        Tear::ZeroedTail => zero(at, now.end)?,
        Tear::Hole => zero(sector.max(synced.end), (sector + SECTOR_LEN).min(now.end))?,
    }

    let path = txnlog::directory(folder).join(DURABLE_ZXID);
    match &synced.durable_zxid {
        Some(content) => fs::write(path, content)?,
        None if now.durable_zxid.is_some() => fs::remove_file(path)?,
        None => {}
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn power_failure_loses_only_unsynced_tail() {
        let temp = crate::files::TempDir::new();
        let folder = temp.path();
        let data = folder.join("data/version-2");
        fs::create_dir_all(&data).expect("directory is created");
        let record = |len: u8| [&[7; 8], &[0, 0, 0, len][..], &vec![1; len.into()], b"B"].concat();
        let mut log = [vec![0; txnlog::HEADER_LEN], record(5), record(9)].concat();
        fs::write(data.join("log.1"), &log).expect("log is written");
        fs::write(data.join(DURABLE_ZXID), "2").expect("zxid is written");
        let synced = log_end(folder).expect("log is readable").expect("log exists");
        assert_eq!(synced.end, log.len() as u64);
        log.extend([record(200), vec![0; 1000]].concat());
        for seed in 0..20 {
            fs::write(data.join("log.1"), &log).expect("log is written");
            fs::write(data.join(DURABLE_ZXID), "3").expect("zxid is written");
            let tear = [Tear::Truncation, Tear::ZeroedTail, Tear::Hole][seed as usize % 3];
            let torn = tear_log(folder, &synced, tear, &mut Prng::new(seed));
            assert!(torn.expect("log is writable"));
            let left = fs::read(data.join("log.1")).expect("log exists");
            assert_eq!(left[..synced.end as usize], log[..synced.end as usize]);
            assert_ne!(left, log);
            assert_eq!(log_end(folder).expect("log is readable"), Some(synced.clone()));
        }
    }
}
