//! Writes znodes, remembers the acknowledged ones, and reads them back.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use bytes::Bytes;
use zablab_core::wire::client::{CreateMode, Request, Response};
use zablab_harness::requests::{get_data, new_znode, set_data};
use zablab_harness::{RawSession, Timeouts};

/// The length of each value, which is enough to contain a whole sector.
pub const VALUE_LEN: usize = 1200;
/// Sessions are never closed and outlast the sequence, so that a log ends with an acknowledged
/// write and does not change between steps.
pub const SESSION_TIMEOUT: Duration = Duration::from_secs(3600);
const TIMEOUTS: Timeouts = Timeouts { session: SESSION_TIMEOUT, reply: Duration::from_secs(5) };
/// The length of each value that only serves to grow the logs.
const LARGE_VALUE_LEN: u64 = 100_000;

/// The acknowledged writes of one ensemble. The writes of a step form a batch.
#[derive(Default)]
pub struct Ledger {
    /// The paths of each batch, keyed by the index of its step.
    batches: BTreeMap<usize, Vec<String>>,
    /// The number of writes sent. A write with an unknown outcome is not retried.
    sent: u64,
    /// Whether every second znode is ephemeral.
    has_ephemerals: bool,
}

impl Ledger {
    /// Returns a ledger that also writes ephemeral znodes, so that a session that expires early
    /// shows as a lost write.
    pub fn with_ephemerals() -> Ledger {
        Ledger { has_ephemerals: true, ..Ledger::default() }
    }

    /// Writes through `server` until `batch` has `count` acknowledged writes.
    ///
    /// # Errors
    /// Fails if the server does not acknowledge a write. A later call continues the batch.
    pub fn write(&mut self, server: SocketAddr, batch: usize, count: u64) -> io::Result<()> {
        let mut session = RawSession::open(server, TIMEOUTS)?;
        let paths = self.batches.entry(batch).or_default();
        while (paths.len() as u64) < count {
            self.sent += 1;
            let path = format!("/step-{batch}-{}", self.sent);
            let is_ephemeral = self.has_ephemerals && self.sent.is_multiple_of(2);
            let mode = if is_ephemeral { CreateMode::Ephemeral } else { CreateMode::Persistent };
            session.execute(&Request::Create(new_znode(&path, Some(value(&path)), mode)))?;
            paths.push(path);
        }
        Ok(())
    }

    /// Treats the writes of `batch` as unacknowledged.
    pub fn forget(&mut self, batch: usize) {
        self.batches.remove(&batch);
    }

    /// Returns the batches that have an acknowledged write.
    pub fn batches(&self) -> Vec<usize> {
        self.batches.iter().filter(|(_, paths)| !paths.is_empty()).map(|(at, _)| *at).collect()
    }

    /// Returns the batches in which `server` lacks a write or has another value.
    ///
    /// # Errors
    /// Fails if the server does not create a session or answer a read.
    pub fn find_missing(&self, server: SocketAddr) -> io::Result<BTreeSet<usize>> {
        // Creating a session is a write, so the server has applied all earlier writes.
        let mut session = RawSession::open(server, TIMEOUTS)?;
        let mut missing = BTreeSet::new();
        for (batch, paths) in &self.batches {
            for path in paths {
                let read = session.read(&get_data(path))?;
                if !matches!(read, Some(Response::Data { data, .. }) if data == Some(value(path))) {
                    missing.insert(*batch);
                    break;
                }
            }
        }
        Ok(missing)
    }
}

/// Adds about `len` bytes to the logs through `server`, but little to the tree.
///
/// # Errors
/// Fails if the server does not acknowledge a write.
pub fn overwrite_root(server: SocketAddr, len: u64) -> io::Result<()> {
    let mut session = RawSession::open(server, TIMEOUTS)?;
    let request = set_data("/", LARGE_VALUE_LEN as usize);
    for _ in 0..len.div_ceil(LARGE_VALUE_LEN) {
        session.execute(&request)?;
    }
    Ok(())
}

fn value(path: &str) -> Bytes {
    path.bytes().cycle().take(VALUE_LEN).collect()
}
