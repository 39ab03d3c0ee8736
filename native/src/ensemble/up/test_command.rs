//! Runs the command of `zablab up -- COMMAND` against the ensemble.

use std::env;
use std::ffi::OsString;
use std::io::{self, IsTerminal, Write};
use std::os::unix::fs::symlink;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::ExitStatus;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process, kill_process_group, test_kill_process_group};
use tokio::process::{Child, Command};
use tokio::time::{sleep, timeout};

use super::UpArgs;
use crate::common::failure::Failure;
use crate::common::file_system::require_dir;
use crate::common::process::{Process, is_same_file};
use crate::common::secret_files::is_private_name;
use crate::ensemble::fault::CONTROL_VARIABLE;
use crate::ensemble::interrupt::Interrupt;
use crate::ensemble::live::Live;
use crate::ensemble::live::test_scope::{Checkpoint, Report};
use crate::ensemble::temporary::PrivateDir;

/// How long the command may take to exit after a forwarded signal, before it is killed.
const EXIT_TIMEOUT: Duration = Duration::from_secs(10);
/// How often to check whether the rest of the command's process group has exited.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
// The exit codes that shells use.
const NOT_EXECUTABLE: u8 = 126;
const NOT_FOUND: u8 = 127;
const SIGNAL_BASE: i32 = 128;

/// Rejects mistakes that would otherwise show only as a hang, or after the command has run.
///
/// # Errors
/// Fails if nothing follows `--`, or if the recording could not be saved.
pub fn check_arguments(args: &UpArgs) -> Result<(), String> {
    if args.command.is_empty() && env::args_os().any(|argument| argument == "--") {
        return Err("expected a command after `--`".into());
    }
    let Some(path) = &args.save_if_failed else { return Ok(()) };
    let is_in_data = !args.temporary && is_same_file(&path.with_file_name("."), &args.data);
    let reason = match path.parent() {
        _ if is_in_data && path.file_name().is_some_and(is_private_name) => {
            "`zablab up` uses that file, and deletes it at exit".to_owned()
        }
        _ if path.is_dir() => "it is a directory".to_owned(),
        Some(dir) if dir != Path::new("") => match require_dir(dir) {
            Ok(()) => return Ok(()),
            Err(error) => format!("cannot use {}: {error}", dir.display()),
        },
        _ => return Ok(()),
    };
    Err(format!("cannot save a recording as {}: {reason}", path.display()))
}

/// Runs the command to its end, with the connect string and the control file in its environment.
///
/// # Errors
/// Fails with the command's exit code, if the command cannot be started, or if a rule never
/// fired.
pub async fn run(args: &UpArgs, live: &Live, interrupt: &mut Interrupt) -> Result<(), Failure> {
    let Some(path) = &args.save_if_failed else {
        let status = run_to_end(args, live, interrupt).await?;
        return check_outcome(args, live, status);
    };

    let start = Checkpoint::take(live).await.map_err(Failure::general)?;
    let status = run_to_end(args, live, interrupt).await?;
    let Err(mut failure) = check_outcome(args, live, status) else { return Ok(()) };

    let report = Report::since(live, &start).await;
    // The stream may be closed.
    let _ = writeln!(io::stderr(), "{}", report.text);
    if !failure.message.is_empty() {
        failure.message += "; ";
    }
    failure.message += &save_recording(live, path);
    Err(failure)
}

async fn run_to_end(
    args: &UpArgs,
    live: &Live,
    interrupt: &mut Interrupt,
) -> Result<ExitStatus, Failure> {
    let bin = PrivateDir::create().map_err(Failure::general)?;
    let mut command = args.connect.command(&args.command, &live.control_info().servers);

    // Only the foreground process group can use the terminal.
    let is_interactive = io::stdin().is_terminal() || io::stderr().is_terminal();
    if !is_interactive {
        command.process_group(0);
    }
    let mut child = spawn(command, live, bin.path())?;

    wait(&mut child, is_interactive, interrupt).await.map_err(Failure::general)
}

fn check_outcome(args: &UpArgs, live: &Live, status: ExitStatus) -> Result<(), Failure> {
    if !status.success() {
        return Err(status.signal().map_or(exit_with(status.code()), ended_by));
    }
    if !args.allow_unfired && !live.faults().rules.unfired().is_empty() {
        return Err(Failure::general(
            "the command succeeded, but a rule never fired; --allow-unfired accepts that",
        ));
    }
    Ok(())
}

/// Starts a command with the control file in its environment, and with a link to this binary in the
/// empty directory `bin`.
///
/// # Errors
/// Fails with a shell's exit code if the command cannot be started.
pub fn spawn(mut command: Command, live: &Live, bin: &Path) -> Result<Child, Failure> {
    let search_path = expose_binary(bin)
        .map_err(|error| Failure::general(format!("cannot add zablab to PATH: {error}")))?;
    command.env(CONTROL_VARIABLE, live.control_path()).env("PATH", search_path);

    let child = command.spawn().map_err(|error| {
        let (code, reason) = match error.kind() {
            io::ErrorKind::NotFound => (NOT_FOUND, "command not found".to_owned()),
            _ => (NOT_EXECUTABLE, error.to_string()),
        };
        let program = command.as_std().get_program().display();
        Failure { code, message: format!("cannot run '{program}': {reason}") }
    })?;
    live.faults().activity.command = child.id().map(Process);
    Ok(child)
}

/// Saves the recording, and returns the message for the user. A failure to save does not replace
/// the command's exit code.
fn save_recording(live: &Live, path: &Path) -> String {
    let recording = live.recording();
    let name = path.display();
    let incomplete = recording.status().message.map(|why| format!(" It ends early: {why}."));
    match recording.save(path) {
        Ok(()) => format!(
            "saved the recording as {name}; open it in the lab. It contains all data that \
             clients sent.{}",
            incomplete.unwrap_or_default()
        ),
        Err(error) => format!("cannot save the recording as {name}: {error}"),
    }
}

/// Returns the failure of a command that was ended by `signal`, or prevented from starting.
pub fn ended_by(signal: i32) -> Failure {
    exit_with(Some(SIGNAL_BASE + signal))
}

fn exit_with(code: Option<i32>) -> Failure {
    let code = code.and_then(|code| u8::try_from(code).ok()).unwrap_or(1);
    Failure { code, message: String::new() }
}

/// Links this binary into `bin`, and returns a `PATH` that starts there. Adding the binary's own
/// directory instead could shadow other programs, such as a virtual environment's `python`.
fn expose_binary(bin: &Path) -> io::Result<OsString> {
    symlink(env::current_exe()?, bin.join("zablab"))?;
    let inherited = env::var_os("PATH").unwrap_or_else(|| "/usr/bin:/bin".into());
    let directories = [bin.to_owned()].into_iter().chain(env::split_paths(&inherited));
    env::join_paths(directories).map_err(io::Error::other)
}

/// Waits for the command, and forwards a signal that asks `up` to stop. A command that is not
/// interactive leads a process group, all of which receives the signal.
async fn wait(
    child: &mut Child,
    is_interactive: bool,
    interrupt: &mut Interrupt,
) -> io::Result<ExitStatus> {
    let pid = child.id().and_then(|pid| Pid::from_raw(pid.cast_signed()));
    let pid = pid.expect("the child has not been awaited");
    let send = |signal| {
        // The command may be exiting already.
        let _ = if is_interactive {
            kill_process(pid, signal)
        } else {
            kill_process_group(pid, signal)
        };
    };

    let mut was_interrupted = false;
    loop {
        let signal = tokio::select! {
            status = child.wait() => return status,
            signal = interrupt.wait() => signal,
        };
        if signal != Signal::INT || !is_interactive {
            send(signal);
            break;
        }
        // A terminal sends Ctrl-C to the command as well, so only a repeated SIGINT is forwarded.
        // An interactive command may continue after it.
        if was_interrupted {
            send(signal);
        }
        was_interrupted = true;
    }

    let exit = async {
        // The last call of `wait` returns the result again.
        let _ = child.wait().await;
        // A shell exits at once, while its children may still need the servers to clean up.
        while !is_interactive && test_kill_process_group(pid).is_ok() {
            sleep(POLL_INTERVAL).await;
        }
    };
    if timeout(EXIT_TIMEOUT, exit).await.is_err() {
        send(Signal::KILL);
    }
    child.wait().await
}
