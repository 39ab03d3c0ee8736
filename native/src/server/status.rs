//! A point-in-time copy of a server's state, and the derived values that all report formats share.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use zablab_core::config::{Membership, PeerRole, PlainPort, ServerConfig};
use zablab_core::trace::{Phase, Role};
use zablab_core::tree::Database;
use zablab_core::types::{ConnId, Path, ServerId, SessionId, WallMs, Zxid};
use zablab_core::view::{ClientView, ConnectionStats, LearnerView, ServerView};
use zablab_core::wire::client::OpCode;

use crate::common::version::VERSION_DIR;
use crate::server::counters::{Counters, Mean};

/// The response to most commands while the server is not serving clients.
pub const NOT_SERVING: &str = "This ZooKeeper instance is not currently serving requests";

/// A query to the core thread, which responds with a [`Status`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StatusQuery {
    /// Requests the basic state without details.
    State,
    /// Requests per-connection statistics.
    Clients,
    /// Requests per-connection statistics and the database.
    Database,
    /// Requests the data watches.
    Watches,
    /// Requests recent digests of the data tree.
    Digests,
    /// Resets the connection statistics.
    ResetClients,
    /// Resets the server statistics.
    ResetStats,
    /// Sets the trace mask.
    SetTraceMask(i64),
}

/// The server state from which reports are rendered.
#[derive(Clone, Debug)]
pub struct Status {
    /// The state of the core.
    pub view: ServerView,
    /// The current ensemble membership.
    pub membership: Membership,
    /// The number of `sync` requests from learners that are pending on this leader.
    pub pending_syncs: usize,
    /// The configuration that the server was started with.
    pub config: Arc<ServerConfig>,
    /// The metrics recorded by the driver.
    pub counters: Arc<Counters>,
    /// Milliseconds since the process was started.
    pub uptime_ms: u64,
    /// Milliseconds since this server became leader, or `None` if it is not the leader.
    pub leader_uptime_ms: Option<u64>,
    /// The wall-clock time.
    pub wall_time: WallMs,
    /// The trace mask set by `stmk`.
    pub trace_mask: i64,
    /// Whether the initial ports have been opened.
    pub is_listening: bool,
    /// The connections that use TLS.
    pub secure: BTreeSet<ConnId>,
    /// Additional state, populated only if the query requested it.
    pub details: Details,
}

/// State that is too expensive to copy for every report.
#[derive(Clone, Debug, Default)]
pub struct Details {
    /// Statistics for each client connection.
    pub times: BTreeMap<ConnId, ConnectionStats>,
    /// The sessions that have a data watch on each path. Child watches are omitted, as in
    /// ZooKeeper.
    pub watches: Vec<(Path, Vec<SessionId>)>,
    /// The session of each connection that has a data watch, or whose data watches have all fired.
    pub watchers: Vec<SessionId>,
    /// The data tree and the sessions.
    pub database: Option<Database>,
    /// The data tree's digest at selected recent zxids.
    pub digests: Vec<(Zxid, i64)>,
}

impl Status {
    /// Returns whether the server is serving clients, including in read-only mode.
    pub fn is_serving(&self) -> bool {
        self.view.serving || self.view.read_only
    }

    /// Returns whether this server is the leader.
    pub fn is_leader(&self) -> bool {
        self.view.role == Role::Leading
    }

    /// Returns the server's mode as `srvr` reports it.
    pub fn mode(&self) -> &'static str {
        match self.view.role {
            Role::Leading => "leader",
            Role::Following => "follower",
            Role::Observing => "observer",
            Role::Standalone => "standalone",
            Role::Looking if self.view.read_only => "read-only",
            Role::Settling | Role::Looking | Role::Halted => "looking",
        }
    }

    /// Returns the name of the current Zab phase.
    pub fn phase(&self) -> &'static str {
        match self.view.phase {
            Phase::Election => "election",
            Phase::Discovery => "discovery",
            Phase::Synchronization => "synchronization",
            Phase::Broadcast => "broadcast",
        }
    }

    /// Returns the znode count as ZooKeeper reports it. ZooKeeper counts the root twice, and all
    /// servers of a mixed ensemble must report the same count.
    pub fn node_count(&self) -> u64 {
        self.view.node_count + 1
    }

    /// Returns the number of outstanding client requests.
    pub fn outstanding(&self) -> u64 {
        self.view.clients.iter().map(|client| client.outstanding).sum()
    }

    /// Returns the minimum, average and maximum request latency in milliseconds. The minimum is
    /// rounded down and the maximum up, so that the exact average lies between them.
    pub fn latency(&self) -> (u64, Mean, u64) {
        let stats = &self.view.stats;
        let mean =
            Mean::from_sum_and_count(stats.latency_total_us, stats.requests.saturating_mul(1000));
        (stats.latency_min_us / 1000, mean, stats.latency_max_us.div_ceil(1000))
    }

    /// Returns the synced learners that have the given role.
    pub fn synced_learners(&self, role: PeerRole) -> impl Iterator<Item = &LearnerView> {
        self.view.learners.iter().filter(move |learner| learner.synced && learner.role == role)
    }

    /// Returns whether server `sid` is a voter in the active configuration.
    pub fn is_voter(&self, sid: ServerId) -> bool {
        self.membership.ensemble.as_ref().is_some_and(|ensemble| ensemble.is_voter(sid))
    }

    /// Returns the plaintext and the TLS-only client port, with -1 for a port that is not
    /// configured.
    pub fn client_ports(&self) -> (i32, i32) {
        let own = i32::from(self.membership.client_addr.port);
        let Some(tls) = &self.config.tls else { return (own, -1) };
        let secure = tls.addr.as_ref().map_or(-1, |addr| i32::from(addr.port));
        if tls.plain == PlainPort::None { (-1, secure) } else { (own, secure) }
    }

    /// Returns the snapshot directory and the transaction log directory.
    pub fn data_dirs(&self) -> [PathBuf; 2] {
        let ServerConfig { data_dir, data_log_dir, .. } = &*self.config;
        [data_dir, data_log_dir].map(|dir| PathBuf::from(dir).join(VERSION_DIR))
    }

    /// Returns the total size in bytes of the snapshot directory and of the log directory.
    /// Unreadable files are skipped.
    pub fn data_dir_sizes(&self) -> [u64; 2] {
        let _inspection = crate::common::descriptors::lock_monitoring_fd();
        self.data_dirs().map(|folder| {
            let entries = fs::read_dir(folder).into_iter().flatten().flatten();
            entries.filter_map(|entry| entry.metadata().ok()).map(|file| file.len()).sum()
        })
    }
}

impl Details {
    /// Returns the statistics of a client connection.
    pub fn client_times(&self, client: &ClientView) -> ConnectionStats {
        self.times.get(&client.conn).copied().unwrap_or_default()
    }

    /// Returns the ephemeral znodes, grouped by owning session.
    pub fn ephemerals(&self) -> BTreeMap<SessionId, Vec<&Path>> {
        group_by_key(self.database.iter().flat_map(|database| database.tree.ephemerals()))
    }

    /// Returns the watched paths, grouped by session. A session whose watches have fired has none.
    pub fn watches_by_session(&self) -> BTreeMap<SessionId, Vec<&Path>> {
        let watches = self.watches.iter();
        let mut by_session = group_by_key(
            watches.flat_map(|(path, sessions)| sessions.iter().map(move |id| (*id, path))),
        );
        for session in &self.watchers {
            by_session.entry(*session).or_default();
        }
        by_session
    }

    /// Returns the number of watching connections, watched paths and watches.
    pub fn watch_summary(&self) -> (usize, usize, usize) {
        let total = self.watches.iter().map(|(_, sessions)| sessions.len()).sum();
        (self.watchers.len(), self.watches.len(), total)
    }
}

/// Returns the minimum, average and maximum latency of a connection in whole milliseconds. The
/// bounds are rounded as in [`Status::latency`].
pub fn connection_latency(times: &ConnectionStats) -> (u64, u64, u64) {
    let mean_us = times.total_us.checked_div(times.replies).unwrap_or(0);
    (times.min_us / 1000, mean_us / 1000, times.max_us.div_ceil(1000))
}

/// Groups the values by key.
pub fn group_by_key<K: Ord, V>(pairs: impl Iterator<Item = (K, V)>) -> BTreeMap<K, Vec<V>> {
    let mut groups: BTreeMap<K, Vec<V>> = BTreeMap::new();
    for (key, value) in pairs {
        groups.entry(key).or_default().push(value);
    }
    groups
}

/// Returns the abbreviation that ZooKeeper's `FinalRequestProcessor` uses for an operation.
pub fn op_abbreviation(op: Option<i32>) -> &'static str {
    let Some(op) = op.and_then(OpCode::from_wire) else { return "NA" };
    match op {
        OpCode::Ping => "PING",
        OpCode::CreateSession => "SESS",
        OpCode::Multi => "MULT",
        OpCode::MultiRead => "MLTR",
        OpCode::Create | OpCode::Create2 | OpCode::CreateTtl | OpCode::CreateContainer => "CREA",
        OpCode::Delete | OpCode::DeleteContainer => "DELE",
        OpCode::SetData => "SETD",
        OpCode::Reconfig => "RECO",
        OpCode::SetAcl => "SETA",
        OpCode::CloseSession => "CLOS",
        OpCode::Sync => "SYNC",
        OpCode::Check => "CHEC",
        OpCode::Exists => "EXIS",
        OpCode::GetData => "GETD",
        OpCode::SetWatches => "SETW",
        OpCode::SetWatches2 => "STW2",
        OpCode::AddWatch => "ADDW",
        OpCode::GetAcl => "GETA",
        OpCode::GetChildren | OpCode::GetChildren2 => "GETC",
        OpCode::GetAllChildrenNumber => "GETACN",
        OpCode::CheckWatches => "CHKW",
        OpCode::RemoveWatches => "REMW",
        OpCode::WhoAmI => "HOMI",
        OpCode::GetEphemerals => "GETE",
        _ => "NA",
    }
}
