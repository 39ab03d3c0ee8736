//! The lines that are findings by themselves.

use std::collections::BTreeSet;

use super::expiries::Undone;
use crate::captures::{Captures, Field, Format};
use crate::event::{Cause, Event, Fact, Sid, Word, split_zxid};
use crate::finding::{Arg, Args, Distinction, Findings};
use crate::kinds::{Kind, Topic};
use crate::notice::Notice;
use crate::terms::History;

pub(super) fn explain(history: &History, undone: &Undone, findings: &mut Findings) {
    let mut unrecognized = BTreeSet::new();
    for event in &history.events {
        let Fact::Notice(notice, captures) = &event.fact else { continue };
        if notice.is_wrong_port {
            continue;
        }

        let survival = undone.get(&event.position).copied();
        let topic =
            if survival.is_some() { Topic::SessionExpiredUndone } else { topic(notice, captures) };
        let server = subject(notice, captures, event);
        let distinction = distinction(notice, captures, event);
        let finding = findings.add_distinct(topic, server, distinction, event).cite(survival);
        for (name, value) in args(history, captures) {
            finding.arg(name, value);
        }

        // A frequent error must not hide a rare one.
        if finding.is(Kind::Unrecognized) && unrecognized.insert(captures.u64(Field::Hash)) {
            finding.cite([event]);
        }
        if finding.is(Kind::Trace) {
            finding.arg("cause", Arg::Phrase { key: cause_key(event.cause) });
        }
    }
}

/// Returns the server that a line is about. Routine lines and host names concern no single server.
fn subject(notice: &Notice, captures: &Captures, event: &Event) -> Option<Sid> {
    match notice.topic.kind() {
        _ if notice.is_quoted => event.server,
        _ if notice.topic == Topic::SetupLock => event.server,
        Kind::Harmless | Kind::ClientActivity | Kind::Setup => None,
        Kind::Status | Kind::UnresolvedName => None,
        _ => captures.get_u32(Field::Peer).or(event.server),
    }
}

/// Lines are separate findings if they differ in a value that the finding's title states.
fn distinction(notice: &Notice, captures: &Captures, event: &Event) -> Distinction {
    match notice.topic.kind() {
        _ if notice.is_quoted => Distinction::Message(captures.u64(Field::Hash)),
        Kind::Status | Kind::UnreadableData | Kind::Exit => Distinction::Captures(*captures),
        Kind::UnresolvedName | Kind::ConnectionLimit | Kind::Tls => {
            Distinction::Address(captures.get_u32(Field::Address))
        }
        Kind::Role => Distinction::Leader(captures.u32(Field::Candidate)),
        Kind::Trace => Distinction::Cause(event.cause),
        _ => Distinction::None,
    }
}

pub(crate) fn topic(notice: &Notice, captures: &Captures) -> Topic {
    if notice.topic == Topic::ClientAhead {
        return client_ahead_topic(captures.u64(Field::Zxid), captures.u64(Field::OwnZxid));
    }
    captures.get(Field::Length).and_then(invalid_length_topic).unwrap_or(notice.topic)
}

fn client_ahead_topic(seen: u64, own: u64) -> Topic {
    // A new leader reports the counter 0 until the first write. A server in epoch 0 never had one.
    let is_start_of_epoch = split_zxid(seen).1 == 0 && split_zxid(own).0 > 0;
    if own == 0 {
        Topic::ClientAheadEmpty
    } else if is_start_of_epoch {
        Topic::ClientAheadEpoch
    } else {
        Topic::ClientAhead
    }
}

/// Returns the captures as the arguments of a sentence.
pub(crate) fn args(history: &History, captures: &Captures) -> Args {
    let mut args = Args::new();
    for (field, value) in captures.iter() {
        let arg = match field.format() {
            Format::Number => Arg::text(value),
            Format::Hex => Arg::zxid(value),
            Format::Duration => Arg::Number(value),
            Format::Server => Arg::server(value as Sid),
            Format::Servers => {
                let words = history.words[value as usize].split_ascii_whitespace();
                Arg::servers(words.filter_map(|id| id.parse().ok()))
            }
            Format::Word => Arg::text(&history.words[value as usize]),
            Format::Address => Arg::Text(history.address(value as Word)),
            Format::Role => continue,
        };
        args.insert(field.name(), arg);
    }

    if let Some(zxid) = captures.get(Field::Zxid) {
        args.insert("epoch", Arg::text(split_zxid(zxid).0));
    }
    if let Some(length) = captures.get_u32(Field::Length) {
        args.insert("text", Arg::text(length.to_be_bytes().escape_ascii()));
    }
    args
}

/// Recognizes what a peer sent instead of a packet length. The server reads the first four bytes of
/// any protocol as one.
fn invalid_length_topic(length: u64) -> Option<Topic> {
    let bytes = (length as u32).to_be_bytes();
    match &bytes {
        b"GET " | b"POST" | b"HEAD" | b"PUT " | b"OPTI" => Some(Topic::ForeignProtocolHttp),
        [0x16, 3, ..] => Some(Topic::ForeignProtocolTls),
        _ if bytes.iter().all(u8::is_ascii_alphabetic) => Some(Topic::ForeignProtocolText),
        // Above 128 MB, it is probably no length.
        _ if length > 128 << 20 => Some(Topic::RequestTooLarge),
        _ => None,
    }
}

fn cause_key(cause: Option<Cause>) -> &'static str {
    match cause {
        Some(Cause::Refused) => "finding.cause.refused",
        Some(Cause::ConnectTimeout | Cause::NoRoute) => "finding.cause.unreachable",
        Some(Cause::ReadTimeout) => "finding.cause.silent",
        Some(Cause::ClosedByPeer) => "finding.cause.closed",
        _ => "finding.cause.unknown",
    }
}
