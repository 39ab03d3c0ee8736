//! Runs a script to find out what each line does, without failing on unmet expectations.

use super::ScriptRunner;
use crate::script::execution::failure::Failure;
use crate::script::execution::warnings::Warning;
use crate::script::syntax::ast::{Command, Script};
use crate::simulation::step::Step;

/// What a script did, up to its end or its first failing line.
#[derive(Debug, Default)]
pub(crate) struct ScriptOutcome {
    /// One entry for each line that was executed, parallel to [`Script::lines`].
    pub(crate) lines: Vec<LineOutcome>,
    /// The number of the line that failed, and the reason.
    pub(crate) failure: Option<(u32, Failure)>,
    /// All steps taken.
    pub(crate) steps: Vec<Step>,
    /// The lines that had no effect.
    pub(crate) warnings: Vec<Warning>,
}

/// What one line did.
#[derive(Debug)]
pub(crate) struct LineOutcome {
    /// The position after the line.
    pub(crate) end: usize,
    /// The simulated time that passed during the line, in microseconds.
    pub(crate) elapsed_us: u64,
    /// For an `expect` line that does not hold, the values of its function calls.
    pub(crate) unmet: Option<Vec<String>>,
}

/// Runs a script. After `steps_max` steps, it fails with [`Failure::TooLong`].
pub(crate) fn dry_run(script: &Script, steps_max: u64) -> ScriptOutcome {
    let mut outcome = ScriptOutcome::default();
    let mut runner = match ScriptRunner::for_script(script) {
        Ok(runner) => runner,
        Err(failure) => return ScriptOutcome { failure: Some(failure), ..outcome },
    };

    runner.steps_max = steps_max;
    for line in &script.lines {
        let before = runner.now();
        runner.warnings.begin_line(runner.timeline.world(), &runner.rules);
        if let Err(failure) = runner.apply_command(&line.command) {
            outcome.failure = Some((line.number, failure));
            break;
        }
        runner.warnings.end_line(line, runner.timeline.world(), &runner.rules);

        let context = runner.eval_context();
        let unmet = match &line.command {
            Command::Expect(check) if !context.holds(check) => Some(context.explain(check)),
            _ => None,
        };
        let end = runner.timeline.position();
        let elapsed_us = runner.now().0 - before.0;
        outcome.lines.push(LineOutcome { end, elapsed_us, unmet });
    }

    outcome.warnings =
        runner.warnings.take(!matches!(outcome.failure, Some((_, Failure::TooLong))));
    outcome.steps = runner.timeline.steps(runner.timeline.branch()).cloned().collect();
    outcome
}
