//! Everything in `xtask` that differs between Unix and Windows.

use std::process::Command;

use crate::shell::Result;

/// On Windows, npm is a batch file, which `Command` finds only by its full name.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The interpreter of a Python virtual environment, relative to the environment.
pub const VENV_PYTHON: &str = if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" };

/// Available only on platforms where [`require_server_support`] succeeds.
pub const POSIX_SHELL: &str = "sh";

/// Fails on platforms that the server does not build on.
pub fn require_server_support() -> Result {
    if cfg!(unix) {
        return Ok(());
    }
    Err("the server does not run natively on Windows; run this command in WSL 2: \
         https://learn.microsoft.com/windows/wsl/install"
        .into())
}

/// Replaces this process with `command`, so that signals and the exit code are the command's own.
/// Returns only on failure.
#[cfg(unix)]
pub fn exec(command: &mut Command) -> std::io::Error {
    std::os::unix::process::CommandExt::exec(command)
}

/// Runs `command` and exits with its exit code. Returns only if the command cannot be started.
#[cfg(not(unix))]
pub fn exec(command: &mut Command) -> std::io::Error {
    match command.status() {
        Ok(status) => std::process::exit(status.code().unwrap_or(1)),
        Err(error) => error,
    }
}
