//! What the driver measures itself, beside the core's own counters.
//!
//! Atomics, because several threads count and any may read; nothing is decided by them, so no
//! order between them is needed.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use serde_json::Value;
use zablab_core::tree::OverQuota;

/// All counters of a process.
#[derive(Debug)]
pub struct Counters {
    /// Bytes read from clients.
    pub bytes_received: AtomicU64,
    /// Bytes of all messages sent to clients, without their length fields.
    pub response_bytes: AtomicU64,
    /// Size of the last message to a client; -1 before the first.
    response_last: AtomicI64,
    /// Size of the smallest; -1 before the first.
    response_min: AtomicI64,
    /// Size of the largest; -1 before the first.
    response_max: AtomicI64,
    /// Syncs of a batch of log writes.
    pub fsync: Summary,
    /// Snapshots written in the background.
    pub snapshot: Summary,
    /// Recoveries from the disk: at the start, and when a role ends.
    pub db_init: Summary,
    /// Elections, until this server knew its leader.
    pub election: Summary,
    /// Writes that a hard quota refused, by the first component of the path.
    quota_errors: Mutex<BTreeMap<String, u64>>,
}

/// Durations in ms: enough for Java's "simple" summaries.
#[derive(Debug)]
pub struct Summary {
    count: AtomicU64,
    sum_ms: AtomicU64,
    min_ms: AtomicU64,
    max_ms: AtomicU64,
}

/// What a [`Summary`] has counted; zeros before the first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Durations {
    /// How many.
    pub count: u64,
    /// Their sum.
    pub sum_ms: u64,
    /// The shortest.
    pub min_ms: u64,
    /// The longest.
    pub max_ms: u64,
}

/// A number with up to four places after the point and at least one, as Java shows means.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Mean(f64);

/// The length field in front of each message to a client.
const LENGTH_FIELD: usize = 4;

impl Counters {
    /// Nothing counted yet.
    pub fn new() -> Counters {
        Counters {
            bytes_received: AtomicU64::new(0),
            response_bytes: AtomicU64::new(0),
            response_last: AtomicI64::new(-1),
            response_min: AtomicI64::new(-1),
            response_max: AtomicI64::new(-1),
            fsync: Summary::new(),
            snapshot: Summary::new(),
            db_init: Summary::new(),
            election: Summary::new(),
            quota_errors: Mutex::default(),
        }
    }

    /// Counts a write that exceeded a quota, if the limit is a hard one.
    pub fn count_quota_error(&self, over: &OverQuota) {
        if let (true, Some(namespace)) = (over.hard, over.path.split('/').nth(1)) {
            let mut errors = self.quota_errors.lock().unwrap_or_else(PoisonError::into_inner);
            *errors.entry(namespace.to_owned()).or_default() += 1;
        }
    }

    /// The number of writes that a hard quota refused, by top-level znode.
    pub fn quota_errors(&self) -> BTreeMap<String, u64> {
        self.quota_errors.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Of the last, the smallest and the largest message to a client.
    pub fn response_sizes(&self) -> [i64; 3] {
        [&self.response_last, &self.response_min, &self.response_max].map(|size| size.load(Relaxed))
    }

    /// Forgets them.
    pub fn reset_response_sizes(&self) {
        for size in [&self.response_last, &self.response_min, &self.response_max] {
            size.store(-1, Relaxed);
        }
    }

    /// Counts bytes that came from a client.
    pub fn received(&self, bytes: usize) {
        self.bytes_received.fetch_add(bytes as u64, Relaxed);
    }

    /// Counts a message to a client, given with its length field. Only the core thread does.
    pub fn responded(&self, message: usize) {
        let size = message.saturating_sub(LENGTH_FIELD);
        self.response_bytes.fetch_add(size as u64, Relaxed);
        let size = size as i64;
        self.response_last.store(size, Relaxed);
        self.response_max.fetch_max(size, Relaxed);
        let min = self.response_min.load(Relaxed);
        if min < 0 || size < min {
            self.response_min.store(size, Relaxed);
        }
    }
}

impl Summary {
    fn new() -> Summary {
        Summary {
            count: AtomicU64::new(0),
            sum_ms: AtomicU64::new(0),
            min_ms: AtomicU64::new(u64::MAX),
            max_ms: AtomicU64::new(0),
        }
    }

    /// Adds one; whole milliseconds, as Java counts them.
    pub fn add(&self, took: Duration) {
        let ms = u64::try_from(took.as_millis()).unwrap_or(u64::MAX);
        self.count.fetch_add(1, Relaxed);
        self.sum_ms.fetch_add(ms, Relaxed);
        self.min_ms.fetch_min(ms, Relaxed);
        self.max_ms.fetch_max(ms, Relaxed);
    }

    /// All so far.
    pub fn read(&self) -> Durations {
        let count = self.count.load(Relaxed);
        let min_ms = if count == 0 { 0 } else { self.min_ms.load(Relaxed) };
        Durations {
            count,
            sum_ms: self.sum_ms.load(Relaxed),
            min_ms,
            max_ms: self.max_ms.load(Relaxed),
        }
    }
}

impl Mean {
    /// `sum / count`, rounded half up; 0 without a count.
    pub fn of(sum: u64, count: u64) -> Mean {
        let (sum, count) = (u128::from(sum), u128::from(count));
        let ten_thousandths = (sum * 10_000 + count / 2).checked_div(count).unwrap_or(0);
        Mean(ten_thousandths as f64 / 10_000.0)
    }
}

impl From<Mean> for Value {
    fn from(mean: Mean) -> Value {
        mean.0.into()
    }
}

impl fmt::Display for Mean {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Value::from(*self).fmt(f)
    }
}
