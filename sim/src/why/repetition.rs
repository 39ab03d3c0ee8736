//! Repeats a run with other settings, and keeps pace with the run as it grows.

use zablab_core::types::MonoTime;

use super::plan::{Moment, Numbered, Planner};
use super::rerun::{Progress, Rerun, TakenStep};
use crate::formats::zlab::moves::Move;
use crate::script::syntax::ast::Given;
use crate::script::{ActionTarget, Failure};

/// A run that performs each action of another one at the same time since its start.
#[derive(Debug)]
pub(crate) struct Repetition {
    planner: Planner,
    rerun: Rerun,
    /// The number of the plan's operations that the rerun has been given.
    operations: usize,
}

impl Repetition {
    /// Takes the settings of the original run, and those of the repeated one.
    pub(crate) fn new(original: &[Given], changed: &[Given]) -> Result<Repetition, Failure> {
        let given = original.iter().map(|setting| (None, setting.clone())).collect();
        let planner = Planner::new(given, Vec::new())?.without_checkpoints();
        let mut rerun = Rerun::from_start(&planner.plan, changed, Vec::new())?;
        rerun.taken = Some(Vec::new());
        Ok(Repetition { planner, rerun, operations: 0 })
    }

    /// Adds the next moves of the original run.
    pub(crate) fn extend(&mut self, moves: Vec<Numbered<Move>>) {
        self.planner.extend(moves);
    }

    /// Follows the original run to its end and `extra_us` beyond, while `budget` has steps left.
    /// Returns true if nothing remains to be done.
    pub(crate) fn advance(&mut self, extra_us: u64, budget: &mut u64) -> Result<bool, Failure> {
        if !self.planner.replay(budget)? {
            return Ok(false);
        }
        let plan = &self.planner.plan;
        self.rerun.extend(plan, &plan.operations[self.operations..]);
        self.operations = plan.operations.len();

        let end = match extra_us {
            0 => plan.end,
            _ => Moment::at(plan.end.at_us.saturating_add(extra_us)),
        };
        Ok(self.rerun.approach(plan, end, budget) != Progress::OutOfBudget)
    }

    /// Returns the steps since the last call.
    pub(crate) fn take_steps(&mut self) -> Vec<TakenStep> {
        self.rerun.taken.replace(Vec::new()).unwrap_or_default()
    }

    /// Returns the times of the actions that were not possible, usually for lack of their message.
    pub(crate) fn missed(&self) -> &[MonoTime] {
        &self.rerun.missed
    }

    /// Returns true if no further step is scheduled.
    pub(crate) fn has_ended(&self) -> bool {
        self.rerun.simulation.world().event_queue().first().is_none()
    }
}
