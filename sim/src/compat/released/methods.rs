//! The released methods of the types that are the same in both interfaces.

use zablab_core::types::MonoTime;

use super::ast::Script;
use super::fault::{Fault, FaultEffect};
use super::step::Step;
use super::trace::{TraceEvent, current_events, released_events};
use super::zlab::RecordedRun;
use crate::compat::conversions::Convert;
use crate::event_queue::QueueEntry;
use crate::formats::zlab::ExactStep;
use crate::frames::{Frame, FrameBuilder};
use crate::ids::Host;
use crate::lab::messages::Problem;
use crate::lab::transcript::Transcript;
use crate::link::Net;
use crate::script::events::FlatEvent;
use crate::script::{Allowance, Failure, FaultBudget, InitialState, InitialStateError, OverBudget};
use crate::simulation::fault::FaultEffect as CurrentEffect;
use crate::trace_json::TraceHash;
use crate::why::Source;
use crate::world::World;

/// Released copies of a world's lists, for the methods that return a reference.
struct ReleasedLists {
    events: Vec<TraceEvent>,
    effects: Vec<(FaultEffect, MonoTime)>,
}

impl World {
    /// Like [`World::execute`], for the steps and events of version 0.3.0. It omits newer events.
    pub fn apply(&mut self, step: &Step) -> Vec<TraceEvent> {
        released_events(self.execute(&step.to_current()))
    }

    /// Like [`World::can_execute`], for the steps of version 0.3.0.
    pub fn can_apply(&self, step: &Step) -> bool {
        self.can_execute(&step.to_current())
    }

    /// Returns the trace events that have not been taken yet.
    pub fn events(&self) -> &[TraceEvent] {
        &self.released_lists().events
    }

    /// Like [`World::drain_events`], for the events of version 0.3.0. It omits newer ones.
    pub fn take_events(&mut self) -> Vec<TraceEvent> {
        released_events(self.drain_events())
    }

    /// Returns the scheduled steps and their due times, earliest first.
    pub fn scheduled_steps(&self) -> Vec<(MonoTime, Step)> {
        self.event_queue().iter().map(|entry| (entry.due, entry.step())).collect()
    }

    /// Returns the effects of the active temporary faults with their end times, oldest first. It
    /// omits those that are newer than version 0.3.0.
    pub fn temporary_faults(&self) -> &[(FaultEffect, MonoTime)] {
        &self.released_lists().effects
    }

    fn released_lists(&self) -> &ReleasedLists {
        self.cache.get_or_init(|| {
            let released = |(effect, end)| Some((FaultEffect::from_current(effect)?, end));
            ReleasedLists {
                events: released_events(self.new_events().to_vec()),
                effects: self.temporary_effects().iter().copied().filter_map(released).collect(),
            }
        })
    }

    /// Returns the time at which an effect ends, if it is active and temporary.
    pub fn fault_end(&self, effect: FaultEffect) -> Option<MonoTime> {
        self.effect_end(effect.into_current())
    }
}

impl Net {
    /// Applies a network fault or repair.
    pub fn inject(&mut self, now: MonoTime, fault: Fault) {
        self.apply_fault(now, fault.into_current());
    }

    /// Returns true if traffic from one host to another is blocked.
    pub fn is_blocked(&self, from: Host, to: Host) -> bool {
        match FaultEffect::Blocked(from, to).into_current() {
            CurrentEffect::PortBlocked(server, port) => self.is_port_blocked(server, port),
            _ => self.is_link_blocked(from, to),
        }
    }
}

impl QueueEntry {
    /// Returns the step that runs this entry.
    pub fn step(&self) -> Step {
        Step::from_released_input(self.into())
    }
}

impl ExactStep {
    /// Converts this value to a simulator step.
    pub fn step(self) -> Step {
        Step::from_released_input(self.into())
    }
}

impl TraceHash {
    /// Like [`TraceHash::add_event`], for an event of version 0.3.0.
    pub fn add(&mut self, event: &TraceEvent) {
        self.add_event(&event.to_current());
    }

    /// Like [`TraceHash::with_events`], for the events of version 0.3.0.
    pub fn with(self, events: &[TraceEvent]) -> TraceHash {
        self.with_events(&current_events(events))
    }
}

impl InitialState {
    /// Like [`InitialState::new`], for a script of version 0.3.0.
    ///
    /// # Errors
    /// Returns the line number and error of the first invalid `given` line.
    pub fn from_script(script: &Script) -> Result<InitialState, (u32, InitialStateError)> {
        InitialState::new(&script.to_current())
    }
}

impl FaultBudget {
    /// Like [`FaultBudget::charge_steps`], for the steps of version 0.3.0.
    ///
    /// # Errors
    /// Fails at the first step that the budget does not cover.
    pub fn charge<'a>(
        &self,
        steps: impl Iterator<Item = &'a Step>,
    ) -> Result<Vec<Allowance>, OverBudget> {
        self.charge_steps(steps.map(Step::to_current).collect::<Vec<_>>().iter())
    }
}

impl FlatEvent {
    /// Like [`FlatEvent::new`], for an event of version 0.3.0.
    pub fn from_event(event: &TraceEvent) -> FlatEvent {
        FlatEvent::new(&event.to_current())
    }
}

impl FrameBuilder {
    /// Like [`FrameBuilder::frame_of_state`], for the events of version 0.3.0.
    pub fn full_frame(&self, world: &World, events: &[TraceEvent]) -> Frame {
        self.frame_of_state(world, &current_events(events))
    }

    /// Like [`FrameBuilder::frame_of_step`], for the steps and events of version 0.3.0.
    pub fn next_frame(&mut self, world: &World, step: &Step, events: &[TraceEvent]) -> Frame {
        self.frame_of_step(world, &step.to_current(), &current_events(events))
    }
}

impl Transcript {
    /// Like [`Transcript::from_script`], for a script of version 0.3.0.
    pub fn of_script(script: &Script) -> Result<Transcript, Problem> {
        Transcript::from_script(&script.to_current())
    }

    /// Like [`Transcript::from_run`], for a run of version 0.3.0.
    pub fn of_run(file: &RecordedRun) -> Result<Transcript, Problem> {
        Transcript::from_run(&file.to_current())
    }
}

impl Source {
    /// Like [`Source::play`], for a script of version 0.3.0.
    pub fn from_script(script: &Script) -> Result<Source, Failure> {
        Source::play(&script.to_current())
    }

    /// Like [`Source::up_to_cursor`], for a run of version 0.3.0.
    pub fn from_run(run: &RecordedRun) -> Source {
        Source::up_to_cursor(&run.to_current())
    }
}
