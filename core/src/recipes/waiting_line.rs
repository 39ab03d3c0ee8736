//! Recipes built on sequential ephemeral znodes: fair lock, read-write lock, semaphore and group
//! membership.
//!
//! An owner waits while too many znodes precede its own. Waiters watch only their predecessor,
//! except for semaphores, which watch all children. Znode names include the owner's id, so that an
//! owner can find its znode after a connection loss instead of creating a second one. Source:
//! Curator's `LockInternals` and its protection mode.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;

use super::{
    CONNECTION_LOSS, NO_NODE, Notice, Out, Patience, Reply, Verb, Wish, below, children_request,
    create_request, delete_request, exists_request, is_before, names_of, number_behind,
};
use crate::types::{Mono, Path};
use crate::wire::client::{CreateMode, Request, Response};

/// The kind of lock that a sequential znode requests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) enum Mark {
    /// An exclusive fair lock.
    Lock,
    /// A shared read lock.
    Read,
    /// An exclusive write lock.
    Write,
    /// A semaphore lease.
    Lease,
    /// A group membership, which never waits.
    Member,
}

impl Mark {
    fn word(self) -> &'static str {
        match self {
            Mark::Lock => "lock-",
            Mark::Read => "read-",
            Mark::Write => "write-",
            Mark::Lease => "lease-",
            Mark::Member => "member-",
        }
    }
}

/// One owner's state for a lock built on sequential znodes.
#[derive(Clone, Debug, Hash)]
pub(super) struct WaitingLine {
    folder: Path,
    mark: Mark,
    /// The name prefix of this owner's znodes.
    mine: String,
    /// The maximum number of concurrent holders.
    limit: u32,
    text: String,
    /// The reentrant hold count.
    count: u32,
    patience: Patience,
    hold_ms: u32,
    /// The deadline of the current wait or hold.
    give_up_at: Option<Mono>,
    /// The notice to report after deleting the znode, if the acquisition has been canceled.
    leave_with: Option<Notice>,
    state: State,
}

#[derive(Clone, Debug, Hash)]
enum State {
    Idle,
    /// Creating the sequential znode.
    Making,
    /// Syncing after a connection loss, so that the next read is current.
    Syncing,
    /// Checking whether the create succeeded.
    Finding,
    /// Listing the children to find the predecessors.
    Looking(Path),
    /// Checking whether the predecessor still exists, and setting a watch.
    Watching(Path),
    Waiting(Path),
    Held(Path),
    Leaving(Path, Notice),
}

impl WaitingLine {
    pub(super) fn new(folder: Path, mark: Mark, owner: u64) -> WaitingLine {
        WaitingLine {
            folder,
            mark,
            mine: format!("_c_{owner:016x}-"),
            limit: 1,
            text: String::new(),
            count: 0,
            patience: Patience::Forever,
            hold_ms: 0,
            give_up_at: None,
            leave_with: None,
            state: State::Idle,
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Idle)
    }

    pub(super) fn deadline(&self) -> Option<Mono> {
        self.give_up_at
    }

    pub(super) fn ask(&mut self, now: Mono, command: &Wish, out: &mut Out) {
        let is_leaving = matches!(
            command.verb,
            Verb::Unlock | Verb::ReadUnlock | Verb::WriteUnlock | Verb::Release | Verb::Unregister
        );
        match (is_leaving, &self.state) {
            (false, State::Idle) => {
                self.limit = command.number.max(1);
                self.text.clone_from(&command.text);
                self.patience = command.patience;
                self.hold_ms = command.hold_ms;
                self.give_up_at = command.patience.until(now);
                self.leave_with = None;
                self.make(out);
            }
            (false, State::Held(name)) => {
                let fence = self.number(name);
                self.count += 1;
                out.tell(Notice::Held { fence });
            }
            // Already waiting or releasing, and an owner may have only one znode.
            (false, _) => out.tell(Notice::Busy),
            (true, State::Idle) => out.tell(Notice::Released),
            (true, State::Held(name)) if self.count <= 1 => {
                self.leave(name.clone(), Notice::Released, out);
            }
            (true, State::Held(_)) => {
                self.count -= 1;
                out.tell(Notice::Released);
            }
            (true, _) => self.give_up(Notice::Released, out),
        }
    }

    pub(super) fn time_out(&mut self, out: &mut Out) {
        self.give_up_at = None;
        match &self.state {
            State::Held(name) => self.leave(name.clone(), Notice::Released, out),
            _ => self.give_up(Notice::TimedOut, out),
        }
    }

    /// Rechecks the lock after a watch fires.
    pub(super) fn woken(&mut self, out: &mut Out) {
        if let State::Waiting(name) = &self.state {
            self.look(name.clone(), out);
        }
    }

    pub(super) fn replied(&mut self, now: Mono, reply: Reply<'_>, out: &mut Out) {
        match core::mem::replace(&mut self.state, State::Idle) {
            State::Making => match reply {
                Ok(Response::Create2 { path, .. }) => self.placed(now, path.clone(), out),
                Err(CONNECTION_LOSS) => {
                    self.state = State::Syncing;
                    out.send(Request::Sync { path: self.folder.clone() });
                }
                other => self.fail(other, out),
            },
            State::Syncing => {
                self.state = State::Finding;
                out.send(children_request(&self.folder, false));
            }
            State::Finding => match reply {
                Ok(response) => match self.find(names_of(response)) {
                    Some(name) => self.placed(now, name, out),
                    None => self.make(out),
                },
                Err(NO_NODE) => self.make(out),
                other => self.fail(other, out),
            },
            State::Looking(name) => match reply {
                Ok(response) => self.judge(now, name, names_of(response), out),
                other => self.fail(other, out),
            },
            State::Watching(name) => match reply {
                Ok(_) if self.leave_with.is_none() => self.state = State::Waiting(name),
                // The predecessor was deleted in the meantime, or the wait was canceled.
                Ok(_) | Err(NO_NODE) => self.look(name, out),
                other => self.fail(other, out),
            },
            State::Leaving(name, notice) => match reply {
                Ok(_) | Err(NO_NODE) => out.tell(notice),
                Err(CONNECTION_LOSS) => self.leave(name, notice, out),
                other => self.fail(other, out),
            },
            // No request is in flight in these states.
            state @ (State::Idle | State::Waiting(_) | State::Held(_)) => self.state = state,
        }
    }

    fn make(&mut self, out: &mut Out) {
        self.state = State::Making;
        let name = below(&self.folder, &[&*self.mine, self.mark.word()].concat());
        out.send(create_request(&name, CreateMode::EphemeralSequential, &self.text));
    }

    fn find(&self, names: &[Arc<str>]) -> Option<Path> {
        let is_mine =
            |name: &&Arc<str>| name.starts_with(&*self.mine) && name.contains(self.mark.word());
        names.iter().find(is_mine).map(|name| below(&self.folder, name))
    }

    fn placed(&mut self, now: Mono, name: Path, out: &mut Out) {
        match (self.mark, self.leave_with.take()) {
            (_, Some(notice)) => self.leave(name, notice, out),
            (Mark::Member, None) => self.hold(now, name, out),
            (_, None) => self.look(name, out),
        }
    }

    fn look(&mut self, name: Path, out: &mut Out) {
        self.state = State::Looking(name);
        // A semaphore watches all children, because any holder may release next.
        out.send(children_request(&self.folder, self.mark == Mark::Lease));
    }

    /// Acquires the lock if no znode blocks it, and otherwise waits for the predecessor.
    fn judge(&mut self, now: Mono, own: Path, names: &[Arc<str>], out: &mut Out) {
        let Some(number) = number_behind(&own, self.mark.word()) else {
            return self.fail(Err(NO_NODE), out);
        };
        if !names.iter().any(|name| own.ends_with(&**name)) {
            // Another client deleted this owner's znode.
            out.tell(Notice::Lost);
            return;
        }
        let ahead = names.iter().filter_map(|name| Some((name, self.blocks(name, number)?)));
        let count = ahead.clone().count();
        let nearest = ahead.max_by_key(|(_, other)| other.wrapping_sub(number));
        let nearest = nearest.map(|(name, _)| below(&self.folder, name));
        if let Some(notice) = self.leave_with.take() {
            self.leave(own, notice, out);
        } else if count < self.limit as usize {
            self.hold(now, own, out);
        } else if self.patience == Patience::Try {
            self.leave(own, Notice::Busy, out);
        } else if self.mark == Mark::Lease {
            self.state = State::Waiting(own);
        } else {
            self.state = State::Watching(own);
            if let Some(nearest) = nearest {
                out.send(exists_request(&nearest));
            }
        }
    }

    /// Returns the sequence number of `name` if that znode blocks the one with sequence `number`.
    fn blocks(&self, name: &str, number: i32) -> Option<i32> {
        let words: &[&str] = match self.mark {
            // The owner of the write lock may also take the read lock.
            Mark::Read if name.starts_with(&*self.mine) => return None,
            Mark::Read => &["write-"],
            Mark::Write => &["read-", "write-"],
            Mark::Lock => &["lock-"],
            Mark::Lease => &["lease-"],
            Mark::Member => return None,
        };
        let other = words.iter().find_map(|word| number_behind(name, word))?;
        is_before(other, number).then_some(other)
    }

    fn hold(&mut self, now: Mono, name: Path, out: &mut Out) {
        self.give_up_at = (self.hold_ms > 0).then(|| now.plus_ms(u64::from(self.hold_ms)));
        self.count = 1;
        let fence = self.number(&name);
        self.state = State::Held(name);
        out.tell(Notice::Held { fence });
    }

    /// Cancels the acquisition and deletes the znode as soon as its name is known.
    fn give_up(&mut self, notice: Notice, out: &mut Out) {
        match &self.state {
            State::Waiting(name) => self.leave(name.clone(), notice, out),
            _ => self.leave_with = Some(notice),
        }
    }

    fn leave(&mut self, name: Path, notice: Notice, out: &mut Out) {
        self.give_up_at = None;
        self.count = 0;
        out.send(delete_request(&name));
        self.state = State::Leaving(name, notice);
    }

    fn fail(&mut self, reply: Reply<'_>, out: &mut Out) {
        self.give_up_at = None;
        out.tell(Notice::Failed { code: reply.err().unwrap_or(NO_NODE) });
    }

    fn number(&self, name: &str) -> i64 {
        number_behind(name, self.mark.word()).map_or(0, i64::from)
    }
}
