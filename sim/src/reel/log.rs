//! Builds the most recent entries of a server's log, with the state of each.
//!
//! A running server's entries come from its memory, and a stopped server's from its disk. The
//! invariant checker supplies the committed order.

use zablab_core::sorted::sort;
use zablab_core::storage::in_memory;
use zablab_core::storage::txnlog::{Next, Scan};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::txn;

use super::TILES_MAX;
use super::frame::{Tile, TileState};
use super::message::{txn_path, txn_word};
use crate::disk::Disk;
use crate::node::Node;
use crate::world::World;

/// The operation name shown for a snapshot entry.
const SNAPSHOT_OP: &str = "snapshot";

/// Returns the log entries of a running server, and the number of older entries omitted.
pub(super) fn of_running(
    world: &World,
    sid: ServerId,
    node: &Node,
    last_durable: Zxid,
) -> (Vec<Tile>, u64) {
    let Some(process) = node.process() else { return (Vec::new(), 0) };
    let history = process.history();
    let (applied, pending) = (history.applied(), history.pending());
    let known = process.committed().unwrap_or_default();
    let skipped = (applied.len() + pending.len()).saturating_sub(TILES_MAX);
    let all = applied.iter().map(|record| (record, true));
    let all = all.chain(pending.iter().map(|record| (record, false)));
    // Between roles the whole log is applied, committed or not. If the last applied entry is
    // committed, so are all earlier ones.
    let is_committed = |zxid| world.checker().is_committed(sid, zxid);
    let all_are = applied.back().is_none_or(|last| is_committed(last.zxid()));
    let tile = |(record, is_applied): (&zablab_core::txn::LogRecord, bool)| {
        let zxid = record.zxid();
        let state = if is_applied && (all_are || is_committed(zxid)) {
            TileState::Applied
        } else if zxid > last_durable {
            TileState::Memory
        } else if zxid <= known {
            TileState::Committed
        } else {
            on_disk(world, sid, zxid)
        };
        Tile { zxid, op: txn_word(&record.txn), path: txn_path(&record.txn), state }
    };
    let tiles = all.skip(skipped).map(tile).collect();
    with_base(world, sid, node.disk(), tiles)
}

/// Reads a stopped server's log entries from its disk. The cheaper [`stopped_entries`] updates
/// their states.
pub(super) fn read_disk(disk: &Disk) -> Vec<Tile> {
    let mut logs: Vec<(Zxid, &zablab_core::storage::FileId)> =
        disk.files().filter_map(|file| Some((file.log_start()?, file))).collect();
    sort(&mut logs);
    let mut tiles: Vec<Tile> = Vec::new();
    for (_, file) in logs {
        let scan = disk.read(file).and_then(|bytes| Scan::open(in_memory(bytes)).ok().flatten());
        let Some(mut scan) = scan else { continue };
        loop {
            match scan.next_record() {
                Ok(Next::Record(record)) => {
                    let txn = txn::decode(record.txn).ok();
                    tiles.push(Tile {
                        zxid: record.zxid,
                        op: txn.as_ref().map_or_else(String::new, |txn| txn_word(&txn.txn)),
                        path: txn.and_then(|txn| txn_path(&txn.txn)),
                        state: TileState::Disk,
                    });
                }
                Ok(Next::Torn(_)) => {
                    // The torn record's zxid may be unreadable, so assume that it follows the last
                    // record.
                    let last = tiles.last().map_or(Zxid::ZERO, |tile| tile.zxid);
                    let zxid = Zxid(last.0 + 1);
                    let state = TileState::Torn;
                    tiles.push(Tile { zxid, op: String::new(), path: None, state });
                    break;
                }
                Ok(Next::End) | Err(_) => break,
            }
        }
    }
    let skipped = tiles.len().saturating_sub(TILES_MAX);
    tiles.split_off(skipped)
}

/// Returns a stopped server's log entries with current states, and the number of older entries
/// omitted.
pub(super) fn of_stopped(
    world: &World,
    sid: ServerId,
    node: &Node,
    read: &[Tile],
) -> (Vec<Tile>, u64) {
    let mut tiles = read.to_vec();
    for tile in tiles.iter_mut().filter(|tile| tile.state == TileState::Disk) {
        tile.state = on_disk(world, sid, tile.zxid);
    }
    with_base(world, sid, node.disk(), tiles)
}

/// Returns the first durable record that can no longer be read.
pub(super) fn damaged(world: &World, sid: ServerId, disk: &Disk) -> Option<Zxid> {
    if world.checker().vouches_for(sid) {
        return None;
    }
    let unreadable = disk.files().filter_map(|file| {
        let mut from = file.log_start()?;
        let mut scan = Scan::open(in_memory(disk.read(file)?)).ok()??;
        loop {
            match scan.next_record() {
                Ok(Next::Record(record)) => from = Zxid(record.zxid.0 + 1),
                Ok(Next::End) => return None,
                Ok(Next::Torn(_)) | Err(_) => return Some(from),
            }
        }
    });
    world.checker().durable_from(sid, unreadable.min()?)
}

fn on_disk(world: &World, sid: ServerId, zxid: Zxid) -> TileState {
    match world.checker().is_committed(sid, zxid) {
        true => TileState::Acked,
        false => TileState::Disk,
    }
}

/// Prepends the snapshot from which the entries start, or else counts the older entries omitted.
fn with_base(world: &World, sid: ServerId, disk: &Disk, mut tiles: Vec<Tile>) -> (Vec<Tile>, u64) {
    let first = tiles.first().map(|tile| tile.zxid);
    if tiles.len() < TILES_MAX {
        let ends = disk.files().filter_map(|file| file.snapshot_end());
        let before = ends.filter(|end| first.is_none_or(|first| *end < first));
        if let Some(zxid) = before.max().filter(|zxid| *zxid > Zxid::ZERO) {
            let (op, state) = (SNAPSHOT_OP.to_owned(), TileState::Snapshot);
            tiles.insert(0, Tile { zxid, op, path: None, state });
            return (tiles, 0);
        }
    }
    let earlier = first.map_or(0, |first| world.checker().before(sid, first));
    (tiles, earlier as u64)
}
