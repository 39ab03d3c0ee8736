//! The fixture of most process tests. Every method panics if it fails or times out.

mod clients;
mod state;
mod supervised;

use std::path::{Path, PathBuf};
use std::process::Command;

use supervised::Supervisor;

use crate::commands::zablab;
use crate::fault::Fault;
use crate::files::TempDir;
use crate::ports::{Ports, SERVERS_MAX};
use crate::servers::{Program, Servers};
use crate::wait::{STARTUP_TIMEOUT, wait_for};

/// The timing of ZooKeeper's sample configuration.
const DEFAULT_TIMING: &str = "tickTime=2000\ninitLimit=10\nsyncLimit=5\n";
/// No test depends on ZooKeeper's durability. In FIPS mode, 3.9 disables DIGEST-MD5 and host name
/// verification.
const ZOOKEEPER_SETTINGS: &str = "forceSync=no\nfips-mode=false\n";

/// Servers in a temporary directory. Dropping the ensemble stops them, and removes the directory
/// unless the test has failed.
pub struct Ensemble {
    /// Has ports for the ids up to 9, so that servers can join.
    servers: Servers,
    supervisor: Option<Supervisor>,
    /// The number of members.
    size: u16,
    /// The number of znodes that [`Ensemble::write`] has created.
    written: usize,
    folder: TempDir,
}

impl Ensemble {
    /// Starts `size` servers and waits until all are serving. A single server runs standalone.
    pub fn start(size: u16) -> Ensemble {
        Ensemble::configured(size, "")
    }

    /// Like [`Ensemble::start`], with further lines in each `zoo.cfg`.
    pub fn configured(size: u16, settings: &str) -> Ensemble {
        let mut ensemble = Ensemble::stopped(size, settings);
        ensemble.start_all();
        ensemble
    }

    /// Like [`Ensemble::configured`], with the proxies that the faults of the network need.
    pub fn with_proxies(size: u16, settings: &str) -> Ensemble {
        let mut ensemble = Ensemble::stopped(size, settings);
        ensemble.enable_proxies();
        ensemble.start_all();
        ensemble
    }

    /// Routes the links between the servers through proxies, from their next configuration on.
    pub fn enable_proxies(&mut self) {
        let ids: Vec<u16> = self.ids().collect();
        self.servers.enable_proxies(&ids).expect("ports are free");
    }

    /// Like [`Ensemble::configured`], but neither writes a file nor starts a server.
    pub fn stopped(size: u16, settings: &str) -> Ensemble {
        let folder = TempDir::new();
        let settings = format!("{DEFAULT_TIMING}{settings}\n");
        let servers = Servers::new(zablab(), folder.path(), SERVERS_MAX, &settings);
        let servers = servers.expect("ports are free");
        Ensemble { servers, supervisor: None, size, written: 0, folder }
    }

    /// Selects the program with which server `id` starts from now on.
    pub fn set_program(&mut self, id: u16, program: Program) {
        self.servers.set_program(id, program);
    }

    /// Starts server `id` from now on through `launcher`, which must `exec` its further arguments.
    pub fn set_launcher(&mut self, id: u16, launcher: Command) {
        self.servers.set_launcher(id, launcher);
    }

    /// Writes the `zoo.cfg` of server `id`, with all members and further `lines`.
    pub fn configure(&self, id: u16, lines: &str) {
        let members = if self.size == 1 { Vec::new() } else { self.ids().collect() };
        self.configure_members(id, &members, lines);
    }

    /// Like [`Ensemble::configure`], but lists only `members`.
    pub fn configure_members(&self, id: u16, members: &[u16], lines: &str) {
        let own = if self.servers.is_zablab(id) { "" } else { ZOOKEEPER_SETTINGS };
        let lines = format!("{own}{lines}");
        self.servers.configure_with(id, members, &lines).expect("directory is writable");
    }

    /// Configures and starts all members, and waits until they accept writes.
    pub fn start_all(&mut self) {
        for id in self.ids() {
            self.spawn_with(id, "");
        }
        self.wait_until_all_serve();
    }

    /// Like [`Ensemble::start_all`] with further `lines`, in an order that elects the highest id.
    pub fn start_in_order(&mut self, lines: &str) {
        for id in (1..=self.size).rev() {
            self.spawn_with(id, lines);
            if 2 * self.servers.running().len() > usize::from(self.size) {
                self.wait_until_all_serve();
            }
        }
        assert_eq!(self.leader(), self.size);
    }

    /// Starts server `id` on its existing files, without waiting for it.
    pub fn spawn(&mut self, id: u16) {
        self.inject(Fault::Start, &[id]);
    }

    /// Starts server `id` on its existing files, and waits until it is serving.
    pub fn serve(&mut self, id: u16) {
        self.spawn(id);
        let mode = wait_for(STARTUP_TIMEOUT, || self.mode(id));
        assert!(mode.is_some(), "server {id} does not serve:\n{}", self.log(id));
    }

    /// Starts server `id` with a new `zoo.cfg` that has `lines`. A running server crashes first.
    pub fn spawn_with(&mut self, id: u16, lines: &str) {
        if self.servers.pid(id).is_some() {
            self.crash(id);
        }
        self.configure(id, lines);
        self.spawn(id);
    }

    /// Like [`Ensemble::spawn_with`], and waits until all running servers accept writes.
    pub fn serve_with(&mut self, id: u16, lines: &str) {
        self.spawn_with(id, lines);
        self.wait_until_all_serve();
    }

    /// Starts an additional server that the others do not list, and returns its id.
    pub fn join(&mut self) -> u16 {
        self.size += 1;
        self.spawn_with(self.size, "");
        self.size
    }

    /// Asserts that server `id` fails to start, and returns its output.
    pub fn expect_start_failure(&mut self, id: u16) -> String {
        self.spawn(id);
        let exit = wait_for(STARTUP_TIMEOUT, || self.servers.take_exited().pop());
        let has_failed = exit.as_ref().is_some_and(|exit| exit.id == id && exit.code != Some(0));
        assert!(has_failed, "server {id} should fail to start: {exit:?}");
        self.log(id)
    }

    /// Applies `fault` to the servers `ids`. Those of `zablab up` need [`Ensemble::control`].
    #[track_caller]
    pub fn inject(&mut self, fault: Fault, ids: &[u16]) {
        if matches!(fault, Fault::Stop | Fault::Crash | Fault::Pause | Fault::Resume) {
            for &id in ids {
                assert!(self.servers.pid(id).is_some(), "the test is not running server {id}");
            }
        }
        if let Err(error) = self.servers.inject(fault, ids) {
            panic!("{error}");
        }
        if fault == Fault::Stop {
            for &id in ids {
                let status = self.servers.stop_status(id);
                assert!(status.is_some_and(|it| it.success()), "server {id}: {status:?}");
            }
        }
    }

    /// Applies [`Fault::Crash`] to server `id`.
    #[track_caller]
    pub fn crash(&mut self, id: u16) {
        self.inject(Fault::Crash, &[id]);
    }

    /// Returns the ids of all members.
    pub fn ids(&self) -> impl Iterator<Item = u16> + use<> {
        1..=self.size
    }

    /// Returns the client port of server `id`.
    pub fn port(&self, id: u16) -> u16 {
        self.ports(id).client
    }

    /// Returns all ports of server `id`.
    pub fn ports(&self, id: u16) -> Ports {
        self.servers.ports(id)
    }

    /// Returns the `server.N` line for `id` as `reconfig` takes it, with the client address.
    pub fn member(&self, id: u16, role: &str) -> String {
        let Ports { client, quorum, election } = self.ports(id);
        format!("server.{id}=127.0.0.1:{quorum}:{election}:{role};127.0.0.1:{client}")
    }

    /// Returns a `server.N` line for `zoo.cfg` that puts server `id` on the given hosts.
    pub fn line(&self, id: u16, hosts: &[&str]) -> String {
        let Ports { quorum, election, .. } = self.ports(id);
        let all: Vec<_> = hosts.iter().map(|host| format!("{host}:{quorum}:{election}")).collect();
        format!("server.{id}={}\n", all.join("|"))
    }

    /// Returns the directory of the ensemble.
    pub fn dir(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the directory that holds the server's `zoo.cfg`, data and log output.
    pub fn server_dir(&self, id: u16) -> PathBuf {
        self.servers.folder(id)
    }

    /// Returns the command that runs `zablab NAME` on the `zoo.cfg` of server `id`.
    pub fn command(&self, id: u16, name: &str) -> Command {
        let mut command = Command::new(zablab());
        command.arg(name).arg(self.server_dir(id).join("zoo.cfg"));
        command
    }

    /// Returns the `dataDir` of server `id`.
    pub fn data_dir(&self, id: u16) -> PathBuf {
        self.servers.data_dir(id)
    }
}

impl Drop for Ensemble {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("logs are in {}", self.dir().display());
        }
        // `up` must end while its ports are still reserved.
        self.end();
    }
}
