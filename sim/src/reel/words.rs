//! Formats a step as text, in `.zlab` step syntax or as a script action.

use crate::fault::Fault;
use crate::formats::zlab::Exact;
use crate::script::acts::{Act, Names};
use crate::script::spelling::to_legacy;
use crate::step::Step;

/// Formats a step in the syntax of `docs/develop/formats.md`: an exact step (section 2) or an action
/// (section 1.3).
/// The keyword has its legacy spelling, which the page parses.
pub fn step_words(step: &Step, names: &Names) -> String {
    to_legacy(&step_text(step, names))
}

/// Formats a step for people, as a script action or an exact step.
pub fn step_text(step: &Step, names: &Names) -> String {
    match exact(step) {
        Some(exact) => exact.to_string(),
        None => Act::of_step(step, names).map_or_else(String::new, |act| act.to_string()),
    }
}

/// Converts a step to its exact `.zlab` form. Returns `None` for steps that are written as actions.
pub(crate) fn exact(step: &Step) -> Option<Exact> {
    Some(match *step {
        Step::Deliver { lane, seq } => Exact::Deliver { lane, seq },
        Step::GiveUp { lane } => Exact::GiveUp { lane },
        Step::Tick { host } => Exact::Tick { host },
        Step::CompleteIo { server } => Exact::CompleteIo { server },
        Step::CompleteSnapshot { server } => Exact::CompleteSnapshot { server },
        Step::Fault(Fault::Hold { lane, seq }) => Exact::Hold { lane, seq },
        Step::Fault(Fault::Lose { lane, seq }) => Exact::Lose { lane, seq },
        Step::Fault(Fault::Release { lane }) => Exact::Release { lane },
        Step::Fault(Fault::Reset { link }) => Exact::Reset { link },
        Step::Fault(Fault::Duplicate { lane, seq }) => Exact::Duplicate { lane, seq },
        Step::Fault(Fault::Retime { lane, seq, in_us }) => Exact::Retime { lane, seq, in_us },
        Step::Planned => Exact::Planned,
        Step::Act { .. } | Step::Fault(_) | Step::Wait { .. } | Step::Ask { .. } => return None,
    })
}
