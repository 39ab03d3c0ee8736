//! A server's replicated state: its log, the durable prefix of that log, and the resulting tree.
//!
//! Transactions enter through [`Store::append`] and are applied by [`Store::apply_next`].
//! Invariants are checked in every build: on a violation the server discards the input's effects
//! and halts ([`Store::take_violation`]). The roles decide when a transaction is committed.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::durability::Durability;
use super::history::History;
use crate::config::Config;
use crate::policy::Policy;
use crate::prng::Prng;
use crate::process::{Effect, Out};
use crate::storage::{Recovered, Write};
use crate::trace::Event;
use crate::tree::{Applied, Database};
use crate::txn::{LogRecord, Txn, TxnHeader};
use crate::types::{Epoch, Epochs, Ticket, Zxid};
use crate::wire::txn::without_create2_parts;

/// The log, recent history and tree of one server.
#[derive(Clone, Debug, Hash)]
pub struct Store {
    disk: Durability,
    history: History,
    /// The tree and sessions as of the last applied transaction.
    database: Database,
    /// The zxid of the oldest snapshot on disk. The log cannot be truncated to an earlier zxid.
    oldest: Zxid,
    /// The most recently established epoch, as `(e,0)`.
    established: Zxid,
    snapshots: Snapshots,
    policy: Policy,
    /// The first invariant violation since the last input.
    broken: Option<String>,
}

/// A transaction that was just applied to the tree.
#[derive(Clone, Debug)]
pub struct Done {
    /// The transaction's header.
    pub header: TxnHeader,
    /// The transaction's opcode.
    pub op: i32,
    /// Whether the transaction closed a session.
    pub ends_session: bool,
    /// The result of applying the transaction.
    pub applied: Applied,
}

/// Tracks when the next background snapshot is due.
#[derive(Clone, Debug, Hash)]
struct Snapshots {
    /// The number and total size of the transactions applied since the last snapshot.
    since: (u64, u64),
    due_after: (u64, u64),
    running: bool,
}

impl Snapshots {
    fn on_applied(&mut self, record: &LogRecord) {
        self.since.0 += 1;
        self.since.1 += record.encoded.len() as u64;
    }

    fn is_due(&self) -> bool {
        !self.running && (self.since.0 >= self.due_after.0 || self.since.1 >= self.due_after.1)
    }
}

impl Store {
    /// Creates the store from the recovered state.
    pub fn new(config: &Config, policy: Policy, recovered: Recovered, prng: &mut Prng) -> Store {
        let Recovered { database, epochs, recent, oldest, .. } = recovered;
        let due_after = snapshot_distance(config, prng);
        Store {
            disk: Durability::new(epochs, database.last_zxid),
            history: History::new(recent, config.commit_log_count),
            database,
            oldest,
            established: Zxid::ZERO,
            snapshots: Snapshots { since: (0, 0), due_after, running: false },
            policy,
            broken: None,
        }
    }

    /// Returns the tree and sessions as of the last applied transaction.
    pub fn database(&self) -> &Database {
        &self.database
    }

    /// Returns the recent transactions, both applied and pending.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// Returns the transactions that are logged but not applied, oldest first.
    pub fn pending(&self) -> &VecDeque<LogRecord> {
        self.history.pending()
    }

    /// Returns the zxid of the oldest snapshot on disk, which is the limit for truncation.
    pub fn oldest(&self) -> Zxid {
        self.oldest
    }

    /// Returns the durable acceptedEpoch and currentEpoch.
    pub fn epochs(&self) -> Epochs {
        self.disk.epochs()
    }

    /// Returns the last zxid submitted to the log.
    pub fn last_logged(&self) -> Zxid {
        self.disk.last_logged()
    }

    /// Returns the last durable zxid.
    pub fn last_durable(&self) -> Zxid {
        self.disk.last_durable()
    }

    /// Returns the sequence number of the most recent write.
    pub fn issued(&self) -> Ticket {
        self.disk.issued()
    }

    /// Returns whether all writes up to `ticket` are durable.
    pub fn is_durable(&self, ticket: Ticket) -> bool {
        self.disk.is_durable(ticket)
    }

    /// Returns whether this server has never logged a transaction or joined an epoch.
    pub fn is_empty(&self) -> bool {
        self.last_logged() == Zxid::ZERO && self.epochs().current == Epoch(0)
    }

    /// Returns the last zxid reported to clients: the last applied one, or `(e,0)` in a new epoch.
    pub fn last_processed(&self) -> Zxid {
        self.database.last_zxid.max(self.established)
    }

    /// Records that `epoch` is established.
    pub(super) fn enter_epoch(&mut self, epoch: Epoch) {
        self.established = Zxid::new(epoch, 0);
    }

    /// Writes the active configuration to `/zookeeper/config`.
    pub(super) fn show_config(&mut self, text: String, version: Zxid) {
        self.database.tree.show_config(text.into(), version);
    }

    /// Switches between the normal and the larger catch-up capacity of `committedLog`.
    pub fn keep_more(&mut self, is_wide: bool) {
        self.history.set_wide(is_wide);
    }
}

/// Disk writes.
impl Store {
    /// Persists a write after all earlier ones, and returns its sequence number.
    pub fn persist(&mut self, write: Write, out: &mut Out<Effect>) -> Ticket {
        if let Write::SetCurrentEpoch(epoch, _) = &write {
            let accepted = self.epochs().accepted;
            self.must(*epoch <= accepted, || {
                format!("epoch {epoch} is adopted, and only {accepted} was promised")
            });
        }
        self.disk.persist(write, out)
    }

    /// Appends a transaction to the log.
    pub fn append(&mut self, record: LogRecord, out: &mut Out<Effect>) -> Ticket {
        let (zxid, last) = (record.zxid(), self.last_logged());
        self.must(zxid.follows(last), || {
            format!("transaction {zxid} is logged behind {last}, which leaves a gap")
        });
        // ZooKeeper 3.8.0 must be able to replay the log.
        let portable = without_create2_parts(&record.encoded);
        let write =
            Write::Append { zxid, record: portable.unwrap_or_else(|| record.encoded.clone()) };
        let ticket = self.persist(write, out);
        out.event(|| Event::Appended { zxid, ticket });
        self.history.push(record);
        ticket
    }

    /// Requests a reload from disk after all earlier writes.
    pub fn reload(&mut self, out: &mut Out<Effect>) -> Ticket {
        self.disk.reload(out)
    }

    /// Marks all writes up to `through` as durable.
    pub fn on_persisted(&mut self, through: Ticket) {
        self.disk.on_persisted(through);
    }

    /// Replaces the in-memory state with the state reloaded from disk.
    pub fn on_reloaded(&mut self, recovered: Recovered) {
        let (found, written) = (recovered.database.last_zxid, self.last_logged());
        if recovered.oldest > written || found < written {
            // The snapshots needed to truncate there have been purged, or the log has no such
            // record. The learner decides whether it can continue.
            self.disk.find(found);
        } else {
            self.must(found == written, || {
                format!("the disk holds a history up to {found} and not to {written}")
            });
        }
        self.oldest = recovered.oldest;
        self.replace_in_memory(recovered.database, recovered.recent);
    }

    /// Replaces the in-memory state with a snapshot that is being installed on disk.
    pub(super) fn replace(&mut self, state: Database) {
        self.oldest = state.last_zxid;
        self.replace_in_memory(state, Vec::new());
    }

    /// Replaces the in-memory state without persisting it. Used by an injected bug.
    pub fn take_over(&mut self, state: Database) {
        self.claim(state.last_zxid);
        self.replace_in_memory(state, Vec::new());
    }

    fn replace_in_memory(&mut self, state: Database, recent: Vec<LogRecord>) {
        self.database = state;
        self.history.replace(recent);
    }

    /// Overrides the last logged zxid without writing anything. Used by injected bugs.
    pub fn claim(&mut self, zxid: Zxid) {
        self.disk.claim(zxid);
    }
}

/// Applying transactions to the tree.
impl Store {
    /// Applies the next pending transaction, unless it is after `limit`.
    pub(super) fn apply_next(&mut self, limit: Zxid) -> Option<Done> {
        let whole = self.policy.window_has_what_was_synced;
        let record = self.history.take_through(limit, whole)?;
        self.snapshots.on_applied(record);
        let (header, op) = (record.header, record.txn.op().to_wire());
        let ends_session = matches!(record.txn, Txn::CloseSession { .. });
        let applied = self.database.apply(&header, &record.txn);
        let durable = self.last_durable();
        self.must(header.zxid <= durable, || {
            format!("transaction {} is applied, and the disk has only {durable}", header.zxid)
        });
        Some(Done { header, op, ends_session, applied })
    }

    /// Applies all logged transactions, committed or not, so that the zxid that this server reports
    /// matches its disk (ZOOKEEPER-2845). Must be called only between roles.
    pub fn fast_forward(&mut self) {
        self.keep_more(false);
        if !self.policy.takes_in_the_log || !self.policy.waits_for_the_log_writer {
            return self.forget_the_rest();
        }
        while let Some(record) = self.history.take_through(Zxid(u64::MAX), true) {
            self.database.apply(&record.header, &record.txn);
        }
    }

    /// Applies all durable transactions, committed or not, while no clients are served. This does
    /// the work of [`Store::fast_forward`] early, to bound the pending queue.
    pub fn take_in_durable(&mut self) {
        while let Some(record) = self.history.take_through(self.disk.last_durable(), true) {
            self.snapshots.on_applied(record);
            self.database.apply(&record.header, &record.txn);
        }
    }

    /// Discards the unapplied transactions instead of fast-forwarding. Used by injected bugs.
    fn forget_the_rest(&mut self) {
        while self.policy.takes_in_the_log
            && let Some(record) = self.history.take_through(self.disk.last_durable(), true)
        {
            self.database.apply(&record.header, &record.txn);
        }
        if !self.history.pending().is_empty() {
            self.history.forget_pending();
            self.claim(self.database.last_zxid);
        }
    }

    /// Removes the transactions after `zxid` from `committedLog`. Used by an injected bug.
    pub fn leave_out_of_window(&mut self, zxid: Zxid) {
        self.history.forget_after(zxid);
    }

    /// Requests a background snapshot of `state` if one is due.
    pub(super) fn take_snapshot_if_due(
        &mut self,
        state: impl FnOnce(&Database) -> Database,
        config: &Config,
        prng: &mut Prng,
        out: &mut Out<Effect>,
    ) {
        if !self.snapshots.is_due() {
            return;
        }
        let due_after = snapshot_distance(config, prng);
        self.snapshots = Snapshots { since: (0, 0), due_after, running: true };
        out.push(Effect::Snapshot { state: Box::new(state(&self.database)) });
    }

    /// Records that the background snapshot finished. A failure loses nothing, as the log is
    /// intact.
    pub fn on_snapshot_ended(&mut self) {
        self.snapshots.running = false;
    }
}

/// Invariant checks.
impl Store {
    /// Records an invariant violation unless `holds` is true.
    pub fn must(&mut self, holds: bool, else_what: impl FnOnce() -> String) {
        if !holds && self.policy.checks_itself && self.broken.is_none() {
            self.broken = Some(else_what());
        }
    }

    /// Checks that a transaction is durable before it is acknowledged.
    pub fn must_be_durable(&mut self, zxid: Zxid) {
        let durable = self.last_durable();
        self.must(zxid <= durable, || {
            format!("transaction {zxid} is acknowledged, and the disk has only {durable}")
        });
    }

    /// Takes the invariant violation recorded during the current input, if any.
    pub fn take_broken(&mut self) -> Option<String> {
        self.broken.take()
    }
}

/// Returns the transaction count and byte size at which the next snapshot is due. Both are between
/// half and all of their limit, randomized so that servers do not snapshot simultaneously.
fn snapshot_distance(config: &Config, prng: &mut Prng) -> (u64, u64) {
    let half = (config.snap_count / 2).max(1);
    let count = half + prng.below(half);
    let Some(bytes) = config.snap_bytes else { return (count, u64::MAX) };
    let share = u128::from(bytes) * u128::from(count) / u128::from(2 * half);
    (count, u64::try_from(share).unwrap_or(u64::MAX))
}
