//! What waits to be written to one connection.
//!
//! Small messages are joined, as the system pays for each piece; large values stay where they are.

use std::collections::VecDeque;

use bytes::{Bytes, BytesMut};
use zablab_core::wire::message::Message;

/// To copy fewer bytes costs less than a piece of their own.
const JOIN_BELOW: usize = 4 << 10;
/// Room for joined bytes is taken in blocks of this size.
const BLOCK_LEN: usize = 16 << 10;
/// An idle connection keeps room for so many pieces.
const PIECES_KEPT_MAX: usize = 8;

/// Bytes in order.
#[derive(Debug, Default)]
pub struct Outbox {
    /// None of them is empty.
    pieces: VecDeque<Bytes>,
    /// What comes behind the pieces.
    joined: BytesMut,
}

impl Outbox {
    pub fn push(&mut self, message: Message) {
        let (before, shared, after) = message.parts();
        if shared.is_none() && before.len() >= JOIN_BELOW {
            return self.pieces().push_back(message.into_bytes());
        }
        self.join(before);
        match shared {
            Some(value) if value.len() >= JOIN_BELOW => self.pieces().push_back(value.clone()),
            Some(value) => self.join(value),
            None => {}
        }
        self.join(after);
    }

    /// All that waits; who writes it takes it out.
    pub fn pieces(&mut self) -> &mut VecDeque<Bytes> {
        if !self.joined.is_empty() {
            self.pieces.push_back(self.joined.split().freeze());
        }
        &mut self.pieces
    }

    /// Gives back the room that is not in use.
    pub fn shrink(&mut self) {
        self.pieces().shrink_to(PIECES_KEPT_MAX);
        self.joined = BytesMut::new();
    }

    fn join(&mut self, bytes: &[u8]) {
        if self.joined.len() + bytes.len() > self.joined.capacity() {
            // One message may be all, as when a watch fires for thousands of connections.
            let room = if self.pieces().is_empty() { 0 } else { BLOCK_LEN };
            self.joined = BytesMut::with_capacity(room.max(bytes.len()));
        }
        self.joined.extend_from_slice(bytes);
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::wire::jute::Writer;

    use super::*;

    #[test]
    fn messages_of_all_sizes_leave_in_order() {
        let sizes = [0, 1, JOIN_BELOW - 1, JOIN_BELOW, BLOCK_LEN - 8, BLOCK_LEN, 3 * BLOCK_LEN];
        let (mut outbox, mut wanted) = (Outbox::default(), Vec::new());
        for (own, shared) in sizes.iter().flat_map(|own| sizes.map(|shared| (*own, shared))) {
            let mut out = Writer::default();
            out.shared_buffer(Some(&vec![b's'; shared].into()));
            out.raw(&vec![b'o'; own]);
            for message in [out.into_message(), Bytes::from(vec![b'w'; shared]).into()] {
                wanted.extend(message.clone().into_bytes());
                outbox.push(message);
            }
        }
        outbox.shrink();
        assert!(outbox.pieces().iter().all(|piece| !piece.is_empty()));
        assert_eq!(outbox.pieces().make_contiguous().concat(), wanted);
    }

    #[test]
    fn small_messages_are_joined() {
        let mut outbox = Outbox::default();
        (0..100).for_each(|_| outbox.push(Bytes::from_static(b"small").into()));
        assert_eq!(outbox.pieces().len(), 2);
    }
}
