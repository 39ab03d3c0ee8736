//! Opens a TCP connection to one host, whose name may have several addresses.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use tokio::net::{TcpSocket, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use zablab_core::config::HostPort;
use zablab_core::limits::ELECTION_CONNECT_MS;
use zablab_core::process::PortKind;

use super::resolver::{Resolved, Resolver, list_ips};

/// The retry delays in milliseconds for a refused quorum connection. The leader and its followers
/// finish an election at the same time, so a follower often connects just before the port is open.
const QUORUM_RETRY_DELAYS_MS: [u64; 4] = [1, 2, 4, 8];
/// The delay before also trying a host's next address (Happy Eyeballs, RFC 8305).
const CONNECTION_ATTEMPT_DELAY: Duration = Duration::from_millis(250);
/// The delay between attempts at the last known address, while a lookup is running.
const LAST_KNOWN_RETRY_DELAY: Duration = Duration::from_millis(100);

/// A connected socket and its remote address.
pub type Opened = (TcpStream, SocketAddr);

/// A callback that receives the local and the remote port of each connection attempt, before the
/// other side can see the attempt.
#[derive(Clone)]
pub struct BindObserver(pub Arc<dyn Fn(u16, u16) + Send + Sync>);

/// An attempt to connect to one configured address of another server.
pub(super) struct Attempt {
    pub(super) addr: HostPort,
    pub(super) port: PortKind,
    pub(super) resolver: &'static Resolver,
    pub(super) observer: Option<BindObserver>,
}

impl Attempt {
    /// Resolves the host and connects to it. As in ZooKeeper, the connect timeout starts after the
    /// lookup, which takes just as long whenever the first name server is down.
    pub(super) async fn run(&self) -> io::Result<Opened> {
        let lookup = self.resolver.look_up(&self.addr);
        if let Some(known) = lookup.last_known_if_slow().await {
            // A failure at the old address is not final, because the server may have moved.
            tokio::select! {
                biased;
                opened = self.connect_eventually(&known) => return Ok(opened),
                _ = lookup.finish() => {}
            }
        }

        let resolved = lookup.finish().await?;
        let opened = self.connect_in_time(&resolved.addresses).await;
        opened.map_err(|error| self.explain(error, &resolved))
    }

    async fn connect_eventually(&self, addresses: &[SocketAddr]) -> Opened {
        loop {
            if let Ok(opened) = self.connect_in_time(addresses).await {
                return opened;
            }
            sleep(LAST_KNOWN_RETRY_DELAY).await;
        }
    }

    async fn connect_in_time(&self, addresses: &[SocketAddr]) -> io::Result<Opened> {
        let limit = Duration::from_millis(ELECTION_CONNECT_MS);
        match timeout(limit, self.connect_with_retries(addresses)).await {
            Ok(opened) => opened,
            Err(_) => Err(io::Error::other(format!("no answer within {ELECTION_CONNECT_MS} ms"))),
        }
    }

    async fn connect_with_retries(&self, addresses: &[SocketAddr]) -> io::Result<Opened> {
        let observer = self.observer.as_ref();
        if self.port == PortKind::Quorum {
            for delay_ms in QUORUM_RETRY_DELAYS_MS {
                match connect_to_any(addresses, observer).await {
                    Err(error) if error.kind() == io::ErrorKind::ConnectionRefused => {
                        sleep(Duration::from_millis(delay_ms)).await;
                    }
                    opened => return opened,
                }
            }
        }
        connect_to_any(addresses, observer).await
    }

    /// Adds what the name resolved to, because an outdated address looks like a stopped server.
    fn explain(&self, error: io::Error, resolved: &Resolved) -> io::Error {
        let host = &self.addr.host;
        if host.parse::<IpAddr>().is_ok() {
            return error;
        }
        let ips = list_ips(&resolved.addresses);
        let message = match &resolved.failure {
            Some(failure) => {
                format!("{error}; tried the last known address of {host}, {ips} ({failure})")
            }
            None => format!("{error}; {host} resolves to {ips}"),
        };
        io::Error::new(error.kind(), message)
    }
}

/// Connects to the first address of a host that accepts, starting with IPv4.
///
/// # Errors
/// Fails if the lookup fails. If all attempts fail, returns the error of the first one to fail.
pub async fn open(addr: &HostPort) -> io::Result<Opened> {
    connect_to_any(&Resolver::system().resolve(addr).await?, None).await
}

/// Connects to the first of `addresses` that accepts.
pub(crate) async fn connect_to_any(
    addresses: &[SocketAddr],
    observer: Option<&BindObserver>,
) -> io::Result<Opened> {
    let mut addresses = addresses.iter().copied();
    let mut attempts = JoinSet::new();
    let mut first_error = None;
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

async fn connect(address: SocketAddr, observer: Option<BindObserver>) -> io::Result<Opened> {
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
