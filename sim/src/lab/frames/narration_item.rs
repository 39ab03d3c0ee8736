//! Narration items: message keys with arguments. The web UI holds the translated sentences.

use serde::{Serialize, Serializer};
use zablab_core::reason::Reason;
use zablab_core::types::{Epoch, ServerId, Zxid};

use crate::formats::trace_json;
use crate::ids::Host;
use crate::trace::TraceEvent;

/// One sentence of narration, as a message key with arguments.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NarrationItem {
    /// The message key, such as `vote.adopted.Sid`.
    pub tells: String,
    /// The host where the narrated event happened.
    pub host: Host,
    /// The message arguments, by placeholder name.
    #[serde(serialize_with = "serialize_args")]
    #[cfg_attr(feature = "ts", ts(type = "{ [name: string]: NarrationArg }"))]
    pub args: Vec<(&'static str, NarrationArg)>,
}

/// An argument of a narration message. Its variant determines how the UI formats it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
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
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(untagged)]
pub enum Narration {
    /// A sentence that summarizes one or more events.
    Beat(NarrationItem),
    /// A trace event, shown with its default text.
    Event(
        #[serde(serialize_with = "serialize_trace_line")]
        #[cfg_attr(feature = "ts", ts(type = "TraceLine"))]
        TraceEvent,
    ),
}

impl NarrationItem {
    /// Creates an item without arguments.
    pub(super) fn new(key: &str, host: Host) -> NarrationItem {
        NarrationItem { tells: key.to_owned(), host, args: Vec::new() }
    }

    pub(super) fn with(mut self, name: &'static str, arg: NarrationArg) -> NarrationItem {
        self.args.push((name, arg));
        self
    }

    pub(super) fn host(self, name: &'static str, host: Host) -> NarrationItem {
        self.with(name, NarrationArg::Hosts(vec![host]))
    }

    pub(super) fn server(self, name: &'static str, sid: ServerId) -> NarrationItem {
        self.host(name, Host::Server(sid))
    }

    pub(super) fn zxid(self, name: &'static str, zxid: Zxid) -> NarrationItem {
        self.with(name, NarrationArg::Zxid(zxid))
    }

    pub(super) fn epoch(self, name: &'static str, epoch: Epoch) -> NarrationItem {
        self.with(name, NarrationArg::Number(epoch.0))
    }

    pub(super) fn op(self, code: i32, path: Option<&str>) -> NarrationItem {
        self.with("op", NarrationArg::Op { code, path: path.map(str::to_owned) })
    }

    pub(super) fn text(self, name: &'static str, text: String) -> NarrationItem {
        self.with(name, NarrationArg::Text(text))
    }
}

fn serialize_args<S: Serializer>(
    args: &[(&'static str, NarrationArg)],
    out: S,
) -> Result<S::Ok, S::Error> {
    out.collect_map(args.iter().map(|(name, arg)| (name, arg)))
}

/// Adds `reasons` to an event with messages: for each message, its code or null.
fn serialize_trace_line<S: Serializer>(event: &TraceEvent, out: S) -> Result<S::Ok, S::Error> {
    let mut line = trace_json::js_safe_value(event);
    if let messages @ [_, ..] = event.what.messages() {
        line["reasons"] = messages.iter().map(|it| Reason::of(it).map(Reason::name)).collect();
    }
    line.serialize(out)
}
