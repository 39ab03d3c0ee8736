//! Writes the current branch of a run as a script, keeping the text that the run was opened from.

use zablab_core::text::pasted::split_lines;

use crate::formats::zlab::moves::Move;
use crate::formats::zlab::story::{Story, StoryMark};
use crate::lab::export::{check_simulated, given_lines, steps_to_moves};
use crate::lab::interactive_run::InteractiveRun;
use crate::lab::messages::Problem;
use crate::runs::runner::{LineOutcome, dry_run};
use crate::script::parsing::parse::parse_syntax;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::script::{Action, STEPS_MAX, print_preamble};
use crate::simulation::step::Step;
use crate::simulation::timeline::BranchId;

/// Returns the script, and whether it reproduces the branch. It covers every action of the branch,
/// also those after the cursor. Lines of `source` that the branch did not follow become comments.
pub(super) fn script_of(
    run: &InteractiveRun,
    source: Option<&str>,
    to_cursor: bool,
) -> Result<(String, bool), Problem> {
    check_simulated(run)?;
    let branch = run.timeline.branch();
    let steps: Vec<(&Step, bool)> =
        run.timeline.steps(branch).zip(run.scheduled_flags(branch)).collect();
    let split = source.and_then(|source| split_source(run, source, &steps));
    // Without its script, a story gets its marks back as far as the branch follows it.
    let story = match &run.story {
        Some(story) if split.is_none() => {
            let first = run.timeline.steps(BranchId::ROOT);
            story.truncated(first.zip(&steps).take_while(|(a, (b, _))| a == b).count() as u64)
        }
        _ => None,
    };
    let SplitSource { head, position, tail } =
        split.unwrap_or_else(|| SplitSource::generated(run, story.as_ref()));

    let last_action = steps.iter().rposition(|(_, auto)| !auto).map_or(0, |index| index + 1);
    let end = last_action.max(position).max(if to_cursor { run.timeline.position() } else { 0 });
    let end = end.max(story.as_ref().map_or(0, |story| story.end as usize));

    // Each part has the moves up to a mark, and that mark's lines.
    let marks = story.iter().flat_map(|story| &story.marks);
    let marks = marks.map(|mark| (mark.position as usize, mark_lines(mark)));
    let mut parts = Vec::new();
    let mut from = position;
    for (to, mark) in marks.chain([(end, String::new())]) {
        parts.push((merge_starts(steps_to_moves(run, steps[from..to].iter().copied())?), mark));
        from = to;
    }

    let script = |with_exact_steps: bool| {
        let line = |step: &Move| match step {
            Move::Auto(count) => Some(format!("step {count}\n")),
            Move::Act(action) => Some(format!("{action}\n")),
            Move::Step(exact) if with_exact_steps => Some(format!("# step {exact}\n")),
            Move::Step(_) => None,
        };
        let lines = parts
            .iter()
            .flat_map(|(moves, mark)| moves.iter().filter_map(line).chain([mark.clone()]));
        format!("{head}{}{tail}", lines.collect::<String>())
    };

    // The script's `hold` and `drop` rules may cause the steps that have no action.
    let is_exact = !parts
        .iter()
        .flat_map(|(moves, _)| moves)
        .any(|step| matches!(step, Move::Step(_)))
        || parse_syntax(&script(false)).is_ok_and(|script| {
            dry_run(&script, STEPS_MAX).steps.iter().eq(steps[..end].iter().map(|(step, _)| *step))
        });
    Ok((script(!is_exact), is_exact))
}

fn mark_lines(StoryMark { name, comment, .. }: &StoryMark) -> String {
    let comment: String = comment.iter().map(|line| format!("# {line}\n")).collect();
    format!("\n{comment}mark {name}\n")
}

/// The text before and after the generated lines.
struct SplitSource {
    head: String,
    /// The position that `head` reaches.
    position: usize,
    tail: String,
}

impl SplitSource {
    fn generated(run: &InteractiveRun, story: Option<&Story>) -> SplitSource {
        let title = story.filter(|it| !it.title.is_empty()).map(|it| format!("# {}\n", it.title));
        let preamble = print_preamble(&given_lines(run));
        SplitSource {
            head: title.unwrap_or_default() + &preamble + "\n",
            position: 0,
            tail: String::new(),
        }
    }
}

/// Splits a script at the first line from which `steps` deviate. Returns `None` if the script has
/// another initial state than the run.
fn split_source(
    run: &InteractiveRun,
    source: &str,
    steps: &[(&Step, bool)],
) -> Option<SplitSource> {
    let script = parse_syntax(source).ok()?;
    // A link names the clients even if its script did not, and an open run omits its exercise.
    let is_compared = |given: &&Given| !matches!(given, Given::Clients(_) | Given::Exercise(_));
    if !script.givens().iter().filter(is_compared).eq(run.given.iter().filter(is_compared)) {
        return None;
    }

    let outcome = dry_run(&script, STEPS_MAX);
    let shared = outcome.steps.iter().zip(steps).take_while(|(a, (b, _))| a == b).count();
    // An exercise ends the run at its question, which does not deviate from the script.
    let is_followed = |line: &&LineOutcome| line.end <= shared || shared == steps.len();
    let followed = outcome.lines.iter().take_while(is_followed).count();

    let lines = split_lines(source);
    let mut split = script.lines.get(followed).map_or(lines.len(), |line| line.number as usize - 1);
    // The comments directly above a line belong to it.
    while followed < script.lines.len() && split > 0 && lines[split - 1].starts_with('#') {
        split -= 1;
    }

    let mut head: String = lines[..split].iter().map(|line| format!("{line}\n")).collect();
    let ends_in_block = script.lines[..followed].last().is_some_and(|it| it.expected.is_some());
    if ends_in_block && !head.ends_with("\n\n") {
        head.push('\n');
    }

    let mut tail = String::new();
    if split < lines.len() {
        tail += "\n# The original script continued differently:\n";
    }
    for line in &lines[split..] {
        tail += if line.is_empty() || line.starts_with('#') { "" } else { "# " };
        tail += line;
        tail.push('\n');
    }

    let position = outcome.lines[..followed].last().map_or(0, |line| line.end.min(shared));
    Some(SplitSource { head, position, tail })
}

/// Joins consecutive `start` actions into one line.
fn merge_starts(moves: Vec<Move>) -> Vec<Move> {
    let mut merged: Vec<Move> = Vec::new();
    for step in moves {
        if let Some(Action::Start(ServerSelector::List(more))) = step.action()
            && let Some(last) = merged.last_mut()
            && let Some(Action::Start(ServerSelector::List(mut started))) = last.action()
        {
            started.extend(more);
            *last = Action::Start(ServerSelector::List(started)).into();
        } else {
            merged.push(step);
        }
    }
    merged
}
