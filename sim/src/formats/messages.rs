//! What the page asks the worker that holds a run, and what it answers: `docs/formats.md`,
//! section 3.
//!
//! Not here: carrying
//! requests out, and reading the lines of a script in them (see [`crate::script`]).

mod read;

use serde::{Serialize, Serializer};
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{ElectionEpoch, Epochs, Mono, ServerId, Zxid};
use zablab_core::view::ServerView;
use zablab_core::wire::election::Vote;

use super::json::{drop_wide, to_text, to_value};
use super::zlab::Exact;
use crate::reel::Frame;
use crate::script::ParseError;

/// The version that is written and read.
pub const VERSION: u64 = 1;
/// Bytes of a request: the longest script, every character of it escaped, or the longest link.
pub const REQUEST_LEN_MAX: usize = 2 << 20;

/// A request with its number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Envelope {
    /// The page's number for it; its answer has the same.
    pub id: u64,
    /// What shall be done.
    pub ask: Request,
}

/// What the page asks for.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "do", rename_all = "lowercase")]
pub enum Request {
    /// Begin a run.
    Open(Source),
    /// Let the chooser step.
    Advance {
        /// Up to this moment, in microseconds of simulated time.
        until_us: Mono,
        /// At most so many steps.
        max_steps: u64,
    },
    /// Take steps.
    Step(Steps),
    /// Do something; in the past this begins a branch.
    Act {
        /// A line of section 1.3, or a `step` of section 2.
        line: String,
        /// At this moment, in microseconds of simulated time, if nothing happens before it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "ts", ts(optional))]
        at_us: Option<Mono>,
    },
    /// Go to a position.
    Seek {
        /// Of this branch, by its number.
        branch: u64,
        /// After so many steps from the beginning of the run.
        position: u64,
        /// The later steps of this branch go: nobody has seen them.
        #[serde(default, skip_serializing_if = "is_false")]
        #[cfg_attr(feature = "ts", ts(optional, as = "Option<bool>"))]
        forget: bool,
    },
    /// Show a part of a branch again, without going there.
    Frames {
        /// Of this branch.
        branch: u64,
        /// After so many steps; the frame of this position is not part of the answer.
        from: u64,
        /// Up to this position.
        to: u64,
    },
    /// Look.
    View {
        /// At this server in detail, or at all of them in short.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "ts", ts(optional))]
        server: Option<ServerId>,
    },
    /// Answer a question, on a copy of the run.
    Predict {
        /// A `predict` line of section 1.4.
        line: String,
    },
    /// Evaluate now.
    Check {
        /// A predicate of section 1.5.
        predicate: String,
    },
    /// Write the run.
    Export {
        /// In this form.
        r#as: ExportForm,
    },
}

/// From what a run is opened.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Source {
    /// The text of a script; the run is at its start.
    Script(String),
    /// The same, played to its end and seen from its start. What it expects is not checked.
    Played(String),
    /// The link of a `.zlab` file; the run is at its cursor.
    Zlab(String),
    /// The same, but only the first frame comes: the others are asked for with `frames`.
    Link(String),
}

/// Which steps are taken.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Steps {
    /// So many, as the chooser picks them.
    Count(u64),
    /// Exactly this one.
    Step(#[cfg_attr(feature = "ts", ts(type = "string"))] Exact),
}

/// In which form a run is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ExportForm {
    /// The link of a `.zlab` file.
    Zlab,
    /// A script.
    Script,
    /// Its trace as JSON lines, up to the present position.
    Jsonl,
}

/// The answer to a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Answer {
    /// The request's number; `None` if it could not be read.
    pub id: Option<u64>,
    /// What came of it.
    pub result: Result<Done, Problem>,
}

/// A request was carried out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Done {
    /// The run as it is now.
    pub view: View,
    /// The frames of the steps that the request took, or asked for; after `open` all up to its
    /// position, frame 0 first. Of a link that is asked for as such only the first and one more,
    /// which shows everything at its position.
    pub frames: Vec<Frame>,
    /// What was asked for besides.
    pub more: More,
}

/// What an answer has besides the view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum More {
    /// Nothing.
    Nothing,
    /// To `view` with a server: all about it; `None` if it is down.
    Server(Option<Box<ServerView>>),
    /// To `predict`: the answer's name.
    Answer(String),
    /// To `check`: whether it is true. To `open` of a link: whether its trace is the one that was
    /// written down.
    Value(bool),
    /// To `export`: the run's text.
    Data(String),
}

/// A run in short.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct View {
    /// Simulated time, in microseconds.
    pub now_us: Mono,
    /// The present branch.
    pub branch: u64,
    /// How many steps the present moment is from the beginning of the run.
    pub position: u64,
    /// How many steps the end of the branch is from there.
    pub length: u64,
    /// Every server, by number.
    pub servers: Vec<ServerShort>,
    /// All branches, by number.
    pub branches: Vec<BranchView>,
    /// The known bugs that its servers have.
    pub bugs: Vec<&'static str>,
}

/// A branch in short.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct BranchView {
    /// The branch that it left, and after how many steps; null for the first.
    pub parent: Option<Parent>,
    /// How many steps it has from the beginning of the run.
    pub length: u64,
    /// The step with which it left.
    pub step: Option<String>,
}

/// Where a branch left another one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Parent {
    /// The branch, by its number.
    pub branch: u64,
    /// After how many steps.
    pub at: u64,
}

/// A server in short.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ServerShort {
    /// Its number.
    pub sid: ServerId,
    /// What it knows; `None` if it is down.
    pub up: Option<Short>,
}

/// What a server that is up knows, in short. The names are those of [`ServerView`].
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

/// Why a request was not carried out.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Problem {
    /// Whose fault it is.
    pub kind: ProblemKind,
    /// What happened, in words.
    pub message: String,
    /// The line of the text that is wrong, from 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub line: Option<u32>,
    /// The character of that line, from 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub column: Option<u32>,
}

/// Kinds of problems.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ProblemKind {
    /// The page's: this is no request of this version.
    Request,
    /// The reader's: a script, line, predicate or link is wrong.
    Syntax,
    /// The run's: it cannot do this, or not now.
    Run,
}

/// A text that is no message.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum MessageError {
    /// It is too long.
    #[error("a request of {len} bytes; the limit is {REQUEST_LEN_MAX}")]
    TooLong {
        /// Its length.
        len: usize,
    },
    /// It is of a version that this reader does not know.
    #[error("version {version}; this reader knows {VERSION}")]
    Version {
        /// Its version.
        version: u64,
        /// Its number, if it has one.
        id: Option<u64>,
    },
    /// It is no JSON, or not of this form.
    #[error("{why}")]
    Syntax {
        /// Where and why.
        why: String,
        /// Its number, if it has one.
        id: Option<u64>,
    },
    /// A number is too great.
    #[error("{field} is {value}; the limit is {max}")]
    TooGreat {
        /// The field.
        field: &'static str,
        /// The number.
        value: u64,
        /// The limit.
        max: u64,
        /// The message's number, if it has a proper one.
        id: Option<u64>,
    },
}

impl Envelope {
    /// It as JSON text.
    pub fn encode(&self) -> String {
        let form = Form { v: VERSION, id: self.id, body: &self.ask };
        to_text(&form)
    }

    /// Reads a request and checks its limits, but not the lines of a script in it.
    ///
    /// # Errors
    /// [`MessageError`]; [`Answer::unread`] makes the answer of it.
    pub fn decode(text: &str) -> Result<Envelope, MessageError> {
        if text.len() > REQUEST_LEN_MAX {
            return Err(MessageError::TooLong { len: text.len() });
        }
        match serde_json::from_str(text) {
            Ok(value) => Envelope::of_value(&value),
            Err(error) => Err(MessageError::Syntax { why: error.to_string(), id: None }),
        }
    }

    /// Reads a request that is an object already, and checks its limits as [`Envelope::decode`].
    ///
    /// # Errors
    /// [`MessageError`]; [`Answer::unread`] makes the answer of it.
    pub fn of_value(value: &serde_json::Value) -> Result<Envelope, MessageError> {
        read::envelope(value)
    }
}

impl Answer {
    /// The answer to a request that could not be read.
    pub fn unread(error: &MessageError) -> Answer {
        let id = match error {
            MessageError::TooLong { .. } => None,
            MessageError::Version { id, .. }
            | MessageError::Syntax { id, .. }
            | MessageError::TooGreat { id, .. } => *id,
        };
        let message = error.to_string();
        let problem = Problem { kind: ProblemKind::Request, message, line: None, column: None };
        Answer { id, result: Err(problem) }
    }

    /// It as JSON text.
    pub fn encode(&self) -> String {
        to_text(self)
    }
}

impl Serialize for Answer {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        let (ok, done, error) = match &self.result {
            Ok(done) => (true, Some(done.into()), None),
            Err(problem) => (false, None, Some(problem)),
        };
        Form { v: VERSION, id: self.id, body: Outcome { ok, done, error } }.serialize(out)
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
            // An observer votes for nobody.
            vote: view.vote.filter(|vote| vote.leader.is_named()),
            last_logged: view.last_logged,
            last_applied: view.last_applied,
        }
    }
}

impl From<&ParseError> for Problem {
    fn from(error: &ParseError) -> Problem {
        Problem {
            kind: ProblemKind::Syntax,
            message: error.to_string(),
            line: Some(error.line),
            column: Some(error.column),
        }
    }
}

#[derive(Serialize)]
struct Form<I, B> {
    v: u64,
    id: I,
    #[serde(flatten)]
    body: B,
}

#[derive(Serialize)]
struct Outcome<'a> {
    ok: bool,
    #[serde(flatten)]
    done: Option<DoneForm<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<&'a Problem>,
}

/// A [`Done`] as its keys. A key that is there and `null` is not a key that is absent.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(rename = "Done"))]
pub(crate) struct DoneForm<'a> {
    view: &'a View,
    frames: &'a [Frame],
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "safe")]
    #[cfg_attr(feature = "ts", ts(optional, type = "unknown"))]
    server: Option<Option<&'a ServerView>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    answer: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    value: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    data: Option<&'a str>,
}

impl<'a> From<&'a Done> for DoneForm<'a> {
    fn from(done: &'a Done) -> DoneForm<'a> {
        let Done { view, frames, more } = done;
        let form = DoneForm { view, frames, server: None, answer: None, value: None, data: None };
        match more {
            More::Nothing => form,
            More::Server(server) => DoneForm { server: Some(server.as_deref()), ..form },
            More::Answer(answer) => DoneForm { answer: Some(answer), ..form },
            More::Value(value) => DoneForm { value: Some(*value), ..form },
            More::Data(data) => DoneForm { data: Some(data), ..form },
        }
    }
}

/// A view without the numbers that JavaScript does not have.
fn safe<S: Serializer>(server: &Option<Option<&ServerView>>, out: S) -> Result<S::Ok, S::Error> {
    let mut value = to_value(server);
    drop_wide(&mut value);
    value.serialize(out)
}

fn is_false(flag: &bool) -> bool {
    !flag
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::formats::SAFE_INTEGER_MAX;
    use crate::names::{LaneId, LinkId, Side};
    use crate::script::STEPS_MAX;

    fn requests() -> Vec<Request> {
        let lane = LaneId { link: LinkId(12), to: Side::Acceptor };
        let position = SAFE_INTEGER_MAX;
        vec![
            Request::Open(Source::Script("zablab script 1\n# \"\u{1f40d}\"\n".into())),
            Request::Open(Source::Played("zablab script 1\n".into())),
            Request::Open(Source::Zlab("#/lab/z1.AAAA".into())),
            Request::Open(Source::Link("#/lab/z1.AAAA".into())),
            Request::Advance { until_us: Mono(5_000_000), max_steps: STEPS_MAX },
            Request::Step(Steps::Count(3)),
            Request::Step(Steps::Step(Exact::Deliver { lane, seq: 7 })),
            Request::Act { line: "c: create /a \"x\"".into(), at_us: None },
            Request::Act { line: "crash 1".into(), at_us: Some(Mono(7)) },
            Request::Seek { branch: 1, position, forget: false },
            Request::Seek { branch: 1, position: 3, forget: true },
            Request::Frames { branch: 0, from: 3, to: 9 },
            Request::View { server: None },
            Request::View { server: Some(ServerId(3)) },
            Request::Predict { line: "predict q1 role(3) after up(3) within 5s".into() },
            Request::Check { predicate: "role(3) == LEADING".into() },
            Request::Export { r#as: ExportForm::Zlab },
            Request::Export { r#as: ExportForm::Script },
            Request::Export { r#as: ExportForm::Jsonl },
        ]
    }

    #[test]
    fn every_request_survives() {
        for ask in requests() {
            let request = Envelope { id: 7, ask };
            let text = request.encode();
            let again = Envelope::decode(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
            assert_eq!(again, request, "{text}");
            let value = serde_json::from_str(&text).expect("it is JSON");
            let again =
                Envelope::of_value(&value).unwrap_or_else(|error| panic!("{error}: {text}"));
            assert_eq!(again, request, "{text}");
        }
    }

    #[test]
    fn messages_are_as_documented() {
        let texts: Vec<String> = requests()
            .into_iter()
            .map(|ask| Envelope { id: 7, ask }.encode())
            .filter(|text| {
                text.contains("step")
                    || text.contains("seek")
                    || text.contains("frames")
                    || text.contains("xpor")
                    || text.contains("crash")
            })
            .collect();
        let expected = [
            r#"{"v":1,"id":7,"do":"advance","until_us":5000000,"max_steps":2000000}"#,
            r#"{"v":1,"id":7,"do":"step","count":3}"#,
            r#"{"v":1,"id":7,"do":"step","step":"deliver 12a.7"}"#,
            r#"{"v":1,"id":7,"do":"act","line":"crash 1","at_us":7}"#,
            r#"{"v":1,"id":7,"do":"seek","branch":1,"position":9007199254740991}"#,
            r#"{"v":1,"id":7,"do":"seek","branch":1,"position":3,"forget":true}"#,
            r#"{"v":1,"id":7,"do":"frames","branch":0,"from":3,"to":9}"#,
            r#"{"v":1,"id":7,"do":"export","as":"zlab"}"#,
            r#"{"v":1,"id":7,"do":"export","as":"script"}"#,
            r#"{"v":1,"id":7,"do":"export","as":"jsonl"}"#,
        ];
        assert_eq!(texts, expected);
        let branches = vec![BranchView { parent: None, length: 2, step: None }];
        let (servers, bugs) = (Vec::new(), vec!["M02"]);
        let view =
            View { now_us: Mono(5), branch: 0, position: 1, length: 2, servers, branches, bugs };
        let done = Done { view, frames: Vec::new(), more: More::Server(None) };
        let branches = r#"[{"parent":null,"length":2,"step":null}]"#;
        let view = format!(
            r#"{{"now_us":5,"branch":0,"position":1,"length":2,"servers":[],"branches":{branches},"bugs":["M02"]}}"#
        );
        let expected =
            format!(r#"{{"v":1,"id":7,"ok":true,"view":{view},"frames":[],"server":null}}"#);
        assert_eq!(Answer { id: Some(7), result: Ok(done) }.encode(), expected);
    }

    #[test]
    fn what_is_no_request_is_answered() {
        let answered = |text: &str| {
            let error = Envelope::decode(text).expect_err("no request");
            let Answer { id, result } = Answer::unread(&error);
            (id, result.expect_err("a problem").message)
        };
        let version = answered(r#"{"v":2,"id":7,"do":"fly"}"#);
        assert_eq!(version, (Some(7), "version 2; this reader knows 1".into()));
        let great = answered(r#"{"v":1,"id":7,"do":"step","count":2000001}"#);
        assert_eq!(great, (Some(7), "count is 2000001; the limit is 2000000".into()));
        for body in [
            r#""do":"fly""#,
            r#""do":"seek","branch":-1,"position":0"#,
            r#""do":"step","step":"deliver 12x.7""#,
            r#""do":"step","count":1.5"#,
            r#""do":"seek","branch":0,"position":0,"forget":1"#,
            r#""do":"view","server":"3""#,
            r#""do":"export","as":"pdf""#,
            r#""do":"act","line":7"#,
            r#""do":"open""#,
            r#""do":"open","script":"","zlab":"""#,
        ] {
            assert_eq!(answered(&format!(r#"{{"v":1,"id":7,{body}}}"#)).0, Some(7), "{body}");
        }
        assert_eq!(answered(r#"{"v":1,"id":9007199254740992,"do":"view"}"#).0, None);
        assert_eq!(answered("[]").0, None);
        assert_eq!(answered(&" ".repeat(REQUEST_LEN_MAX + 1)).0, None);
    }

    proptest! {
        #[test]
        fn no_text_makes_the_reader_panic(
            which in 0..requests().len(),
            at in any::<prop::sample::Index>(),
            junk in prop_oneof![".{0,3}", "[0-9\",:{}]{0,3}"],
        ) {
            let text = Envelope { id: 7, ask: requests().swap_remove(which) }.encode();
            let places: Vec<usize> = text.char_indices().map(|(place, _)| place).collect();
            let (left, right) = text.split_at(*at.get(&places));
            for text in [format!("{left}{junk}{right}"), format!("{left}{junk}"), junk.clone()] {
                if let Ok(request) = Envelope::decode(&text) {
                    let again = Envelope::decode(&request.encode()).map_err(|e| e.to_string());
                    prop_assert_eq!(again, Ok(request));
                }
            }
        }
    }
}
