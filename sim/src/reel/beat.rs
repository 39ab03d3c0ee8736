//! Narration items: message keys with arguments. The web UI holds the translated sentences.

use serde::{Serialize, Serializer};
use zablab_core::types::{Epoch, ServerId, Zxid};

use crate::formats::json;
use crate::names::Host;
use crate::trace::TraceEvent;

/// One sentence of narration, as a message key with arguments.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Beat {
    /// The message key, such as `vote.adopted.Sid`.
    pub tells: String,
    /// The host where the narrated event happened.
    pub host: Host,
    /// The message arguments, by placeholder name.
    #[serde(serialize_with = "as_map")]
    #[cfg_attr(feature = "ts", ts(type = "{ [name: string]: Arg }"))]
    pub args: Vec<(&'static str, Arg)>,
}

/// An argument of a narration message. Its variant determines how the UI formats it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the variant names are self-explanatory")]
pub enum Arg {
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
pub enum Told {
    /// A sentence that summarizes one or more events.
    Beat(Beat),
    /// A trace event, shown with its default text.
    Event(
        #[serde(serialize_with = "as_line")]
        #[cfg_attr(feature = "ts", ts(type = "TraceLine"))]
        TraceEvent,
    ),
}

impl Beat {
    /// Creates an item without arguments.
    pub(super) fn new(key: &str, host: Host) -> Beat {
        Beat { tells: key.to_owned(), host, args: Vec::new() }
    }

    pub(super) fn with(mut self, name: &'static str, arg: Arg) -> Beat {
        self.args.push((name, arg));
        self
    }

    pub(super) fn host(self, name: &'static str, host: Host) -> Beat {
        self.with(name, Arg::Hosts(vec![host]))
    }

    pub(super) fn server(self, name: &'static str, sid: ServerId) -> Beat {
        self.host(name, Host::Server(sid))
    }

    pub(super) fn zxid(self, name: &'static str, zxid: Zxid) -> Beat {
        self.with(name, Arg::Zxid(zxid))
    }

    pub(super) fn epoch(self, name: &'static str, epoch: Epoch) -> Beat {
        self.with(name, Arg::Number(epoch.0))
    }

    pub(super) fn op(self, code: i32, path: Option<&str>) -> Beat {
        self.with("op", Arg::Op { code, path: path.map(str::to_owned) })
    }

    pub(super) fn text(self, name: &'static str, text: String) -> Beat {
        self.with(name, Arg::Text(text))
    }
}

fn as_map<S: Serializer>(args: &[(&'static str, Arg)], out: S) -> Result<S::Ok, S::Error> {
    out.collect_map(args.iter().map(|(name, arg)| (name, arg)))
}

fn as_line<S: Serializer>(event: &TraceEvent, out: S) -> Result<S::Ok, S::Error> {
    json::safe_value(event).serialize(out)
}
