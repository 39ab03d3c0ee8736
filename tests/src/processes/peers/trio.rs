//! Three servers, each of either program, which are started and killed one by one.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use crate::processes::ensemble::SERVING_FOR;
use crate::processes::tools::{
    Client, Folder, finish, four_letter, free_ports, mode, wait_for, zablab,
};

pub const IDS: [u16; 3] = [1, 2, 3];
pub const JAAS: &str = "java.security.auth.login.config";

/// Builds the command that runs a server, given its additional `zoo.cfg` lines.
type ServerCommand = fn(&str) -> Command;

/// The servers, and what was written to them.
pub struct Trio {
    running: BTreeMap<u16, Client>,
    /// Servers that run another implementation.
    commands: BTreeMap<u16, ServerCommand>,
    port: u16,
    written: usize,
    folder: Folder,
}

impl Trio {
    /// None of them runs yet.
    pub fn new() -> Trio {
        let (running, folder) = (BTreeMap::new(), Folder::new());
        Trio { running, commands: BTreeMap::new(), port: free_ports(4), written: 0, folder }
    }

    /// Runs server `id` with `command` instead of `zablab serve`.
    pub fn with_command(mut self, id: u16, command: ServerCommand) -> Trio {
        self.commands.insert(id, command);
        self
    }

    /// Starts all with these lines in their `zoo.cfg`, so that 3 leads.
    pub fn start(&mut self, lines: &str) {
        self.spawn(3, lines);
        self.serve(2, lines);
        self.serve(1, lines);
        assert_eq!(self.leader(), 3);
    }

    /// The client port, quorum port and election port of a server.
    pub fn ports(&self, id: u16) -> [u16; 3] {
        [0, 1000, 2000].map(|more| self.port + id + more)
    }

    /// The line of a server at these hosts. It replaces the usual one.
    pub fn line(&self, id: u16, hosts: &[&str]) -> String {
        let [_, quorum, election] = self.ports(id);
        let all: Vec<_> = hosts.iter().map(|host| format!("{host}:{quorum}:{election}")).collect();
        format!("server.{id}={}\n", all.join("|"))
    }

    /// The line that names a JAAS file with this password for both sides.
    pub fn jaas(&self, password: &str) -> String {
        let module = "org.apache.zookeeper.server.auth.DigestLoginModule required";
        let text = format!(
            "QuorumServer {{ {module} user_zk=\"{password}\"; }};\n\
             QuorumLearner {{ {module} username=\"zk\" password=\"{password}\"; }};\n"
        );
        let path = self.folder.path().join(format!("{password}.conf"));
        fs::write(&path, text).expect("the folder takes files");
        format!("{JAAS}={}\n", path.display())
    }

    /// Starts a server, after `kill -9` if it runs.
    pub fn spawn(&mut self, id: u16, lines: &str) {
        self.kill(id);
        let home = self.home(id);
        fs::create_dir_all(&home).expect("the folder takes folders");
        fs::write(home.join("myid"), id.to_string()).expect("the folder takes files");
        let text = format!(
            "tickTime=500\ninitLimit=40\nsyncLimit=20\ndataDir={}\nclientPort={}\n\
             clientPortAddress=127.0.0.1\n4lw.commands.whitelist=*\nadmin.enableServer=false\n\
             snapshotSizeFactor=-1\npreAllocSize=1024\n{}{lines}",
            home.display(),
            self.port + id,
            IDS.map(|id| self.line(id, &["127.0.0.1"])).concat()
        );
        fs::write(home.join("zoo.cfg"), text).expect("the folder takes files");
        let log = fs::File::create(home.join("log")).expect("the folder takes files");
        let mut command = Command::new(zablab());
        command.arg("serve");
        if let Some(other) = self.commands.get(&id) {
            command = other(lines);
        }
        command.arg(home.join("zoo.cfg")).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        self.running.insert(id, Client::start(&mut command).0);
    }

    /// Starts a server and waits until all that run serve.
    pub fn serve(&mut self, id: u16, lines: &str) {
        self.spawn(id, lines);
        self.leader();
    }

    /// `kill -9`.
    pub fn kill(&mut self, id: u16) {
        self.running.remove(&id);
    }

    /// The server that leads, once all others that run follow.
    pub fn leader(&self) -> u16 {
        let modes = || self.running.keys().map(|id| Some((*id, mode(self.port + id)?)));
        let leader = wait_for(SERVING_FOR, || {
            let all: Vec<_> = modes().collect::<Option<_>>()?;
            all.into_iter().find_map(|(id, mode)| (mode == "leader").then_some(id))
        });
        let logs = self.folder.path().display();
        leader.unwrap_or_else(|| panic!("{:?}; logs are in {logs}", modes().collect::<Vec<_>>()))
    }

    /// Makes so many znodes through a server.
    pub fn write(&mut self, id: u16, count: usize) {
        self.type_into(id, &format!("create -s /n- {}\n", "x".repeat(500)).repeat(count));
        self.written += count;
    }

    /// Each server that runs has all that was written.
    pub fn assert_agreed(&self) {
        for id in self.running.keys() {
            let listed = self.type_into(*id, "sync /\nls /\n");
            assert_eq!(listed.matches("n-0").count(), self.written, "server {id}");
        }
    }

    /// One number of the word mntr.
    pub fn metric(&self, id: u16, key: &str) -> u64 {
        let text = four_letter(self.port + id, "mntr").expect("the server answers");
        let value = text.lines().find_map(|line| line.strip_prefix(key)?.trim().parse().ok());
        value.unwrap_or_else(|| panic!("{key} is not in\n{text}"))
    }

    /// Waits until a server has told its operator this.
    pub fn wait_for_line(&self, id: u16, part: &str) {
        let log = || fs::read_to_string(self.home(id).join("log")).expect("it was started");
        let is_there = wait_for(SERVING_FOR, || log().contains(part).then_some(()));
        assert!(is_there.is_some(), "{part} is not in\n{}", log());
    }

    fn type_into(&self, id: u16, commands: &str) -> String {
        let mut client = Command::new(zablab());
        client.args(["cli", "--server", &format!("127.0.0.1:{}", self.port + id)]);
        finish(client, commands, SERVING_FOR)
    }

    fn home(&self, id: u16) -> PathBuf {
        self.folder.path().join(format!("server-{id}"))
    }
}
