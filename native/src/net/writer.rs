//! The task that writes to a connection what the system did not take at once.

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

use super::{LINGER_FOR, Stream};
use crate::inbox::{Event, Inbox};

/// Pieces of a SNAP that are made ahead of their sending.
const PIECES_AHEAD: usize = 16;
/// After so many bytes of a SNAP the core hears that the learner is alive.
const SNAPSHOT_REPORT: usize = 1 << 20;

/// What the writer task is given.
#[derive(Debug)]
pub enum Item {
    Pieces(VecDeque<Bytes>),
    /// Made when its turn comes, off the core thread and a piece at a time: it can be as large as
    /// the whole tree.
    Snapshot(Maker),
    Close,
}

pub struct Maker(pub Box<dyn FnOnce(mpsc::Sender<Bytes>) + Send>);

impl std::fmt::Debug for Maker {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Maker")
    }
}

/// How far sending has come; written by the writer task while it has work, else by the driver.
#[derive(Debug, Default)]
pub struct Progress {
    /// Bytes that the system took, of those that the core sent (a SNAP's body is not counted); with
    /// TLS, some of them may still be in the session.
    pub drained: AtomicU64,
    /// Items that the writer task has not finished.
    pub items: AtomicUsize,
}

pub struct Writer {
    pub conn: ConnId,
    pub stream: Arc<Stream>,
    pub items: mpsc::UnboundedReceiver<Item>,
    pub progress: Arc<Progress>,
    pub inbox: Inbox,
}

impl Writer {
    pub async fn run(mut self) {
        if let Err(error) = self.write_all().await {
            debug!("connection {} ended: {error}", self.conn);
            self.inbox.tell(Event::Input(Input::ConnDown { conn: self.conn }));
        }
    }

    async fn write_all(&mut self) -> io::Result<()> {
        while let Some(item) = self.items.recv().await {
            match item {
                Item::Pieces(pieces) => self.write(pieces, true).await?,
                Item::Snapshot(maker) => self.write_snapshot(maker).await?,
                Item::Close => return self.close().await,
            }
            self.progress.items.fetch_sub(1, Ordering::AcqRel);
            let through = self.progress.drained.load(Ordering::Relaxed);
            self.inbox.tell(Event::Input(Input::Drained { conn: self.conn, through }));
        }
        Ok(())
    }

    async fn write_snapshot(&self, Maker(make): Maker) -> io::Result<()> {
        let sent = |whole| Event::Input(Input::SnapshotSent { conn: self.conn, whole });
        let (pieces, mut made) = mpsc::channel(PIECES_AHEAD);
        let making = tokio::task::spawn_blocking(move || make(pieces));
        let mut unreported = 0;
        while let Some(piece) = made.recv().await {
            unreported += piece.len();
            self.write([piece].into(), false).await?;
            if unreported >= SNAPSHOT_REPORT {
                unreported = 0;
                self.inbox.tell(sent(false));
            }
        }
        making.await.map_err(io::Error::other)?;
        self.inbox.tell(sent(true));
        Ok(())
    }

    async fn write(&self, mut pieces: VecDeque<Bytes>, counted: bool) -> io::Result<()> {
        while !pieces.is_empty() || !self.stream.is_flushed() {
            self.stream.writable().await?;
            match self.stream.try_write(&mut pieces) {
                Ok(n) if counted => {
                    let through = self.progress.drained.fetch_add(n, Ordering::Relaxed) + n;
                    if !pieces.is_empty() {
                        // Who reads slowly is alive, however long this takes.
                        self.inbox.tell(Event::Input(Input::Drained { conn: self.conn, through }));
                    }
                }
                Ok(_) => {}
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Says that no more comes, then waits until the other side has closed too, see [`LINGER_FOR`].
    async fn close(&self) -> io::Result<()> {
        self.stream.finish().await?;
        timeout(LINGER_FOR, self.stream.throw_away()).await.unwrap_or(Ok(()))
    }
}
