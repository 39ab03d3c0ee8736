//! The settings that the set-up form shows, under their `zoo.cfg` names where they have one.

use std::collections::BTreeMap;

use zablab_core::text::pasted::normalize;
use zablab_core::text::quantity;

use super::diagnostics::{describe_syntax_error, format_ms};
use super::document::Document;
use super::messages::{Issue, IssueCode};
use crate::script::DURATION_MAX_US;
use crate::script::parsing::parse::parse_line;
use crate::script::syntax::args::Duration;
use crate::script::syntax::ast::Given;
use crate::simulation::sim_config::SimConfig;

/// The settings in milliseconds: the key in the form, and the words in a `given` line.
const DURATIONS: [(&str, &str); 5] = [
    ("tickTime", "tick"),
    ("minSessionTimeout", "min-session-timeout"),
    ("maxSessionTimeout", "max-session-timeout"),
    ("delay", "delay"),
    ("fsync", "fsync-time"),
];

/// The settings whose value is written as it is typed, with their defaults.
const OTHERS: [(&str, &str, &str); 15] = [
    ("initLimit", "init-limit", "10"),
    ("syncLimit", "sync-limit", "5"),
    ("commitLogCount", "commit-log-count", "500"),
    ("logDiff", "log-diff", "33"),
    ("crossEpoch", "cross-epoch", "snap"),
    ("dataSize", "data-size", "0B"),
    ("linkSpeed", "link-speed", "1Gbit/s"),
    ("diskSpeed", "disk-speed", "200MB/s"),
    ("seed", "seed", "1"),
    ("electionAlg", "election-alg", "3"),
    ("reconfigEnabled", "reconfig", "off"),
    ("acceptors", "paxos acceptors", ""),
    ("proposers", "paxos proposers", ""),
    ("learners", "paxos learners", ""),
    ("peers", "paxos peers", ""),
];

/// The units that a size or a speed without one could have. The first is applied.
const UNITS: [(&str, &[&str]); 3] = [
    ("dataSize", &["MB", "GB", "B"]),
    ("linkSpeed", &["Mbit/s", "Gbit/s", "MB/s"]),
    ("diskSpeed", &["MB/s", "GB/s"]),
];

/// Returns the effective value of each setting.
pub(super) fn read(document: &Document, config: &SimConfig) -> BTreeMap<&'static str, String> {
    let timing = &config.timing;
    let (min_ms, max_ms) = timing.session_timeouts_ms();
    let durations = [
        timing.tick_time_ms.to_string(),
        min_ms.to_string(),
        max_ms.to_string(),
        format_ms(timing.delay_us),
        format_ms(timing.sync_us),
    ];

    let givens: Vec<String> = document.givens().map(Given::to_string).collect();
    let others = OTHERS.map(|(key, words, default)| {
        let value =
            givens.iter().rev().find_map(|line| line.strip_prefix(words)?.strip_prefix(' '));
        (key, value.unwrap_or(default).to_owned())
    });
    DURATIONS.iter().map(|(key, _)| *key).zip(durations).chain(others).collect()
}

/// Sets a setting from the text of its field. An empty text removes the line.
pub(super) fn write(document: &mut Document, key: &str, text: &str) -> Result<(), Issue> {
    let text = with_each_unit(key, text).into_iter().next().unwrap_or_else(|| plain(text));

    let duration = DURATIONS.iter().find(|(known, _)| *known == key).map(|(_, words)| *words);
    let other = OTHERS.iter().find(|(known, ..)| *known == key).map(|(_, words, _)| *words);
    let words = duration.or(other).ok_or(IssueCode::UnknownWord.with(&[("found", &key)]))?;

    let is_none = text.is_empty() || (text == "0" && matches!(key, "proposers" | "learners"));
    if is_none && !matches!(key, "acceptors" | "peers") {
        document.set_givens(words, Vec::new());
        return Ok(());
    }

    let parsed = if duration.is_some() { Some(parse_ms(&text)?) } else { None };
    let line = match parsed {
        Some(Duration(0..1000)) if key == "tickTime" => return Err(IssueCode::ZeroTick.with(&[])),
        // ZooKeeper's own settings are integers.
        Some(Duration(us)) if us % 1000 != 0 && !matches!(key, "delay" | "fsync") => {
            return Err(IssueCode::WholeMilliseconds.with(&[("key", &key)]));
        }
        Some(duration) => format!("{words} {duration}"),
        None => format!("{words} {text}"),
    };
    parse_line(&format!("given {line}")).map_err(|error| describe_syntax_error(&error))?;
    document.set_givens(words, vec![line]);

    if key == "reconfigEnabled" && text == "on" {
        // No client has permission to reconfigure otherwise.
        document.set_givens("skip-acl", vec!["skip-acl on".to_owned()]);
    }
    Ok(())
}

/// Returns a size or a speed that lacks its unit with each that it could have, or else nothing.
pub(super) fn with_each_unit(key: &str, text: &str) -> Vec<String> {
    let number = plain(text);
    match UNITS.iter().find(|(known, _)| *known == key) {
        Some((_, units)) if number.ends_with(|c: char| c.is_ascii_digit()) => {
            units.iter().map(|unit| format!("{number}{unit}")).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the text of a field with ASCII digits and punctuation, and without spaces.
pub(super) fn plain(text: &str) -> String {
    normalize(text).replace(char::is_whitespace, "")
}

/// Parses a number of milliseconds, or a number with another time unit.
pub(super) fn parse_ms(text: &str) -> Result<Duration, Issue> {
    let text = plain(text);
    let us = match quantity::duration_us(&text, Some(1000)) {
        Ok((us, "")) => u64::try_from(us).ok(),
        _ => None,
    };
    let invalid =
        IssueCode::ExpectedNumber.with(&[("min", &0), ("max", &(DURATION_MAX_US / 1000))]);
    us.filter(|us| *us <= DURATION_MAX_US).map(Duration).ok_or(invalid)
}
