//! A server's clocks: a monotonic clock that can drift, and a wall clock that can jump. A server
//! sees only its own clocks, never the simulation's global time.

use zablab_core::types::{MonoTime, Now, WallMs};

const MILLION: u128 = 1_000_000;
/// The maximum clock drift in the fault model, in parts per million.
pub(crate) const PPM_MAX: i32 = 100_000;

/// The clocks of one server since its last start.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct Clock {
    /// The global time of the last process start or rate change.
    started: MonoTime,
    /// The monotonic clock's reading at `started`.
    base: MonoTime,
    /// The monotonic clock's rate, in millionths of the global rate.
    rate: u32,
    /// The wall clock's reading at global time 0, including all jumps.
    wall_time: WallMs,
}

impl Clock {
    /// Creates a clock that runs `ppm` parts per million fast (slow if negative).
    ///
    /// # Panics
    /// If the rate is off by more than [`PPM_MAX`].
    pub(crate) fn new(ppm: i32, wall_time: WallMs) -> Clock {
        assert!(ppm.abs() <= PPM_MAX, "clock drift exceeds 10%");
        Clock { started: MonoTime(0), base: MonoTime(0), rate: (1_000_000 + ppm) as u32, wall_time }
    }

    /// Resets the monotonic clock to 0 for a process that starts at `now`.
    pub(crate) fn restart(&mut self, now: MonoTime) {
        self.started = now;
        self.base = MonoTime(0);
    }

    /// Sets the monotonic clock so that it reads `reading` at `now`.
    pub(crate) fn set_monotonic(&mut self, now: MonoTime, reading: MonoTime) {
        self.started = now;
        self.base = reading;
    }

    /// Sets the monotonic clock's drift from `now` on. See [`Clock::new`] for `ppm`.
    pub(crate) fn set_drift(&mut self, now: MonoTime, ppm: i32) {
        *self =
            Clock { started: now, base: self.read(now).mono, ..Clock::new(ppm, self.wall_time) };
    }

    /// Returns the monotonic clock's drift in parts per million.
    pub fn ppm(&self) -> i32 {
        self.rate as i32 - 1_000_000
    }

    /// Returns how far the wall clock is ahead of a clock that read `wall_time` at global time 0.
    pub fn ahead_ms(&self, wall_time: WallMs) -> i64 {
        self.wall_time.0.saturating_sub(wall_time.0)
    }

    /// Advances only the monotonic clock by `us` µs of global time. The simulation must have run
    /// for at least that long.
    pub(crate) fn skip(&mut self, us: u64) {
        self.started = MonoTime(self.started.0.saturating_sub(us));
    }

    /// Shifts the wall clock by `by_ms`.
    pub(crate) fn jump(&mut self, by_ms: i64) {
        self.wall_time = WallMs(self.wall_time.0.saturating_add(by_ms));
    }

    /// Returns the server's clock readings at global time `now`.
    pub fn read(&self, now: MonoTime) -> Now {
        let elapsed_us = u128::from(now.0 - self.started.0);
        let mono = MonoTime(self.base.0 + (elapsed_us * u128::from(self.rate) / MILLION) as u64);
        Now { mono, wall: WallMs(self.wall_time.0.saturating_add(now.as_ms() as i64)) }
    }

    /// Returns the earliest global time at which the monotonic clock reads at least `local`.
    pub(crate) fn to_global_time(self, local: MonoTime) -> MonoTime {
        let counted_us = u128::from(local.0.saturating_sub(self.base.0));
        let elapsed_us = (counted_us * MILLION).div_ceil(u128::from(self.rate));
        MonoTime(self.started.0 + elapsed_us as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changing_drift_keeps_clock_continuous() {
        let mut clock = Clock::new(0, WallMs(5));
        clock.set_drift(MonoTime(1000), -100_000);
        assert_eq!(clock.read(MonoTime(1000)).mono, MonoTime(1000));
        assert_eq!(clock.read(MonoTime(2000)).mono, MonoTime(1900));
        assert_eq!(clock.to_global_time(MonoTime(1900)), MonoTime(2000));
    }

    #[test]
    fn deadline_maps_to_earliest_global_time() {
        for ppm in [-100_000, -333, 0, 1, 77_777, 100_000] {
            let mut clock = Clock::new(ppm, WallMs(5));
            clock.restart(MonoTime(123_456));
            for local in [0, 1, 999, 2_000_000, 123_456_789] {
                let due = clock.to_global_time(MonoTime(local));
                assert!(clock.read(due).mono >= MonoTime(local), "{ppm} {local}");
                if due > MonoTime(123_456) {
                    assert!(
                        clock.read(MonoTime(due.0 - 1)).mono < MonoTime(local),
                        "{ppm} {local}"
                    );
                }
            }
        }
    }
}
