//! Decodes a JSON object into a request and checks its limits.
//!
//! Unknown fields are ignored, and `null` fields count as absent.

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::request::Request;
use super::{MessageError, REQUEST_LEN_MAX, Source, StepSelection, VERSION};
use crate::formats::zlab::ExactStep;
use crate::script::STEPS_MAX;
use crate::trace_json::SAFE_INTEGER_MAX;

/// The largest allowed value of each numeric field.
const LIMITS: [(&str, u64); 9] = [
    ("id", SAFE_INTEGER_MAX),
    ("until_us", SAFE_INTEGER_MAX),
    ("at_us", SAFE_INTEGER_MAX),
    ("branch", SAFE_INTEGER_MAX),
    ("position", SAFE_INTEGER_MAX),
    ("from", SAFE_INTEGER_MAX),
    ("to", SAFE_INTEGER_MAX),
    ("max_steps", STEPS_MAX),
    ("count", STEPS_MAX),
];

/// Decodes a request, and returns it with its id.
pub fn decode_request(value: &Value) -> Result<(u64, Request), MessageError> {
    // An error response has the id if it is valid, whatever else is wrong.
    let id = value["id"].as_u64().filter(|id| *id <= SAFE_INTEGER_MAX);
    let Some(mut fields) = value.as_object().cloned() else {
        return Err(MessageError::Syntax { why: "expected a JSON object".to_owned(), id });
    };
    fields.retain(|_, value| !value.is_null());

    let Version { v: version } = deserialize(value, id)?;
    if version != VERSION {
        return Err(MessageError::Version { version, id });
    }
    check_limits(&fields, id)?;

    let Header { id, kind } = deserialize(value, id)?;
    let tagged = Value::from_iter([(kind, Value::Object(fields))]);
    Ok((id, deserialize(&tagged, Some(id))?))
}

#[derive(Deserialize)]
struct Version {
    v: u64,
}

#[derive(Deserialize)]
struct Header {
    id: u64,
    #[serde(rename = "do")]
    kind: String,
}

/// Deserializes `value`, with the path of an invalid field in the error message.
fn deserialize<T: DeserializeOwned>(value: &Value, id: Option<u64>) -> Result<T, MessageError> {
    serde_path_to_error::deserialize(value)
        .map_err(|error| MessageError::Syntax { why: error.to_string(), id })
}

fn check_limits(fields: &Map<String, Value>, id: Option<u64>) -> Result<(), MessageError> {
    for (field, max) in LIMITS {
        if let Some(value) = fields.get(field).and_then(Value::as_u64).filter(|n| *n > max) {
            return Err(MessageError::TooGreat { field, value, max, id });
        }
    }
    match fields.values().filter_map(Value::as_str).map(str::len).max() {
        Some(len) if len > REQUEST_LEN_MAX => Err(MessageError::TooLong { len }),
        _ => Ok(()),
    }
}

/// The fields of an `open` request, exactly one of which must be present.
#[derive(Deserialize)]
pub(super) struct SourceFields {
    script: Option<String>,
    played: Option<String>,
    zlab: Option<String>,
    link: Option<String>,
    recording: Option<String>,
}

impl TryFrom<SourceFields> for Source {
    type Error = &'static str;

    fn try_from(fields: SourceFields) -> Result<Source, Self::Error> {
        match (fields.script, fields.played, fields.zlab, fields.link, fields.recording) {
            (Some(script), None, None, None, None) => Ok(Source::Script(script)),
            (None, Some(script), None, None, None) => Ok(Source::Played(script)),
            (None, None, Some(link), None, None) => Ok(Source::Zlab(link)),
            (None, None, None, Some(link), None) => Ok(Source::Link(link)),
            (None, None, None, None, Some(data)) => Ok(Source::Recording(data)),
            _ => Err("expected exactly one of `script`, `played`, `zlab`, `link`, `recording`"),
        }
    }
}

/// The fields of a `step` request, exactly one of which must be present.
#[derive(Deserialize)]
pub(super) struct StepFields {
    count: Option<u64>,
    step: Option<ExactStep>,
}

impl TryFrom<StepFields> for StepSelection {
    type Error = &'static str;

    fn try_from(fields: StepFields) -> Result<StepSelection, Self::Error> {
        match (fields.count, fields.step) {
            (Some(count), None) => Ok(StepSelection::Count(count)),
            (None, Some(step)) => Ok(StepSelection::Step(step)),
            _ => Err("expected exactly one of `count`, `step`"),
        }
    }
}
