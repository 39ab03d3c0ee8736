//! `cargo xtask verify`: installs this platform's archive with the install script, and uses it.
//!
//! With `--debian-root`, every command runs in a minimal Debian system without Rust or Node.
//! With `--wheel`, it installs and tests this platform's wheel instead.

use std::fs;
use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use super::{CHECKSUMS, INSTALL_SCRIPT, archive_stem, release_dir, wheel};
use crate::page::SINGLE_FILE;
use crate::shell::{Result, at, output, run, succeeds};
use crate::{install, os};

const USAGE: &str = "usage: cargo xtask verify [--debian-root DIRECTORY | --wheel]";
/// The test user's home directory, which holds the binary and all data.
const HOME: &str = "my home 我的目录";
const TIMEOUT: Duration = Duration::from_secs(90);
const ZNODE: &str = "/greeting";
const DATA: &str = "hello";

pub fn verify(arguments: &[String]) -> Result {
    os::require_server_support()?;
    let root = match arguments {
        [] => None,
        [flag] if flag == "--wheel" => return verify_wheel(),
        [flag, root] if flag == "--debian-root" => Some(debian_root(Path::new(root))?),
        _ => return Err(USAGE.into()),
    };

    let machine = TargetSystem::new(root)?;
    let result = check_install(&machine).and_then(|()| check_ensemble(&machine));
    let work = machine.host_path(&machine.work);
    match result {
        Ok(()) => fs::remove_dir_all(&work).map_err(at(&work)),
        Err(error) => Err(format!("{error}\nthe logs are in {}", work.display())),
    }
}

fn verify_wheel() -> Result {
    install::install_kazoo()?;
    run(&mut wheel::test_command(&release_dir()))
}

/// Installs Debian in `root`, unless it is already there. This needs root.
fn debian_root(root: &Path) -> Result<PathBuf> {
    if !root.join("etc/debian_version").exists() {
        let options = ["--variant=minbase", "--include=curl", "bookworm"];
        run(Command::new("debootstrap").args(options).arg(root))?;
    }
    fs::canonicalize(root).map_err(at(root))
}

fn check_install(machine: &TargetSystem) -> Result {
    let release = release_dir();
    let archive = format!("{}.tar.gz", archive_stem());
    let download = machine.work.join("download");
    let mirror = machine.host_path(&download);
    let copy = |name: &str| {
        let file = release.join(name);
        fs::copy(&file, mirror.join(name)).map(drop).map_err(at(&file))
    };
    let mut install = machine.command(os::POSIX_SHELL);
    install.arg(download.join(INSTALL_SCRIPT));
    install.env("ZABLAB_DOWNLOAD_URL", format!("file://{}", download.display()));

    [archive.as_str(), CHECKSUMS, INSTALL_SCRIPT].into_iter().try_for_each(copy)?;
    // Corrupt the gzip header's timestamp, which only the checksum can detect.
    let mut damaged = fs::read(mirror.join(&archive)).map_err(at(&mirror))?;
    *damaged.get_mut(4).ok_or("the archive is empty")? ^= 1;
    fs::write(mirror.join(&archive), damaged).map_err(at(&mirror))?;
    let is_refused = failure_stderr(&mut install)?.contains("checksum");
    let is_empty = |name| {
        let entries = fs::read_dir(machine.host_path(&machine.work.join(name)));
        entries.is_ok_and(|mut entries| entries.next().is_none())
    };
    let is_clean = is_empty(HOME) && is_empty("tmp");
    check("a wrong checksum is refused, and nothing is left behind", is_refused && is_clean)?;

    copy(&archive)?;
    check("the script installs the binary", run(&mut install).is_ok() && is_empty("tmp"))
}

fn check_ensemble(machine: &TargetSystem) -> Result {
    let (up, servers) = machine.start_ensemble()?;
    let has_page = machine.get("")?.starts_with(b"<!doctype html>");
    // The service worker lists every file of the page.
    let files = String::from_utf8_lossy(&machine.get("sw.js")?).into_owned();
    let module = files.split('"').find(|name| name.ends_with(".wasm"));
    let module = machine.get(module.ok_or("the web UI is missing its WebAssembly module")?)?;
    check("`up` serves the page and its module", has_page && module.starts_with(b"\0asm"))?;
    let is_whole = machine.get(SINGLE_FILE)?.trim_ascii_end().ends_with(b"</html>");
    check("`up` serves the single file, from which the page saves lectures", is_whole)?;
    check_manual(machine, &files)?;

    let leader = servers.iter().find(|server| server.is_leader).ok_or("no server is the leader")?;
    let follower =
        servers.iter().find(|server| !server.is_leader).ok_or("no server is a follower")?;
    let refusal = failure_stderr(machine.zablab().arg("serve").arg(leader.config()))?;
    let names_holder = refusal.contains(&format!("process {}", leader.pid));
    check("a data directory in use is refused, with the holder's pid", names_holder)?;

    output(machine.cli_command(leader).args(["create", ZNODE, DATA]))?;
    signal("KILL", &leader.pid)?;
    wait_until("a znode survives the leader", || {
        leader.has_exited() && machine.has_znode_data(follower)
    })?;
    let mut serve = machine.zablab();
    let restarted = Process::start(serve.arg("serve").arg(leader.config()).stderr(Stdio::null()))?;
    wait_until("the killed server rejoins", || machine.has_znode_data(leader))?;
    drop(restarted);

    signal("INT", &up.0.id().to_string())?;
    wait_until("Ctrl-C leaves no server", || servers.iter().all(Server::has_exited))?;
    drop(up);
    for previous_end in ["Ctrl-C", "a kill"] {
        let (up, servers) = machine.start_ensemble()?;
        let has_data = || servers.iter().all(|server| machine.has_znode_data(server));
        wait_until(
            &format!("the data is intact when `up` restarts after {previous_end}"),
            has_data,
        )?;
        drop(up);
        wait_until("a kill of `up` leaves no server", || servers.iter().all(Server::has_exited))?;
    }
    let data = machine.host_path(&machine.work).join(HOME).join("zablab-data");
    check("a directory with spaces and Chinese characters holds the data", data.is_dir())
}

/// `files` is the service worker's script, which lists the assets.
fn check_manual(machine: &TargetSystem, files: &str) -> Result {
    let assets = || files.split('"').filter(|name| name.starts_with("assets/"));
    let page = assets().find(|name| name.starts_with("assets/docs-guide-installing-"));
    let page = machine.get(page.ok_or("the web UI is missing its manual")?)?;
    let picture = assets().find(|name| name.ends_with(".png") || name.ends_with(".webp"));
    let picture = machine.get(picture.ok_or("the manual is missing its pictures")?)?;

    let has_text = String::from_utf8_lossy(&page).contains("<h1");
    let is_picture = picture.starts_with(b"\x89PNG") || picture.starts_with(b"RIFF");
    check("`up` serves the manual and its pictures", has_text && is_picture)
}

/// The system that the commands run on: this one, or a Debian root.
struct TargetSystem {
    root: Option<PathBuf>,
    /// The path of a temporary directory on the target system.
    work: PathBuf,
    /// The first of three client ports. The HTTP port follows them.
    port: u16,
}

impl TargetSystem {
    fn new(root: Option<PathBuf>) -> Result<TargetSystem> {
        let is_free = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
        let offsets = [0, 1, 2, 3, 1000, 1001, 1002, 2000, 2001, 2002];
        let port = (24_000..25_000).find(|port| offsets.iter().all(|add| is_free(port + add)));

        let work = Path::new("/tmp").join(format!("zablab-verify-{}", std::process::id()));
        let machine = TargetSystem { root, work, port: port.ok_or("no free ports")? };
        let work = machine.host_path(&machine.work);
        fs::create_dir(&work).map_err(at(&work))?;
        for name in [HOME, "download", "tmp"] {
            fs::create_dir(work.join(name)).map_err(at(&work))?;
        }
        Ok(machine)
    }

    /// Converts a path on the target system to a path on the host.
    fn host_path(&self, path: &Path) -> PathBuf {
        match (&self.root, path.strip_prefix("/")) {
            (Some(root), Ok(relative)) => root.join(relative),
            _ => path.to_owned(),
        }
    }

    /// A command that runs in the home directory, with a minimal environment.
    fn command(&self, program: impl AsRef<std::ffi::OsStr>) -> Command {
        let home = self.work.join(HOME);
        let mut command = match &self.root {
            Some(root) => {
                // unshare replaces itself with the program, so signals reach the program.
                let mut unshare = Command::new("unshare");
                unshare.args(["--mount-proc", "--root"]).arg(root).arg("--wd").arg(&home);
                unshare.arg(program);
                unshare
            }
            None => Command::new(program),
        };
        command.current_dir(self.host_path(&home)).stdin(Stdio::null()).env_clear();
        command.env("PATH", "/usr/bin:/bin").env("HOME", home).env("TMPDIR", self.work.join("tmp"));
        command
    }

    fn zablab(&self) -> Command {
        self.command(self.work.join(HOME).join(".local/bin/zablab"))
    }

    fn cli_command(&self, server: &Server) -> Command {
        let mut cli = self.zablab();
        cli.args(["cli", "--timeout", "5000", "--server", &server.address]);
        cli
    }

    fn has_znode_data(&self, server: &Server) -> bool {
        let result = self.cli_command(server).args(["get", ZNODE]).output();
        result.is_ok_and(|result| result.stdout.trim_ascii() == DATA.as_bytes())
    }

    fn get(&self, path: &str) -> Result<Vec<u8>> {
        let url = format!("http://127.0.0.1:{}/{path}", self.port + 3);
        match self.command("curl").args(["-fsS", "--max-time", "60", &url]).output() {
            Ok(result) if result.status.success() => Ok(result.stdout),
            Ok(result) => Err(format!("{url}: {}", String::from_utf8_lossy(&result.stderr))),
            Err(error) => Err(format!("cannot run curl: {error}")),
        }
    }

    /// Starts `zablab up`, and waits for `ready`.
    fn start_ensemble(&self) -> Result<(Process, Vec<Server>)> {
        let client = self.port.to_string();
        let http = (self.port + 3).to_string();
        let mut up = self.zablab();
        up.args(["up", "--client-port", &client, "--http", &http]).stdout(Stdio::piped());
        let mut up = Process::start(&mut up)?;

        let stdout = BufReader::new(up.0.stdout.take().expect("stdout is piped"));
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            stdout.lines().map_while(std::result::Result::ok).try_for_each(|it| sender.send(it))
        });

        let mut servers = Vec::new();
        while let Ok(line) = lines.recv_timeout(TIMEOUT) {
            match line.split_whitespace().collect::<Vec<_>>()[..] {
                ["server", id, mode, "pid", pid, address, ..] => servers.push(Server {
                    id: id.trim_end_matches(':').into(),
                    is_leader: mode == "leader",
                    pid: pid.into(),
                    address: address.into(),
                }),
                ["ready", _] if servers.len() == 3 => return Ok((up, servers)),
                _ => println!("{line}"),
            }
        }
        Err("`zablab up` did not report three servers and `ready`".into())
    }
}

/// A server entry parsed from the output of `zablab up`.
struct Server {
    id: String,
    is_leader: bool,
    pid: String,
    address: String,
}

impl Server {
    fn config(&self) -> String {
        format!("zablab-data/server-{}/zoo.cfg", self.id)
    }

    fn has_exited(&self) -> bool {
        !succeeds(Command::new("kill").args(["-0", &self.pid]))
    }
}

/// A child process that is killed on drop.
struct Process(Child);

impl Process {
    fn start(command: &mut Command) -> Result<Process> {
        command.spawn().map(Process).map_err(|error| format!("cannot start zablab: {error}"))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn signal(name: &str, pid: &str) -> Result {
    run(Command::new("kill").args(["-s", name, pid]))
}

/// The standard error of a command that is expected to fail. Empty if it succeeds.
fn failure_stderr(command: &mut Command) -> Result<String> {
    let result = command.output().map_err(|error| format!("cannot run {command:?}: {error}"))?;
    let stderr = if result.status.success() { &[] } else { &result.stderr[..] };
    Ok(String::from_utf8_lossy(stderr).into_owned())
}

fn wait_until(claim: &str, holds: impl Fn() -> bool) -> Result {
    let deadline = Instant::now() + TIMEOUT;
    while !holds() {
        if Instant::now() > deadline {
            return check(claim, false);
        }
        std::thread::sleep(Duration::from_millis(200));
    }
    check(claim, true)
}

fn check(claim: &str, holds: bool) -> Result {
    if !holds {
        return Err(format!("FAILED: {claim}"));
    }
    println!("ok: {claim}");
    Ok(())
}
