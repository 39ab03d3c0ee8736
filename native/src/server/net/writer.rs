//! The task that writes a connection's output when the socket does not accept it immediately.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};

use bytes::Bytes;
use tokio::sync::mpsc;
use tokio::time::timeout;
use tracing::debug;
use zablab_core::process::Input;
use zablab_core::types::ConnId;

use super::{LINGER_TIMEOUT, Stream};
use crate::server::inbox::{Event, Inbox};

/// The number of snapshot chunks that are serialized ahead of being sent.
const SNAPSHOT_QUEUE_CAPACITY: usize = 16;
/// Snapshot progress is reported after this many bytes, so that the core knows the learner is
/// alive.
const SNAPSHOT_PROGRESS_INTERVAL: usize = 1 << 20;

/// A unit of work for the writer task.
pub enum WriteItem {
    Buffers(VecDeque<Bytes>),
    /// A snapshot, serialized in chunks off the core thread when it is sent, because it can be as
    /// large as the whole tree.
    Snapshot(SnapshotEncoder),
    Close,
}

pub type SnapshotEncoder = Box<dyn FnOnce(mpsc::Sender<Bytes>) + Send>;

/// A connection's write progress, updated by the writer task while it is busy and otherwise by the
/// driver.
#[derive(Debug, Default)]
pub struct Progress {
    /// The number of bytes written, excluding snapshot bodies. With TLS, some may still be buffered
    /// in the session.
    pub drained: AtomicU64,
    /// The number of items that the writer task has not finished.
    pub items: AtomicUsize,
}

impl Progress {
    /// Returns the number of bytes written, if more are waiting for the socket to accept them.
    pub fn pending_from(&self) -> Option<u64> {
        if self.items.load(Ordering::Acquire) == 0 {
            return None;
        }
        Some(self.drained.load(Ordering::Relaxed))
    }
}

pub struct Writer {
    pub conn: ConnId,
    pub stream: Arc<Stream>,
    pub items: mpsc::UnboundedReceiver<WriteItem>,
    pub progress: Arc<Progress>,
    pub inbox: Inbox,
}

impl Writer {
    pub async fn run(mut self) {
        if let Err(error) = self.write_all().await {
            debug!("connection {} ended: {error}", self.conn);
            self.inbox.send(Event::Input(Input::ConnDown { conn: self.conn }));
        }
    }

    async fn write_all(&mut self) -> io::Result<()> {
        while let Some(item) = self.items.recv().await {
            match item {
                WriteItem::Buffers(pieces) => self.write(pieces, true).await?,
                WriteItem::Snapshot(maker) => self.write_snapshot(maker).await?,
                WriteItem::Close => return self.close().await,
            }
            self.progress.items.fetch_sub(1, Ordering::AcqRel);
            let through = self.progress.drained.load(Ordering::Relaxed);
            self.inbox.send(Event::Input(Input::Drained { conn: self.conn, through }));
        }
        Ok(())
    }

    async fn write_snapshot(&self, make: SnapshotEncoder) -> io::Result<()> {
        let sent = |whole| Event::Input(Input::SnapshotSent { conn: self.conn, whole });
        let (pieces, mut made) = mpsc::channel(SNAPSHOT_QUEUE_CAPACITY);
        let making = tokio::task::spawn_blocking(move || make(pieces));

        let mut unreported = 0;
        while let Some(piece) = made.recv().await {
            unreported += piece.len();
            self.write([piece].into(), false).await?;
            if unreported >= SNAPSHOT_PROGRESS_INTERVAL {
                unreported = 0;
                self.inbox.send(sent(false));
            }
        }

        making.await.map_err(io::Error::other)?;
        self.inbox.send(sent(true));
        Ok(())
    }

    async fn write(&self, mut pieces: VecDeque<Bytes>, counted: bool) -> io::Result<()> {
        while !pieces.is_empty() || !self.stream.is_flushed() {
            self.stream.writable().await?;
            match self.stream.try_write(&mut pieces) {
                Ok(n) if counted => {
                    let through = self.progress.drained.fetch_add(n, Ordering::Relaxed) + n;
                    if !pieces.is_empty() {
                        // Report partial progress so that a slow reader is not considered dead.
                        self.inbox.send(Event::Input(Input::Drained { conn: self.conn, through }));
                    }
                }
                Ok(_) => {}
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Shuts down the write side and waits for the peer to close; see [`LINGER_TIMEOUT`].
    async fn close(&self) -> io::Result<()> {
        self.stream.shutdown().await?;
        timeout(LINGER_TIMEOUT, self.stream.drain()).await.unwrap_or(Ok(()))
    }
}
