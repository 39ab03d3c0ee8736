//! A client that keeps writing in a single session, and remembers which writes were acknowledged.

use std::io::ErrorKind;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use bytes::Bytes;
use zablab_core::types::SessionId;
use zablab_core::wire::client::{CreateMode, Request};
use zablab_harness::requests::{create, create_ephemeral, new_znode};
use zablab_harness::{RawSession, STARTUP_TIMEOUT, Timeouts, loopback, wait_for, wait_until};

/// The pause after each write, which bounds the size of the tree.
const WRITE_PAUSE: Duration = Duration::from_millis(3);
/// A client that gets no reply for this long tries the next server, well within its session.
const TIMEOUTS: Timeouts = Timeouts { reply: Duration::from_secs(3), ..Timeouts::DEFAULT };
/// The interval at which a client that has finished writing keeps its session alive.
const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(500);

/// A writing thread.
pub struct Writer {
    progress: Arc<Progress>,
    thread: JoinHandle<Writes>,
}

#[derive(Default)]
struct Progress {
    completed: AtomicUsize,
    should_stop: AtomicBool,
}

/// What the servers have promised to a writer.
pub struct Writes {
    /// The znodes whose creation was acknowledged.
    pub acknowledged: Vec<String>,
    /// The ephemeral znode that the writer created first.
    pub ephemeral: String,
    /// The writer's only session.
    pub session: SessionId,
}

impl Writer {
    /// Opens a session on one of the client `ports`, and starts writing.
    pub fn start(id: usize, ports: [u16; 3]) -> Writer {
        let mut client = RawSession::open(loopback(ports[id % ports.len()]), TIMEOUTS)
            .expect("the server is serving");
        let parent = format!("/writer-{id}");
        let ephemeral = format!("/session-{id}");
        client.expect_success(&create(&parent));
        client.expect_success(&create_ephemeral(&ephemeral));

        let progress = Arc::new(Progress::default());
        let shared = Arc::clone(&progress);
        let thread = thread::spawn(move || {
            let session = client.session.id;
            let mut connection = Connection { client, ports, server: id };
            let acknowledged = connection.write_until_stopped(&parent, &shared);
            thread::spawn(move || connection.keep_alive());
            Writes { acknowledged, ephemeral, session }
        });
        Writer { progress, thread }
    }

    /// Returns the number of acknowledged writes.
    pub fn completed(&self) -> usize {
        self.progress.completed.load(Ordering::Relaxed)
    }

    /// Waits until `count` writes have been acknowledged.
    pub fn wait_until(&self, count: usize) {
        let is_done = wait_until(STARTUP_TIMEOUT, || {
            assert!(!self.thread.is_finished(), "a writer has failed");
            self.completed() >= count
        });
        assert!(is_done, "the ensemble should accept writes");
    }

    /// Stops writing. The session stays open until the servers stop.
    pub fn finish(self) -> Writes {
        self.progress.should_stop.store(true, Ordering::Relaxed);
        self.thread.join().expect("a writer has failed")
    }
}

/// Returns the data that a writer stores in the znode at `path`.
pub fn data_of(path: &str) -> Bytes {
    path.repeat(10).into()
}

/// A session that moves to the next server when its connection fails.
struct Connection {
    client: RawSession,
    ports: [u16; 3],
    /// The index of the current server in `ports`, modulo their number.
    server: usize,
}

impl Connection {
    /// Creates children of `parent`, and returns those that were acknowledged.
    fn write_until_stopped(&mut self, parent: &str, progress: &Progress) -> Vec<String> {
        let mut acknowledged = Vec::new();
        for number in 0.. {
            if progress.should_stop.load(Ordering::Relaxed) {
                break;
            }
            let path = format!("{parent}/{number}");
            let znode = new_znode(&path, Some(data_of(&path)), CreateMode::Persistent);
            match self.client.call(&Request::Create(znode)).map(|reply| reply.result) {
                Ok(Ok(_)) => acknowledged.push(path),
                Ok(Err(code)) => panic!("cannot create {path}: error {code}"),
                Err(error) if error.kind() == ErrorKind::InvalidData => panic!("{path}: {error}"),
                // The outcome of this write is unknown.
                Err(_) => self.reconnect(),
            }
            progress.completed.store(acknowledged.len(), Ordering::Relaxed);
            thread::sleep(WRITE_PAUSE);
        }
        acknowledged
    }

    fn reconnect(&mut self) {
        let session = self.client.session;
        let resumed = wait_for(STARTUP_TIMEOUT, || {
            self.server += 1;
            let port = self.ports[self.server % self.ports.len()];
            match RawSession::resume(loopback(port), session, TIMEOUTS) {
                Err(error)
                    if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::InvalidData) =>
                {
                    panic!("{error}")
                }
                outcome => outcome.ok(),
            }
        });
        self.client = resumed.expect("a server should accept the session");
    }

    fn keep_alive(mut self) {
        while self.client.call(&Request::Exists { path: "/".into(), watch: false }).is_ok() {
            thread::sleep(HEARTBEAT_INTERVAL);
        }
    }
}
