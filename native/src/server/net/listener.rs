//! Accepts incoming connections on a port.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::net::TcpStream;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use zablab_core::config::{BIND_RETRY_S, HostPort, QuorumAuth};
use zablab_core::process::PortKind;
use zablab_core::types::ConnId;

use super::liveness::Liveness;
use super::{
    ACCEPT_RETRY_DELAY, AcceptMode, BIND_RETRY_DELAY, BoundPort, ConnectionLimiter, EVICTED,
    HANDSHAKE_TIMEOUT, Permit, Stream, bind, handshake_timed_out, sasl,
};
use crate::server::inbox::{Event, Inbox};

/// ZooKeeper starts the next election at once, and wins it again for as long as the port is
/// unavailable. This delay lets the other servers elect a leader among themselves, if they can.
///
/// Runtime limit (servers, s): Time for which a new leader keeps its role after it has failed to
/// open its quorum port. It starts an election, unless a quorum has connected.
const QUORUM_PORT_REPORT_DELAY: Duration = Duration::from_secs(2);
/// Covers a reverse and a forward lookup that each wait for two dead name servers.
///
/// Runtime limit (clients, s): Timeout of the lookups that verify the host name in a certificate.
/// The connection is closed.
const HOST_CHECK_TIMEOUT: Duration = Duration::from_secs(30);

/// The configuration of a listening port.
#[derive(Debug)]
pub struct Listener {
    pub(super) port: PortKind,
    /// The addresses to bind. Binding one of them is sufficient, because the other networks may be
    /// down.
    pub(super) addrs: Vec<HostPort>,
    /// The bind retry time in seconds, or `None` to retry forever.
    pub(crate) retry_s: Option<u32>,
    pub(super) backlog: i32,
    pub(super) liveness: Liveness,
    /// One permit per connection, if this port has its own connection limit, and that limit.
    pub(super) limit: Option<(Arc<Semaphore>, u32)>,
    pub(super) accept_mode: AcceptMode,
    pub(super) auth: Option<Arc<QuorumAuth>>,
    /// The process-wide connection limits.
    pub(super) limiter: Arc<ConnectionLimiter>,
    /// The id of the next accepted connection.
    pub(super) next_conn_id: Arc<AtomicU64>,
    /// The runtime on which handshakes run.
    pub(super) handshake_runtime: Handle,
}

impl Listener {
    /// Accepts connections until the task is aborted.
    ///
    /// Sends [`Event::Fatal`] if the port cannot be opened within the retry time, or
    /// [`Event::QuorumPortFailed`] if it is the quorum port.
    pub async fn run(self, inbox: Inbox) {
        let listener = Arc::new(self);
        let mut closed = listener.addrs.clone();
        let mut open = JoinSet::new();
        let mut pending_report = JoinSet::new();
        // Only the pauses count, so that a slow lookup does not use up the retries.
        let mut waited = Duration::ZERO;
        let mut has_warned = false;
        while let Err(why) = listener.open(&mut closed, &mut open, &inbox).await {
            let has_waited = |seconds: u32| waited >= Duration::from_secs(seconds.into());
            if open.is_empty() && listener.retry_s.is_some_and(has_waited) {
                return inbox.send(Event::Fatal(why));
            }

            let is_quorum_port = listener.port == PortKind::Quorum;
            if is_quorum_port && open.is_empty() && pending_report.is_empty() {
                pending_report.spawn(report_quorum_port(inbox.clone()));
            }
            if !has_warned && (is_quorum_port || has_waited(BIND_RETRY_S)) {
                warn!("{why}; retrying");
                has_warned = true;
            }

            sleep(BIND_RETRY_DELAY).await;
            waited += BIND_RETRY_DELAY;
        }
        open.join_all().await;
    }

    /// Tries to bind each address that is not open yet, and returns the last error.
    async fn open(
        self: &Arc<Self>,
        closed: &mut Vec<HostPort>,
        open: &mut JoinSet<()>,
        inbox: &Inbox,
    ) -> Result<(), String> {
        let port = self.port;
        let mut outcome = Ok(());
        for addr in std::mem::take(closed) {
            match bind(&addr, self.backlog).await {
                Ok(socket) => {
                    let protection = self.security_label();
                    info!("listening on {addr} ({port:?} port{protection}), bound to {socket}");
                    if open.is_empty() {
                        inbox.send(Event::Listening(port));
                    }
                    open.spawn(Arc::clone(self).accept(socket, addr, inbox.clone()));
                }
                Err(error) => {
                    outcome = Err(format!("cannot listen on {addr} ({port:?} port): {error}"));
                    closed.push(addr);
                }
            }
        }
        outcome
    }

    fn security_label(&self) -> &'static str {
        match (&self.accept_mode, &self.auth) {
            (AcceptMode::Plain, None) => "",
            (AcceptMode::Plain, Some(_)) => " with SASL",
            (AcceptMode::Tls(_) | AcceptMode::Unified(_), None) => " with TLS",
            (AcceptMode::Tls(_) | AcceptMode::Unified(_), Some(_)) => " with TLS and SASL",
        }
    }

    async fn accept(self: Arc<Self>, mut listener: BoundPort, addr: HostPort, inbox: Inbox) {
        loop {
            match listener.accept().await {
                Ok((socket, mut remote)) => {
                    // Keep the IPv6 zone, so that a ZooKeeper leader evaluates `ip` ACLs the same
                    // way.
                    remote.set_ip(remote.ip().to_canonical());
                    self.limiter.wait_for_evictions(self.port).await;
                    match self.admit(&socket, remote) {
                        Ok(place) => self.handle_connection(socket, remote, place, &inbox),
                        Err(error) => warn!("refused connection from {remote} to {addr}: {error}"),
                    }
                }
                Err(error) => {
                    warn!("cannot accept on {addr}: {error}");
                    sleep(ACCEPT_RETRY_DELAY).await;
                }
            }
        }
    }

    fn admit(&self, socket: &TcpStream, remote: SocketAddr) -> io::Result<Permit> {
        socket.set_nodelay(true)?;
        self.liveness.apply(socket)?;
        let acquire = |(permits, max): (Arc<Semaphore>, u32)| {
            let full = |_| io::Error::other(format!("the port has reached maxCnxns={max}"));
            permits.try_acquire_owned().map_err(full)
        };
        let permit = self.limit.clone().map(acquire).transpose()?;
        let place = self.limiter.admit(self.port, remote.ip());
        let full = || io::Error::other("out of file descriptors (see ulimit -n)");
        let mut place = place.ok_or_else(full)?;
        place.port_permit = permit;
        Ok(place)
    }

    /// Passes a connection to the core after the handshakes that this port requires.
    fn handle_connection(
        self: &Arc<Self>,
        socket: TcpStream,
        remote: SocketAddr,
        place: Permit,
        to: &Inbox,
    ) {
        if let (AcceptMode::Plain, None) = (&self.accept_mode, &self.auth) {
            return to.send(self.connected_event(Stream::from(socket).with_permit(place), remote));
        }

        let listener = Arc::clone(self);
        let inbox = to.clone();
        self.handshake_runtime.spawn(async move {
            match listener.handshake(socket, remote, &place).await {
                Ok(stream) => {
                    inbox.send(listener.connected_event(stream.with_permit(place), remote))
                }
                Err(error) => {
                    let port = listener.port;
                    let line = format!("refused connection from {remote}: {error} ({port:?} port)");
                    if error.kind() == io::ErrorKind::PermissionDenied {
                        warn!("{line}");
                    } else if error.kind() == io::ErrorKind::UnexpectedEof {
                        // Health checks connect and close without a handshake.
                        info!("{line}");
                    } else {
                        // A separate call site, so that scanners cannot hide failed logins.
                        warn!("{line}");
                    }
                }
            }
        });
    }

    async fn handshake(
        &self,
        socket: TcpStream,
        remote: SocketAddr,
        place: &Permit,
    ) -> io::Result<Stream> {
        let tls = self.accept_mode.handshake(socket);
        let stream = unless_expired(place, HANDSHAKE_TIMEOUT, tls).await?;

        // Only a peer with a trusted certificate can cause these lookups.
        let host_check = self.accept_mode.verify_host(&stream, remote.ip());
        unless_expired(place, HOST_CHECK_TIMEOUT, host_check).await?;

        let Some(auth) = &self.auth else { return Ok(stream) };
        let login = sasl::authenticate_incoming(stream, auth, self.port);
        unless_expired(place, HANDSHAKE_TIMEOUT, login).await
    }

    fn connected_event(&self, stream: Stream, remote: SocketAddr) -> Event {
        let conn = ConnId(self.next_conn_id.fetch_add(1, Ordering::Relaxed));
        Event::Connected { conn, port: self.port, stream, remote }
    }
}

/// Reports that the quorum port was not open when the followers tried to connect. They give up
/// after half a second, so the report is sent even if a later attempt has opened the port.
async fn report_quorum_port(inbox: Inbox) {
    sleep(QUORUM_PORT_REPORT_DELAY).await;
    inbox.send(Event::QuorumPortFailed);
}

/// Runs one step of a handshake, unless it exceeds `limit` or the connection is evicted.
async fn unless_expired<T>(
    place: &Permit,
    limit: Duration,
    step: impl Future<Output = io::Result<T>>,
) -> io::Result<T> {
    let deadline = Instant::now() + limit;
    tokio::select! {
        biased;
        outcome = step => return outcome,
        () = place.expired(deadline) => {}
    }
    if Instant::now() < deadline {
        return Err(io::Error::other(EVICTED));
    }
    Err(handshake_timed_out(limit))
}
