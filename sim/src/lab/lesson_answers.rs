//! Computes the answers to a lesson's questions and checks its tasks, on a copy of the run.

use zablab_core::sorted::SortedMap;

use super::interactive_run::InteractiveRun;
use crate::lab::messages::{Problem, TaskRange};
use crate::script::events::FlatEvent;
use crate::script::predicate::EvalContext;
use crate::script::{parse_predicate, parse_predict};
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;
use crate::simulation::timeline::BranchId;

/// Returns the correct answer to a `predict` line, starting from the current position.
pub(super) fn answer_question(run: &InteractiveRun, line: &str) -> Result<String, Problem> {
    let question = parse_predict(line)?;
    let reads_events = question.term.reads_events() || question.after.reads_events();
    Ok(run.script_runner(reads_events).answer(&question)?)
}

/// Evaluates a predicate, such as the goal of a task, at the current position.
pub(super) fn check_predicate(run: &InteractiveRun, text: &str) -> Result<bool, Problem> {
    let predicate = parse_predicate(text)?;
    Ok(run.script_runner(predicate.reads_events()).eval_context().holds(&predicate))
}

/// Returns, for each predicate, the positions up to `to` at which its value changes. A predicate
/// counts as false before the range.
pub(super) fn judge_task(
    run: &InteractiveRun,
    range: &TaskRange,
    branch: BranchId,
    to: usize,
) -> Result<Vec<Vec<u64>>, Problem> {
    let predicates = range.predicates.iter().map(|text| parse_predicate(text));
    let predicates: Vec<_> = predicates.collect::<Result<_, _>>()?;
    let clients = run.client_names().iter().map(|(id, name)| (name.clone(), *id)).collect();
    let mut rows: Vec<FlatEvent> = run.initial_events.iter().map(FlatEvent::new).collect();
    let mut marks = SortedMap::from([(range.task.clone(), usize::MAX)]);
    let mut changes = vec![Vec::new(); predicates.len()];
    let blocks_link = |index: u64| {
        let step = run.timeline.step_at(branch, index as usize);
        matches!(step.and_then(Step::fault), Some(Fault::Partition { .. }))
    };
    let mut position = 0;
    run.timeline.replay(branch, 0, to, |world, _, events| {
        rows.extend(events.iter().map(FlatEvent::new));
        if position == range.start {
            marks.insert(range.task.clone(), rows.len());
        }
        // A partition blocks one link per step, and is judged only once it is complete.
        let is_partial = position > 0 && blocks_link(position - 1) && blocks_link(position);
        if position >= range.from && !is_partial {
            let context = EvalContext { world, rows: &rows, marks: &marks, clients: &clients };
            for (predicate, changes) in predicates.iter().zip(&mut changes) {
                if context.holds(predicate) != (changes.len() % 2 == 1) {
                    changes.push(position);
                }
            }
        }
        position += 1;
    });
    Ok(changes)
}
