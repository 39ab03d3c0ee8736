//! Detects that the machine has held up the test, so that its faults had other lengths than
//! planned.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

/// The longest tolerated delay. It is about half of the narrowest margin of a session's expiry.
const DELAY_MAX: Duration = Duration::from_millis(700);
const PROBE_INTERVAL: Duration = Duration::from_millis(100);

/// Remembers whether any thread of one run has been late.
#[derive(Clone, Default)]
pub struct StallDetector {
    has_stalled: Arc<AtomicBool>,
}

impl StallDetector {
    /// Starts a thread that measures its own delays, until all copies of the detector are dropped.
    pub fn start() -> StallDetector {
        let detector = StallDetector::default();
        let weak = Arc::downgrade(&detector.has_stalled);
        std::thread::spawn(move || {
            let mut woke = Instant::now();
            while let Some(has_stalled) = weak.upgrade() {
                std::thread::sleep(PROBE_INTERVAL);
                let previous = std::mem::replace(&mut woke, Instant::now());
                StallDetector { has_stalled }.check(previous, PROBE_INTERVAL);
            }
        });
        detector
    }

    /// Records a stall if an action that `began` then has taken much longer than `expected`.
    pub fn check(&self, began: Instant, expected: Duration) {
        if began.elapsed() > expected + DELAY_MAX {
            self.has_stalled.store(true, Ordering::Relaxed);
        }
    }

    /// Returns true if a stall has been recorded.
    pub fn has_stalled(&self) -> bool {
        self.has_stalled.load(Ordering::Relaxed)
    }
}
