//! The faults that exist when a test begins. They belong to a wider scope, and outlive the test.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use tokio::time::{Instant, sleep};

use crate::ensemble::live::action::{Action, ProcessAction, Servers};
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::client_faults::execute::apply_policy;
use crate::ensemble::live::client_faults::log::TrafficLog;
use crate::ensemble::live::client_faults::rule::Fault;
use crate::ensemble::live::effects::{Effect, Effects, Owner};
use crate::ensemble::live::execute::{ACTION_TIMEOUT, end_effects, execute};
use crate::ensemble::live::supervisor::ProcessState;
use crate::ensemble::live::{Live, wait};

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The state of the ensemble at the start of a test.
#[derive(Clone)]
pub struct Checkpoint {
    pub(super) time: SystemTime,
    /// The index of the test's first rule.
    pub(super) first_rule: usize,
    /// The indices of the earlier rules that were pending.
    pub(super) pending: BTreeSet<usize>,
    /// The number of rules whose fault could not be injected.
    pub(super) failed: usize,
    are_faults_off: bool,
    /// The indices of the earlier rules whose fault was in progress.
    injecting: BTreeSet<usize>,
    effects: Effects,
    /// The servers that were running, or down only until the end of an outage.
    running: Vec<u16>,
}

impl Checkpoint {
    /// Notes the current state, and starts the traffic log if there is none.
    ///
    /// # Errors
    /// Fails if a running server does not respond.
    pub async fn take(live: &Live) -> Result<Checkpoint, ApiError> {
        if live.faults().log.is_none() {
            live.faults().log.get_or_insert_with(TrafficLog::passive);
            apply_policy(live, Instant::now() + ACTION_TIMEOUT).await?;
        }

        let effects = live.faults().effects.clone();
        let is_running = |id: &u16| {
            effects.contains(Effect::Down(*id))
                || live.supervisor.process_state(*id) == ProcessState::Running
        };
        let running = live.servers().iter().map(|it| it.id).filter(is_running).collect();
        let state = live.faults();
        Ok(Checkpoint {
            time: SystemTime::now(),
            first_rule: state.rules.added().len(),
            pending: state.rules.pending_indices().clone(),
            failed: state.rules.failures.len(),
            are_faults_off: state.rules.are_off,
            injecting: state.rules.injecting_indices().clone(),
            effects,
            running,
        })
    }

    /// Undoes all later faults, and waits for the ensemble. It can be repeated after a timeout.
    pub(super) async fn restore(
        &self,
        live: &Arc<Live>,
        deadline: Instant,
    ) -> Result<(), ApiError> {
        self.end_faults(live, deadline).await?;
        self.run_servers(live).await?;

        // With earlier faults, the ensemble may be unable to recover.
        let voters = live.servers().iter().filter(|it| !it.observer);
        let has_quorum = voters.filter(|it| self.running.contains(&it.id)).count() >= live.quorum();
        if has_quorum && live.supervisor.blocked().0.is_empty() {
            wait::wait(live, deadline).await?;
        }
        Ok(())
    }

    async fn end_faults(&self, live: &Live, deadline: Instant) -> Result<(), ApiError> {
        let failed = {
            let mut state = live.faults();
            state.rules.clear_from(self.first_rule);
            state.rules.are_off = self.are_faults_off;
            state.rules.failures.len()
        };

        // A rule that has fired may still isolate a session, or kill or start servers.
        loop {
            let is_idle = !self.must_wait(live);
            end_effects(live, |effect, owner| self.is_ended_early(effect, owner)).await?;
            if is_idle {
                break;
            }
            if Instant::now() >= deadline {
                return Err(ApiError::timeout("timed out: the fault of a rule has not ended"));
            }
            let fired = live.faults().rules.injecting_indices() - &self.injecting;
            for rule in fired {
                live.faults().awaited.wake(rule);
            }
            sleep(POLL_INTERVAL).await;
        }

        // A rule that was ended early here has still fired.
        live.faults().rules.failures.truncate(failed);
        apply_policy(live, deadline).await
    }

    /// Returns whether a rule that fired during the test, or any outage, is still in progress.
    fn must_wait(&self, live: &Live) -> bool {
        let state = live.faults();
        state.rules.injecting_indices().iter().any(|index| {
            !self.injecting.contains(index) || state.rules.get(*index).fault == Fault::Outage
        })
    }

    /// Returns whether an effect belongs to the test. An outage runs to its end.
    fn is_ended_early(&self, effect: Effect, owner: Owner) -> bool {
        match (effect, owner) {
            (Effect::Down(_), _) => false,
            (_, Owner::Action) => !self.effects.is_owned_by(effect, owner),
            (_, Owner::Rule(index)) => !self.injecting.contains(&index),
        }
    }

    async fn run_servers(&self, live: &Arc<Live>) -> Result<(), ApiError> {
        for (state, repair) in [
            (ProcessState::Paused, ProcessAction::Resume),
            (ProcessState::Down, ProcessAction::Start),
        ] {
            if self.running.iter().any(|id| live.supervisor.process_state(*id) == state) {
                execute(live, Action::Process(repair, Servers::from_ids(&self.running))).await?;
            }
        }
        Ok(())
    }
}
