//! `zablab-sim run --narrate`: prints a run's transcript with their times, and its ending.

use std::path::Path;

use zablab_core::departure::Departure;
use zablab_core::text::pasted::is_invisible;
use zablab_core::types::MonoTime;
use zablab_sim::frames::sentence::Statement;
use zablab_sim::lab::transcript::{Outcome, Transcript};

use crate::english::English;

/// Prints the name of one of several files.
pub(crate) fn print_heading(path: &Path) {
    print_line!("\n==> {} <==", printable(&path.to_string_lossy()));
}

pub(crate) fn print_lines(lines: &[String]) {
    for line in lines {
        print_line!("{line}");
    }
}

/// Returns each sentence as a line of its own. The first of each phase has the time.
/// `failed_line` is set if the transcript ends there, and not with its script.
pub(crate) fn lines(transcript: Transcript, failed_line: Option<u32>) -> Vec<String> {
    let english = English::new(transcript.names);
    let end = seconds(transcript.end);
    let width = end.len();
    let mut lines = Vec::new();
    let mut named = Vec::new();
    for line in &transcript.lines {
        let mut time = seconds(line.at);
        for sentence in english.caption(&line.statements) {
            lines.push(format!("{time:>width$}  {}", printable(&sentence)));
            time.clear();
        }
        for departure in line.statements.iter().filter_map(Statement::departure) {
            if !named.contains(&departure) {
                named.push(departure);
                lines.push(format!("{time:>width$}  {}", english.departure(departure)));
            }
        }
    }

    lines.push(String::new());
    lines.push(match failed_line {
        Some(line) => format!("At the end ({end}), where line {line} fails:"),
        None => format!("At the end ({end}):"),
    });
    for sentence in outcome_sentences(&english, &transcript.outcome) {
        lines.push(format!("  {}", printable(&sentence)));
    }
    for departure in outcome_departures(&transcript.outcome) {
        lines.push(format!("  {}", english.departure(departure)));
    }

    let harms = transcript.other_harms.iter().map(|harm| english.harm_with_departures(harm));
    lines.extend(section(&english.wrap("why.harms", &[]), &harms.collect::<Vec<_>>()));
    let fates = transcript.client_fates.iter().map(|fate| english.fate(fate));
    lines.extend(section(&english.wrap("why.clients", &[]), &fates.collect::<Vec<_>>()));
    lines
}

/// Returns an empty line, a heading and its indented lines, unless there are none.
pub(crate) fn section(heading: &str, lines: &[String]) -> Vec<String> {
    if lines.is_empty() {
        return Vec::new();
    }
    let mut section = vec![String::new(), format!("{heading}:")];
    section.extend(lines.iter().map(|line| format!("  {}", printable(line))));
    section
}

fn outcome_departures(outcome: &Outcome) -> Vec<Departure> {
    let mut departures = match outcome {
        Outcome::Ending(ending, _) => ending.departures.clone(),
        Outcome::Situation(statements) => {
            statements.iter().filter_map(Statement::departure).collect()
        }
        Outcome::Chosen(_) => Vec::new(),
    };
    departures.dedup();
    departures
}

fn outcome_sentences(english: &English, outcome: &Outcome) -> Vec<String> {
    match outcome {
        Outcome::Ending(ending, situation) => {
            let mut sentences = vec![english.statement(&ending.harm)];
            sentences.extend(english.caption(&ending.mechanism));
            sentences.extend(english.caption(situation));
            sentences
        }
        Outcome::Situation(statements) => english.caption(statements),
        Outcome::Chosen(Some(value)) => {
            vec![english.wrap("inspector.ballots.isChosen", &[("value", &format!("“{value}”"))])]
        }
        Outcome::Chosen(None) => vec![english.wrap("inspector.ballots.notChosen", &[])],
    }
}

fn seconds(time: MonoTime) -> String {
    let ms = time.as_ms();
    format!("{}.{:03} s", ms / 1000, ms % 1000)
}

/// Escapes the characters with which user text could control the terminal, or reorder a line.
pub(crate) fn printable(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        if c.is_control() || is_invisible(c) || matches!(c, '\u{2028}' | '\u{2029}') {
            escaped.extend(c.escape_default());
        } else {
            escaped.push(c);
        }
    }
    escaped
}
