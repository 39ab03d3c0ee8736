//! Creates a server's listeners and outgoing connections from its configuration.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use zablab_core::config::{
    BIND_RETRY_S, HostPort, LISTEN_BACKLOG, Membership, PlainPort, QuorumAuth, ServerConfig,
    ServerEntry, SocketConfig, Tls,
};
use zablab_core::process::PortKind;
use zablab_core::wire::election::InitialMessage;

use super::dial::Dialer;
use super::limiter::ConnectionLimiter;
use super::listener::Listener;
use super::liveness::Liveness;
use super::resolver::Resolver;
use super::tls::{AcceptMode, Acceptor, Connector, Monitor, PeerStores};
use crate::common::descriptors::Budget;

/// The settings and shared state for accepting and opening connections.
#[derive(Debug)]
pub struct Network {
    sockets: SocketConfig,
    /// Whether servers may have several addresses (`multiAddress.enabled`).
    is_multi_address: bool,
    client_tls: Option<(Tls, Arc<Acceptor>)>,
    /// The accept mode of the quorum and election ports.
    peer_accept_mode: AcceptMode,
    connector: Option<Arc<Connector>>,
    tls_monitor: Option<Arc<Monitor>>,
    auth: Option<Arc<QuorumAuth>>,
    limiter: Arc<ConnectionLimiter>,
    next_conn_id: Arc<AtomicU64>,
    handshake_runtime: Handle,
}

impl Network {
    /// Loads the configured key stores and trust stores. `descriptors` is the process's file
    /// descriptor limit.
    ///
    /// # Errors
    /// The error names the invalid file or configuration key.
    pub fn load(
        config: &ServerConfig,
        descriptors: usize,
        handshake_runtime: Handle,
    ) -> Result<Network, String> {
        let budget = Budget::new(config, descriptors)?;

        let client_tls = match &config.tls {
            Some(tls) => Some((tls.clone(), Arc::new(Acceptor::load(&tls.context)?))),
            None => None,
        };

        let mut peer_accept_mode = AcceptMode::Plain;
        let mut connector = None;
        let mut tls_monitor = None;
        if let Some(tls) = &config.quorum_tls {
            let stores = PeerStores::load(tls)?;
            let acceptor = Arc::new(Acceptor::for_peers(&tls.context, &stores)?);
            peer_accept_mode = if tls.is_unified {
                AcceptMode::Unified(acceptor)
            } else {
                AcceptMode::Tls(acceptor)
            };
            if tls.calls {
                connector = Some(Arc::new(Connector::for_peers(&tls.context, &stores)?));
            }
            tls_monitor = Some(Monitor::new(&tls.context, stores).start(&handshake_runtime));
        }

        Ok(Network {
            sockets: config.sockets,
            is_multi_address: config.core.features.multi_address,
            client_tls,
            peer_accept_mode,
            connector,
            tls_monitor,
            auth: config.quorum_auth.clone().map(Arc::new),
            limiter: ConnectionLimiter::new(budget.for_clients, budget.for_servers),
            next_conn_id: Arc::new(AtomicU64::new(1)),
            handshake_runtime,
        })
    }

    /// Returns the listeners for a port that the core opens. Clients may have both a plaintext and
    /// a TLS listener.
    pub fn listeners(&self, port: PortKind, addr: HostPort, members: &Membership) -> Vec<Listener> {
        if port != PortKind::Client {
            return vec![self.peer_listener(port, all_addrs(members.own.iter(), addr))];
        }
        let Some((tls, acceptor)) = &self.client_tls else {
            return vec![self.client_listener(addr, AcceptMode::Plain)];
        };
        let plain = match tls.plain {
            PlainPort::None => None,
            PlainPort::Plain => Some((addr, AcceptMode::Plain)),
            PlainPort::Unified => Some((addr, AcceptMode::Unified(Arc::clone(acceptor)))),
        };
        let secure = tls.addr.clone().map(|addr| (addr, AcceptMode::Tls(Arc::clone(acceptor))));
        plain
            .into_iter()
            .chain(secure)
            .map(|(addr, accept_mode)| self.client_listener(addr, accept_mode))
            .collect()
    }

    /// Starts a lookup of every member, so that its address is known if the name service fails
    /// before the next connection to it. Also gives the TLS monitor this server's entry.
    pub fn look_up_members(&self, members: &Membership) {
        if let (Some(monitor), Some(own)) = (&self.tls_monitor, &members.own) {
            monitor.set_own_entry(own);
        }
        for ensemble in members.ensemble.iter().chain(&members.next) {
            for addr in ensemble.servers.values().flat_map(ServerEntry::quorum_addrs) {
                Resolver::system().look_up(addr);
            }
        }
    }

    /// Returns a dialer for the server at `addr`. If that server has `advertised` other addresses
    /// with it, they are tried too, as in `QuorumCnxManager.handleConnection`.
    pub fn dialer(
        &self,
        port: PortKind,
        addr: HostPort,
        advertised: &[HostPort],
        members: &Membership,
    ) -> Dialer {
        let ensembles = members.ensemble.iter().chain(&members.next);
        let initial_message = match &members.own {
            Some(own) if port == PortKind::Election => Some(InitialMessage::of(members.me, own)),
            _ => None,
        };
        let mut entries = ensembles.clone().flat_map(|ensemble| ensemble.servers.iter());
        let has_addr = |entry: &ServerEntry| {
            entry.quorum_addrs().chain(entry.election_addrs()).any(|it| *it == addr)
        };
        let server = entries.find(|(_, entry)| has_addr(entry)).map(|(id, _)| *id);

        let mut addrs = all_addrs(ensembles.flat_map(|ensemble| ensemble.servers.values()), addr);
        for other in advertised {
            if !addrs.contains(other) {
                addrs.push(other.clone());
            }
        }

        Dialer {
            port,
            server,
            addrs,
            attempt_delay: Duration::from_millis(self.sockets.head_start_ms.into()),
            resolver: Resolver::system(),
            liveness: self.peer_liveness(port),
            connector: self.connector.clone(),
            tls_monitor: self.tls_monitor.clone(),
            login: self.auth.as_ref().and_then(|auth| auth.login.clone()),
            initial_message,
            observer: None,
        }
    }

    /// A quorum connection needs no check of its own, because `syncLimit` ends it.
    fn peer_liveness(&self, port: PortKind) -> Liveness {
        Liveness {
            keep_alive: self.sockets.server_keep_alive,
            checks_reachability: self.is_multi_address && port == PortKind::Election,
        }
    }

    fn client_listener(&self, addr: HostPort, accept_mode: AcceptMode) -> Listener {
        Listener {
            port: PortKind::Client,
            addrs: vec![addr],
            retry_s: Some(BIND_RETRY_S),
            backlog: self.sockets.client_backlog,
            liveness: Liveness {
                keep_alive: self.sockets.client_keep_alive,
                ..Liveness::default()
            },
            limit: self.sockets.max_cnxns.map(|max| (Arc::new(Semaphore::new(max as usize)), max)),
            accept_mode,
            auth: None,
            limiter: Arc::clone(&self.limiter),
            next_conn_id: Arc::clone(&self.next_conn_id),
            handshake_runtime: self.handshake_runtime.clone(),
        }
    }

    fn peer_listener(&self, port: PortKind, mut addrs: Vec<HostPort>) -> Listener {
        if self.sockets.listens_on_all {
            for addr in &mut addrs {
                addr.host = Ipv4Addr::UNSPECIFIED.to_string();
            }
            addrs.sort_by_key(|addr| addr.port);
        }
        addrs.dedup();
        Listener {
            port,
            addrs,
            retry_s: match port {
                PortKind::Election => self.sockets.election_bind_retry_s,
                // The core decides how long it leads without this port.
                PortKind::Quorum => None,
                PortKind::Client => Some(BIND_RETRY_S),
            },
            backlog: LISTEN_BACKLOG,
            liveness: self.peer_liveness(port),
            limit: None,
            accept_mode: self.peer_accept_mode.clone(),
            auth: self.auth.clone(),
            limiter: Arc::clone(&self.limiter),
            next_conn_id: Arc::clone(&self.next_conn_id),
            handshake_runtime: self.handshake_runtime.clone(),
        }
    }
}

/// Returns all addresses of the port that the core identifies by `addr`.
fn all_addrs<'a>(entries: impl Iterator<Item = &'a ServerEntry>, addr: HostPort) -> Vec<HostPort> {
    let mut ports = entries.flat_map(|entry| -> [Vec<HostPort>; 2] {
        [entry.quorum_addrs().cloned().collect(), entry.election_addrs().cloned().collect()]
    });
    ports.find(|addrs| addrs.contains(&addr)).unwrap_or_else(|| vec![addr])
}
