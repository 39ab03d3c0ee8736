//! Reserves loopback ports, so that ensembles can run in parallel, also in several processes.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::sync::atomic::{AtomicU16, Ordering};

/// The number of servers that a reservation has ports for.
pub(crate) const SERVERS_MAX: u16 = 9;
/// The blocks lie between the ports of `up --temporary` and the ephemeral ports.
const FIRST_PORT: u16 = 21_000;
const BLOCKS: u16 = 300;

/// The listening ports of a server, 1000 apart, as `zablab up` assigns them.
#[derive(Clone, Copy, Debug)]
pub struct Ports {
    /// The port for clients.
    pub client: u16,
    /// The port on which learners connect to the leader.
    pub quorum: u16,
    /// The port on which servers exchange votes.
    pub election: u16,
}

/// A block of ports. Dropping it releases them.
pub(crate) struct Reservation {
    first: u16,
    /// A stopped server leaves its ports unbound, so a listener after them marks the block as used.
    _lock: TcpListener,
}

impl Reservation {
    /// Reserves the ports of servers 1 to `count`.
    pub(crate) fn new(count: u16) -> io::Result<Reservation> {
        static TRIES: AtomicU16 = AtomicU16::new(0);

        assert!(count <= SERVERS_MAX, "a block has nine ports");
        for _ in 0..BLOCKS {
            let block = TRIES.fetch_add(1, Ordering::Relaxed) % BLOCKS;
            let first = FIRST_PORT + block / 100 * 3000 + block % 100 * 10;
            let Ok(lock) = TcpListener::bind(loopback(first + SERVERS_MAX)) else { continue };
            let reservation = Reservation { first, _lock: lock };
            if (1..=count).all(|id| are_free(reservation.ports(id))) {
                return Ok(reservation);
            }
        }
        Err(io::Error::other("no free ports between 21000 and 30000"))
    }

    pub(crate) fn ports(&self, id: u16) -> Ports {
        let client = self.first + id - 1;
        Ports { client, quorum: client + 1000, election: client + 2000 }
    }
}

fn are_free(Ports { client, quorum, election }: Ports) -> bool {
    [client, quorum, election].into_iter().all(|port| TcpListener::bind(loopback(port)).is_ok())
}

/// Returns a port P such that `count` consecutive ports are free at each of P, P + 1000 and
/// P + 2000. They stay reserved until the test's thread ends.
///
/// # Panics
/// Panics if no ports are free, or `count` exceeds 9.
pub fn free_ports(count: u16) -> u16 {
    /// With `--test-threads 1`, all tests share a thread.
    const RESERVATIONS_PER_THREAD: usize = 20;
    thread_local!(static RESERVATIONS: RefCell<VecDeque<Reservation>> = RefCell::default());

    let reservation = Reservation::new(count).expect("ports are free");
    let first = reservation.first;
    RESERVATIONS.with_borrow_mut(|reservations| {
        reservations.push_front(reservation);
        reservations.truncate(RESERVATIONS_PER_THREAD);
    });
    first
}

/// Returns the address of `port` on 127.0.0.1.
pub fn loopback(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}
