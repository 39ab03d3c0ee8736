//! What the requests that repeat a run have in common: the run's moves, the slices in which they
//! work, and the way in which a rerun reaches the page.

use std::time::Duration;

use serde::Serialize;
use zablab_core::types::MonoTime;

use super::interactive_run::InteractiveRun;
use super::messages::Problem;
use super::messages::request::RerunForm;
use super::{Lab, export, resolve_position, restore, run_error};
use crate::formats::zlab::moves::Move;
use crate::frames::EndingFrame;
use crate::script::syntax::ast::Script;
use crate::script::{Action, MessageRules};
use crate::simulation::fault::Fault;
use crate::simulation::timeline::BranchId;
use crate::why::{Numbered, RecordedRerun, Source};

/// These take a few milliseconds in a browser.
const STEPS_PER_CLOCK_READING: u64 = 100;

impl Lab {
    /// Returns a branch up to a position, if the open run may be repeated.
    pub(super) fn source(
        &mut self,
        branch: u64,
        position: u64,
    ) -> Result<(BranchId, Source), Problem> {
        self.check_repeatable()?;
        let run = self.open_run()?;
        let (branch, position) = resolve_position(run, branch, position)?;
        let given = export::given_lines(run).into_iter().map(|given| (None, given)).collect();
        Ok((branch, Source { given, moves: moves_between(run, branch, 0, position)? }))
    }

    pub(super) fn check_repeatable(&mut self) -> Result<(), Problem> {
        if self.hidden_exercise.is_some() {
            return Err(run_error("cannot repeat the run before its exercise is answered"));
        }
        export::check_simulated(self.open_run()?)
    }

    /// Discards the reruns of a run that is being replaced.
    pub(super) fn forget_reruns(&mut self) {
        self.search = None;
        self.sweep = None;
        self.repeat = None;
    }
}

/// The work of one request. Between two slices, the worker serves playback, and the page can
/// cancel.
pub(super) struct Slice {
    steps_left: u64,
    clock: Option<fn() -> Duration>,
    deadline: Option<Duration>,
    has_begun: bool,
}

impl Slice {
    pub(super) fn new(
        max_steps: u64,
        max_ms: Option<u64>,
        clock: Option<fn() -> Duration>,
    ) -> Slice {
        let deadline = clock.zip(max_ms).map(|(now, ms)| now() + Duration::from_millis(ms));
        Slice { steps_left: max_steps, clock, deadline, has_begun: false }
    }

    /// Returns the number of steps to take next, or `None` if the slice is over.
    pub(super) fn next_steps(&mut self) -> Option<u64> {
        let is_late =
            self.has_begun && self.clock.zip(self.deadline).is_some_and(|(now, end)| now() >= end);
        if is_late || self.steps_left == 0 {
            return None;
        }
        let steps = self.steps_left.min(STEPS_PER_CLOCK_READING);
        self.steps_left -= steps;
        self.has_begun = true;
        Some(steps)
    }
}

/// The answer to `without` and `variant`, as JSON in `data`.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct OtherRun {
    /// Null if the rerun has become a branch.
    pub(super) link: Option<String>,
    /// The last position that it shares with the original run.
    fork: usize,
    fork_us: MonoTime,
    /// The position at which its outcome was judged.
    end: usize,
    end_us: MonoTime,
    ending: Option<EndingFrame>,
    /// The remaining harms.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "ts", ts(as = "Option<Vec<EndingFrame>>", optional))]
    other_harms: Vec<EndingFrame>,
}

/// Adds a rerun of `parent` as a branch and moves to its end, or makes a link of it. A run with
/// other settings cannot be a branch.
pub(super) fn deliver(
    run: &mut InteractiveRun,
    parent: BranchId,
    rerun: RecordedRerun,
    form: RerunForm,
) -> Result<OtherRun, Problem> {
    let fork = if rerun.given.is_some() { 0 } else { run.shared_steps(parent, &rerun.steps) };
    if form == RerunForm::Branch && rerun.given.is_none() {
        run.add_branch(parent, &rerun.steps)?;
        return Ok(OtherRun::new(run, fork, None));
    }

    let given = rerun.given.unwrap_or_else(|| export::given_lines(run));
    let mut other = restore::new_run(&Script::of_run(&given, []))?;
    other.append(&rerun.steps);
    Ok(OtherRun::new(&other, fork, Some(export::share_link(&other)?)))
}

impl OtherRun {
    fn new(run: &InteractiveRun, fork: usize, link: Option<String>) -> OtherRun {
        let timeline = &run.timeline;
        let at_fork = run.step_info(timeline.branch(), fork);
        let frames = run.frame_builder_at(timeline.world(), timeline.position());
        OtherRun {
            link,
            fork,
            fork_us: at_fork.map_or(timeline.origin().now(), |info| info.at),
            end: timeline.position(),
            end_us: timeline.world().now(),
            ending: frames.ending().cloned(),
            other_harms: frames.other_harms().to_vec(),
        }
    }
}

/// Returns the moves between two positions. Unlike a link, they include the rules for holding and
/// dropping messages, which apply to other messages in a rerun.
pub(super) fn moves_between(
    run: &InteractiveRun,
    branch: BranchId,
    from: usize,
    position: usize,
) -> Result<Vec<Numbered<Move>>, Problem> {
    let names = run.client_names();
    let mut moves = Vec::new();
    let mut rules = run.rules_at(branch, from);
    if from == 0 {
        let initial = rules.actions_since(&MessageRules::default(), &names);
        moves.extend(initial.into_iter().map(Move::from));
    }

    let steps = run.timeline.steps(branch).zip(run.scheduled_flags(branch));
    for (after, (step, is_scheduled)) in (1..=position).zip(steps).skip(from) {
        let now = run.rules_at(branch, after);
        let changes: Vec<Action> = now.actions_since(rules, &names);
        rules = now;
        if let (true, true, Some(Move::Auto(count))) =
            (is_scheduled, changes.is_empty(), moves.last_mut())
        {
            *count += 1;
            continue;
        }

        let own = export::steps_to_moves(run, [(step, is_scheduled)].into_iter())?;
        let changes = changes.into_iter().map(Move::from);
        match step.fault() {
            // A `hold` or `release` changes the rules before it takes its steps.
            Some(Fault::Hold { .. } | Fault::Release { .. }) => {
                moves.extend(changes.chain(own));
            }
            // This removes all rules itself.
            Some(Fault::HealAll) => {
                moves.extend(own);
                moves.extend(changes.filter(|it| !matches!(it.action(), Some(Action::Release(_)))));
            }
            _ => moves.extend(own.into_iter().chain(changes)),
        }
    }
    Ok(moves.into_iter().map(|next| (None, next)).collect())
}
