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
    CONNECTION_LOSS, NO_NODE, NODE_EXISTS, Notice, RecipeCommand, RecipeOutput, Reply, Verb,
    child_names, child_path, children_request, create_request, delete_request, exists_request,
};
use crate::sorted::sort;
use crate::types::Path;
use crate::wire::client::CreateMode;

const READY: &str = "ready";

/// The state of one member of a double barrier.
#[derive(Clone, Debug, Hash)]
pub(super) struct DoubleBarrier {
    parent: Path,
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
    /// Counting the members. `is_stale` is set if the `ready` znode changed while the request was
    /// in flight.
    Counting {
        is_stale: bool,
    },
    /// Waiting for another member to create `ready`.
    Waiting,
    /// The last member to enter is creating the `ready` znode.
    Opening,
    Inside,
    /// Listing the remaining members.
    Listing,
    /// Deleting this member's znode before waiting for the lowest member.
    Leaving(Path),
    /// The last remaining member is deleting its znode.
    LeavingLast,
    /// Deleting `ready` after the last member has left.
    Closing,
    /// Checking whether the awaited member still exists.
    WatchingOther,
    WaitingForOther,
}

impl DoubleBarrier {
    pub(super) fn new(parent: Path, owner: u64) -> DoubleBarrier {
        DoubleBarrier { parent, name: format!("{owner:016x}"), size: 1, state: State::Idle }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Idle)
    }

    pub(super) fn on_command(&mut self, command: &RecipeCommand, out: &mut RecipeOutput) {
        match (command.verb, &self.state) {
            (Verb::Enter, State::Idle) => {
                self.size = command.number.max(1) as usize;
                self.join(out);
            }
            (Verb::Leave, State::Inside) => self.list_members(out),
            (Verb::Leave, State::Idle) => out.notify(Notice::Left),
            (_, _) => out.notify(Notice::Busy),
        }
    }

    pub(super) fn on_watch_event(&mut self, out: &mut RecipeOutput) {
        match &mut self.state {
            State::Waiting => self.watch(out),
            State::Counting { is_stale } => *is_stale = true,
            State::WaitingForOther => self.list_members(out),
            _ => {}
        }
    }

    pub(super) fn on_reply(&mut self, reply: Reply<'_>, out: &mut RecipeOutput) {
        match (core::mem::replace(&mut self.state, State::Idle), reply) {
            // After a connection loss, the znode may already exist.
            (State::Joining, Ok(_) | Err(NODE_EXISTS)) => self.watch(out),
            (State::Joining, Err(CONNECTION_LOSS)) => self.join(out),
            (State::Watching, Ok(_)) => self.enter(out),
            (State::Watching, Err(NO_NODE)) => {
                self.state = State::Counting { is_stale: false };
                out.send(children_request(&self.parent, false));
            }
            (State::Counting { is_stale }, Ok(response)) => {
                let names = child_names(response);
                if is_stale || names.iter().any(|name| &**name == READY) {
                    self.watch(out);
                } else if names.len() < self.size {
                    self.state = State::Waiting;
                } else {
                    self.create_ready_znode(out);
                }
            }
            (State::Opening, Ok(_) | Err(NODE_EXISTS)) => self.enter(out),
            (State::Opening, Err(CONNECTION_LOSS)) => self.create_ready_znode(out),
            (State::Listing, Ok(response)) => self.on_members_listed(child_names(response), out),
            (State::Leaving(lowest), Ok(_) | Err(NO_NODE)) => {
                self.state = State::WatchingOther;
                out.send(exists_request(&lowest));
            }
            (State::Leaving(lowest), Err(CONNECTION_LOSS)) => {
                self.delete_own_znode(Some(lowest), out)
            }
            (State::LeavingLast, Ok(_) | Err(NO_NODE)) => self.delete_ready_znode(out),
            (State::LeavingLast, Err(CONNECTION_LOSS)) => self.delete_own_znode(None, out),
            (State::Closing, Ok(_) | Err(NO_NODE)) => out.notify(Notice::Left),
            (State::Closing, Err(CONNECTION_LOSS)) => self.delete_ready_znode(out),
            (State::WatchingOther, Ok(_)) => self.state = State::WaitingForOther,
            (State::WatchingOther, Err(NO_NODE)) => self.list_members(out),
            (
                state @ (State::Idle | State::Waiting | State::Inside | State::WaitingForOther),
                _,
            ) => {
                self.state = state;
            }
            (_, Err(code)) => out.notify(Notice::Failed { code }),
        }
    }

    fn ready_path(&self) -> Path {
        child_path(&self.parent, READY)
    }

    fn own_path(&self) -> Path {
        child_path(&self.parent, &self.name)
    }

    fn join(&mut self, out: &mut RecipeOutput) {
        self.state = State::Joining;
        out.send(create_request(&self.own_path(), CreateMode::Ephemeral, ""));
    }

    fn watch(&mut self, out: &mut RecipeOutput) {
        self.state = State::Watching;
        out.send(exists_request(&self.ready_path()));
    }

    fn create_ready_znode(&mut self, out: &mut RecipeOutput) {
        self.state = State::Opening;
        out.send(create_request(&self.ready_path(), CreateMode::Persistent, ""));
    }

    fn delete_ready_znode(&mut self, out: &mut RecipeOutput) {
        self.state = State::Closing;
        out.send(delete_request(&self.ready_path()));
    }

    fn enter(&mut self, out: &mut RecipeOutput) {
        self.state = State::Inside;
        out.notify(Notice::Passed);
    }

    fn list_members(&mut self, out: &mut RecipeOutput) {
        self.state = State::Listing;
        out.send(children_request(&self.parent, false));
    }

    fn on_members_listed(&mut self, names: &[Arc<str>], out: &mut RecipeOutput) {
        let mut names: Vec<&str> = names.iter().map(|name| &**name).collect();
        names.retain(|name| *name != READY);
        sort(&mut names);
        let is_there = names.contains(&&*self.name);
        match (names.first(), names.last()) {
            (None, _) | (_, None) => out.notify(Notice::Left),
            (Some(first), Some(last)) if first == last && is_there => {
                self.delete_own_znode(None, out)
            }
            (Some(first), Some(last)) if **first == *self.name => {
                self.state = State::WatchingOther;
                out.send(exists_request(&child_path(&self.parent, last)));
            }
            (Some(first), Some(_)) => {
                self.delete_own_znode(Some(child_path(&self.parent, first)), out)
            }
        }
    }

    /// Deletes this member's znode. Its name is unique, so retrying is safe.
    fn delete_own_znode(&mut self, lowest: Option<Path>, out: &mut RecipeOutput) {
        self.state = lowest.map_or(State::LeavingLast, State::Leaving);
        out.send(delete_request(&self.own_path()));
    }
}
