//! The report of a search, whose fields are those of `--json`. Creating it saves the files of the
//! failures.

mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::time::Duration;

use serde::Serialize;
use zablab_cli::format_duration;
use zablab_core::types::SessionId;

use super::cause::{Cause, Kind};
use super::ephemerals::{Ephemeral, ephemerals};
use super::evidence::{Group, Rate};
use super::queue::Coverage;
use super::run::Run;
use super::runner::Timing;
use super::scenario::Scenario;
use super::search::Findings;
use super::{
    CANNOT_EXPLORE, DEFAULT_OUTPUT, DEFAULT_SERVERS, DEFAULT_SESSION_TIMEOUT, ExploreArgs,
    SERVERS_FOR_FAILOVER,
};
use crate::common::shell_words::quote;
use crate::ensemble::live::client_faults::log::Race;
use crate::ensemble::live::client_faults::trace::{self, Line};
use crate::server::attach::protocol::encode;
use crate::server::attach::session::SessionName;

const VERSION: u32 = 1;
const FOUND_FAILURE: u8 = 1;
const FOUND_ONLY_UNHANDLED_ERRORS: u8 = 4;
const INCOMPLETE: u8 = 5;
/// The length from which the name of a saved file is shortened.
const FILE_NAME_CHARS_MAX: usize = 50;

/// The report.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    v: u32,
    planned: usize,
    tried: usize,
    coverage: Coverage,
    not_covered: Vec<&'static str>,
    skipped_requests: usize,
    seconds: u64,
    failures: Vec<FailureReport>,
    unconfirmed: Vec<FailureReport>,
    not_reached: Vec<FaultNote>,
    /// Set if the command has failed without faults.
    without_faults: Option<WithoutFaults>,
    #[serde(skip)]
    is_search: bool,
    #[serde(skip)]
    must_be_complete: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct FailureReport {
    kind: Kind,
    summary: String,
    fault: String,
    #[serde(skip)]
    is_confirmed: bool,
    #[serde(skip)]
    has_hit_exempt: bool,
    #[serde(flatten)]
    rate: Rate,
    without_faults: Rate,
    other_faults: Vec<String>,
    #[serde(flatten)]
    details: Details,
}

#[derive(Serialize)]
struct FaultNote {
    fault: String,
    reason: String,
}

#[derive(Serialize)]
struct WithoutFaults {
    #[serde(flatten)]
    rate: Rate,
    #[serde(flatten)]
    details: Details,
    /// A run for each further cause.
    others: Vec<Details>,
}

/// One failed run.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Details {
    message: String,
    location: Option<String>,
    notes: Vec<String>,
    race: Option<Race>,
    sessions: BTreeMap<String, String>,
    trace: Vec<Line>,
    omitted_lines: usize,
    ephemerals: Vec<Ephemeral>,
    repeat: String,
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
        let mut builder = Builder { args, findings, file_names: BTreeSet::new() };
        let groups = findings.evidence.groups();
        let reports = groups.iter().map(|group| builder.failure(group));
        let (failures, unconfirmed) = reports.partition(|report| report.is_confirmed);
        let note = |(scenario, reason): &(Scenario, String)| FaultNote {
            fault: scenario.to_string(),
            reason: reason.clone(),
        };

        let is_search = args.scenario().is_plain();
        let mut not_covered = Vec::new();
        if is_search && args.depth == 1 {
            not_covered.push("two faults in a run, and faults in a reconnection (--depth 2)");
        }
        if is_search && args.servers < SERVERS_FOR_FAILOVER {
            not_covered.push("leader crashes and stale reads (--servers 3)");
        }

        let coverage = findings.queue.coverage.clone();
        let total = coverage.total();
        Report {
            v: VERSION,
            planned: total.planned,
            tried: total.tried,
            coverage,
            not_covered,
            skipped_requests: findings.skipped_requests,
            seconds: findings.duration.as_secs(),
            failures,
            unconfirmed,
            not_reached: findings.not_reached.iter().map(note).collect(),
            without_faults: builder.without_faults(),
            is_search,
            must_be_complete: !args.allow_incomplete,
        }
    }

    /// Returns the exit code that `--help` describes. It is 0 only if no run has failed.
    pub fn exit_code(&self) -> u8 {
        let is_serious = |failure: &FailureReport| failure.kind != Kind::UnhandledError;
        let is_unexplained =
            self.without_faults.is_some() || self.unconfirmed.iter().any(is_serious);
        let is_incomplete = self.tried < self.planned || self.skipped_requests > 0;
        if self.failures.iter().any(is_serious) {
            FOUND_FAILURE
        } else if is_unexplained || self.not_reached.len() == self.tried {
            CANNOT_EXPLORE
        } else if is_incomplete && self.must_be_complete {
            INCOMPLETE
        } else if self.failures.is_empty() && self.unconfirmed.is_empty() {
            0
        } else {
            FOUND_ONLY_UNHANDLED_ERRORS
        }
    }

    /// Returns the report as one line of JSON.
    pub fn json(&self) -> String {
        encode(self)
    }
}

struct Builder<'a> {
    args: &'a ExploreArgs,
    findings: &'a Findings,
    file_names: BTreeSet<String>,
}

impl Builder<'_> {
    fn failure(&mut self, group: &Group<'_, Run>) -> FailureReport {
        let Group { scenario, cause, run, .. } = *group;
        let outcome = match cause.kind {
            Kind::Failure | Kind::Inconclusive => "fails".into(),
            Kind::Hang => format!("still runs after {} s", self.time_limit(run).as_secs_f64()),
            Kind::UnhandledError => "lets the client library's error propagate".into(),
        };

        let fault = scenario.to_string();
        let mut listed = BTreeSet::from([fault.clone()]);
        let others = group.others.iter().map(ToString::to_string);
        FailureReport {
            kind: if group.is_inconclusive { Kind::Inconclusive } else { cause.kind },
            summary: format!("The command {outcome} if {}.", scenario.describe()),
            is_confirmed: group.is_confirmed,
            has_hit_exempt: run.has_hit_exempt,
            rate: group.rate,
            without_faults: group.without_faults,
            other_faults: others.filter(|other| listed.insert(other.clone())).collect(),
            details: self.details(scenario, cause, run, &fault),
            fault,
        }
    }

    fn without_faults(&mut self) -> Option<WithoutFaults> {
        let (rate, examples) = self.findings.evidence.without_faults();
        let mut all = examples.into_iter().map(|(cause, run)| {
            self.details(&Scenario::in_order(run.history.order()), cause, run, "without faults")
        });
        Some(WithoutFaults { rate, details: all.next()?, others: all.collect() })
    }

    fn details(&mut self, scenario: &Scenario, cause: &Cause, run: &Run, title: &str) -> Details {
        let words: Vec<&str> =
            title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
        let mut name: String = words.join("-").chars().take(FILE_NAME_CHARS_MAX).collect();
        while !self.file_names.insert(name.clone()) {
            name.push('+');
        }

        let (trace, omitted_lines) = trace::excerpt(&run.log.entries, &run.sessions);
        let sessions = (0..).map(|index| SessionName(index).to_string()).zip(&run.sessions);
        let sessions =
            sessions.filter(|(name, _)| trace.iter().any(|it| it.session.as_ref() == Some(name)));
        let time_limit = if run.has_timed_out { Some(self.time_limit(run)) } else { None };
        Details {
            message: cause.message.clone(),
            location: cause.location.clone(),
            notes: cause.notes.clone(),
            race: trace::race(&run.log.entries),
            sessions: sessions.map(|(name, id)| (name, SessionId(*id).to_string())).collect(),
            trace,
            omitted_lines,
            ephemerals: ephemerals(run),
            repeat: self.repeat_command(scenario, time_limit),
            files: Files::save(run, &self.args.output, &name),
        }
    }

    /// Returns the time after which a run counted as hanging.
    fn time_limit(&self, run: &Run) -> Duration {
        let Timing { timeout, is_provisional, .. } = self.findings.timing;
        match timeout {
            Some(limit) if !is_provisional && limit <= run.duration => limit,
            // Only a budget below a second ends a run this early.
            _ if run.duration.as_secs() == 0 => self.args.budget.min(run.duration),
            _ => Duration::from_secs(run.duration.as_secs()),
        }
    }

    /// Returns the shell command that runs a scenario once.
    fn repeat_command(&self, scenario: &Scenario, time_limit: Option<Duration>) -> String {
        let args = self.args;
        let mut words = vec!["zablab explore".to_owned()];
        words.extend(scenario.rules.iter().map(|it| format!("--only {}", quote(&it.to_string()))));
        words.extend(scenario.order.iter().map(|it| format!("--order {}", quote(&it.to_string()))));
        if scenario.removes_containers {
            words.push("--remove-containers".into());
        }
        words.extend(time_limit.map(|limit| format!("--timeout {}", format_duration(limit))));

        if scenario.schedule().is_some() || scenario.lagging_session().is_some() {
            let idle_time = self.findings.timing.idle_time;
            words.extend(idle_time.map(|time| format!("--idle-time {}", format_duration(time))));
        }
        if !args.exempt.is_empty() {
            let names: Vec<String> = args.exempt.iter().map(ToString::to_string).collect();
            words.push(format!("--exempt {}", names.join(",")));
        }
        if args.servers != DEFAULT_SERVERS {
            words.push(format!("--servers {}", args.servers));
        }
        let session_timeout = format_duration(args.session_timeout);
        if session_timeout != DEFAULT_SESSION_TIMEOUT {
            words.push(format!("--session-timeout {session_timeout}"));
        }
        if args.output != Path::new(DEFAULT_OUTPUT) {
            words.push(format!("--output={}", quote(&args.output.to_string_lossy())));
        }
        words.extend(args.connect.env.iter().map(|it| format!("--env {}", quote(&it.to_string()))));
        words.extend(args.connect.client_port.map(|port| format!("--client-port {port}")));

        words.push("--".into());
        words.extend(args.command.iter().map(|word| quote(&word.to_string_lossy())));
        words.join(" ")
    }
}

impl Files {
    fn save(run: &Run, dir: &Path, name: &str) -> Files {
        let mut warning =
            run.recording_problem.as_ref().map(|why| format!("incomplete recording: {why}"));
        let mut copy = |source: &Path, extension| {
            let target = dir.join(format!("{name}.{extension}"));
            match fs::create_dir_all(dir).and_then(|()| fs::copy(source, &target)) {
                Ok(_) => Some(target.display().to_string()),
                Err(error) => {
                    warning.get_or_insert(format!("cannot save {}: {error}", target.display()));
                    None
                }
            }
        };

        let output = copy(&run.output_path(), "log");
        let recording = copy(&run.recording_path(), "zrec");
        Files { output, recording, warning }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incomplete_search_fails_unless_that_is_allowed() {
        for (tried, skipped_requests, must_be_complete, code) in
            [(1, 0, false, 0), (1, 0, true, 5), (2, 1, true, 5), (2, 0, true, 0)]
        {
            let report = Report {
                planned: 2,
                tried,
                skipped_requests,
                must_be_complete,
                ..Report::default()
            };
            assert_eq!(report.exit_code(), code);
        }
    }
}
