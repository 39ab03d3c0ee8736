//! The driver's handle to a connection.
//!
//! The driver collects a connection's output during a turn and writes it with one system call.
//! Data that the socket does not accept immediately goes to a writer task, and all later output is
//! queued on that task until it has caught up.

use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout};
use zablab_core::limits::OUTSTANDING_BYTES_MAX;
use zablab_core::process::PortKind;
use zablab_core::types::ConnId;
use zablab_core::wire::message::Message;

use super::outbox::Outbox;
use super::read_ahead::{ReadAhead, ReadAheadTotal};
use super::reader::{Reader, permit_expired};
use super::stream::HandshakeData;
use super::writer::{Progress, WriteItem, Writer};
use super::{FLUSH_TIMEOUT, PEER_IDLE_TIMEOUT, Stream};
use crate::server::counters::Counters;
use crate::server::inbox::Inbox;

/// The memory that a waiting input takes besides its data, in bytes.
const INPUT_OVERHEAD: usize = 256;
/// How far a quorum connection is read ahead of the core. This exceeds a learner's outstanding
/// requests, so the driver knows since when the heartbeats behind them have been waiting.
const QUORUM_WAITING_BYTES_MAX: usize = 2 * OUTSTANDING_BYTES_MAX as usize;

/// A connection owned by the core thread. Dropping it closes the connection immediately.
#[derive(Debug)]
pub struct Connection {
    conn: ConnId,
    port: PortKind,
    remote: SocketAddr,
    stream: Arc<Stream>,
    reading: watch::Sender<bool>,
    /// Whether the core has paused reading.
    is_paused: bool,
    /// The memory that the connection's inputs take while they wait in the driver.
    waiting_bytes: usize,
    reader: JoinHandle<()>,
    /// The writer task and its queue, started on demand. Most connections never need one.
    writer: Option<(JoinHandle<()>, mpsc::UnboundedSender<WriteItem>)>,
    inbox: Inbox,
    progress: Arc<Progress>,
    pending: Outbox,
    queued: u64,
    /// Whether to skip the next message, the initial one, because the SASL handshake has already
    /// sent it.
    sent_initial_message: bool,
}

/// The result of flushing a connection.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FlushResult {
    /// All data was written. Holds the total number of bytes written on this connection.
    Complete(u64),
    /// The writer task holds the remaining data and will report its progress.
    Partial,
    /// The queued data exceeds the limit. Both are in bytes.
    TooSlow { queued: u64, limit: u64 },
    /// The connection is closed.
    Closed,
}

/// The state shared by all connections of a server.
#[derive(Clone, Copy, Debug)]
pub struct ConnectionContext<'a> {
    /// The queue for events to the core thread.
    pub inbox: &'a Inbox,
    /// The counters for bytes received from clients.
    pub counters: &'a Arc<Counters>,
    /// The idle timeout for a client that has not been identified yet.
    pub idle_timeout: Duration,
    /// The memory that holds the requests of stalled clients.
    pub read_ahead: &'a ReadAheadTotal,
}

impl Connection {
    /// Starts reading from an established connection. Must be called on a single-threaded runtime.
    pub fn start(
        context: ConnectionContext<'_>,
        conn: ConnId,
        port: PortKind,
        mut stream: Stream,
        remote: SocketAddr,
    ) -> Connection {
        let ConnectionContext { inbox, counters, idle_timeout, read_ahead } = context;
        let HandshakeData { received, sent_initial_message } =
            std::mem::take(&mut stream.handshake_data);
        let stream = Arc::new(stream);
        let progress = Arc::new(Progress::default());
        let (reading, may_read) = watch::channel(true);

        let is_client = port == PortKind::Client;
        let reader = Reader {
            conn,
            remote,
            stream: Arc::clone(&stream),
            may_read,
            inbox: inbox.clone(),
            idle_timeout: if is_client { idle_timeout } else { PEER_IDLE_TIMEOUT },
            progress: Arc::clone(&progress),
            counters: if is_client { Some(Arc::clone(counters)) } else { None },
            read_ahead: ReadAhead::new(read_ahead.clone()),
        };
        Connection {
            conn,
            port,
            remote,
            stream,
            reading,
            is_paused: false,
            waiting_bytes: 0,
            reader: tokio::spawn(reader.run(received)),
            writer: None,
            inbox: inbox.clone(),
            progress,
            pending: Outbox::default(),
            queued: 0,
            sent_initial_message,
        }
    }

    /// Returns the remote address.
    pub fn remote(&self) -> SocketAddr {
        self.remote
    }

    /// Returns the kind of port that the connection uses.
    pub fn port(&self) -> PortKind {
        self.port
    }

    /// Queues a message for the next [`Connection::flush`].
    pub fn send(&mut self, message: impl Into<Message>) {
        let message = message.into();
        self.queued += message.size() as u64;
        if std::mem::take(&mut self.sent_initial_message) {
            return self.progress.drained.store(self.queued, Ordering::Relaxed);
        }
        self.pending.push(message);
    }

    /// Queues the body of a SNAP packet, which is serialized on another thread when it reaches the
    /// front of the queue.
    pub fn send_snapshot(&mut self, make: impl FnOnce(mpsc::Sender<Bytes>) + Send + 'static) {
        self.enqueue_pending();
        self.enqueue_to_writer(WriteItem::Snapshot(Box::new(make)));
    }

    /// Writes as much queued data as possible without blocking. At most `limit` bytes may remain.
    pub fn flush(&mut self, limit: u64) -> FlushResult {
        if self.progress.items.load(Ordering::Acquire) == 0 {
            while !self.pending.buffers().is_empty() {
                match self.stream.try_write(self.pending.buffers()) {
                    Ok(n) => self.progress.drained.fetch_add(n, Ordering::Relaxed),
                    Err(error) if error.kind() == io::ErrorKind::WouldBlock => break,
                    Err(_) => return FlushResult::Closed,
                };
            }
        }

        let drained = self.progress.drained.load(Ordering::Relaxed);
        if self.pending.buffers().is_empty() {
            self.pending.shrink();
            if self.progress.items.load(Ordering::Acquire) > 0 || self.stream.is_flushed() {
                return FlushResult::Complete(drained);
            }
            // The TLS session still has buffered data for the socket.
            self.enqueue_to_writer(WriteItem::Buffers(VecDeque::new()));
            return FlushResult::Partial;
        }

        self.enqueue_pending();
        let queued = self.queued - drained;
        if queued > limit { FlushResult::TooSlow { queued, limit } } else { FlushResult::Partial }
    }

    /// Records that the core has identified the peer.
    pub fn mark_identified(&self) {
        if let Some(place) = self.stream.permit() {
            place.mark_identified();
        }
    }

    /// Pauses or resumes reading.
    pub fn set_reading(&mut self, reading: bool) {
        self.is_paused = !reading;
        self.update_reader();
    }

    /// Returns whether reading is paused.
    pub fn is_paused(&self) -> bool {
        self.is_paused
    }

    /// Records that an input with `len` bytes of data waits in the driver. Most inputs wait for
    /// less than a turn, so reading continues until [`Connection::update_reader`] is called.
    pub fn add_waiting_input(&mut self, len: usize) {
        self.waiting_bytes += len + INPUT_OVERHEAD;
    }

    /// Records that an input with `len` bytes of data no longer waits.
    pub fn remove_waiting_input(&mut self, len: usize) {
        self.waiting_bytes -= len + INPUT_OVERHEAD;
        self.update_reader();
    }

    /// Returns whether any input of this connection waits in the driver.
    pub fn has_waiting_input(&self) -> bool {
        self.waiting_bytes > 0
    }

    /// Sends the queued data and then closes the connection, in the background.
    pub fn close(mut self) {
        self.enqueue_pending();
        self.enqueue_to_writer(WriteItem::Close);
        self.reader.abort();
        if let Some((mut writer, _)) = self.writer.take() {
            let stream = Arc::clone(&self.stream);
            tokio::spawn(async move {
                tokio::select! {
                    _ = timeout(FLUSH_TIMEOUT, &mut writer) => {}
                    () = permit_expired(&stream, Instant::now() + FLUSH_TIMEOUT) => {}
                }
                writer.abort();
            });
        }
    }

    /// Lets the reader continue, unless reading is paused or too much input waits in the driver.
    pub fn update_reader(&self) {
        let waiting_max = if self.port == PortKind::Quorum { QUORUM_WAITING_BYTES_MAX } else { 0 };
        let may_read = !self.is_paused && self.waiting_bytes <= waiting_max;
        self.reading.send_if_modified(|old| std::mem::replace(old, may_read) != may_read);
    }

    fn enqueue_pending(&mut self) {
        if !self.pending.buffers().is_empty() {
            let pieces = std::mem::take(self.pending.buffers());
            self.enqueue_to_writer(WriteItem::Buffers(pieces));
        }
    }

    fn enqueue_to_writer(&mut self, item: WriteItem) {
        self.progress.items.fetch_add(1, Ordering::AcqRel);
        let (_, backlog) = self.writer.get_or_insert_with(|| {
            let (backlog, items) = mpsc::unbounded_channel();
            let writer = Writer {
                conn: self.conn,
                stream: Arc::clone(&self.stream),
                items,
                progress: Arc::clone(&self.progress),
                inbox: self.inbox.clone(),
            };
            (tokio::spawn(writer.run()), backlog)
        });
        // If the writer task has exited, it has already reported the connection as closed.
        let _ = backlog.send(item);
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.reader.abort();
        if let Some((writer, _)) = &self.writer {
            writer.abort();
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::{TcpListener, TcpStream};
    use zablab_core::process::Input;

    use super::*;
    use crate::server::inbox::{Event, EventReceiver, inbox};
    use crate::server::net::ConnectionLimiter;

    const CONN: ConnId = ConnId(1);
    const LIMIT: u64 = 32 << 20;

    struct Pair {
        ours: Connection,
        theirs: TcpStream,
        events: EventReceiver,
    }

    async fn pair() -> Pair {
        pair_with_timeout(Duration::from_secs(10)).await
    }

    async fn pair_with_timeout(idle_timeout: Duration) -> Pair {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let addr = listener.local_addr().expect("no local address");
        let theirs = TcpStream::connect(addr).await.expect("connect failed");
        let (stream, remote) = listener.accept().await.expect("accept failed");
        let (inbox, events) = inbox();
        let counters = Arc::new(Counters::new());
        let port = PortKind::Client;
        let place = ConnectionLimiter::new(100, 0).admit(port, remote.ip()).expect("a free slot");
        let stream = Stream::from(stream).with_permit(place);
        let read_ahead = &ReadAheadTotal::default();
        let context =
            ConnectionContext { inbox: &inbox, counters: &counters, idle_timeout, read_ahead };
        let ours = Connection::start(context, CONN, port, stream, remote);
        Pair { ours, theirs, events }
    }

    /// Returns the next input from the connection's tasks.
    async fn next_input(mut events: EventReceiver) -> (Input, EventReceiver) {
        let mut batch = Vec::new();
        events.wait(&mut batch).await;
        match batch.pop() {
            Some(Event::Input(input)) if batch.is_empty() => (input, events),
            other => panic!("{other:?} after {batch:?}"),
        }
    }

    #[tokio::test]
    async fn closes_idle_unidentified_connection() {
        let Pair { ours, mut theirs, events } = pair_with_timeout(Duration::from_millis(20)).await;
        let (input, events) = next_input(events).await;
        assert!(matches!(input, Input::ConnDown { conn: CONN }), "{input:?}");
        drop(ours);
        assert_eq!(theirs.read(&mut [0]).await.expect("read failed"), 0);
        drop(events);
        for is_known in [false, true] {
            let Pair { ours, mut theirs, events } =
                pair_with_timeout(Duration::from_millis(500)).await;
            theirs.write_all(b"a").await.expect("write failed");
            let (input, events) = next_input(events).await;
            assert!(matches!(input, Input::Bytes { .. }), "{input:?}");
            if is_known {
                ours.mark_identified();
            }
            tokio::time::sleep(Duration::from_millis(600)).await;
            theirs.write_all(b"b").await.expect("write failed");
            let (input, _events) = next_input(events).await;
            // The idle timeout does not apply to an identified connection.
            assert_eq!(matches!(input, Input::Bytes { .. }), is_known, "{input:?}");
        }
    }

    #[tokio::test]
    async fn reports_data_then_disconnect() {
        let Pair { ours, mut theirs, events } = pair().await;
        theirs.write_all(b"hello").await.expect("write failed");
        let (input, events) = next_input(events).await;
        assert!(matches!(input, Input::Bytes { conn: CONN, chunk } if chunk == "hello"));
        drop(theirs);
        let (input, _) = next_input(events).await;
        assert!(matches!(input, Input::ConnDown { conn: CONN }));
        drop(ours);
    }

    #[tokio::test]
    async fn a_paused_connection_is_not_read() {
        let Pair { mut ours, mut theirs, events } = pair().await;
        ours.set_reading(false);
        theirs.write_all(b"later").await.expect("write failed");
        // Give the reader task ample opportunity to run.
        for _ in 0..100 {
            tokio::task::yield_now().await;
        }
        assert!(events.is_empty());
        ours.set_reading(true);
        let (input, _) = next_input(events).await;
        assert!(matches!(input, Input::Bytes { chunk, .. } if chunk == "later"));
    }

    #[tokio::test]
    async fn a_paused_client_that_reads_nothing_can_still_send() {
        let Pair { mut ours, mut theirs, mut events } = pair().await;
        ours.set_reading(false);
        ours.send(Bytes::from(vec![0; 16 << 20]));
        assert_eq!(ours.flush(LIMIT), FlushResult::Partial);
        let requests: Vec<u8> = (0..=250).cycle().take(16 << 20).collect();
        let sending = timeout(Duration::from_secs(60), theirs.write_all(&requests));
        sending.await.expect("deadlock").expect("write failed");
        theirs.shutdown().await.expect("shutdown failed");

        let mut is_reported = false;
        while !events.is_empty() {
            match events.recv().await {
                Some(Event::StillSending(CONN)) => is_reported = true,
                Some(Event::Input(Input::Drained { .. })) => {}
                other => panic!("delivered while paused: {other:?}"),
            }
        }
        assert!(is_reported);

        ours.set_reading(true);
        let mut received = Vec::new();
        let mut batch = Vec::new();
        while !matches!(batch.last(), Some(Event::Input(Input::ConnDown { .. }))) {
            batch.clear();
            events.wait(&mut batch).await;
            for event in &batch {
                if let Event::Input(Input::Bytes { chunk, .. }) = event {
                    received.extend_from_slice(chunk);
                }
            }
        }
        assert!(received == requests, "received {} bytes", received.len());
    }

    #[tokio::test]
    async fn sends_backlog_in_order_before_closing() {
        let Pair { mut ours, mut theirs, mut events } = pair().await;
        let large = Bytes::from(vec![b'x'; 8 << 20]);
        ours.send(Bytes::from_static(b"first"));
        ours.send(large.clone());
        assert_eq!(ours.flush(LIMIT), FlushResult::Partial);
        ours.send_snapshot(|pieces| {
            pieces.blocking_send(Bytes::from_static(b"made")).expect("send failed");
        });
        ours.send(Bytes::from_static(b"last"));
        assert_eq!(ours.flush(LIMIT), FlushResult::Partial);
        ours.close();
        let mut all = Vec::new();
        theirs.read_to_end(&mut all).await.expect("read failed");
        assert_eq!(all.len(), 5 + large.len() + 4 + 4);
        assert!(all.starts_with(b"firstx"));
        assert!(all.ends_with(b"xmadelast"));
        let mut reports = Vec::new();
        events.wait(&mut reports).await;
        let whole = |event: &Event| {
            matches!(event, Event::Input(Input::SnapshotSent { conn: CONN, whole: true }))
        };
        assert!(reports.iter().any(whole), "{reports:?}");
        let through = 5 + large.len() as u64 + 4;
        let last = reports.pop();
        let Some(Event::Input(Input::Drained { through: have, .. })) = last else {
            panic!("expected a progress report, found {last:?}");
        };
        assert_eq!(have, through, "snapshot bytes are not counted");
    }

    #[tokio::test]
    async fn reports_too_slow_when_peer_stops_reading() {
        let Pair { mut ours, theirs, events: _ } = pair().await;
        let piece = Bytes::from(vec![0; 1 << 20]);
        let mut flushed = FlushResult::Complete(0);
        for _ in 0..2 * (LIMIT >> 20) {
            ours.send(piece.clone());
            flushed = ours.flush(LIMIT);
            if matches!(flushed, FlushResult::TooSlow { .. }) {
                break;
            }
        }
        assert!(matches!(flushed, FlushResult::TooSlow { .. }), "{flushed:?}");
        drop(theirs);
    }
}
