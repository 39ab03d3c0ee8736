//! The two files that record how far a server's history once reached.
//!
//! A log alone cannot show whether a damaged record was ever synced. [`DURABLE_ZXID`] names a
//! transaction that was, so recovery refuses a log that ends before it. [`DISCARDED_ZXID`] names
//! the last complete transaction that recovery discarded beyond that point, which restricts the
//! server's vote. ZooKeeper ignores both files. See `docs/develop/decisions/0014-damaged-logs.md`.

use alloc::format;
use alloc::vec::Vec;
use bytes::Bytes;

use super::names::FileId;
use super::ops::FileOp;
use crate::types::{Epoch, Zxid};

pub use super::names::{DISCARDED_ZXID, DURABLE_ZXID};

/// The end of a history. Marks are ordered like votes: by `currentEpoch`, then by zxid.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
#[non_exhaustive]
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
        let origin = Some(next()?).filter(|origin| *origin != 0);
        (mark.encode(origin).trim_ascii() == file.trim_ascii()).then_some((mark, origin))
    }

    /// Plans the update of an existing [`DURABLE_ZXID`] file. The line lies within one sector, so
    /// a power failure leaves either the old or the new mark.
    pub(super) fn overwrite_durably(self, ops: &mut Vec<FileOp>) {
        ops.push(FileOp::WriteAt(FileId::durable_mark(), 0, self.encode(None)));
        ops.push(FileOp::Sync(FileId::durable_mark()));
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
