//! The result of reading the logs.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::InsertAll;
use crate::elections::{Election, known_voters};
use crate::event::{Fact, Role, Sid};
use crate::finding::{Arg, Args, Finding, Message};
use crate::order::{self, Order};
use crate::read::{Error, Input, Lines, MIXED_LOG, Reader, Unrecognized};
use crate::replay::Replay;
use crate::rules;
use crate::terms::{History, Term};

/// An epoch that a quorum established.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Epoch {
    /// The epoch's number.
    pub epoch: u32,
    /// The id of its leader.
    pub leader: u32,
}

/// The conclusions.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Summary {
    /// Who led, and how the logs end.
    pub headline: Vec<Message>,
    /// The epochs whose leaders the logs show, in order.
    pub epochs: Vec<Epoch>,
    /// Problems first, then in the order of the logs.
    pub findings: Vec<Finding>,
    /// The ZooKeeper releases that the logs name.
    pub versions: BTreeSet<String>,
    /// The number of lines.
    pub lines: u32,
    /// The number of explained lines. Their positions count from 0.
    pub explained: usize,
    /// The warnings and errors that were not understood.
    pub unrecognized: Unrecognized,
    /// Whether a file listed its newest line first, and was read from its end.
    pub is_reversed: bool,
}

/// The explained logs.
pub struct Report {
    /// The conclusions.
    pub summary: Summary,
    pub(crate) lines: Lines,
    pub(crate) history: History,
    pub(crate) order: Order,
    pub(crate) voters: BTreeSet<Sid>,
}

impl Report {
    /// Explains the files that the reader has collected.
    ///
    /// # Errors
    /// Fails if they contain no ZooKeeper line.
    pub fn new(reader: Reader) -> Result<Report, Error> {
        let Input { lines, events, words, unrecognized, is_reversed } = reader.finish()?;
        let mut history = History::new(events, words);
        let order = order::merge(&mut history);
        let (findings, is_partial) = rules::apply(&history, &order).finish();

        let mut headline: Vec<Message> =
            leaders(&history).into_iter().chain(ending(&history)).collect();
        if findings.is_empty() {
            headline.push(sentence("nothing", []));
        }
        if is_partial {
            headline.push(sentence("partial", []));
        }

        let versions = history.events.iter().filter_map(|event| match event.fact {
            Fact::Version(word) => history.words[word as usize].split('-').next(),
            _ => None,
        });
        let summary = Summary {
            headline,
            epochs: history.epochs.iter().map(|&(epoch, leader)| Epoch { epoch, leader }).collect(),
            findings,
            versions: versions.take(100).map(str::to_owned).insert_all(),
            lines: lines.count,
            explained: history.events.len(),
            unrecognized,
            is_reversed,
        };
        Ok(Report { summary, voters: known_voters(&history), lines, history, order })
    }

    /// Returns a simulation of each election that ended.
    pub fn replays(&self) -> impl Iterator<Item = Replay> {
        Election::all(&self.history, None).filter_map(|it| Replay::new(&it, &self.voters))
    }
}

fn sentence<const N: usize>(key: &str, args: [(&'static str, Arg); N]) -> Message {
    Message { key: format!("finding.headline.{key}"), args: args.into_iter().insert_all::<Args>() }
}

fn leaders(history: &History) -> Option<Message> {
    let (&(first, other), &(epoch, leader)) = history.epochs.first().zip(history.epochs.last())?;
    let key = match history.epochs.len() {
        1 => "one",
        2 if other != leader && epoch - first == 1 => "takeover",
        _ => "many",
    };
    let number = ("number", Arg::Number(history.epochs.len() as u64));
    Some(sentence(
        key,
        [
            ("leader", Arg::server(leader)),
            ("other", Arg::server(other)),
            ("epoch", Arg::text(epoch)),
            number,
        ],
    ))
}

fn ending(history: &History) -> Option<Message> {
    let logs = history.terms.chunk_by(|a, b| a.log == b.log).filter_map(<[Term]>::last);
    let last: Vec<&Term> = logs.filter(|term| term.log != MIXED_LOG).collect();
    let looking = last.iter().filter(|term| term.role == Some(Role::Looking));
    let looking: BTreeSet<Sid> = looking.filter_map(|term| term.server).insert_all();
    if !looking.is_empty() {
        return Some(sentence("looking", [("servers", Arg::servers(looking))]));
    }

    let &(epoch, leader) = history.epochs.last()?;
    let is_in_sync = |term: &&Term| {
        let is_failure = |it: &Fact| {
            matches!(it, Fact::LeaderLost(_) | Fact::LearnerLost(_)) || it.is_notice("quorum-lost")
        };
        let is_current = term.leader == Some(leader) && term.epoch.is_none_or(|it| it == epoch);
        term.served && is_current && history.find(term, is_failure).is_none()
    };
    if last.len() <= 1 || !last.iter().all(is_in_sync) {
        return None;
    }
    Some(sentence("inSync", [("number", Arg::Number(last.len() as u64))]))
}
