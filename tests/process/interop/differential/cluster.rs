//! A reconfigurable ensemble of Zablab or ZooKeeper servers, with clients connected to server 1.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::net::Shutdown;
use std::time::Duration;

use zablab_core::types::Zxid;
use zablab_core::wire::client::{Request, Response, WatcherEvent};
use zablab_harness::{
    Ensemble, Periodic, Ports, RawSession, Reply, STARTUP_TIMEOUT, Session, Timeouts, wait_for,
};
use zablab_tests::workload::driver::ServerMessage;

use super::heartbeat;
use super::sockets::Implementation;

/// The ids of the running servers. Any other member exists only in the configuration.
pub const RUNNING: [u16; 3] = [1, 2, 3];
/// The server that the clients use.
pub const CLIENT_SERVER: u16 = 1;
/// The initial leader. Server 1 starts only after it is elected.
pub const FIRST_LEADER: u16 = 3;
/// The exclusive upper bound for server ids. Ports are reserved for every id.
pub const IDS_END: u16 = 9;
/// No session expires during a test.
pub const TIMEOUTS: Timeouts = Timeouts { session: Duration::from_secs(600), ..Timeouts::DEFAULT };

/// A running ensemble and its clients.
pub struct Cluster {
    /// Dropped first, because another test may reuse the ports of a stopped ensemble.
    heartbeats: Vec<Periodic>,
    pub ensemble: Ensemble,
    program: Implementation,
    clients: Vec<RawSession>,
}

/// A reply and the watch events that preceded it.
#[derive(Clone, PartialEq, Debug)]
pub struct ReplyWithEvents {
    /// The events before the reply, without their zxids.
    pub before: Vec<ServerMessage>,
    /// The zxid and the result of the reply.
    pub reply: (Zxid, Result<Response, i32>),
}

impl Cluster {
    /// Starts the servers, waits until they are serving, and connects `clients` clients.
    pub fn start(program: Implementation, lines: &str, clients: usize) -> Cluster {
        let settings = format!("tickTime=500\ninitLimit=40\nsyncLimit=20\n{lines}");
        let mut ensemble = program.ensemble(3, &settings);
        let members = RUNNING.map(|id| ensemble.member(id, "participant") + "\n");
        ensemble.start_in_order(&members.concat());

        let mut cluster =
            Cluster { heartbeats: Vec::new(), ensemble, program, clients: Vec::new() };
        cluster.start_heartbeats();
        cluster.clients = (0..clients).map(|_| cluster.open_session(CLIENT_SERVER)).collect();
        cluster
    }

    /// Zablab gets the same sessions, so that the zxids match, but must answer without pings.
    fn start_heartbeats(&mut self) {
        for id in RUNNING {
            let client = self.open_session(id);
            if self.program == Implementation::ZooKeeper {
                self.heartbeats.push(heartbeat::start(self.ensemble.address(id), client));
            }
        }
    }

    /// Creates a session on server `id`.
    pub fn open_session(&self, id: u16) -> RawSession {
        let session = RawSession::open(self.ensemble.address(id), TIMEOUTS);
        session.unwrap_or_else(|error| panic!("{:?} opens no session: {error}", self.program))
    }

    /// Replaces the port placeholders in `text` with this ensemble's port numbers.
    pub fn expand_ports(&self, text: &str) -> String {
        let ports = self.ports();
        ports.iter().fold(text.to_owned(), |text, (name, port)| text.replace(name, port))
    }

    /// Replaces this ensemble's port numbers in `text` with placeholders.
    pub fn mask_ports(&self, text: &str) -> String {
        let ports = self.ports();
        ports.iter().fold(text.to_owned(), |text, (name, port)| text.replace(port, name))
    }

    fn ports(&self) -> Vec<(String, String)> {
        let mut ports = Vec::new();
        for id in 1..IDS_END {
            let Ports { client, quorum, election } = self.ensemble.ports(id);
            for (kind, port) in [("client", client), ("quorum", quorum), ("election", election)] {
                ports.push((format!(":{kind}{id}"), format!(":{port}")));
            }
        }
        ports
    }

    /// Sends `request` and returns the reply, or `None` if the server closes the connection.
    pub fn send_request(&mut self, client: usize, request: &Request) -> Option<ReplyWithEvents> {
        let Reply { events, zxid, result } = self.clients[client].reply_to(request)?;
        let mut before = Vec::new();
        for WatcherEvent { kind, state, path } in events {
            before.push(ServerMessage::Event { kind, state, path: path.to_string(), zxid: -1 });
        }
        Some(ReplyWithEvents { before, reply: (zxid, result) })
    }

    /// Reconnects all clients to their sessions once server 1 is serving.
    pub fn reconnect(&mut self) {
        for index in 0..self.clients.len() {
            // The server has usually closed the connection already.
            let _ = self.clients[index].stream.shutdown(Shutdown::Both);
            let session = self.clients[index].session;
            let resumed = wait_for(STARTUP_TIMEOUT, || self.try_resume(session));
            self.clients[index] = resumed.expect("the first server serves");
            assert_eq!(self.clients[index].session.id, session.id, "{:?}", self.program);
        }
    }

    /// Returns `None` if server 1 is not serving.
    fn try_resume(&self, session: Session) -> Option<RawSession> {
        match RawSession::resume(self.ensemble.address(CLIENT_SERVER), session, TIMEOUTS) {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::InvalidData) => {
                panic!("{:?}: {error}", self.program)
            }
            result => result.ok(),
        }
    }
}

/// Returns the part of a member line after `server.`, with port placeholders.
pub fn member(id: u16, role: &str) -> String {
    format!("{id}=127.0.0.1:quorum{id}:election{id}{role};127.0.0.1:client{id}")
}

/// Normalizes zxids so that histories that differ only in their epoch numbers compare equal.
#[derive(Default)]
pub struct EpochNormalizer(BTreeMap<i64, usize>);

impl EpochNormalizer {
    /// Returns the index of the zxid's epoch in order of appearance, and its counter.
    pub fn name(&mut self, zxid: i64) -> (usize, i64) {
        let (epoch, counter) = (zxid >> 32, zxid & 0xffff_ffff);
        let next = self.0.len();
        (*self.0.entry(epoch).or_insert(next), counter)
    }
}
