//! Jute, ZooKeeper's serialization format: big-endian integers and length-prefixed buffers.
//!
//! Records have no tags or overall length, so each record type defines its own decoder. See
//! [`crate::wire::frame`] for framing. Source: `org.apache.jute.BinaryInputArchive` and
//! `BinaryOutputArchive`. Invalid UTF-8 is an error, except in [`Reader::java_string`].

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::{Buf, Bytes};

use super::message::{Message, OwnBytes};
use crate::limits::ZERO_COPY_BYTES_MIN;

/// An error from decoding a jute record. Offsets are relative to the start of the record.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum JuteError {
    /// The input ends in the middle of a field.
    #[error("truncated field at byte {offset}: expected {need} bytes, only {have} remain")]
    Short {
        /// The offset of the field.
        offset: usize,
        /// The field's length in bytes.
        need: usize,
        /// The number of bytes remaining.
        have: usize,
    },
    /// The length of a buffer or string is below -1 or above the limit.
    #[error("invalid field length {length} at byte {offset}: the maximum is {max}")]
    UnreasonableLength {
        /// The offset of the length prefix.
        offset: usize,
        /// The declared length.
        length: i32,
        /// The maximum allowed length.
        max: usize,
    },
    /// A vector's count is below -1, or too large for the remaining input.
    #[error("invalid vector length {count} at byte {offset}: only {have} bytes remain")]
    UnreasonableCount {
        /// The offset of the count.
        offset: usize,
        /// The declared count.
        count: i32,
        /// The number of bytes remaining.
        have: usize,
    },
    /// A string is not valid UTF-8.
    #[error("string at byte {offset} is not valid UTF-8")]
    BadUtf8 {
        /// The offset of the string.
        offset: usize,
    },
    /// A required value is null.
    #[error("unexpected null value at byte {offset}")]
    Null {
        /// The offset of the null marker.
        offset: usize,
    },
}

/// Decodes jute fields in sequence. Buffers share the input's memory.
#[derive(Clone, Debug)]
pub struct Reader {
    bytes: Bytes,
    offset: usize,
    length_max: usize,
}

impl Reader {
    /// Creates a reader that accepts buffers and strings of up to `length_max` bytes.
    #[inline]
    pub fn new(bytes: Bytes, length_max: usize) -> Reader {
        Reader { bytes, offset: 0, length_max }
    }

    /// Returns the number of bytes read so far.
    pub fn offset(&self) -> usize {
        self.offset
    }

    /// Returns the number of bytes remaining.
    #[inline]
    pub fn remaining(&self) -> usize {
        self.bytes.len() - self.offset
    }

    /// Consumes the reader and returns the remaining bytes.
    pub(crate) fn rest(mut self) -> Bytes {
        self.bytes.advance(self.offset);
        self.bytes
    }

    /// Reads a boolean. As in Java, any nonzero byte is true.
    ///
    /// # Errors
    /// `Short` at the end of the input.
    pub(crate) fn boolean(&mut self) -> Result<bool, JuteError> {
        Ok(self.array::<1>()? != [0])
    }

    /// Reads a big-endian `i32`.
    ///
    /// # Errors
    /// `Short` if fewer than 4 bytes remain.
    #[inline]
    pub fn int(&mut self) -> Result<i32, JuteError> {
        Ok(i32::from_be_bytes(self.array()?))
    }

    /// Reads a big-endian `i64`.
    ///
    /// # Errors
    /// `Short` if fewer than 8 bytes remain.
    #[inline]
    pub fn long(&mut self) -> Result<i64, JuteError> {
        Ok(i64::from_be_bytes(self.array()?))
    }

    /// Reads a buffer without copying it. Returns `None` for null.
    ///
    /// # Errors
    /// `Short` or `UnreasonableLength`.
    pub fn buffer(&mut self) -> Result<Option<Bytes>, JuteError> {
        let Some(length) = self.length()? else { return Ok(None) };
        let start = self.advance(length)?;
        Ok(Some(self.bytes.slice(start..start + length)))
    }

    /// Reads a UTF-8 string. Returns `None` for null.
    ///
    /// # Errors
    /// `Short`, `UnreasonableLength` or `BadUtf8`.
    pub(crate) fn ustring(&mut self) -> Result<Option<&str>, JuteError> {
        let offset = self.offset + size_of::<i32>();
        self.slice()?.map(str::from_utf8).transpose().map_err(|_| JuteError::BadUtf8 { offset })
    }

    /// Reads a UTF-8 string that must not be null, such as a path.
    ///
    /// # Errors
    /// `Null`, or any error of [`Reader::ustring`].
    pub fn text(&mut self) -> Result<Arc<str>, JuteError> {
        let offset = self.offset;
        self.ustring()?.map(Arc::from).ok_or(JuteError::Null { offset })
    }

    /// Reads a string as ZooKeeper writes it, joining surrogate halves that were encoded
    /// separately. Other invalid UTF-8 becomes U+FFFD, as in Java.
    ///
    /// # Errors
    /// `Short` or `UnreasonableLength`.
    pub(crate) fn java_string(&mut self) -> Result<Option<Cow<'_, str>>, JuteError> {
        Ok(self.slice()?.map(decode_java_string))
    }

    /// Reads a buffer or an undecoded string as a slice. Returns `None` for null.
    #[inline]
    pub(super) fn slice(&mut self) -> Result<Option<&[u8]>, JuteError> {
        let Some(length) = self.length()? else { return Ok(None) };
        let start = self.advance(length)?;
        Ok(Some(&self.bytes[start..start + length]))
    }

    /// Reads a [`Reader::java_string`] that must not be null, such as a path in a transaction.
    ///
    /// # Errors
    /// `Short`, `UnreasonableLength` or `Null`.
    pub(crate) fn non_null_java_string(&mut self) -> Result<Arc<str>, JuteError> {
        let offset = self.offset;
        self.java_string()?.map(Arc::from).ok_or(JuteError::Null { offset })
    }

    /// Reads a vector whose elements take at least `element_min` bytes each, or `None` for null.
    /// The allocation is bounded by the size of the remaining input.
    ///
    /// # Errors
    /// `Short`, `UnreasonableCount`, or any error of `read`.
    pub fn vector<T>(
        &mut self,
        element_min: usize,
        mut read: impl FnMut(&mut Reader) -> Result<T, JuteError>,
    ) -> Result<Option<Vec<T>>, JuteError> {
        assert!(element_min > 0);
        let offset = self.offset;
        let count = self.int()?;
        if count == -1 {
            return Ok(None);
        }

        let have = self.remaining();
        let unreasonable = JuteError::UnreasonableCount { offset, count, have };
        let count = usize::try_from(count).map_err(|_| unreasonable)?;
        if count > have / element_min {
            return Err(unreasonable);
        }

        let mut elements = Vec::with_capacity(count);
        for _ in 0..count {
            elements.push(read(self)?);
        }
        Ok(Some(elements))
    }

    #[inline]
    fn length(&mut self) -> Result<Option<usize>, JuteError> {
        let offset = self.offset;
        let length = self.int()?;
        if length == -1 {
            return Ok(None);
        }
        match usize::try_from(length) {
            Ok(n) if n <= self.length_max => Ok(Some(n)),
            Ok(_) | Err(_) => {
                Err(JuteError::UnreasonableLength { offset, length, max: self.length_max })
            }
        }
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], JuteError> {
        let rest = &self.bytes[self.offset..];
        let Some(array) = rest.first_chunk() else {
            return Err(JuteError::Short { offset: self.offset, need: N, have: rest.len() });
        };
        self.offset += N;
        Ok(*array)
    }

    /// Advances by `need` bytes and returns the previous offset.
    #[inline]
    fn advance(&mut self, need: usize) -> Result<usize, JuteError> {
        let offset = self.offset;
        let have = self.remaining();
        if need > have {
            return Err(JuteError::Short { offset, need, have });
        }
        self.offset += need;
        Ok(offset)
    }
}

/// Decodes the bytes of a [`Reader::java_string`].
pub(super) fn decode_java_string(bytes: &[u8]) -> Cow<'_, str> {
    match core::str::from_utf8(bytes) {
        Ok(text) => Cow::Borrowed(text),
        Err(_) => Cow::Owned(join_surrogates(bytes)),
    }
}

/// Decodes UTF-8 in which surrogates may be encoded as three bytes each.
fn join_surrogates(mut bytes: &[u8]) -> String {
    let surrogate = |bytes: &[u8]| match *bytes {
        [0xed, high @ 0xa0..=0xbf, low @ 0x80..=0xbf, ..] => {
            Some(0xd000 | u16::from(high & 0x3f) << 6 | u16::from(low & 0x3f))
        }
        _ => None,
    };

    let mut units = Vec::with_capacity(bytes.len());
    while let Some(chunk) = bytes.utf8_chunks().next() {
        units.extend(chunk.valid().encode_utf16());
        bytes = &bytes[chunk.valid().len()..];
        if let Some(unit) = surrogate(bytes) {
            units.push(unit);
            bytes = &bytes[3..];
        } else if !bytes.is_empty() {
            units.push(0xfffd);
            bytes = &bytes[chunk.invalid().len()..];
        }
    }
    String::from_utf16_lossy(&units)
}

/// Encodes jute fields in sequence.
#[derive(Clone, Debug, Default)]
pub struct Writer {
    /// The bytes written so far, excluding the shared value.
    own: Vec<u8>,
    /// A shared value, and the offset in `own` at which it is inserted.
    shared: Option<(usize, Bytes)>,
}

impl Writer {
    /// Creates an empty writer with room for `capacity` bytes.
    pub(crate) fn with_capacity(capacity: usize) -> Writer {
        Writer { own: Vec::with_capacity(capacity), shared: None }
    }

    /// Writes a boolean as one byte.
    pub(crate) fn boolean(&mut self, value: bool) {
        self.own.push(u8::from(value));
    }

    /// Writes a big-endian `i32`.
    #[inline]
    pub fn int(&mut self, value: i32) {
        self.raw(&value.to_be_bytes());
    }

    /// Writes a big-endian `i64`.
    #[inline]
    pub fn long(&mut self, value: i64) {
        self.raw(&value.to_be_bytes());
    }

    /// Writes a buffer. Null is encoded as length -1.
    pub fn buffer(&mut self, value: Option<&[u8]>) {
        match value {
            Some(bytes) => {
                self.length(bytes.len());
                self.raw(bytes);
            }
            None => self.int(-1),
        }
    }

    /// Writes a buffer. The first large buffer of a message is shared instead of copied.
    pub fn shared_buffer(&mut self, value: Option<&Bytes>) {
        let Some(value) = value else { return self.int(-1) };
        self.length(value.len());
        self.shared_raw(value);
    }

    /// Like [`Writer::shared_buffer`], but without a length prefix.
    pub(super) fn shared_raw(&mut self, value: &Bytes) {
        if value.len() >= ZERO_COPY_BYTES_MIN && self.shared.is_none() {
            self.shared = Some((self.own.len(), value.clone()));
        } else {
            self.raw(value);
        }
    }

    /// Returns the capacity needed to write `value` with [`Writer::shared_buffer`].
    pub(crate) fn capacity_for(value: Option<&Bytes>) -> usize {
        value.map(Bytes::len).filter(|len| *len < ZERO_COPY_BYTES_MIN).unwrap_or(0)
    }

    /// Writes a non-null string.
    pub fn ustring(&mut self, value: &str) {
        self.buffer(Some(value.as_bytes()));
    }

    /// Writes a non-null vector.
    pub fn vector<T>(&mut self, elements: &[T], mut write: impl FnMut(&mut Writer, &T)) {
        self.length(elements.len());
        for element in elements {
            write(self, element);
        }
    }

    /// Writes raw bytes without a length prefix.
    #[inline]
    pub fn raw(&mut self, bytes: &[u8]) {
        self.own.extend_from_slice(bytes);
    }

    /// Returns the encoded bytes.
    pub fn finish(self) -> Bytes {
        self.into_message().into_bytes()
    }

    /// Returns the encoded bytes as a [`Message`], without copying a shared buffer.
    pub fn into_message(self) -> Message {
        Message { own: OwnBytes::Heap(self.own), shared: self.shared }
    }

    /// Fills in the length prefix and returns the frame.
    ///
    /// # Panics
    /// If the writer was not created by [`Writer::frame`].
    pub fn finish_frame(self) -> Bytes {
        self.into_frame().into_bytes()
    }

    /// Fills in the length prefix and returns the frame as a [`Message`].
    ///
    /// # Panics
    /// If the writer was not created by [`Writer::frame`].
    pub(crate) fn into_frame(mut self) -> Message {
        let size = self.own.len() + self.shared.as_ref().map_or(0, |(_, value)| value.len());
        let length = size.checked_sub(4).expect("frame has a length prefix");
        let length = i32::try_from(length).expect("frame length fits in an i32");
        self.own[..4].copy_from_slice(&length.to_be_bytes());
        self.into_message()
    }

    /// Creates a writer for a frame of about `capacity` bytes. Complete it with
    /// [`Writer::finish_frame`].
    pub fn frame(capacity: usize) -> Writer {
        let mut writer = Writer::with_capacity(4 + capacity);
        writer.int(0);
        writer
    }

    /// Writes the length prefix of a buffer whose contents are written separately.
    pub(crate) fn length(&mut self, length: usize) {
        self.int(i32::try_from(length).expect("length fits in an i32"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reader(bytes: &'static [u8]) -> Reader {
        Reader::new(Bytes::from_static(bytes), 8)
    }

    #[test]
    fn null_and_empty_differ() {
        assert_eq!(reader(&[0xff; 4]).buffer(), Ok(None));
        assert_eq!(reader(&[0; 4]).buffer(), Ok(Some(Bytes::new())));
        assert_eq!(reader(&[0xff; 4]).ustring(), Ok(None));
        assert_eq!(reader(&[0; 4]).ustring(), Ok(Some("")));
        assert_eq!(reader(&[0xff; 4]).text(), Err(JuteError::Null { offset: 0 }));
    }

    #[test]
    fn buffers_share_input_memory() {
        let bytes = Bytes::from_static(&[0, 0, 0, 2, 7, 8]);
        let buffer = Reader::new(bytes.clone(), 8).buffer().expect("valid buffer");
        assert_eq!(buffer.expect("non-null buffer").as_ptr(), bytes[4..].as_ptr());
    }

    #[test]
    fn lengths_are_checked() {
        let short = JuteError::Short { offset: 4, need: 3, have: 1 };
        assert_eq!(reader(&[0, 0, 0, 3, 1]).buffer(), Err(short));
        let long = JuteError::UnreasonableLength { offset: 0, length: 9, max: 8 };
        assert_eq!(reader(&[0, 0, 0, 9]).buffer(), Err(long));
        let negative = JuteError::UnreasonableLength { offset: 0, length: -2, max: 8 };
        assert_eq!(reader(&[0xff, 0xff, 0xff, 0xfe]).ustring(), Err(negative));
        let bad = JuteError::BadUtf8 { offset: 4 };
        assert_eq!(reader(&[0, 0, 0, 1, 0xff]).ustring(), Err(bad));
    }

    #[test]
    fn rejects_count_larger_than_input() {
        let count = JuteError::UnreasonableCount { offset: 0, count: i32::MAX, have: 4 };
        let claim = &[0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0];
        assert_eq!(reader(claim).vector(4, Reader::text), Err(count));
        assert_eq!(reader(&[0xff; 4]).vector(4, Reader::text), Ok(None));
        assert_eq!(reader(&[0; 4]).vector(4, Reader::text), Ok(Some(Vec::new())));
    }
}
