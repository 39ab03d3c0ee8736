//! `zablab watch`: shows a running ensemble in the lab.
//!
//! It is a second [`Source`] of live mode. Its status comes from a [`Survey`] instead of attached
//! servers, so it has no recording and no faults.

mod history;

use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::response::Response;
use clap::Args;
use jiff::Timestamp;
use serde::Serialize;
use tokio::runtime::Builder;
use tokio::task::JoinHandle;
use tokio::time::{Instant, MissedTickBehavior, interval};
use zablab_cli::output;
use zablab_core::trace::{Phase, Role};

use self::history::{History, Observation, Timeline};
use super::interrupt::Interrupt;
use super::live::api::{ApiError, ApiRequest};
use super::live::gateway::Gateway;
use super::live::source::{PageApi, Source};
use super::up;
use super::web::page::{self, Page};
use super::web::{self, Site};
use crate::common::failure::Failure;
use crate::common::file_system::is_known_to_exist;
use crate::common::threads;
use crate::tools::survey::overview::Overview;
use crate::tools::survey::probe::{Answer, State};
use crate::tools::survey::target::{SurveyArgs, Target, as_server_list};
use crate::tools::survey::{Survey, status};

/// The text after the options in `zablab watch --help`.
pub const HELP: &str = "\
The servers may be Zablab's, ZooKeeper's or both. It needs only their client ports and the word
srvr, which it sends to each server twice a second. TLS and SASL are set as for `zablab cli`.

The lab is served only on this computer. Open the address on the last line of the output.";

const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// How soon a server that has not reported its id is asked again.
const IDENTIFY_RETRY: Duration = Duration::from_secs(10);
/// How often the leader is asked for the member list, which `reconfig` can change.
const MEMBERS_INTERVAL: Duration = Duration::from_secs(60);

/// Arguments of `watch`.
#[derive(Debug, Args)]
pub struct WatchArgs {
    /// The servers as HOST:PORT,HOST:PORT with an optional chroot path, or a zoo.cfg that lists
    /// them.
    #[arg(value_name = "SERVERS|CONFIG")]
    target: PathBuf,
    /// HTTP port of the web UI. With 0, a free port is used.
    #[arg(long, default_value_t = 8080)]
    http: u16,
    /// Let the page create, change and delete znodes.
    #[arg(long)]
    allow_writes: bool,
    /// Directory of the web UI. Default: as for `zablab up`.
    #[arg(long)]
    page: Option<PathBuf>,
    #[command(flatten)]
    survey: SurveyArgs,
}

struct Watcher {
    api: PageApi,
    survey: Survey,
    allows_writes: bool,
    /// Locked, because each server is asked by a task of its own.
    history: Mutex<History>,
}

/// The status document.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Status {
    source: &'static str,
    allows_writes: bool,
    #[serde(flatten)]
    overview: Overview,
    /// For each server, if it serves.
    roles: Vec<Option<Serving>>,
    timeline: Timeline,
}

/// A server's mode in the terms of the protocol, which the stage draws.
#[derive(Serialize)]
struct Serving {
    role: Role,
    phase: Phase,
}

/// Watches an ensemble until it is interrupted.
///
/// # Errors
/// The arguments are invalid, there is no web UI, its port is in use, or a server refuses the
/// credentials. A server that does not answer is not an error.
pub fn watch(args: WatchArgs) -> Result<(), Failure> {
    let target = match as_server_list(&args.target) {
        Some(list) => Target::from_server_list(list, args.survey)?,
        None if is_known_to_exist(&args.target) => Target::from_config(&args.target, args.survey)?,
        None => {
            let argument = args.target.display();
            let expected = "expected HOST:PORT,HOST:PORT or the path of a zoo.cfg";
            return Err(Failure::config(format!("no such file: {argument}; {expected}")));
        }
    };
    let Some(page) = Page::find(args.page.as_deref()).map_err(Failure::config)? else {
        let (reason, advice) = (page::MISSING_REASON, page::MISSING_ADVICE);
        return Err(Failure::general(format!("the web UI is unavailable: {reason}; {advice}")));
    };

    let runtime = threads::build_runtime(Builder::new_multi_thread().worker_threads(2))?;
    let result = runtime.block_on(async {
        let listener = up::bind(args.http, "the page; choose another with --http").await?;
        let watcher = Watcher::start(target, listener.number(), args.allow_writes).await?;
        tokio::spawn(web::serve(listener, Some(page), Arc::clone(&watcher)));

        let mut interrupt = Interrupt::new().map_err(Failure::general)?;
        print_line!("live {}", watcher.api.live_url());
        print_line!("open {} for the lab and these servers", watcher.api.live_url());
        interrupt.wait().await;
        watcher.api.gateway.close().await;
        Ok(())
    });
    runtime.shutdown_background();
    result
}

impl Watcher {
    /// Prints the state of the servers, and keeps asking them whether or not a page is open.
    async fn start(
        target: Target,
        port: u16,
        allows_writes: bool,
    ) -> Result<Arc<Watcher>, Failure> {
        let gateway = Gateway::new(target.hosts.clone(), target.security.clone(), allows_writes);
        let api = PageApi::new(port, gateway)?;

        let began = now_ms();
        let survey = Survey::take(target).await;
        let overview = survey.overview();
        if let Some(error) = overview.login_error {
            return Err(Failure::general(error));
        }
        output::print(format_args!("{}", status::describe(&overview)));

        let servers = 0..overview.servers.len();
        let first = servers.clone().map(|server| observation(&survey.answer(server), began));
        let history = Mutex::new(History::new(first.collect()));
        let watcher = Arc::new(Watcher { api, survey, allows_writes, history });
        for server in servers {
            tokio::spawn(Arc::clone(&watcher).follow(server));
        }
        Ok(watcher)
    }

    /// Polls one server, so that a silent server delays no other.
    async fn follow(self: Arc<Self>, server: usize) {
        let mut ticks = interval(POLL_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        let mut identified_at = Instant::now();
        let mut identifying = None::<JoinHandle<()>>;
        let mut identified_state = self.survey.answer(server).state;
        loop {
            ticks.tick().await;
            let asked_at = now_ms();
            let answer = self.survey.observe(server).await;
            self.history().record(server, observation(&answer, asked_at));

            // A server that returns may have a new configuration, or be another server.
            let age = identified_at.elapsed();
            let is_due = answer.state != identified_state
                || (age >= IDENTIFY_RETRY && !self.survey.has_id(server))
                || (age >= MEMBERS_INTERVAL && answer.state == State::Leader);
            if !answer.state.serves() {
                identified_state = answer.state;
            } else if is_due && identifying.as_ref().is_none_or(|task| task.is_finished()) {
                identified_state = answer.state;
                identified_at = Instant::now();
                // A session can take as long as an election, during which the polls must continue.
                let watcher = Arc::clone(&self);
                let identify = async move { watcher.survey.identify(server).await };
                identifying = Some(tokio::spawn(identify));
            }
        }
    }

    fn history(&self) -> MutexGuard<'_, History> {
        self.history.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Source for Watcher {
    const COMMAND: &'static str = "watch";

    fn api(&self) -> &PageApi {
        &self.api
    }

    async fn status(&self) -> impl Serialize {
        let overview = self.survey.overview();
        Status {
            source: Self::COMMAND,
            allows_writes: self.allows_writes,
            roles: overview.servers.iter().map(|server| serving(server.state)).collect(),
            overview,
            timeline: self.history().timeline(),
        }
    }

    async fn route(self: &Arc<Self>, request: &ApiRequest) -> Result<Response, ApiError> {
        Err(request.unknown_route())
    }
}

impl Site for Watcher {
    /// Every user of this computer could read the list, and the servers are not theirs.
    async fn server_list(&self, _has_page: bool) -> Option<String> {
        None
    }
}

/// A server reports one of these modes only once it has reached the broadcast phase.
fn serving(state: State) -> Option<Serving> {
    let role = match state {
        State::Leader => Role::Leading,
        State::Follower => Role::Following,
        State::Observer => Role::Observing,
        State::Standalone => Role::Standalone,
        _ => return None,
    };
    Some(Serving { role, phase: Phase::Broadcast })
}

fn observation(answer: &Answer, asked_at: i64) -> Observation {
    let epoch = answer.zxid().filter(|_| answer.state == State::Leader).map(|zxid| zxid.epoch().0);
    Observation { state: answer.state, epoch, asked_at, answered_at: now_ms() }
}

/// Unlike the monotonic clock, the time of day continues while the computer sleeps.
fn now_ms() -> i64 {
    Timestamp::now().as_millisecond()
}
