//! Builds the most recent entries of a server's log, with the state of each.
//!
//! A running server's entries come from its memory, and a stopped server's from its disk. The
//! invariant checker supplies the committed order.

use zablab_core::sorted::sort;
use zablab_core::storage::in_memory;
use zablab_core::storage::txnlog::{LogScanner, ScanResult};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::txn;

use super::LOG_ENTRIES_MAX;
use super::frame::{LogEntry, LogEntryState};
use super::message_decoder::{txn_name, txn_path, txn_value};
use crate::disk::Disk;
use crate::node::Node;
use crate::world::World;

/// The operation name shown for a snapshot entry.
const SNAPSHOT_OP: &str = "snapshot";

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
    let known = process.committed().unwrap_or_default();
    let skipped = (applied.len() + pending.len()).saturating_sub(LOG_ENTRIES_MAX);
    let all = applied.iter().map(|record| (record, true));
    let all = all.chain(pending.iter().map(|record| (record, false)));
    // Between roles the whole log is applied, committed or not. If the last applied entry is
    // committed, so are all earlier ones.
    let is_committed = |zxid| world.checker().is_committed(sid, zxid);
    let all_are = applied.back().is_none_or(|last| is_committed(last.zxid()));

    let mut entries = Vec::with_capacity(LOG_ENTRIES_MAX);
    let mut reusable = reusable.iter_mut().peekable();
    for (record, is_applied) in all.skip(skipped) {
        let zxid = record.zxid();
        let state = if is_applied && (all_are || zxid <= known || is_committed(zxid)) {
            LogEntryState::Applied
        } else if zxid > last_durable {
            LogEntryState::Memory
        } else if zxid <= known {
            LogEntryState::Committed
        } else {
            durable_entry_state(world, sid, zxid)
        };

        while reusable.next_if(|it| it.zxid < zxid || it.state == LogEntryState::Snapshot).is_some()
        {
        }
        entries.push(match reusable.next_if(|it| it.zxid == zxid) {
            Some(old) => LogEntry {
                zxid,
                op: std::mem::take(&mut old.op),
                path: old.path.take(),
                state,
                value: old.value.take(),
            },
            None => LogEntry {
                zxid,
                op: txn_name(&record.txn),
                path: txn_path(&record.txn),
                state,
                value: txn_value(&record.txn),
            },
        });
    }
    prepend_snapshot(world, sid, node.disk(), entries)
}

/// Reads a stopped server's log entries from its disk. The cheaper [`stopped_entries`] updates
/// their states.
pub(super) fn read_disk(disk: &Disk) -> Vec<LogEntry> {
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
                    let txn = txn::decode(record.txn).ok();
                    entries.push(LogEntry {
                        zxid: record.zxid,
                        op: txn.as_ref().map_or_else(String::new, |txn| txn_name(&txn.txn)),
                        value: txn.as_ref().and_then(|txn| txn_value(&txn.txn)),
                        path: txn.and_then(|txn| txn_path(&txn.txn)),
                        state: LogEntryState::Disk,
                    });
                }
                Ok(ScanResult::Torn(_)) => {
                    // The torn record's zxid may be unreadable, so assume that it follows the last
                    // record.
                    let last = entries.last().map_or(Zxid::ZERO, |entry| entry.zxid);
                    let zxid = Zxid(last.0 + 1);
                    let state = LogEntryState::Torn;
                    entries.push(LogEntry {
                        zxid,
                        op: String::new(),
                        path: None,
                        state,
                        value: None,
                    });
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
    read: &[LogEntry],
) -> (Vec<LogEntry>, u64) {
    let mut entries = read.to_vec();
    for entry in entries.iter_mut().filter(|entry| entry.state == LogEntryState::Disk) {
        entry.state = durable_entry_state(world, sid, entry.zxid);
    }
    prepend_snapshot(world, sid, node.disk(), entries)
}

/// Returns the position of the first entry in the server's history, counted back from the last
/// complete entry.
pub(super) fn first_index(world: &World, sid: ServerId, entries: &[LogEntry]) -> u64 {
    let last = entries.iter().rposition(|entry| entry.state != LogEntryState::Torn);
    last.map_or(0, |at| world.checker().count_before(sid, entries[at].zxid).saturating_sub(at))
        as u64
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
    mut entries: Vec<LogEntry>,
) -> (Vec<LogEntry>, u64) {
    let first = entries.first().map(|entry| entry.zxid);
    if entries.len() < LOG_ENTRIES_MAX {
        let ends = disk.files().filter_map(|file| file.snapshot_end());
        let before = ends.filter(|end| first.is_none_or(|first| first.follows(*end)));
        if let Some(zxid) = before.max().filter(|zxid| *zxid > Zxid::ZERO) {
            let op = SNAPSHOT_OP.to_owned();
            let state = LogEntryState::Snapshot;
            entries.insert(0, LogEntry { zxid, op, path: None, state, value: None });
            return (entries, 0);
        }
    }
    let earlier = first.map_or(0, |first| world.checker().count_before(sid, first));
    (entries, earlier as u64)
}
