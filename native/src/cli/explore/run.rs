//! Runs the command once against a new ensemble, with at most one fault.

use std::fs::{self, File};
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::path::PathBuf;
use std::process::{ExitStatus, Stdio};
use std::sync::Arc;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process_group};
use tokio::process::Child;
use tokio::runtime::Builder;
use tokio::sync::{Semaphore, watch};
use tokio::time::{Instant, sleep, timeout};
use tracing::level_filters::LevelFilter;

use super::cause::Cause;
use super::{CANNOT_EXPLORE, ExploreArgs};
use crate::admin::http;
use crate::cli::fault::CONTROL_VARIABLE;
use crate::cli::layout::{self, Layout, Member};
use crate::cli::temporary::PrivateDir;
use crate::cli::{test_command, up};
use crate::failure::Failure;
use crate::live::client_faults::log::TrafficLog;
use crate::live::client_faults::rule::{Fault, Rule};
use crate::live::{Live, Options};
use crate::process::Process;

/// ZooKeeper's usual `tickTime`, with which a busy machine causes no timeouts.
const TICK_MS: u32 = 2000;
/// How long the servers wait for each other, whatever their `tickTime`.
const SYNC_LIMIT_MS: u32 = 5 * TICK_MS;
/// The longest session timeout, in ticks.
const SESSION_TICKS_MAX: u32 = 20;
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// Another program may take a port between its reservation and its use.
const START_ATTEMPTS: usize = 3;
/// How long a command may take to exit after SIGTERM, before it is killed.
const EXIT_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Starts runs, from any thread.
pub struct Runner<'a> {
    pub args: &'a ExploreArgs,
    /// The signal that has asked `explore` to stop.
    pub interrupted: watch::Receiver<Option<i32>>,
    /// One permit for each run that `--jobs` allows at a time.
    pub slots: Semaphore,
}

/// A finished run.
#[derive(Debug)]
pub struct Run {
    /// Why the command failed, if it did.
    pub cause: Option<Cause>,
    /// Why the fault was not injected, if it was not.
    pub not_reached: Option<String>,
    pub duration: Duration,
    pub log: TrafficLog,
    /// The session ids, in the order of their names.
    pub sessions: Vec<i64>,
    /// Why the recording of a failed run is missing or ends early.
    pub recording_problem: Option<String>,
    dir: PrivateDir,
}

impl Run {
    /// Returns the file with the command's standard output and standard error.
    pub fn output_path(&self) -> PathBuf {
        output_path(&self.dir)
    }

    /// Returns the recording, which exists only for a failed run.
    pub fn recording_path(&self) -> PathBuf {
        self.dir.path().join("recording")
    }
}

fn output_path(dir: &PrivateDir) -> PathBuf {
    dir.path().join("output")
}

impl Runner<'_> {
    /// Returns the signal that has asked `explore` to stop, if any.
    pub fn signal(&self) -> Option<i32> {
        *self.interrupted.borrow()
    }

    /// Runs the command, and blocks until all processes of the run have ended.
    ///
    /// # Errors
    /// Fails after a signal, or if the ensemble or the command cannot be started.
    pub fn run(&self, rule: Option<&Rule>, limit: Duration) -> Result<Run, Failure> {
        let mut attempts = 1..START_ATTEMPTS;
        loop {
            // Dropping the runtime ends the ensemble's tasks and closes their sockets.
            let runtime = Builder::new_current_thread().enable_all().build();
            match runtime.map_err(cannot_explore)?.block_on(self.attempt(rule, limit)) {
                Err(failure) if failure.code == CANNOT_EXPLORE && attempts.next().is_some() => {}
                result => return result,
            }
        }
    }

    async fn attempt(&self, rule: Option<&Rule>, limit: Duration) -> Result<Run, Failure> {
        let _slot = self.unless_interrupted(self.slots.acquire()).await?;
        let short_tick_ms = (self.args.session_timeout / SESSION_TICKS_MAX).as_millis();
        let tick_ms = match rule.map(|rule| &rule.fault) {
            Some(Fault::Isolate(_)) => short_tick_ms.min(TICK_MS.into()) as u32,
            _ => TICK_MS,
        };
        let without_ensemble = |failure: Failure| cannot_explore(failure.message);
        let mut layout =
            Layout::temporary(self.args.servers, 0, tick_ms).map_err(without_ensemble)?;
        for member in &mut layout.members {
            member.sync_limit = SYNC_LIMIT_MS.div_ceil(tick_ms);
        }
        let live = open(&layout, tick_ms).await.map_err(without_ensemble)?;
        {
            let mut faults = live.faults();
            faults.log = Some(TrafficLog::default());
            faults.exempt.extend(&self.args.exempt);
            if let Some(rule) = rule {
                faults.add(rule.clone()).expect("no other rule is pending");
            }
        }
        let result = async {
            self.unless_interrupted(start_servers(&live)).await??;
            self.run_command(&live, rule, limit).await
        };
        let result = result.await;
        live.close().await;
        result
    }

    async fn run_command(
        &self,
        live: &Live,
        rule: Option<&Rule>,
        limit: Duration,
    ) -> Result<Run, Failure> {
        let dir = PrivateDir::create().map_err(cannot_explore)?;
        let (bin, tmp) = (live.options.data.join("bin"), live.options.data.join("tmp"));
        let prepare = || {
            fs::create_dir(&bin)?;
            fs::create_dir(&tmp)?;
            let output = File::create(output_path(&dir))?;
            io::Result::Ok((output.try_clone()?, output))
        };
        let (stdout, stderr) = prepare().map_err(cannot_explore)?;
        let started = Instant::now();
        let mut child = test_command::spawn(&self.args.command, live, &bin, |command| {
            // A command that is killed cannot remove its temporary files.
            command.env("TMPDIR", &tmp).process_group(0);
            command.stdin(Stdio::null()).stdout(stdout).stderr(stderr);
        })?;
        let group = child.id().and_then(|pid| Pid::from_raw(pid.cast_signed()));
        let group = group.expect("the child has not been awaited");
        let ended = self.unless_interrupted(timeout(limit, child.wait())).await;

        // Collect the evidence first, because a hanging command may clean up when it is stopped.
        let (log, sessions, unfired) = {
            let mut faults = live.faults();
            (faults.log.take().unwrap_or_default(), faults.ids.clone(), faults.unfired())
        };
        let unfired = unfired.into_iter().find(|(unfired, _)| Some(unfired) == rule);
        let mut run = Run {
            cause: None,
            not_reached: unfired.map(|(_, reason)| reason),
            duration: started.elapsed(),
            log,
            sessions,
            recording_problem: None,
            dir,
        };
        let status: Option<ExitStatus> = match &ended {
            Ok(Ok(Ok(status))) => Some(*status),
            _ => None,
        };
        if ended.is_ok() && !status.is_some_and(|status| status.success()) {
            run.cause = Some(Cause::new(status, &run.output_path()));
            let recording = live.recording();
            let ending = recording.status().message;
            let error = recording.save(&run.recording_path()).err();
            run.recording_problem = error.map(|error| error.to_string()).or(ending);
        }
        stop(&mut child, group, live).await;
        ended.map(|_| run)
    }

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

fn cannot_explore(error: impl ToString) -> Failure {
    Failure { code: CANNOT_EXPLORE, message: error.to_string() }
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
    tokio::spawn(http::serve(listener, None, Arc::clone(&live)));
    Ok(live)
}

async fn start_servers(live: &Live) -> Result<(), Failure> {
    for server in live.servers() {
        live.supervisor.spawn(server.id).map_err(|error| cannot_explore(error.message))?;
    }
    let deadline = Instant::now() + START_TIMEOUT;
    for server in live.servers() {
        let serving = live.supervisor.wait_until_serving(server.id, deadline).await;
        serving.map_err(|error| cannot_explore(error.message))?;
    }
    Ok(())
}

/// Ends the command and everything that it has started. A process that has left the command's
/// process group is recognized by the path of this run's control file in its environment.
async fn stop(child: &mut Child, group: Pid, live: &Live) {
    // The group may be empty already.
    let _ = kill_process_group(group, Signal::TERM);
    let _ = timeout(EXIT_TIMEOUT, child.wait()).await;
    let _ = kill_process_group(group, Signal::KILL);
    let _ = child.kill().await;
    let control = live.control_path();
    let variable = [CONTROL_VARIABLE.as_bytes(), b"=", control.as_os_str().as_bytes()].concat();
    let kill_remaining = || {
        let remaining = Process::all().filter(|process| process.has_variable(&variable));
        remaining.filter(|process| process.signal(Signal::KILL).is_ok()).count()
    };
    let deadline = Instant::now() + EXIT_TIMEOUT;
    while kill_remaining() > 0 && Instant::now() < deadline {
        sleep(POLL_INTERVAL).await;
    }
}
