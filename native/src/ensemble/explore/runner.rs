//! Runs the command against a new ensemble, with the faults of one scenario.
//!
//! One [`Run`] may take several executions of the command: until a session that must lag is on the
//! right server, and once more as the control of a failure in an [outage](super::outage).

use std::sync::Arc;
use std::time::Duration;

use tokio::runtime::Builder;
use tokio::sync::{Semaphore, watch};
use tokio::time::Instant;
use tracing::level_filters::LevelFilter;

use super::cause::Cause;
use super::command::RunningCommand;
use super::outage::Outage;
use super::run::{self, Run};
use super::scenario::Scenario;
use super::{CANNOT_EXPLORE, ExploreArgs, cannot_explore, router};
use crate::common::failure::Failure;
use crate::common::threads;
use crate::ensemble::live::client_faults::log::TrafficLog;
use crate::ensemble::live::client_faults::rule::{Fault, Rule};
use crate::ensemble::live::client_faults::{containers, scheduler};
use crate::ensemble::live::{HOST, Live, Options};
use crate::ensemble::temporary::PrivateDir;
use crate::ensemble::up::layout::{self, Layout, Member};
use crate::ensemble::up::{self, test_command};
use crate::ensemble::{ports, web};

/// ZooKeeper's usual `tickTime`, with which a busy machine causes no timeouts.
const TICK_MS: u32 = 2000;
/// How long the servers wait for each other, whatever their `tickTime`.
const SYNC_LIMIT_MS: u32 = 5 * TICK_MS;
/// The longest session timeout, in ticks.
const SESSION_TICKS_MAX: u32 = 20;
/// The time limit of each attempt to start an ensemble. Another program may take a port between its
/// reservation and its use, and a new ensemble is quicker than an election that has stalled.
const START_TIMEOUTS: [Duration; 3] =
    [Duration::from_secs(5), Duration::from_secs(60), Duration::from_secs(60)];
/// The runs in which the session that must lag may turn out to be on the wrong server.
const PLACEMENT_ATTEMPTS: usize = 6;

/// The times that a search derives from its first runs, unless options set them.
#[derive(Clone, Copy, Default, Debug)]
pub struct Timing {
    /// The time limit of a run.
    pub timeout: Option<Duration>,
    /// Whether that limit is a guess, so that only a much longer run counts as a hang.
    pub is_provisional: bool,
    /// The idle time that ends a delay, unless it is the default.
    pub idle_time: Option<Duration>,
}

/// The settings that differ between the runs of one scenario.
#[derive(Clone, Copy)]
struct Setup {
    timing: Timing,
    /// The number of sessions that connect before the one that will lag.
    lagging: Option<usize>,
    /// The delay that replaces the outage in a control run.
    control_delay: Option<Duration>,
}

/// Starts runs, from any thread.
pub struct Runner<'a> {
    pub args: &'a ExploreArgs,
    /// The signal that has asked `explore` to stop.
    pub interrupted: watch::Receiver<Option<i32>>,
    /// One permit for each run that `--jobs` allows at a time.
    pub slots: Semaphore,
}

impl Runner<'_> {
    /// Returns the signal that has asked `explore` to stop, if any.
    pub fn signal(&self) -> Option<i32> {
        *self.interrupted.borrow()
    }

    /// Runs the command, and blocks until all processes of the run have ended. A failure in an
    /// outage may take a control run as well.
    ///
    /// # Errors
    /// Fails after a signal, or if the ensemble or the command cannot be started.
    pub fn run(&self, scenario: &Scenario, timing: Timing) -> Result<Run, Failure> {
        let setup = Setup { timing, lagging: None, control_delay: None };
        let mut run = self.run_until_placed(scenario, setup)?;

        if let Some(cause) = &mut run.cause
            && let Some(outage) = run.outage
        {
            let control = self.run_control(scenario, timing, outage, cause)?;
            outage.judge(cause, control);
        }
        Ok(run)
    }

    /// Repeats a failed run with a delay in place of its outage, and returns whether it fails in
    /// the same way. Returns `None` if no control is needed, or if its request did not occur.
    fn run_control(
        &self,
        scenario: &Scenario,
        mut timing: Timing,
        outage: Outage,
        cause: &Cause,
    ) -> Result<Option<bool>, Failure> {
        let Some(delay) = outage.control_delay(cause) else { return Ok(None) };
        timing.timeout = timing.timeout.map(|timeout| timeout + delay);

        let setup = Setup { timing, lagging: None, control_delay: Some(delay) };
        let control = self.run_until_placed(scenario, setup)?;
        if control.outage.is_none() {
            return Ok(None);
        }
        Ok(Some(control.cause.is_some_and(|other| other.has_error_of(cause))))
    }

    /// Runs the command until the session that must lag, if any, is on the reserved follower.
    /// Returns the last attempt, unless that passes and an earlier one has failed.
    fn run_until_placed(&self, scenario: &Scenario, setup: Setup) -> Result<Run, Failure> {
        let Some(name) = scenario.lagging_session() else {
            return self.run_once(scenario, setup);
        };

        // A session gets its server before its name, so its place in the order of connections has
        // to be guessed. Usually, sessions are named as they connect.
        let mut guess = name.0;
        let mut attempts = 0;
        let mut first_failure = None;
        let last = loop {
            let mut run = self.run_once(scenario, Setup { lagging: Some(guess), ..setup })?;
            attempts += 1;

            let place = run.place_of(name);
            if place == Some(guess) {
                break run;
            }
            run.mark_misplaced(name);

            match place {
                Some(place) if attempts < PLACEMENT_ATTEMPTS => guess = place,
                _ => break run,
            }
            if first_failure.is_none() && run.has_failed() {
                first_failure = Some(run);
            }
        };

        match first_failure {
            Some(failure) if !last.has_failed() => Ok(failure),
            _ => Ok(last),
        }
    }

    /// Runs the command once, and tries other ensembles if one does not start.
    fn run_once(&self, scenario: &Scenario, setup: Setup) -> Result<Run, Failure> {
        let mut attempts = 0;
        loop {
            // Dropping the runtime ends the ensemble's tasks and closes their sockets.
            let runtime = threads::build_runtime(&mut Builder::new_current_thread());
            let runtime = runtime.map_err(|failure| cannot_explore(failure.message))?;
            let result = runtime.block_on(self.attempt(scenario, setup, START_TIMEOUTS[attempts]));
            attempts += 1;

            let has_not_started = matches!(result, Err(Failure { code: CANNOT_EXPLORE, .. }));
            if !has_not_started || attempts == START_TIMEOUTS.len() {
                return result;
            }
        }
    }

    /// Creates an ensemble, runs the command against it, and removes it.
    async fn attempt(
        &self,
        scenario: &Scenario,
        setup: Setup,
        start_timeout: Duration,
    ) -> Result<Run, Failure> {
        let _slot = self.unless_interrupted(self.slots.acquire()).await?;

        let tick_ms = self.tick_ms(scenario, setup);
        let without_ensemble = |failure: Failure| cannot_explore(failure.message);
        // A fixed port belongs to the router, if there is one.
        let port = if needs_router(scenario, setup) { None } else { self.args.connect.client_port };
        let mut layout =
            Layout::temporary(self.args.servers, 0, tick_ms, port).map_err(without_ensemble)?;
        for member in &mut layout.members {
            member.sync_limit = SYNC_LIMIT_MS.div_ceil(tick_ms);
            if scenario.removes_containers {
                member.container_check_ms = Some(containers::SCAN_INTERVAL_MS);
            }
        }
        let live = open(&layout, tick_ms).await.map_err(without_ensemble)?;

        let result = match self.start_ensemble(&live, scenario, setup, start_timeout).await {
            Ok(servers) => self.run_command(&live, &servers, scenario, setup.timing).await,
            Err(failure) => Err(failure),
        };
        live.close().await;
        result
    }

    /// Returns the servers' `tickTime`. A fault that waits for a session to expire needs a short
    /// one, because the servers limit session timeouts to a number of ticks.
    fn tick_ms(&self, scenario: &Scenario, setup: Setup) -> u32 {
        let awaits_expiry = scenario.has(|fault| match fault {
            Fault::Isolate(_) => true,
            Fault::Outage => setup.control_delay.is_none(),
            _ => false,
        });
        if !awaits_expiry && !scenario.rules.iter().any(Rule::loses_close) {
            return TICK_MS;
        }
        let short_tick = self.args.session_timeout / SESSION_TICKS_MAX;
        short_tick.as_millis().min(TICK_MS.into()) as u32
    }

    /// Installs the scenario and starts the servers. Returns the connect string for the command.
    async fn start_ensemble(
        &self,
        live: &Arc<Live>,
        scenario: &Scenario,
        setup: Setup,
        start_timeout: Duration,
    ) -> Result<String, Failure> {
        // The servers receive the rules when they attach, so these come first.
        self.add_faults(live, scenario, setup)?;
        scheduler::start(live, scenario.schedule().as_ref());
        self.unless_interrupted(start_servers(live, start_timeout)).await??;

        if needs_router(scenario, setup) {
            let port = self.args.connect.client_port;
            return router::start(live, setup.lagging, port).await.map_err(cannot_explore);
        }
        Ok(live.control_info().servers)
    }

    fn add_faults(&self, live: &Live, scenario: &Scenario, setup: Setup) -> Result<(), Failure> {
        let mut faults = live.faults();
        faults.log = Some(TrafficLog::default());
        faults.sessions.add_exempt(self.args.exempt.iter().copied());
        faults.outages.control_delay = setup.control_delay;
        faults.containers.are_removed = scenario.removes_containers;
        faults.activity.idle_time = setup.timing.idle_time;

        for rule in &scenario.rules {
            faults.rules.add(rule.clone()).map_err(Failure::config)?;
        }
        Ok(())
    }

    async fn run_command(
        &self,
        live: &Live,
        servers: &str,
        scenario: &Scenario,
        timing: Timing,
    ) -> Result<Run, Failure> {
        let dir = PrivateDir::create().map_err(cannot_explore)?;
        let output = run::output_path(&dir);
        let mut command = RunningCommand::start(self.args, live, servers, &output)?;
        let mut ended =
            self.unless_interrupted(command.wait(timing.timeout, self.args.budget)).await;
        if let (Ok(None), Some(limit)) = (&ended, timing.timeout)
            && timing.is_provisional
        {
            ended = self.unless_interrupted(command.wait_longer(limit)).await;
        }

        // Collect the evidence first, because a hanging command may clean up when it is stopped.
        let mut run = Run::collect(live, scenario, command.started, dir);
        if let Ok(status) = ended
            && !status.is_some_and(|status| status.success())
        {
            run.record_failure(live, status).await;
        }
        command.stop().await;

        ended?;
        Ok(run)
    }

    /// Awaits `work`, but fails as soon as a signal asks `explore` to stop.
    async fn unless_interrupted<T>(&self, work: impl Future<Output = T>) -> Result<T, Failure> {
        let mut interrupted = self.interrupted.clone();
        tokio::select! {
            biased;
            Ok(signal) = interrupted.wait_for(Option::is_some) => {
                Err(test_command::ended_by(signal.unwrap_or_default()))
            }
            result = work => Ok(result),
        }
    }
}

/// Checks that the ports of `--client-port` exist and are free.
///
/// # Errors
/// Fails if they are not, because the command would then reach another program.
pub fn check_ports(args: &ExploreArgs) -> Result<(), Failure> {
    let Some(first) = args.connect.client_port else { return Ok(()) };
    for port in layout::client_ports(first, args.servers)? {
        if let Err(error) = ports::require_free(port) {
            return Err(cannot_explore(format!("cannot listen on {HOST}:{port}: {error}")));
        }
    }
    Ok(())
}

fn needs_router(scenario: &Scenario, setup: Setup) -> bool {
    scenario.schedule().is_some() || setup.lagging.is_some()
}

/// Prepares an ensemble, with the control routes so that the command can use `zablab fault`.
async fn open(layout: &Layout, tick_ms: u32) -> Result<Arc<Live>, Failure> {
    let listener = up::bind(layout.http_port, "the control routes").await?;
    layout::write(&layout.members).map_err(Failure::general)?;

    let options = Options {
        servers: layout.members.iter().map(Member::spec).collect(),
        data: layout.data.clone(),
        http_port: layout.http_port,
        tick_ms,
        log: LevelFilter::WARN,
        records: true,
    };
    let (live, _) = Live::open(options).await?;
    tokio::spawn(web::serve(listener, None, Arc::clone(&live)));
    Ok(live)
}

/// Starts all servers, and waits until they serve clients.
async fn start_servers(live: &Live, limit: Duration) -> Result<(), Failure> {
    for server in live.servers() {
        live.supervisor.spawn(server.id).map_err(cannot_explore)?;
    }

    let deadline = Instant::now() + limit;
    for server in live.servers() {
        let serving = live.supervisor.wait_until_serving(server.id, deadline).await;
        serving.map_err(cannot_explore)?;
    }
    Ok(())
}
