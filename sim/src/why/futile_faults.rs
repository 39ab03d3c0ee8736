//! Notes the faults that have no effect, such as the wipe of a running server's disk.

use zablab_core::sorted::SortedMap;

use super::simulation::Simulation;
use crate::script::{ActionTarget, MessageRules, is_futile};
use crate::simulation::ids::ClientId;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Applies steps to a simulation, and notes the faults that cannot take effect.
pub(super) struct FutileFaults<'a> {
    pub(super) simulation: &'a mut Simulation,
    pub(super) found: Vec<Step>,
}

impl ActionTarget for FutileFaults<'_> {
    fn world(&self) -> &World {
        self.simulation.world()
    }

    fn clients(&self) -> &SortedMap<String, ClientId> {
        self.simulation.clients()
    }

    fn rules(&mut self) -> &mut MessageRules {
        self.simulation.rules()
    }

    fn apply(&mut self, step: &Step) {
        if step.fault().is_some() && is_futile(self.world(), step) {
            self.found.push(step.clone());
        }
        self.simulation.apply(step);
    }
}
