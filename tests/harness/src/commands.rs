//! Builds the workspace's binaries, and runs commands to completion.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::OnceLock;
use std::time::Duration;

use crate::child::ChildProcess;
use crate::files::TempDir;
use crate::wait::STARTUP_TIMEOUT;

/// The result of a command.
#[derive(Debug)]
pub struct Finished {
    /// The exit code, or `None` after a signal.
    pub code: Option<i32>,
    /// The standard output.
    pub stdout: String,
    /// The standard error.
    pub stderr: String,
}

impl Finished {
    /// Asserts the exit code, and that the standard output or error contains `part`.
    #[track_caller]
    pub fn expect(&self, code: i32, part: &str) {
        let is_printed = self.stdout.contains(part) || self.stderr.contains(part);
        assert!(self.code == Some(code) && is_printed, "expected {code} and {part:?}: {self:?}");
    }
}

impl From<Output> for Finished {
    fn from(Output { status, stdout, stderr }: Output) -> Finished {
        let text = |bytes| String::from_utf8(bytes).expect("UTF-8 output");
        Finished { code: status.code(), stdout: text(stdout), stderr: text(stderr) }
    }
}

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

/// Runs `command` to completion without input, whether it succeeds or not.
pub fn capture(command: &mut Command) -> Finished {
    command.output().expect("the command starts").into()
}

/// Runs `command` to completion with `input` on stdin, and returns its combined output.
///
/// # Panics
/// Panics if the command fails or takes longer than `limit`.
pub fn finish(command: &mut Command, input: &str, limit: Duration) -> String {
    let folder = TempDir::new();
    let path = folder.path().join("output");
    let output = fs::File::create(&path).expect("directory is writable");
    let both = output.try_clone().expect("file handle is cloned");
    command.stdin(Stdio::piped()).stdout(output).stderr(both);
    let mut child = ChildProcess::start(command);
    let mut stdin = child.0.stdin.take().expect("stdin is piped");
    // A command may exit without reading all input. Only its exit status matters.
    let _ = stdin.write_all(input.as_bytes());
    drop(stdin);
    let status = child.wait(limit);
    drop(child);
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
    let mut child = ChildProcess::start(command);

    let status = child.wait(limit);
    assert!(status.is_some_and(|status| !status.success()), "{command:?}: {status:?}");
    io::read_to_string(child.0.stderr.take().expect("stderr is piped")).expect("UTF-8 output")
}

/// Returns a `zablab cli` that connects to `hosts`.
pub fn cli_command(hosts: &str) -> Command {
    let mut cli = Command::new(zablab());
    cli.args(["cli", "--server", hosts]);
    cli
}

/// Runs one command of `zablab cli`, which must succeed, and returns its trimmed standard output.
#[track_caller]
pub fn cli(hosts: &str, line: &str) -> String {
    let output = capture(cli_command(hosts).args(line.split(' ')));
    assert_eq!(output.code, Some(0), "{line}: {output:?}");
    output.stdout.trim().to_owned()
}

/// Pipes `commands` into a `zablab cli` on the client port `port`, and returns its output.
///
/// # Panics
/// Panics if the last command fails.
pub fn run_cli(port: u16, commands: &str) -> String {
    finish(&mut cli_command(&format!("127.0.0.1:{port}")), commands, STARTUP_TIMEOUT)
}
