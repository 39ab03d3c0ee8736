//! The transaction log format: header, framed records, and detection of the end of valid data.
//!
//! A log consists of a 16-byte header, records, and zeros up to the preallocated length. Each
//! record is a checksum, a length, the encoded transaction (see [`crate::wire::txn`]) and a
//! terminator. Source: ZooKeeper's `FileTxnLog` and `FileHeader`.

mod tail;

use alloc::vec::Vec;
use bytes::Bytes;
use simd_adler32::Adler32;

use super::read::{BufferedFile, ReadError, is_zero};
use crate::limits::READ_LEN;
use crate::types::Zxid;

pub(crate) use tail::UnsyncedTail;

/// The size in bytes of a disk's atomic write unit. Page sizes are multiples of it.
pub const SECTOR_LEN: u64 = 512;
/// The maximum number of records between two syncs, unless `maxBatchSize` is set.
pub const BATCH_MAX: usize = crate::limits::MAX_BATCH_SIZE;
/// The size in bytes at which a batch stops accepting more records.
pub const BATCH_BYTES_MAX: usize = 16 << 20;
/// The length in bytes of a log's header.
pub const HEADER_LEN: u64 = 16;
/// The type code of an error transaction, which is the last field of its `TxnHeader`.
const ERROR: [u8; 4] = (-1_i32).to_be_bytes();
/// The log file header: magic `ZKLG`, version 2, database id 0.
const HEADER: [u8; 16] = *b"ZKLG\0\0\0\x02\0\0\0\0\0\0\0\0";
/// The length of a record's header: checksum (8 bytes) and length (4 bytes).
const RECORD_HEADER_LEN: usize = 12;
/// The number of bytes that a record adds to its transaction: the header and the terminator.
pub(super) const FRAMING_LEN: usize = RECORD_HEADER_LEN + 1;
/// The last byte of a record, which shows that the record was completely written.
const TERMINATOR: u8 = b'B';
/// The length of a `TxnHeader`: session, cxid, zxid, time, type.
const TXN_HEADER_LEN: usize = 32;
/// The offset of the zxid in a `TxnHeader`.
const ZXID_OFFSET: usize = 12;

/// Returns the header of a log file.
pub fn encode_header() -> Bytes {
    Bytes::from_static(&HEADER)
}

/// Frames an encoded transaction as a log record.
///
/// # Panics
/// Panics if `txn` is 2 GiB or longer. [`super::StorageWriter`] rejects such records first.
pub fn encode_record(txn: &[u8]) -> Bytes {
    encode_records([txn].into_iter())
}

/// Frames several transactions as consecutive log records.
pub(super) fn encode_records<'a>(txns: impl Iterator<Item = &'a [u8]> + Clone) -> Bytes {
    let mut out =
        Vec::with_capacity(txns.clone().map(|txn| RECORD_HEADER_LEN + txn.len() + 1).sum());
    for txn in txns {
        let length = i32::try_from(txn.len()).expect("the writer refuses records of 2 GiB");
        out.extend_from_slice(&checksum_of(txn).to_be_bytes());
        out.extend_from_slice(&length.to_be_bytes());
        out.extend_from_slice(txn);
        out.push(TERMINATOR);
    }
    Bytes::from(out)
}

/// Computes the Adler-32 checksum, widened to the record's 8-byte field.
fn checksum_of(txn: &[u8]) -> u64 {
    u64::from(simd_adler32::adler32(&txn))
}

/// A complete log record with a valid checksum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// The transaction's zxid.
    pub zxid: Zxid,
    /// The byte offset of the record in the file.
    pub offset: u64,
    /// The encoded transaction, which shares memory with the read buffer.
    pub txn: Bytes,
}

impl Record {
    /// Returns whether this is an error transaction that repeats the previous zxid. ZooKeeper 3.9.0
    /// and later log one for a request that they cannot parse; it has no effect.
    pub fn is_repeated_error(&self, last: Zxid) -> bool {
        let kind = self.txn[..TXN_HEADER_LEN].last_chunk::<4>();
        self.zxid == last && kind == Some(&ERROR)
    }
}

/// The type of damage found in a log record or header.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum Damage {
    /// The header is not that of a version 2 log.
    #[error("invalid transaction log header")]
    Header,
    /// The file ends inside the record.
    #[error("truncated record: expected {need} bytes, only {have} remain")]
    CutOff {
        /// The length of the record, including its framing.
        need: u64,
        /// The number of bytes left in the file.
        have: u64,
    },
    /// The length field is negative or too small for a transaction.
    #[error("invalid record length {length}")]
    Length {
        /// The value of the length field.
        length: i32,
    },
    /// The last byte is not the terminator.
    #[error("invalid record terminator 0x{byte:02x}, expected 0x42")]
    Terminator {
        /// The byte that was found.
        byte: u8,
    },
    /// The record is complete, but its checksum does not match.
    #[error("checksum mismatch: computed 0x{computed:x}, stored 0x{written:x}")]
    Checksum {
        /// The checksum stored in the record.
        written: u64,
        /// The checksum computed from the data.
        computed: u64,
    },
}

impl Damage {
    /// Returns whether the record ends in zeros, as after an interrupted write to a preallocated
    /// log.
    pub fn is_zero_fill(self) -> bool {
        matches!(self, Damage::Terminator { byte: 0 } | Damage::Length { length: 0 })
    }
}

/// Log damage other than an incomplete last record. It prevents startup unless
/// [`LogScanner::unsynced_tail`] accepts it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
#[error("at byte {offset}: {damage}")]
pub struct LogCorruption {
    /// The byte offset of the damaged record.
    pub offset: u64,
    /// The type of damage.
    pub damage: Damage,
}

/// An error from scanning a transaction log.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ScanError {
    /// The log is damaged.
    #[error(transparent)]
    Corrupt(#[from] LogCorruption),
    /// The file could not be read.
    #[error(transparent)]
    Read(#[from] ReadError),
}

/// The result of reading the next log record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ScanResult {
    /// A valid record.
    Record(Record),
    /// The end of the log. Only zeros follow.
    End,
    /// A partially written record with no valid record after it.
    Torn(Damage),
}

/// Reads the records of a log sequentially. `R` reads `len` bytes at an offset, or fewer at end of
/// file.
#[derive(Clone, Debug)]
pub struct LogScanner<R> {
    file: BufferedFile<R>,
    offset: u64,
    last: Zxid,
}

impl<R: FnMut(u64, usize) -> Result<Bytes, ReadError>> LogScanner<R> {
    /// Opens a log at its first record. Returns `None` if the header never reached the disk: the
    /// file is empty, all zeros, or a partial header followed by zeros.
    ///
    /// # Errors
    /// Returns [`Damage::Header`] if the file is not a version 2 log, or a read error.
    pub fn open(read: R) -> Result<Option<LogScanner<R>>, ScanError> {
        let mut file = BufferedFile::new(read);
        let start = file.read_at(0, HEADER.len())?;
        if start.starts_with(&HEADER[..8]) && start.len() >= HEADER.len() {
            return Ok(Some(LogScanner { file, offset: HEADER_LEN, last: Zxid::ZERO }));
        }
        let same = start.iter().zip(HEADER).take_while(|(have, want)| *have == want).count();
        if file.is_zero_from(same as u64)? {
            return Ok(None);
        }
        Err(LogCorruption { offset: 0, damage: Damage::Header }.into())
    }

    /// Opens a log without validating its header, for inspecting damaged files.
    pub fn skip_header(read: R) -> LogScanner<R> {
        LogScanner { file: BufferedFile::new(read), offset: HEADER_LEN, last: Zxid::ZERO }
    }

    /// Skips to the next valid record with a later zxid. Returns false if there is none.
    ///
    /// # Errors
    /// Fails if the file cannot be read.
    pub fn skip_damage(&mut self) -> Result<bool, ReadError> {
        let next = self.find_next_valid_record()?;
        self.offset = next.unwrap_or(self.offset);
        Ok(next.is_some())
    }

    /// Reads the current record without verifying its checksum.
    ///
    /// # Errors
    /// Fails if the file cannot be read.
    pub fn read_unchecked(&mut self) -> Result<Option<Record>, ReadError> {
        let offset = self.offset;
        let start = self.file.read_at(offset, RECORD_HEADER_LEN)?;
        let Some(head) = start.first_chunk::<RECORD_HEADER_LEN>() else { return Ok(None) };
        let Some(txn_len) = txn_len(split_record_header(*head).1) else { return Ok(None) };
        let end = offset + (RECORD_HEADER_LEN + txn_len) as u64;
        if self.file.byte(end)? != Some(TERMINATOR) {
            return Ok(None);
        }

        let whole = self.file.read_at(offset, RECORD_HEADER_LEN + txn_len)?;
        let txn = whole.slice(RECORD_HEADER_LEN..RECORD_HEADER_LEN + txn_len);
        self.offset = end + 1;
        Ok(Some(Record { zxid: zxid_of(&txn), offset, txn }))
    }

    /// Moves to the start of a record, given its [`Record::offset`].
    pub fn seek(&mut self, offset: u64) {
        self.offset = offset;
    }

    /// Returns the byte offset of the next record.
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// Reads the next record, or reports how the log ends.
    ///
    /// An interrupted write leaves a partial record followed by zeros or the end of the file. A
    /// wrong terminator, zero length or truncated record is therefore a torn tail, unless a valid
    /// record follows. A bad checksum with a valid terminator is always corruption.
    ///
    /// # Errors
    /// Returns [`LogCorruption`] for any other damage, or a read error.
    pub fn next_record(&mut self) -> Result<ScanResult, ScanError> {
        let offset = self.offset;
        match self.parse()? {
            Ok(txn) => {
                let record = Record { zxid: zxid_of(&txn), offset, txn };
                self.offset += (RECORD_HEADER_LEN + record.txn.len() + 1) as u64;
                self.last = record.zxid;
                Ok(ScanResult::Record(record))
            }
            Err(_) if self.file.is_zero_from(offset)? => Ok(ScanResult::End),
            Err(damage) => {
                let whole = matches!(damage, Damage::Checksum { .. });
                if whole || self.find_next_valid_record()?.is_some() {
                    return Err(LogCorruption { offset, damage }.into());
                }
                Ok(ScanResult::Torn(damage))
            }
        }
    }

    /// Validates the record at the current offset and returns its transaction.
    fn parse(&mut self) -> Result<Result<Bytes, Damage>, ReadError> {
        let at = self.offset;
        let start = self.file.read_at(at, RECORD_HEADER_LEN)?;
        let Some(head) = start.first_chunk::<RECORD_HEADER_LEN>() else {
            return Ok(Err(Damage::CutOff {
                need: RECORD_HEADER_LEN as u64,
                have: start.len() as u64,
            }));
        };

        let (written, length) = split_record_header(*head);
        let Some(txn_len) = txn_len(length) else { return Ok(Err(Damage::Length { length })) };
        let end = at + (RECORD_HEADER_LEN + txn_len) as u64;
        let Some(byte) = self.file.byte(end)? else {
            let have = self.file.remaining_from(at)?;
            return Ok(Err(Damage::CutOff { need: end + 1 - at, have }));
        };
        if byte != TERMINATOR {
            return Ok(Err(Damage::Terminator { byte }));
        }

        // Verify large records in chunks first, so that a corrupt length cannot exhaust memory.
        if txn_len > READ_LEN {
            let computed = self.checksum(at + RECORD_HEADER_LEN as u64, txn_len)?;
            if computed != written {
                return Ok(Err(Damage::Checksum { written, computed }));
            }
        }
        let start = self.file.read_at(at, RECORD_HEADER_LEN + txn_len)?;
        let txn = start.slice(RECORD_HEADER_LEN..start.len().min(RECORD_HEADER_LEN + txn_len));
        let computed = checksum_of(&txn);
        Ok(if computed == written { Ok(txn) } else { Err(Damage::Checksum { written, computed }) })
    }

    fn checksum(&mut self, mut at: u64, mut len: usize) -> Result<u64, ReadError> {
        let mut sum = Adler32::new();
        while len > 0 {
            let part = self.file.read_at(at, len.min(READ_LEN))?;
            if part.is_empty() {
                break;
            }
            let part = part.slice(..part.len().min(len));
            sum.write(&part);
            at += part.len() as u64;
            len -= part.len();
        }
        Ok(u64::from(sum.finish()))
    }

    /// Returns the offset of the next valid record with a later zxid, if there is one.
    fn find_next_valid_record(&mut self) -> Result<Option<u64>, ReadError> {
        const LEN_MIN: usize = RECORD_HEADER_LEN + TXN_HEADER_LEN;
        let mut at = self.offset + 1;
        loop {
            let part = self.file.read_at(at, LEN_MIN)?;
            let Some(places) = (part.len() + 1).checked_sub(LEN_MIN).filter(|places| *places > 0)
            else {
                return Ok(None);
            };

            if !is_zero(&part) {
                for place in 0..places {
                    // The high half of the checksum field is zero, which rules out most offsets
                    // without computing a checksum. This keeps the search linear on real files.
                    let start = &part[place..];
                    if start.starts_with(&[0; 4])
                        && self.is_later_record(at + place as u64, start)?
                    {
                        return Ok(Some(at + place as u64));
                    }
                }
            }
            at += places as u64;
        }
    }

    /// Returns whether a valid record with a later zxid starts at `at`, whose first bytes are
    /// `start`.
    fn is_later_record(&mut self, at: u64, start: &[u8]) -> Result<bool, ReadError> {
        let Some((head, txn)) = start.split_first_chunk::<RECORD_HEADER_LEN>() else {
            return Ok(false);
        };
        let (written, length) = split_record_header(*head);
        let Some(txn_len) = txn_len(length) else { return Ok(false) };
        if zxid_of(txn) <= self.last {
            return Ok(false);
        }

        if let Some(byte) = txn.get(txn_len) {
            let is_whole = *byte == TERMINATOR;
            return Ok(is_whole && checksum_of(&txn[..txn_len]) == written);
        }
        let begin = at + RECORD_HEADER_LEN as u64;
        let is_whole = self.file.byte(begin + txn_len as u64)? == Some(TERMINATOR);
        Ok(is_whole && self.checksum(begin, txn_len)? == written)
    }
}

/// Splits a record header into its checksum and length.
fn split_record_header(head: [u8; RECORD_HEADER_LEN]) -> (u64, i32) {
    let [c0, c1, c2, c3, c4, c5, c6, c7, l0, l1, l2, l3] = head;
    let written = u64::from_be_bytes([c0, c1, c2, c3, c4, c5, c6, c7]);
    (written, i32::from_be_bytes([l0, l1, l2, l3]))
}

/// Returns the length if it is large enough for a transaction.
fn txn_len(length: i32) -> Option<usize> {
    usize::try_from(length).ok().filter(|txn_len| *txn_len >= TXN_HEADER_LEN)
}

/// Extracts the zxid from an encoded transaction of at least [`TXN_HEADER_LEN`] bytes.
fn zxid_of(txn: &[u8]) -> Zxid {
    let bytes = txn[ZXID_OFFSET..ZXID_OFFSET + 8].try_into().expect("the slice has 8 bytes");
    Zxid(u64::from_be_bytes(bytes))
}
