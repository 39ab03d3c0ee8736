//! A standalone server process and the client connections to it.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use bytes::Bytes;
use zablab_harness::{Ensemble, STARTUP_TIMEOUT, open_socket, read_frame};
use zablab_tests::workload::driver::Server;

use crate::interop::commands::zookeeper;

/// How long to wait for ZooKeeper to close a connection that has been replaced.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// The settings of both implementations. Each ignores the keys that it does not know.
const SETTINGS: &str = "maxSessionTimeout=600000\nmaxClientCnxns=0\n\
    DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=\n";

/// A server implementation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Implementation {
    /// The Zablab server.
    Zablab,
    /// Apache ZooKeeper.
    ZooKeeper,
}

impl Implementation {
    /// Returns `size` stopped servers of this implementation, with further `settings`.
    pub fn ensemble(self, size: u16, settings: &str) -> Ensemble {
        let mut ensemble =
            Ensemble::stopped(size, &format!("defaults=zookeeper\n{SETTINGS}{settings}"));
        if self == Implementation::ZooKeeper {
            for id in ensemble.ids() {
                ensemble.set_program(id, zookeeper());
            }
        }
        // A failed test prints this line, and its directory.
        println!("{self:?} runs at {} in {}", ensemble.all_hosts(), ensemble.dir().display());
        ensemble
    }
}

/// A running server process and its client connections.
pub struct ServerProcess {
    program: Implementation,
    server: Ensemble,
    connections: BTreeMap<usize, TcpStream>,
    retained: Option<TcpStream>,
}

impl ServerProcess {
    /// Starts a server with an empty data directory and waits until it is serving.
    ///
    /// `more` holds extra `zoo.cfg` lines.
    pub fn start(program: Implementation, more: &[&str]) -> ServerProcess {
        let settings = format!("tickTime=200\nextendedTypesEnabled=true\n{}", more.join("\n"));
        let mut server = program.ensemble(1, &settings);
        server.start_all();
        ServerProcess { program, server, connections: BTreeMap::new(), retained: None }
    }

    fn connection(&mut self, client: usize) -> &mut TcpStream {
        self.connections.get_mut(&client).expect("the client has connected")
    }
}

impl Server for ServerProcess {
    fn name(&self) -> String {
        format!("{:?}", self.program)
    }

    fn open(&mut self, client: usize, bytes: &Bytes) {
        let stream =
            open_socket(self.server.address(1), STARTUP_TIMEOUT).expect("server is listening");
        self.connections.insert(client, stream);
        self.send(client, bytes);
    }

    fn send(&mut self, client: usize, bytes: &Bytes) {
        // A closed connection is detected by the next read.
        let _ = self.connection(client).write_all(bytes);
    }

    fn receive(&mut self, client: usize) -> Option<Bytes> {
        let frame = read_frame(self.connection(client));
        frame.unwrap_or_else(|error| panic!("cannot read from {:?}: {error}", self.program))
    }

    fn disconnect(&mut self, client: usize) {
        self.connections.remove(&client);
    }

    fn retain_connection(&mut self, client: usize) {
        self.retained = self.connections.remove(&client);
    }

    fn old_is_closed(&mut self) -> bool {
        let mut old = self.retained.take().expect("a connection was retained");
        if self.program == Implementation::Zablab {
            return read_frame(&mut old).expect("a frame or a close").is_none();
        }
        // ZooKeeper loses track of a session's connection if the previous one closes late.
        old.set_read_timeout(Some(CLOSE_TIMEOUT)).expect("socket option is set");
        !matches!(old.read(&mut [0]), Ok(1..))
    }

    fn advance_time(&mut self, ms: u64) {
        std::thread::sleep(Duration::from_millis(ms));
    }
}
