//! Resolves host names, and keeps the last known addresses of each.
//!
//! A name is looked up again whenever it is needed, because a server can return under another
//! address. If that lookup fails, the last known addresses remain in use, as in ZooKeeper's
//! `MultipleAddresses.recreateSocketAddress`. They are also used while a lookup is slow, which in
//! ZooKeeper is the effect of the JVM's cache.
//!
//! The system resolver blocks and cannot be cancelled. Each lookup therefore has its own thread,
//! and its result is kept even if no caller waits for it any longer.

use std::collections::{BTreeSet, HashMap};
use std::net::{IpAddr, Ipv6Addr, SocketAddr, ToSocketAddrs};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{io, thread};

use tokio::sync::watch;
use tokio::time::timeout_at;
use tracing::{info, warn};
use zablab_core::config::HostPort;

/// How long the result of a lookup is reused, so that retries do not flood the name server.
const RESULT_LIFETIME: Duration = Duration::from_secs(1);
/// A new leader waits this long for its own name, so it must be shorter than the 400 ms for which
/// its followers try to connect.
///
/// Runtime limit (servers, ms): Wait for the lookup of a host name that has been resolved before.
/// Its last known address is used until the lookup ends.
const LOOKUP_WAIT: Duration = Duration::from_millis(250);
/// A lookup that takes longer causes a warning.
const SLOW_LOOKUP: Duration = Duration::from_secs(1);
/// The number of names that are kept. Anyone who reaches the election port can advertise a name.
const NAMES_MAX: usize = 4096;

static SYSTEM: LazyLock<Resolver> =
    LazyLock::new(|| Resolver::new(|host| Ok((host, 0).to_socket_addrs()?.collect())));

/// A blocking lookup. Its addresses have the port 0, and keep their IPv6 zone.
type Query = dyn Fn(&str) -> io::Result<Vec<SocketAddr>> + Send + Sync;

/// The names that this process has looked up.
pub struct Resolver {
    query: Arc<Query>,
    /// Locked instead of owned by a task, because startup resolves names before any runtime runs.
    names: Mutex<HashMap<String, Arc<Name>>>,
}

/// The lookup of one address, which may still be running.
#[derive(Debug)]
pub struct Lookup {
    name: Arc<Name>,
    port: u16,
}

/// The result of a [`Lookup`].
#[derive(Debug)]
pub struct Resolved {
    /// At least one address, IPv4 first. Java prefers IPv4, and the system resolver IPv6.
    pub addresses: Vec<SocketAddr>,
    /// The error of the lookup, if it failed and these are the last known addresses.
    pub failure: Option<String>,
}

#[derive(Debug)]
struct Name {
    host: String,
    state: watch::Sender<NameState>,
}

#[derive(Debug, Default)]
struct NameState {
    /// The addresses from the last successful lookup.
    known: Vec<SocketAddr>,
    /// When the running lookup began, if there is one.
    running_since: Option<Instant>,
    /// When the last lookup ended.
    ended_at: Option<Instant>,
    /// The error of the last lookup, if it failed.
    failure: Option<String>,
    /// Whether the last lookup was slow, so that a lasting delay is logged once.
    is_slow: bool,
}

impl Resolver {
    /// Returns the resolver of this process, which asks the system resolver.
    pub fn system() -> &'static Resolver {
        &SYSTEM
    }

    pub(super) fn new(
        query: impl Fn(&str) -> io::Result<Vec<SocketAddr>> + Send + Sync + 'static,
    ) -> Resolver {
        Resolver { query: Arc::new(query), names: Mutex::default() }
    }

    /// Returns the addresses of `addr`, or the last known ones if the lookup fails or is slow.
    ///
    /// # Errors
    /// Fails if the name has never been resolved.
    pub async fn resolve(&self, addr: &HostPort) -> io::Result<Vec<SocketAddr>> {
        let lookup = self.look_up(addr);
        match lookup.last_known_if_slow().await {
            Some(known) => Ok(known),
            None => Ok(lookup.finish().await?.addresses),
        }
    }

    /// Blocks until `addr` is resolved. Returns the last known addresses if the lookup fails.
    ///
    /// # Errors
    /// Fails if the name has never been resolved.
    pub fn resolve_blocking(&self, addr: &HostPort) -> io::Result<Vec<SocketAddr>> {
        let name = self.name(addr);
        let is_current = name.state.borrow().is_current();
        if !is_current {
            name.run_lookup(&*self.query);
        }
        Ok(Lookup { name, port: addr.port }.result()?.addresses)
    }

    /// Starts a lookup of `addr`, unless one is running or has just ended.
    pub fn look_up(&self, addr: &HostPort) -> Lookup {
        let name = self.name(addr);
        if name.state.send_if_modified(NameState::begin_lookup) {
            let shared = Arc::clone(&name);
            let query = Arc::clone(&self.query);
            let builder = thread::Builder::new().name("lookup".into());
            if let Err(error) = builder.spawn(move || shared.run_lookup(&*query)) {
                name.record(Err(io::Error::other(format!("cannot start a lookup: {error}"))));
            }
        }
        Lookup { name, port: addr.port }
    }

    fn name(&self, addr: &HostPort) -> Arc<Name> {
        let (host, _) = resolver_input(addr);
        if let Ok(ip) = host.parse() {
            return Arc::new(Name::numeric(ip));
        }

        let mut names = self.names.lock().unwrap_or_else(PoisonError::into_inner);
        if names.len() >= NAMES_MAX && !names.contains_key(host) {
            forget_least_useful(&mut names);
        }
        let name = names.entry(host.to_owned()).or_insert_with(|| Arc::new(Name::new(host)));
        Arc::clone(name)
    }
}

/// Removes a name that has never been resolved, or else the one that has been unused the longest.
fn forget_least_useful(names: &mut HashMap<String, Arc<Name>>) {
    let usefulness = |name: &&Arc<Name>| {
        let state = name.state.borrow();
        (!state.known.is_empty(), state.ended_at)
    };
    if let Some(name) = names.values().min_by_key(usefulness).cloned() {
        names.remove(&name.host);
    }
}

impl Lookup {
    /// Waits briefly for the lookup. Returns the last known addresses if it is still running then.
    pub async fn last_known_if_slow(&self) -> Option<Vec<SocketAddr>> {
        if self.ends_within(LOOKUP_WAIT).await {
            return None;
        }
        self.result().ok().map(|resolved| resolved.addresses)
    }

    /// Waits for the end of the lookup. Cancel safe.
    ///
    /// # Errors
    /// Fails if the name has never been resolved.
    pub async fn finish(&self) -> io::Result<Resolved> {
        if !self.ends_within(SLOW_LOOKUP).await {
            self.name.set_slow(true);
            self.ended().await;
        }
        self.result()
    }

    /// Waits until the lookup has ended or has run for `limit`, and returns whether it has ended.
    async fn ends_within(&self, limit: Duration) -> bool {
        let Some(since) = self.name.state.borrow().running_since else { return true };
        timeout_at((since + limit).into(), self.ended()).await.is_ok()
    }

    async fn ended(&self) {
        let mut states = self.name.state.subscribe();
        // This cannot fail, because `self` holds the sender.
        let _ = states.wait_for(|state| state.running_since.is_none()).await;
    }

    fn result(&self) -> io::Result<Resolved> {
        let state = self.name.state.borrow();
        let failure = state.failure.clone();
        if state.known.is_empty() {
            let message = failure.unwrap_or_else(|| "the lookup has not ended".into());
            return Err(io::Error::new(io::ErrorKind::NotFound, message));
        }

        let mut addresses = state.known.clone();
        for address in &mut addresses {
            address.set_port(self.port);
        }
        Ok(Resolved { addresses, failure })
    }
}

impl Name {
    fn new(host: &str) -> Name {
        Name { host: host.to_owned(), state: watch::Sender::default() }
    }

    /// Returns an IP address as a name that needs no lookup.
    fn numeric(ip: IpAddr) -> Name {
        let known = vec![SocketAddr::new(ip, 0)];
        let state = NameState { known, ended_at: Some(Instant::now()), ..NameState::default() };
        Name { host: ip.to_string(), state: watch::Sender::new(state) }
    }

    fn run_lookup(&self, query: &Query) {
        let began = Instant::now();
        let result = query(&self.host).and_then(preferred_order);
        self.set_slow(began.elapsed() >= SLOW_LOOKUP);
        self.record(result);
    }

    fn set_slow(&self, is_slow: bool) {
        self.state.send_modify(|state| {
            if is_slow && !state.is_slow {
                let host = &self.host;
                let ms = SLOW_LOOKUP.as_millis();
                warn!("the lookup of {host} takes more than {ms} ms; check the name servers");
            }
            state.is_slow = is_slow;
        });
    }

    fn record(&self, result: io::Result<Vec<SocketAddr>>) {
        self.state.send_modify(|state| {
            self.log_change(state, &result);
            state.running_since = None;
            state.ended_at = Some(Instant::now());
            match result {
                Ok(addresses) => {
                    state.known = addresses;
                    state.failure = None;
                }
                Err(error) => state.failure = Some(error.to_string()),
            }
        });
    }

    /// Logs how a result differs from the previous one. If the name has never been resolved, the
    /// caller reports the failure.
    fn log_change(&self, before: &NameState, result: &io::Result<Vec<SocketAddr>>) {
        if before.known.is_empty() {
            return;
        }
        let host = &self.host;
        let known = list_ips(&before.known);
        match result {
            Ok(addresses) if list_ips(addresses) != known => {
                info!("the address of {host} has changed from {known} to {}", list_ips(addresses));
            }
            Ok(_) if before.failure.is_some() => info!("the lookup of {host} succeeds again"),
            Err(error) if before.failure.is_none() => {
                warn!("cannot resolve {host}: {error}; using its last known address, {known}");
            }
            Ok(_) | Err(_) => {}
        }
    }
}

impl NameState {
    /// Marks a lookup as running, and returns whether the caller must start it.
    fn begin_lookup(&mut self) -> bool {
        if self.running_since.is_some() || self.is_current() {
            return false;
        }
        self.running_since = Some(Instant::now());
        true
    }

    fn is_current(&self) -> bool {
        self.ended_at.is_some_and(|at| at.elapsed() < RESULT_LIFETIME)
    }
}

fn preferred_order(mut addresses: Vec<SocketAddr>) -> io::Result<Vec<SocketAddr>> {
    if addresses.is_empty() {
        return Err(io::Error::new(io::ErrorKind::NotFound, "host name has no addresses"));
    }
    addresses.sort_by_key(SocketAddr::is_ipv6);
    addresses.dedup();
    Ok(addresses)
}

/// Formats the IP addresses in ascending order, because a name server may rotate them.
pub(super) fn list_ips(addresses: &[SocketAddr]) -> String {
    let ips: BTreeSet<IpAddr> = addresses.iter().map(SocketAddr::ip).collect();
    let ips: Vec<String> = ips.iter().map(ToString::to_string).collect();
    ips.join(" and ")
}

/// Returns an address in a form that the system resolver accepts. Java allows a named zone on any
/// IPv6 address, as in `::1%lo`, but glibc only on a link-local one. Elsewhere it has no effect.
fn resolver_input(addr: &HostPort) -> (&str, u16) {
    let needs_no_zone =
        |ip: &&str| ip.parse().is_ok_and(|ip: Ipv6Addr| !ip.is_unicast_link_local());
    let bare = addr.host.split_once('%').map(|(ip, _)| ip).filter(needs_no_zone);
    (bare.unwrap_or(&addr.host), addr.port)
}

#[cfg(test)]
pub(super) mod tests;
