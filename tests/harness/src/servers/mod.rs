//! The server processes of a test: their files, their faults and their state.
//!
//! Server N has the directory `server-N`, with `zoo.cfg`, `data` and `server.log`, as under
//! `zablab up`.

mod config;
mod inject;
mod server;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::time::Duration;

pub(crate) use config::base_config;
use server::Server;
pub use server::{Exit, Program};

use crate::child::ChildProcess;
use crate::four_letter_words::{Mode, field, probe, probe_mode};
use crate::network::{Network, Port};
use crate::ports::{Ports, Reservation, loopback};
use crate::wait::wait_until;

/// Zablab and ZooKeeper servers, keyed by server id. Dropping them kills their processes.
pub struct Servers {
    /// The members that `zoo.cfg` lists as observers.
    pub observers: Vec<u16>,
    servers: BTreeMap<u16, Server>,
    /// The lines of every `zoo.cfg`.
    settings: String,
    network: Option<Network>,
    /// The proxy ports through which one server reaches another, if proxies are enabled.
    proxy_ports: BTreeMap<(u16, u16), Ports>,
    torn_logs: u64,
    reservation: Reservation,
}

impl Servers {
    /// Reserves ports for the stopped servers 1 to `count`, whose files will be in `folder`.
    ///
    /// # Errors
    /// Fails if no ports are free.
    pub fn new(binary: &Path, folder: &Path, count: u16, settings: &str) -> io::Result<Servers> {
        let reservation = Reservation::new(count)?;
        let mut servers = BTreeMap::new();
        for id in 1..=count {
            let program = Program::Zablab(binary.to_owned());
            let address = loopback(reservation.ports(id).client);
            servers.insert(id, Server::new(program, folder.join(format!("server-{id}")), address));
        }

        Ok(Servers {
            observers: Vec::new(),
            servers,
            settings: settings.to_owned(),
            network: None,
            proxy_ports: BTreeMap::new(),
            torn_logs: 0,
            reservation,
        })
    }

    /// Routes the traffic between the servers `ids` through proxies that can be blocked. This must
    /// precede [`Servers::configure`].
    ///
    /// # Errors
    /// Fails if no ports are free.
    pub fn enable_proxies(&mut self, ids: &[u16]) -> io::Result<Network> {
        let network = Network::new(ids);
        for &from in ids {
            for &to in ids.iter().filter(|to| **to != from) {
                let Ports { client, quorum, election } = self.ports(to);
                let quorum = network.open(from, to, Port::Quorum, loopback(quorum))?;
                let election = network.open(from, to, Port::Election, loopback(election))?;
                self.proxy_ports.insert((from, to), Ports { client, quorum, election });
            }
        }
        self.network = Some(network.clone());
        Ok(network)
    }

    /// Selects the program with which server `id` starts from now on.
    pub fn set_program(&mut self, id: u16, program: Program) {
        self.server_mut(id).program = program;
    }

    /// Starts server `id` from now on through `launcher`, which must `exec` its further arguments.
    pub fn set_launcher(&mut self, id: u16, launcher: Command) {
        self.server_mut(id).launcher = Some(launcher);
    }

    /// Sets the client address of a server that has a host of its own.
    pub fn set_address(&mut self, id: u16, address: SocketAddr) {
        self.server_mut(id).address = address;
    }

    /// Puts the data directory of server `id` in `mount_point`.
    pub fn set_disk(&mut self, id: u16, mount_point: &Path) {
        self.server_mut(id).disk = mount_point.to_owned();
    }

    /// Returns the ids of all servers.
    pub fn ids(&self) -> Vec<u16> {
        self.servers.keys().copied().collect()
    }

    /// Returns the ids of the running servers, including paused ones.
    pub fn running(&self) -> Vec<u16> {
        self.ids().into_iter().filter(|id| self.pid(*id).is_some()).collect()
    }

    /// Returns the ids of the servers that are running and not paused.
    pub fn healthy(&self) -> Vec<u16> {
        self.running().into_iter().filter(|id| !self.is_paused(*id)).collect()
    }

    /// Returns true if server `id` is paused.
    pub(crate) fn is_paused(&self, id: u16) -> bool {
        self.server(id).is_paused
    }

    /// Returns true if server `id` runs Zablab rather than ZooKeeper.
    pub fn is_zablab(&self, id: u16) -> bool {
        matches!(self.server(id).program, Program::Zablab(_))
    }

    /// Returns the process id of server `id`, if it is running.
    pub fn pid(&self, id: u16) -> Option<u32> {
        self.server(id).process.as_ref().map(ChildProcess::id)
    }

    /// Returns the ports of server `id`.
    pub fn ports(&self, id: u16) -> Ports {
        self.reservation.ports(id)
    }

    /// Returns the client address of server `id`.
    pub fn address(&self, id: u16) -> SocketAddr {
        self.server(id).address
    }

    /// Returns the client addresses of all servers.
    pub fn addresses(&self) -> Vec<SocketAddr> {
        self.servers.values().map(|server| server.address).collect()
    }

    /// Returns the ids and client addresses of the healthy servers.
    pub fn healthy_addresses(&self) -> Vec<(u16, SocketAddr)> {
        self.healthy().into_iter().map(|id| (id, self.address(id))).collect()
    }

    /// Returns the connect string for the servers `ids`.
    pub fn hosts(&self, ids: impl IntoIterator<Item = u16>) -> String {
        let hosts: Vec<String> = ids.into_iter().map(|id| self.address(id).to_string()).collect();
        hosts.join(",")
    }

    /// Returns the directory that holds the server's `zoo.cfg`, data and log output.
    pub fn folder(&self, id: u16) -> PathBuf {
        self.server(id).folder.clone()
    }

    /// Returns the `dataDir` of server `id`.
    pub fn data_dir(&self, id: u16) -> PathBuf {
        self.server(id).disk.join("data")
    }

    /// Returns what server `id` has logged since it last started.
    pub fn log(&self, id: u16) -> String {
        self.server(id).log()
    }

    /// Returns the exit status after the server's last SIGTERM, or `None` if it had to be killed.
    pub(crate) fn stop_status(&self, id: u16) -> Option<ExitStatus> {
        self.server(id).stop_status
    }

    /// Removes the servers that exited on their own from the running set, and returns them.
    pub fn take_exited(&mut self) -> Vec<Exit> {
        self.servers.iter_mut().filter_map(|(id, server)| server.take_exit(*id)).collect()
    }

    /// Returns true if the server responds on its client port.
    pub fn responds(&self, id: u16) -> bool {
        probe(self.address(id), "ruok").is_some_and(|answer| answer == "imok")
    }

    /// Returns the role of server `id`, or `None` if it is not serving.
    pub fn mode(&self, id: u16) -> Option<Mode> {
        probe_mode(self.address(id), &self.server(id).disk)
    }

    /// Returns the response of server `id` to `srvr`.
    pub fn srvr(&self, id: u16) -> Option<String> {
        probe(self.address(id), "srvr")
    }

    /// Returns the last zxid of server `id` as `srvr` prints it, or `None` if it is not serving.
    pub fn zxid(&self, id: u16) -> Option<String> {
        field(&self.srvr(id)?, "Zxid: ")
    }

    /// Returns the id of the current leader among the healthy servers, if any.
    pub fn leader(&self) -> Option<u16> {
        self.healthy().into_iter().find(|id| matches!(self.mode(*id), Some(Mode::Leader(_))))
    }

    /// Waits until all running servers serve under one leader. Returns false on timeout.
    pub fn wait_until_all_serving(&self, limit: Duration) -> bool {
        wait_until(limit, || self.are_all_serving())
    }

    fn are_all_serving(&self) -> bool {
        let mut leaders = 0;
        for id in self.running() {
            match self.mode(id) {
                Some(Mode::Leader(_)) => leaders += 1,
                Some(Mode::Other) => {}
                None => return false,
            }
        }
        leaders == 1
    }

    fn server(&self, id: u16) -> &Server {
        self.servers.get(&id).unwrap_or_else(|| panic!("server {id} does not exist"))
    }

    fn server_mut(&mut self, id: u16) -> &mut Server {
        self.servers.get_mut(&id).unwrap_or_else(|| panic!("server {id} does not exist"))
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        if let Some(network) = &self.network {
            network.close();
        }
    }
}
