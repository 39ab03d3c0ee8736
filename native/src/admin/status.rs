//! A server as of one moment, and what follows from that for every form of report.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use zablab_core::config::{Membership, PeerRole, PlainPort, ServerConfig};
use zablab_core::trace::{Phase, Role};
use zablab_core::tree::Database;
use zablab_core::types::{ConnId, Path, ServerId, SessionId, WallMs, Zxid};
use zablab_core::view::{ClientTimes, ClientView, LearnerView, ServerView};
use zablab_core::wire::client::OpCode;

use super::counters::{Counters, Mean};
use crate::storage::VERSION_FOLDER;

/// What is said in the place of most reports while no client is served.
pub const NOT_SERVING: &str = "This ZooKeeper instance is not currently serving requests";

/// What the core thread is asked. Each answer is a [`Status`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// No details.
    State,
    /// What each client did last.
    Clients,
    /// The same, and the tree.
    Database,
    /// The watches of data.
    Watches,
    /// Recent digests of the tree.
    Digests,
    /// Count what each client does anew.
    ResetClients,
    /// Count what the server does anew.
    ResetStats,
    /// Keep this mask.
    SetTraceMask(i64),
}

/// Everything that a report is made of.
#[derive(Clone, Debug)]
pub struct Status {
    /// The state of the core.
    pub view: ServerView,
    /// Who is in the ensemble as of now.
    pub membership: Membership,
    /// Syncs of learners that wait at this leader.
    pub pending_syncs: usize,
    /// The configuration it was started with.
    pub config: Arc<ServerConfig>,
    /// What the driver counts itself.
    pub counters: Arc<Counters>,
    /// Milliseconds since the process was started.
    pub uptime_ms: u64,
    /// Milliseconds since this server began to lead, if it leads.
    pub leader_uptime_ms: Option<u64>,
    /// The time on the wall.
    pub wall: WallMs,
    /// What `stmk` has set.
    pub trace_mask: i64,
    /// Whether the ports of its start have been opened.
    pub listens: bool,
    /// The connections with TLS.
    pub secure: BTreeSet<ConnId>,
    /// What is there only if it was asked for.
    pub details: Details,
}

/// What takes too long to be copied for every report.
#[derive(Clone, Debug, Default)]
pub struct Details {
    /// What each client's connection did last.
    pub times: BTreeMap<ConnId, ClientTimes>,
    /// Which sessions watch the data of which path. As in Java, watches of children are left out.
    pub watches: Vec<(Path, Vec<SessionId>)>,
    /// Tree and sessions.
    pub database: Option<Database>,
    /// The digest of the tree after some recent transactions.
    pub digests: Vec<(Zxid, i64)>,
}

impl Status {
    /// Whether clients are served, if only reads.
    pub fn serves(&self) -> bool {
        self.view.serving || self.view.read_only
    }

    /// Whether this is the leader.
    pub fn leads(&self) -> bool {
        self.view.role == Role::Leading
    }

    /// What the role is called.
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

    /// What the phase of Zab is called.
    pub fn phase(&self) -> &'static str {
        match self.view.phase {
            Phase::Election => "election",
            Phase::Discovery => "discovery",
            Phase::Synchronization => "synchronization",
            Phase::Broadcast => "broadcast",
        }
    }

    /// Znodes as Java counts them, which has the root under two names: servers of both kinds in
    /// one ensemble must show the same number.
    pub fn node_count(&self) -> u64 {
        self.view.node_count + 1
    }

    /// Requests without an answer.
    pub fn outstanding(&self) -> u64 {
        self.view.clients.iter().map(|client| client.outstanding).sum()
    }

    /// Shortest, mean and longest time to an answer, in ms.
    pub fn latency(&self) -> (u64, Mean, u64) {
        let stats = &self.view.stats;
        let mean = Mean::of(stats.latency_total_us, stats.requests.saturating_mul(1000));
        (stats.latency_min_us / 1000, mean, stats.latency_max_us / 1000)
    }

    /// The learners of this kind that are up to date.
    pub fn synced(&self, role: PeerRole) -> impl Iterator<Item = &LearnerView> {
        self.view.learners.iter().filter(move |learner| learner.synced && learner.role == role)
    }

    /// Whether a server votes in the configuration in force.
    pub fn votes(&self, sid: ServerId) -> bool {
        self.membership.ensemble.as_ref().is_some_and(|ensemble| ensemble.is_voter(sid))
    }

    /// The port for plain text, and the one that takes nothing but TLS; -1 if there is none.
    pub fn client_ports(&self) -> (i32, i32) {
        let own = i32::from(self.membership.client_addr.port);
        let Some(tls) = &self.config.tls else { return (own, -1) };
        let secure = tls.addr.as_ref().map_or(-1, |addr| i32::from(addr.port));
        if tls.plain == PlainPort::None { (-1, secure) } else { (own, secure) }
    }

    /// The folder of the snapshots, and that of the logs.
    pub fn folders(&self) -> [PathBuf; 2] {
        let ServerConfig { data_dir, data_log_dir, .. } = &*self.config;
        [data_dir, data_log_dir].map(|dir| PathBuf::from(dir).join(VERSION_FOLDER))
    }

    /// Bytes of all files in each of them; what cannot be read counts as nothing.
    pub fn folder_sizes(&self) -> [u64; 2] {
        let _inspection = crate::descriptors::lock_inspection();
        self.folders().map(|folder| {
            let entries = fs::read_dir(folder).into_iter().flatten().flatten();
            entries.filter_map(|entry| entry.metadata().ok()).map(|file| file.len()).sum()
        })
    }
}

impl Details {
    /// What a client did last.
    pub fn times_of(&self, client: &ClientView) -> ClientTimes {
        self.times.get(&client.conn).copied().unwrap_or_default()
    }

    /// The ephemeral znodes of each session that has any.
    pub fn ephemerals(&self) -> BTreeMap<SessionId, Vec<&Path>> {
        grouped(self.database.iter().flat_map(|database| database.tree.ephemerals()))
    }

    /// The paths that each session watches.
    pub fn watches_by_session(&self) -> BTreeMap<SessionId, Vec<&Path>> {
        let watches = self.watches.iter();
        grouped(watches.flat_map(|(path, sessions)| sessions.iter().map(move |id| (*id, path))))
    }

    /// How many connections watch, how many paths, and how many watches that makes.
    pub fn watch_summary(&self) -> (usize, usize, usize) {
        let total = self.watches.iter().map(|(_, sessions)| sessions.len()).sum();
        (self.watches_by_session().len(), self.watches.len(), total)
    }
}

/// The values of each key.
pub fn grouped<K: Ord, V>(pairs: impl Iterator<Item = (K, V)>) -> BTreeMap<K, Vec<V>> {
    let mut groups: BTreeMap<K, Vec<V>> = BTreeMap::new();
    for (key, value) in pairs {
        groups.entry(key).or_default().push(value);
    }
    groups
}

/// What Java's `FinalRequestProcessor` calls an operation.
pub fn operation(op: Option<i32>) -> &'static str {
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
