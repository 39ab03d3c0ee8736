//! Lists the transactions before those that a server has in memory or in its log files.

use zablab_core::types::{ServerId, Zxid};

use super::LOG_ENTRIES_MAX;
use super::frame::{LogEntry, LogEntryState};
use super::log_entries::{describe, older_entry_state};
use super::log_entry::LogStart;
use crate::simulation::disk::Disk;
use crate::simulation::node::Node;
use crate::simulation::world::World;
use crate::simulation::world::history::lineage::Lineage;

/// Returns `None` if the entries in `log` begin the history, or are all that a frame has room for.
pub(super) fn log_start(
    world: &World,
    sid: ServerId,
    disk: &Disk,
    lineage: &Lineage,
    log: &[LogEntry],
) -> Option<LogStart> {
    let head = log.first().filter(|it| it.state == LogEntryState::Snapshot).map(|it| it.zxid);
    let listed = &log[usize::from(head.is_some())..];
    // Without a snapshot, a stopped server has only its log files.
    let is_up = world.role(sid).is_some();
    if head.is_none() && (!is_up || log.len() >= LOG_ENTRIES_MAX) {
        return None;
    }

    // The zxid of a torn record is only a guess.
    let first_listed = listed.first().filter(|it| it.state != LogEntryState::Torn);
    let unstored = if is_up { world.history().logs.unstored_snapshot(sid, disk) } else { None };
    // A synchronization replaces the files some time before or after it replaces the tree.
    let process = world.node(sid).and_then(Node::process).filter(|_| listed.is_empty());
    let in_tree = process.map(|it| it.database().last_zxid).filter(|zxid| *zxid != Zxid::ZERO);
    let head = in_tree.or(unstored).or(head);
    let end = first_listed.map(|it| it.zxid).or(head.map(|it| Zxid(it.0.saturating_add(1))))?;
    let snapshots = disk.files().filter_map(|file| file.snapshot_end());
    let snapshot = head.or(snapshots.filter(|zxid| Zxid::ZERO < *zxid && *zxid < end).max());

    let records = lineage.newest().map(|it| &*it.record).filter(|record| record.zxid() < end);
    let mut older: Vec<LogEntry> = Vec::new();
    for record in records.rev().take(LOG_ENTRIES_MAX - listed.len()) {
        let state = match unstored {
            Some(_) => LogEntryState::Memory,
            None => older_entry_state(world, sid, record.zxid()),
        };
        let entry = describe(record, state);
        older.push(LogEntry { in_snapshot: Some(record.zxid()) <= snapshot, ..entry });
    }
    older.reverse();
    if older.is_empty() && head.is_none() {
        return None;
    }

    let first = older.first().map_or(end, |entry| entry.zxid);
    let count = lineage.count_before(first);
    let is_unbroken = |snapshot: &Zxid| {
        let counted = lineage.count_before(Zxid(snapshot.0.saturating_add(1)));
        first <= *snapshot || (first.follows(*snapshot) && counted == count)
    };
    Some(LogStart {
        snapshot: snapshot.filter(is_unbroken),
        index: count.unwrap_or_else(|| estimated_index(world, sid, head, &older, first_listed)),
        has_earlier: count != Some(0),
        older,
    })
}

/// Aligns a history that begins with an unknown snapshot with those of the other servers.
fn estimated_index(
    world: &World,
    sid: ServerId,
    snapshot: Option<Zxid>,
    older: &[LogEntry],
    first_listed: Option<&LogEntry>,
) -> u64 {
    let checker = world.checker();
    let index = match older.first().or(first_listed) {
        Some(first) => checker.count_before(sid, first.zxid),
        None => {
            checker.count_before(sid, checker.last_transaction(snapshot.unwrap_or_default())) + 1
        }
    };
    // The snapshot needs a position of its own.
    index.max(1) as u64
}
