//! Helpers for building and running binaries, allocating ports and creating temporary directories.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU16, AtomicU32, Ordering};
use std::time::{Duration, Instant};

/// The interval between two polls in [`wait_for`].
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The timeout for a four-letter word.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(5);

/// Returns the workspace root directory.
pub fn root() -> PathBuf {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest.parent().expect("tests is inside the workspace").to_owned()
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
    let folder = this.ancestors().nth(2).expect("cargo puts tests into <profile>/deps");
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

/// A child process that is killed when dropped.
pub struct ChildProcess(Child);

impl ChildProcess {
    /// Spawns `command` and returns the process with its stdin and stdout, if they are piped.
    ///
    /// # Panics
    /// Panics if the command cannot be spawned.
    pub fn start(command: &mut Command) -> (ChildProcess, Option<ChildStdin>, Option<ChildStdout>) {
        let mut child = command.spawn().unwrap_or_else(|error| panic!("{command:?}: {error}"));
        let (stdin, stdout) = (child.stdin.take(), child.stdout.take());
        (ChildProcess(child), stdin, stdout)
    }

    /// Returns the process id.
    pub fn id(&self) -> u32 {
        self.0.id()
    }

    /// Waits for the process to exit.
    ///
    /// # Panics
    /// Panics if the process fails or does not exit within `limit`.
    pub fn finish(mut self, limit: Duration) {
        let ended = wait_for(limit, || self.0.try_wait().expect("child process handle"));
        assert!(ended.is_some_and(|status| status.success()), "{ended:?}");
    }
}

impl Drop for ChildProcess {
    fn drop(&mut self) {
        // The process has usually exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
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

/// Polls `ask` until it returns a value or `limit` has elapsed.
pub fn wait_for<T>(limit: Duration, mut ask: impl FnMut() -> Option<T>) -> Option<T> {
    let end = Instant::now() + limit;
    loop {
        let answer = ask();
        if answer.is_some() || Instant::now() > end {
            return answer;
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}

/// Sends a four-letter word and returns the response, or `None` if the connection fails.
pub fn four_letter(port: u16, word: &str) -> Option<String> {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).ok()?;
    stream.set_read_timeout(Some(COMMAND_TIMEOUT)).ok()?;
    stream.write_all(word.as_bytes()).ok()?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).ok()?;
    Some(answer)
}

/// Returns the `Mode:` value from `srvr`, or `None` if the server is not serving.
pub fn mode(port: u16) -> Option<String> {
    let answer = four_letter(port, "srvr")?;
    let mode = answer.lines().find_map(|line| line.strip_prefix("Mode: "))?;
    Some(mode.to_owned())
}

/// Returns a base port P such that `count` consecutive ports are free at each of P, P + 1000 and
/// P + 2000, as `up` requires. They lie between those of `up --temporary` and the ephemeral ports.
///
/// A stopped server leaves its ports unbound. Until the test's thread ends, a listener on P + 9
/// therefore keeps other tests away from them, also those of other processes.
pub fn free_ports(count: u16) -> u16 {
    const BLOCKS: u16 = 300;
    /// With `--test-threads 1`, all tests share a thread.
    const LOCKS_PER_THREAD: usize = 20;
    static TRIES: AtomicU16 = AtomicU16::new(0);
    thread_local!(static LOCKS: RefCell<VecDeque<TcpListener>> = RefCell::default());

    assert!(count <= 9, "a block has nine ports");
    let bind = |port| TcpListener::bind(("127.0.0.1", port));
    for _ in 0..BLOCKS {
        let block = TRIES.fetch_add(1, Ordering::Relaxed) % BLOCKS;
        let first = 21_000 + block / 100 * 3000 + block % 100 * 10;
        let Ok(lock) = bind(first + 9) else { continue };
        let mut ports = (first..first + count).flat_map(|port| [port, port + 1000, port + 2000]);
        if ports.all(|port| bind(port).is_ok()) {
            LOCKS.with_borrow_mut(|locks| {
                locks.push_front(lock);
                locks.truncate(LOCKS_PER_THREAD);
            });
            return first;
        }
    }
    panic!("no free ports between 21000 and 30000");
}

/// A temporary directory that is deleted when dropped.
pub struct TempDir(PathBuf);

impl TempDir {
    /// Creates an empty temporary directory.
    pub fn new() -> TempDir {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let count = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!("zablab-test-{}-{count}", std::process::id());
        let path = std::env::temp_dir().join(name);
        fs::create_dir_all(&path).expect("temporary directory is created");
        TempDir(path)
    }

    /// Returns the path of the directory.
    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        // Keep the logs after a failure.
        if !std::thread::panicking() {
            let _ = fs::remove_dir_all(&self.0);
        }
    }
}
