//! Outgoing connections to other servers.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};

use socket2::SockRef;
use tokio::net::{TcpSocket, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::warn;
use zablab_core::config::{HostPort, Login};
use zablab_core::limits::ELECTION_CONNECT_MS;
use zablab_core::process::{Input, PortKind};
use zablab_core::types::{ConnId, ServerId};
use zablab_core::wire::election::InitialMessage;

use super::port::resolve;
use super::{Connector, HANDSHAKE_TIMEOUT, Stream, handshake_timed_out, sasl};
use crate::inbox::{Event, Inbox};

/// The retry delays in milliseconds for a refused quorum connection. The leader and its followers
/// finish an election at the same time, so a follower often connects just before the port is open.
const QUORUM_RETRY_DELAYS_MS: [u64; 4] = [1, 2, 4, 8];
/// The delay before also trying a host's next address (Happy Eyeballs, RFC 8305).
const CONNECTION_ATTEMPT_DELAY: Duration = Duration::from_millis(250);

/// The parameters of an outgoing connection.
#[derive(Debug)]
pub struct Dialer {
    pub(super) port: PortKind,
    /// The id of the target server, for the log.
    pub(super) server: Option<ServerId>,
    /// All addresses of the target server.
    pub(super) addrs: Vec<HostPort>,
    /// How long to wait for one address before also trying the next.
    pub(super) attempt_delay: Duration,
    pub(super) keep_alive: bool,
    pub(super) connector: Option<Arc<Connector>>,
    pub(super) login: Option<Login>,
    /// The core's first message on this port, which must be sent before SASL authentication.
    pub(super) initial_message: Option<InitialMessage>,
    pub(super) observer: Option<BindObserver>,
}

/// A callback that receives the local and the remote port of each connection attempt, before the
/// other side can see the attempt.
#[derive(Clone)]
pub struct BindObserver(pub Arc<dyn Fn(u16, u16) + Send + Sync>);

impl fmt::Debug for BindObserver {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("BindObserver")
    }
}

/// The configured address that accepted the connection, the socket, and its remote address.
type Connected = (HostPort, TcpStream, SocketAddr);

impl Dialer {
    /// Sets the observer of the connection attempts.
    #[must_use]
    pub fn with_observer(self, observer: Option<BindObserver>) -> Dialer {
        Dialer { observer, ..self }
    }

    /// Opens the connection and reports [`Event::Connected`] or [`Input::ConnDown`] to the core
    /// thread.
    pub async fn run(self, conn: ConnId, inbox: Inbox) {
        let port = self.port;
        if let Some((addr, socket, remote)) = self.connect_any().await {
            match self.handshake(socket, &addr.host).await {
                Ok(stream) => return inbox.send(Event::Connected { conn, port, stream, remote }),
                Err(error) => warn!("the handshake with {} failed: {error}", self.target(&addr)),
            }
        }
        inbox.send(Event::Input(Input::ConnDown { conn }));
    }

    /// Names the port at `addr` for the log.
    fn target(&self, addr: &HostPort) -> String {
        let server = self.server.map(|id| format!("server {id} at ")).unwrap_or_default();
        format!("{server}{addr} ({:?} port)", self.port)
    }

    /// Connects to the first address that accepts. The attempts overlap, because an unreachable
    /// network often drops packets instead of refusing the connection.
    async fn connect_any(&self) -> Option<Connected> {
        let mut attempts = JoinSet::new();
        for addr in &self.addrs {
            let (target, observer) = (self.target(addr), self.observer.clone());
            attempts.spawn(try_connect(addr.clone(), target, self.port, observer));
            if let Ok(Some(Ok(Some(answer)))) =
                timeout(self.attempt_delay, attempts.join_next()).await
            {
                return Some(answer);
            }
        }
        loop {
            if let Ok(Some(answer)) = attempts.join_next().await? {
                return Some(answer);
            }
        }
    }

    async fn handshake(&self, socket: TcpStream, host: &str) -> io::Result<Stream> {
        SockRef::from(&socket).set_keepalive(self.keep_alive)?;
        let stream = match &self.connector {
            Some(connector) => connector.connect(socket, host).await?,
            None => socket.into(),
        };
        let Some(login) = &self.login else { return Ok(stream) };
        timeout(
            HANDSHAKE_TIMEOUT,
            sasl::authenticate_outgoing(stream, login, self.initial_message.as_ref()),
        )
        .await
        .map_err(|_| handshake_timed_out())?
    }
}

async fn try_connect(
    addr: HostPort,
    target: String,
    port: PortKind,
    observer: Option<BindObserver>,
) -> Option<Connected> {
    let opening = open_with_retries(&addr, port, observer.as_ref());
    let opened = timeout(Duration::from_millis(ELECTION_CONNECT_MS), opening).await;
    let timed_out = |_| Err(io::Error::other(format!("no answer within {ELECTION_CONNECT_MS} ms")));
    match opened.unwrap_or_else(timed_out) {
        Ok((socket, remote)) => Some((addr, socket, remote)),
        Err(error) => {
            warn!("cannot connect to {target}: {error}");
            None
        }
    }
}

async fn open_with_retries(
    addr: &HostPort,
    port: PortKind,
    observer: Option<&BindObserver>,
) -> io::Result<(TcpStream, SocketAddr)> {
    let mut pauses = QUORUM_RETRY_DELAYS_MS.into_iter().filter(|_| port == PortKind::Quorum);
    loop {
        match (open_observed(addr, observer).await, pauses.next()) {
            (Err(error), Some(ms)) if error.kind() == io::ErrorKind::ConnectionRefused => {
                sleep(Duration::from_millis(ms)).await;
            }
            (opened, _) => return opened,
        }
    }
}

/// Connects to the first address of a host that accepts, starting with IPv4.
///
/// # Errors
/// If all attempts fail, returns the error of the first one to fail.
pub async fn open(addr: &HostPort) -> io::Result<(TcpStream, SocketAddr)> {
    open_observed(addr, None).await
}

async fn open_observed(
    addr: &HostPort,
    observer: Option<&BindObserver>,
) -> io::Result<(TcpStream, SocketAddr)> {
    let mut addresses = resolve(addr).await?.into_iter();
    let (mut attempts, mut first_error) = (JoinSet::new(), None);
    loop {
        if let Some(address) = addresses.next() {
            attempts.spawn(connect(address, observer.cloned()));
        }
        tokio::select! {
            finished = attempts.join_next() => match finished.transpose()? {
                Some(Ok(connected)) => return Ok(connected),
                Some(Err(error)) => first_error = first_error.or(Some(error)),
                None => return Err(first_error.unwrap_or_else(|| io::ErrorKind::NotFound.into())),
            },
            () = sleep(CONNECTION_ATTEMPT_DELAY), if addresses.len() > 0 => {}
        }
    }
}

async fn connect(
    address: SocketAddr,
    observer: Option<BindObserver>,
) -> io::Result<(TcpStream, SocketAddr)> {
    let stream = match observer {
        None => TcpStream::connect(address).await?,
        Some(BindObserver(observe)) => {
            let (socket, any): (_, IpAddr) = match address {
                SocketAddr::V4(_) => (TcpSocket::new_v4()?, Ipv4Addr::UNSPECIFIED.into()),
                SocketAddr::V6(_) => (TcpSocket::new_v6()?, Ipv6Addr::UNSPECIFIED.into()),
            };
            socket.bind(SocketAddr::new(any, 0))?;
            observe(socket.local_addr()?.port(), address.port());
            socket.connect(address).await?
        }
    };
    // Connecting to an unused local ephemeral port can result in a TCP self-connection.
    if stream.local_addr()? == address {
        return Err(io::ErrorKind::ConnectionRefused.into());
    }
    stream.set_nodelay(true)?;
    Ok((stream, address))
}
