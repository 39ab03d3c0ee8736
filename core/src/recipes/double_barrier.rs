//! The double barrier recipe: a fixed number of members start and finish together.
//!
//! The last member to enter creates the `ready` znode, which releases the others. The last member
//! to leave deletes it, so a temporarily disconnected member still sees it. On leaving, the lowest
//! member waits for the highest; every other member deletes its znode and waits for the lowest. If
//! the last member crashes while leaving, `ready` must be deleted before the barrier is reused.
//! Source: ZooKeeper Recipes and Solutions, "Double Barriers".

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use super::{
    CONNECTION_LOSS, NO_NODE, NODE_EXISTS, Notice, Out, Reply, Verb, Wish, below, children_request,
    create_request, delete_request, exists_request, names_of,
};
use crate::sorted::sort;
use crate::types::Path;
use crate::wire::client::CreateMode;

const READY: &str = "ready";

/// The state of one member of a double barrier.
#[derive(Clone, Debug, Hash)]
pub(super) struct DoubleBarrier {
    folder: Path,
    name: String,
    size: usize,
    state: State,
}

#[derive(Clone, Debug, Hash)]
enum State {
    Idle,
    /// Creating this member's znode.
    Joining,
    /// Checking whether `ready` exists.
    Watching,
    /// Counting the members. `is_stale` is set if `ready` changed in the meantime.
    Counting {
        is_stale: bool,
    },
    /// Waiting for another member to create `ready`.
    Waiting,
    /// Creating `ready`, as the last member to enter.
    Opening,
    Inside,
    /// Listing the remaining members.
    Looking,
    /// Deleting this member's znode before waiting for the lowest member.
    Going(Path),
    /// Deleting this member's znode, as the last member.
    GoingLast,
    /// Deleting `ready` after the last member has left.
    Closing,
    /// Checking whether the awaited member still exists.
    WatchingOther,
    WaitingForOther,
}

impl DoubleBarrier {
    pub(super) fn new(folder: Path, owner: u64) -> DoubleBarrier {
        DoubleBarrier { folder, name: format!("{owner:016x}"), size: 1, state: State::Idle }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Idle)
    }

    pub(super) fn ask(&mut self, command: &Wish, out: &mut Out) {
        match (command.verb, &self.state) {
            (Verb::Enter, State::Idle) => {
                self.size = command.number.max(1) as usize;
                self.join(out);
            }
            (Verb::Leave, State::Inside) => self.look(out),
            (Verb::Leave, State::Idle) => out.tell(Notice::Left),
            (_, _) => out.tell(Notice::Busy),
        }
    }

    pub(super) fn woken(&mut self, out: &mut Out) {
        match &mut self.state {
            State::Waiting => self.watch(out),
            State::Counting { is_stale } => *is_stale = true,
            State::WaitingForOther => self.look(out),
            _ => {}
        }
    }

    pub(super) fn replied(&mut self, reply: Reply<'_>, out: &mut Out) {
        match (core::mem::replace(&mut self.state, State::Idle), reply) {
            // After a connection loss, the znode may already exist.
            (State::Joining, Ok(_) | Err(NODE_EXISTS)) => self.watch(out),
            (State::Joining, Err(CONNECTION_LOSS)) => self.join(out),
            (State::Watching, Ok(_)) => self.enter(out),
            (State::Watching, Err(NO_NODE)) => {
                self.state = State::Counting { is_stale: false };
                out.send(children_request(&self.folder, false));
            }
            (State::Counting { is_stale }, Ok(response)) => {
                let names = names_of(response);
                if is_stale || names.iter().any(|name| &**name == READY) {
                    self.watch(out);
                } else if names.len() < self.size {
                    self.state = State::Waiting;
                } else {
                    self.open(out);
                }
            }
            (State::Opening, Ok(_) | Err(NODE_EXISTS)) => self.enter(out),
            (State::Opening, Err(CONNECTION_LOSS)) => self.open(out),
            (State::Looking, Ok(response)) => self.judge(names_of(response), out),
            (State::Going(lowest), Ok(_) | Err(NO_NODE)) => {
                self.state = State::WatchingOther;
                out.send(exists_request(&lowest));
            }
            (State::Going(lowest), Err(CONNECTION_LOSS)) => self.go(Some(lowest), out),
            (State::GoingLast, Ok(_) | Err(NO_NODE)) => self.close(out),
            (State::GoingLast, Err(CONNECTION_LOSS)) => self.go(None, out),
            (State::Closing, Ok(_) | Err(NO_NODE)) => out.tell(Notice::Left),
            (State::Closing, Err(CONNECTION_LOSS)) => self.close(out),
            (State::WatchingOther, Ok(_)) => self.state = State::WaitingForOther,
            (State::WatchingOther, Err(NO_NODE)) => self.look(out),
            (
                state @ (State::Idle | State::Waiting | State::Inside | State::WaitingForOther),
                _,
            ) => {
                self.state = state;
            }
            (_, Err(code)) => out.tell(Notice::Failed { code }),
        }
    }

    fn ready(&self) -> Path {
        below(&self.folder, READY)
    }

    fn own(&self) -> Path {
        below(&self.folder, &self.name)
    }

    fn join(&mut self, out: &mut Out) {
        self.state = State::Joining;
        out.send(create_request(&self.own(), CreateMode::Ephemeral, ""));
    }

    fn watch(&mut self, out: &mut Out) {
        self.state = State::Watching;
        out.send(exists_request(&self.ready()));
    }

    fn open(&mut self, out: &mut Out) {
        self.state = State::Opening;
        out.send(create_request(&self.ready(), CreateMode::Persistent, ""));
    }

    fn close(&mut self, out: &mut Out) {
        self.state = State::Closing;
        out.send(delete_request(&self.ready()));
    }

    fn enter(&mut self, out: &mut Out) {
        self.state = State::Inside;
        out.tell(Notice::Passed);
    }

    fn look(&mut self, out: &mut Out) {
        self.state = State::Looking;
        out.send(children_request(&self.folder, false));
    }

    fn judge(&mut self, names: &[Arc<str>], out: &mut Out) {
        let mut names: Vec<&str> = names.iter().map(|name| &**name).collect();
        names.retain(|name| *name != READY);
        sort(&mut names);
        let is_there = names.contains(&&*self.name);
        match (names.first(), names.last()) {
            (None, _) | (_, None) => out.tell(Notice::Left),
            (Some(first), Some(last)) if first == last && is_there => self.go(None, out),
            (Some(first), Some(last)) if **first == *self.name => {
                self.state = State::WatchingOther;
                out.send(exists_request(&below(&self.folder, last)));
            }
            (Some(first), Some(_)) => self.go(Some(below(&self.folder, first)), out),
        }
    }

    /// Deletes this member's znode. Its name is unique, so retrying is safe.
    fn go(&mut self, lowest: Option<Path>, out: &mut Out) {
        self.state = lowest.map_or(State::GoingLast, State::Going);
        out.send(delete_request(&self.own()));
    }
}
