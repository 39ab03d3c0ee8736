//! Records a script's run in the `.zlab` format, and replays recorded runs.
//!
//! See [`crate::formats::zlab`] for the file encoding.

use super::rerun::player::{Player, Visit, walk};
use super::runner::{CompletedRun, ScriptRunner};
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::{Branch, RecordedRun};
use crate::runs::rerun;
use crate::script::execution::execute_action::execute_action;
use crate::script::execution::failure::Failure;
use crate::script::syntax::ast::Script;
use crate::simulation::step::Step;
use crate::trace_json::TraceHash;

/// The result of replaying a recorded run.
#[derive(Clone, Debug)]
pub struct Replay {
    /// The run up to the cursor.
    pub played: CompletedRun,
    /// Whether the replayed trace matches the recorded hash.
    pub same: bool,
}

/// Records a finished script as a single branch with the cursor at its end.
pub fn record(script: &Script, played: &CompletedRun) -> RecordedRun {
    RecordedRun::of_moves(script.givens(), played.moves.clone(), hash(played).value())
}

/// Replays a recorded run up to its cursor. Steps that are not enabled are skipped. A run that
/// depends on behavior that has changed is [rerun](crate::runs::rerun), and is then not the `same`.
///
/// # Errors
/// Fails if the initial state is invalid or an action cannot be executed.
pub fn open(run: &RecordedRun) -> Result<Replay, Failure> {
    let stored = replay(run);
    let is_same = stored.as_ref().is_ok_and(|stored| stored.same);
    if is_same && !rerun::may_convert_despite_hash(run) {
        return stored;
    }

    match rerun::convert_run(run) {
        Some(converted) => Ok(Replay { same: false, ..replay(&converted)? }),
        None => stored,
    }
}

fn replay(run: &RecordedRun) -> Result<Replay, Failure> {
    let moves = moves_to_cursor(run);
    let script = Script::of_run(&run.given, moves.iter().filter_map(Move::action));

    let mut runner = ScriptRunner::for_script(&script).map_err(|(_, failure)| failure)?;
    for step in &moves {
        match step {
            Move::Auto(steps) => (0..*steps).try_for_each(|_| runner.take_scheduled_step())?,
            Move::Act(action) => execute_action(&mut runner, action)?,
            Move::Step(exact) => runner.apply(&Step::from(*exact)),
        }
    }

    let mut played = runner.finish();
    played.moves = moves;
    let same = hash(&played).agrees_with(run.hash);
    Ok(Replay { played, same })
}

fn hash(played: &CompletedRun) -> TraceHash {
    TraceHash::new(played.timeline.origin().revision()).with_events(&played.events)
}

/// Returns the moves that lead from the initial state to the cursor.
pub(crate) fn moves_to_cursor(run: &RecordedRun) -> Vec<Move> {
    let mut pieces = Vec::new();
    let mut place = Some(run.cursor);
    while let Some((at, branch)) = place.and_then(|at| Some((at, run.branches.get(at.branch)?))) {
        pieces.push(branch_prefix(branch, at.position));
        // A branch can only fork from an earlier one, so the loop terminates.
        place = branch.from.filter(|from| from.branch < at.branch);
    }
    pieces.into_iter().rev().flatten().collect()
}

/// Returns the moves that cover the first `units` positions of a branch.
fn branch_prefix(branch: &Branch, units: u64) -> Vec<Move> {
    let mut left = units;
    let mut moves = Vec::new();
    for step in &branch.moves {
        if left == 0 {
            break;
        }
        let taken = step.units().min(left);
        left -= taken;
        moves.push(match step {
            Move::Auto(_) => Move::Auto(taken),
            Move::Act(_) | Move::Step(_) => step.clone(),
        });
    }
    moves
}

/// Adds the times that a later conversion needs to a run of this release. It replays the run.
pub(crate) fn with_times(run: RecordedRun) -> RecordedRun {
    let places = run.timed_places();
    let mut times = Vec::new();
    let note_time = |player: &mut Player, visit: Visit<'_>| {
        match visit {
            Visit::Unit(place, _) | Visit::Place(place)
                if places.get(times.len()) == Some(&place) =>
            {
                times.push((place, player.world.now()));
            }
            _ => {}
        }
        match visit {
            Visit::Unit(_, unit) => player.play(unit),
            Visit::Branch | Visit::Place(_) => Ok(()),
        }
    };
    match Player::new(&run.given, &run).and_then(|player| walk(&run, &player, note_time)) {
        Ok(()) => RecordedRun { times, ..run },
        // A run that does not replay has no clock to store.
        Err(_) => run,
    }
}
