//! The barrier recipe: clients wait until a znode is deleted. Creating and deleting the znode are
//! ordinary writes.

use super::{NO_NODE, Notice, RecipeOutput, Reply, exists_request};
use crate::types::Path;

/// The state of one client waiting at a barrier.
#[derive(Clone, Debug, Hash)]
pub(super) struct Barrier {
    path: Path,
    state: State,
}

#[derive(Clone, Debug, Hash)]
enum State {
    Idle,
    Watching,
    Waiting,
}

impl Barrier {
    pub(super) fn new(path: Path) -> Barrier {
        Barrier { path, state: State::Idle }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Idle)
    }

    pub(super) fn start(&mut self, out: &mut RecipeOutput) {
        match self.state {
            State::Idle => self.watch(out),
            State::Watching | State::Waiting => out.notify(Notice::Busy),
        }
    }

    pub(super) fn on_watch_event(&mut self, out: &mut RecipeOutput) {
        if matches!(self.state, State::Waiting) {
            self.watch(out);
        }
    }

    pub(super) fn on_reply(&mut self, reply: Reply<'_>, out: &mut RecipeOutput) {
        if !matches!(self.state, State::Watching) {
            return;
        }
        self.state = State::Idle;
        match reply {
            Ok(_) => self.state = State::Waiting,
            Err(NO_NODE) => out.notify(Notice::Passed),
            Err(code) => out.notify(Notice::Failed { code }),
        }
    }

    fn watch(&mut self, out: &mut RecipeOutput) {
        self.state = State::Watching;
        out.send(exists_request(&self.path));
    }
}
