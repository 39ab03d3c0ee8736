//! Schedulers, which choose the next step. They are the only source of nondeterminism in a run.

use zablab_core::prng::Prng;

use crate::simulation::event_queue::EventQueue;
use crate::simulation::step::Step;

/// Always runs the earliest entry of the event queue, as on a network without faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Fifo;

impl Fifo {
    /// Returns the next step, or `None` if none is scheduled.
    pub fn next_step(self, queue: &EventQueue) -> Option<Step> {
        queue.first().map(Step::from)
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

    /// Returns the next step, or `None` if none is scheduled.
    pub fn next_step(&mut self, queue: &EventQueue) -> Option<Step> {
        let place = match self.prng.below(self.reorder_one_in) {
            0 => self.prng.below(self.reorder_window.min(queue.len().max(1) as u64)),
            _ => 0,
        };
        queue.iter().nth(place as usize).map(Step::from)
    }
}
