//! Limits the CPU time of a running process by stopping it briefly, as a container's quota does.
//! Unlike a cgroup, this needs no privileges.

use std::fs;
use std::io;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};

/// The unit of CPU time in `/proc`, and the interval between two checks.
const CLOCK_TICK: Duration = Duration::from_millis(10);
/// The longest stop, which is also how far a process can be ahead of its quota, or behind it.
const STOP_MAX: Duration = Duration::from_millis(200);

/// A limit that lasts until it is dropped. That must happen before the process is reaped.
pub(crate) struct CpuLimit(Option<(Sender<()>, JoinHandle<()>)>);

impl CpuLimit {
    /// Gives process `pid` this `percent` of one core.
    ///
    /// # Errors
    /// Fails without `/proc`.
    pub(crate) fn start(pid: u32, percent: u32) -> io::Result<CpuLimit> {
        if cpu_time(pid).is_none() {
            return Err(io::Error::other(format!("cannot read /proc/{pid}/stat")));
        }
        let (keep, dropped) = mpsc::channel();
        let thread = thread::spawn(move || _ = enforce(pid, percent, &dropped));
        Ok(CpuLimit(Some((keep, thread))))
    }
}

impl Drop for CpuLimit {
    fn drop(&mut self) {
        if let Some((keep, thread)) = self.0.take() {
            drop(keep);
            let _ = thread.join();
        }
    }
}

/// Runs until the limit is dropped. Returns `None` if the process has gone.
fn enforce(pid: u32, percent: u32, dropped: &Receiver<()>) -> Option<()> {
    let process = Pid::from_raw(pid.cast_signed())?;
    let mut used = cpu_time(pid)?;
    // The instant from which the quota covers the CPU time used so far.
    let mut covered_at = Instant::now();
    while dropped.recv_timeout(CLOCK_TICK) == Err(RecvTimeoutError::Timeout) {
        let before = std::mem::replace(&mut used, cpu_time(pid)?);
        let now = Instant::now();
        covered_at += used.saturating_sub(before) * 100 / percent;
        covered_at = covered_at.clamp(now - STOP_MAX, now + STOP_MAX);

        if covered_at > now {
            kill_process(process, Signal::STOP).ok()?;
            thread::sleep(covered_at - now);
            kill_process(process, Signal::CONT).ok()?;
        }
    }
    Some(())
}

/// Returns the sum of the fields `utime` and `stime`.
fn cpu_time(pid: u32) -> Option<Duration> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    let fields = stat.rsplit_once(") ")?.1.split(' ').skip(11).take(2);
    let ticks: Option<u32> = fields.map(|field| field.parse::<u32>().ok()).sum();
    Some(CLOCK_TICK * ticks?)
}
