//! An ensemble whose servers `zablab up` configures and starts. The test can still start a server
//! itself, as a user would by hand.

use std::collections::BTreeMap;
use std::process::Command;

use super::Ensemble;
use crate::commands::zablab;
use crate::control::Control;
use crate::fault::Fault;
use crate::up::Up;

pub(super) struct Supervisor {
    up: Up,
    /// The process ids that `up` has printed for its servers.
    pids: BTreeMap<u16, u32>,
}

impl Ensemble {
    /// Starts `size` servers through `zablab up` with `options`, and waits until all are serving.
    pub fn supervised(size: u16, options: &[&str]) -> Ensemble {
        let mut ensemble = Ensemble::stopped(size, "");
        ensemble.start_up(options);
        ensemble
    }

    /// Runs `zablab up` on the data of the stopped servers, and waits until all are serving.
    pub fn start_up(&mut self, options: &[&str]) {
        let mut up = Up::spawn(&mut self.up_command(options)).expect("the binary starts");
        let mut pids = BTreeMap::new();
        loop {
            let line = up.next_line().expect("the ensemble should start");
            if line.starts_with("ready http://127.0.0.1:") {
                break;
            }
            pids.extend(parse_server_line(&line));
        }

        assert!(pids.keys().copied().eq(self.ids()), "up should print every pid: {pids:?}");
        self.supervisor = Some(Supervisor { up, pids });
    }

    /// Returns the command that runs `zablab up` on this ensemble's directory and ports.
    pub fn up_command(&self, options: &[&str]) -> Command {
        let mut command = Up::command(zablab(), self.size, options);
        command.arg("--data").arg(self.dir());
        command.args(["--client-port", &self.port(1).to_string()]);
        command.args(["--http", &self.port(self.size + 1).to_string()]);
        command
    }

    /// Stops `up` and all servers.
    pub fn end(&mut self) {
        for id in self.servers.running() {
            self.inject(Fault::Crash, &[id]);
        }
        self.supervisor = None;
    }

    /// Returns a client for the control routes of `up`.
    pub fn control(&self) -> Control {
        Control::open(self.dir())
    }

    /// Returns the pid of `up`.
    pub fn up_pid(&self) -> u32 {
        self.supervisor.as_ref().expect("up is running").up.id()
    }

    /// Returns the pid with which the test has started server `id`, or else its first under `up`.
    pub fn pid(&self, id: u16) -> u32 {
        let printed = self.supervisor.as_ref().and_then(|it| it.pids.get(&id).copied());
        self.servers.pid(id).or(printed).expect("the server is running")
    }
}

/// Parses the server id and pid from a line like `server 1: leader     pid 4711    127.0.0.1:2181`.
fn parse_server_line(line: &str) -> Option<(u16, u32)> {
    let (id, rest) = line.strip_prefix("server ")?.split_once(": ")?;
    let (_, rest) = rest.split_once(" pid ")?;
    Some((id.parse().ok()?, rest.split_whitespace().next()?.parse().ok()?))
}
