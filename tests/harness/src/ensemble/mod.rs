//! An ensemble of real server processes, started by `zablab up` and stopped when dropped.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use super::live_client::Control;
use super::tools::{TempDir, four_letter, free_ports, mode, wait_for, zablab};

/// How long servers may take to start serving, allowing for an election on a busy machine.
pub const STARTUP_TIMEOUT: Duration = Duration::from_secs(90);
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(20);

/// A running test ensemble.
pub struct Ensemble {
    folder: TempDir,
    servers: u16,
    client_port: u16,
    /// Further arguments of `up`.
    options: Vec<String>,
    up: Option<Child>,
    /// The servers that the test started directly, rather than through `up`.
    respawned: Vec<Child>,
    pids: BTreeMap<u16, u32>,
}

impl Ensemble {
    /// Starts `servers` servers and waits until all are serving.
    pub fn start(servers: u16) -> Ensemble {
        Ensemble::with_options(servers, &[])
    }

    /// Like [`Ensemble::start`], with further arguments of `up`.
    pub fn with_options(servers: u16, options: &[&str]) -> Ensemble {
        let mut ensemble = Ensemble {
            folder: TempDir::new(),
            servers,
            // The extra port is for the web UI.
            client_port: free_ports(servers + 1),
            options: options.iter().map(ToString::to_string).collect(),
            up: None,
            respawned: Vec::new(),
            pids: BTreeMap::new(),
        };
        ensemble.up();
        ensemble
    }

    /// Starts `servers` servers with `lines` appended to each `zoo.cfg`.
    pub fn configured(servers: u16, lines: &str) -> Ensemble {
        let mut ensemble = Ensemble::start(servers);
        ensemble.end();
        for id in ensemble.ids() {
            let path = ensemble.server_dir(id).join("zoo.cfg");
            let text = fs::read_to_string(&path).expect("zoo.cfg exists");
            fs::write(&path, text + lines).expect("directory is writable");
            ensemble.spawn(id);
        }
        let serving = wait_for(STARTUP_TIMEOUT, || {
            let serves = |id| four_letter(ensemble.port(id), "isro").is_some_and(|is| is == "rw");
            ensemble.ids().all(serves).then_some(())
        });
        serving.expect("servers should start with the extra config lines");
        ensemble
    }

    /// Stops any running servers and restarts all of them on their existing data.
    pub fn restart(&mut self) {
        self.end();
        self.up();
    }

    /// Returns a client for the control routes of `up`.
    pub fn control(&self) -> Control {
        Control::open(self.dir())
    }

    /// Returns the directory that `up` was given as `--data`.
    pub fn dir(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the pid of `up`.
    pub fn up_pid(&self) -> u32 {
        self.up.as_ref().expect("up is running").id()
    }

    /// Returns the pid with which `up` or the test last started server `id`.
    pub fn pid(&self, id: u16) -> u32 {
        self.pids[&id]
    }

    /// Returns the ids of all servers.
    pub fn ids(&self) -> impl Iterator<Item = u16> + use<> {
        1..=self.servers
    }

    /// Returns the client port of server `id`.
    pub fn port(&self, id: u16) -> u16 {
        self.client_port + id - 1
    }

    /// Returns the connect string for the servers `ids`.
    pub fn hosts(&self, ids: impl IntoIterator<Item = u16>) -> String {
        let hosts: Vec<String> =
            ids.into_iter().map(|id| format!("127.0.0.1:{}", self.port(id))).collect();
        hosts.join(",")
    }

    /// Returns the connect string for all servers.
    pub fn all_hosts(&self) -> String {
        self.hosts(self.ids())
    }

    /// Waits for a leader and returns its id.
    pub fn leader(&self) -> u16 {
        let leads = |id: &u16| mode(self.port(*id)).as_deref() == Some("leader");
        wait_for(STARTUP_TIMEOUT, || self.ids().find(leads)).expect("a leader should be elected")
    }

    /// Returns the id of a follower.
    pub fn follower(&self) -> u16 {
        let leader = self.leader();
        self.ids().find(|id| *id != leader).expect("ensemble has a follower")
    }

    /// Returns the value of `key` in the server's `mntr` output.
    pub fn metric(&self, id: u16, key: &str) -> u64 {
        let text = four_letter(self.port(id), "mntr").expect("server responds");
        let value = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('\t'));
        let value = value.unwrap_or_else(|| panic!("{key} not found in\n{text}"));
        value.parse().unwrap_or_else(|_| panic!("{key} is {value}"))
    }

    /// Kills server `id` with SIGKILL.
    pub fn kill(&mut self, id: u16) {
        let pid = self.pids.remove(&id).expect("server is running");
        if let Some(at) = self.respawned.iter().position(|child| child.id() == pid) {
            let mut child = self.respawned.remove(at);
            child.kill().expect("child process handle");
            child.wait().expect("child process handle");
        } else {
            signal("KILL", pid);
        }
        let gone = || mode(self.port(id)).is_none().then_some(());
        wait_for(SHUTDOWN_TIMEOUT, gone).expect("killed server should stop responding");
    }

    /// Restarts a killed server and waits until it is serving.
    pub fn serve(&mut self, id: u16) {
        self.spawn(id);
        let port = self.port(id);
        let serves = wait_for(STARTUP_TIMEOUT, || mode(port));
        serves.unwrap_or_else(|| panic!("server {id} did not resume serving"));
    }

    /// Starts an additional server that is not yet in the configuration, and returns its id.
    pub fn join(&mut self, lines: &str) -> u16 {
        self.servers += 1;
        let id = self.servers;
        let data = self.server_dir(id).join("data");
        fs::create_dir_all(&data).expect("directory is writable");
        fs::write(data.join("myid"), format!("{id}\n")).expect("directory is writable");
        let mut text = format!(
            "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir={}\nclientPort={}\n\
             4lw.commands.whitelist=*\nadmin.enableServer=false\n{lines}",
            data.display(),
            self.port(id)
        );
        for member in self.ids() {
            let line = self.member(member, "participant");
            let (line, _) = line.split_once(';').expect("line has a client address");
            text = format!("{text}{line}\n");
        }
        fs::write(self.server_dir(id).join("zoo.cfg"), text).expect("directory is writable");
        self.spawn(id);
        id
    }

    /// Returns the `server.N` line for `id`, with the ports that `up` assigns.
    pub fn member(&self, id: u16, role: &str) -> String {
        let port = self.port(id);
        let (quorum, election) = (port + 1000, port + 2000);
        format!("server.{id}=127.0.0.1:{quorum}:{election}:{role};127.0.0.1:{port}")
    }

    /// Waits until server `id` reports the mode `wanted`.
    pub fn wait_for_mode(&self, id: u16, wanted: &str) {
        let is_so = || (mode(self.port(id)).as_deref() == Some(wanted)).then_some(());
        wait_for(STARTUP_TIMEOUT, is_so).unwrap_or_else(|| panic!("server {id} is not {wanted}"));
    }

    /// Asserts that server `id` fails to start, and returns its standard error.
    pub fn expect_start_failure(&self, id: u16) -> String {
        let mut serve = Command::new(zablab());
        serve.arg("serve").arg(self.server_dir(id).join("zoo.cfg"));
        let output = serve.output().expect("the binary starts");
        assert!(!output.status.success(), "server {id} should fail to start");
        String::from_utf8_lossy(&output.stderr).into_owned()
    }

    /// Starts a stopped server without waiting for it.
    pub fn spawn(&mut self, id: u16) {
        let config = self.server_dir(id).join("zoo.cfg");
        let log = fs::File::create(self.server_dir(id).join("again.log"));
        let log = log.expect("directory is writable");
        let mut serve = Command::new(zablab());
        serve.arg("serve").arg(config).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        let child = serve.spawn().expect("the binary starts");
        self.pids.insert(id, child.id());
        self.respawned.push(child);
    }

    /// Deletes all data of a killed server except `myid`.
    pub fn wipe(&self, id: u16) {
        assert!(!self.pids.contains_key(&id), "cannot wipe a running server");
        let data = self.server_dir(id).join("data").join("version-2");
        fs::remove_dir_all(data).expect("data directory exists");
    }

    /// Returns the log output of a server that the test started directly.
    pub fn log(&self, id: u16) -> String {
        let path = self.server_dir(id).join("again.log");
        fs::read_to_string(path).expect("server was started by the test")
    }

    /// Returns the directory that holds the server's `zoo.cfg`, data and log output.
    pub fn server_dir(&self, id: u16) -> PathBuf {
        self.folder.path().join(format!("server-{id}"))
    }

    fn up(&mut self) {
        let mut command = Command::new(zablab());
        command.arg("up").arg("--data").arg(self.folder.path());
        command.args(["--servers", &self.servers.to_string()]);
        command.args(["--client-port", &self.client_port.to_string()]);
        command.args(["--http", &self.port(self.servers + 1).to_string()]);
        command.args(&self.options).stdin(Stdio::null()).stdout(Stdio::piped());
        let mut up = command.spawn().expect("the binary starts");
        let stdout = up.stdout.take().expect("stdout is piped");
        self.up = Some(up);
        let lines = spawn_line_reader(BufReader::new(stdout));
        let end = Instant::now() + STARTUP_TIMEOUT;
        loop {
            let left = end.saturating_duration_since(Instant::now());
            let line = match lines.recv_timeout(left) {
                Ok(line) => line,
                Err(RecvTimeoutError::Timeout) => panic!("timed out waiting for zablab up"),
                Err(RecvTimeoutError::Disconnected) => panic!("zablab up exited early"),
            };
            if line.starts_with("ready http://127.0.0.1:") {
                break;
            }
            if let Some((id, pid)) = parse_server_line(&line) {
                self.pids.insert(id, pid);
            }
        }
        let known: Vec<u16> = self.pids.keys().copied().collect();
        assert_eq!(known, self.ids().collect::<Vec<_>>(), "up should print every pid");
    }

    /// Stops `up` and all servers.
    pub fn end(&mut self) {
        for mut child in self.respawned.drain(..) {
            // The process may already have exited. The test itself checks for that.
            let _ = child.kill();
            let _ = child.wait();
        }
        self.pids.clear();
        let Some(mut up) = self.up.take() else { return };
        signal("TERM", up.id());
        if wait_for(SHUTDOWN_TIMEOUT, || up.try_wait().ok().flatten()).is_none() {
            let _ = up.kill();
            let _ = up.wait();
            assert!(std::thread::panicking(), "zablab up did not exit after SIGTERM");
        }
    }
}

impl Drop for Ensemble {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("logs are in {}", self.folder.path().display());
        }
        self.end();
    }
}

/// Parses the server id and pid from a line like `server 1: leader     pid 4711    127.0.0.1:2181
/// …`.
pub fn parse_server_line(line: &str) -> Option<(u16, u32)> {
    let (id, rest) = line.strip_prefix("server ")?.split_once(": ")?;
    let (_, rest) = rest.split_once(" pid ")?;
    Some((id.parse().ok()?, rest.split_whitespace().next()?.parse().ok()?))
}

/// Returns a channel that yields the lines of `reader` and closes at end of file.
pub fn spawn_line_reader(reader: impl BufRead + Send + 'static) -> Receiver<String> {
    let (sender, lines) = mpsc::channel();
    std::thread::spawn(move || {
        for line in reader.lines().map_while(Result::ok) {
            // Keep reading after the receiver is dropped, so that the child does not get a broken
            // pipe.
            let _ = sender.send(line);
        }
    });
    lines
}

/// Sends a signal through the shell, because the standard library supports only SIGKILL.
pub fn signal(name: &str, pid: u32) {
    let status = Command::new("/bin/sh").args(["-c", &format!("kill -{name} {pid}")]).status();
    assert!(status.is_ok_and(|status| status.success()), "cannot signal process {pid}");
}
