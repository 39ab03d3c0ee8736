//! Idle clients that ping ZooKeeper's servers, as the clients of a real ensemble do.
//!
//! The `CommitProcessor` of ZooKeeper 3.8.0 can miss a notification, and then holds a request until
//! the next one arrives (ZOOKEEPER-4537). A test that sends one request at a time would hang.

use std::net::SocketAddr;
use std::time::Duration;

use zablab_core::wire::client::Request;
use zablab_harness::{Periodic, RawSession, Timeouts};

const INTERVAL: Duration = Duration::from_secs(1);

/// Pings one server until the result is dropped.
///
/// Does not wait for replies, because the server may hold a ping like any other request.
pub fn start(server: SocketAddr, mut client: RawSession) -> Periodic {
    let timeouts = Timeouts { session: client.timeout, reply: INTERVAL };
    Periodic::start(INTERVAL, move || {
        if client.send(&Request::Ping).is_ok() {
            return;
        }
        // Unlike a new session, a resumed one does not advance the zxid.
        if let Ok(resumed) = RawSession::resume(server, client.session, timeouts) {
            client = resumed;
        }
    })
}
