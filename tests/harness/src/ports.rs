//! Reserves loopback ports for servers, so that ensembles can run in parallel.

use std::collections::BTreeSet;
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Mutex;

use crate::report::lock_ignoring_poison;

/// The ports available to servers, below those of the process tests and the ephemeral range.
const PORTS: std::ops::Range<u16> = 12_000..21_000;

/// The ports of all reservations in this process. A stopped server's port is free, but reserved.
static RESERVED: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());

/// Ports that no other reservation of this process contains. Dropping it releases them.
pub struct Reservation(Vec<u16>);

impl Reservation {
    /// Reserves `count` free ports.
    ///
    /// # Errors
    /// Fails if too few ports are free.
    pub fn new(count: usize) -> io::Result<Reservation> {
        // Derive the first port from the pid to avoid collisions with concurrent runs.
        let first = usize::from((std::process::id() as u16).wrapping_mul(101) % 6_000);
        let mut reserved = lock_ignoring_poison(&RESERVED);
        let free = PORTS.skip(first).filter(|port| {
            // The port can be reused immediately because no connection was accepted on it.
            !reserved.contains(port) && TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok()
        });
        let ports: Vec<u16> = free.take(count).collect();
        if ports.len() < count {
            return Err(io::Error::other("no free ports"));
        }
        reserved.extend(&ports);
        Ok(Reservation(ports))
    }

    /// Returns the reserved ports.
    pub fn ports(&self) -> &[u16] {
        &self.0
    }
}

impl Drop for Reservation {
    fn drop(&mut self) {
        lock_ignoring_poison(&RESERVED).retain(|port| !self.0.contains(port));
    }
}
