//! A quiet client that holds a lock throughout a burst.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use zablab_core::wire::client::Request;
use zablab_harness::requests::{create_ephemeral, set_data};
use zablab_harness::{RawSession, STARTUP_TIMEOUT, Timeouts, wait_for};

/// Like Java's client, it leaves a server that is silent for two thirds of the session timeout.
const TIMEOUTS: Timeouts =
    Timeouts { session: Duration::from_secs(6), reply: Duration::from_secs(4) };
const PING_INTERVAL: Duration = Duration::from_secs(1);

/// The client's thread.
pub struct LockHolder {
    keep: Sender<()>,
    thread: JoinHandle<bool>,
}

struct Client {
    servers: Vec<SocketAddr>,
    connection: RawSession,
}

impl LockHolder {
    /// Creates a session and an ephemeral znode on the server at `index`.
    pub fn start(mut servers: Vec<SocketAddr>, index: usize) -> io::Result<LockHolder> {
        servers.rotate_left(index);
        let path = format!("/lock-{index}");
        let mut connection = RawSession::open(servers[0], TIMEOUTS)?;
        connection.execute(&create_ephemeral(&path))?;

        let (keep, dropped) = mpsc::channel();
        let thread = thread::spawn(move || Client { servers, connection }.hold(&path, &dropped));
        Ok(LockHolder { keep, thread })
    }

    /// Stops the client, and returns whether it still had its lock.
    pub fn finish(self) -> bool {
        drop(self.keep);
        self.thread.join().expect("the client does not panic")
    }
}

impl Client {
    fn hold(mut self, path: &str, dropped: &Receiver<()>) -> bool {
        while dropped.recv_timeout(PING_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            if !self.succeeds(&Request::Ping) {
                return false;
            }
        }
        // Only the leader knows for certain, so this is a write.
        self.succeeds(&set_data(path, 1))
    }

    /// Repeats `request` on one server after another, until it is answered or the session expires.
    fn succeeds(&mut self, request: &Request) -> bool {
        loop {
            if let Ok(reply) = self.connection.call(request) {
                return reply.result.is_ok();
            }
            match wait_for(STARTUP_TIMEOUT, || self.try_next_server()) {
                Some(Ok(connection)) => self.connection = connection,
                Some(Err(_)) | None => return false,
            }
        }
    }

    /// Returns an error if the session has expired, and `None` if the server is unavailable.
    fn try_next_server(&mut self) -> Option<io::Result<RawSession>> {
        self.servers.rotate_left(1);
        match RawSession::resume(self.servers[0], self.connection.session, TIMEOUTS) {
            Err(error) if error.kind() != ErrorKind::NotFound => None,
            outcome => Some(outcome),
        }
    }
}
