//! The released [`Request`], which is a subset of the lab's requests.

use serde::Serialize;
use zablab_core::types::{MonoTime, ServerId};

use crate::lab::Lab;
use crate::lab::editor::messages::EditorTask;
use crate::lab::messages::request as internal;
use crate::lab::messages::{
    Done, ExportFormat, FramesRequest, MessageError, Problem, REQUEST_LEN_MAX, Response, Source,
    StepSelection, TaskRange, VERSION, VersionedMessage, decode_request,
};
use crate::trace_json::to_text;

/// A request and its id.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestEnvelope {
    /// The request id, chosen by the page and echoed in the response.
    pub id: u64,
    /// The request itself.
    pub ask: Request,
}

/// A request from the page to the simulator.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "do", rename_all = "lowercase")]
#[cfg_attr(feature = "ts", ts(rename = "RunRequest"))]
pub enum Request {
    /// Opens a run.
    Open(Source),
    /// Continues the open recording of real servers, and returns the new frames of branch 0. The
    /// current branch and position are unchanged, except that the end of a saved file restores
    /// its branches and cursor.
    Feed {
        /// The next bytes of the recording, in base64. May be empty.
        data: String,
        /// The number of steps after which no further record is replayed.
        max_steps: u64,
        /// Whether these are the last bytes.
        #[serde(default, skip_serializing_if = "is_false")]
        #[cfg_attr(feature = "ts", ts(optional, as = "Option<bool>"))]
        end: bool,
        /// Whether to omit the frames of the new steps.
        #[serde(default, skip_serializing_if = "is_false")]
        #[cfg_attr(feature = "ts", ts(optional, as = "Option<bool>"))]
        skip_frames: bool,
    },
    /// Lets the scheduler take steps.
    Advance {
        /// The simulated time to stop at, in microseconds.
        until_us: MonoTime,
        /// The maximum number of steps to take.
        max_steps: u64,
    },
    /// Takes a given number of steps, or one specific step.
    Step(StepSelection),
    /// Performs an action. Acting at an earlier position creates a branch.
    Act {
        /// A script action, or a `step` line of the `.zlab` format.
        line: String,
        /// The simulated time to act at, in microseconds, unless another step is due earlier.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "ts", ts(optional))]
        at_us: Option<MonoTime>,
    },
    /// Moves to a position on a branch.
    Seek {
        /// The branch index.
        branch: u64,
        /// The number of steps from the start of the run.
        position: u64,
        /// Whether to discard the branch's later steps, which the page has not shown yet.
        #[serde(default, skip_serializing_if = "is_false")]
        #[cfg_attr(feature = "ts", ts(optional, as = "Option<bool>"))]
        forget: bool,
    },
    /// Returns the frames of a range of a branch without changing the current position.
    Frames {
        /// The branch index.
        branch: u64,
        /// The start position (exclusive).
        from: u64,
        /// The end position (inclusive).
        to: u64,
    },
    /// Executes a task of the scenario editor. The run is unchanged, and need not be open.
    Editor {
        /// The task.
        task: EditorTask,
    },
    /// Returns the state at the current position.
    View {
        /// The server to describe in detail. If absent, only the summary is returned.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "ts", ts(optional))]
        server: Option<ServerId>,
    },
    /// Computes the answer to a lesson question on a copy of the run.
    Predict {
        /// A `predict` line of a script.
        line: String,
    },
    /// Evaluates a predicate at the current position.
    Check {
        /// The predicate, in script syntax.
        predicate: String,
    },
    /// Evaluates a task's predicates at every position in a range of a branch.
    Judge(TaskRange),
    /// Creates an exercise from the current branch, with its question at the current position.
    Exercise {
        /// The exercise's `given` lines, without that keyword.
        settings: Vec<String>,
    },
    /// Completes the last word of a zkCli command line.
    Complete {
        /// The name of the console's client, which need not exist yet.
        client: String,
        /// The line up to the caret.
        line: String,
    },
    /// Sets or removes the fault budget, and returns its use up to the current position.
    Restrict {
        /// The arguments of an `allow` line. If absent, all actions are allowed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "ts", ts(optional))]
        allow: Option<String>,
        /// The position from which actions are counted.
        from: u64,
    },
    /// Exports the run.
    Export {
        /// The export format.
        r#as: ExportFormat,
    },
}

impl Lab {
    /// Executes a request and returns the response with the request's id.
    pub fn respond(&mut self, request: RequestEnvelope) -> Response {
        self.respond_to(request.id, request.ask.into())
    }

    /// Executes a request.
    ///
    /// # Errors
    /// Fails if the request is invalid or cannot be executed. The run is then unchanged.
    pub fn handle(&mut self, ask: Request) -> Result<Done, Problem> {
        self.execute(ask.into())
    }
}

impl RequestEnvelope {
    /// Encodes the request as JSON.
    pub fn encode(&self) -> String {
        let form = VersionedMessage { v: VERSION, id: self.id, body: &self.ask };
        to_text(&form)
    }

    /// Decodes a request and checks its limits. Script lines in the request are not parsed.
    ///
    /// # Errors
    /// Returns a [`MessageError`], which [`Response::from_decode_error`] converts to a response.
    pub fn decode(text: &str) -> Result<RequestEnvelope, MessageError> {
        if text.len() > REQUEST_LEN_MAX {
            return Err(MessageError::TooLong { len: text.len() });
        }
        match serde_json::from_str(text) {
            Ok(value) => RequestEnvelope::from_value(&value),
            Err(error) => Err(MessageError::Syntax { why: error.to_string(), id: None }),
        }
    }

    /// Decodes a request from a JSON value and checks its limits, like [`RequestEnvelope::decode`].
    ///
    /// # Errors
    /// Returns a [`MessageError`], which [`Response::from_decode_error`] converts to a response.
    pub fn from_value(value: &serde_json::Value) -> Result<RequestEnvelope, MessageError> {
        let (id, request) = decode_request(value)?;
        let Some(ask) = to_released(request) else {
            let why = format!("the request {} needs `Lab::respond_to_json`", value["do"]);
            return Err(MessageError::Syntax { why, id: Some(id) });
        };
        Ok(RequestEnvelope { id, ask })
    }
}

impl From<Request> for internal::Request {
    fn from(request: Request) -> Self {
        match request {
            Request::Advance { until_us, max_steps } => {
                Self::Advance { until_us, max_steps, abridge_from: None }
            }
            Request::Frames { branch, from, to } => {
                Self::Frames(FramesRequest { branch, from, to, ..FramesRequest::default() })
            }
            Request::Open(source) => Self::Open(source),
            Request::Feed { data, max_steps, end, skip_frames } => {
                Self::Feed { data, max_steps, end, skip_frames }
            }
            Request::Step(selection) => Self::Step(selection),
            Request::Act { line, at_us } => Self::Act { line, at_us },
            Request::Seek { branch, position, forget } => Self::Seek { branch, position, forget },
            Request::Editor { task } => Self::Editor { task },
            Request::View { server } => Self::View { server },
            Request::Predict { line } => Self::Predict { line },
            Request::Check { predicate } => Self::Check { predicate },
            Request::Judge(range) => Self::Judge(range),
            Request::Exercise { settings } => Self::Exercise { settings },
            Request::Complete { client, line } => Self::Complete { client, line },
            Request::Restrict { allow, from } => Self::Restrict { allow, from },
            Request::Export { r#as } => Self::Export { r#as },
        }
    }
}

/// Drops the fields that the released type lacks. Returns `None` if it lacks the request.
fn to_released(request: internal::Request) -> Option<Request> {
    use internal::Request as Internal;
    Some(match request {
        Internal::Advance { until_us, max_steps, .. } => Request::Advance { until_us, max_steps },
        Internal::Frames(FramesRequest { branch, from, to, .. }) => {
            Request::Frames { branch, from, to }
        }
        Internal::Open(source) => Request::Open(source),
        Internal::Feed { data, max_steps, end, skip_frames } => {
            Request::Feed { data, max_steps, end, skip_frames }
        }
        Internal::Step(selection) => Request::Step(selection),
        Internal::Act { line, at_us } => Request::Act { line, at_us },
        Internal::Seek { branch, position, forget } => Request::Seek { branch, position, forget },
        Internal::Editor { task } => Request::Editor { task },
        Internal::View { server } => Request::View { server },
        Internal::Predict { line } => Request::Predict { line },
        Internal::Check { predicate } => Request::Check { predicate },
        Internal::Judge(range) => Request::Judge(range),
        Internal::Exercise { settings } => Request::Exercise { settings },
        Internal::Complete { client, line } => Request::Complete { client, line },
        Internal::Restrict { allow, from } => Request::Restrict { allow, from },
        Internal::Export { r#as } => Request::Export { r#as },
        _ => return None,
    })
}

fn is_false(flag: &bool) -> bool {
    !flag
}
