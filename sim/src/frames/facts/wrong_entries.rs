//! Finds the log entries that a broken guarantee is about.

use zablab_core::types::{ServerId, Zxid};

use super::Sources;
use crate::frames::ending::HarmKind;
use crate::frames::fact_frames::WrongEntry;
use crate::frames::frame::ServerFrame;
use crate::frames::log_entries::transactions;
use crate::frames::overview::EndingFrame;

pub(super) fn wrong_entries(sources: &Sources<'_>) -> Vec<WrongEntry> {
    let Some(ending) = sources.ending.filter(|it| it.breaks_guarantee) else { return Vec::new() };
    let Some(record) = ending.record else { return Vec::new() };
    match ending.harm_kind {
        // The record is where the check failed. It is itself a correct entry.
        HarmKind::Diverged | HarmKind::HistoryGap => differing_entries(sources, ending, record),
        _ => copies(sources, ending, record),
    }
}

/// Returns the copies at the ending's servers or, if their fault is to lack it, at the others.
fn copies(sources: &Sources<'_>, ending: &EndingFrame, zxid: Zxid) -> Vec<WrongEntry> {
    let holders = sources.servers.values().filter(|it| transactions(it).any(|it| it.zxid == zxid));
    let mut holders: Vec<ServerId> = holders.map(|server| server.sid).collect();
    // The ending of a lost write lists all of its holders. Another ensemble may reuse its zxid.
    let is_listed = |sid: &ServerId| ending.servers.contains(sid);
    if ending.harm_kind == HarmKind::WriteLost || holders.iter().any(is_listed) {
        holders.retain(is_listed);
    }
    holders.into_iter().map(|sid| WrongEntry { sid, zxid }).collect()
}

/// Returns the entries before `record` on which one of the ending's servers and another server
/// disagree, if both have `record`.
fn differing_entries(sources: &Sources<'_>, ending: &EndingFrame, record: Zxid) -> Vec<WrongEntry> {
    let has_record = |server: &&ServerFrame| transactions(server).any(|it| it.zxid == record);
    let holders = || sources.servers.values().filter(has_record);

    let mut entries = Vec::new();
    for server in holders() {
        let is_compared = |other: &&ServerFrame| {
            ending.servers.contains(&server.sid) || ending.servers.contains(&other.sid)
        };
        let is_disputed = |zxid: &Zxid| {
            let mut others = holders().filter(is_compared).filter_map(|it| sources.lineage(it.sid));
            others.any(|lineage| lineage.has_zxid(*zxid) == Some(false))
        };
        let earlier = transactions(server).map(|it| it.zxid).take_while(|zxid| *zxid != record);
        entries
            .extend(earlier.filter(is_disputed).map(|zxid| WrongEntry { sid: server.sid, zxid }));
    }
    entries
}
