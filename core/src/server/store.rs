//! The history of one server: what is on its disk, what of it is durable, and the tree that it
//! makes.
//!
//! There is one way in, [`Store::append`], and one way through, [`Store::apply_next`]. What must
//! always be so is checked here, in every build: a server that finds it broken stops, and nothing
//! that followed from it leaves ([`Store::take_broken`]). Not here: when something is committed.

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

/// Disk, history and tree.
#[derive(Clone, Debug, Hash)]
pub struct Store {
    disk: Durability,
    history: History,
    /// Tree and sessions after the last applied transaction.
    database: Database,
    /// The oldest snapshot on disk; the history cannot be cut before it.
    oldest: Zxid,
    /// The epoch that was entered last, as `(e,0)`.
    established: Zxid,
    snapshots: Snapshots,
    policy: Policy,
    /// What was found that must never be.
    broken: Option<String>,
}

/// A transaction that has just become part of the tree.
#[derive(Clone, Debug)]
pub struct Done {
    /// Its header.
    pub header: TxnHeader,
    /// Its operation, as on the wire.
    pub op: i32,
    /// Whether it ended a session.
    pub ends_session: bool,
    /// What it did.
    pub applied: Applied,
}

/// When the next background snapshot is due.
#[derive(Clone, Debug, Hash)]
struct Snapshots {
    /// Transactions and bytes that were applied since the last one.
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
    /// As recovery found it.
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

    /// Tree and sessions after the last applied transaction.
    pub fn database(&self) -> &Database {
        &self.database
    }

    /// The recent transactions: those that are applied, and those that are only in the log.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// What is in the log and not applied, oldest first.
    pub fn pending(&self) -> &VecDeque<LogRecord> {
        self.history.pending()
    }

    /// The oldest snapshot on disk; the history cannot be cut before it.
    pub fn oldest(&self) -> Zxid {
        self.oldest
    }

    /// Both epochs, as the disk has them.
    pub fn epochs(&self) -> Epochs {
        self.disk.epochs()
    }

    /// The last transaction handed to the log.
    pub fn last_logged(&self) -> Zxid {
        self.disk.last_logged()
    }

    /// The last transaction that is durable.
    pub fn last_durable(&self) -> Zxid {
        self.disk.last_durable()
    }

    /// The ticket of the last write.
    pub fn issued(&self) -> Ticket {
        self.disk.issued()
    }

    /// Whether all writes up to `ticket` are durable.
    pub fn is_durable(&self, ticket: Ticket) -> bool {
        self.disk.is_durable(ticket)
    }

    /// Whether nothing was ever logged or adopted here.
    pub fn is_empty(&self) -> bool {
        self.last_logged() == Zxid::ZERO && self.epochs().current == Epoch(0)
    }

    /// What clients are told as the last zxid: that of the tree, or `(e,0)` in a fresh epoch.
    pub fn last_processed(&self) -> Zxid {
        self.database.last_zxid.max(self.established)
    }

    /// Clients are served in this epoch from here on.
    pub(super) fn enter_epoch(&mut self, epoch: Epoch) {
        self.established = Zxid::new(epoch, 0);
    }

    /// The znode of the configuration says what is in force.
    pub(super) fn show_config(&mut self, text: String, version: Zxid) {
        self.database.tree.show_config(text.into(), version);
    }

    /// Keeps more applied transactions than usual for DIFF, or not.
    pub fn keep_more(&mut self, is_wide: bool) {
        self.history.set_wide(is_wide);
    }
}

/// What is written.
impl Store {
    /// Makes a write durable, after all before it.
    pub fn persist(&mut self, write: Write, out: &mut Out<Effect>) -> Ticket {
        if let Write::SetCurrentEpoch(epoch, _) = &write {
            let accepted = self.epochs().accepted;
            self.must(*epoch <= accepted, || {
                format!("epoch {epoch} is adopted, and only {accepted} was promised")
            });
        }
        self.disk.persist(write, out)
    }

    /// Hands a transaction to the log.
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

    /// Asks for the disk's content behind all writes so far.
    pub fn reload(&mut self, out: &mut Out<Effect>) -> Ticket {
        self.disk.reload(out)
    }

    /// Everything up to `through` is durable.
    pub fn on_persisted(&mut self, through: Ticket) {
        self.disk.on_persisted(through);
    }

    /// Takes what the disk holds now.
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

    /// Another state is on disk, and replaces this one.
    pub(super) fn replace(&mut self, state: Database) {
        self.oldest = state.last_zxid;
        self.replace_in_memory(state, Vec::new());
    }

    /// Another state replaces this one, in memory alone.
    pub fn take_over(&mut self, state: Database) {
        self.claim(state.last_zxid);
        self.replace_in_memory(state, Vec::new());
    }

    fn replace_in_memory(&mut self, state: Database, recent: Vec<LogRecord>) {
        self.database = state;
        self.history.replace(recent);
    }

    /// Says that the log ends there, whatever was handed to it.
    pub fn claim(&mut self, zxid: Zxid) {
        self.disk.claim(zxid);
    }
}

/// What becomes part of the tree.
impl Store {
    /// Applies the next transaction, if it is not after `limit`.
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

    /// Everything in the log becomes part of the tree, committed or not, so that what this server
    /// says of its history is what its disk holds (ZOOKEEPER-2845). Only between two roles.
    pub fn fast_forward(&mut self) {
        self.keep_more(false);
        if !self.policy.takes_in_the_log || !self.policy.waits_for_the_log_writer {
            return self.forget_the_rest();
        }
        while let Some(record) = self.history.take_through(Zxid(u64::MAX), true) {
            self.database.apply(&record.header, &record.txn);
        }
    }

    /// Takes what is durable into the tree of a server that serves nobody, committed or not: what
    /// [`Store::fast_forward`] would do at the end of the role, before it becomes much.
    pub fn take_in_durable(&mut self) {
        while let Some(record) = self.history.take_through(self.disk.last_durable(), true) {
            self.snapshots.on_applied(record);
            self.database.apply(&record.header, &record.txn);
        }
    }

    /// The tree stays as it is, or takes in what is durable; the rest of the log is forgotten.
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

    /// What was applied after `zxid` is not in the window for DIFF; only a bug does that.
    pub fn leave_out_of_window(&mut self, zxid: Zxid) {
        self.history.forget_after(zxid);
    }

    /// Asks for a background snapshot of `state` when enough has been applied since the last one.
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

    /// The background snapshot ended, well or not; the log still holds everything.
    pub fn on_snapshot_ended(&mut self) {
        self.snapshots.running = false;
    }
}

/// What must always be so.
impl Store {
    /// Remembers what must never be.
    pub fn must(&mut self, holds: bool, else_what: impl FnOnce() -> String) {
        if !holds && self.policy.checks_itself && self.broken.is_none() {
            self.broken = Some(else_what());
        }
    }

    /// A transaction is about to be acknowledged.
    pub fn must_be_durable(&mut self, zxid: Zxid) {
        let durable = self.last_durable();
        self.must(zxid <= durable, || {
            format!("transaction {zxid} is acknowledged, and the disk has only {durable}")
        });
    }

    /// What was found since the last input that must never be.
    pub fn take_broken(&mut self) -> Option<String> {
        self.broken.take()
    }
}

/// Half of `snapCount` and a random part of the other half, so that servers take turns; and as much
/// of the bytes that are allowed.
fn snapshot_distance(config: &Config, prng: &mut Prng) -> (u64, u64) {
    let half = (config.snap_count / 2).max(1);
    let count = half + prng.below(half);
    let Some(bytes) = config.snap_bytes else { return (count, u64::MAX) };
    let share = u128::from(bytes) * u128::from(count) / u128::from(2 * half);
    (count, u64::try_from(share).unwrap_or(u64::MAX))
}
