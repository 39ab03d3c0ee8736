//! Live mode: the control plane of `zablab up`.
//!
//! `up` runs each server as a process. A server that finds `zablab.attach` in its data directory
//! connects back to `up` ([`crate::server::attach`]), and status queries and faults use that
//! connection. The page and `zablab fault` reach `up` through the HTTP routes in [`source`] and
//! [`http`].

pub mod action;
pub mod api;
mod auth;
pub mod client_faults;
mod connection;
mod effects;
mod execute;
pub mod files;
pub(super) mod gateway;
mod http;
mod partition;
pub mod recording;
mod repeats;
pub(super) mod source;
mod status;
mod status_stream;
pub mod supervisor;
pub mod test_scope;
pub(super) mod wait;

use std::path::PathBuf;
use std::sync::{Arc, MutexGuard, PoisonError};

use tokio::net::TcpListener;
use tokio::sync::{Mutex, mpsc};
use tracing::level_filters::LevelFilter;
use zablab_core::client::{Chroot, ConnectString};
use zablab_core::config::HostPort;
use zablab_core::recording::Content;

use crate::common::failure::Failure;
use crate::common::secret_files::CONTROL_FILE;
use crate::server::attach::info::AttachInfo;
use crate::server::attach::protocol::{Notice, Welcome};
use crate::server::net::BlockedPeers;
use crate::tools::shell::security::Security;
use action::Action;
use auth::Token;
use client_faults::log::LogEntry;
use client_faults::state::FaultState;
use files::{ControlInfo, PrivateFile};
use gateway::Gateway;
use recording::Recording;
use source::PageApi;
use supervisor::{Exit, ProcessEvent, Supervisor};
use test_scope::Tests;

/// A local ensemble listens only on the loopback interface.
pub const HOST: &str = "127.0.0.1";

/// One server of the ensemble.
#[derive(Clone, Debug)]
pub struct ServerSpec {
    /// The server id. Ids are consecutive and start at 1.
    pub id: u16,
    /// Whether the server is an observer.
    pub observer: bool,
    /// The address for client connections.
    pub client: HostPort,
    /// The path of `zoo.cfg`.
    pub config: PathBuf,
    /// The server's `dataDir`.
    pub data_dir: PathBuf,
    /// The path of the server's log file.
    pub log: PathBuf,
}

/// The settings of one run of `up`.
#[derive(Debug)]
pub struct Options {
    /// The servers, whose directories and configuration files must exist.
    pub servers: Vec<ServerSpec>,
    /// The directory that contains the servers' directories.
    pub data: PathBuf,
    /// The port of the web UI and the control routes.
    pub http_port: u16,
    /// The servers' `tickTime`.
    pub tick_ms: u32,
    /// The servers' log level.
    pub log: LevelFilter,
    /// Whether the servers are recorded.
    pub records: bool,
}

/// The state that all control routes share.
pub struct Live {
    /// The settings of this run.
    pub options: Options,
    /// The server processes.
    pub supervisor: Supervisor,
    /// The token, the address and the sessions of the open pages.
    pub api: PageApi,
    /// Held during an action, so that actions take effect one at a time.
    action_lock: Mutex<()>,
    faults: std::sync::Mutex<FaultState>,
    tests: Mutex<Tests>,
    recording: std::sync::Mutex<Arc<Recording>>,
    /// The files that are removed at exit.
    files: Mutex<Vec<PrivateFile>>,
    events: mpsc::UnboundedSender<ProcessEvent>,
}

impl Live {
    /// Opens the port that servers attach to, and writes `zablab.attach` and `control.json`. Starts
    /// no server. The receiver yields every start and exit of a server process.
    ///
    /// # Errors
    /// Fails if the port cannot be opened or a file cannot be written.
    pub async fn open(
        options: Options,
    ) -> Result<(Arc<Live>, mpsc::UnboundedReceiver<ProcessEvent>), Failure> {
        let cannot_listen = |error| Failure::general(format!("cannot listen on {HOST}: {error}"));
        let listener = TcpListener::bind((HOST, 0)).await.map_err(cannot_listen)?;
        let port = listener.local_addr().map_err(cannot_listen)?.port();

        let servers = options.servers.iter().map(|it| it.client.clone()).collect();
        let hosts = ConnectString { servers, chroot: Chroot::default() };
        let api = PageApi::new(options.http_port, Gateway::new(hosts, Security::default(), true))?;
        let attach_token = Token::generate()?;
        let (events, event_receiver) = mpsc::unbounded_channel();
        let live = Arc::new_cyclic(|live| Live {
            supervisor: Supervisor::new(live.clone(), &options),
            api,
            action_lock: Mutex::default(),
            faults: std::sync::Mutex::default(),
            tests: Mutex::default(),
            recording: Arc::new(Recording::disabled(&options.data)).into(),
            files: Mutex::default(),
            events,
            options,
        });

        let mut files = vec![live.control_info().write(&live.control_path())?];
        for server in live.servers() {
            let info = AttachInfo { port, token: attach_token.to_string(), server: server.id };
            files.push(files::write_attach_info(&info, &server.data_dir)?);
        }
        *live.files.lock().await = files;

        live.start_recording();
        tokio::spawn(connection::accept(listener, attach_token, Arc::clone(&live)));
        Ok((live, event_receiver))
    }

    /// Stops the servers that `up` started, and removes the files of this run.
    pub async fn close(&self) {
        self.api.gateway.close().await;
        self.recording().remove();
        self.supervisor.shut_down().await;
        self.files.lock().await.clear();
    }

    /// Locks the state of the client faults. The supervisor must not be called meanwhile.
    pub fn faults(&self) -> MutexGuard<'_, FaultState> {
        self.faults.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the servers, ordered by id.
    pub fn servers(&self) -> &[ServerSpec] {
        &self.options.servers
    }

    /// Returns the number of voting servers.
    pub fn voters(&self) -> usize {
        self.servers().iter().filter(|server| !server.observer).count()
    }

    /// Returns the number of voters that form a quorum.
    pub fn quorum(&self) -> usize {
        self.voters() / 2 + 1
    }

    /// Returns the path of `control.json`.
    pub fn control_path(&self) -> PathBuf {
        self.options.data.join(CONTROL_FILE)
    }

    /// Returns the content of `control.json`.
    pub fn control_info(&self) -> ControlInfo {
        let servers: Vec<String> = self.servers().iter().map(|it| it.client.to_string()).collect();
        ControlInfo {
            v: files::CONTROL_VERSION,
            servers: servers.join(","),
            control: self.api.url(),
            token: self.api.token.to_string(),
        }
    }

    /// Returns the first message for a server that attaches. The supervisor is locked meanwhile, so
    /// the server receives every command that is sent after this call.
    fn welcome(&self, blocked: BlockedPeers) -> Welcome {
        let recording = self.recording().path().map(|path| path.display().to_string());
        Welcome { blocked, recording, policy: self.faults().policy() }
    }

    /// Handles a message that a server sent on its own initiative.
    fn on_notice(self: &Arc<Self>, server: u16, notice: Notice) {
        match notice {
            // The connection passes replies to their requests.
            Notice::Reply { .. } => {}
            Notice::Request { conn, arrival, at } => {
                // A held request is logged when it is released.
                if !arrival.is_held
                    && let Some((session, traffic)) = arrival.session.zip(arrival.traffic.clone())
                {
                    self.faults().on_traffic(session, (server, conn), traffic, at);
                }
                client_faults::scheduler::on_arrival(self, (server, conn), arrival);
            }
            Notice::Traffic { conn, session, traffic, at } => {
                self.faults().on_traffic(session, (server, conn), traffic, at);
            }
            Notice::Withheld { conn } => self.faults().awaited.on_withheld((server, conn)),
            Notice::Stalled { conn } => {
                let mut faults = self.faults();
                faults.log(LogEntry::Stalled((server, conn)));
                faults.awaited.on_stalled((server, conn));
            }
        }
    }

    /// Called before a valid action takes effect, with server ids in place of names like `leader`.
    fn on_action(&self, action: &Action) {
        tracing::debug!("action: {action}");
        self.record_line(action.to_string());
    }

    /// Called when a server process has attached.
    fn on_start(&self, id: u16, pid: u32) {
        // The receiver is dropped during shutdown.
        let _ = self.events.send(ProcessEvent::Started { id, pid });
    }

    /// Called when a status query finds that a server was paused or resumed, possibly by a signal
    /// from another terminal.
    fn on_pause_observed(&self, id: u16, is_paused: bool) {
        self.recording().append(id, if is_paused { Content::Paused } else { Content::Resumed });
    }

    /// Called when a server process has ended, before the server can be started again.
    fn on_exit(&self, exit: Exit) {
        self.record_exit(&exit);
        // The receiver is dropped during shutdown.
        let _ = self.events.send(ProcessEvent::Ended(exit));
    }
}
