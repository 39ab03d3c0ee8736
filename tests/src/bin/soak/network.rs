//! The ways between servers: each goes through a proxy of its own, which can stop.
//!
//! As in a real partition nothing is closed: what is sent on a way that has stopped waits, and
//! comes late or never.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, mpsc};
use std::time::{Duration, Instant};

use bytes::Bytes;
use zablab_core::config::HostPort;
use zablab_core::wire::election::InitialMessage;
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{PacketKind, QuorumPacket};

use crate::client::is_timeout;
use crate::report::locked;

/// How long a proxy waits for a server of this machine.
const CONNECT_FOR: Duration = Duration::from_secs(1);
/// A leader opens its quorum port only after the election, and a learner retries a refused
/// connection 5 times, 100 ms apart. A proxy cannot refuse, so it retries for the learner.
const QUORUM_RETRIES: (u32, Duration) = (25, Duration::from_millis(20));
/// How often a pump looks whether its connection is still wanted.
const READ_FOR: Duration = Duration::from_secs(1);

/// All ways, by where they come from and where they go.
#[derive(Clone, Default)]
pub struct Network {
    ways: Arc<BTreeMap<(u16, u16), Arc<Way>>>,
    /// The proxy port through which the first server reaches the second one's election port.
    election_ports: Arc<Mutex<BTreeMap<(u16, u16), u16>>>,
    closed: Arc<Mutex<Vec<ClosedLink>>>,
}

/// The two ports between servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Port {
    /// Learners connect to the leader.
    Quorum,
    /// Servers exchange votes.
    Election,
}

/// A follower's connection that closed after the leader had answered with LEADERINFO.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClosedLink {
    /// The server that connected.
    pub learner: u16,
    /// The server that accepted.
    pub leader: u16,
    /// The epoch in LEADERINFO.
    pub epoch: u32,
    /// When the learner connected.
    pub opened: Instant,
    /// When the proxy passed the close on.
    pub closed: Instant,
}

/// What passes in one direction between two servers.
#[derive(Default)]
struct Way {
    stopped: Mutex<bool>,
    goes_on: Condvar,
    /// Counts resets: connections that are older than the last one end.
    resets: AtomicU64,
}

impl Network {
    /// Between all these servers.
    pub fn new(servers: &[u16]) -> Network {
        let pairs = servers.iter().flat_map(|from| servers.iter().map(move |to| (*from, *to)));
        let ways = pairs.filter(|(from, to)| from != to).map(|way| (way, Arc::default()));
        Network { ways: Arc::new(ways.collect()), ..Network::default() }
    }

    /// Opens a port where `from` finds what listens for it at `to`, another server's address.
    ///
    /// # Errors
    /// There is no free port.
    pub fn open(&self, from: u16, to: u16, kind: Port, address: SocketAddr) -> io::Result<u16> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let port = listener.local_addr()?.port();
        if kind == Port::Election {
            locked(&self.election_ports).insert((from, to), port);
        }
        let network = self.clone();
        // It ends with the program, as the servers do.
        std::thread::spawn(move || {
            for source in listener.incoming().flatten() {
                let network = network.clone();
                std::thread::spawn(move || network.relay(source, (from, to), kind, address));
            }
        });
        Ok(port)
    }

    /// The learner connections that have closed since the last call.
    pub fn take_closed(&self) -> Vec<ClosedLink> {
        std::mem::take(&mut locked(&self.closed))
    }

    /// Relays an accepted connection to `address` until either side closes it.
    fn relay(&self, source: TcpStream, (from, to): (u16, u16), kind: Port, address: SocketAddr) {
        let opened = Instant::now();
        let (there, back) = (Arc::clone(&self.ways[&(from, to)]), &self.ways[&(to, from)]);
        let resets = [&there, back].map(|way| way.resets.load(Ordering::SeqCst));
        // The TCP handshake needs both directions.
        if !there.pass(resets[0]) || !back.pass(resets[1]) {
            return;
        }
        let Some(target) = connect(address, kind) else { return };
        let (Ok(reader), Ok(writer)) = (source.try_clone(), target.try_clone()) else { return };
        let return_port = locked(&self.election_ports)[&(to, from)];
        let (hello_sender, hello) = mpsc::channel();
        std::thread::spawn(move || {
            pump(reader, writer, &there, resets[0], |first| match kind {
                Port::Election => with_return_port(first, return_port),
                Port::Quorum => {
                    let _ = hello_sender.send(epoch_in(&first, PacketKind::FollowerInfo));
                    first
                }
            });
        });
        let mut epoch = None;
        pump(target, source, back, resets[1], |first| {
            epoch = epoch_in(&first, PacketKind::LeaderInfo);
            first
        });
        // A wiped Zablab server first synchronizes as an observer, and then reconnects on purpose.
        if let (Ok(Some(_)), Some(epoch)) = (hello.try_recv(), epoch) {
            let closed = Instant::now();
            let link = ClosedLink { learner: from, leader: to, epoch, opened, closed };
            locked(&self.closed).push(link);
        }
    }

    /// Stops all ways to a server, those from it, or both; what is not stopped goes on.
    pub fn isolate(&self, id: u16, (to_it, from_it): (bool, bool)) {
        for ((from, to), way) in self.ways.iter() {
            if *to == id || *from == id {
                *locked(&way.stopped) = if *to == id { to_it } else { from_it };
                way.goes_on.notify_all();
            }
        }
    }

    /// Ends all connections that this server has, with what is under way on them.
    pub fn reset(&self, id: u16) {
        for ((from, to), way) in self.ways.iter() {
            if [from, to].contains(&&id) {
                way.resets.fetch_add(1, Ordering::SeqCst);
                way.goes_on.notify_all();
            }
        }
    }
}

impl Way {
    /// Waits until something may pass; false if its connection was reset meanwhile.
    fn pass(&self, resets: u64) -> bool {
        let mut stopped = locked(&self.stopped);
        while *stopped && self.resets.load(Ordering::SeqCst) == resets {
            let waited = self.goes_on.wait_timeout(stopped, READ_FOR);
            stopped = waited.unwrap_or_else(std::sync::PoisonError::into_inner).0;
        }
        self.resets.load(Ordering::SeqCst) == resets
    }
}

fn connect(address: SocketAddr, kind: Port) -> Option<TcpStream> {
    let (retries, pause) = QUORUM_RETRIES;
    for _ in 0..retries {
        match TcpStream::connect_timeout(&address, CONNECT_FOR) {
            Err(_) if kind == Port::Quorum => std::thread::sleep(pause),
            result => return result.ok(),
        }
    }
    None
}

/// Replaces the sender's address in the first message on an election port. ZooKeeper connects back
/// to that address, which would bypass the proxies. Other bytes, such as TLS, pass unchanged.
fn with_return_port(first: Bytes, port: u16) -> Bytes {
    let mut buffer = FrameBuffer::default();
    buffer.push(first.clone());
    let Ok(Some(InitialMessage::V1 { sid, address })) = InitialMessage::decode(&mut buffer) else {
        return first;
    };
    let message = InitialMessage::V1 { sid, address: HostPort { port, ..address } };
    [&message.encode()[..], buffer.peek()].concat().into()
}

/// The epoch in the packet that these bytes start with, if it is of this `kind`.
fn epoch_in(first: &Bytes, kind: PacketKind) -> Option<u32> {
    let mut buffer = FrameBuffer::default();
    buffer.push(first.clone());
    let packet = QuorumPacket::decode(&mut buffer).ok()??;
    (packet.kind == kind).then(|| packet.zxid.epoch().0)
}

/// Carries bytes one way until either end closes, or the connection is reset. The first chunk
/// passes through `on_first`.
fn pump(
    mut from: TcpStream,
    mut to: TcpStream,
    way: &Way,
    resets: u64,
    on_first: impl FnOnce(Bytes) -> Bytes,
) {
    let mut on_first = Some(on_first);
    let mut buffer = vec![0; 64 * 1024];
    let _ = to.set_nodelay(true);
    let _ = from.set_read_timeout(Some(READ_FOR));
    loop {
        let len = match from.read(&mut buffer) {
            Ok(len) if len > 0 => len,
            Err(error) if is_timeout(error.kind()) => 0,
            // Also that somebody closes is told only when the way goes on.
            Ok(_) | Err(_) => {
                way.pass(resets);
                break;
            }
        };
        let chunk = &buffer[..len];
        let first = on_first.take_if(|_| len > 0).map(|edit| edit(Bytes::copy_from_slice(chunk)));
        if !way.pass(resets) || to.write_all(first.as_deref().unwrap_or(chunk)).is_err() {
            break;
        }
    }
    // Whoever still reads or writes here is woken by that.
    let _ = from.shutdown(Shutdown::Both);
    let _ = to.shutdown(Shutdown::Both);
}
