//! The network layer: listening ports, outgoing connections and socket IO.
//!
//! This module has no protocol logic. Received bytes are passed to the core in arbitrary chunks,
//! and the core's output is already framed. A connection's tasks run on the core thread, which also
//! writes to the socket directly as long as that does not block.

mod connect;
mod connection;
mod dial;
mod gate;
mod limiter;
mod listener;
mod liveness;
mod loopback;
mod network;
mod outbox;
mod port;
mod read_ahead;
mod reader;
mod resolver;
mod sasl;
mod stream;
mod subject;
mod tls;
mod tls_error;
mod writer;

pub use connect::open;
pub use gate::BlockedPeers;
pub use port::{BoundPort, bind};
pub use stream::Stream;
pub use tls::{AcceptMode, ClientFiles, Connector};

pub(super) use connect::{BindObserver, connect_to_any};
pub(super) use connection::{Connection, ConnectionContext, FlushResult};
pub(super) use gate::Gate;
pub(super) use limiter::{ConnectionLimiter, Permit};
pub(super) use loopback::warn_if_on_loopback;
pub(super) use network::Network;
pub(super) use read_ahead::ReadAheadTotal;
pub(super) use resolver::Resolver;
pub(super) use tls::{Acceptor, require_valid_dates, verify_client_chain};

use std::io;
use std::time::Duration;

/// The maximum number of bytes per read.
pub(super) const READ_CHUNK_MAX: usize = 128 * 1024;
/// The reason for evicting an unidentified connection.
const EVICTED: &str = "too many connections have not completed their handshake (see ulimit -n)";
/// The delay between attempts to bind a port.
const BIND_RETRY_DELAY: Duration = Duration::from_millis(200);
/// The handshake timeout; equal to Netty's default.
///
/// Runtime limit (clients, s): Timeout of a TLS handshake, or of a SASL handshake between servers.
/// The connection is closed.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The delay after a failed `accept`. The usual cause, file descriptor exhaustion, is slow to
/// clear.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);
/// The idle timeout of an unidentified connection on the quorum and election ports.
///
/// Runtime limit (servers, s): Idle time on a quorum or election port before the peer has
/// identified itself. The connection is closed.
const PEER_IDLE_TIMEOUT: Duration = Duration::from_secs(10);
/// A connection must be identified within this multiple of its idle timeout, even if it keeps
/// sending data.
const IDENTIFY_TIMEOUT_FACTOR: u32 = 3;
/// How long a closing connection may take to send its queued data.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(5);
/// How long to read and discard data after closing the write side. Closing a socket with unread
/// data sends a reset, which can make the peer lose the last reply.
const LINGER_TIMEOUT: Duration = Duration::from_secs(1);

/// Returns the error for a handshake that exceeds `limit`.
fn handshake_timed_out(limit: Duration) -> io::Error {
    let seconds = limit.as_secs();
    io::Error::new(io::ErrorKind::TimedOut, format!("handshake timed out after {seconds} s"))
}
