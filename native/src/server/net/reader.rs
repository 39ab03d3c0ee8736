//! The task that reads from a connection and forwards the data to the core.

use std::cell::RefCell;
use std::future::pending;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};
use tracing::{debug, info};
use zablab_core::process::Input;
use zablab_core::types::ConnId;

use super::read_ahead::ReadAhead;
use super::writer::Progress;
use super::{EVICTED, IDENTIFY_TIMEOUT_FACTOR, READ_CHUNK_MAX, Stream};
use crate::server::counters::Counters;
use crate::server::inbox::{Event, Inbox};

/// A paused client has stalled if it accepts none of its pending output for this long.
const STALL_TIME: Duration = Duration::from_millis(100);

thread_local! {
    /// The read buffer shared by all readers on this thread, so that idle connections hold no
    /// buffer.
    static BUFFER: RefCell<BytesMut> = RefCell::default();
}

pub struct Reader {
    pub conn: ConnId,
    pub remote: SocketAddr,
    pub stream: Arc<Stream>,
    pub may_read: watch::Receiver<bool>,
    pub inbox: Inbox,
    /// The idle timeout until the core has identified the peer.
    pub idle_timeout: Duration,
    /// The progress of the connection's output.
    pub progress: Arc<Progress>,
    /// The counters of received bytes, if this is a client's connection.
    pub counters: Option<Arc<Counters>>,
    pub read_ahead: ReadAhead,
}

impl Reader {
    pub async fn run(mut self, received: Bytes) {
        if !received.is_empty() {
            self.inbox.send_chunk(self.conn, received).await;
        }
        if let Err(error) = self.read_all().await {
            debug!("connection {} ended: {error}", self.conn);
        }
        self.inbox.send(Event::Input(Input::ConnDown { conn: self.conn }));
    }

    async fn read_all(&mut self) -> io::Result<()> {
        let is_client = self.counters.is_some();
        let identify_deadline = Instant::now() + self.idle_timeout * IDENTIFY_TIMEOUT_FACTOR;
        let mut idle_deadline = Instant::now() + self.idle_timeout;
        loop {
            if is_client && !*self.may_read.borrow() {
                // Boxed, because every idle connection would otherwise hold this future's memory.
                Box::pin(self.read_ahead_while_paused()).await?;
            }
            let Ok(_) = self.may_read.wait_for(|may_read| *may_read).await else {
                return Ok(());
            };
            if let Some(chunk) = self.read_ahead.pop() {
                self.inbox.send_chunk(self.conn, chunk).await;
                tokio::task::yield_now().await;
                continue;
            }

            tokio::select! {
                biased;
                ready = self.stream.readable() => ready?,
                _ = self.may_read.changed() => continue,
                () = permit_expired(&self.stream, idle_deadline) => {
                    self.log_expiry(is_client, idle_deadline);
                    return Err(io::ErrorKind::TimedOut.into());
                }
            }

            let chunk = match BUFFER.with_borrow_mut(|buffer| self.read(buffer)) {
                Ok(chunk) if chunk.is_empty() => return Ok(()),
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => continue,
                chunk => chunk?,
            };
            idle_deadline = identify_deadline.min(Instant::now() + self.idle_timeout);

            let is_full = chunk.len() >= READ_CHUNK_MAX;
            self.inbox.send_chunk(self.conn, chunk).await;
            if is_full && is_client {
                // Yield so that the core can apply backpressure before the next read.
                tokio::task::yield_now().await;
            }
        }
    }

    /// Waits until reading resumes. Meanwhile, reads ahead if the client stops reading its replies.
    async fn read_ahead_while_paused(&mut self) -> io::Result<()> {
        let mut written = self.progress.pending_from();
        let mut next_check = Instant::now() + STALL_TIME;
        // The pause itself was caused by new data.
        let mut has_sent = true;
        let mut has_ended = false;
        loop {
            let has_room = self.read_ahead.has_room() && !has_ended;
            tokio::select! {
                biased;
                _ = self.may_read.wait_for(|may_read| *may_read) => return Ok(()),
                () = sleep_until(next_check) => {}
                ready = self.stream.readable(), if has_room => ready?,
            }

            if Instant::now() >= next_check {
                let before = std::mem::replace(&mut written, self.progress.pending_from());
                if written.is_some() && written == before {
                    self.read_ahead.on_stall();
                    if std::mem::take(&mut has_sent) {
                        self.inbox.send(Event::StillSending(self.conn));
                    }
                }
                next_check = Instant::now() + STALL_TIME;
                continue;
            }

            match BUFFER.with_borrow_mut(|buffer| self.read(buffer)) {
                // The end of the stream is read again after the held data.
                Ok(chunk) if chunk.is_empty() => has_ended = true,
                Ok(chunk) => {
                    self.read_ahead.push(chunk);
                    has_sent = true;
                    tokio::task::yield_now().await;
                }
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }
        }
    }

    /// Logs that an unidentified connection has timed out or was evicted.
    fn log_expiry(&self, is_client: bool, deadline: Instant) {
        let remote = self.remote;
        let ms = self.idle_timeout.as_millis();
        let why = if Instant::now() < deadline {
            EVICTED.into()
        } else if is_client {
            format!("no connect request within nio.sessionlessCnxnTimeout={ms} ms")
        } else {
            format!("it did not identify itself as a server within {ms} ms")
        };
        info!("closing the connection from {remote}: {why}");
    }

    /// Reads the available data into a buffer with little spare capacity, because the core may
    /// retain it for a long time.
    fn read(&self, buffer: &mut BytesMut) -> io::Result<Bytes> {
        buffer.clear();
        buffer.reserve(READ_CHUNK_MAX);
        let len = self.stream.try_read_buf(buffer)?;
        if len > 0 && len < buffer.capacity() {
            self.stream.clear_read_readiness();
        }
        if let Some(counters) = &self.counters {
            counters.record_received(len);
        }

        let is_little = len < READ_CHUNK_MAX / 2;
        Ok(if is_little { Bytes::copy_from_slice(buffer) } else { std::mem::take(buffer).freeze() })
    }
}

/// Completes when an unidentified connection must be closed; see
/// [`super::limiter::Permit::expired`].
pub async fn permit_expired(stream: &Stream, at: Instant) {
    match stream.permit() {
        Some(place) => place.expired(at).await,
        None => pending().await,
    }
}
