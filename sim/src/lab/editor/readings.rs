//! Finds the readings of a field's text that does not say what it means.
//!
//! A change with such a text is not applied. The user chooses a reading.

use zablab_core::text::pasted::normalize;
use zablab_core::types::Epoch;

use super::document::Document;
use super::history::short_form;
use super::messages::{Change, Reading};
use super::notation::{parse_proposal_number, parse_zxid};
use super::{change, settings, setup};

/// A zxid of any epoch above 0 has at least this many hexadecimal digits.
const ZXID_DIGITS_MIN: usize = 9;

/// Returns the readings that the script accepts, or none if the text has only one meaning.
pub(super) fn find(script: &str, change: &Change) -> Vec<Reading> {
    let mut readings = candidates(script, change);
    readings.retain(|reading| {
        let mut document = Document::parse(script);
        reading.changes.iter().all(|change| change::apply(&mut document, change).is_ok())
    });
    readings
}

fn candidates(script: &str, change: &Change) -> Vec<Reading> {
    match change {
        Change::LastZxid { sid, text } => {
            let read = |text: String| single(text.clone(), Change::LastZxid { sid: *sid, text });
            zxid_readings(text).into_iter().chain(grouped_digits_readings(text)).map(read).collect()
        }
        Change::Setting { key, text } => {
            if let Some(sid) = key.strip_prefix("accepted.") {
                return proposal_readings(sid, text);
            }
            if let Some(sid) = key.strip_prefix("value.") {
                return completed_proposal(script, sid, text).into_iter().collect();
            }
            let texts = if key.starts_with("log.") {
                zxid_readings(text)
            } else if settings::plain(text) == "0" {
                // Zero is the same in every unit.
                Vec::new()
            } else {
                settings::with_each_unit(key, text)
            };
            texts.into_iter().map(|text| single(text.clone(), setting(key, text))).collect()
        }
        _ => Vec::new(),
    }
}

fn single(text: String, change: Change) -> Reading {
    Reading { text, value: None, changes: vec![change] }
}

fn setting(key: &str, text: String) -> Change {
    Change::Setting { key: key.to_owned(), text }
}

/// ZooKeeper's file names have hexadecimal zxids without `0x`, and its Java API has decimal ones.
fn zxid_readings(text: &str) -> Vec<String> {
    let text = normalize(text);
    if !text.split(is_separator).any(is_long_number) {
        return Vec::new();
    }
    ["0x", ""].into_iter().filter_map(|prefix| with_long_numbers_read(&text, prefix)).collect()
}

/// `12,345` is a counter with a thousands separator, or an epoch and a counter.
fn grouped_digits_readings(text: &str) -> Vec<String> {
    let text = normalize(text);
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    match text.trim().split_once([',', '.']) {
        Some((left, right)) if is_digits(left) && is_digits(right) && right.len() == 3 => {
            vec![format!("{left}{right}"), format!("{left}:{right}")]
        }
        _ => Vec::new(),
    }
}

fn is_separator(c: char) -> bool {
    !c.is_ascii_alphanumeric()
}

fn is_long_number(word: &str) -> bool {
    word.len() >= ZXID_DIGITS_MIN && word.chars().all(|c| c.is_ascii_hexdigit())
}

/// Replaces each long number by the `epoch:counter` that it is after `prefix`.
fn with_long_numbers_read(text: &str, prefix: &str) -> Option<String> {
    let mut result = String::new();
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        if is_long_number(word) {
            result += &short_form(parse_zxid(&format!("{prefix}{word}"), Epoch(1))?);
        } else {
            result += word;
        }
        result += &piece[word.len()..];
    }
    Some(result.trim().to_owned())
}

/// Some books write a proposal as `[number, value]`, and others its number as `[round, proposer]`.
fn proposal_readings(sid: &str, text: &str) -> Vec<Reading> {
    let text = normalize(text);
    let pair = text.trim().trim_matches(['(', ')', '[', ']', '<', '>', '{', '}', '⟨', '⟩']);
    let Some((number, second)) = pair.split_once(',') else { return Vec::new() };
    let (number, second) = (number.trim(), second.trim());

    let ballot = parse_proposal_number(pair);
    let names_process = second.starts_with(['P', 'p', 'S', 's', 'A']) && second.len() > 1;
    if second.is_empty() || (ballot.is_some() && names_process) {
        return Vec::new();
    }

    let key = format!("accepted.{sid}");
    let mut readings = Vec::new();
    if let Some((round, Some(proposer))) = ballot {
        let text = format!("{round}·P{proposer}");
        readings.push(single(text.clone(), setting(&key, text)));
    }
    readings.push(Reading {
        text: number.to_owned(),
        value: Some(second.to_owned()),
        changes: vec![
            setting(&key, number.to_owned()),
            setting(&format!("value.{sid}"), second.to_owned()),
        ],
    });
    readings
}

/// A value needs a proposal number. For an acceptor without one, this offers its promise, or 1.
fn completed_proposal(script: &str, sid: &str, value: &str) -> Option<Reading> {
    let paxos = setup::read(&Document::parse(script)).paxos?;
    let acceptor = paxos.acceptors.iter().find(|it| it.sid.to_string() == sid)?;
    if value.trim().is_empty() || acceptor.accepted.is_some() {
        return None;
    }

    let number = acceptor.promised.map_or(1, |ballot| ballot.round).to_string();
    Some(Reading {
        text: number.clone(),
        value: Some(value.trim().to_owned()),
        changes: vec![
            setting(&format!("accepted.{sid}"), number),
            setting(&format!("value.{sid}"), value.to_owned()),
        ],
    })
}
