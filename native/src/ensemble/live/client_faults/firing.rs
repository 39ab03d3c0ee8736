//! Decides about the requests that servers hold, and injects the faults of the rules that fire.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::try_join_all;
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use zablab_core::types::SessionId;

use super::delay;
use super::execute::{end_isolation, find, find_leader, mark, publish_policy, while_disconnected};
use super::held_request::{HeldRequest, millis};
use super::log::{Link, LogEntry, RequestId};
use super::rule::{Delayed, Fault, Rule};
use super::state::FaultState;
use super::syntax::ClientFault;
use crate::ensemble::live::action::{Action, ProcessAction, Servers};
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::execute::{ACTION_TIMEOUT, execute};
use crate::ensemble::live::supervisor::ProcessState;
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
/// How long a quorum may try to elect a leader after an outage, before the other servers start.
const ELECTION_TIME_MAX: Duration = Duration::from_secs(4);
/// How long before the end of an outage servers are spawned. It is below their handshake timeout.
const SPAWN_LEAD_TIME: Duration = Duration::from_secs(5);

/// Applies the rules to a request. Returns its id if it is logged, and executed without a fault.
pub fn admit(live: &Arc<Live>, link: Link, arrival: Arrival) -> Option<RequestId> {
    let held = HeldRequest { live: Arc::clone(live), link, arrival };
    let Arrival { session, ref request, is_held, .. } = held.arrival;
    let is_page = session.is_some_and(|id| live.gateway.owns_session(SessionId(id)));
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
        live.faults().on_session_timeout(held.session_timeout());
    }
    let rule = if is_page { None } else { live.faults().on_request(session, request) };
    if let Some(rule) = rule {
        held.announce(&rule);
        if !matches!(rule.fault, Fault::Delay(Delayed::Request, _)) {
            held.log();
        }
        tokio::spawn(held.fire(rule));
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
    let is_new = state.name(session).is_none();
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
            self.live.on_action(&Action::Client(ClientFault::Mark(rule.describe())));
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

    async fn fire(self, rule: Rule) {
        publish_policy(&self.live);
        let result = self.keep_alive_during(self.inject(&rule)).await;
        if rule.fault.only_reorders() {
            self.live.faults().reordering -= 1;
            publish_policy(&self.live);
        }
        if let Err(error) = result {
            // A restarted server gives the id of the request's connection to another one.
            if rule.fault != Fault::Outage {
                self.decide(None);
            }
            self.live.faults().failed.push((rule, error.to_string()));
        }
        self.live.faults().injecting -= 1;
    }

    /// Injects the fault, and decides about the request unless that fails.
    async fn inject(&self, rule: &Rule) -> Result<(), ApiError> {
        match &rule.fault {
            Fault::LoseRequest => self.decide(Some(Loss::Request)),
            Fault::LoseReply => self.decide(Some(Loss::Reply)),
            Fault::KillLeader => self.kill_leader().await?,
            Fault::Outage => self.outage().await?,
            Fault::Delay(message, until) => {
                delay::delay(self, rule, message, until.as_deref()).await?
            }
            Fault::Lag(target) => delay::lag(self, target).await?,
            Fault::Disconnect(target) | Fault::Expire(target) | Fault::Isolate(target) => {
                self.interrupt_session(&rule.fault, target).await?;
            }
        }
        Ok(())
    }

    async fn interrupt_session(
        &self,
        fault: &Fault,
        target: &SessionSelector,
    ) -> Result<(), ApiError> {
        let deadline = Instant::now() + ACTION_TIMEOUT;
        let session = find(&self.live, target, deadline).await?;
        let target = SessionSelector::Id(session.id);
        let is_sender = self.arrival.session == Some(session.id);

        match fault {
            Fault::Isolate(_) => return self.isolate(session).await,
            Fault::Expire(_) => {
                let expire = async {
                    sleep(EXPIRY_NOTICE).await;
                    execute(&self.live, Action::Client(ClientFault::Expire(target))).await
                };
                while_disconnected(&self.live, session.id, deadline, expire).await?;
                self.live.faults().on_session_end(session.id);
            }
            _ => drop(execute(&self.live, Action::Client(ClientFault::Disconnect(target))).await?),
        }

        self.decide(if is_sender { Some(Loss::Request) } else { None });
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

    /// Injects an outage, or the delay that replaces it in a control run.
    async fn outage(&self) -> Result<(), ApiError> {
        let control_delay = {
            let outage = &mut self.live.faults().outage;
            outage.started.get_or_insert_with(Instant::now);
            outage.ended = None;
            outage.control_delay
        };
        let Some(delay) = control_delay else { return self.stop_all_servers().await };
        sleep(delay).await;
        self.decide(None);
        Ok(())
    }

    /// Kills the servers, and restarts them after the sender's session timeout has passed.
    /// The session is then still alive, because a new leader restarts all timeouts.
    async fn stop_all_servers(&self) -> Result<(), ApiError> {
        let live = &self.live;
        let is_up = |id: &u16| live.supervisor.process_state(*id) != ProcessState::Down;
        let ids: Vec<u16> = live.servers().iter().map(|it| it.id).filter(is_up).collect();
        live.on_action(&Action::Process(ProcessAction::Kill, Servers::from_ids(&ids)));
        // If they stopped in turn, clients would move to the remaining servers.
        try_join_all(ids.iter().map(|id| live.supervisor.kill(*id))).await?;

        // The Java client expires its session after this time (`ClientCnxn.expirationTimeout`).
        let restart = Instant::now() + self.session_timeout() * 4 / 3;
        // A server that joins an election late can stall it for several seconds.
        let (quorum, rest) = ids.split_at(live.quorum().min(ids.len()));
        let start = |ids| Action::Process(ProcessAction::Start, Servers::from_ids(ids));
        let is_exploring = live.faults().is_exploring();
        if is_exploring {
            self.start_punctually(quorum, restart).await?;
            live.on_action(&start(quorum));
        } else {
            sleep_until(restart).await;
            execute(live, start(quorum)).await?;
        }
        self.note("the servers start again, and give each session a new timeout".into());

        let election = || async {
            while find_leader(live).await.is_none() {
                sleep(POLL_INTERVAL).await;
            }
            live.faults().outage.ended = Some(Instant::now());
        };
        let mut elected = timeout(ELECTION_TIME_MAX, election()).await;
        if !rest.is_empty() {
            execute(live, start(rest)).await?;
        }
        if elected.is_err() {
            elected = timeout(ACTION_TIMEOUT, election()).await;
        }
        elected.map_err(|_| ApiError::timeout("timed out: no leader was elected after the outage"))
    }

    /// Spawns servers in advance, and holds them until `restart`. On a busy machine, the start of
    /// their processes would otherwise add seconds to an outage, and tests would miss deadlines.
    async fn start_punctually(&self, ids: &[u16], restart: Instant) -> Result<(), ApiError> {
        sleep(restart.duration_since(Instant::now()).saturating_sub(SPAWN_LEAD_TIME)).await;
        self.live.faults().outage.restart = Some(restart);
        for id in ids {
            self.live.supervisor.spawn(*id)?;
        }
        sleep_until(restart).await;
        Ok(())
    }

    /// Isolates a session, and releases the request once the session has expired. A client that had
    /// ephemeral znodes stays isolated for half its timeout more, while others take over its role.
    async fn isolate(&self, session: FoundSession) -> Result<(), ApiError> {
        let live = &self.live;
        let selector = SessionSelector::Id(session.id);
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
        live.faults().on_session_end(session.id);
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
