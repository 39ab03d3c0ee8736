//! Opens a run from a script or a share link.

use super::run::Run;
use super::{Made, cannot};
use crate::formats::messages::{More, Problem, ProblemKind};
use crate::formats::zlab::{self, Move, Place};
use crate::script::ast::{Command, Given, Line, Script};
use crate::script::{Driver, MessageRules, Picker, Start, moves_of, parse, run_of};
use crate::timeline::BranchId;
use crate::world::World;

/// Opens a run at the initial state of a script.
pub(super) fn script(text: &str) -> Result<(Run, Made), Problem> {
    let script = parse(text).map_err(|error| Problem::from(&error))?;
    let given = script.lines.iter().filter_map(|line| match &line.command {
        Command::Given(given) => Some(given.clone()),
        _ => None,
    });
    let run = begin(&script, given.collect())?;
    let frames = vec![run.frame_0()];
    Ok((run, Made { frames, more: More::Nothing }))
}

/// Runs a script to its end and opens the result at position 0.
pub(super) fn played(text: &str) -> Result<(Run, Made), Problem> {
    let script = parse(text).map_err(|error| Problem::from(&error))?;
    let moves = moves_of(&script)
        .map_err(|(line, failure)| Problem { line: Some(line), ..cannot(failure.to_string()) })?;
    let whole = run_of(&script, moves, 0);
    of_file(&zlab::Run { cursor: Place { branch: 0, position: 0 }, ..whole }, false)
}

/// The position at which a unit of a branch ends, in steps from the start of the run.
type End = usize;

/// Opens a share link at its cursor, with all branches. If `whole` is set, returns every frame up
/// to the cursor; otherwise only frame 0 and a full frame at the cursor, whose cost does not depend
/// on the length of the run.
pub(super) fn link(link: &str, whole: bool) -> Result<(Run, Made), Problem> {
    of_file(&zlab::from_link(link)?, whole)
}

fn of_file(file: &zlab::Run, whole: bool) -> Result<(Run, Made), Problem> {
    let command = |command| Line { number: 1, command, expected: None };
    let given = file.given.iter().cloned().map(Command::Given);
    // Client ids are assigned in order of appearance, so the initial state needs the actions.
    let moves = file.branches.iter().flat_map(|branch| &branch.moves);
    let acts = moves.filter_map(|step| match step {
        Move::Act(act) => Some(Command::Act(act.clone())),
        Move::Auto(_) | Move::Step(_) => None,
    });
    let script = Script { lines: given.chain(acts).map(command).collect() };
    let mut run = begin(&script, file.given.clone())?;
    // For each branch: its fork position, followed by the end position of each unit.
    let mut ends: Vec<Vec<End>> = Vec::new();
    for branch in &file.branches {
        let from = branch.from.and_then(|from| end_of(&ends, from)).unwrap_or(0);
        if let Some(place) = branch.from {
            run.jump(BranchId(place.branch), from);
            run.fork();
        }
        ends.push(play(&mut run, from, &branch.moves)?);
    }
    let at = end_of(&ends, file.cursor).unwrap_or(0);
    run.jump(BranchId(file.cursor.branch), at);
    let mut frames = vec![run.frame_0()];
    if whole {
        frames.extend(run.frames(BranchId(file.cursor.branch), 0, at));
    } else if at > 0 {
        frames.push(run.frame_here());
    }
    let more = More::Value(run.hash().value() == file.hash);
    Ok((run, Made { frames, more }))
}

fn begin(script: &Script, given: Vec<Given>) -> Result<Run, Problem> {
    let start = Start::of(script).map_err(|(line, error)| Problem {
        kind: ProblemKind::Syntax,
        message: error.to_string(),
        line: Some(line),
        column: None,
    })?;
    let picker = Picker::of(start.chooser, start.given.seed);
    let mut world =
        World::new(start.given, start.bugs).map_err(|error| cannot(error.to_string()))?;
    let begin = world.take_events();
    let driver = Driver { picker, rules: MessageRules::default() };
    Ok(Run::new(given, world, begin, start.clients, driver))
}

/// Replays `moves` from the current position, where the branch forks. Returns that position
/// followed by the end position of each unit.
fn play(run: &mut Run, from: End, moves: &[Move]) -> Result<Vec<End>, Problem> {
    run.look_away();
    let mut ends = vec![from];
    for step in moves {
        match step {
            Move::Auto(steps) => {
                for _ in 0..*steps {
                    run.choose()?;
                    ends.push(run.timeline.position());
                }
            }
            Move::Act(act) => {
                run.play_act(act)?;
                ends.push(run.timeline.position());
            }
            Move::Step(exact) => {
                run.play_step(&exact.step())?;
                ends.push(run.timeline.position());
            }
        }
    }
    Ok(ends)
}

/// Returns the absolute position of `place`, clamped to the end of its branch.
fn end_of(ends: &[Vec<End>], place: Place) -> Option<End> {
    let units = usize::try_from(place.position).unwrap_or(usize::MAX);
    let own = ends.get(place.branch)?;
    own.get(units).or(own.last()).copied()
}
