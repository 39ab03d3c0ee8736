//! The reader understands every line that Zablab's server logs by default, or the line is listed
//! here as routine.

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
    ("event_logger.rs", "{why}"),
    ("delays.rs", "{} self.describe_write"),
    ("in_use.rs", "{}; retrying"),
    ("audit.rs", "{message}"),
    ("monitor.rs", "{warning}"),
    ("reload.rs", "{error}; rejecting all certificates until the store is valid"),
    ("reload.rs", "{error}; keeping the previous {}"),
    ("store.rs", "{} has {count} private keys; using alias {:?}"),
    ("preflight.rs", "{warning}"),
    ("durable_mark.rs", "{error}; the next start may not notice damage at the end of the log"),
    ("recovery.rs", "recovery: {warning}"),
    ("snapshot.rs", "{error}"),
];

/// The call sites whose meaning is in their arguments. The server's own tests give each of their
/// reasons to the reader, in `event_logger/reader_tests.rs` and `net/loopback.rs`.
const TESTED_IN_SERVER: &[(&str, &str)] = &[
    ("clients.rs", "{line}"),
    // The lines of an election are read in `tests/process/live/log_reader.rs`.
    ("event_logger.rs", "{line}"),
    ("event_logger.rs", "role: {role:?}"),
    ("event_logger.rs", "role: {role:?}, the leader is server {leader}"),
    ("event_logger.rs", "phase: {phase:?}"),
    ("event_logger.rs", "no longer {role:?}: {reason}"),
    ("event_logger.rs", "no longer {role:?}: {reason}; check {}"),
    ("event_logger.rs", "no longer {role:?}: {}"),
    ("event_logger.rs", "disconnected {}: {reason}"),
    ("event_logger.rs", "{} peers::explain_member_lists"),
    ("event_logger.rs", "{} describe_awaited_voters"),
    ("event_logger.rs", "configuration {version} is now active"),
    (
        "event_logger.rs",
        "syncing server {learner} from {peer_last} to {to} using {mode:?} ({entries} entries)",
    ),
    ("loopback.rs", "{warning}"),
];

/// The beginnings of the INFO lines that need no explanation: they report maintenance or a setting,
/// or another line has the same fact. `$` is the end of a line.
const ROUTINE: &[(&str, &str)] = &[
    ("audit.rs", "writing the audit log"),
    ("connection.rs", "attached to zablab up"),
    ("descriptors.rs", "the open file limit is"),
    ("earlier_releases.rs", "closed {closed} data files"),
    ("event_logger.rs", "configuration {version} was proposed"),
    ("event_logger.rs", "designated server"),
    ("event_logger.rs", "leaving read-only mode"),
    ("event_logger.rs", "local session {session} has expired"),
    ("event_logger.rs", "proposed new epoch"),
    ("event_logger.rs", "session {session} has expired$"),
    ("files_lock.rs", "acquired the lock"),
    ("listener.rs", "{line}"),
    ("local.rs", "cannot bind the local status socket"),
    ("mod.rs", "recording ended"),
    ("monitor.rs", "the warnings about TLS between servers no longer apply"),
    ("ports.rs", "listening on"),
    ("ports.rs", "the AdminServer is disabled"),
    ("proposed.rs", "the proposed configuration is now in"),
    ("purge.rs", ""),
    ("reader.rs", "closing the connection from"),
    ("recovery.rs", "recovery: "),
    ("reload.rs", "{key} {change}"),
    ("resolver.rs", "the address of {host} has changed"),
    ("resolver.rs", "the lookup of {host} succeeds again"),
    ("snapshot.rs", "cancelled the snapshot"),
    ("snapshot.rs", "sending a snapshot"),
    ("snapshot.rs", "snapshot of {zxid} took"),
    ("start.rs", "not recording"),
    ("tail_move.rs", "recovery: rewriting"),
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

fn is_product(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == "rs") && !path.ends_with("event_logger/read_back.rs")
}

/// Returns the format strings of a macro's calls, outside the file's tests. If one has no words,
/// the function that provides them follows it.
fn format_strings(source: &str, call: &str) -> Vec<String> {
    let source = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or(source);
    let calls = source.match_indices(call).filter(|(at, _)| !source[..*at].ends_with('_'));
    let literals = calls.map(|(at, _)| {
        let arguments = source[at + call.len()..].trim_start();
        let literal = arguments.strip_prefix('"').expect("a format string").replace("\\\"", "'");
        let (literal, rest) = literal.split_once('"').expect("the end of the string");
        if literal == "{}" {
            let function = rest.split('(').next().unwrap_or_default();
            return format!("{{}} {}", function.trim_start_matches(',').trim());
        }
        literal.split("\\\n").map(str::trim_start).collect()
    });
    literals.collect()
}

/// Replaces each placeholder by a number.
fn fill(format: &str) -> String {
    let parts = format.split('{').map(|part| match part.split_once('}') {
        Some(("last", rest)) => format!("0x7{rest}"),
        Some((_, rest)) => format!("7{rest}"),
        None => part.to_owned(),
    });
    parts.collect()
}

fn read(level: &str, message: &str) -> Report {
    explain(&[format!("{START}2026-01-02T03:04:06.000001Z {level} {message}")])
}

/// Whether an INFO line becomes an event. The last line of a log always does, so another follows.
fn is_recorded(message: &str) -> bool {
    let lines = format!("{message}\n2026-01-02T03:04:07.000001Z  INFO role: Looking");
    read("INFO", &lines).summary.explained > 2
}

/// Returns the messages of a call site that the reader does not understand.
fn misread(file: &str, level: &str, format: &str) -> Vec<String> {
    let heading = format!("{file} {level} {format}\n");
    if let Some(examples) = EXAMPLES.split("\n=== ").find_map(|it| it.strip_prefix(&heading)) {
        let examples = examples.lines().filter_map(|line| line.split_once(" | "));
        let wrong = examples.filter(|(kind, message)| match *kind {
            "-" => !is_recorded(message),
            kind => !read(level, message).summary.findings.iter().any(|it| it.kind == kind),
        });
        return wrong.map(|(_, message)| message.to_owned()).collect();
    }

    let message = fill(format);
    let is_understood = if TESTED_IN_SERVER.contains(&(file, format)) {
        true
    } else if level == "INFO" {
        let ended = format!("{format}$");
        ROUTINE.iter().any(|it| it.0 == file && ended.starts_with(it.1)) || is_recorded(&message)
    } else {
        // Without Zablab's layout, only a form of its own can recognize a message.
        let report = if FREE_FORM.contains(&(file, format)) {
            read(level, &message)
        } else {
            explain(&[format!("{START}{level} {message}")])
        };
        report.summary.unrecognized.lines == 0 && report.summary.explained > 1
    };
    if is_understood { Vec::new() } else { vec![format!("{file}: {format}")] }
}

#[test]
fn every_line_is_understood_or_routine() {
    let mut files = Vec::new();
    for name in ["server", "common", "main.rs"] {
        source_files(Path::new(SOURCES).join(name), &mut files);
    }

    let mut sites = 0;
    let mut wrong = Vec::new();
    for path in files.iter().filter(|it| is_product(it)) {
        let source = fs::read_to_string(path).expect("a source file");
        let file = path.file_name().expect("a name").to_string_lossy();
        for (call, level) in [("info!(", "INFO"), ("warn!(", "WARN"), ("error!(", "ERROR")] {
            for format in format_strings(&source, call) {
                sites += 1;
                wrong.extend(misread(&file, level, &format));
            }
        }
    }
    assert!(sites > 100, "found only {sites} call sites");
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
