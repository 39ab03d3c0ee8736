//! Reads and changes the servers' logs in the set-up form.
//!
//! The form changes them as settings: `log.N` is the whole log of server N, and `diverge` takes a
//! last zxid, which it removes from the servers that have gone on to a later epoch.

use zablab_core::types::{ServerId, Zxid};

use super::document::Document;
use super::history::History;
use super::messages::{Issue, IssueCode, LogRange, LogSetup, ServerSetup, SharedZxid};
use super::notation::{parse_log, parse_zxid};
use crate::script::initial_state::resolve_servers;
use crate::script::syntax::ast::Given;
use crate::simulation::sim_config::SimConfig;

/// Returns the history of each server, as the `given log` lines describe it.
pub(super) fn read_histories(
    document: &Document,
    config: &SimConfig,
    servers: &[ServerSetup],
) -> Vec<History> {
    let history = |server: &ServerSetup| {
        let ends = document.givens().filter_map(|given| {
            let Given::Log { at, last, .. } = given else { return None };
            let is_own = resolve_servers(at, &config.servers).contains(&server.sid);
            (is_own && Some(*last) <= server.last_zxid).then_some(*last)
        });
        History::covering(ends.chain(server.last_zxid))
    };
    servers.iter().map(history).collect()
}

/// Returns the logs as the form shows them.
pub(super) fn describe(histories: &[History]) -> Vec<LogSetup> {
    let describe = |it: &History| LogSetup { text: it.to_string(), ends: it.ends().to_vec() };
    histories.iter().map(describe).collect()
}

/// Returns the histories that [`describe`] was given.
pub(super) fn histories_of(logs: &[LogSetup]) -> Vec<History> {
    logs.iter().map(|log| History::covering(log.ends.iter().copied())).collect()
}

/// Divides the transactions wherever an epoch ends in one of the logs.
pub(super) fn ranges(servers: &[ServerSetup], histories: &[History]) -> Vec<LogRange> {
    let mut ranges: Vec<LogRange> = Vec::new();
    for &last in &History::all_ends(histories) {
        let before = ranges.last().map(|it| it.last).filter(|it| it.epoch() == last.epoch());
        let first = Zxid::new(last.epoch(), before.map_or(1, |it| it.counter() + 1)).min(last);

        // The counter 0 is a snapshot, which only its own server has.
        let has_range = |history: &History| match history.end_of(last.epoch()) {
            Some(end) if last.counter() > 0 => end >= last,
            end => end == Some(last),
        };
        let holders = servers.iter().zip(histories).filter(|(_, history)| has_range(history));
        ranges.push(LogRange { first, last, servers: holders.map(|(it, _)| it.sid).collect() });
    }
    ranges
}

/// Returns the last zxids with which an epoch also ends on servers that have gone on to a later
/// one. Last zxids alone do not say whether those servers have them.
pub(super) fn shared_zxids(servers: &[ServerSetup], histories: &[History]) -> Vec<SharedZxid> {
    let sids = |is_member: &dyn Fn(&History) -> bool| -> Vec<ServerId> {
        let rows = servers.iter().zip(histories).filter(|(_, history)| is_member(history));
        rows.map(|(server, _)| server.sid).collect()
    };

    let mut all: Vec<SharedZxid> = Vec::new();
    for zxid in histories.iter().filter_map(History::last) {
        let later = sids(&|history| continues_after(history, zxid));
        if !later.is_empty() && all.iter().all(|known| known.zxid != zxid) {
            let last_of = sids(&|history| history.last() == Some(zxid));
            all.push(SharedZxid { zxid, last_of, later });
        }
    }
    all
}

fn continues_after(history: &History, zxid: Zxid) -> bool {
    history.end_of(zxid.epoch()) == Some(zxid) && history.last() > Some(zxid)
}

/// Returns true for the key of a setting that [`set`] changes.
pub(super) fn has_key(key: &str) -> bool {
    key == "diverge" || key.starts_with("log.")
}

/// Changes one setting from the text of its field.
pub(super) fn set(
    servers: &[ServerSetup],
    histories: &mut [History],
    key: &str,
    text: &str,
) -> Result<(), Issue> {
    if let Some(sid) = key.strip_prefix("log.") {
        let index = servers.iter().position(|server| server.sid.to_string() == sid);
        let index = index.ok_or(IssueCode::NoServer.with(&[("sid", &sid)]))?;
        histories[index] = parse_log(text, servers[index].epoch)?;
        return Ok(());
    }

    let zxid = parse_zxid(text, Zxid::ZERO.epoch()).ok_or(IssueCode::ExpectedZxid.with(&[]))?;
    for history in histories.iter_mut().filter(|history| continues_after(history, zxid)) {
        *history = history.without(zxid);
    }
    Ok(())
}

/// Sets the last zxid of a server. A text with several zxids is its whole log.
///
/// While the logs are those that the last zxids imply, they all follow the change. Otherwise the
/// user has chosen them, so only this server's log changes.
pub(super) fn set_last_zxid(
    servers: &[ServerSetup],
    histories: &mut Vec<History>,
    sid: ServerId,
    text: &str,
) -> Result<(), Issue> {
    let index = servers.iter().position(|server| server.sid == sid);
    let index = index.ok_or(IssueCode::NoServer.with(&[("sid", &sid)]))?;
    let Some(last) = parse_zxid(text, servers[index].epoch) else {
        histories[index] = parse_log(text, servers[index].epoch)?;
        return Ok(());
    };

    let mut last_zxids: Vec<Option<Zxid>> = histories.iter().map(History::last).collect();
    if *histories == History::shared(&last_zxids) {
        last_zxids[index] = Some(last);
        *histories = History::shared(&last_zxids);
        return Ok(());
    }

    // The servers that have transactions of one epoch have the same history before it.
    let mut candidates = std::iter::once(&histories[index]).chain(histories.iter());
    let same_epoch = candidates.find(|history| history.end_of(last.epoch()).is_some());
    let newest = histories.iter().max_by_key(|history| history.last());
    histories[index] = same_epoch.or(newest).map(|it| it.ending_at(last)).unwrap_or_default();
    Ok(())
}
