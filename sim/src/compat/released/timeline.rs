//! A rewindable run of the steps of version 0.3.0.
//!
//! Seeking restores the nearest earlier checkpoint and replays the remaining steps. Applying a
//! different step in the past creates a branch, which shares all earlier steps with its parent.

use std::sync::Arc;

use super::step::Step;
use super::trace::{TraceEvent, released_events};
use crate::bugs::BugSet;
use crate::compat::conversions::{Convert, conversions};
use crate::io::InitialDiskError;
use crate::sim_config::SimConfig;
use crate::simulation::timeline as current;
use crate::world::World;

pub use crate::simulation::timeline::{BranchId, CHECKPOINTS_MAX};

/// A sequence of steps that forks from a parent branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    /// The parent branch and the position of the fork, or `None` for the root.
    pub parent: Option<(BranchId, usize)>,
    /// The steps after the fork.
    pub steps: Vec<Step>,
}

conversions! {
    struct Branch { parent } converting { steps }
}

/// A run that can be rewound.
#[derive(Clone, Debug)]
pub struct Timeline {
    current: current::Timeline,
    /// A copy of its branches, from which the methods lend steps of the released type.
    branches: Vec<Branch>,
}

impl Convert for Timeline {
    type Current = current::Timeline;

    fn into_current(self) -> current::Timeline {
        self.current
    }

    fn from_current(current: current::Timeline) -> Option<Timeline> {
        Some(Timeline { branches: Vec::from_current(current.branches().to_vec())?, current })
    }
}

impl Timeline {
    /// Creates a timeline from an initial configuration.
    ///
    /// # Errors
    /// Returns an error if no server could have written one of the initial disks.
    pub fn new(given: Arc<SimConfig>, bugs: BugSet) -> Result<Timeline, InitialDiskError> {
        Ok(Timeline::from_world(World::new(given, bugs)?))
    }

    /// Creates a timeline that starts from an existing world.
    pub fn from_world(world: World) -> Timeline {
        Timeline::from_released_input(current::Timeline::from_world(world))
    }

    /// Returns the initial world.
    pub fn origin(&self) -> &World {
        self.current.origin()
    }

    /// Returns the world at the current position.
    pub fn world(&self) -> &World {
        self.current.world()
    }

    /// Returns the current position, in steps from the start.
    pub fn position(&self) -> usize {
        self.current.position()
    }

    /// Returns the current branch.
    pub fn branch(&self) -> BranchId {
        self.current.branch()
    }

    /// Returns all branches, indexed by id.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the number of steps in a branch, including those inherited from its ancestors.
    pub fn len(&self, branch: BranchId) -> usize {
        self.current.len(branch)
    }

    /// Returns true if no step has been applied yet.
    pub fn is_empty(&self) -> bool {
        self.current.is_empty()
    }

    /// Applies a step at the current position. Creates a branch if a different step was recorded
    /// there.
    pub fn apply(&mut self, step: &Step) -> Vec<TraceEvent> {
        let events = self.current.apply(&step.to_current());
        self.copy_changes(self.branch());
        released_events(events)
    }

    /// Returns true for the branch that holds a recording of real servers.
    pub fn is_read_only(&self, branch: BranchId) -> bool {
        self.current.is_read_only(branch)
    }

    /// Creates an empty branch at the current position and switches to it.
    pub fn fork(&mut self) {
        self.current.fork();
        self.copy_changes(self.branch());
    }

    /// Discards a branch's own steps after `position`. Returns false without changing anything if
    /// the branch does not exist, or if another branch forks from it after `position`. A recording
    /// keeps all its steps.
    pub fn truncate(&mut self, branch: BranchId, position: usize) -> bool {
        let is_truncated = self.current.truncate(branch, position);
        self.copy_changes(branch);
        is_truncated
    }

    /// Replays a branch from position `from` to `to` without moving the current position. `visit`
    /// is called first with the world at `from` and no step, and then after each step with its
    /// events.
    pub fn replay(
        &self,
        branch: BranchId,
        from: usize,
        to: usize,
        mut visit: impl FnMut(&World, Option<&Step>, &[TraceEvent]),
    ) {
        self.current.replay(branch, from, to, |world, step, events| {
            let step = step.cloned().map(Step::from_released_input);
            visit(world, step.as_ref(), &released_events(events.to_vec()));
        });
    }

    /// Moves to a position in the current branch, clamped to its end.
    pub fn seek(&mut self, position: usize) {
        self.current.seek(position);
    }

    /// Moves to a position in a branch. Does nothing if the branch does not exist.
    pub fn go_to(&mut self, branch: BranchId, position: usize) {
        self.current.go_to(branch, position);
    }

    /// Iterates over all steps of a branch, including inherited ones.
    pub fn steps(&self, branch: BranchId) -> impl Iterator<Item = &Step> {
        (0..self.len(branch)).filter_map(move |position| self.step_at(branch, position))
    }

    /// Returns the step at 0-based index `position` in a branch.
    pub fn step_at(&self, branch: BranchId, position: usize) -> Option<&Step> {
        let (owner, index) = self.current.locate(branch, position)?;
        self.branches[owner.0].steps.get(index)
    }

    /// Updates the copy of a branch that has been created, extended or truncated.
    fn copy_changes(&mut self, branch: BranchId) {
        let Some(original) = self.current.branches().get(branch.0) else { return };
        if branch.0 == self.branches.len() {
            self.branches.push(Branch { parent: original.parent, steps: Vec::new() });
        }
        let steps = &mut self.branches[branch.0].steps;
        steps.truncate(original.steps.len());
        let added = original.steps[steps.len()..].iter().cloned();
        steps.extend(added.map(Step::from_released_input));
    }
}
