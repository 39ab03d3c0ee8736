//! Executes actions. An action returns when it has taken effect.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use zablab_core::recording::Content;

use super::action::{Action, Links, ProcessAction, Servers};
use super::api::ApiError;
use super::partition::{BlockedLinks, Link};
use super::supervisor::{self, Observation, ProcessState};
use super::{Live, ServerSpec, client_faults, wait};

/// Shorter than the web server's idle timeout.
///
/// Runtime limit (live mode, s): Time that `zablab up` waits for servers after `start` or a
/// restart, and for each `wait` request. The response is 504.
pub const ACTION_TIMEOUT: Duration = Duration::from_secs(25);

/// The result of an action.
#[derive(Debug)]
pub struct Outcome {
    /// The action with server ids in place of names like `leader`.
    pub action: Action,
    /// What happened, in English.
    pub message: String,
}

/// Executes an action.
///
/// # Errors
/// Fails if the action names an unknown server, is not possible now, or times out.
pub async fn execute(live: &Arc<Live>, action: Action) -> Result<Outcome, ApiError> {
    let deadline = Instant::now() + ACTION_TIMEOUT;
    // `wait` changes nothing, and may depend on another client's action.
    let _lock = if action == Action::Wait { None } else { Some(live.action_lock.lock().await) };
    let ensemble = Ensemble { live, servers: live.supervisor.observe_all().await };

    let (action, message) = match action {
        Action::Process(action, servers) => ensemble.control(action, &servers, deadline).await?,
        Action::Partition(links) => ensemble.partition(&links).await?,
        Action::Isolate(servers) => {
            let these = ensemble.resolve(&servers)?;
            let others = ensemble.ids(|server| !these.contains(&server.id));
            let links = Links::Between(Servers::from_ids(&these), Servers::from_ids(&others));
            ensemble.partition(&links).await?
        }
        Action::Heal(links) => {
            let healed = ensemble.heal(links.as_ref()).await?;
            if links.is_none() {
                client_faults::execute::heal(live, deadline).await?;
            }
            healed
        }
        Action::Wait => (action, wait::wait(live, deadline).await?),
        Action::Client(fault) => client_faults::execute::execute(live, fault, deadline).await?,
    };
    Ok(Outcome { action, message })
}

/// Stops all servers, heals all partitions, and starts the servers again on their data, with a new
/// recording.
///
/// # Errors
/// Fails if a server does not start or does not serve in time.
pub async fn restart(live: &Arc<Live>) -> Result<(), ApiError> {
    let deadline = Instant::now() + ACTION_TIMEOUT;
    let _lock = live.action_lock.lock().await;

    live.recording().end();
    live.supervisor.stop_all().await;
    live.supervisor.set_blocked(BlockedLinks::default()).await?;
    live.faults().isolated.clear();

    live.start_recording();
    for server in live.servers() {
        live.supervisor.spawn(server.id)?;
    }
    for server in live.servers() {
        live.supervisor.wait_until_serving(server.id, deadline).await?;
    }
    Ok(())
}

/// The ensemble as it was when an action began.
struct Ensemble<'a> {
    live: &'a Live,
    servers: Vec<Observation>,
}

impl Ensemble<'_> {
    /// Applies `action` to those of the servers that it would change.
    async fn control(
        &self,
        action: ProcessAction,
        servers: &Servers,
        deadline: Instant,
    ) -> Result<(Action, String), ApiError> {
        use ProcessState::{Down, Paused, Running};
        let (applies_to, verb): (&[ProcessState], _) = match action {
            ProcessAction::Kill => (&[Running, Paused], "killed"),
            ProcessAction::Start => (&[Down], "started"),
            ProcessAction::Pause => (&[Running], "paused"),
            ProcessAction::Resume => (&[Paused], "resumed"),
        };

        let state_of = |id: u16| self.servers[usize::from(id) - 1].process;
        let (ids, unchanged): (Vec<u16>, Vec<u16>) =
            self.resolve(servers)?.into_iter().partition(|id| applies_to.contains(&state_of(*id)));
        if ids.is_empty() {
            let state = |id: &u16| format!("server {id} is {}", state_of(*id).name());
            let states: Vec<String> = unchanged.iter().map(state).collect();
            let reason = format!("cannot {action} {servers}: {}", states.join(", "));
            return Err(ApiError::not_possible(reason));
        }

        let resolved = Action::Process(action, Servers::from_ids(&ids));
        self.live.on_action(&resolved);
        let supervisor = &self.live.supervisor;
        let mut changed = Vec::new();
        for &id in &ids {
            let pid = match action {
                ProcessAction::Kill => supervisor.kill(id).await?,
                ProcessAction::Start => supervisor.spawn(id)?,
                ProcessAction::Pause => {
                    let pid = supervisor.pause(id).await?;
                    self.live.recording().append(id, Content::Paused);
                    pid
                }
                ProcessAction::Resume => {
                    self.live.recording().append(id, Content::Resumed);
                    supervisor.resume(id).await?
                }
            };
            changed.push(format!("server {id} (pid {pid})"));
        }

        if action == ProcessAction::Start {
            for &id in &ids {
                supervisor.wait_until_listening(id, deadline).await?;
            }
        }
        Ok((resolved, format!("{verb} {}", changed.join(", "))))
    }

    async fn partition(&self, links: &Links) -> Result<(Action, String), ApiError> {
        let (resolved, links) = self.resolve_links(links)?;
        let message = match &resolved {
            Links::Between(..) => format!("partitioned {resolved}"),
            Links::OneWay(..) => format!("blocked the link {resolved}"),
        };
        let mut blocked = self.live.supervisor.blocked();
        blocked.0.extend(links.0);
        self.set_blocked(Action::Partition(resolved), blocked, message).await
    }

    async fn heal(&self, links: Option<&Links>) -> Result<(Action, String), ApiError> {
        let Some(links) = links else {
            let message = "healed all partitions".into();
            return self.set_blocked(Action::Heal(None), BlockedLinks::default(), message).await;
        };
        let (resolved, links) = self.resolve_links(links)?;
        let message = match &resolved {
            Links::Between(these, those) => format!("healed the links between {these} and {those}"),
            Links::OneWay(..) => format!("healed the link {resolved}"),
        };
        let blocked = BlockedLinks(&self.live.supervisor.blocked().0 - &links.0);
        self.set_blocked(Action::Heal(Some(resolved)), blocked, message).await
    }

    async fn set_blocked(
        &self,
        action: Action,
        blocked: BlockedLinks,
        message: String,
    ) -> Result<(Action, String), ApiError> {
        self.live.on_action(&action);
        // The recording shows a link as blocked only while it really is.
        let heals = matches!(action, Action::Heal(_));
        if heals {
            self.live.record_links(&blocked);
        }
        let result = self.live.supervisor.set_blocked(blocked.clone()).await;
        if !heals {
            self.live.record_links(&blocked);
        }
        result.map(|()| (action, message))
    }

    /// Returns the links with server ids in place of names, and as a set.
    fn resolve_links(&self, links: &Links) -> Result<(Links, BlockedLinks), ApiError> {
        let (Links::Between(these, those) | Links::OneWay(these, those)) = links;
        let these = self.resolve(these)?;
        let those = self.resolve(those)?;
        let mut set = BlockedLinks::between(&these, &those);
        if set.0.is_empty() {
            return Err(ApiError::invalid_action("invalid action: a link needs two servers"));
        }

        let first = Servers::from_ids(&these);
        let second = Servers::from_ids(&those);
        if let Links::Between(..) = links {
            return Ok((Links::Between(first, second), set));
        }
        set.0.retain(|Link { from, .. }| these.contains(from));
        Ok((Links::OneWay(first, second), set))
    }

    /// Returns the ids of a set of servers, in ascending order.
    fn resolve(&self, servers: &Servers) -> Result<Vec<u16>, ApiError> {
        let ids = match servers {
            Servers::Ranges(ranges) => return self.resolve_ranges(ranges),
            Servers::All => self.ids(|_| true),
            Servers::Voters => self.ids(|server| !server.observer),
            Servers::Observers => self.ids(|server| server.observer),
            Servers::Leader => self.leader().into_iter().collect(),
            Servers::Follower => self.followers().take(1).collect(),
            Servers::Followers => self.followers().collect(),
        };
        if ids.is_empty() {
            return Err(ApiError::not_possible(format!("the ensemble has no {servers}")));
        }
        Ok(ids)
    }

    fn resolve_ranges(&self, ranges: &[(u16, u16)]) -> Result<Vec<u16>, ApiError> {
        let count = self.servers.len();
        let mut bounds = ranges.iter().flat_map(|(first, last)| [*first, *last]);
        if let Some(id) = bounds.find(|id| !(1..=count).contains(&usize::from(*id))) {
            let reason = format!("invalid action: there is no server {id} (ids are 1 to {count})");
            return Err(ApiError::invalid_action(reason));
        }
        Ok(self.ids(|server| ranges.iter().any(|(a, b)| (*a..=*b).contains(&server.id))))
    }

    /// Returns the current leader or, until another one is elected, a paused leader.
    fn leader(&self) -> Option<u16> {
        let is_paused_leader = |server: &&Observation| {
            server.process == ProcessState::Paused
                && server.report.as_ref().is_some_and(|report| report.state.leads())
        };
        let leader = supervisor::leader(&self.servers);
        leader.or_else(|| self.servers.iter().find(is_paused_leader)).map(|server| server.id)
    }

    fn followers(&self) -> impl Iterator<Item = u16> {
        self.servers.iter().filter(|it| it.mode() == Some("follower")).map(|it| it.id)
    }

    fn ids(&self, is_selected: impl Fn(&ServerSpec) -> bool) -> Vec<u16> {
        self.live.servers().iter().filter(|it| is_selected(it)).map(|it| it.id).collect()
    }
}
