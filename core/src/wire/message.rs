//! A complete outgoing message that can share a large value instead of copying it.

use alloc::vec::Vec;
use bytes::Bytes;

/// The length of a quorum packet without its payload and identities, in bytes.
pub(super) const INLINE_LEN: usize = 20;

/// An encoded quorum packet, notification or client reply, built by a [`super::jute::Writer`].
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// The message's bytes, excluding the shared value.
    pub(super) own: OwnBytes,
    /// A shared value, and the offset in `own` at which it is inserted.
    pub(super) shared: Option<(usize, Bytes)>,
}

/// The bytes that a message owns. Most quorum packets need no allocation.
#[derive(Clone, Debug)]
pub(super) enum OwnBytes {
    Inline([u8; INLINE_LEN]),
    Heap(Vec<u8>),
}

impl OwnBytes {
    #[inline]
    fn as_slice(&self) -> &[u8] {
        match self {
            OwnBytes::Inline(bytes) => bytes,
            OwnBytes::Heap(bytes) => bytes,
        }
    }
}

impl Default for OwnBytes {
    fn default() -> OwnBytes {
        OwnBytes::Heap(Vec::new())
    }
}

impl Message {
    /// Returns the total size in bytes.
    #[inline]
    pub fn size(&self) -> usize {
        self.own.as_slice().len() + self.shared.as_ref().map_or(0, |(_, value)| value.len())
    }

    /// Returns the bytes before the shared value, the shared value, and the bytes after it.
    #[inline]
    pub fn parts(&self) -> (&[u8], Option<&Bytes>, &[u8]) {
        let own = self.own.as_slice();
        match &self.shared {
            Some((at, value)) => (&own[..*at], Some(value), &own[*at..]),
            None => (own, None, &[]),
        }
    }

    /// Returns the message as one contiguous buffer.
    pub fn into_bytes(self) -> Bytes {
        match self.parts() {
            (_, None, _) => match self.own {
                OwnBytes::Inline(bytes) => Bytes::copy_from_slice(&bytes),
                OwnBytes::Heap(bytes) => bytes.into(),
            },
            ([], Some(value), []) => value.clone(),
            (before, Some(value), after) => [before, value, after].concat().into(),
        }
    }
}

impl From<Bytes> for Message {
    fn from(whole: Bytes) -> Message {
        Message { own: OwnBytes::default(), shared: Some((0, whole)) }
    }
}
