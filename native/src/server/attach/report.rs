//! A summary of bounded size that an attached server makes of its state when `up` asks for it.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use zablab_core::endpoint::Endpoint;
use zablab_core::process::Process;
use zablab_core::text;
use zablab_core::tree::Watch;
use zablab_core::txn::{LogRecord, Txn};
use zablab_core::types::{SessionId, Zxid};
use zablab_core::view::{ClientView, ServerView, SessionView};

/// Runtime limit (live mode): Connections, sessions and watches that the live view lists. The
/// others are only counted.
pub const ITEMS_MAX: usize = 200;
/// A server lists more connections than the status shows, so that the server of each listed session
/// is known even if some connections belong to sessions that have just ended.
const CONNECTIONS_MAX: usize = 2 * ITEMS_MAX;
/// The number of recent transactions in a report.
const RECENT_TRANSACTIONS: usize = 8;
/// The number of ephemeral znodes that are listed for each session.
const PATHS_PER_SESSION: usize = 3;
/// Longer paths end in an ellipsis.
const PATH_CHARS_MAX: usize = 256;

/// A zxid or session id, written as a hexadecimal string because JSON numbers have 53 bits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Hex(pub u64);

impl From<SessionId> for Hex {
    fn from(session: SessionId) -> Hex {
        Hex(session.0.cast_unsigned())
    }
}

impl fmt::Display for Hex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}

impl Serialize for Hex {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Hex {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Hex, D::Error> {
        let text = String::deserialize(deserializer)?;
        u64::from_str_radix(text.trim_start_matches("0x"), 16).map(Hex).map_err(de::Error::custom)
    }
}

/// The state of one server.
#[derive(Debug, Serialize, Deserialize)]
pub struct Report {
    /// Whether the server's initial ports are open.
    pub is_listening: bool,
    pub state: ServerState,
    /// The learners that this server has synchronized as their leader.
    pub learners: Vec<i64>,
    /// The first connections that have a session, ordered by session.
    pub connections: Vec<ConnectionEntry>,
    /// The number of sessions in the ensemble, as far as this server knows.
    pub session_count: u64,
    /// The first sessions, ordered by id.
    pub sessions: Vec<SessionEntry>,
    /// The first watches, ordered by path.
    pub watches: Vec<WatchEntry>,
}

/// The part of a [`Report`] that the status shows for each server.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ServerState {
    /// The name of a [`Role`](zablab_core::trace::Role).
    pub role: String,
    /// The name of a [`Phase`](zablab_core::trace::Phase).
    pub phase: String,
    pub serving: bool,
    pub leader: Option<i64>,
    pub accepted_epoch: u32,
    pub current_epoch: u32,
    /// The election round.
    pub round: u64,
    pub vote: Option<VoteEntry>,
    pub last_logged: Hex,
    /// The last zxid applied to the tree.
    pub last_committed: Hex,
    /// The last transactions in memory, oldest first.
    pub recent: Vec<TransactionEntry>,
    pub znodes: u64,
    pub ephemerals: u64,
    /// Above [`ITEMS_MAX`], a persistent watch counts twice, as in `mntr`.
    pub watches: u64,
    /// The number of connections that have a session.
    pub connections: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct VoteEntry {
    pub leader: i64,
    pub zxid: Hex,
    pub epoch: u32,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TransactionEntry {
    pub zxid: Hex,
    pub op: String,
    pub path: Option<String>,
    pub durable: bool,
    /// Whether the server is in a role, and knows that the transaction is committed.
    pub committed: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ConnectionEntry {
    pub remote: String,
    pub session: Hex,
    pub outstanding: u64,
    pub watches: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SessionEntry {
    pub id: Hex,
    pub timeout_ms: i32,
    pub ephemerals: u64,
    /// The first ephemeral znodes.
    pub paths: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct WatchEntry {
    pub session: Hex,
    pub path: String,
    pub kind: String,
}

impl ServerState {
    /// Returns whether the server is an established leader, or runs standalone.
    pub fn leads(&self) -> bool {
        self.serving && matches!(self.role.as_str(), "Leading" | "Standalone")
    }

    /// Returns the mode of a serving server, as `srvr` reports it.
    pub fn mode(&self) -> Option<&'static str> {
        match self.role.as_str() {
            _ if !self.serving => None,
            "Leading" => Some("leader"),
            "Following" => Some("follower"),
            "Observing" => Some("observer"),
            "Standalone" => Some("standalone"),
            _ => None,
        }
    }
}

impl Report {
    /// Summarizes the state of `endpoint`. The cost does not depend on the size of the tree.
    pub fn new(endpoint: &Endpoint, is_listening: bool) -> Report {
        let view = endpoint.view();
        let mut all_watches = endpoint.watches();
        let watches: Vec<_> = all_watches.by_ref().take(ITEMS_MAX).map(watch_entry).collect();
        let complete = if all_watches.next().is_none() { Some(watches.as_slice()) } else { None };

        let mut clients: Vec<_> =
            view.clients.iter().filter_map(|client| Some((client.session?, client))).collect();
        clients.sort_unstable_by_key(|(session, _)| *session);
        let connection = |(session, client): &(SessionId, &ClientView)| {
            let session = Hex::from(*session);
            let count = |all: &[WatchEntry]| all.iter().filter(|it| it.session == session).count();
            ConnectionEntry {
                remote: client.remote.clone(),
                session,
                outstanding: client.outstanding,
                watches: complete.map_or(client.watches, |all| count(all) as u64),
            }
        };
        let session = |session: &SessionView| {
            let paths = endpoint.database().tree.ephemerals_of(session.id);
            SessionEntry {
                id: session.id.into(),
                timeout_ms: session.timeout_ms,
                ephemerals: session.ephemerals,
                paths: paths.take(PATHS_PER_SESSION).map(|path| shorten(path)).collect(),
            }
        };
        let watch_count = complete.map_or(view.watch_count, |all| all.len() as u64);
        Report {
            is_listening,
            state: server_state(endpoint, &view, watch_count, clients.len() as u64),
            learners: view.learners.iter().filter(|it| it.synced).map(|it| it.sid.0).collect(),
            connections: clients.iter().take(CONNECTIONS_MAX).map(connection).collect(),
            session_count: view.sessions.len() as u64,
            sessions: view.sessions.iter().take(ITEMS_MAX).map(session).collect(),
            watches,
        }
    }
}

fn server_state(
    endpoint: &Endpoint,
    view: &ServerView,
    watches: u64,
    connections: u64,
) -> ServerState {
    let history = endpoint.history();
    // A server without a leader has applied its whole log, committed or not.
    let learns_commits = view.serving && !view.read_only;
    let committed = match endpoint.committed() {
        _ if !learns_commits => Zxid::ZERO,
        committed => committed.unwrap_or(view.last_applied),
    };
    let records = history.applied().iter().chain(history.pending()).rev();
    let entry = |record: &LogRecord| transaction_entry(record, view.last_durable, committed);
    let mut recent: Vec<_> = records.take(RECENT_TRANSACTIONS).map(entry).collect();
    recent.reverse();

    ServerState {
        role: format!("{:?}", view.role),
        phase: format!("{:?}", view.phase),
        serving: view.serving,
        leader: view.leader.map(|leader| leader.0),
        accepted_epoch: view.epochs.accepted.0,
        current_epoch: view.epochs.current.0,
        round: view.round.0,
        vote: view.vote.filter(|vote| vote.leader.is_valid()).map(|vote| VoteEntry {
            leader: vote.leader.0,
            zxid: Hex(vote.zxid.0),
            epoch: vote.peer_epoch.0,
        }),
        last_logged: Hex(view.last_logged.0),
        last_committed: Hex(view.last_applied.0),
        recent,
        znodes: view.node_count,
        ephemerals: view.ephemeral_count,
        watches,
        connections,
    }
}

fn transaction_entry(record: &LogRecord, durable: Zxid, committed: Zxid) -> TransactionEntry {
    let (op, path) = match &record.txn {
        Txn::CreateSession { .. } => ("createSession", None),
        Txn::CloseSession { .. } => ("closeSession", None),
        Txn::Error(_) => ("error", None),
        Txn::Create(create) => ("create", Some(&create.path)),
        Txn::Delete { path, .. } => ("delete", Some(path)),
        Txn::SetData { path, reconfig: true, .. } => ("reconfig", Some(path)),
        Txn::SetData { path, .. } => ("setData", Some(path)),
        Txn::SetAcl { path, .. } => ("setACL", Some(path)),
        Txn::Check { path, .. } => ("check", Some(path)),
        Txn::Multi(_) => ("multi", None),
    };

    let path = path.map(|path| shorten(path));
    let zxid = record.zxid();
    let durable = zxid <= durable;
    let committed = zxid <= committed;
    TransactionEntry { zxid: Hex(zxid.0), op: op.into(), path, durable, committed }
}

fn watch_entry((session, watch): (SessionId, Watch)) -> WatchEntry {
    let (kind, path) = match &watch {
        Watch::Data(path) => ("data", path),
        Watch::Child(path) => ("children", path),
        Watch::Persistent(path) => ("persistent", path),
        Watch::Recursive(path) => ("recursive", path),
    };
    WatchEntry { session: session.into(), path: shorten(path), kind: kind.into() }
}

fn shorten(path: &str) -> String {
    text::shorten(path, PATH_CHARS_MAX)
}
