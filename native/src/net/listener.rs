//! Accepts incoming connections on a port.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use socket2::SockRef;
use tokio::net::TcpStream;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use zablab_core::config::{BIND_RETRY_S, HostPort, QuorumAuth};
use zablab_core::process::PortKind;
use zablab_core::types::ConnId;

use super::{
    ACCEPT_RETRY_DELAY, AcceptMode, BIND_RETRY_DELAY, BoundPort, ConnectionLimiter, EVICTED,
    HANDSHAKE_TIMEOUT, Permit, Stream, bind, handshake_timed_out, sasl,
};
use crate::inbox::{Event, Inbox};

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
    pub(super) keep_alive: bool,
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
    /// Sends [`Event::Fatal`] if the port cannot be opened within the retry time.
    pub async fn run(self, inbox: Inbox) {
        let began = Instant::now();
        let has_tried_for = |seconds: u32| began.elapsed() >= Duration::from_secs(seconds.into());
        let (mut closed, mut open) = (self.addrs.clone(), JoinSet::new());
        let listener = Arc::new(self);
        let mut has_warned = false;
        while let Err(why) = listener.open(&mut closed, &mut open, &inbox).await {
            if open.is_empty() && listener.retry_s.is_some_and(has_tried_for) {
                return inbox.send(Event::Fatal(why));
            }
            if has_tried_for(BIND_RETRY_S) && !std::mem::replace(&mut has_warned, true) {
                warn!("{why}; retrying");
            }
            sleep(BIND_RETRY_DELAY).await;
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
        let (port, mut outcome) = (self.port, Ok(()));
        for addr in std::mem::take(closed) {
            match bind(&addr, self.backlog).await {
                Ok(socket) => {
                    let protection = self.security_label();
                    info!("listening on {addr} ({port:?} port{protection}), bound to {socket}");
                    if open.is_empty() {
                        inbox.send(Event::Listening);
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
        SockRef::from(socket).set_keepalive(self.keep_alive)?;
        let acquire = |(permits, max): (Arc<Semaphore>, u32)| {
            let full = |_| io::Error::other(format!("the port has reached maxCnxns={max}"));
            permits.try_acquire_owned().map_err(full)
        };
        let permit = self.limit.clone().map(acquire).transpose()?;
        let place = self.limiter.admit(self.port, remote.ip());
        let full = || io::Error::other("out of file descriptors (see ulimit -n)");
        Ok(place.ok_or_else(full)?.with_port_permit(permit))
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
        let (listener, inbox) = (Arc::clone(self), to.clone());
        self.handshake_runtime.spawn(async move {
            let deadline = Instant::now() + HANDSHAKE_TIMEOUT;
            let let_in = tokio::select! {
                biased;
                let_in = listener.handshake(socket, remote) => let_in,
                () = place.expired(deadline) => Err(match Instant::now() < deadline {
                    true => io::Error::other(EVICTED),
                    false => handshake_timed_out(),
                }),
            };
            match let_in {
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

    async fn handshake(&self, socket: TcpStream, remote: SocketAddr) -> io::Result<Stream> {
        let stream = self.accept_mode.accept(socket, remote.ip()).await?;
        match &self.auth {
            Some(auth) => sasl::authenticate_incoming(stream, auth, self.port).await,
            None => Ok(stream),
        }
    }

    fn connected_event(&self, stream: Stream, remote: SocketAddr) -> Event {
        let conn = ConnId(self.next_conn_id.fetch_add(1, Ordering::Relaxed));
        Event::Connected { conn, port: self.port, stream, remote }
    }
}
