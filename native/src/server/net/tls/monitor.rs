//! Warns while new TLS connections between servers would fail.
//!
//! Certificates are verified only in a handshake, and an ensemble can run for months without one.
//! An expired certificate or a failing reverse lookup would therefore stay unnoticed until an
//! election needs new connections. The monitor checks this server's certificate as its peers would.

use std::collections::BTreeMap;
use std::io;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use rustls::pki_types::{CertificateDer, UnixTime};
use tokio::runtime::Handle;
use tokio::time::sleep;
use tracing::{info, warn};
use zablab_core::config::{HostPort, ServerEntry, TlsContext};

use super::host::HostCheck;
use super::peer_stores::PeerStores;
use super::{checks, context};
use crate::server::net::resolver::Resolver;

/// The time between two checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// A warning that still applies is repeated after this many seconds, so that it survives the
/// rotation of the log.
const REPEAT_INTERVAL_S: u64 = 24 * 3600;

/// Checks the certificates that are in use, which may differ from the files.
#[derive(Debug)]
pub(crate) struct Monitor {
    tls: TlsContext,
    stores: PeerStores,
    /// Locked, because the core thread and the dialers update it without waiting for a check.
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    /// The quorum addresses in this server's own `server.N` line.
    own_addrs: Vec<HostPort>,
    /// The source address of the last connection to a peer.
    source: Option<IpAddr>,
    /// The warnings that apply, and when each was last logged.
    logged: BTreeMap<String, UnixTime>,
}

impl Monitor {
    /// Creates a monitor, and logs the warnings that need no lookup.
    pub(crate) fn new(tls: &TlsContext, stores: PeerStores) -> Monitor {
        let monitor = Monitor { tls: tls.clone(), stores, state: Mutex::default() };
        let now = UnixTime::now();
        monitor.log(monitor.store_warnings(now), now);
        monitor
    }

    /// Repeats the checks on `runtime` until the monitor is dropped.
    pub(crate) fn start(self, runtime: &Handle) -> Arc<Monitor> {
        let monitor = Arc::new(self);
        runtime.spawn(run(Arc::downgrade(&monitor)));
        monitor
    }

    /// Sets the entry whose hosts the certificate must name.
    pub(crate) fn set_own_entry(&self, entry: &ServerEntry) {
        self.state().own_addrs = entry.quorum_addrs().cloned().collect();
    }

    /// Notes the source address of a connection to a peer.
    pub(crate) fn set_source(&self, address: IpAddr) {
        self.state().source = Some(address);
    }

    /// Checks the certificates, and returns the warnings that it has logged.
    pub(super) async fn check(&self, now: UnixTime) -> Vec<String> {
        let mut warnings = self.store_warnings(now);
        if let Some(certificate) = self.stores.identity.get().cert.first() {
            warnings.extend(self.host_warning(certificate).await);
        }
        self.log(warnings, now)
    }

    fn store_warnings(&self, now: UnixTime) -> Vec<String> {
        let identity = self.stores.identity.get();
        let trust = self.stores.trust.as_ref().map(|trust| trust.get());
        checks::warnings_about(&self.tls, Some(&identity), trust.as_deref(), now)
    }

    async fn host_warning(&self, certificate: &CertificateDer<'_>) -> Option<String> {
        let error = self.verify_hosts(certificate).await.err()?;
        let reason = format!("peers may reject the certificate in the next election: {error}");
        Some(context::store_error(&self.tls, "keyStore", &self.tls.key_store, &reason))
    }

    /// Verifies the host names as a peer does that dials this server, or is dialed by it.
    async fn verify_hosts(&self, certificate: &CertificateDer<'_>) -> io::Result<()> {
        if !self.tls.checks_servers {
            return Ok(());
        }
        let own_addrs = self.state().own_addrs.clone();
        for addr in &own_addrs {
            let Some((host, address)) = self.as_seen_by_peers(addr).await else { continue };
            if let Some(host) = host {
                HostCheck::for_servers(&self.tls).verify(certificate, host, address).await?;
            }
            let source = address.to_string();
            HostCheck::for_clients(&self.tls).verify(certificate, &source, address).await?;
        }
        Ok(())
    }

    /// Returns the host that peers dial, which a wildcard does not reveal, and its IP address.
    async fn as_seen_by_peers<'a>(&self, addr: &'a HostPort) -> Option<(Option<&'a str>, IpAddr)> {
        if addr.is_wildcard() {
            return Some((None, self.state().source?));
        }
        // The resolver logs its own failures.
        let addresses = Resolver::system().resolve(addr).await.ok()?;
        Some((Some(&addr.host), addresses.first()?.ip()))
    }

    /// Logs and returns the warnings that are new or due again.
    fn log(&self, mut warnings: Vec<String>, now: UnixTime) -> Vec<String> {
        let logged = &mut self.state().logged;
        if warnings.is_empty() && !logged.is_empty() {
            info!("the warnings about TLS between servers no longer apply");
        }

        logged.retain(|warning, at| {
            warnings.contains(warning) && now.as_secs() < at.as_secs() + REPEAT_INTERVAL_S
        });
        warnings.retain(|warning| !logged.contains_key(warning));
        for warning in &warnings {
            warn!("{warning}");
            logged.insert(warning.clone(), now);
        }
        warnings
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn run(monitor: Weak<Monitor>) {
    loop {
        sleep(CHECK_INTERVAL).await;
        let Some(monitor) = monitor.upgrade() else { return };
        monitor.check(UnixTime::now()).await;
    }
}
