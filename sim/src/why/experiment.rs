//! One experiment: a rerun, and whether the harm occurs in it.

use std::borrow::Cow;

use zablab_core::client::CallError;
use zablab_core::wire::client::OpCode;

use super::plan::{Moment, Plan};
use super::rerun::{Progress, Rerun};
use crate::frames::sentence::{Decimal, Statement};
use crate::frames::{EndingFrame, FrameBuilder};
use crate::script::ActionTarget;
use crate::script::syntax::actions::ClientNames;
use crate::simulation::ids::ClientId;
use crate::simulation::world::World;

/// How often a rerun is examined while it waits for a late harm.
const CHECK_EVERY_US: u64 = 1_000_000;
/// The most steps that it waits for. A rerun that is this busy is in a loop, and will stay in it.
const WAITING_STEPS_MAX: u64 = 3_000;

#[derive(Clone, Debug)]
pub(super) enum Outcome {
    Persists,
    /// The harm does not occur. `instead` is another harm that does.
    Gone {
        instead: Option<Box<Statement>>,
        /// The seconds by which the harm is shorter, if that is the only difference.
        shorter_by: Option<Decimal>,
        /// The seconds by which such a harm begins later, if that makes it another one.
        later_by: Option<Decimal>,
        has_missed_pick: bool,
        /// See [`rejected_requests`].
        rejected: Vec<(ClientId, OpCode)>,
    },
    /// The remaining settings are invalid.
    Invalid,
    /// The rerun, or the whole search, has reached its limit.
    Unknown,
}

/// What the experiments look for.
#[derive(Clone, Debug)]
pub(super) struct Question {
    pub(super) harm: EndingFrame,
    /// Whether the invariants that need a finished run are checked.
    pub(super) checks_end: bool,
    /// How long a rerun waits beyond the end of the run. Leaving out an action that made no
    /// difference can still delay the harm.
    pub(super) patience_us: u64,
}

#[derive(Debug)]
pub(super) struct Experiment {
    pub(super) rerun: Rerun,
    /// The next moment at which the rerun is examined.
    check_at: Moment,
}

impl Experiment {
    pub(super) fn new(plan: &Plan, rerun: Rerun) -> Experiment {
        Experiment { rerun, check_at: plan.end }
    }

    /// Continues while `budget` has steps left. Returns the outcome once it is known.
    pub(super) fn advance(
        &mut self,
        plan: &Plan,
        question: &Question,
        budget: &mut u64,
    ) -> Option<Outcome> {
        loop {
            let progress = self.rerun.advance(plan, self.check_at, budget);
            if progress == Progress::OutOfBudget {
                return None;
            }

            let (world, frames) = observe(self.rerun.simulation.world(), question.checks_end);
            if frames.has_harm(&world, &question.harm) {
                return Some(Outcome::Persists);
            }
            if progress == Progress::Abandoned && self.check_at.at_us == plan.end.at_us {
                return Some(Outcome::Unknown);
            }
            let is_over = self.check_at.at_us >= plan.end.at_us + question.patience_us;
            if is_over || progress == Progress::Abandoned {
                let later_by = frames.postponement(&world, &question.harm);
                let other = if later_by.is_none() { frames.harms().next() } else { None };
                return Some(Outcome::Gone {
                    instead: other.map(|ending| Box::new(ending.harm.clone())),
                    later_by,
                    shorter_by: frames.shortening(&world, &question.harm),
                    has_missed_pick: self.rerun.has_missed_pick,
                    rejected: rejected_requests(&world),
                });
            }

            self.rerun.limit_steps(WAITING_STEPS_MAX);
            self.check_at = Moment::at(self.check_at.at_us + CHECK_EVERY_US);
        }
    }
}

/// Describes a world as the lab would. With `checks_end`, that is a copy on which the run is over.
pub(crate) fn observe(world: &World, checks_end: bool) -> (Cow<'_, World>, FrameBuilder) {
    let mut world = Cow::Borrowed(world);
    if checks_end {
        world.to_mut().finish();
    }
    let frames = FrameBuilder::new(&world, 0, &ClientNames::new());
    (world, frames)
}

/// Returns the kinds of request that a server has answered with an error, for each client.
pub(super) fn rejected_requests(world: &World) -> Vec<(ClientId, OpCode)> {
    let mut rejected = Vec::new();
    for (id, client) in world.clients() {
        for call in client.history() {
            let kind = (id, call.request.op());
            if let Some((_, outcome)) = &call.returned
                && matches!(outcome.result, Err(CallError::Refused { .. }))
                && !rejected.contains(&kind)
            {
                rejected.push(kind);
            }
        }
    }
    rejected
}
