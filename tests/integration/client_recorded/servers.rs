//! An in-process ensemble. Messages are delivered and writes are durable immediately, and time
//! advances only on request.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use zablab_core::config::ServerConfig;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::storage::Recovered;
use zablab_core::storage::snapshot::encode_snap_stream;
use zablab_core::tree::Database;
use zablab_core::types::{ConnId, MonoTime, Now, ServerId, WallMs};
use zablab_core::view::ServerView;

/// One end of a connection: the server id and its connection id.
type ConnEnd = (ServerId, ConnId);

/// The first id for accepted server-to-server connections. Client connections have lower ids.
const ACCEPTED: u64 = 1000;
/// The maximum number of timer ticks before the ensemble must be serving.
const TICKS_MAX: u32 = 10_000;

/// The servers and the frames that their clients have received.
#[derive(Default)]
pub struct Servers {
    nodes: BTreeMap<ServerId, Endpoint>,
    /// The server that listens on each port.
    ports: BTreeMap<u16, (ServerId, PortKind)>,
    /// Both directions of each connection between servers.
    links: BTreeMap<ConnEnd, ConnEnd>,
    open: BTreeSet<ConnEnd>,
    accepted: u64,
    sent: BTreeMap<ConnEnd, u64>,
    queue: VecDeque<(ServerId, Input)>,
    mono: MonoTime,
    /// The current wall-clock time.
    pub wall_time: WallMs,
    received: BTreeMap<ConnId, Vec<Bytes>>,
}

impl Servers {
    /// Starts a server from its recovered state.
    pub fn start(&mut self, config: ServerConfig, recovered: Recovered) {
        let me = config.membership.me;
        let seed = me.0.unsigned_abs();
        self.nodes.insert(me, Endpoint::new(config.membership, config.core, recovered, seed));
        self.handle_input(me, Input::Start);
    }

    /// Advances time until every server is serving, at least in read-only mode.
    pub fn run_until_serving(&mut self) {
        for _ in 0..TICKS_MAX {
            let serves = |view: ServerView| view.serving || view.read_only;
            if self.nodes.values().map(Process::view).all(serves) {
                return;
            }
            self.tick();
        }
        panic!("timed out waiting for the servers to start serving");
    }

    /// Advances time to the next timer and fires it.
    pub fn tick(&mut self) {
        let deadlines = self.nodes.values().filter_map(Process::deadline);
        let next = deadlines.min().expect("a timer is pending").max(self.mono);
        self.wall_time.0 += (next.as_ms() - self.mono.as_ms()).cast_signed();
        self.mono = next;
        let is_due = |node: &Endpoint| node.deadline().is_some_and(|at| at <= next);
        let due = self.nodes.iter().filter(|(_, node)| is_due(node)).map(|(me, _)| *me);
        for me in due.collect::<Vec<_>>() {
            self.handle_input(me, Input::Tick);
        }
    }

    /// Returns the database of the server with the highest zxid.
    pub fn database(&self) -> &Database {
        let databases = self.nodes.values().map(Endpoint::database);
        databases.max_by_key(|database| database.last_zxid).expect("a server")
    }

    /// Returns the id of the leader, if there is one.
    pub fn leader(&self) -> Option<ServerId> {
        self.nodes.values().find_map(Endpoint::leader)
    }

    /// Opens a client connection and sends its connect request.
    pub fn connect(&mut self, me: ServerId, conn: ConnId, frame: Bytes) {
        self.open.insert((me, conn));
        let remote = String::from("127.0.0.1:40000");
        self.handle_input(
            me,
            Input::ConnUp { conn, port: PortKind::Client, remote, subject: None },
        );
        self.send(me, conn, frame);
    }

    /// Delivers bytes from a client.
    pub fn send(&mut self, me: ServerId, conn: ConnId, chunk: Bytes) {
        self.handle_input(me, Input::Bytes { conn, chunk });
    }

    /// Returns all frames that a client has received, without length prefixes.
    pub fn received(&self, conn: ConnId) -> &[Bytes] {
        self.received.get(&conn).map_or(&[], Vec::as_slice)
    }

    /// Returns true if the client connection is open.
    pub fn is_open(&self, me: ServerId, conn: ConnId) -> bool {
        self.open.contains(&(me, conn))
    }

    /// Handles `input` and all inputs that result from it.
    fn handle_input(&mut self, me: ServerId, input: Input) {
        self.queue.push_back((me, input));
        while let Some((me, input)) = self.queue.pop_front() {
            if !self.should_deliver(me, &input) {
                continue;
            }
            let mut out = Output::new(false);
            let now = Now { mono: self.mono, wall: self.wall_time };
            self.nodes.get_mut(&me).expect("server is running").handle(now, input, &mut out);
            for effect in out.effects {
                self.run(me, effect);
            }
        }
    }

    /// Returns false for an input on a closed connection, which must be dropped.
    fn should_deliver(&mut self, me: ServerId, input: &Input) -> bool {
        match input {
            Input::ConnUp { conn, .. }
            | Input::Bytes { conn, .. }
            | Input::Drained { conn, .. } => self.open.contains(&(me, *conn)),
            Input::ConnDown { conn } => self.open.remove(&(me, *conn)),
            _ => true,
        }
    }

    fn run(&mut self, me: ServerId, effect: Effect) {
        match effect {
            Effect::Listen { port, addr } => {
                self.ports.insert(addr.port, (me, port));
            }
            Effect::Unlisten { port } => self.ports.retain(|_, at| *at != (me, port)),
            Effect::Connect { conn, port, addr } => self.dial((me, conn), port, addr.port),
            Effect::Disconnect { conn } => {
                self.open.remove(&(me, conn));
                if let Some((other, conn)) = self.links.remove(&(me, conn)) {
                    self.queue.push_back((other, Input::ConnDown { conn }));
                }
            }
            Effect::Send { conn, message } => self.deliver((me, conn), message.into_bytes()),
            Effect::SendSnapshot { conn, state } => {
                for piece in encode_snap_stream(&state) {
                    self.deliver((me, conn), piece);
                }
                self.queue.push_back((me, Input::SnapshotSent { conn, whole: true }));
            }
            Effect::Persist { ticket, .. } => {
                self.queue.push_back((me, Input::Persisted { through: ticket }));
            }
            Effect::Snapshot { state } => {
                self.queue.push_back((me, Input::SnapshotDone { zxid: state.last_zxid }));
            }
            // Backpressure does not affect the replies.
            Effect::PauseReads { .. } | Effect::ResumeReads { .. } | Effect::Known { .. } => {}
            Effect::Datagram { .. }
            | Effect::Reload { .. }
            | Effect::ReadLog { .. }
            | Effect::Command { .. }
            | Effect::Halt { .. } => panic!("unexpected effect {effect:?}"),
        }
    }

    fn dial(&mut self, from: ConnEnd, kind: PortKind, port: u16) {
        self.open.insert(from);
        let listener = self.ports.get(&port).filter(|(_, listens)| *listens == kind);
        let Some((other, _)) = listener.copied() else {
            return self.queue.push_back((from.0, Input::ConnDown { conn: from.1 }));
        };
        self.accepted += 1;
        let to = (other, ConnId(ACCEPTED + self.accepted));
        self.open.insert(to);
        self.links.extend([(from, to), (to, from)]);
        for ((me, conn), at) in [(from, port), (to, 40_000)] {
            let remote = format!("127.0.0.1:{at}");
            self.queue.push_back((me, Input::ConnUp { conn, port: kind, remote, subject: None }));
        }
    }

    fn deliver(&mut self, from: ConnEnd, chunk: Bytes) {
        let through = self.sent.entry(from).or_default();
        *through += chunk.len() as u64;
        self.queue.push_back((from.0, Input::Drained { conn: from.1, through: *through }));
        match self.links.get(&from) {
            Some((other, conn)) => {
                self.queue.push_back((*other, Input::Bytes { conn: *conn, chunk }));
            }
            None if from.1 < ConnId(ACCEPTED) => {
                self.received.entry(from.1).or_default().push(chunk.slice(4..));
            }
            None => {}
        }
    }
}
