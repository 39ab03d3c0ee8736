//! The zkCli console of a simulated client.
//!
//! The commands and their output are those of [`zablab_core::zkcli`], as in `zablab cli`. The
//! console runs one line at a time on the client's session, and queues the others. Like
//! `zablab cli --wait-for-connection`, it holds a request until a server is connected, so a command
//! that was reported as failed is never executed later.

mod address;
mod date;
mod execution;
mod transcript;

use std::collections::VecDeque;

use zablab_core::client::{CallError, CallId, Chroot, Session, SessionState};
use zablab_core::types::{MonoTime, Path, ServerId, Zxid};
use zablab_core::wire::client::{EventType, Response, WatcherType};
use zablab_core::zkcli::output::{format_event, format_prompt, format_watch_event, state_name};
use zablab_core::zkcli::transcript::Transcript;
use zablab_core::zkcli::{Builtin, CliError, Command, History};

use self::address::Target;
use self::execution::{Execution, Progress};
use self::transcript::Entries;
use crate::simulation::op::ClientOp;

pub use zablab_core::zkcli::transcript::{
    ConsoleEntry, ConsoleEntryKind, ConsoleHint, OUTPUT_LEN_MAX,
};

/// The session timeout that `zkCli.sh` requests. A command waits this long for a connection.
const SESSION_TIMEOUT_MS: u32 = 30_000;

/// A client's console. The first line starts its zkCli process.
#[derive(Clone, Debug, Default)]
pub struct Console {
    transcript: Entries,
    /// The lines that wait for the current command to finish.
    queue: VecDeque<String>,
    /// `None` before the first line, and after `quit` or a crash.
    shell: Option<Shell>,
    activity: Activity,
}

/// The state of a running zkCli process.
#[derive(Clone, Debug, Default)]
struct Shell {
    history: History,
    /// The console applies the chroot itself, so that the invariants see absolute paths.
    chroot: Chroot,
    hides_watches: bool,
}

#[derive(Clone, Debug, Default)]
enum Activity {
    #[default]
    Idle,
    Running(Box<Execution>),
    Closing(AfterClose),
    Connecting {
        until: MonoTime,
    },
}

#[derive(Clone, Debug)]
enum AfterClose {
    Prompt,
    Quit,
    Connect(Target),
}

/// The state of the console's client.
pub(crate) struct ClientContext<'a> {
    pub(crate) now: MonoTime,
    pub(crate) session: Option<&'a Session>,
    /// The servers that a new session tries by default, in order.
    pub(crate) servers: &'a [ServerId],
    /// All servers of the run, ordered by id.
    pub(crate) ensemble: &'a [ServerId],
    /// The name of the client's server or servers in the prompt.
    pub(crate) address: String,
    /// The id that the client's next request gets.
    pub(crate) next_call: CallId,
}

impl ClientContext<'_> {
    fn state(&self) -> SessionState {
        self.session.map_or(SessionState::Closed, Session::state)
    }

    fn is_alive(&self) -> bool {
        use SessionState::{AuthFailed, Closed, Expired};
        !matches!(self.state(), Closed | Expired | AuthFailed)
    }

    fn is_connecting(&self) -> bool {
        self.state() == SessionState::Connecting
    }

    fn connect_deadline(&self) -> MonoTime {
        self.now.plus_ms(SESSION_TIMEOUT_MS.into())
    }
}

/// An operation that the console asks its client to perform.
pub(crate) enum ConsoleAction {
    Op(ClientOp),
    /// Removes watches without contacting a server.
    Forget(Path, WatcherType),
}

impl Console {
    /// Returns everything that the console has printed, oldest first.
    pub(crate) fn entries(&self) -> &[ConsoleEntry] {
        &self.transcript.0
    }

    /// Returns the output and errors of the last command, without events.
    pub(crate) fn last_output(&self) -> Option<String> {
        self.transcript.last_output()
    }

    /// Returns the number of commands that are running or queued.
    pub(crate) fn unfinished(&self) -> usize {
        self.queue.len() + usize::from(!matches!(self.activity, Activity::Idle))
    }

    /// Returns the lines that wait for the current command to finish.
    pub(crate) fn queued(&self) -> impl Iterator<Item = &str> {
        self.queue.iter().map(String::as_str)
    }

    /// Returns true between the first line and `quit` or a crash.
    pub(crate) fn is_started(&self) -> bool {
        self.shell.is_some()
    }

    /// Returns the request whose reply the current command is waiting for.
    pub(crate) fn awaited_call(&self) -> Option<CallId> {
        match &self.activity {
            Activity::Running(execution) => execution.awaited_call(),
            Activity::Idle | Activity::Closing(_) | Activity::Connecting { .. } => None,
        }
    }

    /// Returns the chroot of the last `connect`.
    pub(crate) fn chroot(&self) -> Chroot {
        self.shell.as_ref().map(|shell| shell.chroot.clone()).unwrap_or_default()
    }

    /// Returns the prompt for the next command.
    pub(crate) fn prompt(&self, address: &str, state: SessionState) -> String {
        let number = self.shell.as_ref().map_or(0, |shell| shell.history.next_number());
        let server = [address, self.chroot().path().trim_end_matches('/')].concat();
        format_prompt(&server, state, number)
    }

    /// Returns the time at which the console stops waiting for a connection.
    pub(crate) fn deadline(&self) -> Option<MonoTime> {
        match &self.activity {
            Activity::Running(execution) => execution.deadline(),
            Activity::Connecting { until } => Some(*until),
            Activity::Idle | Activity::Closing(_) => None,
        }
    }

    /// Queues a command line. Blank lines are ignored.
    pub(crate) fn enter(&mut self, line: &str) {
        if !line.trim().is_empty() {
            self.queue.push_back(line.to_owned());
        }
    }

    /// Ends the zkCli process and discards its unfinished commands.
    pub(crate) fn kill(&mut self) {
        if self.is_started() {
            self.transcript.hint(ConsoleHint::Crashed);
        }
        *self = Console { transcript: std::mem::take(&mut self.transcript), ..Console::default() };
    }

    pub(crate) fn on_reply(&mut self, call: CallId, result: &Result<Response, CallError>) {
        if let Activity::Running(execution) = &mut self.activity {
            execution.on_reply(call, result);
        }
    }

    pub(crate) fn on_watch_event(&mut self, kind: EventType, path: &Path, zxid: Option<Zxid>) {
        let Some(shell) = self.shell.as_ref().filter(|shell| !shell.hides_watches) else { return };
        let mut path = path.clone();
        shell.chroot.strip(&mut path);
        self.transcript.event(&format_watch_event(&format!("{kind:?}"), Some(&path), zxid));
    }

    pub(crate) fn on_state_change(&mut self, state: SessionState) {
        if self.prints_watches() {
            self.transcript.event(&format_event("None", state_name(state), None, None));
        }
    }

    /// Runs commands until one needs an action from the client. Returns `None` when the console is
    /// idle or has to wait.
    pub(crate) fn advance(&mut self, client: &ClientContext<'_>) -> Option<ConsoleAction> {
        loop {
            match std::mem::take(&mut self.activity) {
                Activity::Idle => {
                    let line = self.queue.pop_front()?;
                    if let Some(op) = self.begin(line, client) {
                        return Some(ConsoleAction::Op(op));
                    }
                }
                Activity::Running(mut execution) => match execution.resume(client) {
                    Progress::Finished(Ok(output)) => {
                        self.transcript.output(&output, self.prints_watches());
                    }
                    Progress::Finished(Err(error)) => self.transcript.error(&error),
                    Progress::Blocked(action) => {
                        self.activity = Activity::Running(execution);
                        return action;
                    }
                },
                closing @ Activity::Closing(_) if client.is_alive() => {
                    self.activity = closing;
                    return None;
                }
                Activity::Closing(AfterClose::Prompt) => {}
                Activity::Closing(AfterClose::Quit) => {
                    self.shell = None;
                    self.transcript.hint(ConsoleHint::Exited);
                }
                Activity::Closing(AfterClose::Connect(Target { servers, chroot })) => {
                    self.shell.get_or_insert_default().chroot = chroot;
                    self.activity = Activity::Connecting { until: client.connect_deadline() };
                    return Some(ConsoleAction::Op(connect(servers)));
                }
                Activity::Connecting { until } if client.is_connecting() && client.now < until => {
                    self.activity = Activity::Connecting { until };
                    return None;
                }
                Activity::Connecting { .. } => {}
            }
        }
    }

    fn prints_watches(&self) -> bool {
        self.shell.as_ref().is_some_and(|shell| !shell.hides_watches)
    }

    /// Starts a command line, and returns the operation that it needs first.
    fn begin(&mut self, line: String, client: &ClientContext<'_>) -> Option<ClientOp> {
        let launch = address::parse_launch(&line);
        let connects = launch.is_some() || line.split_whitespace().next() == Some("connect");
        if !self.is_started() && !client.is_alive() && !connects {
            // zkCli opens a session before it reads the first line.
            self.shell = Some(Shell::default());
            self.queue.push_front(line);
            return Some(connect(client.servers.to_vec()));
        }

        self.transcript.command(self.prompt(&client.address, client.state()), &line);
        let shell = self.shell.get_or_insert_default();
        let command = match launch {
            Some(builtin) => {
                shell.history = History::default();
                Ok(Command::Builtin(builtin))
            }
            None => shell.history.enter_line(&line, |text| self.transcript.warning(text)),
        };
        command.and_then(|command| self.start(command, client)).unwrap_or_else(|error| {
            self.transcript.error(&error);
            None
        })
    }

    fn start(
        &mut self,
        command: Command,
        client: &ClientContext<'_>,
    ) -> Result<Option<ClientOp>, CliError> {
        let shell = self.shell.get_or_insert_default();
        let after_close = match command {
            Command::Builtin(Builtin::Close) => AfterClose::Prompt,
            Command::Builtin(Builtin::Quit) => AfterClose::Quit,
            Command::Builtin(Builtin::Connect(Some(text))) => {
                AfterClose::Connect(address::resolve(&text, client.ensemble)?)
            }
            Command::Builtin(Builtin::Connect(None)) => {
                let servers = client.servers.to_vec();
                let chroot = shell.chroot.clone();
                AfterClose::Connect(Target { servers, chroot })
            }
            Command::Builtin(Builtin::PrintWatches(Some(enabled))) => {
                shell.hides_watches = !enabled;
                return Ok(None);
            }
            Command::Builtin(builtin) => {
                let output = shell.history.builtin_output(&builtin, !shell.hides_watches)?;
                self.transcript.output(&output, !shell.hides_watches);
                return Ok(None);
            }
            _ if !client.is_alive() => return Err(CliError::NotConnected),
            command => {
                let execution = Execution::new(command, shell.chroot.clone());
                self.activity = Activity::Running(Box::new(execution));
                return Ok(None);
            }
        };

        self.activity = Activity::Closing(after_close);
        Ok(if client.is_alive() { Some(ClientOp::Close) } else { None })
    }
}

fn connect(servers: Vec<ServerId>) -> ClientOp {
    ClientOp::Connect { servers, timeout_ms: SESSION_TIMEOUT_MS, read_only: false }
}
