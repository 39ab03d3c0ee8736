//! Derives transaction logs from the last zxid of each server.
//!
//! All logs are prefixes of one history. In each epoch, that history runs up to the highest counter
//! that any server has as its last zxid.
//!
//! Real zxids are too large to write out, so long runs of records are omitted, and a snapshot
//! covers the gap. A leader must still choose the synchronization mode that it would choose with
//! the whole history. [`Logs::changed_sync`] decides whether it does.

use zablab_core::limits::{COMMITTED_LOG_LEN, LOG_DIFF_BYTES_MIN};
use zablab_core::sorted::SortedSet;
use zablab_core::types::{Epoch, ServerId, Zxid};

use super::document::{Document, group_servers};
use super::messages::{Issue, IssueCode, ServerSetup};
use super::settings::plain;
use crate::script::ast::{Command, Given};
use crate::script::parse::parse_line;
use crate::script::{GIVEN_RECORDS_MAX, REPEAT_MAX};
use crate::sim_config::{SimConfig, Timing};

/// The longest step between two last zxids that is always written out. It exceeds
/// `committedLog` at startup.
const STEP_MAX: u32 = 1000;
/// A lower bound for the bytes that a generated record takes in a log, without its path.
const RECORD_BYTES_MIN: u64 = 80;
/// An upper bound for the size of a tree without the generated znodes.
const EMPTY_TREE_BYTES_MAX: u64 = 1024;

/// The logs for the rows of the table.
#[derive(Clone, Copy)]
pub(super) struct Logs<'a> {
    servers: &'a [ServerSetup],
    /// The history has a gap before a last zxid that is more records than this after the previous.
    step_max: u32,
    /// The number of records between a gap and the next last zxid. The snapshot is taken at the
    /// first, so that the last zxid is in `committedLog`. Earlier releases wrote none.
    lead: u32,
}

impl<'a> Logs<'a> {
    /// Returns the shortest logs that synchronize like the whole history, if any fit into a script.
    pub(super) fn new(servers: &'a [ServerSetup], timing: &Timing) -> Logs<'a> {
        let all = Logs::candidates(servers);
        let is_exact = |logs: &&Logs| logs.fits() && logs.changed_sync(timing).is_none();
        *all.iter().find(is_exact).unwrap_or(&all[0])
    }

    /// Returns the shortened logs and the whole logs.
    fn candidates(servers: &'a [ServerSetup]) -> [Logs<'a>; 2] {
        [STEP_MAX, u32::MAX].map(|step_max| Logs { servers, step_max, lead: 1 })
    }

    /// Returns a script's logs, if rewriting them from the last zxids would lose nothing.
    pub(super) fn of_script(
        document: &Document,
        config: &SimConfig,
        servers: &'a [ServerSetup],
    ) -> Option<Logs<'a>> {
        let is_custom =
            |given: &Given| matches!(given, Given::Log { txn: Some(_), .. } | Given::CommitLog(..));
        let is_on_disk = |logs: &Logs, row: &ServerSetup| {
            let (disk, ranges) = (&config.servers[&row.sid].disk, logs.ranges(row.last_zxid));
            let base = snapshot(&ranges);
            let zxids = ranges.into_iter().flat_map(|(first, last)| {
                (first.counter()..=last.counter()).map(move |it| Zxid::new(first.epoch(), it))
            });
            disk.snapshot.as_ref().map(|state| state.last_zxid) == base
                && zxids.filter(|zxid| Some(*zxid) > base).eq(disk.log.iter().map(|it| it.zxid()))
        };
        let released = Logs { servers, step_max: STEP_MAX, lead: 0 };
        let mut all = Logs::candidates(servers).into_iter().chain([released]);
        let logs = all.find(|logs| servers.iter().all(|row| is_on_disk(logs, row)));
        logs.filter(|_| !document.givens().any(is_custom))
    }

    /// Returns the ranges of zxids in the log of a server whose last zxid is `last`.
    fn ranges(&self, last: Option<Zxid>) -> Vec<(Zxid, Zxid)> {
        let ends: SortedSet<Zxid> = self.servers.iter().filter_map(|it| it.last_zxid).collect();
        let mut ranges: Vec<(Zxid, Zxid)> = Vec::new();
        for end in ends.iter().copied().filter(|end| Some(*end) <= last) {
            let starting_at = |counter| (Zxid::new(end.epoch(), counter), end);
            match ranges.last_mut().filter(|(_, before)| before.epoch() == end.epoch()) {
                Some((_, before)) if end.counter() - before.counter() <= self.step_max => {
                    *before = end
                }
                None if end.counter() <= self.step_max => ranges.push(starting_at(1)),
                _ => ranges.push(starting_at(end.counter() - self.lead)),
            }
        }
        ranges
    }

    /// Returns true if a script can have this many records. A snapshot counts its records again.
    fn fits(&self) -> bool {
        let records = self.servers.iter().map(|server| {
            let ranges = self.ranges(server.last_zxid);
            len(&ranges) * (1 + u64::from(snapshot(&ranges).is_some()))
        });
        records.sum::<u64>() <= GIVEN_RECORDS_MAX as u64
    }

    /// Returns a learner and a leader that may synchronize by SNAP only because of the gaps.
    ///
    /// With the whole history, the learner gets a DIFF if its last zxid is in `committedLog`, or if
    /// the missing records are smaller than `snapshotSizeFactor` times the tree. A learner that
    /// is ahead of the first leader gets a TRUNC, which cannot go back beyond its snapshot.
    pub(super) fn changed_sync(&self, timing: &Timing) -> Option<(ServerId, ServerId)> {
        let whole = Logs { step_max: u32::MAX, ..*self };
        // Recovery loads no more than the default number of records.
        let window = timing.commit_log_count.min(COMMITTED_LOG_LEN) as u64;
        let is_changed = |learner: &ServerSetup, leader: &ServerSetup| {
            let last = learner.last_zxid.filter(|last| Some(*last) < leader.last_zxid)?;
            let base = snapshot(&self.ranges(leader.last_zxid))?;
            let history = whole.ranges(leader.last_zxid);
            let missing = len(&history) - len(&whole.ranges(Some(last)));
            let path_len = |end: Zxid| 1 + short_form(end).len() as u64;
            let paths = history.iter().map(|range| len(&[*range]) * path_len(range.1));
            let limit = (paths.sum::<u64>() + EMPTY_TREE_BYTES_MAX)
                .saturating_mul(timing.log_diff_percent.into())
                / 100;
            let reads_log = limit >= LOG_DIFF_BYTES_MIN && missing * RECORD_BYTES_MIN <= limit;
            // New sessions push a few records out of `committedLog`.
            Some(
                (missing < window && last <= base)
                    || (missing >= window - window / 10 && reads_log),
            )
        };
        let candidates = self.servers.iter().filter(|it| it.up && !it.observer);
        if let Some(leader) = candidates.max_by_key(|it| (it.epoch, it.last_zxid, it.sid))
            && let Some(ahead) = self
                .servers
                .iter()
                .find(|it| snapshot(&self.ranges(it.last_zxid)) > leader.last_zxid)
        {
            return Some((ahead.sid, leader.sid));
        }
        let mut pairs = self.servers.iter().flat_map(|a| self.servers.iter().map(move |b| (a, b)));
        pairs.find(|(a, b)| is_changed(a, b) == Some(true)).map(|(a, b)| (a.sid, b.sid))
    }

    /// Writes the `given log` and `given snapshot` lines.
    pub(super) fn write(&self, document: &mut Document) {
        let records = self.servers.iter().flat_map(|server| {
            let ranges = self.ranges(server.last_zxid).into_iter();
            ranges.flat_map(split_range).map(|range| (server.sid.0, range))
        });
        let ordered: SortedSet<((Zxid, Zxid), String)> =
            group_servers(records).into_iter().collect();
        let line = |((first, last), sids): &((Zxid, Zxid), String)| match first == last {
            true => format!("log {sids}: {}", short_form(*first)),
            false => format!("log {sids}: {}..{}", short_form(*first), short_form(*last)),
        };
        document.set_givens("log", ordered.iter().map(line).collect());
        let snapshots = self
            .servers
            .iter()
            .filter_map(|it| Some((it.sid.0, snapshot(&self.ranges(it.last_zxid))?)));
        let line = |(zxid, sids)| format!("snapshot {sids}: {}", short_form(zxid));
        // A snapshot line must follow the log lines that it covers, so it moves to the end.
        document.set_givens("snapshot", Vec::new());
        document.set_givens("snapshot", group_servers(snapshots).into_iter().map(line).collect());
    }
}

fn len(ranges: &[(Zxid, Zxid)]) -> u64 {
    ranges.iter().map(|(first, last)| u64::from(last.counter() - first.counter()) + 1).sum()
}

/// Splits a range into parts that each fit into one line.
fn split_range((first, last): (Zxid, Zxid)) -> impl Iterator<Item = (Zxid, Zxid)> {
    let zxid = move |counter| Zxid::new(first.epoch(), counter);
    let starts = (first.counter()..=last.counter()).step_by(REPEAT_MAX as usize);
    starts.map(move |start| (zxid(start), zxid(start.saturating_add(REPEAT_MAX - 1)).min(last)))
}

/// Returns the zxid after the last gap in a log. Recovery needs a snapshot there.
fn snapshot(ranges: &[(Zxid, Zxid)]) -> Option<Zxid> {
    ranges.iter().map(|(first, _)| *first).rfind(|first| first.counter() > 1)
}

/// Formats a zxid as `epoch:counter`.
pub(super) fn short_form(zxid: Zxid) -> String {
    format!("{}:{}", zxid.epoch(), zxid.counter())
}

/// Parses a last zxid as typed. A plain counter belongs to `epoch`, or to epoch 1 on a new server.
pub(super) fn parse_last_zxid(text: &str, epoch: Epoch) -> Result<Option<Zxid>, Issue> {
    let text = plain(text).to_ascii_lowercase();
    let parse = |zxid: &str| match parse_line(&format!("given snapshot 1: {zxid}")) {
        Ok(Command::Given(Given::Snapshot(_, zxid))) => Some(zxid),
        _ => None,
    };
    if ["", "0", "0x0", "0:0", "-"].contains(&text.as_str()) {
        return Ok(None);
    }
    let forms = [text.clone(), format!("{}:{text}", epoch.0.max(1)), format!("({text})")];
    match forms.iter().find_map(|form| parse(form)).filter(|zxid| zxid.epoch() < Epoch::MAX) {
        Some(zxid) if zxid.counter() == 0 => Err(IssueCode::ZeroCounter.with(&[])),
        Some(zxid) => Ok(Some(zxid)),
        None => Err(IssueCode::ExpectedZxid.with(&[])),
    }
}
