//! The report of a search, as text and as JSON. Creating it saves the files of the failures.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write};
use std::fs;
use std::io;
use std::path::Path;

use serde::Serialize;
use zablab_core::types::SessionId;

use super::cause::Kind;
use super::run::Run;
use super::search::{Findings, Group};
use super::trace::{self, Line};
use super::{
    CANNOT_EXPLORE, DEFAULT_OUTPUT, DEFAULT_SERVERS, DEFAULT_SESSION_TIMEOUT, ExploreArgs, count,
};
use crate::live::client_faults::rule::Rule;
use crate::live::client_faults::session::SessionName;
use crate::live::protocol::encode;

const VERSION: u32 = 1;
const FOUND_FAILURE: u8 = 1;
const FOUND_ONLY_UNHANDLED_ERRORS: u8 = 4;
/// The length from which a list of faults is shortened in the text.
const LISTED_MAX: usize = 5;
/// The length from which the name of a saved file is shortened.
const FILE_NAME_CHARS_MAX: usize = 50;

/// The report, whose fields are those of `--json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    v: u32,
    planned: usize,
    tried: usize,
    skipped_requests: usize,
    seconds: u64,
    failures: Vec<FailureReport>,
    unconfirmed: Vec<FailureReport>,
    not_reached: Vec<FaultNote>,
    /// Set if the command has failed without faults.
    without_faults: Option<WithoutFaults>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct FailureReport {
    kind: Kind,
    summary: String,
    message: String,
    fault: String,
    #[serde(skip)]
    is_confirmed: bool,
    failed: usize,
    runs: usize,
    other_faults: Vec<String>,
    sessions: BTreeMap<String, String>,
    trace: Vec<Line>,
    omitted_lines: usize,
    repeat: String,
    #[serde(flatten)]
    files: Files,
}

#[derive(Serialize)]
struct FaultNote {
    fault: String,
    reason: String,
}

#[derive(Serialize)]
struct WithoutFaults {
    failed: usize,
    runs: usize,
    message: String,
    #[serde(flatten)]
    files: Files,
}

#[derive(Serialize)]
struct Files {
    output: Option<String>,
    recording: Option<String>,
    /// Why a file is missing or incomplete.
    warning: Option<String>,
}

impl Report {
    /// Creates the report, and saves the output and the recording of each failure.
    pub fn new(args: &ExploreArgs, findings: &Findings) -> Report {
        let flaky = &findings.failures_without_faults;
        let is_flaky = |group: &Group| {
            flaky.iter().flat_map(|run| &run.cause).any(|cause| cause.is_like(&group.cause))
        };
        let mut names = BTreeSet::new();
        let mut described: Vec<(&Group, FailureReport)> = Vec::new();
        for (index, group) in findings.groups.iter().chain(&findings.unconfirmed).enumerate() {
            let is_confirmed = index < findings.groups.len();
            match described.iter_mut().find(|(other, _)| other.cause.is_like(&group.cause)) {
                Some((_, report)) => report.other_faults.push(group.rule.to_string()),
                // The fault is not what makes the command fail.
                None if is_flaky(group) => {}
                None => {
                    let report = describe(args, findings, group, is_confirmed, &mut names);
                    described.push((group, report));
                }
            }
        }
        let reports = described.into_iter().map(|(_, report)| report);
        let (failures, unconfirmed) = reports.partition(|report| report.is_confirmed);
        let note = |(rule, reason): &(Rule, String)| FaultNote {
            fault: rule.to_string(),
            reason: reason.clone(),
        };
        Report {
            v: VERSION,
            planned: findings.planned,
            tried: findings.tried,
            skipped_requests: findings.skipped_requests,
            seconds: findings.duration.as_secs(),
            failures,
            unconfirmed,
            not_reached: findings.not_reached.iter().map(note).collect(),
            without_faults: flaky.first().map(|run| WithoutFaults {
                failed: flaky.len(),
                runs: findings.runs_without_faults,
                message: run.cause.iter().map(|cause| cause.message.as_str()).collect(),
                files: Files::save(run, &args.output, "without-faults"),
            }),
        }
    }

    /// Returns the exit code that `--help` describes.
    pub fn exit_code(&self) -> u8 {
        if self.failures.iter().any(|failure| failure.kind != Kind::UnhandledError) {
            FOUND_FAILURE
        } else if self.without_faults.is_some() || self.not_reached.len() == self.tried {
            CANNOT_EXPLORE
        } else if self.failures.is_empty() {
            0
        } else {
            FOUND_ONLY_UNHANDLED_ERRORS
        }
    }

    /// Returns the report as one line of JSON.
    pub fn json(&self) -> String {
        encode(self)
    }

    /// Returns the report as text.
    pub fn text(&self) -> String {
        let mut text = Text::default();
        for failure in self.failures.iter().chain(&self.unconfirmed) {
            failure.write(&mut text);
        }
        let note = |FaultNote { fault, reason }: &FaultNote| format!("{fault} ({reason})");
        let heading = "NOT REACHED: these faults were not injected, as the requests vary";
        text.list("", heading, &self.not_reached.iter().map(note).collect::<Vec<_>>());
        if let Some(WithoutFaults { failed, runs, message, files }) = &self.without_faults {
            let label = if failed == runs { "FAILS WITHOUT FAULTS" } else { "FLAKY" };
            text.line("");
            text.line(format_args!(
                "{label}: {failed} of {} without faults failed.",
                count(*runs, "run")
            ));
            text.line(format_args!("  {message}"));
            if failed < runs {
                text.line("  If parallel runs share a file or a port, use --jobs 1.");
            }
            files.write(&mut text);
        }
        if self.planned > 0 {
            self.write_summary(&mut text);
        }
        text.0
    }

    fn write_summary(&self, text: &mut Text) {
        let unhandled = self.failures.iter().filter(|it| it.kind == Kind::UnhandledError).count();
        let found = match (self.failures.len() - unhandled, unhandled) {
            (0, 0) if self.unconfirmed.is_empty() => "no failure".into(),
            (0, 0) => "no confirmed failure".into(),
            (failures, 0) => count(failures, "failure"),
            (failures, _) => {
                format!(
                    "{} and {}",
                    count(failures, "failure"),
                    count(unhandled, "unhandled error")
                )
            }
        };
        let (tried, planned) = (self.tried, count(self.planned, "fault"));
        text.line("");
        text.line(format_args!(
            "Tried {tried} of {planned} in {} s, and found {found}.",
            self.seconds
        ));
        if self.not_reached.len() == self.tried {
            text.line("No fault was injected.");
        }
        if self.tried < self.planned {
            text.line("The search is incomplete: it was interrupted, or needs a larger --budget.");
        }
        if self.skipped_requests > 0 {
            let skipped = count(self.skipped_requests, "request");
            text.line(format_args!("The last {skipped} got no faults. Explore shorter tests."));
        }
        if self.failures.iter().chain(&self.unconfirmed).any(|it| it.files.recording.is_some()) {
            text.line(
                "To watch a recording, drop it onto the lab. `zablab up --temporary` serves one.",
            );
        }
    }
}

fn describe(
    args: &ExploreArgs,
    findings: &Findings,
    group: &Group,
    is_confirmed: bool,
    names: &mut BTreeSet<String>,
) -> FailureReport {
    let Group { rule, cause, run, .. } = group;
    let outcome = match cause.kind {
        Kind::Failure => "fails".into(),
        Kind::Hang => format!("still runs after {} s", findings.timeout.as_secs()),
        Kind::UnhandledError => "lets the client library's error propagate".into(),
    };
    let fault = rule.to_string();
    let words: Vec<&str> =
        fault.split(|c: char| !c.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let mut name: String = words.join("-").chars().take(FILE_NAME_CHARS_MAX).collect();
    while !names.insert(name.clone()) {
        name.push('+');
    }
    let (trace, omitted_lines) = trace::around_fault(run);
    let sessions = (0..).map(|index| SessionName(index).to_string()).zip(&run.sessions);
    let sessions =
        sessions.filter(|(name, _)| trace.iter().any(|it| it.session.as_ref() == Some(name)));
    FailureReport {
        kind: cause.kind,
        summary: format!("The command {outcome} if {}.", rule.describe()),
        message: cause.message.clone(),
        is_confirmed,
        failed: group.failed,
        runs: group.runs,
        other_faults: group.others.iter().map(ToString::to_string).collect(),
        sessions: sessions.map(|(name, id)| (name, SessionId(*id).to_string())).collect(),
        trace,
        omitted_lines,
        repeat: repeat_command(args, findings, group),
        files: Files::save(run, &args.output, &name),
        fault,
    }
}

/// Returns the shell command that runs the group's fault once.
fn repeat_command(args: &ExploreArgs, findings: &Findings, group: &Group) -> String {
    let mut words = vec!["zablab explore --only".to_owned(), quote(&group.rule.to_string())];
    if group.cause.kind == Kind::Hang {
        words.push(format!("--timeout {}s", findings.timeout.as_secs()));
    }
    if args.servers != DEFAULT_SERVERS {
        words.push(format!("--servers {}", args.servers));
    }
    let session_timeout = format!("{}s", args.session_timeout.as_secs());
    if session_timeout != DEFAULT_SESSION_TIMEOUT {
        words.push(format!("--session-timeout {session_timeout}"));
    }
    if args.output != Path::new(DEFAULT_OUTPUT) {
        words.push(format!("--output={}", quote(&args.output.to_string_lossy())));
    }
    words.push("--".into());
    words.extend(args.command.iter().map(|word| quote(&word.to_string_lossy())));
    words.join(" ")
}

fn quote(word: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,+@".contains(c);
    match !word.is_empty() && word.chars().all(is_plain) {
        true => word.to_owned(),
        false => format!("'{}'", word.replace('\'', r"'\''")),
    }
}

impl FailureReport {
    fn write(&self, text: &mut Text) {
        let label = match self.kind {
            _ if !self.is_confirmed => "NOT CONFIRMED",
            Kind::Failure => "FAILURE",
            Kind::Hang => "HANG",
            Kind::UnhandledError => "UNHANDLED ERROR",
        };
        text.line("");
        text.line(format_args!("{label}: {}", self.summary));
        if self.kind != Kind::Hang {
            text.line(format_args!("  {}", self.message));
        }
        if self.failed < self.runs {
            let (failed, runs) = (self.failed, self.runs);
            text.line(format_args!(
                "  Only {failed} of {runs} runs failed: a race in the client or its test, or a busy \
                 machine."
            ));
        }
        if self.kind == Kind::UnhandledError {
            text.line("  If this request only sets up or checks the test, exempt it (see --help).");
        }
        text.line("");
        text.line("        ms  Session  Request -> result");
        for Line { ms, session, text: event, result, count, is_fault } in &self.trace {
            let session = session.as_deref().unwrap_or(if *is_fault { "FAULT" } else { "" });
            let result = result.as_ref().map(|it| format!(" -> {it}")).unwrap_or_default();
            let count = if *count > 1 { format!(" ({count} times)") } else { String::new() };
            text.line(format_args!("  {ms:>8}  {session:<7}  {event}{result}{count}"));
        }
        if self.omitted_lines > 0 {
            text.line(format_args!("{:21}({})", "", count(self.omitted_lines, "more line")));
        }
        text.list("  ", "The same failure occurred with:", &self.other_faults);
        let sessions: Vec<_> =
            self.sessions.iter().map(|(name, id)| format!("{name} = {id}")).collect();
        text.line("");
        text.line(format_args!("  Sessions:  {}", sessions.join(", ")));
        // The command must stay valid even if an argument has several lines.
        let _ = writeln!(text.0, "  Repeat:    {}", self.repeat);
        self.files.write(text);
    }
}

impl Files {
    fn save(run: &Run, dir: &Path, name: &str) -> Files {
        let mut warning =
            run.recording_problem.as_ref().map(|why| format!("incomplete recording: {why}"));
        let mut copy = |source: &Path, extension| {
            let target = dir.join(format!("{name}.{extension}"));
            let copied = fs::create_dir_all(dir).and_then(|()| fs::copy(source, &target));
            let describe = |error: &io::Error| format!("cannot save {}: {error}", target.display());
            warning = warning.take().or(copied.as_ref().err().map(describe));
            copied.ok().map(|_| target.display().to_string())
        };
        let (output, recording) =
            (copy(&run.output_path(), "log"), copy(&run.recording_path(), "zrec"));
        Files { output, recording, warning }
    }

    fn write(&self, text: &mut Text) {
        if let Some(path) = &self.output {
            text.line(format_args!("  Output:    {path}"));
        }
        if let Some(path) = &self.recording {
            text.line(format_args!("  Recording: {path}"));
        }
        if let Some(warning) = &self.warning {
            text.line(format_args!("  Warning:   {warning}"));
        }
    }
}

/// Lines in which znode data and the command's output cannot control the terminal.
#[derive(Default)]
struct Text(String);

impl Text {
    fn line(&mut self, line: impl fmt::Display) {
        for c in line.to_string().chars() {
            match c.is_control() {
                true => self.0.extend(c.escape_default()),
                false => self.0.push(c),
            }
        }
        self.0.push('\n');
    }

    /// Writes the first items under a heading, unless there are none.
    fn list(&mut self, indent: &str, heading: &str, items: &[String]) {
        if items.is_empty() {
            return;
        }
        self.line("");
        self.line(format_args!("{indent}{heading}"));
        items.iter().take(LISTED_MAX).for_each(|item| self.line(format_args!("{indent}  {item}")));
        if items.len() > LISTED_MAX {
            self.line(format_args!("{indent}  and {} more (see --json)", items.len() - LISTED_MAX));
        }
    }
}
