//! The untyped form of the narration, `Frame::told`, for programs written against a release.

use serde::{Serialize, Serializer};
use zablab_core::types::Zxid;

use super::trace::TraceEvent;
use crate::compat::conversions::Convert;
use crate::frames::sentence::{SentenceArg, Statement, trace_line};
use crate::ids::Host;
use crate::legacy::messages::stored_reason;

/// One sentence of narration, as a message key with arguments.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct NarrationItem {
    /// The message key, such as `vote.adopted.Sid`.
    pub tells: String,
    /// The host where the narrated event happened.
    pub host: Host,
    /// The message arguments, by placeholder name.
    #[serde(serialize_with = "serialize_args")]
    pub args: Vec<(&'static str, NarrationArg)>,
}

/// An argument of a narration message. Its variant determines how the UI formats it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the variant names are self-explanatory")]
pub enum NarrationArg {
    Hosts(Vec<Host>),
    /// A host that is both subject and object of the sentence, shown as "itself".
    Itself(Host),
    Zxid(Zxid),
    /// An operation's wire opcode, and its znode path if it has one.
    Op {
        code: i32,
        path: Option<String>,
    },
    Number(u32),
    Text(String),
}

/// An entry in a frame's narration: a narration item or a raw trace event.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(untagged)]
pub enum Narration {
    /// A sentence that summarizes one or more events.
    Beat(NarrationItem),
    /// A trace event, shown with its default text.
    Event(#[serde(serialize_with = "serialize_trace_line")] TraceEvent),
}

pub(crate) fn convert(narration: &[Statement]) -> Vec<Narration> {
    let items = narration.iter().filter_map(|Statement { host, sentence, event, .. }| {
        if let Some(event) = event.clone().and_then(TraceEvent::from_current) {
            return Some(Narration::Event(event));
        }
        let tells = sentence.key().to_owned();
        let args = convert_args(sentence.args().0);
        Some(Narration::Beat(NarrationItem { tells, host: (*host)?, args }))
    });
    items.collect()
}

fn convert_args(args: Vec<(&str, SentenceArg)>) -> Vec<(&str, NarrationArg)> {
    let mut released: Vec<(&str, NarrationArg)> = Vec::new();
    for (name, arg) in args {
        // A comparison of votes also names the candidate as `whom`.
        if let ("epoch", [("from", from), ("leader", leader)]) = (name, &released[..]) {
            let whom = match leader {
                NarrationArg::Hosts(hosts) if leader == from => NarrationArg::Itself(hosts[0]),
                _ => leader.clone(),
            };
            released.insert(1, ("whom", whom));
        }
        let arg = match arg {
            SentenceArg::Hosts(hosts) => NarrationArg::Hosts(hosts),
            SentenceArg::Zxid(zxid) => NarrationArg::Zxid(zxid),
            SentenceArg::Op { code, path } => NarrationArg::Op { code, path },
            SentenceArg::Number(number) => NarrationArg::Number(number),
            SentenceArg::Text(text) => NarrationArg::Text(text),
            // Only restated events have other arguments.
            _ => continue,
        };
        released.push((name, arg));
    }
    released
}

fn serialize_args<S: Serializer>(
    args: &[(&'static str, NarrationArg)],
    out: S,
) -> Result<S::Ok, S::Error> {
    out.collect_map(args.iter().map(|(name, arg)| (name, arg)))
}

fn serialize_trace_line<S: Serializer>(event: &TraceEvent, out: S) -> Result<S::Ok, S::Error> {
    // The released variant holds only the event.
    let event = &event.to_current();
    let reasons: Vec<_> = event.what.messages().iter().map(|it| stored_reason(it)).collect();
    trace_line(event, &reasons).serialize(out)
}
