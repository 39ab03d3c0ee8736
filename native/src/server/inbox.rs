//! The event queue of the core thread.
//!
//! Data from connections is subject to backpressure, so that a busy core slows its clients down
//! instead of exhausting memory. All other events, such as connection changes and disk completions,
//! are queued immediately, because there are only a few per connection or write batch.

use std::net::SocketAddr;
use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::{Semaphore, mpsc, oneshot};
use zablab_core::process::{Input, PortKind};
use zablab_core::types::ConnId;

use crate::server::net::Stream;
use crate::server::status::{Status, StatusQuery};

/// The maximum number of queued data chunks. Together with
/// [`READ_CHUNK_MAX`](crate::server::net::READ_CHUNK_MAX), this bounds the queue's memory.
const CHUNKS_MAX: usize = 1024;

/// An event for the core thread.
#[derive(Debug)]
pub enum Event {
    /// An input for the core.
    Input(Input),
    /// A connection has been established and the core has not been notified yet.
    Connected {
        /// The connection id.
        conn: ConnId,
        /// The kind of port that the connection uses.
        port: PortKind,
        /// The connection's stream, after any handshake.
        stream: Stream,
        /// The remote address.
        remote: SocketAddr,
    },
    /// A paused client has sent more data, which is being held until it reads its replies.
    StillSending(ConnId),
    /// A requested port has been opened.
    Listening(PortKind),
    /// The quorum port could not be opened in time for the followers.
    QuorumPortFailed,
    /// A status query, with the channel for its response.
    Query(StatusQuery, oneshot::Sender<Status>),
    /// An encoded command from the `zablab up` that this server is attached to.
    Command(String),
    /// The connection to `zablab up` has closed.
    Detached,
    /// A fatal error, with its message.
    Fatal(String),
    /// A shutdown request.
    Stop,
}

/// The sending half of the event queue.
#[derive(Clone, Debug)]
pub struct Inbox {
    events: mpsc::UnboundedSender<Event>,
    capacity: Arc<Semaphore>,
}

/// The receiving half of the event queue, owned by the core thread.
#[derive(Debug)]
pub struct EventReceiver {
    events: mpsc::UnboundedReceiver<Event>,
    capacity: Arc<Semaphore>,
}

/// Creates an event queue.
pub fn inbox() -> (Inbox, EventReceiver) {
    let (sender, receiver) = mpsc::unbounded_channel();
    let capacity = Arc::new(Semaphore::new(CHUNKS_MAX));
    (
        Inbox { events: sender, capacity: Arc::clone(&capacity) },
        EventReceiver { events: receiver, capacity },
    )
}

impl Inbox {
    /// Queues an event without waiting. The event is dropped if the core thread has exited.
    pub fn send(&self, event: Event) {
        let _ = self.events.send(event);
    }

    /// Sends a status query. The receiver fails if the core thread has exited.
    pub fn query_status(&self, query: StatusQuery) -> oneshot::Receiver<Status> {
        let (reply, answer) = oneshot::channel();
        self.send(Event::Query(query, reply));
        answer
    }

    /// Queues data from a connection, waiting until the queue has capacity.
    pub async fn send_chunk(&self, conn: ConnId, chunk: Bytes) {
        // The semaphore is never closed while the core thread is running.
        if let Ok(permit) = self.capacity.acquire().await {
            permit.forget();
            self.send(Event::Input(Input::Bytes { conn, chunk }));
        }
    }
}

impl EventReceiver {
    /// Waits for at least one event and moves the available events into the empty `batch`. Cancel
    /// safe.
    pub async fn wait(&mut self, batch: &mut Vec<Event>) {
        if self.events.recv_many(batch, usize::MAX).await == 0 {
            batch.push(Event::Stop);
        }
        let chunks = batch.iter().filter(|event| event.is_chunk()).count();
        self.capacity.add_permits(chunks);
    }

    /// Waits for a single event, however many are queued.
    #[cfg(test)]
    pub async fn recv(&mut self) -> Option<Event> {
        self.events.recv().await
    }

    /// Returns whether the queue is empty.
    pub fn is_empty(&self) -> bool {
        self.events.is_empty()
    }
}

impl Event {
    fn is_chunk(&self) -> bool {
        matches!(self, Event::Input(Input::Bytes { .. }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_queue_blocks_only_data_chunks() {
        let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
        let (inbox, mut events) = inbox();
        runtime.block_on(async {
            for _ in 0..CHUNKS_MAX {
                inbox.send_chunk(ConnId(1), Bytes::from_static(b"x")).await;
            }
            let mut one_more = Box::pin(inbox.send_chunk(ConnId(1), Bytes::from_static(b"y")));
            tokio::select! {
                biased;
                () = &mut one_more => panic!("the queue exceeded its capacity"),
                () = std::future::ready(()) => {}
            }
            inbox.send(Event::Stop);
            let mut batch = Vec::new();
            events.wait(&mut batch).await;
            assert!(matches!(batch[CHUNKS_MAX..], [Event::Stop]));
            one_more.await;
        });
        let mut rest = Vec::new();
        while events.events.try_recv().map(|event| rest.push(event)).is_ok() {}
        assert_eq!(rest.len(), 1);
    }

    #[tokio::test]
    async fn stops_when_all_senders_are_dropped() {
        let (inbox, mut events) = inbox();
        drop(inbox);
        let mut batch = Vec::new();
        events.wait(&mut batch).await;
        assert!(matches!(batch[..], [Event::Stop]));
    }
}
