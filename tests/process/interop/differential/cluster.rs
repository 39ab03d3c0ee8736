//! A reconfigurable ensemble of Zablab or ZooKeeper servers, with clients connected to server 1.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

use bytes::Bytes;
use zablab_core::types::{SessionId, Xid, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, ReplyHeader, Request, Response, WatcherEvent, XID_AUTH,
    XID_EVENT, XID_PING, encode_request,
};
use zablab_tests::workload::driver::ServerMessage;

use super::session::Session;
use super::sockets::{Implementation, REPLY_TIMEOUT, STARTUP_TIMEOUT, read_frame};
use crate::interop::commands::java_server;
use crate::tools::{TempDir, free_ports, mode, wait_for, zablab};

/// The ids of the running servers. Any other member exists only in the configuration.
pub const RUNNING: [u16; 3] = [1, 2, 3];
/// The server that the clients use.
pub const CLIENT_SERVER: u16 = 1;
/// The initial leader. Server 1 starts only after it is elected.
pub const FIRST_LEADER: u16 = 3;
/// The exclusive upper bound for server ids. Ports are reserved for every id.
pub const IDS_END: u16 = 9;

/// A running ensemble and its clients.
pub struct Cluster {
    program: Implementation,
    /// The base client port. Quorum and election ports are 1000 and 2000 higher.
    port: u16,
    processes: BTreeMap<u16, Child>,
    clients: Vec<Client>,
    folder: TempDir,
}

struct Client {
    stream: TcpStream,
    session: SessionId,
    password: Bytes,
    xid: i32,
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
        let (folder, port) = (TempDir::new(), free_ports(IDS_END));
        let mut cluster =
            Cluster { program, port, processes: BTreeMap::new(), clients: Vec::new(), folder };
        let (first, others) = (CLIENT_SERVER, [2, FIRST_LEADER]);
        for id in others {
            cluster.spawn(id, lines);
        }
        cluster.wait_for_mode(FIRST_LEADER, "leader");
        cluster.spawn(first, lines);
        cluster.wait_for_mode(first, "follower");
        cluster.wait_for_mode(2, "follower");
        for _ in 0..clients {
            let stream = cluster.open();
            let session = SessionId(0);
            let password = Bytes::from_static(&[0; 16]);
            let mut client = Client { stream, session, password, xid: 0 };
            client.connect(program);
            cluster.clients.push(client);
        }
        cluster
    }

    /// Returns the client port of server `id`.
    pub fn client_port(&self, id: u16) -> u16 {
        self.port + id
    }

    /// Creates a session on server `id`.
    pub fn open_session(&self, id: u16, timeout_ms: i32) -> Session {
        Session::open(self.program, self.client_port(id), timeout_ms)
    }

    /// Sends the signal `name`, such as `STOP`, to server `id`.
    pub fn signal(&self, id: u16, name: &str) {
        let pid = self.processes[&id].id().to_string();
        let status = Command::new("kill").args(["-s", name, &pid]).status();
        assert!(status.expect("kill runs").success());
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
        let kinds = [("client", 0), ("quorum", 1000), ("election", 2000)];
        let of = |id| kinds.map(|(kind, more)| (format!("{kind}{id}"), self.port + id + more));
        let ports = (1..IDS_END).flat_map(of);
        ports.map(|(name, port)| (format!(":{name}"), format!(":{port}"))).collect()
    }

    /// Waits until server `id` reports the mode `wanted`.
    pub fn wait_for_mode(&self, id: u16, wanted: &str) {
        let mut last = None;
        let is_so = wait_for(STARTUP_TIMEOUT, || {
            last = mode(self.port + id);
            (last.as_deref() == Some(wanted)).then_some(())
        });
        let program = self.program;
        assert!(is_so.is_some(), "{program:?}: server {id} should be {wanted}, is {last:?}");
    }

    /// Waits until one of the servers in `among` is the leader, and returns its id.
    pub fn wait_for_leader(&self, among: &[u16]) -> u16 {
        let leads = |id: &&u16| mode(self.port + **id).as_deref() == Some("leader");
        let leader = wait_for(STARTUP_TIMEOUT, || among.iter().find(leads));
        *leader.unwrap_or_else(|| panic!("{:?}: no leader in {among:?}", self.program))
    }

    /// Sends `request` and returns the reply, or `None` if the server closes the connection.
    pub fn send_request(&mut self, client: usize, request: &Request) -> Option<ReplyWithEvents> {
        let Client { stream, xid, .. } = &mut self.clients[client];
        *xid += 1;
        let xid = match request {
            Request::Ping => XID_PING,
            Request::Auth(_) => XID_AUTH,
            _ => Xid(*xid),
        };
        // A closed connection is detected by the following read.
        let _ = stream.write_all(&encode_request(xid, request));
        let mut before = Vec::new();
        loop {
            let (header, body) = ReplyHeader::decode(read_frame(stream, self.program)?)
                .expect("each frame has a header");
            if header.xid == XID_EVENT {
                let event = WatcherEvent::decode(body).expect("an event");
                let WatcherEvent { kind, state, path } = event;
                before.push(ServerMessage::Event { kind, state, path: path.to_string(), zxid: -1 });
                continue;
            }
            assert_eq!(header.xid, xid, "{:?}: {request:?}", self.program);
            let result = match header.err {
                0 => Ok(Response::decode(request.op(), body).expect("a response")),
                code => Err(code),
            };
            return Some(ReplyWithEvents { before, reply: (header.zxid, result) });
        }
    }

    /// Reconnects all clients to their sessions once server 1 is serving.
    pub fn reconnect(&mut self) {
        let program = self.program;
        for at in 0..self.clients.len() {
            let session = self.clients[at].session;
            let again = wait_for(STARTUP_TIMEOUT, || {
                self.clients[at].stream = self.open();
                self.clients[at].try_connect(program)
            });
            assert_eq!(again, Some(session), "{program:?}: client {at} lost its session");
        }
    }

    fn open(&self) -> TcpStream {
        let open = || TcpStream::connect(("127.0.0.1", self.port + CLIENT_SERVER)).ok();
        let stream = wait_for(STARTUP_TIMEOUT, open).expect("the first server listens");
        stream.set_nodelay(true).expect("socket option is set");
        stream.set_read_timeout(Some(REPLY_TIMEOUT)).expect("socket option is set");
        stream
    }

    fn spawn(&mut self, id: u16, lines: &str) {
        let folder = self.folder.path().join(format!("server-{id}"));
        let data = folder.join("data");
        fs::create_dir_all(&data).expect("directory is writable");
        fs::write(data.join("myid"), id.to_string()).expect("directory is writable");
        let config = folder.join("zoo.cfg");
        let members = RUNNING.map(|id| format!("server.{}\n", member(id, ""))).concat();
        let members = self.expand_ports(&members);
        let text = format!(
            "tickTime=500\ninitLimit=40\nsyncLimit=20\nmaxSessionTimeout=600000\n\
             maxClientCnxns=0\nadmin.enableServer=false\n4lw.commands.whitelist=*\n\
             dataDir={}\n{lines}\n{members}",
            data.display()
        );
        fs::write(&config, text).expect("directory is writable");
        let log = fs::File::create(folder.join("server.log")).expect("directory is writable");
        let errors = log.try_clone().expect("file handle is cloned");
        let mut command = match self.program {
            Implementation::Zablab => {
                let mut command = Command::new(zablab());
                command.arg("serve");
                command
            }
            Implementation::ZooKeeper => java_server(&[
                "-Dzookeeper.forceSync=no".to_owned(),
                "-Dzookeeper.DigestAuthenticationProvider.superDigest=\
                 super:xQJmxLMiHGwaqBvst5y6rkB6HQs="
                    .to_owned(),
            ]),
        };
        command.arg(config).current_dir(folder);
        command.stdin(Stdio::null()).stdout(log).stderr(errors);
        self.processes.insert(id, command.spawn().expect("the server starts"));
    }
}

/// Returns the part of a member line after `server.`, with port placeholders.
pub fn member(id: u16, role: &str) -> String {
    format!("{id}=127.0.0.1:quorum{id}:election{id}{role};127.0.0.1:client{id}")
}

impl Client {
    fn connect(&mut self, program: Implementation) {
        self.session = self.try_connect(program).expect("new session is accepted");
    }

    /// Sends a connect request and returns the session id, or `None` if there is no response.
    fn try_connect(&mut self, program: Implementation) -> Option<SessionId> {
        const TIMEOUT_MS: i32 = 600_000;
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms: TIMEOUT_MS,
            session: self.session,
            password: Some(self.password.clone()),
            read_only: Some(false),
        };
        self.stream.write_all(&request.encode()).ok()?;
        let response = ConnectResponse::decode(read_frame(&mut self.stream, program)?);
        let response = response.expect("a connect response");
        self.password = response.password.expect("a session has a password");
        Some(response.session)
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for process in self.processes.values_mut() {
            // The process may already have exited, which the test itself detects.
            let _ = process.kill();
            let _ = process.wait();
        }
    }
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
