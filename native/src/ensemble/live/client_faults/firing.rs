//! Decides about the requests that servers hold, and injects the faults of the rules that fire.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep, sleep_until, timeout};
use zablab_core::types::SessionId;

use super::awaited::Awaited;
use super::execute::{find, isolate, keep_disconnected, mark, publish_policy};
use super::held_request::{HeldRequest, millis};
use super::log::{Link, LogEntry, RequestId};
use super::rule::{Delayed, Fault, Rule};
use super::state::FaultState;
use super::syntax::ClientFault;
use super::{delay, outage};
use crate::ensemble::live::action::{Action, ProcessAction, Servers};
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::effects::{Effect, Owner};
use crate::ensemble::live::execute::{ACTION_TIMEOUT, end_effects, execute};
use crate::ensemble::live::{Live, status, wait};
use crate::server::attach::filter::Arrival;
use crate::server::attach::pattern::Loss;
use crate::server::attach::protocol::Command;
use crate::server::attach::request::{Marker, Operation};
use crate::server::attach::session::{FoundSession, SessionName, SessionSelector};

/// How often to check whether an isolated session has expired.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The time for a client to notice its closed connection before its session ends. A running client
/// always gets such a warning from ZooKeeper, and a correct leader relies on it to step down.
const EXPIRY_NOTICE: Duration = Duration::from_millis(250);

/// Applies the rules to a request. Returns its id if it is logged, and executed without a fault.
pub fn admit(live: &Arc<Live>, link: Link, arrival: Arrival) -> Option<RequestId> {
    let held = HeldRequest::new(live, link, arrival);
    let Arrival { session, ref request, is_held, .. } = held.arrival;
    let is_page = session.is_some_and(|id| live.api.gateway.owns_session(SessionId(id)));
    if !is_page
        && !request.is_on_session()
        && let Some(session) = session
    {
        name_session(live, &mut live.faults(), session);
    }
    if !is_held {
        return None;
    }

    if held.arrival.request.operation != Operation::Reconnect {
        live.faults().search.on_session_timeout(held.session_timeout());
    }
    let fired = if is_page { None } else { live.faults().on_request(session, request) };
    if let Some(index) = fired {
        let rule = live.faults().rules.get(index).clone();
        held.announce(&rule);
        if !matches!(rule.fault, Fault::Delay(Delayed::Request, _)) {
            held.log();
        }
        tokio::spawn(held.fire(index, rule));
        return None;
    }

    let id = if is_page || request.marker().is_some() { None } else { held.log() };
    if let Some(Marker::Mark(text)) = request.marker() {
        mark(live, text);
    }

    let delay_end = live.faults().control_delay_end(session);
    if let Some(end) = delay_end {
        tokio::spawn(async move {
            held.keep_alive_during(sleep_until(end)).await;
            held.decide(None);
        });
        return None;
    }

    held.decide(None);
    id
}

/// Returns the name of a session. If traffic is logged, the recording gets each new name too.
pub fn name_session(live: &Live, state: &mut FaultState, session: i64) -> SessionName {
    let is_new = state.sessions.name(session).is_none();
    let name = state.assign_name(session);
    if is_new && state.log.is_some() {
        live.record_line(format!("name {} {name}", SessionId(session)));
    }
    name
}

impl HeldRequest {
    /// Adds the fault to the traffic log, and explains it in the recording of `explore`.
    fn announce(&self, rule: &Rule) {
        let mut state = self.live.faults();
        state.log(LogEntry::Fault(rule.describe()));
        if state.is_exploring() {
            rule.phrase().record(&self.live, "mark");
        }
    }

    /// Keeps the sender's session from expiring until `work` is done.
    async fn keep_alive_during<T>(&self, work: impl Future<Output = T>) -> T {
        let mut work = pin!(work);
        loop {
            match timeout(self.session_timeout().max(POLL_INTERVAL) / 2, &mut work).await {
                Ok(result) => return result,
                Err(_) => self.send(Command::KeepAlive { conn: self.link.1 }),
            }
        }
    }

    /// Injects the fault of the rule with this index, and then ends whatever that rule still owns.
    async fn fire(self, index: usize, rule: Rule) {
        let live = &self.live;
        publish_policy(live);
        let result = self.keep_alive_during(self.inject(index, &rule)).await;

        // A server that does not confirm the change still applies it when it runs again.
        let _ = end_effects(live, |_, owner| owner == Owner::Rule(index)).await;
        live.faults().awaited.wake(index);
        if rule.fault.only_reorders() {
            live.faults().rules.on_reordering_end();
            publish_policy(live);
        }

        if let Err(error) = result {
            self.decide(None);
            live.faults().rules.add_failure(index, &error.to_string());
        }
        live.faults().rules.on_fault_end(index);
    }

    /// Injects the fault, and decides about the request unless that fails.
    async fn inject(&self, index: usize, rule: &Rule) -> Result<(), ApiError> {
        match &rule.fault {
            Fault::LoseRequest => self.decide(Some(Loss::Request)),
            Fault::LoseReply => self.decide(Some(Loss::Reply)),
            Fault::KillLeader => self.kill_leader(index).await?,
            Fault::Outage => outage::outage(self, Owner::Rule(index)).await?,
            Fault::Delay(message, until) => {
                delay::delay(self, index, message, until.as_deref()).await?
            }
            Fault::Lag(target) => delay::lag(self, Owner::Rule(index), target).await?,
            Fault::Disconnect(target) | Fault::Expire(target) | Fault::Isolate(target) => {
                self.interrupt_session(Owner::Rule(index), &rule.fault, target).await?;
            }
        }
        Ok(())
    }

    async fn interrupt_session(
        &self,
        owner: Owner,
        fault: &Fault,
        target: &SessionSelector,
    ) -> Result<(), ApiError> {
        let deadline = Instant::now() + ACTION_TIMEOUT;
        let session = find(&self.live, target, deadline).await?;
        let target = SessionSelector::Id(session.id);
        let is_sender = self.arrival.session == Some(session.id);

        match fault {
            Fault::Isolate(_) => return self.isolate(owner, session).await,
            Fault::Expire(_) => {
                keep_disconnected(&self.live, session.id, owner, deadline).await?;
                sleep(EXPIRY_NOTICE).await;
                execute(&self.live, Action::Client(ClientFault::Expire(target))).await?;
                end_effects(&self.live, |_, other| other == owner).await?;
                self.live.faults().on_session_end(session.id);
            }
            _ => drop(execute(&self.live, Action::Client(ClientFault::Disconnect(target))).await?),
        }

        self.decide(if is_sender { Some(Loss::Request) } else { None });
        Ok(())
    }

    async fn kill_leader(&self, index: usize) -> Result<(), ApiError> {
        let executed = self.live.faults().awaited.add(index, self.link, Awaited::WithheldReply);
        self.decide(Some(Loss::WithheldReply));

        let result = match timeout(ACTION_TIMEOUT, executed).await {
            Ok(_) => {
                execute(&self.live, Action::Process(ProcessAction::Kill, Servers::Leader)).await
            }
            Err(_) => Err(ApiError::timeout("timed out: the request was not executed")),
        };

        self.send(Command::Close { conn: self.link.1 });
        result.map(drop)
    }

    /// Isolates a session, and releases the request once the session has expired. A client that had
    /// ephemeral znodes stays isolated for half its timeout more, while others take over its role.
    async fn isolate(&self, owner: Owner, session: FoundSession) -> Result<(), ApiError> {
        let live = &self.live;
        let selector = SessionSelector::Id(session.id);
        let owns_ephemerals = status::owns_ephemerals(live, SessionId(session.id)).await;
        {
            let _lock = live.action_lock.lock().await;
            isolate(live, session.id, owner, Instant::now() + ACTION_TIMEOUT).await?;
        }

        let deadline = Instant::now() + millis(session.timeout_ms) + ACTION_TIMEOUT;
        while find(live, &selector, deadline).await.is_ok() {
            if !live.faults().effects.is_owned_by(Effect::Isolated(session.id), owner) {
                return Err(ApiError::not_possible("`heal` ended the isolation before the expiry"));
            }
            if Instant::now() > deadline {
                return Err(ApiError::timeout("timed out: the session did not expire"));
            }
            sleep(POLL_INTERVAL).await;
        }

        // Let the followers delete the ephemeral znodes too.
        let _ = wait::wait(live, deadline).await;
        live.faults().on_session_end(session.id);
        let name = live.faults().sessions.name(session.id);
        let name = name.map_or(selector, SessionSelector::Name);
        self.note(format!("the servers have expired session {name}, but cannot tell its client"));

        self.decide(None);
        if owns_ephemerals {
            sleep(millis(session.timeout_ms) / 2).await;
        }

        if !end_effects(live, |_, other| other == owner).await?.is_empty() {
            self.note(format!("the network of session {name} works again"));
        }
        Ok(())
    }
}
