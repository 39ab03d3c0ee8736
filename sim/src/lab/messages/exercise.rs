//! The description of an exercise that the page receives.

use serde::Serialize;

use crate::script::exercise::Query;

/// An exercise, as the page shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Exercise {
    /// The title, possibly empty.
    pub title: String,
    /// The question, possibly empty.
    pub question: String,
    /// What is asked, as in a `given answer` line. Empty if the question is open-ended.
    pub query: String,
    /// The same as data.
    pub(crate) asked: AskedFact,
    /// Whether the run is cut off at the question.
    pub hidden: bool,
    /// The position at which the question is asked.
    pub position: u64,
    /// The answers to choose from. If empty, the student types the answer.
    pub choices: Vec<String>,
    /// The correct answer, or null if the question is open-ended or this run does not answer it.
    pub answer: Option<String>,
    /// The positions of the steps that explain the answer, in order.
    pub reasons: Vec<u64>,
    /// The link that opens the exercise.
    pub link: String,
    /// The link of the whole run without the exercise, with the cursor at its end.
    pub solution: String,
}

/// What an exercise asks for. `subject` is the value of the form's field for it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "lowercase")]
pub(crate) enum AskedFact {
    Open,
    Leader,
    Election,
    Epoch,
    Chosen,
    Sync { subject: String },
    Exists { subject: String },
    Value { subject: String },
    Result { subject: String },
    Expires { subject: String },
    Predict { subject: String, term: String, condition: String },
}

impl From<&Query> for AskedFact {
    fn from(query: &Query) -> AskedFact {
        match query {
            Query::Leader => AskedFact::Leader,
            Query::Election => AskedFact::Election,
            Query::Epoch => AskedFact::Epoch,
            Query::Chosen => AskedFact::Chosen,
            Query::Sync(sid) => AskedFact::Sync { subject: sid.to_string() },
            Query::Exists(path) => AskedFact::Exists { subject: path.clone() },
            Query::Value(path) => AskedFact::Value { subject: path.clone() },
            Query::Result(client) => AskedFact::Result { subject: client.clone() },
            Query::Expires(client) => AskedFact::Expires { subject: client.clone() },
            Query::Prediction(prediction) => AskedFact::Predict {
                subject: prediction.to_string(),
                term: prediction.term.to_string(),
                condition: prediction.after.to_string(),
            },
        }
    }
}
