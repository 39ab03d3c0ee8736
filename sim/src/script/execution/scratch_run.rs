//! A simulation without a timeline, which is cheap to copy.

use zablab_core::sorted::SortedMap;

use super::execute_action::ActionTarget;
use super::message_rules::MessageRules;
use crate::simulation::ids::ClientId;
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;

/// Receives each step of a [`ScratchRun`], with its events and the world after it.
pub(crate) trait StepObserver {
    fn on_step(&mut self, step: Step, world: &World, events: &[TraceEvent]);
}

impl StepObserver for Vec<Step> {
    fn on_step(&mut self, step: Step, _: &World, _: &[TraceEvent]) {
        self.push(step);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct ScratchRun<O> {
    pub(crate) world: World,
    pub(crate) clients: SortedMap<String, ClientId>,
    pub(crate) rules: MessageRules,
    pub(crate) observer: O,
}

impl<O: StepObserver> ActionTarget for ScratchRun<O> {
    fn world(&self) -> &World {
        &self.world
    }

    fn clients(&self) -> &SortedMap<String, ClientId> {
        &self.clients
    }

    fn rules(&mut self) -> &mut MessageRules {
        &mut self.rules
    }

    fn apply(&mut self, step: &Step) {
        let mut steps = vec![step.clone()];
        while let Some(step) = steps.pop() {
            let events = self.world.execute(&step);
            steps.extend(self.rules.triggered_steps(&self.world, &events));
            self.observer.on_step(step, &self.world, &events);
        }
    }
}
