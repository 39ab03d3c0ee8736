//! The servers of a run: real processes with folders of their own, which can be killed, paused and
//! started again with another list of servers.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs::{self, OpenOptions};
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::time::{Duration, Instant};

use crate::network::{Network, Port};
use crate::options::Options;
use crate::zookeeper::ZooKeeper;

/// `tickTime`: short, so that an election is soon over.
pub const TICK: Duration = Duration::from_millis(500);
/// `syncLimit`, in ticks.
pub const SYNC_LIMIT: u32 = 5;
/// `initLimit`, in ticks. A leader that can send but not receive is dropped after `syncLimit`, wins
/// the next election, and is dropped again after `initLimit`. The sum of both must stay well below
/// the longest outage that a run allows.
const INIT_LIMIT: u32 = 8;
/// Below the range from which systems take the ports of outgoing connections.
const PORTS: std::ops::Range<u16> = 12_000..30_000;
/// How long a running server may take to answer a word.
const WORD_FOR: Duration = Duration::from_millis(300);
/// How long a server that was asked to end may take.
const END_FOR: Duration = Duration::from_secs(10);
const NO_AUTOCREATE: &str = "db.autocreate=false\n";

/// All servers that a run may have, by number.
pub struct Servers {
    binary: PathBuf,
    zookeeper: BTreeMap<u16, ZooKeeper>,
    folder: PathBuf,
    /// Lines that every `zoo.cfg` has.
    lines: String,
    ports: BTreeMap<u16, Ports>,
    /// Where a server finds another one, if there are proxies between them.
    ways: BTreeMap<(u16, u16), Ports>,
    running: BTreeMap<u16, Process>,
}

/// Where a server listens.
#[derive(Clone, Copy)]
struct Ports {
    client: u16,
    quorum: u16,
    election: u16,
}

struct Process {
    child: Child,
    /// The server ends when this is closed, however the run ends.
    _stdin: Option<ChildStdin>,
    paused: bool,
}

/// What a server says that it is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// It leads, in this epoch.
    Leader(u32),
    /// Some other role in which it serves clients.
    Other,
}

impl Servers {
    /// Servers with the numbers from 1 to `count`, none of which runs, in a new folder.
    ///
    /// # Errors
    /// There are no free ports, or the folder cannot be made.
    pub fn new(options: &Options, count: u16, lines: &str) -> io::Result<Servers> {
        let Options { binary, zookeeper, folder, lines: more, .. } = options.clone();
        // Far from those of another run that began at the same moment.
        let first = usize::from((std::process::id() as u16).wrapping_mul(101) % 12_000);
        let mut free = PORTS.skip(first).filter(|port| {
            // Taken now, it is free again at once: nobody connects to it.
            TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok()
        });
        let mut ports = BTreeMap::new();
        for id in 1..=count {
            let mut next = || free.next().ok_or_else(|| io::Error::other("no free ports"));
            let own = Ports { client: next()?, quorum: next()?, election: next()? };
            ports.insert(id, own);
        }
        fs::create_dir_all(&folder)?;
        let (ways, running) = (BTreeMap::new(), BTreeMap::new());
        let lines = format!("{lines}{more}");
        Ok(Servers { binary, zookeeper, folder, lines, ports, ways, running })
    }

    /// Puts a network between them, whose ways can be stopped.
    ///
    /// # Errors
    /// There are no free ports.
    pub fn connect(&mut self) -> io::Result<Network> {
        let ids: Vec<u16> = self.ports.keys().copied().collect();
        let network = Network::new(&ids);
        for (from, to) in ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to))) {
            if from != to {
                let open =
                    |kind, port| network.open(from, to, kind, (Ipv4Addr::LOCALHOST, port).into());
                let Ports { client, quorum, election } = self.ports[&to];
                let quorum = open(Port::Quorum, quorum)?;
                let election = open(Port::Election, election)?;
                self.ways.insert((from, to), Ports { client, quorum, election });
            }
        }
        Ok(network)
    }

    /// Where clients find each of them.
    pub fn addresses(&self) -> Vec<SocketAddr> {
        self.ports.values().map(|ports| (Ipv4Addr::LOCALHOST, ports.client).into()).collect()
    }

    /// Where clients find this one.
    pub fn address(&self, id: u16) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.ports[&id].client).into()
    }

    /// The folder with its `zoo.cfg`, its data and its log.
    pub fn folder(&self, id: u16) -> PathBuf {
        self.folder.join(format!("server-{id}"))
    }

    /// Those that run, paused or not.
    pub fn running(&self) -> Vec<u16> {
        self.running.keys().copied().collect()
    }

    /// Whether this server runs Zablab rather than ZooKeeper.
    pub fn is_zablab(&self, id: u16) -> bool {
        !self.zookeeper.contains_key(&id)
    }

    /// The process ids of the running Zablab servers.
    pub fn zablab_pids(&self) -> Vec<u32> {
        let zablab = self.running.iter().filter(|(id, _)| self.is_zablab(**id));
        zablab.map(|(_, process)| process.child.id()).collect()
    }

    /// Those that run and are not paused.
    pub fn healthy(&self) -> Vec<u16> {
        let healthy = self.running.iter().filter(|(_, process)| !process.paused);
        healthy.map(|(id, _)| *id).collect()
    }

    /// Lets a server know these as the ensemble from its next start on.
    ///
    /// # Errors
    /// Its folder takes no files.
    pub fn configure(&self, id: u16, members: &[u16]) -> io::Result<()> {
        let folder = self.folder(id);
        let data = folder.join("data");
        fs::create_dir_all(&data)?;
        fs::write(data.join("myid"), format!("{id}\n"))?;
        let mut text = format!(
            "tickTime={}\ninitLimit={INIT_LIMIT}\nsyncLimit={SYNC_LIMIT}\ndataDir={}\n\
             clientPort={}\nclientPortAddress=127.0.0.1\n4lw.commands.whitelist=*\n\
             admin.enableServer=false\nmaxClientCnxns=0\n{}",
            TICK.as_millis(),
            data.display(),
            self.ports[&id].client,
            self.lines
        );
        for member in members {
            let way = self.ways.get(&(id, *member)).unwrap_or(&self.ports[member]);
            let Ports { quorum, election, .. } = way;
            // Writing to a string cannot fail.
            let _ = writeln!(text, "server.{member}=127.0.0.1:{quorum}:{election}");
        }
        fs::write(folder.join("zoo.cfg"), text)
    }

    /// Starts a server that does not run.
    ///
    /// # Errors
    /// The program cannot be started.
    pub fn start(&mut self, id: u16) -> io::Result<()> {
        let folder = self.folder(id);
        let log = OpenOptions::new().create(true).append(true).open(folder.join("server.log"))?;
        let mut serve = self.zookeeper.get(&id).map_or_else(|| self.zablab(), ZooKeeper::command);
        serve.arg(folder.join("zoo.cfg"));
        serve.stdin(Stdio::piped()).stdout(log.try_clone()?).stderr(log);
        let mut child = serve.spawn()?;
        let process = Process { _stdin: child.stdin.take(), child, paused: false };
        self.running.insert(id, process);
        Ok(())
    }

    fn zablab(&self) -> Command {
        let mut serve = Command::new(&self.binary);
        serve.args(["serve", "--exit-with-parent"]);
        serve
    }

    /// `kill -9`.
    pub fn kill(&mut self, id: u16) {
        let Some(mut process) = self.running.remove(&id) else { return };
        // It may have ended by itself, which `ended` tells.
        let _ = process.child.kill();
        let _ = process.child.wait();
    }

    /// Asks a server to end, and waits for it.
    pub fn stop(&mut self, id: u16) {
        if let Some(process) = self.running.get_mut(&id) {
            signal("TERM", process.child.id());
            let give_up = Instant::now() + END_FOR;
            while matches!(process.child.try_wait(), Ok(None)) && Instant::now() < give_up {
                std::thread::sleep(Duration::from_millis(10));
            }
        }
        self.kill(id);
    }

    /// Lets a process stand still, or go on.
    pub fn pause(&mut self, id: u16, paused: bool) {
        if let Some(process) = self.running.get_mut(&id) {
            signal(if paused { "STOP" } else { "CONT" }, process.child.id());
            process.paused = paused;
        }
    }

    /// Removes all that a server has, which does not run; its folder may be a disk of its own.
    ///
    /// # Errors
    /// Its files cannot be removed.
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
    /// Its files cannot be changed.
    pub fn replace_disk(&self, id: u16, autocreate: bool) -> io::Result<()> {
        fs::remove_dir_all(self.folder(id).join("data/version-2"))?;
        let path = self.folder(id).join("zoo.cfg");
        let text = fs::read_to_string(&path)?.replace(NO_AUTOCREATE, "");
        fs::write(path, text + if autocreate { "" } else { NO_AUTOCREATE })
    }

    /// Whether the process has started up far enough to answer on its client port.
    pub fn responds(&self, id: u16) -> bool {
        word(self.address(id), "ruok").is_some_and(|answer| answer == "imok")
    }

    /// The role of this server; `None` while it does not serve.
    pub fn mode(&self, id: u16) -> Option<Mode> {
        mode(self.address(id), &self.folder(id))
    }

    /// Those that ended by themselves, with the last line of each; they do not count as running
    /// any more.
    pub fn ended(&mut self) -> Vec<(u16, String)> {
        let is_over = |process: &mut Process| matches!(process.child.try_wait(), Ok(Some(_)));
        let ids =
            self.running.iter_mut().filter_map(|(id, process)| is_over(process).then_some(*id));
        let ids: Vec<u16> = ids.collect();
        let mut ended = Vec::new();
        for id in ids {
            self.running.remove(&id);
            let log = fs::read_to_string(self.folder(id).join("server.log")).unwrap_or_default();
            ended.push((id, log.lines().last().unwrap_or_default().to_owned()));
        }
        ended
    }

    /// Numbers and addresses of the healthy ones.
    pub fn healthy_addresses(&self) -> Vec<(u16, SocketAddr)> {
        self.healthy().into_iter().map(|id| (id, self.address(id))).collect()
    }

    /// The healthy server that leads, if there is one at the moment.
    pub fn leader(&self) -> Option<u16> {
        let leads = |id: &u16| matches!(self.mode(*id), Some(Mode::Leader(_)));
        self.healthy().into_iter().find(leads)
    }

    /// Waits until all that run serve, under one leader. False if that does not come in time.
    pub fn wait_until_whole(&self, limit: Duration) -> bool {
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
            // What stands still does not notice that its input is closed.
            self.kill(id);
        }
    }
}

/// The role of the server that listens there and has this folder; `None` while it does not serve.
pub fn mode(address: SocketAddr, folder: &Path) -> Option<Mode> {
    let answer = word(address, "srvr")?;
    let mode = answer.lines().find_map(|line| line.strip_prefix("Mode: "))?;
    if mode != "leader" {
        return Some(Mode::Other);
    }
    let epoch = fs::read_to_string(folder.join("data/version-2/currentEpoch")).ok()?;
    // Behind its first line is by whom it was led.
    Some(Mode::Leader(epoch.lines().next()?.trim().parse().ok()?))
}

/// The answer to a four-letter word.
fn word(address: SocketAddr, word: &str) -> Option<String> {
    let mut stream = TcpStream::connect_timeout(&address, WORD_FOR).ok()?;
    stream.set_read_timeout(Some(WORD_FOR)).ok()?;
    stream.write_all(word.as_bytes()).ok()?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).ok()?;
    Some(answer)
}

/// The standard library signals only children, and those only with KILL.
fn signal(name: &str, pid: u32) {
    let kill = format!("kill -{name} {pid}");
    // The process may have ended by itself.
    let _ = Command::new("/bin/sh").args(["-c", &kill]).stderr(Stdio::null()).status();
}
