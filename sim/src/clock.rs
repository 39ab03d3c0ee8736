//! The clocks of one server: a monotonic one that may run fast or slow, and a wall clock that may
//! jump. World time is the truth; a server only ever sees its own clocks.

use zablab_core::types::{Mono, Now, WallMs};

const MILLION: u128 = 1_000_000;
/// By how many millionths a clock may be off in the fault model.
pub const PPM_MAX: i32 = 100_000;

/// The clocks of one server since its last start.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct Clock {
    /// When the process was started, or the rate last changed, in world time.
    started: Mono,
    /// What the monotonic clock read then.
    base: Mono,
    /// Rate of the monotonic clock, in millionths of the world's.
    rate: u32,
    /// The wall clock at world time 0, jumps included.
    wall: WallMs,
}

impl Clock {
    /// A clock that runs `ppm` millionths faster than the world's (slower if negative).
    ///
    /// # Panics
    /// If the rate is off by more than [`PPM_MAX`].
    pub fn new(ppm: i32, wall: WallMs) -> Clock {
        assert!(ppm.abs() <= PPM_MAX, "a clock off by more than 10 %");
        Clock { started: Mono(0), base: Mono(0), rate: (1_000_000 + ppm) as u32, wall }
    }

    /// A new process begins to count at `now`.
    pub fn restart(&mut self, now: Mono) {
        self.started = now;
        self.base = Mono(0);
    }

    /// From `now` on the monotonic clock has another rate, as for [`Clock::new`].
    pub fn drift(&mut self, now: Mono, ppm: i32) {
        *self = Clock { started: now, base: self.read(now).mono, ..Clock::new(ppm, self.wall) };
    }

    /// By how many millionths the monotonic clock is faster than the world's.
    pub fn ppm(&self) -> i32 {
        self.rate as i32 - 1_000_000
    }

    /// How far the wall clock is ahead of one that read `wall` when the world began.
    pub fn ahead_ms(&self, wall: WallMs) -> i64 {
        self.wall.0.saturating_sub(wall.0)
    }

    /// The monotonic clock alone goes ahead by this many µs of the world's time, for which the
    /// world must have run.
    pub(crate) fn skip(&mut self, us: u64) {
        self.started = Mono(self.started.0.saturating_sub(us));
    }

    /// The wall clock jumps.
    pub fn jump(&mut self, by_ms: i64) {
        self.wall = WallMs(self.wall.0.saturating_add(by_ms));
    }

    /// What the server reads at `now`.
    pub fn read(&self, now: Mono) -> Now {
        let elapsed_us = u128::from(now.0 - self.started.0);
        let mono = Mono(self.base.0 + (elapsed_us * u128::from(self.rate) / MILLION) as u64);
        Now { mono, wall: WallMs(self.wall.0.saturating_add(now.as_ms() as i64)) }
    }

    /// The first moment of world time at which the server reads `local` or more.
    pub fn due(&self, local: Mono) -> Mono {
        let counted_us = u128::from(local.0.saturating_sub(self.base.0));
        let elapsed_us = (counted_us * MILLION).div_ceil(u128::from(self.rate));
        Mono(self.started.0 + elapsed_us as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_begins_to_drift_does_not_jump() {
        let mut clock = Clock::new(0, WallMs(5));
        clock.drift(Mono(1000), -100_000);
        assert_eq!(clock.read(Mono(1000)).mono, Mono(1000));
        assert_eq!(clock.read(Mono(2000)).mono, Mono(1900));
        assert_eq!(clock.due(Mono(1900)), Mono(2000));
    }

    #[test]
    fn a_deadline_is_reached_at_its_moment_and_not_before() {
        for ppm in [-100_000, -333, 0, 1, 77_777, 100_000] {
            let mut clock = Clock::new(ppm, WallMs(5));
            clock.restart(Mono(123_456));
            for local in [0, 1, 999, 2_000_000, 123_456_789] {
                let due = clock.due(Mono(local));
                assert!(clock.read(due).mono >= Mono(local), "{ppm} {local}");
                if due > Mono(123_456) {
                    assert!(clock.read(Mono(due.0 - 1)).mono < Mono(local), "{ppm} {local}");
                }
            }
        }
    }
}
