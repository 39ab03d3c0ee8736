//! Starts a server as a child process that cannot outlive `zablab up`.
//!
//! The server exits when its standard input, a pipe from `up`, closes. A paused server cannot
//! notice that, so each server has its own process group: the kernel resumes a stopped group whose
//! parent has died. The separate group also keeps Ctrl-C from reaching the servers directly.

use std::fs::{self, OpenOptions};
use std::io;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use std::process::Stdio;

use tokio::process::{ChildStdin, Command};
use tracing::level_filters::LevelFilter;

use super::Exit;
use crate::common::file_system::may_exist;
use crate::ensemble::live::ServerSpec;
use crate::server::storage::DATA_FILE_MODE;

/// A server process that has not been reaped yet.
pub struct Child {
    pub pid: u32,
    /// The process exits when this pipe is dropped.
    pub stdin: Option<ChildStdin>,
}

/// Starts a server, and calls `on_exit` from another task when it has ended.
pub fn spawn(
    server: &ServerSpec,
    log: LevelFilter,
    on_exit: impl FnOnce(Exit) + Send + 'static,
) -> io::Result<Child> {
    // Captures output that bypasses the logger, such as a panic message.
    let errors =
        OpenOptions::new().create(true).append(true).mode(DATA_FILE_MODE).open(&server.log)?;

    let path = std::env::current_exe()?;
    // On Linux, the path is invalid once the binary has been rebuilt or upgraded.
    let is_replaced = cfg!(target_os = "linux") && !may_exist(&path);
    let mut child = Command::new(if is_replaced { Path::new("/proc/self/exe") } else { &path })
        .arg0(&path)
        .args(["--log", &log.to_string(), "serve", "--exit-with-parent", "--log-file"])
        .args([&server.log, &server.config])
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(errors)
        .process_group(0)
        .kill_on_drop(true)
        .spawn()?;

    let id = server.id;
    let pid = child.id().expect("the child has not been awaited");
    let stdin = child.stdin.take();
    tokio::spawn(async move { on_exit(Exit { id, pid, status: child.wait().await.ok() }) });
    Ok(Child { pid, stdin })
}

/// Explains why a server exited while it was starting.
pub fn describe_failure(server: &ServerSpec, exit: &Exit) -> String {
    let text = fs::read_to_string(&server.log).unwrap_or_default();
    let last_line = text.lines().last().unwrap_or("the log is empty");
    let id = server.id;
    let reason = exit.reason();
    format!("server {id} exited ({reason}): {last_line}")
}
