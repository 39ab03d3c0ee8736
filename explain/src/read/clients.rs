//! Reads the entries of a client's log, and follows its sessions from one entry to the next.

use std::collections::BTreeMap;
use std::net::IpAddr;

use super::client_forms::{ADDRESSES, AMOUNTS, MARKS, PHRASES, SESSIONS, TIMEOUTS};
use super::entry::Entry;
use super::layout;
use super::pattern::{Match, match_anywhere};
use crate::captures::Field;
use crate::client::{ClientLine, SessionState, Sign};
use crate::event::Word;

/// A program that leaks sessions must not make the reader remember all of them.
const SESSIONS_MAX: usize = 100;

/// Returns the sign of a warning or error that matches no client's form, if it is a client's.
/// `is_server_log` says that a server wrote other entries of the same log.
pub(super) fn sign_of_error(entry: &Entry, is_server_log: bool) -> Option<Sign> {
    if entry.has_level && !entry.is_warning() {
        return None;
    }
    if !entry.is_from_client() {
        if is_server_log || entry.is_from_server() {
            return None;
        }
        if !MARKS.iter().any(|it| entry.text.contains(it)) && !names_zookeeper(entry.message()) {
            return None;
        }
    }

    // Without a level, the line may be a comment, or the output of a script.
    let text = entry.text.to_ascii_lowercase();
    let is_error = entry.has_level
        || entry.has_frames
        || ["error", "exception", "zk: "].iter().any(|it| text.contains(it))
        || (layout::time(&text).is_some() && phrase_sign(&text).is_some());
    if is_error { Some(Sign::Error) } else { None }
}

/// Whether the text has the word ZooKeeper or ZK, other than in a path, a package or a setting.
fn names_zookeeper(text: &str) -> bool {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"./-_".contains(c));
    words
        .map(|word| word.trim_end_matches('.'))
        .any(|word| word.eq_ignore_ascii_case("zookeeper") || word.eq_ignore_ascii_case("zk"))
}

fn phrase_sign(text: &str) -> Option<Sign> {
    let text = text.to_ascii_lowercase().replace('\n', " ");
    PHRASES.iter().find(|(phrase, _)| text.contains(phrase)).map(|(_, sign)| *sign)
}

/// Chooses the sign of an entry from those of its message and its exceptions.
pub(super) fn classify(text: &str, signs: &[Sign]) -> Sign {
    let mut specific =
        signs.iter().copied().filter(|it| *it != Sign::Error && *it != Sign::Attempt);
    let sign = specific.next().or(signs.first().copied()).unwrap_or(Sign::Error);

    let leaves_cause_open =
        matches!(sign, Sign::Error | Sign::Attempt | Sign::GaveUp | Sign::Closed);
    let phrase = if leaves_cause_open { phrase_sign(text) } else { None };
    match (sign, phrase) {
        (Sign::Error, Some(found)) => found,
        (_, Some(found @ (Sign::Refused | Sign::NoRoute | Sign::Unresolved))) => found,
        // From 3.9.3, this message ends the session, and a lost connection has another one.
        (Sign::Silent, _)
            if text.contains("or SessionTimeoutException")
                && text.contains("Client session timed out") =>
        {
            Sign::AssumedExpired
        }
        _ => sign,
    }
}

fn first_match<'a>(text: &'a str, patterns: &[&str]) -> Option<Match<'a>> {
    patterns.iter().find_map(|pattern| match_anywhere(pattern, text))
}

fn number(text: &str, patterns: &[&str]) -> Option<u32> {
    first_match(text, patterns)?.captures.get_u32(Field::Number)
}

/// Returns the session id in an entry of a client or a server, which may be 0.
pub(super) fn session_id(text: &str) -> Option<u64> {
    first_match(text, SESSIONS)?.captures.get(Field::Session)
}

/// Returns the address of the server that an entry names, as `host:port`.
pub(super) fn address(text: &str) -> Option<String> {
    // kazoo writes `name(IP):port`.
    if let Some(found) = match_anywhere("Connecting to {address}(*):{port}", text) {
        return Some(format!("{}:{}", found.word?.1, found.captures.u32(Field::Port)));
    }

    let words = ADDRESSES.iter().filter_map(|pattern| match_anywhere(pattern, text)?.word);
    let mut words = words.map(|(_, word)| word.trim_end_matches('.'));
    let word = words.find(|it| !it.is_empty() && *it != "null")?;

    // The C client writes `[IP:port]`, and Java `name/IP:port`.
    let word = word.strip_prefix('[').and_then(|it| it.strip_suffix(']')).unwrap_or(word);
    match (word.split_once('/'), word.rsplit_once(':')) {
        (Some(("", rest)), _) => Some(rest.to_owned()),
        (Some((name, _)), Some((_, port))) if !name.contains(':') => Some(format!("{name}:{port}")),
        (Some((name, _)), _) => Some(name.to_owned()),
        (None, _) => Some(word.to_owned()),
    }
}

fn names_ip_address(text: &str) -> bool {
    let Some(address) = address(text) else { return false };
    let host = address.rsplit_once(':').map_or(&*address, |it| it.0);
    text.contains("<unresolved>") && host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok()
}

struct Session {
    address: Option<Word>,
    timeout_ms: Option<u32>,
    is_connected: bool,
}

/// What the preceding entries of a log show about its clients.
#[derive(Default)]
pub(super) struct Clients {
    /// The sessions that have neither expired nor been closed.
    sessions: BTreeMap<u64, Session>,
    /// The server of the latest attempt.
    address: Option<Word>,
    /// Whether an attempt has begun since the latest connection was established.
    is_attempting: bool,
    /// Whether a client is waiting for its first session.
    has_new_client: bool,
    /// The latest line, with the sign that it has by itself.
    previous: Option<(Sign, ClientLine)>,
}

impl Clients {
    pub(crate) fn has_lines(&self) -> bool {
        self.previous.is_some()
    }

    pub(crate) fn read(&mut self, text: &str, sign: Sign, address: Option<Word>) -> ClientLine {
        let stated = session_id(text);
        let amount = number(text, AMOUNTS);
        if let Some((previous_sign, previous)) = self.previous
            && (sign == Sign::Expired || (sign == Sign::Silent && stated.is_some()))
            && (previous_sign, previous.session.unwrap_or(0), previous.amount)
                == (sign, stated.unwrap_or(0), amount)
        {
            return ClientLine { is_repeated: true, ..previous };
        }

        let session = stated.or_else(|| self.only_session(sign)).filter(|id| *id != 0);
        let known = session.and_then(|id| self.sessions.get(&id));
        let connected = known.filter(|it| it.is_connected);
        let is_attempt =
            stated == Some(0) || known.map_or(self.is_attempting, |it| !it.is_connected);
        let meaning = match sign {
            Sign::Unresolved if names_ip_address(text) => Sign::UnresolvedNumeric,
            Sign::Closed if is_attempt => Sign::AttemptClosed,
            Sign::Silent if is_attempt => Sign::AttemptTimedOut,
            Sign::AssumedExpired if stated == Some(0) => Sign::GaveUp,
            _ => sign,
        };

        // The line before an assumed expiry reports the same silence.
        let continues_silence = sign == Sign::AssumedExpired
            && self.previous.is_some_and(|(_, it)| it.was_connected && it.amount == amount);
        let line = ClientLine {
            session,
            address: address.or(connected.and_then(|it| it.address)).or(self.address),
            amount,
            timeout_ms: number(text, TIMEOUTS).or(known.and_then(|it| it.timeout_ms)),
            was_connected: connected.is_some() || continues_silence,
            ..ClientLine::new(meaning)
        };
        self.remember(sign, line);
        line
    }

    /// Returns the session of a line that names none, unless it may be another client's.
    fn only_session(&self, sign: Sign) -> Option<u64> {
        if self.sessions.len() != 1 || self.has_new_client || sign.is_routine() {
            return None;
        }
        self.sessions.keys().next().copied()
    }

    fn remember(&mut self, sign: Sign, line: ClientLine) {
        self.previous = Some((sign, line));
        match line.sign {
            Sign::Created => self.has_new_client = true,
            Sign::Attempt | Sign::AttemptWithoutSasl => {
                self.is_attempting = true;
                self.address = line.address;
            }
            Sign::Connected => {
                self.is_attempting = false;
                self.has_new_client &=
                    line.session.is_none_or(|id| self.sessions.contains_key(&id));
            }
            _ => {}
        }

        let Some(id) = line.session else { return };
        if line.sign == Sign::Ended || line.state == Some(SessionState::Expired) {
            self.sessions.remove(&id);
            return;
        }
        // A library reports a loss from another thread, possibly before the line with its cause.
        if line.state.is_none() || matches!(line.sign, Sign::Lost | Sign::GaveUp) {
            return;
        }

        if self.sessions.len() == SESSIONS_MAX {
            self.sessions.pop_first();
        }
        let is_connected = line.state == Some(SessionState::Connected);
        let session = Session { address: line.address, timeout_ms: line.timeout_ms, is_connected };
        self.sessions.insert(id, session);
    }
}
