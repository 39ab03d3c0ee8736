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

/// Prints each sentence on a line of its own. The first of each phase has the time.
/// `failed_line` is set if the transcript ends there, and not with its script.
pub(crate) fn print(transcript: Transcript, failed_line: Option<u32>) {
    let english = English::new(transcript.names);
    let end = seconds(transcript.end);
    let width = end.len();
    let mut named = Vec::new();
    for line in &transcript.lines {
        let mut time = seconds(line.at);
        for sentence in english.caption(&line.statements) {
            print_line!("{time:>width$}  {}", printable(&sentence));
            time.clear();
        }
        for departure in line.statements.iter().filter_map(Statement::departure) {
            if !named.contains(&departure) {
                named.push(departure);
                print_line!("{time:>width$}  {}", english.departure(departure));
            }
        }
    }

    match failed_line {
        Some(line) => print_line!("\nAt the end ({end}), where line {line} fails:"),
        None => print_line!("\nAt the end ({end}):"),
    }
    for sentence in outcome_sentences(&english, &transcript.outcome) {
        print_line!("  {}", printable(&sentence));
    }
    for departure in outcome_departures(&transcript.outcome) {
        print_line!("  {}", english.departure(departure));
    }

    let harms = transcript.other_harms.iter().map(|harm| english.harm_with_departures(harm));
    print_section(&english.wrap("why.harms", &[]), &harms.collect::<Vec<_>>());
    let fates = transcript.client_fates.iter().map(|fate| english.fate(fate));
    print_section(&english.wrap("why.clients", &[]), &fates.collect::<Vec<_>>());
}

/// Prints a heading and its lines, unless there are none.
pub(crate) fn print_section(heading: &str, lines: &[String]) {
    if lines.is_empty() {
        return;
    }
    print_line!("\n{heading}:");
    for line in lines {
        print_line!("  {}", printable(line));
    }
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
