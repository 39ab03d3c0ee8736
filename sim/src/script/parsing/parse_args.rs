//! Parses the arguments shared by many commands: servers, hosts, directions, message kinds and
//! zxids.

use std::fmt::Display;

use zablab_core::types::{Epoch, ServerId, Zxid};

use super::error::{Expected, KeywordList, SyntaxError};
use super::lexer::{Token, Tokens};
use crate::script::syntax::args::{
    Bounded, ClientName, ClockJump, Direction, Duration, HostName, MessageKind, Pair,
    ServerDirection, ServerSelector, SiteName, parse_server_name,
};
use crate::script::vocabulary::{
    ELECTION_DATAGRAMS, PACKETS, PAXOS_MESSAGES, eq_ignoring_separators,
};
use crate::script::{REPEAT_MAX, SERVERS_MAX, SITE_NAME_LEN_MAX};
use crate::simulation::fault::{CorruptionTarget, CrashOutcome};
use crate::simulation::ids::PeerPort;
use crate::simulation::paxos::parse_process_name;

/// An argument of an action. `read` parses the text that `Display` produces.
pub(crate) trait Arg: Display + PartialEq + Sized {
    fn read(tokens: &mut Tokens) -> Result<Self, SyntaxError>;

    /// Returns the hosts that this argument mentions.
    fn hosts(&self) -> Vec<&HostName> {
        Vec::new()
    }
}

impl Arg for ServerSelector {
    fn read(tokens: &mut Tokens) -> Result<ServerSelector, SyntaxError> {
        server_set(tokens)
    }
}

impl Arg for HostName {
    fn read(tokens: &mut Tokens) -> Result<HostName, SyntaxError> {
        host(tokens)
    }

    fn hosts(&self) -> Vec<&HostName> {
        vec![self]
    }
}

impl Arg for Direction {
    fn read(tokens: &mut Tokens) -> Result<Direction, SyntaxError> {
        let from = host(tokens)?;
        tokens.sign("->")?;
        Ok(Direction { from, to: host(tokens)? })
    }

    fn hosts(&self) -> Vec<&HostName> {
        vec![&self.from, &self.to]
    }
}

impl Arg for ServerDirection {
    fn read(tokens: &mut Tokens) -> Result<ServerDirection, SyntaxError> {
        let from = sid(tokens)?;
        tokens.sign("->")?;
        Ok(ServerDirection { from, to: sid(tokens)? })
    }
}

impl Arg for PeerPort {
    fn read(tokens: &mut Tokens) -> Result<PeerPort, SyntaxError> {
        match PeerPort::ALL.into_iter().find(|port| tokens.take_word(port.keyword())) {
            Some(port) => Ok(port),
            None => tokens.error(Expected::Either(&["quorum", "election"])),
        }
    }
}

impl Arg for ServerId {
    fn read(tokens: &mut Tokens) -> Result<ServerId, SyntaxError> {
        sid(tokens)
    }
}

impl Arg for Pair {
    fn read(tokens: &mut Tokens) -> Result<Pair, SyntaxError> {
        zxid(tokens).map(Pair)
    }
}

impl Arg for u32 {
    fn read(tokens: &mut Tokens) -> Result<u32, SyntaxError> {
        tokens.number_u32("a number", 0)
    }
}

impl Arg for u64 {
    fn read(tokens: &mut Tokens) -> Result<u64, SyntaxError> {
        let number = tokens.number("a number", 0, i128::from(u64::MAX))?;
        Ok(u64::try_from(number).expect("the range was checked"))
    }
}

impl<const MIN: i32, const MAX: i32> Arg for Bounded<MIN, MAX> {
    fn read(tokens: &mut Tokens) -> Result<Self, SyntaxError> {
        Ok(Bounded(tokens.number("a number", MIN.into(), MAX.into())? as i32))
    }
}

impl Arg for ClientName {
    fn read(tokens: &mut Tokens) -> Result<ClientName, SyntaxError> {
        match host(tokens)? {
            HostName::Server(_) => tokens.error_at_previous("a client's name"),
            client @ HostName::Client(_) => Ok(ClientName(client)),
        }
    }

    fn hosts(&self) -> Vec<&HostName> {
        vec![&self.0]
    }
}

impl Arg for Duration {
    fn read(tokens: &mut Tokens) -> Result<Duration, SyntaxError> {
        tokens.duration_us().map(Duration)
    }
}

impl Arg for ClockJump {
    fn read(tokens: &mut Tokens) -> Result<ClockJump, SyntaxError> {
        let back = tokens.take_word("back");
        Ok(ClockJump { back, by: Duration::read(tokens)? })
    }
}

impl Arg for CrashOutcome {
    fn read(tokens: &mut Tokens) -> Result<CrashOutcome, SyntaxError> {
        if tokens.take_word("nothing") {
            return Ok(CrashOutcome::NOTHING);
        }
        if tokens.take_word("all") {
            return Ok(CrashOutcome::ALL);
        }

        let kind = "nothing, all or a number of started operations";
        if let Some(Token::Word(_)) = tokens.peek() {
            return tokens.error(Expected::Keyword { kind, words: "nothing all".into() });
        }

        let reached = tokens.number_u32(kind, 0)?;
        tokens.sign(",")?;
        let data = tokens.number_u32("a number of surviving data writes", 0)?;
        tokens.sign(",")?;
        let torn = tokens.number_u32("a number of surviving bytes of the torn write", 0)?;
        tokens.sign(",")?;
        let names = tokens.number_u32("a number of surviving directory updates", 0)?;
        Ok(CrashOutcome { reached, data, torn, names })
    }
}

impl Arg for CorruptionTarget {
    fn read(tokens: &mut Tokens) -> Result<CorruptionTarget, SyntaxError> {
        match tokens.word("record, snapshot, accepted-epoch or current-epoch")?.as_str() {
            "record" => Ok(CorruptionTarget::Record(zxid(tokens)?)),
            "snapshot" => Ok(CorruptionTarget::Snapshot(zxid(tokens)?)),
            "accepted-epoch" => Ok(CorruptionTarget::AcceptedEpoch),
            "current-epoch" => Ok(CorruptionTarget::CurrentEpoch),
            _ => tokens.error_at_previous(Expected::Either(&[
                "record",
                "snapshot",
                "accepted-epoch",
                "current-epoch",
            ])),
        }
    }
}

impl Arg for MessageKind {
    fn read(tokens: &mut Tokens) -> Result<MessageKind, SyntaxError> {
        message_kind(tokens)
    }
}

pub(super) fn repeat_count(tokens: &mut Tokens) -> Result<u32, SyntaxError> {
    let n = tokens.number("a number", 1, i128::from(REPEAT_MAX))?;
    Ok(u32::try_from(n).expect("the range was checked"))
}

pub(crate) fn is_direction_next(tokens: &Tokens) -> bool {
    matches!(tokens.peek_second(), Some(Token::Sign("->")))
}

fn host(tokens: &mut Tokens) -> Result<HostName, SyntaxError> {
    match tokens.peek() {
        Some(Token::Word(name)) if parse_process_name(name).is_none() => {
            Ok(HostName::Client(tokens.word("a client's name")?))
        }
        _ => Ok(HostName::Server(sid(tokens)?)),
    }
}

fn message_kind(tokens: &mut Tokens) -> Result<MessageKind, SyntaxError> {
    if tokens.take_punct("*") {
        return Ok(MessageKind::Any);
    }

    let name = tokens.word("a packet's name, NOTIFICATION or *")?;
    if eq_ignoring_separators(&name, "NOTIFICATION") {
        return Ok(MessageKind::Notification);
    }
    if PACKETS.iter().any(|known| eq_ignoring_separators(known, &name)) {
        return Ok(MessageKind::Packet(name));
    }
    let mut datagrams = PAXOS_MESSAGES.iter().chain(ELECTION_DATAGRAMS);
    if datagrams.any(|known| eq_ignoring_separators(known, &name)) {
        return Ok(MessageKind::Datagram(name));
    }

    let names = [PACKETS, PAXOS_MESSAGES, ELECTION_DATAGRAMS].map(|names| names.join(" "));
    let words = format!("NOTIFICATION {}", names.join(" "));
    tokens.error_at_previous(Expected::Listed { list: KeywordList::Messages, words })
}

pub(super) fn optional_string(tokens: &mut Tokens) -> Result<String, SyntaxError> {
    match tokens.peek() {
        Some(Token::Str(_)) => tokens.string(),
        _ => Ok(String::new()),
    }
}

pub(super) fn server_set_prefix(tokens: &mut Tokens) -> Result<ServerSelector, SyntaxError> {
    let at = server_set(tokens)?;
    tokens.sign(":")?;
    Ok(at)
}

pub(crate) fn server_set(tokens: &mut Tokens) -> Result<ServerSelector, SyntaxError> {
    for (word, set) in [
        ("all", ServerSelector::All),
        ("voters", ServerSelector::Voters),
        ("observers", ServerSelector::Observers),
    ] {
        if tokens.take_word(word) {
            return Ok(set);
        }
    }
    if tokens.take_word("site") {
        return site_name(tokens).map(ServerSelector::Site);
    }

    let mut items = Vec::new();
    loop {
        let first = sid(tokens)?;
        let last = if tokens.take_punct("..") { sid(tokens)? } else { first };
        if last < first {
            return tokens.error_at_previous("a range end that is not below its start");
        }
        items.push((first, last));
        if !tokens.take_punct(",") {
            return Ok(ServerSelector::List(items));
        }
    }
}

pub(super) fn site_name(tokens: &mut Tokens) -> Result<SiteName, SyntaxError> {
    let name = match tokens.peek() {
        Some(Token::Str(_)) => tokens.string()?,
        _ => tokens.word("a site name, as a word or in quotes")?,
    };
    let is_valid = !name.trim().is_empty()
        && name.chars().count() <= SITE_NAME_LEN_MAX
        && !name.contains(char::is_control);
    if is_valid {
        Ok(SiteName(name))
    } else {
        tokens.error_at_previous(format!(
            "a site name of 1 to {SITE_NAME_LEN_MAX} printable characters"
        ))
    }
}

pub(crate) fn sid(tokens: &mut Tokens) -> Result<ServerId, SyntaxError> {
    if let Some(Token::Word(name)) = tokens.peek()
        && let Some(process) = parse_process_name(name).or(parse_server_name(name))
    {
        tokens.take();
        return Ok(process);
    }
    let n = tokens.number("a server id", 0, i128::from(SERVERS_MAX))?;
    Ok(ServerId(i64::try_from(n).expect("the range was checked")))
}

/// Builds a zxid from its epoch and counter.
pub(crate) fn zxid_of(epoch: u32, counter: u32) -> Zxid {
    Zxid::new(Epoch(epoch), counter)
}

/// Returns true if a zxid written as `epoch:counter` is next.
pub(super) fn is_short_zxid_next(tokens: &Tokens) -> bool {
    matches!(
        (tokens.peek(), tokens.peek_second()),
        (Some(Token::Number(..)), Some(Token::Sign(":")))
    )
}

/// Parses a zxid written as `epoch:counter`, `(epoch,counter)` or one 64-bit number.
pub(crate) fn zxid(tokens: &mut Tokens) -> Result<Zxid, SyntaxError> {
    if is_short_zxid_next(tokens) {
        let epoch = tokens.number_u32("an epoch", 0)?;
        tokens.sign(":")?;
        return Ok(zxid_of(epoch, tokens.number_u32("a counter", 0)?));
    }

    // A number without an epoch is more likely a counter than a zxid of epoch 0.
    if let Ok(number) = tokens.number("a zxid", 1 << 32, i128::from(i64::MAX)) {
        return Ok(zxid_of((number >> 32) as u32, number as u32));
    }

    if !tokens.take_punct("(") {
        return tokens.error(Expected::Zxid);
    }
    let epoch = tokens.number_u32("an epoch", 0)?;
    tokens.sign(",")?;
    let counter = tokens.number_u32("a counter", 0)?;
    tokens.sign(")")?;
    Ok(zxid_of(epoch, counter))
}
