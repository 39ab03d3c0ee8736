//! Converts the steps that the world's history names to positions in a run.

use crate::simulation::world::World;

/// The history also counts the steps before a run began, such as those of `given established`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Positions {
    step: u64,
    position: u64,
}

impl Positions {
    /// Takes a world that is `position` steps into its run.
    pub(super) fn new(world: &World, position: u64) -> Positions {
        Positions { step: world.history().step, position }
    }

    /// Returns 0 for a step before the run.
    pub(super) fn of(self, step: u64) -> u64 {
        (self.position + step).saturating_sub(self.step)
    }
}
