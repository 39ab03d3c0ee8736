//! Schedulers, which choose the next step. They are the only source of nondeterminism in a run.

use std::collections::VecDeque;

use super::step::Step;
use crate::compat::conversions::Convert;
use crate::event_queue::EventQueue;

#[doc(hidden)]
pub use crate::compat::scheduler::*;
pub use crate::simulation::scheduler::{Fifo, Random};

/// Picks the next step.
pub trait Scheduler {
    /// Returns the next step, or `None` to stop.
    fn choose(&mut self, queue: &EventQueue) -> Option<Step>;
}

impl Scheduler for Fifo {
    fn choose(&mut self, queue: &EventQueue) -> Option<Step> {
        self.next_step(queue).map(Step::from_released_input)
    }
}

impl Scheduler for Random {
    fn choose(&mut self, queue: &EventQueue) -> Option<Step> {
        self.next_step(queue).map(Step::from_released_input)
    }
}

/// Replays a list of steps.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Recorded {
    steps: VecDeque<Step>,
}

impl Recorded {
    /// Creates a scheduler that replays `steps` and then stops.
    pub fn new(steps: impl IntoIterator<Item = Step>) -> Recorded {
        Recorded { steps: steps.into_iter().collect() }
    }
}

impl Scheduler for Recorded {
    fn choose(&mut self, _agenda: &EventQueue) -> Option<Step> {
        self.steps.pop_front()
    }
}

/// Runs the step that the caller selected, and stops if none is selected.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Manual {
    next: Option<Step>,
}

impl Manual {
    /// Selects the next step.
    pub fn set_next(&mut self, step: Step) {
        self.next = Some(step);
    }
}

impl Scheduler for Manual {
    fn choose(&mut self, _agenda: &EventQueue) -> Option<Step> {
        self.next.take()
    }
}
