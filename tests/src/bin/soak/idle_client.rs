//! A client that stops sending heartbeats and records when its session was last touched.

use std::io;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use zablab_core::wire::client::Request;
use zablab_harness::requests::create_ephemeral;
use zablab_harness::{RawSession, Timeouts, is_timeout};

const REPLY_TIMEOUT: Duration = Duration::from_secs(1);
/// How long to wait for a late reply. A paused server processes the pending ping when it resumes,
/// which touches the session.
const LATE_REPLY_TIMEOUT: Duration = Duration::from_secs(12);

/// The behavior of a client before it goes idle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientBehavior {
    /// The session timeout to request.
    pub timeout: Duration,
    /// How long the client sends pings.
    pub alive_for: Duration,
    /// Whether the client closes its connection when it stops sending pings.
    pub disconnects: bool,
}

/// The last confirmed heartbeat of a session.
#[derive(Clone, Copy, Debug)]
pub struct LastHeartbeat {
    /// The session timeout negotiated with the server.
    pub timeout: Duration,
    /// When the last acknowledged request was sent.
    pub sent: Instant,
    /// When the reply to that request arrived.
    pub answered: Instant,
}

/// Opens a session, creates the ephemeral znode `path`, sends pings, and then goes idle. Stops
/// early if the server stops responding.
///
/// # Errors
/// Fails if the session cannot be opened or the create is not acknowledged.
pub fn run_until_idle(
    server: SocketAddr,
    path: &str,
    habit: ClientBehavior,
) -> io::Result<LastHeartbeat> {
    let timeouts = Timeouts { session: habit.timeout, reply: REPLY_TIMEOUT };
    let mut session = RawSession::open(server, timeouts)?;
    let sent = Instant::now();
    session.execute(&create_ephemeral(path))?;
    let timeout = session.timeout;
    let mut life = LastHeartbeat { timeout, sent, answered: Instant::now() };

    let silent_at = Instant::now() + habit.alive_for;
    while Instant::now() < silent_at {
        std::thread::sleep(timeout / 4);
        let sent = Instant::now();
        let answered = match session.call(&Request::Ping) {
            Ok(_) => Instant::now(),
            Err(error) if is_timeout(error.kind()) => {
                let answered = session.wait_for_reply(LATE_REPLY_TIMEOUT);
                return Ok(answered.map_or(life, |answered| LastHeartbeat {
                    timeout,
                    sent,
                    answered,
                }));
            }
            Err(_) => return Ok(life),
        };
        life = LastHeartbeat { timeout, sent, answered };
    }

    if !habit.disconnects {
        // No request is pending. Keep the connection open until the server closes it.
        session.wait_for_reply(LATE_REPLY_TIMEOUT);
    }
    Ok(life)
}
