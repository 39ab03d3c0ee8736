//! Builds the workspace's binaries, and runs commands to completion.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;
use std::time::Duration;

use crate::files::TempDir;
use crate::wait::{STARTUP_TIMEOUT, wait_for};

/// Returns the workspace root directory.
pub fn root() -> PathBuf {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest.ancestors().nth(2).expect("the crate is inside the workspace").to_owned()
}

/// Returns the path of the server binary, building it first in the current profile so that it is
/// never stale.
pub fn zablab() -> &'static Path {
    static BINARY: OnceLock<PathBuf> = OnceLock::new();
    BINARY.get_or_init(|| build(&["--workspace", "--bin", "zablab"]).join("zablab"))
}

/// Builds the selected targets in the profile of this test binary, and returns their directory.
pub fn build(selection: &[&str]) -> PathBuf {
    let this = std::env::current_exe().expect("path of the test binary");
    let folder = this.ancestors().find(|folder| folder.join(".cargo-lock").exists());
    let folder = folder.expect("cargo puts tests below the directory of their profile");
    let name = folder.file_name().expect("profile directory name").to_string_lossy();
    let profile = if name == "debug" { "dev" } else { &name };
    let mut build = Command::new(std::env::var_os("CARGO").unwrap_or("cargo".into()));
    build.args(["build", "--quiet", "--profile", profile]).args(selection);
    let target = folder.parent().expect("target directory");
    build.arg("--target-dir").arg(target).current_dir(root());
    // Cargo sets these variables for the test binary. If inherited, they would trigger a rebuild of
    // `ring`.
    for (name, _) in std::env::vars_os() {
        let name = name.to_string_lossy();
        if name.starts_with("CARGO_MANIFEST_") || name.starts_with("CARGO_PKG_") {
            build.env_remove(&*name);
        }
    }
    assert!(build.status().is_ok_and(|status| status.success()), "cannot build {selection:?}");
    folder.to_owned()
}

/// Runs `command` to completion with `input` on stdin, and returns its combined output.
///
/// # Panics
/// Panics if the command fails or takes longer than `limit`.
pub fn finish(mut command: Command, input: &str, limit: Duration) -> String {
    let folder = TempDir::new();
    let path = folder.path().join("output");
    let output = fs::File::create(&path).expect("directory is writable");
    let both = output.try_clone().expect("file handle is cloned");
    command.stdin(Stdio::piped()).stdout(output).stderr(both);
    let mut child = command.spawn().expect("command starts");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    // A command may exit without reading all input. Only its exit status matters.
    let _ = stdin.write_all(input.as_bytes());
    drop(stdin);
    let status = wait_for(limit, || child.try_wait().expect("child process handle"));
    if status.is_none() {
        child.kill().expect("child process handle");
        child.wait().expect("child process handle");
    }
    let printed =
        String::from_utf8_lossy(&fs::read(&path).expect("output file exists")).into_owned();
    assert!(status.is_some_and(|status| status.success()), "{command:?}: {status:?}\n{printed}");
    printed
}

/// Runs a command that is expected to fail and returns its standard error.
///
/// # Panics
/// Panics if the command succeeds or takes longer than `limit`.
pub fn run_to_failure(command: &mut Command, limit: Duration) -> String {
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("command starts");
    let status = wait_for(limit, || child.try_wait().expect("child process handle"));
    if status.is_none() {
        child.kill().expect("child process handle");
    }
    let output = child.wait_with_output().expect("child process handle");
    assert!(status.is_some_and(|status| !status.success()), "{command:?}: {status:?}");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Pipes `commands` into a `zablab cli` on the client port `port`, and returns its output.
///
/// # Panics
/// Panics if the last command fails.
pub fn run_cli(port: u16, commands: &str) -> String {
    let mut cli = Command::new(zablab());
    cli.args(["cli", "--server", &format!("127.0.0.1:{port}")]);
    finish(cli, commands, STARTUP_TIMEOUT)
}
