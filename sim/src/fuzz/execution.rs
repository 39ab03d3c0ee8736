//! Applies a schedule's steps to its world, and detects the first failure.

use super::coverage::{self, Coverage};
use super::{Failure, schedule};
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;

/// A world, with the steps executed so far and their coverage.
pub(super) struct Execution {
    pub(super) world: World,
    pub(super) steps: Vec<Step>,
    /// The events of the last step.
    pub(super) events: Vec<TraceEvent>,
    pub(super) coverage: Coverage,
    pub(super) ignores_failures: bool,
    /// Returns false for a step that is skipped.
    pub(super) filter: fn(&Step) -> bool,
}

impl Execution {
    pub(super) fn new(world: World, coverage: Coverage) -> Execution {
        Execution {
            world,
            steps: Vec::new(),
            events: Vec::new(),
            coverage,
            ignores_failures: false,
            filter: |_| true,
        }
    }

    /// Applies a step, and returns any failure that it causes.
    pub(super) fn apply(&mut self, step: Step) -> Result<(), Failure> {
        if !(self.filter)(&step) {
            self.events.clear();
            return Ok(());
        }
        self.events = self.world.execute(&step);
        self.steps.push(step);
        self.coverage.record_events(&self.world, &self.events);
        if self.ignores_failures {
            return Ok(());
        }
        schedule::first_violation(&self.world)
            .or_else(|| coverage::unexpected_stop(&self.world, &self.events))
            .map_or(Ok(()), Err)
    }
}
