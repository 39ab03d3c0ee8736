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
/// Operators see (clients): Connections that have not completed a handshake. The oldest one from
/// the address with the most such connections is closed.
const UNKNOWN_MAX: usize = 10_000;
/// The minimum age at which an unidentified connection can be evicted for one from an address with
/// about as many unidentified connections.
const STAY_MIN: Duration = Duration::from_secs(1);

/// Tracks and limits incoming connections.
#[derive(Debug)]
pub struct Callers {
    clients: Mutex<Hall>,
    servers: Mutex<Hall>,
    /// Notified when an evicted connection has been closed.
    evicted_closed: Notify,
}

/// The connection slots of either the client ports or the server-to-server ports.
#[derive(Debug)]
struct Hall {
    places: usize,
    known: usize,
    /// The unidentified connections by address, oldest first.
    unknown: HashMap<IpAddr, BTreeMap<u64, Unknown>>,
    unknown_count: usize,
    last_number: u64,
    /// Evicted connections whose sockets are still open.
    evicted: usize,
    evicted_max: usize,
    /// Whether an address with no unidentified connections is always admitted. The server ports
    /// have few slots, and a flood from many addresses must not block leader election.
    favors_new_addresses: bool,
}

#[derive(Debug)]
struct Unknown {
    since: Instant,
    leaves: Arc<Notify>,
}

/// A slot for one connection, released on drop.
#[derive(Debug)]
pub struct Place {
    callers: Arc<Callers>,
    port: PortKind,
    address: IpAddr,
    number: u64,
    leaves: Arc<Notify>,
    is_known: AtomicBool,
    /// The permit for a port that has its own connection limit.
    permit: Option<OwnedSemaphorePermit>,
}

impl Callers {
    /// Creates the limits from the number of descriptors for each kind of connection.
    pub fn new(for_clients: usize, for_servers: usize) -> Arc<Callers> {
        Arc::new(Callers {
            clients: Mutex::new(Hall::new(for_clients)),
            servers: Mutex::new(Hall { favors_new_addresses: true, ..Hall::new(for_servers) }),
            evicted_closed: Notify::new(),
        })
    }

    /// Waits until another connection can be evicted within the limit. An evicted connection holds
    /// its descriptor until its task runs, and a flood can be accepted faster than that.
    pub async fn wait_for_evictions(&self, port: PortKind) {
        loop {
            let closed = self.evicted_closed.notified();
            if self.hall(port).can_evict() {
                return;
            }
            closed.await;
        }
    }

    /// Acquires a permit for a new connection, evicting an unidentified connection if necessary.
    pub fn admit(self: &Arc<Self>, port: PortKind, address: IpAddr) -> Option<Place> {
        let (number, leaves) = self.hall(port).admit(address, Instant::now())?;
        let (callers, is_known) = (Arc::clone(self), AtomicBool::new(false));
        Some(Place { callers, port, address, number, leaves, is_known, permit: None })
    }

    fn hall(&self, port: PortKind) -> MutexGuard<'_, Hall> {
        let hall = match port {
            PortKind::Client => &self.clients,
            PortKind::Quorum | PortKind::Election => &self.servers,
        };
        // A panic aborts the process, so poisoning can be ignored.
        hall.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Hall {
    fn new(descriptors: usize) -> Hall {
        let evicted_max = (descriptors / 8).clamp(1, EVICTED_MAX);
        let (places, unknown) = (descriptors.saturating_sub(evicted_max), HashMap::new());
        Hall {
            places,
            known: 0,
            unknown,
            unknown_count: 0,
            last_number: 0,
            evicted: 0,
            evicted_max,
            favors_new_addresses: false,
        }
    }

    fn can_evict(&self) -> bool {
        self.evicted < self.evicted_max
    }

    fn admit(&mut self, address: IpAddr, now: Instant) -> Option<(u64, Arc<Notify>)> {
        let taken = self.known + self.unknown_count;
        let is_full = taken >= self.places || self.unknown_count >= UNKNOWN_MAX;
        if is_full && !(self.can_evict() && self.make_room(address, now)) {
            return None;
        }
        self.last_number += 1;
        let leaves = Arc::new(Notify::new());
        let caller = Unknown { since: now, leaves: Arc::clone(&leaves) };
        self.unknown.entry(address).or_default().insert(self.last_number, caller);
        self.unknown_count += 1;
        Some((self.last_number, leaves))
    }

    /// Evicts the oldest unidentified connection of the address that has the most. If the new
    /// connection's address has about as many, the evicted one must be at least
    /// [`MIN_EVICTION_AGE`] old.
    fn make_room(&mut self, newcomer: IpAddr, now: Instant) -> bool {
        let of_newcomer = self.unknown.get(&newcomer).map_or(0, BTreeMap::len);
        let crowd = self
            .unknown
            .iter()
            .max_by_key(|(_, callers)| (callers.len(), Reverse(callers.keys().next())));
        let Some((&address, callers)) = crowd else { return false };
        let Some((&number, first)) = callers.first_key_value() else { return false };
        let is_larger = callers.len() > of_newcomer + 1;
        let is_favored = self.favors_new_addresses && of_newcomer == 0;
        if !is_larger && !is_favored && now < first.since + STAY_MIN {
            return false;
        }
        first.leaves.notify_one();
        self.evicted += 1;
        self.forget(address, number)
    }

    /// Removes an unidentified connection and returns whether it was present.
    fn forget(&mut self, address: IpAddr, number: u64) -> bool {
        let Some(callers) = self.unknown.get_mut(&address) else { return false };
        let was_here = callers.remove(&number).is_some();
        if callers.is_empty() {
            self.unknown.remove(&address);
        }
        self.unknown_count -= usize::from(was_here);
        was_here
    }
}

impl Place {
    /// Attaches a per-port permit, which is released together with this one.
    pub fn with(mut self, permit: Option<OwnedSemaphorePermit>) -> Place {
        self.permit = permit;
        self
    }

    /// Marks the connection as identified, which exempts it from eviction.
    pub fn set_known(&self) {
        let mut hall = self.callers.hall(self.port);
        if hall.forget(self.address, self.number) {
            hall.known += 1;
            self.is_known.store(true, Ordering::Relaxed);
        }
    }

    /// Returns whether the core has identified the peer.
    pub fn is_known(&self) -> bool {
        self.is_known.load(Ordering::Relaxed)
    }

    /// Completes when the connection must be closed, because it is evicted or is still unidentified
    /// at `at`.
    pub async fn is_over(&self, at: Instant) {
        if !self.is_known() {
            tokio::select! {
                () = self.leaves.notified() => {}
                () = sleep_until(at) => {}
            }
        }
        if self.is_known() {
            pending::<()>().await;
        }
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut hall = self.callers.hall(self.port);
        if self.is_known() {
            hall.known -= 1;
        } else if !hall.forget(self.address, self.number) {
            hall.evicted -= 1;
            self.callers.evicted_closed.notify_waiters();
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

    fn crowd(callers: &Arc<Callers>, last: u8, count: usize) -> Vec<Place> {
        (0..count).map_while(|_| callers.admit(PORT, address(last))).collect()
    }

    /// Returns whether the connection has been evicted.
    async fn is_sent_away(place: &Place) -> bool {
        let far = Instant::now() + Duration::from_secs(3600);
        tokio::select! {
            biased;
            () = place.is_over(far) => true,
            () = std::future::ready(()) => false,
        }
    }

    #[tokio::test]
    async fn evicts_only_unidentified_connections() {
        let callers = Callers::new(13, 2); // One slot of each pool is reserved for evictions.
        let known = crowd(&callers, 1, 4);
        known.iter().for_each(Place::set_known);
        let silent = crowd(&callers, 2, 100);
        assert_eq!(silent.len(), 8, "an address cannot evict its own new connections");
        let other = callers.admit(PORT, address(3)).expect("a connection is evicted");
        assert!(is_sent_away(&silent[0]).await);
        assert!(!is_sent_away(&silent[1]).await);
        other.set_known();
        assert!(!is_sent_away(&other).await && !is_sent_away(&known[0]).await);
        // The server ports have a separate pool.
        assert!(callers.admit(PortKind::Election, address(2)).is_some());
        drop(silent);
        assert_eq!(crowd(&callers, 4, 100).len(), 7);
    }

    #[tokio::test]
    async fn evicted_connections_count_until_they_are_closed() {
        let callers = Callers::new(8, 0);
        let mut open = crowd(&callers, 1, 100);
        open.extend((2..100).filter_map(|last| callers.admit(PORT, address(last))));
        assert_eq!(open.len(), 8);
        let mut waiting = std::pin::pin!(callers.wait_for_evictions(PORT));
        assert!(waiting.as_mut().now_or_never().is_none());
        drop(open.remove(0));
        waiting.await;
        assert!(callers.admit(PORT, address(100)).is_some());
    }

    #[tokio::test]
    async fn admits_server_during_flood_from_many_addresses() {
        let callers = Callers::new(0, 5);
        let admit = |last| callers.admit(PortKind::Quorum, address(last)).expect("a permit");
        let places = [1, 2, 3, 4, 5].map(admit);
        assert!(is_sent_away(&places[0]).await && !is_sent_away(&places[4]).await);
    }

    #[test]
    fn evicts_oldest_from_same_address_after_min_age() {
        let (mut hall, now) = (Hall::new(4), Instant::now());
        let mut admit = |last, now| hall.admit(address(last), now).map(|(number, _)| number);
        assert_eq!([1, 1, 1, 1].map(|last| admit(last, now)), [Some(1), Some(2), Some(3), None]);
        assert_eq!(admit(1, now + STAY_MIN), Some(4), "the oldest can now be evicted");
        assert!(hall.unknown[&address(1)].keys().eq([&2, &3, &4]));
        assert_eq!(hall.unknown_count, 3);
    }
}
