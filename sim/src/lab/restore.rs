//! Restores an interactive run from the content of a `.zlab` file.

use super::interactive_run::InteractiveRun;
use super::messages::{Payload, Problem, ProblemKind};
use super::{Output, run_error};
use crate::formats::zlab::BranchPosition;
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::RecordedRun;
use crate::runs::runner::{SchedulingState, ScriptScheduler};
use crate::script::syntax::ast::Script;
use crate::script::{InitialState, MessageRules, STEPS_MAX};
use crate::simulation::step::Step;
use crate::simulation::timeline::BranchId;
use crate::simulation::world::World;

/// The position at which a unit of a branch ends, in steps from the start of the run.
type UnitEnd = usize;

/// Replays a recording and opens it at its cursor. Any exercise that it defines is ignored.
pub(super) fn from_recording(
    file: &RecordedRun,
    whole: bool,
) -> Result<(InteractiveRun, Output), Problem> {
    let mut run = new_run(&Script::of_run(&file.given, file.actions()))?;
    let at = replay_branches(&mut run, file, Vec::new())?;
    let mut frames = vec![run.initial_frame()];
    if whole {
        frames.extend(run.frames(BranchId(file.cursor.branch), 0, at));
    } else if at > 0 {
        frames.push(run.current_frame());
    }
    let more = Payload::Value(run.hash().agrees_with(file.hash));
    Ok((run, Output { frames, more }))
}

/// Replays the branches of `file` that `ends` does not cover yet, moves to the cursor and returns
/// its position. For each branch, `ends` has its fork position and the end position of each unit.
pub(super) fn replay_branches(
    run: &mut InteractiveRun,
    file: &RecordedRun,
    mut ends: Vec<Vec<UnitEnd>>,
) -> Result<usize, Problem> {
    for branch in file.branches.iter().skip(ends.len()) {
        let from = branch.from.and_then(|from| absolute_position(&ends, from)).unwrap_or(0);
        if let Some(place) = branch.from {
            run.jump(BranchId(place.branch), from);
            run.fork();
        }
        // An action may take several steps, and the page simulates a little further.
        let units = branch.units().min(STEPS_MAX) as usize;
        run.reserve(units + units / 16);
        ends.push(replay_moves(run, from, &branch.moves)?);
    }
    run.names = file.names.clone();
    if let Some(story) = &file.story {
        let steps = |position| absolute_position(&ends, BranchPosition { branch: 0, position });
        run.story = Some(story.with_positions(|position| steps(position).unwrap_or(0) as u64));
    }
    let at = absolute_position(&ends, file.cursor).unwrap_or(0);
    run.jump(BranchId(file.cursor.branch), at);
    Ok(at)
}

/// Creates a run at position 0.
pub(super) fn new_run(script: &Script) -> Result<InteractiveRun, Problem> {
    let start = InitialState::new(script).map_err(|(line, error)| Problem {
        kind: ProblemKind::Syntax,
        message: error.to_string(),
        line: Some(line),
        column: None,
    })?;
    let picker = ScriptScheduler::new(start.chooser, start.given.seed);
    let mut world =
        World::new(start.given, start.bugs).map_err(|error| run_error(error.to_string()))?;
    let new_run = world.drain_events();
    let driver = SchedulingState { scheduler: picker, rules: MessageRules::default() };
    Ok(InteractiveRun::new(script.givens(), world, new_run, start.clients, driver))
}

/// Replays `moves` from the current position, where the branch forks. Returns that position
/// followed by the end position of each unit.
fn replay_moves(
    run: &mut InteractiveRun,
    from: UnitEnd,
    moves: &[Move],
) -> Result<Vec<UnitEnd>, Problem> {
    run.suspend_frames();
    let mut ends = vec![from];
    for step in moves {
        match step {
            Move::Auto(steps) => {
                for _ in 0..*steps {
                    run.take_scheduled_step()?;
                    ends.push(run.timeline.position());
                }
            }
            Move::Act(act) => {
                run.replay_action(act)?;
                ends.push(run.timeline.position());
            }
            Move::Step(exact) => {
                run.replay_step(&Step::from(*exact))?;
                ends.push(run.timeline.position());
            }
        }
    }
    Ok(ends)
}

/// Returns the absolute position of `place`, clamped to the end of its branch.
fn absolute_position(ends: &[Vec<UnitEnd>], place: BranchPosition) -> Option<UnitEnd> {
    let units = usize::try_from(place.position).unwrap_or(usize::MAX);
    let own = ends.get(place.branch)?;
    own.get(units).or(own.last()).copied()
}
