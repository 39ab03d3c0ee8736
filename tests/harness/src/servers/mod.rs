//! Manages the server processes of a run. Each has its own directory and can be killed, paused, and
//! restarted with a different server list.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs::{self, OpenOptions};
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::time::{Duration, Instant};

use crate::network::{Network, Port};
use crate::options::Options;
use crate::ports::Reservation;
use crate::zookeeper::ZooKeeper;

/// `tickTime`, kept short so that elections finish quickly.
pub const TICK: Duration = Duration::from_millis(500);
/// `syncLimit`, in ticks.
pub const SYNC_LIMIT: u32 = 5;
/// `initLimit`, in ticks. A leader that can send but not receive is dropped after `syncLimit`, wins
/// the next election, and is dropped again after `initLimit`. The sum of both must stay well below
/// the longest outage that a run allows.
const INIT_LIMIT: u32 = 8;
/// The timeout for a four-letter word.
const COMMAND_TIMEOUT: Duration = Duration::from_millis(300);
/// The timeout for a graceful shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(10);
const NO_AUTOCREATE: &str = "db.autocreate=false\n";

/// All servers of a run, keyed by server id.
pub struct Servers {
    /// The members that `zoo.cfg` lists as observers.
    pub observers: Vec<u16>,
    binary: PathBuf,
    zookeeper: BTreeMap<u16, ZooKeeper>,
    folder: PathBuf,
    /// Extra lines for every `zoo.cfg`.
    lines: String,
    ports: BTreeMap<u16, Ports>,
    /// The proxy ports through which one server reaches another, if proxies are enabled.
    proxy_ports: BTreeMap<(u16, u16), Ports>,
    /// The client addresses of the servers that have a host of their own.
    remote_addresses: BTreeMap<u16, SocketAddr>,
    running: BTreeMap<u16, Process>,
    _reservation: Reservation,
}

/// A server that exited on its own.
pub struct Exit {
    /// The server.
    pub id: u16,
    /// The exit code, or `None` after a signal.
    pub code: Option<i32>,
    /// The last line of the server's log.
    pub line: String,
}

/// The listening ports of a server.
#[derive(Clone, Copy)]
struct Ports {
    client: u16,
    quorum: u16,
    election: u16,
}

struct Process {
    child: Child,
    /// The server exits when this pipe closes, so it cannot outlive the test.
    _stdin: Option<ChildStdin>,
    paused: bool,
}

/// The role that a server reports.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// The server is the leader of this epoch.
    Leader(u32),
    /// The server serves clients in another role.
    Other,
}

impl Servers {
    /// Allocates ports and a directory for servers 1 to `count` without starting them.
    ///
    /// # Errors
    /// Fails if no ports are free or the directory cannot be created.
    pub fn new(options: &Options, count: u16, lines: &str) -> io::Result<Servers> {
        let Options { binary, zookeeper, folder, lines: more, .. } = options.clone();
        let _reservation = Reservation::new(3 * usize::from(count))?;
        let ports = _reservation.ports().chunks(3);
        let ports = ports.map(|own| Ports { client: own[0], quorum: own[1], election: own[2] });
        let ports = (1..).zip(ports).collect();
        fs::create_dir_all(&folder)?;

        let lines = format!("{lines}{more}");
        Ok(Servers {
            observers: Vec::new(),
            binary,
            zookeeper,
            folder,
            lines,
            ports,
            proxy_ports: BTreeMap::new(),
            remote_addresses: BTreeMap::new(),
            running: BTreeMap::new(),
            _reservation,
        })
    }

    /// Routes all server-to-server traffic through proxies that can be blocked.
    ///
    /// # Errors
    /// Fails if no ports are free.
    pub fn enable_proxies(&mut self) -> io::Result<Network> {
        let ids: Vec<u16> = self.ports.keys().copied().collect();
        let network = Network::new(&ids);
        for (from, to) in ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to))) {
            if from != to {
                let open =
                    |kind, port| network.open(from, to, kind, (Ipv4Addr::LOCALHOST, port).into());
                let Ports { client, quorum, election } = self.ports[&to];
                let quorum = open(Port::Quorum, quorum)?;
                let election = open(Port::Election, election)?;
                self.proxy_ports.insert((from, to), Ports { client, quorum, election });
            }
        }
        Ok(network)
    }

    /// Returns the client addresses of all servers.
    pub fn addresses(&self) -> Vec<SocketAddr> {
        self.ports.keys().map(|id| self.address(*id)).collect()
    }

    /// Returns the client address of server `id`.
    pub fn address(&self, id: u16) -> SocketAddr {
        let loopback = (Ipv4Addr::LOCALHOST, self.ports[&id].client).into();
        self.remote_addresses.get(&id).copied().unwrap_or(loopback)
    }

    /// Sets the client address of a server that has a host of its own.
    pub fn set_address(&mut self, id: u16, address: SocketAddr) {
        self.remote_addresses.insert(id, address);
    }

    /// Returns the directory that holds the server's `zoo.cfg`, data and log output.
    pub fn folder(&self, id: u16) -> PathBuf {
        self.folder.join(format!("server-{id}"))
    }

    /// Returns the ids of the running servers, including paused ones.
    pub fn running(&self) -> Vec<u16> {
        self.running.keys().copied().collect()
    }

    /// Returns true if server `id` runs Zablab rather than ZooKeeper.
    pub fn is_zablab(&self, id: u16) -> bool {
        !self.zookeeper.contains_key(&id)
    }

    /// Returns the process ids of the running Zablab servers.
    pub fn zablab_pids(&self) -> Vec<u32> {
        let zablab = self.running.iter().filter(|(id, _)| self.is_zablab(**id));
        zablab.map(|(_, process)| process.child.id()).collect()
    }

    /// Returns the ids of the servers that are running and not paused.
    pub fn healthy(&self) -> Vec<u16> {
        let healthy = self.running.iter().filter(|(_, process)| !process.paused);
        healthy.map(|(id, _)| *id).collect()
    }

    /// Writes the server's `myid` and a `zoo.cfg` that lists `members`, for use at its next start.
    ///
    /// # Errors
    /// Fails if the files cannot be written.
    pub fn configure(&self, id: u16, members: &[u16]) -> io::Result<()> {
        let members: Vec<(u16, u16)> = members.iter().map(|member| (*member, *member)).collect();
        self.configure_as(id, id, &members, "")
    }

    /// Like [`Servers::configure`], with any `myid` and further `lines`. Each member is the `N` of
    /// a `server.N` line and the server whose ports that line names.
    ///
    /// # Errors
    /// Fails if the files cannot be written.
    pub fn configure_as(
        &self,
        id: u16,
        myid: u16,
        members: &[(u16, u16)],
        lines: &str,
    ) -> io::Result<()> {
        let folder = self.folder(id);
        let data = folder.join("data");
        fs::create_dir_all(&data)?;
        fs::write(data.join("myid"), format!("{myid}\n"))?;

        let mut text = format!(
            "tickTime={}\ninitLimit={INIT_LIMIT}\nsyncLimit={SYNC_LIMIT}\ndataDir={}\n\
             clientPort={}\nclientPortAddress=127.0.0.1\n4lw.commands.whitelist=*\n\
             admin.enableServer=false\nmaxClientCnxns=0\n{}{lines}",
            TICK.as_millis(),
            data.display(),
            self.ports[&id].client,
            self.lines
        );
        for (sid, member) in members {
            let way = self.proxy_ports.get(&(id, *member)).unwrap_or(&self.ports[member]);
            let Ports { quorum, election, .. } = way;
            let role = if self.observers.contains(member) { ":observer" } else { "" };
            // Writing to a string cannot fail.
            let _ = writeln!(text, "server.{sid}=127.0.0.1:{quorum}:{election}{role}");
        }
        fs::write(folder.join("zoo.cfg"), text)
    }

    /// Starts a stopped server.
    ///
    /// # Errors
    /// Fails if the process cannot be spawned.
    pub fn start(&mut self, id: u16) -> io::Result<()> {
        self.spawn(id, self.command(id))
    }

    /// Like [`Servers::start`], through a `launcher` that `exec`s its further arguments.
    ///
    /// # Errors
    /// Fails if the process cannot be spawned.
    pub fn start_through(&mut self, id: u16, mut launcher: Command) -> io::Result<()> {
        let serve = self.command(id);
        launcher.arg(serve.get_program()).args(serve.get_args());
        self.spawn(id, launcher)
    }

    fn spawn(&mut self, id: u16, mut serve: Command) -> io::Result<()> {
        let folder = self.folder(id);
        let log = OpenOptions::new().create(true).append(true).open(folder.join("server.log"))?;
        serve.arg(folder.join("zoo.cfg"));
        serve.stdin(Stdio::piped()).stdout(log.try_clone()?).stderr(log);
        let mut child = serve.spawn()?;
        let process = Process { _stdin: child.stdin.take(), child, paused: false };
        self.running.insert(id, process);
        Ok(())
    }

    /// Returns the command of server `id`, without the path of its `zoo.cfg`.
    fn command(&self, id: u16) -> Command {
        if let Some(zookeeper) = self.zookeeper.get(&id) {
            return zookeeper.command();
        }
        let mut serve = Command::new(&self.binary);
        serve.args(["serve", "--exit-with-parent"]);
        serve
    }

    /// Kills a server with SIGKILL.
    pub fn kill(&mut self, id: u16) {
        let Some(mut process) = self.running.remove(&id) else { return };
        // The process may already have exited, which `take_exited` reports.
        let _ = process.child.kill();
        let _ = process.child.wait();
    }

    /// Stops a server with SIGTERM and waits for it to exit.
    pub fn stop(&mut self, id: u16) {
        if let Some(process) = self.running.get_mut(&id) {
            signal("TERM", process.child.id());
            let give_up = Instant::now() + SHUTDOWN_TIMEOUT;
            while matches!(process.child.try_wait(), Ok(None)) && Instant::now() < give_up {
                std::thread::sleep(Duration::from_millis(10));
            }
        }
        self.kill(id);
    }

    /// Pauses a server with SIGSTOP or resumes it with SIGCONT.
    pub fn pause(&mut self, id: u16, paused: bool) {
        if let Some(process) = self.running.get_mut(&id) {
            signal(if paused { "STOP" } else { "CONT" }, process.child.id());
            process.paused = paused;
        }
    }

    /// Empties the data directory of a stopped server. The directory itself is kept because it may
    /// be a mount point.
    ///
    /// # Errors
    /// Fails if the files cannot be removed.
    pub fn wipe(&self, id: u16) -> io::Result<()> {
        let Ok(entries) = fs::read_dir(self.folder(id).join("data")) else { return Ok(()) };
        for entry in entries {
            let path = entry?.path();
            if path.is_dir() { fs::remove_dir_all(path)? } else { fs::remove_file(path)? }
        }
        Ok(())
    }

    /// Replaces the disk of a stopped server: its logs, snapshots and epochs are gone. Without
    /// `autocreate`, the server knows that it has lost its data and does not vote.
    ///
    /// # Errors
    /// Fails if the server's files cannot be changed.
    pub fn replace_disk(&self, id: u16, autocreate: bool) -> io::Result<()> {
        self.wipe(id)?;
        fs::write(self.folder(id).join("data/myid"), format!("{id}\n"))?;
        let path = self.folder(id).join("zoo.cfg");
        let text = fs::read_to_string(&path)?.replace(NO_AUTOCREATE, "");
        fs::write(path, text + if autocreate { "" } else { NO_AUTOCREATE })
    }

    /// Returns true if the server responds on its client port.
    pub fn responds(&self, id: u16) -> bool {
        four_letter_word(self.address(id), "ruok").is_some_and(|answer| answer == "imok")
    }

    /// Returns the role of server `id`, or `None` if it is not serving.
    pub fn mode(&self, id: u16) -> Option<Mode> {
        mode(self.address(id), &self.folder(id))
    }

    /// Returns the response of server `id` to `srvr`.
    pub fn srvr(&self, id: u16) -> Option<String> {
        four_letter_word(self.address(id), "srvr")
    }

    /// Returns the last zxid of server `id` as `srvr` prints it, or `None` if it is not serving.
    pub fn zxid(&self, id: u16) -> Option<String> {
        self.srvr(id)?.lines().find_map(|line| line.strip_prefix("Zxid: ")).map(str::to_owned)
    }

    /// Removes the servers that exited on their own from the running set, and returns them.
    pub fn take_exited(&mut self) -> Vec<Exit> {
        let mut exits = Vec::new();
        for id in self.running() {
            let status = self.running.get_mut(&id).and_then(|it| it.child.try_wait().ok()?);
            let Some(status) = status else { continue };
            self.running.remove(&id);
            let log = fs::read_to_string(self.folder(id).join("server.log")).unwrap_or_default();
            let line = log.lines().last().unwrap_or_default().to_owned();
            exits.push(Exit { id, code: status.code(), line });
        }
        exits
    }

    /// Returns the ids and client addresses of the healthy servers.
    pub fn healthy_addresses(&self) -> Vec<(u16, SocketAddr)> {
        self.healthy().into_iter().map(|id| (id, self.address(id))).collect()
    }

    /// Returns the id of the current leader among the healthy servers, if any.
    pub fn leader(&self) -> Option<u16> {
        let leads = |id: &u16| matches!(self.mode(*id), Some(Mode::Leader(_)));
        self.healthy().into_iter().find(leads)
    }

    /// Waits until all running servers serve under one leader. Returns false on timeout.
    pub fn wait_until_all_serving(&self, limit: Duration) -> bool {
        let give_up = Instant::now() + limit;
        let is_whole = || {
            let mut leaders = 0;
            self.running.keys().all(|id| match self.mode(*id) {
                Some(Mode::Leader(_)) => {
                    leaders += 1;
                    true
                }
                Some(Mode::Other) => true,
                None => false,
            }) && leaders == 1
        };
        while Instant::now() < give_up {
            if is_whole() {
                return true;
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        false
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        for id in self.running() {
            // A paused server would not notice that its stdin was closed.
            self.kill(id);
        }
    }
}

/// Returns the role of the server at `address`, or `None` if it is not serving. A leader's epoch is
/// read from `folder`.
pub fn mode(address: SocketAddr, folder: &Path) -> Option<Mode> {
    let answer = four_letter_word(address, "srvr")?;
    let mode = answer.lines().find_map(|line| line.strip_prefix("Mode: "))?;
    if mode != "leader" {
        return Some(Mode::Other);
    }
    let epoch = fs::read_to_string(folder.join("data/version-2/currentEpoch")).ok()?;
    // Only the first line holds the epoch. The rest identifies its leader.
    Some(Mode::Leader(epoch.lines().next()?.trim().parse().ok()?))
}

/// Sends a four-letter word and returns the response.
fn four_letter_word(address: SocketAddr, word: &str) -> Option<String> {
    let mut stream = TcpStream::connect_timeout(&address, COMMAND_TIMEOUT).ok()?;
    stream.set_read_timeout(Some(COMMAND_TIMEOUT)).ok()?;
    stream.write_all(word.as_bytes()).ok()?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).ok()?;
    Some(answer)
}

/// Sends a signal through the shell, because the standard library supports only SIGKILL.
fn signal(name: &str, pid: u32) {
    let kill = format!("kill -{name} {pid}");
    // The process may already have exited.
    let _ = Command::new("/bin/sh").args(["-c", &kill]).stderr(Stdio::null()).status();
}
