//! The `given` lines that turn a script or a link into an exercise. They do not affect the run.

use std::fmt::{self, Display, Formatter};

use zablab_core::types::ServerId;

use crate::script::syntax::args::Quoted;
use crate::script::syntax::ast::Prediction;

/// The mark at which a script's exercise is asked.
pub(crate) const QUESTION_MARK: &str = "question";

/// One setting of an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExerciseSetting {
    /// The title.
    Title(String),
    /// The question, as plain text.
    Question(String),
    /// What the simulator computes as the answer. Without it, the question is open-ended.
    Answer(Query),
    /// Whether the steps after the question are hidden until it is answered. On by default.
    HideFuture(bool),
}

/// A fact about the outcome of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Query {
    /// The server that leads at the end, or `none`.
    Leader,
    /// Whether a leader establishes a new epoch after the question.
    Election,
    /// The epoch of the leader at the end.
    Epoch,
    /// How this server is first synchronized after the question.
    Sync(ServerId),
    /// Whether the znode exists on the leader at the end.
    Exists(String),
    /// The znode's data on the leader at the end.
    Value(String),
    /// The result of the client's last request.
    Result(String),
    /// Whether a session of the client expires after the question.
    Expires(String),
    /// The value that Paxos chooses.
    Chosen,
    /// The answer to a `predict` line.
    Prediction(Box<Prediction>),
}

impl Display for ExerciseSetting {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ExerciseSetting::Title(text) => write!(f, "title {}", Quoted(text)),
            ExerciseSetting::Question(text) => write!(f, "question {}", Quoted(text)),
            ExerciseSetting::Answer(query) => write!(f, "answer {query}"),
            ExerciseSetting::HideFuture(true) => f.write_str("hide-future on"),
            ExerciseSetting::HideFuture(false) => f.write_str("hide-future off"),
        }
    }
}

impl Display for Query {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Query::Leader => f.write_str("leader"),
            Query::Election => f.write_str("election"),
            Query::Epoch => f.write_str("epoch"),
            Query::Sync(sid) => write!(f, "sync {sid}"),
            Query::Exists(path) => write!(f, "exists {}", Quoted(path)),
            Query::Value(path) => write!(f, "value {}", Quoted(path)),
            Query::Result(client) => write!(f, "result {client}"),
            Query::Expires(client) => write!(f, "expires {client}"),
            Query::Chosen => f.write_str("chosen"),
            Query::Prediction(line) => write!(f, "predict {line}"),
        }
    }
}
