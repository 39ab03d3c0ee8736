//! Splits a connection's incoming bytes into length-prefixed frames.
//!
//! Complete frames are sliced from their chunk without copying. The bytes of a partial frame are
//! accumulated and copied at most twice, so a large frame in many small chunks takes linear time.

use alloc::vec::Vec;
use bytes::{Buf, Bytes};
use core::hash::{Hash, Hasher};

use crate::limits::COPY_OUT_MAX;

/// A framing error, after which the connection must be closed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum FrameError {
    /// A frame's length is negative or above the limit.
    #[error("invalid frame length {length}: the maximum is {max}")]
    BadLength {
        /// The declared length.
        length: i32,
        /// The maximum allowed length.
        max: usize,
    },
}

/// A buffer of received, unconsumed bytes. Buffers compare equal if their contents do.
#[derive(Clone, Debug, Default)]
pub struct FrameBuffer {
    /// The unread bytes, if they arrived in one chunk.
    chunk: Bytes,
    /// The unread bytes, if they arrived in several chunks. `chunk` is then empty.
    gathered: Vec<u8>,
}

impl FrameBuffer {
    /// Appends received bytes.
    pub fn push(&mut self, chunk: Bytes) {
        if self.is_empty() {
            self.gathered = Vec::new();
            self.chunk = chunk;
            return;
        }
        if self.gathered.is_empty() {
            self.gathered = Vec::with_capacity(self.chunk.len() + chunk.len());
            self.gathered.extend_from_slice(&self.chunk);
            self.chunk = Bytes::new();
        }
        self.gathered.extend_from_slice(&chunk);
    }

    /// Returns the unread bytes without consuming them.
    pub fn peek(&self) -> &[u8] {
        if self.gathered.is_empty() { &self.chunk } else { &self.gathered }
    }

    /// Returns the number of unread bytes.
    pub fn len(&self) -> usize {
        self.peek().len()
    }

    /// Returns whether all bytes have been consumed.
    pub fn is_empty(&self) -> bool {
        self.peek().is_empty()
    }

    /// Consumes and returns the next `n` bytes.
    ///
    /// # Panics
    /// If fewer than `n` bytes are buffered.
    pub fn take(&mut self, n: usize) -> Bytes {
        self.unread().split_to(n)
    }

    /// Discards the next `n` bytes, which must be buffered.
    pub(super) fn skip(&mut self, n: usize) {
        let unread = self.unread();
        unread.advance(n);
        if unread.is_empty() {
            // Release the chunk's memory.
            *unread = Bytes::new();
        }
    }

    /// Moves all unread bytes into `chunk` and returns it.
    fn unread(&mut self) -> &mut Bytes {
        if !self.gathered.is_empty() {
            self.chunk = Bytes::from(core::mem::take(&mut self.gathered));
        }
        &mut self.chunk
    }

    /// Like [`FrameBuffer::take`], but the result has an allocation of about its own size.
    pub(super) fn take_owned(&mut self, n: usize) -> Bytes {
        let is_alone = self.gathered.len() == n && self.gathered.capacity() <= n + n / 8;
        let message = self.take(n);
        if is_alone { message } else { Bytes::copy_from_slice(&message) }
    }

    /// Moves the start of an incomplete message out of its chunk, with room for `len` bytes in all.
    pub(super) fn gather(&mut self, len: usize) {
        self.gathered.reserve_exact(len.saturating_sub(self.gathered.len()));
        self.gathered.extend_from_slice(&core::mem::take(&mut self.chunk));
    }

    /// Copies a short remainder out of its chunk, because the rest may take long to arrive.
    pub(crate) fn release_chunk(&mut self) {
        if self.len() <= COPY_OUT_MAX {
            self.gather(self.len());
        }
    }

    /// Returns the payload of the next frame without consuming it, if that frame is complete.
    pub(crate) fn peek_frame(&self) -> Option<&[u8]> {
        let (prefix, rest) = self.peek().split_first_chunk::<4>()?;
        rest.get(..usize::try_from(i32::from_be_bytes(*prefix)).ok()?)
    }

    /// Consumes the next frame and returns its payload, or `None` if it is incomplete.
    ///
    /// # Errors
    /// `BadLength` if the frame's length is negative or above `max`.
    pub fn next_frame(&mut self, max: usize) -> Result<Option<Bytes>, FrameError> {
        let Some(prefix) = self.peek().first_chunk::<4>() else { return Ok(None) };
        let length = i32::from_be_bytes(*prefix);
        let frame_len = match usize::try_from(length) {
            Ok(n) if n <= max => n,
            Ok(_) | Err(_) => return Err(FrameError::BadLength { length, max }),
        };

        if self.len() - 4 < frame_len {
            return Ok(None);
        }
        let mut frame = self.take(4 + frame_len);
        frame.advance(4);
        Ok(Some(frame))
    }
}

impl PartialEq for FrameBuffer {
    fn eq(&self, other: &Self) -> bool {
        self.peek() == other.peek()
    }
}

impl Eq for FrameBuffer {}

impl Hash for FrameBuffer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.peek().hash(state);
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub(crate) fn buffer(bytes: &[u8]) -> FrameBuffer {
        let mut buffer = FrameBuffer::default();
        buffer.push(Bytes::copy_from_slice(bytes));
        buffer
    }

    #[test]
    fn complete_frame_is_not_copied() {
        let chunk = Bytes::from_static(&[0, 0, 0, 2, 7, 8, 0, 0, 0, 1, 9]);
        let mut buffer = FrameBuffer::default();
        buffer.push(chunk.clone());
        for place in [4..6, 10..11] {
            let frame = buffer.next_frame(8).expect("valid length").expect("complete frame");
            assert_eq!(frame, chunk[place.clone()]);
            assert_eq!(frame.as_ptr(), chunk[place].as_ptr());
        }
        assert!(buffer.is_empty());
    }

    #[test]
    fn chunked_frame_is_accumulated_in_place() {
        let mut buffer = buffer(&[0, 8, 0, 0]);
        let mut moves = 0;
        let mut place = buffer.peek().as_ptr();
        for _ in 0..0x8_0000 / 16 {
            assert_eq!(buffer.next_frame(0x8_0000), Ok(None));
            buffer.push(Bytes::from_static(&[1; 16]));
            moves += u32::from(place != buffer.peek().as_ptr());
            place = buffer.peek().as_ptr();
        }
        // The capacity doubles; otherwise there would be 32,768 reallocations.
        assert!(moves <= 20);
        let frame = buffer.next_frame(0x8_0000).expect("valid length");
        assert_eq!(frame.expect("complete frame").as_ptr(), place.wrapping_add(4));
    }

    #[test]
    fn rejects_bad_length_before_payload_arrives() {
        for (prefix, length) in [([0, 0, 0, 9], 9), ([0xff; 4], -1)] {
            let mut buffer = buffer(&prefix);
            assert_eq!(buffer.next_frame(8), Err(FrameError::BadLength { length, max: 8 }));
        }
    }

    #[test]
    fn equality_ignores_chunk_boundaries() {
        let whole = buffer(&[0, 0, 0]);
        let mut cut = buffer(&[0]);
        cut.push(Bytes::from_static(&[0, 0]));
        assert_eq!(whole, cut);
        cut.push(Bytes::from_static(&[0]));
        assert_ne!(whole, cut);
    }
}
