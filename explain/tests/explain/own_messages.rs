//! The reader understands every warning, error and exit message of Zablab's server.

use std::fs;
use std::path::{Path, PathBuf};

use zablab_explain::{Arg, Report, Severity};

use crate::{explain, topics};

const START: &str = "2026-01-02T03:04:05.000001Z  INFO starting zablab 1.0 with zoo.cfg\n";
const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../native/src");
const EXAMPLES: &str = include_str!("own_messages.txt");

/// The call sites that begin with a path, a setting or another error. Such a message is recognized
/// by the layout of its line, and quoted.
const FREE_FORM: &[(&str, &str)] = &[
    ("main.rs", "{message}"),
    ("info.rs", "ignoring {}: {error}"),
    ("client.rs", "{warning}"),
    ("client.rs", "{}: {error}; connecting without SASL"),
    ("initial_list.rs", "{}: {problem}"),
    ("event_logger.rs", "{}"),
    ("event_logger.rs", "{why}"),
    ("delays.rs", "{}"),
    ("in_use.rs", "{}; retrying"),
    ("audit.rs", "{message}"),
    ("loopback.rs", "{warning}"),
    ("monitor.rs", "{warning}"),
    ("reload.rs", "{error}; rejecting all certificates until the store is valid"),
    ("reload.rs", "{error}; keeping the previous {}"),
    ("store.rs", "{} has {count} private keys; using alias {:?}"),
    ("preflight.rs", "{warning}"),
    ("durable_mark.rs", "{error}; the next start may not notice damage at the end of the log"),
    ("recovery.rs", "recovery: {warning}"),
    ("snapshot.rs", "{error}"),
];

fn source_files(path: PathBuf, files: &mut Vec<PathBuf>) {
    if !path.is_dir() {
        files.push(path);
        return;
    }
    for entry in fs::read_dir(path).expect("a directory") {
        source_files(entry.expect("an entry").path(), files);
    }
}

/// Returns the format strings of a macro's calls, outside the file's tests.
fn format_strings(source: &str, call: &str) -> Vec<String> {
    let source = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or(source);
    let calls = source.match_indices(call).filter(|(at, _)| !source[..*at].ends_with('_'));
    let literals = calls.map(|(at, _)| {
        let arguments = source[at + call.len()..].trim_start();
        let literal = arguments.strip_prefix('"').expect("a format string").replace("\\\"", "'");
        let literal = literal.split('"').next().unwrap_or_default();
        literal.split("\\\n").map(str::trim_start).collect()
    });
    literals.collect()
}

/// Replaces each placeholder by a number.
fn fill(format: &str) -> String {
    let parts = format.split('{').map(|part| match part.split_once('}') {
        Some((_, rest)) => format!("7{rest}"),
        None => part.to_owned(),
    });
    parts.collect()
}

fn read(level: &str, message: &str) -> Report {
    explain(&[format!("{START}2026-01-02T03:04:06.000001Z {level} {message}")])
}

/// Returns the messages of a call site that the reader does not understand.
fn misread(file: &str, level: &str, format: &str) -> Vec<String> {
    let heading = format!("{file} {format}\n");
    if let Some(examples) = EXAMPLES.split("\n=== ").find_map(|it| it.strip_prefix(&heading)) {
        let examples = examples.lines().filter_map(|line| line.split_once(" | "));
        let wrong = examples.filter(|(kind, message)| {
            !read(level, message).summary.findings.iter().any(|it| it.kind == *kind)
        });
        return wrong.map(|(_, message)| message.to_owned()).collect();
    }

    // Without Zablab's layout, only a form of its own can recognize a message.
    let message = fill(format);
    let report = if FREE_FORM.contains(&(file, format)) {
        read(level, &message)
    } else {
        explain(&[format!("{START}{level} {message}")])
    };
    let is_understood = report.summary.unrecognized.lines == 0 && report.summary.explained > 1;
    if is_understood { Vec::new() } else { vec![format!("{file}: {format}")] }
}

#[test]
fn every_warning_and_error_is_understood() {
    let mut files = Vec::new();
    for name in ["server", "common", "main.rs"] {
        source_files(Path::new(SOURCES).join(name), &mut files);
    }

    let mut sites = 0;
    let mut wrong = Vec::new();
    for path in files.iter().filter(|it| it.extension().is_some_and(|it| it == "rs")) {
        let source = fs::read_to_string(path).expect("a source file");
        let file = path.file_name().expect("a name").to_string_lossy();
        for (call, level) in [("warn!(", "WARN"), ("error!(", "ERROR")] {
            for format in format_strings(&source, call) {
                sites += 1;
                wrong.extend(misread(&file, level, &format));
            }
        }
    }
    assert!(sites > 50, "found only {sites} call sites");
    assert!(wrong.is_empty(), "add a row to notices.txt for each of {wrong:#?}");
}

#[test]
fn every_exit_message_is_a_problem_that_quotes_it() {
    let message = "zoo.cfg: initLimit is \"ten\": expected an integer (see the manual)";
    let running = format!("{START}2026-01-02T03:04:06.000001Z  INFO role: Looking\n");
    for (before, kind) in
        [("", "startup-failed"), (START, "startup-failed"), (&running, "fatal-error")]
    {
        let report = explain(&[format!("{before}zablab: {message}")]);
        let finding = &report.summary.findings[0];
        assert_eq!((finding.kind, finding.severity), (kind, Severity::Problem));
        assert_eq!(finding.args["message"], Arg::Text(message.into()));
    }

    // With a log file, the message is logged as an error.
    assert_eq!(topics(&read("ERROR", message)), ["server-message.error"]);
}
