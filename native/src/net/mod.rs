//! Sockets: ports that accept, connections that are opened, and what flows on them.
//!
//! No protocol here. Bytes go to the core as they come, cut anywhere; what the core sends is
//! already framed. A connection's tasks run on the core thread, which also writes to the socket
//! itself as long as the system takes the bytes without waiting.

mod callers;
mod connection;
mod dial;
mod listener;
mod network;
mod outbox;
mod port;
mod reader;
mod sasl;
mod stream;
mod subject;
mod tls;
mod tls_error;
mod writer;

pub use callers::{Callers, Place};
pub use connection::{Around, Connection, Flushed};
pub use dial::open;
pub use network::Network;
pub use port::{BoundPort, bind};
pub use stream::Stream;
pub use tls::{Acceptor, ClientFiles, Connector, Door, require_valid_dates, verify_client_chain};

use std::time::Duration;

/// The largest chunk that is read at once, in bytes.
pub const READ_CHUNK_MAX: usize = 128 * 1024;
/// Pause between two tries to bind.
const BIND_RETRY_PAUSE: Duration = Duration::from_millis(200);
/// How long either side may take for a handshake, as in netty.
///
/// Operators see (clients, s): A handshake of TLS, or of SASL between servers. The connection is
/// closed.
const HANDSHAKE_FOR: Duration = Duration::from_secs(10);
/// Pause after a failed accept: the usual cause, no free descriptor, does not go away at once.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);
/// How long a caller on a port for servers may say nothing before it has said who it is.
///
/// Operators see (servers, s): How long a caller on a port for servers may be silent before it has
/// said who it is. It is cut off.
const GREETING_FOR: Duration = Duration::from_secs(10);
/// How many times as long it may take until the core knows a caller, whatever it says meanwhile.
const PATIENCE: u32 = 3;
/// How long a closing connection may take to send what is queued on it.
const FLUSH_FOR: Duration = Duration::from_secs(5);
/// How long bytes are still read, and thrown away, from a connection that this side has closed.
/// Closing a socket with unread bytes makes the system reset it, and the other side may then lose
/// the last reply.
const LINGER_FOR: Duration = Duration::from_secs(1);
