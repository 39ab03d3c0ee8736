//! The bytes of a transaction log: header, framed records, and where its valid part ends.
//!
//! A file is a 16-byte header, records, and zeros up to the preallocated length. A record is a
//! checksum, a length, the transaction's bytes and a terminator. Not here: what the bytes of a
//! transaction mean (see [`crate::wire::txn`]), and which files there are (see [`super::files`]).
//! Source: `FileTxnLog`, `FileHeader`.

mod tail;

use alloc::vec::Vec;
use bytes::Bytes;
use simd_adler32::Adler32;

use super::read::{ReadError, Window, is_zero};
use crate::limits::READ_LEN;
use crate::types::Zxid;

pub use tail::UnsyncedTail;

/// The unit that a disk writes completely or not at all, in bytes. A page is a multiple of it.
pub const SECTOR_LEN: u64 = 512;
/// The most records that a driver may write between two syncs (the default of ZooKeeper's
/// `maxBatchSize`). Recovery treats damage further from the end of the log as corruption.
pub const BATCH_MAX: usize = 1000;
/// No record joins a batch whose transactions already have this many bytes.
pub const BATCH_BYTES_MAX: usize = 16 << 20;
/// The length in bytes of a log's header.
pub const HEADER_LEN: u64 = 16;
/// The type of a transaction that is only an error, at the end of its `TxnHeader`.
const ERROR: [u8; 4] = (-1_i32).to_be_bytes();
/// What a log begins with: `ZKLG`, version 2, database 0.
const HEADER: [u8; 16] = *b"ZKLG\0\0\0\x02\0\0\0\0\0\0\0\0";
/// Checksum (8 bytes) and length (4 bytes) before a record's transaction.
const RECORD_HEAD: usize = 12;
/// The byte after a record's transaction. It is written last, so it tells that all was written.
const TERMINATOR: u8 = b'B';
/// The length of a `TxnHeader`: session, cxid, zxid, time, type.
const TXN_HEADER_LEN: usize = 32;
/// Where the zxid is in a `TxnHeader`.
const ZXID_AT: usize = 12;

/// What a log begins with.
pub fn encode_header() -> Bytes {
    Bytes::from_static(&HEADER)
}

/// The bytes of one record around a transaction's bytes.
///
/// # Panics
/// If `txn` is 2 GiB or longer; [`super::Files`] refuses such a one before.
pub fn encode_record(txn: &[u8]) -> Bytes {
    encode_records([txn].into_iter())
}

/// The same for several, one behind the other.
pub(super) fn encode_records<'a>(txns: impl Iterator<Item = &'a [u8]> + Clone) -> Bytes {
    let mut out = Vec::with_capacity(txns.clone().map(|txn| RECORD_HEAD + txn.len() + 1).sum());
    for txn in txns {
        let length = i32::try_from(txn.len()).expect("the writer refuses records of 2 GiB");
        out.extend_from_slice(&checksum_of(txn).to_be_bytes());
        out.extend_from_slice(&length.to_be_bytes());
        out.extend_from_slice(txn);
        out.push(TERMINATOR);
    }
    Bytes::from(out)
}

/// Adler-32, in the eight bytes that a record has for it.
fn checksum_of(txn: &[u8]) -> u64 {
    u64::from(simd_adler32::adler32(&txn))
}

/// One whole record with a right checksum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// Its transaction's place in the order.
    pub zxid: Zxid,
    /// Where in the file it begins, in bytes.
    pub offset: u64,
    /// The transaction's bytes; they share the memory of what was read at once.
    pub txn: Bytes,
}

impl Record {
    /// Whether this is an error that repeats the zxid of the transaction before it. ZooKeeper since
    /// 3.9.0 logs one for a request that it cannot read; it changes nothing.
    pub fn is_repeated_error(&self, last: Zxid) -> bool {
        let kind = self.txn[..TXN_HEADER_LEN].last_chunk::<4>();
        self.zxid == last && kind == Some(&ERROR)
    }
}

/// What is wrong with the bytes where a record should be.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum Damage {
    /// The header is not that of a log of version 2.
    #[error("not the header of a transaction log")]
    Header,
    /// The file ends inside the record.
    #[error("the record needs {need} bytes, {have} are left")]
    CutOff {
        /// The record's length with its frame.
        need: u64,
        /// The bytes left.
        have: u64,
    },
    /// The length is not positive though bytes follow, or too short for a transaction.
    #[error("unreasonable length {length}")]
    Length {
        /// What stands there.
        length: i32,
    },
    /// The last byte is not the terminator.
    #[error("terminator 0x{byte:02x} instead of 0x42")]
    Terminator {
        /// What stands there.
        byte: u8,
    },
    /// The whole record is there, but its bytes have changed.
    #[error("checksum 0x{computed:x}, the record says 0x{written:x}")]
    Checksum {
        /// What the record says.
        written: u64,
        /// What its bytes give.
        computed: u64,
    },
}

impl Damage {
    /// Whether the record ends in zeros, as after an interrupted write to a preallocated log.
    pub fn is_zero_fill(self) -> bool {
        matches!(self, Damage::Terminator { byte: 0 } | Damage::Length { length: 0 })
    }
}

/// Damage other than an incomplete last record. The server must not start on such a log, unless
/// [`Scan::unsynced_tail`] explains it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
#[error("at byte {offset}: {damage}")]
pub struct Corrupt {
    /// Where the damaged record begins, in bytes.
    pub offset: u64,
    /// What is wrong with it.
    pub damage: Damage,
}

/// Why a scan cannot go on.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ScanError {
    /// The log is damaged.
    #[error(transparent)]
    Corrupt(#[from] Corrupt),
    /// The file could not be read.
    #[error(transparent)]
    Read(#[from] ReadError),
}

/// What a scan finds next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Next {
    /// A record.
    Record(Record),
    /// The end; only zeros may follow.
    End,
    /// The beginning of a record that was never written to its end, and nothing valid after it.
    Torn(Damage),
}

/// Reads a log from its start, a part at a time. `R` reads so many bytes from an offset on, fewer
/// only where the file ends.
#[derive(Clone, Debug)]
pub struct Scan<R> {
    file: Window<R>,
    offset: u64,
    last: Zxid,
}

impl<R: FnMut(u64, usize) -> Result<Bytes, ReadError>> Scan<R> {
    /// Begins at the first record. `None` if the file was created but its header never reached
    /// the disk: then it is empty, all zero, or a part of the header and zeros.
    ///
    /// # Errors
    /// [`Damage::Header`] if it is no log, or one of another version; or it cannot be read.
    pub fn open(read: R) -> Result<Option<Scan<R>>, ScanError> {
        let mut file = Window::new(read);
        let start = file.from(0, HEADER.len())?;
        if start.starts_with(&HEADER[..8]) && start.len() >= HEADER.len() {
            return Ok(Some(Scan { file, offset: HEADER_LEN, last: Zxid::ZERO }));
        }
        let same = start.iter().zip(HEADER).take_while(|(have, want)| *have == want).count();
        if file.is_zero_from(same as u64)? {
            return Ok(None);
        }
        Err(Corrupt { offset: 0, damage: Damage::Header }.into())
    }

    /// Begins behind the header, whatever that is: for who wants to know what a damaged log holds.
    pub fn behind_header(read: R) -> Scan<R> {
        Scan { file: Window::new(read), offset: HEADER_LEN, last: Zxid::ZERO }
    }

    /// Goes on behind damage, with the next whole record of a later transaction; false if there is
    /// none.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn pass_damage(&mut self) -> Result<bool, ReadError> {
        let next = self.next_whole_record()?;
        self.offset = next.unwrap_or(self.offset);
        Ok(next.is_some())
    }

    /// Takes the record at which a wrong checksum was found, as it is now.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn take_changed(&mut self) -> Result<Option<Record>, ReadError> {
        let offset = self.offset;
        let start = self.file.from(offset, RECORD_HEAD)?;
        let Some(head) = start.first_chunk::<RECORD_HEAD>() else { return Ok(None) };
        let Some(txn_len) = txn_len(split_head(*head).1) else { return Ok(None) };
        let end = offset + (RECORD_HEAD + txn_len) as u64;
        if self.file.byte(end)? != Some(TERMINATOR) {
            return Ok(None);
        }
        let whole = self.file.from(offset, RECORD_HEAD + txn_len)?;
        let txn = whole.slice(RECORD_HEAD..RECORD_HEAD + txn_len);
        self.offset = end + 1;
        Ok(Some(Record { zxid: zxid_of(&txn), offset, txn }))
    }

    /// Goes on at a place where a record begins, as [`Record::offset`] said.
    pub fn go_to(&mut self, offset: u64) {
        self.offset = offset;
    }

    /// Where the next record begins, or would begin, in bytes.
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// The next record, or how the log ends.
    ///
    /// A write that was interrupted leaves a part of its last record, then zeros or nothing.
    /// So a wrong terminator, a zero length or a missing rest is a torn tail as long as no whole
    /// record follows (a client could write the bytes of a record into a value; the price of
    /// that is a refusal, never a lost record). A wrong checksum under a right terminator is
    /// reported as corruption, as in Java.
    ///
    /// # Errors
    /// [`Corrupt`] if the record is damaged in any other way; or the file cannot be read.
    pub fn next_record(&mut self) -> Result<Next, ScanError> {
        let offset = self.offset;
        match self.parse()? {
            Ok(txn) => {
                let record = Record { zxid: zxid_of(&txn), offset, txn };
                self.offset += (RECORD_HEAD + record.txn.len() + 1) as u64;
                self.last = record.zxid;
                Ok(Next::Record(record))
            }
            Err(_) if self.file.is_zero_from(offset)? => Ok(Next::End),
            Err(damage) => {
                let whole = matches!(damage, Damage::Checksum { .. });
                if whole || self.next_whole_record()?.is_some() {
                    return Err(Corrupt { offset, damage }.into());
                }
                Ok(Next::Torn(damage))
            }
        }
    }

    /// Checks the record at `offset`; gives its transaction.
    fn parse(&mut self) -> Result<Result<Bytes, Damage>, ReadError> {
        let at = self.offset;
        let start = self.file.from(at, RECORD_HEAD)?;
        let Some(head) = start.first_chunk::<RECORD_HEAD>() else {
            return Ok(Err(Damage::CutOff { need: RECORD_HEAD as u64, have: start.len() as u64 }));
        };
        let (written, length) = split_head(*head);
        let Some(txn_len) = txn_len(length) else { return Ok(Err(Damage::Length { length })) };
        let end = at + (RECORD_HEAD + txn_len) as u64;
        let Some(byte) = self.file.byte(end)? else {
            let have = self.file.left_from(at)?;
            return Ok(Err(Damage::CutOff { need: end + 1 - at, have }));
        };
        if byte != TERMINATOR {
            return Ok(Err(Damage::Terminator { byte }));
        }
        // A length that is wrong must not fill the memory.
        if txn_len > READ_LEN {
            let computed = self.checksum(at + RECORD_HEAD as u64, txn_len)?;
            if computed != written {
                return Ok(Err(Damage::Checksum { written, computed }));
            }
        }
        let start = self.file.from(at, RECORD_HEAD + txn_len)?;
        let txn = start.slice(RECORD_HEAD..start.len().min(RECORD_HEAD + txn_len));
        let computed = checksum_of(&txn);
        Ok(if computed == written { Ok(txn) } else { Err(Damage::Checksum { written, computed }) })
    }

    fn checksum(&mut self, mut at: u64, mut len: usize) -> Result<u64, ReadError> {
        let mut sum = Adler32::new();
        while len > 0 {
            let part = self.file.from(at, len.min(READ_LEN))?;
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

    /// Where behind `offset` a whole record of a later transaction begins, if one does.
    fn next_whole_record(&mut self) -> Result<Option<u64>, ReadError> {
        const LEN_MIN: usize = RECORD_HEAD + TXN_HEADER_LEN;
        let mut at = self.offset + 1;
        loop {
            let part = self.file.from(at, LEN_MIN)?;
            let Some(places) = (part.len() + 1).checked_sub(LEN_MIN).filter(|places| *places > 0)
            else {
                return Ok(None);
            };
            if !is_zero(&part) {
                for place in 0..places {
                    // The high half of a checksum and the sign of a length are zero: most places
                    // fall out before a checksum is computed, so this stays linear on real files.
                    let start = &part[place..];
                    if start.starts_with(&[0; 4]) && self.is_later(at + place as u64, start)? {
                        return Ok(Some(at + place as u64));
                    }
                }
            }
            at += places as u64;
        }
    }

    /// Whether a whole record of a later transaction begins at this place, with these bytes.
    fn is_later(&mut self, at: u64, start: &[u8]) -> Result<bool, ReadError> {
        let Some((head, txn)) = start.split_first_chunk::<RECORD_HEAD>() else { return Ok(false) };
        let (written, length) = split_head(*head);
        let Some(txn_len) = txn_len(length) else { return Ok(false) };
        if zxid_of(txn) <= self.last {
            return Ok(false);
        }
        if let Some(byte) = txn.get(txn_len) {
            let is_whole = *byte == TERMINATOR;
            return Ok(is_whole && checksum_of(&txn[..txn_len]) == written);
        }
        let begin = at + RECORD_HEAD as u64;
        let is_whole = self.file.byte(begin + txn_len as u64)? == Some(TERMINATOR);
        Ok(is_whole && self.checksum(begin, txn_len)? == written)
    }
}

/// Checksum and length of a record.
fn split_head(head: [u8; RECORD_HEAD]) -> (u64, i32) {
    let [c0, c1, c2, c3, c4, c5, c6, c7, l0, l1, l2, l3] = head;
    let written = u64::from_be_bytes([c0, c1, c2, c3, c4, c5, c6, c7]);
    (written, i32::from_be_bytes([l0, l1, l2, l3]))
}

/// A length that a transaction can have.
fn txn_len(length: i32) -> Option<usize> {
    usize::try_from(length).ok().filter(|txn_len| *txn_len >= TXN_HEADER_LEN)
}

/// The zxid in a transaction's bytes, which are at least [`TXN_HEADER_LEN`] long.
fn zxid_of(txn: &[u8]) -> Zxid {
    let bytes = txn[ZXID_AT..ZXID_AT + 8].try_into().expect("eight bytes make a long");
    Zxid(u64::from_be_bytes(bytes))
}
