//! Exercises: a run with a title, a question at its cursor, and an answer that the simulator
//! computes.
//!
//! A hidden future is not merely left out of the display. The run is cut off at the question and
//! cannot continue, so no view or export can reveal it. After the answer, the page opens
//! [`Exercise::solution`].

mod answer;

use zablab_core::types::MonoTime;

use super::interactive_run::InteractiveRun;
use super::messages::request::Request;
use super::messages::{AskedFact, Exercise, ExportFormat, Payload, Problem, StepSelection};
use super::{Output, export, restore, run_error};
use crate::formats::zlab::run::{Branch, RecordedRun};
use crate::formats::zlab::{BranchPosition, share_link};
use crate::runs::runner::{UncheckedRun, play_unchecked};
use crate::script::Version;
use crate::script::exercise::{ExerciseSetting, QUESTION_MARK, Query};
use crate::script::parsing::parse::parse_syntax;
use crate::script::syntax::ast::{Command, Given, Script};
use crate::simulation::timeline::BranchId;

/// After the recorded steps, the run continues for at least this long before it is judged.
const SETTLE_MIN_US: u64 = 60_000_000;
/// The longest session timeout is 20 ticks by default, and expiry can take two more.
const SESSION_TICKS: u64 = 22;
/// Bounds the continuation when a short tick makes heartbeats frequent.
const SETTLE_STEPS_MAX: u64 = 20_000;

/// Returns true if the `given` lines define an exercise.
pub(super) fn is_defined(given: &[Given]) -> bool {
    use ExerciseSetting::{Question, Title};
    given.iter().any(|given| matches!(given, Given::Exercise(Title(_) | Question(_))))
}

/// Returns the exercise that `settings` define at the current position. The run is unchanged.
pub(super) fn create(run: &InteractiveRun, settings: &[String]) -> Result<Payload, Problem> {
    let lines: String = settings.iter().map(|setting| format!("given {setting}\n")).collect();
    let script = parse_syntax(&format!("{}\n{lines}", Version::One.header()))?;

    let mut file = export::current_branch(run)?;
    file.given.retain(|given| !matches!(given, Given::Exercise(_)));
    for line in script.lines {
        match line.command {
            Command::Given(given @ Given::Exercise(_)) => file.given.push(given),
            command => return Err(run_error(format!("not an exercise setting: {command}"))),
        }
    }

    if !is_defined(&file.given) {
        return Err(run_error("an exercise needs a title or a question"));
    }
    Ok(open_recording(&file)?.1.more)
}

/// Opens a script's recording at its question: `mark question`, else the first `predict` line,
/// else after the actions that precede the first step.
pub(super) fn open_script(
    script: &Script,
    mut file: RecordedRun,
) -> Result<(InteractiveRun, Output), Problem> {
    let commands = || script.lines.iter().map(|line| &line.command);
    let mark = commands().position(|it| matches!(it, Command::Mark(name) if name == QUESTION_MARK));
    let prediction = commands().enumerate().find_map(|(index, command)| match command {
        Command::Predict(prediction) => Some((index, prediction)),
        _ => None,
    });
    let setup = commands().take_while(|it| matches!(it, Command::Given(_) | Command::Act(_)));
    let before = mark.or(prediction.map(|(index, _)| index)).unwrap_or_else(|| setup.count());

    if let Some((_, prediction)) = prediction {
        // A later `given answer` overrides this one.
        let query = Query::Prediction(Box::new(prediction.clone()));
        file.given.insert(0, Given::Exercise(ExerciseSetting::Answer(query)));
    }

    let mut prefix = script.clone();
    prefix.lines.truncate(before);
    let UncheckedRun { moves, failure, .. } = play_unchecked(&prefix);
    if let Some((_, failure)) = failure {
        return Err(failure.into());
    }
    file.cursor = BranchPosition { branch: 0, position: Branch { from: None, moves }.units() };

    let (run, mut output) = open_recording(&file)?;
    if let Payload::Exercise(_, same_trace) = &mut output.more {
        // A script has no recorded hash to differ from.
        *same_trace = true;
    }
    Ok((run, output))
}

/// Opens a recording that defines an exercise, at its cursor.
pub(super) fn open_recording(file: &RecordedRun) -> Result<(InteractiveRun, Output), Problem> {
    let (mut run, mut output) = restore::from_recording(file, false)?;
    let same_trace = output.more == Payload::Value(true);
    if file.branches.len() > 1 {
        (run, output) = restore::from_recording(&export::current_branch(&run)?, false)?;
    }
    let link = share_link::to_link(&export::current_branch(&run)?)?;
    let mut title = "";
    let mut question = "";
    let mut query = None;
    let mut hidden = true;
    for given in &file.given {
        match given {
            Given::Exercise(ExerciseSetting::Title(text)) => title = text,
            Given::Exercise(ExerciseSetting::Question(text)) => question = text,
            Given::Exercise(ExerciseSetting::Answer(asked)) => query = Some(asked),
            Given::Exercise(ExerciseSetting::HideFuture(on)) => hidden = *on,
            _ => {}
        }
    }
    // Links that the student shares from here on are ordinary runs.
    run.given.retain(|given| !matches!(given, Given::Exercise(_)));

    let main = BranchId(0);
    let position = run.timeline.position();
    let recorded = run.timeline.len(main);
    let outcome = match query {
        Some(query) => {
            settle(&mut run)?;
            answer::evaluate(&run, position, query)?
        }
        None => answer::Outcome::default(),
    };
    run.seek(main, outcome.reasons.iter().fold(recorded, |end, at| end.max(*at)), true)?;
    let solution = export::share_link(&run)?;
    run.seek(main, position, hidden)?;
    let exercise = Exercise {
        title: title.to_owned(),
        question: question.to_owned(),
        query: query.map(Query::to_string).unwrap_or_default(),
        asked: query.map_or(AskedFact::Open, AskedFact::from),
        hidden,
        position: position as u64,
        choices: outcome.choices,
        answer: outcome.answer,
        reasons: outcome.reasons.iter().map(|at| *at as u64).collect(),
        link,
        solution,
    };
    output.more = Payload::Exercise(Box::new(exercise), same_trace);
    Ok((run, output))
}

/// Continues the run until pending timeouts, elections and session expirations have passed.
fn settle(run: &mut InteractiveRun) -> Result<(), Problem> {
    let main = BranchId(0);
    run.jump(main, run.timeline.len(main));
    run.suspend_frames();

    let timing = &run.timeline.world().config().timing;
    let ticks = 2 * u64::from(timing.init_limit) + u64::from(timing.sync_limit) + SESSION_TICKS;
    let us = ticks.saturating_mul(u64::from(timing.tick_time_ms) * 1000).max(SETTLE_MIN_US);
    let until = MonoTime(run.timeline.world().now().0.saturating_add(us));
    run.advance(until, SETTLE_STEPS_MAX)?;
    Ok(())
}

/// Answers the requests that would reveal a hidden future, and returns `None` for all others.
pub(super) fn intercept(link: &str, request: &Request) -> Option<Result<Output, Problem>> {
    match request {
        Request::Advance { .. } | Request::Step(StepSelection::Count(0)) => {
            Some(Ok(Output::without_frames(Payload::Nothing)))
        }
        // A reload, or a forwarded link, must open the exercise again.
        Request::Export { r#as: ExportFormat::Zlab } => {
            Some(Ok(Output::without_frames(Payload::Data(link.to_owned()))))
        }
        Request::Step(_) | Request::Act { .. } | Request::Predict { .. } => {
            Some(Err(run_error("the run continues after the exercise is answered")))
        }
        _ => None,
    }
}
