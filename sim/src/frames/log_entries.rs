//! Builds the most recent entries of a server's log, with the state of each.
//!
//! A running server's entries come from its memory, and a stopped server's from its disk. The
//! invariant checker supplies the committed order.

use std::sync::OnceLock;

use zablab_core::sorted::sort;
use zablab_core::storage::in_memory;
use zablab_core::storage::txnlog::{LogScanner, ScanResult};
use zablab_core::tree::Database;
use zablab_core::txn::LogRecord;
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::txn;

use super::LOG_ENTRIES_MAX;
use super::frame::{LogEntry, LogEntryState, ServerFrame};
use super::message_decoder::{txn_name, txn_path, txn_value};
use crate::simulation::disk::Disk;
use crate::simulation::io::recoverable_database;
use crate::simulation::node::Node;
use crate::simulation::world::World;
use crate::simulation::world::history::lineage::Lineage;

/// The operation name shown for a snapshot entry.
const SNAPSHOT_OP: &str = "snapshot";

/// What a stopped server has on its disk.
#[derive(Clone, Debug)]
pub(super) struct StoredLog {
    /// The newest entries in its log files. [`stopped_entries`] updates their states.
    entries: Vec<LogEntry>,
    pub(super) lineage: Lineage,
    /// What it would recover, unless it would refuse to start. This is costly, and seldom needed.
    database: OnceLock<Option<Database>>,
}

impl StoredLog {
    pub(super) fn read(world: &World, sid: ServerId, node: &Node) -> StoredLog {
        let disk = node.disk();
        StoredLog {
            entries: read_disk(disk),
            lineage: world.history().logs.stored(sid, disk),
            database: OnceLock::new(),
        }
    }

    /// Returns false if the server would start without a session.
    pub(super) fn may_have_session(&self, node: &Node, id: SessionId) -> bool {
        let recover = || recoverable_database(node.disk(), node.config.revision);
        self.database.get_or_init(recover).as_ref().is_none_or(|it| it.sessions.contains_key(&id))
    }
}

/// Iterates over the transactions that a server's frame lists, oldest first.
pub(super) fn transactions(server: &ServerFrame) -> impl Iterator<Item = &LogEntry> {
    let older = server.start.iter().flat_map(|start| &start.older);
    older.chain(&server.log).filter(|entry| entry.state != LogEntryState::Snapshot)
}

pub(super) fn describe(record: &LogRecord, state: LogEntryState) -> LogEntry {
    LogEntry {
        op: txn_name(&record.txn),
        path: txn_path(&record.txn),
        value: txn_value(&record.txn),
        ..undescribed(record.zxid(), state)
    }
}

fn undescribed(zxid: Zxid, state: LogEntryState) -> LogEntry {
    LogEntry {
        zxid,
        op: String::new(),
        path: None,
        state,
        value: None,
        in_snapshot: false,
        is_uncommitted_in_tree: false,
    }
}

/// Returns the log entries of a running server, and the number of older entries omitted.
/// Describing a transaction is costly, so it takes the texts out of matching `reusable` entries.
pub(super) fn running_entries(
    world: &World,
    sid: ServerId,
    node: &Node,
    last_durable: Zxid,
    reusable: &mut [LogEntry],
) -> (Vec<LogEntry>, u64) {
    let Some(process) = node.process() else { return (Vec::new(), 0) };
    let history = process.history();
    let applied = history.applied();
    let pending = history.pending();
    let learned = learned_commit(world, sid);
    let skipped = (applied.len() + pending.len()).saturating_sub(LOG_ENTRIES_MAX);
    let all = applied.iter().map(|record| (record, true));
    let all = all.chain(pending.iter().map(|record| (record, false)));

    let mut entries = Vec::with_capacity(LOG_ENTRIES_MAX);
    let mut reusable = reusable.iter_mut().peekable();
    for (record, is_applied) in all.skip(skipped) {
        let zxid = record.zxid();
        // Between roles the whole log is applied, committed or not.
        let state = if is_applied && zxid <= learned {
            LogEntryState::Applied
        } else if zxid > last_durable {
            LogEntryState::Memory
        } else if zxid <= learned {
            LogEntryState::Committed
        } else {
            durable_entry_state(world, sid, zxid)
        };

        while reusable.next_if(|it| it.zxid < zxid || it.state == LogEntryState::Snapshot).is_some()
        {
        }
        let mut entry = match reusable.next_if(|it| it.zxid == zxid) {
            Some(old) => LogEntry {
                op: std::mem::take(&mut old.op),
                path: old.path.take(),
                value: old.value.take(),
                ..undescribed(zxid, state)
            },
            None => describe(record, state),
        };
        entry.is_uncommitted_in_tree =
            is_applied && zxid > learned && !world.checker().is_committed(sid, zxid);
        entries.push(entry);
    }
    prepend_snapshot(world, sid, node.disk(), world.lineage(sid), entries)
}

/// Returns the state of a transaction before the listed ones.
pub(super) fn older_entry_state(world: &World, sid: ServerId, zxid: Zxid) -> LogEntryState {
    if zxid <= learned_commit(world, sid) {
        return LogEntryState::Applied;
    }
    durable_entry_state(world, sid, zxid)
}

/// Returns the last zxid that a server's current process has learned to be committed.
fn learned_commit(world: &World, sid: ServerId) -> Zxid {
    let Some(process) = world.node(sid).and_then(Node::process) else { return Zxid::ZERO };
    match world.history().logs.servers.get(&sid) {
        Some(log) => log.learned_commit,
        None => process.committed().unwrap_or_default(),
    }
}

/// Reads the newest entries in the log files.
fn read_disk(disk: &Disk) -> Vec<LogEntry> {
    let mut logs: Vec<(Zxid, &zablab_core::storage::FileId)> =
        disk.files().filter_map(|file| Some((file.log_start()?, file))).collect();
    sort(&mut logs);
    let mut entries: Vec<LogEntry> = Vec::new();
    for (_, file) in logs {
        let scan =
            disk.read(file).and_then(|bytes| LogScanner::open(in_memory(bytes)).ok().flatten());
        let Some(mut scan) = scan else { continue };
        loop {
            match scan.next_record() {
                Ok(ScanResult::Record(record)) => {
                    entries.push(match txn::decode(record.txn) {
                        Ok(record) => describe(&record, LogEntryState::Disk),
                        Err(_) => undescribed(record.zxid, LogEntryState::Disk),
                    });
                }
                Ok(ScanResult::Torn(_)) => {
                    // The torn record's zxid may be unreadable, so assume that it follows the last
                    // record.
                    let last = entries.last().map_or(Zxid::ZERO, |entry| entry.zxid);
                    entries.push(undescribed(Zxid(last.0 + 1), LogEntryState::Torn));
                    break;
                }
                Ok(ScanResult::End) | Err(_) => break,
            }
        }
    }
    let skipped = entries.len().saturating_sub(LOG_ENTRIES_MAX);
    entries.split_off(skipped)
}

/// Returns a stopped server's log entries with current states, and the number of older entries
/// omitted.
pub(super) fn stopped_entries(
    world: &World,
    sid: ServerId,
    node: &Node,
    stored: &StoredLog,
) -> (Vec<LogEntry>, u64) {
    let mut entries = stored.entries.clone();
    for entry in entries.iter_mut().filter(|entry| entry.state == LogEntryState::Disk) {
        entry.state = durable_entry_state(world, sid, entry.zxid);
    }
    prepend_snapshot(world, sid, node.disk(), Some(&stored.lineage), entries)
}

/// Returns the position of the first entry in the server's history, counted back from the last
/// complete entry.
pub(super) fn first_index(
    world: &World,
    sid: ServerId,
    lineage: Option<&Lineage>,
    entries: &[LogEntry],
) -> u64 {
    let last = entries.iter().rposition(|entry| entry.state != LogEntryState::Torn);
    last.map_or(0, |at| {
        count_before(world, sid, lineage, entries[at].zxid).saturating_sub(at as u64)
    })
}

/// Returns the number of transactions before `zxid`. A snapshot with unknown contents counts as
/// at least one.
fn count_before(world: &World, sid: ServerId, lineage: Option<&Lineage>, zxid: Zxid) -> u64 {
    let estimate = || world.checker().count_before(sid, zxid) as u64;
    match lineage {
        Some(lineage) => lineage.count_before(zxid).unwrap_or_else(|| estimate().max(1)),
        None => estimate(),
    }
}

/// Returns the first durable record that can no longer be read.
pub(super) fn first_corrupt_record(world: &World, sid: ServerId, disk: &Disk) -> Option<Zxid> {
    if world.checker().is_disk_trusted(sid) {
        return None;
    }
    let unreadable = disk.files().filter_map(|file| {
        let mut from = file.log_start()?;
        let mut scan = LogScanner::open(in_memory(disk.read(file)?)).ok()??;
        loop {
            match scan.next_record() {
                Ok(ScanResult::Record(record)) => from = Zxid(record.zxid.0 + 1),
                Ok(ScanResult::End) => return None,
                Ok(ScanResult::Torn(_)) | Err(_) => return Some(from),
            }
        }
    });
    world.checker().first_durable_from(sid, unreadable.min()?)
}

fn durable_entry_state(world: &World, sid: ServerId, zxid: Zxid) -> LogEntryState {
    match world.checker().is_committed(sid, zxid) {
        true => LogEntryState::Acked,
        false => LogEntryState::Disk,
    }
}

/// Prepends the snapshot from which the entries start, or else counts the older entries omitted.
fn prepend_snapshot(
    world: &World,
    sid: ServerId,
    disk: &Disk,
    lineage: Option<&Lineage>,
    mut entries: Vec<LogEntry>,
) -> (Vec<LogEntry>, u64) {
    let first = entries.first().map(|entry| entry.zxid);
    if entries.len() < LOG_ENTRIES_MAX {
        let ends = disk.files().filter_map(|file| file.snapshot_end());
        let before = ends.filter(|end| first.is_none_or(|first| first.follows(*end)));
        if let Some(zxid) = before.max().filter(|zxid| *zxid > Zxid::ZERO) {
            let op = SNAPSHOT_OP.to_owned();
            entries.insert(0, LogEntry { op, ..undescribed(zxid, LogEntryState::Snapshot) });
            return (entries, 0);
        }
    }
    let earlier = first.map_or(0, |first| count_before(world, sid, lineage, first));
    (entries, earlier)
}
