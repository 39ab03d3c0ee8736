//! Converts between trace events and their JSON lines.

use serde::Deserialize;
use zablab_core::types::MonoTime;

use super::{JsonError, LINE_LEN_MAX, VERSION, nullify_unsafe_integers, parse_value, writer};
use crate::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};

/// The fields of a line. [`writer`] writes them in this order.
#[derive(Deserialize)]
struct EventLine {
    v: u8,
    seq: u64,
    at_us: u64,
    #[serde(default)]
    host: Option<Host>,
    #[serde(flatten)]
    what: EventKind,
}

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
pub fn js_safe_value(event: &TraceEvent) -> serde_json::Value {
    let mut value = value(event);
    nullify_unsafe_integers(&mut value);
    value
}

/// Decodes a JSON line into a trace event.
///
/// # Errors
/// Fails if the line is too long, malformed, or has an unsupported version.
// The deserializers would be a sixth of this crate's code. `inline` compiles them only for callers.
#[inline]
pub fn decode(line: &str) -> Result<TraceEvent, JsonError> {
    if line.len() > LINE_LEN_MAX {
        return Err(JsonError::TooLong { len: line.len() });
    }
    let EventLine { v, seq, at_us, host, what } = serde_json::from_str::<EventLine>(line)?;
    if v != VERSION {
        return Err(JsonError::Version { version: v });
    }
    Ok(TraceEvent { seq, at: MonoTime(at_us), host, what })
}
