//! Checks client histories for linearizability, with the Wing-Gong-Lowe checker of `todc-utils`.
//!
//! Clients treat a few znodes as versioned registers. The check uses only what a client sees: its
//! requests, their times, and the data, versions and errors in the replies. It ignores zxids. All
//! writes are checked, and the reads that follow a successful `sync` in their session. Other reads
//! may be stale. A write without a definite result may take effect at any later time, or never.
//! A client's other operations on a register must take effect in the order of their calls.
//!
//! A register can be deleted, and can be ephemeral. An ephemeral one may disappear once its
//! session has sent its last successful write. Some registers consist of two znodes, which every
//! write changes in one `multi`. A read of either counts as a read of the register, so a
//! `multi` that is not atomic makes the history non-linearizable.

mod calls;
mod register;
mod requests;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::AddAssign;

use zablab_core::types::{MonoTime, Path, Zxid};
use zablab_core::wire::client::{Request, Response};
use zablab_sim::simulation::client::Call;

use calls::{register_of, response, to_operation};
use register::{Change, Operation, Session, TimedOperation, WriteResult};
pub use requests::{REGISTER_KINDS, next_request, register_path, twin_path};

/// The number of steps after which the checker gives up on a register.
pub const STEPS_MAX: u64 = 10_000_000;

/// The result of a check.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Verdict {
    /// The size of the checked histories.
    pub totals: Totals,
    /// The registers whose history is not linearizable, each with a listing of that history.
    pub rejected: Vec<(Path, String)>,
    /// The registers on which the checker gave up.
    pub undecided: Vec<Path>,
}

impl Verdict {
    /// Describes each register that was not accepted.
    pub fn failures(&self) -> Vec<String> {
        let rejected = self.rejected.iter().map(|(path, history)| {
            format!("the history of {path} is not linearizable:\n{history}")
        });
        let undecided = self.undecided.iter().map(|path| {
            format!("cannot check the history of {path}: the search exceeds its limit")
        });
        rejected.chain(undecided).collect()
    }
}

/// The numbers of checked operations.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Totals {
    /// Writes that succeeded.
    pub applied_writes: usize,
    /// Those of the successful writes that deleted their register.
    pub deletes: usize,
    /// Those of the successful writes that were a `multi`.
    pub multis: usize,
    /// Those of the successful writes that created an ephemeral register.
    pub ephemeral_creates: usize,
    /// Writes that failed with NONODE, NODEEXISTS or BADVERSION.
    pub refused_writes: usize,
    /// Writes with an unknown outcome.
    pub unknown_writes: usize,
    /// Those of the unknown writes whose value a read returned.
    pub visible_unknown_writes: usize,
    /// Reads after `sync`.
    pub reads: usize,
    /// Changes of the epoch between successful writes. Only this statistic uses zxids.
    pub leader_changes: usize,
}

impl AddAssign for Totals {
    fn add_assign(&mut self, other: Totals) {
        self.applied_writes += other.applied_writes;
        self.deletes += other.deletes;
        self.multis += other.multis;
        self.ephemeral_creates += other.ephemeral_creates;
        self.refused_writes += other.refused_writes;
        self.unknown_writes += other.unknown_writes;
        self.visible_unknown_writes += other.visible_unknown_writes;
        self.reads += other.reads;
        self.leader_changes += other.leader_changes;
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} successful writes ({} deletes, ", self.applied_writes, self.deletes)?;
        write!(f, "{} multis, {} ephemeral creates), ", self.multis, self.ephemeral_creates)?;
        write!(f, "{} refused, ", self.refused_writes)?;
        write!(
            f,
            "{} unknown ({} of them read), ",
            self.unknown_writes, self.visible_unknown_writes
        )?;
        write!(f, "{} reads, {} leader changes", self.reads, self.leader_changes)
    }
}

impl Totals {
    fn count(&mut self, call: &Call, operation: &Operation) {
        let Operation::Write { change, result, .. } = operation else {
            self.reads += 1;
            return;
        };
        match result {
            WriteResult::Applied { .. } | WriteResult::Deleted | WriteResult::Torn => {
                self.applied_writes += 1;
                self.deletes += usize::from(*change == Change::Delete);
                self.multis += usize::from(matches!(call.request, Request::Multi(_)));
                self.ephemeral_creates += usize::from(operation.new_owner().is_some());
            }
            WriteResult::NoNode | WriteResult::Conflict => self.refused_writes += 1,
            WriteResult::Unknown => self.unknown_writes += 1,
        }
    }
}

/// Checks the histories of all clients, which must share one clock. Linearizability is a local
/// property, so each register is checked by itself, in at most `steps_max` steps.
pub fn check<'a>(histories: impl IntoIterator<Item = &'a [Call]>, steps_max: u64) -> Verdict {
    let mut verdict = Verdict::default();
    let mut registers: BTreeMap<&str, Vec<TimedOperation>> = BTreeMap::new();
    let mut last_writes: BTreeMap<Session, MonoTime> = BTreeMap::new();
    let mut epochs = BTreeSet::new();
    for (client, history) in histories.into_iter().enumerate() {
        let mut last_sync: Option<&Call> = None;
        for call in history {
            if matches!(response(call), Some(Response::Sync { .. })) {
                last_sync = Some(call);
            }
            let Some(path) = register_of(call) else { continue };
            let synced = last_sync.filter(|sync| sync.session == call.session);
            let Some(timed) = to_operation(client, call, synced.map(|sync| sync.called)) else {
                continue;
            };

            if timed.operation.is_successful_write() {
                last_writes.insert(Session { client, number: call.session }, call.called);
                let zxid = call.returned.as_ref().and_then(|(_, outcome)| outcome.zxid);
                epochs.extend(zxid.map(Zxid::epoch));
            }
            verdict.totals.count(call, &timed.operation);
            registers.entry(path).or_default().push(timed);
        }
    }

    verdict.totals.leader_changes = epochs.len().saturating_sub(1);
    for (path, mut operations) in registers {
        operations.extend(session_ends(&operations, &last_writes));
        operations.sort_by_key(|timed| timed.called);
        verdict.totals.visible_unknown_writes +=
            register::count_visible_unknown_writes(&operations);

        match register::is_linearizable(&operations, steps_max) {
            Some(true) => {}
            Some(false) => {
                let lines = operations.iter().map(|operation| format!("{operation:?}\n"));
                verdict.rejected.push((path.into(), lines.collect()));
            }
            None => verdict.undecided.push(path.into()),
        }
    }
    verdict
}

/// Returns the end of each session that may own a register. A write succeeds only in a live
/// session, so a session ends after the call of its last successful write, given in `last_writes`.
fn session_ends(
    operations: &[TimedOperation],
    last_writes: &BTreeMap<Session, MonoTime>,
) -> Vec<TimedOperation> {
    let owners: BTreeSet<Session> =
        operations.iter().filter_map(|timed| timed.operation.new_owner()).collect();
    let end = |session: Session| {
        let called = last_writes.get(&session).copied().unwrap_or(MonoTime(0));
        let operation = Operation::end_of(session);
        TimedOperation { client: session.client, called, began: called, returned: None, operation }
    };
    owners.into_iter().map(end).collect()
}
