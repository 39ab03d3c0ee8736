//! Runs the system's programs.

use std::io;
use std::process::{Command, Stdio};

/// Returns a command for `program`, which may be in a directory that only root has in `PATH`.
pub fn command(program: &str) -> Command {
    let path = std::env::var("PATH").unwrap_or_default();
    let mut command = Command::new(program);
    command.env("PATH", format!("{path}:/usr/sbin:/sbin"));
    command
}

/// Runs `command`, and returns its standard output.
///
/// # Errors
/// Fails with the command and its standard error if it does not succeed.
pub fn run(command: &mut Command) -> io::Result<String> {
    let output = command.stdin(Stdio::null()).output();
    let words: Vec<_> = [command.get_program()].into_iter().chain(command.get_args()).collect();
    let line = words.join(" ".as_ref());
    let line = line.display();

    let output = output.map_err(|error| io::Error::other(format!("cannot run {line}: {error}")))?;
    if !output.status.success() {
        let cause = String::from_utf8_lossy(&output.stderr);
        return Err(io::Error::other(format!("{line} failed: {}", cause.trim())));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs `program` with `arguments`, which are separated by spaces.
///
/// # Errors
/// Fails if the program does not succeed.
pub fn run_words(program: &str, arguments: &str) -> io::Result<String> {
    run(command(program).args(arguments.split(' ')))
}
