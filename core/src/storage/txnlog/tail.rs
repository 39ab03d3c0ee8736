//! Distinguishes a batch that a power failure interrupted from damage to synced records.
//!
//! Until a sync returns, the sectors of a batch can reach the disk in any order, and an unwritten
//! sector reads as zeros. Complete records can therefore follow an incomplete one. This module
//! examines a single log; replay adds the evidence from other files.

use bytes::Bytes;

use super::{
    BATCH_MAX, BATCH_SPAN, Damage, LogCorruption, LogScanner, RECORD_HEADER_LEN, SECTOR_LEN,
    ScanError, ScanResult, split_record_header, txn_len,
};
use crate::storage::read::{ReadError, is_zero};
use crate::types::Zxid;

/// The modulus of both halves of Adler-32.
const ADLER_MODULUS: u64 = 65_521;
/// The number of zero bytes at the start of every record: the high half of its checksum field.
const LEADING_ZEROS: u64 = 4;

/// The complete records that follow a lost sector.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnsyncedTail {
    /// The number of complete records.
    pub records: usize,
    /// The zxids of the first and last complete records.
    pub zxids: Option<(Zxid, Zxid)>,
}

impl<R: FnMut(u64, usize) -> Result<Bytes, ReadError>> LogScanner<R> {
    /// Checks whether the corruption that the scan just reported can be due to sectors lost from
    /// the last batch. That is the case if the record overlaps a zeroed sector and the rest of the
    /// log fits into one batch. Consumes the scan.
    ///
    /// # Errors
    /// Fails if the file cannot be read.
    pub fn unsynced_tail(
        mut self,
        corrupt: LogCorruption,
    ) -> Result<Option<UnsyncedTail>, ReadError> {
        if !self.is_lost_sector(corrupt)? {
            return Ok(None);
        }
        let before = self.last;
        let mut tail = UnsyncedTail { records: 0, zxids: None };
        while self.skip_damage()? {
            loop {
                let record = match self.next_record() {
                    Ok(ScanResult::Record(record)) => record,
                    Ok(ScanResult::End | ScanResult::Torn(_)) | Err(ScanError::Corrupt(_)) => break,
                    Err(ScanError::Read(error)) => return Err(error),
                };
                tail.records += 1;
                let first = tail.zxids.map_or(record.zxid, |(first, _)| first);
                tail.zxids = Some((first, record.zxid));
                // Count records by the difference of their zxids, which includes the lost ones.
                let same_epoch = before != Zxid::ZERO && record.zxid.epoch() == before.epoch();
                let distance = if same_epoch { record.zxid.0.saturating_sub(before.0) } else { 0 };
                if tail.records >= BATCH_MAX
                    || distance > BATCH_MAX as u64
                    || record.offset - corrupt.offset > BATCH_SPAN
                {
                    return Ok(None);
                }
            }
        }
        Ok(Some(tail))
    }

    fn is_lost_sector(
        &mut self,
        LogCorruption { offset, damage }: LogCorruption,
    ) -> Result<bool, ReadError> {
        let txn_at = offset + RECORD_HEADER_LEN as u64;
        if self.has_zeroed_sector(offset, offset, txn_at)? {
            return Ok(true);
        }
        let start = self.file.read_at(offset, RECORD_HEADER_LEN)?;
        let len = start.first_chunk().and_then(|head| txn_len(split_record_header(*head).1));
        let Some(len) = len else { return Ok(false) };
        let end = txn_at + len as u64;
        match damage {
            // A damaged length can point past the following records, into preallocated zeros.
            Damage::Terminator { .. } => Ok(self.has_zeroed_sector(offset, end, end + 1)?
                && self.find_next_valid_record()?.is_none_or(|next| next > end)),
            // A znode's data can contain a sector of zeros that was never lost.
            Damage::Checksum { written, computed } => Ok(self
                .has_zeroed_sector(offset, txn_at, end)?
                && !self.is_single_byte_corruption(offset, len as u64, written, computed)?),
            Damage::Header | Damage::CutOff { .. } | Damage::Length { .. } => Ok(false),
        }
    }

    /// Returns whether a sector that overlaps `from..to` is zeroed. Bytes before `record` are
    /// ignored, because they may come from an earlier write.
    fn has_zeroed_sector(&mut self, record: u64, from: u64, to: u64) -> Result<bool, ReadError> {
        for sector in from / SECTOR_LEN..to.div_ceil(SECTOR_LEN) {
            let (start, end) = ((sector * SECTOR_LEN).max(record), (sector + 1) * SECTOR_LEN);
            let len = (end - start) as usize;
            let bytes = self.file.read_at(start, len)?;
            if end > record + LEADING_ZEROS && is_zero(&bytes[..len.min(bytes.len())]) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns whether a single changed byte outside the zeroed sectors explains a checksum
    /// mismatch. Increasing a byte by `d` adds `d` to the low half of Adler-32, and `d` times its
    /// distance from the end to the high half.
    ///
    /// A lost sector of random data occasionally changes the checksum in the same way. The two
    /// cases cannot be distinguished, so the server then refuses to start rather than guess.
    fn is_single_byte_corruption(
        &mut self,
        record: u64,
        len: u64,
        written: u64,
        computed: u64,
    ) -> Result<bool, ReadError> {
        let changed = (written ^ computed).to_be_bytes().into_iter().filter(|byte| *byte != 0);
        if changed.count() == 1 {
            return Ok(true);
        }
        let difference = |shift: u32| {
            let half = |sum: u64| (sum >> shift & 0xffff) % ADLER_MODULUS;
            (half(computed) + ADLER_MODULUS - half(written)) % ADLER_MODULUS
        };
        let (low, high) = (difference(0), difference(16));
        let growth =
            if low < ADLER_MODULUS / 2 { low as i64 } else { -((ADLER_MODULUS - low) as i64) };
        if growth == 0 || growth.abs() > i64::from(u8::MAX) {
            return Ok(false);
        }
        let end = record + RECORD_HEADER_LEN as u64 + len;
        for distance in (1..=len).filter(|distance| low * distance % ADLER_MODULUS == high) {
            let at = end - distance;
            let original = self.file.byte(at)?.map(|byte| i64::from(byte) - growth);
            let is_byte = original.is_some_and(|original| u8::try_from(original).is_ok());
            if is_byte && !self.has_zeroed_sector(record, at, at + 1)? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
