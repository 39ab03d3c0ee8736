//! Decides whether a damaged record ends a log, or prevents startup.
//!
//! Source: ZooKeeper's `FileTxnIterator.next` and `Util.readTxnBytes`, which read a length of zero
//! or a missing terminator as the end of the file, and fail on anything else.

use bytes::Bytes;

use super::{
    LogCorruption, LogScanner, RECORD_HEADER_LEN, SECTOR_LEN, ScanError, ScanResult, TERMINATOR,
    split_record_header,
};
use crate::limits::JUTE_MAX_BUFFER;
use crate::storage::read::{ReadError, is_zero};
use crate::types::Zxid;

/// The longest record that ZooKeeper reads by default (`BinaryInputArchive.checkLength`).
const REASONABLE_LEN: i32 = JUTE_MAX_BUFFER as i32 + 1024;

/// The complete records that follow the damaged record at which a log ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct UnsyncedTail {
    /// The number of complete records.
    pub records: usize,
    /// The zxids of the first and last complete records.
    pub zxids: Option<(Zxid, Zxid)>,
}

impl<R: FnMut(u64, usize) -> Result<Bytes, ReadError>> LogScanner<R> {
    /// Returns the records after the corruption that the scan just reported, if ZooKeeper reads it
    /// as the end of the file. Returns `None` if ZooKeeper refuses the log. Consumes the scan.
    ///
    /// # Errors
    /// Fails if the file cannot be read.
    pub(crate) fn unsynced_tail(
        mut self,
        corrupt: LogCorruption,
    ) -> Result<Option<UnsyncedTail>, ReadError> {
        self.seek(corrupt.offset);
        if self.frame()?.0 > REASONABLE_LEN || !self.reads_as_end_of_file()? {
            return Ok(None);
        }
        let mut tail = UnsyncedTail { records: 0, zxids: None };
        loop {
            match self.next_record() {
                Ok(ScanResult::Record(record)) => {
                    tail.records += 1;
                    tail.zxids.get_or_insert((record.zxid, record.zxid)).1 = record.zxid;
                }
                Err(ScanError::Read(error)) => return Err(error),
                Err(ScanError::Corrupt(_)) if self.skip_damage()? => {}
                Ok(_) | Err(_) => return Ok(Some(tail)),
            }
        }
    }

    /// Returns whether the current record has a length of zero, or lacks its terminator.
    pub(in crate::storage) fn reads_as_end_of_file(&mut self) -> Result<bool, ReadError> {
        let (length, end) = self.frame()?;
        Ok(length == 0 || length > 0 && self.file.byte(end)? != Some(TERMINATOR))
    }

    /// Returns whether the current record's end, or its length of zero, lies in a zeroed sector.
    /// Bytes before the record are ignored, because they may come from an earlier write.
    pub(in crate::storage) fn is_hole(&mut self) -> Result<bool, ReadError> {
        let (length, end) = self.frame()?;
        let at = if length == 0 { end - 1 } else { end };
        let start = self.offset.max(at - at % SECTOR_LEN);
        let len = (SECTOR_LEN - start % SECTOR_LEN) as usize;
        Ok(self.file.read_at(start, len)?.chunks(len).next().is_some_and(is_zero))
    }

    /// Returns the current record's length field, or 0 if the file ends before it, and the offset
    /// of its terminator.
    fn frame(&mut self) -> Result<(i32, u64), ReadError> {
        let start = self.file.read_at(self.offset, RECORD_HEADER_LEN)?;
        let length = start.first_chunk().map_or(0, |head| split_record_header(*head).1);
        Ok((length, self.offset + RECORD_HEADER_LEN as u64 + length.max(0) as u64))
    }
}
