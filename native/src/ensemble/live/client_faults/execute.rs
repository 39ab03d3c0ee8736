//! Executes client faults in `zablab up`, by sending commands to the attached servers.

use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout_at};
use zablab_core::types::SessionId;

use super::expire::close_session;
use super::log::LogEntry;
use super::phrase::Phrase;
use super::syntax::ClientFault;
use crate::ensemble::live::action::Action;
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::effects::{Effect, Owner};
use crate::ensemble::live::supervisor::{self, ProcessState};
use crate::ensemble::live::{Live, status, wait};
use crate::server::attach::protocol::{Command, Reply};
use crate::server::attach::session::{FoundSession, SessionSelector};

/// The delay before another attempt to close a session.
const RETRY_DELAY: Duration = Duration::from_millis(20);

/// The replies that servers owe, by server id.
type PendingReplies = Vec<(u16, oneshot::Receiver<Reply>)>;

/// Executes a fault. Returns it with a session id in place of `owner PATH`, and what happened.
///
/// # Errors
/// Fails if the session does not exist, or if the ensemble does not respond before the deadline.
pub async fn execute(
    live: &Live,
    fault: ClientFault,
    deadline: Instant,
) -> Result<(Action, String), ApiError> {
    let announce = |fault| {
        let action = Action::Client(fault);
        live.on_action(&action);
        action
    };

    match fault {
        ClientFault::Add(rule) => {
            live.faults().rules.add(rule.clone()).map_err(ApiError::not_possible)?;
            let message = format!("added the rule '{rule}'");
            let action = announce(ClientFault::Add(rule));
            apply_policy(live, deadline).await?;
            Ok((action, message))
        }
        ClientFault::Clear => {
            let action = announce(ClientFault::Clear);
            let count = live.faults().rules.clear();
            // A server that still has a rule asks before it fires, so there is nothing to wait for.
            publish_policy(live);
            Ok((action, format!("removed {count} rule{}", if count == 1 { "" } else { "s" })))
        }
        ClientFault::Mark(ref text) => {
            mark(live, text.clone());
            Ok((Action::Client(fault), "added the mark".into()))
        }
        ClientFault::Sessions => Ok((Action::Client(fault), status::list_sessions(live).await)),
        ClientFault::Isolate(selector) => {
            let id = find(live, &selector, deadline).await?.id;
            let action = isolate(live, id, Owner::Action, deadline).await?;
            Ok((action, format!("isolated session {}", SessionId(id))))
        }
        ClientFault::Disconnect(selector) => {
            let FoundSession { id, link, .. } = find(live, &selector, deadline).await?;
            let session = SessionId(id);
            if link.is_none() {
                let reason = format!("session {session} is not connected to a running server");
                return Err(ApiError::not_possible(reason));
            }
            let action = announce(ClientFault::Disconnect(SessionSelector::Id(id)));
            close_connections(live, id, deadline).await?;
            Ok((action, format!("closed the connection of session {session}")))
        }
        ClientFault::Expire(selector) => {
            let session = find(live, &selector, deadline).await?;
            let leader = find_leader(live).await.ok_or_else(|| {
                ApiError::not_possible("cannot expire a session: the ensemble has no leader")
            })?;
            let action = announce(ClientFault::Expire(SessionSelector::Id(session.id)));
            expire(live, session, leader, deadline).await?;
            Ok((action, format!("expired session {}", SessionId(session.id))))
        }
    }
}

/// Adds a mark to the recording and to the traffic log.
pub fn mark(live: &Live, text: String) {
    live.faults().log(LogEntry::Note(format!("mark: {text}")));
    Phrase::Text { text }.record(live, "mark");
}

/// Closes the connections that a session has now. If each server looked for the session by itself,
/// a slow one could close the client's next connection too.
async fn close_connections(live: &Live, session: i64, deadline: Instant) -> Result<(), ApiError> {
    let lookup = Command::FindSession(SessionSelector::Id(session));
    let mut pending = Vec::new();
    for reply in ask_running(live, &lookup, deadline).await? {
        if let Reply::Session(lookup) = reply
            && let Ok(FoundSession { link: Some((server, conn)), .. }) = lookup.found
            && let Some(connection) = live.supervisor.connection(server)
        {
            pending.push((server, connection.send(Command::Close { conn })));
        }
    }
    collect(live, pending, deadline).await.map(drop)
}

/// Isolates a session on behalf of `owner`, and returns the action that it has recorded.
///
/// # Errors
/// Fails if a running server does not respond before the deadline.
pub(super) async fn isolate(
    live: &Live,
    session: i64,
    owner: Owner,
    deadline: Instant,
) -> Result<Action, ApiError> {
    let action = Action::Client(ClientFault::Isolate(SessionSelector::Id(session)));
    live.on_action(&action);
    live.faults().effects.add(Effect::Isolated(session), owner);
    apply_policy(live, deadline).await?;
    Ok(action)
}

/// Closes a session's connection, and keeps its client from reconnecting until `owner` has ended.
///
/// # Errors
/// Fails if a running server does not respond before the deadline.
pub(super) async fn keep_disconnected(
    live: &Live,
    session: i64,
    owner: Owner,
    deadline: Instant,
) -> Result<(), ApiError> {
    let is_isolated = live.faults().effects.contains(Effect::Isolated(session));
    live.faults().effects.add(Effect::Isolated(session), owner);
    if is_isolated {
        // An isolated client must notice nothing.
        return Ok(());
    }

    apply_policy(live, deadline).await?;
    ask_running(live, &Command::Disconnect { session }, deadline).await.map(drop)
}

/// Publishes the policy, and waits until the running servers apply it.
///
/// # Errors
/// Fails if a running server does not respond before the deadline.
pub async fn apply_policy(live: &Live, deadline: Instant) -> Result<(), ApiError> {
    collect(live, publish_policy(live), deadline).await.map(drop)
}

/// Sends the policy to every attached server. A server that attaches later is welcomed with it.
pub(in crate::ensemble::live) fn publish_policy(live: &Live) -> PendingReplies {
    let attached = |id| Some((id, live.supervisor.connection(id)?));
    let connections: Vec<_> = live.servers().iter().filter_map(|it| attached(it.id)).collect();
    // The lock orders concurrent updates, so the last policy that a server receives is current.
    let state = live.faults();
    connections.iter().map(|(id, it)| (*id, it.send(Command::SetPolicy(state.policy())))).collect()
}

pub(super) async fn ask_running(
    live: &Live,
    command: &Command,
    deadline: Instant,
) -> Result<Vec<Reply>, ApiError> {
    let send = |id| Some((id, live.supervisor.connection(id)?.send(command.clone())));
    let running = live.servers().iter().map(|it| it.id).filter(|id| is_running(live, *id));
    let pending = running.filter_map(send).collect();
    collect(live, pending, deadline).await
}

/// Waits for the replies of running servers, and skips a server that exits meanwhile.
async fn collect(
    live: &Live,
    pending: PendingReplies,
    deadline: Instant,
) -> Result<Vec<Reply>, ApiError> {
    let mut replies = Vec::new();
    for (id, reply) in pending {
        if is_running(live, id) {
            let silent = |_| ApiError::timeout(format!("timed out: server {id} does not respond"));
            replies.extend(timeout_at(deadline, reply).await.map_err(silent)?);
        }
    }
    Ok(replies)
}

fn is_running(live: &Live, id: u16) -> bool {
    live.supervisor.process_state(id) == ProcessState::Running
}

/// Finds a session on the most up-to-date server. It counts as connected if it is on any server.
pub(super) async fn find(
    live: &Live,
    selector: &SessionSelector,
    deadline: Instant,
) -> Result<FoundSession, ApiError> {
    let selector = live.faults().sessions.resolve(selector);
    let mut lookups = Vec::new();
    for reply in ask_running(live, &Command::FindSession(selector), deadline).await? {
        if let Reply::Session(lookup) = reply {
            lookups.push(lookup);
        }
    }

    let latest = lookups.iter().max_by_key(|lookup| lookup.last_zxid);
    let latest = latest.ok_or_else(|| ApiError::not_possible("no server is running"))?;
    let session = latest.found.clone().map_err(ApiError::not_possible)?;

    let found = lookups.iter().flat_map(|lookup| &lookup.found);
    let link = found.filter(|it| it.id == session.id).find_map(|it| it.link);
    Ok(FoundSession { link, ..session })
}

/// Returns the first ephemeral znodes with their owners, or none if no leader responds.
pub async fn list_ephemerals(live: &Live, deadline: Instant) -> Vec<(i64, String)> {
    let leader = find_leader(live).await.and_then(|id| live.supervisor.connection(id));
    let Some(leader) = leader else { return Vec::new() };
    match timeout_at(deadline, leader.send(Command::ListEphemerals)).await {
        Ok(Ok(Reply::Ephemerals(znodes))) => znodes,
        _ => Vec::new(),
    }
}

/// Returns the id of the established leader.
pub(super) async fn find_leader(live: &Live) -> Option<u16> {
    supervisor::leader(&live.supervisor.observe_all().await).map(|server| server.id)
}

/// Closes a session, and retries if its owner takes it back first or the leader changes.
async fn expire(
    live: &Live,
    session: FoundSession,
    mut leader: u16,
    deadline: Instant,
) -> Result<(), ApiError> {
    let id = SessionId(session.id);
    let mut reason = "the leader does not respond".to_owned();
    let attempts = async {
        let spec = |server: u16| &live.servers()[usize::from(server) - 1];
        while let Err(error) = close_session(spec(leader), id, session.timeout_ms).await {
            reason = format!("server {leader}: {error}");
            sleep(RETRY_DELAY).await;
            leader = find_leader(live).await.unwrap_or(leader);
        }
    };

    if timeout_at(deadline, attempts).await.is_err() {
        return Err(ApiError::timeout(format!("timed out: cannot close session {id}: {reason}")));
    }

    // Let the followers delete the ephemeral znodes too. The session has ended even if they cannot.
    let _ = wait::wait(live, deadline).await;
    Ok(())
}
