//! Orders the zxids in the servers' logs, for a table with one column per zxid.

use zablab_core::sorted::SortedSet;
use zablab_core::types::Zxid;

use super::Sources;
use crate::frames::fact_frames::LogColumns;
use crate::frames::frame::{LogEntryState, ServerFrame};
use crate::frames::log_entries::transactions;
use crate::frames::server::committed_log_bounds;

/// The part of a server's history that is not listed entry by entry.
#[derive(Clone, Copy)]
enum Unlisted {
    /// A snapshot up to this zxid.
    Snapshot(Zxid),
    /// Everything before this zxid.
    Before(Zxid),
}

impl Unlisted {
    fn of(server: &ServerFrame) -> Option<Unlisted> {
        if let Some(choice) = received_snapshot(server) {
            return Some(Unlisted::Snapshot(choice));
        }
        if let Some(snapshot) = server.start.as_ref().and_then(|start| start.snapshot) {
            return Some(Unlisted::Snapshot(snapshot));
        }
        let has_earlier = server.start.as_ref().map_or(server.earlier > 0, |it| it.has_earlier);
        if !has_earlier {
            return None;
        }
        transactions(server).next().map(|first| Unlisted::Before(first.zxid))
    }

    fn covers(self, zxid: Zxid) -> bool {
        match self {
            Unlisted::Snapshot(end) => zxid <= end,
            Unlisted::Before(first) => zxid < first,
        }
    }
}

pub(super) fn log_columns(sources: &Sources<'_>) -> LogColumns {
    let mut named = SortedSet::new();
    for server in sources.servers.values() {
        add_zxids(&mut named, server);
    }
    let unlisted: Vec<(&ServerFrame, Unlisted)> =
        sources.servers.values().filter_map(|it| Some((it, Unlisted::of(it)?))).collect();

    let mut columns = LogColumns::default();
    let mut previous = None;
    for &zxid in &named {
        // A counter of 0 names an epoch, and no transaction.
        if zxid.counter() == 0 {
            let last = columns.zxids.len().checked_sub(1);
            columns.epoch_starts.extend(last.map(|column| (zxid, column)));
            continue;
        }
        let has_gap = match previous {
            Some(before) => !zxid.follows(before) && unlisted.iter().any(|it| it.1.covers(before)),
            None => needs_leading_gap(sources, zxid),
        };
        if has_gap {
            columns.zxids.push(None);
        }

        for (server, _) in unlisted.iter().filter(|(_, it)| it.covers(zxid)) {
            if lacks(sources, server, zxid) {
                columns.holes.push((server.sid, columns.zxids.len()));
            }
        }
        columns.zxids.push(Some(zxid));
        previous = Some(zxid);
    }
    columns
}

/// Adds the zxids that need a place in a server's row. The entries in a snapshot do not.
fn add_zxids(zxids: &mut SortedSet<Zxid>, server: &ServerFrame) {
    zxids.extend(transactions(server).filter(|it| !it.in_snapshot).map(|it| it.zxid));
    zxids.extend(server.start.as_ref().and_then(|start| start.snapshot));
    zxids.extend(server.damaged.filter(|_| server.up.is_none()));
    zxids.extend(committed_log_bounds(server).into_iter().flatten());

    let Some(sync) = &server.sync else { return };
    zxids.insert(sync.last);
    zxids.extend(sync.choice.as_ref().map(|choice| choice.to));
    zxids.extend(sync.expected.iter().chain(&sync.buffered).copied());
    zxids.extend(sync.discard.iter().flat_map(|it| &it.entries).map(|entry| entry.zxid));
}

/// Returns the zxid of the snapshot that a learner has received and not yet stored.
fn received_snapshot(server: &ServerFrame) -> Option<Zxid> {
    let sync = server.sync.as_ref().filter(|sync| sync.holds_snapshot)?;
    Some(sync.choice.as_ref()?.to)
}

/// Returns true if the first column needs room before it, and no whole log gets a hole from that.
fn needs_leading_gap(sources: &Sources<'_>, first_column: Zxid) -> bool {
    let has_base = |server: &ServerFrame| Unlisted::of(server).is_some();
    let starts_there = |server: &&ServerFrame| {
        let snapshot = server.start.as_ref().and_then(|start| start.snapshot);
        let mut listed = transactions(server).filter(|it| it.state != LogEntryState::Torn);
        snapshot.or(listed.next().map(|first| first.zxid)) == Some(first_column)
    };
    let mut starting = sources.servers.values().filter(starts_there).peekable();
    match starting.peek() {
        Some(_) => starting.all(has_base),
        None => sources.servers.values().any(has_base),
    }
}

fn lacks(sources: &Sources<'_>, server: &ServerFrame, zxid: Zxid) -> bool {
    let lineage = match received_snapshot(server) {
        Some(_) => sources.world.history().logs.offered(server.sid),
        None => sources.lineage(server.sid),
    };
    lineage.and_then(|lineage| lineage.has_zxid(zxid)) == Some(false)
}
