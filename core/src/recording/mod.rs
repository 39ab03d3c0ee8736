//! The `.zrec` format: the inputs of real servers, from which the simulator replays their run.
//!
//! All servers of an ensemble append to one file. Each appends its inputs before their effects
//! leave the process, so a cause always precedes its effects in the file. Bytes from another server
//! are stored as a length, because the replay produces them again.
//!
//! Saved recordings must open in every later release. A change to the encoding needs a new
//! [`FORMAT_VERSION`], and a change to what a server sends or writes needs a new [`Revision`]. See
//! `docs/reference/live-formats.md`.

mod check;
mod decode;
mod encode;
mod framing;
mod reader;
#[cfg(test)]
mod tests;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use bytes::Bytes;

pub use check::Check;
pub use reader::{Reader, RecordingError};

use crate::config::defaults::setting_lines;
use crate::config::{Config, ConfigError, Defaults, DefaultsRevision, Revision, ServerConfig};
use crate::process::Input;
use crate::storage::FileId;
use crate::types::{ConnId, Now, ServerId, WriteSeq, Xid};

/// The version of the encoding.
pub(crate) const FORMAT_VERSION: u8 = 1;
/// The first bytes of a recording.
pub const FILE_HEADER: [u8; 5] = [b'Z', b'R', b'E', b'C', FORMAT_VERSION];
/// The [`Record::server`] of a record that concerns the whole ensemble.
pub const ENSEMBLE: ServerId = ServerId(0);
/// The maximum number of servers in a recording.
pub const SERVERS_MAX: usize = 9;
/// The maximum size of one encoded record, in bytes.
pub(crate) const RECORD_BYTES_MAX: usize = 64 << 20;
/// Precedes the limits that a server appends to its recorded `zoo.cfg`. The empty line ends a
/// continued one.
const LOAD_LIMITS_HEADING: &str = "\n\n# Effective load limits\n";
/// Precedes the safer defaults in a [`Start::zoo_cfg`]. That of 0.7.0 named no revision.
const SETTINGS_HEADING: &str = "# Effective settings, defaults revision 2\n";

/// One entry of a recording.
#[derive(Clone, Debug)]
pub struct Record {
    /// The server, numbered from 1 even if it runs standalone, or [`ENSEMBLE`].
    pub server: ServerId,
    /// The Unix time in microseconds. It may be earlier than that of the preceding record.
    pub time_us: u64,
    /// What happened.
    pub content: Content,
}

/// The content of a [`Record`].
#[derive(Clone, Debug)]
pub enum Content {
    /// The first record of a recording.
    Ensemble {
        /// The behavior of the recorded servers.
        revision: Revision,
        /// The release that wrote the recording, for display only.
        release: String,
        /// The `zoo.cfg` of each server, starting with server 1.
        configs: Vec<String>,
    },
    /// A server process started. Any earlier process of that server has exited.
    Start(Start),
    /// A server is about to call `connect`. The accepting server sees `local_port` as the remote
    /// port, which pairs the two ends. Each retry has its own record.
    Dial {
        /// The outgoing connection.
        conn: ConnId,
        /// The port that the socket is bound to.
        local_port: u16,
        /// The port of the other server.
        remote_port: u16,
    },
    /// A server handled inputs.
    Batch(Batch),
    /// A server process exited. Other servers may have noticed this earlier in the recording.
    Exit {
        /// The process, which may not be the server's latest.
        pid: u32,
        /// How the process ended.
        cause: ExitCause,
    },
    /// A fault was requested. Its effects follow in other records.
    Action {
        /// The command with server ids in place of roles, such as `kill 3`.
        line: String,
    },
    /// A server process was suspended.
    Paused,
    /// A suspended server process continued.
    Resumed,
    /// A partition began or ended.
    Links {
        /// All blocked links after the change, each as its sender and receiver.
        blocked: Vec<(ServerId, ServerId)>,
    },
    /// The recording ended, although the servers may still run.
    End {
        /// Why the recording ended.
        reason: EndReason,
        /// The reason as an English sentence fragment.
        detail: String,
    },
    /// The simulated branches of a saved recording, in the simulator's encoding.
    Branches(Bytes),
}

/// Everything that determines the initial state of a server process.
#[derive(Clone, Debug)]
pub struct Start {
    /// The process id.
    pub pid: u32,
    /// The seed of the server's random numbers.
    pub seed: u64,
    /// The `zoo.cfg` that the process read; see [`recorded_zoo_cfg`] and [`server_config`].
    pub zoo_cfg: String,
    /// The data files before recovery repaired them. Logs lack their preallocated zeros.
    pub files: Vec<(FileId, Bytes)>,
}

/// Consecutive inputs that a server handled with the same clock reading.
#[derive(Clone, Debug)]
pub struct Batch {
    /// The server's clocks.
    pub now: Now,
    /// The inputs, in order.
    pub inputs: Vec<RecordedInput>,
    /// The [`Check`] value of the resulting effects.
    pub check: u32,
}

/// One entry of a [`Batch`].
#[derive(Clone, Debug)]
pub enum RecordedInput {
    /// An input that is stored in full. On an accepted quorum or election connection, this includes
    /// the bytes until `Effect::Known`, because their sender may not be a recorded server. No
    /// socket delivers an empty chunk, so that is how a call of `Endpoint::keep_alive` is stored.
    Input(Input),
    /// The next bytes that another server sent on this connection, including snapshot bodies.
    PeerBytes {
        /// The receiver's id for the connection.
        conn: ConnId,
        /// The number of bytes.
        len: u32,
    },
    /// `Input::Reloaded`, whose state follows from the server's files and writes.
    Reloaded {
        /// The sequence number of the reload.
        ticket: WriteSeq,
    },
    /// An injected fault dropped a request before the server received it. Not an input.
    LostRequest {
        /// The client's connection.
        conn: ConnId,
        /// The request, with its length prefix.
        frame: Bytes,
    },
    /// An injected fault will drop a reply and everything after it on the connection. Not an input.
    LostReply {
        /// The client's connection.
        conn: ConnId,
        /// The request whose reply is dropped.
        xid: Xid,
    },
}

/// How a process ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExitCause {
    /// The process was not a child of the recording process.
    Unknown,
    /// The process exited with this status.
    Code(i32),
    /// This signal terminated the process.
    Signal(i32),
}

/// Why a recording ended. The values are stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EndReason {
    /// The ensemble was stopped or restarted.
    Stopped = 0,
    /// The user saved the recording at this point.
    Saved = 1,
    /// The file reached its maximum size.
    Full = 2,
    /// A server started with too much data.
    DataTooLarge = 3,
    /// The ensemble has more than [`SERVERS_MAX`] servers.
    TooManyServers = 4,
    /// A server has a configuration that is never recorded, such as TLS.
    Unsupported = 5,
    /// A file could not be read or written.
    WriteFailed = 6,
    /// A client sent a password in such a way that a replay would need it.
    Password = 7,
}

impl EndReason {
    /// Returns the reason's name in JSON.
    pub fn code(self) -> &'static str {
        match self {
            EndReason::Stopped => "stopped",
            EndReason::Saved => "saved",
            EndReason::Full => "full",
            EndReason::DataTooLarge => "data-too-large",
            EndReason::TooManyServers => "too-many-servers",
            EndReason::Unsupported => "unsupported",
            EndReason::WriteFailed => "write-failed",
            EndReason::Password => "password",
        }
    }
}

/// Returns the configuration with which a recorded server ran.
///
/// # Errors
/// Fails if `zoo_cfg` is invalid or does not list the server.
pub fn server_config(
    zoo_cfg: &str,
    server: ServerId,
    revision: Revision,
) -> Result<ServerConfig, ConfigError> {
    let mut config = ServerConfig::parse(&replayed_zoo_cfg(zoo_cfg), Some(&server.to_string()))?;
    config.core.revision = revision;
    config.core.precautions.revision = defaults_revision(zoo_cfg);
    Ok(config)
}

/// Returns the [`Start::zoo_cfg`] of a server that has read `zoo_cfg` and applies `config`: the
/// text without passwords, and then the values whose defaults depend on the release.
pub fn recorded_zoo_cfg(zoo_cfg: &str, config: &Config) -> String {
    let has_password = |line: &str| {
        let key = line.split_once('=').map_or(line, |(key, _)| key);
        key.to_ascii_lowercase().contains("password")
    };
    let text: String = zoo_cfg.split_inclusive('\n').filter(|line| !has_password(line)).collect();
    let limits = config.load.limits().unwrap_or_default().to_lines();
    let settings = setting_lines(config);
    format!("{text}{LOAD_LIMITS_HEADING}{limits}{SETTINGS_HEADING}{settings}")
}

/// Returns the text from which a replay reads a [`Start::zoo_cfg`]. Releases up to 0.6.0 had
/// ZooKeeper's defaults, and did not record them.
pub fn replayed_zoo_cfg(zoo_cfg: &str) -> String {
    Defaults::ZooKeeper.to_line() + zoo_cfg
}

/// Returns whether a recorded server applied the load limits of its [`Start::zoo_cfg`]. Releases up
/// to 0.4.0 did not, and did not record them.
pub fn has_load_limits(zoo_cfg: &str) -> bool {
    zoo_cfg.contains(LOAD_LIMITS_HEADING)
}

/// Returns the revision of the safer defaults with which the server of a [`Start::zoo_cfg`] ran.
pub fn defaults_revision(zoo_cfg: &str) -> DefaultsRevision {
    if zoo_cfg.contains(SETTINGS_HEADING) {
        DefaultsRevision::Second
    } else {
        DefaultsRevision::First
    }
}

/// The stored codes of [`Content`].
mod kind {
    pub(crate) const ENSEMBLE: u64 = 1;
    pub(crate) const START: u64 = 2;
    pub(crate) const DIAL: u64 = 3;
    pub(crate) const BATCH: u64 = 4;
    pub(crate) const EXIT: u64 = 5;
    pub(crate) const ACTION: u64 = 6;
    pub(crate) const PAUSED: u64 = 7;
    pub(crate) const RESUMED: u64 = 8;
    pub(crate) const LINKS: u64 = 9;
    pub(crate) const END: u64 = 10;
    pub(crate) const BRANCHES: u64 = 11;
}

/// [`Input::ListenFailed`] is stored as the closing of this connection. No real one has the id,
/// because outgoing connections are numbered from 1.
const QUORUM_LISTENER: ConnId = ConnId::outgoing(0);

/// The stored codes of [`RecordedInput`].
mod tag {
    pub(crate) const START: u64 = 1;
    pub(crate) const CONN_UP: u64 = 2;
    pub(crate) const CONN_DOWN: u64 = 3;
    pub(crate) const BYTES: u64 = 4;
    pub(crate) const PEER_BYTES: u64 = 5;
    pub(crate) const DRAINED: u64 = 6;
    pub(crate) const SNAPSHOT_SENT: u64 = 7;
    pub(crate) const DATAGRAM: u64 = 8;
    pub(crate) const TICK: u64 = 9;
    pub(crate) const PERSISTED: u64 = 10;
    pub(crate) const PERSIST_FAILED: u64 = 11;
    pub(crate) const RELOADED: u64 = 12;
    pub(crate) const LOG_READ: u64 = 13;
    pub(crate) const SNAPSHOT_DONE: u64 = 14;
    pub(crate) const SNAPSHOT_FAILED: u64 = 15;
    pub(crate) const LOST_REQUEST: u64 = 16;
    pub(crate) const LOST_REPLY: u64 = 17;
}
