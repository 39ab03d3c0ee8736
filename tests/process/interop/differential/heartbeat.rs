//! Idle clients that ping ZooKeeper's servers, as the clients of a real ensemble do.
//!
//! The `CommitProcessor` of ZooKeeper 3.8.0 can miss a notification, and then holds a request until
//! the next one arrives (ZOOKEEPER-4537). A test that sends one request at a time would hang.

use std::net::SocketAddr;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use zablab_core::wire::client::Request;
use zablab_harness::{RawSession, Timeouts};

const INTERVAL: Duration = Duration::from_secs(1);

/// Pings one server until it is dropped.
pub struct Heartbeat {
    stop: Sender<()>,
    thread: Option<JoinHandle<()>>,
}

impl Heartbeat {
    pub fn start(server: SocketAddr, client: RawSession) -> Heartbeat {
        let (stop, stopped) = mpsc::channel();
        let thread = thread::spawn(move || ping_until_stopped(server, client, &stopped));
        Heartbeat { stop, thread: Some(thread) }
    }
}

impl Drop for Heartbeat {
    fn drop(&mut self) {
        let _ = self.stop.send(());
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}

/// Does not wait for replies, because the server may hold a ping like any other request.
fn ping_until_stopped(server: SocketAddr, mut client: RawSession, stopped: &Receiver<()>) {
    let timeouts = Timeouts { session: client.timeout, reply: INTERVAL };
    while stopped.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
        if client.send(&Request::Ping).is_ok() {
            continue;
        }
        // Unlike a new session, a resumed one does not advance the zxid.
        if let Ok(resumed) = RawSession::resume(server, client.session, timeouts) {
            client = resumed;
        }
    }
}
