//! Executes actions. An action returns when it has taken effect.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use zablab_core::recording::Content;

use super::action::{Action, Links, ProcessAction, Servers};
use super::api::ApiError;
use super::effects::{Effect, Effects, Owner};
use super::partition::{BlockedLinks, Link};
use super::supervisor::{self, Observation, ProcessState};
use super::{Live, ServerSpec, client_faults, wait};

/// Shorter than the web server's idle timeout.
///
/// Runtime limit (live mode, s): Time that `zablab up` waits for servers after `start` or a
/// restart, and for each `wait` request. The response is 504.
pub const ACTION_TIMEOUT: Duration = Duration::from_secs(25);

/// Executes an action. Returns it with server ids in place of names like `leader`, and what
/// happened, in English.
///
/// # Errors
/// Fails if the action names an unknown server, is not possible now, or times out.
pub async fn execute(live: &Arc<Live>, action: Action) -> Result<(Action, String), ApiError> {
    let deadline = Instant::now() + ACTION_TIMEOUT;
    // `wait` changes nothing, and may depend on another client's action.
    let _lock = if action == Action::Wait { None } else { Some(live.action_lock.lock().await) };
    let ensemble = Ensemble { live, servers: live.supervisor.observe_all().await };

    Ok(match action {
        Action::Process(action, servers) => ensemble.control(action, &servers, deadline).await?,
        Action::Partition(links) => ensemble.partition(&links).await?,
        Action::Isolate(servers) => {
            let these = ensemble.resolve(&servers)?;
            let others = ensemble.ids(|server| !these.contains(&server.id));
            let links = Links::Between(Servers::from_ids(&these), Servers::from_ids(&others));
            ensemble.partition(&links).await?
        }
        Action::Heal(Some(links)) => ensemble.heal(&links).await?,
        Action::Heal(None) => ensemble.heal_all(deadline).await?,
        Action::Wait => (action, wait::wait(live, deadline).await?),
        Action::Client(fault) => client_faults::execute::execute(live, fault, deadline).await?,
    })
}

/// Blocks a link on behalf of a rule.
///
/// # Errors
/// Fails if a running server does not confirm the change.
pub(super) async fn block_link(live: &Live, link: Link, owner: Owner) -> Result<(), ApiError> {
    let _lock = live.action_lock.lock().await;
    live.on_action(&Action::Partition(one_way(link)));
    live.faults().effects.add(Effect::Blocked(link), owner);
    apply_blocked_links(live).await
}

/// Takes the selected effects from their owners. Undoes and returns those that no other fault owns.
///
/// # Errors
/// Fails if a running server does not confirm a change, or if a server does not start.
pub(super) async fn end_effects(
    live: &Live,
    is_selected: impl Fn(Effect, Owner) -> bool,
) -> Result<Vec<Effect>, ApiError> {
    // Most rules own nothing, and must not wait for another action.
    if !live.faults().effects.iter().any(|(effect, owner)| is_selected(effect, owner)) {
        return Ok(Vec::new());
    }
    let _lock = live.action_lock.lock().await;
    let ended = release(live, is_selected);

    let mut has_healed = false;
    let mut down = Vec::new();
    for effect in &ended {
        match *effect {
            Effect::Blocked(link) => {
                live.on_action(&Action::Heal(Some(one_way(link))));
                has_healed = true;
            }
            Effect::Isolated(_) => drop(client_faults::execute::publish_policy(live)),
            Effect::Down(id) if live.supervisor.process_state(id) == ProcessState::Down => {
                down.push(id);
            }
            // The server was started by hand.
            Effect::Down(_) => {}
        }
    }

    if has_healed {
        apply_blocked_links(live).await?;
    }
    if !down.is_empty() {
        let ensemble = Ensemble { live, servers: live.supervisor.observe_all().await };
        let deadline = Instant::now() + ACTION_TIMEOUT;
        ensemble.control(ProcessAction::Start, &Servers::from_ids(&down), deadline).await?;
    }
    Ok(ended)
}

/// Releases effects, and records the end of the last isolation. A recording cannot end only one.
fn release(live: &Live, is_selected: impl Fn(Effect, Owner) -> bool) -> Vec<Effect> {
    let mut state = live.faults();
    let had_isolations = !state.isolations().is_empty();
    let ended = state.effects.release(is_selected);
    if had_isolations && state.isolations().is_empty() {
        live.on_action(&Action::Heal(None));
    }
    ended
}

/// Makes the servers block the links that any fault owns. The caller holds the action lock.
async fn apply_blocked_links(live: &Live) -> Result<(), ApiError> {
    let blocked = live.faults().effects.blocked_links();

    // The recording shows a link as blocked only while it really is.
    let heals = blocked.0.is_subset(&live.supervisor.blocked().0);
    if heals {
        live.record_links(&blocked);
    }
    let result = live.supervisor.set_blocked(blocked.clone()).await;
    if !heals {
        live.record_links(&blocked);
    }
    result
}

fn one_way(Link { from, to }: Link) -> Links {
    Links::OneWay(Servers::from_ids(&[from]), Servers::from_ids(&[to]))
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
    live.faults().effects = Effects::default();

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

        // After `kill` or `start`, the end of an outage leaves the server alone.
        let selected = self.resolve(servers)?;
        let is_taken_over = |effect, _| {
            matches!(action, ProcessAction::Kill | ProcessAction::Start)
                && matches!(effect, Effect::Down(id) if selected.contains(&id))
        };
        let was_in_outage = !self.live.faults().effects.release(is_taken_over).is_empty();

        let state_of = |id: u16| self.servers[usize::from(id) - 1].process;
        let (ids, unchanged): (Vec<u16>, Vec<u16>) =
            selected.iter().partition(|id| applies_to.contains(&state_of(**id)));
        if ids.is_empty() && was_in_outage && action == ProcessAction::Kill {
            let ids = Servers::from_ids(&selected);
            let message = format!("the end of the outage will not start {ids}");
            return Ok((Action::Process(action, ids), message));
        }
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

        let action = Action::Partition(resolved);
        self.live.on_action(&action);
        for link in links.0 {
            self.live.faults().effects.add(Effect::Blocked(link), Owner::Action);
        }
        apply_blocked_links(self.live).await?;
        Ok((action, message))
    }

    async fn heal(&self, links: &Links) -> Result<(Action, String), ApiError> {
        let (resolved, links) = self.resolve_links(links)?;
        let message = match &resolved {
            Links::Between(these, those) => format!("healed the links between {these} and {those}"),
            Links::OneWay(..) => format!("healed the link {resolved}"),
        };

        let action = Action::Heal(Some(resolved));
        self.live.on_action(&action);
        self.live.faults().effects.release(|effect, owner| {
            owner == Owner::Action && matches!(effect, Effect::Blocked(it) if links.0.contains(&it))
        });
        apply_blocked_links(self.live).await?;
        Ok((action, message))
    }

    /// Ends all partitions and isolations. A lag continues, like the other delays.
    async fn heal_all(&self, deadline: Instant) -> Result<(Action, String), ApiError> {
        let action = Action::Heal(None);
        self.live.on_action(&action);
        let isolations = self.live.faults().isolations();
        self.live.faults().effects.release(|effect, owner| {
            owner == Owner::Action || isolations.contains(&(effect, owner))
        });

        apply_blocked_links(self.live).await?;
        if !isolations.is_empty() {
            client_faults::execute::apply_policy(self.live, deadline).await?;
        }
        Ok((action, "healed all partitions".into()))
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
