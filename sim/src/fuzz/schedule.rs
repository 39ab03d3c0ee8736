//! A schedule: an initial configuration and a list of steps, which together determine a run.

use zablab_core::sorted::SortedMap;

use super::Failure;
use super::coverage::unexpected_stop;
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::RecordedRun;
use crate::frames::step_syntax;
use crate::runs::saved_run::with_times;
use crate::script::InitialState;
use crate::script::syntax::actions::{Action, ClientNames, client_name};
use crate::script::syntax::ast::{Command, Given, Script};
use crate::simulation::ids::ClientId;
use crate::simulation::op::ClientOp;
use crate::simulation::scheduler::Fifo;
use crate::simulation::step::Step;
use crate::simulation::world::World;
use crate::trace_json::TraceHash;

/// An initial configuration and the steps to execute from it.
#[derive(Clone, PartialEq, Debug)]
pub struct Schedule {
    /// The initial configuration as `given` script lines, including injected bugs.
    pub given: Vec<Given>,
    /// The steps, in execution order.
    pub steps: Vec<Step>,
}

/// The error returned when a step has no representation in a `.zlab` file.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("cannot write a .zlab file: the step \"{step}\" is not supported in scripts")]
pub struct UnrepresentableStep {
    /// The step in the form of a script line, without its arguments, such as `A: getEphemerals`.
    pub step: String,
}

impl UnrepresentableStep {
    /// Only a client request can lack a script action; every other step has a text form.
    fn new(step: &Step, names: &ClientNames) -> UnrepresentableStep {
        if let Step::Act { client, op } = step
            && let ClientOp::Request(request) = &**op
        {
            let mut opcode = format!("{:?}", request.op());
            opcode[..1].make_ascii_lowercase();
            return UnrepresentableStep {
                step: format!("{}: {opcode}", client_name(*client, names)),
            };
        }
        UnrepresentableStep { step: step_syntax::step_text(step, names) }
    }
}

impl Schedule {
    /// Creates the initial world.
    ///
    /// # Panics
    /// Panics if the initial configuration is invalid. Generated configurations are always valid.
    pub fn world(&self) -> World {
        let script: Script = self.given.iter().cloned().map(Command::Given).collect();
        let start = InitialState::new(&script).expect("a generated configuration is valid");
        World::new(start.given, start.bugs).expect("the generated disks are a valid initial state")
    }

    /// Creates the initial world for a run that is checked but never displayed.
    pub(super) fn headless_world(&self) -> World {
        self.world().without_committed_tree()
    }

    /// Replays the schedule. Returns the first failure and the number of steps up to it.
    pub fn replay(&self) -> Option<(Failure, usize)> {
        let mut world = self.headless_world();
        for (number, step) in (1..).zip(&self.steps) {
            let events = world.execute(step);
            if let Some(failure) =
                first_violation(&world).or_else(|| unexpected_stop(&world, &events))
            {
                return Some((failure, number));
            }
        }
        let violation = world.finish().first().cloned();
        violation.map(|violation| (Failure::Broken(violation), self.steps.len()))
    }

    /// Replays the schedule and hashes its trace. The hash is equal if two builds behave
    /// identically.
    pub fn trace_hash(&self) -> u64 {
        let mut world = self.headless_world();
        let mut hash = TraceHash::new(world.revision()).with_events(&world.drain_events());
        for step in &self.steps {
            for event in &world.execute(step) {
                hash.add_event(event);
            }
        }
        hash.value()
    }

    /// Converts the schedule to a `.zlab` run with the cursor at the end. Consecutive steps in
    /// default order are merged into one line.
    ///
    /// # Errors
    /// Returns the first step that the file format cannot represent.
    pub fn to_zlab(&self) -> Result<RecordedRun, UnrepresentableStep> {
        let names = self.names();
        let mut world = self.headless_world();
        let mut hash = TraceHash::new(world.revision()).with_events(&world.drain_events());

        let mut moves = Vec::new();
        for step in &self.steps {
            match (moves.last_mut(), Fifo.next_step(world.event_queue()).as_ref() == Some(step)) {
                (Some(Move::Auto(steps)), true) => *steps += 1,
                (_, true) => moves.push(Move::Auto(1)),
                (_, false) => {
                    let exact = step_syntax::to_exact_step(step).map(Move::Step);
                    let entry = exact.or_else(|| Action::from_step(step, &names).map(Move::from));
                    moves.push(entry.ok_or_else(|| UnrepresentableStep::new(step, &names))?);
                }
            }
            for event in &world.execute(step) {
                hash.add_event(event);
            }
        }

        Ok(with_times(RecordedRun::of_moves(self.given.clone(), moves, hash.value())))
    }

    /// Returns the client names by client id.
    pub fn names(&self) -> SortedMap<ClientId, String> {
        let names = self.given.iter().filter_map(|given| match given {
            Given::Clients(names) => Some(names.clone()),
            _ => None,
        });
        (1..).map(ClientId).zip(names.flatten()).collect()
    }
}

/// Returns the first invariant violation so far.
pub(super) fn first_violation(world: &World) -> Option<Failure> {
    world.violations().first().cloned().map(Failure::Broken)
}
