//! The file that records how far a server's log was synced.
//!
//! A log alone cannot show whether a damaged record was ever synced. `durableZxid` names a
//! transaction that was, so recovery refuses a log that ends before it. ZooKeeper ignores the file.
//! See `docs/develop/decisions/0014-damaged-logs.md`.

use alloc::format;
use alloc::vec::Vec;
use bytes::Bytes;

use super::error::RecoverError;
use super::names::{FileId, StorageDir};
use super::ops::FileOp;
use super::read::{ReadFile, read_to_end};
use crate::types::{Epoch, Zxid};

/// The end of a history. Marks are ordered like votes: by `currentEpoch`, then by zxid.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct HistoryMark {
    /// The server's `currentEpoch`.
    pub epoch: Epoch,
    /// The last transaction.
    pub zxid: Zxid,
}

impl HistoryMark {
    /// Creates a mark. The epoch is raised to that of the zxid, as recovery raises `currentEpoch`.
    pub fn new(current_epoch: Epoch, zxid: Zxid) -> HistoryMark {
        HistoryMark { epoch: current_epoch.max(zxid.epoch()), zxid }
    }

    /// Encodes a mark file: one line of fixed length, so that it can be overwritten in place. For
    /// `origin`, see [`super::StorageWriter::record_durable_mark`].
    pub fn encode(self, origin: Option<u64>) -> Bytes {
        let fields =
            format!("{:08x} {:016x} {:016x}", self.epoch.0, self.zxid.0, origin.unwrap_or(0));
        Bytes::from(format!("{fields} {:08x}\n", crc32fast::hash(fields.as_bytes())))
    }

    /// Decodes a mark file into the mark and its origin. Returns `None` if the file is damaged.
    pub fn decode(file: &[u8]) -> Option<(HistoryMark, Option<u64>)> {
        let text = core::str::from_utf8(file).ok()?;
        let mut fields = text.split_ascii_whitespace();
        let mut next = || u64::from_str_radix(fields.next()?, 16).ok();
        let mark = HistoryMark { epoch: Epoch(next()?.try_into().ok()?), zxid: Zxid(next()?) };
        let origin = match next()? {
            0 => None,
            origin => Some(origin),
        };

        // Encoding the fields again verifies both their form and the checksum.
        if mark.encode(origin).trim_ascii() != file.trim_ascii() {
            return None;
        }
        Some((mark, origin))
    }

    /// Plans the update of an existing `durableZxid` file. The line lies within one sector, so
    /// a power failure leaves either the old or the new mark.
    pub(super) fn overwrite_durably(self, ops: &mut Vec<FileOp>) {
        ops.push(FileOp::WriteAt(FileId::durable_mark(), 0, self.encode(None)));
        ops.push(FileOp::Sync(FileId::durable_mark()));
    }
}

/// The `durableZxid` file as recovery finds it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StoredMark {
    Missing,
    /// The file is damaged, or does not have the length that an update overwrites.
    Invalid,
    Valid(HistoryMark),
}

impl StoredMark {
    /// Reads the file if it is among `files`.
    pub(super) fn read(files: &[FileId], read: &mut ReadFile<'_>) -> Result<Self, RecoverError> {
        let file = FileId::durable_mark();
        if !files.contains(&file) {
            return Ok(StoredMark::Missing);
        }
        let text = read_to_end(&file, read).map_err(|error| RecoverError::Read { file, error })?;
        let mark = HistoryMark::decode(&text).filter(|(mark, origin)| mark.encode(*origin) == text);
        Ok(mark.map_or(StoredMark::Invalid, |(mark, _)| StoredMark::Valid(mark)))
    }

    /// Returns the zxid that is known to have been synced. A mark from before `currentEpoch` says
    /// nothing: ZooKeeper or an earlier release has run since, and may have truncated the log.
    pub(super) fn synced_through(self, current: Option<Epoch>) -> Option<Zxid> {
        let StoredMark::Valid(mark) = self else { return None };
        if Some(mark.epoch) >= current { Some(mark.zxid) } else { None }
    }

    /// Plans the file for the recovered and synced history that ends at `end`.
    pub(super) fn replace(self, end: HistoryMark, ops: &mut Vec<FileOp>) {
        match self {
            // Even an equal mark may be only in the page cache, above a higher one on disk.
            StoredMark::Valid(_) => return end.overwrite_durably(ops),
            StoredMark::Invalid => ops.push(FileOp::Remove(FileId::durable_mark())),
            StoredMark::Missing => {}
        }
        ops.push(FileOp::Create(FileId::durable_mark()));
        end.overwrite_durably(ops);
        ops.push(FileOp::SyncFolder(StorageDir::Log));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trips_at_a_fixed_length() {
        let (low, high) = (Zxid::ZERO, Zxid::new(Epoch::MAX, u32::MAX));
        for (zxid, origin) in [(low, None), (high, Some(u64::MAX))] {
            let mark = HistoryMark::new(Epoch(0), zxid);
            assert_eq!(mark.encode(origin).len(), 52);
            assert_eq!(HistoryMark::decode(&mark.encode(origin)), Some((mark, origin)));
        }
    }

    #[test]
    fn rejects_any_changed_digit_and_any_prefix() {
        let file = HistoryMark::new(Epoch(2), Zxid::new(Epoch(1), 300)).encode(Some(7));
        for at in 0..file.len() - 1 {
            let mut changed = file.to_vec();
            changed[at] ^= 1;
            assert_eq!(HistoryMark::decode(&changed), None, "byte {at}");
            assert_eq!(HistoryMark::decode(&file[..at]), None, "{at} bytes");
        }
    }
}
