//! Schedulers, which choose the next step. They are the only source of nondeterminism in a run.

use std::collections::VecDeque;

use zablab_core::prng::Prng;

use crate::event_queue::{EventQueue, QueueEntry};
use crate::simulation::step::Step;

#[doc(hidden)]
pub use crate::compat::scheduler::*;

/// Picks the next step.
pub trait Scheduler {
    /// Returns the next step, or `None` to stop.
    fn choose(&mut self, queue: &EventQueue) -> Option<Step>;
}

/// Always runs the earliest entry of the event queue, as on a network without faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Fifo;

impl Scheduler for Fifo {
    fn choose(&mut self, queue: &EventQueue) -> Option<Step> {
        queue.first().map(QueueEntry::step)
    }
}

/// Usually runs the earliest entry, and occasionally a later one. The frequency and distance of the
/// reordering depend on the seed, so that different seeds explore different kinds of schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Random {
    prng: Prng,
    /// A step is reordered with probability 1/N.
    reorder_one_in: u64,
    /// A reordered step is chosen from the first N entries.
    reorder_window: u64,
}

impl Random {
    /// Creates a scheduler from a seed.
    pub fn new(seed: u64) -> Random {
        let mut prng = Prng::new(seed);
        let reorder_one_in = [2, 5, 20, 100][prng.below(4) as usize];
        let reorder_window = [2, 4, 16][prng.below(3) as usize];
        Random { prng, reorder_one_in, reorder_window }
    }
}

impl Scheduler for Random {
    fn choose(&mut self, queue: &EventQueue) -> Option<Step> {
        let place = match self.prng.below(self.reorder_one_in) {
            0 => self.prng.below(self.reorder_window.min(queue.len().max(1) as u64)),
            _ => 0,
        };
        queue.iter().nth(place as usize).map(QueueEntry::step)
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
