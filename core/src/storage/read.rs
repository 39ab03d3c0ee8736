//! Chunked file reading, so that no file has to fit in memory.

use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use super::names::FileId;
use crate::limits::READ_LEN;

/// An error that the driver reports when a file cannot be read.
#[derive(Clone, PartialEq, Eq, Debug, Hash, thiserror::Error)]
#[error("{message}")]
pub struct ReadError {
    /// The operating system's error message.
    pub message: String,
}

/// A driver callback that reads `len` bytes at `offset`, or fewer at end of file. For `.gz` and
/// `.snappy` files it returns the decompressed bytes.
pub(crate) type ReadFile<'a> = dyn FnMut(&FileId, u64, usize) -> Result<Bytes, ReadError> + 'a;

/// Returns up to `len` bytes at offset `at` of an in-memory file, like [`ReadFile`].
pub fn slice_at(file: &Bytes, at: u64, len: usize) -> Bytes {
    let from = usize::try_from(at).map_or(file.len(), |at| at.min(file.len()));
    file.slice(from..file.len().min(from.saturating_add(len)))
}

/// Returns a reader over in-memory bytes, for use with a [`super::txnlog::LogScanner`].
pub fn in_memory(file: Bytes) -> impl FnMut(u64, usize) -> Result<Bytes, ReadError> {
    move |at, len| Ok(slice_at(&file, at, len))
}

/// Reads an entire small file.
pub(super) fn read_to_end(file: &FileId, read: &mut ReadFile<'_>) -> Result<Bytes, ReadError> {
    let mut whole = Vec::new();
    loop {
        let part = read(file, whole.len() as u64, READ_LEN)?;
        let at_eof = part.len() < READ_LEN;
        if at_eof && whole.is_empty() {
            return Ok(part);
        }
        whole.extend_from_slice(&part);
        if at_eof {
            return Ok(Bytes::from(whole));
        }
    }
}

/// A buffered, random-access reader over one file.
#[derive(Clone, Debug)]
pub(super) struct BufferedFile<R> {
    read: R,
    start: u64,
    bytes: Bytes,
    /// Whether the buffer extends to the end of the file.
    at_eof: bool,
}

impl<R: FnMut(u64, usize) -> Result<Bytes, ReadError>> BufferedFile<R> {
    pub(super) fn new(read: R) -> BufferedFile<R> {
        BufferedFile { read, start: 0, bytes: Bytes::new(), at_eof: false }
    }

    /// Returns at least `len` bytes starting at `at`, or fewer at end of file. Sequential access
    /// reads each byte from the file only once.
    pub(super) fn read_at(&mut self, at: u64, len: usize) -> Result<Bytes, ReadError> {
        let skipped = at.checked_sub(self.start).and_then(|skipped| usize::try_from(skipped).ok());
        let kept = match skipped {
            Some(skipped) if skipped <= self.bytes.len() => self.bytes.slice(skipped..),
            Some(_) | None => Bytes::new(),
        };
        let is_contiguous = at + kept.len() as u64 == self.start + self.bytes.len() as u64;
        if kept.len() >= len || (is_contiguous && self.at_eof) {
            return Ok(kept);
        }

        let wanted = len.max(READ_LEN) - kept.len();
        self.bytes = Bytes::new();
        let more = (self.read)(at + kept.len() as u64, wanted)?;
        self.at_eof = more.len() < wanted;
        self.bytes = if kept.is_empty() { more } else { Bytes::from([kept, more].concat()) };
        self.start = at;
        Ok(self.bytes.clone())
    }

    /// Returns the byte at `at`, or `None` past the end of the file, without changing the buffer.
    pub(super) fn byte(&mut self, at: u64) -> Result<Option<u8>, ReadError> {
        let within = at.checked_sub(self.start).and_then(|at| usize::try_from(at).ok());
        match within.and_then(|at| self.bytes.get(at)) {
            Some(byte) => Ok(Some(*byte)),
            None => Ok((self.read)(at, 1)?.first().copied()),
        }
    }

    /// Returns whether all bytes from `at` to the end of the file are zero.
    pub(super) fn is_zero_from(&mut self, mut at: u64) -> Result<bool, ReadError> {
        loop {
            let part = self.read_at(at, 1)?;
            if part.is_empty() || !is_zero(&part) {
                return Ok(part.is_empty());
            }
            at += part.len() as u64;
        }
    }

    /// Returns the number of bytes from `at` to the end of the file.
    pub(super) fn remaining_from(&mut self, at: u64) -> Result<u64, ReadError> {
        let mut end = at;
        loop {
            match self.read_at(end, 1)?.len() as u64 {
                0 => return Ok(end - at),
                len => end += len,
            }
        }
    }
}

/// Returns whether all bytes are zero. Works in blocks, because a log may end in megabytes of
/// zeros.
pub(super) fn is_zero(bytes: &[u8]) -> bool {
    const ZEROS: &[u8] = &[0; 1024];
    bytes.chunks(ZEROS.len()).all(|chunk| ZEROS.starts_with(chunk))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_at_arbitrary_offsets() {
        let file: Vec<u8> = (0..3 * READ_LEN).map(|at| (at % 251) as u8).collect();
        let mut reads = 0;
        let read = |at: u64, len: usize| {
            reads += 1;
            Ok(slice_at(&Bytes::copy_from_slice(&file), at, len))
        };
        let mut window = BufferedFile::new(read);
        for at in [0, 5, READ_LEN - 1, READ_LEN, 3 * READ_LEN - 3, 2, 3 * READ_LEN, 4 * READ_LEN] {
            let part = window.read_at(at as u64, 10).expect("in-memory read");
            let there = &file[at.min(file.len())..];
            assert!(part.len() >= there.len().min(10) && there.starts_with(&part), "{at}");
            let byte = window.byte(at as u64 + 1).expect("in-memory read");
            assert_eq!(byte, file.get(at + 1).copied());
        }
        assert_eq!(window.remaining_from(7), Ok(file.len() as u64 - 7));
        assert!(reads < 30, "{reads}");
    }
}
