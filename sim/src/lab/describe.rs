//! The request `describe`, which turns the lines that the page sends or has stored into data.

use super::messages::Payload;
use crate::formats::zlab::ExactStep;
use crate::frames::ActionDetails;
use crate::script::Action;
use crate::script::syntax::actions::ClientNames;
use crate::trace_json::to_text;

pub(super) fn describe_lines(lines: &[String]) -> Payload {
    let details: Vec<Option<ActionDetails>> = lines.iter().map(|line| describe(line)).collect();
    Payload::Data(to_text(&details))
}

/// Returns `None` if the line is neither an action nor an exact step.
fn describe(line: &str) -> Option<ActionDetails> {
    if let Ok(action) = Action::parse(line) {
        return Some(ActionDetails::of_action(&action));
    }
    let text = line.strip_prefix("step ").unwrap_or(line);
    let step = ExactStep::try_from(text.to_owned()).ok()?.into();
    Some(ActionDetails::of_step(&step, &ClientNames::new()))
}
