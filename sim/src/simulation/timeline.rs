//! A rewindable run, stored as an initial world, the executed steps and periodic checkpoints.
//!
//! Seeking restores the nearest earlier checkpoint and replays the remaining steps. Applying a
//! different step in the past creates a branch, which shares all earlier steps with its parent.
//!
//! If the initial world follows a recording of real servers, branch 0 holds the recorded steps. It
//! grows independently of the current position, and every applied step goes to another branch.

use std::ops::Range;
use std::sync::Arc;

use zablab_core::sorted::SortedMap;

use crate::simulation::io::InitialDiskError;
use crate::simulation::sim_config::SimConfig;
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;
use crate::simulation::world::recorded::Operation;
use zablab_core::injected_bugs::Bugs;

/// The maximum number of checkpoints. When it is reached, every second one is dropped. The world
/// of a busy ensemble takes a megabyte.
pub(crate) const CHECKPOINTS_MAX: usize = 16;
/// The initial number of steps between two checkpoints.
const SPACING_MIN: usize = 64;
/// The same after recorded steps were forgotten. The world of a long recording may be large.
const LONG_RECORDING_SPACING: usize = 8192;

/// The index of a branch, in order of creation. Branch 0 is the root.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct BranchId(pub usize);

impl BranchId {
    /// The first branch, which has no parent.
    pub const ROOT: BranchId = BranchId(0);
}

/// A sequence of steps that forks from a parent branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    /// The parent branch and the position of the fork, or `None` for the root.
    pub parent: Option<(BranchId, usize)>,
    /// The steps after the fork.
    pub steps: Vec<Step>,
}

/// A run that can be rewound.
#[derive(Clone, Debug)]
pub struct Timeline {
    origin: World,
    branches: Vec<Branch>,
    /// The operations of each recorded step. The root's [`Branch::steps`] only describe them.
    recorded: Vec<Arc<[Operation]>>,
    current: BranchId,
    position: usize,
    world: World,
    checkpoints: SortedMap<(BranchId, usize), World>,
    spacing: usize,
}

impl Timeline {
    /// Creates a timeline from an initial configuration.
    ///
    /// # Errors
    /// Returns an error if no server could have written one of the initial disks.
    pub fn new(given: Arc<SimConfig>, bugs: Bugs) -> Result<Timeline, InitialDiskError> {
        Ok(Timeline::from_world(World::new(given, bugs)?))
    }

    /// Creates a timeline that starts from an existing world.
    pub fn from_world(world: World) -> Timeline {
        Timeline {
            origin: world.clone(),
            branches: vec![Branch { parent: None, steps: Vec::new() }],
            recorded: Vec::new(),
            current: BranchId::ROOT,
            position: 0,
            world,
            checkpoints: SortedMap::new(),
            spacing: SPACING_MIN,
        }
    }

    /// Returns the initial world.
    pub fn origin(&self) -> &World {
        &self.origin
    }

    /// Returns the world at the current position.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the current position, in steps from the start.
    pub fn position(&self) -> usize {
        self.position
    }

    /// Returns the current branch.
    pub fn branch(&self) -> BranchId {
        self.current
    }

    /// Returns all branches, indexed by id.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the number of steps in a branch, including those inherited from its ancestors.
    pub fn len(&self, branch: BranchId) -> usize {
        let Some(line) = self.branches.get(branch.0) else { return 0 };
        line.parent.map_or(0, |(_, at)| at) + line.steps.len()
    }

    /// Applies a step at the current position. Creates a branch if a different step was recorded
    /// there.
    pub fn apply(&mut self, step: &Step) -> Vec<TraceEvent> {
        let is_read_only = self.is_read_only(self.current)
            || self.operations_at(self.current, self.position).is_some();
        if !is_read_only && self.position == self.len(self.current) {
            self.branches[self.current.0].steps.push(step.clone());
        } else if is_read_only || self.step_at(self.current, self.position) != Some(step) {
            let parent = Some((self.current, self.position));
            self.branches.push(Branch { parent, steps: vec![step.clone()] });
            self.current = BranchId(self.branches.len() - 1);
        }
        self.advance(step)
    }

    /// Makes room for further steps on the current branch.
    pub(crate) fn reserve(&mut self, steps: usize) {
        self.branches[self.current.0].steps.reserve_exact(steps);
    }

    /// Returns true for the branch that holds a recording of real servers.
    pub(crate) fn is_read_only(&self, branch: BranchId) -> bool {
        branch == BranchId::ROOT && self.origin.is_following()
    }

    /// Appends a recorded step to the root. `after` is the world after that step.
    pub(crate) fn push_recorded(
        &mut self,
        step: Step,
        operations: Arc<[Operation]>,
        after: &World,
    ) {
        self.branches[0].steps.push(step);
        self.recorded.push(operations);
        let key = (BranchId::ROOT, self.recorded.len());
        if self.make_room_for_checkpoint(key) {
            self.checkpoints.insert(key, after.clone());
        }
    }

    /// Removes the recorded steps after the first `len`. Nothing may refer to them yet.
    pub(crate) fn discard_recorded(&mut self, len: usize) {
        self.branches[0].steps.truncate(len);
        self.recorded.truncate(len);
        self.checkpoints.retain(|(of, at), _| *of != BranchId::ROOT || *at <= len);
    }

    /// Removes all branches but the root, and makes the world after its first `count` recorded
    /// steps the origin and the current one. Returns the number of operations in those steps.
    pub(crate) fn forget_recorded(&mut self, count: usize) -> usize {
        if count > 0 {
            self.spacing = self.spacing.max(LONG_RECORDING_SPACING);
        }
        self.go_to(BranchId::ROOT, count);
        self.origin = self.world.clone();
        self.position = 0;
        self.branches.truncate(1);
        self.branches[0].steps.drain(..count);
        for ((branch, at), world) in std::mem::take(&mut self.checkpoints) {
            if branch == BranchId::ROOT && at > count {
                self.checkpoints.insert((branch, at - count), world);
            }
        }
        self.recorded.drain(..count).map(|operations| operations.len()).sum()
    }

    /// Creates an empty branch at the current position and switches to it.
    pub(crate) fn fork(&mut self) {
        let parent = Some((self.current, self.position));
        self.branches.push(Branch { parent, steps: Vec::new() });
        self.current = BranchId(self.branches.len() - 1);
    }

    /// Discards a branch's own steps after `position`. Returns false without changing anything if
    /// the branch does not exist, or if another branch forks from it after `position`. A recording
    /// keeps all its steps.
    pub fn truncate(&mut self, branch: BranchId, position: usize) -> bool {
        if self.is_read_only(branch) {
            return true;
        }
        let later = |(from, at): (BranchId, usize)| from == branch && at > position;
        let leaves = |other: &Branch| other.parent.is_some_and(later);
        if branch.0 >= self.branches.len() || self.branches.iter().any(leaves) {
            return false;
        }
        if self.current == branch {
            self.go_to(branch, self.position.min(position));
        }
        let line = &mut self.branches[branch.0];
        let start = line.parent.map_or(0, |(_, at)| at);
        line.steps.truncate(position.saturating_sub(start));
        self.checkpoints.retain(|(of, at), _| *of != branch || *at <= position.max(start));
        self.position = self.position.min(self.len(self.current));
        true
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
        if branch.0 >= self.branches.len() {
            return;
        }
        let to = to.min(self.len(branch));
        let from = from.min(self.len(branch));
        let mut world = self.world_at(branch, from);
        visit(&world, None, &[]);
        for position in from..to {
            let events = self.repeat_step(&mut world, branch, position);
            visit(&world, self.step_at(branch, position), &events);
        }
    }

    /// Returns a copy of the world at a position of a branch.
    pub(crate) fn world_at(&self, branch: BranchId, position: usize) -> World {
        let (at, world) = self.nearest_checkpoint(branch, position).unwrap_or((0, &self.origin));
        let mut world = world.clone();
        self.fast_forward(&mut world, branch, at..position);
        world
    }

    /// Takes a world from one position of a branch to a later one.
    pub(crate) fn fast_forward(&self, world: &mut World, branch: BranchId, range: Range<usize>) {
        let mut from = range.start;
        // Copying a world costs as much as dozens of steps.
        if let Some((at, checkpoint)) = self.nearest_checkpoint(branch, range.end)
            && at >= from + SPACING_MIN
        {
            *world = checkpoint.clone();
            from = at;
        }
        for position in from..range.end {
            self.repeat_step(world, branch, position);
        }
    }

    /// Moves to a position in the current branch, clamped to its end.
    pub fn seek(&mut self, position: usize) {
        self.go_to(self.current, position);
    }

    /// Moves to a position in a branch. Does nothing if the branch does not exist.
    pub fn go_to(&mut self, branch: BranchId, position: usize) {
        if branch.0 >= self.branches.len() {
            return;
        }
        let position = position.min(self.len(branch));
        let ahead = branch == self.current && position >= self.position;
        let (at, world) = match self.nearest_checkpoint(branch, position) {
            Some((at, _)) if ahead && at <= self.position => (self.position, None),
            Some((at, world)) => (at, Some(world.clone())),
            None if ahead => (self.position, None),
            None => (0, Some(self.origin.clone())),
        };
        if let Some(world) = world {
            self.world = world;
        }
        self.current = branch;
        self.position = at;
        while self.position < position {
            let step = self.step_at(branch, self.position).cloned();
            let step = step.expect("every position before the end of a branch has a step");
            self.advance(&step);
        }
    }

    /// Iterates over all steps of a branch, including inherited ones.
    pub fn steps(&self, branch: BranchId) -> impl Iterator<Item = &Step> {
        (0..self.len(branch)).filter_map(move |position| self.step_at(branch, position))
    }

    /// Returns the step at 0-based index `position` in a branch.
    pub fn step_at(&self, branch: BranchId, position: usize) -> Option<&Step> {
        let (owner, index) = self.locate(branch, position)?;
        self.branches[owner.0].steps.get(index)
    }

    /// Returns the branch or ancestor that stores the step at `position`, and its index there.
    pub(crate) fn locate(
        &self,
        mut branch: BranchId,
        position: usize,
    ) -> Option<(BranchId, usize)> {
        while let Some((parent, at)) = self.branches.get(branch.0)?.parent {
            if position >= at {
                return Some((branch, position - at));
            }
            branch = parent;
        }
        Some((branch, position))
    }

    /// Returns the operations of the step at index `position` in a branch, if it is recorded.
    fn operations_at(&self, branch: BranchId, position: usize) -> Option<&Arc<[Operation]>> {
        let operations = self.recorded.get(position)?;
        let mut line = &self.branches[branch.0];
        while let Some((parent, at)) = line.parent {
            if position >= at {
                return None;
            }
            line = &self.branches[parent.0];
        }
        Some(operations)
    }

    /// Applies the step at index `position` in a branch to the world before that step.
    pub(crate) fn repeat_step(
        &self,
        world: &mut World,
        branch: BranchId,
        position: usize,
    ) -> Vec<TraceEvent> {
        match self.operations_at(branch, position) {
            Some(operations) => world.repeat_recorded_step(operations),
            None => {
                self.step_at(branch, position).map_or_else(Vec::new, |step| world.execute(step))
            }
        }
    }

    /// Returns the last checkpoint of a branch at or before a position.
    fn nearest_checkpoint(
        &self,
        mut branch: BranchId,
        mut position: usize,
    ) -> Option<(usize, &World)> {
        loop {
            let start = self.branches[branch.0].parent;
            let first = start.map_or(0, |(_, at)| at);
            let mut own = self.checkpoints.range((branch, first)..=(branch, position.max(first)));
            if let Some(((_, at), world)) = own.next_back()
                && *at <= position
            {
                return Some((*at, world));
            }
            let (parent, at) = start?;
            (branch, position) = (parent, position.min(at));
        }
    }

    fn advance(&mut self, step: &Step) -> Vec<TraceEvent> {
        let events = match self.operations_at(self.current, self.position).cloned() {
            Some(operations) => self.world.repeat_recorded_step(&operations),
            None => self.world.execute(step),
        };
        self.position += 1;
        let key = (self.current, self.position);
        if self.make_room_for_checkpoint(key) {
            self.checkpoints.insert(key, self.world.clone());
        }
        events
    }

    /// Returns true if a checkpoint is due at this branch and position, and makes room for it.
    fn make_room_for_checkpoint(&mut self, key: (BranchId, usize)) -> bool {
        if !key.1.is_multiple_of(self.spacing) || self.checkpoints.contains_key(&key) {
            return false;
        }
        // Many branches may have a checkpoint at the same position, so one pass may remove none.
        while self.checkpoints.len() >= CHECKPOINTS_MAX {
            self.spacing *= 2;
            let spacing = self.spacing;
            self.checkpoints.retain(|(_, at), _| at.is_multiple_of(spacing));
        }
        key.1.is_multiple_of(self.spacing)
    }
}
