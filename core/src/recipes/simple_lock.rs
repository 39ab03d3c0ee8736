//! A lock on a single ephemeral znode, used for the herd lock and for master election.
//!
//! All waiters wake up when the znode is deleted, but only one acquires it. The znode's data
//! identifies its owner, which resolves ownership after a connection loss. Its czxid is the fencing
//! token. Source: ZooKeeper Recipes and Solutions, "Locks".

use alloc::format;
use alloc::string::String;

use super::{
    CONNECTION_LOSS, NO_NODE, NODE_EXISTS, Notice, RecipeCommand, RecipeOutput, Reply, Verb,
    WaitPolicy, create_request, data_to_string, delete_request, exists_request,
};
use crate::types::{MonoTime, Path};
use crate::wire::client::{CreateMode, Request, Response};

/// One owner's state for a single-znode lock.
#[derive(Clone, Debug, Hash)]
pub(super) struct SimpleLock {
    path: Path,
    owner: String,
    /// The reentrant hold count.
    count: u32,
    wait_policy: WaitPolicy,
    hold_ms: u32,
    /// The deadline of the current wait or hold.
    timeout_at: Option<MonoTime>,
    /// The notice to report if the acquisition has been canceled.
    cancel_notice: Option<Notice>,
    state: State,
}

#[derive(Clone, Debug, Hash)]
enum State {
    Idle,
    Creating,
    /// Syncing after a connection loss, so that the next read is current.
    Syncing,
    /// Reading the znode to find its owner.
    CheckingOwner,
    /// Checking whether the lock znode still exists, and setting a watch.
    Watching,
    Waiting,
    Held(i64),
    Releasing(Notice),
    /// Syncing after a connection loss during release.
    SyncingBeforeRelease(Notice),
    /// Checking ownership before retrying the delete, to avoid deleting another owner's znode.
    CheckingOwnerBeforeRelease(Notice),
}

impl SimpleLock {
    pub(super) fn new(path: Path, owner: u64) -> SimpleLock {
        SimpleLock {
            path,
            owner: format!("{owner:016x}"),
            count: 0,
            wait_policy: WaitPolicy::Forever,
            hold_ms: 0,
            timeout_at: None,
            cancel_notice: None,
            state: State::Idle,
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Idle)
    }

    pub(super) fn deadline(&self) -> Option<MonoTime> {
        self.timeout_at
    }

    pub(super) fn on_command(
        &mut self,
        now: MonoTime,
        command: &RecipeCommand,
        out: &mut RecipeOutput,
    ) {
        let is_leaving = matches!(command.verb, Verb::HerdUnlock | Verb::Resign);
        match (is_leaving, &self.state) {
            (false, State::Idle) => {
                self.wait_policy = command.patience;
                self.hold_ms = command.hold_ms;
                self.timeout_at = command.patience.deadline(now);
                self.cancel_notice = None;
                self.create_znode(out);
            }
            (false, State::Held(fence)) => {
                self.count += 1;
                out.notify(Notice::Held { fence: *fence });
            }
            (false, _) => out.notify(Notice::Busy),
            (true, State::Idle) => out.notify(Notice::Released),
            (true, State::Held(_)) if self.count > 1 => {
                self.count -= 1;
                out.notify(Notice::Released);
            }
            (true, State::Held(_)) => self.release(Notice::Released, out),
            (true, _) => self.cancel(Notice::Released, out),
        }
    }

    pub(super) fn time_out(&mut self, out: &mut RecipeOutput) {
        self.timeout_at = None;
        match &self.state {
            State::Held(_) => self.release(Notice::Released, out),
            _ => self.cancel(Notice::TimedOut, out),
        }
    }

    pub(super) fn on_watch_event(&mut self, out: &mut RecipeOutput) {
        if matches!(self.state, State::Waiting) {
            self.create_znode(out);
        }
    }

    pub(super) fn on_reply(&mut self, now: MonoTime, reply: Reply<'_>, out: &mut RecipeOutput) {
        match core::mem::replace(&mut self.state, State::Idle) {
            State::Creating => match reply {
                Ok(Response::Create2 { stat, .. }) => {
                    self.on_acquired(now, stat.czxid.to_wire(), out)
                }
                Err(NODE_EXISTS) => self.on_contended(out),
                Err(CONNECTION_LOSS) => {
                    self.state = State::Syncing;
                    out.send(Request::Sync { path: self.path.clone() });
                }
                other => self.fail(other, out),
            },
            State::Syncing => {
                self.state = State::CheckingOwner;
                out.send(Request::GetData { path: self.path.clone(), watch: false });
            }
            State::CheckingOwner => match reply {
                Ok(Response::Data { data, stat })
                    if data_to_string(data.as_ref()) == self.owner =>
                {
                    self.on_acquired(now, stat.czxid.to_wire(), out);
                }
                Ok(_) => self.on_contended(out),
                Err(NO_NODE) if self.cancel_notice.is_none() => self.create_znode(out),
                Err(NO_NODE) => self.finish_cancel(out),
                other => self.fail(other, out),
            },
            State::Watching => match reply {
                Ok(_) | Err(NO_NODE) if self.cancel_notice.is_some() => self.finish_cancel(out),
                Ok(_) => self.state = State::Waiting,
                Err(NO_NODE) => self.create_znode(out),
                other => self.fail(other, out),
            },
            State::Releasing(notice) => match reply {
                Ok(_) | Err(NO_NODE) => out.notify(notice),
                Err(CONNECTION_LOSS) => {
                    self.state = State::SyncingBeforeRelease(notice);
                    out.send(Request::Sync { path: self.path.clone() });
                }
                other => self.fail(other, out),
            },
            State::SyncingBeforeRelease(notice) => {
                self.state = State::CheckingOwnerBeforeRelease(notice);
                out.send(Request::GetData { path: self.path.clone(), watch: false });
            }
            State::CheckingOwnerBeforeRelease(notice) => match reply {
                Ok(Response::Data { data, .. }) if data_to_string(data.as_ref()) == self.owner => {
                    self.release(notice, out);
                }
                Ok(_) | Err(NO_NODE) => out.notify(notice),
                other => self.fail(other, out),
            },
            state @ (State::Idle | State::Waiting | State::Held(_)) => self.state = state,
        }
    }

    fn create_znode(&mut self, out: &mut RecipeOutput) {
        self.state = State::Creating;
        out.send(create_request(&self.path, CreateMode::Ephemeral, &self.owner));
    }

    /// Handles the case in which another owner holds the lock.
    fn on_contended(&mut self, out: &mut RecipeOutput) {
        if self.cancel_notice.is_some() {
            self.finish_cancel(out);
        } else if self.wait_policy == WaitPolicy::Try {
            out.notify(Notice::Busy);
        } else {
            self.state = State::Watching;
            out.send(exists_request(&self.path));
        }
    }

    fn on_acquired(&mut self, now: MonoTime, fence: i64, out: &mut RecipeOutput) {
        self.timeout_at = (self.hold_ms > 0).then(|| now.plus_ms(u64::from(self.hold_ms)));
        if let Some(notice) = self.cancel_notice.take() {
            return self.release(notice, out);
        }
        self.count = 1;
        self.state = State::Held(fence);
        out.notify(Notice::Held { fence });
    }

    fn cancel(&mut self, notice: Notice, out: &mut RecipeOutput) {
        self.cancel_notice = Some(notice);
        if matches!(self.state, State::Waiting) {
            self.finish_cancel(out);
        }
    }

    fn finish_cancel(&mut self, out: &mut RecipeOutput) {
        self.timeout_at = None;
        self.state = State::Idle;
        out.notify(self.cancel_notice.take().unwrap_or(Notice::Released));
    }

    fn release(&mut self, notice: Notice, out: &mut RecipeOutput) {
        self.timeout_at = None;
        self.count = 0;
        out.send(delete_request(&self.path));
        self.state = State::Releasing(notice);
    }

    fn fail(&mut self, reply: Reply<'_>, out: &mut RecipeOutput) {
        self.timeout_at = None;
        out.notify(Notice::Failed { code: reply.err().unwrap_or(NO_NODE) });
    }
}
