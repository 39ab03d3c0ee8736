//! Converts trace events to JSON.

use super::{nullify_unsafe_integers, parse_value, writer};
use crate::simulation::trace::TraceEvent;

/// Encodes an event as a JSON line, without the trailing newline.
pub fn encode(event: &TraceEvent) -> String {
    writer::event_to_text(event)
}

/// Converts an event to a JSON value, so that its fields can be looked up by name.
pub fn value(event: &TraceEvent) -> serde_json::Value {
    parse_value(&encode(event))
}

/// Converts an event to a JSON value in which integers outside JavaScript's safe range are null.
/// The only such integer is the leader id of an empty vote.
pub(crate) fn js_safe_value(event: &TraceEvent) -> serde_json::Value {
    let mut value = value(event);
    nullify_unsafe_integers(&mut value);
    value
}
