//! Exports a run as a share link, a script or a JSON trace.

use zablab_core::types::MonoTime;

use super::interactive_run::InteractiveRun;
use super::run_error;
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::{Branch, RecordedRun};
use crate::formats::zlab::{BranchPosition, share_link};
use crate::frames::step_syntax;
use crate::lab::messages::Problem;
use crate::script::syntax::ast::Given;
use crate::script::{Action, print_preamble};
use crate::simulation::step::Step;
use crate::simulation::timeline::BranchId;
use crate::trace_json::lines;

/// Returns a share link with all branches and the cursor at the current position.
pub(super) fn share_link(run: &InteractiveRun) -> Result<String, Problem> {
    check_simulated(run)?;
    let file = all_branches(run)?;
    let times = file.timed_places().into_iter().map(|place| (place, time_at(run, place))).collect();
    Ok(share_link::to_link(&RecordedRun { times, ..file })?)
}

fn time_at(run: &InteractiveRun, place: BranchPosition) -> MonoTime {
    let branch = BranchId(place.branch);
    let info = run.step_info(branch, run.fork_position(branch) + place.position as usize);
    info.map_or(run.timeline.origin().now(), |info| info.at)
}

/// Fails for a run that began with a recording, whose initial state and steps have no text form.
pub(super) fn check_simulated(run: &InteractiveRun) -> Result<(), Problem> {
    match run.timeline.origin().is_recorded() {
        true => Err(run_error(
            "a recording of real servers has no link or script; save it as a .zrec file instead",
        )),
        false => Ok(()),
    }
}

/// Returns all branches, with the cursor at the current position. Recorded steps count as
/// scheduled.
pub(super) fn all_branches(run: &InteractiveRun) -> Result<RecordedRun, Problem> {
    let timeline = &run.timeline;
    let mut branches = Vec::new();
    for (number, branch) in timeline.branches().iter().enumerate() {
        let notes = run.step_infos[number].iter().map(|note| note.auto);
        let moves = steps_to_moves(run, branch.steps.iter().zip(notes))?;
        let from = branch.parent.map(|(of, at)| branch_position(run, of, at));
        branches.push(Branch { from, moves });
    }
    let cursor = branch_position(run, timeline.branch(), timeline.position());
    let length = timeline.len(BranchId::ROOT) as u64;
    let story = run.story.as_ref().and_then(|story| story.truncated(length));
    Ok(RecordedRun { story, names: run.names.clone(), ..recording(run, branches, cursor) })
}

/// Returns a recording of the whole current branch alone, with the cursor at the current position.
pub(super) fn current_branch(run: &InteractiveRun) -> Result<RecordedRun, Problem> {
    check_simulated(run)?;
    let branch = run.timeline.branch();
    let position = run.timeline.position() as u64;
    let moves = steps_to_moves(run, run.timeline.steps(branch).zip(run.scheduled_flags(branch)))?;
    Ok(recording(run, vec![Branch { from: None, moves }], BranchPosition { branch: 0, position }))
}

fn recording(run: &InteractiveRun, branches: Vec<Branch>, cursor: BranchPosition) -> RecordedRun {
    RecordedRun::new(given_lines(run), branches, cursor, run.hash().value())
}

/// Returns a script that reproduces the run up to the current position.
pub(super) fn export_script(run: &InteractiveRun) -> Result<String, Problem> {
    check_simulated(run)?;
    let timeline = &run.timeline;
    let branch = timeline.branch();
    let position = timeline.position();
    let steps = timeline.steps(branch).take(position);
    let moves = steps_to_moves(run, steps.zip(run.scheduled_flags(branch)))?;
    let mut text = print_preamble(&given_lines(run));
    for step in moves {
        text += &match step {
            Move::Auto(steps) => format!("step {steps}\n"),
            Move::Act(act) => format!("{act}\n"),
            Move::Step(exact) => {
                return Err(run_error(format!("cannot express \"{exact}\" as a script action")));
            }
        };
    }
    Ok(text)
}

/// Returns the trace up to the current position as JSON lines.
pub(super) fn trace_lines(run: &InteractiveRun) -> String {
    let trace_lines = run.events();
    trace_lines.iter().fold(String::new(), |text, event| text + &lines::encode(event) + "\n")
}

/// Returns the `given` lines, including one that names all clients in id order.
pub(super) fn given_lines(run: &InteractiveRun) -> Vec<Given> {
    let names: Vec<String> = run.client_names().into_values().collect();
    let mut lines = Vec::new();
    if !names.is_empty() {
        lines.push(Given::Clients(names));
    }
    lines.extend(run.given.iter().filter(|given| !matches!(given, Given::Clients(_))).cloned());
    lines
}

/// Converts steps to moves, one unit per step.
pub(super) fn steps_to_moves<'a>(
    run: &InteractiveRun,
    steps: impl Iterator<Item = (&'a Step, bool)>,
) -> Result<Vec<Move>, Problem> {
    let names = run.client_names();
    let mut moves = Vec::new();
    for (step, auto) in steps {
        if auto {
            match moves.last_mut() {
                Some(Move::Auto(steps)) => *steps += 1,
                Some(Move::Act(_) | Move::Step(_)) | None => moves.push(Move::Auto(1)),
            }
            continue;
        }
        let exact = step_syntax::to_exact_step(step).map(Move::Step);
        let step = exact.or_else(|| Action::from_step(step, &names).map(Move::from));
        moves
            .push(step.ok_or_else(|| run_error("cannot export the run: a step has no text form"))?);
    }
    Ok(moves)
}

/// Converts an absolute position to a position within the branch that owns that step.
fn branch_position(run: &InteractiveRun, branch: BranchId, position: usize) -> BranchPosition {
    let mut branch = branch;
    while position < run.fork_position(branch)
        && let Some((parent, _)) = run.timeline.branches()[branch.0].parent
    {
        branch = parent;
    }
    BranchPosition { branch: branch.0, position: (position - run.fork_position(branch)) as u64 }
}
