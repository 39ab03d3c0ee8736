//! The fault `outage`: all servers crash, and start again after a session timeout has passed.

use std::time::Duration;

use futures_util::future::try_join_all;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::execute::find_leader;
use super::held_request::HeldRequest;
use crate::ensemble::live::Live;
use crate::ensemble::live::action::{Action, ProcessAction, Servers};
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::effects::{Effect, Owner};
use crate::ensemble::live::execute::{ACTION_TIMEOUT, end_effects};
use crate::ensemble::live::supervisor::ProcessState;
use crate::server::attach::pattern::Loss;

/// How often to check whether a leader has been elected.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How long a quorum may try to elect a leader after an outage, before the other servers start.
const ELECTION_TIME_MAX: Duration = Duration::from_secs(4);
/// How long before the end of an outage servers are spawned. It is below their handshake timeout.
const SPAWN_LEAD_TIME: Duration = Duration::from_secs(5);

/// Injects an outage, or the delay that replaces it in a control run.
///
/// # Errors
/// Fails if a server does not stop or start, or if no leader is elected afterwards.
pub(super) async fn outage(held: &HeldRequest, owner: Owner) -> Result<(), ApiError> {
    let control_delay = held.live.faults().outages.on_start();
    let Some(delay) = control_delay else { return stop_and_restart(held, owner).await };
    sleep(delay).await;
    held.decide(None);
    Ok(())
}

/// Kills the servers, and restarts them after the sender's session timeout has passed.
/// The session is then still alive, because a new leader restarts all timeouts.
async fn stop_and_restart(held: &HeldRequest, owner: Owner) -> Result<(), ApiError> {
    let live = &held.live;
    let ids = stop_servers(live, owner).await?;
    // The request's server survives if it was paused just now.
    held.decide(Some(Loss::Request));

    // The Java client expires its session after this time (`ClientCnxn.expirationTimeout`).
    let restart = Instant::now() + held.session_timeout() * 4 / 3;
    // A server that joins an election late can stall it for several seconds.
    let quorum = &ids[..live.quorum().min(ids.len())];
    let is_in_quorum = |effect, other| {
        other == owner && matches!(effect, Effect::Down(id) if quorum.contains(&id))
    };
    let is_exploring = live.faults().is_exploring();
    let mut started = if is_exploring {
        start_punctually(live, is_in_quorum, restart).await?
    } else {
        sleep_until(restart).await;
        end_effects(live, is_in_quorum).await?.len()
    };
    held.note("the servers start again, and give each session a new timeout".into());

    // Other faults may keep too many servers down for an election.
    let is_elected =
        started >= live.quorum() && timeout(ELECTION_TIME_MAX, election(live)).await.is_ok();
    started += end_effects(live, |_, other| other == owner).await?.len();
    if is_elected || started < live.quorum() {
        return Ok(());
    }
    let elected = timeout(ACTION_TIMEOUT, election(live)).await;
    elected.map_err(|_| ApiError::timeout("timed out: no leader was elected after the outage"))
}

/// Kills the running servers. Returns them, and those that another outage keeps down. A server that
/// was killed or paused before stays so.
async fn stop_servers(live: &Live, owner: Owner) -> Result<Vec<u16>, ApiError> {
    let _lock = live.action_lock.lock().await;
    let mut running = Vec::new();
    let mut owned = Vec::new();
    for id in live.servers().iter().map(|server| server.id) {
        let is_running = live.supervisor.process_state(id) == ProcessState::Running;
        if is_running {
            running.push(id);
        }
        let effects = &mut live.faults().effects;
        if is_running || effects.contains(Effect::Down(id)) {
            effects.add(Effect::Down(id), owner);
            owned.push(id);
        }
    }

    if !running.is_empty() {
        live.on_action(&Action::Process(ProcessAction::Kill, Servers::from_ids(&running)));
    }
    // If they stopped in turn, clients would move to the remaining servers.
    try_join_all(running.iter().map(|id| live.supervisor.kill(*id))).await?;
    Ok(owned)
}

/// Spawns servers in advance, holds them until `restart`, and returns their number. On a busy
/// machine, the start of their processes would otherwise add seconds to an outage, and tests would
/// miss deadlines.
async fn start_punctually(
    live: &Live,
    is_selected: impl Fn(Effect, Owner) -> bool,
    restart: Instant,
) -> Result<usize, ApiError> {
    sleep(restart.duration_since(Instant::now()).saturating_sub(SPAWN_LEAD_TIME)).await;
    live.faults().outages.restart = Some(restart);
    let ended = live.faults().effects.release(is_selected);
    let mut ids = Vec::new();
    for effect in ended {
        if let Effect::Down(id) = effect {
            live.supervisor.spawn(id)?;
            ids.push(id);
        }
    }

    sleep_until(restart).await;
    if !ids.is_empty() {
        live.on_action(&Action::Process(ProcessAction::Start, Servers::from_ids(&ids)));
    }
    Ok(ids.len())
}

/// Waits for a leader, and notes the end of the outage.
async fn election(live: &Live) {
    while find_leader(live).await.is_none() {
        sleep(POLL_INTERVAL).await;
    }
    live.faults().outages.on_end();
}
