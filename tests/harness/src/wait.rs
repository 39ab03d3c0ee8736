//! Waits for conditions, so that no test has to guess how long something takes.

use std::fs;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// How long servers may take to start serving, allowing for an election on a busy machine.
pub const STARTUP_TIMEOUT: Duration = Duration::from_secs(90);
/// The first interval between two polls. Most commands end within a few of these.
const POLL_INTERVAL_MIN: Duration = Duration::from_millis(5);
const POLL_INTERVAL_MAX: Duration = Duration::from_millis(50);

/// Polls `ask` until it returns a value or `limit` has elapsed.
pub fn wait_for<T>(limit: Duration, mut ask: impl FnMut() -> Option<T>) -> Option<T> {
    let end = Instant::now() + limit;
    let mut interval = POLL_INTERVAL_MIN;
    loop {
        let answer = ask();
        if answer.is_some() || Instant::now() > end {
            return answer;
        }
        std::thread::sleep(interval);
        interval = POLL_INTERVAL_MAX.min(2 * interval);
    }
}

/// Polls `condition`. Returns false if it does not hold within `limit`.
#[must_use]
pub fn wait_until(limit: Duration, mut condition: impl FnMut() -> bool) -> bool {
    wait_for(limit, || if condition() { Some(()) } else { None }).is_some()
}

/// Waits for a line in the file at `path` that contains all `parts`.
///
/// # Panics
/// Panics if no such line appears.
#[track_caller]
pub fn wait_for_line(path: &Path, parts: &[&str]) {
    let log = || fs::read_to_string(path).unwrap_or_default();
    let is_match = |line: &str| parts.iter().all(|part| line.contains(part));
    let is_found = wait_until(STARTUP_TIMEOUT, || log().lines().any(is_match));
    assert!(is_found, "{parts:?} not found in\n{}", log());
}

/// Locks `mutex`, ignoring poisoning: what a panicked thread has recorded is still useful.
pub fn lock_ignoring_poison<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Sets a flag when dropped, so that scoped threads end even if the test panics.
pub struct SetOnDrop<'a>(pub &'a AtomicBool);

impl Drop for SetOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}
