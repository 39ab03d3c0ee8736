//! What is sent on a connection: framed and complete, and without a copy of a large value.

use alloc::vec::Vec;
use bytes::Bytes;

/// A peer packet, a notification or a reply to a client. A [`super::jute::Writer`] makes it.
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// All its bytes but those of `shared`.
    pub(super) own: Vec<u8>,
    /// A value that others have too, and where in `own` it belongs.
    pub(super) shared: Option<(usize, Bytes)>,
}

impl Message {
    /// How many bytes it has.
    pub fn size(&self) -> usize {
        self.own.len() + self.shared.as_ref().map_or(0, |(_, value)| value.len())
    }

    /// Its bytes in order: its own, those that it shares, and its own again.
    pub fn parts(&self) -> (&[u8], Option<&Bytes>, &[u8]) {
        match &self.shared {
            Some((at, value)) => (&self.own[..*at], Some(value), &self.own[*at..]),
            None => (&self.own, None, &[]),
        }
    }

    /// Its bytes in one piece.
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
