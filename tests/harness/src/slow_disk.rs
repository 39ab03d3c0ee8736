//! Delays the fsyncs of a running process with `strace`, which works for Zablab and for a JVM.

use std::fs;
use std::io;
use std::process::{Command, Stdio};
use std::time::Duration;

use crate::child::ChildProcess;
use crate::wait::wait_until;

/// The longest wait for `strace` to attach.
const ATTACH_TIMEOUT: Duration = Duration::from_secs(10);

/// Delays each `fsync` and `fdatasync` of process `pid`, until the returned tracer is dropped. That
/// also ends a delay in progress.
///
/// # Errors
/// Fails if `strace` is missing or may not attach.
pub(crate) fn delay_fsyncs(pid: u32, delay: Duration) -> io::Result<ChildProcess> {
    let mut strace = Command::new("strace");
    strace.args(["-f", "-qq", "-o", "/dev/null", "-etrace=fsync,fdatasync"]);
    strace.arg(format!("-einject=fsync,fdatasync:delay_enter={}", delay.as_micros()));
    strace.args(["-p", &pid.to_string()]).stderr(Stdio::null());
    let tracer = ChildProcess::spawn(&mut strace)?;

    if !wait_until(ATTACH_TIMEOUT, || are_all_threads_traced(pid)) {
        return Err(io::Error::other(
            "strace cannot attach: run as root, or set kernel.yama.ptrace_scope to 0",
        ));
    }
    Ok(tracer)
}

fn are_all_threads_traced(pid: u32) -> bool {
    let Ok(threads) = fs::read_dir(format!("/proc/{pid}/task")) else { return false };
    let mut statuses =
        threads.flatten().flat_map(|it| fs::read_to_string(it.path().join("status")));
    statuses.all(|status| !status.contains("TracerPid:\t0\n"))
}
