//! Client-side recipes: locks, barriers, queues, leader election and service discovery.
//!
//! Each recipe is a sans-IO state machine that consumes commands, replies and watch events, and
//! produces requests and notices. [`Recipes`] holds one owner's state machines and routes inputs to
//! them. Each machine has at most one request in flight. Reads are retried here after a connection
//! loss; each machine determines the outcome of its own writes. Sessions are handled by
//! [`crate::client`]. Source: ZooKeeper Recipes and Solutions; Hunt et al. 2010, section 2.4.

mod barrier;
mod double_barrier;
mod lock;
mod queue;
mod sequential_lock;
mod simple_lock;
#[cfg(test)]
mod tests;
mod watcher;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use bytes::Bytes;

use crate::client::{CallError, CallId};
use crate::sorted::SortedMap;
use crate::tree::acl_cache::{ALL, world_anyone};
use crate::tree::path::{self, child_path};
use crate::types::{MonoTime, Path};
use crate::wire::client::{CreateMode, CreateRequest, DeleteRequest, ErrorCode, Request, Response};
use barrier::Barrier;
use double_barrier::DoubleBarrier;
use lock::Lock;
use queue::{Consumer, Producer};
use sequential_lock::{LockKind, SequentialLock};
use simple_lock::SimpleLock;
use watcher::Watcher;

macro_rules! verbs {
    ($($(#[$doc:meta])* $verb:ident $name:literal $recipe:ident,)*) => {
        /// An operation on a recipe.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        pub enum Verb {
            $($(#[$doc])* $verb,)*
        }

        impl Verb {
            /// All recipe operations.
            pub const ALL: &'static [Verb] = &[$(Verb::$verb),*];

            /// Returns the operation's keyword.
            pub fn name(self) -> &'static str {
                match self { $(Verb::$verb => $name,)* }
            }

            fn recipe(self) -> Recipe {
                match self { $(Verb::$verb => Recipe::$recipe,)* }
            }
        }
    };
}

verbs! {
    /// Acquires the simple lock, which suffers from the herd effect.
    HerdLock "herd-lock" HerdLock,
    /// Releases the simple lock.
    HerdUnlock "herd-unlock" HerdLock,
    /// Acquires the fair lock, which is reentrant.
    Lock "lock" FairLock,
    /// Releases the fair lock once.
    Unlock "unlock" FairLock,
    /// Acquires the shared read lock.
    ReadLock "read-lock" ReadLock,
    /// Releases the read lock.
    ReadUnlock "read-unlock" ReadLock,
    /// Acquires the exclusive write lock.
    WriteLock "write-lock" WriteLock,
    /// Releases the write lock.
    WriteUnlock "write-unlock" WriteLock,
    /// Acquires a lease from a semaphore.
    Acquire "acquire" Semaphore,
    /// Releases a semaphore lease.
    Release "release" Semaphore,
    /// Waits until a barrier is removed.
    Await "await" Barrier,
    /// Enters a double barrier and waits for all members to arrive.
    Enter "enter" DoubleBarrier,
    /// Leaves a double barrier and waits for all members to leave.
    Leave "leave" DoubleBarrier,
    /// Adds an item to a queue, which may be bounded.
    Put "put" Producer,
    /// Removes the oldest item from a queue.
    Take "take" Consumer,
    /// Joins a master election and waits to become master.
    Run "run-for-master" Election,
    /// Resigns as master.
    Resign "resign" Election,
    /// Reports a znode's value now and whenever it changes.
    Follow "follow" Configuration,
    /// Registers the owner as a group member, with a value.
    Register "register" Membership,
    /// Removes the owner's registration.
    Unregister "unregister" Membership,
    /// Reports the names of a group's members now and whenever they change.
    Members "members" Members,
    /// Reports the values of a group's members now and whenever the membership changes.
    Discover "discover" Discovery,
}

/// The type of state machine that handles an operation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
enum Recipe {
    HerdLock,
    FairLock,
    ReadLock,
    WriteLock,
    Semaphore,
    Barrier,
    DoubleBarrier,
    Producer,
    Consumer,
    Election,
    Configuration,
    Membership,
    Members,
    Discovery,
}

/// A command for a recipe, with its arguments.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct RecipeCommand {
    /// The operation to perform.
    pub verb: Verb,
    /// The recipe's znode, or the parent of its znodes.
    pub path: Path,
    /// The number of semaphore leases, the double barrier size or the queue capacity; 0 if unset.
    pub number: u32,
    /// The queue item or registration value.
    pub text: String,
    /// How long to wait for a lock.
    pub patience: WaitPolicy,
    /// The time after which a lock is released automatically, in milliseconds; 0 for never.
    pub hold_ms: u32,
}

impl RecipeCommand {
    /// Returns the key of the state machine that handles this command.
    pub fn key(&self) -> RecipeKey {
        RecipeKey { recipe: self.verb.recipe(), path: self.path.clone() }
    }
}

/// How long to wait for a lock or lease.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum WaitPolicy {
    /// Wait indefinitely.
    Forever,
    /// Fail immediately if the lock is held.
    Try,
    /// Wait at most this many milliseconds.
    Within(u32),
}

impl WaitPolicy {
    /// Returns the deadline of a wait that starts now, if it has a timeout.
    fn deadline(self, now: MonoTime) -> Option<MonoTime> {
        match self {
            WaitPolicy::Within(ms) => Some(now.plus_ms(u64::from(ms))),
            WaitPolicy::Forever | WaitPolicy::Try => None,
        }
    }
}

/// A result or notification that a recipe reports to its owner.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Notice {
    /// The lock or lease was acquired. Later holders get higher fencing tokens, so a protected
    /// resource can reject stale ones.
    Held {
        /// The fencing token.
        fence: i64,
    },
    /// The lock is held by another owner, and the command did not allow waiting.
    Busy,
    /// The wait timed out.
    TimedOut,
    /// The lock was released or the wait was canceled.
    Released,
    /// The session ended, so all of its locks, leases and registrations are lost.
    Lost,
    /// The barrier is open.
    Passed,
    /// All members have left the double barrier.
    Left,
    /// The item was added to the queue.
    Stored,
    /// An item was taken from the queue.
    Taken {
        /// The name of the item's znode.
        name: String,
        /// The item.
        text: String,
    },
    /// The connection was lost and the outcome cannot be determined.
    Unknown,
    /// The current value of the watched znode.
    Value {
        /// The znode's data as text.
        text: String,
        /// The znode's data version.
        version: i32,
    },
    /// The watched znode does not exist.
    Absent,
    /// The current members of a group.
    Members {
        /// The sorted member names, or their values for service discovery.
        names: Vec<String>,
    },
    /// The operation failed.
    Failed {
        /// See [`ErrorCode`].
        code: i32,
    },
}

/// Identifies one of an owner's recipe state machines.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct RecipeKey {
    recipe: Recipe,
    path: Path,
}

impl RecipeKey {
    /// Returns the recipe's path.
    pub fn path(&self) -> &Path {
        &self.path
    }
}

/// An action that the caller of [`Recipes`] must perform.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// Submit the request to the session, then report its call id with [`Recipes::sent`].
    Send(RecipeKey, Request),
    /// Report the recipe's progress to the application that started it.
    Tell(RecipeKey, Notice),
}

/// The requests and notices produced by one state machine.
#[derive(Debug, Default)]
struct RecipeOutput {
    requests: Vec<Request>,
    notices: Vec<Notice>,
}

impl RecipeOutput {
    fn send(&mut self, request: Request) {
        self.requests.push(request);
    }

    fn notify(&mut self, notice: Notice) {
        self.notices.push(notice);
    }
}

/// A response or error code, as passed to the state machines.
type Reply<'a> = Result<&'a Response, i32>;

/// The state of one recipe.
#[derive(Clone, Debug, Hash)]
enum RecipeState {
    Sequential(SequentialLock),
    SimpleLock(SimpleLock),
    Barrier(Barrier),
    DoubleBarrier(DoubleBarrier),
    Producer(Producer),
    Consumer(Consumer),
    Watcher(Watcher),
}

/// A request that is in flight or whose watch is still set.
#[derive(Clone, Debug, Hash)]
struct SentRequest {
    key: RecipeKey,
    request: Request,
    /// The create request to retry once this request has created the missing parent znode.
    retry: Option<Request>,
}

/// The recipe state machines of one owner, such as a process or thread.
#[derive(Clone, Debug, Hash)]
pub struct Recipes {
    owner: u64,
    machines: SortedMap<RecipeKey, RecipeState>,
    sent: SortedMap<CallId, SentRequest>,
    /// Requests that were emitted but have no call id yet, oldest first.
    awaiting_call_id: Vec<SentRequest>,
}

impl Recipes {
    /// Creates an empty set of recipes. `owner` is embedded in znode names and must be unique.
    pub fn new(owner: u64) -> Recipes {
        Recipes {
            owner,
            machines: SortedMap::new(),
            sent: SortedMap::new(),
            awaiting_call_id: Vec::new(),
        }
    }

    /// Executes a recipe command.
    pub fn execute(&mut self, now: MonoTime, command: &RecipeCommand) -> Vec<Action> {
        let key = command.key();
        let owner = self.owner;
        let machine = self.machines.entry(key.clone()).or_insert_with(|| new_machine(&key, owner));

        let mut out = RecipeOutput::default();
        match machine {
            RecipeState::Sequential(lock) => lock.on_command(now, command, &mut out),
            RecipeState::SimpleLock(lock) => lock.on_command(now, command, &mut out),
            RecipeState::Barrier(barrier) => barrier.start(&mut out),
            RecipeState::DoubleBarrier(barrier) => barrier.on_command(command, &mut out),
            RecipeState::Producer(producer) => producer.put(command, &mut out),
            RecipeState::Consumer(consumer) => consumer.take(&mut out),
            RecipeState::Watcher(watcher) => watcher.start(&mut out),
        }
        self.collect_actions(key, out)
    }

    /// Returns whether the recipe holds its resource or has a command in progress.
    pub fn is_active(&self, key: &RecipeKey) -> bool {
        self.machines.get(key).is_some_and(|machine| !is_idle(machine))
    }

    /// Assigns a call id to the oldest emitted request.
    pub fn sent(&mut self, call: CallId) {
        if !self.awaiting_call_id.is_empty() {
            self.sent.insert(call, self.awaiting_call_id.remove(0));
        }
    }

    /// Handles the result of a call. Calls that no recipe made are ignored.
    pub fn on_reply(
        &mut self,
        now: MonoTime,
        call: CallId,
        result: &Result<Response, CallError>,
    ) -> Vec<Action> {
        let Some(sent) = self.sent.get(&call).cloned() else { return Vec::new() };
        if !sets_watch(&sent.request, result) {
            self.sent.remove(&call);
        }

        let reply = match result {
            Ok(response) => Ok(response),
            Err(CallError::Refused { code }) => Err(*code),
            Err(CallError::ConnectionLoss) => Err(CONNECTION_LOSS),
            // The end of the session is reported to all recipes by `on_session_ended`.
            Err(CallError::SessionExpired | CallError::Closed | CallError::AuthFailed) => {
                return Vec::new();
            }
            Err(_) => Err(ErrorCode::SystemError.to_wire()),
        };

        // A read changes nothing, so it is safe to repeat.
        if reply == Err(CONNECTION_LOSS) && !sent.request.op().is_write() {
            return self.emit_request(sent);
        }
        if let Some(retry) = sent.retry.clone()
            && matches!(reply, Ok(_) | Err(NODE_EXISTS | CONNECTION_LOSS))
        {
            // Retry the original create, which will show whether the parent now exists.
            return self.emit_request(SentRequest { key: sent.key, request: retry, retry: None });
        }

        // A create whose parent is missing first creates that parent.
        if let (Request::Create2(create), Err(code)) = (&sent.request, reply)
            && code == NO_NODE
            && sent.retry.is_none()
            && let Some((parent, _)) = path::split(&create.path).filter(|(at, _)| !at.is_empty())
        {
            let request = create_request(parent, CreateMode::Persistent, "");
            let retry = Some(sent.request);
            return self.emit_request(SentRequest { key: sent.key, request, retry });
        }

        let mut out = RecipeOutput::default();
        match self.machines.get_mut(&sent.key) {
            Some(RecipeState::Sequential(lock)) => lock.on_reply(now, reply, &mut out),
            Some(RecipeState::SimpleLock(lock)) => lock.on_reply(now, reply, &mut out),
            Some(RecipeState::Barrier(barrier)) => barrier.on_reply(reply, &mut out),
            Some(RecipeState::DoubleBarrier(barrier)) => barrier.on_reply(reply, &mut out),
            Some(RecipeState::Producer(producer)) => producer.on_reply(reply, &mut out),
            Some(RecipeState::Consumer(consumer)) => consumer.on_reply(reply, &mut out),
            Some(RecipeState::Watcher(watcher)) => watcher.on_reply(reply, &mut out),
            None => {}
        }
        self.collect_actions(sent.key, out)
    }

    /// Handles the firing of the watches that `calls` set.
    pub fn on_watches_fired(&mut self, calls: &[CallId]) -> Vec<Action> {
        let mut actions = Vec::new();
        for call in calls {
            let Some(SentRequest { key, .. }) = self.sent.remove(call) else { continue };
            let mut out = RecipeOutput::default();
            match self.machines.get_mut(&key) {
                Some(RecipeState::Sequential(lock)) => lock.on_watch_event(&mut out),
                Some(RecipeState::SimpleLock(lock)) => lock.on_watch_event(&mut out),
                Some(RecipeState::Barrier(barrier)) => barrier.on_watch_event(&mut out),
                Some(RecipeState::DoubleBarrier(barrier)) => barrier.on_watch_event(&mut out),
                Some(RecipeState::Producer(producer)) => producer.on_watch_event(&mut out),
                Some(RecipeState::Consumer(consumer)) => consumer.on_watch_event(&mut out),
                Some(RecipeState::Watcher(watcher)) => watcher.on_watch_event(&mut out),
                None => {}
            }
            actions.extend(self.collect_actions(key, out));
        }
        actions
    }

    /// Resets all recipes when the session ends, and reports `Lost` for the active ones.
    pub fn on_session_ended(&mut self) -> Vec<Action> {
        self.sent.clear();
        self.awaiting_call_id.clear();
        let lost = core::mem::take(&mut self.machines);
        let busy = lost.into_iter().filter(|(_, machine)| !is_idle(machine));
        busy.map(|(key, _)| Action::Tell(key, Notice::Lost)).collect()
    }

    /// Returns the earliest time at which a wait or hold times out.
    pub fn deadline(&self) -> Option<MonoTime> {
        let deadlines = self.machines.values().filter_map(|machine| match machine {
            RecipeState::Sequential(lock) => lock.acquisition.timeout_at,
            RecipeState::SimpleLock(lock) => lock.acquisition.timeout_at,
            _ => None,
        });
        deadlines.min()
    }

    /// Handles the timeouts that are due.
    pub fn tick(&mut self, now: MonoTime) -> Vec<Action> {
        let mut outs = Vec::new();
        for (key, machine) in &mut self.machines {
            let mut out = RecipeOutput::default();
            match machine {
                RecipeState::Sequential(lock) => lock.on_timer(now, &mut out),
                RecipeState::SimpleLock(lock) => lock.on_timer(now, &mut out),
                _ => continue,
            }
            outs.push((key.clone(), out));
        }
        outs.into_iter().flat_map(|(key, out)| self.collect_actions(key, out)).collect()
    }

    fn collect_actions(&mut self, key: RecipeKey, out: RecipeOutput) -> Vec<Action> {
        let mut actions = Vec::new();
        for request in out.requests {
            let sent = SentRequest { key: key.clone(), request, retry: None };
            actions.extend(self.emit_request(sent));
        }
        actions.extend(out.notices.into_iter().map(|notice| Action::Tell(key.clone(), notice)));
        actions
    }

    fn emit_request(&mut self, sent: SentRequest) -> Vec<Action> {
        let action = Action::Send(sent.key.clone(), sent.request.clone());
        self.awaiting_call_id.push(sent);
        vec![action]
    }
}

fn new_machine(key: &RecipeKey, owner: u64) -> RecipeState {
    let sequential =
        |mark| RecipeState::Sequential(SequentialLock::new(key.path.clone(), mark, owner));
    let watcher = |what| RecipeState::Watcher(Watcher::new(key.path.clone(), what));
    match key.recipe {
        Recipe::FairLock => sequential(LockKind::Lock),
        Recipe::ReadLock => sequential(LockKind::Read),
        Recipe::WriteLock => sequential(LockKind::Write),
        Recipe::Semaphore => sequential(LockKind::Lease),
        Recipe::Membership => sequential(LockKind::Member),
        Recipe::HerdLock | Recipe::Election => {
            RecipeState::SimpleLock(SimpleLock::new(key.path.clone(), owner))
        }
        Recipe::Barrier => RecipeState::Barrier(Barrier::new(key.path.clone())),
        Recipe::DoubleBarrier => {
            RecipeState::DoubleBarrier(DoubleBarrier::new(key.path.clone(), owner))
        }
        Recipe::Producer => RecipeState::Producer(Producer::new(key.path.clone(), owner)),
        Recipe::Consumer => RecipeState::Consumer(Consumer::new(key.path.clone())),
        Recipe::Configuration => watcher(watcher::WatchTarget::Value),
        Recipe::Members => watcher(watcher::WatchTarget::Names),
        Recipe::Discovery => watcher(watcher::WatchTarget::Values),
    }
}

fn is_idle(machine: &RecipeState) -> bool {
    match machine {
        RecipeState::Sequential(lock) => lock.is_idle(),
        RecipeState::SimpleLock(lock) => lock.is_idle(),
        RecipeState::Barrier(barrier) => barrier.is_idle(),
        RecipeState::DoubleBarrier(barrier) => barrier.is_idle(),
        RecipeState::Producer(producer) => producer.is_idle(),
        RecipeState::Consumer(consumer) => consumer.is_idle(),
        RecipeState::Watcher(watcher) => watcher.is_idle(),
    }
}

/// Returns whether the request, given its result, has left a watch set.
fn sets_watch(request: &Request, result: &Result<Response, CallError>) -> bool {
    let missing = Err(CallError::Refused { code: ErrorCode::NoNode.to_wire() });
    match request {
        Request::Exists { watch: true, .. } => result.is_ok() || *result == missing,
        Request::GetData { watch: true, .. } | Request::GetChildren2 { watch: true, .. } => {
            result.is_ok()
        }
        _ => false,
    }
}

const NO_NODE: i32 = ErrorCode::NoNode.to_wire();
const NODE_EXISTS: i32 = ErrorCode::NodeExists.to_wire();
const CONNECTION_LOSS: i32 = ErrorCode::ConnectionLoss.to_wire();

fn create_request(path: &str, mode: CreateMode, text: &str) -> Request {
    Request::Create2(CreateRequest {
        path: path.into(),
        data: Some(Bytes::copy_from_slice(text.as_bytes())),
        acl: vec![world_anyone(ALL)],
        flags: mode.to_wire(),
    })
}

fn delete_request(path: &str) -> Request {
    Request::Delete(DeleteRequest { path: path.into(), version: -1 })
}

fn exists_request(path: &str) -> Request {
    Request::Exists { path: path.into(), watch: true }
}

fn children_request(path: &Path, watch: bool) -> Request {
    Request::GetChildren2 { path: path.clone(), watch }
}

/// Returns the child names in a `getChildren` response.
fn child_names(response: &Response) -> &[Arc<str>] {
    match response {
        Response::Children2 { children, .. } | Response::Children(children) => children,
        _ => &[],
    }
}

/// Parses the sequence number that follows the last occurrence of `part` in a name.
fn sequence_number(name: &str, part: &str) -> Option<i32> {
    let at = name.rfind(part)? + part.len();
    name.get(at..)?.parse().ok()
}

/// Compares sequence numbers with wraparound, assuming that fewer than half of them are in use.
fn sequence_precedes(number: i32, other: i32) -> bool {
    number.wrapping_sub(other) < 0
}

fn data_to_string(data: Option<&Bytes>) -> String {
    String::from_utf8_lossy(data.map_or(&[], |data| data)).into_owned()
}
