//! Metrics recorded by the driver, in addition to the core's counters.
//!
//! Several threads update and read these counters. No logic depends on them, so relaxed atomics are
//! sufficient.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use serde_json::Value;
use zablab_core::tree::QuotaViolation;
use zablab_core::view::Stats;

/// The driver's metrics for one server process.
#[derive(Debug)]
pub struct Counters {
    /// Bytes read from clients.
    pub bytes_received: AtomicU64,
    /// Bytes sent to clients, excluding length prefixes.
    pub response_bytes: AtomicU64,
    /// The four-letter words received, which the core does not count as packets.
    words_received: AtomicU64,
    /// The packets that answered four-letter words.
    word_packets_sent: AtomicU64,
    /// The size of the last client response, or -1 if none has been sent.
    response_last: AtomicI64,
    /// The size of the smallest client response, or -1 if none has been sent.
    response_min: AtomicI64,
    /// The size of the largest client response, or -1 if none has been sent.
    response_max: AtomicI64,
    /// The time taken to fsync each batch of log writes.
    pub fsync: Summary,
    /// The time taken to write each background snapshot.
    pub snapshot: Summary,
    /// The time taken to load the database from disk, at startup and after leaving a role.
    pub db_init: Summary,
    /// The time taken by each leader election.
    pub election: Summary,
    /// The number of writes rejected by a hard quota, keyed by the first path component.
    quota_errors: Mutex<BTreeMap<String, u64>>,
}

/// A summary of durations in milliseconds, like ZooKeeper's `AvgMinMaxCounter`.
#[derive(Debug, Default)]
pub struct Summary(Mutex<SummaryValues>);

/// The values of a [`Summary`] at one point in time; all zero if it has no samples.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct SummaryValues {
    /// The number of samples.
    pub count: u64,
    /// The sum of all samples.
    pub sum_ms: u64,
    /// The smallest sample.
    pub min_ms: u64,
    /// The largest sample.
    pub max_ms: u64,
}

/// An average, displayed with one to four decimal places as in ZooKeeper.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Mean(f64);

/// The size of the length prefix of each client response.
const LENGTH_PREFIX_SIZE: usize = 4;
/// ZooKeeper answers a four-letter word through a `BufferedWriter` of this many UTF-16 code units,
/// and counts each flush as a packet.
const WORD_PACKET_LEN: usize = 8192;

impl Counters {
    /// Creates counters with no samples.
    pub fn new() -> Counters {
        Counters {
            bytes_received: AtomicU64::new(0),
            response_bytes: AtomicU64::new(0),
            words_received: AtomicU64::new(0),
            word_packets_sent: AtomicU64::new(0),
            response_last: AtomicI64::new(-1),
            response_min: AtomicI64::new(-1),
            response_max: AtomicI64::new(-1),
            fsync: Summary::default(),
            snapshot: Summary::default(),
            db_init: Summary::default(),
            election: Summary::default(),
            quota_errors: Mutex::default(),
        }
    }

    /// Counts a quota violation if the quota is a hard limit.
    pub fn count_quota_error(&self, over: &QuotaViolation) {
        if over.hard
            && let Some(namespace) = over.path.split('/').nth(1)
        {
            let mut errors = self.quota_errors.lock().unwrap_or_else(PoisonError::into_inner);
            *errors.entry(namespace.to_owned()).or_default() += 1;
        }
    }

    /// Returns the number of writes rejected by a hard quota, keyed by top-level znode.
    pub fn quota_errors(&self) -> BTreeMap<String, u64> {
        self.quota_errors.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns the last, minimum and maximum client response size.
    pub fn response_sizes(&self) -> [i64; 3] {
        let sizes = [&self.response_last, &self.response_min, &self.response_max];
        match sizes.map(|size| size.load(Relaxed)) {
            // The core thread may be in the middle of an update.
            [last, min, max] if last.min(min) < 0 => [last.max(max); 3],
            [last, min, max] => [last, min.min(last), max.max(last)],
        }
    }

    /// Resets the counters that belong to ZooKeeper's `ServerStats`: response sizes and packets.
    pub fn reset_server_stats(&self) {
        for size in [&self.response_last, &self.response_min, &self.response_max] {
            size.store(-1, Relaxed);
        }
        self.words_received.store(0, Relaxed);
        self.word_packets_sent.store(0, Relaxed);
    }

    /// Resets those that belong to its `ServerMetrics`, which outlast a role but not `srst`.
    pub fn reset_server_metrics(&self) {
        self.bytes_received.store(0, Relaxed);
        self.response_bytes.store(0, Relaxed);
        for summary in [&self.fsync, &self.snapshot, &self.db_init, &self.election] {
            *summary.0.lock().unwrap_or_else(PoisonError::into_inner) = SummaryValues::default();
        }
        self.quota_errors.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }

    /// Records a four-letter word, whether or not it is in the whitelist.
    pub fn record_word(&self) {
        self.words_received.fetch_add(1, Relaxed);
    }

    /// Records the response to a four-letter word.
    pub fn record_word_response(&self, text: &str) {
        let packets = text.encode_utf16().count().div_ceil(WORD_PACKET_LEN);
        self.word_packets_sent.fetch_add(packets as u64, Relaxed);
    }

    /// Adds the packets of four-letter words to those that the core has counted.
    pub fn add_word_packets(&self, stats: &mut Stats) {
        stats.packets_received += self.words_received.load(Relaxed);
        stats.packets_sent += self.word_packets_sent.load(Relaxed);
    }

    /// Records bytes received from a client.
    pub fn record_received(&self, bytes: usize) {
        self.bytes_received.fetch_add(bytes as u64, Relaxed);
    }

    /// Records a client response whose size includes the length prefix. Must only be called from
    /// the core thread.
    pub fn record_response(&self, message: usize) {
        let size = message.saturating_sub(LENGTH_PREFIX_SIZE);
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
    /// Adds a sample, truncated to whole milliseconds as in ZooKeeper.
    pub fn add(&self, elapsed: Duration) {
        let ms = u64::try_from(elapsed.as_millis()).unwrap_or(u64::MAX);
        let mut values = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        values.min_ms = if values.count == 0 { ms } else { values.min_ms.min(ms) };
        values.max_ms = values.max_ms.max(ms);
        values.sum_ms = values.sum_ms.saturating_add(ms);
        values.count += 1;
    }

    /// Returns the current values of the summary.
    pub fn read(&self) -> SummaryValues {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Mean {
    /// Returns `sum / count`, rounded half up, or 0 if `count` is 0.
    pub fn from_sum_and_count(sum: u64, count: u64) -> Mean {
        let sum = u128::from(sum);
        let count = u128::from(count);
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
