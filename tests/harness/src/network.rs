//! TCP proxies between the servers, used to simulate network partitions.
//!
//! As in a real partition, no connection is closed. Data sent over a blocked link is delivered late
//! or never. A one-way firewall rule blocks both directions, except for one flight of data on each
//! connection in the direction that it allows.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, mpsc};
use std::time::{Duration, Instant};

use bytes::Bytes;
use zablab_core::config::HostPort;
use zablab_core::types::Zxid;
use zablab_core::wire::election::InitialMessage;
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{PacketKind, QuorumPacket};

use crate::fault::Direction;
use crate::raw_session::is_timeout;
use crate::wait::lock_ignoring_poison;

/// The timeout for a proxy's connection to a local server.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);
/// A leader opens its quorum port only after the election, and a learner retries a refused
/// connection 5 times, 100 ms apart. A proxy cannot refuse, so it retries for the learner.
const QUORUM_RETRIES: (u32, Duration) = (25, Duration::from_millis(20));
/// How often a forwarding thread checks whether its connection was reset.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How long TCP sends new data without an acknowledgment. After this retransmission timeout, which
/// is Linux's minimum, it only repeats its oldest segment.
const FLIGHT_DURATION: Duration = Duration::from_millis(200);

/// All links between servers, keyed by (source id, destination id).
#[derive(Clone, Default)]
pub struct Network {
    links: Arc<BTreeMap<(u16, u16), Arc<Link>>>,
    /// The proxy port through which the first server reaches the second one's election port.
    election_ports: Arc<Mutex<BTreeMap<(u16, u16), u16>>>,
    closed: Arc<Mutex<Vec<ClosedLink>>>,
    /// The synchronizations on the open connections, by the time at which each was accepted.
    syncs: Arc<Mutex<BTreeMap<(Instant, u16), LearnerSync>>>,
    /// The ports of all proxies.
    ports: Arc<Mutex<Vec<u16>>>,
    is_closed: Arc<AtomicBool>,
    /// How long DIFF, TRUNC and SNAP are delayed.
    sync_delay: Arc<Mutex<Duration>>,
}

/// How a leader has synchronized a learner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LearnerSync {
    /// The server that connected.
    pub learner: u16,
    /// The server that accepted.
    pub leader: u16,
    /// The packet after LEADERINFO, which is DIFF, TRUNC or SNAP, and its zxid.
    pub packet: (PacketKind, Zxid),
}

/// The kind of server-to-server port.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Port {
    /// The port on which learners connect to the leader.
    Quorum,
    /// The port on which servers exchange votes.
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
    /// When the proxy forwarded the close.
    pub closed: Instant,
}

/// The state of the link in one direction between two servers.
#[derive(Default)]
struct Link {
    blocked: Mutex<bool>,
    unblocked: Condvar,
    /// The number of resets. Connections opened before the latest reset are closed.
    resets: AtomicU64,
    /// When a firewall rule began to drop the acknowledgments of this link's data, if one does.
    unacknowledged_since: Mutex<Option<Instant>>,
}

impl Network {
    /// Creates links between all pairs of `servers`.
    pub(crate) fn new(servers: &[u16]) -> Network {
        let pairs = servers.iter().flat_map(|from| servers.iter().map(move |to| (*from, *to)));
        let links = pairs.filter(|(from, to)| from != to).map(|way| (way, Arc::default()));
        Network { links: Arc::new(links.collect()), ..Network::default() }
    }

    /// Starts a proxy through which server `from` reaches `address` on server `to`, and returns its
    /// port.
    ///
    /// # Errors
    /// Fails if no port is free.
    pub(crate) fn open(
        &self,
        from: u16,
        to: u16,
        kind: Port,
        address: SocketAddr,
    ) -> io::Result<u16> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let port = listener.local_addr()?.port();
        if kind == Port::Election {
            lock_ignoring_poison(&self.election_ports).insert((from, to), port);
        }
        lock_ignoring_poison(&self.ports).push(port);

        let network = self.clone();
        std::thread::spawn(move || {
            for source in listener.incoming().flatten() {
                if network.is_closed.load(Ordering::SeqCst) {
                    return;
                }
                let network = network.clone();
                std::thread::spawn(move || network.relay(source, (from, to), kind, address));
            }
        });
        Ok(port)
    }

    /// Delays the start of every synchronization by `delay`.
    pub fn delay_syncs(&self, delay: Duration) {
        *lock_ignoring_poison(&self.sync_delay) = delay;
    }

    /// Ends all proxies and their connections.
    pub(crate) fn close(&self) {
        self.is_closed.store(true, Ordering::SeqCst);
        self.links.keys().for_each(|(from, _)| self.reset(&[*from]));
        for port in lock_ignoring_poison(&self.ports).drain(..) {
            // A connection wakes the proxy's thread.
            let _ = TcpStream::connect((Ipv4Addr::LOCALHOST, port));
        }
    }

    /// Returns the synchronizations of the learners that are still connected, oldest first.
    pub fn syncs(&self) -> Vec<LearnerSync> {
        lock_ignoring_poison(&self.syncs).values().copied().collect()
    }

    /// Returns the learner connections that have closed since the last call.
    pub fn take_closed(&self) -> Vec<ClosedLink> {
        std::mem::take(&mut lock_ignoring_poison(&self.closed))
    }

    /// Relays an accepted connection to `address` until either side closes it.
    fn relay(&self, source: TcpStream, (from, to): (u16, u16), kind: Port, address: SocketAddr) {
        let opened = Instant::now();
        let there = Arc::clone(&self.links[&(from, to)]);
        let back = &self.links[&(to, from)];
        let resets = [&there, back].map(|way| way.resets.load(Ordering::SeqCst));
        // The TCP handshake needs both directions.
        if !there.wait_until_unblocked(resets[0]) || !back.wait_until_unblocked(resets[1]) {
            return;
        }

        let Some(target) = connect(address, kind) else { return };
        let (Ok(reader), Ok(writer)) = (source.try_clone(), target.try_clone()) else { return };

        let return_port = lock_ignoring_poison(&self.election_ports)[&(to, from)];
        let (hello_sender, hello) = mpsc::channel();
        std::thread::spawn(move || {
            pump(reader, writer, &there, resets[0], |index, chunk| match (index, kind) {
                (0, Port::Election) => with_return_port(chunk, return_port),
                (0, Port::Quorum) => {
                    let _ = hello_sender.send(epoch_in(&chunk, PacketKind::FollowerInfo));
                    chunk
                }
                _ => chunk,
            });
        });

        let mut epoch = None;
        pump(target, source, back, resets[1], |index, chunk| {
            // The leader waits for ACKEPOCH after LEADERINFO, so its next packet starts a chunk.
            if index == 0 {
                epoch = epoch_in(&chunk, PacketKind::LeaderInfo);
            } else if let (1, Some(_), Some(packet)) = (index, epoch, first_packet(&chunk)) {
                let sync = LearnerSync { learner: from, leader: to, packet };
                lock_ignoring_poison(&self.syncs).insert((opened, from), sync);
                let delay = *lock_ignoring_poison(&self.sync_delay);
                std::thread::sleep(delay);
            }
            chunk
        });

        lock_ignoring_poison(&self.syncs).remove(&(opened, from));
        // A wiped Zablab server first synchronizes as an observer, and then reconnects on purpose.
        if let (Ok(Some(_)), Some(epoch)) = (hello.try_recv(), epoch) {
            let closed = Instant::now();
            let link = ClosedLink { learner: from, leader: to, epoch, opened, closed };
            lock_ignoring_poison(&self.closed).push(link);
        }
    }

    /// Blocks the links of the servers `ids` in `directions`, and unblocks their other links.
    pub(crate) fn block(&self, ids: &[u16], directions: &[Direction]) {
        for ((from, to), way) in self.links.iter() {
            if !ids.contains(from) && !ids.contains(to) {
                continue;
            }
            let blocks_sender = ids.contains(from) && directions.contains(&Direction::Outgoing);
            let blocks_receiver = ids.contains(to) && directions.contains(&Direction::Incoming);
            *lock_ignoring_poison(&way.blocked) = blocks_sender || blocks_receiver;
            *lock_ignoring_poison(&way.unacknowledged_since) = None;
            way.unblocked.notify_all();
        }
    }

    /// Drops all packets of the servers `ids` in `direction`, including TCP's acknowledgments of
    /// the data that flows the other way.
    pub(crate) fn drop_packets(&self, ids: &[u16], direction: Direction) {
        self.block(ids, &[Direction::Incoming, Direction::Outgoing]);
        for ((from, to), way) in self.links.iter() {
            let is_allowed = match direction {
                Direction::Incoming => ids.contains(from) && !ids.contains(to),
                Direction::Outgoing => ids.contains(to) && !ids.contains(from),
            };
            if is_allowed {
                *lock_ignoring_poison(&way.unacknowledged_since) = Some(Instant::now());
            }
        }
    }

    /// Blocks the links between `side` and the other servers, and unblocks all others.
    pub(crate) fn partition(&self, side: &[u16]) {
        // All links change together, so that no message finds a part of the partition.
        let mut links: Vec<_> = self
            .links
            .iter()
            .map(|(ends, way)| (ends, way, lock_ignoring_poison(&way.blocked)))
            .collect();
        for ((from, to), way, blocked) in &mut links {
            **blocked = side.contains(from) != side.contains(to);
            *lock_ignoring_poison(&way.unacknowledged_since) = None;
            way.unblocked.notify_all();
        }
    }

    /// Closes all connections of the servers `ids` and drops their in-flight data.
    pub(crate) fn reset(&self, ids: &[u16]) {
        for ((from, to), way) in self.links.iter() {
            if ids.contains(from) || ids.contains(to) {
                way.resets.fetch_add(1, Ordering::SeqCst);
                way.unblocked.notify_all();
            }
        }
    }
}

impl Link {
    /// Returns true if data that a connection sends now belongs to its first flight under a
    /// firewall rule. `flight_began` is when that connection's latest such flight began.
    fn is_first_flight(&self, flight_began: &mut Option<Instant>) -> bool {
        let Some(since) = *lock_ignoring_poison(&self.unacknowledged_since) else { return false };
        flight_began.take_if(|began| *began < since);
        flight_began.get_or_insert_with(Instant::now).elapsed() < FLIGHT_DURATION
    }

    /// Waits until the link is unblocked. Returns false if the connection was reset in the
    /// meantime.
    fn wait_until_unblocked(&self, resets: u64) -> bool {
        let mut blocked = lock_ignoring_poison(&self.blocked);
        while *blocked && self.resets.load(Ordering::SeqCst) == resets {
            let waited = self.unblocked.wait_timeout(blocked, POLL_INTERVAL);
            blocked = waited.unwrap_or_else(std::sync::PoisonError::into_inner).0;
        }
        self.resets.load(Ordering::SeqCst) == resets
    }
}

fn connect(address: SocketAddr, kind: Port) -> Option<TcpStream> {
    let (retries, pause) = QUORUM_RETRIES;
    for _ in 0..retries {
        match TcpStream::connect_timeout(&address, CONNECT_TIMEOUT) {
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

/// Returns the epoch in the first packet of `first`, if that packet has the given `kind`.
fn epoch_in(first: &Bytes, kind: PacketKind) -> Option<u32> {
    first_packet(first).filter(|packet| packet.0 == kind).map(|(_, zxid)| zxid.epoch().0)
}

/// Returns the type and zxid of the packet at the start of `chunk`.
fn first_packet(chunk: &Bytes) -> Option<(PacketKind, Zxid)> {
    let mut buffer = FrameBuffer::default();
    buffer.push(chunk.clone());
    let packet = QuorumPacket::decode(&mut buffer).ok()??;
    Some((packet.kind, packet.zxid))
}

/// Forwards bytes in one direction until either end closes or the connection is reset. The first
/// two chunks pass through `edit`, with their index.
fn pump(
    mut from: TcpStream,
    mut to: TcpStream,
    way: &Link,
    resets: u64,
    mut edit: impl FnMut(u8, Bytes) -> Bytes,
) {
    let mut indices = 0..2;
    let mut flight_began = None;
    let mut buffer = vec![0; 64 * 1024];
    let _ = to.set_nodelay(true);
    let _ = from.set_read_timeout(Some(POLL_INTERVAL));

    loop {
        let len = match from.read(&mut buffer) {
            Ok(len) if len > 0 => len,
            Err(error) if is_timeout(error.kind()) => {
                if way.resets.load(Ordering::SeqCst) != resets {
                    break;
                }
                continue;
            }
            // A close is also forwarded only after the link is unblocked.
            Ok(_) | Err(_) => {
                way.wait_until_unblocked(resets);
                break;
            }
        };

        let chunk = &buffer[..len];
        let edited = indices.next().map(|index| edit(index, Bytes::copy_from_slice(chunk)));
        let may_pass = way.is_first_flight(&mut flight_began) || way.wait_until_unblocked(resets);
        if !may_pass || to.write_all(edited.as_deref().unwrap_or(chunk)).is_err() {
            break;
        }
    }

    // Shutting down the sockets wakes the thread for the other direction.
    let _ = from.shutdown(Shutdown::Both);
    let _ = to.shutdown(Shutdown::Both);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ports::loopback;
    use crate::wait::STARTUP_TIMEOUT;

    fn receive(stream: &mut TcpStream, limit: Duration) -> Option<u8> {
        let mut byte = [0];
        stream.set_read_timeout(Some(limit)).expect("the socket is open");
        stream.read_exact(&mut byte).ok().map(|()| byte[0])
    }

    #[test]
    fn a_firewall_rule_stalls_the_other_direction_after_one_flight() -> io::Result<()> {
        let listener = TcpListener::bind(loopback(0))?;
        let network = Network::new(&[1, 2]);
        let port = network.open(1, 2, Port::Quorum, listener.local_addr()?)?;
        network.open(2, 1, Port::Election, listener.local_addr()?)?;
        let mut first = TcpStream::connect(loopback(port))?;
        let (mut second, _) = listener.accept()?;

        network.drop_packets(&[2], Direction::Outgoing);
        second.write_all(b"x")?;
        first.write_all(b"a")?;
        assert_eq!(receive(&mut second, STARTUP_TIMEOUT), Some(b'a'));
        assert_eq!(receive(&mut first, 2 * FLIGHT_DURATION), None);
        first.write_all(b"b")?;
        assert_eq!(receive(&mut second, FLIGHT_DURATION), None);

        network.block(&[2], &[]);
        assert_eq!(receive(&mut second, STARTUP_TIMEOUT), Some(b'b'));
        assert_eq!(receive(&mut first, STARTUP_TIMEOUT), Some(b'x'));
        network.close();
        Ok(())
    }
}
