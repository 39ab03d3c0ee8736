//! Limits incoming connections to their share of the file descriptors.
//!
//! A connection is unidentified until the core has identified its peer. Unidentified connections
//! cannot lock out other connections: when a limit is reached, one of them is evicted.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::future::pending;
use std::net::IpAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::{Notify, OwnedSemaphorePermit};
use tokio::time::{Instant, sleep_until};
use zablab_core::process::PortKind;

/// The maximum number of evicted connections that may still be open; also capped at an eighth of
/// the limit.
const EVICTED_MAX: usize = 64;
/// The maximum number of unidentified connections per pool, which bounds their memory use.
///
/// Runtime limit (clients): Connections that have not completed a handshake. The oldest one from
/// the address with the most such connections is closed.
const MAX_UNIDENTIFIED: usize = 10_000;
/// The minimum age at which an unidentified connection can be evicted when no address has
/// significantly more of them than the new connection's address.
const MIN_EVICTION_AGE: Duration = Duration::from_secs(1);

/// Tracks and limits incoming connections.
#[derive(Debug)]
pub struct ConnectionLimiter {
    clients: Mutex<Pool>,
    servers: Mutex<Pool>,
    /// Notified when an evicted connection has been closed.
    evicted_closed: Notify,
}

/// The connection slots of either the client ports or the server-to-server ports.
#[derive(Debug, Default)]
struct Pool {
    capacity: usize,
    known: usize,
    /// The unidentified connections by address, oldest first.
    unknown: HashMap<IpAddr, BTreeMap<u64, Unidentified>>,
    unknown_count: usize,
    last_id: u64,
    /// Evicted connections whose sockets are still open.
    evicted: usize,
    evicted_max: usize,
    /// Whether an address with no unidentified connections is always admitted. The server ports
    /// have few slots, and a flood from many addresses must not block leader election.
    favors_new_addresses: bool,
}

#[derive(Debug)]
struct Unidentified {
    since: Instant,
    eviction: Arc<Notify>,
}

/// A slot for one connection, released on drop.
#[derive(Debug)]
pub struct Permit {
    limiter: Arc<ConnectionLimiter>,
    port: PortKind,
    address: IpAddr,
    id: u64,
    eviction: Arc<Notify>,
    is_identified: AtomicBool,
    /// The permit for a port that has its own connection limit.
    pub(super) port_permit: Option<OwnedSemaphorePermit>,
}

impl ConnectionLimiter {
    /// Creates the limits from the number of descriptors for each kind of connection.
    pub fn new(for_clients: usize, for_servers: usize) -> Arc<ConnectionLimiter> {
        Arc::new(ConnectionLimiter {
            clients: Mutex::new(Pool::new(for_clients)),
            servers: Mutex::new(Pool { favors_new_addresses: true, ..Pool::new(for_servers) }),
            evicted_closed: Notify::new(),
        })
    }

    /// Waits until another connection can be evicted within the limit. An evicted connection holds
    /// its descriptor until its task runs, and a flood can be accepted faster than that.
    pub async fn wait_for_evictions(&self, port: PortKind) {
        loop {
            let closed = self.evicted_closed.notified();
            if self.pool(port).can_evict() {
                return;
            }
            closed.await;
        }
    }

    /// Acquires a permit for a new connection, evicting an unidentified connection if necessary.
    pub fn admit(self: &Arc<Self>, port: PortKind, address: IpAddr) -> Option<Permit> {
        let (id, eviction) = self.pool(port).admit(address, Instant::now())?;
        let limiter = Arc::clone(self);
        let is_identified = AtomicBool::new(false);
        Some(Permit { limiter, port, address, id, eviction, is_identified, port_permit: None })
    }

    fn pool(&self, port: PortKind) -> MutexGuard<'_, Pool> {
        let pool = match port {
            PortKind::Client => &self.clients,
            PortKind::Quorum | PortKind::Election => &self.servers,
        };
        // A panic aborts the process, so poisoning can be ignored.
        pool.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Pool {
    fn new(descriptors: usize) -> Pool {
        let evicted_max = (descriptors / 8).clamp(1, EVICTED_MAX);
        let capacity = descriptors.saturating_sub(evicted_max);
        Pool { capacity, evicted_max, ..Pool::default() }
    }

    fn can_evict(&self) -> bool {
        self.evicted < self.evicted_max
    }

    fn admit(&mut self, address: IpAddr, now: Instant) -> Option<(u64, Arc<Notify>)> {
        let taken = self.known + self.unknown_count;
        let is_full = taken >= self.capacity || self.unknown_count >= MAX_UNIDENTIFIED;
        if is_full && !(self.can_evict() && self.evict_one(address, now)) {
            return None;
        }

        self.last_id += 1;
        let eviction = Arc::new(Notify::new());
        let caller = Unidentified { since: now, eviction: Arc::clone(&eviction) };
        self.unknown.entry(address).or_default().insert(self.last_id, caller);
        self.unknown_count += 1;
        Some((self.last_id, eviction))
    }

    /// Evicts the oldest unidentified connection of the address that has the most. If the new
    /// connection's address has nearly as many unidentified connections, the victim must be at
    /// least [`MIN_EVICTION_AGE`] old.
    fn evict_one(&mut self, newcomer: IpAddr, now: Instant) -> bool {
        let of_newcomer = self.unknown.get(&newcomer).map_or(0, BTreeMap::len);
        let group = self
            .unknown
            .iter()
            .max_by_key(|(_, connections)| (connections.len(), Reverse(connections.keys().next())));
        let Some((&address, connections)) = group else { return false };
        let Some((&id, first)) = connections.first_key_value() else { return false };

        let is_larger = connections.len() > of_newcomer + 1;
        let is_favored = self.favors_new_addresses && of_newcomer == 0;
        if !is_larger && !is_favored && now < first.since + MIN_EVICTION_AGE {
            return false;
        }

        first.eviction.notify_one();
        self.evicted += 1;
        self.remove_unidentified(address, id)
    }

    /// Removes an unidentified connection and returns whether it was present.
    fn remove_unidentified(&mut self, address: IpAddr, id: u64) -> bool {
        let Some(connections) = self.unknown.get_mut(&address) else { return false };
        let was_here = connections.remove(&id).is_some();
        if connections.is_empty() {
            self.unknown.remove(&address);
        }
        self.unknown_count -= usize::from(was_here);
        was_here
    }
}

impl Permit {
    /// Marks the connection as identified, which exempts it from eviction.
    pub fn mark_identified(&self) {
        let mut pool = self.limiter.pool(self.port);
        if pool.remove_unidentified(self.address, self.id) {
            pool.known += 1;
            self.is_identified.store(true, Ordering::Relaxed);
        }
    }

    /// Returns whether the core has identified the peer.
    pub fn is_identified(&self) -> bool {
        self.is_identified.load(Ordering::Relaxed)
    }

    /// Completes when the connection must be closed, because it is evicted or is still unidentified
    /// at `at`.
    pub async fn expired(&self, at: Instant) {
        if !self.is_identified() {
            tokio::select! {
                () = self.eviction.notified() => {}
                () = sleep_until(at) => {}
            }
        }
        if self.is_identified() {
            pending::<()>().await;
        }
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut pool = self.limiter.pool(self.port);
        if self.is_identified() {
            pool.known -= 1;
        } else if !pool.remove_unidentified(self.address, self.id) {
            pool.evicted -= 1;
            self.limiter.evicted_closed.notify_waiters();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use futures_util::FutureExt;

    use super::*;

    const PORT: PortKind = PortKind::Client;

    fn address(last: u8) -> IpAddr {
        Ipv4Addr::new(127, 0, 0, last).into()
    }

    fn admit_many(limiter: &Arc<ConnectionLimiter>, last: u8, count: usize) -> Vec<Permit> {
        (0..count).map_while(|_| limiter.admit(PORT, address(last))).collect()
    }

    /// Returns whether the connection has been evicted.
    async fn is_evicted(place: &Permit) -> bool {
        let far = Instant::now() + Duration::from_secs(3600);
        tokio::select! {
            biased;
            () = place.expired(far) => true,
            () = std::future::ready(()) => false,
        }
    }

    #[tokio::test]
    async fn evicts_only_unidentified_connections() {
        // One slot of each pool is reserved for evictions.
        let limiter = ConnectionLimiter::new(13, 2);
        let known = admit_many(&limiter, 1, 4);
        known.iter().for_each(Permit::mark_identified);
        let silent = admit_many(&limiter, 2, 100);
        assert_eq!(silent.len(), 8, "an address cannot evict its own new connections");
        let other = limiter.admit(PORT, address(3)).expect("a connection is evicted");
        assert!(is_evicted(&silent[0]).await);
        assert!(!is_evicted(&silent[1]).await);
        other.mark_identified();
        assert!(!is_evicted(&other).await && !is_evicted(&known[0]).await);
        // The server ports have a separate pool.
        assert!(limiter.admit(PortKind::Election, address(2)).is_some());
        drop(silent);
        assert_eq!(admit_many(&limiter, 4, 100).len(), 7);
    }

    #[tokio::test]
    async fn evicted_connections_count_until_they_are_closed() {
        let limiter = ConnectionLimiter::new(8, 0);
        let mut open = admit_many(&limiter, 1, 100);
        open.extend((2..100).filter_map(|last| limiter.admit(PORT, address(last))));
        assert_eq!(open.len(), 8);
        let mut waiting = std::pin::pin!(limiter.wait_for_evictions(PORT));
        assert!(waiting.as_mut().now_or_never().is_none());
        drop(open.remove(0));
        waiting.await;
        assert!(limiter.admit(PORT, address(100)).is_some());
    }

    #[tokio::test]
    async fn admits_server_during_flood_from_many_addresses() {
        let limiter = ConnectionLimiter::new(0, 5);
        let admit = |last| limiter.admit(PortKind::Quorum, address(last)).expect("a permit");
        let places = [1, 2, 3, 4, 5].map(admit);
        assert!(is_evicted(&places[0]).await && !is_evicted(&places[4]).await);
    }

    #[test]
    fn evicts_oldest_from_same_address_after_min_age() {
        let mut pool = Pool::new(4);
        let now = Instant::now();
        let mut admit = |last, now| pool.admit(address(last), now).map(|(id, _)| id);
        assert_eq!([1, 1, 1, 1].map(|last| admit(last, now)), [Some(1), Some(2), Some(3), None]);
        assert_eq!(admit(1, now + MIN_EVICTION_AGE), Some(4), "the oldest can now be evicted");
        assert!(pool.unknown[&address(1)].keys().eq([&2, &3, &4]));
        assert_eq!(pool.unknown_count, 3);
    }
}
