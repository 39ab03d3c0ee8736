//! The one queue into the core thread.
//!
//! Bytes of connections wait for room, so that a busy core slows its clients down instead of
//! filling the memory. Everything else (a connection came or went, the disk answered) is let in at
//! once: there is at most a handful of it for each connection and each batch of writes.

use std::net::SocketAddr;
use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::{Semaphore, mpsc, oneshot};
use zablab_core::process::{Input, PortKind};
use zablab_core::types::ConnId;

use crate::admin::{Question, Status};
use crate::net::Stream;

/// Chunks of bytes that may wait for the core. With chunks of up to
/// [`READ_CHUNK_MAX`](crate::net::READ_CHUNK_MAX) bytes this bounds the memory of the queue.
const CHUNKS_MAX: usize = 1024;
/// Events that the core takes before it looks after its effects again.
const BATCH_MAX: usize = 512;

/// What the core thread is told.
#[derive(Debug)]
pub enum Event {
    /// Something for the core itself.
    Input(Input),
    /// A connection stands; the core has not heard of it yet.
    Up {
        /// Its name.
        conn: ConnId,
        /// On which kind of port.
        port: PortKind,
        /// Its socket, after a handshake if there is one.
        stream: Stream,
        /// The other side.
        remote: SocketAddr,
    },
    /// A port that was to be opened is open.
    Listening,
    /// Somebody wants a report.
    Asked(Question, oneshot::Sender<Status>),
    /// The server cannot go on, in one line.
    Fatal(String),
    /// Somebody asked the server to end.
    Stop,
}

/// The end that everybody holds.
#[derive(Clone, Debug)]
pub struct Inbox {
    events: mpsc::UnboundedSender<Event>,
    room: Arc<Semaphore>,
}

/// The end that only the core thread holds.
#[derive(Debug)]
pub struct Events {
    events: mpsc::UnboundedReceiver<Event>,
    room: Arc<Semaphore>,
}

/// A new queue.
pub fn inbox() -> (Inbox, Events) {
    let (sender, receiver) = mpsc::unbounded_channel();
    let room = Arc::new(Semaphore::new(CHUNKS_MAX));
    (Inbox { events: sender, room: Arc::clone(&room) }, Events { events: receiver, room })
}

impl Inbox {
    /// Tells at once. Once the core thread has ended nobody listens, and that is fine.
    pub fn tell(&self, event: Event) {
        let _ = self.events.send(event);
    }

    /// Asks for a report; none comes once the core thread has ended.
    pub fn ask(&self, question: Question) -> oneshot::Receiver<Status> {
        let (reply, answer) = oneshot::channel();
        self.tell(Event::Asked(question, reply));
        answer
    }

    /// Hands over bytes of a connection as soon as there is room.
    pub async fn chunk(&self, conn: ConnId, chunk: Bytes) {
        // The semaphore is never closed; if it were, the core would be gone as well.
        if let Ok(permit) = self.room.acquire().await {
            permit.forget();
            self.tell(Event::Input(Input::Bytes { conn, chunk }));
        }
    }
}

impl Events {
    /// Waits for the first event, and puts all that are there into an empty `batch`. Nothing is
    /// lost if the wait is given up.
    pub async fn wait(&mut self, batch: &mut Vec<Event>) {
        if self.events.recv_many(batch, BATCH_MAX).await == 0 {
            batch.push(Event::Stop);
        }
        let chunks = batch.iter().filter(|event| event.is_chunk()).count();
        self.room.add_permits(chunks);
    }

    /// Whether nothing is there.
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
    fn a_full_queue_holds_back_bytes_but_not_the_rest() {
        let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
        let (inbox, mut events) = inbox();
        runtime.block_on(async {
            for _ in 0..CHUNKS_MAX {
                inbox.chunk(ConnId(1), Bytes::from_static(b"x")).await;
            }
            let mut one_more = Box::pin(inbox.chunk(ConnId(1), Bytes::from_static(b"y")));
            tokio::select! {
                biased;
                () = &mut one_more => panic!("the queue took more than its limit"),
                () = std::future::ready(()) => {}
            }
            inbox.tell(Event::Stop);
            let mut batch = Vec::new();
            events.wait(&mut batch).await;
            assert_eq!(batch.len(), BATCH_MAX);
            one_more.await;
        });
        let mut rest = Vec::new();
        while events.events.try_recv().map(|event| rest.push(event)).is_ok() {}
        assert_eq!(rest.len(), CHUNKS_MAX - BATCH_MAX + 2);
        assert!(matches!(rest[rest.len() - 2], Event::Stop));
    }

    #[tokio::test]
    async fn nobody_left_means_stop() {
        let (inbox, mut events) = inbox();
        drop(inbox);
        let mut batch = Vec::new();
        events.wait(&mut batch).await;
        assert!(matches!(batch[..], [Event::Stop]));
    }
}
