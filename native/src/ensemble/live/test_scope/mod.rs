//! The routes under `/live/test/`, which explain a failed test and undo its faults.

mod checkpoint;
mod report;

use std::sync::Arc;
use std::time::SystemTime;

use axum::response::Response;
use serde::Deserialize;
use serde_json::json;
use tokio::time::Instant;

pub use self::checkpoint::Checkpoint;
pub use self::report::Report;
use super::Live;
use super::action::{Action, ProcessAction};
use super::api::{ApiError, ApiRequest, json_response};
use super::client_faults::ClientFault;
use super::client_faults::log::LogEntry;
use super::client_faults::state::FaultState;
use super::execute::ACTION_TIMEOUT;
use crate::server::attach::session::SessionSelector;

/// The tests that have begun. A test's id is the index of its checkpoint.
#[derive(Default)]
pub struct Tests {
    checkpoints: Vec<Checkpoint>,
    /// The number of tests that began before the last action.
    before_last_action: usize,
}

#[derive(Deserialize)]
struct TestRequest {
    test: usize,
}

pub(super) async fn begin(live: &Live) -> Result<Response, ApiError> {
    let checkpoint = Checkpoint::take(live).await?;
    let mut tests = live.tests.lock().await;
    let id = tests.checkpoints.len();
    tests.checkpoints.push(checkpoint);
    Ok(json_response(&json!({ "test": id, "isExploring": live.faults().is_exploring() })))
}

pub(super) async fn report(live: &Live, request: &ApiRequest) -> Result<Response, ApiError> {
    let checkpoint = find(live, request.json::<TestRequest>()?.test).await?;
    Ok(json_response(&Report::since(live, &checkpoint).await))
}

pub(super) async fn restore(live: &Arc<Live>, request: &ApiRequest) -> Result<Response, ApiError> {
    let id = request.json::<TestRequest>()?.test;
    let checkpoint = find(live, id).await?;

    // The faults of `explore` stay, unless the test has added its own.
    let has_acted = id < live.tests.lock().await.before_last_action;
    if has_acted || !live.faults().is_exploring() {
        checkpoint.restore(live, Instant::now() + ACTION_TIMEOUT).await?;
    }
    Ok(json_response(&json!({ "message": "undid the faults of the test" })))
}

async fn find(live: &Live, id: usize) -> Result<Checkpoint, ApiError> {
    let checkpoint = live.tests.lock().await.checkpoints.get(id).cloned();
    checkpoint.ok_or_else(|| ApiError::invalid(format!("test {id} has not begun")))
}

/// Adds an action that a test has executed to the trace.
pub(super) async fn on_action(live: &Live, action: &Action, started: SystemTime) {
    let mut tests = live.tests.lock().await;
    let mut state = live.faults();
    let Some(entry) = log_entry(&state, action) else { return };
    tests.before_last_action = tests.checkpoints.len();

    // `explore` takes every fault in its log for one of its own.
    if let Some(log) = &mut state.log
        && log.is_passive
    {
        log.insert(started, entry);
    }
}

/// Returns `None` for an action that changes nothing.
fn log_entry(state: &FaultState, action: &Action) -> Option<LogEntry> {
    use ClientFault::{Add, Clear, Disconnect, Expire, Isolate, Mark, Sessions};
    use ProcessAction::{Kill, Pause, Resume, Start};

    Some(match action {
        Action::Wait | Action::Client(Mark(_) | Sessions) => return None,
        Action::Client(Add(rule)) => LogEntry::Note(format!("new rule: {rule}")),
        Action::Client(Disconnect(session)) => session_fault(state, session, "is disconnected"),
        Action::Client(Expire(session)) => session_fault(state, session, "expires"),
        Action::Client(Isolate(session)) => session_fault(state, session, "is isolated"),
        Action::Process(Kill | Pause, _) | Action::Partition(_) | Action::Isolate(_) => {
            LogEntry::Fault(action.to_string())
        }
        Action::Process(Start | Resume, _) | Action::Heal(_) | Action::Client(Clear) => {
            LogEntry::Note(action.to_string())
        }
    })
}

fn session_fault(state: &FaultState, session: &SessionSelector, effect: &str) -> LogEntry {
    if let SessionSelector::Id(id) = session
        && let Some(name) = state.sessions.name(*id)
    {
        return LogEntry::Fault(format!("session {name} {effect}"));
    }
    LogEntry::Fault(format!("session {session} {effect}"))
}
