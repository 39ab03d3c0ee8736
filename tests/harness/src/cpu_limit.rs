//! Limits the CPU time of a running process by stopping it briefly, as a container's quota does.
//! Unlike a cgroup, this needs no privileges.

use std::fs;
use std::io;
use std::thread;
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};

use crate::periodic::Periodic;

/// The unit of CPU time in `/proc`, and the interval between two checks.
const CLOCK_TICK: Duration = Duration::from_millis(10);
/// The longest stop, which is also how far a process can be ahead of its quota, or behind it.
const STOP_MAX: Duration = Duration::from_millis(200);

/// Gives process `pid` this `percent` of one core, until the result is dropped. That must happen
/// before the process is reaped.
///
/// # Errors
/// Fails without `/proc`.
pub(crate) fn limit_cpu(pid: u32, percent: u32) -> io::Result<Periodic> {
    let (Some(process), Some(mut used)) = (Pid::from_raw(pid.cast_signed()), cpu_time(pid)) else {
        return Err(io::Error::other(format!("cannot read /proc/{pid}/stat")));
    };
    // The instant from which the quota covers the CPU time used so far.
    let mut covered_at = Instant::now();

    Ok(Periodic::start(CLOCK_TICK, move || {
        let Some(total) = cpu_time(pid) else { return };
        let before = std::mem::replace(&mut used, total);
        let now = Instant::now();
        covered_at += used.saturating_sub(before) * 100 / percent;
        covered_at = covered_at.clamp(now - STOP_MAX, now + STOP_MAX);

        // A signal fails only if the process has gone.
        if covered_at > now && kill_process(process, Signal::STOP).is_ok() {
            thread::sleep(covered_at - now);
            let _ = kill_process(process, Signal::CONT);
        }
    }))
}

/// Returns the sum of the fields `utime` and `stime`.
fn cpu_time(pid: u32) -> Option<Duration> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    let fields = stat.rsplit_once(") ")?.1.split(' ').skip(11).take(2);
    let ticks: Option<u32> = fields.map(|field| field.parse::<u32>().ok()).sum();
    Some(CLOCK_TICK * ticks?)
}
