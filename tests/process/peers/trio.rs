//! An ensemble of three Zablab or ZooKeeper servers that are started and killed individually.
//! Further `server.N` lines can add the ids 4 to 7.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::ensemble::{STARTUP_TIMEOUT, signal};
use crate::tools::{
    ChildProcess, TempDir, finish, four_letter, free_ports, mode, wait_for, zablab,
};

pub const IDS: [u16; 3] = [1, 2, 3];
pub const JAAS: &str = "java.security.auth.login.config";

/// Builds the command that runs a server, given its additional `zoo.cfg` lines.
type ServerCommand = fn(&str) -> Command;

/// Three servers and the number of znodes written to them.
pub struct ThreeServerEnsemble {
    running: BTreeMap<u16, ChildProcess>,
    /// Servers that run another implementation.
    commands: BTreeMap<u16, ServerCommand>,
    /// Servers that run another build of Zablab.
    binaries: BTreeMap<u16, PathBuf>,
    /// The server whose `zoo.cfg` lists no other server.
    alone: Option<u16>,
    port: u16,
    written: usize,
    folder: TempDir,
}

impl ThreeServerEnsemble {
    /// Creates the ensemble without starting any server.
    pub fn new() -> ThreeServerEnsemble {
        let (running, folder) = (BTreeMap::new(), TempDir::new());
        ThreeServerEnsemble {
            running,
            commands: BTreeMap::new(),
            binaries: BTreeMap::new(),
            alone: None,
            port: free_ports(8),
            written: 0,
            folder,
        }
    }

    /// Runs server `id` with `command` instead of `zablab serve`.
    pub fn with_command(mut self, id: u16, command: ServerCommand) -> ThreeServerEnsemble {
        self.commands.insert(id, command);
        self
    }

    /// Selects the `zablab` binary with which server `id` starts next.
    pub fn set_binary(&mut self, id: u16, binary: &Path) {
        self.binaries.insert(id, binary.to_owned());
    }

    /// Removes the other servers from the `zoo.cfg` with which server `id` starts next.
    pub fn list_only_itself(&mut self, id: u16) {
        self.alone = Some(id);
    }

    /// Starts all servers with the extra `zoo.cfg` lines, in an order that makes server 3 the
    /// leader.
    pub fn start(&mut self, lines: &str) {
        self.spawn(3, lines);
        self.serve(2, lines);
        self.serve(1, lines);
        assert_eq!(self.leader(), 3);
    }

    /// Returns the client, quorum and election ports of server `id`.
    pub fn ports(&self, id: u16) -> [u16; 3] {
        [0, 1000, 2000].map(|more| self.port + id + more)
    }

    /// Returns a `server.N` line with the given hosts, which overrides the default line.
    pub fn line(&self, id: u16, hosts: &[&str]) -> String {
        let [_, quorum, election] = self.ports(id);
        let all: Vec<_> = hosts.iter().map(|host| format!("{host}:{quorum}:{election}")).collect();
        format!("server.{id}={}\n", all.join("|"))
    }

    /// Writes a JAAS file with `password` for both sides, and returns the `zoo.cfg` line that
    /// refers to it.
    pub fn jaas(&self, password: &str) -> String {
        let module = "org.apache.zookeeper.server.auth.DigestLoginModule required";
        let text = format!(
            "QuorumServer {{ {module} user_zk=\"{password}\"; }};\n\
             QuorumLearner {{ {module} username=\"zk\" password=\"{password}\"; }};\n"
        );
        let path = self.folder.path().join(format!("{password}.conf"));
        fs::write(&path, text).expect("directory is writable");
        format!("{JAAS}={}\n", path.display())
    }

    /// Starts server `id`, killing it first if it is running.
    pub fn spawn(&mut self, id: u16, lines: &str) {
        self.kill(id);
        let home = self.home(id);
        fs::create_dir_all(&home).expect("directory is writable");
        fs::write(home.join("myid"), id.to_string()).expect("directory is writable");
        let listed = IDS.into_iter().filter(|other| self.alone != Some(id) || *other == id);
        let text = format!(
            "tickTime=500\ninitLimit=40\nsyncLimit=20\ndataDir={}\nclientPort={}\n\
             clientPortAddress=127.0.0.1\n4lw.commands.whitelist=*\nadmin.enableServer=false\n\
             snapshotSizeFactor=-1\npreAllocSize=1024\n{}{lines}",
            home.display(),
            self.port + id,
            listed.map(|id| self.line(id, &["127.0.0.1"])).collect::<String>()
        );
        fs::write(home.join("zoo.cfg"), text).expect("directory is writable");
        let log = fs::File::create(home.join("log")).expect("directory is writable");
        let mut command = Command::new(self.binaries.get(&id).map_or(zablab(), PathBuf::as_path));
        command.arg("serve");
        if let Some(other) = self.commands.get(&id) {
            command = other(lines);
        }
        command.arg(home.join("zoo.cfg")).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        self.running.insert(id, ChildProcess::start(&mut command).0);
    }

    /// Starts server `id` and waits until all running servers are serving.
    pub fn serve(&mut self, id: u16, lines: &str) {
        self.spawn(id, lines);
        self.leader();
    }

    /// Kills server `id` with SIGKILL.
    pub fn kill(&mut self, id: u16) {
        self.running.remove(&id);
    }

    /// Stops server `id` with SIGTERM, and checks its exit code.
    pub fn stop(&mut self, id: u16) {
        self.signal(id, "TERM");
        self.running.remove(&id).expect("the server runs").finish(STARTUP_TIMEOUT);
    }

    /// Sends a signal, such as `STOP`, to server `id`.
    pub fn signal(&self, id: u16, name: &str) {
        signal(name, self.running[&id].id());
    }

    /// Waits until all running servers are serving, and returns the leader's id.
    pub fn leader(&self) -> u16 {
        let modes = || self.running.keys().map(|id| Some((*id, mode(self.port + id)?)));
        let leader = wait_for(STARTUP_TIMEOUT, || {
            let all: Vec<_> = modes().collect::<Option<_>>()?;
            all.into_iter().find_map(|(id, mode)| (mode == "leader").then_some(id))
        });
        let logs = self.folder.path().display();
        leader.unwrap_or_else(|| panic!("{:?}; logs are in {logs}", modes().collect::<Vec<_>>()))
    }

    /// Creates `count` znodes through server `id`.
    pub fn write(&mut self, id: u16, count: usize) {
        self.run_cli(id, &format!("create -s /n- {}\n", "x".repeat(500)).repeat(count));
        self.written += count;
    }

    /// Asserts that every running server has all the znodes that were written.
    pub fn assert_all_replicated(&self) {
        for id in self.running.keys() {
            let listed = self.run_cli(*id, "sync /\nls /\n");
            assert_eq!(listed.matches("n-0").count(), self.written, "server {id}");
        }
    }

    /// Returns the value of `key` in the server's `mntr` output.
    pub fn metric(&self, id: u16, key: &str) -> u64 {
        let text = four_letter(self.port + id, "mntr").expect("server responds");
        let value = text.lines().find_map(|line| line.strip_prefix(key)?.trim().parse().ok());
        value.unwrap_or_else(|| panic!("{key} not found in\n{text}"))
    }

    /// Returns what server `id` has logged since it last started.
    pub fn log(&self, id: u16) -> String {
        fs::read_to_string(self.home(id).join("log")).expect("log exists")
    }

    /// Waits until the log of server `id` contains `part`.
    pub fn wait_for_line(&self, id: u16, part: &str) {
        let is_there = wait_for(STARTUP_TIMEOUT, || self.log(id).contains(part).then_some(()));
        assert!(is_there.is_some(), "{part} not found in\n{}", self.log(id));
    }

    fn run_cli(&self, id: u16, commands: &str) -> String {
        let mut client = Command::new(zablab());
        client.args(["cli", "--server", &format!("127.0.0.1:{}", self.port + id)]);
        finish(client, commands, STARTUP_TIMEOUT)
    }

    /// Returns the directory with the files of server `id`.
    pub fn home(&self, id: u16) -> PathBuf {
        self.folder.path().join(format!("server-{id}"))
    }
}
