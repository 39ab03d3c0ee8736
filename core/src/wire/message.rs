//! A complete outgoing message that can share a large value instead of copying it.

use alloc::vec::Vec;
use bytes::Bytes;

/// An encoded quorum packet, notification or client reply, built by a [`super::jute::Writer`].
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// The message's bytes, excluding the shared value.
    pub(super) own: Vec<u8>,
    /// A shared value, and the offset in `own` at which it is inserted.
    pub(super) shared: Option<(usize, Bytes)>,
}

impl Message {
    /// Returns the total size in bytes.
    pub fn size(&self) -> usize {
        self.own.len() + self.shared.as_ref().map_or(0, |(_, value)| value.len())
    }

    /// Returns the bytes before the shared value, the shared value, and the bytes after it.
    pub fn parts(&self) -> (&[u8], Option<&Bytes>, &[u8]) {
        match &self.shared {
            Some((at, value)) => (&self.own[..*at], Some(value), &self.own[*at..]),
            None => (&self.own, None, &[]),
        }
    }

    /// Returns the message as one contiguous buffer.
    pub fn into_bytes(self) -> Bytes {
        match self.parts() {
            (_, None, _) => self.own.into(),
            ([], Some(value), []) => value.clone(),
            (before, Some(value), after) => [before, value, after].concat().into(),
        }
    }
}

impl From<Bytes> for Message {
    fn from(whole: Bytes) -> Message {
        Message { own: Vec::new(), shared: Some((0, whole)) }
    }
}
