//! Encodes and decodes the trace events of version 0.3.0 as JSON lines.

use serde::de::Error as _;

use super::trace::TraceEvent;
use crate::compat::conversions::Convert;
use crate::trace_json::{JsonError, lines as current};

/// Encodes an event as a JSON line, without the trailing newline.
pub fn encode(event: &TraceEvent) -> String {
    current::encode(&event.to_current())
}

/// Converts an event to a JSON value, so that its fields can be looked up by name.
pub fn value(event: &TraceEvent) -> serde_json::Value {
    current::value(&event.to_current())
}

/// Converts an event to a JSON value in which integers outside JavaScript's safe range are null.
/// The only such integer is the leader id of an empty vote.
pub fn js_safe_value(event: &TraceEvent) -> serde_json::Value {
    current::js_safe_value(&event.to_current())
}

/// Decodes a JSON line into a trace event.
///
/// # Errors
/// Fails if the line is too long, malformed, or has an unsupported version. An event that is newer
/// than version 0.3.0 needs [`crate::current::trace_json::decode`].
// Like the function that it calls, it is compiled only for callers.
#[inline]
pub fn decode(line: &str) -> Result<TraceEvent, JsonError> {
    let why = "this event needs `zablab_sim::current::trace_json::decode`";
    TraceEvent::from_current(current::decode(line)?)
        .ok_or_else(|| serde_json::Error::custom(why).into())
}
