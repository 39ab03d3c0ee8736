//! A server's end of its connection to `zablab up`.
//!
//! Only a server whose data directory has the `zablab.attach` of a running `up` connects. When `up`
//! exits, a server that it did not start continues without partitions.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::Path;
use std::sync::mpsc;
use std::time::Duration;

use tokio::sync::watch;
use tracing::{info, warn};
use zablab_core::config::Membership;

use super::filter::Policy;
use super::info::AttachInfo;
use super::protocol::{Hello, Notice, Welcome, encode};
use crate::common::threads;
use crate::server::inbox::{Event, Inbox};
use crate::server::net::{BlockedPeers, Gate};

/// How long a starting server waits for `up` before it continues on its own.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// A connection to `up` whose commands are not being read yet.
pub struct Handshake {
    /// The first message of `up`.
    pub welcome: Welcome,
    /// The id that `up` uses for this server, even if it runs standalone.
    pub server: u16,
    reader: BufReader<TcpStream>,
    writer: TcpStream,
}

/// Connects to the `up` that manages `data_dir`, if there is one. Blocks.
pub fn connect(data_dir: &Path) -> Option<Handshake> {
    let handshake = handshake(AttachInfo::read(data_dir)?);
    match &handshake {
        Ok(_) => info!("attached to zablab up"),
        Err(error) => warn!("cannot attach to zablab up: {error}"),
    }
    handshake.ok()
}

fn handshake(AttachInfo { port, token, server }: AttachInfo) -> io::Result<Handshake> {
    let addr = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let mut writer = TcpStream::connect_timeout(&addr, HANDSHAKE_TIMEOUT)?;
    writer.set_nodelay(true)?;
    writer.write_all(encode(&Hello { token, server, pid: std::process::id() }).as_bytes())?;

    writer.set_read_timeout(Some(HANDSHAKE_TIMEOUT))?;
    let mut reader = BufReader::new(writer.try_clone()?);
    let mut line = String::new();
    reader.read_line(&mut line)?;
    writer.set_read_timeout(None)?;
    Ok(Handshake { welcome: serde_json::from_str(&line)?, server, reader, writer })
}

impl Handshake {
    /// Starts the threads that pass commands to the core thread and send its notices.
    pub fn start(self, inbox: Inbox) -> Attachment {
        let Handshake { welcome, server, reader, mut writer } = self;
        threads::start_or_exit("commands", move || {
            reader.lines().map_while(Result::ok).for_each(|line| inbox.send(Event::Command(line)));
            inbox.send(Event::Detached);
        });
        let (notices, queued) = mpsc::channel::<Notice>();
        threads::start_or_exit("notices", move || {
            queued.iter().try_for_each(|notice| writer.write_all(encode(&notice).as_bytes()))
        });
        Attachment {
            server,
            notices,
            blocked: watch::Sender::new(welcome.blocked),
            policy: welcome.policy,
        }
    }
}

/// The core thread's handle to the connection. Dropping it heals all partitions.
#[derive(Debug)]
pub struct Attachment {
    /// The id that `up` uses for this server.
    pub server: u16,
    /// The instructions for the filters of client connections.
    pub policy: Policy,
    notices: mpsc::Sender<Notice>,
    blocked: watch::Sender<BlockedPeers>,
}

impl Attachment {
    /// Queues a message for `up`.
    pub fn send(&self, notice: Notice) {
        // If `up` has exited, the reading thread reports it.
        let _ = self.notices.send(notice);
    }

    /// Replaces the partitions.
    pub fn set_blocked(&self, blocked: BlockedPeers) {
        self.blocked.send_replace(blocked);
    }

    /// Returns the gate for connections to the server that has this quorum or election port. All
    /// servers of `up` share one host, so the port identifies the server.
    pub fn gate(&self, port: u16, members: &Membership) -> Option<Gate> {
        let mut servers = members.ensemble.as_ref()?.servers.iter();
        let (id, _) = servers.find(|(_, it)| [it.quorum.port, it.election.port].contains(&port))?;
        Some(Gate::new(u16::try_from(id.0).ok()?, self.blocked.subscribe()))
    }
}
