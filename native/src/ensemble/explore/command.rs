//! The process of the command under test, with everything that it starts.

use std::fs::{self, File};
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process_group};
use tokio::process::Child;
use tokio::time::{Instant, sleep, timeout};

use super::{ExploreArgs, cannot_explore};
use crate::common::failure::Failure;
use crate::common::process::Process;
use crate::ensemble::fault::CONTROL_VARIABLE;
use crate::ensemble::live::Live;
use crate::ensemble::live::client_faults::log::TrafficLog;
use crate::ensemble::up::test_command;

/// How long a command may take to exit after SIGTERM, before it is killed.
const EXIT_TIMEOUT: Duration = Duration::from_secs(2);
/// The interval between the searches for processes that a command has left behind.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// Without a time limit, a command hangs if its sessions have been silent for this long.
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// The least time that an overdue command gets on top of twice its limit. It exceeds the longest
/// session timeout of 40 s, and the longest backoff of most clients.
const GRACE_MIN: Duration = Duration::from_secs(45);

/// A command that runs against an ensemble, in a process group of its own.
pub struct RunningCommand<'a> {
    child: Child,
    group: Pid,
    live: &'a Live,
    /// The time just before the process was spawned.
    pub started: Instant,
}

impl<'a> RunningCommand<'a> {
    /// Starts the command, with `servers` as its connect string. It writes to the file `output`.
    ///
    /// # Errors
    /// Fails if the command's files cannot be created, or if it cannot be executed.
    pub fn start(
        args: &ExploreArgs,
        live: &'a Live,
        servers: &str,
        output: &Path,
    ) -> Result<RunningCommand<'a>, Failure> {
        let bin = live.options.data.join("bin");
        let tmp = live.options.data.join("tmp");
        fs::create_dir(&bin).map_err(cannot_explore)?;
        fs::create_dir(&tmp).map_err(cannot_explore)?;
        let (stdout, stderr) = create_shared(output).map_err(cannot_explore)?;

        let mut command = args.connect.command(&args.command, servers);
        // A command that is killed cannot remove its temporary files.
        command.env("TMPDIR", &tmp).process_group(0);
        command.stdin(Stdio::null()).stdout(stdout).stderr(stderr);

        let started = Instant::now();
        let child = test_command::spawn(command, live, &bin)?;

        let group = child.id().and_then(|pid| Pid::from_raw(pid.cast_signed()));
        let group = group.expect("the child has not been awaited");
        Ok(RunningCommand { child, group, live, started })
    }

    /// Waits for the exit status. Returns `None` at the time limit or, if there is none, once the
    /// `budget` is used up or the command's sessions have fallen silent.
    pub async fn wait(&mut self, limit: Option<Duration>, budget: Duration) -> Option<ExitStatus> {
        tokio::select! {
            status = self.child.wait() => status.ok(),
            () = sleep(limit.unwrap_or(budget)) => None,
            () = wait_for_silence(self.live), if limit.is_none() => None,
        }
    }

    /// Gives a command that has exceeded `limit` more time, to distinguish slowness from a hang.
    /// A busy machine stretches a run, and a client may wait for a session to expire.
    pub async fn wait_longer(&mut self, limit: Duration) -> Option<ExitStatus> {
        let session_timeout = self.live.faults().search.longest_session_timeout;
        let extension = limit + GRACE_MIN.max(2 * session_timeout);
        timeout(extension, self.child.wait()).await.ok()?.ok()
    }

    /// Ends the command and everything that it has started.
    pub async fn stop(mut self) {
        // The group may be empty already.
        let _ = kill_process_group(self.group, Signal::TERM);
        let _ = timeout(EXIT_TIMEOUT, self.child.wait()).await;
        let _ = kill_process_group(self.group, Signal::KILL);
        let _ = self.child.kill().await;

        // A process that has left the group still has this run's control file in its environment.
        let control = self.live.control_path();
        let variable = [CONTROL_VARIABLE.as_bytes(), b"=", control.as_os_str().as_bytes()].concat();
        let deadline = Instant::now() + EXIT_TIMEOUT;
        while kill_processes_with(&variable) > 0 && Instant::now() < deadline {
            sleep(POLL_INTERVAL).await;
        }
    }
}

/// Creates a file, and returns two handles that share its write position.
fn create_shared(path: &Path) -> io::Result<(File, File)> {
    let file = File::create(path)?;
    Ok((file.try_clone()?, file))
}

async fn wait_for_silence(live: &Live) {
    let silence = || live.faults().log.as_ref().and_then(TrafficLog::silence).unwrap_or_default();
    while let Some(rest) = SILENCE_MAX.checked_sub(silence()) {
        sleep(rest).await;
    }
}

/// Kills the processes whose environment has this assignment, and returns their number.
fn kill_processes_with(variable: &[u8]) -> usize {
    let mut killed = 0;
    for process in Process::all() {
        if process.has_variable(variable) && process.signal(Signal::KILL).is_ok() {
            killed += 1;
        }
    }
    killed
}
