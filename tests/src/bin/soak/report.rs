//! Collects the event counters and failures of a soak run.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use zablab_harness::lock_ignoring_poison;

/// The maximum number of failures printed. The rest are only counted, because one bug can cause
/// thousands.
const SHOWN_MAX: usize = 50;

/// The counters and failures of a run, shared by all threads.
pub struct Report {
    started: Instant,
    counts: Mutex<BTreeMap<&'static str, u64>>,
    failures: Mutex<Vec<String>>,
    keeps_files: AtomicBool,
}

impl Report {
    /// Creates an empty report and starts its clock.
    pub fn new() -> Report {
        let counts = Mutex::default();
        let failures = Mutex::default();
        Report { started: Instant::now(), counts, failures, keeps_files: AtomicBool::new(false) }
    }

    /// Increments the counter named `what`.
    pub fn count(&self, what: &'static str) {
        *lock_ignoring_poison(&self.counts).entry(what).or_default() += 1;
    }

    /// Prints `line`, prefixed with the elapsed time.
    pub fn log(&self, line: impl AsRef<str>) {
        println!("{:>7.1} s  {}", self.started.elapsed().as_secs_f64(), line.as_ref());
    }

    /// Records a failed check.
    pub fn record_failure(&self, what: String) {
        let mut failures = lock_ignoring_poison(&self.failures);
        if failures.len() < SHOWN_MAX {
            self.log(format!("FAILED: {what}"));
        }
        failures.push(what);
    }

    /// Keeps the run's files even if all checks pass.
    pub fn keep_files(&self) {
        self.keeps_files.store(true, Ordering::Relaxed);
    }

    /// Returns true after [`Report::keep_files`].
    pub fn keeps_files(&self) -> bool {
        self.keeps_files.load(Ordering::Relaxed)
    }

    /// Returns the time since the run started.
    pub fn elapsed(&self) -> Duration {
        self.started.elapsed()
    }

    /// Formats all counters on one line.
    pub fn counts(&self) -> String {
        let counts = lock_ignoring_poison(&self.counts);
        let counts: Vec<String> = counts.iter().map(|(what, n)| format!("{what} {n}")).collect();
        counts.join(", ")
    }

    /// Prints the summary and returns true if no check failed.
    pub fn finish(&self) -> bool {
        self.log(self.counts());
        let failures = lock_ignoring_poison(&self.failures);
        match failures.first().map(|first| first.lines().next().unwrap_or_default()) {
            None => self.log("all checks passed"),
            Some(first) => self.log(format!("{} checks FAILED, first: {first}", failures.len())),
        }
        failures.is_empty()
    }
}
