//! Finds the errors in a script, and the lines that probably do not do what their author meant.

use zablab_core::config::Revision;
use zablab_core::text::pasted::{is_invisible, split_lines, strip_markup};

use super::messages::{Change, Diagnostic, Issue, IssueCode, Setup, SetupKind};
use crate::runs::runner::{LineOutcome, dry_run};
use crate::script::completion::example;
use crate::script::execution::warnings::{NoEffect, Remark};
use crate::script::parsing::error::{Expected, Found, SyntaxError};
use crate::script::parsing::parse::{parse_recovering, split_comment};
use crate::script::suggest::{lookalikes_in_paths, suggest};
use crate::script::syntax::args::Duration;
use crate::script::syntax::ast::{Command, Given, Line, Script};
use crate::script::vocabulary::ValueType;
use crate::script::{
    Action, Failure, InitialStateError, LINE_LEN_MAX, LINES_MAX, SCRIPT_LEN_MAX, SERVERS_MAX,
};
use crate::simulation::io::InitialDiskError;

/// The most diagnostics in one response.
const DIAGNOSTICS_MAX: usize = 30;
/// The most steps that a check simulates, so that it keeps up with typing. Later lines are checked
/// only for syntax errors.
const CHECKED_STEPS_MAX: u64 = 10_000;
/// `run for` gets a warning if an action follows it this much earlier than its duration suggests.
const SHORTFALL_US: u64 = 100_000;

/// Returns the syntax errors of a script, and the problems that running it reveals before them.
pub(super) fn check(text: &str, setup: &Setup) -> Vec<Diagnostic> {
    if let Err(issue) = check_size(text) {
        return vec![diagnostic(1, issue, true)];
    }

    let (mut script, errors) = parse_recovering(text);
    let lines = split_lines(text);
    let source = |number: u32| source_line(&lines, number);

    // Each command of a pasted zkCli session, and each line of its output, would be an error.
    if let Some(error) = errors.iter().find(|error| strip_markup(source(error.line)).has_prompt) {
        return vec![diagnostic(error.line, IssueCode::ZkcliSession.with(&[]), true)];
    }

    let syntax_errors =
        errors.iter().take(DIAGNOSTICS_MAX).map(|error| syntax_error(error, source(error.line)));
    if let Some(first) = errors.first() {
        script.lines.retain(|line| line.number < first.line);
        // The initial state may be incomplete.
        if script.lines.iter().all(|line| matches!(line.command, Command::Given(_))) {
            return syntax_errors.collect();
        }
    }

    // The line that seems to be missing may be one that does not parse.
    let is_whole = errors.is_empty();
    let mut all = if is_whole { missing_lines(&script, setup) } else { Vec::new() };
    all.extend(script.lines.iter().filter_map(proposal_without_value));
    all.extend(check_run(&script, is_whole, setup, &lines));
    for (line, c) in lookalikes_in_paths(text).into_iter().take(DIAGNOSTICS_MAX) {
        let issue = IssueCode::PathCharacter.with(&[("character", &c)]);
        all.push(diagnostic(line, issue, false));
    }
    all.extend(syntax_errors);
    all
}

fn source_line<'a>(lines: &[&'a str], number: u32) -> &'a str {
    lines.get(number as usize - 1).copied().unwrap_or_default()
}

/// The form writes such a line while only the number of a proposal has been entered.
fn proposal_without_value(line: &Line) -> Option<Diagnostic> {
    let Command::Given(Given::Accepted(_, proposal)) = &line.command else { return None };
    if !proposal.value.is_empty() {
        return None;
    }
    let issue = IssueCode::AcceptedWithoutValue.with(&[]);
    Some(diagnostic(line.number, issue, true))
}

/// Warns if a script starts no server, or does not name its revision.
fn missing_lines(script: &Script, setup: &Setup) -> Vec<Diagnostic> {
    let mut warnings = Vec::new();

    let starts = |line: &Line| matches!(line.command.action(), Some(Action::Start(_)));
    let is_running = setup.kind == SetupKind::Paxos || setup.established;
    if !is_running && !script.lines.iter().any(starts) {
        warnings.push(diagnostic(1, IssueCode::NothingStarts.with(&[]), false));
    }

    if script.revision().is_none() {
        let latest = Revision::LATEST.number();
        let issue = IssueCode::NoRevision.with(&[("latest", &latest)]);
        warnings.push(diagnostic(1, issue, false));
    }
    warnings
}

/// Runs a script, and returns its warnings and the error that stops it. Unless `is_whole`, the
/// script is the part before a syntax error.
fn check_run(script: &Script, is_whole: bool, setup: &Setup, lines: &[&str]) -> Vec<Diagnostic> {
    let outcome = dry_run(script, CHECKED_STEPS_MAX);

    let warnings =
        script.lines.iter().zip(&outcome.lines).enumerate().filter_map(|(index, (line, did))| {
            warning(line, did, script.lines.get(index + 1), source_line(lines, line.number))
        });
    let mut all: Vec<Diagnostic> = warnings.take(DIAGNOSTICS_MAX).collect();

    for warning in outcome.warnings.iter().take(DIAGNOSTICS_MAX) {
        let issue = match warning.reason {
            Remark::BrokenRule(rule) => {
                let (name, args) = rule.message();
                Issue { variant: Some(name.to_owned()), ..IssueCode::Rule.with(&args) }
            }
            // A rule for messages may match in the lines after a syntax error.
            Remark::NoEffect(NoEffect::NoMatch) if !is_whole => continue,
            Remark::NoEffect(_) if all.iter().any(|other| other.line == warning.line) => continue,
            Remark::NoEffect(reason) => {
                Issue { variant: Some(format!("{reason:?}")), ..IssueCode::NoEffect.with(&[]) }
            }
        };
        all.push(diagnostic(warning.line, issue, false));
    }

    match outcome.failure {
        None | Some((_, Failure::TooLong)) => {}
        Some((line, failure)) => {
            all.push(run_error(line, &failure, script, setup, source_line(lines, line)));
        }
    }
    all
}

/// Fails if a script or a `zoo.cfg` is too large to process.
pub(super) fn check_size(text: &str) -> Result<(), Issue> {
    match text.len() {
        0..=SCRIPT_LEN_MAX => Ok(()),
        len => Err(IssueCode::TooLarge.with(&[("found", &len), ("max", &SCRIPT_LEN_MAX)])),
    }
}

pub(super) fn diagnostic(line: u32, issue: Issue, is_error: bool) -> Diagnostic {
    Diagnostic { line, column: 1, is_error, issue, example: None, fix: None }
}

fn syntax_error(error: &SyntaxError, source: &str) -> Diagnostic {
    let line = error.line;
    let issue = describe_syntax_error(error);
    let (fix, example) = match issue.code {
        IssueCode::GivenOrder => (Some(Change::MoveUp { line }), None),
        IssueCode::Empty
        | IssueCode::TooManyLines
        | IssueCode::LineTooLong
        | IssueCode::Version => (None, None),
        _ => match suggest(source) {
            Some(text) => (Some(Change::Line { line, text }), None),
            None => (None, example(source)),
        },
    };
    Diagnostic { column: error.column, example, fix, ..diagnostic(line, issue, true) }
}

/// Chooses the editor's message for a syntax error.
pub(super) fn describe_syntax_error(error: &SyntaxError) -> Issue {
    let found = match &error.found {
        Found::Text(text) => text.clone(),
        Found::String => "\"…\"".to_owned(),
        other => other.to_string(),
    };
    let is_word = found.starts_with(|c: char| c.is_ascii_alphabetic());
    let at = |code: IssueCode| code.with(&[("found", &found)]);

    match (&*error.expected, &error.found) {
        (_, Found::EmptyScript) => IssueCode::Empty.with(&[]),
        (_, Found::Character(c)) => describe_character(*c),
        (Expected::FewerLines, _) => {
            IssueCode::TooManyLines.with(&[("found", &found), ("max", &LINES_MAX)])
        }
        (Expected::ShorterLine, _) => IssueCode::LineTooLong.with(&[("max", &LINE_LEN_MAX)]),
        (Expected::Header, _) => at(IssueCode::Version),
        (Expected::GivenFirst, _) => IssueCode::GivenOrder.with(&[]),
        (Expected::LongerTick, _) => IssueCode::ZeroTick.with(&[]),
        (Expected::Number { min, max, .. }, _) => {
            IssueCode::ExpectedNumber.with(&[("min", min), ("max", max)])
        }
        (Expected::Duration | Expected::PositiveDuration, _) => {
            IssueCode::ExpectedDuration.with(&[])
        }
        (Expected::Size, _) => IssueCode::ExpectedSize.with(&[]),
        (Expected::Speed, _) => IssueCode::ExpectedSpeed.with(&[]),
        (Expected::BitsOrBytes { bytes, bits }, _) => {
            IssueCode::BitsOrBytes.with(&[("bytes", bytes), ("bits", bits)])
        }
        (Expected::Zxid | Expected::Value(ValueType::Zxid), _) => IssueCode::ExpectedZxid.with(&[]),
        (Expected::String | Expected::Value(ValueType::Str), _) => {
            IssueCode::ExpectedString.with(&[])
        }
        (Expected::ClosingQuote, _) => IssueCode::UnclosedString.with(&[]),
        (Expected::Path, _) => IssueCode::ExpectedPath.with(&[]),
        (Expected::EndOfLine, _) => at(IssueCode::ExpectedEnd),
        (Expected::Literal(literal), _) => IssueCode::ExpectedWord.with(&[("expected", literal)]),
        (_, Found::EndOfLine) => IssueCode::Incomplete.with(&[]),
        (expected, _) if is_word && is_known_name(expected) => at(IssueCode::UnknownWord),
        (expected, found) => {
            IssueCode::Syntax.because(&format!("expected {expected}, found {found}"))
        }
    }
}

/// Returns whether the parser expected a name from a list, rather than a value.
fn is_known_name(expected: &Expected) -> bool {
    matches!(
        expected,
        Expected::OneOf { .. }
            | Expected::Keyword { .. }
            | Expected::Listed { .. }
            | Expected::FunctionName
            | Expected::Value(ValueType::Word(_))
    )
}

/// Chooses the message for a character that is part of no token.
fn describe_character(c: char) -> Issue {
    if c.is_ascii_graphic() {
        return IssueCode::UnknownCharacter.with(&[("found", &c)]);
    }
    let code = if is_invisible(c) { IssueCode::SplitWord } else { IssueCode::ForeignCharacter };
    code.with(&[("found", &c), ("character", &c)])
}

fn warning(
    line: &Line,
    did: &LineOutcome,
    next: Option<&Line>,
    source: &str,
) -> Option<Diagnostic> {
    let is_before_action = next.is_some_and(|next| matches!(next.command, Command::Act(_)));
    let (code, us) = match (&line.command, &did.unmet) {
        (_, Some(values)) => {
            let issue = IssueCode::UnmetExpectation.with(&[("values", &values.join("; "))]);
            return Some(diagnostic(line.number, issue, false));
        }
        _ if let Some(Action::Wait(by)) = line.command.action()
            && did.elapsed_us < by.0 =>
        {
            (IssueCode::ShortWait, by.0)
        }
        (Command::RunFor(us), _) if is_before_action && did.elapsed_us + SHORTFALL_US <= *us => {
            (IssueCode::ShortRun, *us)
        }
        _ => return None,
    };

    let issue = code.with(&[("ms", &format_ms(did.elapsed_us)), ("wanted", &Duration(us))]);
    let text = format!("{} {}", Command::Advance(us), split_comment(source).1);
    let fix = Change::Line { line: line.number, text: text.trim_end().to_owned() };
    Some(Diagnostic { fix: Some(fix), ..diagnostic(line.number, issue, false) })
}

fn run_error(
    line: u32,
    failure: &Failure,
    script: &Script,
    setup: &Setup,
    source: &str,
) -> Diagnostic {
    let missing_server = match failure {
        Failure::Start(InitialStateError::NoServer { server }) | Failure::NoServer(server) => {
            Some(*server)
        }
        _ => None,
    };
    if let Some(server) = missing_server
        && let Ok(sid) = u32::try_from(server.0)
    {
        let can_add = setup.kind == SetupKind::Ensemble && (1..=SERVERS_MAX).contains(&sid);
        let at = split_comment(source).0.rfind(&sid.to_string()).unwrap_or(0);
        return Diagnostic {
            column: source[..at].chars().count() as u32 + 1,
            fix: if can_add { Some(Change::Servers { count: sid }) } else { None },
            ..diagnostic(line, IssueCode::NoServer.with(&[("sid", &sid)]), true)
        };
    }

    let issue = match failure {
        Failure::Disk(InitialDiskError::NotEstablished) => {
            let is_cause =
                |line: &&Line| matches!(line.command, Command::Given(Given::Established(_)));
            let line = script.lines.iter().find(is_cause).map_or(line, |line| line.number);
            let error = diagnostic(line, IssueCode::NotEstablished.with(&[]), true);
            return Diagnostic { fix: Some(Change::Established { on: false }), ..error };
        }
        Failure::Start(InitialStateError::SessionTimeouts { min_ms, max_ms }) => {
            IssueCode::SessionTimeouts.with(&[("min", min_ms), ("max", max_ms)])
        }
        Failure::Start(InitialStateError::NoSite { name }) => {
            IssueCode::NoSite.with(&[("name", name)])
        }
        Failure::NoSite(site) => IssueCode::NoSite.with(&[("name", &site.0)]),
        Failure::Start(InitialStateError::NoBug { name }) => {
            IssueCode::NoBug.with(&[("name", name)])
        }
        Failure::Start(_) | Failure::Disk(_) => IssueCode::InitialState.because(failure),
        Failure::NotReached { values } | Failure::Stuck { values } if !values.is_empty() => {
            IssueCode::Timeout.with(&[("values", &values.join("; "))])
        }
        Failure::NoMessage => IssueCode::NoMessage.with(&[]),
        _ => IssueCode::CannotRun.because(failure),
    };
    diagnostic(line, issue, true)
}

/// Formats microseconds as milliseconds, without trailing zeros.
pub(super) fn format_ms(us: u64) -> String {
    let text = format!("{}.{:03}", us / 1000, us % 1000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
