//! Formats a step as text, in `.zlab` step syntax or as a script action.

use crate::formats::zlab::ExactStep;
use crate::script::syntax::actions::{Action, ClientNames};
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;

/// Formats a step as a script action or an exact step.
pub fn step_text(step: &Step, names: &ClientNames) -> String {
    match to_exact_step(step) {
        Some(exact) => exact.to_string(),
        None => Action::from_step(step, names).map_or_else(String::new, |act| act.to_string()),
    }
}

/// Converts a step to its exact `.zlab` form. Returns `None` for steps that are written as actions.
pub(crate) fn to_exact_step(step: &Step) -> Option<ExactStep> {
    Some(match *step {
        Step::Deliver { lane, seq } => ExactStep::Deliver { lane, seq },
        Step::GiveUp { lane } => ExactStep::GiveUp { lane },
        Step::Tick { host } => ExactStep::Tick { host },
        Step::CompleteIo { server } => ExactStep::CompleteIo { server },
        Step::CompleteSnapshot { server } => ExactStep::CompleteSnapshot { server },
        Step::Fault(fault) => match fault {
            Fault::Hold { lane, seq } => ExactStep::Hold { lane, seq },
            Fault::Drop { lane, seq } => ExactStep::Drop { lane, seq },
            Fault::Release { lane } => ExactStep::Release { lane },
            Fault::Reset { link } => ExactStep::Reset { link },
            Fault::Duplicate { lane, seq } => ExactStep::Duplicate { lane, seq },
            Fault::Retime { lane, seq, in_us } => ExactStep::Retime { lane, seq, in_us },
            _ => return None,
        },
        Step::Planned => ExactStep::Planned,
        Step::Act { .. }
        | Step::TemporaryFault { .. }
        | Step::Wait { .. }
        | Step::Ask { .. }
        | Step::AskPhase { .. } => {
            return None;
        }
    })
}
