//! One connection: what the driver holds of it.
//!
//! The driver collects what one batch of inputs sends on a connection and writes it with one
//! system call. Only what the system does not take at once goes to the writer task, and until that
//! task has sent all of it everything else queues behind it.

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
use zablab_core::limits::{CLIENT_QUEUE_BYTES_MAX, LEARNER_QUEUE_BYTES_MAX};
use zablab_core::process::PortKind;
use zablab_core::types::ConnId;
use zablab_core::wire::message::Message;

use super::outbox::Outbox;
use super::reader::{Reader, is_over};
use super::stream::Prelude;
use super::writer::{Item, Maker, Progress, Writer};
use super::{FLUSH_FOR, GREETING_FOR, Stream};
use crate::admin::Counters;
use crate::inbox::Inbox;

/// A connection, as the core thread holds it. Dropped, it ends at once.
#[derive(Debug)]
pub struct Connection {
    conn: ConnId,
    port: PortKind,
    remote: SocketAddr,
    stream: Arc<Stream>,
    reading: watch::Sender<bool>,
    reader: JoinHandle<()>,
    /// With its queue. Most connections never need one.
    writer: Option<(JoinHandle<()>, mpsc::UnboundedSender<Item>)>,
    inbox: Inbox,
    progress: Arc<Progress>,
    pending: Outbox,
    queued: u64,
    /// Whether the next message is the greeting that a handshake has sent already.
    has_greeted: bool,
}

/// What a flush came to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Flushed {
    /// The system took all; this many bytes since the connection began.
    All(u64),
    /// The writer task has the rest and will report.
    Rest,
    /// More waits than this connection may hold back.
    TooSlow,
    /// The connection is gone.
    Gone,
}

/// What all connections of a server have in common.
#[derive(Clone, Copy, Debug)]
pub struct Around<'a> {
    /// Where they report.
    pub inbox: &'a Inbox,
    /// What counts what clients send.
    pub counters: &'a Arc<Counters>,
    /// How long a client may say nothing before the core knows it.
    pub silence_max: Duration,
}

impl Connection {
    /// Begins to read a connection that stands. Only in the runtime of one thread that has made
    /// its socket.
    pub fn start(
        around: Around<'_>,
        conn: ConnId,
        port: PortKind,
        mut stream: Stream,
        remote: SocketAddr,
    ) -> Connection {
        let Around { inbox, counters, silence_max } = around;
        let Prelude { received, has_greeted } = stream.take_prelude();
        let stream = Arc::new(stream);
        let progress = Arc::new(Progress::default());
        let (reading, may_read) = watch::channel(true);
        let is_client = port == PortKind::Client;
        let reader = Reader {
            conn,
            stream: Arc::clone(&stream),
            may_read,
            inbox: inbox.clone(),
            silence_max: if is_client { silence_max } else { GREETING_FOR },
        };
        let counted = is_client.then(|| Arc::clone(counters));
        Connection {
            conn,
            port,
            remote,
            stream,
            reading,
            reader: tokio::spawn(reader.run(received, counted)),
            writer: None,
            inbox: inbox.clone(),
            progress,
            pending: Outbox::default(),
            queued: 0,
            has_greeted,
        }
    }

    /// The other side.
    pub fn remote(&self) -> SocketAddr {
        self.remote
    }

    /// Which kind of port it came in on, or goes to.
    pub fn port(&self) -> PortKind {
        self.port
    }

    /// Queues a message for the next [`Connection::flush`].
    pub fn send(&mut self, message: impl Into<Message>) {
        let message = message.into();
        self.queued += message.size() as u64;
        if std::mem::take(&mut self.has_greeted) {
            return self.progress.drained.store(self.queued, Ordering::Relaxed);
        }
        self.pending.push(message);
    }

    /// Queues the body of a SNAP, which is made on another thread when its turn comes.
    pub fn send_snapshot(&mut self, make: impl FnOnce(mpsc::Sender<Bytes>) + Send + 'static) {
        self.hand_over_pending();
        self.hand_over(Item::Snapshot(Maker(Box::new(make))));
    }

    /// Writes what is queued, as far as the system takes it at once.
    pub fn flush(&mut self) -> Flushed {
        if self.progress.items.load(Ordering::Acquire) == 0 {
            while !self.pending.pieces().is_empty() {
                match self.stream.try_write(self.pending.pieces()) {
                    Ok(n) => self.progress.drained.fetch_add(n, Ordering::Relaxed),
                    Err(error) if error.kind() == io::ErrorKind::WouldBlock => break,
                    Err(_) => return Flushed::Gone,
                };
            }
        }
        let drained = self.progress.drained.load(Ordering::Relaxed);
        if self.pending.pieces().is_empty() {
            self.pending.shrink();
            if self.progress.items.load(Ordering::Acquire) > 0 || self.stream.is_flushed() {
                return Flushed::All(drained);
            }
            // The session has taken all and the system has not.
            self.hand_over(Item::Pieces(VecDeque::new()));
            return Flushed::Rest;
        }
        self.hand_over_pending();
        let limit = match self.port {
            PortKind::Client => CLIENT_QUEUE_BYTES_MAX,
            PortKind::Quorum | PortKind::Election => LEARNER_QUEUE_BYTES_MAX,
        };
        if self.queued - drained > limit { Flushed::TooSlow } else { Flushed::Rest }
    }

    /// The core knows who is on the other side.
    pub fn set_known(&self) {
        if let Some(place) = self.stream.place() {
            place.set_known();
        }
    }

    /// Reads on, or not.
    pub fn set_reading(&self, reading: bool) {
        self.reading.send_replace(reading);
    }

    /// Sends what is queued, then closes, all in the background.
    pub fn close(mut self) {
        self.hand_over_pending();
        self.hand_over(Item::Close);
        self.reader.abort();
        if let Some((mut writer, _)) = self.writer.take() {
            let stream = Arc::clone(&self.stream);
            tokio::spawn(async move {
                tokio::select! {
                    _ = timeout(FLUSH_FOR, &mut writer) => {}
                    () = is_over(&stream, Instant::now() + FLUSH_FOR) => {}
                }
                writer.abort();
            });
        }
    }

    fn hand_over_pending(&mut self) {
        if !self.pending.pieces().is_empty() {
            let pieces = std::mem::take(self.pending.pieces());
            self.hand_over(Item::Pieces(pieces));
        }
    }

    fn hand_over(&mut self, item: Item) {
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
        // A writer task that has ended has reported the connection as gone.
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
    use crate::inbox::{Event, Events, inbox};
    use crate::net::Callers;

    const CONN: ConnId = ConnId(1);

    struct Pair {
        ours: Connection,
        theirs: TcpStream,
        events: Events,
    }

    async fn pair() -> Pair {
        pair_within(Duration::from_secs(10)).await
    }

    async fn pair_within(silence_max: Duration) -> Pair {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let addr = listener.local_addr().expect("it is bound");
        let theirs = TcpStream::connect(addr).await.expect("it listens");
        let (stream, remote) = listener.accept().await.expect("it was called");
        let (inbox, events) = inbox();
        let counters = Arc::new(Counters::new());
        let port = PortKind::Client;
        let place = Callers::new(100, 0).admit(port, remote.ip()).expect("he is the first one");
        let stream = Stream::from(stream).at(place);
        let around = Around { inbox: &inbox, counters: &counters, silence_max };
        let ours = Connection::start(around, CONN, port, stream, remote);
        Pair { ours, theirs, events }
    }

    /// The next input that the connection's tasks give.
    async fn next(mut events: Events) -> (Input, Events) {
        let mut batch = Vec::new();
        events.wait(&mut batch).await;
        match batch.pop() {
            Some(Event::Input(input)) if batch.is_empty() => (input, events),
            other => panic!("{other:?} after {batch:?}"),
        }
    }

    #[tokio::test]
    async fn who_does_not_say_who_he_is_is_cut_off() {
        let Pair { ours, mut theirs, events } = pair_within(Duration::from_millis(20)).await;
        let (input, events) = next(events).await;
        assert!(matches!(input, Input::ConnDown { conn: CONN }), "{input:?}");
        drop(ours);
        assert_eq!(theirs.read(&mut [0]).await.expect("it is closed"), 0);
        drop(events);
        for is_known in [false, true] {
            let Pair { ours, mut theirs, events } = pair_within(Duration::from_millis(500)).await;
            theirs.write_all(b"a").await.expect("it is open");
            let (input, events) = next(events).await;
            assert!(matches!(input, Input::Bytes { .. }), "{input:?}");
            if is_known {
                ours.set_known();
            }
            tokio::time::sleep(Duration::from_millis(600)).await;
            theirs.write_all(b"b").await.expect("this side is open");
            let (input, _events) = next(events).await;
            // Who is known may be silent.
            assert_eq!(matches!(input, Input::Bytes { .. }), is_known, "{input:?}");
        }
    }

    #[tokio::test]
    async fn what_comes_in_is_told_until_the_end() {
        let Pair { ours, mut theirs, events } = pair().await;
        theirs.write_all(b"hello").await.expect("it is open");
        let (input, events) = next(events).await;
        assert!(matches!(input, Input::Bytes { conn: CONN, chunk } if chunk == "hello"));
        drop(theirs);
        let (input, _) = next(events).await;
        assert!(matches!(input, Input::ConnDown { conn: CONN }));
        drop(ours);
    }

    #[tokio::test]
    async fn a_paused_connection_is_not_read() {
        let Pair { ours, mut theirs, events } = pair().await;
        ours.set_reading(false);
        theirs.write_all(b"later").await.expect("it is open");
        // The reader has had every chance to run, and has told nothing.
        for _ in 0..100 {
            tokio::task::yield_now().await;
        }
        assert!(events.is_empty());
        ours.set_reading(true);
        let (input, _) = next(events).await;
        assert!(matches!(input, Input::Bytes { chunk, .. } if chunk == "later"));
    }

    #[tokio::test]
    async fn more_than_the_system_takes_is_sent_in_order_and_then_closed() {
        let Pair { mut ours, mut theirs, mut events } = pair().await;
        let large = Bytes::from(vec![b'x'; 8 << 20]);
        ours.send(Bytes::from_static(b"first"));
        ours.send(large.clone());
        assert_eq!(ours.flush(), Flushed::Rest);
        ours.send_snapshot(|pieces| {
            pieces.blocking_send(Bytes::from_static(b"made")).expect("it is sent on");
        });
        ours.send(Bytes::from_static(b"last"));
        assert_eq!(ours.flush(), Flushed::Rest);
        ours.close();
        let mut all = Vec::new();
        theirs.read_to_end(&mut all).await.expect("it ends without a reset");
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
            panic!("{last:?} is no report of progress");
        };
        assert_eq!(have, through, "what was made is not counted");
    }

    #[tokio::test]
    async fn who_does_not_read_is_too_slow_in_the_end() {
        let Pair { mut ours, theirs, events: _ } = pair().await;
        let piece = Bytes::from(vec![0; 1 << 20]);
        let mut flushed = Flushed::All(0);
        for _ in 0..2 * (CLIENT_QUEUE_BYTES_MAX >> 20) {
            ours.send(piece.clone());
            flushed = ours.flush();
            if flushed == Flushed::TooSlow {
                break;
            }
        }
        assert_eq!(flushed, Flushed::TooSlow);
        drop(theirs);
    }
}
