//! `GET /live/status`: the state of the ensemble, collected only while a client asks for it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use zablab_core::types::{SessionId, Zxid};

use super::effects::Effect;
use super::partition::BlockedLinks;
use super::recording::RecordingStatus;
use super::supervisor::{self, Observation, ProcessState};
use super::{Live, ServerSpec};
use crate::server::attach::report::{
    ConnectionEntry, Hex, ITEMS_MAX, Report, ServerState, SessionEntry, WatchEntry,
};

const VERSION: u32 = 1;

/// The status document.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Status {
    v: u32,
    tick_ms: u32,
    voters: usize,
    quorum: usize,
    leader: Option<u16>,
    servers: Vec<ServerStatus>,
    /// The zxids in the `recent` lists that are not stale, in rising order. Null stands for any
    /// number of transactions that none of them lists.
    zxids: Vec<Option<Hex>>,
    blocked: BlockedLinks,
    connections: List<OnServer<ConnectionEntry>>,
    sessions: List<SessionStatus>,
    watches: List<OnServer<WatchEntry>>,
    recording: RecordingStatus,
    /// The rules that have not fired, such as `lose-reply create /lock`.
    rules: Vec<String>,
    /// The sessions whose traffic is dropped.
    isolated: Vec<Hex>,
}

#[derive(Serialize)]
struct ServerStatus {
    id: u16,
    observer: bool,
    address: String,
    port: u16,
    log: String,
    process: ProcessState,
    pid: Option<u32>,
    exit: Option<String>,
    /// Whether the process is known to have ended by SIGKILL.
    killed: bool,
    /// Whether `state` is only the last one that was seen.
    stale: bool,
    state: Option<ServerState>,
}

/// The first items of a list, and its length.
#[derive(Serialize)]
struct List<T> {
    total: u64,
    items: Vec<T>,
}

#[derive(Serialize)]
struct OnServer<T> {
    server: u16,
    #[serde(flatten)]
    item: T,
}

/// A session, with the details of its connection if it has one.
#[derive(Serialize)]
struct SessionStatus {
    #[serde(flatten)]
    session: SessionEntry,
    server: Option<u16>,
    remote: Option<String>,
    watches: u64,
}

/// Asks the servers for their state.
pub async fn current(live: &Live) -> Status {
    let servers = live.supervisor.observe_all().await;
    let leader = supervisor::leader(&servers);
    // A paused server keeps its connections and watches.
    let alive = servers.iter().filter(|server| server.process != ProcessState::Down);
    let reports: Vec<(u16, &Report)> =
        alive.filter_map(|server| Some((server.id, server.report.as_deref()?))).collect();
    let rules = live.faults().rules.pending().map(ToString::to_string).collect();
    let isolated = live.faults().effects.isolated_sessions();
    let isolated = isolated.into_iter().map(|id| SessionId(id).into()).collect();

    Status {
        v: VERSION,
        tick_ms: live.options.tick_ms,
        voters: live.voters(),
        quorum: live.quorum(),
        leader: leader.map(|leader| leader.id),
        servers: live.servers().iter().zip(&servers).map(server_status).collect(),
        zxids: ordered_zxids(&servers),
        blocked: live.supervisor.blocked(),
        recording: live.recording().status(),
        connections: merge(&reports, |it| (it.state.connections, &it.connections)),
        sessions: sessions(&servers),
        watches: merge(&reports, |it| (it.state.watches, &it.watches)),
        rules,
        isolated,
    }
}

/// Describes each session on one line.
pub async fn list_sessions(live: &Live) -> String {
    let List { total, mut items } = sessions(&live.supervisor.observe_all().await);
    let state = live.faults();
    items.sort_by_key(|item| state.sessions.name(item.session.id.0.cast_signed()));

    let describe = |SessionStatus { session, server, .. }: &SessionStatus| {
        let id = session.id.0.cast_signed();
        let name = state.sessions.name(id).map_or("-".into(), |name| name.to_string());
        let place = match server {
            _ if state.effects.contains(Effect::Isolated(id)) => "isolated".to_owned(),
            Some(server) => format!("on server {server}"),
            None => "disconnected".to_owned(),
        };
        let mut line = format!("{name} {} {place}, timeout {} ms", session.id, session.timeout_ms);
        if state.sessions.is_exempt(id) {
            line += ", exempt";
        }
        if !session.paths.is_empty() {
            let more = if session.ephemerals > session.paths.len() as u64 { " ..." } else { "" };
            line += &format!(", owns {}{more}", session.paths.join(" "));
        }
        line
    };

    let last = match total.saturating_sub(items.len() as u64) {
        0 if total == 0 => Some("no sessions".to_owned()),
        0 => None,
        more => Some(format!("and {more} more")),
    };
    items.iter().map(describe).chain(last).collect::<Vec<_>>().join("\n")
}

/// Returns whether a session owns ephemeral znodes, or is not among the listed sessions.
pub async fn owns_ephemerals(live: &Live, session: SessionId) -> bool {
    let listed = sessions(&live.supervisor.observe_all().await).items;
    listed.iter().all(|it| it.session.id != session.into() || it.session.ephemerals > 0)
}

fn server_status((spec, server): (&ServerSpec, &Observation)) -> ServerStatus {
    ServerStatus {
        id: spec.id,
        observer: spec.observer,
        address: spec.client.to_string(),
        port: spec.client.port,
        log: spec.log.display().to_string(),
        process: server.process,
        pid: server.pid,
        exit: server.exit.map(|exit| exit.reason()),
        killed: server.exit.is_some_and(|exit| exit.is_kill()),
        stale: server.report.is_some() && !server.is_fresh,
        state: server.report.as_ref().map(|report| report.state.clone()),
    }
}

fn ordered_zxids(servers: &[Observation]) -> Vec<Option<Hex>> {
    let recent = servers.iter().filter_map(Observation::state).flat_map(|state| &state.recent);
    let listed: BTreeSet<Hex> = recent.map(|transaction| transaction.zxid).collect();

    let mut zxids = Vec::new();
    let mut previous = Zxid::ZERO;
    for zxid in listed {
        if !Zxid(zxid.0).follows(previous) {
            zxids.push(None);
        }
        zxids.push(Some(zxid));
        previous = Zxid(zxid.0);
    }
    zxids
}

/// Combines the lists of all servers. If they do not fit, each server gets an equal share.
fn merge<T: Clone>(
    reports: &[(u16, &Report)],
    list_of: fn(&Report) -> (u64, &Vec<T>),
) -> List<OnServer<T>> {
    let row = |index: usize| {
        reports.iter().filter_map(move |(id, report)| Some((*id, list_of(report).1.get(index)?)))
    };
    let items = (0..ITEMS_MAX).flat_map(row).take(ITEMS_MAX);
    let mut items: Vec<_> =
        items.map(|(server, item)| OnServer { server, item: item.clone() }).collect();
    items.sort_by_key(|item| item.server);
    List { total: reports.iter().map(|(_, report)| list_of(report).0).sum(), items }
}

/// Lists the sessions that the server with the most recent history knows.
fn sessions(servers: &[Observation]) -> List<SessionStatus> {
    let mut alive: Vec<(&Observation, &Report)> = servers
        .iter()
        .filter(|server| server.process != ProcessState::Down)
        .filter_map(|server| Some((server, server.report.as_deref()?)))
        .collect();
    alive.sort_by_key(|(server, report)| {
        (server.is_fresh, report.state.current_epoch, report.state.last_committed)
    });

    // A client that has left a paused or partitioned server appears twice; the later entry wins.
    let mut connections = BTreeMap::new();
    for (server, report) in &alive {
        connections.extend(report.connections.iter().map(|it| (it.session, (server.id, it))));
    }

    let Some((_, newest)) = alive.last() else { return List { total: 0, items: Vec::new() } };
    let session = |session: &SessionEntry| {
        let connection = connections.get(&session.id);
        SessionStatus {
            session: session.clone(),
            server: connection.map(|(server, _)| *server),
            remote: connection.map(|(_, connection)| connection.remote.clone()),
            watches: connection.map_or(0, |(_, connection)| connection.watches),
        }
    };
    List { total: newest.session_count, items: newest.sessions.iter().map(session).collect() }
}
