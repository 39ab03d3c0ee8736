//! Runs a script to its end although some of its lines fail.

use super::ScriptRunner;
use crate::formats::zlab::moves::Move;
use crate::runs::runner::CompletedRun;
use crate::script::execution::execute_action::execute_if_possible;
use crate::script::execution::failure::Failure;
use crate::script::syntax::ast::{Command, Line, Script};

/// The result of [`play_leniently`].
#[derive(Debug)]
pub struct LenientRun {
    /// A script that takes the same steps, and whose commands can all be executed.
    pub(crate) script: Script,
    /// The whole run.
    pub played: CompletedRun,
    /// The lines that failed. An invariant violation is listed once.
    pub failures: Vec<(u32, Failure)>,
}

/// Runs a script. A `run until` that times out has waited, and the script continues.
///
/// # Errors
/// Fails if the script is invalid on any protocol, or exceeds a limit.
pub fn play_leniently(script: &Script) -> Result<LenientRun, Failure> {
    let mut runner = ScriptRunner::for_script(script).map_err(|(_, failure)| failure)?;

    let mut lines = Vec::new();
    let mut failures = Vec::new();
    for Line { number, command, expected } in &script.lines {
        let position = runner.timeline.world().steps();
        let (command, failure) = match command {
            Command::Act(action) => {
                let action = action.clone();
                let executed = execute_if_possible(&mut runner, &action)?;
                runner.moves.extend(executed.clone().map(Move::from));
                let failure = match &executed {
                    Some(executed) if *executed == action => None,
                    Some(_) => Some(Failure::NoWrite),
                    None => Some(Failure::NoMessage),
                };
                (executed.map(Command::from), failure)
            }
            _ => match runner.run_line(*number, command, expected.as_ref()) {
                Ok(()) => (Some(command.clone()), None),
                Err(
                    limit @ (Failure::TooLong | Failure::TooManyEvents | Failure::TooManyBytes),
                ) => {
                    return Err(limit);
                }
                Err(failure) => {
                    let steps = runner.timeline.world().steps() - position;
                    (Some(completed_part(command, &failure, steps)), Some(failure))
                }
            },
        };
        lines.extend(command.map(|command| Line { number: *number, command, expected: None }));
        report(&mut failures, *number, failure);
    }

    let last = script.lines.last().map_or(1, |line| line.number);
    report(&mut failures, last, runner.check_end_state().err());
    Ok(LenientRun { script: Script { lines }, played: runner.finish(), failures })
}

/// Returns a command that does what a failed one did.
fn completed_part(command: &Command, failure: &Failure, steps: u64) -> Command {
    let is_incomplete = matches!(
        failure,
        Failure::NotReached { .. } | Failure::Events { .. } | Failure::Stuck { .. }
    );
    match command {
        Command::RunUntil { within_us, .. } | Command::RunUntilEvent { within_us, .. }
            if is_incomplete =>
        {
            Command::RunFor(*within_us)
        }
        Command::Step(count) if is_incomplete => Command::Step(steps.min((*count).into()) as u32),
        _ => command.clone(),
    }
}

fn report(failures: &mut Vec<(u32, Failure)>, line: u32, failure: Option<Failure>) {
    let is_violation = |failure: &Failure| matches!(failure, Failure::Broken(_));
    let is_new =
        |new: &Failure| !is_violation(new) || !failures.iter().any(|it| is_violation(&it.1));
    if let Some(failure) = failure.filter(is_new) {
        failures.push((line, failure));
    }
}
