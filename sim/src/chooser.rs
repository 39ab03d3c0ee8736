//! Schedulers, which choose the next step. They are the only source of nondeterminism in a run.

use std::collections::VecDeque;

use zablab_core::prng::Prng;

use crate::agenda::{Agenda, Entry};
use crate::step::Step;

/// Picks the next step.
pub trait Chooser {
    /// Returns the next step, or `None` to stop.
    fn choose(&mut self, agenda: &Agenda) -> Option<Step>;
}

/// Always runs the earliest entry of the event queue, as on a network without faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Fifo;

impl Chooser for Fifo {
    fn choose(&mut self, agenda: &Agenda) -> Option<Step> {
        agenda.first().map(Entry::step)
    }
}

/// Usually runs the earliest entry, and occasionally a later one. The frequency and distance of the
/// reordering depend on the seed, so that runs differ in character and not only in detail.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Random {
    prng: Prng,
    /// A step is reordered with probability 1/N.
    one_in: u64,
    /// A reordered step is chosen from the first N entries.
    reach: u64,
}

impl Random {
    /// Creates a scheduler from a seed.
    pub fn new(seed: u64) -> Random {
        let mut prng = Prng::new(seed);
        let one_in = [2, 5, 20, 100][prng.below(4) as usize];
        let reach = [2, 4, 16][prng.below(3) as usize];
        Random { prng, one_in, reach }
    }
}

impl Chooser for Random {
    fn choose(&mut self, agenda: &Agenda) -> Option<Step> {
        let place = match self.prng.below(self.one_in) {
            0 => self.prng.below(self.reach.min(agenda.len().max(1) as u64)),
            _ => 0,
        };
        agenda.iter().nth(place as usize).map(Entry::step)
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

impl Chooser for Recorded {
    fn choose(&mut self, _agenda: &Agenda) -> Option<Step> {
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
    pub fn point_at(&mut self, step: Step) {
        self.next = Some(step);
    }
}

impl Chooser for Manual {
    fn choose(&mut self, _agenda: &Agenda) -> Option<Step> {
        self.next.take()
    }
}
