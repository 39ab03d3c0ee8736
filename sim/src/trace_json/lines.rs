//! Converts trace events to JSON.

use serde::Serialize;

use super::{VERSION, nullify_unsafe_integers, parse_value, to_text};
use crate::simulation::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};

/// Stored hashes depend on the order of these fields.
#[derive(Serialize)]
struct Line<'a> {
    v: u8,
    seq: u64,
    at_us: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    host: Option<Host>,
    #[serde(flatten)]
    what: &'a EventKind,
}

/// Encodes an event as a JSON line, without the trailing newline.
pub fn encode(event: &TraceEvent) -> String {
    let TraceEvent { seq, at, host, ref what } = *event;
    to_text(&Line { v: VERSION, seq, at_us: at.0, host, what })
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
