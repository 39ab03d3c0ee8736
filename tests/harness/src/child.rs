//! Child processes and signals.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::process::{Child, Command, ExitStatus};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use crate::wait::{STARTUP_TIMEOUT, wait_for, wait_until};

/// A child process that is killed when dropped.
pub struct ChildProcess(pub(crate) Child);

impl ChildProcess {
    /// Spawns `command`, whose pipes stay open until the process is dropped.
    ///
    /// # Panics
    /// Panics if the command cannot be spawned.
    pub fn start(command: &mut Command) -> ChildProcess {
        ChildProcess::spawn(command).unwrap_or_else(|error| panic!("{error}"))
    }

    /// Like [`ChildProcess::start`], with an error instead of a panic.
    pub fn spawn(command: &mut Command) -> io::Result<ChildProcess> {
        match command.spawn() {
            Ok(child) => Ok(ChildProcess(child)),
            Err(error) => Err(io::Error::other(format!("cannot run {command:?}: {error}"))),
        }
    }

    /// Returns the process id.
    pub fn id(&self) -> u32 {
        self.0.id()
    }

    /// Writes to the standard input, which must be piped.
    pub fn send(&mut self, input: impl AsRef<[u8]>) {
        let stdin = self.0.stdin.as_mut().expect("stdin is piped");
        stdin.write_all(input.as_ref()).expect("stdin is open");
    }

    /// Takes the standard output, which must be piped, as for [`spawn_line_reader`].
    pub fn lines(&mut self) -> Receiver<String> {
        spawn_line_reader(self.0.stdout.take().expect("stdout is piped"))
    }

    /// Returns the exit status, or `None` if the process is running.
    pub fn status(&mut self) -> Option<ExitStatus> {
        self.0.try_wait().expect("child process handle")
    }

    /// Closes the standard input. Returns the exit status, or `None` if the process outlasts
    /// `limit`.
    pub fn wait(&mut self, limit: Duration) -> Option<ExitStatus> {
        self.0.stdin = None;
        wait_for(limit, || self.status())
    }

    /// Closes the standard input, and waits for the process to exit.
    ///
    /// # Panics
    /// Panics if the process fails or does not exit within `limit`.
    pub fn finish(mut self, limit: Duration) {
        let ended = self.wait(limit);
        assert!(ended.is_some_and(|status| status.success()), "{ended:?}");
    }

    /// Sends a signal, unless the process has exited and its id may belong to another one.
    pub(crate) fn signal(&mut self, name: &str) {
        if self.status().is_none() {
            signal(name, self.id());
        }
    }

    /// Sends SIGSTOP, and waits for its effect. On a busy machine, the threads of a process can
    /// answer further messages until one of them has handled the signal.
    pub(crate) fn pause(&mut self) {
        self.signal("STOP");
        let pid = self.id();
        // The state is `t` while the process is traced.
        let has_stopped = || state_of(pid).is_none_or(|state| "TtZ".contains(state));
        assert!(wait_until(STARTUP_TIMEOUT, has_stopped), "process {pid} has not stopped");
    }

    /// Sends SIGTERM. Returns the exit status, or `None` if the process outlasts `limit`.
    pub(crate) fn terminate(&mut self, limit: Duration) -> Option<ExitStatus> {
        self.signal("TERM");
        wait_for(limit, || self.status())
    }
}

impl Drop for ChildProcess {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Sends a signal through the shell, because the standard library supports only SIGKILL.
///
/// # Panics
/// Panics if the process does not exist.
pub fn signal(name: &str, pid: u32) {
    let status = Command::new("/bin/sh").args(["-c", &format!("kill -{name} {pid}")]).status();
    assert!(status.is_ok_and(|status| status.success()), "cannot signal process {pid}");
}

/// Returns true if the process exists and is not a zombie.
pub fn is_running(pid: u32) -> bool {
    state_of(pid).is_some_and(|state| state != 'Z')
}

/// Returns a size from `/proc/PID/status`, such as `VmRSS` or its peak `VmHWM`, in KiB.
pub fn memory_kib(pid: u32, field: &str) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let size = status.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'))?;
    size.trim().strip_suffix(" kB")?.parse().ok()
}

/// Returns the state of a process, as `ps` shows it. Needs `/proc`.
fn state_of(pid: u32) -> Option<char> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    stat.rsplit_once(") ")?.1.chars().next()
}

/// Returns a channel that yields the lines of `reader` and closes at end of file.
pub fn spawn_line_reader(reader: impl Read + Send + 'static) -> Receiver<String> {
    let (sender, lines) = mpsc::channel();
    std::thread::spawn(move || {
        for line in BufReader::new(reader).lines().map_while(Result::ok) {
            // Keep reading after the receiver is dropped, so that the child does not get a broken
            // pipe.
            let _ = sender.send(line);
        }
    });
    lines
}
