//! The buffer that JSON text is written to, a few bytes at a time.
//!
//! In the WebAssembly module, which is optimized for size, each `Vec::extend_from_slice` makes
//! several calls and ends in `memory.copy`. That costs far more than copying a short key bytewise.

/// The size of a buffer's first allocation, which holds most trace events.
const CAPACITY_MIN: usize = 256;
/// The most bytes that are zeroed in advance. Spare capacity beyond them stays untouched.
const SPARE_MAX: usize = 16 << 10;

#[derive(Default)]
pub(super) struct TextBuffer {
    /// The text, followed by spare bytes.
    bytes: Vec<u8>,
    len: usize,
}

impl TextBuffer {
    pub(super) fn push(&mut self, byte: u8) {
        let end = self.len;
        self.with_room_for(1)[end] = byte;
        self.len += 1;
    }

    pub(super) fn extend(&mut self, bytes: &[u8]) {
        let mut end = self.len;
        let buffer = self.with_room_for(bytes.len());
        for &byte in bytes {
            buffer[end] = byte;
            end += 1;
        }
        self.len = end;
    }

    /// Returns a slice, because indexing a `Vec` is a call too.
    #[inline(always)]
    fn with_room_for(&mut self, count: usize) -> &mut [u8] {
        if self.len + count > self.bytes.len() {
            self.grow(count);
        }
        &mut self.bytes
    }

    #[cold]
    fn grow(&mut self, count: usize) {
        let spare = self.len.clamp(CAPACITY_MIN, SPARE_MAX);
        self.bytes.append(&mut vec![0; spare.max(count)]);
    }

    pub(super) fn into_string(mut self) -> String {
        self.bytes.truncate(self.len);
        String::from_utf8(self.bytes).expect("strings are only split at ASCII characters")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_its_text_while_it_grows() {
        let mut buffer = TextBuffer::default();
        for _ in 0..SPARE_MAX {
            buffer.push(b'/');
            buffer.extend("节点".as_bytes());
        }
        assert_eq!(buffer.into_string(), "/节点".repeat(SPARE_MAX));
        assert_eq!(TextBuffer::default().into_string(), "");
    }

    #[test]
    fn takes_more_than_its_spare_bytes_at_once() {
        let text = "a".repeat(3 * SPARE_MAX);
        let mut buffer = TextBuffer::default();
        buffer.push(b'/');
        buffer.extend(text.as_bytes());
        assert_eq!(buffer.into_string(), format!("/{text}"));
    }
}
