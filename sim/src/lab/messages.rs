//! The requests that the page sends to the simulator's web worker, and the responses. See
//! `wasm/README.md`.
//!
//! [`crate::lab`] executes the requests, and [`crate::script`] parses the script lines in them.

mod decode;
mod exercise;
mod recording;
pub(crate) mod request;
pub(crate) mod story;
mod window;

use serde::{Deserialize, Serialize, Serializer};
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{ElectionEpoch, Epochs, MonoTime, ServerId, Zxid};
use zablab_core::view::ServerView;
use zablab_core::wire::election::Vote;

use crate::formats::zlab::ExactStep;
use crate::frames::{ActionDetails, Frame};
use crate::lab::editor::messages::EditorReply;
use crate::runs::runner::MarkPosition;
use crate::script::{Allowance, OverBudget, ParseError};
use crate::trace_json::{nullify_unsafe_integers, to_text, to_value};

pub use decode::decode_request;
pub(crate) use exercise::AskedFact;
pub use exercise::Exercise;
pub use recording::RecordingView;
pub use request::{FramesRequest, Request};
pub(crate) use request::{WhyRequest, WithoutRequest};
pub(crate) use story::StoryView;
pub(crate) use window::{RecordingOutline, WindowRequest};

/// The protocol version.
pub const VERSION: u64 = 1;
/// Maximum request size in bytes. Fits the longest fully escaped script or the longest link.
pub(crate) const REQUEST_LEN_MAX: usize = 2 << 20;

/// The predicates of a task, and the part of an attempt to evaluate them on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TaskRange {
    /// The goal's name, which the predicates may use after `since`.
    pub task: String,
    /// The position at which the task starts.
    pub start: u64,
    /// The predicates, in script syntax.
    pub predicates: Vec<String>,
    /// The branch index.
    pub branch: u64,
    /// The first position (inclusive).
    pub from: u64,
    /// The last position (inclusive).
    pub to: u64,
}

/// The source that a run is opened from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[serde(try_from = "decode::SourceFields")]
pub enum Source {
    /// A script. Only its initial state is used.
    Script(String),
    /// A script that is run to its end and then rewound to the start. Expectations are not checked.
    Played(String),
    /// A share link. The run is opened at its cursor.
    Zlab(String),
    /// A share link, opened without its intermediate frames. The page fetches those with `frames`.
    Link(String),
    /// The first bytes of a recording of real servers, in base64. The run has no servers until its
    /// first record is complete. `feed` adds bytes and takes the steps.
    Recording(String),
}

/// The steps to take in a `step` request.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[serde(try_from = "decode::StepFields")]
pub enum StepSelection {
    /// This many steps, picked by the scheduler.
    Count(u64),
    /// One specific step.
    Step(#[cfg_attr(feature = "ts", ts(type = "string"))] ExactStep),
}

/// The format that a run is exported in.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ExportFormat {
    /// A share link, which encodes a `.zlab` file.
    Zlab,
    /// A script that reproduces the run.
    Script,
    /// The trace up to the current position, as JSON lines.
    Jsonl,
    /// The JSON object `{given, chosen}`: the `given` settings, and the positions on the current
    /// branch of the steps that the scheduler did not pick.
    Schedule,
    /// For a recording of real servers, the records that end its `.zrec` file with the simulated
    /// branches and the cursor, in base64.
    Recording,
}

/// The response to a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Response {
    /// The request id, or `None` if it could not be parsed.
    pub id: Option<u64>,
    /// The result of the request.
    pub result: Result<Done, Problem>,
}

/// The result of a successful request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Done {
    /// A summary of the run after the request.
    pub view: View,
    /// The frames that the request produced or asked for. `open` returns all frames from 0 to the
    /// current position; with a `link` source, it returns only frame 0 and a full frame of the
    /// current position.
    pub frames: Vec<Frame>,
    /// The request-specific part of the result.
    pub more: Payload,
    /// The marks of a played script. Only a request that opens a run or changes its story has them.
    pub marks: Option<Vec<MarkPosition>>,
    /// The story of the run, for the same requests.
    pub story: Option<StoryView>,
}

/// The request-specific part of a successful response.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Payload {
    /// No extra data.
    Nothing,
    /// For `view` with a server: its detailed state, or `None` if it is down.
    Server(Option<Box<ServerView>>),
    /// For `editor`: the result of the task.
    Editor(EditorReply),
    /// For `predict`: the name of the correct answer.
    Answer(String),
    /// For `check`: the value of the predicate. For `open` with a link: whether the replayed trace
    /// matches the recorded hash.
    Value(bool),
    /// For `exercise`, and for `open` if the run defines an exercise. The flag is that of `Value`.
    Exercise(Box<Exercise>, bool),
    /// For `restrict`: the use of each allowed action.
    Budget(Vec<Allowance>),
    /// For `export`: the exported text. For `complete`: the text before the last word, and then
    /// one candidate per line.
    Data(String),
    /// For `judge`: for each predicate, the positions at which its value changes, starting from
    /// false.
    Changes(Vec<Vec<u64>>),
}

/// A summary of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct View {
    /// Simulated time, in microseconds.
    pub now_us: MonoTime,
    /// The index of the current branch.
    pub branch: u64,
    /// The current position, in steps from the start of the run.
    pub position: u64,
    /// The length of the current branch, in steps from the start of the run.
    pub length: u64,
    /// All servers, ordered by id.
    pub servers: Vec<ServerShort>,
    /// All branches, ordered by index.
    pub branches: Vec<BranchView>,
    /// The names of the injected bugs.
    pub bugs: Vec<&'static str>,
    /// The name that the user has given to the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub title: Option<String>,
    /// The state of the replay, if the run is a recording of real servers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub recording: Option<RecordingView>,
}

/// A summary of a branch.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct BranchView {
    /// The fork point, or null for the first branch.
    pub parent: Option<Parent>,
    /// The length in steps from the start of the run.
    pub length: u64,
    /// The name that the user has given it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub name: Option<String>,
    /// The branch's first step after the fork point, as text.
    pub step: Option<String>,
    /// The same step as data.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub step_details: Option<ActionDetails>,
}

/// The point at which a branch forks from its parent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Parent {
    /// The index of the parent branch.
    pub branch: u64,
    /// The position of the fork, in steps from the start of the run.
    pub at: u64,
}

/// A summary of a server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ServerShort {
    /// The server id.
    pub sid: ServerId,
    /// The server's protocol state, or `None` if it is down.
    pub up: Option<Short>,
}

/// The protocol state of a running server: a subset of the fields of [`ServerView`].
#[allow(missing_docs, reason = "the fields are documented in ServerView")]
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Short {
    pub role: Role,
    pub phase: Phase,
    pub leader: Option<ServerId>,
    pub epochs: Epochs,
    pub round: ElectionEpoch,
    pub vote: Option<Vote>,
    pub last_logged: Zxid,
    pub last_applied: Zxid,
}

/// The error returned for a failed request.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Problem {
    /// The error category.
    pub kind: ProblemKind,
    /// A human-readable description.
    pub message: String,
    /// The line of a syntax error (1-based).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub line: Option<u32>,
    /// The column of a syntax error (1-based, in characters).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub column: Option<u32>,
}

/// The category of a request error.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ProblemKind {
    /// The request is malformed or has an unsupported version.
    Request,
    /// A script, action, predicate or link in the request is invalid.
    Syntax,
    /// The request cannot be executed in the current state of the run.
    Run,
    /// The fault budget does not name the action.
    Forbidden,
    /// The fault budget for the action is exhausted.
    Spent,
}

/// An error from decoding a request.
#[derive(Debug, thiserror::Error)]
pub enum MessageError {
    /// The request exceeds [`REQUEST_LEN_MAX`].
    #[error("request too long: {len} bytes, the limit is {REQUEST_LEN_MAX}")]
    TooLong {
        /// The request length in bytes.
        len: usize,
    },
    /// The request has an unsupported protocol version.
    #[error("unsupported version {version}, expected {VERSION}")]
    Version {
        /// The version found in the request.
        version: u64,
        /// The request id, if present.
        id: Option<u64>,
    },
    /// The request is not valid JSON or has missing or mistyped fields.
    #[error("{why}")]
    Syntax {
        /// The parser's error message.
        why: String,
        /// The request id, if present.
        id: Option<u64>,
    },
    /// A numeric field exceeds its limit.
    #[error("{field} is {value}; the limit is {max}")]
    TooGreat {
        /// The field name.
        field: &'static str,
        /// The value found.
        value: u64,
        /// The largest allowed value.
        max: u64,
        /// The request id, if present and valid.
        id: Option<u64>,
    },
}

impl Response {
    /// Creates the error response for a request that could not be decoded.
    pub fn from_decode_error(error: &MessageError) -> Response {
        let id = match error {
            MessageError::TooLong { .. } => None,
            MessageError::Version { id, .. }
            | MessageError::Syntax { id, .. }
            | MessageError::TooGreat { id, .. } => *id,
        };
        let message = error.to_string();
        let problem = Problem { kind: ProblemKind::Request, message, line: None, column: None };
        Response { id, result: Err(problem) }
    }

    /// Encodes the response as JSON.
    pub fn encode(&self) -> String {
        let (ok, done, error) = match &self.result {
            Ok(done) => (true, Some(done.into()), None),
            Err(problem) => (false, None, Some(problem)),
        };
        let body = ResponseBody { ok, done, error };
        to_text(&VersionedMessage { v: VERSION, id: self.id, body })
    }
}

impl From<&ServerView> for Short {
    fn from(view: &ServerView) -> Short {
        Short {
            role: view.role,
            phase: view.phase,
            leader: view.leader,
            epochs: view.epochs,
            round: view.round,
            // Observers have no vote to show.
            vote: view.vote.filter(|vote| vote.leader.is_valid()),
            last_logged: view.last_logged,
            last_applied: view.last_applied,
        }
    }
}

impl From<OverBudget> for Problem {
    fn from(error: OverBudget) -> Problem {
        let kind = match error {
            OverBudget::Forbidden { .. } => ProblemKind::Forbidden,
            OverBudget::Spent { .. } => ProblemKind::Spent,
        };
        Problem { kind, message: error.to_string(), line: None, column: None }
    }
}

impl From<ParseError> for Problem {
    fn from(error: ParseError) -> Problem {
        Problem {
            kind: ProblemKind::Syntax,
            message: error.to_string(),
            line: Some(error.line),
            column: Some(error.column),
        }
    }
}

#[derive(Serialize)]
pub(crate) struct VersionedMessage<I, B> {
    pub(crate) v: u64,
    pub(crate) id: I,
    #[serde(flatten)]
    pub(crate) body: B,
}

#[derive(Serialize)]
struct ResponseBody<'a> {
    ok: bool,
    #[serde(flatten)]
    done: Option<DoneForm<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<&'a Problem>,
}

/// The JSON fields of a successful response. A `null` field is distinct from an absent one.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(rename = "Done"))]
pub(crate) struct DoneForm<'a> {
    view: &'a View,
    frames: &'a [Frame],
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "serialize_js_safe")]
    #[cfg_attr(feature = "ts", ts(optional, type = "unknown"))]
    server: Option<Option<&'a ServerView>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    answer: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    editor: Option<&'a EditorReply>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    value: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    data: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    budget: Option<&'a [Allowance]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional, type = "number[][]"))]
    changes: Option<&'a [Vec<u64>]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    exercise: Option<&'a Exercise>,
    /// For `open` with `played`: the name and position of each `mark` line, in script order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional, type = "Array<[string, number]>"))]
    marks: Option<&'a [MarkPosition]>,
    /// For `story`, and for `open` with the link of a story.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    story: Option<&'a StoryView>,
}

impl<'a> From<&'a Done> for DoneForm<'a> {
    fn from(done: &'a Done) -> DoneForm<'a> {
        let Done { view, frames, more, marks, story } = done;
        let form = DoneForm {
            view,
            frames,
            server: None,
            answer: None,
            editor: None,
            value: None,
            data: None,
            budget: None,
            changes: None,
            exercise: None,
            marks: marks.as_deref(),
            story: story.as_ref(),
        };
        match more {
            Payload::Nothing => form,
            Payload::Server(server) => DoneForm { server: Some(server.as_deref()), ..form },
            Payload::Editor(reply) => DoneForm { editor: Some(reply), ..form },
            Payload::Answer(answer) => DoneForm { answer: Some(answer), ..form },
            Payload::Value(value) => DoneForm { value: Some(*value), ..form },
            Payload::Changes(changes) => DoneForm { changes: Some(changes), ..form },
            Payload::Exercise(exercise, same_trace) => {
                DoneForm { exercise: Some(exercise), value: Some(*same_trace), ..form }
            }
            Payload::Budget(budget) => DoneForm { budget: Some(budget), ..form },
            Payload::Data(data) => DoneForm { data: Some(data), ..form },
        }
    }
}

/// Serializes a server view, replacing integers outside JavaScript's safe range with null.
fn serialize_js_safe<S: Serializer>(
    server: &Option<Option<&ServerView>>,
    out: S,
) -> Result<S::Ok, S::Error> {
    let mut value = to_value(server);
    nullify_unsafe_integers(&mut value);
    value.serialize(out)
}

#[cfg(test)]
mod tests;
