//! Writes the servers' histories as transaction logs.
//!
//! A server whose last zxid is `(e,0)` has a snapshot of the epochs before `e`.
//!
//! Real zxids are too large to write out, so long runs of records are omitted, and a snapshot
//! covers the gap. A leader must still choose the synchronization mode that it would choose with
//! the whole history. [`Logs::changed_sync`] decides whether it does.

use zablab_core::limits::COMMITTED_LOG_LEN;
use zablab_core::sorted::SortedSet;
use zablab_core::types::{ServerId, Zxid};

use super::document::{Document, group_servers};
use super::history::{History, short_form};
use super::messages::ServerSetup;
use crate::script::syntax::ast::Given;
use crate::script::{GIVEN_RECORDS_MAX, REPEAT_MAX};
use crate::simulation::old_revisions;
use crate::simulation::sim_config::{SimConfig, Timing};

/// The longest step between two last zxids that is always written out. It exceeds
/// `committedLog` at startup.
const STEP_MAX: u32 = 1000;

/// The logs for the rows of the table.
#[derive(Clone, Copy)]
pub(super) struct Logs<'a> {
    servers: &'a [ServerSetup],
    /// The history of each server.
    histories: &'a [History],
    /// The history has a gap before a last zxid that is more records than this after the previous.
    step_max: u32,
    /// Like `step_max`, for the lowest last zxid. No server lacks the records before it.
    first_step_max: u32,
    /// The number of records between a gap and the next last zxid. The snapshot is taken at the
    /// first, so that the last zxid is in `committedLog`. Earlier releases wrote none.
    lead: u32,
}

impl<'a> Logs<'a> {
    /// Returns the shortest logs that synchronize like the whole history, if any fit into a script.
    pub(super) fn new(
        servers: &'a [ServerSetup],
        histories: &'a [History],
        timing: &Timing,
    ) -> Logs<'a> {
        let all = Logs::candidates(servers, histories);
        let is_exact = |logs: &&Logs| logs.fits() && logs.changed_sync(timing).is_none();
        *all.iter().find(is_exact).unwrap_or(&all[0])
    }

    /// Returns the shortened logs, those that omit only the common prefix, and the whole logs.
    fn candidates(servers: &'a [ServerSetup], histories: &'a [History]) -> [Logs<'a>; 3] {
        [(STEP_MAX, STEP_MAX), (STEP_MAX, u32::MAX), (u32::MAX, u32::MAX)].map(
            |(first_step_max, step_max)| Logs {
                servers,
                histories,
                step_max,
                first_step_max,
                lead: 1,
            },
        )
    }

    /// Returns a script's logs, if rewriting them from the histories would lose nothing.
    pub(super) fn of_script(
        document: &Document,
        config: &SimConfig,
        servers: &'a [ServerSetup],
        histories: &'a [History],
    ) -> Option<Logs<'a>> {
        let is_custom =
            |given: &Given| matches!(given, Given::Log { txn: Some(_), .. } | Given::CommitLog(..));
        if document.givens().any(is_custom) {
            return None;
        }

        let is_on_disk = |logs: &Logs, row: &ServerSetup| {
            let disk = &config.servers[&row.sid].disk;
            let ranges = logs.ranges(row);
            let base = logs.snapshot(row);
            let zxids = ranges.into_iter().flat_map(|(first, last)| {
                (first.counter()..=last.counter()).map(move |it| Zxid::new(first.epoch(), it))
            });
            disk.snapshot.as_ref().map(|state| state.last_zxid) == base
                && zxids.filter(|zxid| Some(*zxid) > base).eq(disk.log.iter().map(|it| it.zxid()))
        };

        let released =
            Logs { servers, histories, step_max: STEP_MAX, first_step_max: STEP_MAX, lead: 0 };
        let mut all = Logs::candidates(servers, histories).into_iter().chain([released]);
        all.find(|logs| servers.iter().all(|row| is_on_disk(logs, row)))
    }

    /// Returns the ranges of zxids in the log of a server.
    fn ranges(&self, server: &ServerSetup) -> Vec<(Zxid, Zxid)> {
        let mut rows = self.servers.iter().zip(self.histories);
        let Some((_, history)) = rows.find(|(row, _)| row.sid == server.sid) else {
            return Vec::new();
        };
        let ends = History::all_ends(self.histories);
        let mut ranges: Vec<(Zxid, Zxid)> = Vec::new();
        for end in ends.iter().copied().filter(|end| history.contains(*end)) {
            let step_max = if ranges.is_empty() { self.first_step_max } else { self.step_max };
            let starting_at = |counter| (Zxid::new(end.epoch(), counter), end);
            match ranges.last_mut().filter(|(_, before)| before.epoch() == end.epoch()) {
                Some((_, before)) if end.counter() - before.counter() <= step_max => *before = end,
                None if end.counter() <= step_max => ranges.push(starting_at(1)),
                _ => ranges.push(starting_at(end.counter() - self.lead)),
            }
        }
        ranges
    }

    /// Returns the zxid of the snapshot that recovery needs: `(e,0)`, or the last gap's end.
    fn snapshot(&self, server: &ServerSetup) -> Option<Zxid> {
        let starts = self.ranges(server).into_iter().map(|(first, _)| first);
        starts
            .chain(server.last_zxid.filter(|last| last.counter() == 0))
            .rfind(|first| first.counter() != 1)
    }

    /// Returns true if a script can have this many records. A snapshot counts its records again.
    fn fits(&self) -> bool {
        let records = self.servers.iter().map(|server| {
            len(&self.ranges(server)) * (1 + u64::from(self.snapshot(server).is_some()))
        });
        records.sum::<u64>() <= GIVEN_RECORDS_MAX as u64
    }

    /// Returns a learner and a leader that may synchronize by SNAP only because of the gaps.
    ///
    /// With the whole history, the learner gets a DIFF if its last zxid is in `committedLog`, or if
    /// the missing records are in one log file, which holds fewer than `snapCount`. A learner that
    /// is ahead of the first leader gets a TRUNC, which cannot go back beyond its snapshot.
    pub(super) fn changed_sync(&self, timing: &Timing) -> Option<(ServerId, ServerId)> {
        let whole = Logs { step_max: u32::MAX, first_step_max: u32::MAX, ..*self };
        // Recovery loads no more than the default number of records.
        let window = timing.commit_log_count.min(COMMITTED_LOG_LEN) as u64;
        let reads_log =
            timing.log_diff_percent > 0 && !old_revisions::has_own_log_diff_rules(timing.revision);
        let reach = if reads_log { timing.snap_count.max(window) } else { window };

        // A snapshot at `(e,0)` is part of the whole history too.
        let gap_end =
            |server: &ServerSetup| self.snapshot(server).filter(|zxid| zxid.counter() != 0);
        let is_changed = |learner: &ServerSetup, leader: &ServerSetup| {
            let last = learner.last_zxid.filter(|last| Some(*last) < leader.last_zxid)?;
            let base = gap_end(leader)?;
            let missing = len_after(&whole.ranges(leader), last);
            Some(last <= base && missing < reach)
        };

        let candidates = self.servers.iter().filter(|it| it.up && !it.observer);
        if let Some(leader) = candidates.max_by_key(|it| (it.epoch, it.last_zxid, it.sid))
            && let Some(ahead) = self.servers.iter().find(|it| gap_end(it) > leader.last_zxid)
        {
            return Some((ahead.sid, leader.sid));
        }

        let mut pairs = self.servers.iter().flat_map(|a| self.servers.iter().map(move |b| (a, b)));
        pairs.find(|(a, b)| is_changed(a, b) == Some(true)).map(|(a, b)| (a.sid, b.sid))
    }

    /// Writes the `given log` and `given snapshot` lines.
    pub(super) fn write(&self, document: &mut Document) {
        let records = self.servers.iter().flat_map(|server| {
            let ranges = self.ranges(server).into_iter();
            ranges.flat_map(split_range).map(|range| (server.sid.0, range))
        });
        let ordered: SortedSet<((Zxid, Zxid), String)> =
            group_servers(records).into_iter().collect();
        let line = |((first, last), sids): &((Zxid, Zxid), String)| {
            if first == last {
                format!("log {sids}: {}", short_form(*first))
            } else {
                format!("log {sids}: {}..{}", short_form(*first), short_form(*last))
            }
        };
        document.set_givens("log", ordered.iter().map(line).collect());

        let snapshots = self.servers.iter().filter_map(|it| Some((it.sid.0, self.snapshot(it)?)));
        let line = |(zxid, sids)| format!("snapshot {sids}: {}", short_form(zxid));
        // A snapshot line must follow the log lines that it covers, so it moves to the end.
        document.set_givens("snapshot", Vec::new());
        document.set_givens("snapshot", group_servers(snapshots).into_iter().map(line).collect());
    }
}

fn len(ranges: &[(Zxid, Zxid)]) -> u64 {
    ranges.iter().map(|(first, last)| u64::from(last.counter() - first.counter()) + 1).sum()
}

/// Counts the records of the ranges that follow `zxid`.
fn len_after(ranges: &[(Zxid, Zxid)], zxid: Zxid) -> u64 {
    let later = ranges.iter().filter(|(_, last)| *last > zxid);
    let count = |range: &(Zxid, Zxid)| match range {
        (first, last) if *first <= zxid => u64::from(last.counter() - zxid.counter()),
        _ => len(&[*range]),
    };
    later.map(count).sum()
}

/// Splits a range into parts that each fit into one line.
fn split_range((first, last): (Zxid, Zxid)) -> impl Iterator<Item = (Zxid, Zxid)> {
    let zxid = move |counter| Zxid::new(first.epoch(), counter);
    let starts = (first.counter()..=last.counter()).step_by(REPEAT_MAX as usize);
    starts.map(move |start| (zxid(start), zxid(start.saturating_add(REPEAT_MAX - 1)).min(last)))
}
