//! One page's client session, and the changes that the page has not fetched yet.

use std::collections::{BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use zablab_core::client::SessionState;
use zablab_core::types::{Path, SessionId};
use zablab_core::wire::client::EventType;
use zablab_core::zkcli::output::{format_event, format_prompt, format_watch_event, state_name};
use zablab_core::zkcli::transcript::Transcript;

use super::transcript::PendingOutput;
use crate::tools::shell::connection::{Caller, Connection, Notification, SessionOptions};

/// How long a poll waits for a change.
const POLL_WAIT: Duration = Duration::from_secs(1);
/// How long a poll collects further changes after the first. This also limits the rate of polls.
const POLL_BATCH_DELAY: Duration = Duration::from_millis(40);
/// Runtime limit (live mode, s): Time without a poll from a page. Its client session is closed.
const PAGE_TIMEOUT: Duration = Duration::from_secs(15);
/// Beyond this many changed paths, the page must read everything again.
const CHANGED_PATHS_MAX: usize = 4096;

/// A page's session. The ZooKeeper session is replaced when it expires.
pub struct Page {
    state: watch::Sender<State>,
    connection: Mutex<Arc<Connection>>,
    /// Held while a command runs and while the tree browser removes watches. Otherwise the browser
    /// could remove a watch that a command has just set on the same znode.
    pub watch_lock: tokio::sync::Mutex<()>,
}

/// The state that a poll reports.
pub struct State {
    /// Increases with every change.
    revision: u64,
    last_poll: Instant,
    is_open: bool,
    options: SessionOptions,
    /// Counts sessions, so that late notifications from a replaced session are ignored.
    generation: u64,
    session_state: SessionState,
    session: Option<SessionId>,
    /// The index of the current or last server.
    server: Option<usize>,
    /// Why a server has refused the credentials of the session.
    login_error: Option<String>,
    /// The reads of the tree browser that are out of date.
    pub changes: Changes,
    /// The console output that the page has not acknowledged.
    pub transcript: PendingOutput,
    /// The command lines that have not started.
    pub queue: VecDeque<String>,
    /// Whether a command is running.
    pub is_busy: bool,
    /// The history number of the next command.
    pub next_number: usize,
    /// Whether the console prints watch events.
    pub prints_watches: bool,
}

/// The znodes that have changed since the last poll.
#[derive(Default)]
pub struct Changes {
    /// Whether any read may have a different result, as after a change of credentials.
    pub all: bool,
    children: BTreeSet<Path>,
    data: BTreeSet<Path>,
}

/// The body of a `poll` request.
#[derive(Deserialize)]
pub struct PollRequest {
    /// The revision of the last reply. Without it, the poll does not wait.
    revision: Option<u64>,
    /// The number of the first console entry that the page does not have.
    #[serde(default)]
    from: u64,
}

impl Page {
    /// Opens a session with one of the servers.
    pub fn new(options: SessionOptions) -> Page {
        let state = watch::Sender::new(State {
            revision: 0,
            last_poll: Instant::now(),
            is_open: true,
            options,
            generation: 0,
            session_state: SessionState::Connecting,
            session: None,
            server: None,
            login_error: None,
            changes: Changes::default(),
            transcript: PendingOutput::default(),
            queue: VecDeque::new(),
            is_busy: false,
            next_number: 0,
            prints_watches: true,
        });
        let connection = Mutex::new(open_session(&state));
        Page { state, connection, watch_lock: tokio::sync::Mutex::new(()) }
    }

    /// Returns the current session.
    pub fn connection(&self) -> Arc<Connection> {
        Arc::clone(&self.connection.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns the id of the current session, once a server has assigned it.
    pub fn session(&self) -> Option<SessionId> {
        self.state.borrow().session
    }

    /// Returns false once the page has gone away.
    pub fn is_open(&self) -> bool {
        self.state.borrow().is_open
    }

    /// Changes the state and wakes a waiting poll.
    pub fn update<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        let mut result = None;
        self.state.send_modify(|state| {
            state.revision += 1;
            result = Some(change(state));
        });
        result.expect("send_modify calls its closure")
    }

    /// Waits until the state satisfies `condition`.
    pub async fn wait_for(&self, condition: impl FnMut(&State) -> bool) {
        // This cannot fail, because `self` owns the sender.
        let _ = self.state.subscribe().wait_for(condition).await;
    }

    /// Waits briefly for a change, and returns the state.
    pub async fn poll(&self, request: &PollRequest) -> Value {
        let changed = self.wait_for(|state| Some(state.revision) != request.revision);
        if timeout(POLL_WAIT, changed).await.is_ok() {
            sleep(POLL_BATCH_DELAY).await;
        }
        let mut reply = Value::Null;
        self.state.send_if_modified(|state| {
            state.last_poll = Instant::now();
            reply = state.poll_reply(request.from);
            false
        });
        reply
    }

    /// Replaces sessions that the servers have ended. Returns when the page has gone away.
    pub async fn maintain_session(&self) {
        let deadline = || self.state.borrow().last_poll + PAGE_TIMEOUT;
        // A new session would log in with the same credentials.
        let has_ended = |state: &State| {
            matches!(state.session_state, SessionState::Expired | SessionState::AuthFailed)
                && state.login_error.is_none()
        };
        while self.is_open() && Instant::now() < deadline() {
            let wake_at = deadline();
            tokio::select! {
                () = sleep_until(wake_at) => {}
                () = self.wait_for(|state| !state.is_open) => {}
                () = self.wait_for(has_ended) => {
                    self.update(|state| state.transcript.session_replaced());
                    self.replace_session();
                }
            }
        }
    }

    /// Closes the session and opens a new one.
    pub async fn reconnect(&self) {
        self.connection().close().await;
        self.replace_session();
    }

    /// Closes the session for good.
    pub async fn close(&self) {
        self.update(|state| state.is_open = false);
        self.connection().close().await;
    }

    fn replace_session(&self) {
        let mut connection = self.connection.lock().unwrap_or_else(PoisonError::into_inner);
        if self.is_open() {
            *connection = open_session(&self.state);
        }
    }
}

fn open_session(sender: &watch::Sender<State>) -> Arc<Connection> {
    let mut generation = 0;
    sender.send_modify(|state| {
        state.revision += 1;
        state.generation += 1;
        state.session_state = SessionState::Connecting;
        state.session = None;
        state.login_error = None;
        state.changes.all = true;
        generation = state.generation;
    });

    let options = sender.borrow().options.clone();
    let sender = sender.clone();
    Arc::new(Connection::open_in_order(options, move |notification| {
        sender.send_modify(|state| {
            if state.generation == generation {
                state.revision += 1;
                state.on_notification(notification);
            }
        });
    }))
}

impl State {
    /// Returns zkCli's prompt, with the address of the current or last server.
    pub fn prompt(&self) -> String {
        let address = self.server_address().unwrap_or_else(|| "localhost".into());
        format_prompt(&address, self.session_state, self.next_number)
    }

    /// Returns whether the session sends only reads.
    pub fn refuses_writes(&self) -> bool {
        self.options.refuses_writes
    }

    fn server_address(&self) -> Option<String> {
        self.server.map(|at| self.options.hosts.servers[at].to_string())
    }

    fn on_notification(&mut self, notification: Notification) {
        match notification {
            Notification::State(state) => self.on_state_change(state),
            Notification::LoginFailed(error) => self.login_error = Some(error),
            Notification::Watch { kind, path, zxid, watchers } => {
                let is_for = |caller| watchers.iter().any(|&call| Caller::of(call) == caller);
                if is_for(Caller::Shell) && self.prints_watches {
                    let text = format_watch_event(&format!("{kind:?}"), Some(&path), zxid);
                    self.transcript.event(&text);
                }
                if is_for(Caller::Browser) {
                    self.changes.add(kind, path);
                }
            }
        }
    }

    fn on_state_change(&mut self, state: SessionState) {
        self.session_state = state;
        match state {
            SessionState::Connected { session, server }
            | SessionState::ConnectedReadOnly { session, server } => {
                self.session = Some(session);
                self.server = Some(server);
            }
            SessionState::Connecting => {}
            SessionState::Expired | SessionState::Closed | SessionState::AuthFailed => {
                self.session = None;
            }
        }
        if self.prints_watches {
            self.transcript.event(&format_event("None", state_name(state), None, None));
        }
    }

    fn poll_reply(&mut self, from: u64) -> Value {
        let Changes { all, children, data } = std::mem::take(&mut self.changes);
        let list = |paths: BTreeSet<Path>| paths.iter().map(|path| &**path).collect::<Value>();
        self.transcript.acknowledge(from);
        json!({
            "revision": self.revision,
            "state": state_name(self.session_state),
            "session": self.session.map(|id| id.to_string()),
            "server": self.server_address(),
            "loginError": self.login_error,
            "changed": { "all": all, "children": list(children), "data": list(data) },
            "console": {
                "from": self.transcript.first_number(),
                "entries": self.transcript.entries(),
                "prompt": self.prompt(),
                "busy": self.is_busy,
                "queued": self.queue.len(),
            },
        })
    }
}

impl Changes {
    /// Records the reads that an event makes out of date.
    pub fn add(&mut self, kind: EventType, path: Path) {
        if self.children.len() + self.data.len() >= CHANGED_PATHS_MAX {
            self.all = true;
            return;
        }
        if kind != EventType::NodeChildrenChanged {
            self.data.insert(Arc::clone(&path));
        }
        if kind != EventType::NodeDataChanged {
            self.children.insert(path);
        }
    }
}
