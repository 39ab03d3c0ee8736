//! Holds the requests of a paused client that has stopped reading its replies.
//!
//! The core pauses a client with too many unread replies. Some clients, such as kazoo, read nothing
//! while they are blocked in a write, so each side would wait for the other. The server therefore
//! keeps reading, and passes the requests to the core later. ZooKeeper executes them at once, and
//! queues their replies without a limit.
//!
//! The buffer grows only while the client reads nothing, so a client that merely sends faster than
//! the server answers is slowed by TCP as usual.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;

/// Runtime limit (clients, bytes): Requests held for a client that sends without reading its
/// replies. The server stops reading until the client reads.
const CONNECTION_BYTES_MAX: usize = 256 << 20;
/// Runtime limit (clients, bytes): Requests held for all such clients. The server stops reading
/// from each until it reads.
const SERVER_BYTES_MAX: usize = 512 << 20;
/// The first capacity of a buffer. It does not count toward [`SERVER_BYTES_MAX`], so that other
/// clients cannot keep a client's pings from being read.
const FIRST_CAPACITY: usize = 128 << 10;
/// The factor by which a full buffer grows.
const GROWTH: usize = 4;
/// The memory that a chunk takes besides its bytes.
const CHUNK_OVERHEAD: usize = 64;

/// The number of bytes that all [`ReadAhead`] buffers of a server hold.
#[derive(Clone, Debug, Default)]
pub struct ReadAheadTotal(Arc<AtomicUsize>);

/// The data that was read from one connection while it was paused.
#[derive(Debug)]
pub(super) struct ReadAhead {
    chunks: VecDeque<Bytes>,
    size: usize,
    /// The size up to which more is read. It is 0 unless the client has stalled.
    capacity: usize,
    total: ReadAheadTotal,
}

impl ReadAhead {
    pub(super) fn new(total: ReadAheadTotal) -> ReadAhead {
        ReadAhead { chunks: VecDeque::new(), size: 0, capacity: 0, total }
    }

    /// Returns whether another chunk may be read.
    pub(super) fn has_room(&self) -> bool {
        let server_has_room = self.total.0.load(Ordering::Relaxed) < SERVER_BYTES_MAX;
        self.size < self.capacity && (server_has_room || self.size < FIRST_CAPACITY)
    }

    /// Makes room if the buffer is full, because the client has stopped reading.
    pub(super) fn on_stall(&mut self) {
        if self.size >= self.capacity {
            self.capacity = (self.capacity * GROWTH).clamp(FIRST_CAPACITY, CONNECTION_BYTES_MAX);
        }
    }

    pub(super) fn push(&mut self, chunk: Bytes) {
        let size = chunk.len() + CHUNK_OVERHEAD;
        self.size += size;
        self.total.0.fetch_add(size, Ordering::Relaxed);
        self.chunks.push_back(chunk);
    }

    /// Removes the oldest chunk. If there is none, the client has caught up, and the capacity is 0
    /// again.
    pub(super) fn pop(&mut self) -> Option<Bytes> {
        let Some(chunk) = self.chunks.pop_front() else {
            self.capacity = 0;
            self.chunks.shrink_to_fit();
            return None;
        };
        let size = chunk.len() + CHUNK_OVERHEAD;
        self.size -= size;
        self.total.0.fetch_sub(size, Ordering::Relaxed);
        Some(chunk)
    }
}

impl Drop for ReadAhead {
    fn drop(&mut self) {
        self.total.0.fetch_sub(self.size, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    static CHUNK: [u8; 1 << 16] = [0; 1 << 16];

    /// Returns the buffer of a client that has sent as much as it could, and read nothing.
    fn filled(total: &ReadAheadTotal) -> ReadAhead {
        let mut buffer = ReadAhead::new(total.clone());
        assert!(!buffer.has_room(), "nothing is read ahead before a stall");
        for _ in 0..20 {
            buffer.on_stall();
            while buffer.has_room() {
                buffer.push(Bytes::from_static(&CHUNK));
            }
        }
        buffer
    }

    #[test]
    fn holds_at_most_the_limits() {
        let total = ReadAheadTotal::default();
        let buffers = [filled(&total), filled(&total), filled(&total)];
        let limits =
            [CONNECTION_BYTES_MAX, SERVER_BYTES_MAX - CONNECTION_BYTES_MAX, FIRST_CAPACITY];
        for (buffer, limit) in buffers.iter().zip(limits) {
            assert!(buffer.size.abs_diff(limit) <= CHUNK.len(), "{} of {limit}", buffer.size);
        }
    }

    #[test]
    fn returns_its_memory_when_emptied_or_dropped() {
        let total = ReadAheadTotal::default();
        let (mut emptied, dropped) = (filled(&total), filled(&total));
        while emptied.pop().is_some() {}
        drop(dropped);
        assert_eq!(total.0.load(Ordering::Relaxed), 0);
        assert!(!emptied.has_room());
    }
}
