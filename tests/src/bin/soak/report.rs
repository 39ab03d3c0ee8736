//! Collects the event counters and failures of a soak run.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// The maximum number of failures printed. The rest are only counted, because one bug can cause
/// thousands.
const SHOWN_MAX: usize = 50;

/// The counters and failures of a run, shared by all threads.
pub struct Report {
    began: Instant,
    counts: Mutex<BTreeMap<&'static str, u64>>,
    wrongs: Mutex<Vec<String>>,
}

impl Report {
    /// Creates an empty report and starts its clock.
    pub fn new() -> Report {
        let (counts, wrongs) = (Mutex::default(), Mutex::default());
        Report { began: Instant::now(), counts, wrongs }
    }

    /// Increments the counter named `what`.
    pub fn count(&self, what: &'static str) {
        *locked(&self.counts).entry(what).or_default() += 1;
    }

    /// Prints `line`, prefixed with the elapsed time.
    pub fn say(&self, line: impl AsRef<str>) {
        println!("{:>7.1} s  {}", self.began.elapsed().as_secs_f64(), line.as_ref());
    }

    /// Records a failed check.
    pub fn wrong(&self, what: String) {
        let mut wrongs = locked(&self.wrongs);
        if wrongs.len() < SHOWN_MAX {
            self.say(format!("FAILED: {what}"));
        }
        wrongs.push(what);
    }

    /// Returns the time since the run started.
    pub fn elapsed(&self) -> Duration {
        self.began.elapsed()
    }

    /// Formats all counters on one line.
    pub fn counts(&self) -> String {
        let counts = locked(&self.counts);
        let counts: Vec<String> = counts.iter().map(|(what, n)| format!("{what} {n}")).collect();
        counts.join(", ")
    }

    /// Prints the summary and returns true if no check failed.
    pub fn finish(&self) -> bool {
        self.say(self.counts());
        let wrongs = locked(&self.wrongs);
        match wrongs.first() {
            None => self.say("all checks passed"),
            Some(first) => self.say(format!("{} checks FAILED, first: {first}", wrongs.len())),
        }
        wrongs.is_empty()
    }
}

/// Locks `mutex`, ignoring poisoning: the counters of a panicked thread are still useful.
pub fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
