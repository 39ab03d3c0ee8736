//! Encodes trace events as JSON lines and hashes traces. See `docs/reference/formats.md`.
//!
//! [`zablab_core::json`] defines which integers are encoded as strings.

mod decimal;
pub(crate) mod lines;
mod text_buffer;
mod writer;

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
use decimal::Decimal;
pub use lines::{encode, value};
pub(crate) use writer::to_text;

/// JavaScript's `Number.MAX_SAFE_INTEGER`.
pub(crate) const SAFE_INTEGER_MAX: u64 = (1 << 53) - 1;
/// The format version written in every line.
const VERSION: u8 = 1;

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
            writer::hash_event(event, &mut self.state);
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
        writer::hash_event(&event, &mut self.state);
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

fn host_name(host: Host) -> Decimal {
    let (letter, number) = match host {
        Host::Server(sid) => (b's', sid.0),
        Host::Client(id) => (b'c', id.0.into()),
    };
    let mut name = Decimal::new();
    name.prepend_signed(number).prepend(letter);
    name
}

impl Serialize for Host {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.serialize_str(host_name(*self).as_str())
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

fn half_connection_name(lane: HalfConnectionId) -> Decimal {
    let end = match lane.to {
        Side::Acceptor => b'a',
        Side::Opener => b'o',
    };
    let mut name = Decimal::new();
    name.prepend(end).prepend_unsigned(lane.link.0);
    name
}

impl Serialize for HalfConnectionId {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.serialize_str(half_connection_name(*self).as_str())
    }
}

impl From<HalfConnectionId> for String {
    fn from(lane: HalfConnectionId) -> String {
        half_connection_name(lane).as_str().to_owned()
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
    use bytes::Bytes;
    use zablab_core::client::{CallError, CallId, ReconnectTrait};
    use zablab_core::trace::{Role, VoteOutcome, VoteReason};
    use zablab_core::types::{
        ConnId, ElectionEpoch, Epoch, MonoTime, ServerId, SessionId, WriteSeq, Xid, Zxid,
    };
    use zablab_core::wire::client::{OpCode, Response};
    use zablab_core::wire::election::{PeerState, Vote};
    use zablab_core::wire::quorum::PacketKind;
    use zablab_core::wire::records::Stat;

    use super::*;
    use crate::simulation::client::Outcome;
    use crate::simulation::fault::{CorruptionTarget, CrashOutcome, Fault};
    use crate::simulation::ids::PeerPort;
    use crate::simulation::op::ClientOp;

    fn event_at(host: Option<Host>, what: EventKind) -> TraceEvent {
        TraceEvent { seq: 412, at: MonoTime(260_000), host, what }
    }

    fn examples() -> Vec<EventKind> {
        let zxid = Zxid::new(Epoch(1), 4);
        let vote = Vote {
            leader: ServerId(3),
            zxid,
            election_epoch: ElectionEpoch(u64::MAX),
            peer_epoch: Epoch(1),
        };
        let lane = HalfConnectionId { link: LinkId(12), to: Side::Opener };
        let session = SessionId(i64::MIN + 1);
        let data = Response::Data {
            data: Some(Bytes::from_static(&[0, 255])),
            stat: Stat { czxid: zxid, ..Stat::default() },
        };
        let done = Outcome { zxid: Some(zxid), result: Ok(data) };
        let (from, to) = (ServerId(1), ServerId(2));
        let verdict = VoteOutcome::Adopted(VoteReason::Zxid);
        vec![
            EventKind::Core(Event::PacketSent { to, kind: PacketKind::NewLeader, zxid }),
            EventKind::Core(Event::NotificationReceived {
                from,
                state: PeerState::Looking,
                vote,
                verdict,
            }),
            EventKind::Core(Event::QuorumReached { vote, voters: vec![from, to] }),
            EventKind::Core(Event::RoleChanged { role: Role::Looking, leader: None }),
            EventKind::Core(Event::Appended { zxid, ticket: WriteSeq(1 << 60) }),
            EventKind::Core(Event::Requested {
                session,
                xid: Xid(-1),
                op: 4,
                path: Some("/a".into()),
            }),
            EventKind::Core(Event::ClientRefused { conn: ConnId::outgoing(1), why: "\"\n".into() }),
            EventKind::FaultInjected(Fault::HealAll),
            EventKind::FaultInjected(Fault::Crash { server: to, keep: CrashOutcome::ALL }),
            EventKind::FaultInjected(Fault::Hold { lane, seq: 3 }),
            EventKind::FaultInjected(Fault::FlipByte {
                server: to,
                of: CorruptionTarget::Record(zxid),
                at: 40,
            }),
            EventKind::FaultInjected(Fault::Pause { host: Host::Client(ClientId(1)) }),
            EventKind::FaultInjected(Fault::Myid { server: to, says: from }),
            EventKind::FaultInjected(Fault::ZooCfg {
                server: to,
                names: [from, to].into_iter().collect(),
            }),
            EventKind::Started { notes: vec!["torn tail".into()] },
            EventKind::MessageSent { lane, seq: 7, to: Host::Client(ClientId(1)), bytes: 9 },
            EventKind::ClientCalled { call: CallId(1), op: OpCode::GetData },
            EventKind::ClientReturned {
                call: CallId(1),
                outcome: Box::new(Outcome { zxid: None, result: Err(CallError::ConnectionLoss) }),
            },
            EventKind::ClientReturned { call: CallId(1), outcome: Box::new(done) },
        ]
    }

    #[test]
    fn a_line_has_the_fields_that_serde_json_writes() {
        for what in examples() {
            let mut expected = serde_json::to_value(&what).expect("an event is JSON");
            let envelope =
                serde_json::json!({ "v": 1, "seq": 412, "at_us": 260_000, "host": "c1" });
            let fields = expected.as_object_mut().expect("an object");
            fields.extend(envelope.as_object().expect("an object").clone());

            let event = event_at(Some(Host::Client(ClientId(1))), what);
            assert!(!encode(&event).contains('\n'));
            assert_eq!(value(&event), expected);
        }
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
