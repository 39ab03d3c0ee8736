//! Encodes trace events as JSON lines and hashes traces. See `docs/reference/formats.md`.
//!
//! [`zablab_core::json`] defines which integers are encoded as strings.

pub(crate) mod lines;

use std::hash::Hasher;

use serde::{Serialize, Serializer};
use zablab_core::config::Revision;
use zablab_core::reason::{Diagnostic, Reason};
use zablab_core::trace::Event;
use zablab_core::types::ServerId;

use crate::legacy;
use crate::simulation::fingerprint::Fnv;
use crate::simulation::ids::{ClientId, HalfConnectionId, Host, LinkId, Side};
use crate::simulation::trace::{EventKind, TraceEvent};
pub use lines::{encode, value};

/// JavaScript's `Number.MAX_SAFE_INTEGER`.
pub(crate) const SAFE_INTEGER_MAX: u64 = (1 << 53) - 1;
/// The format version written in every line.
const VERSION: u8 = 1;

/// Serializes a value to a JSON string.
pub(crate) fn to_text(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("every map has keys that JSON can represent")
}

/// Converts through text, because `serde_json::to_value` would add a second copy of every
/// `Serialize` implementation to the WebAssembly module.
pub(crate) fn to_value(value: &impl Serialize) -> serde_json::Value {
    parse_value(&to_text(value))
}

fn parse_value(text: &str) -> serde_json::Value {
    serde_json::from_str(text).expect("the serializer produces valid JSON")
}

/// Replaces every integer outside JavaScript's safe range with null.
pub fn nullify_unsafe_integers(value: &mut serde_json::Value) {
    match value {
        serde_json::Value::Number(number) => {
            let size = number.as_i64().map(i64::unsigned_abs).or(number.as_u64());
            if size.is_some_and(|size| size > SAFE_INTEGER_MAX) {
                *value = serde_json::Value::Null;
            }
        }
        serde_json::Value::Array(items) => items.iter_mut().for_each(nullify_unsafe_integers),
        serde_json::Value::Object(fields) => fields.values_mut().for_each(nullify_unsafe_integers),
        serde_json::Value::Null | serde_json::Value::Bool(_) | serde_json::Value::String(_) => {}
    }
}

/// A hash over the JSON lines of a trace, including each line's newline.
///
/// The default is the hash of protocol revisions 1 and 2, which covers the events' messages in
/// their first wording. Later revisions hash only each message's [`Reason`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TraceHash {
    state: Fnv,
    hashes_codes: bool,
    /// Whether the value changes if a message is reworded.
    depends_on_wording: bool,
}

impl TraceHash {
    /// Returns the hash of an empty trace at a protocol revision.
    pub fn new(revision: Revision) -> TraceHash {
        TraceHash { hashes_codes: revision.number() >= 3, ..TraceHash::default() }
    }

    /// Feeds one event into the hash.
    pub(crate) fn add_event(&mut self, event: &TraceEvent) {
        let is_timeout = matches!(event.what, EventKind::Core(Event::DiskTimedOut { .. }));
        if is_timeout || !event.what.messages().is_empty() {
            self.add_converted(event.clone());
        } else {
            self.state.write(encode(event).as_bytes());
        }
        self.state.write(b"\n");
    }

    #[cold]
    fn add_converted(&mut self, mut event: TraceEvent) {
        if self.hashes_codes {
            event.what.replace_messages(hashed_code);
        } else {
            self.depends_on_wording |= !legacy::messages::restore_event(&mut event.what);
        }
        self.state.write(encode(&event).as_bytes());
    }

    /// Returns whether a stored hash may be that of this trace. If the hash depends on a wording
    /// that may have changed since, a different value proves nothing.
    pub(crate) fn agrees_with(&self, stored: u64) -> bool {
        self.value() == stored || self.depends_on_wording
    }

    /// Returns the hash with `events` added.
    pub fn with_events(mut self, events: &[TraceEvent]) -> TraceHash {
        for event in events.iter() {
            self.add_event(event);
        }
        self
    }

    /// Returns the hash of the events added so far.
    pub fn value(&self) -> u64 {
        self.state.finish()
    }
}

/// Returns what is hashed in place of a message.
fn hashed_code(message: &Diagnostic) -> String {
    message.reason.map_or("", Reason::name).to_owned()
}

/// An error from parsing the name of a host or half-connection.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("invalid name {name:?}: expected a name like {example}")]
pub struct ParseNameError {
    name: String,
    example: &'static str,
}

impl Serialize for Host {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.collect_str(self)
    }
}

impl TryFrom<String> for Host {
    type Error = ParseNameError;

    fn try_from(name: String) -> Result<Host, ParseNameError> {
        let server = name.strip_prefix('s').and_then(|sid| sid.parse().ok());
        let client = name.strip_prefix('c').and_then(|id| id.parse().ok());
        let host = server.map(|sid| Host::Server(ServerId(sid)));
        let host = host.or(client.map(|id| Host::Client(ClientId(id))));
        host.ok_or(ParseNameError { name, example: "s1 or c1" })
    }
}

impl Serialize for HalfConnectionId {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.serialize_str(&String::from(*self))
    }
}

impl From<HalfConnectionId> for String {
    fn from(lane: HalfConnectionId) -> String {
        let end = match lane.to {
            Side::Acceptor => 'a',
            Side::Opener => 'o',
        };
        format!("{}{end}", lane.link.0)
    }
}

impl TryFrom<String> for HalfConnectionId {
    type Error = ParseNameError;

    fn try_from(name: String) -> Result<HalfConnectionId, ParseNameError> {
        let ends = [("a", Side::Acceptor), ("o", Side::Opener)];
        let found = ends.into_iter().find_map(|(end, to)| {
            let link = name.strip_suffix(end)?.parse().ok()?;
            Some(HalfConnectionId { link: LinkId(link), to })
        });
        found.ok_or(ParseNameError { name, example: "12a or 12o" })
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::client::ReconnectTrait;
    use zablab_core::types::{Epoch, MonoTime, Zxid};
    use zablab_core::wire::quorum::PacketKind;

    use super::*;
    use crate::simulation::fault::Fault;
    use crate::simulation::ids::PeerPort;
    use crate::simulation::op::ClientOp;

    fn event_at(host: Option<Host>, what: EventKind) -> TraceEvent {
        TraceEvent { seq: 412, at: MonoTime(260_000), host, what }
    }

    #[test]
    fn renamed_faults_and_operations_keep_their_stored_form() {
        let (server, client) = (ServerId(2), ClientId(1));
        let block = Fault::BlockPort { server, port: PeerPort::Quorum };
        let op = ClientOp::OnReconnect(ReconnectTrait::RestartXids).into();
        for (what, stored) in [
            (EventKind::FaultInjected(Fault::Wipe { server }), r#""WipeDisk":{"server":2}"#),
            (EventKind::FaultInjected(Fault::CrashClient { client }), r#""DropClient":{"#),
            (EventKind::FaultInjected(block), r#""CutOneWay":{"from":"port:quorum","to":"s2"}"#),
            (EventKind::ClientActed { op }, r#""op":{"Cli":"on-reconnect\nrestart-xids"}"#),
        ] {
            let line = encode(&event_at(None, what));
            assert!(line.contains(stored), "{line}");
        }
    }

    #[test]
    fn line_matches_documented_format() {
        let zxid = Zxid::new(Epoch(1), 1);
        let packet = Event::PacketSent { to: ServerId(1), kind: PacketKind::Proposal, zxid };
        let event = event_at(Some(Host::Server(ServerId(3))), EventKind::Core(packet));
        let begin = r#"{"v":1,"seq":412,"at_us":260000,"host":"s3","event":"PacketSent","#;
        let end = r#""to":1,"kind":"Proposal","zxid":{"epoch":1,"counter":1}}"#;
        assert_eq!(encode(&event), format!("{begin}{end}"));
    }

    #[test]
    fn new_runs_hash_the_reason_and_not_the_wording() {
        let hash = |revision, why: Diagnostic| {
            let stopped = EventKind::Stopped { why, exit_code: None };
            TraceHash::new(revision).with_events(&[event_at(None, stopped)])
        };
        let new = |why| hash(Revision::LATEST, why);
        assert_eq!(new("one wording".into()), new("another wording".into()));
        let (full, failed) = (Reason::DiskFull.message(&[]), Reason::SyncFailed.message(&[]));
        assert!(!new(full.clone()).agrees_with(new(failed.clone()).value()));
        let old = |why| hash(Revision::FIRST, why);
        assert!(!old(full).agrees_with(old(failed).value()));
        assert!(old("another wording".into()).agrees_with(old("one wording".into()).value()));
    }
}
