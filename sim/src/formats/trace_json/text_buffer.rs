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
        self.append(byte);
    }

    pub(super) fn extend(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            self.append(byte);
        }
    }

    #[inline(always)]
    fn append(&mut self, byte: u8) {
        if self.len == self.bytes.len() {
            self.grow();
        }
        self.bytes[self.len] = byte;
        self.len += 1;
    }

    #[cold]
    fn grow(&mut self) {
        self.bytes.resize(self.len + self.len.clamp(CAPACITY_MIN, SPARE_MAX), 0);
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
}
