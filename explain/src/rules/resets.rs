//! Finds the servers that restarted with less data than they had.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Cause, Event, Fact, Sid, Vote, split_zxid};
use crate::finding::{Arg, Findings};
use crate::kinds::{Kind, Topic};
use crate::read::MIXED_LOG;
use crate::terms::{History, Term};
use crate::time::has_year;

/// A server that started with less than its log had shown before.
pub(super) struct Reset<'a> {
    pub server: Sid,
    /// The latest epoch that the server had reached, and a line from that time.
    pub epoch: u32,
    pub before: &'a Event,
    /// The first line that shows the loss.
    pub after: &'a Event,
    pub is_empty: bool,
}

/// Returns the epoch that a line shows its server to have reached.
fn epoch_reached(term: &Term, event: &Event) -> Option<u32> {
    match event.fact {
        Fact::Established { epoch, .. } | Fact::CurrentEpoch(epoch) => Some(epoch),
        Fact::NewElection { .. } => Some(term.own_vote?.epoch),
        // Every established epoch is at least 1.
        Fact::Serving => Some(1),
        _ => None,
    }
}

/// Finds the restarts after which a server has a lower epoch or zxid than before.
pub(super) fn find(history: &History) -> BTreeMap<(Sid, u32), Reset<'_>> {
    // The lines of such an id may come from two machines.
    let is_misplaced = |event: &&Event| {
        let has_foreign_address =
            event.fact == Fact::CannotListen && event.cause == Some(Cause::ForeignAddress);
        has_foreign_address || event.fact.has_topic(Topic::WrongMyidRepeated)
    };
    let misplaced: BTreeSet<Option<Sid>> =
        history.events.iter().filter(is_misplaced).map(|event| event.server).collect();

    let mut resets = BTreeMap::new();
    for terms in history.terms.chunk_by(|a, b| a.log == b.log) {
        let Some(server) = terms[0].server else { continue };
        if terms[0].log == MIXED_LOG || misplaced.contains(&Some(server)) {
            continue;
        }
        for reset in lower_zxids(history, terms, server)
            .into_iter()
            .chain(lower_epochs(history, terms, server))
        {
            resets.insert((server, reset.after.position), reset);
        }
    }
    resets
}

/// A standalone server has no epochs, and no leader that could truncate its log.
pub(super) fn check_standalone(history: &History, findings: &mut Findings) {
    for term in history.terms.iter().filter(|it| it.role.is_none() && it.log != MIXED_LOG) {
        let is_sign = |fact: &Fact| *fact == Fact::Processing || fact.is(Kind::Standalone);
        if history.find(term, is_sign).is_none() {
            continue;
        }

        let mut written: Option<(u64, &Event)> = None;
        let mut has_restarted = false;
        for event in history.events_of(term) {
            let (last, next) = match event.fact {
                Fact::Stored(zxid) => (zxid, zxid),
                Fact::NewLogFile(zxid) => (zxid.saturating_sub(1), zxid),
                fact => {
                    has_restarted |= fact == Fact::Started;
                    // The write that a new file was created for may have failed.
                    if fact.is(Kind::DiskFull) || fact.is(Kind::FatalError) {
                        written.take_if(|it| matches!(it.1.fact, Fact::NewLogFile(_)));
                    }
                    continue;
                }
            };

            if let Some((zxid, before)) = written
                && has_restarted
                && last < zxid
                && is_certainly_later(history, event, before)
            {
                let finding = findings.add(Topic::DataResetStandalone, event.server, event);
                finding.cite([before]).arg("zxid", Arg::zxid(zxid)).arg("ownZxid", Arg::zxid(last));
            }
            written = Some((next, event));
            has_restarted = false;
        }
    }
}

fn lower_epochs<'a>(history: &'a History, terms: &[Term], server: Sid) -> Vec<Reset<'a>> {
    let mut resets = Vec::new();
    let mut reached: Option<(u32, &Event)> = None;
    for term in terms {
        for event in history.events_of(term) {
            let is_missing = event.fact.has_topic(Topic::SetupEpoch);
            let shown = if is_missing { Some(0) } else { epoch_reached(term, event) };
            let Some(shown) = shown else { continue };

            if let Some((epoch, before)) = reached
                && shown < epoch
            {
                if event.fact == Fact::Serving {
                    continue;
                }
                if is_certainly_later(history, event, before) {
                    resets.push(Reset {
                        server,
                        epoch,
                        before,
                        after: event,
                        is_empty: shown == 0,
                    });
                }
            }
            reached = Some((shown, event));
        }
    }
    resets
}

/// Only a leader can shorten a server's log, so two elections in a row never show a shorter one.
fn lower_zxids<'a>(history: &'a History, terms: &[Term], server: Sid) -> Vec<Reset<'a>> {
    let mut resets = Vec::new();
    let mut previous: Option<(Vote, &Event)> = None;
    for term in terms.iter().filter(|term| term.role.is_some()) {
        let event = &history.events[term.events.start];
        if let Some((earlier, before)) = previous
            && let Some(vote) = term.own_vote
            && vote.epoch == earlier.epoch
            && vote.zxid < earlier.zxid
            // A leader votes with the zxid that begins its epoch, but does not store it.
            && split_zxid(earlier.zxid).1 > 0
            && is_certainly_later(history, event, before)
        {
            resets.push(Reset { server, epoch: vote.epoch, before, after: event, is_empty: false });
        }
        previous = term.own_vote.map(|vote| (vote, event));
    }
    resets
}

/// The parts of a log are sorted by time. That reverses them if the clock was set back, or if their
/// lines have no year, so the order within a file counts more.
fn is_certainly_later(history: &History, event: &Event, earlier: &Event) -> bool {
    if history.is_same_file(event, earlier) {
        return event.line > earlier.line;
    }
    [event, earlier].iter().all(|it| it.time.is_some_and(has_year))
}
