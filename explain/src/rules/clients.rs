//! What a client's log shows, and what the servers' logs add about the same session.

use std::collections::BTreeMap;

use super::expiries::Undone;
use crate::captures::Field;
use crate::client::{ClientLine, SessionState, Sign};
use crate::event::{Event, Fact};
use crate::finding::{Arg, Args, Distinction, Findings};
use crate::kinds::{Kind, Topic};
use crate::terms::History;

/// The lines about one failure are at most this far apart.
const NEIGHBORS_MAX: usize = 8;
const NEIGHBOR_MS_MAX: i64 = 5000;
/// A server's line about the same connection is at most this far away, if the clocks differ.
const JOIN_MS_MAX: i64 = 120_000;
/// The number of a session's lines in the servers' logs that are kept for each kind.
const JOINED_MAX: usize = 50;
/// A shorter delay does not indicate a pause.
const PAUSE_MS_MIN: u64 = 1000;
/// Between two attempts, the Java client sleeps for up to this long.
const RETRY_DELAY_MS_MAX: u64 = 2000;

/// The servers' lines, by session and by the kind of their notice.
type ServerLines<'a> = BTreeMap<(u64, Kind), Vec<&'a Event>>;

pub(super) fn explain(history: &History, undone: &Undone, findings: &mut Findings) {
    let lines = history.events.iter().filter_map(|event| match &event.fact {
        Fact::Client(line) => Some((event, line)),
        _ => None,
    });
    let lines: Vec<(&Event, &ClientLine)> = lines.collect();
    if lines.is_empty() {
        return;
    }
    let server_lines = server_lines(history, undone);
    let connections = lines.iter().filter(|(_, line)| line.sign == Sign::Connected);
    let last_connection: BTreeMap<u64, u32> =
        connections.filter_map(|(event, line)| Some((line.session?, event.position))).collect();
    let is_all_routine = lines.iter().all(|(_, line)| topic(line) == Topic::ClientLog);

    for (index, &(event, line)) in lines.iter().enumerate() {
        let around = index.saturating_sub(NEIGHBORS_MAX)..lines.len().min(index + NEIGHBORS_MAX);
        let is_consequence = lines[around].iter().any(|(other_event, other)| {
            let is_near = other_event.ms_since(event).is_none_or(|ms| ms.abs() <= NEIGHBOR_MS_MAX);
            is_near && accounts_for(other, line)
        });
        if line.is_repeated
            || is_consequence
            || (topic(line) == Topic::ClientLog && !is_all_routine)
        {
            continue;
        }

        let connection = line.session.and_then(|id| last_connection.get(&id));
        let is_resumed = connection > Some(&event.position);
        add(history, &server_lines, event, line, is_resumed, findings);
    }
}

/// Whether `line` adds nothing to its neighbor `cause`.
fn accounts_for(cause: &ClientLine, line: &ClientLine) -> bool {
    if cause.session.zip(line.session).is_some_and(|(a, b)| a != b) {
        return false;
    }
    match line.sign {
        Sign::Lost => {
            cause.state == Some(SessionState::Disconnected)
                && !matches!(cause.sign, Sign::Lost | Sign::GaveUp)
        }
        Sign::Expired => {
            cause.sign == Sign::AssumedExpired
                || (cause.sign == Sign::Expired && cause.session > line.session)
        }
        Sign::AuthFailed => matches!(cause.sign, Sign::SaslFailed | Sign::SaslSkipped),
        Sign::Silent | Sign::AttemptTimedOut => {
            cause.sign == Sign::AssumedExpired && cause.amount == line.amount
        }
        _ => false,
    }
}

fn server_lines<'a>(history: &'a History, undone: &Undone) -> ServerLines<'a> {
    let mut lines = ServerLines::new();
    for event in &history.events {
        if let Fact::Notice(notice, captures) = event.fact
            && let Some(session) = captures.get(Field::Session)
            && !undone.contains_key(&event.position)
        {
            let kind = notice.topic.kind();
            let similar = lines.entry((session, kind)).or_default();
            if similar.len() < JOINED_MAX {
                similar.push(event);
            }
        }
    }
    lines
}

/// `is_resumed` says that the client connects with the same session later.
fn add(
    history: &History,
    server_lines: &ServerLines<'_>,
    event: &Event,
    line: &ClientLine,
    is_resumed: bool,
    findings: &mut Findings,
) {
    let of_kind = |kind| line.session.and_then(|id| server_lines.get(&(id, kind)));
    let nearby = |kind| {
        let distance = |it: &&Event| it.ms_since(event).map_or(0, i64::abs);
        of_kind(kind)?.iter().copied().min_by_key(distance).filter(|it| distance(it) <= JOIN_MS_MAX)
    };
    let expiry = of_kind(Kind::SessionExpired)
        .and_then(|events| events.iter().find_map(|it| Some((*it, expired_after_ms(it)?))));
    let line = ClientLine { timeout_ms: line.timeout_ms.or(expiry.map(|it| it.1)), ..*line };
    let expiry = expiry.map(|it| it.0);

    let (topic, witness) = match topic(&line) {
        Topic::ClientExpired | Topic::ClientExpiredAssumed if expiry.is_some() => {
            (Topic::ClientExpiredConfirmed, expiry)
        }
        Topic::ClientExpired if nearby(Kind::SessionExpired).is_some() => {
            (Topic::ClientExpiredRefused, nearby(Kind::SessionExpired))
        }
        Topic::ClientDisconnectedClosed if nearby(Kind::RequestTooLarge).is_some() => {
            (Topic::ClientTooLargeRequest, nearby(Kind::RequestTooLarge))
        }
        Topic::ClientDisconnectedClosed
            if nearby(Kind::SessionExpired).is_some() && expiry.is_some() && !is_resumed =>
        {
            (Topic::ClientDisconnectedExpired, expiry)
        }
        Topic::ClientDisconnectedSilent if nearby(Kind::ClientClosed).is_some() => {
            (Topic::ClientDisconnectedNoticed, nearby(Kind::ClientClosed))
        }
        topic @ Topic::ClientPaused => (topic, expiry),
        topic if topic.kind() == Kind::ClientAuth => (topic, nearby(Kind::Auth)),
        topic => (topic, None),
    };

    // The title names the address or the session.
    let distinction = match topic.kind() {
        Kind::ClientConnect | Kind::ClientDisconnected => Distinction::Address(line.address),
        Kind::ClientExpired | Kind::ClientPaused => Distinction::Session(line.session),
        _ => Distinction::None,
    };
    let finding = findings.add_distinct(topic, None, distinction, event).cite(witness);
    for (name, value) in args(history, &line) {
        finding.arg(name, value);
    }
    if let Some(witness) = witness {
        finding.arg("other", Arg::server(witness.server));
    }

    // The line that ends a session may also be the only one that shows the pause.
    if line.sign == Sign::AssumedExpired && is_paused(&line) {
        let silence = ClientLine { sign: Sign::Silent, ..line };
        add(history, server_lines, event, &silence, is_resumed, findings);
    }
}

/// Returns the timeout in a server's line that expires a session.
fn expired_after_ms(event: &Event) -> Option<u32> {
    match event.fact {
        Fact::Notice(notice, captures) if notice.topic == Topic::SessionExpired => {
            captures.get_u32(Field::Timeout)
        }
        _ => None,
    }
}

/// Whether the silence is longer than a running client would have waited.
fn is_paused(line: &ClientLine) -> bool {
    let Some((silence, timeout)) = line.amount.zip(line.timeout_ms) else { return false };
    let timeout = u64::from(timeout);
    let limit = if line.was_connected {
        timeout * 2 / 3
    } else {
        // From 3.9.3, a client counts across its attempts, up to 4/3 of the timeout. The last
        // attempt may add a whole timeout.
        timeout * 7 / 3 + RETRY_DELAY_MS_MAX
    };
    u64::from(silence) > limit + PAUSE_MS_MIN.max(limit / 10)
}

/// Returns the topic of a line by itself.
pub(crate) fn topic(line: &ClientLine) -> Topic {
    match line.sign {
        Sign::Routine | Sign::Created | Sign::Attempt | Sign::Ended => Topic::ClientLog,
        Sign::AttemptWithoutSasl => Topic::ClientLogSasl,
        Sign::Connected => Topic::ClientLogConnected,
        Sign::ErrorResult => Topic::ClientLogResult,
        Sign::Error => Topic::ClientLogError,

        Sign::Silent | Sign::AttemptTimedOut if is_paused(line) => Topic::ClientPaused,
        Sign::Paused if line.amount.is_some_and(|ms| u64::from(ms) < PAUSE_MS_MIN) => {
            Topic::ClientLogLate
        }
        Sign::Paused => Topic::ClientPausedMeasured,

        Sign::Refused => Topic::ClientConnectRefused,
        Sign::NoRoute => Topic::ClientConnectRoute,
        Sign::Unresolved => Topic::ClientConnectUnresolved,
        Sign::AttemptTimedOut => Topic::ClientConnectTimeout,
        Sign::AttemptClosed => Topic::ClientConnectClosed,
        Sign::UnresolvedNumeric => Topic::ClientConnectNumeric,
        Sign::TlsFailed => Topic::ClientConnectTls,
        Sign::GaveUp => Topic::ClientConnectGaveUp,

        Sign::Closed => Topic::ClientDisconnectedClosed,
        Sign::Silent => Topic::ClientDisconnectedSilent,
        Sign::Lost => Topic::ClientDisconnected,
        Sign::Expired => Topic::ClientExpired,
        Sign::AssumedExpired => Topic::ClientExpiredAssumed,

        // The client reads the first four bytes of any protocol as a length.
        Sign::InvalidLength => match line.amount.unwrap_or(0).to_be_bytes() {
            [0x15 | 0x16, 3, ..] => Topic::ClientConnectSecure,
            bytes if bytes.iter().all(u8::is_ascii_graphic) => Topic::ClientConnectProtocol,
            _ => Topic::ClientTooLarge,
        },

        Sign::SaslFailed => Topic::ClientAuthSasl,
        Sign::SaslSkipped => Topic::ClientAuthSkipped,
        Sign::AuthFailed => Topic::ClientAuthRejected,
        Sign::Unimplemented => Topic::RequestFailedUnimplemented,
        Sign::NoAuth => Topic::ClientAuthAcl,
    }
}

pub(crate) fn args(history: &History, line: &ClientLine) -> Args {
    let unknown = Arg::Phrase { key: "finding.clientServer" };
    let address = line.address.map_or(unknown, |word| Arg::Text(history.address(word)));
    let mut args = [("address", address)].into_iter().collect::<Args>();

    args.extend(line.session.map(|id| ("session", Arg::Text(format!("{id:#x}")))));
    args.extend(line.timeout_ms.map(|ms| ("timeout", Arg::text(ms))));
    match line.amount {
        Some(length) if line.sign == Sign::InvalidLength => {
            let text = Arg::text(length.to_be_bytes().escape_ascii());
            args.extend([("length", Arg::text(length)), ("text", text)]);
        }
        Some(ms) => args.extend([("ms", Arg::Number(ms.into()))]),
        None => {}
    }
    args
}
