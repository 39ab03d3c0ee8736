//! Runs other programs.

use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

/// The result of an xtask command. The error is the message for the user.
pub type Result<T = ()> = std::result::Result<T, String>;

/// The workspace directory.
pub fn root() -> PathBuf {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest.parent().expect("xtask is inside the workspace").to_owned()
}

/// For `map_err`: prefixes an IO error with its path.
pub fn at(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}

/// Returns a `cargo` command that runs in the workspace root, using the toolchain that started
/// xtask.
pub fn cargo() -> Command {
    in_workspace(Command::new(cargo_path()))
}

/// How long a build can wait for the CPU, as its value for `nice`.
#[derive(Clone, Copy)]
pub enum Priority {
    /// It is needed once the other builds have finished.
    Low = 10,
    /// It is needed last.
    Lowest = 19,
}

/// Like [`cargo`], but uses only the CPU time that other commands leave, where `nice` exists.
pub fn background_cargo(priority: Priority) -> Command {
    if !succeeds(Command::new("nice").arg("true")) {
        return cargo();
    }
    let mut nice = Command::new("nice");
    nice.args(["-n", &(priority as u8).to_string()]).arg(cargo_path());
    in_workspace(nice)
}

fn cargo_path() -> OsString {
    std::env::var_os("CARGO").unwrap_or("cargo".into())
}

fn in_workspace(mut command: Command) -> Command {
    command.current_dir(root());
    // The build script of `ring` tracks these variables. Inheriting xtask's values would rebuild
    // it, and the server with it, after every plain `cargo test`.
    for (name, _) in std::env::vars_os() {
        let name = name.to_string_lossy();
        if name.starts_with("CARGO_MANIFEST_") || name.starts_with("CARGO_PKG_") {
            command.env_remove(&*name);
        }
    }
    command
}

/// Returns a `git` command that runs in the workspace root.
pub fn git() -> Command {
    let mut git = Command::new("git");
    git.current_dir(root());
    git
}

/// Returns the answer of a compiler to `--print WHAT`.
pub fn rustc_print(rustc: &str, what: &str) -> Result<String> {
    Ok(output(Command::new(rustc).args(["--print", what]))?.trim().to_owned())
}

/// Runs a command with inherited output, and fails unless it succeeds.
pub fn run(command: &mut Command) -> Result {
    let child = command.spawn().map_err(spawn_error(command))?;
    wait(child, command)
}

/// Runs a command silently, and returns whether it succeeded.
pub fn succeeds(command: &mut Command) -> bool {
    let quiet = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    quiet.status().is_ok_and(|status| status.success())
}

/// Runs a command and returns its standard output.
pub fn output(command: &mut Command) -> Result<String> {
    command.stdin(Stdio::null()).stderr(Stdio::inherit());
    let output = command.output().map_err(spawn_error(command))?;
    if !output.status.success() {
        return Err(format!("{}: {}", describe(command), output.status));
    }
    String::from_utf8(output.stdout)
        .map_err(|_| format!("{}: output is not UTF-8", describe(command)))
}

/// Runs a command, and passes each line of its standard output and error to `each` as it arrives.
pub fn run_merged(command: &mut Command, each: impl FnMut(&str)) -> Result {
    let failed = spawn_error(command);
    let (reader, writer) = io::pipe().map_err(&failed)?;
    command.stdin(Stdio::null()).stdout(writer.try_clone().map_err(&failed)?).stderr(writer);
    let child = command.spawn().map_err(&failed)?;
    // Close this process's copies of the pipe's write end, or the reader would never see end of
    // file.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    read_lines(reader, each).map_err(&failed)?;
    wait(child, command)
}

fn read_lines(reader: impl Read, mut each: impl FnMut(&str)) -> io::Result<()> {
    for line in BufReader::new(reader).split(b'\n') {
        each(String::from_utf8_lossy(&line?).trim_end_matches('\r'));
    }
    Ok(())
}

fn wait(mut child: Child, command: &Command) -> Result {
    let status = child.wait().map_err(spawn_error(command))?;
    if status.success() { Ok(()) } else { Err(format!("{}: {status}", describe(command))) }
}

fn spawn_error(command: &Command) -> impl Fn(io::Error) -> String + use<> {
    let line = describe(command);
    move |error| format!("cannot run {line}: {error}")
}

/// The command line, without the program's directory.
fn describe(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let mut line =
        program.file_name().unwrap_or(program.as_os_str()).to_string_lossy().into_owned();
    for argument in command.get_args() {
        line.push(' ');
        line.push_str(&argument.to_string_lossy());
    }
    line
}
