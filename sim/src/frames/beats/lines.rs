//! Joins beats into the lines of a transcript: one for each action, and one for each phase.
//!
//! A line consists of the captions of its deciding beats, so it has no sentences of its own.

use std::sync::Arc;

use zablab_core::types::MonoTime;

use super::captions::is_critical;
use super::{BeatKind, LineFrame, LineKind, SETTLED_MS};
use crate::frames::batches::append;
use crate::frames::sentence::{Sentence, Statement, Subject};

/// The time for which further beats of its phase continue a line.
const OPEN_MS: u64 = 100;
/// A line with this many statements is not continued.
const STATEMENTS_MAX: usize = 12;
/// The repeated lines in a row that are told. Further ones are counted.
const REPETITIONS_TOLD: u32 = 2;

/// What a beat contributes to the line of its phase.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Weight {
    Deciding,
    /// It stands for its phase until that is decided.
    Provisional,
    /// It is told only if nothing else of its phase is.
    Supporting,
}

fn role_of(kind: BeatKind) -> (LineKind, Weight) {
    use {BeatKind as K, LineKind as L, Weight::*};
    match kind {
        K::Fault | K::Call => (L::Action, Deciding),
        K::Role | K::Dismissal => (L::Detection, Deciding),
        K::Vote => (L::Election, Provisional),
        K::VoteQuorum => (L::Election, Supporting),
        K::Election | K::Join => (L::Election, Deciding),
        K::NewEpoch => (L::Discovery, Deciding),
        K::EpochAccepted | K::EpochQuorum => (L::Discovery, Supporting),
        K::SyncMode | K::Established => (L::Synchronization, Deciding),
        K::History => (L::Synchronization, Supporting),
        K::Forward => (L::Proposal, Provisional),
        K::Proposal | K::Log | K::Expiry => (L::Proposal, Deciding),
        K::Commit | K::Reply => (L::Commit, Deciding),
        K::Apply => (L::Commit, Supporting),
        K::Verdict => (L::Verdict, Deciding),
        K::Connection => (L::Connection, Deciding),
        K::Read | K::Result => (L::Result, Deciding),
        K::Ballot | K::Answer | K::Other | K::Wait => (L::Other, Deciding),
    }
}

/// A beat, as far as it is known.
pub(super) struct Told<'a> {
    pub(super) kind: BeatKind,
    /// Its first step, and the time of that.
    pub(super) start: (u64, MonoTime),
    pub(super) caption: &'a [Statement],
    pub(super) is_repeated: bool,
    /// The state in which the run had come to rest before it, if it had.
    pub(super) rested: &'a [Statement],
}

#[derive(Clone, Debug)]
struct Line {
    frame: LineFrame,
    open_until: MonoTime,
    is_provisional: bool,
    is_repeated: bool,
}

/// The decisions of a series of repeated beats.
#[derive(Clone, Copy, Debug, Default)]
struct Series {
    told: u32,
    /// The first step of its counting line.
    since: Option<u64>,
    commits: u32,
    elections: u32,
    decisions: u32,
}

/// The lines that later beats can continue.
#[derive(Clone, Debug, Default)]
pub(super) struct Lines {
    open: Vec<Arc<Line>>,
    series: Series,
    /// The last state at rest that a line has.
    rested: Arc<[Statement]>,
}

impl Lines {
    /// Returns true if a beat continues a line that is no repetition.
    pub(super) fn continues_news(&self, kind: BeatKind, at: MonoTime) -> bool {
        self.open_line(role_of(kind).0, at).is_some_and(|line| !line.is_repeated)
    }

    /// Returns the line that a beat begins or continues, if it is told.
    pub(super) fn add(&mut self, beat: &Told<'_>) -> Option<LineFrame> {
        let (kind, mut weight) = role_of(beat.kind);
        if beat.caption.iter().any(is_noteworthy) {
            weight = Weight::Deciding;
        }
        let (position, time) = beat.start;
        let open = self.open_line(kind, time).cloned();
        // Nothing that a client is told goes without a line.
        let is_countable =
            beat.is_repeated && !matches!(kind, LineKind::Connection | LineKind::Verdict);
        if !beat.is_repeated {
            self.series = Series::default();
        } else if is_countable && open.is_none() {
            if self.series.told == REPETITIONS_TOLD {
                return Some(self.count(beat));
            }
            self.series.told += 1;
        }

        let mut frame = LineFrame {
            kind,
            since: position,
            at: position,
            sentences: Vec::new(),
            rested: Vec::new(),
        };
        let is_provisional = weight != Weight::Deciding;
        let mut open_until = time.plus_ms(if is_provisional { SETTLED_MS } else { OPEN_MS });
        match open.as_deref() {
            Some(line)
                if weight == Weight::Supporting
                    || (is_provisional && !line.is_provisional && kind == LineKind::Election) =>
            {
                return None;
            }
            Some(line) if line.is_provisional => frame.since = line.frame.since,
            Some(line) if !is_provisional && !self.is_overtaken(line, beat.kind) => {
                frame = line.frame.clone();
                open_until = line.open_until;
            }
            _ => {}
        }
        for statement in beat.caption {
            append(&mut frame.sentences, Statement { event: None, ..statement.clone() });
        }

        self.open.retain(|line| line.frame.kind != kind);
        match kind {
            LineKind::Action => {
                self.open.clear();
                if !beat.rested.is_empty() && *self.rested != *beat.rested {
                    self.rested = beat.rested.into();
                    frame.rested = beat.rested.to_vec();
                }
            }
            LineKind::Other => {}
            _ if frame.sentences.len() >= STATEMENTS_MAX => {}
            _ => {
                let is_repeated = beat.is_repeated;
                let line = Line { frame: frame.clone(), open_until, is_provisional, is_repeated };
                self.open.push(Arc::new(line));
            }
        }
        Some(frame)
    }

    fn open_line(&self, kind: LineKind, at: MonoTime) -> Option<&Arc<Line>> {
        self.open.iter().find(|line| line.frame.kind == kind && at <= line.open_until)
    }

    /// One request's result can lead to the next request, which must not be told before it.
    fn is_overtaken(&self, line: &Line, beat: BeatKind) -> bool {
        let is_of_request = |line: &Line| {
            matches!(line.frame.kind, LineKind::Proposal | LineKind::Commit | LineKind::Result)
        };
        beat != BeatKind::Log
            && is_of_request(line)
            && self.open.iter().any(|it| is_of_request(it) && it.frame.at > line.frame.at)
    }

    /// Returns the line that counts a series.
    fn count(&mut self, beat: &Told<'_>) -> LineFrame {
        let series = &mut self.series;
        series.decisions += 1;
        match beat.kind {
            BeatKind::Election => series.elections += 1,
            BeatKind::Commit => {
                let batches = beat.caption.iter().filter_map(|it| it.batch.as_ref());
                series.commits += batches.map(|it| it.count).sum::<u32>().max(1);
            }
            _ => {}
        }

        let mut sentences = Vec::new();
        if series.elections > 0 {
            sentences.push(Sentence::RepeatedElections { count: series.elections });
        }
        if series.commits > 0 {
            sentences.push(Sentence::RepeatedCommits { count: series.commits });
        }
        if sentences.is_empty() {
            sentences.push(Sentence::RepeatedDecisions { count: series.decisions });
        }
        LineFrame {
            kind: LineKind::Repetition,
            since: *series.since.get_or_insert(beat.start.0),
            at: beat.start.0,
            sentences: sentences.into_iter().map(Sentence::in_general).collect(),
            rested: Vec::new(),
        }
    }
}

/// Returns true for a harm, a surprise, an obstacle or a verdict.
fn is_noteworthy(statement: &Statement) -> bool {
    let is_routine =
        matches!(statement.sentence, Sentence::QuorumWaits { .. } | Sentence::Persisted { .. });
    is_critical(statement)
        || (matches!(statement.sentence.class(), (Subject::Phase, ..)) && !is_routine)
}
