//! Runs a zkCli command step by step.
//!
//! Commands are `async` functions, but a world must be cloneable and a future is not. An execution
//! therefore records what the command has observed, and resumes it by running it again from the
//! start with those observations.

use std::cell::Cell;
use std::future::pending;
use std::pin::pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};

use zablab_core::client::{CallError, CallId, Chroot, Session, WatchView};
use zablab_core::process::Process;
use zablab_core::types::{MonoTime, Path};
use zablab_core::wire::client::{Request, Response, WatcherType};
use zablab_core::zkcli::output::CommandOutput;
use zablab_core::zkcli::{CliError, CliSession, Command, Root};

use super::{ClientContext, ConsoleAction};
use crate::simulation::op::ClientOp;

/// Runtime limit (console): The requests of one command, such as `ls -R`. The command stops.
pub(crate) const COMMAND_REQUESTS_MAX: usize = 2_000;

/// A command in progress.
#[derive(Clone, Debug)]
pub(super) struct Execution {
    command: Command,
    chroot: Chroot,
    observations: Arc<Vec<Observation>>,
    wait: Option<Wait>,
}

/// The result of one call that a command made on its session.
#[derive(Clone, Debug)]
enum Observation {
    Reply(Result<Response, CallError>),
    Connected(bool),
    Watches(Vec<WatchView>),
    WatchesRemoved,
}

/// The first call of a command that has no observation yet.
enum Query {
    Reply(Box<Request>),
    Connected,
    Watches,
    RemoveWatches(Path, WatcherType),
}

#[derive(Clone, Copy, Debug)]
enum Wait {
    Connection { until: MonoTime },
    Reply(CallId),
}

pub(super) enum Progress {
    /// The command continues after this action, or after an event if there is none.
    Blocked(Option<ConsoleAction>),
    Finished(Result<CommandOutput, CliError>),
}

impl Execution {
    pub(super) fn new(command: Command, chroot: Chroot) -> Execution {
        Execution { command, chroot, observations: Arc::default(), wait: None }
    }

    pub(super) fn awaited_call(&self) -> Option<CallId> {
        match self.wait? {
            Wait::Reply(call) => Some(call),
            Wait::Connection { .. } => None,
        }
    }

    pub(super) fn deadline(&self) -> Option<MonoTime> {
        match self.wait? {
            Wait::Connection { until } => Some(until),
            Wait::Reply(_) => None,
        }
    }

    pub(super) fn on_reply(&mut self, call: CallId, result: &Result<Response, CallError>) {
        if self.awaited_call() == Some(call) {
            self.observe(Observation::Reply(result.clone()));
        }
    }

    pub(super) fn resume(&mut self, client: &ClientContext<'_>) -> Progress {
        while self.awaited_call().is_none() {
            let query = match self.replay() {
                Ok(result) => return Progress::Finished(result),
                Err(query) => query,
            };
            match query {
                Query::Connected => {
                    let is_connected = client.is_alive() && !client.is_connecting();
                    self.observe(Observation::Connected(is_connected));
                }
                Query::Watches => {
                    let watches = client.session.map(Session::view).map(|view| view.watches);
                    self.observe(Observation::Watches(watches.unwrap_or_default()));
                }
                Query::RemoveWatches(path, kind) => {
                    self.observe(Observation::WatchesRemoved);
                    return Progress::Blocked(Some(ConsoleAction::Forget(path, kind)));
                }
                Query::Reply(_) if self.observations.len() >= COMMAND_REQUESTS_MAX => {
                    let message = format!(
                        "Stopped: a simulated command can send at most {COMMAND_REQUESTS_MAX} \
                         requests"
                    );
                    return Progress::Finished(Err(CliError::Failed(message)));
                }
                Query::Reply(_) if client.is_connecting() => {
                    let until = self.deadline().unwrap_or_else(|| client.connect_deadline());
                    if client.now < until {
                        self.wait = Some(Wait::Connection { until });
                        break;
                    }
                    self.observe(Observation::Reply(Err(CallError::ConnectionLoss)));
                }
                Query::Reply(request) => {
                    self.wait = Some(Wait::Reply(client.next_call));
                    return Progress::Blocked(Some(ConsoleAction::Op(ClientOp::Request(*request))));
                }
            }
        }
        Progress::Blocked(None)
    }

    fn observe(&mut self, observation: Observation) {
        self.wait = None;
        Arc::make_mut(&mut self.observations).push(observation);
    }

    /// Returns the command's result, or the call at which it runs out of observations.
    fn replay(&self) -> Result<Result<CommandOutput, CliError>, Query> {
        let session = ReplaySession {
            chroot: &self.chroot,
            remaining: Cell::new(&self.observations),
            query: Cell::new(None),
        };
        match pin!(self.command.run(&session)).poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(result) => Ok(result.unwrap_or(Ok(CommandOutput::Done))),
            Poll::Pending => Err(session.query.take().expect("only a query suspends a command")),
        }
    }
}

/// A session that answers calls from recorded observations.
struct ReplaySession<'a> {
    chroot: &'a Chroot,
    remaining: Cell<&'a [Observation]>,
    query: Cell<Option<Query>>,
}

impl ReplaySession<'_> {
    /// Returns the next observation. If there is none, stores `query` and never returns.
    async fn next(&self, query: Query) -> Observation {
        let Some((first, rest)) = self.remaining.get().split_first() else {
            self.query.set(Some(query));
            return pending().await;
        };
        self.remaining.set(rest);
        first.clone()
    }
}

impl CliSession for ReplaySession<'_> {
    async fn call(&self, root: Root, request: Request) -> Result<Response, CallError> {
        let chroot = if root == Root::Chroot { self.chroot } else { &Chroot::default() };
        let request = chroot.apply_to_request(request).ok_or(CallError::BadPath)?;
        let Observation::Reply(result) = self.next(Query::Reply(request.into())).await else {
            unreachable!("a command repeats its calls in the same order");
        };
        let mut response = result?;
        self.chroot.strip_response(&mut response);
        Ok(response)
    }

    fn chroot(&self) -> &str {
        self.chroot.path()
    }

    async fn has_server(&self) -> bool {
        matches!(self.next(Query::Connected).await, Observation::Connected(true))
    }

    async fn watches(&self) -> Vec<WatchView> {
        let Observation::Watches(watches) = self.next(Query::Watches).await else {
            unreachable!("a command repeats its calls in the same order");
        };
        watches
    }

    async fn remove_watches_locally(&self, mut path: Path, kind: WatcherType) {
        self.chroot.prepend(&mut path);
        self.next(Query::RemoveWatches(path, kind)).await;
    }

    async fn read_file(&self, _: &str) -> Result<String, String> {
        Err("a simulated client has no files; use -members".to_owned())
    }
}
