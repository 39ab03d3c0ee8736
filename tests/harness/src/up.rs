//! A running `zablab up`.

use std::io;
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError};

use crate::child::ChildProcess;
use crate::wait::{STARTUP_TIMEOUT, wait_for};

/// The process of `zablab up` and its output. Dropping it stops the ensemble.
pub struct Up {
    process: ChildProcess,
    lines: Receiver<String>,
}

impl Up {
    /// Returns the command that starts `servers` servers with further `options`.
    pub fn command(binary: &Path, servers: u16, options: &[&str]) -> Command {
        let mut command = Command::new(binary);
        command.args(["up", "--servers", &servers.to_string()]).args(options).stdin(Stdio::null());
        command
    }

    /// Runs `command`, without waiting for the servers.
    ///
    /// # Errors
    /// Fails if the process cannot be spawned.
    pub fn spawn(command: &mut Command) -> io::Result<Up> {
        let mut process = ChildProcess::spawn(command.stdout(Stdio::piped()))?;
        Ok(Up { lines: process.lines(), process })
    }

    /// Returns the process id.
    pub fn id(&self) -> u32 {
        self.process.id()
    }

    /// Waits for the next line of standard output.
    ///
    /// # Errors
    /// Fails after a timeout, or if the process exits. Its standard error is quoted if it is piped.
    pub fn next_line(&mut self) -> io::Result<String> {
        match self.lines.recv_timeout(STARTUP_TIMEOUT) {
            Ok(line) => Ok(line),
            Err(RecvTimeoutError::Timeout) => Err(io::Error::other("`zablab up` timed out")),
            Err(RecvTimeoutError::Disconnected) => {
                let errors = self.process.0.stderr.take().map(io::read_to_string).transpose()?;
                Err(io::Error::other(format!("`zablab up` exited\n{}", errors.unwrap_or_default())))
            }
        }
    }

    /// Waits for the process to exit.
    ///
    /// # Panics
    /// Panics after a timeout.
    pub fn wait(&mut self) -> ExitStatus {
        wait_for(STARTUP_TIMEOUT, || self.process.status()).expect("`zablab up` should exit")
    }
}

impl Drop for Up {
    fn drop(&mut self) {
        // A command that `up` runs may be waiting for the end of its input.
        self.process.0.stdin = None;
        let has_exited = self.process.terminate(STARTUP_TIMEOUT).is_some();
        assert!(has_exited || std::thread::panicking(), "`zablab up` did not exit after SIGTERM");
    }
}
