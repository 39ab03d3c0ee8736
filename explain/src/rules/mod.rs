//! Derives the findings.
//!
//! A false finding is worse than a missing one. A rule names a cause only if lines show it, never
//! because a line is absent: an excerpt may omit anything.

pub(crate) mod advice;
pub(crate) mod clients;
mod connections;
mod failures;
mod guarantees;
mod members;
mod ports;
mod sync;
mod voting;

use std::collections::BTreeSet;

use crate::event::{Cause, Fact, Sid, split_zxid};
use crate::finding::{Arg, Args, Findings};
use crate::notice::Notice;
use crate::order::Order;
use crate::read::pattern::{capture_names, is_word};
use crate::terms::History;
use crate::time::DAY_MS;

pub(crate) fn apply(history: &History, order: &Order, findings: &mut Findings) {
    notices(history, findings);
    let slow_syncs = sync::explain(history, findings);
    let mut explained = failures::explain(history, &slow_syncs, findings);
    explained.extend(ports::explain(history, findings));
    voting::explain(history, findings);
    connections::explain(history, &explained, findings);
    clients::explain(history, findings);
    guarantees::check(history, order, findings);
    members::check(history, findings);
    clocks(history, order, findings);
}

/// Returns the topic and the arguments of a notice, and the server that it names.
pub(crate) fn read_notice(
    history: &History,
    notice: &Notice,
    values: [u64; 3],
) -> (&'static str, Args, Option<Sid>) {
    let mut topic = notice.topic;
    let mut args = Args::new();
    let mut peer = None;
    if notice.is_quoted {
        args.insert("message", Arg::text(&history.words[values[1] as usize]));
    }

    for (name, value) in capture_names(notice.pattern).zip(values) {
        match name {
            "peer" => peer = Some(value as Sid),
            "zxid" => {
                args.extend([(name, Arg::zxid(value)), ("epoch", Arg::text(split_zxid(value).0))])
            }
            "ownZxid" | "hexEpoch" | "hexOwn" => args.extend([(name, Arg::zxid(value))]),
            "other" => args.extend([(name, Arg::server(value as Sid))]),
            "ms" => args.extend([(name, Arg::Number(value))]),
            "length" => {
                let bytes = (value as u32).to_be_bytes();
                topic = invalid_length_topic(value).unwrap_or(topic);
                args.extend([(name, Arg::text(value)), ("text", Arg::text(bytes.escape_ascii()))]);
            }
            "address" => args.extend([(name, Arg::Text(history.address(value as u32)))]),
            _ if is_word(name) => args.extend([(name, Arg::text(&history.words[value as usize]))]),
            _ => args.extend([(name, Arg::text(value))]),
        }
    }
    (topic, args, peer)
}

/// Recognizes what a peer sent instead of a packet length. The server reads the first four bytes of
/// any protocol as one.
fn invalid_length_topic(length: u64) -> Option<&'static str> {
    let bytes = (length as u32).to_be_bytes();
    match &bytes {
        b"GET " | b"POST" | b"HEAD" | b"PUT " | b"OPTI" => Some("foreign-protocol.http"),
        [0x16, 3, ..] => Some("foreign-protocol.tls"),
        _ if bytes.iter().all(u8::is_ascii_alphabetic) => Some("foreign-protocol.text"),
        // Above 128 MB, it is probably no length.
        _ if length > 128 << 20 => Some("request-too-large"),
        _ => None,
    }
}

fn notices(history: &History, findings: &mut Findings) {
    let mut errors = BTreeSet::new();
    for event in &history.events {
        let Fact::Notice(notice, values) = event.fact else { continue };
        if notice.is_wrong_port {
            continue;
        }
        let (topic, args, peer) = read_notice(history, notice, values);
        let (server, distinction) = match topic.split('.').next() {
            Some("harmless" | "client-activity" | "setup") => (None, 0),
            _ if notice.is_quoted => (event.server, values[0]),
            Some("status" | "unresolved-name") => (None, values[0] ^ values[1].rotate_right(8)),
            // The title names the first value.
            Some("connection-limit" | "tls" | "unreadable-data" | "role" | "exit") => {
                (peer.or(event.server), values[0])
            }
            Some("trace") => (event.server, event.cause.map_or(0, |it| it as u64 + 1)),
            _ => (peer.or(event.server), 0),
        };

        let finding = findings.add_distinct(topic, server, distinction, event);
        // A frequent error must not hide a rare one.
        if topic.starts_with("unrecognized") && errors.insert(values[0]) {
            finding.cite([event]);
        }
        if finding.kind == "trace" {
            finding.arg("cause", Arg::Phrase { key: cause_key(event.cause) });
        }
        for (name, value) in args {
            finding.arg(name, value);
        }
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

fn clocks(history: &History, order: &Order, findings: &mut Findings) {
    let Some((cause, effect)) = order.worst_skew else { return };
    let cause = &history.events[cause];
    let effect = &history.events[effect];
    // Some layouts have no milliseconds, and some no date.
    if let Some(ms) =
        cause.time.zip(effect.time).map(|(a, b)| a - b).filter(|ms| (1000..DAY_MS).contains(ms))
    {
        let finding = findings.add("clock-skew", cause.server, cause).cite([effect]);
        finding.arg("other", Arg::server(effect.server)).arg("seconds", Arg::seconds(ms));
    }
}
