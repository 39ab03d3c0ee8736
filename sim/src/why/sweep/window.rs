//! Finds the steps at which a fault is tried, by running without the fault and all that follows it.
//!
//! That run consists of episodes: bursts of activity with only heartbeats between them. The window
//! is the episode of the last request before the fault. If the fault has interrupted a later
//! episode, such as an election, it is that one. A fault before all activity is tried during the
//! first activity after it.

use super::trial::{QUIET_US, has_disk_work};
use crate::script::{ActionTarget, Failure};
use crate::simulation::step::Step;
use crate::why::plan::{Moment, Operation, Plan, What};
use crate::why::rerun::{Progress, Rerun};

/// The most moments in one sweep. A write takes about 20 steps, and an election about 100.
pub(super) const MOMENTS_MAX: usize = 400;
/// The longest time that a window extends beyond the fault's own moment.
const HORIZON_US: u64 = 120_000_000;

/// A place between two steps of the run without the fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Place {
    pub(super) position: u64,
    /// The number of remaining operations. Some of them take no step.
    remaining: usize,
    /// The candidate whose action has led here, unless it was a scheduled step.
    pub(super) action: Option<usize>,
}

impl Place {
    fn of(rerun: &Rerun) -> Place {
        Place { position: rerun.simulation.position, remaining: rerun.agenda.len(), action: None }
    }

    /// Advances the run without the fault to this place.
    pub(super) fn seek(self, plan: &Plan, rerun: &mut Rerun) {
        while rerun.simulation.position < self.position || rerun.agenda.len() > self.remaining {
            if rerun.advance(plan, Moment::at(u64::MAX), &mut 1) != Progress::OutOfBudget {
                return;
            }
        }
    }
}

/// The places of an episode.
#[derive(Debug)]
pub(super) struct Window {
    /// The run at the first place.
    pub(super) start: Rerun,
    pub(super) places: Vec<Place>,
    /// The index of the place at which the original run has its fault.
    pub(super) own: Option<usize>,
    /// The index of the last place that follows more than a heartbeat.
    last_active: usize,
    pub(super) is_truncated: bool,
}

impl Window {
    fn new(rerun: &Rerun) -> Window {
        let places = vec![Place::of(rerun)];
        Window { start: rerun.clone(), places, own: None, last_active: 0, is_truncated: false }
    }

    pub(super) fn has_scheduled_steps(&self) -> bool {
        self.places[1..=self.last_active].iter().any(|place| place.action.is_none())
    }

    /// Returns true if the original fault comes after all activity of the window.
    pub(super) fn precedes_fault(&self) -> bool {
        self.own.is_none_or(|own| own == self.last_active)
    }

    fn is_interrupted(&self) -> bool {
        self.own.is_some_and(|own| own > 0 && own < self.last_active)
    }
}

/// Returns the operations before a fault, and an empty one that marks the fault's own moment.
pub(super) fn operations_before(plan: &Plan, fault: usize) -> Vec<Operation> {
    let mut operations = plan.operations[..=fault].to_vec();
    operations[fault].what = What::Replaced(Vec::new());
    operations
}

/// A search for the window, which takes a limited number of steps at a time.
#[derive(Debug)]
pub(super) struct WindowSearch {
    rerun: Rerun,
    horizon: Moment,
    /// The number of operations that remain after the last request, if there is a request.
    after_request: Option<usize>,
    current: Option<Window>,
    best: Option<Window>,
}

impl WindowSearch {
    /// `fault` is the index of the fault's first operation.
    pub(super) fn new(plan: &Plan, fault: usize) -> Result<WindowSearch, Failure> {
        let request = plan.operations[..fault].iter().rposition(is_request);
        let operations = operations_before(plan, fault);
        Ok(WindowSearch {
            rerun: Rerun::from_checkpoint(plan, request.unwrap_or(0), operations)?,
            horizon: Moment::at(plan.operations[fault].moment.at_us + HORIZON_US),
            after_request: request.map(|request| fault - request),
            current: None,
            best: None,
        })
    }

    /// Continues while `budget` has steps left. Returns the window once it is known.
    pub(super) fn advance(&mut self, plan: &Plan, budget: &mut u64) -> Option<Window> {
        while *budget > 0 {
            *budget -= 1;
            if self.is_episode_over() {
                self.close_episode();
            }
            let is_past_fault = self.rerun.agenda.is_empty();
            if (is_past_fault && self.current.is_none()) || !self.take_step(plan) {
                self.close_episode();
                return Some(self.best.take().unwrap_or_else(|| Window::new(&self.rerun)));
            }
        }
        None
    }

    /// Takes a scheduled step or a whole action. Returns false at the end of the run.
    fn take_step(&mut self, plan: &Plan) -> bool {
        let rerun = &mut self.rerun;
        let activity_count = rerun.simulation.observations().activity_count;
        let action = rerun.due_operation().map(|it| it.candidate);
        loop {
            if rerun.advance(plan, self.horizon, &mut 1) != Progress::OutOfBudget {
                return false;
            }
            if !rerun
                .agenda
                .front()
                .is_some_and(|it| it.is_immediate && Some(it.candidate) == action)
            {
                break;
            }
        }

        if self.after_request.is_none_or(|remaining| rerun.agenda.len() <= remaining) {
            let is_active = rerun.simulation.observations().activity_count > activity_count;
            self.add_place(action, is_active);
        }
        true
    }

    fn add_place(&mut self, action: Option<usize>, is_active: bool) {
        let is_own = action.is_some() && self.rerun.agenda.is_empty();
        if self.current.is_none() && !is_active && !is_own {
            return;
        }
        let window = self.current.get_or_insert_with(|| Window::new(&self.rerun));

        // An operation without steps adds no moment.
        let mut place = Place::of(&self.rerun);
        let same = window.places.pop_if(|last| last.position == place.position);
        place.action = if is_active { action } else { same.and_then(|it| it.action) };
        let index = window.places.len();
        window.places.push(place);

        window.is_truncated = window.places.len() == MOMENTS_MAX;
        if is_active {
            window.last_active = index;
        }
        if is_own {
            window.own = Some(index);
        }
    }

    fn is_episode_over(&self) -> bool {
        let Some(window) = &self.current else { return false };
        let simulation = &self.rerun.simulation;
        let world = simulation.world();
        let is_busy = has_disk_work(world) || world.clients().any(|(_, it)| it.pending() > 0);

        let operation_us = self.rerun.due_operation().map(|it| it.moment.at_us);
        let next_us = operation_us.or(simulation.next_due_us()).unwrap_or(u64::MAX);
        let active_us = simulation.elapsed_us() - simulation.idle_us();
        window.is_truncated || (!is_busy && next_us > active_us + QUIET_US)
    }

    fn close_episode(&mut self) {
        let Some(mut window) = self.current.take() else { return };
        // Without a request, the last episode with any activity is the closest to the fault.
        let is_closer = self.after_request.is_none() && window.has_scheduled_steps();
        if self.best.is_none() || is_closer || window.is_interrupted() {
            window.places.truncate(window.last_active + 1);
            window.own.take_if(|own| *own > window.last_active);
            self.best = Some(window);
        }
    }
}

fn is_request(operation: &Operation) -> bool {
    match operation.steps.first() {
        Some(Step::Act { op, .. }) => !op.ends_connection(),
        Some(Step::Ask { .. } | Step::AskPhase { .. }) => true,
        _ => false,
    }
}
