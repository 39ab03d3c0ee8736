//! The file that records how far a server's log was synced, and is known to be committed.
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

    /// Encodes a mark file without a [`CommitBound`]. For `origin`, see
    /// [`super::StorageWriter::record_durable_mark`].
    pub fn encode(self, origin: Option<u64>) -> Bytes {
        MarkFile { end: self, commit_bound: None }.encode(origin)
    }

    /// Decodes a mark file into the mark and its origin. Returns `None` if the file is damaged.
    pub fn decode(file: &[u8]) -> Option<(HistoryMark, Option<u64>)> {
        MarkFile::decode(file).map(|(content, origin)| (content.end, origin))
    }
}

/// The part of a history that its server knows to be committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
pub struct CommitBound {
    /// A committed transaction, or [`Zxid::ZERO`].
    pub zxid: Zxid,
    /// Whether the server last ran standalone or as a quorum by itself. Its whole log is then
    /// committed, and no other server need have it.
    pub is_sole: bool,
}

/// The content of `durableZxid`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) struct MarkFile {
    pub(super) end: HistoryMark,
    /// Once the file has this, it keeps it, so that no update makes the line shorter.
    pub(super) commit_bound: Option<CommitBound>,
}

impl MarkFile {
    /// Moves the mark to `end`. Nothing beyond that can be known to be committed.
    pub(super) fn move_to(&mut self, end: HistoryMark) {
        self.end = end;
        if let Some(bound) = &mut self.commit_bound {
            bound.zxid = bound.zxid.min(end.zxid);
        }
    }

    /// Encodes one line of fixed length, so that it can be overwritten in place.
    pub(super) fn encode(self, origin: Option<u64>) -> Bytes {
        let HistoryMark { epoch, zxid } = self.end;
        let mut fields = format!("{:08x} {:016x} {:016x}", epoch.0, zxid.0, origin.unwrap_or(0));
        if let Some(CommitBound { zxid, is_sole }) = self.commit_bound {
            fields += &format!(" {:016x} {}", zxid.0, u8::from(is_sole));
        }
        Bytes::from(format!("{fields} {:08x}\n", crc32fast::hash(fields.as_bytes())))
    }

    fn decode(file: &[u8]) -> Option<(MarkFile, Option<u64>)> {
        let fields = core::str::from_utf8(file).ok()?.split_ascii_whitespace();
        let numbers: Vec<u64> =
            fields.map(|field| u64::from_str_radix(field, 16).ok()).collect::<Option<_>>()?;
        let (epoch, zxid, origin, commit_bound) = match numbers[..] {
            [epoch, zxid, origin, _] => (epoch, zxid, origin, None),
            [epoch, zxid, origin, committed, sole, _] => {
                let bound = CommitBound { zxid: Zxid(committed), is_sole: sole == 1 };
                (epoch, zxid, origin, Some(bound))
            }
            _ => return None,
        };
        let end = HistoryMark { epoch: Epoch(epoch.try_into().ok()?), zxid: Zxid(zxid) };
        let content = MarkFile { end, commit_bound };
        let origin = if origin == 0 { None } else { Some(origin) };

        // Encoding the fields again verifies both their form and the checksum.
        if content.encode(origin).trim_ascii() != file.trim_ascii() {
            return None;
        }
        Some((content, origin))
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
    Valid(MarkFile),
}

impl StoredMark {
    /// Reads the file if it is among `files`.
    pub(super) fn read(files: &[FileId], read: &mut ReadFile<'_>) -> Result<Self, RecoverError> {
        let file = FileId::durable_mark();
        if !files.contains(&file) {
            return Ok(StoredMark::Missing);
        }
        let text = read_to_end(&file, read).map_err(|error| RecoverError::Read { file, error })?;
        let mark = MarkFile::decode(&text).filter(|(mark, origin)| mark.encode(*origin) == text);
        Ok(mark.map_or(StoredMark::Invalid, |(mark, _)| StoredMark::Valid(mark)))
    }

    /// Returns the zxid that is known to have been synced. A mark from before `currentEpoch` says
    /// nothing: ZooKeeper or an earlier release has run since, and may have truncated the log.
    pub(super) fn synced_through(self, current: Option<Epoch>) -> Option<Zxid> {
        let StoredMark::Valid(MarkFile { end, .. }) = self else { return None };
        if Some(end.epoch) >= current { Some(end.zxid) } else { None }
    }

    /// Returns the file's content for the recovered and synced history that ends at `end`.
    pub(super) fn moved_to(self, end: HistoryMark, current: Option<Epoch>) -> MarkFile {
        let StoredMark::Valid(mut content) = self else {
            return MarkFile { end, commit_bound: None };
        };
        if self.synced_through(current).is_none() {
            content.commit_bound = content.commit_bound.and(Some(CommitBound::default()));
        }
        content.move_to(end);
        content
    }

    /// Plans the replacement of this file.
    pub(super) fn replace(self, content: MarkFile, ops: &mut Vec<FileOp>) {
        match self {
            // Even an equal mark may be only in the page cache, above a higher one on disk.
            StoredMark::Valid(_) => return content.overwrite_durably(ops),
            StoredMark::Invalid => ops.push(FileOp::Remove(FileId::durable_mark())),
            StoredMark::Missing => {}
        }
        ops.push(FileOp::Create(FileId::durable_mark()));
        content.overwrite_durably(ops);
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
    fn the_commit_bound_never_exceeds_the_history() {
        let at = |epoch, counter| HistoryMark::new(Epoch(epoch), Zxid::new(Epoch(1), counter));
        let bound = |counter| CommitBound { zxid: Zxid::new(Epoch(1), counter), is_sole: true };
        let content = MarkFile { end: at(1, 9), commit_bound: Some(bound(7)) };
        assert_eq!(MarkFile::decode(&content.encode(Some(3))), Some((content, Some(3))));

        let recovered = |end: HistoryMark| {
            StoredMark::Valid(content).moved_to(end, Some(end.epoch)).commit_bound
        };
        assert_eq!(recovered(at(1, 12)), Some(bound(7)));
        assert_eq!(recovered(at(1, 5)), Some(bound(5)));
        assert_eq!(recovered(at(2, 12)), Some(CommitBound::default()), "another program has run");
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
