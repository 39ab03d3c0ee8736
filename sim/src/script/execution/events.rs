//! Flattens trace events into named fields, for event patterns and script output.
//!
//! The field names are those of the JSON trace ([`crate::trace_json`]), so scripts, traces
//! and the source code use the same names.

use serde_json::Value as Json;
use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::trace::Event;
use zablab_core::types::{Epoch, ServerId, Zxid};
use zablab_core::wire::client::ErrorCode;

use super::value::Value;
use crate::legacy;
use crate::script::syntax::ast::{Pattern, Term};
use crate::simulation::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::trace_json::lines;

/// Every event name with its top-level fields. Nested fields are addressed with dots.
pub(crate) const EVENTS: &[(&str, &[&str])] = &[
    ("NotificationSent", &["to", "state", "vote"]),
    ("NotificationReceived", &["from", "state", "vote", "verdict"]),
    ("ElectionStarted", &["round"]),
    ("VoteChanged", &["vote", "reason"]),
    ("QuorumReached", &["vote", "voters"]),
    ("PollEnded", &["valid", "votes"]),
    ("ChallengeAsked", &["to", "tag"]),
    ("ChallengeGiven", &["to", "tag"]),
    ("NotificationDistrusted", &["from", "tag"]),
    ("NotificationAcked", &["to", "tag"]),
    ("VotersAwaited", &["voters"]),
    ("Elected", &["vote"]),
    ("MemberListDiffers", &["peer", "peer_voters", "own_voters"]),
    // These two no longer occur, but released scripts may name them.
    ("VoteWithheld", &["last", "discarded"]),
    ("PeerIgnored", &["peer", "peer_voters", "own_voters"]),
    ("RoleChanged", &["role", "leader"]),
    ("PhaseEntered", &["phase"]),
    ("RoleLeft", &["role", "why"]),
    ("DiskTimedOut", &["role", "phase", "waited_ms", "limit_ms"]),
    ("DiskFellBehind", &["role", "waited_ms", "is_overfull"]),
    ("PauseDetected", &["role", "paused_ms", "limit_ms"]),
    ("ListenFailed", &[]),
    ("EpochProposed", &["epoch"]),
    ("AcceptedEpochSet", &["epoch"]),
    ("CurrentEpochSet", &["epoch"]),
    ("LearnerRefused", &["learner", "why"]),
    ("LogRead", &["learner", "peer_last", "records"]),
    ("SyncChosen", &["learner", "peer_last", "mode", "to", "entries"]),
    ("Established", &["epoch"]),
    ("HistoryAdopted", &["epoch", "last"]),
    ("Truncated", &["after"]),
    ("SnapshotInstalled", &["zxid"]),
    ("ConfigSeen", &["version"]),
    ("ConfigActivated", &["version"]),
    ("ConfigVersionAhead", &["version", "zxid"]),
    ("LeaderDesignated", &["leader"]),
    ("PacketSent", &["to", "kind", "zxid"]),
    ("PacketReceived", &["from", "kind", "zxid"]),
    ("UnexpectedPacket", &["from", "phase", "why"]),
    ("QuotaExceeded", &["path", "of", "used", "limit", "hard"]),
    ("Proposed", &["zxid", "op", "session", "cxid"]),
    ("Appended", &["zxid", "ticket"]),
    ("Synced", &["through", "last_logged"]),
    ("Acked", &["zxid", "by"]),
    ("Committed", &["zxid"]),
    ("Applied", &["zxid", "op", "session", "error"]),
    ("SessionAttached", &["session", "conn", "timeout_ms", "renewed"]),
    ("ClientRefused", &["conn", "why"]),
    ("ReadOnlyBegan", &[]),
    ("ReadOnlyEnded", &[]),
    ("LocalSessionBegun", &["session", "timeout_ms"]),
    ("LocalSessionUpgraded", &["session"]),
    ("LocalSessionEnded", &["session", "expired"]),
    ("SessionExpired", &["session"]),
    ("Requested", &["session", "xid", "op", "path"]),
    ("Replied", &["session", "xid", "op", "zxid", "error"]),
    ("WatchFired", &["session", "kind", "path", "zxid"]),
    ("Halted", &["why"]),
    ("BallotBegun", &["ballot"]),
    ("PromiseGiven", &["to", "ballot", "accepted"]),
    ("BallotRefused", &["to", "ballot", "promised"]),
    ("ValueProposed", &["ballot", "value", "adopted"]),
    ("ValueAccepted", &["ballot", "value"]),
    ("ValueLearned", &["ballot", "value"]),
    ("ReadBegun", &[]),
    ("ReadEnded", &["found"]),
    ("RepairSent", &["to", "ballot"]),
    ("PhaseRepeated", &["ballot", "phase"]),
    ("PaxosAsked", &["ask", "asked_round", "value"]),
    ("FaultInjected", &[]),
    ("Started", &["notes"]),
    ("StartRefused", &["why"]),
    ("Crashed", &["keep", "lost"]),
    ("Stopped", &["why"]),
    ("DiskSynced", &["through"]),
    ("DiskFailed", &["ticket"]),
    ("SnapshotWritten", &["zxid"]),
    ("SnapshotWorkBegan", &["work", "bytes", "us"]),
    ("SnapshotWorkEnded", &["work"]),
    ("MessageSent", &["lane", "number", "to", "bytes"]),
    ("MessageDelivered", &["lane", "number", "from"]),
    ("MessageLost", &["lane", "number"]),
    ("ConnectionOpened", &["lane", "peer"]),
    ("ConnectionClosed", &["lane", "peer"]),
    ("ClientActed", &["op"]),
    ("ClientCalled", &["call", "op"]),
    ("ClientReturned", &["call", "outcome", "result"]),
    ("ClientNotified", &["kind", "path", "zxid"]),
    ("RecipeTold", &["path", "notice"]),
    ("ClientConnected", &["session", "server"]),
    ("ClientDisconnected", &[]),
    ("ClientExpired", &[]),
    ("ClientClosed", &[]),
];

/// The events that appear in a script's output.
const OUTPUT_EVENTS: &[&str] = &[
    "VoteChanged",
    "Elected",
    "MemberListDiffers",
    "RoleLeft",
    "DiskTimedOut",
    "DiskFellBehind",
    "PauseDetected",
    "EpochProposed",
    "LearnerRefused",
    "LogRead",
    "SyncChosen",
    "Established",
    "Truncated",
    "SnapshotInstalled",
    "ReadOnlyBegan",
    "ReadOnlyEnded",
    "ConfigSeen",
    "ConfigActivated",
    "LeaderDesignated",
    "SessionExpired",
    "Halted",
    "BallotRefused",
    "ValueProposed",
    "ValueAccepted",
    "ValueLearned",
    "ReadEnded",
    "StartRefused",
    "Crashed",
    "ClientReturned",
];

/// Returns true if a script that counts only the events `counted` can ignore `event`. Flattening an
/// event costs more than simulating its step, so this covers the events that make up most of a
/// trace. None of them is in [`OUTPUT_EVENTS`].
pub(crate) fn is_ignored(event: &TraceEvent, counted: &[String]) -> bool {
    let name = match &event.what {
        EventKind::MessageSent { .. } => "MessageSent",
        EventKind::MessageDelivered { .. } => "MessageDelivered",
        EventKind::ConnectionOpened { .. } => "ConnectionOpened",
        EventKind::DiskSynced { .. } => "DiskSynced",
        EventKind::Core(Event::NotificationSent { .. }) => "NotificationSent",
        EventKind::Core(Event::NotificationReceived { .. }) => "NotificationReceived",
        EventKind::Core(Event::PacketSent { .. }) => "PacketSent",
        EventKind::Core(Event::PacketReceived { .. }) => "PacketReceived",
        EventKind::Core(Event::Appended { .. }) => "Appended",
        EventKind::Core(Event::Synced { .. }) => "Synced",
        EventKind::Core(Event::Acked { .. }) => "Acked",
        EventKind::Core(Event::Committed { .. }) => "Committed",
        EventKind::Core(Event::Applied { .. }) => "Applied",
        EventKind::Core(Event::Requested { .. }) => "Requested",
        EventKind::Core(Event::Replied { .. }) => "Replied",
        _ => return false,
    };
    counted.iter().all(|other| other != name)
}

/// Returns the field names of an event, or `None` if the event name is unknown.
pub(crate) fn fields_of(event: &str) -> Option<&'static [&'static str]> {
    EVENTS.iter().find(|(name, _)| *name == event).map(|(_, fields)| *fields)
}

/// A trace event flattened into named fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FlatEvent {
    /// The host that emitted the event.
    pub host: Option<Host>,
    /// The event name.
    pub event: String,
    /// The fields, with dot-separated names for nested ones.
    pub fields: Vec<(String, Value)>,
}

impl FlatEvent {
    /// Flattens a trace event.
    pub(crate) fn new(event: &TraceEvent) -> FlatEvent {
        let mut row = FlatEvent { host: event.host, event: String::new(), fields: Vec::new() };
        let Json::Object(object) = lines::value(event) else { return row };
        for (key, value) in object {
            match key.as_str() {
                "v" | "seq" | "at_us" | "host" => {}
                "event" => row.event = value.as_str().unwrap_or_default().to_owned(),
                _ => flatten(&key, &value, &mut row.fields),
            }
        }
        if let EventKind::ClientReturned { outcome, .. } = &event.what {
            row.fields.push(("result".into(), result_name(outcome.code())));
        }
        row
    }

    /// Returns true if this event matches `pattern`. The caller must apply the `since` clause.
    pub(crate) fn matches(
        &self,
        pattern: &Pattern,
        bound: &dyn Fn(&Term) -> Option<Value>,
    ) -> bool {
        self.event == pattern.event
            && pattern.fields.iter().all(|test| {
                let value = self.field(&test.field);
                let one = test.values.iter().any(|term| match bound(term) {
                    Some(bound) => value == bound,
                    None => value.matches_literal(term) || matches_legacy_text(&value, term),
                });
                one == test.equal
            })
    }

    fn field(&self, name: &str) -> Value {
        if name == "server" {
            return match self.host {
                Some(Host::Server(sid)) => Value::Int(i128::from(sid.0)),
                Some(Host::Client(_)) | None => Value::None,
            };
        }
        let found = self.fields.iter().find(|(field, _)| field == name);
        found.map_or(Value::None, |(_, value)| value.clone())
    }

    /// Formats the event for a script's output, or returns `None` if it is not shown there.
    pub(crate) fn output_line(&self, name_of: &dyn Fn(Host) -> String) -> Option<String> {
        if !OUTPUT_EVENTS.contains(&self.event.as_str()) {
            return None;
        }
        let host = self.host.map_or("-".to_owned(), name_of);
        let mut line = format!("{host} {}", self.event);
        for (field, value) in self.fields.iter().filter(|(field, _)| !field.contains('.')) {
            line += &format!(" {field}={value}");
        }
        Some(line)
    }
}

/// Returns true if `value` is a message that an older script quotes in its legacy wording.
fn matches_legacy_text(value: &Value, literal: &Term) -> bool {
    let Value::Str(text) = value else { return false };
    let is_quoted = |wording| Value::Str(wording).matches_literal(literal);
    text.contains(' ') && legacy::messages::quotations(text).into_iter().any(is_quoted)
}

/// Returns ZooKeeper's name for an error code.
pub(super) fn result_name(code: i32) -> Value {
    match ErrorCode::from_wire(code) {
        Some(code) => Value::Word(format!("{code:?}").to_ascii_uppercase()),
        None => Value::Word("SYSTEMERROR".to_owned()),
    }
}

/// Appends a JSON value to `fields`, recursing into arrays and objects. Zxids, votes, ballots and
/// proposals also become a single field, and an object with one key yields that key as its value.
fn flatten(name: &str, value: &Json, fields: &mut Vec<(String, Value)>) {
    match value {
        Json::Null => fields.push((name.to_owned(), Value::None)),
        Json::Bool(is) => fields.push((name.to_owned(), Value::Bool(*is))),
        Json::Number(n) => {
            let n = n.as_i64().map(i128::from).or(n.as_u64().map(i128::from));
            fields.push((name.to_owned(), n.map_or(Value::None, Value::Int)));
        }
        Json::String(text) => fields.push((name.to_owned(), text_value(text))),
        Json::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                flatten(&format!("{name}.{index}"), item, fields);
            }
        }
        Json::Object(object) => {
            flatten_known_shapes(name, value, fields);
            for (key, value) in object {
                flatten(&format!("{name}.{key}"), value, fields);
            }
        }
    }
}

/// Adds an object as a single value, if it is a zxid, a ballot, a proposal, a vote, or an enum
/// variant with a payload.
fn flatten_known_shapes(name: &str, value: &Json, fields: &mut Vec<(String, Value)>) {
    let Json::Object(object) = value else { return };
    let mut add = |value| fields.push((name.to_owned(), value));

    if let Some(zxid) = zxid_of(value) {
        add(Value::Zxid(zxid));
    }
    if let Some(ballot) = ballot_of(value) {
        add(Value::Ballot(ballot));
    }
    if let Some(ballot) = object.get("ballot").and_then(ballot_of)
        && let Some(value) = object.get("value").and_then(Json::as_str)
    {
        add(Value::Proposal(Proposal { ballot, value: value.into() }));
    }

    if let Some(leader) = object.get("leader").and_then(Json::as_i64)
        && let Some(zxid) = object.get("zxid").and_then(zxid_of)
    {
        add(Value::Vote { leader: i128::from(leader), zxid });
    } else if object.len() == 1 {
        add(Value::Str(object.keys().next().cloned().unwrap_or_default()));
    }
}

fn text_value(text: &str) -> Value {
    let hex = text.strip_prefix("0x").and_then(|digits| u64::from_str_radix(digits, 16).ok());
    hex.map_or_else(|| Value::Str(text.to_owned()), |n| Value::Int(i128::from(n)))
}

fn ballot_of(value: &Json) -> Option<Ballot> {
    let round = u32::try_from(value.get("round")?.as_u64()?).ok()?;
    Some(Ballot { round, proposer: ServerId(value.get("proposer")?.as_i64()?) })
}

fn zxid_of(value: &Json) -> Option<Zxid> {
    let half = |name| value.get(name).and_then(Json::as_u64).and_then(|n| u32::try_from(n).ok());
    let epoch = half("epoch")?;
    let counter = half("counter")?;
    Some(Zxid::new(Epoch(epoch), counter))
}
