//! The result of reading the logs.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::elections::{Election, known_voters};
use crate::episodes::Episodes;
use crate::event::{Fact, Sid};
use crate::finding::{Arg, Finding, Findings, Message};
use crate::incidents::{self, Impact, Incident};
use crate::order::{self, Order};
use crate::read::{Error, Input, Lines, Reader, Skipped, Unrecognized};
use crate::replay::Replay;
use crate::settings::Settings;
use crate::terms::History;
use crate::time::timestamp;
use crate::{headline, rules};

/// An epoch that a quorum established.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Epoch {
    /// The epoch's number.
    pub epoch: u32,
    /// The id of its leader.
    pub leader: u32,
}

/// The conclusions.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Summary {
    /// Who led, and how the logs end.
    pub headline: Vec<Message>,
    /// The worst first.
    pub incidents: Vec<Incident>,
    /// The earliest time in the logs.
    pub from: Option<String>,
    /// The latest time in the logs.
    pub to: Option<String>,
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
    /// The files and members of archives that were not read, or only in part.
    pub skipped: Vec<Skipped>,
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
        let Input { lines, events, words, unrecognized, skipped, is_reversed } = reader.finish()?;
        let mut history = History::new(events, words, lines.file_starts());
        let order = order::merge(&mut history);
        let voters = known_voters(&history);

        let episodes = Episodes::new(&history, &order);
        let mut findings = Findings::new(&episodes, &order);
        let settings = Settings::new(&history);
        rules::apply(&history, &order, &settings, &mut findings);
        let (mut findings, has_overflow) = findings.finish(&history.events);
        rules::advice::choose(&history, &order, &voters, &mut findings);
        let (incidents, is_partial) =
            incidents::collect(&history, &order, &voters, &settings, &episodes, &mut findings);

        let mut headline = Vec::new();
        // After a violation, the epochs do not form one succession, and agreement proves nothing.
        if incidents.first().is_none_or(|it| it.severity != Impact::Violation) {
            headline.extend(headline::leaders(&history));
            headline.extend(headline::ending(&history));
            headline.extend(headline::stops(&history));
        }
        if findings.is_empty() && incidents.is_empty() && unrecognized.lines == 0 {
            headline.push(Message::new("headline.nothing", []));
        }
        if unrecognized.lines > 0 {
            let number = ("number", Arg::Number(unrecognized.lines.into()));
            headline.push(Message::new("headline.unrecognized", [number]));
        }
        if skipped.iter().any(|it| it.reason.failure().is_some()) {
            headline.push(Message::new("headline.skipped", []));
        }
        if is_partial || has_overflow {
            headline.push(Message::new("headline.partial", []));
        }

        let times = || history.events.iter().filter_map(|event| event.time);
        let versions = history.events.iter().filter_map(|event| match event.fact {
            Fact::Version(word) => history.words[word as usize].split('-').next(),
            _ => None,
        });
        let summary = Summary {
            headline,
            incidents,
            from: times().min().map(timestamp),
            to: times().max().map(timestamp),
            epochs: history.epochs.iter().map(|&(epoch, leader)| Epoch { epoch, leader }).collect(),
            findings,
            versions: versions.take(100).map(str::to_owned).collect(),
            lines: lines.count,
            explained: history.events.len(),
            unrecognized,
            skipped,
            is_reversed,
        };
        Ok(Report { summary, voters, lines, history, order })
    }

    /// Returns a simulation of each election that ended.
    pub fn replays(&self) -> impl Iterator<Item = Replay> {
        Election::all(&self.history, None).filter_map(|it| Replay::new(&it, &self.voters))
    }
}
