//! Decides about the requests that servers hold, and injects the faults of the rules that fire.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout};
use zablab_core::types::SessionId;

use super::execute::{end_isolation, find, mark, publish_policy, while_disconnected};
use super::filter::Arrival;
use super::log::{Link, LogEntry};
use super::request::Marker;
use super::rule::{Fault, Loss, Rule};
use super::session::{FoundSession, SessionSelector};
use super::syntax::ClientFault;
use crate::live::action::{Action, ProcessAction, Servers};
use crate::live::api::ApiError;
use crate::live::execute::{ACTION_TIMEOUT, execute};
use crate::live::protocol::Command;
use crate::live::{Live, status, wait};

/// How often to check whether an isolated session has expired.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The time for a client to notice its closed connection before its session ends. A running client
/// always gets such a warning from ZooKeeper, and a correct leader relies on it to step down.
const EXPIRY_NOTICE: Duration = Duration::from_millis(250);

/// Handles a request that a server has announced.
pub fn on_arrival(live: &Arc<Live>, link: Link, arrival: Arrival) {
    let Arrival { session, timeout_ms, request, is_held, traffic } = arrival;
    let held = HeldRequest { live: Arc::clone(live), link, session };
    let is_page = session.is_some_and(|id| live.gateway.owns_session(SessionId(id)));
    if !is_held {
        if let Some(session) = session.filter(|_| !is_page) {
            live.faults().assign_name(session);
        }
        return;
    }
    let rule = if is_page { None } else { live.faults().on_request(session, &request) };
    if let Some(rule) = &rule {
        held.announce(rule);
    }
    match (request.marker(), session.zip(traffic)) {
        (Some(Marker::Mark(text)), _) => mark(live, text),
        (None, Some((session, traffic))) => {
            live.faults().log(LogEntry::Traffic { session, link, traffic });
        }
        _ => {}
    }
    match rule {
        Some(rule) => drop(tokio::spawn(held.fire(rule, timeout_ms))),
        None => held.decide(None),
    }
}

/// A request that waits in its server's filter.
struct HeldRequest {
    live: Arc<Live>,
    link: Link,
    session: Option<i64>,
}

impl HeldRequest {
    fn send(&self, command: Command) {
        if let Some(connection) = self.live.supervisor.connection(self.link.0) {
            drop(connection.send(command));
        }
    }

    fn decide(&self, loss: Option<Loss>) {
        self.send(Command::Decide { conn: self.link.1, loss });
    }

    /// Adds the fault to the traffic log, and explains it in the recording of `explore`.
    fn announce(&self, rule: &Rule) {
        let mut state = self.live.faults();
        state.log(LogEntry::Fault(rule.describe()));
        if state.log.is_some() {
            self.live.on_action(&Action::Client(ClientFault::Mark(rule.describe())));
        }
    }

    fn note(&self, text: String) {
        self.live.faults().log(LogEntry::Note(text));
    }

    async fn fire(self, rule: Rule, timeout_ms: i32) {
        publish_policy(&self.live);
        let keep_alive = async {
            loop {
                sleep(millis(timeout_ms).max(POLL_INTERVAL) / 2).await;
                self.send(Command::KeepAlive { conn: self.link.1 });
            }
        };
        let result = tokio::select! {
            result = self.inject(&rule.fault) => result,
            () = keep_alive => Ok(()),
        };
        if let Err(error) = result {
            self.live.faults().failed.push((rule, error.message));
            self.decide(None);
        }
    }

    /// Injects the fault, and decides about the request unless that fails.
    async fn inject(&self, fault: &Fault) -> Result<(), ApiError> {
        let Some(target) = fault.target() else {
            match fault {
                Fault::LoseRequest => self.decide(Some(Loss::Request)),
                Fault::LoseReply => self.decide(Some(Loss::Reply)),
                _ => self.kill_leader().await?,
            }
            return Ok(());
        };
        let deadline = Instant::now() + ACTION_TIMEOUT;
        let session = find(&self.live, target, deadline).await?;
        let (target, is_sender) =
            (SessionSelector::Id(session.id), self.session == Some(session.id));
        match fault {
            Fault::Isolate(_) => return self.isolate(session).await,
            Fault::Expire(_) => {
                let expire = async {
                    sleep(EXPIRY_NOTICE).await;
                    execute(&self.live, Action::Client(ClientFault::Expire(target))).await
                };
                while_disconnected(&self.live, session.id, deadline, expire).await?;
            }
            _ => drop(execute(&self.live, Action::Client(ClientFault::Disconnect(target))).await?),
        }
        self.decide(is_sender.then_some(Loss::Request));
        Ok(())
    }

    async fn kill_leader(&self) -> Result<(), ApiError> {
        let (sender, executed) = oneshot::channel();
        self.live.faults().withheld.insert(self.link, sender);
        self.decide(Some(Loss::WithheldReply));
        let result = match timeout(ACTION_TIMEOUT, executed).await {
            Ok(_) => {
                execute(&self.live, Action::Process(ProcessAction::Kill, Servers::Leader)).await
            }
            Err(_) => Err(ApiError::timeout("timed out: the request was not executed")),
        };
        self.live.faults().withheld.remove(&self.link);
        self.send(Command::Close { conn: self.link.1 });
        result.map(drop)
    }

    /// Isolates a session, and releases the request once the session has expired. A client that had
    /// ephemeral znodes stays isolated for half its timeout more, while others take over its role.
    async fn isolate(&self, session: FoundSession) -> Result<(), ApiError> {
        let (live, selector) = (&self.live, SessionSelector::Id(session.id));
        let owns_ephemerals = status::owns_ephemerals(live, SessionId(session.id)).await;
        execute(live, Action::Client(ClientFault::Isolate(selector.clone()))).await?;
        let deadline = Instant::now() + millis(session.timeout_ms) + ACTION_TIMEOUT;
        while find(live, &selector, deadline).await.is_ok() {
            if !live.faults().isolated.contains(&session.id) {
                return Err(ApiError::not_possible("`heal` ended the isolation before the expiry"));
            }
            if Instant::now() > deadline {
                end_isolation(live, session.id);
                return Err(ApiError::timeout("timed out: the session did not expire"));
            }
            sleep(POLL_INTERVAL).await;
        }
        // Let the followers delete the ephemeral znodes too.
        let _ = wait::wait(live, deadline).await;
        let name = live.faults().name(session.id);
        let name = name.map_or(selector, SessionSelector::Name);
        self.note(format!("the servers have expired session {name}, but cannot tell its client"));
        self.decide(None);
        if owns_ephemerals {
            sleep(millis(session.timeout_ms) / 2).await;
        }
        self.note(format!("the network of session {name} works again"));
        end_isolation(live, session.id);
        Ok(())
    }
}

fn millis(ms: i32) -> Duration {
    Duration::from_millis(ms.unsigned_abs().into())
}
