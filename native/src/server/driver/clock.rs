//! The clock of the core, which does not count the server's own work against anyone else.
//!
//! One thread reads the heartbeats and does all other work. While it is busy, heartbeats wait in
//! their sockets, or behind other packets. If the core's clock ran on, their senders would time
//! out, and the server would take itself for paused. So the clock never gets more than a quarter of
//! a tick ahead of the input that has been handled. Timeouts then end later, but never earlier.
//!
//! A real pause does count, as in ZooKeeper. A second thread tells the two apart, like ZooKeeper's
//! `JvmPauseMonitor`: it stops only if the whole process does.

use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::common::threads;
use tokio::time::Instant;
use zablab_core::types::{MonoTime, Now, WallMs};

/// The clock may be this fraction of a tick ahead of the handled input.
const LEAD_DIVISOR: u32 = 4;
/// The least lead, so that a very short tick does not make the monitor spin.
const LEAD_MIN: Duration = Duration::from_millis(20);

/// The source of monotonic and wall-clock time.
pub(super) struct Clock {
    /// The instant at which the clock read 0. Holding the clock back moves it forward.
    origin: Instant,
    lead_max: Duration,
    turn_began: Reading,
    /// Both threads update this, because either may be the first to run after a pause.
    latest: Arc<Mutex<Reading>>,
}

/// An instant at which the process ran.
#[derive(Clone, Copy)]
struct Reading {
    at: Instant,
    /// The total duration of the pauses until then.
    paused: Duration,
}

impl Clock {
    /// Starts the clock at 0, and the thread that detects pauses.
    pub(super) fn start(tick: Duration) -> Clock {
        let lead_max = (tick / LEAD_DIVISOR).max(LEAD_MIN);
        let first = Reading { at: Instant::now(), paused: Duration::ZERO };
        let latest = Arc::new(Mutex::new(first));

        let shared = Arc::downgrade(&latest);
        let monitor = move || {
            while let Some(latest) = shared.upgrade() {
                read(&latest, lead_max);
                thread::sleep(lead_max / 2);
            }
        };
        threads::start_or_exit("pauses", monitor);
        Clock { origin: first.at, lead_max, turn_began: first, latest }
    }

    /// Returns how far the clock may be ahead of the handled input.
    pub(super) fn lead_max(&self) -> Duration {
        self.lead_max
    }

    /// Returns the instant at which the clock reads `at`, unless it is held back before.
    pub(super) fn instant(&self, at: MonoTime) -> Instant {
        self.origin + Duration::from_micros(at.0)
    }

    /// Returns the time for the inputs of the turn that begins now.
    pub(super) fn begin_turn(&mut self) -> Now {
        self.turn_began = read(&self.latest, self.lead_max);
        let elapsed = self.turn_began.at - self.origin;
        let mono = u64::try_from(elapsed.as_micros()).unwrap_or(u64::MAX);

        // A time before 1970 is clamped to 1970; it is used only for znode timestamps.
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let wall_ms = i64::try_from(since_epoch.as_millis()).unwrap_or(i64::MAX);
        Now { mono: MonoTime(mono), wall: WallMs(wall_ms) }
    }

    /// Ends the turn, after which all input that arrived before `handled_until` has been handled.
    /// Returns by how much the clock was held back.
    pub(super) fn end_turn(&mut self, handled_until: MonoTime) -> Duration {
        self.hold_back(read(&self.latest, self.lead_max), handled_until)
    }

    fn hold_back(&mut self, now: Reading, handled_until: MonoTime) -> Duration {
        let limit = (self.instant(handled_until) + self.lead_max).max(self.turn_began.at);
        let paused = now.paused - self.turn_began.paused;
        let excess = now.at.saturating_duration_since(limit + paused);
        self.origin += excess;
        excess
    }
}

/// Takes a reading. A gap of more than `pause_min` since the last one was a pause.
fn read(latest: &Mutex<Reading>, pause_min: Duration) -> Reading {
    let mut latest = latest.lock().unwrap_or_else(PoisonError::into_inner);
    let gap = latest.at.elapsed();
    latest.at += gap;
    if gap > pause_min {
        latest.paused += gap;
    }
    *latest
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clock() -> Clock {
        Clock::start(Duration::from_secs(2))
    }

    /// Runs a turn, and returns the time on the clock afterwards. All numbers are milliseconds.
    fn turn(clock: &mut Clock, work: u64, pause: u64, handled_until: u64) -> u128 {
        let end = Reading {
            at: clock.turn_began.at + Duration::from_millis(work + pause),
            paused: clock.turn_began.paused + Duration::from_millis(pause),
        };
        clock.hold_back(end, MonoTime(0).plus_ms(handled_until));
        clock.turn_began = end;
        (end.at - clock.origin).as_millis()
    }

    #[test]
    fn a_long_turn_counts_as_a_quarter_of_a_tick() {
        let mut clock = clock();
        assert_eq!(turn(&mut clock, 400, 0, 0), 400);
        assert_eq!(turn(&mut clock, 30_000, 0, 400), 900);
        assert_eq!(turn(&mut clock, 100, 0, 900), 1000);
    }

    #[test]
    fn the_clock_waits_for_a_backlog() {
        let mut clock = clock();
        let times = [0, 0, 0, 300, 800].map(|handled| turn(&mut clock, 300, 0, handled));
        assert_eq!(times, [300, 500, 500, 800, 1100]);
    }

    #[test]
    fn a_pause_counts_even_during_long_work() {
        let mut clock = clock();
        assert_eq!(turn(&mut clock, 30_000, 8000, 0), 8500);
        assert_eq!(turn(&mut clock, 100, 0, 0), 8500);
    }

    #[test]
    fn only_a_long_gap_between_readings_is_a_pause() {
        let gap = Duration::from_secs(1);
        let stale = || Mutex::new(Reading { at: Instant::now() - gap, paused: Duration::ZERO });
        assert!(read(&stale(), gap / 2).paused >= gap);
        assert_eq!(read(&stale(), gap * 1000).paused, Duration::ZERO);
    }
}
